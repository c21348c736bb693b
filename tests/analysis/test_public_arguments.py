"""Arguments of `timeline` and `ballot_at`, in the forms in which a user gives them."""

from datetime import date

import pytest

import formateur as fm
from formateur.analysis.power.players import PlayerLevel


@pytest.mark.parametrize("level", PlayerLevel)
def test_the_level_of_players_may_be_text(level: PlayerLevel) -> None:
    eve = fm.load("iraq-2021").on("2022-02-06")
    assert fm.ballot_at(eve, level=level.value).players == fm.ballot_at(eve, level=level).players


def test_an_unknown_level_of_players_is_refused() -> None:
    with pytest.raises(fm.UnknownNameError, match="did you mean 'blocs'"):
        fm.ballot_at(fm.load("iraq-2021").on("2022-02-06"), level="bloc")


def test_the_days_of_a_timeline_may_be_text() -> None:
    points = fm.timeline(fm.load("germany-2025"), since="2025-05-05", until="2025-05-06")
    assert [point.day for point in points] == [date(2025, 5, 5), date(2025, 5, 6)]


def test_the_timeline_of_a_whole_polity_is_refused_with_a_remedy() -> None:
    with pytest.raises(fm.FormateurError, match="formation_on"):
        fm.timeline(fm.load("Germany"))
