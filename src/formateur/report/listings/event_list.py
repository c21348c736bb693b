"""The latest events of a record, and the ids of the commitments and rules in force."""

from collections.abc import Iterator

from formateur.formatting import sentence
from formateur.record.descriptions import describe_commitment, describe_event
from formateur.record.situation import Situation
from formateur.report.document.messages import format_day, phrase, say_note, statement
from formateur.report.document.reports import Report
from formateur.report.document.sections import Chronology, DatedLine, Lead, Table
from formateur.report.wording.assemble import build_report
from formateur.report.wording.fact_evidence import event_evidence
from formateur.spelling import normalize_name

MAX_LINES = 10


def events_report(situation: Situation, about: str = "") -> Report:
    """Report the latest events, commitments and rules whose text has every word of ``about``."""
    terms = normalize_name(about).split()

    def matches(text: str) -> bool:
        return bool(text) and all(term in normalize_name(text) for term in terms)

    lines = [line for line in _event_lines(situation) if matches(line.sentences[0].text)]
    rows = [row for row in _rules_in_force(situation) if matches(row["says"])]
    lead = [say_note("assistant-events", number=len(lines), is_cut=len(lines) > MAX_LINES)]
    if not situation.period.is_day_by_day:
        lead.append(say_note("assistant-not-daily"))
    in_force = Table(
        phrase("assistant-in-force", is_cut=len(rows) > MAX_LINES),
        rows[-MAX_LINES:],
        {"id": "id", "says": "says"},
        topic="in_force",
    )
    sections = (Lead(tuple(lead)), Chronology("events", "", tuple(lines[:MAX_LINES])), in_force)
    return build_report("record", situation, sections)


def _event_lines(situation: Situation) -> Iterator[DatedLine]:
    """Yield every event in its canonical wording, the latest first."""
    for entry in reversed(situation.entries):
        text = sentence(describe_event(entry, situation))
        sentences = [statement(text, "event", event_evidence(situation, entry))]
        if entry.event.confidence == "low":
            sentences.append(say_note("assistant-doubt"))
        yield DatedLine(entry.day, format_day(entry.day), tuple(sentences))


def _rules_in_force(situation: Situation) -> Iterator[dict[str, str]]:
    """Yield the commitments, customs and rulings that a scenario can drop."""
    active = (item.commitment for item in situation.commitments.values())
    for commitment in (*situation.customs, *active):
        yield {"id": commitment.id, "says": sentence(describe_commitment(commitment, situation))}
    for rule in situation.rules_on(situation.day):
        if rule.is_revocable:
            yield {"id": rule.id, "says": sentence(f"{rule.says or rule.kind} ({rule.cite})")}
