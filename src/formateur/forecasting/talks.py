"""How long talks take: a log-normal model of the days from an election to a government.

Its main feature is the polity's own past. It is used in place of that past alone because it errs
less forward in time, and its intervals hold; the track record has both.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from math import exp, log
from statistics import NormalDist, fmean

from formateur.history.waits import Wait

OWN_WAITS = 8  # how many of a polity's last are used
OFFSET_DAYS = 7  # added before the logarithm, so that a day or two do not count as a doubling
USUAL_DAYS = 35  # what is assumed of a polity without a past; it weighs as much as one wait
SPREAD = "spread"  # among the weights: the standard deviation of the logarithm


def log_days(days: float) -> float:
    """Return the logarithm of a number of days, after adding `OFFSET_DAYS`."""
    return log(days + OFFSET_DAYS)


def own_waits(waits: Sequence[Wait], wait: Wait) -> list[Wait]:
    """Return the polity's last completed waits before ``wait``, with the same ``is_hung``."""
    earlier = (past for past in waits if past.country == wait.country)
    earlier = (past for past in earlier if past.election < wait.election and past.is_governed)
    return [past for past in earlier if past.is_hung == wait.is_hung][-OWN_WAITS:]


def wait_features(waits: Sequence[Wait], wait: Wait) -> dict[str, float]:
    """Return the features of a wait; nothing of its end is used."""
    own = own_waits(waits, wait)
    parties = [log(max(item.party_count, 1)) for item in (*own, wait)]
    return {
        "constant": 1.0,
        "own_past": fmean([log_days(USUAL_DAYS), *(log_days(past.days) for past in own)]),
        "hung": float(wait.is_hung),
        "log_parties": parties[-1],
        "more_parties_than_before": parties[-1] - fmean(parties),
    }


@dataclass(frozen=True, slots=True)
class TalksForecast:
    """The days from an election to a government, given that none has come after ``waited_days``."""

    distribution: NormalDist
    waited_days: int = 0

    @classmethod
    def of(cls, waits: Sequence[Wait], wait: Wait, weights: Mapping[str, float]) -> TalksForecast:
        """Return the forecast for a wait that has lasted ``wait.days`` so far."""
        mean = sum(weights[name] * value for name, value in wait_features(waits, wait).items())
        return cls(NormalDist(mean, weights[SPREAD]), wait.days)

    @property
    def passed(self) -> float:
        """The chance, seen from polling day, that a government would have come by now."""
        return self.distribution.cdf(log_days(self.waited_days))

    def days(self, chance: float) -> int:
        """Return a quantile of the wait: the days after the election, for a cumulative ``chance``.

        Examples
        --------
        >>> forecast = TalksForecast(NormalDist(log_days(60), 0.5), waited_days=0)
        >>> forecast.days(0.5), TalksForecast(forecast.distribution, waited_days=60).days(0.5)
        (60, 87)
        """
        remaining = max((1 - self.passed) * (1 - chance), 1e-12)
        days = exp(self.distribution.inv_cdf(1 - remaining)) - OFFSET_DAYS
        return max(round(days), self.waited_days)
