"""Scores of probabilities against what happened."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from formateur.forecasting.precedents import Floats

BINS = 10


def brier(chances: Sequence[float] | Floats, outcomes: Sequence[bool]) -> float:
    """Return the mean squared error (Brier 1950): 0 is perfect, and always saying 50 % gives 0.25.

    Examples
    --------
    >>> round(brier([0.9, 0.2], [True, False]), 3)
    0.025
    """
    return float(np.mean((np.asarray(chances) - np.asarray(outcomes)) ** 2))


def auc(chances: Sequence[float], outcomes: Sequence[bool]) -> float:
    """Return how often something that happened had a higher chance than something that did not.

    Ties count half. For outcomes at a fixed horizon this is also the C-index.

    Examples
    --------
    >>> auc([0.9, 0.5, 0.5, 0.1], [True, True, False, False])
    0.875
    """
    values, happened = np.asarray(chances), np.asarray(outcomes, bool)
    differences = values[happened][:, None] - values[~happened]
    return float((np.sign(differences).mean() + 1) / 2)


def calibration(chances: Sequence[float], outcomes: Sequence[bool]) -> list[dict[str, Any]]:
    """Return for each tenth of the scale the mean ``forecast``, the share ``observed``, ``n``."""
    values, happened = np.asarray(chances), np.asarray(outcomes)
    bins = np.minimum(values * BINS, BINS - 1).astype(int)
    return [
        {
            "forecast": float(values[bins == index].mean()),
            "observed": float(happened[bins == index].mean()),
            "n": int((bins == index).sum()),
        }
        for index in np.unique(bins)
    ]


def calibration_gap(chances: Sequence[float], outcomes: Sequence[bool]) -> float:
    """Return the mean distance between forecast and observed over the bins, weighted by size."""
    bins = calibration(chances, outcomes)
    gaps = (abs(item["forecast"] - item["observed"]) * item["n"] for item in bins)
    return float(sum(gaps) / len(chances))
