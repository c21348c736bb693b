"""The branch of ``update`` that installs a whole record, or goes back to an earlier one."""

import os
import re
from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

import typer

from formateur.cli.options import confirm, print_text, progress_bar
from formateur.questions.arguments import reject_options, today

if TYPE_CHECKING:
    from formateur.record.catalog.release import Release
    from formateur.releases.store import Store
    from formateur.storage.archive import Archive
    from formateur.storage.signatures import Signer

EARLIER = ("packaged", "previous")
OTHER_ADDRESS = re.compile(r"wikipedia\.org|/wiki/.|\.(csv|json)$")


class Trust(NamedTuple):
    """The options ``--key``, ``--unsigned`` and ``--anyway``."""

    key: str | None
    unsigned: bool
    anyway: bool


def is_release(source: str) -> bool:
    """Return whether ``update --from`` names a whole record.

    Examples
    --------
    >>> is_release("https://example.org/"), is_release("https://en.wikipedia.org/wiki/Election")
    (True, False)
    """
    source = source.lower()
    if source in ("record", *EARLIER) or source.endswith(".zip"):
        return True
    return "://" in source and not OTHER_ADDRESS.search(source)


def update_release(source: str, trust: Trust, *, yes: bool) -> None:
    """Show what another record changes, and switch to it if the user accepts."""
    from formateur.errors import FormateurError
    from formateur.formatting import format_date
    from formateur.record.catalog.library import releases_folder
    from formateur.record.catalog.release import OVERRIDE
    from formateur.releases.store import open_store

    if os.environ.get(OVERRIDE, "") not in ("", "installed"):
        raise FormateurError(f"{OVERRIDE} says which record is used; unset it, and update again")
    with open_store(releases_folder()) as store:
        before = store.in_use()

        def ask(release: Release) -> None:
            if release == before:
                return
            days = f"{format_date(release.day)} in place of that of {format_date(before.day)}"
            if not confirm(f"Use the record of {days}?", yes=yes):
                raise typer.Exit(1)

        if source.lower() in EARLIER:
            unused = {"--key": trust.key, "--unsigned": trust.unsigned, "--anyway": trust.anyway}
            reject_options(unused, "goes with an archive; leave it out")
            after = _go_back(store, source, ask)
        else:
            after = _install(store, source, trust, ask)
    if after == before:
        print_text(f"Nothing differs: the record of {format_date(after.day)} is in use already.")
        return
    print_text(
        f"The record of {format_date(after.day)} is now in use. "
        "To undo this: formateur update --from previous\n"
        "A running 'formateur serve' takes it up by itself, an assistant when it is started again."
    )


def _install(store: Store, source: str, trust: Trust, ask: Callable[[Release], None]) -> Release:
    from formateur.errors import FormateurError
    from formateur.formatting import join_list
    from formateur.releases.installation import archive_address, prepare
    from formateur.storage.archive import ArchiveError
    from formateur.storage.old_files import own_files

    if source.lower() == "record" and not (source := store.state().address):
        raise FormateurError(
            "no address is remembered yet; give that of a site which publishes the record, or its "
            "archive: formateur update --from https://… or --from record.zip"
        )
    if address := source if "://" in source else "":
        typer.echo(f"asking {archive_address(address)} …", err=True)
    archive, signer = _fetch(store, source, trust)
    with progress_bar() as progress:
        candidate = prepare(store, archive, today(), progress, anyway=trust.anyway)
    for polity_id, lines in candidate.changes.items():
        print_text("\n  ".join(lines))
        if own_files(polity_id):
            print_text(
                f"  Your own events are merged with it. Afterwards: formateur check {polity_id}"
            )
    if candidate.moved_back and not trust.anyway:
        raise ArchiveError(
            f"ends on an earlier day than your record for {join_list(candidate.moved_back)}",
            "fetch a newer one, or add --anyway if you want that",
        )
    ask(candidate.release)
    if signer:
        store.remember(*signer)
    if trust.key:
        typer.echo("The key is remembered. Next time, leave out --key.", err=True)
    is_new_address = address not in ("", store.state().address)
    store.switch(candidate.release, address=address)
    if is_new_address:
        typer.echo("The address is remembered. Next time: formateur update --from record", err=True)
    return candidate.release


def _fetch(store: Store, source: str, trust: Trust) -> tuple[Archive, Signer | None]:
    """Return the archive at ``source``, if the key in ``trust`` or a remembered one signed it."""
    from formateur.cli.update_common import open_client
    from formateur.releases.installation import check_not_replayed, fetch_archive
    from formateur.storage.signatures import read_public_key

    keys = list(store.publishers())
    if trust.key:
        reject_options({"--unsigned": trust.unsigned}, "does not go with --key; give one of them")
        keys = [read_public_key(trust.key)]
    client = open_client(asks_wikimedia=False, yes=True)
    archive, signer = fetch_archive(source, keys, allow_unsigned=trust.unsigned, client=client)
    if signer and not trust.anyway:
        check_not_replayed(store, signer)
    typer.echo(f"Signed with the key {signer.key}" if signer else "It is not signed.", err=True)
    return archive, signer


def _go_back(store: Store, source: str, ask: Callable[[Release], None]) -> Release:
    from formateur.record.catalog.release import PACKAGED, read_release

    release = store.previous() if source.lower() == "previous" else read_release(PACKAGED)
    ask(release)
    store.switch(release, is_pinned=True)
    return release
