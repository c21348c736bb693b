"""Events whose effect lasts, so that a lead tells them long after they were news."""

from collections.abc import Iterator
from datetime import date, timedelta

from formateur.analysis.findings.deadlock import NEWS_DAYS, find_suspension, is_waiting
from formateur.analysis.findings.finding import Finding
from formateur.constitution.step_text import is_deputy_step
from formateur.record import events
from formateur.record.derived.bargaining import is_only_fall_known
from formateur.record.derived.party_sizes import is_chamber_pending
from formateur.record.events.votes import pending_motions
from formateur.record.model.event import Entry, Subject
from formateur.record.model.fates import Gravity
from formateur.record.situation import Situation


class LastingFact(Finding):
    """An event of the kind ``what``, such as a ``ruling``, is still in effect."""

    RESTS_ON = ()

    what: str


def find_lasting_facts(situation: Situation) -> tuple[LastingFact, ...]:
    """Return the stays, resignations, elections, motions and dates in effect, in this order."""
    facts = []
    finders = (_stays, _suspension, _departures, _elected, _motions, _confidence_vote, _dates)
    for find in finders:
        for entry in find(situation):
            facts.append(LastingFact(entry.event.kind, evidence=(entry,)))
    return tuple(facts)


def find_stayed_dissolution(situation: Situation) -> LastingFact | None:
    """Return the ruling that has suspended the dissolution of parliament, while it holds."""
    dissolution = situation.state.dissolution
    if dissolution is None:
        return None
    decrees = [entry for entry in situation.valid_entries if entry.day == dissolution.since]
    for entry in _stays(situation):
        stayed = getattr(entry.what, "event", None)
        if stayed and any(decree.has_name(stayed) for decree in decrees):
            return LastingFact(entry.event.kind, evidence=(entry,))
    return None


def upset_elections(situation: Situation) -> list[Entry]:
    """Return the dates of presidential elections that were set before the president resigned."""
    days = [entry.day for entry in situation.valid_entries if _has_left_state(entry, situation)]
    return [
        entry
        for entry in situation.schedule
        if getattr(entry.what, "what", None) == "presidential election"
        and entry.day < max(days, default=date.min)
    ]


def _stays(situation: Situation) -> Iterator[Entry]:
    """Yield each stay until its last day, or until its court annuls an act or dismisses a suit."""
    have_judged = set()
    for entry in reversed(situation.valid_entries):
        ruling = entry.what
        if not isinstance(ruling, events.Ruling) or ruling.by in have_judged:
            continue
        if ruling.annuls or ruling.dismisses:
            have_judged.add(ruling.by)
        elif ruling.stays and situation.day <= (ruling.until or date.max):
            yield entry


def _suspension(situation: Situation) -> Iterator[Entry]:
    """Yield that parliament does not sit; during a wait, that is among its reasons instead."""
    if situation.state.dissolution or situation.abolition:
        return
    if is_waiting(situation) and not is_only_fall_known(situation):
        return
    if suspension := find_suspension(situation):
        yield from suspension.evidence


def _departures(situation: Situation) -> Iterator[Entry]:
    """Yield who is suspended from an office, is about to leave it, or has left it empty."""
    procedure, setback = situation.procedure, situation.setback
    for entry in situation.valid_entries:
        match entry.what:
            case events.Ruling(suspends=str(who), office=named):
                office = named or procedure.leading_office or ""
                is_holder = situation.state.holders.get(office) == who
                is_suspended = situation.suspended.get(who) == entry
                if is_holder and is_suspended and not is_deputy_step(office, procedure):
                    yield entry
            case events.Resignation(offices=offices) if procedure.leading_office not in offices:
                if any(map(situation.is_vacant, offices)) or _has_left_state(entry, situation):
                    yield entry
            case events.Notice(final=True) if setback and setback.entry == entry:
                if setback.head == situation.government.head:
                    yield entry


def _has_left_state(entry: Entry, situation: Situation) -> bool:
    """Return whether a user's ``entry`` has the head of state resign, and none has followed."""
    event, office = entry.what, situation.period.header.head_of_state
    if not (isinstance(event, events.Resignation) and entry.is_own and office):
        return False
    return event.title == office.title and situation.head_of_state is None


def _elected(situation: Situation) -> Iterator[Entry]:
    """Yield who has been elected president, while the legislature of that election is to sit."""
    if not (situation.is_presidential and is_chamber_pending(situation)):
        return
    since = situation.basis[Subject.ELECTION].day
    for entry in situation.valid_entries:
        if isinstance(entry.what, events.ElectedToOffice) and entry.day >= since:
            yield entry


def _motions(situation: Situation) -> Iterator[Entry]:
    """Yield the pending motions without a sitting; one that has a sitting is the day's vote."""
    if situation.state.is_dissolved:
        return
    since = situation.government.since or date.min
    if situation.setback and situation.has_suffered(Gravity.FALLEN):
        since = situation.setback.entry.day + timedelta(days=1)
    called = {sitting.step for sitting in situation.sittings}
    for step, entry in pending_motions(situation).items():
        if (
            isinstance(entry.what, events.Announcement)
            and entry.day >= since
            and step not in called
        ):
            yield entry


def _confidence_vote(situation: Situation) -> Iterator[Entry]:
    """Yield a vote on the government that is announced outside the procedure, while it is ahead."""
    if situation.government.acting or situation.state.dissolution:
        return
    for entry in reversed(situation.valid_entries):
        vote = entry.what
        if isinstance(vote, events.GovernmentChange | events.HeldBallot | events.Call):
            return
        if isinstance(vote, events.ConfidenceVote):
            last_day = vote.sitting or entry.day + timedelta(days=NEWS_DAYS)
            if vote.outcome is None and situation.day <= last_day:
                yield entry
            return


def _dates(situation: Situation) -> Iterator[Entry]:
    """Yield the dates to come that were set in the course of a formation.

    While a government is awaited, a polling day that the user has entered is one of them.
    """
    today = situation.requested_day or situation.day
    for entry in situation.schedule:
        event = entry.what
        if not isinstance(event, events.Scheduled) or event.due.last_day <= today:
            continue
        is_own_election = entry.is_own and event.polling_day and not situation.state.dissolution
        if not entry.origin or (is_own_election and situation.awaits_government):
            yield entry
