"""One ranking of a question's routes, which is searched only as far as it is read.

A short search gives the first routes. Longer ones only add to the end, so that a route's place does
not depend on how many are asked for.
"""

from collections.abc import Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import islice
from typing import NamedTuple

from formateur.analysis.goals.candidates import Candidate, party_of
from formateur.analysis.program.model import Constraints
from formateur.analysis.program.solver import Verdict
from formateur.analysis.routing.route_context import RouteContext
from formateur.analysis.routing.route_costs import Pricing
from formateur.analysis.routing.route_rules import (
    OUTSIDE_TALKS,
    GradedRoute,
    RouteField,
    Tier,
    grade_leftover,
    grade_routes,
    plausibility_constraints,
    plausible_leaders,
)
from formateur.analysis.routing.routes import SHOWN, Route, RouteList, every_route, search_routes
from formateur.errors import UnknownNameError
from formateur.frozen import frozen_dataclass
from formateur.record.derived.bargaining import current_talks
from formateur.voting.tally import Action

LISTED, ALL_ROUTES = 10, 50  # the lengths of the longer searches


class RouteRanking(NamedTuple):
    """Routes in their order. ``is_complete`` is False if there may be more."""

    routes: tuple[GradedRoute, ...]
    is_complete: bool


@frozen_dataclass(eq=False)
class RouteSearch:
    """The routes of a question, in which some parties must or must not take part."""

    context: RouteContext
    having: tuple[str, ...] = ()
    without: tuple[str, ...] = ()

    def ranking(self, lowest: Tier, limit: int) -> RouteRanking:
        """Return the first routes, down to a tier."""
        short = self._graded(SHOWN)
        ranked, is_complete = [*short.routes], short.is_complete
        for length in _lengths(lowest, limit):
            if len(_down_to(Tier.REMOTE, ranked)) > limit or (is_complete and length > LISTED):
                break
            longer = self._with_any_leader._graded(length)  # noqa: SLF001 - of the same class
            ranked += [item._replace(tier=max(item.tier, Tier.REMOTE)) for item in longer.routes]
            is_complete = longer.is_complete
        ranked = _down_to(lowest, ranked)
        if lowest is Tier.FAR_FETCHED:
            ranked += islice(self._leftovers(tuple(ranked)), max(limit + 1 - len(ranked), 0))
            is_complete = True
        return RouteRanking(tuple(ranked[:limit]), is_complete and len(ranked) <= limit)

    def nearest(self, limit: int) -> RouteRanking:
        """Return the first routes, which the short search gives; during talks, only theirs."""
        short = self._graded(SHOWN)
        routes = [
            item
            for item in _down_to(Tier.REMOTE, short.routes)
            if item.reason != OUTSIDE_TALKS.name
        ]
        return RouteRanking(tuple(routes[:limit]), short.is_complete and len(routes) <= limit)

    def by_cost(self) -> Iterator[Route]:
        """Yield every route, the cheapest first, whatever the rules say of it."""
        return every_route(self._pricings(self.context.candidates), self._given)

    def admits(self, route: Route) -> bool:
        """True if a route has the parties that are asked for, and none that are not wanted."""
        wanted, unwanted = map(self.context.situation.parties_of, (self.having, self.without))
        helping = {*route.supporters, *route.tolerating}
        return {*wanted} <= route.supporters.keys() and helping.isdisjoint(unwanted)

    @cached_property
    def _with_any_leader(self) -> "RouteSearch":
        """The same search, also under those who do not hold the mandate."""
        question = self.context.question
        everybody = question.candidates.get(question.office or "", (None,))
        if everybody == self.context.candidates:
            return self
        context = replace(self.context, candidates=everybody, mandated=self.context.nearest)
        return replace(self, context=context)

    def _leftovers(self, ranked: Sequence[GradedRoute]) -> Iterator[GradedRoute]:
        search, seen = self._with_any_leader, {item.route.identity for item in ranked}
        listed = [item.route for item in _down_to(Tier.REMOTE, ranked)]
        field = RouteField(search.context, listed, self._talks_route)
        pricings = self._pricings(search.context.candidates)
        # Without these, each choice of who happens to attend would be a route of its own.
        given = self._given + pricings[0].attendance_constraints()
        for route in every_route(pricings, given):
            if route.identity not in seen:
                seen.add(route.identity)
                yield grade_leftover(route, field)

    # --- one search -------------------------------------------------------------------------------

    def _graded(self, length: int) -> RouteRanking:
        def search() -> RouteRanking:
            found = self._search(length)
            if self.having:  # whoever asks for a party wants its routes, likely or not
                return RouteRanking(tuple(map(GradedRoute, found.routes)), found.is_complete)
            graded = grade_routes(RouteField(self.context, found.routes, self._talks_route))
            return RouteRanking(tuple(graded), found.is_complete)

        key = ("routes", self.context.cache_key, length, self.having, self.without)
        return self.context.solver.cached(key, search)

    def _search(self, length: int) -> RouteList:
        context = self.context
        if self.having:
            return self._cheapest(self._given, length)
        if context.question.replaces_government:
            return search_routes(
                self._plausible,
                self._given,
                limit=length,
                bans=plausibility_constraints,
                is_wanted=context.brings_change,
            )
        shunned = context.shunned_parties
        for size in range(len(shunned), 0, -1):  # do without as many of them as is possible
            found = self._cheapest(self._given + self._bounds((), shunned[:size]), length)
            if found.routes:
                return found
        return self._cheapest(self._given, length)

    def _cheapest(self, given: Constraints, length: int) -> RouteList:
        """Return the routes that no ban excludes or, if there are none, the others."""
        solver = self.context.solver
        found = search_routes(self._plausible, given, limit=length, bans=plausibility_constraints)
        if not found.routes:
            return search_routes(self._plausible, given, limit=length)
        is_blocked = solver.verdict(self.context.nearest) is Verdict.CANNOT
        if is_blocked or not all(route.broken for route in found.routes):
            return found
        # An unlikely alliance that keeps every pledge is no more absurd than breaking them.
        clean = search_routes(self._plausible, given + solver.model.keep_all_except(), limit=1)
        cheaper = [route for route in clean.routes if route.cost < found.routes[0].cost]
        return replace(found, routes=(*cheaper, *found.routes)[:length])

    @cached_property
    def _talks_route(self) -> Route | None:
        """The cheapest route with all the parties that are in talks, under one of them."""
        situation = self.context.situation
        _, talking = current_talks(situation)
        seated = {members.party for members in self.context.question.members}
        theirs = [item for item in self._plausible if party_of(situation, item.leader) in talking]
        if not (theirs and self.context.is_on_new_government and seated.issuperset(talking)):
            return None
        found = search_routes(theirs, self._given + self._bounds(talking, ()), limit=1)
        return next(iter(found.routes), None)

    @cached_property
    def _plausible(self) -> list[Pricing]:
        """The costs under each plausible leader, and under one of the parties asked for."""
        situation = self.context.situation
        wanted = situation.parties_of(self.having)
        theirs = [name for name in self.context.candidates if party_of(situation, name) in wanted]
        return self._pricings(dict.fromkeys((*plausible_leaders(self.context), *theirs[:1])))

    def _pricings(self, leaders: Iterable[Candidate | None]) -> list[Pricing]:
        question = self.context.question
        if question.is_decided_by_attendance(0) and not question.contest:
            return [self.context.pricing(None)]
        return [*map(self.context.pricing, leaders)]

    @cached_property
    def _given(self) -> Constraints:
        return self._bounds(self.having, self.without)

    def _bounds(self, having: Collection[str], without: Collection[str]) -> Constraints:
        model, situation = self.context.solver.model, self.context.situation
        seated = {members.party for members in self.context.question.members}
        for actor in (*having, *without):
            if seated.isdisjoint(situation.members_of(actor)):
                raise UnknownNameError("party or bloc with seats", actor, sorted(seated))
        wanted, unwanted = situation.parties_of(having), situation.parties_of(without)
        given: Constraints = []
        for members in self.context.question.members:
            for vote in members.votes:
                if members.party in wanted:
                    given.append(model.actions[members, vote, Action.FOR] >= members.seats)
                elif members.party in unwanted:
                    given.append(model.supporters(members, vote) <= 0)
        return given


def _lengths(lowest: Tier, limit: int) -> tuple[int, ...]:
    """Return the lengths of the longer searches that a list may need."""
    if lowest < Tier.REMOTE:
        return ()
    return (LISTED,) if lowest is Tier.REMOTE and limit <= LISTED else (LISTED, ALL_ROUTES)


def _down_to(lowest: Tier, routes: Iterable[GradedRoute]) -> list[GradedRoute]:
    """Sort routes by tier and cut them off; one that was found twice keeps its first grade."""
    distinct: dict[Hashable, GradedRoute] = {}
    for item in routes:
        distinct.setdefault(item.route.identity, item)
    kept = (item for item in distinct.values() if item.tier <= lowest)
    return sorted(kept, key=lambda item: item.tier)
