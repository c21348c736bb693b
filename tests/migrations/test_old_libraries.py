"""The library of format 1, as if a user had written it: 74 formations with 3,248 sentences.

Its files come from the repository's history, so these tests need a full clone.
"""

import io
import subprocess
import tarfile
from pathlib import Path

import pytest

from formateur.storage.file_checks import check_file

pytestmark = pytest.mark.slow

COMMIT, LIBRARY = "a1dd4fb", "src/formateur/library"


@pytest.fixture(scope="module")
def library(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("format-1")
    command = ["git", "archive", COMMIT, f"{LIBRARY}/cases", f"{LIBRARY}/constitutions"]
    done = subprocess.run(command, cwd=Path(__file__).parents[2], capture_output=True, check=True)  # noqa: S603
    with tarfile.open(fileobj=io.BytesIO(done.stdout)) as archive:
        archive.extractall(folder, filter="data")
    return folder / LIBRARY


@pytest.mark.parametrize(("kind", "number"), [("constitutions", 32), ("cases", 74)])
def test_every_file_is_read_without_an_error(kind: str, number: int, library: Path) -> None:
    files = sorted(library.glob(f"{kind}/*[0-9].yaml"))
    errors = [str(item) for path in files for item in check_file(path) if not item.warning]
    assert (len(files), errors) == (number, [])
