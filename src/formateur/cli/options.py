"""What commands share: their common options, the parsing of places and dates, and output."""

import os
import re
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from io import TextIOWrapper
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal, TypeVar

import typer

if TYPE_CHECKING:
    from datetime import date

    from formateur.parallel import JobRunner
    from formateur.record.polity import Period, Situation
    from formateur.report.document.reports import Report

Parsed = TypeVar("Parsed")
MAX_WIDTH = 120  # columns; longer lines are hard to read
CLEAR_LINE = "\r\x1b[K"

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
TableFormat = Annotated[
    Literal["text", "json", "csv", "md", "html"],
    typer.Option("--format", help="The output format."),
]
ReportFormat = Annotated[
    Literal["text", "json", "md", "html"], typer.Option("--format", help="The output format.")
]

# --- parsing --------------------------------------------------------------------------------------


def reject_options(options: Mapping[str, object], reason: str) -> None:
    """Raise `FormateurError` if one of ``options`` was given, so that none is silently ignored.

    ``options`` maps each option's name to its value; None and False mean that it was not given.
    """
    from formateur.errors import FormateurError

    for option, value in options.items():
        if value is not None and value is not False:
            raise FormateurError(f"{option} {reason}")


def is_place(text: str) -> bool:
    """Return whether a text names a country, a formation or an existing file."""
    from formateur.errors import FormateurError
    from formateur.storage.lookup import find_period

    try:
        return bool(find_period(text))
    except FormateurError:
        return False


def today() -> "date":
    """Return the user's local date. Only commands ask for it; elsewhere it is an argument."""
    from datetime import date

    return date.today()  # noqa: DTZ011


def parse_date_option(text: str | None, option: str = "--date") -> "date | None":
    """Parse a date as people write it, such as ``6 Feb 2022`` or ``yesterday``; None stays None.

    Raises
    ------
    FormateurError
        If the text is no date. The message names ``option``.
    """
    from formateur.errors import FormateurError
    from formateur.voting.scalars import parse_date

    if text is None:
        return None
    try:
        return parse_date(text)
    except ValueError:
        from formateur.dates import parse_day

        if day := parse_day(text, today()):
            return day
    remedy = "write 2022-02-06, 6 Feb 2022 or today"
    if text.isalnum():
        remedy = "put a date of several words in quotes: '6 Feb 2022'"
    raise FormateurError(f"{option}: {text!r} is no day; {remedy}")


def split_date(
    words: Sequence[str], date: str | None = None
) -> "tuple[Sequence[str], date | None]":
    """Split a trailing date off a place name, unless ``date`` is given. A bare year is not a date.

    Examples
    --------
    >>> split_date(["Iraq", "6", "Feb", "2022"]), split_date(["Iraq", "2021"])
    ((['Iraq'], datetime.date(2022, 2, 6)), (['Iraq', '2021'], None))
    """
    from formateur.errors import FormateurError

    if date is not None:
        return words, parse_date_option(date)
    for start in range(1, len(words)):
        tail = " ".join(words[start:])
        with suppress(FormateurError):
            if not re.fullmatch(r"\d{4}(-\d\d)?", tail) and not words[start - 1].isdigit():
                return words[:start], parse_date_option(tail)
    return words, None


def split_places(words: Sequence[str] | None) -> Iterator[str]:
    """Yield the places that a list of words names, or raise `FormateurError` at an unknown one.

    Examples
    --------
    >>> list(split_places("Northern Ireland 2022 and Iraq".split()))
    ['Northern Ireland 2022', 'Iraq']
    """
    from formateur.storage.lookup import find_period

    remaining = list(words or ())
    while remaining:
        length = len(remaining)
        while length > 1 and not is_place(" ".join(remaining[:length])):
            length -= 1
        place = " ".join(remaining[:length])
        remaining = remaining[length:]
        if place != "and":
            find_period(place)  # raises with a suggestion
            yield place


def formation_ids(words: Sequence[str] | None) -> tuple[str, ...]:
    """Return the ids of the formations named: all those of a country, or by default all."""
    from formateur.record.catalog.library import library_formations
    from formateur.storage.lookup import find_formations

    ids = [name for place in split_places(words) for name in find_formations(place)]
    return tuple(dict.fromkeys(ids)) or library_formations()


def load_period(
    words: Sequence[str] | None, date: str | None = None, overlay: list[Path] | None = None
) -> "tuple[Period, date | None]":
    """Load the period that the arguments name, and return it with the day named, if any.

    The day is ``date``, or follows the place: ``Iraq 6 Feb 2022``.
    """
    from formateur.storage.files import load_period as load_by_name
    from formateur.storage.lookup import find_period

    text = " ".join(words or ())  # quoted in the shell or not
    place, day = split_date([text] if Path(text).exists() else text.split(), date)
    name, day = find_period(" ".join(place), day)
    return load_by_name(name, overlays=overlay or ()), day


def load_situation(
    words: Sequence[str] | None, date: str | None, overlay: list[Path] | None
) -> "Situation":
    """Return the situation on the day that the arguments name, or on the record's last day."""
    period, day = load_period(words, date, overlay)
    return period.on(day or period.ends)


# --- output and prompts ---------------------------------------------------------------------------


def print_text(text: str) -> None:
    """Print text on stdout, adding a final newline if it has none."""
    typer.echo(text, nl=not text.endswith("\n"))


def print_data(text: str) -> None:
    """Print text that a program will read on stdout, in UTF-8 whatever the locale."""
    if isinstance(sys.stdout, TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8", errors="replace")
    print_text(text)


def print_report(report: "Report", output_format: str) -> None:
    """Print a report on stdout as ``text``, ``md``, ``html``, ``json`` or ``csv``."""
    width = terminal_width()
    if output_format != "text":
        print_data(report.render(output_format))
    else:
        color = bool(width) and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"
        print_text(report.render("text", width, color=color, ascii_bars=not _can_print_blocks()))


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
def job_runner(activity: str, workers: int | None, scheduler: str | None) -> "Iterator[JobRunner]":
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


def resolve_ambiguity(sentences: Sequence[str], parse: Callable[..., Parsed]) -> Parsed:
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
