"""One log: a polity whose ranges are derived with the users' events in it."""

from collections.abc import Iterable, Mapping, Set
from dataclasses import asdict, field, replace
from datetime import date
from typing import Any, cast

from formateur.frozen import frozen_dataclass
from formateur.record.derived.opening import is_opening_event
from formateur.record.model.event import Entry, Event, LogPosition, Rank, sort_entries
from formateur.record.model.merged_events import MergedEvent
from formateur.record.model.ranges import ONE_DAY, DayRange, split_ranges
from formateur.record.model.schema import FormationFile, OverlayFile, Person
from formateur.record.model.yaml_document import Document
from formateur.record.polity import Period, Polity
from formateur.record.state.gaps import NO_GAP, RecordGap
from formateur.storage.polities import PolityFolder

Data = dict[str, Any]


@frozen_dataclass()
class OverlayReader:
    """Builds the periods of a polity with users' events.

    Attributes
    ----------
    base
        The polity without them.
    overlays, documents
        Each file with the ids of the merged record, and as it was read; by the overlay's id.
    derived
        The documents of the ranges that open otherwise than in ``base``, as far as they are known.
    """

    base: Polity
    overlays: Mapping[str, OverlayFile]
    documents: Mapping[str, Document]
    derived: dict[str, Document | None] = field(default_factory=dict)

    def polity(self, counted: Iterable[Entry], replaced: Iterable[LogPosition] = ()) -> Polity:
        """Return the polity with these events, less those that they correct or are ``replaced``."""
        base, entries = self.base, sort_entries(counted)
        gone = frozenset(entry.replaced for entry in entries if entry.replaced).union(replaced)
        added = _without(entries, gone)
        return replace(
            base,
            history=_without(base.history, gone),
            ranges=self._ranges(added, gone),
            read_period=self,
            added=added,
            replaced=gone,
        )

    def _ranges(self, added: Iterable[Entry], gone: Set[LogPosition]) -> tuple[DayRange, ...]:
        """Begin a range at each ``added`` election, and none at one that is ``gone``."""
        base = self.base
        results = [entry for entry in added if entry.event.kind == "election"]
        elections = {entry.day: True for entry in results}
        held = (entry for entry in base.history if entry.event.kind == "election")
        misdated = {entry.day for entry in held if entry.position in gone} - elections.keys()
        misdated.discard(base.begins)
        new_days = {entry.replaced.day: entry.day for entry in results if entry.replaced}
        ranges = []
        for days in base.ranges:
            if days.begins not in misdated:
                ranges.append(days)
            elif days.is_day_by_day:  # it has to hold both its election and its file's events
                ranges.append(
                    replace(days, begins=min(days.begins, new_days.get(days.begins, date.max)))
                )
        return split_ranges(base.id, ranges, elections)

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
        if days != polity.ranges[0]:
            added = [entry for entry in added if not is_opening_event(entry, days)]
        return replace(
            period,
            entries=_combine(period.entries, added, polity.replaced),
            sources=sources,
            people={**period.people, **people, **period.people},
            patrons=patrons,
            documents={**period.documents, **self.documents},
            overlays=self.overlays,
            polity=polity,
            gap=self._gap(polity, days),
        )

    def _open(self, polity: Polity, days: DayRange) -> Period:
        """Return a range with only the library's events, opened as the whole log has it."""
        folder = self.base.read_period
        if not isinstance(folder, PolityFolder):
            return self.base.period(days.id)
        if days.id not in self.derived:
            self.derived[days.id] = self._derive(folder, polity, days)
        document = self.derived[days.id]
        return folder.build(polity, days, document) if document else self.base.period(days.id)

    def _derive(self, folder: PolityFolder, polity: Polity, days: DayRange) -> Document | None:
        if days not in self.base.ranges:
            return folder.derive_document(polity, days)
        if not self._may_open_otherwise(polity, days):
            return None
        original = self.base.period(days.id)
        document = folder.derive_document(polity, days)
        return None if FormationFile.model_validate(document.data) == original.file else document

    def _may_open_otherwise(self, polity: Polity, days: DayRange) -> bool:
        if days == polity.ranges[0] or all(day > days.begins for day in polity.changed_days):
            return False
        previous = polity.period_on(days.begins - ONE_DAY)
        is_touched = any(previous.begins <= day <= days.begins for day in polity.changed_days)
        return is_touched or self.derived[previous.id] is not None

    def _gap(self, polity: Polity, days: DayRange) -> RecordGap:
        if not self.base.period_on(date.max).file.as_of:
            return NO_GAP  # a self-contained file that claims to be whole
        declared = [entry.day for entry in polity.added if entry.event.kind == "complete"]
        after = max([self.base.ends, *(day for day in declared if day < days.begins)])
        news = (entry.day for entry in polity.added if not entry.is_note)
        return RecordGap(after, max(news, default=date.min))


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
    """Return a period's events in order; a correction takes its original's turn within the day."""
    entries = list(recorded)
    indices = {entry.position: index for index, entry in enumerate(entries)}
    for entry in added:
        if entry.replaced and entry.replaced in indices:
            entries[indices[entry.replaced]] = entry
        else:
            entries.append(entry)
    return _without(sort_entries(entries), gone)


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
        added.append(Entry(index, event, event.known or event.day, overlay, replaced=replaced))
    polity = reader.polity(added, (_read_position(*item) for item in data["replaced"]))
    merged = tuple(map(MergedEvent.from_data, data["merged"]))
    return replace(polity, merged=merged, own_party_ids=data["own_party_ids"])
