"""After an election or an exit, the largest party and its seats are not the whole answer."""

import pytest

import formateur as fm
from formateur.analysis.assessment import assess
from formateur.history.succession import cabinets
from formateur.history.waits import library_waits, resulting_cabinets
from formateur.storage.files import load_formation
from helpers.samples import sampled


@pytest.mark.parametrize("place", ["britain", "canada", "norway", "sweden"])
def test_a_cabinet_that_stays_on_takes_no_day_to_form(place: str) -> None:
    polity = fm.load(place)
    for election, cabinet in resulting_cabinets(polity).items():
        earlier = [spell for spell in cabinets(polity) if election and spell.began < election]
        if not earlier or polity.formation_on(election):
            continue
        if (earlier[-1].head, set(earlier[-1].parties)) == (cabinet.head, set(cabinet.parties)):
            assert cabinet.days_since_election == 0, election


def test_norway_has_a_wait_for_every_election() -> None:
    days = {wait.election.year: wait.days for wait in library_waits("norway")}
    assert [days[year] for year in (2009, 2013, 2017, 2025)] == [0, 37, 0, 0]


def test_an_alliance_ahead_of_the_largest_party_is_named() -> None:
    assert "Coalition took 73" in fm.why("Australia", date="2010-09-08").headline


@pytest.mark.parametrize(
    ("place", "day", "seats"), [("Latvia", "2006-10-26", [51]), ("Denmark", "2007-11-19", [])]
)
def test_an_outgoing_coalition_is_an_option_if_it_has_won(
    place: str, day: str, seats: list[int]
) -> None:
    rows = fm.coalitions(place, date=day).table("routes").rows
    assert [row["votes_for"] for row in rows if row["status"] == "outgoing"] == seats


@pytest.mark.parametrize(("party", "falls"), [("DUP", True), ("UUP", False), ("Alliance", False)])
def test_power_sharing_ends_with_one_of_its_two_parties(party: str, falls: bool) -> None:
    day = fm.load("Northern Ireland").on("2025-01-01")
    after = fm.assume(day, f"{party} leaves the cabinet").after
    assert (after.state.government_since is None) == falls


@pytest.mark.parametrize("place", sampled(fm.library_polities(), quick=["malaysia"]))
def test_a_bloc_that_is_partly_in_the_cabinet_can_leave(place: str) -> None:
    day = fm.load(place).on()
    inside = set(day.parties_of(day.cabinet.parties))
    for bloc in day.blocs.values():
        members = set(bloc.members)
        is_junior = day.party_of(day.government.head) not in members
        if is_junior and members & inside and members - inside:
            after = fm.assume(day, f"{bloc.name} leaves the cabinet").after
            assert set(after.parties_of(after.cabinet.parties)) == inside - members


def test_a_majority_under_a_president_has_no_candidate() -> None:
    text = " ".join(fm.coalitions("Philippines").render().split())
    assert "presidential system" in text
    assert "candidate" not in text


def test_talks_are_under_the_leader_whom_they_name() -> None:
    talks = fm.assess(fm.load("Israel").on("2021-05-07")).options[0]
    assert (talks.leader, talks.votes) == ("bennett", 62)


@pytest.mark.parametrize("place", ["Slovakia", "Czechia", "Romania"])
def test_a_government_that_survives_is_not_offered_its_fall_first(place: str) -> None:
    day = fm.load(place).on("2024-06-01")
    with pytest.raises(fm.FormateurError, match=r"1\. The government survives"):
        fm.assume(day, "The government survives a vote of no confidence with 70 votes")


def test_failed_votes_are_told_before_their_suspension() -> None:
    lead = " ".join(map(str, fm.brief("nepal-2010", date="2011-01-08").lead))
    assert lead.index("failed at least 16 times") < lead.index("were suspended")


@pytest.mark.parametrize(
    ("place", "day"),
    [("lebanon", "2025-02-26"), ("montenegro", "2020-12-04")],
)
def test_a_cabinet_of_experts_with_a_majority_is_no_minority_government(
    place: str, day: str
) -> None:
    situation = fm.load(place).on(day)
    assert not situation.has_party_cabinet
    assert assess(situation).cabinet_type == "majority"
    assert "minority" not in fm.brief(situation).render()


def test_experts_are_remembered_in_later_periods_and_end_with_their_cabinet() -> None:
    lebanon = fm.load("lebanon")
    assert "minority" not in fm.brief(lebanon.on()).render()
    assert not lebanon.on("2020-04-01").has_party_cabinet
    assert lebanon.on("2021-10-01").has_party_cabinet


@pytest.mark.parametrize(
    "name", sampled(fm.library_formations(), quick=["south-africa-2024", "zimbabwe-2008"])
)
def test_a_leader_who_has_been_sworn_in_is_no_caretaker(name: str) -> None:
    formation = load_formation(name)
    for entry in formation.entries:
        if entry.event.kind == "incident" and " was sworn in " in entry.what.text:
            situation = formation.on(entry.day)
            head = situation.government.head
            if head and entry.what.text.startswith(situation.name(head)):
                assert not situation.government.acting, entry.day


def test_ramaphosa_is_a_caretaker_until_his_oath_and_the_wait_runs_on() -> None:
    polity = fm.load("south-africa")
    assert polity.on("2024-06-18").government.acting
    assert polity.on("2024-06-19").awaits_government
    assert "caretaker" not in fm.brief(polity.on("2024-06-25"), vote="bill").render()
