"""Divided blocs: the parties that are on record against their own bloc's candidate.

In January 2026 Iraq's Coordination Framework names Nouri al-Maliki by a majority of its leaders.
Two of its parties object, and its pledge does not bind them:

>>> import formateur as fm
>>> sorted(dissenters(fm.load("Iraq").on("2026-01-24"), "maliki"))
['sadiqoun', 'state_forces']

A party dissents if the bloc's pledge lists it under ``dissent``, or if it has itself refused the
candidate or backed a rival. It no longer does once it backs the candidate in its own name.
"""

from functools import lru_cache
from typing import NamedTuple

from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.model.commitments import Backs, Refuses
from formateur.record.replay.contradictions import is_breach
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment


class Dissent(NamedTuple):
    """The ``parties`` that dissent from the ``pledge`` of their ``bloc``, each with its grounds."""

    bloc: str
    pledge: ActiveCommitment
    parties: dict[str, ActiveCommitment]

    @property
    def candidates(self) -> tuple[str, ...]:
        """The people whom the bloc backs."""
        candidates: tuple[str, ...] = self.pledge.commitment.subject.candidate
        return candidates


@lru_cache(maxsize=2)  # each count of a day, or of its eve, asks for it
def find_dissent(situation: Situation) -> tuple[Dissent, ...]:
    """Return each pledge of a bloc for a candidate from which some of its parties dissent."""
    found = []
    for active in situation.commitments.values():
        pledge = active.commitment
        if not isinstance(pledge, Backs) or pledge.members:
            continue
        for bloc in pledge.by:
            if bloc not in situation.blocs:
                continue
            if parties := _dissenting_parties(bloc, pledge, active, situation):
                found.append(Dissent(bloc, active, parties))
    return tuple(found)


def dissenters(situation: Situation, candidate: object) -> set[str]:
    """Return the parties that dissent from a bloc's support for ``candidate``."""
    parties: set[str] = set()
    for dissent in find_dissent(situation):
        if candidate in dissent.candidates:
            parties.update(dissent.parties)
    return parties


def unbound_parties(situation: Situation, pledge: Commitment) -> set[str]:
    """Return the parties of its authors that ``pledge`` does not bind, because they dissent."""
    parties: set[str] = set()
    if isinstance(pledge, Backs) and not situation.blocs.keys().isdisjoint(pledge.by):
        for dissent in find_dissent(situation):
            if dissent.pledge.commitment.id == pledge.id:
                parties.update(dissent.parties)
    return parties


def _dissenting_parties(
    bloc: str, pledge: Backs, recorded: ActiveCommitment, situation: Situation
) -> dict[str, ActiveCommitment]:
    members = set(situation.members_of(bloc))
    parties = {party: recorded for party in pledge.dissent if party in members}
    loyal: set[str] = set()
    for active in situation.commitments.values():
        own = active.commitment
        if not isinstance(own, Backs | Refuses) or not _is_position_of_party(own):
            continue
        authors = situation.parties_of(own.by)
        if members.issubset(authors):
            continue  # it speaks for the whole bloc
        inside = [party for party in authors if party in members]
        if is_breach(own, pledge, situation):
            parties |= dict.fromkeys(inside, active)
        elif isinstance(own, Backs) and set(own.targets) & set(pledge.targets):
            loyal.update(party for party in inside if party not in own.dissent)
    return {party: grounds for party, grounds in parties.items() if party not in loyal}


def _is_position_of_party(commitment: Commitment) -> bool:
    """Return whether whole parties have said it, for every ballot and without a condition."""
    if commitment.members or commitment.chamber or commitment.ballots or commitment.when:
        return False
    return commitment.level >= Firmness.PREFERENCE
