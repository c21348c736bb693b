"""The names that the search finds in one polity. They are cached, so that it loads no record."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import Any, NamedTuple

from pydantic import BaseModel

from formateur.constitution.step_text import is_deputy_step
from formateur.formatting import capitalize
from formateur.history.succession import cabinets, person_of
from formateur.record.derived.patron_acts import patron_acts
from formateur.record.events import Act, BlocChange, Incident, PutForward
from formateur.record.period import Formation
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.wording.naming import Names
from formateur.storage.lookup import headers_of_polity
from formateur.storage.polity_cache import cached_for_polity
from formateur.voting.references import find_references

Spellings = tuple[str, ...]  # the English name, then others; some may be empty


class SearchedParty(NamedTuple):
    """A party that has ``seats`` in the first chamber today, or ``leaders``."""

    names: Spellings
    seats: int
    leaders: tuple[str, ...]


class PastActor(NamedTuple):
    """Somebody whom the record names, ``age_days`` before it ends; None if no event does.

    They lead to the ``page`` of a formation, or else to the governments of a ``year``.
    """

    kind: str
    names: Spellings
    age_days: int | None
    page: str = ""
    year: str = ""


class PolityNames(BaseModel, frozen=True):
    """Everybody and everything that has a name in a polity, without the user's events.

    Attributes
    ----------
    members
        The size of its parliament today.
    leaders, past_leaders
        Pairs: the office and the name of who holds it; a name and the first day of their cabinet.
    in_formations, people
        The actors of its formations, the latest first; and the actors of its whole log.
    events
        By a person's name, the formations whose events name them, the most often first.
    """

    members: int
    leaders: list[tuple[str, str]]
    chambers: list[str]
    parties: list[SearchedParty]
    past_leaders: list[tuple[str, str]]
    in_formations: list[PastActor]
    people: list[PastActor]
    events: dict[str, list[str]]


def polity_names(polity_id: str) -> PolityNames:
    """Return the names of a polity of the library, from the cache.

    Examples
    --------
    >>> "Bundestag" in " ".join(polity_names("germany").chambers)
    True
    """
    return PolityNames.model_validate(cached_for_polity("names", polity_id, _read, with_own=False))


def _read(polity: Polity) -> dict[str, Any]:
    today = polity.on(polity.ends)
    in_law = (chamber.name for chamber in today.procedure.chambers.values())
    return {
        "members": today.composition().whole.members,
        "leaders": list(_leaders(today)),
        "chambers": [*polity.file.chambers.values(), *in_law],
        "parties": list(_parties(today)),
        "past_leaders": list(_past_leaders(polity)),
        "in_formations": list(_formation_actors(polity)),
        "people": list(_logged_actors(polity)),
        "events": _formations_by_person(polity),
    }


def _spellings(actor: Mapping[str, Any]) -> Spellings:
    others = (actor.get(key) or "" for key in ("short", "surname", "native"))
    return actor["name"], *others, *actor.get("aliases", ())


def _leaders(today: Situation) -> Iterator[tuple[str, str]]:
    names = Names(today)
    if names.head:
        yield capitalize(today.polity.file.head_of_government.title), names.head
    if head_of_state := names.known_person(today.head_of_state):
        yield "Head of state", head_of_state


def _parties(today: Situation) -> Iterator[SearchedParty]:
    for party_id, party in today.parties.items():
        seats = today.lower_seats_of(party_id)
        if (seats or party.leader) and not party.independents:
            yield SearchedParty(_spellings(party.model_dump()), seats, tuple(party.leaders))


def _past_leaders(polity: Polity) -> Iterator[tuple[str, str]]:
    for cabinet in cabinets(polity):
        if person := person_of(polity, cabinet):
            yield person.name, str(cabinet.began)


def _formation_actors(polity: Polity) -> Iterator[PastActor]:
    headers = headers_of_polity(polity.id)
    for formation in reversed([*polity.formations()]):
        age_days = (polity.ends - formation.ends).days
        envoys = [envoy for act in patron_acts(formation) for envoy in act.envoys]
        for kind, names in _actors_in(headers[formation.id], envoys):
            yield PastActor(kind, names, age_days, page=formation.id)


def _actors_in(header: Mapping[str, Any], envoys: Iterable[str]) -> Iterator[tuple[str, Spellings]]:
    """Yield the kind and the names of each of a formation's ``envoys``, and of its own actors."""
    for envoy in envoys:
        if envoy[0].isupper():  # not "leaders of Qatar (not named)"
            yield "Envoy", (envoy,)
    for person in (header.get("people") or {}).values():
        yield "Politician", _spellings(person)
    for bloc in header["blocs"].values():
        yield "Bloc", _spellings(bloc)
    for party in header["parties"].values():
        if not party.get("independents"):
            yield "Party", _spellings(party)
            if party.get("leader"):
                yield "Politician", (party["leader"],)


def _formations_by_person(polity: Polity) -> dict[str, list[str]]:
    mentions: dict[str, Counter[str]] = {}
    for formation in reversed([*polity.formations()]):
        for name in _named_in_events(formation):
            mentions.setdefault(name, Counter())[formation.id] += 1
    ranked = {}
    for name, pages in mentions.items():
        ranked[name] = [page for page, _ in pages.most_common()]
    return ranked


def _named_in_events(formation: Formation) -> Iterator[str]:
    """Yield those whom the page of a ``formation`` names among its events, without wording these.

    They paid a visit that is no rumour, had a mandate, stood for an office, or made the news.
    """
    for act in patron_acts(formation):
        if act.entry and act.confidence != "low":
            yield from act.envoys
    # Not "a nominee of the BSP"
    people = {key: item.name for key, item in formation.people.items() if item.name[0].isupper()}
    for entry in formation.entries:
        match entry.what:
            case Act(whom=str(key), step=step) | PutForward(candidate=key, step=step):
                if key in people and not is_deputy_step(step or "", formation.constitution.base):
                    yield people[key]
            case Incident(text=text) if entry.event.news:
                yield from (name for name in people.values() if name in text)


def _logged_actors(polity: Polity) -> Iterator[PastActor]:
    """Yield the people, parties and blocs of all years, each with the last that names it."""
    actors: list[tuple[str, str, BaseModel]] = []
    actors += [("Politician", key, person) for key, person in polity.file.people.items()]
    for key, party in polity.file.parties.items():
        if not party.independents:
            actors.append(("Party", key, party.on(date.max)))  # with its former names
    last_days = {}
    for entry in polity.log:
        if isinstance(bloc := entry.what, BlocChange) and bloc.forms and bloc.name:
            actors.append(("Bloc", bloc.forms, bloc))
            last_days[bloc.forms] = entry.day
        for reference in find_references(entry.what):
            last_days[reference.name] = entry.day
    for kind, key, actor in actors:
        names = _spellings(actor.model_dump())
        if day := last_days.get(key):
            yield PastActor(kind, names, (polity.ends - day).days, year=str(day.year))
        else:
            yield PastActor(kind, names, None)
