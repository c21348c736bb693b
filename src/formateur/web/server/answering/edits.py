"""The requests that write, and the page of their history. Each runs in a worker process."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from typing import NamedTuple

from formateur.editing.add import Proposal
from formateur.editing.change_log import (
    Author,
    FileChange,
    StaleEditError,
    checksum,
    damaged_lines,
    describe_latest_change,
    read_history,
)
from formateur.editing.corrections import PossibleCorrectionError
from formateur.editing.form_values import read_typed
from formateur.editing.undo import delete_events, overrule, requested_change, undo_change
from formateur.errors import FormateurError
from formateur.record.catalog.countries import country, country_of
from formateur.record.catalog.library import is_library_polity
from formateur.record.situation import Situation
from formateur.report.document.messages import as_heading
from formateur.storage.files import load_or_library
from formateur.storage.inbox import dismiss, restore
from formateur.web.addresses import day_page, page_address
from formateur.web.render import render, templates
from formateur.web.server.answering.inbox_page import find_item
from formateur.web.server.answering.tools import digest_of, propose
from formateur.web.server.answering.views import PlaceView, refusal
from formateur.web.server.forms.event_forms import filled_in, open_form
from formateur.web.server.replies import Reply, redirect
from formateur.web.server.request_models import (
    INBOX,
    Dismissal,
    NewEvent,
    PageQuery,
    Revert,
    Undo,
    with_query,
)
from formateur.web.server.routing import Target
from formateur.web.server.user_files import UserFile

HISTORY_PAGE, CHANGES_PER_PAGE = "history", 50


class HistoryRow(NamedTuple):
    """A change, with the id and the name of its place."""

    place: str
    name: str
    change: FileChange


def keep_event(target: Target, form: NewEvent, author: Author, today: date) -> Reply:
    """Write an event into the user's file if it is as previewed; else preview it as it is now."""
    author = _asking_for(form, author)
    try:
        proposal = _as_previewed(target, form, today)
    except (FormateurError, OSError) as error:
        if form.shown and not _is_overtaken(target, form, error):
            return _preview_again(target, form, today)  # which shows the error beside the form
        return _not_written(target, form, author, today, error)
    try:
        proposal.write(author)
    except (FormateurError, OSError) as error:
        return _not_written(target, form, author, today, error)
    # An event that cites the report has taken it out already. Only its outcome settles a date.
    item = find_item(proposal.draft.record, form.item, today) if form.item else None
    if item and item.report:
        dismiss(target.file.place, form.item, author.now())
    return _lead_to(proposal.situation_after, target, form, author)


def _asking_for(form: NewEvent | Undo, author: Author) -> Author:
    return author._replace(request=checksum(author.name + form.model_dump_json()))


def _as_previewed(target: Target, form: NewEvent, today: date) -> Proposal:
    """Return the proposal of a ``form``; raise `FormateurError` if its preview showed another."""
    event = read_typed(form.typed) if form.typed else form.event
    if form.form:
        record = target.file.open().record
        opened = open_form(form.form, record.on(record.ends), form.filled)
        event = opened.event() if opened else event
    if form.shown not in ("", digest_of(event, form, form.day)):
        raise FormateurError("the form has changed since its preview")
    proposal = propose(target.file, event, form, form.day, today)
    # Asked only now, so that no change can slip in between this and reading the file.
    is_stale = form.version not in ("", target.file.version())
    is_unseen = proposal.original and proposal.original.reference != form.replaces
    if is_stale or is_unseen or len(proposal.objections) > form.objections:
        raise StaleEditError(describe_latest_change(target.file.path))
    return proposal


def _is_overtaken(target: Target, form: NewEvent, error: Exception) -> bool:
    is_stale = form.version not in ("", target.file.version())
    return is_stale or isinstance(error, StaleEditError | PossibleCorrectionError)


def _not_written(
    target: Target, form: NewEvent, author: Author, today: date, error: Exception
) -> Reply:
    """Say why a ``form`` was not written: for an ``error``, or since another request came first."""
    if not _is_overtaken(target, form, error):
        return refusal("The event was not added.", error, target.name)
    with suppress(FormateurError, OSError):  # the page says what is wrong with the file
        draft = target.file.open()
        if form.shown and (change := requested_change(draft, author.request)):  # a double click
            return _lead_to(draft.on(change.added[-1].day), target, form, author)
    return _preview_again(target, form, today, describe_latest_change(target.file.path))


def _lead_to(after: Situation, target: Target, form: NewEvent, author: Author) -> Reply:
    """Return the way to the page that shows a saved event, and tells its editor so."""
    if form.back:
        return redirect(with_query(form.back, saved=author.request))
    place = target.file.place
    is_latest = after.day >= min(after.period.kept_until, after.period.gap.after)
    address = page_address(place if is_latest else day_page(place, after.day))
    return redirect(f"{address}?saved={author.request}" if form.shown else address)


def _preview_again(target: Target, form: NewEvent, today: date, conflict: str = "") -> Reply:
    """Return the page with the ``form`` as it was sent, previewed on the record as it is now."""
    shown, values = filled_in(read_typed(form.typed)) if form.typed else ({}, form.filled)
    query = PageQuery.model_validate(form.model_dump() | shown)
    return PlaceView(target, query, today, filled=values, conflict=conflict).html()


def undo_event(target: Target, form: Undo, author: Author) -> Reply:
    """Delete or overrule an event of the user's file, and lead back to the page."""
    title = "The event was not taken back." if form.keep is None else "Nothing was changed."
    author = _asking_for(form, author)
    try:
        draft = target.file.open()
        if form.version != target.file.version():
            raise StaleEditError(describe_latest_change(target.file.path))
        if form.keep is None:
            delete_events(draft, form.index, author)
        else:
            overrule(draft, form.index, author, keep=form.keep)
    except (FormateurError, OSError) as error:
        return refusal(title, error, target.name)
    return redirect(f"{page_address(target.name)}?saved={author.request}")


def revert_change(target: Target, form: Revert, author: Author) -> Reply:
    """Undo a change of the history, and lead back to that or to the inbox."""
    try:
        undo_change(target.file.open(), form.change, author)
    except (FormateurError, OSError) as error:
        history = read_history(target.file.path)
        is_undone = any(item.is_saved and item.undoes == form.change for item in history)
        if not (form.back and is_undone):  # else it was a double click, and the inbox shows it
            return refusal("The change was not undone.", error, HISTORY_PAGE)
    return redirect(form.back or page_address(HISTORY_PAGE))


def dismiss_item(target: Target, form: Dismissal, author: Author, today: date) -> Reply:
    """Take an item out of the inbox or bring it back, and lead to the inbox."""
    place = target.file.place
    try:
        item = is_library_polity(place) and find_item(load_or_library(place), form.item, today)
        if item and form.restore:
            restore(place, form.item)
        elif item:  # else a colleague has entered it meanwhile
            dismiss(place, form.item, author.now())
    except (FormateurError, OSError) as error:
        return refusal("Nothing was changed.", error, "inbox")
    return redirect(form.back or INBOX)


def history_page(files: Sequence[UserFile], place: str, page: int, *, may_write: bool) -> str:
    """Render a page of the changes to some files, the newest first; ``page`` counts from 1."""
    rows = []
    for file in files:
        name = country(country_of(file.place)).name if file.is_overlay else file.place
        rows += [
            HistoryRow(file.place, as_heading(name), change) for change in read_history(file.path)
        ]
    rows.sort(key=lambda row: row.change.entered.at, reverse=True)
    end = page * CHANGES_PER_PAGE
    templates().globals.update(url=None)  # it is on no public site
    return render(
        "history.html.j2",
        in_site=True,
        is_served=True,
        title="Who changed what",
        description="Every event that was added, corrected or deleted here, the newest first.",
        rows=rows[end - CHANGES_PER_PAGE : end],
        undone={row.change.undoes for row in rows if row.change.is_saved},
        older={"place": place, "page": page + 1} if len(rows) > end else None,
        damaged=[line for file in files for line in damaged_lines(file.path)],
        place=place,
        may_write=may_write,
    )
