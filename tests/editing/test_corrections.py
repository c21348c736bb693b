"""A correction takes the place of its original, and every change is logged and can be undone."""

import io
import sys
from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.editing.add import Proposal, propose_event
from formateur.editing.change_log import (
    Author,
    StaleEditError,
    damaged_lines,
    history_file,
    read_history,
)
from formateur.editing.corrections import find_original, situation_before
from formateur.editing.form_values import as_form
from formateur.editing.undo import delete_events, undo_change, user_events
from formateur.editing.writing import FileDraft
from formateur.polling.poll_average import last_election
from formateur.record.catalog.library import user_record
from formateur.record.situation import Situation
from helpers.samples import sampled

pytestmark = pytest.mark.past_record
Captured = pytest.CaptureFixture[str]
URL = "https://example.org/report"
DAY = date(2025, 12, 20)
BUNDESTAG = "Election: CDU {}, CSU 44, AfD 152, SPD {}, Greens 85, Left 64, SSW 1"


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def add(place: str, sentence: str, *options: str) -> int:
    return run(["add", place, sentence, "--source", URL, "--yes", *options])


def defection(seats: int, url: str = URL, **options: object) -> Proposal:
    sentence = f"{seats} seats go from Smer to PS"
    return propose_event("slovakia", DAY, sentence, {"url": url}, today=DAY, **options)


def moved() -> int:
    slovakia = fm.load("Slovakia")
    return slovakia.on(DAY).seats_of("ps") - slovakia.on("2025-11-15").seats_of("ps")


def undo(index: int = 0, place: str = "slovakia") -> None:
    undo_change(FileDraft.open(place), read_history(user_record(place))[index].id)


def elections(place: str, since: int) -> list[str]:
    held = [entry for entry in fm.load(place).log if entry.event.kind == "election"]
    return [str(entry.day) for entry in held if entry.day.year >= since]


@pytest.mark.parametrize("day", ["2023-07-23", "2023-07-31"])
@pytest.mark.costly
def test_a_second_result_can_only_replace_the_first(day: str, capsys: Captured) -> None:
    assert add("Spain", "2023-07-23: Election: PP 200, PSOE 140, Aurora 10") == 0
    recount = f"{day}: Election: PP 201, PSOE 139, Aurora 10"
    assert (add("Spain", recount), add("Spain", recount, "--anyway")) == (2, 2)
    reference = capsys.readouterr().err.split("--replaces ")[1].split()[0]
    assert add("Spain", recount, "--replaces", reference) == 0
    assert elections("Spain", 2023) == ["2023-07-23"]
    assert fm.load("Spain").on().lower_seats_of("pp") == 201


@pytest.mark.parametrize(("answers", "seats"), [("y\ny\n", 3), ("n\ny\n", 5), ("y\nn\n", 2)])
@pytest.mark.costly
def test_a_terminal_asks_whether_a_defection_is_a_further_one(
    answers: str, seats: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    defection(2).write()
    monkeypatch.setattr(sys, "stdin", terminal := io.StringIO(answers))
    terminal.isatty = lambda: True
    run(["add", "Slovakia", f"{DAY}: 3 seats go from Smer to PS", "--source", URL])
    assert moved() == seats


@pytest.mark.costly
def test_with_yes_a_rival_government_is_an_error_that_names_the_options(capsys: Captured) -> None:
    assert add("France", f"{DAY}: Anne Exemple becomes prime minister") == 0
    assert add("France", f"{DAY}: Paul Autre becomes prime minister") == 2
    assert {"--replaces", "--anyway"} <= {*capsys.readouterr().err.split()}
    assert add("France", "Paul Autre becomes prime minister", "--replaces", str(DAY)) == 0
    assert fm.load("France").on(DAY).government.head == "paul_autre"
    assert "Exemple" not in user_record("france").read_text("utf-8")


@pytest.mark.costly
def test_an_event_of_the_library_is_corrected_twice_and_comes_back() -> None:
    for cdu in (163, 162):
        assert add("Germany", BUNDESTAG.format(cdu, 284 - cdu), "--replaces=2025-02-23-elec") == 0
        assert fm.load("Germany").on("2025-06-01").lower_seats_of("cdu") == cdu
        assert elections("Germany", 2025) == ["2025-02-23"]
        assert last_election(fm.load("Germany"), DAY) == date(2025, 2, 23)  # older polls are out
    assert "CDU 164" in read_history(user_record("germany"))[-1].corrects[0]
    delete_events(FileDraft.open("germany"), [0])
    assert fm.load("Germany").on("2025-06-01").lower_seats_of("cdu") == 164


def test_a_correction_is_set_aside_when_its_original_has_changed() -> None:
    assert add("Germany", BUNDESTAG.format(163, 121), "--replaces=2025-02-23-elec") == 0
    path = user_record("germany")
    path.write_text(path.read_text("utf-8").replace("-election-", "-election-0"), "utf-8")
    assert [event.status for event in fm.load("Germany").merged] == ["set aside"]
    assert elections("Germany", 2025) == ["2025-02-23"]


def resubmit(draft: FileDraft, reference: str, day: date) -> Proposal:
    """Send an event's form as it is filled in, under a day."""
    original = find_original(draft, reference)
    typed = as_form(original.event.what, situation_before(draft, original, original.event.day))
    return propose_event(draft.name, day, typed, {"url": URL}, today=DAY, replaces=reference)


@pytest.mark.parametrize("day", [date(2024, 9, 22), date(2024, 10, 6)])
@pytest.mark.costly
def test_an_election_of_the_library_gets_another_day(day: date) -> None:
    resubmit(FileDraft.open("austria"), "2024-09-29-election", day).write()
    assert elections("Austria", 2024) == [str(day)]
    assert fm.load("Austria").on().state.election_day == day


def facts(situation: Situation) -> tuple[object, ...]:
    seats = {party: split for party, split in situation.seats.items() if situation.seats_of(party)}
    return (
        situation.government.head,
        situation.cabinet.parties,
        seats,
        situation.stage,
        {*situation.commitments},
    )


@pytest.mark.parametrize(
    "place", sampled(["sweden", "germany", "israel", "austria", "france"], quick=["sweden"])
)
@pytest.mark.costly
def test_a_form_that_is_sent_as_it_was_filled_in_changes_no_fact(place: str) -> None:
    draft = FileDraft.open(place)
    entries = [*draft.record.history, *list(draft.record.formations())[-1].entries]
    for entry in {entry.event.kind: entry for entry in entries}.values():
        corrected = resubmit(draft, entry.event.reference, entry.day).draft.record
        assert len(corrected.replaced) == 1
        for day in (entry.day, corrected.ends):
            assert facts(corrected.on(day, known=DAY)) == facts(draft.record.on(day, known=DAY))


@pytest.mark.costly
def test_a_corrected_election_puts_no_alliance_into_the_cabinet() -> None:
    draft, day = FileDraft.open("france"), date(2024, 7, 7)
    corrected = resubmit(draft, f"{day}-election", day).draft.record
    assert corrected.on(day, known=DAY).cabinet == draft.record.on(day, known=DAY).cabinet


@pytest.mark.costly
def test_the_history_only_grows_and_each_change_can_be_undone() -> None:
    path = user_record("slovakia")
    defection(2).write(Author("form", "anna"))
    first = path.read_bytes()
    defection(3, replaces=str(DAY)).write(Author("assistant", "ben"))
    delete_events(FileDraft.open("slovakia"), [0], Author("command", "cleo"))
    logged = history_file(path).read_bytes()
    assert [(item.action, item.entered.by, item.entered.via) for item in read_history(path)] == [
        ("deleted", "cleo", "command"),
        ("corrected", "ben", "assistant"),
        ("added", "anna", "form"),
    ]
    with pytest.raises(StaleEditError, match="Corrected by ben"):
        undo(-1)
    undo(-3)
    assert moved() == 3
    with pytest.raises(StaleEditError, match="undone already"):
        undo(-3)
    undo(-2)
    assert path.read_bytes() == first
    undo(-1)
    assert moved() == 0
    undo()
    assert moved() == 2
    assert history_file(path).read_bytes().startswith(logged)


@pytest.mark.costly
def test_a_restored_event_keeps_its_source_and_does_not_count_twice() -> None:
    defection(2).write()
    delete_events(FileDraft.open("slovakia"), [0])
    defection(3, f"{URL}/other").write()
    with pytest.raises(StaleEditError, match="entered since"):
        undo(1)
    other = {"url": f"{URL}/other"}
    propose_event("slovakia", DAY, "Note: a rumour", other, today=DAY, replaces=str(DAY)).write()
    undo(2)
    events = user_events(FileDraft.open("slovakia"))
    assert [event.sources[0].url for event in events] == [URL, f"{URL}/other"]


def test_of_two_corrections_at_once_the_second_is_told_of_the_first() -> None:
    defection(2).write()
    first, second = defection(3, replaces=str(DAY)), defection(4, replaces=str(DAY))
    first.write(Author("form", "anna"))
    with pytest.raises(StaleEditError, match="Corrected by anna.*3 seats"):
        second.write()
    assert moved() == 3


def test_a_write_that_was_broken_off_is_not_taken_for_a_change() -> None:
    path = user_record("slovakia")
    defection(2).write()
    before = path.read_bytes()
    defection(3, is_new=True).write()
    path.write_bytes(before)  # killed before the file was replaced
    with history_file(path).open("ab") as log:
        log.write(b'{"id": "')  # and the next writer, earlier still
    defection(1, is_new=True).write()
    assert [change.is_saved for change in read_history(path)] == [True, False, True]
    assert damaged_lines(path) == ["slovakia.jsonl:3"]


@pytest.mark.parametrize("wrong", ["Anne Exmple", "Anne Éxemple"])
@pytest.mark.costly
def test_a_misspelt_name_is_corrected(wrong: str) -> None:
    def head() -> str:
        situation = fm.load("France").on(DAY)
        return situation.name(situation.government.head)

    assert add("France", f"{DAY}: {wrong} becomes prime minister") == 0
    assert add("France", "Anne Exemple becomes prime minister", f"--replaces={DAY}") == 0
    assert head() == "Anne Exemple"
    undo(place="france")
    assert head() == wrong
