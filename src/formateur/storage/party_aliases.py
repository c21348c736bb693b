"""The names that a user has given to a polity's parties, kept in their own folder.

The file stands apart from the record and holds ids, which are stable, so it outlasts a new library.
"""

import csv
from collections.abc import Mapping
from io import StringIO
from pathlib import Path

from formateur.errors import file_error
from formateur.record.catalog.library import user_folder
from formateur.record.state.party_names import name_words
from formateur.storage.formats.atomic_write import save
from formateur.storage.formats.csv_reader import read_csv_lines

COLUMNS = ["name", "party"]
NEW_PARTY = "new"  # in place of an id


def alias_file(polity_id: str) -> Path:
    """Return the path of a polity's aliases, whether it exists or not."""
    return user_folder() / "party-names" / f"{polity_id}.csv"


def read_aliases(polity_id: str) -> dict[str, str]:
    """Return the party that each remembered name means; raise `RecordError` for a damaged file."""
    path = alias_file(polity_id)
    if not path.is_file():
        return {}
    columns, *rows = read_csv_lines(path)[0].values()
    if columns != COLUMNS:
        message = f"begins with {','.join(columns)!r}; make its first line {','.join(COLUMNS)!r}"
        raise file_error(path, message)
    if damaged := [",".join(row) for row in rows if len(row) != len(COLUMNS)]:
        raise file_error(path, f"has the line {damaged[0]!r}; give a name and a party on each")
    return {name.strip(): party.strip() for name, party in rows}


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
        kept = [row for row in read_aliases(polity_id).items() if not find_alias(aliases, row[0])]
        added = [(name, party) for name, party in aliases.items() if party != NEW_PARTY]
        text = StringIO()
        csv.writer(text, lineterminator="\n").writerows([COLUMNS, *kept, *added])
        return text.getvalue()

    path = alias_file(polity_id)
    path.parent.mkdir(parents=True, exist_ok=True)
    save(path, merged_text)
