"""What a briefing says of one country, whatever its author adds.

It is finished text and plain data, so that a server can work out each country apart, and again only
when that country's record changes.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple, cast

from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.briefing.change_lines import (
    ChangeLine,
    as_headline,
    change_lines,
    correction_line,
    main_change,
    restate,
    weightiest,
)
from formateur.report.briefing.since_last_issue import RecordChanges, find_changes
from formateur.report.briefing.standing_cells import Standing, find_standing
from formateur.report.document.messages import (
    as_heading,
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
    Section,
    Sentence,
    Tag,
    evidence_in,
    is_told,
    revise,
    told_in,
)
from formateur.report.events.items import Weight
from formateur.report.lead.outlook import Outlook
from formateur.report.listings.stale import passed_dates
from formateur.report.parts.legal_limits import describe_limits, limit_lines
from formateur.report.parts.upcoming import UpcomingDate, upcoming_dates
from formateur.report.timeline.chronology import with_unique_ids
from formateur.report.wording.assemble import is_empty, mark_if_own
from formateur.report.wording.drafts import compose_line, draft, following
from formateur.report.wording.naming import Names
from formateur.report.wording.what_to_check import list_doubts, without_spare_marks
from formateur.storage.briefings import KnownRecord
from formateur.storage.inbox import complete_until, read_inbox

CALENDAR = timedelta(days=365)  # how far ahead dates are kept


class DiaryLine(NamedTuple):
    """A date to come; one that ``is_new`` was entered since the last issue."""

    line: DatedLine
    is_new: bool = False


@dataclass(frozen=True)
class CountryPart:
    """A country in a briefing on the days after ``since``.

    Attributes
    ----------
    known_to
        The day up to which somebody has checked its record. An event alone does not move that.
    as_of
        The day of which its lead speaks: the last with an event or a check.
    points
        Its sentences on the first page; empty unless it is in focus.
    lead, body
        The state of play, and the sections after it: the bar, the changes and the legal limits.
        Out of focus it has one sentence and no sections.
    news, weight, more_news
        The weightiest change, its weight (-1 without any), and the number of the others.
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
    as_of: date
    standing: Standing
    points: tuple[Sentence, ...]
    lead: Lead
    body: tuple[Section, ...]
    news: DatedLine | None
    weight: int
    more_news: int
    has_corrections: bool
    unanswered: DatedLine | None
    dates: tuple[DiaryLine, ...]
    limits: tuple[DatedLine, ...]
    doubts: str
    record: KnownRecord
    has_disputed_events: bool

    @property
    def is_in_focus(self) -> bool:
        """True if it has a section of its own."""
        return bool(self.points)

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
    lines = change_lines(changes.new, since)
    listed = frozenset(line.event.entry.key for line in lines if line.is_essential)
    outlook = Outlook(situation, tells_news=False, listed=listed)
    upcoming = upcoming_dates(situation)
    ahead = [due for due in upcoming if day <= due.day <= day + CALENDAR]
    near = next((due for due in ahead if due.day <= day + (day - since)), None)
    unanswered = _first_unanswered(situation, upcoming, day)
    is_in_focus = any((lines, changes.corrections, unanswered, near, situation.awaits_government))

    headline, *others = outlook.lead
    if is_in_focus and unanswered and all(item.tag is not Tag.UNREPORTED for item in others):
        others += unanswered.sentences
    if any(entry.event.kind != "complete" and not entry.is_note for entry in polity.added):
        headline = mark_if_own(headline, situation)  # a check alone adds no fact
    opening: list[Section] = [Lead((headline,))]
    if is_in_focus:
        opening = [Lead((headline, *others)), *outlook.standing_counts[:1]]
    first, *bars = _as_own(without_spare_marks(opening), situation)
    lead = cast("Lead", first)
    body = [*bars, *_changes(lines, changes, lead, day)]
    limits = _as_own(describe_limits(situation, day), situation)
    body.append(Passage("limits", phrase("briefing-limits"), limits))
    dates = _diary(ahead, changes if known else None, day)
    main = main_change(lines)
    points = _points(lead, situation, main, near) if is_in_focus else ()
    printed = [lead, *body, *(item.line for item in dates)]
    return CountryPart(
        polity.id,
        as_heading(polity.name),
        polity.name,
        since,
        min(complete_until(polity), day),
        situation.day,
        find_standing(outlook),
        points,
        lead,
        tuple(section for section in body if not is_empty(section)),
        main and main.to_line(day),
        main.weight if main else -1,
        max(len(lines) - 1, 0),
        bool(changes.corrections),
        unanswered,
        dates,
        _as_own(tuple(limit_lines(situation, day)), situation),
        list_doubts(printed, situation),
        _known_record(changes, lines, printed),
        any(event.status.needs_review for event in polity.merged),
    )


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


def _points(
    lead: Lead, situation: Situation, main: ChangeLine | None, near: UpcomingDate | None
) -> tuple[Sentence, ...]:
    """Return the state of play and what is unanswered, or only the date that puts it in focus.

    If a government has come or gone by the ``main`` news, that comes first.
    """
    headline = lead.sentences[0]
    unreported = tuple(item for item in lead.sentences[1:] if item.tag is Tag.UNREPORTED)[:1]
    if main and main.weight >= Weight.FALL and not is_told(main.sentences[0], told_in(headline)):
        news, head = as_headline(main), Names(situation).head
        if head and head in news.text:
            headline = following(headline, [draft("", who=head)])
        return (news, headline, *unreported)
    if main or situation.awaits_government or situation.state.dissolution:
        return (headline, *unreported)
    if near and not unreported:
        return (_as_own(compose_line(situation, near.draft), situation),)
    return unreported or (headline,)


def _changes(
    lines: Sequence[ChangeLine], changes: RecordChanges, lead: Lead, today: date
) -> Iterator[Section]:
    """Yield the weightiest news, but no lesser item that the ``lead`` tells; then corrections."""
    told, untold = told_in(lead), []
    for line in lines:
        if line.is_essential or line.is_late or not is_told(line.sentences[0], told):
            untold.append(line)
    shown = [line.to_line(today) for line in weightiest(untold)]
    yield Chronology("changes", phrase("briefing-changes"), tuple(shown))
    if len(shown) < len(untold):
        yield Passage("more", "", (say_note("briefing-more", number=len(untold) - len(shown)),))
    corrected = [correction_line(item, today) for item in changes.corrections]
    yield Chronology("corrections", phrase("briefing-corrections"), tuple(corrected))


def _diary(
    ahead: Sequence[UpcomingDate], changes: RecordChanges | None, today: date
) -> tuple[DiaryLine, ...]:
    """Return the dates ``ahead``; those that rest on the ``changes`` are new."""
    new = {event.entry.key for event in changes.new} if changes else set()
    lines = []
    for due in ahead:
        is_new = any(entry.key in new for entry in due.draft.entries)
        lines.append(DiaryLine(_due_line(due, today), is_new))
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
