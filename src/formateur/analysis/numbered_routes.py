"""The one numbering of a goal's routes, which every command prints and ``--if`` reads."""

from collections.abc import Sequence
from functools import cached_property, partial
from itertools import takewhile
from operator import attrgetter
from typing import NamedTuple

from formateur.analysis.findings.key_vote import KeyVote
from formateur.analysis.goals.candidates import Candidate
from formateur.analysis.later_ballots import analyze_later_ballot
from formateur.analysis.results import Analysis
from formateur.analysis.routing.route_rules import (
    ON_PAPER,
    GradedRoute,
    Tier,
    plausibility_constraints,
)
from formateur.analysis.routing.route_search import ALL_ROUTES, RouteSearch
from formateur.analysis.routing.routes import SHOWN, Route
from formateur.frozen import frozen_dataclass
from formateur.record.derived.bargaining import current_talks

SAME_COST = 0.1  # a smaller difference is only a tie-break


class NumberedRoute(NamedTuple):
    """A route as it is listed.

    Attributes
    ----------
    number
        From 1. None beyond the fiftieth, and for one that only a search with a filter finds.
    route, tier, reason
        The route, how seriously it is taken, and the name of the rule that demoted it.
    analysis
        That of the votes which it wins.
    later_ballot
        Which ballot of the election it wins, from 2, if that is not among those of the goal.
    """

    number: int | None
    route: Route
    tier: Tier
    reason: str | None
    analysis: Analysis
    later_ballot: int | None = None

    @property
    def strangers(self) -> frozenset[str]:
        """The parties that make it mere arithmetic: nothing on record says that they would help."""
        return self.analysis.route_context.strangers(self.route)

    @classmethod
    def unlisted(cls, route: Route, analysis: Analysis) -> "NumberedRoute":
        """Return a route that comes from no list, and so has no number."""
        return cls(None, route, Tier.PLAUSIBLE, None, analysis)


class RouteListing(NamedTuple):
    """Some numbered routes. ``is_complete`` is False if there may be more."""

    routes: tuple[NumberedRoute, ...]
    is_complete: bool


@frozen_dataclass()
class RouteNumbering:
    """The routes to the goal of a vote. Each list that it gives is the start of the same one."""

    vote: KeyVote

    @property
    def analysis(self) -> Analysis:
        """The analysis of the goal."""
        return self.vote.analysis

    @property
    def needs_only_attendance(self) -> bool:
        """True if members only have to come, and enough are free to."""
        return self.analysis.question.is_decided_by_attendance(0) and not self.analysis.is_blocked

    @cached_property
    def shortlist(self) -> tuple[NumberedRoute, ...]:
        """Up to three routes worth explaining; only one if a later ballot is as good as won."""
        if self.needs_only_attendance:
            return ()
        return self.first(1 if self._is_won_later else SHOWN, Tier.UNLIKELY).routes

    @property
    def _is_won_later(self) -> bool:
        return bool(self._later and self.vote.later_win and self.vote.is_safe)

    @property
    def nearest(self) -> tuple[Route, ...]:
        """The routes whose concessions show what stands in the way, be they ever so costly."""
        if self.needs_only_attendance or self._is_won_later:
            return ()
        return (*self.analysis.routes, *(item.route for item in self.shortlist))

    def plausible(self, candidate: Candidate | None) -> tuple[NumberedRoute, ...]:
        """Return the first routes, as far as they are more than arithmetic.

        Anybody could form a cabinet by broken pledges, so that counts only for ``candidate``.
        """
        is_cabinet = self.analysis.route_context.forms_cabinet

        def is_plausible(item: NumberedRoute) -> bool:
            is_others = is_cabinet and item.route.broken and item.route.leader != candidate
            return item.tier is Tier.PLAUSIBLE and not is_others

        return tuple(takewhile(is_plausible, self.shortlist))

    @property
    def is_on_paper(self) -> bool:
        """True if nobody is in talks, and every route of the shortlist is mere arithmetic."""
        if not self.shortlist or current_talks(self.analysis.situation)[1]:
            return False
        return all(item.route.cost > ON_PAPER for item in self.shortlist)

    @property
    def may_end_in_election(self) -> bool:
        """True if a formation is blocked, and its last resort is a dissolution."""
        analysis, context = self.analysis, self.analysis.route_context
        if analysis.question.goal.kind == "successor" or not analysis.is_blocked:
            return False
        return (
            context.is_on_new_government
            and context.needs_partners
            and bool(analysis.exits.dissolution)
        )

    def first(self, limit: int = ALL_ROUTES, lowest: Tier = Tier.FAR_FETCHED) -> RouteListing:
        """Return the first routes, down to a tier."""
        ranking = RouteSearch(self.analysis.route_context).ranking(lowest, limit)
        routes = [self._later] if self._later else []
        for number, item in enumerate(ranking.routes, len(routes) + 1):
            routes.append(
                NumberedRoute(number if number <= ALL_ROUTES else None, *item, self.analysis)
            )
        return RouteListing(tuple(routes[:limit]), ranking.is_complete and len(routes) <= limit)

    def filtered(
        self, limit: int, lowest: Tier, having: Sequence[str], without: Sequence[str]
    ) -> RouteListing:
        """Return routes with or without some parties; each has its number, if it has one."""
        if not (having or without):
            return self.first(limit, lowest)
        search = RouteSearch(self.analysis.route_context, tuple(having), tuple(without))
        ranking = search.ranking(lowest, limit)
        found = [*map(self._look_up, ranking.routes)]
        # Those with a number take their places in its order.
        numbered = iter(sorted((item for item in found if item.number), key=attrgetter("number")))
        routes = [next(numbered) if item.number else item for item in found]
        if self._later and search.admits(self._later.route):
            routes.insert(0, self._later)
        return RouteListing(tuple(routes[:limit]), ranking.is_complete and len(routes) <= limit)

    def _look_up(self, found: GradedRoute) -> NumberedRoute:
        """Return a route as the whole list has it; without a number, if that does not."""
        is_same = partial(_is_same_outcome, found.route)
        listed = next(filter(is_same, self.shortlist), None) or next(
            filter(is_same, self._all), None
        )
        if listed is None:
            return NumberedRoute(None, *found, self.analysis)
        return listed._replace(route=found.route)  # whose swaps keep to the filter

    @cached_property
    def _all(self) -> tuple[NumberedRoute, ...]:
        return self.first().routes

    def get(self, number: int) -> NumberedRoute | None:
        """Return the route with a number; None if there is none."""
        if not 0 < number <= ALL_ROUTES:
            return None
        routes = self.shortlist if number <= len(self.shortlist) else self.first(number).routes
        return routes[number - 1] if number <= len(routes) else None

    @cached_property
    def _later(self) -> NumberedRoute | None:
        """The first route at a later ballot, if it is as plausible as any now, and asks less."""
        later = analyze_later_ballot(self.analysis)
        best = _first_route(later.analysis) if later else None
        if later is None or best is None:
            return None
        pricing = later.analysis.route_context.pricing(best.route.leader)
        if not best.route.can_satisfy(plausibility_constraints(pricing)):
            return None
        now = _first_route(self.analysis)
        if now and (best.tier > now.tier or not _asks_less(best.route, now.route)):
            return None
        return NumberedRoute(1, *best, later.analysis, later.ordinal)


def _first_route(analysis: Analysis) -> GradedRoute | None:
    return next(iter(RouteSearch(analysis.route_context).ranking(Tier.UNLIKELY, 1).routes), None)


def _asks_less(route: Route, other: Route) -> bool:
    """True if it is cheaper or, at the same cost, lets a party abstain and not vote in favour."""
    if abs(route.cost - other.cost) < SAME_COST:
        return route.votes_for < other.votes_for
    return route.cost < other.cost


def _is_same_outcome(route: Route, listed: NumberedRoute) -> bool:
    other = listed.route
    if listed.later_ballot or route.identity != other.identity:
        return False
    return (route.supporters, route.tolerating) == (other.supporters, other.tolerating)
