"""Briefings on a desk: who sees and writes them, two editors at once, and what is typed."""

import re
from collections.abc import Iterator
from html import unescape
from pathlib import Path

import pytest
from bs4 import BeautifulSoup
from httpx2 import Client
from server_load import as_user, free_port, shared, started

from formateur.editing.briefing_edits import briefing_history
from formateur.storage.briefings import briefing_file, issue_files, read_briefing

pytestmark = [pytest.mark.costly, pytest.mark.past_record]

NOTES, ISSUE = "/briefing.html?name=weekly", "/briefing-issue.html?name=weekly"
READING = (
    "/briefings.html",
    ISSUE,
    "/api/v1/briefing?place=weekly",
    "/api/v1/briefing?place=weekly&format=html",
    "/follow-briefing.atom?name=weekly",
    "/follow-briefing.ics?name=weekly",
    "/inbox.html?briefing=weekly",
)
WRITING = (
    "/briefing.html",
    "/briefing-settings.html",
    "/briefing-sent",
    "/briefing-unsent",
    "/briefing-delete",
)
HOSTILE = '<script>alert("Zebra")</script></textarea> =1+1 {{ 7*7 }} \x00\u202e\x0bnext'


@pytest.fixture(scope="module")
def desk(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Path, Client, Client, Client]]:
    home = tmp_path_factory.mktemp("home")
    with (
        shared(home, "anna", "ben") as (_, address),
        as_user(address, "anna") as anna,
        as_user(address, "ben") as ben,
        as_user(address, "rita") as rita,
    ):
        yield home, anna, ben, rita


@pytest.fixture
def anna(desk, monkeypatch: pytest.MonkeyPatch) -> Iterator[Client]:
    """An editor, who has just made the briefing “Weekly”."""
    monkeypatch.setenv("FORMATEUR_HOME", str(desk[0]))
    form = {"title": "Weekly", "place": ["slovakia", "france"], "scale": "Calm, Tense"}
    for _ in range(2):  # a double click
        made = desk[1].post("/briefing-settings.html", data=form)
        assert made.headers["location"] == "/inbox.html?briefing=weekly"
    yield desk[1]
    assert desk[1].post("/briefing-delete?name=weekly").status_code == 303


def form_of(html: str) -> dict[str, list[str]]:
    """What a browser would send of the page's first form that posts."""
    values = {}
    for control in (
        BeautifulSoup(html, "html.parser").select_one("main form[method=post]").select("[name]")
    ):
        value = control.get("value", "")
        if control.name == "select":
            value = (control.select_one("[selected]") or control.option)["value"]
        elif control.name == "textarea":
            value = control.text
        elif control.get("type") == "checkbox" and not control.has_attr("checked"):
            continue
        values.setdefault(control["name"], []).append(value)
    return values


def opened(client: Client, address: str) -> str:
    while "refresh" in (response := client.get(address).raise_for_status()).headers:
        assert "countries are done" in response.text
    return response.text


def test_readers_see_briefings_and_write_nothing(desk, anna):
    rita, before = desk[3], briefing_file("weekly").read_bytes()
    for address in READING:
        assert "<form" not in opened(rita, address).partition("<main")[2], address
    assert rita.get(NOTES).headers["location"] == ISSUE
    for address in WRITING:
        assert (
            rita.post(f"{address}?name=weekly", data=form_of(opened(anna, NOTES))).status_code
            == 403
        )
    assert briefing_file("weekly").read_bytes() == before


def test_readers_of_an_open_server_learn_nothing(desk, anna):
    port = free_port()
    with started(desk[0], f"--port={port}", f"--address=http://127.0.0.1:{port}") as server:
        server.stdout.readline()
        with Client(base_url=f"http://127.0.0.1:{port}", timeout=120, trust_env=False) as stranger:
            for address in READING:
                real, unreal = (
                    stranger.get(address.replace("weekly", name)) for name in ("weekly", "yearly")
                )
                assert real.is_client_error, address
                assert real.text.replace("weekly", "yearly") == unreal.text
            assert "Weekly" not in stranger.get("/inbox.html").text


def test_two_editors_keep_both_edits_and_a_conflict_keeps_what_was_typed(desk, anna):
    ben = desk[2]
    annas, bens = form_of(opened(anna, NOTES)), form_of(opened(ben, NOTES))
    assert (
        anna.post(
            NOTES, data=annas | {"comment-france": "Hers", "rating-france": "Calm"}
        ).status_code
        == 303
    )
    assert ben.post(NOTES, data=bens | {"comment-slovakia": "His"}).status_code == 303

    refused = ben.post(NOTES, data=bens | {"comment-france": "His too", "rating-slovakia": "Tense"})
    assert (refused.status_code, "It is now: Hers" in refused.text) == (409, True)
    assert read_briefing("weekly").ratings == {"france": "Calm"}
    assert ben.post(NOTES, data=form_of(refused.text)).status_code == 303

    saved = read_briefing("weekly")
    assert saved.ratings == {"france": "Calm", "slovakia": "Tense"}
    assert {place: item.text for place, item in saved.comments.items()} == {
        "france": "His too",
        "slovakia": "His",
    }
    assert [change.entered.by for change in briefing_history("weekly")[:4]] == [
        "ben",
        "ben",
        "anna",
        "anna",
    ]


def test_what_is_typed_stays_text(anna):
    typed = {"comment-france": HOSTILE, "date-day": "2099-01-01", "date-text": HOSTILE}
    assert anna.post(NOTES, data=form_of(opened(anna, NOTES)) | typed).status_code == 303
    text = read_briefing("weekly").comments["france"].text
    assert text == '<script>alert("Zebra")</script></textarea> =1+1 {{ 7*7 }}   \nnext'
    assert form_of(opened(anna, NOTES))["comment-france"] == [text]
    for address in (NOTES, *READING):
        page = opened(anna, address)
        assert "<script>alert" not in page or address == "/api/v1/briefing?place=weekly"
        assert "Zebra" not in page or "follow" not in address
    assert '<script>alert("Zebra")' in unescape(
        opened(anna, "/api/v1/briefing?place=weekly&format=html")
    ).replace("”", '"').replace("“", '"')


@pytest.mark.parametrize(
    ("typed", "message"),
    [
        ({"rating-france": "Dire"}, "not on the scale"),
        ({"comment-slovakia": "x" * 5000}, "shorten it"),
        ({"date-text": "A vote"}, "Give the day"),
        ({"date-day": "2020-01-01", "date-text": "A vote"}, "has passed"),
    ],
)
def test_a_refused_form_keeps_its_text(anna, typed, message):
    before = briefing_file("weekly").read_bytes()
    refused = anna.post(
        NOTES, data=form_of(opened(anna, NOTES)) | {"comment-france": "Kept"} | typed
    )
    assert (refused.status_code, message in refused.text) == (422, True)
    assert form_of(refused.text)["comment-france"] == ["Kept"]
    assert briefing_file("weekly").read_bytes() == before


def test_a_damaged_file_is_named_and_not_overwritten(anna):
    form, path = form_of(opened(anna, NOTES)), briefing_file("weekly")
    path.write_text(damaged := "countries: [france]\nratings: [\n")
    refused = anna.post(NOTES, data=form | {"comment-france": "Kept"})
    assert form_of(refused.text)["comment-france"] == ["Kept"]
    for page in (refused.text, anna.get(NOTES).text, anna.get("/briefings.html").text):
        assert re.search(r"weekly\.yaml, line \d", page, re.IGNORECASE)
        assert str(path.parent) not in page
    assert path.read_text() == damaged


def test_only_the_issue_that_was_shown_is_marked_as_sent_and_it_can_be_taken_back(anna):
    shown = form_of(opened(anna, ISSUE))
    anna.post(NOTES, data=form_of(opened(anna, NOTES)) | {"rating-france": "Tense"})
    assert (
        anna.post("/briefing-sent?name=weekly", data=shown).status_code,
        issue_files("weekly"),
    ) == (409, [])

    shown = form_of(opened(anna, ISSUE))
    for _ in range(2):
        assert anna.post("/briefing-sent?name=weekly", data=shown).status_code == 303
    (issue,) = issue_files("weekly")
    assert anna.get(f"/briefing-sent.docx?name=weekly&issue={issue.stem}").content[:2] == b"PK"
    assert anna.get("/briefing-sent.docx?name=weekly&issue=../../token").status_code == 404
    statuses = [
        anna.post("/briefing-unsent?name=weekly", data={"issue": issue.stem}).status_code
        for _ in range(2)
    ]
    assert (statuses, issue_files("weekly")) == ([303, 409], [])


def test_an_unknown_country_or_a_path_is_refused(anna):
    unknown = anna.get("/api/v1/briefing?place=Frnace&place=Slovakia")
    assert (unknown.status_code, "did you mean 'France'" in unknown.json()["detail"]) == (404, True)
    for name in ("../records/france", "/etc/passwd", "weekly.yaml"):
        assert anna.get("/briefing.html", params={"name": name}).status_code == 404
        assert (
            anna.post(
                "/briefing.html", params={"name": name}, data=form_of(opened(anna, NOTES))
            ).status_code
            == 422
        )
