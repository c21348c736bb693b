"""The pledges by which the verdict on a vote has changed within the last week.

A day's pledges are decisive if the vote had today's verdict that evening, and another one the
evening before. Stefan Löfven had the votes once the Left Party said that it would abstain:

>>> import formateur as fm
>>> vote = fm.assess(fm.load("Sweden").on("2019-01-16")).vote
>>> {str(entry.day) for entry in find_decisive_pledges(vote)}
{'2019-01-16'}
"""

from collections.abc import Collection
from datetime import date, timedelta

from formateur.analysis.findings.finding import RECENT_DAYS
from formateur.analysis.findings.key_vote import KeyVote
from formateur.analysis.queries import analyze
from formateur.analysis.results import Analysis
from formateur.analysis.vote_arithmetic import analysis_for
from formateur.record.events import Change, Commit, Lift
from formateur.record.model.commitments import Abstains, Tolerates
from formateur.record.model.event import Entry
from formateur.record.situation import Situation


def find_decisive_pledges(vote: KeyVote, told: Collection[Entry] = ()) -> list[Entry]:
    """Return the pledges of the day on which the verdict last changed, the largest party's first.

    The result is empty if that is over a week ago, if something else has changed it, or if one of
    that day's pledges is ``told`` already.
    """
    situation, now = vote.situation, vote.analysis
    for day, pledges in _recent_pledges(situation).items():
        if any(entry in told for entry in pledges):
            return []
        before = _same_vote_on(day - timedelta(days=1), vote)
        if before is None:
            return []
        if before.verdict is now.verdict:
            continue
        after = now if day == situation.day else _same_vote_on(day, vote)
        if after is None or after.verdict is not now.verdict:
            return []
        return _of_moved_parties(pledges, before, after)
    return []


def _recent_pledges(situation: Situation) -> dict[date, list[Entry]]:
    """Return the pledges that were made or withdrawn on each of the last days, the latest first."""
    # What a record's first day holds was mostly said before it.
    since = max(situation.day - timedelta(days=RECENT_DAYS + 1), situation.period.begins)
    by_day: dict[date, list[Entry]] = {}
    for entry in reversed(situation.valid_entries):
        pledge = situation.commitment_versions.get(entry.key)
        if entry.day <= since or pledge is None or entry.event.observed:
            continue
        is_inferred = "inferred" in (pledge.basis, entry.event.basis)
        if isinstance(entry.what, Commit | Change | Lift) and not is_inferred:
            by_day.setdefault(entry.day, []).append(entry)
    return dict(sorted(by_day.items(), reverse=True))


def _same_vote_on(day: date, vote: KeyVote) -> Analysis | None:
    """Return how ``vote`` stood on an earlier ``day``; None if it was not yet the question."""
    situation, now = vote.situation, vote.analysis
    then = analyze(situation.on(day, known=situation.known), now.question.goal)
    if then is None or then.question.votes[-1].step != now.question.votes[-1].step:
        return None
    return then if then.candidate == now.candidate else analysis_for(then, now.candidate)


def _of_moved_parties(pledges: list[Entry], before: Analysis, after: Analysis) -> list[Entry]:
    """Select the ``pledges`` of parties that have moved as the verdict has; withdrawals last."""
    situation = after.situation
    earlier = {(position.party, position.seats, position.kind) for position in before.positions}
    moved = {}
    for position in after.positions:
        if (position.party, position.seats, position.kind) not in earlier:
            moved[position.party] = position.seats

    def seats_moved(entry: Entry) -> int:
        authors = situation.parties_of(situation.commitment_versions[entry.key].authors)
        return sum(moved.get(party, 0) for party in authors)

    has_risen = after.is_secured or before.is_blocked
    decisive = []
    for entry in pledges:
        pledge = situation.commitment_versions[entry.key]
        helps = pledge.is_supportive != isinstance(entry.what, Lift)
        # An abstention helps or harms, as the rule counts those against or those in favour.
        if seats_moved(entry) and (helps == has_risen or isinstance(pledge, Abstains | Tolerates)):
            decisive.append(entry)
    return sorted(decisive, key=lambda entry: (isinstance(entry.what, Lift), -seats_moved(entry)))
