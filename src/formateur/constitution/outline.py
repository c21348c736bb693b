"""Expansion of a short outline of a constitution into a full constitution.

For countries without a full constitution, an outline states who nominates the head of government,
what majority the investiture requires, and what brings a government down.
"""

from collections.abc import Mapping
from copy import deepcopy
from datetime import date
from itertools import pairwise
from typing import Any, Literal, Self

from pydantic import field_validator, model_validator

from formateur.constitution.decisions import Decision, DecisionKind, DissolutionPower, Prohibition
from formateur.constitution.procedure import Chamber, Office
from formateur.constitution.steps import UNKNOWN_CONSEQUENCE, Deadline, End, Motion, Step, Targets
from formateur.formatting import title_in_sentence
from formateur.voting.rules import Bound, VoteThreshold
from formateur.voting.scalars import Bool, Day, FileId, FrozenModel, Id, Int, Source, Text

HEAD_OF_GOVERNMENT = "head_of_government"
SUCCESSION_STEP = {
    "plain": "a successor, by rules that are not on record here",
    "verb_on": "appoint NAME as the successor",
    "verb": "appoint a successor",
    "act": "a successor takes office",
    "by": "the competent authority",
    "whom": "anyone",
    "fills": HEAD_OF_GOVERNMENT,
    "then": "in_office",
}
EXPLORATION_STEP: dict[str, Any] = {
    "plain": "an exploratory mandate",
    "verb": "give an exploratory mandate",
    "verb_on": "ask NAME to sound out the parties",
    "act": "gives an exploratory mandate",
    "optional": True,
    "convention": True,
    "mandates": [{"whom": "anyone", "times": "without limit"}],
    "then": "nomination",
    "failed": "nomination",
}
# What an outline writes as a full constitution does.
FULL_SECTIONS = (
    "chambers",
    "offices",
    "starts",
    "steps",
    "milestones",
    "deadlines",
    "dissolution",
    "ends",
    "motions",
    "decisions",
    "no_dissolution",
    "read_in",
)
OwnElement = Literal["exploration", "nomination", "vote", "oath", "president", "no_confidence"]
NO_LIMIT_REASON = "the outline says nothing of a last attempt"


class Outline(FrozenModel):
    """How a government is made and removed, in a few keys; one that is missing is not on record."""

    format: Int = 2
    outline: FileId
    """The id of the polity."""
    since: Day | None = None
    """The day on which these rules came into force."""
    until: Day | None = None
    """Their last day, if others or none have followed."""
    complete_since: Day | None = None
    """The text was read for every deadline of a formation, and from this day on has no others."""
    named_by: Text | None = None
    """Who nominates the head of government."""
    explores: Bool = False
    """true if they may first ask somebody to sound out the parties: the step ``exploration``."""
    way: Literal["vote", "election", "appointment", "people"] | None = None
    """Parliament votes on a nominee, or elects; no vote is needed; or the people elect."""
    oath: Literal["before", "after"] | None = None
    """Whether the step ``oath`` comes before or after the vote; by default there is none."""
    needs: tuple[Text, ...] = ()
    """What each ballot needs, such as: more than 1/2 of members."""
    quorum: Text | None = None
    days: Int | None = None
    """Days for the vote, from the step before it or else the election; the sanction is unknown."""
    tries: Int | None = None
    """How many attempts there are."""
    counts_withdrawals: Bool = False
    """true: a nominee who gives up before the vote has used one of them."""
    then: Text | None = None
    """What follows the last attempt: dissolved, or again."""
    censure: Text | None = None
    """What brings a government down."""
    constructive: Bool = False
    """true if that needs the election of a successor."""
    president_by: Text | None = None
    """Who elects the head of state."""
    president_needs: tuple[Text, ...] = ()
    """What each of those ballots needs."""
    chambers: dict[Id, Chamber] = {}
    """Chambers beside ``lower``, as in a constitution: ``upper``, and joint sittings."""
    offices: dict[Id, Office] = {}
    """Offices beside ``head_of_government``, as in a constitution."""
    starts: dict[Text, Targets] = {}
    """The first steps, as in a constitution, where one of ``steps`` comes first."""
    steps: dict[Id, Step] = {}
    """Steps beside the outline's own or in their place, as in a constitution."""
    milestones: dict[Id, Text] = {}
    """Occurrences that start or stop a deadline, as in a constitution."""
    deadlines: dict[Id, Deadline] = {}
    """Time limits that span several steps, as in a constitution."""
    motions: dict[Id, Motion] = {}
    """Motions beside ``no_confidence``, as in a constitution."""
    decisions: dict[DecisionKind, Decision] = {}
    """The votes between elections, as in a constitution."""
    ends: dict[Id, End] = {}
    """Ends beside ``in_office``, ``fallen`` and ``dissolved``, or in their place."""
    dissolution: dict[Id, DissolutionPower] = {}
    """The powers to dissolve parliament, as in a constitution."""
    no_dissolution: Prohibition | None = None
    """Given if parliament cannot be dissolved before its term ends."""
    cite: Text | None = None
    """The articles."""
    cites: dict[OwnElement, Text] = {}
    """The article of each step or motion that the keys above make, such as ``vote``."""
    says: Text | None = None
    """What the outline leaves out."""
    unchecked: Bool = False
    """true if the rules for making and removing a government were not all read in the text."""
    sources: tuple[Source, ...] = ()
    """The texts that were read. Without any, the outline is unchecked."""
    read_in: dict[FileId, tuple[Text, ...]] = {}
    """As in a constitution; the sources are text-1, text-2 and so on, in their order."""
    former: tuple[Outline, ...] = ()
    """Earlier rules, each a whole outline with ``since`` and ``until``, oldest first."""

    @field_validator("quorum")
    @classmethod
    def _check_quorum(cls, text: str | None) -> str | None:
        if text:
            Bound.parse(text)
        return text

    @field_validator("needs", "president_needs", "censure")
    @classmethod
    def _check_thresholds(cls, value: Any) -> Any:
        """Refuse a threshold here, where its place in the file is still known."""
        texts = [value] if isinstance(value, str) else value or ()
        for text in texts:
            condition = _parse_condition(text)
            if not isinstance(condition, dict):
                continue
            ((count, bound),) = condition.items()
            if count not in VoteThreshold.model_fields:
                raise ValueError(f"{count!r} cannot be counted; write 'against', or leave it out")
            Bound.parse(bound)
        return value

    @model_validator(mode="after")
    def _check_steps(self) -> Self:
        if self.explores and not self.named_by:
            raise ValueError("nobody could give an exploratory mandate; add 'named_by'")
        if self.oath and self.way not in ("vote", "election"):
            raise ValueError("'oath' comes before or after a vote; remove it, or correct 'way'")
        if self.oath == "before" and not self.named_by:
            raise ValueError("only a nominee is sworn in before the vote; add 'named_by'")
        return self

    @model_validator(mode="after")
    def _check_dates(self) -> Self:
        if self.since and self.until and self.until < self.since:
            raise ValueError(f"'until' is before {self.since}; correct a date")
        if any(outline.former for outline in self.former):
            raise ValueError("a former outline has 'former'; list them all under the present one")
        for older, newer in pairwise(self.versions):
            if not (older.until and newer.since and older.until < newer.since):
                raise ValueError("two outlines overlap; put each 'until' before the next 'since'")
        return self

    @property
    def versions(self) -> tuple[Outline, ...]:
        """The former outlines and this one, oldest first."""
        return (*self.former, self)

    def is_in_force(self, day: date) -> bool:
        """Return whether a day lies between ``since`` and ``until``."""
        return (self.since or date.min) <= day <= (self.until or date.max)

    @property
    def is_checked(self) -> bool:
        """True if the rules for making and removing a government were read in a named text."""
        return bool(self.sources) and not self.unchecked


def expand_outline(
    outline: Outline, *, country: str, chambers: Mapping[Any, str], office: str
) -> dict[str, Any]:
    """Expand an outline into a constitution's plain data, whose chambers have no members yet.

    Parameters
    ----------
    outline
        The rules.
    country
        The polity's name.
    chambers
        The names of the ``lower`` and the ``upper`` chamber, as far as they are known. The upper
        one is kept only where the people elect the head of government, who needs both for a law,
        or where the outline has it.
    office
        The title of the head of government.

    Returns
    -------
    dict
        Data in the shape of a constitution file, for ``Procedure.model_validate``.
    """
    office_label = office if office == "Taoiseach" else title_in_sentence(office)
    cite_prefix = "articles " if (outline.cite or "")[:1].isdigit() else ""
    cite = f" ({cite_prefix}{outline.cite})" if outline.cite else ""
    first_step = _first_step(outline)
    raw: dict[str, Any] = {
        "constitution": outline.outline,
        "title": f"The rules of {country} in outline{cite}",
        "grade": "B" if outline.is_checked else "C",
        "country": country,
        "chambers": {
            key: {"name": name, "members": 0}
            for key, name in {"lower": "Parliament", **chambers}.items()
            if key == "lower" or outline.way == "people"
        },
        "offices": {
            HEAD_OF_GOVERNMENT: {
                "name": office,
                "plain": office_label,
                "until_filled": "outgoing holder",
            }
        },
        "starts": {"election": first_step, f"vacancy of {HEAD_OF_GOVERNMENT}": first_step},
        "without_limit": NO_LIMIT_REASON,
        "steps": {**_formation_steps(outline, office_label), **_presidential_steps(outline)},
        "motions": _censure_motions(outline),
        "ends": {
            "in_office": {"end": "government", "survives": [*_censure_motions(outline)]},
            "fallen": {"end": "vacancy", "next": first_step},
            "dissolved": {"end": "dissolution", "next_chamber": first_step},
            "filled": {"end": "office filled"},
        },
    }
    if outline.way in ("people", None):  # a deputy often succeeds, but the outline is silent
        raw["starts"][f"vacancy of {HEAD_OF_GOVERNMENT}"] = "succession"
        raw["steps"]["succession"] = dict(SUCCESSION_STEP)
    if outline.explores:
        raw["steps"]["exploration"] = EXPLORATION_STEP | {"by": outline.named_by}
    if outline.oath:
        _add_oath(raw["steps"], outline, office_label)
    if "president" in raw["steps"]:
        raw["offices"]["president"] = {"name": "President", "plain": "president"}
    _add_citations(raw, outline)
    sections = outline.model_dump(
        mode="json", by_alias=True, exclude_unset=True, include={*FULL_SECTIONS, "complete_since"}
    )
    for name, section in sections.items():
        raw[name] = raw[name] | section if name in raw else section
    return raw


def _add_citations(raw: dict[str, Any], outline: Outline) -> None:
    """Add the texts that were read to ``raw``, and the article of each step and motion."""
    raw["sources"] = {
        f"text-{number}": source.model_dump(mode="json", exclude_none=True)
        for number, source in enumerate(outline.sources, 1)
    }
    for name, element in (raw["steps"] | raw["motions"]).items():
        if name in outline.cites:
            element["cite"] = outline.cites[name]
        if not outline.is_checked:
            element["unchecked"] = True


def complete_outline(outline: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of an expanded outline with the defaults needed to pass file validation.

    Every step and motion gets a citation, and ties and failed presidential elections are repeated.
    """
    completed = deepcopy(dict(outline))
    for element in (
        *completed["steps"].values(),
        *completed["motions"].values(),
        completed["ends"]["dissolved"],
    ):
        if not element.get("cite"):
            element["cite"] = "article not known"
        if "tries" in element and not element["tries"]["then"]:
            del element["tries"]
        for ballot in element.get("ballots", ()):
            if ballot["needs"] == "most votes":
                ballot["tie"] = "again"
    if "president" in completed["steps"]:
        completed["starts"]["vacancy of president"] = completed["steps"]["president"]["failed"] = (
            "president"
        )
    else:
        del completed["ends"]["filled"]
    return completed


def _first_step(outline: Outline) -> str:
    """Return the id of the first step after an election."""
    if outline.way in ("people", None):
        return "the_people" if outline.way else "succession"
    return "nomination" if outline.named_by or outline.way == "appointment" else "vote"


def _formation_steps(outline: Outline, office_label: str) -> dict[str, Any]:
    nominator = outline.named_by
    if outline.way is None:
        return {}
    if outline.way == "people":
        act = {
            "act": "the people vote",
            "by": "the voters",
            "whom": "anyone",
            "fills": HEAD_OF_GOVERNMENT,
            "then": "in_office",
        }
        return {"the_people": {"verb": f"elect a {office_label}", **act}}
    if outline.way == "appointment":
        wording = {"verb": "appoint a government", "verb_on": f"appoint NAME {office_label}"}
        act = {
            "act": "appoints the government",
            "by": nominator or "the head of state",
            "whom": "anyone",
            "fills": HEAD_OF_GOVERNMENT,
        }
        return {"nomination": {**wording, **act, "then": "in_office"}}
    if not nominator:
        return {"vote": _investiture_step(outline)}
    nomination = {
        "verb": f"nominate a {office_label}",
        "act": f"names a {office_label}",
        "by": nominator,
        "whom": "anyone",
        "then": "vote",
    }
    return {"nomination": nomination, "vote": _investiture_step(outline)}


def _add_oath(steps: dict[str, Any], outline: Outline, office_label: str) -> None:
    """Insert the oath into ``steps``, before or after the vote."""
    vote = steps["vote"]
    steps["oath"] = oath = {
        "plain": "the swearing-in",
        "verb": "swear in the government",
        "verb_on": f"swear in NAME as {office_label}",
        "act": "swears in the government",
        "by": outline.named_by or "the head of state",
        "then": "in_office",
    }
    if outline.oath == "after":
        vote["passed"] = "oath"
        return
    steps["nomination"]["then"] = "oath"
    oath |= {"then": "vote", "fills": vote.pop("fills")}
    vote["votes_on"] = "government"
    if outline.days:
        vote["deadline"]["from"] = "oath"


def _investiture_step(outline: Outline) -> dict[str, Any]:
    failure_target = "dissolved" if outline.then == "dissolved" else _first_step(outline)
    step: dict[str, Any] = {}
    if outline.way != "election":
        step = {"verb": "confirm a government", "verb_on": "confirm the government of NAME"}
    step |= {
        "fills": HEAD_OF_GOVERNMENT,
        "votes_on": "nominee" if outline.named_by else "candidates",
        "ballots": _parse_ballots(outline.needs or ("more than 1/2 of cast",)),
        "passed": "in_office",
        "failed": _first_step(outline) if outline.tries else failure_target,
    }
    if outline.quorum:
        step["quorum"] = {"present": outline.quorum}
    if outline.days:
        deadline_start = "nomination" if outline.named_by else "election"
        step["deadline"] = {
            "lasts": f"{outline.days} days",
            "from": deadline_start,
            "late": UNKNOWN_CONSEQUENCE,
            "restarts": bool(outline.named_by),
        }
    if outline.tries:
        step["tries"] = {
            "counts_withdrawals": outline.counts_withdrawals,
            "at_most": outline.tries,
            "then": failure_target if failure_target == "dissolved" else None,
        }
    return step


def _presidential_steps(outline: Outline) -> dict[str, Any]:
    """Return the step for electing the president, if parliament elects one."""
    if (
        outline.president_by != "parliament"
        or not outline.president_needs
        or outline.way == "people"
    ):
        return {}
    return {
        "president": {
            "fills": "president",
            "votes_on": "candidates",
            "passed": "filled",
            "ballots": _parse_ballots(outline.president_needs),
        }
    }


def _parse_ballots(needs: tuple[str, ...]) -> list[dict[str, Any]]:
    return [
        {"id": f"ballot_{number}", "needs": _parse_condition(rule_text)}
        for number, rule_text in enumerate(needs, 1)
    ]


def _censure_motions(outline: Outline) -> dict[str, Any]:
    """Return the motion of no confidence; none for a popularly elected head of government."""
    if not outline.censure or outline.way == "people":
        return {}
    target = "in_office" if outline.constructive else "fallen"
    return {
        "no_confidence": {
            "kind": "censure",
            "name": "motion of no confidence",
            "open": "while a government is in office",
            "constructive": outline.constructive,
            "needs": _parse_condition(outline.censure),
            "passed": target,
            "cite": outline.decisions["censure"].cite if "censure" in outline.decisions else None,
        }
    }


def _parse_condition(rule_text: str) -> Any:
    """Parse a ballot's rule into a condition; the count is ``in_favour`` unless one is named.

    Examples
    --------
    >>> _parse_condition("more than 1/2 of members")
    {'in_favour': 'more than 1/2 of members'}
    >>> _parse_condition("against: at most 1/2 of members"), _parse_condition("most votes")
    ({'against': 'at most 1/2 of members'}, 'most votes')
    """
    count, _, bound = rule_text.strip().rpartition(": ")
    return bound if bound == "most votes" else {count or "in_favour": bound}
