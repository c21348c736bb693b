"""Which items of a news feed bear on a polity's government, and on whose.

"Estonian prime minister Kaja Kallas resigns" is kept for Estonia: a keyword says that a head of
government resigns, and "Estonian" names the place. "Opposition parties refuse to accept early
results" has no keyword, but is kept if the weights of its words add up to enough.

The weights are those of a logistic regression on words and pairs of words, scaled by their inverse
document frequency (Manning, Raghavan and Schütze 2008, *Introduction to Information Retrieval*,
section 6.2). ``benchmarks/accuracy/news_triage.py`` fits and scores them.
"""

import json
import math
import re
from collections.abc import Mapping, Sequence
from datetime import date
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from formateur.news.keywords import FALLS, kind_of_news, plain_text
from formateur.news.sitting_heads import find_sitting_heads
from formateur.news.topic import UNION, find_country, is_about_namesake, is_about_region
from formateur.record.catalog.countries import country

WEIGHTS_FILE = Path(__file__).with_name("word_weights.json")
SENTENCE_END = re.compile(r"(?<=[a-z]{3})\. ")  # later sentences name other countries' reactions


class WordWeights(NamedTuple):
    """A linear model: by term its inverse document frequency and its weight, and the cut-off."""

    terms: Mapping[str, Sequence[float]]
    threshold: float

    def accepts(self, terms: set[str]) -> bool:
        """Return whether the weights of an item's ``terms`` reach the threshold."""
        known = [self.terms[term] for term in sorted(terms) if term in self.terms]
        length = math.hypot(*(rarity for rarity, _ in known))
        score = sum(rarity * weight for rarity, weight in known)
        return length > 0 and score / length >= self.threshold


@cache
def packaged_weights() -> WordWeights:
    """Return the weights that come with Formateur."""
    data = json.loads(WEIGHTS_FILE.read_text(encoding="utf-8"))
    return WordWeights(data["terms"], data["threshold"])


def load_triage() -> None:
    """Load all that `polity_of_news` needs, so that its first call is as quick as the others."""
    polity_of_news("Estonian prime minister Kaja Kallas resigns.", date(2024, 7, 15))


def terms_of(text: str, topics: Sequence[str] = ()) -> set[str]:
    """Return the words and pairs of words of an item and of its ``topics``, with 0 for numbers.

    Examples
    --------
    >>> sorted(terms_of("Wins 58 seats"))
    ['0', '0 seats', 'seats', 'wins', 'wins 0']
    """
    terms = set()
    for part in (text, *topics):
        words = re.findall(r"[a-z]+|0", re.sub(r"\d+", "0", plain_text(part)))
        terms.update(words)
        terms.update(f"{first} {second}" for first, second in pairwise(words))
    return terms


def polity_of_news(
    text: str, day: date, topics: Sequence[str] = (), weights: WordWeights | None = None
) -> str | None:
    """Return the id of the polity on whose government an item bears; None if there is none.

    Parameters
    ----------
    text, day
        The item, in English, and the day of its publication.
    topics
        The headings under which it stands, the widest first.
    weights
        By default those that come with Formateur.

    Examples
    --------
    >>> polity_of_news("Estonian prime minister Kaja Kallas resigns.", date(2024, 7, 15))
    'estonia'
    >>> polity_of_news("A storm closes Estonian ports.", date(2024, 7, 15)) is None
    True
    """
    weights = weights or packaged_weights()
    heads = find_sitting_heads(text, day)
    if kind_of_news(text) or weights.accepts(terms_of(text, topics)):
        code = _choose_country(text, topics, set[str]().union(*heads.values()))
        return country(code).slug if code else None

    fallen: set[str] = set()
    for surname, codes in heads.items():
        if _tells_of_fall(surname, text):
            fallen |= codes
    if not fallen:
        return None
    code = _choose_country(text, topics, fallen)
    # In another country, the surname is a namesake's.
    return country(code).slug if code and code in fallen else None


def _choose_country(text: str, topics: Sequence[str], head_countries: set[str]) -> str | None:
    """Return the code of the country that an item names, or else its only ``head_countries``."""
    # The heading of an election names its place; any other may name several, as that of a war does.
    elections = [topic for topic in reversed(topics) if "election" in topic]
    for part in (*elections, SENTENCE_END.split(text)[0], text, *reversed(topics)):
        if is_about_region(part):
            return None
        code = find_country(part)
        if code is None or (code == UNION and head_countries):
            continue
        if code not in head_countries and is_about_namesake(code, " ".join([text, *topics])):
            return None
        return code
    return next(iter(head_countries)) if len(head_countries) == 1 else None


def _tells_of_fall(surname: str, text: str) -> bool:
    """Return whether a ``text`` tells of a fall, once a head's ``surname`` is read as a title."""
    return kind_of_news(re.sub(rf"\b{surname}\b", "president", text)) in FALLS
