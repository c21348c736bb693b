"""Tell which format a file has, and refuse those that this version does not read."""

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from formateur.deprecation import Deprecation
from formateur.errors import RecordError
from formateur.record.schema import FORMAT
from formateur.record.yaml_document import Document
from formateur.voting.scalars import KeyPath

FORMAT_1_KEYS = ("case", "chronicle")


def check_format(document: Document) -> None:
    """Raise a ``RecordError`` with one problem unless a document has the current format."""
    version = str(document.data.get("format", FORMAT))
    if is_outdated(document):
        key = next(key for key in ("format", *FORMAT_1_KEYS, "motions") if key in document.data)
        message = (
            f"this file has format 1, and this version of Formateur reads format {FORMAT}; "
            f"upgrade it, comments and all: formateur check --fix {document.name}"
        )
        raise RecordError([document.problem((key,), message, key=True)])
    if version != str(FORMAT):
        is_newer = version.isdecimal() and float(version) > FORMAT
        remedy = "install a newer Formateur" if is_newer else f"write format: {FORMAT}"
        message = (
            f"this file has format {version!r}, and this version of Formateur reads format "
            f"{FORMAT}; {remedy}"
        )
        raise RecordError([document.problem(("format",), message)])


def sentence_keys(document: Document) -> dict[int, str]:
    """Return the date keys of the events that are written as sentences, by their position.

    Examples
    --------
    >>> events = [{"date": "2025-01-30"}, {"2025-01-31": "Merz resigns."}]
    >>> sentence_keys(Document("mine.yaml", "", {"events": events}))
    {1: '2025-01-31'}
    """
    events = document.data.get("events")
    keys: dict[int, str] = {}
    if not isinstance(events, list):
        return keys
    for position, entry in enumerate(events):
        if not isinstance(entry, dict):
            continue
        for key in entry:
            if key[:1].isdigit():
                keys.setdefault(position, key)
    return keys


def warn_of_sentences(document: Document) -> None:
    """Warn if a file that is not the library's has sentences."""
    if sentence_keys(document) and Path(document.name).is_file():
        Deprecation.SENTENCES_IN_FILES.warn()


def is_outdated(document: Document) -> bool:
    """Return whether a document has format 1: it says so, or says nothing and is written so."""
    data = document.data
    if "format" in data:
        return str(data["format"]) == "1"
    if any(key in data for key in FORMAT_1_KEYS):
        return True
    motions = [motion for _, motion in _entries(data.get("motions"))]
    return (
        bool(motions)
        and not any("kind" in motion for motion in motions)
        and any(kind != "dissolution" for _, kind in infer_motion_kinds(data))
    )


def infer_motion_kinds(data: Mapping[str, Any]) -> Iterator[tuple[KeyPath, str]]:
    """Yield the path and the kind of each motion of a format 1 constitution, unless ``other``.

    That format marked a motion of censure by naming it under ``survives``, and one of confidence by
    its id. Motions that an amendment introduces are included.
    """
    motions: dict[KeyPath, tuple[str, Mapping[str, Any]]] = {
        ("motions", name): (name, motion) for name, motion in _entries(data.get("motions"))
    }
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
        elif "confidence" in name and "no_confidence" not in name:
            yield motion_path, "confidence"
        elif motion.get("passed") in dissolutions:
            yield motion_path, "dissolution"


def _entries(section: Any) -> list[tuple[Any, Mapping[str, Any]]]:
    """Return the maps in an unvalidated map or list, each with its key or index."""
    if not isinstance(section, dict | list):
        return []
    pairs = section.items() if isinstance(section, dict) else enumerate(section)
    return [(key, value) for key, value in pairs if isinstance(value, dict)]
