"""Two codings of one formation: what both coders entered, and which verdicts change."""

from datetime import date

import pytest
from two_codings import (
    FOLDER,
    KindAgreement,
    agreement_by_kind,
    differing_verdicts,
    unmatched_commitments,
)

import formateur as fm
import small
from formateur.report.listings.replay import replay
from formateur.storage.file_checks import check_file

CONSTITUTION = small.small_constitution("""
    offices: {prime_minister: {name: Prime Minister, until_filled: caretaker}}
    starts: {election: proposal}
    steps:
      proposal: {act: proposes, by: King, whom: anyone, then: vote, cite: a}
      vote: {fills: prime_minister, votes_on: nominee, ballots: [{id: only, needs: {in_favour: more than 1/2 of members}}], passed: done, failed: proposal, without_limit: x, cite: b}
    ends: {done: {end: government}}
    """)
PEOPLE = {"ann": {"name": "Ann Ash", "party": "reds"}}
PROPOSED = "- {date: 2020-01-02, act: {step: proposal, whom: ann}}\n"
REFUSED = "- {date: 2020-01-03, commits: {id: blues-no, by: blues, refuses: {candidate: ann}, depth: vote, firmness: pledge}}\n"
VOTED = "- {date: 2020-01-09, ballot: {step: vote, candidate: ann, in_favour: 6, against: 4, outcome: passed}}\n"


def make_coding(events: str, **head: object) -> fm.Formation:
    return small.small_formation(CONSTITUTION, events, people=PEOPLE, **head)


def kind(name: str, first: fm.Formation, second: fm.Formation) -> KindAgreement:
    return next(item for item in agreement_by_kind(first, second) if item.kind == name)


def test_a_coding_agrees_with_itself() -> None:
    formation = make_coding(PROPOSED + REFUSED + VOTED)
    assert {item.agreement for item in agreement_by_kind(formation, formation)} == {"100 %"}
    assert [
        *differing_verdicts(formation, formation),
        *unmatched_commitments(formation, formation),
    ] == []


def test_a_commitment_of_one_coder_only_is_listed() -> None:
    first, second = make_coding(PROPOSED + REFUSED), make_coding(PROPOSED)
    assert [(item["coder"], item["date"]) for item in unmatched_commitments(first, second)] == [
        ("first", date(2020, 1, 3))
    ]
    assert kind("commits", first, second).agreement == "0 %"


@pytest.mark.parametrize(("day", "both"), [("2020-01-08", 1), ("2020-03-08", 0)])
def test_the_same_statement_may_be_dated_some_days_apart(day: str, both: int) -> None:
    later = REFUSED.replace("2020-01-03", day)
    assert (
        kind("commits", make_coding(PROPOSED + REFUSED), make_coding(PROPOSED + later)).both == both
    )


def test_a_person_is_one_person_under_two_ids() -> None:
    other = (PROPOSED + REFUSED + VOTED).replace("ann", "ash")
    second = small.small_formation(CONSTITUTION, other, people={"ash": PEOPLE["ann"]})
    assert {
        item.agreement
        for item in agreement_by_kind(make_coding(PROPOSED + REFUSED + VOTED), second)
    } == {"100 %"}


@pytest.mark.parametrize("path", sorted(FOLDER.glob("*.yaml")), ids=lambda path: path.stem)
def test_a_second_coding_is_sound_and_agrees_with_the_record(path) -> None:
    assert [str(item) for item in check_file(path)] == []
    assert replay(fm.load(path)).faults == []
