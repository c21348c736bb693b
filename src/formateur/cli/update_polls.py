"""``formateur update`` for polls: read each source, show what changes, keep what is accepted."""

from collections.abc import Sequence

import typer

from formateur.cli.options import print_text
from formateur.cli.update_common import (
    Consent,
    choose_polities,
    open_client,
    print_overdue,
    remember_declined,
)
from formateur.errors import FormateurError
from formateur.importers import check_service
from formateur.importers.offer_decisions import poll_statements
from formateur.importers.polls.poll_fetching import PollFetch, polled_polities
from formateur.importers.polls.poll_reader import OWN_SOURCE, SERVICES, parse_polls
from formateur.importers.polls.poll_table import PollChoices
from formateur.importers.polls.poll_updates import PollUpdate, credit_lines
from formateur.questions.arguments import today
from formateur.record.catalog.countries import name_polities
from formateur.record.catalog.library import library_polities, polity_id_of
from formateur.storage.formats.sheets import Sheet
from formateur.storage.lookup import find_polity
from formateur.storage.polities import library_polity


def update_polls(
    places: Sequence[str],
    source: str,
    mirror: str | None,
    choices: PollChoices,
    consent: Consent,
    document: str | Sheet | None = None,
) -> None:
    """Import polls for some places, or for all; exit with 1 if a source fails or none is kept.

    If the ``source`` is a file, ``document`` is its text or its sheet.
    """
    check_service(mirror)
    polity_ids = [*dict.fromkeys(find_polity(polity_id_of(place)) for place in places)]
    if source.lower() == OWN_SOURCE:
        polity_ids = _with_source(polity_ids)
    client = open_client(asks_wikimedia=_asks_wikipedia(source, polity_ids), yes=consent.yes)
    fetch = PollFetch(
        client,
        today(),
        choices,
        mirror,
        keeps_doubted=consent.anyway,
        offers_discarded=consent.with_discarded,
    )
    polity_id = polity_ids[0] if len(polity_ids) == 1 else None
    if document is None:
        _fetch(fetch, source, polity_ids)
    else:
        imported = parse_polls(document, source, polity_id, today(), choices)
        if not imported.is_fetched:
            consent.reject_with_discarded()
        fetch.compare(imported, polity_ids)
    if len(fetch.errors) == 1 and not fetch.compared:
        raise fetch.errors[0]
    _show(fetch)
    is_any_kept = _keep_accepted(fetch.updates, yes=consent.yes)
    print_overdue(polity_ids or fetch.compared)
    has_new_polls = fetch.updates or fetch.withheld
    if fetch.errors or (has_new_polls and not is_any_kept):
        raise typer.Exit(1)


def _keep_accepted(updates: Sequence[PollUpdate], *, yes: bool) -> bool:
    """Write the ``updates`` that the user accepts, and return whether there is one."""
    accepted = choose_polities([update.polity.id for update in updates], yes=yes)
    declined = {}
    for update in updates:
        if update.polity.id in accepted:
            print_text(f"{update.write()} written.")
        elif update.is_fetched:
            declined[update.polity.id] = poll_statements(update.polls)
    remember_declined(declined)
    return bool(accepted)


def _with_source(named: Sequence[str]) -> list[str]:
    """Return the ``named`` polities, which must have a source; or else all that have one."""
    polled = polled_polities(named or library_polities())
    if others := [polity_id for polity_id in named if polity_id not in polled]:
        remedy = "give --from a CSV file, or the address of Wikipedia's article on its polls"
        raise FormateurError(
            f"no source of polls is known for {name_polities(others, len(others))}; {remedy}"
        )
    return polled


def _asks_wikipedia(source: str, polity_ids: Sequence[str]) -> bool:
    if source.lower() == OWN_SOURCE:
        return any(library_polity(polity_id).file.poll_article for polity_id in polity_ids)
    return "wikipedia.org/" in source


def _fetch(fetch: PollFetch, source: str, polity_ids: Sequence[str]) -> None:
    if source.lower() == OWN_SOURCE:
        fetch.read_own_sources(polity_ids)
    elif source.lower() in SERVICES:
        fetch.read_service(source.lower(), polity_ids)
    elif len(polity_ids) == 1:
        fetch.read_article(source, polity_ids[0])
    else:
        raise FormateurError("name the article's country: formateur update COUNTRY --from ADDRESS")


def _show(fetch: PollFetch) -> None:
    for line in (*fetch.notes, *fetch.errors):
        typer.echo(str(line), err=True)
    for update in fetch.updates:
        print_text("\n".join(update.changes()))
        for doubt in update.doubts:
            print_text(f"  In doubt: {doubt}")
    for line in credit_lines(fetch.updates):
        print_text(line)
    if summary := fetch.summary():
        print_text(summary)
