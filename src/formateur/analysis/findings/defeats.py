"""Findings on a vote that was lost, judged by what was known the evening before."""

from datetime import date, timedelta
from itertools import takewhile
from typing import NamedTuple

from formateur.analysis.counts.positions import Position, parties_in, seats_in
from formateur.analysis.findings.finding import (
    Finding,
    Parties,
    authors_of,
    events_of,
    on_record,
    statements_of,
)
from formateur.analysis.findings.key_vote import KeyVote, has_statements
from formateur.analysis.queries import analyze, next_election
from formateur.constitution.occasions import occasion_of
from formateur.record.commitment_terms import Firmness
from formateur.record.events import Act
from formateur.record.situation import RecordedBallot, Situation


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
    eve = vote_on_eve(situation, failed, level)
    if eve is None or eve.analysis.vote.must_fail:
        return None
    return FailedVote(failed, eve, is_overcome=ballots[-1].recorded == "passed")


def vote_on_eve(
    situation: Situation, ballot: RecordedBallot, level: Firmness = Firmness.PLEDGE
) -> KeyVote | None:
    """Return how a ballot of today stood the evening before; None if it was not the next vote."""
    if situation.day == situation.formation.begins:
        return None
    analysis = analyze(situation.eve, "sitting", level=level)
    if analysis is None or analysis.vote.step != ballot.step:
        return None
    if ballot.candidate in (None, analysis.candidate):
        return KeyVote(analysis)
    if election := next_election(situation.eve, level=level):
        for prospect in election.best:
            if prospect.candidate == ballot.candidate:
                return KeyVote(prospect.analysis)
    return KeyVote(analysis) if ballot.recorded == "no_quorum" else None


class Defeat(Finding):
    """A vote failed today, and its ``cause``, with the ``parties`` behind that.

    The causes are ``boycott``, ``quorum`` (without one), ``upset`` (pledges were enough),
    ``blocked``, ``open`` (too few had declared) and ``silent`` (the record does not say).
    """

    step: str
    candidate: str | None
    cause: str
    parties: Parties
    required: int | None
    shortfall: int | None
    is_secret: bool
    is_overcome: bool


def find_defeat(failed: FailedVote) -> Defeat:
    """Return why a vote failed."""
    ballot, eve = failed.ballot, failed.eve.analysis
    blocking = on_record(eve.situation, eve.obstacles)
    cause, parties = _cause_of_defeat(failed, authors_of(blocking))
    return Defeat(
        ballot.step,
        None if ballot.recorded == "no_quorum" else ballot.candidate,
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
    undeclared = parties_in(eve.count.positions_of(Position.UNDECLARED))
    return ("open", undeclared) if undeclared and has_statements(eve) else ("silent", ())


class AnnouncedBoycott(Finding):
    """Some parties had announced that they would stay away; ``others`` did so too."""

    parties: Parties
    seats: int
    others: Parties


class SecretDefection(Finding):
    """Enough votes had been ``pledged``, and the ballot was secret."""

    pledged: int


class AnnouncedOpposition(Finding):
    """Some parties had declared against the candidate."""

    parties: Parties


def find_declarations(failed: FailedVote) -> Finding | None:
    """Return what the parties had declared before a vote that failed."""
    ballot, eve = failed.ballot, failed.eve
    if ballot.recorded == "no_quorum" and eve.boycotting:
        absent = eve.situation.parties_of(getattr(ballot.entry.what, "stayed_away", ()))
        parties, evidence = parties_in(eve.boycotting), statements_of(eve.boycotting)
        others = tuple(party for party in absent if party not in parties)
        return AnnouncedBoycott(parties, seats_in(eve.boycotting), others, evidence=evidence)
    if eve.person is None or len(ballot.tally.votes) > 1 or not ballot.has_candidate(eve.person):
        return None
    if eve.analysis.is_secured and eve.analysis.is_secret:
        return SecretDefection(seats_in(eve.backers), evidence=statements_of(eve.backers))
    if stated := [position for position in eve.opponents if position.grounds]:
        return AnnouncedOpposition(parties_in(stated), evidence=statements_of(stated))
    return None


class FallenGovernment(Finding):
    """The last vote brought down the government of ``head``, whom nobody has named again."""

    head: str
    day: date


def find_fall(situation: Situation) -> FallenGovernment | None:
    """Return the fall of the caretaker government, if it fell by this parliament's last vote."""
    government = situation.government
    if not (situation.ballots and government.acting and government.head):
        return None
    last = situation.ballots[-1]
    outcome = occasion_of(situation.procedure, last.step), last.recorded
    if outcome not in (("censure", "passed"), ("confidence", "failed")):
        return None
    if last.day < (situation.state.election_day or date.min):
        return None
    later = takewhile(lambda entry: entry.key != last.entry.key, reversed(situation.valid_entries))
    if any(isinstance(entry.what, Act) and entry.what.whom for entry in later):
        return None
    before = situation.on(max(last.day - timedelta(days=1), situation.formation.begins)).government
    if before.head != government.head or (before.acting and last.day > situation.formation.begins):
        return None  # the vote was on a government that was not yet in office
    return FallenGovernment(government.head, last.day, evidence=(last.entry,))
