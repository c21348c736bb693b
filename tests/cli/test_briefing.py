"""The command ``briefing``, from week to week. All news is invented."""

import json
import shlex
import zipfile
from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.editing.add import propose_event
from formateur.editing.change_log import Author
from formateur.editing.form_values import read_typed
from formateur.report.document.sections import Chronology, Passage, evidence_in
from formateur.storage.briefings import briefing_file, issue_files
from helpers.command_line import run_command
from helpers.invented_news import NEWS, SOURCE, command, newer_record
from helpers.past_record import TODAY, past_record

pytestmark = pytest.mark.past_record

MONDAYS = ("2025-12-08", "2025-12-15", "2025-12-22")
PRIVATE = """
ratings: {Slovakia: high, france: Low}
comments: {Slovakia: "=1+1 <b>Zebra</b> *talks*"}
dates: [{date: 3 February 2026, country: France, text: Okapi lunch}]
"""


@pytest.fixture(autouse=True)
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("FORMATEUR_AUTHOR", "Quagga")
    monkeypatch.chdir(tmp_path)
    return tmp_path / "home"


def succeed(arguments: str) -> str:
    code, output, errors = run_command(shlex.split(arguments))
    assert code == 0, errors
    return output


def add(place: str, day: str, sentence: str) -> None:
    succeed(f"add {place} '{sentence}' --date {day} --source {SOURCE}/{place} --yes")


def save_weekly(text: str = "") -> Path:
    path = briefing_file("weekly")
    path.parent.mkdir(parents=True)
    path.write_text(f"countries: [Slovakia, France, germany]{text}\n", encoding="utf-8")
    return path


def lines(report: fm.Report, topic: str) -> list[str]:
    found = [item for item in report.find(Chronology) if item.topic == topic]
    return [
        f"{line.when} {' '.join(map(str, line.sentences))}" for item in found for line in item.lines
    ]


def cells(report: fm.Report, column: str) -> dict[str, str]:
    return {row["country"]: row[column] for row in report.table("overview").display_rows}


def send(day: str) -> fm.Report:
    report = fm.briefing("weekly", date=day)
    succeed(f"briefing weekly --date {day} --sent")
    return report


def test_three_mondays_tell_each_change_once():
    save_weekly()
    add("Slovakia", "2025-12-03", "Hlas leaves the cabinet")
    first = send(MONDAYS[0])
    assert ["Hlas" in line for line in lines(first, "changes")] == [True]

    add("France", "2025-12-05", "Lecornu resigns")
    second = send(MONDAYS[1])
    assert [line[:24] for line in lines(second, "changes")] == ["5 Dec\nadded late Sébasti"]
    assert lines(second, "corrections") == []

    succeed("check Slovakia --drop 1")
    third = send(MONDAYS[2])
    assert lines(third, "changes") == []
    assert [line[:22] for line in lines(third, "corrections")] == ["3 Dec Withdrawn: “Hlas"]
    assert lines(fm.briefing("weekly"), "corrections") == []


def test_an_issue_stays_the_same_on_its_day_and_is_stored_once():
    save_weekly(PRIVATE)
    add("Slovakia", "2025-12-03", "Hlas leaves the cabinet")
    assert send(MONDAYS[0]) == send(MONDAYS[0])
    add("France", "2025-12-08", "Lecornu resigns")
    send(MONDAYS[0])
    assert [path.name for path in issue_files("weekly")] == ["2025-12-08.json", "2025-12-08-2.json"]
    assert all(zipfile.is_zipfile(path.with_suffix(".docx")) for path in issue_files("weekly"))
    assert lines(fm.briefing("weekly", date=MONDAYS[1]), "changes") == []


def test_page_one_tells_a_fall_even_after_a_formation_of_the_same_week():
    add("Slovakia", "2025-12-02", "Hlas leaves the cabinet")
    add("France", "2025-12-02", "Anne Exemple forms a government of MoDem")
    add("France", "2025-12-05", "Exemple resigns")
    report = fm.briefing("Slovakia", "France", date=MONDAYS[0])
    assert "Exemple resigned" in lines(report, "points")[0].partition(". ")[0]
    assert "Exemple resigned" in cells(report, "changed")["France"]


def test_page_one_opens_with_each_countrys_news_and_says_what_was_corrected():
    save_weekly()
    add("Slovakia", "2025-12-03", "Hlas leaves the cabinet")
    (point,) = send(MONDAYS[0]).find(Chronology)[0].lines
    news, standing = map(str, point.sentences)
    assert (point.place, "Hlas left" in news, "minority" in standing) == (
        "Slovakia, 3 December",
        True,
        True,
    )
    succeed("check Slovakia --drop 1")
    report = fm.briefing("weekly", date=MONDAYS[1])
    assert cells(report, "changed")["Slovakia"].startswith("Correction. Withdrawn: “Hlas")
    assert "Withdrawn: “Hlas" in lines(report, "points")[0]


def test_a_correction_shows_the_figures_that_differ():
    save_weekly()
    result = "Election: Smer 50, Progressive Slovakia {}, Hlas {}, KDH 30"
    add("Slovakia", "2025-12-03", result.format(40, 30))
    send(MONDAYS[0])
    succeed(f"add Slovakia '{result.format(41, 29)}' --replaces 2025-12-03 --source {SOURCE} --yes")
    report = fm.briefing("weekly", date=MONDAYS[1])
    (correction,) = lines(report, "corrections")
    now, _, before = correction.partition("This replaces")
    assert ("41" in now, "40" in before, lines(report, "changes")) == (True, True, [])


def test_a_check_alone_marks_nothing_as_the_authors():
    add("Slovakia", "2025-12-08", "Nothing else has happened")
    assert "‡" not in fm.briefing("Slovakia", date=MONDAYS[0]).render()


def test_not_checked_is_never_no_change():
    add("Slovakia", "2025-12-08", "Nothing else has happened")
    add("France", "2025-12-04", "Nothing else has happened")
    report = fm.briefing("Slovakia", "France", "Germany", date=MONDAYS[0])
    assert cells(report, "changed") == {
        "Slovakia": "No change on record",
        "France": "No change to 4 Dec\nnot checked since",
        "Germany": "\nNot checked",
    }
    assert "Germany was not checked" in report.render(width=500)
    assert cells(fm.briefing("Slovakia", date="2025-12-07"), "changed") == {
        "Slovakia": "\nNot checked"
    }


def test_outside_support_is_not_counted_as_the_cabinets():
    rows = fm.briefing("world").table("overview").rows
    supported = [row for row in rows if row["outside_support"]]
    assert supported
    for row in supported:
        count = fm.brief(row["polity"]).find(fm.report.document.sections.SeatCount)[0]
        seats = {item.key: item.seats for item in count.rows}
        assert (row["seats"], row["outside_support"]) == (seats["government"], seats["support"])


def test_each_source_is_its_own_countrys():
    names = ["Germany", "France", "Sweden", "Israel", "Spain", "India", "Japan"]
    for name in ("Germany", "France"):  # both events get the same id for their source
        succeed(f"add {name} 'Note: a scandal' --date 2025-12-24 --source {SOURCE}/{name} --yes")
    together = fm.briefing(*names)
    listed = {source.id: source for source in together.sources}
    alone = [source for name in names for source in fm.briefing(name).sources]
    assert {source.id: source.url for source in alone} == {
        key: item.url for key, item in listed.items()
    }
    assert len(alone) == len(listed)
    for item in evidence_in(together.sections):
        assert [source.url for source in item.sources] == [
            listed[source.id].url for source in item.sources
        ]


def test_ratings_carry_over_and_a_comment_is_printed_once():
    path = save_weekly(PRIVATE)
    add("Slovakia", "2025-12-03", "Hlas leaves the cabinet")
    first = send(MONDAYS[0])
    assert cells(first, "rating") == {"Slovakia": "High", "France": "Low", "Germany": ""}
    comments = [str(item.sentences[0]) for item in first.find(Passage) if item.topic == "comment"]
    assert comments == ["=1+1 <b>Zebra</b> *talks*"]
    assert "3 Feb 2026 Okapi lunch." in lines(first, "calendar")

    path.write_text(path.read_text().replace("france: Low", "france: Moderate"))
    for day in MONDAYS[1:]:
        report = send(day)
        assert "Zebra" not in report.render()
        arrow = "Moderate\xa0▲\nwas Low" if day == MONDAYS[1] else "Moderate"
        assert cells(report, "rating") == {"Slovakia": "High", "France": arrow, "Germany": ""}


def test_nothing_is_rated_but_by_the_author():
    assert "rating" not in fm.briefing("Slovakia", "France").table("overview").columns


def test_a_first_issue_and_a_new_country_start_from_since():
    add("Slovakia", "2025-11-20", "Hlas leaves the cabinet")
    add("France", "2025-11-25", "Lecornu resigns")
    succeed(f"briefing Slovakia --since 2025-11-18 --date {MONDAYS[0]} --save weekly")
    assert len(lines(send(MONDAYS[0]), "changes")) == 1
    assert "did not know" in run_command(["briefing", "weekly", "--since", "2025-11-18"])[2]
    path = briefing_file("weekly")
    path.write_text(path.read_text().replace("- slovakia", "- slovakia\n- France"))
    assert lines(fm.briefing("weekly"), "changes") == []
    assert [
        "Lecornu" in line for line in lines(fm.briefing("weekly", since="2025-11-18"), "changes")
    ] == [True]


@pytest.mark.costly
def test_installing_a_newer_record_makes_no_news_and_no_correction(home, tmp_path):
    for place, news in NEWS.items():
        for day, event in news:
            typed = read_typed(json.dumps(event))
            propose_event(
                place, date.fromisoformat(day), typed, {"url": SOURCE}, today=TODAY
            ).write(Author())
    old, newer = past_record(), newer_record(tmp_path)
    command(home, old, "briefing", *NEWS, "--save", "weekly", "--date", "2025-12-24", "--sent")
    data = json.loads(
        command(home, newer, "briefing", "weekly", "--date", "2025-12-27", "--format", "json")
    )
    told = [
        section
        for section in data["sections"]
        if section.get("topic") in ("changes", "corrections")
    ]
    texts = [line["sentences"][0]["text"] for section in told for line in section["lines"]]
    assert texts == ["The speaker nominated Stefan Löfven as prime minister."]  # which only it has


@pytest.mark.parametrize("ending", ["atom", "ics"])
def test_feeds_have_the_countries_and_nothing_of_the_authors(ending):
    save_weekly(PRIVATE + "title: Walrus")
    succeed(f"briefing weekly -o feed.{ending}")
    feed = Path(f"feed.{ending}").read_text(encoding="utf-8")
    assert "Germany" in feed
    assert not [word for word in ("Zebra", "Okapi", "Walrus", "High") if word in feed]


@pytest.mark.costly
def test_nothing_of_a_briefing_is_exported_and_no_editor_is_named_in_it(tmp_path):
    save_weekly(PRIVATE)
    add("Slovakia", "2025-12-03", "Hlas leaves the cabinet")
    send(MONDAYS[0])
    for ending in ("docx", "html", "json", "md"):
        succeed(f"briefing weekly --date {MONDAYS[0]} -o note.{ending}")
        assert b"Quagga" not in content_of(tmp_path / f"note.{ending}")
    out = tmp_path / "out"
    out.mkdir()
    succeed("export --record -o out/record.zip")
    succeed("export --world --with-own -o out/world")
    succeed("page Slovakia -o out/slovakia.html")
    files = [path for path in out.rglob("*") if path.is_file()]
    assert len(files) > 3
    for path in files:
        assert not [word for word in (b"Zebra", b"Okapi", b"Quagga") if word in content_of(path)], (
            path
        )


def content_of(path: Path) -> bytes:
    if not zipfile.is_zipfile(path):
        return path.read_bytes()
    with zipfile.ZipFile(path) as archive:
        return b"".join(map(archive.read, archive.namelist()))


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("Slovakia Frnace", "there is no country 'Frnace'; did you mean 'France'?"),
        ("weekyl", "did you mean 'weekly'?"),
        ("France --save Germany", "names a place"),
        ("France --save europe", "names a place"),
        ("France --save sweden-2018", "names a place"),
        ("France --save ../away", "cannot be a briefing's name"),
        ("France --save note.yaml", "cannot be a briefing's name"),
        ("France --save CON", "cannot be a briefing's name"),
        ("France --save Weekly", "already"),
        ("France --sent", "goes with a saved briefing"),
        ("weekly --todo --sent", "goes with the briefing itself"),
        ("France --since 2025-12-27", "is not before"),
        ("France --since 1990", "a year at most"),
        ("France --date 2031-01-01", "still to come"),
        (f"France --title {'x' * 201}", "shorten it to 200"),
    ],
)
def test_bad_arguments_are_named_and_write_nothing(arguments, message, home):
    save_weekly()
    files = set(home.glob("briefings/**/*"))
    code, output, errors = run_command(["briefing", *arguments.split()])
    assert (code, output) == (2, "")
    assert message in errors
    assert set(home.glob("briefings/**/*")) == files


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("\n\nratings: {France: Dire}", "not on the scale"),
        ("\n\nratings: {Frnace: Low}", "did you mean 'France'"),
        ("\n\nratnigs: {France: Low}", "ratings"),
        ("\n\ncomments: {France: 'open", "quotation mark"),
        ("\n\ndates: [{date: 03/04/2026, text: A vote}]", "is no day"),
        ("\n\ndates: [{date: March 2026, text: A vote}]", "is no day"),
        ("\n\ntitle: a\x07bell", "character"),
    ],
)
def test_a_damaged_file_is_named_with_its_line_and_left_alone(text, message):
    path = save_weekly(text)
    before = path.read_bytes()
    code, _, errors = run_command(["briefing", "weekly", "--sent"])
    assert (code, path.read_bytes(), issue_files("weekly")) == (1, before, [])
    assert message in errors
    assert "weekly.yaml:3:" in errors or "weekly.yaml:4:" in errors


def test_a_damaged_issue_or_record_stops_the_briefing_rather_than_mislead(home):
    save_weekly()
    add("Slovakia", "2025-12-03", "Hlas leaves the cabinet")
    send(MONDAYS[0])
    for path in (issue_files("weekly")[0], home / "records" / "slovakia.yaml"):
        text = path.read_text()
        path.write_text(text[: len(text) // 2] + "\n]]")
        code, output, errors = run_command(["briefing", "weekly"])
        assert (code, output, f"{path.name}:" in errors) == (1, "", True)
        path.write_text(text)
