"""Thirty questions and some mistakes, put to the real command by the client of the protocol's own SDK."""

import asyncio
import json
import os
import re
import sys
from datetime import date
from functools import cache
from typing import Any

import pytest
from jsonschema import Draft202012Validator
from mcp import Client, StdioServerParameters
from mcp.server.mcpserver.exceptions import ToolError

import formateur as fm
from formateur.mcp import build_server
from formateur.mcp.assistant import Assistant
from formateur.mcp.server import SCHEMA_URI
from formateur.record.catalog.library import RECORD_DATE
from formateur.record.model.commitments import KINDS as COMMITMENTS
from formateur.record.model.event import KINDS
from formateur.storage.briefings import briefing_file, issue_files
from formateur.storage.files import load_period
from formateur.storage.formats.atomic_write import save_with_folders
from formateur.web.addresses import day_page, place_of, published_days
from formateur.web.site.pages import pages
from formateur.web.site.profile_files import profile_pages

EVE = {"place": "Iraq", "day": "2022-02-06"}
GERMANY, ISRAEL = (
    {"place": "Germany", "day": "2025-11-15"},
    {"place": "Israel", "day": "2020-03-17"},
)
Call = tuple[str, dict[str, Any], str]


def what_if(place: dict[str, str], expected: str, **assumption: Any) -> Call:
    return "what_if", {**place, "assumptions": [assumption]}, expected


SCRIPT: dict[str, Call] = {
    "Who is Gantz?": ("find", {"name": "Gantz"}, "israel"),
    "Where is there a Fianna Fail?": ("find", {"name": "Fianna Fail"}, "ireland-party-ff.html"),
    "Have you anything on Germny?": ("find", {"name": "Germny"}, "germany.html"),
    "What is the Framework?": ("find", {"name": "Coordination Framework"}, "Bloc"),
    "Who governs Holland?": ("brief", {"place": "Holland", "day": "2025-01-15"}, "Dick Schoof"),
    "When does Germany vote?": (
        "brief",
        {"place": "Deutschland", "day": "2025-01-15"},
        "23 February",
    ),
    "Has Israel a government yet?": (
        "brief",
        {"place": "Israel", "day": "2099-01-01"},
        "latest day on record",
    ),
    "Who led Denmark in 1975?": ("brief", {"place": "Denmark 1975"}, "Jørgensen"),
    "Could Iraq elect a president on 7 February?": ("brief", EVE, "175"),
    "Why not?": ("why", EVE, "Sadrists"),
    "Why did the sitting fail?": ("why", {**EVE, "day": "2022-02-07"}, "boycott"),
    "Why does Merz stay?": ("why", GERMANY, "316"),
    "What blocks Gantz?": ("why", ISRAEL, "Netanyahu"),
    "What if the SPD left?": what_if(GERMANY, "208", kind="cabinet", party="SPD", move="leaves"),
    "And as an event?": what_if(
        GERMANY, "208", kind="event", event={"cabinet": {"parties": ["spd"], "do": "leave"}}
    ),
    "What if 20 rebelled?": what_if(
        GERMANY, "308", kind="position", party="spd", position="against", members=20
    ),
    "What if five defected?": what_if(
        GERMANY, "323", kind="seats", party="SPD", to="Left", seats=5
    ),
    "What if Merz went?": what_if(GERMANY, "Merz", kind="resigns", person="Merz"),
    "What if Shas came over?": what_if(
        ISRAEL, "70", kind="position", party="Shas", position="for", candidate="Gantz"
    ),
    "And the first route?": what_if(ISRAEL, "61", kind="route", number=1),
    "Had Siyada come?": what_if(
        EVE, "no longer deny the quorum", kind="position", party="Siyada", position="attends"
    ),
    "Without its boycott?": what_if(EVE, "226", kind="drop", id="siyada-boycott"),
    "With a lower quorum?": what_if(
        EVE, "165", kind="sentence", text="The quorum is half of the members"
    ),
    "And by this poll?": what_if(
        GERMANY,
        "majority",
        kind="poll",
        results={"CDU/CSU": 26, "AfD": 25, "SPD": 14, "Greens": 12, "Left": 10.5},
    ),
    "Could Merz govern with the AfD?": (
        "coalitions",
        {**GERMANY, "having": ["CDU", "AfD"]},
        "depends on the AfD",
    ),
    "Can Britain do without Labour?": (
        "coalitions",
        {"place": "UK", "day": "2025-11-15", "without": ["Labour"]},
        "without Labour",
    ),
    "Can Tusk override a veto?": (
        "brief",
        {"place": "Poland", "day": "2025-11-15", "vote": "veto"},
        "276",
    ),
    "And with Law and Justice?": what_if(
        {"place": "Poland", "day": "2025-11-15", "vote": "veto"},
        "would have the votes to override",
        kind="position",
        party="Law and Justice",
        position="for",
        vote="veto",
    ),
    "Which coalitions has Saudi Arabia?": (
        "coalitions",
        {"place": "Saudi Arabia", "day": "2025-11-15"},
        "not on record",
    ),
    "Who will govern Germany?": (
        "forecast",
        {"place": "Germany", "day": "2025-02-24"},
        "Track record",
    ),
    "And after this poll?": (
        "forecast",
        {
            **GERMANY,
            "poll": {"CDU/CSU": 45, "AfD": 25, "SPD": 20},
            "assumptions": ["SPD leaves the cabinet"],
        },
        "If an election were held today",
    ),
    "What did the court rule?": ("events", {**EVE, "about": "court"}, "3 February 2022"),
    "Which pledge is Siyada's?": ("events", {**EVE, "about": "Siyada"}, "siyada-boycott"),
    "How did the first vote on Merz go?": (
        "events",
        {"place": "germany-2025", "about": "Merz"},
        "310 of the 316 votes",
    ),
}
MISTAKES: list[Call] = [
    ("find", {"name": "Merz " * 60_000}, "300,000 characters is too long"),
    ("events", {**EVE, "about": "court " * 50_000}, "too long"),
    ("coalitions", {**GERMANY, "having": ["SPD"] * 100_000}, "too long"),
    ("forecast", {**GERMANY, "poll": {"S" * 300_000: 90}}, "too long"),
    what_if(GERMANY, "too long", kind="event", event={"note": ["a" * 300_000]}),
    ("brief", {"place": "Germny"}, "did you mean 'Germany'"),
    ("brief", {"place": __file__}, "no files"),
    ("why", {"place": "Iraq", "day": "soon"}, "valid date"),
    ("find", {"name": ""}, "try a surname"),
    ("brief", {"place": "FDP"}, "germany-party-fdp"),
    ("brief", {"place": "Nouri al-Malki"}, "iraq-person-maliki"),
    ("brief", {"place": "Maliki", "vote": "budget"}, "not with a profile"),
    ("events", {"place": "Maliki", "about": "court"}, "not with a profile"),
    ("why", {"place": "Maliki"}, "a name from Iraq"),
    ("overdue", {"place": "Germany/FDP"}, "a name from Germany"),
    ("compare", {"table": "leaders", "places": ["Maliki"]}, "a name from Iraq"),
    ("event_schema", {"kind": "cabnet"}, "choose ballot"),
    what_if(GERMANY, "the record has a cabinet of", kind="cabinet", party="AfD", move="leaves"),
    what_if(GERMANY, "did you mean 'SPD'", kind="cabinet", party="SDP", move="leaves"),
    what_if(GERMANY, "'joins', 'leaves'", kind="cabinet", party="SPD", move="storms out"),
    what_if(GERMANY, "name a candidate", kind="position", party="SPD", position="tolerates"),
    what_if(
        GERMANY, "missing 'into'", kind="event", event={"split": {"party": "spd", "members": 3}}
    ),
    what_if(GERMANY, "no party 'whigs'", kind="event", event={"election": {"seats": {"whigs": 3}}}),
    what_if(EVE, "did you mean 'siyada-boycott'", kind="drop", id="siyada-boycot"),
]


async def ask(calls: list[Call]) -> tuple[Any, list[Any]]:
    """Return the schema of reports as the server gives it, and the answers."""
    arguments = ["-m", "formateur", "mcp", "--url", "https://example.org"]
    server = StdioServerParameters(command=sys.executable, args=arguments, env=dict(os.environ))
    async with Client(server) as client:
        resource: Any = (await client.read_resource(SCHEMA_URI)).contents[0]
        answers = [await client.call_tool(tool, inputs) for tool, inputs, _ in calls]
        return json.loads(resource.text), answers


@cache
def published_names() -> set[str]:
    formations = map(load_period, fm.library_formations())
    days = (day_page(place_of(item), day) for item in formations for day in published_days(item))
    profiles = (address for page in profile_pages() for address in page.arguments)
    return {*pages(RECORD_DATE), *days, *profiles}


@pytest.mark.parametrize(
    ("place", "day", "served", "published"),
    [
        ("Germany", None, "germany.html", "germany.html"),
        ("Iraq", date(2022, 2, 6), "iraq-2022-02-06.html", "iraq-2022-02-06.html"),
        ("Denmark", date(1975, 6, 1), "denmark-1975-06-01.html", "denmark.html#governments-1975"),
    ],
)
def test_a_link_leads_to_a_page_that_exists(
    place: str, day: date | None, served: str, published: str
) -> None:
    for is_static, address in ((False, served), (True, published)):
        answer: Any = Assistant("/", is_static).brief(place, day)
        assert answer.structured_content["link"] == f"/{address}"


@pytest.mark.costly
def test_a_past_leader_is_found_with_a_place_that_can_be_asked() -> None:
    answer: Any = Assistant("/").find("Helmut Kohl")
    row = answer.structured_content["sections"][0]["rows"][0]
    assert row["page"] == "/germany-person-kohl.html"
    brief = Assistant("/").brief(row["place"], date.fromisoformat(row["day"]))
    assert "Kohl" in str(brief.content)


@pytest.mark.costly
def test_each_answer_is_right_and_short_and_has_its_day_sources_and_page() -> None:
    calls = [*SCRIPT.values(), *MISTAKES]
    schema, answers = asyncio.run(ask(calls))
    validator = Draft202012Validator(schema)
    for call, answer in zip(calls, answers, strict=True):
        text = answer.content[0].text
        assert call[2] in text, call
        assert answer.is_error == (call in MISTAKES), call
        assert (
            len(re.findall(r"\b[^\W\d]+\b", re.sub(r"\(http\S+", "", text.partition("Sources")[0])))
            < 400
        ), call
        assert {*re.findall(r"example.org/(\S+)\.html", text)} <= published_names()
        assert "?if=" not in text
        if answer.is_error:
            continue
        report = answer.structured_content
        validator.validate(report)
        if call[0] != "find":
            assert report["date"]
            assert "\nPage: https://example.org/" in text
            assert report["sources"] or call[0] == "what_if" or "Saudi" in report["title"], call
            is_scenario = call[0] == "what_if" or "poll" in call[1]
            assert ("not the record" in report["title"]) == is_scenario, call


def test_the_structured_content_is_the_report_of_the_command_line() -> None:
    answer = Assistant("").brief("Iraq", date(2022, 2, 6))
    report = fm.brief(fm.load("Iraq").on("2022-02-06")).to_data()
    assert answer.structured_content == {"warnings": [], "link": "iraq-2022-02-06.html", **report}


def test_a_briefing_is_that_of_the_command_line_and_stores_nothing(tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    save_with_folders(briefing_file("weekly"), "countries: [Germany]\nratings: {Germany: Low}\n")
    answer = Assistant("").briefing(["weekly"], day="2025-05-07")
    assert answer.structured_content == {
        "warnings": [],
        **fm.briefing("weekly", date="2025-05-07").to_data(),
    }
    assert "Merz took office" in answer.content[0].text
    assert issue_files("weekly") == []


def test_the_tools_take_little_of_an_assistants_context() -> None:
    tools = asyncio.run(build_server(None).list_tools())
    inputs = json.dumps([(tool.name, tool.description, tool.input_schema) for tool in tools])
    assert len(inputs) < 15_000
    assert [tool.name for tool in tools if not tool.output_schema] == ["event_schema"]


@pytest.mark.parametrize(
    "kind", sorted({*KINDS, *(f"commits.{name}" for name in COMMITMENTS)} - {"commits"})
)
def test_every_kind_of_event_has_a_schema_of_moderate_size(kind: str) -> None:
    text = Assistant("").event_schema(kind)
    assert json.loads(text)["fields"]
    assert len(text) < 8_000


@pytest.mark.costly
def test_the_list_for_language_models_leads_to_every_country() -> None:
    known = pages(RECORD_DATE)
    linked = {*re.findall(r"\]\((\S+)\.html\)", dict(known["llms"].files())["llms.txt"].decode())}
    assert {"netherlands", "tuvalu", "iraq-2021"} <= linked <= published_names()


def test_a_comparison_counts_all_rows_and_gives_the_first() -> None:
    arguments = {"table": "leaders", "places": ["Frankreich"], "since": "2022", "date": "2025"}
    result = asyncio.run(build_server(None).call_tool("compare", arguments | {"limit": 2}))
    table = next(part for part in result.structured_content["sections"] if part["type"] == "table")
    assert "Six terms" in result.content[0].text
    assert [row["leader"] for row in table["rows"]] == ["Jean Castex", "Élisabeth Borne"]


@pytest.mark.parametrize(
    ("tool", "arguments"),
    [
        ("compare", {"table": "cabinets", "places": ["Italy", "France"], "limit": 250}),
        ("why", {"place": "Israel", "day": date(2020, 3, 17)}),
    ],
)
@pytest.mark.costly
def test_a_long_reply_comes_whole_in_short_pages(tool: str, arguments: dict[str, Any]) -> None:
    server, pages = build_server("https://example.org"), []
    while not pages or f"page: {len(pages) + 1}." in pages[-1].content[0].text:
        pages.append(asyncio.run(server.call_tool(tool, {**arguments, "page": len(pages) + 1})))
    assert len(pages) > 1
    assert max(len(page.model_dump_json()) for page in pages) < 60_000
    whole = getattr(Assistant("https://example.org/", is_static=True), tool)(**arguments)
    texts = [re.split("\nPage: |\n\nPage ", page.content[0].text)[0] for page in pages]
    warnings = "".join(f"Warning: {text}\n\n" for text in whole.structured_content["warnings"])
    assert all(text.startswith(warnings) for text in texts)
    assert "".join(text.removeprefix(warnings) for text in texts) == whole.content[0].text

    def joined(replies: list[Any], name: str) -> list[Any]:
        items = [item for reply in replies for item in reply.structured_content[name]]
        return [row for item in items for row in item.get("rows", item.get("routes", [item]))]

    for name in ("sections", "sources", "findings", "evidence"):
        assert joined(pages, name) == joined([whole], name)
    with pytest.raises(ToolError, match=f"the last is {len(pages)}"):
        asyncio.run(server.call_tool(tool, {**arguments, "page": len(pages) + 1}))


def test_an_error_is_short_too() -> None:
    with pytest.raises(ToolError) as error:
        asyncio.run(build_server(None).call_tool("compare", {"where": [1] * 5000}))
    assert len(str(error.value)) < 60_000


def test_null_assumptions_are_none() -> None:
    question = {"place": "Germany", "day": "2025-06-01", "assumptions": None}
    assert "Merz" in asyncio.run(build_server(None).call_tool("brief", question)).content[0].text


@pytest.mark.parametrize("limit", [0, 4])
def test_an_assistant_gets_the_same_coalitions_as_python(limit: int) -> None:
    day = date(2022, 2, 6)
    answer: Any = Assistant("/").coalitions("Iraq", day, limit=limit)
    tables = {
        part["topic"]: part["rows"]
        for part in answer.structured_content["sections"]
        if "rows" in part
    }
    expected = fm.coalitions("Iraq", date=day, limit=limit or None)
    for topic in ("routes", "partners"):
        assert tables[topic] == json.loads(json.dumps(expected.table(topic).rows))
