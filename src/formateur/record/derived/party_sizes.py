"""Parties and blocs by their seats in the first chamber."""

from collections.abc import Iterable

from formateur.record.events import Election
from formateur.record.model.event import Subject
from formateur.record.polity import Situation


def largest_parties(situation: Situation) -> list[str]:
    """Return the party with most seats in the first chamber, or all that are tied for it."""
    seats = situation.composition().parties
    parties = {party: seats[party] for party in seats if not situation.parties[party].independents}
    most = max(parties.values(), default=0)
    return sorted(party for party in parties if parties[party] == most and most)


def is_chamber_pending(situation: Situation) -> bool:
    """True if a new chamber is elected but not yet sitting, so that the old seats still count."""
    election = situation.basis.get(Subject.ELECTION)
    if election is None or not isinstance(election.what, Election):
        return False
    is_counted = election is situation.basis.get(Subject.SEATS)
    return election.what.is_pending_on(situation.day) and not is_counted


def has_majority(situation: Situation) -> bool:
    """True if one party has a majority by itself."""
    composition = situation.composition()
    seats = map(composition.seats_of, largest_parties(situation))
    return max(seats, default=0) >= composition.majority


def sort_by_size(situation: Situation, actors: Iterable[str]) -> list[str]:
    """Sort parties and blocs by their seats, the largest first."""

    def seats(actor: str) -> int:
        is_bloc = actor in situation.blocs
        return situation.bloc_seats(actor) if is_bloc else situation.lower_seats_of(actor)

    return sorted(dict.fromkeys(actors), key=lambda actor: (-seats(actor), actor))


def merge_blocs(situation: Situation, actors: Iterable[str]) -> list[str]:
    """Replace all parties of a bloc by that bloc, and sort by size."""
    left, blocs = {*actors}, situation.blocs.values()
    for bloc in sorted(blocs, key=lambda bloc: -len(bloc.members)):
        members = {*filter(situation.lower_seats_of, bloc.whole)}
        parties = {party for party in members if not situation.parties[party].independents}
        is_umbrella = any({*other.members} < {*bloc.members} for other in blocs)
        if len(parties) > 1 and not is_umbrella and parties <= left:
            left = (left | {bloc.id}) - members
    return sort_by_size(situation, left)
