"""Taking sentences, commitments and routes as a scenario."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from formateur.analysis.goals.question import Goal
from formateur.analysis.queries import analyze
from formateur.analysis.results import Analysis
from formateur.analysis.routing.routes import Route
from formateur.deprecation import Deprecation
from formateur.errors import FormateurError, SentenceError
from formateur.formatting import count
from formateur.record.commitment_terms import Commitment
from formateur.record.situation import Situation, require_situation
from formateur.report.answers.why import analyze_as_brief
from formateur.report.document.messages import phrase
from formateur.report.parts.route_list import RouteText
from formateur.scenarios import scenario as scenarios
from formateur.scenarios.scenario import Scenario
from formateur.syntax.vote_patterns import complete_votes

NUMBERED_ROUTE = re.compile(r"(?i)\s*route (\d{1,3})\.?\s*")


@dataclass(frozen=True)
class RouteScenario(Scenario):
    """A scenario that takes one route. Its only assumption names that route."""


def assume(
    situation: Situation,
    *assumptions: str | Commitment | Route | Mapping[str, Any],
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
        record's own form, or routes. A route is a `Route`, its number in `why` ("route 2"), or
        exactly the first sentence that `why` prints for it (deprecated: removed in 2.0).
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
    >>> scenario = fm.assume(fm.load("Israel").on("2026-11-27"), "route 1")
    >>> scenario.assumptions
    ('Gadi Eisenkot with UTJ and Shas: 61 votes.',)
    >>> str(fm.analyze(scenario.after).verdict)
    'will'
    """
    require_situation(situation)
    if goal and (kind := Goal.parse(goal).decision):
        assumptions = tuple(
            complete_votes(item, kind) if isinstance(item, str) else item for item in assumptions
        )
    given = [*_resolve_numbers(assumptions, situation, goal)]
    if sum(isinstance(item, Route) for item in given) > 1:
        raise FormateurError("routes are alternatives to each other; take one at a time")
    lifted, items = list(without), list[str | Commitment | Mapping[str, Any]]()
    for item in given:
        lifted += item.lifted if isinstance(item, Route) else ()
        items += item.assumptions if isinstance(item, Route) else (item,)
    route = given[0] if len(given) == 1 and not without else None
    if not isinstance(route, Route):
        try:
            return scenarios.assume(situation, *items, without=lifted)
        except SentenceError:
            printed = _find_printed(route, situation, goal) if isinstance(route, str) else None
            if printed is None:
                raise
        Deprecation.PASTED_LINE.warn()
        return assume(situation, printed)
    if not (items or lifted):
        return Scenario(situation, situation, (phrase("scenario-kept"),))
    taken = scenarios.assume(situation, *items, without=lifted)
    question = replace(route.model.question, situation=situation)
    name = RouteText(route, Analysis.of(question)).coalition().text
    broken = tuple(filter(None, map(situation.commitments.get, route.broken)))
    return RouteScenario(situation, taken.after, (name,), taken.notes, broken)


def _find_printed(text: str, situation: Situation, goal: Goal | str | None) -> Route | None:
    """Return the route of the day whose first sentence is exactly a text."""
    for analysis in filter(None, (analyze_as_brief(situation, goal), analyze(situation, goal))):
        for route in analysis.routes:
            printed = RouteText(route, analysis)
            if text.strip() in (
                printed.coalition().text,
                printed.coalition(names_leader=False).text,
            ):
                return route
    return None


def _resolve_numbers(
    assumptions: Sequence[Any], situation: Situation, goal: Goal | str | None
) -> Iterator[Any]:
    """Replace each "route N" by that route."""
    for assumption in assumptions:
        numbered = isinstance(assumption, str) and NUMBERED_ROUTE.fullmatch(assumption)
        if not numbered:
            yield assumption
            continue
        is_plain = goal is not None and str(goal) != "sitting"  # as in ``why``
        analysis = (analyze if is_plain else analyze_as_brief)(situation, goal)
        is_open = analysis and not (analysis.is_secured or situation.state.is_dissolved)
        routes = analysis.routes if analysis and is_open else ()
        if not 0 < int(numbered[1]) <= len(routes):
            listed = count(len(routes), "route") if routes else "no route"
            raise SentenceError(assumption, f"'formateur why' lists {listed} for that day")
        yield routes[int(numbered[1]) - 1]
