"""How long each of a polity's elections waited for a government, as that was known on a day."""

from collections import Counter
from dataclasses import dataclass
from datetime import date

from formateur.history.succession import cabinets, elections_of
from formateur.history.waits import is_voted_down, polity_waits, resulting_cabinets
from formateur.record.situation import Situation
from formateur.report.document.messages import format_month, phrase


@dataclass(frozen=True, slots=True)
class LabelledWait:
    """The ``days`` after an ``election``. A ``remark`` says so if no government ended them."""

    election: date
    days: int
    label: str
    remark: str
    is_unchecked: bool
    is_assumed: bool


def describe_outcome(outcome: str) -> str:
    """Return what stands beside the days of a wait with an ``outcome``; nothing for a government.

    Examples
    --------
    >>> describe_outcome("another election")
    'until a new election'
    """
    return phrase("page-wait-remark", outcome=outcome.replace(" ", "_"))


def election_waits(situation: Situation) -> list[LabelledWait]:
    """Return the waits that had ended by a day, the oldest first, and then one that went on.

    Examples
    --------
    >>> import formateur as fm
    >>> waits = election_waits(fm.load("Spain").on("2019-12-01"))
    >>> [(wait.label, wait.days, wait.remark) for wait in waits[-2:]]
    [('Apr 2019', 196, 'until a new election'), ('Nov 2019', 21, 'so far')]
    """
    polity = situation.polity
    entries = {entry.day: entry for entry, _ in elections_of(polity) if entry.day <= situation.day}
    begun = [cabinet for cabinet in cabinets(polity) if cabinet.began <= situation.day]
    results = resulting_cabinets(polity, begun)
    lengths: dict[date, tuple[int, str]] = {}
    for wait in polity_waits(polity, begun):
        if wait.end_day <= situation.day:
            lengths[wait.election] = wait.days, wait.outcome
    latest = situation.state.election_day  # which may be that of a president
    if latest in entries and situation.follows_election:
        has_fallen = latest in results and is_voted_down(polity, results[latest], situation.day)
        if has_fallen or latest not in lengths:
            lengths[latest] = (situation.day - latest).days, "open"

    in_year = Counter(day.year for day in entries)
    waits = []
    for day, (days, outcome) in lengths.items():
        entry = entries[day]
        is_own_cabinet = outcome == "government" and results[day].is_own
        waits.append(
            LabelledWait(
                day,
                days,
                label=format_month(day, is_short=True) if in_year[day.year] > 1 else str(day.year),
                remark=describe_outcome(outcome),
                is_unchecked=entry.event.is_unchecked,
                is_assumed=entry.is_own or is_own_cabinet,
            )
        )
    return waits
