r"""The keys of format 1 that format 2 has renamed or moved.

>>> from formateur.storage.formats.yaml_reader import parse_yaml
>>> print(upgrade_keys(parse_yaml("case: mine\nparties: {others: {pool: true}}")).text)
format: 2
formation: mine
parties: {others: {independents: true}}
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import reduce
from operator import getitem
from typing import Any

from formateur.migrations.text_edits import EditedText
from formateur.record.model.schema import FORMAT
from formateur.record.model.yaml_document import Document
from formateur.voting.scalars import KeyPath, parse_date

RENAMED_KEYS = {
    "clock": "id",
    "clocks": "deadlines",
    "house_sits_on": "chamber_sits_on",
    "next_house": "next_chamber",
    "pool": "independents",
    "restarts_clock": "restarts_deadline",
}
# The keys within these are ids that the user chose, and a party may be called "pool".
ID_SECTIONS = ("parties", "blocs", "people", "steps", "motions", "ends", "sources", "seats")


def upgrade_keys(document: Document) -> Document:
    """Return a document of format 1 with the keys of format 2; its sentences and ids stay."""
    edited, data = EditedText(document), document.data
    for path, kind in _motion_kinds(data):
        if first_key := next((key for key in document.key_places if key[:-1] == path), None):
            edited.insert(first_key, "kind", kind)
    _rename_keys(edited)
    if "case" in data and "overlay" not in data:
        # A key that is malformed stays, and the validation that follows names it with its line.
        with suppress(LookupError, TypeError, AttributeError, ValueError):
            _upgrade_header(edited, data)
    if "format" in data:
        edited.replace(("format",), FORMAT)
    else:
        edited.insert((next(iter(edited.document().data)),), "format", FORMAT)
    renames = {"case": "polity" if "overlay" in data else "formation", "chronicle": "events"}
    for old_key, new_key in renames.items():
        if old_key in data and new_key not in data:
            edited.rename((old_key,), new_key)
    return edited.document()


def _rename_keys(edited: EditedText) -> None:
    """Replace `RENAMED_KEYS`, also in the dotted paths of amendments, and ``term: house``."""
    data: Any = edited.original.data
    # The deepest first, since a key that is renamed is part of their path.
    for path in sorted(edited.original.key_places, key=len, reverse=True):
        if len(path) > 1 and path[-2] in ID_SECTIONS:
            continue
        parts = str(path[-1]).split(".")
        if parts[-1] == "term" and reduce(getitem, path, data) == "house":
            edited.replace(path, "chamber")
        if RENAMED_KEYS.keys() & parts:
            edited.rename(path, ".".join(RENAMED_KEYS.get(part, part) for part in parts))


def _upgrade_header(edited: EditedText, data: Mapping[str, Any]) -> None:
    """Move the keys of a formation's file that format 2 has elsewhere."""
    first_day = parse_date(data.get("begins") or data["election"])
    government = data.get("government") or {}
    if government.get("acting") == "true":
        edited.insert(("government", "acting"), "status", "acting")
    if government.get("ruler"):
        edited.insert(("government",), "head_of_state", {"who": government["ruler"], "leads": True})
    if government.get("until"):  # it was there only after a dissolution, whose day it did not give
        edited.insert(("government",), "dissolved", {"since": first_day})
    for key in ("acting", "ruler", "until"):
        if key in government:
            edited.delete(("government", key))
    if election := data.get("next_election"):
        scheduled: dict[str, Any] = {"what": "election", "due": parse_date(election["day"])}
        if election.get("fixed") != "true":
            scheduled["latest"] = True
        event = {"date": first_day, "scheduled": scheduled, "unchecked": True}
        edited.insert(("next_election",), "earlier", [event])
        edited.delete(("next_election",))


def _motion_kinds(data: Mapping[str, Any]) -> Iterator[tuple[KeyPath, str]]:
    """Yield the path and the kind of each motion of a constitution, unless that is ``other``.

    Format 1 marked a motion of censure by naming it under ``survives``, and one of confidence by
    its id. Motions that an amendment introduces are included.
    """
    motions: dict[KeyPath, tuple[str, Mapping[str, Any]]] = {}
    for name, motion in _entries(data.get("motions")):
        motions["motions", name] = name, motion
    ends = dict(_entries(data.get("ends")))
    for index, amendment in _entries(data.get("amendments")):
        for path, value in _entries(amendment.get("set")):
            section, _, name = str(path).partition(".")
            if section == "motions" and "." not in name:
                motions["amendments", index, "set", path] = name, value
            elif section == "ends":
                ends[index, name] = value
    censures = [name for end in ends.values() for name in end.get("survives") or ()]
    dissolutions = [name for name, end in ends.items() if end.get("end") == "dissolution"]
    for motion_path, (name, motion) in motions.items():
        if "kind" in motion:
            continue
        if name in censures:
            yield motion_path, "censure"
        elif "confidence" in str(name) and "no_confidence" not in name:
            yield motion_path, "confidence"
        elif motion.get("passed") in dissolutions:
            yield motion_path, "dissolution"


def _entries(section: Any) -> list[tuple[Any, Mapping[str, Any]]]:
    """Return the maps in an unvalidated map or list, each with its key or index."""
    if not isinstance(section, dict | list):
        return []
    pairs = section.items() if isinstance(section, dict) else enumerate(section)
    return [(key, value) for key, value in pairs if isinstance(value, dict)]
