"""How a wait has gone: who had a mandate, who was in talks, and which deadlines were missed.

A situation knows only what still holds. In Iraq the president was due by 8 February 2022; in March
the race was reopened and the clock began again, so no later day has that first deadline. These
functions therefore read several ``days`` of one period, the oldest first:

>>> import formateur as fm
>>> days = [fm.load("Iraq").on(day) for day in ("2022-02-13", "2022-03-05", "2022-04-26")]
>>> [(str(late.deadline.due), str(late.until)) for late in missed_deadlines(days)]
[('2022-02-08', '2022-03-05'), ('2022-04-06', 'None')]
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from formateur.constitution.deadlines import StartedDeadline
from formateur.constitution.step_text import is_deputy_step
from formateur.record import events
from formateur.record.derived.bargaining import RoundStatus, open_rounds
from formateur.record.model.event import Entry
from formateur.record.situation import Situation


@dataclass(frozen=True, slots=True)
class MandateSpan:
    """The task of ``holder`` to form or explore a government; ``until`` is None while it lasts."""

    holder: str
    entry: Entry
    until: date | None = None


@dataclass(frozen=True, slots=True)
class MissedDeadline:
    """A ``deadline`` that was overdue ``until`` it was met or replaced; None while it still is."""

    deadline: StartedDeadline
    until: date | None = None


@dataclass(frozen=True, slots=True)
class ActiveTalks:
    """The ``seats`` in the first chamber of each party in talks, and the talks' latest event."""

    seats: dict[str, int]
    entry: Entry


def mandate_spans(days: Sequence[Situation]) -> list[MandateSpan]:
    """Return the mandates that the last of the ``days`` has on record, the oldest first.

    Examples
    --------
    >>> import formateur as fm
    >>> spans = mandate_spans([fm.load("Sweden").on("2018-10-20")])
    >>> [(span.holder, str(span.until)) for span in spans]
    [('kristersson', '2018-10-14'), ('lofven', 'None')]
    """
    situation = days[-1]
    if situation.procedure.has_direct_election:
        return []  # whom the people elect, nobody gives a task
    entries = situation.valid_entries
    designated = _designated_by_vote(days)
    spans: list[MandateSpan] = []
    for index, entry in enumerate(entries):
        holder = designated.get(entry.key)
        if isinstance(entry.what, events.Act) and entry.what.gives_mandate(situation.procedure):
            holder = entry.what.whom
        if holder is None:
            continue
        span = MandateSpan(holder, entry)
        ends = [_recorded_end(span, entries[index + 1 :], situation), _implied_end(span, days)]
        until = min(filter(None, ends), default=None)
        if spans and _is_renewal(span, spans[-1]):
            span = spans.pop()
        spans.append(replace(span, until=until))
    return spans


def _designated_by_vote(days: Sequence[Situation]) -> dict[tuple[str, int], str]:
    """Return whom a vote has made formateur, as in Lebanon, by the key of its event."""
    designated = {}
    for situation in days:
        for vote in situation.votes_today:
            if vote.outcome == "passed" and vote.person and vote.person == situation.formateur:
                designated[vote.entry.key] = vote.person
    return designated


def _is_renewal(new: MandateSpan, last: MandateSpan) -> bool:
    """True if the holder of the ``last`` mandate goes on with the ``new`` one without a break."""
    return new.holder == last.holder and (last.until is None or last.until >= new.entry.day)


def _recorded_end(span: MandateSpan, later: Sequence[Entry], situation: Situation) -> date | None:
    """Return the day of the first of the ``later`` events that ends the mandate ``span``."""
    for entry in later:
        event = entry.what
        if isinstance(event, events.Election):
            return entry.day
        if not isinstance(event, events.Act):
            continue
        if event.ends_mandate(situation.procedure) and event.whom in (None, span.holder):
            return entry.day
        # Two who are named on one day work together, as Belgium's informateurs often do.
        is_colleague = entry.day == span.entry.day and event.whom != span.holder
        if event.gives_mandate(situation.procedure) and not is_colleague:
            return entry.day
    return None


def _implied_end(span: MandateSpan, days: Sequence[Situation]) -> date | None:
    """Return when the procedure ended the mandate ``span``: by a vote, a lapse or a government."""
    before = None
    for situation in days:
        if situation.day < span.entry.day:
            continue
        state = situation.state
        if state.government_since and state.government_since >= span.entry.day:
            return state.government_since
        if state.dissolution and state.is_dissolved:
            return max(state.dissolution.since, span.entry.day)
        if before and before.formateur == span.holder and situation.formateur != span.holder:
            mandate = before.state.mandate
            if mandate and mandate.due and mandate.due >= before.day:
                return min(mandate.due, situation.day)
            return situation.day
        before = situation
    return None


def missed_deadlines(days: Sequence[Situation]) -> list[MissedDeadline]:
    """Return each deadline that was overdue on one of the ``days``, the earliest first.

    Nobody is late when a mandate lapses, or once parliament has been dissolved.
    """
    missed: dict[tuple[str, date], MissedDeadline] = {}
    for situation in days:
        deadlines = () if situation.state.dissolution else situation.deadlines
        started = {(item.id, item.due): item for item in deadlines}
        for key, late in missed.items():
            if late.until is None and key not in started:
                missed[key] = replace(late, until=situation.day)
        for key, deadline in started.items():
            if deadline.mandate_step or is_deputy_step(deadline.id, situation.procedure):
                continue
            if key in missed and missed[key].until:
                continue  # its step may come again, as when a second speaker is elected
            if deadline.days_overdue(situation.day):
                missed[key] = MissedDeadline(deadline, deadline.stopped)
            else:
                missed.pop(key, None)  # a later report has shown that it was met
    return sorted(missed.values(), key=lambda late: late.deadline.due)


def active_talks(situation: Situation) -> ActiveTalks | None:
    """Return the talks that have come furthest; None if there are none, or all are paused.

    Unlike the `running_round`, they may be those of one party with its outside support.

    Examples
    --------
    >>> import formateur as fm
    >>> active_talks(fm.load("Spain").on("2016-02-06")).seats
    {'psoe': 89, 'cs': 40}
    """
    last_government = situation.state.government_since or date.min
    rounds = []
    for item in open_rounds(situation):
        is_active = item.is_running and item.status is not RoundStatus.PAUSED
        if is_active and len(item.members) > 1 and item.entry.day > last_government:
            rounds.append(item)
    if not rounds:
        return None
    talks = max(reversed(rounds), key=lambda item: item.progress)
    actors = (*talks.actors(situation), *talks.supporters(situation))
    seats = situation.seats_by_party(situation.composition(), actors)
    return ActiveTalks(dict(seats), talks.entry) if seats else None
