"""A scenario gives the figure that it moves."""

import pytest

import formateur as fm
from formateur.report.document.sections import Comparison, SeatCount


@pytest.mark.parametrize(
    ("deed", "figures"),
    [
        ("vote for", "68 votes pledged (up from 0)"),
        ("abstain on", "263 votes (down from 331) with all the parties outside"),
    ],
)
def test_a_vote_on_censure_is_told_and_drawn_against_the_motion(deed: str, figures: str) -> None:
    day = fm.load("France").on("2026-11-14")
    report = fm.what_if(fm.assume(day, f"The Socialists {deed} censure"))
    assert figures in report.lead[0].text
    (bars,) = report.find(Comparison)
    for bar in (bars.before, bars.after):
        assert (bar.topic, bar.threshold.seats, bar.threshold.counts) == ("vote", 288, "against")
    assert (report.answer.threshold, report.answer.threshold_counts) == (288, "against")


def test_a_scenario_that_touches_no_vote_says_so_and_gives_the_seats() -> None:
    day = fm.load("Germany").on("2025-08-01")
    report = fm.what_if(fm.assume(day, "The Greens will not govern with the AfD"))
    assert report.lead[0].key == "scenario-same"
    assert report.find(SeatCount)[0].seats("for") == 328


@pytest.mark.parametrize(
    ("place", "day", "party", "away", "against"),
    [("Czechia", "2025-11-09", "ano", 80, 92), ("Croatia", "2015-11-30", "sdp", 42, 50)],
)
def test_an_opponent_is_not_said_to_boycott(
    place: str, day: str, party: str, away: int, against: int
) -> None:
    report = fm.what_if(fm.assume(fm.load(place).on(day), f"{party} boycotts the vote"))
    rows = {row.label: row.seats for row in report.find(Comparison)[0].after.rows}
    assert (rows["Boycott"], rows["Against, may stay away"]) == (away, against)
    assert f"{away} boycotting" in " ".join(sentence.text for sentence in report.lead)
