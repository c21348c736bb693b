"""A decision between elections, counted in each chamber that must agree.

A decision may have several *paths*. A Japanese bill passes with a majority of both houses, or with
two-thirds of the lower house (art. 59). Each path is counted by its hardest vote in each chamber:

>>> import formateur as fm
>>> bill = fm.assess(fm.load("Japan").on("2026-11-01"), "bill").decision
>>> [[vote.chamber for vote in hardest_votes(path)] for path in bill.paths]
[['house', 'upper'], ['house']]
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from formateur.analysis.counts.positions import MemberPosition, Position
from formateur.analysis.queries import analyze_paths, best_path
from formateur.analysis.results import Analysis
from formateur.analysis.whip import WhipCount
from formateur.constitution.decisions import Decision, DecisionKind, Path
from formateur.record.derived.completeness import has_uncounted_exit
from formateur.record.model.commitment_terms import Firmness
from formateur.record.model.fates import Gravity
from formateur.record.situation import Situation


@dataclass(frozen=True, eq=False)
class ChamberVote(WhipCount):
    """One vote on a path, counted for the side that wants to win it.

    That side is the government with whoever has promised to vote with it. Where the government is
    against, it is everybody who is free to vote in favour; where it has no position, it is the
    government's parties, should they want to.
    """

    @property
    def chamber(self) -> str:
        """The id of the chamber."""
        return self.count.composition.chamber

    @cached_property
    def unknown_chambers(self) -> list[str]:
        """The chamber, or those parts of a joint sitting, whose seats are not on record."""
        return self.analysis.situation.unknown_chambers(self.chamber)

    def is_on_side(self, position: MemberPosition) -> bool:
        """True if these members are counted with the side that wants to win the vote."""
        situation = self.analysis.situation
        government_side = self.vote.government_side
        if (
            position.kind is not Position.UNDECLARED
            or government_side == "for"
            or is_free_vote(self.analysis)
        ):
            return position.kind is Position.FOR
        parties = situation.parties[position.party].follows or [position.party]
        return government_side == "against" or all(map(situation.side_of, parties))

    @cached_property
    def seats(self) -> int:
        """The seats of the side."""
        return sum(position.seats for position in self.count.positions if self.is_on_side(position))

    @property
    def outside_parties(self) -> set[str]:
        """The parties with members who are not on the side; no independents."""
        outside = (position for position in self.count.positions if not self.is_on_side(position))
        return {position.party for position in outside if not position.members.is_individual}

    @property
    def shortfall(self) -> int:
        """How many more members the side must win over."""
        return max(self.threshold.needed - self.seats, 0)


def path_of(analysis: Analysis) -> Path:
    """Return the path to a decision that an analysis is about."""
    return analysis.question.path or Path()


def hardest_votes(analysis: Analysis) -> list[ChamberVote]:
    """Return the hardest vote of each chamber whose seats are known, in the order of the path."""
    hardest: dict[str, ChamberVote] = {}
    for vote in (ChamberVote(analysis, count) for count in analysis.counts):
        known = hardest.get(vote.chamber)
        if not vote.unknown_chambers and (
            known is None or vote.threshold.needed > known.threshold.needed
        ):
            hardest[vote.chamber] = vote
    return list(hardest.values())


def short_votes(analysis: Analysis) -> list[ChamberVote]:
    """Return the votes, one for each chamber, at which the side lacks members."""
    return [vote for vote in hardest_votes(analysis) if vote.shortfall]


def unknown_chambers(analysis: Analysis) -> list[str]:
    """Return the chambers on a path whose seats are not on record."""
    votes = (ChamberVote(analysis, count) for count in analysis.counts)
    return list(dict.fromkeys(chamber for vote in votes for chamber in vote.unknown_chambers))


def has_votes(analysis: Analysis) -> bool:
    """True if the side is known to have enough votes in every chamber."""
    return not unknown_chambers(analysis) and not short_votes(analysis)


@dataclass(frozen=True, eq=False)
class DecisionOutlook:
    """How a decision stands on each of its ``paths``, the ordinary one first."""

    decision: Decision
    paths: Sequence[Analysis]

    @classmethod
    def of(
        cls, situation: Situation, kind: DecisionKind, level: Firmness = Firmness.PLEDGE
    ) -> DecisionOutlook | None:
        """Analyse a kind of vote on a day; None if it cannot be counted (`why_not_counted`)."""
        decision = situation.procedure.decision(kind)
        if decision is None or why_not_counted(situation, kind):
            return None
        return cls(decision, analyze_paths(situation, kind, level=level))

    @cached_property
    def best(self) -> Analysis:
        """The path that comes nearest to success."""
        return best_path(self.paths) or self.paths[0]

    @property
    def votes(self) -> list[ChamberVote]:
        """The deciding vote of each chamber, even of one that the best path overrules."""
        votes = (*short_votes(self.paths[0]), *hardest_votes(self.best))
        by_chamber = {vote.count.composition.chamber: vote for vote in votes}
        return [
            by_chamber[key] for key in self.best.question.procedure.chambers if key in by_chamber
        ]

    @property
    def lacks_votes(self) -> bool:
        """True if votes are missing, and every chamber can be counted."""
        if is_free_vote(self.best):
            return False  # no side is there to be enlarged, so sums are left to `coalitions`
        return bool(short_votes(self.best)) and not unknown_chambers(self.best)

    @property
    def is_survival(self) -> bool:
        """True if all that is asked is whether the government stays."""
        return not any(path.passes for path in self.decision.paths)


def why_not_counted(situation: Situation, kind: DecisionKind) -> str | None:
    """Return why a vote cannot be counted on a day, such as ``no-seats``; None if it can."""
    decision, cabinet = situation.procedure.decision(kind), situation.government.cabinet
    if decision is None:
        return "no-rules"
    seats = situation.composition().parties
    is_caretaker = situation.awaits_government
    has_cabinet = cabinet.parties and not situation.has_suffered(Gravity.GONE)
    reasons = {
        "no-such-vote": not decision.paths,
        "dissolved": situation.state.dissolution or situation.abolition,
        "counting": situation.is_counting,
        "no-seats": not seats,
    }
    if kind != "dissolution":  # on which nobody is presumed to follow a government
        needs_office = kind in ("censure", "confidence")
        reasons["no-government"] = is_caretaker and (needs_office or not has_cabinet)
        reasons["no-cabinet"] = not any(map(situation.side_of, seats))
        reasons["uncounted-exit"] = has_uncounted_exit(situation)
    return next((reason for reason, applies in reasons.items() if applies), None)


def is_free_vote(analysis: Analysis) -> bool:
    """True if only pledges count, since the government is no side: on a dissolution."""
    return analysis.question.goal.decision == "dissolution"
