"""Build the periods of a polity from one log, which has the library's events and the users'.

``merge.py`` decides which events count. This module puts them in their place.

A log is cut into ranges of days, and each range opens with a *header*: the seats and the government
that the earlier events have led to. Suppose that Germany's last range begins on 7 May 2025, and
that a user adds an election on 1 March 2029 and a move of 2 seats a month later. Then that range
ends on 28 February 2029, and a new one begins, whose header is derived from the log and has the
user's result. The move is its only event. Earlier ranges stay as the library has them.

An event in an earlier range may change the header of the next, and so on. Headers are therefore
derived again, range by range, until one comes out as the library has it.
"""

from collections.abc import Iterable, Mapping, Set
from dataclasses import asdict, dataclass, field, replace
from datetime import date
from typing import Any, cast

from formateur.record.derived.opening import is_opening_event
from formateur.record.model.event import (
    Entry,
    Event,
    LogPosition,
    Rank,
    sort_entries,
    sort_with_corrections,
)
from formateur.record.model.merged_events import MergedEvent
from formateur.record.model.ranges import ONE_DAY, DayRange, split_ranges
from formateur.record.model.schema import OverlayFile, PeriodFile, Person
from formateur.record.model.yaml_document import Document
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.record.state.gaps import NO_GAP, RecordGap
from formateur.storage.overlays.identities import corrected_names, renamed_file, renamed_period
from formateur.storage.polity_folder import PolityFolder

Data = dict[str, Any]


@dataclass(frozen=True)
class OverlayReader:
    """Builds the periods of a polity with users' events; it serves as `Polity.read_period`.

    Attributes
    ----------
    base
        The polity without users' events.
    overlays, documents
        By the overlay's id: each file with the ids of the merged record, and as it was read.
    derived
        A cache by range id: the range's new header, or None if it opens as in ``base``.
    """

    base: Polity
    overlays: Mapping[str, OverlayFile]
    documents: Mapping[str, Document]
    derived: dict[str, Document | None] = field(default_factory=dict)

    def polity(self, counted: Iterable[Entry], replaced: Iterable[LogPosition] = ()) -> Polity:
        """Return ``base`` with the ``counted`` events added, and without those that they correct.

        ``replaced`` has the positions of further events to remove.
        """
        base, entries = self.base, sort_entries(counted)
        gone = frozenset(entry.replaced for entry in entries if entry.replaced).union(replaced)
        added = _without(entries, gone)
        return replace(
            base,
            file=renamed_file(base.file, corrected_names(added)),
            history=_without(base.history, gone),
            ranges=self._ranges(added, gone),
            read_period=self,
            added=added,
            replaced=gone,
        )

    def _ranges(self, added: Iterable[Entry], gone: Set[LogPosition]) -> tuple[DayRange, ...]:
        """Return the ranges of ``base``, cut anew at the elections among the ``added`` events.

        An election that is ``gone``, because a correction has moved it, begins no range any more.
        """
        base = self.base
        elections = [entry for entry in added if entry.event.kind == "election"]
        polling_days = {entry.day: True for entry in elections}
        moved_to = {entry.replaced.day: entry.day for entry in elections if entry.replaced}
        held = [entry for entry in base.history if entry.event.kind == "election"]
        misdated = {entry.day for entry in held if entry.position in gone} - polling_days.keys()
        misdated.discard(base.begins)  # the record must still begin somewhere
        ranges = []
        for days in base.ranges:
            if days.begins not in misdated:
                ranges.append(days)
            elif days.is_day_by_day:  # it has to hold both its election and its file's events
                new_day = moved_to.get(days.begins, days.begins)
                ranges.append(replace(days, begins=min(days.begins, new_day)))
        return split_ranges(base.id, ranges, polling_days)

    def __call__(self, polity: Polity, days: DayRange) -> Period:
        """Return the period of a range, with the users' events of its days."""
        period = self._open(polity, days)
        people: dict[str, Person] = {}
        sources, patrons = dict(period.sources), dict(period.patrons)
        for overlay in self.overlays.values():
            people |= overlay.people
            sources |= overlay.sources
            patrons |= overlay.patrons
        added = [entry for entry in polity.added if entry.day in days]
        if days != polity.ranges[0]:  # a derived header includes the event that opens its range
            added = [entry for entry in added if not is_opening_event(entry, days)]
        period = replace(
            period,
            entries=_combine(period.entries, added, polity.replaced),
            sources=sources,
            # The library's people come first, and keep their definitions.
            people={**period.people, **people, **period.people},
            patrons=patrons,
            documents={**period.documents, **self.documents},
            overlays=self.overlays,
            polity=polity,
            gap=self._gap(polity, days),
        )
        return renamed_period(period, corrected_names(polity.added))

    def _open(self, polity: Polity, days: DayRange) -> Period:
        """Return the period of ``days`` with its header in ``polity``, and the library's events."""
        folder = self.base.read_period
        if not isinstance(folder, PolityFolder):  # a self-contained file states its own header
            return self.base.period(days.id)
        if days.id not in self.derived:
            self.derived[days.id] = self._derive(folder, polity, days)
        document = self.derived[days.id]
        return folder.build(polity, days, document) if document else self.base.period(days.id)

    def _derive(self, folder: PolityFolder, polity: Polity, days: DayRange) -> Document | None:
        """Return the header of the range ``days`` in ``polity``; None if it is as in ``base``."""
        if days not in self.base.ranges:
            return folder.derive_document(polity, days)
        if not self._may_open_otherwise(polity, days):
            return None
        original = self.base.period(days.id)
        document = folder.derive_document(polity, days)
        return None if PeriodFile.model_validate(document.data) == original.file else document

    def _may_open_otherwise(self, polity: Polity, days: DayRange) -> bool:
        """Return whether users' events may have changed the header of the range ``days``.

        They may if the previous range has such an event, or has a changed header itself.
        """
        if days == polity.ranges[0] or all(day > days.begins for day in polity.changed_days):
            return False
        previous = polity.period_on(days.begins - ONE_DAY)  # this also enters it in ``derived``
        is_touched = any(previous.begins <= day <= days.begins for day in polity.changed_days)
        return is_touched or self.derived[previous.id] is not None

    def _gap(self, polity: Polity, days: DayRange) -> RecordGap:
        """Return the days of which only users' events are known, as the range ``days`` opens.

        They run from the end of the library's record to the last added event that is no note. A
        user's "nothing else has happened" in an earlier range moves their start.
        """
        if not self.base.period_on(date.max).file.as_of:
            return NO_GAP  # a self-contained file that claims to be whole
        complete_until, last_news = self.base.ends, date.min
        for entry in polity.added:
            if entry.event.kind == "complete" and entry.day < days.begins:
                complete_until = max(complete_until, entry.day)
            if not entry.is_note:
                last_news = max(last_news, entry.day)
        return RecordGap(complete_until, last_news)


def without_overlays(polity: Polity) -> Polity:
    """Return a polity as it was before anything was merged with it."""
    reader = polity.read_period
    return reader.base if isinstance(reader, OverlayReader) else polity


def _without(entries: tuple[Entry, ...], gone: Set[LogPosition]) -> tuple[Entry, ...]:
    if not gone:
        return entries
    return tuple(entry for entry in entries if entry.position not in gone)


def _combine(
    recorded: Iterable[Entry], added: Iterable[Entry], gone: Set[LogPosition]
) -> tuple[Entry, ...]:
    """Return the ``recorded`` and ``added`` events in order, without those that are ``gone``.

    A correction takes the place of its original among the events of the day.
    """
    entries = list(recorded)
    indices = {entry.position: index for index, entry in enumerate(entries)}
    for entry in added:
        if entry.replaced and entry.replaced in indices:
            entries[indices[entry.replaced]] = entry
        else:
            entries.append(entry)
    return _without(sort_with_corrections(entries), gone)


def _read_position(day: str, rank: int, origin: str, number: int) -> LogPosition:
    return LogPosition(date.fromisoformat(day), Rank(rank), origin, number)


def dump_merged(polity: Polity) -> Data:
    """Return what merging has made of a polity, as plain data for the cache."""
    reader = cast("OverlayReader", polity.read_period)
    options: Data = {"mode": "json", "by_alias": True, "exclude_unset": True, "exclude": {"events"}}
    return {
        "overlays": {name: file.model_dump(**options) for name, file in reader.overlays.items()},
        "documents": {
            name: replace(document, data={}).to_data()
            for name, document in reader.documents.items()
        },
        "derived": {name: item and item.to_data() for name, item in reader.derived.items()},
        "added": [
            (entry.overlay, entry.index, entry.event.to_data(), entry.replaced)
            for entry in polity.added
        ],
        "replaced": sorted(polity.replaced),
        "merged": [asdict(event) for event in polity.merged],
        "own_party_ids": polity.own_party_ids,
    }


def restore_merged(base: Polity, data: Data) -> Polity:
    """Return the polity that `dump_merged` describes; nothing is parsed or validated again."""
    reader = OverlayReader(
        without_overlays(base),
        {name: OverlayFile.model_validate(file) for name, file in data["overlays"].items()},
        {name: Document.from_data(item) for name, item in data["documents"].items()},
        {name: item and Document.from_data(item) for name, item in data["derived"].items()},
    )
    added = []
    for overlay, index, fields, position in data["added"]:
        event = Event.model_validate(fields)
        replaced = position and _read_position(*position)
        added.append(Entry(index, event, event.public_day, overlay, replaced=replaced))
    polity = reader.polity(added, (_read_position(*item) for item in data["replaced"]))
    merged = tuple(map(MergedEvent.from_data, data["merged"]))
    return replace(polity, merged=merged, own_party_ids=data["own_party_ids"])
