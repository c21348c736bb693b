"""Sentences that resemble another event mean their own, whether added or assumed."""

from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.editing.add import propose_event
from formateur.editing.typed_events import PartyRenaming, ResignationInput, TypedEvent
from formateur.report.lead.outlook import Outlook
from formateur.syntax.parser import parse_assumption, parse_free_text

pytestmark = [pytest.mark.past_record, pytest.mark.costly]

DAY = date(2025, 12, 10)


def event_of(country: str, sentence: str, day: date = DAY) -> dict:
    situation = fm.load(country).on(day)
    (event,) = parse_free_text(sentence, situation).events
    assert parse_assumption(sentence, situation).events == (event,)
    return event


def after_adding(country: str, event: str | TypedEvent, folder: Path) -> fm.Situation:
    file, source = folder / "mine.yaml", {"url": "https://example.org/report"}
    propose_event(country, DAY, event, source, today=DAY, overlay=file).write()
    return fm.load(country, overlays=[file]).on(DAY)


def lead_of(situation: fm.Situation) -> list[str]:
    return [*map(str, Outlook(situation).lead)]


@pytest.mark.parametrize(
    ("country", "sentence", "refused"),
    [
        ("austria", "The Greens will not join a government led by Kickl", "kickl"),
        ("austria", "The ÖVP says it will not join a government led by Kickl", "kickl"),
        ("austria", "The SPÖ will not govern with Kickl", "kickl"),
        ("austria", "NEOS rules out a coalition with Kickl as chancellor", "kickl"),
        ("germany", "The Left refuses to enter a Merz-led cabinet", "merz"),
        ("italy", "The Five Star Movement will never serve under Meloni", "meloni"),
    ],
)
def test_to_refuse_somebodys_government_is_to_refuse_them(
    country: str, sentence: str, refused: str
) -> None:
    day = date(2024, 12, 1) if country == "austria" else DAY
    assert event_of(country, sentence, day)["commits"]["refuses"]["candidate"] == [refused]


def test_to_refuse_a_partys_government_is_to_refuse_its_candidates() -> None:
    event = event_of("austria", "The SPÖ will not join an FPÖ-led government")
    assert event["commits"]["refuses"] == {"of": ["fpo"]}


@pytest.mark.parametrize("country", ["japan", "britain", "canada", "denmark", "malta", "australia"])
@pytest.mark.parametrize("deed", ["dissolves the lower house", "has dissolved parliament"])
def test_a_prime_minister_dissolves_parliament(country: str, deed: str) -> None:
    situation = fm.load(country).on(DAY)
    sentence = f"{situation.name(situation.government.head)} {deed}"
    assert "commits" not in event_of(country, sentence)
    assert fm.assume(situation, sentence).after.state.dissolution.since == DAY


@pytest.mark.parametrize(
    ("country", "sentence"),
    [
        ("czechia", "An early election is called for 6 March 2026"),
        ("austria", "The president calls a snap election for 6 March 2026"),
        ("poland", "A new general election is set for 6 March 2026"),
        ("italy", "The date of the next election is 6 March 2026"),
    ],
)
def test_an_election_that_is_called_dissolves_nothing_and_is_the_headline(
    country: str, sentence: str, tmp_path: Path
) -> None:
    assert event_of(country, sentence) == {"scheduled": {"what": "election", "due": "2026-03-06"}}
    situation = after_adding(country, sentence, tmp_path)
    headline, *rest = lead_of(situation)
    assert situation.state.dissolution is None
    assert "10 December" in headline
    assert "6 March 2026" in headline
    assert "6 March" not in " ".join(rest)


@pytest.mark.parametrize("parse", [parse_free_text, parse_assumption])
def test_an_election_without_a_day_asks_about_the_dissolution(parse) -> None:
    with pytest.raises(fm.SentenceError) as question:
        parse("An early election is called", fm.load("czechia").on(DAY))
    assert question.value.choices[0] == "Parliament is dissolved."


@pytest.mark.parametrize(
    ("country", "sentence", "movers"),
    [
        ("austria", "The FPÖ and the Greens table a motion of no confidence", ["fpo", "gruene"]),
        ("poland", "PiS submits a no-confidence motion against the government", ["pis"]),
        ("france", "A motion of censure is filed by the RN", ["rn"]),
    ],
)
def test_a_motion_keeps_its_movers_and_is_the_headline(
    country: str, sentence: str, movers: list[str], tmp_path: Path
) -> None:
    assert event_of(country, sentence)["announces"]["by"] == movers
    situation = after_adding(country, sentence, tmp_path)
    assert all(situation.name(party) in lead_of(situation)[0] for party in movers)


@pytest.mark.parametrize("country", ["france", "germany", "italy", "brazil", "south-korea"])
@pytest.mark.parametrize("wording", ["{} resigns", "The president steps down", "form"])
def test_a_head_of_state_resigns(country: str, wording: str, tmp_path: Path) -> None:
    before = fm.load(country).on(DAY)
    name = before.name(before.head_of_state or before.government.head)
    form = ResignationInput(kind="resigns", person=name)
    after = after_adding(country, form if wording == "form" else wording.format(name), tmp_path)
    lead = lead_of(after)
    assert lead[0].startswith(f"{name} resigned as")
    assert "president" in lead[0]
    assert "presidential election is on" not in " ".join(lead)
    assert after.head_of_state is None
    assert after.awaits_government == (before.head_of_state is None)


def test_a_tory_is_a_conservative() -> None:
    event = event_of("britain", "Five Tory MPs cross the floor to Reform")
    assert event == {"split": {"members": 5, "party": "con", "into": "reform"}}


@pytest.mark.parametrize(
    ("country", "sentence", "opposite"),
    [
        ("britain", "Five Whig MPs cross the floor to Reform", "leave Reform"),
        ("germany", "Five rebels jump ship to the AfD", "of the AfD"),
        ("germany", "The SPD will not leave the cabinet", "leaves the cabinet"),
        ("austria", "The SPÖ will never ever govern alongside the FPÖ", "ends"),
        ("italy", "Meloni wins a confidence vote in the Senate", "loses"),
    ],
)
def test_no_suggestion_reverses_a_sentence(country: str, sentence: str, opposite: str) -> None:
    with pytest.raises(fm.SentenceError) as refusal:
        fm.assume(fm.load(country).on(DAY), sentence)
    assert [choice for choice in refusal.value.choices if opposite in choice] == []


def test_a_president_is_elected_whom_the_rules_do_not_list() -> None:
    assert event_of("france", "Ada Amber is elected president") == {"elected": {"who": "ada_amber"}}


def test_a_party_may_take_another_spelling_of_its_name() -> None:
    renaming = PartyRenaming(kind="rename", party="ÖVP", name="OVP")
    assert renaming.interpret(fm.load("austria").on(DAY)).events[0]["party"]["name"] == "OVP"


@pytest.mark.parametrize("intent", ["is set to", "vows to", "promises to", "pledges to"])
@pytest.mark.parametrize(
    ("party", "deed"),
    [
        ("The SPD", "leave the government"),
        ("The SPD", "withdraw its support from the government"),
        ("The Left", "join the cabinet"),
        ("The Left", "replace the SPD in the cabinet"),
    ],
)
def test_an_intention_is_not_saved_as_the_deed(party: str, intent: str, deed: str) -> None:
    assert (
        "cabinet"
        in parse_free_text(f"{party} decides to {deed}", fm.load("germany").on(DAY)).events[0]
    )
    with pytest.raises(fm.SentenceError):
        parse_free_text(f"{party} {intent} {deed}", fm.load("germany").on(DAY))
