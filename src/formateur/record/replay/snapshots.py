"""A replay's state as plain data for the cache, and back. Nothing is lost either way.

>>> import formateur as fm
>>> germany = fm.load("Germany")
>>> state = germany.latest.state_before
>>> load_snapshot(dump_snapshot(state, germany), germany) == state
True
"""

import sys
from dataclasses import fields, is_dataclass
from datetime import date
from enum import Enum
from typing import Any

from pydantic import BaseModel

from formateur.record.model.event import Event
lazy from formateur.record.polity import Polity

Snapshot = dict[str, Any]  # the attributes of a ``StateBuilder`` that outlast a range of days
PACKAGES = ("formateur.voting.", "formateur.constitution.", "formateur.record.")
CONTAINERS = {"list": list, "tuple": tuple, "frozenset": frozenset, "dict": dict}


def _polity_objects(polity: Polity) -> dict[str, object]:
    """Return what the files of ``polity`` have, and so a snapshot only names."""
    objects: dict[str, object] = {f"event {entry.index}": entry for entry in polity.history}
    objects |= {f"party {key}": party for key, party in polity.file.parties.items()}
    objects |= {f"person {key}": person for key, person in polity.file.people.items()}
    return objects | {f"source {key}": source for key, source in polity.sources.items()}


def dump_snapshot(state: Snapshot, polity: Polity) -> list[Any]:
    """Return a ``state`` as data for JSON, in which an object that occurs twice stands once."""
    names = {id(value): name for name, value in _polity_objects(polity).items()}

    def dump(value: Any) -> Any:
        if value is None or type(value) in (bool, int, str):
            return value
        if isinstance(value, date):
            return ["date", value.isoformat()]
        if type(value) is dict:
            return ["dict", [["tuple", [*map(dump, item)]] for item in value.items()]]
        if type(value) in CONTAINERS.values():
            items = sorted(value) if isinstance(value, frozenset) else value
            return [type(value).__name__, [*map(dump, items)]]
        if id(value) in names:
            return ["same", names[id(value)]]
        content = dump_content(value)
        names[id(value)] = name = f"object {len(names)}"
        return [f"{type(value).__module__}:{type(value).__name__}", content, name]

    def dump_content(value: Any) -> Any:
        if isinstance(value, Enum):
            return [value.value]
        if isinstance(value, Event):
            return value.to_data()
        if isinstance(value, BaseModel):
            return value.model_dump(mode="json", by_alias=True, exclude_unset=True)
        if is_dataclass(value):
            return [dump(getattr(value, field.name)) for field in fields(value) if field.init]
        return [*map(dump, value)]  # a named tuple

    return [*dump(state)]


def load_snapshot(data: list[Any], polity: Polity) -> Snapshot:
    """Return the state that `dump_snapshot` describes."""
    objects = _polity_objects(polity)

    def load(item: Any) -> Any:
        if not isinstance(item, list):
            return item
        kind, content, *name = item
        if kind == "date":
            return date.fromisoformat(content)
        if kind == "same":
            return objects[content]
        if kind in CONTAINERS:
            return CONTAINERS[kind](map(load, content))
        model = _class_named(kind)
        is_model = issubclass(model, BaseModel)
        objects[name[0]] = model.model_validate(content) if is_model else model(*map(load, content))
        return objects[name[0]]

    return dict(load(data))


def _class_named(name: str) -> Any:
    """Return one of the record's classes of values. Any other could run code, and is refused."""
    module, _, short_name = name.partition(":")
    model = getattr(sys.modules[module], short_name)
    is_value = is_dataclass(model) or issubclass(model, BaseModel | Enum | tuple)
    if not (is_value and model.__module__.startswith(PACKAGES)):
        raise ValueError(f"a snapshot cannot hold a {name}")
    return model
