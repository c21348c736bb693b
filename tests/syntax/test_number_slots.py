"""The values that the slots for numbers and dates give."""

from datetime import date
from functools import cache

import pytest

import formateur as fm
from formateur.record.situation import Situation
from formateur.syntax.grammar import TokenizedSentence
from formateur.syntax.number_slots import match_date, match_number

UNITS = "one two three four five six seven eight nine ten eleven twelve"
TEENS = "thirteen fourteen fifteen sixteen seventeen eighteen nineteen"
TENS = "twenty thirty forty fifty sixty seventy eighty ninety"


@cache
def situation_on(day: str) -> Situation:
    return fm.load("germany").on(day)


def numbers_in(text: str) -> list[int]:
    sentence = TokenizedSentence(text, situation_on("2019-11-01"))
    return [value for _, value in match_number(sentence, 0)]


def test_each_number_word_has_its_value() -> None:
    words = f"{UNITS} {TEENS} {TENS}".split()
    assert [numbers_in(word) for word in words] == [
        [number] for number in (*range(1, 20), *range(20, 100, 10))
    ]


@pytest.mark.parametrize(
    ("text", "numbers"),
    [
        ("twenty-one", [21]),
        ("ninety nine", [99]),
        ("twenty ten", [20]),
        ("0", [0]),
        ("999999", [999999]),
        ("1000000", []),
        ("-3", []),
        ("hundred", []),
    ],
)
def test_a_number_in_digits_or_in_two_words(text: str, numbers: list[int]) -> None:
    assert numbers_in(text) == numbers


@pytest.mark.parametrize(
    ("today", "text", "day"),
    [
        ("2019-11-01", "2 September", "2019-09-02"),  # 60 days ago
        ("2019-11-01", "1 September", "2020-09-01"),  # 61 days ago
        ("2019-11-01", "1 September 2019", "2019-09-01"),
        ("2019-11-01", "10 January", "2020-01-10"),
        ("2019-11-01", "Monday", "2019-11-04"),
        ("2019-11-01", "tomorrow", "2019-11-02"),
        ("2019-11-01", "soon after 2 November", None),
        ("2020-03-10", "29 February", "2020-02-29"),
        ("2020-06-01", "29 February", None),  # next year has none
    ],
)
def test_a_date_without_a_year_is_recent_or_ahead(today: str, text: str, day: str | None) -> None:
    sentence = TokenizedSentence(text, situation_on(today))
    expected = [(len(sentence.tokens), date.fromisoformat(day))] if day else []
    assert list(match_date(sentence, 0)) == expected
