"""How a document looks, in Word and in HTML alike: its page, colours and styles of paragraph."""

from collections.abc import Mapping
from typing import NamedTuple
from unicodedata import east_asian_width

from formateur.report.document.sections import Fill

PAGE_MM, MARGIN_MM = (210, 297), 18  # A4
TEXT_MM = PAGE_MM[0] - 2 * MARGIN_MM
GUTTER_MM = 2.5  # between the columns of a table
SHORT_TITLE = 36  # letters
NARROW_LETTERS, WIDE_LETTERS = "fijlrtI.,:;'’()[] \u00a0", "mwMW%"

INK, SOFT, RULE, WHITE = "#15171b", "#565a62", "#d8d9d6", "#ffffff"
RED, GREEN = "#c8350c", "#0b6b5d"
# Neighbours in a bar differ in lightness, so that they can be told apart when printed in grey.
FILL_COLORS: Mapping[Fill, str] = {
    "for": GREEN,
    "conditional": "#6cb3a6",
    "abstains": "#a9d3cb",
    "attends": "#dcebe8",
    "undeclared": "#f0e6c8",
    "others": "#d0d2d5",
    "against": SOFT,
    "boycotts": RED,
    "vacant": "#f5f5f2",
}
DARK_FILLS = ("for", "against", "boycotts")  # on which a name is written in white


class Look(NamedTuple):
    """A style of paragraph. Its ``size`` and the space ``before`` and ``after`` are in points."""

    size: float
    before: float
    after: float
    color: str = INK
    is_bold: bool = False
    stays_with_next: bool = False


# By their names in Word, where an author can change them.
LOOKS: Mapping[str, Look] = {
    "Normal": Look(10.5, 0, 5),
    "Title": Look(24, 0, 4, is_bold=True, stays_with_next=True),
    "Subtitle": Look(11, 0, 10, SOFT),
    "Heading 1": Look(15, 14, 3, is_bold=True, stays_with_next=True),
    "Dateline": Look(9, 0, 3, SOFT, stays_with_next=True),
    "Lead": Look(10.5, 0, 5),
    "List Bullet": Look(10.5, 0, 3),
    "Warning": Look(10, 5, 8, RED),
    "Comment": Look(10.5, 3, 7),
    "Quote": Look(10, 0, 4),
    "Caption": Look(9, 5, 3, SOFT, is_bold=True, stays_with_next=True),
    "Table Text": Look(9, 2.5, 2.5),
    "Overview": Look(8.5, 2, 2),  # smaller, so that twelve countries fit on the first page
    "Bar Text": Look(8, 0, 0, stays_with_next=True),
    "Small": Look(8.5, 3, 4, SOFT),
    "Legend": Look(8.5, 3, 4, SOFT),  # closes the first page
    "Note": Look(8, 0, 1, SOFT),
    "Source": Look(7.5, 0, 0.5, SOFT),
    "Spacer": Look(4, 0, 0, stays_with_next=True),  # before or after a table
    "Footer": Look(8.5, 0, 0, SOFT),
}


def looks_under(title: str) -> Mapping[str, Look]:
    """Return the styles of a document. A long ``title``, such as a dateline, is set smaller."""
    if len(title) <= SHORT_TITLE:
        return LOOKS
    return {**LOOKS, "Title": LOOKS["Title"]._replace(size=18)}


def width_mm(text: str) -> float:
    """Estimate the width of a ``text`` in a table, generously: the font may be another.

    Examples
    --------
    >>> round(width_mm("Fiji")), round(width_mm("Oman"))
    (5, 8)
    """
    width = 0.0
    for letter in text:
        if letter in NARROW_LETTERS:
            width += 1.1
        elif letter in WIDE_LETTERS or east_asian_width(letter) == "W":
            width += 3
        else:
            width += 2.1 if letter.isupper() else 1.7
    return width
