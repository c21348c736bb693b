"""The wait that a story tells of, and its thresholds: a row for each branch."""

from dataclasses import replace
from datetime import date
from types import SimpleNamespace

import pytest

import formateur as fm
from formateur.record.catalog.library import library_formations
from formateur.report.polity.story import Story, _end_of_wait, _start_of_wait, _threshold_on
from helpers.samples import sampled

GLANCE = "The wait at a glance"
# fmt: off
WAITS = {  # place and day; start, end, whether it is over, and heading
    "running": ("germany-2021", "2021-10-06", "2021-09-26", "2021-10-06", False, "10 days of waiting so far"),
    "formed": ("germany-2021", "2021-12-08", "2021-09-26", "2021-12-08", True, "73 days to a government"),
    "began before the first news": ("ireland-2020", "2020-02-12", "2020-02-08", "2020-02-12", False, "4 days of waiting so far"),
    "began before the period": ("Lebanon", "2008-06-11", "2008-05-26", "2008-06-11", False, GLANCE),
    "for an office": ("hungary-2024", "2024-02-26", "2024-02-10", "2024-02-26", True, GLANCE),
    "for an office after a cabinet": ("greece-2020", "2020-01-22", "2019-07-07", "2020-01-22", True, GLANCE),
    "formed with an office open": ("austria-2019", "2020-01-07", "2019-09-29", "2020-01-07", False, "100 days to a government"),
    "ended before the next news": ("slovakia-1998", "1998-12-17", "1998-01-08", "1998-12-02", True, GLANCE),
    "head appointed": ("belgium-2010", "2011-12-07", "2010-06-13", "2011-12-07", False, GLANCE),
    "in office before the vote": ("belgium-2010", "2011-12-10", "2010-06-13", "2011-12-10", True, "541 days to a government"),
    "in office after the vote": ("spain-2023", "2023-11-21", "2023-07-23", "2023-11-16", True, "117 days to a government"),
    "in office after a fall": ("lebanon-2020", "2021-09-20", "2020-08-10", "2021-09-20", True, "396 days to a government"),
    "stopgap": ("belgium-2019", "2020-04-01", "2019-05-26", "2020-03-19", True, "298 days to a government"),
    "resumed": ("belgium-2019", "2020-09-25", "2019-05-26", "2020-09-25", False, GLANCE),
    "resumed and ended": ("belgium-2019", "2020-10-02", "2019-05-26", "2020-10-01", True, GLANCE),
    "dissolved": ("spain-2015", "2016-05-03", "2015-12-20", "2016-05-03", True, GLANCE),
    "two elections": ("spain-2019", "2019-12-01", "2019-04-28", "2019-12-01", False, GLANCE),
    "two waits, followed": ("sweden-2021", "2021-11-30", "2021-06-21", "2021-11-29", True, GLANCE),
    "two waits, not followed": ("Austria", "1997-02-01", "1997-01-18", "1997-01-28", True, "10 days to a government"),
}
# fmt: on
CLOSED = [name for name in library_formations() if name[-4:].isdecimal() and name[-4:] < "2024"]
# Days on which a pledge made another vote the binding one, which `_setting_of` does not see.
MOVED_BY_PLEDGES = {"bosnia-2010": ["2011-06-29", "2011-07-13"], "iraq-2010": ["2010-11-10"]}


@pytest.mark.parametrize("case", WAITS)
def test_a_wait_and_its_heading(case: str) -> None:
    place, day, *expected = WAITS[case]
    story = Story(fm.load(place).on(day))
    wait = story.wait
    assert wait
    assert [str(wait.start), str(wait.end), wait.is_over, story.describe_wait(wait)[0]] == expected


def test_a_period_without_a_wait_has_no_talks_and_no_thresholds() -> None:
    story = Story(fm.load("Germany").on("2014-06-01"))
    assert (story.wait, story.talks, story.thresholds) == (None, [], [])


@pytest.mark.parametrize(("awaits_government", "start"), [(True, 1), (False, 20)])
def test_a_formation_from_before_a_followed_period_counts_while_it_lasts(
    awaits_government: bool, start: int
) -> None:
    first = SimpleNamespace(  # the library has no such case
        day=date(2000, 5, 20),
        awaits_government=awaits_government,
        state=SimpleNamespace(formation_start=date(2000, 5, 1)),
        period=SimpleNamespace(begins=date(2000, 5, 10), is_day_by_day=True),
    )
    assert _start_of_wait(first) == date(2000, 5, start)


def test_a_dissolution_that_is_known_later_ends_the_wait_on_its_own_day() -> None:
    state = SimpleNamespace(dissolution=SimpleNamespace(since=date(2000, 5, 10)))
    after = SimpleNamespace(day=date(2000, 5, 20), state=state)  # the library has no such case
    assert _end_of_wait(after, last_seen=date(2000, 5, 1)) == date(2000, 5, 10)


@pytest.mark.parametrize(
    ("place", "day", "lines"),
    [
        ("germany-2021", "2021-10-06", []),  # no talks yet
        ("germany-2021", "2021-10-07", [("2021-09-26", 369)]),  # talks from the day shown
        ("ireland-2020", "2020-06-27", [("2020-02-10", 81), ("2020-02-20", 80)]),  # the next step
        ("lithuania-2012", "2012-12-13", [("2012-10-28", 71), ("2012-11-14", 70)]),  # a seat less
        ("pakistan-2018", "2018-08-18", [("2018-07-27", 136), ("2018-08-11", 172)]),
        ("nepal-2008", "2008-08-18", [("2008-07-13", 301)]),  # an amendment
    ],
)
def test_the_thresholds_during_talks(place: str, day: str, lines: list[tuple[str, int]]) -> None:
    spells = Story(fm.load(place).on(day)).thresholds
    assert [(str(spell.since), spell.seats) for spell in spells] == lines


@pytest.mark.parametrize("name", sampled(CLOSED, quick=["ireland-2020", "lithuania-2012"]))
def test_a_kept_threshold_is_that_of_a_new_count_on_each_day(name: str) -> None:
    story = Story(fm.load(name).on())
    differing = []
    for spell in story.thresholds:
        for situation in story.days:
            if spell.since <= situation.day < spell.until and situation.awaits_government:
                members = situation.composition().whole.members
                counted = replace(spell, threshold=_threshold_on(situation), members=members)
                if counted.seats != spell.seats:
                    differing.append(str(situation.day))
    assert differing == MOVED_BY_PLEDGES.get(name, [])
