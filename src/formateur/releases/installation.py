"""Fetch an archive, and have it checked before anybody may switch to it."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Callable
from datetime import date, timedelta
from pathlib import Path
from posixpath import dirname

from formateur.editing.importers import printable
from formateur.errors import MAX_NAMES_LISTED, FormateurError
from formateur.formatting import format_date
from formateur.frozen import frozen_dataclass
from formateur.record.catalog.release import OVERRIDE, PACKAGED, Release, read_release
from formateur.releases.store import Store
from formateur.storage.archive import (
    ARCHIVE_NAME,
    MAX_PACKED_BYTES,
    Archive,
    ArchiveError,
    parse_archive,
)

# Users' files and links name polities, formations and constitutions, so these may not vanish.
OPTIONAL_FILE = re.compile(r".*(\.csv|\.examples\.yaml|/constitution\.yaml)")
Progress = Callable[[str, float], None]  # a step, and how much of its stage is then done, of 1


@frozen_dataclass(slots=True)
class Candidate:
    """A checked release, and what it changes: by polity's id, a heading and lines for a reader.

    Changes that belong to no polity have the empty id.
    """

    release: Release
    changes: dict[str, list[str]]


def archive_address(address: str) -> str:
    """Return the address of a site's archive, from that of the site, a page or the archive.

    Examples
    --------
    >>> archive_address("https://example.org/politics/index.html#europe")
    'https://example.org/politics/record.zip'
    """
    base = re.split(r"[?#]", address)[0]
    if base.lower().endswith(".zip"):
        return address
    site = dirname(base) if base.endswith(".html") else base.rstrip("/")
    return f"{site}/{ARCHIVE_NAME}"


def fetch_archive(source: str) -> Archive:
    """Read an archive from a file, or download that of a site.

    Raises
    ------
    FormateurError
        If there is no such file, the address is not secure or gives no answer, or as for
        `parse_archive`.
    """
    if "://" in source:
        from formateur.editing.importers.http import get_file

        return parse_archive(get_file(archive_address(source), MAX_PACKED_BYTES))
    if not Path(source).is_file():
        raise FormateurError(f"there is no file {source!r}; an address begins with https://")
    with Path(source).open("rb") as file:
        return parse_archive(file.read(MAX_PACKED_BYTES + 1))


def prepare(
    store: Store, archive: Archive, today: date, progress: Progress = lambda *_: None
) -> Candidate:
    """Unpack and check an archive; `Store.switch` then installs the candidate's release.

    If the archive is the record in use, that release is the candidate.

    Raises
    ------
    ArchiveError
        If it is older than the record in use, is dated after ``today``, lacks a part of that
        record, or has a file with an error.

    Examples
    --------
    >>> from formateur.releases.store import open_store
    >>> with open_store(getfixture("tmp_path")) as store:
    ...     prepare(store, Archive.from_folder(PACKAGED), date(2099, 1, 1)).changes
    {}
    """
    in_use = store.in_use()
    _check_date(archive.day, max(in_use.day, read_release(PACKAGED).day), today)
    present = Archive.from_folder(in_use.folder)
    if archive == present:
        return Candidate(in_use, {})
    for name in (*present.files, *Archive.from_folder(PACKAGED).files):
        if name not in archive.files and not OPTIONAL_FILE.fullmatch(name):
            raise ArchiveError(f"lacks {name}, which your record has", "tell its publisher")
    release = store.unpack(archive)
    return Candidate(release, _inspect(in_use.folder, release.folder, progress))


def _check_date(day: date, newest: date, today: date) -> None:
    if day < newest:
        dates = f"it is of {format_date(day)}, and you have that of {format_date(newest)}"
        raise ArchiveError(f"has an older record: {dates}", "fetch a newer one")
    # It would bar every later update. One day is allowed for time zones.
    if day > today + timedelta(days=1):
        reason = f"is dated {format_date(day)}, which is still to come"
        raise ArchiveError(reason, "check your computer's clock, or tell its publisher")


def _inspect(old: Path, new: Path, progress: Progress) -> dict[str, list[str]]:
    """Run ``trial.py`` in a process that has the new record, and none of the user's files."""
    command = [sys.executable, "-P", "-m", "formateur.releases.trial", str(old), str(new)]
    environment = os.environ | {OVERRIDE: str(new), "FORMATEUR_HOME": str(new / ".home")}
    changes, problems, step = {}, [], "its files"
    with subprocess.Popen(  # noqa: S603 - this program itself
        command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
    ) as process:
        for line in process.stdout or ():
            match json.loads(line):
                case {"step": step, "done": done}:
                    progress(step, done)
                case {"problem": problem}:
                    problems.append(printable(problem))
                case {"polity": polity_id, "lines": lines}:
                    changes[polity_id] = [*map(printable, lines)]
    if process.returncode:
        problems.append(f"the check of {step} did not come to an end")
    if problems:
        shown = problems[:MAX_NAMES_LISTED]
        rest = [f"and {len(problems) - len(shown)} more"] if problems != shown else []
        reason = "\n  ".join(["has errors:", *shown, *rest])
        raise ArchiveError(reason, "it may need a newer Formateur, or else tell its publisher")
    return changes
