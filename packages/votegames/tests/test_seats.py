"""Seats from votes: published tables, ties, hurdles, and laws that must hold."""

from fractions import Fraction
from itertools import pairwise
from math import ceil, floor
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from votegames import METHODS, ElectoralThreshold, InputError, SizeError, UnknownError, allocate
from votegames.apportionment import Divisors

DIVISORS = [name for name, method in METHODS.items() if isinstance(method.rule, Divisors)]
QUOTAS = [name for name in METHODS if name not in DIVISORS]
ALPHABET = "ABCDEFGH"
SEQUENCES = {  # as the textbooks write them
    "dhondt": range(1, 61),
    "sainte-lague": range(1, 121, 2),
    "modified-1.2": [Fraction("1.2"), *range(3, 121, 2)],
    "modified-1.4": [Fraction("1.4"), *range(3, 121, 2)],
    "modified-1.7": [Fraction("1.7"), *range(3, 121, 2)],
    "danish": range(1, 181, 3),
    "imperiali": range(2, 62),
    "adams": [Fraction(1, 10**9), *range(1, 60)],  # the limit of a small first divisor
    "huntington-hill": [Fraction(1, 10**18)] + [n * (n + 1) for n in range(1, 60)],  # squared
}


def seats_of(votes, seats, method, **rest):
    named = dict(zip(ALPHABET, votes, strict=False))
    return tuple(allocate(named, seats, method, **rest).seats.values())


TABLES = [
    # 53,000 24,000 23,000 (a textbook example)
    ([53_000, 24_000, 23_000], 7, "dhondt", (4, 2, 1)),
    ([53_000, 24_000, 23_000], 7, "sainte-lague", (3, 2, 2)),
    ([53_000, 24_000, 23_000], 7, "modified-1.4", (3, 2, 2)),
    ([53_000, 24_000, 23_000], 7, "modified-1.7", (3, 2, 2)),
    ([53_000, 24_000, 23_000], 7, "danish", (3, 2, 2)),
    ([53_000, 24_000, 23_000], 7, "hare", (4, 2, 1)),
    ([53_000, 24_000, 23_000], 7, "droop", (4, 2, 1)),
    ([100_000, 80_000, 30_000, 20_000], 8, "dhondt", (4, 3, 1, 0)),
    ([100_000, 80_000, 30_000, 20_000], 8, "modified-1.7", (4, 3, 1, 0)),
    ([100_000, 80_000, 30_000, 20_000], 8, "droop", (4, 3, 1, 0)),
    ([100_000, 80_000, 30_000, 20_000], 8, "sainte-lague", (3, 3, 1, 1)),
    ([100_000, 80_000, 30_000, 20_000], 8, "hare", (3, 3, 1, 1)),
    ([340_000, 280_000, 160_000, 60_000], 7, "dhondt", (3, 3, 1, 0)),
    ([340_000, 280_000, 160_000, 60_000], 7, "sainte-lague", (3, 2, 1, 1)),
    ([340_000, 280_000, 160_000, 60_000], 7, "hare", (3, 2, 1, 1)),
    # a majority of votes and a minority of seats (Miller 2015; D'Hondt: own computation)
    ([503, 304, 193], 35, "sainte-lague", (17, 11, 7)),
    ([503, 304, 193], 35, "dhondt", (18, 11, 6)),
    # four methods, four answers (worked out separately, not from a publication)
    ([99_000, 43_000, 23_000, 20_000], 6, "dhondt", (4, 1, 1, 0)),
    ([99_000, 43_000, 23_000, 20_000], 6, "sainte-lague", (3, 1, 1, 1)),
    ([99_000, 43_000, 23_000, 20_000], 6, "modified-1.4", (3, 2, 1, 0)),
    ([99_000, 43_000, 23_000, 20_000], 6, "modified-1.7", (4, 2, 0, 0)),
    # tests of the R package `coalitions` (Bauer, Bender, Klima, Küchenhoff 2020)
    ([416, 338, 246], 10, "sainte-lague", (4, 3, 3)),
    ([416, 338, 246], 10, "dhondt", (4, 4, 2)),
    ([4160, 7, 2460], 10, "dhondt", (6, 0, 4)),
    ([625, 343, 32], 598, "sainte-lague", (374, 205, 19)),
    ([691, 297, 12], 598, "sainte-lague", (413, 178, 7)),
]


@pytest.mark.parametrize(("votes", "seats", "method", "expected"), TABLES)
def test_published_tables(votes, seats, method, expected):
    assert seats_of(votes, seats, method) == expected


@pytest.mark.parametrize(
    ("votes", "expected"),
    [
        ([625, 343, 32], (386, 212, 0)),
        ([691, 297, 12], (418, 180, 0)),
        ([667, 283, 50], (399, 169, 30)),
    ],
)
def test_a_hurdle_of_five_per_cent_lets_in_exactly_five_per_cent(votes, expected):
    assert (
        seats_of(votes, 598, "sainte-lague", threshold=ElectoralThreshold(Fraction(5, 100)))
        == expected
    )


def test_scattered_votes_count_for_the_hurdle_and_a_minority_is_let_off():
    votes = {"A": 60, "B": 16, "C": 4}
    assert ElectoralThreshold(0.05).qualifying_parties(votes) == [
        "A",
        "B",
        "C",
    ]  # the float is a little above 1/20
    assert ElectoralThreshold(0.05, valid_votes=100).qualifying_parties(votes) == ["A", "B"]
    assert ElectoralThreshold(0.05, valid_votes=100, exempt=["C"]).qualifying_parties(votes) == [
        "A",
        "B",
        "C",
    ]


def test_the_seats_of_those_above_the_hurdle_stay_with_their_names():
    result = allocate(
        {"A": 30, "small": 3, "B": 67}, 10, "dhondt", threshold=ElectoralThreshold(Fraction(5, 100))
    )
    assert result.seats == {"A": 3, "small": 0, "B": 7}
    assert result.below_threshold == ("small",)


def test_the_last_seat_of_100_80_30_20_under_1_4_is_an_exact_tie():
    # 100,000 / 7 = 20,000 / 1.4: tables print 4, 3, 1, 0, as if the larger vote went first.
    votes = dict(zip(ALPHABET, (100_000, 80_000, 30_000, 20_000), strict=False))
    result = allocate(votes, 8, "modified-1.4")
    assert (*result.seats.values(), result.unallocated) == (3, 3, 1, 0, 1)
    assert [(tie.first_seat, tie.parties, tie.changes_seats) for tie in result.ties] == [
        (8, ("A", "D"), True)
    ]
    assert tuple(allocate(votes, 8, "modified-1.4", ties="larger vote").seats.values()) == (
        4,
        3,
        1,
        0,
    )


def test_a_tie_is_a_tie_and_one_vote_less_is_none():
    large = 10**17
    assert allocate({"A": 14 * large, "B": 30 * large}, 2, "modified-1.4").ties
    assert allocate({"A": 14 * large + 1, "B": 30 * large}, 2, "modified-1.4").order == ("B", "A")
    assert allocate({"A": 14 * large - 1, "B": 30 * large}, 2, "modified-1.4").order == ("B", "B")
    assert seats_of([2**53, 2**53 + 1], 1, "dhondt") == (0, 1)


def test_of_three_tied_the_two_with_equal_votes_stay_tied():
    votes, by = {"A": 10, "B": 10, "C": 10}, {"A": 3, "B": 2, "C": 2}
    result = allocate(votes, 2, "dhondt", ties="larger vote", tiebreak=by)
    assert result.seats == {"A": 1, "B": 0, "C": 0}
    assert result.unallocated == 1
    assert not result.ties[0].is_resolved
    assert allocate(votes, 1, "dhondt", ties="larger vote", tiebreak=by).seats == {
        "A": 1,
        "B": 0,
        "C": 0,
    }


def test_a_tie_of_remainders_is_reported_and_settled_by_lot():
    assert allocate({"A": 5, "B": 5}, 3, "hare").unallocated == 1
    result = {seats_of([5, 5], 3, "hare", ties="lot", rng=Random(seed)) for seed in range(20)}
    assert result == {(1, 2), (2, 1)}


def test_adams_seats_every_party_before_any_has_two():
    assert seats_of([1000, 10, 1], 3, "adams") == (1, 1, 1)
    assert seats_of([1000, 10, 1], 2, "adams") == (1, 1, 0)
    assert seats_of([1000, 10, 0], 3, "adams") == (2, 1, 0)


def test_no_seats_and_no_votes_for_some_are_fine():
    for name in METHODS:
        assert seats_of([5, 3], 0, name) == (0, 0)
        assert seats_of([5, 0], 1, name) == (1, 0)


def test_every_method_has_a_source_with_a_year():
    for method in METHODS.values():
        assert any(character.isdigit() for character in method.cite)


# Properties and slow oracles.

votes_of_some = st.lists(st.integers(0, 60), min_size=1, max_size=6).filter(any)


def slow_divisors(votes, seats, method):
    """The seats by sorting all quotients, and the winners in order; None if the last is tied."""
    exponent = 2 if method == "huntington-hill" else 1
    quotients = []
    for party, count in enumerate(votes):
        if count:
            quotients += [
                (Fraction(count**exponent, divisor), party) for divisor in SEQUENCES[method]
            ]
    quotients.sort(reverse=True)
    if quotients[seats - 1][0] == quotients[seats][0]:
        return None
    order = [party for _, party in quotients[:seats]]
    return [order.count(party) for party in range(len(votes))], order


@given(votes_of_some, st.integers(1, 30), st.sampled_from(DIVISORS))
def test_divisor_methods_agree_with_sorting_all_quotients(votes, seats, method):
    expected = slow_divisors(votes, seats, method)
    result = allocate(dict(enumerate(votes)), seats, method)
    if expected is None:
        assert result.unallocated > 0
        assert result.ties[-1].changes_seats
    else:
        assert list(result.seats.values()) == expected[0]
        if not result.ties:
            assert list(result.order) == expected[1]


@given(votes_of_some, st.integers(0, 30), st.sampled_from(sorted(METHODS)), st.integers(0, 9))
def test_seats_add_up_and_the_order_says_the_same(votes, seats, method, seed):
    try:
        result = allocate(dict(enumerate(votes)), seats, method, ties="lot", rng=Random(seed))
    except InputError as refused:  # only quotas that are too low or votes that are too few
        assert method in QUOTAS
        assert "use 'hare'" in str(refused)  # noqa: PT017 - the method is drawn
        return
    assert sum(result.seats.values()) == seats
    assert all(tie.is_resolved for tie in result.ties)
    if method in DIVISORS:
        assert all(result.order.count(party) == held for party, held in result.seats.items())


@given(votes_of_some, st.integers(1, 25), st.sampled_from(DIVISORS))
def test_divisor_methods_are_house_monotone(votes, seats, method):
    smaller = allocate(dict(enumerate(votes)), seats, method, ties="larger vote")
    larger = allocate(dict(enumerate(votes)), seats + 1, method, ties="larger vote")
    if not smaller.unallocated and not larger.unallocated:
        assert all(held <= larger.seats[party] for party, held in smaller.seats.items())
    assert all(first.first_seat < second.first_seat for first, second in pairwise(larger.ties))


def test_the_hare_quota_is_not_house_monotone():
    # The Alabama paradox (Balinski and Young 2001): with an eleventh seat, C has one fewer.
    assert [seats_of([6, 6, 2], size, "hare") for size in (10, 11)] == [(4, 4, 2), (5, 5, 1)]


@given(votes_of_some, st.integers(1, 30))
def test_the_hare_quota_stays_within_quota(votes, seats):
    result = allocate(dict(enumerate(votes)), seats, "hare", ties="lot", rng=Random(1))
    for party, held in result.seats.items():
        exact = Fraction(votes[party] * seats, sum(votes))
        assert floor(exact) <= held <= ceil(exact)


@given(votes_of_some, st.integers(1, 30), st.integers(1, 50))
def test_only_proportions_matter(votes, seats, scale):
    for method in set(METHODS) - {"droop", "imperiali-quota", "hagenbach-bischoff"}:
        plain = allocate(dict(enumerate(votes)), seats, method)
        scaled = allocate(
            {party: Fraction(count, scale) for party, count in enumerate(votes)}, seats, method
        )
        assert plain == scaled


# What cannot be.


def test_what_cannot_be_is_refused_with_what_to_do():
    with pytest.raises(UnknownError, match="did you mean 'dhondt'"):
        seats_of([1], 1, "d'hondt")
    with pytest.raises(UnknownError, match="no tie rule 'larger'"):
        seats_of([1], 1, "dhondt", ties="larger")
    with pytest.raises(InputError, match=r"0.3 votes of 'A' cannot be; give a whole number"):
        allocate({"A": 0.3}, 1, "dhondt")
    with pytest.raises(InputError, match="give 0 seats or more, and some votes"):
        seats_of([0, 0], 1, "dhondt")
    with pytest.raises(InputError, match="8 of 7 seats are won by whole quotas; use 'hare'"):
        seats_of([53_000, 24_000, 23_000], 7, "imperiali-quota")
    with pytest.raises(InputError, match="a lot needs a source of chance"):
        seats_of([1], 1, "dhondt", ties="lot")
    with pytest.raises(InputError, match="nobody can get a seat; lower the hurdle"):
        allocate(
            {"A": 1, "B": 1, "C": 1}, 3, "dhondt", threshold=ElectoralThreshold(Fraction(1, 2))
        )
    with pytest.raises(SizeError, match="ask for fewer seats"):
        seats_of([1, 1], 10**8, "dhondt")
