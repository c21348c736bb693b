"""Rows as CSV that is safe to open in a spreadsheet."""

import csv
import json
import re
from collections.abc import Iterable
from io import StringIO
from typing import Any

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


def restore_formula(cell: str) -> str:
    """Return a cell without the apostrophe of `neutralize_formula`."""
    return cell[1:] if cell.startswith("'") and FORMULA.match(cell, 1) else cell


def write_csv(rows: Iterable[Iterable[object]]) -> str:
    """Return rows as CSV that is safe to open in a spreadsheet."""
    buffer = StringIO()
    cells = (map(_format_cell, row) for row in rows)
    csv.writer(buffer, lineterminator="\n").writerows(cells)
    return buffer.getvalue()


def _format_cell(cell: object) -> object:
    return str(cell).lower() if isinstance(cell, bool) else neutralize_formula(flatten_value(cell))


def flatten_value(value: Any) -> Any:
    """Return a list with ``;`` between its entries (None if empty), and what is nested as JSON."""
    nested = (list, tuple, dict)
    if isinstance(value, list | tuple) and not any(isinstance(item, nested) for item in value):
        return ";".join(map(str, value)) or None
    return json.dumps(value, ensure_ascii=False) if isinstance(value, nested) else value
