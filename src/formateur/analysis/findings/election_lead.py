"""Findings on the last election: who came first, and whether the count is finished and final."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from enum import StrEnum

from formateur.analysis.findings.finding import Finding, Parties, events_behind
from formateur.constitution.steps import CERTIFICATIONS
from formateur.record import events
from formateur.record.derived.party_sizes import (
    electoral_alliances,
    group_as_elected,
    has_every_majority,
    is_chamber_pending,
    larger_independents,
)
from formateur.record.events.seats import SeatList
from formateur.record.model.event import Entry, Subject
from formateur.record.model.schema import Party, total_of
from formateur.record.situation import Situation

FRESH_DAYS = 14  # for which the result of an election is the news


class Majority(StrEnum):
    """Whether some seats are, or can still become, more than half of a chamber."""

    WON = "won"
    OPEN = "open"
    OUT_OF_REACH = "out of reach"


def judge_majority(seats: int, not_called: int, members: int) -> Majority:
    """Return how a majority of all ``members`` stands for a side that has so many ``seats``.

    Examples
    --------
    >>> [str(judge_majority(seats, 5, 150)) for seats in (70, 71, 75, 76)]
    ['out of reach', 'open', 'open', 'won']
    """
    if 2 * seats > members:
        return Majority.WON
    return Majority.OPEN if 2 * (seats + not_called) > members else Majority.OUT_OF_REACH


class ElectionLead(Finding):
    """The ``parties`` that won most seats at the last election; none if that is not on record.

    A joint group such as the CDU/CSU counts as one party. While some seats are ``not_called``, the
    parties only lead.
    """

    RESTS_ON = ()

    day: date
    parties: Parties = ()
    seats: int | None = None
    members: int | None = None
    has_majority: bool | None = None
    independents: int = 0  # if they outnumber every party
    is_counting: bool = False
    alliance: str | None = None  # a bloc of polling day that has more seats than any party
    alliance_seats: int = 0
    alliance_has_majority: bool = False  # in each chamber that votes on a government
    not_called: int = 0
    is_first: bool = False  # the seats that are not called cannot take the lead from them

    @property
    def leaders(self) -> Parties:
        """The alliance, or else the parties."""
        return (self.alliance,) if self.alliance else self.parties

    @property
    def leading_seats(self) -> int:
        """The seats of each of the `leaders`."""
        return self.alliance_seats or self.seats or 0

    @property
    def majority(self) -> Majority | None:
        """How a majority stands for the `leaders`; None if there are none."""
        if not self.leaders or self.members is None:
            return None
        return judge_majority(self.leading_seats, self.not_called, self.members)


class ProvisionalCount(Finding):
    """The result of the election has been reported, but is not final."""

    RESTS_ON = ()


def find_election_lead(situation: Situation) -> ElectionLead | None:
    """Return who won the last election; None if there is none on record."""
    day = _election_day(situation)
    if day is None:
        return None
    won, members = seats_won(situation)
    parties = {**situation.period.known_parties, **situation.parties}
    seats = _seats_by_contestant(situation, won, parties)
    most = max(seats.values(), default=0)
    largest = tuple(contestant for contestant in seats if seats[contestant] == most)
    evidence = _events_of_result(situation, has_seats=most > 0)
    not_called = situation.not_called

    is_on_record = all(name in situation.parties or name in situation.blocs for name in largest)
    if most == 0 or not is_on_record:  # nobody can be named as first
        if not_called:
            return ElectionLead(day, members=members, not_called=not_called, evidence=evidence)
        return ElectionLead(day, is_counting=situation.is_counting, evidence=evidence)

    lead = ElectionLead(
        day,
        largest,
        most,
        members,
        has_majority=2 * most > members,
        independents=sum(larger_independents(parties, won).values()),
        not_called=not_called,
        is_first=most > _second_most_seats(situation, won) + not_called,
        evidence=evidence,
    )
    if lead.has_majority:
        return lead
    return _with_winning_alliance(lead, situation)


def _election_day(situation: Situation) -> date | None:
    """Return the day of the last election: that of its event, or else as the header has it."""
    entry = situation.basis.get(Subject.ELECTION)
    if entry and isinstance(entry.what, events.Election):
        return entry.day
    return situation.state.election_day


def _seats_by_contestant(
    situation: Situation, won: Mapping[str, int], parties: Mapping[str, Party]
) -> dict[str, int]:
    """Return the seats ``won`` by each party or joint group; independents are neither."""
    seats = {}
    for contestant, seats_by_party in group_as_elected(situation, won).items():
        is_independent = contestant in parties and parties[contestant].independents
        if not is_independent:
            seats[contestant] = sum(seats_by_party.values())
    return seats


def _events_of_result(situation: Situation, *, has_seats: bool) -> tuple[Entry, ...]:
    """Return the one event that gives the result, if there is any."""
    newest_count = situation.election_count
    if newest_count and newest_count is not situation.basis.get(Subject.ELECTION):
        return (newest_count,)
    election = events_behind(situation, Subject.ELECTION)
    if election or not has_seats:
        return election
    return events_behind(situation, Subject.SEATS)


def find_unfinished_count(situation: Situation) -> ElectionLead | None:
    """Return who leads the last election, if some of its seats are not yet called."""
    return find_election_lead(situation) if situation.not_called else None


def _second_most_seats(situation: Situation, won: Mapping[str, int]) -> int:
    """Return the seats of the runner-up. That may be the "others", which can hide one party."""
    sizes = sorted(sum(group.values()) for group in group_as_elected(situation, won).values())
    return sizes[-2] if len(sizes) > 1 else 0


def _with_winning_alliance(lead: ElectionLead, situation: Situation) -> ElectionLead:
    """Add to ``lead`` the largest bloc of polling day, if it has beaten every party."""
    if not situation.blocs or is_chamber_pending(situation):
        return lead
    then = _situation_when_counted(lead, situation)
    alliances = [bloc for bloc in electoral_alliances(then) if bloc in situation.blocs]
    alliance = _sole_largest(alliances, then)
    if alliance is None:
        return lead
    seats = then.seats_in(then.composition(), alliance)
    if seats <= (lead.seats or 0):
        return lead
    has_won = has_every_majority(then, alliance)
    has_largest_party = not set(then.parties_of(lead.parties)).isdisjoint(then.members_of(alliance))
    if has_largest_party and not (has_won or lead.not_called):
        return lead  # the largest party already stands for the largest side
    return replace(lead, alliance=alliance, alliance_seats=seats, alliance_has_majority=has_won)


def _situation_when_counted(lead: ElectionLead, situation: Situation) -> Situation:
    """Return the situation of the day on which the seats of ``lead`` were last counted."""
    if lead.not_called:
        return situation
    count = situation.election_count
    return situation.on(count.day if count else lead.day, known=situation.known)


def _sole_largest(blocs: Sequence[str], situation: Situation) -> str | None:
    """Return the one of some ``blocs`` that has most seats; None in a tie."""
    chamber = situation.composition()
    seats = {bloc: situation.seats_in(chamber, bloc) for bloc in blocs}
    largest = [bloc for bloc in blocs if seats[bloc] == max(seats.values())]
    return largest[0] if len(largest) == 1 else None


def seats_won(situation: Situation) -> tuple[Mapping[str, int], int]:
    """Return the seats by party and the size of the elected chamber, which may not sit yet."""
    count, chamber = situation.election_count, situation.composition()
    if count is None:
        return chamber.parties, chamber.whole.members
    result = count.what
    if isinstance(result, SeatList) and (is_chamber_pending(situation) or not result.seats):
        seats = {party: total_of(won) for party, won in result.seats.items()}
        return seats, result.members or chamber.whole.members
    if _have_members_moved(situation, count):
        chamber = situation.on(count.day, known=situation.known).composition()
    return chamber.parties, chamber.whole.members


def _have_members_moved(situation: Situation, count: Entry) -> bool:
    """Return whether the seats have changed since an election's ``count``, but not by a recount."""
    latest = situation.basis.get(Subject.SEATS)
    if latest == count or situation.not_called:
        return False
    is_recounted = _is_provisional(count) and latest is not None and _is_count(latest)
    return not is_recounted


def is_election_fresh(situation: Situation) -> bool:
    """True in the first days after an election, while its result is the news."""
    state = situation.state
    if state.election_day is None or situation.result_day is None:
        return False
    if state.formation_start not in (None, state.election_day):
        return False  # a government has fallen since
    return (situation.day - situation.result_day).days <= FRESH_DAYS


def find_provisional_count(situation: Situation) -> ProvisionalCount | None:
    """Return that the result is provisional, until it is certified or counted again."""
    count = situation.election_count
    if count is None or not isinstance(count.what, events.Election | events.SeatsHeld):
        return None
    if not (count.what.provisional and count.what.seats) or is_chamber_pending(situation):
        return None
    if situation.not_called:  # that says more
        return None
    if _is_settled_by_events(count, situation) or _is_certified(count, situation):
        return None
    return ProvisionalCount(evidence=(count,))


def _is_settled_by_events(count: Entry, situation: Situation) -> bool:
    """Return whether a government has come of a ``count``, or its chamber has been abolished."""
    if count.day < situation.period.begins or situation.abolition:
        return True
    # A government that continues through an election has not come of it.
    election = situation.basis.get(Subject.ELECTION)
    continues = election is not None and getattr(election.what, "continues", False)
    return not (situation.awaits_government or continues)


def _is_certified(count: Entry, situation: Situation) -> bool:
    """Return whether a certification or a final count has followed a ``count``."""
    for entry in situation.valid_entries:
        if entry.day < count.day or _is_provisional(entry):
            continue
        if _is_count(entry) or entry.what.step_taken in CERTIFICATIONS:
            return True
    return False


def _is_provisional(entry: Entry) -> bool:
    return getattr(entry.what, "provisional", False)


def _is_count(entry: Entry) -> bool:
    return isinstance(entry.what, events.SeatsHeld) and entry.what.chamber == "lower"


def find_winning_alliance(situation: Situation) -> ElectionLead | None:
    """Return an election's result if an alliance came first, until there is a government."""
    state = situation.state
    if not situation.awaits_government or state.formation_start not in (None, state.election_day):
        return None
    result = find_election_lead(situation)
    return result if result and result.alliance else None
