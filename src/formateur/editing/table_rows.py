"""The rows of a table of governments or of seats, each with its place for error messages."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date

from formateur.editing.party_matching import PartyMatch
from formateur.errors import Problem
from formateur.record.catalog.countries import code_of, countries, country, nearest_country
from formateur.storage.formats.cell_values import parse_last_day

Cells = Mapping[str, str]
COMMON_COLUMNS = ("country", "as_of", "source", "source_title", "source_publisher", "source_date")
SEAT_COLUMNS = (
    "party", "seats", "members", "chamber", "election", "name", "short", "colour", "wikidata",
)  # fmt: skip
GOVERNMENT_COLUMNS = (
    "head", "party", "since", "cabinet", "support", "state", "note", "president", "president_party",
    "president_since", "next_election", "next_set",
)  # fmt: skip
# A table may have these too. They describe the country, and no event takes them.
UNDATED_COLUMNS = (
    "system", "office", "rules", "last_election", "chamber_name", "called", "native", "side",
)  # fmt: skip
PAST_DATE_COLUMNS = ("since", "president_since", "as_of", "election", "source_date")
DATE_COLUMNS = (*PAST_DATE_COLUMNS, "next_election")
CHOICES = {
    "chamber": ("lower", "upper"),
    "state": ("in office", "acting", "caretaker", "junta", "dissolved"),
    "next_set": ("0", "1"),
}
MAX_NAME, MAX_CELL = 200, 2000  # characters
NAME_COLUMNS = ("head", "president", "party", "president_party", "name", "short")
# An address, a Wikidata id, a placeholder, or anything without a letter.
NOT_A_NAME = re.compile(
    r".*://.*|Q\d+|[\W\d_]+|#.*|\W*(unknown|no(ne|body| one)|null|nan|vacan(t|cy)|n\W?[an]|x+"
    r"|t\W?b\W?[acd]|(to be|not( yet)?) \w+|pending|undecided|acting|caretaker|interim)\W*",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class Row:
    """A row of a table; ``row[column]`` is a cell, empty if the table has no such column.

    Attributes
    ----------
    partners
        If its party may be a joint list, the names of the parties in it.
    match
        Who holds its seats, once `match_parties` has said so.
    """

    cells: Mapping[str, str]
    file: str = ""
    line: int = 1
    partners: tuple[str, ...] = ()
    match: PartyMatch | None = None

    def __getitem__(self, column: str) -> str:
        return self.cells.get(column, "")

    @property
    def polity(self) -> str:
        """The id of its country."""
        return country(country_code(self.cells) or "").slug

    @property
    def party_names(self) -> tuple[str, ...]:
        """What it calls its party: the full name, the name that the table shows, and any other."""
        return tuple(filter(None, (self["name"], self["party"], self["short"], self["wikidata"])))

    def day(self, column: str) -> date | None:
        """Return the date in a column; None if it is empty, or no day of the calendar."""
        return parse_last_day(self[column], needs_day=True)

    def problem(self, column: str, message: str) -> Problem:
        """Return a problem at one of its cells."""
        number = [*self.cells].index(column) + 1 if column in self.cells else 1
        return Problem(self.file, self.line, number, column, message)

    def problems(self, today: date) -> Iterator[Problem]:
        """Yield a problem for each cell that is wrong whatever the record says."""
        if not country_code(self.cells):
            similar = nearest_country(self["country"])
            hint = f"did you mean {similar!r}?" if similar else "give its name or its ISO code"
            yield self.problem("country", f"there is no country {self['country']!r}; {hint}")
        for column, text in self.cells.items():
            max_length = MAX_NAME if column in NAME_COLUMNS else MAX_CELL
            if len(text) > max_length:
                excess = f"has {len(text):,} characters, and may have {max_length:,}"
                yield self.problem(column, f"the {column} {excess}; shorten it")
            elif text and (message := self._describe_fault(column, today)):
                yield self.problem(column, message)
        for column in ("party", "seats"):
            if "seats" in self.cells and not self[column]:
                yield self.problem(column, "is empty; fill it in, or delete the row")

    def _describe_fault(self, column: str, today: date) -> str | None:
        text = self[column]
        if column in ("seats", "members") and not re.fullmatch(r"[0-9]{1,5}", text):
            return f"{text!r} is no number; write a whole one, such as 42"
        if column in ("head", "president") and NOT_A_NAME.fullmatch(text):
            return f"{text!r} is no name; write the person's name, or leave the cell empty"
        if column in CHOICES and text not in CHOICES[column]:
            return f"{text!r} is not one of {', '.join(CHOICES[column])}"
        if column in DATE_COLUMNS:
            if not (day := self.day(column)):
                return f"{text!r} is no day; write it as {today}"
            if day > today and column in PAST_DATE_COLUMNS:
                return f"{day} is still to come; correct the date, or wait for that day"
        return None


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
        True if not the user has named the parties, so that a party may stand in several rows.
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


def country_code(cells: Cells) -> str | None:
    """Return the ISO code of the polity that a row names; None if there is none of that name."""
    text = cells.get("country", "")
    return text if text in countries() else code_of(text)
