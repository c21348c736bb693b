"""Tables and reports as CSV that is safe to open in a spreadsheet."""

import csv
import json
import re
from collections.abc import Iterable, Iterator, Sequence
from io import StringIO
from typing import Any

from formateur.report.document.sections import Chronology, Report, Routes, Row, Sentence, Table

# What a spreadsheet would run as a formula (OWASP, "CSV Injection"). A signed number is none.
FORMULA = re.compile(r"(?![+-][\d.]+$)(\s*[=+\-@]|[\t\r])")


def neutralize_formula(cell: object) -> object:
    """Put an apostrophe before text that a spreadsheet would run as a formula.

    Examples
    --------
    >>> [neutralize_formula(cell) for cell in ("=1+1", "+Europa", "-3", -3, "SPD")]
    ["'=1+1", "'+Europa", '-3', -3, 'SPD']
    """
    return f"'{cell}" if isinstance(cell, str) and FORMULA.match(cell) else cell


def write_csv(rows: Iterable[Iterable[object]]) -> str:
    """Return rows as CSV that is safe to open in a spreadsheet."""
    buffer = StringIO()
    cells = (map(_format_cell, row) for row in rows)
    csv.writer(buffer, lineterminator="\n").writerows(cells)
    return buffer.getvalue()


def _format_cell(cell: object) -> object:
    return str(cell).lower() if isinstance(cell, bool) else neutralize_formula(cell)


def flatten(row: Row) -> dict[str, Any]:
    """Return a row with ``;`` between the entries of a list, and what is nested as JSON."""
    return {key: _flatten_value(value) for key, value in row.items()}


def _flatten_value(value: Any) -> Any:
    nested = (list, tuple, dict)
    if isinstance(value, list | tuple) and not any(isinstance(item, nested) for item in value):
        return ";".join(map(str, value))
    return json.dumps(value, ensure_ascii=False) if isinstance(value, nested) else value


def render_csv(report: Report) -> str:
    """Return a report's first table; without one, its dated lines and routes, or its sentences."""
    if tables := report.find(Table):
        return tables[0].to_csv()
    rows = list(_listed_rows(report)) or [_sentence_row([item]) for item in report.sentences]
    return Table("", rows, {"text": ""}).to_csv()


def _listed_rows(report: Report) -> Iterator[Row]:
    for chronology in report.find(Chronology):
        for line in chronology.lines:
            cells = {"date": line.date, "when": line.when, "place": line.place}
            yield cells | _sentence_row(line.sentences)
    for routes in report.find(Routes):
        yield from (_sentence_row(route.sentences) for route in routes.routes)


def _sentence_row(sentences: Sequence[Sentence]) -> dict[str, Any]:
    return {
        "text": " ".join(sentence.text for sentence in sentences),
        "sources": [source for sentence in sentences for source in sentence.sources],
        "is_assumed": any(sentence.is_assumed for sentence in sentences),
    }
