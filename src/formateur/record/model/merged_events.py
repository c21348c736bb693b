"""What became of a user's event when it was merged with the library's and with colleagues'."""

from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Any, Self

from formateur.errors import Problem


class MergeStatus(StrEnum):
    """Whether an event counts, and if not, why."""

    KEPT = "kept"
    IN_DOUBT = "in doubt"  # counted, as a further ballot; it may be the one on record
    PAIRED = "paired"  # another file has the same, which counts in its place
    DIFFERS = "differs"  # paired, with other figures or parties
    SET_ASIDE = "set aside"  # the library covers it, and has otherwise
    INVALID = "invalid"  # set aside, because it is impossible on its day
    DROPPED = "dropped"  # by the user

    @property
    def counts(self) -> bool:
        """True if the event itself is in the log."""
        return self in (MergeStatus.KEPT, MergeStatus.IN_DOUBT)

    @property
    def needs_review(self) -> bool:
        """True if the user may well disagree."""
        return self not in (MergeStatus.KEPT, MergeStatus.PAIRED, MergeStatus.DROPPED)


@dataclass(frozen=True, slots=True)
class MergedEvent:
    """An event of a user's file, and what became of it.

    Attributes
    ----------
    file, position, line
        Its file, its index among that file's ``events``, and its line.
    kind, text
        Its key in a file, and what it says.
    sources
        The ids of its sources in the merged record.
    reason
        Why it has its status, with what the record says; empty if it is simply kept.
    problems
        The errors that make it invalid.
    reference
        The name by which it can be corrected.
    twin
        If it is paired, the reference of the event that counts in its place.
    old_file
        The file of an earlier version that has it at that ``line``, until it is moved to ``file``.
    """

    file: str
    position: int
    line: int
    day: date
    kind: str
    text: str
    sources: tuple[str, ...] = ()
    status: MergeStatus = MergeStatus.KEPT
    reason: str = ""
    problems: tuple[Problem, ...] = ()
    reference: str = ""
    old_file: str = ""
    twin: str = ""

    @classmethod
    def from_data(cls, data: dict[str, Any]) -> Self:
        """Return the event whose fields have been through JSON."""
        typed: dict[str, Any] = {
            "day": date.fromisoformat(data["day"]),
            "sources": tuple(data["sources"]),
            "status": MergeStatus(data["status"]),
            "problems": tuple(Problem(**problem) for problem in data["problems"]),
        }
        return cls(**data | typed)
