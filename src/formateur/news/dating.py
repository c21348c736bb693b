"""Dating a report: by its dateline, or by the day whose events it shares most with.

A day's score is a weighted sum of the evidence for it. The weights are those of a conditional logit
over all days in question, fitted on reports without a dateline and rounded.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from functools import lru_cache
from itertools import chain, pairwise
from math import log, sqrt
from typing import Literal

from formateur.dates import DateMention, find_dates
from formateur.news.language import normalize
from formateur.news.quantities import find_quantities
from formateur.news.text import ArticleSentence, parse_text
from formateur.record.descriptions import describe_event
from formateur.record.events import Call, HeldBallot, LostSitting
from formateur.record.model.ranges import ONE_DAY
from formateur.record.model.schema import total_of
from formateur.record.period import Period
from formateur.voting.references import find_references

Certainty = Literal["certain", "likely", "unsure"]
MAX_SENTENCES, OPENING_SENTENCES, LEAD_SENTENCES = 40, 5, 2
DATELINE_CHARACTERS = 130  # from the start of the text
FAR_DAYS = 100
DATELINE_SCORE = 6.0
LIKELY_LEAD = 3.0  # over the second best day, in log odds
SMALL_COUNT = 12  # up to this, a number is in too many ballots to identify one
WEIGHTS = {
    "first_weekday_is_today": 2.1,
    "relative_date_fits": 1.3,
    "far_from_named_dates": -1.5,
    "sittings_ahead": 3.7,
    "counts_of_new_ballot": 1.6,
    "counts_of_any_ballot_so_far": 1.8,
    "party_seats": 1.3,
    "election_date": 1.0,
    "names_on_named_days": 2.1,
    "names_in_lead": 0.8,
    "words_in_lead": 1.4,
    "words_on_day_of_news": 0.8,
    "words_anywhere": 0.3,
}


def find_dateline(text: str, language: str) -> DateMention | None:
    """Return the date that says when a report was written, if it has one.

    >>> find_dateline("Wien, 6. Jänner 2025 - Kickl kommt.", "de").day
    (2025, 1, 6)
    >>> find_dateline("Seit dem 6. Mai 2025 regiert er.", "de") is None
    True
    """
    if language != "en":
        for quantity in find_quantities(text[: 2 * DATELINE_CHARACTERS], language):
            mention = quantity.date_mention
            ends_line = re.match(r" *(?:[-–—(|:\n]|,? \D{0,6}\d\d?[:.h]\d\d)", text[quantity.end :])
            if mention and mention.day and mention.day[0] and ends_line:
                return mention
    mentions = [mention for mention in find_dates(text) if mention.day]
    for is_dateline in (_follows_place, _stands_alone, _opens_with_year):
        if dateline := next((m for m in mentions if is_dateline(text, m)), None):
            return dateline
    return None


def _follows_place(text: str, mention: DateMention) -> bool:
    before = text[: mention.start].rpartition("\n")[2].strip(" ,-–—|(")
    return mention.start < DATELINE_CHARACTERS and before == before.upper()


def _stands_alone(text: str, mention: DateMention) -> bool:
    line = text[text.rfind("\n", 0, mention.start) + 1 :].partition("\n")[0].strip()
    is_short = len(line) < mention.end - mention.start + 60 and not re.search(r"[.!?]$", line)
    label = r"(?i)(?:good (?:morning|afternoon|evening)\b[^.]*|updated|published)\W*$"
    return is_short or bool(re.search(label, text[: mention.start]))


def _opens_with_year(text: str, mention: DateMention) -> bool:
    if mention.start >= DATELINE_CHARACTERS or not (mention.day and mention.day[0]):
        return False
    preposition = r"(?i)\b(?:since|after|of|by|until|seit dem|depuis|desde)(?: the)? $"
    return not re.search(preposition, text[: mention.start])


def find_year(text: str) -> int | None:
    """Return the year of a date at the top of a text, or one that opens its first sentence."""
    for mention in find_dates(text[: 2 * DATELINE_CHARACTERS]):
        if mention.day and mention.day[0] and mention.start < DATELINE_CHARACTERS:
            return mention.day[0]
    opening = re.match(r"[^.]*\n[^.]{0,20}\b((?:19|20)\d\d)\b", text)
    return int(opening[1]) if opening else None


class DayScorer:
    """How well each day of a period, up to ``last_day``, fits a report.

    ``scores`` has the days that come into question: only ``given_day`` if there is one, else those
    that the dateline can mean, else all shortly after an event or a date in the text.
    """

    def __init__(
        self, text: str, language: str, period: Period, given_day: date | None, last_day: date
    ) -> None:
        self.period, self._given_day, self._last_day = period, given_day, last_day
        self._text = parse_text(text, language, period)
        sentences = self._text.sentences[:MAX_SENTENCES]
        self._sentences = [(sentence, [*find_dates(sentence.text)]) for sentence in sentences]
        lead, opening = sentences[:LEAD_SENTENCES], sentences[:OPENING_SENTENCES]
        self._lead_ids = frozenset[str]().union(*(sentence.ids for sentence in lead))
        self._lead_stems = _stems_of(" ".join(sentence.text for sentence in lead))
        self._opening_stems = _stems_of(" ".join(sentence.text for sentence in opening))
        self._stems = _stems_of(text)
        self._mentions = [*find_dates(text)]
        self._dateline = find_dateline(text, language)
        self._record = _index_record(period)
        self._frequency = Counter(chain(*(d.ids | d.stems for d in self._record.values())))
        self._called_on = {
            entry.what.sitting: entry.day
            for entry in period.entries
            if isinstance(entry.what, Call)
        }
        self.scores = dict(self._score_days())

    def certainty(self, day: date, *, is_year_known: bool) -> Certainty:
        """Return how certain one of the scored days is."""
        if self._given_day:
            return "certain"
        if self._dateline and self._dateline.day:
            # "Aug 2" is of any year, unless the record has the report's news for that day.
            fits = self.count_news(day) or self.scores[day] >= DATELINE_SCORE + LIKELY_LEAD
            return "certain" if is_year_known or self._dateline.day[0] or fits else "unsure"
        runner_up = max((score for other, score in self.scores.items() if other != day), default=0)
        is_clear = self.scores[day] >= runner_up + LIKELY_LEAD
        return "likely" if is_clear else "unsure"

    def count_news(self, day: date) -> int:
        """Return how many names and numbers the report shares with that day and the one before."""
        days = [self._record[other] for other in (day, day - ONE_DAY) if other in self._record]
        return sum(len(self._text.ids & d.ids) + len(self._text.counts & d.counts) for d in days)

    def _score_days(self) -> Iterator[tuple[date, float]]:
        if self._given_day:
            if self._covers(self._given_day):
                yield self._given_day, DATELINE_SCORE
        elif self._dateline:
            for day in self._possible_days(self._dateline):
                yield day, DATELINE_SCORE + self._score(day)
        else:
            named = {day for mention in self._mentions for day in self._possible_days(mention)}
            days = {day + n * ONE_DAY for day in {*self._record, *named} for n in (0, 1, 2)}
            days |= {sitting - ONE_DAY for sitting in self._called_on}
            for day in filter(self._covers, days):
                yield day, self._score(day)

    def _covers(self, day: date) -> bool:
        return self.period.begins <= day <= self._last_day

    def _possible_days(self, mention: DateMention) -> Iterator[date]:
        """Yield the covered days that a date can mean; several if it has no year."""
        if mention.day is None:
            return
        given_year, month, day_of_month = mention.day
        for year in range(self.period.begins.year, self._last_day.year + 1):
            with suppress(ValueError):  # 29 February
                day = date(year, month, day_of_month)
                fits = given_year in (None, year) and mention.weekday in (None, day.weekday())
                if fits and self._covers(day):
                    yield day

    def _score(self, day: date) -> float:
        return sum(WEIGHTS[name] * amount for name, amount in self._list_evidence(day))

    def _list_evidence(self, day: date) -> Iterator[tuple[str, float]]:
        """Yield keys of ``WEIGHTS``, each with how much of it there is for a day."""
        today, yesterday = self._events_on(day), self._events_on(day - ONE_DAY)
        yield "names_in_lead", self._overlap(self._lead_ids, today.ids)
        yield "words_in_lead", self._overlap(self._lead_stems, today.stems)
        yield "words_anywhere", self._overlap(self._stems, today.stems)
        # The first weekday, "today" or "yesterday" says when the news happened.
        past_days = (
            m.resolve(day)
            for m in self._mentions
            if not (m.day or m.is_attributive) and m.offset <= 0
        )
        news = self._events_on(next(past_days, day))
        yield "words_on_day_of_news", self._overlap(self._opening_stems, news.stems)
        counts, file = self._text.counts, self.period.file
        so_far = set[int]().union(*(d.counts for other, d in self._record.items() if other <= day))
        yield "counts_of_new_ballot", min(3, len(counts & (today.counts | yesterday.counts)))
        yield "counts_of_any_ballot_so_far", min(4, len(counts & so_far))
        named = [file.parties[party] for party in file.parties.keys() & self._text.ids]
        seats = {total_of(party.seats) for party in named}
        yield "party_seats", min(3, sum(number > SMALL_COUNT for number in seats & counts))
        yield from self._list_evidence_of_dates(day)

    def _list_evidence_of_dates(self, day: date) -> Iterator[tuple[str, float]]:
        weekdays = (
            m.resolve(day) for m in self._mentions if m.weekday is not None and not m.is_attributive
        )
        yield "first_weekday_is_today", next(weekdays, None) == day
        for relative, absolute in pairwise(self._mentions):  # "tomorrow, 29 May"
            is_relative = relative.day is None and relative.weekday is None
            if is_relative and absolute.day and absolute.start - relative.end < 4:
                yield "relative_date_fits", relative.resolve(day) == absolute.resolve(day)
        election = self.period.file.election or self.period.begins
        dates = [
            m.resolve(day) for m in self._mentions if m.day and m.resolve(election) != election
        ]
        distances = [abs((other - day).days) for other in dates if other]
        yield "election_date", len(dates) < sum(bool(m.day) for m in self._mentions)
        yield "far_from_named_dates", min(distances, default=0) > FAR_DAYS
        ahead = set[date | None]()
        for sentence, mentions in self._sentences:
            ahead |= {m.resolve(day, ahead=True) for m in mentions if _is_future(m, sentence)}
            if named := [
                mention.resolve(day) for mention in mentions if not mention.is_attributive
            ]:
                past = [other for other in named if other and other <= day] or [day, day - ONE_DAY]
                overlaps = (self._overlap(sentence.ids, self._events_on(d).ids) for d in past)
                yield "names_on_named_days", max(overlaps)
        for sitting, called in self._called_on.items():
            yield "sittings_ahead", sitting in ahead and called <= day < sitting

    def _events_on(self, day: date | None) -> _Day:
        return self._record.get(day or date.min) or _Day()

    def _overlap(self, in_text: frozenset[str], in_events: set[str]) -> float:
        """Return the inverse document frequencies of what is shared, damped on eventful days."""
        days = len(self._record) + 1
        weight = sum(log(days / self._frequency[key]) for key in sorted(in_text & in_events))
        return weight / sqrt(len(in_events) + 4)


def _is_future(mention: DateMention, sentence: ArticleSentence) -> bool:
    """Return whether a day may be still to come: a date, "Monday's vote", "will vote on Monday"."""
    is_announced = re.search(r"\b(?:will|would|to|votes|meets) ", sentence.text[: mention.start])
    return bool(mention.day or mention.is_attributive or is_announced)


@dataclass
class _Day:
    """What the events of one day hold: ids, counts of ballots, and the stems of their words."""

    ids: set[str] = field(default_factory=set)
    counts: set[int] = field(default_factory=set)
    stems: set[str] = field(default_factory=set)


def _stems_of(text: str) -> frozenset[str]:
    return frozenset(word[:5] for word in re.findall(r"[^\W\d_]{4,}", normalize(text)))


@lru_cache(maxsize=16)
def _index_record(period: Period) -> Mapping[date, _Day]:
    days: defaultdict[date, _Day] = defaultdict(_Day)
    final = period.on(period.ends, known=date.max)
    for entry in period.entries:
        day, fields = days[entry.day], entry.what.model_dump_json(exclude_unset=True)
        day.ids |= {reference.name for reference in find_references(entry.what)}
        sources = [period.sources[key] for key in entry.event.sources]
        titles = [source.description or source.label for source in sources]
        day.stems |= _stems_of(
            " ".join([describe_event(entry, final), entry.event.note or "", fields, *titles])
        )
        if isinstance(entry.what, HeldBallot | LostSitting):
            numbers = map(int, re.findall(r'"(?:used|value)":(\d+)', fields))
            day.counts |= {number for number in numbers if number > SMALL_COUNT}
    return dict(days)
