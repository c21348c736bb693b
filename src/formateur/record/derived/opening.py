"""How a period opens: its header, derived from the log up to its first day.

A user's self-contained file states its header by hand. In the library nobody writes one: seats,
government and dates to come follow from the earlier events, so they cannot jump between ranges.
"""

from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from itertools import chain
from typing import Any

from formateur.constitution.state import Dissolution
from formateur.record.derived.party_sizes import is_joint_group
from formateur.record.events import Commit, GovernmentChange, PartyChange
from formateur.record.model.commitments import NeverWith, NotRelyingOn, Together
from formateur.record.model.event import Entry, Event, Subject, sort_entries
from formateur.record.model.ranges import DayRange
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.record.replay.builder import StateBuilder
from formateur.record.situation import Situation
from formateur.record.state.blocs import Bloc
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.voting.references import Reference, ReferenceKind, find_references
from formateur.voting.scalars import FrozenModel

Data = dict[str, Any]
PEOPLE = (ReferenceKind.PERSON, ReferenceKind.SOMEBODY, ReferenceKind.HOLDER)


def history_within(polity: Polity, days: DayRange) -> tuple[Entry, ...]:
    """Return the history's events of a range, without those by which it opens."""
    return tuple(
        entry for entry in polity.history if entry.day in days and not is_opening_event(entry, days)
    )


def is_opening_event(entry: Entry, days: DayRange) -> bool:
    """Return whether an event is an election or a seat count on a range's first day."""
    is_own_election = bool(entry.overlay) and entry.event.kind == "election"
    opens = entry.is_first_of_day or (is_own_election and not days.is_day_by_day)
    return opens and entry.day == days.begins


def opening_situation(polity: Polity, days: DayRange, previous: Period) -> Situation:
    """Return the situation in which a range opens: after its election or seat count, if any.

    ``previous`` is the period before it, or an empty one for the first range.
    """
    is_first = days == polity.ranges[0]
    log = polity.history if is_first else polity.log
    entries = [
        entry
        for entry in log
        if is_opening_event(entry, days) or (is_first and entry.day < days.begins)
    ]
    period = replace(
        previous,
        entries=(*previous.entries, *entries),
        sources={**polity.sources, **previous.sources},
        people={**polity.file.people, **previous.people},
    )
    builder = StateBuilder(period, max(period.known, days.begins))
    return builder.apply_until(days.begins).situation()


def header_of(situation: Situation, *, with_commitments: bool = True) -> Data:
    """Return the header of a period that opens in a situation, as plain data.

    Parameters
    ----------
    situation
        Gives the seats, the government, the head of state and the dates to come.
    with_commitments
        Also keep the blocs, and the commitments that outlast a period. Otherwise only the joint
        groups are kept, and only after a user's election; and the blocs that a user's events name.

    Returns
    -------
    dict
        Keys of a `PeriodFile`, without its id, title, constitution, holders and events.
    """
    state, period = situation.state, situation.period
    earlier, blocs = _basis_events(situation), {}
    if with_commitments:
        earlier += _standing_commitments(situation)
        blocs = {bloc_id: _bloc_data(bloc) for bloc_id, bloc in situation.blocs.items()}
    else:
        for pledge in _reelected_groups(situation):
            earlier.append(_as_standing(pledge))
            bloc_id = pledge.commitment.by[0]
            blocs[bloc_id] = _bloc_data(situation.blocs[bloc_id])
        # A user's event that is carried over must find the blocs that it names, as a cabinet may.
        named = _references_in(event for event in earlier if event.overlay)
        for bloc_id in sorted(_ids(named, [ReferenceKind.ACTOR])):
            if bloc_id in situation.blocs:
                blocs[bloc_id] = _bloc_data(situation.blocs[bloc_id])
    parties = _parties_data(situation, _named_parties(situation, earlier, blocs))
    references = _references_in(earlier)
    people = {situation.government.head, *_ids(references, PEOPLE)}
    cited = _ids(references, [ReferenceKind.SOURCE]) | _profile_sources(parties | blocs)
    seats = situation.basis.get(Subject.SEATS)
    is_just_elected = situation.follows_election and state.election_day == situation.day
    header = {
        "election": state.election_day,
        "begins": None if is_just_elected else situation.day,
        "based_on": seats.event.sources if seats else (),
        "parties": parties,
        "vacant": _seats_data(situation.vacant),
        "blocs": blocs,
        "government": _government_data(situation),
        "dissolved": state.dissolution and _dissolution_data(state.dissolution),
        "earlier": [event.to_data() for event in earlier],
        "people": _dump_selected(period.people, people),
        "sources": _dump_selected(period.sources, cited),
    }
    return _without_empty(header)


def leader_header(situation: Situation) -> Data:
    """Return the header of a period with only its leaders on record, after a followed formation.

    Seats and cabinet are left behind, since the election that replaces them is not on record.
    """
    kept = (Subject.GOVERNMENT, Subject.HEAD_OF_STATE)
    leader = replace(
        situation,
        state=replace(situation.state, election_day=None, dissolution=None),
        basis={subject: entry for subject, entry in situation.basis.items() if subject in kept},
        cabinet=replace(situation.cabinet, parties=(), support=()),
        leaders={},
        election_count=None,
        seats={},
        vacant={},
    )
    return header_of(leader, with_commitments=False)


def _basis_events(situation: Situation) -> list[Event]:
    """Return the events on which a situation's facts, dates to come and setback rest."""
    basis = (*situation.basis.values(), *situation.schedule, *situation.leaders.values())
    entries = {entry.key: entry for entry in basis}
    if count := situation.election_count:
        entries[count.key] = count
    if setback := situation.setback:
        entries[setback.entry.key] = setback.entry
    return [*map(_with_origin, sort_entries(entries.values()))]


def _named_parties(situation: Situation, earlier: list[Event], blocs: Iterable[str]) -> set[str]:
    """Return the parties that a header must define even if they have no seats."""
    cabinet = situation.cabinet
    named = {
        *situation.parties_of((*cabinet.parties, *cabinet.support, *blocs)),
        *situation.leaders,
    }
    lasting = (event for event in earlier if isinstance(event.what, Commit) or event.what.fate)
    named |= _ids(_references_in(lasting), [ReferenceKind.ACTOR])
    for party_id in filter(situation.seats_of, situation.parties):
        named.update(situation.parties[party_id].follows)
    return named


def _parties_data(situation: Situation, named: set[str]) -> Data:
    largest_first = sorted(situation.parties, key=lambda party: -situation.lower_seats_of(party))
    return {
        party_id: _dump(situation.parties[party_id])
        | {"seats": _seats_data(situation.seats.get(party_id, {}))}
        for party_id in largest_first
        if situation.seats_of(party_id) or party_id in named
    }


def _government_data(situation: Situation) -> Data:
    government, cabinet = situation.government, situation.cabinet
    data = {
        "head": government.head,
        "since": government.since,
        "formed": cabinet.since,
        "cabinet": situation.parties_of(cabinet.parties),
        "support": situation.parties_of(cabinet.support),
        "opposition": [*filter(situation.seats_of, cabinet.opposition)],
        "unknown": [*filter(situation.seats_of, cabinet.unknown)],
        "status": cabinet.status,
        "outgoing": situation.awaits_government,
        "outgoing_since": situation.state.formation_start if situation.awaits_government else None,
    }
    return _without_empty(data)


def _dissolution_data(dissolution: Dissolution) -> Data:
    return _without_empty({"since": dissolution.since, "election": dissolution.election_due})


def _with_origin(entry: Entry) -> Event:
    """Return an entry's event, so marked that a user's stays theirs in the next range."""
    return (
        entry.event.model_copy(update={"overlay": entry.overlay}) if entry.overlay else entry.event
    )


def _standing_commitments(situation: Situation) -> Iterator[Event]:
    """Yield the commitments that outlast a period, unless its government breaks them.

    They are the unconditional refusals to govern together, and a bloc's pledge to act as one.
    """
    governing = {*situation.parties_of((*situation.cabinet.parties, *situation.cabinet.support))}
    for active in situation.commitments.values():
        terms = active.commitment
        if not isinstance(terms, NeverWith | NotRelyingOn | Together) or terms.when or terms.unless:
            continue
        authors, others = map(situation.parties_of, (terms.by, terms.subject))
        if isinstance(terms, Together):
            is_undivided = governing.isdisjoint(others) or governing.issuperset(others)
            is_standing = is_undivided and terms.by[0] in situation.period.file.blocs
        else:
            is_standing = governing.isdisjoint(authors) or governing.isdisjoint(others)
        if is_standing:
            yield _as_standing(active)


def _as_standing(active: ActiveCommitment) -> Event:
    """Return the event by which a header has a commitment in its present terms."""
    pledge = Commit(terms=active.commitment)
    return _with_origin(active.latest).model_copy(update={"what": pledge, "id": None})


def _reelected_groups(situation: Situation) -> Iterator[ActiveCommitment]:
    """Yield the unity of each joint group, such as the CDU/CSU, that a user's election has seated.

    The library states these groups anew for each parliament; a user only enters the seats.
    """
    election = situation.basis.get(Subject.ELECTION)
    if election is None or not election.overlay or election.event.replaces:
        return
    for active in situation.commitments.values():
        bloc = active.commitment.by[0]
        if bloc not in situation.blocs or not is_joint_group(active.commitment, situation):
            continue
        if situation.bloc_seats(bloc) or not situation.composition().parties:
            yield active


def complete_header(polity: Polity, days: DayRange, header: Data, own: Mapping[str, Any]) -> Data:
    """Return a derived header with the polity's facts, and with what a formation's file adds.

    Parameters
    ----------
    polity, days
        The polity and the range.
    header
        The result of `header_of`.
    own
        The data of the file that follows the range day by day; empty if there is none.
    """
    entries = history_within(polity, days)
    references = [reference for entry in entries for reference in entry.references]
    last_day = days.until or max(polity.file.as_of, days.begins)
    parties = _complete_parties(polity, header, own.get("parties") or {}, last_day)
    people = _people(polity, header, entries, references, parties)
    people |= _own_people(polity, own.get("people") or {})
    blocs = own.get("blocs") or header.get("blocs", {})
    cited = _ids(references, [ReferenceKind.SOURCE]) | _profile_sources(parties)
    sources = _inherited_sources(header, parties | blocs) | _dump_selected(polity.sources, cited)
    head_of_state = polity.file.head_of_state
    completed = {
        "formation": days.id,
        "note": polity.file.note,
        "head_of_state": head_of_state and _dump(head_of_state),
        **own,
        **{key: value for key, value in header.items() if key not in ("blocs", "people")},
        "begins": header.get("begins"),
        "until": days.until,
        "as_of": None if days.until else own.get("as_of", last_day),
        "parties": parties,
        "blocs": blocs,
        "people": people,
        "sources": {**sources, **(own.get("sources") or {})},
    }
    return _without_empty(completed) | {"parties": parties}


def _complete_parties(polity: Polity, header: Data, own_parties: Data, last_day: date) -> Data:
    """Return the parties with the polity's names, the header's seats, and what a file adds."""
    renamed = {entry.what.renames for entry in polity.added if isinstance(entry.what, PartyChange)}
    parties = {}
    for party_id in {**own_parties, **header.get("parties", {})}:
        derived = header.get("parties", {}).get(party_id, {})
        party = polity.file.parties.get(party_id)
        has_own_name = party_id in renamed and derived  # the library does not know the new one
        identity = _dump(party.on(last_day)) if party and not has_own_name else derived
        group = {"group": derived["group"]} if "group" in derived else {}
        parties[party_id] = {
            **group,
            **identity,
            "seats": derived.get("seats", 0),
            **(own_parties.get(party_id) or {}),
        }
    return parties


def _own_people(polity: Polity, own: Data) -> Data:
    """Return the people of a formation's file, each with what the polity has on them."""
    known = _dump_selected(polity.file.people, own)
    return {key: known.get(key, {}) | (person or {}) for key, person in own.items()}


def _inherited_sources(header: Data, actors: Data) -> Data:
    """Return a header's sources, without those of profiles that the actors do not carry on."""
    dropped = _profile_sources(header.get("parties", {}) | header.get("blocs", {}))
    if dropped:
        dropped -= _profile_sources(actors) | _earlier_sources(header)
    return {key: item for key, item in header.get("sources", {}).items() if key not in dropped}


def _people(
    polity: Polity,
    header: Data,
    entries: Iterable[Entry],
    references: list[Reference],
    parties: Data,
) -> Data:
    """Return everybody whom a header or these entries name, each with their party of that time."""
    people: Data = {**header.get("people", {})}
    for person_id in sorted({*people, *_ids(references, PEOPLE)} & polity.file.people.keys()):
        former_party = people.get(person_id, {}).get("party")
        people[person_id] = _dump(polity.file.people[person_id])
        if former_party:
            people[person_id]["party"] = former_party
    for entry in entries:
        if isinstance(entry.what, GovernmentChange) and entry.what.head and entry.what.party:
            people[entry.what.head]["party"] = entry.what.party
    known = {*parties, *_ids(references, ReferenceKind)}
    for person in people.values():
        if person.get("party") not in known:
            person.pop("party", None)
    return people


def _references_in(events: Iterable[Event]) -> list[Reference]:
    return list(chain.from_iterable(map(find_references, events)))


def _ids(references: Iterable[Reference], kinds: Iterable[ReferenceKind]) -> set[str]:
    """Return the ids that some ``references`` name, if they are of these ``kinds``."""
    wanted = set(kinds)
    return {reference.name for reference in references if reference.kind in wanted}


def _profile_sources(actors: Mapping[str, Data]) -> set[str]:
    """Return the sources of the profiles of some parties and blocs."""
    profiles = [actor.get("profile") for actor in actors.values()]
    cited = (item.get("sources") or () for item in profiles if isinstance(item, dict))
    return {*map(str, chain.from_iterable(cited))}


def _earlier_sources(header: Data) -> set[str]:
    """Return the sources of the events on which a header rests."""
    events = map(Event.model_validate, header.get("earlier", ()))
    return _ids(_references_in(events), [ReferenceKind.SOURCE])


def _bloc_data(bloc: Bloc) -> Data:
    members = [{party: number} if number else party for party, number in bloc.members.items()]
    names = {"name": bloc.name, "aliases": bloc.aliases, "article": bloc.article}
    profile = bloc.profile and _dump(bloc.profile)
    return _without_empty({**names, "members": members, "profile": profile})


def _seats_data(seats: Mapping[str, int]) -> int | dict[str, int]:
    """Return seats as a file has them: a number, or numbers by chamber or group."""
    held = {key: number for key, number in seats.items() if number}
    if held.keys() <= {""}:
        return held.get("", 0)
    return {key or "lower": number for key, number in held.items()}


def _dump(model: FrozenModel) -> Data:
    return model.model_dump(mode="json", by_alias=True, exclude_defaults=True)


def _dump_selected(models: Mapping[str, FrozenModel], ids: Container[str | None]) -> Data:
    return {key: _dump(model) for key, model in models.items() if key in ids}


def _without_empty(data: Data) -> Data:
    return {key: value for key, value in data.items() if value}
