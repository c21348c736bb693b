"""The figures of a sentence, none of which may be dropped when it is shortened.

"Wins by 90 votes to 80" may be true where "wins by 90 votes to 80 with 25 abstentions" is not. So a
reason or an aside may be left unread, but not a figure in it.
"""

import re
from collections import Counter
from datetime import date

from formateur.dates import find_dates
from formateur.record.situation import Situation
from formateur.syntax.grammar import TokenizedSentence
from formateur.syntax.number_slots import is_number_word

YEAR = re.compile(r"(?:19|20)\d\d")


def dropped_figures(text: str, shortened: str, situation: Situation) -> list[str]:
    """Return the figures of a ``text`` that its ``shortened`` form lacks, as they are written.

    Years and numbers in the name of a party are no figures; `dropped_dates` has the dates.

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


def dropped_dates(text: str, shortened: str, unread: str, today: date) -> list[str]:
    """Return the dates of a ``text`` that are still to come, or ``unread``, and so would be lost.

    Any other date that its ``shortened`` form lacks is that of the event itself.

    Examples
    --------
    >>> text = "Merz resigns on 3 May, ahead of a vote on 20 November 2027"
    >>> dropped_dates(text, "Merz resigns", "ahead of a vote", date(2026, 5, 4))
    ['on 20 November 2027']
    """
    dropped = []
    for mention in find_dates(text):
        written = text[mention.start : mention.end]
        is_to_come = (mention.resolve(today) or today) > today
        if (
            re.search(r"\d", written)
            and written not in shortened
            and (is_to_come or written in unread)
        ):
            dropped.append(written)
    return dropped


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
