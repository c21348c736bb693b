"""The stability of a sitting government: its seats, and the parties on which it depends.

This is a view of the model's count for a motion of no confidence or, where there is none, for a
majority of the members.

Merz's 328 of 630 survive any motion while they hold together, but not without the SPD:

>>> import formateur as fm
>>> stability = assess_stability(fm.load("Germany").on("2025-06-01"))
>>> stability.supported, stability.survives, stability.pivotal_parties
(328, True, (('spd',),))
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from enum import StrEnum
from functools import cached_property

from formateur.analysis.counts.counting import VoteCount
from formateur.analysis.counts.positions import MemberPosition, Position, seats_in
from formateur.analysis.goals.candidates import Candidate, party_of
from formateur.analysis.goals.question import build_question, decision_questions, majority_question
from formateur.analysis.results import Analysis
from formateur.analysis.whip import WhipCount
from formateur.record.derived.completeness import is_count_current
from formateur.record.derived.party_sizes import UNLISTED
from formateur.record.model.fates import Fate
from formateur.record.situation import Situation
from formateur.record.state.chambers import UPPER
from formateur.voting.chamber import Composition
from formateur.voting.tally import Action

Group = tuple[str, ...]  # parties, the largest first


class CabinetType(StrEnum):
    """The type of a cabinet, by its support in the chamber."""

    MAJORITY = "majority"
    SUPPORTED = "supported minority"
    MINORITY = "minority"


@dataclass(frozen=True, eq=False)
class Stability:
    """The government's support in one chamber.

    ``motion`` is the key of the motion of no confidence that is counted; None if it is a majority
    of the members.
    """

    situation: Situation = field(repr=False)
    whip: WhipCount = field(repr=False)
    motion: str | None

    @property
    def count(self) -> VoteCount:
        """The positions on the government."""
        return self.whip.count

    @property
    def composition(self) -> Composition:
        """The chamber."""
        return self.count.composition

    @property
    def majority(self) -> int:
        """More than half of its members."""
        return self.composition.majority

    def side_of(self, position: MemberPosition) -> str | None:
        """Return ``cabinet`` or ``support`` for members who vote with the government as such."""
        return self.situation.side_of(position.party) if position.kind is Position.FOR else None

    @property
    def has_majority(self) -> bool:
        """True if it has a majority, counting outside support."""
        return self.supported >= self.majority

    @property
    def has_sitting_majority(self) -> bool:
        """True if it has more than half of the filled seats, counting outside support."""
        return 2 * self.supported > self.composition.whole.seated

    def outsiders(self, *kinds: Position) -> list[MemberPosition]:
        """Return those with some positions who are neither in the cabinet nor support it."""
        return [item for item in self.count.positions_of(*kinds) if not self.side_of(item)]

    @cached_property
    def cabinet(self) -> int:
        """The seats of the parties in the cabinet, without rebels."""
        return sum(
            position.seats
            for position in self.count.positions
            if self.side_of(position) == "cabinet"
        )

    @cached_property
    def supported(self) -> int:
        """The seats of the cabinet's parties and of those that support it, without rebels."""
        return sum(position.seats for position in self.count.positions if self.side_of(position))

    @cached_property
    def rebel_seats(self) -> int:
        """The seats of those in the government's parties who have said that they will desert it."""
        outside = self.outsiders(*Position)
        return sum(item.seats for item in outside if self.situation.side_of(item.party))

    @property
    def independents_outside(self) -> int:
        """The seats of the independents who are not on record as backing the government."""
        parties = self.situation.parties
        outside = self.outsiders(*Position)
        return seats_in(item for item in outside if parties[item.party].independents)

    @cached_property
    def unplaced(self) -> list[MemberPosition]:
        """The members who may be on either side, for all that the record knows."""
        unknown = self.situation.cabinet.unknown
        return [item for item in self.outsiders(Position.UNDECLARED) if item.party in unknown]

    @property
    def cabinet_type(self) -> CabinetType | None:
        """Whether the cabinet has a majority by itself, with outside support, or not at all.

        Without a cabinet of parties, as in the EU or under experts, its side counts as a whole.
        None if it turns on members whose side is not known.
        """
        if not self.has_majority:
            is_open = self.supported + seats_in(self.unplaced) >= self.majority
            return None if is_open else CabinetType.MINORITY
        if not self.situation.has_party_cabinet:
            return CabinetType.MAJORITY
        return CabinetType.MAJORITY if self.cabinet >= self.majority else CabinetType.SUPPORTED

    @property
    def known_type(self) -> CabinetType | None:
        """Its `cabinet_type`, unless the count is old and leaves that in doubt.

        It does if the majority turns on seats that are not listed, or has since lost a vote.
        """
        setback = self.situation.setback
        if is_count_current(self.situation):
            return self.cabinet_type
        if self.has_majority and setback and setback.fate is Fate.LOST_VOTE:
            return None
        unlisted = self.composition.parties.get(UNLISTED, 0)
        if self.supported < self.majority <= self.supported + unlisted:
            return None
        return self.cabinet_type

    @property
    def traits(self) -> tuple[str, ...] | None:
        """Its `known_type` as the ``type`` of every table, such as supported, minority.

        A surplus coalition has a majority without its smallest party.
        """
        situation, kind = self.situation, self.known_type
        if kind is None or not situation.cabinet.parties:
            return None
        if kind is CabinetType.MAJORITY and self.cabinet < self.majority:
            kind = CabinetType.SUPPORTED  # the tables go by its parties' seats, also under experts
        parties = organized_parties(situation, situation.cabinet.parties)
        if len(parties) < 2:
            return ("single-party",) * len(parties) + tuple(kind.split())
        smallest = min(filter(None, map(self.composition.seats_of, parties)), default=self.cabinet)
        if self.cabinet - smallest >= self.majority:
            return "surplus", "majority", "coalition"
        return *kind.split(), "coalition"

    @property
    def survives(self) -> bool:
        """True if it wins the vote while everybody keeps their position, whatever the others do."""
        return self.count.passes_if((), Action.FOR)

    @cached_property
    def senior_parties(self) -> Group:
        """The head's party with its sister party, or else the largest in the government."""
        situation = self.situation
        loyal = filter(self.side_of, self.count.positions)
        if own := leading_parties(situation, situation.government.head, loyal):
            return own
        cabinet = situation.parties_of(governing_parties(situation))
        return (max(cabinet, key=self.composition.seats_of),)

    @cached_property
    def pivotal_parties(self) -> tuple[Group, ...]:
        """The smallest groups of parties that decide its survival: single parties, or else pairs.

        If it survives, these are the partners whose defection defeats it, never the party of its
        head. Otherwise they are the parties outside whose absence saves it from a motion, or whose
        votes give it a majority. Independents never act as a group.
        """
        parties = {
            position.party
            for position in self.count.positions
            if not position.members.is_individual
        }
        helping = {
            position.party
            for position in self.count.positions
            if position.kind in (Position.FOR, Position.ABSTAINS)
        }
        if not self.survives:
            action = Action.STAYS_AWAY if self.motion else Action.FOR
            return self.count.smallest_groups(parties - helping, action, passes=True)
        partners = (parties & helping) - set(self.senior_parties)
        return self.count.smallest_groups(partners, Action.NO_SUPPORT, passes=False)


def organized_parties(situation: Situation, actors: Iterable[str]) -> list[str]:
    """Return the parties among some parties and blocs, without independents."""
    return [
        name for name in situation.parties_of(actors) if not situation.parties[name].independents
    ]


def governing_parties(situation: Situation) -> tuple[str, ...]:
    """Return the cabinet's parties; empty if they are not on record.

    An executive of no parties, such as the European Commission, has its head's party among its
    supporters, and they stand in for a cabinet.
    """
    cabinet = situation.government.cabinet
    party = situation.party_of(situation.government.head)
    return cabinet.parties or (cabinet.support if party in cabinet.support else ())


def assess_stability(situation: Situation, chamber: str | None = None) -> Stability | None:
    """Return the government's `Stability`; None if its parties or the seats are not on record.

    With a ``chamber``, it is judged by a majority of that chamber's members.

    Examples
    --------
    A minority of 53 in Denmark's chamber of 179:

    >>> import formateur as fm
    >>> stability = assess_stability(fm.load("denmark-1975").on("1975-12-31"))
    >>> stability.cabinet_type.value, stability.cabinet, stability.majority, stability.survives
    ('minority', 53, 90, False)
    """
    if situation.is_counting and chamber != UPPER:
        return None
    censure = None if chamber else build_question(situation, "censure")
    if censure and not censure.has_seats:
        censure = None
    question = censure or majority_question(situation, chamber)
    seated = question.compositions[0].parties
    if not seated.keys() & {*situation.parties_of(governing_parties(situation))}:
        return None
    motion = question.votes[0].step if censure else None
    analysis = Analysis.of(question)
    return Stability(situation, WhipCount(analysis, analysis.counts[0]), motion)


def second_chamber_stabilities(situation: Situation) -> list[Stability]:
    """Return the government's `Stability` in each second chamber that can bring it down."""
    censure = situation.procedure.decision("censure")
    if censure is None or all(len(path.survives) < 2 for path in censure.paths):
        return []
    found = []
    for question in decision_questions(situation, "censure")[:1]:
        analysis = Analysis.of(question)
        for count in analysis.counts:
            if count.composition.chamber != situation.composition().chamber:
                whip = WhipCount(analysis, count)
                found.append(Stability(situation, whip, whip.vote.step))
    return found


def leading_parties(
    situation: Situation, leader: Candidate | None, supporters: Iterable[MemberPosition]
) -> tuple[str, ...]:
    """Return a leader's party among their supporters, with a sister party in its joint group.

    If nobody else supports them, the sister is their one ally, so that the joint count is told.
    """
    party, backing = party_of(situation, leader), {position.party for position in supporters}
    for bloc in situation.blocs.values():
        if party in bloc.whole and len(bloc.whole) == 2 and {*bloc.whole} < backing:
            return tuple(bloc.whole)
    return (party,) if party and party in backing else ()
