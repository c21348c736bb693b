"""A table with Formateur's own columns: of governments, or of the seats of several countries."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from textwrap import shorten

from formateur.editing.table_rows import (
    CHOICES,
    COMMON_COLUMNS,
    DATE_COLUMNS,
    GOVERNMENT_COLUMNS,
    SEAT_COLUMNS,
    UNDATED_COLUMNS,
    Imported,
    Row,
    country_code,
)
from formateur.editing.writing import FileDraft
from formateur.errors import (
    OpenQuestionError,
    Problem,
    RecordError,
    TableReading,
    file_error,
    nearest,
)
from formateur.importers.row_names import RowNames
from formateur.importers.table_files import require_spelling
from formateur.polling.poll_vocabulary import ColumnRole, match_role
from formateur.spelling import fold_text
from formateur.storage.formats.cell_values import find_date_order, parse_count, parse_last_day
from formateur.storage.formats.sheets import Sheet
from formateur.storage.party_aliases import find_alias
from formateur.storage.polities import library_polity

MAX_QUOTED = 80  # characters of a line, in a message
COLUMNS = (*COMMON_COLUMNS, *SEAT_COLUMNS, *GOVERNMENT_COLUMNS, *UNDATED_COLUMNS)
SUBJECTS = ("head", "president", "cabinet", "support", "next_election")  # of governments
# A slip in one of these headings would change what is saved. Any other column may be an extra.
DECISIVE = (*SUBJECTS, "country", "party", "since", "seats", "members", "election", "chamber")
SLIP = 0.8  # the least likeness at which a heading is taken for one
DAYS = {
    "since": "The first day in office",
    "election": "Polling day",
    "as_of": "A day on which the row was true",
    "ignore": "Another",
}
# Patterns for the whole of a heading, in lower case and without accents.
PREMIER = (
    r"(new )?(prime minister|pm|premier( ministre)?|chancellor|prime(r|iro) ministro|taoiseach"
    r"|(bundes)?kanzler|minister ?president|ministerprasident|statsminister"
    r"|presidente del (gobierno|consiglio))"
)
SYNONYMS = {
    "country": r"land|pays|pais|paese",
    "head": rf"head of government|regierungschef|{PREMIER}",
    "president": r"head of state",
    "party": r"partei|parti(do|to)?",
    "since": r"(in office )?since|took office|sworn in|seit|depuis|desde|toma de posesion",
    "cabinet": r"coalition|koalition|(governing|cabinet|coalition) parties|partidos en el gobierno",
    "state": r"status",
}


@dataclass(frozen=True)
class RecordTable:
    """Reads a ``sheet`` of seats (it has a column ``seats``) or of governments.

    Attributes
    ----------
    roles, dates, typed_names
        What the user has said: which column a heading means, the order of the dates, and the names
        of parties that they have spelt themselves.
    """

    sheet: Sheet
    roles: Mapping[str, str] = field(default_factory=dict)
    dates: str | None = None
    typed_names: Sequence[str] = ()
    service = None
    is_one_table = True

    def has_own_layout(self) -> bool:
        """Return whether the sheet is meant as such a table, be it with mistakes."""
        headings = self.sheet.rows[self.sheet.find_headings(self._is_column)]
        columns = {self._column(heading) for heading in headings if heading}
        meant = {nearest(column, COLUMNS, SLIP) for column in columns}
        if "seats" in meant or any(match_role(name)[0] is ColumnRole.SEATS for name in headings):
            return {"country", "members"} <= meant
        has_subject = None not in meant or not {*map(str.lower, headings)}.isdisjoint(SUBJECTS)
        return "head" in columns or ("country" in meant and (has_subject or "president" in columns))

    def read(self, codes: Sequence[str], today: date, _client: object, /) -> Imported:
        """Return the rows of some polities; raise `RecordError` with every wrong cell."""
        imported = Imported([])
        problems = []
        for block in self.sheet.blocks(self._is_column):
            problems += self._read_block(block, codes[0] if len(codes) == 1 else "", imported)
        order = find_date_order(
            (row[column] for row in imported.rows for column in DATE_COLUMNS), self.dates
        )
        rows = [_in_plain_form(row, order) for row in imported.rows]
        if problems := problems or [problem for row in rows for problem in row.problems(today)]:
            raise RecordError(problems)
        rows = [row for row in rows if not codes or country_code(row.cells) in codes]
        self._require_governing_premiers(rows)
        if self.sheet.guessed_encoding:
            require_spelling(self._new_names(rows, today), self.sheet.guessed_encoding)
        return replace(imported, rows=rows)

    def _column(self, heading: str) -> str:
        words = _plain_heading(heading)
        known = (column for column, pattern in SYNONYMS.items() if re.fullmatch(pattern, words))
        return find_alias(self.roles, heading) or next(known, words.replace(" ", "_"))

    def _is_column(self, heading: str) -> bool:
        return self._column(heading) in COLUMNS

    def _read_block(self, block: Sheet, country: str, imported: Imported) -> list[Problem]:
        """Add the rows of a ``block``; ``country`` is theirs if they have no such column."""
        columns = [*map(self._column, block.headings)]
        kind = SEAT_COLUMNS if {"seats", "members"} & {*columns} else GOVERNMENT_COLUMNS
        valid = (*COMMON_COLUMNS, *kind, *UNDATED_COLUMNS)
        if not self.has_own_layout() and not {"country", "seats"} <= {*columns}:
            raise _unknown_layout(block)
        if problems := [*_column_problems(block, columns, valid, has_country=bool(country))]:
            return problems
        if extras := [name for name in columns if name not in (*valid, "", "ignore")]:
            _require_no_other_day(block, columns, valid)
            imported.notes.append(f"Columns that are not used: {', '.join(extras)}.")
        for line, row in block.body.items():
            if sum(map(bool, row)) == 1:
                imported.notes.append(f"Not read: {''.join(row)[:MAX_QUOTED]} (line {line})")
            elif block.fits(row):
                cells = {key: cell for key, cell in zip(columns, row, strict=False) if key in valid}
                cells.setdefault("country", country)
                imported.rows.append(Row(cells, block.source, line))
            else:
                problems.append(block.misfit(line))
        return problems

    def _require_governing_premiers(self, rows: Sequence[Row]) -> None:
        """Raise `RecordError` if a prime minister would replace a president who governs."""
        headings = self.sheet.rows[self.sheet.find_headings(self._is_column)]
        unstated = [heading for heading in headings if not find_alias(self.roles, heading)]
        if not any(re.fullmatch(PREMIER, _plain_heading(heading)) for heading in unstated):
            return
        for row in rows:
            if row["head"] and library_polity(row.polity).file.head_of_state is None:
                message = "here the head of state governs, and no prime minister is on record"
                raise RecordError([row.problem("head", f"{message}; delete the row")])

    def _new_names(self, rows: Sequence[Row], today: date) -> Iterator[str]:
        for row in rows:
            if not "".join(row.cells.values()).isascii():
                names = RowNames(row, FileDraft.open(row.polity).on(today))
                yield from (name for name in names.unknown() if name not in self.typed_names)


def _plain_heading(heading: str) -> str:
    return re.sub(r"[_-]", " ", fold_text(heading))


def _in_plain_form(row: Row, order: str) -> Row:
    """Return a ``row`` with its dates, numbers and choices as the other importers give them."""
    cells = dict(row.cells)
    for column, cell in row.cells.items():
        if column in DATE_COLUMNS:
            cells[column] = str(parse_last_day(cell, order, needs_day=True) or cell)
        elif column in ("seats", "members") and parse_count(cell) is not None:
            cells[column] = str(parse_count(cell))
        elif column in CHOICES:
            cells[column] = cell.lower()
    return replace(row, cells=cells)


def _unknown_layout(block: Sheet) -> RecordError:
    found = shorten(", ".join(block.headings), MAX_QUOTED, placeholder=" …")
    return file_error(
        block.source,
        f"has none of the layouts that are read: its headings are {found!r}. "
        "An election needs the seats won, not votes, and its country before --from. "
        "Governments need a country and a head, and polls a date and a pollster; "
        '--column "HEADING=head" says what a column holds',
    )


def _require_no_other_day(block: Sheet, columns: Sequence[str], valid: Sequence[str]) -> None:
    """Raise `OpenQuestionError` if the only dates of a ``block`` stand under an unknown heading."""
    day = "election" if "seats" in valid else "since"
    if {day, "as_of", "president_since"} & {*columns}:
        return
    first_row = next(iter(block.body.values()), [])
    for heading, column, cell in zip(block.headings, columns, first_row, strict=False):
        if column not in (*valid, "", "ignore") and parse_last_day(cell, needs_day=True):
            choices = [
                TableReading(DAYS[role], (f"{heading}={role}",))
                for role in (day, "as_of", "ignore")
            ]
            raise OpenQuestionError(f"Which day stands under “{heading}”?", "--column", choices)


def _column_problems(
    block: Sheet, columns: Sequence[str], valid: Sequence[str], *, has_country: bool
) -> Iterator[Problem]:
    """Yield a problem for each column that is misspelt, stands twice, or is missing."""
    file, line = block.source, min(block.rows)
    absent = [name for name in DECISIVE if name in valid and name not in columns]
    for number, column in enumerate(columns, 1):
        if column not in valid and (meant := nearest(column, absent, SLIP)):
            remedy = f'did you mean {meant!r}? If not, add --column "{column}=ignore"'
            yield Problem(file, line, number, column, f"there is no such column; {remedy}")
        elif column in valid and column in columns[: number - 1]:
            yield Problem(file, line, number, column, "this column stands twice; delete one")
    required = [] if has_country else ["country"]
    required += ["party", "seats", "members"] if "seats" in valid else []
    for column in required:
        if not nearest(column, columns, SLIP):
            yield Problem(file, line, 1, column, "this column is missing")
