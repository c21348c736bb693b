"""The outer legal limits of a formation: counted from the articles, and never overrun in fact."""

from datetime import date, timedelta

import pytest

import formateur as fm
from formateur.analysis.outer_limits import outer_limits
from formateur.report.parts.legal_limits import describe_limits, limit_lines
from formateur.storage.files import load_period
from helpers.catching_up import release, with_own
from helpers.samples import sampled

LAST_DAY = date(2019, 10, 1)  # of a library that knows of Netanyahu's mandate, and no more


def limits_of(situation: fm.Situation) -> dict[str, str]:
    return {limit.kind: str(limit.day) for limit in outer_limits(situation)}


@pytest.mark.parametrize(
    ("place", "day", "expected"),
    [
        # From 17 April: 28 and 14 days (s. 8); after the lapse 3, 28 and 3 (s. 9), 21 (s. 10),
        # and 90 from the dissolution on the next day (s. 11).
        (
            "Israel",
            "2019-04-22",
            {"extension": "2019-05-29", "dissolution": "2019-07-25", "election": "2019-10-23"},
        ),
        # The second mandate, of 23 October, cannot be extended.
        ("Israel", "2019-10-28", {"dissolution": "2019-12-15", "election": "2020-03-14"}),
        # The end of the 21 days is a date on record.
        ("Israel", "2019-11-25", {"election": "2020-03-11"}),
        ("Israel", "2019-12-12", {}),
        # Two months from the ballot of 2 March (art. 99(5)), then 60 days (art. 68(6)).
        ("Spain", "2016-03-07", {"election": "2016-07-02"}),
        ("Spain", "2016-02-08", {}),  # no ballot, no clock
        ("Catalonia", "2018-03-26", {"election": "2018-07-22"}),  # from 22 March (art. 67(3))
        # Twice 30 days from 23 December; no time is set for giving the second mandate.
        ("Croatia", "2015-12-28", {"extension": "2016-02-21"}),
        # Twice a month from 15 November; whether to dissolve is the president's choice (art. 89).
        ("Tunisia", "2019-11-18", {"extension": "2020-01-15"}),
        ("Sweden", "2018-12-17", {}),  # four votes, at any time
        ("Iraq", "2022-10-17", {}),  # mandates without end
        ("Germany", "2019-01-07", {}),  # nothing is pending
    ],
)
def test_the_limits_follow_from_the_articles(place, day, expected):
    assert limits_of(fm.load(place).on(day)) == expected


@pytest.mark.parametrize(
    "name", sampled(fm.library_formations(), quick=("israel-2019-09", "spain-2015", "croatia-2015"))
)
def test_no_limit_of_any_monday_was_overrun(name):
    formation = load_period(name)
    monday = formation.begins + timedelta(days=-formation.begins.weekday() % 7)
    while monday <= formation.ends:
        then = formation.on(monday)
        for limit in outer_limits(then):
            assert limit.day >= monday
            check_day = limit.day + timedelta(days=limit.kind == "extension")
            if check_day > formation.polity.ends:
                continue
            later = formation.polity.on(check_day).state
            is_over = later.government_since or later.election_day != then.state.election_day
            if limit.kind == "extension":
                # A government that is reported in time may be voted on later.
                steps = {step for step, day in later.completed if monday < day <= limit.day}
                assert is_over or later.mandate != then.state.mandate or steps, (monday, limit)
            elif limit.kind == "dissolution":
                assert is_over or later.dissolution, (monday, limit)
            else:
                assert is_over, (monday, limit)
        monday += timedelta(days=7)


def after_own(day: str, **event: object) -> fm.Situation:
    library = release(load_period("israel-2019-09"), LAST_DAY)
    return with_own(library, [{"date": day, **event}], seen=LAST_DAY).on(day)


def test_a_mandate_that_a_user_extends_in_part_can_be_extended_further():
    act = {"step": "assignment", "outcome": "extended", "until": "2019-10-30"}
    assert limits_of(after_own("2019-10-23", act=act))["extension"] == "2019-11-06"


def test_an_extension_in_full_is_a_date_on_record():
    situation = after_own("2019-10-23", act={"step": "assignment", "outcome": "extended"})
    assert limits_of(situation) == {"dissolution": "2020-01-02", "election": "2020-04-01"}


def test_a_mandate_that_a_user_lets_run_out_brings_the_limits_nearer():
    situation = after_own("2019-10-24", act={"step": "assignment", "outcome": "lapsed"})
    assert limits_of(situation) == {"dissolution": "2019-12-19", "election": "2020-03-18"}
    assert all(sentence.is_assumed for sentence in describe_limits(situation, situation.day))


def test_a_mandate_whose_end_is_not_on_record_may_have_been_extended():
    pledge = {
        "id": "never-with-shas",
        "by": ["dem_union"],
        "never_with": ["shas"],
        "basis": "stated",
    }
    situation = after_own("2019-10-30", commits=pledge)
    assert limits_of(situation) == limits_of(fm.load("Israel").on(LAST_DAY))


@pytest.mark.parametrize(
    ("today", "lines", "sentences"),
    [("2019-11-06", 3, 2), ("2019-11-07", 2, 1), ("2020-01-03", 1, 1), ("2020-04-02", 0, 0)],
)
def test_a_limit_that_has_passed_is_not_told(today, lines, sentences):
    situation, day = fm.load("Israel").on(LAST_DAY), date.fromisoformat(today)
    assert len(limit_lines(situation, day)) == lines
    assert len(describe_limits(situation, day)) == sentences


def test_a_limit_is_a_calculation_from_the_articles_and_the_mandate():
    situation = fm.load("Israel").on(LAST_DAY)
    lines = [line.sentences[0] for line in limit_lines(situation, LAST_DAY)]
    assert all("projected" in line.text for line in lines)
    for sentence in (*lines, *describe_limits(situation, LAST_DAY)):
        assert sentence.kind == "calculation"
        assert {"rule", "act"} <= {item.kind for item in sentence.evidence}
        assert not sentence.tells
