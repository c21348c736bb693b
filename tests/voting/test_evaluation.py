"""The evaluation of recorded ballots, one property of a rule at a time."""

import pytest

from formateur.voting.chamber import Composition, Size
from formateur.voting.evaluation import BallotOutcome, Truth, all_true, any_true, evaluate_ballot
from formateur.voting.rules import (
    AllOf,
    Bound,
    Condition,
    MostVotes,
    NamedCondition,
    Rule,
    VoteThreshold,
)
from formateur.voting.tally import Tally

TEN = Composition("house", Size(10, 10))


def threshold_of(
    base: str, count: str = "in_favour", share: str = "more than 1/2"
) -> VoteThreshold:
    return VoteThreshold(**{count: Bound.parse(f"{share} of {base}")})


def tally(**cells: object) -> Tally:
    return Tally.model_validate(
        {name: value if isinstance(value, dict) else str(value) for name, value in cells.items()}
    )


def outcome(
    needs: Condition,
    composition: Composition = TEN,
    quorum: Condition | None = None,
    **cells: object,
) -> BallotOutcome:
    return evaluate_ballot(Rule(needs=needs, quorum=quorum), tally(**cells), composition).outcome


# --- the five bases ------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("cell", ["abstaining", "blank", "invalid", "not_voting", "absent"])
def test_whoever_does_not_vote_for_it_counts_against_under_members_base(cell: str) -> None:
    assert (
        outcome(threshold_of("members"), in_favour=5, against=0, **{cell: 5})
        is BallotOutcome.FAILED
    )


@pytest.mark.parametrize(
    ("base", "passed"),
    [("members", False), ("seated", True), ("present", True), ("voting", True), ("cast", True)],
)
def test_a_vacancy_counts_against_under_members_base_only(base: str, passed: bool) -> None:
    composition = Composition("house", Size(10, 9))
    assert outcome(threshold_of(base), composition, in_favour=5, against=4) is (
        BallotOutcome.PASSED if passed else BallotOutcome.FAILED
    )


@pytest.mark.parametrize(
    ("base", "passed"),
    [("members", False), ("seated", False), ("present", True), ("voting", True), ("cast", True)],
)
def test_absence_counts_against_under_the_bases_of_all_seats(base: str, passed: bool) -> None:
    result = outcome(threshold_of(base), in_favour=3, against=2, absent=5)
    assert result is (BallotOutcome.PASSED if passed else BallotOutcome.FAILED)


@pytest.mark.parametrize(
    ("base", "passed"),
    [("members", False), ("seated", False), ("present", False), ("voting", True), ("cast", True)],
)
def test_taking_no_part_counts_against_all_who_are_present(base: str, passed: bool) -> None:
    result = outcome(threshold_of(base), in_favour=3, against=2, not_voting=5)
    assert result is (BallotOutcome.PASSED if passed else BallotOutcome.FAILED)


@pytest.mark.parametrize(
    ("base", "passed"),
    [("members", False), ("seated", False), ("present", False), ("voting", False), ("cast", True)],
)
@pytest.mark.parametrize("cell", ["abstaining", "blank", "invalid"])
def test_abstention_counts_against_unless_only_votes_cast_count(
    base: str, passed: bool, cell: str
) -> None:
    result = outcome(threshold_of(base), in_favour=3, against=2, **{cell: 5})
    assert result is (BallotOutcome.PASSED if passed else BallotOutcome.FAILED)


@pytest.mark.parametrize(
    ("in_favour", "against", "passed"), [(60, 59, True), (59, 60, False), (60, 60, False)]
)
def test_more_in_favour_than_against_is_more_than_half_of_the_votes_cast(
    in_favour: int, against: int, passed: bool
) -> None:
    composition = Composition("knesset", Size(120, 120))
    result = outcome(
        threshold_of("cast"),
        composition,
        in_favour=in_favour,
        against=against,
        abstaining=120 - in_favour - against,
    )
    assert result is (BallotOutcome.PASSED if passed else BallotOutcome.FAILED)


def test_87_to_61_elects_under_cast_and_not_under_present() -> None:
    composition = Composition("sofia", Size(240, 240))
    cells = {"in_favour": 87, "against": 61, "abstaining": 88}
    assert outcome(threshold_of("cast"), composition, **cells) is BallotOutcome.PASSED
    assert outcome(threshold_of("present"), composition, **cells) is BallotOutcome.FAILED


# --- negative rules ------------------------------------------------------------------------------------------------

NEGATIVE = threshold_of("members", "against", "at most 1/2")


@pytest.mark.parametrize(
    ("against", "expected"), [(174, BallotOutcome.PASSED), (175, BallotOutcome.FAILED)]
)
def test_175_against_reject_a_swedish_government_whoever_is_in_favour(
    against: int, expected: BallotOutcome
) -> None:
    riksdag = Composition("riksdag", Size(349, 349))
    assert (
        outcome(NEGATIVE, riksdag, in_favour=1, against=against, absent=348 - against) is expected
    )


@pytest.mark.parametrize("cell", ["abstaining", "absent", "not_voting", "in_favour"])
def test_whatever_is_not_against_helps_under_a_negative_rule(cell: str) -> None:
    assert outcome(NEGATIVE, **{"in_favour": 0, "against": 5, cell: 5}) is BallotOutcome.PASSED


# --- what the record leaves out --------------------------------------------------------------------------------------


def test_a_cell_that_is_not_written_is_unknown_and_not_nought() -> None:
    assert outcome(threshold_of("cast"), in_favour=4, against=3) is BallotOutcome.PASSED
    assert outcome(threshold_of("voting"), in_favour=4, against=3) is BallotOutcome.UNDETERMINED


def test_an_undetermined_ballot_names_what_is_missing() -> None:
    evaluation = evaluate_ballot(Rule(needs=threshold_of("members")), tally(present=8), TEN)
    assert (evaluation.outcome, evaluation.unknown) == (
        BallotOutcome.UNDETERMINED,
        ("in favour", "against", "abstaining"),
    )


def test_those_present_bound_every_vote() -> None:
    assert outcome(threshold_of("members"), present=5) is BallotOutcome.FAILED


def test_known_noes_bound_the_ayes() -> None:
    assert outcome(threshold_of("members"), against=5) is BallotOutcome.FAILED


def test_a_bounded_figure_decides_where_its_bound_does() -> None:
    assert outcome(threshold_of("members"), in_favour={"at_most": "5"}) is BallotOutcome.FAILED
    assert outcome(threshold_of("members"), in_favour={"at_least": "6"}) is BallotOutcome.PASSED
    assert (
        outcome(threshold_of("members"), in_favour={"at_least": "5"}) is BallotOutcome.UNDETERMINED
    )


def test_who_may_not_abstain_votes_against_if_not_in_favour() -> None:
    composition = Composition("kamer", Size(150, 150))
    record = tally(present=149, in_favour=72)
    assert (
        evaluate_ballot(Rule(needs=threshold_of("cast")), record, composition).outcome
        is BallotOutcome.UNDETERMINED
    )
    assert (
        evaluate_ballot(
            Rule(needs=threshold_of("cast"), may_abstain=False), record, composition
        ).outcome
        is BallotOutcome.FAILED
    )


def test_an_abstention_on_record_is_believed_where_nobody_may_abstain() -> None:
    rule = Rule(needs=threshold_of("cast"), may_abstain=False)
    assert (
        evaluate_ballot(rule, tally(present=10, in_favour=5, abstaining=1), TEN).outcome
        is BallotOutcome.PASSED
    )
    assert (
        evaluate_ballot(rule, tally(present=10, in_favour=5, blank=1), TEN).outcome
        is BallotOutcome.PASSED
    )


# --- quorums -------------------------------------------------------------------------------------------------------

QUORUM = threshold_of("members", "present", "at least 2/3")


def test_a_quorum_that_is_missed_is_no_quorum_whatever_the_votes() -> None:
    assert (
        outcome(threshold_of("cast"), quorum=QUORUM, present=6, in_favour=6, against=0)
        is BallotOutcome.NO_QUORUM
    )


def test_an_unrecorded_quorum_is_assumed_met_if_the_ballot_was_held() -> None:
    evaluation = evaluate_ballot(
        Rule(needs=threshold_of("cast"), quorum=QUORUM), tally(in_favour=4, against=2), TEN
    )
    assert evaluation.outcome is BallotOutcome.PASSED
    assert "quorum not recorded, taken as met since the ballot was held" in evaluation.arithmetic


def test_a_quorum_not_recorded_leaves_a_lost_sitting_undetermined() -> None:
    rule = Rule(needs=threshold_of("cast"), quorum=QUORUM)
    assert (
        evaluate_ballot(rule, tally(in_favour=4, against=2), TEN, held=False).outcome
        is BallotOutcome.UNDETERMINED
    )


def test_a_quorum_of_the_opening_is_not_asked_for_at_a_ballot_that_was_held() -> None:
    rule = Rule(needs=threshold_of("cast"), quorum=QUORUM, quorum_at="opening")
    assert (
        evaluate_ballot(rule, tally(present=6, in_favour=4, against=2), TEN).outcome
        is BallotOutcome.PASSED
    )
    assert (
        evaluate_ballot(rule, tally(present=6), TEN, held=False).outcome is BallotOutcome.NO_QUORUM
    )


def test_the_arithmetic_says_how_many_are_missing() -> None:
    evaluation = evaluate_ballot(
        Rule(needs=threshold_of("cast"), quorum=QUORUM), tally(present=3), TEN
    )
    assert (
        evaluation.arithmetic == "quorum: 3 present, 7 needed (at least 2/3 of 10 members): 4 short"
    )


# --- choices between candidates --------------------------------------------------------------------------------------

PLURALITY = Rule(needs=MostVotes(), votes_on="candidates", tie="again")


def votes(
    rule: Rule, record: dict[str, object], **cells: object
) -> tuple[BallotOutcome, str | None]:
    figures = {
        name: number if isinstance(number, dict) else str(number) for name, number in record.items()
    }
    evaluation = evaluate_ballot(
        rule,
        Tally.model_validate(
            {"votes": figures, **{key: str(value) for key, value in cells.items()}}
        ),
        TEN,
    )
    return evaluation.outcome, evaluation.elected


def test_most_votes_elects_whoever_has_one_vote_more() -> None:
    assert votes(PLURALITY, {"ann": 2, "bea": 1}) == (BallotOutcome.PASSED, "ann")


def test_equal_votes_are_a_tie() -> None:
    assert votes(PLURALITY, {"ann": 3, "bea": 3, "cyd": 2}) == (BallotOutcome.TIE, None)


def test_a_tie_for_second_place_is_no_tie() -> None:
    assert votes(PLURALITY, {"ann": 4, "bea": 3, "cyd": 3}) == (BallotOutcome.PASSED, "ann")


def test_a_plurality_without_votes_on_record_is_undetermined() -> None:
    evaluation = evaluate_ballot(PLURALITY, tally(present=8), TEN)
    assert (evaluation.outcome, evaluation.elected) == (BallotOutcome.UNDETERMINED, None)


def test_a_plurality_with_a_count_missing_is_decided_only_where_it_cannot_matter() -> None:
    unknown = {"used": None, "why": "not found"}
    assert votes(PLURALITY, {"ann": 3, "bea": unknown}, absent=5)[0] is BallotOutcome.UNDETERMINED
    assert votes(PLURALITY, {"ann": 6, "bea": {"at_most": "4"}}) == (BallotOutcome.PASSED, "ann")


def test_votes_for_others_count_against_a_candidate() -> None:
    rule = Rule(needs=threshold_of("cast"), votes_on="candidates")
    assert votes(rule, {"ann": 5, "bea": 3}, scattered=2) == (BallotOutcome.FAILED, None)
    assert votes(rule, {"ann": 5, "bea": 3}, scattered=1) == (BallotOutcome.PASSED, "ann")


def test_somebody_not_listed_may_have_won_where_votes_are_missing() -> None:
    rule = Rule(needs=threshold_of("members"), votes_on="candidates")
    assert votes(rule, {"ann": 2, "bea": 1})[0] is BallotOutcome.UNDETERMINED
    assert votes(rule, {"ann": 2, "bea": 1}, scattered=0)[0] is BallotOutcome.FAILED


def test_of_several_who_meet_the_condition_the_one_with_most_votes_is_elected() -> None:
    rule = Rule(needs=VoteThreshold(in_favour=Bound.parse("at least 3")), votes_on="candidates")
    assert votes(rule, {"ann": 4, "bea": 5}) == (BallotOutcome.PASSED, "bea")


def test_nobody_is_named_elected_where_the_record_does_not_say_who_had_most_votes() -> None:
    rule = Rule(needs=VoteThreshold(in_favour=Bound.parse("at least 3")), votes_on="candidates")
    assert votes(rule, {"ann": 4, "bea": 4}) == (BallotOutcome.PASSED, None)
    assert votes(rule, {"ann": 4, "bea": {"used": None, "why": "not found"}}) == (
        BallotOutcome.PASSED,
        None,
    )


# --- groups and named conditions ---------------------------------------------------------------------------------------

ENTITIES = Composition("hor", Size(42, 42), {"fbih": Size(28, 28), "rs": Size(14, 14)})
BOSNIA = AllOf(
    all_of=(
        threshold_of("cast"),
        VoteThreshold(group="fbih", in_favour=Bound.parse("at least 1/3 of cast")),
        VoteThreshold(group="rs", in_favour=Bound.parse("at least 1/3 of cast")),
    )
)


def test_a_third_of_each_entity_must_be_in_favour() -> None:
    split = {"fbih": {"in_favour": "21", "against": "0"}, "rs": {"in_favour": "0", "against": "14"}}
    record = Tally.model_validate({"in_favour": "21", "against": "14", "groups": split})
    assert evaluate_ballot(Rule(needs=BOSNIA), record, ENTITIES).outcome is BallotOutcome.FAILED


def test_the_split_of_a_chamber_vote_is_inferred_as_far_as_its_groups_allow() -> None:
    record = tally(in_favour=31, against=2, abstaining=3, absent=6)
    # 12 January 2012: at least 3 of the RS.
    assert evaluate_ballot(Rule(needs=BOSNIA), record, ENTITIES).outcome is BallotOutcome.PASSED


def test_a_split_that_is_not_on_record_and_would_decide_is_named() -> None:
    evaluation = evaluate_ballot(Rule(needs=BOSNIA), tally(in_favour=29, against=8), ENTITIES)
    assert (evaluation.outcome, evaluation.unknown[-2:]) == (
        BallotOutcome.UNDETERMINED,
        ("split of fbih", "split of rs"),
    )


def test_the_votes_of_a_chamber_are_at_least_those_of_its_groups() -> None:
    split = {"fbih": {"in_favour": "15"}, "rs": {"in_favour": "7"}}
    record = Tally.model_validate({"groups": split})
    assert (
        evaluate_ballot(Rule(needs=threshold_of("members")), record, ENTITIES).outcome
        is BallotOutcome.PASSED
    )


def test_a_named_condition_is_evaluated_by_its_definition() -> None:
    rule = Rule(needs=NamedCondition("majority"), conditions={"majority": threshold_of("members")})
    assert evaluate_ballot(rule, tally(in_favour=6), TEN).outcome is BallotOutcome.PASSED
    assert evaluate_ballot(rule, tally(in_favour=5), TEN).outcome is BallotOutcome.FAILED


def test_a_condition_on_seats_asks_who_is_largest() -> None:
    composition = Composition("house", Size(10, 10), {}, {"reds": 6, "blues": 4})
    threshold = VoteThreshold(party="largest", seats=Bound.parse("more than 1/2 of members"))
    assert (
        evaluate_ballot(Rule(needs=threshold), Tally(), composition).outcome is BallotOutcome.PASSED
    )


# --- three values ------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("values", "both", "either"),
    [
        ((Truth.TRUE, Truth.TRUE), Truth.TRUE, Truth.TRUE),
        ((Truth.TRUE, Truth.UNKNOWN), Truth.UNKNOWN, Truth.TRUE),
        ((Truth.TRUE, Truth.FALSE), Truth.FALSE, Truth.TRUE),
        ((Truth.UNKNOWN, Truth.FALSE), Truth.FALSE, Truth.UNKNOWN),
        ((Truth.FALSE, Truth.FALSE), Truth.FALSE, Truth.FALSE),
    ],
)
def test_false_beats_unknown_in_all_of_and_true_beats_it_in_any_of(
    values: tuple[Truth, Truth], both: Truth, either: Truth
) -> None:
    assert (all_true(values), any_true(values)) == (both, either)


# --- conflicting figures -------------------------------------------------------------------------------------------------


def test_another_figure_that_would_change_the_outcome_is_a_conflict() -> None:
    used = {"used": "5", "why": "parliament", "others": [{"value": "6", "sources": ["daily"]}]}
    evaluation = evaluate_ballot(Rule(needs=threshold_of("members")), tally(in_favour=used), TEN)
    assert (evaluation.outcome, evaluation.conflicts) == (
        BallotOutcome.FAILED,
        (("in favour 6", BallotOutcome.PASSED),),
    )


def test_another_figure_that_changes_nothing_is_no_conflict() -> None:
    used = {"used": "5", "why": "parliament", "others": [{"value": "4", "sources": ["daily"]}]}
    assert (
        evaluate_ballot(Rule(needs=threshold_of("members")), tally(in_favour=used), TEN).conflicts
        == ()
    )
