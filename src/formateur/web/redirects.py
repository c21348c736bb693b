"""Small pages that lead from the id of a range to its year, on any host and without script."""

from collections.abc import Iterator
from datetime import date

from formateur.record.catalog.library import library_polities
from formateur.storage.files import load_or_library
from formateur.storage.polities import library_polity
from formateur.web.addresses import NEWS_PAGES_SINCE, parse_day_page, year_address
from formateur.web.fingerprint import ALL
from formateur.web.render import templates
from formateur.web.site.pages import Page
from formateur.web.views.follow_page import further_news_days


def redirects() -> dict[str, str]:
    """Return the address of its year for each range of days that has no page, by its id."""
    targets = {}
    for polity in map(library_polity, library_polities()):
        for days in polity.ranges:
            if not days.is_day_by_day and not _is_news_page(days.id):
                targets[days.id] = year_address(polity.id, days.begins.year)
    return targets


def _is_news_page(name: str) -> bool:
    """True if a range is called after its first day, and that day has a page for its news."""
    polity_id, day = parse_day_page(name) or ("", date.min)
    return day >= NEWS_PAGES_SINCE and day in further_news_days(load_or_library(polity_id))


class Redirects(Page):
    """All redirects of a static site, written together. The server answers with a status."""

    def __init__(self) -> None:
        super().__init__("redirects", ALL, tuple)

    def files(self, url: str | None = None) -> Iterator[tuple[str, bytes]]:
        """Yield the name and the content of each redirect."""
        template = templates().get_template("redirect.html.j2")
        for name, target in redirects().items():
            canonical = (url or "") + target.partition("#")[0]
            yield f"{name}.html", template.render(target=target, canonical=canonical).encode()
