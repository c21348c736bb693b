"""Validation of a constitution; ``tests/malformed`` has whole files with mistakes."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from formateur.constitution.checks.cross_references import MILESTONE_FORMS, phrase_check
from formateur.constitution.checks.examples import example_composition
from formateur.constitution.checks.soundness import check_loops, reachable_targets
from formateur.constitution.constitution import Constitution, resolve_path
from formateur.constitution.procedure import Example, Procedure
from formateur.record.catalog.library import library_constitutions
from formateur.storage.checks.validation import constitution_problems
from formateur.storage.files import read_constitution, read_examples
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.voting.chamber import Size

FOLDER = Path(__file__).parents[2] / "malformed"

CONSTITUTION: dict[str, Any] = {
    "constitution": "small",
    "title": "a small law",
    "country": "San Marino",
    "chambers": {"diet": {"name": "Diet", "members": "10"}},
    "offices": {"president": {"name": "President"}},
    "starts": {"election": "proposal"},
    "steps": {
        "proposal": {"act": "proposes", "by": "president", "then": "vote", "cite": "art. 1"},
        "vote": {
            "votes_on": "nominee",
            "ballots": [{"id": "first", "needs": {"in_favour": "more than 1/2 of cast"}}],
            "passed": "in_office",
            "failed": "proposal",
            "cite": "art. 2",
        },
    },
    "ends": {
        "in_office": {"end": "government"},
        "dissolved": {"end": "dissolution", "cite": "art. 3"},
    },
}


def procedure_with(**changes: Any) -> Procedure:
    """The small procedure with sections or keys of its steps changed (``vote__tries``)."""
    raw: dict[str, Any] = {
        **CONSTITUTION,
        "steps": {name: dict(step) for name, step in CONSTITUTION["steps"].items()},
    }
    for key, value in changes.items():
        step, _, inner = key.partition("__")
        if inner:
            raw["steps"][step][inner] = value
        else:
            raw[key] = value
    return Procedure.model_validate(raw)


def error_messages(**changes: Any) -> list[str]:
    """The errors, without warnings, of the small procedure with some changes."""
    raw = procedure_with(**changes).model_dump(by_alias=True, exclude_unset=True, mode="json")
    constitution = Constitution(raw, procedure_with(**changes))
    problems = constitution_problems(constitution, parse_yaml("constitution: small", "small.yaml"))
    return [f"{problem.where}: {problem.message}" for problem in problems if not problem.warning]


# --- loops -------------------------------------------------------------------------------------------------------


def test_a_loop_that_nothing_ends_is_named_with_its_way_round() -> None:
    [finding] = check_loops(procedure_with())
    assert finding.message == (
        "proposal -> vote -> proposal can go round for ever: no deadline, tries or mandates end it. "
        "If the law sets no limit say so: without_limit: reason"
    )


@pytest.mark.parametrize(
    "changes",
    [
        {"without_limit": "no deadline binds"},
        {"vote__without_limit": "no deadline binds"},
        {"vote__tries": {"at_most": "3", "then": "dissolved"}},
        {"proposal__mandates": [{"whom": "anyone"}], "proposal__exhausted": "dissolved"},
        {"proposal__mandates": [{"whom": "anyone", "times": "without limit"}]},
        {"vote__deadline": {"lasts": "2 weeks", "from": "proposal", "late": "dissolved"}},
        {
            "deadlines": {
                "c": {
                    "lasts": "2 months",
                    "from": "vote.first",
                    "until": "in_office",
                    "late": "dissolved",
                }
            }
        },
        {
            "deadlines": {
                "c": {
                    "lasts": "2 months",
                    "from": "election",
                    "until": "in_office",
                    "late": "dissolved",
                }
            }
        },
    ],
    ids=[
        "procedure",
        "step",
        "tries",
        "mandates",
        "declared",
        "deadline",
        "spanning",
        "from-election",
    ],
)
def test_a_loop_that_is_limited_or_declared_is_sound(changes: Mapping[str, Any]) -> None:
    assert list(check_loops(procedure_with(**changes))) == []


def test_a_deadline_without_sanction_ends_no_loop() -> None:
    assert (
        len(
            list(
                check_loops(
                    procedure_with(
                        vote__deadline={"lasts": "2 weeks", "from": "proposal", "late": "nothing"}
                    )
                )
            )
        )
        == 1
    )


def test_a_deadline_that_leads_back_into_the_loop_does_not_end_it() -> None:
    assert (
        len(
            list(
                check_loops(
                    procedure_with(
                        vote__deadline={"lasts": "2 weeks", "from": "proposal", "late": "proposal"}
                    )
                )
            )
        )
        == 1
    )


def test_a_motion_reaches_its_step() -> None:
    motion = {
        "open": "always",
        "needs": {"in_favour": "at least 6"},
        "passed": "dissolved",
        "cite": "art. 4",
    }
    assert "dissolved" not in reachable_targets(procedure_with())
    assert "dissolved" in reachable_targets(procedure_with(motions={"m": motion}))


# --- names -------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "milestone", ["election", "proposal", "vote.first", "in_office", "term of president"]
)
def test_every_form_of_milestone_is_accepted(milestone: str) -> None:
    assert phrase_check(*MILESTONE_FORMS)(procedure_with(), milestone) is None


def test_a_misspelt_milestone_gets_a_suggestion() -> None:
    assert (
        phrase_check(*MILESTONE_FORMS)(procedure_with(), "propsal")
        == "unknown milestone 'propsal'; did you mean 'proposal'?"
    )


def test_forms_and_quorum_at_are_accepted() -> None:
    changes = {
        "without_limit": "none",
        "vote__form": "consultation",
        "vote__quorum": {"present": "at least 6"},
        "vote__quorum_at": "opening",
    }
    assert error_messages(**changes) == []


def test_free_text_is_accepted_for_whom() -> None:
    for whom in (
        "leader of the opposition",
        "nominee of the Assembly",
        "nominee of any other party",
        "a jurist",
    ):
        assert error_messages(without_limit="none", proposal__whom=whom) == []


# --- rules -------------------------------------------------------------------------------------------------------


def test_a_rejection_needs_a_failed_transition() -> None:
    assert (
        "steps.vote: the last ballot may fail but there is no 'failed'; add it, or times: without limit"
        in error_messages(vote__failed=None, vote__votes_on="rejection")
    )


def test_a_plurality_that_can_fail_for_lack_of_a_quorum_needs_a_failed_transition() -> None:
    ballots = [{"id": "first", "needs": "most votes", "tie": "again"}]
    changes = {"vote__failed": None, "vote__votes_on": "candidates", "vote__ballots": ballots}
    assert error_messages(**changes) == []
    quorum = {"vote__quorum": {"present": "at least 6"}, "vote__no_quorum": "failed"}
    assert error_messages(**changes, **quorum) == [
        "steps.vote: the last ballot may fail but there is no 'failed'; add it, or times: without limit"
    ]


def test_a_bound_is_held_against_the_members_of_its_day() -> None:
    amendments = [
        {
            "id": "smaller",
            "from": "2020-01-01",
            "kind": "reform",
            "cite": "1/2020",
            "set": {"chambers.diet.members": "5"},
        }
    ]
    expected = (
        "from 2020-01-01 on, steps.vote.quorum.present: at least 6 present can never be reached: "
    )
    expected += "the chamber has 5 members"
    changes = {
        "without_limit": "none",
        "vote__quorum": {"present": "at least 6"},
        "amendments": amendments,
    }
    assert [message.partition(": ")[2] for message in error_messages(**changes)] == [expected]


def test_an_open_group_of_an_example_has_the_members_that_its_cells_add_up_to() -> None:
    groups = {"unionist": "open", "nationalist": "open", "other": "open"}
    cells = {
        "unionist": {"in_favour": "12", "against": "25"},
        "nationalist": {"in_favour": "35", "against": "0"},
    }
    example = {
        "step": "vote",
        "on_date": "2022-05-13",
        "in_favour": "65",
        "against": "25",
        "groups": cells,
    }
    small = procedure_with(
        chambers={"assembly": {"name": "Assembly", "members": "90", "groups": groups}}
    )
    sizes = example_composition(
        small, Example.model_validate({**example, "outcome": "passed"})
    ).groups
    assert sizes == {"unionist": Size(37, 37), "nationalist": Size(35, 35), "other": Size(18, 18)}


def test_examples_are_warnings_and_errors_where_the_check_is_strict(tmp_path: Path) -> None:
    text = (FOLDER / "tiny.yaml").read_text(encoding="utf-8")
    path = tmp_path / "tiny.yaml"
    path.write_text(text, encoding="utf-8")
    lenient = constitution_problems(*read_constitution(path))
    strict = constitution_problems(*read_constitution(path), strict=True)
    assert {problem.warning for problem in lenient} == {True}
    assert {problem.warning for problem in strict} == {False}
    assert len(strict) == 12
    assert [problem.message for problem in lenient] == [
        "no example that just meets the quorum; add one to tiny.examples.yaml (the first of 12 that are missing)"
    ]


# --- amendments --------------------------------------------------------------------------------------------------


def test_a_path_is_resolved_to_the_entry_of_a_list() -> None:
    raw = {
        "steps": {"vote": {"ballots": [{"id": "first"}, {"id": "second", "needs": "most votes"}]}}
    }
    assert resolve_path(raw, "vote.ballots.second.needs") == (
        "steps",
        "vote",
        "ballots",
        1,
        "needs",
    )


def test_an_interim_amendment_on_which_a_later_one_builds_is_reported() -> None:
    step = {"act": "acts", "then": "in_office", "cite": "art. 9"}
    added = {"steps.extra": step, "starts.vacancy of president": "extra"}
    interim = {
        "id": "interim",
        "from": "2020-01-01",
        "until": "2020-02-01",
        "kind": "reform",
        "cite": "1/2020",
    }
    later = {
        "id": "later",
        "from": "2020-03-01",
        "kind": "reform",
        "cite": "2/2020",
        "set": {"extra.cite": "art. 10"},
    }
    [message] = error_messages(without_limit="none", amendments=[{**interim, "set": added}, later])
    assert (
        message
        == "amendments[1].set.extra.cite: no 'extra' in path 'extra.cite'; steps has: proposal, vote"
    )


# --- the library ---------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("name", library_constitutions())
def test_each_constitution_of_the_library_is_sound(name: str) -> None:
    constitution, document = read_constitution(name)
    assert (
        constitution_problems(constitution, document, *read_examples(document), strict=True) == []
    )
