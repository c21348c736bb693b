"""The weekly averages, and the ranges around them."""

from datetime import date, timedelta
from pathlib import Path

import numpy as np
import pytest

import formateur as fm
from formateur.forecasting.poll_trend import earlier_averages, single_polls, vote_quantiles
from formateur.forecasting.simulation import concentration, expected_shares
from formateur.record.model.polls import Poll, PollAverage
from formateur.storage.poll_files import add_user_polls, shipped_polls

DAY = date(2025, 2, 20)


@pytest.mark.parametrize("days_ahead", [0, 30, 180])
@pytest.mark.parametrize("level", [0.1, 0.9])
def test_the_quantiles_are_those_of_the_error_model(days_ahead: int, level: float) -> None:
    average = PollAverage(DAY, {"a": 52, "b": 25, "c": 10, "d": 5, "e": 1}, 3, DAY, 7)
    parameters = expected_shares(average) * concentration(average, days_ahead)
    draws = np.random.default_rng(0).dirichlet(parameters, 200_000)[:, :-1]
    expected = np.quantile(draws, level, axis=0)
    assert vote_quantiles(average, days_ahead, level) == pytest.approx(expected, abs=0.001)


@pytest.mark.parametrize("day", ["2025-02-20", "2025-02-22", "2025-09-01"])
@pytest.mark.costly
def test_the_trend_ends_on_the_table_of_votes(day: str) -> None:
    situation = fm.load("Germany").on(day)
    report = fm.forecast(situation)
    days = [row["date"] for row in report.trend.rows]
    assert days == sorted(days)
    assert days[0] > str(situation.state.election_day)
    assert max(row["newest_poll"] for row in report.trend.rows) <= days[-1] == day
    last = [row for row in report.trend.rows if row["date"] == day]
    for week, votes in zip(last, report.votes.rows, strict=True):
        assert (week["id"], week["average"]) == (votes["id"], votes["average"])
        assert week["low"] == pytest.approx(votes["votes_low"], abs=0.5)
        assert week["high"] == pytest.approx(votes["votes_high"], abs=0.5)


def test_a_typed_poll_has_no_trend() -> None:
    report = fm.forecast(fm.load("Germany").on(DAY), "CDU/CSU 40%, AfD 20%, SPD 20%, Greens 12%")
    with pytest.raises(fm.FormateurError, match="no table of trend"):
        _ = report.trend


def test_imported_polls_make_weeks(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    add_user_polls("ireland", [Poll(date(2025, 2, day), "Alpha", {"ff": day}) for day in (3, 19)])
    weeks = earlier_averages("ireland", DAY, None)
    assert [(week.day, week.shares) for week in weeks] == [(date(2025, 2, 8), {"ff": 3})]


def test_no_single_poll_is_shown_with_hindsight() -> None:
    newest = shipped_polls("germany")
    last_day = newest[-1].published
    assert single_polls("germany", last_day, None)[-1] == newest[-1]
    assert single_polls("germany", last_day - timedelta(1), None) == []
    assert single_polls("germany", last_day, since=last_day) == []
