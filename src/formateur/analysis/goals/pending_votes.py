"""The votes that must still pass to reach a goal: the next sitting, a government, or an office.

Where the constitution has no vote of investiture, the government must instead be able to survive a
motion of no confidence, at which it is the opposition that needs the numbers.

The votes are those on the shortest path from the pending step. Iraq has its speaker in February
2022, and must elect a president before a cabinet can ask for confidence:

>>> import formateur as fm
>>> iraq = fm.load("Iraq").on("2022-02-06")
>>> [vote.step for vote in votes_to_government(iraq, iraq.procedure)]
['president', 'programme', 'ministers']
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from typing import Literal

from formateur.constitution.consequences import first_dissolution
from formateur.constitution.decisions import Decision, DecisionKind, Path
from formateur.constitution.procedure import Procedure
from formateur.constitution.step_text import is_deputy_step
from formateur.constitution.steps import (
    GOVERNMENT_VOTES,
    NO_CONSEQUENCE,
    WITHOUT_LIMIT,
    Ballot,
    End,
    Motion,
    Step,
    motion_key,
)
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import Sitting
from formateur.voting.chamber import Composition
from formateur.voting.rules import Bound, Rule, VoteThreshold

ON_A_PERSON = ("nominee", "candidates", "each candidate")
MAX_STEPS = 20  # looked ahead for the next vote
MOTION = "motion"  # the id of the only ballot of a motion
MAJORITY = ""  # in the place of a step: more than half of the members
MAJORITY_RULE = Rule(needs=VoteThreshold(in_favour=Bound.parse("more than 1/2 of members")))


@dataclass(frozen=True, slots=True)
class Vote:
    """A motion or step that must still pass; any one of its ``ballots`` is enough.

    Attributes
    ----------
    step
        A key of ``Procedure.elements``, or `MAJORITY` where the constitution has no such vote.
    fills
        The office that it fills.
    leads
        Whether it is a vote on a government or on its head.
    is_nomination
        Marks a vote that nominates for that office without filling it (in Bosnia the Presidency
        nominates and the House confirms).
    must_fail
        Whether it is a motion against the government. To support the goal is then to vote against.
    is_repeated
        Whether the first ballot has been held and has failed.
    topic
        What a motion is about, for commitments to vote for or against it.
    government_side
        Whether the government, or the candidate, is for the goal or against it.
    chamber
        The chamber of a `MAJORITY`; by default the first.
    """

    step: str
    ballots: tuple[str, ...] = (MOTION,)
    fills: str | None = None
    leads: bool = False
    is_nomination: bool = False
    must_fail: bool = False
    is_repeated: bool = False
    topic: DecisionKind | None = None
    government_side: Literal["for", "against", "undeclared"] = "for"
    chamber: str | None = None

    def rule(self, procedure: Procedure, ballot: str) -> Rule | None:
        """Return the rule of one of its ballots; None if the procedure does not have it.

        A motion against a government must fail, whatever its supporters do. That it may find no
        quorum is not relied on, since they would bring one about if they could carry it.
        """
        if self.step == MAJORITY:
            return MAJORITY_RULE
        element = procedure.elements.get(self.step)
        if isinstance(element, Motion):
            rule = procedure.rule(self.step)
            return replace(rule, votes_on="rejection", quorum=None) if self.must_fail else rule
        if element is None or ballot not in {definition.id for definition in element.ballots}:
            return None
        return procedure.rule(self.step, ballot)

    def composition(self, situation: Situation, procedure: Procedure) -> Composition:
        """Return the chamber that votes."""
        if self.chamber:
            return situation.chamber(self.chamber)
        return situation.composition(self.step, procedure)


# --- the next sitting -----------------------------------------------------------------------------


def next_vote(situation: Situation) -> str | None:
    """Return the step of the next vote; None if none lies ahead.

    It is the one called for the nearest day; failing that, the election to a vacant office whose
    holder must act before a government can be formed; failing that, the first vote after the
    pending step.
    """
    procedure = situation.procedure
    if called := called_vote(situation):
        return called.step
    if prerequisites := next(
        _prerequisite_votes(situation, procedure, procedure.path_to_government(situation.stage)),
        None,
    ):
        return prerequisites
    current = situation.stage
    for _ in range(MAX_STEPS):
        if current not in procedure.steps:
            return None
        # After the record's end a deputy speaker may have been elected, as few reports tell that.
        may_be_over = situation.day in situation.gap and is_deputy_step(current, procedure)
        if procedure.steps[current].kind == "ballots" and not may_be_over:
            return current
        aside = ("exhausted", "otherwise", "deadline", "mandates")
        current = next(
            (
                transition.target
                for transition in procedure.steps[current].transitions()
                if transition.trigger not in aside
            ),
            None,
        )
    return None


def called_vote(situation: Situation) -> Sitting | None:
    """Return the next sitting that is called for a vote, if any.

    A sitting for an act that leads to a vote counts as one for that vote: the chamber opens, and
    elects its speaker. A sitting of today that has not been held is still to come.
    """
    procedure = situation.procedure
    called = []
    for sitting in situation.sittings:
        element = procedure.elements.get(sitting.step)
        if element is None or sitting.day < situation.day:
            continue
        then = element.then if isinstance(element, Step) else None
        if then in procedure.steps and procedure.steps[then].ballots:
            called.append(replace(sitting, step=then))
        elif isinstance(element, Motion) or element.ballots:
            called.append(sitting)
    return min(called, key=lambda sitting: sitting.day, default=None)


def vote_of_sitting(situation: Situation, procedure: Procedure, name: str) -> Vote:
    """Return the vote that a sitting is called for, with the ballots that can be held at it."""
    if isinstance(motion := procedure.elements[name], Motion):
        successor = any(sitting.candidate for sitting in situation.sittings if sitting.step == name)
        return _motion(procedure, name, motion, successor=successor)
    fills = procedure.steps[name].fills
    ballots = tuple(ballot.id for ballot in same_day_ballots(situation, procedure, name))
    leads = procedure.is_on_government(fills)
    return Vote(name, ballots, fills, leads, is_repeated=_is_repeated(situation, procedure, name))


def _is_repeated(situation: Situation, procedure: Procedure, name: str) -> bool:
    """True if the last ballot of a step, or of another for the same office, has failed.

    Not in an earlier formation, nor where the law begins with the first ballot at each sitting.
    """
    step = procedure.steps[name]
    if step.each_sitting == "restart":
        return False
    alike = {
        key for key, other in procedure.steps.items() if step.fills and other.fills == step.fills
    }
    start = situation.state.formation_start or situation.period.begins
    lately = [ballot for ballot in situation.ballots if ballot.day >= start]
    outcomes = [ballot.recorded for ballot in lately if ballot.step in {name, *alike}]
    counted = [outcome for outcome in outcomes if outcome not in ("void", "no_quorum")]
    return bool(counted) and counted[-1] != "passed"


def _motion(procedure: Procedure, name: str, motion: Motion, *, successor: bool) -> Vote:
    """Return the vote on a motion: on a successor, of confidence, of censure, or any other."""
    # until a successor is named, the question is whether the government holds
    if motion.constructive and successor:
        return Vote(name, fills=procedure.leading_office, leads=True)
    if motion.failed not in (None, NO_CONSEQUENCE):  # the government falls if it fails
        return Vote(name, leads=True, topic="confidence")
    if procedure.is_censure_motion(name):
        return censure_vote(name)
    return Vote(name, government_side="undeclared")


def censure_vote(name: str) -> Vote:
    """Return the vote on a motion of no confidence, which the government must survive."""
    return Vote(name, leads=True, must_fail=True, topic="censure")


def same_day_ballots(situation: Situation, procedure: Procedure, step: str) -> tuple[Ballot, ...]:
    """Return the ballot that is due, and those that may follow it on the same day.

    They end before a ballot that needs an interval, and with one that may still be repeated.
    """
    ballots = procedure.steps[step].ballots
    track = situation.state.track_at(step)
    first = held = 0
    if track and procedure.steps[step].each_sitting != "restart":
        first = min(track.ballot, len(ballots) - 1)
        held = track.times_held
    last = first
    while last + 1 < len(ballots):
        if ballots[last + 1].gap is not None or not _is_last_time(ballots[last], held):
            break
        last += 1
        held = 0
    return ballots[first : last + 1]


def _is_last_time(ballot: Ballot, held: int) -> bool:
    return ballot.times != WITHOUT_LIMIT and int(ballot.times) - held <= 1


# --- a government ---------------------------------------------------------------------------------


def steps_ahead(situation: Situation, procedure: Procedure) -> tuple[str, ...]:
    """Return the shortest way from the pending step to a government, with its end.

    It leaves out a step that is held only for an officeholder who has already gone, such as
    Sweden's vote on the sitting prime minister after a resignation.
    """
    path = procedure.path_to_government(situation.stage)
    for index, name in enumerate(path[:-1]):
        step = procedure.steps[name]
        condition = step.only_if
        if not (index and step.otherwise and condition and condition.office):
            continue
        filled_first = {procedure.steps[earlier].fills for earlier in path[:index]}
        is_held = situation.state.is_held(procedure, condition.office, situation.day)
        if condition.state == "held" and not is_held and condition.office not in filled_first:
            return path[:index] + procedure.path_to_government(step.otherwise)
    return path


def votes_to_government(situation: Situation, procedure: Procedure) -> tuple[Vote, ...]:
    """Return the votes that must still pass before a government is in office, in order.

    First come elections to vacant offices whose holders must act, then the votes on the path. If
    none of these is an investiture, the motions of no confidence that it must survive are added.
    """
    path = steps_ahead(situation, procedure)
    leading = procedure.leading_office
    if not path:
        return ()
    prerequisites = tuple(
        vote_at(situation, procedure, name, leads=False)
        for name in _prerequisite_votes(situation, procedure, path)
    )
    votes = tuple(
        vote_at(
            situation,
            procedure,
            name,
            leads=procedure.is_on_government(procedure.steps[name].fills),
        )
        for name in path
        if name in procedure.steps and procedure.steps[name].kind == "ballots"
    )
    invested = any(vote.leads and procedure.steps[vote.step].form == "sitting" for vote in votes)
    if invested or _has_been_invested(situation, procedure, leading):
        return (*prerequisites, *votes)
    return (*prerequisites, *votes, *map(censure_vote, procedure.motions_to_survive(path[-1])))


def votes_of_successor(procedure: Procedure) -> tuple[Vote, ...]:
    """Return the votes that a new government needs in the present chamber, from the beginning.

    Where no vote makes or removes a government, or none is on record, that is a majority of the
    members.
    """
    leading = procedure.leading_office
    starts = (*procedure.start_steps(f"vacancy of {leading}"), *procedure.start_steps("election"))
    path = next(filter(None, map(procedure.path_to_government, starts)), ())
    votes = []
    for name in path[:-1]:
        step = procedure.steps[name]
        if step.ballots and step.form == "sitting" and procedure.is_on_government(step.fills):
            ballots = tuple(ballot.id for ballot in step.ballots)
            votes.append(Vote(name, ballots, step.fills, leads=True))
    censure = procedure.motions_to_survive(path[-1]) if path else ()
    censure = censure or tuple(procedure.motions_of_kind("censure")[:1])
    return tuple(votes or map(censure_vote, censure)) or (Vote(MAJORITY, leads=True),)


def votes_of_path(kind: DecisionKind, decision: Decision, path: Path) -> tuple[Vote, ...]:
    """Return the votes on one path to a decision between elections."""
    passes = (
        Vote(
            motion_key(name),
            leads=kind == "confidence",
            topic=kind,
            government_side=decision.government,
        )
        for name in path.passes
    )
    return (*passes, *(censure_vote(motion_key(name)) for name in path.survives))


def vote_at(situation: Situation, procedure: Procedure, name: str, *, leads: bool) -> Vote:
    """Return the vote of a step, with the ballots that are still to come."""
    step = procedure.steps[name]
    track = situation.state.track_at(name)
    ballots = [ballot.id for ballot in step.ballots]
    first = track.ballot if track and step.each_sitting != "restart" else 0
    is_nomination = leads and step.fills is None and step.votes_on in ON_A_PERSON
    to_come = tuple(ballots[min(first, len(ballots) - 1) :])
    is_repeated = _is_repeated(situation, procedure, name)
    return Vote(name, to_come, step.fills, leads, is_nomination, is_repeated=is_repeated)


def _has_been_invested(situation: Situation, procedure: Procedure, leading: str | None) -> bool:
    """True if the vote on the incoming government has been carried, and only acts are left."""
    for name, _ in situation.state.completed:
        step = procedure.steps.get(name)
        if step is None or step.kind != "ballots" or step.form != "sitting":
            continue
        if step.votes_on in GOVERNMENT_VOTES or (step.fills is not None and step.fills == leading):
            return True
        if step.votes_on == "nominee" and not step.fills:  # Estonia's is appointed afterwards
            return True
    return False


def _prerequisite_votes(
    situation: Situation, procedure: Procedure, path: tuple[str, ...]
) -> Iterator[str]:
    """Yield the votes that fill the vacant offices whose holders must act on the way.

    Lebanon from October 2022: nobody could sign the decree that forms a government, since there was
    no president. Not where the law names another office that acts meanwhile (``until_filled``).
    """
    filled: set[str | None] = set()
    for name in path:
        step = procedure.steps.get(name)
        if step is None:
            continue
        actor = actor_of(procedure, step)
        prerequisites = actor is not None and actor not in filled and situation.is_vacant(actor)
        if actor and prerequisites and deputy_of(procedure, actor) is None:
            vote = filling_step(situation, procedure, actor)
            if vote is not None and vote not in path:
                yield vote
            filled.add(actor)
        filled.add(step.fills)


def deputy_of(procedure: Procedure, office: str) -> str | None:
    """Return the office that acts for a vacant one, if the constitution names any."""
    deputy = procedure.offices[office].until_filled
    return deputy if deputy in procedure.offices else None


def actor_of(procedure: Procedure, step: Step) -> str | None:
    """Return the office whose holder performs a step; None for a vote, or an actor without one."""
    office = (step.by or "").split(",")[0]
    return office if step.kind == "act" and office in procedure.offices else None


# --- an office ------------------------------------------------------------------------------------


def filling_step(situation: Situation, procedure: Procedure, office: str) -> str | None:
    """Return the vote that fills an office: one pending, one that may follow it, or the first.

    Greece fills the presidency at one step in the old chamber and at another in the new one (art.
    32(4)).
    """
    votes = [
        name
        for name, step in procedure.steps.items()
        if step.kind == "ballots" and step.fills == office
    ]
    pending = [track.step for track in situation.state.tracks]
    for names in (pending, {name for step in pending for name in procedure.reachable_steps(step)}):
        for name in votes:
            if name in names:
                return name
    return next(iter(votes), None)


def default_goal(situation: Situation) -> str:
    """Return the goal that `analyze` takes if none is given.

    That is the next vote if it is called, is on somebody who holds a mandate, or elects the head of
    state. Otherwise it is the government that is being formed, or else the one after the present.
    """
    procedure, step = situation.procedure, next_vote(situation)
    is_forming = bool(votes_to_government(situation, procedure))
    if step is None:
        return "government" if is_forming else "successor"
    if called_vote(situation) or not is_forming:
        return "sitting"
    fills = procedure.steps[step].fills
    is_informal = situation.track and situation.track.is_informal
    if is_informal and procedure.steps[step].votes_on == "candidates":
        return "government"  # anybody may yet stand against them
    is_on_nominee = procedure.is_on_government(fills) and situation.nominee
    return (
        "sitting"
        if is_on_nominee or (fills and fills == procedure.head_of_state_office)
        else "government"
    )


def unreported_vote(situation: Situation, today: date) -> Sitting | None:
    """Return a vote that was called for a day before ``today``, and has no outcome on record."""
    called = next(iter(situation.unreported_sittings), None) or called_vote(situation)
    return called if called and called.day < today else None


def dissolution_ahead(situation: Situation, procedure: Procedure, step: str | None) -> End | None:
    """Return the dissolution to which failure from a step on, or a deadline, can lead."""
    steps = sorted(procedure.reachable_steps(step)) if step else []
    targets: list[object] = [target for name in steps for target in procedure.successors(name)]
    targets += [deadline.late for deadline in situation.deadlines]
    # Spain's two months only begin with the first ballot.
    targets += [
        deadline.late
        for deadline in procedure.deadlines.values()
        if str(deadline.from_).partition(".")[0] in steps
    ]
    return first_dissolution(procedure, targets)
