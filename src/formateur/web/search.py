"""The search index, in parts: a small one for most searches, and the rest for when it is needed."""

import json
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, timedelta
from difflib import get_close_matches
from functools import cache
from itertools import groupby
from operator import attrgetter, itemgetter
from typing import Any

from formateur.analysis.goals.vote_menu import VOTE_KINDS
from formateur.formatting import PLAIN_LETTERS, capitalize
from formateur.record.catalog.countries import (
    countries,
    country,
    demonyms,
    normalize_name,
    places,
    sovereign_of,
)
from formateur.record.catalog.library import (
    library_constitutions,
    library_formations,
    library_polities,
    polity_id_of,
    user_record,
)
from formateur.record.derived.patron_acts import patron_acts
from formateur.record.model.schema import Party
from formateur.record.polity import Polity, Situation
from formateur.report.document.messages import phrase
from formateur.report.wording.naming import Names
from formateur.report.world.query import region_names
from formateur.storage.files import load_or_library
from formateur.storage.lookup import formation_headers
from formateur.storage.polities import library_polity
from formateur.storage.succession import cabinets, person_of, polities
from formateur.voting.references import find_references
from formateur.web.addresses import year_address
from formateur.web.search_places import place_contents

PAGES = {
    "compare": "Compare countries, leaders, cabinets and elections",
    "formations": "Past formations",
    "follow": "Feeds and calendars",
    "laws": "The rules, country by country",
    "since-1945": "Every parliament since 1945",
    "track-record": "The forecast's track record",
    "method": "Method",
    "coverage": "Coverage",
    "corrections": "Corrections",
}
LATIN = ("LATIN", "MODIFIER")  # how Unicode's names of its letters begin
POLITY = "Today"  # the kind of a polity's own entry; matching.js knows the kinds too
# Who took part in a formation, or was named in an event, so shortly before the record ends is
# looked for on today's page. A former head of government is so only in the first year.
ACTIVE, ACTIVE_HEAD = timedelta(days=4 * 365), timedelta(days=365)
REGIONAL_SEAT = 0.2  # in national seats, for ranking parties: Reform UK is first that of Britain


@dataclass(frozen=True, slots=True)
class SearchEntry:
    """Something that can be searched for.

    Attributes
    ----------
    polity
        The id of its polity; empty for a page of the whole site.
    kind
        What it is, as shown under its name: ``Party``, ``Chancellor``.
    names
        Its English name, then other spellings.
    page
        The name of its page, if that is not the polity's.
    since
        The first day of a past leader's first government, which names its row.
    year
        The year in which the record last names somebody else of the past.
    """

    polity: str
    kind: str
    names: tuple[str, ...]
    page: str = ""
    since: str = ""
    year: str = ""

    @property
    def address(self) -> str:
        """Where the site shows it."""
        if self.year:
            return year_address(self.polity, int(self.year))
        anchor = self.since and f"#government-{self.since}"
        return f"{self.page or self.polity}.html{anchor}"

    @property
    def place(self) -> str:
        """What a command takes to answer for it: a formation's id, or else its polity's."""
        return self.page if self.page in library_formations() else self.polity


@cache
def main_entries() -> tuple[SearchEntry, ...]:
    """Return polities, their leaders and chambers, and pages: in English, in order of rank."""
    return merge_entries([*_polities(), *_leaders(), *_chambers(), *_pages()])


@cache
def other_entries() -> tuple[SearchEntry, ...]:
    """Return places in other languages, parties, and everybody else whom the record names."""
    leaders = {(entry.polity, entry.names[0]): entry for entry in _leaders()}
    in_formations = [*_formation_actors()]
    actors = [*in_formations, *_people()]
    entries = merge_entries(
        [
            *_places(),
            *_parties(),
            *_party_leaders(),
            *_active(in_formations, ACTIVE_HEAD),
            *_past_leaders(),
            *_active(actors, ACTIVE),
            *(entry for entry, _ in actors),
        ]
    )
    kept = []
    for entry in entries:
        leader = leaders.get((entry.polity, entry.names[0]))
        if leader is None:
            kept.append(entry)
        elif len(entry.names) > 1:  # other spellings of somebody who leads today
            kept.append(replace(leader, names=entry.names))
    return tuple(kept)


def merge_entries(entries: Iterable[SearchEntry]) -> tuple[SearchEntry, ...]:
    """Return each name of a polity once: with its first page, and all its spellings."""
    merged: dict[tuple[str, str], SearchEntry] = {}
    for entry in entries:
        key = entry.polity, entry.names[0]
        first = merged.get(key, entry)
        names = dict.fromkeys(filter(None, (*first.names, *entry.names)))
        merged[key] = replace(first, names=tuple(names))
    return tuple(merged.values())


def index_scripts(today: date) -> Iterator[tuple[str, str]]:
    """Yield the three parts of the index, each by the ending of its file's name.

    The main entries come first, with what the site of ``today`` has on each polity. The others are
    split by alphabet, since nobody types in two.
    """
    entries = (*main_entries(), *_demonyms(), *_world_regions())
    site = {
        "places": {polity_id: place_contents(polity_id, today) for polity_id in library_polities()},
        "votes": {f"vote={kind}": phrase("page-vote", kind=kind) for kind in VOTE_KINDS},
    }
    yield ".js", _script(entries) + _call("Destinations.add", site)
    others = other_entries()
    yield "-latin.js", _script(_with_spellings(others, _is_latin))
    yield "-other.js", _script(_with_spellings(others, lambda name: not _is_latin(name)))


def _is_latin(name: str) -> bool:
    return all(
        unicodedata.name(letter, "").startswith(LATIN) for letter in name if letter.isalpha()
    )


def _with_spellings(
    entries: Iterable[SearchEntry], is_wanted: Callable[[str], bool]
) -> Iterator[SearchEntry]:
    """Yield the entries that have a wanted spelling, with only those and the English name."""
    for entry in entries:
        if spellings := [*filter(is_wanted, entry.names)]:
            yield replace(entry, names=tuple(dict.fromkeys([entry.names[0], *spellings])))


def _script(entries: Iterable[SearchEntry]) -> str:
    """Write entries as a script, because a page on a disk may not read JSON."""
    letters = {chr(letter): chr(letter).translate(PLAIN_LETTERS) for letter in PLAIN_LETTERS}
    groups = [
        (polity_id, kind, [*map(_row, group)])
        for (polity_id, kind), group in groupby(entries, key=attrgetter("polity", "kind"))
    ]
    return _call("Matching.add", {"letters": letters, "groups": groups})


def _call(function: str, data: object) -> str:
    return f"{function}({json.dumps(data, ensure_ascii=False, separators=(',', ':'))});\n"


def _row(entry: SearchEntry) -> tuple[str, ...]:
    return entry.page or entry.since or entry.year, *entry.names


def _title(name: str) -> str:
    return capitalize(name.removeprefix("the "))


def _dated_title(name: str) -> str:
    """Name a formation or a constitution by its polity and year."""
    polity = library_polity(polity_id_of(name))
    year = name.removeprefix(f"{polity.id}-")
    return f"{_title(polity.name)} {year}"


def _names(actor: Mapping[str, Any]) -> tuple[str, ...]:
    others = (actor.get(key) or "" for key in ("short", "surname", "native"))
    return actor["name"], *others, *actor.get("aliases", ())


@cache
def _latest_situations() -> dict[str, Situation]:
    """Return how each polity stands, the larger parliament first: Macron of France, not Andorra."""
    situations = [(polity.id, polity.on(polity.ends)) for polity in polities()]
    return dict(sorted(situations, key=lambda pair: -pair[1].composition().whole.members))


def _polities() -> Iterator[SearchEntry]:
    for place in countries().values():
        abbreviations = (name for name in place.aliases if name.isascii() and name.isupper())
        yield SearchEntry(place.slug, POLITY, (_title(place.name), *abbreviations))


def _places() -> Iterator[SearchEntry]:
    """Yield polities with all their names, then regions and former countries."""
    for place in sorted(places(), key=lambda place: not place.has_government):
        if place.code in countries():
            kind = POLITY if place.has_government else "Region or former country"
            yield SearchEntry(country(place.code).slug, kind, (_title(place.name), *place.aliases))


def _demonyms() -> Iterator[SearchEntry]:
    for word, place in demonyms().items():
        is_plural = word.endswith("s") and word[:-1] in demonyms()  # matching.js finds those
        if place.code in countries() and not is_plural:
            yield SearchEntry(country(place.code).slug, "Demonym", (word,))


def _world_regions() -> Iterator[SearchEntry]:
    for name in region_names():
        yield SearchEntry("", "World region", (name,))


def _leaders() -> Iterator[SearchEntry]:
    for polity_id, situation in _latest_situations().items():
        names = Names(situation)
        if names.head:
            office = library_polity(polity_id).file.head_of_government.title
            yield SearchEntry(polity_id, capitalize(office), (names.head,))
        if head_of_state := names.known_person(situation.head_of_state):
            yield SearchEntry(polity_id, "Head of state", (head_of_state,))


def _chambers() -> Iterator[SearchEntry]:
    for polity_id, situation in _latest_situations().items():
        in_law = (chamber.name for chamber in situation.procedure.chambers.values())
        for name in (*library_polity(polity_id).file.chambers.values(), *in_law):
            yield SearchEntry(polity_id, "Chamber", (_title(name),))


def _pages() -> Iterator[SearchEntry]:
    for page, title in PAGES.items():
        yield SearchEntry("", "Page", (title, page), page)


def _dated_pages() -> Iterator[SearchEntry]:
    """Yield formations and constitutions. The browser finds them by `place_contents` instead."""
    for name in reversed(library_formations()):
        yield SearchEntry(polity_id_of(name), "Day by day", (_dated_title(name),), name)
    for name in library_constitutions():
        title = f"Law of {_dated_title(name)}"
        yield SearchEntry(polity_id_of(name), "The rules", (title,), f"law-{name}")


@cache
def _todays_parties() -> list[tuple[str, Party]]:
    """Return the parties with seats or a leader today, each with its polity; the largest first."""
    found = []
    for polity_id, situation in _latest_situations().items():
        code = situation.polity.file.code
        weight = 1 if sovereign_of(code) == code else REGIONAL_SEAT
        for party_id, party in situation.parties.items():
            seats = situation.lower_seats_of(party_id)
            if (seats or party.leader) and not party.independents:
                found.append((seats * weight, polity_id, party))
    found.sort(key=itemgetter(0), reverse=True)
    return [(polity_id, party) for _, polity_id, party in found]


def _parties() -> Iterator[SearchEntry]:
    for polity_id, party in _todays_parties():
        yield SearchEntry(polity_id, "Party", _names(party.model_dump()))


def _party_leaders() -> Iterator[SearchEntry]:
    for polity_id, party in _todays_parties():
        for name in party.leaders:
            yield SearchEntry(polity_id, "Party leader", (name,))


def _past_leaders() -> Iterator[SearchEntry]:
    for polity in map(library_polity, _latest_situations()):
        for cabinet in cabinets(polity):
            if person := person_of(polity, cabinet):
                yield SearchEntry(
                    polity.id, "Past leader", (person.name,), since=str(cabinet.began)
                )


def _formation_actors() -> Iterator[tuple[SearchEntry, timedelta]]:
    """Yield the actors of the day-by-day formations, the latest first, each with its age."""
    for polity in map(library_polity, _latest_situations()):
        for formation in reversed([*polity.formations()]):
            age = polity.ends - formation.ends
            envoys = [envoy for act in patron_acts(formation) for envoy in act.envoys]
            for kind, names in _actors_in(formation_headers()[formation.id], envoys):
                yield SearchEntry(polity.id, kind, names, formation.id), age


def _actors_in(
    header: Mapping[str, Any], envoys: Iterable[str]
) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield the kind and the names of each of a formation's ``envoys``, and of its own actors."""
    for envoy in envoys:
        if envoy[0].isupper():  # not "leaders of Qatar (not named)"
            yield "Envoy", (envoy,)
    for person in (header.get("people") or {}).values():
        yield "Politician", _names(person)
    for bloc in header["blocs"].values():
        yield "Bloc", _names(bloc)
    for party in header["parties"].values():
        if not party.get("independents"):
            yield "Party", _names(party)
            if party.get("leader"):
                yield "Politician", (party["leader"],)


def _people() -> Iterator[tuple[SearchEntry, timedelta]]:
    """Yield the people of every polity's file, each with the time since its history named them."""
    for polity in map(library_polity, _latest_situations()):
        last_days = _last_mentions(polity)
        for key, person in polity.file.people.items():
            day = last_days.get(key)
            year = str(day.year) if day else ""
            entry = SearchEntry(polity.id, "Politician", _names(person.model_dump()), year=year)
            yield entry, polity.ends - day if day else timedelta.max


def _last_mentions(polity: Polity) -> dict[str, date]:
    """Return the last day on which the history of a ``polity`` refers to each id."""
    days = {}
    for entry in polity.history:
        for reference in find_references(entry.what):
            days[reference.name] = entry.day
    return days


def _active(
    actors: Iterable[tuple[SearchEntry, timedelta]], within: timedelta
) -> Iterator[SearchEntry]:
    """Yield those ``actors`` whose age is ``within`` a limit, with today's page as theirs."""
    for entry, age in actors:
        if age <= within:
            yield replace(entry, page="", year="")


def added_entries() -> Iterator[SearchEntry]:
    """Yield the people and parties that only the user's own records have."""
    for polity_id in (name for name in library_polities() if user_record(name).is_file()):
        polity = load_or_library(polity_id)
        for overlay in polity.on(polity.ends).period.overlays.values():
            names = {key: item.name for key, item in (overlay.people | overlay.parties).items()}
            for key in sorted(
                names.keys() - polity.file.people.keys() - polity.file.parties.keys()
            ):
                yield SearchEntry(polity_id, "In your events", (names[key],))


def matching_entries(query: str) -> list[SearchEntry]:
    """Return the entries with ``query`` in a name, or else those with a similar spelling."""
    entries = merge_entries([*main_entries(), *_dated_pages(), *other_entries(), *added_entries()])
    spellings = [(entry, [*map(normalize_name, entry.names)]) for entry in entries if entry.place]
    matches = []
    for entry, names in spellings:
        if any(f" {query} " in f" {name} " for name in names):
            matches.append(entry)
    return matches or [
        entry for entry, names in spellings if get_close_matches(query, names, cutoff=0.85)
    ]
