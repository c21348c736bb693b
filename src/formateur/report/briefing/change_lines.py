"""The changes of a record as lines of a briefing: the weightiest news, and corrections."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import groupby
from typing import NamedTuple

from formateur.record.events import CompleteRecord, Scheduled
from formateur.report.briefing.since_last_issue import Correction, RecordedEvent
from formateur.report.document.messages import (
    format_short_day,
    join,
    phrase,
    say_note,
    without_mark,
)
from formateur.report.document.sections import DatedLine, Sentence
from formateur.report.events.items import Weight
from formateur.report.timeline.chronology import with_unique_ids
from formateur.report.timeline.event_lines import EventLine
from formateur.report.timeline.follow import Evening
from formateur.report.wording.drafts import Draft, compose_line, draft

MAX_CHANGES = 5
DAYS_OVERDUE = 90  # after which a date of the same name is the next one, and not a moved one
MAX_SENTENCES = 2  # of a line: the event, and what it did to the count or who got what


class ChangeLine(NamedTuple):
    """The news of an ``event``, or of several alike. If it ``is_late``, an issue has missed it."""

    event: RecordedEvent
    weight: Weight
    sentences: tuple[Sentence, ...]
    is_late: bool

    @property
    def is_essential(self) -> bool:
        """True if no other news may crowd it out: it is grave, or its author has chosen it."""
        entry = self.event.entry
        return self.weight >= Weight.GOVERNMENT or bool(entry.what.fate) or entry.is_own

    def to_line(self, today: date) -> DatedLine:
        """Return it as a line of a chronology."""
        when = format_short_day(self.event.day, today)
        if self.is_late:
            when += "\n" + phrase("briefing-late")
        return DatedLine(self.event.day, when, self.sentences)


def change_lines(new: Sequence[RecordedEvent], since: date) -> list[ChangeLine]:
    """Return the lines for the ``new`` events that are news, the oldest first."""
    news = sorted((event for event in new if not _is_diary_entry(event)), key=_evening_of)
    lines = []
    for _, group in groupby(news, _evening_of):
        events = {event.entry.key: event for event in group}
        for line in _event_lines(list(events.values())):
            event = events[line.entry.key]
            sentences = [with_unique_ids(item, event.period) for item in line.sentences]
            is_late = event.day < since  # an issue may go out before its day is over
            lines.append(ChangeLine(event, line.weight, tuple(sentences[:MAX_SENTENCES]), is_late))
    return lines


def weightiest(lines: Sequence[ChangeLine]) -> list[ChangeLine]:
    """Return the `MAX_CHANGES` weightiest ``lines`` and all that are essential, in their order."""
    ranked = sorted(lines, key=lambda line: line.weight)
    return [line for line in lines if line.is_essential or line in ranked[-MAX_CHANGES:]]


def main_change(lines: Sequence[ChangeLine]) -> ChangeLine | None:
    """Return the weightiest of some ``lines``; of elections, falls and formations, the last."""
    return max(reversed(lines), key=lambda line: min(line.weight, Weight.ELECTION), default=None)


def correction_line(correction: Correction, today: date) -> DatedLine:
    """Quote what an earlier issue had, and say what is on record now."""
    before, now = correction
    quoted = (before.told or before.text).removesuffix(".")
    if now is None:
        withdrawn = say_note("briefing-withdrawn", text=quoted)
        return DatedLine(before.day, format_short_day(before.day, today), (withdrawn,))
    sentence = restate(now)
    old_day = format_short_day(before.day, today) if before.day != now.day else None
    is_same = before.text == now.text
    if not is_same and quoted == without_mark(sentence).text.removesuffix("."):
        sentence, quoted = _in_full(now), before.text.removesuffix(".")  # they differ only so
    note = say_note("briefing-corrected", text=quoted, date=old_day, is_same=is_same)
    return DatedLine(now.day, format_short_day(now.day, today), (sentence, note))


def restate(event: RecordedEvent) -> Sentence:
    """Return an ``event`` as one sentence, whether or not it is news."""
    for line in _event_lines([event]):
        return with_unique_ids(line.sentences[0], event.period)
    return _in_full(event)


def _in_full(event: RecordedEvent) -> Sentence:
    message = draft("news-recorded", event.entry, text=event.text.removesuffix("."), date=None)
    return with_unique_ids(_compose(message, event), event.period)


def _evening_of(event: RecordedEvent) -> tuple[date, date]:
    return event.day, event.period.begins


def _event_lines(events: Sequence[RecordedEvent]) -> Iterator[EventLine]:
    """Yield the lines for some ``events`` of one evening."""
    first, by_key = events[0], {event.entry.key: event for event in events}
    evening = Evening(first.period, first.day, tuple(event.entry for event in events))
    for line in evening.lines:
        if isinstance(line.entry.what, CompleteRecord):
            kinds = line.entry.what.did_not_happen
            matters = join(phrase("briefing-matter", kind=kind) for kind in kinds)
            message = draft("briefing-denied", line.entry, matters=matters)
            sentence = _compose(message, by_key[line.entry.key])
            yield replace(line, weight=Weight.MANDATE, sentences=(sentence,))
        elif line.is_on_timeline:
            yield line


def _compose(message: Draft, event: RecordedEvent) -> Sentence:
    return compose_line(Evening(event.period, event.day, (event.entry,)).situation, message)


def _is_diary_entry(event: RecordedEvent) -> bool:
    """True if an author only notes a date to come, which may have been set long ago.

    It is news if it calls a general election, or moves a date that was on record.
    """
    entry, what = event.entry, event.entry.what
    if not (entry.is_own and isinstance(what, Scheduled) and what.is_diary_date):
        return False
    for other in event.period.polity.log:
        if isinstance(other.what, Scheduled) and other.key != entry.key and other.day <= entry.day:
            is_same = (other.what.what, other.what.title) == (what.what, what.title)
            if is_same and (entry.day - other.what.due.last_day).days < DAYS_OVERDUE:
                return False
    return True
