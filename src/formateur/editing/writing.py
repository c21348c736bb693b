"""Append events to a user's file, validated while its lock is held.

``add``, ``update``, ``read`` and the browser each make an `Addition`. The library's files are never
changed, and the rest of the user's file is preserved byte for byte, comments included.
"""

import difflib
import os
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from formateur.errors import FormateurError, suggest
from formateur.formatting import capitalize, format_date
from formateur.record.event import Entry, Subject
from formateur.record.formation import Formation
from formateur.record.library import LIBRARY, is_library_polity, polity_id_of, user_record
from formateur.record.polity import ONE_DAY, Polity
from formateur.record.release import PACKAGED
from formateur.record.schema import FORMAT
from formateur.record.situation import Situation
from formateur.storage.event_log import unique_name
from formateur.storage.files import load_formation, load_polity, read_document
from formateur.storage.formats.atomic_write import save
from formateur.storage.formats.yaml_edit import append_events
from formateur.storage.formats.yaml_reader import MAX_BYTES, parse_yaml
from formateur.storage.lookup import is_formation_id
from formateur.voting.scalars import WEB_URL, Source

Data = dict[Any, Any]


@dataclass(frozen=True)
class Addition:
    """Entries for a file's ``events``, with the people, parties and sources that are new to it."""

    events: Sequence[Data] = ()
    people: Data = field(default_factory=dict)
    parties: Data = field(default_factory=dict)
    sources: Data = field(default_factory=dict)
    patrons: Data = field(default_factory=dict)

    def append_to(self, text: str, name: str) -> str:
        """Return the text of the file with this name, with everything appended."""
        sections = {"parties": self.parties, "people": self.people, "patrons": self.patrons}
        return append_events(text, name, self.events, **sections, sources=self.sources)


@dataclass(frozen=True)
class FileDraft:
    """A user's file with what has been added to it so far, in memory.

    Attributes
    ----------
    name
        The id of a polity of the library, or the path of a self-contained formation file.
    path
        The file to write: that formation file, or an overlay.
    old_text, text
        Its content on disk (None if it does not exist yet), and with the additions.
    """

    name: str
    path: Path
    old_text: str | None
    text: str

    @classmethod
    def open(cls, name: str, overlay: Path | None = None) -> "FileDraft":
        """Read the file to which new events of a polity or formation are written.

        That is ``overlay`` if given, else the formation file that is named, else the overlay in the
        user's folder that is applied whenever the polity is loaded.

        Raises
        ------
        FormateurError
            If the file is one of the library's, or is no text.
        """
        is_shipped = is_formation_id(name) or is_library_polity(name)
        name = polity_id_of(name) if is_shipped else name
        path = overlay or (user_record(name) if is_shipped else Path(name))
        if {LIBRARY, PACKAGED} & {*Path(os.path.realpath(path)).parents}:
            raise FormateurError(
                f"{path} comes with Formateur and is never changed; name its country instead"
            )
        if text := _read_text(path):
            return cls(name, path, text, text)
        polity_id = name if is_shipped else load_formation(read_document(name)).id
        return cls(name, path, text, new_overlay_text(path, polity_id))

    def load(self) -> Polity | Formation:
        """Return the polity of the library, or the user's formation, with the draft's events.

        Raises
        ------
        RecordError
            If any event of the draft, on whichever day, does not fit the record.
        """
        document = parse_yaml(self.text, str(self.path))
        if is_library_polity(self.name):
            return load_polity(self.name, overlays=[document])
        if self.path == Path(self.name):
            return load_formation(document)
        return load_formation(Path(self.name), overlays=[document])

    def formation_on(self, day: date) -> Formation:
        """Return the formation that contains a day, extended to that day; raises like `load`."""
        record = self.load()
        return (record.formation_on(day) if isinstance(record, Polity) else record).extend_to(day)

    def on(self, day: date) -> Situation:
        """Return the situation at the end of a day; raises like `load`."""
        return self.formation_on(day).on(day, known=date.max)

    def add(self, addition: Addition) -> "FileDraft":
        """Return the draft with an addition; it is validated when a day is asked for."""
        text = addition.append_to(self.text, str(self.path))
        return FileDraft(self.name, self.path, self.old_text, text)

    @property
    def diff(self) -> str:
        """The change as a unified diff to print, so its lines end in LF whatever the file's do."""
        old_lines = (self.old_text or "").splitlines(keepends=True)
        name = str(self.path) if self.old_text is not None else "(no file yet)"
        lines = difflib.unified_diff(
            old_lines, self.text.splitlines(keepends=True), fromfile=name, tofile=str(self.path)
        )
        return "".join(line.rstrip("\r\n") + "\n" for line in lines)

    def write(self, change: Callable[["FileDraft"], "FileDraft"]) -> None:
        """Lock the file, read it anew, change it, validate the result, and replace it atomically.

        ``change`` makes the additions again, so that they build on what others wrote meanwhile.

        Raises
        ------
        FormateurError
            If they no longer fit the record. The file is then unchanged.
        """

        def changed_text() -> str:
            draft = change(FileDraft.open(self.name, self.path))
            draft.formation_on(date.max)
            return draft.text

        if self.path.parent == user_record(self.name).parent:
            self.path.parent.mkdir(parents=True, exist_ok=True)
        save(self.path, changed_text)


def new_overlay_text(path: Path, polity_id: str) -> str:
    """Return the text of an empty overlay, with an id made from its file's name."""
    stem = re.sub(r"[^a-z0-9]+", "-", path.stem.lower()).strip("-")
    name = stem if re.match(r"[a-z]", stem) and stem != polity_id else f"on-{polity_id}"
    name = "your-record" if path == user_record(polity_id) else name
    return f"format: {FORMAT}\noverlay: {name}\npolity: {polity_id}\n"


def _read_text(path: Path) -> str | None:
    """Return a UTF-8 file's text with its line endings unchanged, or None if it does not exist."""
    if not path.is_file():
        return None
    if path.stat().st_size > MAX_BYTES:
        raise FormateurError(f"{path} is too large to be a record; name the right file")
    try:
        return path.read_bytes().decode("utf-8")
    except UnicodeDecodeError:
        raise FormateurError(f"{path} is no text; name the right file") from None


def cite_source(
    sources: Mapping[str, Source], day: date, url_or_id: str, **details: Any
) -> tuple[str, Data]:
    """Return the id of the source to cite for an event of a day, and its definition if it is new.

    ``details`` are the ``title``, ``publisher`` and ``date`` of a new source, as far as known.

    Raises
    ------
    FormateurError
        If ``url_or_id`` is neither an address nor the id of one of ``sources``.
    """
    for source_id, existing in sources.items():
        if url_or_id in (source_id, existing.url):
            return source_id, {}
    try:
        host = (urlsplit(url_or_id).hostname or "").removeprefix("www.")
    except ValueError:  # for example, an unclosed bracket
        host = ""
    if not host or not WEB_URL.fullmatch(url_or_id):
        message = f"{url_or_id!r} is neither an address such as https://… nor a source on record"
        raise FormateurError(f"--source: {message}; {suggest(url_or_id, sources)}")
    stem = re.sub(r"[^a-z0-9]+", "-", host.rpartition(".")[0].lower()).strip("-")
    stem = stem if re.match(r"[a-z]", stem) else f"source-{stem}".rstrip("-")
    given = {key: value for key, value in details.items() if value}
    source_id = unique_name(f"{stem}-{given.get('date', day)}", sources)
    source = {"title": f"Report of {day}", "publisher": host, **given, "url": url_or_id}
    return source_id, {source_id: source}


def describe_record(situation: Situation, subjects: Iterable[Subject]) -> str:
    """Describe the latest event on each subject, with its date and sources; empty if none.

    Examples
    --------
    >>> import formateur as fm
    >>> print(describe_record(fm.load("Denmark").on("1975-06-01"), [Subject.GOVERNMENT]))
    On record for 13 February 1975: Anker Jørgensen forms a government of ... (...ParlGov...).
    """
    entries = filter(None, map(situation.basis.get, subjects))
    return " ".join(dict.fromkeys(describe_entry(entry, situation) for entry in entries))


def describe_conflicts(before: Situation, after: Situation) -> tuple[str, ...]:
    """Describe each fact on record for a later day that an added event would contradict.

    ``before`` and ``after`` are the event's day without and with it. The head of government, the
    cabinet and the seats are compared on the last day of its range for which sources were read, and
    at each later ``observed`` event.
    """
    formation = before.formation
    if not formation.polity or before.day >= formation.polity.file.as_of:
        return ()
    last_day = formation.file.until or formation.polity.file.as_of
    # An observation restores what it saw, so the event's effect shows only on its eve.
    observed = [entry.day for entry in formation.entries if entry.event.observed]
    days = {day: day - ONE_DAY for day in observed if before.day < day <= last_day}
    conflicts: dict[Subject, str] = {}
    for day, eve in ({last_day: last_day} | days).items():
        recorded = before.on(day, known=date.max)
        old_facts = _main_facts(recorded), _main_facts(before.on(eve, known=date.max))
        for subject, fact in _main_facts(after.on(eve, known=date.max)).items():
            if all(fact != facts[subject] for facts in old_facts):
                claim = f"The record has the {subject.name.lower()} otherwise on {format_date(day)}"
                conflicts[subject] = f"{claim}. {describe_record(recorded, [subject])}".strip()
    return tuple(conflicts.values())


def _main_facts(situation: Situation) -> dict[Subject, object]:
    government, cabinet = situation.government, situation.cabinet
    seats = {party: situation.lower_seats_of(party) for party in situation.seats}
    return {
        Subject.GOVERNMENT: (government.head, government.acting),
        Subject.CABINET: [{*situation.parties_of(s)} for s in (cabinet.parties, cabinet.support)],
        Subject.SEATS: {party: number for party, number in seats.items() if number},
    }


def describe_entry(entry: Entry, situation: Situation) -> str:
    """Return a recorded event as a sentence for messages, with its date and its sources."""
    sources = [situation.formation.sources[name].describe() for name in entry.event.sources]
    what = capitalize(entry.what.describe(situation))
    return f"On record for {format_date(entry.day)}: {what} ({'; '.join(sources) or 'unchecked'})."
