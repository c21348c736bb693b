"""What a briefing says of one country, whatever its author adds.

It is finished text and plain data, so that a server can work out each country apart, and again only
when that country's record changes.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import NamedTuple, cast

from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.briefing.change_lines import (
    ChangeLine,
    change_lines,
    correction_line,
    main_change,
    restate,
    weightiest,
)
from formateur.report.briefing.key_points import news_point, quiet_point
from formateur.report.briefing.since_last_issue import RecordChanges, find_changes
from formateur.report.briefing.standing_cells import Standing, find_standing
from formateur.report.document.messages import (
    as_heading,
    format_day,
    format_due,
    format_short_day,
    phrase,
    say_note,
    without_mark,
)
from formateur.report.document.sections import (
    Chronology,
    DatedLine,
    Lead,
    PartySeats,
    Passage,
    SeatCount,
    Section,
    Sentence,
    Tag,
    evidence_in,
    is_told,
    revise,
    told_in,
)
from formateur.report.lead.outlook import Outlook
from formateur.report.listings.stale import passed_dates
from formateur.report.parts.legal_limits import describe_limits, limit_lines
from formateur.report.parts.upcoming import UpcomingDate, upcoming_dates
from formateur.report.timeline.chronology import with_unique_ids
from formateur.report.wording.assemble import is_empty, mark_if_own
from formateur.report.wording.drafts import compose_line
from formateur.report.wording.what_to_check import list_doubts, without_spare_marks
from formateur.storage.briefings import KnownRecord
from formateur.storage.inbox import complete_until, read_inbox

# How far ahead a country's next date may be, and how far the calendar goes.
CALENDAR, PRINTED = timedelta(days=365), timedelta(days=180)


class DiaryLine(NamedTuple):
    """A date to come; one that ``is_new`` was entered since the last issue."""

    day: date
    line: DatedLine
    is_new: bool = False


@dataclass(frozen=True)
class CountryPart:
    """A country in a briefing on the days after ``since``.

    Attributes
    ----------
    known_to
        The day up to which somebody has checked its record. An event alone does not move that.
    point
        Its sentences on the first page; None unless it is in focus.
    lead, body
        The state of play, and the sections after it: the bar, the changes and the legal limits.
        Out of focus it has one sentence and no sections.
    news, weight, more_news
        The weightiest change, its weight (-1 without any), and the number of the others.
    correction
        The last correction, for the first page.
    unanswered
        The first date that has passed without an outcome; its ``when`` also says what was due.
    dates, limits
        What is on record for the year ahead, and what the law allows at the most.
    record
        What this issue knows, which is kept if it is sent.
    has_disputed_events
        True if one of the user's events does not count as it is written.
    """

    id: str
    name: str
    name_in_sentence: str
    since: date
    known_to: date
    standing: Standing
    point: DatedLine | None
    lead: Lead
    body: tuple[Section, ...]
    news: DatedLine | None
    weight: int
    more_news: int
    correction: Sentence | None
    unanswered: DatedLine | None
    dates: tuple[DiaryLine, ...]
    limits: tuple[DatedLine, ...]
    doubts: str
    record: KnownRecord
    has_disputed_events: bool

    @property
    def is_in_focus(self) -> bool:
        """True if it has a section of its own."""
        return self.point is not None

    @property
    def is_unchecked(self) -> bool:
        """True if nobody has checked any day of the period."""
        return self.known_to <= self.since


def country_part(polity: Polity, since: date, day: date, known: KnownRecord | None) -> CountryPart:
    """Work out a country's part of the issue of a ``day``; the last one had ``known`` so much.

    Examples
    --------
    >>> import formateur as fm
    >>> part = country_part(fm.load("Germany"), date(2025, 5, 1), date(2025, 5, 7), None)
    >>> part.standing.leader, part.news.when
    ('Friedrich Merz', '6 May')
    """
    situation, changes = polity.on(day), find_changes(polity, since, day, known)
    lines, known_to = change_lines(changes.new, since), complete_until(polity, day)
    corrections = [correction_line(item, day) for item in changes.corrections]
    listed = frozenset(line.event.entry.key for line in lines if line.is_essential)
    outlook = Outlook(situation, tells_news=False, listed=listed)
    upcoming = upcoming_dates(situation)
    ahead = [due for due in upcoming if day <= due.day <= day + CALENDAR]
    near = next((due for due in ahead if due.day <= day + (day - since)), None)
    unanswered = _first_unanswered(situation, upcoming, day)
    is_in_focus = any((lines, corrections, unanswered, near, situation.awaits_government))

    lead, bars = _opening(outlook, unanswered, is_in_focus=is_in_focus)
    limits = _as_own(describe_limits(situation, day), situation)
    body = [
        *bars,
        *_changes(lines, lead, day),
        Chronology("corrections", phrase("briefing-corrections"), tuple(corrections)),
        Passage("limits", phrase("briefing-limits"), limits),
    ]
    main, point = main_change(lines), None
    if main:
        point = news_point(main, lead, situation, day)
    elif is_in_focus:
        aside = _as_own(compose_line(situation, near.draft), situation) if near else None
        is_old = situation.day < day and (known_to <= since or unanswered)
        as_of = format_day(situation.day, day) if is_old else None
        point = quiet_point(lead, situation, _in_brief(corrections) or aside, as_of)
    dates = _diary(ahead, changes if known else None, day)
    shown = [item.line for item in dates if item is dates[0] or item.day <= day + PRINTED]
    printed = [lead, *body, *shown]
    return CountryPart(
        id=polity.id,
        name=as_heading(polity.name),
        name_in_sentence=polity.name,
        since=since,
        known_to=known_to,
        standing=find_standing(outlook),
        point=point,
        lead=lead,
        body=tuple(section for section in body if not is_empty(section)),
        news=main and main.to_line(day),
        weight=main.weight if main else -1,
        more_news=max(len(lines) - 1, 0),
        correction=_in_brief(corrections),
        unanswered=unanswered,
        dates=dates,
        limits=_as_own(tuple(limit_lines(situation, day)), situation),
        doubts=list_doubts(printed, situation),
        record=_known_record(changes, lines, printed),
        has_disputed_events=any(event.status.needs_review for event in polity.merged),
    )


def _opening(
    outlook: Outlook, unanswered: DatedLine | None, *, is_in_focus: bool
) -> tuple[Lead, list[Section]]:
    """Return the lead and the bar; out of focus, only the lead's first sentence."""
    situation, (headline, *others) = outlook.situation, outlook.lead
    if unanswered and all(item.tag is not Tag.UNREPORTED for item in others):
        others += unanswered.sentences
    added = situation.polity.added
    if any(entry.event.kind != "complete" and not entry.is_note for entry in added):
        headline = mark_if_own(headline, situation)  # a check alone adds no fact
    opening: list[Section] = [Lead((headline,))]
    if is_in_focus:
        opening = [Lead((headline, *others)), *_bar_of(outlook)]
    lead, *bars = _as_own(without_spare_marks(opening), situation)
    return cast("Lead", lead), bars


def _in_brief(corrections: Sequence[DatedLine]) -> Sentence | None:
    """Return the last of some ``corrections`` as one sentence that says what it is."""
    if not corrections:
        return None
    first = corrections[-1].sentences[0]
    return replace(first, text=phrase("briefing-correction", text=first.text))


def _as_own[Parts](parts: Parts, situation: Situation) -> Parts:
    """Return some ``parts`` with source ids that no other country has, and no editor's name."""

    def change(part: object) -> object:
        if isinstance(part, Sentence) and part.tag in (Tag.ASSUMED_MARK, Tag.COMMAND):
            return None
        if isinstance(part, Sentence):
            return with_unique_ids(part, situation.period)
        return with_unique_ids(part, situation.period) if isinstance(part, PartySeats) else part

    revised: Parts = revise(parts, change)
    return revised


def _due_line(due: UpcomingDate, today: date) -> DatedLine:
    when = format_due(due.day, due.precision, today, is_short=True)
    return DatedLine(due.day, when, (_as_own(due.sentence, due.situation),))


def _first_unanswered(
    situation: Situation, upcoming: Sequence[UpcomingDate], today: date
) -> DatedLine | None:
    """Return the first date that has passed with no outcome, unless the desk does not follow it."""
    dismissed = read_inbox(situation.polity.id).dismissed
    for passed in passed_dates(situation, today):
        if passed.matter.is_optional and passed.id in dismissed:
            continue
        due = next((due for due in upcoming if due.day == passed.day), None)
        if due:
            when, words = format_due(due.day, due.precision, today), without_mark(due.sentence)
            text = phrase("briefing-was-due", date=when, text=words.text.removesuffix("."))
        elif passed.kind == "deadline":  # the law's own day, which nobody was waiting for
            continue
        else:
            text = passed.matter.describe(situation)
        note = say_note("briefing-unanswered", text=text).tagged(Tag.UNREPORTED)
        title = getattr(passed.matter.what, "title", None)
        when = f"{title or passed.kind}, {format_short_day(passed.day, today)}"
        return DatedLine(passed.day, when, (note,))
    return None


def _bar_of(outlook: Outlook) -> list[SeatCount]:
    """Return the first count; without a line for votes against, if it does not say against what."""
    bars = list(outlook.standing_counts[:1])
    if bars and bars[0].is_plain and bars[0].threshold and bars[0].threshold.counts == "against":
        return [replace(bars[0], threshold=None)]
    return bars


def _changes(lines: Sequence[ChangeLine], lead: Lead, today: date) -> Iterator[Section]:
    """Yield the weightiest news, but no lesser item that the ``lead`` tells."""
    told, untold = told_in(lead), []
    for line in lines:
        if line.is_essential or line.is_late or not is_told(line.sentences[0], told):
            untold.append(line)
    shown = [line.to_line(today) for line in weightiest(untold)]
    yield Chronology("changes", phrase("briefing-changes"), tuple(shown))
    if len(shown) < len(untold):
        yield Passage("more", "", (say_note("briefing-more", number=len(untold) - len(shown)),))


def _diary(
    ahead: Sequence[UpcomingDate], changes: RecordChanges | None, today: date
) -> tuple[DiaryLine, ...]:
    """Return the dates ``ahead``; those that rest on the ``changes`` are new."""
    new = {event.entry.key for event in changes.new} if changes else set()
    lines = []
    for due in ahead:
        is_new = any(entry.key in new for entry in due.draft.entries)
        lines.append(DiaryLine(due.day, _due_line(due, today), is_new))
    return tuple(lines)


def _known_record(
    changes: RecordChanges, lines: Sequence[ChangeLine], printed: Sequence[object]
) -> KnownRecord:
    """Return all events of the ``changes``, with the words in which readers know them."""
    words = {line.event: line.sentences[0] for line in lines}
    words |= {item.now: restate(item.now) for item in changes.corrections if item.now}
    used = {(item.kind, item.date, item.text) for item in evidence_in(*printed)}
    events = []
    for event in changes.events:
        entry, told = event.entry, event.earlier.told if event.earlier else ""
        if (entry.event.kind, entry.day, event.text) in used or entry.is_own:
            told = without_mark(words[event]).text if event in words else told or event.text
        events.append(event.as_known(told))
    return KnownRecord(first_day=changes.first_day, events=tuple(events))
