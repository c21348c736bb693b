"""The status of a formation on a day, which selects the headline of a report."""

from enum import StrEnum

from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.results import Analysis
from formateur.record.situation import Situation


class Status(StrEnum):
    """The status of a day. If several apply, the first in this order counts."""

    FORMED = "formed"  # a government came that day
    ELECTED = "elected"  # a chamber was elected that day
    VOTED = "voted"  # a vote was held that day, or too few came
    DISSOLVED = "dissolved"
    CALLED = "called"  # the next vote has its day
    IN_OFFICE = "in office"
    WAITING = "waiting"  # for somebody to act, or to call a vote


def status_of(situation: Situation, vote: Analysis | None) -> Status:
    """Return the `Status` of a day; ``vote`` is the analysis of the next sitting.

    >>> import formateur as fm
    >>> iraq = fm.load("iraq-2021")
    >>> days = [iraq.on(day) for day in ("2022-02-06", "2022-02-07", "2022-10-27")]
    >>> [str(status_of(day, fm.analyze(day, "sitting"))) for day in days]
    ['called', 'voted', 'formed']
    """
    if situation.is_formed_today:
        return Status.FORMED
    if situation.state.election_day == situation.day:
        return Status.ELECTED
    if situation.votes_today:
        return Status.VOTED
    return _ongoing_status(situation, vote)


def _ongoing_status(situation: Situation, vote: Analysis | None) -> Status:
    """Return the status of a day without an election, a vote or a new government."""
    if situation.state.is_dissolved:
        return Status.DISSOLVED
    if vote and called_vote(situation):
        return Status.CALLED
    # Once the record is over, a speaker who was still to be elected has long been.
    is_pending = situation.track and situation.day <= situation.period.ends
    return Status.WAITING if situation.awaits_government or is_pending else Status.IN_OFFICE
