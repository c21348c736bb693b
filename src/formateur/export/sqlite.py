"""Tables as one SQLite file, with their keys, their sources and their codebook."""

import sqlite3
from collections.abc import Iterable, Sequence
from contextlib import closing
from pathlib import Path

from formateur.errors import FormateurError
from formateur.export.data_package import citation, declare_licences, description
from formateur.formatting import join_list
from formateur.report.document.codebook import Codebook, columns_of
from formateur.report.document.columns import STORAGE_TYPES
from formateur.report.document.sections import Table
from formateur.storage.formats.atomic_write import save
from formateur.storage.formats.csv_format import flatten_value

SUFFIXES = (".sqlite", ".sqlite3", ".db")
APPLICATION_ID = b"Frmt"  # at byte 68 of the file: https://www.sqlite.org/fileformat.html
CITING = ("leaders", "cabinets", "elections")  # each gets a table that joins it with its sources


def write_database(path: Path, codebook: Codebook, tables: Iterable[tuple[str, Table]]) -> None:
    """Write pairs of name and table into a file, whole or not at all.

    Raises
    ------
    FormateurError
        If the path is taken by anything but an earlier export to which nothing has been added.
    """
    if path.exists() and not _is_export(path):
        raise FormateurError(f"{path} exists, and is not an export of Formateur; name another file")
    with closing(sqlite3.connect(":memory:")) as database:
        database.execute(f"PRAGMA application_id = {int.from_bytes(APPLICATION_ID)}")
        for name, table in tables:
            rows = [tuple(map(flatten_value, row.values())) for row in table.rows]
            _create(database, name, _definitions(codebook, name), rows)
            if name in CITING:
                _link_sources(database, name, codebook["tables"][name]["key"], table)
        _describe(database, codebook)
        database.commit()
        if path.exists() and (foreign := _added_to(path, database)):
            raise FormateurError(
                f"{path} has {join_list(foreign)}, which would be lost; name another file"
            )
        save(path, database.serialize())


def _is_export(path: Path) -> bool:
    if not path.is_file():
        return False
    with path.open("rb") as file:
        return file.read(72)[68:] == APPLICATION_ID


def _added_to(path: Path, export: sqlite3.Connection) -> list[str]:
    """Name the tables, views, indices and triggers in a file that a new ``export`` lacks."""
    query = "SELECT type, name FROM sqlite_master WHERE name NOT LIKE 'sqlite%'"
    with closing(sqlite3.connect(path)) as earlier:
        try:
            found = set(earlier.execute(query))
        except sqlite3.DatabaseError as error:
            raise FormateurError(f"{path} cannot be read ({error}); name another file") from None
    return [f"the {kind} {name!r}" for kind, name in sorted(found - set(export.execute(query)))]


def _quoted(names: Iterable[str]) -> str:
    return ", ".join(f'"{name}"' for name in names)


def _definitions(codebook: Codebook, name: str) -> list[str]:
    table, columns = codebook["tables"][name], columns_of(codebook, name).values()
    definitions = [f'"{column.name}" {STORAGE_TYPES[column.type].sqlite}' for column in columns]
    if "key" in table:
        definitions.append(f"PRIMARY KEY ({_quoted(table['key'])})")
    for other, keys in table.get("refers", {}).items():
        definitions.append(
            f"FOREIGN KEY ({_quoted(keys)}) REFERENCES {other} ({_quoted(keys.values())})"
        )
    return definitions


def _create(
    database: sqlite3.Connection,
    name: str,
    definitions: Sequence[str],
    rows: Sequence[Sequence[object]],
) -> None:
    database.execute(f"CREATE TABLE {name} ({', '.join(definitions)})")
    if rows:
        marks = ", ".join("?" * len(rows[0]))
        database.executemany(f"INSERT INTO {name} VALUES ({marks})", rows)  # noqa: S608 - our names


def _link_sources(
    database: sqlite3.Connection, name: str, key: Sequence[str], table: Table
) -> None:
    definitions = [
        *(f'"{column}" TEXT' for column in key),
        "source TEXT REFERENCES sources (source)",
        f"FOREIGN KEY ({_quoted(key)}) REFERENCES {name} ({_quoted(key)})",
    ]
    links = []
    for row in table.rows:
        links += [(*map(row.get, key), source) for source in row["sources"]]
    _create(database, f"{name}_sources", definitions, links)


def _describe(database: sqlite3.Connection, codebook: Codebook) -> None:
    """Add the tables ``codebook`` and ``about``, so that the file can be passed on alone."""
    meanings = [
        (table, *column)
        for table in codebook["tables"]
        for column in columns_of(codebook, table).values()
    ]
    _create(
        database,
        "codebook",
        ["table_name TEXT", "column_name TEXT", "type TEXT", "meaning TEXT", "unit TEXT"],
        meanings,
    )
    about = (
        codebook["title"],
        description(codebook),
        citation(codebook),
        declare_licences(codebook),
    )
    _create(database, "about", ["title TEXT", "about TEXT", "cite TEXT", "licence TEXT"], [about])
