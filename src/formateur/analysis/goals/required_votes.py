"""The quotas and quorums on the way to a government, from the constitution alone.

Iraq's cabinet needs 165 of 329 votes. But first a president is elected, at a sitting that 220 must
attend. That is the hardest vote on the path, so 329 - 220 + 1 = 110 members can block a government.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from formateur.analysis.goals.pending_votes import Vote, actor_of
from formateur.analysis.goals.winning_conditions import Requirement, winning_conditions
from formateur.constitution.consequences import Sanction, sanction_of
from formateur.constitution.procedure import Procedure
from formateur.voting.chamber import Composition, Size
from formateur.voting.rules import MostVotes, Rule, thresholds_of
from formateur.voting.tally import Action

# The triggers of the transitions that are taken when a step brings no government.
FAILURES = ("failed", "exhausted", "tries", "deadline", "mandates")


@dataclass(frozen=True, slots=True)
class RequiredVote:
    """A vote that ``quota`` members pass whatever the others do, if ``quorum`` are present."""

    step: str
    kind: str
    quota: int
    quorum: int
    cite: str | None

    @property
    def members_needed(self) -> int:
        """The larger of the quota and the quorum."""
        return max(self.quota, self.quorum)


@dataclass(frozen=True, slots=True)
class FormationPath:
    """The steps from an election to a government in a hung parliament.

    ``votes`` are all votes on the path. ``government_vote`` is the vote of investiture, or else the
    motion that the government must survive; its chamber has ``members`` seats.
    ``sanction`` is what follows if the strictest deadline is missed; None if none is on record.
    """

    steps: tuple[str, ...]
    votes: tuple[RequiredVote, ...]
    government_vote: RequiredVote | None
    members: int
    sanction: Sanction | None

    @property
    def hardest_vote(self) -> RequiredVote | None:
        """The vote that asks for most members, the first of several."""
        return max(self.votes, key=lambda vote: vote.members_needed, default=None)

    @property
    def blocking_size(self) -> int | None:
        """Fewest members who can stop it somewhere, by staying away or by voting."""
        heights = [vote.members_needed for vote in (*self.votes, self.government_vote) if vote]
        return self.members - max(heights) + 1 if heights else None


def formation_path(procedure: Procedure, start: str = "election") -> FormationPath:
    """Return the way to a government under a procedure, from an election or another ``start``.

    A vote for whoever must act on the way counts as on it, unless the last holder stays until
    then: without a president nobody in Lebanon can sign the decree that names a government.

    Examples
    --------
    Iraq: 165 of 329 make a government, 220 must be there to elect the president; 110 can stop it.

    >>> from datetime import date
    >>> import formateur as fm
    >>> path = formation_path(fm.load_constitution("iraq-2005").on(date(2022, 2, 7)))
    >>> hardest = path.hardest_vote
    >>> path.government_vote.quota, hardest.step, hardest.members_needed, path.blocking_size
    (165, 'president', 220, 110)
    """
    steps = steps_to_government(procedure, start)
    voting = [name for name in steps if procedure.steps[name].ballots]
    before = [name for name in _votes_for_actors(procedure, steps) if name not in voting]
    # a consultation puts nobody in office: who is chosen there has still to withstand parliament
    sitting = [name for name in voting if procedure.steps[name].form == "sitting"]
    leads = [name for name in sitting if procedure.is_on_government(procedure.steps[name].fills)]
    government_vote = max(
        (required_vote(procedure, name) for name in reversed(leads)),
        key=lambda vote: vote.quota,
        default=_censure_motion(procedure),
    )
    chamber = next(iter(procedure.chambers))
    if voting:
        deciding = government_vote.step if government_vote and leads else voting[-1]
        chamber = procedure.chamber_of(procedure.steps[deciding])
    votes = tuple(required_vote(procedure, name) for name in (*before, *voting))
    return FormationPath(
        steps,
        votes,
        government_vote,
        procedure.members(chamber),
        _gravest_sanction(procedure, (*before, *steps[:1])),
    )


def _votes_for_actors(procedure: Procedure, steps: tuple[str, ...]) -> list[str]:
    """Return the votes that fill an office which must act at ``steps`` and can fall vacant."""
    actors = {actor_of(procedure, procedure.steps[name]) for name in steps}
    votes = []
    for name, step in procedure.steps.items():
        if not (step.ballots and step.fills and step.fills in actors):
            continue
        office = procedure.offices[step.fills]
        # An outline gives no term, and does not say who stands in.
        if office.term and office.until_filled != "outgoing holder":
            votes.append(name)
    return votes


def steps_to_government(procedure: Procedure, start: str = "election") -> tuple[str, ...]:
    """Return the steps from an election to a government, if all goes well in a hung parliament."""
    leads = {
        **procedure.leads_to_government,
        **{name: name in procedure.government_ends for name in procedure.ends},
    }
    current = next((name for name in procedure.start_steps(start) if leads.get(name)), None)
    steps: list[str] = []
    while current in procedure.steps and current not in steps:
        step = procedure.steps[current]
        if step.only_if and step.only_if.seats and step.otherwise:
            current = step.otherwise
            continue
        steps.append(current)
        targets = [
            target
            for target in (*step.success_targets(), step.not_moved)
            if target and target != step.otherwise
        ]
        current = next((target for target in targets if leads[target]), None)
    return tuple(steps)


def later_attempts(procedure: Procedure, first: Sequence[str]) -> list[tuple[str, ...]]:
    """Return the steps of each further way to a government that opens if the ``first`` fail.

    A failure that only leads back to an earlier step opens none: that step has its own limit.

    Examples
    --------
    >>> import formateur as fm
    >>> poland = fm.load("Poland").on("2023-11-27").procedure
    >>> later_attempts(poland, steps_to_government(poland))
    [('sejm_vote', 'sejm_oath'), ('last_appointment', 'last_vote')]
    """
    attempts = []
    known = list(first)
    for name in known:  # which grows, so that the failure of each new step is followed too
        for edge in procedure.steps[name].transitions():
            if edge.trigger not in FAILURES or edge.target in known:
                continue
            if attempt := _attempt_from(procedure, edge.target, known):
                attempts.append(attempt)
                known.extend(attempt)
    return attempts


def _attempt_from(procedure: Procedure, start: str, known: Sequence[str]) -> tuple[str, ...]:
    """Return the new steps from ``start`` to a government; none if a ``known`` choice recurs."""
    if not procedure.leads_to_government.get(start):
        return ()
    # Saxony-Anhalt's vote on ending the term leads to a government only by failing.
    path = procedure.path_to_government(start)[:-1] or (start,)
    if any(name in known and procedure.steps[name].chooses_person for name in path):
        return ()
    return tuple(name for name in path if name not in known)


def steps_of_all_attempts(procedure: Procedure, first: Sequence[str]) -> list[str]:
    """Return the ``first`` steps and those of the `later_attempts`, with what all share at the end.

    In Slovenia the ministers are voted on after whichever round has elected the prime minister.
    """
    later = [name for attempt in later_attempts(procedure, first) for name in attempt]
    shared = {step for name in later for step in procedure.path_to_government(name)}
    for index, name in enumerate(first):
        opens_attempt = any(target in later for target in procedure.successors(name))
        if name in shared and not opens_attempt:
            return [*first[:index], *later, *first[index:]]
    return [*first, *later]


def required_vote(procedure: Procedure, name: str, *, must_fail: bool = False) -> RequiredVote:
    """Return the quota and quorum of a motion, or of the easiest ballot of a step.

    With ``must_fail``, the quota is the number of members who are sure to defeat the motion.
    """
    element = procedure.elements[name]
    composition = full_composition(procedure, procedure.chamber_of(element))
    ballots = tuple(ballot.id for ballot in getattr(element, "ballots", ())) or ("motion",)
    vote = Vote(name, ballots, must_fail=must_fail)
    rules = [vote.rule(procedure, ballot) for ballot in ballots]
    return min(
        (_ballot_requirement(name, rule, composition) for rule in rules if rule),
        key=lambda required: required.quota,
    )


def _censure_motion(procedure: Procedure) -> RequiredVote | None:
    """Return the motion that a government without a vote of investiture must withstand."""
    name = next(
        (name for end in procedure.government_ends for name in procedure.motions_to_survive(end)),
        None,
    )
    return replace(required_vote(procedure, name, must_fail=True), kind="none") if name else None


def _ballot_requirement(name: str, rule: Rule, composition: Composition) -> RequiredVote:
    counts = {threshold.count for threshold in thresholds_of(rule.needs, rule.conditions)}
    kind = "negative" if counts == {"against"} or rule.votes_on == "rejection" else "positive"
    if isinstance(rule.needs, MostVotes):
        kind = "plurality"
    quorum = (
        smallest_winning_count(Rule(rule.quorum, conditions=rule.conditions), composition)
        if rule.quorum
        else 0
    )
    return RequiredVote(
        name,
        kind,
        smallest_winning_count(replace(rule, quorum=None), composition),
        quorum,
        rule.cite,
    )


def smallest_winning_count(rule: Rule, composition: Composition) -> int:
    """Return the fewest members who carry a vote whatever all others do.

    Those of several groups add up. A group that may be the whole chamber counts only where nothing
    else is asked for.
    """
    counts = []
    for condition in winning_conditions("", rule, composition):
        whole = [
            _members_needed(requirement, composition.whole.members)
            for requirement in condition.requirements
            if requirement.group is None
        ]
        sizes = [
            (requirement, composition.size(requirement.group).members)
            for requirement in condition.requirements
            if requirement.group
        ]
        groups = [
            _members_needed(requirement, size)
            for requirement, size in sizes
            if size < composition.whole.members or not whole
        ]
        counts.append(max(*whole, sum(groups), 0))
    return min(counts)


def _members_needed(requirement: Requirement, size: int) -> int:
    """Return how many of a group must vote in favour if all the others do their worst."""
    in_favour = requirement.weights[Action.FOR]
    against = requirement.weights[Action.NO_SUPPORT]
    return -(-(requirement.lower_bound - against * size) // (in_favour - against))


def full_composition(procedure: Procedure, chamber: str) -> Composition:
    """Return a chamber as the law has it, with every seat taken.

    A group that members choose may be all of them.
    """
    members = procedure.members(chamber)
    groups = dict.fromkeys(procedure.chambers[chamber].groups, members) | procedure.groups(chamber)
    return Composition(
        chamber, Size(members, members), {name: Size(size, size) for name, size in groups.items()}
    )


def _gravest_sanction(procedure: Procedure, starts: Iterable[str]) -> Sanction | None:
    """Return what the strictest deadline does when it runs out, even one that follows a failure."""
    steps = {name for start in starts for name in procedure.reachable_steps(start)}
    sanctions = []
    for name, deadline in procedure.all_deadlines.items():
        awaited = deadline.until or name
        if awaited in steps or awaited in procedure.government_ends:
            sanctions.append(sanction_of(procedure, name, deadline.late))
    for name in steps:
        step = procedure.steps[name]
        for mandate in step.mandates:
            if mandate.lasts:
                sanctions.append(Sanction.NEXT_STEP)
            if mandate.within:
                sanctions.append(sanction_of(procedure, name, mandate.late))
    return max(sanctions, default=None)
