"""Taking sentences, commitments and routes as a scenario."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from formateur.analysis.assessment import assess
from formateur.analysis.findings.finding import on_record
from formateur.analysis.goals.question import Goal
from formateur.analysis.numbered_routes import NumberedRoute, RouteNumbering
from formateur.analysis.results import Analysis
from formateur.analysis.routing.route_search import LISTED
from formateur.analysis.routing.routes import Route
from formateur.errors import FormateurError, SentenceError
from formateur.frozen import frozen_dataclass
from formateur.polling.typed_poll import PartyFigures
from formateur.record.model.commitment_terms import Commitment
from formateur.record.polity import Situation, require_situation
from formateur.report.document.messages import phrase
from formateur.report.parts.route_list import RouteText
from formateur.scenarios import scenario as scenarios
from formateur.scenarios.scenario import Scenario
from formateur.syntax.vote_patterns import complete_votes

RoutesOf = Callable[[Situation], RouteNumbering | None]
NUMBERED_ROUTE = re.compile(r"(?i)\s*route (-?\d{1,9})\.?\s*")


@frozen_dataclass()
class RouteScenario(Scenario):
    """A scenario that takes one route. Its only assumption names that route."""


def assume(
    situation: Situation,
    *assumptions: str
    | Commitment
    | Route
    | Mapping[str, Any]
    | Callable[[Situation], Any]
    | PartyFigures,
    without: Sequence[str] = (),
    goal: Goal | str | None = None,
) -> Scenario:
    """Apply hypothetical events, rule changes or routes to a situation, in order.

    Parameters
    ----------
    situation
        The starting point.
    *assumptions
        Sentences ("SPD leaves the cabinet", "90 Labour MPs rebel"), commitments, events in the
        record's own form, or routes. A route is a `Route`, or its number in `why` ("route 2").
    without
        Ids of commitments, customs and rules to remove first.
    goal
        The goal whose routes are numbered; by default that of the brief. If it is a decision,
        such as ``budget``, a bare "votes against" is a vote on that.

    Returns
    -------
    Scenario
        The situation before and after, and the commitments that the assumptions break.

    Raises
    ------
    SentenceError
        If any part of a sentence is not understood, or there is no such route.
    UnknownNameError
        If an id in ``without`` is not in force.

    Examples
    --------
    >>> import formateur as fm
    >>> scenario = fm.assume(fm.load("Israel").on("2020-03-17"), "route 1")
    >>> scenario.assumptions
    ('On the pledges already made, Benny Gantz would have 61 votes.',)
    >>> str(fm.analyze(scenario.after).verdict)
    'will'
    """
    require_situation(situation)
    return assume_among(
        lambda day: assess(day, goal).numbering, situation, *assumptions, without=without, goal=goal
    )


def assume_among(
    routes_of: RoutesOf,
    situation: Situation,
    *assumptions: Any,
    without: Sequence[str] = (),
    goal: Goal | str | None = None,
) -> Scenario:
    """Do as `assume` does, where ``routes_of`` a situation gives the routes that numbers mean."""
    if goal and (kind := Goal.parse(goal).decision):
        assumptions = tuple(
            complete_votes(item, kind) if isinstance(item, str) else item for item in assumptions
        )
    places = [place for place, item in enumerate(assumptions) if is_route(item)]
    if len(places) > 1:
        raise FormateurError("routes are alternatives to each other; take one at a time")
    if not places:
        return scenarios.assume(situation, *assumptions, without=without)
    earlier, (chosen, *later) = assumptions[: places[0]], assumptions[places[0] :]
    if isinstance(chosen, Route):
        analysis = Analysis.of(replace(chosen.model.question, situation=situation))
        return _take(NumberedRoute.unlisted(chosen, analysis), earlier, later, without)
    if not (earlier or without):
        return _take(_find_numbered(chosen, routes_of(situation)), (), later)
    # The number is one of those that the scenario so far has printed.
    first = scenarios.assume(situation, *earlier, without=without)
    then = _take(_find_numbered(chosen, routes_of(first.after), day=first.after.day), (), later)
    return Scenario(
        situation,
        then.after,
        first.assumptions + then.assumptions,
        first.notes + then.notes,
        first.broken + then.broken,
    )


def is_route(assumption: object) -> bool:
    """True for a route, or for its number as in "route 2"."""
    if isinstance(assumption, str):
        return NUMBERED_ROUTE.fullmatch(assumption) is not None
    return isinstance(assumption, Route)


def _take(
    listed: NumberedRoute,
    earlier: Sequence[Any] = (),
    later: Sequence[Any] = (),
    without: Sequence[str] = (),
) -> Scenario:
    """Apply a route, between other assumptions, on the day whose route it is."""
    route, situation = listed.route, listed.analysis.situation
    items, lifted = (*earlier, *route.assumptions, *later), (*without, *route.lifted)
    if not (items or lifted):
        return RouteScenario(situation, situation, (RouteText(listed).coalition().text,))
    taken = scenarios.assume(situation, *items, without=lifted)
    if earlier or later or without:
        return taken
    name, broken = RouteText(listed).coalition().text, tuple(on_record(situation, route.broken))
    return RouteScenario(situation, taken.after, (name,), taken.notes, broken)


def _find_numbered(
    text: str, numbering: RouteNumbering | None, day: date | None = None
) -> NumberedRoute:
    """Return the route that "route N" means; with a ``day``, not one of the evening before."""
    if numbering is None or day not in (None, numbering.analysis.situation.day):
        raise SentenceError(text, phrase("routes-unknown", number=0))
    if route := numbering.get(int(text.split()[1].rstrip("."))):
        return route
    routes = numbering.first().routes
    lines = [*map(_as_line, routes[:LISTED])]
    if len(routes) > LISTED:
        lines.append(phrase("routes-unknown-more"))
    raise SentenceError(text, "\n".join([phrase("routes-unknown", number=len(routes)), *lines]))


def _as_line(route: NumberedRoute) -> str:
    text = RouteText(route)
    return " ".join(
        [f"  {route.number}.", *map(str, (text.coalition(), *text.concessions(brief=True)))]
    )
