"""The address at which Wikimedia can reach whoever runs an update. The user is asked once."""

import os
import re
from pathlib import Path

from formateur.errors import FormateurError
from formateur.formatting import printable
from formateur.record.catalog.library import user_folder
from formateur.storage.formats.atomic_write import save

CONTACT_VARIABLE = "FORMATEUR_CONTACT"
ADDRESS = re.compile(r"\S@\S+\.\S|https?://\S")
WHY_CONTACT = (
    "Wikimedia asks for an e-mail or web address, in case your requests cause trouble. It is sent "
    "with each request to Wikipedia and Wikidata, or to a mirror that you name, and to nobody "
    "else. Without one, updating is slower."
)


def contact_file() -> Path:
    """Return the path of the file that keeps the user's answer."""
    return user_folder() / "contact.txt"


def read_contact() -> str | None:
    """Return the contact: empty if the user gives none, and None if they have not been asked.

    Raises
    ------
    FormateurError
        If it has no address.
    """
    if text := os.environ.get(CONTACT_VARIABLE):
        return parse_contact(text, CONTACT_VARIABLE)
    path = contact_file()
    if not path.is_file():
        return None
    return parse_contact(path.read_text("utf-8-sig", "replace"), str(path))


def save_contact(text: str) -> None:
    """Keep the user's answer, which may be empty; raise `FormateurError` if it has no address."""
    contact = parse_contact(text, "The contact")
    user_folder().mkdir(parents=True, exist_ok=True)
    save(contact_file(), contact + "\n")


def parse_contact(text: str, place: str) -> str:
    """Return a contact on one line, or raise `FormateurError` with the ``place`` where it stood.

    Examples
    --------
    >>> parse_contact(" Jörg  j@example.org", "contact.txt")
    'Jörg j@example.org'
    """
    contact = printable(text)
    if contact and not ADDRESS.search(contact):
        raise FormateurError(
            f"{place}: {contact!r} has no e-mail or web address; give one, or leave it empty"
        )
    return contact
