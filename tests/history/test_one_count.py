"""Within one answer each labelled figure has one value, in text, page and JSON."""

import json
import re
from collections.abc import Iterator
from datetime import timedelta

import pytest

import formateur as fm
from formateur.report.answers.coalition_report import routes_report
from formateur.report.document.sections import Routes, SeatCount
from formateur.web.figures.seating import Seating
from samples import FORMATIONS, POLITIES, sampled

# Read from the wording, so that a sentence which counts for itself is caught.
THRESHOLD = re.compile(
    r"(\d+) (?:votes |are )?needed|(\d+) against would|quorum (?:of|is) (\d+)|takes (\d+) (?:votes )?to"
)
PLEDGED = re.compile(r"backing of (?:at least )?(\d+)|(\d+) votes pledged|from (?:the )?(\d+) ")
WITH_PARTNERS = re.compile(r"from \d+ to (\d+)|total to (\d+)")
ON_THE_VOTE = ("vote-", "candidate-", "obstacle-talks", "obstacle-undeclared")
PARTS = 6  # of a formation: one worker would be left alone with a year of Iraq
ON_ANOTHER_VOTE = ("vote-hurdle", "candidate-hurdle", "candidate-chosen")


def numbers(pattern: re.Pattern, text: str) -> set[int]:
    text = re.sub(r"(?<=\d),(?=\d{3})", "", text)  # 1,489
    return {int(match[match.lastindex]) for match in pattern.finditer(text)}


def seats(bar: SeatCount, *keys: str) -> int:
    return sum(row.seats for row in bar.rows if row.key in keys)


def row_figures(table: Routes) -> Iterator[tuple[str, set[int]]]:
    """Yield the threshold of each row, by its bar, its status or title, and its shortfall."""
    for row in table.routes:
        line, status = row.bar.threshold, row.sentences[1].text
        if line.is_plurality:
            continue
        values = {line.seats} | (numbers(THRESHOLD, status) or numbers(THRESHOLD, table.title))
        if short := re.search(r"(\d+) short", status):
            values.add(row.votes_for + int(short[1]))
        if row.shortfall == 0 and line.counts == "in_favour" and line.is_sufficient:
            values.add(min(row.votes_for, line.seats))  # a row that has the votes reaches its line
        yield "threshold of a row", values


def vote_figures(report: fm.Report, bar: SeatCount, rows: list) -> Iterator[tuple[str, set[int]]]:
    """Yield the figures of the vote that ``bar`` shows."""
    answer = json.loads(report.render("json"))["answer"]
    lead = [item for item in report.lead if item.key.startswith(ON_THE_VOTE)]
    text = " ".join(item.text for item in lead if not item.key.startswith(ON_ANOTHER_VOTE))
    threshold = {bar.threshold.seats, answer.get("threshold")} | numbers(THRESHOLD, text)
    if not bar.threshold.is_plurality:
        threshold.add(answer["required"])
    yield "threshold", threshold
    if bar.threshold.counts == "present":
        return
    pledged = seats(bar, "for", "for_if")
    yield "pledged", {pledged, answer.get("pledged")} | numbers(PLEDGED, text)
    total, partners = {answer.get("with_partners")}, seats(bar, "in_talks", "in_deal")
    if partners or answer["verdict"] != "cannot":  # else those who refuse are shown as against
        total.add(pledged + partners)
    if not re.search("exploratory|left in talks", text):
        total |= numbers(WITH_PARTNERS, text)
    own = [row for row in rows if row.leader and row.leader == answer["candidate"]]
    for row in own[:1]:
        if sum(row.tolerating.values()) != seats(bar, "abstains"):
            continue  # another scenario: a party that would abstain joins the cabinet
        if row.status in ("mandate", "candidate"):
            absent = numbers(re.compile(r"includes (\d+) boycotting"), row.sentences[1].text)
            yield "pledged in the table", {pledged, row.votes_for - sum(absent)}
        elif row.status in ("talking", "formal", "concluded", "agreed"):
            total.add(row.votes_for)
        yield "threshold of the candidate", {bar.threshold.seats, row.bar.threshold.seats}
    yield "with partners", total


def figures(situation: fm.Situation) -> Iterator[tuple[str, set[int]]]:
    """Yield each labelled figure of a day's brief, with all the values that it is given."""
    report = fm.brief(situation)
    tables = [table for table in report.find(Routes) if table.topic == "options"]
    for table in tables:
        yield from row_figures(table)
    bar = next((part for part in report.sections if isinstance(part, SeatCount)), None)
    if bar is None or bar.threshold is None or bar.topic in ("result", "government"):
        return
    options = [row for table in tables for row in table.routes]
    rows = [row for row in options if row.bar.chamber == bar.chamber]
    view = Seating(bar, situation).view
    if view.line:
        yield "line of the chart", {bar.threshold.seats, int(re.search(r"\d+", view.line_label)[0])}
    if bar.topic == "vote" and "before the vote" not in bar.title:
        if view.kind == "for":
            yield "total of the chart", {view.total, seats(bar, "for", "for_if")}
        yield from vote_figures(report, bar, rows)
        yield from vote_figures(fm.why(situation), bar, rows)
    elif bar.topic == "chamber" and "what it takes" not in bar.title:
        for row in rows:
            if row.leader is None and not row.tolerating:
                yield "threshold of the talks", {bar.threshold.seats, row.bar.threshold.seats}
                inside = {party for group in bar.rows[0].parties for party in group.parties}
                # The talks are the first option, which may be counted in the other chamber.
                is_charted = bar.rows[0].key == "coalition" and row is options[0]
                if is_charted and inside & {*row.supporters}:
                    yield "seats in talks", {bar.rows[0].seats, view.total, row.votes_for}


def conflicts(situation: fm.Situation) -> list[str]:
    return [
        f"{situation.day}, {label}: {sorted(values - {None})}"
        for label, values in figures(situation)
        if len(values - {None}) > 1
    ]


@pytest.mark.parametrize("part", range(PARTS))
@pytest.mark.parametrize("name", FORMATIONS)
@pytest.mark.costly
def test_every_followed_day_has_one_count(name: str, part: int) -> None:
    formation = fm.load(name).formation(name)
    length = (formation.ends - formation.begins).days + 1
    found = []
    for days in range(length * part // PARTS, length * (part + 1) // PARTS):
        found += conflicts(formation.on(formation.begins + timedelta(days)))
    assert found == []


@pytest.mark.parametrize("name", POLITIES)
def test_every_latest_day_has_one_count(name: str) -> None:
    assert conflicts(fm.load(name).on()) == []


@pytest.mark.parametrize("name", sampled(fm.library_polities(), quick=["ireland", "israel"]))
def test_every_computed_row_has_one_threshold_and_reaches_it(name: str) -> None:
    report = routes_report(fm.load(name).on(), limit=5, with_seats=True)
    for table in report.find(Routes):
        assert [values for _, values in row_figures(table) if len(values) > 1] == []


def test_a_censure_without_votes_against_is_told_with_its_threshold() -> None:
    lead = fm.why(fm.load("France").on("2024-12-05")).lead
    assert "with 331 votes; 288 were needed" in " ".join(map(str, lead))
