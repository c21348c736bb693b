"""Every example of the README and the manual is run as a reader would, page by page (`make docs`)."""

import re
import shlex
from pathlib import Path

import pytest
from typer.main import get_command

from formateur.cli import run
from formateur.cli.commands import app
from formateur.storage.file_checks import check_file
from helpers.small import with_keys

pytestmark = pytest.mark.manual

ROOT = Path(__file__).parents[2]
PAGES = [ROOT / "README.md", *sorted((ROOT / "docs").glob("[!_]*/*.md"))]
BLOCK = re.compile(
    r"(?:<!-- file: (?P<file>\S+) -->\n)?```(?P<language>\w+)\n(?P<text>.*?)```", re.DOTALL
)
ASKS_FIRST = ("add", "update")


def commands_in(block: str) -> list[list[str]]:
    """Return the arguments of each call of formateur in a block of shell commands."""
    lines = re.findall(r"^(?:\$ )?formateur (.+)$", block.replace("\\\n", " "), re.MULTILINE)
    return [shlex.split(line, comments=True) for line in lines]


def offered_events(heading: str) -> list[str]:
    """Return the sentences and keyed events in a table of the coding rules."""
    page = (ROOT / "docs/contributing/coding-rules.md").read_text(encoding="utf-8")
    table = page.split(f"| {heading} | write |\n")[1].partition("\n\n")[0]
    return re.findall(r'`([a-z_]+: [^`]+|"?[A-Z\d][^`]+\."?)`', table)


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_the_examples_of_a_page_run_and_print_what_it_quotes(
    page: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "home"))
    text = page.read_text(encoding="utf-8")
    for block in BLOCK.finditer(text):
        if block["file"]:
            Path(block["file"]).parent.mkdir(exist_ok=True)
            with Path(block["file"]).open("a", encoding="utf-8") as file:
                file.write(block["text"])
        elif block["language"] == "python":
            exec(block["text"], {})  # noqa: S102 - our own manual
        elif block["language"] == "console":
            for arguments in commands_in(block["text"]):
                consent = ["--yes"] if arguments[0] in ASKS_FIRST else []
                assert run([*arguments, *consent]) == 0, arguments
        elif block["language"] == "sh":  # these need a network or never end, so are only parsed
            for name, *arguments in commands_in(block["text"]):
                get_command(app).commands[name].make_context(name, arguments)
    output = " ".join(capsys.readouterr().out.split())
    quotations = re.findall(r"^> (.+)$", text, re.MULTILINE)
    for shown in re.findall(r"^\$ .*[^\\]\n([A-Z][^`]+)```", text, re.MULTILINE):
        quotations.append(" ".join(shown.split()))
    assert [quotation for quotation in quotations if quotation not in output] == []


@pytest.mark.parametrize(
    ("formation", "day", "event"),
    [("germany-2025", "2025-05-04", event) for event in offered_events("the source says")]
    + [("iraq-2021", "2022-02-08", event) for event in offered_events("what is new")],
)
def test_each_event_that_the_coding_rules_offer_is_valid(
    formation: str, day: str, event: str, tmp_path: Path
) -> None:
    entry = f"date: {day}\n    {event}" if event[0].islower() else f"{day}: {event}"
    path = tmp_path / "mine.yaml"
    events = f"events:\n  - {entry}\n    sources: [us]\nsources: {{us: {{title: us}}}}\n"
    path.write_text(with_keys(f"overlay: mine\npolity: {formation}\n{events}"), encoding="utf-8")
    assert [str(problem) for problem in check_file(path) if not problem.warning] == []
