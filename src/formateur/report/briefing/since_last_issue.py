"""What is new in a country's record: whatever the last issue did not know.

Dates alone would miss two things. An issue goes out on 28 December, and on the 30th an editor
enters a resignation of the 22nd and deletes a wrong report of the 20th. The next issue must tell
the first, *added late*, and correct the second.

So each issue keeps the events that it knew, and the next one pairs them with today's. Two are the
same if they have one reference, or tell one fact: a newer record has the editor's events in its own
words. What is left over is new or withdrawn. A pair whose particulars differ is a correction.
"""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import cached_property, partial
from typing import NamedTuple

from pydantic import ValidationError

from formateur.history.spans import entries_between, news_day
from formateur.record.descriptions import describe_event
from formateur.record.events import CompleteRecord
from formateur.record.model.event import Entry, Event
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.storage.briefings import KnownEvent, KnownRecord
from formateur.storage.overlays.pairing import (
    DISPUTE_WINDOW_DAYS,
    WINDOW_DAYS,
    can_repeat,
    differs,
    is_same_event,
)

# Before the library's last day, since a newer one may fill in all that follows it. Anything older
# is history, whenever it is entered.
LOOK_BACK = timedelta(days=90)


@dataclass(eq=False)
class RecordedEvent:
    """An event of today's record, in the ``period`` that has its ids.

    ``day`` is that on which it became known. ``earlier`` is the same fact in the last issue.
    """

    period: Period
    entry: Entry
    day: date
    text: str
    earlier: KnownEvent | None = None

    @cached_property
    def reference(self) -> str:
        """That of its event."""
        return self.entry.event.reference

    def as_known(self, told: str) -> KnownEvent:
        """Return it as an issue keeps it that has ``told`` it so, or perhaps not at all."""
        event = self.entry.event
        facts = {"date": str(event.day), event.kind: event.to_data()[event.kind]}
        return KnownEvent(
            reference=self.reference, day=self.day, facts=facts, text=self.text, told=told
        )


class Correction(NamedTuple):
    """What an issue knew ``before``, and what has taken its place; None if it is withdrawn."""

    before: KnownEvent
    now: RecordedEvent | None


@dataclass
class RecordChanges:
    """All ``events`` from the ``first_day`` on, those that are ``new``, and the ``corrections``."""

    first_day: date
    events: list[RecordedEvent]
    new: list[RecordedEvent] = field(default_factory=list)
    corrections: list[Correction] = field(default_factory=list)


def find_changes(
    polity: Polity, since: date, day: date, known: KnownRecord | None
) -> RecordChanges:
    """Compare a record on a ``day`` with what was ``known``; without that, take the days ``since``.

    Examples
    --------
    >>> import formateur as fm
    >>> changes = find_changes(fm.load("Iraq"), date(2022, 2, 6), date(2022, 2, 7), None)
    >>> {str(event.day) for event in changes.new}, changes.corrections
    ({'2022-02-07'}, [])
    """
    first_day = min(min(day, polity.file.as_of) - LOOK_BACK, since)
    # A week more, for a fact that another source dates a little earlier.
    compared = known.first_day - timedelta(days=WINDOW_DAYS) if known else first_day
    events = list(_events_between(polity, min(first_day, compared), day))
    changes = RecordChanges(first_day, [event for event in events if event.day >= first_day])
    if known is None:
        changes.new = [event for event in events if event.day > since]
        return changes

    lost = list(known.events)
    for is_same in (_has_same_reference, _has_same_words, partial(_is_twin, polity)):
        lost = _pair(lost, events, is_same)
    in_other_words = [event for event in events if not event.earlier]
    censures = polity.period_on(day).constitution.base.motions_of_kind("censure")
    lost = _pair(lost, events, partial(_is_same_fact, censures))
    for event in in_other_words:
        if event.earlier and _is_corrected(event.earlier, event):
            changes.corrections.append(Correction(event.earlier, event))

    changes.new = [item for item in events if not item.earlier and item.day >= known.first_day]
    late = [event for event in changes.new if event.day <= since]
    for before in lost:
        if before.told:
            now = _replacement(before, lost, late)
            changes.corrections.append(Correction(before, now))
            changes.new = [event for event in changes.new if event is not now]
    changes.corrections.sort(key=lambda item: item.before.day)
    return changes


def _events_between(polity: Polity, first: date, last: date) -> Iterator[RecordedEvent]:
    """Yield the events that became known within two days, the oldest first; a check is none."""
    for period, entries in reversed(list(entries_between(polity, first, last))):
        if not entries:
            continue
        evening = period.on(min(last, period.header.until or last), known=last)
        for entry in entries:
            is_check = isinstance(entry.what, CompleteRecord) and not entry.what.did_not_happen
            day = news_day(entry, period)
            if not is_check and day <= last:
                yield RecordedEvent(period, entry, day, describe_event(entry, evening))


def _pair(
    known: list[KnownEvent],
    events: list[RecordedEvent],
    is_pair: Callable[[KnownEvent, RecordedEvent], bool],
) -> list[KnownEvent]:
    """Give each of the ``known`` to the nearest free one of the ``events``; return the others."""
    left = []
    for before in known:
        twins = [event for event in events if not event.earlier and is_pair(before, event)]
        if twins:
            min(twins, key=lambda event: abs(event.day - before.day)).earlier = before
        else:
            left.append(before)
    return left


def _has_same_reference(before: KnownEvent, now: RecordedEvent) -> bool:
    return before.reference == now.reference


def _has_same_words(before: KnownEvent, now: RecordedEvent) -> bool:
    """True also where a newer record has other ids for the same people and parties."""
    return (before.day, before.text) == (now.day, now.text)


def _is_twin(polity: Polity, before: KnownEvent, now: RecordedEvent) -> bool:
    """True if a newer record has taken over a user's event, as merging has found."""
    for own in polity.merged:
        if own.twin == now.reference and before.reference.startswith(f"{own.day}-{own.kind}-"):
            return True
    return False


def _is_same_fact(censures: Collection[str], before: KnownEvent, now: RecordedEvent) -> bool:
    """True if both tell one event, perhaps with other particulars; see `is_same_event`."""
    if abs((before.day - now.day).days) > DISPUTE_WINDOW_DAYS:
        return False
    old = _as_entry(before)
    if old is None or (can_repeat(old.what) and old.day != now.entry.day):
        return False
    return is_same_event(old, now.entry, censures) or is_same_event(now.entry, old, censures)


def _replacement(
    before: KnownEvent, lost: list[KnownEvent], late: list[RecordedEvent]
) -> RecordedEvent | None:
    """Return the ``late`` event of the same kind and week, if only one of the ``lost`` has it."""

    def is_alike(old: KnownEvent, new: RecordedEvent) -> bool:
        return abs((old.day - new.day).days) <= WINDOW_DAYS and new.entry.event.kind in old.facts

    rivals = [event for event in late if is_alike(before, event)]
    is_clear = len(rivals) == 1 and sum(is_alike(item, rivals[0]) for item in lost) == 1
    return rivals[0] if is_clear else None


def _as_entry(known: KnownEvent) -> Entry | None:
    """Return a ``known`` event to compare with; None if its keys are those of another version."""
    try:
        return Entry(0, Event.model_validate({**known.facts, "unchecked": True}), known.day)
    except ValidationError:
        return None


def _is_corrected(before: KnownEvent, now: RecordedEvent) -> bool:
    """Return whether readers were told other particulars, or its author has moved its day."""
    if now.entry.is_own:  # nobody retypes an event but to correct it
        return True
    old = _as_entry(before)
    is_same_kind = old is not None and old.event.kind == now.entry.event.kind
    return bool(before.told and old and is_same_kind and differs(old.what, now.entry.what))
