"""The commitments on record that a scenario breaks."""

from collections.abc import Iterator, Sequence

from formateur.analysis.queries import violations
from formateur.record.events import Agreement
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.scenarios.scenario import Scenario


def breaches_of(scenario: Scenario) -> tuple[ActiveCommitment, ...]:
    """Return those that its assumptions contradict or its coalitions violate, the firmest first.

    Examples
    --------
    >>> import formateur as fm
    >>> scenario = fm.assume(fm.load("Germany").on("2025-06-01"), "The AfD replaces the SPD")
    >>> sorted({active.commitment.by[0] for active in breaches_of(scenario)})
    ['cdu', 'csu']
    """
    before, broken = scenario.before, list(scenario.broken)
    known = {*before.parties, *before.blocs}  # a party that the scenario founds has no record
    for cabinet, support in _new_coalitions(scenario):
        already = violations(before, before.cabinet.parties, before.cabinet.support)
        violated = violations(before, known.intersection(cabinet), known.intersection(support))
        broken += [active for active in violated if active not in already]
    distinct = {active.commitment.id: active for active in broken}
    return tuple(sorted(distinct.values(), key=lambda active: -active.commitment.level))


def _new_coalitions(scenario: Scenario) -> Iterator[tuple[Sequence[str], Sequence[str]]]:
    """Yield the parties and the supporters of each coalition that it agrees or installs."""
    for entry in scenario.after.entries[len(scenario.before.entries) :]:
        if isinstance(entry.what, Agreement):
            yield entry.what.parties, entry.what.support
    old, new = scenario.before.cabinet, scenario.after.cabinet
    if (new.parties, new.support) != (old.parties, old.support):
        yield new.parties, new.support
