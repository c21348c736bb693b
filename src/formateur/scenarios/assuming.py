"""Scenarios: the situation if something were said or done, or if the rules or seats were different.

A scenario is an addition that is not saved. Its events are applied and validated like those of a
user's file, so on or after the record's last day an outcome needs none of the steps before it.

On 5 May 2025 the CDU, the CSU and the SPD have agreed to act as one, and each has pledged to vote
for Merz. Suppose that the SPD does not:

>>> import formateur as fm
>>> scenario = assume(fm.load("Germany").on("2025-05-05"), "The SPD votes against Merz")
>>> sorted({active.commitment.kind for active in scenario.broken})
['backs', 'together']
>>> *_, rest, new = (active.commitment for active in scenario.after.commitments.values())
>>> rest.together, new.by, new.kind
(('cdu', 'csu'), ('spd',), 'refuses')

The sentence is parsed into one new commitment. `assume_events` first lifts the commitments that it
contradicts, and restates them for those who keep them: the CDU and the CSU still act as one. Then
it adds all these events to a copy of the period, and replays that. Had only 10 members of the SPD
rebelled, the same commitments would be listed as broken, but none would be lifted.

There are two other kinds of assumption. A change of rules becomes an amendment of the constitution
(``assumed_rules.py``), and a poll or a list of seats becomes an election on that day
(``assumed_elections.py``).
"""

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from formateur.errors import FormateurError
from formateur.formatting import join_list
from formateur.formatting import sentence as format_sentence
from formateur.polling.typed_poll import PartyFigures
from formateur.record.descriptions import describe_authors, describe_terms
from formateur.record.model.commitment_terms import Commitment
from formateur.record.model.schema import Party
from formateur.record.period import parse_day_argument
from formateur.record.situation import Situation
from formateur.scenarios.assumed_elections import assume_figures
from formateur.scenarios.assumed_events import assume_events
from formateur.scenarios.assumed_rules import assume_removed
from formateur.scenarios.assumed_sentences import assume_restatement, assume_text
from formateur.scenarios.scenario import Scenario, advance_to, apply_events
from formateur.storage.event_data import checked_event_data, unique_name
from formateur.syntax.grammar import Data
from formateur.syntax.parser import ParsedSentence
from formateur.syntax.rule_patterns import describe_revocable_rules

Interpreter = Callable[[Situation], ParsedSentence]  # gives a typed event its meaning on a day


def assume(
    situation: Situation,
    *assumptions: str | Commitment | Mapping[str, Any] | Interpreter | PartyFigures,
    without: Sequence[str] = (),
) -> Scenario:
    """Apply hypothetical events or rule changes to a situation, in order.

    Commitments that an assumption contradicts are lifted, and listed in ``Scenario.broken``. A
    sentence may be a question ("What if …?"), and may have several clauses.

    Parameters
    ----------
    situation
        The starting point.
    *assumptions
        Sentences in the sentence syntax, new commitments, or events as a file has them, without
        date and sources: ``{"cabinet": {"parties": ["spd"], "do": "leave"}}``. One string may hold
        several sentences. A commitment keeps its id unless that is taken.
    without
        Ids of commitments, customs and rules to remove first, as conflict and correction sets give
        them.

    Raises
    ------
    SentenceError
        If any part of a sentence is not understood, or it is ambiguous, or contradicts the record.
    UnknownNameError
        If an id in ``without`` is not in force.
    FormateurError
        If nothing is assumed.

    Examples
    --------
    Without the ruling of 3 February 2022 the sitting of the 7th could have been held:

    >>> import formateur as fm
    >>> eve = fm.load("iraq-2021").on("2022-02-06")
    >>> scenario = assume(eve, "The ruling 16/federal/2022 falls")
    >>> [str(fm.analyze(side, "sitting").verdict) for side in (scenario.before, scenario.after)]
    ['cannot', 'can']
    """
    opened = situation.open_for_assumptions()
    scenario = Scenario(situation, opened)
    for rule_id in without:
        rule = describe_revocable_rules(situation).get(rule_id, rule_id)
        scenario = assume_removed(scenario, rule_id, format_sentence(f"{rule} falls"))
    # Stay on the record's last day while a step or sitting is pending: deadlines may have passed.
    is_idle = not situation.state.tracks and not situation.sittings
    day = situation.requested_day if situation.requested_day and is_idle else situation.day
    commitments: list[Commitment] = []  # consecutive ones are assumed together
    for assumption in assumptions:
        if isinstance(assumption, Commitment):
            commitments.append(assumption)
            continue
        scenario = _assume_commitments(scenario, commitments)
        commitments = []
        if isinstance(assumption, str):
            scenario = assume_text(scenario, assumption, day)
        else:
            scenario = _assume_event(scenario, assumption, day)
    scenario = _assume_commitments(scenario, commitments)
    if not scenario.assumptions:
        raise FormateurError("say what to assume, such as 'SPD leaves the cabinet'")
    return replace(scenario, after=situation) if scenario.after is opened else scenario


def _assume_commitments(scenario: Scenario, commitments: Sequence[Commitment]) -> Scenario:
    """Return the scenario with more commitments in force; equal promises share a sentence."""
    if not commitments:
        return scenario
    situation, earlier = scenario.after, scenario.assumptions
    used_ids = {*situation.commitments, *(entry.id for entry in situation.entries)}
    events: list[Data] = []
    authors: dict[tuple[str, int], list[str]] = {}
    for commitment in commitments:
        terms = commitment.model_dump(mode="json", by_alias=True, exclude_unset=True)
        events.append({"commits": {**terms, "id": unique_name(commitment.id, used_ids)}})
        used_ids.add(events[-1]["commits"]["id"])
        # Some members of a party get a sentence of their own, so that it can be read back.
        sentence_key = len(events) if commitment.members or commitment.chamber else 0
        promise = describe_terms(commitment, situation)
        authors.setdefault((promise, sentence_key), []).append(
            describe_authors(commitment, situation)
        )
    wordings = [
        format_sentence(f"{join_list(dict.fromkeys(names))} will {promise}")
        for (promise, _), names in authors.items()
    ]
    scenario = assume_events(scenario, ParsedSentence(tuple(events)), " ".join(wordings))
    return replace(scenario, assumptions=(*earlier, *wordings))


def _assume_event(
    scenario: Scenario, event: Mapping[str, Any] | Interpreter | PartyFigures, day: date
) -> Scenario:
    """Return the scenario with one more event, given as plain data or by an interpreter."""
    if isinstance(event, Mapping) and "date" in event:
        day = max(day, parse_day_argument(event["date"]))
    scenario = replace(scenario, after=advance_to(scenario.after, day))
    if isinstance(event, PartyFigures):
        return assume_figures(scenario, event)
    if isinstance(event, Mapping):
        parsed = ParsedSentence((checked_event_data(event, scenario.after),))
        return assume_events(scenario, parsed, json.dumps(event, ensure_ascii=False, default=str))
    parsed = event(scenario.after)
    scenario = replace(scenario, after=_with_parties(scenario.after, parsed.parties))
    text = parsed.describe(scenario.after)
    return assume_restatement(scenario, text, parsed) or assume_events(scenario, parsed, text)


def _with_parties(situation: Situation, parties: Mapping[str, Party]) -> Situation:
    """Return a ``situation`` whose period also defines some new ``parties``, without seats."""
    if not parties:
        return situation
    header = situation.period.header
    header = header.model_copy(update={"parties": {**header.parties, **parties}})
    extended = replace(situation, period=replace(situation.period, header=header))
    return apply_events(extended, ())  # replays the period from its new header
