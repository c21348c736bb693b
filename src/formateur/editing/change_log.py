"""Who changed what: a log for each of the user's files, to which lines of JSON are only appended.

A change is logged while its file is locked, and before that file is replaced. So none goes
unrecorded, and one that was broken off shows in that the file is still as it was before.
"""

import getpass
import os
from datetime import UTC, date, datetime
from hashlib import sha256
from pathlib import Path
from secrets import token_hex
from typing import Any, Literal, NamedTuple

from pydantic import BaseModel, Field, ValidationError

from formateur.errors import FormateurError
from formateur.formatting import format_date
from formateur.record.catalog.library import user_folder, user_record
from formateur.record.model.event import Authorship, Channel

Action = Literal["added", "corrected", "deleted", "counted", "left out", "undone"]


class StaleEditError(FormateurError):
    """What was to be changed is no longer as its editor saw it."""


class Author(NamedTuple):
    """Who writes; without a ``name``, ``FORMATEUR_AUTHOR`` or whoever is logged in."""

    channel: Channel = "command"
    name: str = ""
    request: str = ""  # see `FileChange`

    def now(self) -> Authorship:
        """Return the authorship of a change that is made now."""
        name = self.name or os.environ.get("FORMATEUR_AUTHOR", "").strip() or _login_name()
        if not name.isprintable():
            raise FormateurError(f"{name!r} is no author's name; set FORMATEUR_AUTHOR to one")
        return Authorship(by=name, at=datetime.now(UTC), via=self.channel)


AT_COMMAND_LINE = Author()


class LoggedEvent(BaseModel):
    """An event that came or went: its ``position`` in the file, its words, and its keys there."""

    position: int
    day: date
    text: str
    reference: str
    data: dict[str, Any]


class FileChange(BaseModel):
    """One write to a user's file, with all that is needed to undo it.

    Attributes
    ----------
    definitions
        The sources, people and parties that these events name, by section and id.
    corrects
        What the library says in each event that an ``added`` one replaces.
    undoes
        The id of the change that it reverses.
    request
        The `checksum` of the form that asked for it, by which a double click is recognised.
    before
        The `checksum` of the file as it was.
    backups
        The names of the copies that were kept, if it converted files of an earlier version.
    is_saved
        False if the file stayed as it was, as after a power cut. This is not stored.
    """

    id: str = Field(default_factory=lambda: token_hex(6))
    entered: Authorship
    action: Action
    removed: list[LoggedEvent]
    added: list[LoggedEvent]
    definitions: dict[str, dict[str, Any]]
    corrects: list[str] = []
    undoes: str | None = None
    request: str = ""
    before: str
    backups: list[str] = []
    is_saved: bool = Field(default=True, exclude=True)

    @property
    def heading(self) -> str:
        """Who did what, and when: *Added by anna on 3 May 2026 at 09:30 UTC*."""
        when = f"{format_date(self.entered.at.date())} at {self.entered.at:%H:%M} UTC"
        return f"{self.action.capitalize()} by {self.entered.by} on {when}"

    def describe(self) -> str:
        """Return the heading, and the events as they are now or, if deleted, as they were."""
        return " ".join([f"{self.heading}:", *(item.text for item in self.added or self.removed)])


def checksum(text: str | None) -> str:
    """Return a short digest of a file's text; None stands for a file that does not exist."""
    return sha256((text or "").encode()).hexdigest()[:16]


def history_file(path: Path) -> Path:
    """Return where the history of one of the user's files is kept: always in their own folder."""
    home, file = user_folder().resolve(), path.resolve()
    if file == user_record(path.stem).resolve():
        return home / "history" / f"{path.stem}.jsonl"
    if file.is_relative_to(home):  # so that the folder can be moved
        file = file.relative_to(home)
    return home / "history" / f"{file.stem}-{checksum(ascii(file.parts))}.jsonl"


def append_change(path: Path, change: BaseModel) -> None:
    """Add a change to the history of a file whose lock is held, and flush it to the disk."""
    log = history_file(path)
    log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("a+b") as file:
        file.seek(max(file.tell() - 1, 0))
        if file.read(1) not in (b"", b"\n"):  # a writer was killed in the middle of a line
            file.write(b"\n")
        file.write(change.model_dump_json().encode() + b"\n")
        file.flush()
        os.fsync(file.fileno())


def describe_latest_change(path: Path) -> str:
    """Say that a user's file has changed since it was shown, and who changed what last."""
    saved = [change.describe() for change in read_history(path) if change.is_saved]
    return " ".join(["The record has changed since you saw it.", *saved[:1]])


def read_history(path: Path) -> list[FileChange]:
    """Return the changes to a user's file, the newest first.

    Examples
    --------
    >>> read_history(Path("never-written.yaml"))
    []
    """
    changes = [change for change in reversed(_read_lines(path)) if change]
    after = checksum(path.read_bytes().decode(errors="replace") if path.is_file() else None)
    for change in changes:
        change.is_saved = change.before != after
        after = change.before
    return changes


def damaged_lines(path: Path) -> list[str]:
    """Name the lines in the history of a user's file that cannot be read: ``spain.jsonl:3``."""
    numbered = enumerate(_read_lines(path), start=1)
    return [f"{history_file(path).name}:{number}" for number, change in numbered if not change]


def _read_lines(path: Path) -> list[FileChange | None]:
    log = history_file(path)
    if not log.is_file():
        return []
    changes: list[FileChange | None] = []
    for line in log.read_bytes().splitlines():
        try:
            changes.append(FileChange.model_validate_json(line))
        except ValidationError:
            changes.append(None)
    return changes


def _login_name() -> str:
    try:
        return getpass.getuser()
    except OSError, KeyError, ImportError:  # as in a container whose user has no name
        return "unknown"
