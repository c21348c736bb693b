"""Rows and what-ifs: only ``coalitions`` has numbers, and a scenario does what it is told."""

import formateur as fm
from formateur.analysis.vote_arithmetic import analysis_for
from formateur.formatting import sentence
from formateur.record.descriptions import describe_authors, describe_terms
from formateur.report.document.sections import RouteItem, Routes
from sweep.answers import Answers
from sweep.invariants.counts import row_figures
from sweep.invariants.registry import invariant

TAKEN = 3  # rows of a table, which are assumed


def routes_in(report: fm.Report) -> list[RouteItem]:
    return [route for section in report.find(Routes) for route in section.routes]


@invariant()
def brief_and_why_have_no_numbered_or_computed_row(answers: Answers) -> None:
    for row in routes_in(answers.brief) + routes_in(answers.why):
        assert row.number is None, row.supporters
        assert row.status != "computed", row.supporters


@invariant("coalitions")
def coalitions_are_refused_only_without_seats(answers: Answers) -> None:
    if answers.situation.composition().parties:
        assert answers.coalitions.sections


@invariant("routes")
def rows_are_numbered_in_order_and_differ(answers: Answers) -> None:
    rows = routes_in(answers.routes)
    numbers = [row.number for row in rows]
    assert numbers == list(range(1, len(rows) + 1)), numbers
    assert rows == sorted(rows, key=lambda row: row.status == "computed")
    line_ups = [(row.leader, row.supporters, row.tolerating) for row in rows]
    assert all(line_ups.count(line_up) == 1 for line_up in line_ups), line_ups


@invariant("routes")
def a_number_assumes_the_row_that_is_printed(answers: Answers) -> None:
    before = answers.situation
    for row in routes_in(answers.routes)[:TAKEN]:
        after, told = fm.assume(before, f"route {row.number}").after, set()
        for key, active in after.commitments.items():
            if key.startswith("route-"):
                authors = describe_authors(active.commitment, before)
                told.add(sentence(f"{authors} will {describe_terms(active.commitment, before)}"))
        assert told == {*row.assumes}, (row.number, told ^ {*row.assumes})
        assert after.commitments.keys().isdisjoint(row.lifts), (row.number, row.lifts)


@invariant("routes")
def a_row_has_one_threshold_and_reaches_it(answers: Answers) -> None:
    if not answers.is_latest:
        return
    for table in answers.routes.find(Routes):
        for _, values in row_figures(table):
            assert len(values) <= 1, sorted(values)


def pledges(day: fm.Situation, goal: str, candidate: str | None) -> tuple:
    """Return the seats by declared position, added up without the whip count."""
    seats = dict.fromkeys(("for", "abstains", "against", "boycotts"), 0)
    analysis = fm.assess(day, goal).analysis  # by now perhaps for another candidate
    for position in (analysis_for(analysis, candidate) or analysis).positions:
        if position.kind in seats and position.basis != "presumed":
            seats[position.kind] += position.seats
    return tuple(seats.values())


@invariant("what_ifs")
def other_tallies_get_other_leads(answers: Answers) -> None:
    by_lead, candidate = {}, fm.assess(answers.situation).candidate
    for what_if in answers.what_ifs:
        lead = " ".join(map(str, what_if.report.lead))
        tally = pledges(what_if.scenario.after, what_if.goal, candidate)
        other, other_tally = by_lead.setdefault(lead, (what_if.sentence, tally))
        assert tally == other_tally, f"{what_if.sentence} {tally}, {other} {other_tally}: {lead}"
