"""The columns ``far_right``, ``far_left`` and ``populist``, filled in when a row is asked for.

The cached rows ship in the package, so they hold only `PARTY_LABELS`: which parties to judge.
"""

from dataclasses import replace
from datetime import date

from formateur.record.catalog.party_classes import (
    CLASSES,
    FETCH_COMMAND,
    FIRST_YEAR,
    Classification,
)
from formateur.report.document.messages import format_month, phrase
from formateur.report.world.polity_tables import PolityTables
from formateur.report.world.rows import PARTY_LABELS, Cells, WorldRow


def is_class_column(name: str) -> bool:
    """Return whether a column holds The PopuList's judgements."""
    return name.startswith(CLASSES)


def describe_classification(classification: Classification | None) -> str:
    """Say who classes the parties, where and for which years; or else how to get that."""
    if classification is None:
        remedy = phrase("compare-fetch-classes", command=FETCH_COMMAND)
        return f"{phrase('compare-no-classes')} {remedy}"
    return phrase(
        "compare-classes",
        edition=classification.edition,
        number=classification.countries,
        since=str(FIRST_YEAR),
        until=format_month(classification.until),
    )


def with_classes(polity: PolityTables, classification: Classification | None) -> PolityTables:
    """Return a ``polity``'s tables with the classes of its cabinets, as far as they are known."""
    if classification is None or polity.latest["polity"] not in classification.parties:
        return polity
    judge = _Judge(classification, polity.latest["polity"], polity.latest["as_of"])
    stored = dict(polity.stored)
    for table in stored.keys() & {"countries", "cabinets"}:
        stored[table] = [judge.classify_row(WorldRow(*fields), table) for fields in stored[table]]
    return replace(polity, stored=stored)


class _Judge:
    """Classes the cabinets of one polity, whose record ends on ``last_day``."""

    def __init__(self, classification: Classification, polity_id: str, last_day: str) -> None:
        self.classification = classification
        self.polity_id = polity_id
        self.last_day = last_day

    def classify_row(self, row: WorldRow, table: str) -> WorldRow:
        """Return a ``row`` with its classes; a party that changes class begins a new version."""
        cells = row.cells | self._classes(row.cells, row.cells["as_of"])
        if table == "countries":
            return row._replace(cells=cells)
        makeups = dict(row.changes) or {row.first_day: {PARTY_LABELS: cells.get(PARTY_LABELS)}}
        last_day = min(row.next_day, self.last_day)
        years = range(int(row.first_day[:4]) + 1, int(last_day[:4]) + 1)
        new_years = {str(date(year, 1, 1)) for year in years} - {row.next_day}
        changes, makeup, before = [], makeups[min(makeups)], None
        for day in sorted(makeups.keys() | new_years):
            makeup = makeups.get(day, makeup)
            classes = self._classes(makeup, day)
            if day in makeups or classes != before:
                changes.append((day, makeup | classes | {"as_of": day}))
            before = classes
        return row._replace(cells=cells, changes=tuple(changes) if changes[1:] else ())

    def _classes(self, cells: Cells, day: str) -> Cells:
        """Return the known classes on a ``day``: true with one clear case, false with no doubt."""
        labels = cells.get(PARTY_LABELS)
        if labels is None:
            return {}
        classes: Cells = {}
        for name in CLASSES:
            verdicts = {
                label: self.classification.judge(self.polity_id, party, name, int(day[:4]))
                for party, label in labels.items()
            }
            members = [label for label, verdict in verdicts.items() if verdict]
            if members or None not in verdicts.values():
                classes |= {name: bool(members), f"{name}_parties": members}
        return classes
