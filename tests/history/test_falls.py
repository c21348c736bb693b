"""Real governments: the seats behind them, and how they ended."""

from datetime import timedelta

import pytest

import formateur as fm
from formateur.history.succession import polities
from formateur.record.events import ConfidenceVote
from formateur.report.document.sections import SeatCount


def test_a_vote_from_general_knowledge_has_no_tally() -> None:
    events = [entry.event for polity in polities() for entry in polity.history]
    votes = [event.what for event in events if event.unchecked]
    tallies = {
        (vote.for_government, vote.against_government)
        for vote in votes
        if isinstance(vote, ConfidenceVote)
    }
    assert tallies == {(None, None)}


@pytest.mark.parametrize(
    ("place", "day", "seats"),
    [
        ("Britain", "2019-09-05", 299),  # mySociety
        ("Australia", "2019-02-12", 74),  # OpenAustralia
        ("Poland", "2024-01-20", 248),
        ("France", "2020-06-01", 344),  # Assemblée nationale
        ("Slovakia", "2011-01-01", 79),
    ],
)
def test_the_seats_behind_a_government(place: str, day: str, seats: int) -> None:
    (count,) = fm.brief(fm.load(place).on(day)).find(SeatCount)
    assert count.seats("for", "abstains") == seats


def test_the_czech_election_of_2021() -> None:
    seats = fm.load("Czechia").on("2021-10-10").composition().parties
    assert (seats["stan"], seats["ods"]) == (33, 34)


def test_a_list_that_backed_sudani_is_no_opposition() -> None:
    assert fm.load("Iraq").on("2022-10-27").side_of("furatain")


def test_nobody_leads_a_collegial_executive() -> None:
    polity = fm.load("Switzerland")
    for ask in (fm.brief, fm.why):
        assert "collegial executive" in ask(polity.on(polity.ends)).headline


def test_the_export_says_how_a_cabinet_ended() -> None:
    causes = {row["formation"]: row["cause"] for row in fm.world_table("formations").rows}
    assert [causes[f"GBR:{day}"] for day in ("1976-04-05", "2010-05-11")] == [
        "lost vote",
        "election",
    ]


def test_no_vote_is_counted_for_a_government_that_was_overthrown() -> None:
    day = fm.assume(fm.load("Germany").on("2025-06-01"), "Merz is overthrown in a coup").after
    assert not fm.brief(day, vote="budget").find(SeatCount)
    assert fm.assume(day, "Merz is reinstated").after.government.head == "merz"


def test_a_vote_that_cannot_be_counted_is_not_said_to_rest_on_old_seats() -> None:
    headline = fm.brief(fm.load("Germany").on("2018-07-27"), vote="bill").headline
    assert headline.startswith("The seats in the Bundesrat are not on record")


def test_an_undated_succession_says_whose_term_is_in_doubt() -> None:
    text = fm.brief(fm.load("Algeria").on("2014-04-28")).render("md")
    assert "does not say how long Youcef Yousfi stayed in office" in text


def test_a_censure_without_votes_against_is_told_with_its_threshold() -> None:
    lead = fm.why(fm.load("France").on("2024-12-05")).lead
    assert "with 331 votes; 288 were needed" in " ".join(map(str, lead))


# Governments that lost a vote although the side that was on record on its eve was enough to win.
UNFORESEEN_DEFEATS = {
    "kosovo 2017-05-10": "the PDK, the larger partner, kept its vote open until the day",
    "mongolia 2025-10-17": "no report gives the parties of those who signed the motion",
    "slovakia 2011-10-11": "the rescue fund became a matter of confidence only that morning",
    "wales 2024-06-05": "two Labour members were reported ill only that morning",
}


@pytest.mark.costly
def test_the_count_on_its_eve_explains_a_defeat() -> None:
    """A defeat that it cannot explain marks a missing exit, pledge or count, or a wrong cabinet."""
    unexplained = set()
    for polity in polities():
        for entry in polity.history:
            vote = entry.what
            if not isinstance(vote, ConfidenceVote):
                continue
            if vote.outcome != "lost" or entry.day.year < 2000:
                continue
            eve = polity.on(entry.day - timedelta(days=1))
            motion = "budget" if "budget" in (vote.matter or "") else vote.motion
            answer = fm.brief(eve, vote=motion, routes=False).answer
            if answer and answer.verdict == "will":
                unexplained.add(f"{polity.id} {entry.day}")
    assert unexplained == set(UNFORESEEN_DEFEATS)


@pytest.mark.parametrize(("place", "day"), [("Croatia", "2016-06-07"), ("Germany", "2005-06-27")])
def test_a_headline_on_a_vote_to_come_names_the_country(place: str, day: str) -> None:
    headline = fm.brief(fm.load(place).on(day)).lead[0]
    assert headline.key == "news-called"
    assert place in headline.text
