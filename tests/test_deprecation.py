"""What version 2.0 removes still works, and warns. Any other warning fails a test."""

from pathlib import Path
from shutil import copy

import pytest

import formateur as fm
from formateur.cli import run
from formateur.deprecation import Deprecation
from formateur.record.library import LIBRARY

Captured = pytest.CaptureFixture[str]
AUDIT = LIBRARY / "audits" / "newarab-2022-02-07.yaml"
NOTICE = "will be removed in version 2.0; "


def test_the_manual_lists_every_deprecation() -> None:
    page = (Path(__file__).parents[1] / "docs/reference/stability.md").read_text("utf-8")
    assert [item for item in Deprecation if item.value[0] not in page] == []


def test_chances_warn_at_the_callers_line_and_still_price_routes() -> None:
    situation = fm.load("Germany").on("2013-09-23")
    chances = {"cdu_csu": {"cdu_csu": 1.0, "spd": 0.9, "gruene": 0.1}}
    with pytest.warns(FutureWarning, match=NOTICE) as caught:
        costs = fm.RouteCosts(chances=lambda _: chances)
    assert [warning.filename for warning in caught] == [__file__]
    assert "spd" in fm.analyze(situation, "successor", costs=costs).routes[0].supporters
    chances["cdu_csu"] |= {"spd": 0.1, "gruene": 0.9}
    assert "gruene" in fm.analyze(situation, "successor", costs=costs).routes[0].supporters


@pytest.mark.parametrize("command", ["read", "check"])
def test_only_a_users_audit_warns(command: str, tmp_path: Path, capsys: Captured) -> None:
    assert run([command, str(AUDIT)]) == 0
    assert capsys.readouterr().err == ""
    assert run([command, str(copy(AUDIT, tmp_path))]) == 0
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith("warning: The audit")


def test_upgrading_two_files_warns_in_one_line(tmp_path: Path, capsys: Captured) -> None:
    paths = [tmp_path / "one.yaml", tmp_path / "two.yaml"]
    for path in paths:
        path.write_text(f"format: 1\noverlay: {path.stem}\ncase: iraq-2021\n", "utf-8")
    run(["check", "--fix", *map(str, paths)])
    assert capsys.readouterr().err.count(NOTICE) == 1


def test_a_pasted_route_warns_and_its_number_does_not() -> None:
    situation = fm.load("Germany").on("2025-02-24")
    (line,) = fm.assume(situation, "route 1").assumptions
    with pytest.warns(FutureWarning, match=NOTICE):
        assert fm.assume(situation, line).assumptions == (line,)


def test_a_sentence_of_the_grammar_warns_only_with_the_marks_of_a_report() -> None:
    situation = fm.load("Germany").on("2025-05-05")
    sentence = "The CDU will not support a government that relies on the AfD."
    assert "already on record" in fm.assume(situation, sentence).notes[0]
    with pytest.warns(FutureWarning, match=NOTICE):
        fm.assume(situation, f"{sentence} [10][11]")


@pytest.mark.parametrize(
    "command",
    [
        "brief Iraq 2022-02-06 --overlay my-iraq.yaml",
        "brief italy-2022.yaml",
        "read newarab-2022-02-07",
        "read missing.txt --model any",
        "new Austria 2020",
        "coalitions Germany 2025-02-24 --all",
    ],
)
def test_a_command_warns_once_each_time(
    command: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Captured
) -> None:
    for path in (Path(__file__).parent / "compatibility/written-by-1.0").glob("*.yaml"):
        copy(path, tmp_path)
    monkeypatch.chdir(tmp_path)
    for _ in ("fresh", "from the cache"):
        run(command.split())
        assert capsys.readouterr().err.count(NOTICE) == 1
