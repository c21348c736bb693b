"""The codebooks, which say what each table and column of the exports means, and who made them."""

from collections.abc import Mapping
from functools import cache
from typing import Any

from formateur.record.catalog.library import read_data
from formateur.record.catalog.release import PACKAGED
from formateur.report.document.columns import Column

WORLD = "world-codebook"
Codebook = Mapping[str, Any]

# The Method page, the exports and the licence all quote these. They name only the shipped record,
# so they stay true for an installed archive, a desk's site, and an export with a user's events.
AUTHORSHIP = (
    "Language models compiled the record that ships with Formateur from the cited sources and "
    "public data sets. No person has checked it. "
    "Entries that users or publishers add are their own."
)
MEANING_OF_CHECKED = (
    "In the shipped record, “checked” and “verified” mean only that an entry was taken from a "
    "source or compared with one. “Our reading” and “general knowledge” are a language model's."
)


@cache
def load_codebook(name: str) -> Codebook:
    """Return one of the library's codebooks: ``codebook`` or ``world-codebook``."""
    return read_data(PACKAGED / f"{name}.yaml")


def columns_of(codebook: Codebook, table: str) -> dict[str, Column]:
    """Return a table's columns in order, by name.

    Examples
    --------
    >>> columns_of(load_codebook(WORLD), "elections")["days_waited"].type
    'integer'
    """
    columns = {}
    for name, own in codebook["tables"][table]["columns"].items():
        declared = own or codebook["everywhere"][name]
        keys: dict[Any, str] = {"string": declared} if isinstance(declared, str) else dict(declared)
        unit = keys.pop("unit", None)
        ((kind, meaning),) = keys.items()
        columns[name] = Column(name, kind, meaning, unit)
    return columns
