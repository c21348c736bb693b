"""The inbox: news reports that may be newer than a polity's record, and what editors dismissed.

A report is somebody else's text, and no fact. It is kept in the user's folder, in one JSON file for
each polity, and nothing that builds a record, an archive or a static site reads those files.
"""

import datetime as dt
import warnings
from collections.abc import Callable, Sequence
from hashlib import sha256

from pydantic import BaseModel, Field, ValidationError

from formateur.errors import BrokenFileWarning, FormateurError
from formateur.record.catalog.library import library_polities, user_inbox_file
from formateur.record.events import CompleteRecord
from formateur.record.model.event import Authorship
from formateur.record.polity import Polity
from formateur.storage.formats.atomic_write import save_with_folders


class NewsReport(BaseModel, frozen=True, defer_build=True):
    """An item of a news feed.

    Attributes
    ----------
    id
        Stays the same when the feed rewrites the item.
    day, is_dated
        The day of its publication or, if it is undated, that on which it was fetched.
    url, publisher
        The article that it stands for.
    via, via_url
        Where the ``text`` was read, if not in the publisher's own feed.
    """

    id: str
    day: dt.date
    text: str
    url: str = Field(pattern=r"(?i)^https?://")
    publisher: str
    via: str | None = None
    via_url: str | None = Field(None, pattern=r"(?i)^https?://")
    is_dated: bool = True


class Inbox(BaseModel, defer_build=True):
    """A polity's reports in the order of their arrival, and who dismissed which item, by its id."""

    reports: list[NewsReport] = []
    dismissed: dict[str, Authorship] = {}


def item_id(*parts: object) -> str:
    """Return an id for an item of the inbox, from the ``parts`` that tell it from the others.

    Examples
    --------
    >>> item_id("2026-11-29", "election")
    '19b44144d901'
    """
    return sha256(" ".join(map(str, parts)).encode()).hexdigest()[:12]


def read_inbox(polity_id: str) -> Inbox:
    """Return a polity's inbox; if its file is damaged, warn and return an empty one."""
    try:
        return _read(polity_id)
    except FormateurError as error:
        warnings.warn(str(error), BrokenFileWarning, stacklevel=2)
        return Inbox()


def _read(polity_id: str) -> Inbox:
    path = user_inbox_file(polity_id)
    try:
        return Inbox.model_validate_json(path.read_bytes())
    except FileNotFoundError:
        return Inbox()
    except OSError, ValidationError:
        raise FormateurError(
            f"the news reports in {path} cannot be read; delete that file, and fetch them again "
            "with: formateur update --from news"
        ) from None


def polities_with_inbox() -> list[str]:
    """Return the ids of the polities for which a report or a dismissal is kept."""
    return [name for name in library_polities() if user_inbox_file(name).is_file()]


def complete_until(polity: Polity, day: dt.date = dt.date.max) -> dt.date:
    """Return up to when sources were read, by the library or a user who said so by a ``day``."""
    vouched = [entry.day for entry in polity.added if isinstance(entry.what, CompleteRecord)]
    return max([min(polity.file.as_of, day), *(item for item in vouched if item <= day)])


def newer_reports(polity: Polity) -> list[NewsReport]:
    """Return the reports since `complete_until` that await an editor, the newest first.

    A report leaves when it is dismissed, or when an added event cites its address. Undated
    reports come last.

    Examples
    --------
    >>> import formateur as fm
    >>> newer_reports(fm.load("Spain"))
    []
    """
    if not polity.is_in_library:
        return []
    inbox, last_day, cited = read_inbox(polity.id), complete_until(polity), _cited_addresses(polity)
    waiting = []
    for report in reversed(inbox.reports):
        # Somebody who checked in the morning has not vouched for the afternoon's news.
        is_newer = report.day >= last_day and report.day > polity.file.as_of
        if is_newer and report.id not in inbox.dismissed and report.url not in cited:
            waiting.append(report)
    return sorted(waiting, key=lambda report: (report.is_dated, report.day), reverse=True)


def _cited_addresses(polity: Polity) -> set[str | None]:
    addresses: set[str | None] = set()
    for entry in polity.added:
        sources = polity.period_on(entry.day).sources
        addresses.update(sources[key].url for key in entry.event.sources if key in sources)
    return addresses


def add_reports(polity_id: str, fetched: Sequence[NewsReport]) -> list[NewsReport]:
    """Keep the ``fetched`` reports that a polity's inbox lacks, and return those.

    A feed may rewrite an item. So if a kept report's text is no longer there, and another has its
    address and its ``via_url``, that one takes its place and its id. A dismissed report thus stays
    dismissed. An undated one likewise gets the date that its feed adds.

    Raises
    ------
    FormateurError
        If the file of the inbox is damaged; it is then left as it is.
    """
    added: list[NewsReport] = []
    fetched_texts = {report.text for report in fetched}
    dated = {(report.text, report.url): report for report in fetched if report.is_dated}

    def merge(inbox: Inbox) -> None:
        for index, report in enumerate(inbox.reports):
            if not report.is_dated and (later := dated.get((report.text, report.url))):
                inbox.reports[index] = later.model_copy(update={"id": report.id})
        known = {(report.text, report.url) for report in inbox.reports}
        known_that_day = {(report.text, report.day) for report in inbox.reports}
        outdated = {}
        for index, report in enumerate(inbox.reports):
            if report.text not in fetched_texts:
                outdated[report.url, report.via_url] = index
        for report in fetched:
            if (report.text, report.url) in known or (report.text, report.day) in known_that_day:
                continue
            known.add((report.text, report.url))
            known_that_day.add((report.text, report.day))
            if (report.url, report.via_url) in outdated:
                index = outdated.pop((report.url, report.via_url))
                inbox.reports[index] = report.model_copy(update={"id": inbox.reports[index].id})
            else:
                inbox.reports.append(report)
                added.append(report)

    _change(polity_id, merge)
    return added


def replace_links(polity_id: str, new_link: Callable[[str], str]) -> None:
    """Give each report of a polity the ``new_link`` for its own; errors as for `add_reports`."""

    def replace_all(inbox: Inbox) -> None:
        for index, report in enumerate(inbox.reports):
            inbox.reports[index] = report.model_copy(update={"url": new_link(report.url)})

    if any(new_link(report.url) != report.url for report in _read(polity_id).reports):
        _change(polity_id, replace_all)


def dismiss(polity_id: str, item: str, by: Authorship) -> None:
    """Take the ``item`` with an id out of a polity's inbox, with the errors of `add_reports`."""
    _change(polity_id, lambda inbox: inbox.dismissed.setdefault(item, by))


def restore(polity_id: str, item: str) -> None:
    """Put a dismissed ``item`` back into a polity's inbox, with the errors of `add_reports`."""
    _change(polity_id, lambda inbox: inbox.dismissed.pop(item, None))


def _change(polity_id: str, change: Callable[[Inbox], object]) -> None:
    """Read an inbox, ``change`` it and write it under its lock: timer and editors share it."""

    def changed_text() -> str:
        inbox = _read(polity_id)
        change(inbox)
        return inbox.model_dump_json(indent=1, exclude_none=True) + "\n"

    save_with_folders(user_inbox_file(polity_id), changed_text)
