"""Score the rows of ``coalitions`` against the cabinets that came.

    python benchmarks/accuracy/score_coalitions.py [--workers N] [--misses]

The days are those of hung parliaments: two days after each result, the middle of each followed
wait, and each latest day. They are since 2000 in the forecast's countries and since 1990 elsewhere.
Half A of the countries served to design the table; half B did not.

core
    A row has the cabinet's parties and no others but its outside support, parties under 5 % of the
    seats aside.
exact
    The same, with every party.
strangers
    A row joins two parties of 3 % or more that shared no cabinet, support, talks or bloc before the
    day or in the ten years after. Only the first five rows count.

The rows are read from the public table, so that any checkout can be scored in the same way.
"""

import argparse
import hashlib
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import combinations

import formateur as fm
from formateur.forecasting.track_record import track_record
from formateur.history.succession import CabinetSpell, cabinets
from formateur.record.catalog.countries import sovereign_of
from formateur.record.catalog.library import library_polities
from formateur.record.events import Agreement, Talks
from formateur.report.document.sections import Row, Table
from formateur.storage.polities import library_polity

KNOWN_FAULTS = {"IND", "IRQ", "NZL", "SRB", "ISR", "THA"}  # always in half A
HALF_A_BELOW = 112  # of the 256 values of a digest's first byte
CORE_SHARE, STRANGER_SHARE = 0.05, 0.03  # of the seats
TEN_YEARS = timedelta(days=3653)
TOP = 5  # rows
Group = tuple[date, set[str]]  # parties that worked together, and when that became known


@dataclass(frozen=True)
class ScoredTable:
    """The table of one day. Ranks count from 1; None if no row matches, or no cabinet came."""

    place: str
    day: date
    half: str
    group: str  # forecast, other or latest
    rows: int
    core_rank: int | None
    exact_rank: int | None
    strange_rows: int
    has_government: bool
    is_government_first: bool


def half_of(polity: fm.Polity) -> str:
    """Return the half of the countries that a polity is in, A or B."""
    code = sovereign_of(polity.file.code)
    is_early = hashlib.sha256(code.encode()).digest()[0] < HALF_A_BELOW
    return "A" if code in KNOWN_FAULTS or is_early else "B"


def party_seats(situation: fm.Situation) -> dict[str, int]:
    """Return the seats of each party, without independents."""
    seats = situation.composition().parties
    return {key: n for key, n in seats.items() if n and not situation.parties[key].independents}


def large_parties(situation: fm.Situation, share: float) -> set[str]:
    """Return the parties with at least a ``share`` of the seats."""
    least = share * situation.composition().whole.members
    return {party for party, seats in party_seats(situation).items() if seats >= least}


def is_hung(situation: fm.Situation) -> bool:
    """True for a parliamentary system with three parties or more, and none with a majority."""
    seats = party_seats(situation)
    if situation.is_presidential or len(seats) < 3:
        return False
    return 2 * max(seats.values()) <= situation.composition().whole.members


def days_before_cabinets(polity: fm.Polity, since: int) -> Iterator[tuple[date, CabinetSpell]]:
    """Yield the days to score, each with the cabinet that came."""
    for cabinet in cabinets(polity):
        is_formed = cabinet.is_formed and cabinet.parties and not cabinet.status
        is_hung_then = cabinet.election and cabinet.chamber and cabinet.chamber.is_hung
        if not (is_formed and is_hung_then) or cabinet.began.year < since:
            continue
        eve = polity.on(cabinet.began - timedelta(days=1))
        start = eve.state.formation_start
        if cabinet.is_first:
            start = max(cabinet.election, eve.result_day or cabinet.election)
            if (cabinet.began - start).days > 3:
                yield start + timedelta(days=2), cabinet
        if eve.formation and start and (cabinet.began - start).days >= 10:
            yield start + (cabinet.began - start) // 2, cabinet


def working_groups(polity: fm.Polity) -> list[Group]:
    """Return every cabinet with its support, and all talks, agreements and blocs."""
    groups = [(spell.known, {*spell.parties, *spell.support}) for spell in cabinets(polity)]
    entries = list(polity.log)
    for formation in polity.formations():
        entries += formation.on(formation.ends).valid_entries
    for entry in entries:
        event = entry.what
        if isinstance(event, Talks) and event.do in ("propose", "end"):
            continue
        if isinstance(event, Talks | Agreement):
            actors = (*event.parties, *event.support)
        elif event.KEY == "bloc" and (event.forms or event.joins):
            actors = (event.forms or event.joins,)
        else:
            continue
        groups.append((entry.day, set(polity.on(entry.day).parties_of(actors))))
    return groups


def lineage(situation: fm.Situation, party: str) -> set[str]:
    """Return a party with its predecessors and heirs that have no seats of their own."""
    seated, defined = situation.composition().parties, situation.polity.file.parties
    found, pending = {party}, [party]
    while pending:
        key = pending.pop()
        known = situation.parties.get(key) or defined.get(key)
        for older in known.predecessors if known else ():
            if older not in found and older not in seated:
                found.add(older)
                pending.append(older)
    for heir, definition in defined.items():
        if party in definition.predecessors and heir not in party_seats(situation):
            found.add(heir)
    return found


def find_strangers(situation: fm.Situation, groups: Sequence[Group]) -> list[set[str]]:
    """Return the pairs of parties that were in no group before the day, nor ten years after."""
    known = [parties for day, parties in groups if day <= situation.day + TEN_YEARS]
    known += [set(bloc.members) for bloc in situation.blocs.values()]
    cabinet = situation.cabinet
    known.append(set(situation.parties_of((*cabinet.parties, *cabinet.support))))
    ids = {party: lineage(situation, party) for party in large_parties(situation, STRANGER_SHARE)}
    pairs = []
    for first, second in combinations(ids, 2):
        if not any(ids[first] & group and ids[second] & group for group in known):
            pairs.append({first, second})
    return pairs


def seated_parties(situation: fm.Situation, actors: Iterable[str], day: date) -> set[str]:
    """Return the parties of ``situation`` that are, or have become, the ``actors`` of a ``day``."""
    polity, seats = situation.polity, party_seats(situation)
    parties = set(polity.on(day).parties_of(actors))
    for party in parties - seats.keys():
        if heir := polity.file.parties.get(party):
            parties.update(heir.predecessors)
    return parties & seats.keys()


def rank_of(
    rows: Sequence[Row], situation: fm.Situation, cabinet: CabinetSpell | None, share: float
) -> int | None:
    """Return the place of the first row with ``cabinet``, parties under a ``share`` aside."""
    if cabinet is None:
        return None
    large = large_parties(situation, share)
    inside = seated_parties(situation, cabinet.parties, cabinet.began)
    outside = seated_parties(situation, cabinet.support, cabinet.began)
    for place, row in enumerate(rows, 1):
        if large & inside <= large & set(row["supporters"]) <= inside | outside:
            return place
    return None


def score_day(
    situation: fm.Situation, cabinet: CabinetSpell | None, group: str, groups: Sequence[Group]
) -> ScoredTable:
    """Score the table of a day against the ``cabinet`` that came; None on a latest day."""
    rows = []
    for table in fm.coalitions(situation).find(Table):
        if table.topic == "routes":
            rows = list(table.rows)
    strangers, strange_rows = find_strangers(situation, groups), 0
    for row in rows[:TOP]:
        parties = {*row["supporters"], *row["tolerating"]}
        strange_rows += any(pair <= parties for pair in strangers)
    governing = party_seats(situation).keys() & set(situation.parties_of(situation.cabinet.parties))
    is_caretaker = situation.government.acting or situation.cabinet.status
    return ScoredTable(
        situation.polity.id,
        situation.day,
        half_of(situation.polity),
        group,
        len(rows),
        rank_of(rows, situation, cabinet, CORE_SHARE),
        rank_of(rows, situation, cabinet, 0),
        strange_rows,
        has_government=bool(governing) and not (situation.awaits_government or is_caretaker),
        is_government_first=bool(rows) and rows[0]["status"] == "government",
    )


def score_polity(name: str) -> list[ScoredTable]:
    """Score all days of a polity."""
    polity = library_polity(name)
    has_model = name in track_record()["polities"]
    days = []
    for day, cabinet in days_before_cabinets(polity, since=2000 if has_model else 1990):
        situation = polity.on(day)
        if situation.state.government_since or situation.state.election_day != cabinet.election:
            continue
        inside = seated_parties(situation, cabinet.parties, cabinet.began)
        if is_hung(situation) and inside & large_parties(situation, CORE_SHARE):
            days.append((situation, cabinet, "forecast" if has_model else "other"))
    recent = [spell for spell in cabinets(polity)[-3:] if spell.parties and spell.chamber]
    if any(spell.chamber.is_hung for spell in recent) and is_hung(polity.on()):
        days.append((polity.on(), None, "latest"))
    groups = working_groups(polity) if days else []
    return [score_day(situation, cabinet, group, groups) for situation, cabinet, group in days]


def share_within(ranks: Sequence[int | None], places: int) -> str:
    """Return the share of ``ranks`` that are among the first ``places``."""
    return f"{sum(rank is not None and rank <= places for rank in ranks) / len(ranks):.0%}"


def summarize(tables: Sequence[ScoredTable]) -> str:
    """Return the figures of some tables as one line."""
    cells = [f"{len(tables)} days"]
    if tables[0].group != "latest":
        core = [table.core_rank for table in tables]
        cells.append(f"core first {share_within(core, 1)}, in five {share_within(core, TOP)}")
        cells.append(f"exact in five {share_within([item.exact_rank for item in tables], TOP)}")
    top_rows = sum(min(table.rows, TOP) for table in tables)
    cells.append(f"strangers {sum(table.strange_rows for table in tables) / max(top_rows, 1):.0%}")
    cells.append(f"{sum(table.rows for table in tables) / len(tables):.1f} rows")
    cells.append(f"{sum(not table.rows for table in tables)} without a row")
    return "; ".join(cells)


def main() -> None:
    """Score the library, and print the figures of each half."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--workers", type=int, default=2)
    parser.add_argument("--misses", action="store_true", help="list the days that were missed")
    options = parser.parse_args()
    # The Swiss executive is no coalition that an election could change.
    names = [name for name in library_polities() if name != "switzerland"]
    with ProcessPoolExecutor(options.workers) as pool:
        tables = [table for scored in pool.map(score_polity, names) for table in scored]

    for half in "AB":
        for group in ("forecast", "other", "latest"):
            own = [table for table in tables if (table.half, table.group) == (half, group)]
            print(f"half {half}, {group}: {summarize(own)}")
    governed = [table for table in tables if table.group == "latest" and table.has_government]
    first = sum(table.is_government_first for table in governed)
    print(f"The government is the first row on {first} of {len(governed)} latest days.")
    for table in tables if options.misses else ():
        is_missed = table.group != "latest" and (table.core_rank or TOP + 1) > TOP
        if is_missed or (table in governed and not table.is_government_first):
            print(f"{table.place} {table.day} ({table.group}, half {table.half})")


if __name__ == "__main__":
    main()
