"""On a day of crisis, does the brief's lead name the head of government and what befell them?

Usage: python benchmarks/accuracy/crisis_days.py, which prints the leads that do not.

A language model wrote ``crisis_days.csv`` from general knowledge, before the record had these
events. It was in view while they were entered, so the score is a ceiling. A match does not show
that the rest of the answer is right.
"""

import csv
import re
from pathlib import Path
from typing import NamedTuple

import formateur as fm

VERBS = {
    "lost vote": r"brought down|lost (a|the|its) [^.]*(vote|confidence)|censured|voted out",
    "vote survived": r"survived|won (a|the) [^.]*confidence|motion[^.]* failed",
    "resignation": r"resign|stepped down|\bfell\b|collapsed",
    "exit": r"\bleft (the|on|\w+'s)|\bquit|withdrew|lost its majority",
    "coup": r"coup|overthr|depos|oust|seized power|removed",
    "impeachment": r"impeach|suspend|removed",
}


class CrisisDay(NamedTuple):
    polity: str
    day: str
    head: str
    act: str
    lead: str

    @property
    def is_told(self) -> bool:
        return self.head in self.lead and bool(re.search(VERBS[self.act], self.lead))


def crisis_days() -> list[CrisisDay]:
    """Return each day with the lead of its brief."""
    text = Path(__file__).with_suffix(".csv").read_text(encoding="utf-8")
    days = []
    for row in csv.DictReader(text.splitlines()):
        report = fm.brief(fm.load(row["polity"]).on(row["day"]))
        days.append(CrisisDay(**row, lead=" ".join(map(str, report.lead))))
    return days


def render_crises(days: list[CrisisDay]) -> str:
    """Return a paragraph of the manual's page on accuracy."""
    return (
        f"On {sum(day.is_told for day in days)} of {len(days)} well-known days of crisis, the "
        "brief's first paragraph names the head of government and what happened. That list was "
        "known while the record was compiled, so the figure is an upper bound."
    )


if __name__ == "__main__":
    for missed in crisis_days():
        if not missed.is_told:
            print(f"{missed.polity}, {missed.day}: {missed.lead}")
