"""Sentences of a scenario that repeat a commitment in force, or give one up."""

from collections.abc import Iterator

import pytest

import formateur as fm
from formateur.record.descriptions import describe_authors, describe_terms
from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.storage.files import load_period
from formateur.syntax.alliances import groups_of_independents
from formateur.syntax.parser import parse_assumption
from helpers.samples import sampled

FORMATIONS = sampled(fm.library_formations(), quick=["germany-2017"])


def new_commitments(name: str) -> Iterator[tuple[fm.Situation, ActiveCommitment]]:
    """Yield each version of each commitment of a formation, on the day when it became known."""
    formation = load_period(name)
    for day in sorted({max(entry.known, formation.begins) for entry in formation.entries}):
        if day > formation.kept_until:
            return
        situation = formation.on(day)
        for active in situation.commitments.values():
            if max(active.latest.known, formation.begins) == day:
                yield situation, active


def promise(terms: Commitment, situation: fm.Situation) -> str:
    return f"{describe_authors(terms, situation)} will {describe_terms(terms, situation)}"


def meaning(terms: Commitment, situation: fm.Situation) -> dict:
    """Return what is promised. A candidacy that names no office is for the leading one."""
    # Parties that act as one may be named as the bloc that they form.
    ignored = {"id", "by", "firmness", "basis", "says", "depth", "outside", "together"}
    fields = terms.model_dump(exclude=ignored)
    for value in fields.values():
        if isinstance(value, dict) and "candidate" in value:
            value["office"] = value["office"] or situation.procedure.leading_office
    return fields


def bound_parties(terms: Commitment, situation: fm.Situation) -> set[str]:
    return {*situation.parties_of(terms.authors)}


@pytest.mark.parametrize("name", FORMATIONS)
def test_a_printed_commitment_is_the_one_in_force(name: str) -> None:
    for situation, active in new_commitments(name):
        terms = active.commitment
        line = promise(terms, situation)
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
        commitments = parsed.commitments
        if terms.authors == ("independents",) and len(commitments) > 1:
            # Without the record, the bare word means each of their groups.
            groups = [item.authors[0] for item in commitments]
            assert groups == groups_of_independents(situation)
            commitments = [commitments[groups.index("independents")]]
        (understood,) = commitments
        assert bound_parties(understood, situation) == bound_parties(terms, situation)
        assert understood.kind == terms.kind
        assert promise(understood, situation) == promise(terms, situation) or (
            meaning(understood, situation) == meaning(terms, situation)
        )


def test_an_event_of_a_later_day_happens() -> None:
    eve = fm.load("iraq-2021").on("2022-02-01")
    after = fm.assume(eve, "6 February 2022: The court bars Hoshyar Zebari.").after
    assert str(after.day) == "2022-02-06"
    assert "zebari" in {*eve.candidates_at("president")} - {*after.candidates_at("president")}


@pytest.mark.parametrize(
    "sentence",
    [
        "The Sadrists would come to the election of a president.",
        "The Sadrists would have to come to the election of a president.",
        "If the Sadrists were to come to the election of a president",
    ],
)
def test_a_concession_lifts_the_commitment(sentence: str) -> None:
    scenario = fm.assume(fm.load("Iraq").on("2022-02-06"), sentence)
    assert "sadrist-boycott" in [active.commitment.id for active in scenario.broken]
    assert "sadrist-boycott" not in scenario.after.commitments


@pytest.mark.parametrize(
    "line", ["Siyada comes. [3][4]", "With the KDP, Salih would have 170 votes."]
)
def test_a_pasted_line_is_refused_with_what_replaces_it(line: str) -> None:
    with pytest.raises(fm.SentenceError, match="write 'route N', or a sentence"):
        fm.assume(fm.load("Iraq").on("2022-02-06"), line)
