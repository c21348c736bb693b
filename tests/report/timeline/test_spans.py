"""A question about a span of days sees the whole log within it, wherever the log is divided."""

from collections import Counter
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import pytest

import formateur as fm
from formateur.editing.add import propose_event
from formateur.editing.typed_events import CabinetMove
from formateur.errors import FormateurError
from formateur.mcp.assistant import Assistant
from formateur.record.catalog.library import RECORD_DATE
from formateur.report.document.reports import Report
from formateur.report.document.sections import Chronology, DatedLine
from formateur.report.timeline.follow import evenings_between
from helpers.samples import POLITIES


def lines(report: Report) -> list[DatedLine]:
    sections = [item for item in report.find(Chronology) if item.topic == "events"]
    return [line for section in sections for line in section.lines]


def text_of(report: Report) -> str:
    return " ".join(sentence.text for line in lines(report) for sentence in line.sentences)


def reply(place: str, day: str, **arguments: Any) -> Any:
    return Assistant("/").events(place, date.fromisoformat(day), **arguments).structured_content


def events(place: str, day: str, **arguments: Any) -> list[tuple[str, str]]:
    sections = reply(place, day, **arguments)["sections"]
    found = [line for section in sections for line in section.get("lines", ())]
    return [(line["date"], line["sentences"][0]["text"]) for line in found]


@pytest.mark.parametrize("polity_id", POLITIES)
def test_every_event_is_news_once_and_not_before_it_is_known(polity_id: str) -> None:
    polity = fm.load(polity_id)
    logged = [*polity.log]
    for formation in polity.formations():
        logged += [entry for entry in formation.entries if not entry.origin]
    told = Counter[tuple[date, str]]()
    for evening in evenings_between(polity):
        assert all(entry.fully_known <= evening.day for entry in evening.entries)
        told.update((entry.day, repr(entry.what)) for entry in evening.entries)
    assert told == Counter((entry.day, repr(entry.what)) for entry in logged)


def test_a_secret_is_news_when_it_comes_out_also_years_after_its_formation() -> None:
    assert "Soleimani" not in text_of(fm.chronology("Iraq", since="2006-04-01", date="2006-06-01"))
    assert "Soleimani" not in text_of(fm.chronology("Iraq", date="2006-05-20"))
    report = fm.chronology("Iraq", since="2008-04-28", date="2008-04-29")
    (line,) = lines(report)
    assert "Soleimani" in line.sentences[0].text
    assert "30 April 2006" in line.sentences[0].text
    assert "McClatchy" in report.render()


def test_the_timeline_of_a_quiet_country_reaches_back_and_says_how_far() -> None:
    report = fm.chronology("Germany", date="2025-11-15")
    days = [line.date for line in lines(report)]
    assert date(2025, 5, 6) in days
    assert days == sorted(days)
    assert "timeline-earlier" in [sentence.key for sentence in report.sentences]
    assert "2025-05-06" in [row["date"] for row in report.table("days").rows]


def test_the_assistant_finds_a_person_in_every_formation() -> None:
    years = {day[:4] for day, _ in events("Iraq", "2025-01-01", about="Maliki", limit=250)}
    assert years >= {"2006", "2010", "2014", "2022"}


def test_the_assistant_is_told_how_many_events_are_left_out() -> None:
    everything = events("Iraq", "2025-01-01", about="Maliki", limit=250)
    assert events("Iraq", "2025-01-01", about="Maliki") == everything[:10]
    lead = reply("Iraq", "2025-01-01", about="Maliki")["sections"][0]["sentences"][0]["text"]
    assert f"{len(everything)} events" in lead
    assert "latest 10" in lead


def test_the_assistant_sees_each_election_once_within_the_span() -> None:
    found = events("Germany", "2021-09-26", about="election", since=date(2009, 9, 27), limit=50)
    polling_days = ["2021-09-26", "2017-09-24", "2013-09-22", "2009-09-27"]
    assert [day for day, text in found if "parliament is elected" in text] == polling_days


def test_the_assistant_learns_nothing_that_was_known_only_later() -> None:
    assert events("Iraq", "2008-04-28", about="Soleimani") == []
    assert [day for day, _ in events("Iraq", "2008-04-29", about="Soleimani")] == ["2006-04-30"]
    before, after = (
        events("Iraq", day, about="election", since=date(2010, 3, 7), limit=50)[-1]
        for day in ("2010-03-08", "2010-03-26")
    )
    assert (before[0], "91" in before[1], "91" in after[1]) == ("2010-03-07", False, True)


def test_a_party_is_found_by_any_name_and_told_by_that_of_the_day() -> None:
    found = events("France", "2025-01-01", about="National Rally", limit=250)
    assert "National Front" in dict(found)["1986-03-16"]


def test_events_of_different_files_keep_their_own_sources() -> None:
    def sources(day: str, **arguments: Any) -> set[str]:
        cited = reply("Iraq", day, about="Maliki", limit=250, **arguments)["sources"]
        return {source["url"] for source in cited if source.get("url")}

    parts = sources("2012-01-01") | sources("2025-01-01", since=date(2012, 1, 2))
    assert sources("2025-01-01") == parts


def test_an_assumed_event_comes_before_those_of_earlier_formations() -> None:
    leaves = CabinetMove(kind="cabinet", party="SPD", move="leaves")
    found = events("Germany", "2025-11-15", about="SPD", assumptions=[leaves])
    assert found[0][0] == "2025-11-15"
    assert found[-1][0] <= "2025-05-06"


def test_a_users_event_of_an_earlier_year_is_in_every_span_that_holds_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    source, day = {"url": "https://example.org/a"}, date(2015, 3, 2)
    propose_event(
        "germany", day, "note: a summit on the moon", source, today=date(2025, 12, 25)
    ).write()
    assert [day for day, _ in events("Germany", "2025-11-15", about="moon")] == ["2015-03-02"]
    report = fm.chronology("Germany", since="2014-12-31", date="2016-01-01")
    assert text_of(report).count("moon") == 1


def test_a_users_election_is_told_once_although_it_divides_the_log(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    source, day = {"url": "https://example.org/vote"}, RECORD_DATE + timedelta(days=20)
    result = "election: CDU 300, SPD 200, AfD 130"
    propose_event("germany", day, result, source, today=day).write()
    assert [text for _, text in events("Germany", str(day), about="300", since=day)] == [
        "A new parliament is elected (CDU 300, SPD 200, AfD 130)."
    ]
    for since in (None, RECORD_DATE):
        report = fm.chronology("Germany", since=since, date=day)
        assert [line.date for line in lines(report)].count(day) == 1
        assert source["url"] in report.render()


def test_a_span_that_ends_before_it_begins_is_refused() -> None:
    with pytest.raises(FormateurError, match="2020-01-02 is after 2020-01-01"):
        reply("Germany", "2020-01-01", since=date(2020, 1, 2))
