"""Findings on a decision between elections, such as a budget or a bill.

Suppose that a government lacks 10 votes, and that parties of 30, 8 and 6 seats are free. The first
is a swing party, which has them `Suppliers.alone`; the other two have them `Suppliers.together`. If
a governing party has ruled out relying on the first, that one is among the `ShunnedParties`.
"""

from collections.abc import Iterator

from formateur.analysis.counts.counting import single_parties
from formateur.analysis.counts.positions import Position
from formateur.analysis.decision_votes import (
    ChamberVote,
    DecisionOutlook,
    hardest_votes,
    has_votes,
    is_free_vote,
    path_of,
    short_votes,
    unknown_chambers,
)
from formateur.analysis.findings.finding import Finding, Parties, statements_of
from formateur.analysis.findings.government import (
    SecondChamber,
    UncountedChambers,
    depends_on_parliament,
)
from formateur.analysis.findings.key_vote import WILLING, KeyVote
from formateur.analysis.findings.obstacles import NeededAllies
from formateur.analysis.goals.question import majority_question
from formateur.analysis.results import refusals_to_rely
from formateur.analysis.stability import Stability, leading_parties
from formateur.record.derived.bargaining import recent_leavers
from formateur.record.situation import Situation
from formateur.voting.chamber import Composition
from formateur.voting.tally import Action


def find_decision_causes(outlook: DecisionOutlook) -> tuple[Finding, ...]:
    """Return how a decision stands, on whom it turns, and what else the government can do."""
    findings = (_find_count(outlook), *_find_obstacles(outlook), _find_other_path(outlook))
    return tuple(filter(None, findings))


class CensureCount(Finding):
    """Whether a government ``survives`` a motion, is ``exposed`` to it, or ``falls``.

    Its ``side`` has its ``seats`` and those who let it be; the ``others`` are free to vote it out.
    """

    outlook: str
    chamber: str
    seats: int
    side: int
    others: int
    against: int
    needed: int


class DecisionCount(Finding):
    """The seats of the side that wants a decision, in the chamber where it is hardest.

    ``outlook`` is ``has-votes``, ``short``, ``short-twice``, ``other-path``, ``neutral`` or,
    where only pledges count, ``free``.
    ``margins`` has the votes to spare in the chambers that matter; below 0, they are missing.
    """

    outlook: str
    chamber: str
    seats: int
    needed: int
    margins: tuple[tuple[str, int], ...]


def _find_count(outlook: DecisionOutlook) -> Finding:
    """Return how a decision stands."""
    best = outlook.best
    if not short_votes(best) and (unknown := unknown_chambers(best)):
        return UncountedChambers(tuple(unknown))
    vote = min(hardest_votes(best), key=lambda vote: vote.seats - vote.threshold.needed)
    if outlook.is_survival:
        return _find_censure_count(vote)
    kind, votes = _classify(outlook)
    margins = tuple((other.chamber, other.seats - other.threshold.needed) for other in votes)
    return DecisionCount(kind, vote.chamber, vote.seats, vote.threshold.needed, margins)


def _classify(outlook: DecisionOutlook) -> tuple[str, list[ChamberVote]]:
    if outlook.decision.government == "undeclared":
        return "free" if is_free_vote(outlook.best) else "neutral", outlook.votes
    if short := short_votes(outlook.best):
        return "short-twice" if len(short) > 1 else "short", short
    if path_of(outlook.best).name and (missed := short_votes(outlook.paths[0])):
        return "other-path", missed
    return "has-votes", outlook.votes


def _find_censure_count(vote: ChamberVote) -> CensureCount:
    outlook = "exposed" if vote.shortfall else "survives"
    return CensureCount(
        outlook if vote.count.is_within_reach else "falls",
        vote.chamber,
        vote.seats,
        side=vote.seats + vote.tally.abstaining + vote.tally.absent,
        others=vote.threshold.voters - vote.seats,
        against=vote.tally.against,
        needed=vote.threshold.blocking,
        evidence=statements_of(vote.opponents),
    )


class Suppliers(Finding):
    """Who has the missing ``votes``: any one party of ``alone``, or several of ``together``."""

    chamber: str
    votes: int
    alone: Parties
    together: Parties


class Rescuers(Finding):
    """Who could save the government: any one party of ``alone``, or several of ``together``."""

    alone: Parties
    together: Parties
    by_abstaining: bool


class NoSupplier(Finding):
    """The parties that are free lack the missing votes; independents may make up for that."""

    independents_suffice: bool


class ShunnedParties(Finding):
    """A party of the government has ruled out relying on these."""

    parties: Parties


class DefectorsNeeded(Finding):
    """The opposition needs votes from among some parties of the other side."""

    parties: Parties


def _find_obstacles(outlook: DecisionOutlook) -> Iterator[Finding]:
    """Yield who could supply the missing votes, or on whom the majority depends."""
    best, short = outlook.best, short_votes(outlook.best)
    match outlook.decision.government:
        case "for" if short:
            yield _find_suppliers(max(short, key=lambda vote: vote.shortfall))
            if best.shunned_parties:
                yield ShunnedParties(best.shunned_parties)
        case "for" if has_votes(best) and (partners := _needed_partners(hardest_votes(best)[0])):
            yield NeededAllies(partners)
        case "against":
            if parties := {party for vote in short for party in vote.outside_parties}:
                yield DefectorsNeeded(tuple(sorted(parties)))


def _needed_partners(vote: ChamberVote) -> Parties:
    """Return the partners without whom the vote could be lost; never the leader's own party."""
    situation, count = vote.analysis.situation, vote.count
    backing = [item for item in count.positions_of(*WILLING) if not item.members.is_individual]
    allies = [*count.seats_by_party(backing)]
    own = leading_parties(situation, situation.government.head, backing) or allies[:1]
    needed = count.seats_by_party(count.needed_among(backing))
    return tuple(party for party in needed if party not in own)


def _find_suppliers(vote: ChamberVote) -> Finding:
    count = vote.count
    bound = {position.party for position in count.positions if not position.is_free}
    free = vote.outside_parties - bound - {*vote.analysis.shunned_parties}
    groups = count.smallest_groups(free, Action.FOR, passes=True)
    if not groups:
        independents = {item.party for item in count.positions if item.members.is_individual}
        return NoSupplier(count.passes_if(free | independents - bound, Action.FOR))
    alone = single_parties(groups)
    # Which of the others would go together is not known, so all of them are named.
    together = tuple(sorted(free - {*alone}))
    if len(alone) > 1 or not count.passes_if(together, Action.FOR):
        together = ()
    if vote.analysis.question.votes[count.vote].must_fail:
        return Rescuers(
            alone, together, all(count.passes_if(group, Action.ABSTAINS) for group in groups)
        )
    return Suppliers(vote.chamber, vote.shortfall, alone, together)


def find_suppliers_by_seats(vote: KeyVote | None, stability: Stability | None) -> Suppliers | None:
    """Return each free party with the votes that a candidate, or else the government, lacks."""
    if vote:
        count = vote.count
        if vote.analysis.is_blocked or not (
            vote.person and count.shortfall and count.swing_parties
        ):
            return None
        return Suppliers(count.composition.chamber, count.shortfall, count.swing_parties, ())
    if stability is None or stability.has_majority or stability.situation.awaits_government:
        return None
    situation, missing = stability.situation, stability.majority - stability.supported
    refused = {*recent_leavers(situation), *refusals_to_rely(majority_question(situation))}
    alone = []
    for position in stability.count.positions:
        is_free = position.is_free and not (
            position.party in refused or position.members.is_individual
        )
        if is_free and position.seats >= missing and not situation.side_of(position.party):
            alone.append(position.party)
    return Suppliers(stability.composition.chamber, missing, tuple(alone), ()) if alone else None


class OtherPath(Finding):
    """The government could do without a vote, or has the votes ``only_for`` some matters.

    Or it lacks them here too, but fewer are ``needed``.
    """

    name: str | None
    only_for: str | None = None
    needed: int | None = None


def _find_other_path(outlook: DecisionOutlook) -> OtherPath | None:
    """Return what else a government can do that lacks the votes."""
    if has_votes(outlook.best):
        return None
    others = [analysis for analysis in outlook.paths if analysis is not outlook.best]
    for path in map(path_of, filter(has_votes, others)):
        if path.only_for:
            return OtherPath(path.name, path.only_for)
    for path in map(path_of, others):
        if not path.passes:
            return OtherPath(path.name)
    usual = {vote.chamber: vote.threshold.needed for vote in short_votes(outlook.best)}
    for analysis in others:
        path, votes = path_of(analysis), hardest_votes(analysis)
        if path.only_for or len(votes) != 1 or len(usual) != 1:
            continue
        if votes[0].threshold.needed < usual.get(votes[0].chamber, 0):
            return OtherPath(path.name, needed=votes[0].threshold.needed)
    return None


def find_upper_house_minority(situation: Situation) -> SecondChamber | None:
    """Return a second chamber that votes on bills, if the government lacks the votes there."""
    if situation.is_presidential or situation.awaits_government:
        return None  # a president's second chamber is told whatever its count
    upper = _upper_house(situation)
    if upper is None or not depends_on_parliament(situation):
        return None
    bill = DecisionOutlook.of(situation, "bill")
    if bill is None:
        return None
    for vote in short_votes(bill.paths[0]):
        # Where a house has groups of its own, the cabinet's parties do not tell their sides.
        is_inferred = any(item.is_inferred for item in vote.count.positions_of(Position.FOR))
        if vote.chamber == upper.chamber and vote.seats < upper.majority and not is_inferred:
            return SecondChamber(
                upper.chamber,
                vote.seats,
                upper.whole.members,
                has_majority=False,
                can_overrule=has_votes(bill.best),
            )
    return None


def _upper_house(situation: Situation) -> Composition | None:
    """Return the second chamber, if the government's parties sit in it as such."""
    names = [name for name, chamber in situation.procedure.chambers.items() if not chamber.joins]
    chambers = map(situation.chamber, names[1:])
    return next((house for house in chambers if any(map(situation.side_of, house.parties))), None)
