"""Find what format 1 kept in the user's folder, and say which polity each part is about.

``governments.csv`` and ``chambers.csv`` had rows on any country. ``cases/`` had an overlay for each
record, beside formations and constitutions of the user's own. Every command on such a folder comes
here, so nothing that is slow to load is imported.
"""

import re
import warnings
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from formateur.errors import BrokenFileWarning, Problem, RecordError
from formateur.record.catalog.countries import code_of, countries, country
from formateur.record.catalog.library import is_library_polity, outdated_user_files, polity_id_of
from formateur.storage.formats.sheets import read_sheet
from formateur.storage.formats.yaml_reader import MAX_BYTES, read_bytes

REQUIRED_COLUMNS = {
    "governments.csv": ("country", "head"),
    "chambers.csv": ("country", "party", "members", "seats"),
}
# Only the top-level keys are read, so that a damaged overlay is still found.
HEADER_KEY = re.compile(r"""(?m)^["']?(\w+)["']? *:[ \t]*["']?([\w-]*)""")


class TableRow(NamedTuple):
    """A row of one of the two tables, with its cells by column; ``fault`` if they do not fit."""

    path: Path
    line: int
    cells: dict[str, str]
    fault: Problem | None = None


@dataclass
class OldFolder:
    """The ``rows`` and ``overlays`` by polity, and the ``problems`` of what is about none."""

    rows: dict[str, list[TableRow]] = field(default_factory=dict)
    overlays: dict[str, list[Path]] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)

    def files_on(self, polity_id: str) -> list[Path]:
        """Return the tables and overlays that have something on a polity."""
        tables = dict.fromkeys(row.path for row in self.rows.get(polity_id, ()))
        return [*tables, *self.overlays.get(polity_id, ())]

    def polities_in(self, path: Path) -> list[str]:
        """Return the ids of the polities on which a file has something."""
        names = sorted({*self.rows, *self.overlays})
        return [name for name in names if path.resolve() in map(Path.resolve, self.files_on(name))]

    def problems_in(self, path: Path) -> list[Problem]:
        """Return those of the `problems` that are in one file."""
        return [item for item in self.problems if Path(item.file).resolve() == path.resolve()]

    def warn(self) -> None:
        """Issue a `BrokenFileWarning` for each problem: any answer may lack something."""
        for problem in self.problems:
            warnings.warn(f"not read: {problem}", BrokenFileWarning, stacklevel=2)


def old_folder() -> OldFolder:
    """Return what the user's folder has of format 1; it is read again whenever that changes."""
    versions = []
    for path in outdated_user_files():
        with suppress(FileNotFoundError):  # another process has just converted it
            status = path.stat()
            versions.append((path, status.st_mtime_ns, status.st_size))
    return _read_folder(tuple(versions))


@lru_cache(maxsize=1)
def _read_folder(versions: Sequence[tuple[Path, int, int]]) -> OldFolder:
    folder = OldFolder()
    for path, _, _ in versions:
        try:
            content = read_bytes(path, MAX_BYTES)
            if path.suffix == ".csv":
                _add_table(folder, path, content)
            else:
                _add_case(folder, path, content.decode("utf-8-sig", errors="replace"))
        except RecordError as error:
            folder.problems += error.problems
        except OSError as error:
            message = f"cannot be read: {(error.strerror or str(error)).lower()}"
            folder.problems.append(Problem(str(path), 1, 1, "(file)", message))
    return folder


def _add_table(folder: OldFolder, path: Path, content: bytes) -> None:
    for row in _read_rows(path, content):
        name = row.cells.get("country", "")
        if code := name.upper() if name.upper() in countries() else code_of(name):
            folder.rows.setdefault(country(code).slug, []).append(row)
        else:
            message = f"there is no country {name!r}; give its name or its ISO code"
            folder.problems.append(Problem(str(path), row.line, 1, "country", message))


def _read_rows(path: Path, content: bytes) -> Iterator[TableRow]:
    required = REQUIRED_COLUMNS[path.name]
    for block in read_sheet(content, str(path)).blocks(lambda name: _column(name) in required):
        columns = [*map(_column, block.headings)]
        if missing := [column for column in required if column not in columns]:
            line = min(block.rows, default=1)
            raise RecordError([Problem(str(path), line, 1, missing[0], "this column is missing")])
        for line, row in block.body.items():
            cells = dict.fromkeys(columns, "") | dict(zip(columns, row, strict=False))
            yield TableRow(path, line, cells, None if block.fits(row) else block.misfit(line))


def _column(heading: str) -> str:
    return re.sub(r"[ -]", "_", heading.lower())


def _add_case(folder: OldFolder, path: Path, text: str) -> None:
    header = dict(HEADER_KEY.findall(text))
    if "overlay" not in header and header.keys() & {"constitution", "examples"}:
        return  # it stands alone, and is read where it is named
    # The browser called each overlay after its record.
    for name in (header.get("case") or header.get("polity") or "", path.stem):
        if is_library_polity(polity_id_of(name)):
            folder.overlays.setdefault(polity_id_of(name), []).append(path)
            return
    if header.get("case") or header.get("polity"):
        return  # it is laid over a formation of the user's own, and is named together with that
    message = "names no country; begin it with 'overlay: mine' and 'case: COUNTRY'"
    folder.problems.append(Problem(str(path), 1, 1, "(file)", message))
