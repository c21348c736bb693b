"""Measure how often ``formateur read`` finds a report's formation and day.

    python benchmarks/accuracy/reading.py [--wrong]

The reports in ``reports/`` are short, and written and labelled by a language model.
The weights were set on ``tuning.yaml``, and never on ``kept_apart.yaml``.
``--wrong`` lists the misses in the former.
"""

import sys
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from formateur.errors import NoFormationError
from formateur.news.language import detect_language
from formateur.news.subject import find_subject
from formateur.record.catalog.library import library_formations

REPORTS = Path(__file__).parent / "reports"


@dataclass
class Score:
    """Counts of reports. ``dated`` ones were taken to be of a certain day, or were refused."""

    reports: int = 0
    right_formation: int = 0
    right_day: int = 0
    dated: int = 0
    dated_right: int = 0
    unrelated: int = 0
    invented: int = 0
    misses: list[str] = field(default_factory=list)


def load_reports(name: str) -> list[Mapping[str, Any]]:
    return yaml.safe_load((REPORTS / f"{name}.yaml").read_text(encoding="utf-8"))


def score_reports(reports: Iterable[Mapping[str, Any]]) -> Score:
    score = Score()
    for report in reports:
        try:
            subject = find_subject(report["text"], detect_language(report["text"]))
        except NoFormationError:
            subject = None
        formation_id = subject and subject.period.id
        if report["formation"] is None:
            score.unrelated += 1
            score.invented += formation_id in library_formations()
            continue
        is_right = formation_id == report["formation"] and subject.day == report["day"]
        score.reports += 1
        score.right_formation += formation_id == report["formation"]
        score.right_day += is_right
        if subject is None or subject.certainty == "certain":
            score.dated += 1
            score.dated_right += is_right
        if not is_right:
            answer = subject and f"{formation_id} {subject.day}"
            score.misses.append(
                f"{report['id']}: {answer}, not {report['formation']} {report['day']}"
            )
    return score


def main() -> None:
    print("| reports | formation right | day right, if dated | day right | invented |")
    for name in ("tuning", "kept_apart"):
        score = score_reports(load_reports(name))
        print(
            f"| {name} | {score.right_formation} of {score.reports} "
            f"| {score.dated_right} of {score.dated} | {score.right_day} of {score.reports} "
            f"| {score.invented} of {score.unrelated} |"
        )
        if "--wrong" in sys.argv and name == "tuning":
            print(*score.misses, sep="\n")


if __name__ == "__main__":
    main()
