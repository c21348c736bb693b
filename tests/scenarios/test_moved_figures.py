"""A scenario gives the figure that it moves, so different tallies never get the same lead."""

from collections.abc import Iterator
from datetime import timedelta

import pytest

import formateur as fm
from formateur.analysis.vote_arithmetic import analysis_for
from formateur.record.derived.party_sizes import sort_by_size
from formateur.report.document.sections import Comparison, SeatCount
from samples import FORMATIONS, POLITIES


def scenarios(day: fm.Situation) -> Iterator[tuple[str, str, fm.Scenario]]:
    """Yield what each of the largest parties could do at a vote, with the goal of that vote."""
    assessment = fm.assess(day)
    if assessment.is_forming and assessment.candidate:
        who, goal = day.name(assessment.candidate), assessment.goal
        deeds = [f"backs {who}", f"refuses {who}", "boycotts the vote"]
        if not assessment.analysis.question.contest:  # there a rival's backers stay with the rival
            deeds.append(f"abstains on {who}")
    elif fm.assess(day, "censure").decision:
        goal, deeds = (
            "censure",
            ["votes for censure", "abstains on censure", "votes against censure"],
        )
    else:
        return
    for party in sort_by_size(day, day.composition().parties)[:4]:
        for deed in deeds:
            try:
                yield f"{party} {deed}", goal, fm.assume(day, f"{party} {deed}")
            except fm.FormateurError:
                continue  # not every deed fits every vote


def pledges(day: fm.Situation, goal: str, candidate: str | None) -> tuple:
    """Return the seats by declared position, added up without the whip count."""
    seats = dict.fromkeys(("for", "abstains", "against", "boycotts"), 0)
    analysis = fm.assess(day, goal).analysis  # by now perhaps for another candidate
    for position in (analysis_for(analysis, candidate) or analysis).positions:
        if position.kind in seats and position.basis != "presumed":
            seats[position.kind] += position.seats
    return tuple(seats.values())


def alike(day: fm.Situation) -> list[str]:
    """Return the pairs of scenarios on ``day`` that have different tallies and the same lead."""
    by_lead, found = {}, []
    for text, goal, scenario in scenarios(day):
        lead = " ".join(map(str, fm.what_if(scenario).lead))
        tally = pledges(scenario.after, goal, fm.assess(day).candidate)
        other, other_tally = by_lead.setdefault(lead, (text, tally))
        if tally != other_tally:
            found.append(f"{day.day}: {text} {tally}, {other} {other_tally}: {lead}")
    return found


def some_days(name: str) -> list[fm.Situation]:
    formation = fm.load(name).formation(name)
    length = (formation.ends - formation.begins).days
    return [formation.on(formation.begins + timedelta(length * part // 10)) for part in (3, 6, 9)]


@pytest.mark.parametrize("name", FORMATIONS)
def test_other_tallies_get_other_leads_in_a_formation(name: str) -> None:
    assert [pair for day in some_days(name) for pair in alike(day)] == []


@pytest.mark.parametrize("name", POLITIES)
def test_other_tallies_get_other_leads_on_the_latest_day(name: str) -> None:
    assert alike(fm.load(name).on()) == []


@pytest.mark.parametrize(
    ("deed", "figures"),
    [
        ("vote for", "68 votes pledged (up from 0)"),
        ("abstain on", "263 votes (down from 331) if"),
    ],
)
def test_a_vote_on_censure_is_told_and_drawn_against_the_motion(deed: str, figures: str) -> None:
    day = fm.load("France").on("2026-11-14")
    report = fm.what_if(fm.assume(day, f"The Socialists {deed} censure"))
    assert figures in report.lead[0].text
    (bars,) = report.find(Comparison)
    for bar in (bars.before, bars.after):
        assert (bar.topic, bar.threshold.seats, bar.threshold.counts) == ("vote", 288, "against")
    assert (report.answer.threshold, report.answer.threshold_counts) == (288, "against")


def test_a_scenario_that_touches_no_vote_says_so_and_gives_the_seats() -> None:
    day = fm.load("Germany").on("2025-08-01")
    report = fm.what_if(fm.assume(day, "The Greens will not govern with the AfD"))
    assert report.lead[0].key == "scenario-same"
    assert report.find(SeatCount)[0].seats("for") == 328
