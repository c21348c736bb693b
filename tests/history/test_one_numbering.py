"""A route has one number for one goal in every command, and ``--if`` takes the one printed."""

import json
from functools import partial
from itertools import product

import pytest

import formateur as fm
from command_line import printed
from formateur.analysis.assessment import assess_coalitions
from formateur.analysis.counts.positions import Position
from formateur.analysis.timeline import timeline_days
from formateur.formatting import sentence
from formateur.record.descriptions import describe_authors, describe_terms
from formateur.report.answers.assumptions import assume_among
from formateur.report.answers.coalition_report import coalition_routes, routes_report
from formateur.report.document.sections import RouteItem, Routes
from formateur.storage.files import load_period
from sweeps import sweep


def routes_in(report: fm.Report) -> list[RouteItem]:
    return [route for section in report.find(Routes) for route in section.routes]


def outcome(route: RouteItem) -> tuple[object, ...]:
    return route.leader, route.supporters, route.tolerating, route.breaks, route.later_ballot


def assert_one_numbering(situation: fm.Situation) -> None:
    day, take, known = fm.assess(situation), partial(fm.assume, situation), {}
    reports = [(fm.brief(situation), take), (fm.why(situation), take)]
    if situation.composition().parties:
        goal = assess_coalitions(situation).goal
        reports += [
            (fm.why(situation, goal), partial(take, goal=goal)),
            (routes_report(situation), partial(assume_among, coalition_routes, situation)),
        ]
    for report, assume in reports:
        for place, route in enumerate(routes_in(report), 1):
            key, where = (report.find(Routes)[0].goal, place), (situation.day, report.kind, place)
            assert route.number == place, where
            assert known.setdefault(key, outcome(route)) == outcome(route), where
            if place <= 3:
                assert_is_taken(route, assume(f"route {place}"))
            if day.analysis and assume is not take:
                says_so = "routes-other-goal" in {item.key for item in report.sentences}
                assert says_so == (key[0] != day.goal), where


def assert_is_taken(route: RouteItem, scenario: fm.Scenario) -> None:
    before, after = scenario.before, scenario.after
    added = [item.commitment for key, item in after.commitments.items() if key.startswith("route-")]
    told = {
        sentence(f"{describe_authors(item, before)} will {describe_terms(item, before)}")
        for item in added
    }
    assert told == {*route.assumes}, (before.day, route.number)
    assert after.commitments.keys().isdisjoint(route.lifts)


@pytest.mark.parametrize(
    "name", sweep(fm.library_formations(), quick=["japan-2025", "portugal-2015"])
)
def test_on_every_evening(name: str) -> None:
    formation = load_period(name)
    for day in timeline_days(formation):
        assert_one_numbering(formation.on(day))


@pytest.mark.parametrize(
    ("place", "day"), [("Spain", "2023-09-05"), ("Germany", "2017-11-20"), ("Sweden", "2018-10-15")]
)
def test_a_shorter_list_is_the_start_of_a_longer_one(place: str, day: str) -> None:
    situation = fm.load(place).on(day)
    longest = [*map(outcome, routes_in(fm.why(situation, "government", everything=True)))]
    for limit, everything in product([1, 2, 4, 10, 20], [False, True]):
        listed = routes_in(routes_report(situation, limit=limit, everything=everything))
        assert listed
        assert [*map(outcome, listed)] == longest[: len(listed)]


def test_the_route_of_the_brief_is_taken() -> None:
    day = fm.load("Japan").on("2025-10-10")
    assert "ishin" in routes_in(fm.brief(day))[0].supporters
    assert fm.what_if(fm.assume(day, "route 1")).answer.promised == 235


def test_coalitions_takes_the_route_to_its_own_goal() -> None:
    first = routes_in(routes_report(fm.load("Iraq").on("2022-01-12")))[0]
    taken = json.loads(printed('coalitions Iraq 2022-01-12 --if "route 1" --format json'))
    assert taken["sections"][1]["sentences"][0]["text"] == first.sentences[0].text


def test_a_filter_keeps_the_numbers() -> None:
    day = fm.load("Japan").on("2025-10-10")
    plain = {route.number: outcome(route) for route in routes_in(routes_report(day))}
    report = routes_report(day, without=["Ishin"])
    numbered = {route.number: outcome(route) for route in routes_in(report) if route.number}
    assert 1 not in numbered
    assert numbered[2] == plain[2]
    assert "\n2. " in report.render()
    assert '<li value="2">' in report.render("html")


def test_a_number_after_an_assumption_is_one_of_that_scenario() -> None:
    day, news = fm.load("Japan").on("2025-10-10"), "Ishin will not vote for Takaichi"
    first = fm.assess(fm.assume(day, news).after).routes[0].route
    after = fm.analyze(fm.assume(day, news, "route 1").after)
    assert "ishin" not in first.supporters
    assert (after.is_secured, after.count.seats(Position.FOR)) == (True, first.votes_for)


@pytest.mark.parametrize("number", [0, 49, 1000])
def test_an_unknown_number_gets_the_routes_that_there_are(number: int) -> None:
    with pytest.raises(fm.SentenceError, match=r"no such route.*\n  1\. If Siyada .*\n  2\. "):
        fm.assume(fm.load("Iraq").on("2022-02-06"), f"route {number}")


def test_a_later_ballot_is_a_route() -> None:
    eve = fm.load("Spain").on("2016-08-30")
    first = routes_in(fm.why(eve))[0]
    assert (first.later_ballot, [*first.tolerating], first.votes_for) == (2, ["psoe"], 170)
    assert "would win the second ballot" in fm.what_if(fm.assume(eve, "route 1")).headline


def test_a_filter_gives_a_demoted_route_its_number_and_reason() -> None:
    day = fm.load("Germany").on("2017-11-20")
    first = routes_in(routes_report(day, having=["FDP", "the Greens"]))[0]
    assert (first.number, first.demoted_by) == (2, "talks_collapsed")


def test_an_assumption_on_the_day_of_an_annulment_is_applied_once() -> None:
    day = fm.load("Iraq").on("2010-10-24")
    after = fm.assume(day, "2 seats go from Iraqiya to State of Law").after
    assert after.seats_of("iraqiya") == day.seats_of("iraqiya") - 2
