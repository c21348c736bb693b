"""The timeline of a formation, the news between two evenings, and the dates to come."""

import json
from dataclasses import replace
from datetime import date, timedelta
from functools import cache
from pathlib import Path
from shutil import copytree

import pytest
from icalendar import Calendar

import formateur as fm
from formateur.cli import run
from formateur.errors import FormateurError
from formateur.record.catalog.library import LIBRARY, RECORD_DATE
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.report.document.reports import Report
from formateur.report.document.sections import Chronology, DatedLine
from formateur.report.events.items import Weight
from formateur.report.parts.upcoming import upcoming_dates
from formateur.report.timeline.chronology import news_report, timeline_report, upcoming_report
from formateur.report.timeline.follow import FollowedCountry, follow, follow_all
from formateur.storage.files import load, load_period
from formateur.web.feeds import ics
from helpers.small import SPANISH, load_text


@cache
def iraq() -> Period:
    return load_period("iraq-2021")


def between(place: Polity | str, since: str, until: str) -> FollowedCountry:
    return follow(place, date.fromisoformat(since), date.fromisoformat(until))


def news(place: Polity | str, since: str, until: str) -> Report:
    return news_report([between(place, since, until)])


def lines(report: Report, topic: str = "events") -> list[DatedLine]:
    return [line for item in report.find(Chronology) if item.topic == topic for line in item.lines]


def keys(report: Report) -> list[str]:
    return [sentence.key for line in lines(report) for sentence in line.sentences]


def test_a_boycott_comes_with_what_it_changed() -> None:
    report = news(iraq().polity, "2022-02-05", "2022-02-06")
    (line,) = [line for line in lines(report) if len(line.sentences) > 1]
    assert [item.key for item in line.sentences] == ["pledge-stated", "timeline-count-quorum"]
    assert all(number in line.sentences[1].text for number in ("175", "257", "220"))
    assert (report.answer.verdict, report.answer.at_most) == ("cannot", 175)


@pytest.mark.costly
def test_the_table_of_days_has_the_answer_of_each_evening() -> None:
    rows = timeline_report(iraq(), date(2022, 2, 6), with_answers=True).table("days").rows
    assert [(row["date"], row["verdict"], row["at_most"]) for row in rows[-2:]] == [
        ("2022-02-05", "can", 257),
        ("2022-02-06", "cannot", 175),
    ]


def test_a_period_without_news_is_called_quiet() -> None:
    report = news(iraq().polity, "2021-10-19", "2021-10-21")
    assert (report.lead[0].key, lines(report)) == ("timeline-quiet", [])


@pytest.mark.costly
def test_a_sitting_that_is_no_longer_called_is_no_longer_to_come(tmp_path: Path) -> None:
    again = "calls: {step: investiture, sitting: 2019-01-18, candidate: lofven}"
    path = copytree(LIBRARY / "sweden", tmp_path / "sweden") / "2018.yaml"
    text = path.read_text(encoding="utf-8")
    assert again in text
    path.write_text(text.replace(again, "incident: a talk"), encoding="utf-8")
    then, now = (upcoming_dates(load(path).on(day)) for day in ("2019-01-12", "2019-01-15"))
    assert [str(due.day) for due in then + now if due.kind == "vote"] == ["2019-01-16"]


def test_many_seats_that_fall_vacant_are_news_and_their_pledges_are_not() -> None:
    first, *others = (
        line.sentences[0] for line in lines(news(iraq().polity, "2022-06-11", "2022-06-12"))
    )
    assert (first.key, "73" in first.text) == ("news-vacated", True)
    assert not any(other.text.startswith("The Sadrists") for other in others)


def test_a_prime_minister_who_is_only_not_blocked_has_not_won_by_fewer_votes() -> None:
    sentences = [line.sentences[0] for line in lines(news("SWE", "2019-01-17", "2019-01-18"))]
    (vote,) = [sentence.text for sentence in sentences if sentence.key == "news-passed"]
    assert ("175" in vote, "115" in vote) == (True, False)


def test_nobody_drops_their_opposition_to_a_candidate_who_is_barred() -> None:
    assert keys(news(iraq().polity, "2022-02-12", "2022-02-13")) == ["news-barred", "news-marked"]


def test_a_consultation_is_no_vote_of_parliament() -> None:
    assert "news-consulted" in keys(news("DNK", "2022-11-01", "2022-11-02"))


def test_the_notes_of_a_formation_do_not_pad_its_timeline() -> None:
    assert "news-recorded" not in keys(timeline_report(iraq(), date(2021, 11, 30)))
    assert "news-recorded" in keys(news("NPL", "1995-08-27", "1995-08-28"))  # of the history


KEPT_QUIET = """\
  - date: 2024-03-05
    known: 2024-03-09
    incident: a secret pact
    sources: [gazette-2024-03-03]
"""


def test_an_event_is_news_on_the_day_it_becomes_known() -> None:
    (line,) = lines(news(load_text(SPANISH + KEPT_QUIET).polity, "2024-03-06", "2024-03-10"))
    assert (line.date, "5 March" in line.sentences[0].text) == (date(2024, 3, 9), True)


@pytest.mark.parametrize(
    "event",
    [
        "government: {head: merz, party: cdu, cabinet: [cdu, csu, spd]}",
        "government: {head: merz, cabinet: [cdu, spd]}, observed: true",
        "count: {members: 630, seats: {cdu: 164, csu: 44, spd: 120, afd: 302}}",
    ],
)
@pytest.mark.costly
def test_a_change_of_source_is_not_news(event: str, tmp_path: Path) -> None:
    path = copytree(LIBRARY / "germany", tmp_path / "germany") / "history.yaml"
    head, marker, tail = path.read_text(encoding="utf-8").partition("\nsources:")
    added = f"\n  - {{date: 2025-11-13, {event}, unchecked: true}}"
    path.write_text(head + added + marker + tail, encoding="utf-8")
    assert lines(news(load(path.parent), "2025-11-12", "2025-11-13")) == []


def test_an_event_of_the_users_own_is_marked_in_every_format(tmp_path: Path) -> None:
    path = tmp_path / "mine.yaml"
    path.write_text(
        "overlay: mine\npolity: germany\nevents:\n"
        "  - {date: 2025-11-12, cabinet: {parties: [spd], do: leave}, unchecked: true}\n",
        encoding="utf-8",
    )
    report = news(load("Germany", overlays=[path]), "2025-11-11", "2025-11-13")
    (line,) = lines(report)
    assert [sentence.is_assumed for sentence in line.sentences] == [True, True]
    assert report.render("csv").splitlines()[1].endswith(",true")


@pytest.mark.costly
def test_every_source_that_is_cited_is_listed_once() -> None:
    data = json.loads(news("NLD", "2025-01-01", "2026-06-01").render("json"))
    used = {
        name for item in news("NLD", "2025-01-01", "2026-06-01").sentences for name in item.sources
    }
    assert sorted(source["id"] for source in data["sources"]) == sorted(used)


@pytest.mark.parametrize(
    ("since", "until", "message"),
    [
        ("2022-02-06", "2022-02-06", "--since: 2022-02-06 is not before 2022-02-06; give an"),
        ("1930-01-01", "1930-02-06", "the record of Iraq begins on"),
    ],
)
def test_days_that_make_no_sense_are_refused(since: str, until: str, message: str) -> None:
    with pytest.raises(FormateurError, match=message):
        news(iraq().polity, since, until)


def test_a_country_is_followed_from_one_range_of_days_to_the_next() -> None:
    news_keys = keys(news("DEU", "2025-02-20", "2025-07-01"))
    assert (news_keys[0], news_keys.count("news-government")) == ("talks-hung", 1)


@pytest.mark.parametrize(
    "day", ["2025-10-28", "2025-10-29", "2026-02-23", "2026-02-26", "2026-02-27"]
)
def test_the_news_of_two_adjacent_periods_adds_up_to_that_of_both(day: str) -> None:
    first, last = "2025-01-01", "2026-06-01"
    spans = ((first, day), (day, last), (first, last))
    early, late, whole = (between("NLD", *days).lines for days in spans)
    assert early + late == whole


def test_days_that_nobody_has_written_down_are_not_called_quiet() -> None:
    report = news("DEU", "2090-01-01", "2090-02-01")
    assert (report.lead[0].key, report.lead[-1].key) == ("timeline-unrecorded", "timeline-passed")
    assert lines(report, "overdue")
    assert "timeline-coverage" in [sentence.key for sentence in report.sentences]


@pytest.mark.past_record
@pytest.mark.costly
def test_the_morning_note_has_the_weightiest_news_first_and_leaves_out_the_quiet() -> None:
    followed = follow_all(date(2025, 10, 10), date(2025, 10, 28))
    report = news_report(followed)
    weights = {
        item.title: max(line.weight for line in item.lines) for item in followed if item.lines
    }
    places = list(dict.fromkeys(line.place for line in lines(report)))
    assert [weights[place] for place in places] == sorted(weights.values(), reverse=True)
    assert (report.lead[0].key, weights[places[0]]) == ("timeline-formed", Weight.FORMATION)
    assert "Germany" not in places


def test_a_takeover_without_a_vote_counts_as_a_new_government() -> None:
    report = news_report([between(code, "2025-09-11", "2025-09-12") for code in ("NPL", "DEU")])
    assert (report.lead[0].key, "Nepal" in report.headline) == ("timeline-formed", True)


@pytest.mark.past_record
def test_a_date_of_which_only_the_month_is_known_has_no_day() -> None:
    followed = [between("ALB", "2025-11-01", "2025-11-13")]
    assert [line.when for line in lines(upcoming_report(followed), "upcoming")] == ["May 2029"]
    (event,) = Calendar.from_ical(ics(followed)).events
    assert ("May 2029" in event["summary"], event["status"]) == (True, "TENTATIVE")


def test_a_calendar_without_dates_still_has_a_component() -> None:
    calendar = Calendar.from_ical(ics([between("BRN", "2025-11-01", "2025-11-13")]))
    assert [component.name for component in calendar.subcomponents] == ["VTIMEZONE"]


QUIET = """
formation: sweden-2030
title: a formation in which nothing has happened yet
constitution: sweden-1974
election: 2030-09-08
parties: {reds: {name: Reds, seats: 200}, blues: {name: Blues, seats: 149}}
events:
  - {date: 2030-09-09, statement: the reds want to govern, sources: [daily]}
sources: {daily: {title: a daily}}
"""


def test_a_statement_is_no_event_of_the_timeline() -> None:
    report = timeline_report(load_text(QUIET))
    assert (bool(report.headline), lines(report)) == (True, [])


@pytest.mark.parametrize("month", [9, pytest.param(1, marks=pytest.mark.slow)])
@pytest.mark.costly
def test_the_worlds_news_has_every_fall_and_counts_what_it_leaves_out(month: int) -> None:
    since = date(2025, month, 1)
    followed = follow_all(since, date(2025, 12, 31))
    report = news_report(followed)
    lines = report.find(Chronology)[0].lines
    falls = {
        (row["name"], row["cause_date"])
        for row in fm.world_table("cabinets").rows
        if row["cause"] not in (None, "election", "dissolution")
        and str(since) < row["cause_date"] < "2026"
    }
    assert ("France", "2025-09-08") in falls
    assert falls - {(line.place, str(line.date)) for line in lines} == set()
    omitted = sum(len(country.lines) for country in followed) - len(lines)
    assert f" {omitted} lesser events" in report.lead[-2].text  # before the hint


@pytest.mark.costly
def test_the_index_of_news_changes_no_answer() -> None:
    followed = follow_all(RECORD_DATE - timedelta(days=30), RECORD_DATE + timedelta(days=30))
    assert all(country.index for country in followed)
    assert news_report(followed) == news_report([replace(item, index=None) for item in followed])


def test_news_since_a_year_includes_that_year(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["timeline", "France", "--since", "2024", "--date", "2024-12-05"]) == 0
    assert "Barnier" in capsys.readouterr().out


def test_a_dispute_without_a_first_day_has_one_preposition() -> None:
    text = " ".join(map(str, timeline_report(load_period("slovenia-2011")).sentences))
    assert "In dispute on or before 16 January: " in text


@pytest.mark.costly
def test_the_cached_calendar_is_the_computed_one() -> None:
    cached = follow_all(RECORD_DATE, RECORD_DATE + timedelta(40))
    computed = [replace(country, index=None) for country in cached]
    assert upcoming_report(cached).render("json") == upcoming_report(computed).render("json")
