"""The items of Wikipedia's Current events, and of RSS and Atom feeds.

Current events has a page for each day, such as "Portal:Current events/2024 July 2". It is a nested
list: an item ends with links to its sources, and the bullets above it are its topics::

    *[[2023–2024 Dutch cabinet formation]]
    **The [[Schoof cabinet]] is installed. [https://example.org/report (BBC News)]
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from io import BytesIO
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from bs4 import BeautifulSoup

from formateur.editing.importers import printable
from formateur.editing.importers.http import get_bytes, get_json, unexpected_answer
from formateur.editing.importers.wiki_markup import visible_text
from formateur.errors import FormateurError
from formateur.extras import requires_extra
from formateur.formatting import count
from formateur.storage.inbox import NewsReport, item_id
from formateur.voting.scalars import WEB_URL

with requires_extra("update"):
    import feedparser
    import mwparserfromhell

SITE = "https://en.wikipedia.org"
SERVICE = f"{SITE}/w/api.php"
CURRENT_EVENTS = "Wikipedia's Current events"
PAGES_PER_REQUEST = 20
UNWRITTEN_DAYS = 2  # the latest, for which no page or an empty one is no fault
MAX_FEED_BYTES, MAX_PAGE_CHARACTERS, MAX_LINE = 5_000_000, 200_000, 3_000
MAX_TEXT, MAX_PUBLISHER, MAX_URL = 500, 80, 2_000  # characters that are kept
DAY_TEMPLATE = re.compile(r"\{\{\s*Current events( header)?\s*\|", re.IGNORECASE)
COMMENT = re.compile(r"<!--.*?(?:-->|\Z)", re.DOTALL)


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


def _is_address(url: str) -> bool:
    return len(url) <= MAX_URL and url.isprintable() and bool(WEB_URL.fullmatch(url))


def _item(day: date, text: str, url: str, publisher: str, **via: str) -> NewsReport:
    text = _shorten(text, MAX_TEXT)
    name = _shorten(publisher, MAX_PUBLISHER)
    return NewsReport(id=item_id(day, text), day=day, text=text, url=url, publisher=name, **via)


# --- Wikipedia's Current events -------------------------------------------------------------------


def page_title(day: date) -> str:
    """Return the title of a day's page.

    Examples
    --------
    >>> page_title(date(2024, 7, 2))
    'Portal:Current events/2024 July 2'
    """
    return f"Portal:Current events/{day.year} {day:%B} {day.day}"


def fetch_current_events(first: date, today: date, service: str = SERVICE) -> Fetched:
    """Read the pages from a ``first`` day until ``today`` from a MediaWiki Action API.

    A page that is missing or has an unknown layout is among the problems, and the others are read.
    """
    fetched = Fetched()
    days = [first + timedelta(days=offset) for offset in range((today - first).days + 1)]
    for start in range(0, len(days), PAGES_PER_REQUEST):
        batch = days[start : start + PAGES_PER_REQUEST]
        try:
            pages = _fetch_pages(batch, service)
        except FormateurError as error:
            fetched.problems.append(f"not read from {batch[0]} on: {_reason(error)}")
            break
        for day in batch:
            try:
                is_recent = (today - day).days < UNWRITTEN_DAYS
                fetched.items += read_day(pages.get(page_title(day)), day, may_be_empty=is_recent)
            except FormateurError as error:
                fetched.problems.append(str(error))
    return fetched


def _reason(error: Exception) -> str:
    """Return why a request failed. Other sources are still read, so something may change."""
    return (
        printable(str(error))
        .replace("; nothing is changed,", ";")
        .removesuffix("; nothing is changed")
    )


def _fetch_pages(days: Sequence[date], service: str) -> dict[str, str]:
    """Return the wikitext of those pages of some ``days`` that exist, by title."""
    query = {"action": "query", "prop": "revisions", "rvprop": "content", "rvslots": "main"}
    query |= {"titles": "|".join(map(page_title, days)), "format": "json", "formatversion": "2"}
    answer, pages = get_json(service, query), {}
    try:
        for page in answer["query"]["pages"]:
            if "revisions" in page:
                pages[page["title"]] = str(page["revisions"][0]["slots"]["main"]["content"])
    except (LookupError, TypeError):
        raise unexpected_answer(service) from None
    return pages


def read_day(wikitext: str | None, day: date, *, may_be_empty: bool = False) -> list[FeedItem]:
    r"""Return the items on the page of a day.

    Raises
    ------
    FormateurError
        If the page is not laid out as these pages are. Unless it ``may_be_empty``, also if there is
        none, or it has no item.

    Examples
    --------
    >>> page = "{{Current events|content=\n*[[Crisis]]\n**A [[b|c]]. [https://a.org/d (AP)]\n}}"
    >>> [(item.topics, item.report.text) for item in read_day(page, date(2024, 7, 2))]
    [(('Crisis',), 'A c.')]
    """
    if wikitext is None and may_be_empty:
        return []
    if wikitext is None:
        raise FormateurError(f"there is no page “{page_title(day)}”; try again later")
    lines = COMMENT.sub("", wikitext[:MAX_PAGE_CHARACTERS]).splitlines()
    items = list(_read_list(lines, day))
    is_blank = may_be_empty and not any("http" in line for line in lines)
    is_known = DAY_TEMPLATE.search(wikitext) and len(wikitext) <= MAX_PAGE_CHARACTERS
    if not is_known or not (items or is_blank):
        raise FormateurError(
            f"the layout of “{page_title(day)}” is not recognised; read {_page_address(day)} "
            "yourself, and report it if this lasts"
        )
    return items


def _page_address(day: date) -> str:
    return f"{SITE}/wiki/{page_title(day).replace(' ', '_')}"


def _read_list(lines: Sequence[str], day: date) -> Iterator[FeedItem]:
    """Yield each bullet among ``lines`` that cites a source, or is a sentence without one."""
    topics: list[str] = []
    for line in lines:
        depth = len(line) - len(line.lstrip("*:"))
        if not depth and "[http" not in line:  # a heading, or the page's frame
            continue
        code = mwparserfromhell.parse(line[depth:MAX_LINE], skip_style_tags=True)
        links = code.filter_external_links(recursive=False)
        for link in links:
            code.remove(link)
        text = visible_text(code).rstrip(" ,")
        sources = [link for link in links if _is_address(str(link.url))]
        del topics[max(depth - 1, 0) :]
        if sources and text:
            url = str(sources[0].url)
            label = visible_text(sources[0].title) if sources[0].title else ""
            publisher = label.removeprefix("(").removesuffix(")") or _host(url)
            report = _item(
                day, text, url, publisher, via=CURRENT_EVENTS, via_url=_page_address(day)
            )
            yield FeedItem(report, tuple(topics))
        elif text.endswith(".") and not str(code).rstrip().endswith("]]"):
            # The fragment tells apart the items of a day, which would otherwise share an address.
            url = f"{_page_address(day)}#{item_id(text)}"
            yield FeedItem(_item(day, text, url, CURRENT_EVENTS), tuple(topics))
        else:
            topics.append(text)


def _host(url: str) -> str:
    try:
        return (urlsplit(url).hostname or url).removeprefix("www.")
    except ValueError:  # for example, an unclosed bracket
        return url


# --- RSS and Atom ---------------------------------------------------------------------------------


def fetch_feed(source: str, today: date) -> Fetched:
    """Read the RSS or Atom feed at an address, or in a file; what fails is among the problems."""
    try:
        if source.lower().startswith(("http://", "https://")):
            content = get_bytes(source)
        else:
            with Path(source).open("rb") as file:
                content = file.read(MAX_FEED_BYTES + 1)
    except FormateurError as error:
        return Fetched(problems=[_reason(error)])
    except OSError as error:
        return Fetched(problems=[f"{error.strerror}; give an address with https://, or a file"])
    return read_feed(content, today)


def read_feed(content: bytes, today: date) -> Fetched:
    """Return the entries of a feed. One without a date, or from the future, is dated ``today``.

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
        parsed = feedparser.parse(BytesIO(content))  # as bytes, it might be taken for a file's name
    except (ValueError, OverflowError, AssertionError, RecursionError):  # it lets some through
        return Fetched(problems=["it is malformed; tell its publisher"])
    if not parsed.get("version"):
        problem = "it is no RSS or Atom feed; give the address of the feed itself, not of its site"
        return Fetched(problems=[problem])
    fetched = Fetched()
    for entry in parsed.entries:
        url, text = entry.get("link", "").strip(), _entry_text(entry)
        if text and _is_address(url):
            publisher = _plain_text(parsed.feed, "title") or _host(url)
            fetched.items.append(FeedItem(_item(_entry_day(entry, today), text, url, publisher)))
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


def _entry_day(entry: Any, today: date) -> date:
    for key in ("published_parsed", "updated_parsed"):
        if moment := dict.get(entry, key):  # feedparser's own lookup warns of a missing key
            return min(date(max(moment.tm_year, 1), moment.tm_mon, moment.tm_mday), today)
    return today
