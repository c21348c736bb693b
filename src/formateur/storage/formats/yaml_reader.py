"""Read YAML into a ``Document``: plain data, with the line and column of every key and value.

Only a safe subset of YAML is accepted. Anchors, aliases, merge keys, tags and multiple documents
are rejected, as are files that are too large or too deeply nested. Nothing in a file is ever
executed. Scalars stay strings; the schema gives them their types.
"""

import os
import re
import sys
from collections.abc import Iterator
from contextlib import suppress
from errno import EINVAL, EISDIR, ETIMEDOUT
from pathlib import Path
from select import select
from typing import Any

from formateur.errors import Problem, RecordError
from formateur.formatting import quote_value
from formateur.record.model.yaml_document import Document, Place, format_path
from formateur.voting.scalars import KeyPath

MAX_BYTES = 2 * 1024 * 1024  # about twice the size of a file of 10,000 lines
MAX_PYTHON_PARSER_BYTES = 200_000  # PyYAML's pure Python parser needs two seconds for this
PIPE_TIMEOUT_SECONDS = 10
MAX_DEPTH = 24
MAX_PROBLEMS = 200  # more than this suggests a single cause, such as the wrong file
NULLS = frozenset({"", "~", "null"})
CONTROL = re.compile(
    r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\u2028\u2029\u202a-\u202e\u2066-\u2069\ud800-\udfff\ufeff\ufffe\uffff]"
)
# UTF-16 surrogates, which are not characters by themselves.
SURROGATES = range(0xD800, 0xE000)

# Fragments of PyYAML's messages for common mistakes, each with advice.
HINTS = (
    ("mapping values are not allowed", "put text that contains ': ' or ' #' in quotes"),
    (
        "cannot start any token",
        "put text that begins with a special character in quotes, and indent with spaces, not tabs",
    ),
    ("but got", "close every bracket and quotation mark"),
    ("but found", "look at the indentation, and close every bracket and quotation mark"),
    ("could not find expected ':'", "write 'key: value', and indent what belongs to a key"),
    ("unexpected end of stream", "close every quotation mark"),
)
TOKEN_NAMES = {
    "'<stream end>'": "the end of the file",
    "<block end>": "the end of a block",
    "'<block mapping start>'": "a key further in or out than those above",
    "'<block sequence start>'": "a list further in or out than what is above",
    "'<block entry>'": "a list item",
    "'<scalar>'": "more text",
}


def read_yaml(path: Path, name: str | None = None) -> Document:
    """Read a YAML file or named pipe into a ``Document``.

    ``name`` is what messages call the file; by default its path.

    Raises
    ------
    RecordError
        If it is unreadable, not UTF-8, too large, or not in the accepted subset of YAML.
    """
    display_name = name or str(path)
    try:
        content = read_bytes(path, MAX_BYTES + 1)
        if len(content) > MAX_BYTES:
            raise RecordError([_size_problem(display_name)])
        text = content.decode("utf-8")
    except UnicodeDecodeError as error:
        message = f"is not UTF-8 text (byte {error.start}); save it as UTF-8"
        raise RecordError([Problem(display_name, 1, 1, "(file)", message)]) from None
    except OSError as error:
        reason = (error.strerror or str(error)).lower()
        message = f"cannot be read: {reason}; name a file that you may read"
        raise RecordError([Problem(display_name, 1, 1, "(file)", message)]) from None
    return parse_yaml(text, display_name)


def read_bytes(path: Path, limit: int) -> bytes:
    """Read at most ``limit`` bytes from a file or named pipe.

    Raises
    ------
    OSError
        If it cannot be read, or is a pipe that stays silent for ``PIPE_TIMEOUT_SECONDS``.
    """
    if path.is_dir():
        raise OSError(EISDIR, "it is a folder", str(path))
    if path.is_socket():
        raise OSError(EINVAL, "it is a socket", str(path))
    if sys.platform == "win32" or not path.is_fifo():  # Windows cannot select() on a pipe
        with path.open("rb") as file:
            return file.read(limit)
    content = b""
    with os.fdopen(os.open(path, os.O_RDONLY | os.O_NONBLOCK), "rb", buffering=0) as pipe:
        while select([pipe], [], [], PIPE_TIMEOUT_SECONDS)[0]:
            chunk = pipe.read(limit - len(content))
            if not chunk:
                return content
            content += chunk
    raise OSError(
        ETIMEDOUT,
        f"it is a pipe, and nothing came through it for {PIPE_TIMEOUT_SECONDS} seconds",
        str(path),
    )


def _size_problem(name: str) -> Problem:
    """Return the problem to report for a file that is larger than ``MAX_BYTES``."""
    message = (
        f"the file has more than {MAX_BYTES // 1024 // 1024} MB, more than any record: "
        "is it the right file?"
    )
    return Problem(name, 1, 1, "(file)", message)


def parse_yaml(text: str, name: str = "(text)") -> Document:
    """Parse YAML text into a ``Document``, which messages call ``name``.

    Raises
    ------
    RecordError
        If the text is too large, has control characters, is not in the accepted subset of YAML, or
        is not a mapping at the top level.
    """
    if len(text) > MAX_BYTES:
        raise RecordError([_size_problem(name)])
    text = text.removeprefix("\ufeff")
    if control := CONTROL.search(text):
        line = text.count("\n", 0, control.start()) + 1
        column = control.start() - (text.rfind("\n", 0, control.start()) + 1) + 1
        raise RecordError(
            [Problem(name, line, column, "(file)", _describe_control_character(control.group()))]
        )
    builder = _DocumentBuilder(name)
    try:
        builder.build(_parse_events(text))
    except _YamlSyntaxError as error:
        problem = Problem(name, error.line, error.column, "(file)", f"is not YAML: {error}")
        raise RecordError([*builder.problems, problem]) from None
    if builder.problems:
        raise RecordError(builder.problems)
    if builder.root is None:
        message = "is empty; a file begins with keys such as 'format: 2' and 'formation: iraq-2021'"
        raise RecordError([Problem(name, 1, 1, "(file)", message)])
    if not isinstance(builder.root, dict):
        actual = "a list" if isinstance(builder.root, list) else "a text"
        message = (
            f"expected a map of keys at the top, such as 'formation: iraq-2021', got {actual}; "
            "write 'key: value' lines"
        )
        line, column = builder.value_places[()]
        raise RecordError([Problem(name, line, column, "(file)", message)])
    return Document(name, text, builder.root, builder.key_places, builder.value_places)


def _describe_control_character(character: str) -> str:
    """Return the error message for an invisible control character or a lone surrogate."""
    code = f"U+{ord(character):04X}"
    if ord(character) in SURROGATES:
        return f"contains {code}, which is half a character; write the whole character itself"
    return f"contains the control character {code}, which cannot be seen; remove it"


class _YamlSyntaxError(Exception):
    """A YAML parser's error, with its line and column counted from 1."""

    def __init__(self, message: str, line: int = 1, column: int = 1) -> None:
        super().__init__(message)
        self.line, self.column = line, column


def _parse_with_libyaml(text: str) -> list[Any] | None:
    """Return the parser events of YAML text using the fast C parser; None on any error.

    Parsing stops beyond the nesting limit, because libyaml slows down with every open bracket.
    """
    import yaml

    events = []
    depth = 0
    try:
        for event in yaml.parse(text, Loader=yaml.CSafeLoader):
            events.append(event)
            if isinstance(event, yaml.CollectionStartEvent):
                depth += 1
            elif isinstance(event, yaml.CollectionEndEvent):
                depth -= 1
            if depth > MAX_DEPTH + 1:
                break
    except yaml.YAMLError, AttributeError, ValueError, OverflowError:
        return None
    return events


def _parse_events(text: str) -> Iterator[Any]:
    """Yield the parser events of YAML text; raise ``_YamlSyntaxError`` if it is invalid.

    libyaml is tried first because it is ten times as fast. After an error, a file that is small
    enough is parsed again in pure Python, which gives better messages.
    """
    if (events := _parse_with_libyaml(text)) is not None:
        yield from events
        return
    import yaml

    fast_loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    loader = yaml.SafeLoader if len(text) <= MAX_PYTHON_PARSER_BYTES else fast_loader
    try:
        yield from yaml.parse(text, Loader=loader)
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        message = " ".join(str(error.problem or error.context or "cannot be read").split())
        for token, token_name in TOKEN_NAMES.items():
            message = message.replace(token, token_name)
        hint = next((f"; {advice}" for fragment, advice in HINTS if fragment in message), "")
        place = (mark.line + 1, mark.column + 1) if mark else (1, 1)
        raise _YamlSyntaxError(message + hint, *place) from None
    except yaml.YAMLError as error:
        raise _YamlSyntaxError(" ".join(str(error).split())) from None
    except ValueError, OverflowError:  # PyYAML passes escapes to chr() unchecked
        message = "an escape such as '\\U00110000' stands for no character; remove it"
        raise _YamlSyntaxError(message) from None


class _StopReadingError(Exception):
    """Abandons a document after a problem that makes the rest of it meaningless."""


class _DocumentBuilder:
    """Builds plain data and source positions from YAML parser events, and collects problems."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.root: Any = None
        self.problems: list[Problem] = []
        self.key_places: dict[KeyPath, Place] = {}
        self.value_places: dict[KeyPath, Place] = {}

    def build(self, events: Iterator[Any]) -> None:
        """Consume the parser events, and fill in ``root``, the positions and ``problems``."""
        documents = 0
        with suppress(_StopReadingError):
            for event in events:
                kind = type(event).__name__
                if kind == "DocumentStartEvent":
                    documents += 1
                if documents > 1:
                    message = "a second document begins here ('---'); put one document in a file"
                    self._report((), event, message)
                    return
                if not kind.startswith(("Stream", "Document")):
                    self.root = self._read_value(event, events, (), 0)

    def _report(self, path: KeyPath, event: Any, message: str) -> None:
        """Record a problem at a parser event's position; stop reading if there are too many."""
        self.problems.append(Problem(self.name, *_position(event), format_path(path), message))
        if len(self.problems) >= MAX_PROBLEMS:
            raise _StopReadingError

    def _read_value(self, event: Any, events: Iterator[Any], path: KeyPath, depth: int) -> Any:
        """Return the scalar, list or mapping that begins with ``event``; record its position."""
        self.value_places[path] = _position(event)
        kind = type(event).__name__
        if kind == "AliasEvent":
            message = f"the alias '*{event.anchor}' is not allowed; write the value out"
            self._report(path, event, message)
            raise _StopReadingError
        if event.anchor:
            advice = "write the value out where it is used"
            self._report(path, event, f"the anchor '&{event.anchor}' is not allowed; {advice}")
        if tag := _explicit_tag(event):
            advice = "remove it and write plain text, a list or a map"
            self._report(path, event, f"the tag {tag!r} is not allowed; {advice}")
        if depth > MAX_DEPTH:
            message = f"is nested more than {MAX_DEPTH} deep; no record needs that"
            self._report(path[:1], event, message)
            raise _StopReadingError
        if kind == "MappingStartEvent":
            return self._read_mapping(events, path, depth)
        if kind == "SequenceStartEvent":
            return self._read_sequence(events, path, depth)
        self._check_characters(path, event)
        is_unquoted = not event.style
        return None if is_unquoted and event.value in NULLS else event.value

    def _check_characters(self, path: KeyPath, event: Any) -> None:
        """Report a control character in a scalar, which an escape in quotes can produce."""
        if control := CONTROL.search(event.value):
            self._report(path, event, _describe_control_character(control.group()))

    def _read_mapping(self, events: Iterator[Any], path: KeyPath, depth: int) -> dict[str, Any]:
        """Consume events to the end of a mapping and return it; report invalid keys."""
        mapping: dict[str, Any] = {}
        for event in events:
            kind = type(event).__name__
            if kind == "MappingEndEvent":
                break
            if kind != "ScalarEvent" or event.anchor or _explicit_tag(event):
                message = "a key must be plain text: no list, map, anchor, alias or tag"
                self._report(path, event, message)
                raise _StopReadingError
            self._check_characters(path, event)
            key = CONTROL.sub("\N{REPLACEMENT CHARACTER}", event.value)  # later messages repeat it
            key_path = (*path, key)
            if key == "<<":
                self._report(path, event, "the merge key '<<' is not allowed; write the keys out")
            if key in mapping:
                line, column = self.key_places[key_path]
                duplicate = (
                    f"the key {quote_value(key)} stands twice, first at line {line}, column "
                    f"{column}"
                )
                self._report(path, event, f"{duplicate}; keep one of them")
            else:
                self.key_places[key_path] = _position(event)
            mapping[key] = self._read_value(next(events), events, key_path, depth + 1)
        return mapping

    def _read_sequence(self, events: Iterator[Any], path: KeyPath, depth: int) -> list[Any]:
        """Consume events to the end of a sequence, and return it as a list."""
        values: list[Any] = []
        for event in events:
            if type(event).__name__ == "SequenceEndEvent":
                break
            values.append(self._read_value(event, events, (*path, len(values)), depth + 1))
        return values


def _position(event: Any) -> Place:
    """Return the line and column, counted from 1, at which a parser event starts."""
    return event.start_mark.line + 1, event.start_mark.column + 1


def _explicit_tag(event: Any) -> str | None:
    """Return the YAML tag written on a node, such as ``!!binary``, or None."""
    return str(event.tag) if event.tag else None
