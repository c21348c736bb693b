"""How far a pledge falls short of a party's plain word, so that no sentence claims more."""

from collections import Counter
from collections.abc import Iterable
from datetime import date
from enum import StrEnum
from typing import NamedTuple

from formateur.analysis.counts.positions import MemberPosition
from formateur.analysis.goals.candidates import is_for_own_candidate
from formateur.record.model.commitment_terms import Commitment
from formateur.record.model.event import Entry
from formateur.record.situation import Situation


class Weakness(StrEnum):
    """What a reader must be told about a pledge."""

    INFERRED = "inferred"
    CONDITIONAL = "conditional"
    REPORTED = "reported"  # by others, and not said by the party
    CAMPAIGN = "campaign"  # it is from before the election


class Strength(NamedTuple):
    """The ``weaknesses`` of a pledge, and the day by which it had been ``said``."""

    weaknesses: frozenset[Weakness]
    said: date


def strength_of(pledge: Commitment, entry: Entry, situation: Situation) -> Strength:
    """Judge a ``pledge`` by its latest ``entry``. A party need not say that it backs its own."""
    sources = situation.sources_of(entry).values()
    published = max((source.date or entry.day for source in sources), default=entry.day)
    said, election = min(published, entry.day), situation.state.election_day or date.min
    if is_for_own_candidate(pledge, situation):
        return Strength(frozenset(), said)
    is_earlier = said < election or (said == election and entry.event.observed)
    applies = {
        Weakness.CONDITIONAL: bool(pledge.when or pledge.unless),
        Weakness.INFERRED: pledge.basis == "inferred",
        Weakness.REPORTED: pledge.basis == "reported",
        Weakness.CAMPAIGN: is_earlier and pledge.basis != "inferred",
    }
    return Strength(frozenset(filter(applies.__getitem__, Weakness)), said)


def strength_by_author(entries: Iterable[Entry], situation: Situation) -> dict[str, Strength]:
    """Return the strongest of each author's pledges among ``entries``, unless it backs its own."""
    found: dict[str, Strength] = {}
    for entry in entries:
        for pledge in _pledges_in(entry, situation):
            strength = strength_of(pledge, entry, situation)
            for author in pledge.by:
                known = found.get(author, strength)
                found[author] = min(known, strength, key=lambda item: len(item.weaknesses))
    return found


def _pledges_in(entry: Entry, situation: Situation) -> list[Commitment]:
    """Return the pledge of ``entry``, or those of a deal; none for a party's own candidate."""
    pledges = [item.commitment for item in situation.commitments.values() if item.latest is entry]
    if version := situation.commitment_versions.get(entry.key):
        pledges = [version]
    return [pledge for pledge in pledges if not is_for_own_candidate(pledge, situation)]


def weakness_of(position: MemberPosition, situation: Situation) -> Weakness | None:
    """Return the first weakness that all pledges behind a ``position`` have, but for their age."""
    if position.is_conditional:  # as in the row that a chart gives them
        return Weakness.CONDITIONAL
    if not position.grounds:
        return Weakness.INFERRED if position.is_inferred else None
    strengths = [strength_of(item.commitment, item.latest, situation) for item in position.grounds]
    weaknesses = [item.weaknesses - {Weakness.CAMPAIGN} for item in strengths]
    strongest = min(weaknesses, key=lambda kinds: (len(kinds), Weakness.INFERRED in kinds))
    return next((weakness for weakness in Weakness if weakness in strongest), None)


def seats_by_weakness(
    positions: Iterable[MemberPosition], situation: Situation
) -> Counter[Weakness | None]:
    """Return how many members of some ``positions`` have each `weakness_of`."""
    seats = Counter[Weakness | None]()
    for position in positions:
        seats[weakness_of(position, situation)] += position.seats
    return seats
