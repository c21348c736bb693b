"""The codebooks, which say what each table and column of the exports means."""

from collections.abc import Mapping
from functools import cache
from typing import Any, NamedTuple

from formateur.record.catalog.library import read_data
from formateur.record.catalog.release import PACKAGED

WORLD = "world-codebook"
Codebook = Mapping[str, Any]


class Column(NamedTuple):
    """A column. Its ``type`` is string, list, integer, number, boolean, date or partial date."""

    name: str
    type: str
    meaning: str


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
        meaning = own or codebook["everywhere"][name]
        ((kind, text),) = (meaning if isinstance(meaning, Mapping) else {"string": meaning}).items()
        columns[name] = Column(name, kind, text)
    return columns
