"""The server: which tools it offers, and what it refuses before any of them runs."""

from collections.abc import Callable
from functools import wraps
from inspect import getdoc
from itertools import chain
from typing import Any

from mcp.server import MCPServer
from mcp.server.mcpserver.exceptions import ToolError
from mcp.types import ToolAnnotations
from pydantic import BaseModel

from formateur.errors import FormateurError, redirect_warnings
from formateur.mcp.assistant import Assistant
from formateur.mcp.keeper import EventsPreview, Keeper
from formateur.mcp.reply_pages import page_of, with_warnings
from formateur.record.catalog.release import PACKAGED
from formateur.version import __version__
from formateur.web.server import LOOPBACK, PORT

SCHEMA_URI = "formateur://report.schema.json"


ADDS = ToolAnnotations(read_only_hint=False, destructive_hint=False, open_world_hint=False)
DELETES = ToolAnnotations(read_only_hint=False, destructive_hint=True, open_world_hint=False)
READ_ONLY = ToolAnnotations(read_only_hint=True, open_world_hint=False)


INSTRUCTIONS = (
    "Who governs, and whether a vote or a government can succeed, by seats, "
    "constitution and what parties said in public. 'place' is a country in any spelling, "
    "a country with a year, or an id from 'find'; without 'day' the latest record answers. "
    "For 'brief' and 'events' it may be a person, a party (Germany/FDP) or an outside power "
    "(iran-abroad), which gives its profile. "
    "Claim no majority where is_count_current is false. "
    "Tell the user the day of the record: it may be weeks old. For news since then, pass it to "
    "'what_if' as assumptions. Only 'forecast' gives chances. "
    "In a 'briefing', 'Not checked' never means quiet. "
    "'overdue' lists what the record lacks, and 'preview_events' tries out sourced news. "
    "With 'compact', a report has its text and answer without the long lists of data."
)


MAX_ERROR = 8_000  # characters
MAX_TEXT, MAX_VALUES = 500, 500  # characters of one text, and values in all arguments of a call


class StrictServer(MCPServer):
    """Refuses unknown arguments: one that was ignored would give an answer to another question."""

    async def list_tools(self) -> Any:
        """Return the tools, whose schemas allow no further arguments."""
        tools = await super().list_tools()
        for tool in tools:
            tool.input_schema["additionalProperties"] = False
            _drop_lengths(tool.input_schema)
            for argument in tool.input_schema["properties"].values():
                if not argument.get("default", True):
                    del argument["default"]  # it says nothing, and an assistant would pay for it
                argument.get("items", {}).pop("discriminator", None)  # each kind names itself
                match argument.get("anyOf"):  # the same in fewer words
                    case [{"type": kind} as given, {"type": "null"}] if "enum" not in given:
                        del argument["anyOf"]
                        argument.update(given, type=[kind, "null"])
            if "sections" in (tool.output_schema or {}).get("properties", ()):
                tool.input_schema["properties"]["page"] = {"type": "integer"}
                tool.input_schema["properties"]["compact"] = {"type": "boolean"}
        return tools

    async def call_tool(
        self, name: str, arguments: dict[str, Any], *rest: Any, **options: Any
    ) -> Any:
        """Call a tool; ``date``, as the command line has it, stands for ``day``."""
        schemas = {tool.name: tool.input_schema["properties"] for tool in await self.list_tools()}
        known = schemas.get(name, arguments)
        if "day" in known and "day" not in arguments:
            arguments = {"day" if key == "date" else key: value for key, value in arguments.items()}
        if unknown := [key[:MAX_TEXT] for key in arguments if key not in known]:
            raise ToolError(f"{name} has no argument {unknown[0]!r}; it takes {', '.join(known)}")
        arguments = dict(arguments)
        page = arguments.pop("page", 1)
        if type(page) is not int or page < 1:
            raise ToolError("page is no number of a page; give 1 or more")
        is_compact = arguments.pop("compact", None) or False
        if type(is_compact) is not bool:
            raise ToolError("compact is no truth value; give true or false")
        try:
            result: Any = await super().call_tool(name, arguments, *rest, **options)
            return page_of(result, page, is_compact=is_compact) if "page" in known else result
        except (FormateurError, ToolError) as error:
            text = str(error)
            if len(text) > MAX_ERROR:
                text = text[:MAX_ERROR] + " … Mend these first, and call again for the rest."
            raise ToolError(text) from error


def _drop_lengths(schema: dict[str, Any]) -> None:
    """Take the lengths of names out of a ``schema``: no real name is near them, and they hold."""
    for key in ("minLength", "maxLength", "propertyNames"):
        schema.pop(key, None)
    for part in schema.values():
        if isinstance(part, dict):
            _drop_lengths(part)


def build_server(url: str | None, *, allow_write: bool = False) -> MCPServer:
    """Return the server; its answers link to the site at ``url``, or to ``formateur serve``."""
    assistant = Assistant(
        f"{url.rstrip('/')}/" if url else f"http://{LOOPBACK}:{PORT}/", is_static=bool(url)
    )
    note = "" if url else " The pages open while the user runs 'formateur serve'."
    note += "" if allow_write else " Nothing is written."
    keeper = Keeper(allow_write)
    server = StrictServer(
        "formateur", instructions=INSTRUCTIONS + note, version=__version__, log_level="WARNING"
    )
    for method in (
        assistant.find,
        assistant.brief,
        assistant.why,
        assistant.what_if,
        assistant.coalitions,
        assistant.forecast,
        assistant.compare,
        assistant.events,
        assistant.briefing,
        assistant.overdue,
    ):
        server.add_tool(_as_tool(method), annotations=READ_ONLY)
    server.add_tool(_as_tool(keeper.preview_events), annotations=READ_ONLY)
    if allow_write:
        server.add_tool(_as_tool(keeper.save_events), annotations=ADDS, structured_output=False)
        server.add_tool(_as_tool(keeper.undo_events), annotations=DELETES, structured_output=False)
    server.add_tool(
        _as_tool(assistant.event_schema), annotations=READ_ONLY, structured_output=False
    )
    server.resource(SCHEMA_URI, name="report-schema", mime_type="application/json")(_report_schema)
    return server


def _report_schema() -> str:
    """The JSON schema of the structured content of every tool."""
    return (PACKAGED / "schema" / "report.schema.json").read_text(encoding="utf-8")


def _as_tool(method: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a method so that the assistant sees warnings, and the message of an error.

    The wrapper is a coroutine, so that no thread is started and calls run one at a time.
    """

    @wraps(method)
    async def tool(**arguments: Any) -> Any:
        left_out: list[str] = []
        try:
            _check_size(arguments)
            with redirect_warnings(left_out.append):
                result = method(**arguments)
        except (FormateurError, OSError) as error:
            raise ToolError(with_warnings(str(error), left_out)) from None
        return _add_warnings(result, left_out)

    tool.__doc__ = getdoc(method)  # without its indentation, which an assistant would pay for
    return tool


def _add_warnings(result: Any, warnings: list[str]) -> Any:
    """Return a tool's ``result`` with the ``warnings`` that a command would print on stderr."""
    if isinstance(result, str):
        return with_warnings(result, warnings)
    if isinstance(result, EventsPreview):
        result.warnings += warnings
    else:
        result.structured_content["warnings"] += warnings
    return result


def _check_size(arguments: dict[str, Any]) -> None:
    """Refuse arguments that are so large that later calls would have to wait."""
    values: list[Any] = [arguments]
    for value in values:  # grows as it is walked
        if isinstance(value, BaseModel | dict):
            values += chain(*dict(value).items())
        elif isinstance(value, list | tuple):
            values += value
        elif isinstance(value, str) and len(value) > MAX_TEXT:
            raise FormateurError(
                f"a text of {len(value):,} characters is too long; give at most {MAX_TEXT}"
            )
        if len(values) > MAX_VALUES:
            raise FormateurError(f"the arguments are too long; give at most {MAX_VALUES} values")
