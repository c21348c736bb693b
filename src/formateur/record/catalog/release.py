"""Which release of the record is in use: the packaged one, or one that the user has installed.

Each installed release is a folder that never changes, and one small file names the current one.
A process chooses once, when it starts, so it never sees parts of two.
"""

import json
import os
import re
import sys
from contextlib import suppress
from datetime import date
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from formateur.version import __version__

PACKAGED = Path(__file__).resolve().parents[2] / "library"
MANIFEST, STATE_FILE, CACHE_NAME = "record.json", "state.json", "cached"
OVERRIDE = "FORMATEUR_RECORD"  # an environment variable: packaged, installed, or a folder
RECORD_FORMAT = 3  # of a whole record
FOLDER_NAME = re.compile(r"\d{4}-\d\d-\d\d-[0-9a-f]{8}")
UNREADABLE = (OSError, ValueError, KeyError, TypeError)


class OutdatedRecordError(ValueError):
    """A record that version 1 installed or published."""


class NewerRecordError(ValueError):
    """A record in a format that only a later version reads."""


class Release(NamedTuple):
    """A folder with a record, and what its manifest says; the packaged one has no checksums."""

    folder: Path
    day: date
    format: int
    checksums: dict[str, str]


class StoreState(NamedTuple):
    """What a user has installed.

    Attributes
    ----------
    current, previous
        The names of two releases' folders; empty for the packaged record.
    is_pinned
        True if the user has gone back to ``current``, which then counts whatever its date.
    address
        Where ``update --from record`` asks.
    version
        That of the program which installed the last release.
    """

    current: str = ""
    previous: str = ""
    is_pinned: bool = False
    address: str = ""
    version: str = __version__


def read_release(folder: Path) -> Release:
    """Read a folder's manifest, or raise one of ``UNREADABLE``.

    Examples
    --------
    >>> read_release(PACKAGED).format
    3
    """
    manifest = json.loads((folder / MANIFEST).read_bytes())
    if manifest["format"] < RECORD_FORMAT:
        raise OutdatedRecordError(folder)
    if manifest["format"] > RECORD_FORMAT:
        raise NewerRecordError(folder)
    day = date.fromisoformat(manifest["date"])
    return Release(folder, day, manifest["format"], manifest.get("sha256", {}))


def read_state(store: Path) -> StoreState:
    """Read what is installed in a folder of releases, or raise one of ``UNREADABLE``."""
    if not (store / STATE_FILE).exists():
        return StoreState()
    data = json.loads((store / STATE_FILE).read_bytes())
    state = StoreState(*(data[key] for key in StoreState._fields))
    if [*map(type, state)] != [*map(type, StoreState())]:
        raise TypeError(state)
    return state


def read_installed(folder: Path) -> Release:
    """Read an installed release; raise one of ``UNREADABLE`` unless it is whole and readable."""
    release = read_release(folder)
    if release.checksums != _checksums(folder):
        raise ValueError(folder)
    return release


def _checksums(folder: Path) -> dict[str, str]:
    checksums = {}
    for parent, folders, names in os.walk(folder):
        folders[:] = set(folders) - {CACHE_NAME}
        prefix = "" if parent == str(folder) else f"{Path(parent).name}/"
        for name in names:
            if name.endswith((".yaml", ".csv", ".txt")) and not name.startswith("."):
                with open(f"{parent}/{name}", "rb", buffering=0) as file:  # noqa: PTH123 - quicker
                    checksums[prefix + name] = sha256(file.read()).hexdigest()
    return checksums


def choose_release(store: Path) -> Release:
    """Return the newer of the packaged and the installed record, unless the user has gone back.

    Raises one of ``UNREADABLE`` if the installed one would count, and is damaged.

    Examples
    --------
    >>> choose_release(Path("nothing-installed")).folder == PACKAGED
    True
    """
    packaged, state = read_release(PACKAGED), read_state(store)
    if not state.current:
        return packaged
    day = read_release(store / state.current).day
    # A correction need not move the date, so of two of one day the later arrival counts.
    is_newer = day > packaged.day or (day == packaged.day and state.version == __version__)
    return read_installed(store / state.current) if is_newer or state.is_pinned else packaged


def open_release(store: Path) -> Release:
    """Return the release that this process is to use; failing that, the packaged one and say so."""
    override = os.environ.get(OVERRIDE, "")
    if override not in ("", "installed"):
        return _read_override(override)
    try:
        release = choose_release(store)
    except OutdatedRecordError:
        return _fall_back(
            "The installed record was made for Formateur 1",
            "get a newer one, or end this notice: formateur update --from record, or packaged",
        )
    except NewerRecordError:
        return _fall_back("The installed record has a newer format", "install a newer Formateur")
    except UNREADABLE:
        return _fall_back(
            "The installed record is damaged",
            "get it again, or go back: formateur update --from record, previous or packaged",
        )
    if release.folder == PACKAGED:
        return release
    _keep_until_exit(release.folder)
    if not override and (PACKAGED.parents[2] / ".git").exists():
        _warn(
            f"The installed record of {release.day} is used, not this checkout's library; "
            f"to choose, set {OVERRIDE} to packaged or installed."
        )
    return release


def _read_override(override: str) -> Release:
    try:
        return read_release(PACKAGED if override == "packaged" else Path(override).resolve())
    except OutdatedRecordError:
        return _fall_back(f"{OVERRIDE}: {override!r} was made for Formateur 1", "name a newer one")
    except NewerRecordError:
        reason = f"{OVERRIDE}: {override!r} has a newer format"
        return _fall_back(reason, "install a newer Formateur")
    except UNREADABLE:
        remedy = f"set it to packaged, installed, or a folder with a {MANIFEST}"
        return _fall_back(f"{OVERRIDE}: {override!r} is no record", remedy)


def _fall_back(reason: str, remedy: str) -> Release:
    packaged = read_release(PACKAGED)
    _warn(f"{reason}, so the packaged record of {packaged.day} is used; {remedy}")
    return packaged


def _warn(message: str) -> None:
    from logging import getLogger

    getLogger("formateur").warning(message)


def _keep_until_exit(folder: Path) -> None:
    """Keep a release from being deleted, by a shared lock; on Windows an open file is enough."""
    with suppress(OSError):  # where nothing can be locked, nothing is deleted
        descriptor = os.open(folder / MANIFEST, os.O_RDONLY)
        if sys.platform != "win32":
            import fcntl

            fcntl.flock(descriptor, fcntl.LOCK_SH)
