"""Build the periods of a polity from one log, which has the library's events and the users'.

``merge.py`` decides which events count. This module puts them in their place.

Suppose that Germany's last range begins on 7 May 2025, and that a user adds an election on 1 March
2029. Then that range ends on 28 February 2029, and a new one begins.

The library's snapshots serve up to the user's first event. After it the log is replayed, until the
state on the eve of a range comes out as the library has it.
"""

from collections.abc import Iterable, Mapping, Set
from dataclasses import asdict, dataclass, field, replace
from datetime import date
from functools import partial
from typing import Any, cast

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
from formateur.record.model.schema import OverlayFile, defined_in
from formateur.record.model.yaml_document import Document
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.record.replay.builder import replay_before
from formateur.record.replay.snapshots import dump_snapshot
from formateur.record.state.gaps import NO_GAP, RecordGap
from formateur.storage.overlays.identities import corrected_names, renamed_file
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
    snapshots
        A cache by range id: the state on its eve as plain data; None if it is as in ``base``.
    """

    base: Polity
    overlays: Mapping[str, OverlayFile]
    documents: Mapping[str, Document]
    snapshots: dict[str, Any] = field(default_factory=dict)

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
        folder = self.base.read_period
        if days in self.base.ranges or not isinstance(folder, PolityFolder):
            period = self.base.period(days.id)
        else:
            period = folder(polity, days)
        names = corrected_names(polity.added)
        overlays = {key: renamed_file(file, names) for key, file in self.overlays.items()}
        opening, later = [], []
        for entry in polity.added:
            if days.opens_with(entry) and days != polity.ranges[0]:
                opening.append(entry)
            elif entry.day in days:
                later.append(entry)
        period = replace(
            period,
            entries=_combine(period.entries, later, polity.replaced),
            opening_entries=_combine(period.opening_entries, opening, polity.replaced),
            documents={**period.documents, **self.documents},
            header=renamed_file(period.header, names),
            overlays=overlays,
            own_people=defined_in(overlays, "people"),
            own_sources=defined_in(overlays, "sources"),
            polity=polity,
            gap=self._gap(polity, days),
        )
        is_elected = period.opens_with_election and not days.is_day_by_day
        period = replace(period, starts_afresh=period.starts_afresh or is_elected)
        return replace(period, read_snapshot=partial(self._snapshot, period))

    def _snapshot(self, period: Period) -> Any:
        """Return the state on the eve of a ``period``, as plain data."""
        if self.opens_otherwise(period):
            return self.snapshots[period.id]
        return self._base_snapshot(period)

    def _base_snapshot(self, period: Period) -> Any:
        """Return the state on that eve without users' events; None if no range begins there."""
        original = self.base.period_on(period.begins)
        if (original.begins, original.starts_afresh) != (period.begins, period.starts_afresh):
            return None
        if original.read_snapshot:
            return original.read_snapshot()
        return dump_snapshot(original.state_before, self.base)

    def opens_otherwise(self, period: Period) -> bool:
        """Return whether users' events have changed the state on the eve of a ``period``."""
        if period.id not in self.snapshots:
            snapshot = None
            if self._may_open_otherwise(period):
                snapshot = dump_snapshot(replay_before(period), period.polity)
            is_same = snapshot is None or snapshot == self._base_snapshot(period)
            self.snapshots[period.id] = None if is_same else snapshot
        return self.snapshots[period.id] is not None

    def _may_open_otherwise(self, period: Period) -> bool:
        """True if the previous range has a user's event, or itself opens otherwise."""
        polity = period.polity
        if period.begins <= polity.begins:
            return False
        if corrected_names(polity.added):  # they hold on every day
            return True
        if all(day > period.begins for day in polity.changed_days):
            return False
        previous = polity.period_on(period.begins - ONE_DAY)
        is_touched = any(previous.begins <= day <= period.begins for day in polity.changed_days)
        return is_touched or self.opens_otherwise(previous)

    def _gap(self, polity: Polity, days: DayRange) -> RecordGap:
        """Return the days of which only users' events are known, as the range ``days`` opens.

        They run from the end of the library's record to the last added event that is no note. A
        user's "nothing else has happened" in an earlier range moves their start.
        """
        if not self.base.latest.header.as_of:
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
        "snapshots": reader.snapshots,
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
        data["snapshots"],
    )
    added = []
    for overlay, index, fields, position in data["added"]:
        event = Event.model_validate(fields)
        replaced = position and _read_position(*position)
        added.append(Entry(index, event, event.public_day, overlay, replaced=replaced))
    polity = reader.polity(added, (_read_position(*item) for item in data["replaced"]))
    merged = tuple(map(MergedEvent.from_data, data["merged"]))
    return replace(polity, merged=merged, own_party_ids=data["own_party_ids"])
