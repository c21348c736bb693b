"""Whether a government that is sworn in must still win its first vote, as in Italy or Poland."""

from formateur.constitution.consequences import vote_after_oath
from formateur.constitution.procedure import Procedure
from formateur.record.events import GovernmentChange
from formateur.record.model.event import Entry, Subject
from formateur.record.model.fates import INVESTITURE_DAYS
from formateur.record.situation import Situation
from formateur.voting.scalars import Duration


def awaited_first_vote(situation: Situation) -> str | None:
    """Return the step of the vote that a government entered by its oath alone awaits, or None.

    Examples
    --------
    >>> import formateur as fm
    >>> awaited_first_vote(fm.load("Poland").on("2023-11-29"))
    'vote'
    """
    entry = situation.basis.get(Subject.GOVERNMENT)
    if entry is None or (situation.day - entry.day).days > INVESTITURE_DAYS:
        return None
    if situation.cabinet.status or situation.government.acting or situation.state.dissolution:
        return None
    step = vote_after_oath(situation.procedure)
    if step is None or not _awaits_vote(entry, situation) or _has_won_vote(entry, situation):
        return None
    return step


def _awaits_vote(oath: Entry, situation: Situation) -> bool:
    """Return whether the first vote on the government of the event ``oath`` is still to come.

    History omits most votes that were won, so there it is awaited only for its legal period.
    """
    government = oath.what
    if not isinstance(government, GovernmentChange) or oath.event.observed:
        return False
    if government.vote:
        return bool(government.vote.date and situation.day < government.vote.date)
    if situation.gap.follows_record(oath.day):
        return government.how is None
    if situation.period.is_day_by_day or oath.day < situation.period.begins:
        return False  # a followed formation has its votes
    # The same head's cabinet also changes when a partner leaves, and then needs no vote.
    ends_wait = situation.state.formation_start and situation.state.government_since == oath.day
    is_new = ends_wait or situation.government.since == oath.day
    if not is_new or government.how not in (None, "appointed"):
        return False
    period = _period_for_vote(situation.procedure)
    return situation.day <= (period.after(oath.day) if period else oath.day)


def _period_for_vote(procedure: Procedure) -> Duration | None:
    """Return the time that a government has, once appointed, to ask for its first vote."""
    vote = vote_after_oath(procedure)
    for name, deadline in procedure.all_deadlines.items():
        step = procedure.steps.get(name)
        is_request = step is not None and step.by == "nominee" and step.then == vote
        if is_request or vote in (name, deadline.until):
            return deadline.lasts
    return None


def _has_won_vote(oath: Entry, situation: Situation) -> bool:
    """Return whether parliament has confirmed or elected the government of the event ``oath``."""
    start = situation.state.formation_start or oath.day
    for vote in situation.votes:
        if vote.day < start or vote.annulled:
            continue
        if vote.outcome == "passed" and vote.person == situation.government.head:
            return True
        if vote.gives_confidence and vote.person is None:
            return True
        # A censure that failed before the oath was meant for the last government.
        if vote.purpose == "censure" and vote.outcome == "failed" and vote.day > oath.day:
            return True
    return False
