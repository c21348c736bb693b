"""Every event of the library can be entered by form, and comes back from its correction unchanged.

The forms are drawn by their template, and read as a browser would send them.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from functools import cache
from html.parser import HTMLParser
from itertools import islice
from pathlib import Path
from typing import Any

import pytest

import formateur as fm
from formateur.editing.add import propose_event
from formateur.editing.corrections import find_original, situation_before
from formateur.editing.field_types import (
    FieldType,
    event_models,
    fields_of_kind,
    unpack_event,
    written_fields,
)
from formateur.editing.form_values import as_form, as_full_form
from formateur.editing.reference_names import ReferenceNames
from formateur.editing.typed_events import ElectionResult, TypedEvent
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError, UnknownNameError
from formateur.record.derived.election_counts import is_newer_count
from formateur.record.model.event import Entry, Event, EventBody
from formateur.record.period import Period
from formateur.record.situation import Situation
from formateur.syntax.parser import build_event
from formateur.web.render import templates
from formateur.web.server.forms.controls import PREFIX, all_controls
from formateur.web.server.forms.event_forms import (
    FORMS,
    AnyForm,
    filled_in,
    forms_by_subject,
    fuller_form,
    open_form,
)
from formateur.web.server.forms.full_forms import FULL, ROW_NUMBER, FullForm, form_labels
from helpers.samples import sampled

TODAY = date(2026, 12, 20)
# Any id will do for what is new, and a pledge is taken to mean a vote unless it says otherwise.
GENERATED = {"commits": ("id",), "bloc": ("forms",), "party": ("forms",), "split": ("into",)}


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


class SentForm(HTMLParser):
    """The `values` that a browser sends for some controls, if nobody touches them."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.values: dict[str, list[str]] = {}
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = dict(attrs)
        name = (given.get("name") or "").removeprefix(PREFIX)
        if tag == "select":
            self.selected = self.values.setdefault(name, [])
            self.selected.append("")
        elif tag == "option" and "selected" in given:
            self.selected[-1] = given["value"] or ""
        elif tag == "input" and (given.get("type") != "checkbox" or "checked" in given):
            self.values.setdefault(name, []).append(given.get("value") or "")


def form_of(typed: TypedEvent, situation: Situation) -> AnyForm:
    query, values = filled_in(typed)
    form = open_form(query["form"], situation, values)
    assert form, query
    return form


def through_browser(typed: TypedEvent, situation: Situation) -> TypedEvent:
    """Draw the form of an event, and return what it sends."""
    form = form_of(typed, situation)
    macros: Any = templates().get_template("event-form.html.j2").module
    html = "".join(macros.control(form, control) for control in form.fields())
    return replace(form, values=SentForm(html).values).event()


def formation_events() -> Iterator[tuple[Period, int, Entry]]:
    for name in fm.library_formations():
        period = fm.load(name).formation(name)
        for index, entry in enumerate(period.entries):
            if entry.event.kind not in ("incident", "statement"):  # a note can always be entered
                yield period, index, entry


def is_offered(typed: TypedEvent, situation: Situation) -> bool:
    """True if the blank form has a control for each value, and offers what must be chosen."""
    form = form_of(typed, situation)
    blank = {}
    for control in all_controls(replace(form, values={}).fields()):
        blank[ROW_NUMBER.sub("", control.name.removeprefix(PREFIX))] = control
    for path, values in form.values.items():
        control = blank.get(ROW_NUMBER.sub("", path))
        if path in ("list", "stands") or not any(values):  # the first are an election's rows
            continue
        if control is None:
            return False
        if control.widget in ("select", "checkboxes") and not {*values} <= {*control.choices}:
            return False
    return True


def can_be_entered(event: EventBody, situation: Situation) -> bool:
    generated = GENERATED.get(event.KEY, ())
    for typed in (as_form(event, situation), as_full_form(event, situation)):
        if not is_offered(typed, situation):
            continue
        parsed = through_browser(typed, situation).interpret(situation)
        read, fields = build_event(parsed.events[0], situation.day).what, written_fields(event)
        given = written_fields(read)
        if generated:
            given |= {key: fields[key] for key in generated if key in fields}
        if given == fields:
            return True
    return False


@pytest.mark.costly
def test_every_tenth_event_of_the_formations_can_be_entered_whole() -> None:
    failed, sample = [], [*islice(formation_events(), 0, None, 10)]
    for period, index, entry in sample:
        before = replace(period, entries=period.entries[:index]).on(entry.day, known=date.max)
        if not can_be_entered(entry.what, before):
            failed.append(f"{period.id} {entry.event.reference}")
    assert len(failed) <= 0.05 * len(sample), failed


@cache
def unlike_events() -> dict[str, list[tuple[str, Entry]]]:
    """Return by kind an event of the library for each set of fields, with its polity."""
    found = {}
    for place in fm.library_polities():
        polity = fm.load(place)
        entries = [*polity.history]
        for formation in polity.formations():
            entries += formation.entries
        for entry in entries:
            kind, _ = unpack_event({entry.event.kind: written_fields(entry.what)})
            found[kind, frozenset(entry.what.given_keys)] = place, entry
    by_kind: dict[str, list[tuple[str, Entry]]] = {}
    for (kind, _), case in sorted(found.items(), key=lambda item: -len(item[0][1])):
        by_kind.setdefault(kind, []).append(case)
    return by_kind


def answers(draft: FileDraft, day: date) -> list[object]:
    situation = draft.record.on(day, known=TODAY)
    pledges = {key: active.commitment.model_dump() for key, active in situation.commitments.items()}
    return [situation.government.head, situation.cabinet, situation.stage, pledges]


def assert_unchanged_by_correction(place: str, entry: Entry) -> None:
    draft, reference = FileDraft.open(place), entry.event.reference
    before = situation_before(draft, find_original(draft, reference), entry.day)
    sent = through_browser(as_form(entry.what, before), before)
    source = {"url": "https://example.org/report"}
    corrected = propose_event(place, entry.day, sent, source, today=TODAY, replaces=reference).draft
    (saved,) = map(Event.model_validate, corrected.written)
    fields = written_fields(entry.what)
    is_result = entry.event.kind == "election" or is_newer_count(entry.what)
    if is_result and "seats" in fields:  # the size is always spelt out
        fields.setdefault("members", draft.on(entry.day).composition().whole.members)
    assert written_fields(saved.what) == fields, (place, reference)
    for key in ("day", "id", "terms", "basis", "confidence", "news", "turning_point", "observed"):
        assert getattr(saved, key) == getattr(entry.event, key), (place, reference)
    assert answers(corrected, entry.day) == answers(draft, entry.day), (place, reference)


@pytest.mark.costly
def test_a_correction_of_any_kind_that_is_saved_as_it_opens_changes_nothing() -> None:
    for fullest, *_ in unlike_events().values():
        assert_unchanged_by_correction(*fullest)


@pytest.mark.costly
@pytest.mark.parametrize(("place", "day"), [("germany", "2025-02-23"), ("romania", "2024-12-01")])
def test_nor_does_that_of_an_election_which_changed_the_size_or_the_houses(
    place: str, day: str
) -> None:
    election = next(entry for entry in fm.load(place).history if str(entry.day) == day)
    assert_unchanged_by_correction(place, election)


@pytest.mark.costly
def test_nor_does_that_of_a_fall_on_the_day_of_its_successor() -> None:
    draft = FileDraft.open("thailand")
    reference = find_original(draft, "2008-12-02-tenure").reference
    fall = next(entry for entry in draft.record.history if entry.event.reference == reference)
    assert_unchanged_by_correction("thailand", fall)


@pytest.mark.slow
@pytest.mark.parametrize("kind", event_models())
def test_nor_does_it_with_any_other_fields(kind: str) -> None:
    for place, entry in unlike_events().get(kind, ()):
        assert_unchanged_by_correction(place, entry)


def test_every_kind_has_a_form_that_the_list_leads_to() -> None:
    listed = [name for forms in form_labels()["subjects"].values() for name in forms]
    assert len(listed) == len({*listed})
    assert FORMS.keys() <= {*listed}
    reached = {*listed, *map(fuller_form, FORMS)}
    # The short forms of these two have all their fields.
    assert {kind for kind in event_models() if FULL + kind not in reached} == {
        "settles",
        "complete",
    }
    assert form_labels()["forms"].keys() == event_models().keys()


def paths(path: str, field_type: FieldType) -> Iterator[str]:
    """Yield the path of each field in a field that has a key of its own."""
    if field_type.long:
        yield from paths(path, field_type.long)
    if field_type.item:
        yield from paths(f"{path}.value", field_type.item)
    for name, part in field_type.fields.items():
        yield f"{path}.{name}".lstrip(".")
        yield from paths(f"{path}.{name}", part)


@pytest.mark.parametrize("kind", event_models())
def test_every_field_has_a_label_and_every_label_a_field(kind: str) -> None:
    form, fields = FullForm(FULL + kind, fm.load("Iraq").on()), [*paths("", fields_of_kind(kind))]
    assert [path for path in fields if form.label(path) is None] == []
    words = form_labels()["forms"][kind]
    for path in (*words["first"], *words.get("more", ())):
        assert re.sub(r"(\.value|\.key)+$", "", path) in (*fields, "clears")


DAYS = {
    "iraq": "2022-02-06",
    "belgium": "2020-03-01",
    "israel": "2021-05-12",
    "kenya": "2024-01-01",
}


@pytest.mark.parametrize("place", DAYS)
def test_every_choice_of_a_derived_form_is_understood(place: str) -> None:
    situation = fm.load(place).on(DAYS[place])
    names, seen = ReferenceNames(situation), set()
    for kind in event_models():
        pending = [fields_of_kind(kind)]
        while pending:
            field_type = pending.pop()
            pending += filter(None, (field_type.key, field_type.item, field_type.long))
            pending += field_type.fields.values()
            seen.add(field_type.reference)
    for reference in sorted(filter(None, seen)):
        for key, label in names.choices(reference).items():
            assert names.id_of(reference, label) == names.id_of(reference, key) == key
    assert not names.resolver.new_people


SAMPLES = {"number": "1", "date": "2030-01-01", "text": "the budget", "name": "Ann Sample"}


def least_values(form: AnyForm) -> dict[str, list[str]]:
    """Return a value for each control that must be filled in."""
    values = {}
    for control in form.fields():
        if control.widget == "checkboxes" and (control.is_required or "by" in control.name):
            values[control.name.removeprefix(PREFIX)] = [*control.choices][:2]
        elif control.is_required:
            first = next(iter(control.choices), SAMPLES.get(control.widget, ""))
            values[control.name.removeprefix(PREFIX)] = [control.values[0] or first]
    return values


@pytest.mark.parametrize("place", sampled(DAYS, quick=["israel"]))
def test_every_choice_of_every_form_can_be_sent(place: str) -> None:
    """It may be impossible on that day, but it is never taken for a wrong value or name."""
    situation = fm.load(place).on(DAYS[place])
    names = [name for forms in forms_by_subject(situation).values() for name in forms]
    for name in dict.fromkeys([*names, *(FULL + kind for kind in event_models())]):
        blank = open_form(name, situation, {})
        assert blank
        for control in all_controls(blank.fields()):
            if control.widget not in ("select", "checkboxes"):
                continue
            for choice in control.choices:
                values = least_values(blank) | {control.name.removeprefix(PREFIX): [choice]}
                error = refusal_of(replace(blank, values=values))
                is_unknown = isinstance(error, UnknownNameError) and error.name == choice
                assert not is_unknown, (name, control.name, choice)
                assert f"“{control.label}”: Input should" not in str(error), (name, choice)


def refusal_of(form: AnyForm) -> FormateurError | None:
    try:
        form.event().interpret(form.situation).describe(form.situation)
    except FormateurError as error:
        return error
    return None


@pytest.mark.costly
def test_a_count_of_election_night_is_corrected_in_the_form_that_entered_it() -> None:
    source, days = {"url": "https://example.org/report"}, (date(2026, 12, 5), date(2026, 12, 6))
    for day, seats in zip(days, (70, 76), strict=True):
        sentence = f"Election: Labor {seats}, Dawn 40, not yet called {110 - seats}"
        propose_event("australia", day, sentence, source, today=TODAY).write()
    draft = FileDraft.open("australia")
    for day in days:
        original = find_original(draft, str(day))
        before = situation_before(draft, original, day)
        sent = through_browser(as_form(original.event.what, before), before)
        assert isinstance(sent, ElectionResult)
        again = propose_event("australia", day, sent, source, today=TODAY, replaces=str(day))
        assert [item | {"entered": None} for item in again.draft.written] == [
            item | {"entered": None} for item in draft.written
        ]
