"""The wording of findings that explain a wait, and the marked news of the last days."""

from formateur.analysis.findings.bloc_disputes import DisputedSeats, DividedBloc
from formateur.analysis.findings.deadlock import (
    Absentees,
    AddedPledge,
    AppointedHead,
    AwaitedStep,
    CandidateChange,
    EndedMandate,
    EndedTalks,
    FailedSittings,
    LatestNews,
    OpenDispute,
    Prerequisite,
    RecordSilence,
    SuspendedSittings,
    failures_in_a_row,
)
from formateur.analysis.findings.entitlements import LargestBloc, OfficeCustoms, ruling_on_blocs
from formateur.analysis.findings.finding import Finding
from formateur.analysis.findings.lasting import LastingFact
from formateur.analysis.findings.negotiations import ProposedTalks
from formateur.analysis.findings.pressure import PatronAim
from formateur.constitution.step_text import step_label
from formateur.record import events
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import Argument, join, phrase
from formateur.report.document.sections import Tag
from formateur.report.events.dispute_events import describe_marked, dispute_arguments
from formateur.report.events.patron_events import describe_pressure
from formateur.report.events.pledge_events import describe_pledges
from formateur.report.events.selection import EventReader
from formateur.report.events.vote_events import ballot_news, vote_arguments
from formateur.report.lead.lead_words import Words, word_finding
from formateur.report.parts.upcoming import scheduled_dates
from formateur.report.wording.count_evidence import party_evidence
from formateur.report.wording.drafts import Draft, draft, draft_note
from formateur.report.wording.fact_evidence import (
    amendment_evidence,
    custom_evidence,
    event_evidence,
    rule_evidence,
    step_evidence,
)
from formateur.report.wording.pledges import describe_subject

MARKED_DAYS = 2  # for which an incident or a statement stays in the lead
MAX_MARKED = 2


def marked_news(situation: Situation) -> list[Draft]:
    """Return the incidents and statements that mattered, of the latest day that has any."""
    entries = [
        entry
        for entry in situation.valid_entries
        if entry.event.news or isinstance(entry.what, events.Suspension)
        if (situation.day - entry.known).days <= MARKED_DAYS
    ]
    last_day = max((entry.known for entry in entries), default=None)
    latest = [entry for entry in entries if entry.known == last_day][:MAX_MARKED]
    return [item.draft for entry in latest for item in EventReader(situation).read(entry)]


def _reported(key: str, finding: Finding, /, **arguments: Argument) -> Draft:
    """Return a message that cites a finding's events, the latest first."""
    return Draft(key, arguments, finding.evidence[::-1])


@word_finding.register
def _dispute(dispute: OpenDispute, words: Words) -> Draft:
    if dispute.is_current:
        return _reported("deadlock-dispute", dispute, **dispute_arguments(dispute, words))
    return _reported(
        "deadlock-dispute-dated",
        dispute,
        parties=join(map(words.party, dispute.between)),
        about=dispute.about,
        says=dispute.says and dispute.says.removesuffix("."),
        date=words.day(dispute.since),
    )


@word_finding.register
def _suspension(suspended: SuspendedSittings, words: Words) -> Draft:
    day = words.date_of(suspended.evidence[0])
    return _reported("deadlock-sittings", suspended, do="suspend", date=day, why=suspended.why)


@word_finding.register
def _lasting(fact: LastingFact | ProposedTalks | CandidateChange, words: Words) -> Draft:
    situation, entry = words.situation, fact.evidence[0]
    if isinstance(entry.what, events.Announcement):
        vote = step_label(situation.procedure, entry.what.step)
        return draft("deadlock-motion", entry, vote=vote, date=words.date_of(entry))
    if isinstance(entry.what, events.Scheduled):
        return next(due.draft for due in scheduled_dates(situation) if entry in due.draft.entries)
    return next(EventReader(situation).tell(entry)).draft


@word_finding.register
def _failures(failed: FailedSittings, words: Words) -> Draft:
    if failed.number == 1 and failed.candidate:
        ballot = failures_in_a_row(words.situation)[-1]
        return ballot_news(ballot, words.situation).draft
    return _reported(
        "deadlock-failures",
        failed,
        **vote_arguments(words.situation, failed.step),
        number=failed.number,
        date=words.date_of(failed.evidence[-1]),
        who=words.known_person(failed.candidate),
        absent=words.few(failed.absent) or None,
        lacked_quorum=failed.lacked_quorum,
        is_walkout=failed.is_walkout,
    )


@word_finding.register
def _absentees(absent: Absentees, words: Words) -> Draft:
    parties = words.few(absent.parties)
    return _reported("deadlock-absentees", absent, absent=parties, is_walkout=absent.is_walkout)


@word_finding.register
def _mandate(mandate: EndedMandate, words: Words) -> Draft:
    who, day = words.known_person(mandate.person), words.date_of(mandate.evidence[0])
    role = getattr(mandate.evidence[0].what, "role", None)
    return _reported(
        f"news-mandate-{mandate.outcome}", mandate, role=role, who=who, date=day, why=mandate.why
    )


@word_finding.register
def _talks(talks: EndedTalks, words: Words) -> Draft:
    parties, day = words.parties(talks.parties), words.date_of(talks.evidence[0])
    return _reported(
        "news-talks",
        talks,
        parties=parties,
        do="end",
        date=day,
        why=talks.why,
        stage=getattr(talks.evidence[0].what, "stage", None),
        is_minority=False,
    )


@word_finding.register
def _latest(latest: LatestNews, words: Words) -> Draft:
    return describe_marked(latest.evidence[0], words)


@word_finding.register
def _added_pledge(pledge: AddedPledge, words: Words) -> Draft:
    return describe_pledges(pledge.evidence, words.situation)


@word_finding.register
def _prerequisite(prerequisite: Prerequisite, words: Words) -> Draft:
    procedure = words.situation.procedure
    later = procedure.path_to_government(words.situation.stage)[1:]
    mandate = next(name for name in later if procedure.steps[name].chooses_person)
    return draft("deadlock-prerequisite", office=words.office(prerequisite.office)).resting_on(
        rule_evidence(words.situation, mandate)
    )


@word_finding.register
def _appointed(head: AppointedHead, words: Words) -> Draft:
    who, day = words.person(head.person), words.date_of(head.evidence[0])
    message = _reported("deadlock-appointed", head, who=who, office=words.office(), date=day)
    return message.tagged(Tag.GOVERNS)


@word_finding.register
def _step(awaited: AwaitedStep, words: Words) -> Draft:
    step = step_label(words.situation.procedure, awaited.step)
    day = words.day(awaited.day) if awaited.day else None
    key = "deadlock-retry" if awaited.is_retry else "deadlock-step"
    if awaited.is_after_deal and _is_bargaining(awaited.step, words.situation):
        # The step's own name may speak of talks, which are over.
        office = None if words.situation.designated_head else words.office()
        return draft("deadlock-formateur", office=office).resting_on(
            step_evidence(words.situation, awaited.step)
        )
    if awaited.evidence:
        return draft(key, *awaited.evidence, step=step, date=day)
    if awaited.is_retry:
        return draft_note(key, date=None)
    return draft(key, step=step, date=None).resting_on(step_evidence(words.situation, awaited.step))


def _is_bargaining(name: str, situation: Situation) -> bool:
    """True for a step at which somebody is chosen, or at which the parties talk and do not vote."""
    procedure = situation.procedure
    ahead = map(procedure.steps.get, procedure.path_to_government(name))
    has_vote = any(step and step.ballots and step.form == "sitting" for step in ahead)
    step = procedure.steps[name]
    return step.chooses_person or (not has_vote and bool(step.ballots or step.choices))


@word_finding.register
def _silence(silence: RecordSilence, words: Words) -> Draft:
    day = words.day(silence.last_event)
    return draft_note("deadlock-silence", date=day, has_reason=silence.has_reason)


@word_finding.register
def _largest_bloc(largest: LargestBloc, words: Words) -> Draft:
    claims: list[dict[str, Argument]] = []
    evidence: Evidence = ()
    for bloc, seats, claimed in zip(largest.blocs, largest.seats, largest.claimed, strict=True):
        entry = words.situation.claims[bloc].entry if claimed else None
        day = words.day(entry.day) if entry else None
        claims.append({"bloc": words.party(bloc), "seats": seats, "claimed": claimed, "date": day})
        evidence += party_evidence(words.situation, [bloc], largest.evidence)
        evidence += event_evidence(words.situation, entry)
    if ruling := ruling_on_blocs(words.situation):
        evidence += amendment_evidence(words.situation, ruling)
    else:
        evidence += rule_evidence(words.situation, cite=words.situation.procedure.sizes.cite)
    key = "deadlock-rival-blocs" if len(claims) > 1 else "deadlock-largest-bloc"
    return draft(
        key if largest.is_claimed else "deadlock-unclaimed",
        *largest.evidence,
        **claims[0],
        claimants=join(phrase("deadlock-claimant", **claim) for claim in claims),
        rivals=join(map(words.party, largest.blocs)),
        members=largest.members,
        office=words.office(),
        ruling=largest.ruling,
        is_disputed=largest.is_disputed,
    ).resting_on(evidence)


@word_finding.register
def _disputed_seats(disputed: DisputedSeats, words: Words) -> Draft:
    return words.on_vote(
        "deadlock-disputed-seats",
        disputed,
        side=disputed.side,
        counted=disputed.counted,
        claimed=disputed.claimed,
        claimant=words.party(disputed.claimant),
        figure=None if disputed.figure == disputed.claimed else disputed.figure,
        date=words.day(disputed.day) if disputed.day else None,
    )


@word_finding.register
def _divided_bloc(divided: DividedBloc, words: Words) -> Draft:
    return draft(
        "deadlock-divided",
        *divided.evidence,
        bloc=words.party(divided.bloc),
        parties=words.few(divided.parties),
        seats=divided.seats,
        who=words.known_person(divided.candidate),
        hedge=words.hedge(divided),
    )


@word_finding.register
def _customs(found: OfficeCustoms, words: Words) -> Draft:
    customs = [item for item in words.situation.customs if item.id in found.customs]
    clauses = (
        custom.says or phrase("deadlock-custom", **describe_subject(custom, words))
        for custom in customs
    )
    message = draft("deadlock-customs", customs=join(clauses))
    for custom in customs:
        message = message.resting_on(custom_evidence(words.situation, custom))
    return message


word_finding.register(PatronAim, describe_pressure)
