"""The coalition builder as plain data for its script: formulas, groups, styles and wording."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any
from urllib.parse import urlencode

from formateur.analysis.counts.choices import IN_FAVOR, Choice
from formateur.analysis.counts.formulas import And, AtLeast, Formula, Not, Or
from formateur.analysis.goals.members import MemberRange
from formateur.report.document.messages import phrase
from formateur.report.polity.coalition_builder import CHOICES, CoalitionBuilder, Setting
from formateur.voting.tally import Action
from formateur.web.figures.hemicycle import View, boundary_angles
from formateur.web.figures.seating import COUNTED, EXCLUDED, OPEN, Seating
from formateur.web.render import typeset

VERDICTS = ("passes", "open", "fails", "later", "unmet")
PHRASES = ("rebels", "dropped", "which", "unchanged")
NOTICES = ("older", "count", "subject", "party", "choice", "rebels", "same", "pledge", "seats")
SIDES: Mapping[str, Mapping[Choice, int]] = {  # where dots go; those of other choices are hollow
    "majority": {Choice.CABINET: COUNTED, Choice.SUPPORTS: OPEN},
    "quorum": {Choice.ATTENDS: COUNTED, Choice.UNDECLARED: OPEN},
    "against": {Choice.AGAINST: COUNTED, Choice.UNDECLARED: OPEN},
    "for": {
        **dict.fromkeys(IN_FAVOR, COUNTED),
        **dict.fromkeys((Choice.ABSTAINS, Choice.UNDECLARED), OPEN),
    },
}


def formula_data(formula: Formula) -> Any:
    """Return a formula of a `ChoiceModel` as JSON data; an undecided formula is None.

    Examples
    --------
    >>> from formateur.analysis.counts.formulas import OPEN, Term
    >>> formula_data(Or((AtLeast(1, (Term((2,), (("for", 1),)),)), Not(OPEN))))
    {'any': [{'atLeast': 1, 'terms': [[(2,), {'for': 1}]]}, {'not': None}]}
    """
    match formula:
        case bool():
            return formula
        case Not(operand):
            return {"not": formula_data(operand)}
        case And(operands) | Or(operands):
            return {"all" if isinstance(formula, And) else "any": [*map(formula_data, operands)]}
        case AtLeast(bound, terms):
            return {"atLeast": bound, "terms": [[units, dict(weights)] for units, weights in terms]}
    return None


def builder_data(builder: CoalitionBuilder, seating: Seating) -> dict[str, Any]:
    """Return all that ``builder.js`` needs. Groups are in the order of their seats."""
    model, view = builder.model, _view_once_changed(builder, seating.view)
    kind = "majority" if builder.mode == "majority" else view.kind
    by_id = {group.id: group for group in builder.groups}
    seated = [(by_id[str(entry.id)], entry.color) for entry in seating.entries]
    sides = {choice: SIDES[kind].get(choice, EXCLUDED) for choice in Choice}
    is_cabinet_open = builder.mode == "candidate"
    return {
        "subject": builder.subject,
        "day": builder.situation.day.isoformat(),
        "units": [_unit_data(unit) for unit in model.units],
        "groups": [
            {
                "id": group.id,
                "name": typeset(group.party.name),
                "units": group.units,
                "start": group.start,
                "style": f"--c:{color.light};--d:{color.dark}",
            }
            for group, color in seated
        ],
        "styles": view.styles,
        "offered": CHOICES[builder.mode],
        "choices": {
            choice: {
                "label": phrase("page-choice", choice=choice, mode=builder.mode),
                "helps": choice in (*IN_FAVOR, Choice.ATTENDS),
                "opposite": builder.opposite(choice),
                "settled": Choice.CABINET if is_cabinet_open and choice is Choice.FOR else choice,
                "heading": Choice.FOR if is_cabinet_open and choice in IN_FAVOR else choice,
                "side": side,
                "isCounted": side <= view.counts_pale,
            }
            for choice, side in sides.items()
        },
        "passes": formula_data(model.passes),
        "canPass": formula_data(model.can_pass),
        "passesLater": formula_data(model.passes_later),
        "inferred": [key for key in builder.pledges if builder.firmness(key) == "inferred"],
        "breaches": {key: formula_data(model.breaches[key]) for key in builder.pledges},
        **_line(builder, seating, view),
        "angles": boundary_angles(view.members),
        "text": _wording(builder, kind, view),
    }


def _unit_data(unit: MemberRange) -> dict[str, Any]:
    return {"party": unit.party, "seats": unit.seats, "isIndividual": unit.is_individual}


def _view_once_changed(builder: CoalitionBuilder, view: View) -> View:
    """Return what the picture counts after the first tap; a bare chamber then shows a coalition."""
    if builder.mode != "majority" and view.topic != "vote":
        return replace(view, topic="vote", counts_pale=False, own_caption="")
    if view.topic in ("chamber", "coalition"):
        return replace(view, topic="coalition", counts_pale=True, own_caption="")
    return view


def _line(builder: CoalitionBuilder, seating: Seating, view: View) -> dict[str, Any]:
    """Return the inequality that gives the shortfall, and the threshold if that is fixed."""
    requirement, threshold = builder.requirement, seating.count.threshold
    if requirement is None or threshold is None:
        return {"decisive": None, "line": None, "lineLabel": ""}
    weights = requirement.weights
    is_fixed = bool(requirement.counts) and (requirement.most is None or view.kind == "against")
    is_as_drawn = is_fixed and builder.mode != "talks"
    return {
        "decisive": formula_data(builder.model.inequality(requirement)),
        "gain": max(weights[Action.FOR] - weights[Action.NO_SUPPORT], 1),
        "lineLabel": phrase("page-line-against" if threshold.counts == "against" else "page-line"),
        "line": {"seats": threshold.seats, "label": threshold.label} if is_as_drawn else None,
    }


def _wording(builder: CoalitionBuilder, kind: str, view: View) -> dict[str, Any]:
    who, pledges = builder.candidate, len(builder.pledges)
    rule = kind if builder.requirement else "groups"  # then no single number is missing
    return {
        "caption": view.caption,
        "counted": phrase("page-counted", kind=kind, who=who) if who else view.caption,
        "rule": builder.rule,
        "verdicts": {key: phrase(f"page-verdict-{key}", kind=rule) for key in VERDICTS},
        "labels": {key: phrase(f"page-label-{key}", kind=rule) for key in VERDICTS},
        "breaks": _describe_breaks("page-breaks", pledges),
        "mayBreak": _describe_breaks("page-may-break", pledges),
        "notices": {key: phrase(f"page-link-{key}") for key in NOTICES},
        "assumption": phrase("page-caveat", basis="scenario"),
        **{key: phrase(f"page-{key}") for key in PHRASES},
    }


def _describe_breaks(key: str, most: int) -> list[tuple[str, str]]:
    """Return how a verdict goes on for each number of pledges: if it fails, and if it passes."""
    return [
        (phrase(key, is_passing=False, number=n), phrase(key, is_passing=True, number=n))
        for n in range(most + 1)
    ]


def preset_address(settings: Mapping[str, Setting]) -> str:
    """Return the fragment of an address that sets the builder, as its script writes it.

    Examples
    --------
    >>> preset_address({"utj": (Choice.FOR, 0), "independents": (Choice.FOR, 3)})
    '#set=utj:for,independents:for:3'
    """
    parts = (
        f"{key}:{choice}:{rebels}" if rebels else f"{key}:{choice}"
        for key, (choice, rebels) in settings.items()
    )
    return "#" + urlencode({"set": ",".join(parts)}, safe=":,")
