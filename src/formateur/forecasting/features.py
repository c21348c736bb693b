"""The features of every possible cabinet, and of each party's claim to lead it.

The names are those of the rows of ``library/forecast/weights.csv``. The less obvious ones:

- ``excess``, ``shortfall``: its distance from half of the seats, in tenths of the chamber.
- ``minority_habit``, ``surplus_habit``: how usual such cabinets are in the country (`_habit`).
- ``range``: half the distance between its most left-wing and most right-wing party.
- ``pariah``: it has one of the `pariahs`, unless that party has a majority alone.
- ``gains``: the change in its parties' seats at the election, in tenths of the chamber.
- ``…_between_elections``: the same for a change of cabinet without an election. A *rump* is a part
  of the last cabinet.

Each is an array that broadcasts to (draws, cabinets); a leader's to (draws, cabinets, contenders).
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from formateur.forecasting.opportunity import CENTER, Bools, Opportunity
from formateur.forecasting.precedents import HALF, USUAL_HABITS, Floats
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import decides_on

Feature = tuple[str, NDArray[Any]]
TINY_SHARE = 0.025
NEVER_GOVERNED = 0.02  # of the remembered past
SHORT_PAST = 0.1  # damps the ties between parties that have hardly sat together


def utility(features: Iterable[Feature], weights: Mapping[str, float]) -> Floats:
    """Return the weighted sum of some features."""
    total: Floats = np.zeros(1, np.float32)
    # The smallest first, so that what is the same in every draw is added up only once.
    for name, values in sorted(features, key=lambda feature: feature[1].size):
        total = total + np.multiply(values, weights[name], dtype=np.float32)
    return total


def cabinet_features(opportunity: Opportunity) -> Iterator[Feature]:
    """Yield the name and the values of each feature of a cabinet in the conditional logit."""
    yield from _size_features(opportunity)
    yield from _policy_features(opportunity)
    yield from _incumbency_features(opportunity)
    yield from _familiarity_features(opportunity)


def leader_features(opportunity: Opportunity) -> Iterator[Feature]:
    """Yield the name and the values of each feature of a party's claim to lead a cabinet."""
    shares, is_head = opportunity.shares, _heads_party(opportunity)
    is_largest = shares[:, None, :] == _reduce_by_cabinet(np.maximum, shares, 0)[:, :, None]
    habit = _habit(opportunity.precedents.habits.led_by_largest, USUAL_HABITS.led_by_largest)
    yield "largest", is_largest
    yield "largest_habit", is_largest * habit
    yield "log_seats", np.log(shares)[:, None, :]
    yield "incumbent", is_head
    yield "incumbent_between_elections", is_head & (not opportunity.is_after_election)
    # A party without a position must not get the advantage of the centre.
    distances = np.abs(opportunity.left_right - CENTER) / 2
    yield "off_center", np.nan_to_num(distances, nan=np.nanmax(distances, initial=0))
    yield "pariah", pariahs(opportunity)


@lru_cache(1)  # several features need it
def cabinet_shares(opportunity: Opportunity) -> Floats:
    """Return each cabinet's share of the seats, of shape (draws, cabinets)."""
    return _reduce_by_cabinet(np.add, opportunity.shares, 0)


def needs_investiture(situation: Situation) -> bool:
    """Return whether the rules on record make a new government win a vote.

    A vote that it only must not lose, as in Sweden and Portugal, does not count.
    """
    procedure = situation.procedure
    return any(
        step.kind == "ballots"
        and decides_on(procedure, step, procedure.leading_office)
        and step.votes_on != "rejection"
        and getattr(step.ballots[0].needs, "against", None) is None
        for step in procedure.steps.values()
    )


def _reduce_by_cabinet(operation: np.ufunc, values: NDArray[Any], neutral: float) -> Floats:
    """Reduce values of shape (…, contenders) over the members of each cabinet, to (…, cabinets)."""
    contenders, dtype = values.shape[-1], np.result_type(values, np.float32)
    # Stored cabinet by cabinet, so that each step works on all draws at once.
    table = np.full((*values.shape[:-1], 2**contenders), neutral, dtype, order="F")
    for index in range(contenders):  # each contender doubles the number of cabinets
        known = 2**index
        operation(table[..., :known], values[..., index, None], out=table[..., known : 2 * known])
    return table[..., 1:].astype(np.float32, order="C")


def _size_features(opportunity: Opportunity) -> Iterator[Feature]:
    shares, total = opportunity.shares, cabinet_shares(opportunity)
    is_minority = total < HALF
    is_surplus = total - _reduce_by_cabinet(np.minimum, shares, 1) > HALF
    tiny = _reduce_by_cabinet(np.add, shares < TINY_SHARE, 0)
    habits = opportunity.precedents.habits
    is_between = not opportunity.is_after_election
    yield "parties", opportunity.sizes
    yield "tiny_parties", tiny
    yield "largest_party", _reduce_by_cabinet(np.maximum, shares, 0) == shares.max(1, keepdims=True)
    yield "minimal_winning", ~is_minority & ~is_surplus
    yield "excess", 10 * np.maximum(total - HALF, 0)
    yield "shortfall", 10 * np.maximum(HALF - total, 0)
    yield "minority", is_minority
    yield "minority_with_investiture", is_minority & needs_investiture(opportunity.situation)
    yield "minority_habit", is_minority * _habit(habits.minority, USUAL_HABITS.minority)
    yield "surplus_habit", is_surplus * _habit(habits.surplus, USUAL_HABITS.surplus)
    yield "minority_between_elections", is_minority & is_between
    yield "tiny_parties_between_elections", tiny * is_between


def _habit(rate: float, usual: float) -> np.float32:
    """Return half the logarithm of the odds ratio of a country's rate to the usual one."""
    return np.float32(np.log(rate / (1 - rate) * (1 - usual) / usual) / 2)


def _policy_features(opportunity: Opportunity) -> Iterator[Feature]:
    members, places, shares = opportunity.members, opportunity.left_right, opportunity.shares
    order = np.argsort(places, kind="stable")
    passed = (shares * ~np.isnan(places))[:, order].cumsum(axis=1)
    median = order[(passed < passed[:, -1:] / 2).sum(axis=1)]
    is_special = np.array([contender.family == "spec" for contender in opportunity.contenders])
    yield "median_party", members.T[median]
    width = _reduce_by_cabinet(np.fmax, places, 0) - _reduce_by_cabinet(np.fmin, places, 10)
    yield "range", np.maximum(width, 0) / 2  # among the parties that have a position
    needs_others = (opportunity.sizes > 1) | (cabinet_shares(opportunity) < HALF)
    yield "pariah", (members @ pariahs(opportunity)) & needs_others
    yield "special_issue_parties", (members & is_special).sum(axis=1)


def _incumbency_features(opportunity: Opportunity) -> Iterator[Feature]:
    members, shares = opportunity.members, opportunity.shares
    last = opportunity.precedents.incumbent
    governs = opportunity.incumbents
    is_same = (members == governs).all(axis=1)
    overlap = 2 * (members & governs).sum(axis=1) / (members | governs).sum(axis=1)
    is_after, is_between = opportunity.is_after_election, not opportunity.is_after_election
    gains = np.zeros_like(shares)
    if last and last.shares and is_after:
        gains = shares - [last.share_of(item.lineage) for item in opportunity.contenders]
    yield "incumbent", is_same
    yield "incumbent_keeps_majority", is_same & is_after & (cabinet_shares(opportunity) > HALF)
    yield "incumbent_overlap", overlap
    yield "incumbent_head", members @ _heads_party(opportunity)
    yield "gains", 10 * _reduce_by_cabinet(np.add, gains, 0)
    yield "incumbent_gains", 10 * _reduce_by_cabinet(np.add, gains * governs, 0)
    yield "incumbent_between_elections", is_same & is_between
    yield "overlap_between_elections", overlap * is_between
    yield "rump_between_elections", (~members | governs).all(axis=1) & ~is_same & is_between


def _familiarity_features(opportunity: Opportunity) -> Iterator[Feature]:
    """Yield for how much of their common past a cabinet's parties were partners, and rivals."""
    weights, governing, opposing = opportunity.cabinet_history
    partners, rivals = (governing.T * weights) @ governing, (governing.T * weights) @ opposing
    rivals = rivals + rivals.T
    common_past = partners + rivals + (opposing.T * weights) @ opposing + SHORT_PAST
    members = opportunity.members.astype(float)
    for name, ties in (("former_partners", partners), ("former_rivals", rivals)):
        shares = ties / common_past * (1 - np.eye(len(ties)))
        yield name, (members @ shares * members).sum(axis=1) / opportunity.sizes


def _heads_party(opportunity: Opportunity) -> Bools:
    last = opportunity.precedents.incumbent
    return opportunity.mask_of([last.leading_party] if last else ())


def pariahs(opportunity: Opportunity) -> Bools:
    """Return for each contender whether it is radical, and has not governed within memory."""
    weights, governing, _ = opportunity.cabinet_history
    return np.asarray(opportunity.is_radical & (weights @ governing < NEVER_GOVERNED))
