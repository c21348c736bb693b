"""From My countries to a sent Word file, in Chromium and without a terminal."""

import io
from pathlib import Path

import docx
import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect
from server_load import running

pytestmark = [pytest.mark.browser, pytest.mark.past_record]


def assert_fit_for_all(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 800})
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    page.set_viewport_size({"width": 1200, "height": 900})
    assert [item["id"] for item in Axe().run(page).response["violations"]] == []


def test_a_briefing_is_made_written_and_sent(browser: Browser, tmp_path: Path) -> None:
    with running(tmp_path) as site, browser.new_page() as page:
        page.set_default_timeout(120_000)
        page.goto(f"{site}#mine=slovakia,denmark")
        page.get_by_role("link", name="Make a briefing").click()
        page.get_by_label("Title", exact=True).fill("Government watch")
        assert_fit_for_all(page)
        page.get_by_role("button", name="Make it").click()

        page.get_by_role("link", name="Write ratings and comments").click()
        page.get_by_label("Our rating of Slovakia").select_option("High")
        page.get_by_label("Comment on Slovakia").fill("<b>Watch</b> Hlas.")
        assert_fit_for_all(page)
        page.get_by_role("button", name="3. Send it").click()  # a step saves too

        expect(page.frame_locator("iframe").get_by_text("<b>Watch</b> Hlas.")).to_be_visible()
        with page.expect_download() as download:
            page.get_by_role("link", name="Download for Word").click()
        document = docx.Document(io.BytesIO(Path(download.value.path()).read_bytes()))
        rows = [[cell.text for cell in row.cells] for row in document.tables[0].rows[1:]]
        assert {row[0]: row[-2] for row in rows} == {"Slovakia": "High", "Denmark": ""}
        assert download.value.suggested_filename.startswith("Government watch")

        page.get_by_role("button", name="Mark as sent").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("Today’s issue is sent.")
        assert_fit_for_all(page)
        page.get_by_role("link", name="Briefings").click()
        expect(page.get_by_text("Last sent on")).to_be_visible()
        assert_fit_for_all(page)
