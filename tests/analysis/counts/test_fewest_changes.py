"""Counting the members who add most first gives the shortfall that the solver finds."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from formateur.analysis.counts.shortfall import fewest_changes, solve_fewest_changes

weights = st.integers(-1, 1)
vectors = st.frozensets(st.tuples(weights, weights), min_size=1, max_size=2)
classes = st.frozensets(st.tuples(st.tuples(vectors, vectors), st.integers(1, 6)), min_size=1)
NOTHING, PRESENT, IN_FAVOUR = (frozenset({vector}) for vector in ((0, 0), (1, 0), (1, 1)))
ONLY_SECOND = frozenset({(0, 1)})


@given(classes, st.tuples(st.integers(-3, 8), st.integers(-3, 8)))
@example(frozenset({((NOTHING, IN_FAVOUR), 3), ((NOTHING, PRESENT), 4)}), (7, 3))  # all are needed
@example(frozenset({((NOTHING, IN_FAVOUR), 3), ((NOTHING, PRESENT), 4)}), (5, 4))  # one too many
@example(frozenset({((NOTHING, PRESENT), 4), ((NOTHING, ONLY_SECOND), 4)}), (1, 1))  # no order
@pytest.mark.costly
def test_it_agrees_with_the_integer_program(members: frozenset, bounds: tuple[int, int]) -> None:
    assert fewest_changes(members, bounds) == solve_fewest_changes(members, bounds)
