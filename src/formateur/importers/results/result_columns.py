"""Which columns of a table hold the parties and their seats: a proposal for the user to confirm.

Headings come in any language, so the cells decide first. The parties are in the column with most
names on record. The seats are what adds up to the chamber: a column of numbers, two of them
or the rows themselves; of the whole table or only of the elected, of one year or of the whole
country. Which rows count is never guessed, since the first on each ballot fill a chamber too.

>>> import formateur as fm
>>> matcher = PartyMatcher(fm.load("Austria").on("2020-06-01"))
>>> rows = [["1", "ÖVP", "900", "80", "100"], ["2", "SPÖ", "700", "75", "83"]]
>>> propose_columns(ResultTable(["", "", "", "", ""], rows), matcher)
ResultColumns(party=1, seats=4, only=None, more_seats=None)
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, combinations
from typing import NamedTuple

from formateur.editing.elections import elected_chamber
from formateur.editing.party_matching import PartyMatcher
from formateur.errors import FormateurError, suggest
from formateur.formatting import fold_text, join_list
from formateur.importers.results.result_cells import Sheet
from formateur.importers.results.result_table import (
    YEAR,
    ResultColumns,
    ResultTable,
    find_total,
    is_number,
    parse_seats,
    transposed,
)
from formateur.storage.party_aliases import find_alias
from formateur.syntax.name_slots import MAX_NAME_WORDS
from formateur.syntax.seat_words import INDEPENDENT, TOTAL, match_seat_word

# Patterns for a part of a heading, in lower case and without accents.
PARTY_HEADING = re.compile(
    r"part(y|ei|i|ij)|\blist|group|grup|fra[ck]ti|caucus|affiliation|stran[ak]|erakond|puolue"
    r"|komitet|nuance|candidatura|парти|κομμα|党|정당|מפלגה|حزب"
)
OTHER_PARTY_HEADING = re.compile(r"second|runner|trailing|loser|previous|former|incumbent|sitting")
WINNER_HEADING = re.compile(r"winn|first|leading|elected")
SEAT_HEADING = re.compile(
    r"seat|\bwon\b|\bmps\b|members|elected|manda[at]|sitze|zetel|siege|\belus\b|escan|seggi|eletti"
    r"|d[ei]put|eleit|paik[ak]|kohad|kohti|kresl|vekil|kursi|мандат|мест|εδρ|議席|의석|מנדט|مقاعد"
)
VOTE_HEADING = re.compile(
    r"vot[eoi]|ballot(?! ?(order|pos|n[ou]))"
    r"|stimm|stemm|voix|suffrag|rost|g.os|hlas|szavaz|aani|haal|голос|ψηφ|票|קולות"
)
NO_SEAT_HEADING = re.compile(
    r"%|\+|±|per ?cent|pro[zc]ent|share|change|diff|gain|los[st]|prev|before|\blast\b|vorperiode"
    r"|outgoing|dissolution|contested|candidates|\b(id|nr|no|code|rank)\b"
)
NOT_WON_HEADING = re.compile(r"lead|ahead|project|forecast")
# Patterns for a whole cell. A mark says no more than its heading does.
WON = re.compile(r"won|win|winner|elected|elue?|gewahlt|eleit[oa]|elect[oa]|elett[oa]|gekozen")
MARK = re.compile(r"y|yes|true|1|x|\*|ja|oui|si|sim|tak")
ONLY = "only "  # begins the role of a column by which rows are selected
ROLES = ("party", "seats", "more seats", "ignore")
NAMES_SAMPLED = 12  # of a column, the most frequent
MAX_TEXT_COLUMNS, MAX_NUMBER_COLUMNS, MAX_SELECTIONS = 40, 60, 60
MAX_DIGITS = 12  # of a number of votes
MAX_GROWTH = 1.5  # of a chamber; more rows than that are candidates, and not members
TOLERANCE = 0.1  # of the chamber's size, within which a total is taken to fit it


class NoSeatsError(FormateurError):
    """No column of a table seems to hold seats; ``party`` is the likeliest one of parties."""

    def __init__(self, table: ResultTable, party: int) -> None:
        top = [*table.headings, *chain(*table.rows[:2])]
        has_votes = any(VOTE_HEADING.search(_words(cell)) for cell in top)
        found = "has votes, but no seats" if has_votes else "seems to have no seats"
        super().__init__(
            f"the table {found}. An election needs the seats won, not votes: "
            "a row for each party with its seats, or a row for each elected member"
        )
        self.party = party


class OpenSelectionError(FormateurError):
    """The question which rows count; each of the ``choices`` would fill the chamber."""

    def __init__(self, table: ResultTable, choices: Sequence[ResultColumns]) -> None:
        selections = filter(None, (columns.only for columns in choices))
        named = [f"“{table.labels[index]}: {value}”" for index, value in selections]
        super().__init__(
            f"the rows with {join_list(named, 'or')} would fill the chamber, but nothing shows "
            "that they are the result. Say which rows count"
        )
        self.choices = choices


class _Reading(NamedTuple):
    """Some ``columns``, the ``total`` of their seats, and whether more than that suggests them.

    ``signs_of_winning`` counts the reasons to take the selected rows for those of the elected.
    """

    columns: ResultColumns
    total: int
    is_likely: bool
    signs_of_winning: int = 0


def choose_sheet(sheets: Sequence[Sheet], matcher: PartyMatcher) -> Sheet:
    """Return the sheet whose seats fit best; turned, if it has a column for each party."""
    size = elected_chamber(matcher.situation).whole.members
    misfits: list[tuple[int, Sheet]] = []
    for sheet in sheets:
        turned = transposed(sheet) if len(sheet) <= MAX_NUMBER_COLUMNS else []
        for candidate in filter(None, (sheet, turned)):
            table = ResultTable.of(candidate)
            try:
                columns = propose_columns(table, matcher)
            except OpenSelectionError as question:
                columns = question.choices[0]
            except NoSeatsError:
                continue
            has_parties = share_on_record(table.columns[columns.party], matcher) > 0
            if candidate is sheet or (has_parties and columns.seats is not None):
                misfits.append((abs(_total(table, columns) - size), candidate))
    return (
        min(misfits, key=lambda misfit: misfit[0])[1]
        if misfits
        else _with_parties(sheets[0], matcher)
    )


def _with_parties(sheet: Sheet, matcher: PartyMatcher) -> Sheet:
    """Return a ``sheet`` with a column of parties, if they stand behind the members' names."""
    table = ResultTable.of(sheet)
    for index in text_columns(table):
        cells = table.columns[index]
        sample = [_party_behind(cell, matcher) for cell in cells[:NAMES_SAMPLED]]
        if share_on_record(sample, matcher) * sum(map(bool, sample)) > NAMES_SAMPLED / 2:
            rows = [[*row, _party_behind(row[index], matcher)] for row in table.rows]
            return [[*table.labels, f"Party, from {table.labels[index]}"], *rows]
    return sheet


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


def propose_columns(
    table: ResultTable, matcher: PartyMatcher, roles: Mapping[str, str] | None = None
) -> ResultColumns:
    """Return the columns that most likely hold the result.

    ``roles`` are what the user says of some columns, by their labels: "party", "seats",
    "more seats", "ignore", or "only VALUE".

    Raises
    ------
    NoSeatsError
        If nothing adds up to seats.
    OpenSelectionError
        If only some rows count, and the table does not show which.
    FormateurError
        If the table lacks a column of the ``roles``, or a role is none of these.
    """
    given = _roles_by_column(table, roles or {})
    stated = {role: index for index, role in given.items()}
    free = [index for index in range(len(table.headings)) if index not in given]
    party = stated["party"] if "party" in stated else _party_column(table, free, matcher)
    only = None
    for role, index in stated.items():
        if role.startswith(ONLY):
            only = index, role.removeprefix(ONLY)
    columns = ResultColumns(party, stated.get("seats"), only, stated.get("more seats"))
    if columns.seats is not None:
        return columns
    size = elected_chamber(matcher.situation).whole.members
    free = [index for index in free if index != party]
    readings = [*_readings(table, columns, free, matcher)]
    if columns.more_seats is None:
        readings += _sums(table, readings, size)
    if only is None:
        readings += _selections(table, readings, free, size)
        readings += _rows_of_seats(table, party, free)
    best = _best_reading(table, readings, size)
    if best is None:
        raise NoSeatsError(table, party)
    if only is None and best.columns.only:
        _require_clear_selection(table, best, readings, size)
    return best.columns


def share_on_record(cells: Sequence[str], matcher: PartyMatcher) -> float:
    """Return how much of the most frequent names among some cells are a party's, from 0 to 1."""
    names = Counter(cell for cell in cells if cell and not is_number(cell))
    frequent = dict(names.most_common(NAMES_SAMPLED))
    known = sum(rows for name, rows in frequent.items() if matcher.is_on_record(name))
    return known / sum(frequent.values()) if frequent else 0


def text_columns(table: ResultTable) -> list[int]:
    """Return the first columns that hold more words than figures."""
    found = []
    for index, cells in enumerate(table.columns):
        if 2 * sum(map(is_number, cells)) < sum(map(bool, cells)):
            found.append(index)
    return found[:MAX_TEXT_COLUMNS]


def selectable_values(table: ResultTable, index: int) -> list[str]:
    """Return the values by which a column may select rows; none if it has too many."""
    values = [*dict.fromkeys(filter(None, table.columns[index]))]
    return values if len(values) <= min(MAX_SELECTIONS, len(table.rows) / 2) else []


def _roles_by_column(table: ResultTable, roles: Mapping[str, str]) -> dict[int, str]:
    numbers = {label: str(index) for index, label in enumerate(table.labels)}
    given: dict[int, str] = {}
    for label, role in roles.items():
        number = find_alias(numbers, label)
        if number is None:
            raise FormateurError(f"--column: the table has no {label!r}; {suggest(label, numbers)}")
        if role not in ROLES and not role.startswith(ONLY):
            raise FormateurError(f"--column: {role!r} is not one of {', '.join(ROLES)}, only VALUE")
        if role != "ignore" and role in given.values():
            raise FormateurError(
                f"--column: two columns are {role!r}; a second one of seats is 'more seats'"
            )
        given[int(number)] = role
    return given


def _party_column(table: ResultTable, free: Sequence[int], matcher: PartyMatcher) -> int:
    def score(index: int) -> float:
        heading, cells = _words(table.headings[index]), table.columns[index]
        if len({*cells}) == 1 < len(cells):
            return -1  # it tells no rows apart
        points = share_on_record(cells, matcher)
        if PARTY_HEADING.search(heading):
            points += 0.5
        if points and WINNER_HEADING.search(heading):
            points += 0.5
        if OTHER_PARTY_HEADING.search(heading) or re.search("alliance|coalition", heading):
            points -= 0.75
        return points

    return max((index for index in text_columns(table) if index in free), key=score, default=0)


def _readings(
    table: ResultTable, by_rows: ResultColumns, free: Sequence[int], matcher: PartyMatcher
) -> Iterator[_Reading]:
    """Yield the reading ``by_rows`` if a row may be a member, and one for each column of counts."""
    names = table.columns[by_rows.party]
    has_parties = PARTY_HEADING.search(_words(table.headings[by_rows.party]))
    may_be_members = by_rows.more_seats is None and 2 * len({*names}) <= len(names)
    if may_be_members and (has_parties or share_on_record(names, matcher)):
        yield _Reading(by_rows, _total(table, by_rows), _has_members(table))
    for index in free[:MAX_NUMBER_COLUMNS]:
        heading = _words(table.headings[index])
        is_named, is_votes = bool(SEAT_HEADING.search(heading)), VOTE_HEADING.search(heading)
        if NO_SEAT_HEADING.search(heading) or (is_votes and not is_named):
            continue
        columns = by_rows._replace(seats=index)
        total = _total(table, columns)
        # One wrong figure among the seats is to be named, and not to hide their column.
        has_wrong_figure = is_named and not is_votes and any(map(parse_seats, table.columns[index]))
        if total or has_wrong_figure:
            yield _Reading(columns, total, is_named)


def _sums(table: ResultTable, readings: Sequence[_Reading], size: int) -> list[_Reading]:
    """Return the readings in which two columns of seats fill the chamber together."""
    parts = {}
    for reading in readings:
        index = reading.columns.seats
        if index is None or not (reading.is_likely and reading.total):
            continue
        if not NOT_WON_HEADING.search(_words(table.headings[index])):
            parts[index] = reading
    totals, found = [reading.total for reading in parts.values()], []
    for first, second in combinations(parts, 2):
        if YEAR.findall(table.headings[first]) != YEAR.findall(table.headings[second]):
            continue
        columns = parts[first].columns._replace(more_seats=second)
        total = _total(table, columns)
        if total in totals:  # the table has their sum, which is not to be added to a part
            return []
        found.append(_Reading(columns, total, is_likely=True))
    return _fitting_better(found, [*parts.values()], size)


def _has_members(table: ResultTable) -> bool:
    """Return whether the rows are people or seats, and not the votes of each party in each area."""
    texts = [table.columns[index] for index in text_columns(table)]
    has_votes = any(VOTE_HEADING.search(_words(heading)) for heading in table.headings)
    return not has_votes or any(len({*cells}) > 0.7 * len(cells) for cells in texts)


def _selections(
    table: ResultTable, readings: Sequence[_Reading], free: Sequence[int], size: int
) -> list[_Reading]:
    """Return those ``readings`` that are too large, each with the rows that may be meant."""
    likely = [reading for reading in readings if reading.is_likely]
    if any(reading.total == size for reading in likely):
        return []
    found = []
    for reading in likely:
        if reading.total < size:
            continue
        for only in _selectors(table, free):
            index, value = only
            columns = reading.columns._replace(only=only)
            # Else the candidates of one party or region would do, who may be as many.
            is_telling = _may_mean_elected(value) or YEAR.search(value)
            if index not in columns.of_seats and (is_telling or columns.seats is not None):
                found.append(_Reading(columns, _total(table, columns), is_likely=True))
    selections = []
    for reading in _fitting_better(found, likely, size):
        signs = _says_elected(table, reading.columns) + _have_most_votes(table, reading.columns)
        selections.append(reading._replace(signs_of_winning=signs))
    return selections


def _fitting_better(
    found: Sequence[_Reading], plain: Sequence[_Reading], size: int
) -> list[_Reading]:
    """Return the readings ``found`` that fit; exactly, if a ``plain`` one nearly does."""
    if any(_fits(reading, size) for reading in plain):  # the chamber may have changed a little
        return [reading for reading in found if reading.total == size]
    return [reading for reading in found if _fits(reading, size)]


def _may_mean_elected(value: str) -> bool:
    return bool(WON.fullmatch(fold_text(value)) or MARK.fullmatch(fold_text(value)))


def _says_elected(table: ResultTable, columns: ResultColumns) -> bool:
    """Return whether the selected rows have a word for winning, or a mark under such a word."""
    if columns.only is None:
        return False
    index, value = columns.only
    heading = _words(table.headings[index])
    if OTHER_PARTY_HEADING.search(heading) or not _may_mean_elected(value):
        return False
    return any(map(WON.fullmatch, [fold_text(value), *re.findall(r"\w+", heading)]))


def _have_most_votes(table: ResultTable, columns: ResultColumns) -> bool:
    """Return whether the selected rows are, by some column of districts, the first in each."""
    selected = table.selected(columns)
    for votes, heading in enumerate(table.headings):
        if not VOTE_HEADING.search(_words(heading)) or (columns.only and columns.only[0] == votes):
            continue
        for district, cells in enumerate(table.columns):
            if len({*cells}) != len(selected):
                continue
            most = _most_votes(table.rows, district, votes)
            if any(most.values()) and _most_votes(selected, district, votes) == most:
                return True
    return False


def _most_votes(rows: Sheet, district: int, votes: int) -> dict[str, int]:
    """Return by district the highest number of votes among some ``rows``."""
    most: dict[str, int] = {}
    for row in rows:
        digits = re.sub(r"\D", "", row[votes])[:MAX_DIGITS]
        most[row[district]] = max(most.get(row[district], 0), int(digits or 0))
    return most


def _require_clear_selection(
    table: ResultTable, best: _Reading, readings: Sequence[_Reading], size: int
) -> None:
    """Raise `OpenSelectionError` if the ``best`` has an equal, or rests on a bare mark."""
    choices, seats = [best.columns], table.count(best.columns)
    for reading in readings:
        is_rival = _rank(table, reading, size) == _rank(table, best, size)
        has_other_rows = reading.columns.only not in (None, best.columns.only)
        if is_rival and has_other_rows and table.count(reading.columns) != seats:
            choices.append(reading.columns)
    only = best.columns.only
    is_marked = best.columns.seats is None and only and MARK.fullmatch(fold_text(only[1]))
    if len(choices) > 1 or (is_marked and not best.signs_of_winning):
        raise OpenSelectionError(table, choices)


def _rows_of_seats(table: ResultTable, party: int, free: Sequence[int]) -> Iterator[_Reading]:
    """Yield the readings of a table that has votes and seats in one column, each in its rows."""
    last = len(table.headings) - 1
    for index, value in _selectors(
        table, [index for index in text_columns(table) if index in free]
    ):
        if SEAT_HEADING.search(_words(value)) and not _may_mean_elected(value):
            columns = ResultColumns(party, min(index + 1, last), (index, value))
            if total := _total(table, columns):
                yield _Reading(columns, total, is_likely=True)


def _selectors(table: ResultTable, free: Sequence[int]) -> Iterator[tuple[int, str]]:
    for index in free:
        for value in selectable_values(table, index):
            yield index, value


def _best_reading(table: ResultTable, readings: Sequence[_Reading], size: int) -> _Reading | None:
    """Return the reading that fits the chamber; else that of an unfinished count or a new size."""

    def misfit(reading: _Reading) -> int:
        return abs(reading.total - size)

    fitting = [reading for reading in readings if _fits(reading, size)]
    if fitting:
        return min(fitting, key=lambda reading: _rank(table, reading, size))
    possible = [reading for reading in readings if reading.total < MAX_GROWTH * size or not size]
    if likely := [reading for reading in possible if reading.is_likely]:
        return min(likely, key=misfit)
    named = [item for item in readings if item.is_likely and item.columns.seats is not None]
    if named:
        return min(named, key=misfit)
    is_bare = len(text_columns(table)) == 1 and len(table.headings) <= 3  # names and figures
    counts = [reading for reading in possible if reading.columns.seats is not None]
    return min(counts, key=misfit) if counts and is_bare else None


def _rank(table: ResultTable, reading: _Reading, size: int) -> tuple[bool, int, int, int]:
    """Return what orders the readings that fit, the best first."""
    seats, only = reading.columns.seats, reading.columns.only
    text = f"{'' if seats is None else table.headings[seats]} {only[1] if only else ''}"
    year = max(map(int, YEAR.findall(text)), default=0)
    return not reading.is_likely, -reading.signs_of_winning, -year, abs(reading.total - size)


def _fits(reading: _Reading, size: int) -> bool:
    return abs(reading.total - size) <= TOLERANCE * size


def _total(table: ResultTable, columns: ResultColumns) -> int:
    """Return the seats that some ``columns`` give, without totals; 0 if they hold other figures."""
    try:
        seats = table.count(columns)
    except FormateurError:
        return 0
    total_row = find_total(seats) if columns.seats is not None else None
    if total_row and total_row != [*seats][-1]:  # a party may well have half of all seats
        total_row = None
    parts = (name for name in seats if name != total_row and match_seat_word(name) != TOTAL)
    return sum(seats[name] for name in parts)


def _words(heading: str) -> str:
    return fold_text(re.sub(r"(?<=[a-z])(?=[A-Z])|_", " ", heading))
