"""The poll average week by week, with the range that the error model puts around it."""

from collections.abc import Iterator
from datetime import date, timedelta
from statistics import NormalDist

import numpy as np

from formateur.forecasting.precedents import Floats
from formateur.forecasting.simulation import concentration, expected_shares
from formateur.polling.poll_average import average_with, first_counted_day, shipped_by
from formateur.record.model.polls import Poll, PollAverage
from formateur.storage.poll_files import shipped_averages, user_polls

SATURDAY = 5  # the day of the shipped averages


def earlier_averages(polity_id: str, day: date, since: date | None) -> Iterator[PollAverage]:
    """Yield the average on each Saturday before ``day`` that ends a week with a new poll.

    Parameters
    ----------
    polity_id
        Names the files of shipped averages and of the user's polls.
    day
        The weeks are those of the 365 days before it, oldest first.
    since
        The day of the last election; only weeks after it count.

    Examples
    --------
    >>> weeks = earlier_averages("germany", date(2025, 3, 22), since=date(2025, 2, 23))
    >>> [str(week.day) for week in weeks]
    ['2025-03-08', '2025-03-15']
    """
    first, last = first_counted_day(day, since), day - timedelta(1)
    weeks = {week.day: week for week in shipped_averages(polity_id, first, last)}
    imported = user_polls(polity_id, first_counted_day(first, since), last)
    for saturday in {_end_of_week(poll.published) for poll in imported}:
        if first <= saturday <= last and (
            average := average_with(polity_id, imported, saturday, since)
        ):
            weeks[saturday] = average
    for saturday in sorted(weeks):
        if weeks[saturday].newest > (since or date.min):
            yield weeks[saturday]


def single_polls(polity_id: str, day: date, since: date | None) -> list[Poll]:
    """Return the polls at hand in the weeks of `earlier_averages` and up to ``day``, oldest first.

    The library has only each pollster's newest poll; a user may have imported the others.
    """
    first = first_counted_day(day, since)
    polls = {}
    for poll in shipped_by(polity_id, day) + user_polls(polity_id, first, day):
        if poll.published >= first:
            polls[poll.key] = poll
    return [polls[key] for key in sorted(polls)]


def vote_quantiles(average: PollAverage, days_ahead: float, level: float) -> Floats:
    """Return a quantile of each party's share of the vote, from 0 to 1, without drawing results.

    Under the Dirichlet error model of `forecast_election`, a single share has a beta distribution.
    Its quantile is approximated, to about a tenth of a point.

    References
    ----------
    Abramowitz and Stegun (1964), *Handbook of Mathematical Functions*, 26.6.15 (Paulson's).

    Examples
    --------
    >>> eve = date(2025, 2, 22)
    >>> average = PollAverage(eve, {"spd": 15}, 8, eve, mean_age_days=7)
    >>> vote_quantiles(average, days_ahead=1, level=0.1).round(3)
    array([0.125])
    """
    total = concentration(average, days_ahead)
    alpha = total * expected_shares(average)[:-1]
    beta = total - alpha
    # The cube root of each of the two gamma variables is nearly normal, with mean 1 less variance.
    own, others, deviate = 1 / (9 * alpha), 1 / (9 * beta), NormalDist().inv_cdf(level)
    variance = own * (1 - others) ** 2 + others * (1 - own) ** 2 - own * others * deviate**2
    root = (1 - own) * (1 - others) + deviate * np.sqrt(np.maximum(variance, 0))
    ratio = np.maximum(root / ((1 - others) ** 2 - others * deviate**2), 0) ** 3
    quantiles: Floats = alpha * ratio / (alpha * ratio + beta)
    return quantiles


def _end_of_week(day: date) -> date:
    return day + timedelta((SATURDAY - day.weekday()) % 7)
