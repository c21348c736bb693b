"""The command ``briefing``: a note on several countries, and saving it from week to week."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from formateur.cli.options import (
    Output,
    Today,
    complete_place,
    format_option,
    print_bytes,
    print_report,
    print_text,
    progress_bar,
)
from formateur.errors import FormateurError
from formateur.questions.arguments import reject_options

if TYPE_CHECKING:
    from formateur.questions.briefing_questions import IssuePlan

EXAMPLES = """\b
Examples:
  formateur briefing Iraq Israel France --since 2026-11-15 -o note.docx
  formateur briefing Iraq Israel France --save weekly
  formateur briefing weekly --todo
  formateur briefing weekly -o note.docx --sent
"""
FEEDS = ("atom", "ics")


def briefing(
    places: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[COUNTRY… | NAME]",
            help="Countries, a group (G7, EU27, world), or a saved briefing. None lists those.",
            autocompletion=complete_place,
        ),
    ] = None,
    since: Annotated[
        str | None,
        typer.Option(
            "--since",
            metavar="DATE",
            help="The news after that day, where no issue was sent. Default: a week ago.",
        ),
    ] = None,
    date: Today = None,
    title: Annotated[
        str | None, typer.Option("--title", metavar="TEXT", help="The document's title.")
    ] = None,
    save: Annotated[
        str | None,
        typer.Option("--save", metavar="NAME", help="Keep it, with your ratings and comments."),
    ] = None,
    todo: Annotated[
        bool, typer.Option("--todo", help="List what to enter or check before it is sent.")
    ] = False,
    sent: Annotated[
        bool, typer.Option("--sent", help="Mark this issue as sent: the next has only newer news.")
    ] = False,
    output_format: Annotated[
        Literal["text", "json", "csv", "md", "html", "docx", "atom", "ics"],
        format_option(
            "docx is Word; atom is a feed of its countries, ics a calendar.", has_feeds=True
        ),
    ] = "text",
    output: Output = None,
) -> None:
    """A note on several countries, to send as Word or by e-mail."""
    from formateur.questions.briefing_questions import plan_issue, saved_name

    words = places or []
    if not words and not any((since, date, title, save, todo, sent, output)):
        _list_briefings()
        return
    name = saved_name(words)
    if todo or output_format in FEEDS:
        unused = {"--sent": sent, "--since": None if save else since}
        reject_options(unused, "goes with the briefing itself")
    if sent and not (name or save):
        raise FormateurError("--sent goes with a saved briefing; add --save NAME")
    plan = plan_issue(words, since, date, title)
    if save:
        name = _save(save, plan, is_dated=since is not None, is_copy=name is not None)
    if todo:
        from formateur.report.listings.todo import todo_report

        report = todo_report(plan.briefing.countries, plan.day, plan.briefing.title)
        print_report(report, output_format, output)
    elif output_format in FEEDS:
        from formateur.web.views.follow_page import feed_of_several

        feed = feed_of_several(plan.briefing.countries, output_format, plan.day)
        print_bytes(feed.encode(), output)
    else:
        _write(plan, output_format, output, sent_as=name if sent else None)


def _list_briefings() -> None:
    from formateur.storage.briefings import briefing_file, briefing_names

    names = briefing_names()
    if not names:
        raise FormateurError("name some countries, such as: formateur briefing Iraq Israel France")
    width = max(map(len, names))
    print_text("\n".join(f"{name:{width}}  {briefing_file(name)}" for name in names))


def _save(name: str, plan: IssuePlan, *, is_dated: bool, is_copy: bool) -> str:
    """Keep the settings of a ``plan`` under a ``name``, and return that."""
    from formateur.editing.briefing_edits import create_briefing, with_values
    from formateur.editing.change_log import AT_COMMAND_LINE
    from formateur.questions.briefing_questions import require_free_name
    from formateur.storage.briefings import briefing_file

    if is_copy:
        raise FormateurError("--save goes with countries; this briefing is saved already")
    require_free_name(name)
    settings = with_values(plan.briefing, since=plan.jobs[0].since if is_dated else None)
    create_briefing(name, settings, AT_COMMAND_LINE)
    typer.echo(f"saved; your ratings, comments and dates go in {briefing_file(name)}", err=True)
    return name


def _write(plan: IssuePlan, output_format: str, output: Path | None, sent_as: str | None) -> None:
    """Print the issue or write its file; only then mark it as that briefing's, if any is named."""
    from formateur.editing.briefing_edits import mark_as_sent
    from formateur.editing.change_log import AT_COMMAND_LINE

    with progress_bar() as progress:
        draft = plan.work_out(progress)
    report = draft.report()
    print_report(report, output_format, output)
    if sent_as:
        file = mark_as_sent(
            sent_as, draft.issue(), lambda: report.to_bytes("docx"), AT_COMMAND_LINE
        )
        typer.echo(f"marked as sent, and kept as {file.with_suffix('.docx')}", err=True)
