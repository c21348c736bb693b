"""The coverage table: for each polity, from when, in what depth, how old, and how well sourced."""

from collections.abc import Iterator
from datetime import date
from operator import itemgetter

from formateur.constitution.decisions import COMMON_DECISIONS
from formateur.formatting import iso_date
from formateur.history.endings import cabinet_endings
from formateur.record.catalog.cache import cached, cached_row, files_in, program_files
from formateur.record.catalog.library import LIBRARY, library_polities
from formateur.record.events import Election, GovernmentChange, SeatsHeld
from formateur.record.model.event import Event, Subject
from formateur.record.polity import Polity
from formateur.report.document.messages import (
    as_heading,
    format_short_day,
    phrase,
    say,
    say_note,
    table_evidence,
)
from formateur.report.document.reports import Report
from formateur.report.document.sections import Row
from formateur.report.document.tables import build_table, table_report
from formateur.storage.polities import library_polity
from formateur.voting.scalars import Source

COLUMNS = (
    "name", "leaders_from", "seats_from", "cabinets_from", "day_by_day", "rules", "as_of",
    "seats_as_of", "sourced", "linked", "ends_explained",
)  # fmt: skip
TOTALS = ("events", "sourced", "linked", "ends", "ends_explained")


def _cited_events(polity: Polity) -> Iterator[tuple[Event, list[Source]]]:
    """Yield every event of a polity's files, with its sources."""
    for entry in polity.corrected_history:
        yield entry.event, [polity.sources[name] for name in entry.event.sources]
    for formation in polity.formations():
        for event in formation.header.events:
            yield event, [formation.sources[name] for name in event.sources]


def _first_days(polity: Polity) -> Row:
    """Return the first days on record of a leader, of seats, and of a cabinet's parties."""
    days: dict[str, date] = {}
    for entry in polity.corrected_history:
        event = entry.what
        has = {
            "leaders_from": isinstance(event, GovernmentChange) and event.head,
            "seats_from": isinstance(event, Election | SeatsHeld) and event.seats,
            "cabinets_from": isinstance(event, GovernmentChange) and event.cabinet,
        }
        days = dict.fromkeys(filter(has.get, has), entry.day) | days
    return {key: iso_date(days.get(key)) for key in COLUMNS if key.endswith("_from")}


def _row(polity: Polity) -> Row:
    """Return a polity's coverage: first and last dates, kind of rules, and sourced events."""
    latest, events = polity.on(polity.ends), list(_cited_events(polity))
    procedure, seats = latest.procedure, latest.basis.get(Subject.SEATS)
    checked = [sources for event, sources in events if sources and not event.is_unchecked]
    ended = cabinet_endings(polity)[:-1]
    ends = [end for cabinet, end in ended if cabinet.head or cabinet.parties]
    if procedure.constitution != polity.id:
        rules = "full"
    else:
        rules = "none" if [*procedure.steps] == ["succession"] else "outline"
    return {
        "polity": polity.id,
        "name": as_heading(polity.name),
        **_first_days(polity),
        "day_by_day": len(list(polity.formations())),
        "rules": rules,
        "has_decisions": all(map(procedure.decision, COMMON_DECISIONS)),
        "as_of": str(polity.ends),
        "seats_as_of": str(seats.day) if seats and latest.composition().parties else None,
        "events": len(events),
        "sourced": len(checked),
        "linked": sum(map(_has_address, checked)),
        "ends": len(ends),
        "ends_explained": sum(end is not None and end.is_explained for end in ends),
    }


def _cached_row(polity_id: str) -> object:
    return cached_row("coverage", polity_id, lambda: _row(library_polity(polity_id)))


def _has_address(sources: list[Source]) -> bool:
    return any(source.address for source in sources)


def coverage_report(today: date) -> Report:
    """Return a row for each polity of the library as it is shipped.

    ``sourced`` counts the events that rest wholly on sources, and ``linked`` those of them that
    cite an address. The text shows both as shares of ``events``, rounded down. Of the ``ends`` of
    cabinets, ``ends_explained`` have a known cause.
    """
    sources = (*program_files(), *files_in(LIBRARY))
    rows = cached("coverage", sources, lambda: [*map(_cached_row, library_polities())])
    total = {key: sum(map(itemgetter(key), rows)) for key in TOTALS}
    lead = say(
        "coverage-headline",
        table_evidence(),
        polities=len(rows),
        events=f"{total['events']:,}",
        sourced=_share(total, "sourced"),
        linked=_share(total, "linked"),
    )
    table = build_table("coverage", rows, COLUMNS, "", [_display(row, today) for row in rows])
    notes = [say_note(f"coverage-note-{topic}") for topic in ("from", "rules", "sourced")]
    notes.append(
        say_note(
            "coverage-note-ends",
            ends=f"{total['ends']:,}",
            share=_share(total, "ends_explained", "ends"),
        )
    )
    return table_report("coverage", phrase("coverage-title"), [lead], [table], notes)


def _share(row: Row, key: str, whole: str = "events") -> str:
    return phrase("coverage-share", percent=100 * row[key] // row[whole])


def _display(row: Row, today: date) -> Row:
    """Format a row for readers: years, short dates and percentages."""
    years = {key: row[key] and row[key][:4] for key in COLUMNS if key.endswith("_from")}
    days = {
        key: row[key] and format_short_day(date.fromisoformat(row[key]), today)
        for key in ("as_of", "seats_as_of")
    }
    return {
        **row,
        **years,
        **days,
        "day_by_day": row["day_by_day"] or None,
        "rules": phrase("coverage-rules", rules=row["rules"], has_decisions=row["has_decisions"]),
        "sourced": _share(row, "sourced"),
        "linked": _share(row, "linked"),
        "ends_explained": _share(row, "ends_explained", "ends") if row["ends"] else None,
    }
