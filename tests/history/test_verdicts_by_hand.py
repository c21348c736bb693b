"""Answers on known days and on invented ones, with figures that a reader can check by hand.

The definitions stand in the documentation ("What an answer means"). ``test_turning_points`` has what the newspapers of the
day said; the invented countries under ``tests/data`` each show one thing.
"""

from functools import cache
from pathlib import Path

import pytest

import formateur as fm
from formateur.analysis.counts.positions import Position
from formateur.analysis.goals.candidates import UnnamedCandidate
from formateur.analysis.queries import analyses_by_leader
from formateur.analysis.results import Analysis, Verdict
from formateur.record.situation import Situation
from formateur.report.answers.brief import describe_outcome
from formateur.report.document.sections import SeatCount
from formateur.storage.files import load_period

INVENTED = Path(__file__).parents[1] / "data" / "invented"


@cache
def formation(name: str) -> fm.Formation:
    invented = INVENTED / f"{name}.yaml"
    return load_period(invented if invented.exists() else name)


@cache
def on(name: str, day: str) -> Situation:
    return formation(name).on(day)


@cache
def sitting(name: str, day: str) -> Analysis:
    analysis = fm.analyze(on(name, day), "sitting")
    assert analysis is not None
    return analysis


@cache
def government(name: str, day: str) -> Analysis:
    analysis = fm.analyze(on(name, day), "government")
    assert analysis is not None
    return analysis


def numbers(analysis: Analysis) -> tuple[str, int, int]:
    """What is counted, how many there must be, and how many there can be."""
    assert analysis.threshold is not None
    return analysis.threshold.counts, analysis.threshold.required, analysis.threshold.at_best


def defectors_by_route(analysis: Analysis) -> dict[str, tuple[int, int]]:
    """For each route shown, by what it breaks: how few of those who move are enough, of how many."""
    return {" ".join(route.broken): route.defectors_needed() for route in analysis.routes}


# --- Iraq ------------------------------------------------------------------------------------------------------------


def test_on_5_february_2022_the_quorum_was_unpromised_but_not_blocked() -> None:
    analysis = sitting("iraq-2021", "2022-02-05")
    assert (analysis.verdict, analysis.shortfall, analysis.undeclared, analysis.promised) == (
        Verdict.CAN,
        220,
        257,
        0,
    )
    assert (analysis.conflict_sets, analysis.obstacles) == ((), ())


def test_on_6_february_2022_two_boycotts_and_a_ruling_blocked_the_next_sitting() -> None:
    analysis = sitting("iraq-2021", "2022-02-06")
    # 329 - 72 - 51 - 31.
    assert (analysis.verdict, numbers(analysis)) == (
        Verdict.CANNOT,
        ("present", 220, 175),
    )
    assert analysis.conflict_sets == ({"quorum-220", "sadrist-boycott", "siyada-boycott"},)
    assert list(defectors_by_route(analysis).items()) == [
        ("siyada-boycott", (45, 51)),
        ("sadrist-boycott", (45, 72)),
        ("quorum-220", (0, 0)),
    ]


@pytest.mark.costly
def test_on_6_february_2022_the_first_route_to_a_government_needed_siyada() -> None:
    analysis = government("iraq-2021", "2022-02-06")
    # Siyada had demanded to govern with them, which is no promise of a vote.
    assert (analysis.verdict, analysis.promised, analysis.shortfall) == (Verdict.CAN, 73 + 31, 116)
    first = analysis.routes[0]
    assert (first.broken, first.parties >= {"taqaddum", "azm"}) == ((), True)


def test_on_25_march_2022_53_of_the_56_undeclared_had_to_come_and_35_came() -> None:
    analysis = sitting("iraq-2021", "2022-03-25")
    assert (analysis.shortfall, analysis.undeclared, analysis.promised) == (53, 56, 75 + 61 + 31)
    came = on("iraq-2021", "2022-03-26").ballots[-1].present
    assert came is not None
    assert came.used == 167 + 35


def test_on_12_october_2022_a_president_was_certain_and_who_it_would_be_was_not() -> None:
    analysis = sitting("iraq-2021", "2022-10-12")
    assert (analysis.verdict, analysis.promised, analysis.is_winner_undecided) == (
        Verdict.WILL,
        132 + 64 + 31 + 18 + 4,  # Framework, Sunni lists, KDP, PUK, Babylon; they claimed 273
        True,
    )
    assert government("iraq-2021", "2022-10-12").verdict is Verdict.WILL


# --- Spain, Sweden, Portugal, Germany --------------------------------------------------------------------------------


def test_rajoy_was_six_short_on_30_august_2016() -> None:
    analysis = sitting("spain-2016", "2016-08-30")
    assert (analysis.verdict, numbers(analysis)) == (
        Verdict.CANNOT,
        ("in_favour", 176, 137 + 32 + 1),
    )


def test_spain_had_eleven_correction_sets_and_ten_conflict_sets_on_30_august_2016() -> None:
    analysis = government("spain-2016", "2016-08-30")
    assert (analysis.verdict, len(analysis.correction_sets), len(analysis.conflict_sets)) == (
        Verdict.CANNOT,
        11,
        10,
    )
    single = {"psoe-no-rajoy", "up-no-rajoy", "pp-no-sanchez", "psoe-not-on-indep"}
    assert {min(keys) for keys in analysis.correction_sets if len(keys) == 1} == single
    under = {
        who: analysis.verdict
        for who, analysis in analyses_by_leader(on("spain-2016", "2016-08-30")).items()
    }
    assert under == {
        "rajoy": Verdict.CANNOT,
        "sanchez": Verdict.CANNOT,
        UnnamedCandidate(): Verdict.CAN,
    }


def test_lofven_was_in_the_hands_of_the_left_party_on_15_january_2019() -> None:
    analysis = sitting("sweden-2018", "2019-01-15")
    assert (analysis.verdict, analysis.count.swing_parties) == (Verdict.CAN, ("v",))
    assert [item.party for item in analysis.positions if item.kind == "undeclared"] == ["v"]
    assert analysis.shortfall == 154 + 28 - 174
    assert analysis.threshold is not None
    assert (
        analysis.threshold.at_best,
        analysis.threshold.promised,
        analysis.threshold.required,
    ) == (
        154,
        154 + 28,
        175,
    )
    under = {
        who: analysis.verdict
        for who, analysis in analyses_by_leader(on("sweden-2018", "2019-01-15")).items()
    }
    assert under == {"lofven": Verdict.CAN, "kristersson": Verdict.CANNOT}


def test_the_centre_party_had_no_candidate_against_lofven_after_loof_gave_up() -> None:
    analysis = sitting("sweden-2018", "2019-01-12")
    assert (analysis.verdict, numbers(analysis)) == (Verdict.CAN, ("against", 175, 70 + 62 + 22))


def test_passos_coelho_faced_122_votes_against_and_was_seven_short() -> None:
    analysis = sitting("portugal-2015", "2015-11-09")
    assert (analysis.verdict, numbers(analysis)) == (
        Verdict.CANNOT,
        ("against", 116, 86 + 19 + 15 + 2),
    )
    assert analysis.threshold is not None
    assert analysis.threshold.missing == 7
    assert defectors_by_route(analysis)["ps-rejects"] == (
        8,
        86,
    )  # the route does without the one member of PAN
    costa = analyses_by_leader(on("portugal-2015", "2015-11-09"))["costa"]
    assert costa.threshold is not None
    assert (costa.verdict, costa.threshold.promised) == (Verdict.WILL, 230 - 122)


def test_merz_had_the_numbers_on_paper_and_thirteen_could_undo_them() -> None:
    analysis = sitting("germany-2025", "2025-05-05")
    assert analysis.threshold is not None
    assert (analysis.verdict, analysis.threshold.promised, analysis.threshold.required) == (
        Verdict.ON_PAPER,
        328,
        316,
    )
    assert analysis.threshold.margin + 1 == 13
    first = next(
        ballot
        for ballot in on("germany-2025", "2025-05-06").ballots
        if str(ballot.day) == "2025-05-06"
    )
    assert first.recorded == "failed"


# --- who can be elected, and by whom ---------------------------------------------------------------------------------


def test_a_candidate_who_was_voted_down_does_not_shut_everybody_else_out() -> None:
    analysis = government("mini-2020", "2020-01-12")  # Blues 35 and Greens 20 refused only her
    # Under a Red: of equals the first.
    assert (analysis.verdict, analysis.shortfall, analysis.undeclared) == (
        Verdict.CAN,
        51 - 45,
        55,
    )
    blue = fm.analyze(analysis.situation, "government", under=UnnamedCandidate("blues"))
    assert blue
    assert (blue.shortfall, blue.undeclared) == (51 - 35, 65)
    assert list(analyses_by_leader(on("mini-2020", "2020-01-12"))) == [UnnamedCandidate()]


def test_a_backed_candidate_can_be_elected_without_a_nomination_on_record() -> None:
    analysis = government("mini-2021", "2020-01-06")
    assert (analysis.verdict, analysis.promised, analysis.conflict_sets) == (Verdict.WILL, 60, ())


def test_the_conflict_set_of_a_quorum_has_only_the_boycott() -> None:
    analysis = sitting("golden", "2024-03-09")
    assert (numbers(analysis), analysis.conflict_sets, defectors_by_route(analysis)) == (
        ("present", 61, 60),
        ({"c"},),
        {"c": (1, 41)},
    )


def test_missing_votes_are_reported_rather_than_attendance() -> None:
    assert numbers(sitting("votes-short", "2024-03-09")) == ("in_favour", 61, 59)
    assert (
        fm.brief(on("votes-short", "2024-03-09")).find(SeatCount)[0].threshold.counts == "in_favour"
    )


def test_with_an_acting_president_a_government_needs_no_presidential_election() -> None:
    analysis = government("acting", "2024-03-05")
    assert ([vote.step for vote in analysis.question.votes], analysis.verdict) == (
        ["confidence"],
        Verdict.WILL,
    )


def test_a_ballot_that_is_held_three_times_comes_before_the_easier_one() -> None:
    analysis = sitting("pres-2020", "2020-01-05")
    assert analysis.threshold is not None
    assert (
        analysis.threshold.required,
        analysis.threshold.promised,
        analysis.threshold.margin + 1,
    ) == (
        67,
        70,
        4,
    )


def test_the_election_of_a_president_goes_on_after_its_first_ballot() -> None:
    report = fm.brief(on("pres-2020", "2020-01-06"))
    assert "failed to elect a President" in report.headline
    assert "president" in [track.step for track in on("pres-2020", "2020-01-06").state.tracks]


def test_an_announced_abstention_is_no_vote_in_favour() -> None:
    analysis = sitting("spain-2019", "2020-01-04")  # ERC 13 and Bildu 5 had
    assert (analysis.verdict, numbers(analysis)) == (Verdict.CANNOT, ("in_favour", 176, 167))


def test_refusing_other_candidates_is_no_promise_to_this_one() -> None:
    # the Left Party's 28 had refused Kristersson and Lööf, and would still have had to be won for Löfven
    analysis = fm.analyze(on("sweden-2018", "2018-12-13"), "government", under="lofven")
    assert analysis is not None
    route = next(route for route in analysis.routes if route.broken == ("c-no-lofven",))
    assert {move.party for move in route.moves} == {"c", "v"}


def test_backers_of_a_candidate_count_as_in_favour() -> None:
    assert sitting("lebanon-2022", "2025-01-08").count.seats(Position.FOR) == 75


def test_a_vote_between_candidates_is_out_of_reach_if_it_is_so_for_each_of_them() -> None:
    assert numbers(sitting("nepal-2010", "2010-08-05")) == ("in_favour", 301, 294)


def test_only_the_largest_party_may_name_a_head_where_the_law_says_so() -> None:
    assert government("greece-2012", "2012-05-14").question.candidates == {
        "prime_minister": (UnnamedCandidate("nd"),)
    }


def test_between_the_vote_and_the_appointment_a_government_is_only_waited_for() -> None:
    assert fm.analyze(on("mini-2020", "2020-01-20"), "government") is None
    assert "elected Ben Bright" in fm.brief(on("mini-2020", "2020-01-20")).headline
    assert fm.why(on("mini-2020", "2020-01-21")).lead[1].key == "talks-chosen"


# --- who governs, and what is known ----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("name", "head", "since"),
    [
        ("greece-2012", "samaras", "2012-06-20"),
        ("greece-2014", "tsipras", "2015-01-26"),
        ("greece-2020", "mitsotakis", "2019-07-08"),
        ("iceland-2016", "bjarni", "2017-01-11"),
        ("iraq-2014", "abadi", "2014-09-08"),
        ("iraq-2018", "abdul_mahdi", "2018-10-24"),
        ("iraq-2025", "zaidi", "2026-05-14"),
    ],
)
def test_the_head_of_government_is_the_one_invested_last(name: str, head: str, since: str) -> None:
    in_office = on(name, str(formation(name).ends)).government
    assert (in_office.head, str(in_office.since), in_office.acting) == (head, since, False)


def test_a_governments_first_day_can_precede_the_formation() -> None:
    assert str(on("hungary-2022", "2022-03-09").government.since) == "2010-05-29"


def test_a_public_event_is_known_on_its_day_though_its_source_is_later() -> None:
    assert fm.brief(on("israel-2019-04", "2019-05-05")).lead[-2].key == "next-mandate"


def test_a_government_appointed_today_comes_first() -> None:
    assert fm.brief(on("iceland-2017", "2017-11-30")).headline.startswith(
        "Katrín Jakobsdóttir took office"
    )


def test_a_vacant_office_is_filled_before_its_holder_can_act() -> None:
    assert fm.brief(on("lebanon-2022", "2024-11-24")).answer.step == "president"


def test_the_brief_says_that_a_failed_vote_dissolves_parliament() -> None:
    stakes, deadline, _ = fm.brief(on("greece-2014", "2014-12-28")).lead[-3:]
    assert stakes.text == "If the vote fails, a new election follows."
    assert deadline.key == "next-deadline"


def test_looking_back_names_the_next_government_and_not_the_last_one_on_record() -> None:
    outcome = describe_outcome(on("france-2024", "2024-08-20"))
    assert "ended on 21 September" in str(outcome)
    assert "under Michel Barnier" in str(outcome)


@pytest.mark.costly
def test_one_alliance_is_one_route_whether_or_not_it_sits_in_the_cabinet() -> None:
    for name, day in (
        ("austria-2024", "2025-02-13"),
        ("austria-2024", "2024-12-01"),
        ("belgium-2010", "2010-10-04"),
    ):
        routes = government(name, day).routes
        alliances = [
            (route.leader, frozenset({*route.supporters, *route.tolerating})) for route in routes
        ]
        assert len(alliances) == len(set(alliances)) > 1
