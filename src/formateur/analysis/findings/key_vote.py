"""The hardest vote of an analysis, with the facts about it that several findings share."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cached_property

from formateur.analysis.counts.counting import VoteCount
from formateur.analysis.counts.positions import (
    MemberPosition,
    Position,
    grounds_of,
    parties_in,
    seats_in,
    whole_parties_in,
)
from formateur.analysis.election import ElectionOutlook
from formateur.analysis.findings.finding import (
    RECENT_DAYS,
    STALE_DAYS,
    Finding,
    Parties,
    statements_of,
)
from formateur.analysis.findings.pledge_strength import weakness_of
from formateur.analysis.goals.candidates import Candidate, named_person, party_of
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.later_ballots import analyze_later_ballot
from formateur.analysis.program.solver import Solver
from formateur.analysis.queries import next_election
from formateur.analysis.results import Analysis, refusals_to_rely
from formateur.analysis.stability import leading_parties
from formateur.analysis.vote_arithmetic import RuleKind, candidate_at_vote, rule_kind
from formateur.analysis.whip import WhipCount
from formateur.constitution.consequences import VotePurpose, purpose_of
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.voting.tally import Action

ABSENT = frozenset({Action.STAYS_AWAY, Action.NO_SUPPORT})
WILLING = (Position.FOR, Position.ABSTAINS)


class LaterBallot(Finding):
    """A candidate who lacks votes now wins the ``ordinal``-th ballot, if every pledge is kept.

    It ``is_doubtful`` if that rests on a report of low confidence, and ``is_promised`` if those who
    are ``tolerating`` have said so themselves, without conditions.
    """

    candidate: str
    ordinal: int
    votes_for: int
    votes_against: int
    tolerating: Parties
    is_doubtful: bool
    is_promised: bool


@dataclass(frozen=True)
class KeyVote:
    """The vote on which a goal turns: who stands, on which day, and who is on which side."""

    analysis: Analysis

    @property
    def situation(self) -> Situation:
        """The situation that is analysed."""
        return self.analysis.situation

    @property
    def count(self) -> VoteCount:
        """Its count of pledges."""
        return self.analysis.count

    @cached_property
    def whip(self) -> WhipCount:
        """Its tally and threshold, as every answer shows them."""
        return WhipCount.of(self.analysis)

    @property
    def step(self) -> str:
        """The step or motion that is voted on."""
        return self.analysis.vote.step

    @property
    def rule(self) -> RuleKind:
        """How it is decided."""
        return rule_kind(self.count)

    @property
    def purpose(self) -> VotePurpose:
        """What it is about."""
        return purpose_of(self.situation.procedure, self.step)

    @cached_property
    def day(self) -> date | None:
        """The day for which it is called."""
        called = called_vote(self.situation)
        return called.day if called and called.step == self.step else None

    @property
    def is_censure_called(self) -> bool:
        """True for a motion against the government that has its day."""
        return self.purpose == "censure" and self.day is not None

    # --- who stands -------------------------------------------------------------------------------

    @property
    def candidate(self) -> Candidate | None:
        """The candidate whom it is about, if any."""
        return candidate_at_vote(self.analysis, self.count)

    @property
    def person(self) -> str | None:
        """The candidate's id, if the record has their name."""
        return named_person(self.situation, self.candidate)

    @property
    def party(self) -> str | None:
        """The candidate's party."""
        return party_of(self.situation, self.candidate)

    @cached_property
    def election(self) -> ElectionOutlook | None:
        """The prospects of all candidates, if it is a choice between people."""
        return next_election(self.situation) if self.analysis.question.is_sitting else None

    @property
    def is_stale(self) -> bool:
        """True if most of the support was pledged more than a year ago."""
        limit = self.situation.day - timedelta(days=STALE_DAYS)
        stated = [position for position in self.backers if position.grounds]
        old = [position for position in stated if last_stated([position]) < limit]
        return 2 * seats_in(old) > seats_in(self.backers)

    @property
    def is_minor(self) -> bool:
        """True if one of several candidates has under a third of the votes needed."""
        contest = self.analysis.question.contest
        if contest is None or not contest.rivals or self.analysis.is_secured:
            return False
        return self.whip.is_long_shot

    @property
    def has_contender(self) -> bool:
        """True if the candidate is named, and has support that is neither stale nor minor."""
        return self.person is not None and not (self.is_stale or self.is_minor)

    @property
    def is_disowned(self) -> bool:
        """True if the candidate's own party is against them, and no vote on them is called."""
        against = whole_parties_in(self.count.positions_of(Position.AGAINST))
        return self.day is None and self.party in against

    @cached_property
    def won_ballot(self) -> RecordedBallot | None:
        """The latest ballot, if the candidate won it with more votes than are pledged now.

        A ballot has totals and no parties, so it is in no row of the count.
        """
        situation = self.situation
        if not (situation.ballots and self.person) or not situation.awaits_government:
            return None
        ballot = situation.ballots[-1]
        if ballot.recorded != "passed" or self.person != (ballot.elected or ballot.candidate):
            return None
        if ballot.day < (situation.state.formation_start or date.min) or self.outlook != "open":
            return None
        is_same_chamber = ballot.composition.chamber == self.count.composition.chamber
        if not (is_same_chamber and self.analysis.vote.leads):
            return None
        votes = votes_won(ballot, self.person)
        if votes is None:  # then any pledge by an ally says more
            return None if self.has_allies else ballot
        return ballot if votes > self.whip.tally.with_partners else None

    @cached_property
    def fuller_ballot(self) -> RecordedBallot | None:
        """The ballot on the candidate that has just shown more than the pledges, won or lost.

        On 2 March 2016, 219 voted against Sánchez, of whom only 194 are on record with a refusal.
        A count would show the others as undecided. It counts again once it has a new backer.
        """
        situation = self.situation
        if self.won_ballot:  # once the next vote has its day, the count is of that
            return None if self.day else self.won_ballot
        if not (situation.ballots and self.person) or self.analysis.is_secured:
            return None
        ballot, tally = situation.ballots[-1], self.whip.tally
        votes = votes_won(ballot, self.person) if ballot.has_candidate(self.person) else None
        is_recent = (situation.day - ballot.day).days <= RECENT_DAYS
        if votes is None or ballot.step != self.step or ballot.annulled or not is_recent:
            return None
        against = (ballot.tally.against.used if ballot.tally.against else None) or 0
        placed = seats_in(self.count.positions) - self.count.seats(Position.UNDECLARED)
        is_fuller = votes > tally.with_partners or (
            votes == tally.pledged and votes + against > placed
        )
        return ballot if is_fuller and self.rule != "quorum" else None

    # --- who is on which side ---------------------------------------------------------------------

    @property
    def backers(self) -> list[MemberPosition]:
        """Those who have promised their vote."""
        return self.count.positions_of(Position.FOR)

    @property
    def boycotting(self) -> list[MemberPosition]:
        """Those who cannot attend without breaking a commitment."""
        return [position for position in self.count.positions if position.allowed <= ABSENT]

    @property
    def undeclared_parties(self) -> Parties:
        """The parties that have not declared; no independents."""
        return whole_parties_in(self.count.positions_of(Position.UNDECLARED))

    @cached_property
    def indispensable(self) -> Parties:
        """The groups, independents too, that are free to choose and without which it fails."""
        count = self.count
        free = {position.party for position in count.positions if position.is_free}
        open_ = [item for item in count.positions if item.is_free and item.kind not in WILLING]
        return tuple(
            party for party in parties_in(open_) if not count.passes_if(free - {party}, Action.FOR)
        )

    @property
    def wins_if_silent_abstain(self) -> bool:
        """True if the pledges are enough unless those without a position vote against."""
        silent = parties_in(self.count.positions_of(Position.UNDECLARED))
        return self.count.passes_if(silent, Action.ABSTAINS)

    @property
    def own_parties(self) -> Parties:
        """The candidate's party and its sister party, as far as they back the candidate."""
        return leading_parties(self.situation, self.candidate, self.backers)

    @property
    def turns_on_partners(self) -> bool:
        """True if pledges leave it open, and the total with partners is the best figure known."""
        return self.outlook == "open" and bool(self.whip.partners) and self.won_ballot is None

    @property
    def has_allies(self) -> bool:
        """True if another party than their own backs the candidate, or is a partner in talks."""
        parties = parties_in(self.backers + self.whip.partners)
        return not set(parties) <= set(self.own_parties)

    @cached_property
    def presumed_allies(self) -> list[MemberPosition]:
        """The allies who secure the vote only by our inference, not by anything they said."""
        if not self.analysis.is_secured:
            return []
        parties = {*self.situation.parties_of(self.analysis.inferred_authors)} - {*self.own_parties}
        return [item for item in self.count.positions_of(*WILLING) if item.party in parties]

    @property
    def has_positions(self) -> bool:
        """True if anybody has a position that a bar could show."""
        is_declared = self.count.seats(Position.UNDECLARED) < self.count.composition.whole.seated
        return is_declared or bool(grounds_of(self.count.positions))

    @property
    def is_between_sittings(self) -> bool:
        """True if it turns on attendance, but no sitting is called and nobody boycotts one."""
        is_open = self.rule == "quorum" and self.outlook == "open"
        return is_open and self.day is None and not self.boycotting

    # --- how it ends ------------------------------------------------------------------------------

    @property
    def outlook(self) -> str:
        """``secured``, ``blocked`` or ``open``."""
        if self.analysis.is_secured:
            return "secured"
        return "blocked" if self.analysis.is_blocked else "open"

    @property
    def relies_on_plurality(self) -> bool:
        """True if most votes win, and the candidate's backers are no majority."""
        return self.rule == "plurality" and seats_in(self.backers) < self.count.composition.majority

    @property
    def winner(self) -> str | None:
        """Who wins if every pledge is kept; None if that is open."""
        is_won = self.analysis.is_secured and not self.analysis.is_winner_undecided
        return self.person if is_won and self.has_contender else None

    @cached_property
    def later_win(self) -> LaterBallot | None:
        """The later ballot at which the candidate's pledges are enough, if there is one."""
        later = analyze_later_ballot(self.analysis)
        if later is None or self.person is None or not later.analysis.is_secured:
            return None
        count = later.analysis.count
        neutral = count.positions_of(Position.ABSTAINS, Position.BOYCOTTS)
        if count.passes_if(parties_in(neutral), Action.NO_SUPPORT):
            neutral = []
        evidence = statements_of([*count.positions_of(Position.FOR), *neutral])
        return LaterBallot(
            self.person,
            later.ordinal,
            votes_for=count.seats(Position.FOR),
            votes_against=count.seats(Position.AGAINST, Position.UNDECLARED),
            tolerating=parties_in(neutral),
            is_doubtful=any(entry.event.confidence == "low" for entry in evidence),
            is_promised=not any(weakness_of(item, self.situation) for item in neutral),
            evidence=evidence,
        )

    @property
    def is_safe(self) -> bool:
        """True if pledges win an open ballot, so that what failure would bring does not matter."""
        if self.later_win:
            return not self.later_win.is_doubtful
        return self.analysis.is_secured and not self.analysis.is_secret and self.rule != "quorum"

    @property
    def is_settled(self) -> bool:
        """True if no more votes matter: it is won, or a motion against it has the votes."""
        return self.analysis.is_secured or (self.is_censure_called and self.analysis.is_blocked)


def votes_won(ballot: RecordedBallot, person: str | None) -> int | None:
    """Return the votes for ``person`` at ``ballot``; None if they are not on record."""
    figure = ballot.tally.votes.get(person or "") or ballot.tally.in_favour
    return figure.used if figure else None


def last_stated(positions: Iterable[MemberPosition]) -> date:
    """Return the day of the latest statement behind some positions."""
    return max(entry.day for entry in statements_of(positions))


def has_statements(analysis: Analysis) -> bool:
    """True if any commitment that bears on the goal is on record, not merely implied."""
    question = analysis.question
    commitments = (*question.commitments, *question.sitting_promises)
    return any(commitment.id in analysis.situation.commitments for commitment in commitments)


def has_refusals(analysis: Analysis) -> bool:
    """True if a commitment on record rules out anything that could reach the goal."""
    restricting = Solver.of(analysis.question).model.broken
    for key in restricting.keys() & analysis.situation.commitments.keys():
        if analysis.situation.commitments[key].commitment.kind not in ("together", "backs"):
            return True
    return bool(refusals_to_rely(analysis.question))
