"""Merge users' files with a library that may have gained the same events. No file is changed.

Oldest first, each event is paired with one that the library or another file has, or set aside
because the library covers it, or kept. Then those that are impossible in the log are set aside.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from itertools import chain
from pathlib import Path
from typing import cast

from formateur.errors import Problem, RecordError
from formateur.record.catalog.library import OWN_RECORD, polity_id_of
from formateur.record.events import Split
from formateur.record.model.event import PUBLISHED, Entry, Event, day_of_reference, sort_entries
from formateur.record.model.merged_events import MergeStatus
from formateur.record.model.schema import OverlayFile
from formateur.record.model.yaml_document import Document
from formateur.record.polity import Polity
from formateur.storage.checks.validation import raise_on_errors
from formateur.storage.event_data import unique_name
from formateur.storage.overlays.account import describe_events
from formateur.storage.overlays.identities import Identities
from formateur.storage.overlays.log import OverlayReader, without_overlays
from formateur.storage.overlays.misfits import reject_misfit
from formateur.storage.overlays.overlay import (
    Overlay,
    PendingEvent,
    default_seen,
    is_handwritten,
    overlay_uid,
    read_overlay,
    redefinitions,
)
from formateur.storage.overlays.pairing import (
    WINDOW_DAYS,
    can_repeat,
    claim_of,
    differs,
    is_same_event,
    is_same_motion,
    reverses,
    same_parties,
    size_of_event,
)
from formateur.storage.polities import PolityFolder

WINDOW = timedelta(days=WINDOW_DAYS)
# The kinds of which the library has every event: everywhere, and where it follows a formation.
ALWAYS_COMPLETE = ("election", "government", "head_of_state")
COMPLETE_IF_FOLLOWED = ("act", "ballot", "lost_sitting", "office", "resigns", "dissolves")


def merge(base: Polity, documents: Sequence[Document]) -> Polity:
    """Return a polity with the events of some overlays; `Polity.merged` accounts for each.

    The overlays that were published with the record come first, except a copy of one of these.

    Raises
    ------
    RecordError
        If a file is malformed or is for another polity; and if an event does not fit a record that
        cannot have overtaken it: a self-contained file, or see `is_handwritten`.
    """
    return _merge(without_overlays(base), documents)[0]


def published_problems(base: Polity) -> list[Problem]:
    """Return what makes an event impossible that a desk has published with a polity."""
    return [problem for event in _merge(base, ())[1] for problem in event.problems]


def _merge(base: Polity, documents: Sequence[Document]) -> tuple[Polity, list[PendingEvent]]:
    published = _published_beside(base, documents)
    files = {document: read_overlay(document) for document in (*published, *documents)}
    written = [event for file in files.values() for event in file.events]
    is_strict = base.is_single_file or (
        len(files) == len(documents) == 1 and is_handwritten(files[documents[0]], base.ends)
    )
    unfit: set[tuple[str, int]] = set()
    while True:
        merging = OverlayMerge(base, written, unfit, is_strict=is_strict)
        for document, file in files.items():
            merging.add_file(document, file, is_published=document in published)
        polity = merging.run()
        if not (lost := merging.lost_twins() - unfit):
            return polity, merging.events
        unfit |= lost


def _published_beside(base: Polity, documents: Sequence[Document]) -> list[Document]:
    """Return the published overlays of ``base`` that are no copy of one of the ``documents``."""
    if not isinstance(base.read_period, PolityFolder):
        return []
    originals = set(map(overlay_uid, documents))
    return [copy for copy in base.read_period.published() if overlay_uid(copy) not in originals]


class OverlayMerge:
    """Decides on the ``written`` events of overlays; if it ``is_strict``, a misfit is raised.

    Nothing is paired with the ``unfit`` events, which an earlier pass has found not to count.
    """

    def __init__(
        self,
        base: Polity,
        written: Sequence[Event],
        unfit: Collection[tuple[str, int]],
        *,
        is_strict: bool,
    ) -> None:
        days = {min(event.day, base.ends + WINDOW) for event in written if event.day >= base.begins}
        days |= {day_of_reference(event.replaces) for event in written if event.replaces}
        seen = min((event.seen or default_seen(base.ends) for event in written), default=base.ends)
        near = {day + shift for day in days for shift in (-WINDOW, timedelta(), WINDOW)}
        ranges = dict.fromkeys(base.range_on(max(day, base.begins)) for day in sorted(near))
        periods = [base.period(item.id) for item in ranges or base.ranges[-1:]]
        entries = chain.from_iterable(period.entries for period in periods)
        followed = [entry for entry in entries if not entry.origin]
        self.base, self.unfit, self.is_strict = base, unfit, is_strict
        self.censures = periods[-1].constitution.base.motions_of_kind("censure")
        self.identities = Identities(base, periods, seen)
        self.recorded = sort_entries([*base.history, *followed])
        self.used_ids = {entry.id for entry in self.recorded}
        self.used_ids |= {entry.id for item in periods for entry in item.earlier}
        self.overlays: dict[str, Overlay] = {}
        self.events: list[PendingEvent] = []

    def add_file(
        self, document: Document, file: OverlayFile, *, is_published: bool = False
    ) -> None:
        """Take in a file's people, parties and sources, with the errors of `merge`."""
        if self.base.id not in (file.polity, polity_id_of(file.polity)):
            message = f"this overlay is for {file.polity!r}, not for {self.base.id!r}"
            raise RecordError([document.problem(("polity",), message)])
        if self.is_strict and not self.overlays:
            raise_on_errors(redefinitions(self.identities, file, document))
        name = file.overlay
        if is_published:
            name = Path(document.name).stem
        elif f"{name}-".startswith(PUBLISHED):  # it would pass for the record
            name = f"own-{name}"
        name = unique_name(name, self.overlays)
        self.overlays[name] = Overlay(
            name, document, *self.identities.adopt(file), default_seen(self.base.ends)
        )

    def pending_events(self) -> list[PendingEvent]:
        """Return the events of all files as they were written, oldest first."""
        items = [item for overlay in self.overlays.values() for item in overlay.items()]
        return sorted(items, key=lambda item: item.entry.day)

    def run(self) -> Polity:
        """Decide on every event, and return the polity with those that count."""
        for item in self.pending_events():
            self.add_event(item)
        if self.is_strict:
            raise_on_errors(problem for item in self.events for problem in item.problems)
        polity = self.without_misfits(is_strict=self.is_strict)
        users = [item for item in self.events if item.entry.is_own]
        merged = tuple(describe_events(users, polity, self.identities))
        own = self.overlays.get(OWN_RECORD)
        polity = cast("OverlayReader", polity.read_period).polity(polity.added, polity.replaced)
        return replace(polity, merged=merged, own_party_ids=own.renaming.parties if own else {})

    def lost_twins(self) -> set[tuple[str, int]]:
        """Return the keys of the events that others gave way to, and that do not count."""
        twins = {item.other.key for item in self.events if item.other and item.other.overlay}
        return twins - {item.entry.key for item in self._counted()}

    # --- pairing

    def add_event(self, pending: PendingEvent) -> None:
        """Decide whether an event counts; all earlier events must have been added."""
        overlay, written = pending.overlay, pending.entry
        if written.day < self.base.begins:
            begins = f"{self.base.ranges[0].id} begins on {self.base.begins}"
            pending.reject(f"{written.day} is before {begins}; correct the date")
            self.events.append(pending)
            return
        original = self._find_original(written.event)
        if original and written.id and written.id == original.id:
            overlay.renaming.events[written.id] = written.id  # later events know it by that id
        if written.id:
            overlay.renaming.events.setdefault(written.id, unique_name(written.id, self.used_ids))
        pending.entry = replace(written, event=overlay.renaming.apply(written.event))
        self.used_ids.add(pending.entry.id)
        self.identities.complete(overlay.file, pending.entry.event)
        if written.event.keep is False:
            pending.decide(MergeStatus.DROPPED, "you have left it out")
        elif original:
            pending.entry = replace(pending.entry, replaced=original.position)
        elif twin := self.find_twin(pending):
            self._pair(pending, twin, written.id)
        elif written.event.replaces and not written.event.keep:
            pending.decide(MergeStatus.SET_ASIDE, "the event that it corrects has changed since")
        elif not (pending.is_deliberate or self.base.is_single_file):
            self._set_aside_if_covered(pending)
        if pending.status.counts:
            self._join_if_founded(pending)
        self.events.append(pending)

    def _find_original(self, correction: Event) -> Entry | None:
        """Return the library's event that a ``correction`` names, unless another has taken it."""
        if not correction.replaces:
            return None
        day = day_of_reference(correction.replaces)
        entries = [entry for entry in self.recorded if entry.day == day]
        decided = {item.entry.key: item.entry for item in self.events}
        for item in self.pending_events():
            if item.entry.day == day and not item.entry.is_own:
                entries.append(decided.get(item.entry.key, item.entry))
        taken = {item.entry.replaced for item in self.events}
        for entry in entries:
            if entry.event.reference == correction.replaces and entry.position not in taken:
                return entry
        return None

    def _join_if_founded(self, pending: PendingEvent) -> None:
        """Let members join a party that they were to found, if a newer record has it earlier."""
        own = pending.entry
        if not (isinstance(own.what, Split) and own.what.forms):
            return
        news = (entry.what for entry in self.recorded if pending.seen < entry.day <= own.day)
        if any(own.what.into in claim_of(event).particulars for event in news):
            data = own.event.to_data()
            del data[own.event.kind]["name"]
            pending.entry = replace(own, event=Event.model_validate(data))

    def find_twin(self, pending: PendingEvent) -> Entry | None:
        """Return the event of another file that says the same, and is not used up yet."""
        own = pending.entry
        others = [entry for entry in self.recorded if _may_be_news(entry, pending)]
        others += [item.entry for item in self._counted() if item.overlay is not pending.overlay]
        alike = (entry for entry in others if is_same_event(own, entry, self.censures))
        twins = [entry for entry in alike if self._is_free(entry, pending, others)]

        def distance(twin: Entry) -> tuple[bool, bool]:
            # Within a series of ballots, only the day tells one from another.
            return differs(own.what, twin.what), can_repeat(own.what) and twin.day != own.day

        return min(twins, key=distance, default=None)

    def _is_free(self, twin: Entry, pending: PendingEvent, others: Sequence[Entry]) -> bool:
        """False if an event is used up, has been undone since, or has a better match to come."""
        own, overlay = pending.entry, pending.overlay
        if twin.key in self.unfit or overlay.paired[twin.day, *twin.key] >= size_of_event(
            twin.what
        ):
            return False
        if any(
            twin.day < entry.day < own.day and reverses(entry.what, twin.what) for entry in others
        ):
            return False
        if not differs(own.what, twin.what):
            return True
        later = (item.entry for item in overlay.items() if item.entry.day > own.day)
        return not any(
            is_same_event(entry, twin) and not differs(entry.what, twin.what) for entry in later
        )

    def _pair(self, pending: PendingEvent, twin: Entry, written_id: str) -> None:
        own, renaming = pending.entry, pending.overlay.renaming
        pending.overlay.paired[twin.day, *twin.key] += size_of_event(own.what)
        if own.event.keep:
            pending.decide(MergeStatus.KEPT, "it counts beside a like one, as you decided", twin)
            return
        is_certain = (
            own.day == twin.day or self._is_covered(own) or is_same_motion(own.what, twin.what)
        )
        if can_repeat(own.what) and not is_certain:
            reason = "it counts as a further vote, but may be the one on record"
            pending.decide(MergeStatus.IN_DOUBT, reason, twin)
            return
        if written_id and twin.id:
            renaming.events[written_id] = twin.id
        for party, same in same_parties(own.what, twin.what, self.identities.are_named_alike):
            if party not in self.base.file.parties and self.identities.may_be_same(party, same):
                renaming.identify_party(party, same)
        if differs(renaming.apply(own.event).what, twin.what):
            pending.decide(MergeStatus.DIFFERS, "it seems to be on record, but otherwise", twin)
        else:
            pending.decide(MergeStatus.PAIRED, "it seems to be on record now", twin)

    def _set_aside_if_covered(self, pending: PendingEvent) -> None:
        own = pending.entry
        if self._is_covered(own):
            reason = "the library covers that day now, and does not have it"
            alike = [entry for entry in self.recorded if entry.event.kind == own.event.kind]
            nearest = min(alike, key=lambda entry: abs(entry.day - own.day), default=None)
            pending.decide(MergeStatus.SET_ASIDE, reason, nearest)
        elif own.event.kind in ("seats", "split") and (count := self._recent_count(pending)):
            pending.decide(MergeStatus.SET_ASIDE, "a new count of the seats may include it", count)

    def _recent_count(self, pending: PendingEvent) -> Entry | None:
        day = pending.entry.day
        for entry in self.recorded:
            is_count = entry.event.kind == "count" and entry.what.subjects_on(day)
            if is_count and pending.seen < entry.day and day - WINDOW <= entry.day <= day:
                return entry
        return None

    def _is_covered(self, entry: Entry) -> bool:
        """True if the library would have an event, had it happened."""
        if entry.day > self.base.ends:
            return False
        if entry.event.kind in COMPLETE_IF_FOLLOWED:
            return self.base.range_on(entry.day).is_day_by_day
        later = (item for item in self.base.history if item.day >= entry.day)
        following = next((item for item in later if item.event.kind == entry.event.kind), None)
        return entry.event.kind in ALWAYS_COMPLETE and not (following and following.event.observed)

    # --- validation

    def _counted(self) -> list[PendingEvent]:
        return [pending for pending in self.events if pending.status.counts]

    def without_misfits(self, *, is_strict: bool = False) -> Polity:
        """Set aside what is impossible, until the log is valid; return the polity with the rest."""
        files, documents = {}, {}
        for name, overlay in self.overlays.items():
            events = tuple(item.entry.event for item in self.events if item.overlay is overlay)
            files[name] = overlay.file.model_copy(update={"events": events})
            documents[name] = overlay.document
        while True:
            counted = self._counted()
            polity = OverlayReader(self.base, files, documents).polity(c.entry for c in counted)
            if not reject_misfit(polity, self.base, counted, is_strict=is_strict):
                return polity


def _may_be_news(recorded: Entry, pending: PendingEvent) -> bool:
    """False for an event that its author saw, and so meant to follow up or to correct."""
    own = pending.entry
    if recorded.day > pending.seen:
        return True
    if own.what.ref or own.event.kind == "changes":
        return False  # restating a pledge is how its firmness is corrected
    # The library may fill in an older day, and a move of seats must not count twice even then.
    reach = WINDOW if own.event.kind in ("seats", "split") else timedelta()
    is_near = abs(recorded.day - own.day) <= reach
    return is_near and pending.is_deliberate and not differs(own.what, recorded.what)
