"""A `Question`: everything that the analysis of one goal on one day needs to know.

`build_question` collects the votes that must be won, the commitments that bind, the candidates, and
the rules that a route may drop. They are the sets of the integer program ("The model" in the
manual).

On 21 November 2017 a German government takes one more vote, the election of a chancellor, and
Angela Merkel is the only candidate. The SPD's 153 members are bound by the same commitments, so the
program treats them as one range:

>>> import formateur as fm
>>> question = build_question(fm.load("Germany").on("2017-11-21"), "government")
>>> [vote.step for vote in question.votes], question.candidates
(['first_phase'], {'chancellor': ('merkel',)})
>>> question.commitment("spd-opposition").by
('spd',)
>>> [members.seats for members in question.members if members.party == "spd"]
[153]

Each goal has its own question, because an obstacle to one need not be an obstacle to another. The
boycotts of 7 February 2022 in Iraq blocked that sitting, and were in no conflict set of a
government.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from functools import cached_property
from typing import Literal

from formateur.analysis.goals.candidates import (
    Candidate,
    UnnamedCandidate,
    is_still_eligible,
    path_candidates,
    sitting_candidates,
    unnamed_candidates,
)
from formateur.analysis.goals.implied import (
    cabinet_commitments,
    delegation_commitments,
    incoming_parties,
    own_candidate_commitments,
)
from formateur.analysis.goals.members import MemberRange, Members, bound_members, partition_members
from formateur.analysis.goals.pending_votes import (
    MAJORITY,
    Vote,
    called_vote,
    filling_step,
    next_vote,
    vote_at,
    vote_of_sitting,
    votes_of_path,
    votes_of_successor,
    votes_to_government,
)
from formateur.analysis.goals.winning_conditions import WinningCondition, winning_conditions
from formateur.constitution.constitution import split_path
from formateur.constitution.decisions import DECISION_KINDS, DecisionKind, Path
from formateur.constitution.procedure import Amendment, Procedure
from formateur.constitution.steps import Motion, motion_key
from formateur.errors import UnknownNameError
from formateur.record.model.commitment_terms import (
    Candidacy,
    Commitment,
    Firmness,
    Holding,
    Promise,
)
from formateur.record.model.commitments import Attends, Opposition, StaysAway, Votes
from formateur.record.situation import Situation
from formateur.voting.chamber import Composition
from formateur.voting.evaluation import quotas_of
from formateur.voting.rules import MostVotes

GoalKind = Literal["sitting", "government", "successor", "office", "decision"]


@dataclass(frozen=True, slots=True)
class Goal:
    """What is to succeed.

    The kinds are the next ``sitting``; the ``government`` that is being formed; a ``successor`` to
    the government in the present chamber; filling an ``office``; and a ``decision`` between
    elections, such as the budget.
    """

    kind: GoalKind
    office: str | None = None
    decision: DecisionKind | None = None

    @classmethod
    def parse(cls, text: str | Goal) -> Goal:
        """Read ``sitting``, ``government``, ``successor``, a kind of decision, or an office."""
        match text:
            case Goal():
                return text
            case "sitting" | "government" | "successor":
                return cls(text)
        decision = next((kind for kind in DECISION_KINDS if kind == text), None)
        return cls("decision", decision=decision) if decision else cls("office", text)

    def __str__(self) -> str:
        return self.office or self.decision or self.kind


@dataclass(frozen=True, slots=True)
class Contest:
    """One ballot of an election, with the candidate in question and their rivals.

    If ``is_separate``, each candidate is put to a vote of their own, so that a member can vote
    against one without voting for another.
    """

    ballot: str
    candidate: Candidate
    rivals: tuple[Candidate, ...]
    is_separate: bool = False

    @property
    def candidates(self) -> tuple[Candidate, ...]:
        """Everybody on the ballot paper."""
        return (self.candidate, *self.rivals)


@dataclass(frozen=True, eq=False)
class Question:
    """Whether a candidate or motion can pass some votes, given the rules and commitments.

    Attributes
    ----------
    day, procedure
        The day of the votes, as far as it is known, and the rules of that day.
    leading
        The office that heads the cabinet, if a vote on a government or its head is in question.
    commitments
        The commitments that bind, those on record and the implied ones, sorted by id.
    sitting_promises
        Promises for one sitting only. They show who supports a government, and constrain nobody.
    rules
        The rulings, practices and imposed rules that a route may drop.
    candidates
        The candidates for each office in question.
    contest
        Set if the question is whether one candidate wins one ballot.
    path
        The way to adopt a decision that ``votes`` stand for.
    is_on_sitting_government
        True if the cabinet is given, and its parties vote with it unless they say otherwise.
    """

    goal: Goal
    situation: Situation = field(repr=False)
    day: date
    procedure: Procedure = field(repr=False)
    votes: tuple[Vote, ...]
    leading: str | None
    commitments: tuple[Commitment, ...] = field(repr=False)
    sitting_promises: tuple[Commitment, ...] = field(repr=False)
    rules: tuple[Amendment, ...] = field(repr=False)
    candidates: Mapping[str, tuple[Candidate, ...]]
    contest: Contest | None = None
    path: Path | None = None
    is_on_sitting_government: bool = False

    def for_contest(self, contest: Contest) -> Question:
        """Return the question whether one candidate wins one ballot of this sitting."""
        (vote,) = self.votes
        office = vote.fills or self.leading or ""
        paper = contest.candidates if contest.rivals else ()
        at_ballot = [
            commitment
            for commitment in self.commitments
            if contest.ballot in (commitment.ballots or [contest.ballot])
        ]
        implied = own_candidate_commitments(self.situation, paper, office, at_ballot)
        return replace(
            self,
            votes=(replace(vote, ballots=(contest.ballot,)),),
            commitments=(*self.commitments, *implied),
            candidates={office: (contest.candidate,)},
            contest=contest,
        )

    def without(self, commitments: Iterable[Commitment]) -> Question:
        """Return the same question without some commitments."""
        ids = {commitment.id for commitment in commitments}
        binding = tuple(commitment for commitment in self.commitments if commitment.id not in ids)
        promises = tuple(
            commitment for commitment in self.sitting_promises if commitment.id not in ids
        )
        return replace(self, commitments=binding, sitting_promises=promises)

    @property
    def is_sitting(self) -> bool:
        """True if it is about the next sitting, where it may be open who wins."""
        return self.goal.kind == "sitting"

    @property
    def chooses_cabinet(self) -> bool:
        """True if a new government or its head is voted on, so that the cabinet is open."""
        is_new = self.leading is not None and not self.is_on_sitting_government
        return is_new and any(vote.leads for vote in self.votes)

    @property
    def replaces_government(self) -> bool:
        """True if it is about a successor to a government that is in office."""
        return self.goal.kind == "successor" and not self.situation.awaits_government

    @property
    def office(self) -> str | None:
        """The office whose candidate the question is about; None for a bill, for example."""
        return (
            self.leading if self.leading in self.candidates else next(iter(self.candidates), None)
        )

    @cached_property
    def compositions(self) -> tuple[Composition, ...]:
        """The chamber of each vote."""
        return tuple(vote.composition(self.situation, self.procedure) for vote in self.votes)

    def needs_fixed_number(self, vote: int) -> bool:
        """True if the vote with the index ``vote`` needs a fixed number in favour, whoever comes.

        Only the first ballot of a step is looked at. It is False for a motion.
        """
        step = self.votes[vote].step
        if step not in self.procedure.steps:
            return False
        quotas = quotas_of(self.procedure.rule(step), self.compositions[vote])
        return bool(quotas.in_favour) and not quotas.at_full_attendance

    @property
    def has_seats(self) -> bool:
        """True if the seats of every chamber that votes are on record."""
        return not any(self.situation.unknown_chambers(item.chamber) for item in self.compositions)

    @cached_property
    def bound(self) -> Mapping[str, Members]:
        """The members whom each commitment binds, by its id."""
        return bound_members(self.situation, (*self.commitments, *self.sitting_promises))

    @cached_property
    def members(self) -> tuple[MemberRange, ...]:
        """Everybody who votes, in ranges of members whom the same commitments bind."""
        commitments = (*self.commitments, *self.sitting_promises)
        bound = [(commitment, self.bound[commitment.id]) for commitment in commitments]
        return partition_members(self.situation, self.compositions, bound)

    @cached_property
    def cabinet_parties(self) -> tuple[str, ...]:
        """The parties that may join the cabinet; none unless one is chosen."""
        parties = (members.party for members in self.members if not members.is_individual)
        return tuple(dict.fromkeys(parties)) if self.chooses_cabinet else ()

    def commitment(self, commitment_id: str) -> Commitment | None:
        """Return the commitment or custom with an id."""
        commitments = (*self.commitments, *self.sitting_promises)
        return next(
            (commitment for commitment in commitments if commitment.id == commitment_id), None
        )

    def rule(self, rule_id: str) -> Amendment | None:
        """Return the revocable rule with an id."""
        return next((rule for rule in self.rules if rule.id == rule_id), None)

    @cached_property
    def cache_key(self) -> object:
        """All that a result depends on: on days that differ in nothing else it is the same."""
        situation = self.situation
        state = situation.state
        subjects = [
            commitment.subject for commitment in (*self.commitments, *self.sitting_promises)
        ]
        leaders = self.candidates.get(self.leading or "", ())
        return (
            (self.goal, self.contest, self.votes, self.leading, self.is_on_sitting_government),
            (self.commitments, self.sitting_promises),
            tuple(active.latest.day for active in situation.commitments.values()),
            (id(self.procedure), tuple(rule.id for rule in self.rules)),
            tuple(self.candidates.items()),
            tuple((step, tuple(people)) for step, people in situation.candidates.items()),
            tuple(incoming_parties(situation, leader) for leader in leaders),
            tuple(
                self.is_void(subject)
                for subject in subjects
                if isinstance(subject, Candidacy | Holding)
            ),
            (tuple(state.holders.items()), state.filled, situation.government, situation.incoming),
            tuple((bloc.id, tuple(bloc.members.items())) for bloc in situation.blocs.values()),
            tuple((party, tuple(seats.items())) for party, seats in situation.seats.items()),
            tuple(situation.vacant.items()),
        )

    def is_void(self, subject: Candidacy | Holding) -> bool:
        """Return whether a commitment about ``subject`` has lost its point, and so binds nobody.

        It has if it names people, and none of them can still get the office.
        """
        named = subject.candidate if isinstance(subject, Candidacy) else subject.in_
        if not named:
            return False
        is_in_question = (subject.office or self.leading) in self.candidates
        contest = self.contest
        is_candidacy_in_question = isinstance(subject, Candidacy) and is_in_question
        if contest and not contest.is_separate and is_candidacy_in_question:
            return not any(person in contest.candidates for person in named)

        # A holder need not be eligible, if the commitment is about holding the office or the vote
        # is on the government in office.
        situation = self.situation
        counts_holder = isinstance(subject, Holding) or self.is_on_sitting_government
        offices = [subject.office] if subject.office else list(self.candidates)
        for office in offices:
            for name in named:
                if name not in situation.people:  # a party, say, which cannot drop out
                    return False
                if counts_holder and name == situation.state.holders.get(office):
                    return False
                if is_still_eligible(situation, office, name):
                    return False
        return True

    # --- voting rules -----------------------------------------------------------------------------

    def winning_conditions(
        self, dropped: frozenset[str] = frozenset()
    ) -> tuple[tuple[WinningCondition, ...], ...]:
        """Return the winning conditions of each vote, with some revocable rules dropped."""
        if dropped not in self._conditions:
            procedure = self.procedure_without(dropped)
            self._conditions[dropped] = tuple(
                tuple(self._conditions_of(vote, procedure)) for vote in self.votes
            )
        return self._conditions[dropped]

    def procedure_without(self, dropped: frozenset[str]) -> Procedure:
        """Return the procedure without some revocable rules."""
        return self.situation.procedure_on(self.day, dropped) if dropped else self.procedure

    @cached_property
    def _conditions(self) -> dict[frozenset[str], tuple[tuple[WinningCondition, ...], ...]]:
        return {}

    def _conditions_of(self, vote: Vote, procedure: Procedure) -> Iterator[WinningCondition]:
        composition = vote.composition(self.situation, procedure)
        accepts_any_winner = self.accepts_any_winner(vote)
        for ballot in vote.ballots:
            if (rule := vote.rule(procedure, ballot)) is not None:
                rivals = self.rivals_at(vote, ballot, procedure)
                yield from winning_conditions(
                    ballot, rule, composition, rivals, accepts_any_winner=accepts_any_winner
                )

    def rivals_at(
        self, vote: Vote, ballot: str, procedure: Procedure
    ) -> tuple[Candidate | None, ...]:
        """Return the candidates whom the winner must beat at a ``ballot`` of ``vote``.

        In a contest these are the other names on the ballot paper. Otherwise they are all who run,
        since any of them may be the rival, and None, which stands for anybody not named. There are
        no rivals where members can simply vote against, or at a run-off whose line-up is not known.
        """
        if self.contest:
            return () if self.contest.is_separate else self.contest.rivals
        step = procedure.steps.get(vote.step)
        if step is None or step.votes_on != "candidates" or not vote.fills:
            return ()
        definition = next(definition for definition in step.ballots if definition.id == ballot)
        is_line_up_known = definition.candidates in ("open", "same")
        if not is_line_up_known or not isinstance(definition.needs, MostVotes):
            return ()
        running = (*self.candidates.get(vote.fills, ()), *self.situation.candidates_at(vote.step))
        return (*dict.fromkeys(person for person in running if isinstance(person, str)), None)

    @property
    def listed_rivals(self) -> tuple[Candidate, ...]:
        """The other names on the ballot paper of a contest."""
        return self.contest.rivals if self.contest and not self.contest.is_separate else ()

    def has_several_candidates(self, vote: Vote) -> bool:
        """True for a vote whose ballot paper has two or more names on it."""
        if self.contest:
            return bool(self.listed_rivals)
        step = self.procedure.steps.get(vote.step)
        is_choice = step is not None and step.votes_on == "candidates"
        return is_choice and len(self.situation.candidates_at(vote.step)) > 1

    def accepts_any_winner(self, vote: Vote) -> bool:
        """True if it is enough that somebody is elected, whoever it is."""
        return self.contest is None and (self.is_sitting or not vote.leads)

    def has_quorum(self, vote: int) -> bool:
        """True if the goal is one sitting, and the vote with the index ``vote`` has a quorum."""
        step = self.procedure.steps.get(self.votes[vote].step)
        if not self.is_sitting or step is None:
            return False
        return step.quorum is not None or any(ballot.quorum for ballot in step.ballots)

    def is_preliminary_quorum(self, vote: int) -> bool:
        """True for a vote on the way to a government that needs only a quorum, not a majority."""
        if self.goal.kind != "government" or self.votes[vote].leads:
            return False
        return any(condition.needs_only_presence for condition in self.winning_conditions()[vote])

    def is_decided_by_attendance(self, vote: int) -> bool:
        """True for one sitting that elects somebody as soon as enough members come."""
        conditions = self.winning_conditions()[vote] if self.has_quorum(vote) else ()
        return any(condition.needs_only_presence for condition in conditions)


def parse_goal(situation: Situation, text: Goal | str) -> Goal:
    """Read a goal; raise `UnknownNameError` for an office that the constitution does not have."""
    goal = Goal.parse(text)
    if goal.office and goal.office not in situation.procedure.offices:
        known = ("sitting", "government", "successor", *DECISION_KINDS)
        raise UnknownNameError("goal", goal.office, (*known, *situation.procedure.offices))
    return goal


def build_question(
    situation: Situation,
    goal: Goal | str = "government",
    *,
    level: Firmness = Firmness.PLEDGE,
    under: Candidate | None = None,
) -> Question | None:
    """Return the `Question` for a goal on a day; None if nothing is left to decide.

    For a decision it is the question of the ordinary path. The options are those of `analyze`.

    Raises
    ------
    UnknownNameError
        If the goal is no office of the constitution, or ``under`` is nobody on record.
    """
    goal = parse_goal(situation, goal)
    if goal.decision:
        return next(iter(decision_questions(situation, goal.decision, level=level)), None)
    if isinstance(under, str) and under not in situation.people:
        raise UnknownNameError("person", under, situation.people)
    day, procedure, votes, leading = _pending_votes(situation, goal)
    if not votes:
        return None
    in_force = _commitments_in_force(situation, day, level)
    is_sitting = goal.kind == "sitting"
    called_for = day if is_sitting and called_vote(situation) else None
    binding = [commitment for commitment in in_force if commitment.sitting in (None, called_for)]
    if is_sitting and votes[0].topic and not situation.awaits_government:
        return _government_question(situation, goal, votes, binding, day)
    promises = () if is_sitting else tuple(_sitting_promises(situation, procedure, in_force))
    if goal.kind == "successor":
        # What was said of people and sittings belongs to the formation in which it was said.
        binding = [commitment for commitment in binding if _outlasts_formation(commitment)]
        promises = ()
        office = leading or ""
        anybody = unnamed_candidates(situation, procedure, office, office, ())
        domains = {office: (under,) if under and under != UnnamedCandidate() else anybody}
    else:
        commitments = (*binding, *promises)
        domains = _candidates(
            situation, procedure, votes, leading, commitments, is_sitting=is_sitting, under=under
        )
    rules = _revocable_rules(situation, day, votes)
    return Question(
        goal, situation, day, procedure, votes, leading, tuple(binding), promises, rules, domains
    )


def decision_questions(
    situation: Situation, kind: DecisionKind, *, level: Firmness = Firmness.PLEDGE
) -> tuple[Question, ...]:
    """Return a question for each path to a decision; none if the constitution has no such vote."""
    decision = situation.procedure.decision(kind)
    if decision is None:
        return ()
    called = called_vote(situation)
    goal, questions = Goal("decision", decision=kind), []
    for path in decision.paths:
        votes = votes_of_path(kind, decision, path)
        is_called = called is not None and any(vote.step == called.step for vote in votes)
        day = called.day if called and is_called else None
        binding = _current_commitments(situation, level, day)
        question = _government_question(situation, goal, votes, binding, situation.day)
        questions.append(replace(question, path=path))
    return tuple(questions)


def majority_question(situation: Situation, chamber: str | None = None) -> Question:
    """Return the question whether the government has a majority of a chamber's members."""
    votes = (Vote(MAJORITY, topic="bill", chamber=chamber),)
    binding = _current_commitments(situation, Firmness.PLEDGE, None)
    goal = Goal("decision", decision="bill")
    return _government_question(situation, goal, votes, binding, situation.day)


def _government_question(
    situation: Situation,
    goal: Goal,
    votes: tuple[Vote, ...],
    commitments: Iterable[Commitment],
    day: date,
) -> Question:
    """Return a question on the government in office, where only statements on votes count."""
    procedure = situation.procedure_on(day) if day != situation.day else situation.procedure
    leading = procedure.leading_office if any(vote.leads for vote in votes) else None
    kinds = Votes | Opposition | Attends | StaysAway
    stated = [
        commitment
        for commitment in commitments
        if isinstance(commitment, kinds) or (leading and isinstance(commitment.subject, Candidacy))
    ]
    stated += cabinet_commitments(situation)
    stated += list(delegation_commitments(situation, stated, votes[0].topic))
    head = situation.government.head or UnnamedCandidate()
    return Question(
        goal,
        situation,
        day,
        procedure,
        votes,
        leading,
        commitments=tuple(stated),
        sitting_promises=(),
        rules=_revocable_rules(situation, day, votes),
        candidates={leading: (head,)} if leading else {},
        is_on_sitting_government=True,
    )


def _commitments_in_force(situation: Situation, day: date, level: Firmness) -> list[Commitment]:
    """Return the customs and commitments that are firm enough and last until a day, by id."""
    on_record = (active.commitment for active in situation.commitments.values())
    in_force = (
        commitment
        for commitment in (*situation.customs, *on_record)
        if commitment.level >= level and (commitment.until or day) >= day
    )
    return sorted(in_force, key=lambda commitment: commitment.id)


def _current_commitments(
    situation: Situation, level: Firmness, sitting: date | None
) -> list[Commitment]:
    """Return the commitments of at least ``level`` that bear on a vote between elections.

    ``sitting`` is the day for which the vote is called, if it is. If it is not, commitments on a
    candidate that date from before the government's appointment are spent, and are left out.
    """
    appointed = situation.government.appointed or date.min
    current = []
    for commitment in _commitments_in_force(situation, sitting or situation.day, level):
        if commitment.sitting not in (None, sitting):
            continue
        if sitting is None and isinstance(commitment.subject, Candidacy):
            active = situation.commitments.get(commitment.id)
            if active is not None and active.latest.day < appointed:
                continue
        current.append(commitment)
    return current


def _outlasts_formation(commitment: Commitment) -> bool:
    """True for a commitment about parties, and not about a person or a vote."""
    if isinstance(commitment.subject, Candidacy):
        return bool(commitment.subject.of)
    if isinstance(commitment.subject, Holding):
        return False
    return not isinstance(commitment, Votes | Attends | StaysAway)


def _sitting_promises(
    situation: Situation, procedure: Procedure, commitments: Iterable[Commitment]
) -> Iterator[Commitment]:
    """Yield the promises for a coming sitting that also show support for a government."""
    called = called_vote(situation)
    is_tonight = called is not None and called.day == situation.day
    first_day = situation.day if is_tonight else situation.day + timedelta(days=1)
    days_of_motions = {  # these lead to no new government
        sitting.day
        for sitting in situation.sittings
        if isinstance(procedure.elements.get(sitting.step), Motion)
    }
    for commitment in commitments:
        day = commitment.sitting
        if day is None or day < first_day or day in days_of_motions:
            continue
        promises = any(isinstance(clause, Promise) for clause in commitment.clauses())
        # A boycott also holds a promise (to stay away), but that is no support for a government.
        if promises and (commitment.is_promise_only or isinstance(commitment.subject, Candidacy)):
            yield commitment


def _countable_votes(situation: Situation) -> tuple[Vote, ...]:
    """Return those votes on a successor that are held in chambers whose seats are on record.

    If there are none, a majority of the first chamber stands in for them.
    """
    procedure, votes = situation.procedure, []
    for vote in votes_of_successor(procedure):
        element = procedure.elements.get(vote.step)
        if element and not situation.unknown_chambers(procedure.chamber_of(element)):
            votes.append(vote)
    return tuple(votes) or (Vote(MAJORITY, leads=True),)


def _pending_votes(
    situation: Situation, goal: Goal
) -> tuple[date, Procedure, tuple[Vote, ...], str | None]:
    """Return the day of the votes, its procedure, the votes, and the leading office."""
    procedure, today = situation.procedure, situation.day
    leading = procedure.leading_office
    if goal.kind == "sitting":
        return _next_sitting_vote(situation)
    if goal.kind == "successor":
        has_seats = leading is not None and bool(situation.composition().parties)
        return today, procedure, _countable_votes(situation) if has_seats else (), leading
    if goal.office and goal.office != leading:
        step = filling_step(situation, procedure, goal.office)
        if step is None or goal.office in situation.state.filled:
            return today, procedure, (), None
        return today, procedure, (vote_at(situation, procedure, step, leads=False),), None
    return today, procedure, votes_to_government(situation, procedure), leading


def _next_sitting_vote(
    situation: Situation,
) -> tuple[date, Procedure, tuple[Vote, ...], str | None]:
    """Return the vote that is called, by the law of its day; or the next, as if it were today."""
    called = called_vote(situation)
    step = next_vote(situation)
    day = called.day if called else situation.day
    procedure = situation.procedure_on(day)
    if step is None or step not in procedure.elements:
        return day, procedure, (), None
    vote = vote_of_sitting(situation, procedure, step)
    return day, procedure, (vote,), procedure.leading_office if vote.leads else None


def _candidates(
    situation: Situation,
    procedure: Procedure,
    votes: tuple[Vote, ...],
    leading: str | None,
    commitments: tuple[Commitment, ...],
    *,
    is_sitting: bool,
    under: Candidate | None,
) -> dict[str, tuple[Candidate, ...]]:
    """Return the possible winners of each office that ``votes`` fill, and of ``leading``.

    ``under`` fixes who leads the government.
    """
    offices = [vote.fills for vote in votes if vote.fills]
    if leading:
        offices.append(leading)
    domains = {}
    for office in dict.fromkeys(offices):
        if office == leading and under == UnnamedCandidate():
            found = unnamed_candidates(situation, procedure, office, leading, commitments)
        elif office == leading and under:
            found = (under,)
        elif is_sitting:
            found = sitting_candidates(situation, procedure, votes[0], office, leading, commitments)
        else:
            found = path_candidates(situation, procedure, votes, office, leading, commitments)
        domains[office] = found
    return domains


def _revocable_rules(
    situation: Situation, day: date, votes: Iterable[Vote]
) -> tuple[Amendment, ...]:
    """Return the rulings, practices and imposed rules that touch what a vote requires."""
    steps = {vote.step for vote in votes}
    rules = situation.rules_on(day)
    return tuple(rule for rule in rules if rule.is_revocable and _affects_votes(rule, steps))


def _affects_votes(rule: Amendment, steps: set[str]) -> bool:
    """True if a rule sets the quorum or the ballots of one of some steps or motions."""
    for path in rule.set:
        match split_path(path):
            case ("steps" | "motions" as section, name, *keys):
                element = name if section == "steps" else motion_key(name)
                if element in steps and not {"quorum", "needs", "ballots"}.isdisjoint(keys):
                    return True
    return False
