"""The page "Bring it up to date": choose countries, follow the update, and review its changes."""

import re
from datetime import date

from formateur.editing.change_log import Author
from formateur.errors import FormateurError
from formateur.formatting import capitalize
from formateur.importers.contact import WHY_CONTACT, read_contact, save_contact
from formateur.record.catalog.countries import name_polities
from formateur.record.catalog.library import is_library_polity, library_polities
from formateur.report.document.messages import as_heading
from formateur.report.listings.todo import todo_list
from formateur.spelling import fold_text
from formateur.web.addresses import page_address
from formateur.web.render import render, templates
from formateur.web.server.answering.inbox_page import valid_contact
from formateur.web.server.answering.remedies import for_browser
from formateur.web.server.answering.tools import describe_error
from formateur.web.server.answering.views import refusal
from formateur.web.server.replies import Reply, redirect
from formateur.web.server.request_models import (
    InboxQuery,
    Review,
    UpdateQuery,
    UpdateRequest,
    with_query,
)
from formateur.web.server.updating.offers import read_offers, withdraw_offers
from formateur.web.server.updating.update_job import STEPS, Updater, UpdateRun

UPDATE_PAGE = "update"


def start_update(updater: Updater, form: UpdateRequest, author: Author, today: date) -> Reply:
    """Begin the update that a ``form`` asks for, and lead to its progress."""
    places = list(library_polities() if form.everywhere else dict.fromkeys(form.place))
    if not places or not all(map(is_library_polity, places)):
        error = FormateurError("tick at least one country of the list")
        return refusal("Nothing was fetched.", error, UPDATE_PAGE)
    try:
        if not valid_contact():
            save_contact(form.contact)
        run = UpdateRun(places=places, started=author.now(), with_discarded=form.with_discarded)
        updater.start(run, read_contact() or "", today)
    except (FormateurError, OSError) as error:
        return refusal("Nothing was fetched.", error, UPDATE_PAGE)
    return redirect(with_query(page_address(UPDATE_PAGE), back=form.back))


def review_offers(form: Review, author: Author, today: date) -> Reply:
    """Keep or discard the ticked offers; one that fails does not stop the others."""
    ticked = [offer for offer in read_offers() if offer.id in form.offer]
    problems, done = [], 0
    if len(ticked) < len(set(form.offer)):
        problems.append("A change has meanwhile been reviewed, or replaced by a newer one.")
    for offer in ticked:
        try:
            if form.keep:
                offer.keep(author, today)
            else:
                offer.discard(author)
            withdraw_offers([offer.place], offer.kind)
            done += 1
        except (FormateurError, OSError) as error:
            problems.append(f"{_heading(offer.place)}: {describe_error(error)}")
    action = "kept" if form.keep else "discarded"
    if problems:
        title = f"{done} of {len(set(form.offer))} changes were {action}."
        return refusal(title, FormateurError(" ".join(problems)), UPDATE_PAGE)
    return redirect(with_query(f"{page_address(UPDATE_PAGE)}?{action}={done}", back=form.back))


def update_page(query: UpdateQuery, today: date, *, may_write: bool, is_running: bool) -> str:
    """Render the page. A run may name a desk's private feeds, so only editors see it."""
    run = UpdateRun.latest() if may_write else None
    finished = run.places if run and not is_running else []
    names = {place: _heading(place) for place in library_polities()}
    chosen = [place for place in query.place if place in names]
    if not chosen and len(finished) < len(names):
        chosen = finished
    todos = todo_list(finished, today)
    templates().globals.update(url=None)  # it is on no public site
    return render(
        "update.html.j2",
        in_site=True,
        is_served=True,
        here=f"{UPDATE_PAGE}.html",
        title="Bring it up to date",
        description="Fetch who governs, polls and news. No fact changes until you keep it.",
        query=query,
        may_write=may_write,
        is_running=is_running,
        run=run,
        steps=list(STEPS),
        offers=[] if is_running else read_offers(),
        questions=sum(len(todo.questions) for todo in todos),
        reports=sum(len(todo.reports) for todo in todos),
        inbox=query.back
        or InboxQuery(place=finished if len(finished) < len(names) else []).address,
        names=sorted(names.items(), key=lambda pair: fold_text(pair[1])),
        chosen=chosen,
        contact=valid_contact(),
        why_contact=WHY_CONTACT,
        name_polities=name_polities,
        reword=_reword,
    )


def _heading(place: str) -> str:
    return as_heading(name_polities([place]))


def _reword(line: str) -> str:
    """Return a ``line`` of an update as the page shows it."""
    line = for_browser(line)
    begins_with_address = re.match(r"\S+[.:]\S", line)
    return line if begins_with_address else capitalize(line.strip())
