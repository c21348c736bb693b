"""Assembling a report on a situation: dateline, answer, the note on the record, and sources."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any, Literal

from formateur.analysis.assessment import Assessment, assess
from formateur.analysis.findings.election_lead import find_unfinished_count
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.results import Analysis
from formateur.analysis.stability import governing_parties
from formateur.analysis.status import status_of
from formateur.analysis.whip import WhipCount
from formateur.constitution.steps import Motion
from formateur.formatting import join_list
from formateur.record.catalog.library import is_shared, user_record
from formateur.record.derived.completeness import (
    LastSeen,
    count_date,
    is_count_current,
    last_seen,
    set_after_gap,
    unconfirmed_since,
)
from formateur.record.events.seats import Election, SeatsHeld
from formateur.record.model.event import Subject
from formateur.record.model.merged_events import MergeStatus
from formateur.record.situation import Situation
from formateur.report.document.evidence import Role, in_role
from formateur.report.document.messages import (
    as_heading,
    format_day,
    format_month,
    phrase,
    say,
    say_hint,
    say_note,
)
from formateur.report.document.reports import Report
from formateur.report.document.sections import (
    Answer,
    Chronology,
    FindingItem,
    Lead,
    Marks,
    Obstacles,
    Passage,
    RecordNote,
    Routes,
    SeatCount,
    Section,
    Sentence,
    Tag,
    cite,
    sentences_in,
    walk,
)
from formateur.report.wording.fact_evidence import event_evidence, rule_evidence
from formateur.report.wording.naming import Names
from formateur.report.wording.repeats import find_repeats
from formateur.report.wording.what_to_check import with_doubts, without_spare_marks

MAX_NOTICES = 2
BRIEFS = ("brief", "page")  # the kinds of report that describe the record whatever they say


def build_report(
    kind: str,
    situation: Situation,
    sections: Iterable[Section | None],
    analysis: Analysis | None = None,
    *,
    assessment: Assessment | None = None,
    lists_sources: bool = True,
    is_counted: bool = False,
    is_conclusion: bool = False,
    is_full: bool = False,
    method: Iterable[Sentence] = (),
    unprinted: Collection[Section] = (),
) -> Report:
    """Assemble a report: its non-empty sections, dateline, answer, sources and note on the record.

    ``analysis`` is that of the goal which the report is about. ``is_counted`` says that its
    sentences give numbers of seats, even if it has no bar. The findings are the ``assessment``'s.
    A headline that ``is_conclusion`` from the seats names their month, unless they are fresh.
    The notes on its ``method`` open the footer. Unless it ``is_full``, its text leaves repeats and
    the ``unprinted`` sections to JSON.
    """
    kept = [section for section in sections if section and not is_empty(section)]
    if kept and isinstance(lead := kept[0], Lead):
        headline, *others = lead.sentences
        if is_conclusion:
            headline = date_standing(date_conclusion(headline, situation), situation)
        others += _constructive_rule(analysis, kept)
        kept[0] = Lead((mark_if_own(headline, situation), *others))
    notes = _record_notes(kind, situation, kept, is_counted=is_counted)
    if is_full and any(part.kind == "calculation" for part in sentences_in(kept)):
        notes.append(say_note("record-calculated"))
    left_out = [place for place, section in enumerate(kept) if section in unprinted]
    kept = without_spare_marks([*kept, RecordNote((*method, *notes))])
    omitted = (*(kept[place] for place in left_out), *find_repeats(kept))
    period = situation.period
    report = Report(
        kind,
        dateline(situation, is_scenario=kind == "scenario"),
        tuple(kept),
        period.polity.id,
        situation.day,
        _answer(assessment or assess(situation), analysis),
        cite(kept),
        lists_sources,
        _list_findings(assessment) if assessment else (),
        marks=marks_of(situation, is_scenario=kind == "scenario"),
        omitted=() if is_full else omitted,
    )
    return with_doubts(report, situation)


def _record_notes(
    kind: str, situation: Situation, sections: list[Section], *, is_counted: bool
) -> list[Sentence]:
    """Return what the footer says of the record: its seats, its gaps and the user's additions."""
    counts = [part for part in walk(tuple(sections)) if isinstance(part, SeatCount)]
    is_counted = is_counted or bool(counts)
    notes: list[Sentence] = []
    if is_counted or kind in BRIEFS:
        notes += _describe_record(situation, counts, is_counted=is_counted)
    if kind in BRIEFS:  # the others lead with a gap
        notes += _describe_gaps(situation)
    notes += _describe_additions(situation)
    return notes


def _constructive_rule(analysis: Analysis | None, said: list[Section]) -> list[Sentence]:
    """Say that the motion which ``analysis`` counts must elect a successor, unless ``said``."""
    if analysis is None or analysis.situation.awaits_government:
        return []
    for vote in analysis.question.votes:
        motion = analysis.question.procedure.elements.get(vote.step)
        if not (isinstance(motion, Motion) and motion.constructive):
            continue
        tags = {sentence.tag for sentence in sentences_in(said)}
        if tags.isdisjoint({Tag.SUCCESSOR, Tag.THRESHOLD}):
            rule = rule_evidence(analysis.situation, vote.step)
            return [say("law-constructive", rule, cite=motion.cite)]
    return []


def date_count(situation: Situation) -> dict[str, Any]:
    """Return the arguments by which a message names the month of the seats, where it must."""
    dated = count_date(situation)
    return {
        "counted": format_month(dated.day) if dated else None,
        "is_elected": dated is not None and dated.is_elected,
    }


def date_conclusion(conclusion: Sentence, situation: Situation) -> Sentence:
    """Begin a sentence with the month of the seats that it rests on, unless they are fresh."""
    if count_date(situation) is None:
        return conclusion
    return _introduce(conclusion, "record-on-seats", **date_count(situation))


def date_standing(standing: Sentence, situation: Situation) -> Sentence:
    """Make a sentence on the state of play conditional, if no event after a gap confirms it."""
    day = unconfirmed_since(situation)
    if day is None or standing.tag is Tag.UNCONFIRMED:
        return standing
    conditional = _introduce(standing, "record-unconfirmed", date=Names(situation).day(day))
    return replace(conditional, tag=Tag.UNCONFIRMED, is_assumed=bool(situation.added_entries))


def _introduce(sentence: Sentence, key: str, **arguments: Any) -> Sentence:
    return replace(sentence, text=phrase(key, text=as_clause(sentence.text), **arguments))


def as_clause(text: str) -> str:
    """Return a sentence as it stands after other words: with a capital only for a name."""
    first, space, rest = text.partition(" ")
    openers = phrase("record-openers").split()
    return first.lower() + space + rest if first in openers else text


def _list_findings(assessment: Assessment) -> tuple[FindingItem, ...]:
    items = []
    for finding in assessment.findings:
        entries = {entry.key: entry for entry in finding.evidence}.values()
        evidence = event_evidence(assessment.situation, *entries)
        seen = finding.as_of(assessment.situation)
        if (day := unconfirmed_since(assessment.situation)) and not any(
            item.day > day for item in entries
        ):
            seen = LastSeen(is_current=False, day=min(day, seen.day or day))
        items.append(FindingItem(finding.kind, finding.facts, evidence, seen.day, seen.is_current))
    return tuple(items)


def has_own_events(situation: Situation) -> bool:
    """True if an event of the user's own, other than a mere note, has taken effect."""
    own = (entry for entry in situation.added_entries if entry.overlay in situation.period.overlays)
    return any(not entry.is_note for entry in own)


def mark_if_own(headline: Sentence, situation: Situation) -> Sentence:
    """Mark a conclusion drawn from a record with the user's events: headlines are quoted alone."""
    is_own = headline.kind != "fact" and has_own_events(situation)
    return replace(headline, is_assumed=True) if is_own else headline


def is_empty(section: Section) -> bool:
    """True if a section has nothing to show."""
    match section:
        case Lead() | Passage():
            return not section.sentences
        case Routes():
            return not (section.routes or section.otherwise)
        case Obstacles():
            return not section.obstacles
        case Chronology():
            return not section.lines
    return False


def dateline(situation: Situation, *, is_scenario: bool = False) -> str:
    """Name the place and the day, and say if it is a scenario or has events of the user's own."""
    basis = "scenario" if is_scenario else basis_of(situation)  # a rule is no event
    place = as_heading(Names(situation).country)
    return phrase("record-dateline", place=place, date=format_day(situation.day), basis=basis)


def basis_of(situation: Situation) -> Literal["record", "latest", "own", "scenario"]:
    """Return what a situation rests on: the record, its last day, own events, or a scenario."""
    is_note = situation.period.is_own_note
    overlays = {entry.overlay for entry in situation.added_entries if not is_note(entry)}
    if overlays:
        return "scenario" if overlays - {*situation.period.overlays} else "own"
    is_last = situation.day == situation.period.ends and not situation.is_past
    return "latest" if situation.requested_day or is_last else "record"


def marks_of(situation: Situation, *, is_scenario: bool = False) -> Marks:
    """Return what the marked sentences of a report on a situation rest on."""
    if not is_scenario and basis_of(situation) != "scenario":
        return "added"
    return "both" if has_own_events(situation) else "assumed"


def authors_of(situation: Situation) -> str | None:
    """Name who added a situation's events, on a shared server; None unless all are known."""
    authors = set()
    for entry in situation.added_entries:
        if entry.overlay not in situation.period.overlays or entry.is_note:
            continue
        if not (entry.event.entered and is_shared()):
            return None
        if entry.event.author:
            authors.add(entry.event.author)
    return join_list(sorted(authors)) if authors else None


def provenance_of(situation: Situation) -> Literal["record", "file", "own", "scenario"]:
    """Return whose facts a situation has: the library's, or a user's file, events or scenario."""
    basis, polity = basis_of(situation), situation.polity
    if basis in ("own", "scenario"):
        return "own" if basis == "own" else "scenario"
    return "record" if polity.is_in_library else "file"


def _answer(assessment: Assessment, analysis: Analysis | None) -> Answer:
    """Return the machine-readable answer: who governs, and the verdict with its numbers."""
    situation, government = assessment.situation, assessment.situation.government
    has_seats = bool(situation.composition().parties)
    answer = Answer(
        str(status_of(situation, analysis)),
        government.head,
        government.acting,
        situation.parties_of(government.cabinet.parties),
        situation.parties_of(government.cabinet.support),
        phase=str(assessment.phase),
        cabinet_type=str(assessment.cabinet_type or "") or None,
        fate=str(situation.setback.fate) if situation.setback else None,
        seats_as_of=last_seen(situation, Subject.SEATS).day if has_seats else None,
        is_count_current=has_seats and assessment.is_count_current,
    )
    if situation.gap.has_begun_by(situation.day):
        answer = replace(
            answer, complete_until=situation.gap.after, set_after_gap=set_after_gap(situation)
        )
    if count := find_unfinished_count(situation):
        answer = replace(
            answer,
            not_called=count.not_called,
            leading=count.leaders,
            majority=count.majority and count.majority.value,
        )
    if analysis is None:
        return answer
    if isinstance(analysis.candidate, str) or not analysis.question.chooses_cabinet:
        answer = _with_whip_count(answer, WhipCount.of(analysis))
    step, called = analysis.vote.step, called_vote(situation)
    threshold = analysis.threshold if analysis.threshold and analysis.threshold.counts else None
    return replace(
        answer,
        goal=str(analysis.question.goal),
        verdict=str(analysis.verdict),
        candidate=analysis.candidate if isinstance(analysis.candidate, str) else None,
        step=step or None,
        vote_date=called.day if called and called.step == step else None,
        counts=threshold.counts if threshold else None,
        required=threshold.required if threshold else None,
        promised=analysis.promised,
        at_most=threshold.at_best if threshold else None,
        undeclared=analysis.undeclared,
        shortfall=analysis.shortfall,
        obstacles=analysis.obstacles,
    )


def _with_whip_count(answer: Answer, whip: WhipCount) -> Answer:
    if whip.analysis.situation.unknown_chambers(whip.count.composition.chamber):
        return answer
    return replace(
        answer,
        pledged=whip.tally.pledged,
        with_partners=whip.tally.with_partners,
        threshold=whip.threshold.seats,
        threshold_counts=whip.threshold.counts,
        blocking=whip.threshold.blocking,
    )


def _describe_record(
    situation: Situation, counts: Sequence[SeatCount], *, is_counted: bool
) -> Iterator[Sentence]:
    """Say of when the seats are, and which of the facts shown are the user's own."""
    is_governed = any(count.topic == "government" for count in counts)
    shown = {Subject.SEATS: is_counted, Subject.CABINET: is_governed}
    shown[Subject.GOVERNMENT] = not situation.awaits_government and not is_counted
    basis = {key: entry for key, entry in situation.basis.items() if shown.get(key)}
    if (seats := basis.get(Subject.SEATS)) and not seats.is_own:
        yield say_note(
            "record-seats"
            if isinstance(seats.what, Election | SeatsHeld)
            else "record-seats-moved",
            in_role(event_evidence(situation, seats), Role.TOLD),
            is_observed=seats.event.observed,
            is_won=isinstance(seats.what, Election),
            date=Names(situation).day(seats.day),
        )
    if is_counted and not situation.follows_election and not is_count_current(situation):
        yield say_note("record-incomplete")
    overlays = situation.period.own_overlays
    if own := {key: entry for key, entry in basis.items() if entry.overlay in overlays}:
        subjects = [phrase("record-subject", subject=key.name.lower()) for key in sorted(own)]
        yield say_note(
            "record-own", event_evidence(situation, *own.values()), subjects=join_list(subjects)
        )


def _describe_gaps(situation: Situation) -> Iterator[Sentence]:
    """Say what the record lacks on this day: seats, cabinet parties, or steps of the formation."""
    polity, cabinet = situation.polity, situation.cabinet
    is_partisan = not (cabinet.status or situation.is_led_by_head_of_state)
    is_known = (
        cabinet.support or governing_parties(situation) or len(situation.composition().parties) == 1
    )
    head = situation.government.head
    if head and not last_seen(situation, Subject.GOVERNMENT).is_current:
        yield say_note("record-undated-succession", who=Names(situation).person(head))
    if situation.has_only_leader:
        yield say_note("record-leader-only")
    elif not situation.composition().parties:
        if polity.file.chambers and not (situation.is_counting or situation.abolition):
            yield say_note("record-no-seats")
    elif situation.are_steps_unknown and situation.follows_election:
        yield say_note("record-not-followed")
    elif not situation.awaits_government and is_partisan and not is_known:
        yield say_note("record-no-cabinet")


def _describe_additions(situation: Situation) -> Iterator[Sentence]:
    """Say where the user's events leave a gap, and which of them do not count as written."""
    gap, polity, names = situation.gap, situation.polity, Names(situation)
    if gap.has_begun_by(situation.day):
        is_published = any(not entry.is_own and entry.day in gap for entry in polity.added)
        yield say_note(
            "record-gap",
            date=names.day(gap.after),
            is_published=is_published,
            has_skipped=gap.has_skipped_steps,
        )
    last_day = situation.day if situation.is_past else date.max
    merged = [event for event in polity.merged if event.day <= last_day]
    if paired := sum(event.status is MergeStatus.PAIRED for event in merged):
        yield say_note("record-paired", number=paired)
    disputed = [event for event in merged if event.status.needs_review]
    for event in disputed[-MAX_NOTICES:]:
        text, status = event.text.removesuffix("."), event.status.name.lower()
        yield say_note(
            "record-set-aside",
            date=names.day(event.day),
            text=text,
            status=status,
            reason=event.reason,
        )
    if disputed:
        files = {event.file for event in merged} - {str(user_record(polity.id))}
        place = " --overlay ".join([polity.id, *sorted(Path(file).name for file in files)])
        yield say_hint("record-review", number=len(disputed[:-MAX_NOTICES]), place=place)
