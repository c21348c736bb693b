"""Parse a sentence into an event, and validate it for a user's file (see ``writing.py``)."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from itertools import chain
from pathlib import Path
from typing import Any

from formateur.editing.change_log import AT_COMMAND_LINE, Author
from formateur.editing.corrections import (
    Original,
    PossibleCorrectionError,
    as_correction,
    find_original,
    keep_implied_terms,
    may_follow,
    overlapping_deals,
    similar_originals,
    situation_before,
)
from formateur.editing.doubts import Doubt, find_doubts
from formateur.editing.elections import complete_election, place_new_lists, unplaced_lists
from formateur.editing.file_entries import explicit_entry
from formateur.editing.newer_counts import as_newer_count, is_next_count
from formateur.editing.open_matters import OpenMattersError, require_due, require_outcomes
from formateur.editing.party_matching import NEW_MARK
from formateur.editing.renaming import NewName, find_new_names, with_new_names
from formateur.editing.typed_events import ElectionResult, RecordEvent, TypedEvent
from formateur.editing.writing import (
    Addition,
    CheckedAddition,
    Data,
    FileDraft,
    check_addition,
    cite_source,
    describe_record,
)
from formateur.errors import FormateurError, Problem, RecordError, SentenceError, UnknownNameError
from formateur.formatting import count, format_date
from formateur.record.descriptions import (
    describe_commitment,
    describe_entry,
    describe_last_step,
    describe_staying,
)
from formateur.record.events import CompleteRecord, HeldBallot
from formateur.record.model.event import KINDS
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import Lapse, decides_on
from formateur.spelling import fold_text
from formateur.storage.checks.validation import record_problems
from formateur.storage.event_data import unique_name, validate_event
from formateur.storage.inbox import newer_reports
from formateur.storage.overlays.identities import renamed_situation
from formateur.syntax.oaths import complete_government, complete_tenure
from formateur.syntax.parser import ParsedSentence, build_event, parse_free_text
from formateur.voting.scalars import FrozenModel, Source, parse_date


@dataclass(frozen=True, slots=True)
class Proposal:
    """A validated event for a user's file that has not been written yet.

    Attributes
    ----------
    draft
        The file with the event.
    situation_before, situation_after
        The situation at the end of the event's day, without and with the event.
    understood
        The event in its canonical wording.
    hints
        Notes and warnings to show to the user before writing.
    objections
        Reasons to ask the user before writing: each duplicate on record for that day, and each
        later fact on record that the event would contradict.
    original
        The event that it replaces, if it is a correction.
    unplaced
        The names of an election's new lists of which nobody has said whom they succeed, or where
        they stand. Each surface asks for that in its own way.
    in_doubt
        The pledges and disputes that the event may have ended; they stay unless the user ends them.
    """

    draft: FileDraft
    situation_before: Situation
    situation_after: Situation
    understood: str
    hints: tuple[str, ...] = ()
    objections: tuple[str, ...] = ()
    original: Original | None = None
    unplaced: tuple[str, ...] = ()
    in_doubt: tuple[Doubt, ...] = ()

    def write(self, author: Author = AT_COMMAND_LINE) -> None:
        """Add the event to the file; see `FileDraft.write_previewed` for the errors."""
        self.draft.write_previewed(author, "corrected" if self.original else "added")


def propose_event(
    name: str,
    day: date,
    sentence: str | TypedEvent,
    source: Mapping[str, str | None] | None,
    extra_keys: Mapping[str, str | None] | None = None,
    *,
    today: date,
    overlay: Path | None = None,
    previous: Proposal | None = None,
    replaces: str | None = None,
    is_correction: bool = False,
    is_new: bool = False,
    follows: bool = False,
    new_lists: Mapping[str, str] | None = None,
    ends: Collection[str] = (),
) -> Proposal:
    """Prepare and validate the addition of an event to a file, without writing anything.

    Parameters
    ----------
    name
        The id of a polity or formation in the library, or the path of a formation file.
    day, sentence
        When the event happened, and what happened: as text, or typed.
    source
        ``url`` is an address, a headline, or the id of a source on record. ``title``, ``publisher``
        and ``date`` describe a new source. Without an address, ``file`` names the user's table.
        None if a person vouches that nothing else has happened, which alone needs no source.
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
    replaces
        The event that it corrects, as `find_original` takes it. If it `may_follow` that event, it
        is taken to do so.
    is_correction
        The user has opened that event to correct it, so it is replaced in any case.
    is_new
        The user has said that it corrects none of the similar events on record. A deal then stands
        beside the earlier ones of its parties.
    follows
        It is a newer count of the last election, or a deal that ends the earlier ones of its
        parties. Those keep their days.
    new_lists
        For an election given as text, the answers that `place_new_lists` takes. A typed election
        has them in its own field of this name, because scenarios need them too.
    ends
        The ids of those of `Proposal.in_doubt` that the user says are over.

    Raises
    ------
    OpenMattersError
        If it says that nothing else happened, and the outcome of something is not on record.
    PossibleCorrectionError
        If the user has to say whether it corrects a similar event.
    FormateurError
        If the day is still to come, the sentence cannot be parsed, the source is invalid, or the
        event is impossible on its day; the message then quotes the record, with date and source.
    RecordError
        With all problems that the file would have, at their positions in its new text.
    """
    if day > today:
        raise FormateurError(f"{day} is still to come; correct the date, or assume it with --if")
    request = _EventRequest(
        previous.draft if previous else FileDraft.open(name, overlay),
        source,
        {key: value for key, value in (extra_keys or {}).items() if value is not None},
        new_lists or {},
        ends,
        is_new=is_new,
        follows=follows and not replaces,
        is_correction=is_correction,
    )
    corrected = find_original(request.draft, replaces) if replaces else None
    return _propose_or_suggest(partial(request.propose, day, corrected), sentence)


@dataclass(frozen=True)
class _EventRequest:
    """All that `propose_event` is told beside the event and its day."""

    draft: FileDraft
    source: Mapping[str, str | None] | None
    given_keys: Mapping[str, str]
    new_lists: Mapping[str, str]
    ends: Collection[str]
    is_new: bool
    follows: bool
    is_correction: bool

    def propose(self, day: date, original: Original | None, sentence: str | TypedEvent) -> Proposal:
        """Return the proposal of a further event, or of one in the place of an ``original``."""
        before, names = self.draft.on(day), list[NewName]()
        if original:
            before = situation_before(self.draft, original, day)
            names = find_new_names(sentence, original, before, self.draft)
            before = renamed_situation(before, {new.key: new.name for new in names})
        wording, parsed = _interpret(sentence, before)
        parsed = _awaiting_oath(place_new_lists(parsed, self.new_lists, before), before, original)
        unplaced = _unanswered_lists(parsed, self._answered_lists(sentence), before)
        if self.follows or is_next_count(parsed.events[0], before, original):
            parsed = as_newer_count(parsed, before)
        is_complete = isinstance(sentence, RecordEvent)
        if original is None:
            parsed = self._completed(parsed, before, is_complete=is_complete)
        addition = self._addition(wording, parsed, before, original)
        notes: list[str] = []
        if original is None:
            is_repeat = bool(_duplicates(parsed, {}, before))  # that corrects nothing
            _refuse_possible_correction(self.draft, parsed, day, is_new=self.is_new or is_repeat)
        elif not self.is_correction and may_follow(original, build_event(parsed.events[0], day)):
            return replace(self, follows=True).propose(day, None, sentence)
        else:
            keep_implied_terms(addition.events, parsed.events, original, before)
            addition, notes = as_correction(addition, original, before, is_complete=is_complete)
            addition = with_new_names(addition, names)
            parsed = _as_written(parsed, addition, names, is_typed=not isinstance(sentence, str))
        hints = (*parsed.notes, *_open_ended_hints(parsed, self.given_keys, before), *notes)
        checked = self._checked(addition, parsed, before, original)
        return replace(checked, hints=(*hints, *checked.hints), unplaced=unplaced)

    def _answered_lists(self, sentence: str | TypedEvent) -> list[str]:
        """Return the names of the new lists on whose politics the user has said something."""
        if isinstance(sentence, ElectionResult):
            return [*self.new_lists, *(sentence.new_lists or ())]
        return [*self.new_lists]

    def _completed(
        self, parsed: ParsedSentence, before: Situation, *, is_complete: bool
    ) -> ParsedSentence:
        """Return a further event with what its report leaves out, and the record knows."""
        if not is_complete:
            parsed = complete_government(parsed, before)
        parsed = complete_tenure(parsed, before)
        if self.follows and "agreement" in parsed.events[0]:  # the replay ends the earlier one
            remark = "The earlier deal keeps its days; this one replaces it from its own day on."
            return replace(parsed, remarks=(*parsed.remarks, remark))
        return _beside_earlier_deal(self.draft, parsed, before, is_new=self.is_new)

    def _addition(
        self, wording: str, parsed: ParsedSentence, before: Situation, original: Original | None
    ) -> Addition:
        """Return the events as the file will have them, with their source and whoever is new."""
        day, draft = before.day, self.draft
        citation: Data = {}
        new_source: Data = {}
        if self.source is not None:
            source_id, new_source = _resolve_source(draft.sources_on(day), day, self.source)
            citation["sources"] = [source_id]
        elif not all("complete" in event for event in parsed.events):
            raise FormateurError(
                "--source: needs an address such as https://… or a whole headline; "
                "only “Nothing else has happened” does without"
            )
        # Merging may have renamed or left out what the file has.
        taken = [item.get("commits", item).get("id") for item in draft.written if not original]
        events = []
        for event in parsed.events:
            entry = explicit_entry(wording, event, self.given_keys, before, taken)
            events.append(entry | citation)
        return Addition(events, *_definitions(parsed, before), new_source)

    def _checked(
        self,
        addition: Addition,
        parsed: ParsedSentence,
        before: Situation,
        original: Original | None,
    ) -> Proposal:
        """Return the proposal of an ``addition`` that fits the record, with its consequences."""
        for fields in parsed.events:
            if isinstance(event := build_event(fields, before.day).what, CompleteRecord):
                require_outcomes(event, before)
        if label := self.given_keys.get("outcome_of"):
            require_due(label, before)
        try:
            checked, doubts = _check_with_endings(self.draft, addition, before.day, self.ends)
        except RecordError as error:
            raise _quote_record(error.problems, parsed, before) from None
        duplicates = () if original else _duplicates(parsed, self.given_keys, before)
        hints = (
            *_office_hints(parsed, checked),
            *describe_staying(checked.before, checked.after),
            *_ending_hints(checked),
            *_report_hints(parsed, checked),
            *_new_warnings(checked.before, checked.after),
        )
        return Proposal(
            checked.draft,
            checked.before,
            checked.after,
            parsed.describe(before),
            hints,
            (*parsed.doubts, *(duplicates or checked.objections)),
            original,
            in_doubt=tuple(doubt for doubt in doubts if doubt.id not in self.ends),
        )


def _propose_or_suggest(
    propose: Callable[[str | TypedEvent], Proposal], sentence: str | TypedEvent
) -> Proposal:
    """Return ``propose(sentence)``; if that fails, suggest only sentences that it accepts."""

    def is_accepted(suggestion: str) -> bool:
        try:
            propose(suggestion)
        except FormateurError as error:
            return isinstance(error, PossibleCorrectionError | OpenMattersError)  # only questions
        return True

    try:
        return propose(sentence)
    except SentenceError as error:
        raise error.with_choices([*filter(is_accepted, error.choices)]) from None


def _check_with_endings(
    draft: FileDraft, addition: Addition, day: date, ends: Collection[str]
) -> tuple[CheckedAddition, tuple[Doubt, ...]]:
    """Validate an ``addition`` after the ``ends`` of some doubts; also return all its doubts."""
    checked = check_addition(draft, addition, day)
    added = [validate_event(event, "").what for event in addition.events]
    doubts = {doubt.id: doubt for doubt in find_doubts(added, checked.before, checked.after)}
    endings = []
    for name in dict.fromkeys(ends):
        if name not in doubts:
            raise UnknownNameError("pledge or dispute in doubt", name, doubts)
        sources = addition.events[-1]["sources"]
        endings.append(
            {"date": day, **doubts[name].ending, "basis": "inferred", "sources": sources}
        )
    if endings:
        checked = check_addition(draft, replace(addition, events=[*endings, *addition.events]), day)
    return checked, tuple(doubts.values())


def _ending_hints(checked: CheckedAddition) -> Iterator[str]:
    """Name the pledges, the called sittings and the disputes that an addition ends by itself."""
    before, after = checked.before, checked.after
    known = [lapse.part for lapse in before.lapses]
    hints = []
    for lapse in after.lapses:
        if lapse.part not in known:
            hints.append(_describe_lapse(lapse, after))
    yield from dict.fromkeys(hints)
    for sitting in before.sittings:
        is_called = any(other.step == sitting.step for other in after.sittings)
        if is_called and sitting not in after.sittings and sitting.day > after.day:
            yield f"It replaces the sitting that was called for {format_date(sitting.day)}."
    still_open = [span.dispute for span in after.disputes if not span.until]
    for span in before.disputes:
        if not span.until and span.dispute not in still_open:
            yield f"It ends the dispute over {span.dispute.about}."


def _report_hints(parsed: ParsedSentence, checked: CheckedAddition) -> Iterator[str]:
    """Say how many reports leave the inbox unread because nothing else is said to have happened."""
    if "complete" not in parsed.events[0]:
        return
    before, after = (newer_reports(day.polity) for day in (checked.before, checked.after))
    if gone := len(before) - len(after):
        yield f"It takes {count(gone, 'unchecked report')} out of the inbox."


def _describe_lapse(lapse: Lapse, after: Situation) -> str:
    """Say that a pledge ends; all that a deal had meant gets the same sentence."""
    day = format_date(lapse.was.latest.day)
    if not lapse.was.is_from_deal:
        return f"It ends a pledge of {day}: {describe_commitment(lapse.part, after)}."
    is_partial = any(active.entry == lapse.was.entry for active in after.commitments.values())
    return f"It ends {'a part of ' if is_partial else ''}the deal of {day}."


def _unanswered_lists(
    parsed: ParsedSentence, answered: Sequence[str], situation: Situation
) -> tuple[str, ...]:
    """Return the names of the `unplaced_lists`, except those ``answered`` with "unknown"."""
    folded = {fold_text(name.removesuffix(NEW_MARK)) for name in answered}
    names = (party.name for party in unplaced_lists(parsed, situation).values())
    return tuple(name for name in names if fold_text(name) not in folded)


def _awaiting_oath(
    parsed: ParsedSentence, situation: Situation, original: Original | None
) -> ParsedSentence:
    """Mark a ballot that elects a head of government, so that it does not also install them.

    Many rules on record end with that vote, although the oath may follow only days later.
    """
    corrected = original and original.event.what
    if isinstance(corrected, HeldBallot) and corrected.outcome == "passed":
        return parsed  # the original has said whether an oath follows
    procedure, events = situation.procedure, []
    for event in parsed.events:
        ballot = event.get("ballot", {})
        step = procedure.steps.get(ballot.get("step"))
        is_on_head = step and decides_on(procedure, step, procedure.leading_office)
        is_last = step and is_on_head and step.passed in procedure.ends
        # A head who is appointed first, and voted on afterwards, has taken the oath.
        is_sworn = step and not step.fills and not situation.government.acting
        # Ministers who are approved one by one are sworn in at that sitting.
        is_sworn = is_sworn or (step and step.votes_on == "each minister")
        if is_last and not is_sworn and ballot["outcome"] == "passed" and situation.may_skip_steps:
            events.append({"ballot": {"awaits_oath": True, **ballot}})
        else:
            events.append(event)
    return replace(parsed, events=tuple(events))


def _office_hints(parsed: ParsedSentence, checked: CheckedAddition) -> Iterator[str]:
    """Say what an event leaves open: that somebody takes office, or who is in their cabinet."""
    before, after, event = checked.before, checked.after, parsed.events[-1]
    is_waiting = event.get("ballot", {}).get("awaits_oath") and after.awaits_government
    if is_waiting or "elected" in event:
        yield "Being elected is not taking office: add that too, once it has happened."
    if after.state.heads == before.state.heads or not after.composition().parties:
        return
    if after.government.acting and after.government.head == before.government.head:
        return  # the outgoing cabinet, after an election or a fall
    fields = next(iter(event.values()))
    if not after.cabinet.parties and after.government.head and not after.cabinet.status:
        yield "No party of the new cabinet is named, so its seats are not counted."
    elif after.government.head == before.government.head and "cabinet" not in (*event, *fields):
        yield "The cabinet is taken to keep its parties; name them if they have changed."


def _as_written(
    parsed: ParsedSentence, addition: Addition, names: Sequence[NewName], *, is_typed: bool
) -> ParsedSentence:
    """Return a correction with the details that its ``addition`` took over, and its new ``names``.

    Unless it ``is_typed``, another spelling of a name in the library may be a slip, and is doubted.
    """
    events = []
    for entry in addition.events[-len(parsed.events) :]:
        events.append({key: fields for key, fields in entry.items() if key in KINDS})
    remarks, doubts = list(parsed.remarks), list(parsed.doubts)
    for new in names:
        is_sure = is_typed or new.is_own or fold_text(new.name) == fold_text(new.old_name)
        (remarks if is_sure else doubts).append(new.describe())
    return replace(parsed, events=tuple(events), remarks=tuple(remarks), doubts=tuple(doubts))


def _beside_earlier_deal(
    draft: FileDraft, parsed: ParsedSentence, situation: Situation, *, is_new: bool
) -> ParsedSentence:
    """Mark a deal as standing beside one of the same parties, if it ``is_new``; otherwise ask."""
    deals = overlapping_deals(draft, build_event(parsed.events[0], situation.day), situation)
    if not deals or _duplicates(parsed, {}, situation):
        return parsed
    if not is_new:
        raise PossibleCorrectionError(deals, situation.day)
    return replace(
        parsed, events=({"agreement": parsed.events[0]["agreement"] | {"parallel": True}},)
    )


def _refuse_possible_correction(
    draft: FileDraft, parsed: ParsedSentence, day: date, *, is_new: bool
) -> None:
    """Raise `PossibleCorrectionError` if a sentence is like an event, and may not be new."""
    events = [build_event(event, day) for event in parsed.events]
    if originals := similar_originals(draft, events):
        doubt = PossibleCorrectionError(originals, day)
        if not (is_new and doubt.may_be_new):
            raise doubt


def _new_warnings(before: Situation, after: Situation) -> list[str]:
    """Return the warnings about places of the record that had none before the event."""
    if after.state.election_day != before.state.election_day:
        pledges = count(len(after.commitments), "pledge")
        return [f"Still counted from before the election: {pledges}."] if after.commitments else []
    problems = record_problems(after.period)
    if after.polity.replaced:  # the sources of a corrected event stay in the library, unused
        problems = [problem for problem in problems if not problem.where.startswith("sources.")]
    known = {problem.where for problem in record_problems(before.period)} if problems else ()
    return [str(problem) for problem in problems if problem.where not in known]


def _quote_record(
    problems: Sequence[Problem], parsed: ParsedSentence, situation: Situation
) -> RecordError:
    """Return an error whose last problem also says what the record has on the event's subject."""
    kinds = [key for key in chain(*parsed.events) if key in KINDS]
    quoted = describe_record(situation, chain(*(KINDS[kind].SUBJECTS for kind in kinds)))
    if not (situation.may_skip_steps or {"act", "ballot", "lost_sitting"}.isdisjoint(kinds)):
        quoted = describe_last_step(situation)
    if situation.missed_election and "election" not in kinds:
        quoted = ""  # the message says what is missing
    *others, last = problems
    message = f"{last.message}. {quoted}" if quoted else last.message
    return RecordError([*others, replace(last, message=message)])


def _duplicates(
    parsed: ParsedSentence, extra_keys: Mapping[str, Any], situation: Situation
) -> tuple[str, ...]:
    """Describe the events on record for a day that say the same as a sentence."""
    added = [
        *map(
            _content, (explicit_entry("", event, extra_keys, situation) for event in parsed.events)
        )
    ]
    return tuple(
        f"That day has the same event. {describe_entry(entry, situation)}"
        for entry in (*situation.period.earlier, *situation.entries)
        if entry.day == situation.day and _content(entry.event.to_data()) in added
    )


def _content(entry: Data) -> tuple[str, Any]:
    """Return what happened at an event, without the id that every commitment has of its own."""
    event = validate_event({**entry, "unchecked": True}, "")
    body = event.to_data()[event.kind]
    return event.kind, {**body, "id": None} if event.what.ref else body


def _definitions(parsed: ParsedSentence, situation: Situation) -> tuple[Data, Data]:
    """Return the people and the parties that a sentence brings in, as a file has them."""
    known = situation.period.known_people  # somebody of another range keeps their definition
    people = {key: known.get(key, new).completed_by(new) for key, new in parsed.people.items()}
    return _as_data(people), _as_data(parsed.parties)


def _as_data(models: Mapping[str, FrozenModel]) -> Data:
    return {
        key: model.model_dump(mode="json", exclude_defaults=True) for key, model in models.items()
    }


def _interpret(sentence: str | TypedEvent, situation: Situation) -> tuple[str, ParsedSentence]:
    """Return an event both as text and parsed, given either form."""
    if isinstance(sentence, str):
        return sentence, complete_election(parse_free_text(sentence, situation), situation)
    parsed = sentence.interpret(situation)
    return parsed.describe(situation), parsed


def _resolve_source(
    sources: Mapping[str, Source], day: date, source: Mapping[str, str | None]
) -> tuple[str, dict[str, Any]]:
    """Return the id of the source to cite, and a mapping that defines it if it is new."""
    try:
        published = parse_date(text) if (text := source.get("date")) else None
    except ValueError as error:
        raise FormateurError(f"--published: {error}") from None
    details = {"title": source.get("title"), "publisher": source.get("publisher")}
    url_or_id = (source.get("url") or "").strip()
    if not url_or_id and (file := source.get("file")):
        source_id = unique_name(f"table-{day}", sources)
        return source_id, {source_id: {"description": file}}
    return cite_source(sources, day, url_or_id, **details, date=published)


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
