"""Convert between the two forms of an event in a file: a sentence, and explicit keys.

An entry in sentence form has its date as the key of the sentence, and may have extra keys::

    - 2022-02-05: The Sadrists will stay away from the election of a president.
      firmness: red line
      sources: [afp-2022-02-05]

Each sentence is parsed in the situation that results from all earlier events.
"""

import json
import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import date
from itertools import count
from typing import Any

from pydantic import ValidationError

from formateur.errors import Problem, RecordError, SentenceError, UnknownNameError
from formateur.record.builder import StateBuilder
from formateur.record.commitments import KINDS as COMMITMENTS
from formateur.record.event import KINDS, Entry, Event, Rank
from formateur.record.formation import Formation
from formateur.record.situation import Situation
from formateur.record.yaml_document import Document, Place
from formateur.storage.formats.schema_errors import schema_violations
from formateur.syntax.grammar import Data
from formateur.syntax.name_slots import make_id
from formateur.syntax.parser import ASSUMPTION, parse_sentence
from formateur.voting.references import ReferenceKind, find_references
from formateur.voting.scalars import KeyPath, parse_date

COMMITMENT_EVENTS = ("commits", "changes", "lifts")  # their ``id`` key identifies the commitment
MAX_ID_LENGTH = 30  # of one that is made from words
SCENARIO_ONLY = (
    "this can be assumed, with --if, but not recorded; to record an election, give every party "
    "with its seats: formateur add PLACE 'Election: CDU 164, CSU 44, SPD 120, …'"
)


def sentence_date_key(entry: Any) -> str | None:
    """Return the date key that holds an entry's sentence, or None if it is not in sentence form."""
    if not isinstance(entry, dict):
        return None
    return next((key for key in entry if key[:1].isdigit()), None)


def expand_sentences(document: Document, record: Formation) -> Document:
    """Return a copy of a document with every sentence replaced by events with explicit keys.

    People who first appear in a sentence are added under ``people``. Line and column numbers still
    point at the original sentences.

    Parameters
    ----------
    document
        A formation file.
    record
        Everything that is known apart from the document's own events.

    Raises
    ------
    RecordError
        With one problem for each sentence that cannot be parsed.
    """
    entries = document.data["events"]
    builder = StateBuilder(replace(record), date.max)
    used_ids = {
        *(recorded.id for recorded in record.entries),
        *(custom.id for custom in record.file.customs),
        *_explicit_ids(entries),
    }
    events = {index: [entry] for index, entry in enumerate(entries)}
    problems: list[Problem] = []
    is_broken = False
    for day, index in sorted(_entry_dates(document, problems)):
        key = sentence_date_key(entries[index])
        if is_broken:
            # No later sentence can be parsed; validation will report the event at fault.
            events[index] = []
        elif key:
            try:
                events[index] = parse_entry(
                    entries[index], key, builder.apply_until(day, Rank.FORMATION), used_ids
                )
            except SentenceError as error:
                reason = " ".join(error.why.split())  # a problem is one line
                path = ("events", index)
                problems.append(document.problem((*path, key), reason, shown=path))
                continue
        for data in events[index]:
            # Invalid keys are reported later, together with all other problems.
            with suppress(LookupError, ValueError):
                event = Event.model_validate({**data, "sources": ["any"]})
                builder.insert(Entry(len(builder.entries), event, day))
        is_broken = is_broken or (not key and _is_broken(builder))
    if problems:
        raise RecordError(problems)
    new_people = {
        person_id: person.model_dump(exclude_defaults=True)
        for person_id, person in builder.formation.people.items()
        if person_id not in record.people
    }
    return _replace_events(document, events, new_people)


def require_dates(document: Document) -> None:
    """Raise `RecordError` if a sentence stands behind something that is no day."""
    problems: list[Problem] = []
    list(_entry_dates(document, problems))
    if problems:
        raise RecordError(problems)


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


def _is_broken(builder: StateBuilder) -> bool:
    """Return whether the events so far, such as seats of an unknown party, break the state."""
    try:
        builder.context(builder.day)
    except (LookupError, ValueError):
        return True
    return False


def _entry_dates(document: Document, problems: list[Problem]) -> Iterator[tuple[date, int]]:
    """Yield (date, index) for each validly dated entry; add bad dates to ``problems``."""
    for index, entry in enumerate(document.data["events"]):
        key = sentence_date_key(entry)
        written = key or (entry.get("date") if isinstance(entry, dict) else None)
        try:
            yield parse_date(written.get("used") if isinstance(written, dict) else written), index
        except ValueError as error:
            if key:
                problems.append(document.problem(("events", index, key), str(error), key=True))


def _explicit_ids(entries: list[Any]) -> Iterator[str]:
    """Yield the ids of events and commitments that are written out in these entries."""
    for entry in entries:
        if not isinstance(entry, dict):
            continue
        for fields in (entry, entry.get("commits")):
            if isinstance(fields, dict) and "id" in fields:
                yield str(fields["id"])


def parse_entry(
    entry: Data, date_key: str, builder: StateBuilder, used_ids: set[str]
) -> list[Data]:
    """Parse an entry in sentence form into dated event data; add new people to the builder."""
    text = entry[date_key]
    extra_keys = {key: value for key, value in entry.items() if key != date_key}
    if not isinstance(text, str):
        raise SentenceError(
            "", "expected a sentence behind the day, such as: The SPD leaves the cabinet."
        )
    if "date" in extra_keys:
        raise SentenceError(text, "its day stands before the sentence; leave out 'date'")
    parsed = parse_sentence(text, builder.situation(), extra_keys)
    if parsed.people:
        builder.formation = replace(
            builder.formation, people={**builder.formation.people, **parsed.people}
        )
    return [
        {
            "date": date_key,
            **add_event_defaults(merge_extra_keys(text, event, extra_keys), used_ids),
        }
        for event in parsed.events
    ]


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
        return {**event, **extra_keys}
    event_keys = Event.model_fields.keys() - {"what", "id" if kind in COMMITMENT_EVENTS else ""}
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
    subject = next(iter(subject.values())) if isinstance(subject, dict) else subject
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


def _replace_events(document: Document, events: Mapping[int, list[Any]], people: Data) -> Document:
    """Return a document with each entry replaced by its events, which inherit its line numbers."""
    entries: list[Any] = []
    new_indices: dict[Any, range] = {}
    for entry_index, expanded in events.items():
        new_indices[entry_index] = range(len(entries), len(entries) + len(expanded))
        entries += expanded

    def relocate(places: Mapping[KeyPath, Place]) -> Iterator[tuple[KeyPath, Place]]:
        for path, place in places.items():
            if len(path) < 2 or path[0] != "events":
                yield path, place
                continue
            for index in new_indices[path[1]]:
                yield ("events", index, *_expanded_path(entries[index], path[2:])), place

    data = {
        **document.data,
        "events": entries,
        "people": {**document.data.get("people", {}), **people},
    }
    key_places = dict(relocate(document.key_places))
    value_places = dict(relocate(document.value_places))
    return replace(document, data=data, key_places=key_places, value_places=value_places)


def _expanded_path(event: Any, path: KeyPath) -> KeyPath:
    """Translate a key path within a sentence's entry to the path within its expanded event."""
    if not path or not isinstance(event, dict) or path[0] in event:
        return path
    kind = next(key for key in event if key in KINDS)
    return (kind,) if str(path[0])[:1].isdigit() else (kind, *path)


def explicit_entry(
    original_text: str, event: Data, extra_keys: Mapping[str, Any], situation: Situation
) -> dict[Any, Any]:
    """Return the file entry for a parsed event, dated on the situation's day.

    ``original_text`` is used only in error messages.
    """
    formation = situation.formation
    used_ids = {
        entry.id for entry in (*formation.earlier, *formation.entries, *formation.record.added)
    }
    merged = merge_extra_keys(original_text, event, extra_keys)
    return {"date": situation.day, **add_event_defaults(merged, used_ids)}


def checked_event_data(data: Mapping[str, Any], situation: Situation) -> Data:
    """Return an undated event, ``{kind: fields}``, as a parsed sentence has it.

    Raises
    ------
    FormateurError
        If a field is wrong, or it names a party or step that does not exist.
    """
    fields = {"date": situation.day, "unchecked": True, **data}
    if isinstance(terms := data.get("commits"), Mapping):
        fields["commits"] = {"id": "new", **terms}
    event = validate_event(fields, json.dumps(data, ensure_ascii=False, default=str))
    # Seats are moved before names are validated, so an unknown party must not get that far.
    for name, kind, path, _ in find_references(event.what):
        is_new = not {"forms", "into"}.isdisjoint(path)
        if kind is ReferenceKind.PARTY and name not in situation.parties and not is_new:
            raise UnknownNameError("party", name, situation.parties)
        if (
            kind in (ReferenceKind.STEP, ReferenceKind.VOTE)
            and name not in situation.procedure.elements
        ):
            raise UnknownNameError(str(kind), name, situation.procedure.elements)
    body = event.to_data()[event.kind]
    if event.kind == "commits" and "id" not in data["commits"]:
        del body["id"]
    return {event.kind: body}
