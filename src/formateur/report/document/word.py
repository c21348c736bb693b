"""A report as a Word file, with real headings, lists, tables and styles.

python-docx provides the package and its styles. The text is written as XML and parsed once, since
the library's methods for cells, styles and links each search the whole document.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, datetime
from io import BytesIO
from typing import Any

import docx
from docx.document import Document
from docx.enum.style import WD_STYLE_TYPE
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.shared import Mm, Pt, RGBColor

from formateur.record.catalog.library import version_note
from formateur.report.document.bar_drawing import BarCell, BarDrawing
from formateur.report.document.blocks import Block, Grid, Paragraph, flatten
from formateur.report.document.house_style import (
    GREEN,
    GUTTER_MM,
    INK,
    MARGIN_MM,
    PAGE_MM,
    RULE,
    SOFT,
    TEXT_MM,
    WHITE,
    looks_under,
)
from formateur.report.document.layout import (
    LINE_BREAK,
    Printable,
    Span,
    escape_markup,
    quote_address,
    without_controls,
)
from formateur.report.document.messages import current_language, phrase

FONT = "Calibri"
MAX_PROPERTY = 255  # characters
SHORT_TABLE = 6  # rows; so many stay on one page
KEEP_WITH_NEXT = "<w:keepNext/>"
RUN_STYLES = {
    "": "",
    "bold": '<w:rStyle w:val="Strong"/>',
    "dim": '<w:rStyle w:val="Secondary"/>',
    "mark": '<w:rStyle w:val="SourceMark"/>',
}


def render_word(report: Printable) -> bytes:
    """Return a whole report as the content of a ``.docx`` file."""
    document = docx.Document()
    _clear_template(document, report.title)
    _define_styles(document, report.title)
    _set_up_page(document, report.title)
    writer = WordWriter()
    document.element.body[:0] = _parse("".join(writer.body(flatten(report))))
    for url, name in writer.links.items():
        document.part.rels.add_relationship(RELATIONSHIP_TYPE.HYPERLINK, url, name, True)
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def _parse(xml: str) -> list[Any]:
    return list(parse_xml(f"<w:body {nsdecls('w', 'r')}>{xml}</w:body>"))


def _border(side: str, color: str, points: float, space: int = 0) -> str:
    size = f'w:sz="{round(8 * points)}" w:space="{space}"'
    return f'<w:{side} w:val="single" {size} w:color="{color[1:]}"/>'


def _shading(color: str) -> str:
    return f'<w:shd w:val="clear" w:color="auto" w:fill="{color[1:]}"/>'


def _twips(share: float) -> int:
    """Return a ``share`` of the text's width in Word's unit, the twentieth of a point."""
    return round(share * int(Mm(TEXT_MM).twips))


def _cell_margins(right_mm: float) -> str:
    right = f'<w:right w:w="{Mm(right_mm).twips}" w:type="dxa"/>'
    return f'<w:tblCellMar><w:left w:w="0" w:type="dxa"/>{right}</w:tblCellMar>'


# --- the package ----------------------------------------------------------------------------------


def _clear_template(document: Document, title: str) -> None:
    """Replace what the library's template says of itself: author, dates, language and preview."""
    properties = document.core_properties
    properties.title = without_controls(title)[:MAX_PROPERTY]
    properties.author, properties.comments = "", version_note()
    properties.created = properties.modified = datetime.now(UTC)
    properties.language = current_language()
    for language in document.styles.element.xpath("w:docDefaults//w:lang"):
        language.set(qn("w:val"), current_language())
    for mode in document.settings.element.xpath("//w:compatSetting[@w:name='compatibilityMode']"):
        mode.set(qn("w:val"), "15")  # or Word opens it as a file of 2010
    for relations in (document.part.package.rels, document.part.rels):
        for name, relation in list(relations.items()):
            if relation.reltype.endswith(("thumbnail", "stylesWithEffects")):
                del relations[name]


def _define_styles(document: Document, title: str) -> None:
    """Replace the template's styles by those of `LOOKS`, and those for runs and tables."""
    styles = document.styles
    for old in styles.element.xpath("w:style[not(@w:default)]"):
        styles.element.remove(old)
    for name, look in looks_under(title).items():
        style = styles[name] if name == "Normal" else _add_paragraph_style(document, name)
        style.font.name, style.font.size, style.font.bold = FONT, Pt(look.size), look.is_bold
        style.font.color.rgb = RGBColor.from_string(look.color[1:])
        # Arabic, Hebrew and Thai have a size of their own, for which the library has no property.
        style.element.rPr.extend(_parse(f'<w:szCs w:val="{round(2 * look.size)}"/>'))
        spacing = style.paragraph_format
        spacing.space_before, spacing.space_after = Pt(look.before), Pt(look.after)
        spacing.line_spacing, spacing.widow_control = 1.0, True
        spacing.keep_with_next = look.stays_with_next
    styles.add_style("Strong", WD_STYLE_TYPE.CHARACTER, builtin=True).font.bold = True
    for name in ("Secondary", "Source Mark"):
        font = styles.add_style(name, WD_STYLE_TYPE.CHARACTER).font
        font.color.rgb = RGBColor.from_string(SOFT[1:])
    styles["Source Mark"].font.superscript = True
    rules = "".join(_border(side, RULE, 0.5) for side in ("top", "bottom", "insideH"))
    ruled = f"<w:tblPr><w:tblBorders>{rules}</w:tblBorders>{_cell_margins(GUTTER_MM)}</w:tblPr>"
    styles.add_style("Ruled", WD_STYLE_TYPE.TABLE).element.extend(_parse(ruled))
    bare = f"<w:tblPr>{_cell_margins(0)}</w:tblPr>"
    styles.add_style("Seat Bar", WD_STYLE_TYPE.TABLE).element.extend(_parse(bare))


def _add_paragraph_style(document: Document, name: str) -> Any:
    extras = {
        "Heading 1": '<w:outlineLvl w:val="0"/>',
        "List Bullet": '<w:numPr><w:numId w:val="1"/></w:numPr>',  # the template's bullets
        "Comment": f'<w:pBdr>{_border("left", GREEN, 2.25, 8)}</w:pBdr><w:ind w:left="200"/>',
        "Quote": '<w:ind w:left="360"/>',
    }
    is_builtin = name in ("Title", "Subtitle", "Heading 1", "List Bullet", "Quote", "Caption")
    style = document.styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH, is_builtin or name == "Footer")
    style.base_style, style.quick_style = document.styles["Normal"], True
    style.element.get_or_add_pPr().extend(_parse(extras.get(name, "")))
    return style


def _set_up_page(document: Document, title: str) -> None:
    page = document.sections[0]
    page.page_width, page.page_height = map(Mm, PAGE_MM)
    page.left_margin = page.right_margin = page.top_margin = page.bottom_margin = Mm(MARGIN_MM)
    page.footer_distance = Mm(MARGIN_MM / 2)
    footer = page.footer.paragraphs[0]
    footer.text = phrase("layout-footer", title=without_controls(title)) + " "
    number = '<w:fldSimple w:instr="PAGE"><w:r><w:t>1</w:t></w:r></w:fldSimple>'
    footer.paragraph_format.element.extend(_parse(number))


# --- the text -------------------------------------------------------------------------------------


class WordWriter:
    """Writes blocks as WordprocessingML, and collects the ``links`` with the names it gave them."""

    def __init__(self) -> None:
        self.links: dict[str, str] = {}

    def body(self, blocks: Sequence[Block]) -> Iterator[str]:
        """Yield the XML of all blocks."""
        for previous, block in zip([None, *blocks], blocks, strict=False):
            if isinstance(block, Paragraph):
                yield self._paragraph(block.style, block.spans, _placement(block, previous))
                continue
            # Word would join two tables, and gives a table no space before it.
            if not isinstance(previous, Paragraph) or previous.style == "List Bullet":
                yield self._paragraph("Spacer", [])
            yield self._grid(block) if isinstance(block, Grid) else self._bar(block)
        if blocks and not isinstance(blocks[-1], Paragraph):
            yield self._paragraph("Spacer", [])

    def _paragraph(self, style: str, spans: Iterable[Span], properties: str = "") -> str:
        named = f'<w:pStyle w:val="{style.replace(" ", "")}"/>'
        return f"<w:p><w:pPr>{named}{properties}</w:pPr>{''.join(map(self._run, spans))}</w:p>"

    def _run(self, span: Span) -> str:
        if span == LINE_BREAK:
            return "<w:r><w:br/></w:r>"
        color = f'<w:color w:val="{span.color[1:]}"/>' if span.color else ""
        text = f'<w:t xml:space="preserve">{escape_markup(span.text)}</w:t>'
        run = f"<w:r><w:rPr>{RUN_STYLES[span.style]}{color}</w:rPr>{text}</w:r>"
        if not span.url:
            return run
        name = self.links.setdefault(quote_address(span.url), f"link{len(self.links)}")
        return f'<w:hyperlink r:id="{name}">{run}</w:hyperlink>'

    def _grid(self, grid: Grid) -> str:
        heads = [[Span(head, "bold")] for head in grid.heads]
        rows = []
        if heads:
            cells = self._texts(heads, grid, KEEP_WITH_NEXT)
            cells += [self._paragraph("Table Text", [])] if grid.bars else []
            rows.append(_row(map(_cell, cells, grid.widths, strict=True), "<w:tblHeader/>"))
        for number, row in enumerate(grid.rows, 1):
            is_kept = number < len(grid.rows) <= SHORT_TABLE
            cells = self._texts(row, grid, KEEP_WITH_NEXT if is_kept else "")
            if grid.bars:
                cells.append(self._share(*grid.bars[number - 1], grid.widths[-1]))
            rows.append(_row(map(_cell, cells, grid.widths, strict=True)))
        return _table("Ruled", grid.widths, rows, has_head=bool(heads))

    def _texts(self, row: Sequence[list[Span]], grid: Grid, properties: str) -> list[str]:
        paragraphs = []
        for spans, is_number in zip(row, grid.is_numeric, strict=True):
            alignment = '<w:jc w:val="right"/>' if is_number else ""
            paragraphs.append(self._paragraph(grid.style, spans, properties + alignment))
        return paragraphs

    def _share(self, length: float, color: str, width: float) -> str:
        """Draw a bar in a cell of some ``width``, as a shaded paragraph of that ``length``."""
        unfilled = _twips((1 - length) * (width - GUTTER_MM / TEXT_MM))
        drawing = f'{_shading(color)}<w:ind w:right="{unfilled}"/>'
        return self._paragraph("Table Text", [], drawing if length else "")

    def _bar(self, bar: BarDrawing) -> str:
        rows = [_row(self._label(bar))] if bar.label else []
        cells = []
        for number, cell in enumerate(bar.before + bar.after):
            cells.append(self._bar_cell(cell, _edges(bar, number, number + 1)))
        rows.append(_row(cells, '<w:trHeight w:val="320" w:hRule="exact"/>'))
        widths = [cell.width for cell in bar.before + bar.after]
        return _table("SeatBar", widths, rows, description=bar.description)

    def _bar_cell(self, cell: BarCell, edges: str) -> str:
        name = self._paragraph(
            "Bar Text", [Span(cell.name, color=cell.ink)], f'{KEEP_WITH_NEXT}<w:jc w:val="center"/>'
        )
        return _cell(name, cell.width, f'{edges}{_shading(cell.color)}<w:vAlign w:val="center"/>')

    def _label(self, bar: BarDrawing) -> Iterator[str]:
        """Yield the two cells above a ``bar``, one of which has the label of the line."""
        line, end = len(bar.before), len(bar.before + bar.after)
        halves = [
            (0, line, "right", bar.is_label_before),
            (line, end, "left", not bar.is_label_before),
        ]
        for (start, stop, side, has_label), width in zip(halves, bar.widths, strict=True):
            if start == stop:
                continue
            label = [Span(bar.label, "bold")] if has_label else []
            placement = f'<w:spacing w:after="20"/><w:ind w:{side}="70"/><w:jc w:val="{side}"/>'
            merged = f'<w:gridSpan w:val="{stop - start}"/>{_edges(bar, start, stop)}'
            yield _cell(
                self._paragraph("Bar Text", label, KEEP_WITH_NEXT + placement), width, merged
            )


def _placement(paragraph: Paragraph, previous: Block | None) -> str:
    """Return what a ``paragraph`` needs beyond its style, because of the ``previous`` block."""
    if isinstance(previous, Paragraph) and previous.style == "Legend":
        return "<w:pageBreakBefore/>"
    if isinstance(previous, Grid) and paragraph.style != "Heading 1":
        return '<w:spacing w:before="120"/>'  # a table has no space after it
    return ""


def _edges(bar: BarDrawing, start: int, stop: int) -> str:
    """Return the borders around the cells of a ``bar`` from ``start`` to before ``stop``."""
    borders = ""
    for side, position in (("left", start), ("right", stop)):
        if bar.label and position == len(bar.before):
            borders += _border(side, INK, 1.5)
        elif 0 < position < len(bar.before + bar.after):
            borders += _border(side, WHITE, 0.5)
    return f"<w:tcBorders>{borders}</w:tcBorders>"


def _cell(paragraph: str, width: float, properties: str = "") -> str:
    size = f'<w:tcW w:w="{_twips(width)}" w:type="dxa"/>'
    return f"<w:tc><w:tcPr>{size}{properties}</w:tcPr>{paragraph}</w:tc>"


def _row(cells: Iterable[str], properties: str = "") -> str:
    return f"<w:tr><w:trPr><w:cantSplit/>{properties}</w:trPr>{''.join(cells)}</w:tr>"


def _table(
    style: str,
    widths: Sequence[float],
    rows: Iterable[str],
    *,
    has_head: bool = False,
    description: str = "",
) -> str:
    properties = (
        f'<w:tblStyle w:val="{style}"/><w:tblW w:w="{sum(map(_twips, widths))}" w:type="dxa"/>'
        f'<w:tblLayout w:type="fixed"/><w:tblLook w:firstRow="{int(has_head)}"/>'
    )
    if description:
        properties += f'<w:tblDescription w:val="{escape_markup(description)}"/>'
    columns = "".join(f'<w:gridCol w:w="{_twips(width)}"/>' for width in widths)
    start = f"<w:tblPr>{properties}</w:tblPr><w:tblGrid>{columns}</w:tblGrid>"
    return f"<w:tbl>{start}{''.join(rows)}</w:tbl>"
