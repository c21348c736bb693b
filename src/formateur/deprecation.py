"""What version 2.0 removes, and the warning that says so. ``stability.md`` has the same list."""

import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from enum import Enum
from inspect import currentframe
from typing import Any

from formateur.errors import BrokenFileWarning


class RemovedInVersion2Warning(FutureWarning):
    """A feature that version 2.0 removes. Python shows a `FutureWarning` by default."""


class Deprecation(Enum):
    """A feature that version 2.0 removes, and what to do instead.

    Examples
    --------
    >>> with redirect_warnings(print):  # doctest: +ELLIPSIS
    ...     Deprecation.FORMAT_1.warn()
    Upgrading files of format 1 is deprecated and will be removed in version 2.0; ...
    """

    FORMAT_1 = (
        "Upgrading files of format 1",
        "upgrade all of yours with 'formateur check --fix' before then",
    )
    AUDIT_FILE = (
        "The audit as a kind of file",
        "save yours with 'formateur read FILE --format md', or read the report itself",
    )
    PASTED_LINE = (
        "Assuming a line pasted from a report",
        "write 'route N', or a sentence from 'formateur list --sentences'",
    )
    ROUTE_CHANCES = (
        "RouteCosts.chances",
        "leave it out, with surprise and kept_distance; forecast() gives the likeliest cabinets",
    )
    SENTENCES_IN_FILES = (
        "Reading sentences from a file",
        "convert them with 'formateur check --fix FILE', or without FILE for your own folder",
    )
    LIBRARY_AUDIT = ("The library's audit", "it becomes a page of the manual")
    READ_MODEL = (
        "read --model",
        "an assistant can propose events through 'formateur mcp --allow-write'",
    )
    COPIED_RECORD = ("Copying a country's record", "add your events with 'formateur add'")
    ALL_ROUTES = ("coalitions --all", "use --limit, --having and --without")
    ARCHIVE = ("Reading archives of version 1", "fetch the record again after upgrading")

    def warn(self) -> None:
        """Issue a `RemovedInVersion2Warning` at the line that called Formateur."""
        feature, remedy = self.value
        message = f"{feature} is deprecated and will be removed in version 2.0; {remedy}"
        warnings.warn(message, RemovedInVersion2Warning, stacklevel=_caller_stack_level())


def _caller_stack_level() -> int:
    """Return the ``stacklevel`` of the nearest frame outside this package."""
    frame, level = currentframe(), 0
    while frame and frame.f_globals.get("__name__", "").startswith("formateur."):
        frame, level = frame.f_back, level + 1
    return level


@contextmanager
def redirect_warnings(show: Callable[[str], None]) -> Iterator[None]:
    """Pass each of Formateur's own warnings to ``show``, once; others stay as they are."""
    show_other, shown = warnings.showwarning, set[str]()

    def show_warning(message: Warning | str, *details: Any, **options: Any) -> None:
        if not isinstance(message, RemovedInVersion2Warning | BrokenFileWarning):
            show_other(message, *details, **options)
        elif str(message) not in shown:
            shown.add(str(message))
            show(str(message))

    with warnings.catch_warnings(action="always", category=RemovedInVersion2Warning):
        warnings.simplefilter("always", BrokenFileWarning)
        warnings.showwarning = show_warning
        yield
