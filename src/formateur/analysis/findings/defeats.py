"""Findings on a vote that was lost, judged by what was known the evening before.

Iraq's sitting of 7 February 2022 failed. The count of the 6th had the quorum out of reach, which
gives the cause:

>>> import formateur as fm
>>> day = fm.load("Iraq").on("2022-02-07")
>>> find_defeat(fm.assess(day).failed_vote, day).cause
'boycott'
"""

from collections.abc import Sequence
from datetime import date
from functools import partial
from itertools import takewhile
from typing import NamedTuple

from formateur.analysis.counts.positions import parties_in, seats_in
from formateur.analysis.findings.deadlock import Absentees, is_walkout
from formateur.analysis.findings.finding import (
    Finding,
    Parties,
    authors_of,
    events_of,
    on_record,
    statements_of,
)
from formateur.analysis.findings.key_vote import KeyVote, votes_won
from formateur.analysis.queries import analyze, next_election
from formateur.constitution.procedure import Procedure
from formateur.constitution.step_text import is_deputy_step
from formateur.record.events import Act
from formateur.record.model.commitment_terms import Firmness
from formateur.record.situation import Situation, eve_of
from formateur.record.state.situation_parts import RecordedBallot


class FailedVote(NamedTuple):
    """A ballot that failed today, how it stood on its eve, and if a later one passed."""

    ballot: RecordedBallot
    eve: KeyVote
    is_overcome: bool = False


def find_failed_vote(situation: Situation, level: Firmness) -> FailedVote | None:
    """Return the first vote that failed on this day.

    A motion against the government that fails is no such vote, nor is a first ballot that only
    thins the field for the next.
    """
    ballots = situation.ballots_today
    failed = next((ballot for ballot in ballots if ballot.recorded != "passed"), None)
    if failed is None or failed.rule.votes_on == "rejection":
        return None
    decided = {ballot.step for ballot in ballots if ballot.recorded == "passed"}
    if failed.step in decided and not failed.candidate:
        return None
    eve = _candidate_on_eve(situation, failed, level)
    if eve is None or eve.analysis.vote.must_fail:
        return None
    return FailedVote(failed, eve, is_overcome=ballots[-1].recorded == "passed")


def find_lost_vote(situation: Situation, level: Firmness) -> FailedVote | None:
    """Return the decisive ballot of this day, if it failed."""
    if not situation.ballots_today:
        return None
    ballot = decisive_ballot(situation.ballots_today, situation.procedure)
    eve = _vote_on_eve(situation, ballot, level) if ballot.recorded != "passed" else None
    return FailedVote(ballot, eve) if eve else None


def decisive_ballot(ballots: Sequence[RecordedBallot], procedure: Procedure) -> RecordedBallot:
    """Return the ballot of a day that matters: the last towards a government, not for a deputy.

    Of several motions it is a defeat of the government, else one that passed, else the closest.
    """
    if not any(ballot.step in procedure.steps for ballot in ballots):
        return max(reversed(ballots), key=partial(_gravity_of_motion, procedure))
    leading = [
        ballot for ballot in ballots if procedure.leads_to_government.get(ballot.step)
    ] or ballots
    principal = [ballot for ballot in leading if not is_deputy_step(ballot.step, procedure)]
    heads = [
        ballot
        for ballot in leading
        if getattr(procedure.elements.get(ballot.step), "fills", "") == procedure.leading_office
        and procedure.leading_office
    ]
    # The vote on the ministers is a formality once their head has been elected that day.
    return (heads if leading[-1].recorded == "passed" and heads else principal or leading)[-1]


def _gravity_of_motion(procedure: Procedure, ballot: RecordedBallot) -> tuple[bool, bool, int]:
    is_defeat = ballot.entry.what.is_lost_vote(procedure)
    return is_defeat, ballot.recorded == "passed", votes_won(ballot, None) or 0


def _vote_on_eve(situation: Situation, ballot: RecordedBallot, level: Firmness) -> KeyVote | None:
    """Return how a ballot of today stood the evening before; None if it was not the next vote."""
    if situation.day == situation.period.begins:
        return None
    analysis = analyze(situation.eve, "sitting", level=level)
    return KeyVote(analysis) if analysis and analysis.vote.step == ballot.step else None


def _candidate_on_eve(
    situation: Situation, ballot: RecordedBallot, level: Firmness
) -> KeyVote | None:
    """Return the same for the very candidate whom the ballot was on."""
    eve = _vote_on_eve(situation, ballot, level)
    if eve is None or ballot.candidate in (None, eve.analysis.candidate):
        return eve
    if election := next_election(situation.eve, level=level):
        for prospect in election.best:
            if prospect.candidate == ballot.candidate:
                return KeyVote(prospect.analysis)
    return eve if ballot.recorded == "no_quorum" else None


class Defeat(Finding):
    """A vote failed today, and its ``cause``, with the ``parties`` behind that.

    The causes are ``boycott``, ``quorum`` (without one), ``upset`` (pledges were enough),
    ``blocked`` and ``silent`` (the record does not say).
    """

    step: str
    candidate: str | None
    cause: str
    parties: Parties
    required: int | None
    shortfall: int | None
    is_secret: bool
    is_overcome: bool


def find_defeat(failed: FailedVote, situation: Situation) -> Defeat:
    """Return why a vote failed."""
    ballot, eve = failed.ballot, failed.eve.analysis
    blocking = on_record(eve.situation, eve.obstacles)
    cause, parties = _cause_of_defeat(failed, authors_of(blocking))
    stood = {other.candidate for other in situation.ballots_today if other.step == ballot.step}
    is_on_one = ballot.recorded != "no_quorum" and (failed.is_overcome or len(stood - {None}) == 1)
    return Defeat(
        ballot.step,
        ballot.candidate if is_on_one else None,
        cause,
        parties,
        required=eve.threshold.required if eve.threshold else None,
        shortfall=eve.threshold.missing if eve.threshold else None,
        is_secret=eve.is_secret,
        is_overcome=failed.is_overcome,
        evidence=(ballot.entry, *events_of(blocking)),
    )


def _cause_of_defeat(failed: FailedVote, blocking: Parties) -> tuple[str, Parties]:
    eve = failed.eve.analysis
    if failed.ballot.recorded == "no_quorum":
        return ("boycott", blocking) if blocking and failed.eve.rule == "quorum" else ("quorum", ())
    if eve.is_secured and not eve.is_winner_undecided:
        return "upset", ()
    if blocking:
        return "blocked", blocking
    return "silent", ()


class AnnouncedBoycott(Finding):
    """Some parties had announced that they would stay away; ``others`` did so too.

    They had so many ``seats``, and may have ``claimed`` that the boycott was larger.
    """

    parties: Parties
    seats: int
    others: Parties
    claimed: int | None = None


class SecretDefection(Finding):
    """Enough votes had been ``pledged``, and the ballot was secret."""

    pledged: int


class AnnouncedOpposition(Finding):
    """Some parties had declared against the candidate."""

    parties: Parties


def find_absentees(ballot: RecordedBallot, situation: Situation) -> Absentees | None:
    """Return who denied a sitting its quorum, if that is on record."""
    parties = getattr(ballot.entry.what, "stayed_away", ())
    if not parties:
        return None
    return Absentees(parties, is_walkout(ballot, situation), evidence=(ballot.entry,))


def find_declarations(failed: FailedVote, situation: Situation) -> Finding | None:
    """Return what the parties had declared before a vote that failed, or else who was absent."""
    ballot, eve = failed.ballot, failed.eve
    absentees = find_absentees(ballot, situation)
    if is_walkout(ballot, situation) or (absentees and not eve.boycotting):
        return absentees
    if ballot.recorded == "no_quorum" and eve.boycotting:
        return _announced_boycott(eve, absentees)
    if eve.person is None or len(ballot.tally.votes) > 1 or not ballot.has_candidate(eve.person):
        return None
    if eve.analysis.is_secured and eve.analysis.is_secret:
        return SecretDefection(seats_in(eve.backers), evidence=statements_of(eve.backers))
    if stated := [item for item in eve.whip.opponents if item.grounds and not item.is_inferred]:
        return AnnouncedOpposition(parties_in(stated), evidence=statements_of(stated))
    return None


def _announced_boycott(eve: KeyVote, absentees: Absentees | None) -> AnnouncedBoycott:
    """Return the boycott of the ``eve``, with any other ``absentees`` who have seats."""
    parties, evidence = parties_in(eve.boycotting), statements_of(eve.boycotting)
    others: Parties = ()
    if absentees:
        seated = filter(eve.situation.lower_seats_of, eve.situation.parties_of(absentees.parties))
        others = tuple(party for party in seated if party not in parties)
        evidence += absentees.evidence if others else ()
    count, claimed = eve.whip.claimed_boycott, None
    if count and count.straddles(eve.whip.threshold.blocking):
        claimed = count.claimed
    return AnnouncedBoycott(parties, seats_in(eve.boycotting), others, claimed, evidence=evidence)


class FallenGovernment(Finding):
    """The last vote brought down the government of ``head``, whom nobody has named again."""

    RESTS_ON = ()

    head: str
    day: date


def lost_confidence(situation: Situation) -> RecordedBallot | None:
    """Return this parliament's last vote, if the caretaker lost it and nobody is named since."""
    vote = situation.last_vote
    if not (vote and vote.is_defeat and situation.government.acting):
        return None
    last = vote.ballot
    if last is None:
        return None  # `find_crisis` tells one whose rule is not on record
    if last.day < (situation.state.election_day or date.min):
        return None
    later = takewhile(lambda entry: entry.key != last.entry.key, reversed(situation.valid_entries))
    return None if any(isinstance(entry.what, Act) and entry.what.whom for entry in later) else last


def find_fall(situation: Situation) -> FallenGovernment | None:
    """Return the fall of the caretaker government, if it fell by this parliament's last vote."""
    ballot, head = lost_confidence(situation), situation.government.head
    if ballot is None or head is None:
        return None
    eve = eve_of(ballot.day, situation)
    if eve.government.head != head or (eve.government.acting and eve.day < ballot.day):
        return None  # the vote was on a government that was not yet in office
    return FallenGovernment(head, ballot.day, evidence=(ballot.entry,))
