"""From a parsed event and further keys, such as ``sources`` or ``firmness``, to a file's entry."""

from collections.abc import Collection, Mapping
from typing import Any

from formateur.errors import SentenceError
from formateur.record.model.event import ENDINGS, KINDS, Event
from formateur.record.situation import Situation
from formateur.storage.event_data import COMMITMENT_EVENTS, Data, add_event_defaults
from formateur.syntax.parser import ASSUMPTION

SCENARIO_ONLY = (
    "this can be assumed, with --if, but not recorded; to record an election, give every party "
    "with its seats: formateur add PLACE 'Election: CDU 164, CSU 44, SPD 120, …'"
)


def explicit_entry(
    original_text: str,
    event: Data,
    extra_keys: Mapping[str, Any],
    situation: Situation,
    taken: Collection[str] = (),
) -> dict[Any, Any]:
    """Return the file entry for a parsed event, dated on the situation's day.

    ``original_text`` is used only in error messages. A new id is none of those ``taken``.
    """
    period = situation.period
    used_ids = {entry.id for entry in (*period.earlier, *period.entries, *period.polity.added)}
    merged = merge_extra_keys(original_text, event, extra_keys)
    return {"date": situation.day, **add_event_defaults(merged, used_ids.union(taken))}


def merge_extra_keys(text: str, event: Data, extra_keys: Mapping[str, Any]) -> Data:
    """Combine an event parsed from the sentence ``text`` with the other keys of its entry.

    Keys that all events have, such as ``sources``, stay at the top level. The others become fields
    of the event's kind.

    Raises
    ------
    SentenceError
        If a key contradicts the sentence, or the sentence is valid only in a scenario.
    """
    ((kind, fields),) = event.items()
    if kind == ASSUMPTION:
        raise SentenceError(text, SCENARIO_ONLY)
    if KINDS[kind].PLAIN and kind not in COMMITMENT_EVENTS:
        if kind in extra_keys:
            raise SentenceError(text, f"{kind!r} beside it would replace the sentence; remove one")
        return {**event, **extra_keys}
    event_keys = Event.model_fields.keys() - {"what", "id" if kind in COMMITMENT_EVENTS else ""}
    if kind not in ENDINGS:
        event_keys.remove("basis")  # a commitment has its own
    extra_fields = {key: value for key, value in extra_keys.items() if key not in event_keys}
    for key in extra_fields:
        if key in fields and not _is_consistent(fields[key], extra_fields[key]):
            reason = f"the sentence and {key!r} beside it say different things"
            raise SentenceError(text, f"{reason}; correct one of them")
    return {
        kind: fields | extra_fields,
        **{key: value for key, value in extra_keys.items() if key in event_keys},
    }


def _is_consistent(parsed: Any, extra: Any) -> bool:
    """Return whether the value of an extra key repeats or refines the value from the sentence."""
    if isinstance(parsed, dict) and isinstance(extra, dict):
        return all(_is_consistent(value, extra.get(key)) for key, value in parsed.items())
    return str(parsed) == str(extra.get("used") if isinstance(extra, dict) else extra)
