"""A brief or a page uses only what was known on its day: without later events it reads the same."""

import random
from dataclasses import replace
from datetime import date, timedelta
from functools import cache

import pytest

import formateur as fm
from formateur.record.model.ranges import DayRange
from formateur.storage.files import load_period
from formateur.web.views.polity_page import PolityPage
from helpers.samples import sampled

WHOLE = ("iraq-2021", "spain-2016", "sweden-2018")  # formations whose every day is tried
# Of which two days are tried.
SAMPLE = (
    *WHOLE,
    *random.Random(1).sample(fm.library_formations(), 9),
)
PARTS = 6  # the slow test of all days is cut into so many, to share them among processes

load = cache(load_period)


def days_of_events(formation: fm.Formation) -> list[date]:
    """Days on which something happened or became known, and the evening before each."""
    days = {day for entry in formation.entries for day in (entry.day, entry.known)}
    days |= {day - timedelta(days=1) for day in days}
    return sorted(day for day in days if formation.begins <= day <= formation.ends)


def days_between(formation: fm.Formation, number: int) -> list[date]:
    """Other days, drawn by a fixed seed."""
    rng, length = (
        random.Random(f"{formation.id} {number}"),
        (formation.ends - formation.begins).days,
    )
    return [formation.begins + timedelta(days=rng.randint(0, length)) for _ in range(number)]


def without_what_came_after(formation: fm.Formation, day: date) -> fm.Formation:
    """The formation with every event deleted that was not known on the day."""
    entries = tuple(entry for entry in formation.entries if entry.known <= day)
    events = tuple(entry.event for entry in entries if not entry.is_history)
    header = formation.header.model_copy(update={"events": events})
    whole = formation.polity

    def read(polity: fm.Polity, days: DayRange) -> fm.Formation:
        period = whole.period(days.id)
        polity.snapshots[days.begins] = period.state_before  # the cache is of the whole history
        known = tuple(entry for entry in period.entries if entry.known <= day)
        return replace(period, polity=polity, entries=known)

    history = tuple(entry for entry in whole.history if entry.known <= day)
    polity = replace(whole, history=history, read_period=read)
    polity.snapshots[formation.begins] = formation.state_before
    shortened = replace(formation, entries=entries, header=header, polity=polity)
    vars(shortened)["ends"] = formation.ends  # where the record ends is told on every day
    return shortened


def assert_no_hindsight(formation: fm.Formation, day: date) -> None:
    now, then = (
        fm.brief(formation.on(day)),
        fm.brief(without_what_came_after(formation, day).on(day)),
    )
    assert str(now) == str(then), day
    for form in ("md", "text", "json"):
        assert now.render(form) == then.render(form), day


def assert_no_hindsight_on_a_page(formation: fm.Formation, day: date) -> None:
    now, then = (
        PolityPage(record.on(day))
        for record in (formation, without_what_came_after(formation, day))
    )
    assert now.report.render("json") == then.report.render("json"), day
    assert now.html() == then.html(), day


@pytest.mark.parametrize("name", sampled(sorted(set(SAMPLE)), quick=["sweden-2018"]))
@pytest.mark.costly
def test_deleting_what_became_known_later_changes_no_byte_of_a_brief(name: str) -> None:
    formation = load_period(name)
    for day in (random.Random(name).choice(days_of_events(formation)), *days_between(formation, 1)):
        assert_no_hindsight(formation, day)
        assert_no_hindsight_on_a_page(formation, day)


@pytest.mark.slow
@pytest.mark.parametrize("part", range(PARTS))
@pytest.mark.parametrize("name", WHOLE)
def test_no_brief_or_page_has_hindsight_on_any_day(name: str, part: int) -> None:
    formation = load(name)
    for day in [*days_of_events(formation), *days_between(formation, 20)][part::PARTS]:
        assert_no_hindsight(formation, day)
        assert_no_hindsight_on_a_page(formation, day)


@pytest.mark.parametrize(
    ("place", "day"),
    [("germany", "1982-09-30"), ("germany", "1982-10-04"), ("denmark", "1975-01-20")],
)
@pytest.mark.costly
def test_the_list_of_governments_ends_with_the_day(place: str, day: str) -> None:
    situation = load(place).on(day)
    assert_no_hindsight_on_a_page(situation.period, situation.day)
    latest = PolityPage(situation).report.table("governments").rows[0]
    assert latest["first_day"] <= situation.day
    assert latest["last_day"] is None


def test_the_shortened_record_really_lacks_events() -> None:
    formation = load_period("iraq-2021")
    shortened = without_what_came_after(formation, date(2022, 2, 6))
    assert len(shortened.entries) < len(formation.entries)
    assert len(shortened.polity.history) < len(formation.polity.history)


def test_what_a_later_source_revealed_is_not_seen_before_it() -> None:
    formation = load("iraq-2021")
    late = [
        entry
        for entry in formation.entries
        if entry.known > entry.day and entry.known <= formation.ends
    ]
    assert late
    for entry in late:
        assert entry not in formation.on(entry.known - timedelta(days=1)).entries
        assert entry in formation.on(entry.known).entries
