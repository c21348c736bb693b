"""Deadlines during a replay: which are missed, and which events come late.

Suppose that a nominee has until 26 December, and parliament votes on them on the 28th. On the 27th
the mandate lapses by law. The vote shows that those concerned went on all the same, so the lapse is
undone, the vote counts, and it is noted as late.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from formateur.constitution import engine
from formateur.constitution.deadlines import StartedDeadline, started_deadlines
from formateur.constitution.procedure import Procedure
from formateur.constitution.state import Context, State
from formateur.record.state.gaps import NO_GAP, RecordGap


@dataclass
class DeadlineWatch:
    """Finds and applies missed deadlines; those that have started are cached for one state."""

    # The states that deadlines alone have replaced, oldest first, and the one that they led to.
    _overtaken: tuple[State, ...] = ()
    _after_missed: State | None = None
    _state: State | None = field(default=None, init=False, compare=False)
    _procedure: Procedure | None = field(default=None, init=False, compare=False)
    _started: Sequence[StartedDeadline] = field(default=(), init=False, compare=False)

    def _started_in(self, state: State, procedure: Procedure) -> Sequence[StartedDeadline]:
        if state is not self._state or procedure is not self._procedure:
            self._started = started_deadlines(state, procedure)
            self._state, self._procedure = state, procedure
        return self._started

    def next_missed(
        self, state: State, procedure: Procedure, gap: RecordGap, until: date
    ) -> StartedDeadline | None:
        """Return the next deadline that is overdue on a day, unless the gap hides it."""
        seen = self._started_in(state, procedure)
        if gap != NO_GAP:
            seen = [deadline for deadline in seen if not gap.hides(deadline)]
        return engine.next_missed_deadline(state, seen, until)

    def apply_missed(self, state: State, context: Context, deadline: StartedDeadline) -> State:
        """Return the state after a missed ``deadline``, and keep the old one for `reopen`."""
        earlier = self._overtaken if state is self._after_missed else ()
        self._after_missed = engine.apply_missed_deadline(state, context, deadline)
        fired = self._after_missed.fired_deadlines
        self._overtaken = (*earlier, replace(state, fired_deadlines=fired))
        return self._after_missed

    def reopen(self, state: State, step: str) -> State:
        """Return the last state in which ``step`` was pending, if only deadlines have closed it."""
        if state is not self._after_missed or state.track_at(step):
            return state
        return next((old for old in reversed(self._overtaken) if old.track_at(step)), state)

    def reopen_mandate(self, state: State, step: str) -> State:
        """Return the last state in which a mandate of ``step`` ran, if only time has ended it."""
        if state is self._after_missed and state.mandate is None:
            for old in reversed(self._overtaken):
                if old.mandate and old.mandate.step == step:
                    return old
        return state

    def overdue(self, state: State, procedure: Procedure, day: date) -> list[StartedDeadline]:
        """Return the deadlines that are past on ``day`` and not met."""
        started = self._started_in(state, procedure)
        return [item for item in started if item.stopped is None and item.due < day]


def is_met_late(deadline: StartedDeadline, step: str, after: State, context: Context) -> bool:
    """Return whether an event at ``step``, which led to ``after``, meets an overdue ``deadline``.

    It is not called late within the time by which a mandate may have been extended.
    """
    procedure = context.procedure
    if deadline.mandate_step:
        granting = procedure.steps[deadline.mandate_step]
        for mandate in granting.mandates:
            if mandate.extension and context.day <= mandate.extension.up_to.after(deadline.due):
                return False
        return step == granting.then
    if deadline.id in procedure.deadlines:
        awaited = procedure.deadlines[deadline.id].until or ""
        is_its_event = awaited == step or awaited in procedure.successors(step)
        return is_its_event and awaited in after.first_milestones
    is_done = after.latest_milestones.get(step) == context.day
    return step == deadline.id.removesuffix(".within") and is_done
