"""Normalise a sentence of news prose: keep who did what, and drop when, why and with what result.

Only wording that is known to be harmless is dropped (``unread_words.py``). "Threatens to", "denies"
and "may" never are, and a sentence with a condition is parsed whole or not at all.
"""

import re
from collections.abc import Iterator
from datetime import date

from formateur.dates import DateMention, find_dates, find_impossible_date
from formateur.errors import DATE_FORM_ADVICE, SentenceError
from formateur.record.situation import Situation
from formateur.spelling import fold_text, name_words
from formateur.syntax.grammar import SENTENCE_PATTERNS
from formateur.syntax.name_slots import is_country_word
from formateur.syntax.unread_words import BESIDE_ANYTHING, BESIDE_DEED, LIMIT, may_go_unread
from formateur.syntax.vocabulary import (
    LINKING_WORDS,
    PARTY_DESCRIPTORS,
    SYNONYMS,
    TITLES,
    stem,
    tokenize,
)
from formateur.voting.scalars import parse_date

# These regular expressions are compiled on first use, because loading a file needs none of them.
DATELINE = (
    r"^(?:[A-Z][A-Z ]{3,}(?:,[^:—–-]{0,20})?(?:\(\w+\))? ?[—–-]+|\w+ \(\w+\) [—–-]|\w+:) +(?=[A-Z])"
)
INTRODUCTION = (
    r"^(?:In|At|On|After|Ahead|Amid|Despite|Due|With|By|Once|Today|Meanwhile|[A-Z][a-z]{2,}ing|"
    r"(?:\w+ ){0,3}(?i:hour|day|week|month|year)s? (?:after|before))\b[^,]*, "
    r"(?:(?:[a-z]+ed|which) [^,]*, )?"
)
ADVERBS = (
    r"\b(?:formally|officially|finally|narrowly|easily|comfortably|unanimously|overwhelmingly|"
    r"unexpectedly|abruptly|successfully|immediately|suddenly|once again|again|"
    r"also|thus|ultimately)\b"
)
ATTRIBUTION = (
    r"\b(?:says?|said|announce[sd]?|confirm(?:s|ed)?|declare[sd]|"
    r"(?:informed|tells|told)(?: [\w.]+){1,4}?) +(?:that +)?"
    r"(?:it|he|she|they|(?:its|his|her) party)\b(?: (?:is|was)(?= \w+ing))?"
)
ASIDES = (
    r" ?\((?![^)]*(?<![\w'’-])(?!(?:of|the|and|for)\b)[a-z])[^)]*\)",  # names, but not "(for now)"
    r"[\"“”‘]|(?<= )'",
    ADVERBS,
    (
        r"\b(?:another|unopposed|"
        r"for (?:the |a |his |her )?(?:\w+(?:st|nd|rd|th)|new|another) "
        r"(?:consecutive |straight )?(?:time|term|(?<!first )session)|"
        r"\d+(?:st|nd|rd|th)(?= (?i:prime|president|chancellor)))\b"
    ),
    ATTRIBUTION,
    (
        r"\b(?:announce[sd]? +(?:\w+ )?decision to|"
        r"(?:issue|sign)\w* +(?:an? )?(?:decree|order)(?: to)?|"
        r"(?<!\d )vote[sd]? +(?:by )?(?:\d+(?:[–-]| to )\d+ )?"
        r"(?:with \w+ abstentions? )?to(?! elect an?))\b"
    ),
)
NAME_WITH_ABBREVIATION = r"(?:[A-Z][\w'’-]* )+\(([^)]+)\)"
APPOSITION = r"(, (?!and |or )[^,]*),(?= (?!and |or )[a-z])"
MAIN_CLAUSE_END = (
    r"; | (?:after|amid|following|because|despite|ahead of|before|while|over|but) |"
    r", (?:\w+ing|with|which) "
)
HEDGE = (
    r"\b(?:may|might|could(?! not)|would have|threat\w+|urge[sd]?|den(?:y|ies|ied)|"
    r"consider(?:s|ing)|warn(?:s|ed)|reportedly)\b"
)
FUTURE_CUE = (
    r"(?i)\b(?:will|would|to (?:hold|face|seek|resign|leave|quit)|"
    r"calls?|called|faces?|stays? away|comes?|attends?|boycotts?|election)\b"
)
SETTING_CUE = r"\b(?:is|are|be|held|set|scheduled|planned|due|place) (?:for )?(?:the )?$"
TIME_LIMIT_CUE = r"\b(?:for|until|by|to|of|from|since) $"  # precedes a date that limits a period
DOUBT = (
    r"(?i)\b(?:if|unless|provided|should|den(?:y|ies|ied)|rumou?r\w*|false(?:ly)?|reportedly|"
    r"hoax|unconfirmed|not confirmed|in the event|as long as|only as|in (?:his|her) party)\b|\?"
)
QUESTION = (
    r"(?i)^(?:(?:and |so )?what (?:(?:happens|(?:would|will) happen) )?if|"
    r"(?:suppose|supposing|assume|assuming|imagine)(?: that)?|if) +(.*?)[ ?]*$"
)
CONJUNCTION = r",? (?:and then|and|but|while|whereas|then) |, "


def strip_question(text: str) -> str:
    """Return the statement that a hypothetical question is about; other text is unchanged.

    Examples
    --------
    >>> strip_question("What if the SPD were to leave the cabinet?")
    'the SPD leave the cabinet'
    """
    if question := re.match(QUESTION, text):
        text = re.sub(r" would (?!have)", " ", question[1])
    return re.sub(r" (?:were|was) to ", " ", text)


def equivalent_forms(text: str, situation: Situation) -> Iterator[str]:
    """Yield a sentence, and then wordings of it that leave out nothing that could matter.

    Only capitals, adverbs such as "finally", "would", "says it", a party's long name and a past
    date may go, and "A votes with B to" becomes "A and B vote to".
    """
    if "would have" in text and not text.startswith("Note"):
        return
    yield text
    text = re.sub(r"won['’]t", "will not", _lowercase_headline(text.replace("´", "'")))
    text = re.sub(r"\b(do|does|did)n['’]t", r"\1 not", text)
    text = re.sub(r" votes? (?:together )?with (.+?) to ", r" and \1 vote to ", text)
    text = re.sub(
        NAME_WITH_ABBREVIATION, lambda match: _prefer_abbreviation(match, situation), text
    )
    text = re.sub(rf"{ADVERBS}|\b(?:would|instead(?! of)|after all|anyway|too|both)\b", " ", text)
    yield " ".join(re.sub(ATTRIBUTION, " ", _strip_past_dates(text)).split())


def split_clauses(text: str) -> Iterator[tuple[str, str]]:
    """Yield each way to cut a sentence in two at a conjunction, the longest first part first.

    A sentence with a condition is not cut, since the condition may belong to both parts.

    Examples
    --------
    >>> [*split_clauses("After the SPD leaves the cabinet, the Greens join")]
    [('the SPD leaves the cabinet', 'the Greens join')]
    """
    if re.search(DOUBT, text):
        return
    text = re.sub(r"^(?:After|Once|When) (?=.*, )", "", text)
    for cut in reversed([*re.finditer(CONJUNCTION, text)]):
        yield text[: cut.start()], text[cut.end() :]


def normalized_forms(text: str, situation: Situation) -> Iterator[tuple[str, str]]:
    """Yield a sentence and then ever shorter forms of it, each paired with the ending cut off.

    A conditional or doubtful sentence is yielded only as it is, and a counterfactual not at all.
    """
    if "would have" in text and not text.startswith("Note"):
        return
    yield text, ""
    if re.search(DOUBT, text):
        return
    stripped = strip_asides(text, situation)
    shorter = [re.sub(APPOSITION, _drop_apposition, stripped, count=count) for count in (1, 0)]
    for form in dict.fromkeys([stripped, *shorter]):
        yield form, ""
        for kept, dropped in split_endings(form):
            if may_go_unread(kept, dropped):
                yield kept, dropped


def split_endings(text: str) -> Iterator[tuple[str, str]]:
    """Yield each way to cut a text in two after a word, the longest first part first."""
    for cut in reversed([*re.finditer(r"(?<=[^,;:])[,;:]? ", text)]):
        yield text[: cut.start()], text[cut.start() :]


def _drop_apposition(match: re.Match[str]) -> str:
    """Return nothing for words between commas that only describe a name or give a reason."""
    before, words = match.string[: match.start()], match[1]
    describes = re.match(r", (?:an?|the|its|his|her|their|led by|[A-Z0-9]\S*)(?: |$)", words)
    is_harmless = may_go_unread(before, words, is_promise=True)
    return "" if is_harmless or (describes and not re.search(LIMIT, words)) else match[0]


def _drop_introduction(match: re.Match[str], situation: Situation) -> str:
    """Return nothing for opening words that only give the day, the country or a reason."""
    words = _strip_past_dates(match[0]).strip(" ,")
    if re.fullmatch(r"(?:Meanwhile|Today|On)?", words):
        return ""
    if re.fullmatch(r"In (?:the )?[A-Z]\S*(?: (?:and )?[A-Z]\S*)*", words):
        return match[0] if _is_other_place(words, situation) else ""
    is_harmless = may_go_unread("", f", {words[0].lower()}{words[1:]}", is_promise=True)
    return "" if is_harmless or re.match(r"Speaking|Facing|Having", words) else match[0]


def strip_asides(text: str, situation: Situation) -> str:
    """Return a sentence without its dateline, introduction, past dates, adverbs and attribution."""
    text = re.sub(r"won['’]t", "will not", _lowercase_headline(text.replace("´", "'")))
    text = re.sub(
        DATELINE,
        lambda match: (
            match[0] if ":" in match[0] and _is_other_place(f"In {match[0]}", situation) else ""
        ),
        text,
    )
    text = re.sub(INTRODUCTION, lambda match: _drop_introduction(match, situation), text)
    text = re.sub(
        r" in ([A-Z]\w+)(?: [A-Z]\w+)?\b(?:['’]s parliament|(?!['’]))",
        lambda match: match[0] if _is_other_place(f"In {match[1]}", situation) else "",
        text,
    )
    text = re.sub(
        NAME_WITH_ABBREVIATION, lambda match: _prefer_abbreviation(match, situation), text
    )
    text = _strip_past_dates(text)
    for aside in ASIDES:
        text = re.sub(aside, " ", text)
    return " ".join(text.split()).replace(" ,", ",")


def _strip_past_dates(text: str) -> str:
    for mention in reversed([*find_dates(text)]):
        if not _is_future_date(mention, text):
            text = text[: mention.start] + text[mention.end :]
    return text


def _lowercase_headline(text: str) -> str:
    """Lower-case the words of a Title Case Headline that the grammar knows, leaving names alone."""
    if re.search(r"\b[a-z]{5}", text):
        return text
    patterns = [
        BESIDE_ANYTHING,
        BESIDE_DEED,
        *ASIDES,
        *SYNONYMS.values(),
        *(pattern.patterns for pattern in SENTENCE_PATTERNS),
    ]
    known_stems = {token.stem for token in tokenize(" ".join(patterns))}
    known_stems |= {*map(stem, TITLES | PARTY_DESCRIPTORS | LINKING_WORDS)}

    def lowercase_known(match: re.Match[str]) -> str:
        return match[0].lower() if stem(match[0].lower()) in known_stems else match[0]

    return re.sub(r"\b[A-Z][a-z]+\b", lowercase_known, text)


def _prefer_abbreviation(match: re.Match[str], situation: Situation) -> str:
    """Replace "Christian Democrats (CDU/CSU)" by the party in brackets; leave a person's name."""
    is_party = re.search(r"Party|Union|Movement|Alliance|Front|League|[a-z]s \(", match[0])
    return (
        match[1]
        if is_party and name_words(match[1]) in situation.party_names.by_words
        else match[0]
    )


def _is_other_place(introduction: str, situation: Situation) -> bool:
    """Return whether an introduction such as "In Bavaria," names a place other than the country."""
    place = re.match(r"In (?:the )?([A-Z]\w+)", introduction)
    return place is not None and not is_country_word(fold_text(place[1]), situation)


def _is_future_date(mention: DateMention, text: str) -> bool:
    """Return whether a date is that of something scheduled or a time limit, not of the event."""
    if mention.is_attributive:
        return False
    if mention.offset > 0 or mention.which == "next" or "called off" in text:
        return True
    before = text[: mention.start]
    return bool(re.search(FUTURE_CUE, before) or re.search(TIME_LIMIT_CUE, before))


def sets_date(text: str) -> bool:
    """Return whether a sentence says for which day something is set: "… will be held on 3 May"."""
    return any(re.search(SETTING_CUE, text[: mention.start]) for mention in find_dates(text))


def extract_date(text: str, today: date) -> tuple[date, str]:
    """Return the date of the event that a sentence reports, and the sentence to parse.

    A leading ISO date is used and removed. Otherwise the first past date in the main clause is
    used, resolved relative to ``today``, and the text is unchanged. The default is ``today``.

    Raises
    ------
    SentenceError
        If a date is not in the calendar, or the date in the main clause is after ``today``.

    Examples
    --------
    >>> extract_date("2022-02-06 The KDP stays away", date(2022, 3, 1))
    (datetime.date(2022, 2, 6), 'The KDP stays away')
    >>> extract_date("Fico resigned yesterday", date(2026, 3, 2))[0]
    datetime.date(2026, 3, 1)
    """
    if prefix := re.match(r"\s*(\d{4}-\d\d-\d\d):?\s*", text):
        try:
            return parse_date(prefix[1]), text[prefix.end() :]
        except ValueError as error:
            raise SentenceError(text, str(error)) from None
    if impossible := find_impossible_date(text, today):
        raise SentenceError(text, f"there is no day {impossible!r} in the calendar; correct it")
    body = text if text.startswith("On ") else re.sub(INTRODUCTION, "", text)
    body = re.sub(r"(?i)^(nothing .*happened) until", r"\1 on", body)
    clause = re.split(MAIN_CLAUSE_END, body)[0]
    past_mentions = (
        mention
        for mention in find_dates(clause)
        if not mention.is_attributive and not _is_future_date(mention, clause)
    )
    days = (mention.resolve(today) for mention in past_mentions)
    day = next(filter(None, days), today)
    if day > today:
        remedy = f"give a past day with its year; {DATE_FORM_ADVICE}"
        raise SentenceError(text, f"{day} is still to come; {remedy}")
    return day, text
