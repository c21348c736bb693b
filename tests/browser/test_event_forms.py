"""A desk catches up through the forms of `formateur serve`."""

from pathlib import Path
from typing import Any

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Locator, Page, expect
from server_load import running

from formateur.web.server.forms.event_forms import FORMS
from helpers.invented_news import NEWS, SOURCE, assert_right_before_and_after_a_release

pytestmark = [pytest.mark.browser, pytest.mark.past_record]


def fill(form: Locator, name: str, value: Any) -> None:
    control = form.locator(f"[name=e-{name}]")
    if isinstance(value, dict):
        for party, seats in value.items():
            field = form.get_by_role("spinbutton", name=party, exact=True)
            if not field.count():
                form.get_by_role("button", name="One more party").click()
                form.get_by_label("Another party").last.fill(party)
                form.get_by_label("If new: its politics").last.select_option(label="Not known")
                field = form.get_by_label("Its seats").last
            field.fill(str(seats))
    elif isinstance(value, list):
        for party in value:
            control.and_(form.get_by_label(party, exact=True)).check()
    elif control.evaluate("control => control.tagName") == "SELECT":
        control.select_option(value)
    else:
        control.fill(str(value))


def add(
    page: Page, day: str, event: dict[str, Any], audited: set[str], over: str = "", answer: str = ""
) -> None:
    form = page.locator("#server-add")
    if not page.locator("#server-saved").count():  # after a save, both are open
        page.get_by_text("Edit", exact=True).click()
        form.get_by_text("Add what happened").click()
    with page.expect_navigation():
        form.get_by_role("link", name=FORMS[event["kind"]].title, exact=True).click()
    for name in event.keys() - {"kind"}:
        fill(form, name, event[name])
    form.get_by_label("Where you read it").fill(SOURCE)
    form.get_by_label("Day", exact=True).fill(day)
    with page.expect_navigation():
        form.get_by_role("button", name="See the effect").click()
    if answer:
        with page.expect_navigation():
            page.locator("#server-doubt").get_by_role("link", name=answer).click()
    assert form.locator(".server-wrong").all_inner_texts() == []
    if event["kind"] not in audited:  # each form once
        assert Axe().run(page, context="#server-tools").violations_count == 0
        audited.add(event["kind"])
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    if over:
        form.get_by_role("checkbox", name=over).check()
    with page.expect_navigation():
        form.get_by_role("button", name="Keep it").click()


def test_six_countries_are_brought_up_to_date_and_survive_a_release(
    browser: Browser, tmp_path: Path
) -> None:
    (home := tmp_path / "home").mkdir()
    with running(home) as site, browser.new_page(viewport={"width": 390, "height": 800}) as page:
        page.set_default_timeout(60_000)
        page.goto(f"{site}sweden.html")
        with page.expect_navigation():
            page.get_by_role("link", name="is not on record").click()
        expect(page.get_by_label("Candidate, if any")).to_have_value("Stefan Löfven")
        expect(page.get_by_label("Day", exact=True)).to_have_value("2019-01-18")
        audited: set[str] = set()
        for place, news in NEWS.items():
            page.goto(f"{site}{place}.html")
            for day, event in news:
                add(page, day, event, audited)
    assert_right_before_and_after_a_release(home, tmp_path)


def test_talks_are_proposed_by_a_mediator_and_then_explored(
    browser: Browser, tmp_path: Path
) -> None:
    talks = {"kind": "talks", "parties": ["Social Democrats", "Moderates"]}
    proposal = talks | {"do": "Are proposed", "by": "Erika Muster", "nickname": "the bridge"}
    with (
        running(tmp_path) as site,
        browser.new_page(viewport={"width": 390, "height": 800}) as page,
    ):
        page.set_default_timeout(60_000)
        page.goto(f"{site}sweden.html")
        audited: set[str] = set()
        row = page.locator("#routes").get_by_role("listitem").filter(has_text="the bridge")
        add(page, "2019-01-16", proposal, audited)
        expect(row).to_contain_text("Proposed by Erika Muster")
        add(page, "2019-01-17", talks | {"do": "Begin", "stage": "Exploratory"}, audited)
        expect(row).to_contain_text("Exploratory round began 17 January")


def test_a_phone_shows_why_a_sentence_cannot_be_assumed(browser: Browser, tmp_path: Path) -> None:
    with (
        running(tmp_path) as site,
        browser.new_page(viewport={"width": 390, "height": 800}) as page,
    ):
        page.goto(f"{site}germany.html?if=the+moon+resigns", timeout=60_000)
        expect(page.get_by_label("What if", exact=True)).to_be_focused()
        expect(page.locator("#if-error")).to_be_in_viewport(ratio=1)


def test_a_tick_ends_a_dispute_and_the_oath_offers_the_deal(
    browser: Browser, tmp_path: Path
) -> None:
    parties = ["Social Democrats", "Moderates", "Centre Party"]
    dispute = {"kind": "dispute", "between": parties[:2], "over": "policy", "about": "tolls"}
    with (
        running(tmp_path) as site,
        browser.new_page(viewport={"width": 390, "height": 800}) as page,
    ):
        page.set_default_timeout(60_000)
        page.goto(f"{site}sweden.html")
        add(page, "2019-01-20", dispute, {"dispute"})
        deal = {"kind": "deal", "parties": parties}  # after the January agreement on record
        add(page, "2019-01-22", deal, set(), over="over tolls", answer="Yes, it replaces that")
        page.goto(f"{site}sweden.html?form=government")
        expect(page.locator("[name=e-cabinet]:checked")).to_have_count(len(parties))
    assert "settles: tolls" in (tmp_path / "records" / "sweden.yaml").read_text(encoding="utf-8")
