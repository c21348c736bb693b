"""What a route costs: the weights (`RouteCosts`), and the objective made of them (`Pricing`).

A route pays for each commitment that it breaks, each party that it wins over, each such party that
stays out of the cabinet, and each seat that it wins over. Distances are measured from the *anchor*,
which is usually the leader's party.

On 21 November 2017 Angela Merkel can be elected if the SPD gives up its red line of going into
opposition. On a scale from 0 to 1 the SPD sits at 0.205 and her CDU at 0.661. The route costs:

- 3.5 for breaking a red line;
- 3 × (0.661 − 0.205) = 1.37 for the distance of its author from the anchor;
- nothing more for winning over the SPD, which has paid with its red line;
- 5 × 153 / 709 = 1.08 for the SPD's share of the seats.

That makes 5.95, and a little is added to break ties:

>>> import formateur as fm
>>> route = fm.analyze(fm.load("Germany").on("2017-11-21")).routes[0]
>>> route.broken, round(route.cost, 2)
(('spd-opposition',), 5.96)

A cost is what the parties give up, and no probability: history often takes none of the routes.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, fields
from functools import cached_property
from math import inf

from formateur.analysis.counts.positions import MemberPosition, Position
from formateur.analysis.goals.candidates import Candidate, UnnamedCandidate, party_of
from formateur.analysis.goals.implied import CABINET, own_parties
from formateur.analysis.goals.members import MemberRange
from formateur.analysis.integer_program import Expression, linear_sum
from formateur.analysis.program.model import Constraints, FormationModel, Mover
from formateur.analysis.program.solver import ready_parties
from formateur.errors import ModelError
from formateur.record.model.commitment_terms import Candidacy, Commitment, Firmness, Holding
from formateur.record.model.commitments import Custom, NeverWith, StaysAway
from formateur.record.replay.lapses import is_joint_group
from formateur.record.situation import Situation
from formateur.voting.tally import Action

COST_UNIT = 10_000
"""The objective of a route is its cost times this, in whole numbers."""
# Each term is rounded to a multiple of this many units, and gets 1 to this many more for its place
# in a fixed order. Routes of equal cost are then ranked by that order, and not by the solver.
TIE_BREAKS = 50
LEFT_RIGHT_POINTS = 10
CORDON = 3  # parties that have ruled one out; more add nothing to its cost
SEATING_POINTS = 8.5  # the parties of a chamber seldom span the whole scale


@dataclass(frozen=True, slots=True)
class RouteCosts:
    """The weights by which `analyze` ranks routes; equation (17) of the manual.

    The first three are about the negative logarithm of the share of such commitments in the library
    that were broken. The others are judgements. All are non-negative, and have no unit.

    Attributes
    ----------
    open_door
        Ending a boycott, or a commitment that names the condition on which it would end.
    pledge, red_line
        Breaking any other pledge or red line.
    rule
        Setting aside a ruling or a custom, or splitting a joint group such as the CDU/CSU.
    own_candidate
        Added if a party drops its own candidate, or yields to that of a smaller party.
    distance
        For each commitment broken and each party won over, times its distance from the winner's
        party: 0 to 1 in the seating order, or else on the left-right scale.
    share
        Times the share of the chamber that is won over.
    undeclared
        For each party won over that had not ruled it out. This and the party's distance are halved
        if it is ready for the winner, or on the winner's side of a sitting government.
    full_size
        The share of the chamber below which a party's ``distance`` and ``outside`` count in
        proportion to its size; of its distance, at least half counts.
    individuals
        The factor on ``share`` for members who must be won one by one.
    outside
        Added for a party that is won over, and that some commitment keeps out of the cabinet;
        once for each party that has ruled it out, up to three times.
    unknown_distance
        The distance where a position is not on record.
    margin, free_margin
        `Analysis.find_routes` stops at routes that cost more than the cheapest by this much; the
        second applies if the cheapest breaks nothing.
    far_from_leader, far_apart
        Winning over a party so many points (of ten, from left to right) from the winner's party,
        or from one of the winner's backers, costs as much again as breaking a pledge.

    Raises
    ------
    ModelError
        If a weight is negative or not finite, or if ``full_size`` is zero.

    Examples
    --------
    If a ruling is as easily set aside as a boycott is ended, that route comes first in Iraq:

    >>> import formateur as fm
    >>> eve = fm.load("iraq-2021").on("2022-02-06")
    >>> fm.analyze(eve, costs=fm.RouteCosts(rule=0.7)).routes[0].broken
    ('quorum-220',)
    """

    open_door: float = 0.7
    pledge: float = 1.8
    red_line: float = 3.5
    rule: float = 5.0
    own_candidate: float = 2.0
    distance: float = 3.0
    share: float = 5.0
    undeclared: float = 1.0
    individuals: float = 5.0
    outside: float = 1.8
    full_size: float = 0.1
    unknown_distance: float = 0.35
    margin: float = 4.5
    free_margin: float = 1.5
    far_from_leader: float = 5.0
    far_apart: float = 6.0

    def __post_init__(self) -> None:
        for option in fields(self):
            weight = getattr(self, option.name)
            if not 0 <= weight < inf:
                raise ModelError(f"{option.name} is {weight}; give a finite number, 0 or more")
        if self.full_size == 0:
            raise ModelError("full_size is 0; give a share of the chamber above 0, such as 0.1")


DEFAULT_COSTS = RouteCosts()


def spectrum(situation: Situation) -> dict[str, float]:
    """Return the place of each party from 0 (left) to 1 (right), where it is known.

    It is the middle of its seats if the record has a seating order, else its left-right position.
    """
    seats = situation.composition().parties
    order = [
        party for party in situation.parties_of(situation.period.header.seating) if party in seats
    ]
    if not order:
        positions = (
            (party, definition.left_right) for party, definition in situation.parties.items()
        )
        return {party: place / LEFT_RIGHT_POINTS for party, place in positions if place is not None}
    total, passed, places = sum(seats[party] for party in order), 0, {}
    for party in order:
        places[party] = (passed + seats[party] / 2) / total
        passed += seats[party]
    return places


@dataclass(frozen=True, eq=False)
class Pricing:
    """The objective and the bounds of a search for routes under one leader.

    ``leader`` is None where no one person is voted on. ``positions`` are those under that leader,
    each with the index of its vote.
    """

    model: FormationModel
    situation: Situation
    leader: Candidate | None
    positions: tuple[tuple[int, MemberPosition], ...]
    costs: RouteCosts

    @cached_property
    def objective(self) -> Expression:
        """The cost of a route, in units of `COST_UNIT`."""
        model, costs = self.model, self.costs
        terms: list[tuple[Expression, float]] = [
            (binary, self._cost_of_breaking(key)) for key, binary in sorted(model.broken.items())
        ]
        terms += [(binary, self._cost_of_moving(mover)) for mover, binary in model.moves.items()]
        terms += [
            (binary, self._cost_outside(party)) for party, binary in model.from_outside.items()
        ]
        total = []
        for place, (binary, cost) in enumerate(terms):
            units = TIE_BREAKS * round(cost * COST_UNIT / TIE_BREAKS)
            total.append(binary * (units + place % TIE_BREAKS + 1))

        # Of members who act one by one and cost the same, the largest group is won over first.
        individuals = [members for members in model.won_over if members.is_individual]
        individuals.sort(key=lambda members: -members.seats)
        for members, won_over in model.won_over.items():
            if self._comes_anyway(members):
                continue
            chamber = model.question.compositions[members.votes[0]].whole.members
            per_seat = costs.share / chamber / len(self._chambers)
            place = 0
            if members.is_individual:
                per_seat *= costs.individuals
                place = individuals.index(members)
            total.append(won_over * (max(round(per_seat * COST_UNIT), 1) + place))
        return linear_sum(total)

    def attendance_constraints(self) -> Constraints:
        """Return constraints that make everybody attend who has not refused to.

        There are none unless the vote needs only a quorum.
        """
        present = (Action.FOR, Action.ABSTAINS, Action.ATTENDS)
        free = filter(self._comes_anyway, (position.members for _, position in self.positions))
        return [self.model.supporters(members, 0, present) >= members.seats for members in free]

    # --- the terms --------------------------------------------------------------------------------

    def _cost_of_breaking(self, key: str) -> float:
        """Return the cost of breaking the commitment, or dropping the rule, with the id ``key``."""
        costs, commitment = self.costs, self.model.question.commitment(key)
        if (
            commitment is None
            or isinstance(commitment, Custom)
            or is_joint_group(commitment, self.situation)
        ):
            return costs.rule + costs.distance * costs.unknown_distance
        if isinstance(commitment, StaysAway) or commitment.unless:
            cost = costs.open_door
        else:
            cost = costs.red_line if commitment.level is Firmness.RED_LINE else costs.pledge
        authors = self.situation.parties_of(commitment.by)
        if self.drops_own_candidate(commitment) or self.gives_way_to_smaller(authors):
            cost += costs.own_candidate
        return cost + costs.distance * self._distance(authors)

    def _cost_of_moving(self, mover: Mover) -> float:
        """Return the cost of winning over ``mover``, apart from the cost of its seats."""
        if self.needs_only_presence:
            return 0
        costs = self.costs
        party, is_individual = mover
        remoteness = costs.pledge if self._is_far(party) else 0
        is_opposed = any(
            (members.party, members.is_individual) == mover for members in self._opposed
        )
        if is_opposed and not is_individual:
            return remoteness  # an opponent pays for the rest with the commitment that it breaks

        distance = costs.distance * self._distance([party]) * max(self.size(party), 1 / 2)
        cost = costs.undeclared + distance + remoteness
        if party in self.partners:
            cost /= 2
        elif self.crosses_cordon(party):
            cost += costs.pledge
        if self.gives_way_to_smaller([party]):
            cost += costs.own_candidate
        return cost

    def _is_far(self, party: str) -> bool:
        """True if ``party`` is far from the leader's party, or from another that is in favour."""
        if self.anchor and self.gap(party, self.anchor) >= self.costs.far_from_leader:
            return True
        backers = {item.party for _, item in self.positions if item.kind is Position.FOR}
        return any(self.gap(party, other) >= self.costs.far_apart for other in backers)

    def _cost_outside(self, party: str) -> float:
        """Return the cost of ``party``'s support from outside; it rises with those who shun it."""
        shunning = {
            commitment.by
            for commitment in self.model.question.commitments
            if isinstance(commitment, NeverWith)
            and party in self.situation.parties_of(commitment.never_with)
        }
        return self.costs.outside * self.size(party) * max(min(len(shunning), CORDON), 1)

    def crosses_cordon(self, party: str) -> bool:
        """Return whether ``party`` and the `anchor` are on opposite sides of a cordon sanitaire.

        They are if one is of the radical right (the family ``right``), and the other of a known
        family that is neither that nor conservative (``con``).
        """
        parties = self.situation.parties
        families = {parties[name].family for name in parties.keys() & {party, self.anchor}}
        return "right" in families and not families <= {"right", "con", None}

    def _comes_anyway(self, members: MemberRange) -> bool:
        """True for members who have not refused to attend a vote that only needs a quorum."""
        return self.needs_only_presence and members not in self._opposed

    def drops_own_candidate(self, commitment: Commitment) -> bool:
        """True for a commitment to somebody of its author's own party."""
        situation, subject = self.situation, commitment.subject
        if commitment.id.startswith(CABINET) and situation.government.head:
            names: Collection[str] = (situation.government.head,)
        elif isinstance(subject, Holding):
            names = subject.in_
        elif isinstance(subject, Candidacy) and commitment.is_supportive:
            names = (*subject.candidate, *subject.of)
        else:
            return False
        parties = {*situation.parties_of(names), *(party_of(situation, name) for name in names)}
        return not parties.isdisjoint(situation.parties_of(commitment.authors))

    def gives_way_to_smaller(self, parties: Collection[str]) -> bool:
        """True if ``parties`` have a candidate of their own, and more seats than the leader's."""
        question = self.model.question
        if not question.chooses_cabinet or self.anchor is None or self.anchor in parties:
            return False
        contenders = question.candidates.get(question.leading or "", ())
        has_own = any(party_of(self.situation, person) in parties for person in contenders)
        return has_own and self._seats_of(parties) > self._seats_of(self.leading_parties)

    # --- what the terms depend on -----------------------------------------------------------------

    @cached_property
    def _seats(self) -> Mapping[str, int]:
        """The seats in the chamber that decides on the government, or else in the first to vote."""
        question = self.model.question
        pairs = zip(question.votes, question.compositions, strict=True)
        leading = [composition for vote, composition in pairs if vote.leads]
        return (leading[-1] if leading else question.compositions[0]).parties

    @cached_property
    def _chambers(self) -> set[str]:
        return {composition.chamber for composition in self.model.question.compositions}

    def _seats_of(self, parties: Iterable[str]) -> int:
        return sum(self._seats.get(party, 0) for party in parties)

    def size(self, party: str) -> float:
        """Return 1 for a party of full size, and its fraction of that for a smaller one."""
        shares = (
            composition.seats_of(party) / composition.whole.members
            for composition in self.model.question.compositions
        )
        return min(max(shares) / self.costs.full_size, 1)

    @cached_property
    def anchor(self) -> str | None:
        """The party from which distances are measured; None if there is none.

        It is the leader's party. At a vote under a sitting government it is the largest party on
        the side that wants the goal: the government's, or the opposition if the government is
        against.
        """
        question, situation = self.model.question, self.situation
        if not question.is_on_sitting_government:
            return party_of(situation, self.leader)
        wants_it = question.votes[0].government_side != "against"
        for party in self.parties_by_size:
            if bool(situation.side_of(party)) == wants_it:
                return party
        return None

    @cached_property
    def leading_parties(self) -> frozenset[str]:
        """The anchor, with the parties that act as one with it."""
        commitments = self.model.question.commitments
        return own_parties(self.situation, UnnamedCandidate(self.anchor), commitments)

    @cached_property
    def parties_by_size(self) -> list[str]:
        """The parties that vote, the largest first; no independents."""
        parties = (party for party in self._seats if not self.situation.parties[party].independents)
        return sorted(parties, key=lambda party: (-self._seats[party], party))

    @cached_property
    def _opposed(self) -> set[MemberRange]:
        """The members who must break a commitment to attend or vote as the goal needs."""
        needed = Action.ATTENDS if self.needs_only_presence else Action.FOR
        return {
            position.members for _, position in self.positions if needed not in position.allowed
        }

    @cached_property
    def needs_only_presence(self) -> bool:
        """True if the vote elects somebody as soon as enough members come."""
        return self.model.question.is_decided_by_attendance(0)

    @cached_property
    def partners(self) -> set[str]:
        """The parties that are ready for this leader, or govern with their party now."""
        ready = set(ready_parties(self.model, self.leader))
        if self.model.question.replaces_government and self.situation.side_of(self.anchor or ""):
            ready.update(filter(self.situation.side_of, self._seats))
        return ready

    @cached_property
    def _places(self) -> Mapping[str, float]:
        return spectrum(self.situation)

    def _distance(self, parties: Iterable[str]) -> float:
        """Return the distance, 0 to 1, of some parties' centre of gravity from the anchor."""
        seats = {party: self._seats.get(party, 1) for party in parties if party in self._places}
        if self.anchor not in self._places or not seats:
            return self.costs.unknown_distance
        weighted = sum(self._places[party] * size for party, size in seats.items())
        centre = weighted / sum(seats.values())
        return abs(centre - self._places[self.anchor or ""])

    def gap(self, first: str, second: str) -> float:
        """Return the points between two parties from left to right; 0 if they are not known."""
        left, right = (self.left_right.get(party) for party in (first, second))
        if left is not None and right is not None:
            return abs(left - right)
        # Where parties sit by community, as in Iraq, the seating order is no such scale.
        are_seated = first in self._places and second in self._places
        if are_seated and not self.situation.period.communities:
            return abs(self._places[first] - self._places[second]) * SEATING_POINTS
        return 0

    @cached_property
    def left_right(self) -> Mapping[str, float | None]:
        """The position of each party that votes, from 0 to 10; None if it is not on record."""
        return {party: self.situation.parties[party].left_right for party in self._seats}
