"""Read The PopuList's table of parties, and match its rows to the library's parties.

A row is matched within its country, by its native or English name, or else by its numbers in
ParlGov and Party Facts. The table lists only populist, far-right, far-left and Eurosceptic parties.
So another party is in no class, provided that it sat in the national parliament while the table
was made, and did not come from a listed party.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path

from formateur.errors import FormateurError, Problem, RecordError, file_error
from formateur.importers import MAX_BYTES
from formateur.importers.http import Client, unreadable_answer
from formateur.importers.parsing import Limits, ParseError
from formateur.record.catalog.countries import code_of, country, country_of, sovereign_of
from formateur.record.catalog.library import library_polities
from formateur.record.catalog.party_classes import FIRST_YEAR, Classification, Membership
from formateur.record.model.schema import Party
from formateur.record.polity import Polity
from formateur.spelling import normalize_name
from formateur.storage.formats.sheets import read_sheet
from formateur.storage.formats.yaml_reader import read_bytes
from formateur.storage.polities import library_polity

EDITION = "4.0"  # that is fetched
FILE_NAME = f"The PopuList {EDITION}.csv"
ADDRESS = (
    "https://raw.githubusercontent.com/popu-list/popu-list.github.io/"
    "4663c001c6208cf04d6bad1964c6983a70a43cf8/Data/The%20PopuList%204.0.csv"
)
# The table does not say when it ends. These days are known only at second hand.
EDITION_ENDS = {"3.0": date(2022, 12, 31), "4.0": date(2026, 5, 1)}
EDITION_NUMBER = re.compile(r"(?<!\d)(?<!\d\.)\d\.\d(?!\.?\d)")  # and no part of a date
COLUMN_PREFIXES = {"far_right": "farright", "far_left": "farleft", "populist": "populist"}
YEAR_SUFFIXES = ("_start", "_end", "_startnobl", "_endnobl")  # "nobl": no borderline case
NAME_COLUMNS = ("country_name", "party_name", "party_name_english", "party_name_short")
DATA_SETS = ("parlgov", "partyfacts")
TABLE_LIMITS = Limits(seconds=20, result_bytes=1_000_000)
NEVER = 2100  # as a first year
# Before these years, the library's id stands for a forerunner that was another party.
REFOUNDED = {"estonia": {"ekre": 2012}, "france": {"lr": 2015}, "slovenia": {"nsi": 2000}}


@dataclass(frozen=True)
class ListedParty:
    """A row of the table. ``names`` and ``short`` are normalised; ``country`` is an ISO code."""

    country: str
    names: frozenset[str]
    short: str
    ids: Mapping[str, str]
    classes: dict[str, Membership]


def is_populist_file(path: Path) -> bool:
    """Return whether a file begins with the columns of The PopuList."""
    if not path.is_file():
        return False
    with path.open("rb") as file:
        # Without its zero bytes, the ASCII of UTF-16 is that of UTF-8.
        return b"farright_start" in file.readline(MAX_BYTES).replace(b"\0", b"")


def fetch_classification(client: Client, mirror: str | None = None) -> Classification:
    """Download the table from its authors, or from the address ``mirror``, and match it."""
    content = client.get(mirror or ADDRESS).content
    try:
        listed = client.parser.run(partial(_read_table, content, FILE_NAME), TABLE_LIMITS)
    except ParseError as error:
        raise unreadable_answer(mirror or ADDRESS, error) from None
    except RecordError:
        raise FormateurError(
            "the download is not The PopuList's table; nothing is changed; save it from "
            f'https://popu-list.org, and then: formateur update --from "{FILE_NAME}"'
        ) from None
    return _classify(listed, EDITION)


def import_classification(path: Path) -> Classification:
    """Read the authors' CSV file, and judge the library's parties by it.

    Raises
    ------
    RecordError
        If the file's name has no known edition, or with each column or cell that is wrong.
    """
    named = set(EDITION_NUMBER.findall(path.name))
    if len(named) != 1 or (edition := named.pop()) not in EDITION_ENDS:
        editions = " or ".join(EDITION_ENDS)
        problem = f"does not name its edition, {editions}; rename it, for example to {FILE_NAME!r}"
        raise file_error(path, problem)
    return _classify(_read_table(read_bytes(path, MAX_BYTES), str(path)), edition)


def _classify(listed: Sequence[ListedParty], edition: str) -> Classification:
    until = EDITION_ENDS[edition]
    parties = {}
    for polity_id in library_polities():
        code = sovereign_of(country_of(polity_id))
        if rows := [row for row in listed if row.country == code]:
            examined = _seated_parties(library_polity(country(code).slug), until)
            parties[polity_id] = _judge(library_polity(polity_id), rows, examined)
    countries = len({row.country for row in listed})
    return Classification(edition=edition, until=until, countries=countries, parties=parties)


def _read_table(content: bytes, path: str) -> list[ListedParty]:
    table = read_sheet(content, path).blocks(NAME_COLUMNS.count)[0]
    header, lines = table.headings, table.body
    years = [prefix + suffix for prefix in COLUMN_PREFIXES.values() for suffix in YEAR_SUFFIXES]
    if missing := [name for name in (*NAME_COLUMNS, *years) if name not in header]:
        raise file_error(path, f"lacks the columns {', '.join(missing)}; take the authors' file")
    if not lines:
        raise file_error(path, "lists no party; take the authors' file")
    listed, problems = [], []
    for number, line in lines.items():
        cells = dict.fromkeys(header, "") | dict(zip(header, line, strict=False))
        wrong = {name: "a year" for name in years if not re.fullmatch("[0-9]{4}", cells[name])}
        code = code_of(cells["country_name"])
        if code is None:
            wrong["country_name"] = "a country"
        for name, expected in wrong.items():
            message = f"expected {expected}, got {cells[name]!r}; take the authors' file"
            problems.append(Problem(path, number, 1, name, message))
        if code and not wrong:
            listed.append(_listed_party(code, cells))
    if problems:
        raise RecordError(problems)
    return listed


def _listed_party(code: str, cells: Mapping[str, str]) -> ListedParty:
    classes = {}
    for party_class, prefix in COLUMN_PREFIXES.items():
        first, last, first_clear, last_clear = (int(cells[prefix + end]) for end in YEAR_SUFFIXES)
        if first != NEVER:
            classes[party_class] = Membership(
                clearly=(first_clear, last_clear), at_all=(first, last)
            )
    return ListedParty(
        code,
        frozenset(map(normalize_name, (cells["party_name"], cells["party_name_english"]))),
        normalize_name(cells["party_name_short"]),
        {name: cells[f"{name}_id"] for name in DATA_SETS if cells.get(f"{name}_id")},
        classes,
    )


def _seated_parties(polity: Polity, until: date) -> set[str]:
    """Return the parties that had seats or ministers by the day ``until``."""
    parties: set[str] = set()
    for entry in polity.corrected_history:
        if entry.day <= until:
            parties.update(getattr(entry.what, "seats", ()), getattr(entry.what, "cabinet", ()))
    return parties


def _judge(
    polity: Polity, rows: Sequence[ListedParty], examined: set[str]
) -> dict[str, dict[str, Membership]]:
    """Return the classes of those of a ``polity``'s parties that its country's ``rows`` decide."""
    parties = polity.file.parties
    matches = _match(parties, rows)
    judged = {}
    for key, row in matches.items():
        first_year = REFOUNDED.get(polity.id, {}).get(key, FIRST_YEAR)
        judged[key] = {name: years.since(first_year) for name, years in row.classes.items()}
    for key, party in parties.items():
        if key in matches or party.independents:
            continue
        parts = [matches[other] for other in party.predecessors if other in matches]
        aliases = set(map(normalize_name, party.aliases))
        # A joint list that goes by the name of one part, as Fidesz-KDNP does, is classed with it.
        if namesakes := [row for row in parts if row.short in aliases]:
            judged[key] = namesakes[0].classes
        elif key in examined and not any(row.classes for row in parts):
            judged[key] = {}
    return judged


def _match(parties: Mapping[str, Party], rows: Sequence[ListedParty]) -> dict[str, ListedParty]:
    """Return the row of each listed party, by the party's id.

    Names come first, since a few rows have another party's numbers.
    """
    matches: dict[str, ListedParty] = {}
    for row in rows:
        named = [key for key, party in parties.items() if _names(party) & row.names]
        numbered = [key for key, party in parties.items() if _has_numbers(party, row.ids)]
        matches |= dict.fromkeys(named or numbered, row)
    return matches


def _names(party: Party) -> set[str]:
    return {normalize_name(name) for name in (party.name, party.native) if name}


def _has_numbers(party: Party, ids: Mapping[str, str]) -> bool:
    """Return whether a ``party`` has one of some ``ids``, and differs in none."""
    shared = ids.keys() & party.ids.keys()
    return bool(shared) and all(ids[name] == party.ids[name] for name in shared)
