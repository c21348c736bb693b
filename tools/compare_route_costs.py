"""Compare routes whose undeclared parties are priced by distance, and by the coalition model.

    python tools/compare_route_costs.py [--changes]

It scores each on the deadlocks of ``score_routes.py``, and on whether those who vote in favour on a
route are exactly the cabinet that came, with or without its outside support. The overlap is the
Jaccard index of the first route with the nearer of these two.

distance
    The default costs.
model
    The model's costs, with the factor that did best on the polling days before 2000.
scaled
    With the factor at which, on those days, they are as high on average as the default costs.
ties
    The default costs; the model only decides between routes that cost about the same.
"""

import argparse
from collections.abc import Iterator, Sequence

import numpy as np
from score_routes import parse_outcome, read_outcomes, scored_evenings

import formateur as fm
from formateur.forecasting.backtest.observations import (
    Observation,
    daily_observations,
    opening_observations,
    tested_polities,
)
from formateur.forecasting.partners import partner_chances
from formateur.scenarios.scenario import polity_of

COSTS = {
    "distance": fm.RouteCosts(),
    "model": fm.RouteCosts(chances=partner_chances),
    "scaled": fm.RouteCosts(chances=partner_chances, surprise=0.25),
    "ties": fm.RouteCosts(chances=partner_chances, surprise=0.01, kept_distance=1),
}
FIRST_YEAR, FIRST_TEST_YEAR = 1980, 2000


def samples() -> dict[str, list[Observation]]:
    """Return the polling days of hung parliaments, early and late, and the days of talks."""
    openings = [
        (observation.opportunity.situation.day.year, observation)
        for polity in tested_polities()
        for observation in opening_observations(polity)
        if observation.outcome.is_first and observation.outcome.is_hung
    ]
    talks = (formation for polity in tested_polities() for formation in daily_observations(polity))
    return {
        "polling days before 2000": [
            observation for year, observation in openings if FIRST_YEAR <= year < FIRST_TEST_YEAR
        ],
        "polling days since 2000": [
            observation for year, observation in openings if year >= FIRST_TEST_YEAR
        ],
        "days of talks": [observation for formation in talks for observation in formation],
    }


def coalitions(observation: Observation, costs: fm.RouteCosts) -> list[set[str]]:
    """Return the parties that vote in favour on each route that is shown."""
    situation = observation.opportunity.situation
    # Where the talks are not on record, the routes are those to a successor.
    analysis = fm.analyze(situation, "government", costs=costs)
    analysis = analysis or fm.analyze(situation, "successor", costs=costs)
    return [
        {party for party in route.supporters if not situation.parties[party].independents}
        for route in (analysis.routes if analysis else ())
    ]


def score(observation: Observation, routes: Sequence[set[str]]) -> tuple[bool, bool, float]:
    """Return whether the first route came about, whether any did, and the first's overlap."""
    situation = observation.opportunity.situation
    support = polity_of(situation).on(observation.outcome.began).government.cabinet.support
    seated = {name for name, party in situation.parties.items() if not party.independents}
    seated = {*filter(situation.lower_seats_of, seated)}
    cabinet = seated & observation.outcome.parties
    outcomes = (cabinet, cabinet | seated.intersection(situation.parties_of(support)))
    first = first_route(routes)
    overlap = max(len(first & parties) / len(first | parties) for parties in outcomes)
    return first in outcomes, any(route in outcomes for route in routes), overlap


def compare(observations: Sequence[Observation], *, with_changes: bool) -> Iterator[str]:
    """Yield the scores of each kind of costs, and the first routes that it gains and loses."""
    routes = {
        name: [coalitions(observation, costs) for observation in observations]
        for name, costs in COSTS.items()
    }
    scores = {name: np.array([*map(score, observations, routes[name])]) for name in COSTS}
    for name, table in scores.items():
        first, among, overlap = table.sum(axis=0)
        gains = table[:, 0] - scores["distance"][:, 0]
        yield (
            f"{name:9}first {first:.0f} (+{sum(gains > 0)} -{sum(gains < 0)}), "
            f"among three {among:.0f}, overlap {overlap / len(observations):.3f}"
        )
        for observation, old, new in zip(
            observations, routes["distance"], routes[name], strict=True
        ):
            if with_changes and old[:1] != new[:1]:
                situation = observation.opportunity.situation
                names = (" ".join(sorted(first_route(side))) or "none" for side in (old, new))
                yield f"    {polity_of(situation).id} {situation.day}: {' -> '.join(names)}"


def first_route(routes: Sequence[set[str]]) -> set[str]:
    """Return the parties of the first route; none if there is no route."""
    return routes[0] if routes else set()


def deadlock_ranks(costs: fm.RouteCosts) -> Iterator[int | None]:
    """Yield the place of history's route on each evening of ``score_routes.py``."""
    for name, rows in read_outcomes().items():
        if any(row["winner"] for row in rows):
            formation = fm.load(name)
            outcomes = [parse_outcome(formation, row) for row in rows]
            yield from (evening.rank() for evening in scored_evenings(formation, outcomes, costs))


def main() -> None:
    """Print the scores of each kind of costs."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--changes", action="store_true", help="list first routes that differ")
    with_changes = parser.parse_args().changes
    for title, observations in samples().items():
        print(
            f"{title}, N={len(observations)}",
            *compare(observations, with_changes=with_changes),
            sep="\n  ",
        )
    print("deadlocks")
    for name, costs in COSTS.items():
        ranks = list(deadlock_ranks(costs))
        among = sum(rank is not None for rank in ranks)
        print(f"  {name:9}first {ranks.count(1)}, among three {among}, of {len(ranks)}")


if __name__ == "__main__":
    main()
