"""The archive that a desk publishes: the record in use, with a copy of the desk's own events.

They stay an overlay, ``POLITY/published-01.yaml``, and every installation merges it as the desk
merges its own file. So the answers are the same, also where steps are missing between the events.
"""

from datetime import date
from typing import Any

from formateur.errors import FormateurError
from formateur.record.catalog.library import LIBRARY, published_files
from formateur.record.model.merged_events import MergeStatus
from formateur.record.model.schema import FORMAT
from formateur.record.model.yaml_document import Document
from formateur.storage.archive import Archive
from formateur.storage.files import load_polity
from formateur.storage.formats.yaml_edit import append_events, to_yaml_line
from formateur.storage.formats.yaml_reader import read_yaml
from formateur.storage.old_files import own_polities, read_own_record
from formateur.storage.overlays.overlay import overlay_uid


def record_archive(today: date, *, with_own: bool) -> Archive:
    """Return the record in use as it may be passed on; ``with_own`` events it is dated ``today``.

    Raises
    ------
    FormateurError
        If a file of the user's is malformed, or has an event that is impossible.

    Examples
    --------
    >>> files = record_archive(date(2026, 12, 1), with_own=False).files
    >>> "iraq/2021.yaml" in files, "keys.yaml" in files
    (True, False)
    """
    library = Archive.from_folder(LIBRARY)
    if not with_own:
        return library
    files = dict(library.files)
    for polity_id in own_polities():
        document = read_own_record(polity_id).document
        files[_name_of_copy(polity_id, document)] = _copy(polity_id, document).encode()
    if files == library.files:
        return library
    return Archive(max(today, library.day), dict(sorted(files.items())))


def _name_of_copy(polity_id: str, document: Document) -> str:
    """Return the name of an earlier copy of a ``document`` in the record, or else a new one."""
    paths = published_files(LIBRARY / polity_id)
    for path in paths:
        if overlay_uid(read_yaml(path)) == overlay_uid(document):
            return f"{polity_id}/{path.name}"
    number = int(paths[-1].stem[-2:]) + 1 if paths else 1
    return f"{polity_id}/published-{number:02}.yaml"


def _copy(polity_id: str, document: Document) -> str:
    """Return a user's ``document`` without comments, authors, and whatever does not count."""
    events = []
    merged = load_polity(polity_id, overlays=[document]).merged
    for event in sorted(merged, key=lambda event: event.position):
        if event.problems:
            raise FormateurError(
                f"{event.problems[0]}\nMend it or leave it out first: formateur check {polity_id}"
            )
        if event.status not in (MergeStatus.DROPPED, MergeStatus.SET_ASIDE):
            written = document.data["events"][event.position]
            events.append({key: value for key, value in written.items() if key != "entered"})
    sections: dict[str, dict[str, Any]] = {}
    for section in ("people", "patrons", "parties", "sources"):  # each may name those after it
        named, defined = repr([events, sections]), document.data.get(section) or {}
        sections[section] = {
            key: item for key, item in defined.items() if repr(key) in named or "positions" in item
        }
    uid = to_yaml_line("uid", overlay_uid(document))
    header = f"format: {FORMAT}\noverlay: desk\n{uid}\npolity: {polity_id}\n"
    return append_events(header, document.name, events, **sections)
