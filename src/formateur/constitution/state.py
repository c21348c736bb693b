"""The state of a government formation, and how it advances from one step to the next.

A *track* is one thread of the procedure, pending at a step; several can run in parallel, such as
the election of a speaker and the formation of a cabinet. A *milestone* is a named occurrence from
which deadlines can run, such as ``election``, ``vacancy of president`` or the completion of a step.
States are immutable: every change returns a new one.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import takewhile

from formateur.constitution.procedure import Procedure
from formateur.constitution.steps import FALL, AttemptLimit, End, EntryCondition, Step
from formateur.errors import ProcedureError, suggest
from formateur.formatting import with_cite
from formateur.voting.chamber import Composition

# More consecutive skipped steps than this means that the procedure loops for ever.
MAX_HOPS = 100
UNRECORDED_CAUSE = "not on record"  # of a formation that no step began, so that no deadline starts


@dataclass(frozen=True, slots=True)
class Track:
    """One thread of the procedure, pending at a step.

    Attributes
    ----------
    step
        The id of the pending step.
    since
        The day on which the track entered the step.
    ballot
        The index of the ballot that is due.
    times_held
        How often that ballot has been held since the step was entered.
    last_ballot
        The day of the latest ballot.
    candidates
        The candidates in the latest ballot, in descending order of votes.
    nominee
        The person who was nominated or given the mandate at an earlier step.
    is_informal
        True if the nominee was asked to form a government by no step of the procedure.
    """

    step: str
    since: date
    ballot: int = 0
    times_held: int = 0
    last_ballot: date | None = None
    candidates: tuple[str, ...] = ()
    nominee: str | None = None
    is_informal: bool = False

    def ballot_index(self, step: Step) -> int:
        """Return the index of the ballot that is due; the last if an amendment has removed some."""
        return min(self.ballot, len(step.ballots) - 1)


@dataclass(frozen=True, slots=True)
class Attempt:
    """A concluded vote at a step; ``person`` is None unless it concerned a single person."""

    day: date
    person: str | None


@dataclass(frozen=True, slots=True)
class RunningMandate:
    """A mandate to form a government that has been given and has not yet ended.

    ``entry`` is its index in the ``mandates`` of ``step``, and ``due`` its last day, if limited.
    """

    step: str
    entry: int
    nominee: str | None
    since: date
    due: date | None = None


@dataclass(frozen=True, slots=True)
class OwedAct:
    """An act that ``who`` must perform since ``deadline`` was missed; it leads to ``target``."""

    who: str
    target: str
    since: date
    deadline: str


@dataclass(frozen=True, slots=True)
class Dissolution:
    """A dissolution: the end that caused it, its date, and the last day for the new election."""

    end: str
    since: date
    election_due: date | None


@dataclass(frozen=True, slots=True)
class HeadOfGovernment:
    """One tenure as head of government.

    Attributes
    ----------
    who
        The person's id; None if it is not on record.
    since
        The first day; None if the tenure began before the record does.
    acting
        True if they serve only until the next government takes office.
    """

    who: str | None
    since: date | None = None
    acting: bool = False


@dataclass(frozen=True, slots=True)
class Context:
    """The inputs to a state transition: its day, the procedure in force and the chambers' seats."""

    day: date
    procedure: Procedure
    compositions: Mapping[str, Composition]

    def composition_for(self, step: str) -> Composition:
        """Return the composition of the chamber that votes on a step or motion."""
        return self.compositions[self.procedure.chamber_of(self.procedure.elements[step])]


@dataclass(frozen=True, slots=True)
class State:
    """The immutable state of a government formation."""

    tracks: tuple[Track, ...] = ()
    election_day: date | None = None
    formation_start: date | None = None  # None if the record opens with a government in office
    government_since: date | None = None  # None while a government is being formed
    heads: tuple[HeadOfGovernment, ...] = ()  # in order; the current one is last
    dissolution: Dissolution | None = None
    # offices
    holders: Mapping[str, str | None] = field(default_factory=dict)
    filled: frozenset[str] = frozenset()  # offices filled in this formation
    term_ends: Mapping[str, date] = field(default_factory=dict)  # last day, by office
    expired: Mapping[str, date] = field(default_factory=dict)  # day of expiry, by office
    # the first and the latest date of each milestone in this formation
    first_milestones: Mapping[str, date] = field(default_factory=dict)
    latest_milestones: Mapping[str, date] = field(default_factory=dict)
    # steps
    completed: tuple[tuple[str, date], ...] = ()  # (step or end, day), in order
    entered: Mapping[str, date] = field(default_factory=dict)  # latest entry
    left: Mapping[str, date] = field(default_factory=dict)  # latest exit, passed or failed
    # mandates
    mandate: RunningMandate | None = None
    mandate_uses: Mapping[str, tuple[int, ...]] = field(default_factory=dict)  # per entry
    skipped: Mapping[str, int] = field(default_factory=dict)  # first entry not waived
    # attempts, by step
    attempts: Mapping[str, tuple[Attempt, ...]] = field(default_factory=dict)  # in this formation
    attempts_since_election: Mapping[str, tuple[Attempt, ...]] = field(default_factory=dict)
    # deadlines, by id
    deadline_starts: Mapping[str, date] = field(default_factory=dict)  # if restarted
    due_overrides: Mapping[str, date] = field(default_factory=dict)  # if set by decision
    fired_deadlines: frozenset[str] = frozenset()  # ``ID@DUE`` of those missed and applied
    owed: tuple[OwedAct, ...] = ()

    @property
    def is_dissolved(self) -> bool:
        """True if the chamber has been dissolved and no step is still pending."""
        return self.dissolution is not None and not self.tracks

    def mark_milestone(self, milestone: str, day: date) -> State:
        """Return the state with a milestone recorded on ``day``; its first date is preserved."""
        first = {**self.first_milestones, milestone: self.first_milestones.get(milestone, day)}
        return replace(
            self,
            first_milestones=first,
            latest_milestones={**self.latest_milestones, milestone: day},
        )

    def mark_completed(self, step: str, day: date) -> State:
        """Return the state with a step or end recorded as completed on ``day``."""
        completed = (*self.completed, (step, day))
        return replace(
            self.mark_milestone(step, day), completed=completed, left={**self.left, step: day}
        )

    def mark_failed(self, step: str, day: date) -> State:
        """Return the state with the milestone ``failure of STEP`` recorded on ``day``."""
        return self.mark_milestone(f"failure of {step}", day)

    def milestone_date(self, milestone: str, *, last: bool) -> date | None:
        """Return the first (or ``last``) date of a milestone in this formation, or None.

        A period that runs from a vote runs whatever its outcome. A failed step therefore counts
        from the day of its failure, unless it is pending again or was completed after all.
        """
        dates = self.latest_milestones if last else self.first_milestones
        completed_on = dates.get(milestone)
        failed_on = None if self.track_at(milestone) else dates.get(f"failure of {milestone}")
        if last and completed_on and failed_on:
            return max(completed_on, failed_on)
        return completed_on or failed_on

    def is_held(self, procedure: Procedure, office: str, day: date | None = None) -> bool:
        """Return whether an office has a holder who is not merely a caretaker.

        A holder is a caretaker if their term ended with the previous chamber, or had expired by
        ``day``.
        """
        definition = procedure.offices.get(office)
        is_held_over = (
            definition is not None and definition.term == "chamber" and office not in self.filled
        )
        has_expired = day is not None and office in self.expired and self.expired[office] <= day
        return self.holders.get(office) is not None and not is_held_over and not has_expired

    def with_holder(self, office: str, holder: str | None) -> State:
        """Return the state with an office's holder replaced and any expiry of its term cleared."""
        expired = {name: day for name, day in self.expired.items() if name != office}
        return replace(self, holders={**self.holders, office: holder}, expired=expired)

    def fill_office(self, office: str, holder: str | None) -> State:
        """Return the state with an office given to ``holder`` and marked as filled."""
        return replace(self.with_holder(office, holder), filled=self.filled | {office})

    def with_head(self, person: str | None, day: date, *, acting: bool = False) -> State:
        """Return the state with a new tenure as head of government starting on ``day``.

        Nothing changes if the same person was already appointed during this formation.
        """
        current = self.heads[-1] if self.heads else HeadOfGovernment(None)
        in_this_formation = current.since is not None and current.since >= (
            self.formation_start or day
        )
        is_appointed = in_this_formation and not current.acting
        if person and current.who == person and is_appointed:
            return self
        return replace(self, heads=(*self.heads, HeadOfGovernment(person, day, acting)))

    def next_mandate(self, procedure: Procedure, step: str) -> int | None:
        """Return the index of the step's first mandate that is still available, or None."""
        for index, times_used in enumerate(self.mandates_used(procedure, step)):
            limit = procedure.steps[step].mandates[index].times
            is_available = (
                times_used < limit if isinstance(limit, int) else index >= self.skipped.get(step, 0)
            )
            if is_available:
                return index
        return None

    def past_spent_mandates(self, procedure: Procedure, name: str) -> str:
        """Return the step ``name`` or, if it has no mandate left to give, what follows then."""
        step = procedure.steps.get(name)
        if step and step.exhausted and self.next_mandate(procedure, name) is None:
            return step.exhausted
        return name

    def mandates_used(self, procedure: Procedure, step: str) -> tuple[int, ...]:
        """Return how often each of a step's mandates has been used, in the order of the step.

        The counts are padded or truncated if an amendment has changed the number of mandates.
        """
        mandate_count = len(procedure.steps[step].mandates) if step in procedure.steps else 0
        return (*self.mandate_uses.get(step, ()), *(0,) * mandate_count)[:mandate_count]

    def counted_attempts(self, step: Step, step_id: str) -> tuple[Attempt, ...]:
        """Return the attempts at a step that count towards its attempt limit."""
        limit = step.tries or AttemptLimit()
        start = self._attempt_window_start(limit)
        if start is None:
            return ()
        attempts = (
            self.attempts_since_election if limit.counted_since == "election" else self.attempts
        )
        last_day = limit.within.after(start) if limit.within else date.max
        return tuple(
            attempt for attempt in attempts.get(step_id, ()) if start <= attempt.day <= last_day
        )

    def _attempt_window_start(self, limit: AttemptLimit) -> date | None:
        if limit.counted_since == "election":
            return self.election_day
        if limit.counted_since == "formation":
            return self.formation_start or self.election_day
        return self.milestone_date(limit.counted_since, last=False)

    def is_step_exhausted(self, step: Step, step_id: str, day: date) -> bool:
        """Return whether a step's attempts are used up and the consequence may apply on ``day``."""
        limit = step.tries
        if limit is None or limit.at_most is None:
            return False
        if len(self.counted_attempts(step, step_id)) < limit.at_most:
            return False
        start = self._attempt_window_start(limit)
        return limit.not_before is None or start is None or day > limit.not_before.after(start)

    def is_candidate_exhausted(self, step: Step, step_id: str, person: str) -> bool:
        """Return whether a person has been voted on at a step as often as is allowed."""
        limit = step.tries.per_candidate if step.tries else None
        if limit is None:
            return False
        return (
            sum(attempt.person == person for attempt in self.counted_attempts(step, step_id))
            >= limit
        )

    def track_at(self, step: str) -> Track | None:
        """Return the track pending at a step, if any."""
        return next((track for track in self.tracks if track.step == step), None)

    def track_for(self, procedure: Procedure, step: str) -> Track | None:
        """Return the track on which a step can be taken now, also next to an optional step."""
        if track := self.track_at(step):
            return track
        wanted = procedure.steps[step]
        for track in self.tracks:
            pending = procedure.steps[track.step]
            if pending.optional and pending.then == step:
                return track
            if wanted.optional and wanted.then == track.step:
                return track
        return None

    def require_track(self, context: Context, step: str) -> Track:
        """Return the track that is pending at a step.

        Raises
        ------
        ProcedureError
            If the step does not exist or is not pending. The message lists the pending steps.
        """
        steps = context.procedure.steps
        if step not in steps:
            raise ProcedureError(
                f"there is no step {step!r} in the rules of {context.day}; {suggest(step, steps)}"
            )
        if track := self.track_for(context.procedure, step):
            return track
        pending = ", ".join(with_cite(other.step, steps[other.step].cite) for other in self.tracks)
        message = f"{step} is not open on {context.day}; pending: {pending or 'nothing'}"
        if opening_milestones := [
            milestone
            for milestone in context.procedure.starts
            if step in context.procedure.start_steps(milestone)
        ]:
            message += f"; it begins with the {' or the '.join(opening_milestones)}"
        raise ProcedureError(message, cite=steps[step].cite)

    def government_track(self, procedure: Procedure) -> Track | None:
        """Return the first pending track from which a government can be reached, or None."""
        tracks = (track for track in self.tracks if procedure.leads_to_government.get(track.step))
        return next(tracks, None)

    def replace_track(self, track: Track) -> State:
        """Return the state with ``track`` in place of the track at the same step."""
        tracks = tuple(track if other.step == track.step else other for other in self.tracks)
        return replace(self, tracks=tracks)

    def close_track(self, track: Track) -> State:
        """Return the state without the track at this track's step."""
        tracks = tuple(other for other in self.tracks if other.step != track.step)
        return replace(self, tracks=tracks)

    def close_government_tracks(self, procedure: Procedure, start: str | None) -> State:
        """Return the state without the tracks that lead to a government.

        Only tracks at steps reachable from ``start`` are closed, or all if it is None. Side tracks,
        such as the election of a speaker, continue.
        """
        downstream = procedure.reachable_steps(start) if start else frozenset(procedure.steps)
        closed_steps = {step for step in downstream if procedure.leads_to_government.get(step)}
        tracks = tuple(track for track in self.tracks if track.step not in closed_steps)
        return replace(self, tracks=tracks)

    def without_steps(self) -> State:
        """Return who is in office and whether a government is awaited, with nothing pending."""
        who = self.heads[-1].who
        tenures = takewhile(lambda head: head.who == who, reversed(self.heads))
        return State(
            holders=self.holders,
            heads=tuple(tenures)[::-1],
            election_day=self.election_day,
            formation_start=None if self.government_since else self.formation_start,
            government_since=self.government_since,
            dissolution=self.dissolution,
        )

    def begin_formation(self, day: date, milestone: str) -> State:
        """Return the state at the start of a new formation without an election.

        ``milestone`` names the cause, such as a vacancy or a censure motion. Deadlines, mandates
        and the formation's attempts are reset; offices and pending tracks are kept.
        """
        milestones = {milestone: day}
        if milestone != UNRECORDED_CAUSE:
            milestones[FALL] = day
        return State(
            tracks=self.tracks,
            holders=self.holders,
            attempts_since_election=self.attempts_since_election,
            term_ends=self.term_ends,
            expired=self.expired,
            election_day=self.election_day,
            heads=self.heads,
            dissolution=self.dissolution,
            formation_start=day,
            first_milestones=milestones,
            latest_milestones=milestones,
        )


def cited_error(message: str, cite: str | None) -> ProcedureError:
    """Return a ``ProcedureError`` whose message ends with the article that was violated."""
    return ProcedureError(f"{message} ({cite})", cite=cite)


def enter(
    state: State, context: Context, target: str, nominee: str | None = None, hops: int = 0
) -> State:
    """Return the state after a track moves to a step or an end.

    A step is bypassed if its entry condition fails, its office is already filled or its mandates
    are used up. An end takes effect immediately.

    Parameters
    ----------
    state
        The state, without the track that is moving.
    context
        The day, the procedure and the chambers.
    target
        The id of the step or end.
    nominee
        The person who was nominated or given the mandate at an earlier step.
    hops
        The number of steps bypassed so far; for the recursion only.

    Raises
    ------
    ProcedureError
        If steps are bypassed in an endless loop.
    """
    if hops > MAX_HOPS:
        raise ProcedureError(f"{target}: the steps are bypassed in an endless loop")
    if target in context.procedure.ends:
        return _apply_end(state, context, target, nominee)
    step = context.procedure.steps[target]
    if state.mandate and state.mandate.step == target:
        # Back at the step that gave the mandate, so the mandate has failed.
        state = replace(state, mandate=None)
    if bypass_target := _bypass_target(state, context, step, target):
        # Marking the step as left stops its deadline.
        state = replace(state, left={**state.left, target: context.day})
        return enter(state, context, bypass_target, nominee, hops + 1)
    if state.track_at(target):
        return state  # merges with the track that is already there
    deadline = step.deadline
    if (
        deadline
        and deadline.restarts
        and state.milestone_date(deadline.from_ or "", last=True) == context.day
    ):
        # The deadline restarts today, even if the step was left earlier on the same day.
        left = {name: day for name, day in state.left.items() if name != target}
        state = replace(state, left=left)
    track = Track(target, context.day, nominee=nominee)
    return replace(
        state, tracks=(*state.tracks, track), entered={**state.entered, target: context.day}
    )


def enter_after_failure(
    state: State, context: Context, target: str, nominee: str | None = None
) -> State:
    """Like `enter`, but a head of government who was appointed for the failed attempt is not kept.

    Poland's president appoints a prime minister before the vote. If that is lost, the Sejm's own
    election must not be bypassed on the ground that the office is filled.
    """
    procedure = context.procedure
    for name in procedure.path_to_government(target)[:-1]:
        step = procedure.steps[name]
        if step.fills and step.fills == procedure.leading_office:
            state = replace(state, filled=state.filled - {step.fills})
        if step.chooses_person or step.votes_on == "candidates":
            nominee = None
    return enter(state, context, target, nominee)


def _bypass_target(state: State, context: Context, step: Step, target: str) -> str | None:
    """Return where a track goes instead if the step must be bypassed, else None."""
    if not _meets_entry_condition(state, context, step.only_if, target):
        return step.otherwise or _default_target(step)
    if step.fills and step.fills in state.filled:
        return _default_target(step)
    if step.mandates and step.exhausted and state.next_mandate(context.procedure, target) is None:
        return step.exhausted
    return None


def _meets_entry_condition(
    state: State, context: Context, condition: EntryCondition | None, step: str
) -> bool:
    if condition is None:
        return True
    if condition.office:
        return state.is_held(context.procedure, condition.office, context.day) == (
            condition.state == "held"
        )
    composition = context.composition_for(step)
    return condition.is_met_by(
        composition.seats_of(condition.party or "largest"), composition.whole.members
    )


def _default_target(step: Step) -> str:
    """Return where a step leads once completed; an empty string if nowhere."""
    for trigger in ("passed", "then", "otherwise"):
        for transition in step.transitions():
            if transition.trigger == trigger:
                return transition.target
    return ""


def _apply_end(state: State, context: Context, target: str, nominee: str | None) -> State:
    """Apply an end: a government in office, a dissolution, a new formation, or nothing more."""
    end = context.procedure.ends[target]
    state = state.mark_completed(target, context.day)
    match end.end:
        case "government":
            state = replace(state, government_since=context.day, mandate=None, owed=())
            return _install_head(state, context, nominee)
        case "dissolution":
            return _apply_dissolution(state, context, target, end)
        case "vacancy":
            state = state.close_government_tracks(context.procedure, end.next).begin_formation(
                context.day, target
            )
            return enter(state, context, end.next, nominee) if end.next else state
        case _:
            return state


def _install_head(state: State, context: Context, nominee: str | None) -> State:
    """Record the head of a new government: the person elected to the office, else the nominee.

    The previous head is never assumed to continue. A vote of confidence in a government that
    predates the record changes nothing.
    """
    office = context.procedure.leading_office
    person = state.holders.get(office or "") if office in state.filled else nominee
    if person is None and state.formation_start is None:
        return state
    state = state.with_head(person, context.day)
    return replace(state, holders={**state.holders, office: person}) if office and person else state


def _apply_dissolution(state: State, context: Context, target: str, end: End) -> State:
    """Record a dissolution, and close all tracks unless the chamber sits on until the election."""
    election_due = end.election_within.after(context.day) if end.election_within else None
    if not end.chamber_sits_on:
        state = replace(state, tracks=(), mandate=None)
    return replace(state, owed=(), dissolution=Dissolution(target, context.day, election_due))
