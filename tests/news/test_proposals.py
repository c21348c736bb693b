"""Events from a language model: here a server on this machine that answers as OpenAI's do."""

import io
import json
import sys
from collections.abc import Iterator
from datetime import date
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest

import formateur as fm
from formateur.cli import run
from formateur.errors import FormateurError
from formateur.news.article import Article
from formateur.news.reading import Reading, read_article
from formateur.web.views.report_page import report_page

TEXT = (
    "BAGHDAD, Feb 6 2022 - Iraq is to elect a president. The PUK denied that it would boycott the "
    "session. Imtidad said it would stay away too. Only 150 members came to the hall."
)
PUK = {
    "date": "2022-02-06",
    "quote": "it would boycott the session",
    "commits": {"by": ["puk"], "stays_away": "president"},
}
IMTIDAD = {
    **PUK,
    "quote": "Imtidad said it would stay away",
    "commits": {"by": "imtidad", "stays_away": "president"},
}
LOST = {"date": "2022-02-06", "quote": "Only 150 members came"}


class Server(BaseHTTPRequestHandler):
    """Answers every question with ``reply``, and keeps each request."""

    reply = ""
    requests: list[str] = []

    def do_POST(self) -> None:
        self.requests.append(self.rfile.read(int(self.headers["Content-Length"])).decode())
        message = {"role": "assistant", "content": self.reply}
        usage = {"prompt_tokens": 1, "completion_tokens": 1, "total_tokens": 2}
        answer = {
            "id": "1",
            "object": "chat.completion",
            "created": 0,
            "model": "m",
            "usage": usage,
        }
        body = json.dumps(
            {**answer, "choices": [{"index": 0, "finish_reason": "stop", "message": message}]}
        ).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Say nothing."""


@pytest.fixture
def address(tmp_path: object, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    monkeypatch.setenv("LLM_USER_PATH", str(tmp_path))
    server = HTTPServer(("127.0.0.1", 0), Server)
    Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{server.server_port}/v1"
    server.shutdown()
    server.server_close()


def ask(address: str, *events: Any) -> Reading:
    Server.reply = f"Here you are: {json.dumps({'events': events})}"
    return read_article(Article(TEXT)).ask_model("m", address)


def test_a_typed_event_comes_with_its_whole_sentence_and_its_effect(address: str) -> None:
    (event,) = ask(address, PUK).proposed
    assert event.description == "The PUK will stay away from the election of a president."
    assert event.quote == "The PUK denied that it would boycott the session."
    assert "short of a quorum" in event.effect
    assert TEXT in Server.requests[-1]
    assert "lost_sitting" in Server.requests[-1]


@pytest.mark.parametrize(
    ("event", "reason"),
    [
        ({**PUK, "quote": "The PUK will boycott the session"}, "does not stand in the report"),
        ({**PUK, "quote": "the"}, "too short"),
        ({**PUK, "date": "2022-02-07"}, "later than the report"),
        ({**PUK, "date": "2020-01-01"}, "begins on"),
        ({**PUK, "date": ["soon"]}, "date"),
        ({**PUK, "commits": {"by": ["pirates"], "stays_away": "president"}}, "'pirates'"),
        ({**PUK, "commits": {"by": ["kdp"], "stays_away": "president"}}, "on record already"),
        ({**PUK, "commits": {"by": ["puk"]}}, "stays_away"),
        ({**PUK, "commits": "The PUK stays away."}, "named fields"),
        ({**LOST, "ruling": {"by": "court"}}, "exactly one of these kinds"),
        ({**LOST, "lost_sitting": {"step": "president", "present": 151}}, "do not have 151"),
        ({**LOST, "ballot": {"step": "president", "outcome": "won"}}, "outcome"),
        ({**LOST, "ballot": {"step": "speaker", "outcome": "passed"}}, "speaker"),
        ("rm -rf / \x1b[2J <img src=x>", "no event"),
    ],
)
def test_a_rejected_proposal_is_shown_with_its_reason(
    address: str, event: Any, reason: str
) -> None:
    reading = ask(address, event, IMTIDAD)
    (rejected,) = reading.rejected
    assert reason in rejected.reason
    assert len(reading.proposed) == 1
    assert reading.report.table("rejected").rows[0]["reason"] == rejected.reason
    assert rejected.proposal in reading.report.render("text", 4000)


def test_the_page_has_what_was_proposed_and_rejected(address: str) -> None:
    html = report_page(ask(address, PUK, "<img src=x>"), in_site=True)
    assert "The PUK will stay away" in html
    assert "&lt;img src=x&gt;" in html


def test_without_a_model_nothing_is_proposed() -> None:
    assert read_article(Article(TEXT)).proposals is None


@pytest.mark.parametrize("answer", ["I would rather not.", '{"events": 3}', "{}"])
def test_an_answer_that_is_no_list_of_events_is_refused(address: str, answer: str) -> None:
    Server.reply = answer
    with pytest.raises(FormateurError, match="did not answer with a list of events"):
        read_article(Article(TEXT)).ask_model("m", address)


def test_a_missing_model_is_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("LLM_USER_PATH", str(tmp_path))
    reading = read_article(Article(TEXT))
    with pytest.raises(FormateurError, match="the model gave no answer: "):
        reading.ask_model("m", "http://127.0.0.1:9/v1")
    with pytest.raises(FormateurError, match="llm knows no model 'oracle'; 'llm models' lists"):
        reading.ask_model("oracle")
    monkeypatch.setitem(sys.modules, "llm", None)
    with pytest.raises(FormateurError, match=r'install "\.\[llm\]"'):
        reading.ask_model("oracle")


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.mark.parametrize(
    ("typed", "kept"),
    [
        ("n y y", ["imtidad"]),
        pytest.param("y y y", ["puk", "imtidad"], marks=pytest.mark.slow),
        pytest.param("y y n", [], marks=pytest.mark.slow),
        ("n n", []),
    ],
)
def test_only_what_the_user_confirms_is_written(
    address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, typed: str, kept: list[str]
) -> None:
    Server.reply = json.dumps({"events": [PUK, IMTIDAD]})
    overlay = tmp_path / "mine.yaml"
    monkeypatch.setattr(sys, "stdin", Terminal(typed.replace(" ", "\n") + "\n"))
    options = ["--address", address, "--overlay", str(overlay), "--source", "https://example.org/1"]
    assert run(["read", TEXT, *options]) == 0
    assert overlay.exists() == bool(kept)
    entries = fm.load("iraq-2021", overlays=[overlay] if kept else []).entries
    added = [(entry.day, entry.what.terms.by) for entry in entries if entry.overlay]
    assert added == [(date(2022, 2, 6), (party,)) for party in kept]


def test_an_overlay_without_a_model_is_refused_with_a_remedy(
    capsys: pytest.CaptureFixture[str],
) -> None:
    assert run(["read", TEXT, "--overlay", "mine.yaml"]) != 0
    message = capsys.readouterr().err
    assert "--model NAME" in message
    assert "formateur add" in message
