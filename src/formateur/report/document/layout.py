"""What the renderers share: styled text, the numbering of sources, and the geometry of a bar."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from html import escape
from itertools import accumulate
from typing import Literal, NamedTuple, Protocol
from urllib.parse import quote

from formateur.report.document.evidence import Citation, footnotes_of, own_sources
from formateur.report.document.messages import format_day, format_month, phrase
from formateur.report.document.sections import (
    NOT_CALLED_ROW,
    Chronology,
    DatedLine,
    Fill,
    Lead,
    Marks,
    Obstacles,
    Partners,
    PartySeats,
    Passage,
    Quotation,
    RecordNote,
    Routes,
    SeatCount,
    SeatRow,
    Section,
    Sentence,
    Table,
    Tag,
    walk,
)

GLYPHS: Mapping[Fill, str] = {
    "for": "█",
    "conditional": "▒",
    "abstains": "▓",
    "attends": "▄",
    "undeclared": "·",
    "others": "+",
    "against": "░",
    "boycotts": "×",
    "vacant": "_",
}
INFERRED, CONDITIONAL, ASSUMED = "*", "†", "‡"
NO_BREAK = "\u00a0"
MAX_PUBLISHERS = 5
TABLE_BAR = 20  # characters, so that each is five points
NUMBER = re.compile(r"[-+−]?[\d,.]*(–[\d,.]+)?( ?%)?|\w+ \d+%")
# The luminances that have a contrast of 3:1 with both white and dark grey (WCAG 2.2, 1.4.11).
DARKEST, LIGHTEST = 0.15, 0.29
GAMMA = 2.2
# Control characters and bidirectional overrides, with which a name could rewrite the screen; and
# what is no character at all, which neither UTF-8 nor XML can hold.
CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufffe\uffff]")
# The topics of what a briefing has under a country's name.
RUN_IN_TOPICS = ("comment", "limits")  # their titles open their first paragraph
SUBSECTION_TOPICS = ("changes", "corrections")


class Span(NamedTuple):
    """Text in one style. ``color`` is ``#rrggbb``; a ``mark`` is a reference to a source."""

    text: str
    style: Literal["", "bold", "dim", "mark"] = ""
    color: str | None = None
    url: str | None = None


LINE_BREAK = Span("\n", "dim")


def two_lines(text: str) -> list[Span]:
    """Return a cell or a date, in which what follows a line break is secondary."""
    first, _, rest = text.partition("\n")
    if first and rest:
        return [Span(first), LINE_BREAK, Span(rest, "dim")]
    return [Span(rest, "dim")] if rest else [Span(first)]


def plain_text(spans: Iterable[Span]) -> str:
    """Return the text of some spans."""
    return "".join(span.text for span in spans)


def without_controls(text: str) -> str:
    """Return a text with a space in place of each control character."""
    return CONTROL.sub(" ", text)


def escape_markup(text: str) -> str:
    """Escape a text so that HTML and XML show it literally."""
    return escape(without_controls(text))


def quote_address(url: str) -> str:
    """Return a web address without characters that could end a link, or break its file."""
    return quote(url, safe=":/?#@!$&=+,;%", errors="replace")


def join_spans(groups: Iterable[Iterable[Span]], separator: str = " ") -> list[Span]:
    """Put a separator between groups of spans."""
    return [span for group in groups for span in (Span(separator), *group)][1:]


class Printable(Protocol):
    """What a renderer reads of a `Report`."""

    @property
    def kind(self) -> str:
        """The question that it answers."""

    @property
    def title(self) -> str:
        """The dateline."""

    @property
    def sections(self) -> tuple[Section, ...]:
        """In reading order."""

    @property
    def sentences(self) -> list[Sentence]:
        """Those of all sections."""

    @property
    def sources(self) -> tuple[Citation, ...]:
        """In the order of their first use."""

    @property
    def lists_sources(self) -> bool:
        """False if only their publishers are named."""

    @property
    def names_sources(self) -> bool:
        """False if there is no room for the publishers either."""

    @property
    def marks(self) -> Marks:
        """What its marks stand for."""


@dataclass(frozen=True)
class Typesetter:
    """Turns the parts of a report into spans; sources are numbered if the report lists them."""

    report: Printable

    @cached_property
    def footnoted(self) -> list[Citation]:
        """The sources that footnotes lead to, in the order of their first use."""
        known = {source.id: source for source in self.report.sources}
        names: list[str] = []
        for part in walk(self.report.sections):
            if isinstance(part, Sentence):
                names += self._cited_by(part)
            elif isinstance(part, PartySeats):
                names += footnotes_of(part.evidence)
        return [known[name] for name in dict.fromkeys(names) if name in known]

    @cached_property
    def _homes(self) -> dict[str, Sentence]:
        """For each source, the sentence that cites it if it is only that of the seats or the law.

        That is the first sentence about them, or else the first that rests on them.
        """
        sentences, homes = self.report.sentences, dict[str, Sentence]()
        for sentence in sentences:
            for name in own_sources(sentence.evidence).intersection(sentence.footnotes):
                homes.setdefault(name, sentence)
        for sentence in sorted(sentences, key=lambda sentence: sentence.kind != "fact"):
            for name in sentence.footnotes:
                homes.setdefault(name, sentence)
        return homes

    def _cited_by(self, sentence: Sentence) -> list[str]:
        own, cited = own_sources(sentence.evidence), []
        for name in sentence.footnotes:
            if name in own or self._homes.get(name, sentence) == sentence:
                cited.append(name)
        if not cited and sentence == self._headline:  # which is quoted alone
            return list(sentence.footnotes)
        return cited

    @cached_property
    def _headline(self) -> Sentence | None:
        return next(iter(self.report.sentences), None)

    def footnotes(self, sentence: Sentence) -> list[Span]:
        """Return the marks of a sentence. The seats and the law are cited once in a report."""
        return self.marks(self._cited_by(sentence)) if self.report.lists_sources else []

    @property
    def _listed(self) -> list[Citation]:
        return self.footnoted if self.report.lists_sources else []

    @cached_property
    def _marks(self) -> dict[str, Span]:
        marks = {}
        for number, source in enumerate(self._listed, 1):
            marks[source.id] = Span(f"[{number}]", "mark", url=web_address(source.url))
        return marks

    def marks(self, sources: Sequence[str]) -> list[Span]:
        """Return the footnote marks for some sources in their order, such as ``[4][1]``."""
        marks = [self._marks[name] for name in sources if name in self._marks]
        return [Span(NO_BREAK), *marks] if marks else []

    def paragraph(self, sentences: Iterable[Sentence]) -> list[Span]:
        """Return sentences with their marks."""
        return join_spans(
            [Span(sentence.text + ASSUMED * sentence.is_assumed), *self.footnotes(sentence)]
            for sentence in sentences
        )

    def lead(self, lead: Lead) -> list[Span]:
        """Return the opening paragraph, its first sentence in bold."""
        spans = self.paragraph(lead.sentences)
        return [span._replace(style="bold") for span in spans[:1]] + spans[1:]

    @property
    def is_briefing(self) -> bool:
        """True for the one kind of report that has sections within sections."""
        return self.report.kind == "briefing"

    def is_subsection(self, section: Section) -> bool:
        """True for a titled part of what a briefing says on one country."""
        if isinstance(section, Chronology):
            return self.is_briefing and section.topic in SUBSECTION_TOPICS
        return self.is_briefing and isinstance(section, SeatCount)

    def _is_run_in(self, section: Section) -> bool:
        return self.is_briefing and isinstance(section, Passage) and section.topic in RUN_IN_TOPICS

    def heading(self, section: Section) -> str:
        """Return the title that stands above a section; empty if there is none."""
        return "" if self._is_run_in(section) else getattr(section, "title", "")

    def passage(self, passage: Passage) -> list[list[Span]]:
        """Return the paragraphs of a passage: one, but for a list and for an author's comment."""
        if passage.is_list or passage.topic == "comment":
            paragraphs = [self.paragraph([sentence]) for sentence in passage.sentences]
        else:
            paragraphs = [self.paragraph(passage.sentences)] if passage.sentences else []
        if paragraphs and passage.title and self._is_run_in(passage):
            title = Span(phrase("layout-run-in", title=passage.title), "bold")
            paragraphs[0] = [title, Span(" "), *paragraphs[0]]
        return paragraphs

    def dated_line(self, line: DatedLine) -> list[Span]:
        """Return what a dated line says, after its place if it has one."""
        place = [Span(phrase("layout-place", place=line.place), "bold"), Span(" ")]
        return (place if line.place else []) + self.paragraph(line.sentences)

    def parties(self, row: SeatRow) -> list[Span]:
        """Return the parties of a row with their marks and seats."""
        return join_spans(map(self._party, row.parties), ", ")

    def _party(self, party: PartySeats) -> list[Span]:
        marks = INFERRED * party.is_inferred + CONDITIONAL * party.is_conditional
        seats = f"{marks}{ASSUMED * party.is_assumed}{NO_BREAK}{party.seats}"
        name = Span(party.name, color=legible_color(party.color))
        return [name, Span(seats), *self.marks(footnotes_of(party.evidence))]

    def cells(self, table: Table) -> list[list[str]]:
        """Return the rows of a table as text, without the heads of its columns."""
        return [list(map(plain_text, row)) for row in self.styled_cells(table)]

    def styled_cells(self, table: Table) -> list[list[list[Span]]]:
        """Return the same rows as `cells`, with the spans of each cell."""
        rows = table.display_rows or table.rows
        return [list(map(self._cell, map(row.get, table.columns))) for row in rows]

    def _cell(self, value: object) -> list[Span]:
        match value:
            case Sentence():
                text, *marks = self.paragraph([value])
                return [*two_lines(text.text), *marks]
            case (*_, Sentence()):  # perhaps with labels among them
                return join_spans(map(self._cell, value))
            case bool():
                return [Span(phrase("layout-flag", value=value))]
            case list() | tuple():
                return [Span(", ".join(map(str, value)))]
        return [] if value is None else two_lines(str(value))

    def record_note(self, note: RecordNote) -> list[Span]:
        """Return the note on the record, with the publishers unless the sources are listed."""
        groups = [[Span(item.text), *self.footnotes(item)] for item in note.sentences]
        marked = (item for item in self.report.sentences if item not in note.sentences)
        is_explained = any(item.tag is Tag.ASSUMED_MARK for item in self.report.sentences)
        if any(item.is_assumed for item in marked) and not is_explained:
            marks, who = self.report.marks, phrase("common-you")
            groups.append([Span(phrase("layout-assumed", mark=ASSUMED, marks=marks, who=who))])
        if self.report.names_sources and not self.report.lists_sources:
            groups.append(self._publishers())
        return join_spans(filter(None, groups))

    def _publishers(self) -> list[Span]:
        links: dict[str, str | None] = {}
        for source in self.footnoted:
            if not source.is_unreliable:  # the line on what to check says what was read there
                links.setdefault(short_citation(source), web_address(source.url))
        names = [[Span(name, url=url)] for name, url in links.items()]
        if len(names) > MAX_PUBLISHERS + 1:
            more = phrase("layout-more-sources", number=len(names) - MAX_PUBLISHERS)
            names[MAX_PUBLISHERS:] = [[Span(more)]]
        label = Span(phrase("layout-publishers", number=len(names)) + " ")
        return [label, *join_spans(names, "; "), Span(".")] if names else []

    def sources(self) -> Iterator[list[Span]]:
        """Yield the sources in the order of their numbers, if the report lists them."""
        return map(full_citation, self._listed)


def as_table(section: Routes | Partners | Obstacles) -> Table:
    """Return the cells of combinations, partners or pledges as a table, without empty columns."""
    match section:
        case Routes():
            rows = [item.cells for item in section.routes if item.cells]
        case Partners():
            rows = [item.cells for item in section.partners]
        case Obstacles():
            rows = [item.cells for item in section.obstacles if item.cells]
    columns = {}
    for name in next(iter(rows), ()):
        if any(row.get(name) for row in rows):
            columns[name] = phrase("routes-column", column=name)
    return Table(section.title, rows, columns, topic=section.type)


def footnoted_sources(report: Printable) -> list[Citation]:
    """Return the sources that a report's footnotes lead to, in the order of their first use."""
    return Typesetter(report).footnoted


def short_citation(source: Citation) -> str:
    """Name a source by its publisher, and say if it was read at second hand.

    A publisher gets no credit for what was read only in machine-written text.
    """
    if source.is_unreliable:
        return phrase("layout-unreliable-source")
    name = source.publisher or source.label
    return phrase("layout-second-hand", source=name) if source.via else name


def full_citation(source: Citation, *, hides_later_title: bool = False) -> list[Span]:
    """Cite a source and then, if that was elsewhere, where it was read; each with its address.

    Examples
    --------
    >>> source = Citation("a", None, "SVT", description="A veto", via="cited", via_name="Omni")
    >>> "".join(span.text for span in full_citation(source))
    'SVT, [A veto], as cited by Omni'
    """
    day = None
    if source.date:
        day = format_month(source.date) if source.is_month_only else format_day(source.date)
    text = ", ".join(filter(None, (source.publisher, source.label, day)))
    if source.is_later:
        if hides_later_title:
            text = source.publisher or source.label
        text = phrase("layout-later-source", source=text)
    spans = [Span(text, url=web_address(source.url))]
    if source.via:
        where = phrase("layout-via", via=source.via, name=source.via_name)
        other_url = source.via_url if source.via_url != source.url else None
        spans += [Span(", "), Span(where, url=web_address(other_url))]
    if source.is_unreliable:
        spans.append(Span(" " + phrase("layout-unreliable")))
    return spans


def quoted(quotation: Quotation) -> str:
    """Return a quotation's text between marks that nothing within it can close."""
    return "“" + re.sub(r'["“”„‟＂]', "'", quotation.quoted_text) + "”"


def attribution(quotation: Quotation) -> list[Span]:
    """Return the place, the day and the source of a quotation, with their addresses."""
    day = format_day(quotation.date) if quotation.date else phrase("stale-undated")
    when = ", ".join(filter(None, (quotation.place, day)))
    spans = [Span(f"{when}, "), Span(quotation.publisher, url=web_address(quotation.url))]
    if quotation.via:
        where = phrase("layout-summarised", name=quotation.via)
        spans += [Span(", "), Span(where, url=web_address(quotation.via_url))]
    return spans


def web_address(url: str | None) -> str | None:
    """Return an address if it is on the web; any other scheme could run a script."""
    return url if re.match(r"https?://", url or "", re.IGNORECASE) else None


def legible_color(color: str | None) -> str | None:
    """Lighten or darken a colour until it can be read on both a dark and a light ground.

    Examples
    --------
    >>> legible_color("#000000"), legible_color("#ffed00"), legible_color("red")
    ('#6c6c6c', '#9f9400', None)
    """
    if not color or not re.fullmatch(r"#[0-9a-fA-F]{6}", color):
        return None
    red, green, blue = channels = [(value / 255) ** GAMMA for value in bytes.fromhex(color[1:])]
    luminance = 0.2126 * red + 0.7152 * green + 0.0722 * blue
    white = max(DARKEST - luminance, 0) / (1 - min(luminance, DARKEST))
    scale = LIGHTEST / max(luminance, LIGHTEST)
    mixed = (scale * value + white * (1 - value) for value in channels)
    return "#" + bytes(round(255 * value ** (1 / GAMMA)) for value in mixed).hex()


def numeric_columns(cells: Sequence[Sequence[str]]) -> list[bool]:
    """Return for each column whether it holds only numbers, which are aligned to the right."""
    return [all(map(NUMBER.fullmatch, column)) for column in zip(*cells, strict=True)]


# --- bars -----------------------------------------------------------------------------------------


class Segment(NamedTuple):
    """A stretch of a bar with one fill, and the colour of each of its seats."""

    fill: Fill
    colors: Sequence[str | None]


def rows_of_bar(count: SeatCount) -> list[SeatRow]:
    """Return the rows of a count from left to right, with one for the seats that none has."""
    empty_seats = max(count.members - sum(row.seats for row in count.rows), 0)
    rows = [*count.rows, SeatRow("others", "", empty_seats, key=NOT_CALLED_ROW)]
    if count.threshold and count.threshold.counts == "against":
        # Nothing may stand between the votes against and the end from which they are counted.
        rows.sort(key=lambda row: row.fill == "against")
    return rows


def split_bar(count: SeatCount) -> tuple[list[Segment], list[Segment]]:
    """Return the segments before the threshold's line and after it; without one, all are before."""
    segments = [Segment(row.fill, _seat_colors(row)) for row in rows_of_bar(count)]
    line = count.line_position
    before, after = [], []
    for fill, colors in segments:
        before.append(Segment(fill, colors[: max(line, 0)]))
        after.append(Segment(fill, colors[max(line, 0) :]))
        line -= len(colors)
    return [item for item in before if item.colors], [item for item in after if item.colors]


def _seat_colors(row: SeatRow) -> list[str | None]:
    colors = [
        color for party in row.parties for color in [legible_color(party.color)] * party.seats
    ]
    return [*colors, *[None] * row.seats][: row.seats]


def table_bars(table: Table, width: int = TABLE_BAR) -> list[Span]:
    """Return the bar of each row, ``width`` characters for 1; none for a table without bars.

    Examples
    --------
    >>> rows = [{"chance": 0.025}, {"chance": 0.5}, {"chance": 0.975}]
    >>> [bar.text for bar in table_bars(Table("", rows, {}, bar="chance"), 4)]
    ['', '██', '███']
    """
    if table.bar is None:
        return []
    bars = []
    for row in table.display_rows or table.rows:
        cells = int(row.get(f"{table.bar}_bar", row[table.bar]) * width + 1e-9)
        bars.append(Span(GLYPHS["for"] * cells, color=legible_color(row.get("color"))))
    return bars


def count_seats(segments: Iterable[Segment]) -> int:
    """Return how many seats some segments stand for."""
    return sum(len(segment.colors) for segment in segments)


def bar_cells(count: SeatCount, width: int) -> tuple[list[Span], list[Span]]:
    """Return the ``width`` characters of a bar: those before the line, and those after it.

    Every segment gets at least one, so a side reaches the line exactly if it has the seats.
    """
    before, after = split_bar(count)
    seats = count_seats(before), count_seats(after)
    line = round(width * seats[0] / max(sum(seats), 1))
    line = max(min(line, width - len(after)), len(before))
    return list(_draw(before, line)), list(_draw(after, width - line))


def _draw(segments: Sequence[Segment], width: int) -> Iterator[Span]:
    """Yield ``width`` glyphs for some segments, at least one for each."""
    ends, start = list(accumulate(len(segment.colors) for segment in segments)), 0
    for index, (fill, colors) in enumerate(segments):
        latest = width - (len(segments) - index - 1)
        cells = max(min(round(width * ends[index] / ends[-1]), latest) - start, 1)
        for cell in range(cells):
            yield Span(GLYPHS[fill], color=colors[(2 * cell + 1) * len(colors) // (2 * cells)])
        start += cells
