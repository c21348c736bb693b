"""One log: a polity whose ranges are derived with the users' events in it."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict, field, replace
from datetime import date
from typing import Any, cast

from formateur.frozen import frozen_dataclass
from formateur.record.derived.opening import is_opening_event
from formateur.record.model.event import Entry, Event, sort_entries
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

    def polity(self, added: Iterable[Entry], merged: Iterable[MergedEvent] = ()) -> Polity:
        """Return the polity with these events; an election begins a range, as the library's do."""
        base, entries = self.base, sort_entries(added)
        elections = {entry.day: True for entry in entries if entry.event.kind == "election"}
        ranges = split_ranges(base.id, base.ranges, elections)
        return replace(base, ranges=ranges, read_period=self, added=entries, merged=tuple(merged))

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
            entries=sort_entries([*period.entries, *added]),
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
        if days == polity.ranges[0] or all(entry.day > days.begins for entry in polity.added):
            return False
        previous = polity.period_on(days.begins - ONE_DAY)
        is_touched = any(previous.begins <= entry.day <= days.begins for entry in polity.added)
        return is_touched or self.derived[previous.id] is not None

    def _gap(self, polity: Polity, days: DayRange) -> RecordGap:
        if not self.base.period_on(date.max).file.as_of:
            return NO_GAP  # a self-contained file that claims to be whole
        declared = [entry.day for entry in polity.added if entry.event.kind == "complete"]
        after = max([self.base.ends, *(day for day in declared if day < days.begins)])
        news = (entry.day for entry in polity.added if not entry.is_note)
        return RecordGap(after, max(news, default=date.min))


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
        "added": [(entry.overlay, entry.index, entry.event.to_data()) for entry in polity.added],
        "merged": [asdict(event) for event in polity.merged],
        "own_party_ids": polity.own_party_ids,
    }


def restore_merged(base: Polity, data: Data) -> Polity:
    """Return the polity that `dump_merged` describes; nothing is parsed or validated again."""
    reader = OverlayReader(
        base,
        {name: OverlayFile.model_validate(file) for name, file in data["overlays"].items()},
        {name: Document.from_data(item) for name, item in data["documents"].items()},
        {name: item and Document.from_data(item) for name, item in data["derived"].items()},
    )
    added = []
    for overlay, index, fields in data["added"]:
        event = Event.model_validate(fields)
        added.append(Entry(index, event, event.known or event.day, overlay))
    polity = reader.polity(added, map(MergedEvent.from_data, data["merged"]))
    return replace(polity, own_party_ids=data["own_party_ids"])
