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
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from formateur.formatting import fold_text
from formateur.news.topic import find_country, is_about_region
from formateur.record.catalog.countries import country

WEIGHTS_FILE = Path(__file__).with_name("word_weights.json")
HEAD = (
    r"(?:prime minister|pm|premier(?! league)|chancellor|taoiseach|first minister"
    r"|head of government)"
)
LEADER = rf"\b(?:{HEAD}|president)\b"
GOVERNMENT = r"\b(?:government|cabinet|coalition|regime)"
PHRASE_END = r"(?=[,.:;]|$| (?:after|amid|and|as|by|following|from|has|in|is|led|of|on|over)\b)"
WHOLE_GOVERNMENT = GOVERNMENT + PHRASE_END  # and not "government bonds"
CHAMBER = r"(?:parliament|assembly|house|congress|legislature|chamber|bundestag|knesset|diet|sejm)"
OUSTED = r"(?:ousted|toppled|overthrown|deposed|dismissed|sacked|fired|removed|suspended|impeached)"
# Offices and elections that the record does not follow; they are blanked before any search.
LESSER = re.compile(
    rf"\b(?:deputy|vice|former|ex)[- ](?:\S+ ){{0,2}}?{LEADER}|president-elect"
    r"|chancellor of the exchequer|(?:federation|club|bank|university|party) president"
    r"|\b(?:local|regional|municipal|mayoral|gubernatorial|provincial|primary|by)[- ]elections?"
)
# Before a keyword, these make it a demand, a denial, or the background to other news.
OTHER_NEWS = re.compile(
    r"protest|demand|\bcall(?:s|ing)? on|\burg(?:e|ing)|\bden(?:y|ies)|\bthreat|sentenc|arrest"
    r"|kill|sanction|\baccus|\b(?:since|following) the $|\buntil\b"
)
# By the kind of typed event that such news most often is; the first that matches counts.
KEYWORDS = {
    "vote": r"no.confidence|confidence (?:vote|motion)|(?:vote|motion) of (?:confidence|censure)"
    rf"|investiture|(?:parliament|assembly|house)\b.{{0,30}}\b(?:s?elects|approves).{{0,60}}{LEADER}"
    rf"|(?:to impeach|impeaches) .{{0,30}}{LEADER}|{LEADER}.{{0,50}} is impeached",
    "dissolution": rf"(?:dissolv(?:e[sd]?|ing)|dissolution of) (?:\S+ ){{0,3}}{CHAMBER}"
    rf"|{CHAMBER}\b[^,.]{{0,40}}(?:dissolved|dissolves? itself|votes to dissolve)"
    r"|calls (?:for )?(?:an? )?(?:snap|early) (?:\w+ )?election",
    "government": rf"(?:sworn in|inaugurated|takes office|appoint(?:s|ed)|is named|becomes)\b"
    rf"[^,.]{{0,50}}{LEADER}|{LEADER}.{{0,40}}(?:sworn in|takes office)"
    r"|(?:forms|unveils|formation of) (?:an?|his|her) .{0,35}(?:government|cabinet)\b"
    r"|(?:\bas|to lead) .{0,30}(?:interim|transitional|caretaker) "
    r"(?:government|leader|president)",
    "resigns": rf"{LEADER}[^,;]{{0,45}}\b(?:resigns?|steps? down|quits|(?:his|her) resignation)"
    rf"|(?:resigns|resignation|steps down) (?:as|of) (?:\S+ ){{0,2}}{LEADER}"
    rf"|{GOVERNMENT}(?: of(?: \S+){{1,4}})?(?: has| to)? (?:resign|collapse[sd]|quits?\b"
    r"|steps? down|(?:falls|fallen|fell)\b(?! short| behind| to))"
    rf"|(?:resignation|collapse|fall) of (?:\S+ ){{0,2}}{WHOLE_GOVERNMENT}",
    "mandate": rf"(?:nominate|designate)[sd]\b.{{0,60}}{HEAD}"
    r"|(?:asks|asked|tasks|tasked|mandate)\b.{0,60}form(?:ing)? .{0,30}(?:government|cabinet)",
    "cabinet": r"(?:leaves|quits|withdraws from|pulls out of) (?:\S+ ){0,4}"
    r"(?:coalition|government|cabinet)|loses its majority",
    "talks": r"coalition (?:talks|negotiations|agreement|deal)",
    "upper_house": r"senate election|upper house election",
    "election": r"\b(?:go|head) to the polls|\bvote to elect|\bvoters\b.{0,25} elect\b|exit polls"
    r"|\bwins? (?:\S+ ){0,4}(?:seats|majority|re-?election)|concedes defeat|declared the winner"
    rf"|is (?:re-?)?elected (?:as )?(?:\S+ ){{0,2}}{LEADER}",
    # Falls of other kinds, for which no form is chosen.
    "coup": r"\b(?:seiz\w+|seizure of|takes?|taken|taking) power\b(?! plant| station)"
    r"|\b(?:stag\w+|announc\w+|launch\w+|in) an? (?:military )?coup\b(?! plot| case| trial| for)"
    r"|^(?:\w+ )?coup(?::| in| attempt| ousts)|\bcoup\b.{0,16}(?:under ?way|initiated|begins)"
    rf"|\b(?:army|military|soldiers|officers|guards?)\b.{{0,50}}(?:(?:detain|arrest)\w* "
    rf"(?:\S+ ){{0,2}}{LEADER}|control of the (?:country|government|state))",
    "removal": r"\b(?:dismiss(?:es)?|ousts?|sacks?|fires|removes?|suspends|topples?|overthrows?"
    rf"|deposes?|dissolves|brings? down) (?:\S+ ){{0,2}}(?:{LEADER}(?!'s)|{WHOLE_GOVERNMENT})"
    rf"|(?:{LEADER}|{WHOLE_GOVERNMENT})(?: [\w-]+){{0,5}} (?:is|has been) (?:\w+ly )?{OUSTED}"
    rf"|(?:{LEADER}(?: [\w-]+){{0,2}}|{GOVERNMENT}) {OUSTED}{PHRASE_END}"
    rf"|{OUSTED} as {LEADER}|{LEADER}[^,.]{{0,40}} (?:from office|flees|fled the country)"
    r"|(?:is|has been) (?:overthrown|deposed)"
    # The match begins with the protests, or they would make it other news.
    rf"|\bprotest\w* (?:forces?|topples?|ousts?) (?:\S+ ){{0,2}}(?:{LEADER}|{GOVERNMENT})",
    "death": rf"{LEADER}(?: of \w+)?(?: (?!says|after|as)[\w-]+){{0,3}}(?:, \d+)?,? "
    r"(?:die[sd]|has died|passe[sd] away|dead at|(?:is )?(?:assassinated|shot dead)"
    r"|is (?:killed|dead)|killed (?:in|by))\b"
    rf"|(?<!to )\b(?:kill|assassinate)s? (?:\S+ ){{0,2}}{LEADER}(?!'s)",
}
PATTERNS = {kind: re.compile(pattern) for kind, pattern in KEYWORDS.items()}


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


def _plain(text: str) -> str:
    return LESSER.sub("official", fold_text(text).replace("–", "-"))


def terms_of(text: str, topics: Sequence[str] = ()) -> set[str]:
    """Return the words and pairs of words of an item and of its ``topics``, with 0 for numbers.

    Examples
    --------
    >>> sorted(terms_of("Wins 58 seats"))
    ['0', '0 seats', 'seats', 'wins', 'wins 0']
    """
    terms = set()
    for part in (text, *topics):
        words = re.findall(r"[a-z]+|0", re.sub(r"\d+", "0", _plain(part)))
        terms.update(words)
        terms.update(f"{first} {second}" for first, second in pairwise(words))
    return terms


def _main_clause(text: str) -> str:
    """Return a ``text`` without an opening such as "after weeks of protests,"."""
    return re.sub(r"^(?:after|amid|following)[^,]*,", "", text)


def kind_of_news(text: str) -> str | None:
    """Return the kind of typed event whose keywords a text has; None if it has none.

    Examples
    --------
    >>> kind_of_news("The prime minister resigns."), kind_of_news("A former president resigns.")
    ('resigns', None)
    """
    plain = _plain(text)
    for kind, pattern in PATTERNS.items():
        match = pattern.search(plain)
        if match and not OTHER_NEWS.search(_main_clause(plain[: match.start()])):
            return kind
    return None


def polity_of_news(
    text: str, topics: Sequence[str] = (), weights: WordWeights | None = None
) -> str | None:
    """Return the id of the polity on whose government an item bears; None if there is none.

    Parameters
    ----------
    text
        The item, in English.
    topics
        The headings under which it stands, the widest first.
    weights
        By default those that come with Formateur.

    Examples
    --------
    >>> polity_of_news("Estonian prime minister Kaja Kallas resigns.")
    'estonia'
    >>> polity_of_news("A storm closes Estonian ports.") is None
    True
    """
    weights = weights or packaged_weights()
    if not (kind_of_news(text) or weights.accepts(terms_of(text, topics))):
        return None
    # The heading of an election names its place; any other may name several, as that of a war does.
    elections = [topic for topic in reversed(topics) if "election" in topic]
    for part in (*elections, text, *reversed(topics)):
        if is_about_region(part):
            return None
        if code := find_country(part):
            return country(code).slug
    return None
