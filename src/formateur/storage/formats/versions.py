"""Tell which format a file has, and refuse those that this version does not read."""

from formateur.errors import RecordError
from formateur.formatting import count, quote_path
from formateur.record.catalog.library import LIBRARY
from formateur.record.model.schema import FORMAT
from formateur.record.model.yaml_document import Document

FORMAT_1_KEYS = ("case", "chronicle")


class SentencesInFileError(RecordError):
    """A file with events that are written as sentences, which ``check --fix`` converts."""


def check_format(document: Document) -> None:
    """Raise a ``RecordError`` with one problem unless a document has the current format."""
    has_old_keys = any(key in document.data for key in FORMAT_1_KEYS)
    version = str(document.data.get("format", 1 if has_old_keys else FORMAT))
    if version == str(FORMAT):
        return
    remedy = f"write format: {FORMAT}"
    if version == "1":
        remedy = "upgrade it with 'formateur check --fix' of Formateur 1.2"
    elif version.isdecimal() and float(version) > FORMAT:
        remedy = "install a newer Formateur"
    message = (
        f"this file has format {version!r}, and this version of Formateur reads format "
        f"{FORMAT}; {remedy}"
    )
    raise RecordError([document.problem(("format",), message)])


def require_keys(document: Document) -> None:
    """Raise `SentencesInFileError`, with one problem, if any event is written as a sentence."""
    positions = sentence_keys(document)
    if not positions:
        return
    path = LIBRARY / document.name if document.shipped else document.name
    message = (
        f"this file has {count(len(positions), 'sentence')}, and only keys are read; "
        f"convert it, with a backup: formateur check --fix {quote_path(path)}"
    )
    raise SentencesInFileError([document.problem(("events", min(positions)), message)])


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
