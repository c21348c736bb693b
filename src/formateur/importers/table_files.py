"""Open a table that a user gives: pasted text, CSV or a workbook; and the questions on any such."""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from io import BytesIO

from formateur.errors import (
    FormateurError,
    OpenQuestionError,
    RecordError,
    TableReading,
    file_error,
)
from formateur.importers.parsing import Limits, ParseError, Parser
from formateur.storage.formats.sheets import Sheet, clean_sheet, read_sheet

MAX_TABLE_BYTES = 2_000_000  # of a file; a row for each of 5,000 candidates takes a half
MAX_CELLS = 2_000_000  # rows times columns
TABLE_LIMITS = Limits(seconds=20, result_bytes=5_000_000)
WORKBOOK_STARTS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")  # .xlsx and .ods; .xls
# The answers that are offered for a name in Latin letters, and for any other.
LATIN_ENCODINGS = ("cp1252", "cp1250", "cp1257", "cp1254", "mac-roman")
OTHER_ENCODINGS = ("cp1251", "cp1253", "cp1255", "cp1256")
ALL_BLOCKS = "all"
Values = Iterable[Iterable[object]]  # the cells of a workbook's sheet, by row


def open_table(content: bytes, source: str, encoding: str | None = None) -> list[Sheet]:
    """Return the visible sheets of an Excel or OpenDocument workbook, or the one of a text.

    ``source`` is what messages call it, and ``encoding`` what the user has said of a text.

    Raises
    ------
    FormateurError
        If it is empty, no table, or beyond `MAX_TABLE_BYTES`, `MAX_CELLS` or the `TABLE_LIMITS`.
    """
    remedy = "delete the rows and columns that are not needed"
    if len(content) > MAX_TABLE_BYTES:
        raise file_error(source, f"has more than {MAX_TABLE_BYTES // 10**6} MB; {remedy}")
    if content.startswith(WORKBOOK_STARTS):
        sheets = _open_workbook(content, source)
    else:
        sheets = [read_sheet(content, source, encoding)]
    if sum(len(sheet.rows) * max(map(len, sheet.rows.values())) for sheet in sheets) > MAX_CELLS:
        raise file_error(source, f"has more than {MAX_CELLS:,} cells; {remedy}")
    return sheets


def _open_workbook(content: bytes, source: str) -> list[Sheet]:
    try:
        return Parser().run(partial(_read_workbook, content, source), TABLE_LIMITS)
    except ParseError as error:
        # Calamine lays out every cell up to the last, so one stray blank far below is too much.
        with suppress(ParseError):
            return Parser().run(partial(_stream_workbook, content, source), TABLE_LIMITS)
        raise file_error(source, f"cannot be read: {error}; save it as CSV") from None


def _read_workbook(content: bytes, source: str) -> list[Sheet]:
    from python_calamine import CalamineWorkbook, SheetVisibleEnum

    workbook, values = CalamineWorkbook.from_filelike(BytesIO(content)), {}
    for sheet in workbook.sheets_metadata:
        if sheet.visible == SheetVisibleEnum.Visible:
            cells = workbook.get_sheet_by_name(sheet.name, load_merged_cells=False)
            values[sheet.name] = cells.to_python(skip_empty_area=False)
    return _sheets_of(values, source)


def _stream_workbook(content: bytes, source: str) -> list[Sheet]:
    from openpyxl import load_workbook

    values = {}
    for sheet in load_workbook(BytesIO(content), read_only=True, data_only=True).worksheets:
        if sheet.sheet_state == "visible":
            sheet.reset_dimensions()
            values[sheet.title] = sheet.values
    return _sheets_of(values, source)


def _sheets_of(values: Mapping[str, Values], source: str) -> list[Sheet]:
    sheets = []
    for name, rows in values.items():
        texts = {line: [*map(_cell_text, row)] for line, row in enumerate(rows, 1) if row}
        with suppress(RecordError):  # it is empty
            cells = clean_sheet(Sheet(source, texts)).rows
            width = max(map(len, cells.values()))
            padded = {line: row + [""] * (width - len(row)) for line, row in cells.items()}
            sheets.append(Sheet(source, padded, name))
    if not sheets:
        raise file_error(source, "is empty, or has only hidden sheets")
    return sheets


def _cell_text(value: object) -> str:
    if isinstance(value, float):
        return f"{value:.15g}"  # the digits that a spreadsheet shows
    return "" if value is None else str(value).removesuffix(" 00:00:00")


def choose_part(option: str, parts: Mapping[str, str], answer: str | None) -> str:
    """Return the key of the sheet or block that is meant; ``parts`` describes each.

    Raises
    ------
    OpenQuestionError
        If there are several and no ``answer``, or that is none of them.
    """
    for key in parts:
        if (answer or "").casefold() == key.casefold() or (len(parts) == 1 and not answer):
            return key
    kind = option.removeprefix("--")
    reason = f"It has no {kind} {answer!r}" if answer else f"Several {kind}s could be meant"
    choices = [TableReading(text, (key,)) for key, text in parts.items()]
    raise OpenQuestionError(f"{reason}. Which is to be read?", option, choices)


def select_sheets(sheets: Sequence[Sheet], answer: str | None) -> Sequence[Sheet]:
    """Return the sheet that the user names, or else all; raise as `choose_part`."""
    if not answer:
        return sheets
    if not sheets[0].name:
        raise FormateurError("--sheet goes with a workbook; leave it out")
    name = choose_part("--sheet", {sheet.name: f"“{sheet.name}”" for sheet in sheets}, answer)
    return [sheet for sheet in sheets if sheet.name == name]


def require_spelling(new_names: Iterable[str], guessed_encoding: str) -> None:
    """Raise `OpenQuestionError` if one of some ``new_names`` would differ in another encoding.

    Examples
    --------
    >>> require_spelling(["Ann Sample", "JŸrgen"], "cp1252")  # doctest: +ELLIPSIS
    Traceback (most recent call last):
    formateur.errors.OpenQuestionError: The file is not in Unicode...
      Jürgen: --encoding "mac-roman"
    """
    names = ", ".join([name for name in dict.fromkeys(new_names) if not name.isascii()][:3])
    if not (names and guessed_encoding):
        return
    content, spellings = names.encode(guessed_encoding, "replace"), {names: guessed_encoding}
    is_latin = 2 * sum(map(str.isascii, names)) > len(names)
    offered = LATIN_ENCODINGS if is_latin else (*OTHER_ENCODINGS, *LATIN_ENCODINGS)
    for encoding in offered:
        with suppress(UnicodeDecodeError):
            spelling = content.decode(encoding)
            if all(letter.isascii() or letter.isalpha() for letter in spelling):
                spellings.setdefault(spelling, encoding)
    choices = [TableReading(spelling, (encoding,)) for spelling, encoding in spellings.items()]
    question = "The file is not in Unicode, and has a name that is new. Which spelling is right?"
    raise OpenQuestionError(question, "--encoding", choices)
