"""What the rules on routes know of a day: its candidates, talks and enmities."""

from collections import Counter
from collections.abc import Hashable
from functools import cached_property
from math import inf

from formateur.analysis.counts.positions import MemberPosition, Position, whole_parties_in
from formateur.analysis.goals.candidates import Candidate, UnnamedCandidate, party_of
from formateur.analysis.goals.implied import own_parties
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.goals.question import Question, build_question
from formateur.analysis.program.solver import Solver
from formateur.analysis.routing.route_costs import Pricing, RouteCosts, spectrum
from formateur.analysis.routing.routes import Route
from formateur.frozen import frozen_dataclass
from formateur.record.derived.bargaining import (
    alliances,
    collapsed_talks,
    current_talks,
    recent_leavers,
)
from formateur.record.events import Act
from formateur.record.model.commitments import NeverWith, NotRelyingOn, Refuses
from formateur.record.polity import Situation

LEADING_PARTIES = 3  # where no candidate is named, so many of the largest parties may lead
NEAR = 2.5  # points of ten from left to right, within which two parties are neighbours


@frozen_dataclass(eq=False)
class RouteContext:
    """A question whose routes are ranked; ``nearest`` is the most promising of ``candidates``.

    ``question`` is that of the day asked for; ``solver`` may be shared with an earlier one.
    ``vetoes`` are the ids of the allies' refusals of support that is on offer. If one of several
    candidates is ``mandated``, the routes of the others come after theirs.
    """

    question: Question
    solver: Solver
    candidates: tuple[Candidate | None, ...]
    nearest: Candidate | None
    vetoes: tuple[str, ...]
    costs: RouteCosts
    mandated: Candidate | None = None

    @property
    def situation(self) -> Situation:
        """The situation that is analysed."""
        return self.question.situation

    @property
    def is_on_new_government(self) -> bool:
        """True if the routes lead to a government that is not in office yet."""
        return bool(self.question.leading) and not self.question.is_on_sitting_government

    @property
    def needs_partners(self) -> bool:
        """True if a candidate must find a majority: no quorum decides, and no cabinet defends."""
        question = self.question
        return not (
            question.is_on_sitting_government
            or question.path
            or question.is_decided_by_attendance(0)
        )

    @property
    def forms_cabinet(self) -> bool:
        """True if those partners make a cabinet, and do not only fill an office."""
        return self.needs_partners and self.question.chooses_cabinet

    @cached_property
    def cache_key(self) -> Hashable:
        """All that the routes depend on, besides the question."""
        situation = self.situation
        return (
            (self.candidates, self.mandated, self.costs, self.shunned_parties, self._failed),
            (current_talks(situation)[1], *collapsed_talks(situation), recent_leavers(situation)),
            self._alliances,
        )

    def pricing(self, leader: Candidate | None) -> Pricing:
        """Return the costs of routes under one leader."""
        positions = self._positions_under(leader)
        return Pricing(self.solver.model, self.situation, leader, positions, self.costs)

    def _positions_under(self, leader: Candidate | None) -> tuple[tuple[int, MemberPosition], ...]:
        counts = self.solver.counts(leader or self.nearest)
        return tuple((count.vote, position) for count in counts for position in count.positions)

    # --- leaders ----------------------------------------------------------------------------------

    def has_failed(self, leader: Candidate | None) -> bool:
        """True for somebody who was voted down or gave up, and has not most votes promised."""
        if leader not in self._failed or self._failed.issuperset(self.candidates):
            return False
        return leader != max(self.candidates, key=self._promised_votes)

    @cached_property
    def _failed(self) -> frozenset[str]:
        return frozenset(_failed_candidates(self.situation))

    def _promised_votes(self, candidate: Candidate | None) -> int:
        return self.solver.counts(candidate)[-1].seats(Position.FOR)

    def is_disowned(self, leader: Candidate | None) -> bool:
        """True if a person's own party has said that it will not take part."""
        if not isinstance(leader, str):
            return False
        party, votes = party_of(self.situation, leader), self.question.votes
        against = (
            position
            for vote, position in self._positions_under(leader)
            if votes[vote].leads and position.kind is Position.AGAINST
        )
        return self.solver.effects.stays_out(party or "") or party in whole_parties_in(against)

    def breaks_custom(self, leader: Candidate | None) -> bool:
        """True if custom gives the post to another community than that of an unnamed leader."""
        if not isinstance(leader, UnnamedCandidate):
            return False
        party = self.situation.parties.get(leader.party or "")
        customs = (custom.custom for custom in self.situation.period.file.customs)
        wanted = {
            holding.community for holding in customs if holding.office == self.question.leading
        }
        if party is None or party.community is None or not any(wanted):
            return False
        return party.community not in wanted

    def is_of_minor_party(self, leader: Candidate | None) -> bool:
        """True for an unnamed leader, unless of one of the largest parties or joint groups."""
        return isinstance(leader, UnnamedCandidate) and leader not in self._major_leaders

    @cached_property
    def _major_leaders(self) -> list[UnnamedCandidate]:
        parties, leaders = set[str](), []
        for candidate in self.candidates:
            if isinstance(candidate, UnnamedCandidate) and candidate.party not in parties:
                parties |= own_parties(self.situation, candidate, self.question.commitments)
                leaders.append(candidate)
        return [leader for leader in leaders if not self.breaks_custom(leader)][:LEADING_PARTIES]

    # --- partners ---------------------------------------------------------------------------------

    @cached_property
    def shunned_parties(self) -> tuple[str, ...]:
        """For a decision that the government wants, the parties that it will not rely on.

        Those that most of its parties have ruled out come first. Nobody can stop them from voting,
        so they change no verdict; but routes through them are not shown while another exists.
        """
        question, situation = self.question, self.situation
        is_wanted = question.path is not None and question.votes[0].government_side == "for"
        if not is_wanted or (successor := build_question(situation, "successor")) is None:
            return ()
        shunned = Counter[str]()
        for separation in Solver.of(successor).effects.separations:
            sides = {situation.side_of(members.party) for members in separation.members}
            if separation.in_force is True and "cabinet" in sides:
                shunned.update({members.party for members in separation.others})
        seated = dict.fromkeys(members.party for members in question.members)
        outside = (party for party in seated if shunned[party] and not situation.side_of(party))
        return tuple(sorted(outside, key=lambda party: -shunned[party]))

    def brings_change(self, route: Route) -> bool:
        """True if a party from outside the government leads a route, or is won over in it."""
        parties = {members.party for members in route.won_over if not members.is_individual}
        parties.add(party_of(self.situation, route.leader) or "")
        return not all(map(self.situation.side_of, parties))

    def strangers(self, route: Route) -> frozenset[str]:
        """Return the parties of a route for whose willingness nothing on record speaks.

        That would be a pledge of support, if only on conditions; or talks, a shared past or
        nearness to the leader's party or to one that backs it already.
        """
        pricing = self.pricing(route.leader)
        if not self.needs_partners or pricing.anchor is None:
            return frozenset()
        positions = [position for _, position in pricing.positions]
        core = {pricing.anchor, *(item.party for item in positions if item.kind is Position.FOR)}
        willing = {
            item.party
            for item in positions
            if item.kind is Position.ABSTAINS or item.is_conditional
        }
        others = (route.parties & self.seats.keys()) - core - willing - pricing.partners
        for party in others - self._estranged(route):  # what parties say outweighs where they sit
            if min(pricing.gap(party, other, unknown=inf) for other in core) <= NEAR:
                others -= {party}
        return frozenset(party for party in others if not self._has_worked_with(party, core))

    def _has_worked_with(self, party: str, core: set[str]) -> bool:
        own, others = self._lineage({party}), self._lineage(core)
        return any(group & own and group & others for group in self._alliances)

    def _lineage(self, parties: set[str]) -> set[str]:
        known = self.situation.parties
        return parties.union(*(known[party].predecessors for party in parties if party in known))

    def _estranged(self, route: Route) -> set[str]:
        """Return who has refused a route's leader, and whom one of its parties has ruled out."""
        actors: list[str] = []
        for commitment in self.question.commitments:
            if isinstance(commitment, Refuses) and route.leader in commitment.refuses.candidate:
                actors += commitment.by
            elif isinstance(commitment, NeverWith | NotRelyingOn) and commitment.id in route.broken:
                actors += commitment.targets
        return {*self.situation.parties_of(actors)}

    @cached_property
    def _alliances(self) -> frozenset[frozenset[str]]:
        return alliances(self.situation)

    def ends_veto(self, route: Route) -> bool:
        """True if an ally gives up a refusal of support that is on offer."""
        return not {*route.broken}.isdisjoint(self.vetoes)

    @cached_property
    def seats(self) -> dict[str, int]:
        """The seats of each party in the first chamber; no independents."""
        seats, parties = self.situation.composition().parties, self.situation.parties
        return {party: number for party, number in seats.items() if not parties[party].independents}

    def skipped_share(self, route: Route) -> float:
        """Return the share of the chamber that sits between a route's ends, and is not in it."""
        if self.situation.period.communities:  # as in Iraq: the seating order is no scale
            return 0
        places, coalition = spectrum(self.situation), {*route.supporters, *route.parties}
        placed = places.keys() & self.seats.keys()
        inside = [places[party] for party in placed & coalition]
        if not inside:
            return 0
        outside = placed - coalition - route.tolerating.keys()
        skipped = (party for party in outside if min(inside) < places[party] < max(inside))
        return (
            sum(map(self.seats.__getitem__, skipped)) / self.situation.composition().whole.members
        )


def _failed_candidates(situation: Situation) -> set[str]:
    """Return who was voted down or gave up a mandate in this formation, and is not named again."""
    start = situation.state.formation_start or situation.period.begins
    failed = {
        ballot.candidate
        for ballot in situation.ballots
        if ballot.candidate and ballot.day >= start and ballot.recorded == "failed"
    }
    mandated = None
    for entry in situation.valid_entries:
        if isinstance(entry.what, Act) and entry.day >= start:
            mandated = entry.what.whom or mandated
            if entry.what.ends_mandate(situation.procedure) and mandated:
                failed.add(mandated)
    called = called_vote(situation)
    current = {track.nominee for track in situation.state.tracks} | {called and called.candidate}
    return failed - current
