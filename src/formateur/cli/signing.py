"""The option ``--sign`` of the commands that publish the record."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Annotated

import typer

from formateur.cli.options import is_interactive

KEY_VARIABLE, PASSWORD_VARIABLE = "FORMATEUR_SIGNING_KEY", "FORMATEUR_KEY_PASSWORD"
Sign = Annotated[
    Path | None,
    typer.Option("--sign", metavar="FILE", help="Sign the archive with this secret minisign key."),
]


@contextmanager
def signing(archive: Path, key_file: Path | None) -> Iterator[None]:
    """Sign the archive that the block writes. The key is read first, since writing may be long."""
    from formateur.storage.signatures import SIGNATURE_SUFFIX, read_secret_key, sign_archive

    name = key_file or os.environ.get(KEY_VARIABLE)
    key = read_secret_key(Path(name), _ask_password) if name else None
    yield
    sign_archive(archive, key)
    if key is None:
        typer.echo(f"{archive} is not signed; to sign it, add --sign KEYFILE", err=True)
        return
    public_key = key.get_public_key().to_base64().decode()
    typer.echo(
        f"Pass on {archive}{SIGNATURE_SUFFIX} with the archive. Others install it with:\n"
        f"formateur update --from {archive.name} --key {public_key}",
        err=True,
    )


def _ask_password() -> str:
    from formateur.errors import FormateurError

    if PASSWORD_VARIABLE in os.environ:
        return os.environ[PASSWORD_VARIABLE]
    if not is_interactive():
        raise FormateurError(f"--sign: the key has a password; set {PASSWORD_VARIABLE} to it")
    return str(
        typer.prompt("The key's password", "", hide_input=True, show_default=False, err=True)
    )
