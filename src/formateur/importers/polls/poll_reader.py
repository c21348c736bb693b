"""Reading polls from a service or a file, whose format is recognised by its content."""

import csv
import json
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from io import StringIO
from itertools import islice
from pathlib import Path

from formateur.errors import FormateurError, file_error
from formateur.importers import MAX_BYTES
from formateur.importers.http import Client, unexpected_answer, unreadable_answer
from formateur.importers.parsing import Limits, ParseError, Parser
from formateur.importers.polls.poll_layout import DATE_ROLES, read_csv_table, role_of
from formateur.importers.polls.poll_sources import (
    DAWUM_COLUMNS,
    SWEDISH_COLUMNS,
    ImportedPolls,
    parse_dawum,
    parse_dawum_table,
    parse_swedish_polls,
)
from formateur.importers.polls.poll_table import PollChoices, read_poll_tables
from formateur.importers.spreadsheet import (
    CENTRAL,
    CENTRAL_EUROPE,
    WESTERN,
)
from formateur.polling.poll_vocabulary import ColumnRole
from formateur.record.catalog.library import polity_id_of
from formateur.record.model.polls import Poll
from formateur.storage.formats.yaml_reader import read_bytes
from formateur.storage.lookup import find_polity
from formateur.storage.party_aliases import read_aliases
from formateur.storage.polities import library_polity

OWN_SOURCE = "polls"  # stands for each polity's own source
FORMATS = "polls are read from CSV, from Wikipedia's wikitext, and from the JSON of dawum.de"
JSON_START = re.compile(r"\s*(\{(?![{|])|\[(?!\[))")
WIKITEXT = re.compile(r"^\{[{|]", re.MULTILINE)
POLL_ARTICLE = re.compile(r"(?i)wikipedia\.org/.*polling")
POLL_LIMITS = Limits(seconds=60, result_bytes=5_000_000)  # some 40,000 polls
SERVICES = {
    "dawum": "https://api.dawum.de/",
    "swedishpolls": "https://raw.githubusercontent.com/MansMeg/SwedishPolls/master/Data/Polls.csv",
}


def fetch_polls(client: Client, service: str, today: date) -> ImportedPolls:
    """Download dawum's database or the table of SwedishPolls, and return its polls.

    Raises
    ------
    FormateurError
        If the service cannot be reached, or answers anything else.
    """
    content = client.get(service).content
    try:
        imported = client.parser.run(partial(_parse_download, content, today), POLL_LIMITS)
    except ParseError as error:
        raise unreadable_answer(service, error) from None
    if imported is None or not imported.polls:
        raise unexpected_answer(service)
    return imported


def _parse_download(content: bytes, today: date) -> ImportedPolls | None:
    with suppress(ValueError):
        return _parse_public(content, today)
    return None


def is_poll_source(source: str, places: Sequence[str] = ()) -> bool:
    """Return whether ``update --from`` names polls, and not governments or seats.

    The columns that the user has named for the first of ``places`` count.
    False for a pipe, because it could not be read a second time.

    Raises
    ------
    RecordError
        If it is a file, but neither JSON, nor wikitext, nor a table.

    Examples
    --------
    >>> is_poll_source("Dawum"), is_poll_source("wikidata")
    (True, False)
    """
    path = Path(source)
    if source.lower() in (*SERVICES, OWN_SOURCE) or POLL_ARTICLE.search(source):
        return True
    if source.lower() == "wikidata" or "://" in source or not path.is_file():
        return False
    if _is_json_or_wikitext(path):
        return True
    roles = column_roles(path, places)
    if ColumnRole.POLLSTER in roles:
        return True
    headings = {name.label.lower() for name in read_csv_table(path, WESTERN).columns}
    return bool(roles & DATE_ROLES) and headings.isdisjoint(("seats", "head", "president"))


def column_roles(path: Path, places: Sequence[str]) -> set[ColumnRole | None]:
    """Return what a file's columns would hold if it were of polls; none unless it is CSV."""
    if _is_json_or_wikitext(path):
        return set()
    aliases = read_aliases(find_polity(polity_id_of(places[0]))) if places else {}
    return {role_of(column, aliases) for column in read_csv_table(path, WESTERN).columns}


def _is_json_or_wikitext(path: Path) -> bool:
    text = read_bytes(path, MAX_BYTES).decode("utf-8-sig", "replace")
    return bool(JSON_START.match(text) or WIKITEXT.search(text))


def read_polls(
    path: Path, polity_id: str | None = None, *, today: date | None = None
) -> dict[str, list[Poll]]:
    """Read dawum's database, the table of SwedishPolls, or any table of polls.

    Parameters
    ----------
    path
        CSV or wikitext, with a date, a pollster, and a column or a row for each party.
    polity_id
        Only this polity's polls are returned. It is needed for a table that names no polity.
    today
        No poll may be later; by default the computer's date.

    Returns
    -------
    dict
        The polls by polity id, oldest first, with shares in per cent. Rows that cannot be used
        are left out; `read_poll_file` also gives the reasons.

    Raises
    ------
    RecordError
        If the layout or a large party is not known, or no row can be used.
    OSError
        If the file cannot be read.

    Examples
    --------
    >>> from formateur.storage.poll_files import SHIPPED_POLLS
    >>> polls = read_polls(SHIPPED_POLLS / "sweden.newest.csv", "sweden")
    >>> sorted(polls["sweden"][-1].shares)
    ['c', 'kd', 'l', 'm', 'mp', 's', 'sd', 'v']
    """
    polls = read_poll_file(path, polity_id, today or date.today(), PollChoices()).polls  # noqa: DTZ011
    return {name: polls[name] for name in polls if polity_id in (None, name)}


def read_poll_file(
    path: Path, polity_id: str | None, today: date, choices: PollChoices
) -> ImportedPolls:
    """Return all polls in a file, and what was skipped; otherwise like `read_polls`."""
    content = read_bytes(path, MAX_BYTES)
    try:
        imported = _parse_public(content, today)
    except ValueError:
        raise file_error(path, f"is damaged, or in another format; {FORMATS}") from None
    if imported:
        choices.require_none()
        return require_polls(imported, str(path))
    if WIKITEXT.search(text := content.decode("utf-8-sig", "replace")):
        return WikitextPolls(text, str(path), polity_id, today).read(Parser(), choices)
    is_central = polity_id and library_polity(polity_id).file.code in CENTRAL_EUROPE
    tables = [read_csv_table(path, CENTRAL if is_central else WESTERN)]
    return require_polls(read_poll_tables(tables, polity_id, today, choices), str(path))


class _UnansweredError(FormateurError):
    """Carries a question on a table to the process that has the terminal."""

    def __init__(self, question: str, default: str | None) -> None:
        super().__init__(question)
        self.default = default


@dataclass(frozen=True)
class WikitextPolls:
    """The wikitext of an article on polls, from a ``source`` that messages name."""

    text: str
    source: str
    polity_id: str | None
    today: date
    credit: str = ""

    def read(self, parser: Parser, choices: PollChoices) -> ImportedPolls:
        """Return its polls. After each question to the user, the ``parser`` begins again.

        Raises
        ------
        RecordError
            If it has no poll that can be used, or is beyond the `POLL_LIMITS`.
        FormateurError
            As `read_poll_tables`.
        """
        answers: list[str] = []
        while True:
            recall = partial(_next_answer, answers) if choices.ask else None
            try:
                return parser.run(partial(self._parse, replace(choices, ask=recall)), POLL_LIMITS)
            except ParseError as error:
                raise file_error(self.source, f"is refused: {error}") from None
            except _UnansweredError as error:
                assert choices.ask  # noqa: S101 - or nothing would have asked
                answers.append(choices.ask(str(error), error.default))

    def _parse(self, choices: PollChoices) -> ImportedPolls:
        # Imported here, since a CSV file is read without the parser of wikitext.
        from formateur.importers.polls.wikitext_polls import wikitext_poll_tables

        tables = wikitext_poll_tables(self.text)
        if not tables:
            remedy = "for an election's result, give the address of its article"
            problem = f"has no table of national polls with dates and parties; {remedy}"
            raise file_error(self.source, problem)
        tables = [replace(table, source=self.source, credit=self.credit) for table in tables]
        imported = read_poll_tables(tables, self.polity_id, self.today, choices)
        return require_polls(imported, self.source)


def _next_answer(answers: list[str], question: str, default: str | None) -> str:
    """Take the first of the parser's own copy of the ``answers`` so far."""
    if not answers:
        raise _UnansweredError(question, default)
    return answers.pop(0)


def require_polls(imported: ImportedPolls, source: str) -> ImportedPolls:
    """Return ``imported``; raise `RecordError` if its ``source`` gave no poll."""
    if not imported.polls:
        reasons = [*islice(imported.describe_skipped(), 2)] or [
            "give each poll a row, with a cell for every column"
        ]
        raise file_error(source, "\n".join(["has no poll that can be used", *reasons]))
    return imported


def _parse_public(content: bytes, today: date) -> ImportedPolls | None:
    """Return the polls of a public source; None for another format, ``ValueError`` if damaged."""
    text = content.decode("utf-8-sig", "replace").lstrip()
    columns = text.partition("\n")[0].strip().replace('"', "").split(",")
    try:
        if JSON_START.match(text):
            return parse_dawum(json.loads(text), today)
        if set(SWEDISH_COLUMNS) <= set(columns):
            return parse_swedish_polls(csv.DictReader(StringIO(text, newline="")), today)
        if tuple(columns[: len(DAWUM_COLUMNS)]) == DAWUM_COLUMNS:
            return parse_dawum_table(csv.DictReader(StringIO(text, newline=""), restval=""), today)
    except (csv.Error, RecursionError) as error:
        raise ValueError(error) from error
    return None
