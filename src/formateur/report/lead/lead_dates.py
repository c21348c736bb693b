"""The dates in a brief's lead: the next one, one that has passed, and envoys' recent visits."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from typing import Literal, NamedTuple

from formateur.analysis.agenda import is_vote_called
from formateur.analysis.assessment import Assessment
from formateur.analysis.findings.deadlock import failures_in_a_row
from formateur.analysis.findings.lasting import upset_elections
from formateur.analysis.findings.stakes import (
    DissolutionAtStake,
    DissolutionDue,
    FurtherBallot,
    PowerToDissolve,
    RetryPeriod,
    is_last_ballot,
)
from formateur.analysis.findings.time_limits import (
    OVERDUE_DAYS,
    LateStep,
    TimeLimit,
    is_mandate,
    is_minor,
    is_worth_telling,
)
from formateur.analysis.goals.pending_votes import called_vote, next_vote, unreported_vote
from formateur.constitution.consequences import Sanction
from formateur.constitution.step_text import step_label, verb_phrase
from formateur.record import events
from formateur.record.situation import Situation
from formateur.report.document.sections import Tag
from formateur.report.events.office_events import actor_name
from formateur.report.events.patron_events import describe_visit
from formateur.report.events.vote_events import vote_arguments
from formateur.report.lead.lead_words import Words, word_finding
from formateur.report.parts.upcoming import (
    UpcomingDate,
    describe_late_step,
    describe_limit,
    format_period,
    implied_dates,
    scheduled_dates,
)
from formateur.report.wording.drafts import Draft, draft, draft_note
from formateur.report.wording.fact_evidence import event_evidence, rule_evidence
from formateur.report.wording.naming import Names

PRESSURE_DAYS = 7
NEAR_DAYS = 45


class Ahead(NamedTuple):
    """A sentence on what is to come: a ``vote``, its ``stakes``, a ``mandate`` or a ``date``."""

    draft: Draft
    kind: Literal["vote", "stakes", "mandate", "date"] = "date"
    is_aside: bool = False  # it does not say whose turn it is


def select_ahead(assessment: Assessment) -> list[Ahead]:
    """Select what is due next and what failure brings. A minor deadline is left to ``why``."""
    situation, stakes = assessment.situation, assessment.stakes
    limits = [
        limit for limit in assessment.time_limits if is_worth_telling(limit, situation.procedure)
    ]
    deadlines = [_deadline(limit, situation) for limit in limits]
    if missed := missed_outcome(situation):
        return [Ahead(missed), *deadlines]
    called = [*_next_vote(situation)] or _sitting_tomorrow(assessment)
    if isinstance(stakes, DissolutionAtStake):
        dissolution = _dissolution(stakes, assessment)
        return called + (
            dissolution + deadlines if stakes.defeats == 1 else deadlines + dissolution
        )
    if assessment.vote and assessment.vote.is_safe and called_vote(situation):
        return called + deadlines
    if not assessment.is_forming:
        return deadlines or [*_implied(situation), *called, *_scheduled(situation)][:1]
    if stakes and (not called or isinstance(stakes, PowerToDissolve)):
        failure = [Ahead(word_finding(stakes, Words(situation)), "stakes")]
        return called + (failure + deadlines if is_last_ballot(stakes) else deadlines + failure)
    return called + deadlines or [*_implied(situation)][:1]


def _deadline(limit: TimeLimit, situation: Situation) -> Ahead:
    message = describe_limit(limit, situation).amend(cite=None)
    if limit.started is None:
        return Ahead(message, "stakes", is_aside=True)
    if is_mandate(limit.started, situation):
        return Ahead(message, "mandate")
    return Ahead(message, is_aside=is_minor(limit, situation.procedure))


def _dissolution(stakes: DissolutionAtStake, assessment: Assessment) -> list[Ahead]:
    """Say that failure forces an election, unless no vote is called and a deadline says so."""
    situation = assessment.situation
    is_called = assessment.vote and assessment.vote.day
    sanctions = [limit.sanction for limit in assessment.time_limits]
    if not (is_called or stakes.defeats == 1) and Sanction.DISSOLUTION in sanctions:
        return []
    return [Ahead(describe_tries(stakes, situation, is_called=bool(is_called)), "stakes")]


def describe_tries(stakes: DissolutionAtStake, situation: Situation, *, is_called: bool) -> Draft:
    """Say how many defeats would force an election; at "the vote", if one ``is_called``."""
    return draft(
        "next-tries" if is_called else "next-tries-at",
        tries=stakes.defeats,
        has_failed=bool(failures_in_a_row(situation)) or situation.gap.has_skipped_steps,
        at_most=situation.gap.has_begun_by(situation.day),
        vote=step_label(situation.procedure, stakes.step),
    ).resting_on(rule_evidence(situation, stakes.step))


@word_finding.register
def _late_step(late: LateStep, words: Words) -> Draft:
    return describe_late_step(late, words.situation).amend(cite=None).untold()


@word_finding.register
def _further_ballot(ballot: FurtherBallot, words: Words) -> Draft:
    return draft("next-further-ballot", needed=ballot.needed, is_next=ballot.is_next).resting_on(
        rule_evidence(words.situation, next_vote(words.situation))
    )


@word_finding.register
def _power_to_dissolve(power: PowerToDissolve, words: Words) -> Draft:
    return draft("next-may-dissolve", actor=actor_name(words.situation, power.step)).resting_on(
        rule_evidence(words.situation, power.step)
    )


@word_finding.register
def _dissolution_due(due: DissolutionDue, words: Words) -> Draft:
    situation = words.situation
    message = draft(
        "next-must-dissolve",
        *due.evidence,
        actor=actor_name(situation, due.step),
        task=verb_phrase(situation.procedure, due.failed_step),
    )
    return message.untold().resting_on(rule_evidence(situation, due.step))


@word_finding.register
def _retry(retry: RetryPeriod, words: Words) -> Draft:
    deadline = words.situation.procedure.steps[retry.step].deadline
    return draft(
        "next-retry", period=format_period(deadline.lasts) if deadline else None
    ).resting_on(rule_evidence(words.situation, retry.step))


def missed_outcome(situation: Situation) -> Draft | None:
    """Say that a scheduled vote, election or deadline has passed with no outcome on record."""
    today, names = situation.requested_day or situation.day, Names(situation)
    if called := unreported_vote(situation, today):
        return replace(
            draft_note("next-missed-vote", date=names.day(called.day)).resting_on(
                event_evidence(situation, called.entry)
            ),
            tag=Tag.UNREPORTED,
        )
    return _missed_date(_record_dates(situation), situation)


def _missed_date(dates: list[UpcomingDate], situation: Situation) -> Draft | None:
    today = situation.requested_day or situation.day
    for due in dates:
        is_settled = any(
            later.day >= due.day - timedelta(days=OVERDUE_DAYS)
            and isinstance(later.what, events.Election | events.GovernmentChange)
            for later in situation.entries
        )
        if due.kind == "first sitting" and any(held.day >= due.day for held in situation.ballots):
            continue
        is_recent = (today - due.day).days <= OVERDUE_DAYS and not is_settled
        if due.day < today and (due.day >= situation.day or is_recent):
            return replace(due.draft, key="next-missed-date", tag=Tag.UNREPORTED)
    return None


def _record_dates(situation: Situation) -> list[UpcomingDate]:
    """Return the scheduled dates without those that `added_dates` tells."""
    return [due for due in scheduled_dates(situation) if not due.draft.entries[0].is_note]


def added_dates(situation: Situation) -> list[Draft]:
    """Name the next date that a user has added, and one that has passed without an outcome.

    They have sentences of their own, so that they never take the place of the record's dates.
    """
    today, upset = situation.requested_day or situation.day, upset_elections(situation)
    added = []
    for due in scheduled_dates(situation):
        if due.draft.entries[0].is_note and due.draft.entries[0] not in upset:
            added.append(due)
    coming = [due.draft for due in added if due.day >= today]
    missed = _missed_date(added, situation)
    return [missed, *coming[:1]] if missed else coming[:1]


def other_election(situation: Situation) -> Draft | None:
    """Name a date that is near, and no part of the formation: a presidential election, say."""
    today = situation.requested_day or situation.day
    near = (due for due in _record_dates(situation) if 0 <= (due.day - today).days <= NEAR_DAYS)
    polling_days = {due.day for due in scheduled_dates(situation) if due.kind == "election"}
    separate = (
        due for due in near if due.kind != "upper house election" or due.day not in polling_days
    )
    return next((due.draft for due in separate if due.kind != "election"), None)


def _next_vote(situation: Situation) -> Iterator[Ahead]:
    """Name the next vote after a day of voting, when the headline is about the last."""
    called = called_vote(situation)
    if called and situation.ballots_today and called.day > situation.day:
        arguments, day = vote_arguments(situation, called.step), Names(situation).day(called.day)
        yield Ahead(draft("next-vote", called.entry, date=day, **arguments), "vote")


def _sitting_tomorrow(assessment: Assessment) -> list[Ahead]:
    """Name tomorrow's vote, if it is a formality and so not what the day is about."""
    situation, called = assessment.situation, called_vote(assessment.situation)
    if called is None or is_vote_called(situation) or (called.day - situation.day).days != 1:
        return []
    if assessment.vote and assessment.vote.step == called.step:
        return []
    arguments, day = vote_arguments(situation, called.step), Names(situation).day(called.day)
    is_past = called.day < (situation.requested_day or situation.day)
    return [Ahead(draft("vote-due", called.entry, date=day, is_past=is_past, **arguments))]


def _scheduled(situation: Situation) -> list[Ahead]:
    if situation.state.dissolution:
        return []
    today = situation.requested_day or situation.day
    return [Ahead(due.draft) for due in _record_dates(situation) if due.day >= today]


def _implied(situation: Situation) -> Iterator[Ahead]:
    """Yield the first sitting, unless a vote is called; an early election, unless it is set."""
    is_set = any(due.kind == "election" and due.is_fixed for due in scheduled_dates(situation))
    for due in implied_dates(situation):
        is_sitting = due.kind == "first sitting" and not called_vote(situation)
        is_election = due.kind == "election" and not is_set
        if (is_sitting and due.day > situation.day) or (is_election and due.day >= situation.day):
            yield Ahead(due.draft)


def outside_pressure(situation: Situation) -> Draft | None:
    """Report the last meeting with a foreign patron's envoy, if it was within a week."""
    since = situation.day - timedelta(days=PRESSURE_DAYS)
    recent = (entry for entry in reversed(situation.valid_entries) if entry.day > since)
    return next(filter(None, (describe_visit(entry, situation) for entry in recent)), None)
