"""Write events with keys in the place of sentences, keeping the rest of a file as it is.

This entry::

    - 2025-02-23: The SPD will stay in opposition.  # on election night
      firmness: red line
      sources: [dpa]

becomes::

    - date: 2025-02-23  # on election night
      commits: {id: spd-opposes, by: [spd], opposes: true, firmness: red line}
      sources: [dpa]

The fields of the event get a line each if one line would be too long, or if they have comments.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from textwrap import indent
from typing import Any

from formateur.storage.formats.yaml_edit import (
    find_entry,
    mask_scalars,
    newline_of,
    node_end,
    to_untyped_yaml,
)

MAX_LINE_LENGTH = 120
COMMENT = re.compile(r"#[^\r\n]*")

Data = Mapping[str, Any]


@dataclass
class WrittenKey:
    """A key of an entry: its ``text`` with the value, and the comments above and within it."""

    text: str
    comments_above: list[str] = field(default_factory=list)
    comments_within: list[str] = field(default_factory=list)


def replace_sentences(text: str, events: Mapping[int, Sequence[Data]]) -> str:
    r"""Return a file's YAML text in which some entries of ``events`` are replaced.

    Parameters
    ----------
    text
        The file's content.
    events
        By the position of a sentence among the file's events, from 0: the events that it means.

    Examples
    --------
    >>> event = {"date": "2025-01-31", "incident": "a row"}
    >>> print(replace_sentences("events:\n- 2025-01-31: 'Note: a row'  # why", {0: [event]}))
    events:
    - date: 2025-01-31  # why
      incident: a row
    """
    section = find_entry(text, ("events",))[1]
    masked, newline = mask_scalars(text), newline_of(text)
    dash = " " * section.start_mark.column + "-"
    for position in sorted(events, reverse=True):  # so that earlier offsets stay valid
        node = section.value[position]
        start, margin = node.start_mark.index, " " * node.start_mark.column
        if node.flow_style:
            end = node.end_mark.index
            entries = [to_untyped_yaml(event) for event in events[position]]
            entries[0] = "\n".join([*COMMENT.findall(masked, start, end), entries[0]])
        else:
            end = _line_end(text, node_end(text, node))
            written = _written_keys(text, masked, node)
            entries = [_format_event(event, written, len(margin)) for event in events[position]]
        separator = ", " if section.flow_style else f"\n{dash.ljust(len(margin))}"
        replacement = separator.join(indent(entry, margin).lstrip() for entry in entries)
        text = text[:start] + replacement.replace("\n", newline) + text[end:]
    return text


def _line_end(text: str, offset: int) -> int:
    line_break = re.compile(r"\r?\n").search(text, offset)
    return line_break.start() if line_break else len(text)


def _written_keys(text: str, masked: str, entry: Any) -> dict[str, WrittenKey]:
    """Return the keys of the node ``entry``, without its indentation.

    ``masked`` is ``text`` after `mask_scalars`, in which comments can be found.
    """
    keys = {}
    line_start = re.compile(rf"\r?\n {{0,{entry.start_mark.column}}}")
    previous_end = entry.start_mark.index
    for key, value in entry.value:
        start, end = key.start_mark.index, _line_end(text, node_end(text, value))
        keys[key.value] = WrittenKey(
            line_start.sub("\n", text[start:end]),
            COMMENT.findall(masked, previous_end, start),
            COMMENT.findall(masked, start, end),
        )
        previous_end = end
    return keys


def _format_event(event: Data, written: Mapping[str, WrittenKey], margin: int) -> str:
    """Return the lines of an event; keys that were ``written`` beside its sentence stay so."""
    sentence = written[event["date"]]
    lines = [*sentence.comments_above]
    lines.append("  ".join([f"date: {event['date']}", *sentence.comments_within]))
    for key, value in event.items():
        if key == "date":
            continue
        # In a ballot, the key "ballot" beside the sentence names the round, which is a field.
        if key in written and not (isinstance(value, dict) and key in value):
            lines += _format_key(key, value, written)
        else:
            lines += _format_fields(key, value, written, margin)
    return "\n".join(lines)


def _format_fields(
    kind: str, fields: Any, written: Mapping[str, WrittenKey], margin: int
) -> list[str]:
    """Return the lines that say what happened, which are to begin in the column ``margin``."""
    line = f"{kind}: {to_untyped_yaml(fields)}"
    if not isinstance(fields, dict):
        return [line]
    moved = [written[key] for key in fields if key in written]
    has_comments = any(key.comments_above or key.comments_within for key in moved)
    if margin + len(line) <= MAX_LINE_LENGTH and not has_comments:
        return [line]
    lines = [f"{kind}:"]
    for key, value in fields.items():
        lines += [indent(text, "  ") for text in _format_key(key, value, written)]
    return lines


def _format_key(key: str, value: Any, written: Mapping[str, WrittenKey]) -> list[str]:
    if key in written:
        return [*written[key].comments_above, written[key].text]
    return [f"{key}: {to_untyped_yaml(value)}"]
