"""Compare what users wait for with an older checkout, in processor time (Linux or macOS).

    git worktree add ../old 2f6bd10d
    python benchmarks/speed/everyday_tasks.py ../old [TASK …]

The figure is new over old; both run at once on one core. The aims are against that commit.
``install`` clones both checkouts, so it measures their last commits. ``slow`` takes
half an hour, and runs only if it is named.
"""

import argparse
import gc
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from contextlib import redirect_stdout
from datetime import date, timedelta
from functools import partial
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time

from checkouts import ROOT, Checkout, Usage, compare, compare_once, measure, run_script

EVENTS = 1_000
FIVE_POLITIES = ("estonia", "kenya", "norway", "peru", "slovenia")
HEADER = """\
format: 2
overlay: your-record
uid: 0123456789abcdef
polity: germany
sources:
  report: {title: A report, publisher: example.org, url: 'https://example.org/a'}
events:
"""


def first_search() -> float:
    """Build the search's index in a new process, as a server's worker does after its first page."""
    from formateur.web.site.pages import pages

    page, start = pages(date.today())["names"], process_time()  # noqa: DTZ011 - as the server does
    list(page.files())
    return process_time() - start


def one_more_event() -> float:
    """Add an event to a user's file of ``EVENTS``, and ask for the brief twice."""
    import formateur as fm
    from formateur.editing.add import propose_event
    from formateur.record.catalog.library import user_record

    ends = fm.brief(fm.load("germany").on()).date
    user_record("germany").parent.mkdir(parents=True)
    user_record("germany").write_text(HEADER + long_file(ends), encoding="utf-8")
    day, source = ends + timedelta(2 + EVENTS // 2), {"url": "https://example.org/b"}
    start = process_time()
    propose_event("germany", day, "SPD leaves the government", source, today=day).write()
    for _ in range(2):
        fm.brief(fm.load("germany").on(day)).render()
    return process_time() - start


def long_file(seen: date) -> str:
    """Return two events a day after ``seen``, in turn a pledge, two notes, and the pledge's end."""
    lines = []
    for number in range(EVENTS):
        events = (
            f"commits: {{id: pledge-{number}, by: [gruene], never_with: [linke]}}",
            f"incident: Report {number}",
            f"incident: Report {number}",
            f"lifts: {{id: pledge-{number - 3}}}",
        )
        lines += [
            f"  - date: {seen + timedelta(1 + number // 2)}",
            f"    {events[number % len(events)]}",
            "    sources: [report]",
            f"    seen: {seen}",
            "    entered: {by: anna, at: '2026-01-02T09:30:00Z', via: command}",
        ]
    return "\n".join([*lines, ""])


def long_story() -> float:
    """Enter the tests' long story in Estonia, and check the answers after each entry."""
    from test_stories import test_the_long_story_is_told_rightly

    import formateur as fm

    fm.forecast(fm.load("estonia").on())
    start = process_time()
    with redirect_stdout(StringIO()):
        test_the_long_story_is_told_rightly("estonia")
    return process_time() - start


def run_task(task: Callable[[], float], folder: Path) -> Usage:
    checkout = Checkout(folder, also=(folder / "tests", folder / "tests/stories"))
    return Usage(checkout.run_task(task), megabytes=0)


def install(folder: Path) -> Usage:
    """Run ``make brief`` with pip in a fresh clone."""
    environment = os.environ | {"PYTHONDONTWRITEBYTECODE": ""}
    with TemporaryDirectory() as clone:
        subprocess.run(["git", "clone", "--quiet", folder, clone], check=True)  # noqa: S607
        command = ["make", "brief", "INSTALLER=pip", f"PYTHON={sys.executable}"]
        return measure(command, Path(clone), environment | {"FORMATEUR_HOME": f"{clone}/home"})


def slow_checks(folder: Path) -> Usage:
    """Do what ``make slow`` does for ``FIVE_POLITIES``, with no snapshot or solution kept."""
    with TemporaryDirectory() as scratch:
        ignored = shutil.ignore_patterns(".venv", ".git", "build")
        copy = shutil.copytree(folder, Path(scratch, "copy"), ignore=ignored)
        checkout = Checkout(copy, also=(copy / "tests",))
        environment = checkout.environment(scratch) | {"HYPOTHESIS_PROFILE": "ci"}
        # The sweep keeps its results in the checkout from which it imports `checkouts`.
        environment["PYTHONPATH"] = f"{copy}/benchmarks/speed:{environment['PYTHONPATH']}"

        def seconds(*arguments: str) -> float:
            return measure([sys.executable, "-m", *arguments], copy, environment).seconds

        selection = ("pytest", "-n0", "-m", "slow", "-k", " or ".join(FIVE_POLITIES), "tests")
        seconds(*selection, "--collect-only")  # this compiles them
        tests, sweep = seconds(*selection) - seconds(*selection, "--collect-only"), 0.0
        if (copy / "tests/sweep").is_dir():
            sweep = seconds("sweep", "--workers", "1", *FIVE_POLITIES)
    print(f"{folder.name}: tests {tests:.0f} s, sweep {sweep:.0f} s", file=sys.stderr)
    return Usage(tests + sweep, megabytes=0)


# By name: what is measured in a checkout's folder, and the aim.
TASKS = {
    "install": (install, 0.65),
    "search": (partial(run_task, first_search), 0.1),
    "add": (partial(run_task, one_more_event), 0.4),
    "story": (partial(run_task, long_story), 0.5),
    "slow": (slow_checks, 0.6),
}
PAIRS = {"install": 1, "search": 3, "add": 3, "story": 3}  # after one that fills the caches


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", type=Path, help="a checkout of the older commit")
    parser.add_argument("tasks", nargs="*", default=PAIRS, help=f"some of: {', '.join(TASKS)}")
    options = parser.parse_args()
    if not (options.old / "src/formateur").is_dir():
        sys.exit(f"{options.old} is not a checkout of Formateur")
    if unknown := {*options.tasks} - {*TASKS}:
        parser.error(f"there is no task {min(unknown)!r}; choose from {', '.join(TASKS)}")
    old = options.old.resolve()
    for folder in (old, ROOT):
        Checkout(folder).run_python("-m", "formateur.releases.prefill")
    for name in options.tasks:
        run, aim = TASKS[name]
        sides = partial(run, old), partial(run, ROOT)
        ratio = compare(*sides, PAIRS[name]) if name in PAIRS else compare_once(*sides)
        print(f"{name:20}{ratio:7.3f}{aim:6}  {'met' if ratio <= aim else 'MISSED'}", flush=True)


if __name__ == "__main__":
    gc.set_threshold(100_000)  # as the program does: the search for cycles only costs time
    run_script(main, first_search, one_more_event, long_story)
