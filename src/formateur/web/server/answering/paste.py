"""The page on which one pastes a report, and its answer. Nothing of the report is kept."""

from datetime import date

from formateur.errors import FormateurError
from formateur.news.article import parse_article
from formateur.news.reading import read_article
from formateur.record.catalog.library import is_shared
from formateur.spelling import normalize_name
from formateur.storage.files import load_period
from formateur.storage.lookup import find_period
from formateur.web.render import render, templates
from formateur.web.server.answering.remedies import for_browser
from formateur.web.views.report_page import report_page


def form_page(**filled: object) -> str:
    """Render the page that asks for a report."""
    description = "Paste a report on a vote or a government, and see it beside the record. "
    description += "The server keeps nothing of it." if is_shared() else "It stays on this machine."
    return render(
        "read.html.j2",
        in_site=True,
        title="A news report beside the record",
        description=description,
        **filled,
    )


def reading_page(text: str, file: bytes | None, day: date | None, country: str, today: date) -> str:
    """Render the page of a report, or the form again with what is wrong."""
    templates().globals.update(url=None)  # a pasted report is on no public site
    content, label = (text.encode(), "the text") if file is None else (file, "the file")
    try:
        article = parse_article(content, label)
        period = (
            load_period(find_period(normalize_name(country), day or article.day)[0])
            if country
            else None
        )
        return report_page(read_article(article, period=period, day=day, today=today), in_site=True)
    except FormateurError as error:
        return form_page(refusal=for_browser(str(error)), text=text, day=day or "", country=country)
