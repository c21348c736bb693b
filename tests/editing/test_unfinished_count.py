"""A count in which some seats are not yet called. All news here is invented."""

import pytest

import formateur as fm
from formateur.editing.elections import read_election
from formateur.record.events import Election

pytestmark = pytest.mark.past_record


def test_seats_not_yet_called_are_no_party_and_keep_the_size_of_the_chamber() -> None:
    rows = [("Labor", 70), ("Liberal", 40), ("Not yet called", 40)]
    parsed = read_election(rows, None, fm.load("Australia").on("2025-09-01"))
    election = parsed.events[0]["election"]
    assert (election["members"], election["not_called"], len(election["seats"])) == (150, 40, 2)
    assert not parsed.parties
    assert not parsed.doubts


@pytest.mark.parametrize("not_called", [29, 31])
def test_seats_not_yet_called_count_in_the_total(not_called: int) -> None:
    with pytest.raises(ValueError, match=f"add up to {120 + not_called}"):
        Election(members=150, seats={"a": 120}, not_called=not_called)
