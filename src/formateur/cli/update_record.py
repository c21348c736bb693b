"""``formateur update`` for heads and seats: show what a source changes, keep what is accepted."""

from collections.abc import Mapping, Sequence

import typer

from formateur.cli.options import confirm_disputed, print_text
from formateur.cli.update_common import (
    Consent,
    choose_polities,
    open_client,
    print_overdue,
    remember_declined,
)
from formateur.editing.change_log import AT_COMMAND_LINE
from formateur.editing.match_list import HOW_TO_CHOOSE
from formateur.editing.table_rows import UNDATED_COLUMNS, Imported
from formateur.errors import RecordError
from formateur.formatting import count
from formateur.importers import Importer
from formateur.importers.offer_decisions import head_statements, remember
from formateur.importers.row_matching import match_parties
from formateur.importers.updates import Update, find_updates
from formateur.questions.arguments import today
from formateur.record.catalog.countries import country
from formateur.record.catalog.library import polity_id_of
from formateur.report.answers.brief import compare_briefs
from formateur.storage.lookup import resolve_country
from formateur.storage.party_aliases import save_aliases


def update_record(
    places: Sequence[str], importer: Importer, parties: Mapping[str, str], consent: Consent
) -> None:
    """Import heads or seats for some places, or for all.

    ``parties`` says which party a name of the source means. It exits with 1 if the source fails,
    or if there are changes and none is kept.
    """
    codes = [resolve_country(polity_id_of(place)) for place in places]
    if importer.is_one_table:
        consent.reject_with_discarded()
    client = open_client(asks_wikimedia=bool(importer.service), yes=consent.yes)
    imported = importer.read(codes, today(), client)
    imported = match_parties(imported, parties, today(), consent.ask)
    is_current = _review(importer, imported, consent)
    print_overdue(imported.asked or [row.polity for row in imported.rows])
    if imported.failure:
        typer.echo(imported.failure, err=True)
    if imported.failure or not is_current:
        raise typer.Exit(1)


def _review(importer: Importer, imported: Imported, consent: Consent) -> bool:
    """Show what imported rows would change, and keep what is accepted; False if all is declined."""
    updates = _show_updates(importer, imported)
    if imported.summary:
        print_text(imported.summary)
    changed = [update for update in updates if update.changes]
    if not changed:
        _report_no_change(importer, imported, updates)
        return True
    accepted = _accept(changed, consent)
    declined = {}
    for update in changed:
        polity_id = update.draft.name
        # Only a source that is asked again and again would repeat an offer.
        statements = {} if importer.is_one_table else head_statements(update.rows)
        if polity_id not in accepted:
            declined[polity_id] = statements
            continue
        update.write()
        print_text(f"{update.draft.path} written. These events are marked as your own.")
        if aliases := imported.aliases.get(polity_id):
            save_aliases(polity_id, aliases)
        if statements:
            remember(polity_id, statements, AT_COMMAND_LINE, is_kept=True)
    remember_declined(declined)
    return bool(accepted)


def _accept(updates: Sequence[Update], consent: Consent) -> list[str]:
    """Return the polities whose update is accepted; ``--yes`` does not cover a disputed one."""
    plain, disputed = [], []
    for update in updates:
        if update.objections and not consent.anyway:
            disputed.append(update.draft.name)
        else:
            plain.append(update.draft.name)
    accepted = choose_polities(plain, yes=consent.yes)
    return accepted + [polity_id for polity_id in disputed if confirm_disputed(polity_id)]


def _report_no_change(importer: Importer, imported: Imported, updates: list[Update]) -> None:
    """Say that there is nothing to keep; "else" if something was reported as left out."""
    if not importer.is_one_table:
        print_text("No new head is proposed.")
        return
    is_partial = not importer.service and any(update.omissions for update in updates)
    verdict = "else differs" if is_partial or imported.skipped else "differs"
    print_text(f"Nothing {verdict} in {count(len(imported.rows), 'row')}.")
    if imported.aliases:
        typer.echo("nothing is written, so no name is remembered", err=True)


def _show_updates(importer: Importer, imported: Imported) -> list[Update]:
    """Compare what was read with the record; print each change, its effect and any objection."""
    updates = list(find_updates(imported.rows, today()))
    if importer.is_one_table:
        _require_every_row(importer, updates)
    _report_unread(imported)
    for update in updates:
        for problem in update.problems:
            _report_skipped(update.rows[0]["country"], problem.message)
        if update.changes:
            print_text("\n".join([*update.changes, *compare_briefs(*update.situations())]))
            update.objections += imported.doubts
        if update.new_parties:
            print_text(f"New to the record: {'; '.join(update.new_parties)}.")
        for objection in update.objections:
            typer.echo(objection, err=True)
        if not importer.service:  # only in their own table can users correct a cell
            for omission in update.omissions:
                typer.echo(omission, err=True)
    return updates


def _require_every_row(importer: Importer, updates: list[Update]) -> None:
    """Raise `RecordError` with the problems of all rows, if there are any."""
    problems = [problem for update in updates for problem in update.problems]
    if not problems:
        return
    if importer.service and any(problem.where == "party" for problem in problems):
        typer.echo(HOW_TO_CHOOSE, err=True)
    raise RecordError([*dict.fromkeys(problems)])


def _report_unread(imported: Imported) -> None:
    """Print the importer's notes, and which columns and polities it has left out."""
    columns = imported.rows[0].cells if imported.rows else {}
    if undated := [column for column in UNDATED_COLUMNS if column in columns]:
        typer.echo(f"not kept, because no event takes them: {', '.join(undated)}", err=True)
    for note in imported.notes:
        typer.echo(note, err=True)
    for code, reason in dict.fromkeys(imported.skipped):
        _report_skipped(code, reason)


def _report_skipped(code: str, reason: str) -> None:
    typer.echo(f"skipped for {country(code).name}: {reason}", err=True)
