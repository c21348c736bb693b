"""Take the pictures of the README and the manual, by following the tutorial for journalists.

    make screenshots

Each step asserts what the tutorial says of it, so a test runs this too. It needs Chromium.
"""

import io
import os
import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

from PIL import Image
from playwright.sync_api import Browser, Locator, Page, sync_playwright
from server_load import AUTHORIZATION, running

import formateur as fm
from formateur.storage.briefings import briefing_file
from formateur.storage.formats.atomic_write import save_with_folders
from helpers.real_services import Holder, rate_limited, sparql_engine

FOLDER = Path(__file__).resolve().parents[2] / "docs" / "images"
RESULT = {"Isamaa": 31, "Centre Party": 22, "Reform Party": 18, "Social Democrats": 16, "EKRE": 14}
SAMPLE_BRIEFING = """
title: Government watch
subtitle: A sample, with invented ratings
since: 2026-11-15
countries: [Iraq, Israel, France, Sweden, Germany, Netherlands, Japan, Thailand, Romania, Kosovo,
  Spain, India]
ratings: {Israel: High, France: High, Romania: High, Spain: High, Sweden: Moderate, Iraq: Moderate,
  Kosovo: Moderate, Netherlands: Moderate, Thailand: Moderate, Germany: Low, Japan: Low, India: Low}
dates: [{date: 2027-03-17, country: Netherlands, text: Provincial elections}]
"""
WIDTH = 1100  # CSS pixels
SCALE = 1.5
TIMEOUT_MS = 120_000  # the home page of a fresh clone reads the whole library


def save(png: bytes, path: Path) -> None:
    """Write a screenshot with 256 colours, which makes it a third as large."""
    image = Image.open(io.BytesIO(png)).convert("RGB")
    image.quantize(256, Image.Quantize.FASTOCTREE).save(path, optimize=True)


def save_between(page: Page, first: str, last: str, path: Path) -> None:
    """Save the page from the top of one element to the bottom of another, given as selectors."""
    page.mouse.move(0, 0)
    page.evaluate("scrollTo({top: 0, behavior: 'instant'})")
    top, bottom = (page.locator(selector).first.bounding_box() for selector in (first, last))
    height = bottom["y"] + bottom["height"] - top["y"] + 16
    clip = {"x": 0, "y": top["y"], "width": WIDTH, "height": height}
    save(page.screenshot(clip=clip, full_page=True, animations="disabled"), path)


def wait_for_text(page: Page, selector: str, text: str) -> None:
    """Wait until an element has a text; raise Playwright's ``TimeoutError`` if it never does."""
    page.locator(selector, has_text=text).first.wait_for()


@contextmanager
def entering(page: Page, title: str, day: str) -> Iterator[Locator]:
    """Open the form with a ``title``; once it is filled in, see its effect and keep it."""
    form = page.locator("#server-add")
    if not page.locator("#server-saved").count():  # after a save, both are open
        page.get_by_text("Edit", exact=True).click()
        form.get_by_text("Add what happened").click()
    with page.expect_navigation():
        form.get_by_role("link", name=title, exact=True).click()
    yield form
    form.get_by_label("Where you read it").fill("https://example.org/report")
    form.get_by_label("Day", exact=True).fill(day)
    for button in ("See the effect", "Keep it"):
        with page.expect_navigation():
            form.get_by_role("button", name=button).click()


def follow_countries(page: Page, site: str, folder: Path) -> None:
    """Take steps 1 to 3 of ``docs/tutorials/browser.md``."""
    page.goto(site)
    page.get_by_role("heading", name="My countries").click()
    for country in ("Estonia", "Finland", "Spain"):
        page.get_by_label("Country to add").select_option(label=country)
        page.get_by_role("button", name="Add", exact=True).click()
        wait_for_text(page, "main table", country)
    save_between(page, "header", "main table", folder / "my-countries.png")
    page.get_by_text("Update these countries").click()
    page.get_by_role("button", name="Update the ticked countries").click()
    page.get_by_role("heading", name="Update again").wait_for()
    wait_for_text(page, "main", "confirms the head of government in Estonia")
    wait_for_text(page, "main", "Go on to the inbox")


def enter_formation(page: Page, folder: Path) -> None:
    """Take steps 4 and 5."""
    page.get_by_role("combobox").fill("Estonia")
    page.get_by_role("listbox").get_by_role("option").first.click()
    with entering(page, "An election", "2026-12-01") as form:
        for party, seats in RESULT.items():
            form.get_by_role("spinbutton", name=party, exact=True).fill(str(seats))
    wait_for_text(page, "h1", "No party won a majority")
    with entering(page, "A mandate", "2026-12-08") as form:
        form.get_by_label("Who", exact=True).fill("Ann Sample")
        form.get_by_label("Their party").select_option(label="Isamaa")
    with entering(page, "A vote", "2026-12-15") as form:
        form.get_by_label("Outcome").select_option("failed")
        form.get_by_label("Votes for").fill("45")
        form.get_by_label("Votes against").fill("56")
    wait_for_text(page, "h1", "Ann Sample")
    with entering(page, "A mandate", "2026-12-18") as form:
        form.get_by_label("Who", exact=True).fill("Ben Example")
        form.get_by_label("Their party").select_option(label="Centre Party")
    with entering(page, "A signed deal", "2026-12-22") as form:
        for party in ("Centre Party", "Reform Party", "Social Democrats"):
            form.get_by_role("group", name="To be in the cabinet").get_by_label(party).check()
    wait_for_text(page, "h1", "coalition agreement")
    save_between(page, ".dateline", "#seats", folder / "own-deal.png")


def count_and_save(page: Page, folder: Path) -> None:
    """Take steps 6 to 8."""
    page.get_by_label("Count a vote").select_option(label="Investiture")
    wait_for_text(page, "#verdict", "56 would vote for Example, with 51 needed")
    page.get_by_role("radiogroup", name="Social Democrats").get_by_label("Abstain").check()
    wait_for_text(page, "#verdict", "40 would vote for Example, with 43 needed")
    save_between(page, "#seats", "#seats", folder / "own-vote.png")

    page.get_by_text("Save, copy or cite").first.click()
    page.get_by_label("Title", exact=True).fill("Example needs the Social Democrats")
    with page.expect_download() as chart:
        page.get_by_role("button", name="PNG").first.click()
    with Image.open(chart.value.path(), formats=["PNG"]) as image:
        image.verify()

    events = page.locator("#server-events")
    for _ in range(5):
        if not page.locator("#server-saved").count():
            page.get_by_text("Edit", exact=True).click()
            events.locator("summary").first.click()
        with page.expect_navigation():
            events.get_by_role("button", name="Take back").first.click()
    wait_for_text(page, "h1", "Kristen Michal")


def take_other_pictures(page: Page, site: str, folder: Path) -> None:
    """Save those of the README and the guides."""
    page.goto(f"{site}spain-2023-09-26.html")
    wait_for_text(page, "h1", "172")
    save_between(page, "header", "#seats", folder / "page.png")

    page.goto(f"{site}germany-2025-02-23.html")
    wait_for_text(page, "h1", "208")
    save_between(page, ".dateline", "#seats", folder / "election-night.png")

    page.goto(f"{site}iraq-2021.html#history")
    wait_for_text(page, "#wait", "Qaani")
    save_between(page, "#history", "#wait", folder / "iraq-story.png")

    page.goto(f"{site}france-2026-11-14.html#vote=censure")
    page.get_by_role("radiogroup", name="Socialists").get_by_label("Abstain").check()
    wait_for_text(page, "#verdict", "263")
    save_between(page, "#seats", "#seats", folder / "count-a-vote.png")
    page.get_by_text("Save, copy or cite").first.click()
    page.get_by_label("Title", exact=True).fill("Without the Socialists, censure is 25 votes short")
    page.wait_for_function("() => document.querySelector('.saving img').complete")
    save_between(page, ".saving", ".saving", folder / "save-a-chart.png")

    page.goto(f"{site}iraq-2022-02-06.html")
    page.set_viewport_size({"width": WIDTH, "height": 1000})  # so that the headline stays free
    page.locator("h1 .s button").click()
    wait_for_text(page, ":popover-open", "the quorum is 220")
    save(page.screenshot(), folder / "evidence.png")

    page.goto(f"{site}germany-2025-02-24.html#forecast")
    save_between(page, "#forecast", "#forecast", folder / "forecast.png")

    page.goto(f"{site}track-record.html")
    save_between(page, "#calibration", "#calibration", folder / "calibration.png")

    page.goto(
        f"{site}compare.html#table=elections&region=EU&since=1950&date=2025&sort=-days_waited"
    )
    wait_for_text(page, "#rows", "Belgium")
    save_between(page, "header", "#result figure", folder / "compare.png")


def picture_briefing(browser: Browser, folder: Path) -> None:
    """Save the first page of a briefing whose ratings are invented."""
    with tempfile.TemporaryDirectory() as home, patch.dict(os.environ, FORMATEUR_HOME=home):
        save_with_folders(briefing_file("sample"), SAMPLE_BRIEFING)
        document = fm.briefing("sample", date="2026-11-29").to_bytes("html").decode()
    with browser.new_page(
        viewport={"width": 900, "height": 600}, device_scale_factor=SCALE
    ) as page:
        page.set_content(document)
        legend = page.get_by_text("Ratings are the author").bounding_box()
        clip = {"x": 0, "y": 0, "width": 900, "height": legend["y"] + legend["height"] + 12}
        save(page.screenshot(clip=clip, full_page=True), folder / "briefing.png")


@contextmanager
def local_services() -> Iterator[None]:
    """Stand in for Wikidata, which knows Estonia's head, and for a Wikipedia without pages."""
    with (
        rate_limited(sparql_engine(Holder("EST", "Kristen Michal", "2024-07-23"))) as wikidata,
        rate_limited(lambda _: b'{"query": {"pages": []}}') as wikipedia,
        patch.dict(
            os.environ,
            FORMATEUR_WIKIDATA_API=wikidata.address,
            FORMATEUR_WIKIPEDIA_API=wikipedia.address,
        ),
    ):
        yield


def take_all(browser: Browser, folder: Path) -> None:
    """Write every picture into a folder."""
    viewport = {"width": WIDTH, "height": 1100}  # so that the verdict does not cover the chart
    with (
        tempfile.TemporaryDirectory() as home,
        local_services(),
        running(Path(home)) as site,
        browser.new_page(viewport=viewport, device_scale_factor=SCALE) as page,
    ):
        page.set_default_timeout(TIMEOUT_MS)
        page.set_extra_http_headers(AUTHORIZATION)
        follow_countries(page, site, folder)
        enter_formation(page, folder)
        count_and_save(page, folder)
        take_other_pictures(page, site, folder)
    picture_briefing(browser, folder)


if __name__ == "__main__":
    FOLDER.mkdir(exist_ok=True)
    with sync_playwright() as playwright:
        chromium = shutil.which("chromium-headless-shell") or shutil.which("chromium")
        if not chromium:
            sys.exit("Chromium is not on the PATH; install it")
        take_all(playwright.chromium.launch(executable_path=chromium), FOLDER)
