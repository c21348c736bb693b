"""Plain `serve` answers only whoever has its token."""

import re
import sys
from collections.abc import Iterator
from pathlib import Path
from stat import S_IMODE
from unittest.mock import Mock
from urllib.request import url2pathname

import pytest
from fastapi.testclient import TestClient
from httpx2 import Client
from server_load import AUTHORIZATION, TOKEN, running

from formateur.cli import run
from formateur.errors import FormateurError
from formateur.web.server.app import application
from formateur.web.server.guards.access import Access
from formateur.web.server.guards.login import Login, own_login
from formateur.web.server.user_files import UserFiles

LOGIN = Login("a secret & more")
BROWSER = {"Accept": "text/html", "Sec-Fetch-Dest": "document"}
FEED_LINK = re.compile(r'"(follow[a-z-]*\.(?:atom|ics)[^"]*)"')
has_modes = pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such modes")


def client_of(access: Access, address: str = "http://127.0.0.1:8642") -> TestClient:
    return TestClient(application(UserFiles(), access=access), address, follow_redirects=False)


@pytest.fixture(scope="module")
def stranger() -> TestClient:
    return client_of(Access(login=LOGIN))


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "home"))
    return tmp_path / "home"


@pytest.mark.parametrize(
    "attempt",
    [
        {},
        {"params": {"token": ""}},
        {"params": {"token": "é"}},
        {"params": {"token": LOGIN.feed_key}},
        {"params": {"key": LOGIN.feed_key}},
        {"headers": {"Authorization": f"Bearer {LOGIN.token[:-1]}"}},
        {"headers": {"Cookie": f"formateur-8642={LOGIN.feed_key}"}},
        {"headers": {"X-Forwarded-For": "192.0.2.1"}},
    ],
)
def test_every_address_but_the_health_check_needs_the_token(
    stranger: TestClient, attempt: dict[str, dict[str, str]]
) -> None:
    statuses = {}
    for path, methods in stranger.app.openapi()["paths"].items():
        for method in methods:
            address = re.sub(r"\{\w+\}", "austria", path)
            statuses[method, address] = stranger.request(method, address, **attempt).status_code
    assert statuses.pop(("get", "/healthz")) == 200
    assert set(statuses.values()) == {401}


def test_a_stranger_is_told_where_the_token_is(stranger: TestClient) -> None:
    page, data = stranger.get("/"), stranger.get("/openapi.json")
    assert page.headers["www-authenticate"] == "Bearer"
    assert "formateur serve" in page.text
    assert "<link" not in page.text  # nothing else would load
    assert "FORMATEUR_TOKEN" in data.json()["detail"]


@pytest.mark.parametrize(
    ("access", "status"),
    [
        (Access(host="127.0.0.1"), 401),
        (Access(host="127.0.0.2"), 401),
        (Access(host="LocalHost"), 401),
        (Access(host="::1"), 401),
        (Access(host="192.0.2.1"), 200),
        (Access(host="127.0.0.1", address="http://127.0.0.1:8642"), 200),
    ],
)
def test_only_a_server_for_others_is_open(access: Access, status: int) -> None:
    assert client_of(access).get("/openapi.json").status_code == status


def test_a_browser_trades_the_token_for_a_cookie_that_outlasts_a_restart() -> None:
    query = "if=SPD+leaves&token=a+secret+%26+more&if=%C3%A9"
    reply = client_of(Access(login=LOGIN)).get(f"/germany.html?{query}", headers=BROWSER)
    assert reply.headers["location"] == "http://127.0.0.1:8642/germany.html?if=SPD+leaves&if=%C3%A9"
    cookie, *attributes = reply.headers["set-cookie"].split("; ")
    assert cookie.startswith("formateur-8642=")
    assert {"HttpOnly", "SameSite=lax", "Max-Age=34560000"} <= set(attributes)
    later = [client_of(Access(login=login)) for login in (LOGIN, Login())]
    replies = [client.get("/openapi.json", headers={"Cookie": cookie}) for client in later]
    assert [reply.status_code for reply in replies] == [200, 401]


def test_the_key_of_the_feeds_gets_no_cookie(stranger: TestClient) -> None:
    reply = stranger.get(f"/follow.ics?key={LOGIN.feed_key}&token=wrong", headers=BROWSER)
    assert "set-cookie" not in reply.headers


@has_modes
def test_the_token_is_kept_where_only_its_owner_reads_it(home: Path) -> None:
    first = own_login()
    assert own_login() == first
    assert (home / "token").read_text(encoding="utf-8").strip() == first.token
    (home / "token").chmod(0o644)
    assert own_login() != first
    assert S_IMODE((home / "token").stat().st_mode) == 0o600


def test_an_empty_file_or_variable_is_no_token(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_TOKEN", " ")
    own_login()
    (home / "token").write_text("\n", encoding="utf-8")
    assert len(own_login().token) > 32


def test_a_folder_that_cannot_hold_the_token_is_named(home: Path) -> None:
    home.touch()
    with pytest.raises(FormateurError, match="set FORMATEUR_TOKEN"):
        own_login()


@has_modes
def test_the_browser_is_opened_through_a_private_file(
    home: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("formateur.web.server.running.start.Thread", thread := Mock())
    seen = {}

    def look(_serving: object) -> None:
        (argument,) = thread.call_args.kwargs["args"]
        file = Path(url2pathname(argument.removeprefix("file://")))
        seen.update(file=file, text=file.read_text("utf-8"), mode=S_IMODE(file.stat().st_mode))

    monkeypatch.setattr("formateur.web.server.running.start.supervise", look)
    assert run(["serve", "--port=0", "--host=127.0.0.1"]) == 0
    address = capsys.readouterr().out.splitlines()[0]
    assert address.endswith(f"/?token={(home / 'token').read_text('utf-8').strip()}")
    assert (address in seen["text"], seen["mode"], seen["file"].exists()) == (True, 0o600, False)


@pytest.fixture(scope="module")
def served(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Client, Path]]:
    home = tmp_path_factory.mktemp("home")
    with running(home) as site, Client(base_url=site, timeout=120, trust_env=False) as client:
        yield client, home


@pytest.mark.costly
@pytest.mark.past_record
@pytest.mark.parametrize(
    "path",
    ["sweden.json", "api/version?page=sweden", "api/v1/polities/sweden/brief", "follow-sweden.ics"],
)
def test_an_address_that_refuses_unknown_parameters_takes_the_token(
    served: tuple[Client, Path], path: str
) -> None:
    reply = served[0].get(f"{path}{'&' if '?' in path else '?'}token={TOKEN}")
    assert (reply.status_code, TOKEN in reply.text) == (200, False)


@pytest.mark.costly
@pytest.mark.past_record
@pytest.mark.parametrize("path", ["sweden.html", "follow.html", "history.html"])
def test_the_links_for_subscribing_work_without_the_token(
    served: tuple[Client, Path], path: str
) -> None:
    client, _ = served
    page = client.get(path, params={"token": TOKEN}).text
    assert TOKEN not in page
    assert {client.get(link).status_code for link in set(FEED_LINK.findall(page))} == {200}


@pytest.mark.costly
@pytest.mark.past_record
def test_a_long_pasted_text_is_refused_in_the_words_of_its_page(
    served: tuple[Client, Path],
) -> None:
    reply = served[0].post("/read.html", data={"text": "word " * 300_000}, headers=AUTHORIZATION)
    assert "20,000 words" in reply.text


@pytest.mark.costly
@pytest.mark.past_record
def test_a_write_needs_the_token_and_leaves_it_in_no_file(served: tuple[Client, Path]) -> None:
    client, home = served
    event = {"page": "sweden", "event": "Löfven is sworn in", "day": "2019-01-21"}
    event["source"] = "https://example.org/report"
    assert client.post("/keep", data=event).status_code == 401
    assert client.post("/keep", data=event, params={"token": TOKEN}).status_code == 303
    assert "example.org" in client.get("sweden.html", headers=AUTHORIZATION).text
    files = [path for path in home.rglob("*") if path.is_file()]
    assert files
    assert [path for path in files if TOKEN.encode() in path.read_bytes()] == []
