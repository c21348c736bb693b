"""Tell whether a file has the current format, an older one, or one that is not read."""

import re

from formateur.errors import RecordError
from formateur.record.model.schema import FORMAT
from formateur.record.model.yaml_document import Document

# A file need not state its format. One of format 1 is then known by its words.
FORMAT_1_KEYS = ("case", "chronicle", "clocks")
FORMAT_1_RULES = re.compile(r"\b(?:house_sits_on|next_house|restarts_clock):|\bterm: house\b")


def check_format(document: Document) -> None:
    """Raise a ``RecordError`` with one problem unless a document has the current format."""
    version = str(document.data.get("format", FORMAT))
    if version == str(FORMAT):
        return
    is_newer = version.isdecimal() and float(version) > FORMAT
    remedy = "install a newer Formateur" if is_newer else f"write format: {FORMAT}"
    message = (
        f"this file has format {version!r}, and this version of Formateur reads format "
        f"{FORMAT}; {remedy}"
    )
    raise RecordError([document.problem(("format",), message)])


def is_outdated(document: Document) -> bool:
    """Return whether a document must be upgraded before it is validated."""
    if has_format_1(document):
        return True
    is_format_2 = str(document.data.get("format", FORMAT)) == str(FORMAT)
    takes_sentences = "formation" in document.data or "overlay" in document.data
    return is_format_2 and takes_sentences and bool(sentence_keys(document))


def has_format_1(document: Document) -> bool:
    """Return whether a document says that it has format 1, or says nothing and is written so."""
    data = document.data
    if "format" in data:
        return str(data["format"]) == "1"
    if any(key in data for key in FORMAT_1_KEYS):
        return True
    if "constitution" not in data or "formation" in data:
        return False
    return _has_motions_without_kinds(document) or bool(FORMAT_1_RULES.search(document.text))


def _has_motions_without_kinds(document: Document) -> bool:
    """True if no motion has a ``kind``, although one is of censure or of confidence."""
    keys = document.key_places
    if any(path[0] == "motions" and path[2:] == ("kind",) for path in keys):
        return False
    for path in keys:
        if path[0] == "ends" and path[2:] == ("survives",):
            return True
        if path[:-1] == ("motions",) and re.search(r"(?<!no_)confidence", str(path[-1])):
            return True
    return False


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
