"""Convert the sentences in a file to keys, for ``formateur check --fix``. This goes in version 3.0.

Somebody has written into a formation's file or an overlay::

    - 2025-11-03: The SPD leaves the cabinet.
    - 2025-11-04: Merz resigns.

What a sentence means depends on its day: who Merz is, and which office he holds. So the events are
replayed in the order of their days, and each sentence is parsed in the situation that the events
before it have made. The first becomes ``cabinet: {parties: [spd], do: leave}``, and is applied;
then the second is parsed. The file is written only if every sentence is understood.
"""

import filecmp
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from itertools import count
from pathlib import Path
from shutil import copymode
from typing import Any

from formateur.editing.file_entries import merge_extra_keys
from formateur.errors import Problem, RecordError, SentenceError
from formateur.migrations.sentence_layout import replace_sentences
from formateur.record.catalog.library import (
    POLITY_FILE,
    formation_files,
    polity_id_of,
    user_folder,
    user_record,
)
from formateur.record.model.event import Entry, Event, Rank
from formateur.record.model.schema import Person
from formateur.record.model.yaml_document import Document
from formateur.record.polity import Period, Polity
from formateur.record.replay.builder import StateBuilder
from formateur.storage.checks.validation import record_problems
from formateur.storage.event_data import add_event_defaults, unique_name, validate_event
from formateur.storage.file_checks import base_of_overlay
from formateur.storage.files import load_unchecked
from formateur.storage.formats.atomic_write import has_content, save, save_new
from formateur.storage.formats.versions import sentence_keys
from formateur.storage.formats.yaml_edit import add_to_section
from formateur.storage.formats.yaml_reader import parse_yaml, read_yaml
from formateur.storage.overlays.merge import OverlayMerge
from formateur.storage.overlays.overlay import PendingEvent, read_overlay
from formateur.storage.overlays.pairing import WINDOW_DAYS
from formateur.storage.polity_folder import PolityFolder
from formateur.syntax.parser import parse_sentence
from formateur.voting.references import find_references
from formateur.voting.scalars import parse_date

BOM = "\ufeff"
Data = dict[str, Any]


@dataclass
class FileConversion:
    """What the sentences of a document mean, as far as they have been read.

    Attributes
    ----------
    events
        By the position of a sentence among the file's events: the events that replace it.
    people
        Those whom only a sentence names, by id.
    problems
        One for each sentence that cannot be converted.
    """

    document: Document
    events: dict[int, list[Data]] = field(default_factory=dict)
    people: dict[str, Person] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)

    def refuse(self, position: int, reason: str) -> None:
        """Note why the sentence at a position cannot be converted."""
        path = ("events", position)
        key = sentence_keys(self.document)[position]
        one_line = " ".join(reason.split())
        self.problems.append(self.document.problem((*path, key), one_line, shown=path))

    def text(self) -> str:
        """Return the document's text with keys; raise `RecordError` if there are problems."""
        if self.problems:
            raise RecordError(self.problems)
        text = replace_sentences(self.document.text, self.events)
        for person_id, person in self.people.items():
            fields = person.model_dump(mode="json", exclude_defaults=True)
            text = add_to_section(text, "people", person_id, fields)
        parse_yaml(text, self.document.name)  # never write what cannot be read again
        return text


def files_with_sentences(paths: Sequence[Path]) -> list[Path]:
    """Return the files to convert, each after those that it builds on.

    Parameters
    ----------
    paths
        Files, and folders of polities. If there are none, the user's own folder is searched.
        A file that cannot be read is among the result, so that converting it reports why.
    """
    files: list[Path] = []
    for path in paths:
        files += formation_files(path).values() if path.is_dir() else [path]
    if not paths:
        for folder in ("formations", "records"):
            files += sorted((user_folder() / folder).glob("[!.]*.yaml"))
    is_overlay = {}
    for path in filter(Path.is_file, files):
        try:
            document = read_yaml(path)
        except RecordError:
            is_overlay[path] = False
            continue
        if sentence_keys(document):
            is_overlay[path] = "overlay" in document.data
    return sorted(is_overlay, key=lambda path: is_overlay[path])


def convert_file(path: Path, other_files: Iterable[Path] = ()) -> Path:
    """Convert a file's sentences in place, atomically, and return the path of its backup.

    The backup is ``NAME.bak``, or ``NAME.bak2`` and so on: an earlier one is never overwritten.
    ``other_files`` and the errors are those of `convert_document`; after an error, nothing has
    been written.
    """
    backup = _backup_path(path)

    def converted_text() -> str:
        text = convert_document(read_yaml(path), other_files)
        original = path.read_bytes().decode()
        if not has_content(backup, original):
            save_new(backup, original)
        copymode(path, backup)
        return BOM + text if original.startswith(BOM) else text

    save(path, converted_text)
    return backup


def _backup_path(path: Path) -> Path:
    """Return a free name for a backup, or that of an equal copy which an interrupted run left."""
    name, taken = f"{path.name}.bak", set()
    for other in path.parent.iterdir():
        if other.name.startswith(name) and not filecmp.cmp(path, other, shallow=False):
            taken.add(other.name)
    return path.with_name(unique_name(name, taken, separator=""))


def convert_document(document: Document, other_files: Iterable[Path] = ()) -> str:
    """Return the text of a formation's file or an overlay, with keys in place of its sentences.

    Parameters
    ----------
    document
        The file as it was read.
    other_files
        Files that an overlay may build on: the user's formation that it names, and other overlays.

    Raises
    ------
    RecordError
        With each sentence that is not understood, or with the faults of the file's keys.

    Examples
    --------
    >>> text = '''overlay: mine
    ... polity: germany
    ... events:
    ...   - 2025-11-03: The SPD leaves the cabinet.
    ...     unchecked: true'''
    >>> print(convert_document(parse_yaml(text)))
    overlay: mine
    polity: germany
    events:
      - date: 2025-11-03
        cabinet: {parties: [spd], do: leave}
        unchecked: true
    """
    if not sentence_keys(document):
        return document.text
    if "overlay" in document.data:
        return _convert_overlay(document, [*other_files]).text()
    return _convert_formation(document).text()


def _with_placeholders(document: Document) -> Document:
    """Return a document that can be loaded: a ``statement`` stands in for each sentence."""
    events, problems = [*(document.data.get("events") or ())], []
    for position, key in sentence_keys(document).items():
        try:
            parse_date(key)
        except ValueError as error:
            problems.append(document.problem(("events", position, key), str(error), key=True))
        events[position] = _as_statement(events[position], key)
    if problems:
        raise RecordError(problems)
    return replace(document, data={**document.data, "events": events})


def _as_statement(entry: Data, date_key: str) -> Data:
    """Return an event that only quotes the sentence of ``entry``, and changes no answer."""
    common = {key: value for key, value in entry.items() if key in Event.model_fields}
    common.pop("what", None)
    return {"date": date_key, "statement": str(entry[date_key]), **common}


def _parse_entry(
    entry: Data, date_key: str, builder: StateBuilder, used_ids: set[str]
) -> list[Data]:
    """Parse an entry in sentence form into dated event data; add new people to the builder."""
    text = entry[date_key]
    extra_keys = {key: value for key, value in entry.items() if key != date_key}
    if not isinstance(text, str):
        raise SentenceError(
            "", "expected a sentence behind the day, such as: The SPD leaves the cabinet."
        )
    if "date" in extra_keys:
        raise SentenceError(text, "its day stands before the sentence; leave out 'date'")
    parsed = parse_sentence(text, builder.situation(), extra_keys)
    if parsed.people:
        builder.period = replace(builder.period, people={**builder.period.people, **parsed.people})
    return [
        {
            "date": date_key,
            **add_event_defaults(merge_extra_keys(text, event, extra_keys), used_ids),
        }
        for event in parsed.events
    ]


# --- the file of a formation ----------------------------------------------------------------------


def _convert_formation(document: Document) -> FileConversion:
    period = _read_formation(_with_placeholders(document))
    own = [entry for entry in period.entries if not entry.origin]
    history = tuple(entry for entry in period.entries if entry.origin)
    used_ids = {entry.id for entry in period.entries}
    used_ids |= {custom.id for custom in period.file.customs}
    builder = StateBuilder(replace(period, entries=history), date.max)
    conversion, sentences = FileConversion(document), sentence_keys(document)
    for entry in own:
        if entry.index not in sentences:
            _apply_written_event(entry, builder, period)
            continue
        builder.apply_until(entry.day, Rank.FORMATION)
        written = document.data["events"][entry.index]
        try:
            meaning = _parse_entry(written, sentences[entry.index], builder, used_ids)
            events = [validate_event(data, "") for data in meaning]
        except SentenceError as error:
            conversion.refuse(entry.index, error.why)
            continue
        conversion.events[entry.index] = meaning
        for event in events:
            with suppress(LookupError, ValueError):  # the check afterwards names an unknown id
                builder.insert(Entry(len(builder.entries), event, entry.day))
    for person_id, person in builder.period.people.items():
        if person_id not in period.people:
            conversion.people[person_id] = person
    return conversion


def _read_formation(document: Document) -> Period:
    """Return the period of a document that stands alone, or lies in a polity's folder."""
    path = Path(document.name).resolve()
    if (path.parent / POLITY_FILE).is_file():
        folder = PolityFolder(path.parent)
        polity, files = folder.polity(), formation_files(path.parent)
        for days in polity.ranges:
            if files.get(days.id) == path:
                return folder.build(polity, days, folder.derive_document(polity, days, document))
    return load_unchecked(document)


def _apply_written_event(entry: Entry, builder: StateBuilder, period: Period) -> None:
    """Apply an event with keys; raise `RecordError` if no sentence can be read after it."""
    try:
        builder.insert(replace(entry, index=len(builder.entries)))
        builder.context(builder.day)
    except (LookupError, ValueError) as error:
        path = ("events", entry.index)
        fallback = period.documents[""].problem(path, f"{error} does not fit; correct it")
        problems = [
            item for item in record_problems(period) if item.where.startswith(fallback.where)
        ]
        raise RecordError(problems or [fallback]) from None


# --- an overlay -----------------------------------------------------------------------------------


def _convert_overlay(document: Document, other_files: Sequence[Path]) -> FileConversion:
    """Read an overlay over the user's own record; failing that, with ``other_files`` too."""
    base = base_of_overlay(_with_placeholders(document), other_files)
    own_record = _other_overlays(document, [user_record(base.id)], base)
    conversion = OverlayConverter(base, [*own_record, document]).run()
    if conversion.problems:
        others = _other_overlays(document, [user_record(base.id), *other_files], base)
        if len(others) > len(own_record):
            return OverlayConverter(base, [*others, document]).run()
    return conversion


def _other_overlays(document: Document, paths: Iterable[Path], base: Polity) -> list[Document]:
    """Return the readable overlays on ``base`` among ``paths``, apart from ``document``."""
    overlays = []
    for path in dict.fromkeys(path.resolve() for path in paths):
        if not path.is_file() or path == Path(document.name).resolve():
            continue
        with suppress(RecordError):
            other = read_yaml(path)
            name = read_overlay(_with_placeholders(other)).polity
            if base.id in (name, polity_id_of(name)):
                overlays.append(other)
    return overlays


class OverlayConverter:
    """Merges overlays with the polity ``base``, and parses each sentence when its turn comes."""

    def __init__(self, base: Polity, documents: Sequence[Document]) -> None:
        files = [read_overlay(_with_placeholders(document)) for document in documents]
        written = [event for file in files for event in file.events]
        self.merging = OverlayMerge(base, written, (), is_strict=False)
        self.people_on_record = set(self.merging.identities.people)
        for document, file in zip(documents, files, strict=True):
            self.merging.add_file(document, file)
        self.conversions = {document: FileConversion(document) for document in documents}
        self.free_indices = count(len(written))  # a sentence may be several events
        self.builder: StateBuilder | None = None  # the state in which the next sentence is read

    def run(self) -> FileConversion:
        """Read all sentences, and return the conversion of the last document."""
        sentences = {document: sentence_keys(document) for document in self.conversions}
        for item in self.merging.pending_events():
            if date_key := sentences[item.overlay.document].get(item.position):
                self._convert(item, date_key)
            else:
                self.merging.add_event(item)
                self.builder = None
        return [*self.conversions.values()][-1]

    def _convert(self, item: PendingEvent, date_key: str) -> None:
        conversion = self.conversions[item.overlay.document]
        written = conversion.document.data["events"][item.position]
        if item.entry.day < (begins := self.merging.base.begins):
            conversion.refuse(item.position, f"the record begins on {begins}; correct the date")
            return
        builder = self._builder_on(item.entry.day)
        try:
            meaning = self._parse(item, date_key, builder)
        except SentenceError as error:
            meaning = self._parse_as_recorded(item, date_key, builder.period)
            if not meaning and item.entry.event.keep is not False:
                conversion.refuse(item.position, error.why)
                return
        # What the user has left out need not be understood.
        conversion.events[item.position] = meaning or [_as_statement(written, date_key)]
        for pending in self._as_pending(item, meaning):
            self.merging.add_event(pending)
            if pending.status.counts:
                with suppress(LookupError, ValueError):  # the check afterwards names an unknown id
                    builder.insert(pending.entry)
            if pending.entry.event.kind == "election":
                self.builder = None

    def _builder_on(self, day: date) -> StateBuilder:
        """Return the state at the end of a day, with the events that count so far."""
        builder = self.builder
        if builder is None or day not in builder.period.polity.range_on(builder.day):
            period = self.merging.without_misfits().period_on(day)
            period = replace(period, gap=replace(period.gap, until=date.max))
            builder = self.builder = StateBuilder(period, date.max)
        return builder.apply_until(day)

    def _parse(self, item: PendingEvent, date_key: str, builder: StateBuilder) -> list[Data]:
        """Return the events of a sentence, and define its new people; or raise `SentenceError`."""
        conversion, known = self.conversions[item.overlay.document], self.merging.identities
        written = conversion.document.data["events"][item.position]
        used_ids = self.merging.used_ids | {event.what.ref for event in item.overlay.file.events}
        meaning = _parse_entry(written, date_key, builder, used_ids)
        named = set()
        for data in meaning:
            named |= {reference.name for reference in find_references(validate_event(data, ""))}
        # Somebody whom only another overlay has is defined too, so that the file can be passed on.
        undefined = named - self.people_on_record - {*item.overlay.renaming.people.values()}
        for person_id, person in builder.period.people.items():
            if person_id in undefined:
                known.add_person(person_id, person)
                conversion.people[person_id] = person
        return meaning

    def _parse_as_recorded(self, item: PendingEvent, date_key: str, period: Period) -> list[Data]:
        """Parse a sentence whose event the library has gained since; nothing if it is no such.

        "Conte resigns" is refused on a day on which the library has him resigned already. So the
        sentence is tried on the days before, and accepted if it then repeats an event on record.
        """
        for days_before in range(1, WINDOW_DAYS + 2):
            day = max(item.entry.day - timedelta(days=days_before), self.merging.base.begins)
            earlier = period if day >= period.begins else period.polity.period_on(day)
            builder = StateBuilder(earlier, date.max).apply_until(day)
            with suppress(SentenceError):
                meaning = self._parse(item, date_key, builder)
                if all(map(self.merging.find_twin, self._as_pending(item, meaning))):
                    return meaning
        return []

    def _as_pending(self, item: PendingEvent, meaning: Iterable[Data]) -> Iterator[PendingEvent]:
        for event in map(Event.model_validate, meaning):
            known = event.public_day
            entry = Entry(next(self.free_indices), event, known, item.overlay.name)
            yield PendingEvent(item.overlay, item.position, entry)
