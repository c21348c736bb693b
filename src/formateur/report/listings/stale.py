"""What in the record is overdue or old, for those who keep it current."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date, timedelta
from typing import Any, NamedTuple

from formateur.constitution.step_text import acting_body, verb_phrase
from formateur.editing.open_matters import (
    OpenMatter,
    id_of_date,
    label_of_test,
    last_event_day,
    open_matters,
)
from formateur.formatting import capitalize
from formateur.record.derived.completeness import unconfirmed_since
from formateur.record.events import ConfidenceVote, Election, Scheduled, SeatsHeld
from formateur.record.model.event import Entry
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.record.state.held_votes import HeldVote
from formateur.record.state.situation_parts import Sitting
from formateur.report.document.messages import as_heading, format_day, phrase, say_note
from formateur.report.document.reports import Report
from formateur.report.document.tables import build_table, table_report
from formateur.report.listings.newer_reports import all_reports_section
from formateur.report.parts.upcoming import deadline_task
from formateur.report.wording.naming import Names
from formateur.storage.files import load_or_library
from formateur.storage.inbox import item_id, polities_with_inbox, read_inbox
from formateur.storage.polity_cache import cached_for_polity

UNREAD = timedelta(days=90)  # after which a polity's sources want reading again
COLUMNS = ("name", "since", "to_do")
Tasks = Iterator[tuple[date, str]]


class PassedDate(NamedTuple):
    """An `OpenMatter` with its id in the inbox, and the question that it raises."""

    id: str
    day: date
    kind: str
    question: str
    matter: OpenMatter


def passed_dates(latest: Situation, today: date) -> Iterator[PassedDate]:
    """Yield the dates and the called votes that have passed without an outcome, oldest first."""
    return (as_passed_date(matter, latest) for matter in open_matters(latest, today))


def as_passed_date(matter: OpenMatter, latest: Situation) -> PassedDate:
    """Return a ``matter`` as the inbox has it, with its id and its question."""
    day, kind, what = matter
    procedure, names = latest.procedure, Names(latest)
    match what:
        case Scheduled():
            is_general = kind == "election" and not what.title
            label = phrase("stale-election") if is_general else what.label
            key, question = id_of_date(what), phrase("stale-date", event=label)
        case ConfidenceVote():
            label = label_of_test(what)
            key, question = item_id(day, label), phrase("stale-date", event=label)
        case Sitting():
            task = verb_phrase(procedure, what.step, names.known_person(what.candidate))
            question = phrase("stale-vote", body=acting_body(procedure, what.step), task=task)
            key = item_id(day, what.step)
        case HeldVote():
            question = phrase("stale-oath", who=names.known_person(latest.designated_head))
            key = item_id(day, kind)
        case _:
            task, mandate = deadline_task(what.id, procedure), latest.state.mandate
            key, question = item_id(day, task), phrase("stale-deadline", task=task)
            if mandate and kind == "mandate":
                question = phrase("stale-mandate", who=names.known_person(mandate.nominee))
    return PassedDate(key, day, kind, question, matter)


def undismissed_dates(latest: Situation, today: date) -> Tasks:
    """Yield those of the `passed_dates` that no editor has dismissed."""
    for passed in _undismissed(latest, today):
        yield passed.day, passed.question


def _undismissed(latest: Situation, today: date) -> list[PassedDate]:
    dismissed = read_inbox(latest.polity.id).dismissed
    return [passed for passed in passed_dates(latest, today) if passed.id not in dismissed]


def open_formations(latest: Situation, today: date) -> Tasks:
    """Yield the last day on record, if a government was still awaited then."""
    day = unconfirmed_since(latest) or latest.day
    if latest.awaits_government and day < today:
        yield day, phrase("stale-open")


class Overdue(NamedTuple):
    """A question on the polity with the id ``place``; ``item`` is its id if the inbox has it."""

    place: str
    name: str
    day: date
    question: str
    item: str = ""
    is_election: bool = False


def may_be_overdue(polity_id: str, today: date) -> bool:
    """Return whether a polity awaits an outcome. That is cached, so others need no loading."""
    return first_overdue(polity_id) < today


def first_overdue(polity_id: str, *, with_own: bool = True) -> date:
    """Return the day after which a polity awaits an outcome; ``date.max`` if it never does."""
    day = cached_for_polity("first-date", polity_id, _first_date, with_own=with_own)
    return date.fromisoformat(day)


def _first_date(polity: Polity) -> date:
    latest = polity.on(polity.ends)
    days = [passed.day for passed in passed_dates(latest, date.max)]
    days += [day for day, _ in open_formations(latest, date.max)]
    return min(days, default=date.max)


def overdue_items(polity_ids: Iterable[str], today: date) -> list[Overdue]:
    """Return each polity's dates that have passed undismissed or, without any, its open formation.

    Examples
    --------
    >>> overdue_items(["germany"], date(2030, 1, 1))[0].name
    'Germany'
    """
    items = []
    for place in dict.fromkeys(polity_ids):
        if not may_be_overdue(place, today):
            continue
        polity = load_or_library(place)
        latest, name = polity.on(polity.ends), as_heading(polity.name)
        dates = _undismissed(latest, today)
        for passed in dates:
            is_election = passed.kind == "election"
            items.append(Overdue(place, name, passed.day, passed.question, passed.id, is_election))
        if not dates:
            items += [Overdue(place, name, *task) for task in open_formations(latest, today)]
    return sorted(items, key=lambda item: (item.name, item.day))


def old_counts(latest: Situation) -> Tasks:
    """Yield each chamber whose seat count is missing, or older than the latest event."""
    polity = latest.period.polity
    entries = {entry.key: entry for entry in (*polity.log, *latest.entries)}
    by_chamber: dict[str, Entry] = {}
    for entry in sorted(entries.values(), key=lambda entry: entry.day):
        if isinstance(entry.what, Election | SeatsHeld):
            by_chamber[getattr(entry.what, "chamber", "lower")] = entry
    last_event = last_event_day(latest.entries)
    for chamber, entry in by_chamber.items():
        if not getattr(entry.what, "seats", None):
            yield entry.day, phrase("stale-no-seats", chamber=chamber)
        elif entry.day < last_event:
            yield entry.day, phrase("stale-count", chamber=chamber, date=format_day(last_event))


def record_age(polity_id: str, *, with_own: bool = True) -> dict[str, Any]:
    """Return a polity's ``name``, its latest ``day`` and its `old_counts`, without loading it."""
    return dict(cached_for_polity("age", polity_id, _record_age, with_own=with_own))


def _record_age(polity: Polity) -> dict[str, Any]:
    latest = polity.on(polity.ends)
    counts = [(str(day), task) for day, task in old_counts(latest)]
    return {"name": polity.name, "day": str(latest.day), "counts": counts}


def _stale_tasks(polity_id: str, today: date) -> dict[str, list[tuple[date, str]]]:
    """Return what is overdue or old in a polity's record, by its kind."""
    age, tasks = record_age(polity_id), {}
    if may_be_overdue(polity_id, today):
        polity = load_or_library(polity_id)
        latest = polity.on(polity.ends)
        tasks["passed"] = [*undismissed_dates(latest, today)]
        tasks["open"] = [*open_formations(latest, today)]
    tasks["counts"] = [(date.fromisoformat(day), task) for day, task in age["counts"]]
    if (day := date.fromisoformat(age["day"])) < today - UNREAD:
        tasks["unread"] = [(day, phrase("stale-unread"))]
    return tasks


def stale_report(polity_ids: Iterable[str], today: date, *, is_brief: bool = False) -> Report:
    """List what is overdue or old in some polities' records, the oldest first within each kind.

    One that ``is_brief`` has only the dates that have passed and the open formations. Newer reports
    come last. What an editor has dismissed is left out.

    Examples
    --------
    >>> stale_report(["germany"], date(2030, 1, 1)).table("passed").rows[0]["to_do"]
    'What came of the presidential election?'
    """
    tasks = {place: _stale_tasks(place, today) for place in polity_ids}
    names = {place: capitalize(record_age(place)["name"].removeprefix("the ")) for place in tasks}
    kinds = ["passed", "open"]
    if not is_brief:
        kinds += ["counts", "unread"]
    tables = []
    for kind in kinds:
        rows = []
        for place, name in names.items():
            for day, task in tasks[place].get(kind, ()):
                rows.append({"name": name, "since": str(day), "to_do": capitalize(task)})
        rows.sort(key=lambda row: row["since"])
        if rows:
            tables.append(build_table(kind, rows, COLUMNS, phrase("stale-kind", kind=kind)))
    with_inbox = {*polities_with_inbox()}
    reports = all_reports_section(load_or_library(place) for place in tasks if place in with_inbox)
    number = sum(len(table.rows) for table in tables) + (reports.total if reports else 0)
    lead = say_note("stale-headline", number=number)
    report = table_report("stale", phrase("stale-title", date=format_day(today)), [lead], tables)
    return replace(report, sections=(*report.sections, reports)) if reports else report
