"""A report as Markdown, in which text from files is always shown literally."""

import re
from collections.abc import Iterable, Iterator, Sequence

from formateur.record.catalog.library import version_note
from formateur.report.document.layout import (
    GLYPHS,
    NO_BREAK,
    Printable,
    Span,
    Typesetter,
    as_table,
    attribution,
    numeric_columns,
    quote_address,
    quoted,
    table_bars,
    without_controls,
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
from formateur.report.document.terminal import TextLayout, write_plain

SPECIAL = re.compile(r"([\\`*_{}\[\]#|~])")
BAR_WIDTH = 72


def render_markdown(report: Printable) -> str:
    """Return a report as CommonMark with tables."""
    typesetter = Typesetter(report)
    blocks = [f"# {escape_markdown(report.title)}"]
    blocks += [block for section in report.sections for block in _section(section, typesetter)]
    if sources := list(typesetter.sources()):
        listed = (f"{number}. {_inline(source)}" for number, source in enumerate(sources, 1))
        blocks += [_heading(phrase("layout-sources")), "\n".join(listed)]
    return "\n\n".join(filter(None, [*blocks, f"*{version_note()}*"])) + "\n"


def escape_markdown(text: str) -> str:
    """Escape text so that Markdown shows it literally, on one line."""
    # Entities, because not every dialect of Markdown lets a backslash escape HTML.
    text = re.sub(r"&(?=#?\w+;)", "&amp;", text).replace("<", "&lt;").replace(">", "&gt;")
    return SPECIAL.sub(r"\\\1", without_controls(text)).replace(NO_BREAK, " ")


def _inline(spans: Iterable[Span]) -> str:
    pieces = []
    for span in spans:
        text = escape_markdown(span.text)
        if span.url:
            text = f"[{text}]({quote_address(span.url)})"
        pieces.append(f"**{text}**" if span.style == "bold" else text)
    return "".join(pieces)


def _heading(title: str, level: int = 2) -> str:
    return title and f"{'#' * level} {escape_markdown(title)}"


def _on_one_line(text: str) -> str:
    """Return a cell or a date with its secondary line in brackets: Markdown's have only one."""
    first, _, rest = text.partition("\n")
    return f"{first} ({rest})" if rest else first


def _section(section: Section, typesetter: Typesetter) -> list[str]:
    match section:
        case Lead():
            return [_inline(typesetter.lead(section))]
        case RecordNote():
            return [_inline(typesetter.record_note(section))]
        case Comparison():
            return _section(section.before, typesetter) + _section(section.after, typesetter)
    body = [block for block in _body(section, typesetter) if block]
    level = 3 if typesetter.is_subsection(section) else 2
    return [_heading(typesetter.heading(section), level), *body] if body else []


def _body(section: Section, typesetter: Typesetter) -> Iterator[str]:
    paragraph = typesetter.paragraph
    match section:
        case SeatCount():
            yield from _seats(section, typesetter)
        case Routes():
            yield from _body(as_table(section), typesetter)
            yield _inline(paragraph(section.otherwise))
        case Partners():
            yield _inline(paragraph(section.sentences))
            yield from _body(as_table(section), typesetter)
        case Obstacles():
            yield from _body(as_table(section), typesetter)
        case Chronology():
            yield _bullets(
                [Span(line.when and f"{_on_one_line(line.when)} – "), *typesetter.dated_line(line)]
                for line in section.lines
            )
        case Passage(is_list=True):
            yield _bullets(typesetter.passage(section))
        case Passage():
            yield from map(_inline, typesetter.passage(section))
        case Quotations():
            yield _inline(paragraph(section.sentences))
            for item in section.quotations:
                yield f"> {escape_markdown(quoted(item))} ({_inline(attribution(item))})"
        case Table() if section.columns and section.rows:
            cells = typesetter.cells(section)
            heads, is_numeric = [*section.columns.values()], numeric_columns(cells)
            rows = [list(map(escape_markdown, map(_on_one_line, row))) for row in cells]
            if bars := table_bars(section):
                heads, is_numeric = [*heads, ""], [*is_numeric, False]
                rows = [[*row, bar.text] for row, bar in zip(rows, bars, strict=True)]
            yield _table(heads, rows, is_numeric)


def _bullets(items: Iterable[Iterable[Span]]) -> str:
    return "\n".join(f"- {_inline(item)}" for item in items)


def _seats(count: SeatCount, typesetter: Typesetter) -> Iterator[str]:
    """Yield a seat count as a bar, a table and its notes."""
    heads = [phrase(f"layout-column-{name}") for name in ("position", "seats", "parties")]
    rows = [
        [
            f"{GLYPHS[row.fill]} {escape_markdown(row.label)}",
            str(row.seats),
            _inline(typesetter.parties(row)),
        ]
        for row in count.rows
    ]
    yield _bar(count, typesetter)
    yield _table(heads, rows, [False, True, False])
    yield _inline(typesetter.paragraph(count.notes))


def _bar(count: SeatCount, typesetter: Typesetter) -> str:
    bar = TextLayout(typesetter, BAR_WIDTH).bar(count)
    lines = (re.sub("[`<]", "", write_plain(line)) for line in bar)
    return "\n".join(("```text", *lines, "```"))


def _table(heads: Iterable[str], rows: Sequence[list[str]], is_numeric: list[bool]) -> str:
    rule = ["---:" if is_number else "---" for is_number in is_numeric]
    return "\n".join(f"| {' | '.join(row)} |" for row in (map(escape_markdown, heads), rule, *rows))
