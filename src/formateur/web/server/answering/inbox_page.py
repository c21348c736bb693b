"""The inbox: newer reports, and dates that have passed without an outcome. It is the whole desk's.

An item opens the form for its event, filled in as far as the reader of sentences can. That is only
a draft: nothing is saved until an editor has seen its effect, and keeps it.
"""

from collections.abc import Iterator
from contextlib import suppress
from datetime import date, timedelta
from typing import NamedTuple

from formateur.editing.elections import complete_election
from formateur.editing.form_values import as_form
from formateur.editing.typed_events import FreeSentence, RecordEvent, TypedEvent
from formateur.errors import FormateurError
from formateur.news.text import sentence_spans
from formateur.record.catalog.library import library_polities
from formateur.record.model.event import Authorship
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.document.messages import as_heading
from formateur.report.document.sections import Quotation
from formateur.report.listings.newer_reports import quote
from formateur.report.listings.stale import PassedDate, may_be_overdue, passed_dates
from formateur.storage.files import load_or_library
from formateur.storage.inbox import complete_until, newer_reports, polities_with_inbox, read_inbox
from formateur.syntax.normalization import extract_date
from formateur.syntax.parser import add_people, build_event, parse_free_text
from formateur.web.render import render, templates

INBOX_PAGE = "inbox"
ELECTION_FORMS = {"election": "election", "upper house election": "upper_house"}
COUNTING = timedelta(days=14)  # within which a report is taken to be of that election
MAX_SHOWN = 100  # of each kind of item


class InboxItem(NamedTuple):
    """A ``report`` or a ``passed`` date of the polity with the id ``place``, and its ``name``."""

    place: str
    name: str
    id: str
    day: date
    report: Quotation | None = None
    passed: PassedDate | None = None
    dismissed: Authorship | None = None

    @property
    def is_undated(self) -> bool:
        """True for a report whose ``day`` is only that on which it was fetched."""
        return self.report is not None and self.report.date is None


def inbox_items(polity: Polity, today: date) -> Iterator[InboxItem]:
    """Yield a polity's items that await an editor, and those that one has dismissed.

    Examples
    --------
    >>> import formateur as fm
    >>> [item.passed.kind for item in inbox_items(fm.load("Germany"), date(2030, 1, 1))][:1]
    ['presidential election']
    """
    if not polity.is_in_library:
        return
    inbox, name = read_inbox(polity.id), as_heading(polity.name)
    reports, last_day = newer_reports(polity), complete_until(polity)
    reports += [
        item for item in inbox.reports if item.id in inbox.dismissed and item.day > last_day
    ]
    for report in reports:
        dismissed = inbox.dismissed.get(report.id)
        yield InboxItem(polity.id, name, report.id, report.day, quote(report), None, dismissed)
    for passed in passed_dates(polity.on(polity.ends), today):
        dismissed = inbox.dismissed.get(passed.id)
        yield InboxItem(polity.id, name, passed.id, passed.day, None, passed, dismissed)


def find_item(polity: Polity, item_id: str, today: date) -> InboxItem | None:
    """Return the item with an id; None if it has been entered, or never was there."""
    return next((item for item in inbox_items(polity, today) if item.id == item_id), None)


def inbox_page(today: date, *, may_write: bool) -> str:
    """Render the inbox of all polities, the newest items first."""
    with_file, items = polities_with_inbox(), list[InboxItem]()
    for polity_id in library_polities():
        if polity_id in with_file or may_be_overdue(polity_id, today):
            items += inbox_items(load_or_library(polity_id), today)
    items.sort(key=lambda item: (not item.is_undated, item.day), reverse=True)
    waiting = [item for item in items if not item.dismissed]
    templates().globals.update(url=None)  # it is on no public site
    return render(
        "inbox.html.j2",
        in_site=True,
        is_served=True,
        here=f"{INBOX_PAGE}.html",
        title="Inbox",
        description="Reports that are newer than the record, and dates that have passed.",
        reports=[item for item in waiting if item.report],
        dates=[item for item in waiting if item.passed],
        dismissed=[item for item in items if item.dismissed],
        max_shown=MAX_SHOWN,
        may_write=may_write,
    )


def recent_polling_day(form: str, situation: Situation, reported: date) -> date | None:
    """Return the day of the election whose result a ``form`` takes, if that is just past.

    A result is ``reported`` on a later day, and would otherwise be dated so.
    """
    for passed in passed_dates(situation, reported):
        if ELECTION_FORMS.get(passed.kind) == form and reported - passed.day <= COUNTING:
            return passed.day
    return None


def read_report(
    report: Quotation, reported: date, polity: Polity
) -> tuple[date, TypedEvent] | None:
    """Return the day and the event that the reader of sentences finds in a ``report``, or None."""
    whole = report.quoted_text
    sentences = [whole[start:end].strip() for start, end in sentence_spans(whole, set())]
    for text in dict.fromkeys((whole, *sentences)):
        with suppress(FormateurError):
            day, sentence = extract_date(text, reported)
            situation = polity.period_on(day).open_until(day).on(day, known=date.max)
            return day, _as_typed(sentence, situation)
    return None


def _as_typed(sentence: str, situation: Situation) -> TypedEvent:
    """Return a ``sentence`` as the event of a form, if one holds all that was read in it."""
    parsed = complete_election(parse_free_text(sentence, situation), situation)
    if len(parsed.events) == 1 and not parsed.parties and "assume" not in parsed.events[0]:
        event = build_event(parsed.events[0], situation.day).what
        typed = as_form(event, add_people(situation, parsed.people))
        if not isinstance(typed, RecordEvent):
            return typed
    return FreeSentence(kind="sentence", text=sentence)
