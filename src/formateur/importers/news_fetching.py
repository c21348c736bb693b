"""Fill the inbox from Wikipedia's Current events and from feeds.

On 31 December, with a record that ends on 12 April, the first request is for the 50 newest days.
Their reports go into the inbox before the next 50 days are asked for. What was found on a day is
cached once its page has settled, so the next run asks only for two weeks and for what is left.
"""

import os
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import cached_property, partial

from formateur.errors import FormateurError
from formateur.formatting import count, format_date, join_list, printable
from formateur.importers import current_events
from formateur.importers.feed_address import FeedAddress
from formateur.importers.http import Client, ServiceError
from formateur.importers.mediawiki import MAX_TITLES, Wiki, wikipedia_api
from formateur.importers.news_feeds import CURRENT_EVENTS, MAX_FEED_BYTES, FeedItem, fetch_feed
from formateur.importers.parsing import Limits, ParseError
from formateur.news.triage import load_triage, polity_of_news
from formateur.record.catalog.cache import read_download, store_download
from formateur.record.catalog.library import LIBRARY, POLITY_FILE, read_data
from formateur.storage.inbox import NewsReport, add_reports
from formateur.storage.old_files import forget_feed_key
from formateur.version import __version__

UNWRITTEN_DAYS = 2  # the latest, for which no page or an empty one is no fault
UNSETTLED_DAYS = 14  # for which a day's page may still gain items
MAX_FAULTS = 3  # pages that are named; a new layout would affect hundreds
ITEM_SECONDS = 0.02  # for finding an item's polity; a real one takes a tenth of that
LOADING_LIMITS = Limits(seconds=600, result_bytes=1000)  # without a cache, it replays every polity
Flagged = list[tuple[str, NewsReport]]  # each report with the id of its polity


@dataclass
class NewsFetch:
    """One run for some polities. A source that fails is among the ``problems``.

    Attributes
    ----------
    added
        The reports that are new in the inbox, each with the id of its polity.
    days, cached_days
        The days of Current events that this run has read, and how many an earlier one had.
    feeds, items
        How many it has read.
    """

    polity_ids: Sequence[str]
    client: Client
    today: date
    added: Flagged = field(default_factory=list)
    days: list[date] = field(default_factory=list)
    cached_days: int = 0
    feeds: int = 0
    items: int = 0
    problems: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    _page_faults: list[str] = field(default_factory=list)

    def read(self, feeds: Sequence[str] = (), mirror: str | None = None) -> None:
        """Read Current events, then the ``feeds`` or else those in ``FORMATEUR_FEEDS``."""
        self._read_current_events(Wiki(self.client, wikipedia_api(mirror)))
        for name, address in name_feeds(feeds or os.environ.get("FORMATEUR_FEEDS", "").split()):
            self.client.progress(f"reading {name} …")
            forget_feed_key(address.without_key)
            fetched = fetch_feed(address, self.client, self.today)
            try:
                self._keep(self._flag(fetched.items))
            except ParseError as error:
                fetched.problems.append(f"{error}; this feed is left out; tell its publisher")
                fetched.items = []
            self.problems += [f"{name}: {problem}" for problem in fetched.problems]
            self.notes += [f"{name}: {note}" for note in fetched.notes]
            if fetched.items or not fetched.problems:
                self.feeds += 1

    def summary(self) -> str:
        """Say what was read and what it gave; empty if nothing could be read."""
        sources = []
        if self.days:
            newest = format_date(max(self.days))
            sources.append(f"{count(len(self.days), 'day')} of {CURRENT_EVENTS} up to {newest}")
        if self.feeds:
            sources.append(count(self.feeds, "feed"))
        if not sources:
            return "" if self.problems else "No day after the record has any news yet."
        read = f"Read {count(self.items, 'item')} from {join_list(sources)}"
        earlier = (
            f" {count(self.cached_days, 'day')} had been read before." if self.cached_days else ""
        )
        return f"{read}; new in the inbox: {len(self.added)}.{earlier}"

    @cached_property
    def _record_ends(self) -> dict[str, date]:
        ends = {}
        for polity_id in self.polity_ids:
            header = read_data(LIBRARY / polity_id / POLITY_FILE, before="parties")
            ends[polity_id] = date.fromisoformat(header["as_of"])
        return ends

    def _read_current_events(self, wiki: Wiki) -> None:
        unread = self._use_cached_days(wiki)
        try:
            while unread:
                self._read_days(unread[:MAX_TITLES], wiki)
                del unread[:MAX_TITLES]
        except ServiceError as error:
            left = f"{count(len(unread), 'day')} up to {format_date(unread[0])}"
            kept = "the newer days are kept, and " if self.days else ""
            problem = error.describe(f"{kept}the next run asks for the missing {left}")
            self.problems.append(f"{CURRENT_EVENTS}: {problem}")
        self.problems += [f"{CURRENT_EVENTS}: {fault}" for fault in self._page_faults[:MAX_FAULTS]]
        if more := self._page_faults[MAX_FAULTS:]:
            left = count(len(more), "earlier day")
            self.problems.append(f"{CURRENT_EVENTS}: likewise {left}; the next run asks again")

    def _use_cached_days(self, wiki: Wiki) -> list[date]:
        """Keep what earlier runs found; return the other days since the record, newest first."""
        unread = []
        flagged: Flagged = []
        for age in range((self.today - min(self._record_ends.values())).days):
            day = self.today - timedelta(days=age)
            stored = read_download(f"{wiki.service} {day}", __version__)
            if stored is None:
                unread.append(day)
                continue
            self.cached_days += 1
            flagged += [(name, NewsReport.model_validate(data)) for name, data in stored]
        self._keep(flagged)
        return unread

    def _read_days(self, days: Sequence[date], wiki: Wiki) -> None:
        span = f"{format_date(days[-1])} to {format_date(days[0])}"
        self.client.progress(f"asking {wiki.service} for the news of {span} …")
        titles = [current_events.page_title(day) for day in days]
        pages = wiki.page_texts(titles, current_events.MAX_PAGE_CHARACTERS + 1)
        for day, title in zip(days, titles, strict=True):
            age = (self.today - day).days
            read = partial(
                current_events.read_day, pages.get(title), day, may_be_empty=age < UNWRITTEN_DAYS
            )
            try:
                items = self.client.parser.run(read, current_events.DAY_LIMITS)
                flagged = self._flag(items)
            except ParseError as error:
                remedy = f"read {current_events.page_address(day)} yourself"
                self.problems.append(f"{CURRENT_EVENTS}: “{title}” is skipped: {error}; {remedy}")
                continue
            except FormateurError as error:
                self._page_faults.append(str(error))
                continue
            self._keep(flagged)
            if items:
                self.days.append(day)
            if age >= UNSETTLED_DAYS:
                stored = [(name, report.model_dump()) for name, report in flagged]
                store_download(f"{wiki.service} {day}", __version__, stored)

    def _flag(self, items: Sequence[FeedItem]) -> Flagged:
        """Count some ``items``, and return those that bear on any government.

        Raises
        ------
        ParseError
            If that takes far longer than for any real text.
        """
        if not items:
            return []
        self.client.parser.run(load_triage, LOADING_LIMITS)  # which the items must not pay for
        limits = Limits(3 + ITEM_SECONDS * len(items), MAX_FEED_BYTES)
        flagged = self.client.parser.run(partial(_flag_items, items), limits)
        self.items += len(items)
        return flagged

    def _keep(self, flagged: Flagged) -> None:
        """Put those ``flagged`` reports into the inbox that are newer than their record."""
        by_polity = defaultdict(list)
        for polity_id, report in flagged:
            if report.day > self._record_ends.get(polity_id, date.max):
                by_polity[polity_id].append(report)
        for polity_id, reports in by_polity.items():
            try:
                self.added += [(polity_id, new) for new in add_reports(polity_id, reports)]
            except FormateurError as error:
                if str(error) not in self.problems:
                    self.problems.append(str(error))


def _flag_items(items: Sequence[FeedItem]) -> Flagged:
    flagged = []
    for report, topics in items:
        if polity_id := polity_of_news(report.text, report.day, topics):
            flagged.append((polity_id, report))
    return flagged


def name_feeds(feeds: Sequence[str]) -> list[tuple[str, FeedAddress]]:
    """Return each of some addresses or files once, with what messages call it.

    Examples
    --------
    >>> feeds = ["https://a.org/KEY", "https://b.org/1", "https://b.org/2", "KEY"]
    >>> [name for name, _ in name_feeds(feeds)]
    ['a.org', 'b.org (feed 2)', 'b.org (feed 3)', 'feed 4']
    """
    addresses = [FeedAddress(feed) for feed in dict.fromkeys(feeds)]
    hosts = [address.host for address in addresses]
    named = []
    for number, address in enumerate(addresses, 1):
        if os.path.isfile(address.url):  # noqa: PTH113 - a Path raises for too long a name
            name = printable(address.url)
        elif not address.host:
            name = f"feed {number}"
        elif hosts.count(address.host) > 1:
            name = f"{address.host} (feed {number})"
        else:
            name = address.host
        named.append((name, address))
    return named
