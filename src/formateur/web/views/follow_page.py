"""The feeds and calendars of the world and of each polity, and the page "Follow"."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from itertools import islice

from formateur.record.model.ranges import ONE_DAY
from formateur.record.polity import Polity
from formateur.report.document.messages import phrase
from formateur.report.timeline.follow import FollowedCountry, evenings_between, follow, follow_all
from formateur.storage.files import load_or_library
from formateur.web.addresses import (
    FEED_PREFIX,
    NEWS_PAGES_SINCE,
    feed_address,
    published_days,
    released_days,
)
from formateur.web.feeds import atom, ics
from formateur.web.news_items import MAX_WORLD_ENTRIES, latest_news, world_news
from formateur.web.render import render
from formateur.web.views.home_page import describe_ends, first_dates, next_dates, record_day
from formateur.web.views.tiles import world_tiles

WORLD = "follow"
MAX_ENTRIES = 10  # on the page, and in the feed of a polity


@dataclass(frozen=True, slots=True)
class FeedLink:
    """A feed or a calendar: its address in the site, its media type, and the text of a link."""

    href: str
    media_type: str
    title: str


def feed_links(polity_id: str, today: date) -> list[FeedLink]:
    """Return the feeds that the site has for a polity.

    It has an Atom feed if any news is on record, and a calendar if any date is. A page passes the
    result to its template as ``feeds``, and the page's head then announces them.

    Examples
    --------
    >>> [link.href for link in feed_links("sweden", date(2019, 1, 14))]
    ['follow-sweden.atom', 'follow-sweden.ics']
    """
    country = _follow(polity_id, today)
    has_news = next(latest_news([country]), None) is not None
    return links_to_feeds(polity_id, has_news=has_news, has_dates=bool(country.dates))


def links_to_feeds(polity_id: str, *, has_news: bool, has_dates: bool) -> list[FeedLink]:
    """Return the `feed_links` of a polity whose record need not be loaded."""
    name, links = FEED_PREFIX + polity_id, []
    if has_news:
        links.append(FeedLink(feed_address(f"{name}.atom"), "application/atom+xml", "Feed"))
    if has_dates:
        links.append(FeedLink(feed_address(f"{name}.ics"), "text/calendar", "Calendar"))
    return links


def _follow(polity_id: str, today: date) -> FollowedCountry:
    return follow(load_or_library(polity_id), today - ONE_DAY, today)


def polity_feeds(polity_id: str, today: date, url: str | None = None) -> Iterator[tuple[str, str]]:
    """Yield the feed and the calendar of a polity, unless they would be empty."""
    country = _follow(polity_id, today)
    if news := list(islice(latest_news([country]), MAX_ENTRIES)):
        yield ".atom", atom([country], news, name=FEED_PREFIX + polity_id, url=url or "")
    if country.dates:
        yield ".ics", ics([country])


def further_news_days(polity: Polity, first: date = date.min, last: date = date.max) -> list[date]:
    """Return the days to which `news_address` leads, or once led, but for the `published_days`."""
    published = cache(published_days)
    days = set()
    for evening in evenings_between(polity, max(first, NEWS_PAGES_SINCE), last):
        if evening.day not in published(evening.period) and evening.lines:
            days.add(evening.day)
    for day in released_days(polity.id, first, last):
        if day not in published(polity.period_on(day)):
            days.add(day)
    return sorted(days)


def follow_page(today: date) -> Iterator[tuple[str, str]]:
    """Yield the page."""
    followed = follow_all(today - ONE_DAY, today)
    tiles = world_tiles(today)
    page = render(
        "follow.html.j2",
        "clock.js",
        in_site=True,
        title=f"What has changed in {len(followed)} countries and regions, and what is to come",
        description=describe_ends(tiles),
        here=f"{WORLD}.html",
        about="The world",
        as_of=record_day(today),
        today=today,
        dates=next_dates(tiles, today),
        first_dates=first_dates(tiles),
        news=world_news(followed, MAX_ENTRIES),
        only=phrase("timeline-only"),
    )
    yield ".html", page


def world_feeds(today: date, url: str | None = None) -> Iterator[tuple[str, str]]:
    """Yield the feed and the calendar of the world, by their whole names."""
    followed = follow_all(today - ONE_DAY, today)
    news = world_news(followed, MAX_WORLD_ENTRIES)
    yield f"{WORLD}.atom", atom(followed, news, name=WORLD, url=url or "")
    yield f"{WORLD}.ics", ics(followed)


def feed_of_several(polity_ids: Sequence[str], kind: str, today: date) -> str:
    """Return one feed (the ``kind`` is ``atom``) or one calendar (``ics``) of some polities."""
    followed = [_follow(polity_id, today) for polity_id in sorted(polity_ids)]
    if kind == "ics":
        return ics(followed)
    return atom(followed, list(islice(latest_news(followed), MAX_WORLD_ENTRIES)))
