"""Make events of the rows of ``governments.csv`` and ``chambers.csv``.

A row said how things stood on its day ``as_of``, and overruled the library. So it is compared with
the record of that day, as ``update --from`` compares a table with today's. What the library has
gained since gives no event, and a row is never refused for being older than the record.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import date

from formateur.editing.table_rows import DATE_COLUMNS, Row
from formateur.editing.writing import Addition, Data, FileDraft
from formateur.errors import FormateurError, OpenQuestionError, Problem, RecordError
from formateur.importers.row_names import RowNames
from formateur.importers.updates import RowComparison
from formateur.migrations.format_1_parties import todays_party
from formateur.migrations.old_folder import TableRow
from formateur.record.model.event import Subject
from formateur.record.situation import Situation
from formateur.storage.formats.cell_values import find_date_order, parse_count, parse_last_day
from formateur.storage.polities import base_polity

DAY_COLUMNS = (*DATE_COLUMNS, "last_election")
PARTY_COLUMNS = ("party", "president_party", "cabinet", "support")


class OldRowComparison(RowComparison):
    """A comparison in which the rows win, and which has events for all that they say."""

    def _require_newer_holder(
        self, column: str, since: date | None, subjects: Sequence[Subject], holder: str | None
    ) -> None:
        pass

    def _require_newer_seats(self, column: str, what: str, subjects: Sequence[Subject]) -> None:
        pass

    def dissolution(self) -> Data | None:
        """Return the event for the state ``dissolved``, unless the record has that."""
        if self.current.state.dissolution:
            return None
        return {"date": self.as_of, "observed": True, "dissolves": {"sits_on": False}}

    def note(self) -> Data | None:
        """Return the event for a note, unless it went with a change of government."""
        for event in self.draft.written:
            if self.row["note"] in (event.get("note"), event.get("incident")):
                return None
        return {"date": self.as_of, "incident": self.row["note"]}


MakeEvent = Callable[[OldRowComparison], Data | None]


def add_rows(draft: FileDraft, written: Sequence[TableRow]) -> Iterator[tuple[FileDraft, Row]]:
    """Yield a ``draft`` after each event that the rows on its polity add, with that event's row.

    Raises
    ------
    RecordError
        With the cells that are wrong.
    """
    rows = [_plain_row(row) for row in written]
    if problems := [row.fault for row in written if row.fault] or [*_cell_problems(rows)]:
        raise RecordError(problems)
    for group, make_event in _comparisons(rows, draft):
        try:
            addition = _addition(group, make_event, draft)
        except RecordError:
            raise
        except FormateurError as error:  # such as a day before the record begins
            raise RecordError([group[0].problem("row", str(error))]) from None
        if addition:
            draft = draft.add(addition)
            yield draft, group[0]


def _plain_row(written: TableRow) -> Row:
    """Return a row with its days and numbers as `Row` expects them, even after a spreadsheet."""
    cells = dict(written.cells)
    days = [column for column in DAY_COLUMNS if cells.get(column)]
    row = Row(cells, str(written.path), written.line)
    try:
        order = find_date_order((cells[column] for column in days), None)
    except OpenQuestionError:
        message = "its day and its month cannot be told apart; write days as 2026-12-24"
        raise RecordError([row.problem(days[0], message)]) from None
    for column in days:
        cells[column] = str(parse_last_day(cells[column], order, needs_day=True) or cells[column])
    for column in ("seats", "members"):
        if (number := parse_count(row[column])) is not None:
            cells[column] = str(number)
    if row["side"] == "vacant":
        cells |= {"party": "vacant", "name": "", "short": ""}
    if not row["as_of"]:  # `update` always wrote it, but a row may have been added by hand
        cells["as_of"] = str(date.fromtimestamp(written.path.stat().st_mtime))  # noqa: DTZ012
    return row


def _cell_problems(rows: Sequence[Row]) -> Iterator[Problem]:
    for row in rows:
        for column in DAY_COLUMNS:
            if row[column] and not row.day(column):
                yield row.problem(column, f"{row[column]!r} is no day; write it as 2026-12-24")
        for column in ("seats", "members"):
            if column in row.cells and not row[column].isdecimal():
                yield row.problem(column, f"{row[column]!r} is no whole number")
        if "seats" in row.cells and not row["party"]:
            yield row.problem("party", "is empty; fill it in, or delete the row")


def _comparisons(rows: Sequence[Row], draft: FileDraft) -> Iterator[tuple[list[Row], MakeEvent]]:
    """Yield each group of ``rows`` that may give one event, with the method that makes it.

    The seats come first, since they define the new parties that a cabinet may have.
    """
    governments = [row for row in rows if "seats" not in row.cells][-1:]  # only the last counted
    lower = [row for row in rows if "seats" in row.cells and row["chamber"] != "upper"]
    upper = [row for row in rows if "seats" in row.cells and row["chamber"] == "upper"]
    if lower:
        yield [*_as_result(lower, governments, draft), *upper], OldRowComparison.count
    if upper:
        yield upper, OldRowComparison.count
    for row in governments:
        if row["head"] or row["cabinet"] or row["support"] or row["state"]:
            yield [row], OldRowComparison.government
        if row["president"]:
            yield [row], OldRowComparison.head_of_state
        if row["state"] == "dissolved":
            yield [row], OldRowComparison.dissolution
        if row["next_election"]:
            yield [row], OldRowComparison.next_election
        if row["note"]:
            yield [row], OldRowComparison.note


def _as_result(seats: list[Row], governments: Sequence[Row], draft: FileDraft) -> list[Row]:
    """Return the ``seats`` as the result of a ``last_election`` that the record does not have."""
    election = governments[0].day("last_election") if governments else None
    if election is None or election > _day_of(seats[0]):
        return seats
    if election <= (draft.on(_day_of(seats[0])).state.election_day or date.min):
        return seats
    return [replace(row, cells={**row.cells, "election": str(election)}) for row in seats]


def _day_of(row: Row) -> date:
    return date.fromisoformat(row["as_of"])


def _addition(rows: list[Row], make_event: MakeEvent, draft: FileDraft) -> Addition | None:
    """Return what ``rows`` add to a ``draft``; None if the record of their day says the same."""
    situation = draft.on(_day_of(rows[0]))
    if "seats" in rows[0].cells:
        rows = [part for row in rows for part in _seats_by_todays_party(row, situation)]
    else:
        rows = [_with_known_parties(RowNames(rows[0], situation))]
    comparison = OldRowComparison(rows, draft, situation)
    event = make_event(comparison)
    if event is None:
        return None
    # With ``seen``, the merge takes the event as meant, and not as news that the library denies.
    return comparison.addition(event).with_keys(seen=base_polity(draft.name).ends)


def _with_known_parties(names: RowNames) -> Row:
    """Return a government's row with the ids of its parties; format 1 ignored any other name."""
    cells, situation = dict(names.row.cells), names.current
    for column in PARTY_COLUMNS:
        parties = []
        for name in filter(None, names.row[column].split(";")):
            for party in names.matches(todays_party(situation.polity.id, name.strip())):
                parties += _seated_partners(party, situation) or [party]
        is_list = column in ("cabinet", "support")
        cells[column] = ";".join(parties) if is_list or len(parties) == 1 else ""
    return replace(names.row, cells=cells)


def _seats_by_todays_party(row: Row, situation: Situation) -> list[Row]:
    """Return a row of seats under today's id, or one row for each partner of a joint party.

    Format 1 had the CDU/CSU as one party. Its seats are divided as on record if their sum is
    unchanged. Otherwise nobody knows how they are divided, and the party stays one.
    """
    party = todays_party(situation.polity.id, row["party"])
    is_renamed = party != row["party"]
    if party not in (situation.period.known_parties if is_renamed else situation.parties):
        return [replace(row, cells={**row.cells, "party": party})]  # it is matched by its names
    seats = {party: int(row["seats"])}
    if row["chamber"] != "upper" and not row["election"]:
        divided = {key: situation.lower_seats_of(key) for key in _seated_partners(party, situation)}
        if divided and sum(divided.values()) == seats[party]:
            seats = divided
    # The id said who was meant. A name beside it may be another party's today.
    unnamed = {**row.cells, "name": "", "short": "", "wikidata": ""}
    return [
        replace(row, cells={**unnamed, "party": key, "seats": str(seats[key])}) for key in seats
    ]


def _seated_partners(party: str, situation: Situation) -> list[str]:
    """Return the parties that hold the seats of a joint ``party``; none if it has them itself."""
    partners = situation.period.known_parties[party].predecessors
    if len(partners) < 2 or situation.lower_seats_of(party):
        return []
    return [*partners] if all(map(situation.lower_seats_of, partners)) else []
