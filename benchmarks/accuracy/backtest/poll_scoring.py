"""Scoring the poll model beside sampling error alone, and the chain from polls to cabinets."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from fractions import Fraction
from itertools import chain, combinations
from statistics import fmean

import numpy as np

from backtest.aggregation import model_scores, round_floats
from backtest.fitting import VINTAGES
from backtest.metrics import brier, calibration
from backtest.observations import Observation
from backtest.scoring import Row, score_cabinet
from formateur.forecasting.cabinets import forecast_cabinets, opportunity_after
from formateur.forecasting.opportunity import is_region
from formateur.forecasting.precedents import Floats, past_cabinets
from formateur.forecasting.simulation import (
    DRAWS,
    FITTED_UNTIL,
    ElectionForecast,
    expected_shares,
    forecast_election,
    without_fringe,
)
from formateur.forecasting.weights import Weights, weights_on
from formateur.polling.electoral_law import chamber_size
from formateur.polling.poll_average import (
    DEFAULT_SAMPLE,
    average_polls,
    last_election,
    newest_polls,
)
from formateur.polling.seat_allocation import apportion
from formateur.record.model.electoral_systems import ElectoralSystem
from formateur.record.model.polls import Poll, PollAverage
from formateur.record.polity import Polity
from formateur.storage.polities import library_polity

HORIZONS = (1, 30, 180)  # days before the election
WINDOW_DAYS = 14  # over which the baseline pools polls
POLLSTER_CORRELATION = 0.5
# The questions that count as open: small parties' thresholds, and close majorities.
SMALL_SHARE, PARTNER_SHARE, MOST_PARTNERS, CLOSE = 0.1, 0.03, 4, (0.4, 0.55)


@dataclass(frozen=True, slots=True)
class Result:
    """An election's result: per cent of the votes, and seats, by the ids that polls use."""

    day: date
    shares: Mapping[str, float]
    seats: Mapping[str, int]


def score_polls(
    polity_id: str, polls: Sequence[Poll], results: Sequence[Result], vintages: Sequence[Weights]
) -> dict[str, list[Row]]:
    """Return a row for each election and horizon, under ``polls`` and ``chain``."""
    polity = library_polity(polity_id)
    rows: list[Row] = []
    for result in results:
        for days in HORIZONS:
            day = result.day - timedelta(days=days)
            held = (earlier.day for earlier in results if earlier.day < result.day)
            since = max([last_election(polity, day) or date.min, *held])
            if average := average_polls(polls, day, since):
                average = without_fringe(average, None)
                sampled = _sampling_only_parameters(newest_polls(polls, day, since), average)
                row = {"polity": polity_id, "election": str(result.day), "days": days}
                rows.append(row | _poll_scores(polity, average, sampled, result))
    return {
        "polls": rows,
        "chain": []
        if is_region(polity)
        else [*_score_cabinets_from_polls(polity, polls, vintages)],
    }


def _sampling_only_parameters(polls: Sequence[Poll], average: PollAverage) -> Floats:
    """Return the Dirichlet parameters of a pooled sample, with no error but that of sampling.

    This is the method of Bauer, Bender, Klima and Küchenhoff (2020), *KOALA: a new paradigm for
    election coverage*, AStA Advances in Statistical Analysis 104, with its defaults. Its window is
    moved back to the newest poll where it would be empty.
    """
    is_fresh = (average.day - average.newest).days <= WINDOW_DAYS
    first = (average.day if is_fresh else average.newest) - timedelta(days=WINDOW_DAYS)
    polls = [poll for poll in polls if poll.published >= first]
    sizes = np.array([poll.sample_size or DEFAULT_SAMPLE for poll in polls])
    table = np.empty((len(polls), len(average.shares)))
    for column, (party, share) in enumerate(average.shares.items()):
        table[:, column] = [poll.shares.get(party, share) / 100 for poll in polls]
    pooled = sizes @ table / sizes.sum()
    largest = table[:, pooled.argmax()]
    errors = sizes / sizes.sum() * np.sqrt(largest * (1 - largest) / sizes)
    variance = (1 - POLLSTER_CORRELATION) * (errors**2).sum()
    variance += POLLSTER_CORRELATION * errors.sum() ** 2
    shares = np.append(pooled, max(1 - pooled.sum(), 0.01))
    parameters: Floats = shares / shares.sum() * pooled.max() * (1 - pooled.max()) / variance
    return parameters + 1 / 2


def _system(polity: Polity) -> ElectoralSystem:
    assert polity.file.electoral_system  # noqa: S101 - only such polities have polls
    return polity.file.electoral_system


def _poll_scores(polity: Polity, average: PollAverage, sampled: Floats, result: Result) -> Row:
    system, parties = _system(polity), tuple(average.shares)
    members = system.members_on(result.day) or sum(result.seats.values())
    votes = np.random.default_rng(0).dirichlet(sampled, DRAWS)[:, :-1]
    forecasts = {
        "model": forecast_election(average, system, members, (result.day - average.day).days),
        "sampling_only": ElectionForecast(
            parties, votes, apportion(votes, parties, system, members), members
        ),
    }
    shares = expected_shares(average)[:-1]
    return {
        name: _forecast_outcomes(item, shares, system, result) for name, item in forecasts.items()
    }


def _forecast_outcomes(
    forecast: ElectionForecast, shares: Floats, system: ElectoralSystem, result: Result
) -> Row:
    """Return each party's result as a percentile of the draws, and (chance, outcome) pairs."""
    actual = np.array([result.shares.get(party, 0) for party in forecast.parties]) / 100
    seats = np.array([result.seats.get(party, 0) for party in forecast.parties])
    threshold = float(Fraction(system.hurdle or 0)) / 100
    is_open = (shares < SMALL_SHARE) & ~np.isin(forecast.parties, system.exempt)
    partners = np.flatnonzero(shares >= PARTNER_SHARE)
    groups = chain.from_iterable(combinations(partners, n + 1) for n in range(MOST_PARTNERS))
    coalitions = [np.isin(np.arange(len(shares)), group) for group in groups]
    return {
        "percentiles": (forecast.votes < actual).mean(axis=0)[actual > 0].tolist(),
        "thresholds": [
            (float(forecast.wins_seats[party]), bool(actual[party] >= threshold))
            for party in np.flatnonzero(is_open)
        ],
        "majorities": [
            (forecast.majority(members), bool(2 * (seats @ members) > sum(result.seats.values())))
            for members in coalitions
            if CLOSE[0] <= shares @ members <= CLOSE[1]
        ],
    }


def _score_cabinets_from_polls(
    polity: Polity, polls: Sequence[Poll], vintages: Sequence[Weights]
) -> Iterator[Row]:
    """Yield the forecasts of each first cabinet from the polls before its election."""
    for cabinet in past_cabinets(polity):
        if not (cabinet.is_first and cabinet.election and cabinet.election.year > vintages[0].year):
            continue
        for days in HORIZONS:
            situation = polity.on(cabinet.election - timedelta(days=days))
            if not (average := average_polls(polls, situation.day, situation.state.election_day)):
                continue
            members = chamber_size(situation, cabinet.election)
            election = forecast_election(
                without_fringe(average, None), _system(polity), members, days
            )
            opportunity = opportunity_after(election, situation)
            if opportunity.needs_position.any():
                continue
            forecast = forecast_cabinets(opportunity, weights_on(situation.day, vintages))
            observation = Observation(forecast.opportunity, cabinet)
            yield {
                "polity": polity.id,
                "election": str(cabinet.election),
                "days": days,
                "inside": observation.inside.tolist(),
                "incumbents": forecast.opportunity.incumbents.tolist(),
                "scores": {"model": score_cabinet(forecast, observation)},
            }


def summarize_polls(rows: Mapping[str, Sequence[Row]], incumbent_rates: Sequence[float]) -> Row:
    """Return the polls' part of the track record, from the rows of `score_polls`.

    ``incumbent_rates`` are the baseline's chances for a party in opposition, and in government.
    """
    record: Row = {"polities": sorted({row["polity"] for row in rows["polls"]})}
    record |= {"horizons": [], "chain": []}
    for days in HORIZONS:
        scored = [row for row in rows["polls"] if row["days"] == days]
        record["horizons"].append(
            {"days": days, "n": len(scored)}
            | {name: _horizon_scores(scored, name) for name in ("model", "sampling_only")}
        )
        for since in (FITTED_UNTIL, VINTAGES[0]):
            chained = [
                r for r in rows["chain"] if r["days"] == days and r["election"] >= str(since)
            ]
            record["chain"].append(
                {"days": days, "since": since} | _chain_scores(chained, incumbent_rates)
            )
    majorities = [pair for row in rows["polls"] for pair in row["model"]["majorities"]]
    elections = []
    for row in rows["polls"]:
        elections += [row["polity"] + row["election"]] * len(row["model"]["majorities"])
    chances, outcomes = zip(*majorities, strict=True)
    record["calibration"] = calibration(chances, outcomes, elections)
    result: Row = round_floats(record)
    return result


def _horizon_scores(rows: Sequence[Row], model: str) -> Row:
    def pooled(key: str) -> list[object]:
        return [item for row in rows for item in row[model][key]]

    distances = np.abs(np.array(pooled("percentiles")) - 1 / 2)
    return {
        "in_80": fmean(distances <= 0.4),
        "in_95": fmean(distances <= 0.475),
        "majority_brier": brier(*zip(*pooled("majorities"), strict=True)),
        "threshold_brier": brier(*zip(*pooled("thresholds"), strict=True)),
    }


def _chain_scores(rows: Sequence[Row], incumbent_rates: Sequence[float]) -> Row:
    inside = [is_in for row in rows for is_in in row["inside"]]
    baseline = [incumbent_rates[governs] for row in rows for governs in row["incumbents"]]
    return {"n": len(rows), "incumbents_brier": brier(baseline, inside), **model_scores(rows)}
