"""What is overdue or old in the record, and how much it covers."""

import json
from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.record.catalog.library import LIBRARY, RECORD_DATE, formation_files, library_polities
from formateur.report.document.sections import Table
from formateur.report.listings.coverage import coverage_report
from formateur.report.listings.stale import stale_report

Captured = pytest.CaptureFixture[str]


@pytest.fixture(autouse=True)
def _own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)


def tasks(place: str, today: str) -> dict[str, list[str]]:
    tables = stale_report([fm.load(place).id], date.fromisoformat(today)).find(Table)
    return {table.topic: [row["since"] for row in table.rows] for table in tables}


def import_csv(table: str) -> None:
    Path("table.csv").write_text(table, "utf-8")
    assert run(["update", "--from", "table.csv", "--yes"]) == 0


@pytest.mark.past_record
def test_a_date_is_listed_from_the_day_after_it_until_its_outcome_is_recorded() -> None:
    import_csv("country,head,as_of,next_election\nAustria,,2025-12-01,2025-12-20")
    assert "passed" not in tasks("Austria", "2025-12-20")
    assert tasks("Austria", "2025-12-21")["passed"] == ["2025-12-20"]
    import_csv(
        "country,party,members,seats,election\nAUT,FPÖ,183,90,2025-12-20\nAUT,SPÖ,,93,2025-12-20"
    )
    assert "passed" not in tasks("Austria", "2025-12-21")
    assert tasks("Austria", "2025-12-21")["open"] == ["2025-12-20"]


@pytest.mark.past_record
@pytest.mark.costly
def test_a_count_is_old_once_something_has_happened_since() -> None:
    seats = "country,party,members,seats,as_of\nDNK,Social Democrats,179,{0},{2}\nDNK,Moderates,,{1},{2}"
    import_csv(seats.format(100, 79, "2025-12-01"))
    assert "counts" not in tasks("Denmark", "2025-12-21")
    import_csv("country,head,since\nDenmark,Anna Jensen,2025-12-10")
    assert tasks("Denmark", "2025-12-21")["counts"] == ["2025-12-01"]
    import_csv(seats.format(101, 78, "2025-12-11"))
    assert "counts" not in tasks("Denmark", "2025-12-21")


def test_a_record_that_nobody_has_read_up_on_is_listed() -> None:
    ends = fm.load("Kenya").ends
    assert "unread" not in tasks("Kenya", str(ends))
    assert tasks("Kenya", f"{ends.year + 1}-12-31")["unread"] == [str(ends)]


@pytest.mark.past_record
def test_the_command_takes_places_and_formats(capsys: Captured) -> None:
    assert run(["check", "--stale", "Kuwait", "--format", "json"]) == 0
    assert "not on record" in json.dumps(json.loads(capsys.readouterr().out))
    assert run(["check", "--stale", "--fix"]) == 2


def test_coverage_has_every_polity_and_counts_as_the_files_do() -> None:
    rows = {row["polity"]: row for row in coverage_report(RECORD_DATE).table("coverage").rows}
    assert tuple(rows) == library_polities()
    text = (LIBRARY / "tanzania" / "history.yaml").read_text("utf-8")
    events = text.count("\n  - date: ")
    assert (rows["tanzania"]["events"], rows["tanzania"]["sourced"]) == (
        events,
        events - text.count("unchecked: ") - text.count("basis: inferred"),
    )
    germany = rows["germany"]
    assert (germany["seats_from"], germany["rules"], germany["day_by_day"]) == (
        "1949-08-14",
        "full",
        len(formation_files(LIBRARY / "germany")),
    )
    assert rows["kenya"]["leaders_from"] == "1963-12-12"
    assert all(row["linked"] <= row["sourced"] <= row["events"] for row in rows.values())


def test_check_of_a_place_is_about_the_users_events(capsys: Captured) -> None:
    assert run(["check", "Nepal"]) == 0
    assert "You have added no event" in capsys.readouterr().out
