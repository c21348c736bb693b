"""Blocs whose size is disputed, or that are divided over their candidate."""

from datetime import date

from formateur.analysis.findings.finding import RECENT_DAYS, Finding, Parties, events_of
from formateur.analysis.findings.key_vote import KeyVote
from formateur.analysis.whip import ClaimedCount
from formateur.record.derived.dissent import find_dissent
from formateur.record.derived.party_sizes import sort_by_size
from formateur.record.situation import Situation


class DisputedSeats(Finding):
    """A vote turns on disputed seats: a ``side`` has what is ``needed`` only as ``claimed``.

    The side is the ``boycott``, the ``attendance`` or the candidate's ``support``. The
    ``claimant`` gave its ``figure`` on a ``day``, which is None if a file begins with it.
    """

    side: str
    counted: int
    claimed: int
    needed: int
    claimant: str
    figure: int
    day: date | None


def find_disputed_seats(vote: KeyVote) -> DisputedSeats | None:
    """Return the side of ``vote`` whose count and claim lie on either side of its threshold."""
    whip = vote.whip
    if vote.analysis.is_secured or whip.threshold.counts == "against":
        return None
    if whip.threshold.kind != "quorum":
        return _if_straddled("support", whip.claimed_support, whip.threshold.seats)
    boycott = _if_straddled("boycott", whip.claimed_boycott, whip.threshold.blocking)
    return boycott or _if_straddled("attendance", whip.claimed_support, whip.threshold.seats)


def _if_straddled(side: str, count: ClaimedCount | None, needed: int) -> DisputedSeats | None:
    if count is None or not count.straddles(needed):
        return None
    entry = count.claim.entry
    return DisputedSeats(
        side,
        count.counted,
        count.claimed,
        needed,
        count.claim.actor,
        count.claim.seats,
        entry.day if entry else None,
        evidence=(entry,) if entry else (),
    )


class DividedBloc(Finding):
    """Some ``parties`` of a ``bloc``, with so many ``seats``, dissent from its ``candidate``."""

    bloc: str
    candidate: str
    parties: Parties
    seats: int


def find_divided_bloc(situation: Situation) -> DividedBloc | None:
    """Return the dissent from a bloc's candidate, while they may still get the office."""
    for dissent in find_dissent(situation):
        office = dissent.pledge.commitment.subject.office or situation.procedure.leading_office
        if len(dissent.candidates) != 1 or office in situation.state.filled:
            continue
        candidate = dissent.candidates[0]
        seats = sum(map(situation.lower_seats_of, dissent.parties))
        if not situation.awaits_government or situation.disqualifying_entry(candidate, office):
            continue
        parties = tuple(sort_by_size(situation, dissent.parties))
        grounds = {active.commitment.id: active for active in dissent.parties.values()}
        evidence = events_of(grounds.values())
        return DividedBloc(dissent.bloc, candidate, parties, seats, evidence=evidence)
    return None


def find_new_division(situation: Situation) -> DividedBloc | None:
    """Return the dissent from a bloc's candidate for a week after it became known."""
    divided = find_divided_bloc(situation)
    if divided is None:
        return None
    since = max(entry.day for entry in divided.evidence)
    return divided if (situation.day - since).days <= RECENT_DAYS else None
