"""The HTTP API. It only reads, and each answer is that of a public Python function."""

import json
import re
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from hashlib import sha256
from http import HTTPStatus
from typing import Annotated, Any

from fastapi import APIRouter, Depends, HTTPException, Path, Query, Request, Response

import formateur as fm
from formateur.errors import (
    FormateurError,
    RecordError,
    UnknownPlaceError,
    redirect_warnings,
    suggest,
)
from formateur.export.world import TABLES, select_rows, world_codebook
from formateur.questions.arguments import LibraryName, place_and_day, today
from formateur.record.catalog.library import is_library_polity, library_formations, polity_id_of
from formateur.record.catalog.release import PACKAGED
from formateur.report.document.codebook import columns_of
from formateur.report.profiles.directory import explain_unknown_place, find_entities, split_country
from formateur.report.profiles.listings import profile_address
from formateur.storage.lookup import find_in_library, similar_polities
from formateur.web.fingerprint import ALL, fingerprint
from formateur.web.server import api_models as models
from formateur.web.server.replies import Reply
from formateur.web.server.routing import MAX_NAME
from formateur.web.server.user_files import UserFile
from votegames import VotingError

API_PREFIX = "/api/v1"
JSON, PROBLEM_JSON, SCHEMAS = (
    "application/json",
    "application/problem+json",
    "#/components/schemas/",
)
BROKEN_FILE = "some of your own events cannot be used; 'formateur check' says why"
QUICK_ROUTES = ("polities", "brief", "why")  # the others may take seconds, as a scenario does
REPEATABLE = ("if", "having", "without", "where", "place")
Responses = dict[int | str, dict[str, Any]]
ETAG = {"headers": {"ETag": {"required": True, "schema": {"type": "string"}}}}
REPORT: Responses = {200: {"content": {JSON: {"schema": {"$ref": SCHEMAS + "Report"}}}, **ETAG}}
PROBLEM = {"content": {PROBLEM_JSON: {"schema": {"$ref": SCHEMAS + "ProblemDetails"}}}}
RESPONSES: Responses = {
    200: ETAG,
    304: {"description": "Unchanged since the ETag in If-None-Match"},
    404: {"description": "There is no such place, name or table", **PROBLEM},
    422: {
        "description": "A parameter is wrong, or a name is that of several",
        **PROBLEM,
    },
    403: {"description": "The request comes from another site"},
    414: {"description": "The address is too long"},
    429: {"description": "You have too many requests open; see Retry-After", **PROBLEM},
    503: {"description": "The server is too busy; see Retry-After", **PROBLEM},
}
Place = Annotated[
    str,
    Path(
        max_length=MAX_NAME,
        description="A country in any spelling, or a formation.",
        examples=["iraq"],
    ),
]
Subject = Annotated[
    str,
    Path(
        max_length=MAX_NAME,
        description=(
            "A country in any spelling, or a formation. Or a person, party, bloc or outside power: "
            "`Maliki`, `Germany/FDP`, `iraq-person-maliki`, `iran-abroad`."
        ),
        examples=["iraq"],
    ),
]


async def refuse_repeats(request: Request) -> None:
    """Refuse a second value of a parameter that takes one; the first would be ignored."""
    for name, times in Counter(name for name, _ in request.query_params.multi_items()).items():
        if name not in REPEATABLE and times > 1:
            raise FormateurError(f"the parameter {name!r} is given twice; give it once")


routes = APIRouter(
    prefix=API_PREFIX,
    tags=["data"],
    responses=RESPONSES,
    dependencies=[Depends(refuse_repeats)],
    generate_unique_id_function=lambda route: f"get_{route.name}",
)


@routes.get("/polities", response_model=models.PolityList)
async def polities(_: Annotated[models.NoQuery, Query()], request: Request) -> Response:
    """Every polity, with who leads it and how far its record goes."""
    return await _respond(request, _list_polities)


@routes.get("/polities/{place:path}/brief", responses=REPORT, response_class=Response)
async def brief(
    place: Subject, query: Annotated[models.BriefQuery, Query()], request: Request
) -> Response:
    """Who governs, or whether the next vote can pass. Of a person, party or power: its profile."""
    return await _ask(request, fm.brief, place, query)


@routes.get("/polities/{place:path}/why", responses=REPORT, response_class=Response)
async def why(
    place: Place, query: Annotated[models.WhyQuery, Query()], request: Request
) -> Response:
    """The obstacles, and what is on the table."""
    return await _ask(request, fm.why, place, query)


@routes.get("/polities/{place:path}/coalitions", responses=REPORT, response_class=Response)
async def coalitions(
    place: Place, query: Annotated[models.CoalitionsQuery, Query()], request: Request
) -> Response:
    """Coalitions, who could supply the rest, routes by cost, or voting power."""
    return await _ask(request, fm.coalitions, place, query)


@routes.get("/polities/{place:path}/forecast", responses=REPORT, response_class=Response)
async def forecast(
    place: Place, query: Annotated[models.ForecastQuery, Query()], request: Request
) -> Response:
    """Who will govern, and whether a vote will pass or a cabinet last."""
    return await _ask(request, fm.forecast, place, query)


@routes.get("/polities/{place:path}/timeline", responses=REPORT, response_class=Response)
async def timeline(
    place: Subject, query: Annotated[models.TimelineQuery, Query()], request: Request
) -> Response:
    """A formation day by day, the news since a day, the dates to come, or a profile's entries."""
    return await _ask(request, fm.chronology, place, query)


@routes.get("/polities/{place:path}/formations", responses=REPORT, response_class=Response)
async def formations(
    place: Place, query: Annotated[models.DateQuery, Query()], request: Request
) -> Response:
    """A country's formations side by side: the waits, the posts and the disputes."""
    return await _ask(request, _side_by_side, place, query)


@routes.get("/tables/{name}", response_model=models.TablePage)
async def table(
    name: Annotated[str, Path(json_schema_extra={"enum": list(TABLES)})],
    query: Annotated[models.TableQuery, Query()],
    request: Request,
) -> Response:
    """A page of one of the tables that `formateur export --world` writes."""
    if name not in TABLES:
        raise HTTPException(
            HTTPStatus.NOT_FOUND, f"there is no table {name!r}; {suggest(name, TABLES)}"
        )
    following = request.url.include_query_params(offset=query.offset + query.limit)
    return await _respond(
        request, partial(_table_page, name, query, f"{following.path}?{following.query}")
    )


def extra_schemas() -> dict[str, Any]:
    """Return the schemas of a report and of a problem, for the components of OpenAPI."""
    text = (PACKAGED / "schema" / "report.schema.json").read_text(encoding="utf-8")
    report = json.loads(text.replace("#/$defs/", SCHEMAS))
    del report["$schema"], report["$id"], report["title"], report["properties"]["page"]
    parts: dict[str, Any] = report.pop("$defs")
    return parts | {"Report": report, "ProblemDetails": models.ProblemDetails.model_json_schema()}


def problem(status: HTTPStatus, detail: str, suggestions: Sequence[str] = ()) -> Reply:
    """Return problem details, in which the options of the command line are parameters."""
    detail = re.sub(r"--(date|vote|if|goal|full|since|where|sort)\b", r"“\1”", detail)
    detail = re.sub(r"formateur brief '?([^']+)'?$", rf"{API_PREFIX}/polities/\1/brief", detail)
    details = models.ProblemDetails(
        title=status.phrase, status=status, detail=detail, suggestions=list(suggestions)
    )
    return Reply(details.model_dump_json(), status, PROBLEM_JSON)


async def _ask(
    request: Request, question: Callable[..., fm.Report], place: str, query: models.DateQuery
) -> Response:
    opened = request.app.state.server.files.opened
    task = partial(_answer, question, LibraryName(place), query, opened)
    return await _respond(request, task, _scope_of(place))


def _scope_of(place: str) -> str:
    """Return the polity whose files an answer on a ``place`` rests on; ``ALL`` if in doubt."""
    name = polity_id_of(place.lower().replace(" ", "-"))
    # Whom a name means depends on all records, and an envoy's profile rests on several.
    return name if is_library_polity(name) else ALL


async def _respond(request: Request, task: Callable[[], Reply], scope: str = ALL) -> Response:
    """Answer by a worker's ``task``, or say that the client has that answer already."""
    server = request.app.state.server
    opened = server.files.opened
    address = request.scope["path"], request.scope["query_string"]
    is_quick = request.scope["route"].name in QUICK_ROUTES
    is_plain = is_quick and request.query_params.keys() <= {"date"}
    reply = await server.workers.cached(
        request,
        lambda: fingerprint(scope, address, today(), opened and opened.version()),
        partial(_work_out, task),
        "page" if is_plain else "scenario",
    )
    headers = dict(reply.headers)
    if reply.status == HTTPStatus.OK:
        tag = f'"{sha256(reply.content.encode()).hexdigest()[:32]}"'
        headers["ETag"] = f"W/{tag}"  # weak, since it also stands for the compressed reply
        known = request.headers.get("if-none-match", "")
        if tag in known or known == "*":
            return Response(status_code=HTTPStatus.NOT_MODIFIED, headers=headers)
    return Response(reply.content, reply.status, headers, reply.media_type)


# --- in a worker process --------------------------------------------------------------------------


def _work_out(task: Callable[[], Reply]) -> Reply:
    """Return the reply of a ``task``, or its error; neither names one of the user's files."""
    warnings: list[str] = []
    try:
        with redirect_warnings(warnings.append):
            reply = task()
    except RecordError, OSError:
        return problem(HTTPStatus.UNPROCESSABLE_ENTITY, BROKEN_FILE)
    except (FormateurError, VotingError) as error:
        return problem(HTTPStatus.UNPROCESSABLE_ENTITY, str(error), getattr(error, "choices", ()))
    return replace(reply, headers=(("Formateur-Warning", BROKEN_FILE),)) if warnings else reply


def _answer(
    question: Callable[..., fm.Report],
    place: LibraryName,
    query: models.DateQuery,
    opened: UserFile | None,
) -> Reply:
    """Put a ``question`` on a ``place``, with the overlay that the server was ``opened`` on."""
    name, day = place_and_day(place, query.date)
    try:
        polity_id = polity_id_of(find_in_library(name, day)[0])
    except UnknownPlaceError as error:
        if question not in (fm.brief, fm.chronology):
            countries = [part.polity for entity in find_entities(name) for part in entity.parts]
            suggestions = [*dict.fromkeys(countries)] or similar_polities(name)
            detail = explain_unknown_place(name, error) if countries else error
            return problem(HTTPStatus.NOT_FOUND, str(detail), suggestions)
        polity_id = _polity_to_overlay(name, opened)
    overlays = [opened.path] if opened and opened.is_overlay and opened.place == polity_id else []
    try:
        report = question(place, overlays=overlays, **query.model_dump())
    except UnknownPlaceError as error:
        return problem(HTTPStatus.NOT_FOUND, str(error), _similar_names(name, error))
    return Reply(json.dumps(report.to_data(), ensure_ascii=False), media_type=JSON)


def _polity_to_overlay(name: str, opened: UserFile | None) -> str:
    """Return the polity of the ``opened`` file if a profile's ``name`` may be from it; else ""."""
    if opened is None:
        return ""
    found = find_entities(name)
    if not found:  # somebody whom only that file names
        return split_country(name)[0] or opened.place
    is_concerned = len(found) == 1 and any(part.polity == opened.place for part in found[0].parts)
    return opened.place if is_concerned else ""


def _similar_names(name: str, error: UnknownPlaceError) -> list[str]:
    """Return the polities, and then the profiles, that an unknown ``name`` may have meant."""
    polities = similar_polities(name)
    repeated = {*library_formations(), *(profile_address("power", None, key) for key in polities)}
    return [*polities, *(address for address in error.known if address not in repeated)]


def _side_by_side(place: LibraryName, *, date: str | None, overlays: object) -> fm.Report:  # noqa: ARG001 - like the tables, it takes none
    name, day = place_and_day(place, date)
    return fm.compare(name, table="formations", date=day)


def _list_polities() -> Reply:
    rows = fm.compare().table("polities").rows
    summaries = [models.PolitySummary(id=row["polity"], **row) for row in rows]
    return Reply(models.PolityList(polities=summaries).model_dump_json(), media_type=JSON)


def _table_page(name: str, query: models.TableQuery, next_address: str) -> Reply:
    rows, unjudged = select_rows(name, query.where, query.sort, today())
    end = query.offset + query.limit
    columns = columns_of(world_codebook(), name).values()
    page = models.TablePage(
        table=name,
        total=len(rows),
        unjudged=unjudged,
        next=next_address if end < len(rows) else None,
        rows=list(map(dict, rows[query.offset : end])),
        columns=[models.ColumnDescription(**column._asdict()) for column in columns],
    )
    return Reply(page.model_dump_json(), media_type=JSON)
