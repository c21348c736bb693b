"""Findings that explain a wait. They report what happened, and no count reads them.

Past conduct predicts too little to be counted: outside Lebanon, a lost quorum was lost again only
four times in ten. Each finder says what overtakes its finding.

The finders read the log backwards. In Germany in 2017 the end of the Jamaica talks explains the
wait, until the talks with the SPD overtake it:

>>> import formateur as fm
>>> germany = fm.load("Germany")
>>> find_ended_attempt(germany.on("2017-11-21")).kind
'ended_talks'
>>> find_ended_attempt(germany.on("2018-01-10")) is None
True
"""

from collections.abc import Iterator
from datetime import date, timedelta
from itertools import takewhile

from formateur.analysis.findings.finding import RECENT_DAYS, Finding, Parties
from formateur.analysis.goals.candidates import named_person
from formateur.analysis.goals.pending_votes import called_vote, next_vote
from formateur.constitution.consequences import is_formality
from formateur.constitution.step_text import is_deputy_step
from formateur.record import events
from formateur.record.derived.bargaining import ends_proposal, is_dispute_current
from formateur.record.model.commitment_terms import Firmness
from formateur.record.model.event import Entry, EventBody
from formateur.record.model.fates import Fate
from formateur.record.replay.contradictions import QUALIFIERS
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import DisputeSpan, RecordedBallot
from formateur.record.state.tenure import Tenure

SILENT_DAYS = 45  # without an event, after which an answer says so
NEWS_DAYS = 14  # for which marked news helps to explain a wait
MAX_DISPUTES = 2  # that are given as the reason
PROGRESS = (
    events.Act,
    events.HeldBallot,
    events.LostSitting,
    events.Talks,
    events.Agreement,
    events.Settlement,
)


def is_waiting(situation: Situation) -> bool:
    """True while a government is awaited, or parliament has an office to fill."""
    if situation.state.is_dissolved:
        return False
    if situation.awaits_government:
        return True
    return awaited_office(situation) is not None and situation.day <= situation.period.ends


def pending_step(situation: Situation) -> str | None:
    """Return the step that is awaited; of several, the one that parliament must vote at."""
    vote = next_vote(situation)
    return vote if vote and situation.state.track_at(vote) else situation.stage


def awaited_office(situation: Situation) -> str | None:
    """Return the office that the pending step fills, if it fills one."""
    step = pending_step(situation)
    return situation.procedure.steps[step].fills if step else None


def _latest_first(situation: Situation) -> Iterator[Entry]:
    """Yield the events of the present wait, the latest first."""
    state = situation.state
    starts = filter(None, (state.formation_start, state.election_day, state.government_since))
    start = max(starts, default=date.min)
    return takewhile(lambda entry: entry.day >= start, reversed(situation.valid_entries))


# --- what the quarrel is about --------------------------------------------------------------------


class OpenDispute(Finding):
    """A quarrel ``over`` a post, a policy, a person, the result or the procedure.

    Unless it ``is_current``, the formation has taken a turn ``since``, and it may be over.
    """

    RESTS_ON = ()

    between: tuple[str, ...]
    over: str
    about: str
    says: str | None
    since: date
    office: str | None
    is_secondary: bool
    is_current: bool


def find_disputes(situation: Situation) -> tuple[OpenDispute, ...]:
    """Return the open disputes: the current first, then those on the pending step, then the latest.

    One ends when it is settled, or when what it held up has come about. While nothing is awaited,
    it is told only as long as it is recent.
    """
    spans = [span for span in reversed(situation.disputes) if span.until is None]
    if not is_waiting(situation):
        since = situation.day - timedelta(days=SILENT_DAYS)
        spans = [span for span in spans if span.entry.day >= since]
    office = awaited_office(situation)
    spans.sort(key=lambda span: (span.dispute.secondary, span.dispute.office != office))
    disputes = [_as_finding(span, situation) for span in spans]
    return tuple(sorted(disputes, key=lambda dispute: not dispute.is_current))


def _as_finding(span: DisputeSpan, situation: Situation) -> OpenDispute:
    dispute = span.dispute
    return OpenDispute(
        dispute.between,
        dispute.over,
        dispute.about,
        dispute.says,
        span.entry.day,
        dispute.office,
        dispute.secondary,
        is_dispute_current(span, situation),
        evidence=(span.entry,),
    )


def main_disputes(disputes: tuple[OpenDispute, ...]) -> tuple[OpenDispute, ...]:
    """Select the disputes that are given as the reason: side issues only if there is no other."""
    main = tuple(dispute for dispute in disputes if not dispute.is_secondary)
    return (main or disputes)[:MAX_DISPUTES]


# --- what has been tried --------------------------------------------------------------------------


class SuspendedSittings(Finding):
    """Parliament has not sat ``since`` its sittings were suspended."""

    RESTS_ON = ()

    since: date
    why: str | None


def find_suspension(situation: Situation) -> SuspendedSittings | None:
    """Return that sittings are suspended, until they resume or one is called or held."""
    for entry in _latest_first(situation):
        match entry.what:
            case events.Suspension(do="suspend", why=why):
                return SuspendedSittings(entry.day, why, evidence=(entry,))
            case events.Suspension() | events.Call(cancels=False):
                break
            case events.HeldBallot() | events.LostSitting():
                break
    return None


class Absentees(Finding):
    """Some parties stayed away from a sitting or, if it ``is_walkout``, left after a ballot."""

    RESTS_ON = ()

    parties: Parties
    is_walkout: bool


class FailedSittings(Finding):
    """A vote has failed on a ``number`` of days; ``absent`` is who denied the last its quorum."""

    RESTS_ON = ()

    step: str
    number: int
    first: date
    last: date
    candidate: str | None = None
    lacked_quorum: bool = False
    absent: Parties = ()
    is_walkout: bool = False

    @property
    def absentees(self) -> Absentees | None:
        """Who denied the last sitting its quorum, as a finding of its own."""
        if not self.absent:
            return None
        return Absentees(self.absent, self.is_walkout, evidence=self.evidence[:1])


def find_failed_sittings(situation: Situation) -> FailedSittings | None:
    """Return the run of failures at the latest vote.

    It is overtaken when that vote is won, by a deal and, on a government, by a new attempt.
    """
    failed = failures_in_a_row(situation)
    if not failed:
        return _find_reported_attempts(situation)
    if _is_overtaken(failed[-1], situation):
        return None
    last = failed[-1]
    number, sittings = count_attempts(failed, situation)
    if sittings[-1].day > last.day:  # of the last sitting, only its number is known
        return FailedSittings(last.step, number, failed[0].day, sittings[-1].day, evidence=sittings)
    stood = {ballot.candidate for ballot in failed if ballot.day == last.day}
    return FailedSittings(
        last.step,
        number,
        failed[0].day,
        last.day,
        candidate=named_person(situation, last.candidate) if len(stood) == 1 else None,
        lacked_quorum=last.recorded == "no_quorum",
        absent=getattr(last.entry.what, "stayed_away", ()),
        is_walkout=is_walkout(last, situation),
        evidence=sittings,
    )


def _find_reported_attempts(situation: Situation) -> FailedSittings | None:
    """Return the failures at the pending step, if only their number is on record."""
    for entry in _latest_first(situation):
        event = entry.what
        if isinstance(event, events.Attempts) and event.step == situation.stage:
            return FailedSittings(event.step, event.failed, entry.day, entry.day, evidence=(entry,))
        if _begins_attempt(event, situation):
            break
    return None


def count_attempts(
    failed: list[RecordedBallot], situation: Situation
) -> tuple[int, tuple[Entry, ...]]:
    """Return how many sittings the ``failed`` ballots stand for, and their events, oldest first.

    The latest number that was reported for their step replaces the sittings up to its day.
    """
    sittings = tuple({ballot.day: ballot.entry for ballot in failed}.values())
    for entry in _latest_first(situation):
        if isinstance(entry.what, events.Attempts) and entry.what.step == failed[0].step:
            later = [sitting for sitting in sittings if sitting.day > entry.day]
            return entry.what.failed + len(later), (entry, *later)
    return len(sittings), sittings


def failures_in_a_row(situation: Situation) -> list[RecordedBallot]:
    """Return the ballots and lost sittings of a vote that is still to be won, oldest first."""
    procedure, ahead = situation.procedure, {track.step for track in situation.state.tracks}
    ahead.update(procedure.path_to_government(situation.stage))
    start = situation.state.election_day or date.min
    ballots = [
        ballot
        for ballot in situation.ballots
        if ballot.step in ahead and ballot.day >= start and not ballot.annulled
    ]
    at_step = (ballot for ballot in reversed(ballots) if ballot.step == ballots[-1].step)
    return [*takewhile(lambda ballot: ballot.recorded != "passed", at_step)][::-1]


def is_walkout(ballot: RecordedBallot, situation: Situation) -> bool:
    """True if a sitting lost its quorum only after it had held a ballot at that step."""
    return ballot.recorded == "no_quorum" and any(
        (other.day, other.step, other.recorded) == (ballot.day, ballot.step, "failed")
        for other in situation.ballots
    )


def _is_overtaken(ballot: RecordedBallot, situation: Situation) -> bool:
    procedure = situation.procedure
    later = [entry.what for entry in _latest_first(situation) if entry.day > ballot.day]
    if any(isinstance(event, events.Settlement) for event in later) and not find_disputes(
        situation
    ):
        return True
    if not procedure.is_on_government(procedure.steps[ballot.step].fills):
        return False
    return any(_begins_attempt(event, situation) for event in later)


def _begins_attempt(event: EventBody, situation: Situation) -> bool:
    match event:
        case events.Talks(do="begin" | "conclude") | events.Agreement():
            return True
        case events.Act() if event.is_towards_government(situation.procedure):
            names_somebody = bool(event.whom or event.of or event.cabinet)
            return names_somebody and not event.ends_mandate(situation.procedure)
    return False


class EndedMandate(Finding):
    """The mandate of ``person`` was ``returned``, has ``lapsed``, or is ``completed``."""

    RESTS_ON = ()

    person: str | None
    day: date
    outcome: str
    why: str | None


class EndedTalks(Finding):
    """Some parties have left the talks on a government."""

    RESTS_ON = ()

    parties: Parties
    day: date
    why: str | None


def find_ended_attempt(situation: Situation) -> EndedMandate | EndedTalks | None:
    """Return how the last attempt ended, until a new mandate, new talks or a vote on a cabinet."""
    procedure = situation.procedure
    for entry in _latest_first(situation):
        match event := entry.what:
            case events.Talks(do="end") if not ends_proposal(event, situation):
                return EndedTalks(
                    event.parties + event.support, entry.day, event.why, evidence=(entry,)
                )
            case events.Act() if event.ends_mandate(procedure) and event.outcome != "skipped":
                person = event.whom or _last_mandated(situation)
                return EndedMandate(person, entry.day, event.ending, event.why, evidence=(entry,))
            case events.HeldBallot() if not is_formality(procedure, event.step):
                break
        if _begins_attempt(event, situation):
            break
    return None


def has_given_up(person: str | None, situation: Situation) -> bool:
    """True if somebody has quit or failed with a mandate, and nothing has been tried since."""
    if person is None:
        return False
    ended = find_ended_attempt(situation)
    if isinstance(ended, EndedMandate) and ended.outcome != "completed" and ended.person == person:
        return True
    return _has_just_quit(person, situation)


def _has_just_quit(person: str, situation: Situation) -> bool:
    """True in the week after a head resigned or gave notice, until a new attempt begins."""
    setback = situation.setback
    if not setback or setback.head != person or setback.fate not in (Fate.NOTICE, Fate.RESIGNED):
        return False
    if (situation.day - setback.entry.day).days > RECENT_DAYS:
        return False
    since = (entry for entry in situation.valid_entries if entry.day >= setback.entry.day)
    return not any(_begins_attempt(entry.what, situation) for entry in since)


def _last_mandated(situation: Situation) -> str | None:
    acts = (entry.what for entry in _latest_first(situation) if isinstance(entry.what, events.Act))
    return next((act.whom for act in acts if act.whom and _begins_attempt(act, situation)), None)


class CandidateChange(Finding):
    """A ``person`` has been put forward or given a mandate, or has withdrawn."""

    RESTS_ON = ()

    person: str
    has_withdrawn: bool = False


def find_candidate_change(situation: Situation) -> CandidateChange | None:
    """Return the last change in who seeks to lead the government, until a vote or a failure."""
    procedure = situation.procedure
    for entry in _latest_first(situation):
        match event := entry.what:
            case events.PutForward() | events.Withdrawn() if event.is_for_government(procedure):
                has_withdrawn = isinstance(event, events.Withdrawn)
                if has_withdrawn and _is_choice_of_other(entry, situation):
                    continue
                if person := named_person(situation, event.candidate):
                    return CandidateChange(person, has_withdrawn, evidence=(entry,))
            case events.Act() if event.ends_mandate(procedure):
                break
            case events.Act() if event.gives_mandate(procedure):
                person = named_person(situation, event.whom)
                return CandidateChange(person, evidence=(entry,)) if person else None
            case events.HeldBallot() if not is_formality(procedure, event.step):
                break
    return None


def _is_choice_of_other(withdrawal: Entry, situation: Situation) -> bool:
    """Return whether those who end a candidacy by ``withdrawal`` have named another that day."""
    authors = set(getattr(withdrawal.what, "by", ()))
    for entry in situation.valid_entries:
        event = entry.what
        if entry.day != withdrawal.day or not isinstance(event, events.PutForward):
            continue
        if event.is_for_government(situation.procedure) and authors.intersection(event.by):
            return True
    return False


class AddedPledge(Finding):
    """The latest that is known of a wait is a ``commitment``, added after the record's end."""

    RESTS_ON = ()

    commitment: str
    day: date


def find_added_pledge(situation: Situation) -> AddedPledge | None:
    """Return the wait's last event, if that is a firm and plain pledge which a user has entered.

    The library dates a pledge by when it is first known to hold, so its own are no such news.
    """
    entry = next(_latest_first(situation), None)
    if entry is None or entry.overlay not in situation.period.overlays or not is_waiting(situation):
        return None
    active = situation.commitments.get(entry.what.ref)
    if active is None or entry.day not in situation.gap:
        return None
    pledge = active.commitment
    is_plain = pledge.basis == "stated" and not any(getattr(pledge, key) for key in QUALIFIERS)
    if not is_plain or pledge.level < Firmness.PLEDGE:
        return None
    # Parties that say the same together are on record with a pledge each.
    terms = pledge.model_dump(exclude={"id", "by"})
    alike = []
    for other in situation.commitments.values():
        is_same = other.commitment.model_dump(exclude={"id", "by"}) == terms
        if is_same and other.entry.day == entry.day and other.entry.what.ref:
            alike.append(other.entry)
    return AddedPledge(pledge.id, entry.day, evidence=tuple(reversed(alike)))


class LatestNews(Finding):
    """The latest incident or statement that the record marks as news."""

    RESTS_ON = ()

    day: date


def find_latest_news(situation: Situation) -> LatestNews | None:
    """Return the news of the last two weeks, unless a step, talks or a deal has come since."""
    for entry in _latest_first(situation):
        if (situation.day - entry.day).days > NEWS_DAYS or isinstance(entry.what, PROGRESS):
            break
        if entry.event.news:
            return LatestNews(entry.day, evidence=(entry,))
    return None


# --- what is awaited, and what the record does not say --------------------------------------------


class Prerequisite(Finding):
    """Nobody can be asked to form a government until an ``office`` is filled."""

    RESTS_ON = ()

    office: str


def find_prerequisite(situation: Situation) -> Prerequisite | None:
    """Return the office that the law puts before the mandate, while its election is pending."""
    procedure, office = situation.procedure, awaited_office(situation)
    if office is None or office == procedure.leading_office or not situation.awaits_government:
        return None
    if is_deputy_step(office, procedure) or len(situation.state.tracks) > 1:
        return None  # on another track, mandates may be given meanwhile
    is_at_issue = failures_in_a_row(situation) or any(
        dispute.office == office for dispute in find_disputes(situation)
    )
    if office != procedure.head_of_state_office and not is_at_issue:
        return None  # a speaker is elected in due course
    later = map(procedure.steps.get, procedure.path_to_government(situation.stage)[1:])
    return Prerequisite(office) if any(step and step.chooses_person for step in later) else None


class AppointedHead(Finding):
    """A ``person`` has been appointed, and their government is still to be named or confirmed."""

    RESTS_ON = ()

    person: str
    day: date


def find_appointed_head(situation: Situation) -> AppointedHead | None:
    """Return the head of government who is in office already, until a lost vote or a deal."""
    head, day = situation.government.head, situation.government.appointed
    if situation.tenure is not Tenure.APPOINTED or not (head and day):
        return None
    for entry in _latest_first(situation):
        match entry.what:
            case events.HeldBallot(outcome="failed"):
                break
            case events.Agreement() | events.Talks(do="conclude") if entry.day > day:
                break
            case events.Act(whom=whom) if whom == head and entry.day >= day:
                return AppointedHead(head, entry.day, evidence=(entry,))
    return None


class AwaitedStep(Finding):
    """The next step of the procedure, and its ``day`` if a sitting is called."""

    RESTS_ON = ()

    step: str
    day: date | None
    is_retry: bool
    is_after_deal: bool = False


def find_awaited_step(situation: Situation) -> AwaitedStep | None:
    """Return the step that is pending; None where the steps are not on record."""
    step, called = pending_step(situation), called_vote(situation)
    failed = {ballot.step for ballot in situation.ballots_today if ballot.recorded != "passed"}
    if called:
        return AwaitedStep(called.step, called.day, called.step in failed, evidence=(called.entry,))
    if step is None:
        return None
    awaited = AwaitedStep(step, None, step in failed, situation.incoming.agreed)
    if awaited.is_after_deal or awaited.is_retry:
        return awaited
    act = situation.procedure.steps[step]
    # Israel, February 2009: only the mandate is on record, so giving it would still look due.
    if situation.formateur and act.by and act.chooses_person:
        return None
    return awaited


class RecordSilence(Finding):
    """Nothing is on record since ``last_event``; unless it ``has_reason``, none for the wait."""

    RESTS_ON = ()

    last_event: date
    has_reason: bool


def find_silence(situation: Situation, *, has_reason: bool) -> RecordSilence | None:
    """Return the day of the last event, if it is over 45 days ago or nothing explains the wait."""
    last = max((entry.day for entry in situation.entries), default=situation.period.begins)
    if has_reason and (situation.day - last).days <= SILENT_DAYS:
        return None
    return RecordSilence(last, has_reason)
