"""“I checked today”: an editor vouches for several countries at once, without a source."""

from datetime import date
from functools import partial
from http import HTTPStatus
from urllib.parse import parse_qs, urlsplit

from formateur.editing.change_log import Author, checksum
from formateur.editing.writing import Addition, FileDraft, check_addition
from formateur.errors import FormateurError
from formateur.record.catalog.countries import name_polities
from formateur.report.document.messages import as_heading
from formateur.report.listings.todo import todo_of
from formateur.web.server.answering.inbox_page import InboxScreen, library_ids
from formateur.web.server.answering.tools import describe_error
from formateur.web.server.replies import Reply, redirect
from formateur.web.server.request_models import INBOX, DailyCheck, InboxQuery, with_query


def save_checks(form: DailyCheck, author: Author, today: date) -> Reply:
    """Write "nothing else has happened" for each ticked country; one that fails stops no other."""
    request = checksum(f"{author.name} {today} {form.model_dump_json()}")
    problems = [] if form.place else ["Tick the countries whose news you have read."]
    for place in library_ids(form.place):
        try:
            FileDraft.open(place).write(partial(_vouch, today), author._replace(request=request))
        except (FormateurError, OSError) as error:
            name = as_heading(name_polities([place]))
            problems.append(f"{name} is not marked as checked. {describe_error(error)}")
    if not problems:
        return redirect(with_query(form.back or INBOX, saved=request))
    shown = parse_qs(urlsplit(form.back).query)
    query = InboxQuery(
        place=shown.get("place", []), briefing=shown.get("briefing", [""])[0], saved=request
    )
    page = InboxScreen(query, today, may_write=True, problems=problems).html()
    return Reply(page, HTTPStatus.CONFLICT if form.place else HTTPStatus.UNPROCESSABLE_ENTITY)


def _vouch(today: date, draft: FileDraft) -> FileDraft:
    """Return a ``draft`` with the check. Its file is locked, so no two editors both write one."""
    todo = todo_of(draft.record, today)
    if todo.unanswered:
        raise FormateurError("a date has passed there; first say what came of it")
    if todo.reports:
        raise FormateurError("a report has come in; first enter it, or dismiss it")
    if todo.is_checked:
        return draft
    return check_addition(draft, Addition([{"date": today, "complete": True}]), today).draft
