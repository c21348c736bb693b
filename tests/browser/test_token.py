"""A real browser is let into a private server once, and is shown why it is turned away."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect
from server_load import TOKEN, running

from formateur.web.server.running.start import REDIRECT_PAGE

pytestmark = [pytest.mark.browser, pytest.mark.past_record]


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with running(tmp_path_factory.mktemp("home")) as address:
        yield address


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_page(extra_http_headers={}) as page:
        page.set_default_timeout(60_000)
        yield page


def test_after_the_redirect_file_bookmarks_and_links_work(
    page: Page, site: str, tmp_path: Path
) -> None:
    address, file = f"{site}sweden.html", tmp_path / "open.html"
    assert page.goto(address).status == 401
    expect(page.get_by_role("heading")).to_contain_text("token")
    for target in (f"{address}?token={TOKEN}", address):  # the second is a link from elsewhere
        file.write_text(REDIRECT_PAGE.format(target), encoding="utf-8")
        page.goto(file.as_uri(), wait_until="commit")
        expect(page.locator("#server-tools")).to_be_attached()
        assert (page.url, page.evaluate("document.cookie")) == (address, "")
    assert page.goto(f"{site}history.html").status == 200


@pytest.mark.parametrize(
    ("path", "megabytes", "limit"),
    [("result.html?page=sweden", 7, "2 MB"), ("read.html?", 31, "30 MB")],
)
def test_a_file_that_is_too_large_gets_a_page_with_the_limit(
    page: Page, site: str, tmp_path: Path, path: str, megabytes: int, limit: str
) -> None:
    (file := tmp_path / "large.csv").write_bytes(b"a" * megabytes * 10**6)
    page.goto(f"{site}{path}&token={TOKEN}")
    page.locator("input[type=file]").set_input_files(file)
    page.locator("main form:has(input[type=file])").evaluate("form => form.submit()")
    expect(page.get_by_role("heading", name="too large")).to_be_visible()
    expect(page.locator("main")).to_contain_text(limit)
