"""Compare the processor time of this checkout with that of an older one (Linux or macOS).

    git worktree add ../old 428df571
    python benchmarks/speed/compare_commits.py ../old ["COMMAND" …]
    python benchmarks/speed/compare_commits.py ../old --tests

Both run at once, to meet the same machine. The figure is new over old. It has no aim: it shows
what a change costs. For ``--tests``, both folders should be fresh clones.
"""

import argparse
import os
import shlex
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from checkouts import ROOT, Checkout, compare, measure

COMMANDS = ("brief Germany", "why Iraq 2022-02-06", "forecast Finland", "list", "page Germany")
PAIRS = 11


def make_seconds(target: str, folder: Path) -> float:
    environment = os.environ | {"PYTHON": sys.executable, "PYTHONDONTWRITEBYTECODE": ""}
    return measure(["make", target], folder, environment).seconds


def compare_tests(old_folder: Path) -> None:
    with ThreadPoolExecutor() as pool:
        list(pool.map(partial(make_seconds, "setup"), (old_folder, ROOT)))
        old, new = pool.map(partial(make_seconds, "test"), (old_folder, ROOT))
    print(f"make test: {new:.0f} against {old:.0f} processor seconds, {new / old:.2f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", type=Path, help="a checkout of the older commit")
    parser.add_argument("commands", nargs="*", default=COMMANDS)
    parser.add_argument("--tests", action="store_true", help="compare make test")
    options = parser.parse_args()
    if not (options.old / "src/formateur").is_dir():
        sys.exit(f"{options.old} is not a checkout of Formateur")
    if options.tests:
        compare_tests(options.old)
        return
    for command in options.commands:
        arguments = "-m", "formateur", *shlex.split(command)
        old = partial(Checkout(options.old.resolve()).measure, *arguments)
        new = partial(Checkout(ROOT).measure, *arguments)
        print(f"{command:40}{compare(old, new, PAIRS):6.2f}", flush=True)


if __name__ == "__main__":
    main()
