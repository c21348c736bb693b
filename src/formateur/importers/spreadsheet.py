"""Read a table as spreadsheets save it: in any usual encoding, with commas, semicolons or tabs."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from textwrap import shorten

from formateur.editing.table_rows import (
    COMMON_COLUMNS,
    GOVERNMENT_COLUMNS,
    SEAT_COLUMNS,
    UNDATED_COLUMNS,
    Cells,
    Imported,
    Row,
    country_code,
)
from formateur.errors import Problem, RecordError, file_error, nearest, suggest
from formateur.storage.formats.csv_reader import read_csv_lines

MAX_QUOTED = 80  # characters of a line, in a message
WESTERN, CENTRAL = "cp1252", "cp1250"
# The countries whose languages Windows writes in code page 1250.
CENTRAL_EUROPE = (
    "ALB", "BIH", "CZE", "HRV", "HUN", "MDA", "MNE", "POL", "ROU", "SRB", "SVK", "SVN", "XKX",
)  # fmt: skip


@dataclass(frozen=True)
class SpreadsheetImporter:
    """Reads the user's own table of seats (it has a column ``seats``) or of governments."""

    path: Path
    service = None
    is_one_table = True

    def read(self, codes: Sequence[str], today: date, _client: object, /) -> Imported:
        """Return the rows of some polities; raise `RecordError` with every wrong cell."""
        columns, lines = read_spreadsheet(self.path)
        if not _is_known_layout(columns):
            raise _unknown_layout(self.path, columns)
        rows = [Row(cells, str(self.path), line) for line, cells in lines.items()]
        problems = list(_column_problems(str(self.path), columns))
        if problems := problems or [problem for row in rows for problem in row.problems(today)]:
            raise RecordError(problems)
        return Imported([row for row in rows if not codes or country_code(row.cells) in codes])


def _is_known_layout(columns: Sequence[str]) -> bool:
    """Return whether a table is meant as one of seats or governments, be it with mistakes."""
    known = {*COMMON_COLUMNS, *GOVERNMENT_COLUMNS, *UNDATED_COLUMNS}
    if "country" not in columns and "members" not in columns and "head" not in columns:
        return known.issuperset(columns)
    if "seats" in columns or known.issuperset(columns):
        return True
    has_subject = any(nearest(column, ("seats", "head", "president")) for column in columns)
    return has_subject and not known.isdisjoint(columns)


def has_own_layout(path: Path) -> bool:
    """Return whether a file has the columns of our own tables, which name their countries."""
    lines, _ = read_csv_lines(path)
    columns = [name.strip().lower() for name in lines[min(lines)]]
    if not any(nearest(column, ["country"]) for column in columns):
        return "head" in columns
    if "seats" in columns:
        return any(nearest(column, ["members"]) for column in columns)
    known = (*COMMON_COLUMNS, *GOVERNMENT_COLUMNS, *UNDATED_COLUMNS)
    return all(nearest(column, known) for column in filter(None, columns))


def _unknown_layout(path: Path, columns: Sequence[str]) -> RecordError:
    found = shorten(", ".join(columns), MAX_QUOTED, placeholder=" …")
    return file_error(
        path,
        f"has none of the layouts that are read: its first line is {found!r}. "
        "An election needs the seats won, not votes, and its country before --from. "
        "Governments need country,head; "
        'polls need a date and a pollster, which --column "HEADING=date" names',
    )


def _column_problems(file: str, columns: list[str]) -> Iterator[Problem]:
    """Yield a problem for each column that is unknown, stands twice, or is missing."""
    has_seats = "seats" in columns
    valid = (*COMMON_COLUMNS, *(SEAT_COLUMNS if has_seats else GOVERNMENT_COLUMNS))
    for number, column in enumerate(columns, 1):
        if column not in (*valid, *UNDATED_COLUMNS):
            message = f"no column of a table of {'seats' if has_seats else 'governments'}"
            hint = suggest(column, (*valid, "seats"))
            yield Problem(file, 1, number, column or "(no name)", f"{message}; {hint}")
        elif column in columns[: number - 1]:
            yield Problem(file, 1, number, column, "this column stands twice; delete one")
    head = "president" if "president" in columns else "head"
    required = ("country", "party", "members") if has_seats else ("country", head)
    for column in required:
        if column not in columns:
            yield Problem(file, 1, 1, column, "this column is missing")


def read_spreadsheet(path: Path) -> tuple[list[str], dict[int, Cells]]:
    """Read a table whose first line names its columns.

    Parameters
    ----------
    path
        A text file in UTF-8, UTF-16, Windows-1250 or Windows-1252. The two code pages give the same
        bytes to different letters (č and è), so a row is read in that of its country.

    Returns
    -------
    columns : list of str
        In lower case.
    rows : dict
        The stripped cells by column, by the number of their line. Empty rows are left out.

    Raises
    ------
    RecordError
        If the file is no such table, with every row that has more or fewer cells than columns.
    """
    lines, is_unicode = read_csv_lines(path)
    columns = [name.strip().lower() for name in lines.pop(min(lines))]
    while not columns[-1]:
        columns.pop()
    rows: dict[int, Cells] = {}
    problems = []
    for number, line in lines.items():
        if len(line) < len(columns) or "".join(line[len(columns) :]).strip():
            message = f"has {len(line)} cells for {len(columns)} columns; give one for each"
            problems.append(Problem(str(path), number, 1, "row", message))
        row = dict(zip(columns, line, strict=False))
        if not is_unicode:
            is_central = country_code(_recode(row, CENTRAL, WESTERN)) in CENTRAL_EUROPE
            row = _recode(row, *((CENTRAL, WESTERN) if is_central else (WESTERN, CENTRAL)))
        rows[number] = {column: " ".join(cell.split()) for column, cell in row.items()}
    if problems and len(columns) == 1:  # a title stands above the columns
        raise _unknown_layout(path, columns)
    if problems:
        raise RecordError(problems)
    return columns, rows


def _recode(row: Cells, code_page: str, fallback: str) -> dict[str, str]:
    """Return cells that were read as Latin-1 in a code page; in the other if it lacks a byte."""
    cells = {column: cell.encode("latin-1") for column, cell in row.items()}
    with suppress(UnicodeDecodeError):
        return {column: cell.decode(code_page) for column, cell in cells.items()}
    return {column: cell.decode(fallback, "replace") for column, cell in cells.items()}
