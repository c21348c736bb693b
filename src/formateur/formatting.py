"""English formatting of dates, numbers, lists and names."""

import re
import shlex
import sys
from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from fractions import Fraction
from math import log10
from pathlib import Path

from formateur.spelling import fold_text

MONTHS = (
    "January", "February", "March", "April", "May", "June",
    "July", "August", "September", "October", "November", "December",
)  # fmt: skip
# YAML 1.1 reads these as booleans or null, so they cannot be ids.
RESERVED_WORDS = frozenset({"y", "n", "yes", "no", "on", "off", "true", "false", "null"})
MAX_ID_CHARACTERS = 100  # YAML cannot read a key of more than 1,024
MAX_QUOTED_LENGTH = 60  # characters of a value that a message repeats
NUMBER_WORDS = (
    "no", "one", "two", "three", "four", "five", "six",
    "seven", "eight", "nine", "ten", "eleven", "twelve",
)  # fmt: skip


def format_date(day: date, *, year: bool = True) -> str:
    """Return a date as day, month name and, unless ``year`` is false, year.

    >>> format_date(date(2022, 2, 7))
    '7 February 2022'
    """
    return f"{day.day} {MONTHS[day.month - 1]}" + (f" {day.year}" if year else "")


def quote_value(value: object) -> str:
    """Return the ``repr`` of a value for an error message, truncated if it is long.

    Examples
    --------
    >>> quote_value("a" * 100)
    "'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa…'"
    """
    text = repr(value)
    return text if len(text) <= MAX_QUOTED_LENGTH else text[: MAX_QUOTED_LENGTH - 2] + "…'"


def iso_date(day: date | None) -> str | None:
    """Return a day as ISO text, None for None."""
    return day.isoformat() if day else None


def printable(text: str) -> str:
    """Return untrusted text on one line, without characters that could steer a terminal."""
    line = " ".join(text.split())
    return line if line.isprintable() else "".join(filter(str.isprintable, line))


def count(number: int, noun: str, plural: str | None = None) -> str:
    """Return a number with its noun, in the singular or the plural.

    >>> count(1, "seat"), count(2, "seat"), count(3, "party", "parties")
    ('1 seat', '2 seats', '3 parties')
    """
    return f"{number} {noun if number == 1 else plural or noun + 's'}"


def with_article(noun: str) -> str:
    """Return a noun with its indefinite article.

    >>> with_article("president"), with_article("acting speaker")
    ('a president', 'an acting speaker')
    """
    return f"{'an' if noun[:1].lower() in 'aeiou' else 'a'} {noun}"


IRREGULAR_PAST = {
    "bring": "brought", "choose": "chose", "find": "found", "give": "gave", "goe": "went",
    "hold": "held", "leave": "left", "let": "let", "make": "made", "swear": "swore",
}  # fmt: skip


def past_tense(verb: str) -> str:
    """Put a verb phrase into the past, from *elect* or from *elects*.

    >>> phrases = "elect a president", "bring down the government", "gives the charge back"
    >>> tuple(map(past_tense, phrases))
    ('elected a president', 'brought down the government', 'gave the charge back')
    """
    first, space, rest = verb.partition(" ")
    first = first if first.endswith("ss") else first.removesuffix("s")
    regular = f"{first[:-1]}ied" if first.endswith("y") else f"{first.removesuffix('e')}ed"
    return f"{IRREGULAR_PAST.get(first, regular)}{space}{rest}"


def third_person(verb: str) -> str:
    """Put a verb phrase into the third person.

    >>> third_person("elect a president"), third_person("choose somebody")
    ('elects a president', 'chooses somebody')
    """
    first, space, rest = verb.partition(" ")
    stem = f"{first[:-1]}ie" if first.endswith(("fy", "ry")) else first
    return f"{stem}s{space}{rest}"


def join_list(parts: Iterable[str], last: str = "and") -> str:
    """Join items with commas and a final conjunction; no items give *nobody*.

    >>> join_list(["the Sadrists", "Siyada", "the KDP"])
    'the Sadrists, Siyada and the KDP'
    """
    items = list(parts)
    if not items:
        return "nobody"
    if len(items) == 1:
        return items[0]
    return f"{', '.join(items[:-1])} {last} {items[-1]}"


def spell_number(number: int) -> str:
    """Return a number up to twelve as a word, and a larger one in digits.

    >>> spell_number(3), spell_number(13)
    ('three', '13')
    """
    return NUMBER_WORDS[number] if number < len(NUMBER_WORDS) else str(number)


def capitalize(text: str) -> str:
    """Return text with its first letter in upper case and the rest unchanged."""
    return text[:1].upper() + text[1:]


def lowercase_first(text: str) -> str:
    """Return text with its first letter in lower case and the rest unchanged."""
    return text[:1].lower() + text[1:]


def title_in_sentence(title: str) -> str:
    """Return the title of an office in lower case, except for the name of a body in it.

    >>> title_in_sentence("Head of State"), title_in_sentence("Chair of the Presidency")
    ('head of state', 'chair of the Presidency')
    """
    office, separator, body = title.partition(" of the ")
    return office.lower() + separator + body


def sentence(text: str) -> str:
    """Return text capitalised, with a full stop unless it already ends a sentence."""
    text = capitalize(text.strip())
    return text if text.endswith((".", "?", "!")) else f"{text}."


def without_article(name: str) -> str:
    """Return a name without a leading "the".

    >>> without_article("The Supreme Court")
    'Supreme Court'
    """
    return name.removeprefix("the ").removeprefix("The ")


def possessive(name: str) -> str:
    """Return the possessive form of a name.

    >>> possessive("the Sadrists"), possessive("Siyada")
    ("the Sadrists'", "Siyada's")
    """
    return f"{name}'" if name.endswith("s") else f"{name}'s"


def percent(value: Fraction | float) -> str:
    """Return a share in per cent with one decimal, or with four near 0 % and 100 %.

    >>> percent(Fraction(1, 3))
    '33.3 %'
    """
    number = float(value) * 100
    is_near_limit = 0 < number < 0.1 or 99.9 < number < 100
    return f"{number:.4f} %" if is_near_limit else f"{number:.1f} %"


def format_exact(value: Fraction | float) -> str | float:
    """Return a fraction as text such as ``"5/21"``, however long, any other number as it is."""
    if not isinstance(value, Fraction):
        return value
    # by way of Decimal, since the text of an int ends at 4,300 digits
    numerator, denominator = (str(Decimal(part)) for part in value.as_integer_ratio())
    return numerator if value.denominator == 1 else f"{numerator}/{denominator}"


def format_decimal(value: Fraction | float) -> str:
    """Return a number in four decimals, or in scientific notation if it is tiny.

    >>> format_decimal(Fraction(5, 21)), format_decimal(Fraction(1, 3) ** 20)
    ('0.2381', '2.87e-10')
    """
    return f"{float(value):.2e}" if value and abs(float(value)) < 5e-4 else f"{float(value):.4f}"


def format_large(number: int) -> str:
    """Return a count with thousands separators, or its order of magnitude from 10^15 on.

    >>> format_large(499449), format_large(51178341131036 * 10**6)
    ('499,449', 'some 5.1 x 10^19')
    """
    if number < 10**15:
        return f"{number:,}"
    digits = int(log10(number))
    return f"some {number // 10 ** (digits - 1) / 10:.1f} x 10^{digits}"


def make_id(name: str) -> str:
    """Turn a name into an id of lower-case ASCII letters, digits and underscores.

    Examples
    --------
    >>> make_id("Bärbel Bas"), make_id("50PLUS"), make_id("No")
    ('barbel_bas', 'x_50plus', 'no_2')
    """
    slug = re.sub(r"[^a-z0-9]+", "_", fold_text(name)).strip("_") or name.encode().hex()
    slug = slug[:MAX_ID_CHARACTERS].rstrip("_")
    if slug in RESERVED_WORDS:
        return f"{slug}_2"
    return slug if slug[0].isalpha() else f"x_{slug}"


def quote_path(path: Path | str) -> str:
    """Return a path as it must be typed in this system's shells, for a suggested command."""
    if sys.platform == "win32":  # cmd.exe knows no single quotes
        return str(path) if re.fullmatch(r"[\w.:\\/-]+", str(path)) else f'"{path}"'
    return shlex.quote(str(path))


def with_cite(text: str, cite: str | None) -> str:
    """Return a text with its article of law in brackets, if there is one.

    Examples
    --------
    >>> with_cite("a quorum", "art. 64"), with_cite("a quorum", None)
    ('a quorum (art. 64)', 'a quorum')
    """
    return f"{text} ({cite})" if cite else text
