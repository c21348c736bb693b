"""What explains a wait, and what overtakes each such finding, in made-up formations."""

from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

import formateur as fm
from formateur.editing import typed_events as typed
from formateur.editing.add import propose_event
from formateur.errors import RecordError, SentenceError
from formateur.report.timeline.chronology import timeline_report
from formateur.syntax.parser import parse_free_text
from formateur.web.server.forms.event_forms import EventForm
from formateur.web.views.polity_page import PolityPage
from helpers.small import load_text

HEADER = """\
formation: arcadia
title: Arcadia
constitution: iraq-2005
election: 2024-01-01
parties:
  reds: {name: Reds, seats: 130, profile: {text: a workers' party, sources: [daily]}}
  blues: {name: Blues, seats: 120}
  greens: {name: Greens, seats: 79}
people: {anna: {name: Anna Rossi, party: reds}, boris: {name: Boris Neri, party: blues}}
patrons:
  empire:
    name: the Empire
    leverage:
      - over: reds
        kind: presses
        since: 2024-02-10
        wants: to drop Anna Rossi
        concerns: [anna]
        outcome: {date: 2024-02-20, says: they refused, sources: [daily]}
        sources: [daily]
sources: {daily: {title: News, publisher: The Daily, date: 2024-01-01}}
as_of: 2024-12-31
events:
"""
OPENING = (
    "01-02 act: {step: ratification}",
    "01-03 act: {step: first_sitting}",
    *(
        f"01-03 ballot: {{step: {step}, outcome: passed}}"
        for step in ("speaker", "first_deputy", "second_deputy")
    ),
)
LOST = "02-01 lost_sitting: {step: president, present: 209, stayed_away: [blues]}"
QUARREL = "02-02 id: oil, dispute: {between: [reds, blues], over: policy, about: the oil law}"
ELECTED = "03-01 ballot: {step: president, elected: boris, outcome: passed}"
CHARGED = "03-02 act: {step: designation, whom: anna}"
RETURNED = "03-05 act: {step: designation, outcome: returned, why: nobody would join}"


def arcadia(*events: str) -> fm.Formation:
    lines = (f"  - {{date: 2024-{e[:5]}, {e[6:]}, sources: [daily]}}\n" for e in OPENING + events)
    return load_text(HEADER + "".join(lines), "arcadia.yaml")


def found(day: str, *events: str) -> dict[str, Any]:
    findings = fm.assess(arcadia(*events).on(f"2024-{day}")).findings
    return {finding.kind: finding.facts for finding in findings}


def lead(report: fm.Report) -> str:
    return " ".join(map(str, report.lead))


def test_absence_and_a_dispute_are_told_with_sources_and_change_no_verdict() -> None:
    stuck, calm = (fm.why(arcadia(*log).on("2024-02-03")) for log in ((LOST, QUARREL), ()))
    assert stuck.answer == calm.answer
    failure, absent, quarrel, consequence, threshold, _who_governs = stuck.lead
    assert threshold.key == "vote-hurdle"
    assert absent.text == "Blues stayed away."
    assert absent.text in lead(fm.brief(arcadia(LOST, QUARREL).on("2024-02-03")))
    assert "the oil law" in quarrel.text
    assert "nobody can be asked" in consequence.text
    assert failure.sources[:1] == absent.sources == quarrel.sources == ("daily",)


@pytest.mark.parametrize(
    ("kind", "before", "last"),
    [
        ("open_dispute", [QUARREL], "03-10 settles: oil"),
        ("open_dispute", [QUARREL.replace("over:", "office: president, over:")], ELECTED),
        ("failed_sittings", [LOST], ELECTED),
        ("failed_sittings", [LOST, QUARREL], "03-10 settles: oil"),
        ("suspended_sittings", ["02-01 sittings: {do: suspend}"], "03-10 sittings: {do: resume}"),
        ("suspended_sittings", ["01-20 sittings: {do: suspend}"], LOST),
        ("ended_mandate", [ELECTED, CHARGED, RETURNED], "03-10 act: {step: designation, whom: boris}"),
        ("ended_talks", ["02-01 talks: {parties: [reds], do: end}"], "03-10 talks: {parties: [reds, greens], do: begin}"),
        ("largest_bloc", [ELECTED], CHARGED),
    ],
)  # fmt: skip
def test_a_finding_lasts_until_it_is_overtaken(kind: str, before: list[str], last: str) -> None:
    assert kind in found("03-11", *before)
    assert kind not in found("03-11", *before, last)


def test_a_dispute_on_the_government_outlasts_the_presidency_but_not_the_investiture() -> None:
    votes = [f"03-09 ballot: {{step: {s}, outcome: passed}}" for s in ("programme", "ministers")]
    assert "open_dispute" in found("03-08", QUARREL, ELECTED, CHARGED, *votes)
    assert "open_dispute" not in found("03-09", QUARREL, ELECTED, CHARGED, *votes)


def test_a_returned_mandate_names_its_holder_and_the_reason() -> None:
    headline = fm.why(arcadia(ELECTED, CHARGED, RETURNED).on("2024-03-15")).headline
    assert headline.startswith("Anna Rossi gave up")
    assert headline.endswith("because nobody would join.")


def test_silence_is_admitted_after_45_days_and_at_once_without_a_reason() -> None:
    assert "record_silence" not in found("03-18", QUARREL)
    assert found("03-19", QUARREL)["record_silence"]["has_reason"]
    assert "3 January" in fm.why(arcadia().on("2024-01-20")).headline


@pytest.mark.parametrize(
    ("events", "message"),
    [
        ([QUARREL.replace("blues", "bleus")], "'bleus'"),
        ([QUARREL.replace("blues", "reds")], "twice"),
        (["02-01 settles: oil", QUARREL], "begins only on 2024-02-02"),
        ([QUARREL, "02-03 settles: oil", "02-04 settles: oil"], "has ended on 2024-02-03"),
        ([QUARREL, "02-03 settles: oyl"], "'oil'"),
        ([f"{LOST}, news: true"], "only an incident or a statement"),
        (
            ["02-01 talks: {parties: [reds], do: begin, why: why not}"],
            "only talks that pause or end",
        ),
    ],
)
def test_a_wrong_event_is_refused_with_file_and_line(events: list[str], message: str) -> None:
    with pytest.raises(RecordError, match=rf"arcadia.yaml:\d+:\d+: .*{message}"):
        arcadia(*events)


def test_only_marked_news_leads_and_is_on_the_timeline() -> None:
    record = arcadia("02-01 incident: A mob stormed the hall, news: true", "02-01 incident: Rain")
    assert fm.brief(record.on("2024-02-01")).headline.endswith("February, a mob stormed the hall.")
    assert "mob" not in lead(fm.brief(record.on("2024-02-04")))
    timeline = timeline_report(record).render()
    assert "A mob stormed" in timeline
    assert "Rain" not in timeline


def test_a_party_is_described_once_and_not_in_a_sentence() -> None:
    news = "02-02 incident: Reds' offices burned while Reds met, news: true"
    report = fm.brief(arcadia(QUARREL, news).on("2024-02-02"))
    assert "workers" not in lead(report)
    assert report.render().count("Who is who\nReds: a workers' party") == 1


def test_rival_claims_to_be_largest_keep_claimed_and_recorded_seats_apart() -> None:
    bloc = "01-10 bloc: {forms: right, name: Right, members: [blues, greens]}"
    claims = "01-11 bloc: {registers: right}", "01-12 bloc: {registers: reds, claims: 200}"
    largest = found("01-20", bloc, *claims)["largest_bloc"]
    assert (largest["seats"], largest["claimed"]) == ((199, 130), (None, 200))
    assert largest["ruling"] == "7/federal/2022"


def test_neither_an_aim_nor_its_outcome_is_told_before_its_day() -> None:
    assert "patron_aim" not in found("02-09")
    outcomes = [found(day)["patron_aim"]["outcome"] for day in ("02-19", "02-20")]
    assert outcomes == [None, "they refused"]


@pytest.mark.costly
def test_the_page_draws_the_wait_up_to_its_day_and_the_blocs_between_votes() -> None:
    visit = "02-05 contact: {who: An Envoy, patron: empire}, confidence: medium"
    record = arcadia(LOST, QUARREL, visit, "02-25 settles: oil", ELECTED)
    page = PolityPage(record.on("2024-02-20"))
    (sitting,) = page.wait.votes[-1]
    assert (sitting["number"], sitting["line"]) == (209, 220)
    assert [(bar.place, bar.width, bar.span.until) for bar in page.wait.disputes] == [
        (0.64, 0.36, None)
    ]
    assert page.seating.view.total.seats == 329
    assert "An Envoy of the Empire reportedly" in page.html()


@pytest.mark.parametrize(
    ("text", "kind", "fields"),
    [
        ("The Blues demand the interior ministry", "dispute", {"over": "post"}),
        ("The Reds are at odds with the Blues over tax and pensions", "dispute", {"about": "tax and pensions"}),
        ("The Reds and the Blues disagree over Anna Rossi", "dispute", {"over": "person"}),
        ("The Blues contest the result", "dispute", {"over": "result"}),
        ("The Blues and the Greens demand a recount", "dispute", {"says": "Blues and Greens demand a recount"}),
        ("The Reds begin coalition talks with the Greens", "talks", {"parties": ["reds", "greens"]}),
        ("The Greens end the talks because they got no post.", "talks", {"why": "they got no post"}),
        ("The Greens leave coalition talks", "talks", {"do": "end"}),
        ("The Blues will take part in a government only with somebody of the Blues as prime minister or president", "dispute", {"over": "post"}),
        ("Rossi returns the mandate because the Blues said no", "act", {"why": "the Blues said no"}),
        ("Parliament suspends its sittings", "sittings", {"do": "suspend"}),
        ("Envoy visits Baghdad", "contact", {"who": "Ed Envoy", "patron": "empire"}),
        ("The Greens resign their seats", "seats", {"greens": -79}),
    ],
)  # fmt: skip
def test_sentences(text: str, kind: str, fields: dict[str, Any]) -> None:
    record = arcadia("02-05 contact: {who: Ed Envoy, patron: empire}", ELECTED, CHARGED)
    (event,) = parse_free_text(text, record.on("2024-03-03")).events
    assert event[kind] == event[kind] | fields


@pytest.mark.parametrize(
    "clause", ["the Greens stay away", "rule out Rossi", "20 Reds members abstain on Rossi"]
)
def test_a_demand_does_not_swallow_the_next_assumption(clause: str) -> None:
    text = f"The Blues demand the oil ministry and {clause}"
    after = fm.assume(arcadia().on("2024-02-01"), text).after
    assert [span.dispute.about for span in after.disputes] == ["the oil ministry"]
    assert len(after.commitments) == 1


def test_a_suspended_part_in_the_government_is_not_guessed() -> None:
    with pytest.raises(SentenceError, match=r"(?s)Note: .*leaves the cabinet"):
        parse_free_text(
            "The Reds suspend their participation in the government", arcadia().on("2024-02-01")
        )


def test_a_dispute_from_a_form_is_settled_by_a_word_of_it() -> None:
    day = arcadia().on("2024-02-01")
    values = {"between": ["reds", "blues"], "over": ["post"], "about": ["the oil ministry"]}
    event = EventForm("dispute", day, values).event()
    stuck = fm.assume(day, event.interpret).after.on("2024-02-05")
    settled = typed.SettlementInput(kind="settles", dispute="oil").interpret(stuck)
    assert settled == parse_free_text("The dispute over the ministry is settled", stuck)
    (span,) = fm.assume(stuck, *settled.events).after.on("2024-02-06").disputes
    assert span.until == stuck.day


def test_only_pledges_count_for_a_dissolution() -> None:
    day = fm.assume(arcadia().on("2024-02-01"), "The Reds vote for dissolution").after
    answer = fm.brief(day, vote="dissolution").answer
    assert (answer.required, answer.promised) == (165, 130)


def test_only_its_own_sides_settle_a_dispute() -> None:
    with pytest.raises(SentenceError, match="no such dispute"):
        parse_free_text(
            "The Reds and the Greens settle their dispute", arcadia(QUARREL).on("2024-02-05")
        )


@pytest.mark.past_record
@pytest.mark.costly
def test_disputes_added_after_the_record_ends_are_told_as_the_users_and_merged(
    tmp_path: Path,
) -> None:
    files = [tmp_path / f"{name}.yaml" for name in "abc"]
    day = fm.load("Iraqi Kurdistan").ends + timedelta(days=30)
    for file, subject in zip(
        files, ("the oil ministry", "the oil ministry", "the water ministry"), strict=True
    ):
        text, source = (
            f"The KDP and the PUK disagree over {subject}",
            {"url": "https://example.org/a"},
        )
        propose_event("iraqi-kurdistan", day, text, source, today=day, overlay=file).write()
    report = fm.brief(fm.load("Iraqi Kurdistan", overlays=files).on(day))
    own = " ".join(sentence.text for sentence in report.lead if sentence.is_assumed)
    assert (own.count("oil ministry"), own.count("water ministry")) == (1, 1)
