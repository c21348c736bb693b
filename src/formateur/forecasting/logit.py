"""The conditional logit (McFadden 1974): choice probabilities, and weights by Newton's method."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from formateur.forecasting.precedents import Floats

MAX_STEPS = 60
TOLERANCE = 1e-3  # weights are kept with two decimals


@dataclass(frozen=True, slots=True)
class ObservedChoice:
    """One observed choice among alternatives.

    Attributes
    ----------
    features
        Of shape (alternatives, features).
    chosen
        The index of the alternative that was taken.
    offset
        A fixed part of each alternative's utility.
    """

    features: Floats
    chosen: int
    weight: float = 1.0
    offset: Floats | float = 0.0


def softmax(utilities: Floats) -> Floats:
    """Return choice probabilities from utilities, along the last axis."""
    odds: Floats = np.exp(utilities - utilities.max(axis=-1, keepdims=True))
    odds /= odds.sum(axis=-1, keepdims=True)
    return odds


def fit_logit(choices: Sequence[ObservedChoice], prior: Floats, ridge: float = 1.0) -> Floats:
    """Return the weights that maximise the likelihood, less ``ridge / 2 * |weights - prior|²``.

    The objective is strictly concave, so the result is unique; without choices it is ``prior``.

    Examples
    --------
    The second of two alternatives is taken three times in four, so its odds are 3 to 1:

    >>> choices = [ObservedChoice(np.array([[0.0], [1.0]]), chosen) for chosen in (1, 1, 1, 0)]
    >>> round(float(np.exp(fit_logit(choices, np.zeros(1), ridge=1e-9)[0])), 2)
    3.0
    """
    weights = prior.astype(float)
    for _ in range(MAX_STEPS):
        gradient, curvature = ridge * (prior - weights), ridge * np.eye(len(weights))
        for choice in choices:
            features = choice.features
            chances = softmax(features @ weights.astype(features.dtype) + choice.offset)
            centered = features - chances @ features
            gradient += choice.weight * centered[choice.chosen]
            curvature += choice.weight * (centered.T * chances) @ centered
        step = np.linalg.solve(curvature, gradient)
        weights += step / max(1, np.abs(step).max())  # a full step overshoots far from the optimum
        if np.abs(step).max() < TOLERANCE:
            break
    return weights
