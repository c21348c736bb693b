"""The forecast of a scenario, which may have one typed poll, and what the count says of it."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from formateur.errors import FormateurError
from formateur.forecasting.prediction import Prediction, Unavailable, Withheld
from formateur.formatting import sentence
from formateur.polling.electoral_law import electoral_system_of
from formateur.polling.typed_poll import PartyFigures, looks_like_poll, parse_poll
from formateur.record.model.polls import Poll
from formateur.record.situation import Situation
from formateur.report.answers.assumptions import assume
from formateur.report.answers.forecast_plan import (
    ForecastPlan,
    describe_remedy,
    describe_unavailable,
)
from formateur.report.answers.scenario_report import what_if
from formateur.report.document.sections import Sentence
from formateur.report.wording.drafts import compose
from formateur.scenarios.scenario import WHAT_IF, Scenario, advance_to, apply_events


def read_assumptions(
    subject: Situation | Scenario, assumptions: Sequence[Any]
) -> tuple[Scenario, Poll | None]:
    """Return the scenario of all sentences but a poll, and that poll."""
    scenario = subject if isinstance(subject, Scenario) else Scenario(subject, subject)
    polls = [
        text
        for text in assumptions
        if isinstance(text, str | PartyFigures) and looks_like_poll(text)
    ]
    if Prediction(scenario.after).unavailable:
        polls = []  # without a forecast, a poll is a scenario like any other
    if others := [text for text in assumptions if text not in polls]:
        further = assume(scenario.after, *others)
        scenario = Scenario(
            scenario.before,
            further.after,
            scenario.assumptions + further.assumptions,
            scenario.notes + further.notes,
            scenario.broken + further.broken,
        )
    if not polls:
        return scenario, None
    situation, prediction = scenario.after, Prediction(scenario.after)
    if len(polls) > 1:
        raise FormateurError("type one poll; to average several, import them: formateur update")
    if prediction.is_by_districts:
        reason = describe_unavailable(Unavailable.DISTRICTS, prediction)
        sentences = compose(situation, [reason, *describe_remedy(Unavailable.DISTRICTS, situation)])
        raise FormateurError(" ".join(map(str, sentences)))
    typed, system = parse_poll(polls[0], situation), electoral_system_of(situation)
    scenario = replace(
        scenario,
        after=replace(situation, parties={**situation.parties, **typed.new_parties}),
        assumptions=(*scenario.assumptions, sentence(str(polls[0]))),
        notes=(*scenario.notes, *typed.notes),
    )
    shares = system.merge_polled_together(typed.shares) if system else typed.shares
    return scenario, Poll(prediction.today, "", shares)


def predict(scenario: Scenario, poll: Poll | None) -> Prediction:
    """Return the forecasts of a scenario, which are checked against its day without its events."""
    assumed = [entry for entry in scenario.after.added_entries if entry.overlay == WHAT_IF]
    baseline = None
    # That nothing else has happened only moves the day.
    if poll is None and any(entry.event.kind != "complete" for entry in assumed):
        baseline = apply_events(advance_to(scenario.before, scenario.after.day), ())
    return Prediction(scenario.after, poll, scenario.has_changed_rules, baseline)


def describe_count(
    scenario: Scenario, prediction: Prediction, plan: ForecastPlan
) -> tuple[Sentence, ...]:
    """Return what ``brief`` says first of a scenario, unless chances in the ``plan`` answer it."""
    if prediction.untested is Withheld.UNSEEN:
        return what_if(scenario).lead[:2]  # the verdict and its figures
    if prediction.poll or prediction.next_vote or plan.has_odds:
        return ()
    return what_if(scenario).lead[:1]
