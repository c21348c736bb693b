"""Names as people write them: short Arabic forms, and other spellings in Latin letters."""

import pytest

import formateur as fm
from formateur.errors import FormateurError
from formateur.spelling import is_arabic, short_names
from helpers.samples import sampled

ARABIC_FORMATIONS = [
    name for name in fm.library_formations() if name.startswith(("iraq-", "lebanon-"))
]


def boycott_by(name: str) -> tuple[str, ...]:
    return fm.assume(fm.load("Iraq").on("2022-03-24"), f"{name} boycotts").assumptions


@pytest.mark.parametrize(
    ("name", "actor"),
    [
        ("الصدر", "sadrists"),
        ("المالكي", "state_of_law"),
        ("مالكي", "state_of_law"),
        ("الحلبوسي", "taqaddum"),
        ("دولة القانون", "state_of_law"),
        ("الفتح", "fatah"),
        ("امتداد", "imtidad"),
        ("الإطار", "framework"),
        ("الاطار", "framework"),
        ("تحالف السيادة", "siyada"),
        ("إنقاذ وطن", "save_the_homeland"),
        ("al-Fatah", "fatah"),
        ("al-Siyada", "siyada"),
        ("Halbusi", "taqaddum"),
        ("Ameri", "fatah"),
    ],
)
def test_a_short_name_is_understood(name: str, actor: str) -> None:
    assert boycott_by(name) == boycott_by(actor)


@pytest.mark.parametrize("name", sampled(ARABIC_FORMATIONS, quick=["iraq-2021"]))
def test_each_short_form_of_a_seated_partys_name_finds_it(name: str) -> None:
    period = fm.load(name).formation(name)
    situation = period.on(period.begins)
    for key in filter(situation.seats_of, situation.parties):
        native = situation.parties[key].native
        for short in short_names(native) if is_arabic(native) else ():
            assert key in situation.party_names.find(short), short


def test_a_short_name_that_fits_several_people_gets_a_question() -> None:
    with pytest.raises(FormateurError, match=r"(?s)say which.*Masoud.*Nechirvan"):
        fm.assume(fm.load("Iraq").on("2022-02-06"), "The PUK refuses بارزاني as president")


@pytest.mark.parametrize(
    ("name", "place"), [("كردستان", "Kurdistan"), ("عراق", "Iraq"), ("لبنان", "Lebanon")]
)
def test_a_place_is_found_with_or_without_its_article(name: str, place: str) -> None:
    assert fm.load(name).id == fm.load(place).id
