"""What an assumed commitment does to those on record: which it lifts, and which it only defies."""

from collections.abc import Iterator, Sequence

from formateur.record.derived.dissent import unbound_parties
from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.model.commitments import Together
from formateur.record.model.schema import Membership
from formateur.record.replay.contradictions import covers, is_breach
from formateur.record.situation import Situation
from formateur.syntax.grammar import Data
from formateur.syntax.parser import ParsedSentence

# The keys of a commitment that do not pass to its single parties.
OF_WHOLE = {"id", "dissent", "claims"}


def make_way_for(parsed: ParsedSentence, situation: Situation) -> list[Data]:
    """Return the events that must precede the new commitments in ``parsed``.

    They lift each commitment of ``situation`` that is replaced. Then they restate it for the
    parties that keep it, and for the ballots of which the new commitment says nothing.
    """
    new_commitments = parsed.commitments
    lifted: list[str] = []
    restated: list[Data] = []
    for commitment_id, active in situation.commitments.items():
        old = active.commitment
        breaking = [new for new in new_commitments if _replaces(new, old, situation)]
        loyal, leaving = _split_authors(old, breaking, situation)
        if not leaving or any(members or old.except_ for members in loyal.values()):
            continue  # a commitment of only some members cannot be restated for each party
        lifted.append(commitment_id)
        restated += _bind_only(old, list(loyal))
        ballots = _other_ballots(breaking[0], old, situation)
        if ballots and not isinstance(old, Together):
            restated += [{**terms, "ballots": ballots} for terms in _bind_only(old, leaving)]
    given_up = {event["lifts"]["id"] for event in parsed.events if "lifts" in event}
    events: list[Data] = []
    for commitment_id in dict.fromkeys(lifted):
        if commitment_id not in given_up:
            events.append({"lifts": {"id": commitment_id}})
    return events + [{"commits": terms} for terms in restated]


def _replaces(new: Commitment, old: Commitment, situation: Situation) -> bool:
    """Return whether ``new`` breaks ``old`` at a shared ballot, and binds wherever else it does."""
    is_covered = covers(new.model_copy(update={"ballots": ()}), old)
    return is_covered and _has_shared_ballot(new, old) and is_breach(new, old, situation)


def _split_authors(
    old: Commitment, breaking: Sequence[Commitment], situation: Situation
) -> tuple[Membership, list[str]]:
    """Return the authors of ``old`` who keep it, and those who make a ``breaking`` commitment."""
    defectors = {party for new in breaking for party in situation.parties_of(new.by)}
    bound = {
        party: members
        for actor in old.authors
        for party, members in situation.members_of(actor).items()
    }
    for party in unbound_parties(situation, old):
        del bound[party]
    loyal = {party: members for party, members in bound.items() if party not in defectors}
    return loyal, [party for party in bound if party in defectors]


def _bind_only(old: Commitment, parties: list[str]) -> list[Data]:
    """Return the fields of the commitments that bind just ``parties`` to the terms of ``old``."""
    terms = old.model_dump(mode="json", by_alias=True, exclude_unset=True, exclude=OF_WHOLE)
    if isinstance(old, Together):
        return [{**terms, "by": parties[:1], "together": parties}] if parties[1:] else []
    return [{**terms, "by": [party]} for party in parties]


def _has_shared_ballot(new: Commitment, old: Commitment) -> bool:
    return not (new.ballots and old.ballots) or not {*new.ballots}.isdisjoint(old.ballots)


def _other_ballots(new: Commitment, old: Commitment, situation: Situation) -> list[str]:
    """Return the ids of the ballots at which ``old`` binds and ``new`` does not."""
    if not new.ballots:  # a commitment that names no ballots binds at all
        return []
    steps = situation.procedure.steps.values()
    every_ballot = dict.fromkeys(ballot.id for step in steps for ballot in step.ballots)
    return [ballot for ballot in old.ballots or every_ballot if ballot not in new.ballots]


def defied_commitments(
    new_commitments: Sequence[Commitment], situation: Situation
) -> Iterator[str]:
    """Yield the ids of the commitments in ``situation`` that ``new_commitments`` go against.

    This includes those that only some rebels break, and that therefore stay in force.
    """
    for new in new_commitments:
        if new.level < Firmness.PLEDGE:
            continue
        parties = set(situation.parties_of(new.by))
        for commitment_id, active in situation.commitments.items():
            old = active.commitment
            is_other_chamber = new.chamber and old.chamber and new.chamber != old.chamber
            if old.members or is_other_chamber:
                continue
            binds_them = not parties.isdisjoint(situation.parties_of(old.authors))
            if binds_them and _has_shared_ballot(new, old) and is_breach(new, old, situation):
                yield commitment_id
