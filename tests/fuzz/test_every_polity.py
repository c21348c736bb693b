"""The commands that `record/test_invariants.py` leaves out, on the last day and on a random one."""

from datetime import timedelta
from random import Random

import pytest
from fuzzing import seeds, survive

import formateur as fm

pytestmark = pytest.mark.slow

FORMATS = ("text", "json", "md", "html")


@pytest.mark.parametrize("is_past", [False, True])
@pytest.mark.parametrize("place", fm.library_polities())
def test_every_other_command_answers(place: str, is_past: bool) -> None:
    rng, polity = Random(f"{place} {seeds(1)[0]}"), fm.load(place)
    days_back = rng.randint(0, (polity.ends - polity.begins).days) if is_past else 0
    day = str(polity.ends - timedelta(days_back))
    for command in ("forecast", "export"):
        survive(command, place, "--date", day, "--format", rng.choice(FORMATS))
    for options in (["--format", "atom"], ["--upcoming", "--format", "ics"]):
        assert survive("timeline", place, "--date", day, *options) == 0
    survive("check", "--stale", place, "--format", rng.choice(FORMATS))
    assert survive("new", place, day) == 2
    event = ["The government resigns", "--date", day, "--source", "https://example.org/a"]
    if survive("add", place, *event, "--yes") == 0:
        assert survive("brief", place, "--date", day) == 0
