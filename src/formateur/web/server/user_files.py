"""The user's own files: for each place, the one that takes its events."""

import re
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path

from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.record.catalog.library import (
    LIBRARY,
    is_library_polity,
    library_polities,
    outdated_user_files,
    polity_id_of,
    user_folder,
    user_record,
)
from formateur.storage.formats.yaml_reader import MAX_BYTES
from formateur.storage.old_files import own_files

HEADER_KEY = re.compile(r"""(?am)^(formation|overlay|polity|case|constitution): *["']?([\w-]+)""")


@dataclass(frozen=True, slots=True)
class UserFile:
    """An overlay on a polity of the library, which need not exist yet, or a formation's file.

    Attributes
    ----------
    place
        The id of that polity or formation.
    """

    place: str
    path: Path
    is_overlay: bool = True

    @classmethod
    def at(cls, path: Path) -> UserFile:
        """Return the file at a path; only its header has to be readable.

        Raises
        ------
        FormateurError
            If it is neither an overlay on a polity of the library nor a formation's file.
        """
        header = _read_header(path)
        if "formation" in header:
            return cls(header["formation"], path.resolve(), is_overlay=False)
        if is_library_polity(place := polity_id_of(header.get("polity", ""))):
            return cls(place, path.resolve())
        raise FormateurError(
            f"{path} is neither a formation's file nor an overlay; begin one with formateur new"
        )

    def open(self) -> FileDraft:
        """Read it, with the errors of `FileDraft.open`."""
        return FileDraft.open(self.place if self.is_overlay else str(self.path), self.path)

    def version(self) -> str:
        """Return a hash of its content, the files that are read with it, and the record's name."""
        folder, rules = self.path.parent, f"{_read_header(self.path).get('constitution')}.yaml"
        related = (*own_files(self.place), folder / rules, folder.parent / "constitutions" / rules)
        texts = [*map(_read_text, (self.path, *related))]
        return sha256(repr([LIBRARY, texts]).encode()).hexdigest()[:16]


@dataclass
class UserFiles:
    """The file that was opened, and those in the user's folder.

    Attributes
    ----------
    valid_texts
        What each file held when it was last valid, to show its answer while it has problems.
    """

    opened: UserFile | None = None
    valid_texts: dict[Path, str] = field(default_factory=dict)

    def find(self, place: str) -> UserFile | None:
        """Return the file of a place; None if there is no such place. No name leads to a path."""
        if self.opened and self.opened.place == place:
            return self.opened
        if is_library_polity(place):
            return UserFile(place, user_record(place))
        paths = _own_formations()
        return UserFile(place, paths[place], is_overlay=False) if place in paths else None

    def of_all_places(self) -> list[UserFile]:
        """Return the file of each place, whether or not it exists."""
        places = {*library_polities(), *_own_formations()}
        if self.opened:
            places.add(self.opened.place)
        return [file for file in map(self.find, sorted(places)) if file]


def _own_formations() -> dict[str, Path]:
    old = [path for path in outdated_user_files() if "formation" in _read_header(path)]
    return {path.stem: path for path in (*old, *user_folder().glob("formations/[!.]*.yaml"))}


def _read_header(path: Path) -> dict[str, str]:
    header = dict(HEADER_KEY.findall(_read_text(path)))
    if "case" in header:  # format 1 had one key for both
        header["polity" if "overlay" in header else "formation"] = header["case"]
    return header


def _read_text(path: Path) -> str:
    try:
        with path.open(encoding="utf-8-sig", errors="replace") as file:
            return file.read(MAX_BYTES)
    except OSError:  # some editors take a file away while they save it
        return ""
