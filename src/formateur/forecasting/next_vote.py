"""The chance of a vote that is called within a week, from the exact count of its positions.

Each undeclared party helps or not by the toss of a coin, and independents split evenly. Nothing is
fitted: weighing parties by their distance from the candidate scored no better.
"""

from bisect import bisect
from collections import Counter
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property

import numpy as np

from formateur.analysis.assessment import assess
from formateur.analysis.counts.counting import VoteCount
from formateur.analysis.findings.key_vote import KeyVote
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.queries import analyze
from formateur.constitution.consequences import is_formality
from formateur.forecasting.cabinets import CabinetForecast
from formateur.forecasting.precedents import Floats
from formateur.forecasting.record_features import formateur
from formateur.record.situation import Situation
from formateur.voting.tally import Action

HORIZON = timedelta(days=7)  # the longest time before a vote at which this was scored
SURPRISE = 0.02  # the chance that a vote goes against what is pledged
LIMITS = (0.1, 0.9)  # of any other chance; set after a first run of the backtest
VOTE_BANDS = ("very_unlikely", "unlikely", "even", "likely", "very_likely")
BAND_EDGES = (0.09, 0.35, 0.65, 0.91)
TOSSES = 4000


@dataclass(frozen=True)
class NextVote:
    """A vote that is called, and its chance if it is held.

    Examples
    --------
    >>> import formateur as fm
    >>> vote = NextVote.of(fm.load("Iraq").on("2022-02-06"))
    >>> str(vote.day), vote.band
    ('2022-02-07', 'very_unlikely')
    """

    key: KeyVote
    day: date

    @classmethod
    def of(cls, situation: Situation) -> NextVote | None:
        """Return the vote of the next seven days; None if none is called, or it has no count."""
        called, today = called_vote(situation), situation.requested_day or situation.day
        if called is None or not today <= called.day <= today + HORIZON:
            return None
        analysis = analyze(situation, "sitting")  # for any candidate, not only the front runner
        return cls(KeyVote(analysis), called.day) if analysis else None

    @property
    def is_on_government(self) -> bool:
        """True for a vote that makes or topples a government."""
        return self.key.analysis.vote.leads or self.key.purpose in ("censure", "confidence")

    @property
    def must_fail(self) -> bool:
        """True for a motion or a vote of rejection, which the government survives if it fails."""
        step = self.key.situation.procedure.steps.get(self.key.step)
        return self.key.analysis.vote.must_fail or (
            step is not None and step.votes_on == "rejection"
        )

    @property
    def winning_party(self) -> str | None:
        """The party of whoever has the pledges to win the government at this vote, if any."""
        key, is_formateur = self.key, self.key.person == formateur(self.key.situation)
        return key.party if self.is_on_government and key.winner and is_formateur else None

    @property
    def is_routine(self) -> bool:
        """True for a formality, such as a speaker's election, that the day is not about."""
        situation, main = self.key.situation, assess(self.key.situation).vote
        is_main = main is not None and main.step == self.key.step
        return is_formality(situation.procedure, self.key.step) and not is_main

    @property
    def is_open(self) -> bool:
        """True if the undeclared decide a vote on a government, where coins have shown no skill."""
        return self.is_on_government and self.key.outlook == "open"

    @property
    def deciders(self) -> tuple[str, ...]:
        """The parties whose help is neither promised nor ruled out, the largest first."""
        count, seats = self.key.count, Counter[str]()
        for position, swings in zip(count.positions, _swings(count)[1].T, strict=True):
            seats[position.party] += position.seats * bool(swings.any())
        return tuple(party for party, number in seats.most_common() if number)

    @cached_property
    def success(self) -> float:
        """The chance that somebody is elected, or that the government wins or survives."""
        if self.key.outlook != "open":
            return SURPRISE if self.key.outlook == "blocked" else 1 - SURPRISE
        return 1 / 2 if self.is_open else float(np.clip(chance_by_coins(self.key.count), *LIMITS))

    @property
    def chance(self) -> float:
        """The chance that it passes; for a motion against the government, that it is carried."""
        return 1 - self.success if self.must_fail else self.success

    @property
    def band(self) -> str:
        """One of `VOTE_BANDS`, or ``open``. Only pledges put a vote into an outer band."""
        return "open" if self.is_open else VOTE_BANDS[bisect(BAND_EDGES, self.chance)]


def given_next_vote(forecast: CabinetForecast, vote: NextVote | None) -> CabinetForecast:
    """Return the chances of cabinets, allowing for a head who is pledged to win within the week.

    Such a cabinet has at least the parties that have agreed on it.
    """
    winners = forecast.opportunity.mask_of([vote.winning_party if vote else None])
    if not forecast.leads[winners].sum():
        return forecast
    opportunity = forecast.opportunity
    agreed = opportunity.mask_of(opportunity.situation.incoming.parties)
    won = forecast.given(np.outer(opportunity.members[:, agreed].all(axis=1), winners))
    return replace(
        forecast,
        chances=(1 - SURPRISE) * won.chances + SURPRISE * forecast.chances,
        minority_chances=(1 - SURPRISE) * won.minority_chances
        + SURPRISE * forecast.minority_chances,
    )


def chance_by_coins(count: VoteCount) -> float:
    """Return the share of tosses in which a ballot meets every quorum and majority."""
    shortfalls, swings = _swings(count)
    tosses = np.random.default_rng(0).integers(2, size=(len(count.positions), TOSSES))
    splits = np.array([item.members.is_individual and item.seats > 1 for item in count.positions])
    helping = np.where(splits[:, None], 1 / 2, tosses)
    return float((swings @ helping > shortfalls[:, None] - 1 / 2).all(axis=0).mean())


def _swings(count: VoteCount) -> tuple[Floats, Floats]:
    """Return what promises leave to each threshold, and what each position could add to it."""
    quorums = [item.required for item in count.thresholds if item.counts == "present"]
    # Only a declared boycott threatens an ordinary quorum.
    expected = {Action.ATTENDS} if max(quorums, default=0) <= count.composition.majority else set()
    places = {position.members: index for index, position in enumerate(count.positions)}
    shortfalls = np.array([float(item.requirement.lower_bound) for item in count.thresholds])
    swings = np.zeros((len(shortfalls), len(places)))
    for row, threshold in enumerate(count.thresholds):
        for position, weights in threshold.weights:
            sure = {Action.NO_SUPPORT, *position.promised, *(expected & position.allowed)}
            least = max(weights[action] for action in sure)
            most = max(weights[action] for action in sure | position.allowed)
            shortfalls[row] -= least * position.seats
            swings[row, places[position.members]] = (most - least) * position.seats
    return shortfalls, swings
