"""Files of format 1 that are named: they are read as they are, and `check --fix` converts them."""

from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.storage.formats.versions import is_outdated
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.storage.old_files import upgrade

pytestmark = pytest.mark.past_record

Captured = pytest.CaptureFixture[str]
RULES = """\
# My rules.
constitution: arcadia-2000
title: The rules of Arcadia
grade: C
country: Arcadia
chambers: {house: {name: House, members: 10}}
offices: {chief: {name: Chief}}
starts: {election: vote}
steps:
  vote:
    fills: chief
    ballots: [{id: first, needs: {in_favour: more than 1/2 of members}, times: without limit}]
    passed: in_office
    cite: art. 1
motions:
  topple:  # rare
    open: while a government is in office
    needs: {in_favour: more than 1/2 of members}
    passed: fallen
    cite: art. 2
  confidence: {open: always, needs: {in_favour: at least 6}, passed: nothing, cite: art. 3}
ends:
  in_office: {end: government, survives: [topple]}
  fallen: {end: vacancy, next: vote}
"""
FORMATION = """\
# What I know.
case: arcadia-2020   # the id
title: Arcadia
constitution: arcadia-2000
election: 2020-01-05
begins: 2020-06-01
next_election: {day: 2024-01-05}
parties:
  reds: {name: Reds, seats: 10}
people: {ann: {name: Ann Amber}, rex: {name: Rex Rook}}
holders: {chief: ann}
government: {since: 2020-02-01, ruler: rex, cabinet: [reds], until: a new parliament is elected, acting: true}
chronicle:
  # the case: of a chronicle: that is only a comment
  - {date: 2020-06-02, incident: "case: closed", sources: [notes]}
sources: {notes: {title: My notes}}
"""
OVERLAY = """\
overlay: mine
case: slovakia-2023-10-25
chronicle:
  - 2025-11-01: 5 seats go from Smer to Progressive Slovakia.
    sources: [a]
  - date: 2025-11-02  # by role, and by an id that is now an alias
    commits: {id: no-fico, by: progressive_slovakia, refuses: {office: prime_minister, candidate: head}, depth: vote}
    sources: [a]
sources:
  a: {title: A report}
"""
FILES = {"arcadia-2000.yaml": RULES, "arcadia-2020.yaml": FORMATION, "mine.yaml": OVERLAY}


@pytest.fixture(autouse=True)
def _old_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "own"))
    monkeypatch.chdir(tmp_path)
    for name, text in FILES.items():
        Path(name).write_bytes(text.encode())


def read(name: str) -> str:
    return Path(name).read_bytes().decode()


@pytest.mark.parametrize("first_line", ["", "format: 1\n"])
@pytest.mark.parametrize("name", FILES)
def test_an_old_file_is_valid_and_stays_as_it_is(name: str, first_line: str) -> None:
    Path(name).write_bytes((first_line + FILES[name]).encode())
    assert run(["check", name]) == 0
    assert read(name) == first_line + FILES[name]


def test_its_keys_keep_their_meaning() -> None:
    situation = fm.load("arcadia-2020.yaml").on("2020-06-02")
    assert (situation.cabinet.status, situation.head_of_state) == ("acting", "rex")
    assert situation.state.dissolution is not None
    assert [str(entry.what.due) for entry in situation.schedule] == ["2024-01-05"]
    assert situation.procedure.motions["topple"].kind == "censure"


@pytest.mark.parametrize(("start", "newline"), [("", "\n"), ("\ufeff", "\r\n")])
def test_an_upgrade_keeps_the_layout_and_is_idempotent(
    start: str, newline: str, capsys: Captured
) -> None:
    for name, text in FILES.items():
        Path(name).write_bytes((start + text.replace("\n", newline)).encode())
    rules = (
        RULES.replace("constitution:", "format: 2\nconstitution:")
        .replace("# rare\n", "# rare\n    kind: censure\n")
        .replace("confidence: {", "confidence: {kind: confidence, ")
    )
    formation = (
        FORMATION.replace("\ncase:", "\nformat: 2\nformation:")
        .replace("\nchronicle:", "\nevents:")
        .replace("ruler: rex, ", "")
        .replace("until: a new parliament is elected, acting: true", "status: acting")
        .replace(
            "\ngovernment:",
            "\nhead_of_state: {who: rex, leads: true}\ndissolved: {since: 2020-06-01}\ngovernment:",
        )
        .replace(
            "next_election: {day: 2024-01-05}",
            "earlier: [{date: 2020-06-01, scheduled: {what: election, due: 2024-01-05, latest: true}, unchecked: true}]",
        )
    )
    for is_first in (True, False):
        assert run(["check", "--fix", "arcadia-2020.yaml", "arcadia-2000.yaml"]) == 0
        assert ("backup: arcadia-2000.yaml.bak" in capsys.readouterr().out) is is_first
        assert read("arcadia-2000.yaml") == start + rules.replace("\n", newline)
        assert read("arcadia-2020.yaml") == start + formation.replace("\n", newline)


def test_keys_on_lines_of_their_own_go_and_leave_their_comments() -> None:
    old = "government:\n  ruler: rex  # the king\n  acting: false\n  since: 2020-02-01\n"
    text = FORMATION.partition("government:")[0] + old
    upgraded = upgrade(parse_yaml(text)).text
    assert upgraded.endswith("government:\n  # the king\n  since: 2020-02-01\n")


def test_an_overlay_names_its_polity_and_todays_ids() -> None:
    assert run(["check", "--fix", "mine.yaml"]) == 0
    assert "polity: slovakia\n" in read("mine.yaml")
    assert "by: ps, refuses: {office: prime_minister, candidate: fico}" in read("mine.yaml")


def test_an_overlay_on_a_past_parliament_finds_its_leaders() -> None:
    event = "{date: 1976-01-01, resigns: {who: leader0, offices: {prime_minister: vacant}}, unchecked: true}"
    Path("mine.yaml").write_text(
        f"overlay: mine\ncase: denmark-1975\nchronicle:\n- {event}\n", "utf-8"
    )
    situation = fm.load("Denmark", overlays=["mine.yaml"]).on("1976-01-01")
    assert "Anker Jørgensen resigns" in situation.entries[-1].what.describe(situation)


def test_an_id_that_cannot_be_found_is_reported_at_its_place(capsys: Captured) -> None:
    Path("mine.yaml").write_bytes(OVERLAY.replace("progressive_slovakia", "gone").encode())
    assert run(["check", "--fix", "mine.yaml"]) == 1
    assert (
        "mine.yaml:7:32: events[1].commits.by: unknown party or bloc 'gone'"
        in capsys.readouterr().out
    )
    assert read("mine.yaml") == OVERLAY.replace("progressive_slovakia", "gone")


def test_an_overlay_on_ones_own_file_stays_on_it() -> None:
    Path("slovakia-2025.yaml").write_text(
        FORMATION.replace("arcadia-2020", "slovakia-2025"), "utf-8"
    )
    Path("mine.yaml").write_text("overlay: mine\ncase: slovakia-2025\n", "utf-8", newline="\n")
    assert run(["check", "--fix", "mine.yaml", "slovakia-2025.yaml", "arcadia-2000.yaml"]) == 0
    assert "polity: slovakia-2025\n" in read("mine.yaml")


def test_renamed_keys_are_replaced_but_ids_are_kept() -> None:
    old = (
        "format: 1\n"
        "offices: {chair: {term: house}}\n"
        "parties: {pool: {pool: true}}\n"
        "clocks: {limit: {lasts: 3 days}}\n"
        "amendments: [{set: {clocks.limit.lasts: 4 days}}]\n"
    )
    assert upgrade(parse_yaml(old)).text == (
        "format: 2\n"
        "offices: {chair: {term: chamber}}\n"
        "parties: {pool: {independents: true}}\n"
        "deadlines: {limit: {lasts: 3 days}}\n"
        "amendments: [{set: {deadlines.limit.lasts: 4 days}}]\n"
    )


def test_a_current_constitution_that_states_no_format_is_not_taken_for_an_old_one() -> None:
    current = upgrade(parse_yaml(RULES)).text.replace("format: 2\n", "")
    assert not is_outdated(parse_yaml(current))


@pytest.mark.parametrize(
    ("name", "sound", "damaged"),
    [
        ("arcadia-2020.yaml", "seats: 10}", "seats: ten}"),
        ("arcadia-2020.yaml", "{day: 2024-01-05}", "{day: soon}"),
        ("arcadia-2020.yaml", "ruler: rex", "ruler: nobody"),
        ("arcadia-2020.yaml", "sources: [notes]", "sources: [lost]"),
        ("arcadia-2000.yaml", "passed: fallen", "passed: falen"),
        ("mine.yaml", "go from Smer", "fly from Smer"),
        ("mine.yaml", "depth: vote", "depth: deep"),
        ("mine.yaml", "case: slovakia", "case: ruritania"),
    ],
)
def test_a_damaged_file_is_named_with_its_line_and_left_alone(
    name: str, sound: str, damaged: str, capsys: Captured
) -> None:
    text = FILES[name].replace(sound, damaged)
    Path(name).write_bytes(text.encode())
    line = text[: text.index(damaged)].count("\n") + 1
    for options in ([], ["--fix"]):
        assert run(["check", *options, name]) == 1
        assert f"{name}:{line}:" in capsys.readouterr().out
    assert (read(name), [*Path().glob("*.bak")]) == (text, [])
