"""Which person, party or outside power a name means, among those of all polities.

A name is tried in this order, and the first reading that fits anybody decides:

1. the address of a profile: ``iraq-person-maliki``, ``iran-abroad``
2. a short name that the record gives to one of several: ``Sadr``
3. a whole name: ``Nouri al-Maliki``, ``FDP``
4. a surname, a party's alias, or an id after a country: ``Maliki``, ``Germany/gruene``
5. another spelling of an Arabic or Persian name: ``Ghaani``

If it fits several, they are listed, and never ranked.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from difflib import get_close_matches
from typing import NamedTuple

from formateur.errors import FormateurError, NamesakesError, UnknownPlaceError
from formateur.formatting import join_list, quote_value
from formateur.record.catalog.countries import code_of, country
from formateur.record.catalog.library import is_library_polity, library_polities
from formateur.report.profiles.listings import Listed, PolityListing, polity_listing
from formateur.spelling import LATIN_ARTICLES, is_arabic, normalize_name, starts_with_name
from formateur.storage.lookup import find_polity

MAX_NAMESAKES, MAX_SUGGESTED, MAX_NAME_LENGTH = 20, 3, 200
ADDRESS = re.compile(r"(?P<polity>[a-z-]+?)-(person|party)-[\w-]+")


class Entity(NamedTuple):
    """Somebody with their ``parts`` in each polity; the first is where they are at home.

    Only an outside power has several, and its envoy. Nothing else links the polities: a person who
    led both Hamburg and Germany has a profile in each.
    """

    parts: tuple[Listed, ...]

    @property
    def home(self) -> Listed:
        """The first of its parts."""
        return self.parts[0]

    @property
    def entries(self) -> int:
        """How many entries its profile has."""
        return sum(part.entries for part in self.parts)

    @property
    def years(self) -> str:
        """The years of its first and last entry; empty without any."""
        years = [year for part in self.parts for year in part.years]
        return "–".join(map(str, dict.fromkeys((min(years), max(years))))) if years else ""

    def describe(self) -> str:
        """Return what tells it from a namesake: its country, its role, and its years."""
        home = self.home
        facts = ("outside power",) if home.kind == "power" else (home.country, home.role)
        years = self.years and f"on record {self.years}"  # bare, they read as a term of office
        return f"{home.name} ({', '.join(filter(None, (*facts, years)))})"


class Directory:
    """The profiles of some polities, by their ``listings``."""

    def __init__(self, listings: Iterable[PolityListing]) -> None:
        self.listings = [*listings]
        self.entities = _linked([item for listing in self.listings for item in listing.listed])

    @classmethod
    def of_library(cls, *, with_own: bool = True) -> Directory:
        """Return that of all polities; ``with_own`` events and people of the user."""
        return cls(polity_listing(key, with_own=with_own) for key in library_polities())

    def find(self, name: str, polity: str | None = None) -> list[Entity]:
        """Return all whom a name means by its first reading that fits; in one ``polity``, if given.

        Examples
        --------
        >>> directory = Directory.of_library()
        >>> [entity.home.address for entity in directory.find("Sadr")]
        ['iraq-person-sadr']
        >>> len(directory.find("FDP")) > 1, directory.find("FDP", "germany")[0].home.id
        (True, 'fdp')
        """
        typed = _words(name)
        if not typed:
            return []
        short = self._short_names(typed)
        readings: tuple[Callable[[Listed], bool], ...] = (
            lambda item: item.address == name.strip().lower() or _is_power_abroad(item, typed),
            lambda item: (item.polity, item.id) in short,
            lambda item: any(_words(own) == typed for own in item.names),
            lambda item: _is_loosely_called(item, typed) or bool(polity and item.id == name),
            lambda item: _is_transliterated(item, typed),
        )
        for fits in readings:
            found = []
            for entity in self.entities:
                if any(fits(part) for part in entity.parts if polity in (None, part.polity)):
                    found.append(entity)
            if found:
                return found
        return []

    def _short_names(self, typed: tuple[str, ...]) -> set[tuple[str, str]]:
        meant = set()
        for listing in self.listings:
            for name, key in listing.short_names.items():
                if _words(name) == typed:
                    meant.add((listing.listed[0].polity, key))
        return meant

    def suggest(self, name: str, polity: str | None = None) -> list[Entity]:
        """Return those whose names are most like an unknown one."""
        by_name: dict[str, Entity] = {}
        for entity in sorted(self.entities, key=lambda entity: entity.entries):
            for part in entity.parts:
                if polity in (None, part.polity):
                    by_name |= {
                        " ".join(_words(own)): entity for own in (*part.aliases, *part.names)
                    }
        typed = " ".join(_words(name))
        similar = get_close_matches(typed, by_name, MAX_SUGGESTED, cutoff=0.8)
        containing = [own for own in by_name if typed and f" {typed} " in f" {own} "]
        containing.sort(key=lambda own: -by_name[own].entries)
        found = {by_name[own].home.address: by_name[own] for own in (*similar, *containing)}
        return [*found.values()][:MAX_SUGGESTED]


def _linked(listed: Sequence[Listed]) -> list[Entity]:
    """Join an outside power's parts; and its envoy's, who may also hold office in that country."""
    envoys = {(power, item.name) for item in listed for power in item.powers}
    homes = {(_slug_of(power), name): power for power, name in envoys}
    groups: dict[object, list[Listed]] = {}
    for item in listed:
        key: object = item.address
        if item.kind == "person" and (power := homes.get((item.polity, item.name))):
            groups.setdefault((power, item.name), []).insert(0, item)
            continue
        if item.powers:
            key = item.powers[0], item.name
        groups.setdefault(key, []).append(item)
    return [Entity(tuple(parts)) for parts in groups.values()]


def _slug_of(power: str) -> str | None:
    code = code_of(power)
    return country(code).slug if code else None


def _words(name: str) -> tuple[str, ...]:
    words = normalize_name(re.sub(r"['’]", "", name)).split()  # Qa'ani is one word
    return tuple(word for word in words if word not in LATIN_ARTICLES) or tuple(words)


def _is_power_abroad(item: Listed, typed: tuple[str, ...]) -> bool:
    """True for *Iran abroad*, by any name of that country."""
    if item.kind != "power" or typed[-1] != "abroad":
        return False
    code = code_of(" ".join(typed[:-1]))
    return typed[:-1] == _words(item.name) or (code is not None and code == code_of(item.name))


def _is_loosely_called(item: Listed, typed: tuple[str, ...]) -> bool:
    if item.kind == "person" and " and " in item.name:
        return False  # two who rule together, as in Andorra
    if any(_words(alias) == typed for alias in item.aliases):
        return True
    return item.kind == "person" and any(_words(own)[-len(typed) :] == typed for own in item.names)


def _is_transliterated(item: Listed, typed: tuple[str, ...]) -> bool:
    """True for another spelling; among Latin names it would be a guess, as Mayer is not Meyer."""
    if item.kind != "person" or not (item.powers or any(map(is_arabic, item.names))):
        return False
    endings = (_words(own)[-len(typed) :] for own in item.names)
    return any(starts_with_name(typed, ending) == len(typed) for ending in endings)


# --- a name with its country ----------------------------------------------------------------------


def find_entities(text: str) -> list[Entity]:
    """Return all whom a whole name means in the library, or else ``COUNTRY/NAME``."""
    if len(text) > MAX_NAME_LENGTH:
        return []
    directory = Directory.of_library()
    if found := directory.find(text):
        return found
    polity, name = split_country(text)
    return directory.find(name, polity) if polity else []


def split_country(text: str) -> tuple[str | None, str]:
    """Return the id of the polity before a slash, and the name after it; else None and all."""
    place, _, name = text.partition("/")
    try:
        return (find_polity(place.strip()), name.strip()) if name else (None, text)
    except FormateurError:
        return None, text


def only_entity(text: str, found: Sequence[Entity]) -> Entity:
    """Return the one entity that was ``found`` for a text; raise `NamesakesError` for several."""
    if len(found) == 1:
        return found[0]
    listed = sorted(
        found, key=lambda entity: (entity.home.country.removeprefix("the "), entity.home.name)
    )
    lines = [f"  {entity.describe()}: {entity.home.address}" for entity in listed[:MAX_NAMESAKES]]
    if len(listed) > MAX_NAMESAKES:
        lines.append(f"  and {len(listed) - MAX_NAMESAKES} more")
    advice = "write one of these addresses, a full name, or COUNTRY/NAME"
    message = f"{quote_value(text)} is the name of {len(found)}; {advice}:"
    raise NamesakesError(
        "\n".join([message, *lines]), text, [entity.home.address for entity in listed]
    )


def explain_unknown_name(text: str, error: FormateurError) -> FormateurError:
    """Return the ``error`` on an unknown place, for a question that also takes a profile."""
    polity, name = split_country(text)
    if match := ADDRESS.fullmatch(text):
        polity = match["polity"] if is_library_polity(match["polity"]) else None
        name = text.removeprefix(match["polity"]).split("-", 2)[-1]
    is_unknown = isinstance(error, UnknownPlaceError) and str(error).startswith(
        "there is no country"
    )
    if not (polity or is_unknown) or len(text) > MAX_NAME_LENGTH:
        return error
    similar = Directory.of_library().suggest(name, polity)
    names = join_list((f"{it.describe()}: {it.home.address}" for it in similar), "or")
    hint = f"did you mean {names}?" if similar else "try a surname, or a party's short name"
    if polity:
        where = polity_listing(polity).listed[0].country
        message = (
            f"no person or party in the record of {where} is called {quote_value(name)}; {hint}"
        )
    else:
        where = f"the {len(library_polities())} records"
        message = (
            f"{error}\nNor has any person, party or outside power in {where} that name; {hint}"
        )
    return UnknownPlaceError(message, text, [entity.home.address for entity in similar])


def explain_unknown_place(text: str, error: FormateurError) -> FormateurError:
    """Return the ``error`` on an unknown place; if a person or party has that name, one on this."""
    found = find_entities(text) if text.strip() else []
    if not found:
        return error
    countries = [*dict.fromkeys(_countries_of(found))]
    if len(countries) > MAX_SUGGESTED + 1:
        countries[MAX_SUGGESTED:] = [f"{len(countries) - MAX_SUGGESTED} more"]
    name = found[0].home.address if len(found) == 1 else quote_value(text)
    return UnknownPlaceError(
        f"{quote_value(text)} is no country, but a name from {join_list(countries, 'or')}; "
        f"write the country. For the profile: formateur brief {name}",
        text,
    )


def _countries_of(entities: Iterable[Entity]) -> Iterator[str]:
    for entity in entities:
        yield from (part.country for part in entity.parts)
