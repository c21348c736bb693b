"""``formateur check --fix``: files of format 1, as ``new``, ``add``, ``update`` and the browser wrote them."""

import datetime as dt
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.editing.upgrade import upgrade_document
from formateur.record.library import user_folder
from formateur.storage.formats.yaml_reader import parse_yaml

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
def test_an_old_file_gets_one_error_with_the_remedy(
    name: str, first_line: str, capsys: Captured
) -> None:
    Path(name).write_text(first_line + FILES[name], encoding="utf-8")
    assert run(["check", name]) == 1
    (message,) = capsys.readouterr().out.splitlines()
    assert message.endswith(f"formateur check --fix {name}")


def test_a_newer_format_is_refused_and_left_alone(capsys: Captured) -> None:
    Path("mine.yaml").write_text(f"format: 3\n{OVERLAY}", encoding="utf-8", newline="\n")
    assert run(["check", "--fix", "mine.yaml"]) == 1
    assert "install a newer Formateur" in capsys.readouterr().out
    assert read("mine.yaml") == f"format: 3\n{OVERLAY}"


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
        assert ("motions.topple.kind: censure is added" in capsys.readouterr().out) is is_first
        assert read("arcadia-2000.yaml") == start + rules.replace("\n", newline)
        assert read("arcadia-2020.yaml") == start + formation.replace("\n", newline)


def test_keys_on_lines_of_their_own_go_and_leave_their_comments() -> None:
    old = "government:\n  ruler: rex  # the king\n  acting: false\n  since: 2020-02-01\n"
    text = FORMATION.partition("government:")[0] + old
    upgraded = upgrade_document(parse_yaml(text)).text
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
    assert run(["check", "--fix", "mine.yaml"]) == 0
    situation = fm.load("Denmark", overlays=["mine.yaml"]).on("1976-01-01")
    assert "Anker Jørgensen resigns" in situation.entries[-1].what.describe(situation)


def test_an_id_that_cannot_be_found_is_reported_at_its_place(capsys: Captured) -> None:
    Path("mine.yaml").write_text(OVERLAY.replace("progressive_slovakia", "gone"), encoding="utf-8")
    assert run(["check", "--fix", "mine.yaml"]) == 1
    assert (
        "mine.yaml:9:32: events[1].commits.by: unknown party or bloc 'gone'"
        in capsys.readouterr().out
    )


def test_an_overlay_on_ones_own_file_stays_on_it() -> None:
    Path("slovakia-2025.yaml").write_text(
        FORMATION.replace("arcadia-2020", "slovakia-2025"), "utf-8"
    )
    Path("mine.yaml").write_text("overlay: mine\ncase: slovakia-2025\n", "utf-8", newline="\n")
    assert run(["check", "--fix", "mine.yaml", "slovakia-2025.yaml", "arcadia-2000.yaml"]) == 0
    assert "polity: slovakia-2025\n" in read("mine.yaml")


def test_old_files_in_the_users_folder_are_named_until_they_are_taken_over(
    capsys: Captured,
) -> None:
    folder = user_folder()
    (folder / "cases").mkdir(parents=True)
    Path("mine.yaml").rename(folder / "cases" / "slovakia-2023-10-25.yaml")
    for name in ("arcadia-2000.yaml", "arcadia-2020.yaml"):
        Path(name).rename(folder / "cases" / name)
    (folder / "governments.csv").write_text(
        "country,system,office,head,party,since,state,cabinet,support,president,president_party,rules,"
        "last_election,next_election,next_set,as_of,source,note\n"
        "AUT,,,Maria Muster,,2025-12-20,,,,,,,,,,2025-12-21,https://example.org/a,\n",
        "utf-8",
    )
    (folder / "chambers.csv").write_text(
        "country,chamber,chamber_name,members,party,short,called,name,native,seats,side,colour,wikidata,as_of,source\n"
        "AUT,lower,Parliament,183,spo,,,,,40,,,,2025-12-21,house.csv\n"
        "AUT,lower,Parliament,183,gone,,,,,143,,,,2025-12-21,house.csv\n",
        "utf-8",
    )
    assert run(["brief", "Austria"]) == 0
    assert "and 4 more. To upgrade: formateur check --fix\n" in capsys.readouterr().err

    assert run(["check", "--fix"]) == 1
    assert "chambers.csv:3:5: party: there is no party 'gone'" in capsys.readouterr().err
    table = folder / "chambers.csv"
    table.write_text(table.read_text("utf-8").replace("gone", "ovp"), "utf-8")
    assert run(["check", "--fix"]) == 0

    assert run(["brief", "Austria", "2025-12-22"]) == 0
    assert "Not used" not in capsys.readouterr().err
    austria = fm.load("Austria").on("2025-12-22")
    assert austria.name(austria.government.head or "") == "Maria Muster"
    assert sorted(austria.composition().parties.values()) == [40, 143]
    assert "no-fico" in fm.load("Slovakia").on(dt.date(2025, 11, 2)).commitments
    assert fm.load(folder / "formations" / "arcadia-2020.yaml").id == "arcadia-2020"
    assert sorted(path.name for path in folder.rglob("*.old")) == [
        "chambers.csv.old",
        "governments.csv.old",
        "slovakia-2023-10-25.yaml.old",
    ]


def test_renamed_keys_are_replaced_but_ids_are_kept() -> None:
    old = (
        "format: 1\n"
        "offices: {chair: {term: house}}\n"
        "parties: {pool: {pool: true}}\n"
        "clocks: {limit: {lasts: 3 days}}\n"
        "amendments: [{set: {clocks.limit.lasts: 4 days}}]\n"
    )
    assert upgrade_document(parse_yaml(old)).text == (
        "format: 2\n"
        "offices: {chair: {term: chamber}}\n"
        "parties: {pool: {independents: true}}\n"
        "deadlines: {limit: {lasts: 3 days}}\n"
        "amendments: [{set: {deadlines.limit.lasts: 4 days}}]\n"
    )


def test_a_format_of_very_many_digits_is_a_newer_one(capsys: Captured) -> None:
    Path("mine.yaml").write_text(f"format: {'9' * 5000}\n{OVERLAY}", encoding="utf-8")
    assert run(["check", "mine.yaml"]) == 1
    assert "install a newer Formateur" in capsys.readouterr().out


def test_a_move_that_was_interrupted_is_completed() -> None:
    assert run(["check", "--fix", "arcadia-2000.yaml"]) == 0
    for folder in ("cases", "formations"):
        (user_folder() / folder).mkdir(parents=True)
        (user_folder() / folder / "arcadia-2000.yaml").write_bytes(
            read("arcadia-2000.yaml").encode()
        )
    assert run(["check", "--fix"]) == 0
    assert not list((user_folder() / "cases").iterdir())
