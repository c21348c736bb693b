"""Fit and score the sorting of news items: news_triage.py ARCHIVE [--fit] [--test].

ARCHIVE is a copy of github.com/ianrastall/current-events-context (at 4ff6f7d), which has
Wikipedia's Current events as plain text, a file for each day. ``news_labels.csv`` gives the polity
of each relevant item, by its index in the day's list; an item that it does not list is irrelevant,
and one without a polity is borderline and not scored. A language model made the labels.

``crisis`` marks a fall, coup, death, removal or dissolution; not every month has that label.

Without an option, each quarter of the ``TRAINING`` months is scored with weights from the others.
``--fit`` writes the weights from all. ``--test`` scores the packaged weights on twelve other
months, drawn by lot, and on ``news_headlines.csv``, which a language model invented without seeing
the method. Never tune on these. The other labelled months were in view during development.
"""

import argparse
import csv
import json
import math
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date
from pathlib import Path
from typing import NamedTuple

import numpy as np
import yaml

from formateur.news import triage
from formateur.news.topic import find_country

LABELS = Path(__file__).with_name("news_labels.csv")
HEADLINES = Path(__file__).with_name("news_headlines.csv")
TRAINING = (
    "2022-04", "2022-07", "2022-10", "2022-12", "2023-07", "2023-08", "2024-07", "2024-08",
    "2024-09", "2024-10", "2024-11", "2024-12", "2025-01", "2025-03", "2025-05", "2025-06",
)  # fmt: skip
TEST = (
    "2017-11", "2018-09", "2018-11", "2019-01", "2019-08", "2019-09", "2021-08", "2022-02",
    "2022-05", "2022-06", "2024-03", "2024-05",
)  # fmt: skip
FOLDS = 4
MIN_ITEMS = 3  # in which a term must occur
PENALTY, STEPS, STEP_SIZE = 1e-4, 1500, 8.0
CUT = 0.6  # the least probability, with both classes weighted alike
SOURCES = re.compile(r"(?:\s*,?\s*\((?:[^()]|\([^()]*\))*\))+\.?\s*$")
SENTENCE_END = re.compile(r"""[.!?]["”']?\s*(\(.*\)[.,]?)?\s*$""")


class Item(NamedTuple):
    """``polities`` are the right answers: empty if it is irrelevant, None if borderline."""

    day: str
    text: str
    topics: tuple[str, ...]
    polities: Sequence[str] | None
    is_crisis: bool


def read_month(archive: Path, month: str) -> Iterator[Item]:
    with LABELS.open(encoding="utf-8") as file:
        labels = {(row["date"], int(row["index"])): row for row in csv.DictReader(file)}
    for path in sorted(archive.glob(f"{month.replace('-', '/')}/*.yaml")):
        lists = yaml.safe_load(path.read_text(encoding="utf-8")).get("Intelligence_Payload", {})
        lines = [str(line) for section in lists.values() for line in section]
        topics: list[str] = []
        for index, line in enumerate(lines):
            is_sentence = len(line) > 40 and SENTENCE_END.search(line)
            if not (is_sentence or (len(line) > 130 and line.endswith(")"))):
                topics.append(line)
                continue
            polities, is_crisis = (), False
            if label := labels.get((path.stem, index)):
                polities = label["polity"].split("|") if label["polity"] else None
                is_crisis = bool(label["crisis"])
            yield Item(path.stem, SOURCES.sub("", line), tuple(topics), polities, is_crisis)
            topics = []


def common_terms(items: Sequence[Item]) -> dict[str, float]:
    """Return the inverse document frequency of each term that is neither rare nor a name."""
    counts = Counter(term for item in items for term in triage.terms_of(item.text, item.topics))
    rarity = {}
    for term, number in sorted(counts.items()):
        if number >= MIN_ITEMS and not find_country(term.title()):  # next year has other countries
            rarity[term] = round(1 + math.log(len(items) / number), 2)
    return rarity


def fit(items: Sequence[Item]) -> triage.WordWeights:
    """Fit a logistic regression with a ridge penalty, by gradient descent."""
    items = [item for item in items if item.polities is not None]
    rarity = common_terms(items)
    column = {term: index for index, term in enumerate(rarity)}
    features = np.zeros((len(items), len(rarity)), dtype=np.float32)
    for row, item in enumerate(items):
        for term in triage.terms_of(item.text, item.topics) & rarity.keys():
            features[row, column[term]] = rarity[term]
    features /= np.maximum(np.linalg.norm(features, axis=1, keepdims=True), 1e-9)
    is_relevant = np.array([bool(item.polities) for item in items])
    shares = np.where(is_relevant, 0.5 / is_relevant.sum(), 0.5 / (~is_relevant).sum())
    weights, bias = np.zeros(len(rarity), dtype=np.float32), 0.0
    for _ in range(STEPS):
        errors = shares * (1 / (1 + np.exp(-(features @ weights + bias))) - is_relevant)
        weights -= STEP_SIZE * (features.T @ errors.astype(np.float32) + PENALTY * weights)
        bias -= STEP_SIZE * float(errors.sum())
    terms = {term: [rarity[term], round(float(weights[i]), 2)] for term, i in column.items()}
    return triage.WordWeights(terms, round(math.log(CUT / (1 - CUT)) - bias, 2))


def score(items: Sequence[Item], weights: triage.WordWeights) -> Counter[str]:
    counts = Counter[str]()
    for item in items:
        if item.polities is not None:
            day = date.fromisoformat(item.day)
            polity = triage.polity_of_news(item.text, day, item.topics, weights)
            counts["relevant"] += bool(item.polities)
            counts["flagged"] += polity is not None
            counts["right"] += polity in item.polities
            counts["crises"] += item.is_crisis
            counts["crises found"] += item.is_crisis and polity in item.polities
    return counts


def score_headlines() -> None:
    """Score the invented headlines. Each has only a year, and counts if flagged in any month."""
    counts = Counter[str]()
    with HEADLINES.open(encoding="utf-8") as file:
        for row in csv.DictReader(file):
            days = [date(int(row["year"]), month, 1) for month in range(1, 13)]
            flags = (triage.polity_of_news(row["headline"], day) for day in days)
            polity = next(filter(None, flags), None)
            counts["crises"] += bool(row["polity"])
            counts["flags"] += polity is not None
            counts["right"] += polity == row["polity"]
    print("headlines: found {right} of {crises} crises, with {flags} flags".format_map(counts))


def write(weights: triage.WordWeights) -> None:
    rows = ",\n".join(
        f"{json.dumps(term)}:{json.dumps(pair)}" for term, pair in weights.terms.items()
    )
    text = f'{{"threshold": {weights.threshold}, "terms": {{\n{rows}\n}}}}\n'
    triage.WEIGHTS_FILE.write_text(text, encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("archive", type=Path)
    parser.add_argument("--fit", action="store_true")
    parser.add_argument("--test", action="store_true")
    options = parser.parse_args()
    training = [item for month in TRAINING for item in read_month(options.archive, month)]
    counts = Counter[str]()
    if options.fit:
        write(fit(training))
        return
    if options.test:
        score_headlines()
        for month in TEST:
            counts += score(list(read_month(options.archive, month)), triage.packaged_weights())
    else:
        for fold in range(FOLDS):
            months = TRAINING[fold::FOLDS]
            weights = fit([item for item in training if not item.day.startswith(months)])
            counts += score([item for item in training if item.day.startswith(months)], weights)
    right, relevant, flagged = counts["right"], counts["relevant"], counts["flagged"]
    print(f"found {right} of {relevant} relevant items ({right / relevant:.0%})")
    print(f"right are {right} of {flagged} flags ({right / flagged:.0%})")
    print(f"found {counts['crises found']} of {counts['crises']} crises")


if __name__ == "__main__":
    main()
