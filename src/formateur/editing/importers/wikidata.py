"""Who heads governments and states now, from Wikidata's public query service.

The service answers in the JSON of SPARQL 1.1 query results (W3C, 2013).
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from formateur.editing.importers import Imported, printable
from formateur.editing.importers.http import get_json, unexpected_answer
from formateur.editing.table_rows import Row
from formateur.formatting import format_date, join_list
from formateur.record.catalog.countries import countries, country
from formateur.record.model.event import Subject
from formateur.record.state.person_names import is_same_person
from formateur.storage.polities import library_polity

SERVICE = "https://query.wikidata.org/sparql"
BATCH = 50  # polities in one query, so that each is answered in time
# The columns of a table of governments for the head of government, and for the head of state.
COLUMNS = {
    "P6": ("head", "party", "since"),
    "P35": ("president", "president_party", "president_since"),
}
UNKNOWN_VALUE = "/.well-known/genid/"  # in the address that stands for "unknown value"
ACTING = "/Q4676846"  # as the nature of a statement (P5102)
DAY_PRECISION = "11"  # a year or a month comes as its first day
# A statement that has no end and is not withdrawn (rank deprecated); the party that a person has
# not left.
QUERY = """SELECT ?code ?property ?person ?personLabel ?rank ?since ?precision ?nature
  ?party ?reference
WHERE {{
  VALUES ?code {{ {codes} }}
  ?country wdt:P298|wdt:P300 ?code .
  VALUES (?property ?has ?is) {{ ("P6" p:P6 ps:P6) ("P35" p:P35 ps:P35) }}
  ?country ?has ?statement . ?statement ?is ?person ; wikibase:rank ?rank .
  FILTER(?rank != wikibase:DeprecatedRank)
  FILTER NOT EXISTS {{ ?statement pq:P582 ?end }}
  OPTIONAL {{ ?statement pq:P580 ?since }}
  OPTIONAL {{ ?statement pqv:P580/wikibase:timePrecision ?precision }}
  OPTIONAL {{ ?statement pq:P5102 ?nature }}
  OPTIONAL {{
    ?person p:P102 ?membership . ?membership ps:P102 ?party .
    FILTER NOT EXISTS {{ ?membership pq:P582 ?left }}
  }}
  OPTIONAL {{ ?statement prov:wasDerivedFrom/pr:P854 ?reference }}
  SERVICE wikibase:label {{ bd:serviceParam wikibase:language "en,mul" }}
}}"""
BY_HAND = "use formateur add"
Statement = dict[str, str]


@dataclass(frozen=True)
class WikidataImporter:
    """Reads the heads of government (P6) and of state (P35) from a SPARQL ``service``."""

    service: str = SERVICE
    is_one_table = False

    def read(self, codes: Sequence[str], today: date) -> Imported:
        """Return a row for each office holder newer than the record; see `Importer.read`."""
        wanted = codes or [*countries()]
        offices: dict[tuple[str, str], list[Statement]] = {}
        for first in range(0, len(wanted), BATCH):
            for statement in self._query(wanted[first : first + BATCH]):
                offices.setdefault((statement["code"], statement["property"]), []).append(statement)
        absent = sorted({*codes} - {code for code, _ in offices})
        imported = Imported([], [(code, f"Wikidata names nobody; {BY_HAND}") for code in absent])
        for (code, property_id), statements in sorted(offices.items()):
            if not (office := _office(code, property_id)):
                continue
            statement = max(statements, key=_start)
            row = _row(statement, office)
            problem = next((problem.message for problem in row.problems(today)), None)
            if fault := _describe_gap(statement) or problem:
                imported.skipped.append((code, fault))
            elif not _is_on_record(row, office):
                if fault := _describe_doubt(row, statement, statements):
                    imported.skipped.append((code, f"{fault}; if it is true, {BY_HAND}"))
                else:
                    imported.rows.append(row)
        return imported

    def _query(self, codes: Sequence[str]) -> list[Statement]:
        query = QUERY.format(codes=" ".join(f'"{code}"' for code in codes))
        answer = get_json(self.service, {"query": query})
        try:
            statements = map(_statement, answer["results"]["bindings"])
            return [statement for statement in statements if statement["code"] in codes]
        except (KeyError, TypeError, AttributeError):
            raise unexpected_answer(self.service) from None


def _statement(binding: dict[str, dict[str, str]]) -> Statement:
    """Return a result's values as printable text; raise ``KeyError`` if it is no office holder."""
    statement = {key: printable(cell["value"]) for key, cell in binding.items()}
    if statement["property"] not in COLUMNS or "person" not in statement:
        raise KeyError("person")
    return statement


def _start(statement: Statement) -> str:
    """Return a statement's first day in ISO format; empty if it has none, or an unknown value."""
    since = statement.get("since", "")
    return since[:10] if re.match(r"\d{4}-\d\d-\d\dT", since) else ""


def _describe_gap(statement: Statement) -> str | None:
    """Return why a statement is unusable (no name, or an unknown start date); None if usable."""
    item = statement["person"].rpartition("/")[2]
    if UNKNOWN_VALUE in statement["person"]:
        return "who holds the office is an unknown value"
    if statement.get("personLabel", item) == item:
        return f"{item} has no name in English"
    if "since" in statement and not _start(statement):
        return f"since when {statement['personLabel']} holds the office is an unknown value"
    return None


def _office(code: str, property_id: str) -> str | None:
    """Return which office of the record a property fills; None if the record does not follow it."""
    if library_polity(country(code).slug).file.head_of_state is not None:
        return property_id
    # Where the record follows one person, as a president, Wikidata may have a premier too.
    followed = "P6" if "-" in code else "P35"
    return "P6" if property_id == followed else None


def _is_on_record(row: Row, office: str) -> bool:
    """Return whether a row has the record's holder: by name, or in any spelling by first day."""
    polity = library_polity(row.polity)
    latest = polity.on(polity.ends)
    name, _, since = COLUMNS[office]
    holder = latest.government.head if office == "P6" else latest.head_of_state
    entry = latest.basis.get(Subject.GOVERNMENT if office == "P6" else Subject.HEAD_OF_STATE)
    first_days = (entry and entry.day, latest.government.since if office == "P6" else None)
    is_namesake = bool(holder) and is_same_person(row[name], latest.name(holder or ""))
    return is_namesake or row.day(since) in filter(None, first_days)


def _describe_doubt(row: Row, statement: Statement, statements: Sequence[Statement]) -> str | None:
    """Return why a holder who differs from the record's is not trusted; None if they are."""
    name, since = statement["personLabel"], row.day("since") or row.day("president_since")
    read_until = library_polity(row.polity).ends
    if since is None:
        return f"Wikidata has {name}, without a date"
    if since < read_until:
        return (
            f"Wikidata has {name} since {format_date(since)}, which is older than the record "
            f"of {format_date(read_until)}"
        )
    if statement.get("precision", DAY_PRECISION) != DAY_PRECISION:
        return f"Wikidata has {name} since {since.year}, without a day"
    holders = {
        other.get("personLabel", name)
        for other in statements
        if _start(other) == _start(statement) or "Preferred" in other.get("rank", "")
    }
    if len(holders) > 1:
        return f"Wikidata has several holders, {join_list(sorted(holders))}"
    return None


def _row(statement: Statement, office: str) -> Row:
    """Return a statement as a row of a table of governments."""
    item, party = (statement.get(key, "").rpartition("/")[2] for key in ("person", "party"))
    name = statement.get("personLabel", item)
    cells = dict(zip(COLUMNS[office], (name, party, _start(statement)), strict=True))
    if office == "P6" and statement.get("nature", "").endswith(ACTING):
        cells["state"] = "acting"
    source = {"source": statement.get("reference", UNKNOWN_VALUE)}
    if UNKNOWN_VALUE in source["source"]:
        source = {
            "source": f"https://www.wikidata.org/wiki/{item}",
            "source_title": name,
            "source_publisher": "Wikidata",
        }
    return Row({"country": statement["code"], **cells, **source}, "Wikidata")
