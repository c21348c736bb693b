"""What was due and has no outcome on record. The inbox lists it; "Nothing else" asks about it.

Sweden's parliament was called to vote on 18 January 2019. Somebody who says on the 20th that
nothing else has happened may mean that the vote was not held, or may have overlooked it. So they
first enter its outcome, or say that it did not happen, which their event then keeps.
"""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import NamedTuple, get_args

from formateur.analysis.findings.time_limits import is_mandate
from formateur.analysis.goals.pending_votes import unreported_vote
from formateur.constitution.deadlines import StartedDeadline
from formateur.constitution.step_text import step_label
from formateur.errors import FormateurError
from formateur.formatting import capitalize, format_date
from formateur.record.events import GovernmentChange, HeldBallot, Scheduled, SeatsHeld
from formateur.record.events.governments import CompleteRecord, MatterKind
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import Sitting


class OpenMatter(NamedTuple):
    """A date without an outcome. ``kind`` is ``vote``, ``mandate``, ``deadline`` or what is due."""

    day: date
    kind: str
    what: Scheduled | Sitting | StartedDeadline

    def describe(self, situation: Situation) -> str:
        """Say what was due, and when."""
        day = format_date(self.day)
        if isinstance(self.what, Scheduled) and self.what.title:  # which may be a plural
            return f"The date for {self.what.title} was {self.what.due.describe()}."
        if isinstance(self.what, Scheduled):
            return f"{capitalize(self.what.label)} was due {self.what.when.removeprefix('due ')}."
        if isinstance(self.what, Sitting):
            vote = step_label(situation.procedure, self.what.step)
            return f"A sitting was called for {day}: {vote}."
        mandate = situation.state.mandate
        holder = f" of {situation.name(mandate.nominee)}" if mandate and mandate.nominee else ""
        return f"The mandate{holder} was to end on {day}."


class OpenMattersError(FormateurError):
    """The question what came of some ``matters``; the kinds ``denied`` are answered already.

    Each surface asks it in its own way, and then enters the event again with more kinds denied.
    """

    def __init__(
        self, matters: Sequence[OpenMatter], denied: Sequence[str], situation: Situation
    ) -> None:
        self.matters, self.denied, self.situation = matters, denied, situation
        listed = "\n".join(matter.describe(situation) for matter in matters)
        super().__init__(
            f"first say what came of this, which has no outcome on record:\n{listed}\n"
            "Either something came of it, which must be added first, or it did not happen."
        )

    @property
    def all_kinds(self) -> list[str]:
        """The answer that none of it happened."""
        return list(dict.fromkeys([*self.denied, *(matter.kind for matter in self.matters)]))


def open_matters(latest: Situation, today: date) -> Iterator[OpenMatter]:
    """Yield the dates, called votes and deadlines before ``today`` with nothing on record since."""
    last_event = last_event_day(latest)
    for event in (entry.what for entry in latest.schedule):
        if isinstance(event, Scheduled) and last_event < (day := event.due.last_day) < today:
            yield OpenMatter(day, event.what, event)
    for called in latest.unreported_sittings or [unreported_vote(latest, today)]:
        if called and called.day < today:
            yield OpenMatter(called.day, "vote", called)
    for deadline in latest.deadlines:
        is_open = deadline.is_running_on(today) and not deadline.days_overdue(latest.day)
        if is_open and deadline.due < today:
            kind = "mandate" if is_mandate(deadline, latest) else "deadline"
            yield OpenMatter(deadline.due, kind, deadline)


def last_event_day(latest: Situation) -> date:
    """Return the last day on which something happened: not that of a count, or a date to come."""
    days = [date.min]
    for entry in latest.entries:
        if entry.overlay and not isinstance(entry.what, GovernmentChange | HeldBallot):
            continue  # a user's news on something else settles nothing
        if not (entry.event.observed or isinstance(entry.what, Scheduled | SeatsHeld)):
            days.append(entry.day)
    return max(days)


def require_outcomes(event: CompleteRecord, before: Situation) -> None:
    """Refuse an ``event`` that passes over a vote, election or mandate that is open ``before`` it.

    Raises
    ------
    OpenMattersError
        If it does not say of each that it did not happen.
    FormateurError
        If it says so of something that was not due.
    """
    matters = _matters_to_answer(before)
    for kind in event.did_not_happen:
        if all(matter.kind != kind for matter in matters):
            day = format_date(before.day)
            raise FormateurError(f"no {kind} awaits an outcome on {day}; leave that answer out")
    if unanswered := [matter for matter in matters if matter.kind not in event.did_not_happen]:
        raise OpenMattersError(unanswered, event.did_not_happen, before)


def _matters_to_answer(situation: Situation) -> list[OpenMatter]:
    matters = []
    for matter in open_matters(situation, situation.day + timedelta(days=1)):
        # A vote or a mandate of that very day would be gone the day after; another date stays.
        is_lost = matter.day < situation.day or not isinstance(matter.what, Scheduled)
        if is_lost and matter.kind in get_args(MatterKind):
            matters.append(matter)
    day = situation.missed_election  # a dissolution may have set it, and no event
    if day and all(matter.kind != "election" for matter in matters):
        election = Scheduled.model_validate({"what": "election", "due": str(day)})
        matters.append(OpenMatter(day, "election", election))
    return matters
