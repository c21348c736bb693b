"""The packaged record's generated files, and the guard of scripts that write into it."""

from pathlib import Path

import packaged_record
import pytest


@pytest.mark.parametrize("path", packaged_record.GENERATED, ids=lambda path: path.name)
@pytest.mark.costly
def test_the_date_and_the_licence_are_current(path: Path) -> None:
    assert path.read_text("utf-8") == packaged_record.GENERATED[path](), "run make accept"


def test_a_script_refuses_another_record(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(packaged_record, "LIBRARY", tmp_path)
    with pytest.raises(SystemExit, match="FORMATEUR_RECORD=packaged"):
        packaged_record.require_packaged()
