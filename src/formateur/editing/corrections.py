"""Corrections: which event is meant, which ones a new event may repeat, and what takes its place.

An event of the user's file is replaced there. One of the library stays as it is: the user's file
gets an event that ``replaces`` it, and merging puts that in its place.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, timedelta
from itertools import takewhile
from pathlib import Path

from formateur.editing.change_log import StaleEditError
from formateur.editing.field_types import written_fields
from formateur.editing.form_values import untyped_details
from formateur.editing.undo import changes_to, user_events
from formateur.editing.writing import Addition, Data, FileDraft, entries_on
from formateur.errors import FormateurError
from formateur.formatting import format_date, join_list
from formateur.record.derived.bargaining import RoundStatus, rounds_of_talks
from formateur.record.descriptions import describe_event
from formateur.record.events import Agreement, Election, GovernmentChange, OfficeChange, SeatMove
from formateur.record.model.commitments import KINDS as COMMITMENTS
from formateur.record.model.event import Event, day_of_reference, entries_of
from formateur.record.situation import Situation
from formateur.storage.event_data import validate_event
from formateur.storage.overlays.pairing import (
    MIN_DAYS_BETWEEN_ELECTIONS,
    MOVES,
    differs,
    may_correct,
)

# If a correction changes one of these fields, the original's details are about somebody else.
SUBJECT_FIELDS = ("head", "who", "whom", "candidate", "step", "outcome", "by", *COMMITMENTS)
# Beside an event's kind.
LASTING_KEYS = ("id", "terms", "note", "news", "turning_point", "names", "outcome_of")
EVIDENCE_KEYS = ("basis", "confidence")


@dataclass(frozen=True, slots=True)
class Original:
    """An event that can be corrected; ``indices`` are its places in the user's file, if any."""

    reference: str
    event: Event
    text: str
    indices: tuple[int, ...] = ()

    def describe(self) -> str:
        """Return its day and its words, and whose it is."""
        origin = "added earlier" if self.indices else "in the library"
        if self.indices and self.event.entered:
            origin = f"added by {self.event.entered.by}"
        return f"{format_date(self.event.day)}, {origin}: {self.text}"


class PossibleCorrectionError(FormateurError):
    """A new event is like some ``originals``; unless it ``may_be_new``, it must replace one.

    It ``may_follow`` them, as a newer count or a later deal, if its ``day`` is after theirs.
    """

    def __init__(self, originals: Sequence[Original], day: date) -> None:
        self.originals = originals
        self.may_be_new = originals[0].event.kind != "election"
        self.is_deal = originals[0].event.kind == "agreement"
        self.may_follow = (self.is_deal or not self.may_be_new) and day > originals[0].event.day
        super().__init__(self.explain("--replaces {}", "--anyway"))

    def explain(self, to_replace: str, to_add: str) -> str:
        """Return the doubt with its options; ``to_replace`` has ``{}`` for a reference."""
        lines, verb = ["This may correct an event on record."], "corrects"
        if self.is_deal:
            lines, verb = ["Some of these parties have a deal already."], "replaces"
        elif not self.may_be_new:
            lines, verb = ["That election has a result already."], "is a newer count, or corrects"
        for original in self.originals:
            lines.append(original.describe())
            lines.append(f"  If it {verb} that, add: {to_replace.format(original.reference)}")
        if self.is_deal:
            lines.append(f"If it stands beside that, add: {to_add}")
        elif self.may_be_new:
            lines.append(f"If it is a further event, add: {to_add}")
        else:
            lines.append("No election follows another so soon; if it is a new one, check its date.")
        return "\n".join(lines)


def originals_on(draft: FileDraft, day: date) -> list[Original]:
    """Return the events of a day that can be corrected in a file: the library's, then its own."""
    originals = []
    if draft.path != Path(draft.name):  # a self-contained file has only its own
        for entry in entries_on(draft.record, day):
            if not entry.is_own:
                text = describe_event(entry, draft.record.on(day, known=date.max))
                originals.append(Original(entry.event.reference, entry.event, text))
    for own in user_events(draft):
        if own.day == day:
            event = draft.event_at(own.indices[-1])
            originals.append(Original(own.reference, event, own.text, own.indices))
    return originals


def latest_originals(draft: FileDraft, last_day: date, days: int) -> list[Original]:
    """Return `originals_on` for so many ``days`` with events up to ``last_day``, newest first."""
    entries = (*draft.record.log, *draft.record.period_on(last_day).entries)
    eventful = sorted({entry.day for entry in entries if entry.day <= last_day})
    return [item for day in eventful[-days:] for item in originals_on(draft, day)][::-1]


def successor_of(draft: FileDraft, reference: str) -> Original | None:
    """Return the event that has taken the place of one that was changed; None if it is gone."""
    last = changes_to(draft, reference)[-1]
    # When a correction is deleted, the library's event is back.
    references = [event.data.get("replaces", "") for event in last.removed]
    references += [event.reference for event in last.added]
    with suppress(FormateurError):
        return find_original(draft, references[-1])
    return None


def find_original(draft: FileDraft, reference: str) -> Original:
    """Return the event whose `Event.reference` is, or begins with, ``reference``.

    Raises
    ------
    StaleEditError
        If it has been corrected or deleted; the message says how, and by whom.
    FormateurError
        If there is no such event, or several; the message lists those of the day.

    Examples
    --------
    >>> find_original(FileDraft.open("germany"), "2017-09-24-election").text
    'A new parliament is elected (...).'
    """
    try:
        day = day_of_reference(reference)
    except ValueError:
        raise FormateurError(
            f"{reference!r} names no event to replace; begin with its day, such as 2026-11-29"
        ) from None
    originals = {item.reference: item for item in reversed(originals_on(draft, day))}
    matches = [item for key, item in originals.items() if key.startswith(reference)]
    if len(matches) == 1:
        return matches[0]
    if changes := changes_to(draft, reference):
        raise StaleEditError(f"That event has changed meanwhile. {changes[-1].describe()}")
    if not originals:
        raise FormateurError(f"there is no event to replace on {format_date(day)}; name its day")
    lines = [f"{key}  {item.text}" for key, item in reversed(originals.items())]
    raise FormateurError("\n  ".join(["name the event to replace, one of that day's:", *lines]))


def similar_originals(draft: FileDraft, events: Sequence[Event]) -> list[Original]:
    """Return the events that count, and that one of the new ``events`` may be meant to correct."""
    similar = []
    reach = timedelta(days=MIN_DAYS_BETWEEN_ELECTIONS)
    for new in entries_of(events, {}):
        if not isinstance(new.what, (Election, GovernmentChange, *MOVES)):
            continue
        entries = list(draft.record.log)
        for period in draft.record.periods(new.day - reach, new.day + reach):
            entries += period.entries
        references = {entry.event.reference for entry in entries if may_correct(new, entry)}
        for day in sorted(set(map(day_of_reference, references))):
            similar += [item for item in originals_on(draft, day) if item.reference in references]
    return similar


def overlapping_deals(draft: FileDraft, new: Event, situation: Situation) -> list[Original]:
    """Return the deals that stand in ``situation``, and share a party with the ``new`` event."""
    if not isinstance(new.what, Agreement) or "parallel" in new.what.model_fields_set:
        return []
    parties = situation.parties_of(new.what.parties + new.what.support)
    deals = []
    for talks in rounds_of_talks(situation):
        if talks.status is RoundStatus.AGREED and talks.members.intersection(parties):
            reference, of_day = talks.entry.event.reference, originals_on(draft, talks.entry.day)
            deals += [item for item in of_day if item.reference == reference]
    return deals


def situation_before(draft: FileDraft, original: Original, day: date) -> Situation:
    """Return the situation in which the correction of an ``original`` is read, on its ``day``."""
    period = draft.on(day).period
    gone = {original.reference, *(draft.events[index].reference for index in original.indices)}
    # Whatever came after it may rest on it.
    entries = takewhile(
        lambda entry: entry.day != original.event.day or entry.event.reference not in gone,
        period.entries,
    )
    return replace(period, entries=tuple(entries)).on(day, known=date.max)


def may_follow(original: Original, event: Event) -> bool:
    """True for an election with other figures, or a deal on other terms, under a later day."""
    old, new = original.event.what, event.what
    if event.day <= original.event.day or new.KEY != old.KEY:
        return False
    return differs(new, old) if isinstance(new, Election) else new.KEY == "agreement" and new != old


def keep_implied_terms(
    entries: Sequence[Data], given: Sequence[Data], original: Original, situation: Situation
) -> None:
    """Let the ``entries`` of a correction mean what the ``original`` meant by leaving a key out.

    A pledge left open how far it goes, and an election kept the size that its period began with.
    The events as ``given`` may say otherwise.
    """
    kind = original.event.kind
    for entry, event in zip(entries, given, strict=True):
        if kind not in event or kind not in ("commits", "election"):
            continue
        stated = written_fields(original.event.what) | event[kind]
        if kind == "commits" and "depth" not in stated and _is_on_same_vote(entry, original.event):
            entry[kind].pop("depth", None)
        if kind == "election" and "seats" in event[kind] and "members" not in stated:
            entry[kind] = {"members": situation.composition().whole.members, **entry[kind]}


def _is_on_same_vote(entry: Data, old: Event) -> bool:
    """True if a pledge has the day and candidacy of the ``old`` one, and so meets no new quorum."""
    new = validate_event(entry, "the correction")
    before, after = written_fields(old.what), written_fields(new.what)
    return new.day == old.day and all(before.get(key) == after.get(key) for key in COMMITMENTS)


def as_correction(
    addition: Addition, original: Original, situation: Situation, *, is_complete: bool
) -> tuple[Addition, list[str]]:
    """Return an addition in the place of an ``original``, and notes on what it takes over.

    It keeps the id, by which later events know it. Unless it ``is_complete``, it also keeps the
    details for which forms and sentences have no room, such as a chamber's first sitting.
    """
    old, kind = original.event, original.event.kind
    entries = [dict(entry) for entry in addition.events]
    entry = next((item for item in entries if kind in item), entries[-1])
    notes = []
    if kind in entry:
        lasting = {key: value for key, value in old.to_data().items() if key in LASTING_KEYS}
        entry |= lasting | entry | ({"id": old.id} if old.id else {})
        if situation.day == old.day:
            entry |= old.model_dump(
                include={"observed", "known", "known_why"}, exclude_defaults=True
            )
        if not is_complete:
            notes = _take_over_details(entry, old, situation)
        if old.what.ref:
            entry[kind] = entry[kind] | {"id": old.what.ref}
        if situation.day == old.day:
            _keep_evidence(entry, original)
    if not original.indices:
        entry["replaces"] = original.reference
        return replace(addition, events=entries), notes
    if old.replaces:
        entry["replaces"] = old.replaces
    position = original.indices[0]
    return replace(addition, events=entries, position=position, removes=original.indices), notes


def _keep_evidence(entry: Data, original: Original) -> None:
    """If an ``entry`` says just what the ``original`` does, leave it as well founded as it was."""
    old = original.event
    if written_fields(validate_event(entry, "the correction").what) != written_fields(old.what):
        return
    data = old.to_data()
    for key in EVIDENCE_KEYS:
        if key in data:
            entry.setdefault(key, data[key])
    if original.indices and old.sources:
        entry["sources"] = [*dict.fromkeys([*old.sources, *entry.get("sources", ())])]


def _take_over_details(entry: Data, old: Event, situation: Situation) -> list[str]:
    """Give an ``entry`` the fields of the ``old`` event that nobody could type; say which."""
    before = written_fields(old.what)
    if not isinstance(before, dict) or isinstance(old.what, SeatMove | OfficeChange):
        return []
    after = written_fields(validate_event(entry, "the correction").what)
    details = {}
    if all(before.get(key) == after[key] for key in SUBJECT_FIELDS if key in after):
        untyped = untyped_details(old.what, situation)
        details = {key: value for key, value in untyped.items() if key not in after}
        details.pop("provisional", None)  # that was said of the old figures
    notes = []
    if details:
        entry[old.kind] = entry[old.kind] | details
        notes.append(f"Taken over from the old event: {_field_names(details)}.")
    if lost := [key for key in before if key not in after and key not in details]:
        notes.append(f"Not taken over from the old event: {_field_names(lost)}.")
    return notes


def _field_names(keys: Iterable[str]) -> str:
    return join_list([f"“{key.replace('_', ' ')}”" for key in keys])
