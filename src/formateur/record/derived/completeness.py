"""How far the record vouches for a fact on a day. Its silence means unknown, not unchanged.

Elections and heads of government are complete, except before a successor who was only observed.
Seats and the sides of parties never are: each is known as of its last event, and is taken to hold
only in a formation that is followed day by day, on its own day, and on the record's latest day.
"""

from datetime import date
from typing import NamedTuple

from formateur.record.events import (
    CabinetChange,
    Election,
    GovernmentChange,
    SeatsHeld,
    TenureEvent,
)
from formateur.record.model.event import Event, Subject
from formateur.record.model.fates import Gravity
from formateur.record.situation import Situation

AGED_DAYS = 90  # after which even the latest count is named with its month
COUNT = (Subject.SEATS, Subject.CABINET)  # the facts behind any claim of a majority


class LastSeen(NamedTuple):
    """Whether a fact can be told as true of a day, and when it was last seen (None: not known)."""

    is_current: bool
    day: date | None


class CountDate(NamedTuple):
    """The day of a count of seats, and whether they were won at an election or held then."""

    day: date
    is_elected: bool


def last_seen(situation: Situation, *subjects: Subject) -> LastSeen:
    """Return the weakest of some facts: the oldest that is not current, or else the oldest.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("Italy").on("2019-03-01")
    >>> last_seen(day, Subject.GOVERNMENT, Subject.SEATS)
    LastSeen(is_current=False, day=datetime.date(2018, 3, 4))
    """
    facts = [_last_seen(situation, subject) for subject in subjects]
    return min(
        facts,
        key=lambda fact: (fact.is_current, fact.day or date.max),
        default=LastSeen(is_current=True, day=situation.day),
    )


def is_count_current(situation: Situation) -> bool:
    """True if seats and majorities may be told in the present tense, and conclusions drawn."""
    return last_seen(situation, *COUNT).is_current


def count_date(situation: Situation) -> CountDate | None:
    """Return the date with which a count must be named; None if it can do without."""
    event = _last_count(situation)
    if event is None:
        return None
    is_fresh = situation.period.is_day_by_day or (situation.day - event.day).days <= AGED_DAYS
    if is_fresh and is_count_current(situation):
        return None
    latest = situation.basis[Subject.SEATS]
    if latest.overlay in situation.period.overlays:
        event = latest.event  # seats that a user has moved since are not those of the older day
    return CountDate(event.day, isinstance(event.what, Election))


def set_after_gap(situation: Situation) -> tuple[str, ...]:
    """Return which of ``head``, ``cabinet``, ``seats`` and ``stage`` the events in a gap have set.

    The others are as of the last day on which the record is complete.
    """
    state, seats = situation.state, situation.basis.get(Subject.SEATS)
    days = {
        "head": situation.government.appointed,
        "cabinet": situation.cabinet.since,
        "seats": seats.day if seats else None,
        "stage": state.government_since or state.formation_start,
    }
    if track := state.government_track(situation.procedure):
        held = (ballot.day for ballot in situation.ballots if ballot.step == track.step)
        days["stage"] = None if _is_round_unknown(situation) else max([track.since, *held])
    if situation.head_elect:
        days["stage"] = situation.ballots[-1].day
    if state.is_dissolved and state.dissolution:
        days["stage"] = state.dissolution.since
    return tuple(fact for fact, day in days.items() if day and day > situation.gap.after)


def _is_round_unknown(situation: Situation) -> bool:
    """True if the last step was one of several rounds and failed, so that what follows is open."""
    if not (situation.gap.has_skipped_steps and situation.ballots):
        return False
    last = situation.ballots[-1]
    is_open = (
        last.day == situation.gap.last_step and situation.state.track_at(last.step) is not None
    )
    if last.recorded == "no_quorum":  # no round was used up
        return False
    is_named = getattr(last.entry.what, "ballot", None) is not None
    return is_open and not is_named and len(situation.procedure.steps[last.step].ballots) > 1


def unconfirmed_since(situation: Situation) -> date | None:
    """Return the day as of which it is known who governs, or how far a formation has come.

    None outside a gap, and if an event in the gap has shown that.
    """
    gap, setback = situation.gap, situation.setback
    if not gap.has_begun_by(situation.day) or "stage" in set_after_gap(situation):
        return None
    has_fallen = setback and setback.entry.day in gap and situation.has_suffered(Gravity.FALLEN)
    return None if has_fallen else gap.after


def _last_seen(situation: Situation, subject: Subject) -> LastSeen:
    if subject is Subject.SEATS and (event := _last_count(situation)):
        if has_uncounted_exit(situation):
            return LastSeen(is_current=False, day=event.day)
        return _as_of(situation, event.day)
    if subject is Subject.CABINET and not situation.follows_election:
        return _as_of(situation, situation.cabinet.since)
    if subject is Subject.GOVERNMENT and _is_succession_undated(situation):
        entry = situation.basis.get(subject)
        return _as_of(situation, entry.day if entry else situation.government.appointed)
    return LastSeen(is_current=True, day=situation.day)


def _as_of(situation: Situation, day: date | None) -> LastSeen:
    is_watched = situation.period.is_day_by_day or not situation.is_past
    return LastSeen(is_watched or day == situation.day, day)


def has_uncounted_exit(situation: Situation) -> bool:
    """True if a group whose seats are not on record has left the government since its count."""
    count = _last_count(situation)
    if count is None or situation.follows_election:
        return False
    if situation.awaits_government and not situation.are_steps_unknown:
        return False  # the next government is counted, and not the one that the group has left
    formed = situation.government.appointed or date.min
    later = (entry.what for entry in situation.valid_entries if entry.day > max(count.day, formed))
    return any(isinstance(event, CabinetChange) and event.group for event in later)


def _last_count(situation: Situation) -> Event | None:
    """Return the event that dates the seats; None if there is none, or they are all assumed."""
    entry = situation.basis.get(Subject.SEATS)
    if entry is None or situation.abolition:
        return None
    if not entry.overlay:
        return entry.event
    if isinstance(entry.what, Election | SeatsHeld):
        return entry.event if entry.overlay in situation.period.overlays else None
    # Moving a few seats makes the others no newer.
    events = [entry.event for entry in (*situation.period.earlier, *situation.valid_entries)]
    lists = (event for event in reversed(events) if isinstance(event.what, Election | SeatsHeld))
    return next(
        (event for event in lists if Subject.SEATS in event.what.subjects_on(situation.day)), None
    )


def _is_succession_undated(situation: Situation) -> bool:
    """True if the next head of government may have come already, for all that the record knows."""
    if not situation.is_past:
        return False
    for entry in situation.polity.corrected_history:
        event = entry.what
        if entry.day <= situation.day:
            continue
        if isinstance(event, TenureEvent) and event.concerns(situation.government.head):
            return False  # they were still there on that later day
        if isinstance(event, GovernmentChange):
            has_not_come = isinstance(event.since, date) and event.since > situation.day
            is_other = event.head not in (None, situation.government.head)
            return entry.event.observed and is_other and not has_not_come
    return False
