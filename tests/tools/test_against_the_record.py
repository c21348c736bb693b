"""The verdict on the evening before a vote, compared with the result."""

from collections import Counter
from dataclasses import replace
from pathlib import Path

import pytest
from against_the_record import (
    PAGE,
    README,
    render_claims,
    render_page,
    render_trials,
    render_votes,
    vote_eves,
)
from betting_prices import compare_with_prices
from coverage_claims import COVERAGE_PAGE, with_coverage
from new_waits import read_rows
from scored_cases import Case, fixed_cases

import formateur as fm
from formateur.storage.files import load_period


def test_a_vote_that_failed_as_predicted_is_no_miss() -> None:
    evening = next(eve for eve in vote_eves(load_period("iraq-2021")) if eve.day == "2022-02-06")
    assert (evening.verdict, evening.won, evening.is_miss) == ("cannot", False, False)


def test_the_table_counts_every_evening() -> None:
    evenings = list(vote_eves(load_period("spain-2016")))
    rows = [line.split("|") for line in render_votes(evenings) if line.startswith("| ")][1:]
    assert evenings
    assert sum(int(row[2]) + int(row[3]) for row in rows) == len(evenings)


def test_a_miss_is_named() -> None:
    evenings = list(vote_eves(load_period("spain-2016")))
    miss = replace(evenings[0], day="2030-01-01", verdict="cannot", won=True)
    assert "The verdict was wrong in Spain (2030-01-01)." in render_votes([*evenings, miss])


def test_each_subject_has_one_figure_and_the_page_has_it() -> None:
    subjects = [row["subject"] for row in read_rows("trials.csv")]
    assert len(subjects) == len(set(subjects))
    tables = [render_trials("trial"), render_trials("benchmark")]
    assert sum(len(table[2:]) for table in tables) == len(subjects)
    for table in tables:
        assert "\n".join(table) in PAGE.read_text("utf-8"), "run make accuracy"


@pytest.mark.parametrize("path", [README, COVERAGE_PAGE])
def test_a_page_claims_only_the_coverage_that_the_record_has(path: Path) -> None:
    text = path.read_text("utf-8")
    assert "knows who has led" in text
    assert with_coverage(text) == text, "run make accuracy"


@pytest.mark.slow
def test_verdicts_score_no_worse_than_their_floors() -> None:
    eves = [eve for name in fm.library_formations() for eve in vote_eves(load_period(name))]
    cases = set(fixed_cases("verdict"))
    fixed = [eve for eve in eves if Case(eve.formation, eve.day, "sitting") in cases]
    outcomes = Counter((eve.verdict, eve.won) for eve in fixed)
    assert outcomes["cannot", False] >= 109
    assert {(eve.formation, eve.day) for eve in fixed if eve.verdict == "cannot" and eve.won} <= {
        ("bosnia-2018", "2019-11-18"),
        # Aoun needed 86 votes, and got them only when Amal and Hezbollah changed sides between
        # the ballots.
        ("lebanon-2022", "2025-01-08"),
    }
    assert render_page(eves) == PAGE.read_text("utf-8"), "run make accuracy"


@pytest.mark.slow
def test_the_readme_has_the_latest_figures() -> None:
    assert render_claims() in README.read_text("utf-8"), "run make accuracy"


@pytest.mark.slow
def test_the_track_record_quotes_the_present_scores_against_betting_prices() -> None:
    betting = compare_with_prices()
    sentences = fm.track_record_report().sentences
    (said,) = (item.text for item in sentences if item.key == "track-limit-markets")
    assert f"on {len(betting.answers)} questions" in said
    assert f"{betting.prices:.2f}, and Formateur {betting.model:.2f}" in said
