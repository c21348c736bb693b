"""The dates in a brief's lead: the next one, one that has passed, and envoys' recent visits."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta

from formateur.analysis.goals.pending_votes import called_vote, filling_step
from formateur.constitution.deadlines import StartedDeadline
from formateur.constitution.occasions import dissolution_at, is_formality
from formateur.constitution.procedure import Procedure
from formateur.constitution.steps import Motion
from formateur.record import events
from formateur.record.situation import Situation
from formateur.report.parts.news import describe_visit, vote_arguments
from formateur.report.parts.upcoming import (
    describe_deadline,
    format_period,
    implied_dates,
    scheduled_dates,
)
from formateur.report.wording.drafts import Draft, draft
from formateur.report.wording.naming import Names
from formateur.voting.evaluation import quotas_of

PRESSURE_DAYS = 7
OVERDUE_DAYS = 60  # after which a deadline that was missed without penalty is no news
NEAR_DAYS = 45
FEW_TRIES = 3


def missed_outcome(situation: Situation) -> Draft | None:
    """Say that a scheduled vote, election or deadline has passed with no outcome on record."""
    today, names = situation.requested_day or situation.day, Names(situation)
    called = called_vote(situation)
    if called and called.day < today:
        return draft("next-missed-vote", date=names.day(called.day))
    for due in scheduled_dates(situation):
        is_settled = any(
            later.day >= due.day - timedelta(days=OVERDUE_DAYS)
            and isinstance(later.what, events.Election | events.GovernmentChange)
            for later in situation.entries
        )
        is_recent = (today - due.day).days <= OVERDUE_DAYS and not is_settled
        if due.day < today and (due.day >= situation.day or is_recent):
            return replace(due.draft, key="next-missed-date")
    return None


def next_date(situation: Situation, *, is_forming: bool, is_safe: bool = False) -> Draft | None:
    """Say what is due next, and what failure brings, unless the next vote ``is_safe``."""
    if is_safe and called_vote(situation):
        return next(_next_vote(situation), None)
    readers = [_vote_stakes, _deadlines] if is_forming else []
    drafts = (message for read in (*readers, _implied, _next_vote) for message in read(situation))
    if is_safe:  # a deadline without a penalty is then no news
        drafts = (message for message in drafts if message.arguments.get("consequence") != "none")
    today = situation.requested_day or situation.day
    scheduled = () if is_forming or situation.state.dissolution else scheduled_dates(situation)
    return next(drafts, None) or next((due.draft for due in scheduled if due.day >= today), None)


def other_election(situation: Situation) -> Draft | None:
    """Name a date that is near, and no part of the formation: a presidential election, say."""
    today = situation.requested_day or situation.day
    near = (due for due in scheduled_dates(situation) if 0 <= (due.day - today).days <= NEAR_DAYS)
    polling_days = {due.day for due in scheduled_dates(situation) if due.kind == "election"}
    separate = (
        due for due in near if due.kind != "upper house election" or due.day not in polling_days
    )
    return next((due.draft for due in separate if due.kind != "election"), None)


def _next_vote(situation: Situation) -> Iterator[Draft]:
    """Name the next vote after a day of voting, when the headline is about the last."""
    called = called_vote(situation)
    if called and situation.ballots_today and called.day > situation.day:
        arguments = vote_arguments(situation, called.step)
        yield draft("next-vote", called.entry, date=Names(situation).day(called.day), **arguments)


def _vote_stakes(situation: Situation) -> Iterator[Draft]:
    """Say what follows if the vote that is called fails."""
    called, procedure = called_vote(situation), situation.procedure
    if situation.ballots_today:
        yield from _next_vote(situation)
    element = procedure.elements.get(called.step) if called else None
    if called is None or element is None:
        return
    if isinstance(element, Motion) or is_formality(procedure, called.step):
        return
    track, state = situation.state.track_at(called.step), situation.state
    current, *later = element.ballots[min(track.ballot if track else 0, len(element.ballots) - 1) :]
    postponed = [ballot for ballot in later if ballot.gap]
    retry = procedure.steps.get(str(element.failed))
    if postponed:
        composition = situation.composition(called.step)
        rules = (procedure.rule(called.step, ballot.id) for ballot in (current, later[-1]))
        first, last = (quotas_of(rule, composition) for rule in rules)
        if first != last:
            needed = None if last.at_full_attendance else last.in_favour
            yield draft("next-further-ballot", needed=needed, is_next=len(postponed) == 1)
    elif dissolution_at(procedure, element.failed):
        yield draft("next-tries", tries=1)
    elif element.tries and element.tries.at_most and dissolution_at(procedure, element.tries.then):
        left = element.tries.at_most - len(state.counted_attempts(element, called.step))
        if 0 < left <= FEW_TRIES:
            yield draft("next-tries", tries=left)
    elif retry and retry is not element and retry.ballots and retry.deadline:
        yield draft("next-retry", period=format_period(retry.deadline.lasts))


def _deadlines(situation: Situation) -> Iterator[Draft]:
    """Yield the deadlines that matter: a mandate's, then those with a penalty, then the others."""
    procedure, called = situation.procedure, called_vote(situation)
    is_voting = called and not is_formality(procedure, called.step)
    running = [due for due in situation.deadlines if due.is_running_on(situation.day)]
    ahead = [due for due in running if due.due >= situation.day]
    mandates = [due for due in ahead if due.id.endswith(".mandate")]
    ahead = [due for due in ahead if due not in mandates]
    office = procedure.head_of_state_office
    head_of_state_vote = filling_step(situation, procedure, office) if office else None
    missed = [due for due in running if 0 < due.days_overdue(situation.day) <= OVERDUE_DAYS]
    chosen = mandates if situation.government.acting and not is_voting else []
    chosen += [due for due in ahead if dissolution_at(procedure, due.late)]
    for due in (*ahead, *missed):
        is_open = due.is_binding if due.id == head_of_state_vote else not is_voting
        chosen += [due] if is_open and not _is_formality(due, procedure) else []
    return (describe_deadline(due, situation).amend(cite=None) for due in chosen)


def _is_formality(deadline: StartedDeadline, procedure: Procedure) -> bool:
    """True if a deadline is for a minor step, such as electing a speaker."""
    name = deadline.id.partition(".")[0]
    name = procedure.deadlines[name].until or name if name in procedure.deadlines else name
    if (step := procedure.steps.get(name)) is None:
        return False
    is_principal = step.ballots and not is_formality(procedure, name)
    return not (step.chooses_person or step.by == "nominee" or is_principal)


def _implied(situation: Situation) -> Iterator[Draft]:
    """Yield the first sitting, unless a vote is called; an early election, unless it is set."""
    is_set = any(due.kind == "election" and due.is_fixed for due in scheduled_dates(situation))
    for due in implied_dates(situation):
        is_sitting = due.kind == "first sitting" and not called_vote(situation)
        is_election = due.kind == "election" and not is_set
        if (is_sitting and due.day > situation.day) or (is_election and due.day >= situation.day):
            yield due.draft


def outside_pressure(situation: Situation) -> Draft | None:
    """Report the last meeting with a foreign patron's envoy, if it was within a week."""
    since = situation.day - timedelta(days=PRESSURE_DAYS)
    recent = (entry for entry in reversed(situation.valid_entries) if entry.day > since)
    return next(filter(None, (describe_visit(entry, situation) for entry in recent)), None)
