"""Findings on what a formation without a candidate turns on: talks, deals and vetoes.

`find_talks_obstacle` takes the first that applies. In Germany in March 2025 that is the talks:

>>> import formateur as fm
>>> talks = find_talks_obstacle(fm.load("Germany").on("2025-03-20"))
>>> talks.parties, talks.seats, talks.members
(('cdu', 'csu', 'spd'), 328, 630)
"""

from collections.abc import Iterator

from formateur.analysis.findings.election_lead import find_winning_alliance, is_election_fresh
from formateur.analysis.findings.entitlements import find_largest_bloc, find_rival_claims
from formateur.analysis.findings.finding import (
    RECENT_DAYS,
    Finding,
    Parties,
    authors_of,
    events_of,
    first_found,
)
from formateur.analysis.findings.waiting import find_chosen_leader
from formateur.record import events
from formateur.record.derived.bargaining import (
    DEAL_STATUSES,
    Round,
    RoundStatus,
    failed_candidates,
    furthest_rounds,
    rounds_of_talks,
    running_round,
)
from formateur.record.derived.party_sizes import (
    has_majority,
    largest_parties,
    merge_blocs,
    sort_by_size,
)
from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.model.event import names_in
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment, Lapse

EXCLUSIONS = frozenset({"never_with", "not_relying_on"})  # kinds of commitment


class CoalitionTalks(Finding):
    """Parties are in talks or have agreed; ``stage`` is a `RoundStatus`.

    Their ``seats`` include those of their outside ``support``; ``why`` is the reason for a pause.
    """

    parties: Parties
    stage: str
    seats: int
    members: int
    is_minority: bool = False
    is_renewed: bool = False
    support: Parties = ()
    why: str | None = None

    @property
    def has_deal(self) -> bool:
        """True once they have a draft or an agreement."""
        return self.stage in DEAL_STATUSES


class Cordon(Finding):
    """Who has ruled out governing with a ``party``, and who is presumed to."""

    party: str
    declared: Parties
    presumed: Parties


class LargestParty(Finding):
    """The party with most seats, or all that are tied for it."""

    parties: Parties
    seats: int
    members: int
    has_majority: bool


def find_talks(situation: Situation) -> CoalitionTalks | None:
    """Return the parties that are in talks, or have agreed."""
    talks = running_round(situation)
    if talks is None:
        return None
    if situation.is_counting and not situation.not_called:
        return None  # no seat is known yet
    return count_talks(talks, situation)


def find_parallel_talks(situation: Situation) -> CoalitionTalks | None:
    """Return other talks on a government that have come as far as those of `find_talks`."""
    if not situation.awaits_government or situation.state.dissolution:
        return None
    if find_rival_claims(situation):
        return None  # these tell both camps
    others = furthest_rounds(situation)[:-1]
    if not others or others[-1].status is RoundStatus.PAUSED:
        return None
    return count_talks(others[-1], situation)


def count_talks(talks: Round, situation: Situation) -> CoalitionTalks:
    """Return a round of ``talks`` with the seats of the parties that the record names for it."""
    chamber = situation.composition()
    support = talks.supporters(situation)
    seats = situation.seats_by_party(chamber, talks.actors(situation) + support).total()
    return CoalitionTalks(
        talks.parties,
        str(talks.status),
        seats,
        chamber.whole.members,
        talks.is_minority,
        talks.is_renewed,
        support,
        getattr(talks.entry.what, "why", None),
        evidence=(talks.entry,),
    )


def find_deal_of_day(situation: Situation) -> CoalitionTalks | None:
    """Return the agreement on the next government, on the day on which it is signed."""
    if situation.incoming.since != situation.day:
        return None
    deal = _find_signed_deal(situation)
    return deal if deal and deal.evidence[0].day == situation.day else None


def find_rival_deal(situation: Situation) -> CoalitionTalks | None:
    """Return the deal of parties that mean to replace the government in office.

    During a wait, return that of a majority which has no part for the holder of the mandate.
    """
    if situation.state.dissolution or not situation.incoming.agreed:
        return None
    deal = _find_signed_deal(situation)
    if deal is None or not situation.awaits_government:
        return deal
    has_votes = deal.seats >= situation.composition().majority
    return deal if has_votes and _excludes_formateur(deal, situation) else None


def _excludes_formateur(deal: CoalitionTalks, situation: Situation) -> bool:
    """True if one person has the mandate, and ``deal`` is somebody else's untried bid."""
    holder, leader = situation.formateur, situation.incoming.under
    if holder in (None, leader) or leader in failed_candidates(situation):
        return False
    party = situation.party_of(holder)
    if party is None:
        return leader is not None  # or it may be a deal under the holder
    return party not in deal.parties + deal.support


def _find_signed_deal(situation: Situation) -> CoalitionTalks | None:
    talks = find_talks(situation)
    return talks if talks and talks.stage == "agreed" else None


class BrokenPledges(Finding):
    """A deal of the last week has broken some ``commitments`` of its own parties."""

    RESTS_ON = ()

    commitments: tuple[str, ...]


def find_broken_pledges(situation: Situation) -> BrokenPledges | None:
    """Return the firm, public pledges that the deal on the next government has broken."""
    if not situation.incoming.agreed or not situation.lapses:
        return None
    deals = [entry for entry in situation.valid_entries if isinstance(entry.what, events.Agreement)]
    if not deals or (situation.day - deals[-1].day).days > RECENT_DAYS:
        return None
    deal = deals[-1]
    broken = []
    for lapse in situation.lapses:
        if lapse.cause.key != deal.key or lapse.was.is_from_deal:
            continue  # something else ended it, or it was only part of an earlier deal
        if _is_breach(lapse.part, situation) and not _is_inherited(lapse, situation):
            broken.append(lapse)
    if not broken:
        return None
    statements = [lapse.was.latest for lapse in broken]
    return BrokenPledges(tuple(lapse.part.id for lapse in broken), evidence=(deal, *statements))


def _is_inherited(lapse: Lapse, situation: Situation) -> bool:
    """True if a party has a pledge from one that merged into it, and so never made it."""
    named = names_in([lapse.was.entry])
    return named.union(situation.parties_of(named)).isdisjoint(lapse.part.by)


def _is_breach(pledge: Commitment, situation: Situation) -> bool:
    """True if it is certain that the deal which ended ``pledge`` has gone back on a firm word."""
    if pledge.level < Firmness.PLEDGE or pledge.basis == "inferred" or pledge.unless:
        return False
    if pledge.kind not in ("backs", "demands"):
        return True
    if not situation.leader_of(situation.incoming):
        return False  # its candidate may yet lead the coalition
    out_of_race = set(failed_candidates(situation))
    out_of_race.update(person for person, _ in situation.withdrawn)
    return not out_of_race.issuperset(pledge.targets)


class ProposedTalks(Finding):
    """Talks among some ``parties`` have been proposed, and have not begun."""

    RESTS_ON = ()

    parties: Parties


def find_proposal(situation: Situation) -> ProposedTalks | None:
    """Return the latest proposal that is still open."""
    latest = next(_open_proposals(situation), None)
    if latest is None:
        return None
    return ProposedTalks(latest.parties, evidence=(latest.entry,))


def find_proposed_coalition(situation: Situation, parties: Parties) -> CoalitionTalks | None:
    """Return the latest open proposal that includes one of some ``parties``, with its seats."""
    for talks in _open_proposals(situation):
        if not set(parties).isdisjoint(situation.parties_of(talks.members)):
            return count_talks(talks, situation)
    return None


def _open_proposals(situation: Situation) -> Iterator[Round]:
    """Yield the proposals that join two or more parties or blocs, the latest first."""
    for talks in reversed(rounds_of_talks(situation)):
        if talks.status is RoundStatus.PROPOSED and len(merge_blocs(situation, talks.members)) > 1:
            yield talks


def find_cordon(situation: Situation) -> Cordon | None:
    """Return who has ruled out governing with the largest party, if that denies it a majority."""
    largest = largest_parties(situation)
    if len(largest) != 1 or has_majority(situation):
        return None
    cordon = _cordon_around(largest[0], situation)
    chamber = situation.composition()
    refusing = situation.seats_by_party(chamber, cordon.declared + cordon.presumed).total()
    within_reach = chamber.whole.members - refusing
    return cordon if within_reach < chamber.majority else None


def find_refused_partner(situation: Situation, parties: Parties) -> Cordon | None:
    """Return the largest party that would give some ``parties`` a majority, if they rule it out."""
    chamber = situation.composition()
    lacking = chamber.majority - situation.seats_by_party(chamber, parties).total()
    if lacking <= 0:
        return None
    for partner in sort_by_size(situation, chamber.parties):
        if partner in parties or chamber.seats_of(partner) < lacking:
            continue
        cordon = _cordon_around(partner, situation)
        if not set(parties).isdisjoint(situation.parties_of(cordon.declared)):
            return cordon
    return None


def _cordon_around(party: str, situation: Situation) -> Cordon:
    """Return those with seats who firmly rule out a ``party``."""
    vetoes = []
    for active in situation.commitments.values():
        if _is_firm_exclusion(active) and party in situation.parties_of(active.commitment.targets):
            vetoes.append(active)
    stated_by = authors_of(veto for veto in vetoes if veto.commitment.basis != "inferred")
    chamber = situation.composition()
    seated = sorted(author for author in authors_of(vetoes) if situation.seats_in(chamber, author))
    declared = tuple(author for author in seated if author in stated_by)
    presumed = tuple(author for author in seated if author not in stated_by)
    return Cordon(party, declared, presumed, evidence=events_of(vetoes))


def _is_firm_exclusion(active: ActiveCommitment) -> bool:
    commitment = active.commitment
    if commitment.when or commitment.unless:
        return False
    return commitment.kind in EXCLUSIONS and commitment.level >= Firmness.PLEDGE


def find_largest_party(situation: Situation) -> Finding | None:
    """Return the largest party or bloc; None while the result of the election is the news."""
    bloc = find_largest_bloc(situation)
    if bloc and bloc.is_claimed:
        return bloc
    if is_election_fresh(situation):
        return None
    if bloc:
        return bloc
    largest = largest_parties(situation)
    if not largest:
        return None
    if alliance := find_winning_alliance(situation):
        return alliance
    chamber = situation.composition()
    seats = chamber.seats_of(largest[0])
    return LargestParty(tuple(largest), seats, chamber.whole.members, has_majority(situation))


TALKS_FINDERS = (find_rival_claims, find_talks, find_cordon, find_largest_party)  # by priority


def find_talks_obstacle(situation: Situation) -> Finding | None:
    """Return what a formation without a candidate turns on."""
    if find_chosen_leader(situation):
        return None
    return first_found(TALKS_FINDERS, situation)
