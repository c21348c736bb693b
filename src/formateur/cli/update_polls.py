"""``formateur update`` for polls: read each source, show what changes, keep what is accepted."""

from collections.abc import Sequence
from pathlib import Path

import typer

from formateur.cli.options import confirm, print_text
from formateur.editing.importers import check_service
from formateur.editing.importers.poll_reader import (
    OWN_SOURCE,
    SERVICES,
    fetch_article_polls,
    fetch_polls,
    read_poll_file,
)
from formateur.editing.importers.poll_sources import ImportedPolls
from formateur.editing.importers.poll_table import PollChoices
from formateur.errors import FormateurError
from formateur.forecasting.poll_updates import (
    PollUpdate,
    credit_lines,
    find_doubts,
    find_poll_updates,
)
from formateur.formatting import count
from formateur.questions.arguments import reject_options, today
from formateur.record.catalog.library import library_polities, polity_id_of
from formateur.storage.lookup import find_polity
from formateur.storage.polities import library_polity
from formateur.storage.poll_files import public_source

MAX_DOUBTS = 5  # that are printed for one polity


def update_polls(
    places: Sequence[str],
    source: str,
    mirror: str | None,
    choices: PollChoices,
    *,
    anyway: bool,
    yes: bool,
) -> None:
    """Import polls for some places, or for all; exit with 1 if a source fails or none is kept."""
    check_service(mirror)
    polity_ids = [*dict.fromkeys(find_polity(polity_id_of(place)) for place in places)]
    requests = _own_sources(polity_ids) if source.lower() == OWN_SOURCE else [(source, polity_ids)]
    updates: list[PollUpdate] = []
    failures = withheld = 0
    for name, wanted in requests:
        try:
            imported = _read(name, wanted, mirror, choices)
        except FormateurError as error:
            if len(requests) == 1:
                raise
            typer.echo(str(error), err=True)
            failures += 1
            continue
        _print_omissions(imported, wanted)
        for polity_id in wanted or imported.polls:
            withheld += _withhold_doubted(imported, polity_id, anyway=anyway)
        updates += find_poll_updates(imported, wanted, today())
    if updates:
        _show_and_keep(updates, yes=yes)
    elif not (failures or withheld):
        print_text("No poll is new.")
    if failures or (withheld and not updates):
        raise typer.Exit(1)


def _own_sources(polity_ids: Sequence[str]) -> list[tuple[str, list[str]]]:
    """Return each source to ask, with its polities; `OWN_SOURCE` stands for one's article."""
    services: dict[str, list[str]] = {}
    articles = []
    for polity in map(library_polity, polity_ids or library_polities()):
        source = public_source(polity)
        if source in SERVICES:
            services.setdefault(source, []).append(polity.id)
        elif source:
            articles.append((OWN_SOURCE, [polity.id]))
        elif polity_ids:
            remedy = "give --from a CSV file, or the address of Wikipedia's article on its polls"
            raise FormateurError(f"no source of polls is known for {polity.name}; {remedy}")
    return [*services.items(), *articles]


def _read(
    source: str, polity_ids: Sequence[str], mirror: str | None, choices: PollChoices
) -> ImportedPolls:
    polity_id = polity_ids[0] if len(polity_ids) == 1 else None
    if service := SERVICES.get(source.lower()):
        choices.require_none()
        typer.echo(f"asking {mirror or service} …", err=True)
        return fetch_polls(mirror or service, today())
    if source != OWN_SOURCE and "wikipedia.org/" not in source:
        reject_options({"--service": mirror}, "does not go with a file; leave one of them out")
        return read_poll_file(Path(source), polity_id, today(), choices)
    if polity_id is None:
        raise FormateurError("name the article's country: formateur update COUNTRY --from ADDRESS")
    typer.echo(f"asking {mirror or 'Wikipedia'} for {library_polity(polity_id).name} …", err=True)
    address = None if source == OWN_SOURCE else source
    return fetch_article_polls(polity_id, address, mirror, today(), choices)


def _print_omissions(imported: ImportedPolls, polity_ids: Sequence[str]) -> None:
    for line in (*imported.notes, *imported.describe_skipped(polity_ids)):
        typer.echo(line, err=True)
    for polity_id in polity_ids:
        if polity_id not in imported.polls:
            typer.echo(f"this source has no polls for {library_polity(polity_id).name}", err=True)


def _withhold_doubted(imported: ImportedPolls, polity_id: str, *, anyway: bool) -> int:
    """Print a polity's doubted polls; unless the user insists, take them out and count them."""
    doubts = find_doubts(imported, polity_id)
    for doubt in [*doubts.values()][-MAX_DOUBTS:]:
        typer.echo(f"doubted: {doubt}", err=True)
    if anyway or not doubts:
        return 0
    typer.echo(
        f"left out: {count(len(doubts), 'doubted poll')}; to keep all, add --anyway", err=True
    )
    polls = imported.polls[polity_id]
    imported.polls[polity_id] = [poll for poll in polls if poll.key not in doubts]
    return len(doubts)


def _show_and_keep(updates: Sequence[PollUpdate], *, yes: bool) -> None:
    for update in updates:
        print_text("\n".join(update.changes()))
    for line in credit_lines(updates):
        print_text(line)
    if not confirm("Keep it?", yes=yes):
        raise typer.Exit(1)
    for update in updates:
        print_text(f"{update.write()} written.")
