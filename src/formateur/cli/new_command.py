"""``formateur new``: templates for a place, rules or events of one's own."""

from typing import Annotated

import typer

from formateur.cli.options import complete_place, load_period, print_data, print_text
from formateur.questions.arguments import parse_date_option, reject_options, split_date, today


def new(
    words: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="PLACE [DAY]",
            help=(
                "A place that the library lacks: Catalonia. Other files: constitution PLACE-YEAR, "
                "overlay PLACE, schema KIND."
            ),
            autocompletion=complete_place,
        ),
    ] = None,
    constitution: Annotated[
        str | None,
        typer.Option(
            "--constitution", metavar="FILE", help="Use this constitution for the formation."
        ),
    ] = None,
    election: Annotated[
        str | None,
        typer.Option(
            "--election", metavar="DATE", help="The day on which its parliament was elected."
        ),
    ] = None,
) -> None:
    """Write a template for a place, rules or events of your own."""
    from formateur.editing.template import (
        new_constitution,
        new_formation,
        new_overlay,
        read_json_schema,
    )
    from formateur.errors import FormateurError
    from formateur.formatting import join_list, quote_path

    arguments = " ".join(words or ()).split()
    if arguments[:1] in (["schema"], ["constitution"], ["overlay"]):
        unused = {"--constitution": constitution, "--election": election}
        reject_options(unused, f"goes with a new formation, not with 'new {arguments[0]}'")
    match arguments:
        case [] | ["formation"]:
            raise FormateurError(
                "name a place: formateur new Catalonia; "
                "or begin with rules: formateur new constitution"
            )
        case ["schema", *name]:
            print_data(read_json_schema(" ".join(name) or "formation"))
            return
        case ["constitution"]:
            print_data(new_constitution("arcadia-2000").text)
            return
        case ["constitution", *name]:
            template = new_constitution(" ".join(name))
        case ["overlay", *name]:
            template = new_overlay(load_period(name)[0])
        case ["formation", *name] | [*name]:
            place, day = split_date(name)
            election_day = parse_date_option(election, "--election")
            template = new_formation(
                " ".join(place), today(), day, election=election_day, constitution=constitution
            )
    files = template.write()
    written = f"{join_list(files)} {'are' if template.extra_files else 'is'} written."
    print_text(
        "\n".join(
            [
                written,
                *template.notes,
                f"After each change: formateur check {quote_path(files[0])}",
            ]
        )
    )
