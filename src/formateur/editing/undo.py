"""List the events of a user's file, and delete one (see ``writing.py`` for the write)."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date

from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError, RecordError
from formateur.formatting import sentence
from formateur.record.descriptions import describe_event
from formateur.record.event import Entry
from formateur.record.formation import Formation
from formateur.record.polity import Polity
from formateur.record.yaml_document import Document
from formateur.storage.event_log import days_of
from formateur.storage.formats.yaml_edit import delete_entry
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.voting.scalars import Source


@dataclass(frozen=True, slots=True)
class UserEvent:
    """An event of a user's file, with its day, its sentence and its sources.

    Attributes
    ----------
    indices
        Its places in the file's ``events``. A commitment has several if it was written together
        with the end of the commitments that it supersedes.
    """

    indices: tuple[int, ...]
    day: date
    text: str
    sources: tuple[Source, ...]


def user_events(draft: FileDraft, record: Polity | Formation) -> list[UserEvent]:
    """Return the events of a valid file in its order; ``record`` comes from `FileDraft.load`."""
    document = parse_yaml(draft.text, str(draft.path))
    rows = dict(sorted(_entries_by_index(document, record)))
    events: list[UserEvent] = []
    for index, (formation, entries) in rows.items():
        situation = formation.on(entries[0].day, known=date.max)
        text = " ".join(sentence(describe_event(entry, situation)) for entry in entries)
        sources = tuple(formation.sources[name] for name in entries[0].event.sources)
        event = UserEvent((index,), entries[0].day, text, sources)
        while events and _supersedes(entries[-1], rows[events[-1].indices[-1]][1][-1]):
            lift = events.pop()
            event = replace(
                event, indices=lift.indices + event.indices, text=f"{lift.text} {event.text}"
            )
        events.append(event)
    return events


def _entries_by_index(
    document: Document, record: Polity | Formation
) -> Iterator[tuple[int, tuple[Formation, list[Entry]]]]:
    """Yield the entries that each item of a file's ``events`` became; a sentence may be several."""
    starts = [document.place(("events", i)) for i in range(len(document.data.get("events") or ()))]
    if isinstance(record, Polity):
        formations = {record.formation_on(day) for day in days_of(document)}
    else:
        formations = {record}
    for formation in formations:
        grouped: dict[int, list[Entry]] = {}
        for entry in formation.entries:
            origin = formation.documents[entry.origin]
            if origin.name == document.name:
                index = bisect_right(starts, origin.place(("events", entry.index))) - 1
                grouped.setdefault(index, []).append(entry)
        yield from ((index, (formation, entries)) for index, entries in grouped.items())


def _supersedes(entry: Entry, previous: Entry) -> bool:
    """Return whether ``add`` would have written the previous entry to make room for this one."""
    is_same_report = (entry.day, entry.event.sources) == (previous.day, previous.event.sources)
    return is_same_report and (previous.event.kind, entry.event.kind) == ("lifts", "commits")


def delete_events(draft: FileDraft, indices: Sequence[int]) -> None:
    """Delete events from a user's file, with the sources that nothing else in it cites.

    Everything else stays byte for byte. The write is that of `FileDraft.write`.

    Parameters
    ----------
    draft
        The file as the user saw it.
    indices
        `UserEvent.indices` of the event.

    Raises
    ------
    FormateurError
        If the file has changed since, has no such event, or has another that depends on it. The
        file is then unchanged.
    """

    def delete(current: FileDraft) -> FileDraft:
        if current.text != draft.text:
            raise FormateurError("the file has changed meanwhile; look at its events again")
        return replace(current, text=_without_events(current, indices))

    draft.load()  # so that problems it has already are not blamed on the deletion
    try:
        draft.write(delete)
    except RecordError as error:
        reasons = "; ".join(problem.message for problem in error.problems)
        raise FormateurError(
            f"a later event depends on it ({reasons}); take that one back first"
        ) from None


def _without_events(draft: FileDraft, indices: Sequence[int]) -> str:
    text, name = draft.text, str(draft.path)
    events = parse_yaml(text, name).data.get("events") or []
    if not indices or not {*indices} <= {*range(len(events))}:
        raise FormateurError(f"{name} has no such event; look at its events again")
    for index in sorted({*indices}, reverse=True):
        text = delete_entry(text, name, "events", index)
    rest = parse_yaml(text, name).data
    # A source can be cited at any depth, and also outside the events.
    deleted, kept = repr([events[index] for index in indices]), repr({**rest, "sources": None})
    for source in rest.get("sources") or {}:
        if repr(source) in deleted and repr(source) not in kept:
            text = delete_entry(text, name, "sources", source)
    return text
