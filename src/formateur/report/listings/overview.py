"""The table of all polities: how each stood on the last day of its record."""

import sys
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from functools import cache
from typing import Literal, get_args

from formateur.analysis.assessment import assess
from formateur.analysis.stability import CabinetType
from formateur.errors import FormateurError
from formateur.formatting import fold_text
from formateur.record.cache import cached, files_in, program_files
from formateur.record.countries import sovereign_of
from formateur.record.library import LIBRARY, library_polities, read_data, user_record
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.document.layout import ASSUMED
from formateur.report.document.messages import as_heading, format_short_day, join, phrase, say
from formateur.report.document.sections import Lead, Passage, Report, Row
from formateur.report.document.tables import build_table
from formateur.report.parts.upcoming import format_due, upcoming_dates
from formateur.report.wording.naming import Names
from formateur.storage.files import load_polity
from formateur.storage.polities import library_polity

State = Literal["forming", "caretaker", "election", "minority", "majority", "uncounted"]
STATE_OF_CABINET: Mapping[CabinetType | None, State] = {
    CabinetType.MAJORITY: "majority",
    CabinetType.SUPPORTED: "majority",
    CabinetType.MINORITY: "minority",
    None: "uncounted",
}
SOON = timedelta(days=183)
MAX_NAMED = 8
COLUMNS = ("name", "region", "state", "leader", "seats", "next_date", "as_of")


def state_of(situation: Situation) -> State:
    """Classify a situation for the table of polities, by the first of these that holds.

    ``forming``: a government is awaited; ``caretaker``: somebody stands in; ``election``:
    parliament is dissolved, or an election is set within half a year; ``minority`` and
    ``majority``: of the government with its outside support; ``uncounted``: a head of state rules,
    or the seats or the cabinet's parties are not on record.
    """
    state, horizon = situation.state, situation.day + SOON
    if state.is_dissolved:
        return "election"
    if not state.government_since and (state.formation_start or not situation.cabinet.status):
        return "forming"
    if situation.cabinet.status in ("acting", "caretaker"):
        return "caretaker"
    elections = (due for due in upcoming_dates(situation) if due.kind == "election")
    if any(due.is_fixed and due.day <= horizon for due in elections):
        return "election"
    return STATE_OF_CABINET[assess(situation).cabinet_type]


def name_leader(situation: Situation) -> str | None:
    """Name who leads: a head of state who rules over the government, or else its head."""
    office, names = situation.formation.file.head_of_state, Names(situation)
    if office and situation.is_led_by_head_of_state:
        return str(names.known_person(situation.head_of_state) or office.title)
    return names.head and str(names.head)


@cache
def _regions() -> Mapping[str, tuple[str, str]]:
    """Return the region and subregion (UN M49) of each country, by its code."""
    regions: dict[str, tuple[str, str]] = {}
    for region, subregions in read_data(LIBRARY / "world-regions.yaml")["regions"].items():
        for subregion, codes in subregions.items():
            regions |= dict.fromkeys(codes, (region, subregion))
    return regions


def _row(polity: Polity, *, has_own_events: bool = False) -> Row:
    """Return a polity's row for its last day on record: state, leader, seats and next date."""
    situation = polity.on(polity.ends)
    region, subregion = _regions().get(sovereign_of(polity.file.code), ("", ""))
    state, assessment = state_of(situation), assess(situation)
    is_counted = situation.state.government_since and state != "uncounted"
    stability = assessment.stability if is_counted else None
    due = next(iter(upcoming_dates(situation)), None)
    return {
        "polity": polity.id,
        "name": as_heading(polity.name),
        "name_in_sentence": polity.name,
        "region": region,
        "subregion": subregion,
        "state": state,
        "leader": name_leader(situation),
        "seats": stability and stability.supported,
        "members": stability and stability.composition.whole.members,
        "next_date": due and str(due.day),
        "next_kind": due and due.kind,
        "next_precision": due and due.precision,
        "next_is_fixed": due and due.is_fixed,
        "begins": str(polity.begins),
        "as_of": str(polity.ends),
        "is_day_by_day": situation.formation.is_day_by_day,
        "is_assumed": has_own_events,
        "cabinet_type": str(assessment.cabinet_type or "") or None,
    }


def _shipped_rows() -> list[Row]:
    if sys.stderr and sys.stderr.isatty():
        print(phrase("list-preparing"), file=sys.stderr)  # noqa: T201 - progress of long work
    return [_row(library_polity(name)) for name in library_polities()]


def overview_rows() -> list[Row]:
    """Return a row for each polity, from the cache unless the user has events of their own."""
    shipped = cached("overview", (*program_files(), *files_in(LIBRARY)), _shipped_rows)
    own = {name for name in library_polities() if user_record(name).is_file()}
    return [
        _row(load_polity(row["polity"]), has_own_events=True) if row["polity"] in own else row
        for row in shipped
    ]


def overview(today: date, state: str | None = None, region: str | None = None) -> Report:
    """Return the table of all polities, or of those in one state and region.

    Parameters
    ----------
    today
        The reader's day. Dates before it are marked as passed.
    state, region
        See `state_of`; a region or subregion of the United Nations' standard M49.

    Raises
    ------
    FormateurError
        If there is no such state or region.

    Examples
    --------
    >>> table = overview(date(2026, 12, 1), region="Australasia").table("polities")
    >>> [row["name"] for row in table.rows]
    ['Australia', 'New Zealand']
    """
    places = sorted({name for pair in _regions().values() for name in pair})
    state, region = _choose("--state", state, get_args(State)), _choose("--region", region, places)
    rows = [row for row in overview_rows() if region in (None, row["region"], row["subregion"])]
    total, rows = len(rows), [row for row in rows if state in (None, row["state"])]
    counted = state or "forming"
    chosen = [row["name_in_sentence"] for row in rows if row["state"] == counted]
    lead = [say("list-headline", state=counted, number=len(chosen), total=total, region=region)]
    if not state and 0 < len(chosen) <= MAX_NAMED:
        lead.append(say("list-named", number=len(chosen), places=join(chosen)))
    table = build_table("polities", rows, COLUMNS, "", [_display(row, today) for row in rows])
    notes = [say("list-note"), *(say("list-own") for row in rows if row["is_assumed"])][:2]
    sections = (Lead(tuple(lead)), table, Passage("notes", "", tuple(notes)))
    return Report("list", phrase("list-title", region=region), sections)


def _choose(option: str, text: str | None, choices: Sequence[str]) -> str | None:
    """Match an option's value to one of its choices, whatever its case; raise if none fits."""
    by_spelling = {fold_text(choice): choice for choice in choices}
    if text is not None and fold_text(text) not in by_spelling:
        raise FormateurError(f"{option}: {text!r} is unknown; give one of: {', '.join(choices)}")
    return text and by_spelling[fold_text(text)]


def _display(row: Row, today: date) -> Row:
    """Format a row for readers."""
    cells = {
        "name": row["name"] + ASSUMED * row["is_assumed"],
        "state": phrase(
            "list-state",
            state=row["state"],
            is_supported=row["cabinet_type"] == CabinetType.SUPPORTED,
        ),
        "leader": row["leader"] and phrase("list-leader", who=row["leader"], state=row["state"]),
        "seats": row["members"] and f"{row['seats']}/{row['members']}",
        "as_of": format_short_day(date.fromisoformat(row["as_of"]), today),
    }
    if row["next_date"]:
        day = date.fromisoformat(row["next_date"])
        cells["next_date"] = phrase(
            "list-next",
            what=phrase("list-next-kind", kind=row["next_kind"].replace(" ", "_")),
            date=format_due(day, row["next_precision"], today, is_short=True),
            is_fixed=row["next_is_fixed"] or row["next_kind"] in ("deadline", "mandate"),
            has_passed=day < today,
        )
    return {**row, **cells}
