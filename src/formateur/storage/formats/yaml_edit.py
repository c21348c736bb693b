"""Edit YAML text in place, so that its comments, order and layout stay as they are."""

import re
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from typing import Any

import yaml

from formateur.errors import FormateurError
from formateur.voting.scalars import KeyPath

IN_BRACKETS = "what is in it stands in brackets; begin each entry on a line of its own"


class _PlainDumper(yaml.SafeDumper):  # type: ignore[misc]
    """Writes a value out wherever it stands, since the reader accepts no anchors."""

    def ignore_aliases(self, data: Any) -> bool:  # noqa: ARG002 - PyYAML's interface
        return True


class _UntypedDumper(_PlainDumper):
    """Quotes no text for looking like a number or a day: the reader takes every scalar as text."""

    def represent_text(self, text: str) -> Any:
        tag = self.resolve(yaml.ScalarNode, text, (True, False))
        is_figure = tag.endswith((":int", ":timestamp")) and re.fullmatch(r"[\d-]+", text)
        if is_figure or text in ("true", "false"):
            return self.represent_scalar(tag, text)
        return self.represent_str(text)


_UntypedDumper.add_representer(str, _UntypedDumper.represent_text)


def to_untyped_yaml(value: Any) -> str:
    """Serialise like `to_flow_yaml` data that has text for its numbers and days, as when read.

    Examples
    --------
    >>> to_untyped_yaml({"present": "58", "sitting": "2022-02-07"})
    '{present: 58, sitting: 2022-02-07}'
    """
    return to_flow_yaml(value, _UntypedDumper)


def to_flow_yaml(value: Any, dumper: type[_PlainDumper] = _PlainDumper) -> str:
    """Serialise plain data as a single line of flow-style YAML.

    Examples
    --------
    >>> from datetime import date
    >>> to_flow_yaml({"step": "president", "sitting": date(2022, 2, 7)})
    '{step: president, sitting: 2022-02-07}'
    """
    text: str = yaml.dump(
        value,
        Dumper=dumper,
        default_flow_style=True,
        width=10**9,
        allow_unicode=True,
        sort_keys=False,
    )
    return text.removesuffix("...\n").rstrip("\n")


def append_events(
    text: str, name: str, events: Iterable[Mapping[Any, Any]], **sections: Mapping[str, Any]
) -> str:
    """Return a file's YAML text with events appended, leaving the existing text untouched.

    Parameters
    ----------
    text, name
        The file's content, and its name for error messages.
    events
        The entries to append to ``events``.
    **sections
        Keys to append to other top-level sections, such as ``people`` and ``sources``.

    Raises
    ------
    FormateurError
        If a section to extend is written in flow style, in brackets.
    """
    newline = newline_of(text)
    if entries := _event_lines(events):
        text = _append_to_section(text, name, "events", entries, newline)
    for section, additions in sections.items():
        if additions:
            lines = [to_yaml_line(key, value) for key, value in additions.items()]
            text = _append_to_section(text, name, section, lines, newline)
    return text


def insert_events(text: str, name: str, index: int, events: Iterable[Mapping[Any, Any]]) -> str:
    r"""Like `append_events`, but put them before the event at ``index``, which must exist.

    >>> print(insert_events("events:\n  - a: 1", "mine.yaml", 0, [{"b": 2}]))
    events:
      - b: 2
      - a: 1
    """
    section = find_entry(text, ("events",))[1]
    if section.flow_style:
        raise FormateurError(f"{name}: events: {IN_BRACKETS}")
    start = _item_start(mask_scalars(text), section.value[index])
    indent, newline = " " * section.start_mark.column, newline_of(text)
    block = "".join(f"{indent}{line}{newline}" for line in _event_lines(events))
    return text[:start] + block + text[start:]


def extend_events(text: str, indices: Iterable[int], key: str, value: Any) -> str:
    """Return YAML text with one more key in some events, as `append_events` has written them."""
    nodes = find_entry(text, ("events",))[1].value
    for index in sorted(indices, reverse=True):
        end, indent = node_end(text, nodes[index]), " " * nodes[index].start_mark.column
        text = f"{text[:end]}{newline_of(text)}{indent}{to_yaml_line(key, value)}{text[end:]}"
    return text


def _event_lines(events: Iterable[Mapping[Any, Any]]) -> list[str]:
    lines = []
    for event in events:
        first, *rest = (to_yaml_line(key, value) for key, value in event.items())
        lines += [f"- {first}", *(f"  {line}" for line in rest)]
    return lines


def _item_start(masked: str, item: Any) -> int:
    """Return where the line with a list ``item``'s dash begins; it may be a line of its own."""
    dashes = re.finditer(r"(?m)^ *-", masked[: item.start_mark.index])
    return [*dashes][-1].start()


def add_to_section(text: str, section: str, key: str, value: Any) -> str:
    """Return YAML text with one more key in a top-level section, which may stand in brackets.

    >>> add_to_section("people: {a: 1}", "people", "b", 2)
    'people: {b: 2, a: 1}'
    """
    root = find_entry(text, ())[1]
    node = next((child for name, child in root.value if name.value == section), None)
    if node is None and root.flow_style:
        return insert_before(text, (root.value[0][0].value,), section, {key: value})
    if node is not None and node.value and node.flow_style:
        return insert_before(text, (section, node.value[0][0].value), key, value)
    return append_events(text, section, (), **{section: {key: value}})


def to_yaml_line(key: Any, value: Any) -> str:
    """Return ``key: value`` as one line of YAML, collapsing the whitespace in a string value."""
    return (
        f"{to_flow_yaml(key)}: "
        f"{to_untyped_yaml(' '.join(value.split()) if isinstance(value, str) else value)}"
    )


def _append_to_section(text: str, name: str, section: str, lines: list[str], newline: str) -> str:
    """Insert lines at the end of a top-level section of YAML text, creating it if missing."""
    root = _parse(yaml.compose, text)
    node = next((value for key, value in root.value if key.value == section), None)
    if root.flow_style or (node is not None and node.value and node.flow_style):
        raise FormateurError(f"{name}: {section}: {IN_BRACKETS}")
    if node is None or not node.value:
        block = newline.join(["", *(f"  {line}" for line in lines)])
        if node is None:
            return f"{text}{'' if text.endswith(newline) else newline}{section}:{block}{newline}"
        start = len(text[: node.start_mark.index].rstrip(" "))
        return f"{text[:start]}{block}{text[node.end_mark.index :]}"
    offset = _section_end(text, node)
    indent = " " * node.start_mark.column
    before = text[:offset] if text[:offset].endswith("\n") else text[:offset] + newline
    return before + "".join(f"{indent}{line}{newline}" for line in lines) + text[offset:]


def _section_end(text: str, section: Any) -> int:
    """Return the offset of the line after a section's node and any comments indented under it."""
    offset = text.find("\n", node_end(text, section)) + 1
    deeper_comment = re.compile(" " * section.start_mark.column + " +#")
    while offset > 0 and deeper_comment.match(text, offset):
        offset = text.find("\n", offset) + 1
    return offset or len(text)


def replace_scalar(text: str, path: KeyPath, value: Any) -> str:
    """Return YAML text with another value at a path.

    >>> replace_scalar("a: {b: 1}  # why", ("a", "b"), "c")
    'a: {b: c}  # why'
    """
    node = find_entry(text, path)[1]
    before, after = text[: node.start_mark.index], text[node.end_mark.index :]
    space = " " if before.endswith(":") else ""  # an empty value begins right at its colon
    return f"{before}{space}{to_flow_yaml(value)}{after}"


def insert_before(text: str, path: KeyPath, key: str, value: Any) -> str:
    """Return YAML text with ``key: value`` inserted before the key at a path.

    >>> insert_before("a: {b: 1}", ("a", "b"), "c", 2)
    'a: {c: 2, b: 1}'
    """
    start = find_entry(text, path)[0].start_mark
    is_flow = find_entry(text, path[:-1])[1].flow_style
    gap = ", " if is_flow else newline_of(text) + " " * start.column
    return f"{text[: start.index]}{to_yaml_line(key, value)}{gap}{text[start.index :]}"


def delete_entry(text: str, name: str, section: str, key: str | int) -> str:
    r"""Return a file's YAML text without an entry of a top-level section: `append_events` undone.

    Comments on the entry's lines stay. A section that has no other entry goes with it.

    Raises
    ------
    FormateurError
        If the section is written in flow style, in brackets.

    Examples
    --------
    >>> print(delete_entry("events:\n  - a  # why\n  - b", "mine.yaml", "events", 0))
    events:
      # why
      - b
    """
    heading, node = find_entry(text, (section,))
    if node.flow_style:
        raise FormateurError(f"{name}: {section}: {IN_BRACKETS}")
    key_node, value = find_entry(text, (section, key))
    masked = mask_scalars(text)
    first = key_node.start_mark.index if key_node else _item_start(masked, value)
    spans = [(first, node_end(text, value))]
    if len(node.value) == 1:
        spans.append((heading.start_mark.index, heading.end_mark.index))
    for first, last in spans:
        start, end = text.rfind("\n", 0, first) + 1, text.find("\n", last) + 1 or len(text)
        comments = re.findall(r"(?m)^( *)[^#\n]*(#.*\n?)", masked[start:end])
        text = text[:start] + "".join(map("".join, comments)) + text[end:]
    return text


def mask_scalars(text: str) -> str:
    """Return YAML text with its scalars overwritten, so that a ``#`` always begins a comment."""
    characters = list(text)
    for token in _parse(_tokens, text):
        if isinstance(token, yaml.ScalarToken):
            start, end = token.start_mark.index, token.end_mark.index
            if token.style in ("|", ">"):  # the line that opens a block may have a comment
                start = text.find("\n", start, end) + 1 or end
            characters[start:end] = re.sub(r"\S", "x", text[start:end])
    return "".join(characters)


def _tokens(text: str, loader: type) -> list[Any]:
    return list(yaml.scan(text, loader))


def _parse(read: Callable[[str, type], Any], text: str) -> Any:
    """Return what ``read`` makes of ``text``, with libyaml if possible: it is ten times as fast."""
    # After a byte order mark, libyaml's positions are one less than the text's.
    if yaml.__with_libyaml__ and not text.startswith("\ufeff"):
        with suppress(yaml.YAMLError):  # the reader, too, then tries the other parser
            return read(text, yaml.CSafeLoader)
    return read(text, yaml.SafeLoader)


def find_entry(text: str, path: KeyPath) -> tuple[Any, Any]:
    """Return the nodes of the key (None in a list) and of the value at a path."""
    key, node = None, _parse(yaml.compose, text)
    for part in path:
        if isinstance(part, int):
            key, node = None, node.value[part]
        else:
            key, node = next(pair for pair in node.value if pair[0].value == part)
    return key, node


def node_end(text: str, node: Any) -> int:
    """Return the offset behind a node's last character; a block's own mark lies further on."""
    while not isinstance(node, yaml.ScalarNode) and not node.flow_style and node.value:
        node = node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1]
    return len(text[: node.end_mark.index].rstrip())


def newline_of(text: str) -> str:
    """Return the line ending that a text uses."""
    return "\r\n" if "\r\n" in text else "\n"
