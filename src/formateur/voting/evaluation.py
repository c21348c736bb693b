"""Three-valued evaluation of recorded ballots and of the conditions in their rules.

Incomplete figures give each count a lower and an upper bound. A threshold is true if both bounds
meet it, false if neither does, and unknown otherwise. A verdict of true or false is always right.
In rare cases the verdict is unknown although several thresholds taken together would decide it.

In a chamber of 100, a motion needs more than half of the votes cast. A report says only that 45
voted for it, so anything from 0 to 55 voted against, and the outcome is open. If it adds that 80
were present, at most 35 voted against, and the motion has passed:

>>> from formateur.voting.chamber import Size
>>> chamber = Composition("house", Size(members=100, seated=100))
>>> rule = Rule(VoteThreshold(in_favour="more than 1/2 of cast"))
>>> str(evaluate_ballot(rule, Tally(in_favour=45), chamber).outcome)
'undetermined'
>>> str(evaluate_ballot(rule, Tally(in_favour=45, present=80), chamber).outcome)
'passed'

`evaluate_ballot` tests the quorum first, and then the majority for each candidate. It repeats this
with each figure on which sources differ, to see whether the outcome depends on it.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum

from formateur.voting.chamber import Composition, Interval, PossibleTallies, RecordedTally
from formateur.voting.inequality import inequality
from formateur.voting.rules import (
    AllOf,
    AnyOf,
    Base,
    Condition,
    MostVotes,
    NamedCondition,
    Rule,
    VoteThreshold,
    thresholds_of,
)
from formateur.voting.tally import CELL_NAMES, CELLS_BY_COUNT, Tally


class Truth(StrEnum):
    """A truth value of Kleene's three-valued logic."""

    TRUE = "true"
    FALSE = "false"
    UNKNOWN = "unknown"


def all_true(truths: Iterable[Truth]) -> Truth:
    """Return Kleene's conjunction: false if any is false, else unknown if any is, else true."""
    distinct = set(truths)
    if Truth.FALSE in distinct:
        return Truth.FALSE
    return Truth.UNKNOWN if Truth.UNKNOWN in distinct else Truth.TRUE


def any_true(truths: Iterable[Truth]) -> Truth:
    """Return Kleene's disjunction: true if any is true, else unknown if any is, else false."""
    distinct = set(truths)
    if Truth.TRUE in distinct:
        return Truth.TRUE
    return Truth.UNKNOWN if Truth.UNKNOWN in distinct else Truth.FALSE


class BallotOutcome(StrEnum):
    """The outcome of a ballot. ``VOID`` is only ever recorded, never computed."""

    PASSED = "passed"
    FAILED = "failed"
    NO_QUORUM = "no_quorum"
    TIE = "tie"
    UNDETERMINED = "undetermined"
    VOID = "void"


@dataclass(frozen=True, slots=True)
class ConditionResult:
    """The result of evaluating a condition.

    Attributes
    ----------
    truth
        Whether the condition holds.
    explanation
        The arithmetic in words; empty for ``all_of`` and ``any_of``.
    is_tied
        Whether the candidate is tied for first place in a plurality vote.
    parts
        The results of the operands of ``all_of`` or ``any_of``.
    is_disjunction
        True for ``any_of``.
    """

    truth: Truth
    explanation: str = ""
    is_tied: bool = False
    parts: tuple[ConditionResult, ...] = ()
    is_disjunction: bool = False

    @property
    def deciding_parts(self) -> tuple[ConditionResult, ...]:
        """The results of the operands that determine the truth value.

        For ``all_of``, all of them. For ``any_of``, the first that is true; failing that, those
        that are unknown; failing that, all of them.
        """
        if not self.is_disjunction:
            return self.parts
        true_parts = [part for part in self.parts if part.truth is Truth.TRUE]
        possible_parts = [part for part in self.parts if part.truth is not Truth.FALSE]
        return tuple(true_parts[:1] or possible_parts) or self.parts

    def describe(self, separator: str = "; ") -> str:
        """Return the arithmetic of the deciding thresholds, in words.

        The operands of ``all_of`` are joined by ``separator``, those of ``any_of`` by "or".
        """
        if not self.is_disjunction:
            return (
                separator.join(part.describe(separator) for part in self.parts) or self.explanation
            )
        alternatives = [part.describe(" and ") for part in self.deciding_parts]
        return alternatives[0] if len(alternatives) == 1 else f"either {', or '.join(alternatives)}"


def evaluate_condition(
    condition: Condition,
    composition: Composition,
    tallies: PossibleTallies,
    named_conditions: Mapping[str, Condition],
) -> ConditionResult:
    """Evaluate whether a condition holds in all, none or only some of the possible tallies.

    Takes O(thresholds x cells) time.

    Parameters
    ----------
    condition
        A threshold, a plurality, a named condition, or a combination of these.
    composition
        The chamber that votes.
    tallies
        The tallies that the ballot may have.
    named_conditions
        The constitution's definitions of named conditions.

    Returns
    -------
    ConditionResult
        True if it holds in all, false if in none, otherwise unknown; with the arithmetic.
    """
    match condition:
        case VoteThreshold():
            return _evaluate_threshold(condition, composition, tallies)
        case MostVotes():
            return _evaluate_plurality(tallies)
        case NamedCondition():
            return evaluate_condition(
                named_conditions[condition.name], composition, tallies, named_conditions
            )
        case AllOf() | AnyOf():
            parts = tuple(
                evaluate_condition(part, composition, tallies, named_conditions)
                for part in condition.parts
            )
            is_disjunction = isinstance(condition, AnyOf)
            truths = [part.truth for part in parts]
            truth = any_true(truths) if is_disjunction else all_true(truths)
            return ConditionResult(
                truth,
                is_tied=any(part.is_tied for part in parts),
                parts=parts,
                is_disjunction=is_disjunction,
            )


def _evaluate_threshold(
    threshold: VoteThreshold, composition: Composition, tallies: PossibleTallies
) -> ConditionResult:
    constraint = inequality(threshold, composition)
    low, high = tallies.count_range(constraint.weights, threshold.group)
    truth = _reaches_minimum(low, high, constraint.minimum)
    return ConditionResult(
        truth, _explain_threshold(threshold, composition, tallies, failed=truth is Truth.FALSE)
    )


def _reaches_minimum(low: int, high: int, minimum: int) -> Truth:
    """Return whether a number known only to lie in an interval is at least ``minimum``."""
    # Both ends are tested, since figures that do not add up can put ``low`` above ``high``.
    if low >= minimum and high >= minimum:
        return Truth.TRUE
    return Truth.UNKNOWN if max(low, high) >= minimum else Truth.FALSE


def _explain_threshold(
    threshold: VoteThreshold, composition: Composition, tallies: PossibleTallies, *, failed: bool
) -> str:
    """Write out a threshold: ``58 present, 220 needed (at least 2/3 of 329 members)``."""
    bound = threshold.bound
    low, high = _quantity_range(threshold.count, threshold, composition, tallies)
    base_low, base_high = _quantity_range(
        bound.base or Base.MEMBERS, threshold, composition, tallies
    )
    count_text = f"{low}" if low == high else f"{low} to {high}"
    scope = f" in {threshold.group}" if threshold.group else ""
    explanation = f"{count_text} {threshold.count.replace('_', ' ')}{scope}, "
    if base_low != base_high and low != high:
        return f"{explanation}{bound} needed"
    quota = bound.quota(base_high)
    if bound.comparison.is_floor:
        explanation += f"{quota} needed"
        gap, gap_label = quota - high, "short"
    else:
        explanation += f"{quota} at most allowed"
        gap, gap_label = low - quota, "too many"
    if bound.base:
        numerator, denominator = bound.amount.as_integer_ratio()
        explanation += (
            f" ({bound.comparison} {numerator}/{denominator} of {base_high} {bound.base})"
        )
    return f"{explanation}: {gap} {gap_label}" if failed and gap > 0 else explanation


def _quantity_range(
    quantity: str, threshold: VoteThreshold, composition: Composition, tallies: PossibleTallies
) -> Interval:
    """Return the bounds on a count (``in_favour``) or on the base of a share (``members``)."""
    if quantity in CELLS_BY_COUNT:
        return tallies.count_range(dict.fromkeys(CELLS_BY_COUNT[quantity], 1), threshold.group)
    size = composition.size(threshold.group)
    constants = {
        "seats": composition.seats_of(threshold.party or ""),
        "seated": size.seated,
        "members": size.members,
    }
    return constants[quantity], constants[quantity]


def _evaluate_plurality(tallies: PossibleTallies) -> ConditionResult:
    """Evaluate whether the candidate of ``tallies`` leads every rival by at least one vote."""
    margins = list(tallies.margins())
    if not margins:
        return ConditionResult(Truth.TRUE, "no rival on the ballot")
    truth = all_true(_reaches_minimum(low, high, 1) for low, high in margins)
    is_level = any(low == high == 0 for low, high in margins)
    is_behind = any(high < 0 for _, high in margins)
    worst_lead, best_lead = min(margins)
    explanation = _describe_lead(worst_lead)
    if worst_lead != best_lead:
        explanation += f" at worst, {_describe_lead(best_lead)} at best"
    return ConditionResult(truth, explanation, is_tied=is_level and not is_behind)


def _describe_lead(margin: int) -> str:
    if not margin:
        return "is level"
    return f"leads by {margin}" if margin > 0 else f"trails by {-margin}"


@dataclass(frozen=True, slots=True)
class BallotEvaluation:
    """The outcome that a rule gives a recorded tally.

    Attributes
    ----------
    outcome
        Whether the ballot passed, failed, was tied, lacked a quorum or cannot be determined.
    elected
        The winning candidate, if the tally lists candidates and the winner is certain.
    arithmetic
        The calculation in words.
    unknown
        For an undetermined ballot, the figures that are missing.
    conflicts
        Each figure from another source that would change the outcome or the winner, as (description
        of the figure, outcome).
    """

    outcome: BallotOutcome
    elected: str | None
    arithmetic: str
    unknown: tuple[str, ...] = ()
    conflicts: tuple[tuple[str, BallotOutcome], ...] = ()


def evaluate_ballot(
    rule: Rule, tally: Tally, composition: Composition, *, held: bool = True
) -> BallotEvaluation:
    """Determine the outcome of a recorded ballot from its rule and its reported figures.

    A figure that is not reported is unknown, not zero. Takes O(candidates x thresholds x cells)
    time for each version of the figures.

    Parameters
    ----------
    rule
        The quorum and the majority required.
    tally
        The reported figures.
    composition
        The chamber that voted.
    held
        Whether the ballot is known to have taken place. If so, a quorum that the figures leave in
        doubt is assumed to have been met, and ``arithmetic`` says so.

    Returns
    -------
    BallotEvaluation
        The outcome, and any conflicting figures from other sources that would change it.
    """
    evaluation = _evaluate_tally(rule, tally, composition, held=held)
    conflicts = []
    for description, alternative_tally in _alternative_tallies(tally):
        alternative = _evaluate_tally(rule, alternative_tally, composition, held=held)
        if (alternative.outcome, alternative.elected) != (evaluation.outcome, evaluation.elected):
            conflicts.append((description, alternative.outcome))
    return replace(evaluation, conflicts=tuple(conflicts))


def _evaluate_tally(
    rule: Rule, tally: Tally, composition: Composition, *, held: bool
) -> BallotEvaluation:
    """Evaluate a ballot on the figures in use, ignoring those from other sources."""

    def tallies_for(candidate: str | None) -> RecordedTally:
        return RecordedTally(composition, tally, candidate, rule.may_abstain)

    explanations = []
    if rule.quorum is not None and held and rule.quorum_at == "opening":
        explanations.append("quorum needed only at the opening of the sitting, which was held")
    elif rule.quorum is not None:
        quorum = evaluate_condition(rule.quorum, composition, tallies_for(None), rule.conditions)
        explanations.append(f"quorum: {quorum.describe()}")
        if quorum.truth is Truth.FALSE:
            return BallotEvaluation(BallotOutcome.NO_QUORUM, None, "; ".join(explanations))
        if quorum.truth is Truth.UNKNOWN:
            if not held:
                return BallotEvaluation(
                    BallotOutcome.UNDETERMINED,
                    None,
                    "; ".join(explanations),
                    _missing_figures(tally, composition),
                )
            explanations[-1] = "quorum not recorded, taken as met since the ballot was held"
    evaluations: dict[str | None, ConditionResult] = {}
    for candidate in tuple(tally.votes) or (None,):  # None is the motion, or the sole nominee
        result = evaluate_condition(
            rule.needs, composition, tallies_for(candidate), rule.conditions
        )
        evaluations[candidate] = result
        explanations.append(f"{candidate}: {result.describe()}" if candidate else result.describe())
    outcome, elected = _combine_evaluations(rule, tally, composition, evaluations)
    unknown = _missing_figures(tally, composition) if outcome is BallotOutcome.UNDETERMINED else ()
    return BallotEvaluation(outcome, elected, "; ".join(explanations), unknown)


def _combine_evaluations(
    rule: Rule,
    tally: Tally,
    composition: Composition,
    evaluations: Mapping[str | None, ConditionResult],
) -> tuple[BallotOutcome, str | None]:
    """Return the ballot's outcome and winner, given each candidate's evaluation."""
    if any(evaluation.truth is Truth.TRUE for evaluation in evaluations.values()):
        return BallotOutcome.PASSED, _certain_winner(tally, composition, evaluations)
    if any(evaluation.truth is Truth.UNKNOWN for evaluation in evaluations.values()):
        return BallotOutcome.UNDETERMINED, None
    if any(evaluation.is_tied for evaluation in evaluations.values()):
        return BallotOutcome.TIE, None
    # An unlisted person might have won with the scattered votes, except in a plurality vote, where
    # only the listed candidates stand.
    if tally.votes and not isinstance(rule.needs, MostVotes):
        unlisted = evaluate_condition(
            rule.needs,
            composition,
            RecordedTally(composition, tally, None, rule.may_abstain),
            rule.conditions,
        )
        if unlisted.truth is not Truth.FALSE:
            return BallotOutcome.UNDETERMINED, None
    return BallotOutcome.FAILED, None


def _certain_winner(
    tally: Tally, composition: Composition, evaluations: Mapping[str | None, ConditionResult]
) -> str | None:
    """Return the candidate who certainly qualifies and outpolls all who might, or None."""
    ranges = {name: figure.range(composition.whole.seated) for name, figure in tally.votes.items()}
    contenders = [
        name
        for name, evaluation in evaluations.items()
        if evaluation.truth is not Truth.FALSE and name
    ]
    for name in contenders:
        rival_maxima = [ranges[rival][1] for rival in contenders if rival != name]
        if evaluations[name].truth is Truth.TRUE and all(
            ranges[name][0] > high for high in rival_maxima
        ):
            return name
    return None


def _missing_figures(tally: Tally, composition: Composition) -> tuple[str, ...]:
    """Return labels for the figures that the tally does not report."""
    missing = [f"votes of {name}" for name, figure in tally.votes.items() if figure.used is None]
    sides = () if tally.votes else ("in_favour", "against")
    for name in ("present", *sides, "abstaining"):
        figure = getattr(tally, name)
        if figure is None or figure.used is None:
            missing.append(name.replace("_", " "))
    missing += [f"split of {group}" for group in composition.groups if group not in tally.groups]
    return tuple(missing)


def _alternative_tallies(tally: Tally) -> Iterable[tuple[str, Tally]]:
    """Yield (description, tally) with each conflicting figure substituted in turn."""
    for name in (*CELL_NAMES, "scattered"):
        figure = getattr(tally, name)
        if figure is None:
            continue
        for alternative in figure.alternatives():
            yield (
                f"{name.replace('_', ' ')} {alternative}",
                tally.model_copy(update={name: alternative}),
            )
    for candidate, figure in tally.votes.items():
        for alternative in figure.alternatives():
            votes = {**tally.votes, candidate: alternative}
            yield f"votes of {candidate} {alternative}", tally.model_copy(update={"votes": votes})


@dataclass(frozen=True, slots=True)
class Quotas:
    """The thresholds of a rule as numbers of members; None where the rule sets none.

    Attributes
    ----------
    present
        The quorum.
    in_favour
        The votes in favour required.
    against_at_most
        The most votes against that still let the ballot pass.
    at_full_attendance
        True if ``in_favour`` depends on turnout, and assumes that every seated member votes.
    groups
        The thresholds within groups, keyed like ``"unionist: in_favour"``.
    """

    present: int | None = None
    in_favour: int | None = None
    against_at_most: int | None = None
    at_full_attendance: bool = False
    groups: Mapping[str, int] = field(default_factory=dict)


def quotas_of(rule: Rule, composition: Composition) -> Quotas:
    """Convert the thresholds of a rule to numbers of members, assuming full attendance.

    Where the rule has several thresholds on the same count, the strictest is returned.
    """

    def quota(threshold: VoteThreshold) -> int:
        return inequality(threshold, composition).quota

    def chamber_thresholds(condition: Condition | None, count: str) -> list[VoteThreshold]:
        thresholds = thresholds_of(condition, rule.conditions) if condition else ()
        return [
            threshold
            for threshold in thresholds
            if threshold.count == count and threshold.group is None
        ]

    in_favour = chamber_thresholds(rule.needs, "in_favour")
    return Quotas(
        present=max(map(quota, chamber_thresholds(rule.quorum, "present")), default=None),
        in_favour=max(map(quota, in_favour), default=None),
        against_at_most=min(map(quota, chamber_thresholds(rule.needs, "against")), default=None),
        at_full_attendance=any(
            inequality(threshold, composition).is_share for threshold in in_favour
        ),
        groups={
            f"{threshold.group}: {threshold.count}": quota(threshold)
            for threshold in thresholds_of(rule.needs, rule.conditions)
            if threshold.group
        },
    )
