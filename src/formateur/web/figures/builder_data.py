"""A page's chart and its builders as plain data for the scripts: formulas, groups and wording."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, get_args
from urllib.parse import urlencode

from formateur.analysis.counts.choices import IN_FAVOR, Choice, Split
from formateur.analysis.counts.formulas import And, AtLeast, Formula, Not, Or
from formateur.analysis.divisions import Division, StartBasis
from formateur.report.document.messages import phrase
from formateur.report.polity.ballot_builder import BALLOT_CHOICES, BallotBuilder, VoteBuilder
from formateur.report.polity.chart_notes import ChartNotes, notes_on_ballot, notes_on_count
from formateur.report.polity.coalition_builder import CHOICES, Builder, CoalitionBuilder, Group
from formateur.voting.rules import MostVotes
from formateur.voting.tally import Action
from formateur.web.figures.colors import NEUTRAL, ThemeColor, assign_colors
from formateur.web.figures.hemicycle import View, describe_gap, layout
from formateur.web.figures.seating import COUNTED, EXCLUDED, OPEN, Seating
from formateur.web.render import typeset

Data = dict[str, Any]

VERDICTS = ("passes", "open", "fails", "later", "unmet")
PHRASES = ("dropped", "which", "unchanged", "split")
NOTICES = (
    *("older", "count", "subject", "vote", "ballot", "party"),
    *("choice", "split", "same", "pledge", "seats"),
)
BALLOT_PHRASES: Mapping[str, tuple[str, tuple[str, ...]]] = {  # by message: its selector and cases
    "choice": ("choice", (*BALLOT_CHOICES, Choice.ATTENDS)),
    "basis": ("basis", (*get_args(StartBasis), "assumed", "chair")),
    "if": ("basis", ("assumed", "opposition", "presumed", "stated")),
    "figure": ("kind", ("for", "against", "groups", "attendance", "quorum")),
    "line": ("kind", ("for", "against", "quorum")),
    "tab": ("kind", ("for", "against", "groups", "quorum")),
    "margin": ("state", ("short", "over", "reached")),
    "verdict": (
        "verdict",
        ("passes", "casting", "open", "fails", "tie", "no_quorum", "within_reach", "quorate"),
    ),
}
SIDES: Mapping[str, Mapping[Choice, int]] = {  # where dots go; those of other choices are hollow
    "majority": {Choice.CABINET: COUNTED, Choice.SUPPORTS: OPEN},
    "against": {Choice.AGAINST: COUNTED, Choice.UNDECLARED: OPEN},
    "for": {
        **dict.fromkeys(IN_FAVOR, COUNTED),
        **dict.fromkeys((Choice.ABSTAINS, Choice.UNDECLARED), OPEN),
    },
}


def formula_data(formula: Formula | None, size: int) -> Any:
    """Return a formula on ``size`` units as JSON data; an undecided formula is None.

    A term on all units has None for them.

    Examples
    --------
    >>> from formateur.analysis.counts.formulas import OPEN, Term
    >>> formula_data(Or((AtLeast(1, (Term((2,), (("for", 1),)),)), Not(OPEN))), 3)
    {'any': [{'atLeast': 1, 'terms': [[(2,), {'for': 1}]]}, {'not': None}]}
    """
    match formula:
        case bool():
            return formula
        case Not(operand):
            return {"not": formula_data(operand, size)}
        case And(operands) | Or(operands):
            key = "all" if isinstance(formula, And) else "any"
            return {key: [formula_data(operand, size) for operand in operands]}
        case AtLeast(bound, terms):
            listed = [[None if len(units) == size else units, dict(by)] for units, by in terms]
            return {"atLeast": bound, "terms": listed}
    return None


def builder_data(
    seating: Seating, votes: Sequence[VoteBuilder], awaited: VoteBuilder | None = None
) -> Data:
    """Return all that ``builder.js`` needs.

    Parameters
    ----------
    seating
        The brief's chart, with the builder that starts from it, if there is one.
    votes
        The menu.
    awaited
        The vote that the brief's chart is about, unless that has a builder of its own.
    """
    coalition = seating.builder
    builders: list[Builder] = [ballot for vote in votes for ballot in vote.ballots]
    builders += [coalition] if coalition else []
    sizes = {seating.view.members}
    sizes.update(item.division.composition.whole.members for vote in votes for item in vote.ballots)
    shared: list[Data] = []
    return {
        "day": seating.situation.day.isoformat(),
        "layouts": {members: _layout_data(members) for members in sorted(sizes) if members},
        "chart": _chart_data(seating),
        "coalition": _coalition_data(coalition, seating) if coalition else None,
        "votes": [_vote_data(vote, seating, shared) for vote in votes],
        "shared": shared,
        "awaited": awaited.vote.id if awaited else None,
        "ballot": _ballot_wording() if votes else None,
        "text": _common_wording(max((len(item.pledges) for item in builders), default=0)),
    }


def _layout_data(members: int) -> Data:
    rows, dot = layout(members)
    return {"rows": [(round(radius, 2), seats) for radius, seats in rows], "dot": round(dot, 2)}


def _color_data(color: ThemeColor) -> tuple[str, str]:
    return color.light, color.dark


def _notes_data(notes: ChartNotes) -> Data:
    return {"doubts": typeset(notes.doubts), "publishers": [*map(typeset, notes.publishers)]}


def _chart_data(seating: Seating) -> Data:
    """Return the brief's chart in the form in which ``hemicycle.js`` takes any."""
    view = seating.view
    sides = []
    if view.held:
        slices = [{"name": view.caption.capitalize(), "seats": view.held}]
        sides.append({"label": view.caption.capitalize(), "style": "recorded", "slices": slices})
    for side, label in enumerate(view.side_labels):
        slices = [
            {
                "name": typeset(part.name),
                "seats": part.seats,
                "color": _color_data(part.color),
                "position": part.position,
            }
            for part in view.slices
            if part.side == side
        ]
        named = "" if view.topic == "chamber" else label.capitalize()
        sides.append({"label": named, "style": view.styles[side], "slices": slices})
    return {
        "members": view.members,
        "sides": sides,
        "line": view.line,
        "lineLabel": view.line_label,
        "total": view.total,
        "caption": view.caption,
        "margin": describe_gap(view),
        "subtitle": typeset(seating.count.title),
        **_notes_data(notes_on_count(seating.situation, seating.count)),
    }


def _pledge_data(builder: Builder) -> Data:
    size = len(builder.units)
    return {
        "inferred": [key for key in builder.pledges if builder.firmness(key) == "inferred"],
        "breaches": {key: formula_data(builder.breaches[key], size) for key in builder.pledges},
    }


def _group_data(group: Group, color: ThemeColor) -> Data:
    name = typeset(group.name)
    return {"id": group.id, "name": name, "units": group.units, "color": _color_data(color)}


def _common_wording(pledges: int) -> Data:
    return {
        "breaks": _describe_breaks("page-breaks", pledges),
        "mayBreak": _describe_breaks("page-may-break", pledges),
        "notices": {key: phrase(f"page-link-{key}") for key in NOTICES},
        "assumption": phrase("page-caveat", basis="scenario"),
        "presumed": typeset(phrase("page-chart-presumed")),
        "smaller": phrase("page-chart-smaller"),
        "rest": phrase("page-chart-rest"),
        "alt": phrase("page-chart-alt"),
        "source": phrase("page-source", publishers=None),
        "sourceFrom": phrase("page-source", publishers="[names]"),
        **{key: phrase(f"page-{key}") for key in PHRASES},
    }


def _describe_breaks(key: str, most: int) -> list[tuple[str, str]]:
    """Return how a verdict goes on for each number of pledges: if it fails, and if it passes."""
    return [
        (phrase(key, is_passing=False, number=n), phrase(key, is_passing=True, number=n))
        for n in range(most + 1)
    ]


# --- a coalition ----------------------------------------------------------------------------------


def _coalition_data(builder: CoalitionBuilder, seating: Seating) -> Data:
    """Return the builder that starts from the brief's chart; groups are in the order of seats."""
    model, view = builder.model, _view_once_changed(builder, seating.view)
    kind = "majority" if builder.mode == "majority" else view.kind
    by_id = {group.id: group for group in builder.groups}
    units = [
        {
            "party": unit.party,
            "seats": unit.seats,
            "isIndividual": unit.is_individual,
            "start": start,
        }
        for unit, start in zip(builder.units, builder.starts, strict=True)
    ]
    return {
        "subject": builder.subject,
        "sheet": "set",
        "members": view.members,
        "units": units,
        "groups": [_group_data(by_id[str(entry.id)], entry.color) for entry in seating.entries],
        "styles": view.styles,
        "offered": CHOICES[builder.mode],
        "choices": {choice: _choice_data(builder, choice, kind, view) for choice in Choice},
        "passes": formula_data(model.passes, len(units)),
        "passesLater": formula_data(model.passes_later, len(units)),
        "rule": typeset(builder.rule),
        **_pledge_data(builder),
        **_line(builder, seating, view),
        "text": _coalition_wording(builder, kind, view),
    }


def _choice_data(builder: CoalitionBuilder, choice: Choice, kind: str, view: View) -> Data:
    is_cabinet_open = builder.mode == "candidate"
    side = SIDES[kind].get(choice, EXCLUDED)
    return {
        "label": phrase("page-choice", choice=choice, mode=builder.mode),
        "helps": choice in IN_FAVOR,
        "opposite": builder.opposite(choice),
        "heading": Choice.FOR if is_cabinet_open and choice in IN_FAVOR else choice,
        "side": side,
        "isCounted": side <= view.counts_pale,
    }


def _view_once_changed(builder: CoalitionBuilder, view: View) -> View:
    """Return what the picture counts after the first tap; a bare chamber then shows a coalition."""
    if builder.mode != "majority" and view.topic != "vote":
        return replace(view, topic="vote", counts_pale=False, own_caption="")
    if view.topic in ("chamber", "coalition"):
        return replace(view, topic="coalition", counts_pale=True, own_caption="")
    return view


def _line(builder: CoalitionBuilder, seating: Seating, view: View) -> Data:
    """Return the inequality that gives the shortfall, and the threshold if that is fixed."""
    requirement, threshold = builder.requirement, seating.count.threshold
    if requirement is None or threshold is None:
        return {"decisive": None, "line": None, "lineLabel": ""}
    weights = requirement.weights
    is_fixed = bool(requirement.counts) and (requirement.most is None or view.kind == "against")
    is_as_drawn = is_fixed and builder.mode != "talks"
    return {
        "decisive": formula_data(builder.model.inequality(requirement), len(builder.units)),
        "gain": max(weights[Action.FOR] - weights[Action.NO_SUPPORT], 1),
        "lineLabel": phrase("page-line-against" if threshold.counts == "against" else "page-line"),
        "line": {"seats": threshold.seats, "label": threshold.label} if is_as_drawn else None,
    }


def _coalition_wording(builder: CoalitionBuilder, kind: str, view: View) -> Data:
    who = builder.candidate
    rule = kind if builder.requirement else "groups"  # then no single number is missing
    return {
        "caption": view.caption,
        "counted": phrase("page-counted", kind=kind, who=who) if who else view.caption,
        "verdicts": {key: phrase(f"page-verdict-{key}", kind=rule) for key in VERDICTS},
        "labels": {key: phrase(f"page-label-{key}", kind=rule) for key in VERDICTS},
    }


# --- the menu of votes ----------------------------------------------------------------------------


def _vote_data(vote: VoteBuilder, seating: Seating, shared: list[Data]) -> Data:
    """Return an entry of the menu, in which each ballot is a list of indices into ``shared``.

    Most ballots of a chamber have the same parties or the same rule, so each part is written once.
    """
    ballots = []
    for ballot in vote.ballots:
        parts = [*_ballot_parts(vote, ballot, seating)]
        shared.extend(part for part in parts if part not in shared)
        ballots.append([shared.index(part) for part in parts])
    return {
        "id": vote.vote.id,
        "subject": vote.subject,
        "first": vote.first.id,
        "ballots": ballots,
        "paths": [
            {**path._asdict(), "text": typeset(path.text), "note": typeset(path.note)}
            for path in vote.paths
        ],
    }


def _ballot_parts(vote: VoteBuilder, ballot: BallotBuilder, seating: Seating) -> Iterator[Data]:
    """Yield a ballot's parties, their starts and pledges, its sources, its rule and its words."""
    division, notes = ballot.division, notes_on_ballot(ballot)
    groups = _in_order_of_seats(ballot.groups, seating)
    yield {"groups": [_group_data(group, _color_of(group, seating)) for group in groups]}
    yield {"units": _unit_data(division)}
    yield _pledge_data(ballot)
    yield _notes_data(notes)
    yield _rule_data(division)
    yield {
        "id": ballot.id,
        "sheet": ballot.sheet,
        "tab": typeset(vote.tab_of(ballot)),
        "subtitle": typeset(vote.title_of(ballot)),
        "meaning": typeset(vote.meaning_of(ballot)),
        "caption": typeset(_caption(division, ballot.candidate)),
        "rule": typeset(" ".join((ballot.rule, *ballot.remarks, *vote.remarks))),
    }


def _unit_data(division: Division) -> list[tuple[int, str, str]]:
    """Return the seats of each unit, its choice on record, and what that rests on."""
    units: list[tuple[int, str, str]] = []
    for unit, start in zip(division.units, division.starts, strict=True):
        is_chair = division.chair is not None and unit.is_counted(0, division.chair)
        units.append((unit.seats, str(start.choice), "chair" if is_chair else start.basis))
    return units


def _rule_data(division: Division) -> Data:
    size = len(division.units)
    flags = {
        "isUncountable": not division.is_countable,
        "isNegative": division.is_negative,
        "isPlurality": isinstance(division.rule.needs, MostVotes),
        "isAgainstGovernment": division.is_against_government,
        "turnsOnQuorum": division.turns_on_quorum,
    }
    return {
        "members": division.composition.whole.members,
        "needs": formula_data(division.needs, size),
        "quorum": formula_data(division.quorum, size),
        "line": formula_data(division.line, size),
        "attendance": division.attendance,
        **{name: True for name, is_so in flags.items() if is_so},
    }


def _caption(division: Division, candidate: str | None) -> str:
    kind = "other"
    if division.is_negative:
        kind = "against"
    elif division.is_against_government:
        kind = "motion"
    elif candidate:
        kind = "person"
    return phrase("page-ballot-caption", kind=kind, who=candidate)


def _in_order_of_seats(groups: Iterable[Group], seating: Seating) -> list[Group]:
    """Return ``groups`` in the order of the brief's chart; those that it lacks come last."""
    places: dict[str, int] = {}
    for place, entry in enumerate(seating.entries):
        places |= dict.fromkeys(entry.party.parties, place)

    def place_of(group: Group) -> tuple[int, int]:
        return places.get(_largest_party(group), len(seating.entries)), -group.party.seats

    return sorted(groups, key=place_of)


def _color_of(group: Group, seating: Seating) -> ThemeColor:
    """Return the colour that the brief's chart gives ``group``, or else its own."""
    party = _largest_party(group)
    if party in seating.party_colors:
        return seating.party_colors[party]
    is_drawn = any(party in entry.party.parties for entry in seating.entries)
    return NEUTRAL if is_drawn or not group.party.color else assign_colors([group.party.color])[0]


def _largest_party(group: Group) -> str:
    return max(group.party.parties, key=group.party.parties.__getitem__)


def _ballot_wording() -> Data:
    wording: Data = {}
    for name, (selector, cases) in BALLOT_PHRASES.items():
        key = f"page-ballot-{name}"
        wording[name] = {case: typeset(phrase(key, **{selector: case})) for case in cases}
    captions = ("attendance", "quorum")
    return wording | {
        "offered": BALLOT_CHOICES,
        "caption": {kind: phrase("page-ballot-caption", kind=kind, who=None) for kind in captions},
        "path": {key: phrase("page-path-verdict", verdict=key) for key in VERDICTS[:3]},
        **{key: typeset(phrase(f"page-ballot-{key}")) for key in ("blank", "uncounted", "moved")},
    }


def preset_address(settings: Mapping[str, Split], **fields: str) -> str:
    """Return the fragment of an address that sets the builder, as its script writes it.

    ``fields`` come first, and ``sheet`` among them names the key of the settings.

    Examples
    --------
    >>> preset_address({"utj": {Choice.FOR: 7}, "others": {Choice.FOR: 2, Choice.AGAINST: 3}})
    '#set=utj:for,others:2-for:3-against'
    """
    parts = []
    for key, split in settings.items():
        shares = [f"{seats}-{choice}" for choice, seats in split.items()]
        parts.append(":".join((key, *(shares if len(shares) > 1 else split))))
    sheet = fields.pop("sheet", "set")
    return "#" + urlencode({**fields, sheet: ",".join(parts)}, safe=":,")
