"""Whether two events, coded by different people, report the same thing."""

from collections.abc import Callable, Collection, Iterator, Mapping
from typing import Any, NamedTuple

from formateur.constitution.steps import MOTION_PREFIX
from formateur.record import events
from formateur.record.model.event import Entry, EventBody
from formateur.record.model.schema import split_of

WINDOW_DAYS = 7  # by which two sources may differ on the day of one event
MIN_DAYS_BETWEEN_ELECTIONS = 30  # Greece voted again after 35 days in 2023
# Ids, wording and a coder's judgements.
DETAILS = {
    "id", "ids", "name", "aliases", "says", "firmness", "basis", "depth", "cite", "claims",
    "ballot", "of", "why", "result", "profile", "lasts",
}  # fmt: skip
# The kinds of which one coder may give more fields than another.
OPTIONAL_FIELDS = (
    events.HeldBallot,
    events.Act,
    events.LostSitting,
    events.TenureEvent,
    events.Call,
)

MOVES = (events.SeatMove, events.Split)


class EventClaim(NamedTuple):
    """What makes an event the one that it is, and the particulars on which reports may differ."""

    identity: dict[str, Any]
    particulars: dict[str, Any]


def claim_of(event: EventBody) -> EventClaim:
    """Return what an event claims, alike for the kinds that can tell the same news."""
    match event:
        case events.Election():
            return EventClaim({"kind": "election"}, _seats(event.seats))
        case events.SeatsHeld():
            return EventClaim({"kind": "count", "chamber": event.chamber}, _seats(event.seats))
        case events.SeatMove():
            return _move(_seats(event.moves))
        case events.Split():
            return _move({event.party: -event.members, event.into: event.members})
        case events.GovernmentChange():
            identity = {"kind": "government", "head": event.head, "status": event.status}
            sides = dict.fromkeys(event.cabinet, "in") | dict.fromkeys(event.support, "behind")
            return EventClaim(identity, sides)
        case events.CabinetChange() if event.fate:
            return EventClaim(_content(event) | {"do": "leave"}, {})
        case events.EarlyElection():
            return EventClaim(
                {"kind": event.KEY}, {"day": event.election} if event.election else {}
            )
    return EventClaim(_content(event), {})


def _seats(seats: Mapping[str, Any]) -> dict[str, int]:
    totals = {party: sum(split_of(split).values()) for party, split in seats.items()}
    return {party: number for party, number in totals.items() if number}


def _move(moves: dict[str, int]) -> EventClaim:
    return EventClaim(
        {"kind": "seats", "gains": {party: n > 0 for party, n in moves.items()}}, moves
    )


def _content(event: EventBody) -> dict[str, Any]:
    body = getattr(event, "terms", event)
    data = body.model_dump(mode="json", exclude_defaults=True, exclude=DETAILS)
    if isinstance(event, events.HeldBallot) and (person := event.elected or event.candidate):
        data |= {"candidate": person}
    content = {key: _comparable(value) for key, value in data.items()}
    always = {key: getattr(event, key, None) for key in ("outcome", "commitment_id", "cancels")}
    return content | always | {"kind": event.KEY}


def _comparable(value: Any) -> Any:
    """Return data without the order of its lists, and with only the figure that is used."""
    if isinstance(value, list):
        return sorted(value, key=str)
    if isinstance(value, dict):
        return value.get("used", {key: _comparable(item) for key, item in value.items()})
    return value


def is_same_event(own: Entry, other: Entry, censures: Collection[str] = ()) -> bool:
    """True if two events are near in time and say the same, apart from particulars.

    ``censures`` are the constitution's motions of no confidence.
    """
    if abs((own.day - other.day).days) > WINDOW_DAYS:
        return False
    if _is_retold(own.what, other.what, censures) or _has_other_head(own.what, other.what):
        return True
    if isinstance(own.what, MOVES) and isinstance(other.what, MOVES):
        return _is_same_move(own.what, other.what)
    if isinstance(own.what, events.Dispute) and isinstance(other.what, events.Dispute):
        return _is_same_dispute(own.what, other.what)
    first, second = claim_of(own.what).identity, claim_of(other.what).identity
    if isinstance(own.what, OPTIONAL_FIELDS):
        return all(first[key] == second[key] for key in first.keys() & second.keys())
    return first == second


def is_same_election(first: Entry, second: Entry) -> bool:
    """True for two elections of a chamber that are too close in time to be two."""
    for event in (first.what, second.what):
        if not isinstance(event, events.Election) or event.presidential:
            return False
    return abs((first.day - second.day).days) < MIN_DAYS_BETWEEN_ELECTIONS


def may_correct(new: Entry, recorded: Entry) -> bool:
    """True for a second result of an election, a rival government, or a like move of seats."""
    if isinstance(new.what, events.Election):
        return is_same_election(new, recorded)
    if isinstance(new.what, events.GovernmentChange) and isinstance(
        recorded.what, events.GovernmentChange
    ):
        return new.day == recorded.day or is_same_event(new, recorded)
    if not isinstance(new.what, (events.GovernmentChange, *MOVES)):
        return False
    return is_same_event(new, recorded) or is_same_event(recorded, new)


def _has_other_head(own: EventBody, other: EventBody) -> bool:
    """True for one cabinet under two heads: within a week, that is mostly a misspelt name."""
    if not (
        isinstance(own, events.GovernmentChange) and isinstance(other, events.GovernmentChange)
    ):
        return False
    is_same_cabinet = ({*own.cabinet}, own.status) == ({*other.cabinet}, other.status)
    return bool(own.cabinet) and is_same_cabinet and own.head != other.head


def _is_same_dispute(own: events.Dispute, other: events.Dispute) -> bool:
    """True if they share a side, and one's subject is within the other's."""
    first, second = ({*item.about.casefold().split()} - {"the"} for item in (own, other))
    return not {*own.between}.isdisjoint(other.between) and (first <= second or second <= first)


def _is_same_move(own: EventBody, other: EventBody) -> bool:
    """True if one move of seats is another, or part of it. A new group may have any id."""
    first, second = (claim_of(event).identity["gains"].items() for event in (own, other))
    if _founds_group(own) or _founds_group(other):
        first = {(party, gains) for party, gains in first if not gains}
    return bool(first <= second)


def _founds_group(event: EventBody) -> bool:
    return isinstance(event, events.Split) and bool(event.name or event.independents)


def size_of_event(event: EventBody) -> int:
    """Return the seats that an event moves, since several reports may add up to it; else 1."""
    if not isinstance(event, MOVES):
        return 1
    return sum(max(seats, 0) for seats in claim_of(event).particulars.values())


def reverses(later: EventBody, earlier: EventBody) -> bool:
    """True if a party undoes its change of sides, so that the same change can come again."""
    if not (isinstance(later, events.CabinetChange) and isinstance(earlier, events.CabinetChange)):
        return False
    return later.fate != earlier.fate and not {*later.parties}.isdisjoint(earlier.parties)


def _is_retold(own: EventBody, other: EventBody, censures: Collection[str]) -> bool:
    """True if a history has, in its own terms, what a user recorded as part of the procedure."""
    match own, other:
        case events.HeldBallot(step=step, outcome=outcome), events.ConfidenceVote() as vote:
            has_passed = vote.outcome == ("lost" if step in censures else "won")
            is_motion = step.startswith(MOTION_PREFIX) and vote.outcome is not None
            return is_motion and has_passed == (outcome == "passed")
        case events.OfficeChange(offices=offices), events.GovernmentChange(head=head):
            return head in offices.values()
    return False


def differs(own: EventBody, other: EventBody) -> bool:
    """True if an event gives particulars, and the one that it is paired with has others."""
    if isinstance(own, events.Split) and isinstance(other, events.Split) and own.name != other.name:
        return True
    if _has_other_head(own, other):
        return True
    return claim_of(own).particulars not in ({}, claim_of(other).particulars)


def can_repeat(event: EventBody) -> bool:
    """True for a vote that decided nothing, and so may be held again with the same result."""
    if isinstance(event, events.HeldBallot):
        return event.outcome != "passed"
    return isinstance(event, events.LostSitting)


def is_same_motion(own: EventBody, other: EventBody) -> bool:
    """True for a motion with the very tally that a history has; only rounds repeat so."""
    if not (isinstance(own, events.HeldBallot) and isinstance(other, events.ConfidenceVote)):
        return False
    tally = {figure.used for figure in (own.in_favour, own.against) if figure}
    return bool(tally) and tally <= {other.for_government, other.against_government}


def same_parties(
    own: EventBody, other: EventBody, are_alike: Callable[[str, str], bool]
) -> Iterator[tuple[str, str]]:
    """Yield the ids under which two paired events have one party, known by its name or seats."""
    if not isinstance(own, (events.Election, *MOVES)):
        return
    first, second = claim_of(own).particulars, claim_of(other).particulars
    mine, theirs = sorted(first.keys() - second.keys()), sorted(second.keys() - first.keys())
    for party in mine:
        namesakes = [name for name in theirs if are_alike(party, name)]
        twins = [name for name in theirs if second[name] == first[party]]
        if len(namesakes) == 1:
            yield party, namesakes[0]
        elif len(twins) == [first[name] for name in mine].count(first[party]) == 1:
            yield party, twins[0]
