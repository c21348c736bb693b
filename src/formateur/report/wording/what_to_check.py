"""Where a report says its doubts: each once, with its reason, in a closing line on what to check.

A sentence keeps its mark "(unverified)" only if a copy of it would otherwise mislead: if it tells
an unverified event, or is a headline that turns on one. Hungary's rules of 2006 were not read in
the law. Three sentences use them, and the doubt is said once:

>>> import formateur as fm
>>> report = fm.brief("Hungary", date="2006-05-31")
>>> [sentence.key for sentence in report.sentences if sentence.tag is Tag.DOUBTS]
['record-doubts']
>>> "(unverified)" in report.render(), report.lead[0].is_unchecked
(False, True)
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date

from formateur.record.situation import Situation
from formateur.report.document.evidence import (
    RULE,
    SEAT_KINDS,
    Evidence,
    EvidenceItem,
    Role,
    doubts_in,
    merge_items,
)
from formateur.report.document.messages import (
    is_marked,
    join,
    name_fields,
    phrase,
    say_note,
    without_mark,
)
from formateur.report.document.reports import Report
from formateur.report.document.sections import (
    Lead,
    PartySeats,
    RecordNote,
    SeatCount,
    Section,
    Sentence,
    Tag,
    revise,
    sentences_in,
    walk,
)
from formateur.report.wording.fact_evidence import government_evidence, seat_evidence
from formateur.report.wording.naming import Names

REASONS = ("unreliable", "no_source", "untraceable", "unconfirmed", "unread")  # the worst first
# The kinds of evidence that have a name of their own; any other is "a report".
NOUNS = (
    *SEAT_KINDS,
    RULE,
    "government",
    "talks",
    "agreement",
    "ballot",
    "dispute",
    "cabinet",
    "scheduled",
    "profile",
    "custom",
    "header",
)
MAX_LISTED = 4  # parties or days in one doubt; the others are counted


def without_spare_marks(sections: Sequence[Section]) -> list[Section]:
    """Return ``sections`` without the marks whose doubts the line on what to check takes over."""
    marked = [sentence for sentence in sentences_in(sections) if is_marked(sentence)]
    if not marked:
        return list(sections)
    headline = sections[0].sentences[0] if isinstance(sections[0], Lead) else None
    spare, seen = [], set[object]()
    for sentence in marked:
        if _needs_mark(sentence, seen, is_headline=sentence == headline):
            seen.update(item.identity for item in doubts_in(sentence.evidence))
        else:
            spare.append(sentence)
    revised: list[Section] = revise(
        list(sections), lambda part: without_mark(part) if part in spare else part
    )
    return revised


def _needs_mark(sentence: Sentence, seen: set[object], *, is_headline: bool) -> bool:
    """Return whether ``sentence`` keeps its mark, after sentences that have marked the ``seen``."""
    doubts = doubts_in(sentence.evidence)
    if not doubts or any(item.role is Role.TOLD for item in doubts):
        return True  # without any evidence, there is nothing to name in the closing line
    events = [item for item in doubts if item.kind != RULE]
    if is_headline:
        return bool(events) or sentence.kind == "fact"
    return sentence.kind == "fact" and any(item.identity not in seen for item in events)


def with_doubts(report: Report, situation: Situation) -> Report:
    """Return ``report`` with a line on what to check in its text, first in its `RecordNote`.

    An earlier such line is replaced, so this can be called again after parts were omitted.
    """
    line = describe_doubts(report.printed.sections, situation)
    sections: list[Section] = []
    for section in report.sections:
        if isinstance(section, RecordNote):
            others = [item for item in section.sentences if item.tag is not Tag.DOUBTS]
            sections.append(RecordNote((*line, *others)))
        else:
            sections.append(section)
    return replace(report, sections=tuple(sections))


def describe_doubts(parts: Sequence[object], situation: Situation) -> list[Sentence]:
    """Return the line on what to check in some sections or sentences; nothing without a doubt."""
    doubts = list_doubts(parts, situation)
    return [say_note("record-doubts", doubts=doubts).tagged(Tag.DOUBTS)] if doubts else []


def list_doubts(parts: Sequence[object], situation: Situation) -> str:
    """Name what is in doubt in some sections or sentences, and why; empty without a doubt."""
    by_reason: dict[str, list[EvidenceItem]] = {reason: [] for reason in REASONS}
    for item in _doubted_items(parts, situation):
        by_reason[_reason_for(item)].append(item)
    doubts = []
    for reason, items in by_reason.items():
        if items:
            subjects = ", ".join(_name_subjects(items, Names(situation)))
            doubts.append(phrase("record-doubt", subjects=subjects, reason=reason))
    return "; ".join(doubts)


def _doubted_items(parts: Sequence[object], situation: Situation) -> Evidence:
    """Return what is in doubt behind the sentences and the bars, in the order of reading."""
    evidence: Evidence = ()
    for part in walk(tuple(parts)):
        if isinstance(part, SeatCount):
            evidence += seat_evidence(situation, part.chamber)
            if part.topic == "government":
                evidence += government_evidence(situation)
        elif isinstance(part, Sentence | PartySeats) and part.is_unchecked:
            evidence += part.evidence
    return merge_items(doubts_in(evidence))


def _reason_for(item: EvidenceItem) -> str:
    """Return why an item is in doubt, as one of the `REASONS`."""
    if item.sources and all(source.is_unreliable for source in item.sources):
        return "unreliable"
    if item.kind == RULE:
        return "unread"
    if not item.sources:
        return "no_source"
    can_be_found = any(source.url or (source.title and source.date) for source in item.sources)
    return "unconfirmed" if can_be_found else "untraceable"


def _name_subjects(items: Iterable[EvidenceItem], names: Names) -> list[str]:
    """Name some doubted items without quoting them; those of one kind share a name."""
    groups: dict[tuple[str, str | None], list[str]] = {}
    for item in sorted(items, key=lambda item: item.date or date.max):
        noun, detail = item.kind if item.kind in NOUNS else "report", item.subject
        if item.kind == RULE and item.date:
            noun, detail = "ruling", names.day(item.date)
        elif item.kind == "scheduled":  # by what is due, and not by the day of its entry
            detail = item.subject
        elif item.subject and item.kind != RULE:
            noun = "position"
        elif item.date:
            detail = names.day(item.date)
        details = groups.setdefault((noun, name_fields(item.unchecked_fields)), [])
        if detail and detail not in details:
            details.append(detail)

    subjects = []
    for (noun, fields), details in groups.items():
        listed = details
        if len(details) > MAX_LISTED + 1:
            more = phrase("evidence-more", number=len(details) - MAX_LISTED)
            listed = [*details[:MAX_LISTED], more]
        subjects.append(
            phrase(
                "evidence-doubt",
                noun=noun,
                details=join(listed) or None,
                number=len(details),
                fields=fields,
            )
        )
    return subjects
