"""A correction that spells a name otherwise renames its person or party. The news is invented."""

from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.editing.add import Proposal, propose_event
from formateur.editing.change_log import read_history
from formateur.editing.corrections import find_original, situation_before
from formateur.editing.form_values import TYPED_EVENT, as_form, as_full_form
from formateur.editing.typed_events import TypedEvent
from formateur.editing.undo import undo_change
from formateur.editing.writing import FileDraft
from formateur.record.catalog.library import user_record

pytestmark = [pytest.mark.past_record, pytest.mark.costly]
DAY, OATH = date(2025, 12, 20), date(2025, 3, 3)


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def propose(day: date, event: str | TypedEvent, replaces: str | None = None) -> Proposal:
    source = {"url": "https://example.org/report"}
    return propose_event("austria", day, event, source, today=DAY, replaces=replaces)


def retype(day: date, kind: str, old: str, new: str, opened_as: object = as_form) -> Proposal:
    """Open the form of an event, and write a ``new`` name in place of the ``old``."""
    draft = FileDraft.open("austria")
    original = find_original(draft, f"{day}-{kind}")
    text = opened_as(original.event.what, situation_before(draft, original, day)).model_dump_json()
    assert old in text
    return propose(day, TYPED_EVENT.validate_json(text.replace(old, new)), original.reference)


def head(day: date = DAY) -> tuple[str, str]:
    situation = fm.load("austria").on(day)
    return situation.government.head, situation.name(situation.government.head)


def undo() -> None:
    undo_change(FileDraft.open("austria"), read_history(user_record("austria"))[0].id)


@pytest.mark.parametrize("opened_as", [as_form, as_full_form])
@pytest.mark.parametrize("name", ["Christian Stöcker", "Chris Stocker", "Christian J. Stocker"])
def test_somebody_of_the_library_is_renamed_until_that_is_undone(
    name: str, opened_as: object
) -> None:
    key, old = head()
    proposal = retype(OATH, "government", old, name, opened_as)
    assert any(f"{old} is renamed {name}" in hint for hint in proposal.hints)
    proposal.write()
    assert head() == head(OATH) == (key, name)
    assert name in FileDraft.open("austria").events[0].text
    assert old not in str(fm.brief(fm.load("austria").on(DAY)))
    undo()
    assert head() == (key, old)


def test_a_new_name_outlasts_later_entries_and_can_be_changed_back() -> None:
    key, old = head()
    retype(OATH, "government", old, "Christof Stocker").write()
    retype(OATH, "government", "Christof Stocker", "Christof Stocker").write()
    propose(DAY, "Christian Stocker resigns").write()
    assert fm.brief(fm.load("austria").on(DAY)).headline.count("Christof Stocker") == 1
    retype(OATH, "government", "Christof Stocker", old).write()
    assert head() == (key, old)


@pytest.mark.parametrize("name", ["Karl Nehammer", "Waltraud Stocker", "Stocker"])
def test_another_person_or_a_surname_renames_nobody(name: str) -> None:
    key, old = head()
    retype(OATH, "government", old, name).write()
    assert fm.load("austria").on(DAY).period.known_people[key].name == old


@pytest.mark.parametrize(
    ("typed", "saved", "is_doubted"),
    [
        ("Christian Stöcker", "Christian Stöcker", False),
        ("christian stocker", "Christian Stocker", False),
        ("Chancellor Stocker", "Christian Stocker", False),
        ("Christof Stocker", "Christof Stocker", True),
    ],
)
def test_a_sentence_renames_only_by_what_is_no_loose_spelling(
    typed: str, saved: str, is_doubted: bool
) -> None:
    key, _ = head()
    sentence = f"{typed} forms a government of the OVP, the SPO and NEOS"
    proposal = propose(OATH, sentence, f"{OATH}-government")
    after = proposal.situation_after
    assert (after.name(key), after.name("ovp"), after.government.head) == (saved, "ÖVP", key)
    assert bool(proposal.objections) is is_doubted


def test_somebody_of_ones_own_is_renamed_in_later_events_too() -> None:
    day = date(2025, 12, 1)
    propose(day, "Ann Smaple forms a government of the SPÖ").write()
    propose(DAY, "Smaple resigns").write()
    key, _ = head()
    retype(day, "government", "Ann Smaple", "Ann Sample").write()
    assert head() == (key, "Ann Sample")
    assert "Smaple" not in str(fm.brief(fm.load("austria").on(DAY)))
    undo()
    assert head() == (key, "Ann Smaple")


@pytest.mark.parametrize("name", ["Dáwn", "Dawns"])
def test_a_new_list_is_renamed_in_its_later_counts_too(name: str) -> None:
    day = date(2025, 12, 14)
    propose(day, "Election: FPÖ 70, Dawn 28, not yet called 85").write()
    propose(DAY, "Election: FPÖ 100, Dawn 83").write()
    propose(day, f"Election: FPÖ 70, {name} 28, not yet called 85", str(day)).write()
    counted = fm.load("austria").on(DAY)
    assert (counted.name("dawn"), counted.lower_seats_of("dawn")) == (name, 83)


def test_a_party_of_the_library_is_renamed() -> None:
    result = "Election: FPÖ 57, ÖVP 51, SPÖ 41, NÉOS 18, Greens 16"
    propose(date(2024, 9, 29), result, "2024-09-29-election").write()
    situation = fm.load("austria").on(DAY)
    assert (situation.name("neos"), situation.lower_seats_of("neos")) == ("NÉOS", 18)
