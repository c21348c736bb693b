"""From the inbox to a brief, and scenarios by form, at a phone's width. The news is invented."""

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect
from server_load import running

import formateur as fm
from formateur.storage.inbox import NewsReport, add_reports

pytestmark = [pytest.mark.browser, pytest.mark.past_record]

REPORTS = {
    "slovakia": ("2025-12-10", "Slovak prime minister Robert Fico resigns. <b>Breaking</b>"),
    "spain": ("2023-07-24", "The Spanish PP wins the most seats."),
}


@pytest.fixture
def page(browser: Browser, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Page]:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    for place, (day, text) in REPORTS.items():
        source = {"url": f"https://example.org/{place}", "publisher": "Wire"}
        add_reports(place, [NewsReport(id=place, day=date.fromisoformat(day), text=text, **source)])
    phone = {"width": 390, "height": 800}
    with running(tmp_path) as site, browser.new_page(base_url=site, viewport=phone) as page:
        page.set_default_timeout(60_000)
        yield page


def click(page: Page, role: str, name: str, within: str = "body") -> None:
    with page.expect_navigation():
        page.locator(within).get_by_role(role, name=name).first.click()
    page.wait_for_load_state()


def test_news_goes_from_the_inbox_to_the_brief_and_a_scenario_needs_no_sentence(page: Page) -> None:
    page.goto("slovakia.html")
    expect(page.locator(".server-reports")).to_contain_text("resigns. <b>Breaking</b>")
    click(page, "link", "See the inbox")
    assert Axe().run(page).violations_count == 0
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")

    click(page, "link", "Enter it: Slovakia, 10 December 2025")
    expect(page.get_by_label("Who resigns")).to_have_value("Robert Fico")
    before, after = page.locator(".server-answers dd").all_inner_texts()
    assert ("resigned" in before, "resigned" in after) == (False, True)
    click(page, "button", "Keep it")
    expect(page.locator("#server-saved")).to_contain_text("Saved for Slovakia")
    expect(page.get_by_text("Breaking")).to_have_count(0)
    page.goto("slovakia.html")
    expect(page.locator("h1")).to_contain_text("resigned")
    expect(page.locator(".server-reports")).to_have_count(0)

    page.goto("inbox.html")
    click(page, "button", "Dismiss: Spain, 24 July 2023")
    expect(page.get_by_text("wins the most seats")).to_be_hidden()
    page.get_by_text("Taken out", exact=False).first.click()
    click(page, "button", "Bring back: Spain")

    click(page, "link", "Enter it: Spain, 24 July 2023")
    form = page.locator("#server-add")
    expect(form.get_by_label("Day", exact=True)).to_have_value("2023-07-23")  # polling day
    form.get_by_role("spinbutton", name="PP", exact=True).fill("300")
    form.get_by_label("Another party").first.fill("Aurora")
    form.get_by_label("Its seats").first.fill("50")
    form.get_by_label("Where you read it").fill("https://example.org/another-source")
    click(page, "button", "See the effect")
    expect(page.locator("#server-effect")).to_contain_text("Which party does Aurora succeed")
    form.get_by_label("If new: its politics").first.select_option("psoe")
    click(page, "button", "See the effect")
    click(page, "button", "Keep it")
    assert fm.load("Spain").on("2023-07-23").side_of("aurora") == "cabinet"
    expect(page.get_by_text("wins the most seats")).to_be_hidden()  # it is taken out
    page.goto("spain.html")
    expect(page.locator(".server-reports")).to_have_count(0)

    page.goto("germany.html")
    page.get_by_label("What if", exact=True).fill("SPD leaves the cabinet")
    click(page, "button", "Assume it")
    expect(page.locator("h1")).to_contain_text("208 of 630")
    expect(page.locator("#server-assumptions")).to_contain_text("SPD leaves the cabinet.")
    page.goto("iraq-2022-02-06.html")
    page.locator("#routes > details.more:has(.obstacles) > summary").click()
    click(page, "link", "What if they drop this?", within="#routes")
    expect(page.locator("#server-assumptions")).to_contain_text("boycott")


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_an_outcome_takes_four_clicks_and_a_quiet_week_one_screen(page: Page, scheme: str) -> None:
    page.emulate_media(color_scheme=scheme)
    page.goto("inbox.html?place=sweden&place=spain&place=qatar&place=saudi-arabia")
    click(page, "link", "Passed: Sweden")
    assert Axe().run(page).violations_count == 0
    page.get_by_label("Where you read it").fill("https://example.org/vote")
    click(page, "button", "See the effect")
    click(page, "button", "Keep it")
    expect(page.locator("#server-saved")).to_contain_text("Saved for Sweden")

    page.get_by_role("checkbox", name="Qatar").check()
    click(page, "button", "I checked today")
    expect(page.locator("h1")).to_have_text("3 of 4 countries need your attention.")
    assert Axe().run(page).violations_count == 0
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    click(page, "button", "Undo: Qatar")
    expect(page.get_by_role("checkbox", name="Qatar")).not_to_be_checked()
