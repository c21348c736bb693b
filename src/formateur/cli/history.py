"""The command ``timeline``: a formation day by day, the news since a day, or the dates to come."""

import datetime as dt
import re
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from formateur.cli.options import (
    Overlay,
    Scheduler,
    Workers,
    complete_place,
    job_runner,
    load_period,
    parse_date_option,
    print_report,
    progress_line,
    reject_options,
    split_date,
    split_places,
    today,
)

if TYPE_CHECKING:
    from formateur.report.document.reports import Report
    from formateur.report.timeline.follow import FollowedCountry

DEFAULT_NEWS_DAYS = 7


def timeline(
    places: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[PLACE…]",
            help="A country, a formation or your file. Several, or none for all: recent events.",
            autocompletion=complete_place,
        ),
    ] = None,
    since: Annotated[
        str | None,
        typer.Option(
            "--since",
            metavar="DATE",
            help="Only events after that day. Default for several places: a week ago.",
        ),
    ] = None,
    upcoming: Annotated[bool, typer.Option("--upcoming", help="List upcoming dates.")] = False,
    date: Annotated[
        str | None, typer.Option("--date", metavar="DATE", help="Use nothing known after that day.")
    ] = None,
    output_format: Annotated[
        Literal["text", "json", "csv", "md", "html", "atom", "ics"],
        typer.Option(
            "--format", help="atom is a feed of the news, ics a calendar of the dates to come."
        ),
    ] = "text",
    overlay: Overlay = None,
    workers: Workers = None,
    scheduler: Scheduler = None,
) -> None:
    """What changed, day by day or --since a day; --upcoming dates."""
    text = " ".join(places or ())
    words, until = split_date([text] if Path(text).is_file() else places or [], date)
    if not (since or upcoming or output_format in ("atom", "ics")) and _is_one_place(words):
        report = _formation_timeline(places, date, overlay, output_format, workers, scheduler)
        print_report(report, output_format)
        return
    reject_options(
        {"--workers": workers, "--scheduler": scheduler}, "goes with the timeline of one formation"
    )
    if upcoming or output_format == "ics":
        unused = {"--since": since, "--format atom": output_format == "atom"}
        reject_options(unused, "goes with the news, not with the dates to come; ask for each apart")
    countries = _follow(words, _evening_before(since), until, overlay or [])
    if output_format in ("atom", "ics"):
        from formateur.web.feeds import atom, ics

        feed = atom(countries) if output_format == "atom" else ics(countries)
        typer.echo(feed.encode(), nl=False)  # as bytes, so that line ends stay as they are
        return
    from formateur.report.timeline.chronology import news_report, upcoming_report

    print_report(upcoming_report(countries) if upcoming else news_report(countries), output_format)


def _evening_before(since: str | None) -> dt.date | None:
    """Return the day after which the news begins; a year or a month is included whole."""
    day = parse_date_option(since, "--since")
    if not (day and since and re.fullmatch(r"\d{4}(-\d\d)?", since)):
        return day
    first = day.replace(month=1 if since.isdigit() else day.month, day=1)
    return dt.date.fromordinal(max(first.toordinal() - 1, 1))


def _is_one_place(words: Sequence[str]) -> bool:
    # A single argument may be quoted, and hold a date.
    return len(words) == 1 or len(list(split_places(words))) == 1


def _formation_timeline(
    place: list[str] | None,
    date: str | None,
    overlay: list[Path] | None,
    output_format: str,
    workers: int | None,
    scheduler: str | None,
) -> "Report":
    from formateur.report.timeline.chronology import timeline_report

    period, _ = load_period(place, date, overlay)
    _, until = split_date(" ".join(place or ()).split(), date)  # a bare year ends nothing
    with_answers = output_format in ("json", "csv")
    is_shipped = period.documents[""].shipped and not period.overlays
    use_cache = is_shipped and not (with_answers or until or workers or scheduler)
    with job_runner("working out", workers, scheduler) as runner:
        return timeline_report(
            period, until, with_answers=with_answers, executor=runner, use_cache=use_cache
        )


def _follow(
    words: Sequence[str], since: dt.date | None, until: dt.date | None, overlay: list[Path]
) -> "list[FollowedCountry]":
    """Return the records of the places named, or of all countries, between two evenings."""
    from formateur.errors import FormateurError
    from formateur.report.timeline.follow import follow, follow_all
    from formateur.storage.files import load

    last = until or today()
    first = since or dt.date.fromordinal(max(last.toordinal() - DEFAULT_NEWS_DAYS, 1))
    names = list(split_places(words))
    if overlay and len(names) != 1:
        raise FormateurError("--overlay goes with one place; name only its country")

    countries = [follow(load(name, overlays=overlay), first, last) for name in names]
    distinct = {country.id: country for country in countries}
    with progress_line("reading") as progress:
        return list(distinct.values()) or follow_all(first, last, progress)
