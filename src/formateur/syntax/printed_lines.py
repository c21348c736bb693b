"""Recognise the lines that reports print about the record, so that they work as input.

A printed commitment leaves out terms such as its firmness, and a printed event may be free text.
So these lines are looked up in the record, where the grammar would have to guess.
This is deprecated, and goes in version 2.0.
"""

import re
from collections.abc import Iterator
from contextlib import suppress

from formateur.dates import find_dates
from formateur.deprecation import Deprecation
from formateur.errors import SentenceError
from formateur.record.commitment_terms import Commitment
from formateur.record.descriptions import (
    describe_authors,
    describe_commitment,
    describe_event,
    describe_terms,
    fill_template,
)
from formateur.record.event import Entry
from formateur.record.situation import ActiveCommitment, Situation
from formateur.syntax.parser import parse_assumption
from formateur.syntax.vocabulary import FILLERS, tokenize

# A bullet, a source number, or a remark on how well something is known.
MARKS = (
    r"^\s*[-•] +| ?\[\d+\]| ?\(exact day not on record\)|, across a red line"
    r"| ?\[(?:our reading|\w+ confidence|(?:partly )?unchecked|from the overlay )[^\]]*\]"
)
DATE_PREFIX = r"^(\d{1,2} [A-Z][a-z]+ \d{4})(?: \(known [^)]*\))?: +"
ISO_PREFIX = r"^(\d{4}-\d\d-\d\d):? *"


def strip_marks(line: str, situation: Situation) -> str:
    """Return a printed line without its bullet and marks, and with a leading date in ISO form.

    A line with marks was pasted, and gets a deprecation warning.

    Examples
    --------
    >>> import formateur as fm
    >>> eve = fm.load("iraq-2021").on("2022-02-06")
    >>> strip_marks("5 February 2022: Siyada comes.", eve)
    '2022-02-05 Siyada comes.'
    """
    if re.search(MARKS, line):
        Deprecation.PASTED_LINE.warn()
    line = " ".join(re.sub(MARKS, "", line).split()).replace(" would have to ", " would ")
    prefix = re.match(DATE_PREFIX, line)
    mention = prefix and next(find_dates(prefix[1]), None)
    day = mention and mention.resolve(situation.day)
    return f"{day} {line[prefix.end() :]}" if prefix and day else line


def warn_if_pasted(line: str, situation: Situation) -> None:
    """Warn of a line that was found in the record, unless the grammar reads it too."""
    with suppress(SentenceError):
        if parse_assumption(line, situation):
            return
    Deprecation.PASTED_LINE.warn()


def _comparable(text: str) -> tuple[str, ...]:
    """Return the word stems of a text, without its date, articles and "will" or "would"."""
    tokens = tokenize(re.sub(r" were to ", " ", re.sub(ISO_PREFIX, "", text)))
    ignored = FILLERS | {"will", "would"}
    return tuple(token.stem for token in tokens if token.folded not in ignored)


def find_restated(line: str, situation: Situation) -> ActiveCommitment | None:
    """Return the firmest commitment in force whose printed wording is this line, or None."""
    words = _comparable(line)
    matching = [
        active
        for active in situation.commitments.values()
        if words in map(_comparable, _promise_wordings(active.commitment, situation))
    ]
    return max(matching, key=lambda active: active.commitment.level, default=None)


def _promise_wordings(terms: Commitment, situation: Situation) -> Iterator[str]:
    promise = f"{describe_authors(terms, situation)} will {describe_terms(terms, situation)}"
    yield promise
    yield f"{promise} ({terms.firmness})"


def find_conceded(line: str, situation: Situation) -> list[str]:
    """Return the ids of the commitments in force that a printed line gives up.

    Such a line is "Likud would no longer back Netanyahu" or "Likud's support for Netanyahu ends".
    """
    words = _comparable(line)
    return [
        commitment_id
        for commitment_id, active in situation.commitments.items()
        if words in map(_comparable, _concession_wordings(active.commitment, situation))
    ]


def _concession_wordings(terms: Commitment, situation: Situation) -> Iterator[str]:
    concession = fill_template(terms.concession_template, terms, situation)
    yield f"{describe_authors(terms, situation)} would {concession}"
    yield f"{describe_commitment(terms, situation)} ends"


def find_recorded_event(line: str, situation: Situation) -> Entry | None:
    """Return the latest past event that is printed as this line, or None.

    If the line begins with a date, only the events of that day are considered.
    """
    words, prefix = _comparable(line), re.match(ISO_PREFIX, line)
    for entry in reversed(situation.entries):
        if prefix and prefix[1] != entry.day.isoformat():
            continue
        wordings = (re.sub(MARKS, "", describe_event(entry, situation)), entry.event.note)
        if words in map(_comparable, filter(None, wordings)):
            return entry
    return None
