"""Assuming events: they are added to a copy of the period, which is replayed and validated."""

from collections.abc import Iterator
from dataclasses import replace

from pydantic import ValidationError

from formateur.errors import SentenceError
from formateur.record.descriptions import describe_skipped, describe_staying
from formateur.record.situation import Situation
from formateur.scenarios.assumed_pledges import defied_commitments, make_way_for
from formateur.scenarios.scenario import WHAT_IF, Scenario, add_broken, advance_to, apply_events
from formateur.storage.checks.validation import record_problems
from formateur.syntax.oaths import complete_government, complete_tenure
from formateur.syntax.parser import ParsedSentence, add_people

# The kinds of event by which parties go back on a commitment.
COMMITMENT_BREAKERS = frozenset({"commits", "changes", "lifts", "cabinet"})


def assume_events(scenario: Scenario, parsed: ParsedSentence, text: str) -> Scenario:
    """Return ``scenario`` with the events of ``parsed``, lifting the commitments that they break.

    ``text`` is the sentence to quote if the events are impossible.
    """
    situation = _advance_to_vote(parsed, scenario.after)
    if situation.may_skip_steps and not situation.is_past:
        parsed = complete_tenure(complete_government(parsed, situation), situation)
    events = make_way_for(parsed, situation) + list(parsed.events)
    try:
        after = apply_events(add_people(situation, parsed.people), events)
    except ValidationError as error:  # a ruling has set rules that cannot be
        raise SentenceError(text, f"the rules cannot be so: {error.errors()[0]['msg']}") from None
    _require_valid_events(text, situation, after)
    broken = list(defied_commitments(parsed.commitments, situation))
    # Commitments also end when their vote has been held, and those are not broken.
    if all(COMMITMENT_BREAKERS & event.keys() for event in parsed.events):
        broken += _ended_commitments(situation, after)
    notes = [
        *parsed.notes,
        *describe_skipped(situation, after),
        *describe_staying(situation, after),
        *_note_vacancies(situation, after),
    ]
    return replace(
        scenario,
        after=after,
        assumptions=(*scenario.assumptions, parsed.describe(situation)),
        notes=(*scenario.notes, *notes),
        broken=add_broken(scenario, broken),
    )


def _note_vacancies(before: Situation, after: Situation) -> Iterator[str]:
    """Warn that seats which fall vacant will not stay so."""
    is_same_chamber = before.state.election_day == after.state.election_day
    if is_same_chamber and sum(after.vacant.values()) > sum(before.vacant.values()):
        yield (
            "The seats are counted as vacant. Runners-up, the next on a list or the winners of "
            "by-elections would take them, as the electoral law says, and may be of other parties."
        )


def _ended_commitments(situation: Situation, after: Situation) -> Iterator[str]:
    """Yield the ids of the commitments that are no longer in force, or are with other terms."""
    for commitment_id, active in situation.commitments.items():
        remaining = after.commitments.get(commitment_id)
        if remaining is None or remaining.commitment != active.commitment:
            yield commitment_id


def _advance_to_vote(parsed: ParsedSentence, situation: Situation) -> Situation:
    """Advance a situation to a vote's scheduled date, if the sentence gives that vote's outcome."""
    steps = set()
    for kind in ("ballot", "lost_sitting"):
        steps |= {event[kind]["step"] for event in parsed.events if kind in event}
    days = [sitting.day for sitting in situation.sittings if sitting.step in steps]
    return advance_to(situation, min(days, default=situation.day))


def _require_valid_events(text: str, situation: Situation, after: Situation) -> None:
    """Raise ``SentenceError`` if the events added between two situations fail validation."""
    new_paths = tuple(f"events[{entry.index}]" for entry in after.entries[len(situation.entries) :])
    messages = [violation.message for violation in after.forbidden[len(situation.forbidden) :]]
    problems = record_problems(after.period, header=False)
    messages += [
        problem.message
        for problem in problems
        if problem.file == WHAT_IF and problem.where.startswith(new_paths) and not problem.warning
    ]
    if messages:
        raise SentenceError(text, messages[0])
