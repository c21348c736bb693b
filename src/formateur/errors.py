"""The exceptions of Formateur.

FormateurError
├── RecordError       a file is invalid; lists every problem with its place
├── ModelError        an impossible value, such as a share above one
├── ProcedureError    an event that the constitution forbids at that moment; cites the article
├── SentenceError     a sentence that is not understood, contradicts the record, or is ambiguous
├── OpenQuestionError a table with two readings; names both, and the option that chooses
├── NoFormationError  a news report that matches no formation of the library
├── UnknownNameError  an unknown formation, constitution or party; suggests the nearest name
├── WorkerError       a worker or scheduler that is unreachable or runs another version
├── MissingExtraError an optional dependency that is not installed; says how to install it
└── SolverLimitError  an exact computation that exceeds its budget

Programming errors raise built-in exceptions. A user's mistake never shows a traceback.
"""

import warnings
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from difflib import get_close_matches
from textwrap import shorten
from typing import Any, NamedTuple

MAX_QUOTED = 100  # characters
SENTENCE_LIST_ADVICE = "'formateur list --sentences' lists what can be said"
DATE_FORM_ADVICE = "a date to come has the form “An election, or any date to come”"
MAX_NAMES_LISTED = 10


class FormateurError(Exception):
    """Base of all errors that a user of Formateur may cause.

    Its message is written for the user, with the remedy where there is one.

    Examples
    --------
    >>> import formateur as fm
    >>> fm.load("Iraq").on("1800-01-01")  # doctest: +ELLIPSIS
    Traceback (most recent call last):
    formateur.errors.FormateurError: the record of Iraq begins on ...
    """

    def __reduce__(self) -> tuple[Any, ...]:
        # By default unpickling would call __init__ with the message, which subclasses do not take.
        return _restore_error, (type(self), self.args), vars(self)


def _restore_error(kind: type[FormateurError], args: tuple[object, ...]) -> FormateurError:
    return kind.__new__(kind, *args)


class ModelError(FormateurError, ValueError):
    """An impossible value or event, such as a party losing more seats than it has.

    It is also a ``ValueError``, so that pydantic reports its place.

    Examples
    --------
    >>> import formateur as fm
    >>> fm.RouteCosts(pledge=-1)
    Traceback (most recent call last):
    formateur.errors.ModelError: pledge is -1; give a finite number, 0 or more
    """


class ProcedureError(FormateurError):
    """An event that the constitution does not allow in the current state of the procedure.

    Attributes
    ----------
    cite
        The article that forbids it; None if no single article does.
    """

    def __init__(self, message: str, *, cite: str | None = None) -> None:
        super().__init__(message)
        self.cite = cite


class SentenceError(FormateurError):
    """A sentence that is not understood, contradicts the record, or is ambiguous.

    Attributes
    ----------
    text
        The sentence as it was given.
    why
        The reason, followed by the numbered ``choices``.
    choices
        Sentences that would work: each meaning of an ambiguous one, or else what may be meant.

    Examples
    --------
    >>> import formateur as fm
    >>> fm.assume(fm.load("Germany").on("2025-11-01"), "It rains")  # doctest: +ELLIPSIS
    Traceback (most recent call last):
    formateur.errors.SentenceError: “It rains”: ...
    """

    def __init__(self, text: str, why: str, choices: Sequence[str] = ()) -> None:
        super().__init__(text, why, choices)
        self.text = text
        self.choices = choices
        self.why = why + "".join(
            f"\n  {number}. {choice}" for number, choice in enumerate(choices, 1)
        )

    @property
    def asks_for_other_words(self) -> bool:
        """True if it offers other sentences or their list, and not if only a fact is impossible.

        :meta private:
        """
        return bool(self.choices) or self.why.endswith((SENTENCE_LIST_ADVICE, DATE_FORM_ADVICE))

    def with_choices(self, choices: Sequence[str]) -> SentenceError:
        """Return the same error with only some of its ``choices``.

        :meta private:
        """
        why = self.args[1]
        if self.choices and not choices:  # so its last clause leads to nothing
            why = f"{why.rpartition('; ')[0]}; {SENTENCE_LIST_ADVICE}"
        return SentenceError(self.text, why, choices)

    def __str__(self) -> str:
        return f"“{shorten(self.text, MAX_QUOTED, placeholder=' …')}”: {self.why}"


class SolverLimitError(FormateurError):
    """An exact computation exceeds its budget of time or size.

    The answer is then unknown. No approximation is returned in its place.
    """


class MissingExtraError(FormateurError, ImportError):
    """An optional dependency is not installed. The message has the command that installs it."""


class WorkerError(FormateurError):
    """A worker or scheduler is unreachable, or runs another version of Formateur."""


class NoFormationError(FormateurError):
    """A news report that is about no formation of the library.

    Attributes
    ----------
    reason
        Why none was found.
    nearest
        The formation that comes nearest, if any does.
    """

    def __init__(self, reason: str, nearest: str | None = None, coverage: str = "") -> None:
        self.reason, self.nearest = reason, nearest
        hint = f"; if it is about {nearest} after all, add --place {nearest}" if nearest else ""
        message = f"this report is about no formation of the library: {reason}{hint}"
        super().__init__(f"{message}\n{coverage}" if coverage else message)


class UnknownNameError(FormateurError):
    """An unknown name. The message suggests the nearest known one, or lists them.

    Attributes
    ----------
    name, known
        The name that was given, and the valid names.

    Examples
    --------
    >>> print(UnknownNameError("party", "spdd", ["spd", "fdp"]))
    there is no party 'spdd'; did you mean 'spd'?
    """

    def __init__(self, what: str, name: str, known: Iterable[str], hint: str = "") -> None:
        self.name = name
        self.known = tuple(known)
        super().__init__(f"there is no {what} {name!r}; {hint or suggest(name, self.known)}")


class UnknownPlaceError(UnknownNameError):
    """A name that is of no polity on record, or that may be of several."""

    def __init__(self, message: str, name: str, known: Iterable[str] = ()) -> None:
        FormateurError.__init__(self, message)
        self.name, self.known = name, tuple(known)


class NamesakesError(UnknownNameError):
    """A name of several people or parties; its ``choices`` are the addresses of their profiles."""

    def __init__(self, message: str, name: str, choices: Sequence[str]) -> None:
        FormateurError.__init__(self, message)
        self.name = name
        self.known = self.choices = tuple(choices)


@dataclass(frozen=True, slots=True, order=True)
class Problem:
    """One error or warning in a file, with its place.

    Attributes
    ----------
    file
        The file's name.
    line, column
        The position, counted from 1.
    where
        The path of keys inside the file.
    message
        What is wrong, and the remedy.
    warning
        True if the file can be used nonetheless.

    Examples
    --------
    >>> print(Problem("mine.yaml", 3, 5, "events[0].date", "there is no such day"))
    mine.yaml:3:5: events[0].date: there is no such day
    """

    file: str
    line: int
    column: int
    where: str
    message: str
    warning: bool = False

    def __str__(self) -> str:
        kind = "warning: " if self.warning else ""
        return f"{self.file}:{self.line}:{self.column}: {kind}{self.where}: {self.message}"


class RecordError(FormateurError):
    """A file that cannot be used. The message has one line for each problem.

    Attributes
    ----------
    problems
        Every `Problem` of the first stage of validation that failed, sorted by place.

    Examples
    --------
    >>> error = RecordError([Problem("mine.yaml", 3, 5, "election", "there is no such day")])
    >>> error.problems[0].line
    3
    """

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(sorted(set(problems)))
        super().__init__("\n".join(str(problem) for problem in self.problems))


def file_error(path: object, message: str) -> RecordError:
    """Return the error for a problem of a whole file."""
    return RecordError([Problem(str(path), 1, 1, "(file)", message)])


class TableReading(NamedTuple):
    """One ``reading`` of a table in words, and the ``values`` of the option that chooses it."""

    reading: str
    values: tuple[str, ...]


class OpenQuestionError(FormateurError):
    """A ``question`` on a table that only the user can answer, by a command's ``option``."""

    def __init__(self, question: str, option: str, choices: Sequence[TableReading]) -> None:
        lines = [question]
        for reading, values in choices:
            options = " ".join(f'{option} "{value}"' for value in values)
            lines.append(f"  {reading}: {options}")
        super().__init__("\n".join(lines))
        self.question, self.option, self.choices = question, option, choices


class BrokenFileWarning(UserWarning):
    """A user's file is left out of an answer, because it cannot be read."""


class ConversionNotice(UserWarning):
    """A write has converted a file of an earlier version, and has kept a backup."""


@contextmanager
def redirect_warnings(
    show: Callable[[str], None],
    categories: tuple[type[Warning], ...] = (BrokenFileWarning, ConversionNotice),
) -> Iterator[None]:
    """Pass the text of each warning of some ``categories`` to ``show``, once; others stay.

    Examples
    --------
    >>> with redirect_warnings(print):
    ...     warnings.warn("left out", BrokenFileWarning)
    left out
    """
    show_other, shown = warnings.showwarning, set[str]()

    def show_warning(message: Warning | str, *details: Any, **options: Any) -> None:
        if not isinstance(message, categories):
            show_other(message, *details, **options)
        elif str(message) not in shown:
            shown.add(str(message))
            show(str(message))

    with warnings.catch_warnings():
        for category in categories:
            warnings.simplefilter("always", category)
        warnings.showwarning = show_warning
        yield


def nearest(name: str, known: Iterable[str], likeness: float = 0.6) -> str | None:
    """Return the known name closest to ``name``, or None if none has that ``likeness``.

    >>> nearest("quorem", ["quorum", "ballots"])
    'quorum'
    """
    matches = get_close_matches(name, list(known), n=1, cutoff=likeness)
    return matches[0] if matches else None


def suggest(name: str, known: Iterable[str]) -> str:
    """Return a hint for an error message: the closest known name, or else a list of them."""
    names = list(known)
    closest = nearest(name, names)
    if closest:
        return f"did you mean {closest!r}?"
    if not names:
        return "none are defined"
    known = ", ".join(names[:MAX_NAMES_LISTED])
    omitted = len(names) - MAX_NAMES_LISTED
    return f"known: {known} and {omitted} more" if omitted > 0 else f"known: {known}"
