"""The wording of findings on a government in office."""

from datetime import date, timedelta

from formateur.analysis.findings.finding import STALE_DAYS
from formateur.analysis.findings.government import (
    CabinetSupport,
    ConstructiveCensure,
    Crisis,
    Exposure,
    Incumbent,
    LastCount,
    NeededPartners,
    NoParliament,
    NoSuccessor,
    OpposedMajority,
    PartialCabinet,
    PowerSharing,
    Restraint,
    Ruler,
    SecondChamber,
    SurplusMajority,
    Toleration,
    UnconfirmedGovernment,
    UncountedChambers,
    UnknownSide,
    VacantSeats,
    find_grave_crisis,
)
from formateur.analysis.stability import CabinetType
from formateur.formatting import title_in_sentence
from formateur.record.derived.party_sizes import is_chamber_pending, merge_blocs
from formateur.record.derived.provenance import is_remainder
from formateur.record.events import GovernmentChange
from formateur.record.model.event import Aspect, Subject
from formateur.record.model.fates import Gravity
from formateur.record.situation import Situation
from formateur.report.document.messages import Name, format_day, format_month, phrase
from formateur.report.document.sections import Tag
from formateur.report.events.crises import describe_crisis
from formateur.report.lead.lead_words import Words, word_finding
from formateur.report.wording.assemble import date_count
from formateur.report.wording.count_evidence import majority_evidence
from formateur.report.wording.drafts import Draft, draft, draft_note
from formateur.report.wording.fact_evidence import (
    decision_evidence,
    event_evidence,
    head_evidence,
    rule_evidence,
    seat_evidence,
    tenure_evidence,
)

MAX_PARTNERS = 4  # that are named
CABINET_MESSAGES = {
    CabinetType.MAJORITY: "government-majority",
    CabinetType.SUPPORTED: "government-supported",
    CabinetType.MINORITY: "government-minority",
    None: "government-open",
}

HANDOVER = timedelta(days=31)


@word_finding.register
def _who_governs(finding: Ruler | Incumbent | NoSuccessor, words: Words) -> Draft:
    if isinstance(finding, Ruler):
        message = _ruler(finding, words)
    elif isinstance(finding, Incumbent):
        message = _tenure(finding, words)
    else:
        message = draft_note("government-no-successor", is_vacant=finding.is_vacant)
    return message.tagged(Tag.GOVERNS)


def _ruler(ruler: Ruler, words: Words) -> Draft:
    title = title_in_sentence(ruler.title)
    situation = words.situation
    is_serving = ruler.as_of(situation).is_current and not situation.has_suffered(Gravity.FALLEN)
    if not (words.head or ruler.person):
        return draft_note("government-ruler-unknown", title=title)
    return (
        draft(
            "government-ruler",
            *ruler.evidence,
            ruler=words.known_person(ruler.person) or Name(phrase("government-title", title=title)),
            title=title if ruler.person else None,
            who=words.head if is_serving else None,
            office=words.office(),
            status=words.situation.cabinet.status,
        )
        .untold()
        .taking(Aspect.HOLDER)
    )


def _tenure(tenure: Incumbent, words: Words) -> Draft:
    if collegium := words.situation.collegium:
        message = draft(
            "government-collegial", *tenure.evidence, who=words.head, collegium=collegium
        )
        return message.untold().taking(Aspect.HOLDER).resting_on(head_evidence(words.situation))
    if not (words.head or tenure.status):
        return draft_note("government-unknown")
    seen = tenure.as_of(words.situation)
    if words.head and seen.day and not seen.is_current:
        return (
            draft(
                "government-last-seen",
                *tenure.evidence,
                who=words.head,
                office=words.office(),
                status=tenure.status,
                is_start=seen.day == tenure.since,
                month=format_month(seen.day),
            )
            .resting_on(head_evidence(words.situation))
            .taking(Aspect.START)
        )
    since = _format_start(tenure.since, words.situation)
    message = draft(
        "government-tenure",
        *tenure.evidence,
        who=words.head,
        office=words.office(),
        status=tenure.status,
        since=since,
    ).taking(Aspect.HOLDER)
    evidence = tenure_evidence(words.situation) if since else head_evidence(words.situation)
    return message.resting_on(evidence)


def _format_start(since: date | None, situation: Situation) -> str | None:
    if since is None or _has_changed_title(situation):
        return None
    return format_month(since) if (situation.day - since).days > STALE_DAYS else format_day(since)


def _has_changed_title(situation: Situation) -> bool:
    """True if the title changed during the head's tenure, or with its start.

    A president who takes over the government from a prime minister may have been president before.
    """
    polity, since = situation.polity, situation.government.since
    if since is None:
        return False
    office = polity.file.head_of_government
    titles = {office.title_on(day) for day in (since - HANDOVER, since, situation.day)}
    if len(titles) > 1:
        return True
    for entry in polity.log:  # Putin was prime minister before he became president
        if entry.day == since and isinstance(entry.what, GovernmentChange):
            first = entry.what.title or office.title_on(since)
            now = situation.leader_title or office.title_on(situation.day)
            return first != now and "Leader" not in (first, now)  # which names no office
    return False


@word_finding.register
def _support(support: CabinetSupport, words: Words) -> Draft:
    special = _special_message(words.situation) if support.cabinet_type else None
    if support.cabinet_type is CabinetType.MINORITY and support.has_sitting_majority:
        special = special or "government-sitting-majority"
    if support.cabinet_type is CabinetType.MAJORITY and support.party:
        held = words.situation.lower_seats_of(support.party)
        if held > support.seats - support.outside:  # its rebels are not counted
            special = special or "government-majority-of-loyal"
    message = draft(
        special or CABINET_MESSAGES[support.cabinet_type],
        *support.evidence,
        who=words.head,
        office=words.office(),
        party=words.party(support.party) if support.party else None,
        seats=support.seats,
        members=support.members,
        collegium=words.situation.collegium,
        is_remainder=is_remainder(words.situation, words.situation.cabinet.parties),
        has_support=support.outside > 0,
        has_majority=support.cabinet_type is not CabinetType.MINORITY,
        chamber="only" if len(words.situation.procedure.chambers) == 1 else "lower",
        chamber_name=words.chamber().removeprefix("the "),
        **date_count(words.situation),
    )
    return message.untold().taking(Aspect.PARTIES).resting_on(majority_evidence(words.situation))


@word_finding.register
def _last_count(count: LastCount, words: Words) -> Draft:
    situation, government = words.situation, words.situation.government
    is_new = count.origin == "formed" and words.head is not None and not situation.collegium
    is_harmed = government.acting or find_grave_crisis(situation)  # so its start is not told
    is_told = is_new and count.listed in (government.since, situation.day) and not is_harmed
    listed = format_month(count.listed) if count.listed and not is_told else None
    dated = date_count(situation)
    message = draft(
        _last_count_message(count, situation),
        *count.evidence,
        who=words.head,
        parties=words.parties(count.parties),
        is_coalition=len(merge_blocs(situation, count.parties)) > 1,
        support=words.parties(count.support) or None,
        side=words.parties((*count.parties, *count.support)),
        listed=listed,
        is_same_month=listed is not None and listed == dated["counted"],
        is_new=is_new,
        names_chamber=False,
        seats=count.seats,
        members=count.members,
        is_remainder=is_remainder(situation, count.parties),
        was_short=count.was_short,
        chamber="only" if len(situation.procedure.chambers) == 1 else "lower",
        **dated,
    )
    evidence = majority_evidence(situation)
    if listed:
        evidence += event_evidence(
            situation, situation.basis.get(Subject.CABINET), aspect=Aspect.START
        )
    cabinet = situation.basis.get(Subject.CABINET)  # it names the cabinet's parties
    return message.untold().telling(cabinet).taking(Aspect.PARTIES).resting_on(evidence)


def _last_count_message(count: LastCount, situation: Situation) -> str:
    if situation.is_presidential or not count.parties:
        return "government-last-side"
    return "government-last-rest" if count.origin == "remained" else "government-last-count"


@word_finding.register
def _crisis(crisis: Crisis, words: Words) -> Draft:
    return describe_crisis(crisis.evidence[0], words.situation)


@word_finding.register
def _unconfirmed(government: UnconfirmedGovernment, words: Words) -> Draft:
    oath = government.evidence[0]
    may_be_held = oath.is_history and oath.day < words.situation.day  # history omits most of them
    message = draft("government-unconfirmed", oath, may_be_held=may_be_held).untold()
    return message.resting_on(rule_evidence(words.situation, government.step))


@word_finding.register
def _no_parliament(absence: NoParliament, words: Words) -> Draft:
    return draft(
        "government-no-parliament",
        *absence.evidence,
        date=words.day(absence.since),
        is_void=getattr(absence.evidence[0].what, "void_election", False),
    )


@word_finding.register
def _vacant_seats(vacant: VacantSeats, words: Words) -> Draft:
    message = draft("government-vacant", *vacant.evidence, **vacant.facts)
    dated = date_count(words.situation)
    if dated["counted"] and vacant.evidence:  # they may have fallen vacant after that count
        dated["counted"] = format_month(vacant.evidence[0].day)
    return message.amend(**dated).resting_on(seat_evidence(words.situation))


@word_finding.register
def _partial_cabinet(cabinet: PartialCabinet, words: Words) -> Draft:
    day = words.date_of(cabinet.evidence[0])
    return draft("government-partial", *cabinet.evidence, **cabinet.facts, date=day)


@word_finding.register
def _unknown_side(unknown: UnknownSide, words: Words) -> Draft:
    return draft(
        "government-unknown-side", parties=words.parties(unknown.parties), seats=unknown.seats
    ).resting_on(majority_evidence(words.situation))


@word_finding.register
def _uncounted_chambers(uncounted: UncountedChambers, words: Words) -> Draft:
    censure = words.situation.procedure.decisions["censure"]
    message = draft("government-uncounted-chamber", chamber=words.chamber(uncounted.chambers[0]))
    return message.resting_on(decision_evidence(words.situation, censure))


def is_told_by_type(situation: Situation) -> bool:
    """True if a government is introduced as a majority or minority government."""
    return _special_message(situation) is None


def _special_message(situation: Situation) -> str | None:
    if situation.collegium:
        return "government-collegial-seats"
    if is_chamber_pending(situation):
        return "government-outgoing"
    if situation.is_presidential:
        return "government-president"
    return None if situation.has_party_cabinet else "government-backed"


@word_finding.register
def _second_chamber(second: SecondChamber, words: Words) -> Draft:
    return (
        draft("government-second-chamber", *second.evidence, **second.facts | {"chamber": "upper"})
        .untold()
        .resting_on(majority_evidence(words.situation, second.chamber))
    )


@word_finding.register
def _needed_partners(needed: NeededPartners, words: Words) -> Draft:
    return draft(
        "government-needs",
        parties=words.parties(needed.parties, "or", MAX_PARTNERS),
        number=len(needed.parties),
        is_any=needed.are_all and len(needed.parties) >= MAX_PARTNERS,
        is_minority=needed.is_minority,
    ).resting_on(majority_evidence(words.situation))


@word_finding.register
def _power_sharing(sharing: PowerSharing, words: Words) -> Draft:
    situation = words.situation
    office = situation.procedure.offices[situation.procedure.joint_office or ""]
    parties = words.parties(sharing.parties, "or")
    return draft("government-power-sharing", parties=parties).resting_on(
        rule_evidence(situation, cite=office.cite) + event_evidence(situation, *sharing.evidence)
    )


@word_finding.register
def _surplus(surplus: SurplusMajority, words: Words) -> Draft:
    party = words.parties(surplus.parties)
    return draft("government-no-partner-needed", party=party, is_alone=surplus.is_alone).resting_on(
        majority_evidence(words.situation)
    )


@word_finding.register
def _toleration(toleration: Toleration, words: Words) -> Draft:
    parties, hedge = words.parties(toleration.parties), words.hedge(toleration)
    message = draft("government-tolerated", *toleration.evidence, parties=parties, hedge=hedge)
    return message.resting_on(
        event_evidence(words.situation, *toleration.evidence)
        + majority_evidence(words.situation, with_rule=True)
    )


@word_finding.register
def _constructive(censure: ConstructiveCensure, words: Words) -> Draft:
    return draft("government-constructive").resting_on(
        rule_evidence(words.situation, words.situation.procedure.motions_of_kind("censure")[0])
    )


@word_finding.register
def _opposed(opposed: OpposedMajority, words: Words) -> Draft:
    parties = words.parties(opposed.parties, limit=MAX_PARTNERS)
    return draft("government-opposed", parties=parties, number=len(opposed.parties)).resting_on(
        majority_evidence(words.situation, with_rule=True)
    )


@word_finding.register
def _restraint(restraint: Restraint, words: Words) -> Draft:
    return draft("government-restraint", parties=words.party(restraint.party)).resting_on(
        majority_evidence(words.situation, with_rule=True)
    )


@word_finding.register
def _exposure(exposure: Exposure, words: Words) -> Draft:
    if not exposure.parties:
        return draft("government-outnumbered").resting_on(
            majority_evidence(words.situation, with_rule=True)
        )
    parties = words.parties(exposure.parties, limit=MAX_PARTNERS)
    return draft(
        "government-exposed", parties=parties, is_pair=len(exposure.parties) == 2
    ).resting_on(majority_evidence(words.situation, with_rule=True))
