"""The tables say what the briefs do: on every cabinet's first day, and every polity's last."""

from datetime import date

import pytest

import formateur as fm
from formateur.report.document.sections import Row, SeatCount
from formateur.report.world.polity_tables import polity_tables
from formateur.report.world.query import Query, select
from formateur.storage.polities import library_polity
from samples import POLITIES

LATER = date(2999, 1, 1)


def row_on(table: str, polity_id: str, day: str | None) -> Row:
    rows = select(Query.parse(table, places=[polity_id], day=day), LATER).rows
    assert len(rows) <= 1
    return rows[0] if rows else {}


def assert_agrees(situation: fm.Situation, rows: list[Row]) -> None:
    report = fm.brief(situation, routes=False)
    answer, where = report.answer, str(situation)
    assert answer
    head = answer.head and situation.name(answer.head)
    assert row_on("leaders", report.place or "", str(situation.day)).get("leader") == head, where
    bars = [
        count
        for count in report.find(SeatCount)
        if count.topic == "government" and count.chamber != "upper"
    ]
    for row in filter(None, rows):
        assert row.get("head", row["leader"]) == head, where
        assert sorted(row["parties"] or ()) == sorted(map(situation.name, answer.cabinet)), where
        if answer.cabinet_type and row["party_count"]:
            assert {*answer.cabinet_type.split()} <= {*row["type"]}, where
        if bars and row.get("state") != "uncounted":
            seats = sum(
                side.seats for side in bars[0].rows if side.key in ("government", "support")
            )
            assert (row["seats"], row["members"]) == (seats, bars[0].members), where


@pytest.mark.parametrize("polity_id", POLITIES)
@pytest.mark.costly
def test_head_cabinet_and_seats_are_those_of_the_brief(polity_id: str) -> None:
    polity = library_polity(polity_id)
    for cabinet in polity_tables(polity_id).rows("cabinets", LATER):
        rows = [row_on("cabinets", polity_id, cabinet.first_day)]
        assert rows[0]["formation"] == cabinet.cells["formation"]
        if not cabinet.cells["in_office"]:
            rows.append(cabinet.cells)
        assert_agrees(polity.on(cabinet.first_day), rows)
    latest = [row_on("countries", polity_id, None), row_on("cabinets", polity_id, str(polity.ends))]
    assert_agrees(polity.on(polity.ends), latest)


@pytest.mark.parametrize("polity_id", ["belgium", "ireland", "japan", "portugal"])
def test_the_risk_is_the_band_of_the_forecast(polity_id: str) -> None:
    day = "2025-08-01"
    (band,) = fm.forecast(library_polity(polity_id).on(day)).table("survival").rows
    assert (
        row_on("countries", polity_id, day)["risk"]
        == {0: "high", 0.6: "medium", 0.8: "low"}[band["low"]]
    )
