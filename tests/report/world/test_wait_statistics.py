"""Waits for a government since 1945: published figures, and no selection bias."""

import re
from statistics import median

import pytest

import formateur as fm
from formateur.report.listings.wait_precedents import comparable_parliaments
from formateur.report.world.wait_statistics import (
    describe_trend,
    wait_groups,
    wait_statistics_report,
)
from formateur.web.views.waits_page import waits_page


def test_the_longest_and_the_usual_wait_are_those_that_are_known() -> None:
    groups = {(group.by, group.name): group for group in wait_groups()}
    belgium, netherlands = groups["country", "Belgium"], groups["country", "The Netherlands"]
    assert (belgium.longest.election.year, belgium.longest.days) == (2010, 541)
    assert (netherlands.longest.election.year, netherlands.longest.days) == (2021, 299)
    assert (
        groups["vote", "must not lose a vote"].median_days
        < groups["vote", "must win a vote"].median_days
    )
    assert groups["parties", "4 or fewer"].median_days < groups["parties", "7 or more"].median_days


@pytest.mark.costly
def test_every_parliament_whose_rule_is_exported_is_grouped_by_it() -> None:
    rows = fm.world_table("elections").rows
    rules = {(row["country"], row["election"]): row["investiture"] for row in rows}
    known = [rules[wait.country, str(wait.election)] for wait in comparable_parliaments()]
    sizes = [len(group.waits) for group in wait_groups() if group.by == "vote"]
    assert sizes == [known.count(rule) for rule in ("vote", "negative", "appointment")]


def test_the_statistics_leave_out_countries_selected_for_long_waits() -> None:
    assert {wait.country for wait in comparable_parliaments()}.isdisjoint(
        {"IRQ", "LBN", "BIH", "GB-NIR", "PAK"}
    )


@pytest.mark.costly
def test_the_page_has_a_dot_for_each_parliament() -> None:
    dots = len(comparable_parliaments())
    assert waits_page().count("Belgium 2010: 541 days, Elio Di Rupo") >= 3
    assert sum(row["parliaments"] for row in wait_statistics_report().table("decade").rows) == dots
    assert 'href="denmark.html#governments-1975"' in waits_page()
    assert 'href="belgium-2010.html"' in waits_page()


def test_the_trend_sets_the_last_decades_beside_all_earlier_parliaments() -> None:
    parliaments = comparable_parliaments()
    before = median(wait.days for wait in parliaments if wait.election.year < 2010)
    since = median(wait.days for wait in parliaments if wait.election.year >= 2010)
    title, (sample, _) = describe_trend()
    assert re.findall(r"\d+", title) == [str(round(before)), "2010", str(round(since))]
    assert f"{len(parliaments)} parliaments" in sample.text
