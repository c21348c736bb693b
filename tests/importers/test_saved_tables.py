"""However a table is saved, results, polls and heads give what the clean file gives."""

import csv
import io
import re
import shlex
import sys
from collections.abc import Callable
from datetime import date
from pathlib import Path
from random import Random

import pytest
from openpyxl import Workbook

import formateur as fm
from formateur.cli import run
from formateur.record.catalog.library import user_folder, user_poll_file, user_record
from formateur.record.model.polls import Poll
from formateur.storage.party_aliases import alias_file, read_aliases, save_aliases
from formateur.storage.poll_files import add_user_polls, user_polls
from helpers.samples import sampled

pytestmark = [pytest.mark.past_record, pytest.mark.usefixtures("parser_in_process")]
Captured = pytest.CaptureFixture[str]
Rows = list[list[object]]
EARLY, LATE = date(2025, 12, 3), date(2025, 12, 20)
POLLS = [
    Poll(EARLY, "Alpha, Beta", {"fpo": 37.5, "ovp": 30, "spo": 25.5}, 1200),
    Poll(LATE, "Gamma", {"fpo": 36, "ovp": 31.5, "spo": 26}, 1000),
]
TABLES: dict[str, Rows] = {
    "result": [
        ["Party", "Votes", "Share", "Seats"],
        ["FPÖ", 1900000, 38.5, 70], ["ÖVP", 1600000, 33.5, 60], ["SPÖ", 1400000, 28.0, 53],
    ],
    "polls": [
        ["date", "pollster", "sample_size", "FPÖ", "ÖVP", "SPÖ"],
        *([poll.published, poll.pollster, poll.sample_size, *poll.shares.values()] for poll in POLLS),
    ],
    "heads": [
        ["country", "head", "party", "since", "cabinet"],
        ["Austria", "Ann Sample", "SPÖ", EARLY, "SPÖ;NEOS"],
        ["Austria", "Bo Example", "ÖVP", LATE, "ÖVP;SPÖ"],
    ],
}  # fmt: skip
DATES = ("%Y-%m-%d", "%d.%m.%Y", "%d/%m/%Y", "%m/%d/%Y", "%d-%m-%y", "%d %b %Y", "%B %d, %Y")
DATES += ("%Y/%m/%d", "%d-%b-%y", "%d/%m/%Y 00:00", "%Y-%m-%dT00:00:00", "%A, %d %B %Y")
CHANGES: tuple[Callable[[Rows], Rows], ...] = (
    lambda rows: [["Austria, in December"], ["Compiled at the desk"], [], *rows],
    lambda rows: [*rows, [], ["Source: the agencies"]],
    lambda rows: [row for line in rows for row in (line, [])],
    lambda rows: [["", *row] for row in rows],
    lambda rows: [[*row, "checked" if index else "Remarks"] for index, row in enumerate(rows)],
    lambda rows: [[str(cell).upper() for cell in rows[0]], *rows[1:]],
    lambda rows: [[f" {cell}\xa0" if isinstance(cell, str) else cell for cell in row] for row in rows],
    lambda rows: [row[::-1] for row in rows],
)  # fmt: skip


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "own"))
    monkeypatch.chdir(tmp_path)


def as_csv(rows: Rows, rng: Random) -> bytes:
    dates, is_german = rng.choice(DATES), rng.random() < 0.5

    def written(cell: object) -> str:
        if isinstance(cell, date):
            return cell.strftime(dates)
        if isinstance(cell, str):
            return cell
        number = f"{cell:,}" if rng.random() < 0.5 else str(cell)
        return number.translate(str.maketrans(".,", ",.")) if is_german else number

    text, width = io.StringIO(), max(map(len, rows)) * rng.choice([0, 1])
    quoting = rng.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL])
    ending = rng.choice(["\n", "\r\n", "\r"])
    writer = csv.writer(text, delimiter=rng.choice(",;\t|"), quoting=quoting, lineterminator=ending)
    writer.writerows([*map(written, row), *[""] * (width - len(row))] for row in rows)
    return text.getvalue().encode(rng.choice(["utf-8", "utf-8-sig", "utf-16", "cp1252"]))


def as_workbook(**sheets: Rows) -> bytes:
    book, content = Workbook(), io.BytesIO()
    book.active.title = "Notes"
    book.active.append(["Read me"])
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        sheet.sheet_state = "hidden" if name == "Hidden" else "visible"
        for row in rows:
            sheet.append(row)
    book.save(content)
    return content.getvalue()


def varied(rows: Rows, rng: Random) -> Rows:
    for change in [change for change in reversed(CHANGES) if rng.random() < 0.3]:
        rows = change(rows)
    return rows


def update(kind: str, content: bytes | str, *options: str) -> int:
    Path("table").write_bytes(content.encode() if isinstance(content, str) else content)
    day = ["--date", str(LATE)] if kind == "result" else []
    return run(["update", "Austria", "--from", "table", *day, *options])


def assert_kept(kind: str) -> None:
    early, late = map(fm.load("Austria").on, (EARLY, LATE))
    if kind == "result":
        assert late.composition().parties == {"fpo": 70, "ovp": 60, "spo": 53}
    elif kind == "polls":
        assert user_polls("austria") == POLLS
    else:
        heads = [(day.name(day.government.head), day.government.since) for day in (early, late)]
        assert heads == [("Ann Sample", EARLY), ("Bo Example", LATE)]
        assert late.cabinet.parties == ("ovp", "spo")


def other_figures(kind: str) -> Rows:
    swap = {70: 53, 53: 70, "Gamma": "Delta", "Bo Example": "Cy Other"}
    return [[swap.get(cell, cell) for cell in row] for row in TABLES[kind]]


@pytest.mark.parametrize("seed", sampled(range(150), quick=range(8)))
@pytest.mark.parametrize("kind", TABLES)
def test_every_way_of_saving_gives_the_same(kind: str, seed: int, capsys: Captured) -> None:
    rng = Random(f"{kind} {seed}")
    rows = varied(TABLES[kind], rng)
    is_workbook = seed % 4 == 0
    content = (
        as_workbook(Hidden=other_figures(kind), Data=rows) if is_workbook else as_csv(rows, rng)
    )
    assert update(kind, content, "--yes") == 0, content
    assert ("The sheet “Data” is read" in capsys.readouterr().err) == is_workbook
    assert_kept(kind)


@pytest.mark.parametrize("kind", TABLES)
def test_two_sheets_get_a_question(kind: str, capsys: Captured) -> None:
    content = as_workbook(First=other_figures(kind), Second=TABLES[kind])
    assert update(kind, content, "--yes") == 2
    assert re.findall('--sheet "(.*)"', capsys.readouterr().err) == ["First", "Second"]
    assert not [*user_folder().rglob("austria.*")]
    assert update(kind, content, "--yes", "--sheet", "second") == 0
    assert_kept(kind)


def test_a_year_decides_between_sheets() -> None:
    sheets = {"2024": other_figures("result"), "2025": TABLES["result"]}
    assert update("result", as_workbook(**sheets), "--yes") == 0
    assert_kept("result")


def test_a_terminal_asks_one_question_after_the_other(monkeypatch: pytest.MonkeyPatch) -> None:
    rows = [["Party", "A", "B"], ["FPÖ", 53, 70], ["ÖVP", 60, 60], ["SPÖ", 70, 53]]
    monkeypatch.setattr(sys, "stdin", io.StringIO("2\n2\n\n\ny\n"))
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    assert update("result", as_workbook(Polls=TABLES["polls"], Count=rows)) == 0
    assert_kept("result")


@pytest.mark.parametrize("mark", "/-")
@pytest.mark.parametrize(
    ("kind", "table"),
    [
        ("polls", "date,pollster,FPÖ,ÖVP,SPÖ\n12/03/2025,A,37,30,25\n12/12/2025,B,37,30,25"),
        ("heads", "country,head,since\nAustria,Ann Sample,12/03/2025"),
    ],
)
def test_an_open_order_of_dates_gets_a_question(
    kind: str, table: str, mark: str, capsys: Captured
) -> None:
    assert update(kind, table.replace("/", mark), "--yes") == 2
    choices = dict(re.findall(r'  (.*): --dates "(.*)"', capsys.readouterr().err))
    assert choices == {"12 March 2025": "day-first", "3 December 2025": "month-first"}
    assert update(kind, table.replace("/", mark), "--yes", "--dates", "month-first") == 0
    first = (
        user_polls("austria")[0].published if kind == "polls" else fm.load("Austria").added[0].day
    )
    assert first == EARLY


@pytest.mark.parametrize(
    ("kind", "table", "options"),
    [
        ("result", "Party,Seats\nFPÖ,100\nÖVP,80\nČas změny,3", ["--party", "*=new"]),
        ("polls", "date,pollster,FPÖ,ÖVP,SPÖ\n2025-12-03,Čas změny,37,30,25", []),
        ("polls", "date,pollster,FPÖ,ÖVP,Čas změny\n2025-12-03,A,37,30,25", ["--party", "*=new"]),
        ("heads", "country,head,since\nAustria,Čas změny,2025-12-03", []),
        ("seats", "country,party,members,seats\nAustria,FPÖ,183,180\nAustria,Čas změny,183,3", ["--anyway"]),
    ],
)  # fmt: skip
def test_a_new_name_that_is_not_unicode_gets_a_question(
    kind: str, table: str, options: list[str], capsys: Captured
) -> None:
    assert update(kind, table.encode("cp1250"), "--yes", *options) == 2
    answer = shlex.split(re.search("Čas změny: (.*)", capsys.readouterr().err)[1])
    assert update(kind, table.encode("cp1250"), "--yes", *options, *answer) == 0
    assert any("Čas změny" in path.read_text("utf-8") for path in user_folder().rglob("austria.*"))


def test_a_column_of_days_is_not_dropped_for_its_heading(capsys: Captured) -> None:
    table = "Leader,Began\nAnn Sample,2025-12-03"
    assert update("heads", table, "--yes") == 2
    assert '--column "HEADING=head"' in capsys.readouterr().err
    assert update("heads", table, "--yes", "--column", "Leader=head") == 2
    assert '--column "Began=since"' in capsys.readouterr().err
    roles = ["--column", "Leader=head", "--column", "Began=since"]
    assert update("heads", table, "--yes", *roles) == 0
    assert fm.load("Austria").on(LATE).government.since == EARLY


@pytest.mark.parametrize(
    "headings",
    ["Country,Prime minister,Party,Sworn in,Coalition", "Land,Bundeskanzler,Partei,seit,Koalition"],
)
def test_governments_are_known_under_usual_headings(headings: str) -> None:
    rows = [headings.split(","), *TABLES["heads"][1:]]
    assert update("heads", as_workbook(Data=rows), "--yes") == 0
    assert_kept("heads")


def test_a_premier_does_not_replace_a_president_who_governs(capsys: Captured) -> None:
    Path("table").write_text("Country,Prime minister\nSouth Korea,Kim Premier", "utf-8")
    assert run(["update", "--from", "table", "--yes"]) == 1
    assert "the head of state governs" in capsys.readouterr().err


def test_polls_may_have_a_column_each(capsys: Captured) -> None:
    rows = [*map(list, zip(*TABLES["polls"], strict=True)), ["NEOS", "n.r.", "k. A."]]
    assert update("polls", as_workbook(Data=[["Polls"], *rows, ["A note"]]), "--yes") == 0
    assert_kept("polls")


def test_polls_under_a_title_of_their_own_get_a_question() -> None:
    table = "date,pollster,FPÖ,ÖVP,SPÖ\n2025-12-03,A,37,30,25\n\nVienna\ndate,pollster,SPÖ,FPÖ\n2025-12-04,A,50,30"
    assert update("polls", table, "--yes") == 2
    assert update("polls", table, "--yes", "--block", "1") == 0
    assert [poll.published for poll in user_polls("austria")] == [EARLY]


@pytest.mark.parametrize(("cell", "sizes"), [("1. 000", [1000]), ("1 000", [1000]), ("1", [])])
def test_a_sample_is_whole_or_named(cell: str, sizes: list[int], capsys: Captured) -> None:
    update("polls", f"date;pollster;n;FPÖ;ÖVP;SPÖ\n2025-12-03;A;{cell};37;30;25", "--yes")
    assert [poll.sample_size for poll in user_polls("austria")] == sizes
    assert ("impossible sample" in capsys.readouterr().err) == (not sizes)


@pytest.mark.parametrize(
    "first", ["", "Party,Seats\nFPÖ,20\nNot yet called,163"], ids=["alone", "newer"]
)
def test_the_previous_result_is_doubted(first: str, capsys: Captured) -> None:
    if first:
        Path("first").write_text(first, "utf-8")
        assert run(["update", "Austria", "--from", "first", "--date", "2025-12-19", "--yes"]) == 0
    table = "Party,Seats\nFPÖ,57\nÖVP,51\nSPÖ,41\nNEOS,18\nGreens,16"
    assert update("result", table, "--yes") == 1
    assert "seats of the election of 29 September 2024" in capsys.readouterr().err
    assert user_record("austria").exists() == bool(first)
    assert update("result", table, "--yes", "--anyway") == 0


# --- the user's own folder


@pytest.mark.parametrize("seed", sampled(range(60), quick=range(15)))
def test_own_files_are_read_as_a_spreadsheet_saves_them_again(seed: int) -> None:
    rng = Random(seed)
    polls = [["date", "pollster", "sample_size", "credit", "fpo", "ovp", "spo"]]
    polls += [[*row[:3], "", *row[3:]] for row in TABLES["polls"][1:]]
    names = [["name", "party"], ["Grüne Liste", "gruene"], ["Reds, The", "spo"]]
    for path, rows in ((user_poll_file("austria"), polls), (alias_file("austria"), names)):
        path.parent.mkdir(parents=True)
        path.write_bytes(as_csv(rng.choice([CHANGES[0], *CHANGES[2:]])(rows), rng))
    assert user_polls("austria") == POLLS
    assert read_aliases("austria") == dict(names[1:])


def test_a_column_that_the_user_has_added_outlasts_the_next_import() -> None:
    polls = "date,pollster,sample_size,credit,spo,remarks\n2025-12-03,A,,,30,by phone\n"
    names = "name,party,remarks\nReds,spo,by phone\n"
    for path, text in ((user_poll_file("austria"), polls), (alias_file("austria"), names)):
        path.parent.mkdir(parents=True)
        path.write_text(text, "utf-8")
    add_user_polls("austria", POLLS[1:])
    save_aliases("austria", {"Blues": "fpo"})
    assert user_polls("austria") == [Poll(EARLY, "A", {"spo": 30}), POLLS[1]]
    for path in (user_poll_file("austria"), alias_file("austria")):
        rows = csv.DictReader(io.StringIO(path.read_text("utf-8")))
        assert [row["remarks"] for row in rows] == ["by phone", ""]


@pytest.mark.parametrize("name", ["=1+1", "+Europa", "@home", "-x"])
def test_a_name_in_the_users_folder_is_no_formula(name: str) -> None:
    save_aliases("austria", {name: "spo"})
    path = add_user_polls(
        "austria", [Poll(EARLY, name, {"spo": 30}, credit=name)], are_fetched=True
    )
    for file in (path, alias_file("austria")):
        assert not re.search("(?m)(^|,)[=+@-]", file.read_text("utf-8"))
    assert read_aliases("austria") == {name: "spo"}
    assert user_polls("austria") == [Poll(EARLY, name, {"spo": 30}, credit=name)]


@pytest.mark.parametrize("name", ["austria.yml", "austria.yaml.txt", "Austria.yml"])
def test_own_events_under_another_file_name_are_named(name: str, capsys: Captured) -> None:
    assert update("heads", "country,head,since\nAustria,Ann Sample,2025-12-03", "--yes") == 0
    assert run(["check", "Austria"]) == 0
    assert "Not used" not in capsys.readouterr().err
    path = user_record("austria").rename(user_record("austria").with_name(name))
    for command in ("check", "brief"):
        assert run([command, "Austria"]) == 0
        assert f"Not used: {path}" in capsys.readouterr().err
