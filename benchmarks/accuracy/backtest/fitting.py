"""Fitting one vintage of weights on what had happened before its year."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from itertools import chain

import numpy as np

from backtest import observations as library
from backtest.observations import Observation, Spell
from backtest.wait_scoring import FollowedWait
from formateur.forecasting.cabinets import LEFT_OUT, pledged_odds, prior_chances
from formateur.forecasting.features import Feature, cabinet_features, leader_features
from formateur.forecasting.logit import ObservedChoice, fit_logit
from formateur.forecasting.opportunity import is_region
from formateur.forecasting.precedents import Floats, years_between
from formateur.forecasting.record_features import PRIOR, Statements
from formateur.forecasting.survival import QUARTER
from formateur.forecasting.talk_stages import (
    STAGES,
    CabinetClasses,
    claim_features,
    leader_shares,
)
from formateur.forecasting.talks import SPREAD, log_days, wait_features
from formateur.forecasting.weights import Weights
from formateur.history.waits import all_waits
from formateur.storage.polities import library_polity

Model = dict[str, float]
VINTAGES = (1980, 1990, *range(2000, 2027, 2))
HALF_LIFE_YEARS = 30  # of an observation's weight
RIDGE = 2.0
STATEMENT_RIDGE = 1.0  # a prior with a standard deviation of 1
ELECTION_YEARS = 0.75  # the last months of a term, whose end is no surprise
DECIMALS = 2
DAY_WEIGHT = 1 / 4  # of a sampled day, since those of one formation are much alike
# Where fitting starts, as with `PRIOR`: the first vintages have hardly any talks to learn from.
STAGE_PRIOR = dict.fromkeys(["log_chance", *STAGES.values()], 0.0)
STAGE_PRIOR |= {"deal": 2.0, "formal": 1.0}
CLAIM_PRIOR = {"named": 2.0, "failed": 0.0, "head_of_same_cabinet": 0.0}


def fit_vintage(year: int, waits: Sequence[FollowedWait]) -> dict[str, Model]:
    """Return the weights of all models by name, from the cabinets that took office before a year.

    ``statements_alike`` is not used in forecasts: it tests whether red lines weigh more. Nor are
    the models ``…_from_zero``, which test what the starting values add to the scores.
    """
    start = date(year, 1, 1)
    polities = [name for name in library.tested_polities() if not is_region(library_polity(name))]
    openings = chain.from_iterable(map(library.opening_observations, polities))
    observations = [observation for observation in openings if observation.outcome.began < start]
    models = {"cabinet": _fit_cabinets(observations, start), "leader": _fit_leaders(observations)}
    daily = chain.from_iterable(map(library.daily_observations, library.tested_polities()))
    formations = [days for days in daily if days[0].outcome.began < start]
    models |= _fit_statements(formations, Weights(year, models))
    models |= _fit_stages(formations, Weights(year, models))
    unjudged = Weights(year, models | {"statements": models["statements_from_zero"]})
    for name, model in _fit_stages(formations, unjudged, from_zero=True).items():
        models[f"{name}_from_zero"] = model
    models["survival"] = _fit_survival(chain.from_iterable(map(library.spells, polities)), start)
    models["talks"] = _fit_talks(polities, start)
    models["month"] = _fit_month(waits, start)
    return models


def _label_weights(names: Iterable[str], values: Floats) -> Model:
    rounded = (round(float(value), DECIMALS) + 0.0 for value in values)  # and no minus zero
    return dict(zip(names, rounded, strict=True))


def _stack(features: Mapping[str, Floats], shape: tuple[int, ...]) -> Floats:
    """Return the features of a single draw, with one more axis for their names."""
    columns = [np.broadcast_to(values, (1, *shape))[0] for values in features.values()]
    return np.stack(columns, axis=-1).astype(np.float32)


def _recency(days: Sequence[date], start: date) -> Floats:
    weights = 0.5 ** (np.array([years_between(day, start) for day in days]) / HALF_LIFE_YEARS)
    normalized: Floats = weights / weights.mean()
    return normalized


def _fit_cabinets(observations: Sequence[Observation], start: date) -> Model:
    choices = []
    weights = _recency([observation.outcome.began for observation in observations], start)
    for observation, weight in zip(observations, weights, strict=True):
        features = dict(cabinet_features(observation.opportunity))
        table = _stack(features, observation.opportunity.members.shape[:1])
        is_left_out = observation.opportunity.members @ observation.opportunity.is_left_out
        offset = LEFT_OUT * is_left_out.astype(np.float32)
        choices.append(ObservedChoice(table, observation.cabinet, weight, offset))
    return _label_weights(features, fit_logit(choices, np.zeros(len(features)), RIDGE))


def _fit_leaders(observations: Sequence[Observation]) -> Model:
    choices = []
    for observation in observations:
        if observation.leader is not None and observation.modelled.sum() > 1:
            features = dict(leader_features(observation.opportunity))
            table = _stack(features, observation.opportunity.members.shape)[observation.cabinet]
            choices.append(
                ObservedChoice(
                    table[observation.modelled],
                    int(observation.modelled[: observation.leader].sum()),
                )
            )
    return _label_weights(features, fit_logit(choices, np.zeros(len(features)), RIDGE))


def _fit_statements(
    formations: Sequence[Sequence[Observation]], weights: Weights
) -> dict[str, Model]:
    """Fit what the record of a day adds to the prior chances; each formation counts once."""
    choices = [
        _statement_choice(observation, weights, 1 / len(days))
        for days in formations
        for observation in days
    ]
    prior = np.array([*PRIOR.values()])
    apart = fit_logit(choices, prior, STATEMENT_RIDGE)
    # With one weight for both kinds of commitment: the first two features are added up.
    merge = np.eye(len(PRIOR), dtype=np.float32)[:, 1:]
    merge[0, 0] = 1
    merged = [ObservedChoice(c.features @ merge, c.chosen, c.weight, c.offset) for c in choices]
    alike = merge @ fit_logit(merged, np.delete(prior, 1), STATEMENT_RIDGE)
    # So few formations must not turn a refusal into a reason to join.
    fitted = {"statements": apart, "statements_alike": alike}
    fitted["statements_from_zero"] = fit_logit(choices, np.zeros(len(prior)), STATEMENT_RIDGE)
    return {
        name: _label_weights(PRIOR, values * (values * prior > 0))
        for name, values in fitted.items()
    }


def _statement_choice(observation: Observation, weights: Weights, weight: float) -> ObservedChoice:
    opportunity, members = observation.opportunity, observation.opportunity.members
    features: Iterator[Feature] = Statements(opportunity).features()
    by_name = dict(features)
    table = _stack({name: by_name[name] for name in PRIOR}, members.shape)[members]
    # A head without a party is put down to the cabinet's largest.
    leader = (
        int(observation.modelled.argmax()) if observation.leader is None else observation.leader
    )
    chosen = members[: observation.cabinet].sum() + observation.modelled[:leader].sum()
    offset = np.log(prior_chances(opportunity, weights)[0][members] + 1e-30)
    return ObservedChoice(table, int(chosen), weight, offset)


def _fit_stages(
    formations: Sequence[Sequence[Observation]], weights: Weights, *, from_zero: bool = False
) -> dict[str, Model]:
    """Fit what the talks add to the chances of cabinets and of their leaders."""
    cabinets, leaders = [], []
    for observation in chain(*formations):
        opportunity, inside = observation.opportunity, observation.modelled
        odds = pledged_odds(opportunity, weights)[0]
        chances = odds / odds.sum()
        classes = CabinetClasses.of(opportunity, chances)
        table = np.stack([classes.features[name] for name in STAGE_PRIOR], axis=1)
        chosen = int(classes.index[observation.cabinet])
        cabinets.append(ObservedChoice(table, chosen, DAY_WEIGHT, classes.features["log_chance"]))
        if observation.leader is None:
            continue
        claims = claim_features(opportunity)
        table = _stack({name: claims[name].astype(float) for name in CLAIM_PRIOR}, chances.shape)
        offset = np.log(leader_shares(opportunity, chances)[observation.cabinet, inside])
        chosen = int(inside[: observation.leader].sum())
        leaders.append(
            ObservedChoice(table[observation.cabinet, inside], chosen, DAY_WEIGHT, offset)
        )
    fit = _fit_from_zero if from_zero else _fit_from_prior
    return {"stages": fit(STAGE_PRIOR, cabinets), "claims": fit(CLAIM_PRIOR, leaders)}


def _fit_from_prior(prior: Model, choices: Sequence[ObservedChoice]) -> Model:
    return _label_weights(prior, fit_logit(choices, np.array([*prior.values()])))


def _fit_from_zero(names: Iterable[str], choices: Sequence[ObservedChoice]) -> Model:
    return _fit_from_prior(dict.fromkeys(names, 0.0), choices)


def _fit_survival(spells: Iterable[Spell], start: date) -> Model:
    rows, endings, days = [], [], []
    for spell in spells:
        known = years_between(spell.began, start) - QUARTER
        last = min(spell.years, known, spell.tenure.remaining_years - ELECTION_YEARS)
        for age in np.arange(0, last, QUARTER):
            is_last = spell.years <= age + QUARTER
            if spell.has_ended or not is_last:
                rows.append(spell.tenure.aged_by(age).features)
                endings.append(is_last)
                days.append(spell.began)
    choices = [
        ObservedChoice(np.outer([0, 1], [*row.values()]), int(has_ended), weight)
        for row, has_ended, weight in zip(rows, endings, _recency(days, start), strict=True)
    ]
    return _label_weights(rows[0], fit_logit(choices, np.zeros(len(rows[0])), RIDGE))


def _fit_talks(polities: Sequence[str], start: date) -> Model:
    completed = chain.from_iterable(map(library.completed_waits, polities))
    waits = [wait for wait in completed if wait.end_day < start]
    rows = [wait_features(all_waits(), wait) for wait in waits]
    table = np.array([[*row.values()] for row in rows])
    lengths = np.array([log_days(wait.days) for wait in waits])
    weights = np.linalg.lstsq(table, lengths)[0]
    return _label_weights([*rows[0], SPREAD], np.append(weights, (lengths - table @ weights).std()))


def _fit_month(waits: Sequence[FollowedWait], start: date) -> Model:
    choices = []
    for wait in waits:
        for week in wait["weeks"]:
            if wait["ended"] < str(start):
                table = np.outer([0.0, 1.0], [*week["features"].values()])
                choices.append(ObservedChoice(table, int(week["has_come"]), DAY_WEIGHT))
    example = next(week for wait in waits for week in wait["weeks"])
    return _fit_from_zero([*example["features"]], choices)
