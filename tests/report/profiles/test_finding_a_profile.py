"""Which person, party or outside power an argument means, and what a wrong one gets."""

import shlex
from pathlib import Path

import pytest

import formateur as fm
from formateur.errors import NamesakesError
from formateur.record.catalog.library import LIBRARY
from formateur.report.profiles.directory import Directory
from formateur.report.profiles.listings import profile_address
from helpers.command_line import run_command


def address_of(name: str, **options: object) -> str:
    (row,) = fm.brief(name, **options).table("profile").rows
    return profile_address(row["kind"], row["polity"], row["id"])


@pytest.mark.parametrize(
    ("name", "address"),
    [
        ("Maliki", "iraq-person-maliki"),
        ("nuri al maliki", "iraq-person-maliki"),
        ("نوري المالكي", "iraq-person-maliki"),
        ("Maliki 6 Feb 2022", "iraq-person-maliki"),
        ("Sadr", "iraq-person-sadr"),
        ("Halbousi", "iraq-person-halbousi"),
        ("Ghaani", "iraq-person-qaani"),
        ("the Sadrists", "iraq-party-sadrists"),
        ("Coordination Framework", "iraq-party-framework"),
        ("Germany/FDP", "germany-party-fdp"),
        ("deutschland / gruene", "germany-party-gruene"),
        ("Germany/CDU/CSU", "germany-party-cdu_csu"),
        ("iran-abroad", "iran-abroad"),
        ("USA abroad", "united-states-abroad"),
        ("iraq-party-state_of_law", "iraq-party-state_of_law"),
    ],
)
def test_a_name_leads_to_its_profile(name: str, address: str) -> None:
    assert address_of(name) == address


def test_a_party_that_is_named_like_a_place_with_a_year_is_reached() -> None:
    assert fm.brief("Poland/Poland 2050").table("profile").rows[0]["name"] == "Poland 2050"


def test_a_place_comes_before_a_name_and_a_file_before_both(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert fm.brief("Iran").kind == "brief"
    monkeypatch.chdir(tmp_path)
    Path("Maliki").write_text("[", "utf-8")
    with pytest.raises(fm.RecordError, match="Maliki:"):
        fm.brief("Maliki")


def test_every_address_leads_to_one_profile() -> None:
    entities = Directory.of_library().entities
    addresses = [entity.home.address for entity in entities]
    assert len(addresses) == len({*addresses}) > 6000


@pytest.mark.parametrize("name", ["FDP", "Barzani", "Olaf Scholz"])
def test_namesakes_are_listed_with_country_role_and_years(name: str) -> None:
    with pytest.raises(NamesakesError) as caught:
        fm.brief(name)
    first = caught.value.choices[0]
    assert len(caught.value.choices) > 1
    assert address_of(first) == first
    assert any(line.count(", ") >= 2 and first in line for line in str(caught.value).splitlines())


def test_an_envoy_is_one_person_at_home_and_abroad() -> None:
    report = fm.chronology("Macron")
    assert report.place == "france"
    assert {row["name"] for row in report.table("patrons").rows} == {"Lebanon"}


@pytest.mark.parametrize(
    ("name", "told"),
    [
        ("Merkle", "Angela Merkel (Germany, chancellor, on record "),
        ("Germany/Grünnen", "in the record of Germany"),
        ("iraq-person-malikki", "iraq-person-maliki"),
        ("Zzyzx", "in the 220 records"),
        ("Lebannon", "did you mean 'Lebanon'?"),
        ("Germany/independents", "no person or party"),
    ],
)
def test_an_unknown_name_gets_suggestions_and_the_place_of_the_search(name: str, told: str) -> None:
    with pytest.raises(fm.FormateurError) as caught:
        fm.brief(name)
    assert told in str(caught.value)


@pytest.mark.parametrize(
    "command",
    [
        "why NAME",
        "coalitions NAME",
        "forecast NAME",
        "list NAME",
        "export NAME",
        "reform NAME --rule x",
        "add NAME 'Note: a note' --date 2026-01-01 --source https://example.org/a",
        "update NAME --from wikidata",
        "check NAME",
    ],
)
@pytest.mark.parametrize(("name", "country"), [("Maliki", "Iraq"), ("Germany/FDP", "Germany")])
def test_other_commands_refuse_a_name_and_give_its_country(
    command: str, name: str, country: str
) -> None:
    status, _, errors = run_command(shlex.split(command.replace("NAME", name)))
    assert status
    assert f"a name from {country}" in errors


@pytest.mark.parametrize("option", ["brief Maliki --vote budget", "timeline Maliki --upcoming"])
def test_an_option_for_a_country_is_refused(option: str) -> None:
    status, _, errors = run_command(option.split())
    assert (bool(status), "not with a profile" in errors) == (True, True)


def test_workers_are_refused() -> None:
    status, _, errors = run_command(["timeline", "Maliki", "--workers", "2"])
    assert (bool(status), "goes with the timeline of one formation" in errors) == (True, True)


def test_several_places_are_still_places() -> None:
    report = fm.chronology(
        "Northern", "Ireland", "and", "Iraq", since="2022-02-01", date="2022-02-08"
    )
    assert "two countries" in report.title.lower()


def test_a_name_within_a_folder_of_ones_own(tmp_path: Path) -> None:
    folder = (LIBRARY / "malta").copy_into(tmp_path)
    assert fm.brief(f"{folder}/Mintoff").headline.startswith("Dom Mintoff")
