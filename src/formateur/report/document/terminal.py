"""A report as text: with colours and links for a terminal, or in plain characters."""

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, zip_longest

from formateur.report.document.layout import (
    CONTROL,
    GLYPHS,
    NO_BREAK,
    TABLE_BAR,
    Printable,
    Span,
    Typesetter,
    as_table,
    attribution,
    bar_cells,
    numeric_columns,
    quoted,
    table_bars,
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
    Section,
    Table,
)

Line = list[Span]
WIDTH = 88
NARROWEST = 24  # columns; less room than this is not worth an indentation
FEWEST_COLUMNS = 4  # of a table that has lost some; with fewer, each row is a paragraph
GAP = "  "
LONG_COMPOUND = re.compile(r"(?<=[^\W\d]{3})[-–](?=[^\W\d]{3})")  # Baden-Württemberg
ASCII = str.maketrans("█▒▓▄·░×▼†‡", "#%=~.-xv^!")


def render_text(
    report: Printable, width: int | None = None, *, color: bool = False, ascii_bars: bool = False
) -> str:
    """Return a report wrapped to ``width``; see `Report.render`."""
    layout = TextLayout(Typesetter(report), width or WIDTH)
    blocks = [layout.wrap([Span(report.title, "dim")]), *map(layout.section, report.sections)]
    blocks.append(layout.sources(has_links=color))
    write = _write_styled if color else write_plain
    text = "\n\n".join(filter(None, ("\n".join(map(write, block)) for block in blocks))) + "\n"
    return text.translate(ASCII) if ascii_bars else text


def write_plain(line: Line) -> str:
    """Return a line without its styles."""
    return CONTROL.sub("", "".join(span.text for span in line)).replace(NO_BREAK, " ").rstrip()


def _write_styled(line: Line) -> str:
    """Return a line with ANSI codes for its colours, styles and links."""
    from rich.color import ColorSystem
    from rich.style import Style

    is_true_color = os.environ.get("COLORTERM") in ("truecolor", "24bit")
    system = ColorSystem.TRUECOLOR if is_true_color else ColorSystem.EIGHT_BIT
    pieces = []
    for (style, color, url), spans in groupby(line, lambda span: span[1:]):
        text = CONTROL.sub("", "".join(span.text for span in spans)).replace(NO_BREAK, " ")
        link = url and CONTROL.sub("", url)
        styled = Style(color=color, bold=style == "bold", dim=style in ("dim", "mark"), link=link)
        pieces.append(styled.render(text, color_system=system))
    return "".join(pieces).rstrip()


def _list_unbroken(texts: Iterable[str]) -> str:
    """Join texts with commas, so that no line breaks within one of them."""
    return ", ".join(text.replace(" ", NO_BREAK) for text in texts)


def _keep_together(span: Span) -> Span:
    """Keep the name of a party on one line, unless it is long."""
    is_name = len(span.text) < NARROWEST and span.text == span.text.strip()
    return span._replace(text=span.text.replace(" ", NO_BREAK)) if is_name else span


def _measure(text: str) -> int:
    """Return the width of a text in terminal columns."""
    if text.isascii():
        return len(text)
    from rich.cells import cell_len

    return cell_len(text)


def _length(line: Iterable[Span]) -> int:
    return sum(_measure(span.text) for span in line)


def _wrap(spans: Iterable[Span], width: int) -> list[Line]:
    """Break spans into lines at spaces. A word is never cut: a reader may want to copy it."""
    pieces = (
        span._replace(text=" " if text.isspace() and text != NO_BREAK else text)
        for span in spans
        for text in re.findall(r"[ \t\r\n]+|[^ \t\r\n]+", span.text)
    )
    lines: list[Line] = [[]]
    used, space = 0, Span(" ")
    for is_space, group in groupby(pieces, lambda span: span.text == " "):
        word = list(group)
        if is_space:
            space = word[0]
        elif not used or used + 1 + _length(word) <= width:
            lines[-1] += [space, *word] if used else word
            used += bool(used) + _length(word)
        else:
            lines.append(word)
            used = _length(word)
    return lines if used else []


@dataclass(frozen=True)
class TextLayout:
    """Breaks sections into lines of at most ``width`` columns."""

    typesetter: Typesetter
    width: int

    def wrap(self, spans: Iterable[Span], label: str = "") -> list[Line]:
        """Wrap a paragraph with a hanging ``label``; below the label, if that is too wide."""
        indent = _measure(label)
        if indent > len(GAP) * 3 and self.width - indent < NARROWEST:
            return [[Span(label)], *self.wrap(spans, GAP)]
        lines = _wrap(spans, self.width - indent) or [[]] * bool(label)
        return [[Span(" " * indent if index else label), *line] for index, line in enumerate(lines)]

    def section(self, section: Section) -> list[Line]:
        """Return the lines of a section."""
        match section:
            case Lead():
                return self.wrap(self.typesetter.lead(section))
            case RecordNote():
                spans = self.typesetter.record_note(section)
                return self.wrap(span._replace(style="dim") for span in spans)
            case SeatCount():
                return [*self._title(section.title), *self.bar(section), *self._key(section)]
            case Comparison():
                return list(self._comparison(section))
        body = list(self._body(section))
        return self._heading(section) + body if body else []

    def _heading(self, section: Section) -> list[Line]:
        """Return the title of a section; in a briefing it is ruled, since it has subsections."""
        lines = self._title(self.typesetter.heading(section))
        if lines and self.typesetter.is_briefing and not self.typesetter.is_subsection(section):
            lines.append([Span("-" * _length(lines[0]), "dim")])
        return lines

    def _title(self, title: str) -> list[Line]:
        return self.wrap([Span(title, "bold")])

    def _body(self, section: Section) -> Iterator[Line]:
        paragraph = self.typesetter.paragraph
        match section:
            case Routes():
                yield from self._body(as_table(section))
                yield from self.wrap(paragraph(section.otherwise))
            case Partners():
                yield from self.wrap(paragraph(section.sentences))
                yield from self._body(as_table(section))
            case Obstacles():
                yield from self._body(as_table(section))
            case Chronology():
                yield from self._chronology(section)
            case Passage():
                for number, spans in enumerate(self.typesetter.passage(section)):
                    if number and not section.is_list:
                        yield []
                    yield from self.wrap(spans, "- " if section.is_list else "")
            case Quotations():
                yield from self.wrap(paragraph(section.sentences))
                for item in section.quotations:
                    source = [Span(" ("), *attribution(item), Span(f") {item.url}")]
                    yield from self.wrap([Span(quoted(item)), *source], GAP)
            case Table() if section.columns and section.rows:
                yield from self._table(section)

    def bar(self, count: SeatCount, width: int | None = None) -> list[Line]:
        """Return a bar, under the label of its threshold."""
        width = width or self.width
        before, after = bar_cells(count, width - bool(count.threshold))
        if not count.threshold:
            return [before] if before else []
        bar, label = [*before, Span("|", "bold"), *after], count.threshold.label
        if len(before) + 2 + _measure(label) <= self.width:
            return [[Span(f"{' ' * len(before)}▼ {label}")], bar]
        if _measure(label) < len(before):
            return [[Span(f"{' ' * (len(before) - _measure(label) - 1)}{label} ▼")], bar]
        return [*self.wrap([Span(label)]), [Span(f"{' ' * len(before)}▼")], bar]

    def _key(self, count: SeatCount) -> Iterator[Line]:
        """Yield the table under a bar, and the notes on its marks."""
        labels = max((_measure(row.label) for row in count.rows), default=0)
        digits = max((len(str(row.seats)) for row in count.rows), default=0)
        for row in count.rows:
            padding = " " * (labels - _measure(row.label))
            label = f"{GLYPHS[row.fill]} {row.label}{padding}{GAP}{row.seats:>{digits}}{GAP}"
            yield from self.wrap(map(_keep_together, self.typesetter.parties(row)), label)
        notes = self.typesetter.paragraph(count.notes)
        yield from self.wrap(span._replace(style="dim") for span in notes)

    def _comparison(self, comparison: Comparison) -> Iterator[Line]:
        before, after = comparison.before, comparison.after
        members = max(before.members, after.members, 1)
        yield from self._title(before.title)
        yield from self.bar(before, round(self.width * before.members / members))
        totals = (f"{GLYPHS[row.fill]} {row.label} {row.seats}" for row in before.rows)
        yield from self.wrap([Span(_list_unbroken(totals))])
        yield []
        yield from self._title(after.title)
        yield from self.bar(after, round(self.width * after.members / members))
        yield from self._key(after)

    def _chronology(self, section: Chronology) -> Iterator[Line]:
        days = [line.when.partition("\n")[0] for line in section.lines]
        width, previous = max(map(_measure, days), default=0), None
        bullet = "- " if self.typesetter.is_briefing else ""
        for day, line in zip(days, section.lines, strict=True):
            has_room = self.width - width - len(GAP) >= NARROWEST
            is_repeated = day == previous and has_room and not line.place
            label = ("" if is_repeated else day).rjust(width) + GAP
            spans = self.typesetter.dated_line(line)
            if remark := line.when.removeprefix(day).strip():
                spans = [Span(f"({remark}) ", "dim"), *spans]
            yield from self.wrap(spans, label if width else bullet)
            previous = day

    def _table(self, table: Table) -> Iterator[Line]:
        heads, rows = list(table.columns.values()), self.typesetter.cells(table)
        # Bars take at most a quarter of the width.
        bar_width = TABLE_BAR if self.width >= 4 * TABLE_BAR else TABLE_BAR // 2
        room = self.width - len(GAP) - bar_width if table.bar else self.width
        bars = table_bars(table, bar_width)
        if (widths := _column_widths([heads, *rows], room)) is None:
            bars, widths = [], _column_widths([heads, *rows], self.width)
        if widths is None:
            yield from self._narrow_table(heads, rows)
            return
        is_numeric = numeric_columns(rows)
        yield from ([Span(text, "dim")] for text in _table_row(heads, widths, is_numeric))
        for row, bar in zip_longest(rows, bars):
            first, *others = _table_row(row, widths, is_numeric)
            yield [Span(first + GAP), bar] if bar else [Span(first)]
            yield from ([Span(text)] for text in others)

    def _narrow_table(self, heads: list[str], rows: list[list[str]]) -> Iterator[Line]:
        """Yield a table that is too wide, with its last columns as a line under each row."""
        kept = list(range(len(heads)))
        while kept[1:] and _column_widths(_select([heads, *rows], kept), self.width) is None:
            kept.pop()
        if len(kept) < FEWEST_COLUMNS:
            kept = [0]
        cells = _select(rows, kept)
        widths = _column_widths(_select([heads, *rows], kept), self.width) or []
        is_numeric = numeric_columns(cells)
        if kept[1:]:
            (names,) = _select([heads], kept)
            yield from ([Span(text, "dim")] for text in _table_row(names, widths, is_numeric))
        for row, shown in zip(rows, cells, strict=True):
            if kept[1:]:
                yield from ([Span(text)] for text in _table_row(shown, widths, is_numeric))
            else:
                yield from self._title(row[0])
            others = []
            for index, text in enumerate(row):
                if text and index not in kept:
                    value = text.replace("\n", ", ")
                    others.append(phrase("layout-cell", head=heads[index], value=value))
            if others:
                yield from self.wrap([Span("; ".join(others))], GAP)

    def sources(self, *, has_links: bool) -> list[Line]:
        """Return the numbered sources, each with its address unless it can be clicked."""
        sources, lines = list(self.typesetter.sources()), []
        indent = len(f"[{len(sources)}] ")
        for number, source in enumerate(sources, 1):
            lines += self.wrap(source, f"[{number}] ".rjust(indent))
            if not has_links:
                lines += [[Span(" " * indent + span.url)] for span in source if span.url]
        return self._title(phrase("layout-sources")) + lines if lines else []


def _select(rows: Iterable[Sequence[str]], columns: Sequence[int]) -> list[list[str]]:
    selected = []
    for row in rows:
        selected.append([row[index] for index in columns])
    return selected


def _breakable(text: str) -> str:
    """Return a cell with a space after the hyphen of each long word, where a line may break."""
    return LONG_COMPOUND.sub(r"\g<0> ", text)


def _column_widths(rows: Sequence[Sequence[str]], width: int) -> list[int] | None:
    """Narrow the widest columns until a table fits; None if its words alone are too wide."""
    columns = ["\n".join(column).split("\n") for column in zip(*rows, strict=True)]
    widths = [max(map(_measure, column)) for column in columns]
    least = [
        max(map(_measure, _breakable(" ".join(column)).split(" ")), default=0) for column in columns
    ]
    for _ in range(sum(widths) + len(GAP) * (len(widths) - 1) - width):
        flexible = [index for index, size in enumerate(widths) if size > least[index]]
        if not flexible:
            return None
        widths[max(flexible, key=widths.__getitem__)] -= 1
    return widths


def _wrap_cell(text: str, width: int) -> list[str]:
    if "\n" in text:
        return [line for part in text.split("\n") for line in _wrap_cell(part, width)]
    if _measure(text) <= width:
        return [text]
    words = [_breakable(word) if _measure(word) > width else word for word in text.split(" ")]
    return [write_plain(line) for line in _wrap([Span(" ".join(words))], width)]


def _table_row(row: Sequence[str], widths: list[int], is_numeric: list[bool]) -> Iterator[str]:
    """Yield the lines of a table row, each cell wrapped and padded to its width."""
    cells = [_wrap_cell(text, width) for text, width in zip(row, widths, strict=True)]
    for texts in zip_longest(*cells, fillvalue=""):
        padded = []
        for text, width, is_number in zip(texts, widths, is_numeric, strict=True):
            padding = " " * (width - _measure(text))
            padded.append(padding + text if is_number else text + padding)
        yield GAP.join(padded).rstrip()
