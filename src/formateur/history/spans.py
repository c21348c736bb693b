"""The events of a span of days, from all of a polity's files."""

from collections.abc import Iterator, Sequence
from datetime import date

from formateur.record.model.event import Entry
from formateur.record.period import Period
from formateur.record.polity import Polity


def entries_between(
    polity: Polity, first: date = date.min, last: date = date.max
) -> Iterator[tuple[Period, list[Entry]]]:
    """Yield each period, the latest first, with its events that became known within two days.

    Both days count. The ids in an event are those of its period. A period that had ended before
    ``first`` is read too if something that was secret then has come out since.
    """
    for days in reversed(polity.ranges):
        if days.begins <= last:
            period, entries = polity.period(days.id), []
            for entry in whole_log(period):
                if max(entry.day, entry.known) <= last and news_day(entry, period) >= first:
                    entries.append(entry)
            yield period, entries
            disclosures = period.state_before["disclosures"]
            if days.begins <= first and not any(day >= first for day in disclosures):
                return


def formations_and_periods_of(polity: Polity, entries: Sequence[Entry]) -> Iterator[Period]:
    """Yield the formations, and each other period that has one of some ``entries``, in order."""
    for days in polity.ranges:
        if days.is_day_by_day or any(entry.day in days for entry in entries):
            yield polity.period(days.id)


def whole_log(period: Period) -> list[Entry]:
    """Return all events of a ``period`` in order, also the election or count that opens it."""
    opening = period.opening_entries
    if period.header.earlier:  # a self-contained file has no history
        opening += tuple(
            entry for entry in period.earlier if entry.day == period.begins and entry.index < 0
        )
    return [*opening, *period.entries]


def news_day(entry: Entry, period: Period) -> date:
    """Return the day by which all of an event of a ``period`` was known."""
    return max(entry.day, entry.fully_known, period.begins)
