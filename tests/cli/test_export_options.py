"""Each option of ``export`` is honoured or refused, and none is ignored."""

from pathlib import Path
from typing import get_args

import pytest

import formateur as fm
from formateur.cli import run
from formateur.cli.export import TableName

Captured = pytest.CaptureFixture[str]
PLACE = "germany-2025"


@pytest.fixture(autouse=True)
def _in_empty_folder(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")


def test_the_option_offers_the_tables_of_the_data_set() -> None:
    assert {*get_args(TableName)} == {*fm.tables(fm.load(PLACE)), "all"}


@pytest.mark.parametrize(
    ("options", "start"),
    [
        ("-o a.csv", "\ufeffformation,"),
        ("-o A.CSV", "\ufeffformation,"),
        ("--format csv -o a.csv", "\ufeffformation,"),
        ("-o A.Json", "{"),
        ("--format json -o a.json", "{"),
        ("--format md -o a.md", "# "),
        ("-o a.txt", "Germany"),
        ("--format text -o a.txt", "Germany"),
    ],
)
def test_a_file_has_the_format_of_its_suffix(options: str, start: str) -> None:
    assert run(["export", PLACE, "--table", "parties", *options.split()]) == 0
    assert Path(options.split()[-1]).read_text(encoding="utf-8").startswith(start)


def test_a_folder_may_be_asked_for_in_csv() -> None:
    assert run(["export", PLACE, "--format", "csv", "-o", "out"]) == 0
    assert Path("out/parties.csv").is_file()


def test_the_world_may_be_asked_for_in_csv(monkeypatch: pytest.MonkeyPatch) -> None:
    folders = []
    monkeypatch.setattr(
        "formateur.cli.export._export_world", lambda folder, *_, **__: folders.append(folder)
    )
    assert run(["export", "--world", "--format", "csv", "-o", "out"]) == 0
    assert folders == [Path("out")]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (f"{PLACE} --table parties -o out", "leave out --table, or write -o parties.csv"),
        (f"{PLACE} --format json -o out", "leave out --format, or write -o FILE.json"),
        (f"{PLACE} --table parties --format json -o a.csv", "or write -o FILE.json"),
        (f"{PLACE} --table parties --format text -o a.csv", "or write -o FILE.txt"),
        (f"{PLACE} --table parties --format csv -o a.json", "or write -o FILE.csv"),
        (f"{PLACE} --format html -o a.txt", "leave out --format, or write -o FILE.html"),
        (f"{PLACE} -o A.CSV", "holds one table; add --table"),
        (f"{PLACE} -o a.xlsx", "write .csv, which Excel opens"),
        (f"{PLACE} --sign key", "--sign goes with --record"),
        (f"{PLACE} --with-own", "--with-own goes with --world"),
        (f"{PLACE} --world -o out", "a place does not go with --world"),
        ("--world --table parties -o out", "--table does not go with --world"),
        ("--world --date 2020-01-01 -o out", "--date does not go with --world"),
        ("--world --format json -o out", "--format json does not go with --world"),
        ("--world --format csv -o a.sqlite", "--format csv does not go with --world"),
        (f"{PLACE} --record -o a.zip", "a place does not go with --record"),
        ("--record --table parties -o a.zip", "--table does not go with --record"),
        ("--record --date 2020-01-01 -o a.zip", "--date does not go with --record"),
        ("--record --world -o a.zip", "--world does not go with --record"),
        ("--record --format json -o a.zip", "--format does not go with --record"),
    ],
)
def test_what_cannot_be_honoured_is_refused(options: str, message: str, capsys: Captured) -> None:
    assert run(["export", *options.split()]) == 2
    assert message in capsys.readouterr().err
    assert list(Path().iterdir()) == []
