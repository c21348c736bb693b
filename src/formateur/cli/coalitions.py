"""The command ``coalitions``: routes, minimal winning and blocking coalitions, and voting power."""

from collections.abc import Sequence
from typing import Annotated, Literal

import typer

import formateur as fm
from formateur.cli.options import (
    Assumptions,
    Date,
    Output,
    Overlay,
    TableFormat,
    Vote,
    complete_party,
    complete_place,
    print_answer,
    progress_line,
)


def coalitions(
    place: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[PLACE]",
            help="A country or a formation. Leave it out with --quota and --weights.",
            autocompletion=complete_place,
        ),
    ] = None,
    date: Date = None,
    vote: Vote = None,
    ballot: Annotated[
        str | None,
        typer.Option(
            "--ballot",
            metavar="BALLOT",
            help="A step, such as president. Default: all steps; with --power, the next vote.",
        ),
    ] = None,
    having: Annotated[
        list[str] | None,
        typer.Option(
            "--having", metavar="PARTY", help="Only with this party.", autocompletion=complete_party
        ),
    ] = None,
    without: Annotated[
        list[str] | None,
        typer.Option(
            "--without",
            metavar="PARTY",
            help="Only without this party.",
            autocompletion=complete_party,
        ),
    ] = None,
    assumptions: Assumptions = None,
    blocking: Annotated[
        bool, typer.Option("--blocking", help="List blocking coalitions instead.")
    ] = False,
    theory: Annotated[
        str | None,
        typer.Option(
            "--theory",
            metavar="NAME,…",
            help="Coalition theories, such as minimal-winning; 'all'; or 'list' to name them.",
        ),
    ] = None,
    limit: Annotated[
        int | None,
        typer.Option(
            "--limit",
            metavar="N",
            min=1,
            help="Add routes by cost, up to N rows in all. For coalitions by seats: default 20.",
        ),
    ] = None,
    power: Annotated[
        bool, typer.Option("--power", help="Show each party's voting power instead.")
    ] = False,
    index: Annotated[
        str | None,
        typer.Option(
            "--index",
            metavar="NAME,…",
            help="Power indices, such as banzhaf; 'all'; or 'list' to name them.",
        ),
    ] = None,
    players: Annotated[
        Literal["parties", "blocs", "members"] | None,
        typer.Option("--players", help="Count by seats alone, with these as the players."),
    ] = None,
    quota: Annotated[
        str | None,
        typer.Option("--quota", metavar="N", help="Without a place: the votes needed to win."),
    ] = None,
    weights: Annotated[
        str | None,
        typer.Option("--weights", metavar="A=N,…", help="Without a place: each player's votes."),
    ] = None,
    output_format: TableFormat = "text",
    output: Output = None,
    overlay: Overlay = None,
) -> None:
    """Coalitions and whom they need; --power for voting power."""

    def question(assume: Sequence[str]) -> fm.Report:
        with progress_line("computing") as progress:
            progress("coalitions")
            return fm.coalitions(
                " ".join(place) if place else None,
                date=date,
                vote=vote,
                ballot=ballot,
                having=having,
                without=without,
                blocking=blocking,
                theory=theory,
                limit=limit,
                power=power,
                index=index,
                players=players,
                quota=quota,
                weights=weights,
                assume=assume,
                overlays=overlay,
            )

    print_answer(question, assumptions, output_format, output)
