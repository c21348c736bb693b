"""What differs between Windows and other systems: encodings, the null device, quoting, pipes."""

import stat
import subprocess
import sys
from codecs import BOM_UTF8
from contextlib import suppress
from pathlib import Path

import pytest

from formateur.cli import run
from formateur.formatting import quote_path
from formateur.storage.formats.atomic_write import save

COMMAND = [sys.executable, "-m", "formateur"]


def run_redirected(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(  # noqa: S603 - our own command
        [*COMMAND, *arguments],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )


@pytest.mark.costly
def test_a_redirected_report_loses_no_character() -> None:
    assert (
        "Řehka"
        in run_redirected(
            "coalitions", "--power", "--weights", "Řehka=3,b=1", "--quota", "3"
        ).stdout
    )


@pytest.mark.costly
def test_a_redirected_error_loses_no_character() -> None:
    assert "Łęczyca" in run_redirected("brief", "Łęczyca").stderr


@pytest.mark.past_record
@pytest.mark.costly
def test_the_null_device_is_not_asked_for_confirmation() -> None:
    process = run_redirected("add", "Slovakia", "Fico resigns", "--source", "https://example.org")
    assert "there is no terminal to ask on" in process.stderr


@pytest.mark.costly
def test_a_pipe_that_is_closed_early_prints_no_error() -> None:
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    with subprocess.Popen([*COMMAND, "list", "Spain"], **pipes) as process:  # noqa: S603
        process.stdout.close()
        assert process.stderr.read() == b""


@pytest.mark.parametrize(
    ("platform", "path", "quoted"),
    [
        ("win32", r"C:\facts\mine.yaml", r"C:\facts\mine.yaml"),
        ("win32", r"C:\My facts\mine.yaml", r'"C:\My facts\mine.yaml"'),
        ("linux", "my facts/mine.yaml", "'my facts/mine.yaml'"),
    ],
)
def test_a_suggested_path_is_quoted_for_the_shell(
    platform: str, path: str, quoted: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "platform", platform)
    assert quote_path(path) == quoted


def test_saving_over_a_read_only_file_leaves_no_temporary_file(tmp_path: Path) -> None:
    path = tmp_path / "mine.yaml"
    path.touch()
    path.chmod(stat.S_IREAD)
    with suppress(PermissionError):  # only Windows refuses
        save(path, "text")
    assert list(tmp_path.iterdir()) == [path]


def test_a_table_for_excel_says_that_it_is_utf8(tmp_path: Path) -> None:
    assert (
        run(["export", "czechia-2021", "--table", "parties", "-o", str(tmp_path / "one.csv")]) == 0
    )
    assert (tmp_path / "one.csv").read_bytes().startswith(BOM_UTF8)
