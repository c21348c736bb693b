"""Every commitment and event that a report prints is accepted back as a scenario."""

from collections.abc import Iterator

import pytest

import formateur as fm
from formateur.formatting import format_date
from formateur.record.commitment_terms import Commitment, Firmness
from formateur.record.descriptions import (
    confidence_mark,
    describe_authors,
    describe_commitment,
    describe_event,
    describe_terms,
    fill_template,
)
from formateur.record.situation import ActiveCommitment
from formateur.syntax.parser import parse_assumption
from sweeps import sweep

pytestmark = pytest.mark.filterwarnings("ignore:Assuming a line pasted")
FORMATIONS = sweep(fm.library_formations(), quick=["germany-2017"])


def new_commitments(name: str) -> Iterator[tuple[fm.Situation, ActiveCommitment]]:
    """Yield each version of each commitment of a formation, on the day when it became known."""
    formation = fm.load(name)
    for day in sorted({max(entry.known, formation.begins) for entry in formation.entries}):
        if day > formation.kept_until:
            return
        situation = formation.on(day)
        for active in situation.commitments.values():
            if max(active.latest.known, formation.begins) == day:
                yield situation, active


def promise(terms: Commitment, situation: fm.Situation) -> str:
    return f"{describe_authors(terms, situation)} will {describe_terms(terms, situation)}"


def bound_parties(terms: Commitment, situation: fm.Situation) -> set[str]:
    return {*situation.parties_of(terms.authors)}


@pytest.mark.parametrize("name", FORMATIONS)
def test_a_printed_commitment_is_the_one_in_force(name: str) -> None:
    for situation, active in new_commitments(name):
        terms = active.commitment
        line = f"{promise(terms, situation)} [our reading]{confidence_mark(active.latest)}. [1][2]"
        scenario = fm.assume(situation, line)
        assert scenario.after.commitments.keys() == situation.commitments.keys(), line
        assert scenario.broken == ()
        alike = [
            other.commitment.level
            for other in scenario.after.commitments.values()
            if promise(other.commitment, situation) == promise(terms, situation)
        ]
        assert max(alike) >= Firmness.PLEDGE, line  # a preference that is assumed counts


@pytest.mark.parametrize("name", FORMATIONS)
def test_a_printed_commitment_is_understood_without_the_record(name: str) -> None:
    for situation, active in new_commitments(name):
        terms = active.commitment
        parsed = parse_assumption(promise(terms, situation), situation)
        assert parsed, promise(terms, situation)
        (understood,) = parsed.commitments
        assert bound_parties(understood, situation) == bound_parties(terms, situation)
        # Parties that act as one may be named as the bloc that they form.
        ignored = {"id", "by", "firmness", "basis", "says", "depth", "outside", "together"}
        assert understood.kind == terms.kind
        assert promise(understood, situation) == promise(terms, situation) or (
            understood.model_dump(exclude=ignored) == terms.model_dump(exclude=ignored)
        )


@pytest.mark.parametrize("name", FORMATIONS)
def test_a_printed_concession_lifts_the_commitment(name: str) -> None:
    for situation, active in new_commitments(name):
        terms = active.commitment
        concession = fill_template(terms.concession_template, terms, situation)
        authors = describe_authors(terms, situation)
        for line in (
            f"{authors} would {concession}. [3]",
            f"{authors} would have to {concession}, across a red line.",
            f"If {authors} were to {concession}",
            f"{describe_commitment(terms, situation)} ends.",
        ):
            scenario = fm.assume(situation, line)
            assert terms.id not in scenario.after.commitments, line
            assert active in scenario.broken


@pytest.mark.parametrize("name", FORMATIONS)
def test_a_printed_event_is_recognized_and_changes_nothing(name: str) -> None:
    formation = fm.load(name)
    situation = formation.on(formation.kept_until)
    for entry in situation.entries:
        text = f"{describe_event(entry, situation)}{confidence_mark(entry)}"
        scenario = fm.assume(situation, f"- {format_date(entry.day)}: {text} [4]")
        assert scenario.after is situation, text
        assert scenario.notes == (f"That is already on record ({format_date(entry.day)}).",)


def test_a_printed_event_of_a_later_day_happens() -> None:
    eve = fm.load("iraq-2021").on("2022-02-01")
    after = fm.assume(eve, "6 February 2022: The court bars Hoshyar Zebari. [2]").after
    assert str(after.day) == "2022-02-06"
    assert "zebari" in {*eve.candidates_at("president")} - {*after.candidates_at("president")}
