"""The items of RSS and Atom feeds."""

import re
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from functools import partial
from io import BytesIO
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import urljoin, urlsplit

import feedparser
from bs4 import BeautifulSoup
from dateutil import parser as date_parser

from formateur.formatting import count
from formateur.importers import printable, without_password
from formateur.importers.http import Client, ServiceError
from formateur.processes import call_with_timeout
from formateur.storage.inbox import NewsReport, item_id
from formateur.voting.scalars import WEB_URL

CURRENT_EVENTS = "Wikipedia's Current events"
MAX_FEED_BYTES = 5_000_000
MAX_TEXT, MAX_PUBLISHER, MAX_URL = 500, 80, 2_000  # characters that are kept
MAX_DATE = 80  # characters
PARSE_SECONDS = 60
# Any XML entity but one for a single character can unpack a small feed to gigabytes.
TEXT_ENTITY = re.compile(rb'<!ENTITY(?!\s+\w+\s+"&#\w{1,8};"\s*>)')
WEEKDAY = re.compile(r"^\D{2,12},")  # in any language
ZONE = re.compile(r"(?i)\(.*\)|\b[a-z]+/[a-z_]+|\b(?:GMT|UTC)\b|(?<=\d)Z$|[+-]\d\d:\d\d$")


class FeedItem(NamedTuple):
    """A report, with the headings under which it stood, the widest first."""

    report: NewsReport
    topics: tuple[str, ...] = ()


@dataclass
class Fetched:
    """The items of one source, why it was not read whole, and what else its user should know."""

    items: list[FeedItem] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)


def _shorten(text: str, length: int) -> str:
    text = printable(text)
    return text if len(text) <= length else text[: length - 2].rsplit(" ", 1)[0] + " …"


def is_address(url: str) -> bool:
    """Return whether ``url`` is a web address that can be shown and stored."""
    return len(url) <= MAX_URL and url.isprintable() and bool(WEB_URL.fullmatch(url))


def make_report(day: date, text: str, url: str, publisher: str, **fields: Any) -> NewsReport:
    """Return a report with its id, and with its texts cut to length."""
    text = _shorten(text, MAX_TEXT)
    name = _shorten(publisher, MAX_PUBLISHER)
    return NewsReport(id=item_id(day, text), day=day, text=text, url=url, publisher=name, **fields)


def host_of(url: str) -> str:
    """Return the host in a ``url``, which stands in for an unknown publisher."""
    try:
        return (urlsplit(url).hostname or url).removeprefix("www.")
    except ValueError:  # for example, an unclosed bracket
        return url


def fetch_feed(source: str, client: Client, today: date) -> Fetched:
    """Read the RSS or Atom feed at an address, or in a file; what fails is among the problems."""
    try:
        if source.lower().startswith(("http://", "https://")):
            content, address = client.get(source, MAX_FEED_BYTES)
        else:
            with Path(source).open("rb") as file:
                content, address = file.read(MAX_FEED_BYTES + 1), ""
        # A megabyte of empty lines would take feedparser hours.
        return call_with_timeout(partial(read_feed, content, today, address), PARSE_SECONDS)
    except TimeoutError:
        return Fetched(
            problems=[f"it is not read after {PARSE_SECONDS} seconds; tell its publisher"]
        )
    except ServiceError as error:
        return Fetched(problems=[error.describe("this feed is left out")])
    except OSError as error:
        return Fetched(problems=[f"{error.strerror}; give an address with https://, or a file"])


def read_feed(content: bytes, today: date, address: str = "") -> Fetched:
    """Return the entries of a feed. One whose date is missing, unclear or to come is undated.

    A relative link is resolved against the feed's ``address``, or else against its site.

    Examples
    --------
    >>> read_feed(b"<html></html>", date(2024, 7, 2)).problems
    ['it is no RSS or Atom feed; give the address of the feed itself, not of its site']
    """
    if len(content) > MAX_FEED_BYTES:
        return Fetched(
            problems=[f"it has more than {MAX_FEED_BYTES // 10**6} MB; name a shorter one"]
        )
    try:
        if TEXT_ENTITY.search(feedparser.encodings.convert_to_utf8({}, content, {})):
            return Fetched(problems=["its XML entities may unpack to too much; tell its publisher"])
        parsed = feedparser.parse(BytesIO(content))  # as bytes, it might be taken for a file's name
    except (ValueError, OverflowError, AssertionError, RecursionError):  # it lets some through
        return Fetched(problems=["it is malformed; tell its publisher"])
    if not parsed.get("version"):
        problem = "it is no RSS or Atom feed; give the address of the feed itself, not of its site"
        return Fetched(problems=[problem])
    return _read_entries(parsed, today, address or parsed.feed.get("link", ""))


def _read_entries(parsed: Any, today: date, base: str) -> Fetched:
    """Return the items of a ``parsed`` feed, with their links resolved against ``base``."""
    fetched = Fetched()
    for entry in parsed.entries:
        url = _entry_url(entry, base)
        text = _entry_text(entry)
        if text and is_address(url):
            publisher = _plain_text(parsed.feed, "title") or host_of(url)
            day = _entry_day(entry, today)
            report = make_report(day or today, text, url, publisher, is_dated=day is not None)
            fetched.items.append(FeedItem(report))
    if parsed.bozo and not isinstance(
        parsed.bozo_exception, feedparser.ThingsNobodyCaresAboutButMe
    ):
        fetched.problems.append("it is malformed, so items may be missing; tell its publisher")
    if left_out := len(parsed.entries) - len(fetched.items):
        fetched.notes.append(
            f"left out for lack of a text or an address: {count(left_out, 'item')}"
        )
    language = printable(parsed.feed.get("language") or "en")[:10]
    if not language.lower().startswith("en"):
        fetched.notes.append(f"its language is {language!r}; only English items are recognised")
    return fetched


def _entry_url(entry: Any, base: str) -> str:
    """Return the link of an ``entry``, made absolute by ``base``; empty if it has none."""
    link: str = entry.get("link", "").strip()
    if not link or (entry.get("guidislink") and link == entry.get("id")):  # an id is no path
        return link
    try:
        return urljoin(without_password(base).partition("?")[0], link)  # a query may be a token
    except ValueError:
        return ""


def _plain_text(element: Any, key: str) -> str:
    """Return the text under a ``key`` of a feed or an entry, without markup."""
    text = element.get(key) or ""
    if element.get(f"{key}_detail", {}).get("type") == "text/plain":
        return printable(text)
    return printable(BeautifulSoup(f"<div>{text}</div>", "html.parser").get_text(" "))


def _entry_text(entry: Any) -> str:
    """Return the headline of an ``entry``, and after it the summary unless that repeats it."""
    title, summary = _plain_text(entry, "title"), _plain_text(entry, "summary")
    if not title or not summary or summary.startswith(title.rsplit(" - ", 1)[0]):
        return title or summary
    return f"{title} {summary}" if title.endswith((".", "?", "!")) else f"{title}. {summary}"


def _entry_day(entry: Any, today: date) -> date | None:
    """Return the day of an ``entry``; None if it has no possible one."""
    # feedparser's own lookup warns of a missing key, and its own dates fill in what is missing.
    day = parse_feed_date(dict.get(entry, "published") or dict.get(entry, "updated") or "")
    if day is None or day > today + timedelta(days=1):
        return None
    return min(day, today)  # its publisher's tomorrow may have begun


def parse_feed_date(text: str) -> date | None:
    """Return the day that a feed states; None if a part is missing, or it can be read in two ways.

    Examples
    --------
    >>> [parse_feed_date(text) for text in ("Sep 23, 2024", "September 2024", "3/4/2024")]
    [datetime.date(2024, 9, 23), None, None]
    """
    text = ZONE.sub("", WEEKDAY.sub("", text.strip()[:MAX_DATE])).strip()
    if re.match(r"\d\d?[-./]\d\d?[-./]\d\d\b", text):  # either end may be the year
        return None
    is_iso = text[:4].isdecimal()
    try:
        # Two readings with other defaults and another order agree only if neither has guessed.
        one = date_parser.parse(text, default=datetime.min, ignoretz=True)  # noqa: DTZ901
        other = date_parser.parse(text, default=datetime.max, ignoretz=True, dayfirst=not is_iso)  # noqa: DTZ901
    except (ValueError, ArithmeticError):
        return None
    day: date = one.date()
    return day if day == other.date() else None
