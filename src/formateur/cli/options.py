"""What commands share: their common options, and output."""

import os
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from io import TextIOWrapper
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal

import typer

from formateur.questions.arguments import locate, situation_of

if TYPE_CHECKING:
    from datetime import date

    from formateur.parallel import JobRunner
    from formateur.record.period import Period
    from formateur.record.situation import Situation
    from formateur.report.document.reports import Report

MAX_WIDTH = 120  # columns; longer lines are hard to read
CLEAR_LINE = "\r\x1b[K"
FORMAT_HELP = "The output format; docx is Word."
FEED_ENDINGS = (".atom", ".ics")

# --- shell completion -----------------------------------------------------------------------------


def complete_place(incomplete: str) -> list[str]:
    """Return the countries and formation ids that begin with what has been typed."""
    from formateur.record.catalog.countries import known_names
    from formateur.record.catalog.library import library_formations

    names = [*known_names(), *library_formations()]
    return [name for name in names if name.lower().startswith(incomplete.lower())]


def complete_party(context: typer.Context, incomplete: str) -> list[str]:
    """Return the matching parties and blocs of the place named earlier on the command line."""
    from formateur.errors import FormateurError

    place = context.params.get("place") or context.args
    try:
        situation = load_situation(place, context.params.get("date"), None)
    except FormateurError:
        return []
    return [name for name in (*situation.parties, *situation.blocs) if name.startswith(incomplete)]


def complete_vote(incomplete: str) -> list[str]:
    """Return the kinds of vote between elections that begin with what has been typed."""
    from formateur.constitution.decisions import DECISION_KINDS

    return [kind for kind in DECISION_KINDS if kind.startswith(incomplete)]


def complete_sentence_argument(context: typer.Context, incomplete: str) -> list[str]:
    """Return completions of a sentence about the place named earlier, or else of a place."""
    from formateur.errors import FormateurError
    from formateur.syntax.parser import complete_sentence

    place = context.params.get("place") or context.params.get("words") or context.args
    try:
        return complete_sentence(
            incomplete, load_situation(place, context.params.get("date"), None)
        )
    except FormateurError:
        return complete_place(incomplete)


# --- the format of the output ---------------------------------------------------------------------


def choose_format(asked_format: str | None, output: Path | None, *, has_feeds: bool = False) -> str:
    """Return the format for the file ``output``, by its ending, or else for stdout.

    Raises
    ------
    FormateurError
        If the ending is unknown or not that of ``asked_format``, if the file's folder is missing,
        or if a Word file would be printed on a terminal.
    """
    from formateur.errors import FormateurError

    if output is None:
        if asked_format == "docx" and sys.stdout.isatty():
            raise FormateurError("a terminal cannot show a Word file; name one: -o answer.docx")
        return asked_format or "text"

    from formateur.report.document.reports import format_of_file

    ending = output.suffix.lower()
    file_format = ending[1:] if has_feeds and ending in FEED_ENDINGS else format_of_file(output)
    if asked_format not in (None, file_format):
        raise FormateurError(
            f"--format {asked_format} does not go with {output}; "
            "leave out --format, since the ending of the file decides"
        )
    if not output.parent.is_dir():
        raise FormateurError(
            f"there is no folder '{output.parent}'; make it first, or name another"
        )
    return file_format


def format_option(help_text: str = FORMAT_HELP, *, has_feeds: bool = False) -> Any:
    """Return the option ``--format`` for a command whose `Output` is named ``output``.

    The command gets the format that both ask for, and does no work if they disagree.
    """

    def settle(context: typer.Context, option: typer.CallbackParam, value: str) -> str:
        if context.resilient_parsing:  # the shell is completing a word
            return value
        source = context.get_parameter_source(option.name or "")
        asked_format = None if source and source.name == "DEFAULT" else value
        output = context.params.get("output")
        return choose_format(asked_format, Path(output) if output else None, has_feeds=has_feeds)

    return typer.Option("--format", help=help_text, callback=settle)


# --- common arguments and options -----------------------------------------------------------------

Place = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="PLACE",
        help=(
            "A country, with a year or a day if you like (Iraq 6 Feb 2022); "
            "a formation (iraq-2021); or your file."
        ),
        autocompletion=complete_place,
    ),
]
Places = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="[PLACE…]",
        help="Countries or formations. Default: all.",
        autocompletion=complete_place,
    ),
]
Date = Annotated[
    str | None,
    typer.Option(
        "--date",
        metavar="DATE",
        help="As of this day: 2022-02-06, 6 Feb 2022, today. Default: the last on record.",
    ),
]
Today = Annotated[
    str | None,
    typer.Option(
        "--date",
        metavar="DATE",
        help="As of this day: 2022-02-06, 6 Feb 2022, yesterday. Default: today.",
    ),
]
Overlay = Annotated[
    list[Path] | None,
    typer.Option(
        "--overlay",
        metavar="FILE",
        help="Add the events in a file of your own; they are marked as yours.",
    ),
]
Assumptions = Annotated[
    list[str] | None,
    typer.Option(
        "--if",
        metavar="SENTENCE",
        help=(
            'A scenario: "SPD leaves the cabinet", "the quorum is half of the members", '
            '"CDU/CSU 190, SPD 110".'
        ),
        autocompletion=complete_sentence_argument,
    ),
]
Vote = Annotated[
    str | None,
    typer.Option(
        "--vote",
        metavar="VOTE",
        help="Count a vote: censure, confidence, budget, bill, amendment, veto, impeachment "
        "or dissolution.",
        autocompletion=complete_vote,
    ),
]
Workers = Annotated[int | None, typer.Option("--workers", metavar="N", help="Use N processes.")]
Scheduler = Annotated[
    str | None,
    typer.Option("--scheduler", metavar="ADDRESS", help="Use a Dask cluster: tcp://10.0.0.5:8786."),
]
TableFormat = Annotated[Literal["text", "json", "csv", "md", "html", "docx"], format_option()]
ReportFormat = Annotated[Literal["text", "json", "md", "html", "docx"], format_option()]
Output = Annotated[
    Path | None,
    typer.Option(
        "--output",
        "-o",
        metavar="FILE",
        help="Write a file: .docx for Word, .html to mail or print, .md, .txt, .json or .csv.",
        is_eager=True,  # so that it is known when --format is read
    ),
]

# --- parsing --------------------------------------------------------------------------------------


def load_period(
    words: Sequence[str] | None, date: str | None = None, overlay: list[Path] | None = None
) -> tuple[Period, date | None]:
    """Load the period that the arguments name, and return it with the day named, if any.

    The day is ``date``, or follows the place: ``Iraq 6 Feb 2022``.
    """
    return locate(" ".join(words or ()), date, overlay)  # quoted in the shell or not


def load_situation(
    words: Sequence[str] | None, date: str | None, overlay: list[Path] | None
) -> Situation:
    """Return the situation on the day that the arguments name, or on the record's last day."""
    return situation_of(" ".join(words or ()), date, overlay)


# --- output and prompts ---------------------------------------------------------------------------


def print_text(text: str) -> None:
    """Print text on stdout, adding a final newline if it has none."""
    typer.echo(text, nl=not text.endswith("\n"))


def print_data(text: str) -> None:
    """Print text that a program will read on stdout, in UTF-8 whatever the locale."""
    if isinstance(sys.stdout, TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8", errors="replace")
    print_text(text)


def print_bytes(content: bytes, output: Path | None) -> None:
    """Write ``content`` into the file ``output``, or else print it on stdout."""
    from formateur.storage.formats.atomic_write import save

    if output:
        save(output, content)
        typer.echo(f"{output} written", err=True)
    else:
        typer.echo(content, nl=False)


def print_report(report: Report, output_format: str, output: Path | None = None) -> None:
    """Write a report into the file ``output``, or else print it on stdout in ``output_format``."""
    width = terminal_width()
    if output or output_format == "docx":
        asked_format = None if output_format == "text" else output_format
        print_bytes(report.to_bytes(choose_format(asked_format, output)), output)
    elif output_format != "text":
        print_data(report.render(output_format))
    else:
        color = bool(width) and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"
        print_text(report.render("text", width, color=color, ascii_bars=not _can_print_blocks()))


def print_answer(
    question: Callable[..., Report],
    assumptions: Sequence[str] | None,
    output_format: str,
    output: Path | None,
) -> None:
    """Print the answer to a question that takes ``assume``; ask if a sentence is ambiguous."""
    report = resolve_ambiguity(assumptions or (), lambda *sentences: question(assume=sentences))
    print_report(report, output_format, output)


def _can_print_blocks() -> bool:
    try:
        "█▓▼†".encode(sys.stdout.encoding or "utf-8")
    except UnicodeEncodeError:
        return False
    return True


def save_page(path: Path, html: str) -> None:
    """Write an HTML page to a file, and print its address."""
    from formateur.storage.formats.atomic_write import save

    save(path, html)
    print_text(f"{path.resolve().as_uri()}\nOpen it in a browser, or send the file.")


def terminal_width() -> int | None:
    """Return the number of columns to wrap text at; None if stdout is not a terminal."""
    import shutil

    return min(shutil.get_terminal_size().columns, MAX_WIDTH) if sys.stdout.isatty() else None


@contextmanager
def progress_line(activity: str) -> Iterator[Callable[[str], None]]:
    """Provide a callback that shows progress on a terminal's stderr; it is cleared on exit."""

    def rewrite_line(text: str) -> None:
        if sys.stderr.isatty():
            typer.echo(f"{CLEAR_LINE}{text}", nl=False, err=True)

    try:
        yield lambda step: rewrite_line(f"{activity} {step}")
    finally:
        rewrite_line("")


@contextmanager
def progress_bar() -> Iterator[Callable[[str, float], None]]:
    """Like `progress_line`, for a callback that gets a step and how much is done, from 0 to 1."""
    from rich.console import Console
    from rich.progress import BarColumn, Progress, TaskProgressColumn, TextColumn

    columns = BarColumn(), TaskProgressColumn(), TextColumn("{task.description}", markup=False)
    is_hidden = not sys.stderr.isatty()
    with Progress(*columns, console=Console(stderr=True), transient=True, disable=is_hidden) as bar:
        task = bar.add_task("", total=1)
        yield lambda step, done: bar.update(task, description=step, completed=done)


@contextmanager
def job_runner(activity: str, workers: int | None, scheduler: str | None) -> Iterator[JobRunner]:
    """Provide the runner for ``--workers`` and ``--scheduler``, with progress and checkpoints."""
    from formateur.parallel import JobRunner
    from formateur.record.catalog.library import cache_folder

    def warn(text: str) -> None:
        typer.echo(f"{CLEAR_LINE}{text}" if sys.stderr.isatty() else text, err=True)

    with progress_line(activity) as progress:
        yield JobRunner(
            workers=workers,
            scheduler=scheduler,
            checkpoints=cache_folder() / "runs",
            progress=progress,
            warn=warn,
        )


def is_interactive() -> bool:
    """True if standard input is a terminal, on which the user can answer a question."""
    if not sys.stdin.isatty():
        return False
    if sys.platform == "win32" and sys.stdin is sys.__stdin__:
        # There NUL, the input of a scheduled task, claims to be a terminal; but it has no mode.
        import ctypes
        import msvcrt

        handle = ctypes.c_void_p(msvcrt.get_osfhandle(sys.stdin.fileno()))
        return bool(ctypes.windll.kernel32.GetConsoleMode(handle, ctypes.byref(ctypes.c_ulong())))
    return True


def confirm(question: str, *, yes: bool) -> bool:
    """Ask the user before writing, unless ``yes``. Without a terminal, say so and return False."""
    if yes:
        return True
    if not is_interactive():
        typer.echo(
            "nothing is written: there is no terminal to ask on; add --yes to write", err=True
        )
        return False
    if typer.confirm(question, default=False, err=True):
        return True
    typer.echo("nothing is written", err=True)
    return False


def confirm_disputed(name: str) -> bool:
    """Ask whether to write what repeats or contradicts a record; ``--yes`` does not answer that."""
    if is_interactive():
        return confirm(f"Write it for {name} all the same?", yes=False)
    typer.echo(f"nothing is written for {name}; if you are sure, add --anyway", err=True)
    return False


def prompt(question: str, default: str | None) -> str:
    """Ask a ``question`` on stderr, and return the answer."""
    return str(typer.prompt(question, default=default, err=True)).strip()


def choose[Parsed](question: str, readings: Mapping[Parsed, str]) -> Parsed:
    """Return the key of the one of some ``readings`` that the user picks; exit with 1 for none."""
    typer.echo(question, err=True)
    keys = dict(enumerate(readings, 1))
    for number, key in keys.items():
        typer.echo(f"  {number}. {readings[key]}", err=True)
    number = typer.prompt("Which (0: none)", default=0, err=True)
    if number not in keys:
        raise typer.Exit(1)
    return keys[number]


def resolve_ambiguity[Parsed](sentences: Sequence[str], parse: Callable[..., Parsed]) -> Parsed:
    """Return ``parse(*sentences)``; on a terminal, let the user choose among several readings."""
    from formateur.errors import SentenceError

    try:
        return parse(*sentences)
    except SentenceError as error:
        if not error.choices or not is_interactive():
            raise
        typer.echo(str(error), err=True)
        choices = dict(enumerate(error.choices, 1))
        number = typer.prompt("Which (0: none)", default=0, err=True)
        if number not in choices:
            raise typer.Exit(1) from None
        corrected = [sentence.replace(error.text, choices[number], 1) for sentence in sentences]
        return resolve_ambiguity(corrected, parse)
