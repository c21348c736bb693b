"""The page on which an editor pastes or uploads a result, and confirms its columns and parties.

It keeps nothing between requests: an uploaded table comes back as text in the form. Once the list
is confirmed, it leads to the form "An election", filled in and previewed.
"""

from dataclasses import dataclass, field
from datetime import date
from hashlib import sha256
from http import HTTPStatus
from urllib.parse import urlencode

from formateur.editing.elections import elected_chamber
from formateur.editing.match_list import ListedName, MatchList
from formateur.editing.party_matching import LEFT_OUT, NEW_MARK, PartyMatcher
from formateur.errors import FormateurError, OpenQuestionError, RecordError
from formateur.formatting import capitalize, sentence
from formateur.importers.results.result_columns import NoSeatsError, find_readings, propose_columns
from formateur.importers.results.result_entry import (
    choose_block,
    choose_sheet,
    election_of,
    list_matches,
    require_known_spelling,
)
from formateur.importers.results.result_rows import selectable_values
from formateur.importers.results.result_table import ResultColumns, ResultTable
from formateur.importers.table_files import open_table, select_sheets
from formateur.storage.formats.sheets import Sheet
from formateur.storage.party_aliases import NEW_PARTY, save_aliases
from formateur.storage.polities import library_polity
from formateur.syntax.seat_words import INDEPENDENT, NOT_CALLED, VACANT
from formateur.web.render import render, templates
from formateur.web.server.answering.tools import describe_error
from formateur.web.server.forms.controls import PREFIX
from formateur.web.server.forms.event_forms import filled_in
from formateur.web.server.guards.security import MAX_ADDRESS
from formateur.web.server.replies import Reply, redirect
from formateur.web.server.request_models import PastedResult
from formateur.web.server.routing import Target

ROOM_FOR_FORM = 4000  # bytes of an address, for the other fields of the form "An election"
BY_ROWS = "rows"  # in place of the column of seats
UNANSWERED = "?"  # in place of the rows that count
NO_PARTY_CHOICES = {
    NEW_PARTY: "A new party",
    INDEPENDENT: "Independents",
    VACANT: "Vacant",
    NOT_CALLED: "Not yet called",
    LEFT_OUT: "Leave out: a total, or no seats",
}


@dataclass
class ResultPage:
    """What ``result.html.j2`` shows: the ``form`` as it was sent, and how far it could be read."""

    target: Target
    form: PastedResult
    table: ResultTable | None = None
    columns: ResultColumns | None = None
    matches: MatchList | None = None
    refusal: str = ""
    selections: dict[str, str] = field(default_factory=dict)
    is_selection_open: bool = False
    is_column_open: bool = False
    sheet_name: str = ""
    choices: dict[str, str] = field(default_factory=dict)  # by its words, the table of each answer
    no_party_choices = NO_PARTY_CHOICES
    by_rows = BY_ROWS
    unanswered = UNANSWERED

    def show(self) -> Reply:
        """Return the page."""
        templates().globals.update(url=None)  # it is on no public site
        html = render(
            "result.html.j2",
            in_site=True,
            title=f"An election result for {self._place_name()}",
            description="Names and seats are enough, and so is one row for each elected member.",
            result=self,
        )
        return Reply(html, HTTPStatus.UNPROCESSABLE_ENTITY if self.refusal else HTTPStatus.OK)

    def answer(self, upload: bytes | None, today: date) -> Reply:
        """Read the table; lead on to its preview if the editor confirms what they were shown."""
        try:
            situation = self.target.file.open().on(min(self.form.day or today, today))
            matches = self._read(upload, PartyMatcher.remembering(situation))
            if self.form.is_confirmed and self.form.shown == self.digest:
                return self._lead_on(matches)
        except OpenQuestionError as question:
            readings = [] if self.choices else [choice.reading for choice in question.choices]
            self.refusal = " ".join([question.question, *map(sentence, readings)])
        except RecordError as error:
            problem = error.problems[0]
            self.refusal = sentence(f"{problem.file} {problem.message}")
        except (FormateurError, OSError) as error:
            self.refusal = describe_error(error)
        return self.show()

    def _place_name(self) -> str:
        file = self.target.file
        return library_polity(file.place).name if file.is_overlay else file.place

    def _read(self, upload: bytes | None, matcher: PartyMatcher) -> MatchList:
        form = self.form
        self.table = table = self._find_table(upload, matcher)
        self.selections = _selections(table)
        self.columns = self._chosen_columns(table)
        try:
            self.columns = self.columns or propose_columns(table, matcher)
        except NoSeatsError as error:
            self.form = self.form.model_copy(update={"party": error.party})
            raise
        except OpenQuestionError:
            readings = find_readings(table, matcher)
            self.columns = readings[0]._replace(only=None)
            self.is_selection_open = any(columns.only for columns in readings)
            self.is_column_open = len({columns._replace(only=None) for columns in readings}) > 1
            raise
        self.matches = matches = list_matches(table, self.columns, matcher)
        answers = dict(zip(form.name, form.holder, strict=False))
        for item in matches.items:
            if answers.get(item.name, "") not in ("", self.choice_of(item)):
                matches.state(item, answers[item.name])
        return matches

    def _find_table(self, upload: bytes | None, matcher: PartyMatcher) -> ResultTable:
        """Return the table that was sent. Each answer to a question sends its own table back."""
        content, source = upload or self.form.text.encode(errors="replace"), "the table"
        sheets = open_table(content, source)
        try:
            sheet = choose_sheet(sheets, matcher)
            if upload:
                self.form = self.form.model_copy(update={"text": sheet.as_text()})
            self.sheet_name = sheet.name
            require_known_spelling(sheet, matcher)
            return choose_block(sheet, matcher)
        except OpenQuestionError as question:
            for reading, (answer,) in question.choices:
                if question.option == "--sheet":
                    chosen = select_sheets(sheets, answer)[0]
                elif question.option == "--encoding":
                    chosen = open_table(content, source, answer)[0]
                else:
                    block = choose_block(sheet, matcher, answer)
                    chosen = Sheet(source, dict(enumerate([block.headings, *block.rows], 1)))
                self.choices[reading] = chosen.as_text()
            raise

    def _chosen_columns(self, table: ResultTable) -> ResultColumns | None:
        """Return the columns that the editor has chosen, unless that was in another ``table``."""
        form, numbers = self.form, [str(index) for index in range(len(table.headings))]
        if form.layout != self.layout or str(form.party) not in numbers:
            return None
        if form.seats not in (*numbers, BY_ROWS) or form.only == UNANSWERED:
            return None
        only = None
        if form.only in self.selections:
            index, _, value = form.only.partition("=")
            only = int(index), value
        if form.seats == BY_ROWS:
            return ResultColumns(form.party, None, only)
        is_added = form.more_seats in numbers and form.more_seats != form.seats
        more_seats = int(form.more_seats) if is_added else None
        return ResultColumns(form.party, int(form.seats), only, more_seats)

    def _lead_on(self, matches: MatchList) -> Reply:
        form = self.form
        shown, values = filled_in(election_of(matches))
        if not (form.day and form.source):
            raise FormateurError("give the day of the result, and where you read it")
        query = form.model_dump(
            include={"source", "day", "replaces", "item", "back"}, exclude_defaults=True
        )
        query |= shown | {PREFIX + name: given for name, given in values.items()}
        address = f"{self.target.name}.html?{urlencode(query, doseq=True)}#server-add"
        if len(address) > MAX_ADDRESS - ROOM_FOR_FORM:
            raise FormateurError("the new parties' names are too long; shorten them in the table")
        matches.settle()
        if aliases := matches.aliases():
            save_aliases(matches.matcher.situation.polity.id, aliases)
        return redirect(address)

    # --- for the template

    @property
    def layout(self) -> str:
        """A digest of the table's headings: a newer count keeps the columns that were chosen."""
        return _digest(self.table and self.table.headings)

    @property
    def digest(self) -> str:
        """A digest of the names and seats that are listed."""
        return _digest(self.matches and [(item.name, item.seats) for item in self.matches.items])

    def choice_of(self, item: ListedName) -> str:
        """Return the value of the option that stands for the match of an ``item``."""
        if item.match.holder == NEW_PARTY and item.match.name == "Independents":
            return INDEPENDENT
        if item.match.partners and self.matches:
            is_offered = item.match.name in self.matches.matcher.joint_lists
            return item.match.name + NEW_MARK if is_offered else NEW_PARTY
        return item.match.holder or ""

    def party_choices(self, matches: MatchList) -> dict[str, dict[str, str]]:
        """Return the names of the parties and joint lists to choose from, in headed groups."""
        matcher = matches.matcher
        seats = elected_chamber(matcher.situation).parties
        matched = {item.match.holder for item in matches.items}
        seated, others = {}, {}
        for key, party in sorted(matcher.parties.items(), key=lambda item: item[1].label.lower()):
            name = party.name if party.name == party.label else f"{party.label} ({party.name})"
            if key in seats:
                seated[key] = capitalize(name)
            elif key in matched or matcher.situation.party_names.exists(key):
                others[key] = capitalize(name)
        joint = {}
        for name, partners in matcher.joint_lists.items():
            if matcher.new_party(name).partners:  # else it has stood before, and is a party now
                joint[name + NEW_MARK] = f"{capitalize(name)}: {matcher.list_labels(partners)}"
        return {"In parliament": seated, "Joint lists": joint, "Also on record": others}

    def totals(self, matches: MatchList) -> tuple[int, int]:
        """Return the seats that are listed and not left out, and the size of the chamber."""
        total = sum(item.seats for item in matches.items if item.match.holder != LEFT_OUT)
        return total, elected_chamber(matches.matcher.situation).whole.members


def _selections(table: ResultTable) -> dict[str, str]:
    """Return the ways to select rows of a ``table``, as ``COLUMN=VALUE``, each with its label."""
    by_column = {index: selectable_values(table, index) for index in range(len(table.headings))}
    selections = {}
    for index in sorted(by_column, key=lambda index: len(by_column[index])):
        for value in by_column[index]:
            selections[f"{index}={value}"] = f"{table.labels[index]}: {value}"
    return selections


def _digest(value: object) -> str:
    return sha256(repr(value).encode()).hexdigest()[:16]
