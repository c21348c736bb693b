"""The names of pages. A site is one flat folder, so a page's address is its name and ``.html``."""

import os
import re
from collections.abc import Iterable
from datetime import date, timedelta
from urllib.parse import urlencode

from formateur.errors import FormateurError
from formateur.record.catalog.library import is_library_polity, library_formations
from formateur.record.events import HeldBallot, LostSitting
from formateur.record.period import Period

DAY_PAGE = re.compile(r"(.+)-(\d{4}-\d\d-\d\d)")
POLL_SUFFIX = "-poll"
COMPARISON_SUFFIX = "-formations"
FEED_PREFIX = "follow-"
FEED_KEY = "FORMATEUR_FEED_KEY"  # set by a private server for its workers
WORLD_FEEDS = "feeds"  # the page that writes follow.atom and follow.ics
# From this day on, all news has a page in the static site, also outside a formation. The day is
# fixed so that a link which a feed has given out keeps working.
FORMATION_DATA = "formations.json"  # also the name of the page that writes it
NEWS_PAGES_SINCE = date(2020, 1, 1)
RANGE_NAME = re.compile(r"(\D+)-([12]\d{3})(?:-(?:0[1-9]|1[0-2]))?", re.ASCII)
# Days that had a page in a release, and keep it: the record ended there, or an event has moved.
RELEASED_DAYS = {
    "austria": ("2024-10-15",),
    "berlin": ("2026-11-28",),
    "bosnia": ("2018-10-22", "2026-11-13"),
    "bulgaria": ("2022-07-13", "2025-01-07"),
    "cambodia": ("2003-09-08",),
    "iraq": ("2010-09-08", "2022-01-10", "2026-02-12", "2026-04-30"),
    "israel": ("2020-03-11", "2026-11-27"),
    "kosovo": ("2017-08-25", "2025-03-15"),
    "lebanon": ("2023-06-20",),
    "mecklenburg-vorpommern": ("2026-10-13",),
    "new-zealand": ("2020-10-31", "2026-11-28"),
    "northern-ireland": ("2018-02-28",),
    "romania": ("2026-05-20", "2026-06-10", "2026-06-18"),
    "saxony-anhalt": ("2026-11-28",),
    "serbia": ("2026-11-27",),
    "spain": ("2026-11-27",),
    "sweden": ("2026-11-25",),
    "thailand": ("2019-05-24", "2019-06-01"),
}


def place_of(period: Period) -> str:
    """Return the id of a period's polity."""
    return period.polity.id


def feed_address(file: str) -> str:
    """Return the link to a feed or calendar; on a private server it has the key that opens it."""
    key = os.environ.get(FEED_KEY)
    return f"{file}?key={key}" if key else file


def day_page(place: str, day: date) -> str:
    """Return the name of the page that shows a place on a day.

    Examples
    --------
    >>> day_page("iraq", date(2022, 2, 6))
    'iraq-2022-02-06'
    """
    return f"{place}-{day}"


def parse_day_page(name: str) -> tuple[str, date] | None:
    """Return the place and the day in the name of a page; None if it does not end in a valid day.

    Examples
    --------
    >>> parse_day_page("iraq-2022-02-06"), parse_day_page("iraq-2022-02-30")
    (('iraq', datetime.date(2022, 2, 6)), None)
    """
    match = DAY_PAGE.fullmatch(name)
    try:
        return (match[1], date.fromisoformat(match[2])) if match else None
    except ValueError:
        return None


def published_days(period: Period) -> list[date]:
    """Return the days that have a page in the static site, in order.

    They are those on which something became known, the evening before every vote, the last,
    and any `RELEASED_DAYS`. A period that is not followed day by day has none.
    """
    if not period.is_day_by_day:
        return []
    happened = [entry for entry in period.entries if not entry.is_background]
    days = {period.ends, *period.result_days, *(max(entry.day, entry.known) for entry in happened)}
    votes = (entry for entry in period.entries if isinstance(entry.what, HeldBallot | LostSitting))
    days |= {entry.day - timedelta(days=1) for entry in votes}
    days |= released_days(place_of(period), period.begins, period.ends)
    return sorted(day for day in days if period.begins <= day <= period.ends)


def released_days(place: str, first: date, last: date) -> set[date]:
    """Return a place's `RELEASED_DAYS` from the ``first`` day to the ``last``."""
    days = map(date.fromisoformat, RELEASED_DAYS.get(place, ()))
    return {day for day in days if first <= day <= last}


def day_address(period: Period, day: date) -> str:
    """Return the address of a day's page if the static site has one, or else of the polity's."""
    place = place_of(period)
    return f"{day_page(place, day) if day in published_days(period) else place}.html"


def news_address(period: Period, day: date) -> str:
    """Return the address of a day that had news; of its year, if that is too old for a page."""
    if day >= NEWS_PAGES_SINCE or day in published_days(period):
        return f"{day_page(place_of(period), day)}.html"
    return year_address(place_of(period), day.year)


def page_address(name: str, assumptions: Iterable[str] = ()) -> str:
    """Return the address of a page under some assumptions.

    Examples
    --------
    >>> page_address("germany", ["SPD leaves", "Merz resigns"])
    'germany.html?if=SPD+leaves&if=Merz+resigns'
    """
    query = urlencode([("if", text) for text in assumptions])
    return f"{name}.html?{query}" if query else f"{name}.html"


def year_address(polity_id: str, year: int) -> str:
    """Return the address of a polity's governments, opened at a year."""
    return f"{polity_id}.html#governments-{year}"


def redirect_target(name: str) -> str | None:
    """Return the address of the year in the id of a range; None for any other name.

    A name that ends in a full date leads nowhere else, because it is the name of a day's page.
    No record is loaded.

    Examples
    --------
    >>> redirect_target("denmark-1975")
    'denmark.html#governments-1975'
    >>> [redirect_target(name) for name in ("iraq-2021", "iraq-2022-12-04", "atlantis-1975")]
    [None, None, None]
    """
    match = RANGE_NAME.fullmatch(name)
    if match and is_library_polity(match[1]) and name not in library_formations():
        return year_address(match[1], int(match[2]))
    return None


def site_address(url: str) -> str:
    """Return the address of a site so that the name of a page can follow.

    >>> site_address("https://example.org/politics")
    'https://example.org/politics/'
    """
    if not re.fullmatch(r"https?://[^\s/?#][^\s?#]*", url):
        raise FormateurError(
            f"--url: {url!r} is not the address of a site; write it whole: https://example.org/politics/"
        )
    return f"{url.rstrip('/')}/"
