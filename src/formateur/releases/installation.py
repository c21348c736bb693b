"""Fetch an archive, and have it checked before anybody may switch to it."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import partial
from pathlib import Path
from posixpath import dirname
from time import time

from formateur.errors import MAX_NAMES_LISTED, FormateurError
from formateur.formatting import format_date, printable
from formateur.importers.http import Client
from formateur.importers.parsing import Limits, ParseError
from formateur.record.catalog.release import OVERRIDE, PACKAGED, Release
from formateur.releases.store import Store
from formateur.storage.archive import (
    ARCHIVE_NAME,
    MAX_PACKED_BYTES,
    MAX_UNPACKED_BYTES,
    Archive,
    ArchiveError,
    parse_archive,
)
from formateur.storage.formats.yaml_reader import read_bytes
from formateur.storage.signatures import MAX_SIGNATURE_BYTES, SIGNATURE_SUFFIX, Signer, verify

# Users' files and links name polities, formations and constitutions, so these may not vanish.
OPTIONAL_FILE = re.compile(r".*(\.csv|\.examples\.yaml|/(constitution|published-\d\d)\.yaml)")
ARCHIVE_LIMITS = Limits(seconds=60, result_bytes=MAX_UNPACKED_BYTES + 1_000_000)  # with its names
Progress = Callable[[str, float], None]  # a step, and how much of its stage is then done, of 1


@dataclass(frozen=True, slots=True)
class Candidate:
    """A checked release, and what it changes: by polity's id, a heading and lines for a reader.

    Changes that belong to no polity have the empty id. ``moved_back`` names the polities whose
    record would end on an earlier day.
    """

    release: Release
    changes: dict[str, list[str]]
    moved_back: tuple[str, ...] = ()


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


def fetch_archive(
    source: str, keys: Iterable[str], *, allow_unsigned: bool = False, client: Client | None = None
) -> tuple[Archive, Signer | None]:
    """Read an archive from a file, or download that of a site, and say which of ``keys`` signed it.

    Nothing is unpacked before its signature holds.

    Raises
    ------
    FormateurError
        If there is no such file, the address is not secure or gives no answer, the signature is
        missing or does not hold, or as for `parse_archive`.
    """
    client = client or Client()
    content, signature = _download(source, client) if "://" in source else _read_files(source)
    if signature is None and not allow_unsigned:
        raise ArchiveError(
            f"is not signed: there is no file of its name and {SIGNATURE_SUFFIX} beside it",
            "ask its publisher for that file, or add --unsigned if you trust how it reached you",
        )
    signer = None if signature is None else verify(content, signature, keys)
    try:
        return client.parser.run(partial(parse_archive, content), ARCHIVE_LIMITS), signer
    except ParseError as error:
        raise ArchiveError(f"is refused: {error}") from None


def _download(source: str, client: Client) -> tuple[bytes, bytes | None]:
    """Return the archive of the site at ``source``, and its signature if it has one."""
    address = archive_address(source)
    beside = re.sub(r"(?=[?#])|$", SIGNATURE_SUFFIX, address, count=1)
    content = client.get_file(address, MAX_PACKED_BYTES) or b""
    return content, client.get_file(beside, MAX_SIGNATURE_BYTES, missing_ok=True)


def _read_files(source: str) -> tuple[bytes, bytes | None]:
    """Return the archive at the path ``source``, and its signature if it has one."""
    path, beside = Path(source), Path(source + SIGNATURE_SUFFIX)
    if not path.is_file():
        raise FormateurError(f"there is no file {source!r}; an address begins with https://")
    signature = read_bytes(beside, MAX_SIGNATURE_BYTES) if beside.is_file() else None
    return read_bytes(path, MAX_PACKED_BYTES + 1), signature


def check_not_replayed(store: Store, signer: Signer) -> None:
    """Raise `ArchiveError` if a later archive of the same publisher may have been installed."""
    is_undated = not signer.timestamp and signer.key in store.publishers()
    if is_undated or signer.timestamp > time() + timedelta(days=1).total_seconds():
        raise ArchiveError(
            "has a signature without a time, or with one that is still to come",
            "ask its publisher to sign it with minisign's own comment, or add --anyway",
        )
    if signer.timestamp < store.publishers().get(signer.key, 0):
        raise ArchiveError(
            "was signed before another of its publisher's that you have installed",
            "fetch a newer one, or add --anyway to go back",
        )


def prepare(
    store: Store,
    archive: Archive,
    today: date,
    progress: Progress = lambda *_: None,
    *,
    anyway: bool = False,
) -> Candidate:
    """Unpack and check an archive; `Store.switch` then installs the candidate's release.

    If the archive is the record in use, that release is the candidate. With ``anyway`` it may be
    older than an installed record, though not than the packaged one.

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
    packaged = Archive.from_folder(PACKAGED)
    _check_date(archive.day, packaged.day, today)
    if not anyway:
        _check_date(archive.day, in_use.day, today, "fetch a newer one, or add --anyway")
    present = Archive.from_folder(in_use.folder)
    if archive == present:
        return Candidate(in_use, {})
    if not archive.is_from_earlier_version:  # of that one, the preview lists what is lost
        _require_files(archive, [*present.files, *packaged.files])
    release = store.unpack(archive)
    return _inspect(in_use.folder, release, progress)


def _require_files(archive: Archive, names: list[str]) -> None:
    for name in names:
        if name not in archive.files and not OPTIONAL_FILE.fullmatch(name):
            raise ArchiveError(f"lacks {name}, which your record has", "tell its publisher")


def _check_date(day: date, newest: date, today: date, remedy: str = "fetch a newer one") -> None:
    if day < newest:
        dates = f"it is of {format_date(day)}, and you have that of {format_date(newest)}"
        raise ArchiveError(f"has an older record: {dates}", remedy)
    # It would bar every later update. One day is allowed for time zones.
    if day > today + timedelta(days=1):
        reason = f"is dated {format_date(day)}, which is still to come"
        raise ArchiveError(reason, "check your computer's clock, or tell its publisher")


def _inspect(old: Path, release: Release, progress: Progress) -> Candidate:
    """Run ``trial.py`` in a process that has the new record, and none of the user's files."""
    new, moved_back = release.folder, []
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
                case {"moved_back": name}:
                    moved_back.append(printable(name))
                case {"polity": polity_id, "lines": lines}:
                    changes[polity_id] = [*map(printable, lines)]
    if process.returncode:
        problems.append(f"the check of {step} did not come to an end")
    if problems:
        shown = problems[:MAX_NAMES_LISTED]
        rest = [f"and {len(problems) - len(shown)} more"] if problems != shown else []
        reason = "\n  ".join(["has errors:", *shown, *rest])
        raise ArchiveError(reason, "it may need a newer Formateur, or else tell its publisher")
    return Candidate(release, changes, tuple(moved_back))
