"""The cells that several tables share: on the place, the leader, the cabinet and the chamber."""

from collections.abc import Mapping, Sequence
from datetime import date

from formateur.analysis.assessment import assess
from formateur.analysis.formation_rules import FormationRules, has_formation_deadline
from formateur.analysis.stability import Stability, organized_parties
from formateur.history.succession import CabinetSpell, parties_by_id, person_of
from formateur.record.catalog.countries import sovereign_of, world_regions
from formateur.record.derived.completeness import has_uncounted_exit, last_seen
from formateur.record.derived.party_sizes import largest_parties, sort_by_size
from formateur.record.model.event import Subject
from formateur.record.model.fates import Gravity
from formateur.record.model.schema import Party, Person
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.document.messages import as_heading
from formateur.report.world.rows import NOT_APPLICABLE, PARTY_LABELS, Cells

INDEPENDENT = "independent"
IS_WOMAN = {"she": True, "he": False}
MAX_UNORGANIZED = 0.25  # of the seats: with more independents, parties do not describe a chamber
FAMILIES = {
    "com": "communist or socialist",
    "eco": "green",
    "soc": "social democratic",
    "lib": "liberal",
    "chr": "Christian democratic",
    "agr": "agrarian",
    "con": "conservative",
    "right": "right-wing",
    "spec": "special issue",
}


def place_cells(polity: Polity) -> Cells:
    """Return the cells that all rows of a polity share."""
    code = polity.file.code
    region, subregion = world_regions().get(sovereign_of(code), ("", ""))
    return {
        "country": code,
        "name": as_heading(polity.name),
        "region": region,
        "subregion": subregion,
        "sovereign": sovereign_of(code) == code and polity.file.system != "supranational",
    }


def leader_cells(polity: Polity, spell: CabinetSpell) -> Cells:
    """Return the name and party of a government's head."""
    person, party = person_of(polity, spell), parties_by_id(polity).get(spell.party or "")
    cells = {"leader": person and person.name, "woman": is_woman(person)}
    # ParlGov marks the party of every prime minister who had one.
    if party.independents if party else (person and spell.lists_parties):
        return cells | {"leader_party": INDEPENDENT, "leader_family": NOT_APPLICABLE}
    if party is None:
        return cells
    return cells | {
        "leader_party": party.on(spell.began).label,
        "leader_family": FAMILIES.get(party.family or ""),
    }


def is_woman(person: Person | None) -> bool | None:
    """True or False by somebody's pronoun; None if none is on record."""
    return IS_WOMAN.get(person.pronoun) if person else None


def cabinet_cells(situation: Situation, *, is_non_partisan: bool = False) -> Cells:
    """Return the parties, seats and type of the cabinet of a day, as its brief has them."""
    cabinet = situation.cabinet
    if not cabinet.parties and is_non_partisan:
        no_seats = dict.fromkeys(("seats", "seat_share", "margin"), NOT_APPLICABLE)
        return _party_cells(situation) | no_seats | {"type": ["non-partisan"], "largest_in": False}
    cells = _party_cells(situation) if cabinet.parties else {}
    stability = assess(situation).stability if _has_seats(situation) else None
    if stability:
        cells |= _seat_cells(stability)
    if cabinet.parties and not cells["party_count"]:
        cells["type"] = ["non-partisan"]
    return cells


def _has_seats(situation: Situation) -> bool:
    """False without a head, after an uncounted exit, and once the chamber has been replaced."""
    state = situation.state
    if has_uncounted_exit(situation) or situation.has_suffered(Gravity.GONE):
        return False
    appointed = situation.government.appointed or date.min
    return not situation.awaits_government or appointed >= (state.election_day or date.min)


def _party_cells(situation: Situation) -> Cells:
    cabinet = situation.cabinet
    organized = sort_by_size(situation, organized_parties(situation, cabinet.parties))
    families = [FAMILIES.get(situation.parties[party].family or "") for party in organized]
    return {
        "parties": _labels(situation, cabinet.parties),
        "support": _labels(situation, cabinet.support),
        "party_count": len(organized),
        "families": sorted({family or "unknown" for family in families}),
        PARTY_LABELS: {
            party: situation.name(party) for party in sort_by_size(situation, organized)
        },
    }


def _labels(situation: Situation, actors: Sequence[str]) -> list[str]:
    return [*map(situation.name, sort_by_size(situation, situation.parties_of(actors)))]


def _seat_cells(stability: Stability) -> Cells:
    situation, members = stability.situation, stability.composition.whole.members
    largest = largest_parties(situation)
    return {
        "type": stability.traits,
        "seats": stability.supported,
        "cabinet_seats": stability.cabinet,
        "members": members,
        "seat_share": 100 * stability.supported / members,
        "margin": stability.supported - stability.majority,
        "seats_as_of": last_seen(situation, Subject.SEATS).day,
        "largest_in": "cabinet" in map(situation.side_of, largest) if largest else None,
    }


def fragmentation(seats: Mapping[str, int], parties: Mapping[str, Party]) -> float | None:
    """Return the effective number of parties; None if too many seats belong to no listed party.

    Independents count as parties of one seat. Laakso and Taagepera (1979), Comparative Political
    Studies 12(1).

    Examples
    --------
    >>> fragmentation({"a": 50, "b": 25, "c": 25}, dict.fromkeys("abc", Party(name="A")))
    2.6666666666666665
    """
    sizes = [number for party, number in seats.items() if not parties[party].independents]
    total = sum(seats.values())
    unorganized = total - sum(sizes)
    if not total or unorganized > MAX_UNORGANIZED * total:
        return None
    return total**2 / (sum(size**2 for size in sizes) + unorganized)


def rule_cells(situation: Situation) -> Cells:
    """Return the rules for making and removing a government that were in force on a day."""
    rules = FormationRules.of(situation.procedure)
    cells: Cells = {"investiture": rules.investiture, "rules_unchecked": rules.is_unchecked}
    has_deadline = has_formation_deadline(situation.procedure)
    if has_deadline or situation.procedure.is_complete_on(situation.day):
        cells["deadline"] = has_deadline
    if rules.censure:
        cells["constructive"] = rules.censure.constructive
    elif situation.is_presidential or situation.collegium:
        cells["constructive"] = False
    return cells
