"""The page of a reform: each formation as two bands over time, as it was and as changed."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from formateur.report.document.reports import Report
from formateur.report.document.sections import Passage
from formateur.web.render import EXPORT_SCRIPTS, render


def reform_page(report: Report) -> str:
    """Render a page on what a reform would have done, as one file."""
    return render(
        "reform.html.j2",
        *EXPORT_SCRIPTS,
        in_site=False,
        title=report.headline,
        description=" ".join(map(str, report.lead[1:])),
        about=report.title,
        page=report,
        passages=report.find(Passage),
        bands=[*_bands(report)],
    )


def _bands(report: Report) -> Iterator[dict[str, Any]]:
    """Yield each formation with where its spans lie between its first evening and its last."""
    for row in report.table("formations").rows:
        spans = [
            span for span in report.table("spans").rows if span["formation"] == row["formation"]
        ]
        if spans:
            first, last = date.fromisoformat(spans[0]["from"]), date.fromisoformat(spans[-1]["to"])
            days = (last - first).days + 1
            placed = [
                (span, (date.fromisoformat(span["from"]) - first).days / days, span["days"] / days)
                for span in spans
            ]
            yield {**row, "first": first, "last": last, "spans": placed}
