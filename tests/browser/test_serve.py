"""`formateur serve` in a real browser, under its own Content-Security-Policy."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Route, expect
from server_load import running

pytestmark = [pytest.mark.browser, pytest.mark.past_record]
TIMEOUT_MS = 60_000
OWN = "own events"
VERSION = "**/api/version?*"


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("home")


@pytest.fixture(scope="module")
def site(home: Path) -> Iterator[str]:
    with running(home) as address:
        yield address


def test_a_reader_keeps_an_event_breaks_the_file_and_takes_the_event_back(
    browser: Browser, site: str, home: Path
) -> None:
    with browser.new_page() as page:
        errors: list[str] = []
        page.on("console", lambda line: errors.append(line.text) if line.type == "error" else None)
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.goto(f"{site}slovakia.html", timeout=TIMEOUT_MS)
        headline, tools = page.locator("h1"), page.locator("#server-tools")
        before = headline.inner_text()
        expect(tools.get_by_text("Add what happened")).to_be_hidden()
        tools.get_by_text("Edit", exact=True).click()
        tools.get_by_text("Add what happened").click()
        tools.get_by_label("What happened, in one sentence").fill("Fico resigns")
        tools.get_by_label("Where you read it").fill("https://example.org/report")
        tools.get_by_role("button", name="See the effect").click()
        expect(page.locator("#server-effect")).to_contain_text("would fall")
        expect(page.locator("#server-effect")).to_be_in_viewport()
        assert Axe().run(page, context="#server-tools").violations_count == 0
        tools.get_by_role("button", name="Keep it").click()
        expect(headline).to_contain_text("Fico resigned")

        page.locator("#seats + .export summary").click()
        page.locator("#seats + .export").get_by_role("button", name="Cite").click()
        expect(page.locator(".export samp")).to_contain_text(OWN)
        expect(page.get_by_role("button", name="Embed", include_hidden=True)).to_have_count(0)
        for form in ("SVG", "CSV"):
            with page.expect_download() as download:
                page.locator("#seats + .export").get_by_role("button", name=form).click()
            assert OWN in download.value.path().read_text(encoding="utf-8")

        file = home / "records" / "slovakia.yaml"
        text = file.read_text(encoding="utf-8")
        file.write_text(text.replace("who:", "whom:"), encoding="utf-8")
        line = text[: text.index("resigns")].count("\n") + 1
        problems = page.locator("#server-problems")
        expect(problems).to_contain_text(f"line {line}")
        assert "Fico resigned" in headline.inner_text()
        file.write_text(text, encoding="utf-8")
        expect(problems).to_be_hidden()

        tools.get_by_text("Edit", exact=True).click()
        tools.get_by_text("Your events").click()
        tools.get_by_role("button", name="Take back").click()
        expect(headline).to_have_text(before)
        assert errors == []


def test_analysis_comes_first_and_a_link_opens_what_is_behind_the_button(
    browser: Browser, site: str
) -> None:
    with browser.new_page() as page:
        page.goto(f"{site}iraq-2022-02-07.html", timeout=TIMEOUT_MS)
        analysis, tools = (
            page.locator(name).bounding_box() for name in ("#routes", "#server-tools")
        )
        assert analysis["y"] + analysis["height"] <= tools["y"]
        editing = "#server-add, a[href^='history.html'], a[href^='update.html']"
        expect(page.locator(editing).filter(visible=True)).to_have_count(0)
        page.get_by_role("link", name="History", exact=True).click()
        expect(page.locator("#server-tools")).to_be_hidden()

        page.goto(f"{site}slovakia.html?form=overdue#server-add", timeout=TIMEOUT_MS)
        expect(page.get_by_text("Add what happened", exact=True)).to_be_in_viewport()
        expect(page.get_by_label("Where you read it")).to_be_visible()


def test_a_change_of_the_file_does_not_cancel_a_link(browser: Browser, site: str) -> None:
    held: list[Route] = []

    def report_change_once_leaving(route: Route) -> None:
        if held:
            route.fulfill(json={"version": "newer"})
        else:
            route.continue_()

    with browser.new_page() as page:
        page.goto(f"{site}slovakia.html", timeout=TIMEOUT_MS)
        page.route("**/follow.html", lambda route: held.append(route))
        page.route(VERSION, report_change_once_leaving)
        page.get_by_role("link", name="Follow", exact=True).click(no_wait_after=True)
        for _ in range(3):  # by then the page has learnt of the change, and acted on it
            page.wait_for_event("response", lambda response: "api/version" in response.url)
        held[0].fulfill(body="<h1>Arrived</h1>", content_type="text/html")
        expect(page.locator("h1")).to_have_text("Arrived")


def test_a_page_follows_the_file_again_after_a_link_that_was_a_download(
    browser: Browser, site: str
) -> None:
    with browser.new_page() as page:
        page.clock.install()
        page.goto(f"{site}slovakia.html", timeout=TIMEOUT_MS)
        page.route("**/follow.html", lambda route: route.fulfill(content_type="text/calendar"))
        with page.expect_download():
            page.get_by_role("link", name="Follow", exact=True).click()
        with page.expect_request("**/slovakia.html"):
            page.route(VERSION, lambda route: route.fulfill(json={"version": "newer"}))
            page.clock.fast_forward("03:00")


def test_scenarios_and_days_need_no_script(browser: Browser, site: str) -> None:
    with browser.new_page(java_script_enabled=False) as page:
        page.goto(f"{site}germany.html", timeout=TIMEOUT_MS)
        tools = page.locator("#server-tools")
        page.get_by_label("What if", exact=True).fill("SDP leaves the cabinet")
        page.get_by_role("button", name="Assume it").click()
        page.get_by_role("link", name="The SPD leaves the cabinet").click()
        expect(page.locator("h1")).to_contain_text("208 of 630")
        page.locator("#server-assumptions").get_by_role("link", name="Take back").click()
        tools.get_by_text("Go to another day").click()
        tools.get_by_label("Day to show").fill("1975-06-01")
        tools.get_by_role("button", name="Show that day").click()
        expect(page.locator("h1")).to_contain_text("Schmidt")
