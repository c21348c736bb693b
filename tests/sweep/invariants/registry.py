"""The list of invariants, and their application to a day."""

import traceback
from collections.abc import Callable, Collection
from pathlib import Path

from sweep.answers import QUESTIONS, Answers

Invariant = Callable[[Answers], None]
INVARIANTS: dict[Invariant, str] = {}  # each with the question that a day must be asked


def invariant(question: str = "brief") -> Callable[[Invariant], Invariant]:
    """Apply a function to every day that is asked a ``question``; all get ``brief`` and ``why``."""
    assert question in QUESTIONS

    def register(function: Invariant) -> Invariant:
        INVARIANTS[function] = question
        return function

    return register


def broken_invariants(answers: Answers, questions: Collection[str]) -> dict[str, str]:
    """Return, by its name, the message of each invariant on the ``questions`` that does not hold."""
    broken = {}
    for function, question in INVARIANTS.items():
        if question not in questions:
            continue
        try:
            function(answers)
        except Exception as error:  # noqa: BLE001 - whatever it is, the invariant does not hold
            broken[function.__name__] = _describe(error)
    return broken


def _describe(error: Exception) -> str:
    """Return the line that failed, and what it found."""
    frame = traceback.extract_tb(error.__traceback__)[-1]
    found = str(error) if isinstance(error, AssertionError) else repr(error)
    return f"{Path(frame.filename).name}:{frame.lineno}: {frame.line}\n{found}".strip()
