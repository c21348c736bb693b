"""The event for an election's result, which may bring new parties and a new size."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from difflib import get_close_matches
from typing import Any, Literal

from formateur.editing.party_matching import (
    INDEPENDENTS,
    LEFT_OUT,
    NEW_MARK,
    PartyMatch,
    PartyMatcher,
)
from formateur.errors import FormateurError, ModelError
from formateur.formatting import count, format_date, join_list, make_id
from formateur.record.derived.election_counts import held_elections
from formateur.record.events import BlocChange, Election, SeatsHeld
from formateur.record.model.schema import Party, PolicyPosition, total_of, totals_by_party
from formateur.record.situation import Situation
from formateur.record.state.chambers import UPPER, house_ids
from formateur.record.state.person_names import GENERATIONAL_SUFFIX
from formateur.spelling import fold_text
from formateur.storage.checks.header_checks import RESERVED_IDS
from formateur.storage.event_data import unique_name, validate_event
from formateur.storage.party_aliases import NEW_PARTY
from formateur.syntax.name_slots import MISSPELLING_SIMILARITY
from formateur.syntax.parser import ASSUMPTION, ParsedSentence, drop_none
from formateur.syntax.seat_patterns import upper_house_count
from formateur.syntax.seat_words import NOT_CALLED, UNHELD, VACANT
from formateur.voting.chamber import Composition

Data = dict[str, Any]
Results = Sequence[tuple[str, int]]  # the seats by name
Rest = Literal["not_called", "vacant", "new_size"]  # why they are not those of the whole chamber
UNKNOWN = "unknown"  # an answer on where a new list stands


class SeatTotalError(FormateurError):
    """The question why some ``results`` do not have the ``members`` of the chamber.

    Each surface asks it in its own way, and then enters the same results with a `Rest`.
    """

    def __init__(self, results: Results, total: int, members: int) -> None:
        if total > members:
            cause = "Is a figure wrong"
        elif total == members - 1:
            cause = "Is the other one not yet called, or vacant"
        else:
            cause = f"Are the other {members - total} not yet called, or vacant"
        super().__init__(
            f"These are {total} seats, and the chamber has {members}. "
            f"{cause}, or is {total} its new size?"
        )
        self.results, self.total, self.members = results, total, members

    @property
    def answers(self) -> dict[Rest, str]:
        """Each possible answer in words."""
        answers: dict[Rest, str] = {}
        if (missing := self.members - self.total) > 0:
            seats = f"{count(missing, 'seat')} {'is' if missing == 1 else 'are'}"
            answers = {"not_called": f"{seats} not yet called", "vacant": f"{seats} vacant"}
        answers["new_size"] = f"The chamber now has {self.total} seats"
        return answers


def complete_election(parsed: ParsedSentence, situation: Situation) -> ParsedSentence:
    """Return a sentence that lists seats as an election to record; any other as it is."""
    listed = parsed.events[0].get(ASSUMPTION, {}).get("seats")
    if not listed:
        return parsed
    if re.search(r"\d", parsed.unread):  # its seats would be taken for missing ones
        raise ModelError(
            f"“{parsed.unread}” is not read; put a party's name in quotation marks, "
            "or enter the result as a table"
        )
    matcher = PartyMatcher.remembering(situation)
    results = [(_name(contestant, matcher), int(seats)) for contestant, seats in listed]
    return replace(read_election(results, None, situation), unread=parsed.unread)


def _name(contestant: Data, matcher: PartyMatcher) -> str:
    """Return the name of a sentence's ``contestant`` as it is written, unless that describes it."""
    written: str = contestant["written"]
    if "others" in contestant:
        return "Others"
    match, parties = matcher.match(written), contestant.get("parties", ())
    if match.holder != NEW_PARTY or match.partners or not parties:
        return written
    if len(parties) > 1:
        names = [*map(matcher.situation.name, parties)]
        joint = "/".join(names)
        raise ModelError(f"give the seats of each of {join_list(names)}; a joint list is {joint}")
    return str(parties[0])  # "the ruling Social Democrats"


def read_election(
    results: Results, members: int | None, situation: Situation, rest: Rest | None = None
) -> ParsedSentence:
    """Return the election of the first chamber from the seats by name; an unknown name is new.

    A joint list becomes one party, which succeeds those in it. If they are listed too, and have
    just its seats, they keep these and form a bloc.

    Parameters
    ----------
    results
        Names as `PartyMatcher.match` takes them. Where the rules count by groups, a name may have
        its group behind it: ``PVDA (dutch)``.
    members
        The chamber's size; by default it stays. A larger total is then among the doubts.
    rest
        What it means if the seats are not those of the whole chamber.

    Raises
    ------
    SeatTotalError
        If seats are missing, or are more than ``members``, and no ``rest`` says why.
    ModelError
        If a name is ambiguous or comes twice, or a ``rest`` is given for too many seats.

    Examples
    --------
    >>> import formateur as fm
    >>> austria = fm.load("Austria").on("2020-06-01")
    >>> read_election([("SPÖ", 100), ("Dawn", 83)], None, austria).notes
    ('Dawn would be added as a new party.',)
    >>> read_election([("SPÖ", 100)], None, austria, "not_called").events
    ({'election': {'members': 183, 'seats': {'spo': 100}, 'not_called': 83}},)
    """
    holders = _SeatHolders(PartyMatcher.remembering(situation))
    seats = holders.seats_by_party(results)
    blocs = holders.split_joint_lists(seats)
    total, chamber = sum(map(total_of, seats.values())), elected_chamber(situation)
    if not total:
        raise ModelError("no party has a seat; give the seats that each has won")
    size = members or (chamber.whole.members if chamber.parties else total)
    if rest == "new_size":
        size = total
    if rest is None and (total < size or (total > size and members)):
        raise SeatTotalError(holders.with_ids(results), total, size)
    if rest and total > size:
        raise ModelError(
            f"these are {total} seats, and the chamber has {size}; "
            "correct a party's seats, or the size of the chamber"
        )
    if total > size:
        holders.doubts.append(
            f"These are {total} seats, and the chamber has had {size}: its size would change."
        )
    if rest and total < size:
        seats[rest] = seats.get(rest, 0) + size - total
    result: Data = {"members": max(total, size), "seats": seats}
    if next(iter(situation.procedure.chambers.values())).joins:
        result = joint_seats(situation, {chamber.chamber: seats})
    event = {"election": with_aftermath(set_aside_unheld(result), situation)}
    validate_event({"date": situation.day, "unchecked": True, **event}, "the election")
    doubts = (*holders.doubts, *_doubt_lists_apart(seats, blocs, situation))
    # A formation that is followed day by day goes on through another election, with its blocs.
    lasting = situation.blocs.values() if situation.period.is_day_by_day else ()
    names = [bloc.name for bloc in lasting if bloc.is_electoral]
    events = (event, *({"bloc": bloc} for bloc in blocs if bloc["name"] not in names))
    return ParsedSentence(events, parties=holders.new, doubts=doubts, remarks=(*holders.remarks,))


@dataclass
class _SeatHolders:
    """Turns the names of a result into ids, and collects the ``new`` parties and what to say."""

    matcher: PartyMatcher
    new: dict[str, Party] = field(default_factory=dict)
    doubts: list[str] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)

    def find(self, name: str) -> str:
        """Return the id of a party, or a key of `NO_PARTY`; an unknown party is put into `new`."""
        matcher = self.matcher
        match = matcher.match(name)
        if match.holder is None:
            raise ModelError(f"{match.doubt}; write its id")
        if match.holder != NEW_PARTY:
            if match.doubt:
                self.doubts.append(f"{match.doubt}; it is counted as {matcher.describe(match)}.")
            if match.holder == LEFT_OUT:
                self.remarks.append(f"{name} is taken for a total, and left out.")
            elif name != match.holder and matcher.recall(name):
                self.remarks.append(f"{name} is {matcher.describe(match)}, as was said before.")
            return match.holder
        if match.doubt:
            self.doubts.append(f"{match.doubt}.")
        for party_id, party in self.new.items():
            if party.name == match.name:
                return party_id
        party_id = new_id(match.name, {*matcher.parties, *matcher.situation.blocs, *self.new})
        self.new[party_id] = define_party(match, matcher)
        return party_id

    def with_ids(self, results: Results) -> Results:
        """Return ``results`` with the id of each seated party that is beyond doubt, as forms do."""
        seated, named = elected_chamber(self.matcher.situation).parties, []
        for name, seats in results:
            match = self.matcher.match(name)
            is_certain = match.holder in seated and not match.doubt
            named.append((str(match.holder) if is_certain else name, seats))
        return named

    def seats_by_party(self, results: Results) -> Data:
        """Return the seats as a file has them: a number, or numbers by group."""
        situation = self.matcher.situation
        groups = elected_chamber(situation).groups
        seats: dict[str, dict[str, int]] = {}
        for written, number in results:
            name, _, group = written.removesuffix(")").rpartition(" (")
            # Ireland's chair is both a holder of a seat and a group.
            has_group = bool(name) and group.lower() in groups
            name, group = (name, group.lower()) if has_group else (written, "")
            party = self.find(name)
            if party == LEFT_OUT:
                continue
            if groups and not group and party not in UNHELD:
                group = _usual_group(party, name, situation)
            split = seats.setdefault(party, {})
            if group in split or "" in split or (split and not group):
                raise ModelError(situation.party_names.describe_duplicate(party, name))
            split[group] = number
        return {party: split.get("", split) for party, split in seats.items()}

    def split_joint_lists(self, seats: Data) -> list[Data]:
        """Take from ``seats`` each joint list whose parties have them too; return it as a bloc."""
        blocs = []
        for key, joint in [*self.new.items()]:
            members = [party for party in joint.predecessors if party in seats]
            shared = sum(total_of(seats[party]) for party in members)
            if len(members) > 1 and shared == total_of(seats[key]):
                del seats[key], self.new[key]
                bloc = {"forms": key, "name": joint.name, "article": joint.article}
                blocs.append(drop_none(bloc) | {"members": members, "electoral": True})
        return blocs


def define_party(match: PartyMatch, matcher: PartyMatcher) -> Party:
    """Return the new party of a ``match``; a joint list succeeds the parties in it."""
    party = Party(name=match.name, independents=bool(INDEPENDENTS.fullmatch(match.name)))
    if not match.partners:
        return party
    situation = matcher.situation
    for bloc in situation.blocs.values():
        if bloc.name == match.name:
            party = party.model_copy(update={"article": bloc.article})
    partners = {key: matcher.parties[key] for key in match.partners}
    return party.succeeding(partners, {key: situation.lower_seats_of(key) for key in partners})


def _doubt_lists_apart(seats: Data, blocs: Sequence[Data], situation: Situation) -> Iterator[str]:
    """Ask about parties that have stood as one list before, if as such they would come first."""
    won = {key: total_of(split) for key, split in seats.items() if key not in UNHELD}
    largest = max(won, key=won.__getitem__, default=None)
    changes = [entry.what for entry in situation.polity.log if isinstance(entry.what, BlocChange)]
    alliances = {change.bloc for change in changes if change.electoral}
    allied = [party for bloc in blocs for party in bloc["members"]]
    for bloc in situation.blocs.values():
        members = [party for party in bloc.whole if party in won and party not in allied]
        together = sum(won[party] for party in members)
        if bloc.id in alliances and largest and largest not in members and together > won[largest]:
            yield (
                f"{join_list(map(situation.name, members))} are counted apart, so they do not come "
                f"first. Did they stand as one list? Then also give {bloc.name} {together}."
            )


def set_aside_unheld(result: Data) -> Data:
    """Return a ``result`` whose vacant seats, and those not yet called, have their own fields."""
    held = {key: seats for key, seats in result["seats"].items() if key not in UNHELD}
    unheld = {key: result["seats"][key] for key in UNHELD if result["seats"].get(key)}
    return {**result, "seats": held, **unheld}


def _usual_group(party: str, name: str, situation: Situation) -> str:
    """Return the group of a party's seats, unless the party has one; raise if that is a guess."""
    if party in situation.parties and situation.parties[party].group:
        return ""
    groups = elected_chamber(situation).groups
    held = [group for group in groups if situation.seats.get(party, {}).get(group)]
    # A group of one is the chair.
    possible = [group for group in held or groups if groups[group].members > 1] or held
    if len(possible) != 1:
        name = situation.name(party) if name in situation.parties else name
        forms = join_list((f"'{name} ({group})'" for group in possible), "or")
        raise ModelError(f"the rules count by groups; give the seats of {name} as {forms}")
    return possible[0]


def elected_chamber(situation: Situation) -> Composition:
    """Return the first chamber; where two sit jointly, the lower."""
    return situation.chamber(house_ids(situation.procedure)[0])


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
    holders = _SeatHolders(PartyMatcher.remembering(situation))
    seats: dict[str, int] = {}
    for name, number in results:
        party = holders.find(name)
        if party in seats:
            raise ModelError(situation.party_names.describe_duplicate(party, name))
        if party not in (LEFT_OUT, NOT_CALLED):  # the rest of an upper house is unknown anyway
            seats[party] = number
    event = {"count": set_aside_unheld(upper_house_count(seats, size))}
    return ParsedSentence((event,), parties=holders.new, doubts=tuple(holders.doubts))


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
        held = entry.what
        if isinstance(held, SeatsHeld) and held.chamber == UPPER and entry.day <= situation.day:
            return held.members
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
        key = ids.get(fold_text(name.removesuffix(NEW_MARK)))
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


def doubt_person(name: str, situation: Situation) -> str | None:
    """Return the doubt about a new person whose name is much like one on record, or None."""
    known = {fold_text(person.name): person.name for person in situation.people.values()}
    if GENERATIONAL_SUFFIX.fullmatch(fold_text(name).split()[-1].rstrip(".")):
        return None  # the child of somebody on record
    similar = get_close_matches(fold_text(name), known, 1, MISSPELLING_SIMILARITY)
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


def doubt_repeated_result(before: Situation, after: Situation) -> list[str]:
    """Return an objection if an added result is that of the previous election, seat for seat."""
    latest, earlier = after.election_count, before.election_count
    if latest is None or (earlier and (earlier.day, earlier.what) == (latest.day, latest.what)):
        return []
    held = held_elections(entry for entry in after.polity.log if entry.day <= after.day)
    if len(held) < len(("previous", "new")) or not held[-1].result.seats:
        return []
    previous, new = held[-2:]
    if totals_by_party(new.result.seats) != totals_by_party(previous.result.seats):
        return []
    day = format_date(previous.entry.day)
    return [f"These are the seats of the election of {day}. Is it the right column or table?"]
