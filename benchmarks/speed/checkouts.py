"""Run a benchmark's tasks in fresh processes, on the code of this checkout or of an older one."""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
HEADER = f"{'processor seconds':48}{'old':>8}{'new':>8}{'times as fast':>15}"
Task = Callable[..., object]  # its arguments and its result travel as JSON


@dataclass(frozen=True)
class Checkout:
    """A folder with Formateur's code, and the interpreter that runs it."""

    folder: Path
    python: Path = Path(sys.executable)

    def environment(self, home: str) -> dict[str, str]:
        """Return the variables under which this code runs, with ``home`` as the user's folder."""
        here = Path(__file__).resolve().parent  # for a script elsewhere that imports this module
        folders = (self.folder / "src", self.folder / "packages/votegames/src", here)
        return os.environ | {
            "PYTHONPATH": os.pathsep.join(map(str, folders)),
            "PYTHONDONTWRITEBYTECODE": "",  # an installation has its modules compiled
            "FORMATEUR_HOME": home,
            "OPENBLAS_NUM_THREADS": "1",
        }

    def run_python(self, *arguments: str) -> str:
        """Run Python on this code, without the user's own files; return its output."""
        with tempfile.TemporaryDirectory() as home:
            process = subprocess.run(
                [self.python, *arguments],
                env=self.environment(home),
                cwd=home,
                capture_output=True,
                text=True,
                check=False,
            )
        if process.returncode and (process.stderr or not process.stdout):
            sys.exit(f"{self.folder} failed:\n{process.stderr}")
        return process.stdout

    def run_task(self, task: Task, *arguments: object) -> Any:
        """Call a function of a script that ends with `run_script`, in a fresh process."""
        script = str(Path(task.__code__.co_filename).resolve())
        return json.loads(self.run_python(script, "--task", task.__name__, json.dumps(arguments)))


def make_parser(description: str) -> argparse.ArgumentParser:
    """Return a parser with the arguments that `checkouts_of` reads."""
    parser = argparse.ArgumentParser(
        description=description, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("old", type=Path, help="a checkout of the older commit")
    parser.add_argument(
        "--python", type=Path, default=sys.executable, help="its interpreter (this one)"
    )
    return parser


def checkouts_of(arguments: argparse.Namespace) -> tuple[Checkout, Checkout]:
    """Return the older checkout and this one."""
    if not (arguments.old / "src" / "formateur").is_dir():
        sys.exit(f"{arguments.old} is not a checkout of Formateur")
    if not arguments.python.is_file():
        sys.exit(f"--python: {arguments.python} is not a file")
    # Resolving the interpreter's link would lead out of its virtual environment.
    return Checkout(arguments.old.resolve(), arguments.python.absolute()), Checkout(ROOT)


def use_one_core() -> None:
    """Keep this process and its children on one core, where the system allows that.

    On a shared machine, runs in turn differ by a tenth; two that share a core, by a hundredth.
    """
    if hasattr(os, "sched_setaffinity"):
        os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})


def show(measure: str, old_seconds: float, new_seconds: float) -> None:
    """Print a row under ``HEADER``."""
    ratio = old_seconds / new_seconds
    print(f"{measure:48}{old_seconds:8.2f}{new_seconds:8.2f}{ratio:15.2f}", flush=True)


def run_script(main: Callable[[], None], *tasks: Task) -> None:
    """Run ``main`` or, in a process that `Checkout.run_task` has started, one of the tasks."""
    if sys.argv[1:2] == ["--task"]:
        task = next(task for task in tasks if task.__name__ == sys.argv[2])
        print(json.dumps(task(*json.loads(sys.argv[3]))))
    else:
        main()
