"""Northern Ireland's 51 picks of ministries, 1999 to 2024.

As reported by the BBC (1999), Slugger O'Toole (2007, 2016), Stephen's Liberal Journal (2011), the
Irish Times (2020) and the News Letter (2024). Unchecked: the order of picks 5 to 10 in 1999 and
6 to 7 in 2020, the seats of 2011 and 2016, and the first preferences, here in thousands.
"""

import pytest
from hypothesis import given
from hypothesis import strategies as st

import formateur as fm
from formateur.analysis.pick_order import find_pick_order, order_picks
from votegames import allocate

EARLIER = {  # before the record begins; in 2016 the other parties declined
    1999: (
        {"uup": 28, "sdlp": 24, "dup": 20, "sf": 18, "apni": 6},
        {},
        "uup sdlp dup sf uup sdlp dup uup sf sdlp",
    ),
    2007: (
        {"dup": 36, "sf": 28, "uup": 18, "sdlp": 16, "apni": 7},
        {"dup": 208, "uup": 103},
        "dup sf dup uup sdlp sf dup sf dup uup",
    ),
    2011: (
        {"dup": 38, "sf": 29, "uup": 16, "sdlp": 14, "apni": 8},
        {"uup": 88, "apni": 51},
        "dup sf dup uup sf sdlp dup sf dup apni",
    ),
    2016: ({"dup": 38, "sf": 28}, {}, "dup sf dup sf dup dup sf"),
}


@pytest.mark.parametrize("year", EARLIER)
def test_the_picks_before_the_record_replay(year: int) -> None:
    seats, votes, picks = EARLIER[year]
    assert order_picks(seats, votes, len(picks.split())) == picks.split()


@pytest.mark.parametrize(
    ("eve", "picks"),
    [("2020-01-10", "dup sf dup sf sdlp uup dup"), ("2024-02-02", "sf dup sf dup uup sf apni")],
)
def test_the_picks_follow_from_the_record_and_its_rule(eve: str, picks: str) -> None:
    assert find_pick_order(fm.load("Northern Ireland").on(eve)).picks == tuple(picks.split())


def test_a_party_that_chooses_opposition_leaves_its_pick_to_the_next() -> None:
    eve = fm.load("Northern Ireland").on("2024-02-02")
    order = find_pick_order(fm.assume(eve, "The UUP goes into opposition").after)
    assert order.picks == ("sf", "dup", "sf", "dup", "sf", "apni", "dup")


def test_a_tie_without_the_votes_of_both_parties_is_not_guessed() -> None:
    assert order_picks({"a": 20, "b": 10}, {"a": 5}, 3) == ["a"]


@given(
    st.dictionaries(st.sampled_from("abcde"), st.integers(1, 99), min_size=1),
    st.sampled_from(["dhondt", "sainte-lague"]),
)
@pytest.mark.costly
def test_up_to_a_tie_it_agrees_with_plain_apportionment(seats: dict[str, int], method: str) -> None:
    plain = allocate(seats, 8, method)
    length = plain.ties[0].first_seat - 1 if plain.ties else 8
    assert order_picks(seats, {}, 8, method=method) == list(plain.order[:length])
