"""Sentences that are chosen first and worded later, when their place in a paragraph is known.

The first sentence names the country. A person has their full name once, with their
``own_party`` if a draft gives that, and then their surname.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import TypeGuard

from formateur.formatting import capitalize
from formateur.record.model.event import Aspect, Entry
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import Argument, Name, phrase, say, say_note
from formateur.report.document.sections import Sentence, Tag
from formateur.report.wording.assemble import date_standing
from formateur.report.wording.fact_evidence import event_evidence, told_evidence
from formateur.report.wording.naming import Names

QUOTED = ("text", "says", "deed")  # the arguments that hold the words of the record or the law


@dataclass(frozen=True)
class Draft:
    """A message with its arguments, the events that it tells, and what else it rests on."""

    key: str
    arguments: Mapping[str, Argument] = field(default_factory=dict)
    entries: tuple[Entry, ...] = ()
    tag: Tag | None = None
    is_standing: bool = False  # True if it tells the state of play, which a gap may have changed
    evidence: Evidence = ()  # besides the events that it tells
    aspect: Aspect = Aspect.WHOLE  # what it takes from those events
    is_note: bool = False
    basis: tuple[Entry, ...] = ()  # the events that it is about, and does not tell
    # The day of its events, if it may be told on a later one: sources belong to their period.
    origin: Situation | None = field(default=None, compare=False, repr=False)

    def __hash__(self) -> int:
        return hash(self.key)

    def resting_on(self, evidence: Evidence) -> Draft:
        """Return it with further evidence, such as a rule or a sum."""
        return replace(self, evidence=self.evidence + evidence)

    def untold(self) -> Draft:
        """Return it as a conclusion from its events, which leaves them to be told elsewhere."""
        return replace(self, entries=(), basis=self.entries + self.basis)

    def telling(self, *entries: Entry | None) -> Draft:
        """Return it as a sentence that tells further events."""
        return replace(self, entries=(*self.entries, *filter(None, entries)))

    def taking(self, aspect: Aspect) -> Draft:
        """Return it as a sentence that uses only one ``aspect`` of the events that it tells."""
        return replace(self, aspect=aspect)

    def tagged(self, tag: Tag) -> Draft:
        """Return it with a `Tag`."""
        return replace(self, tag=tag)

    def amend(self, **arguments: Argument) -> Draft:
        """Return it with other values for some arguments."""
        return replace(self, arguments={**self.arguments, **arguments})


def draft(key: str, /, *entries: Entry | None, **arguments: Argument) -> Draft:
    """Return a `Draft`: a message key, the events that it tells, and its arguments."""
    return Draft(key, arguments, tuple(filter(None, entries)))


def draft_note(key: str, /, *entries: Entry | None, **arguments: Argument) -> Draft:
    """Return a `draft` of a note on the record or the method."""
    return replace(draft(key, *entries, **arguments), is_note=True)


class Mentions:
    """The people that a paragraph has named so far, and those of its ``previous`` sentence."""

    def __init__(self) -> None:
        self.previous: set[Name] = set()
        self._named: set[Name] = set()
        self._quoted = ""  # the record's own words, which name people too

    def add(self, message: Draft) -> None:
        """Note whom a sentence names."""
        self.previous = {*filter(_is_person, message.arguments.values())}
        self._named |= self.previous
        self._quoted += str(message.arguments.get("text", ""))

    def shorten(self, key: str, value: Argument) -> Argument:
        """Return an argument of the next sentence, with surnames for those already named."""
        if key in QUOTED and isinstance(value, str):
            return with_surnames(value, self._named)
        if not _is_person(value):
            return value
        if value in self._named and self.previous != {value}:
            return Name(value.short)  # a pronoun must leave no doubt
        return value.shortened if value in self._named or value in self._quoted else value


def compose(situation: Situation, drafts: Iterable[Draft | None]) -> tuple[Sentence, ...]:
    """Turn drafts into the sentences of one paragraph, with sources, surnames and pronouns.

    Each message also gets ``$country``, ``$parliament``, ``$is_presidential``, ``$opens``
    (whether it comes first), ``$follows`` (whether ``$who`` is the only person in the sentence
    before) and ``$is_same_day`` (whether that has the same ``$date``).
    """
    chamber = next(iter(situation.procedure.chambers.values()))
    sentences: list[Sentence] = []
    mentions = Mentions()
    last_date: Argument = None
    for message in filter(None, drafts):
        arguments: dict[str, Argument] = {"country": Names(situation).country}
        arguments |= {"follows": mentions.previous == {message.arguments.get("who")}}
        arguments["opens"] = message.arguments.get("opens", not sentences)
        arguments["is_same_day"] = last_date == message.arguments.get("date")
        last_date = message.arguments.get("date")
        arguments["is_presidential"] = situation.is_presidential
        body = message.arguments.get("body") or chamber.plain
        arguments["parliament"] = phrase("lead-parliament", **arguments, body=body)
        for key, value in message.arguments.items():
            arguments[key] = mentions.shorten(key, value)
        who, party = message.arguments.get("who"), message.arguments.get("own_party")
        if party and _is_person(who) and arguments["who"] == who:  # named for the first time
            name = phrase("common-person-of-party", who=who, party=party)
            arguments["who"] = Name(name, short=who.short, pronoun=who.pronoun)
        mentions.add(message)
        word = say_note if message.is_note else say
        sentence = word(
            message.key, _evidence_of(message, message.origin or situation), **arguments
        ).tagged(message.tag)
        sentences.append(date_standing(sentence, situation) if message.is_standing else sentence)
    return tuple(sentences)


def _evidence_of(message: Draft, situation: Situation) -> Evidence:
    """Return the events that a ``message`` tells, and then what else it rests on.

    If its evidence already has all those events, as a count does, that order is kept.
    """
    told = told_evidence(situation, *message.entries, aspect=message.aspect)
    told += event_evidence(situation, *message.basis, aspect=message.aspect)
    placed = {item.identity for item in message.evidence}
    if all(item.identity in placed for item in told):
        return message.evidence + told
    return told + message.evidence


def compose_line(situation: Situation, message: Draft) -> Sentence:
    """Turn a draft into a line of a list, without the country."""
    return compose(situation, [message.amend(opens=False)])[0]


def following(sentence: Sentence, earlier: Iterable[Draft]) -> Sentence:
    """Return ``sentence`` with surnames for the people whom ``earlier`` sentences have named."""
    named: set[Name] = set()
    for message in earlier:
        named.update(filter(_is_person, message.arguments.values()))
    text = with_surnames(sentence.text, named)
    return sentence if text == sentence.text else replace(sentence, text=capitalize(text))


def with_surnames(text: str, mentioned: set[Name]) -> str:
    """Shorten the names of people already mentioned, unless somebody shares the surname.

    >>> saad = {Name("Saad Hariri", short="Hariri")}
    >>> with_surnames("Saad Hariri quit", saad), with_surnames("Rafic Hariri, Saad Hariri", saad)
    ('Hariri quit', 'Rafic Hariri, Saad Hariri')
    """
    for name in sorted(mentioned):
        others = " ".join((text.replace(name, ""), *(mentioned - {name})))
        if name.short not in others:
            text = text.replace(name, name.short)
    return text


def _is_person(value: Argument) -> TypeGuard[Name]:
    return isinstance(value, Name) and value.short != value
