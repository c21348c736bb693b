"""The search for a question's routes, by cost alone and only as far as they are read.

Only law and logic leave a route out: a joint group stays whole, a promised vote is cast, no route
comes twice, a successor differs from the government in office, and what the user assumes holds.
"""

import heapq
from collections.abc import Collection, Iterator
from itertools import chain
from operator import attrgetter

from formateur.analysis.counts.positions import Position
from formateur.analysis.goals.candidates import Candidate, UnnamedCandidate, party_of
from formateur.analysis.goals.question import Question
from formateur.analysis.integer_program import linear_sum
from formateur.analysis.program.conflicts import one_conflict_set
from formateur.analysis.program.model import Constraints
from formateur.analysis.program.solver import Solver
from formateur.analysis.routing.route_costs import Pricing, RouteCosts
from formateur.analysis.routing.routes import Route, routes_under
from formateur.errors import UnknownNameError
from formateur.frozen import frozen_dataclass
from formateur.record.derived.bargaining import ruptures_among
from formateur.voting.tally import Action

LISTED = 10  # routes, among which every named candidate has one


@frozen_dataclass(eq=False)
class RouteSearch:
    """The routes of some ``candidates``, with the parties ``having`` and none of ``without``."""

    question: Question
    candidates: tuple[Candidate | None, ...]
    costs: RouteCosts
    having: tuple[str, ...] = ()
    without: tuple[str, ...] = ()

    def routes(self) -> Iterator[Route]:
        """Yield the routes, the cheapest first.

        Raises
        ------
        UnknownNameError
            If a party or bloc has no seat at the votes.
        SolverLimitError
            If HiGHS reaches its time limit.
        """
        require_seats(self.question, self.having + self.without)
        streams, reserved = [], []
        for pricing in self._pricings():
            stream = routes_under(pricing, self._constraints(pricing))
            if not isinstance(pricing.leader, str):
                streams.append(stream)
            elif first := next(filter(self._is_admitted, stream), None):
                streams.append(chain([first], stream))
                reserved.append(first)
        reserved.sort(key=attrgetter("cost"))

        listed: list[Route] = []
        for cheapest in filter(self._is_admitted, heapq.merge(*streams, key=attrgetter("cost"))):
            due = [route for route in reserved if route not in listed]
            if len(listed) + len(due) < LISTED:
                due = []
            for route in (*due, cheapest):
                if not any(_repeats(route, earlier) for earlier in listed):
                    listed.append(route)
                    yield route

    def _pricings(self) -> Iterator[Pricing]:
        question, solver = self.question, Solver.of(self.question)
        leaders = self.candidates
        if question.is_decided_by_attendance(0) and not question.contest:
            leaders = (None,)
        for leader in leaders:
            positions = []
            for count in solver.counts(leader or self.candidates[0]):
                positions += [(count.vote, position) for position in count.positions]
            yield Pricing(solver.model, question.situation, leader, tuple(positions), self.costs)

    def _constraints(self, pricing: Pricing) -> Constraints:
        model, situation = pricing.model, pricing.situation
        given = pricing.attendance_constraints()
        for key, is_broken in model.broken.items():
            commitment = self.question.commitment(key)
            is_joint = commitment is not None and pricing.is_joint_group(commitment)
            if is_joint or undoes_assumption(self.question, (), [key]):
                given.append(is_broken <= 0)

        wanted, unwanted = situation.parties_of(self.having), situation.parties_of(self.without)
        for vote, position in pricing.positions:
            is_promised = position.kind is Position.FOR and self.question.votes[vote].leads
            if position.party in unwanted:
                given.append(model.supporters(position.members, vote) <= 0)
            elif position.party in wanted or (is_promised and not pricing.needs_only_presence):
                given.append(model.actions[position.members, vote, Action.FOR] >= position.seats)
        if self.question.replaces_government and all(map(situation.side_of, wanted)):
            given += _newcomer_constraints(pricing)
        return given

    def _is_admitted(self, route: Route) -> bool:
        situation = self.question.situation
        if self.question.replaces_government:
            parties = {members.party for members in route.won_over if not members.is_individual}
            leading = party_of(situation, route.leader) or ""
            chamber = situation.composition()
            is_needed = sum(map(chamber.seats_of, parties - {leading})) < chamber.majority
            if is_needed or leading in self.having:  # or else it is there only in order to lead
                parties.add(leading)
            if all(situation.side_of(party) for party in parties):
                return False
        if not situation.added_entries:  # finding a route's supporters takes further solves
            return True
        return not undoes_assumption(self.question, route.supporters, route.broken)


def _newcomer_constraints(pricing: Pricing) -> Constraints:
    """Keep the government's side short of a majority, so that a successor needs somebody new.

    An oversized coalition has hundreds of majorities within it: too many to reject one by one.
    """
    question, situation = pricing.model.question, pricing.situation
    counts = Solver.of(question).counts(pricing.leader or UnnamedCandidate())
    constraints = []
    for count in counts:
        majority = count.composition.majority
        if count.decisive and count.decisive.counts:
            majority = max(majority, count.decisive.required)
        side = [position for position in count.positions if situation.side_of(position.party)]
        if sum(position.seats for position in side) < majority:
            return []  # it needs somebody new anyway
        taking_part = []
        for position in side:
            if position.kind is Position.FOR:
                taking_part.append(pricing.model.supporters(position.members, count.vote))
            else:
                taking_part.append(pricing.model.won_over[position.members])
        if count.composition == situation.composition():
            constraints.append(linear_sum(taking_part) <= majority - 1)
    return constraints


def _repeats(route: Route, earlier: Route) -> bool:
    """True if ``route`` is the same as ``earlier``, or only adds a party in order to lead it."""
    if route.leader is None and route.model.question.is_decided_by_attendance(0):
        return route.broken == earlier.broken
    if route.leader == earlier.leader:
        return (route.supporters, route.tolerating) == (earlier.supporters, earlier.tolerating)
    if isinstance(route.leader, str):
        return False
    return (
        route.supporters.keys() >= earlier.supporters.keys()
        and {*route.supporters, *route.tolerating} >= earlier.tolerating.keys()
    )


def require_seats(question: Question, actors: Collection[str]) -> None:
    """Raise `UnknownNameError` for a party or bloc that has no seat at a question's votes."""
    seated = {members.party for members in question.members}
    for actor in actors:
        if seated.isdisjoint(question.situation.members_of(actor)):
            raise UnknownNameError("party or bloc with seats", actor, sorted(seated))


def undoes_assumption(
    question: Question, parties: Collection[str], broken: Collection[str]
) -> bool:
    """True if a scenario has made one of the commitments ``broken``, or has parted ``parties``."""
    situation = question.situation
    assumed = [
        entry for entry in situation.added_entries if entry.overlay not in situation.period.overlays
    ]
    for key in broken:
        if key in situation.commitments and situation.commitments[key].latest in assumed:
            return True
    return question.chooses_cabinet and any(
        entry in assumed for entry in ruptures_among(situation, parties)
    )


def obstacles_without(question: Question, parties: Collection[str]) -> tuple[str, ...] | None:
    """Return ids of commitments that cannot all be kept if the goal is reached without parties.

    There are none if it can be reached so with all of them; None if it cannot at any price.
    """
    model = Solver.of(question).model
    given: Constraints = []
    for members in question.members:
        if members.party in parties:
            given += [model.supporters(members, vote) <= 0 for vote in members.votes]
    if model.solve(0, given) is None:
        return None
    if model.solve(0, given + model.keep_all_except()):
        return ()
    return one_conflict_set(model, given)
