"""The requests that write, and the page of their history. Each runs in a worker process."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from formateur.editing.change_log import (
    Author,
    FileChange,
    StaleEditError,
    damaged_lines,
    describe_latest_change,
    read_history,
)
from formateur.editing.corrections import PossibleCorrectionError
from formateur.editing.undo import delete_events, overrule, undo_change
from formateur.errors import FormateurError
from formateur.record.catalog.countries import country, country_of
from formateur.record.catalog.library import is_library_polity
from formateur.report.document.messages import as_heading
from formateur.storage.files import load_or_library
from formateur.storage.inbox import dismiss, restore
from formateur.web.addresses import day_page
from formateur.web.render import render, templates
from formateur.web.server.event_forms import filled_in
from formateur.web.server.forms import Dismissal, NewEvent, PageQuery, Revert, Undo
from formateur.web.server.inbox_page import INBOX_PAGE, find_item
from formateur.web.server.replies import Reply, page_address, redirect
from formateur.web.server.routing import Target
from formateur.web.server.tools import propose
from formateur.web.server.user_files import UserFile
from formateur.web.server.views import PlaceView, refusal

HISTORY_PAGE, CHANGES_PER_PAGE = "history", 50


class HistoryRow(NamedTuple):
    """A change, with the id and the name of its place."""

    place: str
    name: str
    change: FileChange


def keep_event(target: Target, form: NewEvent, author: Author, today: date) -> Reply:
    """Write an event into the user's file, and lead to the page that shows it."""
    try:
        proposal = propose(target.file, form.what(), form, form.day, today)
        # Asked only now, so that no change can slip in between this and reading the file.
        if form.version not in ("", target.file.version()):
            return _conflict(target, form, today)
        is_unseen = proposal.original and proposal.original.reference != form.replaces
        if is_unseen or len(proposal.objections) > form.objections:
            return _conflict(target, form, today)
        proposal.write(author)
    except (StaleEditError, PossibleCorrectionError):
        return _conflict(target, form, today)
    except (FormateurError, OSError) as error:
        if form.version in ("", target.file.version()):
            return refusal("The event was not added.", error, target.name)
        return _conflict(target, form, today)
    place, after = target.file.place, proposal.situation_after
    # An event that cites the report, or settles the date, has taken it out already.
    if form.item and find_item(proposal.draft.record, form.item, today):
        dismiss(place, form.item, author.now())
    is_latest = after.day >= min(after.period.kept_until, after.period.gap.after)
    return redirect(page_address(place if is_latest else day_page(place, after.day)))


def _conflict(target: Target, form: NewEvent, today: date) -> Reply:
    """Return the page with the ``form`` as it was typed, previewed on the record as it is now."""
    shown, values = filled_in(form.what())
    sent = form.model_dump(exclude={"page", "event", "typed", "objections", "version"})
    query = PageQuery.model_validate(sent | shown)
    return PlaceView(
        target, query, today, filled=values, conflict=describe_latest_change(target.file.path)
    ).html()


def undo_event(target: Target, form: Undo, author: Author) -> Reply:
    """Delete or overrule an event of the user's file, and lead back to the page."""
    title = "The event was not taken back." if form.keep is None else "Nothing was changed."
    try:
        draft = target.file.open()
        if form.version != target.file.version():
            return refusal(
                title, StaleEditError(describe_latest_change(target.file.path)), target.name
            )
        if form.keep is None:
            delete_events(draft, form.index, author)
        else:
            overrule(draft, form.index, author, keep=form.keep)
    except (FormateurError, OSError) as error:
        return refusal(title, error, target.name)
    return redirect(page_address(target.name))


def revert_change(target: Target, form: Revert, author: Author) -> Reply:
    """Undo a change of the history, and lead back to that."""
    try:
        undo_change(target.file.open(), form.change, author)
    except (FormateurError, OSError) as error:
        return refusal("The change was not undone.", error, HISTORY_PAGE)
    return redirect(page_address(HISTORY_PAGE))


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
        return refusal("Nothing was changed.", error, INBOX_PAGE)
    return redirect(page_address(INBOX_PAGE))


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
