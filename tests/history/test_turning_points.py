"""Turning points: what stood in the way on the eve, and who could unblock it, as the newspapers of the day had it.

Each expectation is certain from what was printed at the time or from a sum of seats that a reader can do; the source is
named above it. ``test_verdicts_by_hand`` has the days that were worked out in full.
"""

from functools import cache

import pytest

import formateur as fm
from formateur.analysis.coalition_table import CoalitionTable
from formateur.analysis.counts.positions import Position
from formateur.analysis.queries import next_election
from formateur.analysis.results import Analysis, Verdict
from formateur.record.situation import Situation

CANNOT, CAN, WILL, ON_PAPER = Verdict.CANNOT, Verdict.CAN, Verdict.WILL, Verdict.ON_PAPER


@cache
def on(name: str, day: str) -> Situation:
    return fm.load(name).on(day)


@cache
def analyze(name: str, day: str, goal: str) -> Analysis:
    analysis = fm.analyze(on(name, day), goal)
    assert analysis is not None
    return analysis


def government(name: str, day: str) -> Analysis:
    return analyze(name, day, "government")


def sitting(name: str, day: str) -> Analysis:
    return analyze(name, day, "sitting")


def numbers(analysis: Analysis) -> tuple[Verdict, int, int]:
    """The verdict, how many there must be, and how many have promised (where votes against count: may be against)."""
    assert analysis.threshold is not None
    return analysis.verdict, analysis.threshold.required, analysis.threshold.promised


def sole_unblockers(analysis: Analysis) -> set[str]:
    """The parties that could unblock the goal by giving up only commitments of their own."""
    parties = set()
    for keys in analysis.correction_sets:
        commitments = map(analysis.question.commitment, keys)
        authors, *others = {commitment and commitment.by for commitment in commitments} or [None]
        if authors and not others:
            parties.add(authors[0])
    return parties


def defectors_needed(analysis: Analysis, key: str) -> int:
    """How few members of a commitment's author are enough, on the best route that breaks only it."""
    routes = CoalitionTable(analysis).routes()
    route = next(row.route for row in routes if row.broken == (key,))
    return route.defectors_needed()[0]


def recorded(name: str, day: str) -> list[str]:
    """The outcomes of the ballots of a day."""
    return [ballot.recorded for ballot in on(name, day).ballots if str(ballot.day) == day]


# --- Spain -----------------------------------------------------------------------------------------------------------


# El Español, 23 October 2016: the federal committee of the PSOE decides to abstain, by 139 votes to 96
def test_the_abstention_of_the_psoe_alone_unblocked_spain_in_october_2016() -> None:
    eve = government("spain-2016", "2016-10-22")
    assert eve.threshold is not None
    assert (eve.routes[0].broken, eve.threshold.missing) == (("psoe-no-rajoy",), 11)  # abstentions
    assert government("spain-2016", "2016-10-23").verdict is WILL
    assert recorded("spain-2016", "2016-10-29") == ["passed"]


# laSexta, 16 September, and EFE, 17 September 2019: PP and Cs do not abstain, and the King proposes nobody since PSOE
# and UP do not agree on a coalition
def test_in_september_2019_each_of_four_parties_could_have_spared_spain_an_election() -> None:
    assert {"pp", "cs", "psoe", "up"} <= sole_unblockers(government("spain-2019", "2019-09-22"))


# Heraldo, 6 January 2020: 167 for, 165 against, 18 abstaining
def test_sanchez_had_two_votes_more_than_his_opponents_on_6_january_2020() -> None:
    assert numbers(sitting("spain-2019", "2020-01-06")) == (WILL, 1, 167 - 165)


# PP 137, Vox 33, UPN 1 and CC 1 make 172 of the 176 that the first ballot asks
def test_feijoo_was_four_short_on_26_september_2023() -> None:
    assert numbers(sitting("spain-2023", "2023-09-26")) == (CANNOT, 176, 172)


# laSexta, 9 November 2023: the agreement of the PSOE and Junts is signed in Brussels
def test_junts_could_unblock_spain_alone_on_8_november_2023_and_did_on_the_9th() -> None:
    assert "junts" in sole_unblockers(government("spain-2023", "2023-11-08"))
    assert government("spain-2023", "2023-11-09").verdict is CAN


# --- Sweden ----------------------------------------------------------------------------------------------------------


# VG and Agderposten, 16 January 2019: V will abstain; C and L had decided to on 12 and 13 January
def test_c_l_and_v_tolerating_lofven_it_could_not_fail_on_17_january_2019() -> None:
    assert numbers(sitting("sweden-2018", "2019-01-17")) == (WILL, 175, 70 + 62 + 22)
    assert recorded("sweden-2018", "2019-01-18") == ["passed"]


# Dagens industri, 7 July 2021: the rent reform is dropped and V yields; M 70, SD 62, KD 22, L 19 and an independent
# make 174, and 175 reject him
def test_one_member_decided_in_sweden_in_july_2021() -> None:
    assert "v" in sole_unblockers(government("sweden-2021", "2021-07-05"))
    assert numbers(sitting("sweden-2021", "2021-07-06")) == (WILL, 175, 174)


# NTB in ABC Nyheter, 23 November 2021: V votes no as things stand, and agrees on pensions that evening
def test_v_m_or_sd_alone_could_have_unblocked_sweden_on_22_november_2021() -> None:
    assert sole_unblockers(government("sweden-2021", "2021-11-22")) == {"v", "m", "sd"}
    later = sitting("sweden-2021", "2021-11-23")  # 174 against, and one who had said nothing
    assert (later.verdict, later.shortfall, later.undeclared) == (CAN, 1, 1)
    assert recorded("sweden-2021", "2021-11-24") == ["passed"]


# --- Lebanon ---------------------------------------------------------------------------------------------------------


# The National, 14 June 2023: Frangieh's camp leaves before a second ballot; without its 44 nobody has more than 84
def test_nobody_could_reach_86_in_lebanon_on_13_june_2023() -> None:
    election = next_election(fm.load("lebanon-2022").on("2023-06-13"))
    assert election is not None
    azour = next(
        prospect.analysis.threshold for prospect in election.best if prospect.candidate == "azour"
    )
    assert azour is not None
    assert (azour.counts, azour.required, azour.at_best) == ("present", 86, 84)


def test_the_brief_for_lebanon_on_13_june_2023_is_of_the_boycott_that_stops_azour() -> None:
    answer = fm.brief(fm.load("lebanon-2022").on("2023-06-13")).answer
    assert (answer.counts, answer.required, answer.at_most) == ("present", 86, 84)


def test_nobody_could_form_a_government_in_lebanon_before_a_president_was_elected() -> None:
    assert [vote.step for vote in government("lebanon-2022", "2023-06-13").question.votes] == [
        "president",
        "confidence",
    ]


# LBCI, 8 January 2025: the list of those who vote for Joseph Aoun; on the 9th 71, then 99 after the Shia duo's visit
def test_joseph_aoun_lacked_the_86_votes_until_amal_and_hezbollah_gave_way() -> None:
    eve = sitting("lebanon-2022", "2025-01-08")  # their own candidate has just endorsed him
    assert (eve.verdict, eve.shortfall) == (Verdict.CAN, 11)
    held_out = fm.assume(eve.situation, "Amal and Hezbollah vote against Joseph Aoun").after
    assert getattr(fm.analyze(held_out, "sitting"), "verdict", None) is CANNOT
    assert recorded("lebanon-2022", "2025-01-09") == ["failed", "passed"]


# --- Greece ----------------------------------------------------------------------------------------------------------


# Associated Press, 11 May 2012: ND 108 and PASOK 41 make 149 of 300; DIMAR wants no government without SYRIZA
def test_two_members_of_dimar_were_needed_in_athens_on_14_may_2012() -> None:
    assert defectors_needed(government("greece-2012", "2012-05-14"), "dimar-only-with-syriza") == 2


# Kathimerini, 23 December 2014: 168 for Dimas; 180 needed at the third ballot
def test_the_greek_president_was_out_of_reach_on_28_december_2014() -> None:
    assert numbers(sitting("greece-2014", "2014-12-28")) == (CANNOT, 180, 168)
    assert on("greece-2014", "2014-12-29").state.dissolution is not None


def test_the_new_greek_chamber_elects_the_president_once_the_old_one_failed() -> None:
    analysis = analyze("greece-2014", "2015-02-17", "president")
    assert [vote.step for vote in analysis.question.votes] == ["president_new_house"]


# 160 votes of ND and its friends: 180 are asked at the third ballot, 151 at the fourth (article 32 since 2019)
@pytest.mark.parametrize(
    ("day", "verdict", "required"), [("2025-02-05", CANNOT, 180), ("2025-02-11", WILL, 151)]
)
def test_the_same_160_fell_short_at_the_third_ballot_of_2025_and_sufficed_at_the_fourth(
    day: str, verdict: Verdict, required: int
) -> None:
    assert numbers(sitting("greece-2025", day)) == (verdict, required, 160)


# --- Germany ---------------------------------------------------------------------------------------------------------


# Bild and Süddeutsche Zeitung: the SPD goes into opposition on 24 September 2017, the FDP walks out on 19 November
def test_spd_or_fdp_could_each_unblock_germany_on_20_november_2017() -> None:
    analysis = government("germany-2017", "2017-11-20")
    assert {"spd", "fdp"} <= sole_unblockers(analysis)
    assert all(
        {"spd-opposition", "fdp-walks-out"} <= set(conflict) for conflict in analysis.conflict_sets
    )


# --- Bulgaria --------------------------------------------------------------------------------------------------------


# ExBulletin, 26 April 2021: Trifonov forms no government and takes no support; Sputnik, 5 May: the mandates come back
def test_only_itn_could_have_saved_the_bulgarian_parliament_on_4_may_2021() -> None:
    analysis = government("bulgaria-2021", "2021-05-04")
    assert "stefanova" not in analysis.candidates  # she gave the mandate back on 28 April
    without_itn = analysis.find_routes(without=["itn"]).routes
    assert without_itn
    assert all(route.broken for route in without_itn)


# The Sofia Globe, 16 May 2023: PP-DB backs no government of GERB; bne IntelliNews, 22 May: the two agree
def test_pp_db_could_unblock_bulgaria_alone_on_21_may_2023_and_did_the_next_day() -> None:
    assert "ppdb" in sole_unblockers(government("bulgaria-2022", "2023-05-21"))
    assert government("bulgaria-2022", "2023-05-22").verdict is WILL


# Associated Press, 15 January 2025: APS joins; GERB 69, ITN 18, BSP 20 and APS 19 make 126 of 240, 121 needed
def test_aps_made_it_126_in_sofia_on_15_january_2025() -> None:
    assert "aps" in sole_unblockers(government("bulgaria-2024", "2025-01-14"))
    eve = sitting("bulgaria-2024", "2025-01-15")
    assert (eve.verdict, eve.count.composition.majority, eve.promised) == (WILL, 121, 126)


# --- Ireland ---------------------------------------------------------------------------------------------------------


# The Irish Times, 14 April 2016: Kenny fails again; LidTime: that evening FF agrees to talk on letting FG in
def test_fianna_fail_could_unblock_the_dail_alone_on_13_april_2016_and_moved_the_next_evening() -> (
    None
):
    assert "ff" in sole_unblockers(government("ireland-2016", "2016-04-13"))
    assert recorded("ireland-2016", "2016-04-14") == ["failed", "failed"]
    assert government("ireland-2016", "2016-04-14").verdict is CAN


# TheJournal, 5 May 2016: the fifteen independents had not decided; FG 50, Zappone and Lowry were certain, 58 needed
def test_six_of_the_undecided_were_needed_in_dublin_on_5_may_2016() -> None:
    assert government("ireland-2016", "2016-05-05").shortfall == 58 - 50 - 2
    assert recorded("ireland-2016", "2016-05-06")[0] == "passed"


# --- Israel ----------------------------------------------------------------------------------------------------------


# Hamodia, 29 May 2019: four ministries offered to Labor in place of Yisrael Beytenu; the bloc without it has 60 of 120
def test_one_member_of_labor_would_have_done_in_jerusalem_on_28_may_2019() -> None:
    assert defectors_needed(government("israel-2019-04", "2019-05-28"), "labor-no-netanyahu") == 1
    assert on("israel-2019-04", "2019-05-30").state.dissolution is not None


# ANI and The Times of Israel, 20 November 2019: Liberman joins neither side, and the right negotiates as one
def test_liberman_or_the_right_could_unblock_israel_on_20_november_2019() -> None:
    assert {"right_bloc", "yb"} <= sole_unblockers(government("israel-2019-09", "2019-11-20"))


# The Times of Israel, 26 March 2020: Gantz is elected Speaker with the votes of the right, and his alliance breaks
def test_blue_and_white_could_unblock_israel_alone_on_25_march_2020_and_did_the_next_day() -> None:
    assert "blue_white" in sole_unblockers(government("israel-2020", "2020-03-25"))
    assert government("israel-2020", "2020-03-26").verdict is CAN


# Israel National News, 13 June 2021: 60 to 59, one of Ra'am's four abstaining after all
def test_sixty_one_had_declared_for_bennett_on_12_june_2021() -> None:
    eve = sitting("israel-2021", "2021-06-12")
    assert (eve.verdict, eve.promised) == (WILL, 61)
    assert recorded("israel-2021", "2021-06-13")[-1] == "passed"


# --- elsewhere -------------------------------------------------------------------------------------------------------


# Kliker.info, 29 June 2011: there is a chance only if SDS or SNSD abstains; Eurasia.ro, 14 July: two thirds of the
# members from Republika Srpska vote against
def test_sds_or_snsd_could_each_have_let_kukic_in_on_13_july_2011() -> None:
    assert {"sds", "snsd"} <= sole_unblockers(government("bosnia-2010", "2011-07-13"))
    assert recorded("bosnia-2010", "2011-07-14") == ["failed"]
    # The six parties agreed, and Bevanda passed.
    assert sitting("bosnia-2010", "2012-01-11").verdict is WILL
    assert recorded("bosnia-2010", "2012-01-12") == ["passed"]


def test_sda_and_df_held_up_the_nomination_in_sarajevo_in_2019() -> None:
    assert sole_unblockers(government("bosnia-2018", "2019-08-19")) == {"sda", "df"}


# Reformatorisch Dagblad, 21 July 2011: CD&V will talk without the N-VA
def test_cdv_could_unblock_belgium_alone_on_19_july_2011_and_let_go_two_days_later() -> None:
    assert "cdv" in sole_unblockers(government("belgium-2010", "2011-07-19"))
    assert government("belgium-2010", "2011-07-21").verdict is CAN


# The Irish Times, 30 January 2024: the DUP's executive accepts in the night; it had refused a Speaker since May 2022
@pytest.mark.parametrize(
    ("name", "day", "party"),
    [("northern-ireland-2022", "2024-01-29", "dup"), ("northern-ireland-2017", "2020-01-09", "sf")],
)
def test_one_party_had_northern_ireland_in_its_hands(name: str, day: str, party: str) -> None:
    analysis = government(name, day)
    assert (sole_unblockers(analysis), len(analysis.correction_sets)) == ({party}, 1)


# CTK in the Prague Business Journal, 10 July 2018: ANO 78, ČSSD 15 and KSČM 15 make 108 of 200
def test_the_communists_made_it_108_in_prague_on_10_july_2018() -> None:
    # ANO alone has 78, and 101 are needed if all come.
    assert government("czechia-2017", "2018-01-15").verdict is CANNOT
    eve = sitting("czechia-2017", "2018-07-10")
    assert (eve.verdict, eve.promised) == (WILL, 78 + 15 + 15)


# HVG, 10 March 2022: 133 members signed for Novák, two thirds of 199
def test_exactly_133_had_signed_for_the_hungarian_president_on_9_march_2022() -> None:
    assert numbers(sitting("hungary-2022", "2022-03-09")) == (ON_PAPER, 133, 133)


# De Telegraaf, 31 August and 30 September 2021: D66 gives up a government with both parties of the left
def test_vvd_or_d66_could_each_unblock_the_netherlands_on_29_september_2021() -> None:
    assert {"vvd", "d66"} <= sole_unblockers(government("netherlands-2021", "2021-09-29"))
    assert government("netherlands-2021", "2021-09-30").verdict is CAN


# profil, 4 January 2025: Nehammer ends the talks with the SPÖ; Kurier: on the 5th the ÖVP turns to Kickl
def test_the_ovp_could_unblock_austria_in_two_ways_on_4_january_2025_and_chose_kickl() -> None:
    analysis = government("austria-2024", "2025-01-04")
    assert {"ovp-not-with-spo", "ovp-no-kickl"} <= {
        key for keys in analysis.correction_sets for key in keys
    }
    assert government("austria-2024", "2025-01-05").verdict is CAN
    # These talks had broken off too.
    assert government("austria-2024", "2025-02-12").verdict is CANNOT


def test_thirty_two_of_sixty_three_were_enough_in_iceland_on_10_january_2017() -> None:
    analysis = government("iceland-2016", "2017-01-10")
    assert (analysis.verdict, analysis.promised) == (WILL, 32)


def test_a_signed_coalition_gives_the_others_no_position_on_merz() -> None:
    positions = government("germany-2025", "2025-05-05").positions
    silent = {position.party for position in positions if position.kind == "undeclared"}
    assert silent == {"afd", "gruene", "linke", "ssw"}


def test_the_agreement_of_2_june_2021_does_not_bind_chikli() -> None:
    positions = government("israel-2021", "2021-06-02").positions
    in_favor = [position.members for position in positions if position.kind is Position.FOR]
    assert sum(members.seats for members in in_favor) == 61
