"""A report as HTML: a whole document to mail or print, or a fragment as a notebook shows it.

Both are tables with inline styles, since mail programs drop style sheets and pictures. Neither has
a script, and all text is escaped.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import groupby

from formateur.record.catalog.library import version_note
from formateur.report.document.bar_drawing import BarDrawing
from formateur.report.document.blocks import Block, Grid, Paragraph, flatten
from formateur.report.document.house_style import (
    GREEN,
    INK,
    LOOKS,
    MARGIN_MM,
    RULE,
    SOFT,
    WHITE,
    Look,
    looks_under,
)
from formateur.report.document.layout import (
    LINE_BREAK,
    Printable,
    Span,
    escape_markup,
    quote_address,
)
from formateur.report.document.messages import current_language, phrase

EXTRAS = {"Quote": "padding-left:18pt", "Legend": "break-after:page"}
# The element, and its style, around neighbouring paragraphs of one style.
WRAPPERS = {
    "List Bullet": ("ul", "margin:0 0 5pt;padding-left:16pt"),
    "Comment": ("div", f"border-left:3px solid {GREEN};padding-left:10px"),
}
TABLE = "border-collapse:collapse;print-color-adjust:exact"
STACKED_FROM = 4  # columns; on a phone each row of such a table of words becomes a list
# What inline styles cannot say. A mail program that drops it still shows everything.
STYLE_SHEET = f"""
@page{{size:A4;margin:{MARGIN_MM}mm;@bottom-right{{content:counter(page);font:8.5pt sans-serif}}}}
@media print{{body{{margin:0!important;print-color-adjust:exact}}
a{{text-decoration:none}}tr{{break-inside:avoid}}div{{overflow:visible!important}}}}
@media screen{{main{{zoom:1.15}}}}
@media screen and (max-width:560px){{
.stacked thead,.stacked td:empty,.names{{display:none}}
.stacked,.stacked tbody,.stacked tr,.stacked td{{display:block;width:auto!important}}
.stacked tr{{border-top:1px solid {RULE};padding:4px 0}}
.stacked td{{border:0!important;padding:1px 0!important;text-align:left!important}}
.stacked td:first-child{{font-weight:bold}}
.stacked td+td[data-head]{{padding-left:32%!important;min-height:1.3em}}
.stacked td+td[data-head]::before{{content:attr(data-head);color:{SOFT};float:left;width:45%;
margin-left:-47%}}
.stacked td::after{{content:"";display:block;clear:left}}
}}"""


def render_html(report: Printable) -> str:
    """Return a report as one element. Its greys are mixed from the text's, for any ground."""
    soft, rule = (f"color-mix(in srgb,currentColor {part}%,transparent)" for part in (75, 20))
    writer = HtmlWriter(looks_under(report.title), soft, rule, headings=("p", "h3"))
    return _tag("article", writer.body(flatten(report)), "max-width:48em;line-height:1.45")


def render_html_document(report: Printable) -> str:
    """Return a report as a file that needs no other, and prints on A4."""
    credit = Paragraph("Small", [Span(phrase("layout-made-with", version=version_note()))])
    writer = HtmlWriter(looks_under(report.title), SOFT, RULE, headings=("h1", "h2"))
    body = writer.body([*flatten(report), credit])
    font = "font-family:Calibri,Carlito,Arial,sans-serif;line-height:1.25;overflow-wrap:break-word"
    # Mail programs keep neither the body's style nor elements that are new in HTML 5.
    text = _tag("div", body, f"max-width:720px;margin:auto;background:{WHITE};color:{INK};{font}")
    return (
        f'<!doctype html>\n<html lang="{current_language()}"><head><meta charset="utf-8">'
        '<meta name="viewport" content="width=device-width,initial-scale=1">'
        f"<title>{escape_markup(report.title)}</title><style>{STYLE_SHEET}</style></head>\n"
        f'<body style="margin:16px;background:{WHITE}"><main>{text}</main></body></html>\n'
    )


@dataclass(frozen=True)
class HtmlWriter:
    """Writes blocks, with a ``soft`` colour for lesser text and one for a table's ``rule``.

    ``headings`` are the elements for the title, and for a section's.
    """

    looks: Mapping[str, Look]
    soft: str
    rule: str
    headings: tuple[str, str]

    def body(self, blocks: Iterable[Block]) -> Iterator[str]:
        """Yield the elements of all blocks."""
        for style, neighbours in groupby(blocks, _paragraph_style):
            elements = "".join(self._block(block) + "\n" for block in neighbours)
            if style in WRAPPERS:
                name, css = WRAPPERS[style]
                elements = _tag(name, elements, css)
            yield elements

    def _block(self, block: Block) -> str:
        if isinstance(block, Grid):
            return self._grid(block)
        if isinstance(block, BarDrawing):
            return _bar(block)
        title, heading = self.headings
        names = {"Title": title, "Heading 1": heading, "List Bullet": "li", "Quote": "blockquote"}
        return _tag(names.get(block.style, "p"), self._inline(block.spans), self._css(block.style))

    def _css(self, style: str) -> str:
        look = self.looks[style]
        rules = [f"font-size:{look.size}pt;margin:{look.before}pt 0 {look.after}pt"]
        if look.color != INK:
            rules.append(f"color:{self.soft if look.color == SOFT else look.color}")
        if look.is_bold:
            rules.append("font-weight:bold")
        if look.stays_with_next:
            rules.append("break-after:avoid")
        if style in EXTRAS:
            rules.append(EXTRAS[style])
        return ";".join(rules)

    def _inline(self, spans: Iterable[Span]) -> str:
        return "".join(map(self._span, spans))

    def _span(self, span: Span) -> str:
        if span == LINE_BREAK:
            return "<br>"
        text = escape_markup(span.text)
        if span.url:
            address = f'href="{escape_markup(quote_address(span.url))}" rel="noreferrer"'
            underline = ";text-decoration:none" if span.style == "mark" else ""
            text = _tag("a", text, f"color:inherit{underline}", address)
        match span.style:
            case "bold":
                return _tag("strong", text)
            case "mark":
                return _tag("sup", text, f"color:{self.soft};font-size:70%;line-height:0")
            case "dim":
                return _tag("span", text, f"color:{self.soft}")
        return _tag("span", text, f"color:{span.color}") if span.color else text

    def _grid(self, grid: Grid) -> str:
        styles = self._column_styles(grid)
        heads = []
        for head, style in zip(grid.heads, styles, strict=False):  # bars have no head
            heads.append(_tag("th", escape_markup(head), style, 'scope="col"'))
        is_stacked = len(grid.heads) >= STACKED_FROM and not all(grid.is_numeric[1:])
        rows = []
        for number, row in enumerate(grid.rows):
            cells = []
            for index, spans in enumerate(row):
                head = f'data-head="{escape_markup(grid.heads[index])}"' if is_stacked else ""
                cells.append(_tag("td", self._inline(spans), styles[index], head))
            if grid.bars:
                cells.append(_tag("td", _share(*grid.bars[number]), styles[-1]))
            rows.append(_tag("tr", cells))
        content = _tag("thead", _tag("tr", heads)) if heads else ""
        style = f"{TABLE};width:{sum(grid.widths):.0%};font-size:{LOOKS[grid.style].size}pt"
        attributes = 'class="stacked"' if is_stacked else ""
        table = _tag("table", content + _tag("tbody", rows), style, attributes)
        return _tag("div", table, "overflow-x:auto;margin-bottom:6pt", 'tabindex="0"')

    def _column_styles(self, grid: Grid) -> list[str]:
        styles = []
        for width, is_number in zip(grid.widths, [*grid.is_numeric, False], strict=False):
            size = f"width:{width / sum(grid.widths):.1%};padding:3px 7px 3px 0"
            alignment = f"vertical-align:top;text-align:{'right' if is_number else 'left'}"
            styles.append(f"{size};{alignment};border-bottom:1px solid {self.rule}")
        return styles


def _paragraph_style(block: Block) -> str:
    return block.style if isinstance(block, Paragraph) else ""


def _tag(name: str, content: Iterable[str], style: str = "", attributes: str = "") -> str:
    opening = " ".join(filter(None, (name, style and f'style="{style}"', attributes)))
    return f"<{opening}>{''.join(content)}</{name}>"


def _share(length: float, color: str) -> str:
    """Draw a share beside its number, which says the same to those who do not see it."""
    return _tag("div", "", f"width:{length:.1%};border-top:11px solid {color};margin-top:2px")


def _bar(bar: BarDrawing) -> str:
    """Return a ``bar`` under the label of its line."""
    total, columns, cells = sum(bar.widths), [], []
    for number, cell in enumerate(bar.before + bar.after, 1):
        width = f"width:{cell.width / total:.2%}"
        edge = (
            f"2px solid {INK}" if bar.label and number == len(bar.before) else f"1px solid {WHITE}"
        )
        name = _tag("span", escape_markup(cell.name), f"color:{cell.ink}", 'class="names"')
        box = f"{width};height:20px;padding:0;border-right:{edge};background:{cell.color}"
        columns.append(f'<col style="{width}">')
        cells.append(
            _tag("td", name, f"{box};text-align:center;white-space:nowrap;overflow:hidden")
        )
    rows = [_tag("tr", _label_cells(bar))] if bar.label else []
    layout = f"{TABLE};width:100%;margin:0;table-layout:fixed;font-size:{LOOKS['Bar Text'].size}pt"
    table = _tag("table", [*columns, *rows, _tag("tr", cells)], layout, 'role="presentation"')
    attributes = f'role="img" aria-label="{escape_markup(bar.description)}"'
    return _tag("div", table, f"width:{total:.1%};break-inside:avoid;break-after:avoid", attributes)


def _label_cells(bar: BarDrawing) -> Iterator[str]:
    label = _tag("strong", escape_markup(bar.label), "padding:0 4px")
    before, after = (label, "") if bar.is_label_before else ("", label)
    if bar.before:
        style = "padding:0;text-align:right;border-right:2px solid"
        yield _tag("td", before, style, f'colspan="{len(bar.before)}"')
    if bar.after:
        yield _tag("td", after, "padding:0;text-align:left", f'colspan="{len(bar.after)}"')
