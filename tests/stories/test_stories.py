"""Invented formations in every parliamentary polity; `story.py` has the steps and invariants."""

from datetime import timedelta
from zlib import crc32

import pytest
from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test
from side_events import IN_STEPS, SIDE_EVENTS
from story import POSSIBLE, Story, lead_of
from telling import require_parliamentary, take_steps, telling
from twins import differences

import formateur as fm
from formateur.record.model.commitments import KINDS as PLEDGES
from formateur.record.model.event import KINDS
from helpers.samples import sampled

# A first attempt that collapses, a deal that breaks a pledge, and a fall: each step with its pick.
LONG_STORY = [
    ("resignation", 0), ("refusal", 4), ("candidate", 0), ("mandate", 0), ("talks", 0),
    ("dispute", 1), ("collapse", 0), ("withdrawal", 0), ("mandate", 4), ("talks", 4), ("deal", 0),
    ("outside_support", 1), ("called_vote", 0), ("moved_vote", 0), ("won_vote", 0), ("oath", 2), ("exit", 2),
    ("censure", 1), ("resignation", 1), ("acting_head", 0), ("dissolution", 1),
]  # fmt: skip
# A government of two that survives a rebellion, a notice and a dissolution, and is then toppled.
CRISES = [
    ("resignation", 0), ("deal", 0), ("second_deal", 0), ("oath", 2), ("rebellion", 0),
    ("won_confidence", 1), ("withdrawn_notice", 0), ("annulled_dissolution", 0),
    ("suspension_and_return", 0), ("fall_of_the_president", 0), ("toppled_and_succeeded", 0),
]  # fmt: skip
# To shrink a story would take many minutes; it is printed with its answers instead.
SHORT_RUN = settings(
    max_examples=3,
    stateful_step_count=14,
    phases=[Phase.generate],
    suppress_health_check=list(HealthCheck),
)


@pytest.mark.parametrize("place", sampled(fm.library_polities(), quick=["estonia", "india"]))
@pytest.mark.costly
def test_the_long_story_is_told_rightly(place: str) -> None:
    require_parliamentary(place)
    with telling(place) as story:
        story.begin(2 * (crc32(place.encode()) % 3))
        take_steps(story, LONG_STORY)


@pytest.mark.parametrize("place", sampled(fm.library_polities(), quick=["austria", "pakistan"]))
@pytest.mark.costly
def test_a_story_of_crises_is_told_rightly(place: str) -> None:
    require_parliamentary(place)
    with telling(place) as story:
        story.begin(2 * (crc32(place.encode()) % 3))
        take_steps(story, CRISES)


@pytest.mark.parametrize(
    "place", sampled(fm.library_polities(), quick=["australia", "belgium", "romania", "sweden"])
)
@pytest.mark.costly
def test_a_story_from_an_unfinished_count_is_told_rightly(place: str) -> None:
    require_parliamentary(place)
    with telling(place) as story:
        story.begin(2 * (crc32(place.encode()) % 3), is_slow=True)
        steps = [("talks", 0), ("deal", 0), ("oath", 2), ("dissolution", 1), ("election_night", 1)]
        take_steps(story, steps)


def test_every_kind_of_event_is_drawn() -> None:
    assert sorted([*IN_STEPS, *SIDE_EVENTS]) == sorted(KINDS)


@pytest.mark.costly
def test_the_stories_enter_every_kind_that_they_claim_to() -> None:
    with telling("estonia") as story:
        story.begin(0)
        story.type_in("The final results are published")
        for kind in PLEDGES:
            story.pledge(kind)
        take_steps(story, [("candidate", 0), ("withdrawal", 0), ("mandate", 0), ("talks", 0)])
        story.side_event("settles")
        story.side_event("deadline")
        take_steps(story, CRISES)
        story.pledge("votes")
        take_steps(story, [("exit", 0)])
        for kind in SIDE_EVENTS:
            story.day += timedelta(days=1)
            story.side_event(kind)
        added = story.situation.polity.added
    in_iraq = {"attempts", "lost_sitting"}
    assert {entry.event.kind for entry in added} | in_iraq == {*IN_STEPS, *SIDE_EVENTS}
    assert {entry.what.terms.kind for entry in added if entry.what.ref} == set(PLEDGES)


@pytest.mark.costly
def test_iraqs_procedure_is_told_rightly() -> None:
    with telling("iraq") as story:
        story.begin(0)
        largest, *others = story.truth.seats
        story.day += timedelta(days=30)
        story.type_in("Ann Sample is elected speaker with 200 votes")
        limit = story.day + timedelta(days=30)
        assert f"{limit.day} {limit:%B} at the latest" in lead_of(story.brief)

        story.day += timedelta(days=11)
        story.type_in(f"{story.names(others[:2])} will boycott the presidential session")
        assert story.brief.answer.verdict == "cannot"
        story.day += timedelta(days=1)
        story.type_in({"lost_sitting": {"step": "president", "present": 174}})
        story.type_in({"attempts": {"step": "president", "failed": 1}})
        boycotts = [name for name in story.situation.commitments if "stays-away" in name]
        assert len(boycotts) == 2, "a boycott outlasts a lost sitting"

        story.day += timedelta(days=180)
        deal = f"{story.names([largest, *others[:2]])} sign a coalition agreement"
        assert {*boycotts} <= {doubt.id for doubt in story.desk.propose(story.day, deal).in_doubt}
        story.type_in(deal, ends=boycotts)
        assert "boycott" not in lead_of(story.brief)
        for sentence in (
            "Bo Quill is elected president with 230 votes",
            f"Cleo Yarrow of {story.names([largest])} is asked to form a government",
            "Cleo Yarrow is sworn in as prime minister",
        ):
            story.day += timedelta(days=7)
            story.type_in(sentence)
        story.expect_cabinet_counts()
        story.day += timedelta(days=52)
        story.win_vote({"ballot": {"step": "ministers", "outcome": "passed"}})


def short_stories(situation: fm.Situation) -> list[list[str]]:
    """Return stories that skip steps of the procedure."""
    head, chamber = situation.name(situation.government.head), situation.composition()
    outside = [party for party in chamber.parties if not situation.side_of(party)]
    parties = [situation.name(key) for key in outside if not situation.parties[key].independents]
    stories = [[f"{head} resigns"], [f"{head} resigns", f"{head} is sworn in"]]
    if len(parties) < 2:
        return stories
    asked = f"Anna Novak of {parties[0]} is asked to try to form a government"
    deal = f"{parties[0]} and {parties[1]} sign a deal to govern under Anna Novak of {parties[0]}"
    return [*stories, [asked], [f"{head} resigns", deal, "Anna Novak is sworn in"]]


@pytest.mark.parametrize(
    "place", sampled(fm.library_polities(), quick=["australia", "israel", "st-lucia"])
)
@pytest.mark.costly
def test_a_whole_story_gives_the_same_situation_added_or_assumed(place: str) -> None:
    require_parliamentary(place)
    latest = fm.load(place).on()
    is_vacant = latest.is_vacant(latest.procedure.leading_office)
    if latest.government.head is None or is_vacant or latest.state.dissolution:
        pytest.skip("nobody can resign, or no step can be taken before an election")
    day = latest.day + timedelta(1)
    for sentences in short_stories(latest):
        with telling(place) as story:
            proposal = None
            for sentence in sentences:
                proposal = story.desk.propose(day, sentence, previous=proposal)
        assumed = fm.assume(latest.on(day), *sentences).after
        assert not differences(proposal.situation_after, assumed), sentences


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
    with telling(place) as story:
        story.begin(0)
        story.type_in("The final results are published")
        for name in ("candidate", "deal", "oath", "exit_and_return", "resignation_before_a_vote"):
            if POSSIBLE[name](story):
                getattr(story, name)(0)
        may_dissolve = not story.procedure.no_dissolution
        story.coup(dissolves_first=may_dissolve and bool(crc32(place.encode()) % 2))
