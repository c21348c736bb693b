"""How many ministers a government has, where parliament votes on each and may leave posts open."""

from dataclasses import dataclass

from formateur.record.events import HeldBallot
from formateur.record.model.event import Entry
from formateur.record.situation import Situation


@dataclass(frozen=True, slots=True)
class MinisterCount:
    """The ministers that some ``ballots`` have ``approved``, of those ``proposed`` at the first.

    A number is None if it is not on record.
    """

    approved: int | None
    proposed: int | None
    ballots: tuple[Entry, ...]


def count_ministers(situation: Situation, last: Entry | None = None) -> MinisterCount | None:
    """Sum up the votes on the ministers of the government in office; None if there was none.

    With ``last``, later votes are left out.

    Examples
    --------
    >>> import formateur as fm
    >>> count = count_ministers(fm.load("Iraq").on("2022-10-27"))
    >>> count.approved, count.proposed
    (21, 23)
    """
    since, ballots = situation.government.appointed, []
    for ballot in situation.ballots:
        step = situation.procedure.steps.get(ballot.step)
        is_on_ministers = step is not None and step.votes_on == "each minister"
        is_valid = ballot.recorded == "passed" and not ballot.annulled
        if is_on_ministers and is_valid and since and ballot.day >= since:
            ballots.append(ballot.entry)
        if last and ballot.entry.key == last.key:
            break
    if not ballots:
        return None

    figures = [ministers_in(entry)[0] for entry in ballots]
    approved = None if None in figures else sum(filter(None, figures))
    proposed = ministers_in(ballots[0])[1]
    if approved and proposed and approved > proposed:  # some have replaced others
        approved = None
    return MinisterCount(approved, proposed, tuple(ballots))


def ministers_in(entry: Entry) -> tuple[int | None, int | None]:
    """Return how many ministers one ballot approved, and how many were proposed at it."""
    ballot = entry.what
    if not isinstance(ballot, HeldBallot):
        return None, None
    approved = ballot.approved.used if ballot.approved else None
    proposed = ballot.proposed.used if ballot.proposed else None
    return approved, proposed
