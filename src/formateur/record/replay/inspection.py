"""Validation of each event against the state of its day, before it is applied.

Each kind in ``events/`` defines its own ``check``. This module gives it the state to look at, and
collects the problems with their places in the file.

Suppose that a file lifts one pledge on 3 May, and again on the 9th. Each event is valid by itself.
But the state of the 9th no longer has that pledge, so the second gets a problem, with its line.
"""

from collections.abc import Callable, Iterator, Mapping
from datetime import date
from typing import Any

from pydantic import ValidationError

from formateur.constitution.procedure import Procedure
from formateur.errors import Problem
from formateur.record.model.event import Entry
from formateur.record.model.yaml_document import Document
from formateur.record.replay.builder import StateBuilder
from formateur.voting.references import Reference
from formateur.voting.scalars import KeyPath
lazy from formateur.record.period import Period

Explain = Callable[[ValidationError, Mapping[str, Any]], list[tuple[KeyPath, str]]]


class ProblemCollector:
    """Collects the problems of a period, each at its place in the file that it comes from."""

    def __init__(self, period: Period) -> None:
        own = Document(f"{period.id} (built without a file)", "", {})
        self.documents = {"": own, **period.documents}
        self.period = period
        self.problems: list[Problem] = []

    def add(
        self,
        path: KeyPath,
        message: str,
        *,
        overlay: str = "",
        key: bool = False,
        warning: bool = False,
    ) -> None:
        """Add a problem at a path of the formation's file, or of the one named by ``overlay``."""
        problem = self.documents[overlay].problem(path, message, key=key, warning=warning)
        self.problems.append(problem)

    def add_at(self, reference: Reference, message: str, *, overlay: str, warning: bool) -> None:
        """Add a problem at a reference, which the file may give alone in place of a list."""
        path = reference.path
        if isinstance(path[-1], int) and not self.documents[overlay].has(path[:-1], 0):
            path = path[:-1]
        self.add(path, message, overlay=overlay, key=reference.is_key, warning=warning)

    def place_of(self, entry: Entry) -> str:
        """Return an event's ``file:line:column``, for use in a message."""
        documents = self.documents
        if entry.formation not in ("", self.period.id):
            documents = {**self.period.polity.period(entry.formation).documents}
        return documents[entry.origin].describe_place(("events", entry.index))

    @property
    def has_errors(self) -> bool:
        """True if any problem is not a mere warning."""
        return any(not problem.warning for problem in self.problems)


class Inspection:
    """Steps through a period's events, with the state before each for its ``check``.

    Attributes
    ----------
    builder
        The state before the current ``entry``.
    ended, forming
        The event that has ended each former party or bloc, and the one that forms each new one.
    events
        The events and commitments that have an id, by id.
    reported_names
        The unknown names that have been reported already.
    skips_event
        Set by a check to keep the current event from being applied.
    explain
        Converts a pydantic error in a constitution to (path, message) pairs.
    """

    def __init__(self, period: Period, collector: ProblemCollector, explain: Explain) -> None:
        self.period, self.collector, self.explain = period, collector, explain
        self.has_begun, self.are_names_valid = False, True
        self.builder = StateBuilder(period, period.known)
        self.ended: dict[str, Entry] = {}
        self.forming: dict[str, Entry] = {}
        for entry in period.entries:
            if formed := getattr(entry.what, "forms", None):
                self.forming.setdefault(formed, entry)
        self.reported_names: set[str] = set()
        # Where a formation goes on from an earlier file, its events can still be named.
        self.events = {entry.id: entry for entry in self.builder.applied if entry.id}
        self.events |= self._check_event_ids()

    def _check_event_ids(self) -> dict[str, Entry]:
        """Report duplicate ids of events and commitments, and return the first entry for each."""
        taken = {
            custom.id: ("customs", index) for index, custom in enumerate(self.period.header.customs)
        }
        events: dict[str, Entry] = {}
        for entry in sorted(self.period.entries, key=lambda entry: entry.key):
            inner: KeyPath = (entry.event.kind, "id")
            for name, keys in {entry.event.id or "": ("id",), entry.what.ref: inner}.items():
                if not name:
                    continue
                if name not in events and name not in taken:
                    events[name] = entry
                    continue
                first = (
                    self.place_of(events[name])
                    if name in events
                    else self.collector.documents[""].describe_place(taken[name])
                )
                message = (
                    f"the id {name!r} appears twice, first at {first}; "
                    "give each event and commitment its own"
                )
                self.collector.add(("events", entry.index, *keys), message, overlay=entry.origin)
        return events

    def entries(self) -> Iterator[Entry]:
        """Yield each event in order, and apply it when the next one is requested."""
        while self.builder.position < len(self.builder.entries):
            self.entry, self.skips_event, self.has_begun = (
                self.builder.advance_to_next(),
                False,
                True,
            )
            yield self.entry
            if self.skips_event:
                self.builder.position += 1
                continue
            try:
                self.builder.apply(self.entry)
            except LookupError, ValueError:
                # An event with an unknown name cannot be applied, and has been reported.
                if not self.collector.has_errors:
                    raise

    # --- the event

    @property
    def day(self) -> date:
        """The day of the event."""
        return self.entry.day

    @property
    def procedure(self) -> Procedure:
        """The procedure of that day; for the file's header, that of its first day."""
        if not self.has_begun:
            return self.period.constitution.on(self.period.begins, known=date.max)
        return self.builder.procedure_on(self.entry.day)

    def add(self, *path: str | int, message: str, key: bool = False, warning: bool = False) -> None:
        """Add a problem at a path within the current event, at its ``key`` or its value."""
        keys = ("events", self.entry.index, self.entry.event.kind, *path)
        self.collector.add(keys, message, overlay=self.entry.origin, key=key, warning=warning)

    def place_of(self, entry: Entry) -> str:
        """Return an event's ``file:line:column``, for use in a message."""
        return self.collector.place_of(entry)

    def declare_actor(self, name: str, remedy: str) -> None:
        """Register a new party or bloc, and add a problem if its id is taken."""
        if name in self.builder.parties or self.builder.has_own_bloc(name):
            self.add("forms", message=f"{name!r} exists already; {remedy}")
        self.ended.pop(name, None)

    def seats_of(self, actor: str) -> int:
        """Return the seats of a party or of the parties in a bloc, without the upper chamber."""
        return self.builder.seats_of(actor)

    def claim_problem(self, seats: int | None) -> str | None:
        """Return a message if so many ``seats`` are claimed that the first chamber has fewer."""
        if seats is None:
            return None
        members = self.builder.situation().composition().whole.members
        if seats <= members:
            return None
        return f"claims {seats} members, but the chamber has {members}; correct the number"
