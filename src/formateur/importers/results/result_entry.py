"""From a table to the election that is entered, as the browser and the command line both go.

1. `read_sheet` gives the cells, and `ResultTable.of` the table in them.
2. `propose_columns` says where the parties and the seats are. The user may say otherwise.
3. `list_matches` proposes a party for each name. The user confirms or corrects that list.
4. `election_of` gives the event, which is previewed and kept like any other.
"""

from formateur.editing.elections import UNKNOWN
from formateur.editing.match_list import MatchList
from formateur.editing.party_matching import INDEPENDENTS, LEFT_OUT, PartyMatch, PartyMatcher
from formateur.editing.typed_events import MAX_LISTS, ElectionResult
from formateur.errors import FormateurError
from formateur.importers.results.result_cells import Sheet, read_sheets
from formateur.importers.results.result_columns import choose_sheet, share_on_record, text_columns
from formateur.importers.results.result_table import (
    NO_NAME,
    ResultColumns,
    ResultTable,
    find_total,
)
from formateur.importers.spreadsheet import CENTRAL, CENTRAL_EUROPE, WESTERN
from formateur.storage.party_aliases import NEW_PARTY

MAX_NAME = 94  # characters: those of a typed name, less the mark of a new party
SMALL_SHARE = 1 / 20  # of the seats; a forecast can do without the position of a smaller party


def read_sheet(content: bytes, label: str, matcher: PartyMatcher) -> Sheet:
    """Return the cells of the sheet with the result; the rest is as for `read_sheets`."""
    is_central = matcher.situation.polity.file.code in CENTRAL_EUROPE
    return choose_sheet(read_sheets(content, label, CENTRAL if is_central else WESTERN), matcher)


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
        if name == find_total(seats) and item.match.holder == NEW_PARTY:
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
