"""The architecture page names files that exist, and functions that a brief calls."""

import re
import sys
import tomllib
from collections import Counter
from pathlib import Path
from shutil import copytree, ignore_patterns
from types import CodeType

import pytest

import formateur as fm
from formateur.record.catalog.cache import PACKAGE
from formateur.record.catalog.library import LIBRARY

ROOT = Path(__file__).parents[2]
PAGE = (ROOT / "docs" / "contributing" / "architecture.md").read_text(encoding="utf-8")
STEP = re.compile(r"^1\. `(\S+)` in `(\S+\.py)`:", re.MULTILINE)


@pytest.mark.manual
def test_the_brief_goes_through_every_function_of_its_steps(tmp_path: Path) -> None:
    day = "2022-02-06"
    # A copy is not cached, so its files are parsed; those of other formations need not be.
    others = ignore_patterns("201?.yaml", "2025.yaml")
    folder = copytree(LIBRARY / "iraq", tmp_path / "iraq", ignore=others)
    steps = PAGE.partition(f"--date {day}`\n\n")[2].partition("\n\n")[0]
    called: set[CodeType] = set()
    sys.setprofile(lambda frame, *_: called.add(frame.f_code))
    try:
        report = fm.brief(fm.load(folder).on(day))
    finally:
        sys.setprofile(None)
    entered = {(Path(code.co_filename), code.co_qualname) for code in called}
    functions = [(PACKAGE / file, function) for function, file in STEP.findall(steps)]
    assert len(functions) == len(steps.splitlines())
    assert [function for function in functions if function not in entered] == []
    assert f'"{report.headline}"' in steps


@pytest.mark.parametrize("page", ["architecture", "extend"])
def test_every_file_that_is_named_exists(page: str) -> None:
    text = (ROOT / "docs" / "contributing" / f"{page}.md").read_text(encoding="utf-8")
    named = re.findall(r"`([\w/]+(?:/|/\w+\.py))`", text)
    assert [
        path for path in named if not ((PACKAGE / path).exists() or (ROOT / path).exists())
    ] == []


def test_the_packages_are_listed_in_the_order_of_the_import_contract() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    layers = project["tool"]["importlinter"]["contracts"][0]["layers"]
    checked = re.findall(r"formateur\.(\w+)", " ".join(layers))
    assert [*re.findall(r"^\| \**`([a-z]+)`", PAGE, re.MULTILINE), "errors"] == checked


def test_no_two_files_have_the_same_name() -> None:
    names = Counter(path.name for path in PACKAGE.rglob("*.py"))
    assert [name for name, times in names.items() if times > 1] == ["__init__.py"]


def test_no_two_classes_have_the_same_name() -> None:
    code = "\n".join(path.read_text(encoding="utf-8") for path in PACKAGE.rglob("*.py"))
    names = Counter(re.findall(r"^ *class (\w+)[(:\[]", code, re.MULTILINE))
    assert [name for name, times in names.items() if times > 1] == []
