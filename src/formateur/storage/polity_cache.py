"""Results on one polity that are cached, so that an answer on all need not load each."""

import warnings
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from formateur.errors import BrokenFileWarning
from formateur.record.catalog.cache import cached_row
from formateur.record.catalog.countries import country, country_of, sovereign_of
from formateur.record.catalog.library import HISTORY_FILE, LIBRARY
from formateur.storage.old_files import own_files

if TYPE_CHECKING:
    from formateur.record.polity import Polity


def cached_for_polity(
    name: str, polity_id: str, compute: Callable[[Polity], Any], *, with_own: bool = True
) -> Any:
    """Return plain data on a polity from the cache; ``with_own`` events of the user, if any.

    Warns
    -----
    BrokenFileWarning
        If the user's file, or an event of it, is left out.
    """
    # A region's forecast starts from the habits of its country.
    also = [LIBRARY / country(sovereign_of(country_of(polity_id))).slug / HISTORY_FILE]
    if with_own and (own := own_files(polity_id)):
        if fault := own_fault(polity_id):
            warnings.warn(fault, BrokenFileWarning, stacklevel=2)
        return cached_row(name, polity_id, lambda: compute(_load(polity_id)[0]), also, own)

    def compute_shipped() -> Any:
        from formateur.storage.polities import library_polity

        return compute(library_polity(polity_id))

    return cached_row(name, polity_id, compute_shipped, also)


def own_fault(polity_id: str) -> str | None:
    """Say what is left out of the user's files on a polity, which must exist; None if nothing."""
    own = own_files(polity_id)
    fault: str | None
    try:
        fault = cached_row("fault", polity_id, lambda: _load(polity_id)[1], own_files=own)
    except OSError:  # the file cannot be read, which loading puts into words
        fault = _load(polity_id)[1]
    return fault


def _load(polity_id: str) -> tuple[Polity, str | None]:
    from formateur.storage.files import load_tolerantly

    return load_tolerantly(polity_id)
