"""The data that the models are fitted and scored on: past situations, with their outcomes."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache, cached_property

import numpy as np

from formateur.forecasting.cabinets import cabinet_index
from formateur.forecasting.features import TINY_SHARE
from formateur.forecasting.opportunity import Bools, Opportunity
from formateur.forecasting.precedents import (
    Floats,
    PastCabinet,
    day_of_change,
    past_cabinets,
    years_between,
)
from formateur.forecasting.survival import SittingCabinet
from formateur.history.succession import polities
from formateur.history.waits import Wait, all_waits, resulting_cabinets
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.storage.polities import library_polity

DAYS_PER_FORMATION = 8
LAST_DAYS = 3  # of a formation, on which its outcome is mostly known
SWEARING_IN = timedelta(days=14)
PARLIAMENTARY = ("parliamentary", "semi-presidential", "monarchy")
FEDERATION = "DE-"  # the codes of the one set of regions whose cabinets and seats are on record


@dataclass(frozen=True, eq=False)
class Observation:
    """A formation opportunity and its outcome: the chamber's next cabinet with full powers."""

    opportunity: Opportunity
    outcome: PastCabinet

    @property
    def inside(self) -> Bools:
        """Whether each contender came to be in the cabinet."""
        return self.opportunity.mask_of(self.outcome.parties)

    @property
    def modelled(self) -> Bools:
        """Those `inside` that the model can put in a cabinet."""
        return self.inside & ~self.opportunity.is_left_out

    @property
    def cabinet(self) -> int:
        """The outcome's row in `Opportunity.members`, less the parties that are left out."""
        return cabinet_index(self.modelled)

    @property
    def leader(self) -> int | None:
        """The index of the contender that led it; None if its head was of none of them."""
        leading = self.modelled & self.opportunity.mask_of([self.outcome.leading_party])
        return int(leading.argmax()) if leading.any() else None

    @property
    def is_complete(self) -> bool:
        """False if a party joined that is left out, or no contender: the model must miss that."""
        if (self.inside != self.modelled).any() or self._has_split_alliance:
            return False
        counted = {party for item in self.opportunity.contenders for party in item.lineage}
        return not any(
            map(self.opportunity.situation.lower_seats_of, self.outcome.parties - counted)
        )

    @cached_property
    def apart(self) -> Observation:
        """The same with allies as contenders of their own, so that each is scored by itself."""
        if not self.opportunity.is_present_chamber:
            return self
        situation = self.opportunity.situation
        return Observation(Opportunity.of(situation, alliances=()), self.outcome)

    def by_party(self, values: Floats | Bools) -> Floats:
        """Return a value of each contender for those of `apart`: allies get their alliance's."""
        parties = self.apart.opportunity.contenders
        masks = np.array([self.opportunity.mask_of([party.id]) for party in parties])
        return np.array((masks * values).max(axis=1), float)

    @property
    def _has_split_alliance(self) -> bool:
        """True if an alliance governed without one of its parties that is not tiny."""
        is_missing = (self.by_party(self.inside) > 0) & ~self.apart.inside
        return bool((self.apart.opportunity.shares[0, is_missing] >= TINY_SHARE).any())


@dataclass(frozen=True, slots=True)
class Spell:
    """A cabinet from its first day, until its head or parties changed or an election came.

    Unless ``has_ended``, ``years`` is only the time for which it is known to have lasted.
    """

    began: date
    tenure: SittingCabinet
    years: float
    has_ended: bool


@cache
def tested_polities() -> tuple[str, ...]:
    """Return the ids of the polities in the backtest: those in ParlGov, and the German states."""
    return tuple(
        polity.id
        for polity in polities()
        if polity.file.system in PARLIAMENTARY
        and (_is_in_parlgov(polity) or polity.file.code.startswith(FEDERATION))
    )


def _is_in_parlgov(polity: Polity) -> bool:
    return any("parlgov" in getattr(entry.what, "ids", ()) for entry in polity.history)


def _observe(situation: Situation, outcome: PastCabinet) -> Iterator[Observation]:
    observation = Observation(Opportunity.of(situation), outcome)
    if observation.modelled.any() and not observation.opportunity.needs_position.any():
        yield observation


def with_result(polity: Polity, day: date) -> Situation:
    """Return the situation on ``day``, with the seats even if they were reported only later."""
    situation = polity.on(day)
    return polity.on(day, known=situation.result_day) if situation.is_counting else situation


@cache
def opening_observations(polity_id: str) -> tuple[Observation, ...]:
    """Return an observation of each cabinet: on polling day or, between elections, on its eve."""
    polity, observations = library_polity(polity_id), list[Observation]()
    for cabinet in past_cabinets(polity):
        day = cabinet.election if cabinet.is_first else cabinet.began - timedelta(days=1)
        if cabinet.shares and cabinet.election and day and day >= cabinet.election:
            observations += _observe(with_result(polity, day), cabinet)
    return tuple(observations)


@cache
def daily_observations(polity_id: str) -> tuple[tuple[Observation, ...], ...]:
    """Return observations on evenly spaced days of each formation that is recorded day by day.

    A formation that ended in a new election has none: the model does not forecast that. Nor has
    one that went on beside a government with full powers, since no chances are given then.
    If the first cabinet after an election did not end the wait, the outcome is the one that did.
    """
    polity, formations = library_polity(polity_id), []
    for cabinet in past_cabinets(polity):
        days = polity.range_on(max(cabinet.began - timedelta(days=1), polity.begins))
        if not days.is_day_by_day:
            continue
        last = polity.on(cabinet.began - timedelta(days=1))
        # A head who has won the vote may be sworn in some days later.
        if (won := last.state.government_since) and cabinet.began - won <= SWEARING_IN:
            last = polity.on(won - timedelta(days=1))
        start = max(last.state.formation_start or cabinet.began, days.begins)
        if last.state.election_day != cabinet.election or last.state.government_since:
            continue
        outcome = _lasting_cabinet(polity, cabinet)
        offsets = np.linspace(0, (last.day - start).days, DAYS_PER_FORMATION).round()
        observations = list[Observation]()
        for offset in sorted({*offsets}):
            observations += _observe(with_result(polity, start + timedelta(days=offset)), outcome)
        formations.append(tuple(observations))
    return tuple(filter(None, formations))


def _lasting_cabinet(polity: Polity, cabinet: PastCabinet) -> PastCabinet:
    """Return the cabinet that ended the wait in which ``cabinet`` took office; mostly, itself."""
    result = resulting_cabinets(polity).get(cabinet.election)
    if result is None or result.began <= cabinet.began:
        return cabinet
    return next((later for later in past_cabinets(polity) if later.began == result.began), cabinet)


@cache
def spells(polity_id: str) -> tuple[Spell, ...]:
    """Return a polity's cabinets. One that was appointed again unchanged is a single spell."""
    polity = library_polity(polity_id)
    cabinets, results = past_cabinets(polity), []
    for cabinet in cabinets:
        if not cabinet.shares or any(map(cabinet.continues, cabinets)):
            continue
        if tenure := SittingCabinet.of(polity.on(cabinet.began)):
            changed = day_of_change(cabinet, cabinets)
            years = years_between(cabinet.began, changed or polity.file.as_of)
            results.append(Spell(cabinet.began, tenure, years, has_ended=changed is not None))
    return tuple(results)


def completed_waits(polity_id: str) -> list[Wait]:
    """Return a polity's waits that ended with a government, and whose seats are on record."""
    code = library_polity(polity_id).file.code
    own = (wait for wait in all_waits() if wait.country == code)
    return [wait for wait in own if wait.is_governed and wait.party_count]
