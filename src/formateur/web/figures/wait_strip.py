"""A wait on one axis, with lanes for mandates, talks, votes, deadlines, envoys and disputes.

Places and widths are shares of the axis, and heights shares of the chamber. Whatever must not
overlap is laid out twice, for a desk's screen and for a phone.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property
from typing import NamedTuple

from formateur.analysis.wait_course import mandate_spans, missed_deadlines
from formateur.constitution.step_text import is_deputy_step
from formateur.formatting import capitalize
from formateur.record.model.event import Entry
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import format_day, format_short_day, phrase
from formateur.report.document.sections import Row, Sentence, evidence_in
from formateur.report.events.patron_events import describe_visit
from formateur.report.parts.upcoming import deadline_task
from formateur.report.polity.story import ShownWait, Story
from formateur.report.wording.drafts import compose_line
from formateur.report.wording.fact_evidence import event_evidence, rule_evidence
from formateur.report.wording.naming import Names, color_of
from formateur.web.figures.colors import NEUTRAL, ThemeColor, assign_colors

MIN_DAYS = 14
WIDE_MONTHS, NARROW_MONTHS = 19, 7  # the most that the axis names
MAX_NAMED = 9  # of those in talks
EDGE = 0.02  # within which a month's name would stick out
# In pixels: the least width of the axis on a desk's screen and on a phone, a letter, and a pin.
WIDE, NARROW, LETTER, PIN = 790, 330, 6.4, 21
PALE = ThemeColor("#d8d9d6", "#565a62")  # of the parties that are not named
MAX_PINS = 2 * NARROW // PIN  # a phone has two rows of them


class Pin(NamedTuple):
    """The ``number`` of a line of the story, whose day is at ``place``.

    Crowded pins make room for each other, and stand at ``wide`` or ``narrow``.
    """

    number: int
    place: float
    wide: float
    narrow: float


class LaneSpan(NamedTuple):
    """Something that lasted from ``since``; ``until`` is None if it still does."""

    label: str
    since: date
    until: date | None
    evidence: Evidence


class SpanBar(NamedTuple):
    """A ``span`` from ``place``, for a ``width``, in a row where its label has room."""

    span: LaneSpan
    place: float
    width: float
    wide_row: int
    narrow_row: int


class TalksParty(NamedTuple):
    """A party in the key of the talks."""

    name: str
    color: ThemeColor


class TalksColumn(NamedTuple):
    """A spell of talks; its ``pieces`` have the seats of each party, from the bottom."""

    since: date
    until: date
    text: str
    pieces: Sequence[tuple[TalksParty, int]]


class VisitMark(NamedTuple):
    """An envoy's visit, as a sentence; it ``is_reported`` unless it is certain."""

    day: date
    sentence: Sentence
    envoy: str
    is_reported: bool


class MonthTick(NamedTuple):
    """The first ``day`` of a month on the axis; a phone has room for only some."""

    day: date
    place: float
    is_on_phone: bool


@dataclass(frozen=True, eq=False)
class WaitStrip:
    """The ``wait`` of a ``story``, as lanes."""

    story: Story = field(repr=False)
    wait: ShownWait
    ballots: Sequence[Row]  # the page's table, the latest first
    page_colors: Mapping[str, ThemeColor]

    @property
    def situation(self) -> Situation:
        """The day shown."""
        return self.story.situation

    def place_of(self, day: date) -> float:
        """Return where a day is; one outside the wait is at the nearer end."""
        share = (day - self.wait.start) / (self.wait.end - self.wait.start)
        return round(min(max(share, 0), 1), 3)

    def width_of(self, since: date, until: date | None) -> float:
        """Return the width of some days; without ``until`` they reach the end."""
        return round(self.place_of(until or self.wait.end) - self.place_of(since), 3)

    def _is_within(self, day: date) -> bool:
        return self.wait.start <= day <= self.wait.end

    @cached_property
    def pins(self) -> dict[date, Pin]:
        """A pin for each line in view, by its day; none if they are too many."""
        lines = [line for chapter in self.story.chapters for line in chapter.in_view]
        days = [line.day for line in lines if self._is_within(line.day)]
        if len(days) > MAX_PINS:
            return {}
        places = [self.place_of(day) for day in days]
        wide, narrow = _spread(places, PIN / WIDE), _spread(places, PIN / NARROW)
        pins = {}
        for index, day in enumerate(days):
            pins[day] = Pin(index + 1, places[index], wide[index], narrow[index])
        return pins

    @property
    def are_pins_crowded(self) -> bool:
        """True if the pins need two rows on a phone."""
        return (len(self.pins) - 1) * PIN > NARROW

    # --- what lasted ------------------------------------------------------------------------------

    @cached_property
    def mandates(self) -> list[SpanBar]:
        """Who had the task of forming or exploring a government."""
        situation, names, spans = self.situation, Names(self.situation), []
        for mandate in mandate_spans(self.story.days):
            if self.wait.is_over and mandate.entry.day >= self.wait.end:
                continue  # the appointment itself
            person = names.known_person(mandate.holder)
            name = person.short if person else capitalize(situation.name(mandate.holder))
            spans.append(self._span_of(mandate.entry, name, mandate.until))
        return self._lay_out(spans)

    @cached_property
    def deadlines(self) -> list[SpanBar]:
        """The days past each deadline."""
        situation, spans = self.situation, []
        for late in missed_deadlines(self.story.days):
            deadline = late.deadline
            label = phrase(
                "page-overdue",
                task=capitalize(deadline_task(deadline.id, situation.procedure)),
                days=((late.until or situation.day) - deadline.due).days,
                due=format_short_day(deadline.due),
            )
            evidence = rule_evidence(situation, cite=deadline.cite)
            spans.append(LaneSpan(label, deadline.due, late.until, evidence))
        return self._lay_out(spans)

    @cached_property
    def disputes(self) -> list[SpanBar]:
        """The disputes, without side issues."""
        spans = []
        for item in self.situation.disputes:
            if not item.dispute.secondary:
                spans.append(self._span_of(item.entry, capitalize(item.dispute.about), item.until))
        return self._lay_out(spans)

    def _span_of(self, entry: Entry, label: str, until: date | None) -> LaneSpan:
        is_unchecked = entry.event.is_unchecked
        label = phrase("page-span", label=label, is_own=entry.is_own, is_unchecked=is_unchecked)
        return LaneSpan(label, entry.day, until, event_evidence(self.situation, entry))

    def _lay_out(self, spans: Sequence[LaneSpan]) -> list[SpanBar]:
        """Return those of ``spans`` that touch the wait, each in the first row that is free."""
        wide, narrow, bars = list[float](), list[float](), []
        for span in spans:
            if span.since > self.wait.end or (span.until and span.until <= self.wait.start):
                continue
            place, width = self.place_of(span.since), self.width_of(span.since, span.until)
            pixels = LETTER * (len(span.label) + 1)
            wide_row = _take_row(wide, place, width, pixels / WIDE)
            narrow_row = _take_row(narrow, place, width, pixels / NARROW)
            bars.append(SpanBar(span, place, width, wide_row, narrow_row))
        return bars

    # --- talks ------------------------------------------------------------------------------------

    @cached_property
    def parties(self) -> dict[str, TalksParty]:
        """The largest parties that were in talks, by id, the largest first."""
        most = Counter[str]()
        last_seen: dict[str, Situation] = {}  # a party may be gone since
        for spell in self.story.talks:
            most |= Counter(spell.seats)
            last_seen |= dict.fromkeys(spell.seats, spell.situation)
        parties = {}
        for actor, _ in most.most_common(MAX_NAMED):
            then = last_seen[actor]
            parties[actor] = TalksParty(Names(then).label(actor), self._color_of(actor, then))
        return parties

    def _color_of(self, actor: str, situation: Situation) -> ThemeColor:
        if actor in self.page_colors:
            return self.page_colors[actor]
        own = color_of(situation.parties[actor])
        return assign_colors([own])[0] if own else NEUTRAL

    @cached_property
    def talks(self) -> list[TalksColumn]:
        """The seats in talks, spell by spell."""
        columns = []
        for spell in self.story.talks:
            seats = Counter(spell.seats)
            pieces = [(party, seats[key]) for key, party in self.parties.items() if key in seats]
            if rest := seats.total() - sum(number for _, number in pieces):
                pieces.append((TalksParty(phrase("page-key-others"), PALE), rest))
            text = ", ".join(f"{party.name} {number}" for party, number in pieces)
            if spell.entry.is_own:
                text += "‡"
            columns.append(TalksColumn(spell.situation.day, spell.until, text, pieces))
        return columns

    @property
    def key(self) -> list[TalksParty]:
        """The `parties`, and the smaller ones as one if there are any."""
        pieces = [party for column in self.talks for party, _ in column.pieces]
        return list(dict.fromkeys([*self.parties.values(), *pieces]))

    @property
    def are_talks_own(self) -> bool:
        """True if some of the talks are a user's events."""
        return any(spell.entry.is_own for spell in self.story.talks)

    @cached_property
    def most_seats(self) -> int:
        """The seats at the top of the lane of talks."""
        totals = [sum(spell.seats.values()) for spell in self.story.talks]
        return max([*totals, *(spell.seats for spell in self.story.thresholds)])

    @property
    def thresholds(self) -> list[str]:
        """What the line across the talks stands for, and from when."""
        described = []
        for index, spell in enumerate(self.story.thresholds):
            since = format_day(spell.since, self.situation.day) if index else None
            label, counts = spell.threshold.label, spell.threshold.counts
            described.append(phrase("page-line-of-law", since=since, label=label, counts=counts))
        return described

    # --- what happened on a day -------------------------------------------------------------------

    @cached_property
    def votes(self) -> list[list[Row]]:
        """For each day with votes, the last row of ``ballots`` with each outcome, in order."""
        by_day: dict[date, dict[str, Row]] = {}
        for vote, row in zip(self.situation.votes, reversed(self.ballots), strict=True):
            if vote.ballot and is_deputy_step(vote.ballot.step, self.situation.procedure):
                continue
            if self._is_within(vote.day):
                by_day.setdefault(vote.day, {})[vote.outcome] = row
        return [list(rows.values()) for rows in by_day.values()]

    @property
    def outcomes(self) -> list[str]:
        """The outcomes of the `votes`, each once."""
        return list(dict.fromkeys(row["outcome"] for rows in self.votes for row in rows))

    @cached_property
    def visits(self) -> dict[str, list[VisitMark]]:
        """The visits by the title of their lane; each patron has one, the busiest first."""
        situation, by_patron = self.situation, dict[str, list[VisitMark]]()
        for entry in situation.valid_entries:
            if self._is_within(entry.day) and (visit := describe_visit(entry, situation)):
                told = visit.arguments
                sentence = compose_line(situation, visit)
                mark = VisitMark(entry.day, sentence, str(told["envoy"]), bool(told["is_reported"]))
                by_patron.setdefault(str(told["patron"]), []).append(mark)
        lanes = {}
        for patron, marks in sorted(by_patron.items(), key=lambda pair: -len(pair[1])):
            is_one_envoy = all(mark.envoy == marks[0].envoy for mark in marks)
            who = marks[0].envoy if is_one_envoy else None
            lanes[capitalize(phrase("page-envoys", who=who, patron=patron))] = marks
        return lanes

    @property
    def months(self) -> list[MonthTick]:
        """The first days of some months."""
        first, last = (12 * day.year + day.month - 1 for day in (self.wait.start, self.wait.end))
        wide = next((n for n in (1, 3, 6) if last - first < n * WIDE_MONTHS), 12)
        narrow = next((n for n in (1, 3, 6) if last - first < n * NARROW_MONTHS), 12)
        ticks = []
        for month in range(first + 1, last + 1):
            day = date(month // 12, month % 12 + 1, 1)
            if month % wide == 0 and EDGE < self.place_of(day) < 1 - EDGE:
                ticks.append(MonthTick(day, self.place_of(day), is_on_phone=month % narrow == 0))
        return ticks

    @property
    def sources(self) -> Evidence:
        """The evidence for all that it shows, each item with its best source."""
        talks = [spell.entry for spell in self.story.talks]
        evidence = event_evidence(self.situation, *talks)
        for bar in (*self.mandates, *self.deadlines, *self.disputes):
            evidence += bar.span.evidence
        sentences = [row["result"] for rows in self.votes for row in rows]
        sentences += [mark.sentence for marks in self.visits.values() for mark in marks]
        evidence += evidence_in(*sentences)
        return tuple(replace(item, sources=item.sources[:1]) for item in evidence)


def _spread(places: Sequence[float], gap: float) -> list[float]:
    """Move ascending ``places`` apart until they have a ``gap``, or as far as the axis allows.

    >>> _spread([0, 0.01, 0.98, 1], 0.1)
    [0, 0.1, 0.9, 1]
    """
    gap = min(gap, 1 / max(len(places) - 1, 1))
    spread = list(places)
    for index in range(1, len(spread)):
        spread[index] = max(spread[index], spread[index - 1] + gap)
    limit: float = 1
    for index in reversed(range(len(spread))):
        spread[index] = min(spread[index], limit)
        limit = spread[index] - gap
    return [round(place, 3) for place in spread]


def _take_row(ends: list[float], place: float, width: float, label_width: float) -> int:
    """Return the first row, from 1, with room for a bar and its label; ``ends`` notes it taken."""
    left = min(place, 1 - label_width)  # a label gives way to the right edge
    right = max(place + width, left + label_width)
    for row, end in enumerate(ends):
        if end <= left:
            ends[row] = right
            return row + 1
    ends.append(right)
    return len(ends)


def wait_strip(
    story: Story, ballots: Sequence[Row], page_colors: Mapping[str, ThemeColor]
) -> WaitStrip | None:
    """Return the strip of the wait in a ``story``; None if that is short, or would show nothing.

    Examples
    --------
    >>> import formateur as fm
    >>> strip = wait_strip(Story(fm.load("Netherlands").on("2017-07-01")), [], {})
    >>> [bar.span.label for bar in strip.mandates], strip.thresholds[0][:22]
    (['Schippers', 'Tjeenk Willink', 'Zalm'], '76 against would block')
    """
    wait = story.wait
    if wait is None or (wait.end - wait.start).days < MIN_DAYS:
        return None
    strip = WaitStrip(story, wait, ballots, page_colors)
    lanes = (strip.mandates, strip.talks, strip.votes[1:], strip.visits, strip.disputes)
    return strip if any(lanes) else None
