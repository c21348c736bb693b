"""``formateur update`` for a table with one election's result: its day, columns and parties."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path

import typer

from formateur.cli.add_command import Answers, enter_event
from formateur.cli.options import print_text
from formateur.cli.update_common import Consent, TableAnswers
from formateur.editing.add import propose_event
from formateur.editing.match_list import HOW_TO_CHOOSE, Ask, MatchList, parse_choices, require_names
from formateur.editing.party_matching import PartyMatcher
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.importers.results.result_columns import ONLY, NoSeatsError, propose_columns
from formateur.importers.results.result_entry import (
    choose_block,
    choose_sheet,
    election_of,
    list_matches,
    require_known_spelling,
    results_in,
)
from formateur.importers.results.result_table import ResultTable
from formateur.questions.arguments import parse_date_option, reject_options, today
from formateur.record.situation import Situation, awaited_election
from formateur.storage.formats.sheets import Sheet
from formateur.storage.party_aliases import save_aliases

COLUMN_QUESTION = "Press Enter if that is right, or say what a column holds, as HEADING=seats"
COLUMN_HELP = f"A column holds the party, the seats or more seats; or write ignore, or {ONLY}VALUE."


@dataclass
class ResultOptions:
    """The options that only a result takes. Its ``day`` is kept once it has been asked for."""

    day: date | None
    address: str | None
    is_provisional: bool
    answers: Answers

    def reject(self) -> None:
        """Raise `FormateurError` if one is given; for any other source."""
        given = {
            "--date": self.day,
            "--source": self.address,
            "--provisional": self.is_provisional,
            "--rest": self.answers.rest,
            "--replaces": self.answers.replaces,
            "--new-list": self.answers.new_lists,
        }
        reject_options(given, "goes with one country and a table of its result")


def update_result(
    sheets: Sequence[Sheet],
    polity_id: str,
    given: TableAnswers,
    options: ResultOptions,
    consent: Consent,
) -> None:
    """Enter the election in one of some sheets; if it is kept, remember the stated names."""
    consent.reject_with_discarded()
    draft = FileDraft.open(polity_id)
    if options.day is None:  # what is no result is told so, and not asked for its day
        latest = PartyMatcher.remembering(draft.on(today()))
        if not (given.roles or any(results_in(sheet, latest) for sheet in sheets)):
            _confirm_columns(choose_block(sheets[0], latest), latest, {}, consent.ask)
        options.day = _ask_day(latest.situation, consent.ask)
    day = options.day
    if day > today():
        raise FormateurError(f"{day} is still to come; correct the date")
    matcher = PartyMatcher.remembering(draft.on(day))
    sheet = choose_sheet(sheets, matcher)
    require_known_spelling(sheet, matcher, given.parties)
    table = choose_block(sheet, matcher, given.block)
    if sheet.name:
        typer.echo(f"The sheet “{sheet.name}” is read.", err=True)
    matches = _confirm_columns(table, matcher, given.roles, consent.ask)
    _confirm_parties(matches, given.parties, consent)

    def remember_names() -> None:
        if aliases := matches.aliases():
            save_aliases(polity_id, aliases)

    rest = options.answers.rest and options.answers.rest.rest
    stated = {"provisional": options.is_provisional or None, "rest": rest}
    election = election_of(matches).model_copy(update=stated)
    citation = {"url": options.address, "file": Path(sheet.source).name}
    propose = partial(propose_event, polity_id, day, source=citation, today=today())
    enter_event(propose, election, options.answers, on_confirmation=remember_names)


def _ask_day(latest: Situation, ask: Ask | None) -> date:
    if ask is None:
        raise FormateurError("a table does not say the day of its election; add --date DAY")
    awaited = awaited_election(latest)
    default = str(awaited.day) if awaited and awaited.day <= today() else None
    question = "The day of the election, or of this count"
    while True:
        try:
            if day := parse_date_option(ask(question, default), "The day"):
                return day
        except FormateurError as error:
            typer.echo(str(error), err=True)


def _confirm_parties(matches: MatchList, parties: Mapping[str, str], consent: Consent) -> None:
    """Have the ``matches`` confirmed; if nobody can be asked, exit with 1 at a doubtful one."""
    require_names(parties, [name for item in matches.items for name in item.names])
    matches.apply_choices(parties)
    for note in matches.notes():
        typer.echo(note, err=True)
    if consent.ask:
        matches.confirm(consent.ask)
        return
    print_text(matches.describe())
    if matches.unmatched or (matches.doubts() and not consent.anyway):
        remedy = "" if matches.unmatched else " If all are right, add --anyway."
        text = f"nothing is written: check the names with a question mark.{remedy} {HOW_TO_CHOOSE}"
        typer.echo(text, err=True)
        raise typer.Exit(1)


def _confirm_columns(
    table: ResultTable, matcher: PartyMatcher, roles: Mapping[str, str], ask: Ask | None
) -> MatchList:
    """Return the matches by the columns that are proposed, or that the user names instead."""
    roles = dict(roles)
    headings = f"Its columns: {', '.join(table.labels)}."
    while True:
        try:
            columns = propose_columns(table, matcher, roles)
        except NoSeatsError as error:
            raise FormateurError(
                f'{error}. If it has seats, add --column "HEADING=seats"; if it lists governments, '
                '--column "HEADING=head"; if polls, --column "HEADING=pollster"'
            ) from None
        matches = list_matches(table, columns, matcher)
        typer.echo(table.describe(columns), err=True)
        for row in table.unread_rows(columns):
            typer.echo(f"Not read: {row}", err=True)
        answer = ask(f"{headings}\n{COLUMN_QUESTION}", "") if ask else ""
        if not answer:
            return matches
        try:
            changed = parse_choices([answer], "--column")
            changed |= {name: role for name, role in roles.items() if role not in changed.values()}
            list_matches(table, propose_columns(table, matcher, changed), matcher)
            roles = changed
        except FormateurError as error:
            typer.echo(f"{str(error).removeprefix('--column: ')}\n{COLUMN_HELP}", err=True)
