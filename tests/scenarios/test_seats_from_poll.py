"""A poll as seats: against real results, and where no poll can say."""

import csv
from pathlib import Path

import pytest

import formateur as fm
from formateur.errors import FormateurError
from formateur.polling.seat_allocation import seats_from_poll
from formateur.record.catalog.countries import countries, country
from formateur.record.model.electoral_systems import ElectoralSystem
from formateur.storage.polities import library_polity

with (Path(__file__).parents[1] / "data" / "results.csv").open(encoding="utf-8") as file:
    RESULTS = {row["country"]: row for row in csv.DictReader(file)}


def system_of(code: str) -> ElectoralSystem | None:
    return library_polity(country(code).slug).file.electoral_system if code else None


def count(code: str, shares: dict[str, float], members: int) -> tuple[dict[str, int], str]:
    name = country(code).name if code else "Arcadia"
    return seats_from_poll(system_of(code), name, shares, members)


def poll(**shares: float | str) -> dict[str, float]:
    return {party: float(share) for party, share in shares.items()}


@pytest.mark.parametrize("code", [code for code in RESULTS if system_of(code).tested_on])
def test_the_stated_seat_error_is_that_on_a_real_result(code: str) -> None:
    result, system = RESULTS[code], system_of(code)
    parties = [party.split() for party in result["party_share_seats"].split(";")]
    seats_won, _ = count(
        code, poll(**{name: share for name, share, _ in parties}), int(result["members"])
    )
    errors = [seats_won[name] - int(seats) for name, _, seats in parties]
    off = max(
        sum(error for error in errors if error > 0), -sum(error for error in errors if error < 0)
    )
    assert (result["election"], off) == (str(system.tested_on), system.seats_wrong)


@pytest.mark.slow
def test_every_system_gives_out_all_seats_though_parties_are_level() -> None:
    for code, place in countries().items():
        system = system_of(code)
        if not (system and system.method):
            continue
        assert code in RESULTS or not system.tested_on
        members = library_polity(place.slug).on("2025-12-24").composition().whole.members
        if code == "ROU":
            members = 331  # the Chamber of Deputies; a joint sitting votes on governments
        seats_won, _ = count(code, poll(a=30, b=20, c=20, d=15, e=10, f=0), members)
        assert sum(seats_won.values()) == members - system.outside
        assert abs(seats_won["b"] - seats_won["c"]) <= 1
        assert seats_won["f"] == 0
        if system.districts:
            assert sum(system.districts) == sum(seats_won.values())


@pytest.mark.parametrize(
    ("share", "bonus"), [(24.9, 0), (25, 20), (25.4, 20), (30, 30), (40, 50), (45, 50)]
)
def test_the_greek_bonus_grows_with_the_share(share: float, bonus: int) -> None:
    seats_won, method = count("GRC", poll(a=share, b=20, c=20), 300)
    assert abs(seats_won["a"] - bonus - (300 - bonus) * share / (share + 40)) < 1
    assert (f"a bonus of {bonus} seats" in method) == bool(bonus)


def test_an_estimate_says_that_it_is_one_and_how_far_off() -> None:
    _, method = count("ESP", poll(pp=40, psoe=30), 350)
    assert method.startswith("Seats are estimated for D'Hondt's method in 52 districts")
    assert f"gave {system_of('ESP').seats_wrong} seats to the wrong party" in method


@pytest.mark.parametrize(
    ("code", "shares", "message"),
    [
        (
            "GBR",
            poll(a=60),
            "in Britain: seats are won constituency by constituency; give seats instead",
        ),
        ("IRL", poll(a=60), "voters rank the candidates"),
        ("", poll(a=60), "is not on record; give seats instead"),
        ("DEU", poll(**dict.fromkeys("abcdefghijklm", 4)), "reaches the threshold"),
        ("GRC", poll(a=30, b=30), "put one ahead"),
    ],
)
def test_what_cannot_be_counted_says_why(code: str, shares: dict[str, float], message: str) -> None:
    with pytest.raises(FormateurError, match=message):
        count(code, shares, 300)


def test_districts_follow_the_formula_of_flis_slomczynski_and_stolicki() -> None:
    shares = poll(a=40, b=30, c=20, d=10)
    expected = [share / 100 * (460 + 41 * 4 / 2) - 41 / 2 for share in shares.values()]
    assert [*count("POL", shares, 460)[0].values()] == pytest.approx(expected, abs=0.5)


def test_a_small_party_keeps_its_seat_in_the_largest_district() -> None:
    assert count("PRT", poll(a=50, b=47.7, c=2.3), 230)[0]["c"] == 1


@pytest.mark.parametrize(("key", "wins"), [("c", True), ("c+d", False), ("c+d@5", True)])
def test_an_alliance_has_its_own_threshold(key: str, wins: bool) -> None:
    assert bool(count("SVK", {"a": 50, "b": 43.1, key: 6.9}, 150)[0][key]) == wins


def test_a_greek_alliance_gets_no_bonus_for_its_sum() -> None:
    seats, _ = count("GRC", {"a+b": 32, "c": 30, "d": 20}, 300)
    assert seats["c"] > seats["a+b"]


def test_a_poll_fills_the_chamber_of_the_law_without_overhang() -> None:
    scenario = fm.assume(fm.load("New Zealand").on("2024-06-01"), "National 60%, Labour 40%")
    assert scenario.after.composition().parties == {"nat": 72, "lab": 48}


def test_a_part_of_a_seated_partys_name_is_not_counted_as_others() -> None:
    situation = fm.load("New Zealand").on("2023-10-01")
    poll = "National 40%, Labour 30%, Green 14%, ACT 11%, {} 3%"
    assert fm.assume(situation, poll.format("Maori")).after.lower_seats_of("tpm") == 4
    with pytest.raises(fm.SentenceError, match="Pati"):
        fm.assume(situation, poll.format("Pati"))
