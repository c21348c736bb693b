"""The hemicycle as a picture by itself: in colour, in greys for print, and as a link's preview.

Each says of which day it is, where its numbers come from, and whether they are the record's.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from hashlib import sha256
from itertools import cycle
from textwrap import shorten, wrap
from typing import Any

from markupsafe import Markup

from formateur.record.catalog.library import cache_folder
from formateur.record.derived.completeness import count_date
from formateur.record.polity import Situation, require_situation
from formateur.report.answers.brief import brief
from formateur.report.document.layout import footnoted_sources, short_citation
from formateur.report.document.messages import phrase
from formateur.report.document.reports import Report
from formateur.report.document.sections import SeatCount
from formateur.report.parts.counts import chamber_count
from formateur.report.wording.assemble import date_count, provenance_of
from formateur.storage.formats.atomic_write import save
from formateur.web.figures.colors import ThemeColor
from formateur.web.figures.hemicycle import FRAME, View, draw
from formateur.web.figures.seating import Seating
from formateur.web.render import HERE, STATIC, templates, typeset

HEADLINE_LETTERS, KEY_LETTERS, NOTE_LETTERS = 36, 56, 84  # in a line
MAX_NAMED, MAX_PUBLISHERS = 8, 4
# The box of a preview's headline in pixels: narrower if a hemicycle stands beside it.
FULL_WIDTH, SHARED_WIDTH, HEIGHT = 1080, 510, 370
LETTER_WIDTH, LEADING = 0.58, 1.14  # as fractions of the font size
FONT_SIZES = range(84, 20, -2)


class Picture(str):
    """The text of an SVG file, which a notebook shows as a picture."""

    __slots__ = ()

    def _repr_svg_(self) -> str:
        return str(self)


def picture(situation: Situation, *, for_print: bool = False) -> Picture:
    """Draw the count of a day's brief as a hemicycle, with its headline, key and sources.

    Parameters
    ----------
    situation
        A polity on a day, or the ``after`` of a scenario, which the picture then marks as such.
    for_print
        Draw it in greyscale, 85 mm wide and without the headline, in the plain SVG that
        publishers accept: no CSS variables, and nothing transparent.

    Returns
    -------
    str
        The text of an SVG file, with one dot for each seat. A notebook shows it as a picture.

    See Also
    --------
    brief : The report whose headline and first count are drawn.

    Examples
    --------
    >>> import formateur as fm
    >>> drawn = fm.picture(fm.load("iraq-2021").on("2022-02-06"))
    >>> drawn[:5], "quorum 220" in drawn, "Source: Formateur, from" in drawn
    ('<svg ', True, True)
    """
    require_situation(situation)
    content = PictureContent(situation, brief(situation, routes=False))
    view = content.view or View(situation.composition().whole.members, "for", (), "chamber")
    if for_print and view.topic == "chamber":
        greys = cycle((ThemeColor("#000", "#000"), ThemeColor("#999", "#999")))
        view = replace(view, slices=tuple(replace(part, color=next(greys)) for part in view.slices))
    is_colored = not for_print or view.topic == "chamber"
    key = [
        (None if index else style, line)
        for style, text in _key(view)
        for index, line in enumerate(wrap(text, KEY_LETTERS))
    ]
    text = content.render(
        "picture.svg.j2",
        for_print=for_print,
        lines=[] if for_print else wrap(content.headline, HEADLINE_LETTERS),
        hemicycle=draw(view, _paint if is_colored else lambda _: Markup()),
        key=key,
        notes=[line for note in content.notes for line in wrap(note, NOTE_LETTERS)],
    )
    return Picture(text)


@dataclass(frozen=True, eq=False)
class PictureContent:
    """A situation with the report whose headline and first count a picture shows."""

    situation: Situation
    report: Report

    @cached_property
    def view(self) -> View | None:
        """The hemicycle; None if no seats are on record."""
        count = next(iter(self.report.find(SeatCount)), None) or chamber_count(self.situation)
        return Seating(count, self.situation).view if count else None

    @property
    def headline(self) -> str:
        """The report's headline; one that is not the record's says so, as it may be cropped."""
        text, basis = self.report.headline, provenance_of(self.situation)
        return typeset(phrase("page-headline", text=text, basis=basis))

    @property
    def notes(self) -> list[str]:
        """Whose facts these are if not the record's, the date of an old count, and the sources."""
        basis, sources = provenance_of(self.situation), footnoted_sources(self.report)
        publishers = [*dict.fromkeys(map(short_citation, sources))]
        more = len(publishers) - MAX_PUBLISHERS
        publishers[MAX_PUBLISHERS:] = [phrase("layout-more-sources", number=more)] * (more > 0)
        caveats = [phrase("page-caveat", basis=basis)] if basis != "record" else []
        if self.view and count_date(self.situation):
            caveats.append(phrase("page-seats-dated", **date_count(self.situation)))
        return [*caveats, phrase("page-source", publishers="; ".join(publishers) or None)]

    def render(self, template: str, **data: Any) -> str:
        """Render an SVG template for it."""
        style = Markup((STATIC / "picture.css").read_text(encoding="utf-8"))  # noqa: S704 - our own
        page = templates().get_template(template)
        return page.render(box=FRAME, style=style, report=self.report, **data)


def _paint(color: ThemeColor) -> Markup:
    return Markup('color="{}"').format(color.light)


def _key(view: View) -> Iterator[tuple[str | None, str]]:
    """Yield each style of dot that is drawn, and whom it stands for."""
    if view.topic == "chamber":
        groups = [(part.name, part.seats) for part in view.slices]
        yield from [(None, f"{phrase('page-key-chamber')}: {_list_groups(groups)}")] * bool(groups)
        return
    if view.held:
        yield "recorded", f"{view.caption.capitalize()}: {view.held}"
    for side, label in enumerate(view.side_labels):
        groups = [(part.name, part.seats) for part in view.slices if part.side == side]
        groups.sort(key=lambda group: -group[1])
        if len(groups) > MAX_NAMED + 1:
            rest = sum(seats for _, seats in groups[MAX_NAMED:])
            groups[MAX_NAMED:] = [(phrase("page-key-others"), rest)]
        if groups:
            yield view.styles[side], f"{label.capitalize()}: {_list_groups(groups)}"
    if rest := view.members - (view.held or 0) - sum(part.seats for part in view.slices):
        yield "remaining", phrase("page-key-rest", seats=rest)


def _list_groups(groups: list[tuple[str, int]]) -> str:
    return ", ".join(f"{name}\N{NO-BREAK SPACE}{seats}" for name, seats in groups)


def preview_png(situation: Situation, report: Report) -> bytes:
    """Return what messaging apps show beside a link, as a PNG of 1200 by 630 pixels.

    Each picture is kept in the user's cache folder under the hash of its SVG, so a change to the
    program or the record renders only the pictures that it alters.
    """
    svg = preview_svg(situation, report)
    path = cache_folder() / "previews" / f"{sha256(svg.encode()).hexdigest()[:32]}.png"
    with suppress(OSError):
        return path.read_bytes()
    from resvg_py import svg_to_bytes

    png = svg_to_bytes(svg_string=svg, skip_system_fonts=True, font_dirs=[str(HERE / "fonts")])
    with suppress(OSError):  # without a cache it is only slower
        path.parent.mkdir(parents=True, exist_ok=True)
        save(path, png)
    return png


def preview_svg(situation: Situation, report: Report) -> str:
    """Return the SVG of a preview: a report's headline and hemicycle, side by side."""
    content = PictureContent(situation, report)
    size, lines = _fit(content.headline, SHARED_WIDTH if content.view else FULL_WIDTH)
    return content.render(
        "preview.svg.j2",
        hemicycle=draw(content.view, _paint) if content.view else "",
        lines=lines,
        size=size,
        leading=round(size * LEADING),
        note=shorten(" ".join(content.notes), NOTE_LETTERS + 10, placeholder=" …"),
    )


def _fit(headline: str, width: int) -> tuple[int, list[str]]:
    """Return the largest font size at which a headline fits its box, and its lines."""
    for size in FONT_SIZES:
        letters = int(width / size / LETTER_WIDTH)
        lines = wrap(headline, letters, break_long_words=False, break_on_hyphens=False)
        if len(lines) * size * LEADING <= HEIGHT and max(map(len, lines)) <= letters:
            break
    return size, lines
