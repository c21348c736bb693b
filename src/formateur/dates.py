"""Finding dates in text, and resolving relative ones against the day of writing."""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, timedelta

from formateur.spelling import fold_text

# One line for each month, weekday and relative day, in the languages of many news agencies
MONTHS = """
jan january januar janvier enero gennaio januari janeiro كانون_الثاني يناير
feb february februar fevrier febrero febbraio februari fevereiro شباط فبراير
mar march marz mars marzo maart marco آذار مارس
apr april avril abril aprile نيسان أبريل
may mai mayo maggio mei maj maio أيار مايو
jun june juni juin junio giugno junho حزيران يونيو
jul july juli juillet julio luglio julho تموز يوليو
aug august aout agosto augustus augusti آب أغسطس
sep sept september septembre septiembre settembre setembro أيلول سبتمبر
oct october oktober octobre octubre ottobre outubro تشرين_الأول أكتوبر
nov november novembre noviembre novembro تشرين_الثاني نوفمبر
dec december dezember decembre diciembre dicembre dezembro كانون_الأول ديسمبر
"""
WEEKDAYS = """
monday montag lundi lunes lunedi maandag mandag الاثنين
tuesday dienstag mardi martes martedi dinsdag tisdag tirsdag الثلاثاء
wednesday mittwoch mercredi miercoles mercoledi woensdag onsdag الأربعاء
thursday donnerstag jeudi jueves giovedi donderdag torsdag الخميس
friday freitag vendredi viernes venerdi vrijdag fredag الجمعة
saturday samstag samedi sabado sabato zaterdag lordag السبت
sunday sonntag dimanche domingo domenica zondag sondag الأحد
"""
RELATIVE_DAYS = """
yesterday last_night the_day_before the_evening_before a_day_earlier\
 gestern hier ayer ieri gisteren igar أمس
today tonight this_morning this_afternoon this_evening heute aujourd'hui hoy oggi vandaag idag اليوم
tomorrow morgen demain manana domani imorgon غدا
"""


def _number_words(table: str, first: int) -> dict[str, int]:
    """Map each word to the number of its line, counting from ``first``."""
    lines = enumerate(table.strip().splitlines(), first)
    return {
        fold_text(word).replace("_", " "): number for number, line in lines for word in line.split()
    }


MONTH = _number_words(MONTHS, 1)
WEEKDAY = _number_words(WEEKDAYS, 0)
OFFSET = _number_words(RELATIVE_DAYS, -1)


def _alternation(words: Iterable[str]) -> str:
    return "|".join(sorted(map(re.escape, words), key=len, reverse=True))


FRAGMENTS = {
    "MONTH": _alternation(MONTH),
    "WEEKDAY": _alternation(WEEKDAY),
    "OFFSET": _alternation(OFFSET),
    "YEAR": r"(?:19|20)\d\d",
    "NTH": r"(?:st|nd|rd|th|\.|er)?",
    "PART": r"(?: (?:morning|afternoon|evening|night|at noon))?",
}
ABSOLUTE_DATE = (  # on folded text
    r"(?:of |on |den |el |le |am )?(?:"
    r"(?P<y0><YEAR>)-(?P<m0>\d\d)-(?P<d0>\d\d)"
    r"|(?P<d1>\d\d?)[/.](?P<m1>\d\d?)[/.](?P<y1><YEAR>)"
    r"|(?P<d2>\d\d?)<NTH> (?:of |de )?(?P<m2><MONTH>)\b(?:,? (?:de |del )?(?P<y2><YEAR>))?"
    r"|(?P<m3><MONTH>)\b\.? (?P<d3>\d\d?)<NTH>\b(?!:)(?:,? (?P<y3><YEAR>))?)"
)
RELATIVE_DATE = (
    r"(?:(?:late|early|earlier|later) )?(?:on )?(?:(?P<which>last|next|this|am|el|le|den|op) )?"
    r"(?P<weekday><WEEKDAY>)(?P<possessive>['’]s)?\b<PART>(?! the \d)"
    r"|(?:(?:late|early|earlier|later) )?(?P<offset><OFFSET>)<PART>\b"
)
DATE_PATTERN = re.compile(
    re.sub(
        r"<([A-Z]+)>", lambda match: FRAGMENTS[match[1]], rf"\b(?:{ABSOLUTE_DATE}|{RELATIVE_DATE})"
    )
)


@dataclass(frozen=True, slots=True)
class DateMention:
    """A day mentioned in a text: a date, a weekday, both, or an offset from the day of writing.

    Attributes
    ----------
    start, end
        The span in the text.
    day
        Year (None if not given), month and day.
    weekday
        0 for Monday.
    which
        The word before the weekday, such as "last" or "next".
    offset
        Days after the day of writing: -1 for "yesterday".
    is_attributive
        True for "Wednesday's vote" and "the vote of 5 May", which date the vote and not the
        statement about it.
    """

    start: int
    end: int
    day: tuple[int | None, int, int] | None = None
    weekday: int | None = None
    which: str | None = None
    offset: int = 0
    is_attributive: bool = False

    def resolve(self, written: date, *, ahead: bool = False) -> date | None:
        """Return the date, in a text ``written`` on that day; None if there is no such date.

        A bare weekday is taken to be in the past, unless ``ahead`` is true.
        """
        if self.day:
            return _nearest_date(*self.day, written)
        if self.weekday is None:
            return written + timedelta(self.offset)
        if ahead or self.which == "next":
            return written + timedelta((self.weekday - written.weekday() - 1) % 7 + 1)
        days_back = (written.weekday() - self.weekday) % 7
        return written - timedelta(7 if self.which == "last" and not days_back else days_back)


def _nearest_date(year: int | None, month: int, day: int, written: date) -> date | None:
    """Return a date; without its year, the one nearest to the day on which the text was written."""
    candidates = []
    years = [year] if year else range(written.year - 1, written.year + 2)
    for candidate_year in years:
        with suppress(ValueError):  # 29 February
            candidates.append(date(candidate_year, month, day))
    return min(candidates, key=lambda candidate: abs(candidate - written), default=None)


def find_dates(text: str) -> Iterator[DateMention]:
    """Yield the dates that a text mentions, in order; ``Saturday, June 27`` is one mention.

    >>> mentions = find_dates("On Saturday he said that Feb. 13 would do.")
    >>> [mention.resolve(date(2022, 2, 7)) for mention in mentions]
    [datetime.date(2022, 2, 5), datetime.date(2022, 2, 13)]
    """
    pending: DateMention | None = None
    for mention in filter(
        None, map(_parse_match, DATE_PATTERN.finditer(_fold_keeping_offsets(text)))
    ):
        if text[mention.start : mention.end].endswith(" may"):  # "only 12 may attend"
            continue
        if (
            pending
            and mention.day
            and re.fullmatch(r",? (?:the )?", text[pending.end : mention.start])
        ):
            yield replace(mention, start=pending.start, weekday=pending.weekday)
            pending = None
            continue
        if pending:
            yield pending
        pending = mention if mention.weekday is not None and not mention.is_attributive else None
        if pending is None:
            yield mention
    if pending:
        yield pending


def find_impossible_date(text: str, written: date) -> str | None:
    """Return the first words of a text that have the form of a date, but are not in the calendar.

    >>> find_impossible_date("Merz resigns on 31 November 2026", date(2026, 12, 1))
    '31 November 2026'
    """
    for match in DATE_PATTERN.finditer(_fold_keeping_offsets(text)):
        mention = _parse_match(match)
        # Without a year, a number out of range is a count: "in March 45 members left".
        has_year = any(match[f"y{form}"] for form in "0123")
        if not mention.resolve(written) if mention else has_year:
            return re.sub(r"(?i)^o[nf] ", "", text[match.start() : match.end()])
    return None


def parse_day(text: str, today: date) -> date | None:
    """Parse a text that consists of one date; return None if it is anything else.

    A month or a year stands for its last day. 02/06/2022 is one day in London and another in
    New York, and is therefore refused; so is 02-06-2022.

    >>> texts = "6 Feb 2022", "yesterday", "February 2024", "2023", "٢٠٢٢-٠٢-٠٧"
    >>> [str(parse_day(text, date(2026, 12, 17))) for text in texts]
    ['2022-02-06', '2026-12-16', '2024-02-29', '2023-12-31', '2022-02-07']
    """
    text = re.sub(r"\d", lambda digit: str(int(digit[0])), text)  # of any script
    folded = re.sub(r"^(\d{4})[-/](\d)\b", r"\1-0\2", fold_text(text.strip()))  # 2022-2-6
    if iso := re.fullmatch(r"(\d{4})[-/](\d\d)[-/](\d\d?)", folded):
        folded = f"{iso[1]}-{iso[2]}-{iso[3]:0>2}"
    if "/" in folded:
        return None
    for mention in find_dates(folded):
        lacks_year = mention.day is not None and mention.day[0] is None
        if (mention.start, mention.end) == (0, len(folded)) and not lacks_year:
            return mention.resolve(today)
    if month := re.fullmatch(rf"(?:({FRAGMENTS['MONTH']}) )?({FRAGMENTS['YEAR']})", folded):
        year = int(month[2])
        number = MONTH.get(month[1] or "", 12)
        return date(year + number // 12, number % 12 + 1, 1) - timedelta(1)
    return None


def _parse_match(match: re.Match[str]) -> DateMention | None:
    start, end = match.span()
    if match["weekday"]:
        weekday = WEEKDAY[match["weekday"]]
        return DateMention(
            start,
            end,
            weekday=weekday,
            which=match["which"],
            is_attributive=bool(match["possessive"]),
        )
    if match["offset"]:
        return DateMention(start, end, offset=OFFSET[match["offset"]])
    form = next(digit for digit in "0123" if match[f"d{digit}"])
    year, month, day = match.group(f"y{form}", f"m{form}", f"d{form}")
    number = int(month) if month.isdecimal() else MONTH[month]
    if not (1 <= number <= 12 and 1 <= int(day) <= 31):
        return None
    parts = (int(year) if year else None, number, int(day))
    return DateMention(start, end, parts, is_attributive=match[0].startswith("of "))


def _fold_keeping_offsets(text: str) -> str:
    """Fold text character by character, so that offsets into it stay valid."""
    return (
        text.lower() if text.isascii() else "".join((fold_text(char) or char)[:1] for char in text)
    )
