"""``formateur update --from FILE``: what kind of table it is, and the questions that it raises."""

from collections.abc import Mapping, Sequence
from pathlib import Path

from formateur.cli.options import choose
from formateur.cli.update_common import Consent, TableAnswers, print_progress
from formateur.cli.update_polls import update_polls
from formateur.cli.update_record import update_record
from formateur.cli.update_result import ResultOptions, update_result
from formateur.editing.party_matching import PartyMatcher
from formateur.editing.writing import FileDraft
from formateur.errors import OpenQuestionError
from formateur.importers.polls.poll_reader import open_file
from formateur.importers.record_table import RecordTable
from formateur.importers.results.result_entry import results_in
from formateur.importers.table_files import choose_part, select_sheets
from formateur.importers.table_kinds import SheetKind, kind_of
from formateur.questions.arguments import reject_options, today
from formateur.record.catalog.library import polity_id_of
from formateur.storage.formats.sheets import Sheet
from formateur.storage.lookup import find_polity
from formateur.storage.party_aliases import read_aliases


def update_from_file(
    path: Path, places: Sequence[str], given: TableAnswers, result: ResultOptions, consent: Consent
) -> None:
    """Import a file. On a terminal, each question is asked and the file then read anew."""
    while True:
        try:
            return _import(path, places, given, result, consent)
        except OpenQuestionError as question:
            if consent.ask is None:
                raise
            readings = {choice.values: choice.reading for choice in question.choices}
            given = given.with_answer(question.option, choose(question.question, readings))


def _import(
    path: Path, places: Sequence[str], given: TableAnswers, result: ResultOptions, consent: Consent
) -> None:
    content = open_file(path, given.encoding)
    polity_id = find_polity(polity_id_of(places[0])) if len(places) == 1 else None
    if isinstance(content, str):
        result.reject()
        update_polls(places, str(path), None, given.for_polls(consent), consent, content)
        return
    sheets = select_sheets(content, given.sheet)
    aliases = read_aliases(polity_id) if polity_id else {}
    kinds = {sheet.name: kind_of(sheet, given.roles, aliases, given.pollster) for sheet in sheets}
    if polity_id and {*kinds.values()} == {SheetKind.RESULT}:
        update_result(sheets, polity_id, given, result, consent)
        return
    sheet = _choose_sheet(sheets, kinds, polity_id)
    result.reject()
    if sheet.name:
        print_progress(f"The sheet “{sheet.name}” is read.")
    if kinds[sheet.name] is SheetKind.POLLS:
        update_polls(places, str(path), None, given.for_polls(consent), consent, sheet)
        return
    reject_options({"--block": given.block}, "goes with a result or with polls; leave it out")
    table = RecordTable(sheet, given.roles, given.dates, [*given.parties])
    update_record(places, table, given.parties, consent)


def _choose_sheet(
    sheets: Sequence[Sheet], kinds: Mapping[str, SheetKind], polity_id: str | None
) -> Sheet:
    """Return the one of the ``sheets`` that has something to import, or ask which."""
    parts = {}
    for sheet in sheets:
        kind = kinds[sheet.name]
        is_table = any(sum(map(bool, row)) > 1 for row in sheet.rows.values())
        if (kind is not SheetKind.RESULT and is_table) or (
            polity_id and _has_result(sheet, polity_id)
        ):
            parts[sheet.name] = f"“{sheet.name}”, with {kind}"
    name = choose_part("--sheet", parts, None) if parts else sheets[0].name
    return next(sheet for sheet in sheets if sheet.name == name)


def _has_result(sheet: Sheet, polity_id: str) -> bool:
    return bool(results_in(sheet, PartyMatcher.remembering(FileDraft.open(polity_id).on(today()))))
