"""The screen that brings countries up to date, on a shared desk without scripts. News is invented."""

import zipfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from io import BytesIO
from pathlib import Path
from shutil import rmtree

import pytest
from bs4 import BeautifulSoup, Tag
from httpx2 import Client
from server_load import as_user, shared

import formateur as fm
from formateur.cli import run
from formateur.editing.add import propose_event
from formateur.editing.change_log import Author, read_history
from formateur.questions.arguments import today
from formateur.record.catalog.library import user_record
from formateur.storage.briefings import briefing_file
from formateur.storage.inbox import NewsReport, add_reports
from formateur.storage.publication import record_archive
from formateur.web.site.pages import pages

pytestmark = [pytest.mark.past_record, pytest.mark.costly]
EDITOR, SOURCE = "quillfeather", "https://example.org/a"
AUTHOR, NOTHING = Author("form", EDITOR), "Nothing else has happened"
WEEKLY = "inbox.html?briefing=weekly"
COUNTRIES = ["spain", "sweden", "israel", "germany", "saudi-arabia", "qatar"]
QUIET = {"place": ["saudi-arabia", "qatar"], "back": WEEKLY}


class Page:
    """A page, whose links are followed and whose forms are sent as a browser would."""

    def __init__(self, client: Client, address: str, sent: dict | None = None) -> None:
        method = "GET" if sent is None else "POST"
        reply = client.request(method, address, data=sent, follow_redirects=True)
        self.client, self.status, self.address = client, reply.status_code, str(reply.url)
        self.soup = BeautifulSoup(reply.text, "html.parser")

    def text(self, selector: str = "main") -> str:
        return " ".join(" ".join(item.text for item in self.soup.select(selector)).split())

    def control(self, name: str) -> Tag:
        controls = self.soup.select("main :is(a, button)")
        return next(item for item in controls if item.get("aria-label", item.text).startswith(name))

    def click(self, name: str, **typed: str) -> Page:
        control = self.control(name)
        if control.name == "a":
            return Page(self.client, control["href"])
        form, sent = control.find_parent("form"), {}
        for field in form.select("input, select"):
            if field.get("type") != "checkbox" or field.has_attr("checked"):
                chosen = field.select_one("[selected]") or field
                sent.setdefault(field["name"], []).append(chosen.get("value", ""))
        if control.has_attr("name"):
            sent[control["name"]] = control["value"]
        action = control.get("formaction", form["action"])
        if control.get("formmethod", form.get("method")) == "post":
            return Page(self.client, action, sent | typed)
        return Page(
            self.client, str(self.client.base_url.join(action).copy_with(params=sent | typed))
        )

    def save(self, **typed: str) -> Page:
        return self.click("See the effect", source=SOURCE, **typed).click("Keep it")

    @property
    def boxes(self) -> list[str]:
        return [box["value"] for box in self.soup.select("form[action=check] [type=checkbox]")]


@pytest.fixture(scope="module")
def desk(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Path, str]]:
    home = tmp_path_factory.mktemp("home")
    with shared(home, EDITOR, "ben") as (_, address):
        yield home, address


@pytest.fixture
def editor(desk: tuple[Path, str], monkeypatch: pytest.MonkeyPatch) -> Iterator[Client]:
    home, address = desk
    monkeypatch.setenv("FORMATEUR_HOME", str(home))
    for folder in ("records", "history", "inbox"):
        rmtree(home / folder, ignore_errors=True)
    briefing_file("weekly").parent.mkdir(exist_ok=True)
    briefing_file("weekly").write_text(f"title: Government watch\ncountries: {COUNTRIES}\n")
    with as_user(address, EDITOR) as client:
        yield client


def report(day: date) -> NewsReport:
    return NewsReport(id="a", day=day, text="A minister quits.", url=SOURCE, publisher="Wire")


def test_each_country_asks_its_oldest_question_and_has_no_box(editor: Client) -> None:
    screen = Page(editor, WEEKLY)
    assert screen.text(".server-todo h3") == "Sweden Israel Spain Germany"
    assert screen.boxes == QUIET["place"]
    assert screen.control("Write ratings")["href"] == "briefing.html?name=weekly"
    assert Page(editor, "inbox.html?place=Sverige&place=qatar").boxes == ["qatar"]
    assert "Sweden" in Page(editor, "inbox.html?place=swedn").text()


def test_a_won_vote_leads_back_and_asks_for_the_oath(editor: Client) -> None:
    screen = Page(editor, WEEKLY).click("Passed: Sweden").save()
    assert WEEKLY in screen.address
    assert "Saved for Sweden" in screen.text("#server-saved")
    assert "sweden" not in screen.boxes
    screen = screen.click("It has taken office: Sweden").save()
    assert fm.load("Sweden").on("2019-01-18").government.head == "lofven"


def test_a_question_stays_if_its_form_is_left_for_other_news(editor: Client) -> None:
    other = Page(editor, WEEKLY).click("Ran out: Israel").click("Something else happened")
    screen = other.save(**{"e-text": "It rains in Jerusalem"})
    assert "It rains" in screen.text("#server-saved")
    assert screen.control("Ran out: Israel")


def test_an_own_date_is_entered_from_the_screen_and_then_answered(editor: Client) -> None:
    form = Page(editor, WEEKLY).click("Add an event: Qatar").click("A date to come")
    due = {"e-what": "other", "e-title": "the municipal elections", "e-due": "2025-12-10"}
    screen = form.save(**due, day="2025-12-01")
    assert screen.boxes == ["saudi-arabia"]
    assert screen.click("Not followed here: Qatar").boxes == QUIET["place"]
    screen = Page(editor, WEEKLY).click("Bring back: Qatar").click("It took place: Qatar").save()
    assert "The municipal elections took place" in screen.text("#server-saved")
    assert (screen.boxes, screen.text(".server-inbox > details")) == (QUIET["place"], "")


def test_two_editors_and_a_double_click_write_one_check_which_can_be_undone(
    editor: Client, desk: tuple[Path, str]
) -> None:
    with as_user(desk[1], "ben") as ben, ThreadPoolExecutor(3) as clicks:
        screens = list(clicks.map(lambda who: Page(who, "check", QUIET), [editor, ben, editor]))
    assert [(screen.status, screen.boxes) for screen in screens] == [(200, [])] * 3
    assert [len(fm.load(place).added) for place in QUIET["place"]] == [1, 1]
    undone = [screens[0].click("Undo: Qatar") for _ in range(2)]
    assert [(screen.status, screen.boxes) for screen in undone] == [(200, ["qatar"])] * 2


def test_a_stale_page_checks_over_no_question_and_no_report(editor: Client) -> None:
    add_reports("qatar", [report(date(2025, 12, 20))])
    Page(editor, WEEKLY).click("Ran out: Israel").click("Dismiss this item")
    screen = Page(editor, "check", QUIET | {"place": COUNTRIES})
    assert (screen.status, screen.text(".server-wrong").count("is not marked")) == (409, 5)
    assert [place for place in COUNTRIES if user_record(place).exists()] == ["saudi-arabia"]
    assert "Saudi Arabia" in screen.text("#server-saved")
    assert "israel" not in screen.boxes
    assert screen.click("Dismiss: Qatar").boxes == ["qatar"]


def test_a_report_that_comes_in_after_the_check_is_still_shown(editor: Client) -> None:
    Page(editor, "check", QUIET)
    add_reports("qatar", [report(today())])
    assert Page(editor, WEEKLY).control("Enter it: Qatar")


@pytest.mark.parametrize("entered", ["form=complete", "event=Nothing+else+has+happened"])
def test_only_nothing_else_needs_no_source_in_a_form(editor: Client, entered: str) -> None:
    Page(editor, f"qatar.html?{entered}&day=2025-12-20").click("Keep it")
    assert [entry.event.sources for entry in fm.load("Qatar").added] == [()]
    refused = Page(editor, "qatar.html?event=Note:+rain&day=2025-12-21")
    assert "The source needs an address" in refused.text("#event-error")


@pytest.mark.usefixtures("editor")
def test_only_nothing_else_needs_no_source_in_a_terminal() -> None:
    assert run(["add", "Austria", "Note: rain", "--yes"]) == 2
    before = fm.brief("Austria", date="2025-12-20")
    assert run(["add", "Austria", NOTHING, "--date=2025-12-20", "--yes"]) == 0
    after = fm.brief("Austria", date="2025-12-20")
    assert after.render().count("unverified") <= before.render().count("unverified")
    assert {source.url for source in after.sources} <= {source.url for source in before.sources}
    assert not fm.load("Austria").added[0].event.is_unchecked


def test_who_checked_stays_in_the_history(editor: Client, tmp_path: Path) -> None:
    Page(editor, "check", QUIET)
    assert read_history(user_record("qatar"))[0].entered.by == EDITOR
    assert EDITOR in Page(editor, "history.html").text()
    site = pages(today())
    files = [content for name in ("qatar", "follow-qatar") for _, content in site[name].files()]
    with zipfile.ZipFile(BytesIO(record_archive(today(), with_own=True).to_bytes())) as archive:
        files += map(archive.read, archive.namelist())
    propose_event("sweden", date(2019, 1, 17), NOTHING, None, today=today()).write(AUTHOR)
    assert run(["export", "sweden-2018", "-o", str(tmp_path / "tables")]) == 0
    files += [path.read_bytes() for path in (tmp_path / "tables").rglob("*.*")]
    answers = [f"api/v1/polities/qatar/{question}" for question in ("brief", "timeline")]
    answers += ["api/v1/briefing?place=weekly", "api/v1/briefing?place=weekly&format=html"]
    for address in ("qatar.json", "follow-qatar.atom", "follow-briefing.ics?name=weekly", *answers):
        files.append(editor.get(address).raise_for_status().content)
    files.append(Page(editor, "qatar.html").text("main > :not(#server-tools)").encode())
    assert not any(EDITOR.encode() in content for content in files)


def test_a_reader_gets_the_screen_without_its_buttons(
    editor: Client, desk: tuple[Path, str]
) -> None:
    Page(editor, "check", QUIET | {"place": "qatar"})
    with as_user(desk[1], "rita") as reader:
        screen = Page(reader, WEEKLY)
        assert Page(reader, "check", QUIET).status == 403
    assert "Government watch" in screen.text()
    assert screen.soup.select("main :is(form, button, input, a[href*=server-add])") == []


@pytest.mark.parametrize("back", ["//example.org", "history.html", "inbox.html?a=<b>"])
def test_saving_leads_back_to_nothing_but_the_inbox(editor: Client, back: str) -> None:
    assert Page(editor, "check", QUIET | {"back": back}).status == 422
    assert not user_record("qatar").exists()
