"""The README's two commands say what they install and with what, and stop if that fails."""

import subprocess
import sys
from pathlib import Path
from shutil import copy, which

import pytest

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="the Makefile is not for Windows")

ROOT = Path(__file__).parents[2]
# It stands in for Python and for uv: it can create an environment, and install nothing.
STUB = """\
#!/bin/sh
PATH=/usr/bin:/bin
case "$*" in
  *install*) echo "$(basename "$0"): no route to the index" >&2; exit 1;;
  *) mkdir -p .venv/bin; touch .venv/bin/pip; cp "$(dirname "$0")/python3" .venv/bin/python;;
esac
"""


@pytest.mark.parametrize("target", ["brief", "test"])
@pytest.mark.parametrize(("installer", "program"), [("pip", "python"), ("uv", "uv")])
def test_a_failed_installation_stops_with_its_own_message(
    target: str, installer: str, program: str, tmp_path: Path
) -> None:
    for name in ("Makefile", "pyproject.toml", "constraints.txt"):
        copy(ROOT / name, tmp_path)
    for name in ("python3", program):
        (tmp_path / name).write_text(STUB, encoding="utf-8")
        (tmp_path / name).chmod(0o755)
    done = subprocess.run(  # noqa: S603
        [which("make"), target],
        cwd=tmp_path,
        env={"PATH": str(tmp_path)},
        capture_output=True,
        text=True,
    )
    creating, installing, reason, verdict, _ = done.stderr.splitlines()
    assert creating.startswith("Creating")
    assert f"with {installer};" in installing
    assert reason == f"{program}: no route to the index"
    assert verdict.startswith("The installation failed")
    assert done.returncode
    assert not (tmp_path / ".venv/ready").exists()
