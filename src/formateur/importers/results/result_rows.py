"""Which rows of a table of results count: those of the elected, of one year, or of the country.

That some rows fill the chamber only makes them worth asking about: the first candidates on each
ballot fill it too, and so does the last election.
"""

import re
from collections import Counter
from collections.abc import Sequence
from datetime import date

from formateur.importers.results.result_headings import (
    MARK,
    NOT_WON_HEADING,
    OTHER_PARTY_HEADING,
    VOTE_HEADING,
    WON,
    heading_words,
    without_other_years,
)
from formateur.importers.results.result_table import YEAR, ResultColumns, ResultTable, Rows
from formateur.spelling import fold_text
from formateur.syntax.seat_words import TOTAL, match_seat_word

MAX_SELECTIONS = 60
MAX_DIGITS = 12  # of a number of votes
TOLERANCE = 0.1  # of the chamber's size, within which a total is taken to fit it
TIME = re.compile(r".*(\b(19|20)\d\d\b|\d:\d\d|\d ?[ap]m\b|\d[./]\d\d?[./]\d).*")  # or a date


def fits(total: int, size: int) -> bool:
    """Return whether a ``total`` of seats is about the ``size`` of the chamber."""
    return abs(total - size) <= TOLERANCE * size


def selectable_values(table: ResultTable, index: int) -> list[str]:
    """Return the values by which a column may select rows; none if it has too many."""
    values = [*dict.fromkeys(filter(None, table.columns[index]))]
    return values if len(values) <= min(MAX_SELECTIONS, len(table.rows) / 2) else []


def select_rows(
    table: ResultTable, columns: ResultColumns, free: Sequence[int], size: int, day: date
) -> list[ResultColumns]:
    """Return some ``columns`` with each selection of rows that may be meant, or else as they are.

    The ``free`` columns may select; ``size`` is the chamber's, and ``day`` the result's.
    """
    found: list[ResultColumns] = []
    for index in free:
        groups = [
            columns._replace(only=(index, value)) for value in selectable_values(table, index)
        ]
        if columns.seats is None:
            found += _select_members(table, groups, size, day)
        else:
            found += _select_counts(table, groups, size, day)
    signs = {group: _signs_of_winning(table, group) for group in found}
    return [group for group in found if signs[group] == max(signs.values())] or [columns]


def rests_on_bare_mark(table: ResultTable, columns: ResultColumns) -> bool:
    """Return whether members are selected by a "1" or "yes", and nothing shows that they won."""
    is_marked = columns.seats is None and MARK.fullmatch(fold_text(_value(columns)))
    return bool(is_marked) and not _signs_of_winning(table, columns)


def _signs_of_winning(table: ResultTable, columns: ResultColumns) -> int:
    return _says_elected(table, columns) + _have_most_votes(table, columns)


def _select_members(
    table: ResultTable, groups: Sequence[ResultColumns], size: int, day: date
) -> list[ResultColumns]:
    """Return those ``groups`` of a list of people that may be the elected."""
    values = [*map(_value, groups)]
    has_leaders = any(NOT_WON_HEADING.search(fold_text(value)) for value in values)
    if len(table.rows) <= size and not has_leaders:
        return []
    fitting = [group for group in groups if _fits_better(table, group, size)]
    if fitting and all(map(YEAR.fullmatch, values)):
        return without_other_years(groups, _value, day)
    elected = [group for group in groups if _says_elected(table, group)]
    # The candidates of one party or region may be as many as the members.
    return elected or [group for group in fitting if _may_mean_elected(_value(group))]


def _select_counts(
    table: ResultTable, groups: Sequence[ResultColumns], size: int, day: date
) -> list[ResultColumns]:
    """Return those ``groups`` that may each be the result; none if they are to be added up."""
    groups = [group for group in groups if table.total(group)]
    if len(groups) < 2 or not _repeat_parties(table, groups):
        return []
    if all(TIME.fullmatch(_value(group)) for group in groups):
        return without_other_years(groups, _value, day)
    everything = table.parts(groups[0]._replace(only=None))
    for group in groups:
        seats = table.parts(group)
        if seats + seats == everything or match_seat_word(_value(group)) == TOTAL:
            return [group]
    return [*groups] if any(_fits_better(table, group, size) for group in groups) else []


def _repeat_parties(table: ResultTable, groups: Sequence[ResultColumns]) -> bool:
    """Return whether ``groups`` count the same parties anew, and do not just sort them."""
    names = Counter(name for group in groups for name in table.parts(group))
    return sum(times > 1 for times in names.values()) > 1


def _fits_better(table: ResultTable, group: ResultColumns, size: int) -> bool:
    """Return whether a ``group`` of rows fits the chamber; exactly, if all rows nearly do."""
    total, of_all = table.total(group), table.total(group._replace(only=None))
    return total == size != of_all if fits(of_all, size) else fits(total, size)


def _value(columns: ResultColumns) -> str:
    return columns.only[1] if columns.only else ""


def _may_mean_elected(value: str) -> bool:
    return bool(WON.fullmatch(fold_text(value)) or MARK.fullmatch(fold_text(value)))


def _says_elected(table: ResultTable, columns: ResultColumns) -> bool:
    """Return whether the selected rows have a word for winning, or a mark under such a word."""
    if columns.only is None:
        return False
    index, value = columns.only
    heading = heading_words(table.headings[index])
    if OTHER_PARTY_HEADING.search(heading) or not _may_mean_elected(value):
        return False
    return any(map(WON.fullmatch, [fold_text(value), *re.findall(r"\w+", heading)]))


def _have_most_votes(table: ResultTable, columns: ResultColumns) -> bool:
    """Return whether the selected rows are, by some column of districts, the first in each."""
    selected = table.selected(columns)
    for votes, heading in enumerate(table.headings):
        if not VOTE_HEADING.search(heading_words(heading)) or (
            columns.only and columns.only[0] == votes
        ):
            continue
        for district, cells in enumerate(table.columns):
            if len({*cells}) != len(selected):
                continue
            most = _most_votes(table.rows, district, votes)
            if any(most.values()) and _most_votes(selected, district, votes) == most:
                return True
    return False


def _most_votes(rows: Rows, district: int, votes: int) -> dict[str, int]:
    """Return by district the highest number of votes among some ``rows``."""
    most: dict[str, int] = {}
    for row in rows:
        digits = re.sub(r"\D", "", row[votes])[:MAX_DIGITS]
        most[row[district]] = max(most.get(row[district], 0), int(digits or 0))
    return most
