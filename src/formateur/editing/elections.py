"""The event for an election's result, which may bring new parties and a new size."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from difflib import get_close_matches
from typing import Any

from formateur.editing.table_rows import NOT_CALLED, VACANT
from formateur.errors import ModelError
from formateur.formatting import fold_text, join_list, make_id
from formateur.record.events import Election, SeatsHeld
from formateur.record.model.schema import Party, PolicyPosition, split_of
from formateur.record.polity import Situation
from formateur.record.state.chambers import UPPER, house_ids
from formateur.record.state.person_names import GENERATIONAL_SUFFIX
from formateur.storage.checks.header_checks import RESERVED_IDS
from formateur.storage.event_data import unique_name, validate_event
from formateur.syntax.parser import ASSUMPTION, ParsedSentence
from formateur.syntax.seat_patterns import upper_house_count
from formateur.voting.chamber import Composition

Data = dict[str, Any]
INDEPENDENTS = re.compile(r"independents?|others?( parties)?", re.IGNORECASE)
UNKNOWN = "unknown"  # an answer on where a new list stands
MISSPELT = 0.8  # the least difflib ratio at which a new party may be a known one


def complete_election(parsed: ParsedSentence, situation: Situation) -> ParsedSentence:
    """Return a sentence that lists seats as an election to record; any other as it is."""
    event = parsed.events[0]
    if "election" in event:
        results = [*event["election"]["seats"].items()]
    elif listed := event.get(ASSUMPTION, {}).get("seats"):
        results = [(_name(contestant, situation), int(seats)) for contestant, seats in listed]
    else:
        return parsed
    return replace(read_election(results, None, situation), unread=parsed.unread)


def _name(contestant: Data, situation: Situation) -> str:
    parties = contestant.get("parties") or [contestant.get("name", "Others")]
    if len(parties) > 1:
        raise ModelError(f"give the seats of each of {join_list(map(situation.name, parties))}")
    return str(parties[0])


def read_election(
    results: Iterable[tuple[str, int]], members: int | None, situation: Situation
) -> ParsedSentence:
    """Return the election of the first chamber from the seats by name; an unknown name is new.

    Without ``members``, a total that differs from the chamber's size is among the doubts. Where
    the rules count by groups, a name may have its group behind it: ``PVDA (dutch)``. The names
    ``vacant`` and ``not yet called`` are for the seats that no party has.

    Raises
    ------
    ModelError
        If a name is a bloc's, is ambiguous or comes twice, or the seats are not ``members``.

    Examples
    --------
    >>> import formateur as fm
    >>> austria = fm.load("Austria").on("2020-06-01")
    >>> read_election([("SPÖ", 100), ("Dawn", 83)], None, austria).notes
    ('Dawn would be added as a new party.',)
    """
    new: dict[str, Party] = {}
    seats = _seats_by_party(results, situation, new)
    total = sum(sum(split_of(split).values()) for split in seats.values())
    size = elected_chamber(situation).whole.members
    if not total or members not in (None, total):
        raise ModelError(
            f"these are {total} seats, and the chamber has {members or size}; "
            "correct a party's seats, or the size of the chamber"
        )
    doubts = [*filter(None, (doubt_name(party.name, situation) for party in new.values()))]
    if members is None and total != size and elected_chamber(situation).parties:
        doubts.append(
            f"These are {total} seats, and the chamber has had {size}: its size would change."
        )
    result: Data = {"members": total, "seats": seats}
    if next(iter(situation.procedure.chambers.values())).joins:
        result = joint_seats(situation, {elected_chamber(situation).chamber: seats})
    if vacant := result["seats"].pop(VACANT, 0):
        result[VACANT] = vacant
    if not_called := result["seats"].pop(NOT_CALLED, 0):
        result["not_called"] = not_called
    event = {"election": with_aftermath(result, situation)}
    validate_event({"date": situation.day, "unchecked": True, **event}, "the election")
    return ParsedSentence((event,), parties=new, doubts=tuple(doubts))


def _seats_by_party(
    results: Iterable[tuple[str, int]], situation: Situation, new: dict[str, Party]
) -> Data:
    """Return the seats as a file has them: a number, or numbers by group."""
    groups = elected_chamber(situation).groups
    seats: dict[str, dict[str, int]] = {}
    for written, number in results:
        name, _, group = written.removesuffix(")").rpartition(" (")
        name, group = (name, group.lower()) if group.lower() in groups else (written, "")
        is_party = name.lower() not in (VACANT, NOT_CALLED)
        party = _find_party(name, situation, new) if is_party else name.lower()
        if groups and not group and is_party:
            group = _usual_group(party, name, situation)
        if (
            group in seats.setdefault(party, {})
            or "" in seats[party]
            or (seats[party] and not group)
        ):
            raise ModelError(situation.party_names.describe_duplicate(party, name))
        seats[party][group] = number
    return {party: split.get("", split) for party, split in seats.items()}


def _usual_group(party: str, name: str, situation: Situation) -> str:
    """Return the group of a party's seats, unless the party has one; raise if that is a guess."""
    if party in situation.parties and situation.parties[party].group:
        return ""
    groups = elected_chamber(situation).groups
    held = [group for group in groups if situation.seats.get(party, {}).get(group)]
    # A group of one is the chair.
    possible = [group for group in held or groups if groups[group].members > 1] or held
    if len(possible) != 1:
        forms = join_list((f"'{name} ({group})'" for group in possible), "or")
        raise ModelError(f"the rules count by groups; give the seats of {name} as {forms}")
    return possible[0]


def elected_chamber(situation: Situation) -> Composition:
    """Return the first chamber; where two sit jointly, the lower."""
    return situation.chamber(house_ids(situation.procedure)[0])


def _find_party(name: str, situation: Situation, new: dict[str, Party]) -> str:
    """Return the id of a party; an unknown one is put into ``new``."""
    known = {**situation.period.known_parties, **situation.parties}
    found = name if name in known else situation.party_names.find_one(name)
    if found and found in situation.blocs:
        parts = join_list(map(situation.name, situation.parties_of([found])))
        raise ModelError(f"{situation.name(found)} is not one party; name each of {parts}")
    if found:
        return found
    party_id = new_id(name, {*known, *situation.blocs})
    new[party_id] = Party(name=name, independents=bool(INDEPENDENTS.fullmatch(name)))
    return party_id


def read_upper_house(
    results: Iterable[tuple[str, int]], members: int | None, situation: Situation
) -> ParsedSentence:
    """Return the count of an upper house from the seats by name, which may be only the elected.

    Raises
    ------
    ModelError
        As for `read_election`, and if the polity has no upper house or its size is not known.

    Examples
    --------
    >>> import formateur as fm
    >>> spain = fm.load("Spain").on("2024-01-01")
    >>> read_upper_house([("PP", 120), ("PSOE", 88)], 266, spain).events[0]["count"]["not_listed"]
    58
    """
    if not has_upper_house(situation):
        raise ModelError("the record knows no upper house here; enter an election instead")
    size = members or upper_house_size(situation)
    if size is None:
        raise ModelError("the size of the upper house is not on record; give it")
    new: dict[str, Party] = {}
    seats: dict[str, int] = {}
    for name, number in results:
        party = VACANT if name.lower() == VACANT else _find_party(name, situation, new)
        if party in seats:
            raise ModelError(situation.party_names.describe_duplicate(party, name))
        seats[party] = number
    count = upper_house_count(seats, size)
    if vacant := count["seats"].pop(VACANT, 0):
        count[VACANT] = vacant
    doubts = filter(None, (doubt_name(party.name, situation) for party in new.values()))
    return ParsedSentence(({"count": count},), parties=new, doubts=tuple(doubts))


def has_upper_house(situation: Situation) -> bool:
    """True if the polity has an upper house that is counted apart from the lower."""
    chambers = situation.procedure.chambers
    if next(iter(chambers.values())).joins:  # both houses are elected, and counted, as one
        return False
    return UPPER in chambers or UPPER in situation.polity.file.chambers


def upper_house_size(situation: Situation) -> int | None:
    """Return the members of the upper house, by the rules or its last count; None if not known."""
    if UPPER in situation.procedure.chambers:
        return situation.chamber(UPPER).whole.members or None
    for entry in reversed(situation.polity.log):
        count = entry.what
        if isinstance(count, SeatsHeld) and count.chamber == UPPER and entry.day <= situation.day:
            return count.members
    return None


def unplaced_lists(parsed: ParsedSentence, situation: Situation) -> dict[str, Party]:
    """Return by id the lists of an election that are new to the library, and have no politics."""
    known, lists = {**situation.period.known_parties, **parsed.parties}, {}
    for key in parsed.events[0].get("election", {}).get("seats", ()):
        party = known.get(key)
        is_new = key not in situation.polity.file.parties and not situation.lower_seats_of(key)
        if party and is_new and not (party.independents or party.predecessors or party.positions):
            lists[key] = party
    return lists


def place_new_lists(
    parsed: ParsedSentence, answers: Mapping[str, str], situation: Situation
) -> ParsedSentence:
    """Return an election whose new lists succeed a party, or stand where the ``answers`` say.

    An answer is a party, several joined by ``+``, a number from 0 (left) to 10 (right), or
    ``unknown``. A successor inherits position and colour; the election gives it its side.

    Raises
    ------
    FormateurError
        If a name is none of the election's new lists, or an answer is none of these.

    Examples
    --------
    >>> import formateur as fm
    >>> austria = fm.load("Austria").on("2020-06-01")
    >>> election = read_election([("SPÖ", 100), ("Dawn", 83)], None, austria)
    >>> place_new_lists(election, {"Dawn": "Greens"}, austria).parties["dawn"].predecessors
    ('gruene',)
    """
    seats = parsed.events[0].get("election", {}).get("seats", ())
    known = {**situation.period.known_parties, **parsed.parties}
    own = [key for key in seats if key in known and key not in situation.polity.file.parties]
    ids = {fold_text(known[key].name): key for key in own}
    parties = dict(parsed.parties)
    for name, answer in answers.items():
        key = ids.get(fold_text(name))
        if key is None and (returning := _returning_party(name, parsed, situation)):
            remark = (
                f"The record knows {known[returning].name}, and keeps what it has on its politics."
            )
            parsed = replace(parsed, remarks=(*parsed.remarks, remark))
            continue
        if key is None:
            raise ModelError(
                f"{name!r} is no new list of this election; give its name as in the result"
            )
        blank = known[key].model_copy(update={"predecessors": (), "positions": {}})
        parties[key] = _placed(blank, answer.strip(), situation)
    return replace(parsed, parties=parties)


def _returning_party(name: str, election: ParsedSentence, situation: Situation) -> str | None:
    """Return the library's party of that ``name``, if it had no seats and wins some."""
    for key in election.events[0].get("election", {}).get("seats", ()):
        party = situation.polity.file.parties.get(key)
        if party is None or situation.lower_seats_of(key):
            continue
        names = filter(None, (key, party.name, party.label, party.native, *party.aliases))
        if fold_text(name) in map(fold_text, names):
            return str(key)
    return None


def _placed(party: Party, answer: str, situation: Situation) -> Party:
    if answer.lower() == UNKNOWN:
        return party
    if re.fullmatch(r"[0-9](\.[0-9]{1,2})?|10", answer):
        position = PolicyPosition.model_validate({"value": answer, "source": "entered by hand"})
        return party.model_copy(update={"positions": {"left_right": position}})
    known = {**situation.period.known_parties, **situation.parties}
    predecessors: dict[str, Party] = {}
    names = [answer] if situation.party_names.find(answer) else answer.split("+")
    for name in map(str.strip, names):
        found = situation.party_names.find_one(name)
        if found is None:
            remedy = f"name a party, or give a number from 0 (left) to 10 (right), or {UNKNOWN}"
            raise ModelError(f"{party.name} cannot succeed {name!r}, which is no party; {remedy}")
        predecessors |= {key: known[key] for key in situation.parties_of([found])}
    seats = {key: situation.lower_seats_of(key) for key in predecessors}
    return party.succeeding(predecessors, seats)


def doubt_name(name: str, situation: Situation) -> str | None:
    """Return the doubt about a new party whose name may be a misspelling; None if there is none."""
    similar = get_close_matches(name, [*map(situation.name, situation.parties)], 1, MISSPELT)
    return f"{name} is taken for a new party, and not for {similar[0]}." if similar else None


def doubt_person(name: str, situation: Situation) -> str | None:
    """Return the doubt about a new person whose name is much like one on record, or None."""
    known = {fold_text(person.name): person.name for person in situation.period.people.values()}
    if GENERATIONAL_SUFFIX.fullmatch(fold_text(name).split()[-1].rstrip(".")):
        return None  # the child of somebody on record
    similar = get_close_matches(fold_text(name), known, 1, MISSPELT)
    return (
        f"{name} is taken for somebody new, and not for {known[similar[0]]}." if similar else None
    )


def with_aftermath(result: Data, situation: Situation) -> Data:
    """Return an election's data, marked ``continues`` if no government formation follows."""
    polity = situation.polity
    is_formed = polity.file.system in ("parliamentary", "semi-presidential")
    if polity.file.system in ("monarchy", "supranational"):  # Spain is one, and so is Qatar
        held = [
            entry.what for entry in polity.corrected_history if isinstance(entry.what, Election)
        ]
        is_formed = bool(held) and not held[-1].continues
    return result if is_formed else {**result, "continues": True}


def joint_seats(situation: Situation, houses: Mapping[str, Mapping[str, int]]) -> Data:
    """Return the size and seats of a joint sitting; a house that is not given keeps its seats."""
    splits = {**situation.seats, VACANT: situation.vacant}
    for house, seats in houses.items():
        splits = {
            key: {**splits.get(key, {}), house: seats.get(key, 0)} for key in (*splits, *seats)
        }
    held = {key: _drop_zeros(split) for key, split in splits.items() if any(split.values())}
    return {"members": sum(sum(split.values()) for split in held.values()), "seats": held}


def _drop_zeros(split: Mapping[str, int]) -> dict[str, int]:
    return {chamber: seats for chamber, seats in split.items() if seats}


def new_id(name: str, used: Iterable[str]) -> str:
    """Return an id for a new party or person that is neither used nor reserved."""
    taken = {used_id.replace("_", "-") for used_id in (*used, *RESERVED_IDS)}
    return unique_name(make_id(name).replace("_", "-"), taken).replace("-", "_")
