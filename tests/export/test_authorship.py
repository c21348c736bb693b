"""Whatever passes the record on says that language models compiled it."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from bs4 import BeautifulSoup

from formateur.export import world
from formateur.export.dataset import export
from formateur.record.catalog.library import RECORD_DATE
from formateur.report.document.codebook import AUTHORSHIP, MEANING_OF_CHECKED
from formateur.storage.files import load_period
from formateur.storage.publication import record_archive
from formateur.web.views.about import llms_text, method_page

ROOT = Path(__file__).parents[2]


def in_one_line(text: str) -> str:
    """Return a text without its line breaks, and with plain apostrophes."""
    return " ".join(text.split()).replace("\N{RIGHT SINGLE QUOTATION MARK}", "'")


def assert_package_names_its_makers(folder: Path) -> None:
    package = json.loads((folder / "datapackage.json").read_text("utf-8"))
    for text in (package["description"], (folder / "codebook.md").read_text("utf-8")):
        assert AUTHORSHIP in text
        assert MEANING_OF_CHECKED in text


@pytest.mark.parametrize(
    "name",
    [
        "LICENSE-DATA",
        "CITATION.cff",
        "r/man/read_formateur.Rd",
        "src/formateur/library/LICENSE.txt",
    ],
)
def test_a_file_on_the_data_has_the_statement(name: str) -> None:
    assert AUTHORSHIP in in_one_line((ROOT / name).read_text("utf-8"))


def test_the_method_page_has_the_statement_and_explains_checked() -> None:
    (section,) = BeautifulSoup(method_page(), "html.parser").select("#record")
    assert AUTHORSHIP in in_one_line(section.text)
    assert MEANING_OF_CHECKED in in_one_line(section.text)


def test_the_package_of_a_formation_has_the_statement(tmp_path: Path) -> None:
    export([load_period("germany-2025")], tmp_path)
    assert_package_names_its_makers(tmp_path)


@pytest.mark.costly
def test_the_worlds_package_and_database_have_the_statement(tmp_path: Path) -> None:
    world.export(tmp_path / "world")
    assert_package_names_its_makers(tmp_path / "world")
    world.export_database(tmp_path / "world.sqlite")
    with closing(sqlite3.connect(tmp_path / "world.sqlite")) as database:
        (about,) = database.execute("SELECT about FROM about").fetchone()
    assert AUTHORSHIP in about


@pytest.mark.costly
def test_an_archive_and_the_index_for_assistants_have_the_statement() -> None:
    licence = record_archive(RECORD_DATE, with_own=True).files["LICENSE.txt"]
    assert AUTHORSHIP in in_one_line(licence.decode())
    assert AUTHORSHIP in llms_text()
