"""Sentences that would undo a past event, and what to offer in their place.

A scenario adds to the record, and takes no event out of it. "The Sadrists do not resign", asked on
1 July 2022, has a negation, and shares a name and a verb with an event of 12 June. So the reader is
sent to the evening before that:

>>> import formateur as fm
>>> undone = find_undone_event("The Sadrists do not resign", fm.load("Iraq").on("2022-07-01"))
>>> str(undone.entry.day)
'2022-06-12'

If the event is a ruling or a pledge that is still in force, its opposite can be assumed on the day
itself, and that sentence is offered too.
"""

import re
from collections.abc import Iterable, Iterator
from datetime import timedelta
from typing import NamedTuple

from formateur.errors import SentenceError
from formateur.formatting import format_date, sentence
from formateur.record.descriptions import describe_commitment, describe_event, describe_office
from formateur.record.events import Ruling
from formateur.record.model.event import Entry
from formateur.record.situation import Situation
from formateur.scenarios.assumed_rules import is_ruling_for
from formateur.scenarios.suggestions import NameInText, find_mentions
from formateur.syntax.rule_patterns import describe_revocable_rules
from formateur.syntax.vocabulary import FILLERS, LINKING_WORDS, stem, tokenize, word_set

PAST_NEGATION = re.compile(r"(?i)\b(?:(?:had|did)(?:n['’]t| not| never)|(?:was|were) never)\b")
NEGATION = re.compile(r"(?i)n['’]t\b|\b(?:not|never|without|revers\w+|overturn\w*|rescind\w*)\b")
# A sentence can also undo an event by its opposite: "stay in parliament" undoes "resign".
OPPOSITES = {
    r"(?i)\b(?:stay|stays|stayed|remain\w*) (?:in|loyal|united|together)\b": "leave",
    r"(?i)\b(?:keeps?|kept) \w+ seats\b": "resign",
    r"(?i)\bhad (?:ruled|decided|held|found)\b": "rule",
    r"(?i)\b(?:allow|permit|clear)\w* .*\bto (?:run|stand)\b": "bar",
}
# Words by which a report and a reader may mean the same; each counts as the first of its line.
SYNONYMS = (
    "resign resignation quit withdraw withdrawal leave pull",
    "rule ruling verdict judgment decision opinion",
    "bar disqualify ban exclude suspend remove oust expel throw unseat",
    "boycott away absent",
    "nominate nomination forward name",
    "oppose veto",
    "lawmaker mp mps deputy",
)
MEANINGS = {stem(word): stem(line.split()[0]) for line in SYNONYMS for word in line.split()}
VAGUE = {*map(stem, FILLERS | LINKING_WORDS | word_set("do be been t ever yet that out"))}
VAGUE.discard("court")
# A "left" by which nobody leaves, and the mention of an earlier event.
NO_DEED = re.compile(r"\b(?:the|is|was) left\b|\bwho had [^,]*")
MAX_AGE = timedelta(days=730)  # of the periods that are searched


class PastEvent(NamedTuple):
    """An event, and the sentence that tells it."""

    entry: Entry
    text: str


def is_about_past(text: str) -> bool:
    """Return whether ``text`` says in the past tense that something did not happen."""
    return PAST_NEGATION.search(text) is not None


def refuse_undoing(text: str, situation: Situation) -> None:
    """Raise `SentenceError` with what to ask instead, if ``text`` would undo a past event."""
    undone = find_undone_event(text, situation)
    if undone is None or re.search(r"\b(?:will not|won['’]t)\b", text):
        return  # that is about what is to come
    day, event = undone.entry.day, undone.text.removesuffix(".")
    problem = f"that would undo an event of {format_date(day)} (“{event}”)"
    eve = day - timedelta(days=1)
    remedy = f"ask for the day before it, {format_date(eve)} (--date {eve})"
    if opposite := _opposite(undone.entry, situation):
        raise SentenceError(text, f"{problem}; {remedy}, or assume:", [sentence(opposite)])
    raise SentenceError(text, f"{problem}, and a scenario only adds to the record; {remedy}")


def find_undone_event(text: str, situation: Situation) -> PastEvent | None:
    """Return the event that ``text`` denies; None if it denies nothing, or no event fits.

    The event must have the word that is denied, and concern all who are the sentence's subject.
    Of those that share most other words and names with it, the latest is taken.
    """
    denied = _denied_word(text)
    if denied is None:
        return None
    named = find_mentions(text, situation)
    words = _meanings(named.stems) | {denied}
    is_on_court = not words.isdisjoint(map(stem, ("court", "rule", "bar")))
    best, most = None, 0
    for entry, then in _past_events(situation):
        if isinstance(entry.what, Ruling) and not is_on_court:
            continue  # a suit about an act is not that act
        told = PastEvent(entry, describe_event(entry, then))
        shared = words & _meanings_of(told, situation)
        if denied not in shared or not all(_concerns(told, name, then) for name in named.subjects):
            continue
        others = [name for name in named.objects if _concerns(told, name, then)]
        if len(shared) == 1 and len(words) > 2 and not (named.subjects or others):
            continue  # one common word in a long sentence is chance
        score = 2 * (len(shared) + len(others)) + (entry.event.news or not entry.is_note)
        if score >= most:
            best, most = told, score
    return best


def _denied_word(text: str) -> str | None:
    """Return the meaning of the first word after a negation, or of the opposite of ``text``."""
    if negation := NEGATION.search(text):
        for token in tokenize(text[negation.end() :]):
            if meanings := _meanings({token.stem}):
                return meanings.pop()
    for cue, verb in OPPOSITES.items():
        if re.search(cue, text):
            return _meanings({stem(verb)}).pop()
    return None


def _past_events(situation: Situation) -> Iterator[tuple[Entry, Situation]]:
    """Yield the record's events of the last years, each with a situation that knows its names."""
    polity, day = situation.polity, situation.day
    earlier = []
    for period in polity.periods(day - MAX_AGE, situation.period.begins - timedelta(days=1)):
        earlier.append(period.on(period.ends, known=situation.known))
    for then in (*earlier, situation):
        for entry in then.valid_entries:
            if not (entry.is_own or entry.event.observed):
                yield entry, then


def _meanings(stems: Iterable[str]) -> set[str]:
    return {MEANINGS.get(word, word) for word in stems} - VAGUE


def _meanings_of(event: PastEvent, situation: Situation) -> set[str]:
    """Return the meanings of the words that tell ``event`` and any rule it sets, without names."""
    texts = [event.text, "court" if isinstance(event.entry.what, Ruling) else ""]
    for rule in situation.rules_on(situation.day):
        if is_ruling_for(event.entry, rule.id):
            texts += [rule.says or "", *rule.set]
    tokens = tokenize(NO_DEED.sub("", " ".join(texts)))
    return _meanings(
        token.stem for token in tokens if token.text.islower() or token.text == "Court"
    )


def _concerns(event: PastEvent, name: NameInText, situation: Situation) -> bool:
    """Return whether ``event`` refers to ``name``; a party and its leader stand for each other."""
    people, parties = [], []
    if name.person and name.person in situation.people:
        people.append(situation.name(name.person))
    for actor in name.actors:
        leaders = situation.parties[actor].leaders if actor in situation.parties else []
        if name.person is None or set(leaders).intersection(people):
            parties.append(situation.name(actor))
            people += leaders
    told = set(_stems(event.text))
    if any(told.issuperset(_stems(party)) for party in parties):
        return True
    return any(told.issuperset(_stems(person)[-1:]) for person in people)


def _stems(text: str) -> list[str]:
    """Return the stems of ``text``, without an explanation in brackets at its end."""
    return [token.stem for token in tokenize(re.sub(r" \([^()]*\)$", "", text))]


def _opposite(entry: Entry, situation: Situation) -> str | None:
    """Return the sentence that ends the rule or pledge of ``entry``, if that is still in force."""
    if active := situation.commitments.get(entry.what.ref):
        return f"{describe_commitment(active.commitment, situation)} ends"
    revocable = describe_revocable_rules(situation)
    for rule in situation.rules_on(situation.day):
        if not is_ruling_for(entry, rule.id) or rule.id not in revocable:
            continue
        if "sizes" in rule.set:  # without the ruling, the text could still be read either way
            office = describe_office(situation.procedure.leading_office or "", situation)
            return f"the largest list names the {office}"
        return f"{revocable[rule.id]} falls"
    return None
