"""Time as a strip: the governments since 1945, and the days of a formation."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from formateur.record.situation import Situation
from formateur.report.document.layout import legible_color
from formateur.report.document.sections import Row
from formateur.report.polity.polity_history import END_OF_WAR
from formateur.web.addresses import day_page, place_of, published_days

MAX_TICKS = 9
Segment = tuple[Row | None, float, str | None]
"""A cabinet, or None for a time without one on record; its width; and its colour."""


@dataclass(frozen=True, slots=True)
class StripSegment:
    """The cabinets of one head of government in a row; widths are shares of the whole strip."""

    surname: str
    cabinets: Sequence[Segment]

    @property
    def width(self) -> float:
        """The share of all its cabinets."""
        return sum(width for _, width, _ in self.cabinets)


@dataclass(frozen=True, slots=True)
class GovernmentStrip:
    """The terms from the left, and the years that are marked, each with its place from 0 to 1."""

    terms: Sequence[StripSegment]
    years: Sequence[tuple[int, float]]


def government_strip(rows: Sequence[Row], day: date) -> GovernmentStrip:
    """Lay out the table ``governments``, which has the latest first, from 1945 up to a day."""
    first = max(rows[-1]["first_day"], END_OF_WAR)
    length = max((day - first).days, 1)
    terms: list[tuple[str, list[Segment]]] = []
    end = first
    for row in reversed(rows):
        if row["first_day"] > end:
            terms.append(("", [(None, (row["first_day"] - end).days / length, None)]))
        end = row["last_day"] or day
        days = (end - max(row["first_day"], first)).days
        if not terms or terms[-1][0] != (row["surname"] or ""):
            terms.append((row["surname"] or "", []))
        terms[-1][1].append((row, days / length, legible_color(row["color"])))
    step = next(step for step in (1, 2, 5, 10, 20) if day.year - first.year < step * MAX_TICKS)
    years = (year for year in range(first.year + 1, day.year + 1) if year % step == 0)
    return GovernmentStrip(
        [StripSegment(*term) for term in terms],
        [(year, (date(year, 1, 1) - first).days / length) for year in years],
    )


@dataclass(frozen=True, slots=True)
class DayMark:
    """A day that has a page; ``place`` is from 0 to 1, and ``tone`` tells how its votes went."""

    day: date
    page: str
    place: float
    tone: str


@dataclass(frozen=True, slots=True)
class DayStrip:
    """The days of a formation up to the one shown, and the pages before and after it."""

    marks: Sequence[DayMark]
    earlier: str | None
    later: str | None


def day_strip(situation: Situation) -> DayStrip | None:
    """Return the strip of a formation that is followed day by day; it shows no later day."""
    days, place = published_days(situation.period), place_of(situation.period)
    if len(days) < 2:
        return None
    before = [day for day in days if day < situation.day]
    after = [day for day in days if day > situation.day]
    return DayStrip(
        [*_marks(situation, before)],
        day_page(place, before[-1]) if before else None,
        day_page(place, after[0]) if after else None,
    )


def _marks(situation: Situation, days: Sequence[date]) -> Iterator[DayMark]:
    tones = {held.day: "go" if held.outcome == "passed" else "stop" for held in situation.votes}
    for day in days:
        place = (day - days[0]) / (situation.day - days[0])
        yield DayMark(day, day_page(place_of(situation.period), day), place, tones.get(day, ""))
