"""What an export says of itself in datapackage.json holds for every row of its tables."""

import csv
import json
from collections import Counter
from datetime import date
from itertools import chain
from pathlib import Path
from typing import Any

import pytest

from formateur import version
from formateur.export import dataset, world
from formateur.record.catalog.library import library_formations
from formateur.report.answers.brief import brief
from formateur.report.document.sections import SeatCount
from formateur.storage.files import load, load_period

PARSERS = {
    "string": str,
    "integer": int,
    "number": float,
    "date": date.fromisoformat,
    "boolean": {"true": True, "false": False}.__getitem__,
}


def read(folder: Path, resource: dict[str, Any]) -> list[dict[str, Any]]:
    """Every row of a table, each cell of the type that its column has."""
    columns = resource["schema"]["fields"]
    with (folder / resource["path"]).open(encoding="utf-8", newline="") as file:
        heads, *rows = csv.reader(file)
    assert heads == [column["name"] for column in columns]
    return [
        {
            column["name"]: PARSERS[column["type"]](cell) if cell else None
            for column, cell in zip(columns, row, strict=True)
        }
        for row in rows
    ]


def assert_matches_schema(folder: Path) -> None:
    package = json.loads((folder / "datapackage.json").read_text(encoding="utf-8"))
    assert package["version"] == version.__version__
    tables = {resource["name"]: read(folder, resource) for resource in package["resources"]}
    for resource in package["resources"]:
        rows = tables[resource["name"]]
        if key := resource["schema"].get("primaryKey"):
            keys = [tuple(row[column] for column in key) for row in rows]
            assert len({*keys}) == len(keys), resource["name"]
            assert None not in chain(*keys), resource["name"]
        for link in resource["schema"].get("foreignKeys", ()):
            referenced = {
                tuple(row[name] for name in link["reference"]["fields"])
                for row in tables[link["reference"]["resource"]]
            }
            assert {tuple(row[name] for name in link["fields"]) for row in rows} - {
                (None,)
            } <= referenced, resource["name"]


@pytest.mark.parametrize(
    "names", [["iraq-2021"], pytest.param(library_formations(), marks=pytest.mark.slow)], ids=len
)
def test_the_record_is_as_its_package_says(names: list[str], tmp_path: Path) -> None:
    dataset.export([load_period(name) for name in names], tmp_path)
    assert_matches_schema(tmp_path)


def test_the_governments_since_1945_are_as_their_package_says(tmp_path: Path) -> None:
    world.export(tmp_path)
    assert_matches_schema(tmp_path)


@pytest.mark.parametrize("name", world.TABLES)
def test_no_column_of_the_codebook_is_always_empty(name: str) -> None:
    table = world.world_table(name)
    empty = {c for c in table.columns if all(row[c] is None for row in table.rows)}
    # No far-left party need be in office today; the table of cabinets has the same column.
    assert empty <= ({"far_left_parties"} if name == "countries" else set())


def test_a_brief_has_the_seats_of_the_tables() -> None:
    eve = load("iraq-2021").on("2022-02-06")
    seats = Counter[str]()
    for row in brief(eve).find(SeatCount)[0].rows:
        for party in row.parties:
            seats.update(party.parties)
    rows = dataset.situation_report(eve).table("parties").rows
    assert seats == {row["party"]: row["seats"] for row in rows if row["seats"]}
