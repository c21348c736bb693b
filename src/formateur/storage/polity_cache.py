"""Results on one polity that are cached, so that an answer on all need not load each."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from formateur.record.catalog.cache import cached_row
from formateur.record.catalog.countries import country, country_of, sovereign_of
from formateur.record.catalog.library import HISTORY_FILE, LIBRARY, user_record

if TYPE_CHECKING:
    from formateur.record.polity import Polity


def cached_for_polity(
    name: str, polity_id: str, compute: "Callable[[Polity], Any]", *, with_own: bool = True
) -> Any:
    """Return plain data on a polity from the cache; ``with_own`` events of the user, if any."""
    # A region's forecast starts from the habits of its country.
    also = [LIBRARY / country(sovereign_of(country_of(polity_id))).slug / HISTORY_FILE]
    if with_own and (own_file := user_record(polity_id)).is_file():
        from formateur.storage.files import load_or_library

        polity = load_or_library(polity_id)  # each time, since it warns of what is left out
        return cached_row(name, polity_id, lambda: compute(polity), also, own_file)

    def compute_shipped() -> Any:
        from formateur.storage.polities import library_polity

        return compute(library_polity(polity_id))

    return cached_row(name, polity_id, compute_shipped, also)
