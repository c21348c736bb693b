"""A scenario, and the replay of a period with assumed events. ``assuming.py`` makes one."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date

from formateur.record.model.event import Entry, sort_entries
from formateur.record.model.yaml_document import Document
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.storage.event_data import add_event_defaults
from formateur.syntax.grammar import Data
from formateur.syntax.parser import build_event
from formateur.voting.scalars import Source

WHAT_IF = "what-if"


@dataclass(frozen=True)
class Scenario:
    """A situation with and without some assumptions, as `assume` returns it.

    Attributes
    ----------
    before, after
        The actual situation, and the situation under the assumptions.
    assumptions
        Each assumption as it was understood, in its canonical wording.
    notes
        Caveats, such as which steps were passed over, or how a poll was turned into seats.
    broken
        The commitments on record that the assumptions give up or contradict. Those that only some
        rebels break stay in force for the other members.

    Examples
    --------
    >>> import formateur as fm
    >>> scenario = fm.assume(fm.load("Germany").on("2025-11-01"), "SPD quits the coalition")
    >>> scenario.assumptions
    ('The SPD leaves the cabinet.',)
    >>> scenario.before.cabinet.parties, scenario.after.cabinet.parties
    (('cdu', 'csu', 'spd'), ('cdu', 'csu'))
    """

    before: Situation
    after: Situation
    assumptions: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()
    broken: tuple[ActiveCommitment, ...] = ()

    @property
    def has_changed_rules(self) -> bool:
        """True if it assumes another constitution."""
        return self.after.procedure != self.before.procedure


def add_broken(scenario: Scenario, ids: Iterable[str]) -> tuple[ActiveCommitment, ...]:
    """Return a scenario's broken commitments with some more; assumed ones do not count."""
    recorded = scenario.before.commitments
    known = [active.commitment.id for active in scenario.broken]
    return tuple(
        recorded[commitment_id]
        for commitment_id in dict.fromkeys([*known, *ids])
        if commitment_id in recorded
    )


def advance_to(situation: Situation, day: date) -> Situation:
    """Return the situation on a later day, assuming that no event happens in between."""
    if day <= situation.day:
        return situation
    period = apply_events(situation, ()).period  # without the record's later events
    advanced: Situation = period.extend_to(day).on(day)
    return advanced


def apply_events(situation: Situation, events: Iterable[Data]) -> Situation:
    """Return the situation with hypothetical events added on its day, and later events dropped."""
    period = situation.period.extend_to(situation.day)
    entries = [entry for entry in period.entries if entry.known <= situation.day]
    used_ids = {entry.id for entry in entries}
    for data in events:
        event = build_event(add_event_defaults(data, used_ids), situation.day, WHAT_IF)
        entries.append(Entry(len(entries), event, situation.day, WHAT_IF))
    sources = {**period.own_sources, WHAT_IF: Source(description="an assumption")}
    documents = {**period.documents, WHAT_IF: Document(WHAT_IF, "", {})}
    period = replace(
        period, entries=sort_entries(entries), own_sources=sources, documents=documents
    )
    updated: Situation = period.on(situation.day)
    return updated
