"""Fit the forecast's weights and score them, strictly forward in time: `make forecast`.

Each vintage of weights is fitted on what had happened before its year, and scores only later days.
With --polls, the chain from polls is scored in Germany and Sweden, and with --lists in other list
systems; without, those scores stay. --lists takes a CSV file of the columns polity, day, pollster,
sample and shares ("A=30.1 B=22"), under the names in poll_lists.csv. Ours was made from APOPOD
(github.com/filipvanlaenen/apopod, commit 5c7d162c), which is under the GPL and so is not included.
It prints each measure beside its aim, and with --write replaces the library's files.
"""

import argparse
import csv
import json
import os
import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import date
from itertools import chain
from pathlib import Path

from backtest.list_scoring import best_floor, score_list_election, summarize_lists
from backtest.vote_scoring import score_votes, summarize_votes

from formateur.record.catalog.library import library_formations
from formateur.record.model.polls import Poll

os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # the workers are the parallelism

from backtest.aggregation import round_floats, summarize
from backtest.earlier_model import score_earlier_days, summarize_earlier_days
from backtest.fitting import VINTAGES, fit_vintage
from backtest.observations import tested_polities
from backtest.poll_scoring import Result, score_polls, summarize_polls
from backtest.post_scoring import score_posts
from backtest.scoring import score_polity
from backtest.wait_scoring import followed_waits, summarize_waits

from formateur.errors import FormateurError
from formateur.forecasting.track_record import TRACK_RECORD_FILE
from formateur.forecasting.weights import WEIGHTS_FILE, Weights, format_weights
from formateur.importers.polls.poll_reader import read_polls
from formateur.parallel import JobRunner
from formateur.storage.formats.atomic_write import save

RESULTS = Path(__file__).with_name("election_results.csv")
LISTS = Path(__file__).with_name("poll_lists.csv")
FIRST_CASES = Path(__file__).parent / "scored_cases.csv"


def read_rows(path: Path) -> list[dict[str, str]]:
    with path.open(encoding="utf-8", newline="") as file:
        return [*csv.DictReader(file)]


def read_pairs(text: str) -> dict[str, str]:
    return dict(pair.split("=") for pair in text.split())


def list_elections(path: Path) -> Iterator[tuple[str, date, list[Poll], dict[str, str]]]:
    """Yield each election under a list system with its country's polls, and their lists' ids."""
    polls = defaultdict(list)
    for row in read_rows(path):
        shares = {name: float(share) for name, share in read_pairs(row["shares"]).items()}
        size = int(float(row["sample"] or 0)) or None
        polls[row["polity"]].append(
            Poll(date.fromisoformat(row["day"]), row["pollster"], shares, size)
        )
    for row in read_rows(LISTS):
        day = date.fromisoformat(row["election"])
        yield row["polity"], day, polls[row["polity"]], read_pairs(row["lists"])


def read_results() -> dict[str, list[Result]]:
    elections: dict[tuple[str, str], Result] = {}
    with RESULTS.open(encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file):
            empty = Result(date.fromisoformat(row["election"]), {}, {})
            result = elections.setdefault((row["polity"], row["election"]), empty)
            result.shares[row["party"]] = float(row["share"] or 0)
            result.seats[row["party"]] = int(row["seats"] or 0)
    by_polity = defaultdict(list)
    for (polity, _), result in elections.items():
        by_polity[polity].append(result)
    return by_polity


def merged(parts: Iterable[dict[str, list]]) -> dict[str, list]:
    lists = defaultdict(list)
    for part in parts:
        for name, items in part.items():
            lists[name] += items
    return lists


def score_lists(runner: JobRunner, path: Path, vintages: list[Weights], rates: list[float]) -> dict:
    """Score the list systems year by year, each with the floor that earlier years suggest."""
    by_year, rows = defaultdict(list), []
    for election in list_elections(path):
        by_year[election[1].year].append(election)
    for year in sorted(by_year):
        jobs = [(*election, vintages, rates, best_floor(rows)) for election in by_year[year]]
        rows += chain(*runner.map(score_list_election, jobs))
    return summarize_lists(rows)


def backtest(
    runner: JobRunner, poll_files: list[Path], list_file: Path | None
) -> tuple[list[Weights], dict]:
    polls = merged(map(read_polls, poll_files))
    formations = [(name,) for name in library_formations()]
    waits = [*chain(*runner.map(followed_waits, formations))]
    fitted = runner.map(fit_vintage, [(year, waits) for year in VINTAGES])
    vintages = list(map(Weights, VINTAGES, fitted, strict=True))
    jobs = [(polity, vintages) for polity in tested_polities()]
    record = json.loads(TRACK_RECORD_FILE.read_text("utf-8"))
    record |= summarize(merged(runner.map(score_polity, jobs)))
    earlier = [*chain(*runner.map(score_earlier_days, jobs))]
    record["earlier_model"] = round_floats(summarize_earlier_days(earlier))
    record["month"] = round_floats(summarize_waits(waits, vintages))
    if polls:
        jobs = [(name, polls[name], held, vintages) for name, held in read_results().items()]
        rows = merged(runner.map(score_polls, jobs))
        record["polls"] = summarize_polls(rows, record["baseline_rates"]["incumbents"])
    if list_file:
        rates = record["baseline_rates"]["incumbents"]
        record["lists"] = score_lists(runner, list_file, vintages, rates)
    votes = runner.map(score_votes, formations)
    seen = {
        (row["formation"], row["day"])
        for row in read_rows(FIRST_CASES)
        if row["score"] == "verdict"
    }
    record["votes"] = summarize_votes([*chain(*votes)], seen)
    record["posts"] = score_posts()
    return vintages, record


def measures(record: dict) -> Iterator[tuple[str, int, float, float, float]]:
    """Yield each measure with its N, its value, and the least and the most that is aimed at."""
    for sample, aims in {
        "until_2023": {
            "brier": (0, 0.15),
            "auc": (0.84, 1),
            "calibration_gap": (0, 0.05),
            "top_five": (0.58, 1),
        },
        "since_2023": {"brier": (0, 0.16)},
    }.items():
        scores = record["cabinets"][sample]
        for name, aim in aims.items():
            yield f"cabinets {sample}: {name}", scores["n"], scores["scores"]["model"][name], *aim
    for sample, most in (("random_weeks", 0.9), ("polling_days", 1)):
        scores = record["earlier_model"][sample]
        yield f"cabinets {sample}: brier / version 2.0", scores["n"], scores["ratio"], 0, most
    scores = record["month"]["samples"]["tested_countries"]
    yield "within 30 days: brier / base rate", scores["n"], scores["ratio"], 0, 1
    yield "survival: c_index", record["survival"]["n"], record["survival"]["c_index"], 0.67, 1
    for horizon in record["polls"]["horizons"]:
        label, model, n = f"polls {horizon['days']} days before", horizon["model"], horizon["n"]
        ratio = model["majority_brier"] / horizon["sampling_only"]["majority_brier"]
        yield f"{label}: in_80", n, model["in_80"], 0.75, 0.87
        yield f"{label}: in_95", n, model["in_95"], 0.9, 1
        yield f"{label}: majority_brier / baseline", n, ratio, 0, 0.9
    for horizon in record["lists"]["horizons"]:
        label, model, n = f"lists {horizon['days']} days before", horizon["model"], horizon["n"]
        yield f"{label}: in_80", n, model["in_80"], 0.75, 0.87
        yield f"{label}: in_95", n, model["in_95"], 0.9, 1
        most = 0.16 if horizon["days"] == 1 else horizon["baseline"]
        yield f"{label}: cabinet brier", horizon["cabinets"], horizon["brier"], 0, most
    eves = record["votes"]["samples"]["eve"]
    yield "next vote, on its eve: brier", eves["n"], eves["model"], 0, 0.075


def report(record: dict) -> None:
    for name, n, value, least, most in measures(record):
        verdict = "" if least <= value <= most else "  MISSED"
        print(f"{name:52} N={n:<5}{value:6.3f}   aim {least:g} to {most:g}{verdict}")
    for row in record["polls"]["chain"]:
        name = f"chain {row['days']} days before, since {row['since']}: brier"
        print(f"{name:52} N={row['n']:<5}{row['brier']:6.3f}   baseline {row['incumbents_brier']}")
    print("All scores, with their baselines: formateur forecast --track-record")


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--polls", type=Path, nargs="*", default=[], metavar="FILE")
    parser.add_argument("--lists", type=Path, metavar="FILE")
    parser.add_argument("--workers", type=int, metavar="N", help="work in this many processes")
    parser.add_argument("--scheduler", metavar="ADDRESS", help="work on a Dask cluster")
    parser.add_argument("--write", action="store_true", help="replace weights and track record")
    parser.add_argument("--output", type=Path, metavar="FILE", help="save the track record here")
    arguments = parser.parse_args()
    try:
        runner = JobRunner(
            workers=arguments.workers,
            scheduler=arguments.scheduler,
            progress=lambda step: print(f"\r{step:20}", end="", file=sys.stderr, flush=True),
        )
        vintages, record = backtest(runner, arguments.polls, arguments.lists)
    except (FormateurError, OSError) as error:
        parser.exit(2, f"{error}\n")
    print(file=sys.stderr)
    text = json.dumps(record, ensure_ascii=False, indent=1) + "\n"
    if arguments.output:
        save(arguments.output, text)
    if arguments.write:
        save(WEIGHTS_FILE, format_weights(vintages))
        save(TRACK_RECORD_FILE, text)
    report(record)


if __name__ == "__main__":
    main()
