"""The coalition model: the chance of every cabinet under every leading party."""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from formateur.forecasting.features import (
    cabinet_features,
    cabinet_shares,
    leader_features,
    utility,
)
from formateur.forecasting.logit import softmax
from formateur.forecasting.opportunity import MAX_PARTIES, Bools, Opportunity
from formateur.forecasting.precedents import HALF, Floats
from formateur.forecasting.record_features import Statements
from formateur.forecasting.simulation import ElectionForecast
from formateur.forecasting.talk_stages import follow_talks
from formateur.forecasting.weights import Weights
from formateur.record.situation import Situation

MAX_CELLS = 2_000_000  # outcomes times draws that are held at once
# Between elections one crisis in ten is taken to upset the usual order, which then counts for less.
UPSET, UPSET_SCALE = 0.1, 0.3
# With many parties, fewer results are carried on to cabinets; chances move by about a point.
CELL_BUDGET, MIN_DRAWS = 10_000_000, 200
LEFT_OUT = -1e4  # the utility of a cabinet that gets no chance


@dataclass(frozen=True, eq=False)
class CabinetForecast:
    """The chances of the next cabinet with full powers, given that the chamber gets one.

    Attributes
    ----------
    chances
        Of shape (cabinets, contenders), in the order of `Opportunity.members`: the chance of each
        cabinet under each leading contender. They add up to 1.
    minority_chances
        The same, where that cabinet has no majority.
    """

    opportunity: Opportunity
    chances: Floats = field(repr=False)
    minority_chances: Floats = field(repr=False)

    @cached_property
    def cabinets(self) -> Floats:
        """The chance of each cabinet, whoever leads it."""
        chances: Floats = self.chances.sum(axis=1)
        return chances

    @cached_property
    def in_cabinet(self) -> Floats:
        """Each contender's chance to be in the cabinet."""
        return np.asarray(self.cabinets @ self.opportunity.members)

    @cached_property
    def leads(self) -> Floats:
        """Each contender's chance to lead it."""
        chances: Floats = self.chances.sum(axis=0)
        return chances

    @property
    def minority(self) -> float:
        """The chance that the cabinet's own parties have at most half of the seats."""
        return float(self.minority_chances.sum())

    def likeliest(self, number: int) -> list[int]:
        """Return the indices of the likeliest cabinets, the likeliest first."""
        return [int(index) for index in self._ranking[:number]]

    @cached_property
    def _ranking(self) -> NDArray[np.intp]:
        return np.argsort(-self.cabinets, kind="stable")

    def given(self, outcomes: Bools) -> CabinetForecast:
        """Return the chances if one of some outcomes comes: a mask of leaders, or of `chances`."""
        scale = outcomes / (self.chances * outcomes).sum()
        return replace(
            self, chances=self.chances * scale, minority_chances=self.minority_chances * scale
        )


def cabinet_index(members: Bools) -> int:
    """Return the row of `Opportunity.members` that has these contenders."""
    return int(members @ (1 << np.arange(len(members)))) - 1


def prior_chances(opportunity: Opportunity, weights: Weights) -> Floats:
    """Return the chances from seats, positions and the past: (draws, cabinets, contenders)."""
    cabinets = _cabinet_chances(opportunity, weights)
    if allied := opportunity.allied:
        # An alliance that needs partners may hold or split; too few are on record to fit which.
        cabinets = (cabinets + _chances_if_allied(opportunity, allied, weights)) / 2
    claims = np.exp(utility(leader_features(opportunity), weights["leader"])) * opportunity.members
    chances: Floats = claims * (cabinets / claims.sum(axis=2))[:, :, None]
    return chances


def _cabinet_chances(opportunity: Opportunity, weights: Weights) -> Floats:
    utilities = utility(cabinet_features(opportunity), weights["cabinet"])
    utilities[:, opportunity.members @ opportunity.is_left_out] = LEFT_OUT
    if opportunity.is_after_election:
        return softmax(utilities)
    return (1 - UPSET) * softmax(utilities) + UPSET * softmax(UPSET_SCALE * utilities)


def _chances_if_allied(opportunity: Opportunity, allied: Opportunity, weights: Weights) -> Floats:
    """Return the chances of the cabinets of ``allied`` in the rows of ``opportunity``."""
    parties = np.array([opportunity.mask_of([item.id]) for item in allied.contenders])
    members = allied.members @ (parties & ~opportunity.is_left_out)
    codes = members @ (1 << np.arange(members.shape[1]))
    totals = np.bincount(codes, _cabinet_chances(allied, weights)[0], 2 ** members.shape[1])
    chances: Floats = totals[1:] / totals[1:].sum()  # the first has none of the contenders
    return chances


def pledged_odds(opportunity: Opportunity, weights: Weights) -> Floats:
    """Return the `prior_chances` times the odds that `Statements` add; they do not add up to 1."""
    utilities = utility(Statements.of(opportunity).features(), weights["statements"])
    odds: Floats = prior_chances(opportunity, weights) * np.exp(utilities)
    return odds


def forecast_cabinets(opportunity: Opportunity, weights: Weights) -> CabinetForecast:
    """Return the chances of all cabinets, averaged over the opportunity's draws.

    Parameters
    ----------
    opportunity
        A contender without seats in a draw is in none of that draw's cabinets.
    weights
        The vintage to use.

    References
    ----------
    Martin and Stevenson (2001, 2010); the manual's page on the forecast has the equations.

    Examples
    --------
    >>> import formateur as fm
    >>> from formateur.forecasting.weights import weights_on
    >>> situation = fm.load("Germany").on("2025-02-24")
    >>> opportunity = Opportunity.of(situation)
    >>> forecast = forecast_cabinets(opportunity, weights_on(situation.day))
    >>> members = opportunity.members[forecast.likeliest(1)[0]]
    >>> [party.id for party, is_in in zip(opportunity.contenders, members) if is_in]
    ['union', 'spd']
    """
    chances, minority = np.zeros((2, *opportunity.members.shape))
    for draws, seated in _batches(opportunity.shares):
        batch = opportunity.restrict(draws, seated)
        odds = pledged_odds(batch, weights)
        if opportunity.is_present_chamber:
            odds = follow_talks(batch, odds[0] / odds.sum(), weights)[None]
        scale = 1 / odds.sum(axis=(1, 2))[:, None]
        cells = np.ix_(batch.members @ (1 << seated) - 1, seated)
        chances[cells] += np.einsum("dc,dcl->cl", scale, odds)
        minority[cells] += np.einsum("dc,dcl->cl", scale * (cabinet_shares(batch) < HALF), odds)
    total = chances.sum()
    return CabinetForecast(opportunity, chances / total, minority / total)


def opportunity_after(election: ElectionForecast, situation: Situation) -> Opportunity:
    """Return the opportunity after an election to come, with its simulated results as the draws.

    The contenders are the parties that win seats in any of them, at most `MAX_PARTIES`.
    """
    order = np.argsort(-election.seats.mean(axis=0), kind="stable")
    seated = order[election.wins_seats[order] > 0][:MAX_PARTIES]
    parties = [election.parties[index] for index in seated]
    draws = max(CELL_BUDGET // (2 ** len(seated) * len(seated)), MIN_DRAWS)
    shares = election.seats[:draws, seated] / election.members
    return Opportunity.after_election(situation, parties, shares)


def _batches(shares: Floats) -> Iterator[tuple[NDArray[np.intp], NDArray[np.intp]]]:
    """Yield the indices of draws in which the same contenders have seats, and of those."""
    patterns = (shares > 0) @ (1 << np.arange(shares.shape[1]))
    for pattern in np.unique(patterns[patterns > 0]):
        draws = np.flatnonzero(patterns == pattern)
        seated = np.flatnonzero(shares[draws[0]])
        size = max(MAX_CELLS // (2 ** len(seated) * len(seated)), 1)
        for start in range(0, len(draws), size):
            yield draws[start : start + size], seated
