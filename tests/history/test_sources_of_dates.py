"""A date to come cites no source that cannot have it; an unchecked one may cite none."""

import pytest

import formateur as fm
from helpers.samples import sampled

LISTS_OF_LEADERS = ("united-nations", "archigos", "reign")  # how the ids of such sources begin


@pytest.mark.parametrize("place", sampled(fm.library_polities(), quick=("thailand",)))
def test_no_date_to_come_cites_a_list_of_leaders(place):
    for entry in fm.load(place).log:
        if entry.event.kind == "scheduled":
            assert not any(name.startswith(LISTS_OF_LEADERS) for name in entry.event.sources), entry
