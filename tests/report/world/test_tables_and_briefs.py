"""The tables say what the forecast does. The sweep compares them with the briefs."""

import pytest

import formateur as fm
from formateur.storage.polities import library_polity
from sweep.invariants.counts import row_on


@pytest.mark.parametrize("polity_id", ["belgium", "ireland", "japan", "portugal"])
def test_the_risk_is_the_band_of_the_forecast(polity_id: str) -> None:
    day = "2025-08-01"
    (band,) = fm.forecast(library_polity(polity_id).on(day)).table("survival").rows
    assert (
        row_on("countries", polity_id, day)["risk"]
        == {0: "high", 0.6: "medium", 0.8: "low"}[band["low"]]
    )
