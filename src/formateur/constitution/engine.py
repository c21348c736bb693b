"""The state machine of a formation: elections, offices, official acts and missed deadlines.

For each event, ``StateBuilder`` in ``record/replay/builder.py`` calls one function here or, for
votes, in ``ballots.py``. The function returns the new state, or raises ``ProcedureError`` with the
relevant article if the constitution does not allow the event. Nothing here is specific to a
country.

A state has a *track* at each step that is pending. An event closes the track at its step, and
`enter` opens one at the step that follows. In Germany on 4 May 2025 the president has yet to
propose a chancellor. Proposing Merz moves the track on to the vote, and takes his name along:

>>> import formateur as fm
>>> eve = fm.load("Germany").on("2025-05-04")
>>> [(track.step, track.nominee) for track in eve.state.tracks]
[('proposal', None)]
>>> context = Context(date(2025, 5, 5), eve.procedure, {"bundestag": eve.composition()})
>>> state = apply_act(eve.state, context, PerformedAct("proposal", whom="merz"))
>>> [(track.step, track.nominee) for track in state.tracks]
[('first_phase', 'merz')]

No track is left at the proposal, so a second one is refused:

>>> apply_act(state, context, PerformedAct("proposal", whom="scholz"))  # doctest: +ELLIPSIS
Traceback (most recent call last):
formateur.errors.ProcedureError: proposal is not open on 2025-05-05; pending: first_phase ...

Time moves tracks too. Had the Bundestag elected nobody within 14 days of its first ballot,
`apply_missed_deadline` would have moved the track on to the last phase.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, timedelta

from formateur.constitution.ballots import forfeit_vote, is_motion_open, skip_optional_vote
from formateur.constitution.consequences import dissolution_at
from formateur.constitution.deadlines import MANDATE_SUFFIX, StartedDeadline, started_deadlines
from formateur.constitution.procedure import Procedure
from formateur.constitution.state import (
    Context,
    Dissolution,
    HeadOfGovernment,
    OwedAct,
    RunningMandate,
    State,
    Track,
    cited_error,
    enter,
    enter_after_failure,
)
from formateur.constitution.steps import (
    NO_CONSEQUENCE,
    REACHED,
    UNKNOWN_CONSEQUENCE,
    ActAfterDeadline,
    Motion,
    OneOf,
    Step,
)
from formateur.errors import ProcedureError


def initial_state(
    context: Context, holders: Mapping[str, str | None], *, in_office: bool = False
) -> State:
    """Return the state at the start of a record.

    Parameters
    ----------
    context
        The first day, with its procedure and chambers.
    holders
        The holder of each office; None for a vacancy.
    in_office
        True if the record begins mid-term under a sitting government, False if it begins with an
        election.
    """
    head = HeadOfGovernment(holders.get(context.procedure.leading_office or ""))
    state = State(holders=dict(holders), heads=(head,))
    if in_office:
        return replace(state, government_since=context.day, election_day=context.day)
    return apply_election(state, context)


def apply_election(state: State, context: Context) -> State:
    """Return the state after a general election, which begins a new formation.

    Offices whose term ended with the old chamber fall vacant unless they have a caretaker, and the
    procedure's first steps become pending.
    """
    procedure = context.procedure
    # After some dissolutions, the new chamber begins at other steps than after a regular election.
    end = procedure.ends.get(state.dissolution.end) if state.dissolution else None
    starts = tuple(transition.target for transition in end.transitions()) if end else ()
    vacated = [
        name
        for name, office in procedure.offices.items()
        if office.term == "chamber" and office.until_filled is None
    ]
    state = State(
        holders={**state.holders, **dict.fromkeys(vacated)},
        election_day=context.day,
        formation_start=context.day,
        term_ends=state.term_ends,
        expired=state.expired,
        heads=state.heads,
    )
    state = _mark_vacancies(state.mark_milestone("election", context.day), vacated, context.day)
    return _open_tracks(state, context, starts or procedure.start_steps("election"))


def _open_tracks(state: State, context: Context, targets: tuple[str, ...]) -> State:
    for target in targets:
        state = enter(state, context, target)
    return state


def apply_vacancy(state: State, context: Context, office: str) -> State:
    """Return the state after an office falls vacant, with a track opened to refill it.

    An office that is held jointly with it falls vacant too. The vacancy may begin a new formation.
    If that needs a vote and the chamber is dissolved, no step is pending until the election.
    """
    procedure = context.procedure
    joint_office = procedure.offices[office].joint_with if office in procedure.offices else None
    offices = {office, joint_office} if joint_office else {office}
    if procedure.leading_office in offices:
        state = _appoint_caretaker(state, context)
    state = replace(
        state,
        filled=state.filled - offices,
        holders={**state.holders, **dict.fromkeys(offices, None)},
    )
    starts = procedure.start_steps(f"vacancy of {office}")
    starts = starts or _default_filling_step(procedure, office)
    if starts and _vacancy_begins_formation(procedure, office, starts):
        if state.formation_start is None or state.government_since is not None:
            state = state.begin_formation(context.day, f"vacancy of {office}")
        elif state.government_track(procedure):
            starts = ()  # a caretaker has resigned while a government is already being formed
        if starts and _awaits_new_chamber(state, procedure, starts[0]):
            starts = ()
    return _open_tracks(_mark_vacancies(state, offices, context.day), context, starts)


def _awaits_new_chamber(state: State, procedure: Procedure, start: str) -> bool:
    """True if the way from ``start`` to a government needs the vote of a chamber that is gone."""
    if state.dissolution is None:
        return False
    end = procedure.ends.get(state.dissolution.end)
    if end and end.chamber_sits_on:
        return False
    return any(procedure.steps[name].ballots for name in procedure.path_to_government(start)[:-1])


def _mark_vacancies(state: State, offices: Iterable[str], day: date) -> State:
    """Record vacancies as milestones, overwriting earlier ones so that deadlines restart."""
    milestones = {f"vacancy of {office}": day for office in offices}
    return replace(
        state,
        first_milestones={**state.first_milestones, **milestones},
        latest_milestones={**state.latest_milestones, **milestones},
    )


def _default_filling_step(procedure: Procedure, office: str) -> tuple[str, ...]:
    """Return the first step that fills ``office``, as a tuple of one or none."""
    for name, step in procedure.steps.items():
        if step.fills == office:
            return (name,)
    return ()


def _vacancy_begins_formation(procedure: Procedure, office: str, starts: tuple[str, ...]) -> bool:
    """Return whether a vacancy begins a formation.

    It does if the holder led the government, or if the vacancy opens a step that leads to a
    government and is not simply the one that refills the office.
    """
    if office == procedure.leading_office:
        return True
    has_own_start = starts != _default_filling_step(procedure, office)
    return has_own_start and any(procedure.leads_to_government.get(step) for step in starts)


def _appoint_caretaker(state: State, context: Context) -> State:
    """Make the statutory deputy acting head of government; without one, the outgoing head stays.

    A new head who resigns on the day of their election never took office (Andersson, 24 November
    2021). One who was in office before, or only acts, has no such day.
    """
    *earlier, head = state.heads
    if earlier and head.since == context.day and head.who != earlier[-1].who and not head.acting:
        return replace(state, heads=tuple(earlier))
    office = context.procedure.leading_office
    deputy = context.procedure.offices[office].until_filled if office else None
    if deputy in context.procedure.offices and state.holders.get(deputy):
        return state.with_head(state.holders[deputy], context.day, acting=True)
    return state


def apply_term_expiry(state: State, context: Context, office: str) -> State:
    """Return the state with a track opened to refill an office whose term is ending.

    The holder stays on until a successor is chosen.
    """
    # A successor may have to be elected before the term is over (Lebanon, art. 73), so deadlines
    # count from the term's last day.
    last_day = max(context.day, state.term_ends.get(office, context.day))
    state = replace(
        state, filled=state.filled - {office}, expired={**state.expired, office: last_day}
    )
    starts = context.procedure.start_steps(f"term of {office}")
    starts = starts or _default_filling_step(context.procedure, office)
    return _open_tracks(state.mark_milestone(f"term of {office}", last_day), context, starts)


def set_office_holder(state: State, context: Context, office: str, person: str) -> State:
    """Return the state with a new holder of an office, without completing any step.

    A head of government installed this way during a formation is acting, unless they are the
    nominee or have already been elected.
    """
    if office == context.procedure.leading_office:
        track = state.government_track(context.procedure)
        # The formateur may be sworn in before the vote of confidence.
        is_nominee = track is not None and track.nominee == person
        # A president may be sworn in before there are ministers.
        is_elected = office in state.filled and state.holders.get(office) == person
        is_acting = state.government_since is None and not (is_nominee or is_elected)
        state = state.with_head(person, context.day, acting=is_acting)
    return state.with_holder(office, person)


def install_government(
    state: State, context: Context, person: str | None, *, acting: bool = False
) -> State:
    """Return the state with a new government in office, by steps that are not on record.

    Any formation ends, unless the government is ``acting``: then it goes on under the new head.
    """
    office = context.procedure.leading_office
    is_forming = state.government_since is None
    holders = {name: holder for name, holder in state.holders.items() if name != office}
    if office and person:
        holders[office] = person
    head = HeadOfGovernment(person, context.day, acting)
    state = replace(state, heads=(*state.heads, head), holders=holders)
    if acting and is_forming:
        return state
    # A government that directly replaces an older one comes from no formation on record.
    ends_formation = is_forming or state.government_since == context.day
    return replace(
        state.close_government_tracks(context.procedure, None),
        government_since=context.day,
        formation_start=state.formation_start if ends_formation else None,
        mandate=None,
        owed=(),
    )


def resume_government(state: State, context: Context, since: date) -> State:
    """Return the state in which the head stays after all, with the government of ``since``."""
    office, head = context.procedure.leading_office, state.heads[-1].who
    if office and head:
        state = state.with_holder(office, head)
    return replace(
        state.close_government_tracks(context.procedure, None),
        government_since=since,
        formation_start=None,
        first_milestones={},
        latest_milestones={},
        mandate=None,
        owed=(),
    )


def dissolve(state: State, context: Context, election: date | None) -> State:
    """Return the state after the chamber is dissolved, with all tracks closed.

    The right to dissolve outside a formation is not modelled, and so is not checked. ``election``
    is the date of the new election; if it is None, the constitution's time limit is used.

    Raises
    ------
    ProcedureError
        If the chamber is already dissolved, or the constitution rules out an early dissolution.
    """
    if prohibition := context.procedure.no_dissolution:
        reason = prohibition.note.removesuffix(".")
        raise ProcedureError(f"{reason} ({prohibition.cite})", cite=prohibition.cite)
    if state.dissolution:
        raise ProcedureError(f"the chamber has been dissolved since {state.dissolution.since}")
    ends = context.procedure.ends
    end = next((name for name in ends if ends[name].end == "dissolution"), "")
    statutory = enter(state, context, end).dissolution if end else None
    election_due = election or (statutory.election_due if statutory else None)
    return replace(
        state,
        tracks=(),
        mandate=None,
        owed=(),
        dissolution=Dissolution(end, context.day, election_due),
    )


def set_term_end(state: State, office: str, last_day: date) -> State:
    """Return the state with the last day of an office's term recorded; no track is opened."""
    return replace(state, term_ends={**state.term_ends, office: last_day})


@dataclass(frozen=True, slots=True)
class PerformedAct:
    """An official act, as input to the state machine.

    Attributes
    ----------
    step
        The id of the step or, for an act required by a missed deadline, of the end.
    whom
        The person who was nominated, appointed or given the mandate.
    choice
        The option taken, if the step offers ``choices``.
    names
        The person nominated to each office.
    outcome
        ``returned``, ``lapsed``, ``extended`` or ``skipped``; None if the act was simply performed.
    until
        The new last day of an extended mandate.
    """

    step: str
    whom: str | None = None
    choice: str | None = None
    names: Mapping[str, str] | None = None
    outcome: str | None = None
    until: date | None = None


def apply_act(state: State, context: Context, act: PerformedAct) -> State:
    """Return the state after an official act, such as a nomination or the return of a mandate.

    Raises
    ------
    ProcedureError
        If the constitution does not allow the act in this state.
    """
    procedure = context.procedure
    if act.step in procedure.ends:
        return _apply_owed_act(state, context, act)
    if act.step not in procedure.steps:
        state.require_track(context, act.step)  # raises, suggesting the nearest name
    step = procedure.steps[act.step]
    if act.outcome in ("returned", "lapsed"):
        return _end_mandate(state, context, act.step)
    if act.outcome == "extended":
        return _extend_mandate(state, context, act)
    if step.kind == "ballots":
        if act.outcome == "skipped" and step.not_moved:
            return skip_optional_vote(state, context, act.step)
        raise cited_error(f"{act.step} is a vote, to be recorded as a ballot", step.cite)
    track = state.require_track(context, act.step)
    if act.outcome == "skipped":
        # Entering the step again offers its next mandate, or moves on if none is left.
        state = _use_mandate(state, context, act, is_given=False).close_track(track)
        return enter(state, context, act.step, track.nominee)
    if step.fills and step.fills == procedure.leading_office and not step.chooses_person:
        act = replace(act, whom=act.whom or track.nominee)  # an oath is the nominee's
    state = _fill_offices(state, context, act)
    if state.mandate and procedure.steps[state.mandate.step].optional:
        state = replace(state, mandate=None)  # an explorer's work ends with the next act
    if step.mandates:
        state = _use_mandate(state, context, act, is_given=True)
    if act.choice == "resigns" and state.government_since:
        state = state.begin_formation(context.day, act.step)
    state = state.mark_completed(act.step, context.day).close_track(track)
    target = _chosen_target(step, act) if step.choices else step.then
    return enter(state, context, target, act.whom or track.nominee) if target else state


def set_formateur(state: State, context: Context, person: str | None) -> State:
    """Return the state in which ``person`` tries to form a government by no step; None ends that.

    Raises
    ------
    ProcedureError
        If no government is being formed.
    """
    procedure = context.procedure
    if state.government_since or state.is_dissolved:
        raise ProcedureError(
            f"no government is being formed on {context.day}; record first how the last one ended"
        )
    track = state.government_track(procedure)
    name = track.step if track else procedure.first_step_after_fall
    if "resigns" in procedure.steps[name].choices or procedure.steps[name].by == "nominee":
        name = procedure.first_step_after_fall
    step = procedure.steps[name]
    if person and step.form == "consultation" and isinstance(step.passed, str):
        name = step.passed  # who is asked has come out of the consultations
    if track and track.step == name:
        return state.replace_track(replace(track, nominee=person, is_informal=bool(person)))
    state = state.close_track(track) if track else state
    track = Track(name, context.day, nominee=person, is_informal=bool(person))
    return replace(state, tracks=(*state.tracks, track))


def _fill_offices(state: State, context: Context, act: PerformedAct) -> State:
    """Return the state with the offices that ``act`` fills given to those whom it names."""
    procedure = context.procedure
    step = procedure.steps[act.step]
    for office, person in (act.names or {}).items():
        state = state.fill_office(office, person)
    filled_office = step.allocates.office if step.allocates else step.fills
    # A president who chooses to dissolve parliament instead has appointed nobody.
    if filled_office and not dissolution_at(procedure, step.choices.get(act.choice or "")):
        state = state.fill_office(
            filled_office, act.whom or ("shared out" if step.allocates else None)
        )
        if filled_office == procedure.leading_office:
            state = state.with_head(act.whom, context.day)
    return state


def _chosen_target(step: Step, act: PerformedAct) -> str:
    if act.choice is None and act.whom:  # a step lists first the choice that goes on with them
        return next(iter(step.choices.values()))
    if act.choice not in step.choices:
        options = ", ".join(repr(choice) for choice in step.choices)
        fault = f"the choice {act.choice!r} is not" if act.choice else "the choice must be"
        raise cited_error(f"{act.step}: {fault} one of {options}", step.cite)
    return step.choices[act.choice]


def _apply_owed_act(state: State, context: Context, act: PerformedAct) -> State:
    """Perform an act that has been required since a deadline was missed."""
    owed = next((owed_act for owed_act in state.owed if owed_act.target == act.step), None)
    if owed is None:
        outstanding = (
            ", ".join(f"{owed_act.target} (by {owed_act.who})" for owed_act in state.owed) or "none"
        )
        message = f"nobody owes {act.step} on {context.day} (acts owed: {outstanding})"
        raise ProcedureError(message, cite=context.procedure.ends[act.step].cite)
    state = replace(state, owed=tuple(owed_act for owed_act in state.owed if owed_act != owed))
    return enter(state, context, act.step)


def _use_mandate(state: State, context: Context, act: PerformedAct, *, is_given: bool) -> State:
    """Return the state with the next mandate at the step of ``act`` used up.

    If it ``is_given``, it begins to run for ``act.whom``; otherwise it is skipped.
    """
    step = context.procedure.steps[act.step]
    entry = state.next_mandate(context.procedure, act.step)
    if entry is None:
        raise cited_error(f"{act.step}: every mandate has been used", step.cite)
    mandate = step.mandates[entry]
    if not is_given and not mandate.may_skip:
        raise cited_error(f"{act.step}: this mandate may not be passed over", step.cite)
    if not is_given and step.exhausted and not isinstance(mandate.times, int):
        # An unlimited mandate is never used up, so skipping it must advance to the next entry.
        return replace(state, skipped={**state.skipped, act.step: entry + 1})
    used = list(state.mandates_used(context.procedure, act.step))
    used[entry] += 1
    due = mandate.lasts.after(context.day) if mandate.lasts else None
    running = RunningMandate(act.step, entry, act.whom, context.day, due) if is_given else None
    overrides = dict(state.due_overrides)
    overrides.pop(act.step + MANDATE_SUFFIX, None)  # an extension was for the previous holder
    return replace(
        state,
        mandate_uses={**state.mandate_uses, act.step: tuple(used)},
        mandate=running,
        due_overrides=overrides,
    )


def _end_mandate(state: State, context: Context, step_id: str) -> State:
    """Return the state after the mandate that was given at ``step_id`` is returned or lapses.

    The tracks that it opened close. The step's ``failed`` follows, or else the step itself again.
    """
    step = context.procedure.steps[step_id]
    # A nominee may give up even where the constitution has no formal mandates.
    has_nominee = any(track.nominee for track in state.tracks)
    if step.mandates or not has_nominee:
        _require_running_mandate(state, context, step_id)
    vote = state.track_at(step.then or "")
    limit = context.procedure.steps[vote.step].tries if vote else None
    if vote and limit and limit.counts_withdrawals:
        return forfeit_vote(state, context, vote)
    state = replace(state, mandate=None).close_government_tracks(context.procedure, step_id)
    if step.act and isinstance(step.failed, str):
        return enter_after_failure(state, context, step.failed)
    return enter_after_failure(state, context, step_id)


def _require_running_mandate(state: State, context: Context, step_id: str) -> RunningMandate:
    if state.mandate is None or state.mandate.step != step_id:
        raise cited_error(
            f"{step_id}: no mandate is running on {context.day}",
            context.procedure.steps[step_id].cite,
        )
    return state.mandate


def _extend_mandate(state: State, context: Context, act: PerformedAct) -> State:
    running = _require_running_mandate(state, context, act.step)
    step = context.procedure.steps[act.step]
    extension = step.mandates[running.entry].extension
    if extension is None or running.due is None:
        raise cited_error(f"{act.step}: this mandate may not be extended", step.cite)
    limit = extension.up_to.after(running.due)
    if act.until is not None and act.until > limit:
        message = f"the mandate may be extended to {limit} at most; got {act.until}"
        raise cited_error(f"{act.step}: {message}", step.cite)
    overrides = {**state.due_overrides, act.step + MANDATE_SUFFIX: act.until or limit}
    return replace(state, due_overrides=overrides)


def set_deadline(state: State, deadline_id: str, due: date) -> State:
    """Return the state with a deadline's due date overridden, as by a court or a statute.

    An act that was required because the earlier date was missed is no longer required.
    """
    return replace(
        state,
        due_overrides={**state.due_overrides, deadline_id: due},
        fired_deadlines=state.fired_deadlines - {f"{deadline_id}@{due}"},
        owed=tuple(owed_act for owed_act in state.owed if owed_act.deadline != deadline_id),
    )


def next_missed_deadline(
    state: State, deadlines: Iterable[StartedDeadline], before: date
) -> StartedDeadline | None:
    """Return the earliest deadline overdue at the start of ``before`` and not yet applied.

    ``deadlines`` are the state's `started_deadlines`. Returns None if there is none.
    """
    for deadline in deadlines:
        is_overdue = deadline.is_running_on(before) and deadline.effective_date <= before
        if is_overdue and f"{deadline.id}@{deadline.due}" not in state.fired_deadlines:
            return deadline
    return None


def apply_missed_deadline(state: State, context: Context, deadline: StartedDeadline) -> State:
    """Return the state after the consequence of a missed deadline.

    An act becomes required, a mandate lapses, a track moves on, or nothing happens.
    """
    after = _apply_sanction(state, context, deadline)
    # The next period follows on the last day of this one, although its step opens a day later.
    entered = dict(after.entered)
    for track in after.tracks:
        rule = context.procedure.steps[track.step].deadline
        if track not in state.tracks and rule and rule.from_ == REACHED:
            entered[track.step] = context.day - timedelta(days=1)
    return replace(after, entered=entered)


def _apply_sanction(state: State, context: Context, deadline: StartedDeadline) -> State:
    # The key has the due date, so that a deadline which restarts can be missed again.
    state = replace(
        state, fired_deadlines=state.fired_deadlines | {f"{deadline.id}@{deadline.due}"}
    )
    if state.is_dissolved:
        return state  # a dissolved chamber's deadlines have no consequence
    if (
        state.government_since
        and deadline.id in context.procedure.steps
        and state.track_at(deadline.id) is None
    ):
        return state  # a government was formed without the step
    if isinstance(deadline.late, ActAfterDeadline):
        if not deadline.late.must:
            return state  # a power changes nothing until it is used
        owed = OwedAct(deadline.late.must, deadline.late.go, deadline.effective_date, deadline.id)
        return replace(state, owed=(*state.owed, owed))
    if deadline.late == "lapses":
        return _end_mandate(state, context, deadline.mandate_step or deadline.id)
    track = state.track_at(deadline.id) or state.government_track(context.procedure)
    if deadline.late in (NO_CONSEQUENCE, UNKNOWN_CONSEQUENCE) or track is None:
        return state
    return enter_after_failure(state.close_track(track), context, deadline.late, track.nominee)


@dataclass(frozen=True, slots=True)
class Option:
    """An action that the constitution allows or requires in the current state.

    Attributes
    ----------
    kind
        ``ballot``, ``act``, ``nominations``, ``allocation``, ``owed`` or ``motion``.
    step
        The id of the step or end, or the key of the motion.
    by
        Who acts.
    until
        The due date, if a deadline is running.
    cite
        The article that provides for it.
    ballot
        The id of the ballot that is due.
    rule
        The decision rule in plain English.
    whom
        Who may be chosen.
    """

    kind: str
    step: str
    by: str | None
    until: date | None
    cite: str | None
    ballot: str | None = None
    rule: str | None = None
    whom: str | None = None


def available_options(state: State, procedure: Procedure) -> tuple[Option, ...]:
    """Return the actions that are possible next: pending steps, required acts, then motions.

    Examples
    --------
    >>> import formateur as fm
    >>> first = fm.load("iraq-2021").on("2022-01-20").options[0]
    >>> first.kind, first.step, str(first.until)
    ('ballot', 'president', '2022-02-08')
    """
    owed = [
        Option("owed", owed_act.target, owed_act.who, None, procedure.ends[owed_act.target].cite)
        for owed_act in state.owed
    ]
    motions = [
        Option(
            "motion",
            name,
            element.moved_by,
            None,
            element.cite,
            rule=procedure.rule(name).describe(),
        )
        for name, element in procedure.formation_elements.items()
        if isinstance(element, Motion) and is_motion_open(state, element.open)
    ]
    return (*_pending_step_options(state, procedure), *owed, *motions)


def _pending_step_options(state: State, procedure: Procedure) -> Iterator[Option]:
    running = [
        deadline
        for deadline in started_deadlines(state, procedure)
        if deadline.is_binding and deadline.stopped is None
    ]
    due_by_step = {deadline.id.removesuffix(".within"): deadline.due for deadline in running}
    for track in state.tracks:
        step = procedure.steps[track.step]
        entry = state.next_mandate(procedure, track.step)
        by, ballot, rule = step.by, None, None
        if step.ballots:
            by = by or procedure.chambers[procedure.chamber_of(step)].name
            ballot = step.ballots[track.ballot_index(step)].id
            rule = procedure.rule(track.step, ballot).describe()
        whom = step.mandates[entry].whom if entry is not None else step.whom
        yield Option(
            kind={"ballots": "ballot", "allocates": "allocation"}.get(step.kind, step.kind),
            step=track.step,
            by=by,
            until=due_by_step.get(track.step),
            cite=step.cite,
            ballot=ballot,
            rule=rule,
            whom=" or ".join(whom.one_of) if isinstance(whom, OneOf) else whom,
        )
