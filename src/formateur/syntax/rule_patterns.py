"""Sentence patterns for hypothetical rule changes, which are valid only in scenarios.

They yield ``{"assume": {...}}`` in place of an event. A rule that has really changed is recorded as
an amendment in the constitution's file.
"""

from collections.abc import Iterator
from datetime import date
from typing import Any

from formateur.constitution.procedure import Procedure
from formateur.constitution.step_text import step_label
from formateur.constitution.steps import Ballot
from formateur.errors import ModelError
from formateur.formatting import format_date, join_list
from formateur.record.descriptions import describe_office, fill_template
from formateur.record.situation import Situation
from formateur.spelling import name_words
from formateur.syntax.grammar import (
    Data,
    Interpretations,
    Match,
    TokenizedSentence,
    sentence_pattern,
    slot,
)
from formateur.syntax.step_slots import (
    earliest_steps,
    next_voting_steps,
    no_confidence_motions,
    voting_steps,
    voting_steps_for_office,
)
from formateur.voting.rules import Bound

# An extra key that applies a rule change to all matching votes, not only to the next.
EVERYWHERE = "everywhere"
RUN_OFF, ASSUMED_DEADLINE = "assumed_run_off", "assumed_deadline"
MAX_DEADLINE_DAYS = 2000  # longer than any parliament's term
SHARE = (
    "[at least | more than {sign=more than}] "
    "([{above:number}] "
    "(half {below=2} | third {below=3} | (quarter | fourth) {below=4} | fifth {below=5}) "
    "[majority] "
    "| {above:number} ({below:number} | (% | per cent) {below=100}) "
    "| [absolute | simple {base=cast}] majority {sign=more than} {below=2}) "
    "[of [all] "
    "(<members> {base=members} "
    "| (<members> | those) (present {base=present} | voting {base=voting}) "
    "| votes [cast] {base=cast})]"
)


@slot("share")
def match_threshold(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a threshold such as "165", "a majority" or "two thirds of those present".

    The value is its wording in constitution files, such as ``at least 2/3 of present``.
    """
    for end, slots in sentence.match(SHARE, position):
        fraction = f"{slots.get('above', 1)}/{slots['below']}"
        yield end, f"{slots.get('sign', 'at least')} {fraction} of {slots.get('base', 'members')}"
    for end, slots in sentence.match("{n:number} [votes | <members>]", position):
        yield end, f"at least {slots['n']}"


def _affected_votes(sentence: TokenizedSentence, slots: Data) -> list[str]:
    """Return the votes that a rule change affects: as named, else the next, else no confidence."""
    procedure = sentence.situation.procedure
    everywhere = EVERYWHERE in sentence.extra_keys
    if "step" in slots:
        steps = [slots["step"]]
    elif "office" in slots:
        steps = voting_steps_for_office(slots["office"], procedure)
        if not everywhere:
            steps = earliest_steps(steps, sentence)
    elif everywhere:
        steps = [
            name for name in voting_steps(procedure) if procedure.steps[name].form == "sitting"
        ]
    else:
        steps = next_voting_steps(sentence) or no_confidence_motions(procedure)
    if "office" in slots:  # a vote that can only reject a government elects nobody
        steps = [name for name in steps if procedure.steps[name].votes_on != "rejection"]
    if not steps or any(
        name in procedure.steps and not procedure.steps[name].ballots for name in steps
    ):
        raise ModelError(f"the rules on record for {procedure.country} have no such vote")
    members = sentence.situation.composition(steps[0]).whole.members
    if "share" in slots and _parse_bound(slots["share"]).quota(members) > members:
        raise ModelError(f"the chamber has {members} members")
    return steps


def _vote_alternatives(sentence: TokenizedSentence, slots: Data) -> list[list[str]]:
    """Return, for each possible reading of a rule change, the list of votes that it changes."""
    steps = _affected_votes(sentence, slots)
    return [steps] if EVERYWHERE in sentence.extra_keys else [[name] for name in steps]


def _ballots_of(procedure: Procedure, name: str) -> tuple[Ballot, ...]:
    """Return the ballots of a step; a motion has none."""
    return procedure.steps[name].ballots if name in procedure.steps else ()


def _parse_bound(text: str) -> Bound:
    """Parse a threshold such as ``at least 2/3 of members``; raise ``ModelError`` if invalid."""
    try:
        return Bound.parse(text)
    except ValueError as error:
        raise ModelError(str(error)) from None


@sentence_pattern(
    "The quorum is half of the members.",
    "quorum [(for | of) {step:step}] be {share:share}",
    "[there be] no quorum [be needed] [for {step:step}]",
    note="At the next vote, or 'for the election of a president'; or 'no quorum is needed'.",
)
def _interpret_quorum_change(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the assumption that a vote has a different quorum, or none."""
    procedure = sentence.situation.procedure
    share = slots.get("share", "at least 1")
    for steps in _vote_alternatives(sentence, slots):
        paths = [*steps]
        for name in steps:
            paths += [
                f"{name}.ballots.{ballot.id}"
                for ballot in _ballots_of(procedure, name)
                if ballot.quorum
            ]
        rules = {f"{path}.quorum": {"present": share} for path in paths}
        vote_name = (
            "every vote of a formation" if len(steps) > 1 else step_label(procedure, steps[0])
        )
        if "share" in slots:
            description = f"the quorum for {vote_name} is {_parse_bound(share).describe()}"
        else:
            description = f"no quorum is needed for {vote_name}"
        yield {"assume": {"rules": rules, "description": description}}


@sentence_pattern(
    "A chancellor is elected by a simple majority.",
    "{step:step} (need | take | require) {share:share}",
    "{office:office} be elected (by | with) {share:share}",
    note="Or 'the vote of no confidence needs two thirds of those present': at every ballot.",
)
def _interpret_quota_change(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the assumption that a vote needs a different number of votes in favour."""
    procedure = sentence.situation.procedure
    for steps in _vote_alternatives(sentence, slots):
        ballots = [
            f"{name}.ballots.{ballot.id}"
            for name in steps
            for ballot in _ballots_of(procedure, name)
        ]
        rules = {f"{path}.needs": {"in_favour": slots["share"]} for path in ballots or steps}
        implied = dict(_quorums_without_rulings(steps, sentence.situation))
        quorum_note = (
            "; the quorum that was read out of the old rule goes with it" if implied else ""
        )
        quota = _parse_bound(slots["share"]).describe()
        description = f"{step_label(procedure, steps[0])} needs {quota}{quorum_note}"
        yield {"assume": {"rules": rules, "implied": implied, "description": description}}


def _quorums_without_rulings(steps: list[str], situation: Situation) -> Iterator[tuple[str, Any]]:
    """Yield (path, quorum) as it would be without the rulings that set it, as one did in Iraq."""
    changeable = [
        amendment for amendment in situation.rules_on(situation.day) if amendment.is_revocable
    ]
    for name in steps:
        path = f"{name}.quorum"
        if rulings := {amendment.id for amendment in changeable if path in amendment.set}:
            element = situation.procedure_on(situation.day, rulings).elements[name]
            yield path, element.model_dump(mode="json", exclude_none=True).get("quorum")


@sentence_pattern(
    "A chancellor is elected in a run-off.",
    "({office:office} be elected (in | by) | {step:step} end in) (run off | runoff)",
    note="If the first ballot elects nobody, the first two meet again, and most votes win.",
)
def _interpret_run_off(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the assumption that a failed first ballot is followed by a run-off of the top two."""
    procedure = sentence.situation.procedure
    run_off = {"id": RUN_OFF, "candidates": "top 2", "needs": "most votes", "tie": "again"}
    for steps in _vote_alternatives(sentence, slots):
        rules = {}
        for name in steps:
            ballots = _ballots_of(procedure, name)
            if not ballots or procedure.steps[name].votes_on == "rejection":
                raise ModelError("a motion has no candidates, and so no run-off")
            first = ballots[0].model_dump(mode="json", exclude_unset=True)
            rules[f"{name}.ballots"] = [{**first, "times": 1}, run_off]
        yield {
            "assume": {
                "rules": rules,
                "description": f"{step_label(procedure, steps[0])} ends in a run-off",
            }
        }


@sentence_pattern(
    "The vote of no confidence is constructive.",
    "{step:step} be constructive",
    note="A government falls only if more than half of the members elect a successor.",
)
def _interpret_constructive_rule(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the assumption that a motion of no confidence must elect a successor."""
    procedure, name = sentence.situation.procedure, slots["step"]
    if not procedure.is_censure_motion(name):
        raise ModelError("only a motion of no confidence can be constructive")
    terms = {
        "constructive": True,
        "needs": {"in_favour": "more than 1/2 of members"},
        "passed": min(procedure.government_ends),
    }
    rules = {f"{name}.{key}": value for key, value in terms.items()}
    motion = step_label(procedure, name).replace("constructive ", "")
    yield {"assume": {"rules": rules, "description": f"{motion} is constructive"}}


@sentence_pattern(
    "Parliament is dissolved after 90 days without a government.",
    "{:parliament} be dissolved after {days:number} days [without government]",
    "government must be formed within {days:number} days",
    note="Counted from the election.",
)
def _interpret_formation_deadline(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the assumption that parliament is dissolved if no government forms within some days."""
    days = slots["days"]
    if not 0 < days <= MAX_DEADLINE_DAYS:
        raise ModelError(f"give between 1 and {MAX_DEADLINE_DAYS} days")
    deadline = {
        "name": "forming a government",
        "lasts": f"{days} days",
        "from": "election",
        "cite": "as assumed",
        "until": min(sentence.situation.procedure.government_ends),
        "late": "out_of_time",
    }
    rules = {"ends.out_of_time": {"end": "dissolution"}, f"deadlines.{ASSUMED_DEADLINE}": deadline}
    description = f"parliament is dissolved after {days} days without a government"
    yield {"assume": {"rules": rules, "description": description}}


def assumed_deadline(situation: Situation) -> date | None:
    """Return the last day for forming a government under a deadline that a scenario has assumed.

    None if there is no such deadline, or if the first government after the election is not awaited.
    """
    deadline = situation.procedure.deadlines.get(ASSUMED_DEADLINE)
    began = situation.state.formation_start
    is_waiting = began == situation.state.election_day and situation.awaits_government
    return deadline.lasts.after(began) if deadline and began and is_waiting else None


@sentence_pattern(
    "The largest list names the chancellor.",
    (
        "[only] (largest | biggest | winning) [electoral] (list | party) {of=parties} "
        "(name | nominate | choose | pick) {office:office}"
    ),
    "(largest | biggest) bloc {of=blocs} (name | nominate | choose | pick) {office:office}",
    "largest bloc (be | mean) (largest | winning) [electoral] (list | party) {of=parties}",
    note="Where the law gives that right to the largest bloc; or the other way round.",
)
def _interpret_size_rule(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the assumption that blocs do, or do not, count when the largest names the head."""
    procedure = sentence.situation.procedure
    if slots.get("office", procedure.leading_office) != procedure.leading_office:
        return
    mandates = [mandate for step in procedure.steps.values() for mandate in step.mandates]
    if not any("largest" in str(mandate.whom) for mandate in mandates):
        raise ModelError(
            "these rules give the largest party no such right; say who gets the mandate"
        )
    counts_blocs = slots["of"] == "blocs"
    office = describe_office(procedure.leading_office or "", sentence.situation)
    description = f"the largest {'bloc' if counts_blocs else 'list'} names the {office}"
    sizes = {"of": ["parties", "blocs"] if counts_blocs else ["parties"], "cite": "as assumed"}
    yield {"assume": {"rules": {"sizes": sizes}, "description": description}}


@sentence_pattern(
    "The ruling 16/federal/2022 falls.",
    (
        "[{:court}] (ruling | practice | custom) [[of] {of:text}] "
        "(fall | be set aside | be overturned)"
    ),
    note="Or 'the ruling of 3 February', a 'practice', or 'the custom of a Kurd as president'.",
)
def _interpret_rule_removal(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the assumption that a court ruling, practice or custom no longer applies."""
    descriptions = describe_revocable_rules(sentence.situation)
    kinds = {"ruling", "practice", "custom"} & {*sentence.words}
    words = {*name_words(slots.get("of", "")), *kinds}
    matching = [
        rule_id
        for rule_id, description in descriptions.items()
        if words <= {*name_words(description)}
    ]
    if not matching:
        in_force = join_list(descriptions.values() or ["no ruling or custom"])
        raise ModelError(f"none such is in force; the record has {in_force}")
    yield from (
        {"assume": {"without": rule_id, "description": f"{descriptions[rule_id]} falls"}}
        for rule_id in matching
    )


def describe_revocable_rules(situation: Situation) -> dict[str, str]:
    """Return the name of each ruling, practice and custom in force, by its id."""
    descriptions = {
        amendment.id: f"the {amendment.kind} of {format_date(amendment.from_)} ({amendment.cite})"
        for amendment in situation.rules_on(situation.day)
        if amendment.is_revocable
    }
    descriptions |= {
        custom.id: f"the {fill_template(custom.obstacle_template, custom, situation)}"
        for custom in situation.customs
    }
    return descriptions
