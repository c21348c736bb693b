"""The tables of results in a sheet: there may be several, one below or beside the other."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

from formateur.editing.party_matching import PartyMatcher
from formateur.importers.results.result_columns import (
    MAX_NUMBER_COLUMNS,
    NAMES_SAMPLED,
    find_readings,
    party_column,
    share_on_record,
    text_columns,
)
from formateur.importers.results.result_table import ResultTable, Rows, is_number
from formateur.storage.formats.sheets import Sheet
from formateur.syntax.name_slots import MAX_NAME_WORDS
from formateur.syntax.seat_words import INDEPENDENT, match_seat_word


def find_blocks(sheet: Sheet, matcher: PartyMatcher) -> list[ResultTable]:
    """Return the tables of a sheet, with a row for each party or member; there is at least one."""
    blocks = _stacked(sheet)
    if not any(has_parties(block, matcher) and find_readings(block, matcher) for block in blocks):
        is_short = len(sheet.rows) <= MAX_NUMBER_COLUMNS
        turned = ResultTable.of([*sheet.turned().rows.values()]) if is_short else None
        if turned and has_parties(turned, matcher) and find_readings(turned, matcher):
            blocks = [turned]
        else:
            blocks = [_with_parties(block, matcher) for block in blocks]
    return [part for block in blocks for part in _side_by_side(block, matcher)]


def has_parties(table: ResultTable, matcher: PartyMatcher) -> bool:
    """Return whether a table has a column with a party that is on record."""
    return bool(share_on_record(table.columns[party_column(table, matcher)], matcher))


def _stacked(sheet: Sheet) -> list[ResultTable]:
    """Return the tables that stand one below the other.

    Gaps, titles and repeated headings also stand within one table. So another begins only where
    the same names come again, or under other headings.
    """
    whole = ResultTable.of([*sheet.rows.values()])
    has_figures = len(text_columns(whole)) < len(whole.headings)
    blocks: list[Rows] = []
    headings: list[str] = []
    for rows, is_apart in _segments(sheet, whole):
        table = ResultTable.of(rows)
        own = table.headings if has_figures and is_apart and table.rows else []
        if not blocks or (sum(map(bool, own)) > 1 and own != headings):
            blocks.append(rows)
            headings = table.headings
            continue
        is_headed = _first_cell(table.headings) == _first_cell(headings) != ""
        if not _repeats(blocks[-1], rows):
            blocks[-1] += table.rows if is_headed else rows
        elif is_headed or not any(headings):
            blocks.append(rows)
        else:
            blocks.append([[table.title], headings, *(row for row in rows if any(row[1:]))])
    return [*map(ResultTable.of, blocks)]


def _segments(sheet: Sheet, whole: ResultTable) -> Iterator[tuple[Rows, bool]]:
    """Yield the rows from each gap, title or heading on, and whether they stand apart."""
    rows: Rows = []
    has_entry, is_apart = False, True
    for above, line in pairwise([0, *sheet.rows]):
        row = sheet.rows[line]
        is_title = len(whole.headings) > 1 and sum(map(bool, row)) == 1
        is_heading = _first_cell(row) == _first_cell(whole.headings)
        if has_entry and (line > above + 1 or is_title or is_heading):
            yield rows, is_apart
            rows, has_entry, is_apart = [], False, line > above + 1 or is_title
        rows.append(row)
        has_entry = has_entry or not (is_title or is_heading)
    yield rows, is_apart


def _first_cell(row: list[str]) -> str:
    return next(filter(None, row), "").casefold()


def _repeats(earlier: Rows, rows: Rows) -> bool:
    """Return whether most ``rows`` have the words of ``earlier`` ones, which have them once."""
    known, names = _names(earlier), {*_names(rows)}
    is_unique = 2 * len({*known}) > len(known)  # unlike the parties of a list of members
    return is_unique and 2 * len(names & {*known}) > max(len(names), 2)


def _names(rows: Rows) -> list[tuple[str, ...]]:
    names = []
    for row in rows:
        if sum(map(bool, row)) > 1:
            names.append(tuple(cell for cell in row if cell and not is_number(cell)))
    return names


def _side_by_side(table: ResultTable, matcher: PartyMatcher) -> Iterator[ResultTable]:
    """Yield the tables that stand beside each other, each with its own column of parties."""
    texts, starts = text_columns(table), [0]
    for previous, index in pairwise(texts):
        heading = table.headings[index]
        is_apart = not any(table.columns[index - 1]) or heading in table.headings[:index]
        has_figures = any(map(any, table.columns[previous + 1 : index]))
        if is_apart and has_figures and share_on_record(table.columns[index], matcher):
            starts.append(index)
    for start, stop in pairwise([*starts, len(table.headings)]):
        rows = [row[start:stop] for row in table.rows if any(row[start:stop])]
        yield ResultTable(table.headings[start:stop], rows, table.title if len(starts) == 1 else "")


def _with_parties(table: ResultTable, matcher: PartyMatcher) -> ResultTable:
    """Return a ``table`` with a column of parties, if they stand behind the members' names."""
    for index in text_columns(table):
        cells = table.columns[index]
        sample = [_party_behind(cell, matcher) for cell in cells[:NAMES_SAMPLED]]
        if share_on_record(sample, matcher) * sum(map(bool, sample)) > NAMES_SAMPLED / 2:
            rows = [[*row, _party_behind(row[index], matcher)] for row in table.rows]
            headings = [*table.labels, f"Party, from {table.labels[index]}"]
            return replace(table, headings=headings, rows=rows)
    return table


def _party_behind(cell: str, matcher: PartyMatcher) -> str:
    """Return the party in "Ann Lee (Liberal)" or "Lee, Ann Liberal/Libéral"; else nothing."""
    if brackets := re.fullmatch(r".+? \((.+)\)", cell):
        return brackets[1]
    words = cell.split()[-MAX_NAME_WORDS:]
    for start in range(1, len(words)):
        name = " ".join(words[start:])
        if matcher.is_on_record(name) or match_seat_word(name.partition("/")[0]) == INDEPENDENT:
            return name
    for start in reversed(range(1, len(words) - 1)):
        name = " ".join(words[start:])
        if matcher.propose(name).holder in matcher.parties:
            return name
    return ""
