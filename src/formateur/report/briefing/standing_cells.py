"""Who governs and with how many seats, as the table on a briefing's first page has it."""

from typing import NamedTuple

from formateur.analysis.stability import CabinetType
from formateur.record.derived.party_sizes import is_chamber_pending
from formateur.record.derived.provenance import is_remainder
from formateur.record.state.tenure import Tenure
from formateur.report.document.evidence import is_any_unchecked
from formateur.report.document.sections import evidence_in
from formateur.report.lead.outlook import Outlook
from formateur.report.wording.count_evidence import majority_evidence
from formateur.report.wording.fact_evidence import (
    caretaker_evidence,
    government_evidence,
    head_evidence,
    holder_evidence,
)
from formateur.report.wording.naming import Names
from formateur.report.world.cells import cabinet_cells
from formateur.report.world.country_row import name_leader, state_of


class Standing(NamedTuple):
    """A country's ``leader`` and their ``status``, which is a case of ``briefing-status``.

    ``seats`` are those of the cabinet, without its ``outside_support``; or those pledged to a
    ``candidate``. Where the brief of the day gives no count, they are None. They may be an upper
    bound, or be of a chamber whose successor is elected already.
    """

    leader: str | None
    status: str
    is_leader_unchecked: bool
    seats: int | None = None
    members: int | None = None
    outside_support: int | None = None
    candidate: str | None = None
    are_seats_unchecked: bool = False
    is_upper_bound: bool = False
    is_outgoing_chamber: bool = False


def find_standing(outlook: Outlook) -> Standing:
    """Return how a country stands on the day of an ``outlook``.

    Examples
    --------
    >>> import formateur as fm
    >>> spain = find_standing(Outlook(fm.load("Spain").on("2026-11-27")))
    >>> spain.status, spain.seats, spain.outside_support
    ('dissolved', 147, 24)
    """
    situation, state = outlook.situation, state_of(outlook.situation)
    tenure = head_evidence(situation)
    if situation.is_led_by_head_of_state:
        tenure = holder_evidence(situation, situation.head_of_state)
    standing = Standing(name_leader(situation), _status(outlook), is_any_unchecked(tenure))
    if situation.awaits_government:
        return _with_candidate(standing, outlook)
    cells = cabinet_cells(situation)
    if state == "uncounted" or not (outlook.assessment.cabinet_type and "seats" in cells):
        return standing
    evidence = government_evidence(situation) + majority_evidence(situation)
    return standing._replace(
        seats=cells["cabinet_seats"],
        members=cells["members"],
        outside_support=cells["seats"] - cells["cabinet_seats"],
        are_seats_unchecked=is_any_unchecked(evidence),
        is_upper_bound=is_remainder(situation, situation.cabinet.parties),
        is_outgoing_chamber=is_chamber_pending(situation),
    )


def _status(outlook: Outlook) -> str:
    situation = outlook.situation
    if situation.is_led_by_head_of_state:
        return "head_of_state"
    if situation.tenure in (Tenure.OUTGOING, Tenure.STAND_IN) and situation.cabinet.status:
        return situation.cabinet.status
    if situation.tenure is Tenure.OUTGOING and caretaker_evidence(situation):
        return "caretaker"
    if situation.tenure is not Tenure.FULL_POWERS:
        return situation.tenure.name.lower()
    if situation.state.is_dissolved:
        return "dissolved"
    if situation.collegium:
        return "collegium"
    cabinet_type = outlook.assessment.cabinet_type
    if cabinet_type and situation.is_presidential:  # who needs no majority to govern
        return "lacks_majority" if cabinet_type is CabinetType.MINORITY else "has_majority"
    return cabinet_type.name.lower() if cabinet_type else "uncounted"


def _with_candidate(standing: Standing, outlook: Outlook) -> Standing:
    """Add the votes that are pledged to whoever is trying to form a government, as the bar has."""
    vote, count = outlook.assessment.vote, next(iter(outlook.standing_counts), None)
    if not (vote and count and vote.whip.vote.leads):
        return standing
    who = Names(outlook.situation).known_person(vote.person)
    is_of_parliament = count.chamber == outlook.situation.composition().chamber
    if not (who and is_of_parliament and count.topic == "vote" and count.seats("for")):
        return standing
    backers = evidence_in(*(row for row in count.rows if row.side == "for"))
    return standing._replace(
        seats=count.seats("for"),
        members=count.members,
        candidate=who.short,
        are_seats_unchecked=is_any_unchecked(backers),
    )
