"""The type, unit and meaning of a table's column, and data frames that have them."""

import re
from collections.abc import Mapping, Sequence
from datetime import date
from fractions import Fraction
from importlib import import_module
from typing import Any, Literal, NamedTuple

from formateur.errors import UnknownNameError
from formateur.extras import requires_extra
from formateur.storage.formats.csv_format import flatten_value

ColumnType = Literal["string", "list", "partial date", "date", "integer", "number", "boolean"]


class StorageTypes(NamedTuple):
    """What a `ColumnType` is called in a Data Package (and so in R), SQLite, pandas and polars."""

    package: str
    sqlite: str
    pandas: str
    polars: str


TEXT = StorageTypes("string", "TEXT", "string", "String")
STORAGE_TYPES: Mapping[ColumnType, StorageTypes] = {
    "string": TEXT,
    "list": TEXT,
    "partial date": TEXT,
    "date": StorageTypes("date", "TEXT", "datetime64[us]", "Date"),
    "integer": StorageTypes("integer", "INTEGER", "Int64", "Int64"),
    "number": StorageTypes("number", "REAL", "Float64", "Float64"),
    "boolean": StorageTypes("boolean", "INTEGER", "boolean", "Boolean"),
}
MAX_INTEGER = 2**63 - 1  # in a data frame; a count of coalitions can be larger


class Column(NamedTuple):
    """A column of a table. Any of its cells may be None, which means unknown or not applicable."""

    name: str
    type: ColumnType
    meaning: str
    unit: str | None = None


def infer_type(cells: Sequence[object]) -> ColumnType:
    """Return the type of a column that no codebook declares.

    Examples
    --------
    >>> [infer_type(cells) for cells in ([1, None], [1, 0.5], [True], ["2022-02-07"], [1, "a"])]
    ['integer', 'number', 'boolean', 'date', 'string']
    """
    known = [cell for cell in cells if cell is not None]
    if not known:
        return "string"
    if all(isinstance(cell, bool) for cell in known):
        return "boolean"
    if all(isinstance(cell, int) and abs(cell) <= MAX_INTEGER for cell in known):
        return "integer"
    if all(isinstance(cell, int | float) for cell in known):
        return "number"
    if all(re.fullmatch(r"\d{4}-\d\d-\d\d", str(cell)) for cell in known):
        return "date"
    return "string"


def build_frame(
    cells: Mapping[str, Sequence[object]], schema: Mapping[str, Column], library: str
) -> Any:
    """Return the ``cells`` of each column as a data frame; see `Table.to_frame`."""
    if library not in ("pandas", "polars"):
        raise UnknownNameError("library of data frames", library, ("pandas", "polars"))
    with requires_extra("frames"):
        frames = import_module(library)
    series = {}
    for name, values in cells.items():
        kind = schema[name].type if name in schema else infer_type(values)
        types = STORAGE_TYPES[kind]
        dtype = types.pandas if library == "pandas" else getattr(frames, types.polars)
        series[name] = frames.Series([_convert(value, kind) for value in values], dtype=dtype)
    frame = frames.DataFrame(series)
    if library == "pandas":
        frame.attrs["meanings"] = {name: column.meaning for name, column in schema.items()}
        frame.attrs["units"] = {name: column.unit for name, column in schema.items() if column.unit}
    return frame


def _convert(cell: object, kind: ColumnType) -> object:
    """Return a ``cell`` as a frame's column of that ``kind`` takes it."""
    value = flatten_value(cell)
    if value is None:
        return None
    if kind == "date":
        return date.fromisoformat(str(value))
    if kind == "number":
        return float(Fraction(value))  # voting power is text, such as 5/21
    return str(value) if STORAGE_TYPES[kind] is TEXT else value
