"""Compare the processor time of ``why`` and ``brief`` with that of an older checkout.

    git worktree add ../old a1dd4fb
    python benchmarks/analysis_speed.py ../old

Both checkouts are measured in one run, in turn, after a run that fills their caches.
There are three measures:

the command, whole process
    ``formateur why Belgium --date 2020-01-15``.
the command, after start-up
    The same, in a process that has already answered for another country, so that everything is
    imported. Reading Belgium's files is included.
the sample
    ``brief`` and ``why``, rendered as text, for one random evening of each of 60 random formations.
    They are drawn from the older library, so they stay the same as ours grows. Loading is apart.
"""

import io
import os
import random
import statistics
import time
from contextlib import redirect_stdout
from datetime import timedelta
from typing import Any

from checkouts import HEADER, Checkout, checkouts_of, make_parser, run_script, show

COMMAND = ["why", "Belgium", "--date", "2020-01-15"]
WARM_UP = ["why", "Germany", "--date", "2017-11-20"]
SEED = 35

# These four run in a child process, which imports formateur from one of the checkouts.


def draw_evenings(count: int) -> list[tuple[str, str]]:
    """Return (formation, day) pairs, the same ones for the same library."""
    import formateur as fm

    list_formations = getattr(fm, "library_formations", None) or fm.library_cases
    names = sorted(list_formations())
    generator = random.Random(SEED)  # noqa: S311 - a sample that others can draw again
    evenings = []
    for name in generator.sample(names, min(count, len(names))):
        formation = fm.load(name)
        offset = timedelta(generator.randint(0, (formation.ends - formation.begins).days))
        evenings.append((name, str(formation.begins + offset)))
    return evenings


def fill_caches(names: list[str]) -> None:
    """Load some formations, and run a cheap command on the country of ``COMMAND``."""
    import formateur as fm

    for name in names:
        fm.load(name)
    time_command([*COMMAND[:-1], "2020-10-03"])


def time_command(arguments: list[str]) -> float:
    """Return the processor seconds of a command that is run after ``WARM_UP``."""
    from formateur.cli import main as run_command

    def run(arguments: list[str]) -> float:
        start = time.process_time()
        with redirect_stdout(io.StringIO()) as output:
            try:
                run_command(arguments)
            except SystemExit as stop:
                if stop.code not in (None, 0, 1) or not output.getvalue():
                    raise
        return time.process_time() - start

    run(WARM_UP)
    return run(arguments)


def time_evenings(evenings: list[tuple[str, str]]) -> dict[str, Any]:
    """Return the processor seconds of loading all evenings, and of the reports on each."""
    import formateur as fm

    time_command(["--version"])
    start = time.process_time()
    situations = [fm.load(name).on(day) for name, day in evenings]
    loading = time.process_time() - start
    reports = []
    for situation in situations:
        start = time.process_time()
        fm.brief(situation).render("text")
        fm.why(situation).render("text")
        reports.append(time.process_time() - start)
    return {"loading": loading, "reports": reports}


def time_process(checkout: Checkout) -> float:
    start = os.times()
    checkout.run_python("-m", "formateur", *COMMAND)
    return sum(os.times()[2:4]) - sum(start[2:4])


def main() -> None:
    parser = make_parser(__doc__)
    parser.add_argument("--evenings", type=int, default=60, help="size of the sample (60)")
    parser.add_argument("--runs", type=int, default=1, help="take the median of so many (1)")
    arguments = parser.parse_args()
    if min(arguments.evenings, arguments.runs) < 1:
        parser.error("--evenings and --runs must be at least 1")
    checkouts = checkouts_of(arguments)
    evenings = checkouts[0].run_task(draw_evenings, arguments.evenings)
    for checkout in checkouts:
        checkout.run_task(fill_caches, [name for name, _ in evenings])

    print(HEADER)
    for title, measure in (
        ("whole process", time_process),
        ("after start-up", lambda checkout: checkout.run_task(time_command, COMMAND)),
    ):
        runs = [[measure(checkout) for checkout in checkouts] for _ in range(arguments.runs)]
        show(f"{' '.join(COMMAND)}, {title}", *map(statistics.median, zip(*runs, strict=True)))
    old, new = (checkout.run_task(time_evenings, evenings) for checkout in checkouts)
    for title, summarize in (
        (f"brief and why on {len(evenings)} evenings", sum),
        ("  the median evening", statistics.median),
        ("  the slowest evening", max),
    ):
        show(title, summarize(old["reports"]), summarize(new["reports"]))
    show("  loading, not included above", old["loading"], new["loading"])
    slowest = sorted(zip(new["reports"], evenings, strict=True), reverse=True)[:3]
    print("slowest now:", "; ".join(f"{name} {day} {took:.2f}" for took, (name, day) in slowest))


if __name__ == "__main__":
    run_script(main, draw_evenings, fill_caches, time_command, time_evenings)
