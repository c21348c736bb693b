"""Slot matchers for numbers, dates, vote counts and free text."""

import re
from collections.abc import Iterator
from datetime import date

from formateur.dates import DateMention, find_dates
from formateur.formatting import NUMBER_WORDS
from formateur.syntax.grammar import Data, Match, TokenizedSentence, slot
from formateur.syntax.vocabulary import GUARD_WORDS, LINKING_WORDS, word_set
from formateur.voting.scalars import YEARS

VOTE_COUNT = (
    "{n:number} [votes] "
    "((in favour | for) {cell=in_favour} "
    "| against {cell=against} "
    "| (abstaining | abstentions) {cell=abstaining} "
    "| invalid {cell=invalid} "
    "| blank {cell=blank} "
    "| absent {cell=absent} "
    "| present {cell=present}) "
    "| {who:person} {n:number}"
)
CLAUSE_WORDS = (
    LINKING_WORDS | GUARD_WORDS | word_set(", ( because following when except only pending")
) - word_set("of and court parliament party cabinet government state upper deputy vice rebel")
# A date without a year that lies further back than this means next year: "30 June" in November.
RECENT_DAYS = 60
NEGATIVE = re.compile(r"(?:^|\s)[-−]$")  # what stands before such a number
TEENS = ("thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen")
TENS = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
LARGE_NUMBERS = ("dozen", "hundred", "thousand")
MAX_DIGITS, MAX_DATE_LENGTH = 6, 40  # characters


def is_number_word(word: str) -> bool:
    """Return whether a lower-case ``word`` is a number or part of one, in digits or spelt out."""
    is_spelt = word in (*NUMBER_WORDS[1:], *TEENS, *TENS, *LARGE_NUMBERS)
    return is_spelt or word.replace(".", "").isdecimal()


@slot("number")
def match_number(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a whole number in digits, or one below 100 in words; the value is an ``int``."""
    position = sentence.skip_fillers(position)
    word = sentence.words[position]
    if word.isdecimal() and len(word) <= MAX_DIGITS:
        if NEGATIVE.search(sentence.text[: sentence.tokens[position].start]):
            return
        yield position + 1, int(word)
    elif word in NUMBER_WORDS[1:]:
        yield position + 1, NUMBER_WORDS.index(word)
    elif word in TEENS:
        yield position + 1, 13 + TEENS.index(word)
    elif word in TENS:
        tens, following = 20 + 10 * TENS.index(word), sentence.words[position + 1]
        if following in NUMBER_WORDS[1:10]:
            yield position + 2, tens + NUMBER_WORDS.index(following)
        else:
            yield position + 1, tens


@slot("dash")
def match_dash(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match the dash between two tokens, as in "211–119"; it is no token itself."""
    if 0 < position < len(sentence.tokens):
        between = sentence.text[sentence.tokens[position - 1].end : sentence.tokens[position].start]
        if between.strip() in ("-", "–"):
            yield position, None


@slot("day")
def match_date(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a date such as "30 June", "Friday" or "tomorrow"; the value is a ``date``."""
    position = sentence.skip_fillers(position)
    if not sentence.words[position]:
        return
    start = sentence.tokens[position].start
    mention = next(find_dates(sentence.text[start : start + MAX_DATE_LENGTH]), None)
    if mention is None or mention.start != 0:
        return
    day = _day_meant(mention, sentence.situation.day)
    if day and day.year in YEARS:
        yield sum(token.end <= start + mention.end for token in sentence.tokens), day


def _day_meant(mention: DateMention, today: date) -> date | None:
    """Return the date of a ``mention``, which without a year is recent or ahead; None if none."""
    day = mention.resolve(today, ahead=True)
    if day is None or mention.day is None:
        return day
    written_year, _, _ = mention.day
    if written_year or (today - day).days <= RECENT_DAYS:
        return day
    try:
        return day.replace(year=day.year + 1)
    except ValueError:  # 29 February
        return None


@slot("text")
def match_text(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match any run of words with balanced brackets; the value is the text as written."""
    position += sentence.words[position] in (":", ",", "(")
    for end in range(position + 1, len(sentence.tokens) + 1):
        text = sentence.text_between(position, end)
        if sentence.words[end - 1] not in (",", ";", ":") and text.count("(") == text.count(")"):
            yield end, text


@slot("doer")
def match_doer(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match who did something, such as "the Court of Appeal", but no clause that follows it."""
    for end, text in sentence.match_slot("text", position):
        if not CLAUSE_WORDS.isdisjoint(sentence.words[position:end]):
            return
        yield end, text


@slot("counts")
def match_vote_counts(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a tally: "310 in favour, 307 against" or "Ishiba 221, Noda 160".

    The value maps ``in_favour``, ``against`` and so on to counts, and ``votes`` to the counts by
    candidate id.
    """
    counts: Data = {}
    while matches := sentence.match(f"[with | and] ({VOTE_COUNT})", position):
        position, slots = matches[0]
        if slots.get("cell") in counts or slots.get("who") in counts.get("votes", ()):
            return  # a second figure must not replace the first
        if "cell" in slots:
            counts = {**counts, slots["cell"]: slots["n"]}
        else:
            votes = {**counts.get("votes", {}), slots["who"]: slots["n"]}
            counts = {**counts, "votes": votes}
        yield position, counts


@slot("bracket")
def match_parenthesis(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match text in round brackets; the value is the text inside."""
    for end, text in sentence.match_slot("text", position):
        if sentence.words[position] == "(" and sentence.words[end] == ")":
            yield end, text


@slot("clause")
def match_clause(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match any text that contains no semicolon; the value is the text as written."""
    yield from (match for match in sentence.match_slot("text", position) if ";" not in match[1])
