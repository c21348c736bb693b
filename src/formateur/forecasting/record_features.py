"""What the record of the day says for or against each cabinet under each leading party.

Commitments are read through their clauses, as in `analysis.grounding`, but for all cabinets at
once. A person stands for their party. What hangs on another office or a single vote is left out.

- ``breaks_…``: how many of its parties would break a commitment of that firmness by sitting in it.
  ``breaks_cordon`` is any such breach in a cabinet with a pariah.
- ``outvoted``: commitments deny it the votes of more than half of the chamber.
- ``backers``, ``backers_inside``: the seats of other parties that back the leader, in quarters of
  the chamber; and how many of those parties are in it.
- ``rival_gives_way``: a party that others back for the leadership would serve under another.
- ``walked_out``: it has a party that left the government within the last year, and one that stayed.
- ``voted_out``: it is the cabinet that parliament has just brought down.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property, lru_cache, reduce
from operator import and_, or_
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from formateur.analysis.findings.deadlock import has_given_up
from formateur.analysis.goals.candidates import is_still_eligible, mandate_holders, party_of
from formateur.forecasting.features import Feature, pariahs
from formateur.forecasting.opportunity import Bools, Opportunity
from formateur.forecasting.precedents import HALF
from formateur.record.derived.bargaining import furthest_rounds, recent_leavers, running_round
from formateur.record.model import commitment_terms as terms
from formateur.record.model.commitment_terms import Candidacy, Commitment, Fact, Firmness
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.voting.tally import Action

PRIOR = {
    "breaks_pledge": -2.0,
    "breaks_red_line": -3.5,
    "breaks_preference": -1.0,
    "breaks_cordon": -1.0,
    "outvoted": -2.0,
    "backers": 1.0,
    "backers_inside": 1.0,
    "rival_gives_way": -2.0,
    "formateur_leads": 1.0,
    "talks_overlap": 1.0,
    "walked_out": -3.5,
    "voted_out": -2.0,
}
"""The weights before any formation is seen. They are a judgement; fitting keeps their signs."""


def formateur(situation: Situation) -> str | None:
    """Return who holds the mandate to form a government, or is to be voted on as its head."""
    if not situation.awaits_government or situation.state.is_dissolved:
        return None
    procedure = situation.procedure
    called = (
        sitting.candidate
        for sitting in situation.sittings
        if sitting.step in procedure.steps
        and procedure.is_on_government(procedure.steps[sitting.step].fills)
    )
    holders = mandate_holders(situation) or _leaders_of_talks(situation)
    named = (
        new_head(situation),
        *(holder for holder in holders if not has_given_up(holder, situation)),
        *called,
        situation.incoming.under,
    )
    eligible = (person for person in named if person and is_still_eligible(situation, None, person))
    return next(eligible, None)


def _leaders_of_talks(situation: Situation) -> tuple[str, ...]:
    """Return who leads their own party's coalition talks, if only the appointment is to follow.

    Belgium has one step for informateurs and formateurs, so the step alone does not tell.
    """
    track, talks, procedure = situation.track, running_round(situation), situation.procedure
    if not (track and track.nominee and talks and talks.is_coalition):
        return ()
    later = procedure.path_to_government(track.step)[1:-1]
    if any(procedure.steps[step].kind == "act" for step in later):
        return ()
    leader = talks.leader or situation.candidate_of(talks.parties) or track.nominee
    is_own = leader == track.nominee and party_of(situation, leader) in talks.parties
    return (leader,) if is_own else ()


def new_head(situation: Situation) -> str | None:
    """Return who has already got the leading office in this formation, and lacks only a cabinet."""
    state, office = situation.state, situation.procedure.leading_office
    is_filled = office in state.filled and situation.awaits_government
    head = state.holders.get(office or "") if is_filled else None
    return None if has_given_up(head, situation) else head


class OutcomeBan(NamedTuple):
    """Who has ruled out what: masks of shape (contenders) and (cabinets, leading contenders)."""

    authors: Bools
    outcomes: Bools

    def authors_at(self, cabinet: int, leader: int) -> Bools:
        """Return the contenders that it binds in one outcome."""
        return self.authors & bool(self.outcomes[cabinet, leader])


@dataclass(frozen=True, eq=False)
class Statements:
    """The commitments, talks and mandate that bear on an opportunity.

    Outcomes are arrays of shape (cabinets, leading contenders).
    """

    opportunity: Opportunity

    @staticmethod
    @lru_cache(maxsize=2)
    def of(opportunity: Opportunity) -> Statements:
        """Return an opportunity's statements; the model and its report share the same arrays."""
        return Statements(opportunity)

    @cached_property
    def in_force(self) -> tuple[ActiveCommitment, ...]:
        """The pledges and red lines of whole parties, with the events that made them."""
        return tuple(item for item in self._declared if item.commitment.level >= Firmness.PLEDGE)

    @cached_property
    def _declared(self) -> list[ActiveCommitment]:
        """Those `in_force`, and the preferences."""
        situation = self.opportunity.situation
        return [
            active
            for active in situation.commitments.values()
            if not active.commitment.members
            and (active.commitment.until or situation.day) >= situation.day
            and self._binds_chamber(active)
        ]

    def _binds_chamber(self, active: ActiveCommitment) -> bool:
        """Return whether ``active`` was made for the parliament whose cabinet is forecast."""
        if self.opportunity.is_present_chamber:  # its election has ended the others
            return True
        if active.commitment.lasts is None:
            return bool(active.latest.overlay)  # a user's sentence has no way to say it
        return active.commitment.lasts != "this parliament"

    @cached_property
    def commitments(self) -> tuple[Commitment, ...]:
        """The terms of those `in_force`."""
        return tuple(active.commitment for active in self.in_force)

    def broken_by(self, cabinet: int, leader: int) -> list[ActiveCommitment]:
        """Return the commitments that a cabinet's own parties would break under a leader."""
        inside = self.opportunity.members[cabinet]
        return [
            active
            for active, ban in zip(self.in_force, self._bans_on_sitting, strict=True)
            if (ban.authors_at(cabinet, leader) & inside).any()
        ]

    def denying_votes(self, cabinet: int, leader: int) -> list[ActiveCommitment]:
        """Return the commitments by which parties outside a cabinet refuse it their help.

        If those are no majority, then also the refusals to rely on somebody.
        """
        outside = ~self.opportunity.members[cabinet]
        denying, refusing = [], np.zeros_like(outside)
        for active, ban in zip(self.in_force, self._bans_on_helping, strict=True):
            if (withheld := ban.authors_at(cabinet, leader) & outside).any():
                denying.append(active)
                refusing |= withheld
        if (self.opportunity.shares @ refusing).mean() > HALF:
            return denying
        willing = outside & ~refusing
        return denying + [
            active
            for active in self.in_force
            if (self._shunned_by(active.commitment) & willing).any()
        ]

    @cached_property
    def _bans_on_sitting(self) -> list[OutcomeBan]:
        return [*map(self._ban_on_sitting, self.commitments)]

    @cached_property
    def _bans_on_helping(self) -> list[OutcomeBan]:
        return [*map(self._ban_on_helping, self.commitments)]

    def features(self) -> Iterator[Feature]:
        """Yield each of `PRIOR`'s features; they broadcast to (draws, cabinets, contenders)."""
        opportunity = self.opportunity
        members, shares = opportunity.members, opportunity.shares
        pledges, red_lines = self._broken_pledges, self._broken_red_lines
        has_pariah = members @ pariahs(opportunity)
        yield (
            "breaks_pledge",
            self._unless_discussed((pledges & ~red_lines).sum(axis=2, dtype=np.int8)),
        )
        yield "breaks_red_line", red_lines.sum(axis=2, dtype=np.int8)
        yield "breaks_preference", np.asarray(self.broken(Firmness.PREFERENCE).any(axis=2))
        yield "breaks_cordon", self.breaches.any(axis=2) & has_pariah[:, None]
        yield "outvoted", self.is_outvoted
        backs = np.zeros((members.shape[1],) * 2, np.float32)  # by leader and backer
        for commitment in self.commitments:
            backs[np.ix_(self._backed_parties(commitment), opportunity.mask_of(commitment.by))] = 1
        np.fill_diagonal(backs, 0)
        is_contending = backs.any(axis=1)
        yield "backers", 4 * (shares @ backs.T)[:, None, :]
        yield "backers_inside", members @ backs.T
        yield "rival_gives_way", (members & is_contending).sum(axis=1)[:, None] > is_contending
        if opportunity.is_present_chamber:
            yield from self._negotiation_features()

    def _unless_discussed(self, breaches: NDArray[np.int8]) -> NDArray[np.int8]:
        """Return ``breaches`` by cabinet and leader, less those that talks have accepted.

        In 2005 the CDU/CSU and the SPD each claimed the chancellery, and yet they met. That one of
        them must yield then no longer spoke against their cabinet.
        """
        opportunity = self.opportunity
        if not opportunity.is_present_chamber:
            return breaches
        for talks in furthest_rounds(opportunity.situation):
            inside = opportunity.mask_of(talks.parties)
            for row in np.flatnonzero((opportunity.members == inside).all(axis=1)):
                breaches[row] -= breaches[row, inside].min()
        return breaches

    def _negotiation_features(self) -> Iterator[Feature]:
        opportunity, situation = self.opportunity, self.opportunity.situation
        members = opportunity.members
        # Talks that run side by side count alike, in whatever order they were entered.
        in_talks = [item.parties for item in furthest_rounds(situation)]
        if situation.incoming.parties:
            in_talks = [situation.incoming.parties]
        talking = np.zeros(members.shape[1], bool)
        overlap = np.zeros(len(members))
        for group in map(opportunity.mask_of, in_talks):
            talking |= group
            shared = (members & group).sum(axis=1) / (members | group).sum(axis=1)
            overlap = np.maximum(overlap, 2 * shared)
        # A formateur may negotiate a cabinet under somebody else, as Lapid did for Bennett.
        leading = party_of(situation, formateur(situation))
        if (talks := running_round(situation)) and talks.leader and leading in talks.parties:
            leading = party_of(situation, talks.leader)
        yield "formateur_leads", opportunity.mask_of([leading])
        yield "talks_overlap", overlap[:, None]
        left = opportunity.mask_of(recent_leavers(situation)) & ~talking
        stayed = opportunity.mask_of(situation.cabinet.parties) & ~left
        yield "walked_out", ((members @ left) & (members @ stayed))[:, None]
        # A vote on the first day of a formation is the one that brought the government down.
        is_toppled = any(vote.day == situation.state.formation_start for vote in situation.votes)
        yield "voted_out", is_toppled & (members == opportunity.incumbents).all(axis=1)[:, None]

    @cached_property
    def breaches(self) -> Bools:
        """Who breaks a commitment by sitting in a cabinet: (cabinets, leaders, contenders)."""
        return self._broken_pledges | self._broken_red_lines

    @cached_property
    def _broken_pledges(self) -> Bools:
        return self.broken(Firmness.PLEDGE)

    @cached_property
    def _broken_red_lines(self) -> Bools:
        return self.broken(Firmness.RED_LINE)

    @cached_property
    def is_outvoted(self) -> Bools:
        """Where commitments deny a cabinet most of the chamber: (draws, cabinets, leaders).

        Of a party and those on which it will not rely, only one side can help: either the party
        stays away, if it is not in the cabinet, or they do.
        """
        opportunity = self.opportunity
        refusing = self._bound_by(self._bans_on_helping) & ~self._inside
        without_shunned, without_authors = np.copy(refusing), np.copy(refusing)
        for commitment in self.commitments:
            if not (shunned := self._shunned_by(commitment)).any():
                continue
            authors, binds = opportunity.mask_of(commitment.authors), self._is_in_force(commitment)
            without_shunned[shunned] |= binds & ~refusing[authors].all(axis=0)
            without_authors[shunned] |= binds & self._includes(commitment.authors)
            without_authors[authors] |= binds
        is_outvoted = self._is_majority_outside(without_shunned)
        if not np.array_equal(without_shunned, without_authors):
            is_outvoted &= self._is_majority_outside(without_authors)
        return is_outvoted

    def _is_majority_outside(self, contenders: Bools) -> Bools:
        """Return where some contenders, in the shape of `_inside`, can outvote the cabinet."""
        outside = (contenders & ~self._inside).astype(np.float32)
        return np.tensordot(self.opportunity.shares, outside, axes=1) > HALF

    def broken(self, level: Firmness) -> Bools:
        """Return the `breaches` of the commitments of exactly one level of firmness."""
        declared = (active.commitment for active in self._declared)
        chosen = (self._ban_on_sitting(item) for item in declared if item.level is level)
        return np.moveaxis(self._bound_by(chosen) & self._inside, 0, 2)

    @cached_property
    def _inside(self) -> Bools:
        """Who sits in the cabinet: (contenders, cabinets, leaders).

        With the contenders first, NumPy works on whole tables and not on rows of a dozen.
        """
        members = self.opportunity.members.T
        return np.repeat(members[:, :, None], len(members), axis=2)

    def _bound_by(self, bans: Iterable[OutcomeBan]) -> Bools:
        """Return who is under any of some bans, in the shape of `_inside`."""
        is_bound = np.zeros_like(self._inside)
        for ban in bans:
            is_bound[ban.authors] |= ban.outcomes
        return is_bound

    def _ban(self, commitment: Commitment, outcomes: Bools) -> OutcomeBan:
        authors = self.opportunity.mask_of(commitment.authors)
        return OutcomeBan(authors, outcomes & self._is_in_force(commitment))

    def _ban_on_sitting(self, commitment: Commitment) -> OutcomeBan:
        """Return where a commitment keeps its authors out of the cabinet."""
        members = self.opportunity.members
        is_barred = self._outcomes(value=False)
        for clause in commitment.clauses():
            match clause:
                case terms.StaysOutOfCabinet() | terms.WithholdsSupport():
                    is_barred |= self._holds(clause.condition)
                case terms.Refusal() if self._refuses_government(clause, commitment):
                    is_barred |= self._holds(clause.condition)
                case terms.RefusesReliance():
                    is_barred |= self._includes(clause.names)
                case terms.ActTogether():
                    is_barred |= (~members @ self.opportunity.mask_of(clause.names))[:, None]
        return self._ban(commitment, is_barred)

    def _ban_on_helping(self, commitment: Commitment) -> OutcomeBan:
        """Return where a commitment's authors give no help."""
        withholds = self._outcomes(value=False)
        for clause in commitment.clauses():
            match clause:
                case terms.WithholdsSupport():
                    withholds |= self._holds(clause.condition)
                case terms.Refusal() if Action.ABSTAINS in clause.actions:
                    if self._refuses_government(clause, commitment):
                        withholds |= self._holds(clause.condition)
                case terms.RefusesReliance():
                    withholds |= self._includes(clause.names)
        return self._ban(commitment, withholds)

    def _shunned_by(self, commitment: Commitment) -> Bools:
        """Return the contenders on which a commitment's authors will not rely."""
        apart = (
            clause for clause in commitment.clauses() if isinstance(clause, terms.RefusesReliance)
        )
        return self.opportunity.mask_of(name for clause in apart for name in clause.names)

    def _backed_parties(self, commitment: Commitment) -> Bools:
        """Return the contenders for whose leadership a commitment promises votes."""
        backed = self.opportunity.mask_of(())
        for clause in commitment.clauses():
            if isinstance(clause, terms.Promise) and isinstance(clause.condition, terms.IfLeads):
                backed |= self._leaders(clause.condition.candidacy)
        return backed

    def _refuses_government(self, refusal: terms.Refusal, commitment: Commitment) -> bool:
        """True for a refusal of a government or its head that outlasts a single ballot."""
        if commitment.sitting or commitment.ballots:
            return False
        if isinstance(refusal.at, Candidacy):
            return bool(self._leaders(refusal.at).any())
        return refusal.at in (terms.GOVERNMENT, terms.EVERY_VOTE)

    def _holds(self, condition: terms.Precondition) -> Bools:
        match condition:
            case terms.IfInCabinet():
                if not self.opportunity.mask_of([condition.name]).any():
                    return self._outcomes(value=False)  # nobody insists on a party without seats
                return self._includes([condition.name]) ^ condition.negated
            case terms.IfElected():
                return self._outcomes(value=condition.negated) ^ self._leaders(condition.candidacy)
            case terms.IfHeldByOther():
                holders = self._holders(condition.wanted.office, condition.wanted.in_)
                return self._outcomes(value=bool(holders.any())) & ~holders
        return self._outcomes(value=True)

    def _is_in_force(self, commitment: Commitment) -> Bools:
        is_in_force = self._outcomes(value=True)
        if isinstance(commitment.when, Fact):
            is_in_force &= self._is_fact(commitment.when)
        if isinstance(commitment.unless, Fact):
            is_in_force &= ~self._is_fact(commitment.unless)
        return is_in_force

    def _is_fact(self, fact: Fact) -> Bools:
        if fact.office:
            return self._outcomes(value=True) & self._holders(fact.office, fact.in_)
        included = (self._includes([name]) for name in fact.cabinet)
        return reduce(or_ if fact.either else and_, included, self._outcomes(value=not fact.either))

    def _includes(self, names: tuple[str, ...] | list[str]) -> Bools:
        is_included = self.opportunity.members @ self.opportunity.mask_of(names)
        return np.asarray(self._outcomes(value=True) & is_included[:, None])

    def _leaders(self, candidacy: Candidacy) -> Bools:
        return self._holders(candidacy.office, (*candidacy.candidate, *candidacy.of))

    def _holders(self, office: str | None, names: tuple[str, ...]) -> Bools:
        """Return the contenders that some people or parties stand for as head of government."""
        situation = self.opportunity.situation
        if not situation.procedure.is_on_government(office):
            return self.opportunity.mask_of(())
        people = (name for name in names if is_still_eligible(situation, None, name))
        return self.opportunity.mask_of([*names, *(party_of(situation, name) for name in people)])

    def _outcomes(self, *, value: bool) -> Bools:
        return np.full(self.opportunity.members.shape, value)
