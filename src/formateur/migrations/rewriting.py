"""Convert old files on disk: with the first write to them, or for ``formateur check --fix``.

The order is always the same. While the new file's lock is held, each old file is copied to its
backup, and the new file is replaced in one step. Only then are the tables and overlays that it
includes deleted. Wherever that is interrupted, each event is still read exactly once.
"""

import warnings
from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path

from formateur.errors import ConversionNotice, FormateurError, RecordError
from formateur.formatting import join_list
from formateur.migrations.old_folder import old_folder
from formateur.record.catalog.library import (
    formation_files,
    is_library_polity,
    outdated_user_files,
    user_folder,
    user_record,
)
from formateur.storage.file_checks import check_file
from formateur.storage.files import load_polity
from formateur.storage.formats.atomic_write import save, save_with_folders
from formateur.storage.formats.versions import is_outdated
from formateur.storage.formats.yaml_reader import read_yaml
from formateur.storage.old_files import back_up, read_own_record, upgrade, with_bom_of

Backups = dict[Path, Path]  # by the path of the old file


def files_to_convert(paths: Sequence[Path]) -> list[Path]:
    """Return the old files among ``paths``, which may be polities' folders.

    Without ``paths``, the user's own folder is searched. A file that cannot be read is among the
    result, so that converting it reports why.
    """
    files: list[Path] = []
    for path in paths:
        files += formation_files(path).values() if path.is_dir() else [path]
    if not paths:
        for folder in ("formations", "records"):
            files += sorted((user_folder() / folder).glob("[!.]*.yaml"))
        files += outdated_user_files()
    return [path for path in files if path.is_file() and _needs_converting(path)]


def _needs_converting(path: Path) -> bool:
    if old_folder().polities_in(path) or old_folder().problems_in(path):
        return True
    if path.suffix == ".csv":  # a table without rows
        return False
    try:
        return is_outdated(read_yaml(path))
    except RecordError:
        return True


def convert_file(path: Path, other_files: Iterable[Path] = ()) -> str:
    """Convert one of the `files_to_convert`, and say so; empty if that has happened meanwhile.

    ``other_files`` are those that an overlay may build on.

    Raises
    ------
    RecordError
        If the file is damaged. It is then unchanged.
    """
    if not (path.is_file() and _needs_converting(path)):
        return ""
    folder = old_folder()
    if problems := folder.problems_in(path):
        raise RecordError(problems)
    is_record = path.resolve() == user_record(path.stem).resolve() and is_library_polity(path.stem)
    polity_ids = [path.stem] if is_record else folder.polities_in(path)
    if not polity_ids:
        return _describe(_convert_in_place(path, [*other_files]), [path])
    for polity_id in polity_ids:  # so that one wrong row leaves the whole table as it is
        load_polity(polity_id)
    backups: Backups = {}
    for polity_id in polity_ids:
        backups |= _convert_own_record(polity_id)
    return _put_away(backups, [*map(user_record, polity_ids)])


def finish(written: Path, backups: Backups) -> None:
    """Complete a conversion after the file ``written`` is saved, and issue a `ConversionNotice`."""
    warnings.warn(_put_away(backups, [written]), ConversionNotice, stacklevel=2)


def _convert_in_place(path: Path, other_files: Sequence[Path]) -> Backups:
    backups: Backups = {}

    def converted_text() -> str:
        problems = check_file(path, other_files=other_files)
        if errors := [problem for problem in problems if not problem.warning]:
            raise RecordError(errors)
        text = upgrade(read_yaml(path), other_files).text
        backups.update(back_up([path]))
        return with_bom_of(path, text)

    save(path, converted_text)
    return backups


def _convert_own_record(polity_id: str) -> Backups:
    """Save all that the user has on a polity as its record; raise `RecordError` if damaged."""
    path, backups = user_record(polity_id), Backups()
    upgraded = read_own_record(polity_id)
    if not (path.exists() or upgraded.document.data.keys() - {"format", "overlay", "polity"}):
        return back_up(upgraded.originals)  # the library says the same, so no record is needed

    def converted_text() -> str:
        document, originals = read_own_record(polity_id)
        load_polity(polity_id, overlays=[document])
        backups.update(back_up(originals))
        return with_bom_of(path, document.text)

    save_with_folders(path, converted_text)
    return backups


def _put_away(backups: Backups, written: list[Path]) -> str:
    """Delete the old files that the files ``written`` include, and describe the conversion.

    A table has rows on other polities too, so their records are converted first. It stays while
    one of them cannot be.
    """
    backups, written, failed = dict(backups), list(written), set[str]()
    while waiting := _waiting_polities(backups, written, failed):
        try:
            backups |= _convert_own_record(waiting[0])
            written.append(user_record(waiting[0]))
        except FormateurError, OSError:  # an answer on that polity reports it
            failed.add(waiting[0])
    folder = old_folder()
    for path, backup in backups.items():
        polity_ids = folder.polities_in(path)
        if polity_ids and failed.isdisjoint(polity_ids) and not folder.problems_in(path):
            with suppress(OSError):  # the records name it as included, so it may as well stay
                if path.read_bytes() == backup.read_bytes():
                    path.unlink()
    return _describe(backups, written)


def _waiting_polities(backups: Backups, written: Sequence[Path], failed: set[str]) -> list[str]:
    """Return the polities on which the old files have something that is in no record yet."""
    waiting = []
    for path in backups:
        for polity_id in old_folder().polities_in(path):
            if polity_id not in failed and user_record(polity_id) not in written:
                waiting.append(polity_id)
    return waiting


def _describe(backups: Backups, written: Sequence[Path]) -> str:
    converted = join_list(str(path) for path in backups)
    moved = "" if {*backups} <= {*written} else f", in {written[0].parent}"
    kept = join_list(backup.name for backup in backups.values())
    return f"converted {converted} to the current format{moved}; backup: {kept}"
