"""Fitting and scoring the chance of a government within 30 days, on the followed waits."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from itertools import chain
from statistics import fmean
from typing import Literal, TypedDict

import formateur as fm
from backtest.aggregation import TEST_FROM
from backtest.metrics import calibration, compare
from backtest.observations import LAST_DAYS, tested_polities
from backtest.scoring import Row
from formateur.forecasting.prediction import Prediction
from formateur.forecasting.progress import (
    FIRST_YEAR,
    LONG_WAIT_DAYS,
    MONTH,
    Progress,
    chance_within_month,
)
from formateur.forecasting.weights import Weights, weights_on
from formateur.history.waits import library_waits
from formateur.record.replay.builder import StateBuilder

Outcome = Literal["government", "election", "open"]
WEEKLY_UNTIL = 182  # days; after that, every fourth week of a wait is sampled
CLEARLY_WORSE, FEWEST_WEEKS = 1.25, 20  # times the base rate's error, over so many weeks
OATH_TO_VOTE = timedelta(days=35)


class Week(TypedDict):
    """A sampled day of a wait. Like `FollowedWait` it is plain data, to travel from a worker."""

    day: str
    waited_days: int
    days_left: int
    features: dict[str, float]
    has_come: bool


class FollowedWait(TypedDict):
    """A time without a government; ``was_at_risk`` if an attempt failed where that can dissolve."""

    polity: str
    formation: str
    ended: str
    outcome: Outcome
    weeks: list[Week]
    was_at_risk: bool
    was_blocked: bool  # at risk, and without a majority that breaks no commitment


def followed_waits(name: str) -> list[FollowedWait]:
    """Return the waits within one of the library's formations."""
    formation = fm.load(name).formation(name)
    return [_follow(formation, *stretch) for stretch in _stretches(formation)]


def _follow(formation: fm.Formation, began: date, ended: date, outcome: Outcome) -> FollowedWait:
    weeks, states = [], [Prediction(formation.on(ended - timedelta(1))).progress]
    last = ended - MONTH if outcome == "open" else ended
    for age in range(0, (last - began).days, 7):
        if age > WEEKLY_UNTIL and age % 28:
            continue
        day = began + timedelta(days=age)
        if (progress := Prediction(formation.on(day)).progress) is None:
            continue
        week = Week(
            day=str(day),
            waited_days=progress.waited_days,
            days_left=(ended - day).days,
            features=progress.features,
            has_come=outcome == "government" and ended - day <= MONTH,
        )
        weeks.append(week)
        states.append(progress)
    at_risk = [progress for progress in states if progress and _is_at_risk(progress)]
    return FollowedWait(
        polity=formation.polity.id,
        formation=formation.id,
        ended=str(ended),
        outcome=outcome,
        weeks=weeks,
        was_at_risk=bool(at_risk),
        was_blocked=not all(progress.has_free_majority for progress in at_risk),
    )


def _is_at_risk(progress: Progress) -> bool:
    if progress.past.rule != "follows":
        return False
    return bool(progress.failures) or progress.is_deadlocked


def _is_clearly_worse(scores: Row) -> bool:
    """A country has too few waits for an interval, so a margin and a least sample stand in."""
    return bool(scores["ratio"] >= CLEARLY_WORSE and scores["forecasts"] >= FEWEST_WEEKS)


def _late_weeks(wait: FollowedWait) -> list[Week]:
    return [week for week in wait["weeks"] if week["waited_days"] >= LONG_WAIT_DAYS]


def _stretches(formation: fm.Formation) -> Iterator[tuple[date, date, Outcome]]:
    """Yield the first day, the last day and the outcome of each time without a government."""
    period = formation.on(formation.begins).period
    builder, began, election = StateBuilder(period, period.known), None, None
    for age in range((formation.ends - formation.begins).days + 1):
        day = formation.begins + timedelta(days=age)
        state = builder.apply_until(day).state
        if began and (state.dissolution or state.election_day != election):
            yield began, day, "election"
            began = None
        elif began and state.government_since:
            yield began, _day_of_oath(formation, began, day), "government"
            began = None
        if not (began or state.government_since or state.dissolution):
            began, election = day, state.election_day
    if began and began < formation.ends:
        yield began, formation.ends, "open"


def _day_of_oath(formation: fm.Formation, began: date, confirmed: date) -> date:
    """Return the day on which a cabinet took office, if that was before its vote of confidence."""
    for wait in library_waits(formation.polity.id):
        if wait.is_governed and max(began, confirmed - OATH_TO_VOTE) < wait.end_day < confirmed:
            return wait.end_day
    return confirmed


def summarize_waits(waits: Sequence[FollowedWait], vintages: Sequence[Weights]) -> Row:
    """Return the scores against the base rate, where the chance is given, and the deadlocks."""
    rows = list(chain.from_iterable(_score(wait, waits, vintages) for wait in waits))
    others = [row for row in rows if row["polity"] not in tested_polities()]
    samples = {
        "all_countries": _compare(rows),
        "before_last_days": _compare([row for row in rows if row["days_left"] > LAST_DAYS]),
        "tested_countries": _compare([row for row in rows if row["polity"] in tested_polities()]),
        "other_countries": _compare(others),
    }
    countries = {}
    for polity in sorted({row["polity"] for row in rows}):
        countries[polity] = _compare([row for row in rows if row["polity"] == polity])
    ended = [wait for wait in waits if wait["outcome"] != "open"]
    own = [
        wait for wait in ended if wait["polity"] in tested_polities() and wait["ended"] >= TEST_FROM
    ]
    chances, outcomes, groups = ([row[key] for row in rows] for key in ("chance", "came", "wait"))
    return {
        "samples": samples,
        "countries": countries,
        "worse_in": [name for name, scores in countries.items() if _is_clearly_worse(scores)],
        "calibration": calibration(chances, outcomes, groups),
        "ended_in_election": sum(wait["outcome"] == "election" for wait in own),
        "deadlocks": [
            {key: wait[key] for key in ("polity", "ended", "outcome", "was_blocked")}
            for wait in ended
            if wait["was_at_risk"]
        ],
    }


def _score(
    wait: FollowedWait, waits: Sequence[FollowedWait], vintages: Sequence[Weights]
) -> Iterator[Row]:
    """Yield the forecast for each late week of ``wait``, beside the rate in earlier ``waits``.

    Waits last longer outside the tested countries, so each group has its own base rate.
    """
    is_tested = wait["polity"] in tested_polities()
    alike = [other for other in waits if (other["polity"] in tested_polities()) == is_tested]
    for week in _late_weeks(wait):
        weights = weights_on(date.fromisoformat(week["day"]), vintages)
        if weights.year < FIRST_YEAR:
            continue
        earlier = (_late_weeks(other) for other in alike if other["ended"] < str(weights.year))
        yield {
            "polity": wait["polity"],
            "wait": wait["formation"],
            "days_left": week["days_left"],
            "chance": chance_within_month(week["features"], weights["month"]),
            "base_rate": fmean(past["has_come"] for past in chain(*earlier)),
            "came": week["has_come"],
        }


def _compare(rows: Sequence[Row]) -> Row:
    errors = [(row["chance"] - row["came"]) ** 2 for row in rows]
    baseline = [(row["base_rate"] - row["came"]) ** 2 for row in rows]
    return compare(errors, baseline, [row["wait"] for row in rows])
