"""``-o FILE`` and ``--format docx`` on the commands that print a report."""

import json
import sys
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from helpers.command_line import run_command
from helpers.word_files import WordFile


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("brief Germany --format json -o a.docx", "--format json does not go with a.docx"),
        ("brief Germany -o a.docx --format text", "--format text does not go with a.docx"),
        ("brief Germany -o a.xlsx", ".docx for Word"),
        ("brief Germany -o a.ics", ".docx for Word"),
        ("brief Germany -o a.pdf", "write a.html, open it in a browser"),
        ("brief Germany -o missing/a.docx", "there is no folder 'missing'"),
        ("timeline Germany --format atom -o a.ics", "--format atom does not go with a.ics"),
        ("check --library -o a.docx", "-o goes with --replay"),
        ("check Germany France -o a.docx", "name one place"),
        ("read a.txt --page -o a.docx", "-o does not go with --page"),
        ("reform Germany --as Spain --page a.html -o a.docx", "-o does not go with --page"),
    ],
)
def test_a_contradiction_is_refused_before_any_work(
    arguments: str, message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(fm, "brief", None)
    code, output, errors = run_command(arguments.split())
    assert (code, output, list(Path().iterdir())) == (2, "", [])
    assert message in errors


@pytest.mark.parametrize("command", ["brief Germany 2025-05-06", "export germany-2025"])
def test_word_goes_to_a_pipe_and_never_to_a_terminal(
    command: str, capsysbinary: pytest.CaptureFixture[bytes], monkeypatch: pytest.MonkeyPatch
) -> None:
    arguments = [*command.split(), "--format", "docx"]
    assert run(arguments) == 0
    assert "Merz" in WordFile(capsysbinary.readouterr().out).text
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    assert run(arguments) == 2
    printed = capsysbinary.readouterr()
    assert (printed.out, b"-o answer.docx" in printed.err) == (b"", True)
    assert run([*arguments, "-o", "a.docx"]) == 0


@pytest.mark.parametrize(
    "command", ["timeline germany-2025", "forecast Germany 2025-03-01 --distribution"]
)
def test_a_file_for_programs_has_what_its_format_prints(command: str) -> None:
    assert run_command([*command.split(), "-o", "a.json"]) == (0, "", "a.json written\n")
    printed = run_command([*command.split(), "--format", "json"])[1]
    assert json.loads(Path("a.json").read_bytes()) == json.loads(printed)


@pytest.mark.parametrize(("file", "start"), [("a.ics", b"BEGIN:VCALENDAR"), ("a.atom", b"<?xml")])
def test_a_timeline_writes_a_calendar_or_a_feed(file: str, start: bytes) -> None:
    assert run_command(["timeline", "Germany", "-o", file])[0] == 0
    assert Path(file).read_bytes().startswith(start)


def test_a_news_report_is_set_beside_the_record_in_word() -> None:
    Path("a.txt").write_text(
        "BAGHDAD, 7 February 2022 - Iraq's parliament failed to elect a president on Monday, "
        "as only 58 of its 329 members attended."
    )
    assert (
        run_command(["read", "a.txt", "--place", "Iraq", "--date", "2022-02-07", "-o", "a.docx"])[0]
        == 0
    )
    assert "329" in WordFile(Path("a.docx").read_bytes()).text
