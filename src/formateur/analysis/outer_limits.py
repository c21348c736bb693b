"""The outer legal limits of a formation: how long it can last if every attempt runs out.

The state machine of ``constitution/engine.py`` is run on from a day's state, as slowly as the law
allows. On 25 September 2019 Israel's president gave Netanyahu a mandate of 28 days:

=========================================  ============
the mandate expires                        23 October
extended by 14 days                        6 November
it has lapsed                              7 November
a second one is given within 3 days        10 November
it expires after 28 days                   8 December
the Knesset is told within 3 days          11 December
it has 21 days to ask for somebody         1 January
it is dissolved                            2 January
the election is held within 90 days        1 April
=========================================  ============

>>> import formateur as fm
>>> for limit in outer_limits(fm.load("Israel").on("2019-09-25")):
...     print(limit.kind, limit.day)
extension 2019-11-06
dissolution 2020-01-02
election 2020-04-01

The Knesset was dissolved on 12 December, and the election was on 2 March. The steps in between are
not reported: most later mandates are never given, or not on those days.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from typing import Literal

from formateur.analysis.findings.stakes import is_procedure_disputed
from formateur.analysis.findings.time_limits import context_on
from formateur.analysis.findings.waiting import find_election_ahead
from formateur.constitution import engine
from formateur.constitution.consequences import Sanction, sanction_of
from formateur.constitution.deadlines import StartedDeadline, started_deadlines
from formateur.constitution.procedure import Procedure
from formateur.constitution.state import Context, Dissolution, State
from formateur.record.events import DeadlineSet
from formateur.record.situation import Situation

MAX_DEADLINES = 20  # Iraq's mandates repeat without limit


@dataclass(frozen=True, slots=True)
class OuterLimit:
    """The last day on which something can happen, if no government is formed.

    Attributes
    ----------
    kind
        The end of the running mandate after its longest ``extension``, parliament's
        ``dissolution``, or the ``election`` after that.
    deadlines
        Those that run out until then, in order. The first has started on record.
    end
        The id of the procedure's end that dissolves parliament; None for an extension.
    """

    kind: Literal["extension", "dissolution", "election"]
    day: date
    deadlines: tuple[StartedDeadline, ...]
    end: str | None = None


def outer_limits(situation: Situation) -> list[OuterLimit]:
    """Return the limits that the record does not have as dates already, the earliest first.

    There are none beyond somebody's free choice, or a step that has no time limit.
    """
    state, procedure = situation.state, situation.procedure
    if state.dissolution or state.government_since or situation.are_steps_unknown:
        return []
    limits: list[OuterLimit] = []
    passed: tuple[StartedDeadline, ...] = ()
    context = context_on(situation, situation.day)
    for _ in range(MAX_DEADLINES):
        deadline = _next_deadline(state, situation)
        if deadline is None or _is_open_ended(deadline, situation):
            break
        context = replace(context, day=deadline.due)
        if extended := _extend_in_full(state, context, deadline):
            if state.mandate == situation.state.mandate:
                last_day = extended.due_overrides[deadline.id]
                limits.append(OuterLimit("extension", last_day, (replace(deadline, due=last_day),)))
            state = extended
            continue

        passed += (deadline,)
        if step := _act_due_by(deadline, state, procedure):
            state = engine.apply_act(state, context, engine.PerformedAct(step))
        else:
            context = replace(context, day=deadline.effective_date)
            state = engine.apply_missed_deadline(state, context, deadline)
        if state.dissolution:
            limits += _limits_at(state.dissolution, passed, situation)
            break
    return limits


def _next_deadline(state: State, situation: Situation) -> StartedDeadline | None:
    """Return the first deadline of ``state`` that moves the formation on, met or missed."""
    procedure = situation.procedure
    if state.owed or not state.government_track(procedure):
        return None
    for deadline in started_deadlines(state, procedure):
        if deadline.stopped or not deadline.is_binding:
            continue
        if f"{deadline.id}@{deadline.due}" in state.fired_deadlines:
            continue  # it was missed, so it limits nothing any more
        if deadline.mandate_step or _act_due_by(deadline, state, procedure):
            return deadline
        if sanction_of(procedure, deadline.id, deadline.late) >= Sanction.NEXT_STEP:
            return deadline
    return None


def _act_due_by(deadline: StartedDeadline, state: State, procedure: Procedure) -> str | None:
    """Return the pending step that ``deadline`` limits, if it only starts the next attempt.

    That is the giving of a mandate, or the handing of the search to parliament.
    """
    track = state.government_track(procedure)
    if state.mandate or track is None or deadline.id not in (track.step, f"{track.step}.within"):
        return None
    step = procedure.steps[track.step]
    following = procedure.steps.get(step.then or "")
    is_handover = step.act and following and following.form == "signatures"
    has_mandate = state.next_mandate(procedure, track.step) is not None
    return track.step if (has_mandate or is_handover) and not step.choices else None


def _is_open_ended(deadline: StartedDeadline, situation: Situation) -> bool:
    """True if somebody decides when ``deadline`` ends or what follows, or that is in dispute."""
    procedure = situation.procedure
    if sanction_of(procedure, deadline.id, deadline.late) is Sanction.MAY_DISSOLVE:
        return True
    rule = procedure.all_deadlines.get(deadline.id)
    if rule and rule.extensions and rule.extensions.by != "automatic":
        return True
    for entry in reversed(situation.valid_entries):
        if isinstance(entry.what, DeadlineSet) and entry.what.target == deadline.id:
            return entry.what.extendable_by is not None
    return is_procedure_disputed(situation, deadline.id)


def _extend_in_full(state: State, context: Context, deadline: StartedDeadline) -> State | None:
    """Return the state after the longest extension of a mandate; None if it gains no day."""
    mandate = state.mandate
    if mandate is None or deadline.mandate_step is None:
        return None
    if context.procedure.steps[mandate.step].mandates[mandate.entry].extension is None:
        return None
    after = engine.apply_act(state, context, engine.PerformedAct(mandate.step, outcome="extended"))
    return after if after.due_overrides[deadline.id] > deadline.due else None


def _limits_at(
    dissolution: Dissolution, passed: tuple[StartedDeadline, ...], situation: Situation
) -> Iterator[OuterLimit]:
    """Yield a projected ``dissolution`` and its election, unless the record has their dates."""
    running = {(deadline.id, deadline.due) for deadline in situation.deadlines}
    if (passed[-1].id, passed[-1].due) not in running:
        yield OuterLimit("dissolution", dissolution.since, passed, dissolution.end)
    due, called = dissolution.election_due, find_election_ahead(situation).day
    if due and not (called and called <= due):
        yield OuterLimit("election", due, passed, dissolution.end)
