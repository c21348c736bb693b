"""Translation of a legal threshold into a linear inequality with integer coefficients.

This is equation (1) of the model, and the only place where thresholds are interpreted. The
evaluation of recorded ballots, the constraints of the integer program, the voting games and the
reports all use it.
"""

from dataclasses import dataclass

from formateur.voting.chamber import Composition, Weights
from formateur.voting.rules import Base, ComparisonOperator, VoteThreshold
from formateur.voting.tally import CELLS_BY_COUNT, Cell


@dataclass(frozen=True, slots=True)
class Inequality:
    """The linear inequality ``sum(weights[cell] * members in cell) >= minimum``.

    Attributes
    ----------
    weights
        The coefficient of each cell.
    minimum
        The right-hand side.
    quota
        The threshold as a number of members, for display.
    is_share
        True if the threshold is a share of those present or voting. ``quota`` then assumes that
        every seated member takes part.
    """

    weights: Weights
    minimum: int
    quota: int
    is_share: bool = False


def inequality(threshold: VoteThreshold, composition: Composition) -> Inequality:
    """Return the linear inequality that a tally satisfies exactly when it meets a threshold.

    An upper limit (``at most``, ``fewer than``) is negated, so the comparison is always ``>=``.

    Examples
    --------
    >>> from formateur.voting.chamber import Size
    >>> iraq = Composition("council", Size(members=329, seated=329))
    >>> inequality(VoteThreshold(present="at least 2/3 of members"), iraq).minimum
    220
    >>> majority = inequality(VoteThreshold(in_favour="more than 1/2 of cast"), iraq)
    >>> majority.weights[Cell.IN_FAVOUR], majority.weights[Cell.AGAINST], majority.minimum
    (1, -1, 1)
    """
    bound, size = threshold.bound, composition.size(threshold.group)
    quota = bound.quota(size.members if bound.base is Base.MEMBERS else size.seated)
    sign = 1 if bound.comparison.is_floor else -1
    if threshold.party:  # depends on the party's seats alone, so the inequality is constant
        is_met = sign * composition.seats_of(threshold.party) >= sign * quota
        return Inequality(dict.fromkeys(Cell, 0), 0 if is_met else 1, quota)
    counted_cells = CELLS_BY_COUNT[threshold.count]
    if bound.base not in CELLS_BY_COUNT:
        weights = {cell: sign * (cell in counted_cells) for cell in Cell}
        return Inequality(weights, sign * quota, quota)
    # count >= a/b of base becomes b x count - a x base >= 0
    numerator, denominator = bound.amount.as_integer_ratio()
    base_cells = CELLS_BY_COUNT[bound.base]
    weights = {
        cell: sign * (denominator * (cell in counted_cells) - numerator * (cell in base_cells))
        for cell in Cell
    }
    is_strict = bound.comparison in (ComparisonOperator.MORE_THAN, ComparisonOperator.FEWER_THAN)
    return Inequality(weights, int(is_strict), quota, is_share=True)
