"""Who may read and write, and which configurations are refused. No request here starts any work."""

from dataclasses import replace
from unittest.mock import AsyncMock, Mock

import pytest
from fastapi import FastAPI, Request
from fastapi.testclient import TestClient

from formateur.cli import run
from formateur.errors import FormateurError
from formateur.web.server.app import application
from formateur.web.server.guards.access import SECRET_HEADER, Access
from formateur.web.server.guards.security import Guard
from formateur.web.server.user_files import UserFiles

ADDRESS, PROXY_SECRET = "https://desk.example.org", "x" * 32
DESK = Access(address=ADDRESS, proxies=("10.0.0.1",), secret=PROXY_SECRET, editors=("anna",))
FROM_PROXY = {
    "Host": "desk.example.org",
    "Origin": ADDRESS,
    SECRET_HEADER: PROXY_SECRET,
    "Remote-User": "anna",
}


def rights(access: Access, headers: dict[str, str | None], peer: str = "10.0.0.1") -> str:
    app = FastAPI()

    @app.post("/")
    async def answer(request: Request) -> str:
        return "write" if request.state.visitor.may_write else "read"

    sent = [(name, value) for name, value in headers.items() if value is not None]
    reply = TestClient(Guard(app, access, refuse=AsyncMock()), client=(peer, 1)).post(
        "/", headers=sent
    )
    return "none" if reply.status_code == 403 else reply.json()


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, "write"),
        ({"Remote-User": "Anna"}, "read"),
        ({"Remote-User": "rita,anna"}, "read"),
        ({"remote-user": "rita"}, "read"),  # a second one
        ({"Remote-User": None, "Remote_User": "anna"}, "read"),
        ({SECRET_HEADER: None}, "none"),
        ({SECRET_HEADER: PROXY_SECRET[1:]}, "none"),
        ({"Origin": None}, "none"),
        ({"Origin": "http://desk.example.org"}, "none"),
        ({"Sec-Fetch-Site": "same-site"}, "none"),
        ({"Host": "example.org", "X-Forwarded-Host": "desk.example.org"}, "none"),
    ],
)
def test_only_an_editor_whom_the_proxy_names_may_write(
    changes: dict[str, str | None], expected: str
) -> None:
    assert rights(DESK, FROM_PROXY | changes) == expected


def test_the_header_counts_only_from_the_proxys_address() -> None:
    assert rights(DESK, FROM_PROXY | {"X-Forwarded-For": "10.0.0.1"}, "10.0.0.2") == "none"


def test_without_a_configured_proxy_only_the_plain_server_writes() -> None:
    local = {"Host": "127.0.0.1", "Origin": "http://127.0.0.1", "Remote-User": "anna"}
    private = Access()
    local["Authorization"] = f"Bearer {private.login.token}"
    assert rights(private, local) == "write"
    assert rights(private, local | {"X-Forwarded-For": "10.0.0.2"}) == "read"
    assert rights(Access(host="10.0.0.3"), local) == "read"
    rebound = {"Host": "example.org", "Origin": "http://example.org"}
    assert rights(Access(host="10.0.0.3"), rebound) == "none"


def test_every_address_that_writes_refuses_a_reader() -> None:
    app = application(UserFiles(), access=DESK)
    client = TestClient(app, client=("10.0.0.1", 1), headers=FROM_PROXY | {"Remote-User": "rita"})
    posts = {path for path, methods in app.openapi()["paths"].items() if "post" in methods}
    assert {client.post(path).status_code for path in posts - {"/read.html"}} == {403}


@pytest.mark.parametrize(
    ("changes", "option"),
    [
        ({"proxies": ()}, "--proxy"),
        ({"proxies": ("0.0.0.0/0",)}, "--proxy"),
        ({"proxies": ("128.0.0.0/1",)}, "--proxy"),
        ({"proxies": ("::/0",)}, "--proxy"),
        ({"secret": PROXY_SECRET[1:]}, "FORMATEUR_PROXY_SECRET"),
        ({"editors": ("*",)}, "--editor"),
        ({"user_header": "User-Agent"}, "--user-header"),
        ({"address": None}, "--address"),
        ({"address": "http://desk.example.org"}, "--address"),
        ({"address": f"{ADDRESS}/desk"}, "--address"),
    ],
)
def test_an_unsafe_configuration_is_refused(changes: dict[str, object], option: str) -> None:
    DESK.check()
    with pytest.raises(FormateurError, match=f"^{option}:"):
        replace(DESK, **changes).check()


def test_a_header_that_the_proxy_does_not_set_makes_no_editor() -> None:
    access, claim = replace(DESK, user_header="X-User"), FROM_PROXY | {"X-User": "anna"}
    assert rights(access, claim | {"Remote-User": "rita"}) == "read"
    assert rights(access, claim | {"Remote-User": None}) == "write"


def test_a_part_of_an_editors_name_is_no_editor(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_EDITORS", "anna, rita meyer")
    monkeypatch.setattr("formateur.web.server.running.start.serve", serve := Mock())
    assert run(["serve"]) == 0
    assert serve.call_args.args[-1].editors == ("anna", "rita meyer")
