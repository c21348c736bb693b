"""The user's folder of releases. Replacing its one file of state is the only step that counts."""

import json
import re
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from secrets import token_hex
from shutil import rmtree

from portalocker import Lock, LockException

from formateur.errors import FormateurError
from formateur.record.catalog.release import (
    FOLDER_NAME,
    MANIFEST,
    PACKAGED,
    STATE_FILE,
    UNREADABLE,
    Release,
    StoreState,
    choose_release,
    read_installed,
    read_release,
    read_state,
)
from formateur.storage.archive import Archive
from formateur.storage.formats.atomic_write import save

PUBLISHERS_FILE = "publishers.txt"


@dataclass(frozen=True, slots=True)
class Store:
    """A folder of releases. To change it, take it from `open_store`."""

    folder: Path

    def state(self) -> StoreState:
        """Return what is installed; nothing if that cannot be read."""
        with suppress(*UNREADABLE):
            return read_state(self.folder)
        return StoreState()

    def in_use(self) -> Release:
        """Return the release that a command would use if it started now."""
        with suppress(*UNREADABLE):
            return choose_release(self.folder)
        return read_release(PACKAGED)

    def previous(self) -> Release:
        """Return the release that was in use before; raise `FormateurError` if there is none."""
        state, in_use = self.state(), self.in_use()
        # The current one is out of use if a later program came with a newer record.
        for name in (state.current, state.previous):
            with suppress(*UNREADABLE):
                release = read_installed(self.folder / name) if name else read_release(PACKAGED)
                if release != in_use:
                    return release
        raise FormateurError("there is no previous record, or it is damaged; nothing is changed")

    def unpack(self, archive: Archive) -> Release:
        """Write an archive into a new folder, which no command uses yet."""
        folder = self.folder / f"{archive.day}-{token_hex(4)}"
        for name, content in archive.members().items():
            (folder / name).parent.mkdir(exist_ok=True)
            (folder / name).write_bytes(content)
        return read_release(folder)

    def switch(self, release: Release, *, address: str = "", is_pinned: bool = False) -> None:
        """Make a release the current one, atomically, and remember an address if one is given."""
        before, in_use = self.state(), self.in_use()
        previous = before.previous if release == in_use else _name(in_use)
        state = StoreState(_name(release), previous, is_pinned, address or before.address)
        save(self.folder / STATE_FILE, json.dumps(state._asdict(), indent=1))

    def publishers(self) -> dict[str, int]:
        """Return each public key that the user has given, and when its last archive was signed."""
        path = self.folder / PUBLISHERS_FILE
        text = path.read_text("utf-8", errors="replace") if path.exists() else ""
        return {key: int(signed) for key, signed in re.findall(r"(?m)^(\S+) ([0-9]+)$", text)}

    def remember(self, key: str, timestamp: int) -> None:
        """Trust a public key from now on, for archives that were signed no earlier than this."""
        # A time that is still to come would bar every later archive.
        publishers = self.publishers() | {key: min(timestamp, int(time.time()))}
        lines = [f"{known} {signed}\n" for known, signed in publishers.items()]
        save(self.folder / PUBLISHERS_FILE, "".join(lines))

    def prune(self) -> None:
        """Delete the releases that are neither current, nor previous, nor in use by a process."""
        try:
            state = read_state(self.folder)
        except UNREADABLE:  # it is not known which to keep
            return
        for folder in self.folder.iterdir():
            is_kept = folder.name in (state.current, state.previous)
            if FOLDER_NAME.fullmatch(folder.name) and not is_kept:
                with suppress(OSError, LockException):  # it is in use; the next update tries again
                    _delete_unused(folder)


@contextmanager
def open_store(folder: Path) -> Iterator[Store]:
    """Lock a folder of releases against other updates, and prune it afterwards.

    Raises
    ------
    FormateurError
        If another update has the lock.

    Examples
    --------
    >>> with open_store(getfixture("tmp_path")) as store:
    ...     store.in_use().folder == PACKAGED
    True
    """
    folder.mkdir(parents=True, exist_ok=True)
    store, lock = Store(folder), Lock(folder / "lock", fail_when_locked=True)
    try:
        lock.acquire()
    except LockException:
        raise FormateurError(
            "another update of the record is running; try again when it has ended"
        ) from None
    try:
        yield store
    finally:
        store.prune()
        lock.release()


def _name(release: Release) -> str:
    return "" if release.folder == PACKAGED else release.folder.name


def _delete_unused(folder: Path) -> None:
    if sys.platform == "win32":
        (folder / MANIFEST).unlink(missing_ok=True)  # refused while a process has it open
        rmtree(folder)
        return
    with Lock(folder / MANIFEST, fail_when_locked=True):
        rmtree(folder)
