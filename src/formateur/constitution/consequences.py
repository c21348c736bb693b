"""What a vote is about, and what its failure leads to."""

from collections.abc import Iterable
from enum import IntEnum
from typing import Literal

from formateur.constitution.procedure import Procedure
from formateur.constitution.step_text import verb_phrase
from formateur.constitution.steps import (
    GOVERNMENT_VOTES,
    NO_CONSEQUENCE,
    UNKNOWN_CONSEQUENCE,
    ActAfterDeadline,
    Consequence,
    End,
    Motion,
)

# A person for an office, confidence in a government, its removal, or anything else.
VotePurpose = Literal["office", "confidence", "censure", "motion"]


def purpose_of(procedure: Procedure, step: str) -> VotePurpose:
    """Return what the vote at a step or on a motion is about."""
    element = procedure.elements.get(step)
    if isinstance(element, Motion):
        if procedure.is_censure_motion(step):
            return "censure"
        return "confidence" if element.kind == "confidence" else "motion"
    if element and element.votes_on == "rejection":
        return "censure"
    return "confidence" if element is None or element.votes_on in GOVERNMENT_VOTES else "office"


def is_formality(procedure: Procedure, step: str) -> bool:
    """True if a vote fills an office other than those of the heads of state and government."""
    fills = getattr(procedure.elements.get(step), "fills", None)
    return fills not in (None, procedure.leading_office, procedure.head_of_state_office)


def is_appointment(procedure: Procedure, step: str) -> bool:
    """True for an act by which somebody is appointed or sworn in."""
    verb = verb_phrase(procedure, step, "NAME")
    return bool(procedure.steps[step].act) and verb.startswith(("appoint", "swear"))


def vote_after_oath(procedure: Procedure) -> str | None:
    """Return the vote of confidence that a government must win once appointed, as in Italy."""
    is_appointed = False
    for name in procedure.path_to_government(procedure.first_step_after_fall)[:-1]:
        step = procedure.steps[name]
        if is_appointment(procedure, name):
            is_appointed = True
        elif is_appointed and step.ballots and purpose_of(procedure, name) == "confidence":
            return name
    return None


def dissolution_at(procedure: Procedure, target: object) -> End | None:
    """Return the dissolution that a failed vote or a missed deadline leads to, if it does."""
    if isinstance(target, ActAfterDeadline) and target.must:
        target = target.go
    end = procedure.ends.get(str(target))
    return end if end and end.end == "dissolution" else None


def first_dissolution(procedure: Procedure, targets: Iterable[object]) -> End | None:
    """Return the first dissolution among some ``targets``; see `dissolution_at`."""
    return next(filter(None, (dissolution_at(procedure, target) for target in targets)), None)


def last_chance_after(procedure: Procedure, step: str) -> str | None:
    """Return the vote that is held if a step fails and parliament then votes not to dissolve.

    Saxony-Anhalt's third ballot for premier is one (art. 65(2) of its constitution).
    """
    on_dissolution = targets_of(procedure, targets_of(procedure, step).get("failed", ""))
    dissolves = dissolution_at(procedure, on_dissolution.get("passed", ""))
    after = procedure.steps.get(on_dissolution.get("failed", ""))
    return on_dissolution["failed"] if dissolves and after and after.ballots else None


def targets_of(procedure: Procedure, name: str) -> dict[str, str]:
    """Return where each outcome of a step leads, by trigger."""
    step = procedure.steps.get(name)
    return {edge.trigger: edge.target for edge in step.transitions()} if step else {}


class Sanction(IntEnum):
    """What missing a deadline brings, the gravest last."""

    NONE = 0  # the text was read, and has none
    POWER_ENDS = 1  # it is too late to dissolve parliament
    UNKNOWN = 2
    ACT = 3  # somebody must or may do something other than dissolve
    NEXT_STEP = 4
    MAY_DISSOLVE = 5
    DISSOLUTION = 6


def sanction_of(procedure: Procedure, deadline: str, late: Consequence) -> Sanction:
    """Classify the ``late`` of the ``deadline`` with this id; "nothing" is unknown if unchecked.

    Examples
    --------
    >>> import formateur as fm
    >>> spain = fm.load_constitution("spain-1978").base
    >>> sanction_of(spain, "two_months", "dissolved").name
    'DISSOLUTION'
    """
    if dissolution_at(procedure, late):
        return Sanction.DISSOLUTION
    if isinstance(late, ActAfterDeadline):
        return Sanction.MAY_DISSOLVE if dissolution_at(procedure, late.go) else Sanction.ACT
    if late == UNKNOWN_CONSEQUENCE:
        return Sanction.UNKNOWN
    if procedure.limits_power(deadline):
        return Sanction.POWER_ENDS
    if late == NO_CONSEQUENCE:
        return Sanction.UNKNOWN if procedure.is_deadline_unchecked(deadline) else Sanction.NONE
    step = procedure.steps.get(late)
    if step and step.choices:
        if any(dissolution_at(procedure, target) for target in step.choices.values()):
            return Sanction.MAY_DISSOLVE
    elif step and dissolution_at(procedure, step.then):
        return Sanction.DISSOLUTION
    return Sanction.NEXT_STEP
