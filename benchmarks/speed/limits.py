"""Measure speed and memory against their limits (Linux or macOS).

    python benchmarks/speed/limits.py [--all] [--only PART]

A command's figure is its processor time with a filled cache. The unit is the time to start Python
and import the libraries that every answer needs, measured before each run. The limits were set for
two cores: importing NumPy starts a thread on each core, so that the unit grows with their number.
"""

import argparse
import os
import subprocess
import sys
from functools import partial
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from checkouts import ROOT, Checkout, measure
from desk_load import measure_desk

from formateur.record.catalog.library import library_polities

UNIT = (
    "import numpy, highspy, yaml, typer, rich.console, babel.dates, fluent.runtime\n"
    "from pydantic import BaseModel"
)
TWELVE = "Iraq Israel France Sweden Germany Netherlands Japan Thailand Romania Kosovo Spain India"
LIMITS = {
    "brief Germany": 2,
    "brief India": 2,
    "list": 2,
    "why Iraq 2022-02-06": 3,
    "forecast Finland": 3,
    "coalitions Iraq": 3,
    "coalitions Iraq 2022-02-06": 3,
    "timeline --upcoming": 6,
    "brief Maliki": 6,
    "timeline Iraq/Sadrists": 6,
    "brief Germany/FDP": 6,
    "brief iran-abroad": 6,
    "brief united-states-abroad": 6,  # the profile that reads the most polities
    "list Iraq --table formations": 6,
    f"briefing {TWELVE} --since 2026-11-15 -o note.docx": 12,
}
ASKING, ASKING_LIMIT = ("brief", "why", "coalitions", "forecast", "timeline"), 6
SAMPLE = ("iraq", "israel", "netherlands")  # with many parties or pledges
PAIRS, FIRST_LIST_BRIEFS, BRIEF_MEGABYTES = 15, 2, 100


def show(name: str, figure: float, limit: float) -> None:
    print(f"{name:40}{figure:7.1f}{limit:6}  {'met' if figure <= limit else 'MISSED'}", flush=True)


def measure_commands(polities: tuple[str, ...]) -> None:
    checkout = Checkout(ROOT)
    checkout.run_python("-m", "formateur.releases.prefill")
    asking = {f"{word} {name}": ASKING_LIMIT for name in polities for word in ASKING}
    unit = partial(measure, [sys.executable, "-c", UNIT], ROOT, {})
    for command, limit in (LIMITS | asking).items():
        may_refuse = command.startswith("coalitions")  # where no seats are on record
        run = partial(checkout.measure, "-m", "formateur", *command.split(), may_refuse=may_refuse)
        ratios = []
        for _ in range(PAIRS if command in LIMITS else 1):
            unit_seconds = unit().seconds
            ratios.append(run().seconds / unit_seconds)
        show(command, median(ratios), limit)
        if command.startswith("brief "):
            show("  megabytes", run().megabytes, BRIEF_MEGABYTES)


def measure_first_use() -> None:
    """Install this checkout into a new environment, and time the very first ``list``."""
    with TemporaryDirectory() as name:
        folder = Path(name)
        subprocess.run([sys.executable, "-m", "venv", folder], check=True)
        pip = [folder / "bin/pip", "install", "-qq", "-c", ROOT / "constraints.txt", ROOT]
        subprocess.run(pip, check=True)
        program, environment = folder / "bin/formateur", {"FORMATEUR_HOME": str(folder / "home")}
        first = measure([program, "list"], folder, environment)
        briefs = [measure([program, "brief", "Germany"], folder, environment) for _ in range(PAIRS)]
    brief_seconds = median(usage.seconds for usage in briefs)
    show("the first list, in briefs", first.seconds / brief_seconds, FIRST_LIST_BRIEFS)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--all", action="store_true", help="ask for every polity's latest day")
    parser.add_argument("--only", choices=("commands", "install", "server"))
    options = parser.parse_args()
    if hasattr(os, "sched_setaffinity"):
        os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:2])
    if options.only in (None, "commands"):
        measure_commands(library_polities() if options.all else SAMPLE)
    if options.only in (None, "install"):
        measure_first_use()
    if options.only in (None, "server"):
        measure_desk()


if __name__ == "__main__":
    main()
