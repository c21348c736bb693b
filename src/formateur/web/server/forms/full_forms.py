"""A form for every kind of event, with all its fields, derived from its model.

A control is named by its path in the event. A row of a list or a table has its number, and then
``key`` or ``value``:

>>> values = values_of("act", {"step": "designation", "takes": {"kdp": 3}})
>>> values
{'step': ['designation'], 'takes.0.key': ['kdp'], 'takes.0.value': ['3']}
>>> import formateur as fm
>>> FullForm("event.act", fm.load("Iraq").on("2022-10-12"), values).event().event
{'act': {'step': 'designation', 'takes': {'kdp': '3'}}}

The labels are in ``form_labels.yaml``.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from formateur.editing.field_types import Data, FieldType, fields_of_kind, pack_event
from formateur.editing.reference_names import FOUNDING, PEOPLE, ReferenceNames
from formateur.editing.typed_events import RecordEvent
from formateur.errors import FormateurError
from formateur.formatting import capitalize
from formateur.record.situation import Situation
from formateur.storage.formats.yaml_edit import to_flow_yaml
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.voting.references import ReferenceKind
from formateur.web.server.forms.controls import PREFIX, FormField, Values, ticked_first

FULL = "event."  # begins the name of a derived form; its kind follows
CLEARS = "clears"  # the control for the terms of a pledge that no longer hold
SPARE_ROWS = {"list": 1, "map": 2}
TYPED_REFERENCES = (*PEOPLE, ReferenceKind.SOURCE)  # these are written, and the others chosen
ROW_NUMBER = re.compile(r"\.\d+(?=\.|$)")


@cache
def form_labels() -> Data:
    """Return the contents of ``form_labels.yaml``."""
    path = Path(__file__).with_name("form_labels.yaml")
    return dict(parse_yaml(path.read_text("utf-8"), path.name).data)


def values_of(kind: str, fields: Data) -> dict[str, list[str]]:
    """Return what the controls of a kind's form hold for the ``fields`` of an event."""
    values: dict[str, list[str]] = {}
    for name, value in fields.items():
        if value is None:
            values.setdefault(CLEARS, []).append(name)
        elif name in fields_of_kind(kind).fields:
            values |= _values_at(name, fields_of_kind(kind).fields[name], value)
    return values


def _values_at(path: str, field_type: FieldType, value: Any) -> dict[str, list[str]]:
    if isinstance(value, Mapping) and value.keys() == {"used"}:  # a plain figure
        value = value["used"]
    field_type = field_type.holding(value)
    values: dict[str, list[str]] = {}
    if field_type.form == "group":
        for name, item in value.items():
            values |= _values_at(f"{path}.{name}", field_type.fields[name], item)
    elif field_type.form == "map":
        for number, (key, item) in enumerate(value.items()):
            values[f"{path}.{number}.key"] = [key]
            values |= _values_at(f"{path}.{number}.value", field_type.item, item)
    elif field_type.form == "list":
        items = [value] if isinstance(value, str) else value
        if _is_ticked(field_type) and all(isinstance(item, str) for item in items):
            return {path: list(items)}
        for number, item in enumerate(items):
            values |= _values_at(f"{path}.{number}.value", field_type.item, item)
    elif isinstance(value, str):
        values[path] = [value]
    elif value is not None:
        values[path] = [to_flow_yaml(value)]
    return values


def _is_ticked(field_type: FieldType) -> bool:
    """True for a list that is drawn as checkboxes, since all that it may have can be offered."""
    reference = field_type.item.reference
    return reference is not None and reference not in TYPED_REFERENCES


@dataclass(frozen=True)
class FullForm:
    """The form ``event.KIND``, with the names of a situation and the values that are filled in."""

    kind: str
    situation: Situation
    values: Values = field(default_factory=dict)
    day: date | None = None

    @property
    def event_kind(self) -> str:
        """Its kind of event, one of `event_models`."""
        return self.kind.removeprefix(FULL)

    @property
    def title(self) -> str:
        """What the list of forms calls it."""
        return str(self._words["title"])

    @property
    def _words(self) -> Data:
        words: Data = form_labels()["forms"][self.event_kind]
        return words

    @cached_property
    def _own_labels(self) -> dict[str, str | None]:
        of_pledges = form_labels()["pledges"] if self.event_kind.startswith("commits.") else {}
        return {**of_pledges, **self._words.get("more", {}), **self._words["first"]}

    @cached_property
    def _names(self) -> ReferenceNames:
        return ReferenceNames(self.situation)

    def label(self, path: str) -> str | None:
        """Return the label of the control at a ``path``; None if nobody has written one."""
        path = ROW_NUMBER.sub("", path)
        if path in self._own_labels:
            return self._own_labels[path] or ""
        common: dict[str, str] = form_labels()["common"]
        if path.endswith((".key", ".value")) and not path.endswith(".value.value"):
            return common.get(path)
        return common.get(path) or common.get(path.rpartition(".")[2])

    def in_its_words(self, message: str) -> str:
        """Return the ``message`` of a refusal with labels in place of the keys of a file."""

        def as_label(match: re.Match[str]) -> str:
            name = match["path"] or match["quoted"]
            label = self.label(name) if name in fields_of_kind(self.event_kind).fields else None
            return f"“{label}”" if label else match[0]

        key = self.event_kind.partition(".")[0]
        message = re.sub(rf"(?i)\b{key}: ", "", message)
        return re.sub(rf"(?i)\b{key}\.(?P<path>\w+)[\w.]*|'(?P<quoted>\w+)'", as_label, message)

    # --- drawing ----------------------------------------------------------------------------------

    def fields(self) -> list[FormField]:
        """Return its controls: the usual ones, any other that is filled in, and a fold."""
        types = fields_of_kind(self.event_kind).fields
        shown, folded = [], []
        for name in dict.fromkeys([*self._words["first"], *types]):
            if self.label(name) == "":
                shown.append(FormField(PREFIX + name, "", "hidden", values=self._given(name)))
            elif name in self._words["first"] or self._is_filled(name, types[name]):
                shown += self._controls(name, types[name], self._is_required(name, types[name]))
            else:
                folded += self._controls(name, types[name])
        if CLEARS in self._words:
            choices = {name: self.label(name) or name for name in self._words[CLEARS]}
            clears = self._choice_control(CLEARS, self.label(CLEARS) or "", choices)
            (shown if CLEARS in self.values else folded).append(clears)
        if folded:
            shown.append(FormField("", "More", "more", children=folded))
        return shown

    def _is_required(self, name: str, field_type: FieldType) -> bool:
        is_made_from_name = name == FOUNDING.get(self.event_kind, ("",))[0]
        return field_type.is_required and not is_made_from_name

    def _given(self, path: str) -> list[str]:
        return [text for text in map(str.strip, self.values.get(path, ())) if text]

    def _is_filled(self, path: str, field_type: FieldType) -> bool:
        return self._given(path) not in ([], [field_type.default]) or self._has_parts(path)

    def _has_parts(self, path: str) -> bool:
        """True if a control inside the one at ``path`` is filled in."""
        return any(name.startswith(f"{path}.") and self._given(name) for name in self.values)

    def _controls(
        self, path: str, field_type: FieldType, is_required: bool = False
    ) -> list[FormField]:
        """Return the control of a field, that of its long form, or both."""
        long = field_type.long
        if long and self._offers_both(field_type):
            return [self._control(path, field_type), self._long_control(path, long)]
        if long and self._has_parts(path):
            return [self._control(path, long)]
        return [self._control(path, field_type, is_required)]

    def _long_control(self, path: str, long: FieldType) -> FormField:
        """Return the controls of a long form, which are folded away while they are empty."""
        control = self._control(path, long)
        label = form_labels()["long"][long.form]
        if self._has_parts(path):
            return replace(control, label=label)
        return FormField("", label, "more", children=[control])

    def _offers_both(self, field_type: FieldType) -> bool:
        """True for a condition, which is a phrase or a fact, and for seats that go by groups."""
        if field_type.form == "text":
            return True
        is_by_group = field_type.form == "number" and field_type.long and field_type.long.key
        return bool(is_by_group) and len(self._names.choices(ReferenceKind.GROUP)) > 1

    def _control(self, path: str, field_type: FieldType, is_required: bool = False) -> FormField:
        name, label = PREFIX + path, self.label(path) or _plain_label(path, field_type)
        if field_type.form == "group":
            return FormField(name, label, "group", children=self._parts(path, field_type))
        if field_type.form == "list" and _is_ticked(field_type) and not self._has_parts(path):
            choices = self._choices(path, field_type.item)
            return self._choice_control(path, label, choices)
        if field_type.form in ("list", "map"):
            return FormField(name, label, "rows", children=self._rows(path, field_type))
        values = self._given(path) or [str(field_type.default or "")]
        if field_type.reference in TYPED_REFERENCES:
            suggestions = self._suggestions(field_type)
            return FormField(name, label, "name", suggestions, values, is_required)
        if field_type.form in ("choice", "reference"):
            choices = self._choices(path, field_type)
            return FormField(name, label, "select", choices, values, is_required)
        widget = "text" if field_type.form == "any" else field_type.form
        return FormField(name, label, widget, {}, values, is_required)

    def _choice_control(self, path: str, label: str, choices: Mapping[str, str]) -> FormField:
        ticked = self._given(path)
        return FormField(PREFIX + path, label, "checkboxes", ticked_first(choices, ticked), ticked)

    def _parts(self, path: str, group: FieldType) -> list[FormField]:
        parts = []
        for name, part in group.fields.items():
            # Only a source that the record has can be named here, so that is left to corrections.
            if name != "sources" or self._has_parts(f"{path}.{name}"):
                parts += self._controls(f"{path}.{name}", part)
        return parts

    def _row_numbers(self, path: str) -> list[int]:
        """Return the numbers of the rows at ``path`` in which something is filled in."""
        numbers = set()
        for name in self.values:
            match = re.match(rf"{re.escape(path)}\.(\d{{1,4}})\.", name)
            if match and self._given(name):
                numbers.add(int(match[1]))
        return sorted(numbers)

    def _rows(self, path: str, field_type: FieldType) -> list[FormField]:
        numbers = self._row_numbers(path)
        first_spare = numbers[-1] + 1 if numbers else 0
        is_nested = ROW_NUMBER.search(path)
        spare = 1 if numbers or is_nested else SPARE_ROWS[field_type.form]
        rows = []
        for number in (*numbers, *range(first_spare, first_spare + spare)):
            row, cells = f"{path}.{number}", []
            if field_type.form == "map":
                cells.append(self._control(f"{row}.key", field_type.key))
            cells += self._controls(f"{row}.value", field_type.item)
            rows.append(FormField(PREFIX + row, "", "row", children=cells))
        return rows

    def _choices(self, path: str, field_type: FieldType) -> dict[str, str]:
        if field_type.reference is None:
            name, labels = path.rpartition(".")[2], form_labels()["choices"]
            choices = {}
            for option in field_type.options:
                plain = capitalize(option.replace("_", " "))
                choices[option] = labels.get(f"{name}.{option}", plain)
            return choices
        choices = dict(self._names.choices(field_type.reference))
        if self.event_kind == "ballot" and path == "step":
            elements = self.situation.procedure.elements
            choices = {key: text for key, text in choices.items() if _is_vote(elements[key])}
        for key in self._given(path):  # an event that is corrected may name a party of another time
            choices.setdefault(key, self._names.label(field_type.reference, key))
        return choices

    def _suggestions(self, field_type: FieldType) -> dict[str, str]:
        if field_type.reference not in PEOPLE:
            return {}
        return {name: name for name in self._names.choices(field_type.reference).values()}

    # --- reading ----------------------------------------------------------------------------------

    def event(self) -> RecordEvent:
        """Return what was filled in; raise `FormateurError` at a row that makes no sense."""
        fields = {}
        for name, field_type in fields_of_kind(self.event_kind).fields.items():
            value = self._read(name, field_type)
            if value is not None and value != field_type.default:
                fields[name] = value
            elif field_type.is_required and field_type.form == "group":
                fields[name] = {}  # such as whoever stands
            elif self._is_required(name, field_type) and self.label(name):
                raise FormateurError(f"“{self.label(name)}” is empty; fill it in")
        for name in self._given(CLEARS):
            fields.setdefault(name, None)
        return RecordEvent(kind="event", event=pack_event(self.event_kind, fields))

    def _read(self, path: str, field_type: FieldType) -> Any:
        """Return the value of a field as a file has it; None if it is left empty."""
        given = self._given(path)
        if not self._has_parts(path):
            return _read_control(field_type, given)
        if given:
            raise FormateurError(f"“{self._label_of_field(path)}” is given in two ways; keep one")
        field_type = field_type.long or field_type
        if field_type.form == "group":
            parts = {}
            for name, part in field_type.fields.items():
                if (value := self._read(f"{path}.{name}", part)) is not None:
                    parts[name] = value
            return parts
        rows = [f"{path}.{number}" for number in self._row_numbers(path)]
        if field_type.form == "list":
            return [self._read(f"{row}.value", field_type.item) for row in rows]
        return self._read_table(path, rows, field_type) if field_type.form == "map" else None

    def _read_table(self, path: str, rows: list[str], field_type: FieldType) -> Data:
        table, label = {}, self._label_of_field(path)
        for row in rows:
            key = self._read(f"{row}.key", field_type.key)
            value = self._read(f"{row}.value", field_type.item)
            if key is None or value is None:
                raise FormateurError(f"“{label}” has a half-empty row; complete or clear it")
            if key in table:
                raise FormateurError(f"“{label}” has two rows for the same name; keep one")
            table[key] = value
        return table

    def _label_of_field(self, path: str) -> str:
        name = path.partition(".")[0]
        return self.label(name) or name


def _read_control(field_type: FieldType, given: list[str]) -> Any:
    if not given:
        return None
    if field_type.form == "list":
        return given
    if field_type.form == "any" and given[0].startswith(("{", "[")):
        return parse_yaml(f"value: {given[0]}", "The new value").data["value"]
    return given[0]


def _is_vote(element: Any) -> bool:
    """True for a motion, and for a step that has ballots."""
    return bool(getattr(element, "ballots", True))


def _plain_label(path: str, field_type: FieldType) -> str:
    """Return a label where none is written: what a row names, or else the field's key."""
    name = path.rpartition(".")[2]
    if name not in ("key", "value"):
        return capitalize(name.replace("_", " "))
    if field_type.reference:
        return str(form_labels()["rows"].get(field_type.reference.name, "Which"))
    return {"number": "Number", "text": "Name"}.get(field_type.form, "")
