"""What a deal ends, and what it leaves: by rule, and on the library without its own endings."""

from dataclasses import replace
from typing import Any

import pytest

import formateur as fm
from formateur.record.model.commitments import commitment
from formateur.record.model.dispute_terms import DisputeTerms
from formateur.record.replay.lapses import Coalition
from helpers.samples import sampled

SAME = "unchanged"


def grand_coalition() -> Coalition:
    return Coalition(
        fm.load("Germany").on("2025-04-01"), ("cdu", "csu", "spd"), ("gruene",), "merz"
    )


@pytest.mark.parametrize(
    ("by", "terms", "rest"),
    [
        ("spd", {"never_with": ["cdu", "afd"]}, {"never_with": ["afd"]}),
        ("spd", {"never_with": ["gruene"]}, SAME),
        ("spd", {"never_with": ["cdu"], "unless": {"cabinet": ["csu"]}}, SAME),
        ("spd", {"never_with": ["cdu"], "unless": {"cabinet": ["linke"]}}, None),
        ("gruene", {"never_with": ["cdu"]}, {"cabinet_only": True}),
        ("gruene", {"never_with": ["cdu"], "cabinet_only": True}, SAME),
        ("csu", {"not_relying_on": ["gruene", "afd"]}, {"not_relying_on": ["afd"]}),
        ("spd", {"only_with": ["linke", "cdu"]}, {"only_with": ["cdu"]}),
        ("spd", {"opposition": "free"}, None),
        ("gruene", {"opposition": "against"}, {"opposition": "free"}),
        ("spd", {"refuses": {"of": ["cdu", "afd"]}}, {"refuses": {"of": ["afd"]}}),
        ("spd", {"refuses": {"candidate": "merz", "office": "speaker"}}, SAME),
        ("spd", {"backs": {"candidate": "scholz"}}, None),
        ("spd", {"backs": {"of": "spd"}}, None),
        ("csu", {"backs": {"of": "cdu"}}, SAME),
        ("spd", {"demands": {"office": "chancellor", "in": ["spd"]}}, None),
    ],
)
def test_a_deal_ends_only_the_part_that_it_breaks(by: str, terms: dict, rest: Any) -> None:
    data = {"id": "pledge", "by": by, **terms}
    expected = rest and commitment(data if rest is SAME else data | rest)
    assert grand_coalition().remainder_of(commitment(data)) == expected


@pytest.mark.parametrize(
    ("terms", "ends"),
    [
        ({}, True),
        ({"between": ["cdu", "spd"]}, False),
        ({"between": ["afd"]}, False),
        ({"over": "result"}, False),
        ({"office": "speaker"}, False),
    ],
)
def test_only_a_majority_without_one_side_ends_a_dispute(terms: dict, *, ends: bool) -> None:
    dispute = DisputeTerms(**{"between": ["cdu", "afd"], "over": "policy", "about": "tax"} | terms)
    assert grand_coalition().ends_dispute(dispute) == ends
    assert not replace(grand_coalition(), cabinet=("cdu",)).ends_dispute(dispute)


@pytest.mark.parametrize(
    "name", sampled(fm.library_formations(), quick=["austria-2024", "germany-2017", "israel-2020"])
)
def test_the_verdict_on_a_deal_needs_no_lifts(name: str, request: pytest.FixtureRequest) -> None:
    if name == "bosnia-2014":
        request.applymarker(pytest.mark.xfail(reason="a pact with the SNSD, which did not sign"))
    formation = fm.load(name).formation(name)
    entries = tuple(entry for entry in formation.entries if entry.event.kind != "lifts")
    bare = replace(formation, entries=entries)
    for day in {entry.day for entry in entries if entry.event.kind == "agreement"}:
        assert fm.brief(bare.on(day)).answer.verdict == fm.brief(formation.on(day)).answer.verdict


@pytest.mark.parametrize(
    ("place", "day", "reasons"),
    [
        ("Belgium", "2011-02-17", ["from the federal state to the regions"]),
        ("Iraq", "2022-05-01", ["each claim the presidency", "a majority government"]),
        ("Israel", "2019-12-01", ["lead a unity government first"]),
    ],
)
def test_a_deadlock_keeps_its_reason_after_its_talks(place: str, day: str, reasons: list) -> None:
    lead = fm.why(fm.load(place).on(day)).lead
    assert all(any(reason in sentence.text for sentence in lead) for reason in reasons)
    assert "deadlock-dispute-dated" in [sentence.key for sentence in lead[1:]]


def test_the_disputes_of_the_first_report_stay_in_the_present() -> None:
    keys = [sentence.key for sentence in fm.why(fm.load("Iraq").on("2022-02-06")).lead]
    assert keys == [
        "vote-quorum-blocked",
        "why-boycott-reason",
        "vote-hurdle-told",
        "deadlock-dispute",
        "deadlock-dispute",
        "talks-caretaker",
    ]


def test_an_inferred_ending_is_no_news() -> None:
    assert "withdrew its pledge" not in fm.brief(fm.load("Iraq").on("2022-01-27")).render("md")


@pytest.mark.parametrize(
    ("place", "day"),
    [
        ("Sweden", "2021-06-21"),
        ("France", "2024-12-04"),
        ("France", "2025-09-08"),
        ("Bulgaria", "2022-06-22"),
        ("Nepal", "2024-07-12"),
        ("Germany", "2024-12-16"),
        ("Romania", "2026-05-05"),
    ],
)
def test_a_lost_ballot_is_a_lost_vote(place: str, day: str) -> None:
    assert fm.brief(fm.load(place).on(day)).answer.fate == "lost vote"


def test_a_removal_on_the_day_of_a_lost_vote_is_the_graver_fate() -> None:
    brief = fm.brief(fm.load("Pakistan").on("2022-04-10"))
    assert brief.answer.fate == "removed"
    assert "brought down Imran Khan's government" in brief.headline


def test_a_lost_vote_leaves_the_powers_that_the_law_leaves() -> None:
    assert not fm.load("Germany").on("2024-12-16").government.acting
