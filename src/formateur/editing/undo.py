"""List the events of a user's file, and delete or overrule one (see ``writing.py``)."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError, RecordError
from formateur.frozen import frozen_dataclass
from formateur.record.descriptions import describe_event
from formateur.record.model.merged_events import MergedEvent, MergeStatus
from formateur.record.polity import Period
from formateur.storage.checks.validation import raise_on_errors
from formateur.storage.formats.yaml_edit import delete_entry, insert_before, replace_scalar
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.voting.scalars import Source


@frozen_dataclass(slots=True)
class UserEvent:
    """An event of a user's file, with its day, its sentence and its sources.

    Attributes
    ----------
    indices
        Its places in the file's ``events``. A commitment has several if it was written together
        with the end of the commitments that it supersedes.
    status, reason
        What merging has made of it, and why.
    """

    indices: tuple[int, ...]
    day: date
    text: str
    sources: tuple[Source, ...]
    status: MergeStatus = MergeStatus.KEPT
    reason: str = ""


def user_events(draft: FileDraft) -> list[UserEvent]:
    """Return the events of a file in its order; raise `RecordError` if it is malformed."""
    period = draft.record.period_on(date.max)
    merged = draft.record.merged if period.overlays else _events_of_file(draft, period)
    own = [event for event in merged if event.file == str(draft.path)]
    groups: list[list[MergedEvent]] = []
    for event in sorted(own, key=lambda event: event.position):
        group = [event]
        while groups and _belongs_with(groups[-1][-1], event):
            group = groups.pop() + group
        groups.append(group)
    return [_as_one(group, period.sources) for group in groups]


def _as_one(group: Sequence[MergedEvent], sources: Mapping[str, Source]) -> UserEvent:
    last, positions = group[-1], dict.fromkeys(event.position for event in group)
    text = " ".join(event.text for event in group)
    cited = tuple(filter(None, map(sources.get, last.sources)))
    return UserEvent(tuple(positions), last.day, text, cited, last.status, last.reason)


def _events_of_file(draft: FileDraft, period: Period) -> Iterator[MergedEvent]:
    """Yield the events of a self-contained file, all of which count."""
    for entry in period.entries:
        line, _ = period.documents[entry.origin].place(("events", entry.index))
        text, event = describe_event(entry, period.on(entry.day, known=date.max)), entry.event
        yield MergedEvent(
            str(draft.path), entry.index, line, event.day, event.kind, text, event.sources
        )


def _belongs_with(previous: MergedEvent, event: MergedEvent) -> bool:
    """True if ``previous`` ends a commitment, as ``add`` does to make room for ``event``."""
    is_same_report = (event.day, event.sources) == (previous.day, previous.sources)
    return is_same_report and (previous.kind, event.kind) == ("lifts", "commits")


def overrule(draft: FileDraft, indices: Sequence[int], *, keep: bool) -> None:
    """Write into an overlay that some events count whatever the library has, or are left out.

    Raises
    ------
    FormateurError
        If the file has changed since, or the record would be impossible. The file is unchanged.
    """

    def decide(current: FileDraft) -> FileDraft:
        text, events = current.text, _events_at(current, indices, draft)
        for index in {*indices}:
            if "keep" in events[index]:
                text = replace_scalar(text, ("events", index, "keep"), keep)
            else:
                text = insert_before(text, ("events", index, [*events[index]][-1]), "keep", keep)
        decided = replace(current, text=text)
        for event in decided.record.merged:
            if event.file == str(draft.path) and event.position in indices:
                raise_on_errors(event.problems)
        return decided

    draft.write(decide)


def _events_at(current: FileDraft, indices: Sequence[int], seen: FileDraft) -> list[Any]:
    """Return a file's events as plain data, if it is still as it was ``seen`` and has these."""
    if current.text != seen.text:
        raise FormateurError("the file has changed meanwhile; look at its events again")
    events: list[Any] = parse_yaml(current.text, str(current.path)).data.get("events") or []
    if not indices or not {*indices} <= {*range(len(events))}:
        raise FormateurError(f"{current.path} has no such event; look at its events again")
    return events


def delete_events(draft: FileDraft, indices: Sequence[int]) -> None:
    """Delete events from a user's file, with the sources, people and parties only they name.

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
        events = _events_at(current, indices, draft)
        return replace(current, text=_without_events(current, events, indices))

    draft.on(draft.record.ends)  # so that problems it has already are not blamed on the deletion
    try:
        draft.write(delete)
    except RecordError as error:
        reasons = "; ".join(problem.message for problem in error.problems)
        raise FormateurError(
            f"a later event depends on it ({reasons}); take that one back first"
        ) from None


def take_back(written: FileDraft) -> None:
    """Delete the events that a draft added to its file, with the errors of `delete_events`."""
    current = FileDraft.open(written.name, written.path)
    old, new, present = (
        parse_yaml(text, str(written.path)).data.get("events") or [] if text else []
        for text in (written.old_text, written.text, current.text)
    )
    indices: list[int] = []
    for event in new[len(old) :]:
        places = [i for i, other in enumerate(present) if other == event and i not in indices]
        if not places:
            raise FormateurError(
                f"they have been edited in {written.path} since; look at them there"
            )
        indices.append(places[-1])
    delete_events(current, indices)


def _without_events(draft: FileDraft, events: Sequence[Any], indices: Sequence[int]) -> str:
    text, name = draft.text, str(draft.path)
    for index in sorted({*indices}, reverse=True):
        text = delete_entry(text, name, "events", index)
    deleted = repr([events[index] for index in indices])
    is_overlay = "overlay" in parse_yaml(text, name).data
    sections = ("sources", "people", "parties") if is_overlay else ("sources",)
    for section in sections:
        rest = parse_yaml(text, name).data
        kept = repr({**rest, section: None})  # an id can stand at any depth
        for key in rest.get(section) or {}:
            if repr(key) in deleted and repr(key) not in kept:
                text = delete_entry(text, name, section, key)
    return text
