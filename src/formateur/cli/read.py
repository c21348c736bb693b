"""The ``read`` command: a news report beside the record."""

from pathlib import Path
from typing import Annotated

import typer

from formateur.cli.options import Output, ReportFormat, load_period, print_report, save_page
from formateur.questions.arguments import parse_date_option, reject_options, today


def read(
    report: Annotated[
        str,
        typer.Argument(
            metavar="REPORT", help="A file: text, HTML or Markdown; - reads what is piped in."
        ),
    ],
    place: Annotated[
        str | None,
        typer.Option(
            "--place",
            metavar="PLACE",
            help="The country or formation that it is about. Default: found from its names.",
        ),
    ] = None,
    date: Annotated[
        str | None,
        typer.Option(
            "--date", metavar="DATE", help="The day it was written. Default: its dateline."
        ),
    ] = None,
    page: Annotated[bool, typer.Option("--page", help="Write an HTML page instead.")] = False,
    output_format: ReportFormat = "text",
    output: Output = None,
) -> None:
    """A news report beside the record: its figures, and what it omits."""
    from formateur.news.article import open_article
    from formateur.news.reading import read_article

    if page:
        reject_options({"-o": output}, "does not go with --page, which names its own file")
    period = load_period([place], date)[0] if place else None
    day = parse_date_option(date)
    reading = read_article(open_article(report), period=period, day=day, today=today())
    if page:
        from formateur.web.views.report_page import report_page

        save_page(
            Path(f"{reading.situation.period.id}-{reading.day}-report.html"),
            report_page(reading),
        )
    else:
        print_report(reading.report, output_format, output)
    if (output or output_format == "text") and reading.is_day_guessed:
        typer.echo(f"\nIf you know its day, add it: --date {reading.day}", err=True)
