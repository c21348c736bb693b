"""Invented formations in every parliamentary polity; `story.py` has the steps and invariants."""

from zlib import crc32

import pytest
from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test
from story import POSSIBLE, Story

import formateur as fm
from samples import sampled

# A first attempt that collapses, a deal that breaks a pledge, and a fall: each step with its pick.
LONG_STORY = [
    ("resignation", 0), ("refusal", 4), ("candidate", 0), ("mandate", 0), ("talks", 0),
    ("dispute", 1), ("collapse", 0), ("withdrawal", 0), ("mandate", 4), ("talks", 4), ("deal", 0),
    ("outside_support", 1), ("called_vote", 0), ("won_vote", 0), ("oath", 2), ("exit", 2),
    ("censure", 1), ("resignation", 1), ("acting_head", 0), ("dissolution", 1),
]  # fmt: skip
# To shrink a story would take many minutes; it is printed with its answers instead.
SHORT_RUN = settings(
    max_examples=3,
    stateful_step_count=14,
    phases=[Phase.generate],
    suppress_health_check=list(HealthCheck),
)


def require_parliamentary(place: str) -> None:
    situation = fm.load(place).on()
    system, procedure = situation.polity.file.system, situation.procedure
    if system in ("presidential", "one-party"):
        pytest.skip("its government is not formed in parliament")
    if system != "parliamentary" and not procedure.motions_of_kind("censure"):
        pytest.skip("no motion on record can remove its government")
    if situation.collegium or not procedure.leading_office:
        pytest.skip("it has no single head of government")
    if situation.is_led_by_head_of_state:
        pytest.skip("its head of state rules, and answers are about them")
    if not situation.composition().whole.members:
        pytest.skip("it has no chamber")


@pytest.mark.parametrize("place", sampled(fm.library_polities(), quick=["estonia", "india"]))
@pytest.mark.costly
def test_the_long_story_is_told_rightly(place: str) -> None:
    require_parliamentary(place)
    story = Story(place)
    try:
        story.begin(2 * (crc32(place.encode()) % 3))
        for name, pick in LONG_STORY:
            if POSSIBLE[name](story):
                getattr(story, name)(pick)
    finally:
        story.teardown()


@pytest.mark.parametrize(
    "place", sampled(fm.library_polities(), quick=["denmark", "japan", "slovakia", "spain"])
)
@pytest.mark.costly
def test_a_story_in_any_order_is_told_rightly(place: str) -> None:
    require_parliamentary(place)
    machine = seed(crc32(place.encode()))(lambda: Story(place))
    run_state_machine_as_test(machine, settings=SHORT_RUN)


@pytest.mark.parametrize("place", sampled(fm.library_polities(), quick=["pakistan", "thailand"]))
@pytest.mark.costly
def test_a_story_that_ends_in_a_coup_is_told_rightly(place: str) -> None:
    require_parliamentary(place)
    story = Story(place)
    try:
        story.begin(0)
        story.type_in("The final results are published")
        for name in ("candidate", "deal", "oath", "exit_and_return", "resignation_before_a_vote"):
            if POSSIBLE[name](story):
                getattr(story, name)(0)
        may_dissolve = not story.procedure.no_dissolution
        story.coup(dissolves_first=may_dissolve and bool(crc32(place.encode()) % 2))
    finally:
        story.teardown()
