"""The R package installs, and reads what Python reads."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest

from formateur.export import dataset, world
from formateur.storage.files import load_period

HERE = Path(__file__).parent


@pytest.mark.manual
@pytest.mark.skipif(not shutil.which("R"), reason="needs R and jsonlite, which .ci/run installs")
def test_r_has_the_same_rows_and_the_same_gaps(tmp_path: Path) -> None:
    def run(*arguments: str | Path) -> bytes:
        return subprocess.check_output(arguments, cwd=tmp_path)  # noqa: S603 - fixed arguments

    world.export(tmp_path / "world")
    tables = {name: world.world_table(name).rows for name in world.TABLES}
    dataset.export([load_period("iraq-2021")], tmp_path / "iraq")
    run("R", "CMD", "INSTALL", "--library=.", HERE.parents[1] / "r")
    assert json.loads(run("Rscript", HERE / "read.R")) == {
        name: [len(rows), sum(cell in (None, []) for row in rows for cell in row.values())]
        for name, rows in tables.items()
    }
