"""From a table to the election that is entered, as the browser and the command line both go.

1. `open_table` gives the sheets, and `choose_sheet` and `choose_block` the table in them.
2. `propose_columns` says where the parties and the seats are. The user may say otherwise.
3. `list_matches` proposes a party for each name. The user confirms or corrects that list.
4. `election_of` gives the event, which is previewed and kept like any other.
"""

from collections.abc import Collection, Sequence

from formateur.editing.elections import UNKNOWN
from formateur.editing.match_list import MatchList
from formateur.editing.party_matching import INDEPENDENTS, LEFT_OUT, PartyMatch, PartyMatcher
from formateur.editing.typed_events import MAX_LISTS, ElectionResult
from formateur.errors import FormateurError
from formateur.importers.results.result_blocks import find_blocks, has_parties
from formateur.importers.results.result_columns import find_readings, share_on_record, text_columns
from formateur.importers.results.result_headings import without_other_years
from formateur.importers.results.result_table import NO_NAME, ResultColumns, ResultTable, find_total
from formateur.importers.table_files import ALL_BLOCKS, choose_part, require_spelling
from formateur.storage.formats.sheets import Sheet
from formateur.storage.party_aliases import NEW_PARTY

MAX_NAME = 94  # characters: those of a typed name, less the mark of a new party
SMALL_SHARE = 1 / 20  # of the seats; a forecast can do without the position of a smaller party


def choose_sheet(sheets: Sequence[Sheet], matcher: PartyMatcher) -> Sheet:
    """Return the sheet with the result; raise `OpenQuestionError` if several could have it."""
    if len(sheets) == 1:
        return sheets[0]
    found = {}
    for sheet in sheets:
        if results := results_in(sheet, matcher):
            found[sheet.name] = results[0]
    names = [name for name in found if has_parties(found[name][0], matcher)] or [*found]
    parts, seen = {}, []
    for name in without_other_years(names, str, matcher.day):
        table, columns = found[name]
        if table.parts(columns) not in seen:
            seen.append(table.parts(columns))
            parts[name] = f"“{name}”, with {table.largest(columns)}"
    name = choose_part("--sheet", parts, None) if parts else sheets[0].name
    return next(sheet for sheet in sheets if sheet.name == name)


def results_in(sheet: Sheet, matcher: PartyMatcher) -> list[tuple[ResultTable, ResultColumns]]:
    """Return each block of a sheet that has seats, with its first reading."""
    results = []
    for block in find_blocks(sheet, matcher):
        if readings := find_readings(block, matcher):
            results.append((block, readings[0]))
    return [result for result in results if has_parties(result[0], matcher)] or results


def choose_block(sheet: Sheet, matcher: PartyMatcher, answer: str | None = None) -> ResultTable:
    """Return the table with the result; raise as `choose_part`.

    No title decides between blocks, since it may stand above its table or below.
    """
    blocks = find_blocks(sheet, matcher)
    results = results_in(sheet, matcher) if len(blocks) > 1 else []
    if not results:
        return max(blocks, key=lambda block: (has_parties(block, matcher), len(block.rows)))
    parts, tables = {}, {}
    for number, (table, columns) in enumerate(results, 1):
        title = f"“{table.title}”" if table.title else f"Block {number}"
        parts[str(number)], tables[str(number)] = f"{title}, with {table.largest(columns)}", table
    first, first_columns = results[0]
    if not answer and all(
        table.parts(columns) == first.parts(first_columns) for table, columns in results
    ):
        return first
    if all(table.headings == first.headings for table in tables.values()):
        rows = [row for table in tables.values() for row in table.rows]
        parts[ALL_BLOCKS], tables[ALL_BLOCKS] = "All added up", ResultTable(first.headings, rows)
    return tables[choose_part("--block", parts, answer)]


def require_known_spelling(
    sheet: Sheet, matcher: PartyMatcher, typed: Collection[str] = ()
) -> None:
    """Raise as `require_spelling` for a party with seats that is not on record or ``typed``."""
    if not sheet.guessed_encoding:
        return
    names = []
    for block in find_blocks(sheet, matcher):
        for columns in find_readings(block, matcher):
            names += [name for name in block.parts(columns) if name not in typed]
    matches = [matcher.propose(name) for name in names if not name.isascii()]
    new = [match.name for match in matches if match.holder == NEW_PARTY and not match.partners]
    require_spelling(new, sheet.guessed_encoding)


def list_matches(table: ResultTable, columns: ResultColumns, matcher: PartyMatcher) -> MatchList:
    """Return each name that has seats in a table, the largest first, with its likeliest party.

    Raises
    ------
    FormateurError
        If these columns give no seats, or what cannot be the parties of a chamber.
    """
    seats, label = table.count(columns), table.labels[columns.party]
    if not seats:
        raise FormateurError(f"no party has a seat. {table.describe(columns)}")
    if len(seats) > MAX_LISTS or max(map(len, seats)) > MAX_NAME:
        raise FormateurError(
            f"“{label}” does not seem to hold parties: it may have {MAX_LISTS} names of "
            f"{MAX_NAME} characters; choose another column"
        )
    matches, other_names = MatchList(matcher), _other_names(table, columns.party, matcher)
    for name, won in seats.most_common():
        item = matches.add((name, *other_names.get(name, ())), won)
        if name == find_total(seats) and (item.match.doubt or item.match.holder == NEW_PARTY):
            item.match = PartyMatch(LEFT_OUT, f"{name!r} has as many seats as all others together")
        elif name == NO_NAME:
            item.match = PartyMatch(
                None, f"some rows have nothing under “{label}”, listed as {name}"
            )
    return matches


def _other_names(table: ResultTable, party: int, matcher: PartyMatcher) -> dict[str, list[str]]:
    """Return by name what other columns call the same ``party``, such as one with its letters."""
    names, others = table.columns[party], dict[str, list[str]]()
    for index in text_columns(table):
        pairs = dict.fromkeys(zip(names, table.columns[index], strict=True))
        spellings = {name: other for name, other in pairs if name and other}
        is_one_to_one = len({*spellings.values()}) == len(spellings) >= len(pairs) - 2
        if (
            index != party
            and is_one_to_one
            and share_on_record(table.columns[index], matcher) > 0.3
        ):
            for name, other in spellings.items():
                others.setdefault(name, []).append(other)
    return others


def election_of(matches: MatchList) -> ElectionResult:
    """Return the election with the seats of some matches; raise as `MatchList.results`.

    Nobody is asked where each of a dozen small new parties stands: that is left unknown.
    """
    results = matches.results()
    if not results:
        raise FormateurError("every row is left out; choose the party of each that has seats")
    small = {}
    for name, seats in results.items():
        match = matches.matcher.match(name)
        is_new = match.holder == NEW_PARTY and not (match.partners or INDEPENDENTS.fullmatch(name))
        if is_new and seats < SMALL_SHARE * sum(results.values()):
            small[name] = UNKNOWN
    try:
        data = {"kind": "election", "results": results, "new_lists": small or None}
        return ElectionResult.model_validate(data)
    except ValueError:
        raise FormateurError("these are too many seats for a chamber; they may be votes") from None
