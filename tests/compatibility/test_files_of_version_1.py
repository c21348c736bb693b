"""Folders that 1.0 and 1.1 wrote, with `add`, `update` and `new`. Their news is partly invented."""

import json
import shlex
import shutil
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from helpers.command_line import printed

Captured = pytest.CaptureFixture[str]
BOTH = pytest.mark.parametrize("version", ["1.0", "1.1"])


@pytest.fixture
def version() -> str:
    return "1.0"


@pytest.fixture
def written(version: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Copy a version's folder to be the user's own and the working directory; return the original."""
    folder = Path(__file__).with_name(f"written-by-{version}")
    shutil.copytree(folder, tmp_path, dirs_exist_ok=True)
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    return folder


@pytest.fixture(scope="module")
def conversions() -> dict[str, dict[Path, bytes]]:
    """The converted files of each version, by their paths within its folder."""
    return {}


@pytest.fixture(params=["as written", "converted"])
def opened(
    request: pytest.FixtureRequest,
    written: Path,
    version: str,
    conversions: dict[str, dict[Path, bytes]],
) -> None:
    if request.param == "as written":
        return
    if version not in conversions:
        printed("check --fix")
        printed(f"check --fix {' '.join(map(str, Path().glob('*.yaml')))}")
        conversions[version] = {path: path.read_bytes() for path in Path().rglob("*.yaml")}
    for path, content in conversions[version].items():
        path.write_bytes(content)


@pytest.mark.parametrize(
    "command",
    [
        "brief Germany 2025-04-01",
        "forecast Germany 2025-04-01",
        "timeline germany-2025",
        "check Germany",
        "check italy-2022.yaml",
        "brief italy-2022.yaml",
    ],
)
def test_sentences_are_read_without_a_word_and_nothing_is_rewritten(
    command: str, written: Path, capsys: Captured
) -> None:
    assert run(shlex.split(command)) == 0
    output = "".join(capsys.readouterr())
    assert "--fix" not in output
    assert "are left out" not in output
    for path in written.rglob("*.*"):
        assert path.relative_to(written).read_bytes() == path.read_bytes()


@pytest.mark.parametrize(
    ("place", "statuses"),
    [
        ("Germany", ["kept", "kept"]),
        ("Iraq", ["paired"]),  # in a formation that the library has gained since
        ("Italy", ["paired"]),  # names an office whose title has changed
    ],
)
@pytest.mark.costly
def test_each_event_is_kept_or_paired_with_the_librarys(
    place: str, statuses: list[str], opened: None
) -> None:
    sections = json.loads(printed(f"check {place} --format json"))["sections"]
    rows = next(section["rows"] for section in sections if section["type"] == "table")
    assert [row["status"] for row in rows] == statuses


@pytest.mark.parametrize("day", ["2019-09-03", "2019-09-05"])
@pytest.mark.costly
def test_a_defection_that_the_library_has_counted_since_counts_once(day: str, opened: None) -> None:
    assert fm.load("Britain").on(day).composition().parties["con"] == 289


@BOTH
@pytest.mark.costly
def test_a_poll_still_counts(opened: None) -> None:
    assert "23%" in printed("forecast Finland 2023-03-25")


@pytest.mark.parametrize(("version", "at_most"), [("1.0", 175 - 63), ("1.1", 157)])
@pytest.mark.costly
def test_an_overlay_still_counts(at_most: int, opened: None) -> None:
    assert f"at most {at_most}" in printed("brief Iraq 2022-02-06 --overlay my-iraq.yaml")


@pytest.mark.parametrize("command", ["check", "brief", "why", "coalitions", "forecast", "timeline"])
@pytest.mark.parametrize(
    ("version", "file"), [("1.0", "italy-2022.yaml"), ("1.1", "austria-2019.yaml")]
)
@pytest.mark.costly
def test_a_formation_of_ones_own_still_answers(command: str, file: str, opened: None) -> None:
    assert run([command, file]) == 0
