"""A party in a table of format 1 is still the same party, whatever its id is today."""

from pathlib import Path

import pytest

import formateur as fm
from formateur.migrations.format_1_parties import FORMER_IDS

DAY = "2025-11-01"
OTHERS = {"spd": 120, "gruene": 85, "linke": 64, "ssw": 1}


@pytest.fixture(autouse=True)
def _own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)


def germany_with(union: int, name: str = "", cabinet: str = "") -> fm.Situation:
    seats = OTHERS | {"afd": 359 - union, "linke": 65}
    rows = [f"DEU,630,union,{name},{union},{DAY}"]
    rows += [f"DEU,630,{party},,{number},{DAY}" for party, number in seats.items()]
    header = "country,members,party,name,seats,as_of"
    Path("chambers.csv").write_text("\n".join([header, *rows]), encoding="utf-8")
    if cabinet:
        text = f"country,head,cabinet,as_of\nDEU,Friedrich Merz,{cabinet},{DAY}"
        Path("governments.csv").write_text(text, encoding="utf-8")
    return fm.load("Germany").on(DAY)


@pytest.mark.parametrize("name", ["", "Christian Democrats"])
def test_an_unchanged_joint_party_is_divided_as_on_record(name: str) -> None:
    germany = germany_with(208, name, cabinet="union;spd")
    assert [*map(germany.seats_of, ("cdu", "csu", "linke"))] == [164, 44, 65]
    assert set(germany.cabinet.parties) == {"cdu", "csu", "spd"}


@pytest.mark.parametrize("name", ["", "Christian Democrats"])
def test_other_seats_of_a_joint_party_go_to_neither_partner(name: str) -> None:
    germany = germany_with(204, name, cabinet="union;spd")
    assert germany.seats_of("cdu_csu") == 204
    assert set(germany.cabinet.parties) == {"cdu_csu", "spd"}


@pytest.mark.parametrize("polity", FORMER_IDS)
def test_each_former_id_leads_to_a_party_on_record_or_has_a_name(polity: str) -> None:
    known = fm.load(polity).on().period.known_parties
    ids = [party for party in FORMER_IDS[polity].values() if party.islower()]
    assert [party for party in ids if party not in known] == []
    assert [party for party in FORMER_IDS[polity] if party in known] == []
