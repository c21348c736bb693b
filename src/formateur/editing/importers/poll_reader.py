"""Reading polls from a service or a file, whose format is recognised by its content."""

import csv
import json
from contextlib import suppress
from datetime import date
from io import StringIO
from pathlib import Path

from formateur.editing.importers import MAX_BYTES, check_service
from formateur.editing.importers.poll_sources import (
    DAWUM_COLUMNS,
    SWEDISH_COLUMNS,
    ImportedPolls,
    parse_dawum,
    parse_dawum_table,
    parse_swedish_polls,
)
from formateur.editing.importers.poll_table import read_poll_table, role_of
from formateur.editing.importers.spreadsheet import read_spreadsheet
from formateur.errors import Problem, RecordError
from formateur.record.polls import Poll
from formateur.storage.formats.yaml_reader import read_bytes

SERVICES = {
    "dawum": "https://api.dawum.de/",
    "swedishpolls": "https://raw.githubusercontent.com/MansMeg/SwedishPolls/master/Data/Polls.csv",
}


def poll_service(source: str, mirror: str | None = None) -> str | None:
    """Return the URL to download for ``dawum`` or ``swedishpolls``; None for any other source.

    Raises
    ------
    FormateurError
        If the mirror is no address.

    Examples
    --------
    >>> poll_service("Dawum"), poll_service("wikidata")
    ('https://api.dawum.de/', None)
    """
    check_service(mirror)
    service = SERVICES.get(source.lower())
    return service and (mirror or service)


def fetch_polls(service: str, today: date) -> ImportedPolls:
    """Download dawum's database or the table of SwedishPolls, and return its polls.

    Raises
    ------
    FormateurError
        If the service cannot be reached within ten seconds, or answers anything else.
    """
    # Imported here, since a file of polls is read without the extra "update".
    from formateur.editing.importers.http import get_bytes, unexpected_answer

    content = get_bytes(service)
    with suppress(ValueError):
        if (imported := _parse_public(content, today)) and imported.polls:
            return imported
    raise unexpected_answer(service)


def is_poll_file(source: str) -> bool:
    """Return whether a text names a file of polls, and not a table of governments or seats.

    False for a pipe, because it could not be read a second time.

    Raises
    ------
    RecordError
        If the file is neither JSON nor a table.

    Examples
    --------
    >>> from formateur.storage.poll_files import SHIPPED_POLLS
    >>> is_poll_file(str(SHIPPED_POLLS / "sweden.newest.csv")), is_poll_file("wikidata")
    (True, False)
    """
    path = Path(source)
    if source.lower() == "wikidata" or "://" in source or not path.is_file():
        return False
    if read_bytes(path, 100).decode("utf-8-sig", "replace").lstrip().startswith("{"):
        return True
    columns = read_spreadsheet(path)[0]
    if {"seats", "head", "president"} & {*columns}:
        return False
    return any(role_of(column) in ("date", "pollster") for column in columns)


def read_polls(
    path: Path, polity_id: str | None = None, *, today: date | None = None
) -> dict[str, list[Poll]]:
    """Read dawum's database, the table of SwedishPolls, or any table of polls.

    Parameters
    ----------
    path
        Any other table has the columns ``date`` and ``pollster``, optionally ``sample_size`` and
        ``polity``, and one for each party under any of its names.
    polity_id
        Only this polity's polls are returned. It is needed for a table that names no polity.
    today
        No poll may be later; by default the computer's date.

    Returns
    -------
    dict
        The polls by polity id, oldest first, with shares in per cent. Rows of the two public
        sources that cannot be used are left out; `read_poll_file` also gives the reasons.

    Raises
    ------
    RecordError
        With every problem of a user's own table, or if the file is in none of these formats.
    OSError
        If the file cannot be read.

    Examples
    --------
    >>> from formateur.storage.poll_files import SHIPPED_POLLS
    >>> polls = read_polls(SHIPPED_POLLS / "sweden.newest.csv", "sweden")
    >>> sorted(polls["sweden"][-1].shares)
    ['c', 'kd', 'l', 'm', 'mp', 's', 'sd', 'v']
    """
    polls = read_poll_file(path, polity_id, today or date.today()).polls  # noqa: DTZ011
    return {name: polls[name] for name in polls if polity_id in (None, name)}


def read_poll_file(path: Path, polity_id: str | None, today: date) -> ImportedPolls:
    """Return all polls in a file, and what was skipped; otherwise like `read_polls`."""
    try:
        imported = _parse_public(read_bytes(path, MAX_BYTES), today)
    except ValueError:
        message = "is not the whole database of dawum.de or SwedishPolls; download it again"
        raise RecordError([Problem(str(path), 1, 1, "(file)", message)]) from None
    return imported or ImportedPolls(read_poll_table(path, polity_id, today))


def _parse_public(content: bytes, today: date) -> ImportedPolls | None:
    """Return the polls of a public source; None for another format, ``ValueError`` if damaged."""
    text = content.decode("utf-8-sig", "replace").lstrip()
    columns = text.partition("\n")[0].strip().replace('"', "").split(",")
    try:
        if text.startswith("{"):
            return parse_dawum(json.loads(text), today)
        if set(SWEDISH_COLUMNS) <= set(columns):
            return parse_swedish_polls(csv.DictReader(StringIO(text, newline="")), today)
        if tuple(columns[: len(DAWUM_COLUMNS)]) == DAWUM_COLUMNS:
            return parse_dawum_table(csv.DictReader(StringIO(text, newline=""), restval=""), today)
    except (csv.Error, RecursionError) as error:
        raise ValueError(error) from error
    return None
