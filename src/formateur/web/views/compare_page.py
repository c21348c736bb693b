"""The page "Compare": the tables of ``list``, and the formations that are followed daily."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any
from urllib.parse import urlencode

from markupsafe import Markup

from formateur.constitution.step_text import country_label
from formateur.formatting import capitalize, format_date
from formateur.record.catalog.countries import country, eu_memberships
from formateur.record.catalog.library import LIBRARY, polity_id_of
from formateur.record.catalog.party_classes import Classification
from formateur.record.polity import Polity
from formateur.report.document.columns import Column
from formateur.report.document.messages import phrase
from formateur.report.polity.election_waits import describe_outcome
from formateur.report.world.class_columns import (
    describe_classification,
    is_class_column,
    with_classes,
)
from formateur.report.world.conditions import PARTY_COLUMNS, signs_of
from formateur.report.world.list_report import DETAILS, SHOWN, decimals_of
from formateur.report.world.polity_tables import TABLES, PolityTables, world_columns, world_tables
from formateur.report.world.query import (
    MAX_VACANCY_DAYS,
    NEVER_COMPLETE,
    OWN_DATES,
    POSTWAR,
    VALUES,
    region_names,
    regions_of,
)
from formateur.report.world.rows import (
    FORMATION_TABLES,
    KNOWN_FROM,
    NOT_ENDED,
    WITHOUT_GOVERNMENT,
    WorldRow,
)
from formateur.spelling import PLAIN_LETTERS, normalize_name
from formateur.storage.formats.yaml_reader import read_yaml
from formateur.storage.polity_cache import cached_for_polity
from formateur.web.addresses import day_address
from formateur.web.figures.hemicycle import BOX
from formateur.web.render import EXPORT_SCRIPTS, render, script_call, typeset
from formateur.web.views.formation_list import ListedFormation
from formateur.web.views.home_page import record_day
from formateur.web.views.polity_page import PolityPage

FORMATIONS = "formations"
FORMATION_COLUMNS = (
    Column("name", "string", "the country or region"),
    Column("waited_for", "string", "a government, or an office that parliament fills"),
    Column("started", "date", "the election, the fall of the old government, or the vacancy"),
    Column(
        "ended", "date", "the day on which the government took office, or the office was filled"
    ),
    Column("days_waited", "integer", "from the election, fall or vacancy until then", "days"),
    Column(
        "days_to_last_step",
        "integer",
        "until the procedure first ended, as with a vote of confidence",
        "days",
    ),
    Column("outcome", "string", "formed, none (the formation ended without) or open"),
    Column("failed_votes", "integer", "the ballots on record that were lost"),
    Column("lost_quorums", "integer", "the sittings on record that too few attended"),
    Column("formation", "string", "its id"),
)
# `list` files a supported minority under "majority". A reader of the page sees the full words.
STATE = Column(
    "state",
    "string",
    "the first that holds of forming, caretaker, election (called), minority, supported minority "
    "(with a majority through outside support), majority and uncounted",
)
PAGE_COLUMNS = SHOWN | {
    "countries": (
        "name",
        "state",
        "leader",
        "parties",
        "seats",
        "seat_share",
        "next_election",
        "as_of",
    )
}
# The menus offer these first, and all other columns under "More".
MAIN_COLUMNS = {
    "countries": (
        *("name", "state", "leader", "leader_party", "days_in_office", "parties"),
        *("type", "seat_share", "margin", "next_election", "risk", "fragmentation"),
    ),
    "leaders": (
        *("name", "leader", "leader_party", "woman", "started", "ended"),
        *("days_in_office", "in_office", "how", "cause", "lost_vote", "caretaker"),
    ),
    "cabinets": (
        *("name", "leader", "started", "ended", "days_in_office", "parties"),
        *("party_count", "type", "seat_share", "margin", "cause", "lost_vote"),
    ),
    "elections": (
        *("name", "election", "early", "largest", "largest_share", "hung"),
        *("fragmentation", "days_waited", "outcome", "leader", "parties", "largest_in"),
    ),
    "patrons": (
        *("name", "day", "patron", "envoy", "kind", "target"),
        *("aim", "according_to", "reported_outcome", "confidence"),
    ),
    "pledges": (
        *("name", "day", "by", "pledge", "target", "party_seats"),
        *("firmness", "basis", "ended", "end"),
    ),
    "ballots": (
        *("name", "day", "vote", "candidate", "in_favour", "against"),
        *("abstaining", "present", "needed", "quorum", "recorded"),
    ),
    FORMATIONS: tuple(column.name for column in FORMATION_COLUMNS[:-1]),
}
DEFAULT_SORTS = {
    "countries": "-fragmentation",
    "leaders": "-started",
    "cabinets": "-started",
    "elections": "-days_waited",
    FORMATIONS: "-days_waited",
    **dict.fromkeys(FORMATION_TABLES, "-day"),
}
QUESTIONS: Mapping[str, Mapping[str, str]] = {
    "France's prime ministers since 2022": {
        "table": "leaders",
        "since": "2022",
        "where": "name=France",
        "sort": "-days_in_office",
    },
    "Governments that lost a vote": {
        "table": "cabinets",
        "where": "lost_vote>=2020",
        "sort": "-lost_vote",
    },
    "Sweden's longest waits": {
        "table": "elections",
        "where": "name=Sweden",
        "sort": "-days_waited",
    },
    "Minority governments in Europe": {
        "table": "countries",
        "region": "Europe",
        "where": "type=minority",
        "sort": "seat_share",
    },
    "Iran and other countries' governments": {"table": "patrons", "where": "patron=Iran"},
}


def compare_page(table: str, formations: Sequence[ListedFormation], today: date) -> str:
    """Render the page, which opens with a ``table``."""
    lead = _example_day()
    return render(
        "compare.html.j2",
        "select.js",
        *EXPORT_SCRIPTS,
        "compare.js",
        in_site=True,
        title="Compare countries, leaders, cabinets and elections",
        description="Who has governed where and for how long, what ended it, and the wait for it.",
        here="compare.html",
        about="The world",
        as_of=record_day(today),
        today=today,
        table=table,
        tables=DEFAULT_SORTS,
        regions=region_names(),
        questions={text: urlencode(view) for text, view in QUESTIONS.items()},
        formations=formations,
        lead=lead,
        hemicycle=Markup(lead["hemicycle"]),  # noqa: S704 - as it was drawn
        box=BOX,
    )


def _example_day() -> Any:
    """Return what the page shows of the one day that it draws in full, from the cache."""
    lead = read_yaml(LIBRARY / "front.yaml").data["lead"]

    def work_out(polity: Polity) -> dict[str, str]:
        situation = polity.formation(lead["formation"]).on(lead["date"])
        page = PolityPage(situation)
        return {
            "address": day_address(situation.period, situation.day),
            "where": f"{country_label(situation.procedure)}, {format_date(situation.day)}",
            "headline": page.report.headline,
            "hemicycle": page.hemicycle,
        }

    polity_id = polity_id_of(lead["formation"])
    return cached_for_polity(f"example-{lead['date']}", polity_id, work_out)


def table_scripts(
    formations: Sequence[ListedFormation], today: date, classification: Classification | None = None
) -> Iterator[tuple[str, str]]:
    """Yield each table as a script, by the ending of its name: a page on a disk reads no JSON.

    Without a ``classification``, the page refuses to select by the classes of parties.
    """
    polities = [with_classes(polity, classification) for polity in world_tables()]
    for table in TABLES:
        rows = {polity: [*polity.rows(table, today)] for polity in polities}
        columns = world_columns(table)
        if table == "countries":
            rows = {polity: [*map(_with_shown_state, own)] for polity, own in rows.items()}
            columns = {**columns, STATE.name: STATE}
        script = _script(table, [*columns.values()], PAGE_COLUMNS[table], rows, classification)
        yield f"-{table}.js", script
    by_id, rows = {polity.latest["polity"]: polity for polity in polities}, {}
    for formation in formations:
        of_polity = rows.setdefault(by_id[polity_id_of(formation.id)], [])
        if formation.table_row:
            of_polity.append(formation.table_row)
    shown = MAIN_COLUMNS[FORMATIONS]
    yield f"-{FORMATIONS}.js", _script(FORMATIONS, FORMATION_COLUMNS, shown, rows)


def _with_shown_state(row: WorldRow) -> WorldRow:
    """Return a country's ``row`` with its `STATE`, so that table, filter and file have one word."""
    if row.cells["state"] != "majority":
        return row
    return row._replace(cells=row.cells | {"state": row.cells["cabinet_type"]})


def _script(
    table: str,
    columns: Sequence[Column],
    shown: Sequence[str],
    rows: Mapping[PolityTables, list[WorldRow]],
    classification: Classification | None = None,
) -> str:
    data = {
        "name": table,
        "definition": phrase("compare-definition", table=table),
        "counted": [phrase("compare-counted", is_day=is_day) for is_day in (False, True)],
        "sort": DEFAULT_SORTS[table],
        "shown": shown,
        "main": MAIN_COLUMNS[table],
        "remarks": {outcome: describe_outcome(outcome) for outcome in VALUES["outcome"]},
        "postwar": POSTWAR,
        "maxVacancy": MAX_VACANCY_DAYS,
        "notEnded": NOT_ENDED,
        "isOfEvents": table in FORMATION_TABLES,
        "knownFrom": KNOWN_FROM if table in FORMATION_TABLES else {},
        "withoutGovernment": WITHOUT_GOVERNMENT,
        "letters": {chr(letter): chr(letter).translate(PLAIN_LETTERS) for letter in PLAIN_LETTERS},
        "columns": [_column(table, column, classification) for column in columns],
        "places": [_place(polity, columns, own) for polity, own in rows.items()],
    }
    return script_call("Compare.add", data)


def _column(table: str, column: Column, classification: Classification | None) -> dict[str, Any]:
    is_class = is_class_column(column.name)
    in_words = capitalize(column.name.replace("_", " "))
    return column._asdict() | {
        "label": typeset(phrase("compare-label", table=table, column=column.name, name=in_words)),
        "decimals": decimals_of(column),
        "signs": signs_of(column),
        "values": VALUES.get(column.name, ()),
        "detail": DETAILS.get(column.name, column.name),
        "isComplete": column.name not in NEVER_COMPLETE,
        "isParty": column.name in PARTY_COLUMNS,
        "isOwnDate": column.name in OWN_DATES,
        "credit": _credit(classification) if is_class else "",
        "isMissing": is_class and classification is None,
    }


def _credit(classification: Classification | None) -> str:
    if classification is None:
        return phrase("compare-no-classes")
    return describe_classification(classification)


def _place(
    polity: PolityTables, columns: Sequence[Column], rows: Sequence[WorldRow]
) -> dict[str, Any]:
    code, names = polity.place["country"], [column.name for column in columns]
    return {
        "id": polity.latest["polity"],
        "name": polity.place["name"],
        "aliases": [*map(normalize_name, filter(str.isascii, country(code).aliases))],
        "cells": polity.place,
        "asOf": polity.latest["as_of"],
        "regions": sorted(regions_of(code)),
        "eu": [*map(str, eu_memberships().get(code, ()))],
        "spellings": polity.spellings if {*names} & {*PARTY_COLUMNS} else {},
        "rows": [_row(row, names) for row in rows],
    }


def _row(row: WorldRow, names: Sequence[str]) -> list[Any]:
    """Return a ``row`` as ``select.js`` unpacks it, with only the columns ``names``."""
    changes = []
    for day, cells in row.changes:
        changes.append([day, {name: cell for name, cell in cells.items() if name in names}])
    return [[*map(row.cells.get, names)], row.first_day, row.next_day, changes]
