"""The address at which Wikimedia can reach whoever runs an update. The user is asked once."""

import os
import re
from pathlib import Path
from urllib.parse import quote

import httpx2

from formateur.errors import FormateurError
from formateur.formatting import printable
from formateur.record.catalog.library import user_folder
from formateur.storage.formats.atomic_write import save_with_folders
from formateur.version import __version__

CONTACT_VARIABLE = "FORMATEUR_CONTACT"
ADDRESS = re.compile(r"\S@\S+\.\S|(?i:https?)://\S|[Uu]ser:\S")
# What Wikimedia finds in a user agent: wikimedia/operations-puppet, contact_info.lua.
EMAIL = re.compile(r"([\w.+-]+)@([\w-]*[A-Za-z][\w-]*\.[A-Za-z]{2,})", re.ASCII)
PAGE_OR_USER = re.compile(
    r"https?://[^\s;)\[\]]"
    r"|\([A-Za-z0-9]+:[A-Za-z0-9-]+; [Uu]ser:[\w\s.()-]+\)"
    r"|\[\[[Uu]ser:[\w\s.()-]+\]\]",
    re.ASCII,
)
MAX_AGENT, MAX_MAILBOX, MAX_DOMAIN = 512, 64, 255  # characters
RECOGNISED_FORMS = "name@example.org, https://example.org/desk or [[User:Name]]"
WHY_CONTACT = (
    "Wikimedia asks for an e-mail or web address, in case your requests cause trouble. It is sent "
    "with each request to Wikipedia and Wikidata, or to a mirror that you name, and to nobody "
    "else. Without one, updating is slower."
)


def user_agent(contact: str) -> str:
    """Name the program, whom to ``contact`` and the library, as Wikimedia's policy asks."""
    comment = quote(contact, safe=" @:/+?=&;,%#<>[]()")  # a header takes only ASCII
    library = f"httpx2/{httpx2.__version__}"
    return f"Formateur/{__version__} ({comment or 'government formation'}) {library}"


def is_recognised(contact: str) -> bool:
    """Return whether Wikimedia would find a ``contact``, and so allow the higher rate.

    Examples
    --------
    >>> is_recognised("desk@example.org"), is_recognised("desk@163.com")
    (True, False)
    """
    agent = user_agent(contact)
    email = EMAIL.search(agent)
    has_email = bool(email and len(email[1]) <= MAX_MAILBOX and len(email[2]) <= MAX_DOMAIN)
    return len(agent) <= MAX_AGENT and (has_email or bool(PAGE_OR_USER.search(agent)))


def describe_unrecognised(contact: str) -> str:
    """Say that a ``contact`` does not count, and which would."""
    return f"Wikimedia does not recognise {contact!r}; give one like {RECOGNISED_FORMS}"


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
    """Keep the user's answer, which may be empty; raise `FormateurError` if it would not count."""
    contact = parse_contact(text, "The contact")
    if contact and not is_recognised(contact):
        raise FormateurError(f"{describe_unrecognised(contact)}, or leave it empty")
    save_with_folders(contact_file(), contact + "\n")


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
