"""Measures what users wait for, and prints it beside what was promised.

A report, and no test of a machine.

    make bench

Times are of the processor, so that a busy machine changes little: of whole processes for commands,
the median of three after one run that is not counted. Where two things are compared, both are
measured in the same run.
"""

import os
import statistics
import subprocess
import sys
from collections.abc import Callable, Iterator
from datetime import timedelta
from pathlib import Path

import formateur as fm
from formateur.web.polity_page import PolityPage

COMMAND = Path(sys.executable).parent / "formateur"
RUNS = 3
EVE = ("iraq-2021", "--date", "2022-02-06")
PAGES = ("iraq-2021", *fm.library_formations()[::6])  # formations whose last day is drawn
TIMES = {
    ("brief", "Iraq"): 4,
    ("brief", *EVE): 4,
    ("why", *EVE): 5,
    ("timeline", "iraq-2021"): 15,
}
HARDEST = "2022-04-26"  # the day of Iraq's formation with the most correction sets


def wall(*words: str) -> float:
    """Median seconds of a whole command."""
    return seconds(lambda: subprocess.run([str(COMMAND), *words], check=True, capture_output=True))


def seconds(task: Callable[[], object], runs: int = RUNS) -> float:
    """Median seconds of a call, after one that is not counted."""
    task()
    return statistics.median(took(task) for _ in range(runs))


def took(task: Callable[[], object]) -> float:
    """Processor seconds of a call, with those of the processes it started."""
    start = os.times()
    task()
    return sum(os.times()[:4]) - sum(start[:4])


def every_seventh_day() -> Iterator[fm.Situation]:
    """Every seventh day of every case of the library."""
    for name in fm.library_formations():
        case = fm.load(name)
        for week in range((case.ends - case.begins).days // 7 + 1):
            yield case.on(case.begins + timedelta(weeks=week))


def anew(situation: fm.Situation) -> fm.Analysis | None:
    """Work out the verdict on a government, without what is kept of other days."""
    situation.formation.answers.clear()
    return fm.analyze(situation)


def with_reasons(situation: fm.Situation) -> object:
    """Work out the verdict, every correction and conflict set, and the routes."""
    found = anew(situation)
    return found and (found.correction_sets, found.conflict_sets, found.routes)


def against_help() -> None:
    """Print how many times the processor time of ``--help`` some commands take."""
    least = wall("--help")
    print(f"{'against --help':60}{'times':>9}{'promised':>10}")
    for words, promised in TIMES.items():
        show(f"formateur {' '.join(words)}", wall(*words) / least, promised)


def main() -> None:
    against_help()
    iraq = fm.load("iraq-2021")
    hardest = iraq.on(HARDEST)
    print(f"{'measure':60}{'seconds':>9}{'promised':>10}")
    show("formateur --help", wall("--help"), 0.3)
    show(f"formateur brief {' '.join(EVE)}", wall("brief", *EVE), 1.5)
    show(f"formateur why {' '.join(EVE)}", wall("why", *EVE), 1.5)
    reasons = seconds(lambda: with_reasons(hardest))
    show(f"a government in Iraq with all reasons, {HARDEST}", reasons, 2.0)
    show("the timeline of Iraq, 2021 to 2022", took(lambda: fm.timeline(iraq)), 20.0)
    days = [took(lambda day=day: anew(day)) for day in every_seventh_day()]
    show(f"the verdict on every seventh day of the library ({len(days):,})", sum(days), 60.0)
    show("  the slowest of them", max(days), 1.0)
    last_days = (formation.on(formation.ends) for formation in map(fm.load, PAGES))
    pages = [took(lambda day=day: PolityPage(day).html()) for day in last_days]
    show("the page of a formation's last day, once it is read", statistics.median(pages), 1.0)
    show("  the slowest of them", max(pages), 10.0)
    alone = seconds(lambda: anew(hardest))
    print(f"{'all reasons against the verdict alone':60}{reasons / alone:9.0f} times as long")


def show(name: str, found: float, promised: float) -> None:
    print(
        f"{name:60}{found:9.2f}{promised:10.1f}  {'met' if found < promised else 'NOT MET'}",
        flush=True,
    )


if __name__ == "__main__":
    main()
