"""Whatever has a newer format asks for a newer Formateur, and is left as it is."""

import json
import re
import shutil
from pathlib import Path

import pytest

from formateur.record.catalog.release import (
    MANIFEST,
    OVERRIDE,
    PACKAGED,
    RECORD_FORMAT,
    STATE_FILE,
    StoreState,
    open_release,
)
from helpers.command_line import run_command

REMEDY = "install a newer Formateur"


@pytest.fixture(autouse=True)
def _in_an_empty_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


@pytest.mark.parametrize(
    ("name", "text", "command"),
    [
        ("records/malta.yaml", "overlay: mine\npolity: malta", "brief Malta"),
        ("records/malta.yaml", "overlay: mine\npolity: malta", "check Malta --drop 1"),
        ("mine.yaml", "overlay: mine\nevents: [2025-01-01: A.]", "brief Malta --overlay mine.yaml"),
        ("mine.yaml", "formation: mine\nchronicle: []", "brief mine.yaml"),
        ("mine.yaml", "constitution: mine\nclocks: {}", "check --fix mine.yaml"),
    ],
)
def test_a_file_of_ones_own(name: str, text: str, command: str) -> None:
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(f"format: 3\n{text}", "utf-8")
    code, output, errors = run_command(command.split())
    assert (code, REMEDY in output + errors) == (1, True)
    assert Path(name).read_text("utf-8") == f"format: 3\n{text}"


@pytest.mark.parametrize("name", ["polity.yaml", "history.yaml", "constitution.yaml"])
def test_a_file_of_a_politys_folder(name: str) -> None:
    path = shutil.copytree(PACKAGED / "malta", Path("malta")) / name
    text = re.sub(r"(?m)^format: 2\n", "", path.read_text("utf-8"))
    path.write_text(f"format: 3\n{text}", "utf-8")
    code, output, _ = run_command(["check", "malta/polity.yaml"])
    assert (code, f"{name}:1:" in output, REMEDY in output) == (1, True, True)


@pytest.mark.parametrize("override", ["installed", "newer"])
def test_an_installed_record(
    override: str, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    Path("newer").mkdir()
    Path("newer", MANIFEST).write_text(json.dumps({"format": RECORD_FORMAT + 1}))
    Path(STATE_FILE).write_text(json.dumps(StoreState(current="newer")._asdict()))
    monkeypatch.setenv(OVERRIDE, override)
    assert open_release(Path()).folder == PACKAGED
    assert caplog.messages[0].endswith(REMEDY)
