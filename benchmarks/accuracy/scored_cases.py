"""The fixed sample of evenings, on which the tests hold each score to a floor.

The costs of routes and the chances of the next vote were set with these evenings in view.
"""

import csv
from pathlib import Path
from typing import Literal, NamedTuple

CASES = Path(__file__).parent / "scored_cases.csv"


class Case(NamedTuple):
    """A formation's id, an ISO date, and the goal that is asked about."""

    formation: str
    day: str
    goal: str


def fixed_cases(score: Literal["route", "verdict"]) -> list[Case]:
    """Return the cases of one score."""
    with CASES.open(encoding="utf-8", newline="") as file:
        return [Case(*case) for kind, *case in csv.reader(file) if kind == score]
