"""The deadlines that a day's answers tell: the next one, and the gravest.

In Moldova a nominee has 15 days to ask for a vote, while parliament may be dissolved after three
months without a government. The first is next, and the second is the gravest, so both are told.

A record that is not followed day by day has no steps. But if it says that Estonia's prime minister
resigned on 13 January 2021, the first deadline follows from that alone:

>>> import formateur as fm
>>> [str(limit.started.due) for limit in next_limits(fm.load("Estonia").on("2021-01-13"))]
['2021-01-27']
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date

from formateur.analysis.findings.finding import Finding
from formateur.analysis.findings.government import find_unconfirmed_government
from formateur.analysis.findings.stakes import is_procedure_disputed
from formateur.analysis.formation_rules import has_formation_deadline
from formateur.constitution import engine
from formateur.constitution.ballots import after_defeat
from formateur.constitution.consequences import Sanction, dissolution_at, is_formality, sanction_of
from formateur.constitution.deadlines import StartedDeadline, has_moved_on, started_deadlines
from formateur.constitution.procedure import Procedure
from formateur.constitution.state import UNRECORDED_CAUSE, Context, State, enter
from formateur.constitution.steps import (
    FALL,
    FIRST_SITTING,
    REACHED,
    RESULTS,
    Consequence,
    Deadline,
)
from formateur.record.model.event import Entry, Subject
from formateur.record.model.fates import INVESTITURE_DAYS, Fate, Gravity
from formateur.record.situation import Situation

OVERDUE_DAYS = 60  # after which a deadline that was missed without penalty is no news
CONVENING_DAYS = 60  # after an election; a first sitting that is not on record is then past


@dataclass(frozen=True, slots=True)
class TimeLimit:
    """A deadline with what missing it brings; ``started`` is None if its start is not on record."""

    id: str
    late: Consequence
    sanction: Sanction
    started: StartedDeadline | None = None

    @property
    def is_grave(self) -> bool:
        """True if parliament must or may be dissolved once it is missed."""
        return self.sanction >= Sanction.MAY_DISSOLVE


def time_limit(deadline: StartedDeadline, situation: Situation) -> TimeLimit:
    """Judge what missing a ``deadline`` would bring; for a mandate, what follows its lapse."""
    procedure, late = situation.procedure, deadline.late
    if deadline.mandate_step and situation.state.mandate:
        context = context_on(situation, situation.day)
        after = engine.apply_missed_deadline(situation.state, context, deadline)
        if after.dissolution and not situation.state.dissolution:
            late = after.dissolution.end
        elif after.tracks:
            late = after.tracks[-1].step
    elif isinstance(late, str):
        late = situation.state.past_spent_mandates(procedure, late)
    sanction = sanction_of(procedure, deadline.id, late)
    if sanction is Sanction.DISSOLUTION and is_procedure_disputed(situation, deadline.id):
        sanction = Sanction.UNKNOWN
    return TimeLimit(deadline.id, late, sanction, deadline)


def next_limits(situation: Situation) -> list[TimeLimit]:
    """Return the next deadline and, if another can end in a dissolution and is graver, that one."""
    procedure = situation.procedure
    ahead, missed = [], []
    for deadline in running_deadlines(situation):
        if not deadline.is_binding and procedure.all_deadlines[deadline.id].before:
            continue  # the end of a president's term is no part of this wait
        limit, days_overdue = time_limit(deadline, situation), deadline.days_overdue(situation.day)
        if not days_overdue:
            ahead.append(limit)
        elif limit.is_grave or days_overdue <= OVERDUE_DAYS:
            missed.append(limit)

    limits = [limit for limit in ahead + missed if not is_minor(limit, procedure)]
    limits += [limit for limit in ahead if is_minor(limit, procedure)]
    limits += sorted(_undated_limits(situation), key=lambda limit: is_minor(limit, procedure))
    if situation.are_steps_unknown and situation.day != situation.result_day:
        # Parliament may have met already: in Ireland in 1989, 16 days before its deadline.
        limits = [limit for limit in limits if not is_minor(limit, procedure)]
    if limits and limits[0].sanction is Sanction.POWER_ENDS:  # it asks nothing of anybody
        return [limits[0], *_first_and_gravest(limits[1:])]
    return _first_and_gravest(limits)


def _first_and_gravest(limits: list[TimeLimit]) -> list[TimeLimit]:
    if not limits:
        return []
    first, gravest = limits[0], max(limits, key=lambda limit: limit.sanction)
    if gravest is first or not gravest.is_grave:
        return [first]
    if first.started and gravest.started and first.started.due == gravest.started.due:
        return [gravest]
    return [first, gravest]


def are_deadlines_known(situation: Situation) -> bool:
    """True if a deadline that is neither running nor among the `next_limits` does not exist."""
    procedure = situation.procedure
    if not procedure.is_complete_on(situation.day):
        return False
    if situation.gap.has_skipped_steps and any(situation.state.attempts.values()):
        return not has_formation_deadline(procedure)
    if not _may_await_first_sitting(_implied_state(situation), situation):
        return True
    # The day on which the last parliament was dissolved is not kept beyond the election.
    return not any(dissolution_at(procedure, rule.from_) for rule in procedure.deadlines.values())


def is_mandate(deadline: StartedDeadline, situation: Situation) -> bool:
    """True if a deadline is the end of the mandate that somebody holds."""
    return deadline.mandate_step is not None and situation.state.mandate is not None


def is_minor(limit: TimeLimit, procedure: Procedure) -> bool:
    """True if ``limit`` is for a side matter, such as electing a speaker, and ends nothing."""
    name = _awaited_by(limit, procedure)
    is_aside = name in (RESULTS, FIRST_SITTING) or is_formality(procedure, name)
    return is_aside and not limit.is_grave


def is_worth_telling(limit: TimeLimit, procedure: Procedure) -> bool:
    """True if missing ``limit`` may bring something, or it is for a president or a government."""
    if limit.sanction is not Sanction.NONE:
        return limit.started is not None or not is_minor(limit, procedure)
    name = _awaited_by(limit, procedure)
    if name in procedure.ends:
        return True
    step = procedure.steps.get(name)
    leaders = {procedure.leading_office, procedure.head_of_state_office} - {None}
    return step is not None and (step.fills in leaders or step.chooses_person)


def _awaited_by(limit: TimeLimit, procedure: Procedure) -> str:
    """Return the step, milestone or end that meets ``limit``."""
    name = limit.id.partition(".")[0]
    if name in procedure.deadlines:
        return procedure.deadlines[name].until or name
    return name


def running_deadlines(situation: Situation) -> list[StartedDeadline]:
    """Return the deadlines that have started and are not met, the earliest first.

    Those that the record only implies are left out once they are past, as nothing shows them
    missed.
    """
    if situation.state.is_dissolved:
        return []
    deadlines = list(situation.deadlines)
    recorded = {deadline.id for deadline in deadlines if not deadline.stopped}
    for deadline in started_deadlines(_implied_state(situation), situation.procedure):
        if deadline.id not in recorded and deadline.due >= situation.day:
            deadlines.append(deadline)
    running = [deadline for deadline in deadlines if deadline.is_running_on(situation.day)]
    running = [deadline for deadline in running if not _is_met_unseen(deadline.id, situation)]
    return sorted(running, key=lambda deadline: deadline.due)


def _is_met_unseen(name: str, situation: Situation) -> bool:
    """True for a deadline for naming a candidate, if one has been named by no step on record.

    Where steps are not followed, a formateur's mandate or a vote on a candidate is all that shows
    the nomination.
    """
    procedure, state = situation.procedure, situation.state
    rule = procedure.all_deadlines.get(name)
    awaited = (rule.until if rule else None) or name
    step = procedure.steps.get(awaited)
    if rule is None or step is None or not step.chooses_person or step.fills:
        return False
    if situation.period.is_day_by_day and not situation.gap.follows_record(situation.day):
        return False  # the formal nomination will be on record when it comes
    track = state.track_at(awaited)
    if track and track.is_informal:
        return True
    is_first_only = not rule.restarts and rule.from_ != REACHED
    return is_first_only and awaited in situation.gap.skipped


def _undated_limits(situation: Situation) -> Iterator[TimeLimit]:
    """Yield the deadlines on the way to a government whose start the record may lack."""
    procedure, state = situation.procedure, _implied_state(situation)
    track = state.government_track(procedure)
    if track is None or situation.state.dissolution:
        return
    if not (situation.awaits_government or find_unconfirmed_government(situation)):
        return
    started = {deadline.id for deadline in started_deadlines(state, procedure)}
    ahead = {*procedure.path_to_government(track.step), *(other.step for other in state.tracks)}
    if _may_await_first_sitting(state, situation):
        ahead.add(FIRST_SITTING)
    for name, rule in procedure.all_deadlines.items():
        if name in started or (rule.until or name) not in ahead:
            continue
        if rule.restarts and rule.from_ in ahead:
            continue  # it will start anew
        if _may_have_started(rule, situation) and not _is_met_unseen(name, situation):
            sanction = sanction_of(procedure, name, rule.late)
            yield TimeLimit(name, rule.late, sanction)


def _may_await_first_sitting(state: State, situation: Situation) -> bool:
    """Return whether a new parliament has yet to meet, as far as ``state`` shows."""
    if not (state.election_day and situation.follows_election):
        return False
    if FIRST_SITTING in state.first_milestones or situation.days_since_election > CONVENING_DAYS:
        return False
    return not has_moved_on(state, situation.procedure, state.election_day)


def _may_have_started(rule: Deadline, situation: Situation) -> bool:
    """Return whether a start of ``rule`` can have occurred without being on record."""
    procedure, state = situation.procedure, situation.state
    starts = {rule.from_ or "", *rule.or_from}
    office = f"vacancy of {procedure.leading_office}"
    is_cause_unknown = UNRECORDED_CAUSE in state.first_milestones and bool(state.tracks)
    if is_cause_unknown and starts & {FALL, office}:
        return True
    is_after_election = situation.follows_election
    if is_after_election and starts & {RESULTS, FIRST_SITTING} & procedure.milestones.keys():
        return True
    if not situation.gap.has_skipped_steps:
        return False
    for first in procedure.start_steps("election" if is_after_election else office):
        path = procedure.path_to_government(first)
        reached = [index for index, name in enumerate(path) if name in state.entered]
        if starts.intersection(path[: max(reached, default=0)]):
            return True
    return False


# --- what the record implies without steps --------------------------------------------------------


def context_on(situation: Situation, day: date) -> Context:
    """Return what the state machine needs for a step on a ``day``, with the present seats."""
    chambers = {name: situation.chamber(name) for name in situation.procedure.chambers}
    return Context(day, situation.procedure, chambers)


def _implied_state(situation: Situation) -> State:
    """Return the state with the clocks that an election, a fall or an oath on record starts."""
    state, setback = situation.state, situation.setback
    if state.election_day and situation.follows_election:
        return _after_election(situation, state.election_day)
    if state.tracks or state.dissolution:
        return state
    if setback and setback.fate.gravity is Gravity.FALLEN and setback.entry.event.kind != "ballot":
        return _after_fall(situation, setback.entry)
    if unconfirmed := find_unconfirmed_government(situation):
        return _after_oath(situation, unconfirmed.step, unconfirmed.evidence[0].day)
    return state


def _after_election(situation: Situation, day: date) -> State:
    state = situation.state
    if situation.are_steps_unknown and not state.completed:
        state = engine.apply_election(state, context_on(situation, day))
        # Whether an office beside the government is to be filled anew, the record does not say.
        track = state.government_track(situation.procedure)
        state = replace(state, tracks=(track,) if track else ())
        for milestone, reached in situation.state.first_milestones.items():
            state = state.mark_milestone(milestone, reached)
    election = situation.basis.get(Subject.ELECTION)
    sitting = getattr(election.what, "first_sitting", None) if election else None
    if sitting and sitting <= situation.day and FIRST_SITTING in situation.procedure.milestones:
        state = state.mark_milestone(FIRST_SITTING, sitting)
    return state.mark_milestone("election", day)


def _after_fall(situation: Situation, fall: Entry) -> State:
    """Return the state after the event ``fall``, and after a lost vote that led to it."""
    procedure, state = situation.procedure, situation.state
    is_followed = situation.awaits_government and not situation.are_steps_unknown
    if is_followed or not procedure.leading_office:
        return state
    if (fall.day - (situation.government.since or date.min)).days <= INVESTITURE_DAYS:
        return state  # it may be a failed attempt, after which other periods run
    state = engine.resume_government(state, context_on(situation, fall.day), fall.day)  # as it was
    for vote in situation.votes:
        is_recent = 0 <= (fall.day - vote.day).days <= INVESTITURE_DAYS
        if is_recent and vote.is_defeat and not (vote.ballot or vote.matter or vote.annulled):
            state = after_defeat(state, context_on(situation, vote.day), vote.purpose) or state
    if fall.what.fate is Fate.RESIGNED and not fall.event.observed:
        return engine.apply_vacancy(
            state, context_on(situation, fall.day), procedure.leading_office
        )
    return state


def _after_oath(situation: Situation, vote: str, day: date) -> State:
    """Return the state of a government that was appointed on ``day``, and awaits ``vote``."""
    procedure = situation.procedure
    path = procedure.path_to_government(procedure.first_step_after_fall)
    # What the nominee does between the two, such as asking for the vote, is still to come.
    acts = [name for name in path[: path.index(vote)] if procedure.steps[name].by != "nominee"]
    state = State(formation_start=day).mark_completed(acts[-1], day)
    return enter(state, context_on(situation, day), path[path.index(acts[-1]) + 1])


# --- lateness -------------------------------------------------------------------------------------


class LateStep(Finding):
    """Today's event came ``days`` after the ``deadline`` with this id, which was ``due``."""

    RESTS_ON = ()

    deadline: str
    due: date
    days: int
    cite: str | None


def find_late_step(situation: Situation) -> LateStep | None:
    """Return the first step of the day that met a deadline only after its last day."""
    for entry, deadline in situation.late_events:
        if entry.day == situation.day and is_worth_telling(
            time_limit(deadline, situation), situation.procedure
        ):
            days = (entry.day - deadline.due).days
            return LateStep(deadline.id, deadline.due, days, deadline.cite, evidence=(entry,))
    return None
