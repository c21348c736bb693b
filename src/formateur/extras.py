"""Optional dependencies: a missing one is reported with the command that installs it."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from formateur.errors import MissingExtraError

# What each extra of ``pyproject.toml`` is for.
EXTRAS = {
    "cluster": "computing on a cluster",
    "frames": "a data frame",
    "mcp": "answering an AI assistant",
    "update": "fetching facts or reading wikitext",
}
# Each installer of applications leaves a file of its own in the environment that it manages.
INSTALLERS = {
    "pipx_metadata.json": "pipx install --force",
    "uv-receipt.toml": "uv tool install --force",
}


@contextmanager
def requires_extra(extra: str) -> Iterator[None]:
    """Guard the imports of an extra's packages.

    Raises
    ------
    MissingExtraError
        In place of the ``ModuleNotFoundError`` of an import in the block.

    Examples
    --------
    >>> with requires_extra("mcp"):
    ...     import not_installed  # doctest: +ELLIPSIS
    Traceback (most recent call last):
    formateur.errors.MissingExtraError: answering an AI assistant needs the extra 'mcp' ...
    """
    try:
        yield
    except ModuleNotFoundError as error:
        problem = f"{EXTRAS[extra]} needs the extra {extra!r} ({error.name} is not installed)"
        raise MissingExtraError(f"{problem}; {install_hint(extra)}") from None


def install_hint(extra: str) -> str:
    """Return how to add an extra, with the installer that has installed Formateur."""
    commands = (command for name, command in INSTALLERS.items() if Path(sys.prefix, name).exists())
    # Double quotes work in every shell, also in Windows' cmd.
    return f'in Formateur\'s folder, run: {next(commands, "pip install")} ".[{extra}]"'
