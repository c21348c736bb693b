"""Following a country through its record: the evenings with news, and the dates to come."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from itertools import chain

from formateur.errors import FormateurError
from formateur.formatting import format_date
from formateur.record.countries import countries, country
from formateur.record.event import Entry
from formateur.record.formation import Formation
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.document.messages import as_heading, format_day, say
from formateur.report.document.sections import Sentence
from formateur.report.lead.outlook import Outlook
from formateur.report.parts.upcoming import UpcomingDate, upcoming_dates
from formateur.report.timeline.event_lines import EventLine, event_lines
from formateur.storage.files import load_or_library
from formateur.storage.polities import library_polity


@dataclass(frozen=True, eq=False)
class Evening:
    """A day of a record with the events that became known on it; nothing is computed until used."""

    formation: Formation
    day: date
    entries: tuple[Entry, ...] = ()

    @cached_property
    def situation(self) -> Situation:
        """The situation at the end of that day."""
        return self.formation.on(self.day)

    @cached_property
    def lines(self) -> list[EventLine]:
        """The events that mattered."""
        return event_lines(self.situation, self.entries)

    @cached_property
    def outlook(self) -> Outlook:
        """The question and sentences of that day's brief."""
        return Outlook(self.situation)


@dataclass(frozen=True, eq=False)
class FollowedCountry:
    """A country's record from ``since`` to ``until``, as the formations that cover those days."""

    id: str
    name: str
    records: tuple[Formation, ...]
    since: date
    until: date

    @property
    def title(self) -> str:
        """Its name as a heading."""
        return as_heading(self.name)

    @cached_property
    def latest(self) -> Evening:
        """The last of these evenings."""
        return Evening(self.records[-1], self.until)

    @property
    def last_covered_day(self) -> date:
        """The last day of the period that the record covers."""
        return min(self.latest.formation.kept_until, self.until)

    @cached_property
    def evenings(self) -> tuple[Evening, ...]:
        """The evenings with news, the oldest first."""
        evenings = chain.from_iterable(map(evenings_of, self.records))
        return tuple(
            item for item in evenings if self.since < item.day <= self.until and item.lines
        )

    @property
    def lines(self) -> list[EventLine]:
        """The news of all these evenings."""
        return [line for evening in self.evenings for line in evening.lines]

    @cached_property
    def dates(self) -> list[UpcomingDate]:
        """What was to come on the last day that is known; some of it may have passed since."""
        return upcoming_dates(self.latest.situation)

    @property
    def overdue(self) -> list[UpcomingDate]:
        """The dates that have passed since the record ends."""
        return [due for due in self.dates if due.day < self.until]


def evenings_of(formation: Formation) -> Iterator[Evening]:
    """Yield the days on which an event became known, the opening election included."""
    opening = (entry for entry in formation.earlier if entry.day == formation.begins)
    days: dict[date, list[Entry]] = {}
    for entry in (*opening, *formation.entries):
        day = min(max(entry.day, entry.known, formation.begins), formation.file.until or date.max)
        days.setdefault(day, []).append(entry)
    return (Evening(formation, day, tuple(days[day])) for day in sorted(days))


def follow(place: str | Polity | Formation, since: date, until: date) -> FollowedCountry:
    """Select the record of a country, polity or formation between two days, for its news.

    What was known on the evening of ``since`` is not new.

    Raises
    ------
    FormateurError
        If the days are not in order, or no record had begun.
    """
    if since >= until:
        raise FormateurError(f"--since: {since} is not before {until}; give an earlier day")
    if isinstance(place, Formation):
        place = place.record  # the news does not end with a range of days
    polity = place if isinstance(place, Polity) else load_or_library(country(place).slug)
    polity.range_on(until)  # raises if the record begins later
    return FollowedCountry(
        polity.id, polity.name, tuple(polity.formations(since, until)), since, until
    )


def countries_on_record(day: date) -> list[str]:
    """Return the codes of the countries whose record had begun by a day."""
    return [code for code, place in countries().items() if library_polity(place.slug).begins <= day]


def follow_all(
    since: date, until: date, progress: Callable[[str], None] | None = None
) -> list[FollowedCountry]:
    """Follow every country whose record had begun; ``progress`` is called with each name."""
    followed = []
    for code in countries_on_record(until):
        if progress:
            progress(country(code).name)
        followed.append(follow(code, since, until))
    if not followed:
        raise FormateurError(f"no record had begun by {format_date(until)}; name a later day")
    return sorted(followed, key=lambda item: item.id)


def describe_coverage(followed: Sequence[FollowedCountry]) -> list[Sentence]:
    """Say where the records end; nothing if all reach the day that is asked for."""
    days = sorted(item.last_covered_day for item in followed if item.last_covered_day < item.until)
    if not days:
        return []
    first, last = (format_day(day, followed[0].until) for day in (days[0], days[-1]))
    number = len(days) if len(days) < len(followed) else "all"
    return [say("timeline-coverage", first=first, last=last, is_same=first == last, number=number)]
