"""What a poll is counted with: a polity, its parties, its electoral system and its chamber."""

from datetime import date

from formateur.record.catalog.countries import code_of, country
from formateur.record.catalog.library import is_library_polity
from formateur.record.model.electoral_systems import ElectoralSystem
from formateur.record.model.schema import Party
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.storage.polities import library_polity


def reference_polity(situation: Situation) -> Polity:
    """Return the polity whose electoral system, polls and precedents apply to a situation.

    That is its own. But a user's file has no country code, and borrows these from the country that
    its constitution names, if the library has it.
    """
    if situation.polity.file.code:
        return situation.polity
    slug = country(code).slug if (code := code_of(situation.procedure.country)) else ""
    return library_polity(slug) if is_library_polity(slug) else situation.polity


def electoral_system_of(situation: Situation) -> ElectoralSystem | None:
    """Return the electoral system of a situation's polity, or of the country its rules name."""
    return reference_polity(situation).file.electoral_system


def chamber_size(situation: Situation, election: date) -> int:
    """Return the seats to fill at an election: as the electoral law sets them, else as today."""
    system = electoral_system_of(situation)
    return (system and system.members_on(election)) or situation.composition().whole.members


def known_parties(situation: Situation) -> dict[str, Party]:
    """Return a situation's parties, and those without a seat that its polity's polls may name."""
    recorded = reference_polity(situation).file.parties
    return {**recorded, **situation.period.known_parties, **situation.parties}
