"""What an export says of itself in datapackage.json holds for every row of its tables."""

import json
from collections import Counter
from pathlib import Path

import frictionless
import pytest

from formateur import version
from formateur.export import dataset, world
from formateur.record.catalog.library import library_formations
from formateur.report.answers.brief import brief
from formateur.report.document.sections import SeatCount
from formateur.storage.files import load, load_period


def assert_matches_schema(folder: Path) -> None:
    package = json.loads((folder / "datapackage.json").read_text(encoding="utf-8"))
    assert package["version"] == version.__version__
    report = frictionless.validate(folder / "datapackage.json")  # types, keys and references
    assert report.flatten(["message"]) == []
    assert len(report.tasks) == len(package["resources"])


@pytest.mark.parametrize(
    "names", [["iraq-2021"], pytest.param(library_formations(), marks=pytest.mark.slow)], ids=len
)
@pytest.mark.costly
def test_the_record_is_as_its_package_says(names: list[str], tmp_path: Path) -> None:
    dataset.export([load_period(name) for name in names], tmp_path)
    assert_matches_schema(tmp_path)


@pytest.mark.costly
def test_the_governments_since_1945_are_as_their_package_says(tmp_path: Path) -> None:
    world.export(tmp_path)
    assert_matches_schema(tmp_path)


@pytest.mark.parametrize("name", world.TABLES)
def test_no_column_of_the_codebook_is_always_empty(name: str) -> None:
    table = world.world_table(name)
    empty = {c for c in table.columns if all(row[c] in (None, []) for row in table.rows)}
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
