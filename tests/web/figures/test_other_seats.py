"""Members who never vote are not vacant seats, in any chart or counter."""

from collections import Counter
from typing import Any

import pytest
from typer.testing import CliRunner

import formateur as fm
from formateur.cli.commands import app
from formateur.record.situation import Situation
from formateur.web.views.polity_page import PolityPage

pytestmark = pytest.mark.past_record


def seats_by_label(sectors: list[dict[str, Any]]) -> Counter[str]:
    seats = Counter[str]()
    for sector in sectors:
        seats[sector["label"]] += sum(part["seats"] for part in sector["slices"])
    return seats


def non_voting(situation: Situation) -> int:
    silent = [key for key, party in situation.parties.items() if party.non_voting]
    return sum(map(situation.lower_seats_of, silent))


@pytest.mark.parametrize(
    ("place", "day", "silent", "vacant"),
    [
        ("Britain", "2025-01-01", 8, 0),
        ("Britain", "2019-11-06", 8, 1),
        ("Britain", "2010-05-07", 6, 0),
        ("Germany", "2025-11-01", 0, 0),
    ],
)
def test_every_chart_tells_them_from_vacancies(
    place: str, day: str, silent: int, vacant: int
) -> None:
    situation = fm.load(place).on(day)
    assert (non_voting(situation), situation.composition().vacant) == (silent, vacant)
    data = PolityPage(situation).builder_data
    assert data is not None
    models = [part for part in (*data["coalitions"], *data["shared"]) if "otherSeats" in part]
    charts = [data["chart"]["sectors"], *(model["otherSeats"] for model in models)]
    assert len(charts) > 2
    for seats in map(seats_by_label, charts):
        assert (seats["Do not vote"], seats["Vacant"], seats["Other seats"]) == (silent, vacant, 0)


def test_the_counter_and_the_key_name_them() -> None:
    page = PolityPage(fm.load("Britain").on("2025-01-01"))
    remarks = " ".join(page.votes[0].first.remarks)
    assert "Sinn Féin and the speaker (eight seats) do not vote." in remarks
    assert "Sinn Féin 7" in page.html()
    assert "Vacant" not in page.html()


def test_the_notes_on_power_do_not_call_them_vacant() -> None:
    arguments = ["coalitions", "Britain", "--date", "2025-01-01", "--power"]
    text = CliRunner().invoke(app, arguments, catch_exceptions=False).stdout
    assert "8 of 650 seats are held by members who do not vote" in " ".join(text.split())
    assert "vacant" not in text
