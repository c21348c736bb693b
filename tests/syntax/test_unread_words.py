"""Words that restrict a sentence are read, or it is refused: it never counts without them."""

import ast
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path

import pytest

import formateur as fm
from formateur.syntax.grammar import SENTENCE_PATTERNS
from formateur.syntax.parser import ParsedSentence, parse_assumption, parse_free_text
from helpers.samples import sampled

Parser = Callable[[str, fm.Situation], ParsedSentence | None]

# Each day has a party that does not govern, and a politician who is not asked to.
GERMANY = ("Germany", "2025-11-15", "AfD", "Scholz")
DAYS = [
    GERMANY,
    ("germany-2025", "2025-04-01", "AfD", "Alice Weidel"),
    ("iraq-2021", "2022-02-06", "Imtidad", "Zebari"),
]
FRAMES = [
    "{} led by {person}",
    "{} led by the {party}",
    "{} with {person} as prime minister",
    "{} that includes the {party}",
    "{} in which the {party} has a say",
    "{} without the {party}",
    "{} unless taxes are cut",
    "{} if the {party} agrees",
    "{} when the {party} agrees",
    "{} until taxes are cut",
    "{} until 30 December",
    "{} except on defence",
    "{} in the first round",
    "{} in the regions",
    "{} on pensions",
    "{} for now",
    "{} after the next election",
    "{} for one session",
    "{} at the earliest in spring",
    "{} only in part",
    "{} (in the first round)",
    "{}, but only on paper",
    "{}, pending a vote of the members",
    "{}, subject to approval",
    "{}, assuming that taxes are cut",
    "{}, or so it seems",
    "{}, the {party} hopes",
    "{} after a row, but not before spring",
    "{} after a row, except on defence",
    "In the first round, {}",
    "With {person} as prime minister, {}",
    "Once taxes are cut, {}",
    "Barring a surprise, {}",
]
# Each is put before every word.
INSERTS = [
    "may", "not", "threatens to", "considers", "perhaps", "probably", "partly", "conditional",
    "symbolic", "hypothetical", ", except on defence,", ", in the first round,",
]  # fmt: skip


@cache
def situation_on(name: str, day: str) -> fm.Situation:
    return fm.load(name).on(day)


def examples() -> list[str]:
    return [pattern.example for pattern in SENTENCE_PATTERNS]


def sentences_of_the_suite() -> list[str]:
    """Return each string of the other tests that looks like a sentence."""
    found = set()
    for file in Path(__file__).parents[1].rglob("test_*.py"):
        for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))):
            text = node.value if isinstance(node, ast.Constant) else None
            if isinstance(text, str) and re.fullmatch(r"[A-Z0-9][\w'’ ,-]{8,70} \w+\.?", text):
                found.add(text)
    return sorted(found)


def restricted(sentence: str, party: str, person: str) -> Iterator[str]:
    for frame in FRAMES:
        yield frame.format(sentence, party=party, person=person)
    words = sentence.split()
    for place in range(len(words)):
        for insert in INSERTS:
            yield " ".join([*words[:place], insert, *words[place:]]).replace(" ,", ",")


@pytest.fixture
def _no_advice(monkeypatch: pytest.MonkeyPatch) -> None:
    """Spare the search for a suggestion, which takes most of the time of a refusal."""
    monkeypatch.setattr(
        "formateur.syntax.parser._build_syntax_error",
        lambda text, *_, **__: fm.SentenceError(text, "refused"),
    )


def meaning(parse: Parser, sentence: str, situation: fm.Situation) -> ParsedSentence | None:
    with suppress(fm.SentenceError):
        return parse(sentence, situation)
    return None


CASES = [(day, source) for source in (examples, sentences_of_the_suite) for day in DAYS]


@pytest.mark.parametrize("parse", [parse_free_text, parse_assumption])
@pytest.mark.parametrize(("day", "source"), sampled(CASES, quick=CASES[:1]))
@pytest.mark.usefixtures("_no_advice")
@pytest.mark.costly
def test_a_restriction_is_refused_or_changes_the_event(
    day: tuple[str, str, str, str], source: Callable[[], list[str]], parse: Parser
) -> None:
    situation, ignored, understood = situation_on(*day[:2]), [], 0
    for sentence in source():
        plain = meaning(parse, sentence, situation)
        if plain is None or plain.unread or sentence.startswith("After"):  # a cause is not read
            continue
        understood += 1
        for longer in restricted(sentence.removesuffix("."), *day[2:]):
            parsed = meaning(parse, longer, situation)
            if parsed and parsed.events == plain.events:
                ignored.append(longer)
    assert understood > 10
    assert ignored == []


@pytest.mark.parametrize(
    "ending",
    [
        " after a row",
        " over the budget",
        ", citing broken promises",
        ", its leader said on Monday",
        ", according to officials",
        ", triggering a crisis",
        " in a surprise move",
    ],
)
@pytest.mark.parametrize(
    "sentence",
    [
        "The SPD leaves the cabinet",
        "The SPD will leave the cabinet",
        "The Greens will not govern with the AfD",
    ],
)
def test_a_report_may_say_who_said_it_why_and_with_what_result(sentence: str, ending: str) -> None:
    situation = situation_on(*GERMANY[:2])
    parsed = parse_free_text(sentence + ending, situation)
    assert parsed.events == parse_free_text(sentence, situation).events
    assert parse_assumption(sentence + ending, situation) is None


@pytest.mark.parametrize(
    ("sentence", "unread"),
    [
        ("The Greens will not join a government that needs the AfD", "that needs the AfD"),
        ("The Greens will not back Merz before the budget passes", "before the budget passes"),
        ("The SPD leaves the cabinet unless taxes are cut", "unless taxes are cut"),
        ("The SPD will leave the cabinet after Easter", "after Easter"),
        ("The SPD says it will quit the cabinet after the budget vote", "after the budget vote"),
        ("In the event of a tie, the Greens back Merz", "In the event of a tie"),
        ("The SPD, except its left wing, backs Merz", "except its left wing"),
        ("Merz resigns (on paper)", "on paper"),
    ],
)
def test_the_error_names_the_unread_words_and_a_way_on(sentence: str, unread: str) -> None:
    with pytest.raises(fm.SentenceError, match=f"“{unread}” is not understood.*use a form"):
        parse_free_text(sentence, situation_on(*GERMANY[:2]))


TIMES = [
    "after Easter", "before Easter", "following the budget vote", "ahead of the election",
    "during the recess", "after a vote of its members", "a week before the summit",
    "upon the budget's passage", "after the planned referendum",
]  # fmt: skip


@pytest.mark.parametrize("tense", ["will", "decides to", "votes to", "says it will"])
@pytest.mark.parametrize(
    ("country", "party", "deed"),
    [
        ("Poland", "PSL", "leave the coalition"),
        ("Italy", "Lega", "pull out of the government"),
        ("Germany", "The AfD", "join the cabinet"),
    ],
)
@pytest.mark.usefixtures("_no_advice")
def test_a_deed_for_a_later_time_is_not_done_today(
    country: str, party: str, deed: str, tense: str
) -> None:
    situation, sentence = situation_on(country, "2026-11-13"), f"{party} {tense} {deed}"
    assert meaning(parse_free_text, f"{sentence} after a row over taxes", situation)
    read = [time for time in TIMES if meaning(parse_free_text, f"{sentence} {time}", situation)]
    assert read == []


def test_a_wing_is_not_its_party() -> None:
    with pytest.raises(fm.SentenceError):
        parse_free_text("Left-wing SPD MPs will not vote for Merz", situation_on(*GERMANY[:2]))
