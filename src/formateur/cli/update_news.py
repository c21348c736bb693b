"""``update --from news``: fetch reports, and put those that bear on a government in the inbox."""

from collections.abc import Sequence

import typer

from formateur.cli.options import print_text
from formateur.cli.update_common import open_client, print_overdue
from formateur.formatting import format_date
from formateur.importers import check_service
from formateur.importers.news_fetching import NewsFetch
from formateur.questions.arguments import today
from formateur.record.catalog.countries import country, country_of
from formateur.record.catalog.library import library_polities
from formateur.storage.lookup import resolve_country


def update_news(
    places: Sequence[str], feeds: Sequence[str], mirror: str | None, *, yes: bool
) -> None:
    """Fill the inbox of some ``places``, or of all. That changes no fact, so it needs no consent.

    It exits with 1 if a source was not read whole, and with 2 if none was read at all.
    """
    check_service(mirror)
    polities = [country(resolve_country(place)).slug for place in places] or library_polities()
    fetch = NewsFetch(polities, open_client(asks_wikimedia=True, yes=yes), today())
    fetch.read(feeds, mirror)
    for polity_id, report in sorted(fetch.added, key=lambda pair: (pair[0], pair[1].day)):
        place = country(country_of(polity_id)).name.removeprefix("the ")
        when = format_date(report.day) if report.is_dated else "undated"
        print_text(f"{place}, {when}: “{report.text}” ({report.publisher})")
    for line in (*fetch.notes, *fetch.problems):
        typer.echo(line, err=True)
    if fetch.problems and not fetch.items:
        raise typer.Exit(2)
    print_text(fetch.summary())
    print_text(
        "The record is unchanged; enter or dismiss reports under “Inbox” in: formateur serve"
    )
    print_overdue(polities)
    if fetch.problems:
        raise typer.Exit(1)
