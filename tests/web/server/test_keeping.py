"""What is saved is what is on the screen, in a browser without JavaScript. All news is invented."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from shutil import rmtree
from typing import Any

import pytest
import yaml
from bs4 import BeautifulSoup
from httpx2 import Client, Response
from server_load import AUTHORIZATION, running

pytestmark = [pytest.mark.past_record, pytest.mark.costly]
SOURCE, DAY, NEXT_DAY = "https://example.org/a", "2025-12-05", "2025-12-06"
VOTE = {"e-on": "censure", "e-outcome": "failed", "e-in_favour": "60", "e-against": "70"}
RESULT = "Election: Labor 80, Liberal 70"


class Screen:
    """A page, whose form of an event is filled in and sent as a browser would."""

    def __init__(self, client: Client, reply: Response) -> None:
        self.client, self.status = client, reply.status_code
        self.page = BeautifulSoup(reply.text, "html.parser")
        self.values: dict[str, list[str]] = {}
        for control in self.page.select("#server-add .server-form :is(input, select)"):
            if control.name == "select":
                option = control.select_one("[selected]")
                self.values.setdefault(control["name"], []).append(
                    option["value"] if option else ""
                )
            elif control.get("type") != "checkbox" or control.has_attr("checked"):
                self.values.setdefault(control["name"], []).append(control["value"])

    def text(self, selector: str) -> str:
        return " ".join(" ".join(item.text for item in self.page.select(selector)).split())

    def fill(self, changes: dict[str, str]) -> Screen:
        """Set controls by name; the seats of a party are named by its id."""
        for name, value in changes.items():
            if name in self.values.get("e-list", ()):
                self.values["e-results"][self.values["e-list"].index(name)] = value
            else:
                self.values[name] = [value]
        return self

    def preview(self) -> Screen:
        action = self.page.select_one("#server-add .server-form")["action"]
        return Screen(self.client, self.client.get(action, params=self.values))

    def keep(self) -> Screen:
        action = self.page.select_one("#server-add .server-form [formmethod=post]")["formaction"]
        return Screen(self.client, self.client.post(action, data=self.values))

    def follow(self, words: str) -> Screen:
        link = next(item for item in self.page.select("#server-tools a") if words in item.text)
        return Screen(self.client, self.client.get(link["href"]))


class Desk:
    def __init__(self, client: Client, home: Path) -> None:
        self.client, self.home = client, home

    def open(self, place: str, query: dict[str, Any] | None = None) -> Screen:
        return Screen(self.client, self.client.get(f"{place}.html", params=query))

    def preview(self, place: str, **query: Any) -> Screen:
        return self.open(place, {"source": SOURCE, "day": DAY} | query)

    def events(self, place: str) -> list[dict[str, Any]]:
        path = self.home / "records" / f"{place}.yaml"
        file = yaml.load(path.read_text("utf-8"), yaml.BaseLoader) if path.exists() else {}  # noqa: S506
        return file.get("events") or []


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Desk]:
    home = tmp_path_factory.mktemp("home")
    options = {"headers": AUTHORIZATION, "timeout": 120, "trust_env": False}
    with running(home) as site, Client(base_url=site, follow_redirects=True, **options) as client:
        yield Desk(client, home)


@pytest.fixture
def desk(server: Desk) -> Desk:
    for folder in ("records", "history"):
        rmtree(server.home / folder, ignore_errors=True)
    return server


def test_a_date_to_come_is_on_the_page_at_once_and_leaves_its_day(desk: Desk) -> None:
    title = desk.open("germany").page.title
    date = {"e-what": "other", "e-title": "the provincial elections", "e-due": "2026-03-17"}
    desk.preview("germany", form="event.scheduled", **date | {"day": "2025-12-20"}).keep()
    after = desk.open("germany")
    assert "provincial elections" in after.text("main")
    assert after.page.title == title


@pytest.mark.parametrize(
    ("change", "saved"),
    [
        ({"day": NEXT_DAY}, f"'date': '{NEXT_DAY}'"),
        ({"alp": "81", "lib": "69"}, "'alp': '81'"),
        ({"e-provisional": "true"}, "'provisional': 'true'"),
    ],
)
def test_a_change_after_the_preview_is_previewed_and_then_saved(
    desk: Desk, change: dict[str, str], saved: str
) -> None:
    form = desk.preview("australia", form="election").fill({"alp": "80", "lib": "70"})
    again = form.preview().fill(change).keep()
    assert (desk.events("australia"), bool(again.text("#server-changed"))) == ([], True)
    assert again.keep().text("#server-saved")
    assert saved in str(desk.events("australia"))


def test_a_changed_sentence_is_previewed_and_a_changed_source_is_saved(desk: Desk) -> None:
    again = desk.preview("slovakia", event="Fico resigns").fill({"event": "Note: rain"}).keep()
    assert "Rain" in again.text("#server-effect")
    again.fill({"source": f"{SOURCE}/other"}).keep()
    assert "rain" in str(desk.events("slovakia")).lower()
    assert f"{SOURCE}/other" in (desk.home / "records" / "slovakia.yaml").read_text("utf-8")


def test_a_publisher_is_no_source_but_a_headline_is(desk: Desk) -> None:
    refused = desk.preview("slovakia", event="Fico resigns").fill({"source": "Reuters"}).keep()
    assert {"address", "headline;"} <= {*refused.text("#event-error").split()}
    assert "-20" not in refused.text("#event-error")  # as in the id of a source
    assert refused.values["event"] == ["Fico resigns"]
    headline = "Slovak leader quits after protests"
    saved = refused.fill({"source": headline}).preview().keep()
    assert saved.follow("Correct").values["source"] == [headline]


@pytest.mark.parametrize("at_once", [1, 2])
def test_a_double_click_saves_once_and_says_so(desk: Desk, at_once: int) -> None:
    screen = desk.preview("slovakia", event="2 seats go from Smer to PS")
    with ThreadPoolExecutor(at_once) as clicks:
        pages = list(clicks.map(Screen.keep, [screen, screen]))
    assert ["2 seats" in page.text("#server-saved") for page in pages] == [True, True]
    assert len(desk.events("slovakia")) == 1
    assert pages[1].page.select("#server-edit[open] #server-add[open]")


def test_what_was_taken_back_is_not_said_to_be_saved(desk: Desk) -> None:
    screen = desk.preview("slovakia", event="Fico resigns")
    undo = screen.keep().page.select("form[action=undo] input")
    desk.client.post("undo", data={item["name"]: item["value"] for item in undo})
    again = screen.keep()
    assert (again.status, desk.events("slovakia")) == (409, [])


def two_corrections(desk: Desk, first: dict[str, str], second: dict[str, str]) -> Screen:
    """Open the latest event twice, save the ``first`` changes, and send the ``second``."""
    ben, anna = (desk.open("slovakia").follow("Correct") for _ in range(2))
    anna = anna.fill(second).preview()
    assert ben.fill(first).preview().keep().text("#server-saved")
    return anna.keep()


@pytest.mark.parametrize(
    ("first", "holds"),
    [
        ({"e-in_favour": "61"}, ["'61'"]),
        ({"e-abstaining": "3", "day": NEXT_DAY}, ["'3'", NEXT_DAY]),
    ],
)
def test_corrections_of_different_fields_both_hold(
    desk: Desk, first: dict[str, str], holds: list[str]
) -> None:
    desk.preview("slovakia", form="vote", **VOTE).keep()
    warned = two_corrections(desk, first, {"e-against": "69"})
    assert (warned.status, "both changed" in warned.text("#server-conflict")) == (409, False)
    warned.keep()
    (event,) = desk.events("slovakia")
    assert [value for value in (*holds, "'69'") if value not in str(event)] == []


def test_a_clash_on_one_field_is_shown_with_both_values(desk: Desk) -> None:
    desk.preview("slovakia", form="vote", **VOTE).keep()
    warned = two_corrections(desk, {"e-in_favour": "61", "e-against": "68"}, {"e-against": "69"})
    assert "“Votes against”. The form has your value; theirs is: 68" in warned.text(
        "#server-conflict"
    )
    assert (warned.values["e-in_favour"], warned.values["e-against"]) == (["61"], ["69"])


def test_a_colleagues_new_head_is_not_reverted(desk: Desk) -> None:
    desk.preview(
        "slovakia", form="government", **{"e-head": "Ann Sample", "e-cabinet": "ps"}
    ).keep()
    for head in ("Ann Sámple", "Bo Probe"):
        status = "" if head == "Bo Probe" else "caretaker"
        warned = two_corrections(desk, {"e-head": head}, {"e-status": status})
        assert head in warned.keep().text("#server-saved")
        assert desk.events("slovakia")[0]["government"].get("status", "") == status


def test_the_seats_of_an_election_are_merged_by_party(desk: Desk) -> None:
    desk.preview("slovakia", event="Election: Smer 50, PS 50, Hlas 30, KDH 20").keep()
    two_corrections(desk, {"smer": "51", "ps": "49"}, {"hlas": "29", "kdh": "21"}).keep()
    (event,) = desk.events("slovakia")
    assert event["election"]["seats"] == {"smer": "51", "ps": "49", "hlas": "29", "kdh": "21"}


def test_corrections_of_an_event_of_the_library_are_merged(desk: Desk) -> None:
    query = {"replaces": "2025-02-23-election", "source": SOURCE}
    ben, anna = (desk.open("germany", query) for _ in range(2))
    anna = anna.fill({"afd": "151", "linke": "65"}).preview()
    ben.fill({"cdu": "163", "spd": "121"}).preview().keep()
    anna.keep().keep()
    (event,) = desk.events("germany")
    assert event["election"]["seats"].items() >= {"cdu": "163", "afd": "151"}.items()


def test_correct_replaces_an_election_also_under_a_later_day(desk: Desk) -> None:
    opened = desk.preview("australia", event=RESULT).keep().follow("Correct")
    opened.fill({"day": NEXT_DAY, "alp": "79", "lib": "71"}).preview().keep()
    assert [(item["date"], "election" in item) for item in desk.events("australia")] == [
        (NEXT_DAY, True)
    ]


@pytest.mark.parametrize(("answer", "entries"), [("It is a newer count", 2), ("is wrong", 1)])
def test_a_second_result_is_a_count_or_a_correction_as_the_editor_says(
    desk: Desk, answer: str, entries: int
) -> None:
    desk.preview("australia", event=RESULT).keep()
    asked = desk.preview("australia", event="Election: Labor 79, Liberal 71", day=NEXT_DAY)
    asked.follow(answer).keep()
    assert len(desk.events("australia")) == entries


def test_a_program_that_replaces_a_result_under_a_later_day_adds_a_count(desk: Desk) -> None:
    reference = desk.preview("australia", event=RESULT).keep().follow("Correct").values["replaces"]
    sent = {"page": "australia", "source": SOURCE, "day": NEXT_DAY, "replaces": reference}
    sent["event"] = "Election: Labor 79, Liberal 71"
    reply = desk.client.post("keep", data=sent, follow_redirects=False)
    assert (reply.status_code, reply.headers["location"]) == (303, "/australia.html")
    assert ["count" in item for item in desk.events("australia")] == [False, True]


def test_only_the_last_count_is_told_and_the_counts_hold_up_their_election(desk: Desk) -> None:
    for seats in ("68, not yet called 32", "77, not yet called 23", "80, Nationals 20"):
        saved = desk.preview("australia", event=f"Election: Liberal 50, Labor {seats}").keep()
    assert "80" in saved.text("h1")
    assert "77" not in saved.text("#answer")
    undo = saved.page.select("form[action=undo]")[-1].select("input")
    reply = desk.client.post("undo", data={item["name"]: item["value"] for item in undo})
    refusal = Screen(desk.client, reply).text("main")
    assert (refusal.count("Labor 77"), refusal.count("Labor 80")) == (1, 1)


@pytest.mark.parametrize(
    "query",
    [
        {"party": ["CDU/CSU", "SPD", "Dawn (new)"], "share": ["40.5", "30", "20"]},
        {"if": "Union 40.5%, SPD 30%, Dawn (new) 20%"},
    ],
)
def test_the_poll_form_keeps_its_poll(desk: Desk, query: dict[str, Any]) -> None:
    values = [
        item["value"] for item in desk.open("germany", query).page.select("#server-poll input")
    ]
    rows = {party: share for party, share in zip(values[::2], values[1::2], strict=True) if share}
    assert rows == {"CDU/CSU": "40.5", "SPD": "30", "Dawn (new)": "20"}


@pytest.mark.parametrize(
    ("title", "motion"),
    [("the start of the no-confidence debate", "censure"), ("a vote of confidence", "confidence")],
)
def test_a_passed_date_opens_the_form_of_its_motion(desk: Desk, title: str, motion: str) -> None:
    due = {"e-what": "confidence vote", "e-due": "2025-12-10", "e-title": title}
    saved = desk.preview("slovakia", form="event.scheduled", **due).keep()
    assert saved.text("#server-saved").startswith(f"Saved: The date of {title} is 10 December")
    assert desk.open("slovakia", {"form": "overdue"}).values["e-on"] == [motion]
