"""The commands ``brief``, ``why`` and ``forecast``."""

from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

import formateur as fm
from formateur.cli.options import (
    Assumptions,
    Date,
    Output,
    Overlay,
    Place,
    ReportFormat,
    TableFormat,
    Today,
    Vote,
    complete_sentence_argument,
    load_period,
    print_answer,
    print_report,
)
from formateur.questions.arguments import current_day, is_place_on, reject_options

if TYPE_CHECKING:
    from formateur.record.situation import Situation


def brief(
    place: Place = None,
    date: Today = None,
    vote: Vote = None,
    assumptions: Assumptions = None,
    full: Annotated[bool, typer.Option("--full", help="Add every rule and source.")] = False,
    output_format: ReportFormat = "text",
    output: Output = None,
    overlay: Overlay = None,
) -> None:
    """Who governs, or whether the next vote can pass."""
    from formateur.formatting import quote_path
    from formateur.report.answers.brief import describe_outcome

    name = " ".join(place or ())
    if not is_place_on(name, date):
        question = partial(fm.brief, name, date=date, vote=vote, full=full, overlays=overlay)
        print_answer(question, assumptions, output_format, output)
        return
    period, day = load_period(place, date, overlay)
    situation = period.on(day or current_day(period))
    print_answer(
        partial(fm.brief, situation, vote=vote, full=full), assumptions, output_format, output
    )
    if vote or assumptions or full or output or output_format != "text":
        return
    if outcome := describe_outcome(situation):
        typer.echo(f"\n{outcome}", err=True)
    arguments = " ".join(place or ()) or period.id
    if day:
        is_named = period.polity.is_in_library and not Path(arguments).is_file()
        arguments = f"{period.polity.id if is_named else arguments} --date {day}"
    arguments += "".join(f" --overlay {quote_path(path)}" for path in overlay or ())
    typer.echo("\n".join(["", *_suggest_commands(situation, arguments)]), err=True)


def _suggest_commands(situation: Situation, arguments: str) -> Iterator[str]:
    """Yield commands to try after a brief; ``arguments`` name its place and day."""
    from formateur.report.profiles.powers_abroad import powers_abroad

    period = situation.period
    yield f"More: formateur why {arguments}"
    if situation.is_past:
        yield f"Who governs today: formateur brief {period.polity.id}"
    if period.polity.is_in_library and (power := powers_abroad().get(period.polity.id)):
        yield f"As an outside power: formateur brief {power.address}"


def why(
    place: Place = None,
    date: Date = None,
    goal: Annotated[
        str | None,
        typer.Option(
            "--goal",
            metavar="GOAL",
            help=(
                "What to explain: sitting (the next vote; the default), government, successor, "
                "or an office such as president."
            ),
        ),
    ] = None,
    vote: Vote = None,
    full: Annotated[bool, typer.Option("--full", help="Add the whole evidence.")] = False,
    everything: Annotated[
        bool, typer.Option("--all", help="Add the sets of commitments in conflict.")
    ] = False,
    assumptions: Assumptions = None,
    output_format: ReportFormat = "text",
    output: Output = None,
    overlay: Overlay = None,
) -> None:
    """The obstacles, and what is on the table."""
    question = partial(
        fm.why,
        " ".join(place or ()),
        goal,
        date=date,
        vote=vote,
        everything=everything,
        full=full,
        overlays=overlay,
    )
    print_answer(question, assumptions, output_format, output)


def forecast(
    place: Place = None,
    date: Today = None,
    assumptions: Annotated[
        list[str] | None,
        typer.Option(
            "--if",
            metavar="SENTENCE",
            help='A poll, "CDU/CSU 30%, AfD 20%, …"; seats; or a scenario, as for brief.',
            autocompletion=complete_sentence_argument,
        ),
    ] = None,
    full: Annotated[
        bool, typer.Option("--full", help="Add the scores, and cabinets with less than 20%.")
    ] = False,
    distribution: Annotated[
        bool,
        typer.Option(
            "--distribution", help="Add all cabinets and the draws of seats, to score it."
        ),
    ] = False,
    track_record: Annotated[
        bool, typer.Option("--track-record", help="Score past forecasts against simple baselines.")
    ] = False,
    output_format: TableFormat = "text",
    output: Output = None,
    overlay: Overlay = None,
) -> None:
    """Who will govern, if a vote will pass or a cabinet last."""
    if track_record:
        others = {"a place": place, "--date": date, "--if": assumptions, "--overlay": overlay}
        reject_options(
            others | {"--full": full, "--distribution": distribution},
            "does not go with --track-record: it covers all polities",
        )
        print_report(fm.track_record_report(), output_format, output)
        return
    if output_format not in ("json", "csv"):
        reject_options(
            {"--distribution": distribution}, "is for programs: add --format json or csv"
        )
    question = partial(
        fm.forecast,
        " ".join(place or ()),
        date=date,
        full=full,
        distribution=distribution,
        overlays=overlay,
    )
    print_answer(question, assumptions, output_format, output)
