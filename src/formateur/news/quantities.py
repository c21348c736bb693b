"""Finding the numbers and dates in a text, in digits or in words, in any language of CLDR."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum
from fractions import Fraction
from functools import cache

from formateur.dates import DateMention
from formateur.news.language import UNSPACED, load_lexicon, normalize

YEAR = r"(?:19|20)\d\d(?!\d)"
OTHER_UNITS = r"[%٪€$£]|(?:(?:per|por|pour|pro) ?[cz]i?ento?|(?:[mb]illi|mil[hjl]o)\w*|km|euros?)\b"
MAX_DOTTED_ORDINAL = 25  # "Merz erhielt 325." ends a sentence
FRACTIONS = ((1, 3), (2, 3), (3, 4), (3, 5))
STEM_LETTERS = 4  # "tercios" and "tercero", "Drittel" and "dritte"


class Unit(StrEnum):
    """What a figure measures. The record has nothing in ``OTHER`` units, such as per cent."""

    COUNT = "count"
    ORDINAL = "ordinal"
    SHARE = "share"
    DAYS = "days"
    DATE = "date"
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class Quantity:
    """A number or date that stands at ``text[start:end]``.

    A date or weekday has a ``date_mention``, anything else a ``number`` (0 for ``Unit.OTHER``).
    """

    start: int
    end: int
    unit: Unit
    number: int | Fraction = 0
    date_mention: DateMention | None = None


def find_quantities(text: str, language: str) -> Iterator[Quantity]:
    """Yield the numbers, dates and weekdays of a text, in order.

    Left out are bare years, times of day and of reading, and the word for one (often an article).

    Examples
    --------
    >>> text = "Am 6. Mai fehlten sechs der 316 Stimmen, im 2. Wahlgang keine."
    >>> [(text[q.start : q.end], str(q.unit)) for q in find_quantities(text, "de")]
    [('6. Mai', 'date'), ('sechs', 'count'), ('316', 'count'), ('2.', 'ordinal')]
    """
    normalized = normalize(text)
    pattern, position = _compile_pattern(language), 0
    while match := pattern.search(normalized, position):
        quantity = _parse_date(match, language) or _parse_number(match, language)
        if quantity and quantity.unit is Unit.DATE and text[: match.end()].endswith(" may"):
            quantity = Quantity(*match.span("day_1"), Unit.COUNT, int(match["day_1"]))
        if quantity:
            yield quantity
        position = match.end()


def _any_of(words: Iterable[str]) -> str:
    """Return a pattern for whole words, the longest first."""
    patterns = []
    for word in sorted(words, key=len, reverse=True):
        is_unspaced = UNSPACED.search(word) or word[0].isdecimal()
        escaped = re.escape(word)
        patterns.append(escaped if is_unspaced else rf"(?<![^\W\d]){escaped}(?![^\W\d])")
    return "|".join(patterns) or "(?!)"


@cache
def _fraction_stems(language: str) -> dict[str, Fraction]:
    """Return how fractions begin, without space or hyphen: ``twothir``, ``zweidrit``."""
    lexicon = load_lexicon(language)
    stems = {"half": Fraction(1, 2), "three quar": Fraction(3, 4)} if language == "en" else {}
    for numerator, denominator in FRACTIONS:
        tops = [word for word, number in lexicon.cardinals.items() if number == numerator]
        for ordinal, number in lexicon.ordinals.items():
            # "ein drittes Mal" is no third
            if number == denominator and (numerator > 1 or language == "en"):
                share = Fraction(numerator, denominator)
                stems |= {f"{top} {ordinal[:STEM_LETTERS]}": share for top in tops}
    return stems


@cache
def _compile_pattern(language: str) -> re.Pattern[str]:
    lexicon = load_lexicon(language)
    month = _any_of(lexicon.months)
    # Without spaces a short number word cannot be told from a syllable of another word.
    numbers = {**lexicon.ordinals, **lexicon.cardinals}.items()
    words = [
        word
        for word, number in numbers
        if not UNSPACED.search(word) or (number > 10 and len(word) > 1)
    ]
    stems = [re.escape(stem).replace(r"\ ", "[ -]?") for stem in _fraction_stems(language)]
    fraction = "|".join(stems) or "(?!)"
    suffix = r"(?:\.|[a-z]{1,2}\b)?"
    year_mark = r"(?:\. | ?[年년] ?)"
    day_first = (
        rf"(?P<day_1>\d\d?){suffix} (?:[a-z]{{2}} )?(?P<month_1>(?!\d)(?:{month}))"
        rf"(?:(?:/\D{{3,20}}?)?\.?,? (?:del? )?(?P<year_1>{YEAR}))?"
    )
    month_first = (
        rf"(?:(?P<leading_year>{YEAR}){year_mark})?(?P<month_2>{month})\.? ?(?P<day_2>\d\d?)"
        rf"(?![\d:]|[.,]\d)(?:[日일]|[a-z]{{2}}\b)?(?:,? (?P<year_2>{YEAR}))?"
    )
    number = (
        rf"(?:(?P<digits>\d+(?:[.,٫٬]\d+)*)|(?P<word>{_any_of(words)}))"
        rf"(?:(?P<other_unit> ?(?:{OTHER_UNITS}))"
        rf"|[ -]?(?P<duration>{_any_of(lexicon.durations)})"
        r"|(?P<suffix>:?[a-z]{1,3}\b|°|\.(?= \w)))?"
    )
    alternatives = (
        day_first,
        month_first,
        rf"(?P<year_3>{YEAR})-(?P<month_3>\d\d)-(?P<day_3>\d\d)",
        rf"(?P<day_4>\d\d?)[./](?P<month_4>\d\d?)[./](?P<year_4>{YEAR})",
        rf"(?P<weekday>{_any_of(lexicon.weekdays)})",
        r"(?P<time>(?:[01]?\d|2[0-4])[:h][0-5]\d(?!\d)|\d\d?(?:\.\d\d)? ?[ap]\.?m\b)",
        r"(?P<reading_time>\d\d?[ -]min\w*\.? (?:read|de lect|di lett|lesezeit|de leit))",
        rf"(?<!\w)(?<!and a )(?P<fraction>{fraction})\w*",
        r"(?P<numerator>[1-4])/(?P<denominator>[2-5])(?!\d)",
        number,
    )
    # Digits after a Latin letter belong to a name: D66, Covid-19.
    return re.compile(rf"(?!(?<=[a-z\d])\d|(?<=[a-z]-)\d)(?:{'|'.join(alternatives)})")


def _parse_date(match: re.Match[str], language: str) -> Quantity | None:
    lexicon, (start, end) = load_lexicon(language), match.span()
    if match["weekday"]:
        mention = DateMention(start, end, weekday=lexicon.weekdays[match["weekday"]])
        return Quantity(start, end, Unit.DATE, date_mention=mention)
    form = next((form for form in "1234" if match[f"day_{form}"]), None)
    if form is None:
        return None
    year = match[f"year_{form}"] or match["leading_year"]
    month_text, day = match[f"month_{form}"], int(match[f"day_{form}"])
    month = lexicon.months.get(month_text) or int(month_text)
    if not (1 <= month <= 12 and 1 <= day <= 31):
        return Quantity(start, end, Unit.OTHER)
    mention = DateMention(start, end, (int(year) if year else None, month, day))
    return Quantity(start, end, Unit.DATE, date_mention=mention)


def _parse_number(match: re.Match[str], language: str) -> Quantity | None:
    start, end = match.span()
    if match["fraction"]:
        letters = re.sub("[ -]", "", match["fraction"])
        stems = _fraction_stems(language).items()
        share = next(share for stem, share in stems if re.sub("[ -]", "", stem) == letters)
        return Quantity(start, end, Unit.SHARE, share)
    if match["numerator"]:
        share = Fraction(int(match["numerator"]), int(match["denominator"]))
        return Quantity(start, end, Unit.SHARE, share)
    if match["time"] or match["reading_time"] or re.fullmatch(YEAR, match["digits"] or ""):
        return None
    if match["other_unit"] or (match["digits"] and not re.fullmatch(r"\d{1,4}", match["digits"])):
        return Quantity(start, end, Unit.OTHER)
    return _parse_whole_number(match, language)


def _parse_whole_number(match: re.Match[str], language: str) -> Quantity | None:
    lexicon, word = load_lexicon(language), match["word"]
    start, end = match.span("word" if word else "digits")
    if word and word not in lexicon.cardinals:
        is_title = re.match(r"[ -]minist", match.string[end : end + 7])  # "premier ministre"
        return None if is_title else Quantity(start, end, Unit.ORDINAL, lexicon.ordinals[word])
    number = lexicon.cardinals[word] if word else int(match["digits"])
    if word and number == 1:
        return None
    if match["duration"]:
        days = lexicon.durations[match["duration"]]
        return Quantity(start, match.end(), Unit.DAYS if days else Unit.OTHER, number * (days or 0))
    is_dotted = lexicon.has_dotted_ordinals and number <= MAX_DOTTED_ORDINAL
    if not word and match["suffix"] and (match["suffix"] != "." or is_dotted):
        return Quantity(start, match.end(), Unit.ORDINAL, number)
    return Quantity(start, end, Unit.COUNT, number)
