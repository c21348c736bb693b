"""The tables and overlays that format 1 kept in the user's folder: damage, and their conversion."""

import shlex
import subprocess
import sys
from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.errors import BrokenFileWarning
from formateur.record.catalog.library import user_record
from formateur.storage.polity_cache import cached_for_polity
from helpers.command_line import run_command

pytestmark = pytest.mark.past_record

GOVERNMENTS = """\
country,head,party,since,cabinet,last_election,as_of,source
AUT,Maria Muster,spo,2025-12-01,spo;ovp,,2025-12-02,https://example.org/a
SVK,Pavol Pokus,,2025-12-03,,,2025-12-04,https://example.org/b
"""
CHAMBERS = """\
country,chamber,members,party,seats,as_of,source
AUT,lower,183,spo,100,2025-12-02,house.csv
AUT,lower,183,ovp,83,2025-12-02,house.csv
"""
OVERLAY = """\
overlay: mine
case: austria-2025-12-01
chronicle:
  - 2025-12-05: 3 seats go from the SPÖ to the ÖVP.
    sources: [a]
  - {date: 2025-12-06, resigns: {who: head, offices: {head_of_government: vacant}}, sources: [a]}
sources:
  a: {title: A report}
"""
CASE = "cases/austria-2025-12-01.yaml"
FILES = {"governments.csv": GOVERNMENTS, "chambers.csv": CHAMBERS, CASE: OVERLAY}
ADD = "add Austria '2025-12-10: Note: a walk' --source https://example.org/walk --yes"


@pytest.fixture(autouse=True)
def _old_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    Path("cases").mkdir()
    for name, text in FILES.items():
        write(name, text)


def write(name: str, text: str) -> None:
    Path(name).write_bytes(text.encode())


def stored() -> dict[str, str]:
    files = [path for path in Path().rglob("[!.]*.*") if path.parent.name != "merged"]
    return {path.as_posix(): path.read_bytes().decode() for path in files}


def command(line: str) -> tuple[int, str]:
    code, output, errors = run_command(shlex.split(line))
    return code, output + errors


def head(place: str) -> str:
    situation = fm.load(place).on("2025-12-04")
    return situation.name(situation.government.head)


def kinds() -> list[str]:
    return [event.kind for event in fm.load("Austria").merged if event.status.counts]


def test_an_overlay_builds_on_the_tables() -> None:
    austria = fm.load("Austria")
    assert austria.on("2025-12-05").composition().parties == {"spo": 97, "ovp": 86}
    assert "Maria Muster resigns" in austria.merged[-1].text
    assert stored() == FILES


def test_an_overlay_of_the_folder_that_is_named_too_counts_once() -> None:
    assert fm.load("Austria", overlays=[CASE]).merged == fm.load("Austria").merged


def test_seats_are_the_result_of_a_last_election_that_the_record_lacks() -> None:
    write("governments.csv", GOVERNMENTS.replace("ovp,,", "ovp,2025-11-30,"))
    assert fm.load("Austria").on("2025-12-02").state.election_day == date(2025, 11, 30)


def test_a_row_that_the_library_has_gained_since_adds_nothing() -> None:
    write("governments.csv", "country,head,since,as_of\nDEU,Friedrich Merz,2025-05-06,2025-05-07\n")
    assert fm.load("Germany").merged == ()


def test_a_row_counts_on_its_days_although_the_library_has_a_later_government() -> None:
    write("governments.csv", "country,head,since,as_of\nDEU,Anna Muster,2024-12-01,2024-12-02\n")
    days = map(fm.load("Germany").on, ("2024-12-02", "2025-06-01"))
    assert [day.government.head for day in days] == ["anna_muster", "merz"]


def test_two_overlays_may_give_one_id_to_different_sources() -> None:
    other = (
        "overlay: more\ncase: austria-2024\nchronicle:\n- {2024-12-01: 'Note: b', sources: [a]}\n"
    )
    write("cases/austria-2024.yaml", other + "sources: {a: {title: Another report}}")
    austria = fm.load("Austria")
    titles = [austria.period_on(item.day).sources[item.sources[0]].title for item in austria.merged]
    assert (titles[0], titles[-1]) == ("Another report", "A report")


def test_a_table_may_have_been_through_a_spreadsheet() -> None:
    before = fm.load("Austria").merged
    write("chambers.csv", "\ufeff" + CHAMBERS.replace("as_of", "As of").replace(",", ";").lower())
    assert fm.load("Austria").merged == before


def test_old_files_are_joined_to_a_record_that_exists() -> None:
    before = kinds()
    user_record("austria").parent.mkdir()
    event = "- 2025-12-20: 'Note: later'\n  unchecked: true\n"
    write("records/austria.yaml", f"format: 2\noverlay: mine\npolity: austria\nevents:\n{event}")
    assert kinds() == [*before, "incident"]
    assert command("check --fix Austria")[0] == 0
    assert (kinds(), "Note: later" in stored()["records/austria.yaml.bak"]) == (
        [*before, "incident"],
        True,
    )


def test_a_cached_row_follows_an_old_file() -> None:
    def cached_head() -> str:
        return cached_for_polity("head", "slovakia", lambda polity: polity.on().government.head)

    assert cached_head() == "pavol_pokus"
    write("governments.csv", GOVERNMENTS.replace("Pavol", "Peter Ivan"))
    assert cached_head() == "peter_ivan_pokus"


def test_the_first_write_converts_every_row_of_a_table() -> None:
    before = kinds()
    code, output = command(ADD)
    (note,) = [line for line in output.splitlines() if "converted" in line]
    assert note.endswith("governments.csv.bak, chambers.csv.bak and austria-2025-12-01.yaml.bak")
    assert (code, kinds(), head("Slovakia")) == (0, [*before, "incident"], "Pavol Pokus")
    assert {name: stored()[f"{name}.bak"] for name in FILES} == FILES
    assert stored().keys().isdisjoint(FILES)


def test_a_write_that_is_refused_converts_nothing() -> None:
    assert command(ADD.replace("Note: a walk", "900 seats go from the SPÖ to the ÖVP"))[0] != 0
    assert stored() == FILES


@pytest.mark.parametrize(
    "step",
    [
        "formateur.editing.writing.append_change",  # after the backups, before the record
        "formateur.editing.writing.finish_conversion",  # after the record
        "formateur.migrations.rewriting._describe",
    ],
)
def test_an_interrupted_conversion_loses_nothing_and_counts_nothing_twice(
    step: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupt(*_: object) -> None:
        raise KeyboardInterrupt

    before = kinds()
    with monkeypatch.context() as patch:
        patch.setattr(step, interrupt)
        assert command("check Austria --drop 3")[0] == 130
    is_saved = user_record("austria").exists()
    assert kinds() == [kind for kind in before if not (is_saved and kind == "seats")]
    assert (command(ADD)[0], head("Slovakia")) == (0, "Pavol Pokus")
    assert len(fm.load("Austria").merged) == len(before) + 1
    backups = {name.removesuffix(".bak"): text for name, text in stored().items() if ".bak" in name}
    assert (backups, stored().keys() & FILES) == (FILES, set())


@pytest.mark.parametrize(
    ("name", "sound", "damaged"),
    [
        ("governments.csv", "2025-12-01", "2025-13-01"),
        ("governments.csv", "spo;ovp,", "spo,ovp,,"),
        ("chambers.csv", "83,2025", "many,2025"),
        ("chambers.csv", "ovp,83", ",83"),
        ("chambers.csv", "spo,100", "spo,99"),
        (CASE, "seats go from", "seats fly from"),
        (CASE, "resigns: {who", "resings: {who"),
        (CASE, "    sources: [a]", "    sources: a: b"),
    ],
)
def test_a_damaged_file_is_named_with_its_line_and_left_alone(
    name: str, sound: str, damaged: str
) -> None:
    text = FILES[name].replace(sound, damaged)
    write(name, text)
    line = text[: text.index(damaged)].count("\n") + 1
    for asked in ("brief Austria", f"check {name}", f"check --fix {name}", ADD):
        code, output = command(asked)
        assert code == 1
        assert f"{Path(name)}:{line}:" in output
    assert stored() == FILES | {name: text}


def test_an_event_that_does_not_fit_is_named_at_its_line_in_the_old_file() -> None:
    write(CASE, OVERLAY.replace("who: head", "who: nobody"))
    event = fm.load("Austria").merged[-1]
    places = {(problem.file, problem.line) for problem in event.problems}
    assert places == {(event.old_file, event.line)} == {(str(Path(CASE).resolve()), 6)}


@pytest.mark.parametrize(
    ("sound", "damaged", "line"), [("SVK", "Ruritania", 3), ("country,", "land,", 1)]
)
def test_what_is_about_no_country_is_named_by_every_answer(
    sound: str, damaged: str, line: int
) -> None:
    write("governments.csv", GOVERNMENTS.replace(sound, damaged))
    with pytest.warns(BrokenFileWarning, match=f"governments.csv:{line}:"):
        fm.load("Germany")
    assert command("check --fix governments.csv")[0] == 1
    assert stored() == FILES | {"governments.csv": GOVERNMENTS.replace(sound, damaged)}


def test_a_table_stays_while_one_of_its_rows_is_damaged() -> None:
    write("governments.csv", GOVERNMENTS.replace("2025-12-03", "soon"))
    before = kinds()
    assert command(ADD)[0] == 0
    assert ("governments.csv" in stored(), kinds()) == (True, [*before, "incident"])
    write("governments.csv", GOVERNMENTS)
    assert command("check --fix")[0] == 0
    assert ("governments.csv" in stored(), kinds()) == (False, [*before, "incident"])
    assert head("Slovakia") == "Pavol Pokus"


def test_an_overlay_of_a_newer_format_asks_for_a_newer_formateur() -> None:
    write(CASE, f"format: 3\n{OVERLAY}")
    for asked in ("brief Austria", "check --fix Austria", ADD):
        assert "install a newer Formateur" in command(asked)[1]
    assert stored() == FILES | {CASE: f"format: 3\n{OVERLAY}"}


@pytest.mark.costly
def test_current_files_load_neither_the_migrations_nor_the_parser() -> None:
    assert command("check --fix")[0] == 0
    script = (
        "import sys, formateur as fm; assert fm.load('Austria').merged;"
        "print([name for name in ('migrations', 'syntax') if 'formateur.' + name in sys.modules])"
    )
    arguments = [sys.executable, "-c", script]
    done = subprocess.run(arguments, capture_output=True, text=True, check=True)  # noqa: S603
    assert done.stdout == "[]\n"


def test_cached_rows_are_read_without_loading_the_schema() -> None:
    code = "import sys, formateur.storage.polity_cache; print(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603
    assert "formateur.storage.old_files" in done.stdout.split()
    assert "formateur.record.model.schema" not in done.stdout.split()
