"""The public names of the library, and what they say to a wrong argument."""

from inspect import isfunction, signature
from math import inf, nan
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.cli.commands import COMMANDS
from formateur.questions.arguments import LibraryName
from formateur.record.model.commitment_terms import Firmness
from formateur.storage.files import load_period


@pytest.mark.parametrize("name", [name for name in fm.__all__ if name != "__version__"])
def test_every_public_name_can_be_had_and_has_a_docstring(name: str) -> None:
    assert getattr(fm, name).__doc__
    assert name in dir(fm)


def test_a_name_that_is_not_there_is_an_attribute_error_as_anywhere() -> None:
    with pytest.raises(AttributeError, match="brief_of"):
        _ = fm.brief_of


@pytest.mark.parametrize("level", Firmness)
def test_a_level_of_firmness_may_be_given_as_text(level: Firmness) -> None:
    eve = fm.load("germany-2025").on("2025-03-01")
    by_text, by_member = (fm.analyze(eve, level=given) for given in (level.label, level))
    assert by_text.question.commitments == by_member.question.commitments
    assert fm.why(eve, level=level.label).render() == fm.why(eve, level=level).render()


@pytest.mark.parametrize("name", ["analyze", "why"])
def test_an_unknown_level_suggests_the_nearest(name: str) -> None:
    with pytest.raises(fm.UnknownNameError, match="did you mean 'red line'"):
        getattr(fm, name)(fm.load("germany-2025").on("2025-03-01"), level="redline")


@pytest.mark.parametrize("place", ["Germany", "germany-2025"])
@pytest.mark.parametrize(
    "name", ["analyze", "assume", "ballot_at", "brief", "forecast", "picture", "why"]
)
def test_a_record_without_a_day_is_refused_with_the_remedy(name: str, place: str) -> None:
    with pytest.raises(TypeError, match=r"call \.on\(day\)"):
        getattr(fm, name)(load_period(place))


def test_a_scenario_in_place_of_a_situation_is_refused_with_the_remedy() -> None:
    scenario = fm.assume(fm.load("Germany").on("2025-11-01"), "SPD leaves the cabinet")
    with pytest.raises(TypeError, match=r"\.after"):
        fm.brief(scenario)


@pytest.mark.parametrize(
    ("name", "weight"), [("full_size", 0), ("rule", -1), ("pledge", inf), ("share", nan)]
)
def test_an_impossible_route_cost_is_refused(name: str, weight: float) -> None:
    with pytest.raises(fm.ModelError, match=name):
        fm.RouteCosts(**{name: weight})


@pytest.mark.parametrize(("command", "option"), [("brief", "--full"), ("why", "--all")])
def test_an_option_that_a_scenario_would_ignore_is_refused(
    command: str, option: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run([command, "Germany", option, "--if", "SPD leaves the cabinet"]) == 2
    assert f"{option} does not go with --if" in capsys.readouterr().err


@pytest.mark.parametrize("command", COMMANDS["Ask"])
def test_each_asking_command_has_a_function_with_its_options(command: str) -> None:
    function = getattr(fm, {"timeline": "chronology", "list": "compare"}.get(command, command))
    renamed = {
        "assumptions": "assume",
        "overlay": "overlays",
        "followed": "formations",
        "workers": "executor",
        "scheduler": "executor",
    }
    options = {renamed.get(name, name) for name in signature(COMMANDS["Ask"][command]).parameters}
    of_the_report = {"output_format", "output"}  # its methods render and save stand for these
    assert options - {*signature(function).parameters} <= {"place", "track_record", *of_the_report}


@pytest.mark.parametrize("name", fm.__all__)
def test_help_can_read_the_annotations_of_a_public_name(name: str) -> None:
    value = getattr(fm, name)
    members = [*vars(value).values()] if isinstance(value, type) else [value]
    for function in filter(isfunction, members):
        assert {*function.__annotations__} <= {*signature(function).parameters, "return"}


def test_a_situation_takes_no_other_date() -> None:
    with pytest.raises(fm.FormateurError, match="date goes with the name"):
        fm.brief(fm.load("Iraq").on("2022-02-06"), date="2010-01-01")


def test_a_game_in_numbers_gives_power_as_numbers() -> None:
    report = fm.coalitions(quota=3, weights={"a": 2, "b": 1, "c": 1}, index="shapley-shubik")
    assert report.table("players").to_frame()["shapley-shubik"].tolist() == [2 / 3, 1 / 6, 1 / 6]


@pytest.mark.parametrize("question", ["brief", "why", "coalitions", "forecast", "chronology"])
@pytest.mark.parametrize(
    ("name", "file"),
    [("notes", "notes"), ("a.yaml", "a.yaml"), ("a/b", "a/b"), ("malta", "malta/polity.yaml")],
)
def test_a_strangers_place_is_never_a_file(
    question: str, name: str, file: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def reply() -> str:
        try:
            return getattr(fm, question)(LibraryName(name)).title
        except fm.FormateurError as error:
            return str(error)

    monkeypatch.chdir(tmp_path)
    without_file = reply()
    Path(file).parent.mkdir(exist_ok=True)
    Path(file).write_text("[")
    assert reply() == without_file
