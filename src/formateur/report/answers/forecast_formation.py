"""The forecast while a government is being formed."""

from collections.abc import Iterator

from formateur.analysis.goals.candidates import mandate_holders, party_of
from formateur.forecasting.cabinets import CabinetForecast, cabinet_index
from formateur.forecasting.opportunity import is_region
from formateur.forecasting.precedents import HALF
from formateur.forecasting.prediction import Prediction, vote_on_government
from formateur.forecasting.record_features import Statements, formateur
from formateur.forecasting.track_record import track_record
from formateur.record.derived.bargaining import are_talks_unknown, current_talks
from formateur.report.answers import forecast_tables as tables
from formateur.report.answers.forecast_plan import (
    ForecastPlan,
    by_model,
    describe_cabinets,
    describe_favorite,
    describe_gaps,
    describe_minority,
    describe_weights,
    describe_withheld,
)
from formateur.report.document.messages import Name, phrase, say_note
from formateur.report.document.sections import Sentence
from formateur.report.lead.lead_dates import missed_outcome
from formateur.report.wording.chances import (
    EDGE,
    format_chance,
    format_percent,
    model_evidence,
    name_chance,
)
from formateur.report.wording.count_evidence import party_evidence
from formateur.report.wording.drafts import Draft, draft, draft_note
from formateur.report.wording.fact_evidence import holder_evidence
from formateur.report.wording.naming import Names

CONTESTED = 0.775  # a formateur whose party has a smaller chance to lead is set against a rival
PARTNER = 0.475  # a chance that is printed as 50% or more


def plan_formation(prediction: Prediction, *, full: bool) -> ForecastPlan:
    """Return the chances of parties and cabinets, the wait, and what is known of a new election."""
    situation, cabinets = prediction.situation, prediction.cabinets
    who = Names(situation).known_person(formateur(situation))
    own = cabinets.opportunity.mask_of([party_of(situation, formateur(situation))])
    is_open = who is not None and 0 < cabinets.leads[own].sum() < CONTESTED
    if situation.incoming.agreed and not situation.may_lead_incoming(formateur(situation)):
        is_open = False  # the partners whom they would need have signed with a rival
    given = cabinets.given(own) if is_open else None
    score = _describe_cabinet_record(cabinets)
    model = model_evidence("cabinets", score)
    plan = ForecastPlan()
    plan.add_cabinets(cabinets, full=full)
    if given:
        title = phrase("forecast-given-title", who=who)
        plan.tables.append(
            tables.cabinet_table(given, title, "cabinets_given_formateur", full=full)
        )
    if prediction.withheld:
        plan.withhold(prediction.withheld)
        plan.news += describe_withheld(prediction.withheld, prediction)
        if situation.requested_day:
            plan.news += _describe_provisos(prediction)
        _add_seats(plan, prediction)
        return plan
    if prediction.outsider:
        plan.withhold_leads()
    plan.news += by_model(_describe_prospects(prediction, given), model)
    # Within the lead, which is what gets quoted.
    plan.news[2:2] = [*_describe_provisos(prediction), *describe_mandate_and_vote(prediction)]
    plan.news += by_model([_describe_talks(cabinets), describe_minority(cabinets)], model)
    plan.caveats += [say_note("forecast-condition"), *describe_gaps(cabinets.opportunity)]
    plan.scores += [score, describe_weights(prediction)]
    return plan


def plan_majorities(prediction: Prediction, *, has_remedy: bool) -> ForecastPlan:
    """Return the seats and majorities of a chamber in which a party needs a position."""
    plan = ForecastPlan()
    plan.news.append(plan.ask_for_positions(prediction.opportunity, has_remedy=has_remedy))
    _add_seats(plan, prediction)
    plan.tables.append(tables.majority_table(prediction.opportunity))
    return plan


def _add_seats(plan: ForecastPlan, prediction: Prediction) -> None:
    """Add what stands in for odds: the seats, and who holds the mandate."""
    situation, seats = prediction.situation, tables.seat_table(prediction.opportunity)
    plan.tables.append(seats)
    largest, members = seats.rows[0], situation.composition().whole.members
    count = draft(
        "forecast-largest",
        party=tables.name_lists(situation, [largest["id"]]),
        seats=largest["seats"],
        members=members,
        required=members // 2 + 1,
    )
    plan.news.append(count.resting_on(party_evidence(situation, [largest["id"]])))
    plan.news += describe_mandate_and_vote(prediction)


def describe_mandate_and_vote(prediction: Prediction) -> Iterator[Draft]:
    """Name who holds the mandate, and the day of a vote that is too far off to be forecast."""
    situation = prediction.situation
    holder, names = formateur(situation), Names(situation)
    if holder in mandate_holders(situation):
        named = holder_evidence(situation, holder)
        yield draft("forecast-mandate", who=names.known_person(holder)).resting_on(named)
    sitting, vote = vote_on_government(situation), prediction.next_vote
    if sitting and sitting.day >= prediction.today and not (vote and vote.key.step == sitting.step):
        yield draft("forecast-called", sitting.entry, date=names.day(sitting.day))


def _describe_prospects(prediction: Prediction, given: CabinetForecast | None) -> list[Draft]:
    """Say who is likely to govern; ``given`` has the chances if a contested formateur succeeds."""
    situation, cabinets, vote = prediction.situation, prediction.cabinets, prediction.next_vote
    who = Names(situation).known_person(formateur(situation))
    is_hung = cabinets.opportunity.shares.max() < HALF
    if outsider := Names(situation).known_person(prediction.outsider):
        news = [describe_favorite(cabinets), draft_note("forecast-outsider", who=outsider)]
    elif who and given:
        news = [*_describe_formateur(cabinets, given, who), describe_favorite(cabinets)]
    elif are_talks_unknown(situation) and situation.days_since_election > 1 and is_hung:
        return describe_cabinets(cabinets, "seats")
    else:
        news = describe_cabinets(cabinets)
    conditional = [news[0].amend(opens=True, when="if"), *news[1:]]
    if prediction.progress and prediction.progress.is_deadlocked:
        return conditional
    if _needs_broken_pledge(cabinets) and not (vote and vote.winning_party):
        return [draft("forecast-deadlock"), *conditional]
    return news


def _describe_provisos(prediction: Prediction) -> Iterator[Draft]:
    """Say that the chances may be overtaken by events or, after a fall, by an election."""
    situation = prediction.situation
    if situation.requested_day:
        yield draft_note("forecast-record-ends", date=Names(situation).day(situation.day))
        yield from filter(None, [missed_outcome(situation)])
    elif not (prediction.cabinets.opportunity.is_after_election or formateur(situation)):
        yield draft_note("forecast-barring-election")


def _needs_broken_pledge(cabinets: CabinetForecast) -> bool:
    """True if the chances are mostly those of cabinets that commitments stand in the way of."""
    statements = Statements.of(cabinets.opportunity)
    is_blocked = statements.breaches.any(axis=2) | statements.is_outvoted[0]
    return bool(cabinets.chances[is_blocked].sum() > 1 / 2)


def _describe_talks(cabinets: CabinetForecast) -> Draft | None:
    """Give the chance of the parties in talks, unless they are the favourite, or have none."""
    opportunity = cabinets.opportunity
    entry, parties = current_talks(opportunity.situation)
    if not (talking := opportunity.mask_of(parties)).any():
        return None
    chance = cabinets.cabinets[cabinet_index(talking)]
    if chance < EDGE or chance >= max(tables.NAMED, cabinets.cabinets.max()):
        return None
    names = tables.name_contenders(opportunity, talking)
    return draft("forecast-talks", entry, parties=names, chance=name_chance(chance))


def _describe_formateur(
    cabinets: CabinetForecast, given: CabinetForecast, who: Name
) -> list[Draft]:
    """Say how likely the formateur's party is to lead, beside its chief rival, and with whom."""
    opportunity, own = given.opportunity, given.leads > 0
    rivals = cabinets.leads * ~own
    partners = (given.in_cabinet >= PARTNER) & ~own
    return [
        draft(
            "forecast-formateur",
            who=who,
            party=tables.name_contenders(opportunity, own),
            chance=name_chance(float(cabinets.leads[own].sum())),
            when=None,
            rival=tables.name_contenders(opportunity, rivals == rivals.max()),
            rival_chance=format_chance(float(rivals.max())),
        ),
        draft(
            "forecast-given",
            who=who,
            partners=tables.name_contenders(opportunity, partners) or None,
            number=int(partners.sum()),
        ),
    ]


def _describe_cabinet_record(cabinets: CabinetForecast) -> Sentence:
    """Give the model's track record in formations of this kind."""
    situation, opportunity = cabinets.opportunity.situation, cabinets.opportunity
    is_under_way = formateur(situation) or current_talks(situation)[0]
    sample = "regions" if is_region(opportunity.polity) else "since_2000"
    if opportunity.is_present_chamber and (is_under_way or not opportunity.is_after_election):
        sample = "before_last_days"
    record = track_record()["cabinets"][sample]
    scores = record["scores"]["model"]
    return say_note(
        "forecast-record-cabinets",
        sample=sample,
        number=record["formations"],
        first=format_percent(scores["first"]),
        five=format_percent(scores["top_five"]),
    )
