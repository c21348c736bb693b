"""The routes of briefings. Only those whom the server knows see them, and only editors write."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from typing import Annotated, Literal
from urllib.parse import quote

from fastapi import APIRouter, Depends, Form, HTTPException, Query, Request, Response
from fastapi.responses import HTMLResponse

from formateur.editing import briefing_edits as edits
from formateur.editing.change_log import StaleEditError
from formateur.errors import FormateurError, UnknownPlaceError
from formateur.questions.arguments import today
from formateur.questions.briefing_questions import IssuePlan, plan_issue
from formateur.report.briefing.briefing_report import BriefingDraft
from formateur.storage import briefings
from formateur.web.fingerprint import fingerprint
from formateur.web.server import api
from formateur.web.server.answering.tools import describe_error
from formateur.web.server.api_models import BriefingQuery
from formateur.web.server.briefings import briefing_pages as pages
from formateur.web.server.briefings.briefing_forms import (
    TypedForm,
    name_for,
    with_notes,
    with_settings,
)
from formateur.web.server.briefings.briefing_pages import RefusedForm, address_of
from formateur.web.server.briefings.drafting import (
    PATIENCE_SECONDS,
    StillDraftingError,
    draft_issue,
    in_thread,
    naming_lines,
)
from formateur.web.server.replies import Reply, notice, redirect
from formateur.web.server.request_models import MAX_TICKED, Name
from formateur.web.server.server_state import (
    MEDIA_TYPES,
    REDIRECT,
    REFUSAL,
    TEXT,
    Editor,
    ServerState,
    respond,
)
from formateur.web.views.follow_page import feed_of_several

WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
FILE_TYPES = {"json": api.JSON, "docx": WORD, "html": "text/html", "md": "text/markdown"}
STEPS = ("inbox", "briefing", "briefing-issue", "briefing-settings")
# A document has its styles written in, and loads nothing.
DOCUMENT_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'self'"


async def _require_known(request: Request) -> None:
    if not request.state.visitor.is_known:
        text = "Briefings are private, and this server does not know who you are."
        raise HTTPException(HTTPStatus.FORBIDDEN, text)


async def _saved(name: Name) -> str:
    """The name of a saved briefing."""
    if not briefings.is_saved_briefing(name):
        raise HTTPException(HTTPStatus.NOT_FOUND, "There is no such briefing.")
    return name.lower()


async def _typed(request: Request) -> TypedForm:
    form = await request.form()
    return TypedForm({key: list(map(str, form.getlist(key))) for key in form})


Saved = Annotated[str, Depends(_saved)]
Typed = Annotated[TypedForm, Depends(_typed)]
routes = APIRouter(
    tags=["briefings"],
    dependencies=[Depends(_require_known)],
    responses={"4XX": REFUSAL, 502: REFUSAL, 503: REFUSAL},
)


@routes.get(
    f"{api.API_PREFIX}/briefing",
    response_class=Response,
    dependencies=[Depends(api.refuse_repeats)],
    operation_id="get_briefing",
    responses={
        200: {
            "content": {
                api.JSON: {"schema": {"$ref": api.SCHEMAS + "Report"}},
                WORD: {},
                "text/html": TEXT,
                "text/markdown": TEXT,
            }
        }
    },
)
async def briefing(
    query: Annotated[BriefingQuery, Query()], request: Request, server: ServerState
) -> Response:
    """A briefing on some countries, or today's issue of a saved one."""
    try:
        plan = await in_thread(partial(plan_issue, query.place, query.since, query.date))
    except UnknownPlaceError as error:
        raise HTTPException(HTTPStatus.NOT_FOUND, str(error)) from None
    draft = await draft_issue(request, plan)
    content = await server.workers.run(request, partial(_file, draft, query.format), "scenario")
    return _download(content, f"{plan.briefing.title} {plan.day}", query.format)


@routes.get("/briefings.html", response_class=HTMLResponse)
async def briefing_list(request: Request) -> Response:
    """All saved briefings."""
    may_write = request.state.visitor.may_write
    return respond(await in_thread(partial(pages.list_page, may_write=may_write)))


@routes.get("/briefing-settings.html", response_class=HTMLResponse)
async def briefing_settings(
    _author: Editor,
    name: Name = "",
    place: Annotated[list[Name] | None, Query(max_length=MAX_TICKED)] = None,
) -> Response:
    """The title, countries and scale of a briefing; without a `name`, of a new one."""
    name = name and await _saved(name)
    saved = await in_thread(partial(briefings.read_briefing, name)) if name else None
    return respond(await in_thread(partial(pages.settings_page, name, saved, place or (), None)))


@routes.post("/briefing-settings.html", response_class=HTMLResponse, responses=REDIRECT)
async def save_briefing_settings(form: Typed, author: Editor, name: Name = "") -> Response:
    """Save them, and go on to bring the countries up to date."""

    def save() -> Reply:
        seen = form.seen if name else None
        try:
            typed = with_settings(form, seen, today())
            if seen:
                edits.edit_briefing(name, seen, typed, author)
            elif not briefings.is_saved_briefing(new_name := name_for(typed)):
                edits.create_briefing(new_name, typed, author)
        except (FormateurError, OSError) as error:
            refused = RefusedForm(form, error)
            return pages.settings_page(name, refused.seen if seen else None, (), refused)
        return redirect(address_of("inbox", name or new_name))

    return respond(await in_thread(save))


@routes.get("/briefing.html", response_class=HTMLResponse, responses=REDIRECT)
async def briefing_notes(name: Saved, request: Request) -> Response:
    """The form for ratings, comments and private dates. A reader is led to the issue."""
    if not request.state.visitor.may_write:
        return respond(redirect(address_of("briefing-issue", name)))

    def page(draft: BriefingDraft) -> Reply:
        return pages.notes_page(name, draft.briefing, draft.last, draft.day, draft)

    return await _page_of_draft(request, name, page)


@routes.post("/briefing.html", response_class=HTMLResponse, responses=REDIRECT)
async def save_briefing_notes(
    name: Name, form: Typed, request: Request, author: Editor
) -> Response:
    """Save them, and go on to the issue. If that fails, all that was typed is shown again."""
    day, seen, last = today(), form.seen, None
    try:
        last = await in_thread(partial(briefings.last_issue, name, day))
        typed = with_notes(form, last, day)
        await in_thread(partial(edits.edit_briefing, name, seen, typed, author))
    except FormateurError as error:
        refused, draft = RefusedForm(form, error), None
        with suppress(FormateurError, HTTPException, StillDraftingError):
            draft = await draft_issue(request, await _plan(name), PATIENCE_SECONDS)
        page = partial(pages.notes_page, name, refused.seen, last, day, draft, refused)
        return respond(await in_thread(page))
    step = form["then"] if form["then"] in STEPS else "briefing-issue"
    return respond(redirect(address_of(step, name)))


@routes.get("/briefing-issue.html", response_class=HTMLResponse)
async def briefing_issue(name: Saved, request: Request) -> Response:
    """Today's issue, to download and to mark as sent; and the earlier ones."""
    may_write = request.state.visitor.may_write
    return await _page_of_draft(request, name, partial(pages.issue_page, name, may_write=may_write))


@routes.post("/briefing-sent", status_code=303, response_class=Response)
async def mark_briefing_as_sent(
    name: Saved,
    digest: Annotated[Name, Form()],
    request: Request,
    server: ServerState,
    author: Editor,
) -> Response:
    """Store today's issue, if it is still the one with that `digest` which its page showed."""
    draft = await draft_issue(request, await _plan(name))
    if pages.digest_of_issue(draft) != digest:
        text = "The issue has changed since you saw it. Look at it again, and send it as it is now."
        return _not_done(name, StaleEditError(text))
    task = partial(edits.mark_as_sent, name, draft.issue(), partial(_file, draft, "docx"), author)
    return await _write(name, server.workers.run(request, partial(naming_lines, task), "write"))


@routes.post("/briefing-unsent", status_code=303, response_class=Response)
async def take_back_briefing(
    name: Saved, issue: Annotated[Name, Form()], author: Editor
) -> Response:
    """Take back the last `issue`, which was not sent after all."""
    return await _write(name, in_thread(partial(edits.take_back_issue, name, issue, author)))


@routes.post("/briefing-delete", status_code=303, response_class=Response)
async def delete_briefing(name: Saved, author: Editor) -> Response:
    """Take a briefing off the list. Its files are kept in a folder of deleted ones."""
    await in_thread(partial(edits.delete_briefing, name, author))
    return respond(redirect("briefings.html"))


@routes.get(
    "/briefing-sent.docx", response_class=Response, responses={200: {"content": {WORD: {}}}}
)
async def sent_briefing(name: Saved, issue: Name) -> Response:
    """The Word file of an `issue` that was sent, such as `2027-01-04`."""
    for path in briefings.issue_files(name):
        if path.stem == issue and (file := path.with_suffix(".docx")).is_file():
            return _download(await in_thread(file.read_bytes), f"{name} {issue}", "docx")
    raise HTTPException(HTTPStatus.NOT_FOUND, "No Word file is kept of that issue.")


@routes.get(
    "/follow-briefing.{kind}", response_class=Response, responses={200: {"content": {"*/*": {}}}}
)
async def briefing_feed(
    kind: Literal["atom", "ics"], name: Saved, request: Request, server: ServerState
) -> Response:
    """The news or the dates of a briefing's countries, without anything of its author's."""
    places, day = (await in_thread(partial(briefings.read_briefing, name))).countries, today()
    feed = await server.workers.cached(
        request,
        lambda: (kind, day, *map(fingerprint, places)),
        partial(feed_of_several, places, kind, day),
        "scenario",
    )
    return Response(feed, media_type=MEDIA_TYPES[f".{kind}"])


def _plan(name: str) -> Awaitable[IssuePlan]:
    return in_thread(partial(plan_issue, [name]))


async def _page_of_draft(
    request: Request, name: str, page: Callable[[BriefingDraft], Reply]
) -> Response:
    """Return a ``page`` on today's issue or, while that is worked out, one that asks again."""
    plan = await _plan(name)
    try:
        draft = await draft_issue(request, plan, PATIENCE_SECONDS)
    except StillDraftingError as progress:
        waiting = partial(pages.progress_page, name, plan.briefing, progress.done, progress.total)
        return HTMLResponse((await in_thread(waiting)).content, headers={"Refresh": "0"})
    return respond(await in_thread(partial(page, draft)))


async def _write(name: str, change: Awaitable[object]) -> Response:
    try:
        await change
    except FormateurError as error:
        return _not_done(name, error)
    return respond(redirect(address_of("briefing-issue", name)))


def _not_done(name: str, error: FormateurError) -> Response:
    is_stale = isinstance(error, StaleEditError)
    status = HTTPStatus.CONFLICT if is_stale else HTTPStatus.UNPROCESSABLE_ENTITY
    exits = {address_of("briefing-issue", name): "Back to the issue"}
    return respond(notice(status, "Nothing was changed.", describe_error(error), exits=exits))


def _file(draft: BriefingDraft, file_format: str) -> bytes:
    return draft.report().to_bytes(file_format)


def _download(content: bytes, stem: str, file_format: str) -> Response:
    disposition = "attachment" if file_format == "docx" else "inline"
    headers = {
        "Content-Disposition": f"{disposition}; filename*=UTF-8''{quote(stem, '')}.{file_format}",
        "Content-Security-Policy": DOCUMENT_POLICY,
    }
    return Response(content, headers=headers, media_type=FILE_TYPES[file_format])
