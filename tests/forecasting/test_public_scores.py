"""An outsider can check a forecast with public names alone."""

import pytest

import formateur as fm
from sweep.invariants.forecasts import assert_adds_up


@pytest.mark.parametrize("rank", range(10))
def test_a_published_brier_score_can_be_recomputed(rank: int) -> None:
    published = fm.track_record_report().table("misses").rows[rank]
    forecast = fm.forecast(published["polity"], date=published["day"], with_context=False)
    assert_adds_up(forecast)
    polity = fm.load(published["polity"])
    cabinets = fm.compare(
        polity.id,
        table="cabinets",
        where=[f"election={published['day']}", "first_after_election=yes"],
    )
    formed = polity.on(cabinets.table("cabinets").rows[0]["started"])
    governing = set(formed.cabinet.parties)
    errors = {row["id"]: float(row["id"] in governing) for row in forecast.draws.rows}
    for row in forecast.parties.rows:
        errors[row["id"]] = (row["in_cabinet"] - bool(governing & {*row["parties"]})) ** 2
    assert sum(errors.values()) / len(errors) == pytest.approx(published["brier"], abs=0.0006)


@pytest.mark.costly
def test_the_draws_give_the_chances_of_seats_and_majorities() -> None:
    forecast = fm.forecast("Germany", date="2025-02-22")
    draws = forecast.draws.to_frame().pivot(index="draw", columns="id", values="seats")
    assert forecast.votes.rows
    assert forecast.majorities.rows
    for row in forecast.votes.rows:
        assert (draws[row["id"]] > 0).mean() == row["wins_seats"]
    for row in forecast.majorities.rows:
        assert (draws[row["parties"]].sum(axis=1) >= row["required"]).mean() == row["majority"]


def test_the_distribution_of_a_scenario_is_marked() -> None:
    forecast = fm.forecast("Germany", date="2025-02-24", assume="5 seats go from SPD to Left")
    assert forecast.all_cabinets.rows[0]["what_if"] == forecast.draws.rows[0]["what_if"] != []
