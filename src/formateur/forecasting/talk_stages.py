"""The second stage of the coalition model: how far talks have come, and who is to lead.

Suppose that seats and pledges give four parties 4 %, one cabinet among thousands, and that they
open formal talks. Multiplying so small a chance is not enough. So the cabinets are sorted into a
few classes, here "in formal talks" and the rest, and a logit shares the chance among the classes.
With a weight of 1/2 on the logarithm of the first chance, and of 3 on formal talks, the odds are
``sqrt(0.04) * exp(3)`` to ``sqrt(0.96)``, or 80 %. Within a class the proportions stay.
"""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from formateur.analysis.goals.candidates import party_of
from formateur.forecasting.features import utility
from formateur.forecasting.logit import softmax
from formateur.forecasting.opportunity import Bools, Opportunity
from formateur.forecasting.precedents import HALF, Floats
from formateur.forecasting.record_features import formateur, new_head
from formateur.forecasting.weights import Weights
from formateur.record.derived.bargaining import (
    RoundStatus,
    failed_candidates,
    rounds_of_talks,
    running_round,
)
from formateur.record.derived.party_sizes import electoral_alliances
from formateur.record.situation import Situation

STAGES: dict[str, str] = {
    RoundStatus.AGREED: "deal",
    RoundStatus.CONCLUDED: "deal",
    RoundStatus.FORMAL: "formal",
    RoundStatus.TALKING: "formal",
    RoundStatus.REMAINING: "early",
    RoundStatus.EXPLORATORY: "early",
    RoundStatus.PAUSED: "early",
    RoundStatus.PROPOSED: "proposed",
    RoundStatus.ENDED: "ended",
    RoundStatus.DROPPED: "ended",
}
FLOOR = 1e-3  # added to a chance before its logarithm is taken
TINY = 1e-30  # guards a division


@dataclass(frozen=True, eq=False)
class CabinetClasses:
    """The cabinets of an elected chamber, grouped by what the talks say of them.

    Attributes
    ----------
    index
        Of shape (cabinets,): the class of each row of `Opportunity.members`.
    chances, features
        Of shape (classes,): their chances before the talks count, and each feature by name.
    """

    index: NDArray[np.intp]
    chances: Floats
    features: dict[str, Floats]

    @classmethod
    def of(cls, opportunity: Opportunity, chances: Floats) -> CabinetClasses:
        """Group the cabinets, given the first stage's ``chances`` of shape (cabinets, leaders)."""
        stages, index = np.unique(cabinet_stages(opportunity), return_inverse=True)
        totals = np.bincount(index, chances.sum(axis=1)).astype(float)
        features = {stage: (stages == stage).astype(float) for stage in STAGES.values()}
        return cls(index, totals, {"log_chance": np.log(totals + FLOOR), **features})


def follow_talks(opportunity: Opportunity, chances: Floats, weights: Weights) -> Floats:
    """Return ``chances``, of shape (cabinets, leaders), once the talks and the mandate count."""
    classes = CabinetClasses.of(opportunity, chances)
    utilities = utility(classes.features.items(), weights["stages"])
    shares = softmax(utilities + classes.features["log_chance"])
    cabinets = chances.sum(axis=1) * (shares / (classes.chances + TINY))[classes.index]

    utilities = utility(claim_features(opportunity).items(), weights["claims"])
    claims = leader_shares(opportunity, chances) * np.exp(utilities)
    moved: Floats = claims * (cabinets / claims.sum(axis=1))[:, None]
    situation = opportunity.situation
    in_office = _parties_of(opportunity, situation.head_elect or new_head(situation))
    if moved[:, in_office].any():
        moved *= in_office
    moved /= moved.sum()
    return moved


def leader_shares(opportunity: Opportunity, chances: Floats) -> Floats:
    """Return each contender's share of each cabinet's ``chances``; for a named one, among those.

    So a leader who alone is named starts from 1, even if their party is not the largest.
    """
    named = _named_parties(opportunity)
    chances = (chances.astype(float) + TINY) * opportunity.members
    totals = np.where(named, (chances @ named)[:, None], chances.sum(axis=1, keepdims=True))
    shares: Floats = chances / (totals + TINY)
    return shares


def claim_features(opportunity: Opportunity) -> dict[str, Bools]:
    """Return what the record says of who is to lead; each broadcasts to (cabinets, leaders)."""
    situation = opportunity.situation
    is_renewed = (opportunity.members == opportunity.incumbents).all(axis=1, keepdims=True)
    return {
        "named": _named_parties(opportunity),
        "failed": _parties_of(opportunity, *failed_candidates(situation)),
        "head_of_same_cabinet": is_renewed & _parties_of(opportunity, situation.government.head),
    }


def named_leaders(situation: Situation) -> list[str]:
    """Return the ids of those who are to lead an agreed cabinet, or one in running talks."""
    if situation.incoming.under:
        return [situation.incoming.under]
    leaders = []
    for talks in rounds_of_talks(situation):
        if not talks.is_running:
            continue
        leader = talks.leader or situation.candidate_of(talks.parties)
        if leader is None and party_of(situation, formateur(situation)) in talks.parties:
            leader = formateur(situation)
        if leader:
            leaders.append(leader)
    return leaders


def _named_parties(opportunity: Opportunity) -> Bools:
    """Return the parties of the `named_leaders`; a cabinet that talks of going on has its head."""
    situation = opportunity.situation
    if leaders := named_leaders(situation):
        return _parties_of(opportunity, *leaders)
    talks = running_round(situation)
    if talks and (opportunity.mask_of(talks.parties) == opportunity.incumbents).all():
        return _parties_of(opportunity, situation.government.head)
    return opportunity.mask_of(())


def cabinet_stages(opportunity: Opportunity) -> NDArray[np.str_]:
    """Return for each cabinet the stage of its own talks: one of `STAGES`, or an empty text."""
    situation, members = opportunity.situation, opportunity.members
    options = []
    for talks in sorted(rounds_of_talks(situation), key=lambda talks: talks.progress):
        if talks.will_negotiate and not talks.has_deal:
            options.append((talks.parties, "formal"))
            continue
        # Any camp may claim power, as France's left did in 2024. That alone says nothing.
        if talks.is_running or opportunity.shares[0] @ opportunity.mask_of(talks.members) > HALF:
            options.append((talks.parties, STAGES[talks.status]))
    if situation.incoming.parties:
        options.append((situation.incoming.parties, "deal"))
    largest = opportunity.contenders[0].id
    has_won = largest in electoral_alliances(situation) and opportunity.shares[0, 0] > HALF
    if has_won and not options:
        options.append(((largest,), "deal"))  # it has won, and agreed before to govern together

    stages = np.full(len(members), "", "U10")
    for parties, stage in options:
        stages[(members == opportunity.mask_of(parties)).all(axis=1)] = stage
    return stages


def _parties_of(opportunity: Opportunity, *people: str | None) -> Bools:
    return opportunity.mask_of(party_of(opportunity.situation, person) for person in people)
