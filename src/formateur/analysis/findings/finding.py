"""The base class of findings, and their evidence."""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any, ClassVar, dataclass_transform

from formateur.analysis.counts.positions import MemberPosition, grounds_of
from formateur.record.derived.completeness import COUNT, LastSeen, last_seen
from formateur.record.model.event import Entry, Subject
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment

RECENT_DAYS = 7  # for which an event is news
STALE_DAYS = 365  # after which a position is shown with its age, and makes no headline
MAX_NAMED = 3  # parties that a finding picks as examples

Parties = tuple[str, ...]  # ids of parties or blocs


@dataclass_transform(frozen_default=True, eq_default=False)
@dataclass(frozen=True, eq=False, repr=False)
class Finding:
    """One thing that is so on a day, such as a boycott. Each kind is a subclass.

    A subclass is a frozen dataclass without further ado. Its fields are plain data: ids of parties
    and people, numbers of seats, and dates.

    Attributes
    ----------
    evidence
        The events that it rests on, each with its ``day`` and ``event.sources``. Empty if it
        follows from the seats and rules alone, or from the record's silence.

    Examples
    --------
    >>> import formateur as fm
    >>> boycott = fm.assess(fm.load("Iraq").on("2022-02-06")).obstacle
    >>> boycott.kind, boycott.facts["seats"], str(boycott.evidence[0].day)
    ('boycott', 154, '2022-02-05')
    """

    RESTS_ON: ClassVar[tuple[Subject, ...]] = COUNT  # it is as weak as the weakest of these facts

    evidence: tuple[Entry, ...] = field(default=(), kw_only=True)

    def __init_subclass__(cls) -> None:
        dataclass(frozen=True, eq=False, repr=False)(cls)

    @property
    def kind(self) -> str:
        """The name of its class as JSON gives it, such as ``pivotal_party``."""
        return re.sub(r"\B([A-Z])", r"_\1", type(self).__name__).lower()

    @property
    def facts(self) -> dict[str, Any]:
        """Its fields by name, without the evidence."""
        return {name: value for name, value in vars(self).items() if name != "evidence"}

    def as_of(self, situation: Situation) -> LastSeen:
        """Return whether it holds on a day, or only as of an earlier one.

        :meta private:
        """
        return last_seen(situation, *self.RESTS_ON)

    def __eq__(self, other: object) -> bool:
        return type(other) is type(self) and vars(other) == vars(self)

    def __hash__(self) -> int:
        return hash((type(self), *self.facts.values()))

    def __repr__(self) -> str:
        facts = ", ".join(f"{name}={value!r}" for name, value in self.facts.items())
        return f"{type(self).__name__}({facts})"


def first_found[T](finders: Iterable[Callable[[T], Finding | None]], subject: T) -> Finding | None:
    """Try some finders in their order, and return the first finding."""
    return next(filter(None, (find(subject) for find in finders)), None)


def events_of(commitments: Iterable[ActiveCommitment]) -> tuple[Entry, ...]:
    """Return the latest event about each of some commitments."""
    return tuple(active.latest for active in commitments)


def statements_of(positions: Iterable[MemberPosition]) -> tuple[Entry, ...]:
    """Return the events in which some positions were stated, the largest parties' first."""
    return events_of(grounds_of(positions))


def events_behind(situation: Situation, *subjects: Subject) -> tuple[Entry, ...]:
    """Return the events from which some facts are known, such as the seats or the cabinet."""
    return tuple(filter(None, map(situation.basis.get, subjects)))


def on_record(situation: Situation, ids: Iterable[str]) -> list[ActiveCommitment]:
    """Return the commitments with some ids, without rules and those that are only implied."""
    return [*filter(None, map(situation.commitments.get, ids))]


def authors_of(commitments: Iterable[ActiveCommitment]) -> Parties:
    """Return who has made some commitments, each once."""
    return tuple(dict.fromkeys(author for active in commitments for author in active.commitment.by))
