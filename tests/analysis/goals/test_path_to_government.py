"""Which votes, motions and offices stand between a situation and a government, and who may lead it."""

from typing import Any

import pytest

import formateur as fm
from formateur.analysis.goals.candidates import UnnamedCandidate
from formateur.analysis.goals.pending_votes import steps_ahead
from formateur.analysis.results import Analysis, Verdict
from formateur.constitution.constitution import Constitution
from formateur.record.situation import Situation
from helpers.small import situation_on, small_constitution

PEOPLE = {
    "people": {"ann": {"name": "Ann", "party": "reds"}, "bob": {"name": "Bob", "party": "blues"}}
}
MOTION = "{kind: censure, open: while a government is in office, needs: {in_favour: more than 1/2 of cast}, passed: fallen}"
NO_INVESTITURE = small_constitution(
    f"""
    offices: {{king: {{name: King}}, premier: {{name: Premier}}}}
    starts: {{election: mandate, vacancy of premier: mandate}}
    steps:
      mandate: {{act: charges, by: King, mandates: [{{whom: anyone, times: without limit}}], then: oath}}
      oath: {{act: appoints, by: King, whom: anyone, then: in_office}}
    motions: {{no_confidence: {MOTION}}}
    ends:
      in_office: {{end: government, survives: [no_confidence]}}
      fallen: {{end: vacancy, next: mandate}}
    """
)
INVESTITURE = small_constitution(
    f"""
    offices: {{premier: {{name: Premier}}}}
    starts: {{election: vote}}
    steps:
      vote: {{fills: premier, votes_on: nominee, ballots: [{{id: v, needs: {{in_favour: more than 1/2 of cast}}}}], passed: in_office}}
    motions: {{no_confidence: {MOTION}}}
    ends:
      in_office: {{end: government, survives: [no_confidence]}}
      fallen: {{end: vacancy, next: vote}}
    """
)


def analyze(situation: Situation, goal: str = "government") -> Analysis:
    analysis = fm.analyze(situation, goal)
    assert analysis is not None
    return analysis


def steps(situation: Situation, goal: str = "government") -> list[str]:
    return [vote.step for vote in analyze(situation, goal).question.votes]


def amend(constitution: Constitution, **parts: Any) -> Constitution:
    """The same constitution with some parts written otherwise."""
    raw = {**constitution.raw, **parts}
    return Constitution(raw, type(constitution.base).model_validate(raw))


def seats(**seats: int) -> dict[str, Any]:
    return {
        party: {"name": party.capitalize(), "seats": str(number)} for party, number in seats.items()
    }


def test_where_no_vote_makes_a_government_it_is_tested_on_the_motion_it_must_survive() -> None:
    assert steps(situation_on("2020-01-05", NO_INVESTITURE)) == ["motions.no_confidence"]


def test_where_a_vote_makes_a_government_the_motion_adds_nothing() -> None:
    assert steps(situation_on("2020-01-05", INVESTITURE)) == ["vote"]


@pytest.mark.parametrize(
    ("blues", "verdict"), [(4, Verdict.WILL), (5, Verdict.WILL), (6, Verdict.CANNOT)]
)
def test_a_government_survives_unless_its_opponents_outvote_it(
    blues: int, verdict: Verdict
) -> None:
    events = """
    - {date: 2020-01-02, act: {step: mandate, whom: ann}}
    - {date: 2020-01-02, commits: {id: against, by: blues, opposition: against}}
    """
    analysis = analyze(
        situation_on(
            "2020-01-05",
            NO_INVESTITURE,
            events,
            parties=seats(reds=10 - blues, blues=blues),
            **PEOPLE,
        )
    )
    assert analysis.verdict is verdict


def test_to_abstain_at_the_motion_may_be_enough() -> None:
    events = """
    - {date: 2020-01-02, act: {step: mandate, whom: ann}}
    - {date: 2020-01-02, commits: {id: neither, by: blues, abstains: {candidate: ann}}}
    """
    analysis = analyze(
        situation_on("2020-01-05", NO_INVESTITURE, events, parties=seats(reds=4, blues=6), **PEOPLE)
    )
    assert analysis.verdict is Verdict.WILL


def test_a_government_does_not_rely_on_a_motion_missing_its_quorum() -> None:
    motion = {**NO_INVESTITURE.raw["motions"]["no_confidence"], "quorum": {"present": "at least 8"}}
    quorate = amend(NO_INVESTITURE, motions={"no_confidence": motion})
    plain, other = (
        analyze(situation_on("2020-01-05", constitution)).question.winning_conditions()
        for constitution in (NO_INVESTITURE, quorate)
    )
    assert repr(plain) == repr(other)


# --- the office that leads the cabinet -----------------------------------------------------------------------------

# the head first, then their ministers: Ireland, art. 13.1; Bulgaria, art. 99
HEAD_THEN_MINISTERS = """
    offices: {speaker: {name: Speaker}, premier: {name: Premier}}
    starts: {election: speaker, vacancy of premier: head}
    steps:
      speaker: {fills: speaker, votes_on: candidates, ballots: [{id: v, needs: most votes}], passed: head}
      head: {fills: premier, votes_on: VOTES_ON, ballots: [{id: v, needs: {in_favour: more than 1/2 of members}}], passed: ministers}
      ministers: {votes_on: government, ballots: [{id: v, needs: {in_favour: more than 1/2 of members}}], passed: in_office}
    ends: {in_office: {end: government}}
"""


def test_the_leading_office_is_the_one_whose_vacancy_begins_a_formation() -> None:
    assert NO_INVESTITURE.base.leading_office == "premier"


@pytest.mark.parametrize("votes_on", ["nominee", "candidates", "each candidate"])
def test_the_leading_office_is_the_last_filled_before_the_vote_on_ministers(
    votes_on: str,
) -> None:
    assert (
        small_constitution(HEAD_THEN_MINISTERS.replace("VOTES_ON", votes_on)).base.leading_office
        == "premier"
    )


def test_a_president_who_charges_somebody_does_not_lead_the_cabinet() -> None:
    constitution = small_constitution(
        """
        offices: {president: {name: President}, premier: {name: Premier}}
        starts: {election: president}
        steps:
          president: {fills: president, votes_on: candidates, ballots: [{id: v, needs: most votes}], passed: charge}
          charge: {act: charges, by: president, whom: anyone, then: vote}
          vote: {votes_on: government, ballots: [{id: v, needs: {in_favour: more than 1/2 of members}}], passed: in_office}
        ends: {in_office: {end: government}}
        """
    )
    assert constitution.base.leading_office == "premier"


SPEAKER_ELECTED = "- {date: 2020-01-02, ballot: {step: speaker, votes: {bob: 6, ann: 4}, outcome: passed, elected: bob}}\n"


def test_the_party_of_the_head_is_in_the_cabinet_where_ministers_are_voted_on_afterwards() -> None:
    events = (
        f"{SPEAKER_ELECTED}- {{date: 2020-01-02, nominates: {{candidate: bob, step: head}}}}\n"
        "- {date: 2020-01-02, commits: {id: out, by: blues, opposition: free}}"
    )
    analysis = analyze(
        situation_on(
            "2020-01-05",
            small_constitution(HEAD_THEN_MINISTERS.replace("VOTES_ON", "each candidate")),
            events,
            **PEOPLE,
        )
    )
    assert analysis.correction_sets == ({"out"},)


# --- who may lead it -----------------------------------------------------------------------------------------------


def leaders(situation: Situation) -> tuple[Any, ...]:
    return analyze(situation).question.candidates["premier"]


def test_whoever_has_been_charged_is_a_candidate() -> None:
    events = "- {date: 2020-01-02, act: {step: mandate, whom: bob}}"
    assert leaders(situation_on("2020-01-05", NO_INVESTITURE, events, **PEOPLE)) == ("bob",)


def test_an_informateur_is_no_candidate() -> None:
    first = {"act": "explores", "by": "King", "whom": "anyone", "then": "mandate"}
    constitution = amend(
        NO_INVESTITURE,
        starts={**NO_INVESTITURE.raw["starts"], "election": "explorer"},
        steps={"explorer": first, **NO_INVESTITURE.raw["steps"]},
    )
    events = "- {date: 2020-01-02, act: {step: explorer, whom: bob}}"
    assert "bob" not in leaders(situation_on("2020-01-05", constitution, events, **PEOPLE))


def test_whoever_is_put_forward_for_no_step_in_particular_stands_wherever_one_is_voted_on() -> None:
    now = situation_on(
        "2020-01-05", INVESTITURE, "- {date: 2020-01-02, nominates: {candidate: bob}}", **PEOPLE
    )
    assert (leaders(now), now.candidates_at("vote")) == (("bob",), ("bob",))


def test_once_the_head_is_elected_only_they_may_lead() -> None:
    events = (
        f"{SPEAKER_ELECTED}- {{date: 2020-01-03, ballot: {{step: head, candidate: ann, in_favour: 6, against: 4, outcome: passed}}}}\n"
        "- {date: 2020-01-03, commits: {id: only, by: blues, backs: {office: premier, candidate: bob}}}"
    )
    assert leaders(
        situation_on(
            "2020-01-05",
            small_constitution(HEAD_THEN_MINISTERS.replace("VOTES_ON", "nominee")),
            events,
            **PEOPLE,
        )
    ) == ("ann",)


def test_if_nobody_is_named_it_is_somebody_of_any_party() -> None:
    assert leaders(situation_on("2020-01-05", NO_INVESTITURE)) == (
        UnnamedCandidate("reds"),
        UnnamedCandidate("blues"),
    )


# --- offices ---------------------------------------------------------------------------------------------------------

TWO_STEPS = small_constitution(
    """
    offices: {president: {name: President}, premier: {name: Premier}}
    starts: {election: premier, term of president: old_house}
    steps:
      premier: {fills: premier, votes_on: nominee, ballots: [{id: v, needs: {in_favour: more than 1/2 of members}}], passed: in_office}
      old_house: {fills: president, votes_on: candidates, ballots: [{id: v, needs: {in_favour: at least 2/3 of members}}], passed: filled, failed: dissolved}
      new_house: {fills: president, votes_on: candidates, ballots: [{id: v, needs: {in_favour: more than 1/2 of members}}], passed: filled}
    ends:
      in_office: {end: government}
      filled: {end: office filled}
      dissolved: {end: dissolution, next_chamber: [premier, new_house]}
    """
)
SIGNED = small_constitution(
    """
    offices: {president: {name: President}, premier: {name: Premier}}
    starts: {election: decree, term of president: president}
    steps:
      decree: {act: signs the decree, by: president, whom: anyone, then: vote}
      vote: {votes_on: government, ballots: [{id: v, needs: {in_favour: more than 1/2 of members}}], passed: in_office}
      president: {fills: president, votes_on: candidates, ballots: [{id: v, needs: {in_favour: at least 2/3 of members}}], passed: filled}
    ends: {in_office: {end: government}, filled: {end: office filled}}
    """
)


@pytest.mark.parametrize(
    ("day", "step"), [("2020-01-02", "old_house"), ("2020-02-05", "new_house")]
)
def test_an_office_that_two_steps_fill_is_filled_at_the_one_pending(day: str, step: str) -> None:
    events = (
        "- {date: 2020-01-02, office: {president: expires}}\n"
        "- {date: 2020-01-03, ballot: {step: old_house, votes: {bob: 4}, outcome: failed}}\n"
        "- {date: 2020-02-03, election: {seats: {reds: 6, blues: 4}}}"
    )
    assert steps(situation_on(day, TWO_STEPS, events, **PEOPLE), "president") == [step]


def test_an_office_whose_holder_must_act_is_filled_first_where_it_is_vacant() -> None:
    vacant = "- {date: 2020-01-02, office: {president: expires}}\n- {date: 2020-01-03, office: {president: vacant}}"
    assert steps(situation_on("2020-01-05", SIGNED, vacant, **PEOPLE)) == ["president", "vote"]
    assert steps(situation_on("2020-01-05", SIGNED, holders={"president": "bob"}, **PEOPLE)) == [
        "vote"
    ]
    assert steps(situation_on("2020-01-05", SIGNED, **PEOPLE)) == ["vote"]  # nothing is known of it


# --- parties that sit apart ------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("needs", "shortfall"),
    [
        ("{in_favour: more than 1/2 of members}", 2),
        (
            "{all_of: [{group: north, in_favour: at least 3}, {group: south, in_favour: at least 1}]}",
            0,
        ),
        (
            "{all_of: [{group: north, in_favour: at least 3}, {group: south, in_favour: at least 2}]}",
            1,
        ),
    ],
)
def test_a_party_that_sits_in_two_groups_votes_alike_in_both(needs: str, shortfall: int) -> None:
    constitution = small_constitution(
        f"""
        chambers: {{house: {{name: House, members: 10, groups: {{north: 5, south: 5}}}}}}
        offices: {{premier: {{name: Premier}}}}
        starts: {{election: vote}}
        steps:
          vote: {{fills: premier, votes_on: nominee, ballots: [{{id: v, needs: {needs}}}], passed: in_office}}
        ends: {{in_office: {{end: government}}}}
        """
    )
    parties = {
        "reds": {"name": "Reds", "seats": {"north": "3", "south": "1"}},
        "blues": {"name": "Blues", "seats": {"north": "2", "south": "2"}},
        "greens": {"name": "Greens", "seats": {"south": "2"}},
    }
    analysis = analyze(
        situation_on(
            "2020-01-05",
            constitution,
            "- {date: 2020-01-02, nominates: {candidate: ann}}",
            parties=parties,
            **PEOPLE,
        )
    )
    assert analysis.shortfall == shortfall


# --- two chambers----------------------------------------------------------------------------------------------------

UPPER = small_constitution(
    """
    chambers:
      house: {name: House, members: 10, groups: {north: 5, south: 5}}
      presidency: {name: Presidency, members: 3}
    offices: {premier: {name: Premier}}
    starts: {election: nomination, vacancy of premier: nomination}
    steps:
      nomination: {votes_on: nominee, chamber: presidency, ballots: [{id: v, needs: {in_favour: at least 2}}], passed: vote}
      vote: {fills: premier, votes_on: nominee, quorum: {present: at least 6}, ballots: [{id: v, needs: {in_favour: more than 1/2 of cast}}], passed: in_office}
    ends: {in_office: {end: government}}
    """
)
THREE = {
    "parties": {
        "reds": {"name": "Reds", "seats": {"north": "5", "presidency": "1"}},
        "blues": {"name": "Blues", "seats": {"south": "3", "presidency": "1"}},
        "greens": {"name": "Greens", "seats": {"south": "2", "presidency": "1"}},
    }
}
NOMINATED = "- {date: 2020-01-02, nominates: {candidate: ann, step: nomination}}\n"


def test_a_refusal_of_somebody_for_an_office_counts_where_they_are_named_for_it() -> None:
    events = NOMINATED + "".join(
        f"- {{date: 2020-01-02, commits: {{id: {party}, by: {party}, refuses: {{office: premier, candidate: ann}}}}}}\n"
        for party in ("blues", "greens")
    )
    analysis = analyze(situation_on("2020-01-05", UPPER, events, **THREE, **PEOPLE))
    assert analysis.correction_sets == ({"blues"}, {"greens"})


def test_members_of_another_chamber_do_not_count_towards_a_quorum() -> None:
    events = f"{NOMINATED}- {{date: 2020-01-03, ballot: {{step: nomination, candidate: ann, in_favour: 3, against: 0, outcome: passed}}}}"
    analysis = analyze(situation_on("2020-01-05", UPPER, events, **THREE, **PEOPLE))
    # The reds have five in the house, and the sixth member who must come is not theirs.
    assert analysis.shortfall == 1


def test_a_vote_on_a_prime_minister_who_has_resigned_is_not_ahead() -> None:
    sweden = fm.load("Sweden")
    stays, has_resigned = sweden.on("2018-09-20"), sweden.on("2026-09-26")
    assert "support_vote" in steps_ahead(stays, stays.procedure)
    assert "support_vote" not in steps_ahead(has_resigned, has_resigned.procedure)
