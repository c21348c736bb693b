"""From national shares of the vote to seats: one count, for a typed poll and for many draws."""

from collections.abc import Mapping, Sequence
from fractions import Fraction

import numpy as np
from numpy.typing import NDArray

from formateur.errors import FormateurError
from formateur.formatting import count, join_list, sentence
from formateur.record.model.electoral_systems import ElectoralSystem
from formateur.record.model.polls import list_members

Votes = NDArray[np.float64]
SeatDraws = NDArray[np.int64]
METHODS = {
    "dhondt": "D'Hondt's method",
    "sainte-lague": "Sainte-Laguë's method",
    "modified-1.2": "Sainte-Laguë's method (first divisor 1.2)",
    "modified-1.4": "Sainte-Laguë's method (first divisor 1.4)",
    "hare": "largest remainders",
    "droop": "largest remainders (the quota of Droop or Hagenbach-Bischoff)",
}


QUOTA_OFFSETS = {"hare": 0, "droop": 1}  # the quota is the votes over the seats plus this
FIRST_SEAT = {"modified-1.2": 0.6, "modified-1.4": 0.7}  # the quotient that it takes
BISECTIONS = 50
TIE_BREAK = 1e-10  # the relative lead of a list over the next smaller one


def apportion(
    votes: Votes, lists: Sequence[str], system: ElectoralSystem, members: int
) -> SeatDraws:
    """Return the seats for each row of vote shares. A tie goes to the larger list.

    Parameters
    ----------
    votes
        Of shape (draws, lists), from 0 to 1. What they leave is scattered, and wins no seat.
    lists
        Each column's `ElectoralList.id`.
    system
        One with a ``method``.
    members
        The size of the chamber. Seats outside a poll, such as Greenland's, are not given out.

    Returns
    -------
    ndarray
        Of the same shape. In a draw in which no list reaches its threshold, none has a seat.

    References
    ----------
    For districts: Flis, Słomczyński and Stolicki (2020), *Pot and ladle: a formula for estimating
    the distribution of seats under the Jefferson–D'Hondt method*, Public Choice 182,
    doi:10.1007/s11127-019-00680-w.

    Examples
    --------
    >>> system = ElectoralSystem(system="levelled", method="sainte-lague", hurdle=5)
    >>> apportion(np.array([[0.6, 0.3, 0.049]]), ["a", "b", "c"], system, 630)
    array([[420, 210,   0]])
    """
    votes = votes * (1 + TIE_BREAK * (len(lists) - _ranks(votes)))
    thresholds = np.array([system.threshold_of(key) for key in lists]) / 100
    is_regional = np.array([{*list_members(key)} <= {*system.regional} for key in lists])
    counted = votes * (votes >= thresholds) * ~is_regional
    seats = members - system.outside
    # A regional party would win nothing if its votes were spread over all districts.
    fixed = np.rint(votes * is_regional * seats) + _bonus(counted, lists, system)
    free = np.maximum(seats - fixed.sum(axis=1, keepdims=True), 0)
    shares = counted / np.maximum(counted.sum(axis=1, keepdims=True), TIE_BREAK)
    share_out = _by_remainders if system.method in QUOTA_OFFSETS else _by_divisors
    won: SeatDraws = (fixed + share_out(shares, free, system)).astype(np.int64)
    return won


def _ranks(values: Votes) -> SeatDraws:
    """Return each value's place in its row: 0 for the largest, and for the first of equals."""
    return np.argsort(np.argsort(-values, axis=1, kind="stable"), axis=1)


def _bonus(votes: Votes, lists: Sequence[str], system: ElectoralSystem) -> Votes:
    """Return the seats that the largest party gets first; an alliance competes with its mean."""
    if not system.bonus:
        return np.zeros_like(votes)
    least, seats, step, most = (float(Fraction(number)) for number in system.bonus)
    is_first = _ranks(votes / [len(list_members(key)) for key in lists]) == 0
    lead = 100 * votes - least
    return np.where(is_first & (lead > 0), np.minimum(seats + lead // step, most), 0)


def _by_remainders(shares: Votes, seats: Votes, system: ElectoralSystem) -> Votes:
    quotas = shares * (seats + QUOTA_OFFSETS[system.method or ""])
    whole = np.minimum(np.floor(quotas), seats)
    remaining = seats - whole.sum(axis=1, keepdims=True)
    return np.where(shares > 0, whole + (_ranks(quotas - whole) < remaining), 0)


def _by_divisors(shares: Votes, seats: Votes, system: ElectoralSystem) -> Votes:
    """Find the multiplier at which the rounded quotients just fill the seats."""
    loss, first_seat = system.rounding_loss, FIRST_SEAT.get(system.method or "", 0)
    # Stored list by list: NumPy is slow on thousands of short rows.
    shares = np.asfortranarray(shares)
    assured = _assured_seats(shares, seats, system)

    def rounded(multiplier: Votes) -> Votes:
        quotients = shares * multiplier - loss
        nearest: Votes = np.floor(quotients + 1 / 2) * (quotients >= first_seat)
        return np.maximum(nearest, assured)

    low, high = np.zeros_like(seats), seats + (loss + 1) * shares.shape[1]
    for _ in range(BISECTIONS):
        middle = (low + high) / 2
        excess = rounded(middle).sum(axis=1, keepdims=True) - seats
        low, high = np.where(excess > 0, low, middle), np.where(excess < 0, high, middle)
        if not excess.any():
            break
    return rounded(high)


def _assured_seats(shares: Votes, seats: Votes, system: ElectoralSystem) -> Votes:
    """Return each list's whole quotas in the districts, if its votes are evenly spread.

    The formula alone would deny a small party the seat that it wins in Lisbon or Madrid.
    """
    assured = np.zeros_like(shares)
    for size in system.districts:
        assured += np.floor(shares * size * seats / sum(system.districts))
    return assured


def seats_from_poll(
    system: ElectoralSystem | None, country: str, shares: Mapping[str, float], members: int
) -> tuple[dict[str, int], str]:
    """Return the seats of each list by `apportion`, and how they were counted.

    Parameters
    ----------
    system, country
        The electoral system, or None if it is not on record, and the name of its country.
    shares
        Per cent of the valid votes, by list id.
    members
        The size of the chamber.

    Raises
    ------
    FormateurError
        If a national poll gives no seats there, no list reaches the threshold, or two are level
        for a bonus.

    Examples
    --------
    >>> system = ElectoralSystem(system="nationwide", method="dhondt", hurdle=5)
    >>> seats_from_poll(system, "Arcadia", {"a": 60, "b": 30, "c": 4.9}, 90)[0]
    {'a': 60, 'b': 30, 'c': 0}
    """
    if system is None:
        raise FormateurError(
            f"how {country} turns votes into seats is not on record; give seats instead"
        )
    if not system.method:
        why = system.why_no_seats
        raise FormateurError(
            f"a national poll gives no seats in {country}: {why}; give seats instead"
        )
    votes = np.array([[*shares.values()]]) / 100
    seats = apportion(votes, [*shares], system, members)[0]
    if seats.sum() < members - system.outside:
        raise FormateurError(
            "no nationwide party of this poll reaches the threshold; give the shares of all parties"
        )
    bonus = int(_bonus(votes + TIE_BREAK, [*shares], system).sum())
    if bonus and (votes == votes.max()).sum() > 1:
        raise FormateurError(
            "the largest party gets a bonus, and two are level in this poll; put one ahead"
        )
    description = f"{describe_count(system, bonus)} {_describe_accuracy(system)}"
    joint = {system.threshold_of(key) for key in shares if list_members(key) != (key,)}
    if own := sorted(joint - {system.threshold_of()}):
        needs = join_list([f"{threshold:g}%" for threshold in own], "or")
        description += f" An alliance in this poll needs {needs}."
    return dict(zip(shares, seats.tolist(), strict=True)), description


def describe_count(system: ElectoralSystem, bonus: int | None = None) -> str:
    """Return a sentence on a system's method, threshold and law; ``bonus`` is in seats."""
    how = f"counted by {METHODS[system.method or '']}"
    if system.system == "districts":
        where = (
            f"in {len(system.districts)} districts" if system.districts else "as in one district"
        )
        how = f"estimated for {METHODS[system.method or '']} {where}"
    terms = [f"a threshold of {system.threshold_of():.3g}%" if system.hurdle else "no threshold"]
    if system.bonus and bonus != 0:
        size = bonus or f"up to {system.bonus[-1]}"
        terms.append(f"a bonus of {size} seats for the largest party")
    basis = [system.law, "law unchecked" if system.confidence == "low" else None]
    cited = f" ({'; '.join(filter(None, basis))})" if any(basis) else ""
    return f"Seats are {how}, with {join_list(terms)}{cited}."


def _describe_accuracy(system: ElectoralSystem) -> str:
    accuracy = "this count has not been tried on a real result"
    if system.tested_on:
        result = "got every seat right"
        if system.seats_wrong:
            result = f"gave {count(system.seats_wrong, 'seat')} to the wrong party"
        accuracy = f"on the votes of {system.tested_on.year} this count {result}"
    return sentence("; ".join(filter(None, [accuracy, system.note])))
