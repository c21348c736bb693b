"""The command ``reform``."""

from pathlib import Path
from typing import Annotated

import typer

from formateur.cli.options import (
    Output,
    Scheduler,
    TableFormat,
    Workers,
    job_runner,
    print_report,
    save_page,
)


def reform(
    place: Annotated[
        list[str],
        typer.Argument(metavar="COUNTRY", help="A country, its constitution, or a formation."),
    ],
    rules: Annotated[
        list[str] | None,
        typer.Option(
            "--rule",
            metavar="SENTENCE",
            help='The changed rule: "the quorum is half of the members".',
        ),
    ] = None,
    like: Annotated[
        str | None,
        typer.Option("--as", metavar="COUNTRY", help="Use that country's procedure instead."),
    ] = None,
    page: Annotated[
        Path | None, typer.Option(metavar="FILE", help="Write an HTML page with a chart instead.")
    ] = None,
    output_format: TableFormat = "text",
    output: Output = None,
    workers: Workers = None,
    scheduler: Scheduler = None,
) -> None:
    """What another rule would have done in the formations on record."""
    from formateur.errors import FormateurError
    from formateur.questions.arguments import refusing_profiles, reject_options
    from formateur.reform.counterfactual import evaluate_reform

    if page:
        reject_options({"-o": output}, "does not go with --page: give one of them")
    if page and not page.parent.is_dir():  # refuse now, not after minutes of work
        raise FormateurError(f"--page: there is no folder {page.parent}; make it, or name another")
    name = " ".join(place)
    with job_runner("trying", workers, scheduler) as runner, refusing_profiles(name):
        report = evaluate_reform(name, *(rules or ()), like=like, executor=runner)
    if page:
        from formateur.web.views.reform_page import reform_page

        save_page(page, reform_page(report))
    else:
        print_report(report, output_format, output)
