"""``update --from news``: fetch reports, and put those that bear on a government in the inbox."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date, timedelta

import typer

from formateur.cli.options import print_text
from formateur.editing.importers import check_service, printable
from formateur.editing.importers.news_feeds import (
    CURRENT_EVENTS,
    SERVICE,
    Fetched,
    fetch_current_events,
    fetch_feed,
)
from formateur.errors import FormateurError
from formateur.formatting import count, format_date
from formateur.news.triage import polity_of_news
from formateur.questions.arguments import today
from formateur.record.catalog.countries import country, country_of
from formateur.record.catalog.library import LIBRARY, POLITY_FILE, library_polities, read_data
from formateur.storage.inbox import NewsReport, add_reports
from formateur.storage.lookup import resolve_country


def update_news(places: Sequence[str], feeds: Sequence[str], service: str | None) -> None:
    """Fill the inbox of some ``places``, or of all. It asks nothing, since it changes no fact.

    It exits with 1 if a source was not read whole, and with 2 if none was read at all.
    ``service`` replaces the address of Wikipedia's API.
    """
    check_service(service)
    polities = [country(resolve_country(place)).slug for place in places] or library_polities()
    record_ends = {polity_id: _record_end(polity_id) for polity_id in polities}
    first_day = min(record_ends.values()) + timedelta(days=1)
    reports: dict[str, list[NewsReport]] = defaultdict(list)
    problems, read = [], 0
    for name, fetched in _fetch_all(first_day, feeds, service or SERVICE):
        problems += [f"{name}: {problem}" for problem in fetched.problems]
        for note in fetched.notes:
            typer.echo(f"{name}: {note}", err=True)
        read += len(fetched.items)
        for report, topics in fetched.items:
            polity_id = polity_of_news(report.text, topics)
            if polity_id in record_ends and report.day > record_ends[polity_id]:
                reports[polity_id].append(report)
    added = 0
    for polity_id in sorted(reports):
        try:
            new = add_reports(polity_id, reports[polity_id])
        except FormateurError as error:
            problems.append(str(error))
            continue
        added += len(new)
        for report in new:
            place = country(country_of(polity_id)).name.removeprefix("the ")
            print_text(f"{place}, {format_date(report.day)}: “{report.text}” ({report.publisher})")
    for problem in problems:
        typer.echo(problem, err=True)
    if read:
        print_text(
            f"Read {count(read, 'item')}; new in the inbox: {added}. The record is unchanged; "
            "enter or dismiss reports under “Inbox” in: formateur serve"
        )
    if problems:
        raise typer.Exit(1 if read else 2)


def _record_end(polity_id: str) -> date:
    header = read_data(LIBRARY / polity_id / POLITY_FILE, before="parties")
    return date.fromisoformat(header["as_of"])


def _fetch_all(
    first_day: date, feeds: Sequence[str], service: str
) -> Iterator[tuple[str, Fetched]]:
    typer.echo(f"asking {service} for the days since {format_date(first_day)} …", err=True)
    yield CURRENT_EVENTS, fetch_current_events(first_day, today(), service)
    for feed in dict.fromkeys(feeds):
        typer.echo(f"reading {printable(feed)} …", err=True)
        yield printable(feed), fetch_feed(feed, today())
