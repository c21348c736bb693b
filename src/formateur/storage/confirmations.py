"""When Wikidata was last asked who governs each polity, and whether it named the head on record.

That is no event: Wikidata may itself be behind, so it moves no date of the record.
"""

import datetime as dt
from collections.abc import Mapping
from contextlib import suppress

from pydantic import BaseModel, TypeAdapter, ValidationError

from formateur.record.catalog.library import user_checks_file
from formateur.storage.formats.atomic_write import save_with_folders


class HeadCheck(BaseModel, frozen=True):
    """A comparison on a ``day``; ``confirmed`` is the id of the head, if Wikidata had the same."""

    day: dt.date
    confirmed: str | None = None


CHECKS = TypeAdapter(dict[str, HeadCheck])


def read_checks() -> dict[str, HeadCheck]:
    """Return the last check of each polity, by its id, in the order in which they were made.

    Examples
    --------
    >>> read_checks()
    {}
    """
    with suppress(OSError, ValidationError):  # the next update writes it anew
        return CHECKS.validate_json(user_checks_file().read_bytes())
    return {}


def save_checks(checks: Mapping[str, HeadCheck]) -> None:
    """Keep ``checks`` in place of the earlier ones of their polities."""

    def merged_text() -> str:
        earlier = {name: check for name, check in read_checks().items() if name not in checks}
        return CHECKS.dump_json({**earlier, **checks}, indent=1).decode()

    save_with_folders(user_checks_file(), merged_text)
