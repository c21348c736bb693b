"""Atomic file writes under a lock: a file is written completely or not at all."""

import os
import sys
import time
from collections.abc import Callable
from pathlib import Path
from shutil import copymode

from formateur.errors import FormateurError

LOCK_TIMEOUT_SECONDS = 300  # how long to wait for another writer of the same file
RENAME_RETRIES, RENAME_PAUSE_SECONDS = 40, 0.05


def save(path: Path, text: str | bytes | Callable[[], str]) -> None:
    """Write a file atomically, holding a lock so that concurrent writers take turns.

    An existing file keeps its permissions, and a symbolic link is followed, not replaced.

    Parameters
    ----------
    path
        The file to write.
    text
        Bytes, or text to encode as UTF-8 with its line endings unchanged. A function that returns
        the text is called while the lock is held, which makes read-modify-write safe.

    Raises
    ------
    FormateurError
        If the folder does not exist, the path is not a regular file, or the lock times out.
    OSError
        If the file cannot be written; it is then unchanged.
    """
    # Imported here so that commands which only read start faster.
    from portalocker import LockException, TemporaryFileLock

    target = _resolve_target(path)
    lock, _ = working_files(target)
    try:
        with TemporaryFileLock(
            lock, LOCK_TIMEOUT_SECONDS, check_interval=0.02, fail_when_locked=False
        ):
            content = text() if callable(text) else text
            _replace_atomically(target, content.encode() if isinstance(content, str) else content)
    except LockException:
        raise FormateurError(f"somebody else is still writing {path}; try again") from None
    except OSError as error:  # name the user's file, not the lock or the temporary file
        raise OSError(error.errno, error.strerror, str(path)) from None


def save_with_folders(path: Path, text: str | bytes | Callable[[], str]) -> None:
    """Do as `save`, after creating the folders that are missing."""
    path.parent.mkdir(parents=True, exist_ok=True)
    save(path, text)


def save_new(path: Path, text: str) -> None:
    """Write a new file atomically, never overwriting an existing one.

    Raises
    ------
    FormateurError
        If the file already exists.
    """

    def text_if_absent() -> str:
        if path.exists():
            raise FormateurError(
                f"{path} is there already and is not overwritten; choose another name"
            )
        return text

    save(path, text_if_absent)


def has_content(path: Path, text: str) -> bool:
    """Return whether a file is there with exactly this text, as an interrupted run may leave it."""
    return path.is_file() and path.read_bytes() == text.encode()


def working_files(path: Path) -> tuple[Path, Path]:
    """Return the lock and the temporary file of `save`; the next write removes any that is left."""
    return path.with_name(f".{path.name}.lock"), path.with_name(f".{path.name}.tmp")


def _resolve_target(path: Path) -> Path:
    """Follow symbolic links to the file to write; reject folders, devices and missing parents."""
    if not path.parent.is_dir():
        raise FormateurError(f"there is no folder '{path.parent}'; make it first, or name another")
    target = Path(os.path.realpath(path))
    if target.exists() and not target.is_file():
        kind = "a folder" if target.is_dir() else "a device or a pipe"
        raise FormateurError(f"{path} is {kind}; name a file to write")
    return target


def _replace_atomically(target: Path, content: bytes) -> None:
    """Write a temporary file beside the target, flush it to disk, and rename it over the target."""
    _, temporary = working_files(target)
    temporary.unlink(missing_ok=True)  # a killed process may have left one
    try:
        with temporary.open("xb") as file:
            # Windows has only a read-only flag, with which the copy could not be deleted.
            if target.exists() and sys.platform != "win32":
                copymode(target, temporary)
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        _rename_over(temporary, target)
    finally:
        temporary.unlink(missing_ok=True)


def _rename_over(source: Path, target: Path) -> None:
    """Rename a file over another, retrying because Windows refuses while a reader has it open."""
    for _ in range(RENAME_RETRIES):
        try:
            source.replace(target)
        except PermissionError:
            time.sleep(RENAME_PAUSE_SECONDS)
        else:
            return
    source.replace(target)
