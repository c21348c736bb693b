"""How the arithmetic of a condition with several parts is written out."""

import pytest

from formateur.voting.chamber import Composition, RecordedTally, Size
from formateur.voting.evaluation import Truth, evaluate_condition
from formateur.voting.rules import AllOf, AnyOf, Bound, NamedCondition, Rule, VoteThreshold
from formateur.voting.tally import Tally

SIX, THREE = (
    VoteThreshold(in_favour=Bound.parse("at least 6")),
    VoteThreshold(in_favour=Bound.parse("at least 3")),
)
FEW_AGAINST = VoteThreshold(against=Bound.parse("at most 4"))


def truth_and_arithmetic(
    condition: AnyOf | AllOf, in_favour: int, against: int
) -> tuple[Truth, str]:
    composition = Composition("house", Size(10, 10))
    tally = Tally.model_validate(
        {"in_favour": in_favour, "against": against, "absent": 10 - in_favour - against}
    )
    result = evaluate_condition(condition, composition, RecordedTally(composition, tally), {})
    return result.truth, result.describe()


EITHER = AnyOf(any_of=(SIX, AllOf(all_of=(THREE, FEW_AGAINST))))


@pytest.mark.parametrize(
    ("in_favour", "against", "truth", "expected"),
    [
        (6, 4, Truth.TRUE, "6 in favour, 6 needed"),  # the other way does not matter any more
        (4, 4, Truth.TRUE, "4 in favour, 3 needed and 4 against, 4 at most allowed"),
        (
            2,
            3,
            Truth.FALSE,
            "either 2 in favour, 6 needed: 4 short, or 2 in favour, 3 needed: 1 short and 3 against, 4 at most allowed",
        ),
    ],
)
def test_any_of_describes_only_its_deciding_operands(
    in_favour: int, against: int, truth: Truth, expected: str
) -> None:
    assert truth_and_arithmetic(EITHER, in_favour, against) == (truth, expected)


def test_all_of_describes_every_operand() -> None:
    both = AllOf(all_of=(SIX, THREE))
    assert truth_and_arithmetic(both, 2, 0) == (
        Truth.FALSE,
        "2 in favour, 6 needed: 4 short; 2 in favour, 3 needed: 1 short",
    )


def test_a_named_condition_is_described_by_its_definition() -> None:
    rule = Rule(needs=AnyOf(any_of=(NamedCondition("strong"), SIX)), conditions={"strong": THREE})
    assert rule.describe() == "to pass: (at least 3 in favour or at least 6 in favour)"
