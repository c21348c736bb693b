"""News reports that are newer than the record, as quotations apart from its facts.

Nothing here says that there are none: feeds miss most votes and nearly all pledges.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import TypeVar

from formateur.record.polity import Polity, Situation
from formateur.report.document.messages import as_heading, format_day, phrase, say_note
from formateur.report.document.reports import Report
from formateur.report.document.sections import Quotation, Quotations, RecordNote
from formateur.storage.files import load_or_library
from formateur.storage.inbox import NewsReport, complete_until, newer_reports, polities_with_inbox

ReportT = TypeVar("ReportT", bound=Report)


def quote(report: NewsReport, polity: Polity | None = None) -> Quotation:
    """Return a ``report`` as a quotation; among those of several places, name its ``polity``."""
    return Quotation(
        report.text,
        report.day,
        report.publisher,
        report.url,
        report.via,
        report.via_url,
        as_heading(polity.name) if polity else None,
    )


def reports_after(situation: Situation) -> list[NewsReport]:
    """Return the reports that an answer for the latest day mentions; none for an earlier day."""
    if situation.is_past or situation.day < situation.polity.ends:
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
    count = say_note("stale-reports", number=len(reports), date=since)
    return Quotations(phrase("stale-reports-title"), (count,), (quote(reports[0]),), len(reports))


def with_newer_reports(report: ReportT, situation: Situation) -> ReportT:
    """Return the ``report`` on a ``situation`` with its `reports_section` before the footer."""
    section = reports_section(situation)
    if section is None:
        return report
    body = [part for part in report.sections if not isinstance(part, RecordNote)]
    return replace(report, sections=(*body, section, *report.find(RecordNote)))


def all_reports_section(polities: Iterable[Polity]) -> Quotations | None:
    """Return every newer report on some ``polities``, the newest first; None if none is known."""
    quotations = []
    for polity in polities:
        quotations += [quote(report, polity) for report in newer_reports(polity)]
    if not quotations:
        return None
    quotations.sort(key=lambda quotation: quotation.date, reverse=True)
    note = say_note("stale-reports-all", number=len(quotations))
    return Quotations(phrase("stale-reports-title"), (note,), tuple(quotations), len(quotations))


def report_counts() -> dict[str, int]:
    """Return the number of newer reports by the id of each polity that has any."""
    counts = {}
    for polity_id in polities_with_inbox():
        if reports := newer_reports(load_or_library(polity_id)):
            counts[polity_id] = len(reports)
    return counts
