"""A reform: rules that are given as sentences or borrowed from another country, on one day."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from itertools import pairwise
from typing import Any

from formateur.analysis.goals.pending_votes import votes_to_government
from formateur.analysis.goals.required_votes import steps_to_government
from formateur.constitution.procedure import NO_QUORUM, Amendment, Procedure
from formateur.constitution.state import Track
from formateur.constitution.step_text import is_deputy_step
from formateur.constitution.steps import Motion, Step
from formateur.errors import FormateurError, SentenceError
from formateur.record.situation import Situation
from formateur.storage.files import load_period
from formateur.storage.lookup import find_polity
from formateur.syntax.parser import ASSUMPTION, parse_sentence
from formateur.syntax.rule_patterns import EVERYWHERE
from formateur.voting.rules import thresholds_of

BORROWED = "borrowed"  # the id, or its prefix, of a step or motion taken from another country
VOTE_FIELDS = {"ballots", "needs", "quorum", "quorum_at", "may_abstain", "secret", "votes_on"}
EXAMPLES = (
    "a rule is like 'the quorum is half of the members', "
    "'a president is elected by three fifths of the members', "
    "'a president is elected in a run-off', 'the vote of no confidence is constructive', "
    "or 'parliament is dissolved after 90 days without a government'"
)


@dataclass(frozen=True)
class Reform:
    """A change of rules: sentences as ``--if`` takes them, or the votes of the country ``like``."""

    rules: tuple[str, ...] = ()
    like: str | None = None

    def describe(self, situation: Situation) -> list[str]:
        """Return the reform as it was understood, one clause for each distinct rule."""
        if self.like:
            country = _current_procedure(self.like).country
            return [f"a government needs the votes that it needs in {country}, and no others"]
        clauses = [assumption["description"] for _, assumption in self._parse_rules(situation)]
        return list(dict.fromkeys(clauses))

    def apply(self, situation: Situation) -> Situation:
        """Return the situation under the reformed rules.

        Raises
        ------
        FormateurError
            If a sentence sets no rule, or two set the same rule differently.
        """
        if self.like:
            return _with_foreign_votes(situation, _current_procedure(self.like))
        # A sentence may imply further changes, such as the end of a quorum that a court had read
        # out of the old rule. What another sentence sets explicitly overrides these.
        implied: dict[str, Any] = {}
        explicit: dict[str, Any] = {}
        set_by: dict[str, str] = {}
        for text, assumption in self._parse_rules(situation):
            for path, value in assumption["rules"].items():
                if explicit.setdefault(path, value) != value:
                    raise FormateurError(
                        f"--rule: “{set_by[path]}” and “{text}” both set {path}; keep one of them"
                    )
                set_by[path] = text
            implied |= assumption.get("implied", {})
        # sorted, so that a list of ballots is set before one of them
        return _with_rules(situation, implied | dict(sorted(explicit.items())))

    def _parse_rules(self, situation: Situation) -> Iterator[tuple[str, Mapping[str, Any]]]:
        for number, text in enumerate(self.rules, 1):
            try:
                events = parse_sentence(text, situation, {EVERYWHERE: True}).events
            except SentenceError as error:
                raise FormateurError(f"--rule {number}, {error}\n{EXAMPLES}") from None
            assumptions = [item.get(ASSUMPTION, {}) for item in events]
            if not all("rules" in item for item in assumptions):
                raise FormateurError(f"--rule {number}, “{text}”: that sets no rule; {EXAMPLES}")
            yield from ((text, item) for item in assumptions)


def _with_rules(situation: Situation, rules: Mapping[str, Any]) -> Situation:
    """Return the situation with ``rules`` overriding all others, as a ruling would."""
    reform = {
        "id": "assumed-reform",
        "from": situation.period.begins,
        "kind": "reform",
        "cite": "as assumed",
        "set": rules,
    }
    amended = replace(situation, rulings=(*situation.rulings, Amendment.model_validate(reform)))
    return replace(amended, procedure=amended.procedure_on(situation.day))


@cache
def _current_procedure(country: str) -> Procedure:
    """Return a country's current procedure, if its votes can be held in another chamber."""
    period = load_period(find_polity(country))
    procedure = period.constitution.on(period.ends, known=date.max)
    if not (_formation_votes(procedure) or _censure_motions(procedure)):
        raise FormateurError(
            f"--as: no vote of parliament makes the government of {procedure.country}; "
            "name another country"
        )
    if any(
        _counts_groups(procedure, name)
        for name in (*_formation_votes(procedure), *_censure_motions(procedure))
    ):
        raise FormateurError(
            f"--as: {procedure.country} votes by communities of its own; name another country"
        )
    return procedure


def ballot_ids(vote: Step | Motion) -> list[str]:
    """Return the ids of the ballots of a step; a motion has none."""
    return [ballot.id for ballot in vote.ballots] if isinstance(vote, Step) else []


def _counts_groups(procedure: Procedure, name: str) -> bool:
    """Return whether a vote or its quorum counts a group or a party separately."""
    rules = [procedure.rule(name, ballot) for ballot in ballot_ids(procedure.elements[name])]
    for rule in rules or [procedure.rule(name)]:
        for condition in (rule.needs, rule.quorum):
            if condition and any(
                threshold.group or threshold.party
                for threshold in thresholds_of(condition, procedure.conditions)
            ):
                return True
    return False


def _formation_votes(procedure: Procedure) -> list[str]:
    """Return the steps at which parliament votes on the way to a government.

    First come the elections to other offices, such as a speaker's, that follow a general election.
    Then come the votes on the government itself, as they are held when its head's office is vacant.
    """
    after_election = steps_to_government(procedure)
    vacancy = procedure.start_steps(f"vacancy of {procedure.leading_office}")
    after_vacancy = procedure.path_to_government(next(iter(vacancy), None)) or after_election
    offices = [
        name
        for name in _voting_steps(procedure, after_election)
        if not _is_government_vote(procedure, name)
    ]
    return offices + [
        name
        for name in _voting_steps(procedure, after_vacancy)
        if _is_government_vote(procedure, name)
    ]


def _voting_steps(procedure: Procedure, names: tuple[str, ...]) -> Iterator[str]:
    """Yield the steps at which a chamber sits and votes, except elections of a deputy."""
    for name in dict.fromkeys(names):
        step = procedure.steps.get(name)
        if step and step.ballots and step.form == "sitting" and not is_deputy_step(name, procedure):
            yield name


def _is_government_vote(procedure: Procedure, step: str) -> bool:
    return procedure.is_on_government(procedure.steps[step].fills)


def _censure_motions(procedure: Procedure) -> list[str]:
    """Return the key of the first motion of no confidence as a list; empty if there is none."""
    return [name for name in procedure.elements if procedure.is_censure_motion(name)][:1]


def _with_foreign_votes(situation: Situation, other: Procedure) -> Situation:
    """Return ``situation`` with the votes of ``other`` in place of those that are pending.

    Offices that are filled stay filled. If no vote is pending, ``situation`` itself is returned.
    """
    procedure, state = situation.procedure, situation.state
    if not (situation.awaits_government and situation.track):
        return situation
    if not votes_to_government(situation, procedure):
        return situation
    votes = dict(_map_foreign_votes(situation, other))
    rules = _foreign_rules(votes, procedure, other)

    # The formation goes on at the first foreign vote. Its nominee is kept, unless a step that was
    # still to come would have chosen somebody afresh.
    nominee = situation.track.nominee
    for name in procedure.path_to_government(situation.stage):
        if name in procedure.steps and procedure.steps[name].chooses_person:
            nominee = None
    first_step = next(iter(votes), BORROWED)
    track = state.track_at(first_step)  # ballots that were held there stay held
    if track is None:
        track = Track(first_step, situation.track.since, nominee=nominee)
    sittings = tuple(sitting for sitting in situation.sittings if sitting.step in votes)
    return replace(
        _with_rules(situation, rules), state=replace(state, tracks=(track,)), sittings=sittings
    )


def _foreign_rules(
    votes: Mapping[str, dict[str, Any]], procedure: Procedure, other: Procedure
) -> dict[str, Any]:
    """Return the rules, by path, that put the ``votes`` of ``other`` into the local ``procedure``.

    Each vote leads to the next, and the last to a new step at which the head takes office. The
    government must then survive the motion of no confidence of ``other``, if there is one.
    """
    rules: dict[str, Any] = {
        f"steps.{BORROWED}": {
            "act": "takes office",
            "fills": procedure.leading_office,
            "then": "governs",
        }
    }
    for name, next_step in pairwise([*votes, BORROWED]):
        rules[f"steps.{name}"] = {**votes[name], "passed": next_step}
    offices = {vote["fills"] for vote in votes.values()} - {None, *procedure.offices}
    for name in sorted(offices):
        rules[f"offices.{name}"] = {"name": other.offices[name].name}
    survives = []
    for name in _censure_motions(other):
        motion = {
            "kind": "censure",
            "name": "motion of no confidence",
            "open": "always",
            "passed": "nothing",
        }
        rules[f"motions.{BORROWED}"] = {**_scaled_rules(other.elements[name], other), **motion}
        survives.append(BORROWED)
    rules["ends.governs"] = {"end": "government", "survives": survives}
    return rules


def _map_foreign_votes(
    situation: Situation, other: Procedure
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield a step id and the rules for each vote of ``other`` that would still have to be held.

    A vote takes the id of its local equivalent, so that boycotts of that step carry over. Votes on
    the government are paired in order, and other elections by the office that they fill.
    """
    procedure = situation.procedure
    local_votes = [
        name for name in _formation_votes(procedure) if _is_government_vote(procedure, name)
    ]
    is_new_chamber = situation.state.formation_start == situation.state.election_day
    for name in _formation_votes(other):
        step = other.steps[name]
        if _is_government_vote(other, name):
            local_name = local_votes.pop(0) if local_votes else f"{BORROWED}_{name}"
            fills = procedure.leading_office if step.fills else None
        elif step.fills not in situation.state.filled and (
            is_new_chamber or situation.is_vacant(step.fills or "")
        ):
            equivalents = (
                key
                for key, local_step in procedure.steps.items()
                if local_step.ballots and local_step.fills == step.fills
            )
            local_name, fills = next(equivalents, f"{BORROWED}_{name}"), step.fills
        else:
            continue
        yield local_name, {**_scaled_rules(step, other), "fills": fills}


def _scaled_rules(vote: Step | Motion, other: Procedure) -> dict[str, Any]:
    """Return a vote's rules as plain data, with numbers of members turned into shares."""
    members = other.members(other.chamber_of(vote))

    def scaled(value: Any) -> Any:
        if isinstance(value, dict):
            return {key: scaled(item) for key, item in value.items() if key != "cite"}
        if isinstance(value, list):
            return [*map(scaled, value)]
        is_a_number = isinstance(value, str) and re.fullmatch(r"(at \w+|\w+ than) \d+", value)
        return f"{value}/{members} of members" if is_a_number else value

    fields = vote.model_dump(
        mode="json", by_alias=True, exclude_unset=True, exclude_none=True, include=VOTE_FIELDS
    )
    return {"quorum": NO_QUORUM, **scaled(fields)}
