"""The question of the command ``briefing``: which countries, since when, and after which issue."""

import datetime as dt
import re
import warnings
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from formateur.errors import BrokenFileWarning, FormateurError, UnknownPlaceError, nearest
from formateur.formatting import format_date, quote_value
from formateur.questions.arguments import DateArgument, parse_date_option, today
from formateur.questions.list_questions import DEFAULT_NEWS_DAYS, evening_before
from formateur.record.catalog.countries import country_of, eu_memberships, place_named
from formateur.record.catalog.library import library_formations, library_polities
from formateur.report.briefing.briefing_report import BriefingDraft
from formateur.report.briefing.country_part import CountryPart, country_part
from formateur.report.document.reports import Report
from formateur.spelling import normalize_name
from formateur.storage.briefings import (
    Issue,
    KnownRecord,
    SavedBriefing,
    briefing_file,
    briefing_names,
    is_saved_briefing,
    last_issue,
    read_briefing,
)
from formateur.storage.files import load_own_polity
from formateur.storage.lookup import find_polity
lazy from formateur.editing.briefing_edits import with_values
lazy from formateur.report.world.query import region_names, regions_of

Progress = Callable[[str, float], None]
WORLD = "world"
EU_MEMBERS = ("eu27", "eu 27", "eu members")  # the EU itself has a record of its own
MAX_DAYS = 366  # of a period that is asked for
MAX_WORDS = 6  # in a country's name


class CountryJob(NamedTuple):
    """All that a country's part depends on, besides its record."""

    place: str
    since: dt.date
    day: dt.date
    known: KnownRecord | None

    def run(self) -> CountryPart:
        """Work it out. Without a damaged file's events, all of them would seem withdrawn."""
        return country_part(load_own_polity(self.place), self.since, self.day, self.known)


class IssuePlan(NamedTuple):
    """The issue of a ``day``: its settings, the ``last`` issue, and a job for each country."""

    briefing: SavedBriefing
    day: dt.date
    last: Issue | None
    jobs: tuple[CountryJob, ...]

    def draft(self, parts: Sequence[CountryPart]) -> BriefingDraft:
        """Return the issue from the ``parts`` that its jobs gave."""
        return BriefingDraft(self.briefing, parts, self.day, self.last)

    def work_out(self, progress: Progress | None = None) -> BriefingDraft:
        """Run the jobs in turn, and return the issue."""
        parts = []
        for done, job in enumerate(self.jobs):
            if progress:
                progress(job.place, done / len(self.jobs))
            parts.append(part := job.run())
            if part.has_disputed_events:
                problem = f"an event of yours on {part.name_in_sentence} does not count as written"
                warnings.warn(f"{problem}: formateur check {part.id}", BrokenFileWarning, 3)
        return self.draft(parts)


def briefing(
    *places: str,
    since: DateArgument = None,
    date: DateArgument = None,
    title: str | None = None,
    progress: Progress | None = None,
) -> Report:
    """Write a briefing: what has changed in some countries, who governs, and what is to come.

    It only reads. Saving a briefing and marking an issue as sent are left to people.

    Parameters
    ----------
    *places
        Countries, groups such as ``G7`` and ``EU27``, or ``world``. Or the name of one saved
        briefing, whose news is what its last issue did not know.
    since
        Give the news after that day; by default that of a week. Of a saved briefing it applies
        to the first issue, and to countries that the last issue did not have.
    date
        The day of the issue; by default today. Nothing is used that was known only later.
    title
        In place of the usual or the saved one.
    progress
        Is called with the id of each polity, and with how much is done, from 0 to 1.

    Returns
    -------
    Report
        Its table ``overview`` has a row for each country. `Report.save` writes it as Word.

    Raises
    ------
    FormateurError
        If a place or date cannot be read, or one of the user's files is damaged.

    Examples
    --------
    >>> report = briefing("Germany", "Austria", since="2025-05-01", date="2025-05-07")
    >>> [(row["leader"], row["change"]) for row in report.table("overview").rows]
    [('Friedrich Merz', 'news'), ('Christian Stocker', 'quiet')]
    """
    return plan_issue(places, since, date, title).work_out(progress).report()


def saved_name(places: Sequence[str]) -> str | None:
    """Return the name of the saved briefing that some ``places`` are; None if they are none."""
    return places[0].lower() if len(places) == 1 and is_saved_briefing(places[0]) else None


def plan_issue(
    places: Sequence[str],
    since: DateArgument = None,
    date: DateArgument = None,
    title: str | None = None,
) -> IssuePlan:
    """Read the arguments of `briefing`, and any saved one with its last issue."""
    day, start = parse_date_option(date) or today(), evening_before(since)
    if day > today():
        raise FormateurError(f"--date: {format_date(day)} is still to come; give today or earlier")
    if name := saved_name(places):
        settings, last = read_briefing(name), last_issue(name, before=day)
    else:
        settings, last = SavedBriefing(countries=find_countries(places)), None
    if title is not None:
        settings = with_values(settings, title=title)
    known = last.countries if last else {}
    if start and last and known.keys() >= {*settings.countries}:
        raise FormateurError(
            f"--since: the news is what the issue of {format_date(last.day)} did not know; "
            "leave it out, or name the countries in place of the briefing"
        )
    if start and (day - start).days > MAX_DAYS:
        raise FormateurError(
            f"--since: a briefing covers a year at most; give a later day than {start}, or ask "
            "for a timeline"
        )
    start = _start_of_period(start or (None if last else settings.since), day)
    jobs = []
    for place in settings.countries:
        jobs.append(
            CountryJob(place, last.day if last and place in known else start, day, known.get(place))
        )
    return IssuePlan(settings, day, last, tuple(jobs))


def _start_of_period(since: dt.date | None, day: dt.date) -> dt.date:
    if since is None:
        return dt.date.fromordinal(max(day.toordinal() - DEFAULT_NEWS_DAYS, 1))
    if since >= day:
        raise FormateurError(f"--since: {since} is not before {day}; give an earlier day")
    return since


def find_countries(places: Sequence[str]) -> tuple[str, ...]:
    """Return the ids of the polities that some names, or the words of some names, stand for.

    Examples
    --------
    >>> find_countries(["Northern", "Ireland", "and", "Iraq,", "iraq"])
    ('northern-ireland', 'iraq')
    >>> len(find_countries(["G7"])), len(find_countries(["EU27"])), find_countries(["EU"])
    (7, 27, ('european-union',))
    """
    names = [name.strip() for name in re.split("[,;]", ",".join(places)) if name.strip()]
    if not names:
        raise FormateurError("name some countries, such as: Iraq Israel France")
    try:
        return tuple(dict.fromkeys(_polities_in(names)))
    except UnknownPlaceError as error:
        if similar := len(names) == 1 and nearest(names[0], briefing_names()):
            message = f"there is no briefing {quote_value(names[0])}; did you mean {similar!r}?"
            raise UnknownPlaceError(message, names[0]) from None
        message = str(error).replace("country or formation", "country").partition(", also with")[0]
        raise UnknownPlaceError(message, error.name) from None


def _polities_in(words: list[str]) -> Iterator[str]:
    while words:
        length = min(len(words), MAX_WORDS)
        while length > 1 and not _is_whole_name(" ".join(words[:length])):
            length -= 1
        name, words = " ".join(words[:length]), words[length:]
        if name.lower() not in ("and", "the"):
            yield from _members_of(name) or [find_polity(name)]


def _is_whole_name(text: str) -> bool:
    return bool(place_named(text) or _members_of(text))


def _members_of(name: str) -> list[str]:
    """Return today's polities of a group or a region; none for any other ``name``."""
    wanted = normalize_name(name)
    if (place := place_named(name)) and place.has_government:
        return []
    if wanted == WORLD:
        return list(library_polities())
    if wanted in EU_MEMBERS:
        codes = [code for code, (_, last) in eu_memberships().items() if last == dt.date.max]
        return [key for key in library_polities() if country_of(key) in codes]
    for region in region_names():
        if normalize_name(region) == wanted:
            return [key for key in library_polities() if region in regions_of(country_of(key))]
    return []


def require_free_name(name: str) -> None:
    """Raise `FormateurError` if a briefing's ``name`` is a path, or could be taken for a place."""
    briefing_file(name)
    if is_place_name(name):
        raise FormateurError(
            f"{quote_value(name)} names a place, so it cannot name a briefing; try {name}-note"
        )


def is_place_name(name: str) -> bool:
    """Return whether a ``name`` is that of a country, a group, a region or a formation."""
    if _is_whole_name(name) or name.lower() in library_formations():
        return True
    try:
        return bool(find_polity(name))
    except UnknownPlaceError:
        return False
