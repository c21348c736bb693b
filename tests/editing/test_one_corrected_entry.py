"""Correcting an entry of any kind, in any field and under any day, leaves exactly one entry."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path

import pytest

from formateur.editing.add import Proposal, propose_event
from formateur.editing.corrections import find_original, situation_before
from formateur.editing.undo import user_events
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.web.server.forms.controls import PREFIX, FormField, all_controls
from formateur.web.server.forms.event_forms import AnyForm, open_form
from helpers.filled_forms import ALL_FORMS, SOURCE, example_of
from helpers.samples import sampled

pytestmark = [pytest.mark.past_record, pytest.mark.costly]
TEXTS = {"name": "Bo Probe", "text": "the harbour", "date": "2026-03-04", "flag": "true"}


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def propose(place: str, day: date, form: AnyForm, replaces: str = "") -> Proposal:
    options = {"replaces": replaces, "is_correction": True, "is_new": True}
    return propose_event(place, day, form.event(), {"url": SOURCE}, today=date.max, **options)


def other_values(control: FormField) -> list[str] | None:
    given = [*filter(None, control.values)]
    unchosen = [key for key in control.choices if key not in given][:1]
    match control.widget:
        case "seats":  # one seat changes hands
            return [str(int(given[0]) - 1), str(int(given[1]) + 1), *given[2:]]
        case "number":
            return [str(int(given[0]) + 1 if given else 1)]
        case "select":
            return unchosen
        case "checkboxes":
            return given + unchosen
    return [TEXTS[control.widget]] if control.widget in TEXTS else None


def changed_forms(form: AnyForm) -> Iterator[AnyForm]:
    yield form
    for control in all_controls(form.fields()):
        if values := other_values(control):
            yield replace(form, values={**form.values, control.name.removeprefix(PREFIX): values})


@pytest.mark.parametrize(
    "name", sampled(ALL_FORMS, quick=["election", "deal", "position", "event.agreement", "seats"])
)
def test_a_correction_takes_the_place_of_its_entry(name: str) -> None:
    _, place, day, values, library_event = example_of(name)
    form = open_form(name, FileDraft.open(place).on(day), values)
    propose(place, day, form, library_event).write()
    draft = FileDraft.open(place)
    (entry,) = user_events(draft)
    before = situation_before(draft, find_original(draft, entry.reference), day)
    accepted = []
    for changed in changed_forms(replace(form, situation=before)):
        for new_day in (day, day + timedelta(days=1)):
            try:
                corrected = propose(place, new_day, changed, entry.reference).draft
            except FormateurError:
                continue  # such a value does not fit the record
            accepted.append(changed)
            # A pledge with a further party is one of each, and a bloc's new member leaves another.
            said = changed.event().interpret(before).events
            assert [event.day for event in corrected.events] == [new_day] * len(said)
            assert entry.reference not in [event.reference for event in corrected.events]
            assert all(event.status.counts for event in corrected.events)
            replaced = [event["replaces"] for event in corrected.written if "replaces" in event]
            assert replaced == [library_event] * bool(library_event)
    assert accepted


@pytest.mark.parametrize("position", ["for", "against"])
def test_a_pledge_is_corrected_into_what_passes_as_a_new_one(position: str) -> None:
    """Where a vote has a quorum, a pledge on it must say whether its party attends."""
    draft, day = FileDraft.open("iraq"), date(2022, 2, 5)
    values = {"party": ["sadrists"], "position": [position], "candidate": ["Hoshyar Zebari"]}
    boycott = next(item for item in draft.on(day).entries if item.id == "sadrist-boycott")
    form = open_form("position", draft.on(day), values)
    (written,) = propose("iraq", day, form, boycott.event.reference).draft.written
    assert written["commits"]["depth"] == "vote"
