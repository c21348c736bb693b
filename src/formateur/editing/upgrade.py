"""Upgrade a user's files from format 1, keeping their comments, order and layout."""

from codecs import BOM_UTF8
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from functools import partial, reduce
from operator import getitem
from pathlib import Path
from typing import Any

from formateur.deprecation import Deprecation
from formateur.editing.importers.spreadsheet import SpreadsheetImporter
from formateur.editing.updates import find_updates
from formateur.editing.writing import Addition, FileDraft
from formateur.errors import FormateurError, Problem, RecordError
from formateur.record.events import GovernmentChange
from formateur.record.library import (
    is_library_polity,
    outdated_user_files,
    polity_id_of,
    user_folder,
)
from formateur.record.polity import Polity
from formateur.record.schema import FORMAT, OverlayFile
from formateur.record.situation import Situation
from formateur.record.yaml_document import Document, format_path
from formateur.storage.event_log import sentence_date_key
from formateur.storage.file_checks import find_formation_file
from formateur.storage.files import load_polity
from formateur.storage.formats.atomic_write import has_content, save, save_new
from formateur.storage.formats.versions import infer_motion_kinds, is_outdated
from formateur.storage.formats.yaml_edit import (
    delete_key,
    insert_before,
    replace_scalar,
    to_flow_yaml,
)
from formateur.storage.formats.yaml_reader import parse_yaml, read_yaml
from formateur.storage.overlays.overlay import read_overlay
from formateur.storage.polities import library_polity
from formateur.voting.references import Reference, ReferenceKind, find_references
from formateur.voting.scalars import KeyPath, parse_date

ANYBODY = (ReferenceKind.SOMEBODY, ReferenceKind.HOLDER, ReferenceKind.MET)
PARTY_KINDS = (ReferenceKind.PARTY, ReferenceKind.ACTOR, ReferenceKind.SEATED, *ANYBODY)
PERSON_KINDS = (ReferenceKind.PERSON, ReferenceKind.VOTED_FOR, *ANYBODY)
RENAMED_KEYS = {
    "clock": "id",
    "clocks": "deadlines",
    "house_sits_on": "chamber_sits_on",
    "next_house": "next_chamber",
    "pool": "independents",
    "restarts_clock": "restarts_deadline",
}
ID_SECTIONS = ("parties", "blocs", "people", "steps", "motions", "ends", "sources", "seats")


@dataclass
class Upgrade:
    """The text of a file while it is upgraded, and a description of each change so far."""

    name: str
    text: str
    changes: list[str] = field(default_factory=list)

    @property
    def document(self) -> Document:
        """The text as it is now, parsed."""
        return parse_yaml(self.text, self.name)

    def replace(self, path: KeyPath, old: Any, new: Any, *, is_key: bool = False) -> None:
        """Replace the value at a path, or its key."""
        self.text = replace_scalar(self.text, path, new, is_key=is_key)
        change = f"is now called {new}" if is_key else f"{old} is now {new}"
        self.changes.append(f"{format_path(path)}: {change}")

    def rename(self, path: KeyPath, key: str) -> None:
        """Rename the key at a path."""
        self.replace(path, path[-1], key, is_key=True)

    def insert(self, before: KeyPath, key: str, value: Any) -> None:
        """Insert a key before the one at a path."""
        self.text = insert_before(self.text, before, key, value)
        self.changes.append(f"{format_path((*before[:-1], key))}: {to_flow_yaml(value)} is added")

    def delete(self, path: KeyPath) -> None:
        """Delete a key with its value."""
        self.text = delete_key(self.text, path)
        self.changes.append(f"{format_path(path)}: is removed")


def upgrade_file(path: Path, other_files: Iterable[Path] = ()) -> list[str]:
    """Upgrade a file in place, atomically, and return a description of each change.

    Parameters
    ----------
    path
        A formation, constitution, overlay or audit. One of another format than 1 is left alone.
    other_files
        Where to look for the formation file that an overlay names, besides its own folder.

    Raises
    ------
    RecordError
        If the file cannot be read, or is not YAML.
    """
    changes: list[str] = []

    def upgraded_text() -> str:
        upgrade = upgrade_document(read_yaml(path), (*other_files, path.parent))
        changes.extend(upgrade.changes)
        has_bom = path.read_bytes().startswith(BOM_UTF8)
        return f"\ufeff{upgrade.text}" if has_bom else upgrade.text

    if is_outdated(read_yaml(path)):
        Deprecation.FORMAT_1.warn()
        save(path, upgraded_text)
    return changes


def upgrade_document(document: Document, search_paths: Iterable[Path] = ()) -> Upgrade:
    """Return the text of a document in the current format, with the changes that led to it."""
    upgrade, data = Upgrade(document.name, document.text), document.data
    if not is_outdated(document):
        return upgrade
    if "format" in data:
        upgrade.replace(("format",), data["format"], FORMAT)
    else:
        upgrade.insert((next(iter(data)),), "format", FORMAT)
    renames = {"case": "polity" if "overlay" in data else "formation", "chronicle": "events"}
    for old_key, new_key in renames.items():
        if old_key in data and new_key not in data:
            upgrade.rename((old_key,), new_key)
    for path, kind in infer_motion_kinds(data):
        if first_key := next((key for key in document.key_places if key[:-1] == path), None):
            upgrade.insert(first_key, "kind", kind)
    _rename_keys(upgrade)
    # What is malformed beyond these keys is left for the check that follows to report.
    with suppress(LookupError, TypeError, AttributeError, ValueError):
        if "overlay" in data and not find_formation_file(data["case"], search_paths):
            _upgrade_overlay(upgrade, data["case"])
        elif "overlay" not in data and "constitution" in data and "case" in data:
            _upgrade_header(upgrade, data)
    return upgrade


def _rename_keys(upgrade: Upgrade) -> None:
    """Replace ``RENAMED_KEYS``, also in the dotted paths of amendments, and ``term: house``."""
    document = upgrade.document
    data: Any = document.data
    for path in sorted(document.key_places, key=len, reverse=True):
        if len(path) > 1 and path[-2] in ID_SECTIONS:
            continue  # an id that the user chose
        parts = str(path[-1]).split(".")
        if RENAMED_KEYS.keys() & parts:
            upgrade.rename(path, ".".join(RENAMED_KEYS.get(part, part) for part in parts))
        elif parts[-1] == "term" and reduce(getitem, path, data) == "house":
            upgrade.replace(path, "house", "chamber")


def _upgrade_header(upgrade: Upgrade, data: Any) -> None:
    """Move the keys of a formation file that format 2 has elsewhere."""
    first_day = parse_date(data.get("begins") or data["election"])
    government = data.get("government") or {}
    if government.get("acting") == "true":
        upgrade.insert(("government", "acting"), "status", "acting")
    if "ruler" in government:
        ruler = {"who": government["ruler"], "leads": True}
        upgrade.insert(("government",), "head_of_state", ruler)
    if "until" in government:  # it was there only after a dissolution, whose day it did not give
        upgrade.insert(("government",), "dissolved", {"since": first_day})
    for key in ("acting", "ruler", "until"):
        if key in government:
            upgrade.delete(("government", key))
    if election := data.get("next_election"):
        scheduled = {"what": "election", "due": parse_date(election["day"])}
        scheduled |= {} if election.get("fixed") == "true" else {"latest": True}
        event = {"date": first_day, "scheduled": scheduled, "unchecked": True}
        upgrade.insert(("next_election",), "earlier", [event])
        upgrade.delete(("next_election",))


def _upgrade_overlay(upgrade: Upgrade, record_id: str) -> None:
    """Lay an overlay over the polity of the record that it named, and translate that one's ids."""
    polity_id = polity_id_of(record_id)
    if not is_library_polity(polity_id):
        return
    polity = library_polity(polity_id)
    if polity_id != record_id:
        upgrade.replace(("polity",), record_id, polity_id)
    data, first_day = upgrade.document.data, max(_first_day(polity, record_id), polity.begins)
    for reference, day in _references(data):
        situation = polity.on(max(day or first_day, first_day))
        is_own = reference.name in (data.get("people") or ())
        new_id = None if is_own else _translate_id(reference, situation, polity, first_day)
        if new_id and new_id != reference.name:
            path = reference.path
            if not upgrade.document.has(path[:-1], path[-1]):  # one name where a list may stand
                path = path[:-1]
            upgrade.replace(path, reference.name, new_id, is_key=reference.is_key)


def _references(data: Any) -> Iterator[tuple[Reference, date | None]]:
    """Yield the ids in an overlay outside its sentences, innermost first, with their days."""
    entries = data.get("events") or []
    keyed = [index for index, entry in enumerate(entries) if not sentence_date_key(entry)]
    overlay = OverlayFile.model_validate({**data, "events": [entries[index] for index in keyed]})
    for reference in reversed([*find_references(overlay)]):
        section, index, *rest = reference.path
        if section == "events" and isinstance(index, int):
            path = (section, keyed[index], *rest)
            yield reference._replace(path=path), overlay.events[index].day
        else:
            yield reference, None


def _first_day(polity: Polity, record_id: str) -> date:
    """Return the day on which a record of format 1 began, as far as its id tells."""
    with suppress(ValueError):
        return date.fromisoformat(record_id[-10:])
    return next((days.begins for days in polity.ranges if days.id == record_id), polity.ends)


def _translate_id(
    reference: Reference, situation: Situation, polity: Polity, first_day: date
) -> str | None:
    """Return today's id of a party, person or office of format 1; None if it is not clear.

    Records that no file followed gave people ids by role: ``head``, ``president``, ``before`` for
    the outgoing head, and ``leaderN`` for the head of cabinet N. Parties are found by name.
    """
    name = reference.name
    if reference.kind is ReferenceKind.OFFICE:
        is_leading = name in ("prime_minister", "head_of_government")
        is_gone = name not in situation.procedure.offices
        return situation.procedure.leading_office if is_leading and is_gone else None
    if name in (*situation.formation.people, *situation.blocs, "vacant"):
        return None
    heads = [
        entry.what.head
        for entry in polity.history
        if isinstance(entry.what, GovernmentChange) and entry.day >= first_day
    ]
    roles = {f"leader{number}": head for number, head in enumerate(heads)}
    roles |= dict.fromkeys(("head", "before"), polity.on(first_day).government.head)
    roles["president"] = situation.head_of_state
    if reference.kind in PERSON_KINDS and name in roles:
        return roles[name]
    if reference.kind not in PARTY_KINDS:
        return None
    # A joint group that was one party may be a bloc now.
    matches = situation.party_names.find(name)
    if not matches and name in situation.formation.known_parties:
        return name
    return matches[0] if len(matches) == 1 else None


def upgrade_user_folder(today: date) -> Iterator[str]:
    """Turn the files of format 1 in the user's folder into events of their own records.

    Yields a description of each change. An overlay or table that has been taken over is kept, with
    ``.old`` added to its name. Self-contained files move to the folder ``formations``.

    Raises
    ------
    RecordError
        With the problems of the files that do not fit the record; these stay where they are.
    """
    problems: list[Problem] = []
    for path in outdated_user_files():
        try:
            changes = _import_table(path, today) if path.suffix == ".csv" else _import_file(path)
            yield from (f"{path}: {change}" for change in changes)
        except RecordError as error:
            problems += error.problems
        except FormateurError as error:
            problems.append(Problem(str(path), 1, 1, "(file)", str(error)))
    if problems:
        raise RecordError(problems)


def _import_table(path: Path, today: date) -> Iterator[str]:
    Deprecation.FORMAT_1.warn()
    updates = list(find_updates(SpreadsheetImporter(path).read((), today).rows, today))
    for update in updates:
        if update.changes:
            update.write()
            yield from (*update.changes, *update.objections)
    if problems := [problem for update in updates for problem in update.problems]:
        raise RecordError(problems)
    yield _retire(path)


def _import_file(path: Path) -> Iterator[str]:
    yield from upgrade_file(path)
    data = read_yaml(path).data
    if "overlay" not in data:
        target = user_folder() / "formations" / path.name
        target.parent.mkdir(exist_ok=True)
        if not has_content(target, text := path.read_bytes().decode()):
            save_new(target, text)
        path.unlink()
        yield f"is moved to {target}"
        return
    draft = FileDraft.open(load_polity(read_overlay(path).polity, overlays=[path]).id)
    draft.write(partial(_merge_overlay, data))
    yield f"its events are now in {draft.path}"
    yield _retire(path)


def _merge_overlay(data: Any, draft: FileDraft) -> FileDraft:
    """Return a draft with all of an overlay that it lacks, so that a second try adds nothing."""
    own = parse_yaml(draft.text).data
    events = [entry for entry in data.get("events") or () if entry not in (own.get("events") or ())]
    sections = {}
    for section in ("people", "patrons", "sources"):
        entries, known = data.get(section) or {}, own.get(section) or {}
        sections[section] = {
            key: entry for key, entry in entries.items() if entry != known.get(key)
        }
    return draft.add(Addition(events, **sections))


def _retire(path: Path) -> str:
    kept = path.replace(f"{path}.old")
    return f"is no longer read, and is kept as {kept.name}"
