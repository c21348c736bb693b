"""The cache holds data, and is used only while it is what its sources would give."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import formateur as fm
from formateur.record.catalog import cache
from formateur.record.catalog.cache import cached, files_in
from formateur.record.catalog.library import LIBRARY
from formateur.report.timeline.chronology import timeline_report
from formateur.storage.files import load_period
from formateur.storage.polity_folder import PolityFolder


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(cache, "CACHE_FOLDER", tmp_path / "cached")
    return tmp_path / "cached"


@pytest.fixture
def source(tmp_path: Path, folder: Path) -> Path:
    (tmp_path / "source.yaml").write_text("seats: 1", encoding="utf-8")
    return tmp_path / "source.yaml"


def test_an_entry_is_computed_once(source: Path) -> None:
    results = [cached("entry", [source], lambda text=text: text) for text in ("first", "second")]
    assert results == ["first", "first"]


def test_it_is_computed_anew_when_its_source_changes(source: Path) -> None:
    cached("entry", [source], lambda: "first")
    source.write_text("seats: 2", encoding="utf-8")
    assert cached("entry", [source], lambda: "second") == "second"


def test_it_is_computed_anew_for_other_code(source: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    cached("entry", [source], lambda: "first")
    monkeypatch.setattr(cache, "_reading_code_digest", lambda: "another")
    assert cached("entry", [source], lambda: "second") == "second"


@pytest.mark.parametrize("damage", [b"[1, 2", b"[1, 3]", b"\xff"])
def test_a_damaged_entry_is_computed_anew(source: Path, folder: Path, damage: bytes) -> None:
    cached("entry", [source], lambda: [1, 2])
    path = folder / "entry.json"
    path.write_bytes(path.read_bytes().replace(b"[1, 2]", damage))
    assert cached("entry", [source], lambda: [1, 2]) == [1, 2]


def test_where_nothing_can_be_written_it_is_computed_each_time(source: Path, folder: Path) -> None:
    folder.write_text("no folder", encoding="utf-8")
    assert [cached("entry", [source], lambda: 1), cached("entry", [source], lambda: 2)] == [1, 2]


def test_derived_files_are_no_sources(tmp_path: Path) -> None:
    for name in ("a.py", "package/b.yaml", "cached/a.json", "__pycache__/a.pyc", ".a.py.swp"):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).touch()
    assert [path.name for path in files_in(tmp_path)] == ["a.py", "b.yaml"]


@pytest.mark.costly
def test_a_cached_polity_answers_as_its_files_do(folder: Path, tmp_path: Path) -> None:
    for _ in ("computed", "read back"):
        polity = PolityFolder(LIBRARY / "germany", is_cached=True).polity()
        answers = [fm.brief(polity.on(day)).to_data() for day in ("2025-05-05", "2025-01-01")]
    uncached = fm.load(shutil.copytree(LIBRARY / "germany", tmp_path / "germany"))
    assert answers == [fm.brief(uncached.on(day)).to_data() for day in ("2025-05-05", "2025-01-01")]
    for path in folder.iterdir():
        json.loads(path.read_text(encoding="utf-8").split("\n", 2)[2])


def test_a_cached_timeline_is_the_one_worked_out(folder: Path) -> None:
    formation = load_period("greece-2025")
    texts = [
        timeline_report(formation, use_cache=use_cache).render("md")
        for use_cache in (True, True, False)
    ]
    assert texts[0] == texts[1] == texts[2]
    assert (folder / "greece.greece-2025.timeline.json").is_file()


@pytest.mark.costly
def test_a_brief_reads_no_other_polity() -> None:
    script = (
        "import sys; from formateur.cli import run;"
        "sys.addaudithook(lambda event, args: event == 'open' and print(args[0], file=sys.stderr));"
        "run(['brief', 'Germany'])"
    )
    command = [sys.executable, "-c", script]
    process = subprocess.run(command, capture_output=True, check=True)  # noqa: S603
    opened = [Path(line) for line in process.stderr.decode().splitlines()]
    opened = [path for path in opened if path.name != "record.json"]
    assert {path.parent.name for path in opened if path.is_relative_to(LIBRARY)} == {"germany"}


def test_an_entry_that_cannot_be_stored_leaves_no_draft(source: Path, folder: Path) -> None:
    (folder / "entry.json").mkdir(parents=True)
    assert cached("entry", [source], lambda: "first") == "first"
    assert [path.name for path in folder.iterdir()] == ["entry.json"]
