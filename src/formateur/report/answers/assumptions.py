"""Taking sentences, commitments and routes as a scenario."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import islice
from typing import Any

from formateur.analysis.coalition_table import NUMBERED
from formateur.analysis.combinations import Combination
from formateur.analysis.findings.finding import on_record
from formateur.analysis.goals.implied import is_implied
from formateur.analysis.goals.question import Goal
from formateur.analysis.results import Analysis
from formateur.analysis.routing.route_search import LISTED
from formateur.analysis.routing.routes import Route
from formateur.constitution.decisions import DecisionKind
from formateur.errors import FormateurError, SentenceError
from formateur.polling.typed_poll import PartyFigures
from formateur.record.model.commitment_terms import Commitment
from formateur.record.situation import Situation, require_situation
from formateur.report.document.messages import phrase
from formateur.report.parts.combination_table import CombinationRow
from formateur.scenarios import assuming
from formateur.scenarios.scenario import Scenario
from formateur.syntax.vote_patterns import complete_votes

NUMBERED_ROUTE = re.compile(r"(?i)\s*route (-?\d{1,9})\.?\s*")


@dataclass(frozen=True)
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
        record's own form, or routes. A route is a `Route`, or a row of ``coalitions``: "route 2".
    without
        Ids of commitments, customs and rules to remove first.
    goal
        If it is a decision, such as ``budget``, a bare "votes against" is a vote on that, and a
        route's number is one of the table for that vote.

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
    >>> scenario = fm.assume(fm.load("Germany").on("2017-11-21"), "route 2")
    >>> str(fm.analyze(scenario.after).verdict)
    'will'
    """
    require_situation(situation)
    return assume_at_ballot(None, situation, *assumptions, without=without, goal=goal)


def assume_at_ballot(
    ballot: str | None,
    situation: Situation,
    *assumptions: Any,
    without: Sequence[str] = (),
    goal: Goal | str | None = None,
) -> Scenario:
    """Do as `assume` does, with the numbers of the table for a ``ballot``, if one is given."""
    assumptions = tuple(_from_form(item) if is_typed(item) else item for item in assumptions)
    kind = Goal.parse(goal).decision if goal else None
    if kind:
        assumptions = tuple(
            complete_votes(item, kind) if isinstance(item, str) else item for item in assumptions
        )
    places = [place for place, item in enumerate(assumptions) if is_route(item)]
    if len(places) > 1:
        raise FormateurError("routes are alternatives to each other; take one at a time")
    if not places:
        return assuming.assume(situation, *assumptions, without=without)
    earlier, (chosen, *later) = assumptions[: places[0]], assumptions[places[0] :]
    if isinstance(chosen, Route):
        analysis = Analysis.of(replace(chosen.model.question, situation=situation))
        return _take(Combination.of_route(chosen, analysis), earlier, later, without)
    if not (earlier or without):
        return _take(_find_numbered(chosen, situation, kind, ballot), (), later)
    # The number is one of those that the scenario so far has printed.
    first = assuming.assume(situation, *earlier, without=without)
    then = _take(_find_numbered(chosen, first.after, kind, ballot), (), later)
    return Scenario(
        situation,
        then.after,
        first.assumptions + then.assumptions,
        first.notes + then.notes,
        first.broken + then.broken,
    )


def is_typed(assumption: object) -> bool:
    """True for a typed event as JSON, which is how the address of a page keeps a form."""
    return isinstance(assumption, str) and assumption.startswith('{"')


def _from_form(text: str) -> Callable[[Situation], Any]:
    from formateur.editing.form_values import read_typed  # slow to load, and rarely needed

    return read_typed(text).assume


def is_route(assumption: object) -> bool:
    """True for a route, or for its number as in "route 2"."""
    if isinstance(assumption, str):
        return NUMBERED_ROUTE.fullmatch(assumption) is not None
    return isinstance(assumption, Route)


def _take(
    row: Combination,
    earlier: Sequence[Any] = (),
    later: Sequence[Any] = (),
    without: Sequence[str] = (),
) -> Scenario:
    """Apply an option or a route, between other assumptions, on its own day."""
    situation, name = row.analysis.situation, CombinationRow(row).summary
    if row.route:
        promises: Sequence[Any] = row.route.assumptions
    else:
        promises = _as_agreement(row)
    items = (*earlier, *promises, *later)
    lifted = (*without, *(key for key in row.broken if not is_implied(key, situation)))
    if not (items or lifted):
        return RouteScenario(situation, situation, (name,))
    taken = assuming.assume(situation, *items, without=lifted)
    if earlier or later or without:
        return taken
    broken = tuple(on_record(situation, row.broken))
    return RouteScenario(situation, taken.after, (name,), taken.notes, broken)


def _as_agreement(option: Combination) -> list[dict[str, Any]]:
    """Return the event by which the parties of ``option`` agree; none if they have already."""
    if option.origin.status in ("government", "mandate", "candidate", "failed", "agreed"):
        return []
    chamber = option.count.composition
    whole = [key for key, seats in option.supporters.items() if 2 * seats > chamber.seats_of(key)]
    agreement = {
        "parties": [party for party in whole if party not in option.outside],
        "support": [party for party in whole if party in option.outside],
        "under": option.leader,
    }
    return [{"agreement": {key: value for key, value in agreement.items() if value}}]


def _find_numbered(
    text: str, situation: Situation, vote: DecisionKind | None, ballot: str | None
) -> Combination:
    """Return the row of ``coalitions`` that the ``text`` "route N" means."""
    from formateur.forecasting.likely_cabinets import table_with_forecast  # slow to load

    table = table_with_forecast(situation, vote, ballot)
    number = int(text.split()[1].rstrip("."))
    is_possible = 0 < number <= NUMBERED
    limit = number if is_possible else NUMBERED
    rows = list(islice(table.rows(), limit)) if table else []
    if is_possible and len(rows) == number:
        return rows[-1]
    routes = sum(row.route is not None for row in rows)
    lines = [phrase("routes-unknown", number=len(rows), rows=len(rows) - routes, routes=routes)]
    for place, row in enumerate(rows[:LISTED], 1):
        lines.append(f"  {place}. {CombinationRow(row).summary}")
    if len(rows) > LISTED:
        lines.append(phrase("routes-unknown-more", number=len(rows)))
    raise SentenceError(text, "\n".join(lines))
