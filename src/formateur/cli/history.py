"""The command ``timeline``: a formation day by day, the news since a day, or the dates to come."""

from typing import Annotated, Literal

import typer

import formateur as fm
from formateur.cli.options import (
    Output,
    Overlay,
    Scheduler,
    Workers,
    complete_place,
    format_option,
    job_runner,
    print_bytes,
    print_report,
    progress_line,
)
from formateur.questions.arguments import reject_options


def timeline(
    places: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[PLACE…]",
            help="A country, formation, person, party or file. Several or none: recent events.",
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
        Literal["text", "json", "csv", "md", "html", "docx", "atom", "ics"],
        format_option(
            "docx is Word, atom a feed of the news, ics a calendar of the dates to come.",
            has_feeds=True,
        ),
    ] = "text",
    output: Output = None,
    overlay: Overlay = None,
    workers: Workers = None,
    scheduler: Scheduler = None,
) -> None:
    """What changed, day by day or --since a day; --upcoming dates."""
    from formateur.questions.list_questions import (
        ONLY_NEWS,
        followed_countries,
        is_formation_timeline,
    )
    from formateur.questions.profile_questions import find_profile

    words, is_feed = places or [], output_format in ("atom", "ics")
    is_parallel = workers is not None or scheduler is not None
    if is_parallel and (
        is_feed
        or not is_formation_timeline(words, date, since, upcoming=upcoming)
        or find_profile(words, date, overlay)
    ):
        unused = {"--workers": workers, "--scheduler": scheduler}
        reject_options(unused, "goes with the timeline of one formation")
    if is_feed:
        from formateur.web.feeds import atom, ics

        if upcoming or output_format == "ics":
            reject_options({"--since": since, "--format atom": output_format == "atom"}, ONLY_NEWS)
        with progress_line("reading") as progress:
            countries = followed_countries(words, since, date, overlay, progress)
        feed = atom(countries) if output_format == "atom" else ics(countries)
        print_bytes(feed.encode(), output)  # so that line ends stay as they are
        return
    with job_runner("working out", workers, scheduler) as runner:
        report = fm.chronology(
            *words,
            since=since,
            upcoming=upcoming,
            date=date,
            with_answers=output_format in ("json", "csv"),
            overlays=overlay,
            executor=runner,
        )
    print_report(report, output_format, output)
