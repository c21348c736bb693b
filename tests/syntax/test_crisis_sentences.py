"""The sentences of a crisis are read in the light of the motion that is pending."""

from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.editing.add import propose_event
from formateur.record.events.votes import pending_motions
from formateur.report.lead.outlook import Outlook
from formateur.syntax.parser import parse_free_text

pytestmark = [pytest.mark.past_record, pytest.mark.costly]

TABLED, VOTED = date(2025, 12, 8), date(2025, 12, 11)
# The head of government, two parties outside the cabinet, and a majority and minority of votes.
CRISES = {
    "finland": ("Orpo", "SDP", "the Left Alliance", 101, 96),
    "italy": ("Meloni", "The PD", "the Five Star Movement", 201, 190),
    "britain": ("Starmer", "Reform", "the SNP", 330, 300),
}
MOTION = "The opposition files a no-confidence motion against the government"
in_three_countries = pytest.mark.parametrize("country", CRISES)


def after(country: str, folder: Path, *entries: tuple[date, str], day: date) -> fm.Situation:
    file, source = folder / "mine.yaml", {"url": "https://example.org/report"}
    for when, sentence in entries:
        propose_event(country, when, sentence, source, today=VOTED, overlay=file).write()
    return fm.load(country, overlays=[file]).on(day)


@in_three_countries
@pytest.mark.parametrize("result", ["loses", "wins"])
@pytest.mark.parametrize(
    ("call", "right", "loose"),
    [
        (f"{MOTION}; vote set for 11 December", "no-confidence", "confidence"),
        ("A vote of confidence is called for 11 December", "confidence", "no-confidence"),
    ],
)
def test_a_result_by_the_other_name_settles_the_vote_of_the_day(
    country: str, result: str, call: str, right: str, loose: str, tmp_path: Path
) -> None:
    head, _, _, more, fewer = CRISES[country]
    before = after(country, tmp_path, (TABLED, call), day=VOTED)
    (step,) = pending_motions(before)
    sentence = f"{head} {result} {loose} vote {more}-{fewer}"
    has_passed = (result == "wins") == (right == "confidence")
    ayes, noes = (more, fewer) if has_passed else (fewer, more)
    outcome = "passed" if has_passed else "failed"
    assert parse_free_text(sentence, before).events == (
        {"ballot": {"step": step, "in_favour": ayes, "against": noes, "outcome": outcome}},
    )
    settled = after(country, tmp_path, (VOTED, sentence), day=date(2025, 12, 12))
    assert pending_motions(settled) == {}
    assert "outcome of the vote" not in " ".join(map(str, Outlook(settled).lead))


@in_three_countries
def test_a_result_asks_unless_it_is_clear_which_vote_and_side(country: str, tmp_path: Path) -> None:
    head, _, _, more, fewer = CRISES[country]
    situation = after(country, tmp_path, (TABLED, MOTION), day=VOTED)
    with pytest.raises(fm.SentenceError, match="say which") as question:
        parse_free_text(f"{head} loses confidence vote {more}-{fewer}", situation)
    ballots = [parse_free_text(text, situation).events[0] for text in question.value.choices]
    tallies = {(event["ballot"]["outcome"], event["ballot"]["in_favour"]) for event in ballots}
    assert tallies == {("failed", fewer), ("passed", more)}
    with pytest.raises(fm.SentenceError, match="is pending"):
        parse_free_text(f"{head} loses confidence vote ({fewer} in favour)", situation)


@in_three_countries
def test_the_day_of_the_vote_is_that_of_the_pending_motion(country: str, tmp_path: Path) -> None:
    situation = after(country, tmp_path, (TABLED, MOTION), day=TABLED)
    (step,) = pending_motions(situation)
    for sentence in (
        "Vote set for 11 December",
        "The vote on the motion is scheduled for 11 December",
        "The vote on the no-confidence motion is set for 11 December",
        "Parliament will vote on the no-confidence motion on 11 December",
        "Parliament will vote on the motion on 11 December",
    ):
        events = parse_free_text(sentence, situation).events
        assert events == ({"calls": {"step": step, "sitting": VOTED}},)


@in_three_countries
def test_a_vote_on_nothing_is_no_election_of_a_prime_minister(country: str) -> None:
    with pytest.raises(fm.SentenceError):
        parse_free_text("Vote set for 11 December", fm.load(country).on(TABLED))


@in_three_countries
@pytest.mark.parametrize(
    "ending",
    [", stays on as caretaker", " but stays on as caretaker", ", will stay on in a caretaker role"],
)
def test_to_stay_on_as_caretaker_is_part_of_resigning(country: str, ending: str) -> None:
    situation, plain = fm.load(country).on(VOTED), f"Prime Minister {CRISES[country][0]} resigns"
    assert parse_free_text(plain + ending, situation) == parse_free_text(plain, situation)
    with pytest.raises(fm.SentenceError):
        parse_free_text(f"The president resigns{ending}", situation)


@in_three_countries
def test_to_back_no_government_that_includes_a_party_is_to_rule_it_out(country: str) -> None:
    situation, (_, party, other, _, _) = fm.load(country).on(VOTED), CRISES[country]
    said = f"{party} says it will not back any government that includes {other}"
    plain = f"{party} will take no part in a government with {other}"
    assert parse_free_text(said, situation) == parse_free_text(plain, situation)


@in_three_countries
@pytest.mark.parametrize(
    "ending", [", but could support one from outside", ", though it would vote for one"]
)
def test_no_sentence_is_offered_that_the_unread_words_contradict(country: str, ending: str) -> None:
    head, party, *_ = CRISES[country]
    sentence = f"{party} will not join a cabinet led by {head}{ending}"
    situation = fm.load(country).on(VOTED)
    with pytest.raises(fm.SentenceError, match="use a form") as entry:
        parse_free_text(sentence, situation)
    with pytest.raises(fm.SentenceError, match="use a form") as scenario:
        fm.assume(situation, sentence)
    assert not entry.value.choices
    assert not scenario.value.choices


def test_an_article_may_be_the_letter_of_a_party() -> None:
    situation = fm.load("denmark").on(VOTED)
    (event,) = parse_free_text("A vote of no confidence is announced", situation).events
    assert event.keys() == {"announces"}
