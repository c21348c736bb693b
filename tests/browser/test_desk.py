"""Two editors and a reader, in Chromium, behind Caddy with the Caddyfile of ``deploy/``."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from shutil import which
from time import sleep

import pytest
from axe_playwright_python.sync_playwright import Axe
from httpx2 import Client, TransportError
from playwright.sync_api import Browser, Page, expect
from server_load import PROXY_SECRET, free_port, started

pytestmark = [
    pytest.mark.browser,
    pytest.mark.past_record,
    pytest.mark.skipif(not which("caddy"), reason="Caddy is not installed"),
]
CADDYFILE = Path(__file__).parents[2] / "deploy" / "Caddyfile"
# A password, and its hash at bcrypt's lowest cost.
WORD, HASH = "open", "$2b$04$abcdefghijklmnopqrstuu5cldSTjqTa.nw4QeJC5.F6G/ueChgIa"
NOTE = {
    "page": "slovakia",
    "event": "Note: forged",
    "source": "https://example.org/a",
    "day": "2025-12-01",
}
TIMEOUT_MS = 60_000


@pytest.fixture
def desk(tmp_path: Path) -> Iterator[tuple[Client, int]]:
    """Yield a client of the proxy, and the port of the server behind it."""
    (tmp_path / "users").write_text("".join(f"{name} {HASH}\n" for name in ("anna", "ben", "rita")))
    port, address = free_port(), f"https://localhost:{free_port()}"
    settings = {
        "FORMATEUR_ADDRESS": address,
        "FORMATEUR_EDITORS": "anna,ben",
        "FORMATEUR_PROXY": "127.0.0.1",
        "FORMATEUR_PROXY_SECRET": PROXY_SECRET,
        "DESK_BIND": "127.0.0.1",
        "DESK_UPSTREAM": f"127.0.0.1:{port}",
        "DESK_USERS": str(tmp_path / "users"),
        "XDG_DATA_HOME": str(tmp_path),
        "XDG_CONFIG_HOME": str(tmp_path),
    }
    command = [which("caddy"), "run", "--config", CADDYFILE]
    with (
        started(tmp_path, f"--port={port}", **settings),
        subprocess.Popen(command, env=os.environ | settings) as caddy,  # noqa: S603
        Client(base_url=address, verify=False, timeout=60, trust_env=False) as client,
    ):
        try:
            wait_until_healthy(client)
            yield client, port
        finally:
            caddy.kill()


def wait_until_healthy(client: Client) -> None:
    for _ in range(600):
        with suppress(TransportError):
            if client.get("/healthz", auth=("rita", WORD)).is_success:
                return
        sleep(0.1)
    pytest.fail("the desk has not started")


def log_in(browser: Browser, client: Client, name: str) -> Page:
    login = {"username": name, "password": WORD}
    page = browser.new_page(
        extra_http_headers={},
        base_url=str(client.base_url),
        http_credentials=login,
        ignore_https_errors=True,
    )
    page.set_default_timeout(TIMEOUT_MS)
    return page


def press(page: Page, name: str, role: str = "button") -> int:
    """Click, wait for the next page, and return its status."""
    with page.expect_navigation() as navigation:
        page.get_by_role(role, name=name).first.click()
    return navigation.value.status


def enter_defection(page: Page, seats: int) -> None:
    page.goto("/slovakia.html?form=seats")
    form = page.locator("#server-add")
    form.get_by_label("From").select_option("smer")
    form.get_by_label("To (empty").fill("Progressive Slovakia")
    form.get_by_label("Seats").fill(str(seats))
    form.get_by_label("Where you read it").fill("https://example.org/report")
    press(page, "See the effect")


def test_two_editors_and_a_reader_share_one_record(
    browser: Browser, desk: tuple[Client, int]
) -> None:
    client, port = desk
    anna, ben, rita = (log_in(browser, client, name) for name in ("anna", "ben", "rita"))
    enter_defection(anna, 2)
    press(anna, "Keep it")
    press(anna, "Correct:", "link")
    seats = anna.locator("#server-add").get_by_label("Seats")
    expect(seats).to_have_value("2")
    seats.fill("4")
    press(anna, "See the effect")

    enter_defection(ben, 3)
    expect(ben.locator("#server-doubt")).to_contain_text("added by anna")
    press(ben, "Yes, it replaces that", "link")
    assert press(ben, "Keep it") == 200

    assert press(anna, "Keep it") == 409
    expect(anna.locator("#server-conflict")).to_contain_text("Corrected by ben")
    expect(seats).to_have_value("4")
    assert press(anna, "Keep it") == 200
    # Ben's page reloads by itself, and `press` must not take that for the page that it waits for.
    expect(ben.locator("#server-events li")).to_contain_text("Added by anna", timeout=TIMEOUT_MS)
    ben.get_by_text("Edit", exact=True).click()
    press(ben, "Who changed what", "link")
    assert Axe().run(ben).violations_count == 0
    press(ben, "Undo: Corrected by anna")

    origin = {"Origin": str(client.base_url).rstrip("/")}
    forged = origin | {"Remote-User": "anna", "X-Forwarded-For": "127.0.0.1"}
    direct = forged | {"Host": client.base_url.netloc.decode()}
    attempts = [
        client.post("/keep", data=NOTE, headers=forged),
        client.post("/keep", data=NOTE, headers=forged, auth=("rita", WORD)),
        client.post(f"http://127.0.0.1:{port}/keep", data=NOTE, headers=direct),
        client.post(
            "/keep", data=NOTE, headers={"Origin": "https://example.org"}, auth=("anna", WORD)
        ),
    ]
    assert [answer.status_code for answer in attempts] == [401, 403, 403, 403]

    rita.goto("/slovakia.html")
    expect(rita.locator("#server-events li")).to_contain_text("Added by ben")
    expect(rita.locator("form[method=post]")).to_have_count(0)
    assert "by you" not in rita.content()
    press(rita, "Who changed what", "link")
    expect(rita.locator(".server-history li")).to_have_count(4)
    expect(rita.locator("form[method=post]")).to_have_count(0)
