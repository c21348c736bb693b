"""The layout of a table of polls: which column holds what, and which rows make one poll."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice
from textwrap import shorten
from typing import NamedTuple

from formateur.errors import RecordError, file_error
from formateur.formatting import join_list
from formateur.polling.poll_vocabulary import ColumnRole, match_role
from formateur.storage.formats.sheets import MAX_TITLE_ROWS, Sheet
from formateur.storage.party_aliases import find_alias

ROLE_PREFIX = "column:"  # among a user's aliases, before a role
MAX_LISTED = 160  # characters of headings, in a message
DATE_ROLES = frozenset((ColumnRole.DATE, ColumnRole.FIELDWORK))
REPEATABLE_ROLES = (ColumnRole.OTHERS, ColumnRole.UNDECIDED)


class ColumnName(NamedTuple):
    """A column's heading, and the title of the article that it links to."""

    label: str
    title: str = ""


class PollCell(NamedTuple):
    """A cell's text, and the columns that it spans; a joint list spans those of its parties.

    ``group`` is a heading above just these columns.
    """

    text: str
    columns: tuple[ColumnName, ...]
    group: ColumnName | None = None


@dataclass(frozen=True)
class PollTable:
    """A table as its source has it.

    Attributes
    ----------
    rows
        The cells by the number of their line; none for a row whose cells do not fit the columns.
    year
        Of dates that give none.
    guessed_encoding
        As of a `Sheet`.
    """

    source: str
    columns: Sequence[ColumnName]
    rows: Mapping[int, Sequence[PollCell]]
    year: int | None = None
    is_in_seats: bool = False
    credit: str = ""
    guessed_encoding: str = ""


@dataclass
class PollRow:
    """One poll of a table: its cells that have a role, and all others, which may hold figures."""

    table: PollTable
    line: int
    fields: dict[ColumnRole, str]
    figures: list[PollCell]

    def __getitem__(self, role: ColumnRole) -> str:
        return self.fields.get(role, "")

    @property
    def is_in_seats(self) -> bool:
        """True if the table says so. ``S%`` is Europe Elects' mark."""
        is_long = ColumnRole.PARTY in self.fields and ColumnRole.SHARE not in self.fields
        return is_long or self.table.is_in_seats or self[ColumnRole.UNIT].lower() in ("seats", "s%")


def poll_table(block: Sheet) -> PollTable:
    """Return one of a sheet's blocks as a table of polls."""
    first, *labels = block.headings
    # A first column without a name only numbers the rows.
    columns = [ColumnName(first)]
    columns += [ColumnName(label or f"column {number}") for number, label in enumerate(labels, 2)]
    rows = {}
    for line, row in block.body.items():
        if sum(map(bool, row)) == 1 and line == max(block.rows):
            continue  # a note below the table
        cells = zip(row if block.fits(row) else (), columns, strict=False)
        rows[line] = [PollCell(cell, (column,)) for cell, column in cells]
    return PollTable(block.source, columns, rows, guessed_encoding=block.guessed_encoding)


def with_rows_of_polls(sheet: Sheet) -> Sheet:
    """Return a sheet as it is; or turned, if it has a column for each poll."""
    roles = {heading_role(row[0], {}) for row in islice(sheet.rows.values(), MAX_TITLE_ROWS)}
    is_turned = ColumnRole.POLLSTER in roles and not roles.isdisjoint(DATE_ROLES)
    found = sheet.rows[sheet.find_headings(lambda cell: heading_role(cell, {}))]
    is_upright = sum(bool(heading_role(cell, {})) for cell in found) > 1
    return sheet.turned() if is_turned and not is_upright else sheet


def heading_role(heading: str, aliases: Mapping[str, str]) -> ColumnRole | None:
    """Return the role of a ``heading`` by which a table can be recognised; else None."""
    role = role_of(ColumnName(heading), aliases)
    return None if role is ColumnRole.IGNORE else role


def role_of(column: ColumnName, aliases: Mapping[str, str]) -> ColumnRole | None:
    """Return a column's role by the user's word, or else by its heading; None for a list's."""
    if alias := find_alias(aliases, *column):
        return next((role for role in ColumnRole if alias == ROLE_PREFIX + role), None)
    is_party = column.title and column.label.isupper()  # "N" may be Nowoczesna, and no sample
    return None if is_party else match_role(column.label)[0]


def poll_rows(table: PollTable, aliases: Mapping[str, str], pollster: str = "") -> list[PollRow]:
    """Return a table's polls, wide or long; ``pollster`` is that of rows which name none.

    Raises
    ------
    RecordError
        With the columns found, if none has the date or the pollster.
    """
    layout = _find_layout(table, aliases)
    _require_roles(table, layout, pollster)
    rows = [layout.read_row(table, line, pollster) for line in table.rows]
    if ColumnRole.PARTY in layout.columns:
        return _widen(rows)
    polls = {*map(_poll_fields, rows)}
    has_row_for_each_party = ColumnRole.SHARE in layout.columns and len(rows) > 2 * len(polls)
    if has_row_for_each_party:
        raise _missing_roles(table, [ColumnRole.PARTY])
    return rows


@dataclass
class _TableLayout:
    """The column for each role, the columns that may hold figures, and those of a split date."""

    columns: dict[ColumnRole, ColumnName] = field(default_factory=dict)
    figure_columns: set[ColumnName] = field(default_factory=set)
    date_parts: list[ColumnName] = field(default_factory=list)

    def read_row(self, table: PollTable, line: int, default_pollster: str) -> PollRow:
        cells = table.rows[line]
        texts = {column: cell.text for cell in cells for column in cell.columns}
        fields = {role: texts.get(column, "") for role, column in self.columns.items()}
        if self.date_parts:
            fields[ColumnRole.DATE] = "-".join(texts.get(column, "") for column in self.date_parts)
        name = fields.get(ColumnRole.POLLSTER, "")
        if name and "/" in self.columns[ColumnRole.POLLSTER].label:  # "Polling firm/Commissioner"
            name = name.partition("/")[0].strip()
        fields[ColumnRole.POLLSTER] = name or default_pollster
        figures = [cell for cell in cells if cell.columns[0] in self.figure_columns]
        return PollRow(table, line, fields, figures)


def _find_layout(table: PollTable, aliases: Mapping[str, str]) -> _TableLayout:
    layout = _TableLayout()
    for column in sorted(table.columns, key=lambda column: _precedence(column, aliases)):
        role = role_of(column, aliases)
        if role is None or role in REPEATABLE_ROLES:
            layout.figure_columns.add(column)
        elif role is not ColumnRole.IGNORE:
            layout.columns.setdefault(role, column)
    if DATE_ROLES.isdisjoint(layout.columns):
        layout.date_parts = _date_parts(table)
    return layout


def _date_parts(table: PollTable) -> list[ColumnName]:
    """Return the columns of the year, the month and the day, if a table has all three."""
    columns, parts = {name.label.lower(): name for name in table.columns}, ("year", "month", "day")
    return [columns[part] for part in parts] if columns.keys() >= {*parts} else []


def _precedence(column: ColumnName, aliases: Mapping[str, str]) -> int:
    return -1 if find_alias(aliases, *column) else match_role(column.label)[1]


def _require_roles(table: PollTable, layout: _TableLayout, pollster: str) -> None:
    roles = set(layout.columns)
    missing = []
    if not roles & DATE_ROLES and not layout.date_parts:
        missing.append(ColumnRole.DATE)
    if ColumnRole.POLLSTER not in roles and not pollster:
        missing.append(ColumnRole.POLLSTER)
    if ColumnRole.PARTY in roles and not roles & {ColumnRole.SHARE, ColumnRole.SEATS}:
        missing.append(ColumnRole.SHARE)
    if missing:
        raise _missing_roles(table, missing)


def _missing_roles(table: PollTable, missing: Sequence[ColumnRole]) -> RecordError:
    remedy = " ".join(f'--column "HEADING={role}"' for role in missing)
    if ColumnRole.POLLSTER in missing:
        remedy += ", or --pollster NAME if one made them all"
    found = shorten(
        ", ".join(column.label for column in table.columns), MAX_LISTED, placeholder=" …"
    )
    message = f"no column is known to hold the {join_list(missing)}; found: {found}. Add {remedy}"
    return file_error(table.source, message)


def _poll_fields(row: PollRow) -> tuple[str, ...]:
    """Return what the rows of one poll share in a long table."""
    varying = (ColumnRole.PARTY, ColumnRole.SHARE, ColumnRole.SEATS)
    return tuple(text for role, text in row.fields.items() if role not in varying)


def _widen(rows: Sequence[PollRow]) -> list[PollRow]:
    """Join the rows of a long table, which has one for each party of a poll."""
    polls: dict[tuple[str, ...], PollRow] = {}
    for row in rows:
        poll = polls.setdefault(_poll_fields(row), replace(row, figures=[]))
        figure = row.fields.get(ColumnRole.SHARE, row[ColumnRole.SEATS])
        if row[ColumnRole.PARTY]:
            poll.figures.append(PollCell(figure, (ColumnName(row[ColumnRole.PARTY]),)))
    return [*polls.values()]


def figure_columns(rows: Iterable[PollRow]) -> list[ColumnName]:
    """Return the columns that may hold figures in some rows, each once."""
    cells = (cell for row in rows for cell in row.figures)
    names = (column for cell in cells for column in (*cell.columns, cell.group))
    return [*dict.fromkeys(filter(None, names))]
