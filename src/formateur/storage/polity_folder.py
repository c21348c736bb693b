"""Read a polity's folder, and build the period of each of its ranges of days.

A range's header is derived from the period before it (``record/derived/opening.py``). For the
library the result is cached, so a command reads one polity and builds one range.
"""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, cached_property, lru_cache, partial
from pathlib import Path
from typing import Any

from pydantic import ValidationError

from formateur.constitution.constitution import Constitution
from formateur.constitution.outline import Outline, expand_outline
from formateur.constitution.procedure import Procedure
from formateur.errors import RecordError, suggest
from formateur.formatting import capitalize, iso_date
from formateur.record.catalog.cache import cached_by_digest, digest, files_in
from formateur.record.catalog.library import (
    HISTORY_FILE,
    LIBRARY,
    OUTLINE_FILE,
    POLITY_FILE,
    constitution_files,
    formation_files,
    published_files,
)
from formateur.record.derived.election_counts import not_called_at_opening
from formateur.record.derived.opening import (
    Data,
    complete_header,
    header_of,
    leader_header,
    opening_situation,
)
from formateur.record.model.event import HISTORY, Event, entries_of, sort_entries
from formateur.record.model.polity_files import HistoryFile, PolityFile
from formateur.record.model.ranges import ONE_DAY, DayRange, cut_into_ranges
from formateur.record.model.schema import Party, PeriodFile, split_of
from formateur.record.model.yaml_document import Document
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.record.replay.builder import replay_period
from formateur.record.state.chambers import UPPER, chamber_sizes, describe_ungrouped_seats
from formateur.storage.documents import (
    assemble_period,
    validate_file,
    validate_schema,
)
from formateur.storage.formats.yaml_reader import read_yaml
from formateur.storage.old_files import upgrade
from formateur.voting.scalars import Day, FileId, FrozenModel, parse_date


def read_polity(path: Path) -> Polity:
    """Read a polity's folder without the cache, checking syntax and schema but not consistency.

    Raises
    ------
    RecordError
        If ``polity.yaml`` or ``history.yaml`` is malformed.
    """
    return PolityFolder(path.resolve()).polity()


class FormationDates(FrozenModel):
    """The keys of a formation file that are needed to divide a polity's events into ranges."""

    constitution: FileId
    begins: Day
    until: Day | None = None


@dataclass(frozen=True)
class PolityFolder:
    """The folder of a polity; ``is_cached`` if what is derived from it may come from the cache."""

    path: Path
    is_cached: bool = False

    def __getstate__(self) -> dict[str, Any]:
        return {"path": self.path, "is_cached": self.is_cached}  # omit the parsed documents

    @cached_property
    def _documents(self) -> dict[str, Document]:
        return {}

    @cached_property
    def _dated_files(self) -> dict[str, Document]:
        """The formations' files that were read for their dates, kept by id until they are built."""
        return {}

    def polity(self) -> Polity:
        """Return the polity; its periods are built when they are asked for."""
        file = validate_file(self.document(POLITY_FILE), PolityFile, "polity")
        history = validate_file(self.document(HISTORY_FILE), HistoryFile, "history")
        entries = sort_entries(entries_of(history.events, history.sources, is_history=True))
        followed = [
            DayRange(name, parse_date(begins), until and parse_date(until), is_day_by_day=True)
            for name, begins, until in self._cached("ranges", self._formation_dates)
        ]
        reforms = map(parse_date, self._cached("reforms", self._reform_dates))
        ranges = cut_into_ranges(file, entries, followed, constitution_files(self.path), reforms)
        return Polity(file, entries, history.sources, ranges, read_period=self)

    def _formation_dates(self) -> list[tuple[str, str, str | None]]:
        """Return the id, the first and the last day of each formation that has a file."""
        followed = []
        for name, path in formation_files(self.path).items():
            document = self._dated_files[name] = self._read(path.name)
            data = {
                key: value
                for key, value in document.data.items()
                if key in FormationDates.model_fields
            }
            days = validate_schema(replace(document, data=data), FormationDates)
            if message := self._describe_missing_rules(days):
                raise RecordError([document.problem(("constitution",), message)])
            followed.append((name, str(days.begins), iso_date(days.until)))
        return followed

    def _describe_missing_rules(self, days: FormationDates) -> str | None:
        """Return an error message if the folder lacks the rules that ``days`` names."""
        outline_id = self.document(POLITY_FILE).data["polity"]
        known = [*constitution_files(self.path), outline_id]
        if days.constitution not in known:
            hint = suggest(days.constitution, known)
            return f"the folder has no constitution {days.constitution!r}; {hint}"
        is_outlined = any(outline.is_in_force(days.begins) for outline in self.outlines)
        if days.constitution == outline_id and not is_outlined:
            remedy = f"add that day's to {OUTLINE_FILE}"
            if full := ", ".join(constitution_files(self.path)):
                remedy = f"name a full constitution that is ({full}), or {remedy}"
            return f"no outline is in force on {days.begins}; {remedy}"
        return None

    def _reform_dates(self) -> list[str]:
        """Return the days on which a constitution or an outline begins or ceases to apply."""
        days = [self.full_constitution(name).base.since for name in constitution_files(self.path)]
        for outline in self.outlines:
            days.append(outline.since)
            if outline.until:
                days.append(outline.until + ONE_DAY)
        return [str(day) for day in days if day]

    @cached_property
    def _digest(self) -> str:
        return digest(files_in(self.path))

    def _cached(self, name: str, compute: Callable[[], Any]) -> Any:
        if not self.is_cached:
            return compute()
        return cached_by_digest(f"{self.path.name}.{name}", self._digest, compute)

    def document(self, file_name: str) -> Document:
        """Return one of the folder's files; from the cache, only its events have line numbers."""
        if file_name not in self._documents:
            read = partial(self._read, file_name)
            self._documents[file_name] = self._cached_document(file_name, read)
        return self._documents[file_name]

    def published(self) -> list[Document]:
        """Return the overlays that desks have published with it."""
        return [self._read(path.name) for path in published_files(self.path)]

    def _read(self, file_name: str) -> Document:
        path = self.path / file_name
        is_shipped = self.path.parent == LIBRARY
        name = f"{self.path.name}/{file_name}" if is_shipped else str(path)
        return replace(read_yaml(path, name), shipped=self.is_cached)

    def _cached_document(self, name: str, read: Callable[[], Document]) -> Document:
        if not self.is_cached:
            return read()
        return Document.from_data(self._cached(name, lambda: read().to_data()))

    # --- constitutions

    def full_constitution(self, constitution_id: str) -> Constitution:
        """Return one of the polity's full constitutions."""
        read = _read_constitution if self.is_cached else _read_constitution.__wrapped__
        return read(self, constitution_id)

    @cached_property
    def outlines(self) -> tuple[Outline, ...]:
        """The outlines of the polity's rules, oldest first."""
        if not (self.path / OUTLINE_FILE).is_file():
            return ()
        return validate_file(self.document(OUTLINE_FILE), Outline, "outline").versions

    def outline(self, polity: Polity, day: date) -> Outline:
        """Return the outline of the rules that are in force on a day; empty if they are unknown."""
        if not polity.has_only_leader(day):
            for outline in self.outlines:
                if outline.is_in_force(day):
                    return outline
        return Outline(outline=polity.id)

    def _choose_constitution(self, polity: Polity, days: DayRange, header: Data) -> str:
        """Return the id of the latest earlier constitution that can seat the header's parties.

        If there is none, the polity's id stands for its outline.
        """
        if polity.has_only_leader(days.begins):
            return polity.id
        parties = [Party.model_validate(party) for party in header["parties"].values()]
        for name in reversed(constitution_files(self.path)):
            if self.full_constitution(name).base.is_in_force(days.begins):
                procedure = self.full_constitution(name).on(days.begins)
                faults = (
                    describe_ungrouped_seats(procedure, party, split_of(party.seats))
                    for party in parties
                )
                return polity.id if any(faults) else name
        return polity.id

    def _constitution(
        self, polity: Polity, days: DayRange, header: Mapping[str, Any]
    ) -> Constitution:
        """Return the constitution that a header names, its chambers as large as their seats."""
        if header["constitution"] != polity.id:
            constitution = self.full_constitution(header["constitution"])
        else:
            raw = expand_outline(
                self.outline(polity, days.begins),
                country=polity.file.former_name_on(days.begins) or polity.name,
                chambers=polity.file.chambers,
                office=polity.file.head_of_government.title_on(days.begins),
            )
            constitution = _outlined_constitution(json.dumps(raw))
        if days.is_day_by_day and header["constitution"] != polity.id:
            return constitution
        seats = [split_of(party.get("seats", 0)) for party in header["parties"].values()]
        seats.append(split_of(header.get("vacant", 0)))
        procedure = constitution.on(days.begins)
        results = [
            item for item in header.get("earlier", ()) if item.keys() & {"election", "count"}
        ]
        earlier = map(Event.model_validate, results)
        seats.append(not_called_at_opening(earlier, days.begins, procedure))
        sizes = {
            **chamber_sizes(procedure, seats),
            UPPER: sum(split.get(UPPER, 0) for split in seats),
        }
        return constitution.resized(sizes, days.begins)

    # --- periods

    def __call__(self, polity: Polity, days: DayRange) -> Period:
        """Build the period of one of the polity's ranges."""
        document = self._cached_document(days.id, partial(self.derive_document, polity, days))
        return self.build(polity, days, document)

    def build(self, polity: Polity, days: DayRange, document: Document) -> Period:
        """Build the period of a range from the result of `derive_document`."""
        file = validate_file(document, PeriodFile, "formation")
        constitution = self._constitution(polity, days, document.data)
        period = assemble_period(file, constitution, document, polity, days)
        return replace(period, documents={"": document, HISTORY: self.document(HISTORY_FILE)})

    def _own_document(self, days: DayRange) -> Document:
        """Return the file that follows a range, which is empty if there is none."""
        if not days.is_day_by_day:
            return replace(self.document(HISTORY_FILE), data={}, key_places={}, value_places={})
        if days.id in self._dated_files:
            return self._dated_files.pop(days.id)
        return self._read(formation_files(self.path)[days.id].name)

    def derive_document(
        self, polity: Polity, days: DayRange, document: Document | None = None
    ) -> Document:
        """Return a range as a self-contained document: its header, and the events of its file.

        ``document`` is read in place of that file.
        """
        document = document or upgrade(self._own_document(days))
        index = polity.ranges.index(days)
        previous = (
            polity.period(polity.ranges[index - 1].id) if index else self._empty_period(polity)
        )
        try:
            situation = opening_situation(polity, days, previous)
        except ValidationError:  # a ruling sets something that is no rule; its check says where
            from formateur.storage.checks.validation import raise_on_errors, record_problems

            raise_on_errors(record_problems(previous))
            raise
        is_new_chamber = situation.state.election_day == days.begins
        header = header_of(situation, with_commitments=not (is_new_chamber or days.is_day_by_day))
        if index and polity.has_only_leader(days.begins) and previous.is_day_by_day:
            header = leader_header(situation)
        header = complete_header(polity, days, header, document.data)
        if not days.is_day_by_day:
            header["title"] = capitalize(polity.name)
            header["constitution"] = self._choose_constitution(polity, days, header)
            if header["constitution"] == polity.id:  # an outline has no groups
                for party in header["parties"].values():
                    party.pop("group", None)
        procedure = self._constitution(polity, days, header).on(days.begins)
        if situation.government.head and procedure.leading_office:
            head = {procedure.leading_office: situation.government.head}
            header["holders"] = {**head, **header.get("holders", {})}
        derived = replace(document, data=header)
        if days.is_day_by_day:  # now, since the cache keeps too few line numbers for the errors
            validate_file(derived, PeriodFile, "formation")
        return derived

    def _empty_period(self, polity: Polity) -> Period:
        """Return an empty period, from which the first range is derived."""
        days = DayRange(polity.id, min([polity.begins, *(entry.day for entry in polity.history)]))
        header = {
            "formation": polity.id,
            "title": polity.name,
            "constitution": polity.id,
            "begins": days.begins,
            "parties": {},
        }
        constitution = self._constitution(polity, replace(days, begins=polity.begins), header)
        file = PeriodFile.model_validate(header)
        return Period(file, constitution, (), {}, {}, {}, polity=polity, replay=replay_period)


@lru_cache(maxsize=16)
def _outlined_constitution(expanded: str) -> Constitution:
    """Validate the JSON of an ``expanded`` outline, once for all periods that have those rules."""
    raw = json.loads(expanded)
    return Constitution(raw, Procedure.model_validate(raw))


@cache
def _read_constitution(folder: PolityFolder, constitution_id: str) -> Constitution:
    document = folder.document(constitution_files(folder.path)[constitution_id].name)
    return Constitution(document.data, validate_file(document, Procedure, "constitution"))
