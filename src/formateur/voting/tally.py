"""The reported figures of a ballot.

Every seated member falls into exactly one ``Cell`` (in favour, against, absent and so on). A
``Tally`` holds a ``Figure`` for each cell that the sources report.
"""

from collections.abc import Iterator
from enum import StrEnum
from typing import Any

from pydantic import GetJsonSchemaHandler, model_validator
from pydantic_core import CoreSchema

from formateur.voting.references import ChamberOrGroup, Sources, VotedFor
from formateur.voting.scalars import FrozenModel, Int, Text


class OtherFigure(FrozenModel):
    """A conflicting figure that another source reports for the same count."""

    value: Int | None = None
    at_least: Int | None = None
    at_most: Int | None = None
    sources: Sources

    @model_validator(mode="after")
    def _check_has_number(self) -> OtherFigure:
        if self.value is None and self.at_least is None and self.at_most is None:
            raise ValueError("says no number; give value, at_least or at_most")
        return self


class Figure(FrozenModel):
    """A reported count: ``220``, ``{used: 176, why: …}``, or only a bound.

    ``used: null`` with a reason states that the number is unknown. A figure that is left out is
    also unknown, not zero.

    Examples
    --------
    >>> Figure.model_validate("220").used
    220
    >>> Figure.model_validate({"at_most": "119"}).range(cap=329)
    (0, 119)
    """

    used: Int | None = None
    why: Text | None = None
    others: tuple[OtherFigure, ...] = ()
    at_least: Int | None = None
    at_most: Int | None = None

    @model_validator(mode="before")
    @classmethod
    def _accept_plain_number(cls, value: Any) -> Any:
        if value is None:
            raise ValueError("unknown is written {used: null, why: …}, with the reason")
        return value if isinstance(value, dict | Figure) else {"used": value}

    @model_validator(mode="after")
    def _check_reason_and_bounds(self) -> Figure:
        if not self.is_known and self.why is None:
            raise ValueError("a figure that is not known needs a reason: {used: null, why: …}")
        if self.at_least is not None and self.at_most is not None and self.at_least > self.at_most:
            raise ValueError(f"at_least {self.at_least} is above at_most {self.at_most}")
        return self

    @classmethod
    def __get_pydantic_json_schema__(
        cls, schema: CoreSchema, handler: GetJsonSchemaHandler
    ) -> dict[str, Any]:
        """Return a JSON Schema that accepts a plain number as well as the mapping form."""
        mapping_schema = dict(handler.resolve_ref_schema(handler(schema)))
        heading = {
            "title": mapping_schema.pop("title"),
            "description": mapping_schema.pop("description"),
        }
        examples = [220, {"used": None, "why": "show of hands"}, {"at_most": 119}]
        return {
            **heading,
            "anyOf": [{"type": "integer", "minimum": 0}, mapping_schema],
            "examples": examples,
        }

    @property
    def is_known(self) -> bool:
        """True if the number or at least one bound on it is reported."""
        return self.used is not None or self.at_least is not None or self.at_most is not None

    def range(self, cap: int) -> tuple[int, int]:
        """Return the lower and upper bound on the count, both inclusive.

        ``cap`` limits the upper bound of an inexact figure. An exact figure is never capped.
        """
        if self.used is not None:
            return self.used, self.used
        return self.at_least or 0, cap if self.at_most is None else min(self.at_most, cap)

    def alternatives(self) -> Iterator[Figure]:
        """Yield each conflicting value from another source as a figure of its own."""
        for other in self.others:
            yield Figure(
                used=other.value,
                at_least=other.at_least,
                at_most=other.at_most,
                why="another report",
            )

    def __str__(self) -> str:
        if self.used is not None:
            return str(self.used)
        bounds = (("at least", self.at_least), ("at most", self.at_most))
        return (
            " and ".join(f"{label} {number}" for label, number in bounds if number is not None)
            or "not known"
        )


class Cell(StrEnum):
    """A category of a tally. Every seated member falls into exactly one.

    Blank votes count as abstentions (docs/reference/keys.md).
    """

    IN_FAVOUR = "in_favour"
    AGAINST = "against"
    ABSTAINING = "abstaining"
    INVALID = "invalid"
    NOT_VOTING = "not_voting"
    ABSENT = "absent"


PRESENT = frozenset(Cell) - {Cell.ABSENT}


# The counts that a threshold may bound, and the cells that each adds up.
CELLS_BY_COUNT: dict[str, frozenset[Cell]] = {
    "in_favour": frozenset({Cell.IN_FAVOUR}),
    "against": frozenset({Cell.AGAINST}),
    "abstaining": frozenset({Cell.ABSTAINING}),
    "cast": frozenset({Cell.IN_FAVOUR, Cell.AGAINST}),
    "voting": frozenset({Cell.IN_FAVOUR, Cell.AGAINST, Cell.ABSTAINING, Cell.INVALID}),
    "present": PRESENT,
    "absent": frozenset({Cell.ABSENT}),
}


class CellCounts(FrozenModel):
    """The figures for a chamber or for one group in it. A figure that is left out is unknown."""

    in_favour: Figure | None = None
    against: Figure | None = None
    abstaining: Figure | None = None
    blank: Figure | None = None
    invalid: Figure | None = None
    not_voting: Figure | None = None
    absent: Figure | None = None
    present: Figure | None = None


class Tally(CellCounts):
    """The reported figures of one ballot.

    In an election, ``votes`` holds the votes for each candidate and ``scattered`` those for people
    who are not listed. ``groups`` holds the figures for each group within the chamber.
    """

    votes: dict[VotedFor, Figure] = {}
    scattered: Figure | None = None
    groups: dict[ChamberOrGroup, CellCounts] = {}


# The keys of a tally in a file: one for each ``Cell``, plus ``blank`` and ``present``.
CELL_NAMES = tuple(CellCounts.model_fields)


class Action(StrEnum):
    """What a member does in support of a candidate or a government at a vote."""

    FOR = "votes for"
    ABSTAINS = "abstains"  # attends, and votes neither for nor against
    STAYS_AWAY = "stays away"  # and so does not vote against
    ATTENDS = "comes"  # counts towards the quorum, and may vote either way
    NO_SUPPORT = "gives nothing"  # may do whatever harms the outcome most

    __hash__ = str.__hash__  # that of Enum is written in Python, and these are looked up often

    def cells(self, supporting_cell: Cell = Cell.IN_FAVOUR) -> frozenset[Cell]:
        """Return the cells into which a member who takes this action may fall.

        ``supporting_cell`` is the vote that helps: ``Cell.AGAINST`` on a motion of no confidence.
        """
        return {
            Action.FOR: frozenset({supporting_cell}),
            Action.ABSTAINS: frozenset({Cell.ABSTAINING}),
            Action.STAYS_AWAY: frozenset({Cell.ABSENT}),
            Action.ATTENDS: PRESENT,
            Action.NO_SUPPORT: frozenset(Cell),
        }[self]


SUPPORTIVE_ACTIONS = (Action.FOR, Action.ABSTAINS, Action.STAYS_AWAY, Action.ATTENDS)
