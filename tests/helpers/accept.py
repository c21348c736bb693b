"""Rewrite the generated files: `make accept`, which then shows what changed.

Each file has a function that produces its text, and a test that the two are equal.
"""

from collections.abc import Callable, Iterator
from contextlib import chdir
from functools import partial
from pathlib import Path

from packaged_record import GENERATED, require_packaged
from schemas import FOLDER, KINDS, file_name, report_schema_text, schema_text

from formateur.history.waits import WAITS_FILE, waits_file_text
from formateur.storage.formats.atomic_write import save
from report.test_golden import COMMANDS, current_text
from report.test_golden import FOLDER as GOLDEN
from storage.checks.test_malformed import FOLDER as MALFORMED
from storage.checks.test_malformed import NAMES, messages

Producer = Callable[[], str]


def generated_files() -> Iterator[tuple[Path, Producer]]:
    """Yield each generated file with the function that produces its text."""
    yield from GENERATED.items()
    yield WAITS_FILE, waits_file_text
    for kind in KINDS:
        yield FOLDER / file_name(kind), partial(schema_text, kind)
    yield FOLDER / file_name("report"), report_schema_text
    for name in NAMES:
        yield MALFORMED / f"{name}.txt", partial(_messages, name)
    for name in COMMANDS:
        yield GOLDEN / f"{name}.txt", partial(current_text, name)


def _messages(name: str) -> str:
    with chdir(MALFORMED):
        return "\n".join(messages(name)) + "\n"


def main() -> None:
    require_packaged()
    for path, produce in generated_files():
        text = produce()
        if not path.exists() or path.read_text(encoding="utf-8") != text:
            path.parent.mkdir(parents=True, exist_ok=True)
            save(path, text)


if __name__ == "__main__":
    main()
