"""A process that does some jobs on one version of the code: ``python -m sweep.worker FOLDER``.

It reads the jobs from stdin, appends each result to the journal that the job names, and then
prints a line. ``FOLDER`` has the solutions of integer programs that all versions share.
"""

import gc
import json
import shlex
import sys
from collections.abc import Callable
from datetime import date
from functools import cache, lru_cache, partial
from hashlib import sha256
from importlib.metadata import version
from inspect import getsource
from pathlib import Path
from typing import Any
from unittest.mock import patch

import formateur as fm
from formateur.analysis import integer_program
from sweep.answers import COMPARED, Answers, run_command
from sweep.changes import Parts
from sweep.journal import Journal, append
from sweep.snapshot import event_checksums, parts_of, snapshot

SOLVE = integer_program._solve  # noqa: SLF001


def choose(place: str, seed: int) -> dict[str, Any]:
    """Return the swept ``days`` of a polity with their questions, and those of the ``sample``."""
    from sweep.days import sampled_days, swept_days

    polity = fm.load(place)
    swept = swept_days(polity, seed)
    return {"days": _as_data(swept), "sample": _as_data(sampled_days(polity, swept))}


def _as_data(asked: dict[date, set[str]]) -> dict[str, list[str]]:
    return {str(day): sorted(questions) for day, questions in asked.items()}


def events(place: str) -> dict[str, str]:
    """Return the `event_checksums` of a polity; none if this version lacks it."""
    return event_checksums(fm.load(place)) if place in fm.library_polities() else {}


def answer(place: str, day: str, questions: list[str]) -> dict[str, Parts]:
    """Return the snapshot of a day, by question."""
    compared = [question for question in COMPARED if question in questions]
    try:
        answers = _answers(place, day)
    except fm.FormateurError as error:  # this version's record does not have the day
        return {question: {"error": [str(error)]} for question in compared}
    return {question: snapshot(answers, question) for question in compared}


def check(place: str, day: str, questions: list[str]) -> dict[str, str]:
    """Return the invariants that a day breaks, each with its message."""
    from sweep.invariants import broken_invariants

    return broken_invariants(_answers(place, day), questions)


def example(_place: str, _today: str, command: str) -> dict[str, Parts]:
    """Return the snapshot of a command of the README; it may depend on today's date."""
    return {command: parts_of(partial(run_command, *shlex.split(command)))}


TASKS: dict[str, Callable[..., object]] = {
    task.__name__: task for task in (choose, events, answer, check, example)
}


@lru_cache(maxsize=1)
def _answers(place: str, day: str) -> Answers:
    """Return a day's answers. Its `check` follows its `answer`, and so finds them made."""
    return Answers(fm.load(place).on(day))


@cache
def _solver() -> tuple[str, str]:
    return version("highspy"), getsource(SOLVE)


def solve_or_recall(solutions: Journal, *program: object, is_relaxed: bool) -> object:
    """Solve a ``program``, unless the same solver has had it with the same options in any run."""
    problem = _solver(), integer_program.HIGHS_OPTIONS, program, is_relaxed
    key = sha256(repr(problem).encode()).hexdigest()
    if key not in solutions:
        solutions[key] = SOLVE(*program, is_relaxed=is_relaxed)
    return solutions[key]


def main(folder: Path) -> None:
    gc.set_threshold(100_000)  # as the program does: the search for cycles only costs time
    solutions_of = lru_cache(maxsize=1)(lambda place: Journal(folder / f"{place}.txt"))
    for path, key, task, arguments in json.load(sys.stdin):
        solve = partial(solve_or_recall, solutions_of(arguments[0]))
        with patch.object(integer_program, "_solve", solve):
            append(Path(path), key, TASKS[task](*arguments))
        print(task, flush=True)  # noqa: T201 - to the parent process


if __name__ == "__main__":
    main(Path(sys.argv[1]))
