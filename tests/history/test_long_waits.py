"""The long waits since 2000, the rules of their time, and the deals that ended them."""

from datetime import date, timedelta

import pytest

import formateur as fm
from formateur.history.succession import cabinets
from formateur.history.waits import all_waits, library_waits
from formateur.record.catalog.library import library_polities, polity_id_of
from formateur.report.polity.polity_history import governments
from formateur.storage.polities import library_polity


def deal_text(place: str, day: str) -> str:
    sentences = fm.brief(fm.load(place).on(day)).sentences
    return " ".join(item.text for item in sentences if item.key.startswith("deal-"))


def test_every_long_wait_in_parlgov_since_2000_is_followed() -> None:
    waits = [wait for wait in all_waits() if wait.is_in_parlgov and wait.election.year >= 2000]
    long = {wait.formation for wait in waits if wait.is_hung and wait.days >= 60}
    assert len(long) > 40
    assert long <= set(fm.library_formations())


@pytest.mark.costly
def test_the_37_countries_have_a_rule_of_removal_since_2000() -> None:
    countries = {polity_id_of(wait.formation) for wait in all_waits() if wait.is_in_parlgov}
    assert len(countries | {"cyprus", "switzerland"}) == 37
    for polity in map(library_polity, countries | {"cyprus", "switzerland"}):
        for period in polity.periods(date(2000, 1, 3)):  # Croatia's first election on record
            assert period.constitution.on(period.ends).decision("censure"), period.id


@pytest.mark.parametrize(("place", "day"), [("Italy", "2008-01-23"), ("Romania", "2021-10-04")])
def test_without_the_senates_seats_there_is_no_verdict_on_the_eve_of_a_fall(
    place: str, day: str
) -> None:
    assert [cause.kind for cause in fm.assess(fm.load(place).on(day)).causes] == [
        "uncounted_chambers"
    ]


def test_a_government_is_judged_in_the_chamber_where_it_is_weaker() -> None:
    (threat,) = fm.assess(fm.load("Italy").on("2013-07-01")).causes
    assert (threat.chamber, threat.source) == ("upper", "partner")


def test_a_formateur_who_gives_up_is_the_news_although_he_had_the_votes() -> None:
    reasons = fm.assess(fm.load("Italy").on("2018-05-27")).reasons
    assert [reason.kind for reason in reasons[:2]] == ["ended_mandate", "open_dispute"]


def test_a_party_with_a_majority_is_not_alone_if_a_higher_hurdle_comes_first() -> None:
    coalition = fm.assess(fm.load("Iraq").on("2005-03-11")).causes[0]
    assert (coalition.is_alone, coalition.parties) == (False, ("kurdistan_list",))


def test_after_the_last_informateur_a_formateur_is_read_as_one() -> None:
    day = fm.load("Netherlands").on("2017-06-27")
    assert day.stage == "informateur"
    assert fm.assume(day, "Parliament chose Mark Rutte to form a government").after.stage == "oath"


def test_a_country_has_its_name_of_the_day() -> None:
    names = [fm.load("North Macedonia").on(day).state_name for day in ("2019-02-11", "2019-02-12")]
    assert names == ["Macedonia", "North Macedonia"]


@pytest.mark.costly
def test_the_brief_tells_what_was_won_but_not_under_a_later_government() -> None:
    assert "amnesty" in deal_text("Spain", "2023-11-09")
    assert "special powers" in deal_text("Belgium", "2020-03-16")
    assert "special powers" not in deal_text("Belgium", "2020-10-03")


def test_iraqs_ministries_go_by_custom_and_not_by_the_model() -> None:
    keys = {item.key for item in fm.forecast(fm.load("Iraq").on("2022-10-22")).sentences}
    assert "deadlock-customs" in keys
    assert "deal-expected" not in keys


def test_a_refusal_is_cited_before_an_older_pledge_to_a_rival() -> None:
    block = fm.assess(fm.load("Italy").on("2018-05-28")).causes[0]
    assert block.evidence[0].day == date(2018, 5, 28)


def test_no_wait_runs_on_without_a_parliament() -> None:
    for wait in all_waits():
        if not wait.is_governed and wait.days > 1:
            eve = library_polity(polity_id_of(wait.formation)).on(wait.end_day - timedelta(days=1))
            assert eve.state.election_day == wait.election, wait


def test_a_void_election_ends_its_wait() -> None:
    rows = fm.compare("Thailand", table="elections", where="outcome=annulled").table("elections")
    waits = {row["election"]: row["days_waited"] for row in rows.rows}
    assert waits == {"2006-04-02": 36, "2014-02-02": 47}


def test_a_cabinet_after_a_coup_has_not_waited_since_the_election() -> None:
    rows = governments(library_polity("gabon").on("2025-06-01"))
    assert [row["wait"] for row in rows if row["first_day"] > date(2023, 8, 26)] != []
    assert not any(row["wait"] for row in rows if row["first_day"] > date(2023, 8, 26))


def test_only_a_cabinet_that_stayed_on_has_waited_no_days() -> None:
    """ParlGov gives polling day also for some new cabinets, so its date alone proves nothing."""
    checked = 0
    for polity_id in library_polities():
        waits = [wait for wait in library_waits(polity_id) if wait.days == 0]
        spells = cabinets(fm.load(polity_id)) if waits else []
        for wait in waits:
            checked += 1
            after = next(spell for spell in spells if spell.began == wait.election)
            if wait.is_hung:
                assert {*after.sources} - {"parlgov"}, wait
            if after is spells[0]:
                assert after.head_since is not None, wait
                assert after.head_since < wait.election, wait
                continue
            before = [spell for spell in spells if spell.began < wait.election][-1]
            assert (before.head, before.is_interim) == (after.head, False), wait
    assert checked > 50


@pytest.mark.parametrize(
    ("polity_id", "year", "days"),
    [("iceland", 2009, [15]), ("malta", 1950, [22]), ("malta", 1953, [26]), ("malta", 1951, [])],
)
def test_a_new_cabinet_has_its_own_day_or_no_wait(
    polity_id: str, year: int, days: list[int]
) -> None:
    assert [wait.days for wait in library_waits(polity_id) if wait.election.year == year] == days
