"""Find the user's event that is impossible in the merged log, or makes the library's impossible."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import zip_longest
from typing import cast

from formateur.errors import Problem, RecordError
from formateur.record.model.event import Entry, Subject
from formateur.record.model.merged_events import MergeStatus
from formateur.record.model.ranges import ONE_DAY, DayRange
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.storage.checks.validation import raise_on_errors, record_problems
from formateur.storage.overlays.log import OverlayReader
from formateur.storage.overlays.overlay import PendingEvent
from formateur.voting.references import find_references


def reject_misfit(
    polity: Polity, base: Polity, counted: Sequence[PendingEvent], *, is_strict: bool
) -> bool:
    """Make the first of the ``counted`` events that does not fit invalid; False if all fit.

    Raises
    ------
    RecordError
        If the record has errors for which no such event is to blame; if it ``is_strict``, any.
    """
    definitions: list[set[Problem]] = []
    for period in _changed_periods(polity, base):
        errors = [problem for problem in record_problems(period) if not problem.warning]
        for entry in period.entries:
            if problems := _problems_of(entry, errors, period):
                raise_on_errors(errors if is_strict else ())
                _blame(entry, problems, counted)
                return True
        names = {period.documents[name].name for name in period.overlays}
        if broken := [problem for problem in errors if problem.file not in names]:
            _last_before(period.ends, counted, broken).reject(broken[0].message)
            return True
        if _reject_other_head(period, base, counted) or _reject_fatal_doubt(period, counted):
            return True
        definitions.append({*errors})
    # A person's party need not exist in every range.
    raise_on_errors(set.intersection(*definitions) if definitions else ())
    return False


def _changed_periods(polity: Polity, base: Polity) -> Iterator[Period]:
    """Yield each range that the users' events change, with the election that opens the next."""
    first_day = min(polity.changed_days) - ONE_DAY if polity.added else date.max
    for days, following in zip_longest(polity.ranges, polity.ranges[1:]):
        if (days.until or date.max) < first_day:
            continue
        period = polity.period(days.id)
        if following:
            elections = _opening_elections(period, following, base)
            period = replace(period, entries=(*period.entries, *elections))
        is_trusted = days in base.ranges and period.documents[""].shipped
        is_same = is_trusted and period == base.period(days.id)
        if not is_same or cast("OverlayReader", polity.read_period).opens_otherwise(period):
            yield period


def _opening_elections(period: Period, following: DayRange, base: Polity) -> list[Entry]:
    """Return the users' elections that open the ``following`` range, to be checked in ``period``.

    One that corrects the election of other houses is checked with the seats of its own range.
    """
    elections = []
    for entry in period.polity.added:
        if not following.opens_with(entry):
            continue
        houses = period.constitution.on(entry.day).chambers.keys()
        if not entry.replaced or houses == base.on(entry.day).procedure.chambers.keys():
            elections.append(entry)
    return elections


def _problems_of(entry: Entry, errors: Sequence[Problem], period: Period) -> list[Problem]:
    file, path = period.documents[entry.origin].name, f"events[{entry.index}]"
    return [error for error in errors if error.file == file and error.where.startswith(path)]


def _blame(entry: Entry, problems: Sequence[Problem], counted: Sequence[PendingEvent]) -> None:
    """Reject an invalid event; for one of the library, the user's last that bears on it."""
    for pending in counted:
        if pending.entry is entry:
            faults = "; ".join(item.message.partition("; correct")[0] for item in problems)
            pending.decide(
                MergeStatus.INVALID, f"it does not fit the record of that day ({faults})"
            )
            pending.problems = tuple(problems)
            return
    earlier = [pending for pending in counted if pending.entry.order < entry.order]
    related = [pending for pending in earlier if _subjects(pending.entry) & _subjects(entry)]
    culprit = _last_before(entry.day, related or earlier, problems)
    culprit.reject("a later event on record would be impossible; correct this one", entry)


def _subjects(entry: Entry) -> set[str]:
    """Return the commitment that an event is about, or else the ids that it names."""
    if commitment := entry.what.ref or getattr(entry.what, "commitment_id", None):
        return {commitment}
    return {reference.name for reference in find_references(entry.what)}


def _last_before(
    day: date, events: Sequence[PendingEvent], problems: Sequence[Problem]
) -> PendingEvent:
    """Return the last event up to a day that changes the state, or else the last; or raise."""
    earlier = [item for item in events if item.entry.day <= day]
    if not earlier:
        raise RecordError(problems)
    acts = [
        item for item in earlier if not (item.entry.what.CHANGES_NO_ANSWER or item.entry.what.ref)
    ]
    return (acts or earlier)[-1]


def _reject_other_head(period: Period, base: Polity, counted: Sequence[PendingEvent]) -> bool:
    """Reject a step that installs a head of government whom the newer library does not know."""
    day = min(period.ends, base.ends)
    covered = [item for item in counted if period.begins <= item.entry.day <= day]
    if not covered:
        return False
    recorded, merged = base.on(day, known=date.max), period.on(day, known=date.max)
    if merged.government.head in (None, recorded.government.head):
        return False
    for item in reversed(covered):
        is_step = item.entry.event.kind in ("act", "ballot", "office")
        if is_step and item.entry.day == merged.government.appointed and not item.is_deliberate:
            reason = "the library covers that day now, and has another head of government"
            item.decide(MergeStatus.SET_ASIDE, reason, recorded.basis.get(Subject.GOVERNMENT))
            return True
    return False


def _reject_fatal_doubt(period: Period, counted: Sequence[PendingEvent]) -> bool:
    """Set aside a vote that may be no further one, if counting it would dissolve parliament."""
    for item in (item for item in counted if item.status is MergeStatus.IN_DOUBT):
        others = tuple(entry for entry in period.entries if entry is not item.entry)
        with_it, without = (
            record.on(period.ends, known=date.max).state.dissolution
            for record in (period, replace(period, entries=others))
        )
        if with_it and not without:
            reason = "it may be the vote on record; as a further one, it would force an election"
            item.decide(MergeStatus.SET_ASIDE, reason, item.other)
            return True
    return False
