"""When and how a wait may end: dates, the chance within 30 days, deadlines and precedents."""

from collections.abc import Iterator
from statistics import median

from formateur.analysis.findings.stakes import DissolutionAtStake, find_stakes
from formateur.forecasting.precedents import HALF
from formateur.forecasting.prediction import WAIT_CHANCES, Prediction
from formateur.forecasting.progress import MONTH, Progress
from formateur.forecasting.repeat_elections import RepeatElections
from formateur.forecasting.talks import OWN_WAITS, own_waits
from formateur.forecasting.track_record import track_record
from formateur.history.waits import all_waits
from formateur.record.derived.party_sizes import has_majority
from formateur.record.situation import Situation
from formateur.report.answers.forecast_plan import ForecastPlan
from formateur.report.document.messages import format_day, join, phrase, say_note, sum_evidence
from formateur.report.document.sections import Sentence, Table
from formateur.report.lead.lead_dates import describe_tries
from formateur.report.listings.wait_precedents import comparable_parliaments, is_awaiting_government
from formateur.report.parts.upcoming import deadline_evidence, deadline_task, describe_limit
from formateur.report.wording.chances import (
    MOST_LIKELY,
    format_percent,
    model_evidence,
    name_chance,
)
from formateur.report.wording.drafts import Draft, draft
from formateur.report.wording.fact_evidence import rule_evidence
from formateur.report.wording.naming import Names

FEWEST_PRECEDENTS = 5


def add_wait(plan: ForecastPlan, prediction: Prediction) -> None:
    """Add when a formation may end, and whether in an election; in a deadlock, that comes first."""
    situation, progress = prediction.situation, prediction.progress
    if progress is None:
        return
    month = _add_month(plan, prediction)
    past = [*_describe_repeats(progress.past)] if is_awaiting_government(situation) else []
    if progress.is_deadlocked:
        ending, *rules = _describe_ending(progress)
        ending = ending.resting_on(sum_evidence("evidence-deadlock"))
        outlook = [*_describe_failed_attempts(progress), *month, *past]
        plan.news = [ending, *outlook[:1], *plan.news, *rules, *outlook[1:]]
    else:
        plan.news += month
    is_open = not (progress.is_deadlocked or _has_winner(progress))
    if is_open and progress.limit:
        plan.news.append(describe_limit(progress.limit, situation))
    if prediction.unavailable:
        plan.news += describe_past_waits(situation)
    else:
        _add_dates(plan, prediction)
    if is_open and not progress.limit:
        plan.news.append(_describe_election_rule(progress))
    if is_open:
        plan.news += past


def _has_winner(progress: Progress) -> bool:
    return bool(progress.opportunity.shares.max() > HALF)


def _describe_ending(progress: Progress) -> Iterator[Draft]:
    """Say that a formation is deadlocked, and what the law does about that."""
    situation, limit, past = progress.situation, progress.limit, progress.past
    if limit and limit.started and progress.last_day and progress.last_day >= situation.day:
        yield draft(
            "forecast-deadline",
            date=Names(situation).day(progress.last_day),
            task=deadline_task(limit.id, situation.procedure),
            cite=limit.started.cite,
        ).resting_on(deadline_evidence(limit.started, situation))
        return
    yield draft("forecast-stalled", rule=past.rule, cite=past.cite).resting_on(
        rule_evidence(situation, cite=past.cite)
    )
    if limit:
        yield describe_limit(limit, situation)
    elif isinstance(stakes := find_stakes(situation), DissolutionAtStake):
        yield describe_tries(stakes, situation, is_called=False)


def _describe_failed_attempts(progress: Progress) -> Iterator[Draft]:
    """Count how the followed waits ended in which an attempt failed under rules that dissolve."""
    if progress.past.rule != "follows":
        return
    day, polity = str(progress.situation.day), progress.opportunity.polity.id
    ended = [wait for wait in track_record()["month"]["deadlocks"] if wait["ended"] < day]
    is_blocked = not progress.has_free_majority
    if is_blocked:
        ended = [wait for wait in ended if wait["was_blocked"]]
    own = [wait for wait in ended if wait["polity"] == polity]
    if len(ended) >= FEWEST_PRECEDENTS:
        yield draft(
            "forecast-deadlock-precedents",
            number=len(ended),
            elections=sum(wait["outcome"] == "election" for wait in ended),
            is_blocked=is_blocked,
            own=len(own),
            own_elections=sum(wait["outcome"] == "election" for wait in own),
        ).resting_on(sum_evidence("evidence-waits"))


def _describe_election_rule(progress: Progress) -> Draft:
    situation, past = progress.situation, progress.past
    return draft("forecast-election-rule", rule=past.rule, cite=past.cite).resting_on(
        rule_evidence(situation, cite=past.cite)
    )


def _describe_repeats(past: RepeatElections) -> Iterator[Draft]:
    has_precedent = len(past.waits) > 1 or past.repeated  # one case gives no rate
    if has_precedent and past.rule != "forbidden":
        yield draft(
            "forecast-election-precedents",
            number=len(past.waits),
            repeated=len(past.repeated),
            year=str(past.repeated[-1].end_day.year) if past.repeated else None,
        ).resting_on(sum_evidence("evidence-waits"))


def describe_past_waits(situation: Situation) -> Iterator[Draft]:
    """Give a polity's own past waits and, while it waits, how those as long ended elsewhere."""
    past, is_waiting = RepeatElections.of(situation), is_awaiting_government(situation)
    if waits := [wait for wait in past.waits if wait.is_governed][-OWN_WAITS:]:
        listed = (
            phrase("forecast-past-wait", days=wait.days, year=str(wait.election.year))
            for wait in waits
        )
        days = situation.days_since_election if is_waiting else 0
        yield draft("forecast-past-waits", waits=join(listed), days=days).resting_on(
            sum_evidence("evidence-waits")
        )
    if is_waiting and not has_majority(situation):
        yield from _describe_base_rate(situation)
    elif past.repeated:  # or the waits would hide those that brought no government
        yield from _describe_repeats(past)


def _describe_base_rate(situation: Situation) -> Iterator[Draft]:
    """Say how the waits ended that lasted as long, in the countries that are covered in full."""
    ended = (wait for wait in comparable_parliaments() if wait.end_day <= situation.day)
    as_long = [wait for wait in ended if wait.days_in_search >= situation.days_since_election]
    if len(as_long) > 1:
        governed = sum(wait.is_governed for wait in as_long)
        yield draft("forecast-base-rate", number=len(as_long), governed=governed).resting_on(
            sum_evidence("evidence-waits")
        )


def _add_month(plan: ForecastPlan, prediction: Prediction) -> list[Draft]:
    """Add the table and the score of the chance within 30 days; return its sentence, if any."""
    situation, chance = prediction.situation, prediction.within_month
    if chance is None:
        return []
    record = track_record()["month"]["samples"]["tested_countries"]
    score = say_note(
        "forecast-record-month",
        number=record["n"],
        brier=f"{record['brier']:.3f}",
        baseline=f"{record['baseline']:.3f}",
    )
    last_day, names = situation.day + MONTH, Names(situation)
    row = {"chance": chance, "government_by": last_day.isoformat()}
    plan.tables.append(Table("", [row], {}, topic="within_30_days"))
    plan.scores.append(score)
    sentence = draft(
        "forecast-month",
        chance=name_chance(min(chance, MOST_LIKELY)),
        date=format_day(last_day, situation.day),
        as_of=names.day(situation.day) if situation.requested_day else None,
    )
    return [sentence.resting_on(model_evidence("month", score))]


def _add_dates(plan: ForecastPlan, prediction: Prediction) -> None:
    """Add by when a government is expected, and how long this polity took before."""
    wait, situation, days = prediction.wait, prediction.situation, prediction.wait_dates
    if wait is None or prediction.is_end_in_sight:
        return
    withheld = prediction.withheld_dates
    if days:
        rows = [
            {
                "chance": chance,
                "government_by": day.isoformat(),
                "withheld": withheld and withheld.value,
            }
            for chance, day in zip(WAIT_CHANCES, days, strict=True)
        ]
        plan.tables.append(Table("", rows, {}, topic="talks"))
    if days and not withheld:
        is_one_year = {day.year for day in days} == {situation.day.year}
        first, middle, last = (format_day(day, days[0] if is_one_year else None) for day in days)
        as_of = Names(situation).day(situation.day) if situation.requested_day else None
        dates = draft("forecast-wait", first=first, middle=middle, last=last, as_of=as_of)
        plan.news.append(dates.resting_on(model_evidence("talks", _describe_talks_record())))
    own = [past.days for past in own_waits(all_waits(), wait)]
    if len(own) > 1:
        precedents = draft(
            "forecast-own-waits",
            number=len(own),
            least=min(own),
            most=max(own),
            typical=round(median(own)),
            days=0 if days and not withheld else wait.days,
        )
        plan.news.append(precedents.resting_on(sum_evidence("evidence-waits")))


def _describe_talks_record() -> Sentence:
    record = track_record()["talks"]
    share = format_percent(record["model"]["in_80"])
    return say_note("evidence-score-talks", number=record["n"], share=share)
