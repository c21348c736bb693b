"""The forecast's track record as a page: its tables, with calibration drawn."""

from math import sqrt
from typing import Any

from formateur.report.document.layout import Typesetter, numeric_columns
from formateur.report.document.messages import phrase
from formateur.report.document.sections import Passage, Table
from formateur.report.listings.track_record_report import track_record_report
from formateur.web.render import EXPORT_SCRIPTS, render

MAX_RADIUS = 4  # in per cent of an axis


def _plot(table: Table, cells_by_row: list[list[str]]) -> dict[str, Any]:
    """Return a calibration table as dots; both axes run from 0 to 100, and y points down."""
    most = max(row["n"] for row in table.rows)
    dots = []
    for row, cells in zip(table.rows, cells_by_row, strict=True):
        x, y = round(100 * row["forecast"], 1), round(100 * (1 - row["observed"]), 1)
        radius = round(max(MAX_RADIUS * sqrt(row["n"] / most), 1), 1)
        text = phrase("track-plot-dot", forecast=cells[0], observed=cells[1], number=row["n"])
        low, high = (round(100 * (1 - row[key]), 1) for key in ("low", "high"))
        place = {"x": x, "y": y, "low": low, "high": high, "radius": radius}
        dots.append({**place, "text": text, "row": row})
    return {"id": table.topic.replace("_", "-"), "title": table.title, "dots": dots}


def track_record_page() -> str:
    """Render the page of the site."""
    report = track_record_report()
    typesetter, tables, plots = Typesetter(report), [], []
    for table in report.find(Table):
        if not table.columns:  # only for programs
            continue
        cells = typesetter.cells(table)
        if table.topic.startswith("calibration_"):
            plots.append(_plot(table, cells))
        else:
            tables.append({"table": table, "cells": cells, "is_numeric": numeric_columns(cells)})
    limits, exceptions, saved, notes = report.find(Passage)
    return render(
        "track-record.html.j2",
        *EXPORT_SCRIPTS,
        in_site=True,
        here="track-record.html",
        about=report.title,
        title=report.headline,
        description=" ".join(map(str, report.lead[1:])),
        tables=tables,
        plots=plots,
        labels={
            key: phrase(f"track-plot-{key}") for key in ("title", "key", "forecast", "observed")
        },
        limits=limits,
        exceptions=exceptions,
        saved=saved,
        notes=notes,
    )
