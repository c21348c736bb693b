"""Events that once claimed more than their sources say."""

import re

import pytest

import formateur as fm
from formateur.history.succession import elections_of
from formateur.record.derived.bargaining import rounds_of_talks
from helpers.samples import POLITIES


@pytest.mark.parametrize("name", ["siyada-party-refuses-maliki", "jamahir-refuses-maliki"])
def test_a_refusal_that_is_our_reading_is_inferred(name: str) -> None:
    assert fm.load("iraq").on("2026-01-24").commitments[name].commitment.basis == "inferred"


def test_indonesia_has_no_change_of_government_on_18_december_1948() -> None:
    assert "1948-12-18" not in [str(entry.day) for entry in fm.load("indonesia").history]


def test_the_dups_quarrel_over_trade_is_not_with_sinn_fein() -> None:
    disputes = fm.load("northern-ireland").on("2023-12-19").disputes
    sides = {span.entry.id: span.dispute.between for span in disputes}
    assert sides["protocol"] == sides["windsor"] == sides["final-offer"] == ("dup",)


def test_the_psoe_refused_rajoy_on_the_day_after_the_election() -> None:
    situation = fm.load("spain").on("2016-06-27")
    assert "psoe-no-rajoy" in situation.commitments
    assert all(talks.is_over for talks in rounds_of_talks(situation))


def test_sadrs_alliances_of_june_2018_were_separate() -> None:
    rounds = rounds_of_talks(fm.load("iraq").on("2018-06-23"))
    partners = [sorted(talks.members - {"sairoon"}) for talks in rounds if talks.is_running]
    assert partners == [["hikma", "wataniya"], ["fatah"], ["nasr"]]


def test_zimbabwes_agreement_keeps_the_day_of_its_signing() -> None:
    deal = rounds_of_talks(fm.load("zimbabwe").on("2009-02-02"))[-1]
    assert str(deal.entry.day) == "2008-09-15"


def test_the_revolt_against_khan_is_told() -> None:
    assert "About 24 lawmakers" in " ".join(
        fm.brief("Pakistan", date="2022-03-27").render().split()
    )


# One election's list, as opposed to a party: "Kurdistan Coalition (PUK and Gorran)".
ONE_LIST = re.compile(r"\(.* and .*\)|elected as|, with | with .* and ")
LASTING_LISTS = {("iraq", "kurdistan_list")}


@pytest.mark.parametrize("name", POLITIES)
def test_no_party_has_the_name_of_one_elections_list_in_all_years(name: str) -> None:
    polity = fm.load(name)
    for key, party in polity.file.parties.items():
        if party.independents or (name, key) in LASTING_LISTS:
            continue
        days = [entry.day for entry, result in elections_of(polity) if key in result.seats]
        assert sum(bool(ONE_LIST.search(party.on(day).name)) for day in days) <= 1, party.name
