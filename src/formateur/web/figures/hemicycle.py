"""The hemicycle, for page, print and preview: colour is the party, and the mark is what it does.

This module has the one table of marks, and decides how a chamber is seated. ``hemicycle.js`` gets
both as data, and paints what a reader changes or saves.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from math import cos, degrees, floor, pi, radians, sin
from operator import itemgetter
from typing import NamedTuple

from markupsafe import Markup

from formateur.report.document.sections import Side, Total
from formateur.web.figures.colors import ThemeColor

X, Y, OUTER, INNER = 380, 392, 330, 150
SINGLE_ROW_MEMBERS, SINGLE_ROW_RADIUS, SINGLE_ROW_DOT = 12, 265, 56  # for a very small chamber
MAX_DOT = 16  # radius
FRAME = (-16, -48, 792, Y + 88)  # left, top, width and height
BOX = " ".join(map(str, FRAME))
LETTER = 14.5  # the width of one on a phone, where labels are largest

# Each mark is a filled outline, drawn from the centre of a seat whose radius is MARK_RADIUS.
MARK_RADIUS = 10
SHAPES: Mapping[str, str] = {
    "disc": "m-10.5 0a10.5 10.5 0 1 0 21 0 10.5 10.5 0 1 0-21 0z",
    "dot": "m-5 0a5 5 0 1 0 10 0 5 5 0 1 0-10 0z",
    "dash": "m-9-3h18v6h-18z",
    "cross": "m0-4 5-5 4 4-5 5 5 5-4 4-5-5-5 5-4-4 5-5-5-5 4-4z",
    "ring": "m-10 0a10 10 0 1 0 20 0 10 10 0 1 0-20 0m3 0a7 7 0 1 1 14 0 7 7 0 1 1-14 0z",
}
MARKS: Mapping[Side, str] = {
    "for": "disc",
    "conditional": "disc",
    "attends": "disc",
    "undeclared": "dot",
    "others": "dot",
    "abstains": "dash",
    "against": "cross",
    "boycotts": "ring",  # any empty seat
}
# The sides from the left, by what the line counts. Who can still move sits beside that side.
IN_FAVOR: tuple[Side, ...] = ("for", "conditional", "attends")
ORDERS: Mapping[str, tuple[Side, ...]] = {
    "in_favour": (*IN_FAVOR, "undeclared", "others", "abstains", "boycotts", "against"),
    "against": (*IN_FAVOR, "abstains", "boycotts", "undeclared", "others", "against"),
    "present": (*IN_FAVOR, "abstains", "against", "others", "undeclared", "boycotts"),
}
Paint = Callable[[ThemeColor], Markup]
"""Returns the attributes that give marks their colour."""


@dataclass(frozen=True, slots=True)
class Slice:
    """Members of one party, or votes whose parties are not on record."""

    name: str
    color: ThemeColor
    seats: int


@dataclass(frozen=True, slots=True)
class Sector:
    """Neighbours who do the same thing, which the rim names; in bold if it ``is_counted``."""

    side: Side
    label: str
    slices: tuple[Slice, ...]
    is_counted: bool = False

    @property
    def seats(self) -> int:
        """The seats of all its slices."""
        return sum(part.seats for part in self.slices)


@dataclass(frozen=True, slots=True)
class View:
    """What a hemicycle shows: its ``sectors`` from the left, and the ``total`` in its middle.

    ``line`` says after how many seats from the left the vote is decided; None draws no line.
    """

    members: int
    sectors: tuple[Sector, ...]
    total: Total
    line: int | None = None
    line_label: str = ""


def in_seating_order(sectors: Iterable[Sector], counts: str) -> tuple[Sector, ...]:
    """Return ``sectors`` from the left, for a line that ``counts`` one of the keys of `ORDERS`."""
    return tuple(sorted(sectors, key=lambda sector: ORDERS[counts].index(sector.side)))


def outline_of(side: Side) -> str:
    """Return the mark of a ``side`` as the data of a path around the origin, for a key."""
    return f"M0 0{SHAPES[MARKS[side]]}"


def paint_with_variables(color: ThemeColor) -> Markup:
    """Return a style attribute with both variants of a colour; the style sheet picks one."""
    return Markup('class="p" style="--c:{0.light};--d:{0.dark}"').format(color)


def draw(view: View, paint: Paint = paint_with_variables) -> Markup:
    """Return the hemicycle as the content of an SVG whose ``viewBox`` is `BOX`.

    Examples
    --------
    >>> reds = Sector("for", "For", (Slice("Reds", ThemeColor("#c00", "#f66"), 3),))
    >>> drawing = draw(View(5, (reds,), Total(3, "in favour")))
    >>> "<title>Reds: 3</title>" in drawing, ">For 3<" in drawing
    (True, True)
    """
    rows, dot = layout(view.members)
    rim = round(rows[-1][0] + dot + 9)
    seats = Markup('<g class="seats" transform="scale({:.4f})">{}</g>')
    total = view.total
    return Markup("\n").join(
        (
            _threshold(view, rim),
            seats.format(dot / MARK_RADIUS, Markup().join(_seats(view, paint))),
            Markup('<path id="rim" d="{}" fill="none"/>').format(_arc(0, 180, rim + 13)),
            Markup().join(_rim(view, rim)),
            _text("big", X, Y - 38, str(total.seats)),
            _text("mid", X, Y - 5, total.caption),
            _text("margin short" if total.is_short else "margin", X, Y + 28, total.margin),
        )
    )


def _seats(view: View, paint: Paint) -> Iterator[Markup]:
    """Yield one path for each slice."""
    centers, first = _centers(view.members), 0
    path = Markup('<path data-mark="{}" {} d="{}"><title>{}: {}</title></path>')
    for sector in view.sectors:
        mark = MARKS[sector.side]
        for part in sector.slices:
            marks = "".join(center + SHAPES[mark] for center in centers[first : first + part.seats])
            yield path.format(mark, paint(part.color), marks, part.name, part.seats)
            first += part.seats


@lru_cache(8)  # every day of a formation has the same chamber
def _centers(members: int) -> tuple[str, ...]:
    """Return a move to each seat, in the units of the `SHAPES`."""
    scale, moves = MARK_RADIUS / layout(members).dot, []
    for angle, radius in _seat_positions(members):
        x, y = _point(degrees(angle), radius)
        moves.append(f"M{x * scale:.0f} {y * scale:.0f}")
    return tuple(moves)


def _rim(view: View, radius: float) -> Iterator[Markup]:
    """Yield an arc over each sector, with as much of its name and its seats as fits."""
    angles, first = _boundary_angles(view.members), 0
    label = Markup(
        '<text class="{}"><textPath href="#rim" startOffset="{:.1f}%">{}</textPath></text>'
    )
    is_result = not any(sector.is_counted for sector in view.sectors)
    for sector in view.sectors:
        start, end = angles[first], angles[min(first + sector.seats, view.members)]
        first = min(first + sector.seats, view.members)
        weight = " counted" if sector.is_counted else ""
        if end - start > 1.5:
            arc = _arc(start + 0.6, end - 0.6, radius)
            yield Markup('<path class="rim{}" d="{}"/>').format(weight, arc)
        wordings = [f"{sector.label} {sector.seats}", sector.label]
        if not is_result:  # a bare number would not say whose it is
            wordings.append(str(sector.seats))
        room = radians(end - start) * (radius + 13) - 16
        if fitting := [words for words in wordings if len(words) * LETTER < room]:
            yield label.format(f"name{weight}", (start + end) / 3.6, fitting[0])


def _threshold(view: View, rim: float) -> Markup:
    """Draw the line where the vote is decided. Its label leans outwards, to clear the rim."""
    if view.line is None:
        return Markup()
    angle = _boundary_angles(view.members)[min(max(view.line, 0), view.members)]
    x, y = _point(angle, rim + 44)
    half = len(view.line_label) * LETTER / 2
    middle = x + half * min(max((angle - 90) / 30, -1), 1)
    middle = min(max(middle, FRAME[0] + half), FRAME[0] + FRAME[2] - half)
    return Markup(
        '<g class="threshold"><g transform="rotate({turn:.1f} {x} {y})">'
        '<path class="line" d="M{x} {inner}V{outer}"/><path class="tip" d="M{x} {tip}l-7-12h14z"/>'
        "</g>{label}</g>"
    ).format(
        turn=angle - 90,
        x=X,
        y=Y,
        inner=Y - INNER + 12,
        outer=Y - rim - 7,
        tip=Y - rim - 38,
        label=_text("needed", round(middle), round(y - 15), view.line_label),
    )


def _point(angle: float, radius: float) -> tuple[float, float]:
    """Return the point at an ``angle`` in degrees from the left."""
    return X - radius * cos(radians(angle)), Y - radius * sin(radians(angle))


def _arc(start: float, end: float, radius: float) -> str:
    (x1, y1), (x2, y2) = _point(start, radius), _point(end, radius)
    return f"M{x1:.1f} {y1:.1f}A{radius} {radius} 0 0 1 {x2:.1f} {y2:.1f}"


def _text(name: str, x: int, y: int, text: str) -> Markup:
    return Markup('<text class="{}" x="{}" y="{}">{}</text>').format(name, x, y, text)


@lru_cache
def _boundary_angles(members: int) -> tuple[float, ...]:
    """Return, for 0 to ``members`` seats, the angle in degrees that has them on its left."""
    angles = (angle for angle, _ in _seat_positions(members))
    return 0, *(round(degrees(left + right) / 2, 1) for left, right in pairwise(angles)), 180


class Layout(NamedTuple):
    """The radius and the seats of each row, from the inside, and the radius of a dot."""

    rows: tuple[tuple[float, int], ...]
    dot: float


@lru_cache
def layout(members: int) -> Layout:
    """Return the rows of a chamber of ``members``, in the units of `BOX`.

    There are as many as make the dots stand as near to each other along a row as from row to row.

    Examples
    --------
    >>> [seats for _, seats in layout(101).rows]
    [13, 16, 20, 24, 28]
    """
    if 0 < members <= SINGLE_ROW_MEMBERS:
        dot = min(0.4 * pi * SINGLE_ROW_RADIUS / members, SINGLE_ROW_DOT)
        return Layout(((SINGLE_ROW_RADIUS, members),), dot)
    _, radii, dot = min((_row_layout(members, rows) for rows in range(2, 25)), key=itemgetter(0))
    share = [members * radius / sum(radii) for radius in radii]
    row = [floor(seats) for seats in share]
    order = sorted(range(len(row)), key=lambda index: row[index] - share[index])
    for index in order[: members - sum(row)]:
        row[index] += 1
    return Layout(tuple(zip(radii, row, strict=True)), dot)


@lru_cache
def _seat_positions(members: int) -> tuple[tuple[float, float], ...]:
    """Return the angle and radius of every seat, from the left."""
    rows = layout(members).rows
    spots = []
    for radius, seats in rows:
        for seat in range(seats):
            # The large dots of a single row would hang below the floor at its ends.
            is_inset = len(rows) == 1 or seats == 1
            spots.append(
                (pi * (seat + 0.5) / seats if is_inset else pi * seat / (seats - 1), radius)
            )
    return tuple(sorted(spots, key=lambda spot: (round(spot[0], 9), -spot[1])))


def _row_layout(members: int, rows: int) -> tuple[float, list[float], float]:
    """Return how unevenly dots fill ``rows`` rows, the radius of each row, and that of a dot."""
    gap = (OUTER - INNER) / (rows - 1)
    radii = [INNER + gap * row for row in range(rows)]
    step = pi * sum(radii) / max(members - rows, 1)
    return abs(step - gap), radii, min(step * 0.4, gap * 0.4, MAX_DOT)
