"""Join all that a user has stored on one polity into one overlay, ``records/POLITY.yaml``.

That file comes first, if it exists. The rows of the old tables follow, and then the overlays of
``cases/``, which were written on top of those rows. Answers come from the joined text, and the
first write saves that very text. So no answer changes when the files are converted.

For each old file the text gets a comment such as ``# Includes governments.csv (5ce998987ddc).`` A
file that it names with the right checksum is skipped. So nothing counts twice if a conversion is
interrupted before the old file is gone.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from hashlib import sha256
from pathlib import Path

from formateur.editing.writing import Addition, Data, FileDraft, new_overlay_text
from formateur.errors import FormateurError, Problem, RecordError, file_error
from formateur.migrations.old_folder import TableRow, old_folder
from formateur.migrations.old_tables import add_rows
from formateur.migrations.upgrading import upgrade_overlay
from formateur.record.catalog.cache import digest
from formateur.record.catalog.library import user_folder, user_record
from formateur.record.model.event import entries_of
from formateur.record.model.schema import OverlayFile
from formateur.record.model.yaml_document import Document, Place, format_path
from formateur.storage.event_data import unique_name
from formateur.storage.formats.versions import is_outdated
from formateur.storage.formats.yaml_edit import newline_of
from formateur.storage.formats.yaml_reader import parse_yaml, read_yaml
from formateur.storage.old_files import Upgraded, own_files
from formateur.storage.overlays.identities import Renaming
from formateur.storage.overlays.overlay import read_overlay
from formateur.storage.polities import base_polity
from formateur.voting.scalars import KeyPath

Origin = tuple[str, Place]  # a file's name, and a line and column in it
SECTIONS = ("people", "parties", "patrons", "sources")


@dataclass(frozen=True, eq=False)
class JoinedDocument(Document):
    """An overlay with the ``origins`` of those events and definitions that other files have."""

    origins: Mapping[KeyPath, Origin] = field(default_factory=dict, repr=False)

    def locate(self, problem: Problem) -> Problem:
        """Return a problem at its place in the file from which its entry comes."""
        for path, (file, (line, column)) in self.origins.items():
            is_within = f"{problem.where}.".startswith(f"{format_path(path)}.")
            if is_within and problem.file == self.name:
                return replace(problem, file=file, line=line, column=column)
        return problem


def upgrade_own_record(polity_id: str, files: Sequence[Path]) -> Upgraded:
    """Return the `own_files` of a polity as one overlay; see `read_own_record`."""
    try:
        version = digest(files)
    except FileNotFoundError:  # another process has just converted one
        return upgrade_own_record(polity_id, own_files(polity_id))
    except OSError:  # reading it puts that into words
        version = ""
    return _join(polity_id, tuple(files), version)


@lru_cache(maxsize=16)  # a server opens the record for each page
def _join(polity_id: str, files: Sequence[Path], _version: str) -> Upgraded:
    path, folder = user_record(polity_id), old_folder()
    originals = [file for file in files if file != path]
    if path not in files:
        first = parse_yaml(new_overlay_text(path, polity_id), str(path))
    elif is_outdated(first := read_yaml(path)):
        first = upgrade_overlay(first, base_polity(polity_id), [])
        originals.insert(0, path)
    read_overlay(first)
    record = JoinedRecord(FileDraft(polity_id, path, None, first.text))
    try:
        record.add_tables(folder.rows.get(polity_id, []))
        for overlay in folder.overlays.get(polity_id, ()):
            record.add_overlay(read_yaml(overlay))
    except RecordError:
        raise
    except FormateurError as error:  # nothing can be appended to a section in brackets
        raise file_error(path, str(error).removeprefix(f"{path}: ")) from None
    joined = record.draft.document
    keys, values = {**joined.key_places}, {**joined.value_places}
    document = JoinedDocument(
        joined.name,
        joined.text,
        joined.data,
        keys | {**first.key_places},
        values | {**first.value_places},
        origins=record.origins,
    )
    return Upgraded(document, originals)


@dataclass
class JoinedRecord:
    """The ``draft`` of a record while old files are added, with the ``origins`` of its entries."""

    draft: FileDraft
    origins: dict[KeyPath, Origin] = field(default_factory=dict)

    def add_tables(self, rows: Sequence[TableRow]) -> None:
        """Add the events of those ``rows`` whose table is not included yet."""
        marks = {}
        for path in dict.fromkeys(row.path for row in rows):
            mark = _mark(path, repr([row.cells for row in rows if row.path == path]))
            if mark not in self.draft.text:
                marks[path] = mark
        for draft, row in add_rows(self.draft, [row for row in rows if row.path in marks]):
            self.origins["events", len(self.draft.written)] = row.file, (row.line, 1)
            self.draft = draft
        for mark in marks.values():
            self._add_comment(mark)

    def add_overlay(self, original: Document) -> None:
        """Add the events and definitions of an overlay, unless it is included already."""
        mark = _mark(Path(original.name), original.text)
        if mark in self.draft.text:
            return
        overlay = upgrade_overlay(original, base_polity(self.draft.name), [self.draft.document])
        file = read_overlay(overlay)
        renaming = self._free_ids(overlay, file)
        events: list[Data] = []
        for entry in entries_of(file.events, file.sources):
            renamed, written = renaming.apply(entry), overlay.data["events"][entry.index]
            if written in self.draft.written:  # an earlier state of the overlay is included
                continue
            index = len(self.draft.written) + len(events)
            self.origins["events", index] = overlay.name, overlay.place(("events", entry.index))
            events.append(written if renamed is entry else renamed.event.to_data())
        sections = {name: self._new_definitions(overlay, name, renaming) for name in SECTIONS}
        self.draft = self.draft.add(Addition(events, **sections))  # type: ignore[arg-type]
        self._add_comment(mark)

    def _free_ids(self, overlay: Document, file: OverlayFile) -> Renaming:
        """Return other ids for what an ``overlay`` calls as the record calls something else."""
        renaming, own = Renaming(), self.draft.document.data
        for section, separator in (("people", "_"), ("sources", "-")):
            taken, defined = own.get(section) or {}, overlay.data.get(section) or {}
            for key, definition in defined.items():
                if taken.get(key, definition) != definition:
                    free = unique_name(key, {*taken, *defined}, separator)
                    getattr(renaming, section)[key] = free
        used = {entry.id for entry in entries_of(read_overlay(self.draft.document).events, {})}
        entries = [*entries_of(file.events, file.sources)]
        for entry in entries:
            is_new = overlay.data["events"][entry.index] not in self.draft.written
            if is_new and entry.id and entry.id in used:
                renaming.events[entry.id] = unique_name(entry.id, used | {e.id for e in entries})
        return renaming

    def _new_definitions(self, overlay: Document, section: str, renaming: Renaming) -> Data:
        """Return what a ``section`` of an ``overlay`` adds to that of the record."""
        known, new = self.draft.document.data.get(section) or {}, {}
        for key, definition in (overlay.data.get(section) or {}).items():
            free = getattr(renaming, section, {}).get(key, key)
            if free not in known:
                new[free] = definition
                self.origins[section, free] = overlay.name, overlay.place((section, key), key=True)
        return new

    def _add_comment(self, comment: str) -> None:
        text = self.draft.text
        self.draft = replace(self.draft, text=comment + newline_of(text) + text)


def _mark(path: Path, content: str) -> str:
    checksum = sha256(content.encode()).hexdigest()[:12]
    return f"# Includes {path.relative_to(user_folder()).as_posix()} ({checksum})."
