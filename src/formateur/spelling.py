"""Names as people write them, and the folded forms in which they are compared.

Case, accents and a leading "the" make no difference. Arabic names are also shortened. The record
has تحالف الفتح, the Fatah Alliance, and people drop its first word, or the article too:

>>> list(short_names("تحالف الفتح")), without_article("الفتح")
(['الفتح'], 'فتح')

In Latin letters, the same name is spelt in many ways. Short vowels are not written in Arabic, so
"e" may stand for "a" or "i", and "o" for "u":

>>> is_same_spelling("halbousi", "halbusy"), is_same_spelling("amiri", "ameri")
(True, True)
>>> is_same_spelling("hassan", "hussein"), is_same_spelling("hakim", "hikma")
(False, False)
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from functools import lru_cache

PLAIN_LETTERS = str.maketrans(
    {"ø": "o", "đ": "d", "ł": "l", "æ": "ae", "ð": "d", "þ": "th", "ı": "i", "œ": "oe"}
    # Letters that Arabic writers use for each other, and their Persian and Kurdish forms.
    | dict(zip("ىیێکةەڕڵۆ", "يييكههرلو", strict=True))
)
TOKEN = re.compile(r"['’]s\b|\d+\.\d+|[^\W_]+\+?|[,;:()/%…=?<>≤≥]|\.\.\.")
ARTICLE = "ال"
LATIN_ARTICLES = ("al", "el")
SCRIPT = re.compile(r"[\u0600-\u06ff]")
# Alliance, coalition, movement, current, bloc, party, front, organisation, gathering, list; and
# region, republic, kingdom, state, sultanate.
GENERIC_WORDS = (
    "تحالف", "ائتلاف", "حركة", "تيار", "كتلة", "تكتل", "حزب", "جبهة", "منظمة", "تجمع", "قائمة",
    "إقليم", "جمهورية", "مملكة", "دولة", "سلطنة",
)  # fmt: skip
MIN_LETTERS = 4  # below which two spellings that differ are two names
# In this order, each pattern is replaced by one way to write its sound.
SOUNDS = (
    (r"dj", "j"),
    (r"ch", "sh"),
    (r"gh|[qg]", "k"),
    (r"dh|th|z", "d"),
    (r"ou|oo|o", "u"),
    (r"ee|ie$", "i"),
    (r"y(?![aeiuy])", "i"),
    (r"ei", "ai"),
    (r"(?<=[aeiu])h$", ""),
    (r"(.)\1", r"\1"),
)


def fold_text(text: str) -> str:
    """Return text in lower case without diacritics, for comparing spellings.

    >>> fold_text("Löfven"), fold_text("Micheál")
    ('lofven', 'micheal')
    """
    decomposed = unicodedata.normalize("NFKD", text.casefold().translate(PLAIN_LETTERS))
    return "".join(char for char in decomposed if not unicodedata.combining(char))


def fold_word(word: str) -> str:
    """Return a word in lower case, with a straight apostrophe, and no accent or Arabic article."""
    if word.isascii():
        return word.lower()
    return without_article(fold_text(word)).replace("’", "'")


@lru_cache(maxsize=8192)
def name_words(text: str) -> tuple[str, ...]:
    """Return the words of a name for comparison: lower case, no accents, no leading "the".

    Examples
    --------
    >>> name_words("The Grüne/EFA")
    ('grune', '/', 'efa')
    """
    words = tuple(map(fold_word, TOKEN.findall(text)))
    return words[1:] if words[:1] == ("the",) else words


@lru_cache(maxsize=8192)
def plain_words(name: str) -> tuple[str, ...]:
    """Return the `name_words` of a name without its punctuation."""
    return tuple(re.findall(r"\w+\+?", " ".join(name_words(fold_text(name)))))


def normalize_name(name: str) -> str:
    """Return a name as it is compared: small letters, no accents, no article."""
    words = map(without_article, re.findall(r"\w+", fold_text(name)))
    return " ".join(words).removeprefix("the ")


def is_arabic(text: str | None) -> bool:
    """Return whether ``text`` has Arabic letters, as Persian and Sorani Kurdish do too."""
    return SCRIPT.search(text or "") is not None


def without_article(word: str) -> str:
    """Return an Arabic ``word`` without its article; any other word is returned as it is."""
    bare = word.removeprefix(ARTICLE)
    return bare if len(bare) > 1 else word


def short_names(name: str | None) -> Iterator[str]:
    """Yield the short forms of the Arabic ``name`` of a party, bloc or place.

    They lack a first word such as "alliance", or the adjective after a noun that says more:
    الإطار التنسيقي, the Coordination Framework, is الإطار.
    """
    if not name or not is_arabic(name) or " " not in name:
        return
    first, *rest = name.split()
    if without_article(first) in GENERIC_WORDS:
        yield " ".join(rest)
    elif first.startswith(ARTICLE) and len(rest) == 1:
        yield first


def starts_with_name(words: Sequence[str], name: Sequence[str]) -> int:
    """Return how many of the first ``words`` spell ``name``, whatever the articles; else 0.

    Both are in lower case, without accents.

    Examples
    --------
    >>> starts_with_name(["nuri", "al", "maleki", "resigns"], ["nouri", "maliki"])
    3
    """
    position = 0
    for part in name:
        if part in LATIN_ARTICLES:
            continue
        if position < len(words) and words[position] in LATIN_ARTICLES:
            position += 1
        if position == len(words) or not is_same_spelling(words[position], part):
            return 0
        position += 1
    return position


def is_same_spelling(first: str, second: str) -> bool:
    """Return whether two words in lower case may transliterate the same Arabic word."""
    if first == second:
        return True
    if min(len(first), len(second)) < MIN_LETTERS:
        return False
    first, second = _sounds(first), _sounds(second)
    if len(first) != len(second):
        return False
    for pair in zip(first, second, strict=True):
        if pair[0] != pair[1] and set(pair) not in ({"e", "a"}, {"e", "i"}):
            return False
    return True


@lru_cache(maxsize=4096)
def _sounds(word: str) -> str:
    for pattern, sound in SOUNDS:
        word = re.sub(pattern, sound, word)
    return word
