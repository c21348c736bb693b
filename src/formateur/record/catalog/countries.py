"""Looking up countries, regions and former countries by code or by name.

The names are in each ``polity.yaml`` and in ``places.yaml``; those in other languages come from
Unicode's CLDR.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from difflib import get_close_matches
from functools import cache
from pathlib import Path
from typing import Any

from formateur.errors import UnknownPlaceError
from formateur.formatting import capitalize, join_list
from formateur.record.catalog.cache import cached
from formateur.record.catalog.library import (
    LIBRARY,
    POLITY_FILE,
    library_polities,
    polity_id_of,
    read_data,
)
from formateur.spelling import fold_text, normalize_name, short_names

PLACES = LIBRARY / "places.yaml"  # regions and former countries
DEMONYMS = Path(__file__).with_name("demonyms.yaml")  # English, and no part of a record
# Countries with regional parliaments, by what the code of a subdivision begins with.
SOVEREIGNS = {
    "AT": "AUT",
    "AU": "AUS",
    "BA": "BIH",
    "BE": "BEL",
    "CA": "CAN",
    "DE": "DEU",
    "ES": "ESP",
    "GB": "GBR",
    "IQ": "IRQ",
    "IN": "IND",
    "IT": "ITA",
    "US": "USA",
}
MIN_SIMILARITY = 0.7  # of 1: Germny is Germany, and Japan is not Spain


@dataclass(frozen=True, slots=True)
class Country:
    """A polity, a region or a former country, as ``kind`` says.

    ``name`` is written as in a sentence: *the Netherlands*. ``code`` is that of ISO 3166; a region
    has its country's, unless it is disputed.
    """

    code: str
    name: str
    aliases: tuple[str, ...]
    kind: str
    note: str

    @property
    def slug(self) -> str:
        """The id of its polity, with which those of its formations and constitutions begin.

        >>> country("NLD").slug, country("GB-NIR").slug
        ('netherlands', 'northern-ireland')
        """
        return re.sub(r"[^a-z]+", "-", fold_text(self.name).removeprefix("the ")).strip("-")

    @property
    def has_government(self) -> bool:
        """True if it has a government of its own."""
        return self.kind == "polity"


@cache
def places() -> tuple[Country, ...]:
    """Return every country, region and former country that has a name here."""
    paths = [LIBRARY / polity / POLITY_FILE for polity in library_polities()]

    def read() -> list[dict[str, Any]]:
        polities = [read_data(path, before="parties") | {"note": ""} for path in paths]
        return [*polities, *read_data(PLACES)["places"]]

    return tuple(
        Country(
            place.get("code", ""),
            place["name"],
            tuple(place.get("aliases", ())),
            place.get("kind", "polity"),
            place.get("note", ""),
        )
        for place in cached("places", [*paths, PLACES], read)
    )


@cache
def countries() -> Mapping[str, Country]:
    """Return every country by its code."""
    return {place.code: place for place in places() if place.has_government}


def country(code: str) -> Country:
    """Return the country with a code."""
    return countries()[code]


def country_in_sentence(code: str) -> str:
    """Return the name of a country as it stands in a sentence.

    >>> country_in_sentence("GB-NIR"), country_in_sentence("NLD")
    ('Northern Ireland', 'the Netherlands')
    """
    return country(code).name


def sovereign_of(code: str) -> str:
    """Return the code of the country to which a part belongs; any other code as it is.

    >>> sovereign_of("DE-BY"), sovereign_of("ES-CT"), sovereign_of("DEU")
    ('DEU', 'ESP', 'DEU')
    """
    return SOVEREIGNS.get(code.partition("-")[0], code)


@cache
def _slugs() -> Mapping[str, str]:
    return {place.slug: code for code, place in countries().items()}


def country_of(name: str) -> str:
    """Return the code of the country in a formation's or constitution's id; "" if none.

    >>> country_of("northern-ireland-2022"), country_of("finland-1970"), country_of("arcadia-2000")
    ('GB-NIR', 'FIN', '')
    """
    return _slugs().get(polity_id_of(name.removesuffix("-rules")), "")


@cache
def _usual_names() -> Mapping[str, Country]:
    """Return the places by their own names in small letters; quicker than spelling out `_names`."""
    by_name: dict[str, Country] = {}
    for place in places():
        by_name.setdefault(place.name.lower().removeprefix("the "), place)
    return by_name


@cache
def _names() -> Mapping[str, Country]:
    by_name: dict[str, Country] = {}
    for place in places():
        for name in (place.name, *place.aliases):
            by_name.setdefault(normalize_name(name), place)
    for place in places():  # a short name never takes the place of a full one
        for alias in place.aliases:
            for name in short_names(alias):
                by_name.setdefault(normalize_name(name), place)
    by_name.pop("", None)
    return by_name


def find_place(text: str) -> Country | None:
    """Return the place with a name or alias, or the only country that begins so; else None.

    Raises
    ------
    FormateurError
        If the names of several countries begin with ``text``.

    Examples
    --------
    >>> find_place("Pays-Bas").code, find_place("swed").code, find_place("Holland").code
    ('NLD', 'SWE', 'NLD')
    >>> find_place("Atlantis") is None
    True
    """
    wanted = normalize_name(text)
    if not wanted:
        return None
    if named := _usual_names().get(wanted) or _names().get(wanted):
        return named
    by_prefix = {
        place.code: place
        for name, place in _names().items()
        if place.has_government and name.startswith(wanted)
    }
    if len(by_prefix) > 1:
        options = join_list(
            sorted(place.name.removeprefix("the ") for place in by_prefix.values()), "or"
        )
        raise UnknownPlaceError(f"{text!r} may be {options}; write more of it", text)
    return next(iter(by_prefix.values()), None)


def place_named(text: str) -> Country | None:
    """Return the country, region or former country with exactly this name or alias, or None."""
    return _names().get(normalize_name(text))


def place_of_demonym(text: str) -> Country | None:
    """Return the place whose people or institutions English news calls so, or None.

    >>> place_of_demonym("Dutch").code, place_of_demonym("Sri Lankans").code
    ('NLD', 'LKA')
    """
    return demonyms().get(normalize_name(text))


@cache
def demonyms() -> Mapping[str, Country]:
    """Return the place of each demonym and of its plural, both as `normalize_name` gives them.

    >>> demonyms()["danes"].code
    'DNK'
    """
    by_word = {}
    for name, words in read_data(DEMONYMS).items():
        if place := _usual_names().get(name.lower()) or place_named(name):
            for word in map(normalize_name, words):
                by_word[word] = by_word[f"{word}s"] = place
    return by_word


def code_of(text: str) -> str | None:
    """Return the code of the country with exactly this name or alias; None if there is none.

    >>> code_of("the Netherlands"), code_of("Pays-Bas"), code_of("Iraq 2021"), code_of("Quebec")
    ('NLD', 'NLD', None, None)
    """
    place = place_named(text)
    return place.code if place and place.has_government else None


def nearest_country(text: str, cutoff: float = MIN_SIMILARITY) -> str | None:
    """Return the country whose name is closest to a misspelt one; None if none is close.

    >>> nearest_country("Germny"), nearest_country("Lebannon"), nearest_country("xyzzy")
    ('Germany', 'Lebanon', None)
    """
    matches = get_close_matches(normalize_name(text), _names(), n=1, cutoff=cutoff)
    return _names()[matches[0]].name.removeprefix("the ") if matches else None


def describe_non_country(place: Country) -> str:
    """Return an error message for a region or former country, with what to ask for instead.

    It never says whose a territory is. A disputed one has no ``code``, so no country is offered.

    >>> describe_non_country(find_place("Quebec"))
    'Quebec has no record of its own; ask for Canada, or begin a file: formateur new "Quebec"'
    >>> describe_non_country(find_place("Kashmir"))
    'Kashmir has no record of its own; begin a file: formateur new "Kashmir"'
    """
    remedies = []
    if place.code in countries():
        remedies.append(f"ask for {countries()[place.code].name}")
    if place.kind == "region":
        remedies.append(f'begin a file: formateur new "{place.name}"')
    problem = "has no record of its own" if place.kind == "region" else place.note
    return f"{capitalize(place.name)} {problem}; {', or '.join(remedies)}"


def known_names() -> Iterator[str]:
    """Yield each country's name, capitalised and without an article."""
    yield from (capitalize(place.name.removeprefix("the ")) for place in countries().values())


@cache
def world_regions() -> Mapping[str, tuple[str, str]]:
    """Return the region and subregion (UN M49) of each country, by its code."""
    regions: dict[str, tuple[str, str]] = {}
    for region, subregions in read_data(LIBRARY / "world-regions.yaml")["regions"].items():
        for subregion, codes in subregions.items():
            regions |= dict.fromkeys(codes, (region, subregion))
    return regions


@cache
def eu_memberships() -> Mapping[str, tuple[date, date]]:
    """Return each member's first and last day in the EU, by its code; ``date.max`` if it still is.

    >>> [str(day) for day in eu_memberships()["GBR"]]
    ['1973-01-01', '2020-01-31']
    """
    return {
        code: (date.fromisoformat(first), date.fromisoformat(last[0]) if last else date.max)
        for code, (first, *last) in read_data(LIBRARY / "world-regions.yaml")["eu"].items()
    }


@cache
def country_groups() -> Mapping[str, frozenset[str]]:
    """Return the codes of the members of the G7 and other groups, by the group's name."""
    groups = read_data(LIBRARY / "world-regions.yaml")["groups"]
    return {name: frozenset(codes) for name, codes in groups.items()}


def name_polities(polity_ids: Sequence[str], most: int = 5) -> str:
    """Return the names of some polities for a sentence; of more than ``most``, their number.

    Examples
    --------
    >>> name_polities(["spain", "netherlands"]), name_polities(["spain", "iraq"], most=1)
    ('Spain and the Netherlands', '2 places')
    """
    if len(polity_ids) > most:
        return f"{len(polity_ids)} places"
    return join_list([country(country_of(polity_id)).name for polity_id in polity_ids])
