"""A report flattened into paragraphs, tables and bars, which is all that Word and HTML write."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from formateur.report.document.bar_drawing import BarDrawing, draw_bar
from formateur.report.document.house_style import FILL_COLORS, GREEN, GUTTER_MM, TEXT_MM, width_mm
from formateur.report.document.layout import (
    LINE_BREAK,
    NO_BREAK,
    Printable,
    Span,
    Typesetter,
    as_table,
    attribution,
    join_spans,
    legible_color,
    numeric_columns,
    plain_text,
    quoted,
    two_lines,
)
from formateur.report.document.messages import phrase
from formateur.report.document.sections import (
    Chronology,
    Comparison,
    Lead,
    Obstacles,
    Partners,
    Passage,
    Quotations,
    RecordNote,
    Routes,
    SeatCount,
    SeatRow,
    Section,
    Table,
)

# By a section's topic.
BRIEFING_STYLES = {
    "subtitle": "Subtitle",
    "warning": "Warning",
    "overview": "Overview",
    "legend": "Legend",
    "short_legend": "Small",
    "dateline": "Dateline",
    "comment": "Comment",
    "more": "Small",
    "doubts": "Note",
}
LONGEST_WORD_MM = 36  # a longer one, such as an address, may be broken
CHART_MM = 30  # the column of a table's bars
WORD_END = re.compile(r"[ \n]|(?<=\w[-–])(?=\D)")
DAY_AND_MONTH = re.compile(r"\b(\d\d?) (?=[A-Z][a-z]{2})")
APOSTROPHE = re.compile(r"(?<=\w)'(?=\w)|(?<=s)'(?= )")
# Without a mark here, the day after an Arabic or Hebrew headline would be drawn in front of it.
END_OF_RIGHT_TO_LEFT = re.compile(r"[\u0590-\u08ff][^\w,]*(?=, \d)")


class Paragraph(NamedTuple):
    """Text in one of the styles of `LOOKS`."""

    style: str
    spans: Sequence[Span]


class Grid(NamedTuple):
    """A table. ``widths`` are shares of the text's; a list of dates has no ``heads``.

    ``bars`` has a length from 0 to 1 and a colour for each row, to draw in one more column.
    """

    heads: list[str]
    rows: list[list[list[Span]]]
    widths: list[float]
    is_numeric: list[bool]
    bars: Sequence[tuple[float, str]] = ()
    style: str = "Table Text"


Block = Paragraph | Grid | BarDrawing


def flatten(report: Printable) -> list[Block]:
    """Return a report from its title to its sources. The writers must still escape its text."""
    flattener = Flattener(Typesetter(report))
    blocks: list[Block] = [*_paragraph("Title", [Span(report.title)])]
    for section in report.sections:
        blocks += flattener.section(section)
    for number, source in enumerate(flattener.typesetter.sources(), 1):
        if number == 1:
            blocks += _paragraph("Heading 1", [Span(phrase("layout-sources"))])
        # Not a list that numbers itself: if an author deleted a source, the marks would be wrong.
        blocks += _paragraph("Source", [Span(f"{number}. ", "bold"), *source])
    return blocks


@dataclass(frozen=True)
class Flattener:
    """Turns the sections of one report into blocks."""

    typesetter: Typesetter

    def section(self, section: Section) -> list[Block]:
        """Return the blocks of a section, under its title; none if it has nothing to show."""
        match section:
            case Lead():
                return _paragraph("Lead", self.typesetter.lead(section))
            case RecordNote():
                return _paragraph("Small", self.typesetter.record_note(section))
            case SeatCount():
                return [*self._seats(section, section.members)]
            case Comparison(before=before, after=after):
                scale = max(before.members, after.members)
                return [*self._seats(before, scale), *self._seats(after, scale)]
        body = list(self._body(section))
        style = "Caption" if self.typesetter.is_subsection(section) else "Heading 1"
        return _paragraph(style, [Span(self.typesetter.heading(section))]) + body if body else []

    def _body(self, section: Section) -> Iterator[Block]:
        paragraph = self.typesetter.paragraph
        match section:
            case Routes():
                yield from self._body(as_table(section))
                yield from _paragraph("Normal", paragraph(section.otherwise))
            case Partners():
                yield from _paragraph("Normal", paragraph(section.sentences))
                yield from self._body(as_table(section))
            case Obstacles():
                yield from self._body(as_table(section))
            case Chronology():
                yield from self._chronology(section)
            case Passage():
                style = self._style(section.topic, "List Bullet" if section.is_list else "Normal")
                for spans in self.typesetter.passage(section):
                    yield from _paragraph(style, spans)
            case Quotations():
                yield from _paragraph("Normal", paragraph(section.sentences))
                for item in section.quotations:
                    source = [Span(" ("), *attribution(item), Span(")")]
                    yield from _paragraph("Quote", [Span(quoted(item)), *source])
            case Table() if section.columns and section.rows:
                yield from self._table(section)

    def _style(self, topic: str, usual: str) -> str:
        return BRIEFING_STYLES.get(topic, usual) if self.typesetter.is_briefing else usual

    def _chronology(self, section: Chronology) -> Iterator[Block]:
        texts = [self.typesetter.dated_line(line) for line in section.lines]
        if not any(line.when for line in section.lines):
            for spans in texts:
                yield from _paragraph(self._style(section.topic, "List Bullet"), spans)
            return
        rows, days = [], []
        for line, spans in zip(section.lines, texts, strict=True):
            rows.append([_typeset(two_lines(line.when)), _typeset(spans)])
            days += line.when.split("\n")
        width = min(_widest(days) + GUTTER_MM, LONGEST_WORD_MM) / TEXT_MM
        yield Grid([], rows, [width, 1 - width], [False, False])

    def _table(self, table: Table) -> Iterator[Block]:
        heads, texts = list(table.columns.values()), self.typesetter.cells(table)
        rows = self.typesetter.styled_cells(table)
        widths = _column_widths(heads, texts, TEXT_MM - CHART_MM if table.bar else TEXT_MM)
        if widths is None:
            for row in rows:
                yield from _paragraph("Table Text", _row_in_words(heads, row))
            return
        cells, style = [], self._style(table.topic, "Table Text")
        for first, *others in rows:
            name = _in_bold(first) if style == "Overview" else first
            cells.append([_typeset(name), *map(_typeset, others)])
        bars = []
        if table.bar:
            widths.append(CHART_MM / TEXT_MM)
            for values in table.display_rows or table.rows:
                length = values.get(f"{table.bar}_bar", values[table.bar])
                bars.append((length, legible_color(values.get("color")) or GREEN))
        yield Grid(heads, cells, widths, numeric_columns(texts), bars, style)

    def _seats(self, count: SeatCount, scale: int) -> Iterator[Block]:
        yield from _paragraph("Caption", [Span(count.title)])
        if count.members:
            yield draw_bar(count, scale)
        key = [self._key(row, has_swatch=not count.is_plain) for row in count.rows]
        notes = self.typesetter.paragraph(count.notes)
        yield from _paragraph("Small", join_spans([*key, notes], "\N{EN SPACE}"))

    def _key(self, row: SeatRow, *, has_swatch: bool) -> list[Span]:
        """Return a ``row`` in words. Its marks come last, since 70² would read as a power."""
        spans = [Span(f"■{NO_BREAK}", color=FILL_COLORS[row.fill])] if has_swatch else []
        spans.append(Span(f"{row.label}{NO_BREAK}{row.seats}", "bold"))
        if row.parties:
            spans.append(Span(": "))
        marks = []
        for span in self.typesetter.parties(row):
            if span.style == "mark":
                marks.append(span)
            elif span.text != NO_BREAK:
                spans.append(Span(span.text))
        return [*spans, Span("."), *dict.fromkeys(marks)]


def _paragraph(style: str, spans: Iterable[Span]) -> list[Block]:
    """Return a paragraph in a list, which is empty if there is no text."""
    typeset = _typeset(spans)
    return [Paragraph(style, typeset)] if plain_text(typeset).strip() else []


def _typeset(spans: Iterable[Span]) -> list[Span]:
    """Return ``spans`` as print has them: ``[4][1]`` becomes ``4,1``, for the writers to raise."""
    typeset: list[Span] = []
    for span in spans:
        text = APOSTROPHE.sub("’", DAY_AND_MONTH.sub(rf"\1{NO_BREAK}", span.text))
        text = END_OF_RIGHT_TO_LEFT.sub("\\g<0>\N{LEFT-TO-RIGHT MARK}", text)
        if span.style == "mark":
            text = text.strip("[]")
            if typeset and typeset[-1].style == "mark":
                typeset.append(Span(",", "mark"))
            elif typeset and typeset[-1].text == NO_BREAK:
                typeset.pop()
        if text:
            typeset.append(span._replace(text=text))
    return typeset


def _in_bold(spans: Iterable[Span]) -> list[Span]:
    return [span._replace(style=span.style or "bold") for span in spans]


def _row_in_words(heads: Sequence[str], row: Sequence[list[Span]]) -> list[Span]:
    """Return a ``row`` of a table that is too wide for the page, with the head of each cell."""
    cells = []
    for head, spans in zip(heads[1:], row[1:], strict=True):
        if plain_text(spans):
            cells.append([Span(phrase("layout-cell", head=head, value="") + " ", "dim"), *spans])
    return [*_in_bold(row[0]), LINE_BREAK, *join_spans(cells, "; ")]


def _widest(texts: Iterable[str]) -> float:
    """Return the millimetres of a column in which none of some ``texts`` is broken."""
    return max(map(width_mm, set(texts))) + GUTTER_MM


def _column_widths(
    heads: Sequence[str], rows: Sequence[Sequence[str]], room_mm: float
) -> list[float] | None:
    """Share ``room_mm`` among the columns of a table; None if its words alone are too wide.

    Each column gets the width of its longest word. The rest goes, a millimetre at a time, to the
    column with most text for its width, until that needs no line to be broken.
    """
    widths, unbroken, amounts = [], [], []
    for head, *cells in zip(heads, *rows, strict=True):
        text = DAY_AND_MONTH.sub(rf"\1{NO_BREAK}", "\n".join([head, *cells]))
        widths.append(min(_widest(WORD_END.split(text)), LONGEST_WORD_MM))
        unbroken.append(_widest(text.split("\n")))
        # Squares, since it is the longest cells that make rows tall.
        amounts.append(sum(len(line) ** 2 for line in text.split("\n")) ** 0.5)
    if sum(widths) > room_mm:
        return None
    for _ in range(int(room_mm - sum(widths))):
        narrow = [index for index, width in enumerate(widths) if width < unbroken[index]]
        if not narrow:
            break
        widths[max(narrow, key=lambda index: amounts[index] / widths[index] ** 1.5)] += 1
    # A table of a few short columns stays narrow, so that the eye can follow its rows.
    stretch = room_mm / sum(widths) if sum(widths) > room_mm / 3 else 1.5
    return [width * stretch / TEXT_MM for width in widths]
