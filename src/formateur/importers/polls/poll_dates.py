"""The dates in a table of polls: days and periods of fieldwork, as pollsters write them."""

import re
from calendar import monthrange
from collections.abc import Iterable
from datetime import date
from itertools import filterfalse

from formateur.dates import MONTH
from formateur.formatting import fold_text
from formateur.polling.vote_shares import UnusablePollError

ISO_DAY = re.compile(r"(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?!\d)")
# A period that gives its year once: "2025-02-10/12", "2025-02-27/03-02".
ISO_PERIOD = re.compile(r"(\d{4})-(\d\d)-(\d\d) ?(?:[-–/]|to) ?(?:(\d\d)-)?(\d\d)")
NUMERIC_DAY = re.compile(r"(?<!\d)(\d\d?)([-/.]) ?(\d\d?)[-/.] ?(\d{4}|\d\d)\.?$")
MONTH_ONLY = re.compile(r"(\d{4})-(\d\d)")
# The end of a period, on folded text: "12–16 Jul 2021", "July 12–16, 2021", or a whole month.
NAMED_DAYS = (
    re.compile(r"\b(?P<day>\d\d?)[ -](?P<month>[a-z]+)(?:[ -](?P<year>\d{4}|\d\d))?$"),
    re.compile(r"(?P<month>[a-z]+) (?:\d\d? ?[-–] ?)?(?P<day>\d\d?) (?P<year>\d{4})$"),
    re.compile(r"(?P<day>)(?P<month>[a-z]+)(?: (?P<year>\d{4}))?$"),
)
MONTH_FIRST = re.compile(r"^(?:[a-z]+ \d\d? ?[-–] ?)?[a-z]+ \d\d?(?: ?[-–] ?\d\d?)?$")
MONTHS_IN_YEAR, CENTURY_PIVOT = 12, 69


def is_month_first(cells: Iterable[str]) -> bool | None:
    """Return whether a column's dates put the month before the day; None if they leave it open.

    Examples
    --------
    >>> [is_month_first([cell]) for cell in ("7/21/2026", "21/7/2026", "2/7/2026", "2.7.2026")]
    [True, False, None, False]
    """
    matches = [
        match
        for match in map(NUMERIC_DAY.search, filterfalse(ISO_DAY.match, cells))
        if match and match[2] == "/"
    ]
    day_first = sum(int(match[1]) > MONTHS_IN_YEAR for match in matches)
    month_first = sum(int(match[3]) > MONTHS_IN_YEAR for match in matches)
    return None if matches and day_first == month_first else month_first > day_first


def last_day_of(cell: str, year: int | None = None, *, month_first: bool = False) -> date:
    """Return the last day of a date or period; ``year`` is that of one which gives none.

    Raises
    ------
    UnusablePollError
        If it is no date, or its year is not known.

    Examples
    --------
    >>> [str(last_day_of(cell, 2021)) for cell in ("28 Feb–3 Mar", "July 2–6", "01 Nov 22", "Sep")]
    ['2021-03-03', '2021-07-06', '2022-11-01', '2021-09-30']
    """
    text = re.sub(r" ?\(.*\)", "", fold_text(cell[:100])).strip()
    try:
        own_year, month, day = _numeric_day(text, month_first) or _named_day(text, year)
        if len(own_year) == len("26"):
            own_year = f"{20 if int(own_year) < CENTURY_PIVOT else 19}{own_year}"
        last = monthrange(int(own_year), int(month))[1]
        return date(int(own_year), int(month), int(day or last))
    except ValueError:
        detail = f"{cell[:40]!r} is no date; write it as 2025-02-22"
        raise UnusablePollError("without a date", detail) from None


def _numeric_day(text: str, month_first: bool) -> tuple[str, str, str] | None:
    if match := ISO_PERIOD.fullmatch(text):
        year, month, day, last_month, last_day = match.groups(default=match[2])
        if (last_month, last_day) < (month, day):
            raise ValueError(text)
        return year, last_month, last_day
    if match := NUMERIC_DAY.search(text):
        first, mark, second, year = match.groups()
        return (year, first, second) if month_first and mark == "/" else (year, second, first)
    if days := [*ISO_DAY.finditer(text)]:
        return days[-1][1], days[-1][2], days[-1][3]
    return (match[1], match[2], "") if (match := MONTH_ONLY.fullmatch(text)) else None


def _named_day(text: str, year: int | None) -> tuple[str, str, str]:
    text = " ".join(re.sub(r"[.,]|(?<=\d)(st|nd|rd|th)\b| de ", " ", text).split())
    if MONTH_FIRST.match(text) and year:
        text += f" {year}"
    for pattern in NAMED_DAYS:
        if not (match := pattern.search(text)) or match["month"] not in MONTH:
            continue
        if not (match["year"] or year):
            detail = f"{text!r} has no year; add it, or the heading == YEAR == above the table"
            raise UnusablePollError("without a year", detail)
        return match["year"] or str(year), str(MONTH[match["month"]]), match["day"]
    raise ValueError(text)
