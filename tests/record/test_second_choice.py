"""A second choice counts from the second ballot on, in a chamber of four reds and twice three."""

from typing import Any

import pytest

import formateur as fm
from formateur.analysis.queries import next_election
from formateur.record.situation import Situation
from helpers.small import formation_from_events, small_constitution

TWO_BALLOTS = small_constitution(
    """
    offices: {premier: {name: Premier}}
    starts: {election: vote}
    steps:
      vote:
        fills: premier
        votes_on: candidates
        ballots:
          - {id: one, needs: {in_favour: more than 1/2 of members}}
          - {id: two, needs: {in_favour: more than 1/2 of members}}
        passed: in_office
    ends: {in_office: {end: government}}
    """
)
PARTIES = {
    "reds": {"name": "Reds", "seats": "4"},
    "blues": {"name": "Blues", "seats": "3"},
    "greens": {"name": "Greens", "seats": "3"},
}
PEOPLE = {"ann": {"name": "Ann", "party": "reds"}, "bob": {"name": "Bob", "party": "blues"}}


def eve_of_vote(*commitments: dict[str, Any]) -> Situation:
    """The eve of a vote between Ann and Bob, after some commitments of the blues."""
    events: list[dict[str, Any]] = [
        *({"nominates": {"candidate": who, "step": "vote"}} for who in PEOPLE),
        *(
            {"commits": {"id": f"c{index}", "by": "blues", **data}}
            for index, data in enumerate(commitments)
        ),
        {"calls": {"step": "vote", "sitting": "2020-01-09"}},
    ]
    dated = [{"date": "2020-01-03", **data} for data in events]
    return formation_from_events(TWO_BALLOTS, dated, parties=PARTIES, people=PEOPLE).on(
        "2020-01-08"
    )


def min_votes(situation: Situation) -> list[dict[Any, int]]:
    """The votes that each candidate is sure of, ballot by ballot."""
    election = next_election(situation)
    assert election is not None
    votes = []
    for ballot in election.ballots:
        votes.append({prospect.candidate: prospect.min_votes for prospect in ballot})
    return votes


@pytest.mark.parametrize("whom", [{"candidate": "ann"}, {"of": "reds"}], ids=str)
@pytest.mark.parametrize("before", [[], [{"backs": {"candidate": "bob"}}]], ids=str)
def test_a_second_choice_replaces_the_first_at_the_second_ballot(
    whom: dict[str, str], before: list[Any]
) -> None:
    assert min_votes(eve_of_vote(*before)) == [{"ann": 4, "bob": 3}, {"ann": 4, "bob": 3}]
    after = eve_of_vote(*before, {"second_choice": whom})
    assert min_votes(after) == [{"ann": 4, "bob": 3}, {"ann": 7, "bob": 0}]


@pytest.mark.parametrize(
    "sentence", ["vote for Ann from the second ballot on", "back Ann as their second choice"]
)
def test_a_second_choice_can_be_assumed_in_a_scenario(sentence: str) -> None:
    after = fm.assume(eve_of_vote(), f"The Greens will {sentence}").after
    assert min_votes(after) == [{"ann": 4, "bob": 3}, {"ann": 7, "bob": 3}]


def test_the_second_ballot_may_be_another_step() -> None:
    situation = fm.load("germany-2025").on("2025-05-05")
    sentence = "The Greens will vote for Merz from the second ballot on"
    situation = fm.assume(situation, sentence).after
    assert min_votes(situation) == [{"merz": 328}]
    failed = fm.assume(situation, "Germany's parliament failed to elect Merz chancellor").after
    assert min_votes(failed) == [{"merz": 328 + 85}]


def test_a_second_choice_ends_an_abstention_in_the_run_off() -> None:
    situation = fm.load("japan-2024").on("2024-11-10")
    after = fm.assume(situation, "The DPFP will vote for Noda from the second ballot on").after
    most = {prospect.candidate: prospect.max_votes for prospect in next_election(after).ballots[-1]}
    assert most["noda"] == 178 + 28
