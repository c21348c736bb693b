"""Reports on the votes between elections. The figures follow from the seats."""

import json
from typing import Any

import pytest

import formateur as fm
from formateur.cli import run
from formateur.constitution.decisions import DECISION_KINDS
from formateur.errors import FormateurError, SentenceError
from formateur.record.catalog.countries import known_names
from formateur.record.situation import Situation
from formateur.report.answers.coalition_report import routes_report
from formateur.report.answers.decision_brief import decision_brief, decision_why
from formateur.report.answers.scenario_report import what_if
from formateur.report.document.reports import Report
from formateur.report.document.sections import Comparison, Routes, SeatCount, Table

DAY = "2025-11-15"


def on(country: str, day: str = DAY) -> Situation:
    return fm.load(country).on(day)


def counts(situation: Situation, kind: str, path: int = 0) -> list[tuple[Any, ...]]:
    rows = decision_why(situation, kind).find(Table)[path].rows
    return [(vote["seats"], vote["needed"], vote["shortfall"]) for vote in rows]


def keys(report: Report) -> list[str]:
    return [sentence.key for sentence in report.lead]


def lines(bars: list[SeatCount]) -> list[tuple[int, int | None]]:
    return [(bar.seats("for"), bar.threshold and bar.threshold.seats) for bar in bars]


def test_tusk_cannot_override_a_veto() -> None:
    report = decision_brief(on("Poland"), "veto")
    assert report.headline == (
        "On the seats of October 2023, "
        "Donald Tusk's government is 28 votes short of the 276 needed in the Sejm "
        "to override the president's veto."
    )
    assert lines(report.find(SeatCount)) == [(248, 276)]
    assert "Law and Justice could supply" in report.lead[1].text
    assert counts(on("Poland"), "veto") == [(248, 276, 28)]


def test_why_gives_the_articles_and_does_not_repeat_the_brief() -> None:
    brief, why = decision_brief(on("Poland"), "veto"), decision_why(on("Poland"), "veto")
    assert "art. 122(5)" in why.render("md")
    assert not why.find(SeatCount)
    assert not {*brief.lead} & {*why.sentences}


def test_abstentions_lower_a_share_of_the_votes_cast_in_sentence_and_bar() -> None:
    scenario = fm.assume(on("France", "2023-10-02"), "The Republicans abstain on the budget")
    report = what_if(scenario, "budget")
    (bars,) = report.find(Comparison)
    assert lines([bars.before, bars.after]) == [(245, 289), (245, 259)]
    assert "14 votes short of the 259" in report.headline


@pytest.mark.past_record
def test_a_route_is_drawn_against_the_higher_of_two_majorities() -> None:
    (routes,) = routes_report(on("India"), vote="amendment", limit=1).find(Routes)
    assert lines([routes.routes[0].bar]) == [(392, 362)]


@pytest.mark.past_record
def test_a_government_that_lacks_the_upper_house_can_overrule_it() -> None:
    report = decision_brief(on("Japan"), "bill")
    assert keys(report)[0] == "decision-other-path"
    assert lines(report.find(SeatCount)) == [(351, 310), (119, 125)]
    assert counts(on("Japan"), "bill", 0) == [(351, 233, 0), (119, 125, 6)]
    assert counts(on("Japan"), "bill", 1) == [(351, 310, 0)]


def test_frances_assembly_is_counted_although_its_senate_is_not_on_record() -> None:
    renewed = on("France", "2023-10-02")  # the renewed Senate's groups were not yet known
    assert counts(renewed, "budget") == [(245, 289, 44), (None, 175, None)]
    report = decision_brief(renewed, "budget")
    assert keys(report) == ["decision-short", "decision-suppliers", "decision-without-vote"]


@pytest.mark.past_record
def test_the_opposition_is_counted_where_the_government_is_against() -> None:
    assert counts(on("United States"), "veto") == [(213, 290, 77), (50, 67, 17)]
    report = decision_brief(on("United States"), "veto")
    assert keys(report) == ["decision-short-twice", "decision-defectors", "decision-outgoing"]
    assert report.answer
    assert (report.answer.required, report.answer.at_most) in ((290, 213), (67, 50))


@pytest.mark.parametrize(("senators", "key"), [(66, "decision-short"), (67, "decision-has-votes")])
def test_seats_can_be_assumed_for_both_chambers(senators: int, key: str) -> None:
    scenario = fm.assume(
        on("United States"),
        "Democrats 290, Republicans 145 in the House",
        f"Democrats {senators}, Republicans {100 - senators} in the Senate",
    )
    assert counts(scenario.after, "veto") == [(290, 290, 0), (senators, 67, 67 - senators)]
    report = what_if(scenario, "veto")
    assert (report.lead[0].key, report.lead[0].is_assumed) == (key, True)
    assert "not the record" in report.title


def test_the_seats_of_an_upper_house_must_add_up() -> None:
    with pytest.raises(SentenceError, match="these are 90 seats, and the upper house has 100"):
        fm.assume(on("United States"), "Democrats 50, Republicans 40 in the Senate")


@pytest.mark.past_record
@pytest.mark.parametrize(("country", "kind"), [("Germany", "bill"), ("United States", "budget")])
def test_a_path_for_some_matters_does_not_answer_for_all(country: str, kind: str) -> None:
    report = decision_brief(on(country), kind)
    assert keys(report)[0] == "decision-short"
    assert "decision-limited-path" in keys(report)
    assert report.answer
    assert report.answer.verdict in ("can", "cannot")


@pytest.mark.past_record
def test_the_states_follow_the_parties_that_govern_them() -> None:
    scenario = fm.assume(on("Germany"), "The Greens vote for the constitutional amendment")
    assert counts(scenario.before, "amendment") == [(328, 420, 92), (24, 46, 22)]
    assert counts(scenario.after, "amendment") == [(413, 420, 7), (49, 46, 0)]


def test_a_refusal_to_rely_on_a_party_stands_against_each_row_with_it() -> None:
    report = decision_brief(on("Germany"), "amendment")
    assert "decision-shunned" in keys(report)
    assert not report.find(Routes)
    (listed,) = routes_report(on("Germany"), vote="amendment").find(Routes)
    with_afd = [route for route in listed.routes if "afd" in route.supporters]
    assert with_afd
    assert all("depends on the AfD" in str(route.sentences) for route in with_afd)


def test_censure_asks_whether_the_government_survives() -> None:
    assert keys(decision_brief(on("Germany"), "censure"))[0] == "decision-survives"
    alone = what_if(fm.assume(on("Germany"), "SPD leaves the cabinet"), "censure")
    assert keys(alone)[0] == "decision-exposed"
    assert "316 votes would bring it down, and 422 lawmakers" in alone.headline


def test_the_line_of_a_censure_is_the_number_that_topples() -> None:
    report = decision_brief(on("Netherlands", "2024-11-01"), "censure")
    assert lines(report.find(SeatCount)) == [(88, 76)]
    assert "76 votes" in report.headline


@pytest.mark.parametrize(
    ("country", "day", "kind", "expected"),
    [
        ("Japan", DAY, "veto", ["decision-no-such-vote", "constitution"]),
        ("Norway", "2024-06-01", "veto", ["decision-no-rules", "decision-other-rules"]),
        ("Germany", "2025-04-01", "censure", ["decision-no-government"]),
    ],
)
def test_what_cannot_be_counted_gets_its_reason(
    country: str, day: str, kind: str, expected: list[str]
) -> None:
    report = decision_why(fm.load(f"{country} {day[:4]}").on(day), kind)
    assert keys(report) == expected
    assert [section.type for section in report.sections] == ["lead", "record"]


def test_an_unknown_vote_is_refused_with_the_known_ones(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(FormateurError, match="choose censure, confidence, budget"):
        fm.brief(on("Poland"), vote="vito")
    assert run(["why", "Poland", "--vote", "vito"]) == 2
    assert "there is no vote 'vito'" in capsys.readouterr().err


@pytest.mark.parametrize("command", ["brief", "why"])
def test_the_commands_take_a_vote_and_a_route(
    command: str, capsys: pytest.CaptureFixture[str]
) -> None:
    arguments = [command, "Poland", "--date", DAY, "--vote", "veto", "--format", "json"]
    assert run(arguments) == 0
    assert json.loads(capsys.readouterr().out)["answer"]["shortfall"] == 28
    assert run([*arguments, "--if", "route 1"]) == 0
    assert json.loads(capsys.readouterr().out)["answer"]["shortfall"] == 0


@pytest.mark.parametrize("kind", DECISION_KINDS)
@pytest.mark.parametrize(
    ("words", "votes"),
    [("votes against", "against"), ("votes yes", "for"), ("votes for the motion.", "for")],
)
def test_a_vote_without_an_object_is_on_what_was_asked(kind: str, words: str, votes: str) -> None:
    scenario = fm.assume(on("Poland"), f"The PSL {words}", goal=kind)
    added = scenario.after.commitments.keys() - scenario.before.commitments.keys()
    commitments = [scenario.after.commitments[key].commitment for key in added]
    # If the PSL breaks the coalition's deal, that is restated for the other partners.
    (commitment,) = (commitment for commitment in commitments if "psl" in commitment.authors)
    assert (commitment.by, commitment.motion, commitment.votes) == (("psl",), kind, votes)


@pytest.mark.slow
def test_every_polity_answers_every_kind_of_vote() -> None:
    counted = 0
    for country, formation in {known.id: known for known in map(fm.load, known_names())}.items():
        for kind in DECISION_KINDS:
            report = decision_brief(formation.on(formation.ends), kind)
            assert report.headline.endswith("."), (country, kind)
            assert report.render("text")
            assert decision_why(formation.on(formation.ends), kind).render("json")
            counted += len(report.find(SeatCount))
            is_short = keys(report)[0] in ("decision-short", "decision-exposed")
            if is_short and report.answer:
                assert report.answer.verdict in ("can", "cannot"), (country, kind)
    assert counted > 100


def test_an_easier_path_is_named_although_it_lacks_the_votes_too() -> None:
    report = fm.brief("Turkey", date="2026-11-01", vote="amendment")
    (easier,) = (item for item in report.sentences if item.key == "decision-easier-path")
    assert "360" in easier.text  # three-fifths of 600, and a referendum (art. 175)


def test_a_censure_that_could_pass_gives_its_declared_votes() -> None:
    assert "266 have declared" in fm.brief("France", date="2026-02-01", vote="censure").headline
