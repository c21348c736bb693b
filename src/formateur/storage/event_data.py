"""Events as plain data: validating them, and giving them ids."""

import json
import re
from collections.abc import Collection, Mapping
from itertools import count
from typing import Any

from pydantic import ValidationError

from formateur.errors import FormateurError, SentenceError, UnknownNameError
from formateur.formatting import make_id
from formateur.record.descriptions import list_events_to_name
from formateur.record.events import Change
from formateur.record.model.commitments import KINDS as COMMITMENTS
from formateur.record.model.event import Event, find_named
from formateur.record.situation import Situation
from formateur.storage.formats.schema_errors import schema_violations
from formateur.voting.references import ReferenceKind, find_references

Data = dict[str, Any]
COMMITMENT_EVENTS = ("commits", "changes", "lifts")  # their ``id`` key identifies the commitment
MAX_ID_LENGTH = 30  # of one that is made from words


def validate_event(data: Data, text: str) -> Event:
    """Return plain data as an event; raise `SentenceError` on ``text`` with all its faults."""
    try:
        return Event.model_validate(data)
    except ValidationError as error:
        problems = (
            f"{'.'.join(map(str, violation.path)) or 'event'}: {violation.message}"
            for violation in schema_violations(error, Event, data)
        )
        raise SentenceError(text, "; ".join(problems)) from None


def add_event_defaults(event: Data, used_ids: set[str]) -> Data:
    """Return event data in which a new dispute or commitment has a unique id.

    The id is added to ``used_ids``. A commitment's default depth, ``vote``, means that a party that
    promises its vote also attends. Other kinds of event are returned unchanged.
    """
    if "dispute" in event and "id" not in event:
        subject = make_id(event["dispute"]["about"].removeprefix("the "))[:MAX_ID_LENGTH]
        dispute_id = unique_name(subject.strip("_").replace("_", "-"), used_ids)
        used_ids.add(dispute_id)
        return {"id": dispute_id, **event}
    if "commits" not in event:
        return event
    terms = event["commits"]
    kind = next(key for key in terms if key in COMMITMENTS)
    subject = terms[kind]
    if isinstance(subject, dict):
        subject = next(iter(subject.values()), "anybody")
    stem = "-".join([terms["by"][0], kind, subject if isinstance(subject, str) else subject[0]])
    commitment_id = terms.get("id") or unique_name(re.sub(r"[_.]", "-", stem), used_ids)
    used_ids.add(str(commitment_id))
    completed = {"id": commitment_id, **terms}
    if "depth" in COMMITMENTS[kind].model_fields:
        completed.setdefault("depth", "vote")
    return {**event, "commits": completed}


def unique_name(name: str, used: Collection[str], separator: str = "-") -> str:
    """Return ``name``, or the first of ``name-2``, ``name-3``, … that is not in ``used``.

    Examples
    --------
    >>> unique_name("afp", {"afp", "afp-2"})
    'afp-3'
    """
    numbered = (f"{name}{separator}{number}" if number > 1 else name for number in count(1))
    return next(candidate for candidate in numbered if candidate not in used)


def checked_event_data(data: Mapping[str, Any], situation: Situation) -> Data:
    """Return an undated event, ``{kind: fields}``, as a parsed sentence has it.

    Raises
    ------
    FormateurError
        If a field is wrong, or it names a party, step or event that does not exist.
    """
    fields = {"date": situation.day, "unchecked": True, **data}
    if isinstance(terms := data.get("commits"), Mapping):
        fields["commits"] = {"id": "new", **terms}
    event = validate_event(fields, json.dumps(data, ensure_ascii=False, default=str))
    # Seats are moved before names are validated, so an unknown party must not get that far.
    for name, kind, _, _ in find_references(event.what):
        is_known = name in situation.parties or name in situation.period.known_parties
        if kind is ReferenceKind.PARTY and not is_known:
            raise UnknownNameError("party", name, situation.parties)
        if kind is ReferenceKind.EVENT and not find_named(name, situation.entries):
            raise UnknownNameError("event", name, (), list_events_to_name(situation))
        if (
            kind in (ReferenceKind.STEP, ReferenceKind.VOTE)
            and name not in situation.procedure.elements
        ):
            raise UnknownNameError(str(kind), name, situation.procedure.elements)
    if isinstance(event.what, Change) and event.what.commitment_id in situation.commitments:
        _require_fitting_terms(event.what, situation)
    body = event.to_data()[event.kind]
    if event.kind == "commits" and "id" not in data["commits"]:
        del body["id"]
    return {event.kind: body}


def _require_fitting_terms(change: Change, situation: Situation) -> None:
    """Refuse terms that the changed pledge cannot have, since it could not even be described."""
    old = situation.commitments[change.commitment_id].commitment
    try:
        change.update_terms(old)
    except ValidationError as error:
        first = error.errors()[0]
        reason = first.get("ctx", {}).get("error") or f"it has no {first['loc'][-1]!r}"
        raise FormateurError(f"that pledge cannot change so: {reason}") from None
