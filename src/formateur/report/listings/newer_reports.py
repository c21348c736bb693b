"""News reports that are newer than the record, as quotations apart from its facts.

Nothing here says that there are none: feeds miss most votes and nearly all pledges.
"""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date

from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.document.messages import as_heading, format_day, phrase, say_note
from formateur.report.document.reports import Report
from formateur.report.document.sections import Quotation, Quotations, RecordNote, Sentence
from formateur.storage.confirmations import read_checks
from formateur.storage.files import load_or_library
from formateur.storage.inbox import NewsReport, complete_until, newer_reports, polities_with_inbox


def quote(report: NewsReport, polity: Polity | None = None) -> Quotation:
    """Return a ``report`` as a quotation; among those of several places, name its ``polity``."""
    return Quotation(
        report.text,
        report.day if report.is_dated else None,
        report.publisher,
        report.url,
        report.via,
        report.via_url,
        as_heading(polity.name) if polity else None,
    )


def _is_latest(situation: Situation) -> bool:
    return not situation.is_past and situation.day >= situation.polity.ends


def reports_after(situation: Situation) -> list[NewsReport]:
    """Return the reports that an answer for the latest day mentions; none for an earlier day."""
    if not _is_latest(situation):
        return []
    asked_day = situation.requested_day
    reports = newer_reports(situation.polity)
    return [report for report in reports if asked_day is None or report.day <= asked_day]


def reports_section(situation: Situation) -> Quotations | None:
    """Return how many newer reports there are, with the newest; None if none is known.

    Examples
    --------
    >>> import formateur as fm
    >>> reports_section(fm.load("Spain").on("2019-11-11")) is None
    True
    """
    reports = reports_after(situation)
    if not reports:
        return None
    since = format_day(complete_until(situation.polity), situation.day)
    key = "stale-reports" if all(report.is_dated for report in reports) else "stale-reports-undated"
    count = say_note(key, number=len(reports), date=since)
    return Quotations(phrase("stale-reports-title"), (count,), (quote(reports[0]),), len(reports))


def confirmation(situation: Situation) -> Sentence | None:
    """Say when Wikidata last named the head on record, if that was after the latest day."""
    check = read_checks().get(situation.polity.id)
    head = situation.government.head
    if not (check and head and _is_latest(situation)) or check.confirmed != head:
        return None
    if not situation.day < check.day <= (situation.requested_day or date.max):
        return None
    return say_note("stale-confirmed", date=format_day(check.day), head=situation.name(head))


def with_newer_reports[ReportT: Report](report: ReportT, situation: Situation) -> ReportT:
    """Return the ``report`` on a ``situation`` with its `reports_section` and `confirmation`."""
    section, confirmed = reports_section(situation), confirmation(situation)
    if not (section or confirmed):
        return report
    body = [part for part in report.sections if not isinstance(part, RecordNote)]
    footer = [sentence for note in report.find(RecordNote) for sentence in note.sentences]
    if section:
        body.append(section)
    if confirmed:
        footer.append(confirmed)
    return replace(report, sections=(*body, RecordNote(tuple(footer))))


def all_reports_section(polities: Iterable[Polity]) -> Quotations | None:
    """Return every newer report on some ``polities``, the newest first; None if none is known."""
    quotations = []
    for polity in polities:
        quotations += [quote(report, polity) for report in newer_reports(polity)]
    if not quotations:
        return None
    quotations.sort(key=lambda quotation: quotation.date or date.min, reverse=True)
    note = say_note("stale-reports-all", number=len(quotations))
    return Quotations(phrase("stale-reports-title"), (note,), tuple(quotations), len(quotations))


def report_counts() -> dict[str, int]:
    """Return the number of newer reports by the id of each polity that has any."""
    counts = {}
    for polity_id in polities_with_inbox():
        if reports := newer_reports(load_or_library(polity_id)):
            counts[polity_id] = len(reports)
    return counts
