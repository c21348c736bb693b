"""Scoring the chance of the next vote, on the days before each vote that the library follows."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from datetime import date, timedelta
from statistics import fmean
from typing import NamedTuple

from backtest.aggregation import round_floats
from backtest.metrics import brier
from backtest.scoring import Row
from formateur.forecasting.next_vote import SURPRISE, VOTE_BANDS, NextVote
from formateur.record.events import HeldBallot, LostSitting
from formateur.record.period import Period
from formateur.storage.files import load_formation

DAYS_BEFORE = (1, 3, 7)
VERDICT_CHANCES = {"blocked": SURPRISE, "open": 1 / 2, "secured": 1 - SURPRISE}


class PastVote(NamedTuple):
    """A vote as it was seen some days before, whether it succeeded, and who was elected."""

    forecast: NextVote
    has_succeeded: bool
    elected: str | None


def past_votes(formation: Period, days_before: int) -> Iterator[PastVote]:
    """Yield each vote that was the next one called so many days before; a day's ballots are one."""
    held: dict[tuple[str, date], list[HeldBallot]] = {}
    for entry in formation.entries:
        if isinstance(event := entry.what, LostSitting):
            held.setdefault((event.step, entry.day), [])
        elif isinstance(event, HeldBallot) and event.outcome != "void":
            held.setdefault((event.step, entry.day), []).append(event)
    for (step, day), ballots in held.items():
        earlier = day - timedelta(days=days_before)
        vote = NextVote.of(formation.on(earlier)) if earlier >= formation.begins else None
        if vote is None or (vote.key.step, vote.day) != (step, day):
            continue
        passed = [ballot for ballot in ballots if ballot.outcome == "passed"]
        elected = passed[-1].elected or passed[-1].candidate if passed else None
        yield PastVote(vote, bool(passed) != vote.must_fail, elected)


def score_votes(formation_id: str) -> list[Row]:
    """Return a row for each vote of one of the library's formations, at each of `DAYS_BEFORE`."""
    formation, rows = load_formation(formation_id), []
    for days in DAYS_BEFORE:
        for vote, has_succeeded, _ in past_votes(formation, days):
            rows.append({
                "formation": formation_id,
                "day": str(vote.key.situation.day),
                "days": days,
                "model": vote.success,
                "verdict": VERDICT_CHANCES[vote.key.outlook],
                "has_succeeded": has_succeeded,
                "band": vote.band,
                "has_passed": has_succeeded != vote.must_fail,
            })  # fmt: skip
    return rows


def summarize_votes(rows: Sequence[Row], first_eves: Collection[tuple[str, str]]) -> Row:
    """Return the Brier scores by sample, and how many votes of each band passed.

    ``first_eves`` has the formation and the day of each eve on which the model was designed.
    """
    eves = [row for row in rows if row["days"] == 1]
    seen = [row for row in eves if (row["formation"], row["day"]) in first_eves]
    blocked = Counter(row["formation"] for row in eves if row["verdict"] == SURPRISE)
    largest = dict(blocked.most_common(2))
    samples = {
        "eve": seen,
        "eve_without_deadlocks": [row for row in seen if row["formation"] not in largest],
        "eve_added": [row for row in eves if row not in seen],
        "three_days": [row for row in rows if row["days"] == DAYS_BEFORE[1]],
        "seven_days": [row for row in rows if row["days"] == DAYS_BEFORE[2]],
    }
    bands = {band: _band_counts(band, eves, largest) for band in (*VOTE_BANDS, "open")}
    scores = {name: _vote_scores(sample) for name, sample in samples.items() if sample}
    return {"samples": round_floats(scores), "bands": bands, "deadlocks": sorted(largest)}


def _band_counts(band: str, eves: Sequence[Row], deadlocks: Collection[str]) -> Row:
    inside = [row for row in eves if row["band"] == band]
    return {
        "n": len(inside),
        "passed": sum(row["has_passed"] for row in inside),
        "in_deadlocks": sum(row["formation"] in deadlocks for row in inside),
    }


def _vote_scores(rows: Sequence[Row]) -> Row:
    outcomes = [row["has_succeeded"] for row in rows]
    return {
        "n": len(rows),
        "model": brier([row["model"] for row in rows], outcomes),
        "verdict": brier([row["verdict"] for row in rows], outcomes),
        "base_rate": brier([fmean(outcomes)] * len(rows), outcomes),
    }
