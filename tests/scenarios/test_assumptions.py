"""Scenarios as a journalist words them: what each sentence means, and that none is applied in part."""

from functools import cache
from typing import Any

import pytest

import formateur as fm
from formateur.errors import SentenceError
from formateur.record.descriptions import describe_commitment
from formateur.record.model.commitments import Votes

PlaceAndDay = tuple[str, str]
GERMANY, ISRAEL = ("Germany", "2025-11-01"), ("Israel", "2020-03-17")
BRITAIN, AMERICA = ("United Kingdom", "2025-11-01"), ("United States", "2025-11-01")
FRANCE, POLAND = ("France", "2025-11-20"), ("Poland", "2025-11-01")
THURINGIA = ("thuringia-2019", "2020-02-03")
POLL = "CDU/CSU 28%, AfD 22%, SPD 18%, Greens 12%, Left 10%"


@cache
def situation_on(name: str, day: str) -> fm.Situation:
    return fm.load(name).on(day)


def assume(where: PlaceAndDay, *sentences: str) -> fm.Scenario:
    return fm.assume(situation_on(*where), *sentences)


def added_terms(scenario: fm.Scenario) -> list[dict[str, Any]]:
    return [
        active.commitment.model_dump(
            mode="json", exclude_defaults=True, exclude={"id", "by", "depth"}
        )
        for commitment_id, active in scenario.after.commitments.items()
        if commitment_id not in scenario.before.commitments
    ]


def broken(scenario: fm.Scenario) -> list[str]:
    return [describe_commitment(active.commitment, scenario.before) for active in scenario.broken]


def government_seats(situation: fm.Situation) -> int:
    parties = situation.parties_of(situation.cabinet.parties + situation.cabinet.support)
    return sum(situation.composition().parties.get(party, 0) for party in parties)


@pytest.mark.parametrize(
    ("where", "sentence", "wording", "terms"),
    [
        (BRITAIN, "90 Labour MPs rebel", "90 members of Labour will vote against the government.", {"members": 90, "votes": "against"}),
        (GERMANY, "5 SPD members abstain", "5 members of the SPD will abstain in every vote.", {"members": 5, "votes": "abstain"}),
        (GERMANY, "Three Greens vote with the government", "3 of the Greens will vote with the government.", {"members": 3, "votes": "for"}),
        (AMERICA, "12 Republicans are absent", "12 of the Republicans will be absent from every vote.", {"members": 12, "votes": "absent"}),
        (AMERICA, "4 Republican senators vote for the veto override", "4 of the Republicans in the Senate will vote for the veto override.", {"members": 4, "chamber": "upper", "votes": "for", "motion": "veto"}),
        (AMERICA, "Senate Democrats vote to impeach Trump", "The Democrats in the Senate will vote for impeachment.", {"chamber": "upper", "votes": "for", "motion": "impeachment"}),
        (("Germany", "2024-12-20"), "2 independents vote for Scholz", "2 of the independents will vote for Olaf Scholz.", {"members": 2, "backs": {"candidate": ["scholz"]}}),
        (FRANCE, "The Socialists vote for censure", "The Socialists will vote for censure.", {"votes": "for", "motion": "censure"}),
        (FRANCE, "The Socialists vote against the budget", "The Socialists will vote against the budget.", {"votes": "against", "motion": "budget"}),
        (FRANCE, "The Socialists abstain on the bill", "The Socialists will abstain on the bill.", {"votes": "abstain", "motion": "bill"}),
        (GERMANY, "The Left stays away from the vote of no confidence", "The Left will be absent from the vote on censure.", {"votes": "absent", "motion": "censure"}),
        (ISRAEL, "Shas joins Gantz", "Shas will vote for Benny Gantz.", {"backs": {"candidate": ["gantz"]}}),
        (ISRAEL, "Shas joins Gantz's government", "Shas will vote for Benny Gantz.", {"backs": {"candidate": ["gantz"]}}),
        (THURINGIA, "CDU votes for Kemmerich from the third ballot on", "The CDU will vote for Thomas Kemmerich, at the third ballot.", {"ballots": ["third"], "backs": {"candidate": ["kemmerich"]}}),
        (THURINGIA, "CDU votes for Kemmerich in the third round", "The CDU will vote for Thomas Kemmerich, at the third ballot.", {"ballots": ["third"], "backs": {"candidate": ["kemmerich"]}}),
        (THURINGIA, "CDU votes for Kemmerich from the second ballot on", "The CDU will vote for Thomas Kemmerich from the second ballot on.", {"second_choice": {"candidate": ["kemmerich"]}}),
    ],
)  # fmt: skip
def test_a_vote_becomes_a_commitment_whose_wording_means_the_same(
    where: PlaceAndDay, sentence: str, wording: str, terms: dict[str, Any]
) -> None:
    scenario = assume(where, sentence)
    assert (scenario.assumptions, added_terms(scenario)) == ((wording,), [terms])
    assert added_terms(assume(where, wording)) == [terms]
    assert (scenario.after.seats, scenario.after.cabinet) == (
        situation_on(*where).seats,
        situation_on(*where).cabinet,
    )


@pytest.mark.parametrize(
    ("where", "sentence", "wording"),
    [
        (GERMANY, "What if the SPD leaves the cabinet?", "The SPD leaves the cabinet."),
        (GERMANY, "What would happen if the SPD were to quit the coalition?", "The SPD leaves the cabinet."),
        (GERMANY, "What if Merz would resign?", "Friedrich Merz resigns as chancellor."),
        (GERMANY, "snap election", "Germany's parliament is dissolved."),
        (GERMANY, "The Greens replace the SPD", "The SPD leaves the cabinet. The Greens join the cabinet."),
        (GERMANY, "The Greens join the coalition instead of the SPD", "The SPD leaves the cabinet. The Greens join the cabinet."),
        (AMERICA, "The Democrats vote for the budget in the upper house", "The Democrats in the Senate will vote for the budget."),
        (("iraq-2021", "2022-02-06"), "The KDP and Siyada both end their boycott", "The KDP's boycott of the election of a president ends. Siyada's boycott of the election of a president ends."),
        (GERMANY, "The Greens rule out the CSU", "The Greens will take no part in a government with the CSU."),
        (THURINGIA, "The FDP rules out Ramelow", "The FDP will not vote for Bodo Ramelow."),
        (GERMANY, "The Greens join Merz", "The Greens join the cabinet."),
        (GERMANY, "SPD leaves the cabinet and the Greens join", "The SPD leaves the cabinet. The Greens join the cabinet."),
        (GERMANY, "SPD leaves the cabinet but abstains on the budget", "The SPD leaves the cabinet. The SPD will abstain on the budget."),
        (GERMANY, "20 SPD MPs rebel and 10 abstain", "20 members of the SPD will vote against the government. 10 members of the SPD will abstain in every vote."),
        (POLAND, "10 PiS deputies defect", "10 members leave Law and Justice to sit as independents."),
        (POLAND, "10 PiS deputies defect to PSL", "10 members leave Law and Justice to join the Polish People's Party."),
        (("Israel", "2025-07-15"), "Shas leaves the cabinet", "Shas leaves the cabinet."),
        (THURINGIA, "FDP votes for Kemmerich from the third ballot on", "The FDP will vote for Thomas Kemmerich, at the third ballot."),
    ],
)  # fmt: skip
def test_every_clause_is_understood_and_printed_back(
    where: PlaceAndDay, sentence: str, wording: str
) -> None:
    scenario, repeated = assume(where, sentence), assume(where, wording)
    assert " ".join(scenario.assumptions) == " ".join(repeated.assumptions) == wording
    assert (scenario.after.seats, scenario.after.cabinet) == (
        repeated.after.seats,
        repeated.after.cabinet,
    )


@pytest.mark.parametrize("sentence", ["The government resigns", "The government falls"])
def test_a_government_with_two_heads_cannot_go_without_naming_an_office(sentence: str) -> None:
    with pytest.raises(SentenceError, match="no single head of government; name the office"):
        assume(("Northern Ireland", "2025-10-27"), sentence)


def test_defectors_take_their_seats_with_them() -> None:
    scenario = assume(POLAND, "10 PiS deputies defect to PSL")
    before, after = (side.composition().parties for side in (scenario.before, scenario.after))
    assert sorted(
        after[party] - before[party] for party in before if after[party] != before[party]
    ) == [-10, 10]


def test_a_party_that_leaves_but_keeps_voting_with_the_government_still_counts() -> None:
    after = assume(
        ("Czechia", "2025-12-31"), "SPD leaves the government but keeps voting with it"
    ).after
    assert (after.side_of("spd"), government_seats(after)) == ("support", 108)


@pytest.mark.parametrize("rest", ["Others 10%", "other parties 10%", "FDP <5%", "FDP under 5%"])
def test_the_rest_of_a_poll_wins_no_seats(rest: str) -> None:
    after = assume(GERMANY, f"{POLL}, {rest}").after
    assert after.composition().parties == assume(GERMANY, POLL).after.composition().parties
    assert government_seats(after) == 322


@pytest.mark.parametrize(
    ("sentence", "reason"),
    [
        (f"{POLL}, FDP <8%", "may win seats"),
        (f"{POLL}, FDP -5%", "gains and losses"),
        (f"{POLL}, Others 30%", "add up to 120 %"),
        ("CDU 164.9, CSU 44, SPD 120, AfD 152, Greens 85, Left 64, SSW 1", "whole numbers"),
        ("CDU 200.5, SPD 150", "whole numbers"),
        ("CDU–SPD states 40.5, SPD–Green states 29 in the Bundesrat", "whole numbers"),
        ("CDU–SPD states 1, SPD–Green states 29, CDU–SPD states 40 in the Bundesrat", "once"),
        (
            "Merz wins a vote of confidence (400 in favour, 200 against, 330 in favour)",
            "understood",
        ),
        ("200 SPD MPs rebel", "120 seats in the Bundestag, fewer than 200"),
        ("100 SPD MPs rebel and 100 abstain", "fewer than 200"),
        ("The Greens or the Left join the cabinet", "two scenarios"),
        ("The SPD leaves the cabinet with the CSU", "more than one thing"),
        ("The SPD does not vote for the budget", "more than one thing"),
        ("The Greens back Ada Amber", "the record knows no Ada Amber"),
    ],
)
def test_an_impossible_or_ambiguous_scenario_is_refused_with_the_reason(
    sentence: str, reason: str
) -> None:
    with pytest.raises(fm.SentenceError, match=reason):
        assume(GERMANY, sentence)


@pytest.mark.parametrize(
    "sentence",
    [
        "SPD leaves the cabinet but keeps voting with it on defence",
        "SPD leaves the cabinet but not the coalition",
        "SPD leaves the cabinet except Pistorius",
        "SPD leaves the cabinet (but 20 MPs stay)",
        "SPD leaves the cabinet for a month",
        "SPD leaves the cabinet for now",
        "After a row, the SPD leaves the cabinet",
        "The SPD, which loses 20 members, leaves the cabinet",
        "Merz resigns and Söder takes over",
        "20 SPD MPs rebel over welfare",
        "20 SPD and CDU MPs rebel",
        "The Greens vote for the budget but against the bill",
        "young CDU members vote against the bill",
        "left-wing SPD MPs rebel",
        "SPD rebels vote against the budget",
    ],
)
def test_a_partly_understood_sentence_is_refused_with_a_valid_suggestion(
    sentence: str,
) -> None:
    with pytest.raises(fm.SentenceError) as refusal:
        assume(GERMANY, sentence)
    assert 1 <= len(refusal.value.choices) <= 5
    for suggestion in refusal.value.choices:
        assert assume(GERMANY, suggestion).assumptions


@pytest.mark.parametrize(
    "sentence",
    [
        "Shas leaves the cabinet",
        "United Torah Judaism leaves the cabinet",
        "The Greens join Shas",
        "The Greens back Blue Sky",
        "Shas joins Merz",
    ],
)
def test_an_unknown_name_never_becomes_a_person(sentence: str) -> None:
    with pytest.raises(fm.SentenceError):
        assume(GERMANY, sentence)


def test_a_party_that_changes_sides_breaks_its_commitment() -> None:
    scenario = assume(ISRAEL, "Shas joins Gantz")
    assert broken(scenario) == ["Shas' support for Benjamin Netanyahu as prime minister"]
    assert scenario.broken[0].commitment.id not in scenario.after.commitments


def test_rebels_break_the_party_line_and_it_still_binds_the_others() -> None:
    scenario = assume(ISRAEL, "6 Likud MKs abstain")
    assert broken(scenario) == ["Likud's support for Benjamin Netanyahu as prime minister"]
    assert scenario.broken[0].commitment.id in scenario.after.commitments


def test_joining_a_cabinet_breaks_a_refusal_to_govern_together() -> None:
    assert broken(assume(GERMANY, "AfD joins the cabinet")) == [
        "the CDU's refusal to rely on the AfD",
        "the CSU's refusal to rely on the AfD",
        "the SPD's refusal to govern with the AfD",
    ]
    assert broken(assume(GERMANY, "5 SPD members abstain")) == []


def test_a_vote_at_one_ballot_leaves_a_refusal_in_force_at_the_others() -> None:
    scenario = assume(THURINGIA, "The CDU abstains on Ramelow in the third ballot")
    assert broken(scenario) == [
        "the CDU's refusal to govern with the Left or the AfD",
        "the CDU's refusal of Bodo Ramelow",
    ]
    assert added_terms(scenario) == [
        {
            "ballots": ["first", "second"],
            "lasts": "standing",
            "firmness": "red line",
            "never_with": ["linke", "afd"],
        },
        {"ballots": ["first", "second"], "refuses": {"candidate": ["ramelow"]}},
        {"ballots": ["third"], "abstains": {"candidate": ["ramelow"]}},
    ]


def test_accepting_one_party_leaves_the_refusal_of_another() -> None:
    scenario = assume(THURINGIA, "The CDU accepts a government with the Left")
    (refusal,) = scenario.broken
    assert scenario.after.commitments[refusal.commitment.id].commitment.subject == ("afd",)


def test_a_later_vote_on_the_same_motion_replaces_the_earlier() -> None:
    sentences = ("vote for the budget", "vote for the bill", "vote against the budget")
    scenario = assume(GERMANY, *(f"The Greens {sentence}" for sentence in sentences))
    assert added_terms(scenario) == [
        {"votes": "for", "motion": "bill"},
        {"votes": "against", "motion": "budget"},
    ]


def test_a_commitment_is_assumed_as_it_is_and_keeps_a_free_id() -> None:
    rebels = Votes(id="rebels", by=("spd",), members=5, votes="against")
    after = fm.assume(situation_on(*GERMANY), rebels, rebels).after
    assert after.commitments["rebels"].commitment == rebels
    assert after.commitments["rebels-2"].commitment.members == 5


@pytest.mark.parametrize(
    "result",
    ["CDU 200, AfD, SPD 130", "CDU 200, SPD 130, 100", "CDU/CSU 40%, AfD, SPD 30%, Left 25%"],
)
def test_a_result_that_lacks_a_figure_or_a_name_is_refused(result: str) -> None:
    with pytest.raises(fm.SentenceError):
        assume(GERMANY, result)


def test_a_resignation_where_no_office_leads_asks_for_the_office() -> None:
    with pytest.raises(fm.SentenceError, match="no single head of government; name the office"):
        assume(("Northern Ireland", "2025-11-01"), "Michelle O'Neill resigns")


def test_a_poll_may_have_changes_in_brackets_but_no_lower_limit() -> None:
    with_change = assume(GERMANY, POLL.replace("28%", "28% (+2)"))
    assert with_change.assumptions == assume(GERMANY, POLL).assumptions
    with pytest.raises(fm.SentenceError, match="give the share"):
        assume(GERMANY, f"{POLL}, FDP >5%")


@pytest.mark.parametrize(
    "sentence",
    [
        "16 CDU/CSU members defect",
        "16 CDU/CSU members defect to the SPD",
        "16 members leave the CDU/CSU to form New Right",
        "16 members leave the SPD to join the CDU/CSU",
        "The SPD merges into the CDU/CSU",
    ],
)
def test_members_move_between_parties_and_not_blocs(sentence: str) -> None:
    with pytest.raises(SentenceError, match="the CDU or the CSU"):
        fm.assume(situation_on(*GERMANY), sentence)


@pytest.mark.parametrize("country", ["Spain", "Italy", "Israel", "Poland", "Greece"])
def test_after_a_dissolution_a_fall_leads_to_the_election(country: str) -> None:
    dissolved = fm.assume(situation_on(country, "2025-11-01"), "parliament is dissolved").after
    scenario = fm.assume(dissolved, "the government resigns")
    assert scenario.after.awaits_government
    assert scenario.after.stage is None
    keys = [sentence.key for sentence in fm.what_if(scenario).lead]
    assert keys == ["scenario-falls", "scenario-election-next"]


def test_a_chamber_that_sits_on_may_still_elect_a_successor() -> None:
    scenario = fm.assume(situation_on("Germany", "2025-01-15"), "the government resigns")
    assert scenario.after.stage == "proposal"
    assert "scenario-election-next" in [sentence.key for sentence in fm.what_if(scenario).lead]
