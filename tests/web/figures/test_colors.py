"""The colours of every chamber of the library, as judged by ColorAide in CIEDE2000."""

from collections.abc import Iterable
from functools import cache
from itertools import combinations, pairwise

import pytest
from coloraide import Color

from formateur.record.catalog.library import library_polities
from formateur.record.situation import Situation
from formateur.report.parts.counts import chamber_count
from formateur.storage.files import load, load_period
from formateur.web.figures.colors import NEUTRAL, ThemeColor, assign_colors
from formateur.web.figures.seating import KeyEntry, Seating

BACKGROUNDS = {"light": "#ffffff", "dark": "#15171b"}
# Of any two, and of neighbours.
MIN_DISTANCES = {
    "": (6, 8),
    "protan": (3, 5),
    "deutan": (3, 5),
    "tritan": (3, 5),
}


@cache
def perceived(color: str, vision: str) -> Color:
    return (
        Color(color).filter(vision, method="machado").clip() if vision else Color(color)
    ).convert("lab-d65")


@cache
def distance(first: str, other: str, vision: str = "") -> float:
    return perceived(first, vision).delta_e(perceived(other, vision), method="2000")


def groups_on(situation: Situation) -> list[KeyEntry]:
    """The groups of a chamber that have a colour of their own."""
    count = chamber_count(situation)
    entries = Seating(count, situation).entries if count else ()
    return list({entry.party.id: entry for entry in entries if entry.color != NEUTRAL}.values())


def palettes(polities: Iterable[str]) -> dict[tuple[ThemeColor, ...], str]:
    formations = (formation for name in polities for formation in load(name).periods())
    days = (
        formation.on(day) for formation in formations for day in (formation.begins, formation.ends)
    )
    return {
        tuple(group.color for group in groups_on(day)): day.period.id
        for day in days
        if day.composition().parties
    }


@pytest.mark.parametrize(
    ("polities", "least"),
    [(["austria", "canada"], 5), pytest.param(library_polities(), 500, marks=pytest.mark.slow)],
    ids=["sample", "library"],
)
@pytest.mark.costly
def test_all_groups_of_every_chamber_are_visible_and_distinguishable(
    polities: Iterable[str], least: int
) -> None:
    results, alike = palettes(polities), []
    assert len(results) > least
    for palette, name in results.items():
        for theme, background in BACKGROUNDS.items():
            colors = [getattr(assigned, theme) for assigned in palette]
            for vision, (anywhere, adjacent) in MIN_DISTANCES.items():
                alike += [
                    (name, vision, pair)
                    for pair in combinations(colors, 2)
                    if distance(*pair, vision) < anywhere
                ]
                alike += [
                    (name, vision, pair)
                    for pair in pairwise(colors)
                    if distance(*pair, vision) < adjacent
                ]
            pale = [color for color in colors if Color(color).contrast(background) < 2.99]
            # Only yellow.
            assert all(
                theme == "light" and 35 < Color(color).get("hsl.h") < 66 for color in pale
            ), name
    assert alike == []


@pytest.mark.parametrize("theme", BACKGROUNDS)
@pytest.mark.parametrize(
    ("name", "party", "nearest"),
    [
        ("sweden-2018", "Sweden Democrats", "gold"),
        ("germany-2025", "SPD", "red"),
        ("germany-2025", "Greens", "green"),
    ],
)
def test_a_party_is_known_by_its_colour(name: str, party: str, nearest: str, theme: str) -> None:
    formation = load_period(name)
    situation = formation.on(formation.begins)
    (assigned,) = (group.color for group in groups_on(situation) if group.party.name == party)
    named = (
        "gold",
        "darkgoldenrod",
        "olive",
        "red",
        "chocolate",
        "hotpink",
        "green",
        "teal",
        "gray",
    )
    assert min(named, key=lambda color: distance(color, getattr(assigned, theme))) == nearest


def test_three_liberal_parties_and_one_without_a_colour_get_four_colours() -> None:
    results = [*assign_colors(["#d9a514", "#d9a514", "#d9a514", None]), NEUTRAL]
    assert min(distance(first.light, other.light) for first, other in combinations(results, 2)) > 15


def test_two_blues_differ_even_if_the_party_between_them_is_not_drawn() -> None:
    blues = ["#009fdf", "#1f5aa5", "#13438b", "#0066b3", "#154d8b", "#00405d"]
    results = assign_colors(["#bd2026", "#27ae60", "#ef1520", *blues])
    assert min(distance(first.light, other.light) for first, other in combinations(results, 2)) >= 8
