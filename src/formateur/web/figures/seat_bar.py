"""A chamber as one small bar, with its parties by size."""

from collections.abc import Iterator
from typing import Any

from formateur.record.polity import Situation
from formateur.report.wording.naming import color_of
from formateur.web.figures.colors import assign_colors

MAX_PARTIES = 10
ALMOST_ALL = 99  # per cent: what is left has no room for a bar
GAP, MIN_WIDTH = 0.7, 0.3  # per cent


def seat_bar(situation: Situation) -> Iterator[dict[str, Any]]:
    """Yield the bar's parts, in per cent; small parties and individuals are a rest without fill."""
    chamber, parties = situation.composition(), situation.parties
    sizes = [
        (seats, party)
        for party, seats in chamber.parties.items()
        if not parties[party].independents
    ]
    largest = sorted(sizes, reverse=True)[:MAX_PARTIES]
    colors = assign_colors(color_of(parties[party]) for _, party in largest)
    left = 0.0
    for (seats, party), color in zip(largest, colors, strict=True):
        share = 100 * seats / chamber.whole.members
        yield {
            "x": round(left, 1),
            "width": round(max(share - GAP, MIN_WIDTH), 1),
            "fill": color.light,
            "dark_fill": color.dark,
            "party": parties[party].label,
            "seats": seats,
        }
        left += share
    if largest and left < ALMOST_ALL:
        yield {"x": round(left, 1), "width": round(100 - left, 1), "fill": None}
