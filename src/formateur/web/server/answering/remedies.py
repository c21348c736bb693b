"""Messages of the engine as a page shows them.

They are written for the command line, and their remedy is often a command or an option. A page
names its own control instead, or leaves the remedy out:

>>> for_browser("that day is still to come; correct the date, or assume it with --if")
'that day is still to come; correct the date, or assume it under “What if”'
>>> for_browser("left out: 2 doubted polls; to keep all, add --anyway")
'left out: 2 doubted polls'
"""

import re

from formateur.importers.contact import CONTACT_VARIABLE

# By the pattern of what the command line says.
REMEDIES = {
    r"'formateur list --sentences' lists what can be said": "what no sentence says, a form takes",
    r"^--source:": "The source",
    r"^--[a-z-]+: ": "",
    r" \(--date \S+\)": "",
    r" or with: formateur add --replaces \S+": "",
    r"with --if": "under “What if”",
    r"an --if of its own": "a sentence of its own",
    r"give every party with its seats: formateur add .*": "choose the form “An election”",
    r'use formateur add(?: "[^"]*")?': "enter it under “Edit” on the country’s page",
    r"(?:(?<=by )|(?<=with ))'?formateur update'?(?! \w| -)": "“Bring it up to date”",
    r"if its polls stand in another article, run.*": (
        "you can try a poll under “Enter a poll” on its page"
    ),
    r"say what (.+?) is with --party": r"\1 is not on record",
    r"as formateur update writes": "as an update writes",
    r"add --with-discarded": "tick “Offer again what was discarded”",
    r"add --place.*": "give its country and day below",
    r"is set aside: formateur check \S+": "is set aside; its page says why",
    r", or write: pdftotext.*": "",
    rf" \({CONTACT_VARIABLE}\)": "",
}
# A command or an option, unless it is in the quotation marks that hold a user's own words.
COMMAND = re.compile(
    r"(?:\bformateur (?:add|brief|check|list|new|read|update)\b|(?<![\w-])--[a-z])(?![^“]*”)"
)
CLAUSE_START = re.compile(r"(?=; )|(?<=\.)(?=\s)")


def for_browser(message: str) -> str:
    """Return a ``message`` without the commands and options."""
    for pattern, remedy in REMEDIES.items():
        message = re.sub(pattern, remedy, message)
    problem, *clauses = CLAUSE_START.split(message)
    kept = [clause for clause in clauses if not COMMAND.search(clause)]
    return problem + "".join(kept)
