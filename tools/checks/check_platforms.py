"""Check that Formateur installs without a compiler everywhere, and runs at its lowest versions.

    make platforms

Nothing is installed for the other systems: uv only resolves the dependencies from wheels alone.
"""

import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from itertools import product
from pathlib import Path

from try_wheel import ROOT, SUPPORTED, run, try_commands

UV = (sys.executable, "-m", "uv", "--quiet", "--system-certs")
PLATFORMS = (
    "x86_64-pc-windows-msvc",
    "x86_64-apple-darwin",
    "aarch64-apple-darwin",
    "x86_64-manylinux_2_28",
    "aarch64-manylinux_2_28",
)


def check_wheels(platform: str, python: str) -> None:
    """Exit unless every dependency has a wheel for a ``platform`` and a ``python``."""
    target = "--python-platform", platform, "--python-version", python.removeprefix("python")
    options = "--only-binary", ":all:", "--python", sys.executable
    run([*UV, "pip", "compile", "pyproject.toml", *options, *target], ROOT)


def check_lowest_versions(folder: Path) -> None:
    """Run a command of each kind in ``folder``, with the oldest dependencies that we declare."""
    run([*UV, "venv", "--python", sys.executable, "venv"], folder)
    install = *UV, "pip", "install", "--python", "venv"
    lowest = "--resolution", "lowest-direct", "--only-binary", ":all:"
    run([*install, *lowest, "-r", ROOT / "pyproject.toml"], folder)
    run([*install, "--no-deps", "--editable", ROOT], folder)
    try_commands(folder / "venv/bin/python", folder)


def main() -> None:
    """Do both checks."""
    targets = list(product(PLATFORMS, SUPPORTED))
    with ThreadPoolExecutor(len(PLATFORMS)) as pool:  # they mostly wait for the index
        list(pool.map(lambda target: check_wheels(*target), targets))
    print(f"all dependencies have wheels for {len(targets)} pairs of system and Python")
    with tempfile.TemporaryDirectory() as folder:
        check_lowest_versions(Path(folder))
    print("the commands run at the lowest declared versions")


if __name__ == "__main__":
    main()
