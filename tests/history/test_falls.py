"""Over the library: no cabinet reads as unharmed after its end, and the latest days keep a count."""

import re
from datetime import timedelta

import pytest

import formateur as fm
from formateur.record.catalog.library import library_polities
from formateur.record.events import ConfidenceVote, GovernmentChange, TenureChange
from formateur.record.model.fates import Gravity
from formateur.report.document.sections import SeatCount
from formateur.report.lead.outlook import Outlook
from formateur.storage.succession import polities
from samples import sampled

UNHARMED = re.compile(
    r"leads a m(aj|in)ority|(has|lacks) a majority|would (lose|keep) its|survives"
)
POLITIES = sampled(library_polities(), quick=("britain", "italy", "pakistan", "south-korea"))


@pytest.mark.parametrize("name", POLITIES)
@pytest.mark.costly
def test_no_cabinet_reads_as_unharmed_after_its_recorded_end(name: str) -> None:
    polity, head = fm.load(name), None
    for index, entry in enumerate(polity.history):
        event = entry.what
        head = event.head if isinstance(event, GovernmentChange) else head
        if not event.fate or event.fate.gravity < Gravity.FALLEN or event.who != head:
            continue
        assert entry.event in [told.event for told in Outlook(polity.on(entry.day)).told_events]
        later = polity.history[index + 1 :]
        turns = (
            item.day for item in later if isinstance(item.what, GovernmentChange | TenureChange)
        )
        last = next(turns, polity.ends + timedelta(days=1)) - timedelta(days=1)
        for day in {entry.day, min(entry.day + timedelta(days=8), last), last}:
            situation = polity.on(day)
            if last < entry.day or situation.period.is_day_by_day:
                continue
            report = fm.brief(situation, routes=False)
            assert (report.answer.is_acting, report.answer.cabinet_type) == (True, None), day
            assert "government-tenure" not in [sentence.key for sentence in report.lead], day
            if report.answer.phase == "government":
                assert not UNHARMED.search(" ".join(map(str, report.lead))), day


@pytest.mark.parametrize("name", POLITIES)
def test_the_latest_day_keeps_its_count(name: str) -> None:
    polity = fm.load(name)
    situation = polity.on(polity.ends)
    if situation.composition().parties:
        assert fm.brief(situation, routes=False).answer.is_count_current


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
