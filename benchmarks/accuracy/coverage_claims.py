"""The claims of README and manual on what the record covers, counted by ``make accuracy``."""

import re
from datetime import MAXYEAR
from pathlib import Path

import formateur as fm
from formateur.forecasting.track_record import track_record
from formateur.history.waits import all_waits
from formateur.record.catalog.countries import country_of, sovereign_of
from formateur.record.catalog.library import RECORD_DATE
from formateur.report.document.sections import Row, Table
from formateur.report.listings.coverage import coverage_report

COVERAGE_PAGE = Path(__file__).resolve().parents[2] / "docs" / "explanation" / "record.md"
LONG_WAIT_DAYS = 60
SINCE_YEAR = 2000
BLOCK = re.compile(r"(?<=<!-- coverage: make accuracy -->\n).*?(?=<!-- end -->)", re.DOTALL)


def is_sovereign(polity_id: str) -> bool:
    code = country_of(polity_id)
    return sovereign_of(code) == code and polity_id != "european-union"


def count_from(rows: list[Row], column: str, year: int) -> int:
    """Return how many ``rows`` have a first day in ``column`` by the end of a ``year``."""
    return sum(bool(row[column]) and int(row[column][:4]) <= year for row in rows)


def render_waits() -> str:
    """Say how many of the long waits after a hung election are followed day by day."""
    waits = []
    for wait in all_waits():
        is_long = wait.days >= LONG_WAIT_DAYS and wait.election.year >= SINCE_YEAR
        if is_long and wait.is_precedent and wait.is_in_parlgov:
            waits.append(wait)
    followed = sum(wait.formation in fm.library_formations() for wait in waits)
    return (
        f"From {SINCE_YEAR} to June 2023, ParlGov has {len(waits)} elections that gave no party a "
        f"majority and were followed by a wait of {LONG_WAIT_DAYS} days or more. "
        f"The record has {followed} of these waits day by day."
    )


def render_coverage() -> str:
    """Return the paragraph on how far back leaders, seats and formations go."""
    every = coverage_report(RECORD_DATE).find(Table)[0].rows
    rows = [row for row in every if is_sovereign(row["polity"])]
    leaders = {year: count_from(rows, "leaders_from", year) for year in (1950, 1995)}
    seats = {year: count_from(rows, "seats_from", year) for year in (1950, 2000, 2023, MAXYEAR)}
    return (
        f"Formateur knows who has led {len(rows)} countries: {leaders[1950]} of them since 1950 or "
        f"earlier, and {leaders[1995]} since at least 1995. It has a parliament's seats for "
        f"{seats[MAXYEAR]} countries. The seats go back to 2023 or earlier in {seats[2023]} "
        f"of them, to 2000 in {seats[2000]}, and to 1950 in {seats[1950]}. "
        f"It also covers {len(every) - len(rows) - 1} regions and the EU.\n"
        f"{render_waits()} `formateur list --coverage` gives each country's years.\n"
    )


def with_coverage(text: str) -> str:
    """Return a ``text`` with every number on coverage as the record has it."""
    countries = sum(map(is_sovereign, fm.library_polities()))
    forecast = sum(map(is_sovereign, track_record()["polities"]))
    text = re.sub(r"(?<=who has led )\d+(?= countries)", str(countries), text)
    text = re.sub(r"(?<=follows )\d+(?= formations)", str(len(fm.library_formations())), text)
    text = re.sub(r"\d+(?= parliamentary democracies)", str(forecast), text)
    return BLOCK.sub(lambda _: render_coverage(), text, count=1)
