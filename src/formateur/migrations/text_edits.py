"""The text of a file while it is upgraded. Its comments, order and layout stay as they are."""

import re
from dataclasses import dataclass, field
from typing import Any

from formateur.migrations.places import with_places_of
from formateur.record.model.yaml_document import Document
from formateur.storage.formats.yaml_edit import find_entry, insert_before, node_end, replace_scalar
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.voting.scalars import KeyPath


@dataclass
class EditedText:
    r"""The ``text`` of an ``original`` after some edits.

    Examples
    --------
    >>> edited = EditedText(parse_yaml("a: {b: 1, c: 2}  # why"))
    >>> edited.rename(("a", "b"), "d")
    >>> edited.delete(("a", "c"))
    >>> edited.text
    'a: {d: 1}  # why'
    """

    original: Document
    text: str = field(init=False)
    _old_keys: dict[str | int, list[str | int]] = field(init=False, default_factory=dict)

    def __post_init__(self) -> None:
        self.text = self.original.text

    def document(self) -> Document:
        """Return the text as it is now, parsed, with the line numbers of the original."""
        new = parse_yaml(self.text, self.original.name)
        return with_places_of(self.original, new, self._old_path)

    def _old_path(self, path: KeyPath) -> KeyPath:
        old: KeyPath = ()
        for part in path:
            names = [part, *self._old_keys.get(part, ())]
            old = (*old, next((name for name in names if self.original.has(old, name)), part))
        return old

    def replace(self, path: KeyPath, value: Any) -> None:
        """Replace the scalar at a path."""
        self.text = replace_scalar(self.text, path, value)

    def rename(self, path: KeyPath, key: str) -> None:
        """Rename the key at a path."""
        node = find_entry(self.text, path)[0]
        self.text = self.text[: node.start_mark.index] + key + self.text[node.end_mark.index :]
        self._old_keys.setdefault(key, []).append(path[-1])

    def insert(self, before: KeyPath, key: str, value: Any) -> None:
        """Insert a key before the one at a path."""
        self.text = insert_before(self.text, before, key, value)
        self._old_keys.setdefault(key, []).append(before[-1])

    def delete(self, path: KeyPath) -> None:
        """Delete the key at a path with its value; a comment behind them stays."""
        key, value = find_entry(self.text, path)
        parent = find_entry(self.text, path[:-1])[1]
        before, after = self.text[: key.start_mark.index], self.text[node_end(self.text, value) :]
        if parent.flow_style:
            self.text = _join_in_brackets(before, after)
        elif len(parent.value) == 1:
            self.text = f"{before}{{}}{after}"
        elif rest_of_line := re.match(r" *(\r?\n|$)", after):
            self.text = before.rstrip(" ") + after[rest_of_line.end() :]
        else:
            self.text = before + after.lstrip(" ")


def _join_in_brackets(before: str, after: str) -> str:
    """Join the text around a deleted entry, without the comma that went with it."""
    if comma := re.match(r"\s*, *", after):
        return before + after[comma.end() :]
    return re.sub(r", *\Z", "", before) + after
