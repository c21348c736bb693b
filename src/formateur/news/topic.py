"""Whether a text is about politics at all, and about which country."""

import re
from collections import Counter
from collections.abc import Iterator
from functools import cache

from formateur.news.names import WORD, index_library
from formateur.record.catalog.countries import code_of, countries, country_of, sovereign_of
from formateur.storage.polities import library_polity

POLITICS = re.compile(
    r"parli?[ae]ment|minist|govern|gouvern|gobierno|regi?er[iu]ng|[ck]oali[tc]i|[ck]abinet|"
    r"\b[eé]lec[tc](?!r)|\bvot[eo]|\bpart(?:y|ies|ei|ij)|lawmaker|chancellor|kanzler|"
    r"premier(?! league)|quorum|حكوم|برلمان|نواب|انتخاب",
    re.IGNORECASE,
)
SPORT = re.compile(
    r"\b(?:football|soccer|fußball|fútbol|voetbal|fotboll|goal|striker|midfield|coach|"
    r"stadi[uo]|scored|penalt|half-time|world cup|tournament|semi-?final|مباراة)",
    re.IGNORECASE,
)
# Stands before a country that is only the patron of a party elsewhere.
PATRON_PREFIX = re.compile(r"(?i)\b(?:pro-|anti-|close to |backed by |allied with )$")
CAPITALS = {"DE-BE": "DEU"}  # in the news, Berlin stands for Germany
UNION = "EUU"  # named in the news of all its members
MIN_POLITICAL_WORDS = 2
MAX_COUNTRY_WORDS = 4


def is_sport(text: str) -> bool:
    """Return whether a text is about sport, whose players share surnames with ministers."""
    return len(SPORT.findall(text)) > len(POLITICS.findall(text)) + 1


def is_politics(text: str) -> bool:
    """Return whether a text speaks of governments, parliaments or elections."""
    return len({word.lower() for word in POLITICS.findall(text)}) >= MIN_POLITICAL_WORDS


def find_country(text: str) -> str | None:
    """Return the ISO code of the country that a text names most often; on a tie, the first.

    The name of a head of government counts for their country, and the European Union only where
    no country is named.

    >>> find_country("Papua New Guinea's cabinet met envoys of Spain.")
    'PNG'
    """
    codes: dict[int, str] = {}  # by offset
    for mention in index_library().find_mentions(text):
        places = {country_of(e.formation_id) for e in mention.entities if e.kind == "place"}
        # Single words only: many countries have a National Assembly.
        is_one_word = " " not in text[mention.start : mention.end]
        if len(places) == 1 and mention.is_full_name and is_one_word:
            codes[mention.start] = places.pop()
    codes |= {text.find(name): code for name, code in _leaders().items() if name in text}
    codes |= _find_country_names(text)
    counts = Counter(
        code
        for offset, code in sorted(codes.items())
        if not PATRON_PREFIX.search(text[max(offset - 12, 0) : offset])
    )
    return max(counts, key=lambda code: (code != UNION, counts[code]), default=None)


def _find_country_names(text: str) -> Iterator[tuple[int, str]]:
    words = [*WORD.finditer(text)]
    end = 0
    for index, first in enumerate(words):
        if first[0].islower() or first.start() < end:
            continue
        for last in reversed(words[index : index + MAX_COUNTRY_WORDS]):
            if code := code_of(text[first.start() : last.end()]):
                yield first.start(), CAPITALS.get(code, code)
                end = last.end()
                break


@cache
def _leaders() -> dict[str, str]:
    """Return the country of every head of government or of state, past or present, by full name."""
    leaders: dict[str, str] = {}
    # Who has led both a state and the whole country counts for the country.
    for code in sorted(countries(), key=lambda code: sovereign_of(code) == code):
        people = library_polity(countries()[code].slug).file.people.values()
        leaders |= {person.name: code for person in people if " " in person.name}
    return leaders
