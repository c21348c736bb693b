"""The table of outcomes fits the record, and tells which commitments were broken."""

import pytest
from score_routes import (
    Evening,
    RankedRoute,
    fixed_evening,
    is_broken,
    parse_outcome,
    read_outcomes,
)
from scored_cases import fixed_cases

from formateur.storage.files import load_period

ROWS = read_outcomes()


@pytest.mark.parametrize("name", ROWS)
def test_every_row_names_parties_people_and_sources_on_record(name: str) -> None:
    formation = load_period(name)
    cited = {source for entry in formation.entries for source in entry.event.sources}
    for row in ROWS[name]:
        parse_outcome(formation, row)
        assert set(row["sources"].split()) <= cited


def test_a_party_that_is_not_on_record_is_refused() -> None:
    row = ROWS["germany-2017"][0] | {"for": "whigs"}
    with pytest.raises(ValueError, match="does not know whigs"):
        parse_outcome(load_period("germany-2017"), row)


def test_the_spd_and_not_the_fdp_went_back_on_november_2017() -> None:
    formation = load_period("germany-2017")
    situation = formation.on("2017-11-20")
    outcome = parse_outcome(formation, ROWS["germany-2017"][0])
    assert is_broken(situation.commitments["spd-opposition"].commitment, situation, outcome)
    assert not is_broken(situation.commitments["fdp-walks-out"].commitment, situation, outcome)


def test_the_stricter_rank_needs_the_winner_as_leader() -> None:
    formation = load_period("germany-2017")
    outcome = parse_outcome(formation, ROWS["germany-2017"][0])
    routes = (
        RankedRoute(frozenset({"spd-opposition", "fdp-walks-out"}), "merkel"),
        RankedRoute(frozenset({"spd-opposition"}), "schulz"),
        RankedRoute(frozenset({"spd-opposition"}), "merkel"),
    )
    situation = formation.on("2017-11-20")
    evening = Evening(situation, "government", outcome, frozenset({"spd-opposition"}), routes)
    assert (evening.rank(), evening.rank(same_leader=True)) == (2, 3)


@pytest.mark.slow
def test_the_route_of_history_ranks_no_worse_than_its_floors() -> None:
    ranks = [fixed_evening(case).rank() for case in fixed_cases("route")]
    assert len(ranks) == 38
    assert ranks.count(1) >= 23
    assert sum(rank in (1, 2, 3) for rank in ranks) >= 33
