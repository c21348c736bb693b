"""The sentences of a file become keys, in memory or with `check --fix`, and nothing is lost."""

from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.errors import BrokenFileWarning
from formateur.record.catalog.library import user_record
from formateur.record.model.yaml_document import Document
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.storage.old_files import upgrade
from helpers.past_record import add_events, cut_polity

Captured = pytest.CaptureFixture[str]
OVERLAY = "overlay: mine\npolity: germany\n"
FORMATION = """\
formation: mine
title: Mine
constitution: germany-1949
election: 2025-02-23
parties: {spd: {name: SPD, seats: 300}, gruene: {name: Greens, seats: 30}, afd: {name: AfD, seats: 300}}
people: {merz: {name: Friedrich Merz}}
"""
LEAVES = "events:\n  - 2025-06-02: The SPD leaves the cabinet.\n    unchecked: true\n"
TWO = "The SPD and the Greens will vote for Anna Muster as chancellor."


@pytest.fixture(autouse=True)
def _in_an_empty_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "home"))


def written(text: str, path: str | Path = "mine.yaml") -> Path:
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_bytes(text.encode())
    return Path(path)


def convert_document(document: Document) -> str:
    return upgrade(document).text


def test_comments_and_ids_stay_where_they_were() -> None:
    before = """\
events:
  # above
  - 2025-03-01: The SPD will stay in opposition.  # behind
    id: no-thanks
    # on what it says
    says: "we are #1"
    note: >-
      two
      lines
    unchecked: true  # last
  # below
"""
    after = """\
events:
  # above
  - date: 2025-03-01  # behind
    commits:
      id: no-thanks
      by: [spd]
      opposition: free
      # on what it says
      says: "we are #1"
    note: >-
      two
      lines
    unchecked: true  # last
  # below
"""
    assert convert_document(parse_yaml(FORMATION + before)) == FORMATION + after


@pytest.mark.parametrize("header", [OVERLAY, FORMATION], ids=["overlay", "formation"])
@pytest.mark.parametrize(
    "events",
    [
        f"events:\n- 2025-03-01: {TWO} # why\n  unchecked: true",
        f"events:\n    -   unchecked: true # why\n        '2025-03-01': {TWO}\n",
        f"events:\n  -\n    2025-03-01: >\n      {TWO}\n    # why\n    unchecked: true\n",
        f"events:\n  - 2025-03-01: > # why\n      {TWO}\n    unchecked: true\n",
        f"events:\n  - {{2025-03-01: {TWO}, # why\n     unchecked: true}}\n",
        f"events: [{{2025-03-01: {TWO}, unchecked: true}}] # why\n",
    ],
)
def test_a_sentence_in_any_layout_becomes_its_events_and_people(header: str, events: str) -> None:
    text = convert_document(parse_yaml(header + events))
    data = parse_yaml(text).data
    assert [event["commits"]["by"] for event in data["events"]] == [["spd"], ["gruene"]]
    assert data["people"]["anna_muster"] == {"name": "Anna Muster"}
    assert "# why" in text


@pytest.mark.parametrize("header", [OVERLAY, FORMATION], ids=["overlay", "formation"])
def test_sentences_are_read_in_the_order_of_their_days(header: str) -> None:
    events = """\
events:
  - {2025-03-05: The Greens no longer back Merz., unchecked: true}
  - {2025-03-01: The Greens will vote for Merz., unchecked: true}
"""
    lifts, commits = parse_yaml(convert_document(parse_yaml(header + events))).data["events"]
    assert lifts["lifts"]["id"] == commits["commits"]["id"]


def test_converting_is_told_in_one_line_and_only_once(capsys: Captured) -> None:
    written(OVERLAY + LEAVES)
    told = []
    for _ in range(2):
        assert run(["check", "--fix", "mine.yaml"]) == 0
        told.append(
            [line for line in "".join(capsys.readouterr()).splitlines() if "conver" in line]
        )
    assert told == [["converted mine.yaml to the current format; backup: mine.yaml.bak"], []]


def test_the_backup_has_the_old_bytes_and_is_never_overwritten() -> None:
    original = "\ufeff" + (OVERLAY + LEAVES).replace("\n", "\r\n")
    path, older = written(original), written("older", "mine.yaml.bak")
    assert run(["check", "--fix", "mine.yaml"]) == run(["check", "--fix", "mine.yaml"]) == 0
    assert {file.name: file.read_bytes().decode() for file in Path().glob("*.bak*")} == {
        older.name: "older",
        "mine.yaml.bak2": original,
    }
    text = path.read_bytes().decode()
    assert (text[0], text.count("\n")) == ("\ufeff", text.count("\r\n"))
    assert "spd" not in fm.load("Germany", overlays=[path]).on("2025-06-02").cabinet.parties


@pytest.mark.parametrize("header", [OVERLAY, FORMATION], ids=["overlay", "formation"])
@pytest.mark.parametrize(
    "fault",
    [
        "2025-03-02: The SPD levaes the cabinet.",
        "2025-02-30: The SPD will stay in opposition.",
        "2025-03-02: The SPD will stay in opposition., firmnes: pledge",
        "2025-03-02: The quorum is half of the members.",
        "2025-03-02: [a, list]",
        "2025-03-02: 'Note: a walk', incident: a run",
    ],
)
def test_one_bad_sentence_leaves_the_file_untouched(
    header: str, fault: str, capsys: Captured
) -> None:
    text = (
        f"{header}events:\n- {{2025-03-01: {TWO}, unchecked: true}}\n- {{{fault}, unchecked: true}}"
    )
    path = written(text)
    assert run(["check", "--fix", "mine.yaml"]) == 1
    assert capsys.readouterr().out.startswith(f"mine.yaml:{len(text.splitlines())}:")
    assert ([*Path().glob("*.yaml*")], path.read_text("utf-8")) == ([path], text)


def test_a_sentence_that_the_user_has_left_out_need_not_be_understood() -> None:
    text = f"{OVERLAY}events:\n- {{2025-03-01: It rains., keep: false, unchecked: true}}"
    (event,) = parse_yaml(convert_document(parse_yaml(text))).data["events"]
    assert (event["statement"], event["keep"]) == ("It rains.", "false")


def test_one_bad_file_does_not_keep_the_others_of_the_folder_from_being_converted() -> None:
    bad = written(OVERLAY.replace("germany", "austria") + LEAVES, user_record("austria"))
    good = written(OVERLAY + LEAVES, user_record("germany"))
    assert run(["check", "--fix"]) == 1
    assert ["leaves the" in path.read_text("utf-8") for path in (bad, good)] == [True, False]


def test_an_overlay_is_converted_after_the_formation_that_it_builds_on() -> None:
    written(f"{FORMATION}events:\n- {{2025-03-01: {TWO}, unchecked: true}}\n", "base.yaml")
    lifts = "- {2025-03-02: The Greens no longer back Muster., unchecked: true}"
    overlay = written(f"overlay: more\npolity: mine\nevents:\n{lifts}\n", "more.yaml")
    assert run(["check", "--fix", "more.yaml", "base.yaml"]) == 0
    situation = fm.load("base.yaml", overlays=[overlay]).on("2025-03-02")
    assert [*situation.commitments] == ["spd-backs-anna-muster"]


@pytest.mark.costly
def test_a_contributor_may_write_a_sentence_into_a_politys_folder(tmp_path: Path) -> None:
    folder = cut_polity("germany", date(2025, 3, 2), tmp_path)
    add_events(folder / "2025.yaml", {date(2025, 3, 1): "The Greens will vote for Merz."})
    assert run(["check", "--fix", str(folder)]) == 0
    assert "The Greens will vote for Merz" not in (folder / "2025.yaml").read_text("utf-8")
    assert "gruene-backs-merz" in fm.load(folder).on("2025-03-01").commitments


def test_a_day_before_the_record_is_refused_as_such() -> None:
    with pytest.raises(fm.RecordError, match="the record begins on"):
        convert_document(parse_yaml(OVERLAY + LEAVES.replace("2025", "1825")))


def test_a_place_stands_for_the_users_record_and_an_unreadable_one_is_named(
    capsys: Captured,
) -> None:
    own = written(OVERLAY + LEAVES, user_record("germany"))
    broken = written("events: [", user_record("spain"))
    assert run(["check", "--fix", "Germany"]) == 0
    assert "do: leave" in own.read_text("utf-8")
    assert run(["check", "--fix"]) == 1
    assert f"{broken} is unchanged" in capsys.readouterr().out


def test_a_converted_overlay_does_not_depend_on_people_of_the_users_own_record() -> None:
    text = f"{OVERLAY}events:\n- {{2025-03-01: {TWO}, unchecked: true}}\n"
    written(text, user_record("germany"))
    assert [*parse_yaml(convert_document(parse_yaml(text))).data["people"]] == ["anna_muster"]


def test_a_place_without_events_has_nothing_to_convert(capsys: Captured) -> None:
    assert run(["check", "--fix", "Germany"]) == 0
    assert "no events on Germany" in capsys.readouterr().out


def test_the_converted_files_are_checked_although_another_failed(capsys: Captured) -> None:
    written(OVERLAY + LEAVES, "good.yaml")
    written("events: [", "bad.yaml")
    assert run(["check", "--fix", "bad.yaml", "good.yaml"]) == 1
    assert "good.yaml: no " in "".join(capsys.readouterr())


def test_a_problem_is_reported_at_the_line_that_the_user_has_written() -> None:
    events = f"events:\n- 2025-03-01: {TWO}\n  unchecked: true\n- 2025-03-02: 'Note: a'\n  sources: [lost]"
    path = written(FORMATION + events)
    with pytest.raises(fm.RecordError) as caught:
        fm.load(path)
    assert [problem.line for problem in caught.value.problems] == [
        len((FORMATION + events).splitlines())
    ]


def test_a_pledge_that_has_lapsed_by_itself_may_still_be_ended() -> None:
    events = """\
events:
  - {2025-03-01: The SPD will take no part in a government with the Greens., unchecked: true}
  - {2025-03-02: "The SPD will act as one: the SPD and the Greens.", unchecked: true}
  - {2025-03-02: The SPD's refusal to govern with the Greens ends., unchecked: true}
"""
    situation = fm.load(written(FORMATION + events)).on("2025-03-02")
    assert [active.commitment.kind for active in situation.commitments.values()] == ["together"]


def test_a_party_may_have_a_plus_in_its_name() -> None:
    result = "A new house is elected (SPD 300, NA+ 30, AfD 300)."
    text = f"{FORMATION.replace('Greens', 'NA+')}events:\n- 2025-06-01: {result}\n  unchecked: true"
    (event,) = upgrade(parse_yaml(text)).data["events"]
    assert event["election"]["seats"] == {"spd": "300", "gruene": "30", "afd": "300"}


def test_a_sentence_that_the_record_now_contradicts_takes_no_other_event_away() -> None:
    unfit = "  - 2025-06-01: The Greens no longer back Merz.\n    unchecked: true\n"
    path = written(OVERLAY + LEAVES + unfit, user_record("germany"))
    with pytest.warns(BrokenFileWarning, match="only as a remark: .*germany.yaml:6:"):
        germany = fm.load("Germany")
    assert [event.kind for event in germany.merged] == ["statement", "cabinet"]
    assert "does not fit the record" in germany.merged[0].text
    assert path.read_text("utf-8") == OVERLAY + LEAVES + unfit


@pytest.mark.costly
def test_a_politys_folder_with_a_sentence_answers_as_it_is(tmp_path: Path) -> None:
    folder = cut_polity("germany", date(2025, 3, 2), tmp_path)
    add_events(folder / "2025.yaml", {date(2025, 3, 1): "The Greens will vote for Merz."})
    assert "gruene-backs-merz" in fm.load(folder).on("2025-03-01").commitments
    assert "The Greens will vote for Merz" in (folder / "2025.yaml").read_text("utf-8")
