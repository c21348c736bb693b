"""The ``read`` command: a news report beside the record."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from formateur.cli.options import (
    ReportFormat,
    confirm,
    is_interactive,
    load_formation,
    parse_date_option,
    print_report,
    save_page,
    today,
)

if TYPE_CHECKING:
    from formateur.news.audit_report import Audit
    from formateur.news.reading import Reading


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
    model: Annotated[
        str | None,
        typer.Option(
            "--model",
            metavar="NAME",
            help="Ask this language model, set up with llm, to propose events.",
        ),
    ] = None,
    address: Annotated[
        str | None,
        typer.Option(
            "--address", metavar="URL", help="The server of that model, with OpenAI's API."
        ),
    ] = None,
    overlay: Annotated[
        Path | None,
        typer.Option(
            "--overlay",
            metavar="FILE",
            help="With --model: keep its events in this file, after asking for each.",
        ),
    ] = None,
    source: Annotated[
        str | None,
        typer.Option("--source", metavar="URL", help="The report's address, if its file has none."),
    ] = None,
    output_format: ReportFormat = "text",
) -> None:
    """A news report beside the record: its figures, and what it omits."""
    from formateur.deprecation import Deprecation
    from formateur.errors import FormateurError
    from formateur.extras import install_hint
    from formateur.news.reading import Reading, read_report
    from formateur.storage.audit import library_audits

    uses_model = bool(model or address)
    if uses_model or source:
        Deprecation.READ_MODEL.warn()
    if report in library_audits():
        Deprecation.LIBRARY_AUDIT.warn()
    if overlay and not uses_model:
        raise FormateurError(
            "--overlay keeps the events that a language model proposes: add --model NAME "
            f"({install_hint('llm')}). Or write an event yourself: "
            f'formateur add COUNTRY "what happened" --source URL --overlay {overlay}'
        )
    overlays = _existing_overlays(overlay)
    formation = load_formation([place], date, overlays)[0] if place else None
    reading = read_report(
        report, formation=formation, day=parse_date_option(date), today=today(), overlays=overlays
    )
    if uses_model:
        reading = _require_proposable(reading, report, overlay, source).ask_model(model, address)
    if page:
        from formateur.web.views.report_page import report_page

        save_page(
            Path(f"{reading.situation.formation.id}-{reading.day}-report.html"),
            report_page(reading),
        )
    else:
        print_report(reading.report, output_format)
    if not isinstance(reading, Reading):
        return
    if output_format == "text":
        _suggest_options(reading, overlay)
    if overlay:
        _confirm_and_write(reading, place, overlay, source)


def _existing_overlays(overlay: Path | None) -> list[Path]:
    from formateur.storage.overlays.overlay import read_overlay

    if overlay is None or not overlay.exists():
        return []
    read_overlay(overlay)  # a wrong file is refused before anything is read
    return [overlay]


def _require_proposable(
    reading: "Reading | Audit", report: str, overlay: Path | None, source: str | None
) -> "Reading":
    """Return the reading; raise if it has no text for a model, or no source for what is kept."""
    from formateur.errors import FormateurError
    from formateur.news.reading import Reading

    if not isinstance(reading, Reading):
        raise FormateurError(f"{report} is an audit and has no text; leave out --model")
    if overlay and not (source or reading.source.url):
        raise FormateurError(
            "what you keep needs a source, and the report has no address; add --source URL"
        )
    return reading


def _suggest_options(reading: "Reading", overlay: Path | None) -> None:
    if reading.is_day_guessed:
        typer.echo(f"\nIf you know its day, add it: --date {reading.day}", err=True)
    if reading.proposed and not overlay:
        typer.echo("\nTo keep proposed events, add: --overlay mine.yaml", err=True)


def _confirm_and_write(
    reading: "Reading", place: str | None, overlay: Path, url: str | None
) -> None:
    """Ask for each proposed event whether to keep it, and write them after a last yes."""
    from formateur.editing.add import propose_event
    from formateur.errors import FormateurError
    from formateur.report.answers.scenario_report import describe_effect
    from formateur.syntax.parser import ParsedSentence

    if not is_interactive():
        typer.echo("nothing is written: there is no terminal to ask on", err=True)
        return
    source = {
        "url": url or reading.source.url,
        "title": reading.source.title,
        "publisher": reading.source.publisher,
        "date": str(reading.day),
    }
    name = place if place and Path(place).is_file() else reading.situation.formation.id
    kept = None
    for event in reading.proposed:
        typer.echo(f"\n“{event.quote}”\n{event.day}: {event.description}", err=True)
        typed = ParsedSentence((event.fields,))
        try:
            change = propose_event(
                name, event.day, typed, source, today=today(), overlay=overlay, previous=kept
            )
        except FormateurError as error:  # it may build on an event that was not kept
            typer.echo(f"It cannot be kept: {error}", err=True)
            continue
        typer.echo(describe_effect(change.situation_before, change.situation_after), err=True)
        for objection in change.objections:
            typer.echo(objection, err=True)
        if typer.confirm("Keep it?", default=False, err=True):
            kept = change
    if kept is None:
        typer.echo("nothing is written", err=True)
        return
    typer.echo(kept.draft.diff, err=True)
    if confirm(f"Write {overlay}?", yes=False):
        kept.write()
        typer.echo(f"{overlay} written", err=True)
