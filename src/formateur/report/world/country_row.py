"""How a polity stands on a day, as a row of the table of countries."""

from collections.abc import Mapping
from datetime import timedelta
from fractions import Fraction

from formateur.analysis.assessment import assess
from formateur.analysis.findings.government import is_leaving
from formateur.analysis.formation_rules import FormationRules
from formateur.analysis.stability import CabinetType
from formateur.forecasting.prediction import Prediction
from formateur.forecasting.survival import band_of
from formateur.history.succession import cabinets
from formateur.record.derived.completeness import unconfirmed_since
from formateur.record.events import ChamberDissolution
from formateur.record.situation import Situation
from formateur.record.state.tenure import Tenure
from formateur.report.document.evidence import is_any_unchecked
from formateur.report.document.messages import phrase
from formateur.report.parts.upcoming import upcoming_dates
from formateur.report.wording.count_evidence import majority_evidence
from formateur.report.wording.fact_evidence import government_evidence, holder_evidence
from formateur.report.wording.naming import Names
from formateur.report.world.cells import (
    cabinet_cells,
    fragmentation,
    is_woman,
    leader_cells,
    rule_cells,
)
from formateur.report.world.rows import NOT_APPLICABLE, Cells

STATE_OF_CABINET: Mapping[CabinetType | None, str] = {
    CabinetType.MAJORITY: "majority",
    CabinetType.SUPPORTED: "majority",
    CabinetType.MINORITY: "minority",
    None: "uncounted",
}
RISKS = ("high", "medium", "low")  # by the forecast's band
DATE_LENGTHS = {"year": 4, "month": 7, "day": 10}
LATEST_YEARS = timedelta(days=3653)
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
    if situation.awaits_government:
        return "forming"
    if situation.tenure is Tenure.STAND_IN:
        return "caretaker"
    elections = (due for due in upcoming_dates(situation) if due.kind == "election")
    if any(due.is_fixed and due.day <= horizon for due in elections):
        return "election"
    return STATE_OF_CABINET[assess(situation).cabinet_type]


def name_leader(situation: Situation) -> str | None:
    """Name who leads: a head of state who rules over the government, or else its head."""
    office, names = situation.period.header.head_of_state, Names(situation)
    if office and situation.is_led_by_head_of_state:
        return str(names.known_person(situation.head_of_state) or office.title)
    return names.head and str(names.head)


def country_cells(situation: Situation) -> Cells:
    """Return a polity's row for a day, without the cells that `place_cells` has."""
    polity, state = situation.polity, state_of(situation)
    government = _government_cells(situation, state)
    evidence = government_evidence(situation)
    if situation.is_led_by_head_of_state:
        evidence += holder_evidence(situation, situation.head_of_state)
    if isinstance(government.get("seats"), int):
        evidence += majority_evidence(situation)
    seats = {} if situation.is_counting else situation.composition().parties
    return {
        "polity": polity.id,
        "name_in_sentence": polity.name,
        "state": state,
        "system": polity.file.system,
        "begins": polity.begins,
        "as_of": unconfirmed_since(situation) or situation.day,
        "is_day_by_day": situation.period.is_day_by_day,
        "is_assumed": any(entry.is_own for entry in polity.added),
        "days_waited": _days_waited(situation) if state == "forming" else NOT_APPLICABLE,
        "fragmentation": fragmentation(seats, situation.parties),
        **_risk_cells(situation),
        **_head_cells(situation),
        **government,
        **_date_cells(situation),
        **_law_cells(situation),
        "unchecked": is_any_unchecked(evidence),
    }


def _days_waited(situation: Situation) -> int | None:
    since = situation.state.formation_start or situation.state.election_day
    return (situation.day - since).days if since else None


def _risk_cells(situation: Situation) -> Cells:
    """Return the band in which ``forecast`` puts the cabinet, or else why it gives none."""
    if situation.awaits_government or is_leaving(situation):
        return {"risk": NOT_APPLICABLE, "why_no_risk": phrase("compare-no-risk", reason="outgoing")}
    prediction = Prediction(situation)
    chance = prediction.unavailable or prediction.untested or prediction.survival
    if isinstance(chance, str):
        return {"risk": None, "why_no_risk": phrase("compare-no-risk", reason=chance.value)}
    return {"risk": RISKS[band_of(chance)], "why_no_risk": NOT_APPLICABLE}


def _head_cells(situation: Situation) -> Cells:
    polity, government = situation.polity, situation.government
    cells: Cells = {"leader": name_leader(situation)}
    if situation.is_led_by_head_of_state and situation.head_of_state != government.head:
        ruler = situation.people.get(situation.head_of_state or "")
        return cells | {"woman": is_woman(ruler)}
    own = [spell for spell in cabinets(polity) if spell.head == government.head]
    if begun := [spell for spell in own if spell.began <= situation.day]:
        cells = leader_cells(polity, begun[-1]) | cells
    days = government.since and (situation.day - government.since).days
    return cells | {"started": government.since, "days_in_office": days}


def _government_cells(situation: Situation, state: str) -> Cells:
    """Return the cabinet's cells, with a count only where the brief of the day gives one."""
    assessment, head = assess(situation), situation.government.head
    cells = cabinet_cells(situation) | {
        "head": head and situation.name(head),
        "cabinet_type": assessment.cabinet_type,
        "caretaker": situation.government.acting or state == "caretaker",
    }
    counted = ("type", "seats", "cabinet_seats", "members", "seat_share", "margin", "largest_in")
    if situation.awaits_government:
        return cells | dict.fromkeys(("cabinet_type", *counted), NOT_APPLICABLE)
    if state == "uncounted":
        return cells | dict.fromkeys(counted)
    return cells if assessment.cabinet_type else cells | {"type": None}


def _date_cells(situation: Situation) -> Cells:
    dates = upcoming_dates(situation)
    cells: Cells = {"last_election": situation.state.election_day}
    if due := next(iter(dates), None):
        cells |= {
            "next_date": due.day,
            "next_kind": due.kind,
            "next_precision": due.precision,
            "next_is_fixed": due.is_fixed,
        }
    if due := next((due for due in dates if due.kind == "election"), None):
        cells["next_election"] = str(due.day)[: DATE_LENGTHS[due.precision]]
        cells["election_is_set"] = due.is_fixed
    return cells


def _is_dissolvable(situation: Situation) -> bool | None:
    """False if the rules forbid a dissolution; True if they, or the latest years, show one."""
    if situation.procedure.no_dissolution:
        return False
    if situation.procedure.dissolution:
        return True
    history = situation.polity.corrected_history
    days = (entry.day for entry in history if isinstance(entry.what, ChamberDissolution))
    has_been = any(situation.day - LATEST_YEARS <= day <= situation.day for day in days)
    return True if has_been or situation.procedure.decision("dissolution") else None


def _law_cells(situation: Situation) -> Cells:
    rules, file = FormationRules.of(situation.procedure), situation.polity.file
    cells: Cells = {
        **rule_cells(situation),
        "dissolvable": _is_dissolvable(situation),
        "term_years": file.term_years,
        "electoral_system": file.electoral_system and file.electoral_system.system,
    }
    if file.electoral_system and file.electoral_system.hurdle:
        cells["threshold"] = float(Fraction(file.electoral_system.hurdle))
    if rules.investiture:
        ballots = rules.vote.ballots if rules.vote else ()
        cells["investiture_needs"] = [*dict.fromkeys(str(ballot.needs) for ballot in ballots)]
    if motion := rules.censure:
        return cells | {"censure": str(motion.needs)}
    if situation.is_presidential or situation.collegium:
        return cells | {"censure": "none"}
    return cells
