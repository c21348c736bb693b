"""A seat bar as a row of shaded cells, which needs no picture: mail programs drop those."""

from collections.abc import Iterator
from typing import NamedTuple

from formateur.report.document.house_style import DARK_FILLS, FILL_COLORS, INK, TEXT_MM, WHITE
from formateur.report.document.layout import legible_color, rows_of_bar
from formateur.report.document.sections import SeatCount, SeatRow

# Smaller parties share a cell, since a table in Word has at most 63 columns.
SMALLEST_PARTY = 1 / 50
THINNEST_CELL = 1 / 250  # so that one missing seat shows before the line
LETTER = 1.5 / TEXT_MM  # the width of one, as a share of the text's
PLACES_IN_VOTE = {"abstains": 1, "against": 2, "boycotts": 2, "vacant": 3}  # the rest come first


class BarCell(NamedTuple):
    """A stretch of a bar; its ``width`` is a share of the text's. ``ink`` is for its ``name``."""

    name: str
    width: float
    color: str
    ink: str


class BarDrawing(NamedTuple):
    """The cells before the threshold's line, and those after it; without a line, all are before.

    ``label`` stands at the line. ``description`` is for those who do not see the bar.
    """

    before: list[BarCell]
    after: list[BarCell]
    label: str
    description: str

    @property
    def widths(self) -> tuple[float, float]:
        """Those of the two parts, as shares of the text's."""
        return sum(cell.width for cell in self.before), sum(cell.width for cell in self.after)

    @property
    def is_label_before(self) -> bool:
        """True if the label has too little room after the line, and more before it."""
        before, after = self.widths
        return after < before and after < 1.2 * LETTER * len(self.label)


def draw_bar(count: SeatCount, scale: int) -> BarDrawing:
    """Return the bar of a ``count``, where the whole width of the text stands for ``scale`` seats.

    A party that the line runs through has a cell on either side, so a side reaches the line exactly
    if it has the seats.
    """
    before, after, room = [], [], count.line_position
    for row in _ordered_rows(count):
        for name, seats, color in _parties(row, count):
            ink = WHITE if row.fill in DARK_FILLS and color == FILL_COLORS[row.fill] else INK
            left = min(max(room, 0), seats)
            right = seats - left
            if left:
                before.append(BarCell(name if left >= right else "", left / scale, color, ink))
            if right:
                after.append(BarCell(name if right > left else "", right / scale, color, ink))
            room -= seats
    drawn = sum(max(cell.width, THINNEST_CELL) for cell in before + after)
    shrinkage = count.members / scale / drawn
    label = count.threshold.label if count.threshold else ""
    totals = [f"{row.label} {row.seats}" for row in count.rows]
    return BarDrawing(
        [_fitted(cell, shrinkage) for cell in before],
        [_fitted(cell, shrinkage) for cell in after],
        label,
        "; ".join([*totals, label] if label else totals),
    )


def _ordered_rows(count: SeatCount) -> list[SeatRow]:
    rows = rows_of_bar(count)
    if count.topic == "vote" and count.threshold and count.threshold.counts == "in_favour":
        # Beside the votes in favour, those who abstain would seem to carry them over the line.
        rows.sort(key=lambda row: PLACES_IN_VOTE.get(row.fill, 0))
    return rows


def _parties(row: SeatRow, count: SeatCount) -> Iterator[tuple[str, int, str]]:
    """Yield the name, seats and colour of each larger party of a ``row``, and then of the rest."""
    rest, fill = row.seats, FILL_COLORS[row.fill]
    for party in row.parties:
        if count.members * SMALLEST_PARTY <= party.seats <= rest:
            # Where nobody takes a side, the colours are free for the parties.
            own_color = _tint(party.color) if count.is_plain else None
            yield party.name, party.seats, own_color or fill
            rest -= party.seats
    yield "" if row.parties else row.label, rest, fill


def _tint(color: str | None) -> str | None:
    """Return a party's ``color`` so light that its name can be read on it."""
    if (legible := legible_color(color)) is None:
        return None
    return "#" + bytes(value + (255 - value) // 3 for value in bytes.fromhex(legible[1:])).hex()


def _fitted(cell: BarCell, shrinkage: float) -> BarCell:
    """Return a ``cell`` that is wide enough to be seen, with its name only if that fits."""
    width = max(cell.width, THINNEST_CELL) * shrinkage
    has_room = LETTER * (len(cell.name) + 2) < width
    return cell._replace(width=width, name=cell.name if has_room else "")
