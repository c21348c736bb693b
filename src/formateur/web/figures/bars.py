"""A report's counts as bars, each as long as the chamber, with the line where it is decided."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from formateur.report.document.messages import plain_note
from formateur.report.document.sections import (
    PARTNER_ROWS,
    RouteItem,
    Row,
    SeatCount,
    Sentence,
    Side,
)
from formateur.web.figures.colors import NEUTRAL, ThemeColor, assign_colors


@dataclass(frozen=True, slots=True)
class Piece:
    """A part of a bar; pale for members who only abstain, or support from outside."""

    name: str
    seats: int
    color: ThemeColor = NEUTRAL
    is_pale: bool = False
    is_counted: bool = True  # False for partners, who have pledged nothing


@dataclass(frozen=True, slots=True)
class SeatBar:
    """A bar under a ``title``, beside ``sentences`` whose ``tone`` is ``go`` or ``stop``."""

    title: Sentence
    pieces: Sequence[Piece]
    members: int
    line: int | None = None
    line_label: str = ""
    sentences: Sequence[Sentence] = ()
    tone: str = ""
    has_total: bool = True

    @property
    def total(self) -> int | None:
        """The number at its end; None if it is not on record, or not the one that decides."""
        if not (self.pieces and self.has_total):
            return None
        return sum(piece.seats for piece in self.pieces if piece.is_counted)

    @property
    def row(self) -> dict[str, Any]:
        """The bar as a row of a table."""
        numbers = {"number": self.total, "needed": self.line, "members": self.members}
        return {"name": self.title.text, **numbers, "note": " ".join(map(str, self.sentences))}


def count_bar(
    count: SeatCount,
    page_colors: Mapping[str, ThemeColor],
    title: Sentence | None = None,
    sentences: Sequence[Sentence] = (),
) -> SeatBar:
    """Return a bar of the parties that support a vote or government, in the page's colours."""
    threshold = count.threshold
    line, label = (threshold.seats, threshold.label) if threshold else (None, "")
    sides: list[Side] = ["for", "conditional", "attends"]
    if threshold and threshold.counts == "against":  # then to abstain is as good as to support it
        line = sum(row.seats for row in count.rows) - threshold.seats + 1
        sides.append("abstains")
    pieces = []
    for row in (row for row in count.rows if row.side in sides or row.key == "support"):
        for party in row.parties:
            color = party.id and (
                page_colors.get(party.id) or (party.color and assign_colors([party.color])[0])
            )
            is_partner = row.key in PARTNER_ROWS
            is_pale = is_partner or row.side == "abstains"
            pieces.append(Piece(party.name, party.seats, color or NEUTRAL, is_pale, not is_partner))
    title, has_total = title or plain_note(count.title), "abstains" not in sides
    return SeatBar(title, pieces, count.members, line, label, sentences, has_total=has_total)


def route_bar(route: RouteItem, page_colors: Mapping[str, ThemeColor]) -> SeatBar:
    """Return a route under its first sentence, with what it takes beside it."""
    title, *concessions = route.sentences
    if route.bar is None:
        return SeatBar(title, (), 1, sentences=concessions)
    return count_bar(route.bar, page_colors, title, concessions)


def ballot_bar(row: Row) -> SeatBar:
    """Return how a ballot went, from its row in the table ``ballots``."""
    tone = "go" if row["outcome"] == "passed" else "stop"
    title = plain_note(row["vote"])
    if row["members"] is None:  # the chamber of that day is not on record, so there is no scale
        return SeatBar(title, (), 1, None, "", [row["result"]], tone)
    pieces = [Piece("", row["number"])] if row["number"] else []
    return SeatBar(title, pieces, row["members"], row["line"], "", [row["result"]], tone)
