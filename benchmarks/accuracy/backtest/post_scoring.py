"""Scoring each party's expected posts on the library's coalitions, beside plain proportion."""

from collections.abc import Iterator
from datetime import date
from statistics import fmean
from typing import Any

from formateur.analysis.stability import organized_parties
from formateur.forecasting.posts import EXPONENT, expected_posts
from formateur.history.succession import polities
from formateur.record.derived.deals import ministry_custom, portfolios_in

UNSEEN_SINCE = date(2017, 1, 1)  # the exponent was fitted on earlier cabinets


def coalitions() -> Iterator[tuple[dict[str, int], dict[str, int]]]:
    """Yield the seats and posts of each later coalition whose posts no law or custom shares."""
    for polity in polities():
        for entry in polity.history:
            portfolios = portfolios_in(entry)
            if portfolios is None or entry.day < UNSEEN_SINCE:
                continue
            day = polity.on(entry.day)
            if ministry_custom(day) or any(step.allocates for step in day.procedure.steps.values()):
                continue
            parties = organized_parties(day, day.cabinet.parties)
            seats = {party: day.composition().seats_of(party) for party in parties}
            if len(seats) > 1 and all(seats.values()) and seats.keys() <= portfolios.posts.keys():
                yield seats, {party: portfolios.posts[party] for party in seats}


def score_posts() -> dict[str, Any]:
    """Return the mean error in posts and the share within one, given the parties' total."""
    cases = list(coalitions())
    scores: dict[str, Any] = {"cabinets": len(cases), "n": sum(len(seats) for seats, _ in cases)}
    for name, exponent in {"model": EXPONENT, "proportional": 1}.items():
        errors = []
        for seats, posts in cases:
            expected = expected_posts(seats, sum(posts.values()), exponent)
            errors += [abs(expected[party] - posts[party]) for party in posts]
        within_one = fmean(error <= 1 for error in errors)
        scores[name] = {"error": round(fmean(errors), 3), "within_one": round(within_one, 3)}
    return scores
