"""The coalition model against that of version 2.0, on the same days.

``earlier_model.csv`` has that model's Brier score by party on each day, as of commit 23054e8e.
Where it had merged an alliance (Croatia), each party has that chance, as for the present model.
Its samples were drawn before the present model was written:

- ``random_weeks``: up to eight random weeks of each followed wait since 2008. The outcome is the
  cabinet that ended the wait.
- ``spaced_days``: eight evenly spaced days of each formation since 2000, the first and the last
  among them. The outcome is the next cabinet, even one that was voted down at once.
- ``polling_days``: those of hung parliaments since 2000.
"""

import csv
from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from pathlib import Path

from backtest.metrics import brier, compare
from backtest.observations import LAST_DAYS, Observation, with_result
from backtest.scoring import Row
from formateur.forecasting.cabinets import forecast_cabinets
from formateur.forecasting.opportunity import Opportunity
from formateur.forecasting.precedents import past_cabinets
from formateur.forecasting.weights import Weights, weights_on
from formateur.storage.polities import library_polity

CASES = Path(__file__).parents[1] / "earlier_model.csv"


def score_earlier_days(polity_id: str, vintages: Sequence[Weights]) -> list[Row]:
    """Return one polity's rows of `CASES`, each with the ``error`` of the present model."""
    with CASES.open(encoding="utf-8", newline="") as file:
        rows: list[Row] = [row for row in csv.DictReader(file) if row["polity"] == polity_id]
    polity = library_polity(polity_id)
    for row in rows:
        day, formed = date.fromisoformat(row["day"]), date.fromisoformat(row["formed"])
        outcome = min(past_cabinets(polity), key=lambda cabinet: abs(cabinet.began - formed))
        observation = Observation(Opportunity.of(with_result(polity, day)), outcome)
        forecast = forecast_cabinets(observation.opportunity, weights_on(day, vintages))
        chances = observation.by_party(forecast.in_cabinet)
        row["error"] = brier(chances, observation.apart.inside.tolist())
        row["days_left"] = (formed - day).days
    return rows


def summarize_earlier_days(rows: Sequence[Row]) -> Row:
    """Return both models' scores by sample; for talks, also without their last days."""
    samples = defaultdict(list)
    for row in rows:
        samples[row["sample"]].append(row)
        if row["sample"] != "polling_days" and row["days_left"] > LAST_DAYS:
            samples[f"{row['sample']}_early"].append(row)
    scores = {}
    for name, days in sorted(samples.items()):
        errors, earlier = [day["error"] for day in days], [float(day["brier"]) for day in days]
        scores[name] = compare(errors, earlier, [day["polity"] + day["formed"] for day in days])
    return scores
