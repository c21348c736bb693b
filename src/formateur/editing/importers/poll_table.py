"""A user's own table of polls: a date, a pollster, and a column for each party."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from pathlib import Path

from formateur.dates import parse_day
from formateur.editing.importers.poll_sources import PARLIAMENTS, union_id
from formateur.editing.importers.spreadsheet import read_spreadsheet
from formateur.errors import FormateurError, Problem, RecordError, suggest
from formateur.record.countries import normalize_name
from formateur.record.party_names import PartyNames
from formateur.record.polls import MIN_TOTAL, Poll
from formateur.storage.lookup import find_polity
from formateur.storage.polities import library_polity
from formateur.storage.poll_files import polled_party_ids

HEADINGS = {
    "date": ("date", "published"),
    "pollster": ("pollster", "institute", "house"),
    "sample_size": ("sample size", "sample", "n", "respondents"),
    "polity": ("polity", "country", "parliament"),
    "credit": ("credit",),
    "others": ("others", "other", "sonstige", "ovriga"),
}
UNION_HEADINGS = ("union", "cdu csu", "cdu_csu")
NOT_REPORTED = ("", "-", "–", "—", "na", "n/a")


def role_of(column: str) -> str | None:
    """Return the key of ``HEADINGS`` that a column stands for; None for a party's column.

    Examples
    --------
    >>> role_of("Sample_size"), role_of("SPD")
    ('sample_size', None)
    """
    name = normalize_name(column.replace("_", " "))
    return next((role for role, names in HEADINGS.items() if name in names), None)


def read_poll_table(path: Path, polity_id: str | None, today: date) -> dict[str, list[Poll]]:
    """Return the polls in a table by polity id, oldest first.

    ``polity_id`` is the polity of the rows that name none.

    Raises
    ------
    RecordError
        With every column and every cell that cannot be used.
    """
    columns, rows = read_spreadsheet(path)
    table = _Table(str(path), columns, today)
    table.check_columns(polity_id)
    if table.problems:
        raise RecordError(table.problems)
    for line, cells in rows.items():
        table.add_row(line, cells, polity_id)
    if table.problems:
        raise RecordError(table.problems)
    return {name: sorted(polls, key=lambda poll: poll.key) for name, polls in table.polls.items()}


@dataclass
class _Table:
    """Collects the polls and the problems of a table."""

    file: str
    columns: list[str]
    today: date
    polls: dict[str, list[Poll]] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)
    lines: dict[tuple[str, date, str], int] = field(default_factory=dict)

    def report(self, line: int, column: str, message: str) -> None:
        number = self.columns.index(column) + 1 if column in self.columns else 1
        self.problems.append(Problem(self.file, line, number, column or "(no name)", message))

    def check_columns(self, polity_id: str | None) -> None:
        roles = [role_of(column) or column for column in self.columns]
        for number, role in enumerate(roles):
            if role in roles[:number]:
                self.report(1, self.columns[number], "this column stands twice; delete one")
        for role in {"date", "pollster"} - {*roles}:
            self.report(1, role, "this column is missing")
        if not polity_id and "polity" not in roles:
            remedy = f"add it, or name one place: formateur update Sweden --from {self.file}"
            self.report(1, "polity", f"this column is missing; {remedy}")

    def add_row(self, line: int, cells: Mapping[str, str], default_polity: str | None) -> None:
        values: dict[str, str] = {}
        shares: dict[str, float] = {}
        published, size, polity_id = None, None, None
        for column, cell in cells.items():
            role = role_of(column)
            values[role or ""] = cell
            try:
                if role == "date":
                    published = _parse_date(cell, self.today)
                elif role == "sample_size":
                    size = _parse_size(cell)
                elif role == "polity":
                    polity_id = _find_polity(cell or default_polity or "")
                elif role == "pollster" and not cell:
                    self.report(line, column, "is empty; name who made the poll")
                elif role in (None, "others") and cell.lower() not in NOT_REPORTED:
                    shares[column] = _parse_share(cell)
            except FormateurError as error:
                self.report(line, column, str(error))
        polity_id = polity_id if "polity" in values else default_polity
        credit = values.get("credit", "")
        poll = Poll(published or date.min, values["pollster"], shares, size, credit)
        for fault in poll.faults():
            self.report(line, "row", f"{fault}; correct the figures")
        if polity_id:
            self._add_poll(line, polity_id, poll)

    def _add_poll(self, line: int, polity_id: str, poll: Poll) -> None:
        """Keep a poll, whose shares are still by column, with its shares by party id."""
        first_line = self.lines.setdefault((polity_id, *poll.key), line)
        if first_line != line and poll.published != date.min:
            self.report(line, "row", f"line {first_line} has the same pollster and day; delete one")
        shares: dict[str, float] = {}
        names = _names_on(polity_id, self.today if poll.published == date.min else poll.published)
        for column in (column for column in poll.shares if not role_of(column)):
            try:
                party = _conventional_party(polity_id, column) or _require_party(column, names)
            except FormateurError as error:
                self.report(1, column, str(error))
                continue
            if party in shares:
                self.report(1, column, f"is a second column for {party!r}; delete one")
            shares[party] = poll.shares[column]
        system = library_polity(polity_id).file.electoral_system
        try:
            poll = replace(poll, shares=system.merge_polled_together(shares) if system else shares)
        except FormateurError as error:
            self.report(line, "row", str(error))
        if not self.problems and (total := sum(shares.values())) < MIN_TOTAL:
            remedy = "give all that may win seats"
            self.report(line, "row", f"the parties have {total:g} % together; {remedy}")
        self.polls.setdefault(polity_id, []).append(poll)


def _parse_date(cell: str, today: date) -> date:
    if (day := parse_day(cell, today)) is None:
        raise FormateurError(f"{cell!r} is no date; write the day of publication as 2025-02-22")
    if day > today:
        raise FormateurError(f"{cell} is in the future; give the day of publication")
    return day


def _parse_size(cell: str) -> int | None:
    if cell.lower() in NOT_REPORTED:
        return None
    if not (match := re.fullmatch(r"(\d{1,9}|\d{1,3}(?:[., ']\d{3}){1,2})(?:\.0)?", cell)):
        raise FormateurError(f"{cell!r} is no number of people; write it as 1200, or leave it out")
    return int(re.sub(r"\D", "", match[1]))


def _parse_share(cell: str) -> float:
    if not (match := re.fullmatch(r"(\d+(?:[.,]\d+)?) ?%?", cell)):
        fault = "is negative" if re.match(r"[-−]\d", cell) else "is no share"
        raise FormateurError(f"{cell!r} {fault}; write per cent, as 31.5, or leave it out")
    return float(match[1].replace(",", "."))


def _find_polity(text: str) -> str:
    return {**PARLIAMENTS, "SE": "sweden"}.get(text.upper()) or find_polity(text)


def _names_on(polity_id: str, day: date) -> PartyNames:
    """Return the party names of a day, without blocs: shares are kept by party."""
    polity = library_polity(polity_id)
    situation = replace(polity.on(max(day, polity.begins)), blocs={})
    return PartyNames(situation, strict=True, polled=polled_party_ids(polity_id, day))


def _conventional_party(polity_id: str, column: str) -> str | None:
    """Return the id for the Union or a part of it, which polls name alike on every day."""
    heading, system = normalize_name(column), library_polity(polity_id).file.electoral_system
    if polity_id in PARLIAMENTS.values() and heading in UNION_HEADINGS:
        return union_id(polity_id)
    groups = system.polled_together.values() if system else ()
    return heading if any(heading in members for members in groups) else None


def _require_party(column: str, names: PartyNames) -> str:
    if party := names.find_one(column):
        return party
    if anachronism := names.explain_anachronism(column):
        raise FormateurError(anachronism)
    parties = names.situation.formation.known_parties
    labels = [party.label.lower() for key, party in parties.items() if names.exists(key)]
    raise FormateurError(
        f"{names.situation.procedure.country} has no such party; {suggest(column, labels)} "
        "(rename the column, or add its shares to a column 'others' and delete it)"
    )
