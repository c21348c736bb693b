"""Reading a Word file back, and comparing it with the JSON of its report."""

import re
from io import BytesIO
from typing import Any

import docx

from formateur.report.document.reports import Report
from formateur.report.document.sections import Tag

HINT = re.compile(r"(?<![\w-])--[a-z]+|\bformateur (brief|why|list|timeline|update|check|export)\b")


def normalized(text: str) -> str:
    """Return a text without what typesetting changes."""
    return " ".join(text.replace("’", "'").replace("\u200e", "").split())


class WordFile:
    """What a reader finds in a Word file."""

    def __init__(self, content: bytes) -> None:
        self.document = docx.Document(BytesIO(content))
        self.paragraphs = [_text(item) for item in self.document.element.xpath("//w:p")]
        self.text = "\n".join(self.paragraphs)

    def styled(self, style: str) -> list[str]:
        """Return the text of each paragraph in a style."""
        return [_text(item) for item in self._in_style(style)]

    def _in_style(self, style: str) -> list[Any]:
        name = self.document.styles[style].style_id
        return self.document.element.xpath(f"//w:p[w:pPr/w:pStyle/@w:val='{name}']")

    def links(self, element: Any) -> list[str]:
        """Return the addresses that a part of the document links to."""
        names = element.xpath(".//w:hyperlink/@r:id")
        return [self.document.part.rels[name].target_ref for name in names]

    def tables(self) -> list[list[list[str]]]:
        """Return the text of each table that has a head, by row and column."""
        tables = []
        for table in self.document.element.xpath("//w:tbl[w:tr/w:trPr/w:tblHeader]"):
            tables.append([[_text(cell) for cell in row.tc_lst] for row in table.tr_lst])
        return tables

    def marks_after(self, sentence: str) -> list[list[int]]:
        """Return the numbers of the sources that a sentence cites, for each time that it is there."""
        marked = re.findall(re.escape(normalized(sentence)) + r"‡?(?:⟦([\d,]+)⟧)?", self.text)
        return [[int(number) for number in numbers.split(",") if number] for numbers in marked]


def _text(element: Any) -> str:
    """Return the text of a paragraph or a cell, with its marks as ``⟦1,2⟧``."""
    pieces = []
    for run in element.xpath(".//w:r"):
        pieces.append(f"⟦{run.text}⟧" if run.style == "SourceMark" else run.text)
    return normalized("".join(pieces).replace("⟧⟦", ""))


def assert_same_as_json(report: Report) -> WordFile:
    """Check that a report's Word file has the sentences, figures and sources of its JSON."""
    word, data = WordFile(report.to_bytes("docx")), report.printed.to_data()
    hints = {sentence.text for sentence in report.sentences if sentence.tag is Tag.COMMAND}
    sources = {source["id"]: source for source in data["sources"]}
    assert word.styled("Title") == [normalized(data["title"])]
    for section in data["sections"]:
        for sentence in _sentences(section):
            if sentence["text"] not in hints:
                _assert_cited(word, sentence, sources)
        for count in (section, section.get("before"), section.get("after")):
            if count and count["type"] == "seats":
                _assert_seats(word, count)
        if section["type"] == "table" and section["columns"] and section["rows"]:
            _assert_table(word, section)
    return word


def _sentences(section: dict[str, Any]) -> list[dict[str, Any]]:
    sentences = [*section.get("sentences", ()), *section.get("notes", ())]
    for line in section.get("lines", ()):
        sentences += line["sentences"]
    return sentences + section.get("otherwise", [])


def _assert_cited(word: WordFile, sentence: dict[str, Any], sources: dict[str, Any]) -> None:
    """The sentence is there, and its marks lead to sources of its own."""
    listed = word.styled("Source")
    own = [
        normalized(sources[name]["title"] or sources[name]["description"] or "")
        for name in sentence["footnotes"]
    ]

    def is_own(number: int) -> bool:
        entry = listed[number - 1]
        return entry.startswith(f"{number}. ") and any(label in entry for label in own)

    uses = word.marks_after(sentence["text"])
    assert any(all(map(is_own, numbers)) for numbers in uses), (sentence["text"], uses)


def _assert_seats(word: WordFile, count: dict[str, Any]) -> None:
    for row in count["rows"]:
        assert normalized(f"{row['label']} {row['seats']}") in word.text
        for party in row["parties"]:
            assert re.search(
                rf"{re.escape(normalized(party['name']))}[*†‡]* {party['seats']}\b", word.text
            )
    if count["threshold"]:
        assert normalized(count["threshold"]["label"]) in word.paragraphs


def _assert_table(word: WordFile, table: dict[str, Any]) -> None:
    """One of the tables with these heads has each whole number in its place."""
    heads = [normalized(head) for head in table["columns"].values()]

    def has_numbers(rows: list[list[str]]) -> bool:
        above = heads
        for cells, values in zip(rows, table["rows"], strict=False):  # text may show only the first
            # An empty cell repeats the one above, and bars have no head.
            above = [cell or earlier for cell, earlier in zip(cells, above, strict=False)]
            for cell, name in zip(above, table["columns"], strict=True):
                value = values.get(name)
                # Text leaves a zero out, and may give a count as a share.
                is_shown = type(value) is int and value != 0 and not cell.endswith("%")
                if is_shown and str(abs(value)) not in cell.replace(",", ""):
                    return False
        return True

    candidates = [rows[1:] for rows in word.tables() if rows[0][: len(heads)] == heads]
    assert any(map(has_numbers, candidates)), table["topic"]
