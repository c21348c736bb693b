"""The language of a text, and its words for numbers, months, weekdays and durations.

The words come from the Unicode CLDR, through ``babel`` and ``unicode-rbnf``.
"""

import re
import unicodedata
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from typing import TYPE_CHECKING

from formateur.spelling import fold_text

if TYPE_CHECKING:
    from babel import Locale

ENGLISH_WORD = re.compile(
    r"\b(?:the|and|that|with|from|said|would|were|have|his|its|who|by|not)\b", re.IGNORECASE
)
ENGLISH_WORD_RATE = 1 / 16  # at least, in an English text
SAMPLE_CHARACTERS = 3000
MAX_SPELLED_NUMBER = 100
# Thai, Lao, Burmese, Khmer, Japanese and Chinese put no spaces between words.
UNSPACED = re.compile(r"[\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3040-\u9fff]")
# Regions that have other names or abbreviations for the months.
REGIONAL_LOCALES = {"ar": ("ar_IQ", "ar_LB", "ar_TN", "ar_MA"), "de": ("de_AT",), "en": ("en_GB",)}
DAYS_PER_UNIT = {"minute": None, "hour": None, "month": None, "year": None, "day": 1, "week": 7}


@dataclass(frozen=True, slots=True)
class Lexicon:
    """The words of one language, each as `normalize` writes it, with their values.

    Attributes
    ----------
    cardinals, ordinals
        From 1 to 100, in every gender and case that CLDR has.
    months, weekdays
        January is 1 and Monday is 0, as in `datetime`.
    durations
        The length of each unit in days; None for units that are no whole number of days.
    has_dotted_ordinals
        True if "2." means "second", as in German.
    """

    cardinals: Mapping[str, int]
    ordinals: Mapping[str, int]
    months: Mapping[str, int]
    weekdays: Mapping[str, int]
    durations: Mapping[str, int | None]
    has_dotted_ordinals: bool


def detect_language(text: str) -> str:
    """Return the ISO 639 code of a text's language.

    >>> detect_language("The vote failed.")
    'en'
    >>> detect_language("Riksdagen valde på fredagen Stefan Löfven till statsminister.")
    'sv'
    """
    sample = text[:SAMPLE_CHARACTERS]
    english = [word.lower() for word in ENGLISH_WORD.findall(sample)]
    if "the" in english and len(english) >= ENGLISH_WORD_RATE * len(sample.split()):
        return "en"  # spares loading the classifier, which takes a second
    from py3langid import classify

    return str(classify(sample)[0])


def normalize(text: str) -> str:
    """Return text in lower case, without accents, with ASCII digits, and of the same length.

    >>> normalize("Février ٢٠٢٢")
    'fevrier 2022'
    """
    return text.lower() if text.isascii() else "".join(map(_normalize_character, text))


@cache
def _normalize_character(character: str) -> str:
    if character.isdecimal():
        return str(unicodedata.decimal(character))
    if unicodedata.category(character) == "Zs":
        return " "
    if character in "‐‑":
        return "-"
    folded = fold_text(character)
    return folded if len(folded) == 1 and not folded.isdecimal() else character.lower()[0]


@cache
def load_lexicon(language: str) -> Lexicon:
    """Return the lexicon of a language; the English one if CLDR does not know the code.

    >>> german = load_lexicon("de")
    >>> german.cardinals["sechs"], german.ordinals["zweiten"], german.months["janner"]
    (6, 2, 1)
    """
    from babel import Locale, localedata

    if not localedata.exists(language):
        return load_lexicon("en")
    locale = Locale.parse(language)
    months: dict[str, int] = {}
    # English too: a short English text is easily taken for another language.
    for code in ("en", *REGIONAL_LOCALES.get(language, ()), language):
        months |= _month_names(Locale.parse(code))
    return Lexicon(
        cardinals=dict(_spell_numbers(language, "spellout-cardinal")),
        ordinals=dict(_spell_numbers(language, "spellout-ordinal")),
        months=months,
        weekdays={normalize(name): day for day, name in locale.days["format"]["wide"].items()},
        durations=dict(_duration_names(locale)),
        has_dotted_ordinals="d. " in locale.date_formats["long"].pattern,
    )


def _month_names(locale: Locale) -> Iterator[tuple[str, int]]:
    for context in ("stand-alone", "format"):
        for width in ("abbreviated", "wide"):
            for month, name in locale.months[context][width].items():
                if not name.strip(".").isdecimal():
                    yield normalize(name).strip("."), month


def _spell_numbers(language: str, ruleset_prefix: str) -> Iterator[tuple[str, int]]:
    from unicode_rbnf.engine import RbnfEngine, RbnfError

    if language not in RbnfEngine.get_supported_languages():
        return
    engine = RbnfEngine.for_language(language)
    for ruleset in (name for name in engine.rulesets if name.startswith(ruleset_prefix)):
        for number in range(1, MAX_SPELLED_NUMBER + 1):
            with suppress(RbnfError):
                spelled = engine.format_number(number, ruleset_names=[ruleset]).text
                if word := " ".join(re.sub("[\xad\u200b]", "", spelled).split()):
                    yield normalize(word), number


def _duration_names(locale: Locale) -> Iterator[tuple[str, int | None]]:
    from babel.units import format_unit

    for unit, days in DAYS_PER_UNIT.items():
        for number in (1, 2, 3, 11):  # one of each plural form
            phrase = format_unit(number, f"duration-{unit}", "long", locale=locale)
            if "duration-" in phrase:  # the language has no long form
                phrase = format_unit(number, f"duration-{unit}", "short", locale=locale)
            word = normalize(phrase).replace(str(number), "").strip()
            if word and "duration-" not in word:
                yield word, days
