"""The Typer application: the table of commands, and their help."""

import re
from collections.abc import Callable, Mapping
from inspect import getdoc
from typing import Annotated, Any

import typer
from typer.core import TyperCommand, TyperGroup
from typer.main import get_group

from formateur.cli import (
    add_command,
    ask,
    briefing_command,
    check_command,
    coalitions,
    export,
    history,
    listing,
    new_command,
    read,
    research,
    show,
    update_command,
)
from formateur.version import __version__

COMMANDS: Mapping[str, Mapping[str, Callable[..., object]]] = {
    "Ask": {
        "brief": ask.brief,
        "why": ask.why,
        "coalitions": coalitions.coalitions,
        "forecast": ask.forecast,
        "timeline": history.timeline,
        "list": listing.list_library,
    },
    "Show": {
        "briefing": briefing_command.briefing,
        "serve": show.serve,
        "page": show.page,
        "mcp": show.mcp,
    },
    "Keep the record": {
        "add": add_command.add,
        "new": new_command.new,
        "check": check_command.check,
        "update": update_command.update,
        "read": read.read,
        "export": export.export,
    },
    "Research": {"reform": research.reform},
}
EPILOGS = {"list": listing.EXAMPLES, "briefing": briefing_command.EXAMPLES}
DATE_OPTIONS = ("--date", "--since")
DATE_IN_WORDS = re.compile(r"\d{1,2}\.? [^\W\d]{3,}(,? \d{4})?|[^\W\d]{3,} \d{1,2},? \d{4}")
TYPERS_ASIDE = ", to copy it or customize the installation"  # the help must fit on one screen
PYTHON_TYPE = re.compile(r" <[^|]*>$")


class CommandGroup(TyperGroup):
    """The top-level command, whose help lists the commands by purpose."""

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        """Take ``formateur Iraq`` for ``formateur brief Iraq``."""
        from formateur.questions.arguments import is_place

        name = args[0].lower()
        if name not in self.commands and is_place(args[0]):
            return super().resolve_command(ctx, ["brief", *args])
        return super().resolve_command(ctx, [name, *args[1:]])

    def format_options(self, ctx: Any, formatter: Any) -> None:
        """Write the commands under their headings, then the options."""
        width = max(map(len, self.commands))
        for heading, commands in COMMANDS.items():
            rows = [
                (name.ljust(width), (getdoc(command) or "").partition("\n")[0])
                for name, command in commands.items()
            ]
            with formatter.section(heading):
                formatter.write_dl(rows)
        _write_parameters(self, ctx, formatter)


class Command(TyperCommand):
    """A command whose help and errors are written for people who do not program."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """Parse the arguments, with an unquoted date as one, and explain a misplaced option."""
        self._warn_of_repeats(ctx, args)
        try:
            return super().parse_args(ctx, _join_dates(args))
        except Exception as error:
            if message := self._explain_option(getattr(error, "option_name", None)):
                vars(error)["message"] = message
            raise

    def _warn_of_repeats(self, ctx: Any, args: list[str]) -> None:
        """Say if an option's last value replaces another. Scripts may rely on that, so go on."""
        given = [argument.partition("=")[0] for argument in args]
        for option in _parameters(self, ctx, "option"):
            if sum(map(given.count, option.opts)) > 1 and not (option.multiple or option.is_flag):
                problem = f"{option.opts[0]} takes one value, and only the last counts"
                typer.echo(f"warning: {problem}; repeat the command for the others", err=True)

    def _explain_option(self, option: str | None) -> str | None:
        """Say that an option lacks its value, or which other commands have it."""
        for parameter in self.params:
            if option in parameter.opts:
                return f"{option} needs a value: {option} {parameter.metavar}"
        owners = []
        for name, command in get_group(app).commands.items():
            if any(option in parameter.opts for parameter in command.params):
                owners.append(name)
        if not owners:
            return None
        verb = "has" if len(owners) == 1 else "have"
        return f"{self.name} has no {option}; {' and '.join(owners)} {verb} it"

    def collect_usage_pieces(self, ctx: Any) -> list[str]:
        """Return what follows the command's name in the usage line."""
        arguments = _parameters(self, ctx, "argument")
        return [*(str(argument.metavar) for argument in arguments), "[OPTIONS]"]

    def format_options(self, ctx: Any, formatter: Any) -> None:
        """Write the command's arguments and options."""
        _write_parameters(self, ctx, formatter)


def _join_dates(args: list[str]) -> list[str]:
    """Join the words of a date that follows its option.

    >>> _join_dates(["Iraq", "--date", "6", "Feb", "2022", "--full"])
    ['Iraq', '--date', '6 Feb 2022', '--full']
    """
    joined = list(args)
    for start, option in enumerate(joined, 1):
        for length in (3, 2):
            text = " ".join(joined[start : start + length])
            if option in DATE_OPTIONS and DATE_IN_WORDS.fullmatch(text):
                joined[start : start + length] = [text]
                break
    return joined


def _parameters(command: Any, ctx: Any, kind: str) -> list[Any]:
    return [parameter for parameter in command.get_params(ctx) if parameter.param_type_name == kind]


def _write_parameters(command: Any, ctx: Any, formatter: Any) -> None:
    """Write the help of arguments and options, without Typer's names of Python types."""
    for heading, kind in (("Arguments", "argument"), ("Options", "option")):
        rows = [parameter.get_help_record(ctx) for parameter in _parameters(command, ctx, kind)]
        if kind == "argument":
            rows = [
                (name.partition(" <")[0], text.removesuffix("  [required]")) for name, text in rows
            ]
        rows = [(name, text.replace(TYPERS_ASIDE, "")) for name, text in rows]
        if rows:
            with formatter.section(heading):
                formatter.write_dl([(PYTHON_TYPE.sub("", name), text) for name, text in rows])


def _print_version(requested: bool) -> None:
    if requested:
        from formateur.record.catalog.library import RECORD_DATE

        typer.echo(f"formateur {__version__} (record of {RECORD_DATE})")
        raise typer.Exit


def _main_options(
    version: Annotated[
        bool,
        typer.Option(
            "--version",
            callback=_print_version,
            is_eager=True,
            help="Print the version, and the record's date.",
        ),
    ] = False,
) -> None:
    """Who can form a government, what blocks it, and what would unblock it."""


def create_app(command: str | None = None) -> typer.Typer:
    """Return the application; if ``command`` names one, with that alone, which starts sooner."""
    app = typer.Typer(
        name="formateur",
        cls=CommandGroup,
        callback=_main_options,
        no_args_is_help=True,
        pretty_exceptions_enable=False,
        rich_markup_mode=None,
        context_settings={"help_option_names": ["-h", "--help"]},
        epilog="Begin with: formateur brief Iraq. For more on a command, add --help.",
    )
    functions = {name: group[name] for group in COMMANDS.values() for name in group}
    if command in functions:
        functions = {command: functions[command]}
    for name, function in functions.items():
        app.command(name, cls=Command, epilog=EPILOGS.get(name))(function)
    return app


app = create_app()
