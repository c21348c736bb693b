"""Keep a copy of an old file before it is converted."""

import filecmp
from pathlib import Path
from shutil import copymode

from formateur.storage.event_data import unique_name
from formateur.storage.formats.atomic_write import save


def back_up_file(path: Path) -> Path:
    """Copy a file to ``NAME.bak``, or ``NAME.bak2`` and so on, and return the copy's path.

    An earlier backup is never overwritten. If an interrupted run has left an equal one, that is it.
    """
    name, taken = f"{path.name}.bak", set()
    for other in path.parent.iterdir():
        if other.name.startswith(name) and not filecmp.cmp(path, other, shallow=False):
            taken.add(other.name)
    backup = path.with_name(unique_name(name, taken, separator=""))
    if not backup.exists():
        save(backup, path.read_bytes())
        copymode(path, backup)
    return backup
