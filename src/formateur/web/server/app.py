"""The routes of the server; ``/openapi.json`` describes them."""

from asyncio import create_task
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from functools import partial
from http import HTTPStatus
from pathlib import Path, PurePosixPath
from typing import Annotated, Any
from urllib.parse import quote, urlencode

from fastapi import APIRouter, Depends, FastAPI, Form, Query, Request, Response, UploadFile
from fastapi.concurrency import run_in_threadpool
from fastapi.exceptions import RequestValidationError
from fastapi.middleware.gzip import GZipMiddleware
from fastapi.responses import HTMLResponse
from fastapi.staticfiles import StaticFiles
from pydantic import BaseModel
from starlette.exceptions import HTTPException

from formateur.errors import FormateurError
from formateur.questions.arguments import today
from formateur.record.catalog.countries import name_polities
from formateur.record.catalog.library import RECORD_DATE, polity_id_of
from formateur.report.document.messages import as_heading
from formateur.storage.archive import ARCHIVE_NAME
from formateur.version import __version__
from formateur.web.addresses import day_page, page_address, redirect_target
from formateur.web.fingerprint import ALL, fingerprint
from formateur.web.render import STATIC
from formateur.web.server import api
from formateur.web.server.answering import daily_check, edits, paste, views
from formateur.web.server.answering.inbox_page import InboxScreen
from formateur.web.server.answering.result_page import ResultPage
from formateur.web.server.answering.tools import describe_error
from formateur.web.server.briefings import briefing_routes
from formateur.web.server.guards.access import Access
from formateur.web.server.guards.security import HEALTH, Guard
from formateur.web.server.guards.turns import MAX_OPEN_BYTES
from formateur.web.server.replies import Reply, notice, redirect
from formateur.web.server.request_models import (
    DailyCheck,
    Day,
    Dismissal,
    InboxQuery,
    Name,
    NewEvent,
    PageName,
    PageQuery,
    PastedResult,
    ResultQuery,
    Revert,
    Review,
    ScenarioQuery,
    Undo,
    UpdateQuery,
    UpdateRequest,
    WayBack,
    with_query,
)
from formateur.web.server.routing import (
    explain_missing,
    find_profile_target,
    find_target,
    page_spelled,
    site_pages,
)
from formateur.web.server.server_state import (
    MEDIA_TYPES,
    NOT_FOUND,
    REDIRECT,
    REFUSAL,
    TEXT,
    Editor,
    Server,
    ServerState,
    allow_only,
    respond,
)
from formateur.web.server.updating.update_page import (
    UPDATE_PAGE,
    review_offers,
    start_update,
    update_page,
)
from formateur.web.server.user_files import UserFiles
from formateur.web.site.pages import archive_page

REFRESH_SECONDS = 2  # of the page of a running update
STATIC_FILES = {
    path.name: path
    for folder in (STATIC, Path(__file__).with_name("static"))
    for path in folder.iterdir()
}
REMEDIES = {
    "extra_forbidden": "this address has no such parameter; /openapi.json lists those that it has",
    "string_pattern_mismatch": "it is empty; give a value, or leave it out",
}
TITLES = {
    HTTPStatus.UNAUTHORIZED: "This Formateur is private, and needs its token.",
    HTTPStatus.FORBIDDEN: "Nothing was changed.",
    HTTPStatus.NOT_FOUND: "There is no page at this address.",
    HTTPStatus.REQUEST_ENTITY_TOO_LARGE: "That is too large. Nothing was saved.",
    HTTPStatus.TOO_MANY_REQUESTS: "There is no answer yet.",
    HTTPStatus.BAD_GATEWAY: "Your change may have been saved.",
    HTTPStatus.SERVICE_UNAVAILABLE: "There is no answer yet.",
}


class FileVersion(BaseModel):
    """A hash of the user's file for a page, which changes when it is saved."""

    version: str


routes = APIRouter(responses={"4XX": REFUSAL, 502: REFUSAL, 503: REFUSAL})


@routes.head(HEALTH, include_in_schema=False)
@routes.get(HEALTH)
async def health() -> dict[str, str]:
    """Says that the server answers, and the date of the record that it has."""
    return {"status": "ok", "record": str(RECORD_DATE)}


@routes.get("/api/version", dependencies=[Depends(api.refuse_repeats)])
async def file_version(page: PageName, request: Request, server: ServerState) -> FileVersion:
    """The version of your file for a page. The page asks, and reloads when it changes."""
    allow_only(request, "page")
    return FileVersion(version=server.target(page).file.version())


@routes.post("/keep", status_code=303, response_class=Response)
async def keep(
    form: Annotated[NewEvent, Form()], request: Request, server: ServerState, author: Editor
) -> Response:
    """Write an event into your file for the place of a page."""
    task = partial(edits.keep_event, server.target(form.page), form, author, today())
    return respond(await server.workers.run(request, task, "write"))


@routes.post("/undo", status_code=303, response_class=Response)
async def undo(
    form: Annotated[Undo, Form()], request: Request, server: ServerState, author: Editor
) -> Response:
    """Delete an event from your file for the place of a page."""
    task = partial(edits.undo_event, server.target(form.page), form, author)
    return respond(await server.workers.run(request, task, "write"))


@routes.post("/revert", status_code=303, response_class=Response)
async def revert(
    form: Annotated[Revert, Form()], request: Request, server: ServerState, author: Editor
) -> Response:
    """Undo a change that the history lists."""
    task = partial(edits.revert_change, server.target(form.page), form, author)
    return respond(await server.workers.run(request, task, "write"))


@routes.post("/dismiss", status_code=303, response_class=Response)
async def dismiss(
    form: Annotated[Dismissal, Form()], request: Request, server: ServerState, author: Editor
) -> Response:
    """Take an item out of the inbox for everybody, or bring it back."""
    task = partial(edits.dismiss_item, server.target(form.page), form, author, today())
    return respond(await server.workers.run(request, task, "write"))


@routes.post("/update", status_code=303, response_class=Response)
async def update(
    form: Annotated[UpdateRequest, Form()], server: ServerState, author: Editor
) -> Response:
    """Fetch heads, polls and news in the background. Nothing else here uses the network."""
    return respond(start_update(server.updater, form, author, today()))


@routes.post("/stop-update", status_code=303, response_class=Response)
async def stop_update(
    server: ServerState, _author: Editor, back: Annotated[WayBack, Form()] = ""
) -> Response:
    """End the update that is under way; what has come is kept."""
    server.updater.stop()
    return respond(redirect(with_query(page_address(UPDATE_PAGE), back=back)))


@routes.post("/review", status_code=303, response_class=Response)
async def review(
    form: Annotated[Review, Form()], request: Request, server: ServerState, author: Editor
) -> Response:
    """Keep or discard changes that an update has found."""
    task = partial(review_offers, form, author, today())
    return respond(await server.workers.run(request, task, "write"))


@routes.get("/update.html", response_class=HTMLResponse)
async def updates(
    query: Annotated[UpdateQuery, Query()], request: Request, server: ServerState
) -> Response:
    """The progress of an update, what it has achieved, and the changes that it offers."""
    may_write = request.state.visitor.may_write
    is_running = may_write and server.updater.is_running
    task = partial(update_page, query, today(), may_write=may_write, is_running=is_running)
    headers = {"Refresh": str(REFRESH_SECONDS)} if is_running else {}
    return HTMLResponse(await server.workers.run(request, task, "page"), headers=headers)


@routes.get("/inbox.html", response_class=HTMLResponse)
async def inbox(
    query: Annotated[InboxQuery, Query()], request: Request, server: ServerState
) -> str:
    """What some countries lack: outcomes of dates, a look at reports, and today's check."""
    visitor = request.state.visitor
    if query.briefing and not visitor.is_known:  # the same whether or not there is one
        raise HTTPException(HTTPStatus.NOT_FOUND, NOT_FOUND)
    screen = InboxScreen(query, today(), visitor.may_write)
    if not screen.is_whole_world:  # no fingerprint covers a briefing's file
        return await server.workers.run(request, screen.html, "page")
    return await server.workers.cached(request, partial(fingerprint, ALL, screen), screen.html)


@routes.post("/check", status_code=303, response_class=Response)
async def check(
    form: Annotated[DailyCheck, Form()], request: Request, server: ServerState, author: Editor
) -> Response:
    """Say that nothing else has happened in some countries until today. It needs no source."""
    task = partial(daily_check.save_checks, form, author, today())
    return respond(await server.workers.run(request, task, "write"))


@routes.get("/history.html", response_class=HTMLResponse)
async def history(
    request: Request, server: ServerState, place: Name = "", page: Annotated[int, Query(ge=1)] = 1
) -> str:
    """Who added, corrected or deleted which event: in one `place`, or in all."""
    files = [server.target(place).file] if place else server.files.of_all_places()
    may_write = request.state.visitor.may_write
    task = partial(edits.history_page, files, place, page, may_write=may_write)
    return await server.workers.run(request, task, "page")


@routes.get(f"/{ARCHIVE_NAME}", response_class=Response, responses={200: {"content": {"*/*": {}}}})
async def archive(request: Request, server: ServerState, *, with_own: bool = False) -> Response:
    """The record as an unsigned archive; `with_own` events, but without their authors."""
    allow_only(request, "with_own")
    page = archive_page(today(), with_own=with_own)
    return respond(await server.file_of(request, page, PurePosixPath(ARCHIVE_NAME)))


@routes.get("/read.html", response_class=HTMLResponse)
async def report_form() -> str:
    """The page on which you paste a news report."""
    return paste.form_page()


@routes.post("/read.html", response_class=HTMLResponse)
async def read_report(
    request: Request,
    server: ServerState,
    text: Annotated[str, Form()] = "",
    file: UploadFile | None = None,
    day: Annotated[Day | None, Form()] = None,
    country: Annotated[Name, Form()] = "",
) -> str:
    """A news report beside the record, from its `text` or a `file`. Nothing is kept."""
    content = await file.read() if file and file.filename else None
    task = partial(paste.reading_page, text, content, day, country, today())
    return await server.workers.run(request, task, "scenario")


@routes.get("/result.html", response_class=HTMLResponse)
async def result_form(
    query: Annotated[ResultQuery, Query()], request: Request, server: ServerState, _author: Editor
) -> Response:
    """The page on which you paste or upload the result of an election."""
    page = ResultPage(server.target(query.page), PastedResult(**query.model_dump()))
    return respond(await server.workers.run(request, page.show, "page"))


@routes.post("/result.html", response_class=HTMLResponse, responses=REDIRECT)
async def read_result(
    form: Annotated[PastedResult, Form(media_type="multipart/form-data")],
    request: Request,
    server: ServerState,
    _author: Editor,
) -> Response:
    """The columns and parties of a table. Once confirmed, they lead to the election's preview."""
    upload = await form.file.read() if form.file and form.file.filename else None
    page = ResultPage(server.target(form.page), form.model_copy(update={"file": None}))
    return respond(
        await server.workers.run(request, partial(page.answer, upload, today()), "scenario")
    )


@routes.get("/favicon.ico", status_code=204, include_in_schema=False)
async def icon() -> None:
    """There is none; browsers ask all the same."""


@routes.get("/{name}.html", response_class=HTMLResponse, responses=REDIRECT)
async def html_page(
    name: PageName, query: Annotated[PageQuery, Query()], request: Request, server: ServerState
) -> Response:
    """A page: `germany` today, `iraq-2021` at its end, `iraq-2022-02-06`, or any of the site.

    A profile is `iraq-person-maliki`, `germany-party-fdp`, `iran-abroad` or `iraq-formations`, and
    may end in a day too.
    """
    target = find_target(name, server.files)
    if query.on and (target := target or find_target(polity_id_of(name), server.files)):
        address = page_address(day_page(target.file.place, query.on), query.assumptions)
        return respond(redirect(address))
    if target:
        return respond(await server.place_page(request, target, query))
    if profile := find_profile_target(name):
        if query.on:
            return respond(redirect(page_address(day_page(profile.address, query.on))))
        if query.is_scenario:
            raise FormateurError("a scenario goes with a country, and not with a profile")
        return respond(await server.profile_page(request, profile))
    if new_address := await run_in_threadpool(redirect_target, name):
        return respond(redirect(new_address))
    reply = await server.site_file(request, PurePosixPath(f"{name}.html"))
    return respond(reply or _unknown_page(name, query.assumptions))


@routes.get("/{name}.json", response_model=dict[str, Any] | list[Any])
async def page_data(
    name: PageName, query: Annotated[ScenarioQuery, Query()], request: Request, server: ServerState
) -> Response:
    """The figures of a page, as the site has them."""
    if target := find_target(name, server.files):
        allow_only(request, "if")
        scenario = PageQuery.model_validate({"if": query.assumptions})
        return respond(await server.place_page(request, target, scenario, as_json=True))
    if profile := find_profile_target(name):
        allow_only(request)
        reply = await server.profile_page(request, profile, as_json=True)
        if reply.status == HTTPStatus.NOT_FOUND:
            raise HTTPException(reply.status, str(reply.content))
        return respond(reply)
    return respond(await server.site_file(request, PurePosixPath(f"{name}.json")))


@routes.get(
    "/{path:path}",
    response_class=Response,
    responses={
        200: {"content": {"text/html": TEXT, "*/*": {}}},
        304: {"description": "Unchanged"},
        **REDIRECT,
    },
)
async def other_file(path: str, request: Request, server: ServerState) -> Response:
    """The home page, a style, a script or a feed. A page may be named without `.html`."""
    file = PurePosixPath(path or "index.html")
    if static := STATIC_FILES.get(path):
        response = StaticFiles().file_response(static, static.stat(), request.scope)
        if static.suffix in MEDIA_TYPES:  # on Windows the guess comes from the registry
            response.headers["content-type"] = f"{MEDIA_TYPES[static.suffix]}; charset=utf-8"
        return response
    if _is_api(request):
        raise HTTPException(HTTPStatus.NOT_FOUND, "there is no such address; see /openapi.json")
    if "/" in path:  # the site is one folder, and the links of its pages count on that
        query = urlencode(request.query_params.multi_items())
        return respond(redirect(f"{quote(file.name)}?{query}".removesuffix("?")))
    if file.suffix:
        return respond(await server.site_file(request, file))
    target = find_target(path, server.files) or find_profile_target(path)
    is_page = target or path in await run_in_threadpool(site_pages, server.url)
    return respond(redirect(page_address(path)) if is_page else _unknown_page(path))


def _is_api(request: Request) -> bool:
    return str(request.scope["path"]).startswith(api.API_PREFIX)


def _describe_invalid(error: RequestValidationError) -> str:
    sentences = []
    for item in error.errors():
        sentences.append(f"“{item['loc'][:2][-1]}”: {REMEDIES.get(item['type'], item['msg'])}.")
    return " ".join(sentences)


def _unknown_page(name: str, assumptions: Iterable[str] = ()) -> Reply:
    """Lead on if ``name`` is another spelling of a page; else say so, and offer similar ones."""
    if page := page_spelled(name):
        return redirect(page_address(page, assumptions))
    reason, polities = explain_missing(name)
    exits = {page_address(polity): as_heading(name_polities([polity])) for polity in polities}
    exits["index.html"] = "All countries"
    status = HTTPStatus.NOT_FOUND
    return notice(status, TITLES[status], reason or NOT_FOUND, exits=exits)


async def _refuse(request: Request, error: Exception) -> Response:
    """Say why there is no answer: as JSON to a program, as a page to a reader."""
    status, headers = HTTPStatus.UNPROCESSABLE_ENTITY, None
    if isinstance(error, HTTPException):
        status, text, headers = HTTPStatus(error.status_code), error.detail, error.headers
    elif isinstance(error, RequestValidationError):
        text = _describe_invalid(error)
    else:
        text = describe_error(error)
    path = request.scope["path"]
    if path.endswith(".json") or path.startswith("/api/"):
        return Response(api.problem(status, text).content, status, headers, api.PROBLEM_JSON)
    title = TITLES.get(status, "There is no answer to that.")
    exits = {} if status == HTTPStatus.UNAUTHORIZED else {"index.html": "All countries"}
    reply = notice(status, title, text, exits=exits)
    return HTMLResponse(reply.content, status, headers)


@asynccontextmanager
async def _lifespan(app: FastAPI, *, is_shared: bool) -> AsyncIterator[None]:
    """Keep a shared server's workers ready while it runs, and end any update with it."""
    server: Server = app.state.server
    warming = create_task(server.workers.keep_warm(views.warm_up)) if is_shared else None
    try:
        yield
    finally:
        server.updater.stop()
        if warming:
            warming.cancel()


def application(files: UserFiles, url: str | None = None, access: Access | None = None) -> FastAPI:
    """Return the ASGI application. It has no telemetry, and loads nothing from elsewhere."""
    access = access or Access()
    app = FastAPI(
        lifespan=partial(_lifespan, is_shared=access.is_shared),
        title="Formateur",
        version=__version__,
        docs_url=None,
        redoc_url=None,
        form_limits={"max_part_size": MAX_OPEN_BYTES},  # turns.py limits the whole body
        telemetry={"auto_configure": False, "tracing": False, "metrics": False, "logs": False},
    )
    app.state.server = Server(files, url)
    app.add_middleware(GZipMiddleware, compresslevel=5)
    app.add_middleware(Guard, access=access, refuse=_refuse)
    app.include_router(api.routes)
    app.include_router(briefing_routes.routes)
    app.include_router(routes)
    app.openapi()["components"]["schemas"].update(api.extra_schemas())
    for kind in (FormateurError, RequestValidationError, HTTPException):
        app.add_exception_handler(kind, _refuse)
    return app
