"""Measure the library's slowest calls in processor seconds, beside their aims: ``make bench``."""

import statistics
import time
from collections.abc import Callable, Iterator
from datetime import timedelta
from functools import partial

import formateur as fm
from formateur.storage.files import load_formation
from formateur.web.views.polity_page import PolityPage

HARDEST_DAY = "2022-04-26"  # of Iraq's formation: it has the most correction sets
DRAWN = ("iraq-2021", *fm.library_formations()[::6])  # formations whose last day's page is timed


def seconds_of(task: Callable[[], object]) -> float:
    """Return the processor time of a call."""
    start = time.process_time()
    task()
    return time.process_time() - start


def every_seventh_day() -> Iterator[fm.Situation]:
    """Yield every seventh day of every formation that is followed day by day."""
    for formation in map(load_formation, fm.library_formations()):
        for week in range((formation.ends - formation.begins).days // 7 + 1):
            yield formation.on(formation.begins + timedelta(weeks=week))


def analyze_uncached(situation: fm.Situation) -> fm.Analysis | None:
    """Analyse a day without the results that other days have left."""
    situation.period.answers.clear()
    return fm.analyze(situation)


def explain(situation: fm.Situation) -> object:
    """Compute the verdict, every correction and conflict set, and the routes."""
    analysis = analyze_uncached(situation)
    return analysis and (analysis.correction_sets, analysis.conflict_sets, analysis.routes)


def show(measure: str, seconds: float, aim: float) -> None:
    """Print a row of the table."""
    verdict = "met" if seconds < aim else "MISSED"
    print(f"{measure:60}{seconds:9.2f}{aim:6.1f}  {verdict}", flush=True)


def main() -> None:
    iraq = load_formation("iraq-2021")
    hardest = partial(explain, iraq.on(HARDEST_DAY))
    hardest()  # loads the solver
    print(f"{'measure':60}{'seconds':>9}{'aim':>6}")
    show(f"a government in Iraq with all reasons, {HARDEST_DAY}", seconds_of(hardest), 2.0)
    show("the timeline of Iraq, 2021 to 2022", seconds_of(partial(fm.timeline, iraq)), 20.0)
    days = [seconds_of(partial(analyze_uncached, day)) for day in every_seventh_day()]
    show(f"the verdict on every seventh day of the library ({len(days):,})", sum(days), 60.0)
    show("  the slowest of them", max(days), 1.0)
    last_days = (formation.on(formation.ends) for formation in map(load_formation, DRAWN))
    pages = [seconds_of(lambda day=day: PolityPage(day).html()) for day in last_days]
    show("the page of a formation's last day", statistics.median(pages), 1.0)
    show("  the slowest of them", max(pages), 10.0)


if __name__ == "__main__":
    main()
