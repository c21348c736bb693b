"""Whether a text is about politics at all, and about which country."""

import re
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from formateur.news.names import WORD, index_library
from formateur.record.catalog.cache import cached
from formateur.record.catalog.countries import (
    Country,
    countries,
    country_of,
    place_named,
    place_of_demonym,
    sovereign_of,
)
from formateur.record.catalog.library import LIBRARY, POLITY_FILE, read_data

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
# By a country's code, the signs that its name stands for a part of another country.
NAMESAKES = {
    "GEO": r"Atlanta|Fulton County|U\.?S\.? state\b|(?i:senate (run-?off|race|seat))",
    "MEX": r"New Mexico",
    "NER": r"Niger (State|Delta)",
    "BEN": r"Benin City",
}
UNION = "EUU"  # named in the news of all its members
COMMON_CHAMBERS = ("Assembly", "Congress", "Parliament", "Senate")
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

    A demonym, such as "Dutch", and the name of a head of government count for their country. The
    European Union counts only where no country is named.

    >>> find_country("Papua New Guinea's cabinet met envoys of Spain.")
    'PNG'
    """
    codes: dict[int, str] = {}  # by offset
    for mention in index_library().find_mentions(text):
        places = {country_of(e.formation_id) for e in mention.entities if e.kind == "place"}
        # Single words only: many countries have a National Assembly.
        name = text[mention.start : mention.end]
        is_distinct = " " not in name and name not in COMMON_CHAMBERS
        if len(places) == 1 and mention.is_full_name and is_distinct:
            codes[mention.start] = places.pop()
    codes |= {text.find(name): code for name, code in leaders_by_name().items() if name in text}
    for offset, place in _find_places(text):
        if place.has_government:
            codes[offset] = CAPITALS.get(place.code, place.code)
    counts = Counter(
        code
        for offset, code in sorted(codes.items())
        if not PATRON_PREFIX.search(text[max(offset - 12, 0) : offset])
    )
    return max(counts, key=lambda code: (code != UNION, counts[code]), default=None)


def is_about_region(text: str) -> bool:
    """Return whether the first place that a text names is a region without a record of its own.

    >>> is_about_region("Greenlanders vote on leaving Denmark."), is_about_region("Danes vote.")
    (True, False)
    """
    for _, place in _find_places(text):
        return place.kind == "region"
    return False


def is_about_namesake(code: str, text: str) -> bool:
    """Return whether a ``text`` means another place by the name of the country with a ``code``.

    >>> is_about_namesake("GEO", "Georgia votes; Atlanta queues."), is_about_namesake("GEO", "")
    (True, False)
    """
    return code in NAMESAKES and bool(re.search(NAMESAKES[code], text))


def _find_places(text: str) -> Iterator[tuple[int, Country]]:
    """Yield the offset of each name or demonym in ``text``, with its place; the longest counts."""
    words = [*WORD.finditer(text)]
    end = 0
    for index, first in enumerate(words):
        if first[0].islower() or first.start() < end:
            continue
        for last in reversed(words[index : index + MAX_COUNTRY_WORDS]):
            name = text[first.start() : last.end()]
            if place := place_named(name) or place_of_demonym(name):
                yield first.start(), place
                end = last.end()
                break


@cache
def leaders_by_name() -> dict[str, str]:
    """Return the country of every head of government or of state, past or present, by full name."""
    # Who has led both a state and the whole country counts for the country.
    codes = sorted(countries(), key=lambda code: sovereign_of(code) == code)
    files = {code: LIBRARY / countries()[code].slug / POLITY_FILE for code in codes}

    def read() -> dict[str, str]:
        leaders: dict[str, str] = {}
        for code, path in files.items():
            people = read_data(path).get("people", {}).values()
            leaders |= {person["name"]: code for person in people if " " in person["name"]}
        return leaders

    by_name: dict[str, str] = cached("leaders", [*files.values(), Path(__file__)], read)
    return by_name
