"""The names that a user has given to a polity's parties, kept in their own folder.

The file stands apart from the record and holds ids, which are stable, so it outlasts a new library.
"""

from collections.abc import Mapping
from itertools import chain
from pathlib import Path

from formateur.record.catalog.library import user_folder
from formateur.spelling import name_words
from formateur.storage.formats.atomic_write import save_with_folders
from formateur.storage.formats.csv_format import write_csv
from formateur.storage.formats.sheets import read_sheet

COLUMNS = ["name", "party"]
NEW_PARTY = "new"  # in place of an id


def alias_file(polity_id: str) -> Path:
    """Return the path of a polity's aliases, whether it exists or not."""
    return user_folder() / "party-names" / f"{polity_id}.csv"


def read_aliases(polity_id: str) -> dict[str, str]:
    """Return the party that each remembered name means; raise `RecordError` for a damaged file."""
    return {row["name"]: row["party"] for row in _read_rows(alias_file(polity_id))}


def _read_rows(path: Path) -> list[dict[str, str]]:
    if not path.is_file():
        return []
    return [*read_sheet(path.read_bytes(), str(path)).records(COLUMNS).values()]


def find_alias(aliases: Mapping[str, str], *names: str) -> str | None:
    """Return the party of the first name that has one, ignoring capitals, accents and dashes.

    Examples
    --------
    >>> find_alias({"Fidesz-KDNP": "fidesz"}, "Tisza", "FIDESZ–KDNP")
    'fidesz'
    """
    parties = {name_words(alias): party for alias, party in aliases.items()}
    return next((parties[key] for key in map(name_words, names) if key and key in parties), None)


def save_aliases(polity_id: str, aliases: Mapping[str, str]) -> None:
    """Remember names in place of their earlier meanings, atomically.

    The name of a `NEW_PARTY` is only forgotten, since the record has it from now on.
    """

    def merged_text() -> str:
        rows = [row for row in _read_rows(path) if not find_alias(aliases, row["name"])]
        for name, party in aliases.items():
            if party != NEW_PARTY:
                rows.append({"name": name, "party": party})
        columns = [*dict.fromkeys(chain(COLUMNS, *rows))]  # with any that the user has added
        return write_csv([columns, *(map(row.get, columns) for row in rows)])

    path = alias_file(polity_id)
    save_with_folders(path, merged_text)
