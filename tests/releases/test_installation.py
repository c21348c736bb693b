"""``update --from`` a whole record, as a user runs it."""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from time import monotonic, sleep
from zipfile import ZipFile

import pytest
from server_load import as_user, shared

from formateur.cli import run
from formateur.history.succession import polities
from formateur.record.catalog.library import LIBRARY, RECORD_DATE, releases_folder, user_record
from formateur.record.catalog.release import Release
from formateur.releases.installation import Candidate
from formateur.storage.archive import Archive
from helpers.samples import sampled
from helpers.services import served

DAY = RECORD_DATE + timedelta(1)
GOVERNMENT = f"  - {{date: {DAY}, government: {{head: amber}}, unchecked: true}}\n"
NEWS = {
    "kenya/polity.yaml": (
        r"(?s)^as_of: \S+(.*^people:)",
        rf"as_of: {DAY}\1\n  amber: {{name: Ada Amber}}",
    ),
    "kenya/history.yaml": ("^sources:", f"{GOVERNMENT}sources:"),
}
FAULTS = {
    "lacks kenya/polity.yaml": {"kenya/polity.yaml": None},
    "lacks iraq/2021.yaml": {"iraq/2021.yaml": None},
    "unknown person 'nobody'": {"kenya/history.yaml": ("head: ruto", "head: nobody")},
    "its code its own": {"kenya/polity.yaml": ("code: KEN", "code: DEU")},
    "constitution-2005.yaml:": {"iraq/constitution-2005.yaml": ("quorum:", "quorem:")},
    "atlantis has files": {"atlantis/history.yaml": ("", "events: []")},
    "licence is not known": {"polls/sweden.newest.csv": ("CC0", "mine")},
    "unknown party 'xyz'": {"polls/berlin.weekly.csv": ("spd", "xyz")},
    "polls of berlin cannot be read": {"polls/berlin.weekly.csv": (r"\Z", "2025\n")},
    "places and regions cannot": {"places.yaml": ("kind: former", "kind: polity")},
    "kenya is in no region": {"world-regions.yaml": ("KEN, ", "")},
    "front.yaml names": {"front.yaml": ("iraq-2021", "/dev/stdin")},
}


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "home"))
    list(polities())  # fills the packaged cache, as a wheel has it


@pytest.fixture
def site(tmp_path: Path) -> Iterator[str]:
    with served(tmp_path) as address:
        yield address


def publish(folder: Path, edits: dict[str, tuple[str, str] | None], day: date = DAY) -> str:
    """Write the library as an archive, with a replacement in some files, and without others."""
    files = dict(Archive.from_folder(LIBRARY).files)
    for name, edit in edits.items():
        text = files.pop(name, b"").decode()
        if edit:
            files[name] = re.sub(*edit, text, count=1, flags=re.MULTILINE).encode()
    (folder / "record.zip").write_bytes(Archive(day, files).to_bytes())
    return str(folder / "record.zip")


def answer(arguments: str) -> str:
    """Return what a new process prints."""
    command = [sys.executable, "-m", "formateur", *arguments.split()]
    return subprocess.check_output(command, encoding="utf-8")  # noqa: S603


def update(source: str) -> int:
    unsigned = [] if source in ("packaged", "previous") else ["--unsigned"]
    return run(["update", "--from", source, "--yes", *unsigned])


@pytest.mark.costly
def test_a_record_is_installed_from_a_site_and_can_be_left_again(
    tmp_path: Path, site: str, capsys: pytest.CaptureFixture[str]
) -> None:
    before = answer("brief Kenya")
    publish(tmp_path, NEWS)
    assert update(site) == 0
    assert re.match(
        r"Kenya: .*\n  Changed: .*people.\n  New, .*Amber.*\n  Was: .*Ruto.*\n  Now: .*\nThe record",
        capsys.readouterr().out,
    )
    assert answer("brief Kenya") != before
    assert json.loads(answer("brief Kenya --format json"))["record_date"] == str(DAY)
    assert json.loads(answer("new schema overlay"))
    assert not [*releases_folder().glob("*/cached/germany.history*")]  # the packaged entry serves

    assert update("record") == 0
    assert "Nothing differs" in capsys.readouterr().out
    assert update("packaged") == 0
    assert answer("brief Kenya") == before
    assert update("previous") == 0
    assert str(DAY) in answer("--version")


@pytest.mark.slow
def test_an_own_event_is_paired_with_that_of_the_installed_record(tmp_path: Path) -> None:
    text = (
        "format: 2\noverlay: your-record\npolity: kenya\npeople: {amber: {name: Ada Amber}}\n"
        f"events:\n{GOVERNMENT.replace('unchecked', f'seen: {RECORD_DATE}, unchecked')}"
    )
    (own := user_record("kenya")).parent.mkdir(parents=True)
    own.write_text(text, "utf-8")
    assert update(publish(tmp_path, NEWS)) == 0
    assert "0 kept, 1 paired" in answer("check")
    assert own.read_text("utf-8") == text


@pytest.mark.costly
def test_nothing_is_installed_unasked(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def passes(_old: Path, release: Release, _progress: object) -> Candidate:
        return Candidate(release, {})

    monkeypatch.setattr("formateur.releases.installation._inspect", passes)  # it takes seconds
    assert run(["update", "--from", publish(tmp_path, {}), "--unsigned"]) == 1
    assert [path.name for path in releases_folder().iterdir()] == ["lock"]


@pytest.mark.parametrize("reason", sampled([*FAULTS], quick=[*FAULTS][:3]))
@pytest.mark.costly
def test_a_faulty_record_changes_nothing(
    tmp_path: Path, reason: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert update(publish(tmp_path, FAULTS[reason])) == 2
    assert reason in capsys.readouterr().err
    assert [path.name for path in releases_folder().iterdir()] == ["lock"]


@pytest.mark.parametrize(("days", "reason"), [(-1, "older"), (99_999, "still to come")])
@pytest.mark.costly
def test_a_record_of_a_wrong_day_is_refused(
    tmp_path: Path, days: int, reason: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert update(publish(tmp_path, {}, RECORD_DATE + timedelta(days))) == 2
    assert reason in capsys.readouterr().err


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ("record", "no address is remembered"),
        ("previous", "no previous record"),
        ("missing.zip", "no file"),
        ("https://a:b/", "no secure address"),
        ("packaged Kenya", "whole record"),
    ],
)
def test_a_mistake_is_explained(
    arguments: str, reason: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["update", "--from", *arguments.split()]) == 2
    assert reason in capsys.readouterr().err


@pytest.mark.slow
def test_the_whole_library_passes_the_checks_of_an_installation(tmp_path: Path) -> None:
    names = (name for name in Archive.from_folder(LIBRARY).files if name.endswith(".yaml"))
    assert update(publish(tmp_path, dict.fromkeys(names, (r"\Z", "# changed\n")))) == 0


@pytest.mark.slow
def test_the_preview_shows_a_headline_that_only_a_name_changes(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert (
        update(
            publish(
                tmp_path,
                {"kenya/polity.yaml": ("name: .?William Ruto.?(?=[,}])", "name: Ada Amber")},
            )
        )
        == 0
    )
    assert re.search(r"Was: .*Ruto.*\n  Now: .*Amber", capsys.readouterr().out)


@pytest.mark.costly
def test_a_running_server_takes_up_a_record_which_does_not_move_back_unasked(
    tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    with shared(tmp_path / "home") as (server, address), as_user(address, "rita") as client:
        assert "Amber" not in client.get("/kenya.html").text
        assert update(publish(tmp_path, NEWS)) == 0
        deadline = monotonic() + 120
        while "Amber" not in client.get("/kenya.html").raise_for_status().text:
            assert monotonic() < deadline
            sleep(0.1)
        server.terminate()
        assert server.wait() == 0 or sys.platform == "win32"  # which has no SIGTERM to catch
    assert 'rita "GET /kenya.html" 200' in capfd.readouterr().err
    assert update(publish(tmp_path, {}, DAY + timedelta(1))) == 2
    assert "earlier day than your record for Kenya" in capfd.readouterr().err


@pytest.mark.costly
def test_an_archive_of_version_2_0_may_lack_what_has_been_added_since(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    files = Archive.from_folder(LIBRARY).files
    kept = {name: files[name] for name in files if not name.startswith("brussels/")}
    members = Archive(DAY, kept).members()
    manifest = json.loads(members["record.json"])
    del manifest["made_by"]
    with ZipFile(tmp_path / "old.zip", "w") as packed:
        for name, content in (members | {"record.json": json.dumps(manifest)}).items():
            packed.writestr(name, content)
    assert update(str(tmp_path / "old.zip")) == 0
    assert "brussels: removed" in capsys.readouterr().out
