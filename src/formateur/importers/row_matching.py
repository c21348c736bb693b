"""The party of each imported row of seats, by one `MatchList` for a polity."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from formateur.editing.match_list import HOW_TO_CHOOSE, Ask, ListedName, MatchList, require_names
from formateur.editing.party_matching import LEFT_OUT, PartyMatch, PartyMatcher
from formateur.editing.table_rows import Imported, Row
from formateur.editing.writing import FileDraft
from formateur.formatting import join_list
from formateur.storage.party_aliases import NEW_PARTY
from formateur.syntax.seat_words import VACANT


def match_parties(
    imported: Imported, choices: Mapping[str, str], today: date, ask: Ask | None = None
) -> Imported:
    """Return an import with the party of each row of seats, and one row for a party and chamber.

    Parameters
    ----------
    imported
        Its notes, doubts and aliases are extended. Nothing is written.
    choices
        The result of `parse_choices`.
    today
        The day whose parties are meant.
    ask
        Has the list of matches confirmed, if one is doubtful. Otherwise each doubt is kept.

    Raises
    ------
    FormateurError
        If a choice has a name that the table lacks, or a party that the record lacks.
    """
    seats = [row for row in imported.rows if "seats" in row.cells]
    require_names(choices, [name for row in seats for name in row.party_names])
    result = replace(imported, rows=[row for row in imported.rows if "seats" not in row.cells])
    for polity_id in dict.fromkeys(row.polity for row in seats):
        rows = [row for row in seats if row.polity == polity_id]
        matches = MatchList(PartyMatcher.remembering(FileDraft.open(polity_id).on(today)))
        for row in rows:
            _add_row(matches, row, is_foreign=imported.has_foreign_names)
        matches.apply_choices(choices)
        if ask and any(item.match.doubt for item in matches.items):
            matches.confirm(ask)
        doubts = matches.doubts()
        for group in _by_party(rows, matches.items):
            result.rows += _add_up(group, matches, doubts, is_foreign=imported.has_foreign_names)
        result.notes = [*result.notes, *matches.notes()]
        if doubts:
            result.doubts = [*result.doubts, *doubts, HOW_TO_CHOOSE]
        if aliases := matches.aliases():
            result.aliases = {**result.aliases, polity_id: aliases}
    return result


def _add_row(matches: MatchList, row: Row, *, is_foreign: bool) -> None:
    """Add a ``row`` to the ``matches``, with what its other cells say of its party."""
    item = matches.add(row.party_names, int(row["seats"]))
    if row["side"] == VACANT:
        item.match = PartyMatch(VACANT)
    if item.match.holder != NEW_PARTY:
        return
    matcher = matches.matcher
    found = {matcher.propose(part).holder for part in row.partners}
    if partners := [key for key in matcher.situation.parties if key in found]:
        doubt = f"{item.name!r} is a joint list with {matcher.list_labels(partners)}"
        item.match = PartyMatch(max(partners, key=matcher.situation.seats_of), doubt)
    elif row["name"] and not is_foreign:  # that column is how a user defines a party
        item.match = replace(item.match, doubt=matcher.doubt_new_name(row["name"]))


def _by_party(
    rows: Sequence[Row], items: Sequence[ListedName]
) -> list[list[tuple[Row, ListedName]]]:
    """Group the ``rows`` of one party in one count, each with its match."""
    groups: dict[object, list[tuple[Row, ListedName]]] = {}
    for row, item in zip(rows, items, strict=True):
        if item.match.holder != LEFT_OUT:
            party = item.match.name or item.match.holder or row.line
            key = (party, row["chamber"], row["election"], row["as_of"])
            groups.setdefault(key, []).append((replace(row, match=item.match), item))
    return [*groups.values()]


def _add_up(
    group: Sequence[tuple[Row, ListedName]],
    matches: MatchList,
    doubts: list[str],
    *,
    is_foreign: bool,
) -> list[Row]:
    """Return the rows of a ``group`` as one; add to the ``doubts`` if nobody has said that."""
    rows, unstated = [], []
    for row, item in group:
        rows.append(row)
        if not (item.is_stated or item.match.doubt or matches.matcher.recall(*item.names)):
            unstated.append(repr(row["party"]))
    is_repeated = len(unstated) > 1 or len({row["party"] for row in rows}) < len(rows)
    if is_repeated and not is_foreign:
        return rows  # a row stands twice, which is refused with its line
    if len(unstated) > 1:
        doubts.append(f"{join_list(unstated)} are added up as one party.")
    seats = sum(int(row["seats"]) for row in rows)
    return [replace(rows[0], cells={**rows[0].cells, "seats": str(seats)})]
