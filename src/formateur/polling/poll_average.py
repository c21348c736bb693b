"""The poll average: each pollster's newest poll, weighted by its size and its age."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta
from itertools import chain
from math import fsum, sqrt

from formateur.record.model.polls import MAX_TOTAL, Poll, PollAverage, list_members
from formateur.record.polity import Polity
from formateur.storage.poll_files import shipped_average, shipped_polls, user_polls

HALF_LIFE_DAYS = 7
MAX_AGE_DAYS = 365
MAX_SAMPLE = 3000  # beyond it, a poll's error is no longer that of its sample
DEFAULT_SAMPLE = 1000
RECENT_WEIGHT = 0.1  # of all polls' weight: a list that has less is no longer polled
LEAST_NAMED_WEIGHT = 0.05  # of the heaviest poll's: a month older, and a pollster is not counted
MAJOR_SHARE = 5  # per cent


def newest_polls(polls: Iterable[Poll], day: date, since: date | None = None) -> list[Poll]:
    """Return the polls that `average_polls` averages, oldest first; the arguments are the same.

    Of a pollster's polls of one day, the one given last counts.

    Examples
    --------
    >>> polls = [Poll(date(2025, 2, day), "Alpha", {"spd": 15}) for day in (1, 8, 15)]
    >>> [str(poll.published) for poll in newest_polls(polls, date(2025, 2, 14))]
    ['2025-02-08']
    """
    first = first_counted_day(day, since)
    recent = [poll for poll in polls if first <= poll.published <= day]
    recent.sort(key=lambda poll: poll.key)
    newest = {poll.pollster_key: poll for poll in recent}
    return sorted(newest.values(), key=lambda poll: poll.key)


def average_polls(
    polls: Iterable[Poll], day: date, since: date | None = None
) -> PollAverage | None:
    """Average each pollster's newest poll, as far as it was published by a day.

    A poll's weight is the square root of its sample size (at most 3,000; 1,000 if unknown), and
    halves every seven days. A list's share is the mean over the polls that report it: a missing
    figure is unknown, and not zero. The newest polls say which parties stand together. A list
    drops out once recent polls omit it, unless it is large and they leave room for it.

    Parameters
    ----------
    polls
        Of one polity, in any order.
    day
        Polls published later, or more than 365 days earlier, are left out.
    since
        The day of the last election; only polls published after it count.

    Returns
    -------
    PollAverage or None
        Shares in per cent, scaled only if they are too many. None if no poll counts.

    Examples
    --------
    >>> older = Poll(date(2025, 2, 15), "Alpha", {"spd": 18, "fdp": 4})
    >>> newer = Poll(date(2025, 2, 22), "Beta", {"spd": 15})
    >>> average_polls([older, newer], date(2025, 2, 22)).shares
    {'spd': 16.0, 'fdp': 4.0}
    """
    if not (recent := newest_polls(polls, day, since)):
        return None
    weighted = [(_weight(poll, day), poll) for poll in recent]
    shares = _mean_shares(weighted)
    heaviest = max(weight for weight, _ in weighted)
    weighty = [poll for weight, poll in weighted if weight >= LEAST_NAMED_WEIGHT * heaviest]
    return PollAverage(
        day=day,
        shares=dict(sorted(shares.items(), key=lambda item: -item[1])),
        pollsters=len(weighty),
        newest=recent[-1].published,
        mean_age_days=_mean([(weight, (day - poll.published).days) for weight, poll in weighted]),
        credits=tuple(sorted({poll.credit for poll in recent} - {""})),
        is_own=any(not poll.credit for poll in recent),
    )


def _mean_shares(weighted: Sequence[tuple[float, Poll]]) -> dict[str, float]:
    """Return each list's mean share; the polls come with their weights, oldest first."""
    total, newest = fsum(weight for weight, _ in weighted), weighted[-1][1]
    shares: dict[str, float] = {}
    for list_id in _current_lists(poll for _, poll in reversed(weighted)):
        figures = ((weight, share_of(list_id, poll)) for weight, poll in weighted)
        reports = [(weight, share) for weight, share in figures if share is not None]
        share, weight = _mean(reports), fsum(weight for weight, _ in reports) / total
        has_room = fsum(shares.values()) + share <= MAX_TOTAL
        is_polled = list_id in newest.shares or weight >= 1 / 2
        if is_polled or (has_room and (weight >= RECENT_WEIGHT or share >= MAJOR_SHARE)):
            shares[list_id] = share
    whole = fsum(shares.values())
    scale = 100 / whole if whole > MAX_TOTAL else 1  # older polls have a new party's voters too
    return {key: shares[key] * scale for key in sorted(shares) if shares[key]}


def _current_lists(polls: Iterable[Poll]) -> list[str]:
    """Return the lists of some polls, with each party on that of the first poll that has it."""
    lists: list[str] = []
    placed: set[str] = set()
    for list_id in chain.from_iterable(sorted(poll.shares) for poll in polls):
        if placed.isdisjoint(members := list_members(list_id)):
            lists.append(list_id)
            placed.update(members)
    return lists


def share_of(list_id: str, poll: Poll) -> float | None:
    """Return a list's share in a poll, which may give all of its parties apart."""
    if list_id in poll.shares:
        return poll.shares[list_id]
    members = {*list_members(list_id)}
    parts = [key for key in poll.shares if members.issuperset(list_members(key))]
    return fsum(poll.shares[key] for key in parts) if {*list_members(*parts)} == members else None


def average_on(polity_id: str, day: date, since: date | None) -> PollAverage | None:
    """Return a polity's poll average on a day, from the files on this computer.

    The user's polls are averaged together with the shipped newest figure of each pollster. If that
    gives nothing, or the last shipped weekly average has a newer poll, that average is returned,
    aged to ``day``. Nothing published after ``day`` enters either.

    Parameters
    ----------
    polity_id
        It names the files.
    day, since
        As for `average_polls`.

    Returns
    -------
    PollAverage or None
        Shares in per cent. None without a poll of the last 365 days that is later than ``since``.

    Raises
    ------
    RecordError
        If the user's file of polls is damaged.

    Examples
    --------
    >>> average = average_on("germany", date(2025, 2, 22), date(2021, 9, 26))
    >>> list(average.shares)[:3]
    ['cdu_csu', 'afd', 'spd']
    """
    imported = user_polls(polity_id, first_counted_day(day, since), day)
    return average_with(polity_id, imported, day, since)


def average_with(
    polity_id: str, polls: Iterable[Poll], day: date, since: date | None
) -> PollAverage | None:
    """Return what `average_on` would return if the user's polls were ``polls``.

    Examples
    --------
    >>> poll = Poll(date(2025, 2, 22), "Alpha", {"ff": 22})
    >>> average_with("ireland", [poll], date(2025, 3, 1), None).mean_age_days
    7.0
    """
    average = average_polls([*shipped_by(polity_id, day), *polls], day, since)
    weekly = shipped_average(polity_id, day)
    if not weekly or weekly.newest < first_counted_day(day, since):
        return average
    if average and average.newest >= weekly.newest:
        return average
    return replace(weekly, day=day, mean_age_days=weekly.mean_age_days + (day - weekly.day).days)


def shipped_by(polity_id: str, day: date) -> list[Poll]:
    """Return each pollster's newest shipped poll, or none if any of them is later than ``day``.

    Those that are old enough would be a selection made with hindsight.
    """
    shipped = shipped_polls(polity_id)
    if any(poll.published > day for poll in shipped):
        return []
    return shipped


def last_election(polity: Polity, day: date) -> date | None:
    """Return the day of the last election in a polity's history up to ``day``; None if none.

    Examples
    --------
    >>> import formateur as fm
    >>> str(last_election(fm.load("Germany"), date(2025, 2, 22)))
    '2021-09-26'
    """
    elections = (entry.day for entry in polity.corrected_history if entry.event.kind == "election")
    return max((election for election in elections if election <= day), default=None)


def first_counted_day(day: date, since: date | None) -> date:
    """Return the first day whose polls count on ``day``, if the last election was ``since``."""
    return max(day - timedelta(MAX_AGE_DAYS), (since or date.min) + timedelta(1))


def _weight(poll: Poll, day: date) -> float:
    size = min(poll.sample_size or DEFAULT_SAMPLE, MAX_SAMPLE)
    return float(sqrt(size) * 0.5 ** ((day - poll.published).days / HALF_LIFE_DAYS))


def _mean(weighted: list[tuple[float, float]]) -> float:
    total = fsum(weight for weight, _ in weighted)
    # Rounded, so that polls which all say 1 % do not average a hair less.
    return round(fsum(weight * value for weight, value in weighted) / total, 10)
