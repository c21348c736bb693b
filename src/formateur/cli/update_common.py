"""What the branches of ``update`` share: the contact, progress, and what is still overdue."""

from collections.abc import Sequence

import typer

from formateur.cli.options import is_interactive, print_text
from formateur.errors import FormateurError
from formateur.formatting import capitalize, format_date
from formateur.importers.contact import (
    CONTACT_VARIABLE,
    WHY_CONTACT,
    contact_file,
    read_contact,
    save_contact,
)
from formateur.importers.http import Client
from formateur.importers.offer_decisions import HOW_TO_RECONSIDER
from formateur.questions.arguments import today
from formateur.report.listings.stale import overdue_items


def print_progress(line: str) -> None:
    """Print a step or a wait of an update on stderr."""
    typer.echo(line, err=True)


def open_client(*, asks_wikimedia: bool, yes: bool) -> Client:
    """Return a client that shows progress; for Wikimedia, a terminal asks once for a contact."""
    if not asks_wikimedia:
        return Client(progress=print_progress)
    if read_contact() is None and is_interactive() and not yes:
        _ask_for_contact()
    contact = read_contact()
    if contact is None:
        print_progress(f"going slowly, since {CONTACT_VARIABLE} has no address for Wikimedia …")
    return Client(contact or "", print_progress)


def _ask_for_contact() -> None:
    typer.echo(f"{WHY_CONTACT}\nYour answer is kept in {contact_file()}.", err=True)
    while True:
        answer = typer.prompt("Your address (or Enter for none)", "", show_default=False, err=True)
        try:
            return save_contact(answer)
        except FormateurError as error:
            typer.echo(str(error), err=True)


def print_discarded() -> None:
    """Say that a "no" is remembered."""
    text = "What you declined is not offered again until its source changes"
    typer.echo(f"{text}; {HOW_TO_RECONSIDER}.", err=True)


def print_overdue(polity_ids: Sequence[str]) -> None:
    """Print what some polities' records still lack, each with the command that enters it."""
    items = overdue_items(polity_ids, today())
    if items:
        print_text("\nStill overdue:")
    for item in items:
        print_text(f"{item.name}, {format_date(item.day)}: {capitalize(item.question)}")
        if item.is_election:
            typer.echo(f"  formateur update {item.place} --from WIKIPEDIA-ADDRESS")
        else:
            typer.echo(f'  formateur add {item.place} "WHAT HAPPENED" --date DAY --source URL')
