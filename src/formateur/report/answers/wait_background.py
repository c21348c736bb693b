"""The background to a wait, as `why` and ``brief --full`` list it."""

from collections.abc import Collection, Iterable, Iterator

from formateur.analysis.assessment import Assessment
from formateur.analysis.findings.finding import Finding
from formateur.analysis.findings.pressure import PatronAim
from formateur.record.derived.bargaining import is_dispute_current
from formateur.record.situation import Situation
from formateur.report.document.messages import phrase
from formateur.report.document.sections import (
    Chronology,
    DatedLine,
    Passage,
    Routes,
    Section,
    Sentence,
    is_told,
    told_in,
    walk,
)
from formateur.report.events.dispute_events import dispute_arguments
from formateur.report.events.patron_events import describe_visit
from formateur.report.lead.lead_words import Words, word_finding
from formateur.report.wording.drafts import Draft, compose_line, draft
from formateur.report.wording.naming import Names

MAX_AIMS = 2  # of patrons, except in a full brief


def context_section(
    assessment: Assessment,
    *,
    told: Collection[Finding | None] = (),
    said: tuple[Section, ...] = (),
    max_aims: int | None = MAX_AIMS,
) -> Passage:
    """List disputes, claims, customs and patrons' aims that are not ``told`` or ``said`` above."""
    situation = assessment.situation
    untold = [finding for finding in assessment.background if finding not in told]
    aims = [finding for finding in untold if isinstance(finding, PatronAim)]
    # After the latest, an open demand says more than another report of one.
    aims[1:] = sorted(aims[1:], key=lambda aim: not aim.is_certain)
    listed = [finding for finding in untold if finding not in aims]
    if max_aims is not None:  # a short list has one aim of each patron
        patrons = [aim.patron for aim in aims]
        aims = [aims[patrons.index(patron)] for patron in dict.fromkeys(patrons)]
    listed += aims[:max_aims]
    lines = (compose_line(situation, word_finding(item, Words(situation))) for item in listed)
    prose = [section for section in said if not isinstance(section, Routes)]  # which only names one
    above, events = [part for part in walk(said) if isinstance(part, Sentence)], told_in(*prose)
    sentences = [line for line in lines if not (is_told(line, events) or line in above)]
    return Passage(
        "context", phrase("deadlock-title", topic="context"), tuple(sentences), is_list=True
    )


def earlier_section(assessment: Assessment) -> Chronology:
    """Return the disputes that a deal may have overtaken, each under its date."""
    names, drafts = Names(assessment.situation), []
    disputes = assessment.wait.earlier_disputes if assessment.wait else ()
    for dispute in disputes:
        arguments = dispute_arguments(dispute, names)
        drafts.append(draft("deadlock-dispute", *dispute.evidence, **arguments))
    return _dated("earlier", drafts, assessment.situation)


def background_sections(assessment: Assessment, said: tuple[Section, ...]) -> Iterator[Section]:
    """Yield every dispute so far, the context, and envoys' visits."""
    situation = assessment.situation
    if assessment.wait or assessment.disputes:
        yield _dated("disputes", _disputes(situation), situation)
    yield context_section(assessment, told=assessment.disputes, said=said, max_aims=None)
    if assessment.wait:
        visits = (describe_visit(entry, situation) for entry in situation.valid_entries)
        yield _dated("visits", filter(None, visits), situation)


def _dated(topic: str, drafts: Iterable[Draft], situation: Situation) -> Chronology:
    lines = []
    for message in drafts:
        day, line = message.entries[0].day, compose_line(situation, message.amend(date=None))
        lines.append(DatedLine(day, Names(situation).day(day), (line,)))
    return Chronology(topic, phrase("deadlock-title", topic=topic), tuple(lines))


def _disputes(situation: Situation) -> Iterator[Draft]:
    names = Names(situation)
    for span in situation.disputes:
        until = names.day(span.until) if span.until else None
        arguments = dispute_arguments(span.dispute, names)
        arguments["is_current"] = is_dispute_current(span, situation)
        yield draft("deadlock-dispute-span", span.entry, until=until, **arguments)
