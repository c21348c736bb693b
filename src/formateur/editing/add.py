"""Parse a sentence into an event, and validate it for a user's file (see ``writing.py``)."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import chain
from pathlib import Path
from typing import Any

from formateur.editing.writing import (
    Addition,
    FileDraft,
    cite_source,
    describe_conflicts,
    describe_entry,
    describe_record,
    new_overlay_text,
)
from formateur.errors import FormateurError, Problem, RecordError, SentenceError
from formateur.formatting import format_date
from formateur.record.contradictions import QUALIFIERS, superseded_commitments
from formateur.record.event import KINDS, Entry
from formateur.record.formation import Formation
from formateur.record.situation import Situation
from formateur.storage.checks.validation import raise_on_errors, record_problems
from formateur.storage.event_log import serialize_event, unique_name
from formateur.storage.files import apply_overlay
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.syntax.parser import ParsedSentence, add_people, parse_free_text
from formateur.voting.scalars import parse_date


@dataclass(frozen=True, slots=True)
class Proposal:
    """A validated event for a user's file that has not been written yet.

    Attributes
    ----------
    draft
        The file with the event.
    repeat_on
        Makes the same proposal on another draft of that file.
    situation_before, situation_after
        The situation at the end of the event's day, without and with the event.
    hints
        Notes and warnings to show to the user before writing.
    objections
        Reasons to ask the user before writing: each duplicate on record for that day, and each
        later fact on record that the event would contradict.
    """

    draft: FileDraft
    repeat_on: Callable[[FileDraft], "Proposal"]
    situation_before: Situation
    situation_after: Situation
    hints: tuple[str, ...] = ()
    objections: tuple[str, ...] = ()

    def write(self) -> None:
        """Add the event to the file as it is now; see `FileDraft.write`.

        Raises
        ------
        FormateurError
            If it no longer fits the record, or somebody else has added it meanwhile.
        """

        def add_event(draft: FileDraft) -> FileDraft:
            if draft.old_text == self.draft.old_text:
                return self.draft
            proposal = self.repeat_on(draft)
            if len(proposal.objections) > len(self.objections):
                raise FormateurError(f"it was added meanwhile. {proposal.objections[0]}")
            return proposal.draft

        self.draft.write(add_event)


def propose_event(
    name: str,
    day: date,
    sentence: str | ParsedSentence,
    source: Mapping[str, str | None],
    extra_keys: Mapping[str, str | None] | None = None,
    *,
    today: date,
    overlay: Path | None = None,
    previous: Proposal | None = None,
) -> Proposal:
    """Prepare and validate the addition of an event to a file, without writing anything.

    Parameters
    ----------
    name
        The id of a polity or formation in the library, or the path of a formation file.
    day, sentence
        When the event happened, and what happened: as text, or already parsed.
    source
        ``url`` is an address, or the id of a source that the record has. ``title``, ``publisher``
        and ``date`` describe a new source.
    extra_keys
        Further keys of the entry, such as ``id``, ``confidence``, ``note`` or ``firmness``. Those
        that are None are left out.
    today
        The last day on which the event can have happened.
    overlay
        The overlay to write to, which is created if need be. For the default, see `FileDraft.open`.
    previous
        An unwritten proposal for the same file to build on, so that several events are written at
        once.

    Raises
    ------
    FormateurError
        If the day is still to come, the sentence cannot be parsed, the source is invalid, or the
        event is impossible on its day; the message then quotes the record, with date and source.
    RecordError
        With all problems that the file would have, at their positions in its new text.
    """
    if day > today:
        raise FormateurError(f"{day} is still to come; correct the date, or assume it with --if")
    given_keys = {key: value for key, value in (extra_keys or {}).items() if value is not None}

    def repeat_on(draft: FileDraft) -> Proposal:
        return propose_on(previous.repeat_on(draft).draft if previous else draft)

    def propose_on(draft: FileDraft) -> Proposal:
        before = draft.on(day)
        wording, parsed = _interpret(sentence, before)
        source_id, new_source = _resolve_source(before.formation, day, source)
        draft = draft.add(_addition(wording, parsed, given_keys, before, source_id, new_source))
        try:
            after = draft.on(day)
        except RecordError as error:
            raise _quote_record(error.problems, parsed, before) from None
        warnings = _new_warnings(before, after)
        hints = (*parsed.notes, *_open_ended_hints(parsed, given_keys, before), *warnings)
        objections = (*_duplicates(before, after), *describe_conflicts(before, after))
        return Proposal(draft, repeat_on, before, after, hints, objections)

    return propose_on(previous.draft if previous else FileDraft.open(name, overlay))


def _new_warnings(before: Situation, after: Situation) -> list[str]:
    """Return the warnings about places of the record that had none before the event."""
    problems = record_problems(after.formation)
    known = {problem.where for problem in record_problems(before.formation)} if problems else ()
    return [str(problem) for problem in problems if problem.where not in known]


def _quote_record(
    problems: Sequence[Problem], parsed: ParsedSentence, situation: Situation
) -> RecordError:
    """Return an error whose last problem also says what the record has on the event's subject."""
    kinds = [key for key in chain(*parsed.events) if key in KINDS]
    quoted = describe_record(situation, chain(*(KINDS[kind].SUBJECTS for kind in kinds)))
    *others, last = problems
    message = f"{last.message}. {quoted}" if quoted else last.message
    return RecordError([*others, replace(last, message=message)])


def _duplicates(before: Situation, after: Situation) -> tuple[str, ...]:
    """Describe the events on record for a day that say the same as one that has been added."""
    old_keys = {entry.key for entry in before.entries}
    added = [_comparable_content(entry) for entry in after.entries if entry.key not in old_keys]
    return tuple(
        f"That day has the same event. {describe_entry(entry, before)}"
        for entry in before.entries
        if entry.day == before.day and _comparable_content(entry) in added
    )


def _comparable_content(entry: Entry) -> tuple[str, Any]:
    """Return what happened at an event, without the id that every commitment has of its own."""
    body = entry.event.to_data()[entry.event.kind]
    return entry.event.kind, {**body, "id": None} if entry.what.ref else body


def apply_sentence(formation: Formation, day: date, sentence: str | ParsedSentence) -> Formation:
    """Return a formation with one more event, validated as in ``propose_event`` but in memory.

    The event goes into a new overlay and cites a placeholder source.

    Raises
    ------
    FormateurError
        If the sentence cannot be parsed, or the event is inconsistent with the record.
    """
    formation = formation.extend_to(day)
    situation = formation.on(day, known=date.max)
    name = unique_name("proposed", {*formation.overlays, *formation.sources})
    wording, parsed = _interpret(sentence, situation)
    source = {"title": "A report", "publisher": "unknown", "url": f"https://example.org/{name}"}
    addition = _addition(wording, parsed, {}, situation, name, {name: source})
    text = addition.append_to(new_overlay_text(Path(name), formation.id), name)
    updated = apply_overlay(formation, parse_yaml(text, name))
    if violations := updated.on(day, known=date.max).forbidden[len(situation.forbidden) :]:
        raise SentenceError(wording, violations[0].message)
    raise_on_errors(record_problems(updated, header=False))
    return updated


def _addition(
    wording: str,
    parsed: ParsedSentence,
    extra_keys: Mapping[str, Any],
    situation: Situation,
    source_id: str,
    new_source: dict[str, Any],
) -> Addition:
    """Return the entries of a parsed sentence, each citing a source, with its new people."""
    entries = _build_entries(wording, parsed, extra_keys, situation)
    known = situation.formation.known_people  # somebody of another range keeps their definition
    people = {
        person_id: known.get(person_id, person).model_dump(mode="json", exclude_defaults=True)
        for person_id, person in parsed.people.items()
    }
    events = [{**entry, "sources": [source_id]} for entry in entries]
    return Addition(events, people, sources=new_source)


def _interpret(sentence: str | ParsedSentence, situation: Situation) -> tuple[str, ParsedSentence]:
    """Return a sentence both as text and parsed, given either form."""
    if isinstance(sentence, str):
        return sentence, parse_free_text(sentence, situation)
    return sentence.describe(situation), sentence


def _build_entries(
    sentence: str, parsed: ParsedSentence, extra_keys: Mapping[str, Any], situation: Situation
) -> Iterator[dict[Any, Any]]:
    """Yield the file entries for a sentence, after entries that lift commitments it supersedes."""
    situation = add_people(situation, parsed.people)
    is_firm = (
        extra_keys.get("firmness") not in ("preference", "presumed")
        and not extra_keys.keys() & QUALIFIERS
    )
    superseded = dict.fromkeys(
        superseded_commitments(parsed.commitments if is_firm else (), situation)
    )
    yield from (
        serialize_event(sentence, {"lifts": {"id": commitment_id}}, {}, situation)
        for commitment_id in superseded
    )
    yield from (serialize_event(sentence, event, extra_keys, situation) for event in parsed.events)


def _resolve_source(
    formation: Formation, day: date, source: Mapping[str, str | None]
) -> tuple[str, dict[str, Any]]:
    """Return the id of the source to cite, and a mapping that defines it if it is new."""
    try:
        published = parse_date(text) if (text := source.get("date")) else None
    except ValueError as error:
        raise FormateurError(f"--published: {error}") from None
    details = {"title": source.get("title"), "publisher": source.get("publisher")}
    url_or_id = (source.get("url") or "").strip()
    return cite_source(formation.sources, day, url_or_id, **details, date=published)


def _open_ended_hints(
    parsed: ParsedSentence, extra_keys: Mapping[str, Any], situation: Situation
) -> Iterator[str]:
    """Yield a hint for each commitment on a scheduled vote that is not limited to that sitting."""
    for commitment in parsed.commitments:
        sitting_days = [
            sitting.day for sitting in situation.sittings if sitting.step == commitment.subject
        ]
        if sitting_days and not commitment.sitting and "sitting" not in extra_keys:
            yield (
                "This binds until it ends. For the next sitting alone, "
                f"add 'on {format_date(min(sitting_days))}'."
            )
