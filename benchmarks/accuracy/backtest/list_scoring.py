"""Scoring the chain from polls to seats to cabinets in list systems, outside Germany and Sweden.

Each election weighs the same. Intervals are those of seats, for lists that poll 3 % or more.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from itertools import groupby, product
from operator import itemgetter
from statistics import fmean

import numpy as np

from backtest.aggregation import round_floats
from backtest.metrics import brier
from backtest.observations import with_result
from backtest.poll_scoring import HORIZONS
from backtest.scoring import Row
from formateur.forecasting.cabinets import forecast_cabinets, opportunity_after
from formateur.forecasting.opportunity import Opportunity
from formateur.forecasting.precedents import Floats, past_cabinets
from formateur.forecasting.simulation import (
    ElectionForecast,
    forecast_election,
    without_fringe,
)
from formateur.forecasting.weights import Weights, weights_on
from formateur.polling.electoral_law import known_parties
from formateur.polling.poll_average import average_polls, last_election
from formateur.record.model.polls import Poll, PollAverage, list_members
from formateur.record.situation import Situation
from formateur.storage.polities import library_polity

SCORED_SHARE = 3  # per cent
SCORED_DRAWS = 2000
LEVELS = {"in_80": 0.8, "in_95": 0.95}
FLOORS = (0, 7, 14, 30, 60)  # days; see `MIN_HORIZON_DAYS`


def best_floor(rows: Sequence[Row]) -> int:
    """Return the floor whose intervals held best on the eves among ``rows``; 0 without any."""
    eves = [row["floors"] for row in rows if row["days"] == 1]

    def error(floor: int) -> float:
        held = {name: fmean(eve[FLOORS.index(floor)][name] for eve in eves) for name in LEVELS}
        return sum(abs(held[name] - level) for name, level in LEVELS.items())

    return min(FLOORS, key=error) if eves else 0


def score_list_election(
    polity_id: str,
    day: date,
    polls: Sequence[Poll],
    lists: Mapping[str, str],
    vintages: Sequence[Weights],
    incumbent_rates: Sequence[float],
    floor: int,
) -> list[Row]:
    """Return a row for each horizon at which an election had polls.

    Parameters
    ----------
    polls, lists
        Shares by the source's own names, and the list id of each name that has one.
    incumbent_rates
        The baseline's chances for a party in opposition, and in government.
    floor
        One of `FLOORS`, chosen on earlier elections.
    """
    polity, rows = library_polity(polity_id), []
    after, system = with_result(polity, day), polity.file.electoral_system
    chamber, since = after.composition(), last_election(polity, day - timedelta(days=1))
    firsts = (item for item in past_cabinets(polity) if item.is_first and item.election == day)
    cabinet = next(firsts, None)
    for days in HORIZONS:
        before = polity.on(day - timedelta(days=days))
        if not (system and (average := average_polls(polls, before.day, since))):
            continue
        average = without_fringe(_by_list(average, lists), system)
        draw = partial(
            forecast_election, average, system.on(day), chamber.whole.members, draws=SCORED_DRAWS
        )
        elections = {least: draw(max(days, least - average.mean_age_days)) for least in FLOORS}
        held = {least: _coverage(elections[least], average, chamber.parties) for least in FLOORS}
        row: Row = {"polity": polity_id, "election": str(day), "days": days}
        row |= {"model": held[floor], "no_floor": held[0], "floors": [*held.values()]}
        election = elections[floor]
        if cabinet and not system.uneven:
            seated = Opportunity.of(after, alliances=())
            inside = seated.mask_of(cabinet.parties).tolist()
            chances = _chances_of_office(election, before, seated, weights_on(before.day, vintages))
            if chances is not None:
                row["brier"] = brier(chances, inside)
                row["baseline"] = brier(np.take(incumbent_rates, seated.incumbents), inside)
        rows.append(row)
    return rows


def _by_list(average: PollAverage, lists: Mapping[str, str]) -> PollAverage:
    """Return an average by list id. Names that ended on one list are added up."""
    shares: dict[str, float] = {}
    for number, (name, share) in enumerate(average.shares.items()):
        own = lists.get(name, f"unknown_{number}")
        joint = next((key for key in shares if {*list_members(key)} & {*list_members(own)}), own)
        shares[joint] = shares.get(joint, 0) + share
    return replace(average, shares=shares)


def _coverage(election: ElectionForecast, average: PollAverage, won: Mapping[str, int]) -> Row:
    """Return the share of results inside each interval; one on its edge counts in part."""
    actual = np.zeros(len(election.parties))
    for index, key in enumerate(election.parties):
        actual[index] = sum(won.get(party, 0) for party in list_members(key))
    below, up_to = (election.seats < actual).mean(axis=0), (election.seats <= actual).mean(axis=0)
    is_scored, scores = np.array([*average.shares.values()]) >= SCORED_SHARE, {}
    up_to += 1e-9  # so that a result which was never drawn has a width too
    for name, level in LEVELS.items():
        inside = np.minimum(up_to, (1 + level) / 2) - np.maximum(below, (1 - level) / 2)
        scores[name] = float((inside.clip(0) / (up_to - below))[is_scored].mean())
    return scores


def _chances_of_office(
    election: ElectionForecast, before: Situation, seated: Opportunity, weights: Weights
) -> Floats | None:
    """Return the chance of each party that really won seats; 0 for one that no poll named."""
    parties = {*known_parties(before)}
    is_known = np.array([{*list_members(key)} <= parties for key in election.parties])
    opportunity = opportunity_after(replace(election, seats=election.seats * is_known), before)
    if opportunity.needs_position.any():
        return None
    forecast = forecast_cabinets(opportunity, weights)
    masks = np.array([seated.mask_of([item.id]) for item in forecast.opportunity.contenders])
    chances: Floats = (masks * forecast.in_cabinet[:, None]).max(axis=0)
    return chances


def summarize_lists(rows: Sequence[Row]) -> Row:
    """Return the scores by horizon and, on the eve, by country; and where the baseline won."""
    eves, record = [row for row in rows if row["days"] == 1], dict[str, list[Row]]()
    record["horizons"] = _scores_by("days", rows)
    record["countries"] = _scores_by("polity", eves)
    lost = [row for row in eves if "brier" in row and row["brier"] >= row["baseline"]]
    record["losses"] = sorted(lost, key=lambda row: row["baseline"] - row["brier"])
    rounded: Row = round_floats({**record, "floor": best_floor(rows)})
    for loss in rounded["losses"]:
        del loss["floors"]
    return rounded


def _scores_by(field: str, rows: Sequence[Row]) -> list[Row]:
    groups = groupby(sorted(rows, key=itemgetter(field)), itemgetter(field))
    return [{field: value, **_mean_scores([*group])} for value, group in groups]


def _mean_scores(rows: Sequence[Row]) -> Row:
    formed = [row for row in rows if "brier" in row]
    scores: Row = {"n": len(rows), "cabinets": len(formed), "model": {}, "no_floor": {}}
    for variant, level in product(("model", "no_floor"), LEVELS):
        scores[variant][level] = fmean(row[variant][level] for row in rows)
    for name in ("brier", "baseline"):
        scores[name] = fmean(row[name] for row in formed) if formed else None
    return scores | {"wins": sum(row["brier"] < row["baseline"] for row in formed)}
