"""Measure the table of figures of ``formateur read`` on real reports, with faults planted.

    python benchmarks/accuracy/figures.py FOLDER [--details]

The reports are other people's, and are not in this repository. FOLDER has one YAML file for each:

    formation: spain-2023
    day: 2023-11-16
    kind: ballot                  # or: talks
    text: |
      ... was backed by 179 lawmakers ...
    figures:                      # the expected meanings (ours are model-labelled)
      - quote: "179"
        context: backed by 179 lawmakers    # stands once in the text, and has the quote
        meaning: in_favour
        of: Sánchez, ballot of 2023-11-16
    faults:                       # planted one at a time
      - {old: backed by 179 lawmakers, new: backed by 197 lawmakers}

``meaning`` is ``date``, or a kind of ``formateur.news.facts.RecordedFigure``. ``of`` says whose
figure it is.

- A figure has its **right meaning** if it is shown with the same value and the marked kind, and
  with the ballot's date and an owner that ``of`` names, where both sides give one. It has a
  **wrong meaning** if anything else on record is shown for it.
- A fault is **flagged** if the altered figure is shown as differing, and the original was not.
- A **needless flag** is any figure of an unaltered report that is shown as differing.

These are measured with the formation and day given. Reports of ballots are read a second time with
the record cut off on the eve of the ballot. The last columns are for the text alone.
"""

import re
import sys
from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import yaml

import formateur as fm
from formateur.errors import NoFormationError
from formateur.news.article import Article
from formateur.news.facts import RecordedFigure
from formateur.news.figures import FigureComparison, FigureStatus
from formateur.news.names import index_period
from formateur.news.reading import read_article
from formateur.storage.files import load_period

Annotated = Mapping[str, Any]
GROUPS = ("ballots on record", "ballots not yet on record", "talks")
# What ``of`` must say of a date, by the kind of fact that is shown for it.
DATE_WORDS = {
    "election": r"election",
    "sitting": r"ballot|vote|sitting|session|round|investiture",
    "deadline": r"deadline|limit|dissol",
    "report": r"dateline|report|publi",
}
TODAY = date(2026, 12, 25)  # fixed, so that the figures can be repeated


def cut_before_ballot(formation: fm.Formation, day: date) -> fm.Formation:
    """Return the record as it was kept on the eve of the last ballot up to a day."""
    eve = formation.on(day).ballots[-1].day - timedelta(days=1)
    entries = tuple(entry for entry in formation.entries if max(entry.day, entry.known) <= eve)
    return replace(
        formation, entries=entries, file=formation.file.model_copy(update={"as_of": eve})
    )


def compare(text: str, formation: fm.Formation, day: date) -> list[FigureComparison]:
    return read_article(Article(text), period=formation, day=day).figures


def find_row(rows: list[FigureComparison], start: int, end: int) -> FigureComparison | None:
    return next((r for r in rows if r.quantity.start < end and start < r.quantity.end), None)


def has_meaning(fact: RecordedFigure, gold: Annotated, formation: fm.Formation) -> bool:
    owner = str(gold.get("of", ""))
    named = set().union(*(m.ids for m in index_period(formation).find_mentions(owner)))
    if gold["meaning"] == "date":
        if fact.kind == "event":
            return bool(named & fact.owners)
        return bool(re.search(DATE_WORDS.get(fact.kind, "(?!)"), owner))
    kinds = {fact.kind, "needed"} if fact.kind == "quorum" else {fact.kind}
    if gold["meaning"] not in kinds:
        return False
    days = re.findall(r"\d{4}-\d\d-\d\d", owner)
    if fact.ballot and days and str(fact.ballot.day) not in days:
        return False
    return not (named and fact.owners) or bool(named & fact.owners)


def score_figures(report: Annotated, formation: fm.Formation, log: list[str]) -> Counter[str]:
    text, day = report["text"], report["day"]
    rows, counts = compare(text, formation, day), Counter(reports=1)
    for gold in report["figures"]:
        quote = str(gold["quote"])
        offset = re.search(rf"(?<!\d){re.escape(quote)}(?!\d)", gold["context"]).start()
        start = text.index(gold["context"]) + offset
        row = find_row(rows, start, start + len(quote))
        outcome = "no meaning"
        if row and row.fact:
            is_right = row.status is FigureStatus.SAME_VALUE and has_meaning(
                row.fact, gold, formation
            )
            outcome = "right" if is_right else "wrong"
        counts.update(["figures", outcome])
        if outcome != "right":
            log.append(
                f"{outcome}: {gold['context']} [{gold['meaning']}] {row and row.description}"
            )
    for row in (row for row in rows if row.status is FigureStatus.DIFFERS):
        counts["needless"] += 1
        log.append(f"needless: {''.join(row.snippet)} {row.description}")
    for fault in report["faults"]:
        old, new = fault["old"], fault["new"]
        start = text.index(old) + next(
            i for i in range(len(old) + 1) if old[i : i + 1] != new[i : i + 1]
        )
        original = find_row(rows, start, start + 1)
        altered = find_row(compare(text.replace(old, new, 1), formation, day), start, start + 1)
        is_flagged = altered is not None and altered.status is FigureStatus.DIFFERS
        is_flagged &= original is None or original.status is not FigureStatus.DIFFERS
        counts.update(faults=1, flagged=is_flagged)
        if not is_flagged:
            log.append(f"missed: {new} {altered and altered.description}")
    return counts


def score_subject(report: Annotated) -> Counter[str]:
    try:
        reading = read_article(Article(report["text"]), today=TODAY)
    except NoFormationError:
        return Counter()
    is_right = reading.situation.period.id == report["formation"]
    return Counter(formation=int(is_right), day=int(is_right and reading.day == report["day"]))


def format_row(group: str, counts: Counter[str]) -> str:
    def share(part: str, whole: str) -> str:
        return (
            f"{counts[part]} of {counts[whole]} ({100 * counts[part] / (counts[whole] or 1):.0f} %)"
        )

    cells = [group, str(counts["reports"]), share("right", "figures"), share("wrong", "figures")]
    cells += [share("flagged", "faults"), f"{counts['needless'] / (counts['reports'] or 1):.2f}"]
    cells += ["", ""] if group == GROUPS[1] else [str(counts["formation"]), str(counts["day"])]
    return f"| {' | '.join(cells)} |"


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    totals = {group: Counter[str]() for group in GROUPS}
    for path in sorted(Path(sys.argv[1]).glob("*.yaml")):
        report = yaml.safe_load(path.read_text(encoding="utf-8"))
        formation, log = load_period(report["formation"]), []
        group = GROUPS[0] if report["kind"] == "ballot" else GROUPS[2]
        totals[group] += score_figures(report, formation, log) + score_subject(report)
        if report["kind"] == "ballot":
            earlier = cut_before_ballot(formation, report["day"])
            totals[GROUPS[1]] += score_figures(report, earlier, [])
        if "--details" in sys.argv:
            print(path.stem, *log, sep="\n  ")
    print(
        "| reports of | reports | right meaning | wrong meaning | faults flagged "
        "| needless flags a report | formation found | day found |"
    )
    print(*(format_row(group, counts) for group, counts in totals.items()), sep="\n")


if __name__ == "__main__":
    main()
