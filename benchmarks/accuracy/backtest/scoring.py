"""Forecasts for a polity's past, each with the weights of its day, beside the outcomes."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import timedelta
from itertools import chain
from statistics import quantiles
from typing import Any

import numpy as np

from backtest import observations as library
from backtest.observations import Observation
from formateur.forecasting.cabinets import CabinetForecast, forecast_cabinets, prior_chances
from formateur.forecasting.features import cabinet_shares
from formateur.forecasting.opportunity import Bools, Opportunity, is_region
from formateur.forecasting.precedents import HALF, YEAR_DAYS
from formateur.forecasting.record_features import Statements, formateur
from formateur.forecasting.survival import LAST_STRETCH_YEARS
from formateur.forecasting.talks import TalksForecast, own_waits
from formateur.forecasting.weights import Weights, weights_on
from formateur.history.waits import all_waits
from formateur.record.model.commitment_terms import Firmness
from formateur.storage.polities import library_polity

Row = dict[str, Any]  # plain data, as it travels from a worker
DECIMALS = 4
FEWEST_WAITS = 3  # of its own, for a polity's past to serve as a baseline


def score_polity(polity_id: str, vintages: Sequence[Weights]) -> dict[str, list[Row]]:
    """Return a row for each forecast, under ``openings``, ``days``, ``survival`` and ``talks``.

    Days before the first vintage are left out.
    """
    first_year = vintages[0].year
    openings = (
        observation
        for observation in library.opening_observations(polity_id)
        if observation.outcome.is_hung
    )
    days = (
        observation
        for formation in library.daily_observations(polity_id)
        for observation in formation
    )
    rows = {
        "openings": [
            _cabinet_row(observation, vintages)
            for observation in openings
            if observation.opportunity.situation.day.year >= first_year
        ],
        "days": [_cabinet_row(observation, vintages) for observation in days],
        "survival": list(_survival_rows(polity_id, vintages)),
        "talks": list(_talks_rows(polity_id, vintages)),
    }
    common = {"polity": polity_id, "is_region": is_region(library_polity(polity_id))}
    for row in chain(*rows.values()):
        row.update(common)
    return rows


def _cabinet_row(observation: Observation, vintages: Sequence[Weights]) -> Row:
    opportunity, situation = observation.opportunity, observation.opportunity.situation
    weights = weights_on(situation.day, vintages)
    record = ("statements", "stages", "claims")
    variants = {
        "model": {},
        "red_lines_alike": {"statements": weights["statements_alike"]},
        "from_zero": {name: weights[f"{name}_from_zero"] for name in record},
    }
    # Without the allowance for a head whose vote is pledged, which was set with these days in view.
    scores = {}
    for name, models in variants.items():
        variant = replace(weights, models={**weights.models, **models})
        scores[name] = score_cabinet(forecast_cabinets(opportunity, variant), observation)
    apart = observation.apart
    scores["no_statements"] = score_cabinet(_from_seats_alone(apart.opportunity, weights), apart)
    return {
        "day": str(situation.day),
        "formed": str(observation.outcome.began),
        "is_first": observation.outcome.is_first,
        "has_formateur": formateur(situation) is not None,
        "days_left": (observation.outcome.began - situation.day).days,
        "inside": apart.inside.tolist(),
        "is_minority": observation.outcome.is_minority,
        "is_led_by_largest": None if apart.leader is None else apart.leader == 0,
        "cabinet": _names(opportunity, observation.inside),
        "rules": {
            "incumbents": apart.opportunity.incumbents.tolist(),
            "largest_and_nearest": _largest_and_nearest(apart.opportunity).tolist(),
        },
        "scores": scores,
    }


def _from_seats_alone(opportunity: Opportunity, weights: Weights) -> CabinetForecast:
    chances = prior_chances(opportunity, weights)[0]
    is_minority = cabinet_shares(opportunity)[0] < HALF
    return CabinetForecast(opportunity, chances, chances * is_minority[:, None])


def score_cabinet(forecast: CabinetForecast, observation: Observation) -> Row:
    """Return a forecast's main figures, and the rank and probability of the actual cabinet."""
    chance = forecast.cabinets[observation.cabinet]
    favorite = forecast.likeliest(1)[0]
    leader = observation.apart.leader
    named = int(observation.by_party(forecast.leads).argmax())  # of an alliance, the largest party
    crosses = Statements(forecast.opportunity).broken(Firmness.RED_LINE).sum(axis=2) > 0
    return {
        "in_cabinet": observation.by_party(forecast.in_cabinet).round(DECIMALS).tolist(),
        "rank": int((forecast.cabinets >= chance).sum()) if observation.is_complete else None,
        "log_chance": round(float(np.log(max(chance, 1e-12))), DECIMALS),
        "minority": round(forecast.minority, DECIMALS),
        "is_leader_right": None if leader is None else named == leader,
        "red_line": round(float(forecast.chances[crosses].sum()), DECIMALS),
        "is_red_line_broken": bool(
            crosses[observation.cabinet, observation.leader or observation.inside.argmax()]
        ),
        "favorite": _names(forecast.opportunity, forecast.opportunity.members[favorite]),
        "favorite_chance": round(float(forecast.cabinets[favorite]), DECIMALS),
    }


def _names(opportunity: Opportunity, members: Bools) -> list[str]:
    return [opportunity.contenders[index].name for index in np.flatnonzero(members)]


def _largest_and_nearest(opportunity: Opportunity) -> Bools:
    """Return the largest party, with its nearest neighbours until they have a majority."""
    shares, places = opportunity.shares[0], opportunity.left_right
    order = np.argsort(np.abs(places - places[0]), kind="stable")
    needed = 1 + int((shares[order].cumsum() < HALF).sum())
    return np.isin(np.arange(len(shares)), order[:needed])


def _survival_rows(polity_id: str, vintages: Sequence[Weights]) -> Iterator[Row]:
    """Yield a forecast for each cabinet's first day and anniversaries, where a year on is known."""
    as_of = library_polity(polity_id).file.as_of
    for spell in library.spells(polity_id):
        for age in np.arange(
            0, min(spell.years, spell.tenure.remaining_years - LAST_STRETCH_YEARS)
        ):
            day = spell.began + timedelta(days=round(age * YEAR_DAYS))
            if day.year >= vintages[0].year and (as_of - day).days > YEAR_DAYS:
                chance = spell.tenure.aged_by(age).chance_to_last(
                    weights_on(day, vintages)["survival"]
                )
                has_lasted = bool(spell.years > age + 1)
                yield {"day": str(day), "chance": round(chance, DECIMALS), "has_lasted": has_lasted}


def _talks_rows(polity_id: str, vintages: Sequence[Weights]) -> Iterator[Row]:
    """Yield the 10th, 50th and 90th percentile of each hung parliament's wait, on polling day."""
    for wait in library.completed_waits(polity_id):
        if wait.is_hung and wait.election.year >= vintages[0].year:
            weights = weights_on(wait.election, vintages)["talks"]
            forecast = TalksForecast.of(all_waits(), replace(wait, days=0), weights)
            own = [past.days for past in own_waits(all_waits(), wait)]
            deciles = quantiles(own, n=10, method="inclusive") if len(own) >= FEWEST_WAITS else None
            yield {
                "day": str(wait.election),
                "days": wait.days,
                "model": [forecast.days(chance) for chance in (0.1, 0.5, 0.9)],
                "own_past": deciles and deciles[::4],
            }
