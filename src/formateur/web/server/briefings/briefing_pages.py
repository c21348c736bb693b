"""The pages of briefings: their list, the settings, ratings and comments, and the issue to send."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from http import HTTPStatus
from typing import NamedTuple
from urllib.parse import urlencode

from formateur.editing.briefing_edits import (
    BriefingConflictError,
    briefing_history,
)
from formateur.editing.change_log import checksum
from formateur.errors import RecordError
from formateur.record.catalog.countries import name_polities
from formateur.record.catalog.library import library_polities
from formateur.report.briefing.briefing_report import BriefingDraft
from formateur.report.briefing.overview import describe_change
from formateur.report.document.messages import as_heading
from formateur.spelling import fold_text
from formateur.storage import briefings
from formateur.storage.briefings import Issue, SavedBriefing
from formateur.web.addresses import feed_address
from formateur.web.render import render, templates
from formateur.web.server.answering.tools import describe_error
from formateur.web.server.answering.views import describe_problems
from formateur.web.server.briefings.briefing_forms import TypedForm
from formateur.web.server.replies import Reply

MAX_CHANGES, MAX_ISSUES = 30, 60  # that a page lists
SPARE_DATES = 2  # empty rows


class ListedBriefing(NamedTuple):
    """A row of the list; one whose file is damaged has only its ``name`` and the ``fault``."""

    name: str
    briefing: SavedBriefing | None = None
    last_sent: date | None = None
    fault: str = ""


@dataclass(frozen=True)
class RefusedForm:
    """A ``form`` that was not saved for an ``error``; it is shown again with all its text."""

    form: TypedForm
    error: Exception

    @property
    def status(self) -> HTTPStatus:
        """That of the page."""
        is_conflict = isinstance(self.error, BriefingConflictError)
        return HTTPStatus.CONFLICT if is_conflict else HTTPStatus.UNPROCESSABLE_ENTITY

    @property
    def message(self) -> str:
        """What is wrong."""
        if isinstance(self.error, RecordError):
            return " ".join(describe_problems(self.error))
        return describe_error(self.error)

    @property
    def conflicts(self) -> list[str]:
        """What a colleague has saved in the fields that this form has changed too."""
        if not isinstance(self.error, BriefingConflictError):
            return []
        saved = []
        for key, *place in self.error.fields:
            value = getattr(self.error.current, key)
            if place:
                value = getattr(value.get(place[0]), "text", value.get(place[0]))
            saved.append(", ".join(value) if isinstance(value, tuple) else str(value or "nothing"))
        return saved

    @property
    def seen(self) -> SavedBriefing:
        """The briefing as its editor has now seen it, so that saving again overrules a conflict."""
        seen = self.form.seen
        if not isinstance(self.error, BriefingConflictError):
            return seen
        values = seen.model_dump()
        current = self.error.current.model_dump()
        for key, *place in self.error.fields:
            if place:
                values[key][place[0]] = current[key].get(place[0])
            else:
                values[key] = current[key]
        return SavedBriefing.model_validate(values)


def address_of(page: str, name: str) -> str:
    """Return the address of a briefing's ``page``, such as ``briefing-issue``."""
    return f"{page}.html?{urlencode({'briefing' if page == 'inbox' else 'name': name})}"


def digest_of_issue(draft: BriefingDraft) -> str:
    """Return what tells a ``draft`` from any other that would be stored or printed otherwise."""
    checked = [str(part.known_to) for part in draft.parts]
    return checksum(f"{draft.issue().model_dump_json()}{draft.briefing.model_dump_json()}{checked}")


def list_page(*, may_write: bool) -> Reply:
    """Render the list of all briefings."""
    rows = []
    for name in briefings.briefing_names():
        try:
            files = briefings.issue_files(name)
            sent = date.fromisoformat(files[-1].name[:10]) if files else None
            rows.append(ListedBriefing(name, briefings.read_briefing(name), sent))
        except RecordError as error:
            rows.append(ListedBriefing(name, fault=" ".join(describe_problems(error))))
    return _page("briefings", "Briefings", rows=rows, may_write=may_write)


def settings_page(
    name: str, briefing: SavedBriefing | None, places: Sequence[str], refused: RefusedForm | None
) -> Reply:
    """Render the form for a ``briefing``, or for a new one on some ``places``."""
    shown = briefing or SavedBriefing.model_construct(countries=tuple(places))
    values = {
        "title": [shown.title],
        "subtitle": [shown.subtitle or ""],
        "since": [str(shown.since or "")],
        "rating_name": [shown.rating_name],
        "scale": [", ".join(shown.scale)],
        "place": shown.countries,
    }
    return _page(
        "briefing-settings",
        f"{briefing.title}: settings" if briefing else "Make a briefing",
        refused,
        name=name,
        briefing=briefing,
        form=refused.form if refused else TypedForm(values),
        has_issue=bool(name and briefings.issue_files(name)),
        may_write=True,
    )


def notes_page(
    name: str,
    briefing: SavedBriefing,
    last: Issue | None,
    today: date,
    draft: BriefingDraft | None,
    refused: RefusedForm | None = None,
) -> Reply:
    """Render the form for ratings, comments and dates; with a ``draft``, beside each one's news."""
    values: dict[str, list[str]] = {"date-day": [], "date-country": [], "date-text": []}
    offered = {}
    for place in briefing.countries:
        values[f"rating-{place}"] = [briefing.rating_of(place) or ""]
        comment = briefing.comments.get(place)
        if comment and last and last.has_printed(place, comment):
            offered[place] = comment
        elif comment:
            values[f"comment-{place}"] = [comment.text]
    for item in briefing.dates:
        if item.date >= today:
            values["date-day"].append(str(item.date))
            values["date-country"].append(item.country or "")
            values["date-text"].append(item.text)
    form = refused.form if refused else TypedForm(values)
    parts = {part.id: part for part in draft.ranked} if draft else {}
    return _page(
        "briefing-notes",
        f"{briefing.title}: ratings and comments",
        refused,
        name=name,
        briefing=briefing,
        last=last,
        today=today,
        form=form,
        places=sorted(briefing.countries, key=[*parts, *briefing.countries].index),
        parts=parts,
        changes={key: describe_change(part, today).strip() for key, part in parts.items()},
        offered=offered,
        date_rows=form.date_rows + [("", "", "")] * SPARE_DATES,
        may_write=True,
    )


def issue_page(name: str, draft: BriefingDraft, *, may_write: bool) -> Reply:
    """Render today's issue, the ways to send it, the earlier ones, and who changed what."""
    files = briefings.issue_files(name)
    latest = briefings.read_issue(files[-1]) if files else None
    sent = latest if latest and latest.day == draft.day else None
    query = urlencode({"name": name})
    feeds = {}
    for kind in ("atom", "ics"):
        address = feed_address(f"follow-briefing.{kind}")
        feeds[kind] = f"{address}{'&' if '?' in address else '?'}{query}"
    return _page(
        "briefing-issue",
        f"{draft.briefing.title}: send it",
        name=name,
        briefing=draft.briefing,
        last=draft.last,
        today=draft.day,
        parts=draft.ranked,
        digest=digest_of_issue(draft),
        sent=sent and sent.sent,
        has_changed=sent is not None and sent.model_copy(update={"sent": None}) != draft.issue(),
        issues=[path.stem for path in reversed(files[-MAX_ISSUES:])],
        history=briefing_history(name)[:MAX_CHANGES],
        feeds=feeds,
        may_write=may_write,
    )


def progress_page(name: str, briefing: SavedBriefing, done: int, total: int) -> Reply:
    """Render how far an issue is worked out."""
    return _page("briefing-progress", briefing.title, name=name, done=done, total=total)


def _page(template: str, title: str, refused: RefusedForm | None = None, **data: object) -> Reply:
    names = {place: as_heading(name_polities([place])) for place in library_polities()}
    templates().globals.update(url=None)  # it is on no public site
    page = render(
        f"{template}.html.j2",
        in_site=True,
        is_served=True,
        here="briefings.html" if template == "briefings" else "",
        step=template,
        title=title,
        description="A note on several countries, to send as Word or by e-mail.",
        names=dict(sorted(names.items(), key=lambda pair: fold_text(pair[1]))),
        name_polities=name_polities,
        address_of=address_of,
        refused=refused,
        **data,
    )
    return Reply(page, refused.status if refused else HTTPStatus.OK)
