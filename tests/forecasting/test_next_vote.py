"""The chance of the next vote, and how a forecast opens with it."""

import pytest

import formateur as fm
from formateur.forecasting.next_vote import NextVote, chance_by_coins


def forecast(place: str, day: str) -> fm.Forecast:
    return fm.forecast(fm.load(place).on(day))


@pytest.mark.parametrize(
    ("place", "day", "words"),
    [
        ("Iraq", "2022-02-06", "is very unlikely to elect a president on 7 February"),
        ("Germany", "2018-03-13", "Angela Merkel is very likely to win"),
        ("France", "2024-12-03", "is very likely to topple"),
        ("Portugal", "2015-11-09", "is very likely to topple"),
        ("Portugal", "2025-06-17", "is very unlikely to topple"),
        ("Sweden", "2018-11-13", "Ulf Kristersson is very unlikely to win"),
        ("Spain", "2019-07-24", "It is open whether Pedro Sánchez"),
    ],
)
def test_a_forecast_opens_with_the_vote(place: str, day: str, words: str) -> None:
    report = forecast(place, day)
    assert words in report.headline
    assert len(report.lead) <= 3


def test_one_undeclared_member_that_decides_is_named_and_is_one_toss() -> None:
    vote = NextVote.of(fm.load("Sweden").on("2021-11-23"))
    assert (vote.band, vote.deciders) == ("open", ("kakabaveh",))
    assert chance_by_coins(vote.key.count) == pytest.approx(0.5, abs=0.02)


@pytest.mark.parametrize(("day", "is_near"), [("2023-09-19", False), ("2023-09-20", True)])
def test_only_a_vote_within_a_week_is_forecast(day: str, is_near: bool) -> None:
    assert bool(NextVote.of(fm.load("Spain").on(day))) == is_near


def test_who_is_pledged_to_win_leads_the_odds_but_is_not_sure() -> None:
    rows = forecast("Israel", "2021-06-12").parties.display_rows
    assert max((row["leads_bar"], row["leads"], row["id"]) for row in rows) == (
        0.95,
        "95%",
        "yamina",
    )


def test_who_must_lose_is_not_quoted_as_the_favourite() -> None:
    report = forecast("Spain", "2023-09-26")
    assert "%" not in " ".join(map(str, report.lead))
    assert "Who governs" not in str(report)


def test_a_polity_without_odds_gets_only_the_waits_that_had_ended() -> None:
    text = " ".join(map(str, forecast("Iraq", "2014-06-01").sentences))
    assert ("289 days (2010)" in text, "(2014)" in text) == (True, False)


def test_a_lost_first_ballot_is_not_told_without_the_second() -> None:
    assert forecast("Spain", "2016-10-25").lead[1].key == "forecast-vote-later"


@pytest.mark.parametrize(
    ("place", "day", "topic"),
    [
        ("Bulgaria", "2024-08-20", "cabinets"),
        ("Israel", "2019-11-21", "talks"),
        ("Poland", "2023-12-08", "survival"),
    ],
    ids=["no mandate left", "a deadline dissolves", "a minority of unknown support"],
)
def test_what_the_brief_contradicts_is_not_forecast(place: str, day: str, topic: str) -> None:
    with pytest.raises(KeyError):
        forecast(place, day).table(topic)


@pytest.mark.parametrize(("day", "is_told"), [("2023-12-01", True), ("2025-06-04", False)])
def test_waits_after_elections_are_no_precedent_for_a_fall(day: str, is_told: bool) -> None:
    keys = [sentence.key for sentence in forecast("Netherlands", day).sentences]
    assert ("forecast-election-precedents" in keys) == is_told
