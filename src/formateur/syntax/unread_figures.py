"""The figures of a sentence, none of which may be dropped when it is shortened.

"Wins by 90 votes to 80" may be true where "wins by 90 votes to 80 with 25 abstentions" is not. So a
reason or an aside may be left unread, but not a figure in it.
"""

import re
from collections import Counter

from formateur.dates import find_dates
from formateur.record.polity import Situation
from formateur.syntax.grammar import TokenizedSentence
from formateur.syntax.number_slots import is_number_word

YEAR = re.compile(r"(?:19|20)\d\d")


def dropped_figures(text: str, shortened: str, situation: Situation) -> list[str]:
    """Return the figures of a ``text`` that its ``shortened`` form lacks, as they are written.

    Dates, years and numbers in the name of a party are no figures.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("Germany").on("2025-11-01")
    >>> dropped_figures("Merz resigns on 3 May as twelve MPs rebel", "Merz resigns", day)
    ['twelve']
    """
    if shortened == text:
        return []
    kept = Counter(figure.lower() for figure in _find_figures(shortened, situation))
    dropped = []
    for figure in _find_figures(text, situation):
        kept[figure.lower()] -= 1
        if kept[figure.lower()] < 0:
            dropped.append(figure)
    return dropped


def unread_dates(unread: str) -> list[str]:
    """Return the dates in the ending of a sentence that was cut off; the event's own is not there.

    Examples
    --------
    >>> unread_dates("with an election on 20 November 2027")
    ['20 November 2027']
    """
    dates = [unread[mention.start : mention.end] for mention in find_dates(unread)]
    return [text for text in dates if re.search(r"\d", text)]


def _find_figures(text: str, situation: Situation) -> list[str]:
    for mention in reversed([*find_dates(text)]):
        text = f"{text[: mention.start]} {text[mention.end :]}"
    sentence = TokenizedSentence(text, situation)
    figures, name_end = [], 0
    for position, token in enumerate(sentence.tokens):
        for end, _ in sentence.match_slot("known_actor", position):
            name_end = max(name_end, end)
        if position >= name_end and is_number_word(token.folded) and not YEAR.fullmatch(token.text):
            figures.append(token.text)
    return figures
