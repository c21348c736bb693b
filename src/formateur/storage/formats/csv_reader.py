"""Read CSV as spreadsheets save it: in any usual encoding, with commas, semicolons or tabs."""

import csv
import re
from codecs import BOM_UTF16_BE, BOM_UTF16_LE
from io import StringIO
from pathlib import Path

from formateur.errors import file_error
from formateur.storage.formats.yaml_reader import MAX_BYTES, read_bytes

DELIMITERS = ",;\t|"
# A word without any ASCII letter is Cyrillic, Greek or the like, in a code page of its own.
NON_LATIN_WORD = re.compile(rb"(?<![a-zA-Z\x80-\xff])[\x80-\xff]{4,}(?![a-zA-Z\x80-\xff])")


def read_csv_lines(path: Path) -> tuple[dict[int, list[str]], bool]:
    """Return the cells of each line that is not empty, by its number, and whether they are Unicode.

    If they are not, they are read as Latin-1, so that the caller can choose the code page.

    Raises
    ------
    RecordError
        If the file is empty, or no table.
    """
    text, is_unicode = decode_table(read_bytes(path, MAX_BYTES + 1), path)
    # A title without any delimiter may stand above the columns.
    head = next((line for line in text.splitlines() if {*line} & {*DELIMITERS}), "")
    return split_lines(text, path, max(DELIMITERS, key=head.count)), is_unicode


def split_lines(text: str, path: Path | str, delimiter: str) -> dict[int, list[str]]:
    """Return the cells of each line that is not empty, by its number; raise as `read_csv_lines`."""
    reader = csv.reader(StringIO(text, newline=""), delimiter=delimiter)
    try:
        numbered = [(reader.line_num, line) for line in reader]
    except csv.Error as error:
        raise file_error(path, f"is no table ({error}); save it as CSV") from None
    if numbered and text.count('"') % 2 and "\n" in "".join(numbered[-1][1]).strip():
        line = numbered[-2][0] + 1 if len(numbered) > 1 else 1
        raise file_error(path, f"has a quotation mark in line {line} that is not closed; delete it")
    lines = {number: line for number, line in numbered if "".join(line).strip()}
    if not lines:
        raise file_error(path, "is empty; name the columns on its first line")
    return lines


def decode_table(content: bytes, path: Path | str) -> tuple[str, bool]:
    """Return a file's text and True; or, if it is not Unicode, its bytes as Latin-1 and False."""
    if content.startswith((BOM_UTF16_LE, BOM_UTF16_BE)):
        encoding = "utf-16"
    else:
        encoding = {0: "utf-16-be", 1: "utf-16-le"}.get(content.find(b"\0"), "utf-8-sig")
    try:
        text, is_unicode = content.decode(encoding), True
    except UnicodeDecodeError:
        text, is_unicode = content.decode("latin-1"), False
    is_binary = len(content) > MAX_BYTES or re.search(r"[\x00-\x08\x0e-\x1f]", text)
    if is_binary or (not is_unicode and NON_LATIN_WORD.search(content)):
        raise file_error(path, "is no table in a known encoding; save it as CSV in UTF-8")
    return re.sub(r"\Asep=.(?=\r?\n)", "", text), is_unicode  # without Excel's own line
