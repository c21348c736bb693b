"""How one polity stood on the last day of its record, as a row of the table of all."""

from collections.abc import Mapping
from datetime import timedelta

from formateur.analysis.assessment import assess
from formateur.analysis.stability import CabinetType
from formateur.record.completeness import unconfirmed_since
from formateur.record.countries import sovereign_of, world_regions
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.document.messages import as_heading
from formateur.report.document.sections import Row
from formateur.report.parts.upcoming import upcoming_dates
from formateur.report.wording.naming import Names
from formateur.storage.files import load_or_library
from formateur.storage.polities import library_polity

STATE_OF_CABINET: Mapping[CabinetType | None, str] = {
    CabinetType.MAJORITY: "majority",
    CabinetType.SUPPORTED: "majority",
    CabinetType.MINORITY: "minority",
    None: "uncounted",
}


SOON = timedelta(days=183)


def state_of(situation: Situation) -> str:
    """Classify a situation for the table of polities, by the first of these that holds.

    ``forming``: a government is awaited; ``caretaker``: somebody stands in; ``election``:
    parliament is dissolved, or an election is set within half a year; ``minority`` and
    ``majority``: of the government with its outside support; ``uncounted``: a head of state rules,
    or the seats or the cabinet's parties are not on record.
    """
    state, horizon = situation.state, situation.day + SOON
    if state.is_dissolved:
        return "election"
    if not state.government_since and (state.formation_start or not situation.cabinet.status):
        return "forming"
    if situation.cabinet.status in ("acting", "caretaker") or situation.government.acting:
        return "caretaker"
    elections = (due for due in upcoming_dates(situation) if due.kind == "election")
    if any(due.is_fixed and due.day <= horizon for due in elections):
        return "election"
    return STATE_OF_CABINET[assess(situation).cabinet_type]


def name_leader(situation: Situation) -> str | None:
    """Name who leads: a head of state who rules over the government, or else its head."""
    office, names = situation.formation.file.head_of_state, Names(situation)
    if office and situation.is_led_by_head_of_state:
        return str(names.known_person(situation.head_of_state) or office.title)
    return names.head and str(names.head)


def _row(polity: Polity) -> Row:
    """Return a polity's row for its last day on record: state, leader, seats and next date."""
    situation = polity.on(polity.ends)
    region, subregion = world_regions().get(sovereign_of(polity.file.code), ("", ""))
    state, assessment = state_of(situation), assess(situation)
    is_counted = situation.state.government_since and state != "uncounted"
    stability = assessment.stability if is_counted else None
    due = next(iter(upcoming_dates(situation)), None)
    return {
        "polity": polity.id,
        "name": as_heading(polity.name),
        "name_in_sentence": polity.name,
        "region": region,
        "subregion": subregion,
        "state": state,
        "leader": name_leader(situation),
        "seats": stability and stability.supported,
        "members": stability and stability.composition.whole.members,
        "next_date": due and str(due.day),
        "next_kind": due and due.kind,
        "next_precision": due and due.precision,
        "next_is_fixed": due and due.is_fixed,
        "begins": str(polity.begins),
        "as_of": str(unconfirmed_since(situation) or polity.ends),
        "is_day_by_day": situation.formation.is_day_by_day,
        "is_assumed": bool(polity.added),
        "cabinet_type": str(assessment.cabinet_type or "") or None,
    }


def library_row(name: str, *, has_own_events: bool) -> Row:
    """Return the row of a polity of the library, with or without the user's own events."""
    polity = load_or_library(name) if has_own_events else library_polity(name)
    return _row(polity)
