"""The whip count, the threshold that binds, and what answers make of them."""

from datetime import date, timedelta

import pytest

import formateur as fm
from formateur.analysis.whip import WhipCount
from formateur.report.answers.coalition_report import routes_report
from formateur.report.document.sections import Routes, SeatCount
from formateur.web.figures.seating import Seating


def on(place: str, day: str, *assumptions: str) -> fm.Situation:
    situation = fm.load(place).on(day)
    return fm.assume(situation, *assumptions).after if assumptions else situation


def lead(report: fm.Report) -> str:
    return " ".join(map(str, report.lead))


def bar(situation: fm.Situation) -> SeatCount:
    return fm.brief(situation).find(SeatCount)[0]


def test_partners_are_shown_and_are_no_verdict() -> None:
    day = on("Austria", "2006-10-18")
    assert [(row.key, row.seats) for row in bar(day).rows[:2]] == [("for", 68), ("in_talks", 66)]
    answer, view = fm.brief(day).answer, Seating(bar(day), day).view
    assert (answer.verdict, answer.promised, answer.with_partners) == ("can", 68, 134)
    assert (view.total.seats, view.total.margin, view.line) == (68, "134 with partners", 92)


def test_a_partner_who_refuses_leaves_the_count_and_the_row() -> None:
    day = on("Austria", "2006-10-18", "The ÖVP refuses Gusenbauer")
    assert fm.brief(day).answer.with_partners == 68
    assert all(row.votes == 68 for row in fm.assess(day).options if row.leader == "gusenbauer")


def test_exploratory_talks_are_no_coalition() -> None:
    assert "coalition" not in [row.key for row in bar(on("Iraq", "2022-01-09")).rows]


def test_where_a_tie_saves_a_government_the_chart_keeps_its_line() -> None:
    day = on("Netherlands", "2017-04-12")
    line, view = bar(day).threshold, Seating(bar(day), day).view
    assert (line.seats, line.counts) == (76, "against")
    assert (view.total.seats, view.total.margin) == (85, "")
    assert (view.members - view.line, view.line_label) == (76, line.label)  # from the right


@pytest.mark.parametrize("step", [17, pytest.param(1, marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    ("first", "last"),
    [(date(2022, 2, 3), date(2022, 10, 12)), (date(2025, 11, 20), date(2026, 4, 10))],
)
def test_iraq_awaits_a_president_against_220(first: date, last: date, step: int) -> None:
    for days in range(0, (last - first).days + 1, step):
        day = fm.load("Iraq").on(first + timedelta(days))
        for text in (lead(fm.brief(day)), lead(fm.why(day))):
            assert "220" in text, day
            assert "blocking third" in text, day


@pytest.mark.parametrize(
    ("place", "day", "reason", "needed", "blocking"),
    [
        ("Iraq", "2026-02-10", "quorum", 220, 110),
        ("Iraq", "2022-08-20", "quorum", 220, 101),  # nine seats are vacant
        ("Iraq", "2005-03-29", "special_majority", 184, 92),
        ("Italy", "2013-03-08", "second_chamber", 160, 160),
    ],
)
def test_the_bar_is_drawn_against_what_binds(
    place: str, day: str, reason: str, needed: int, blocking: int
) -> None:
    hurdle = fm.assess(on(place, day)).hurdle
    assert (hurdle.reason, hurdle.needed, hurdle.blocking) == (reason, needed, blocking)
    assert bar(on(place, day)).threshold.seats == needed


def test_before_the_ruling_iraq_has_no_blocking_third() -> None:
    assert fm.assess(on("Iraq", "2022-02-02")).hurdle is None


@pytest.mark.parametrize(
    ("place", "day", "is_shared"),
    [
        ("Iceland", "2017-11-30", True),
        ("Nepal", "2024-07-09", True),
        ("Latvia", "2022-12-07", True),
        ("Netherlands", "2017-04-07", False),
    ],
)
def test_why_shares_news_a_dated_vote_or_a_count(place: str, day: str, is_shared: bool) -> None:
    assert (fm.why(on(place, day)).headline == fm.brief(on(place, day)).headline) is is_shared


@pytest.mark.parametrize(
    ("place", "day", "news"),
    [
        ("Iraq", "2022-02-03", "two-thirds"),
        ("Iraq", "2026-01-24", "al-Maliki"),
        ("Lebanon", "2025-01-13", "84"),
        ("Lebanon", "2025-01-25", "84"),
        ("Somalia", "2026-11-13", "Supreme Court"),
    ],
)
def test_a_ruling_a_nomination_or_a_vote_won_comes_first(place: str, day: str, news: str) -> None:
    report = fm.brief(on(place, day))
    assert news in report.headline
    assert "No party has yet declared" not in lead(report)


@pytest.mark.parametrize(
    ("place", "day", "fact"),
    [("Northern Ireland", "2019-01-15", "Irish language act"), ("Kosovo", "2017-08-29", "PAN")],
)
def test_a_reason_is_told_once(place: str, day: str, fact: str) -> None:
    assert lead(fm.why(on(place, day))).count(fact) == 1


def test_beside_a_live_majority_routes_are_computed_on_request() -> None:
    day = on("Austria", "2006-10-18")
    plain, asked = routes_report(day), routes_report(day, limit=2)
    assert [row["status"] for row in plain.table("routes").rows] == ["formal"]
    assert "--limit" in plain.render("text")
    assert [row["status"] for row in asked.table("routes").rows] == ["formal", "computed"]


def test_rows_without_refusals_are_arithmetic_and_abstainers_could_join() -> None:
    _, iraq = routes_report(on("Iraq", "2026-11-01"), limit=2).find(Routes)
    _, new_zealand = routes_report(on("New Zealand", "2017-10-10"), limit=5).find(Routes)
    assert ["arithmetic only" in table.title for table in (iraq, new_zealand)] == [True, False]
    assert (new_zealand.routes[0].votes_for, new_zealand.routes[0].votes_if_joined) == (56, 65)


def test_a_casting_vote_is_needed_only_where_a_tie_is_possible() -> None:
    # Of 158 members the chair does not vote; in May, 43 more abstain.
    days = (fm.load("Ireland").on(day) for day in ("2016-04-13", "2016-05-05"))
    assert [WhipCount.of(fm.assess(day).pending).threshold.seats for day in days] == [79, 58]
