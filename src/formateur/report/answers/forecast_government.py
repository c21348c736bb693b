"""The forecast for a government in office: whether it lasts, and the next election."""

from collections.abc import Iterator
from dataclasses import replace

import numpy as np

from formateur.analysis.findings.government import find_unconfirmed_government, is_leaving
from formateur.forecasting.prediction import PollForecast, Prediction, Unavailable
from formateur.forecasting.saved import YEAR
from formateur.forecasting.simulation import FITTED_UNTIL, is_fitted_in
from formateur.forecasting.survival import BANDS, band_of
from formateur.forecasting.track_record import track_record
from formateur.polling.electoral_law import electoral_system_of
from formateur.polling.seat_allocation import describe_count
from formateur.record.derived.bargaining import is_only_fall_known
from formateur.record.derived.completeness import is_count_current
from formateur.record.model.polls import PollAverage, list_members
from formateur.record.situation import Situation
from formateur.report.answers import forecast_tables as tables
from formateur.report.answers.forecast_distribution import Distribution
from formateur.report.answers.forecast_plan import (
    ForecastPlan,
    by_model,
    describe_cabinets,
    describe_gaps,
    describe_minority,
    describe_remedy,
    describe_unavailable,
    describe_weights,
    describe_withheld,
    polled_place,
)
from formateur.report.document.messages import (
    format_day,
    format_month,
    phrase,
    say_hint,
    say_note,
    sum_evidence,
)
from formateur.report.document.sections import Row, Sentence, Table, Tag
from formateur.report.wording.chances import format_percent, model_evidence, name_chance
from formateur.report.wording.drafts import Draft, compose, compose_line, draft, draft_note
from formateur.report.wording.fact_evidence import dissolution_evidence
from formateur.report.wording.naming import Names

NARROW_LEAD = 2  # points
LARGE_REST = 15  # per cent that polls give to no list; so much may hide a party or the undecided
OPEN = (0.125, 0.875)  # chances between which a question counts as open


def plan_government(prediction: Prediction, *, full: bool, has_remedy: bool) -> ForecastPlan:
    """Return whether the cabinet lasts, and what the polls say; a near election comes first."""
    polls = prediction.polls
    if isinstance(polls, PollForecast):
        return _plan_with_polls(prediction, polls, full=full, has_remedy=has_remedy)
    return _plan_without_polls(prediction, polls, has_remedy=has_remedy)


def describe_election_ahead(prediction: Prediction) -> list[Draft]:
    """Say that an election comes in place of a government, and when; nothing if none does."""
    situation, day = prediction.situation, prediction.next_election
    if not situation.awaits_government or prediction.is_forming or situation.abolition:
        return []
    if is_only_fall_known(situation) or (day and day < prediction.today):
        return []
    date = format_day(day, situation.day) if day and prediction.announcement else None
    message = draft("forecast-election-decides", prediction.announcement, date=date)
    return [message.resting_on(dissolution_evidence(situation))]


def _plan_with_polls(
    prediction: Prediction, polls: PollForecast, *, full: bool, has_remedy: bool
) -> ForecastPlan:
    """Lead with the odds on cabinets if the election is near; otherwise with the seats."""
    situation, plan = prediction.situation, ForecastPlan()
    model = model_evidence("polls", *_describe_poll_record(prediction, polls))
    has_odds = polls.cabinets is not None and not prediction.withheld_after_election
    votes = tables.vote_table(polls)
    plan.tables.append(votes)
    if not prediction.poll:
        plan.tables += [tables.trend_table(polls), tables.single_poll_table(polls)]
    plan.tables.append(tables.majority_table(polls.opportunity, polls, has_odds=has_odds))
    is_far = not (polls.election_day or prediction.poll)
    when = "today"
    if polls.election_day:
        day = format_day(polls.election_day, situation.day)
        when = phrase("forecast-polling-day", date=day, is_set=polls.is_day_set)

    news = [*_describe_seats(polls, votes, when)]
    if polls.cabinets is None:
        plan.distribution = Distribution(election=polls.election)
        news.append(plan.ask_for_positions(polls.opportunity, has_remedy=has_remedy))
    elif withheld := prediction.withheld_after_election:
        plan.add_cabinets(polls.cabinets, full=full, election=polls.election)
        plan.withhold(withheld)
        plan.caveats += compose(situation, describe_withheld(withheld, prediction))
    else:
        first, *others = describe_cabinets(polls.cabinets, when)
        news = [first.amend(opens=True), *others, describe_minority(polls.cabinets)]
        plan.add_cabinets(polls.cabinets, full=full, election=polls.election)
        plan.caveats += describe_gaps(polls.opportunity)
    if (rest := round(100 - sum(polls.average.shares.values()))) >= LARGE_REST:
        news.insert(1, draft_note("forecast-unaccounted", rest=rest))
    is_in_talks = prediction.survival is Unavailable.IN_TALKS and not prediction.poll
    if is_in_talks or (is_far and (prediction.baseline or _is_changing(prediction))):
        plan.news += filter(None, [_explain_no_survival(prediction)])
    # The polls know nothing of a scenario, so their seats are no answer to it.
    is_aside = plan.news or prediction.next_vote or (prediction.baseline and not has_odds)
    on_election = plan.election if is_aside else plan.news
    on_election += by_model(news, model)
    if is_far and not _explain_no_survival(prediction):
        _add_survival(plan, prediction)
        on_election = plan.election
    on_election += by_model(_describe_lists(polls, situation), model)

    plan.caveats += _describe_average(prediction, polls.average)
    plan.caveats += _describe_count(prediction, polls)
    plan.scores += _describe_poll_record(prediction, polls)
    if not prediction.untested:
        plan.scores.append(describe_weights(prediction))
    return plan


def _plan_without_polls(
    prediction: Prediction, reason: Unavailable, *, has_remedy: bool
) -> ForecastPlan:
    situation, plan = prediction.situation, ForecastPlan()
    no_survival = _explain_no_survival(prediction)
    is_at_risk = _is_changing(prediction)
    if no_survival is None:
        _add_survival(plan, prediction)
    is_aside = plan.news or prediction.next_vote or prediction.baseline or is_at_risk
    on_election = plan.election if is_aside else plan.news
    if reason is Unavailable.DISTRICTS:
        on_election += add_average(plan, prediction, has_remedy=has_remedy)
    no_polls = [describe_unavailable(reason, prediction)]
    if has_remedy:
        no_polls += describe_remedy(reason, situation)
    if no_survival is None:
        if not prediction.untested:
            plan.scores.append(describe_weights(prediction))
        plan.caveats += [compose_line(situation, line) for line in no_polls]
        return plan
    on_election += no_polls
    if is_at_risk or (not situation.awaits_government and reason is not prediction.survival):
        plan.news.append(no_survival)
    return plan


def _is_changing(prediction: Prediction) -> bool:
    """True if a government is on its way out or in, which is nearer than any election."""
    situation = prediction.situation
    if prediction.survival is Unavailable.IN_TALKS:
        return True
    return is_leaving(situation) or find_unconfirmed_government(situation) is not None


def add_average(plan: ForecastPlan, prediction: Prediction, *, has_remedy: bool) -> list[Draft]:
    """Add the poll average of a polity whose seats are not forecast; return who is ahead in it."""
    if not (average := prediction.average):
        if has_remedy and (place := polled_place(prediction.situation)):
            plan.caveats.append(say_note("forecast-no-average"))
            plan.caveats.append(say_hint("forecast-no-average-hint", place=place))
        return []
    plan.tables.append(tables.average_table(average, prediction.situation))
    plan.caveats += _describe_average(prediction, average)
    return _describe_ahead(average, prediction.situation)


def _explain_no_survival(prediction: Prediction) -> Draft | None:
    """Say why it is not forecast whether the cabinet lasts; None if it is."""
    if is_leaving(prediction.situation):
        return draft_note("forecast-leaving", who=Names(prediction.situation).head)
    if (vote := prediction.next_vote) and vote.is_on_government and vote.key.outlook != "secured":
        return draft_note("forecast-vote-first")
    if find_unconfirmed_government(prediction.situation):
        return draft_note("forecast-unconfirmed")
    if isinstance(prediction.survival, Unavailable):
        return describe_unavailable(prediction.survival, prediction)
    return None


def _add_survival(plan: ForecastPlan, prediction: Prediction) -> None:
    """Add the cabinet's chance to last a year: a sentence, a table for programs, and notes."""
    situation, names = prediction.situation, Names(prediction.situation)
    band, bounds = band_of(float(prediction.survival)), (0, *BANDS, 1)
    withheld = prediction.untested
    row = {
        "question": "unchanged_in_a_year",
        "low": bounds[band],
        "high": bounds[band + 1],
        "chance": float(prediction.survival),
        "withheld": withheld and withheld.value,
    }
    plan.tables.insert(0, Table("", [row], {}, topic="survival"))
    if withheld:
        plan.news += describe_withheld(withheld, prediction)
        return
    record = track_record()["survival"]["bands"][band]
    share = format_percent(record["observed"])
    score = say_note("forecast-record-survival", number=record["n"], share=share)
    low, high = (round(100 * bound) for bound in BANDS)
    until = format_month(situation.day + YEAR)
    chance = draft("forecast-survival", who=names.head, band=band, low=low, high=high, until=until)
    if not is_count_current(situation):
        plan.news.append(draft_note("forecast-unsettled"))
    plan.news.append(chance.resting_on(model_evidence("survival", score)))
    if prediction.is_president_due:
        plan.news.append(draft_note("forecast-president-due"))
    plan.caveats.append(say_note("forecast-unchanged", office=names.office()))
    plan.scores.append(score)


def _describe_seats(polls: PollForecast, votes: Table, when: str) -> Iterator[Draft]:
    """Give the largest list's seats in ``votes``, and the government's chance of a majority."""
    opportunity, situation = polls.opportunity, polls.opportunity.situation
    largest = max(votes.rows, key=lambda row: row["seats"])
    party, seats = tables.name_lists(situation, [largest["id"]]), largest["seats_range"]
    yield draft("forecast-seats", when=when, party=party, seats=seats, members=largest["members"])
    governing = opportunity.incumbents | opportunity.mask_of(situation.cabinet.support)
    if ids := [contender.id for contender in tables.contenders_in(opportunity, governing)]:
        chance = name_chance(polls.election.majority(np.isin(polls.election.parties, ids)))
        yield draft("forecast-majority", parties=tables.name_lists(situation, ids), chance=chance)


def _describe_lists(polls: PollForecast, situation: Situation) -> list[Draft]:
    """Say who is ahead in the polls, and who may miss the threshold."""
    drafts = _describe_ahead(polls.average, situation)
    chances = zip(polls.election.parties, polls.election.wins_seats, strict=True)
    if unsure := [key for key, chance in chances if OPEN[0] <= chance < OPEN[1]]:
        parties, system = tables.name_lists(situation, unsure), electoral_system_of(situation)
        has_threshold = bool(system and all(map(system.threshold_of, unsure)))
        drafts.append(draft("forecast-threshold", parties=parties, has_threshold=has_threshold))
    return drafts


def _describe_ahead(average: PollAverage, situation: Situation) -> list[Draft]:
    (first, share), *others = average.shares.items()
    lead = round(share - (others[0][1] if others else 0), 1)
    party, is_narrow = tables.name_lists(situation, [first]), lead < NARROW_LEAD
    polls = sum_evidence("evidence-polls", credits="; ".join(average.credits))
    return (
        [
            draft(
                "forecast-ahead", party=party, share=round(round(share, 1)), is_narrow=is_narrow
            ).resting_on(polls)
        ]
        if lead
        else []
    )


def _describe_average(prediction: Prediction, average: PollAverage) -> Iterator[Sentence]:
    """Yield the age and credit of the polls."""
    if prediction.poll:
        rest = round(100 - sum(average.shares.values()))
        yield say_note("forecast-typed", rest=max(rest, 0)).tagged(Tag.TYPED_POLL)
        return
    age = say_note(
        "forecast-polls",
        is_own=average.is_own,
        number=average.pollsters,
        newest=format_day(average.newest, average.day),
        days=round(average.mean_age_days),
        day=format_day(average.day, average.day),
    )
    yield replace(age, is_assumed=average.is_own)
    for credit in average.credits:
        yield say_note("forecast-credit", credits=credit).tagged(Tag.CREDIT)


def _describe_count(prediction: Prediction, polls: PollForecast) -> Iterator[Sentence]:
    """Yield the law by which seats are counted, and what the count leaves out."""
    situation = prediction.situation
    if not (system := electoral_system_of(situation)):
        return
    yield say_note(
        "forecast-law", text=describe_count(system.on(polls.election_day or prediction.today))
    )
    if system.note:
        yield say_note("forecast-count", note=system.note)
    for list_id in polls.average.shares:
        if list_members(list_id) != (list_id,):
            name, threshold = tables.name_lists(situation, [list_id]), system.threshold_of(list_id)
            yield say_note("forecast-alliance", party=name, threshold=round(threshold, 2))


def _describe_poll_record(prediction: Prediction, polls: PollForecast) -> Iterator[Sentence]:
    """Yield how such forecasts did at this distance from an election, here and elsewhere."""
    if polls.election_day is None:
        yield say_note("forecast-record-today")
    else:
        yield from _describe_scores(polls, (polls.election_day - prediction.today).days)
    if prediction.today.year < FITTED_UNTIL:
        yield say_note("forecast-poll-hindsight", year=str(FITTED_UNTIL))


def _describe_scores(polls: PollForecast, days: int) -> Iterator[Sentence]:
    polity = polls.opportunity.polity
    record = track_record()["polls" if is_fitted_in(polity) else "lists"]
    scores = min(record["horizons"], key=lambda scores: abs(scores["days"] - days))
    sample = {
        "number": scores["n"],
        "days": scores["days"],
        "share": format_percent(scores["model"]["in_80"]),
    }
    if is_fitted_in(polity):
        forward = (row for row in record["chain"] if row["since"] == FITTED_UNTIL)
        whole = next(row for row in forward if row["days"] == scores["days"])
        is_better = whole["brier"] < whole["incumbents_brier"]
        yield say_note("forecast-record-polls", **sample, elections=whole["n"], is_better=is_better)
        return
    yield say_note(
        "forecast-record-lists", **sample, wins=scores["wins"], cabinets=scores["cabinets"]
    )
    own: Row = next((row for row in record["countries"] if row["polity"] == polity.id), {})
    yield say_note("forecast-record-here", wins=own.get("wins", 0), cabinets=own.get("cabinets", 0))
