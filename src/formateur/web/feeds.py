"""Feeds: the news as Atom, the dates to come as iCalendar.

The system time is never read: the same record gives the same bytes.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from heapq import merge
from uuid import NAMESPACE_URL, UUID, uuid5

from feedgenerator import Atom1Feed
from icalendar import Calendar, Event, Timezone, TimezoneStandard

from formateur.record.situation import Situation
from formateur.report.document.messages import format_day, is_marked, join, phrase
from formateur.report.document.sections import Sentence
from formateur.report.parts.upcoming import UpcomingDate
from formateur.report.timeline.follow import (
    Evening,
    FollowedCountry,
    describe_coverage,
    evenings_between,
)
from formateur.web.addresses import FEED_PREFIX, news_address
from formateur.web.render import templates

MAX_NAMED = 5


@dataclass(frozen=True, slots=True)
class NewsItem:
    """An evening with news in a country."""

    country: FollowedCountry
    evening: Evening

    @property
    def headline(self) -> str:
        """Its main news after the country's name, marked if the user's own events play a part."""
        return _headline(self.country, self.evening.main_news, self.evening.situation)

    @property
    def address(self) -> str:
        """Where the static site shows it."""
        return news_address(self.evening.period, self.evening.day)


def latest_news(followed: Sequence[FollowedCountry]) -> Iterator[NewsItem]:
    """Yield the evenings with news in some countries, the newest first and however old.

    A formation is built, and an evening worded, only when the iteration reaches it.
    """
    items = merge(*map(_evenings_backwards, followed), key=_day_of, reverse=True)
    return (item for item in items if item.evening.lines)


def _evenings_backwards(country: FollowedCountry) -> Iterator[NewsItem]:
    for evening in evenings_between(country.latest.period.polity, last=country.until):
        yield NewsItem(country, evening)


def _day_of(item: NewsItem) -> date:
    return item.evening.day


def atom(
    followed: Sequence[FollowedCountry],
    news: Sequence[NewsItem] | None = None,
    *,
    name: str = "",
    url: str = "",
) -> str:
    """Render a feed with an entry for each country and evening.

    Parameters
    ----------
    followed
        The countries.
    news
        The entries, the newest first; by default all news of the days that are followed.
    name, url
        The feed's name in a site, and the site's address. Without a name it links to no page.
    """
    if news is None:
        items = (NewsItem(country, evening) for country in followed for evening in country.evenings)
        news = sorted(items, key=_day_of, reverse=True)
    feed = Atom1Feed(
        title=_title(followed),
        link=name and f"{url}{name.removeprefix(FEED_PREFIX)}.html",
        feed_url=f"{url}{name}.atom" if name else None,
        feed_guid=_id(name or " ".join(country.id for country in followed)).urn,
        description=" ".join([phrase("feed-description"), *map(str, describe_coverage(followed))]),
        author_name="Formateur",
        language="en-GB",
    )
    days = [*(country.last_covered_day for country in followed), *map(_day_of, news)]
    # A feed without entries would take the system time.
    feed.latest_post_date = lambda: _noon(max(days))
    template = templates().get_template("evening.html.j2")
    for item in news:
        evening = item.evening
        feed.add_item(
            title=item.headline,
            link=name and url + item.address,
            description=None,
            content=template.render(
                evening=evening,
                note=_own_note(evening.situation),
            ),
            unique_id=_id(item.country.id, evening.day).urn,
            pubdate=_noon(evening.day),
            categories=[item.country.title],
        )
    text: str = feed.writeString("utf-8")
    # Without a site there is no page to lead to.
    return text.replace('<link href="" rel="alternate"/>', "") + "\n"


def _has_own_events(situation: Situation) -> bool:
    """True if the user has added to the record; any later count or deadline may rest on that."""
    return not situation.polity.is_in_library or bool(situation.added_entries)


def _own_note(situation: Situation) -> str:
    return phrase("feed-own-note") if _has_own_events(situation) else ""


def _headline(country: FollowedCountry, sentence: Sentence, situation: Situation) -> str:
    origin = "mixed" if _has_own_events(situation) else "record"
    return phrase(
        "feed-item",
        place=country.title,
        text=sentence.text,
        origin="own" if sentence.is_assumed else origin,
    )


def ics(followed: Sequence[FollowedCountry]) -> str:
    """Render a calendar of whole days; a deadline, or an unverified date, is tentative."""
    calendar, title = Calendar(), _title(followed)
    head = {"version": "2.0", "prodid": "-//Formateur//EN", "name": title, "x-wr-calname": title}
    for key, value in head.items():
        calendar.add(key, value)
    events = [_event(country, due) for country in followed for due in country.dates]
    # RFC 5545, 3.6: a calendar has at least one component.
    components: Sequence[Event | Timezone] = events
    for component in components or [_utc()]:
        calendar.add_component(component)
    text: str = calendar.to_ical().decode()
    return text


def _utc() -> Timezone:
    zone, standard = Timezone(), TimezoneStandard()
    standard.add("dtstart", datetime(1970, 1, 1))  # noqa: DTZ001 - local time, by the standard
    standard.add("tzoffsetfrom", timedelta())
    standard.add("tzoffsetto", timedelta())
    zone.add("tzid", "UTC")
    zone.add_component(standard)
    return zone


def _event(country: FollowedCountry, due: UpcomingDate) -> Event:
    situation, sentence = country.latest.situation, due.sentence
    urls = [source.url for source in sentence.citations if source.url]
    summary = _headline(country, sentence, situation)
    if due.precision != "day":  # a calendar needs a day, which must not pass for the real one
        summary = phrase("feed-period", text=summary.rstrip("."), when=due.to_line().when)
    known = phrase("feed-known", date=format_day(country.last_covered_day))
    fields = {
        # Not by the day: an election that is moved stays the same.
        "uid": str(_id(country.id, situation.state.election_day, due.kind, due.subject)),
        "dtstamp": _noon(country.last_covered_day),
        "dtstart": due.day,
        "dtend": due.day + timedelta(days=1),
        "summary": summary.rstrip("."),
        "description": "\n".join(filter(None, [sentence.text, _own_note(situation), known, *urls])),
        "status": "CONFIRMED" if due.is_fixed and not is_marked(sentence) else "TENTATIVE",
        "categories": ["fixed" if due.is_fixed else "due by"],
        "transp": "TRANSPARENT",  # the reader is not busy that day
    }
    event = Event()
    for key, value in fields.items():
        event.add(key, value)
    return event


def _title(followed: Sequence[FollowedCountry]) -> str:
    if len(followed) > MAX_NAMED:
        return phrase("feed-title", places=phrase("timeline-countries", number=len(followed)))
    return phrase("feed-title", places=join(country.name for country in followed))


def _id(*parts: object) -> UUID:
    return uuid5(NAMESPACE_URL, ":".join(map(str, ("formateur", *parts))))


def _noon(day: date) -> datetime:
    """Return the hour at which it is that day almost everywhere."""
    return datetime.combine(day, time(12), UTC)
