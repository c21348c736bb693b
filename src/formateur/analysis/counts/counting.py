"""Counting a vote from positions: each threshold, the shortfall, and who could supply it."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from functools import cached_property, lru_cache
from itertools import combinations, pairwise
from operator import ge, sub

from formateur.analysis.counts.effects import Effects
from formateur.analysis.counts.formulas import DecidedAt
from formateur.analysis.counts.positions import MemberPosition, Position, positions_at
from formateur.analysis.goals.candidates import Candidate
from formateur.analysis.goals.members import MemberRange
from formateur.analysis.goals.winning_conditions import Requirement, WinningCondition
from formateur.analysis.integer_program import Expression, IntegerProgram, linear_sum
from formateur.voting.chamber import Composition
from formateur.voting.tally import Action

Weights = Mapping[Action, int]
UNREACHABLE = 10**6  # stands for a shortfall of None, where counts are compared


class Side(IntEnum):
    """What members contribute to one threshold."""

    PROMISED = 0
    UNDECLARED = 1
    REFUSED = 2


@dataclass(frozen=True, eq=False)
class ThresholdCount:
    """One quorum or majority of a ballot, counted from the members' positions.

    ``weights`` has, for each position that it counts, what each action adds for one member.
    """

    requirement: Requirement
    weights: tuple[tuple[MemberPosition, Weights], ...] = field(repr=False)

    @property
    def counts(self) -> str:
        """What is counted: ``in_favour``, ``present``, ``against``…; empty for a share or lead."""
        return self.requirement.counts if self.requirement.most is None else "against"

    @cached_property
    def _promised_sum(self) -> int:
        return sum(
            _best(weights, position.promised) * position.seats for position, weights in self.weights
        )

    @cached_property
    def _attainable_sum(self) -> int:
        return sum(
            _best(weights, position.allowed) * position.seats for position, weights in self.weights
        )

    @property
    def required(self) -> int:
        """The count that passes; if votes against are counted, the number that defeats."""
        most = self.requirement.most
        return self.requirement.lower_bound if most is None else most + 1

    @property
    def promised(self) -> int:
        """The count if promises are kept and everybody else does their worst; equation (4)."""
        return -self._promised_sum if self.counts == "against" else self._promised_sum

    @property
    def at_best(self) -> int:
        """The count if everybody gives as much as their commitments allow."""
        return -self._attainable_sum if self.counts == "against" else self._attainable_sum

    @property
    def margin(self) -> int:
        """By how much the promised count meets the requirement; negative if it does not."""
        return self._promised_sum - self.requirement.lower_bound

    @property
    def missing(self) -> int:
        """By how much even the best count misses the requirement; 0 or less if it does not."""
        return self.requirement.lower_bound - self._attainable_sum

    @property
    def gain(self) -> int:
        """What a member adds who votes in favour instead of doing their worst; at least 1."""
        weights = self.requirement.weights
        return max(weights[Action.FOR] - weights[Action.NO_SUPPORT], 1)

    def side_of(self, position: MemberPosition) -> Side:
        """Return whether members have promised what is counted, may give it, or have refused it."""
        weights = self.requirement.weights
        if not self.counts:
            weights = {action: int(action is Action.FOR) for action in Action}
        worst = weights[Action.NO_SUPPORT]
        if _best(weights, position.promised) > worst:
            return Side.PROMISED
        return Side.UNDECLARED if _best(weights, position.allowed) > worst else Side.REFUSED

    def seats_on(self, side: Side) -> int:
        """Return how many members are on a side."""
        return sum(position.seats for position, _ in self.weights if self.side_of(position) is side)

    def fewest_changes(self, released: Collection[MemberRange]) -> int | None:
        """Return the fewest members who must exceed their promises to meet it; None if too few can.

        ``released`` members may act against their commitments.
        """
        gains = []
        for position, weights in self.weights:
            allowed = Action if position.members in released else position.allowed
            gains.append(
                (_best(weights, allowed) - _best(weights, position.promised), position.seats)
            )
        lacking, changes = -self.margin, 0
        for gain, seats in sorted(gains, reverse=True):
            if lacking > 0 and gain > 0:
                number = min(seats, -(-lacking // gain))
                lacking, changes = lacking - number * gain, changes + number
        return changes if lacking <= 0 else None

    def is_met(self, actions: Mapping[str, Action]) -> bool:
        """True if it is met when some parties take other actions than they have promised."""
        total = self._promised_sum + sum(
            (weights[actions[position.party]] - _best(weights, position.promised)) * position.seats
            for position, weights in self.weights
            if position.party in actions
        )
        return total >= self.requirement.lower_bound


def _best(weights: Weights, actions: Iterable[Action]) -> int:
    return max(map(weights.__getitem__, (Action.NO_SUPPORT, *actions)))


@dataclass(frozen=True, eq=False)
class VoteCount:
    """One vote, counted from the members' positions for one way to win it.

    Attributes
    ----------
    vote
        Its index in ``Question.votes``.
    condition
        The ballot, and the requirements that must all hold at it.
    composition
        The chamber that votes.
    holders
        The candidates for whom it is counted, by office.
    positions
        Those of all members who vote, sorted by party id.
    thresholds
        The count of each requirement.
    """

    vote: int
    condition: WinningCondition
    composition: Composition = field(repr=False)
    holders: Mapping[str, Candidate]
    positions: tuple[MemberPosition, ...] = field(repr=False)
    thresholds: tuple[ThresholdCount, ...]

    def seats(self, *kinds: Position, group: str | None = None) -> int:
        """Return how many members have any of these positions, in the chamber or one group."""
        return sum(
            position.seats
            for position in self.positions
            if position.kind in kinds and position.members.is_counted(self.vote, group)
        )

    def positions_of(self, *kinds: Position) -> list[MemberPosition]:
        """Return the positions that are of some kinds, such as for or against."""
        return [position for position in self.positions if position.kind in kinds]

    def conditional_seats(self, kind: Position) -> int:
        """Return how many members have a position only on conditions."""
        return sum(
            position.seats
            for position in self.positions
            if position.kind is kind and position.is_conditional
        )

    def free_seats(self, group: str | None = None) -> int:
        """Return how many members can vote in favour without breaking a commitment."""
        return sum(
            position.seats
            for position in self.positions
            if position.is_free and position.members.is_counted(self.vote, group)
        )

    @property
    def is_within_reach(self) -> bool:
        """True if all thresholds can be met at once without anybody breaking a refusal."""
        return self._shortfall_among_free is not None

    @cached_property
    def _shortfall_among_free(self) -> int | None:
        is_missed = any(threshold.missing > 0 for threshold in self.thresholds)
        return None if is_missed else self.fewest_changes(())

    @cached_property
    def shortfall(self) -> int | None:
        """The fewest further members whose vote or presence passes the vote; equation (5).

        Everybody else keeps their position, and the undeclared do their worst. The members come
        from those who are free, or from anybody if these are too few. None if not even all members
        together could pass it.
        """
        if self.is_within_reach:
            return self._shortfall_among_free
        return self.fewest_changes({position.members for position in self.positions})

    def fewest_changes(self, released: Collection[MemberRange]) -> int | None:
        """Return how few members must give more than they promised; None if no number is enough.

        ``released`` members may act against their commitments.
        """
        if len(self.thresholds) == 1:
            return self.thresholds[0].fewest_changes(released)
        weights = [dict(self._weights_by_members(threshold)) for threshold in self.thresholds]

        def vector(members: MemberRange, action: Action) -> tuple[int, ...]:
            return tuple(table[members][action] if members in table else 0 for table in weights)

        def vectors(members: MemberRange, actions: Iterable[Action]) -> _Vectors:
            return frozenset(vector(members, action) for action in (Action.NO_SUPPORT, *actions))

        classes = Counter[_MemberClass]()
        for position in self.positions:
            members = position.members
            allowed = Action if members in released else position.allowed
            classes[vectors(members, position.promised), vectors(members, allowed)] += members.seats
        bounds = tuple(threshold.requirement.lower_bound for threshold in self.thresholds)
        return _fewest_changes(frozenset(classes.items()), bounds)

    @staticmethod
    def _weights_by_members(threshold: ThresholdCount) -> Iterable[tuple[MemberRange, Weights]]:
        return ((position.members, weights) for position, weights in threshold.weights)

    def passes_if(self, parties: Iterable[str], action: Action) -> bool:
        """True if it passes when some parties take an action, and all others keep to theirs."""
        actions = dict.fromkeys(parties, action)
        return all(threshold.is_met(actions) for threshold in self.thresholds)

    def seats_by_party(self, positions: Iterable[MemberPosition]) -> dict[str, int]:
        """Return the seats of each party among some positions, the largest first."""
        seats = Counter[str]()
        for position in positions:
            seats[position.party] += position.seats
        return dict(sorted(seats.items(), key=lambda pair: (-pair[1], pair[0])))

    @cached_property
    def suppliers(self) -> tuple[str, ...]:
        """The parties that are free to supply the whole shortfall alone, the largest first."""
        bound = {position.party for position in self.positions if not position.is_free}
        parties = (party for party in self.seats_by_party(self.positions) if party not in bound)
        if not self.shortfall:
            return ()
        return tuple(party for party in parties if self.passes_if([party], Action.FOR))

    def smallest_groups(
        self, parties: Iterable[str], action: Action, *, passes: bool
    ) -> tuple[tuple[str, ...], ...]:
        """Return the smallest groups of some parties whose taking an action passes or fails it.

        These are single parties, or else pairs, or else the one group that takes the largest
        first. There is none if even all of them together do not decide it.
        """
        wanted = {*parties}
        order = [party for party in self.seats_by_party(self.positions) if party in wanted]
        largest = (tuple(order[:size]) for size in range(3, len(order) + 1))
        for groups, limit in (
            (combinations(order, 1), None),
            (combinations(order, 2), None),
            (largest, 1),
        ):
            if decisive := [group for group in groups if self.passes_if(group, action) is passes]:
                return tuple(decisive[:limit])
        return ()

    @cached_property
    def decisive(self) -> ThresholdCount | None:
        """The threshold that is furthest from being met, or nearest to being missed.

        An ordinary quorum counts as such only if somebody boycotts, and then also where it lacks as
        many as the votes do. None if the ballot elects somebody whoever comes.
        """
        is_boycotted = self.seats(Position.BOYCOTTS) > 0

        def difficulty(threshold: ThresholdCount) -> tuple[float, bool, bool, float, bool]:
            is_quorum = threshold.counts == "present"
            is_routine = is_quorum and threshold.required <= self.composition.majority
            missing = max(threshold.missing, 0) / threshold.gain
            lacking = 0 if missing else -threshold.margin / threshold.gain
            is_pressing = lacking > 0 and (is_boycotted or not is_routine)
            is_settled = is_routine and not is_boycotted and threshold.margin >= 0
            return missing, is_pressing, not is_settled, lacking, is_quorum == is_boycotted

        return max(self.thresholds, key=difficulty, default=None)

    @property
    def refusing(self) -> list[MemberPosition]:
        """Those who deny the `decisive` threshold what it counts."""
        threshold = self.decisive
        if threshold is None:
            return []
        counted = (position for position, _ in threshold.weights)
        return [position for position in counted if threshold.side_of(position) is Side.REFUSED]

    @cached_property
    def difficulty(self) -> tuple[float, int, float, bool]:
        """A sort key: counts that are nearer to passing come first."""
        threshold = self.decisive
        if threshold is None:
            return 0, 0, -UNREACHABLE, False
        # Each threshold may be within reach and not all at once: a quorum, and enough absences.
        missing = 0 if self.is_within_reach else max(threshold.missing, 1) / threshold.gain
        shortfall = UNREACHABLE if self.shortfall is None else self.shortfall
        margin = threshold.margin / threshold.gain
        return missing, shortfall, -margin, not self.condition.needs_only_presence


def count_vote(
    effects: Effects,
    vote: int,
    holders: Mapping[str, Candidate],
) -> VoteCount | None:
    """Count a vote for the ballot, and the candidate, that come nearest to passing.

    ``holders`` fixes who wins some offices. None if the vote has no ballot.
    """
    question = effects.question
    office = question.votes[vote].fills or ""
    choices = [holders]
    if office in question.candidates and office not in holders:
        choices = [{**holders, office: candidate} for candidate in question.candidates[office]]
    conditions = question.winning_conditions()[vote]
    counts = [
        count_condition(effects, vote, condition, choice)
        for choice in choices
        for condition in conditions
    ]
    if len(counts) < 2:
        return next(iter(counts), None)
    return min(counts, key=lambda count: count.difficulty)


def count_condition(
    effects: Effects, vote: int, condition: WinningCondition, holders: Mapping[str, Candidate]
) -> VoteCount:
    """Count a vote for one way to win it; an office that ``holders`` lacks is left open."""
    question, ballot = effects.question, DecidedAt(vote, condition.ballot)
    positions = positions_at(effects, holders, ballot)
    winner = holders.get(question.votes[vote].fills or "")
    thresholds = []
    for requirement in condition.requirements:
        if winner is None or requirement.rival != winner:  # nobody has to beat themselves
            counted = (
                position
                for position in positions
                if position.members.is_counted(vote, requirement.group)
            )
            weights = [
                (position, effects.weights(position.members, ballot, requirement))
                for position in counted
            ]
            thresholds.append(ThresholdCount(requirement, tuple(weights)))
    return VoteCount(
        vote, condition, question.compositions[vote], holders, positions, tuple(thresholds)
    )


_Vectors = frozenset[tuple[int, ...]]  # for some actions, what one member adds to each requirement
_MemberClass = tuple[_Vectors, _Vectors]  # those of the promised actions, and of the allowed ones


@lru_cache(maxsize=4096)
def _fewest_changes(
    classes: frozenset[tuple[_MemberClass, int]], bounds: tuple[int, ...]
) -> int | None:
    """Return the fewest members who must take an unpromised action to meet all ``bounds``.

    ``classes`` has each kind of member with their number. Usually one action is best for every
    requirement at once: a vote in favour also helps the quorum. Then it is enough to take the
    members who add most first, which spares a command the loading of the solver.
    """
    missing = list(bounds)
    gains = []  # for each class: what a member adds by changing, and how many members it has
    for (promised, allowed), seats in classes:
        given, best = _dominant(promised), _dominant(promised | allowed)
        if given is None or best is None:
            return _solve_fewest_changes(classes, bounds)
        missing = [lack - seats * weight for lack, weight in zip(missing, given, strict=True)]
        gains.append((tuple(map(sub, best, given)), seats))
    gains.sort(reverse=True)
    for (larger, _), (smaller, _) in pairwise(gains):
        if not all(map(ge, larger, smaller)):
            return _solve_fewest_changes(classes, bounds)

    changes = 0
    for gain, seats in gains:
        for _ in range(seats):
            if max(missing, default=0) <= 0:
                return changes
            missing = list(map(sub, missing, gain))
            changes += 1
    return changes if max(missing, default=0) <= 0 else None


def _dominant(vectors: _Vectors) -> tuple[int, ...] | None:
    """Return the one of ``vectors`` that is highest in every place; None if there is none."""
    highest = tuple(map(max, zip(*vectors, strict=True)))
    return highest if highest in vectors else None


def _solve_fewest_changes(
    classes: frozenset[tuple[_MemberClass, int]], bounds: tuple[int, ...]
) -> int | None:
    """Return what `_fewest_changes` does, by an integer program; this works in every case."""
    program = IntegerProgram()
    totals: list[list[Expression]] = [[] for _ in bounds]
    changes = []
    for (promised, allowed), seats in classes:
        numbers = {vector: program.add_variable(seats) for vector in promised | allowed}
        program.add_constraint(linear_sum(numbers.values()) >= seats)
        program.add_constraint(linear_sum(numbers.values()) <= seats)
        for vector, number in numbers.items():
            for total, weight in zip(totals, vector, strict=True):
                total.append(number * weight)
            if vector not in promised:
                changes.append(number)
    for total, bound in zip(totals, bounds, strict=True):
        program.add_constraint(linear_sum(total) >= bound)
    solution = program.minimize(linear_sum(changes))
    return solution[linear_sum(changes)] if solution else None


def single_parties(groups: Iterable[tuple[str, ...]]) -> tuple[str, ...]:
    """Return the parties that are one of `VoteCount.smallest_groups` by themselves."""
    return tuple(group[0] for group in groups if len(group) == 1)
