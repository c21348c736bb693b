"""Implied commitments: to vote for one's own candidate, and with the government one is in.

They are ordinary `Commitment` values, so the model reads them like those on record.

No party of Merz's cabinet has said how it would vote on a motion of no confidence. Each is taken to
have promised its votes:

>>> import formateur as fm
>>> [pledge.id for pledge in cabinet_commitments(fm.load("Germany").on("2025-06-01"))]
['cabinet-cdu', 'cabinet-csu', 'cabinet-spd']
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import product

from formateur.analysis.goals.candidates import Candidate, party_of
from formateur.constitution.decisions import DecisionKind
from formateur.record.derived.dissent import dissenters, unbound_parties
from formateur.record.events.offices import Candidature
from formateur.record.model.commitment_terms import Candidacy, Commitment
from formateur.record.model.commitments import Backs, Refuses, Together, Votes
from formateur.record.situation import Situation

# The prefixes of their ids.
OWN_CANDIDATE, CABINET, DELEGATION = "own-candidate-", "cabinet-", "delegation-"


def own_parties(
    situation: Situation, candidate: Candidate, commitments: Iterable[Commitment]
) -> frozenset[str]:
    """Return a candidate's party, with the rest of its bloc if that bloc acts as one.

    The CSU is thus the own party of a CDU candidate. A pact between parties does not count: it says
    nothing about a person. Somebody of no party belongs to the one party that has nominated them.
    """
    party = party_of(situation, candidate) or _sole_nominator(situation, candidate)
    if party is None or party not in situation.parties or situation.parties[party].independents:
        return frozenset()
    parties = {party}
    for commitment in commitments:
        is_bloc = isinstance(commitment, Together) and commitment.by[0] in situation.blocs
        if is_bloc and party in situation.parties_of(commitment.by):
            members = {*situation.parties_of(commitment.by)}
            members -= dissenters(situation, candidate)
            parties |= members & {*situation.parties_of(commitment.authors)}
    return frozenset(party for party in parties if not situation.parties[party].independents)


def _sole_nominator(situation: Situation, candidate: Candidate) -> str | None:
    nominators: set[str] = set()
    for nominees in situation.candidates.values():
        nomination = (
            nominees[candidate].what
            if isinstance(candidate, str) and candidate in nominees
            else None
        )
        if isinstance(nomination, Candidature):
            nominators.update(nomination.by)
    return nominators.pop() if len(nominators) == 1 else None


def incoming_parties(situation: Situation, leader: Candidate) -> frozenset[str]:
    """Return the cabinet and support parties of a leader's agreed or appointed government."""
    cabinet, holder = situation.incoming, None
    if not cabinet.parties or (cabinet.agreed and not situation.awaits_government):
        if situation.government.acting:
            return frozenset()
        cabinet = situation.cabinet
    if not cabinet.agreed:
        holder = situation.state.holders.get(situation.procedure.leading_office or "")
    if cabinet.under or holder:
        is_theirs = leader == (cabinet.under or holder)
    else:
        is_theirs = party_of(situation, leader) in situation.parties_of(cabinet.parties)
        is_theirs |= cabinet.agreed and leader == situation.candidate_of(cabinet.parties)
    return frozenset(situation.parties_of([*cabinet.parties, *cabinet.support] * is_theirs))


def own_candidate_commitments(
    situation: Situation,
    candidates: Sequence[Candidate],
    office: str,
    commitments: Sequence[Commitment],
) -> Iterator[Commitment]:
    """Yield each party's implied commitment to vote for its own candidate on a ballot paper.

    There is none if the party backs one of the candidates explicitly, or refuses its own. It does
    not promise attendance: a boycott is a way to hold out for one's candidate.
    """
    decided: set[str] = set()
    refused: set[tuple[str, str]] = set()
    for commitment in commitments:
        if not isinstance(commitment, Backs | Refuses) or commitment.members:
            continue
        if commitment.subject.office in (None, office):
            parties = situation.parties_of(commitment.by)
            if isinstance(commitment, Refuses):
                refused.update(product(parties, commitment.refuses.candidate))
            elif {*commitment.backs.candidate} & {*candidates}:
                decided.update(set(parties) - unbound_parties(situation, commitment))
    by_party: dict[str, list[str]] = {}
    for person in (candidate for candidate in candidates if isinstance(candidate, str)):
        for party in sorted(own_parties(situation, person, commitments) - decided):
            if (party, person) not in refused:
                by_party.setdefault(party, []).append(person)
    for party, people in by_party.items():
        backs = Candidacy(office=office, candidate=tuple(people))
        yield Backs(id=_implied_id(OWN_CANDIDATE, party), by=(party,), backs=backs, depth="quorum")


def cabinet_commitments(situation: Situation) -> Iterator[Commitment]:
    """Yield the implied commitment of each cabinet or support party to back the government."""
    cabinet = situation.government.cabinet
    for party in sorted(situation.parties_of((*cabinet.parties, *cabinet.support))):
        if party in situation.parties:
            yield Votes(id=_implied_id(CABINET, party), by=(party,), votes="for")


def delegation_commitments(
    situation: Situation, commitments: Sequence[Commitment], topic: DecisionKind | None
) -> Iterator[Commitment]:
    """Yield how delegations vote, such as the states in the Bundesrat (Basic Law, art. 51(3)).

    A delegation votes as the parties that it follows if they all agree, and abstains if they have
    taken different sides. While one of them is undeclared, so is the delegation.
    """
    votes = [
        commitment
        for commitment in commitments
        if isinstance(commitment, Votes) and commitment.motion in (None, topic)
        if not (commitment.members or commitment.chamber or commitment.when or commitment.unless)
    ]
    # Later entries replace earlier ones: the cabinet's default, then every vote, then this motion.
    votes.sort(key=lambda vote: (not is_implied(vote.id, situation), vote.motion is not None))
    by_party = {party: vote for vote in votes for party in situation.parties_of(vote.by)}
    for name, party in situation.parties.items():
        if party.follows and by_party.keys() >= {*party.follows}:
            lines = [by_party[followed] for followed in party.follows]
            line = max(lines, key=lambda vote: vote.motion is not None)
            way = line.votes if len({vote.votes for vote in lines}) == 1 else "abstain"
            yield Votes(id=_implied_id(DELEGATION, name), by=(name,), votes=way, motion=line.motion)


def _implied_id(prefix: str, party: str) -> str:
    return prefix + party.replace("_", "-")


def is_implied(commitment_id: str, situation: Situation) -> bool:
    """True for a commitment that the model adds, and that is not on record."""
    has_prefix = commitment_id.startswith((OWN_CANDIDATE, CABINET, DELEGATION))
    return has_prefix and commitment_id not in situation.commitments
