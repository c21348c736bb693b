"""No answer in the browser sends its reader to the terminal."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

import formateur
from formateur.web.render import HERE, minified
from formateur.web.server.answering.remedies import for_browser
from sweep.invariants.pages import TERMINAL

PACKAGE = Path(formateur.__file__).parent
# Their errors and notes reach a page: from a form, a scenario, an update or a pasted report.
BEHIND_PAGES = (
    *("errors.py", "scenarios", "syntax", "polling", "forecasting", "news/article.py"),
    *("editing/add.py", "editing/file_entries.py", "editing/typed_events.py", "editing/writing.py"),
    *("importers/updates.py", "importers/wikidata.py", "importers/offer_decisions.py"),
    *("importers/polls/poll_articles.py", "importers/polls/poll_fetching.py"),
    *("storage/files.py", "storage/inbox.py", "storage/poll_files.py"),
)
# They tell how to install a record, and how to begin a file for a server of one's own.
INSTRUCTIONS = {"coverage.html.j2", "method.html.j2"}


def messages_in(file: Path) -> Iterator[str]:
    """Yield each string of a module that is no docstring, with X for what is filled in."""
    nodes = list(ast.walk(ast.parse(file.read_text(encoding="utf-8"))))
    skipped = [node.value for node in nodes if isinstance(node, ast.Expr)]
    for node in nodes:
        if isinstance(node, ast.JoinedStr):
            skipped += node.values
            yield "".join(
                part.value if isinstance(part, ast.Constant) else "X" for part in node.values
            )
        elif isinstance(node, ast.Constant) and node not in skipped:
            yield str(node.value)


@pytest.mark.parametrize("name", BEHIND_PAGES)
def test_no_message_keeps_its_command(name: str) -> None:
    path = PACKAGE / name
    for file in sorted(path.rglob("*.py")) if path.is_dir() else [path]:
        shown = [for_browser(text) for text in messages_in(file) if TERMINAL.search(text)]
        assert [text for text in shown if TERMINAL.search(text)] == [], file


def test_no_template_or_script_names_a_command() -> None:
    texts = {
        path.name: path.read_text(encoding="utf-8") for path in HERE.glob("templates/*.html.j2")
    }
    texts |= {path.name: minified(path.name) for path in HERE.glob("static/*.js")}
    naming = set()
    for name, text in texts.items():
        # An option cannot be told from a variable of a style.
        if any(found.startswith("formateur") for found in TERMINAL.findall(text)):
            naming.add(name)
    assert naming == INSTRUCTIONS


def test_a_users_own_words_stay() -> None:
    message = "that is not understood; it says “a deal --maybe”"
    assert for_browser(message) == message
