"""What a party is assumed to do takes the place of what it had signed or pledged."""

import pytest

import formateur as fm
from formateur.analysis.whip import WhipCount


@pytest.mark.parametrize("deed", ["abstain", "abstain on censure"])
def test_who_abstains_leaves_a_joint_pledge_to_censure(deed: str) -> None:
    day = fm.load("France").on("2024-12-02")
    scenario = fm.assume(day, "New Popular Front and RN vote for censure", f"the Socialists {deed}")
    tally = WhipCount.of(fm.analyze(scenario.after, "censure")).tally
    assert (tally.against, tally.abstaining) == (266, 66)


@pytest.mark.parametrize(
    ("sentence", "seats"),
    [("Ra'am withdraws support from the government", 57), ("Meretz leaves the cabinet", 55)],
)
def test_who_leaves_a_presented_cabinet_is_no_partner_in_its_deal(
    sentence: str, seats: int
) -> None:
    answer = fm.brief(fm.assume(fm.load("Israel").on("2021-06-03"), sentence).after).answer
    assert (answer.pledged, answer.with_partners) == (seats, seats)
