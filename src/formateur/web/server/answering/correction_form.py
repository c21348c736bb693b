"""The form of a correction: how it opens, and how it is merged with a colleague's.

Anna and Ben open a vote of 70 to 60. Ben saves 71 to 60, and then Anna sends 70 to 59. Each field
is compared with the form as she opened it, so she is shown 71 to 59. Had she sent 72, her form
would keep that, and name Ben's figure beside it.
"""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any, cast

from pydantic import ValidationError

from formateur.editing.change_log import StaleEditError
from formateur.editing.corrections import Original, find_original, situation_before, successor_of
from formateur.editing.form_values import TYPED_EVENT, as_form, as_full_form
from formateur.editing.typed_events import RecordEvent, TypedEvent
from formateur.editing.undo import before_changes_to
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.record.situation import Situation
from formateur.syntax.parser import add_people, build_event
from formateur.web.server.answering.tools import Tools
from formateur.web.server.forms.controls import PREFIX, all_controls
from formateur.web.server.forms.event_forms import AnyForm, filled_in, open_form

Data = dict[str, Any]
Clash = tuple[tuple[str, ...], Any]  # the path of a field that both have changed, and their value


def begin_correction(tools: Tools) -> Situation | None:
    """Note in ``tools`` the event to correct, and return the situation before it, if it exists.

    If nothing has been typed yet, its form is filled in.
    """
    draft, query = tools.file.open(), tools.query
    try:
        original: Original | None = find_original(draft, query.replaces)
    except StaleEditError as error:
        tools.conflict, original = str(error), successor_of(draft, query.replaces)
    except FormateurError:
        tools.conflict, original = "The event that you were correcting is no longer there.", None
    tools.original = original
    tools.query = query.model_copy(update={"replaces": original.reference if original else ""})
    if original is None:
        return None
    situation = situation_before(draft, original, original.event.day)
    if not (tools.filled or query.event):
        _fill_in(original, situation, draft, tools)
    elif not original.reference.startswith(query.replaces):
        # A form that cannot be read, or is of another kind, stays as it was typed.
        with suppress(FormateurError, ValidationError):
            _merge_with(original, query.replaces, situation, tools)
    return situation


def _beside_event(original: Original, draft: FileDraft) -> Data:
    """Return the day, the source and the mark as news with which a correction opens."""
    event, cited = original.event, ""
    # The library's source says what is to be corrected, and so is not offered.
    if original.indices and event.sources:
        source = draft.sources_on(event.day).get(event.sources[0])
        cited = (source and (source.address or source.title)) or event.sources[0]
    return {"day": event.day, "source": cited, "news": event.news}


def _fill_in(original: Original, situation: Situation, draft: FileDraft, tools: Tools) -> None:
    """Set the day, the source and the form of an event, unless another kind's is asked for."""
    query, event = tools.query, original.event.what
    update = _beside_event(original, draft)
    update |= query.model_dump(include={"day", "source"}, exclude_defaults=True)
    for typed in (as_form(event, situation), as_full_form(event, situation)):
        shown, values = filled_in(typed)
        if query.form in ("", shown["form"]):
            update, tools.filled = update | shown, values
            break
    tools.query = query.model_copy(update=update)


def _merge_with(theirs: Original, reference: str, situation: Situation, tools: Tools) -> None:
    """Add to the form in ``tools`` what a colleague has changed in the event with ``reference``."""
    if not (sent := open_form(tools.query.form, situation, tools.filled)):
        return
    draft = tools.file.open()
    earlier = before_changes_to(draft, reference)
    opened = find_original(earlier, reference)
    then = situation_before(earlier, opened, opened.event.day)
    events = [as_form(opened.event.what, then), as_form(theirs.event.what, situation), sent.event()]
    if len({type(event) for event in events}) > 1:
        events = [as_full_form(opened.event.what, then), as_full_form(theirs.event.what, situation)]
        events.append(_in_full(sent.event(), situation))
    forms = [_form_of(event, situation) for event in events]
    if len({form.kind for form in forms}) > 1:
        return
    besides = [_beside_event(opened, earlier), _beside_event(theirs, draft)]
    besides.append(tools.query.model_dump(include={*besides[0]}))
    clashes: list[Clash] = []
    # Read from their forms, so that the three write each value in the same way.
    merged = _merge([form.event().model_dump(exclude_none=True) for form in forms], clashes)
    beside = _merge(besides, clashes)
    clashes = [clash for clash in clashes if clash[0] != ("source",)]  # each has their own
    shown, tools.filled = filled_in(TYPED_EVENT.validate_python(merged))
    beside["source"] = beside.get("source") or tools.query.source
    tools.query = tools.query.model_copy(update={**beside, **shown, "shown": ""})
    tools.clashes = [*_describe_clashes(clashes, forms[1])]
    tools.conflict += " The form below has their changes and yours."


def _in_full(event: TypedEvent, situation: Situation) -> RecordEvent:
    if isinstance(event, RecordEvent):
        return event
    parsed = event.interpret(situation)
    if len(parsed.events) > 1:
        raise FormateurError("no one form has several events")
    body = build_event(parsed.events[0], situation.day).what
    return as_full_form(body, add_people(situation, parsed.people))


def _form_of(event: TypedEvent, situation: Situation) -> AnyForm:
    shown, values = filled_in(event)
    return cast("AnyForm", open_form(shown["form"], situation, values))


def _merge(versions: list[Any], clashes: list[Clash], path: tuple[str, ...] = ()) -> Any:
    """Merge the ``versions`` of a value: as opened, theirs and mine. In ``clashes`` mine holds.

    Examples
    --------
    >>> _merge([{"for": 70, "against": 60}, {"for": 71, "against": 60}, {"for": 70}], [])
    {'for': 71}
    """
    opened, theirs, mine = versions
    if mine == opened:
        return theirs
    if theirs in (opened, mine):
        return mine
    if not (isinstance(theirs, dict) and isinstance(mine, dict)):
        clashes.append((path, theirs))
        return mine
    merged, opened = {}, opened if isinstance(opened, dict) else {}
    for key in theirs | mine:
        value = _merge([opened.get(key), theirs.get(key), mine.get(key)], clashes, (*path, key))
        if value is not None:
            merged[key] = value
    return merged


def _describe_clashes(clashes: list[Clash], form: AnyForm) -> Iterator[str]:
    """Name each field that both have changed, with the value that it has in their ``form``."""
    labels, names = {"day": "Day"}, dict[str, str]()
    for control in all_controls(form.fields()):
        labels[control.name.removeprefix(PREFIX)] = control.label
        names |= control.choices
    for path, value in clashes:
        # In a full form, a path begins with "event" and the kind.
        field, *parts = (path[2:] or path[-1:]) if path[0] == "event" else path
        label = ", ".join([labels.get(field, field), *(names.get(part, part) for part in parts)])
        values = value if isinstance(value, list) else [value]
        texts = [f"{item:g}" if isinstance(item, float) else str(item or "") for item in values]
        given = ", ".join(names.get(text, text) for text in texts) or "nothing"
        yield f"You have both changed “{label}”. The form has your value; theirs is: {given}."
