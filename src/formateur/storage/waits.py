"""How long each election waited for a government."""

from collections.abc import Iterator
from dataclasses import asdict
from datetime import date, timedelta
from functools import cache
from itertools import pairwise
from typing import Any

from formateur.frozen import frozen_dataclass
from formateur.record.catalog.cache import cached, files_in
from formateur.record.catalog.library import LIBRARY, library_polities
from formateur.record.events import Election
from formateur.record.polity import Polity
from formateur.storage.endings import lost_votes
from formateur.storage.polities import library_polity
from formateur.storage.succession import (
    CabinetSpell,
    cabinets,
    elections_of,
    first_chamber_of,
    person_of,
)

FIRST_VOTE = timedelta(days=30)  # a cabinet that loses a vote so soon never had a majority
# Governments were provisional until the constitution stood.
CONSTITUENT = {("FRA", 1945), ("FRA", 1946), ("PRT", 1975)}
SMALL_PARTY = 0.03  # of the seats


@frozen_dataclass(slots=True)
class Wait:
    """The days from an election until a government has full powers, or until the next election.

    Attributes
    ----------
    country, formation
        The polity's code, and the id of the range of days that holds the election.
    is_governed, leader
        Whether a government came, and the name of its head.
    is_in_parlgov
        Whether ParlGov covers the election. The others were not sampled: many are on record
        because the wait was long, so they say nothing of rates.
    is_hung, party_count
        Whether no party won more than half of the seats, and how many won at least 3 %.
    """

    country: str
    election: date
    days: int
    is_governed: bool
    leader: str | None = None
    is_in_parlgov: bool = True
    is_hung: bool = True
    party_count: int = 0
    formation: str = ""

    @property
    def is_precedent(self) -> bool:
        """True for a hung parliament that had a government to form."""
        return self.is_hung and (self.country, self.election.year) not in CONSTITUENT

    @property
    def end_day(self) -> date:
        """The day on which the wait was over."""
        return self.election + timedelta(days=self.days)


@cache
def all_waits() -> tuple[Wait, ...]:
    """Return how long government formation took after each election, by polity and date.

    Ongoing formations, those whose last day is not on record, and elections after which the
    government simply continues are left out.

    Examples
    --------
    >>> next(wait.days for wait in all_waits() if wait.formation == "belgium-2010")
    541
    """
    rows = cached(
        "waits",
        files_in(LIBRARY),
        lambda: [asdict(wait) for name in library_polities() for wait in library_waits(name)],
    )
    return tuple(map(_load, rows))


def library_waits(polity_id: str) -> list[Wait]:
    """Return the waits of one polity of the library, from the cache."""
    rows = cached(
        f"{polity_id}.waits",
        files_in(LIBRARY / polity_id),
        lambda: [*map(asdict, polity_waits(library_polity(polity_id)))],
    )
    return [*map(_load, rows)]


def _load(row: dict[str, Any]) -> Wait:
    return Wait(**row | {"election": date.fromisoformat(row["election"])})


def resulting_cabinets(polity: Polity) -> dict[date | None, CabinetSpell]:
    """Return by election the first cabinet that came of it, or the next if it was voted down.

    Examples
    --------
    >>> resulting_cabinets(library_polity("poland"))[date(2023, 10, 15)].head
    'tusk'
    """
    results: dict[date | None, CabinetSpell] = {}
    for cabinet in (spell for spell in cabinets(polity) if spell.is_formed):
        earlier = results.get(cabinet.election)
        if not earlier or lost_votes(
            polity, earlier, min(earlier.began + FIRST_VOTE, cabinet.began)
        ):
            results[cabinet.election] = cabinet
    return results


def polity_waits(polity: Polity) -> Iterator[Wait]:
    """Yield the waits of one polity that are among `all_waits`."""
    first = resulting_cabinets(polity)
    in_parlgov = [cabinet.began for cabinet in cabinets(polity) if cabinet.parlgov]
    elections = [(entry.day, result) for entry, result in elections_of(polity)]
    for (day, result), (next_day, _) in pairwise([*elections, (date.max, Election())]):
        cabinet = first.get(day)
        end_day = cabinet.began if cabinet else next_day
        if result.continues or end_day == date.max or (cabinet and cabinet.is_observed):
            continue
        chamber = first_chamber_of(polity, result)
        head = person_of(polity, cabinet) if cabinet else None
        yield Wait(
            polity.file.code,
            day,
            (end_day - day).days,
            is_governed=cabinet is not None,
            leader=head.name if head else None,
            is_in_parlgov=day <= max(in_parlgov, default=date.min),
            is_hung=chamber.is_hung,
            party_count=sum(n >= SMALL_PARTY * chamber.members for n in chamber.seats.values()),
            formation=polity.range_on(day).id,
        )
