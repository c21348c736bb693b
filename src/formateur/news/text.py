"""A text split into sentences, each with the names, numbers and dates in it."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import lru_cache

from formateur.news.names import Mention, index_period
from formateur.news.quantities import Quantity, Unit, find_quantities
from formateur.record.period import Period

SENTENCE_END = re.compile(r"[.!?؟।][\"”»]?\s+|[。！？]\s*|\n+")
ABBREVIATION = re.compile(r"\b(?:[A-Z]|Gen|Mrs?|Ms|Dr|St|No|Prof|Sen|Lt|Col)$")


@dataclass(frozen=True, slots=True)
class ArticleSentence:
    """A sentence that begins at offset ``start`` of a text; paragraphs are counted from 0."""

    text: str
    start: int
    paragraph: int
    mentions: tuple[Mention, ...]
    quantities: tuple[Quantity, ...]

    @property
    def end(self) -> int:
        """The offset after its last character."""
        return self.start + len(self.text)

    @property
    def ids(self) -> frozenset[str]:
        """The ids of the parties, blocs and people that it names. A leader also names a party."""
        return frozenset().union(*(mention.ids for mention in self.mentions))

    @property
    def counts(self) -> frozenset[int]:
        """The plain whole numbers in it."""
        return frozenset(int(q.number) for q in self.quantities if q.unit is Unit.COUNT)


@dataclass(frozen=True, slots=True)
class ParsedText:
    """A whole text, and what all its sentences together contain."""

    text: str
    sentences: tuple[ArticleSentence, ...]
    ids: frozenset[str]
    counts: frozenset[int]

    def has_date(self, day: date) -> bool:
        """Return whether the text names a day by its date, with or without the year."""
        for sentence in self.sentences:
            mentions = filter(None, (quantity.date_mention for quantity in sentence.quantities))
            if any(mention.day and mention.resolve(day) == day for mention in mentions):
                return True
        return False


@lru_cache(maxsize=8)
def parse_text(text: str, language: str, period: Period) -> ParsedText:
    """Split a text into sentences, and find its quantities and the names of a period.

    A number inside a name (the Five Star Movement) is no quantity.
    """
    mentions = [*index_period(period).find_mentions(text)]
    in_names = set[int]().union(*(range(mention.start, mention.end) for mention in mentions))
    quantities = [q for q in find_quantities(text, language) if q.start not in in_names]
    unbreakable = in_names.union(*(range(q.start, q.end) for q in quantities))
    sentences, paragraph = [], 0
    for start, end in sentence_spans(text, unbreakable):
        own_mentions = tuple(mention for mention in mentions if start <= mention.start < end)
        own_quantities = tuple(q for q in quantities if start <= q.start < end)
        wording = text[start:end].rstrip()
        sentences.append(ArticleSentence(wording, start, paragraph, own_mentions, own_quantities))
        paragraph += "\n" in text[start:end]
    ids = frozenset[str]().union(*(sentence.ids for sentence in sentences))
    counts = frozenset[int]().union(*(sentence.counts for sentence in sentences))
    return ParsedText(text, tuple(sentences), ids, counts)


def sentence_spans(text: str, unbreakable: set[int]) -> Iterator[tuple[int, int]]:
    """Yield where each sentence starts and ends; none ends at an ``unbreakable`` offset."""
    start = 0
    for stop in SENTENCE_END.finditer(text):
        is_abbreviation = ABBREVIATION.search(text, max(stop.start() - 5, 0), stop.start())
        continues = stop.start() in unbreakable or text[stop.end() : stop.end() + 1].islower()
        if "\n" in stop[0] or not (is_abbreviation or continues):
            yield start, stop.end()
            start = stop.end()
    if start < len(text):
        yield start, len(text)
