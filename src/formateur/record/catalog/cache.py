"""A cache of plain data that is derived from the library's files, or that an update has fetched.

Entries are JSON, so reading one cannot run code. Each is headed by a digest of the files and the
code that it was computed from, and is used only while these are unchanged. The cache can be deleted
at any time. A wheel comes with it filled (``releases/prefill.py``). An installed record uses those
entries where its files are the same, and keeps the others in its own folder.
"""

import json
import os
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache
from hashlib import sha256
from pathlib import Path
from threading import get_ident
from typing import Any, NamedTuple

from formateur.record.catalog.library import (
    LIBRARY,
    cache_folder,
    is_shared,
    outdated_user_files,
    user_folder,
)
from formateur.record.catalog.release import CACHE_NAME, PACKAGED
from formateur.version import __version__

PACKAGE = PACKAGED.parent
CACHE_FOLDER = PACKAGE / CACHE_NAME
DERIVED = ("__pycache__", CACHE_FOLDER.name)  # folders of what is made from the other files
SHARED_FILES = ("world-regions.yaml",)
BROWSER_FILES = (".css", ".js")  # no cached row depends on them
READING_PACKAGES = ("voting", "constitution", "record", "storage")


def cached(name: str, sources: Iterable[Path], compute: Callable[[], Any]) -> Any:
    """Return the result of ``compute`` as JSON gives it back, from the cache if it is current.

    Parameters
    ----------
    name
        The entry's file name, without an ending.
    sources
        Every file that the result depends on, apart from the code of ``READING_PACKAGES``.
    compute
        Returns plain data. Dates come back as text, and tuples as lists.
    """
    return cached_by_digest(name, digest(sources), compute)


def cached_by_digest(name: str, sources_digest: str, compute: Callable[[], Any]) -> Any:
    """Like `cached`, for several entries that share their sources, and so one `digest` of them."""
    return _cached(name, f"{_reading_code_digest()} {sources_digest}\n", compute)


def cached_row(
    table: str,
    polity_id: str,
    compute: Callable[[], Any],
    also: Iterable[Path] = (),
    own_files: Sequence[Path] = (),
) -> Any:
    """Cache what depends on the program, one polity, the `SHARED_FILES` and those ``also`` given.

    So after a change to the record, a table of all polities needs only the rows that differ. What
    rests on a user's ``own_files`` is kept in their own folder.
    """
    sources = " ".join(map(shipped_digest, (LIBRARY / polity_id, *also)))
    folders = []
    if own_files:
        sources += f" {digest(own_files)}"
        folders.append(cache_folder() / "merged")
        if is_shared():  # its wording differs
            table += "-shared"
    language = os.environ.get("FORMATEUR_LANGUAGE", "")
    heading = f"{_program_digest()} {_shared_digest(LIBRARY)} {sources} {language}\n"
    return _cached(f"{polity_id}.{table}", heading, compute, folders)


def cached_for_user(polity_id: str, own_files: Sequence[Path], compute: Callable[[], Any]) -> Any:
    """Cache what is derived from a polity and a user's files; only their own folder gets it."""
    sources = digest([*files_in(LIBRARY / polity_id), *own_files])
    # The whole program counts, since an old file is read with the parser and the importers.
    heading = f"{_program_digest()} {sources} {_checksum(ascii(own_files))}\n"
    return _cached(polity_id, heading, compute, [cache_folder() / "merged"])


def _cached(
    name: str, heading: str, compute: Callable[[], Any], folders: Sequence[Path] = ()
) -> Any:
    for folder in folders or _folders():
        # Whatever is wrong with an entry, its sources are still there.
        with suppress(OSError, ValueError):
            return _load(folder / f"{name}.json", heading)
    text = json.dumps(compute(), ensure_ascii=False, default=str)
    for folder in folders or _folders():
        with suppress(OSError):  # without a folder to write to, loading is only slower
            _store(folder / f"{name}.json", heading, text)
            break
    return json.loads(text)


def read_download(name: str, version: str) -> Any:
    """Return what `store_download` kept under a ``name``; None unless it has that ``version``."""
    with suppress(OSError, ValueError):
        return _load(_download_path(name), f"{version}\n")
    return None


def store_download(name: str, version: str, data: object) -> None:
    """Cache plain ``data`` that an update has fetched, in place of any other ``version`` of it."""
    with suppress(OSError):
        _store(_download_path(name), f"{version}\n", json.dumps(data, default=str))


def _download_path(name: str) -> Path:
    return cache_folder() / "downloads" / f"{_checksum(name)[:32]}.json"


def _load(path: Path, heading: str) -> Any:
    """Return the entry at ``path``; raise ``ValueError`` if damaged, or without ``heading``."""
    stored, checksum, text = path.read_text("utf-8").split("\n", 2)
    if f"{stored}\n" != heading or checksum != _checksum(text):
        raise ValueError(path)
    return json.loads(text)


def _store(path: Path, heading: str, text: str) -> None:
    """Write an entry whole or not at all; writers need no lock, since they write the same."""
    path.parent.mkdir(parents=True, exist_ok=True)
    draft = path.with_suffix(f".{os.getpid()}-{get_ident()}")
    try:
        draft.write_text(f"{heading}{_checksum(text)}\n{text}", "utf-8")
        draft.replace(path)
    finally:
        draft.unlink(missing_ok=True)


def _folders() -> Iterator[Path]:
    if LIBRARY != PACKAGED:
        yield LIBRARY / CACHE_NAME
    yield CACHE_FOLDER
    if sys.platform == "win32" or not os.access(PACKAGE, os.W_OK):  # there all folders pass
        yield cache_folder() / "library"


def _checksum(text: str) -> str:
    return sha256(text.encode()).hexdigest()


@cache
def _reading_code_digest() -> str:
    modules = [path for name in READING_PACKAGES for path in files_in(PACKAGE / name)]
    return digest([*modules, *sorted(PACKAGE.glob("*.py"))])


def digest(paths: Iterable[Path]) -> str:
    """Return a SHA-256 digest of the names and contents of some files, in hexadecimal."""
    state = sha256()
    for path in paths:
        state.update(path.name.encode())
        state.update(path.read_bytes())
    return state.hexdigest()


@cache
def shipped_digest(path: Path) -> str:
    """Return the `digest` of a file or folder of the library, which a process reads only once."""
    return digest(files_in(path) if path.is_dir() else [path])


def files_in(folder: Path, skipped: Iterable[str] = ()) -> Iterator[Path]:
    """Yield the files that were shipped in a folder, in the same order on every machine."""
    for parent, folders, names in os.walk(folder):
        folders[:] = sorted(set(folders) - {*DERIVED, *skipped})
        yield from (Path(parent, name) for name in sorted(names) if not name.startswith("."))


@cache
def program_files() -> tuple[Path, ...]:
    """Return every file of Formateur and ``votegames`` that computes an answer from the record."""
    import votegames

    code = *files_in(PACKAGE, [PACKAGED.name]), *files_in(Path(votegames.__file__).parent)
    return *code, *files_in(PACKAGED / "forecast")


class CacheKey(NamedTuple):
    """All that a result depends on besides its question: the version, and three digests."""

    version: str
    program: str
    library: str
    own: str


def cache_key() -> CacheKey:
    """Return the key of this installation, with the user's own records and polls as they are."""
    own_files = [*user_folder().glob("records/*.yaml"), *user_folder().glob("polls/**/*.csv")]
    own = digest(sorted([*own_files, *outdated_user_files()]))
    return CacheKey(__version__, _program_digest(), shipped_digest(LIBRARY), own)


@cache
def _program_digest() -> str:
    return digest(path for path in program_files() if path.suffix not in BROWSER_FILES)


@cache
def _shared_digest(library: Path) -> str:
    return digest(library / name for name in SHARED_FILES if (library / name).exists())
