"""A YAML file as plain data, with the place of every key and value kept beside it.

The data has text for every scalar (the schema types it, not YAML), maps and lists; positions are
looked up by path.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from formateur.errors import Problem
from formateur.voting.scalars import KeyPath

# Lists whose entries a reader knows by their id, not by their number.
NAMED_LISTS = frozenset({"amendments", "ballots"})
CACHED_DEPTH = 2  # the longest path whose place the cache keeps

Place = tuple[int, int]


@dataclass(frozen=True, eq=False)
class Document:
    """A parsed YAML file: ``data`` as plain maps, lists and text, and (line, column) by path.

    A file that is ``shipped`` with Formateur has been validated before, and is not at each start.
    """

    name: str
    text: str
    data: Mapping[str, Any]
    key_places: Mapping[KeyPath, Place] = field(default_factory=dict, repr=False)
    value_places: Mapping[KeyPath, Place] = field(default_factory=dict, repr=False)
    shipped: bool = False

    def to_data(self) -> dict[str, Any]:
        """Return the document as data for JSON, with the places of its events and top keys only."""
        places = [
            [path, place] for path, place in self.value_places.items() if len(path) <= CACHED_DEPTH
        ]
        return {"name": self.name, "data": self.data, "places": places}

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Document:
        """Return the shipped document that `to_data` describes."""
        places = {tuple(path): (line, column) for path, (line, column) in data["places"]}
        return cls(data["name"], "", data["data"], {}, places, shipped=True)

    def place(self, path: KeyPath, *, key: bool = False) -> Place:
        """Return (line, column) of the value, or the ``key``, at a path or its nearest ancestor."""
        first, second = (
            (self.key_places, self.value_places) if key else (self.value_places, self.key_places)
        )
        for length in range(len(path), 0, -1):
            part = path[:length]
            place = first.get(part) or second.get(part)
            if place:
                return place
        return (1, 1)

    def problem(
        self,
        path: KeyPath,
        message: str,
        *,
        key: bool = False,
        warning: bool = False,
        shown: KeyPath | None = None,
    ) -> Problem:
        """Return a problem at the place of ``path``.

        ``shown`` is the path to print, if it is another one.
        """
        line, column = self.place(path, key=key)
        return Problem(
            self.name,
            line,
            column,
            self.describe_path(path if shown is None else shown),
            message,
            warning,
        )

    def locate(self, problem: Problem) -> Problem:
        """Return a problem with the file in which the user finds it, if this joins several."""
        return problem

    def describe_path(self, path: KeyPath) -> str:
        """Format a path for a message, with ``ballots`` and ``amendments`` named by their id."""
        named: list[str | int] = []
        node: Any = self.data
        for part in path:
            try:
                node = node[part]
            except LookupError, TypeError:
                node = None
            has_id = (
                isinstance(part, int)
                and named
                and str(named[-1]).rpartition(".")[2] in NAMED_LISTS
                and isinstance(node, dict)
            )
            name = node.get("id") if has_id else None
            named.append(name if isinstance(name, str) and name else part)
        return format_path(tuple(named))

    def has(self, path: KeyPath, part: str | int) -> bool:
        """Return whether the mapping or list at a path has the key or index ``part``."""
        return (*path, part) in self.value_places

    def describe_place(self, path: KeyPath) -> str:
        """Return a path's ``file:line:column``, for use in a message about another place."""
        line, column = self.place(path, key=True)
        return f"{self.name}:{line}:{column}"


def format_path(path: KeyPath) -> str:
    """Write a path as a reader would: ``events[3].ballot.present``.

    >>> format_path(("events", 3, "ballot"))
    'events[3].ballot'
    """
    text = ""
    for part in path:
        if isinstance(part, int):
            text += f"[{part}]"
        else:
            text += f".{part}" if text else str(part)
    return text or "(file)"
