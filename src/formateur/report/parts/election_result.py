"""The result of an election as a count: those who stood, with their gains and losses.

>>> import formateur as fm
>>> result = election_result(fm.load("Germany").on("2025-02-23"))
>>> [(party.name, party.seats, party.before) for party in result.rows[0].parties[:2]]
[('CDU/CSU', 208, 197), ('AfD', 152, 83)]
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from formateur.analysis.findings.election_lead import find_election_lead, seats_won
from formateur.record.derived.election_counts import HeldElection, held_elections
from formateur.record.derived.party_sizes import group_as_elected
from formateur.record.model.schema import total_of
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import as_heading, phrase, say
from formateur.report.document.sections import (
    PartySeats,
    SeatCount,
    SeatRow,
    Sentence,
    Threshold,
    Total,
)
from formateur.report.parts.counts import not_called_row
from formateur.report.wording.fact_evidence import event_evidence, seat_evidence
from formateur.report.wording.naming import Names, color_of


@dataclass(frozen=True, slots=True)
class EarlierSeats:
    """The ``seats`` to compare with, by party; a ``year`` if they are those of an election."""

    seats: Mapping[str, int] = field(default_factory=dict)
    names: Mapping[str, str] = field(default_factory=dict)
    year: int | None = None
    members: int | None = None
    evidence: Evidence = ()


def election_result(situation: Situation) -> SeatCount | None:
    """Return the seats won at the last election, in the units in which the lead tells them.

    A party has its seats ``before`` only where they are known, and none has while seats are still
    to be called. One that has lost all its seats is listed only if every other could be matched.
    The result is None if the seats are not on record.
    """
    lead = find_election_lead(situation)
    if lead is None or not (lead.parties or lead.not_called):
        return None
    won, members = seats_won(situation)
    earlier = EarlierSeats() if lead.not_called else _earlier_seats(situation)
    groups = group_as_elected(situation, won, lead.alliance)
    parties, notes = _compare(situation, groups, earlier, members)

    rows = []
    if parties:
        label = phrase("seats-row", row="parties")
        rows.append(SeatRow("for", label, sum(won.values()), tuple(parties)))
    total = Total(members, phrase("seats-size", upper=None))
    if lead.not_called:
        rows.append(not_called_row(situation))
        total = Total(members - lead.not_called, phrase("seats-called", members=members))
    majority = members // 2 + 1
    threshold = Threshold(majority, "in_favour", phrase("seats-majority", seats=majority))
    names = Names(situation)
    status = phrase("seats-status", kind="election", date=names.day(lead.day))
    return SeatCount(
        phrase("seats-title-election", chamber=as_heading(names.chamber()), members=members),
        situation.composition().chamber,
        members,
        tuple(rows),
        threshold,
        notes,
        topic="election",
        total=replace(total, margin=threshold.label, status=status),
    )


def _compare(
    situation: Situation,
    groups: Mapping[str, Mapping[str, int]],
    earlier: EarlierSeats,
    members: int,
) -> tuple[list[PartySeats], tuple[Sentence, ...]]:
    """Return the ``groups`` by size with their ``earlier`` seats, and the notes on those."""
    lists, parties = _earlier_lists(situation, groups, earlier), []
    for actor, seats in groups.items():
        party = _party(situation, actor, seats)
        if actor in lists:
            party = replace(party, before=sum(earlier.seats[key] for key in lists[actor]))
        parties.append(party)
    parties.sort(key=lambda party: -party.seats)
    if not lists:
        return parties, ()
    gone = []
    # Otherwise a party that seems gone may be inside a new list, or among the "others".
    if len(lists) == len(groups):
        matched = set[str]().union(*lists.values())
        gone = [key for key, seats in earlier.seats.items() if seats and key not in matched]
    return parties, _describe_changes(earlier, members, gone)


def _earlier_seats(situation: Situation) -> EarlierSeats:
    """Return the seats that the formation's file has as ``before``, or else the last result."""
    parties = situation.period.opening.parties
    before = {key: party.before for key, party in parties.items() if party.before is not None}
    if before:
        names = {key: parties[key].on(situation.period.ends).label for key in before}
        return EarlierSeats(before, names, evidence=seat_evidence(situation))
    previous = _previous_election(situation)
    if previous is None or not previous.result.seats or previous.result.not_called:
        return EarlierSeats()
    entry, result = previous.last_count, previous.result
    then = situation.polity.on(entry.day, known=situation.known)
    if _sits_jointly(then) != _sits_jointly(situation):  # one result is of two houses
        return EarlierSeats()
    seats = {party: total_of(won) for party, won in result.seats.items()}
    named = {key: number for key, number in seats.items() if not _is_residual(then, key)}
    members = result.members or then.composition().whole.members
    names = {key: Names(then).label(key) for key in named}
    return EarlierSeats(named, names, previous.entry.day.year, members, event_evidence(then, entry))


def _previous_election(situation: Situation) -> HeldElection | None:
    day = situation.state.election_day
    for held in reversed(held_elections(situation.polity.log)):
        is_earlier = day and held.entry.day < day and held.entry.known <= situation.day
        if is_earlier and not held.result.presidential:
            return held
    return None


def _sits_jointly(situation: Situation) -> bool:
    return bool(situation.procedure.chambers[situation.composition().chamber].joins)


def _is_residual(situation: Situation, party: str) -> bool:
    """True for independents and "others", who are not the same people from one time to the next."""
    return party not in situation.parties or situation.parties[party].independents


def _earlier_lists(
    situation: Situation, groups: Mapping[str, Mapping[str, int]], earlier: EarlierSeats
) -> dict[str, set[str]]:
    """Return the ids under which each of the ``groups`` had seats earlier, where that is known.

    A party stands for its predecessors, unless it shares one with a party outside its group.
    Nothing is known of one that has some of its seats under a joint list in only one result.
    """
    parties = {**situation.period.known_parties, **situation.parties}
    claimed: dict[str, set[str]] = {}
    for actor, members in groups.items():
        claimed[actor] = set()
        for key in members:
            is_same = key in earlier.seats or not parties[key].predecessors
            claimed[actor].update([key] if is_same else parties[key].predecessors)
    claims = Counter(key for keys in claimed.values() for key in keys)
    seated = Counter(key for members in groups.values() for key in members)
    in_joint_list: set[str] = set()
    for key in seated.keys() ^ earlier.seats.keys():
        if key in parties and len(parties[key].predecessors) > 1:
            in_joint_list.update(parties[key].predecessors)
    lists = {}
    for actor, keys in claimed.items():
        if in_joint_list & groups[actor].keys() & earlier.seats.keys():
            continue
        # A party keeps its own earlier seats, even if a splinter names it as its predecessor.
        own = [key for key in groups[actor] if seated[key] == 1]
        is_shared = any(claims[key] > 1 and key not in own for key in keys)
        if keys <= earlier.seats.keys() and not is_shared:
            lists[actor] = keys
    return lists


def _party(situation: Situation, actor: str, seats: Mapping[str, int]) -> PartySeats:
    parties = {**situation.period.known_parties, **situation.parties}
    color = color_of(parties[max(seats, key=seats.__getitem__)])
    return PartySeats(actor, Names(situation).label(actor), sum(seats.values()), seats, color)


def _describe_changes(
    earlier: EarlierSeats, members: int, gone: Iterable[str]
) -> tuple[Sentence, ...]:
    """Say with what the seats are compared, and who is ``gone``."""
    resized = earlier.members if earlier.members != members else None
    year = str(earlier.year) if earlier.year else None
    notes = [say("seats-changes", earlier.evidence, year=year, members=resized)]
    lists = []
    for key in sorted(gone, key=lambda key: -earlier.seats[key]):
        lists.append(phrase("seats-had", party=earlier.names[key], seats=earlier.seats[key]))
    if lists:
        notes.append(say("seats-all-lost", earlier.evidence, parties=", ".join(lists)))
    return tuple(notes)
