"""Validation rules that are easier to test in code than with a file in ``tests/malformed``."""

import time
from pathlib import Path

import pytest

from formateur.constitution.constitution import Constitution
from formateur.errors import Problem, RecordError
from formateur.record.model.schema import PeriodFile
from formateur.record.period import Period
from formateur.storage.checks.validation import raise_on_errors, record_problems
from formateur.storage.documents import build_formation
from formateur.storage.file_checks import check_file
from formateur.storage.files import load_constitution, load_period
from formateur.storage.formats.yaml_reader import parse_yaml
from helpers.samples import FORMATIONS
from helpers.small import as_own_file, load_text

FOLDER = Path(__file__).parents[2] / "malformed"
BESIDE_TINY = str(FOLDER / "sound.yaml")  # a constitution is looked for beside the file

# --- formations--------------------------------------------------------------------------------------------------

HEADER = """
formation: small
title: a small formation
constitution: tiny
election: 2020-01-05
parties: {reds: {name: Reds, seats: 6}, blues: {name: Blues, seats: 4}}
people: {anna: {name: Anna}, boris: {name: Boris}}
sources: {daily: {title: The Daily}}
"""


def tiny() -> Constitution:
    """Return the valid constitution that the malformed formations use."""
    return load_constitution(FOLDER / "tiny.yaml")


def load_events(*events: str, header: str = HEADER) -> Period:
    """Load and validate a formation with these events."""
    lines = "".join(f"  - {{{event}, sources: [daily]}}\n" for event in events)
    return load_text(f"{header}events:\n{lines or '  []'}", BESIDE_TINY)


def error_messages(*events: str, header: str = HEADER) -> list[str]:
    """Return the error messages for a formation with these events."""
    with pytest.raises(RecordError) as caught:
        load_events(*events, header=header)
    return [problem.message for problem in caught.value.problems]


VOTES = "present: 10, votes: {anna: 5, boris: 5}"
FIRST = f"date: 2020-01-06, ballot: {{step: president, ballot: first, {VOTES}, outcome: failed}}"


def test_a_tie_may_have_a_recorded_winner() -> None:
    tied = f"date: 2020-01-07, ballot: {{step: president, ballot: second, {VOTES}, outcome: passed, elected: boris}}"
    assert load_events(FIRST, tied)


def test_a_void_ballot_may_have_figures_that_do_not_add_up() -> None:
    ballot = "ballot: {step: president, ballot: first, present: 10, votes: {anna: 7, boris: 4}, outcome: void}"
    assert load_events(f"date: 2020-01-06, {ballot}")


def test_disputed_figures_need_not_add_up() -> None:
    figure = "{used: 7, why: official, others: [{value: 6, sources: [daily]}]}"
    votes = f"present: 10, votes: {{anna: {figure}, boris: 4}}"
    assert load_events(
        f"date: 2020-01-06, ballot: {{step: president, ballot: first, {votes}, outcome: passed, elected: anna}}"
    )


def test_a_ballot_with_too_few_figures_to_evaluate_is_valid() -> None:
    assert load_events(
        "date: 2020-01-06, ballot: {step: president, ballot: first, present: 10, outcome: failed}"
    )


def test_depth_is_required_only_for_a_vote_with_a_quorum() -> None:
    assert load_events(
        "date: 2020-01-06, commits: {id: a, by: reds, refuses: {office: prime_minister, candidate: boris}}"
    )
    messages = error_messages(
        "date: 2020-01-06, commits: {id: a, by: reds, refuses: {office: president, candidate: boris}}"
    )
    missing = (
        "missing 'depth': president has a quorum (art. 1), so absence can block it; say depth: vote (they come), "
        "support (they may abstain) or quorum (they may stay away)"
    )
    assert messages == [missing]


def test_depth_may_come_with_a_change() -> None:
    backs = "date: 2020-01-06, commits: {id: a, by: reds, backs: {office: president, candidate: anna}, depth: quorum}"
    assert load_events(backs, "date: 2020-01-07, changes: {id: a, depth: vote}")


def test_a_seat_move_of_one_day_may_use_seats_gained_before() -> None:
    assert load_events(
        "date: 2020-01-06, seats: {reds: -6, blues: 6}",
        "date: 2020-01-06, seats: {blues: -10, vacant: 10}",
    )


def test_people_of_a_ballot_are_warned_about_once() -> None:
    votes = "votes: {anna: 5, carla: 5}, outcome: failed"
    ballot = f"date: 2020-01-06, ballot: {{step: president, ballot: first, present: 10, {votes}}}"
    again = (
        ballot.replace("2020-01-06", "2020-01-07")
        .replace("first", "second")
        .replace("failed", "tie")
    )
    warnings = [
        problem for problem in record_problems(load_events(ballot, again)) if problem.warning
    ]
    assert [problem.message for problem in warnings] == [
        "unknown person 'carla'; add it to people, such as carla: {name: …}"
    ]


def test_problems_of_a_formation_without_a_file_are_reported_under_its_id() -> None:
    file = PeriodFile.model_validate(parse_yaml(HEADER.replace("seats: 6", "seats: 5")).data)
    with pytest.raises(RecordError) as caught:
        raise_on_errors(record_problems(build_formation(file, tiny())))
    assert str(caught.value) == (
        "small (built without a file):1:1: parties: seats add up to 9 but diet has 10 members on 2020-01-05; "
        "add the missing seat, or 'vacant: 1'"
    )


# --- overlays ----------------------------------------------------------------------------------------------------


def overlay_problems(tmp_path: Path, text: str) -> list[Problem]:
    """Return the problems of the valid formation with this overlay applied."""
    path = tmp_path / "mine.yaml"
    path.write_text(text, encoding="utf-8")
    try:
        load_period(FOLDER / "sound.yaml", overlays=[path])
    except RecordError as error:
        return list(error.problems)
    return []


def test_problems_of_an_overlay_are_at_their_place_in_it(tmp_path: Path) -> None:
    text = (
        "overlay: mine\npolity: sound\npeople:\n  carla: {name: Carla, party: reads}\n"
        "events:\n  - {date: 2020-01-08, nominates: {candidate: clara, step: president}, sources: [weekly]}\n"
    )
    somebody = "If it is somebody else, add it to people"
    places = [
        (Path(problem.file).name, problem.line, problem.column)
        for problem in overlay_problems(tmp_path, text)
    ]
    assert places == [("mine.yaml", 4, 31), ("mine.yaml", 6, 47), ("mine.yaml", 6, 82)]
    assert [
        f"{problem.where}: {problem.message}" for problem in overlay_problems(tmp_path, text)
    ] == [
        "people.carla.party: unknown party 'reads'; did you mean 'reds'?",
        f"events[0].nominates.candidate: unknown person 'clara'; did you mean 'carla'? {somebody}",
        "events[0].sources[0]: source 'weekly' is not in sources; known: daily-01, daily-02",
    ]


@pytest.mark.costly
def test_an_overlay_is_checked_against_the_formation_in_its_folder(tmp_path: Path) -> None:
    own = as_own_file("arcadia", load_period("sweden-2018"))
    (tmp_path / "arcadia.yaml").write_text(own, encoding="utf-8")
    (tmp_path / "mine.yaml").write_text("overlay: mine\npolity: arcadia\n", encoding="utf-8")
    assert check_file(tmp_path / "mine.yaml") == []


def test_an_overlay_is_checked_against_a_formation_among_the_other_files(tmp_path: Path) -> None:
    path = tmp_path / "mine.yaml"
    path.write_text("overlay: mine\npolity: sound\n", encoding="utf-8")
    assert (
        check_file(
            path,
            other_files=[path, tmp_path / "none.yaml", FOLDER / "tiny.yaml", FOLDER / "sound.yaml"],
        )
        == []
    )
    [problem] = check_file(path)
    assert problem.message == (
        "there is no polity 'sound' in the library or beside this file; "
        f"if it is your own, name its file too: formateur check {path} FILE"
    )


def test_an_overlay_named_like_its_formation_is_not_mistaken_for_it(tmp_path: Path) -> None:
    path = tmp_path / "sweden-2018.yaml"
    path.write_text("overlay: mine\npolity: sweden-2018\n", encoding="utf-8")
    assert check_file(path) == []


def test_an_unconstitutional_event_is_reported_in_its_overlay(tmp_path: Path) -> None:
    text = "overlay: mine\npolity: sound\nevents:\n  - {date: 2020-01-08, act: {step: proposal}, sources: [daily-01]}\n"
    [problem] = [
        problem
        for problem in overlay_problems(tmp_path, text)
        if Path(problem.file).name == "mine.yaml"
    ]
    assert problem.message.startswith(
        "proposal is not open on 2020-01-08; pending: president (art. 1); correct"
    )


# --- the library, and the size of a file -------------------------------------------------------------------------


@pytest.mark.parametrize("name", FORMATIONS)
def test_each_formation_of_the_library_is_valid(name: str) -> None:
    assert record_problems(load_period(name)) == []


@pytest.mark.slow
def test_ten_thousand_lines_are_checked_in_five_seconds() -> None:
    event = "  - date: 2020-02-01\n    statement: said\n    note: a note\n    sources: [daily]\n"
    start = time.process_time()
    load_text(f"{HEADER}events:\n{event * 2500}", BESIDE_TINY)
    assert time.process_time() - start < 5
