"""The elections of a log, each with the figures of its latest count."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from formateur.record.events import Election, SeatsHeld
from formateur.record.model.event import Entry, EventBody

FIGURES = ("seats", "vacant", "not_called", "provisional")


class HeldElection(NamedTuple):
    """An election's ``entry``, that of its ``last_count``, and the ``result`` by that count.

    The two entries are the same unless the election has a newer count.
    """

    entry: Entry
    last_count: Entry
    result: Election


def count_of(election: dict[str, Any]) -> dict[str, Any]:
    """Return the fields of the ``count`` that gives an ``election``'s figures as a newer count."""
    figures = {key: value for key, value in election.items() if key in ("members", *FIGURES)}
    return {**figures, "as_elected": True}


def is_newer_count(event: EventBody) -> bool:
    """True for a count that says that it is of the last election's result."""
    return isinstance(event, SeatsHeld) and event.is_of_election


def is_result(event: EventBody) -> bool:
    """True for an election, and for a newer count of one."""
    return isinstance(event, Election) or is_newer_count(event)


def is_full_result(event: EventBody) -> bool:
    """True for an election, or a newer count of one, that has all the seats."""
    has_seats = isinstance(event, Election | SeatsHeld) and bool(event.seats)
    return has_seats and is_result(event) and not event.seats_not_called


def held_elections(log: Iterable[Entry]) -> list[HeldElection]:
    """Return the elections among some events, which must be in order; the oldest first.

    Examples
    --------
    >>> import formateur as fm
    >>> held = held_elections(fm.load("Germany").log)
    >>> [item.result.seats["afd"] for item in held if item.entry.day.year == 2025]
    [152]
    """
    held: list[HeldElection] = []
    for entry in log:
        event = entry.what
        if isinstance(event, Election):
            held.append(HeldElection(entry, entry, event))
        elif (
            held and isinstance(event, SeatsHeld) and event.updates_result(held[-1].last_count.what)
        ):
            last = held[-1]
            figures = {name: getattr(event, name) for name in FIGURES}
            figures["members"] = event.members or last.result.members
            held[-1] = HeldElection(last.entry, entry, last.result.model_copy(update=figures))
    return held
