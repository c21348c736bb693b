"""The rules of political plausibility, in one table. A rule demotes a route, and is its reason.

A route's cost is a sum over its parties, so it cannot see that they make no coalition. A new rule
must improve answers in three polities (``make diff``); otherwise correct the record.
"""

from collections.abc import Callable, Sequence
from enum import IntEnum
from itertools import chain
from typing import NamedTuple

from formateur.analysis.goals.candidates import Candidate, party_of
from formateur.analysis.program.model import Constraints
from formateur.analysis.program.solver import Verdict
from formateur.analysis.routing import route_bans as bans
from formateur.analysis.routing.route_context import RouteContext
from formateur.analysis.routing.route_costs import Pricing
from formateur.analysis.routing.routes import Route
from formateur.record.derived.bargaining import collapsed_talks, recent_leavers
from formateur.voting.tally import Action

# Shares of the chamber that sit between a coalition's two ends, and are no part of it.
WIDE_GAP, GAP, GAP_MARGIN = 1 / 3, 0.15, 0.1
MARGIN = 1.2  # a credible route, or one that breaks nothing, displaces those up to so much cheaper
FAR_ABOVE = 4.0  # in cost, above the first route
ON_PAPER = 6.0  # in cost: editors took most routes that are dearer for mere arithmetic


class Tier(IntEnum):
    """How seriously a route is taken. Routes are numbered tier by tier; a report stops at one."""

    PLAUSIBLE = 1  # the brief
    UNLIKELY = 2  # why
    REMOTE = 3  # coalitions
    FAR_FETCHED = 4  # --all


class RouteField(NamedTuple):
    """The routes that no rule has demoted so far, and apart from them that of the talks."""

    context: RouteContext
    routes: Sequence[Route]
    talks: Route | None = None


class RouteRule(NamedTuple):
    """A named reason to put a route into a lower ``tier``. It has one of three kinds of test.

    ``leader`` and ``ban`` also steer the search, which would otherwise spend its solves on such
    routes; they give way if no other route exists. ``test`` judges a route beside the others.
    """

    name: str
    tier: Tier = Tier.FAR_FETCHED
    leader: Callable[[RouteContext, Candidate | None], bool] | None = None
    ban: bans.Ban | None = None
    test: Callable[[Route, RouteField], bool] | None = None

    def applies(self, route: Route, field: RouteField) -> bool:
        """True if it demotes a route."""
        if self.leader:
            return self.leader(field.context, route.leader)
        if self.ban:
            return not route.can_satisfy(self.ban(field.context.pricing(route.leader)))
        return bool(self.test and self.test(route, field))


class GradedRoute(NamedTuple):
    """A route with its tier, and the name of the rule that demoted it, if one did."""

    route: Route
    tier: Tier = Tier.PLAUSIBLE
    reason: str | None = None


def _is_same_government(route: Route, field: RouteField) -> bool:
    return field.context.question.replaces_government and not field.context.brings_change(route)


def _relies_on_shunned(route: Route, field: RouteField) -> bool:
    """True if it needs a party that the government shuns, and the first route does without."""
    return bool({*field.context.shunned_parties} & route.parties - field.routes[0].parties)


def _repeats_coalition(route: Route, field: RouteField) -> bool:
    if not field.context.is_on_new_government:
        return False
    earlier = field.routes[: field.routes.index(route)]
    return any((other.parties, other.broken) == (route.parties, route.broken) for other in earlier)


def _has_collapsed(route: Route, field: RouteField) -> bool:
    if not field.context.is_on_new_government:
        return False
    collapsed = collapsed_talks(field.context.situation)
    return any(talks <= {*route.supporters, *route.parties} for talks in collapsed)


def _spans_chamber(route: Route, field: RouteField) -> bool:
    """True if it skips a third of the chamber, and another route is connected."""
    if not field.context.is_on_new_government:
        return False
    gap = field.context.skipped_share
    return gap(route) >= WIDE_GAP and any(gap(other) < GAP for other in field.routes)


def _skips_neighbours(route: Route, field: RouteField) -> bool:
    """True if it skips many who sit between its parties, and another route does not.

    After Axelrod (1970), *Conflict of Interest*: coalitions are connected.
    """
    if not field.context.is_on_new_government or route is field.routes[0]:
        return False
    gap = field.context.skipped_share
    return gap(route) >= max(GAP, min(map(gap, field.routes)) + GAP_MARGIN)


def _needs_main_rival(route: Route, field: RouteField) -> bool:
    """True if it needs the other of the two largest parties, which refuses.

    History has often taken such a route where it was much the cheapest, or needed only abstention.
    """
    context = field.context
    if not (context.is_on_new_government and _is_refused_by_rival(route, context)):
        return False
    if route is not field.routes[0]:
        return True
    voting = {move.party for move in route.moves if move.action is Action.FOR}
    if voting.isdisjoint(_two_largest(context)):
        return False
    near = (other for other in field.routes if other.cost <= route.cost + MARGIN)
    return not all(_is_refused_by_rival(other, context) for other in near)


def _two_largest(context: RouteContext) -> set[str]:
    return {*sorted(context.seats, key=context.seats.__getitem__)[-2:]}


def _is_refused_by_rival(route: Route, context: RouteContext) -> bool:
    largest, own = _two_largest(context), party_of(context.situation, route.leader)
    refusals = (item for item in route.broken_commitments if item.kind != "opposition")
    refusing = context.situation.parties_of(name for item in refusals for name in item.by)
    return own in largest and not (largest - {own}).isdisjoint(refusing)


def _breaks_needlessly(route: Route, field: RouteField) -> bool:
    if not (field.context.is_on_new_government and route.broken):
        return False
    return any(other.cost <= route.cost + MARGIN for other in field.routes if not other.broken)


def _is_part_of_talks(route: Route, field: RouteField) -> bool:
    return field.talks is not None and route.parties <= field.talks.parties


def _has_no_mandate(route: Route, field: RouteField) -> bool:
    return field.context.mandated not in (None, route.leader)


def _is_outside_talks(_route: Route, field: RouteField) -> bool:
    return field.talks is not None


def _is_far_costlier(route: Route, field: RouteField) -> bool:
    return route.cost > field.routes[0].cost + FAR_ABOVE and not field.context.ends_veto(route)


def _needs_opponent(route: Route, field: RouteField) -> bool:
    """True if it saves a government by a broken pledge, and another route does so without."""
    if not (field.context.question.is_on_sitting_government and route.broken):
        return False
    return not all(other.broken for other in field.routes)


def _is_on_paper(route: Route, field: RouteField) -> bool:
    context = field.context
    return context.needs_partners and route.cost > ON_PAPER and not context.ends_veto(route)


def _is_tied(route: Route, field: RouteField) -> bool:
    return field.context.forms_cabinet and route.votes_for == route.votes_against


def _needs_leaver(route: Route, field: RouteField) -> bool:
    leavers = recent_leavers(field.context.situation)
    return field.context.forms_cabinet and not route.parties.isdisjoint(leavers)


def _is_arithmetic(route: Route, field: RouteField) -> bool:
    return bool(field.context.strangers(route))


OUTSIDE_TALKS = RouteRule("outside_talks", Tier.REMOTE, test=_is_outside_talks)
# The first rule that applies counts. Each has its reason in routes.ftl, and a test.
RULES = (
    RouteRule("failed_candidate", leader=RouteContext.has_failed),
    RouteRule("disowned_candidate", leader=RouteContext.is_disowned),
    RouteRule("against_custom", leader=RouteContext.breaks_custom),
    RouteRule("minor_party_leads", leader=RouteContext.is_of_minor_party),
    RouteRule("drops_own_candidate", ban=bans.keeping(Pricing.drops_own_candidate)),
    RouteRule("splits_joint_group", ban=bans.keeping(Pricing.is_joint_group)),
    RouteRule("ally_walks_out", ban=bans.ban_walkouts),
    RouteRule("far_from_leader", ban=bans.avoiding(bans.is_far_from_leader)),
    RouteRule("far_from_government", ban=bans.avoiding(bans.is_far_from_government)),
    RouteRule("shunned_rival", ban=bans.ban_shunned_rival),
    RouteRule("junior_partner_leads", ban=bans.avoiding(bans.is_senior_partner)),
    RouteRule("unseats_own_head", ban=bans.avoiding(bans.unseats_own_head)),
    RouteRule("just_parted", ban=bans.avoiding(bans.has_just_parted)),
    RouteRule("unlikely_newcomer", ban=bans.avoiding(bans.is_unlikely_newcomer)),
    RouteRule("no_crisis", ban=bans.ban_upheaval),
    RouteRule("opposite_ends", ban=bans.ban_opposite_ends),
    RouteRule("same_government", test=_is_same_government),
    RouteRule("shunned_party", test=_relies_on_shunned),
    RouteRule("same_partners", test=_repeats_coalition),
    RouteRule("talks_collapsed", test=_has_collapsed),
    RouteRule("spans_chamber", test=_spans_chamber),
    RouteRule("skips_neighbours", test=_skips_neighbours),
    RouteRule("main_rival", test=_needs_main_rival),
    RouteRule("needless_breach", test=_breaks_needlessly),
    RouteRule("part_of_talks", test=_is_part_of_talks),
    OUTSIDE_TALKS,
    RouteRule("no_mandate", Tier.REMOTE, test=_has_no_mandate),
    RouteRule("far_costlier", Tier.REMOTE, test=_is_far_costlier),
    RouteRule("opponent_relents", Tier.UNLIKELY, test=_needs_opponent),
    RouteRule("on_paper", Tier.UNLIKELY, test=_is_on_paper),
    RouteRule("tied_vote", Tier.UNLIKELY, test=_is_tied),
    RouteRule("leaver_returns", Tier.UNLIKELY, test=_needs_leaver),
    RouteRule("arithmetic", Tier.UNLIKELY, test=_is_arithmetic),
)


def plausible_leaders(context: RouteContext) -> tuple[Candidate | None, ...]:
    """Return the candidates whom no rule demotes, or who have the votes; all if there is none."""
    leaders = context.candidates
    for is_demoted in filter(None, (rule.leader for rule in RULES)):
        leaders = tuple(leader for leader in leaders if not is_demoted(context, leader))
    if context.nearest not in leaders and context.solver.verdict(context.nearest) is Verdict.WILL:
        return (context.nearest, *leaders)
    return leaders or context.candidates


def plausibility_constraints(pricing: Pricing) -> Constraints:
    """Return the constraints of every ban, under one leader."""
    banned = (rule.ban(pricing) for rule in RULES if rule.ban)
    return [*chain(*banned), *pricing.attendance_constraints()]


def grade_routes(field: RouteField) -> list[GradedRoute]:
    """Sort the routes of a search into tiers. That of the parties in talks comes first."""
    graded = {route: GradedRoute(route) for route in field.routes}
    for rule in (rule for rule in RULES if rule.test):
        standing = field._replace(routes=[route for route in graded if not graded[route].reason])
        for route in standing.routes:
            if rule.applies(route, standing):
                graded[route] = GradedRoute(route, rule.tier, rule.name)
    ranked = sorted(
        graded.values(), key=lambda item: (item.tier, _is_arithmetic(item.route, field))
    )
    if field.talks:
        return [*grade_routes(RouteField(field.context, [field.talks])), *ranked]
    if ranked and ranked[0].tier > Tier.UNLIKELY:  # the best of a bad lot is still an answer
        ranked[0] = ranked[0]._replace(tier=Tier.UNLIKELY)
    return ranked


def grade_leftover(route: Route, field: RouteField) -> GradedRoute:
    """Return a route that only the search for every route finds, with its reason if it has one."""
    field = field._replace(routes=[*field.routes, route])
    reason = next((rule.name for rule in RULES if rule.applies(route, field)), None)
    return GradedRoute(route, Tier.FAR_FETCHED, reason)
