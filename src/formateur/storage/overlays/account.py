"""The account of a merge: each event of a user in words, with the reason for its status."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import date
from functools import cache
from pathlib import Path

from formateur.formatting import format_date, sentence
from formateur.record.descriptions import describe_event
from formateur.record.model.event import Entry
from formateur.record.model.merged_events import MergedEvent, MergeStatus
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.storage.formats.yaml_edit import to_yaml_line
from formateur.storage.overlays.identities import Identities
from formateur.storage.overlays.overlay import PendingEvent


def describe_events(
    events: Iterable[PendingEvent], polity: Polity, known: Identities
) -> Iterator[MergedEvent]:
    """Yield what became of each event, with the names that the merged ``polity`` has."""

    @cache
    def at_end_of(period: Period) -> Situation:
        situation = period.on(period.ends, known=date.max)
        people, parties = (
            {**known.people, **situation.people},
            {**known.parties, **situation.parties},
        )
        return replace(situation, people=people, parties=parties, sources=known.sources)

    for pending in events:
        entry, document = pending.entry, pending.overlay.document
        situation = at_end_of(polity.period_on(max(entry.day, polity.begins)))
        quoted = _quote(pending.other, situation)
        place = document.locate(document.problem(("events", pending.position), ""))
        is_paired = pending.status is MergeStatus.PAIRED
        yield MergedEvent(
            document.name,
            pending.position,
            place.line,
            entry.day,
            entry.event.kind,
            _describe(entry, situation),
            entry.event.sources,
            pending.status,
            pending.reason and f"{sentence(pending.reason)} {quoted}".strip(),
            tuple(
                replace(problem, message=f"{problem.message}. {quoted}") if quoted else problem
                for problem in map(document.locate, pending.problems)
            ),
            entry.event.reference,
            old_file="" if place.file == document.name else place.file,
            twin=pending.other.event.reference if pending.other and is_paired else "",
        )


def _describe(entry: Entry, situation: Situation) -> str:
    with suppress(LookupError, ValueError):  # an invalid event may name what does not exist
        return describe_event(entry, situation)
    return to_yaml_line(entry.event.kind, entry.event.to_data()[entry.event.kind])


def _quote(entry: Entry | None, situation: Situation) -> str:
    """Say what the library or another file has; briefly, since a brief repeats it."""
    if entry is None:
        return ""
    period, text = situation.period, _describe(entry, situation).removesuffix(".")
    file = Path(period.documents[entry.overlay].name).name if entry.is_own else None
    sources = situation.sources_of(entry).values()
    cited = next((source.publisher or source.label for source in sources), "unchecked")
    holder = f"The file {file}" if file else "The library"
    return f"{holder} has for {format_date(entry.day)}: {text} ({cited})."
