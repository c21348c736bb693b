"""Translate pydantic's validation errors into messages with a position in the file and a remedy."""

import types
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Annotated, Any, Union, get_args, get_origin

from pydantic import BaseModel, Discriminator, Tag, ValidationError
from pydantic_core import ErrorDetails

from formateur.errors import Problem, nearest, suggest
from formateur.formatting import lowercase_first, quote_value
from formateur.record.model.event import KINDS, Event, EventBody
from formateur.record.model.yaml_document import Document
from formateur.storage.formats.yaml_reader import MAX_PROBLEMS
from formateur.voting.scalars import KeyPath

# Advice for a required key that is missing, by key.
MISSING_KEY_HINTS = {
    "late": "say what follows: nothing, a step or end, or {must: WHO, go: TARGET}",
    "lasts": "say how long, such as '15 days'",
    "sources": "every fact names at least one source, such as sources: [reuters-2022-02-07]",
    "date": "every event has the day it happened, such as 2022-02-07",
    "id": "give it one, so that others can refer to it",
    "needs": "say what must hold for it to pass, such as {in_favour: more than 1/2 of members}",
    "by": "say who",
    "open": (
        "say when it may be moved: always, while a government is in office, while STEP is pending"
    ),
    "outcome": "say how it ended: passed, failed, no_quorum, tie or void",
    "step": "say which step of the constitution it belongs to",
    "name": "say what readers call it",
    "title": "say in a few words what this is",
    "cite": "name the article",
    "from": "say from which day it is in force",
    "country": "name the country, such as Iraq",
    "chambers": "a constitution has at least one chamber",
    "starts": "say where the procedure begins, such as {election: speaker}",
    "go": "name the step or end that then follows",
    "set": "say what changes, such as {president.quorum: …}",
    "steps": "a constitution has at least one step",
    "parties": "a formation lists who holds the seats",
    "election": "give the day of the election",
    "constitution": "name the constitution, such as iraq-2005",
}


@dataclass(frozen=True, slots=True)
class SchemaViolation:
    """One violation of a schema, worded for the user.

    Attributes
    ----------
    path
        The keys and indices that lead to it in the data.
    message
        What is wrong, and what to do.
    at_key
        Whether to point at the key rather than at its value.
    shown_path
        The path to print, if not ``path``: an unknown key is reported for the mapping that has it.
    """

    path: KeyPath
    message: str
    at_key: bool = False
    shown_path: KeyPath | None = None


def schema_problems(
    error: ValidationError, model: type[BaseModel], document: Document
) -> list[Problem]:
    """Convert a document's failed validation into problems with line and column numbers."""
    return [
        document.problem(
            violation.path, violation.message, key=violation.at_key, shown=violation.shown_path
        )
        for violation in schema_violations(error, model, document.data)
    ]


def schema_violations(
    error: ValidationError, model: type[BaseModel], data: Mapping[str, Any]
) -> list[SchemaViolation]:
    """Reword the errors from validating ``data`` against ``model``, at most ``MAX_PROBLEMS``.

    If there are more, a last violation says how many.
    """
    errors = error.errors(include_url=False)
    violations = [_translate_error(details, model, data) for details in errors[:MAX_PROBLEMS]]
    if len(errors) > MAX_PROBLEMS:
        message = (
            f"has {len(errors) - MAX_PROBLEMS} more problems than the {MAX_PROBLEMS} listed; "
            "correct these first"
        )
        violations.append(SchemaViolation((), message))
    return violations


def _translate_error(
    error: ErrorDetails, model: type[BaseModel], data: Mapping[str, Any]
) -> SchemaViolation:
    """Turn one pydantic error into a violation with a path in the file and a helpful message."""
    location = _strip_union_tags(model, error["loc"])
    value = error["input"]
    path = _path_in_data(
        data, location, ends_in_key=error["type"] in ("missing", "extra_forbidden")
    )
    at_key = bool(location) and location[-1] == "[key]"
    match error["type"]:
        case "missing":
            key = str(location[-1])
            hint = f"; {MISSING_KEY_HINTS[key]}" if key in MISSING_KEY_HINTS else ""
            parent_path = path[:-1] if path and path[-1] == key else path
            return SchemaViolation(parent_path, f"missing {key!r}{hint}", at_key=True)
        case "extra_forbidden":
            key = str(location[-1])
            allowed_keys = sorted(_allowed_keys(model, error["loc"][:-1]))
            message = (
                f"unknown key {quote_value(key)}; {_unknown_key_hint(key, value, allowed_keys)}"
            )
            return SchemaViolation(path, message, at_key=True, shown_path=path[:-1])
        case "literal_error":
            expected = str(error["ctx"]["expected"]).replace(" or ", ", ")
            allowed = [word.strip("'") for word in expected.split(", ")]
            closest = nearest(value, allowed) if isinstance(value, str) else None
            suggestion = f"; did you mean {closest!r}?" if closest else ""
            return SchemaViolation(
                path, f"{_describe_value(value)} is not one of {', '.join(allowed)}{suggestion}"
            )
        case "model_type" | "dict_type" | "model_attributes_type":
            return SchemaViolation(
                path, f"expected a map (key: value), got {_describe_value(value)}"
            )
        case "tuple_type" | "list_type":
            return SchemaViolation(path, f"expected a list [a, b], got {_describe_value(value)}")
        case "value_error":
            return SchemaViolation(path, str(error["ctx"]["error"]), at_key=at_key)
        case _:
            return SchemaViolation(
                path,
                f"{lowercase_first(error['msg'])}, got {_describe_value(value)}",
                at_key=at_key,
            )


def _unknown_key_hint(key: str, value: Any, allowed_keys: list[str]) -> str:
    """Return advice for an unknown key: a similar valid key, or to quote text that has a comma."""
    if key == "examples" and "steps" in allowed_keys:
        return (
            "move them into a file of their own beside this one: NAME.examples.yaml for NAME.yaml"
        )
    if value is None and not nearest(key, allowed_keys):
        return (
            "if it belongs to the text before it, put the whole text in quotes, "
            "since a comma ends it"
        )
    candidates = [allowed for allowed in allowed_keys if allowed != f"not_{key}"]
    return suggest(key, candidates).replace("known: ", "the keys here: ")


def _describe_value(value: Any) -> str:
    """Describe a value for a message: "a map", "a list", "nothing", or the value in quotes."""
    if isinstance(value, Mapping | BaseModel):
        return "a map"
    if isinstance(value, list | tuple):
        return "a list"
    return "nothing" if value is None else quote_value(value)


def _path_in_data(data: Any, location: tuple[int | str, ...], *, ends_in_key: bool) -> KeyPath:
    """Return the parts of an error location that exist in the data, plus any missing last key."""
    path: list[str | int] = []
    for position, part in enumerate(location):
        may_be_new = ends_in_key and position == len(location) - 1
        if part == "[key]":
            continue
        if isinstance(data, dict) and part in data:
            data = data[str(part)]
            path.append(part)
        elif isinstance(data, list) and isinstance(part, int) and part < len(data):
            data = data[part]
            path.append(part)
        elif may_be_new and isinstance(data, dict) and isinstance(part, str):
            path.append(part)
    return tuple(path)


# --- the types along a location -------------------------------------------------------------------


def _strip_union_tags(
    model: type[BaseModel], location: tuple[int | str, ...]
) -> tuple[int | str, ...]:
    """Return an error location without the tags of union members, which can look like keys."""
    return tuple(part for part, is_tag, _ in _walk_schema(model, location) if not is_tag)


def _allowed_keys(model: type[BaseModel], location: tuple[int | str, ...]) -> set[str]:
    """Return the keys that the schema allows at an error location."""
    annotation = _unwrap_type(
        [model, *(part_type for _, _, part_type in _walk_schema(model, location))][-1]
    )
    if not (isinstance(annotation, type) and issubclass(annotation, BaseModel)):
        return set()
    keys = {field.alias or name for name, field in annotation.model_fields.items()}
    return keys - {"what"} | {*KINDS} if annotation is Event else keys


def _walk_schema(
    model: type[BaseModel], location: tuple[int | str, ...]
) -> Iterator[tuple[int | str, bool, Any]]:
    """Yield each part of an error location, whether it is a union tag, and the type it leads to."""
    annotation: Any = model
    for part in location:
        if get_args(annotation)[:1] == (EventBody,):
            annotation = KINDS[str(part)]  # this tag is also a key in the file
            yield part, False, annotation
            continue
        members = _union_members(annotation)
        annotation = members.get(part) if members else _child_type(annotation, part)
        yield part, bool(members), annotation


def _union_members(annotation: Any) -> dict[Any, Any]:
    """Return the members of a discriminated union by tag; empty for any other type."""
    markers = getattr(annotation, "__metadata__", ())
    if any(isinstance(marker, Discriminator) for marker in markers):
        members: dict[str, Any] = {}
        for member in get_args(get_args(annotation)[0]):
            members |= {
                marker.tag: member for marker in member.__metadata__ if isinstance(marker, Tag)
            }
        return members
    inner = _strip_optional(annotation)
    return {} if inner is annotation else _union_members(inner)


def _child_type(annotation: Any, part: int | str) -> Any:
    """Return the type under a key of a model or mapping, or of a list's items; None if unknown."""
    container = _unwrap_type(annotation)
    if isinstance(container, type) and issubclass(container, BaseModel):
        fields = container.model_fields
        field = next((info for name, info in fields.items() if part in (name, info.alias)), None)
        if field is None:
            return None
        if field.metadata:
            return Annotated[(field.annotation, *field.metadata)]
        return field.annotation
    arguments = get_args(container)
    if not arguments:
        return None
    return arguments[1] if get_origin(container) is dict else arguments[0]


def _unwrap_type(annotation: Any) -> Any:
    """Return a type without its ``Annotated`` and ``Optional`` wrappers."""
    if get_origin(annotation) is Annotated:
        return _unwrap_type(get_args(annotation)[0])
    inner = _strip_optional(annotation)
    return annotation if inner is annotation else _unwrap_type(inner)


def _strip_optional(annotation: Any) -> Any:
    """Return ``X`` for ``X | None``, and any other type unchanged."""
    if get_origin(annotation) not in (Union, types.UnionType):
        return annotation
    members = [member for member in get_args(annotation) if member is not type(None)]
    return members[0] if len(members) == 1 else annotation
