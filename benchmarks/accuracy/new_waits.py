"""Two sets of waits that were scored before any tuning: what `why` names, and how votes came out.

Usage: python benchmarks/accuracy/new_waits.py [--votes] [--world] [FORMATION …]

``new_waits.csv`` lists one set; ``--world`` takes the other, from ``world_waits.csv``. ``--votes``
prints today's verdicts and chances on the eve of their votes. Its first outputs, from before any
refit or repair, are the files in `FIRST_SCORES`. Never rewrite those, since the waits have been
used in development.
"""

import csv
import sys
from collections import Counter
from datetime import date, timedelta
from pathlib import Path
from statistics import fmean

from backtest.metrics import brier
from backtest.vote_scoring import VERDICT_CHANCES, past_votes
from explained_waits import classify

from formateur.formatting import join_list
from formateur.storage.files import load_formation

MISSES = {("secured", "0"), ("blocked", "1")}  # by outlook and success
FIRST_SCORES = ("new_waits_first_score.csv", "world_waits_first_score.csv")


def read_rows(name: str) -> list[dict[str, str]]:
    """Return the rows of a CSV file beside this one."""
    return list(csv.DictReader(Path(__file__).with_name(name).read_text("utf-8").splitlines()))


def days_of(wait: dict[str, str]) -> list[date]:
    """Return the days between the election or fall and the government, without those two."""
    first, last = date.fromisoformat(wait["began"]), date.fromisoformat(wait["ended"])
    return [first + timedelta(days) for days in range(1, (last - first).days)]


def print_explained(waits: list[dict[str, str]]) -> None:
    """Print what is named halfway through each wait, and the shares of all days by its kind."""
    totals = {kind: Counter[str]() for kind in ("deadlock", "routine", "all")}
    for wait in waits:
        formation = load_formation(wait["formation"])
        named = [classify(formation.on(day)) for day in days_of(wait)]
        totals[wait["kind"]].update(named)
        totals["all"].update(named)
        empty = f"nothing on {named.count('nothing')} of {len(named)} days"
        print(f"{formation.id}: halfway {named[len(named) // 2]}; {empty}")
    for kind, counts in totals.items():
        shares = (f"{name} {number / counts.total():.1%}" for name, number in counts.most_common())
        print(f"{kind}, {counts.total()} days:", ", ".join(shares))


def print_votes(waits: list[dict[str, str]]) -> None:
    """Print as CSV each vote that was called by its eve."""
    writer = csv.writer(sys.stdout, lineterminator="\n")
    writer.writerow(["formation", "eve", "outlook", "chance", "succeeded"])
    for wait in waits:
        for vote, has_succeeded, _ in past_votes(load_formation(wait["formation"]), 1):
            eve, chance = vote.key.situation.day, round(vote.success, 3)
            writer.writerow([wait["formation"], eve, vote.key.outlook, chance, int(has_succeeded)])


def first_scores() -> list[dict[str, str]]:
    """Return the outlook, the chance and the result of each vote, as they were first scored."""
    return [row for name in FIRST_SCORES for row in read_rows(name)]


def render_first_score_claim() -> str:
    """Return the README's cell on the first scores."""
    counts = Counter((row["outlook"], row["succeeded"]) for row in first_scores())
    secured = counts["secured", "1"] + counts["secured", "0"]
    blocked = counts["blocked", "1"] + counts["blocked", "0"]
    return (
        f"Of {secured} votes that it said had enough pledges, {counts['secured', '1']} passed. "
        f"Of {blocked} that it said could not pass, {counts['blocked', '0']} failed. "
        "The language models that recorded the pledges knew the results."
    )


def render_first_score() -> list[str]:
    """Return the manual's lines on the votes that were scored before any tuning."""
    rows = first_scores()
    counts = Counter((row["outlook"], row["succeeded"]) for row in rows)
    lines = [
        f"The first table has {len(rows)} votes that were scored before any use in development.",
        "*Blocked* is the verdict that a vote cannot pass, and *secured* that it has enough",
        "pledges. An *open* vote depends on members who have not declared a position.",
        "",
        "| The vote was called | it passed | it failed |",
        "|---|---:|---:|",
    ]
    for outlook in VERDICT_CHANCES:
        lines.append(f"| {outlook} | {counts[outlook, '1']} | {counts[outlook, '0']} |")

    misses = []
    for row in rows:
        if (row["outlook"], row["succeeded"]) in MISSES:
            misses.append(name_evening(row["formation"], row["eve"]))
    outcomes = [row["succeeded"] == "1" for row in rows]
    model = brier([float(row["chance"]) for row in rows], outcomes)
    verdict = brier([VERDICT_CHANCES[row["outlook"]] for row in rows], outcomes)
    base_rate = brier([fmean(outcomes)] * len(rows), outcomes)
    return [
        *lines,
        "",
        f"The misses were {join_list(misses)}.",
        f"The forecast's chances for these votes had a Brier score of {model:.3f}.",
        "That is their mean squared error, so lower is better.",
        f"A fixed chance for each verdict scored {verdict:.3f}.",
        f"Giving every vote the same chance scored {base_rate:.3f}.",
    ]


def name_evening(formation_id: str, day: str) -> str:
    """Return the place and the day of an evening, such as "Ukraine (2007-12-10)"."""
    return f"{load_formation(formation_id).polity.name} ({day})"


def main() -> None:
    """Measure the waits that are named, or all."""
    names = [word for word in sys.argv[1:] if not word.startswith("--")]
    listed = read_rows("world_waits.csv" if "--world" in sys.argv else "new_waits.csv")
    waits = [wait for wait in listed if not names or wait["formation"] in names]
    if "--votes" in sys.argv:
        print_votes(waits)
    else:
        print_explained(waits)


if __name__ == "__main__":
    main()
