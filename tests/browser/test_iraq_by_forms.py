"""Iraq's formation of 2021 to 2022, retold in 2027, entered in the browser from start to end.

``tests/stories/test_iraqs_story.py`` has the same story, with what each day's lead must say.
"""

import os
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Locator, Page, expect
from server_load import address_of, started

pytestmark = pytest.mark.browser

SOURCE = "https://example.org/report"
RESULT = {
    "Reconstruction and Development": 73, "State of Law": 43, "Taqaddum": 37, "KDP": 31,
    "Sadiqoun": 27, "Badr": 20, "PUK": 18, "Azm": 14, "State Forces": 14,
}  # fmt: skip
ALLIES = ["Reconstruction and Development", "Taqaddum", "KDP", "Azm"]
RIVALS = ["State of Law", "Sadiqoun", "Badr", "PUK", "State Forces"]
REFILLED = {"Vacant seats": -73, "State of Law": 30, "Badr": 20, "Sadiqoun": 13, "individuals": 10}
PRESIDENT, MINISTERS = "The election of a president", "The vote on the ministers"
SPEAKER = "The election of the Speaker of the Council of Representatives"
FULL_VOTE = "A vote on ministers, or on several candidates"
# Python runs this when the server or one of its workers starts.
CLOCK = """
from datetime import date
from pathlib import Path
from formateur.questions import arguments
arguments.today = lambda: date.fromisoformat(Path(__file__).with_name("today").read_text())
"""


@dataclass
class Editor:
    """Somebody at a phone, who sees only labels."""

    page: Page
    address: str
    clock: Path

    @property
    def form(self) -> Locator:
        return self.page.locator("#server-add form").first

    def on(self, day: str) -> None:
        self.clock.write_text(f"2027-{day}", encoding="utf-8")

    def begin(self) -> None:
        self.page.goto(self.address)
        self.page.get_by_text("Edit", exact=True).click()
        self.page.get_by_text("Add what happened").click()

    def follow(self, role: str, name: str) -> None:
        with self.page.expect_navigation():
            self.page.locator("#server-add").get_by_role(role, name=name, exact=True).click()

    def open(self, title: str) -> None:
        self.begin()
        self.follow("link", title)
        self.form.get_by_label("Where you read it").fill(SOURCE)

    def fail_to_say(self, sentence: str, title: str) -> None:
        """Type a sentence that is not understood, and go on to a form."""
        self.begin()
        self.form.get_by_label("What happened").fill(sentence)
        self.form.get_by_label("Where you read it").fill(SOURCE)
        self.follow("button", "See the effect")
        expect(self.page.locator("#event-error")).to_contain_text("choose a form")
        self.follow("link", title)
        expect(self.form).to_contain_text(sentence)

    def fill(self, answers: dict[str, object]) -> None:
        for label, answer in answers.items():
            if isinstance(answer, list):
                group = self.form.get_by_role("group", name=label, exact=True)
                for party in answer:
                    group.get_by_label(party, exact=True).check()
                continue
            labelled = self.form.locator("label:visible", has_text=re.compile(rf"^\s*{label}"))
            control = labelled.locator("input, select")
            if control.first.evaluate("control => control.tagName") == "SELECT":
                control.first.select_option(label=answer)
            else:
                control.first.fill(str(answer))

    def keep(self, *, ends_all: bool = False) -> None:
        self.follow("button", "See the effect")
        assert self.page.locator("#server-add .server-wrong").all_inner_texts() == []
        assert self.page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        audit = Axe().run(self.page, context="#server-add")
        assert audit.violations_count == 0, audit.generate_report()
        doubts = self.page.locator("#server-effect [name=ends]").all()
        assert bool(doubts) == ends_all
        for doubt in doubts:
            doubt.check()
        self.follow("button", "Keep it")

    def enter(self, title: str, answers: dict[str, object], *, ends_all: bool = False) -> None:
        self.open(title)
        self.fill(answers)
        self.keep(ends_all=ends_all)

    def reads(self, *sayings: str) -> None:
        lead = self.page.locator("main").inner_text().partition("What if")[0]
        assert [words for words in sayings if words not in " ".join(lead.split())] == [], lead


@pytest.fixture
def editor(browser: Browser, tmp_path: Path) -> Iterator[Editor]:
    (tmp_path / "sitecustomize.py").write_text(CLOCK, encoding="utf-8")
    (clock := tmp_path / "today").write_text("2027-02-07", encoding="utf-8")
    path = os.pathsep.join(filter(None, (str(tmp_path), os.environ.get("PYTHONPATH"))))
    with (
        started(tmp_path / "home", PYTHONPATH=path) as server,
        browser.new_page(viewport={"width": 390, "height": 800}) as page,
    ):
        page.set_default_timeout(60_000)
        yield Editor(page, f"{address_of(server)}iraq.html", clock)


def enter_election(editor: Editor) -> None:
    editor.open("An election")
    for party, seats in RESULT.items():
        editor.form.get_by_role("spinbutton", name=party, exact=True).fill(str(seats))
    editor.fill({"Another party": "independents", "Its seats": 52})
    editor.keep()


def refill_seats(editor: Editor) -> None:
    editor.fail_to_say("30 vacant seats go to State of Law", "Seats fall vacant, or are filled")
    for number, (party, seats) in enumerate(REFILLED.items()):
        if number == editor.form.locator(".server-row").count():
            editor.form.get_by_role("button", name="One more row").click()
        row = editor.form.locator(".server-row").nth(number)
        row.get_by_role("combobox").select_option(label=party)
        row.get_by_role("spinbutton").fill(str(seats))
    editor.keep()


def test_the_story_can_be_entered_and_is_told_rightly(editor: Editor) -> None:
    enter_election(editor)
    editor.reads("Reconstruction and Development came first with 73 of 329")

    editor.on("03-01")
    ratification = {"What took place": "The ratification of the results"}
    editor.enter("Results are ratified, parliament meets, or the like", ratification)
    editor.reads("ratified the results")

    editor.on("03-14")
    vote = {"Candidate": "Ann Sample", "Outcome": "Passed, or elected"}
    editor.enter("A vote", {"On what": SPEAKER, **vote})
    editor.reads("elected Ann Sample speaker", "13 April at the latest")

    editor.on("03-20")
    for party, person in (("KDP", "Bo Quill"), ("PUK", "Cleo Yarrow")):
        answers = {"Who": f"{person} ({party})", "For which vote": PRESIDENT, "Person": party}
        editor.enter("A candidate for president or speaker", answers)
    editor.reads("KDP put forward Bo Quill", "PUK put forward Cleo Yarrow")

    editor.on("03-23")
    bloc = {"Parties": ALLIES, "What": "Form a new bloc", "The bloc": "Homeland Alliance"}
    editor.enter("A bloc", bloc)
    editor.reads("the KDP and Azm formed a bloc")

    editor.on("03-25")
    editor.enter("To boycott", {"Who says so": RIVALS, "It will stay away from": PRESIDENT})
    editor.reads("at most 207 lawmakers would attend, and the quorum is 220")

    editor.on("03-26")
    editor.enter("A sitting without a vote", {"It was called for": PRESIDENT, "Present": 202})
    editor.reads("202 lawmakers attended and 220 were needed", "a boycott by 122 lawmakers")

    editor.on("06-12")
    editor.enter("A defection", {"From": ALLIES[0], "Seats": 73})
    editor.reads("73 seats held by Reconstruction and Development fell vacant")

    editor.on("06-23")
    refill_seats(editor)
    editor.reads("73 vacant seats were filled")

    editor.on("09-28")
    editor.enter("A signed deal", {"To be in the cabinet": RIVALS + ALLIES[1:]}, ends_all=True)
    editor.reads("reached a coalition agreement", "267 of 329")

    editor.on("10-13")
    vote = {"On what": PRESIDENT, "Outcome": "Passed, or elected", "Candidate": "Cleo Yarrow"}
    editor.enter(FULL_VOTE, vote)
    editor.enter("A mandate", {"Who": "Dag Oxen", "Their party": "State of Law"})
    editor.reads("elected Cleo Yarrow president", "asked Dag Oxen to form a government")

    editor.on("10-27")
    vote = {"On what": MINISTERS, "Outcome": "Passed, or elected"}
    editor.fail_to_say("Parliament approves 14 of 22 ministers", FULL_VOTE)
    editor.fill({**vote, "Ministers approved": 14, "Ministers proposed": 22})
    editor.keep()
    editor.reads("14 of its 22 ministers approved", "Oxen leads a majority coalition, with 267")

    editor.on("12-18")
    editor.enter(FULL_VOTE, {**vote, "Ministers approved": 3})
    editor.reads("three more ministers", "17 of 22", "Oxen leads a majority coalition, with 267")
