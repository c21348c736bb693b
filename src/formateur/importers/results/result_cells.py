"""The cells of a table that was pasted, or saved as CSV or by a spreadsheet."""

import csv
import re
from functools import partial
from io import BytesIO, StringIO

from formateur.errors import FormateurError, RecordError
from formateur.formatting import printable
from formateur.importers.parsing import Limits, ParseError, Parser
from formateur.importers.polls.poll_layout import FOOTNOTE
from formateur.storage.formats.csv_reader import decode_table, split_lines

Sheet = list[list[str]]  # the cells by row; no row is empty
MAX_TABLE_BYTES = 2_000_000  # of a file; a row for each of 5,000 candidates takes a half
TABLE_LIMITS = Limits(seconds=20, result_bytes=5_000_000)
WORKBOOK_STARTS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # .xlsx and .ods; .xls
DELIMITERS = "\t;|,"  # the comma comes last, since it also stands within names and numbers
SAMPLED_LINES = 50
FIGURE = re.compile(r"\(?[-+−±]?\d[\d.,]*%?\)?|seats?")  # as in "Labour 33.7% 411 (+209)"


def read_sheets(content: bytes, label: str, code_page: str) -> list[Sheet]:
    """Return the sheets of a workbook, or the one of a text; they are parsed in a child process.

    Parameters
    ----------
    content
        An Excel or OpenDocument workbook; or text with a line for each row.
    label
        What a message calls it.
    code_page
        The encoding of a text that is not Unicode.

    Raises
    ------
    FormateurError
        If it is empty, no table, or beyond `MAX_TABLE_BYTES` or the `TABLE_LIMITS`.
    """
    if len(content) > MAX_TABLE_BYTES:
        remedy = "keep only the parties and their seats, or the elected members"
        raise FormateurError(f"{label} has more than {MAX_TABLE_BYTES // 10**6} MB; {remedy}")
    try:
        sheets = Parser().run(partial(_parse, content, label, code_page), TABLE_LIMITS)
    except ParseError as error:
        raise FormateurError(f"{label} cannot be read: {error}; save it as CSV") from None
    except RecordError as error:
        raise FormateurError(f"{label} {error.problems[0].message}") from None
    if not sheets:
        raise FormateurError(f"{label} is empty; give the parties and their seats")
    return sheets


def as_text(sheet: Sheet) -> str:
    r"""Return a sheet as a spreadsheet copies it, which `read_sheets` reads as the same.

    Examples
    --------
    >>> as_text([["Party", "Seats"], ["Left, The", "4"]])
    'Party\tSeats\nLeft, The\t4\n'
    """
    text = StringIO()
    csv.writer(text, delimiter="\t", lineterminator="\n").writerows(sheet)
    return text.getvalue()


def _parse(content: bytes, label: str, code_page: str) -> list[Sheet]:
    if content.startswith(WORKBOOK_STARTS):
        sheets = _parse_workbook(content)
    else:
        sheets = [_parse_text(content, label, code_page)]
    return [*filter(None, map(_clean, sheets))]


def _parse_workbook(content: bytes) -> list[Sheet]:
    from python_calamine import CalamineWorkbook

    workbook = CalamineWorkbook.from_filelike(BytesIO(content))
    sheets = []
    for name in workbook.sheet_names:
        rows = workbook.get_sheet_by_name(name, load_merged_cells=False).to_python()
        sheets.append([[*map(_cell_text, row)] for row in rows])
    return sheets


def _cell_text(value: object) -> str:
    """Return a workbook's cell as text; there every number is a float."""
    return str(value).removesuffix(".0") if isinstance(value, float) else str(value)


def _parse_text(content: bytes, label: str, code_page: str) -> Sheet:
    text, is_unicode = decode_table(content, label)
    if not is_unicode:
        text = content.decode(code_page, "replace")
    lines = [line for line in text.splitlines() if line.strip()]
    if not lines:
        return []
    if len(lines) == 1:  # "Labour 411, Conservatives 121"
        lines = re.split(r"(?<=\d)[,;] ", lines[0])
    sample = lines[:SAMPLED_LINES]
    delimiters = [mark for mark in DELIMITERS if _is_in_most(mark, sample)]
    is_prose = 2 * sum(len(_split_figures(line)) > 1 for line in sample) > len(sample)
    if not delimiters or (delimiters == [","] and is_prose):
        return [*map(_split_figures, lines)]
    return [*split_lines(text, label, delimiters[0]).values()]


def _is_in_most(mark: str, lines: list[str]) -> bool:
    return 2 * sum(mark in line for line in lines) > len(lines)


def _split_figures(line: str) -> list[str]:
    """Return the name and each figure of a ``line`` that has only spaces between them."""
    name, *words = line.split()
    figures: list[str] = []
    while words and FIGURE.fullmatch(words[-1]):
        figures.insert(0, words.pop())
    name = " ".join([name, *words])
    is_csv = name.endswith(",") or re.search(r",\S", name)
    return [line] if is_csv else [name.rstrip(" :-–"), *figures]


def _clean(sheet: Sheet) -> Sheet:
    rows = []
    for row in sheet:
        cells = [printable(FOOTNOTE.sub("", cell)) for cell in row]
        if any(cells):
            rows.append(cells)
    return rows
