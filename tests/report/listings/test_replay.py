"""Every formation of the library agrees with its record."""

from functools import cache

import pytest

import formateur as fm
from formateur.report.listings.replay import Replay, library_report, replay
from formateur.storage.files import load_period


@cache
def library_replays() -> tuple[Replay, ...]:
    return tuple(map(replay, map(load_period, fm.library_formations())))


@pytest.mark.costly
def test_the_record_agrees_with_the_rules() -> None:
    assert [(run.summary["formation"], run.faults) for run in library_replays() if run.faults] == []


@pytest.mark.costly
def test_an_undetermined_ballot_says_what_is_missing() -> None:
    undetermined = [
        row for run in library_replays() for row in run.rows if row["computed"] == "undetermined"
    ]
    assert undetermined
    reasons = ("not recorded", "does not say", "recorded as void")
    assert [
        row["arithmetic"]
        for row in undetermined
        if not any(reason in row["arithmetic"] for reason in reasons)
    ] == []


def test_a_ballot_is_determined_or_not_and_counted_once() -> None:
    report = library_report(library_replays())
    (totals,), ballots = report.table("totals").rows, report.table("ballots").rows
    assert totals["ballots"] == len(ballots) == totals["determined"] + totals["undetermined"]
