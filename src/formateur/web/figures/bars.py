"""A report's counts as bars, each as long as the chamber, with the line where it is decided."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from formateur.report.document.messages import plain_note
from formateur.report.document.sections import (
    PARTNER_ROWS,
    PartySeats,
    RouteItem,
    Row,
    SeatCount,
    SeatRow,
    Sentence,
)
from formateur.web.figures.colors import NEUTRAL, ThemeColor, assign_colors


@dataclass(frozen=True, slots=True)
class Piece:
    """A part of a bar; pale for members who only abstain, or support from outside."""

    name: str
    seats: int
    color: ThemeColor = NEUTRAL
    is_pale: bool = False
    is_counted: bool = True  # False for partners, who have pledged nothing, and for who abstains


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
    objections: Sequence[Sentence] = ()

    @property
    def total(self) -> int | None:
        """The number at its end; None if it is not on record."""
        if not self.pieces:
            return None
        return sum(piece.seats for piece in self.pieces if piece.is_counted)

    @property
    def row(self) -> dict[str, Any]:
        """The bar as a row of a table."""
        numbers = {"number": self.total, "needed": self.line, "members": self.members}
        note = " ".join(map(str, (*self.sentences, *self.objections)))
        return {"name": self.title.text, **numbers, "note": note}


def count_bar(
    count: SeatCount,
    page_colors: Mapping[str, ThemeColor],
    title: Sentence | None = None,
    sentences: Sequence[Sentence] = (),
) -> SeatBar:
    """Return a bar of those whom the total of ``count`` adds up, in the page's colours.

    Partners who have pledged nothing follow them in pale; so does who abstains, where that helps.
    """
    counted = [row for row in count.rows if row.is_counted]
    pale = [row for row in count.rows if row.key in PARTNER_ROWS and not row.is_counted]
    line, label = None, ""
    if threshold := count.threshold:
        line, label = threshold.seats, threshold.label
    if any(row.side in ("against", "others") for row in counted):
        pale = []
    elif threshold and threshold.counts == "against":  # beyond the line, the others are too few
        line = sum(row.seats for row in count.rows) - threshold.seats + 1
        pale += [row for row in count.rows if row.side == "abstains"]
    pieces = [piece for row in counted + pale for piece in _pieces(row, page_colors)]
    title = title or plain_note(count.title)
    return SeatBar(title, pieces, count.members, line, label, sentences)


def _pieces(row: SeatRow, page_colors: Mapping[str, ThemeColor]) -> list[Piece]:
    if not row.parties:
        return [Piece("", row.seats)]
    is_pale = row.key == "support" or not row.is_counted
    return [
        Piece(party.name, party.seats, _color_of(party, page_colors), is_pale, row.is_counted)
        for party in row.parties
    ]


def _color_of(party: PartySeats, page_colors: Mapping[str, ThemeColor]) -> ThemeColor:
    if party.id and party.id in page_colors:
        return page_colors[party.id]
    return assign_colors([party.color])[0] if party.id and party.color else NEUTRAL


def route_bar(route: RouteItem, page_colors: Mapping[str, ThemeColor]) -> SeatBar:
    """Return a route under its first sentence, with its status and what is against it."""
    title, *status = route.sentences[:2]
    bar = SeatBar(title, (), 1, sentences=status)
    if route.bar:
        bar = count_bar(route.bar, page_colors, title, status)
    return replace(bar, objections=route.objections)


def ballot_bar(row: Row) -> SeatBar:
    """Return how a ballot went, from its row in the table ``ballots``."""
    tone = "go" if row["outcome"] == "passed" else "stop"
    title = plain_note(row["vote"])
    if row["members"] is None:  # the chamber of that day is not on record, so there is no scale
        return SeatBar(title, (), 1, None, "", [row["result"]], tone)
    pieces = [Piece("", row["number"])] if row["number"] else []
    return SeatBar(title, pieces, row["members"], row["line"], "", [row["result"]], tone)
