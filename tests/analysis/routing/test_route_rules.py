"""Each rule on routes, on a day of closed history: the route that it demotes, and its reason."""

import pytest

import formateur as fm
from formateur.analysis.routing.route_rules import RULES, RouteRule
from formateur.cli import run
from formateur.report.document.messages import phrase
from formateur.report.document.sections import Routes

# By rule: place, day and goal; the route's leader or leading party; the parties that it turns on.
CASES = {
    "failed_candidate": ("Spain 2016-03-10", "sanchez", "compromis dl erc podemos psoe"),
    "disowned_candidate": (
        "Iraq 2022-03-31 government",
        "jaafar_sadr",
        "azm kdp puk sadrists taqaddum",
    ),
    "against_custom": ("Iraq 2010-04-01", "kurdistan_list", "sadrists state_of_law"),
    "minor_party_leads": ("Iceland 1949-10-24", "a", "ip"),
    "drops_own_candidate": ("Austria 2025-01-05", "stocker", "fpo"),
    "splits_joint_group": ("Germany 2017-10-25", "merkel", "afd cdu csu fdp"),
    "ally_walks_out": ("Spain 2016-08-30", "rajoy", "up"),
    "far_from_leader": ("Spain 2016-03-10", "rajoy", "podemos"),
    "far_from_government": ("France 2024-10-20 budget", None, "gdr soc"),
    "shunned_rival": ("Ireland 2016-02-27", "ff", "fg"),
    "junior_partner_leads": ("Germany 2024-11-20", "cdu_csu", "spd"),
    "unseats_own_head": ("Portugal 2015-10-22", "costa", "cds psd"),
    "just_parted": ("Germany 2024-11-20", "spd", "fdp gruene"),
    "unlikely_newcomer": ("Germany 2024-11-20", "spd", "cdu_csu"),
    "no_crisis": ("Ireland 2021-01-10", "ff", "fg other_ind"),
    "opposite_ends": ("Sweden 2018-11-20", "lofven", "m v"),
    "same_government": ("Germany 2025-06-01", "cdu", "spd"),
    "shunned_party": (
        "Germany 2025-06-01 amendment",
        None,
        "afd states_cdu_gruene states_csu_fw states_spd_gruene",
    ),
    "same_partners": ("Iraq 2010-04-01", "iraqiya", "kurdistan_list sadrists"),
    "talks_collapsed": ("Germany 2017-11-20", "merkel", "fdp gruene"),
    "spans_chamber": ("Spain 2023-09-05", "feijoo", "erc"),
    "skips_neighbours": ("Norway 2021-09-23", "store", "h mdg"),
    "main_rival": ("Bulgaria 2023-05-21", "gabriel", "ppdb"),
    "needless_breach": ("Sweden 2018-11-20", "loof", "c m mp sd"),
    "part_of_talks": ("Austria 2024-11-20", "nehammer", "spo"),
    "outside_talks": ("Bulgaria 2025-01-13 government", "zhelyazkov", "itn vaz"),
    "no_mandate": ("Iceland 2016-12-02", "bjarni", "pp sda"),
    "far_costlier": ("Spain 2016-10-25", "rajoy", "cs pdc"),
    "opponent_relents": ("France 2024-10-04", "barnier", "liot soc"),
    "on_paper": ("Czechia 2018-01-09 government", "babis", "cssd kdu"),
    "tied_vote": ("Iceland 1949-10-24", "ip", "a"),
    "leaver_returns": ("Japan 2025-10-10", "takaichi", "dpfp komeito"),
    "arithmetic": ("south-africa 2024-06-10", "ramaphosa", "da"),
}


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.name)
def test_a_rule_demotes_its_route_and_says_why(
    rule: RouteRule, capsys: pytest.CaptureFixture[str]
) -> None:
    asked, leader, parties = CASES[rule.name]
    place, day, *goal = asked.split()
    listed = fm.assess(fm.load(place).on(day), *goal).numbering.first(12).routes
    demoted = [item for item in listed if item.reason == rule.name]
    assert (leader, {*parties.split()}, rule.tier) in [
        (getattr(item.route.leader, "party", item.route.leader), item.route.parties, item.tier)
        for item in demoted
    ]
    assert len(demoted) < len(listed)
    if rule.name == "arithmetic":  # its sentence names the parties, whichever rule demoted it
        assert all(item.strangers for item in demoted)
        assert run(["why", place, day, "--all", "--format", "md"]) == 0
        assert "only arithmetic: the record has no pledge" in capsys.readouterr().out
    else:
        assert rule.name not in phrase("routes-demoted", rule=rule.name)


def test_all_shows_what_was_left_out_with_the_reason() -> None:
    day = fm.load("Germany").on("2017-11-20")
    reason = "talks between these parties have collapsed"
    assert [route.demoted_by for route in fm.why(day).find(Routes)[0].routes] == [None]
    second = fm.why(day, everything=True).find(Routes)[0].routes[1]
    assert (second.demoted_by, reason in second.sentences[-1].text) == ("talks_collapsed", True)


def test_the_only_route_is_shown_even_if_a_rule_demotes_it() -> None:
    (only,) = fm.assess(fm.load("Austria").on("2025-02-13")).routes
    assert (only.number, only.reason) == (1, "talks_collapsed")
