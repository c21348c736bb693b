"""The table of figures: each number and date of a text beside the fact that it probably cites.

This compares values, not claims. If a report swaps the votes for and against, both numbers are
still found on record; only the meaning shown beside each reveals the mistake.

A value alone can match by chance, so each candidate fact needs *support*: points for being current,
for its owner being named nearby, and for other counts of the same ballot standing nearby.
"""

import re
from collections.abc import Container, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import StrEnum

from formateur.formatting import capitalize
from formateur.news.facts import (
    CELLS,
    RECENT,
    RecordedFigure,
    Relevance,
    list_facts,
    seats_together,
)
from formateur.news.language import normalize
from formateur.news.quantities import YEAR, Quantity, Unit
from formateur.news.text import ArticleSentence, ParsedText
from formateur.record.situation import Situation
from formateur.report.document.messages import format_day, phrase

SMALL_COUNT = 12  # a count up to this is on record for something in most formations
# The support that a fact needs in order to be shown, for an equal and for a near value.
EQUAL_SUPPORT, EQUAL_SUPPORT_IF_SMALL = 1, 3.5
NEAR_SUPPORT, NEAR_SUPPORT_IF_SMALL = 2, 5
NEAR_SHARE, NEAR_COUNT, NEAR_DAYS = 0.125, 3, 10
SMALL_ORDINAL = 5
VISIT_WORD = re.compile(r"arriv|visit|\bmet\b|\bmeet|landed|besuch|زيار|وصل")
RULE_WORD = re.compile(r"requir|need|must|quorum|majorit|mehrheit|mayoria")
# "First" and "second" are mostly about something else, so they need such a word beside them.
BALLOT_WORD = re.compile(
    r"round|ballot|vot|attempt|time|bid|try|session|sitting|wahlgang|anlauf|tour|scrutin|vuelta|"
    r"rond[ae]|volta|turno|stemm|omgang|glas|голос|тур|جول|جلس"
)
SNIPPET_CHARACTERS = 30  # on either side of a figure


class FigureStatus(StrEnum):
    """How a figure relates to the record. None of these says that the report is right or wrong."""

    SAME_VALUE = "same value"
    DIFFERS = "differs"
    NOT_ON_RECORD = "not on record"


@dataclass(frozen=True, slots=True)
class FigureComparison:
    """A figure of a text, and the fact with the same or a near value, if there is one."""

    quantity: Quantity
    sentence: ArticleSentence
    status: FigureStatus = FigureStatus.NOT_ON_RECORD
    fact: RecordedFigure | None = None

    @property
    def snippet(self) -> tuple[str, str, str]:
        """The words before the figure, the figure as written, and the words after it."""
        text, offset = self.sentence.text, self.sentence.start
        start, end = self.quantity.start - offset, self.quantity.end - offset
        before, after = text[:start], text[end:]
        if len(before) > SNIPPET_CHARACTERS:
            before = "… " + before[-SNIPPET_CHARACTERS:].split(" ", 1)[-1]
        if len(after) > SNIPPET_CHARACTERS:
            after = (after[:SNIPPET_CHARACTERS].rsplit(" ", 1)[0] or after[:1]) + " …"
        return before, text[start:end], after

    @property
    def description(self) -> str:
        """What the record has, for a reader."""
        if self.fact is None:
            return phrase("reading-not-on-record")
        value, meaning = self.fact.value, self.fact.meaning
        shown = format_day(value) if isinstance(value, date) else str(value)
        status = "same" if _is_explicit(self.quantity) else "weekday"
        if self.status is FigureStatus.DIFFERS:
            status = "differs"
        return capitalize(phrase("reading-comparison", status=status, value=shown, meaning=meaning))


def compare_figures(
    text: ParsedText, situation: Situation, day: date, *, suggest_near: bool = True
) -> list[FigureComparison]:
    """Set every number and date of a text beside the record, in the order of the text.

    Parameters
    ----------
    situation, day
        How things stood, and the day on which the text was written.
    suggest_near
        False if the text may report something that the record lacks yet: its new counts would
        look like mistakes in the old ones.

    Examples
    --------
    >>> import formateur as fm
    >>> from formateur.news.text import parse_text
    >>> iraq, monday = fm.load("Iraq").formation("iraq-2021"), date(2022, 2, 7)
    >>> text = parse_text("Only 85 of the 329 members came.", "en", iraq)
    >>> [(str(c.status), c.fact.value) for c in compare_figures(text, iraq.on(monday), monday)]
    [('differs', 58), ('same value', 329)]
    """
    matcher = _Matcher(text, situation, day)
    comparisons: list[FigureComparison] = []
    for sentence in text.sentences:
        comparisons += (matcher.find_equal(quantity, sentence) for quantity in sentence.quantities)
    if not suggest_near:
        return comparisons
    cited = {row.fact.value for row in comparisons if row.fact and _is_explicit(row.quantity)}
    return [matcher.find_near(comparison, cited) for comparison in comparisons]


def _is_explicit(quantity: Quantity) -> bool:
    """Return whether a figure is a number or a date, and not merely a weekday."""
    return quantity.date_mention is None or quantity.date_mention.day is not None


def _is_small(quantity: Quantity) -> bool:
    return quantity.unit is Unit.COUNT and quantity.number <= SMALL_COUNT


def _is_beside(quantity: Quantity, fact: RecordedFigure, sentence: ArticleSentence) -> bool:
    """Return whether the last name before a figure is that of the fact's only owner, and close."""
    before = [mention for mention in sentence.mentions if mention.end <= quantity.start]
    is_close = before and quantity.start - before[-1].end <= SNIPPET_CHARACTERS
    return bool(is_close) and fact.owners <= before[-1].ids


def _is_age(quantity: Quantity, sentence: ArticleSentence) -> bool:
    """Return whether a figure is set off behind a person's name: "Rashid, 78, won"."""
    ends = {mention.end for mention in sentence.mentions if mention.is_person}
    around = sentence.text[quantity.start - sentence.start - 2 : quantity.end - sentence.start + 1]
    return quantity.start - 2 in ends and bool(re.fullmatch(r", \d\d,", around))


def _is_transposed(quantity: Quantity, fact: RecordedFigure) -> bool:
    if not isinstance(fact.value, int) or not fact.value / 2 <= quantity.number <= fact.value * 2:
        return False
    return sorted(str(quantity.number)) == sorted(str(fact.value))


def _closeness(quantity: Quantity, fact: RecordedFigure) -> float:
    """Return how easily a figure could be a slip for a fact: from 0 (not at all) to 1."""
    if isinstance(fact.value, date):
        written = quantity.date_mention.resolve(fact.value) if quantity.date_mention else None
        if written is None or written.month != fact.value.month:
            return 0
        return max(0, 1 - abs((written - fact.value).days) / (NEAR_DAYS + 1))
    if _is_transposed(quantity, fact):
        return 1
    distance = abs(float(quantity.number) - float(fact.value))
    if distance == 10 and fact.value > SMALL_COUNT:  # one wrong digit
        return 0.3
    return max(0, 1 - distance / (max(NEAR_COUNT, NEAR_SHARE * fact.value) + 1))


class _Matcher:
    """Finds the best fact for each figure of one text."""

    def __init__(self, text: ParsedText, situation: Situation, day: date) -> None:
        self.text, self.situation, self.day = text, situation, day
        self.facts = list_facts(situation, day)
        self.counts_by_ballot: dict[object, set[int]] = {}
        for fact in self.facts:
            if fact.ballot and fact.kind in CELLS and isinstance(fact.value, int):
                self.counts_by_ballot.setdefault(fact.ballot.entry.key, set()).add(fact.value)

    def find_equal(self, quantity: Quantity, sentence: ArticleSentence) -> FigureComparison:
        """Return the best supported fact that has the value of a figure."""
        min_support = EQUAL_SUPPORT_IF_SMALL if _is_small(quantity) else EQUAL_SUPPORT
        if quantity.unit is Unit.DATE:
            min_support = 0
        if quantity.unit is Unit.ORDINAL and quantity.number <= SMALL_ORDINAL:
            following = self.text.text[quantity.end : sentence.end].split()[:3]
            preceding = self.text.text[sentence.start : quantity.start].split()[-1:]
            if not BALLOT_WORD.search(normalize(" ".join(preceding + following))):
                return FigureComparison(quantity, sentence)
        equal = [f for f in self._candidates(quantity, sentence) if self._is_equal(quantity, f)]
        # Something happened on most days. So an event is the last resort, and must be that of
        # somebody whom the sentence names.
        events = [fact for fact in equal if fact.kind == "event" and fact.owners & sentence.ids]
        others = [fact for fact in equal if fact.kind != "event"]
        if not others and _is_explicit(quantity):
            others = events
        others = others or [fact for fact in equal if self._is_named_visit(fact, sentence)]
        scores = {fact: self._support(fact, quantity, sentence) for fact in others}
        best = max(scores, key=scores.__getitem__, default=None)
        if best is None or scores[best] < min_support:
            return FigureComparison(quantity, sentence)
        return FigureComparison(quantity, sentence, FigureStatus.SAME_VALUE, best)

    def _is_named_visit(self, fact: RecordedFigure, sentence: ArticleSentence) -> bool:
        """True if a sentence speaks of a visit, and the text names the envoy of this one."""
        is_named = bool(fact.visitor) and normalize(fact.visitor) in normalize(self.text.text)
        return is_named and VISIT_WORD.search(normalize(sentence.text)) is not None

    def find_near(self, comparison: FigureComparison, cited: Container[object]) -> FigureComparison:
        """Return the fact that a figure may be a slip for, unless it has a good equal one.

        A value that the text has ``cited`` correctly elsewhere is only offered for a transposition.
        """
        quantity, sentence = comparison.quantity, comparison.sentence
        if not self._may_be_slip(quantity, sentence):
            return comparison
        min_support: float = NEAR_SUPPORT_IF_SMALL if _is_small(quantity) else NEAR_SUPPORT
        if comparison.fact:
            if quantity.unit is not Unit.COUNT:
                return comparison
            support = self._support(comparison.fact, quantity, sentence)
            if support >= NEAR_SUPPORT:
                return comparison
            min_support = max(min_support, support + 1)
        scores = {}
        for fact in self._candidates(quantity, sentence):
            is_free = fact.value not in cited or _is_transposed(quantity, fact)
            if not (fact.is_primary and is_free) or self._is_equal(quantity, fact):
                continue
            closeness = _closeness(quantity, fact)
            if closeness and (support := self._support(fact, quantity, sentence)) >= min_support:
                scores[fact] = support + 3 * closeness
        best = max(scores, key=scores.__getitem__, default=None)
        return (
            FigureComparison(quantity, sentence, FigureStatus.DIFFERS, best) if best else comparison
        )

    def _may_be_slip(self, quantity: Quantity, sentence: ArticleSentence) -> bool:
        if quantity.date_mention:
            return _is_explicit(quantity)
        if quantity.unit is Unit.DAYS and quantity.number % 7 == 0:
            return False  # weeks are rounded
        if quantity.unit is Unit.SHARE:  # a third or a half is mostly a size, not a rule
            is_rule = RULE_WORD.search(normalize(sentence.text)) is not None
            return is_rule and 2 * quantity.number > 1
        if _is_age(quantity, sentence):
            return False
        if quantity.unit is Unit.ORDINAL and quantity.number <= SMALL_ORDINAL:
            return False
        years = map(int, re.findall(YEAR, sentence.text))
        return all(year >= self.situation.period.begins.year for year in years)

    def _is_equal(self, quantity: Quantity, fact: RecordedFigure) -> bool:
        mention = quantity.date_mention
        if mention is None or not isinstance(fact.value, date):
            return quantity.number == fact.value
        if mention.day:
            return mention.resolve(fact.value) == fact.value
        is_this_week = -RECENT <= fact.value - self.day < timedelta(days=7)
        return is_this_week and mention.weekday == fact.value.weekday()

    def _candidates(
        self, quantity: Quantity, sentence: ArticleSentence
    ) -> Iterator[RecordedFigure]:
        yield from (fact for fact in self.facts if fact.unit is quantity.unit)
        if quantity.unit is Unit.COUNT:
            yield from self._sums(sentence)

    def _sums(self, sentence: ArticleSentence) -> Iterator[RecordedFigure]:
        """Yield the joint seats of the parties that a sentence names, or the one before it."""
        actors = {*self.situation.parties, *self.situation.blocs}
        for sentences in ([sentence], self._previous(sentence)):
            ids = set[str]().union(*(other.ids for other in sentences))
            if len(named := sorted(ids & actors)) > 1:
                fact = seats_together(self.situation, named)
                is_own = sentences == [sentence]
                yield replace(fact, relevance=Relevance(not is_own), owners=frozenset(named))

    def _previous(self, sentence: ArticleSentence) -> Sequence[ArticleSentence]:
        return [other for other in self.text.sentences if other.end <= sentence.start][-1:]

    def _support(
        self, fact: RecordedFigure, quantity: Quantity, sentence: ArticleSentence
    ) -> float:
        support: float = fact.relevance
        nearby = self._previous(sentence)
        if fact.kind == "seats" and not fact.relevance:
            nearby = self.text.sentences
        if fact.owners & sentence.ids:
            support += 2.25 + 1.5 * (fact.kind == "seats" and _is_beside(quantity, fact, sentence))
        elif any(fact.owners & other.ids for other in nearby):
            support += 1
        if fact.ballot:
            shared = self.counts_by_ballot.get(fact.ballot.entry.key, set()) & sentence.counts
            peers = [
                n for n in shared if n > SMALL_COUNT and n not in (quantity.number, fact.value)
            ]
            support += 1.5 * min(2, len(peers))
        return support
