"""Which of the cheapest routes a reader would take seriously, and who is in talks.

A route's cost is a sum over its parties, so it cannot see that they make no coalition: that they
sit at two ends of the chamber, or are each other's main rival. These tests look at a whole route,
beside the others.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from formateur.analysis.goals.candidates import party_of
from formateur.analysis.routing.route_costs import spectrum
from formateur.analysis.routing.routes import Route
from formateur.record.bargaining import collapsed_talks
from formateur.record.situation import Situation
from formateur.voting.tally import Action

# Shares of the chamber that sit between a coalition's two ends, and are no part of it.
WIDE_GAP, GAP, GAP_MARGIN = 1 / 3, 0.15, 0.1
MARGIN = 1.2  # a credible route, or one that breaks nothing, displaces those up to so much cheaper


def credible_routes(routes: Sequence[Route], situation: Situation) -> tuple[Route, ...]:
    """Return the routes, in their order, without those that are far-fetched beside another."""
    screen = _RouteScreen(situation)
    distinct = {(route.parties, route.broken): route for route in reversed(routes)}.values()
    routes = [route for route in routes if route in distinct and not screen.has_collapsed(route)]
    routes = [route for route in routes if not screen.spans_chamber(route, routes)]
    credible = [route for route in routes if not screen.is_far_fetched(route, routes)]
    if routes and (not credible or credible[0].cost > routes[0].cost + MARGIN):
        # History has often taken an unlikely route that was much the cheapest.
        credible = [routes[0], *credible]
    clean = [route.cost for route in credible if not route.broken]
    return tuple(
        route
        for route in credible
        if not (route.broken and clean and clean[0] <= route.cost + MARGIN)
    )


@dataclass(frozen=True)
class _RouteScreen:
    situation: Situation

    @cached_property
    def _seats(self) -> dict[str, int]:
        seats, parties = self.situation.composition().parties, self.situation.parties
        return {party: number for party, number in seats.items() if not parties[party].independents}

    def _coalition(self, route: Route) -> set[str]:
        return {*route.supporters, *route.parties} & self._seats.keys()

    def is_far_fetched(self, route: Route, routes: Sequence[Route]) -> bool:
        return self._needs_main_rival(route, routes) or self._leaps_over_others(route, routes)

    def spans_chamber(self, route: Route, routes: Sequence[Route]) -> bool:
        """True if it skips a third of the chamber, and another route is connected."""
        return self._gap(route) >= WIDE_GAP and min(map(self._gap, routes)) < GAP

    def has_collapsed(self, route: Route) -> bool:
        return any(talks <= self._coalition(route) for talks in collapsed_talks(self.situation))

    def _needs_main_rival(self, route: Route, routes: Sequence[Route]) -> bool:
        """True if it needs the other of the two largest parties, which refuses.

        Its abstention is credible if nothing else costs as little.
        """
        largest = {*sorted(self._seats, key=self._seats.__getitem__)[-2:]}
        own = party_of(self.situation, route.leader)
        refusals = (
            commitment for commitment in route.broken_commitments if commitment.kind != "opposition"
        )
        refusing = {
            *self.situation.parties_of(name for commitment in refusals for name in commitment.by)
        }
        if own not in largest or refusing.isdisjoint(largest - {own}):
            return False
        is_for = any(move.party in largest and move.action is Action.FOR for move in route.moves)
        return is_for or route is not routes[0]

    def _leaps_over_others(self, route: Route, routes: Sequence[Route]) -> bool:
        """True if it skips many who sit between its parties, and another route does not.

        After Axelrod (1970), *Conflict of Interest*: coalitions are connected.
        """
        gap, least = self._gap(route), min(map(self._gap, routes))
        return route is not routes[0] and gap >= GAP and gap >= least + GAP_MARGIN

    def _gap(self, route: Route) -> float:
        # Where parties sit by community, as in Iraq, the seating order is no scale.
        places = {} if self.situation.formation.communities else spectrum(self.situation)
        inside = [places[party] for party in self._coalition(route) if party in places]
        outside = (places.keys() & self._seats.keys()) - self._coalition(route)
        skipped = (
            self._seats[party]
            for party in outside - route.tolerating.keys()
            if inside and min(inside) < places[party] < max(inside)
        )
        return sum(skipped) / self.situation.composition().whole.members
