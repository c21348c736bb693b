"""Install the wheel in ``dist/`` into an empty environment, and run a command of each kind.

    python tools/checks/try_wheel.py                  # with every supported Python on the PATH
    python tools/checks/try_wheel.py PYTHON [PYTHON…]

It needs only the standard library, and runs on Linux, macOS and Windows.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SUPPORTED = ("python3.11", "python3.12", "python3.13", "python3.14")
# Arguments, exit code, and a text that the command prints.
COMMANDS = (
    (["brief", "العراق", "--date", "2022-02-06"], 0, "the quorum is 220"),
    (["why", "Iraq", "--date", "2022-02-06"], 0, "Sadrists"),
    (["forecast", "Germany", "--date", "2025-02-24"], 0, "SPD"),
    (["coalitions", "Poland", "--power"], 0, "Law and Justice"),
    (["page", "Germany", "--output", "germany.html"], 0, "germany.html"),
    (["read", str(Path(__file__).resolve().parents[2] / "tests/data/report.txt")], 0, "220"),
    (["add", "Slovakia", "Fico resigns", "--source", "https://example.org", "--yes"], 0, "written"),
    (["brief", "Slovakia"], 0, "resigned"),
    (["update", "Spain"], 2, "needs the extra 'update'"),
)


def run(command: list[str | Path], folder: Path, exit_code: int = 0) -> str:
    """Return all that a command prints; exit if it ends with another code."""
    process = subprocess.run(  # noqa: S603 - our own commands
        command,
        cwd=folder,
        env=os.environ | {"FORMATEUR_HOME": str(folder / "home"), "PYTHONPATH": ""},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        check=False,
    )
    if process.returncode != exit_code:
        sys.exit(f"{command} ended with {process.returncode}:\n{process.stdout}")
    return process.stdout


def try_wheel(wheel: Path, python: str, folder: Path) -> None:
    """Install the wheel with one interpreter and run ``COMMANDS``; exit at the first failure."""
    run([python, "-m", "venv", "venv"], folder)
    scripts = folder / "venv" / ("Scripts" if os.name == "nt" else "bin")
    run([scripts / "python", "-m", "pip", "install", wheel], folder)
    for arguments, exit_code, expected in COMMANDS:
        output = run([scripts / "formateur", *arguments], folder, exit_code)
        if expected not in " ".join(output.split()):
            sys.exit(f"formateur {arguments} does not print {expected!r}:\n{output}")
    print(run([scripts / "python", "--version"], folder).strip(), "passes")


def main(pythons: list[str]) -> None:
    """Try the wheel with each interpreter."""
    wheels = list((ROOT / "dist").glob("formateur-*.whl"))
    if len(wheels) != 1:
        sys.exit(f"dist/ has {len(wheels)} wheels of Formateur; build one with: make dist")
    for python in pythons or SUPPORTED:
        if not pythons and not _is_installed(python):
            print(python, "is not on the PATH, and was not tried")
            continue
        with tempfile.TemporaryDirectory() as folder:
            try_wheel(wheels[0], python, Path(folder))


def _is_installed(python: str) -> bool:
    # A version manager puts a name on the PATH even for a version that is not selected.
    path = shutil.which(python)
    return bool(path) and not subprocess.run([path, "-V"], capture_output=True).returncode  # noqa: PLW1510, S603


if __name__ == "__main__":
    main(sys.argv[1:])
