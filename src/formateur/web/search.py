"""The search index, in parts: a small one for most searches, and the rest for when it is needed."""

import unicodedata
from collections.abc import Callable, Iterable, Iterator
from datetime import date
from difflib import get_close_matches
from functools import cache
from itertools import groupby
from operator import attrgetter, itemgetter
from typing import NamedTuple

from formateur.analysis.goals.vote_menu import VOTE_KINDS
from formateur.record.catalog.countries import (
    countries,
    country,
    country_of,
    demonyms,
    places,
    sovereign_of,
)
from formateur.record.catalog.library import (
    library_constitutions,
    library_formations,
    library_polities,
    polity_id_of,
)
from formateur.report.document.messages import as_heading, phrase
from formateur.report.world.query import region_names
from formateur.spelling import PLAIN_LETTERS, normalize_name
from formateur.storage.files import load_or_library
from formateur.storage.old_files import own_polities
from formateur.web.addresses import year_address
from formateur.web.render import script_call
from formateur.web.search_names import PastActor, PolityNames, SearchedParty, polity_names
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
# The kind of a polity's own entry. matching.js weighs each kind by its name, in KINDS, and takes
# one that it does not know for the title of an office holder.
POLITY = "Today"
# Who took part in a formation, or was named in an event, so shortly before the record ends is
# looked for on today's page. A former head of government is so only in the first year.
ACTIVE_DAYS, ACTIVE_HEAD_DAYS = 4 * 365, 365
REGIONAL_SEAT = 0.2  # in national seats, for ranking parties: Reform UK is first that of Britain


class SearchEntry(NamedTuple):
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
    in_formations, people = [], []
    for polity_id, names in _names_by_polity().items():
        in_formations += [(polity_id, actor) for actor in names.in_formations]
        people += [(polity_id, actor) for actor in names.people]
    actors = [*in_formations, *people]
    # The order gives the rank and, since the first entry of a name wins, its page.
    entries = merge_entries(
        [
            *_places(),
            *_parties(),
            *_party_leaders(),
            *_active(in_formations, ACTIVE_HEAD_DAYS),  # today's page, even for a former head
            *_past_leaders(),  # their row among the governments
            *_active(actors, ACTIVE_DAYS),  # today's page, for those who never led
            *_in_their_time(actors),  # their formation, or their year
        ]
    )
    kept = []
    for entry in entries:
        leader = leaders.get((entry.polity, entry.names[0]))
        if leader is None:
            kept.append(entry)
        elif len(entry.names) > 1:  # other spellings of somebody who leads today
            kept.append(leader._replace(names=entry.names))
    return tuple(kept)


def merge_entries(entries: Iterable[SearchEntry]) -> tuple[SearchEntry, ...]:
    """Return each name of a polity once: with its first page, and all its spellings."""
    merged: dict[tuple[str, str], SearchEntry] = {}
    for entry in entries:
        key = entry.polity, entry.names[0]
        first = merged.get(key, entry)
        names = dict.fromkeys(filter(None, (*first.names, *entry.names)))
        merged[key] = first._replace(names=tuple(names))
    return tuple(merged.values())


def country_script() -> Iterator[tuple[str, str]]:
    """Yield the first part of the index: the English names of the polities, which need no cache."""
    yield ".js", _script(_polities())


def index_scripts(today: date) -> Iterator[tuple[str, str]]:
    """Yield the three other parts of the index, each by the ending of its file's name.

    The main entries come first, with what the site of ``today`` has on each polity. The others are
    split by alphabet, since nobody types in two.
    """
    entries = [entry for entry in main_entries() if entry.kind != POLITY]
    entries += [*_demonyms(), *_world_regions()]
    site = {
        "places": {polity_id: place_contents(polity_id, today) for polity_id in library_polities()},
        "votes": {f"vote={kind}": phrase("page-vote", kind=kind) for kind in VOTE_KINDS},
    }
    yield ".js", _script(entries) + script_call("Destinations.add", site)
    others = other_entries()
    by_polity = {key: names.events for key, names in _names_by_polity().items() if names.events}
    events = script_call("Destinations.addEvents", by_polity)
    yield "-latin.js", _script(_with_spellings(others, _is_latin)) + events
    yield "-other.js", _script(_with_spellings(others, lambda name: not _is_latin(name))) + events


@cache  # both parts of the index ask of every name
def _is_latin(name: str) -> bool:
    return name.isascii() or all(
        unicodedata.name(letter, "").startswith(LATIN) for letter in name if letter.isalpha()
    )


def _with_spellings(
    entries: Iterable[SearchEntry], is_wanted: Callable[[str], bool]
) -> Iterator[SearchEntry]:
    """Yield the entries that have a wanted spelling, with only those and the English name."""
    for entry in entries:
        if spellings := [*filter(is_wanted, entry.names)]:
            yield entry._replace(names=tuple(dict.fromkeys([entry.names[0], *spellings])))


def _script(entries: Iterable[SearchEntry]) -> str:
    """Write entries as a script, because a page on a disk may not read JSON."""
    letters = {chr(letter): chr(letter).translate(PLAIN_LETTERS) for letter in PLAIN_LETTERS}
    groups = [
        (polity_id, kind, [*map(_row, group)])
        for (polity_id, kind), group in groupby(entries, key=attrgetter("polity", "kind"))
    ]
    return script_call("Matching.add", {"letters": letters, "groups": groups})


def _row(entry: SearchEntry) -> tuple[str, ...]:
    """Return an entry's target and names.

    An entry has at most one of ``page``, ``since`` and ``year``, so they share a slot. The browser
    tells them apart by their form: a name, a date, or four digits.
    """
    return entry.page or entry.since or entry.year, *entry.names


def _dated_title(name: str) -> str:
    """Name a formation or a constitution by its polity and year."""
    place = country(country_of(name))
    year = name.removeprefix(f"{place.slug}-")
    return f"{as_heading(place.name)} {year}"


@cache
def _names_by_polity() -> dict[str, PolityNames]:
    """Return each polity's names, the larger parliament first: Macron of France, not Andorra."""
    names = [(polity_id, polity_names(polity_id)) for polity_id in library_polities()]
    return dict(sorted(names, key=lambda pair: -pair[1].members))


def _polities() -> Iterator[SearchEntry]:
    for place in countries().values():
        abbreviations = (name for name in place.aliases if name.isascii() and name.isupper())
        yield SearchEntry(place.slug, POLITY, (as_heading(place.name), *abbreviations))


def _places() -> Iterator[SearchEntry]:
    """Yield polities with all their names, then regions and former countries."""
    for place in sorted(places(), key=lambda place: not place.has_government):
        if place.code in countries():
            kind = POLITY if place.has_government else "Region or former country"
            yield SearchEntry(
                country(place.code).slug, kind, (as_heading(place.name), *place.aliases)
            )


def _demonyms() -> Iterator[SearchEntry]:
    for word, place in demonyms().items():
        is_plural = word.endswith("s") and word[:-1] in demonyms()  # matching.js finds those
        if place.code in countries() and not is_plural:
            yield SearchEntry(country(place.code).slug, "Demonym", (word,))


def _world_regions() -> Iterator[SearchEntry]:
    for name in region_names():
        yield SearchEntry("", "World region", (name,))


def _leaders() -> Iterator[SearchEntry]:
    for polity_id, names in _names_by_polity().items():
        for office, name in names.leaders:
            yield SearchEntry(polity_id, office, (name,))


def _chambers() -> Iterator[SearchEntry]:
    for polity_id, names in _names_by_polity().items():
        for name in names.chambers:
            yield SearchEntry(polity_id, "Chamber", (as_heading(name),))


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


def _todays_parties() -> list[tuple[str, SearchedParty]]:
    """Return the parties with seats or a leader today, each with its polity; the largest first."""
    found = []
    for polity_id, names in _names_by_polity().items():
        code = country_of(polity_id)
        weight = 1 if sovereign_of(code) == code else REGIONAL_SEAT
        found += [(party.seats * weight, polity_id, party) for party in names.parties]
    found.sort(key=itemgetter(0), reverse=True)
    return [(polity_id, party) for _, polity_id, party in found]


def _parties() -> Iterator[SearchEntry]:
    for polity_id, party in _todays_parties():
        yield SearchEntry(polity_id, "Party", party.names)


def _party_leaders() -> Iterator[SearchEntry]:
    for polity_id, party in _todays_parties():
        for name in party.leaders:
            yield SearchEntry(polity_id, "Party leader", (name,))


def _past_leaders() -> Iterator[SearchEntry]:
    for polity_id, names in _names_by_polity().items():
        for name, since in names.past_leaders:
            yield SearchEntry(polity_id, "Past leader", (name,), since=since)


def _active(actors: Iterable[tuple[str, PastActor]], within_days: int) -> Iterator[SearchEntry]:
    """Yield those ``actors`` whose age is within a limit, with today's page as theirs."""
    for polity_id, actor in actors:
        if actor.age_days is not None and actor.age_days <= within_days:
            yield SearchEntry(polity_id, actor.kind, actor.names)


def _in_their_time(actors: Iterable[tuple[str, PastActor]]) -> Iterator[SearchEntry]:
    for polity_id, actor in actors:
        yield SearchEntry(polity_id, actor.kind, actor.names, actor.page, year=actor.year)


def added_entries() -> Iterator[SearchEntry]:
    """Yield the people and parties that only the user's own records have."""
    for polity_id in own_polities():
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
