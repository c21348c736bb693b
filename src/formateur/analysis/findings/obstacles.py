"""Findings on what a vote turns on. The tables at the end give the order in which they count.

The state of the vote picks a table, and its first finder that finds something wins. Iraq's vote
turns on a quorum, and Feijóo's in Spain on missing votes:

>>> import formateur as fm
>>> iraq = fm.load("Iraq").on("2022-02-06")
>>> spain = fm.load("Spain").on("2023-09-26")
>>> [find_obstacle(fm.assess(day).vote).kind for day in (iraq, spain)]
['boycott', 'opponents']
"""

from collections.abc import Callable, Iterable
from datetime import date

from formateur.analysis.counts.counting import single_parties
from formateur.analysis.counts.positions import Position, grounds_of, parties_in, seats_in
from formateur.analysis.findings.finding import (
    STALE_DAYS,
    Finding,
    Parties,
    authors_of,
    events_of,
    first_found,
    on_record,
    statements_of,
)
from formateur.analysis.findings.key_vote import WILLING, KeyVote, last_stated
from formateur.analysis.vote_arithmetic import threshold_group
from formateur.record.derived.bargaining import RoundStatus
from formateur.record.derived.party_sizes import merge_blocs
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.voting.tally import Action

MAX_PIVOTS = 2
GROUP_SHARE = 3  # a third of a group is enough to withhold its consent

# --- groups and quorums ---------------------------------------------------------------------------


class GroupVeto(Finding):
    """Some parties deny the votes that are ``required`` within a group of members."""

    group: str
    parties: Parties
    required: int


def find_group_veto(vote: KeyVote) -> GroupVeto | None:
    """Return who withholds the consent of a group, such as the unionists."""
    count = vote.count
    opposed = count.positions_of(Position.AGAINST, Position.BOYCOTTS)
    for threshold in count.thresholds:
        group = threshold_group(threshold, count.composition)
        if group is None or threshold.margin >= 0:
            continue
        refusing = [item for item in opposed if item.members.is_counted(count.vote, group)]
        if GROUP_SHARE * seats_in(refusing) > count.composition.groups[group].members:
            evidence = statements_of(refusing)
            return GroupVeto(group, parties_in(refusing), threshold.required, evidence=evidence)
    return None


class Boycott(Finding):
    """Some parties stay away, as its ``authors`` (parties or blocs) have announced.

    ``shortfall`` is how many the ``quorum`` lacks if all others come; below 1, it can be met.
    It ``threatens_quorum`` with half of the absences that would deny it. ``denied_on`` is the day
    of the last sitting, if that lacked its quorum while some of them stayed away.
    """

    parties: Parties
    authors: Parties
    seats: int
    quorum: int
    shortfall: int
    threatens_quorum: bool
    denied_on: date | None = None


def find_boycott(vote: KeyVote) -> Boycott | None:
    """Return the boycott of a vote that turns on its quorum."""
    absent, quorum = vote.boycotting, vote.count.decisive
    if not absent or quorum is None or vote.rule != "quorum":
        return None
    return Boycott(
        parties_in(absent),
        authors_of(grounds_of(absent)) or parties_in(absent),
        seats_in(absent),
        quorum.required,
        shortfall=quorum.missing,
        threatens_quorum=2 * seats_in(absent) >= vote.whip.threshold.blocking,
        denied_on=_last_denial(vote),
        evidence=statements_of(absent),
    )


def _last_denial(vote: KeyVote) -> date | None:
    situation = vote.situation
    last = situation.ballots[-1] if situation.ballots else None
    if last is None or (last.step, last.recorded) != (vote.step, "no_quorum"):
        return None
    absent = situation.parties_of(getattr(last.entry.what, "stayed_away", ()))
    return last.day if set(absent).issuperset(parties_in(vote.boycotting)) else None


class OldBoycott(Finding):
    """A boycott was last announced or seen over a year ago."""

    parties: Parties
    last_seen: date
    was_sitting: bool


def find_old_boycott(vote: KeyVote) -> OldBoycott | None:
    """Return a boycott that is too old to count on."""
    situation, evidence = vote.situation, statements_of(vote.boycotting)
    if not evidence:
        return None
    lost = [ballot.day for ballot in situation.ballots if ballot.recorded == "no_quorum"]
    last = max([last_stated(vote.boycotting), *lost])
    if (situation.day - last).days <= STALE_DAYS:
        return None
    return OldBoycott(parties_in(vote.boycotting), last, last in lost, evidence=evidence)


# --- what a secured vote rests on -----------------------------------------------------------------


class PresumedSupport(Finding):
    """It is secured only with parties whose support is inferred."""

    parties: Parties


def _find_presumed_support(vote: KeyVote) -> PresumedSupport | None:
    return PresumedSupport(parties_in(vote.presumed_allies)) if vote.presumed_allies else None


class SecretBallot(Finding):
    """So many ``defections`` would lose a ballot in which nobody can see them."""

    defections: int


def _find_secret_ballot(vote: KeyVote) -> SecretBallot | None:
    threshold = vote.count.decisive
    if threshold and vote.analysis.is_secret and vote.rule == "absolute":
        return SecretBallot(threshold.margin + 1)
    return None


class NeededAllies(Finding):
    """It is lost without the votes, or the abstention, of any one of some parties."""

    parties: Parties
    by_abstaining: bool = False


def _find_needed_allies(vote: KeyVote) -> NeededAllies | None:
    for kind in (Position.ABSTAINS, Position.FOR):
        needed = vote.count.needed_among(vote.count.positions_of(kind))
        needed = [position for position in needed if position.party not in vote.own_parties]
        if needed:
            evidence = statements_of(needed)
            return NeededAllies(parties_in(needed), kind is Position.ABSTAINS, evidence=evidence)
    return None


# --- a motion of no confidence --------------------------------------------------------------------


class MotionNeeds(Finding):
    """The motion cannot pass without each of some undeclared parties."""

    parties: Parties


def _find_motion_needs(vote: KeyVote) -> MotionNeeds | None:
    if vote.analysis.is_blocked:
        return None
    silent = vote.undeclared_parties + parties_in(vote.whip.rows.get("presumed", ()))
    groups = vote.count.smallest_groups(silent, Action.STAYS_AWAY, passes=True)
    needed = single_parties(groups)
    return MotionNeeds(needed) if needed else None


class MotionBackers(Finding):
    """Some parties have said that they will vote the government out."""

    parties: Parties


def _find_motion_backers(vote: KeyVote) -> MotionBackers | None:
    stated = [position for position in vote.whip.opponents if position.grounds]
    return MotionBackers(parties_in(stated), evidence=statements_of(stated)) if stated else None


# --- a candidate who lacks votes ------------------------------------------------------------------


class Veto(Finding):
    """Some ``allies`` refuse to rely on ``parties`` that would vote in favour, or abstain."""

    allies: Parties
    parties: Parties
    is_backing: bool


def find_veto(vote: KeyVote) -> Veto | None:
    """Return the allies' refusal of support that is on offer."""
    vetoes = on_record(vote.situation, vote.analysis.vetoes)
    if not vetoes:
        return None
    shunned = _targeted_parties(vetoes, vote.situation)
    willing = [item for item in vote.count.positions_of(*WILLING) if item.party in shunned]
    return Veto(
        authors_of(vetoes),
        parties_in(willing),
        is_backing=all(position.kind is Position.FOR for position in willing),
        evidence=(*events_of(vetoes), *statements_of(willing)),
    )


def _targeted_parties(commitments: Iterable[ActiveCommitment], situation: Situation) -> set[str]:
    targets = (name for active in commitments for name in active.commitment.targets)
    return {*situation.parties_of(targets)}


class PartnerTalks(Finding):
    """The candidate's party is in talks with ``parties`` that would bring it to ``seats``."""

    parties: Parties
    seats: int
    has_majority: bool
    has_deal: bool


def _find_partner_talks(vote: KeyVote) -> PartnerTalks | None:
    whip, majority = vote.whip, vote.count.composition.majority
    if whip.talks is None or whip.talks.status is RoundStatus.PAUSED or not whip.negotiating:
        return None
    seats = whip.tally.pledged + seats_in(whip.negotiating)
    if vote.rule == "negative" and vote.day and seats < majority:
        return None  # at that vote only those against count
    parties, evidence = parties_in(whip.negotiating), (whip.talks.entry,)
    return PartnerTalks(parties, seats, seats >= majority, whip.talks.has_deal, evidence=evidence)


class ConditionalOpposition(Finding):
    """A party decides the vote, and opposes only on the conditions of a ``commitment``."""

    party: str
    commitment: str


def _find_conditional_opposition(vote: KeyVote) -> ConditionalOpposition | None:
    for position in sorted(vote.whip.opponents, key=lambda position: -position.seats):
        if position.is_conditional and vote.count.passes_if([position.party], Action.ABSTAINS):
            commitment, evidence = position.grounds[0].commitment, statements_of([position])
            return ConditionalOpposition(position.party, commitment.id, evidence=evidence)
    return None


class PivotalParty(Finding):
    """It fails without one or two undeclared parties, which may be enough ``by_abstaining``."""

    parties: Parties
    by_abstaining: bool


def find_pivot(vote: KeyVote) -> Finding | None:
    """Return the groups that decide a count, if they are few and have nothing on record."""
    count, needed = vote.count, vote.indispensable
    silent = parties_in(count.positions_of(Position.UNDECLARED))
    if vote.analysis.is_blocked:  # the votes may still do, if it is by an ally's veto
        is_open = bool(count.shortfall) and vote.wins_if_silent_abstain
        return PivotalParty(silent, by_abstaining=True) if is_open else None
    if not 0 < len(merge_blocs(vote.situation, needed)) <= MAX_PIVOTS:
        return None
    if not set(needed) <= set(silent):
        return None
    stated = [position for position in vote.whip.opponents if position.grounds]
    if stated and not vote.has_allies:  # the others' refusal is the news, and not who is left
        return Opponents(parties_in(stated), evidence=statements_of(stated))
    return PivotalParty(needed, count.passes_if(needed, Action.ABSTAINS))


class UndeclaredParties(Finding):
    """Votes are missing, and no position is on record for ``parties`` with some ``seats``."""

    parties: Parties
    seats: int


def find_undeclared(vote: KeyVote) -> UndeclaredParties | None:
    """Return who has not declared, if their votes could win it."""
    undeclared = vote.count.positions_of(Position.UNDECLARED)
    undeclared = [position for position in undeclared if position not in vote.whip.partners]
    if vote.analysis.is_blocked or not (undeclared and grounds_of(vote.count.positions)):
        return None
    undeclared += vote.whip.rows.get("presumed", ())  # they have made no pledge either
    return UndeclaredParties(parties_in(undeclared), seats_in(undeclared))


def _find_missing_votes(vote: KeyVote) -> UndeclaredParties | None:
    """Return who has not declared, unless no vote is held that the candidate would have to win."""
    needs_no_votes = vote.analysis.vote.must_fail and vote.whip.threshold.kind != "negative"
    return None if needs_no_votes else find_undeclared(vote)


class Absence(Finding):
    """Nobody is against, but some parties take no part, which leaves too few votes."""

    parties: Parties


def _find_absence(vote: KeyVote) -> Absence | None:
    absent = vote.count.positions_of(Position.BOYCOTTS)
    if not absent or vote.count.is_within_reach or vote.count.positions_of(Position.AGAINST):
        return None
    return Absence(parties_in(absent), evidence=statements_of(absent))


class Opponents(Finding):
    """Some parties are against; if it ``is_withholding``, some only deny their votes."""

    parties: Parties
    is_withholding: bool = False


def _find_opponents(vote: KeyVote) -> Opponents | None:
    opposed, withholding = vote.whip.opponents, []
    if vote.analysis.is_blocked and vote.rule != "negative":  # then a vote withheld is one too few
        withholding = vote.whip.rows.get("withholds", [])
    if not (opposed or withholding):
        return None
    evidence = statements_of(opposed + withholding)
    return Opponents(parties_in(opposed + withholding), bool(withholding), evidence=evidence)


class FrontRunners(Finding):
    """The strongest candidate and their strongest rival, with the parties behind each."""

    candidate: str | None
    parties: Parties
    rival: str | None = None
    rival_parties: Parties = ()


def _find_front_runners(vote: KeyVote) -> FrontRunners | None:
    if vote.election is None or not vote.election.ballots:
        return None
    strongest = sorted(vote.election.ballots[0], key=lambda prospect: -prospect.min_votes)[:2]
    backed = [KeyVote(prospect.analysis) for prospect in strongest if prospect.min_votes]
    match [runner for runner in backed if runner.person and not runner.is_stale]:
        case [first, second]:
            return FrontRunners(
                first.person,
                parties_in(first.backers),
                second.person,
                parties_in(second.backers),
                evidence=statements_of([*first.backers, *second.backers]),
            )
        case [only] if vote.rule == "quorum":
            evidence = statements_of(only.backers)
            return FrontRunners(only.person, parties_in(only.backers), evidence=evidence)
    return None


# --- which of them counts: the first that is found ------------------------------------------------

VoteFinders = tuple[Callable[[KeyVote], Finding | None], ...]
QUORUM_FINDERS: VoteFinders = (find_old_boycott, find_boycott)
SECURED_FINDERS: VoteFinders = (_find_presumed_support, _find_secret_ballot, _find_needed_allies)
CENSURE_FINDERS: VoteFinders = (_find_motion_needs, _find_motion_backers)
SHORTFALL_FINDERS: VoteFinders = (
    lambda vote: vote.later_win,
    find_veto,
    _find_partner_talks,
    _find_conditional_opposition,
    find_pivot,
    _find_missing_votes,
    _find_absence,
    _find_opponents,
)


def find_obstacle(vote: KeyVote) -> Finding | None:
    """Return the one obstacle to a vote or, if it is secured, what it rests on."""
    if vote.fuller_ballot and not vote.won_ballot:
        return vote.later_win
    return first_found((find_group_veto, *_finders_for(vote), _find_front_runners), vote)


def _finders_for(vote: KeyVote) -> VoteFinders:
    if vote.rule == "quorum":
        return QUORUM_FINDERS
    if vote.analysis.is_secured:
        return SECURED_FINDERS if vote.person and vote.count.decisive else ()
    if vote.is_censure_called:
        return CENSURE_FINDERS
    return SHORTFALL_FINDERS if vote.has_contender else ()
