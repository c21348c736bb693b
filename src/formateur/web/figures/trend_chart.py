"""The geometry of the poll chart: a line, a band and single polls for each party, and the axes.

The plot is an SVG that is stretched to the width of the page. Its labels are HTML, so that type
keeps its size on every screen.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from itertools import pairwise
from math import ceil

from formateur.report.document.messages import format_month, format_short_day
from formateur.report.document.sections import Row

Point = tuple[int, int]
WIDTH, HEIGHT = 1500, 600
BAND_STEP_DAYS = 21  # a band changes slowly, so it needs fewer corners than a line
GRID_STEP = 10  # per cent
MAX_DATE_LABELS = 4  # as many as fit on a phone


@dataclass(frozen=True, slots=True)
class Series:
    """One party in the drawing, as SVG paths.

    ``line`` is its average up to the newest poll, and ``since_last_poll`` carries that on to the
    day of the forecast. ``dots`` has a stroke without length for each single poll.
    """

    line: str
    since_last_poll: str
    band: str
    dots: str


@dataclass(frozen=True, eq=False)
class TrendChart:
    """The rows of a forecast's tables ``trend`` and ``polls``, for the parties of its ``votes``."""

    trend: Sequence[Row]
    polls: Sequence[Row]
    votes: Sequence[Row]
    width = WIDTH
    height = HEIGHT

    @cached_property
    def days(self) -> list[date]:
        """The days that have an average, oldest first."""
        return sorted({date.fromisoformat(row["date"]) for row in self.trend})

    @cached_property
    def first_day(self) -> date:
        """The day at the left edge: that of the first average, or of a poll before it."""
        poll_days = [date.fromisoformat(row["date"]) for row in self.polls]
        return min([self.days[0], *poll_days])

    @cached_property
    def ceiling(self) -> int:
        """The share at the top, in per cent."""
        shares: list[float] = [row["high"] for row in self.trend]
        shares += [row["share"] for row in self.polls]
        return ceil(max(shares)) + 1

    @property
    def newest_poll(self) -> date:
        """The day of the newest poll."""
        return date.fromisoformat(self.trend[-1]["newest_poll"])

    @property
    def grid(self) -> range:
        """The shares that have a line across."""
        return range(0, self.ceiling, GRID_STEP)

    def x(self, day: date) -> int:
        """Return the distance of ``day`` from the left."""
        return round(WIDTH * (day - self.first_day).days / (self.days[-1] - self.first_day).days)

    def y(self, share: float) -> int:
        """Return the distance of ``share``, in per cent, from the top."""
        return round(HEIGHT * (1 - share / self.ceiling))

    def dates(self) -> list[tuple[int, str]]:
        """Return the place and the text of a few first days of months, or of both ends."""
        first, last = self.first_day, self.days[-1]
        starts = []
        for year in range(first.year, last.year + 1):
            for month in range(1, 13):
                if first <= date(year, month, 1) <= last:
                    starts.append(date(year, month, 1))
        if len(starts) < 2:
            return [(self.x(day), format_short_day(day)) for day in (first, last)]
        step = ceil(len(starts) / MAX_DATE_LABELS)
        return [(self.x(day), format_month(day, is_short=True)) for day in starts[::step]]

    @cached_property
    def series(self) -> list[tuple[Row, Series]]:
        """Each row of ``votes`` with its drawing, the largest party first."""
        return [(row, self._series(row["id"])) for row in self.votes]

    def _series(self, party: str) -> Series:
        weeks = {date.fromisoformat(row["date"]): row for row in self.trend if row["id"] == party}
        points = [(self.x(day), self.y(row["average"])) for day, row in weeks.items()]
        rows = list(weeks.values())
        line = points
        if len(rows) > 1 and rows[-2]["newest_poll"] == rows[-1]["newest_poll"]:
            line = points[:-1]
        return Series(
            path(line), path([line[-1], points[-1]]), self._band(weeks), self._dots(party)
        )

    def _band(self, weeks: dict[date, Row]) -> str:
        corners: list[date] = []
        for day in weeks:
            is_at_end = day in self.days[-2:]
            if not corners or is_at_end or (day - corners[-1]).days >= BAND_STEP_DAYS:
                corners.append(day)
        upper = [(self.x(day), self.y(weeks[day]["high"])) for day in corners]
        lower = [(self.x(day), self.y(weeks[day]["low"])) for day in reversed(corners)]
        return path(upper + lower)

    def _dots(self, party: str) -> str:
        dots = ""
        for row in self.polls:
            if row["id"] == party:
                dots += f"M{self.x(date.fromisoformat(row['date']))} {self.y(row['share'])}h0"
        return dots


def path(points: Sequence[Point]) -> str:
    """Return an SVG path through some points, in relative steps, which compress well.

    Examples
    --------
    >>> path([(0, 10), (7, 8), (14, 9)])
    'm0 10 7-2 7 1'
    """
    steps = pairwise([(0, 0), *points])
    text = " ".join(f"{x - last_x} {y - last_y}" for (last_x, last_y), (x, y) in steps)
    return "m" + text.replace(" -", "-")
