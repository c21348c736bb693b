"""From a country's page through an update to a newer brief. All that is fetched is invented."""

import json
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import parse_qsl

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect
from server_load import running

from formateur.storage.poll_files import user_polls
from helpers.real_services import Holder, rate_limited, sparql_engine
from helpers.services import revision

pytestmark = [pytest.mark.browser, pytest.mark.past_record]

HEADS = Holder("AUT", "Maria Muster", "2025-12-20"), Holder("SVK", "Robert Fico", "2023-10-25")
POLLS = (
    "{|\n!Firm!!Date!!FPÖ!!ÖVP!!SPÖ!!NEOS!!Greens\n|-\n|Alpha||20 Dec 2025||36||21||19||9||11\n|}"
)
DAY = "{{Current events|content=\n*A storm. [https://example.org/storm (AP)]\n}}"
FEED = """<rss version="2.0"><channel><title>Wire</title><item><link>https://example.org/1</link>
<title>Slovak prime minister Robert Fico resigns</title></item></channel></rss>"""


def wikipedia(query: str) -> bytes:
    """Has every day's page, and an article on Austria's polls."""
    pages = []
    for title in dict(parse_qsl(query)).get("titles", "Austria").split("|"):
        if "Portal" in title or "Austria" in title:
            text = DAY if "Portal" in title else POLLS
            pages.append({"title": title, "revisions": [{"revid": 1, **revision(text)}]})
    return json.dumps({"query": {"pages": pages}}).encode()


@pytest.fixture
def page(browser: Browser, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Page]:
    (tmp_path / "wire.rss").write_text(FEED)
    with rate_limited(sparql_engine(*HEADS)) as engine, rate_limited(wikipedia, 1) as wiki:
        monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
        monkeypatch.setenv("FORMATEUR_FEEDS", str(tmp_path / "wire.rss"))
        monkeypatch.setenv("FORMATEUR_WIKIDATA_API", engine.address)
        monkeypatch.setenv("FORMATEUR_WIKIPEDIA_API", wiki.address)
        phone = {"width": 390, "height": 800}
        with running(tmp_path) as site, browser.new_page(base_url=site, viewport=phone) as page:
            page.set_default_timeout(120_000)
            yield page


def check_layout(page: Page, heading: str) -> None:
    page.get_by_role("heading", name=heading).wait_for()
    page.wait_for_load_state()
    assert Axe().run(page).violations_count == 0
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


def test_two_countries_are_fetched_reviewed_and_kept(page: Page) -> None:
    page.goto("austria.html")
    page.get_by_text("Edit", exact=True).click()
    page.get_by_role("link", name="Bring it up to date").click()
    check_layout(page, "Which countries?")
    page.get_by_text("More countries").click()
    page.get_by_label("Slovakia").check()
    page.get_by_label("Your address").fill("desk@example.org")
    page.get_by_role("button", name="Update the ticked").click()

    check_layout(page, "Changes to review")
    expect(page.locator("main")).to_contain_text("confirms the head of government in Slovakia")
    expect(page.locator("main")).to_contain_text("Wikipedia gives no article")
    expect(page.get_by_label("Your address")).to_have_count(0)
    assert not user_polls("austria")
    page.get_by_role("button", name="Keep the ticked").click()
    page.get_by_text("Changes kept: 2").wait_for()
    assert [poll.pollster for poll in user_polls("austria")] == ["Alpha"]

    page.get_by_role("link", name="Go on to the inbox").click()
    page.get_by_role("link", name="Enter it: Slovakia, undated").click()
    page.get_by_text("Wikidata still had Robert Fico").wait_for()
    expect(page.locator("#server-add").get_by_label("Day", exact=True)).to_have_value("")
    page.goto("austria.html")
    expect(page.locator("h1")).to_contain_text("Maria Muster")
