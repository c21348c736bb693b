"""The inbox: the one screen that brings countries up to date. It is the whole desk's.

An answer or a report opens the form for its event, filled in as far as is known. That is only a
draft: nothing is saved until an editor has seen its effect, and keeps it.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cached_property

from formateur.editing.change_log import read_history
from formateur.editing.elections import complete_election
from formateur.editing.form_values import as_form
from formateur.editing.typed_events import FreeSentence, RecordEvent, TypedEvent
from formateur.editing.undo import requested_change
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.importers.contact import read_contact
from formateur.news.text import sentence_spans
from formateur.record.catalog.library import library_polities, polity_id_of, user_record
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.document.messages import format_day, phrase
from formateur.report.document.sections import Quotation
from formateur.report.listings.stale import passed_dates
from formateur.report.listings.todo import (
    InboxItem,
    Todo,
    describe_attention,
    first_questions,
    inbox_items,
    todo_list,
)
from formateur.spelling import fold_text
from formateur.storage.briefings import SavedBriefing, last_issue, read_briefing
from formateur.storage.lookup import find_in_library
from formateur.syntax.normalization import extract_date
from formateur.syntax.parser import add_people, build_event, parse_free_text
from formateur.web.render import render, templates
from formateur.web.server.request_models import INBOX, InboxQuery, with_query

ELECTION_FORMS = {"election": "election", "upper house election": "upper_house"}
COUNTING = timedelta(days=14)  # within which a report is taken to be of that election
RECENT = timedelta(days=183)
MAX_SHOWN = 100  # reports, and dismissed items


@dataclass(frozen=True)
class InboxScreen:
    """The inbox for the countries of a ``query``; ``problems`` say what was just not saved."""

    query: InboxQuery
    today: date
    may_write: bool
    problems: Sequence[str] = ()

    @cached_property
    def briefing(self) -> SavedBriefing | None:
        """The briefing whose countries it shows, if it shows one's."""
        return read_briefing(self.query.briefing) if self.query.briefing else None

    @property
    def is_whole_world(self) -> bool:
        """True if no countries were chosen."""
        return not (self.query.briefing or self.query.place)

    @cached_property
    def todos(self) -> list[Todo]:
        """What each of its countries lacks."""
        if self.is_whole_world:
            todos = todo_list(library_polities(), self.today)
            return sorted(todos, key=lambda todo: fold_text(todo.name))
        countries = self.briefing.countries if self.briefing else ()
        return todo_list([*countries, *library_ids(self.query.place)], self.today)

    @cached_property
    def saved(self) -> dict[str, list[str]]:
        """What the editor has just saved, with the names of the countries for which they did."""
        saved: dict[str, list[str]] = {}
        if not (self.query.saved and self.may_write):
            return saved
        for todo in self.todos:
            with suppress(FormateurError, OSError):  # the country's page says what is wrong
                if change := requested_change(FileDraft.open(todo.place), self.query.saved):
                    text = " ".join(event.text for event in change.added)
                    saved.setdefault(text, []).append(todo.name)
        return saved

    def check_of(self, todo: Todo) -> str | None:
        """Return the id of the change that has marked a country as checked; None if none has."""
        for change in read_history(user_record(todo.place)):
            checked = [event.day for event in change.added if "complete" in event.data]
            if change.is_saved and self.today in checked:
                return change.id
        return None

    def short(self, day: date) -> str:
        """Return a recent ``day`` without its year, also in January."""
        return format_day(day, day if self.today - day <= RECENT else None)

    def form_address(self, place: str, **parameters: str) -> str:
        """Return the address of a form for a ``place``, from which saving leads back here."""
        return with_query(f"{place}.html", **parameters, back=self.query.address) + "#server-add"

    def html(self) -> str:
        """Render it; raise `FormateurError` at an unknown country or briefing."""
        items = [(todo, item) for todo in self.todos for item in todo.items]
        items.sort(key=lambda pair: (not pair[1].is_undated, pair[1].day), reverse=True)
        issue = last_issue(self.query.briefing) if self.briefing else None
        templates().globals.update(url=None)  # it is on no public site
        return render(
            "inbox.html.j2",
            in_site=True,
            is_served=True,
            here=INBOX,
            title=self.briefing.title if self.briefing else "Inbox",
            description=phrase("stale-attention", **describe_attention(self.todos)),
            screen=self,
            last_sent=issue.day if issue else None,
            asking=first_questions(self.todos),
            reports=[(todo, item) for todo, item in items if item.report and not item.dismissed],
            quiet=[todo for todo in self.todos if not (todo.is_waiting or todo.is_checked)],
            current=[todo for todo in self.todos if todo.is_current],
            dismissed=[(todo, item) for todo, item in items if item.dismissed],
            starts_update=not self.is_whole_world and valid_contact() is not None,
            max_shown=MAX_SHOWN,
        )


def library_ids(places: Iterable[str]) -> list[str]:
    """Return the id of each of some ``places``; raise `FormateurError` at an unknown one."""
    return list(dict.fromkeys(polity_id_of(find_in_library(place)[0]) for place in places))


def valid_contact() -> str | None:
    """Like `read_contact`, but one without an address is asked for again."""
    try:
        return read_contact()
    except FormateurError:
        return None


def find_item(polity: Polity, item_id: str, today: date) -> InboxItem | None:
    """Return the item with an id; None if it has been entered, or never was there."""
    return next((item for item in inbox_items(polity, today) if item.id == item_id), None)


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
