"""A user's date to come shows at once, and makes nothing else look current. All are invented."""

from collections.abc import Callable
from datetime import date, timedelta
from pathlib import Path

import pytest

import formateur as fm
from formateur.editing.add import propose_event
from formateur.editing.typed_events import RecordEvent
from formateur.errors import DATE_FORM_ADVICE
from formateur.record.catalog.library import user_record
from formateur.report.listings.stale import passed_dates
from formateur.report.parts.upcoming import upcoming_dates
from formateur.storage.inbox import complete_until
from helpers.command_line import run_command
from helpers.samples import POLITIES

URL, TITLE = "https://example.org/date", "the provincial elections"


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def add_date(place: str, day: date, due: date, what: str = "other") -> fm.Polity:
    fields = {"what": what, "due": str(due)} | ({"title": TITLE} if what == "other" else {})
    event = RecordEvent(kind="event", event={"scheduled": fields})
    propose_event(place, day, event, {"url": URL}, today=date.max).write()
    return fm.load(place)


def all_but_the_date(polity: fm.Polity, today: date) -> dict[str, object]:
    """Return what the record says on a day, without the sentences that name the user's date."""
    situation = polity.on(today)
    brief = fm.brief(situation)
    sections = []
    for section in brief.sections:
        if sentences := getattr(section, "sentences", None):
            sections.append([item.text for item in sentences if TITLE not in item.text])
        else:
            sections.append(section)
    return {
        "days": (polity.ends, situation.day, complete_until(polity), brief.date),
        "gap": situation.gap.has_begun_by(today),
        "brief": (brief.title, brief.answer, sections),
        "dates": [due for due in upcoming_dates(situation) if due.subject != TITLE],
        "questions": [
            item for item in passed_dates(situation, today) if TITLE not in item.question
        ],
    }


@pytest.mark.costly
@pytest.mark.parametrize("delay_days", [0, 40])
@pytest.mark.parametrize("place", POLITIES)
def test_a_date_to_come_changes_nothing_but_that_date(
    place: str, delay_days: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Any further sentence may push background out of a text that has to fit one screen.
    monkeypatch.setattr("formateur.report.answers.brief.MAX_LINES", 1000)
    before = fm.load(place)
    entered = before.ends + timedelta(days=delay_days)
    due = entered + timedelta(days=5)
    days = (before.ends, entered, due + timedelta(days=1))
    expected = [all_but_the_date(before, day) for day in days]

    after = add_date(place, entered, due)
    for day, unchanged in zip(days, expected, strict=True):
        for part, value in all_but_the_date(after, day).items():
            assert value == unchanged[part], (day, part)
        (told,) = (item for item in fm.brief(after.on(day)).lead if TITLE in item.text)
        assert told.is_assumed
    assert (due, TITLE) in [(item.day, item.subject) for item in upcoming_dates(after.on())]
    assert any(TITLE in item.question for item in passed_dates(after.on(), days[-1]))


@pytest.mark.past_record
@pytest.mark.costly
def test_it_is_in_the_calendars_and_on_no_earlier_day(stdout_of: Callable[..., str]) -> None:
    ends = fm.load("Germany").ends
    germany = add_date("germany", date(2025, 12, 20), date(2026, 3, 17))
    assert "provincial elections" in stdout_of("timeline", "Germany", "--upcoming")
    calendar = stdout_of("timeline", "Germany", "--upcoming", "--format", "ics")
    assert "DTSTART;VALUE=DATE:20260317" in calendar
    eve = germany.on(ends - timedelta(days=1))
    assert TITLE not in [due.subject for due in upcoming_dates(eve)]


@pytest.mark.past_record
@pytest.mark.costly
def test_it_stays_when_later_news_moves_the_record_past_its_day() -> None:
    add_date("germany", date(2025, 12, 10), date(2026, 3, 17))
    news = "The SPD leaves the cabinet"
    propose_event("germany", date(2025, 12, 20), news, {"url": URL}, today=date.max).write()
    subjects = [due.subject for due in upcoming_dates(fm.load("Germany").on())]
    assert subjects.count(TITLE) == 1


@pytest.mark.past_record
@pytest.mark.costly
def test_a_date_of_the_same_name_moves_the_one_on_record() -> None:
    germany = add_date("germany", date(2025, 12, 20), date(2026, 2, 9), "presidential election")
    dates = [due.day for due in upcoming_dates(germany.on()) if due.kind == "presidential election"]
    assert dates == [date(2026, 2, 9)]


@pytest.mark.past_record
@pytest.mark.costly
def test_the_date_of_a_general_election_is_news_of_its_day() -> None:
    day = date(2025, 12, 20)
    assert add_date("germany", day, date(2026, 3, 15), "election").ends == day


@pytest.mark.past_record
@pytest.mark.costly
@pytest.mark.parametrize(
    "sentence",
    [
        "The budget vote is on 3 March",
        "The budget vote is set for 3 March",
        "The provincial elections are on 17 March 2026",
        "A referendum will be held on 3 March",
    ],
)
def test_a_sentence_with_a_date_to_come_points_to_the_form(sentence: str) -> None:
    code, _, errors = run_command(["add", "Germany", sentence, "--source", URL, "--yes"])
    assert code
    assert DATE_FORM_ADVICE in errors
    assert "formateur serve" in errors
    assert not user_record("germany").exists()
