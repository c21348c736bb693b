"""List the events of a user's file, delete or overrule one, and undo a change."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from itertools import takewhile
from typing import Any

from formateur.editing.change_log import (
    AT_COMMAND_LINE,
    Author,
    FileChange,
    StaleEditError,
    read_history,
)
from formateur.editing.writing import DEFINITIONS, Addition, Data, FileDraft
from formateur.errors import FormateurError, RecordError
from formateur.formatting import format_date
from formateur.record.model.event import Authorship, Event, entries_of
from formateur.record.model.merged_events import MergedEvent, MergeStatus
from formateur.storage.checks.validation import raise_on_errors
from formateur.storage.event_data import unique_name
from formateur.storage.formats.yaml_edit import insert_before, replace_scalar
from formateur.storage.overlays.pairing import may_correct
from formateur.voting.scalars import Source


@dataclass(frozen=True, slots=True)
class UserEvent:
    """An event of a user's file, with its day, its sentence and its sources.

    Attributes
    ----------
    indices
        Its places in the file's ``events``. It has several if it was written together with the
        end of pledges or disputes.
    status, reason
        What merging has made of it, and why.
    reference, entered
        The name by which it can be corrected, and who added it.
    """

    indices: tuple[int, ...]
    day: date
    text: str
    sources: tuple[Source, ...]
    status: MergeStatus = MergeStatus.KEPT
    reason: str = ""
    reference: str = ""
    entered: Authorship | None = None


def user_events(draft: FileDraft) -> list[UserEvent]:
    """Return the events of a file in its order; raise `RecordError` if it is malformed."""
    period = draft.record.latest
    groups: list[list[MergedEvent]] = []
    for event in draft.events:
        group = [event]
        while groups and _belongs_with(groups[-1][-1], event, draft):
            group = groups.pop() + group
        groups.append(group)
    return [_as_one(group, draft, period.sources) for group in groups]


def _as_one(
    group: Sequence[MergedEvent], draft: FileDraft, sources: Mapping[str, Source]
) -> UserEvent:
    last, positions = group[-1], dict.fromkeys(event.position for event in group)
    text = " ".join(event.text for event in group)
    cited = tuple(filter(None, map(sources.get, last.sources)))
    written = draft.written[last.position].get("entered")
    entered = Authorship.model_validate(written) if written else None
    return UserEvent(
        tuple(positions), last.day, text, cited, last.status, last.reason, last.reference, entered
    )


def _belongs_with(previous: MergedEvent, event: MergedEvent, draft: FileDraft) -> bool:
    """True if ``previous`` is an ending that ``add`` has written together with ``event``."""
    is_same_report = (event.day, event.sources) == (previous.day, previous.sources)
    is_inferred = draft.written[previous.position].get("basis") == "inferred"
    # The end of a pledge that gives way to a new one need not be marked as inferred.
    is_superseded = (previous.kind, event.kind) == ("lifts", "commits")
    return is_same_report and (is_inferred or is_superseded)


def overrule(
    draft: FileDraft, indices: Sequence[int], author: Author = AT_COMMAND_LINE, *, keep: bool
) -> None:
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

    draft.write(decide, author, "counted" if keep else "left out")


def _events_at(current: FileDraft, indices: Sequence[int], seen: FileDraft) -> list[Any]:
    """Return a file's events as plain data, if it is still as it was ``seen`` and has these."""
    if current.text != seen.text:
        raise StaleEditError("the file has changed meanwhile; look at its events again")
    events = current.written
    if not indices or not {*indices} <= {*range(len(events))}:
        raise FormateurError(f"{current.path} has no such event; look at its events again")
    return events


def delete_events(
    draft: FileDraft, indices: Sequence[int], author: Author = AT_COMMAND_LINE
) -> None:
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
        _events_at(current, indices, draft)
        return current.add(Addition(removes=indices))

    draft.on(draft.record.ends)  # so that problems it has already are not blamed on the deletion
    try:
        draft.write(delete, author, "deleted")
    except RecordError as error:
        later = _dependants(draft, Addition(removes=indices), error)
        raise FormateurError(f"later events rest on it, so take them back first: {later}") from None


def _dependants(draft: FileDraft, removal: Addition, error: RecordError) -> str:
    """Name the events that do not fit after a ``removal``, the latest first; else its ``error``."""
    unfit = []
    with suppress(RecordError):  # a self-contained file cannot be read without them
        unfit = [event for event in draft.add(removal).events if event.problems]
    named = [f"{event.text.removesuffix('.')} ({format_date(event.day)})" for event in unfit]
    return "; ".join(named[::-1] or dict.fromkeys(item.message for item in error.problems))


def undo_change(draft: FileDraft, change_id: str, author: Author = AT_COMMAND_LINE) -> None:
    """Reverse a change of a file's history. That is a change too, and can be undone in turn.

    Raises
    ------
    StaleEditError
        If it is undone already, or its events have been changed or entered again since.
    FormateurError
        If there is no such change, or the record would be impossible. The file is unchanged.
    """
    try:
        draft.write(
            lambda now: _reversed(now, _open_change(now, change_id)), author, "undone", change_id
        )
    except RecordError as error:
        reasons = "; ".join(dict.fromkeys(problem.message for problem in error.problems))
        raise FormateurError(f"a later change depends on it ({reasons}); undo that first") from None


def _reversed(draft: FileDraft, change: FileChange) -> FileDraft:
    """Return a ``draft`` without a ``change``; the errors are those of `undo_change`."""
    indices = _indices_now(draft, change)
    # Events before these may have gone since, and the order within a day matters.
    shift = indices[0] - change.added[0].position if indices else 0
    reverted = draft.add(Addition(removes=indices))
    # Undoing a correction puts one event in the place of another, so none counts twice.
    later = [] if change.added else _entered_since(reverted, change)
    for event in change.removed:
        _refuse_rival(Event.model_validate(event.data), later)
        position = max(event.position + shift, 0)
        reverted = reverted.add(_restoration(reverted, event.data, change, position))
    return reverted


def before_changes_to(draft: FileDraft, reference: str) -> FileDraft:
    """Return a ``draft`` as it was while it had the event with a ``reference``."""
    for change in reversed(changes_to(draft, reference)):
        draft = _reversed(draft, change)
    return draft


def changes_to(draft: FileDraft, reference: str) -> list[FileChange]:
    """Return the changes that took an event away, and then its successors, the oldest first."""
    references, found = {reference}, []
    for change in reversed(read_history(draft.path)):
        gone = {event.reference for event in change.removed}
        gone.update(event.data.get("replaces", "") for event in change.added)
        if change.is_saved and references & gone:
            references.update(event.reference for event in change.added)
            found.append(change)
    return found


def requested_change(draft: FileDraft, request: str) -> FileChange | None:
    """Return the change that was made for a ``request``, if the file still has what it added."""
    for change in read_history(draft.path):
        if change.is_saved and change.request == request:
            return change if all(item.data in draft.written for item in change.added) else None
    return None


def _open_change(draft: FileDraft, change_id: str) -> FileChange:
    """Return the change with an id, unless it has been undone."""
    for change in read_history(draft.path):
        if change.is_saved and change.undoes == change_id:
            raise StaleEditError(f"that is undone already. {change.describe()}")
        if change.is_saved and change.id == change_id:
            return change
    raise FormateurError("the history has no such change; look at it again")


def _indices_now(draft: FileDraft, change: FileChange) -> list[int]:
    """Return where the events that a ``change`` added stand in a ``draft``."""
    indices: list[int] = []
    for event in change.added:
        found = [
            i for i, data in enumerate(draft.written) if data == event.data and i not in indices
        ]
        if not found:
            later = [item.describe() for item in changes_to(draft, event.reference)]
            raise StaleEditError(" ".join(["it has been edited since; undo that first.", *later]))
        indices.append(found[-1])
    return indices


def _entered_since(draft: FileDraft, change: FileChange) -> list[Event]:
    """Return the events of a ``draft`` that came into its file after a ``change``."""
    later = takewhile(lambda item: item.id != change.id, read_history(draft.path))
    added = [event.data for item in later for event in item.added]
    return [Event.model_validate(data) for data in draft.written if data in added]


def _refuse_rival(restored: Event, later: Sequence[Event]) -> None:
    """Raise `StaleEditError` if a ``later`` event has taken the place of one to be ``restored``."""
    for event in later:
        is_same = (event.day, event.what) == (restored.day, restored.what)
        has_same_original = event.replaces and event.replaces == restored.replaces
        if is_same or has_same_original or may_correct(*entries_of([restored, event], {})):
            raise StaleEditError(
                f"a like event has been entered since, for {format_date(event.day)}; "
                "correct that one, or add this one anew"
            )


def _restoration(draft: FileDraft, event: Data, change: FileChange, position: int) -> Addition:
    """Return what puts an ``event`` that a ``change`` removed back into a ``draft``."""
    missing: dict[str, Data] = {section: {} for section in DEFINITIONS}
    for section, definitions in change.definitions.items():
        present = draft.document.data.get(section) or {}
        for key, definition in definitions.items():
            is_renamed = key in present and definition.get("name") != present[key].get("name")
            if (key not in present or (is_renamed and change.added)) and repr(key) in repr(event):
                missing[section][key] = definition
            elif key in event.get("sources", ()) and present[key] != definition:
                free = unique_name(key, present)  # another report has got its id meanwhile
                missing[section][free] = definition
                cited = [free if name == key else name for name in event["sources"]]
                event = event | {"sources": cited}
    addition = Addition([event], missing["people"], missing["parties"], missing["sources"])
    return replace(addition, position=position) if position < len(draft.written) else addition
