"""Assuming other rules: an amendment that is added, or a rule, custom or ruling that falls."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from formateur.constitution.constitution import Constitution
from formateur.constitution.procedure import Procedure
from formateur.errors import UnknownNameError
from formateur.record.descriptions import describe_event
from formateur.record.events import Ruling
from formateur.record.model.event import Entry
from formateur.record.period import Period
from formateur.record.situation import Situation
from formateur.scenarios.scenario import WHAT_IF, Scenario, add_broken, apply_events
from formateur.syntax.grammar import Data


def assume_amended(scenario: Scenario, assumption: Mapping[str, Any], description: str) -> Scenario:
    """Return the scenario with the rules of a parsed ``assumption`` in force from its day."""
    situation = scenario.after
    amendments = situation.period.constitution.raw.get("amendments", ())
    period = _replace_amendments(
        situation.period, [*amendments, _build_reform(situation, assumption)]
    )
    return replace(
        scenario, after=period.on(situation.day), assumptions=(*scenario.assumptions, description)
    )


def _build_reform(situation: Situation, assumption: Mapping[str, Any]) -> Data:
    """Return assumed rule changes as the data of a constitutional amendment in force from today."""
    rules = {**assumption.get("implied", {}), **assumption["rules"]}
    name = f"{WHAT_IF}-{len(situation.period.constitution.base.amendments)}"
    return {
        "id": name,
        "from": situation.day.isoformat(),
        "kind": "reform",
        "cite": "as assumed",
        "set": rules,
    }


def _replace_amendments(record: Period, amendments: list[Any]) -> Period:
    """Return a copy of a record whose constitution has this list of amendments."""
    raw = {**record.constitution.raw, "amendments": amendments}
    return replace(
        record, rules=Constitution(raw, Procedure.model_validate(raw)), read_outline=None
    )


def assume_removed(scenario: Scenario, rule_id: str, description: str) -> Scenario:
    """Return the scenario without the commitment, custom, ruling or amendment of a given id."""
    situation = scenario.after
    period = situation.period
    if rule_id in situation.commitments:
        after = apply_events(situation, [{"lifts": {"id": rule_id}}])
        description = describe_event(after.entries[-1], after)
        return replace(
            scenario,
            after=after,
            assumptions=(*scenario.assumptions, description),
            broken=add_broken(scenario, [rule_id]),
        )
    rules = (
        *situation.customs,
        *period.constitution.base.amendments,
        *situation.barred.values(),
        *situation.rulings,
    )
    rule_ids = [getattr(rule, "id", "") for rule in rules]
    if rule_id not in rule_ids:
        kinds = "commitment, custom, ruling or rule in force"
        raise UnknownNameError(kinds, rule_id, [*situation.commitments, *rule_ids])
    amendments = [
        amendment
        for amendment in period.constitution.raw.get("amendments", ())
        if amendment["id"] != rule_id
    ]
    customs = tuple(custom for custom in situation.customs if custom.id != rule_id)
    period = replace(
        _replace_amendments(period, amendments),
        header=period.header.model_copy(update={"customs": customs}),
        entries=tuple(entry for entry in period.entries if not is_ruling_for(entry, rule_id)),
    )
    return replace(
        scenario,
        after=period.on(situation.day),
        assumptions=(*scenario.assumptions, description),
    )


def is_ruling_for(entry: Entry, rule_id: str) -> bool:
    """Return whether an entry is a court ruling that creates or applies the given rule."""
    event = entry.what
    return isinstance(event, Ruling) and rule_id in (event.rule_id(entry), event.applies)
