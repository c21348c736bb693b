"""On what share of waiting days does `why` name no reason? The aim is at most a tenth.

Usage: python benchmarks/accuracy/explained_waits.py [FORMATION …]

``waiting_days.csv`` fixes the sample: every seventh day of the waits that it lists, from the
thirtieth day of the formation. Only the findings of the lead count, and not the lists under it.
"""

import csv
import sys
from collections import Counter
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path

import formateur as fm
from formateur.record.model.event import Entry

# The findings that name something in the way, if an event with a source is behind them.
OBSTACLES = {
    "open_dispute", "suspended_sittings", "failed_sittings", "ended_mandate", "ended_talks",
    "boycott", "group_veto", "blocking_coalition", "veto", "gridlock", "cordon", "defeat",
}  # fmt: skip


def waiting_days() -> Iterator[tuple[str, date]]:
    """Yield (formation, day) for each day of the sample."""
    text = Path(__file__).with_name("waiting_days.csv").read_text(encoding="utf-8")
    for row in csv.DictReader(text.splitlines()):
        first, last = date.fromisoformat(row["first"]), date.fromisoformat(row["last"])
        for days in range(0, (last - first).days + 1, 7):
            yield row["formation"], first + timedelta(days)


def classify(situation: fm.Situation) -> str:
    """Return what `why` names: an obstacle, the step awaited, only talks, or nothing."""
    reasons = fm.assess(situation).reasons
    sourced = {item.kind for item in reasons if any(map(_is_sourced, item.evidence))}
    if sourced & OBSTACLES:
        return "an obstacle"
    if {"winning_coalition", "awaited_step"} <= {item.kind for item in reasons}:
        return "the step awaited"
    return "only talks" if "coalition_talks" in sourced else "nothing"


def _is_sourced(entry: Entry) -> bool:
    return bool(entry.event.sources) and not entry.event.is_unchecked


def main() -> None:
    """Print the unexplained days of each formation, and the shares."""
    counts, unexplained = Counter[str](), dict[str, list[date]]()
    for name, day in waiting_days():
        if sys.argv[1:] and name not in sys.argv:
            continue
        named = classify(fm.load(name).on(day))
        counts[named] += 1
        if named in ("only talks", "nothing"):
            unexplained.setdefault(name, []).append(day)
    for name, days in unexplained.items():
        print(f"{name}:", *days)
    for named, number in counts.most_common():
        print(f"{named}: {number} of {counts.total()} days ({number / counts.total():.1%})")


if __name__ == "__main__":
    main()
