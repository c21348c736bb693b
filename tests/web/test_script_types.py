"""Python hands the scripts the fields that ``data.d.ts`` declares, and no others."""

import json
import re
from datetime import date
from typing import Any

import pytest

import formateur as fm
from formateur.web.render import HERE
from formateur.web.search import country_script
from formateur.web.search_places import place_contents
from formateur.web.views.compare_page import table_scripts
from formateur.web.views.polity_page import PolityPage
from formateur.web.views.poll_page import PollPage

INTERFACE = re.compile(r"^interface (\w+) \{\n(.*?)^\}", re.MULTILINE | re.DOTALL)
FIELD = re.compile(r"^  (\w+)(\??): (.*);$", re.MULTILINE)
TYPES = {
    name: FIELD.findall(body)
    for name, body in INTERFACE.findall((HERE / "data.d.ts").read_text(encoding="utf-8"))
}
PRIMITIVES = {"string": str, "number": (int, float), "boolean": bool}


def assert_fits(value: Any, kind: str) -> None:
    """Check interfaces, primitives, and lists and records of these; tuples and unions pass."""
    if kind in PRIMITIVES:
        assert isinstance(value, PRIMITIVES[kind]), (value, kind)
    elif re.fullmatch(r"\w+\[\]", kind):
        for item in value:
            assert_fits(item, kind.removesuffix("[]"))
    elif record := re.fullmatch(r"Record<\w+, (.*)>", kind):
        for item in value.values():
            assert_fits(item, record[1])
    elif kind in TYPES:
        assert value.keys() <= {name for name, _, _ in TYPES[kind]}, kind
        for name, is_optional, field_kind in TYPES[kind]:
            if name in value or not is_optional:
                assert_fits(value[name], field_kind)


def as_json(data: object) -> Any:
    return json.loads(json.dumps(data))


def argument_of(script: str) -> Any:
    return json.loads(script[script.index("(") + 1 : script.rindex(")")])


@pytest.mark.parametrize("day", ["2025-02-23", "2025-11-01"])
def test_the_builder_gets_what_is_declared(day: str) -> None:
    assert_fits(as_json(PolityPage(fm.load("Germany").on(day)).builder_data), "BuilderData")


def test_the_page_of_a_poll_gets_what_is_declared() -> None:
    assert_fits(as_json(PollPage(fm.load("Germany").on("2025-11-01")).builder_data), "BuilderData")


def test_the_search_gets_what_is_declared() -> None:
    ((_, script),) = country_script()
    assert_fits(argument_of(script), "NameIndexPart")
    assert_fits(as_json(place_contents("france", date(2025, 11, 1))), "PlaceContents")


@pytest.mark.costly
def test_compare_gets_what_is_declared() -> None:
    _, script = next(table_scripts([], date(2025, 11, 1)))
    assert_fits(argument_of(script), "CompareTable")
