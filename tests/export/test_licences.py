"""One table of data sets gives every statement of licence, and restricted data stay out."""

import json
import shutil
import tomllib
from collections.abc import Iterator
from pathlib import Path

import pytest

import formateur as fm
from command_line import printed
from formateur.export import world
from formateur.record.catalog.datasets import OWN_LICENCE, datasets
from formateur.record.catalog.release import PACKAGED
from past_record import past_record, use_record


def test_the_package_declares_every_licence() -> None:
    project = tomllib.loads((Path(__file__).parents[2] / "pyproject.toml").read_text("utf-8"))
    others = {dataset.licence for dataset in datasets() if dataset.licence}
    assert {*project["project"]["license"].split(" AND ")} == {"Apache-2.0", OWN_LICENCE, *others}


@pytest.mark.costly
def test_an_export_declares_its_data_sets_and_has_nothing_of_the_populist(tmp_path: Path) -> None:
    files = world.export(tmp_path)
    package = json.loads((tmp_path / "datapackage.json").read_text("utf-8"))
    assert {"CC-BY-4.0", "CC0-1.0", "MIT"} <= {licence["name"] for licence in package["licenses"]}
    assert "Chapel Hill Expert Survey" in [source["title"] for source in package["sources"]]
    for path in files:
        text = path.read_text("utf-8")
        assert "far_right" not in text, path
        assert "PopuList" not in text, path


def test_no_event_rests_on_whogov_alone() -> None:
    for name in fm.library_polities():
        assert ("whogov",) not in [entry.event.sources for entry in fm.load(name).history], name


@pytest.fixture
def without_classes(tmp_path: Path) -> Iterator[None]:
    folder = shutil.copytree(past_record(), tmp_path / "record")
    (folder / "party-classes.yaml").unlink()
    use_record(folder)
    yield
    use_record(PACKAGED)


@pytest.mark.usefixtures("without_classes")
@pytest.mark.costly
def test_commands_answer_without_the_populist() -> None:
    for command in ("brief", "why", "coalitions", "forecast"):
        assert "CDU" in printed(f"{command} Germany 2025-02-25")
    listed = printed("list Austria --table cabinets --where far_right=yes")
    assert "far left or populist is unknown" in " ".join(listed.split())
