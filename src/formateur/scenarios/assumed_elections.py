"""Assuming a poll or a list of seats: either becomes an election on that day."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from itertools import chain
from typing import Any

from formateur.errors import FormateurError, SentenceError, UnknownNameError, nearest
from formateur.formatting import count, make_id
from formateur.polling.electoral_law import chamber_size, electoral_system_of, known_parties
from formateur.polling.seat_allocation import seats_from_poll
from formateur.polling.typed_poll import PartyFigures, parse_poll
from formateur.record.descriptions import describe_event
from formateur.record.model.polls import list_members
from formateur.record.situation import Situation
from formateur.record.state.chambers import UPPER
from formateur.scenarios.scenario import Scenario, apply_events
from formateur.syntax.grammar import Data
from formateur.syntax.seat_patterns import find_contestant
from votegames import allocate

SeatsByList = dict[tuple[str, ...], int]  # seats by electoral list, a tuple of party ids
Results = Sequence[tuple[Data, Fraction]]


def assume_figures(scenario: Scenario, given: PartyFigures) -> Scenario:
    """Return the scenario after an election held today, which ends as the figures say."""
    if given.is_poll:
        return assume_poll(scenario, given)
    results = []
    for name, seats in given.figures.items():
        if seats % 1:
            raise FormateurError(f"{name}: seats are whole numbers; for per cent, give a poll")
        results.append((find_contestant(name, scenario.after), Fraction(seats)))
    if not any("parties" in contestant for contestant, _ in results):
        known = map(scenario.after.name, scenario.after.parties)
        raise UnknownNameError("party", next(iter(given.figures)), [*known])
    return assume_election(scenario, results)


def assume_poll(scenario: Scenario, text: str | PartyFigures) -> Scenario:
    """Return the scenario after an election held today, which ends as a typed poll says."""
    situation = scenario.after
    poll, system = parse_poll(text, situation), electoral_system_of(situation)
    members = chamber_size(situation, situation.day)
    try:
        seats, method = seats_from_poll(
            system and system.on(situation.day), situation.procedure.country, poll.shares, members
        )
    except FormateurError as error:
        raise SentenceError(str(text), str(error)) from None
    seats_by_list = {_parties_on_list(key, situation): won for key, won in seats.items()}
    parties = known_parties(situation) | dict(poll.new_parties)
    recorded = {*situation.parties, *situation.period.known_parties}
    new_parties = {key: parties[key].name for key in chain(*seats_by_list) if key not in recorded}
    notes = [*poll.notes, method]
    notes += [f"{party.name} has no position on record." for party in poll.new_parties.values()]
    return _elect(scenario, seats_by_list, new_parties, notes, members)


def _parties_on_list(list_id: str, situation: Situation) -> tuple[str, ...]:
    """Return the members of a list; sister parties apart, if that is how they sit."""
    system = electoral_system_of(situation)
    if system and list_id in system.polled_together and not situation.lower_seats_of(list_id):
        return system.polled_together[list_id]
    return list_members(list_id)


def assume_election(scenario: Scenario, results: Results) -> Scenario:
    """Return the scenario after an election held today, from the seats of some parties."""
    situation = scenario.after
    new_parties = {
        make_id(contestant["name"]): contestant["name"]
        for contestant, _ in results
        if "name" in contestant
    }
    figures = [
        (situation.parties_of(contestant.get("parties") or [make_id(contestant["name"])]), figure)
        for contestant, figure in results
        if "others" not in contestant
    ]
    named_parties = [party for parties, _ in figures for party in parties]
    if duplicates := [party for party in named_parties if named_parties.count(party) > 1]:
        party = duplicates[0]
        raise FormateurError(situation.party_names.describe_duplicate(party, situation.name(party)))
    seats, method = _complete_seats(
        dict(figures), situation, share_rest=len(figures) == len(results)
    )
    notes = [method] if method else []
    notes += [
        _describe_new_party(name, situation) for key, name in new_parties.items() if seats[key,]
    ]
    return _elect(scenario, seats, new_parties, notes, situation.composition().whole.members)


def _elect(
    scenario: Scenario,
    seats_by_list: SeatsByList,
    new_parties: Mapping[str, str],
    notes: Sequence[str],
    members: int,
) -> Scenario:
    """Return the scenario with a new chamber. A list's parties share its seats as they do now."""
    situation = scenario.after
    seats: dict[str, int] = {}
    for parties, list_seats in seats_by_list.items():
        seats |= _apportion(
            list_seats, {party: situation.lower_seats_of(party) or 1 for party in parties}
        )
    events: list[Data] = [
        {"party": {"forms": party_id, "name": name}} for party_id, name in new_parties.items()
    ]
    if unassigned := members - sum(seats.values()):
        events.append({"party": {"forms": "others", "name": "others", "independents": True}})
        seats["others"] = seats.get("others", 0) + unassigned
    election: Data = {"seats": _split_by_group(seats, situation)}
    if members != situation.composition().whole.members:
        election["members"] = members
    after = apply_events(situation, [*events, {"election": election}])
    assumptions = (*scenario.assumptions, describe_event(after.entries[-1], after))
    return replace(scenario, after=after, assumptions=assumptions, notes=(*scenario.notes, *notes))


def _describe_new_party(name: str, situation: Situation) -> str:
    """Return the note that an unknown name in a result was taken to be a new party."""
    similar = nearest(name, map(situation.name, situation.parties))
    contrast = f", and not for {similar}" if similar else ""
    return f"{name} is taken for a new party{contrast}."


def _complete_seats(
    seats: Mapping[tuple[str, ...], Fraction], situation: Situation, *, share_rest: bool
) -> tuple[SeatsByList, str]:
    """Validate seat counts and return them with a note; unnamed parties may share the rest."""
    composition = situation.composition()
    seats_by_list = {parties: int(number) for parties, number in seats.items()}
    unassigned = composition.whole.members - sum(seats_by_list.values())
    if unassigned < 0:
        raise FormateurError(
            f"these are {sum(seats_by_list.values())} seats, and the chamber has "
            f"{composition.whole.members}"
        )
    named = set().union(*seats_by_list)
    others = tuple(party for party in composition.parties if party not in named)
    if not (unassigned and others and share_rest):
        return seats_by_list, ""
    current_seats = sum(composition.parties[party] for party in others)
    # So large a gain for the unnamed parties suggests that the figures were meant as per cent.
    if unassigned > 2 * current_seats + composition.whole.members // 10:
        raise FormateurError(
            f"that leaves {unassigned} seats to parties that have {current_seats}; "
            "name more, or write % for a poll"
        )
    method_note = (
        f"The other parties share {count(unassigned, 'seat')} in proportion to those they have."
    )
    return {**seats_by_list, others: unassigned}, method_note


def _apportion(seats: int, weights: Mapping[str, int]) -> dict[str, int]:
    """Divide seats in proportion to weights by the Sainte-Laguë method."""
    # The earlier name wins a tie.
    priority = {name: len(weights) - index for index, name in enumerate(weights)}
    return dict(
        allocate(weights, seats, "sainte-lague", ties="larger vote", tiebreak=priority).seats
    )


def _split_by_group(seats: Mapping[str, int], situation: Situation) -> Data:
    """Return the new ``seats`` of each party as an election event has them.

    Where seats are held by group or by chamber, a party's new ones are spread over the groups of
    the elected chamber as in ``situation``, and it keeps those in other chambers.
    """
    composition = situation.composition()
    elected = (composition.chamber, *composition.groups)
    new_seats: dict[str, Any] = {}
    for party in {**seats, **situation.seats}:
        won, split = seats.get(party, 0), situation.seats.get(party, {})
        current = {key: number for key, number in split.items() if key not in ("", UPPER)}
        if not current:
            new_seats[party] = won
            continue
        weights = {key: number or 1 for key, number in current.items() if key in elected}
        new_seats[party] = current | _apportion(won, weights or {composition.chamber: 1})
    return new_seats
