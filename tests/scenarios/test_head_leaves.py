"""A scenario that takes away the head of government says so, even of a caretaker."""

from itertools import chain

import pytest

import formateur as fm
from formateur.report.wording.naming import Names
from helpers.samples import FORMATIONS


def candidates_of(situation):
    analysis = fm.analyze(situation)
    return set(chain(*analysis.question.candidates.values())) if analysis else set()


@pytest.mark.parametrize("formation", FORMATIONS)
def test_whoever_dies_is_out_of_office_and_the_change_is_told_by_name(formation: str) -> None:
    period = fm.load(formation).formation(formation)
    for day in (period.begins, period.begins + (period.ends - period.begins) / 2, period.ends):
        before = period.on(day)
        if not (before.government.head and before.procedure.leading_office):
            continue
        scenario = fm.assume(before, f"{before.government.head} dies")
        assert scenario.after.government.head != before.government.head
        assert before.government.head not in candidates_of(scenario.after), day
        lead = " ".join(sentence.text for sentence in fm.what_if(scenario).lead)
        heads = filter(None, (Names(before).head, Names(scenario.after).head))
        assert any(str(head) in lead for head in heads), (day, lead)


def test_the_headline_tells_that_a_caretaker_is_gone() -> None:
    scenario = fm.assume(fm.load("Netherlands").on("2024-03-01"), "Rutte is removed from office")
    assert fm.what_if(scenario).headline == (
        "In this scenario, Mark Rutte would no longer lead the government, "
        "and the record does not say who would."
    )


def test_the_death_of_a_caretaker_who_had_resigned_does_not_restart_the_formation() -> None:
    before = fm.load("Sweden").on("2026-10-20")
    after = fm.assume(before, "Kristersson dies").after
    assert after.government.head is None
    assert after.state.latest_milestones == before.state.latest_milestones
    assert after.state.tracks == before.state.tracks


@pytest.mark.parametrize(
    ("place", "day"),
    [("Netherlands", "2017-03-15"), ("Germany", "2018-03-14"), ("Turkey", "2015-08-28")],
)
def test_a_head_who_resigns_as_a_further_term_begins_keeps_that_days_cabinet(
    place: str, day: str
) -> None:
    before = fm.load(place).on(day)
    after = fm.assume(before, f"{before.government.head} resigns").after
    assert after.government.head == before.government.head
    assert after.cabinet.parties == before.cabinet.parties


@pytest.mark.parametrize("deed", ["dies", "no longer stands"])
def test_no_votes_are_counted_for_a_nominee_who_is_out_of_the_race(deed: str) -> None:
    before = fm.load("Spain").on("2023-11-10")
    assert candidates_of(before) == {"sanchez"}
    assert "sanchez" not in candidates_of(fm.assume(before, f"Sánchez {deed}").after)
