"""Whether two events, coded by different people, report the same thing.

Each event is reduced to a claim. Its *identity* must agree, within a week, for two events to be the
same (`is_same_event`). Its *particulars* may disagree, and then the user is told (`differs`).

A user writes that 2 seats go from the SPD to the CDU, and the library that 3 do. These are one
event, with different particulars:

>>> own = events.SeatMove(moves={"spd": -2, "cdu": 2})
>>> other = events.SeatMove(moves={"spd": -3, "cdu": 3})
>>> claim_of(own).identity
{'kind': 'seats', 'gains': {'spd': False, 'cdu': True}}
>>> claim_of(own).identity == claim_of(other).identity, differs(own, other)
(True, True)

The comparisons are not symmetric: ``own`` is the user's event, and may say less than ``other``.
"""

import re
from collections.abc import Callable, Collection, Iterator
from typing import Any, NamedTuple

from formateur.constitution.steps import MOTION_PREFIX
from formateur.record import events
from formateur.record.derived.election_counts import is_newer_count, is_result
from formateur.record.model.event import Entry, EventBody
from formateur.record.model.schema import totals_by_party

WINDOW_DAYS = 7  # by which two sources may differ on the day of one event
DISPUTE_WINDOW_DAYS = 14  # a dispute has no exact first day
CABINET_POSTS = re.compile(r"\b((cabinet|ministerial|government) (seats|posts)|portfolios)\b")
MIN_DAYS_BETWEEN_ELECTIONS = 30  # Greece voted again after 35 days in 2023
# The fields that are never compared: ids, wording and their author's judgements.
DETAILS = {
    "id", "ids", "name", "aliases", "says", "firmness", "basis", "depth", "cite", "claims",
    "ballot", "of", "why", "result", "profile", "lasts",
}  # fmt: skip
# The kinds of which one author may give more fields than another; only shared fields are compared.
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
    """Return the claim of ``event``. Kinds that can tell the same news have claims of one form."""
    match event:
        case events.Election():
            return EventClaim({"kind": "election"}, totals_by_party(event.seats))
        case events.SeatsHeld():
            return EventClaim(
                {"kind": "count", "chamber": event.chamber}, totals_by_party(event.seats)
            )
        case events.SeatMove():
            return _move(totals_by_party(event.moves))
        case events.Split():
            return _move({event.party: -event.members, event.into: event.members})
        case events.GovernmentChange():
            identity = {"kind": "government", "head": event.head, "status": event.status}
            sides = dict.fromkeys(event.cabinet, "in") | dict.fromkeys(event.support, "behind")
            return EventClaim(identity, sides)
        case events.CabinetChange() if event.fate:  # leaving and withdrawing support are alike
            return EventClaim(_content(event) | {"do": "leave"}, {})
        case events.ChamberDissolution():
            return EventClaim(
                {"kind": event.KEY}, {"day": event.election} if event.election else {}
            )
    return EventClaim(_content(event), {})


def _move(moves: dict[str, int]) -> EventClaim:
    """Return the claim of ``moves`` of seats: who gains and who loses, and then how many."""
    gains = {party: seats > 0 for party, seats in moves.items()}
    return EventClaim({"kind": "seats", "gains": gains}, moves)


def _content(event: EventBody) -> dict[str, Any]:
    """Return the kind of ``event`` and the fields that it gives, other than the ``DETAILS``."""
    body = getattr(event, "terms", event)  # a commitment keeps its fields in ``terms``
    data = body.model_dump(mode="json", exclude_defaults=True, exclude=DETAILS)
    if isinstance(event, events.HeldBallot) and (person := event.elected or event.candidate):
        data["candidate"] = person
    content = {key: _comparable(value) for key, value in data.items()}
    # These are compared even if one event leaves them out: a cancelled call is not a call.
    for key in ("outcome", "commitment_id", "cancels"):
        content[key] = getattr(event, key, None)
    content["kind"] = event.KEY
    return content


def _comparable(value: Any) -> Any:
    """Return ``value`` with its lists sorted, and each disputed figure cut to the one in use."""
    if isinstance(value, list):
        return sorted(value, key=str)
    if isinstance(value, dict):
        return value.get("used", {key: _comparable(item) for key, item in value.items()})
    return value


def is_same_event(own: Entry, other: Entry, censures: Collection[str] = ()) -> bool:
    """Return whether ``own`` and ``other`` lie within a week, and agree apart from particulars.

    For disputes it is two weeks. ``censures`` are the keys of the motions of no confidence.
    """
    days_apart = abs((own.day - other.day).days)
    if isinstance(own.what, events.Dispute) and isinstance(other.what, events.Dispute):
        return days_apart <= DISPUTE_WINDOW_DAYS and _is_same_dispute(own.what, other.what)
    if days_apart > WINDOW_DAYS:
        return False
    if is_newer_count(own.what):  # with other figures it is the next count, and no rival report
        return is_newer_count(other.what) and not differs(own.what, other.what)
    if _is_retold(own.what, other.what, censures) or _has_other_head(own.what, other.what):
        return True
    if isinstance(own.what, MOVES) and isinstance(other.what, MOVES):
        return _is_same_move(own.what, other.what)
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
    """Return whether a user who adds ``new`` may mean it as a correction of ``recorded``.

    That holds for a second result of one election, a second government on one day, and a similar
    government or move of seats.
    """
    if isinstance(new.what, events.Election):
        return is_same_election(new, recorded)
    if not isinstance(new.what, (events.GovernmentChange, *MOVES)):
        return False
    if new.event.kind == recorded.event.kind == "government":
        return new.day == recorded.day or is_same_event(new, recorded)
    return is_same_event(new, recorded) or is_same_event(recorded, new)


def _has_other_head(own: EventBody, other: EventBody) -> bool:
    """Return whether ``own`` and ``other`` are governments of the same parties under two heads.

    Within a week, that is mostly one government with a misspelt name.
    """
    if not (
        isinstance(own, events.GovernmentChange) and isinstance(other, events.GovernmentChange)
    ):
        return False
    is_same_cabinet = ({*own.cabinet}, own.status) == ({*other.cabinet}, other.status)
    return bool(own.cabinet) and is_same_cabinet and own.head != other.head


def _is_same_dispute(own: events.Dispute, other: events.Dispute) -> bool:
    """Return whether two disputes share a side, and one's subject has all words of the other's.

    >>> own = events.Dispute(between=["vox"], over="post", about="cabinet seats")
    >>> other = events.Dispute(between=["vox", "pp"], over="post", about="ministries for Vox")
    >>> _is_same_dispute(own, other)
    True
    """
    if set(own.between).isdisjoint(other.between):
        return False
    own_words, other_words = _subject_words(own), _subject_words(other)
    return own_words <= other_words or other_words <= own_words


def _subject_words(dispute: events.Dispute) -> set[str]:
    return set(CABINET_POSTS.sub("ministries", dispute.about.casefold()).split()) - {"the"}


def _is_same_move(own: EventBody, other: EventBody) -> bool:
    """Return whether each party that gains or loses seats in ``own`` does so in ``other`` too."""
    other_gains = claim_of(other).identity["gains"]
    has_new_group = _founds_group(own) or _founds_group(other)
    for party, gains in claim_of(own).identity["gains"].items():
        if gains and has_new_group:
            continue  # each coder may have given the new group another id
        if other_gains.get(party) != gains:
            return False
    return True


def _founds_group(event: EventBody) -> bool:
    return isinstance(event, events.Split) and bool(event.name or event.independents)


def size_of_event(event: EventBody) -> int:
    """Return the number of seats that ``event`` moves; 1 if it is no move of seats."""
    if not isinstance(event, MOVES):
        return 1
    return sum(max(seats, 0) for seats in claim_of(event).particulars.values())


def reverses(later: EventBody, earlier: EventBody) -> bool:
    """Return whether ``later`` takes a party back to the side that it left by ``earlier``."""
    if not (isinstance(later, events.CabinetChange) and isinstance(earlier, events.CabinetChange)):
        return False
    return later.fate != earlier.fate and not {*later.parties}.isdisjoint(earlier.parties)


def _is_retold(own: EventBody, other: EventBody, censures: Collection[str]) -> bool:
    """Return whether ``own`` is a step of the procedure that a history's ``other`` summarises.

    A history has no steps. It has a ballot on a motion as a vote that the government won or lost,
    and an appointment as a new government. The government loses if one of the ``censures`` passes.
    """
    match own, other:
        case events.HeldBallot(step=step, outcome=outcome), events.ConfidenceVote() as vote:
            has_passed = vote.outcome == ("lost" if step in censures else "won")
            is_motion = step.startswith(MOTION_PREFIX) and vote.outcome is not None
            return is_motion and has_passed == (outcome == "passed")
        case events.OfficeChange(offices=offices), events.GovernmentChange(head=head):
            return head in offices.values()
    return False


def differs(own: EventBody, other: EventBody) -> bool:
    """Return whether ``own`` gives particulars, and ``other`` does not have the same ones."""
    if isinstance(own, events.Split) and isinstance(other, events.Split) and own.name != other.name:
        return True
    if _has_other_head(own, other):
        return True
    particulars = claim_of(own).particulars
    return bool(particulars) and particulars != claim_of(other).particulars


def can_repeat(event: EventBody) -> bool:
    """True for a vote that decided nothing, and so may be held again with the same result."""
    if isinstance(event, events.HeldBallot):
        return event.outcome != "passed"
    return isinstance(event, events.LostSitting)


def is_same_motion(own: EventBody, other: EventBody) -> bool:
    """Return whether the ballot ``own`` has the figures of a history's confidence vote ``other``.

    Rounds of an election may repeat with the same figures, but such motions do not.
    """
    if not (isinstance(own, events.HeldBallot) and isinstance(other, events.ConfidenceVote)):
        return False
    tally = {figure.used for figure in (own.in_favour, own.against) if figure}
    return bool(tally) and tally <= {other.for_government, other.against_government}


def same_parties(
    own: EventBody, other: EventBody, are_alike: Callable[[str, str], bool]
) -> Iterator[tuple[str, str]]:
    """Yield (id in ``own``, id in ``other``) for each party that paired events call differently.

    Among the parties that only one of the events has, two are the same if their names
    ``are_alike``, or else if they have the same seats. In either case the match must be unique.
    """
    if not (is_result(own) or isinstance(own, MOVES)):
        return
    own_seats, other_seats = claim_of(own).particulars, claim_of(other).particulars
    only_own = sorted(own_seats.keys() - other_seats.keys())
    only_other = sorted(other_seats.keys() - own_seats.keys())
    for party in only_own:
        namesakes = [name for name in only_other if are_alike(party, name)]
        own_of_size = [name for name in only_own if own_seats[name] == own_seats[party]]
        other_of_size = [name for name in only_other if other_seats[name] == own_seats[party]]
        if len(namesakes) == 1:
            yield party, namesakes[0]
        elif len(own_of_size) == len(other_of_size) == 1 and not own.seats_not_called:
            yield party, other_of_size[0]
