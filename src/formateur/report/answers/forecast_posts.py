"""Who would get what: posts by the law's formula, by custom, or else by Gamson's law."""

from formateur.analysis.findings.entitlements import OfficeCustoms
from formateur.analysis.pick_order import find_pick_order
from formateur.analysis.stability import organized_parties
from formateur.forecasting.posts import expected_posts
from formateur.forecasting.track_record import track_record
from formateur.record.derived.bargaining import Round, RoundStatus, running_round
from formateur.record.derived.deals import last_portfolios, ministry_custom
from formateur.record.derived.party_sizes import sort_by_size
from formateur.record.situation import Situation
from formateur.report.answers.forecast_plan import ForecastPlan
from formateur.report.document.messages import format_month, join, phrase, say_note
from formateur.report.document.sections import Passage, Table
from formateur.report.lead.lead_words import Words, word_finding
from formateur.report.parts.deal_report import deal_evidence, describe_picks
from formateur.report.wording.chances import model_evidence
from formateur.report.wording.drafts import Draft, compose, draft, draft_note
from formateur.report.wording.fact_evidence import seat_evidence
from formateur.report.wording.naming import Names

NEGOTIATING = (RoundStatus.TALKING, RoundStatus.FORMAL, RoundStatus.CONCLUDED)
EXAMPLE_SIZE = 20  # where the record has no cabinet's size; the sentence says so


def add_posts(plan: ForecastPlan, situation: Situation) -> None:
    """Add how the posts of the government being formed would be shared, if that can be said."""
    if situation.state.dissolution:
        return
    talks, custom = running_round(situation), ministry_custom(situation)
    if order := find_pick_order(situation):
        rows = [{"pick": number, "id": party} for number, party in enumerate(order.picks, 1)]
        _add_passage(plan, situation, [describe_picks(order, situation)])
        plan.tables.append(Table("", rows, {}, topic="picks"))
    elif custom and situation.awaits_government:
        _add_passage(plan, situation, [word_finding(OfficeCustoms((custom.id,)), Words(situation))])
    elif talks and talks.status in NEGOTIATING:
        _add_expected_posts(plan, situation, talks)


def _add_passage(plan: ForecastPlan, situation: Situation, drafts: list[Draft]) -> None:
    plan.tables.append(Passage("posts", phrase("deal-forecast-title"), compose(situation, drafts)))


def _add_expected_posts(plan: ForecastPlan, situation: Situation, talks: Round) -> None:
    if not situation.parties.keys() >= set(talks.parties):
        return  # a bloc in the talks has broken up since
    names, chamber = Names(situation), situation.composition()
    parties = sort_by_size(situation, organized_parties(situation, talks.parties))
    seats = {party: chamber.seats_of(party) for party in parties if chamber.seats_of(party)}
    size, basis = _assumed_size(situation)
    if not 1 < len(seats) <= size:
        return
    posts, scores = expected_posts(seats, size), track_record()["posts"]
    score = say_note(
        "deal-track-record",
        cabinets=scores["cabinets"],
        error=f"{scores['model']['error']:.1f}",
        share=f"{scores['model']['within_one']:.0%}",
    )
    shares = [
        phrase("deal-share", party=names.party(party), posts=posts[party], is_first=index == 0)
        for index, party in enumerate(posts)
    ]
    expectation = draft("deal-expected", talks.entry, size=size, shares=join(shares))
    evidence = model_evidence("posts", score) + seat_evidence(situation)
    _add_passage(plan, situation, [expectation.resting_on(evidence), basis])
    rows = [
        {
            "id": party,
            "party": names.label(party),
            "seats": seats[party],
            "posts": number,
            "size": size,
            "mean_error": scores["model"]["error"],
        }
        for party, number in posts.items()
    ]
    plan.tables.append(Table("", rows, {}, topic="posts"))
    plan.scores.append(score)
    if basis.is_note:  # the size of the cabinet is only an example
        plan.examples.append("posts")


def _assumed_size(situation: Situation) -> tuple[int, Draft]:
    """Return the last size of a cabinet on record, and the sentence that says where it is from."""
    for entry, portfolios in last_portfolios(situation):
        if portfolios.size:
            message = draft("deal-size", month=format_month(entry.day))
            evidence = deal_evidence(entry, phrase("deal-evidence"), portfolios.sources, situation)
            return portfolios.size, message.resting_on(evidence)
    return EXAMPLE_SIZE, draft_note("deal-no-size")
