"""Numbers and dates: how they are found in any language, and which fact each is set beside."""

from datetime import date
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from formateur.news.figures import compare_figures
from formateur.news.language import normalize
from formateur.news.quantities import find_quantities
from formateur.news.text import parse_text
from formateur.storage.files import load_period

FEB_7, FEB_7_2022 = (None, 2, 7), (2022, 2, 7)


def values(text: str, language: str) -> list[object]:
    quantities = find_quantities(text, language)
    return [q.date_mention.day if q.date_mention else q.number for q in quantities]


@pytest.mark.parametrize(
    ("language", "text", "expected"),
    [
        ("en", "On Feb. 7 fifty-eight came, not two-thirds.", [FEB_7, 58, Fraction(2, 3)]),
        ("en", "At 10:30 in 2022, one D66 member had Covid-19.", []),
        ("en", "2 min read. Three-quarters came.", [Fraction(3, 4)]),
        ("en", "Only 12 may attend, within two weeks.", [12, 14]),
        (
            "de",
            "Am 7. Februar 2022 fehlte die Zweidrittelmehrheit, 325:289.",
            [FEB_7_2022, Fraction(2, 3), 325, 289],
        ),
        ("es", "El 7 de febrero de 2022 votaron veintiún diputados.", [FEB_7_2022, 21]),
        ("fr", "Le premier ministre a eu quatre-vingt-dix voix le 7 février.", [90, FEB_7]),
        ("pl", "7 lutego było trzech posłów.", [FEB_7, 3]),
        ("hu", "2022. február 7-én 58 képviselő.", [FEB_7_2022, 58]),
        ("ar", "في ٧ شباط ٢٠٢٢ حضر ٥٨ نائبا و٣ وزراء", [FEB_7_2022, 58, 3]),
        ("fa", "۵۸ نماینده", [58]),
        ("hi", "७ फ़रवरी को ५८ सदस्य", [FEB_7, 58]),
        ("th", "วันที่ ๗ กุมภาพันธ์มีสมาชิก๕๘คน", [FEB_7, 58]),
        ("ja", "2022年2月7日、一部の議員５８人が出席", [FEB_7_2022, 58]),
        ("zh", "2月7日只有五十八名议员出席", [FEB_7, 58]),
        ("ko", "2월 7일 58명이 출석", [FEB_7, 58]),
        ("xx", "58 on 7 February", [58, FEB_7]),
    ],
)
def test_numbers_and_dates_are_found(language: str, text: str, expected: list[object]) -> None:
    assert values(text, language) == expected


@given(
    st.text() | st.text("0123456789٣²./:-% mayMFeb月日"), st.sampled_from(["en", "de", "ar", "ja"])
)
def test_any_text_gives_spans_in_order(text: str, language: str) -> None:
    assert len(normalize(text)) == len(text)
    end = 0
    for quantity in find_quantities(text, language):
        assert end <= quantity.start < quantity.end <= len(text)
        end = quantity.end


def compare(text: str, name: str = "spain-2023", day: str = "2023-11-16") -> list[object]:
    formation, written = load_period(name), date.fromisoformat(day)
    rows = compare_figures(parse_text(text, "en", formation), formation.on(written), written)
    return [row.fact and (str(row.status), row.fact.kind, str(row.fact.value)) for row in rows]


@pytest.mark.parametrize(
    ("text", "status", "kind", "value"),
    [
        ("Sánchez got 179 votes.", "same value", "in_favour", "179"),
        ("Sánchez got 197 votes.", "differs", "in_favour", "179"),
        ("It took 176.", "same value", "needed", "176"),
        ("All 350 members voted.", "same value", "chamber_size", "350"),
        ("Feijóo had got 172.", "same value", "in_favour", "172"),
        ("Vox has 33 seats.", "same value", "seats", "33"),
        ("Vox has 35 seats.", "differs", "seats", "33"),
        ("Junts has seven seats.", "same value", "seats", "7"),
        ("ERC and Junts have 14 seats.", "same value", "seats", "14"),
        ("The PP won on July 23.", "same value", "election", "2023-07-23"),
        ("The election was on July 28.", "differs", "election", "2023-07-23"),
        ("They voted on Thursday.", "same value", "sitting", "2023-11-16"),
    ],
)
def test_a_figure_is_set_beside_its_fact(text: str, status: str, kind: str, value: str) -> None:
    assert compare(text) == [(status, kind, value)]


@pytest.mark.parametrize(
    "text",
    [
        "Seven people were hurt.",
        "Vox finished third.",
        "It cost 179 million.",
        "Abascal, 34, leads Vox.",
        "In 1996 Aznar got 181 votes.",
    ],
)
def test_a_number_about_something_else_is_not_on_record(text: str) -> None:
    assert compare(text) == [None]


def test_nothing_later_than_the_report_is_shown() -> None:
    assert ("same value", "in_favour", "179") not in compare("Sánchez has 179.", day="2023-11-15")


def test_under_negative_parliamentarism_the_votes_against_are_what_is_needed() -> None:
    text = "Löfven got 116 votes; 175 against would have stopped the election."
    assert compare(text, "sweden-2021", "2021-07-07")[1] == ("same value", "needed", "175")


def test_a_visit_is_found_by_its_weekday_and_a_wrong_share_differs() -> None:
    text = "A general arrived on Sunday. He is Qaani. Three-quarters of the votes are required."
    assert compare(text, "iraq-2021", "2022-02-07") == [
        ("same value", "event", "2022-02-06"),
        ("differs", "share", "2/3"),
    ]
