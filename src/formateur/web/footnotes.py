"""The sources of a page: numbered marks in its text, and a line under each figure."""

from collections.abc import Iterable
from functools import cache

from markupsafe import Markup

from formateur.report.document.layout import web_address
from formateur.report.document.messages import phrase
from formateur.report.document.sections import Citation

MAX_PUBLISHERS = 4


class Footnotes:
    """Numbers sources in the order in which a page first cites them; ``cited`` lists them."""

    def __init__(self, sources: Iterable[Citation]) -> None:
        self._known = {source.id: source for source in sources}
        self._numbers: dict[str, int] = {}

    @property
    def cited(self) -> list[tuple[Citation, str | None]]:
        """The sources that have a number so far, each with its address if it has one."""
        return [(self._known[name], web_address(self._known[name])) for name in self._numbers]

    def marks(self, sources: Iterable[str]) -> Markup:
        """Return small numbers that lead to some sources in the page's list."""
        numbers = sorted({self._number(name) for name in sources if name in self._known})
        return Markup().join(map(_mark, numbers))

    def line(self, sources: Iterable[str]) -> Markup:
        """Return the source line of a figure: each publisher once, leading to the page's list."""
        publishers: dict[str, int] = {}
        for source in (self._known[name] for name in sources if name in self._known):
            publishers.setdefault(source.publisher or source.title, self._number(source.id))
        link = Markup('<a class="publisher" href="#s{1}">{0}</a>')
        links = [link.format(*publisher) for publisher in publishers.items()]
        if len(links) > MAX_PUBLISHERS + 1:
            more = phrase("layout-more-sources", number=len(links) - MAX_PUBLISHERS)
            links[MAX_PUBLISHERS:] = [Markup('<a href="#sources">{}</a>').format(more)]
        text = Markup.escape(phrase("page-source", publishers="{}" if links else None))
        return text.format(Markup("; ").join(links))

    def _number(self, name: str) -> int:
        return self._numbers.setdefault(name, len(self._numbers) + 1)


@cache
def _mark(number: int) -> Markup:
    return Markup('<a class="s" href="#s{0}">{0}</a>').format(number)
