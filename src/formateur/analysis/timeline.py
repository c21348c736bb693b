"""The analysis of a goal on every day with an event that can affect it."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from formateur.analysis.goals.question import Goal
from formateur.analysis.queries import analyze
from formateur.analysis.results import Analysis
from formateur.record.model.event import Entry
from formateur.record.period import Period, parse_day_argument
from formateur.record.polity import Polity, named_period
from formateur.record.situation import Situation


@dataclass(frozen=True)
class TimelinePoint:
    """One day of a `timeline`.

    Attributes
    ----------
    situation
        The situation at the end of the day.
    analysis
        The result of `analyze` for it; None if nothing was left to decide.
    events
        The events that happened or became known that day; empty if only the rules changed.
    """

    situation: Situation
    analysis: Analysis | None
    events: tuple[Entry, ...]

    @property
    def day(self) -> date:
        """The day."""
        return self.situation.day


def timeline(
    formation: Polity | Period,
    goal: Goal | str = "government",
    *,
    since: date | str | None = None,
    until: date | str | None = None,
) -> tuple[TimelinePoint, ...]:
    """Analyse a goal on every day of a formation on which an event or a new rule can affect it.

    Parameters
    ----------
    formation
        A `Formation`, or a polity that was loaded by the id of one: ``load("iraq-2021")``.
    goal
        As for `analyze`.
    since, until
        The first and the last day, as dates or as text; by default those of the formation.

    Returns
    -------
    tuple of TimelinePoint
        Oldest first, each with ``day``, ``situation``, ``analysis`` and ``events``. If nothing
        happened in the range, there is a single point for its last day.

    Raises
    ------
    FormateurError
        If ``formation`` is a whole `Polity`, a day cannot be read, or the goal is unknown.

    Examples
    --------
    >>> import formateur as fm
    >>> eve, elected = fm.timeline(fm.load("germany-2025"), since="2025-05-05", until="2025-05-06")
    >>> str(eve.day), str(eve.analysis.verdict), elected.analysis
    ('2025-05-05', 'will', None)
    """
    period = named_period(formation)
    first, last = (parse_day_argument(day) if day else None for day in (since, until))
    points: list[TimelinePoint] = []
    for day, events in timeline_days(period, first, last).items():
        situation = period.on(day)
        points.append(TimelinePoint(situation, analyze(situation, goal), events))
    return tuple(points)


def timeline_days(
    period: Period, since: date | None = None, until: date | None = None
) -> dict[date, tuple[Entry, ...]]:
    """Return the days that `timeline` analyses, oldest first, each with its events."""
    last = max(min(until or period.ends, period.ends), period.begins)
    return dict(_event_days(period, since, until)) or {last: ()}


def _event_days(
    period: Period, since: date | None, until: date | None
) -> Iterator[tuple[date, tuple[Entry, ...]]]:
    days: dict[date, list[Entry]] = {day: [] for day in period.result_days}
    for entry in period.entries:
        if not entry.what.CHANGES_NO_ANSWER:
            days.setdefault(max(entry.day, entry.known), []).append(entry)
    for rule in period.constitution.base.amendments:
        day = max(rule.from_, rule.known or rule.from_)
        if period.begins <= day <= period.ends:
            days.setdefault(day, [])
    for day in sorted(days):
        if day >= max(period.begins, since or period.begins) and (until is None or day <= until):
            yield day, tuple(days[day])
