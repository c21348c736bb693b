"""`formateur serve`, started as a user starts it and asked over the wire."""

import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import replace
from html import unescape
from pathlib import Path

import pytest
from bs4 import BeautifulSoup
from httpx2 import Client
from server_load import AUTHORIZATION, running

import formateur as fm
from formateur.cli import run
from formateur.questions.arguments import today
from formateur.record.catalog.countries import places
from formateur.storage.files import load_period
from formateur.web.server.answering.tools import polled_parties
from formateur.web.views.polity_page import PolityPage
from helpers.small import as_own_file

pytestmark = pytest.mark.past_record

EVENT = {"event": "SPD leaves the cabinet", "source": "https://example.org/a", "day": "2025-12-01"}
POLL = {"CDU/CSU": "26", "AfD": "25", "SPD": "14", "Greens": "12", "Left": "10.5", "FDP": "6"}


@pytest.fixture(scope="module")
def mine(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("home") / "mine.yaml"
    path.write_text(as_own_file("mine", load_period("germany-2025")), encoding="utf-8")
    return path


@pytest.fixture(scope="module")
def client(mine: Path) -> Iterator[Client]:
    with (
        running(mine.parent, str(mine), "--url", "https://example.org/site") as address,
        Client(base_url=address.removesuffix("mine.html"), timeout=60, trust_env=False) as client,
    ):
        client.headers.update(AUTHORIZATION)
        yield client


def tools_of(html: str) -> str:
    return html.partition('id="server-tools"')[2].partition('id="server-status"')[0]


def links_after(html: str, element: str) -> list[str]:
    rest = html.partition(f'id="{element}"')[2]
    return [*map(unescape, re.findall(r'<a [^>]*href="([^"]+)"', rest))]


def undo_form(html: str) -> dict[str, str]:
    """Return the fields of the form that takes back the latest event."""
    form = html.partition('action="undo"')[2].partition("</form>")[0]
    return dict(re.findall(r'name="(\w+)" value="([^"]*)"', form))


@pytest.mark.costly
def test_a_day_has_a_page_its_json_and_a_canonical_address(client: Client) -> None:
    page = client.get("/denmark-1975-06-01.html")
    assert 'href="https://example.org/site/denmark-1975-06-01.html"' in page.text
    assert page.headers["content-security-policy"].startswith("default-src 'none'")
    assert page.headers["content-encoding"] == "gzip"
    expected = PolityPage(fm.load("Denmark").on("1975-06-01")).data()
    assert client.get("/denmark-1975-06-01.json").json() == expected


@pytest.mark.costly
def test_a_button_adds_the_routes_that_coalitions_finds(client: Client) -> None:
    page = BeautifulSoup(client.get("/germany-2017-11-20.html").text, "html.parser")
    assert (len(page.select("button[name=routes]")), page.select("#found")) == (1, [])
    page = BeautifulSoup(client.get("/germany-2017-11-20.html?routes=1").text, "html.parser")
    limit = len(page.select("#bars .routes > li")) + 10
    rows = fm.coalitions("Germany", date="2017-11-20", limit=limit).table("routes").rows
    assert page.select("#found li")
    assert [int(n.text) for n in page.select(".routes .n")] == [row["votes_for"] for row in rows]


@pytest.mark.costly
def test_a_what_if_after_a_sitting_offers_its_eve(client: Client) -> None:
    assumed = {"if": "the Sadrists end their boycott"}
    page = BeautifulSoup(client.get("/iraq-2022-02-07.html", params=assumed).text, "html.parser")
    assert page.select("#status")[0].text == "Sitting of 7 February, without a quorum"
    assert page.select("#later a")[0]["href"] == "iraq-2022-02-06.html#vote=president"
    eve = BeautifulSoup(client.get(f"/{page.select('.eve a')[0]['href']}").text, "html.parser")
    assert [eve.select(part)[0].text for part in (".big", ".mid")] == ["247", "can attend"]


@pytest.mark.costly
def test_a_day_before_the_record_leads_to_its_first(client: Client) -> None:
    page = client.get("/denmark-1800-01-01.html")
    assert page.status_code == 404
    assert f'href="denmark-{fm.load("Denmark").begins}.html"' in page.text


@pytest.mark.costly
def test_the_other_pages_and_the_static_files_are_those_of_the_site(client: Client) -> None:
    assert client.get("/law-germany-1949.json").json()["country"] == "Germany"
    assert client.get("/follow-germany.atom").headers["content-type"] == "application/atom+xml"
    etag = client.get("/server.css").headers["etag"]
    assert client.get("/server.css", headers={"If-None-Match": etag}).status_code == 304


@pytest.mark.costly
def test_each_assumption_can_be_taken_back(client: Client) -> None:
    page = client.get("/germany.html?if=SPD+leaves+the+cabinet&if=Merz+resigns&if=")
    assert links_after(page.text, "server-assumptions")[:2] == [
        "germany.html?if=Merz+resigns",
        "germany.html?if=SPD+leaves+the+cabinet",
    ]


@pytest.mark.costly
def test_the_sentence_that_fails_is_named_kept_and_corrected(client: Client) -> None:
    sentences = ["Merz resigns", "SDP leaves the cabinet", "The Greens join the cabinet"]
    page = client.get("/germany.html", params={"if": sentences})
    assert page.status_code == 422
    assert 'value="SDP leaves the cabinet"' in page.text
    assert 'id="server-assumptions"' not in page.text
    corrected, _other_suggestion, forms, without = links_after(page.text, "if-error")[:4]
    assert forms == "#server-assume"
    assert "resigns&if=The+SPD+leaves+the+cabinet.&if=The+Greens" in corrected
    assert without == "germany.html?if=Merz+resigns&if=The+Greens+join+the+cabinet"
    assert client.get(corrected).status_code == 200
    assert "SDP" in client.get("/germany.json", params={"if": sentences}).json()["detail"]


def test_the_poll_form_offers_polled_parties_that_have_no_seats() -> None:
    assert {*POLL, "BSW"} <= {*polled_parties(fm.load("Germany").on("2025-12-01"))}


def test_the_poll_form_joins_sister_parties_that_a_result_has_both_together_and_apart() -> None:
    germany = fm.load("Germany").on("2025-12-01")
    seats = {**germany.seats, "cdu_csu": {"": 1}}
    assert polled_parties(replace(germany, seats=seats)) == polled_parties(germany)


@pytest.mark.costly
def test_a_poll_leads_to_the_same_page_from_the_form_and_from_a_sentence(client: Client) -> None:
    offered = re.findall(r'name="party" value="([^"]*)"', client.get("/germany.html").text)
    expected = polled_parties(fm.load("Germany").on(today()))  # it changes as the polls age
    assert {*offered} == {*expected, ""}
    form = {"party": offered, "share": [POLL.get(party, "") for party in offered]}
    address = client.get("/germany.html", params=form).headers["location"]
    assert address.startswith("/germany-poll.html?if=")
    sentence = ", ".join(f"{party} {POLL[party]}%" for party in offered if party in POLL)
    assert client.get("/germany.html", params={"if": sentence}).headers["location"] == address
    bare = f"poll: {sentence.replace('%', '')}"
    other = client.get("/germany.html", params={"if": bare}).headers["location"]
    assert other.split("#seats=")[1] == address.split("#seats=")[1]
    assert client.get(address).status_code == 200


@pytest.mark.parametrize("shares", [["70", "60"], ["", ""], ["70", ""], ["70", "x"]])
def test_a_poll_that_cannot_be_counted_comes_back(client: Client, shares: list[str]) -> None:
    page = client.get("/germany.html", params={"party": ["SPD", "AfD"], "share": shares})
    assert page.status_code == 422
    assert f'name="share" value="{shares[0]}"' in page.text


@pytest.mark.costly
def test_an_event_counts_from_when_it_is_kept_until_it_is_taken_back(
    client: Client, mine: Path
) -> None:
    record, before = mine.parent / "records" / "germany.yaml", client.get("/germany.json").json()
    assert "208 of 630" in tools_of(client.get("/germany.html", params=EVENT).text)
    assert not record.exists()
    answers = [client.post("/keep", data={**EVENT, "page": "germany"}) for _ in range(2)]
    assert [answer.status_code for answer in answers] == [303, 422]
    assert client.get("/germany.json").json() != before
    form = undo_form(client.get(answers[0].headers["location"]).text)
    assert [client.post("/undo", data=form).status_code for _ in range(2)] == [303, 409]
    assert client.get("/germany.json").json() == before


@pytest.mark.costly
def test_a_preview_that_a_colleague_has_overtaken_is_shown_anew(client: Client) -> None:
    preview = client.get("/germany.html", params=EVENT).text
    seen = re.findall(r'name="version" value="([^"]*)"', preview)[0]
    quicker = client.post("/keep", data={**EVENT, "event": "Note: a walk", "page": "germany"})
    answer = client.post("/keep", data={**EVENT, "page": "germany", "version": seen})
    assert answer.status_code == 409
    assert "A walk" in answer.text.partition('id="server-conflict"')[2][:500]
    assert "208 of 630" in tools_of(answer.text)
    client.post("/undo", data=undo_form(client.get(quicker.headers["location"]).text))


@pytest.mark.costly
def test_undo_restores_a_formation_file_and_refuses_a_stale_page(
    client: Client, mine: Path
) -> None:
    before = mine.read_bytes()
    stale = undo_form(client.get("/mine.html").text)
    client.post("/keep", data={**EVENT, "page": "mine"})
    assert mine.read_bytes() != before
    assert client.post("/undo", data=stale).status_code == 409
    client.post("/undo", data=undo_form(client.get("/mine.html").text))
    assert mine.read_bytes() == before


@pytest.mark.costly
def test_a_saved_file_is_shown_and_a_broken_one_keeps_its_last_answer(
    client: Client, mine: Path
) -> None:
    valid = mine.read_text(encoding="utf-8").replace("Friedrich", "Fritz")
    versions = set()
    for text in (valid, f"{valid}<i>: [", "", valid):
        mine.write_text(text, encoding="utf-8")
        page = client.get("/mine.html").text
        assert "Fritz Merz" in page
        assert ("the last answer that it gave" in page) == (text != valid)
        versions.add(client.get("/api/version?page=mine").json()["version"])
    assert len(versions) == 3


@pytest.mark.parametrize(
    "headers",
    [
        {"Host": "127.0.0.1.example.org"},
        {"Origin": "http://127.0.0.1:1"},
        {"Origin": "null"},
        {"Sec-Fetch-Site": "same-site"},
    ],
)
def test_another_site_can_neither_read_nor_write(client: Client, headers: dict[str, str]) -> None:
    assert client.get("/mine.html", headers=headers).status_code == 403
    assert client.post("/keep", data={**EVENT, "page": "mine"}, headers=headers).status_code == 403


def test_no_name_leads_to_a_file_or_to_another_site(client: Client, mine: Path) -> None:
    for path in ("/..%2fapp.py", "/%2e%2e/mine.yaml", f"/%2f{mine}", "/%2f%5cexample.org"):
        answer = client.get(path, follow_redirects=True)
        assert (answer.status_code, answer.url.host) == (404, "127.0.0.1")
    for name in (str(mine)[-100:], "../mine"):
        assert client.post("/keep", data={**EVENT, "page": name}).status_code == 404


@pytest.mark.parametrize(
    ("address", "page"),
    [
        ("Deutschland", "germany.html"),
        ("Iraq_2021.html", "iraq-2021.html"),
        ("iraq-2022-2-7.html?if=a", "iraq-2022-02-07.html?if=a"),
        ("laws", "laws.html"),
        ("old/iraq-2021.html", "iraq-2021.html"),
        ("iraq-2021.html?on=2022-02-06&if=a", "iraq-2022-02-06.html?if=a"),
        ("denmark-1975.html?on=1975-06-01", "denmark-1975-06-01.html"),
        ("denmark-1975.html", "denmark.html"),
        ("denmark-1976.html", "denmark.html"),
        ("danmark-1976.html", "denmark-1976-12-31.html"),
        ("germany-poll.html?if=Merz+resigns", "germany.html?if=Merz+resigns"),
    ],
)
def test_the_id_of_a_range_or_another_spelling_leads_on(
    client: Client, address: str, page: str
) -> None:
    assert client.get(f"/{address}").headers["location"].partition("#")[0] == f"/{page}"


@pytest.mark.parametrize(
    ("name", "offered"),
    [
        ("swedn", ["sweden.html"]),
        ("greenland", ["denmark.html"]),
        ("kashmir", []),
        ("denmark-9999", ["denmark.html"]),
        ("iraq-2022-02-30", ["iraq.html"]),
        ("iraq-2022-13-1", ["iraq.html"]),
        ("iraq-2021-notes", ["iraq.html", "iraqi-kurdistan.html"]),
    ],
)
def test_an_unknown_address_is_not_found_and_offers_pages(
    client: Client, name: str, offered: list[str]
) -> None:
    reply = client.get(f"/{name}.html")
    links = BeautifulSoup(reply.text, "html.parser").select("#answer a")
    assert reply.status_code == 404
    assert [link["href"] for link in links] == [*offered, "index.html"]


def test_no_place_without_a_record_opens_the_page_of_another(client: Client) -> None:
    others = [place.slug for place in places() if not place.has_government]
    led_on = [name for name in others if client.get(f"/{name}.html").status_code != 404]
    assert others
    assert led_on == []


@pytest.mark.parametrize("option", ["--port", "--url"])
@pytest.mark.costly
def test_a_bad_option_is_named(
    client: Client, option: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["serve", "--no-browser", option, str(client.base_url.port)]) == 2
    assert f"{option}: " in capsys.readouterr().err


@pytest.mark.costly
def test_a_report_is_pasted_or_sent_as_a_file(client: Client) -> None:
    text = "Iraq's parliament failed to elect a president. Only 85 of the 329 members came."
    pasted = client.post("/read.html", data={"text": text, "day": "2022-02-07"})
    assert "<mark>85</mark>" in pasted.text
    picture = client.post("/read.html", files={"file": ("a.png", b"\x89PNG" * 100_000)})
    assert "The file is a picture" in picture.text
    assert "has only 1 word" in client.post("/read.html", data={"text": "a.md", "day": ""}).text


@pytest.mark.slow
def test_every_answer_to_schemathesis_is_as_described(client: Client, tmp_path: Path) -> None:
    checks = ("status_code", "content_type", "response_headers", "response_schema")
    command = [sys.executable, "-X", "utf8", "-m", "schemathesis.cli"]
    command += ["run", f"{client.base_url}openapi.json"]
    command += ["--checks", ",".join(["not_a_server_error", *map("{}_conformance".format, checks)])]
    command += ["--phases", "examples,fuzzing", "--max-examples", "20", "--max-redirects", "0"]
    command += ["--generation-deterministic", "--request-timeout", "60"]
    command += [f"--header=Authorization: {AUTHORIZATION['Authorization']}"]
    command += ["--exclude-path", "/update"]  # it would use the network
    process = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8")  # noqa: S603 - our own command
    assert process.returncode == 0, process.stdout + process.stderr
    assert "generated" in process.stdout


@pytest.mark.costly
def test_a_sentence_that_is_not_understood_is_offered_as_a_note(client: Client) -> None:
    query = {"form": "sentence", "source": "https://example.org/a", "day": "2025-03-01"}
    page = client.get("/mine.html", params=query | {"event": "It rains"})
    assert "event=Note%3A+It+rains" in page.text
    assert client.get("/mine.html", params=query | {"event": "Note: It rains"}).is_success
