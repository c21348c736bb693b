"""The set of commands: one help screen, and options that clash."""

import json
import os
import subprocess
import sys

import pytest

from formateur.cli import run

Capture = pytest.CaptureFixture[str]
COMMANDS = "brief why coalitions forecast timeline list briefing serve page mcp add new check update read export reform"


def test_help_lists_every_command_on_one_screen(
    capsys: Capture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", "80")
    assert run(["--help"]) == 0
    lines = capsys.readouterr().out.splitlines()
    indented = [line.split()[0] for line in lines[3:] if line[:2] == "  " and line[2].islower()]
    assert indented == COMMANDS.split()
    assert len(lines) <= 36
    assert max(map(len, lines)) <= 80


@pytest.mark.parametrize(
    ("command", "message"),
    [
        ("page Iraq --all", "a place does not go with --all"),
        ("page Iraq --url https://example.org", "--url goes with --all"),
        ("check mine.yaml --workers 2", "--workers goes with --replay"),
        ("list Iraq --sentences", "a place does not go with --sentences"),
        ("timeline Iraq --upcoming --since 2022-01-01", "--since goes with the news"),
        ("timeline Iraq --since 2022-01-01 --workers 2", "--workers goes with the timeline of one"),
        ("list Iraq --formations --state forming", "--state does not go with --formations"),
        ("export Iraq --world -o tables", "a place does not go with --world"),
        ("new schema --election 2030-01-01", "--election goes with a new formation"),
        ("coalitions --quota 2 --weights 1,2 --date today", "--date needs a country"),
    ],
)
def test_an_option_that_would_be_ignored_is_refused(
    command: str, message: str, capsys: Capture
) -> None:
    assert run(command.split()) == 2
    assert capsys.readouterr().err.startswith(message)


@pytest.mark.past_record
@pytest.mark.costly
def test_upcoming_dates_of_several_countries_come_in_order(capsys: Capture) -> None:
    assert (
        run(
            [
                "timeline",
                "Austria",
                "Germany",
                "Italy",
                "--upcoming",
                "--date",
                "2025-11-24",
                "--format",
                "json",
            ]
        )
        == 0
    )
    rows = json.loads(capsys.readouterr().out)["sections"][1]["lines"]
    days = [row["date"] for row in rows]
    assert days == sorted(days)
    assert days[0] >= "2025-11-24"
    assert {"Germany", "Italy"} <= {row["place"] for row in rows}


def test_several_places_get_the_news_of_the_last_week(capsys: Capture) -> None:
    assert run(["timeline", "Iraq", "Lebanon", "--date", "2022-06-13", "--format", "json"]) == 0
    assert json.loads(capsys.readouterr().out)["title"].endswith("news since 6 June")


@pytest.mark.skipif(sys.platform == "win32", reason="a closed pipe is another error there")
def test_a_closed_pipe_is_not_taken_for_a_problem_of_the_record() -> None:
    reader, writer = os.pipe()
    os.close(reader)
    command = [sys.executable, "-m", "formateur", "--version"]
    ended = subprocess.run(command, stdout=writer, stderr=subprocess.PIPE, check=False)  # noqa: S603
    os.close(writer)
    assert (ended.returncode, ended.stderr) == (141, b"")
