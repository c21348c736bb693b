"""Importers for ``formateur update``: each reads one kind of source into rows of a table.

An importer knows its source's format and nothing of events. `editing.updates` compares the rows
with the record, so every source gets the same checks. Only this package uses the network.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from formateur.editing.table_rows import Row
from formateur.errors import FormateurError

if TYPE_CHECKING:
    from formateur.editing.importers.http import Client

MAX_BYTES = 20_000_000  # of a service's answer, or of a file that was downloaded from one


@dataclass
class Imported:
    """What an importer has read.

    Attributes
    ----------
    rows
        Rows of a table of governments or of seats, each valid by itself.
    skipped
        The polity's code and the reason, for each statement that cannot be used.
    doubts
        Why the rows may be false. They are then kept only if the user insists.
    notes
        What else the user should know, such as a chamber that was not read.
    has_foreign_names
        True if not the user has named the parties, so that `match_parties` may guess them.
    aliases
        By polity, the party that the user says a name means; kept if the update is accepted.
    summary
        For a source of many polities: what was compared and confirmed.
    asked, compared
        The ids of the polities that were wanted of it, and of those for which it had something.
    failure
        Why the source was not read to its end.
    """

    rows: list[Row]
    skipped: list[tuple[str, str]] = field(default_factory=list)
    doubts: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    has_foreign_names: bool = False
    aliases: dict[str, dict[str, str]] = field(default_factory=dict)
    summary: str = ""
    asked: list[str] = field(default_factory=list)
    compared: list[str] = field(default_factory=list)
    failure: str = ""


class Importer(Protocol):
    """An outside source of data that may be newer than the record."""

    @property
    def service(self) -> str | None:
        """The URL that `read` requests; None if it reads the user's own file."""

    @property
    def is_one_table(self) -> bool:
        """True if one invalid row rejects all rows; otherwise it is only skipped."""

    def read(self, codes: Sequence[str], today: date, client: "Client", /) -> Imported:
        """Return the rows for the polities with these ISO 3166 codes; for all if none is given.

        Raises
        ------
        FormateurError
            If the source cannot be reached, or cannot be read.
        """


def printable(text: str) -> str:
    """Return untrusted text on one line, without characters that could steer a terminal."""
    return "".join(filter(str.isprintable, " ".join(text.split())))


def without_password(address: str) -> str:
    """Return an address as a message may show it.

    Examples
    --------
    >>> without_password("https://desk:secret@example.org/feed")
    'https://example.org/feed'
    """
    return printable(re.sub(r"://[^/]*@", "://", address, count=1))


def check_service(service: str | None) -> None:
    """Raise `FormateurError` unless ``service`` is empty or an HTTP or HTTPS URL."""
    if service and not service.lower().startswith(("http://", "https://")):
        raise FormateurError(f"--service: {service!r} is no address; begin it with https://")


def choose_importer(source: str, service: str | None = None) -> Importer:
    """Return the importer for ``wikidata``, the address of a Wikipedia article, or a file's path.

    ``service`` replaces the URL that is requested, for example by a mirror.

    Raises
    ------
    FormateurError
        If the source is another address, or a file comes with a service.

    Examples
    --------
    >>> choose_importer("https://en.wikipedia.org/wiki/2025_German_federal_election").service
    'https://en.wikipedia.org/w/api.php'
    """
    check_service(service)
    if source.lower() == "wikidata":
        from formateur.editing.importers.wikidata import WikidataImporter

        return WikidataImporter(service)
    if "://" in source or "wikipedia.org/" in source or source.lower() == "wikipedia":
        from formateur.editing.importers.wikipedia import WikipediaImporter

        return WikipediaImporter.from_url(source, service)
    if service:
        raise FormateurError("--service does not go with a file; leave one of them out")
    from formateur.editing.importers.spreadsheet import SpreadsheetImporter

    return SpreadsheetImporter(Path(source))
