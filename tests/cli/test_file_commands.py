"""Commands that show data and write files, as a user types them: exit code, output, messages."""

import io
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from shlex import quote

import pytest
from schemas import schema_text

from formateur.cli import run
from formateur.record.catalog.library import user_record
from formateur.record.model.event import Subject
from formateur.storage.file_checks import check_file
from formateur.storage.files import load, load_period
from helpers.samples import sampled
from helpers.small import as_own_file

URL = "https://www.shafaq.com/en/news/1"
BOYCOTT = "2022-02-06: Siyada will stay away from the election of a president."
SUGGESTION = (
    "is not understood there; did you mean:\n  1. Siyada will stay away from the election of a president.\n"
    "What no sentence says, a form takes: run 'formateur serve'.\n"
)
NO_TERMINAL = "nothing is written: there is no terminal to ask on; add --yes to write\n"


class Terminal(io.StringIO):
    """Standard input that claims to be a terminal."""

    def isatty(self) -> bool:
        return True


@pytest.fixture(autouse=True)
def _no_terminal(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(sys, "stdin", io.StringIO())
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "own"))
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def sweden(tmp_path: Path) -> Path:
    path = tmp_path / "mine.yaml"
    path.write_text(as_own_file("mine", load_period("sweden-2018")), encoding="utf-8")
    return path


RULES = ("--constitution", "germany-1949")
Captured = pytest.CaptureFixture[str]


# --- new ---------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("arguments", "file"),
    [
        (
            ("formation", "arcadia-2030", "--election", "8 September 2030", *RULES),
            "arcadia-2030.yaml",
        ),
        (("Upper", "Arcadia", "1", "June", "2023", *RULES), "upper-arcadia-2023.yaml"),
        (("constitution", "andorra-1993"), "andorra-1993.yaml"),
        (("overlay", "Iraq", "2021"), "my-iraq.yaml"),
    ],
)
def test_every_template_is_written_and_passes_the_check(
    arguments: tuple[str, ...], file: str, capsys: Captured
) -> None:
    assert run(["new", *arguments]) == 0
    assert capsys.readouterr().out.endswith(f"formateur check {file}\n")
    assert [problem for problem in check_file(Path(file)) if "seating" not in problem.message] == []


def test_a_new_formation_uses_a_constitution_in_the_working_directory(capsys: Captured) -> None:
    assert (
        run(["new", "constitution", "japan-1947"]) == run(["new", "formation", "japan-2024"]) == 0
    )
    assert "constitution: japan-1947\n" in Path("japan-2024.yaml").read_text(encoding="utf-8")
    assert check_file(Path("japan-2024.yaml")) == []


def test_a_place_and_a_day_are_enough_for_a_new_formation(capsys: Captured) -> None:
    assert run(["new", "Arcadia", "1", "June", "2099"]) == 0
    assert "election: 2099-06-01" in Path("arcadia-2099.yaml").read_text(encoding="utf-8")


@pytest.mark.costly
def test_without_a_name_a_template_is_printed(capsys: Captured) -> None:
    assert run(["new", "constitution"]) == 0
    assert capsys.readouterr().out.startswith("# A constitution")
    assert run(["new", "schema"]) == 0
    assert capsys.readouterr() == (schema_text("formation"), "")


def test_new_never_writes_over_a_file(capsys: Captured) -> None:
    Path("arcadia-2024.yaml").write_text("mine", encoding="utf-8")
    assert run(["new", "formation", "arcadia-2024"]) == 2
    refused = "arcadia-2024.yaml is there already and is not overwritten; choose another name\n"
    assert capsys.readouterr() == ("", refused)
    assert Path("arcadia-2024.yaml").read_text(encoding="utf-8") == "mine"


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("Germny",), "did you mean 'Germany'? If not, begin with: formateur new constitution"),
        (("Saudi Arabia",), "formateur add saudi-arabia"),
        (("Italy", "--election", "2022-09-25"), "formateur add italy"),
        (("Italy", "2024-05-01", "--election", "2022-09-25"), "not both"),
        ((), "name a place"),
        (
            ("formation", "x", "--constitution", "iraq-205"),
            "there is no constitution 'iraq-205'; did you mean 'iraq-2005'?",
        ),
        (("constitution", "2024"), "NAME: '2024' is not an id"),
        (("schema", "formations"), "there is no schema 'formations'; did you mean 'formation'?"),
        (("Arcadia", "2099"), "--election DATE"),
    ],
)
def test_new_says_what_is_wrong(arguments: tuple[str, ...], message: str, capsys: Captured) -> None:
    assert run(["new", *arguments]) == 2
    assert message in capsys.readouterr().err


# --- add ---------------------------------------------------------------------------------------------------------


@pytest.mark.costly
def test_add_without_a_terminal_only_shows_what_it_would_do(sweden: Path, capsys: Captured) -> None:
    before = sweden.read_bytes()
    assert run(["add", "mine.yaml", "2018-12-13: Note: a walk", "--source", URL]) == 1
    out, err = capsys.readouterr()
    effect, diff = out.split("\n\n", 1)
    assert effect
    assert diff.startswith("--- mine.yaml\n+++ mine.yaml\n@@ ")
    assert [line for line in out.splitlines() if line.startswith(("+ ", "- "))] == [
        "+  - date: 2018-12-13",
        "+    incident: a walk",
        "+    sources: [shafaq-2018-12-13]",
        f"+  shafaq-2018-12-13: {{description: Report of 2018-12-13, publisher: shafaq.com, url: '{URL}'}}",
    ]
    assert err == NO_TERMINAL
    assert sweden.read_bytes() == before


@pytest.mark.costly
def test_add_writes_with_yes(sweden: Path, capsys: Captured) -> None:
    arguments = ["--title", "A walk", "--set", "confidence=low", "--yes"]
    assert run(["add", "mine.yaml", "2018-12-13: Note: a walk", "--source", URL, *arguments]) == 0
    assert capsys.readouterr().err == "mine.yaml written\n"
    assert "    incident: a walk\n    confidence: low\n" in sweden.read_text(encoding="utf-8")
    assert check_file(sweden) == []


@pytest.mark.parametrize(
    ("answer", "code", "expected"),
    [("y\n", 0, "mine.yaml written"), ("n\n", 1, "nothing is written")],
)
@pytest.mark.costly
def test_add_asks_on_a_terminal(
    answer: str,
    code: int,
    expected: str,
    sweden: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: Captured,
) -> None:
    before = sweden.read_bytes()
    monkeypatch.setattr(sys, "stdin", Terminal(answer))
    assert run(["add", "mine.yaml", "2018-12-13: Note: a walk", "--source", URL]) == code
    err = capsys.readouterr().err
    assert "Write mine.yaml? [y/N]" in err
    assert err.endswith(f"{expected}\n")
    assert (sweden.read_bytes() == before) == (code == 1)


@pytest.mark.costly
def test_add_to_a_library_formation_writes_an_overlay(
    entered: str, tmp_path: Path, capsys: Captured
) -> None:
    arguments = [
        "add",
        "iraq-2021",
        BOYCOTT,
        "--source",
        URL,
        "--set",
        "sitting=2022-02-07",
        "--overlay",
        "notes.yaml",
    ]
    assert (
        run(
            [
                *arguments,
                "--set",
                "firmness=red line",
                "--set",
                "basis=reported",
                "--set",
                "id=my-boycott",
                "--yes",
            ]
        )
        == 0
    )
    assert (tmp_path / "notes.yaml").read_text(encoding="utf-8") == (
        "format: 2\noverlay: notes\npolity: iraq\nevents:\n"
        "  - date: 2022-02-06\n"
        "    commits: {id: my-boycott, by: [siyada], stays_away: president, "
        "sitting: 2022-02-07, firmness: red line, basis: reported}\n"
        "    sources: [shafaq-2022-02-06]\n"
        f"    seen: {load('Iraq').ends}\n{entered}\n"
        f"sources:\n  shafaq-2022-02-06: {{description: Report of 2022-02-06, publisher: shafaq.com, url: '{URL}'}}\n"
    )
    assert capsys.readouterr().err.endswith("notes.yaml written\n")


@pytest.mark.costly
def test_add_to_a_country_goes_to_ones_own_record_which_is_always_read() -> None:
    assert run(["add", "Iraq", "2022-02-06: Note: a walk", "--source", URL, "--yes"]) == 0
    assert "incident: a walk" in user_record("iraq").read_text(encoding="utf-8")
    assert [entry.overlay for entry in load_period("iraq-2021").entries].count("your-record") == 1


@pytest.mark.parametrize("day", ["31 November 2025", "29 February 2025", "32 May 2025", "31 June"])
def test_add_refuses_a_day_that_is_not_in_the_calendar(day: str, capsys: Captured) -> None:
    assert run(["add", "Germany", f"Merz resigns on {day}", "--source", URL, "--yes"]) == 2
    assert f"there is no day '{day}' in the calendar" in capsys.readouterr().err
    assert not user_record("germany").exists()


@pytest.mark.past_record
@pytest.mark.parametrize(
    ("answer", "options", "moved"),
    [(None, (), 5), ("n\n", (), 5), ("y\n", (), 10), (None, ("--anyway",), 10)],
)
@pytest.mark.costly
def test_the_same_event_twice_is_asked_about_even_with_yes(
    answer: str | None,
    options: tuple[str, ...],
    moved: int,
    monkeypatch: pytest.MonkeyPatch,
    capsys: Captured,
) -> None:
    day = "2025-12-01"
    before = load("Slovakia").on(day).seats_of("smer")
    arguments = ["add", "Slovakia", f"{day}: 5 seats go from Smer to PS", "--source", URL, "--yes"]
    assert run(arguments) == 0
    monkeypatch.setattr(sys, "stdin", Terminal(answer) if answer else io.StringIO())
    assert run([*arguments, *options]) == (1 if moved == 5 else 0)
    assert "On record for 1 December 2025: 5 seats go from Smer" in capsys.readouterr().err
    assert load("Slovakia").on(day).seats_of("smer") == before - moved


@pytest.mark.past_record
@pytest.mark.parametrize(
    ("place", "sentence", "message"),
    [
        ("Ireland", "2099-05-01: Fine Gael leaves the cabinet", "2099-05-01 is still to come"),
        ("Canada", "2025-06-12: Carney resigns", "2025: Mark Carney forms a government"),
        ("Ireland", "2025-06-12: Fine Gael leaves the cabinet", "has the cabinet otherwise"),
        ("Slovakia", "2025-11-01: 5 seats go from Smer to PS", "has the seats otherwise"),
        (
            "Germany",
            "CDU and CSU 208, SPD 120, AfD 152, Greens 85, Left 64, SSW 1",
            "each of CDU and CSU",
        ),
    ],
)
def test_add_does_not_write_what_cannot_be_true_even_with_yes(
    place: str, sentence: str, message: str, capsys: Captured
) -> None:
    assert run(["add", place, sentence, "--source", URL, "--yes"])
    assert message in capsys.readouterr().err
    assert not user_record(place.lower()).exists()


@pytest.mark.past_record
@pytest.mark.costly
def test_a_new_head_is_added_and_the_world_export_says_that_it_lacks_them(
    monkeypatch: pytest.MonkeyPatch, capsys: Captured
) -> None:
    sentence = "2025-12-20: Jane Doe becomes prime minister"
    assert run(["add", "United Kingdom", sentence, "--source", URL, "--yes"]) == 0
    assert load("United Kingdom").on("2025-12-20").government.head == "jane_doe"
    monkeypatch.setattr("formateur.export.world.export", lambda *_: [])  # the real one is slow
    assert run(["export", "--world", "-o", "world"]) == 0
    assert f"left out: {user_record('britain')}" in capsys.readouterr().err


@pytest.mark.parametrize(
    "entry",
    [
        "people: {merz: {name: Donald Duck}}",
        "parties: {spd: {name: Ducks}}",
        "sources: {parlgov: {title: Ducks}}",
    ],
)
def test_an_overlay_does_not_redefine_an_id(entry: str) -> None:
    Path("mine.yaml").write_text(f"overlay: mine\npolity: germany\n{entry}\n", "utf-8")
    (problem,) = check_file(Path("mine.yaml"))
    assert problem.line == 3
    assert "has this id with other content" in problem.message


def test_check_names_the_file_that_a_folder_lacks(capsys: Captured) -> None:
    assert run(["check", "."]) == 1
    assert "polity.yaml:1:1: (file): is missing" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("sentence", "subject", "since"),
    [
        ("Scholz resigns", Subject.GOVERNMENT, "Friedrich Merz, since 6 May 2025"),
        (
            "The Greens leave the cabinet",
            Subject.CABINET,
            "On record for 6 May 2025: Friedrich Merz forms",
        ),
        (
            "300 seats go from the SPD to the AfD",
            Subject.SEATS,
            "On record for 23 February 2025: A new",
        ),
    ],
)
def test_an_event_that_contradicts_the_record_gets_the_recorded_fact_with_date_and_source(
    sentence: str, subject: Subject, since: str, capsys: Captured
) -> None:
    assert run(["add", "Germany", f"2025-09-01: {sentence}", "--source", URL, "--yes"]) != 0
    message = capsys.readouterr().err
    assert since in message
    situation = load("Germany").on("2025-09-01")
    cited = situation.basis[subject].event.sources
    assert (situation.period.sources[cited[0]].describe() if cited else "(unchecked)") in message
    assert not user_record("germany").exists()


@pytest.mark.costly
def test_a_writer_that_is_killed_loses_nothing_and_blocks_nobody() -> None:
    def arguments(note: str) -> list[str]:
        return ["add", "Germany", f"Note: {note}", "--source", URL, "--yes"]

    assert run(arguments("first")) == 0
    # It dies with the lock held and its text written, just before that replaces the file.
    script = "import os; os.fsync = lambda _: os._exit(9); from formateur.cli import main; main()"
    killed = subprocess.run([sys.executable, "-c", script, *arguments("second")], check=False)  # noqa: S603
    assert killed.returncode == 9
    assert run(arguments("third")) == 0
    assert re.findall("incident: (.*)", user_record("germany").read_text("utf-8")) == [
        "first",
        "third",
    ]


@pytest.mark.parametrize("output_format", sampled(["json", "csv", "md"], quick=["csv"]))
@pytest.mark.costly
def test_data_is_printed_in_utf_8_whatever_the_locale(output_format: str) -> None:
    arguments = ["export", "czechia-2025", "--table", "people", "--format", output_format]
    environment = {**os.environ, "PYTHONIOENCODING": "cp1252"}
    printed = subprocess.check_output(  # noqa: S603
        [sys.executable, "-m", "formateur", *arguments], env=environment
    )
    assert "Babiš" in printed.decode("utf-8")


@pytest.mark.costly
def test_add_refuses_an_overlay_for_another_polity(sweden: Path, capsys: Captured) -> None:
    run(
        [
            "add",
            "sweden-2018",
            "2018-12-13: Note: x",
            "--source",
            URL,
            "--overlay",
            "notes.yaml",
            "--yes",
        ]
    )
    capsys.readouterr()
    assert (
        run(["add", "iraq-2021", BOYCOTT, "--source", URL, "--overlay", "notes.yaml", "--yes"]) == 1
    )
    message = "notes.yaml:3:9: polity: this overlay is for 'sweden', not for 'iraq'\n"
    assert capsys.readouterr() == ("", message)


@pytest.mark.costly
def test_add_shows_every_problem_and_writes_nothing(sweden: Path, capsys: Captured) -> None:
    before = sweden.read_bytes()
    arguments = ["--set", "sitting=2018-12-01", "--set", "until=2018-12-02", "--yes"]
    assert (
        run(
            [
                "add",
                "mine.yaml",
                "2018-12-13 The Left Party stays away",
                "--source",
                URL,
                *arguments,
            ]
        )
        == 1
    )
    out, err = capsys.readouterr()
    assert out == ""
    assert [line.split("].", 1)[1] for line in err.splitlines()] == [
        "commits.sitting: 2018-12-01 is past when this is said on 2018-12-13; correct a date",
        "commits.until: 2018-12-02 is past when this is said on 2018-12-13; correct a date",
    ]
    assert sweden.read_bytes() == before


@pytest.mark.costly
def test_add_knows_an_abstention(tmp_path: Path) -> None:
    arguments = [
        "add",
        "iraq-2021",
        "2022-02-05 PUK abstains on anyone as president",
        "--source",
        URL,
    ]
    assert run([*arguments, "--overlay", "notes.yaml", "--yes"]) == 0
    expected = "by: [puk], abstains: {office: president}"
    assert expected in (tmp_path / "notes.yaml").read_text(encoding="utf-8")


@pytest.mark.costly
def test_the_default_depth_of_a_refusal_is_vote() -> None:
    arguments = [
        "add",
        "iraq-2021",
        "2022-02-05 puk refuses zebari as president",
        "--source",
        URL,
        "--overlay",
        "notes.yaml",
    ]
    assert run([*arguments, "--yes"]) == run([*arguments, "--set", "depth=support", "--yes"]) == 0
    added = [
        entry.what
        for entry in load_period("iraq-2021", overlays=["notes.yaml"]).entries
        if entry.overlay
    ]
    assert [event.terms.depth for event in added] == ["vote", "support"]


@pytest.mark.parametrize(
    ("second", "problem"), [("note=b", "'note' is given twice"), ("id", "'id' is incomplete")]
)
@pytest.mark.costly
def test_add_drops_no_setting(sweden: Path, capsys: Captured, second: str, problem: str) -> None:
    before = sweden.read_bytes()
    arguments = ["--source", URL, "--set", "note=a", "--set", second, "--yes"]
    assert run(["add", "mine.yaml", "2018-12-13: Note: x", *arguments]) == 2
    assert f"--set: {problem}" in capsys.readouterr().err
    assert sweden.read_bytes() == before


@pytest.mark.costly
def test_add_refuses_a_note_that_is_no_text(sweden: Path, capsys: Captured) -> None:
    arguments = ["--source", URL, "--set", "note=a\udcff", "--yes"]
    assert run(["add", "mine.yaml", "2018-12-13: Note: x", *arguments]) == 1
    assert (
        ".note: contains U+DCFF, which is half a character; write the whole"
        in capsys.readouterr().err
    )


@pytest.mark.parametrize("address", ["https://[::1", "somewhere"])
def test_add_refuses_a_source_that_is_no_address(address: str, capsys: Captured) -> None:
    assert (
        run(["add", "iraq-2021", BOYCOTT, "--source", address, "--overlay", "notes.yaml", "--yes"])
        == 2
    )
    assert capsys.readouterr().err.startswith(
        f"--source: {address!r} is neither an address such as https://…"
    )


@pytest.mark.parametrize(
    ("sentence", "message"),
    [
        ("2022-02-06 Siyda stays away", f"“Siyda stays away”: 'Siyda' {SUGGESTION}"),
        (
            "2022-02-30 Siyada stays away",
            "“2022-02-30 Siyada stays away”: there is no day '2022-02-30' in the calendar; correct the date\n",
        ),
    ],
)
@pytest.mark.costly
def test_add_says_what_it_cannot_read(sentence: str, message: str, capsys: Captured) -> None:
    assert run(["add", "iraq-2021", sentence, "--source", URL, "--overlay", "notes.yaml"]) == 2
    assert capsys.readouterr() == ("", message)
    assert not Path("notes.yaml").exists()


@pytest.mark.costly
def test_add_writes_nothing_that_the_constitution_does_not_know(capsys: Captured) -> None:
    assert (
        run(
            [
                "add",
                "iraq-2021",
                f"{BOYCOTT[:-10]}presidnt",
                "--source",
                URL,
                "--overlay",
                "notes.yaml",
            ]
        )
        == 2
    )
    assert capsys.readouterr().err.endswith(f" 'presidnt' {SUGGESTION}")
    assert not Path("notes.yaml").exists()


# --- export ------------------------------------------------------------------------------------------------------


def test_a_table_of_a_day_is_printed(capsys: Captured) -> None:
    assert (
        run(["export", "iraq-2021", "--date", "2022-02-06", "--table", "blocs", "--format", "csv"])
        == 0
    )
    lines = capsys.readouterr().out.splitlines()
    assert (
        lines[0] == "bloc,name,members,seats,claims,registered,confidence,sources,overlay,unchecked"
    )
    assert any(line.startswith("siyada,Siyada (Sovereignty),") for line in lines)


def test_everything_of_a_day_is_printed_as_json(capsys: Captured) -> None:
    assert run(["export", "sweden-2018", "--date", "2018-12-13", "--format", "json"]) == 0
    tables = {table["topic"]: table for table in json.loads(capsys.readouterr().out)["sections"]}
    assert tables["offices"]["rows"][1]["holder"] == "lofven"


@pytest.mark.costly
def test_a_table_marks_what_comes_from_an_overlay(capsys: Captured) -> None:
    run(["add", "iraq-2021", BOYCOTT, "--source", URL, "--overlay", "mine.yaml", "--yes"])
    capsys.readouterr()
    arguments = [
        "export",
        "iraq-2021",
        "--date",
        "2022-02-06",
        "--table",
        "commitments",
        "--format",
        "json",
    ]
    assert run([*arguments, "--overlay", "mine.yaml"]) == 0
    (table,) = json.loads(capsys.readouterr().out)["sections"]
    assert [row["commitment"] for row in table["rows"] if row["overlay"] == "mine"] == [
        "siyada-stays-away-president"
    ]


def test_a_folder_gets_the_whole_record_and_its_codebook(tmp_path: Path, capsys: Captured) -> None:
    for _ in range(2):  # an earlier export is replaced
        assert run(["export", "Sweden 2018", "-o", "out"]) == 0
        assert capsys.readouterr() == ("", "19 files written to out\n")
    assert (
        (tmp_path / "out" / "codebook.md")
        .read_text(encoding="utf-8")
        .startswith("# How governments were formed\n")
    )


@pytest.mark.slow
def test_without_a_place_the_whole_library_is_exported(tmp_path: Path) -> None:
    assert run(["export", "-o", "out"]) == 0
    text = (tmp_path / "out" / "parties.csv").read_text(encoding="utf-8")
    assert {line.split(",")[0] for line in text.splitlines()[1:]} >= {
        "iraq-2021",
        "spain-2016",
        "sweden-2018",
    }


def test_a_folder_with_other_files_is_left_alone(tmp_path: Path, capsys: Captured) -> None:
    (tmp_path / "out").mkdir()
    (tmp_path / "out" / "mine").write_text("mine", encoding="utf-8")
    assert run(["export", "sweden-2018", "-o", "out"]) == 2
    assert capsys.readouterr() == (
        "",
        "the folder out has other files in it, such as mine; name another\n",
    )


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (
            ["iraq-2021", "--format", "csv"],
            "--format csv holds one table; add --table, one of: formations, cabinets",
        ),
        (["iraq-2021", "--table", "partys"], "'partys' is not one of 'formations'"),
        (
            ["iraq-2021", "-o", "out", "--date", "today"],
            "--output writes the whole record; leave out --date",
        ),
    ],
)
def test_export_says_what_is_wrong(arguments: list[str], message: str, capsys: Captured) -> None:
    assert run(["export", *arguments]) == 2
    assert message in capsys.readouterr().err


# --- the whole program -------------------------------------------------------------------------------------------


def test_help_loads_nothing_heavy() -> None:
    code = (
        "import sys; from formateur.cli import run; run(['--help']); "
        "print([name for name in ('pydantic', 'ruamel', 'jinja2', 'pandas') if name in sys.modules], file=sys.stderr)"
    )
    process = subprocess.run(  # noqa: S603
        [sys.executable, "-c", code], capture_output=True, text=True, check=True
    )
    assert process.stderr == "[]\n"
    assert all(f"  {name} " in process.stdout for name in ("brief", "why", "new", "add", "check"))


@pytest.mark.parametrize(
    ("typed", "completion"),
    [("brief Ir", "Iraq"), ("coalitions Germany --having s", "spd"), ("br", "brief")],
)
@pytest.mark.costly
def test_a_shell_completes_countries_parties_and_commands(typed: str, completion: str) -> None:
    arguments = {"COMP_WORDS": f"formateur {typed}", "COMP_CWORD": str(len(typed.split()))}
    environment = {**os.environ, **arguments, "_FORMATEUR_COMPLETE": "complete_bash"}
    process = subprocess.run(
        [sys.executable, "-m", "formateur"],
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert completion in process.stdout.split()


@pytest.mark.parametrize("closed", sampled([">&-", "2>&-", "<&-"], quick=[">&-"]))
@pytest.mark.skipif(os.name == "nt", reason="needs a POSIX shell")
@pytest.mark.costly
def test_a_closed_output_is_no_error(closed: str) -> None:
    command = f'{quote(sys.executable)} -c \'from formateur.cli import main; main(["list", "Spain"])\' {closed}'
    process = subprocess.run(  # noqa: S603
        ["/bin/sh", "-c", command], capture_output=True, text=True, check=False
    )
    assert (process.returncode, process.stderr) == (0, "")


@pytest.mark.costly
def test_a_name_that_no_terminal_can_show_is_no_error() -> None:
    arguments = "'coalitions', '--power', '--weights', 'a\\udcff=3,b=1', '--quota', '3'"
    code = f"import sys; from formateur.cli import main; sys.stdout.reconfigure(errors='strict'); main([{arguments}])"
    process = subprocess.run([sys.executable, "-c", code], capture_output=True, check=False)  # noqa: S603
    assert (process.returncode, process.stderr) == (0, b"")


@pytest.mark.parametrize(
    ("arguments", "where"),
    [
        (["brief", ""], "after 'brief'"),
        (["export", "sweden-2018", " "], "after 'sweden-2018'"),
        (["coalitions", "--weights", "", "--quota", "3"], "for '--weights'"),
        (["page", "sweden-2018", "-o", ""], "for '-o'"),
        (["new", "--write="], "for '--write'"),
    ],
)
def test_an_empty_argument_is_refused(arguments: list[str], where: str, capsys: Captured) -> None:
    assert run(arguments) == 2
    expected = f"Invalid value {where}: it is empty; give a value, or leave the option out\n"
    assert capsys.readouterr() == ("", expected)


def test_a_full_disk_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Captured
) -> None:
    def fail_with_full_disk(*_: object) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr("formateur.storage.formats.atomic_write.os.fsync", fail_with_full_disk)
    assert run(["new", "overlay", "Iraq"]) == 2
    assert capsys.readouterr().err.endswith(
        ": No space left on device; make room there, or name another place\n"
    )
    assert list(tmp_path.iterdir()) == []


def test_what_a_killed_export_left_behind_does_not_stop_the_next() -> None:
    Path("tables").mkdir()
    for name in (".parties.csv.lock", ".parties.csv.tmp"):
        Path("tables", name).touch()
    assert run(["export", "Malta", "-o", "tables"]) == 0
    assert not list(Path("tables").glob(".*"))


@pytest.mark.parametrize(
    ("text", "remedy"),
    [
        ("format: 3\noverlay: mine\n", "install a newer Formateur"),
        (f"format: {'9' * 5000}\noverlay: mine\n", "install a newer Formateur"),
        ("audit: mine\nformation: iraq-2021\n", "'formateur read'"),
    ],
    ids=["newer", "very many digits", "audit"],
)
def test_a_file_that_this_version_does_not_read_is_left_alone(
    text: str, remedy: str, capsys: Captured
) -> None:
    Path("mine.yaml").write_text(text, "utf-8")
    assert run(["check", "--fix", "mine.yaml"]) == 1
    (message,) = capsys.readouterr().out.splitlines()
    assert message.endswith(remedy)
    assert Path("mine.yaml").read_text("utf-8") == text
