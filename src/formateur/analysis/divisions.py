"""Any ballot of a day as formulas on what each member does, with the record's starting point.

A *division* is a counted vote. Choices are on the motion: to vote for a motion of no confidence is
to vote against the government. On 1 November 2025 such a motion takes 316 votes in Germany, and
the 301 members of the opposition are presumed to vote for it:

>>> import formateur as fm
>>> from formateur.analysis.counts.choices import truth_under
>>> from formateur.analysis.goals.vote_menu import vote_menu
>>> day = fm.load("Germany").on("2025-11-01")
>>> censure = next(vote for vote in vote_menu(day.procedure) if vote.id == "censure")
>>> (division,) = divisions_of(day, censure, [])
>>> [start.basis for start in division.starts if start.choice == "for"][:1]
['presumed']
>>> truth_under(division.needs, [{"for": unit.seats} for unit in division.units])
True

Every number comes from `inequality`. Members who have not declared count at their worst, so a
formula is true only if it holds whatever they do.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Literal, NamedTuple

from formateur.analysis.counts.choices import CHOICE_OF_POSITION, Choice, ChoiceModel
from formateur.analysis.counts.formulas import (
    AtLeast,
    Atom,
    DecidedAt,
    Formula,
    Term,
    all_of,
    any_of,
    substitute,
)
from formateur.analysis.counts.grounding import ground
from formateur.analysis.counts.positions import Basis, MemberPosition, positions_at
from formateur.analysis.decision_votes import why_not_counted
from formateur.analysis.goals.candidates import Candidate, UnnamedCandidate
from formateur.analysis.goals.members import MemberRange, partition_members
from formateur.analysis.goals.pending_votes import MOTION, Vote
from formateur.analysis.goals.question import Goal, Question, decision_questions
from formateur.analysis.goals.vote_menu import BallotKey, MenuVote
from formateur.analysis.goals.winning_conditions import sufficient_threshold_sets
from formateur.analysis.whip import WhipCount
from formateur.constitution.procedure import Procedure
from formateur.record.situation import Situation
from formateur.voting.chamber import Composition
from formateur.voting.inequality import inequality
from formateur.voting.rules import Condition, MostVotes, Rule, VoteThreshold, thresholds_of
from formateur.voting.tally import Action, Cell

StartBasis = Literal[
    "stated", "conditional", "own", "government", "presumed", "withholds", "talks", "none"
]
UNLISTED = ""  # in the place of a party: members whose party is not on record
REVERSED: Mapping[Choice, Choice] = {Choice.FOR: Choice.AGAINST, Choice.AGAINST: Choice.FOR}


class Start(NamedTuple):
    """What the record has some members do, and what that rests on."""

    choice: Choice = Choice.UNDECLARED
    basis: StartBasis = "none"


@dataclass(frozen=True, eq=False)
class Division:
    """One ballot in one chamber.

    Attributes
    ----------
    model
        The pledges that bear on it; None if the record has no positions on the vote.
    whip
        The whip count of the day, if this is the vote that is awaited, or a later round of it.
    """

    situation: Situation = field(repr=False)
    procedure: Procedure = field(repr=False)
    key: BallotKey
    model: ChoiceModel | None = field(default=None, repr=False)
    whip: WhipCount | None = field(default=None, repr=False)

    @cached_property
    def rule(self) -> Rule:
        """The quorum and the majority."""
        return self.procedure.rule(*self.key)

    @cached_property
    def composition(self) -> Composition:
        """The chamber that votes."""
        return self.situation.composition(self.key.step, self.procedure)

    @property
    def is_against_government(self) -> bool:
        """True for a motion that the government, or the candidate, wants to fail."""
        if self.rule.votes_on == "rejection":
            return True
        if self.model:
            return self.model.effects.question.votes[0].must_fail
        return self.procedure.is_censure_motion(self.key.step)

    @property
    def is_awaited(self) -> bool:
        """True for the ballot that the whip count of the day is about."""
        if self.whip is None or self.whip.vote.step != self.key.step:
            return False
        return self.whip.count.condition.ballot == (self.key.ballot or MOTION)

    @property
    def turns_on_quorum(self) -> bool:
        """True if the whip count of the day finds that attendance decides."""
        return self.whip is not None and self.whip.threshold.kind == "quorum"

    # --- members ----------------------------------------------------------------------------------

    @cached_property
    def units(self) -> tuple[MemberRange, ...]:
        """All seated members; the last are `UNLISTED`, if the record lacks some parties."""
        composition = self.composition
        if self.model:
            units = [*self.model.units]
        else:
            units = [*partition_members(self.situation, [composition], [])]
        for part in self.procedure.chambers[composition.chamber].joins:
            if not self.situation.chamber(part).parties:
                units.append(
                    MemberRange(UNLISTED, 1, composition.size(part).seated, True, ((0, part),))
                )
        rest = composition.whole.seated - sum(unit.seats for unit in units)
        units.append(MemberRange(UNLISTED, 1, rest, True, ((0, None),)))
        return tuple(unit for unit in units if unit.seats > 0)

    @cached_property
    def positions(self) -> tuple[MemberPosition, ...]:
        """The positions of the first `units`, for or against the government; maybe of none."""
        if self.model is None:
            return ()
        # Support for a speaker may hang on who is to lead the government.
        holders = self.whip.count.holders if self.whip else self.model.holders
        return positions_at(self.model.effects, holders, self.model.ballot)

    @cached_property
    def starts(self) -> tuple[Start, ...]:
        """What the record has each of the `units` do."""
        starts = [self._start(position) for position in self.positions]
        return (*starts, *[Start()] * (len(self.units) - len(starts)))

    def _start(self, position: MemberPosition) -> Start:
        if self.whip and any(_overlap(position, other.members) for other in self.whip.partners):
            return Start(basis="talks")  # a partner has pledged nothing yet
        if position.only_withholds:
            return Start(basis="withholds")  # they may abstain, or vote against
        choice = self._choice(position)
        if choice is Choice.UNDECLARED:
            return Start()
        if any(active.latest.is_own for active in position.grounds):
            return Start(choice, "own")  # from a scenario, or from the user's own file
        if position.basis is Basis.CABINET:
            return Start(choice, "government")
        if position.is_inferred or position.basis is Basis.OWN_CANDIDATE:
            return Start(choice, "presumed")
        return Start(choice, "conditional" if position.is_conditional else "stated")

    def _choice(self, position: MemberPosition) -> Choice:
        choice = CHOICE_OF_POSITION[position.kind]
        if choice is Choice.UNDECLARED and Action.ATTENDS in position.promised:
            return Choice.ATTENDS
        # Who has only promised not to oppose does what helps, as in the whip count.
        helps_by_absence = self.whip is not None and self.whip.threshold.by_absence
        if (
            choice is Choice.ABSTAINS
            and helps_by_absence
            and Action.STAYS_AWAY in position.promised
        ):
            return Choice.ABSENT
        return REVERSED.get(choice, choice) if self.is_against_government else choice

    @cached_property
    def groups(self) -> tuple[str, ...]:
        """The groups within which the rule counts, other than a chair with a casting vote."""
        named = dict.fromkeys(line.group for line in self._thresholds if line.group)
        return () if self.chair else tuple(named)

    @cached_property
    def chair(self) -> str | None:
        """The group of one member who votes only in a tie; the office may be vacant."""
        groups = (line.group for line in self._thresholds if line.group)
        return next((name for name in groups if self._is_chair(name)), None)

    def _is_chair(self, group: str) -> bool:
        return self.composition.size(group).members <= 1 and len(self.composition.groups) == 2

    @property
    def is_countable(self) -> bool:
        """False if the chamber's size, or who belongs to a group of the rule, is not on record."""
        chamber = self.procedure.chambers[self.composition.chamber]
        if not self.units or not all(map(self.procedure.members, chamber.joins)):
            return False
        seats = Counter[str | None]()
        for unit in self.units:
            seats[unit.places[0][1]] += unit.seats
        return all(0 < self.composition.size(name).seated == seats[name] for name in self.groups)

    @property
    def _thresholds(self) -> Iterator[VoteThreshold]:
        if self.rule.quorum:
            yield from thresholds_of(self.rule.quorum, self.rule.conditions)
        yield from thresholds_of(self.rule.needs, self.rule.conditions)

    # --- formulas ---------------------------------------------------------------------------------

    @cached_property
    def needs(self) -> Formula:
        """True if the motion has its majority; where most votes win, against a single rival."""
        return self._formula(self.rule.needs)

    @cached_property
    def quorum(self) -> Formula:
        """True if enough members attend."""
        return self._formula(self.rule.quorum) if self.rule.quorum else True

    @property
    def attendance(self) -> int | None:
        """How many of the whole chamber must attend, or take part; None without such a quorum."""
        rule = self.rule
        lines = thresholds_of(rule.quorum, rule.conditions) if rule.quorum else ()
        whole = [line for line in lines if line.group is None and line.bound.comparison.is_floor]
        return max((inequality(line, self.composition).quota for line in whole), default=None)

    @cached_property
    def line(self) -> Formula | None:
        """The majority on the totals of all but the `chair`; None if groups decide instead."""
        if self.groups:
            return None
        ways = []
        for thresholds in sufficient_threshold_sets(self.rule.needs, self.rule.conditions):
            if not any(self.chair and _group_of(line) == self.chair for line in thresholds):
                ways.append(all_of(self._inequality(line, None) for line in thresholds))
        return any_of(ways)

    @property
    def is_negative(self) -> bool:
        """True if only the votes against are counted, as at Sweden's investiture."""
        counts = {line.count for line in thresholds_of(self.rule.needs, self.rule.conditions)}
        return counts == {"against"}

    @cached_property
    def breaches(self) -> dict[str, Formula]:
        """For each commitment that bears on the vote, by its id: true if it is broken."""
        breaches = self.model.breaches if self.model else {}
        if not self.is_against_government:
            return breaches
        return {key: substitute(formula, _reverse) for key, formula in breaches.items()}

    def _formula(self, condition: Condition) -> Formula:
        ways = []
        for thresholds in sufficient_threshold_sets(condition, self.rule.conditions):
            ways.append(all_of(self._inequality(line, _group_of(line)) for line in thresholds))
        return any_of(ways)

    def _inequality(self, threshold: VoteThreshold | MostVotes, group: str | None) -> AtLeast:
        """Return ``threshold`` over the members of ``group``, or of the whole chamber."""
        weights: Mapping[Cell, int] = {Cell.IN_FAVOUR: 1, Cell.AGAINST: -1}
        minimum = 1
        if isinstance(threshold, VoteThreshold):
            linear = inequality(threshold, self.composition)
            weights, minimum = linear.weights, linear.minimum
        pairs = []
        for choice, cells in self._cells.items():
            if weight := min(weights.get(cell, 0) for cell in cells):
                pairs.append((str(choice), weight))
        units = tuple(index for index, unit in enumerate(self.units) if unit.is_counted(0, group))
        return AtLeast(minimum, (Term(units, tuple(pairs)),))

    @cached_property
    def _cells(self) -> dict[Choice, set[Cell]]:
        """The cells of the tally in which each choice may end."""
        neutral = Cell.ABSTAINING if self.rule.may_abstain else Cell.NOT_VOTING
        present = {Cell.IN_FAVOUR, Cell.AGAINST, neutral}
        return {
            Choice.FOR: {Cell.IN_FAVOUR},
            Choice.AGAINST: {Cell.AGAINST},
            Choice.ABSTAINS: {neutral},
            Choice.ABSENT: {Cell.ABSENT},
            Choice.ATTENDS: present,
            Choice.UNDECLARED: {*present, Cell.ABSENT},
        }


def _group_of(threshold: VoteThreshold | MostVotes) -> str | None:
    return threshold.group if isinstance(threshold, VoteThreshold) else None


def _overlap(position: MemberPosition, other: MemberRange) -> bool:
    own = position.members
    return own.party == other.party and own.first <= other.last and other.first <= own.last


def _reverse(atom: Atom) -> Formula:
    """Turn an atom on support for the government into one on the motion against it."""
    if not isinstance(atom, AtLeast):
        return atom
    terms = []
    for units, weights in atom.terms:
        pairs = ((str(REVERSED.get(Choice(name), name)), weight) for name, weight in weights)
        terms.append(Term(units, tuple(pairs)))
    return AtLeast(atom.bound, tuple(terms))


def divisions_of(
    situation: Situation, vote: MenuVote, whips: Sequence[WhipCount]
) -> tuple[Division, ...]:
    """Return each ballot of a ``vote``, with the positions that the record has on it.

    ``whips`` are the counts of the votes that are awaited. The first on a step of ``vote`` gives
    the candidate, also to the steps that follow it. Between elections the positions are those of
    `decision_questions`, unless `why_not_counted` objects.
    """
    steps = dict.fromkeys(key.step for key in vote.ballots)
    awaited = [whip for whip in whips if whip.vote.step in steps and _has_positions(whip)]
    between_elections = _votes_between_elections(situation, vote)
    divisions: list[Division] = []
    for step in steps:
        keys = [key for key in vote.ballots if key.step == step]
        whip = _whip_for(step, awaited)
        if whip:
            question = whip.analysis.question
            own = replace(whip.vote, step=step)
            divisions += _with_positions(question, own, keys, whip.count.holders, whip)
        elif step in between_elections:
            question, own = between_elections[step]
            holders = {office: people[0] for office, people in question.candidates.items()}
            divisions += _with_positions(question, own, keys, holders, None)
        else:
            divisions += [Division(situation, situation.procedure, key) for key in keys]
    return tuple(divisions)


def _votes_between_elections(
    situation: Situation, vote: MenuVote
) -> dict[str, tuple[Question, Vote]]:
    """Return, for each motion of a decision, the first question in which it is voted on."""
    kind = Goal.parse(vote.id).decision
    if kind is None or vote.decision is None or why_not_counted(situation, kind):
        return {}
    found: dict[str, tuple[Question, Vote]] = {}
    for question in decision_questions(situation, kind):
        for motion in question.votes:
            found.setdefault(motion.step, (question, motion))
    return found


def _has_positions(whip: WhipCount) -> bool:
    """Return False if ``whip`` is on a candidate who is not named, unless attendance decides."""
    if whip.threshold.kind == "quorum" or whip.analysis.question.is_on_sitting_government:
        return True
    return not isinstance(whip.candidate, UnnamedCandidate)


def _whip_for(step: str, awaited: Sequence[WhipCount]) -> WhipCount | None:
    """Return the count of ``step``, or else of an earlier attempt in the same chamber."""
    for whip in awaited:
        if whip.vote.step == step:
            return whip
    for whip in awaited:
        procedure = whip.analysis.question.procedure
        if step not in procedure.reachable_steps(whip.vote.step):
            continue
        if procedure.chamber_of(procedure.steps[step]) == whip.count.composition.chamber:
            return whip
    return None


def _with_positions(
    question: Question,
    vote: Vote,
    keys: Sequence[BallotKey],
    holders: Mapping[str, Candidate],
    whip: WhipCount | None,
) -> Iterator[Division]:
    """Yield the ballots ``keys`` of one step, as if it were the only vote of ``question``."""
    ballots = tuple(key.ballot or MOTION for key in keys)
    question = replace(question, votes=(replace(vote, ballots=ballots),))
    effects = ground(question)
    # Of several votes, this one decides only its own office.
    decided = (vote.fills, question.leading if vote.leads else None)
    holders = {office: who for office, who in holders.items() if office in decided}
    for key, ballot in zip(keys, ballots, strict=True):
        ways = tuple(way for way in question.winning_conditions()[0] if way.ballot == ballot)
        model = ChoiceModel(effects, DecidedAt(0, ballot), question.members, ways, holders)
        yield Division(question.situation, question.procedure, key, model, whip)
