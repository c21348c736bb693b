"""The search for a question's routes, the cheapest first, and only as far as they are read.

`routes_under` gives a stream of routes for each possible leader, and this module merges the streams
by cost. Two days after the German election of 2021 they begin like this:

- under the SPD: SPD + CDU/CSU at a cost of 4.0, then SPD + Greens + FDP at 5.2;
- under the CDU/CSU: CDU/CSU + Greens + FDP at 5.0, then SPD + CDU/CSU at 6.1.

>>> import formateur as fm
>>> from formateur.analysis.goals.question import build_question
>>> question = build_question(fm.load("Germany").on("2021-09-28"))
>>> routes = RouteSearch(question, question.candidates["chancellor"], RouteCosts()).routes()
>>> for _, route in zip(range(3), routes):
...     print(round(route.cost, 1), route.leader.party, route.supporters)
4.0 spd {'spd': 206, 'cdu_csu': 197}
5.0 cdu_csu {'cdu_csu': 197, 'gruene': 118, 'fdp': 92}
5.2 spd {'spd': 206, 'gruene': 118, 'fdp': 92}

The route at 6.1 is never listed: it repeats the first, and only has another party lead.

A party's stream opens with a `CostBound`, and is searched only once the list has reached that
cost. Of Iraq's 38 parties most are far too small to lead, and are never searched.

There is one exception to the order of cost. A candidate who is a named person has a place among the
first `LISTED` routes: if twelve routes under Ann cost less than Bob's first, that is listed tenth.

Only law and logic leave a route out: a joint group stays whole, a promised vote is cast, no route
comes twice, a successor differs from the government in office, and what the user assumes holds.
"""

import heapq
from collections.abc import Collection, Iterator
from dataclasses import dataclass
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
from formateur.analysis.routing.routes import CostBound, Route, least_cost, routes_under
from formateur.errors import UnknownNameError
from formateur.record.derived.bargaining import ruptures_among
from formateur.record.replay.lapses import is_joint_group
from formateur.voting.tally import Action

LISTED = 10  # routes, among which every named candidate has one


@dataclass(frozen=True, eq=False)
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
        streams: list[Iterator[Route | CostBound]] = []
        reserved = []  # the cheapest route of each named candidate
        for pricing in self._pricings():
            given = self._constraints(pricing)
            routes = routes_under(pricing, given)
            if not isinstance(pricing.leader, str):
                streams.append(chain([least_cost(pricing, given)], routes))
            elif first := next(filter(self._is_admitted, routes), None):
                reserved.append(first)
                streams.append(chain([first], routes))
        reserved.sort(key=attrgetter("cost"))

        listed: list[Route] = []
        for cheapest in heapq.merge(*streams, key=attrgetter("cost")):
            if isinstance(cheapest, CostBound) or not self._is_admitted(cheapest):
                continue
            waiting = [route for route in reserved if route not in listed]
            next_routes = [cheapest]
            if len(listed) + len(waiting) >= LISTED:  # the places that are left are all reserved
                next_routes = [*waiting, cheapest]
            for route in next_routes:
                if not any(_repeats(route, earlier) for earlier in listed):
                    listed.append(route)
                    yield route

    def _pricings(self) -> Iterator[Pricing]:
        """Yield a `Pricing` for each leader, or a single one if only the quorum is in question."""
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
        """Return the constraints that every route under the leader of ``pricing`` must meet."""
        model, situation = pricing.model, pricing.situation
        given = pricing.attendance_constraints()
        for key, is_broken in model.broken.items():
            commitment = self.question.commitment(key)
            is_joint = commitment is not None and is_joint_group(commitment, pricing.situation)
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
        """Return whether ``route`` passes the checks that can only be made once it is found."""
        if self.question.replaces_government and not self._has_newcomer(route):
            return False
        # Finding a route's supporters takes further solves, so avoid it if nothing is assumed.
        if not self.question.situation.added_entries:
            return True
        return not undoes_assumption(self.question, route.supporters, route.broken)

    def _has_newcomer(self, route: Route) -> bool:
        """Return whether ``route`` brings in a party from outside the government in office.

        `_newcomer_constraints` serves the same rule, but neither replaces the other. Those
        constraints count seats, and apply only to a government with a majority. This check counts
        parties, so it also rejects a minority government that stays on with some independents.
        """
        situation = self.question.situation
        parties = {members.party for members in route.won_over if not members.is_individual}
        leading = party_of(situation, route.leader) or ""
        chamber = situation.composition()
        # If the others have a majority without it, the leader's party was added only to lead.
        is_needed = sum(map(chamber.seats_of, parties - {leading})) < chamber.majority
        if is_needed or leading in self.having:
            parties.add(leading)
        return any(not situation.side_of(party) for party in parties)


def _newcomer_constraints(pricing: Pricing) -> Constraints:
    """Return constraints that keep the government's side short of a majority on its own.

    A successor then needs somebody new. `RouteSearch._has_newcomer` checks each route that is
    found, but an oversized coalition has hundreds of majorities within it: too many to reject one
    by one.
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
    """Return whether ``route`` tells a reader nothing that the ``earlier`` route does not.

    Routes to a quorum repeat each other if they break the same commitments, and routes under one
    leader if the same parties do the same. Under another leader, a route repeats if that leader is
    no named person and it has all the parties of ``earlier``.
    """
    if route.leader is None and route.model.question.is_decided_by_attendance(0):
        return route.broken == earlier.broken
    if route.leader == earlier.leader:
        return (route.supporters, route.tolerating) == (earlier.supporters, earlier.tolerating)
    if isinstance(route.leader, str):
        return False
    helping = route.supporters.keys() | route.tolerating.keys()
    has_supporters = route.supporters.keys() >= earlier.supporters.keys()
    return has_supporters and helping >= earlier.tolerating.keys()


def require_seats(question: Question, actors: Collection[str]) -> None:
    """Raise `UnknownNameError` for a party or bloc that has no seat at a question's votes."""
    seated = {members.party for members in question.members}
    for actor in actors:
        if seated.isdisjoint(question.situation.members_of(actor)):
            raise UnknownNameError("party or bloc with seats", actor, sorted(seated))


def undoes_assumption(
    question: Question, parties: Collection[str], broken: Collection[str]
) -> bool:
    """Return whether a route would undo something that the user's scenario assumes.

    It would if one of the ``broken`` ids is an assumed commitment, or if it joins ``parties`` that
    are assumed to have ended their talks or their coalition.
    """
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
    """Return the ids of commitments that cannot all be kept if ``parties`` give no support.

    The tuple is empty if the goal can be reached without them and with every commitment kept. The
    result is None if it cannot be reached without them, whatever is broken.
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
