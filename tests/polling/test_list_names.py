"""Which list a name in a poll means: a row for each rule, in the order in which they apply."""

from functools import cache

import pytest

import formateur as fm
from formateur.errors import FormateurError
from formateur.polling.list_names import ListNames
from formateur.record.situation import Situation


@cache
def situation_of(place: str) -> Situation:
    return fm.load(place).on("2021-07-04")


def find(place: str, name: str) -> str | None:
    return ListNames(situation_of(place)).find(name)


@pytest.mark.parametrize(
    ("place", "name", "list_id"),
    [
        # The Union, and one of its sisters
        ("germany", "Union", "cdu_csu"),
        ("germany", "CDU/CSU", "cdu_csu"),
        ("germany", "CDU_CSU", "cdu_csu"),
        ("germany", "Union*", "cdu_csu"),
        ("germany", "Union¹", "cdu_csu"),
        ("germany", "Union[12]", "cdu_csu"),
        ("bavaria", "Union", "csu"),
        ("hesse", "CDU/CSU", "cdu"),
        ("germany", "CSU", "csu"),
        # A ballot letter
        ("denmark", "k", "k"),
        ("denmark", "K", "krf"),
        ("denmark", "C", "k"),
        ("denmark", "A", "s"),
        ("denmark", "Å", "alt"),
        ("sweden", "Š", None),
        # A party with seats, a pollsters' convention, any other party
        ("germany", "SPD", "spd"),
        ("new-zealand", "NZFirst", "nzf"),
        ("czechia", "SPOLU", "kdu+ods+top"),
        ("germany", "Centre Party", "dz"),
        ("germany", "Nobody", None),
    ],
)
def test_a_name_is_read_by_the_first_rule_that_fits(
    place: str, name: str, list_id: str | None
) -> None:
    assert find(place, name) == list_id


@pytest.mark.parametrize("name", ["Union 90", "Union 2025", "CSU 2030", "CDU/CSU 2", "Union Ö"])
def test_a_longer_name_is_not_the_unions(name: str) -> None:
    assert find("germany", name) is None


def test_a_new_party_goes_before_a_convention() -> None:
    names = ListNames(situation_of("czechia"))
    assert names.create("Spolu") == names.find("Spolu")


def test_a_party_with_seats_goes_before_a_convention() -> None:
    names = ListNames(situation_of("germany"))
    vars(names)["system"] = names.system.model_copy(update={"poll_names": {"SPD": ("fdp",)}})
    assert names.find("SPD") == "spd"


@pytest.mark.parametrize("separator", ["+", "/", " / ", "–", "—", "-", " & ", " and "])
def test_a_joint_list_is_written_alike_with_and_without_a_threshold(separator: str) -> None:
    assert find("germany", f"SPD{separator}Grüne") == "gruene+spd"
    assert find("germany", f"SPD{separator}Grüne@8") == "gruene+spd@8"


def test_a_hyphen_in_a_members_name_does_not_split_a_defined_list() -> None:
    assert ListNames(situation_of("czechia")).define("KDU-ČSL+ODS@8") == "kdu+ods@8"


def test_a_threshold_does_not_hide_an_unknown_member() -> None:
    with pytest.raises(FormateurError, match="the record has no party 'SPD–Dawn'"):
        find("germany", "SPD–Dawn@8")
