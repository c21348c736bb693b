"""The pages about the site itself: method, coverage, corrections, and ``llms.txt``."""

from formateur.formatting import capitalize
from formateur.record.catalog.countries import country
from formateur.record.catalog.library import library_polities
from formateur.report.document.codebook import AUTHORSHIP, MEANING_OF_CHECKED
from formateur.report.document.layout import Typesetter
from formateur.report.document.reports import Report
from formateur.report.document.sections import Passage, Table
from formateur.storage.lookup import formation_headers
from formateur.web.render import render, templates
from formateur.web.views.tiles import latest_tile


def method_page() -> str:
    """Render the page on how answers are worked out, for a reader who does not program."""
    return render(
        "method.html.j2",
        in_site=True,
        here="method.html",
        title="How Formateur works out its answers",
        description=(
            "It counts seats, applies the constitution, and holds parties to what they have said "
            "in public. The arithmetic is exact; what goes into it is not."
        ),
        authorship=AUTHORSHIP,
        meaning_of_checked=MEANING_OF_CHECKED,
    )


def coverage_page(report: Report) -> str:
    """Render the page of the coverage report: a row for each polity, which leads to its page."""
    (table,), (notes,) = report.find(Table), report.find(Passage)
    polity_ids = [row["polity"] for row in table.rows]
    return render(
        "coverage.html.j2",
        in_site=True,
        here="coverage.html",
        title=report.title,
        description=report.headline,
        columns=table.columns.values(),
        rows=list(zip(polity_ids, Typesetter(report).cells(table), strict=True)),
        notes=notes,
    )


def corrections_page() -> str:
    """Render the page on how to report a wrong fact."""
    return render(
        "corrections.html.j2",
        in_site=True,
        here="corrections.html",
        title="If a fact is wrong, please say so",
        description=(
            "A count can be misread, a date can be off by a day, and a remark can be taken for a "
            "pledge. Reporting it needs no programming."
        ),
    )


def llms_text() -> str:
    """Render ``llms.txt``, the site's index for language models (llmstxt.org)."""
    rows = []
    for polity_id in library_polities():
        tile = latest_tile(polity_id, with_own=False)
        rows.append((polity_id, capitalize(country(tile.country).name), tile.summary, tile.as_of))
    template = templates().get_template("llms.txt.j2")
    return template.render(rows=rows, formations=formation_headers(), authorship=AUTHORSHIP)
