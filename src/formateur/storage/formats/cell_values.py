"""Dates and numbers as tables have them. Every kind of table is read by these rules."""

import re
from calendar import monthrange
from collections.abc import Iterable
from datetime import date

from formateur.dates import MONTH, parse_day
from formateur.errors import OpenQuestionError, TableReading
from formateur.formatting import format_date
from formateur.spelling import fold_text
from formateur.voting.scalars import YEARS

DAY_FIRST, MONTH_FIRST = "day-first", "month-first"
COUNT = r"\d{1,3}(?:(?:[.,] ?|[ '’])\d{3}){1,4}|\d{1,15}"  # with any separator of thousands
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
NAMED_MONTH_FIRST = re.compile(r"^(?:[a-z]+ \d\d? ?[-–] ?)?[a-z]+ \d\d?(?: ?[-–] ?\d\d?)?$")
CENTURY_PIVOT = 69


def parse_count(cell: str) -> int | None:
    """Return the whole number in a cell; None if it holds anything else.

    Examples
    --------
    >>> [parse_count(cell) for cell in ("1.002", "1. 000", "3,000", "1200.0", "12,5")]
    [1002, 1000, 3000, 1200, None]
    """
    match = re.fullmatch(rf"({COUNT})(?:[.,]00?)?", cell, re.ASCII)
    return int(re.sub(r"\D", "", match[1])) if match else None


def parse_decimal(cell: str) -> float:
    """Return a number with a decimal point or comma; raise ``ValueError`` for anything else."""
    try:
        return float(cell.replace(",", ".").removesuffix("%"))
    except ValueError:
        raise ValueError(f"{cell[:40]!r} is no number") from None


def find_date_order(cells: Iterable[str], stated: str | None = None) -> str:
    """Return the order of a table's dates with slashes or dashes: as ``stated``, or as they show.

    Raises
    ------
    OpenQuestionError
        If a date can be read in two ways, and the others do not settle which.

    Examples
    --------
    >>> find_date_order(["2/7/2026", "7/21/2026"]), find_date_order(["2.7.2026"])
    ('month-first', 'day-first')
    """
    orders, ambiguous = set[str](), None
    for cell in cells:
        match = NUMERIC_DAY.search(_plain(cell))
        if match is None or match[2] == ".":
            continue
        days = {order: parse_last_day(cell, order) for order in (DAY_FIRST, MONTH_FIRST)}
        possible = {order: day for order, day in days.items() if day}
        if len(possible) == 1:
            orders.update(possible)
        elif len({*possible.values()}) > 1:
            ambiguous = cell, possible
    if stated or len(orders) == 1 or not ambiguous:
        return stated or min(orders, default=DAY_FIRST)
    choices = [TableReading(format_date(day), (order,)) for order, day in ambiguous[1].items()]
    raise OpenQuestionError(f"Which day is {ambiguous[0]}?", "--dates", choices)


def parse_last_day(
    cell: str, order: str = DAY_FIRST, year: int | None = None, *, needs_day: bool = False
) -> date | None:
    """Return the last day of a date or period; None if it is neither, or its year is not known.

    ``year`` is that of a date which gives none. A whole month will do, unless one ``needs_day``.

    Examples
    --------
    >>> cells = "28 Feb–3 Mar", "July 2–6", "01 Nov 22", "Sep", "9999-12-31"
    >>> [str(parse_last_day(cell, year=2021)) for cell in cells]
    ['2021-03-03', '2021-07-06', '2022-11-01', '2021-09-30', 'None']
    """
    text = _plain(cell)
    try:
        own_year, month, day = _numeric_day(text, order) or _named_day(text, year)
        if len(own_year) == len("26"):
            own_year = f"{20 if int(own_year) < CENTURY_PIVOT else 19}{own_year}"
        if int(own_year) not in YEARS:
            return None
        last = monthrange(int(own_year), int(month))[1]
        return date(int(own_year), int(month), int(day or last)) if day or not needs_day else None
    except ValueError:
        return None


def _plain(cell: str) -> str:
    """Return a date without accents, a remark in brackets or a time of day."""
    return re.sub(r" ?\(.*\)|[ t,]+\d\d?:\d\d.*", "", fold_text(cell[:100])).strip()


def _numeric_day(text: str, order: str) -> tuple[str, str, str] | None:
    if match := ISO_PERIOD.fullmatch(text):
        year, month, day, last_month, last_day = match.groups(default=match[2])
        if (last_month, last_day) < (month, day):
            raise ValueError(text)
        return year, last_month, last_day
    if match := NUMERIC_DAY.search(text):
        first, mark, second, year = match.groups()
        is_month_first = order == MONTH_FIRST and mark != "."
        return (year, first, second) if is_month_first else (year, second, first)
    if days := [*ISO_DAY.finditer(text)]:
        return days[-1][1], days[-1][2], days[-1][3]
    return (match[1], match[2], "") if (match := MONTH_ONLY.fullmatch(text)) else None


def _named_day(text: str, year: int | None) -> tuple[str, str, str]:
    if len(re.findall(r"\d+", text)) > 1 and (day := parse_day(text, date.min)):
        return str(day.year), str(day.month), str(day.day)
    text = " ".join(re.sub(r"[.,]|(?<=\d)(st|nd|rd|th)\b| de ", " ", text).split())
    if NAMED_MONTH_FIRST.match(text) and year:
        text += f" {year}"
    for pattern in NAMED_DAYS:
        match = pattern.search(text)
        if match and match["month"] in MONTH and (match["year"] or year):
            return match["year"] or str(year), str(MONTH[match["month"]]), match["day"]
    raise ValueError(text)
