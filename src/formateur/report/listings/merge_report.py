"""What became of each event in the users' files: paired, kept or set aside."""

from collections import Counter
from pathlib import Path

from formateur.record.model.merged_events import MergedEvent, MergeStatus
from formateur.record.polity import Polity
from formateur.report.document.messages import format_day, phrase, say_hint, say_note
from formateur.report.document.reports import Report
from formateur.report.document.sections import Passage, Row, Section, Sentence
from formateur.report.document.tables import build_table, table_report


def merge_report(polity: Polity) -> Report:
    """List the events of `Polity.merged` by status, each with its number there, from 1.

    Examples
    --------
    >>> import formateur as fm
    >>> print(merge_report(fm.load("Germany")).lead[0])
    You have added no event.
    """
    numbered = [*enumerate(polity.merged, start=1)]
    sections: list[Section] = [build_table("merged", [_row(*item) for item in numbered])]
    for status in MergeStatus:
        lines = tuple(_line(number, event) for number, event in numbered if event.status is status)
        if lines:
            title = phrase("stale-merged-status", status=status.name.lower())
            sections.append(Passage(status.name.lower(), title, lines, is_list=True))
    statuses = Counter(event.status for event in polity.merged)
    kept = statuses[MergeStatus.KEPT] + statuses[MergeStatus.IN_DOUBT]
    paired = statuses[MergeStatus.PAIRED] + statuses[MergeStatus.DIFFERS]
    total = statuses.total()
    lead = [
        say_note(
            "stale-merged", number=total, kept=kept, paired=paired, aside=total - kept - paired
        )
    ]
    lead += [say_hint("stale-overrule")] if total else []
    return table_report("merged", phrase("stale-merged-title", place=polity.name), lead, sections)


def _row(number: int, event: MergedEvent) -> Row:
    return {
        "number": number,
        "date": str(event.day),
        "event": event.text,
        "status": str(event.status),
        "reason": event.reason,
        "file": event.old_file or event.file,
        "line": event.line,
    }


def _line(number: int, event: MergedEvent) -> Sentence:
    return say_note(
        "stale-merged-event",
        number=str(number),
        date=format_day(event.day),
        text=event.text,
        file=Path(event.old_file or event.file).name,
        line=str(event.line),
        reason=event.reason,
    )
