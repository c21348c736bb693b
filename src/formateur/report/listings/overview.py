"""The table of all polities: how each stood on the last day of its record."""

import sys
from collections.abc import Sequence
from datetime import date
from functools import partial

from formateur.errors import FormateurError
from formateur.formatting import fold_text
from formateur.record.cache import cached, cached_row, files_in, program_files
from formateur.record.countries import world_regions
from formateur.record.library import LIBRARY, library_polities, user_record
from formateur.report.document.layout import ASSUMED
from formateur.report.document.messages import (
    format_due,
    format_short_day,
    join,
    phrase,
    say,
)
from formateur.report.document.sections import Lead, Passage, Report, Row
from formateur.report.document.tables import build_table

STATES = ("forming", "caretaker", "election", "minority", "majority", "uncounted")
MAX_NAMED = 8
COLUMNS = ("name", "region", "state", "leader", "seats", "next_date", "as_of")


def _row(name: str, *, has_own_events: bool) -> Row:
    # Imported here: rows from the cache need neither the record nor the analysis.
    from formateur.report.listings.polity_row import library_row

    return library_row(name, has_own_events=has_own_events)


def _shipped_rows() -> list[Row]:
    if sys.stderr and sys.stderr.isatty():
        print(phrase("list-preparing"), file=sys.stderr)  # noqa: T201 - progress of long work
    compute = partial(_row, has_own_events=False)
    return [cached_row("overview", name, compute) for name in library_polities()]


def overview_rows() -> list[Row]:
    """Return a row for each polity, from the cache unless the user has events of their own."""
    shipped = cached("overview", (*program_files(), *files_in(LIBRARY)), _shipped_rows)
    own = {name for name in library_polities() if user_record(name).is_file()}
    return [
        _row(row["polity"], has_own_events=True) if row["polity"] in own else row for row in shipped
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
    places = sorted({name for pair in world_regions().values() for name in pair})
    state, region = _choose("--state", state, STATES), _choose("--region", region, places)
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
            is_supported=row["cabinet_type"] == "supported minority",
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
