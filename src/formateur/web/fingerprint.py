"""Fingerprints: a page is made anew if the program or one of its facts has changed.

Whatever is not known to be of one country counts for all, so that a new kind of file can leave no
page out of date.
"""

from collections import defaultdict
from collections.abc import Mapping
from functools import cache
from hashlib import sha256
from pathlib import Path

from formateur.record.catalog.cache import digest, files_in, program_files
from formateur.record.catalog.library import (
    EXAMPLES,
    HISTORY_FILE,
    LIBRARY,
    fetched_poll_file,
    is_library_polity,
    library_polities,
    outdated_user_files,
    user_checks_file,
    user_classes_file,
    user_inbox_file,
    user_poll_file,
    user_record,
)
from formateur.record.model.event import PUBLISHED

ALL = "all"  # the facts of all countries, for a page that sets them side by side
LIBRARY_ALONE = "library"  # the same, for a page that shows none of the user's events or polls
SHARED = ""  # what every page is made from


def fingerprint(scope: str, *arguments: object) -> str:
    """Return a hash of the program, the files of a polity (or ``ALL``) and some arguments."""
    polities = library_polities() if scope == ALL else (scope,)
    if scope == LIBRARY_ALONE:
        scope, polities = ALL, ()
    own_files = (*map(user_record, polities), *map(user_poll_file, polities))
    own_files += tuple(map(fetched_poll_file, polities))
    own_files += tuple(map(user_inbox_file, polities))  # only the server's pages show reports
    if polities:
        own_files += (user_checks_file(), *outdated_user_files())
    if scope == ALL and polities:
        own_files += (user_classes_file(),)
    own = digest(path for path in own_files if path.is_file())
    parts = (_digests()[SHARED], _digests().get(scope), own, arguments)
    return sha256(repr(parts).encode()).hexdigest()[:32]


@cache
def _digests() -> Mapping[str, str]:
    hashes = defaultdict(sha256, {ALL: sha256()})
    for path in (*program_files(), *files_in(LIBRARY)):
        for owner in {_owner(path), ALL}:
            hashes[owner].update(path.name.encode() + path.read_bytes())
    return {owner: hasher.hexdigest() for owner, hasher in hashes.items()}


def _owner(path: Path) -> str:
    """Return the polity on whose pages alone a file has an effect, or ``SHARED`` or ``ALL``."""
    if path.name.endswith(EXAMPLES):
        return ALL
    # A history is shared: a wait is compared with those of all countries.
    is_own = path.parent.parent == LIBRARY and not path.name.startswith((HISTORY_FILE, PUBLISHED))
    return path.parent.name if is_own and is_library_polity(path.parent.name) else SHARED
