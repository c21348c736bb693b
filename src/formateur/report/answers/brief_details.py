"""What ``brief --full`` adds: dates, commitments, rules, recent events and their basis."""

from collections.abc import Iterator

from formateur.analysis.goals.pending_votes import steps_ahead
from formateur.constitution.step_text import step_label
from formateur.formatting import capitalize, sentence
from formateur.record.derived.party_sizes import is_chamber_pending
from formateur.record.descriptions import describe_event
from formateur.record.model.event import Aspect, Entry, Subject
from formateur.record.situation import Situation
from formateur.report.document.messages import phrase, say
from formateur.report.document.sections import Chronology, DatedLine, Passage, Section, Sentence
from formateur.report.parts.constitution_report import describe_step
from formateur.report.parts.next_steps import describe_needs
from formateur.report.parts.upcoming import upcoming_dates
from formateur.report.wording.drafts import compose, draft
from formateur.report.wording.fact_evidence import event_evidence, rule_evidence
from formateur.report.wording.naming import Names

RECENT_EVENTS = 8


def detail_sections(situation: Situation) -> Iterator[Section]:
    """Yield what ``--full`` adds. Commitments and events are worded as `assume` accepts them."""
    dates = (due.to_line(situation.day) for due in upcoming_dates(situation))
    yield Chronology("dates", phrase("brief-title", topic="dates"), tuple(dates))
    commitments = [active.latest for active in situation.commitments.values()]
    yield _chronology("commitments", sorted(commitments, key=lambda entry: entry.day), situation)
    procedure = situation.procedure
    censure = procedure.motions_of_kind("censure")
    names = [*steps_ahead(situation, procedure), *censure]
    names = [name for name in names if name in procedure.elements]
    rules = [
        say(
            "brief-rule",
            rule_evidence(situation, name),
            step=capitalize(step_label(procedure, name)),
            rule=describe_needs(situation, name)
            if name in censure
            else describe_step(procedure, name),
            cite=procedure.elements[name].cite,
        )
        for name in names
    ]
    yield Passage("rules", phrase("brief-title", topic="rules"), tuple(rules), is_list=True)
    others = [entry for entry in situation.entries if entry not in commitments]
    yield _chronology("events", others[-RECENT_EVENTS:], situation)
    yield Passage(
        "basis", phrase("brief-title", topic="basis"), tuple(_basis(situation)), is_list=True
    )


def _chronology(topic: str, entries: list[Entry], situation: Situation) -> Chronology:
    """List some events as dated lines, in their canonical wording."""
    names, lines = Names(situation), []
    for entry in entries:
        quote = draft("record-quote", entry, text=describe_event(entry, situation))
        lines.append(DatedLine(entry.day, names.date_of(entry), compose(situation, [quote])))
    return Chronology(topic, phrase("brief-title", topic=topic), tuple(lines))


def _basis(situation: Situation) -> Iterator[Sentence]:
    """Say on which event each fact (seats, cabinet…) rests, with the record's note on it."""
    for subject, entry in sorted(situation.basis.items()):
        is_mentioned = subject is Subject.ELECTION and is_chamber_pending(situation)
        yield say(
            "brief-basis",
            event_evidence(situation, entry, aspect=Aspect.WITH_NOTE),
            subject=phrase("record-subject", subject=subject.name.lower()),
            date=Names(situation).day(entry.day),
            note=sentence(entry.event.note) if entry.event.note and not is_mentioned else None,
        )
