"""The pattern language of the sentence syntax, and the matcher for it.

A pattern consists of words, which match in any tense or number, and of these constructs::

    (leave | quit)    one of the alternatives
    [from outside]    optional
    {by:actors}       a slot: whatever the matcher ``actors`` accepts, captured under the key ``by``
    {:actors}         the same, not captured
    {do=leave}        matches nothing, and captures the constant ``leave`` under the key ``do``
    <cabinet>         a named sub-pattern from ``vocabulary.SYNONYMS``
    ~                 any adjectives, as in "its *fragile three-party* coalition"

What a slot accepts depends on the country and the day, and an ambiguous sentence must be reported.
A parser for a fixed grammar can do neither. So the matcher follows all alternatives at once, and
remembers the furthest position reached for error messages and completion.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any, NamedTuple

from formateur.record.model.schema import Person
from formateur.record.situation import Situation
from formateur.syntax.vocabulary import FILLERS, SYNONYMS, Token, tokenize

Data = dict[str, Any]
# The position of the first token after the match, and the value captured.
Match = tuple[int, Any]
# Each interpretation is one event as plain data, or a list of events that happen together.
Interpretations = Iterator[Data | list[Data]]


class Slot(NamedTuple):
    """A placeholder in a pattern, for example for a name, a vote or a date.

    Attributes
    ----------
    key
        The key under which the value is captured; empty if it is discarded.
    matcher
        The name of the matcher in ``SLOTS``; None if the slot captures a constant.
    value
        That constant.
    """

    key: str
    matcher: str | None
    value: str | None


# A sequence of elements. An element that is a list holds alternatives.
CompiledPattern = tuple["Token | Slot | list[CompiledPattern]", ...]
# A slot, a sub-pattern, a bracket or bar, or a run of literal words.
PATTERN_PIECE = r"\{[^}]*\}|<[^>]*>|[()\[\]|]|[^(){}<>\[\]|]+"


@lru_cache(maxsize=2048)
def compile_pattern(pattern: str) -> CompiledPattern:
    """Parse the text of a pattern into a tree of tokens, slots and alternatives."""
    pieces = re.findall(PATTERN_PIECE, pattern.replace("~", "{:adjectives}"))
    return (_parse_alternatives(iter(pieces)),)


def _parse_alternatives(pieces: Iterator[str]) -> list[CompiledPattern]:
    """Consume a pattern up to the closing bracket, and return its ``|``-separated alternatives."""
    alternatives: list[CompiledPattern] = [()]
    for piece in pieces:
        match piece[0]:
            case ")" | "]":
                break
            case "|":
                alternatives.append(())
            case "(":
                alternatives[-1] += (_parse_alternatives(pieces),)
            case "[":
                alternatives[-1] += ([*_parse_alternatives(pieces), ()],)
            case "<":
                alternatives[-1] += compile_pattern(SYNONYMS[piece[1:-1]])
            case "{":
                key, sign, name = re.split("([:=])", piece[1:-1])
                alternatives[-1] += (
                    Slot(key, name, None) if sign == ":" else Slot(key, None, name),
                )
            case _:
                alternatives[-1] += tuple(
                    token for token in tokenize(piece) if token.folded not in FILLERS
                )
    return alternatives


@lru_cache(maxsize=2048)
def escape_pattern(text: str) -> str:
    """Replace the characters that are special in patterns by spaces, so text matches literally."""
    return re.sub(r"[(){}<>\[\]|~]", " ", text)


@dataclass
class TokenizedSentence:
    """A tokenised sentence, the context in which it is parsed, and the state of the matcher.

    A *position* is an index into ``tokens``.

    Attributes
    ----------
    text
        The sentence as written.
    situation
        The state of the record on the sentence's day, which determines the valid names and steps.
    extra_keys
        The other keys of the sentence's entry in a file, such as ``id`` or ``step``.
    new_people
        Collects, by id, the people named who are not in the record; None if none are allowed.
    lenient
        Whether unknown adjectives, titles and variant spellings are tolerated, as in news prose.
    is_assumption
        Whether it is typed for a scenario. Then no unknown word is skipped, even if ``lenient``.
    furthest, expected
        The furthest position that any pattern has reached, and the elements tried there.
    tokens, words, stems
        The tokens, their folded forms and their stems. The last two end with an empty string, so
        that the position after the last token is a valid index.
    """

    text: str
    situation: Situation
    extra_keys: Mapping[str, Any] = field(default_factory=dict)
    new_people: dict[str, Person] | None = None
    lenient: bool = False
    is_assumption: bool = False
    leaders_stand_in: bool = False  # a leader's name is read as their party's
    furthest: int = 0
    expected: list[Token | Slot] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.tokens = tokenize(self.text)
        self.words = (*(token.folded for token in self.tokens), "")
        self.stems = (*(token.stem for token in self.tokens), "")
        self._slot_cache: dict[tuple[str, int], list[Match]] = {}

    @property
    def may_skip_steps(self) -> bool:
        """True if it may tell an outcome whose earlier steps are not on record.

        An assumption on a past day may not, as it is to change only what it names.
        """
        is_counterfactual = self.is_assumption and self.situation.is_past
        return self.situation.may_skip_steps and not is_counterfactual

    def skip_fillers(self, position: int) -> int:
        """Return the first position from this one on that holds no filler, such as an article."""
        while self.words[position] in FILLERS:
            position += 1
        return position

    def text_between(self, start: int, end: int) -> str:
        """Return the original text of the tokens from ``start`` up to, but excluding, ``end``."""
        return self.text[self.tokens[start].start : self.tokens[end - 1].end]

    def match(self, pattern: str, position: int) -> list[Match]:
        """Return every match of a pattern at a position, as (end position, slot values by key)."""
        return self._match_sequence(compile_pattern(pattern), [(position, {})])

    def match_ends(self, pattern: str, position: int) -> set[int]:
        """Return the end positions of all matches of a pattern that start at a position."""
        return {end for end, _ in self.match(pattern, position)}

    def match_slot(self, name: str, position: int) -> list[Match]:
        """Return every match of the named slot at a position, as (end position, value); cached."""
        if (name, position) not in self._slot_cache:
            self._slot_cache[name, position] = list(SLOTS[name](self, position))
        return self._slot_cache[name, position]

    def _match_sequence(self, pattern: CompiledPattern, matches: list[Match]) -> list[Match]:
        """Extend each partial match by a whole pattern, dropping those that cannot be extended."""
        for element in pattern:
            extended: list[Match] = []
            if isinstance(element, list):
                for option in element:
                    extended += self._match_sequence(option, matches) if option else matches
            else:
                for position, slots in matches:
                    extended += self._match_element(element, position, slots)
            matches = extended
            if not matches:
                break
        return matches

    def _match_element(self, element: Token | Slot, position: int, slots: Data) -> list[Match]:
        """Return every way to extend a partial match by a single word or slot."""
        start = self.skip_fillers(position)
        if start > self.furthest:
            self.furthest, self.expected = start, []
        if start == self.furthest:
            self.expected.append(element)
        if isinstance(element, Token):
            return [(start + 1, slots)] if self.stems[start] == element.stem else []
        key, matcher, constant = element
        matches = self.match_slot(matcher, position) if matcher else [(position, constant)]
        return [(end, {**slots, key: value} if key else slots) for end, value in matches]


SlotMatcher = Callable[[TokenizedSentence, int], Iterable[Match]]
SLOTS: dict[str, SlotMatcher] = {}


def slot(name: str) -> Callable[[SlotMatcher], SlotMatcher]:
    """Register the decorated function as the matcher of ``{key:name}`` slots in patterns.

    A matcher takes a sentence and a start position, and returns an (end position, value) pair for
    each way in which it can match there.
    """

    def register(matcher: SlotMatcher) -> SlotMatcher:
        SLOTS[name] = matcher
        return matcher

    return register


Interpreter = Callable[[TokenizedSentence, Data], Interpretations]


@dataclass(frozen=True)
class SentencePattern:
    """One kind of sentence: its wordings, its translation into events, and its help text.

    Attributes
    ----------
    topic
        The name of the module that defines it; the list of sentences is grouped by this.
    example
        A sentence that matches, shown to users.
    patterns
        All wordings, as the alternatives of one pattern.
    interpret
        Turns a sentence and the slot values of a match into events.
    note
        The explanation shown to users beside the example.
    fallback
        Whether it is tried only if no other pattern matches. This gives a constitution's own
        wording for a step priority over a generic one.
    """

    topic: str
    example: str
    patterns: str
    interpret: Interpreter
    note: str
    fallback: bool = False

    @cached_property
    def required_stems(self) -> list[frozenset[str]]:
        """Sets of word stems such that every matching sentence contains a stem of each set."""
        return _required_stems(compile_pattern(self.patterns))

    def may_match(self, stems: set[str]) -> bool:
        """Return False if a sentence with these word stems cannot match; a cheap pre-filter."""
        return not any(stems.isdisjoint(required) for required in self.required_stems)


def _required_stems(pattern: CompiledPattern) -> list[frozenset[str]]:
    """Return sets of stems such that every match of the pattern contains a stem of each set."""
    required = [frozenset({element.stem}) for element in pattern if isinstance(element, Token)]
    for element in pattern:
        if not isinstance(element, list):
            continue
        by_option = [_required_stems(option) for option in element]
        if len(by_option) == 1:
            required += by_option[0]
        elif all(by_option):
            # Long words are rarer, and so filter better.
            rarest = (max(stem_sets, key=_shortest_length) for stem_sets in by_option)
            required.append(frozenset().union(*rarest))
    return required


def _shortest_length(stems: frozenset[str]) -> int:
    """Return the length of the shortest stem in a set."""
    return min(map(len, stems))


SENTENCE_PATTERNS: list[SentencePattern] = []


def sentence_pattern(
    example: str, *patterns: str, note: str, fallback: bool = False
) -> Callable[[Interpreter], Interpreter]:
    """Register a kind of sentence, with the decorated function as its interpreter.

    The interpreter is called with the sentence and the slot values of each complete match. It
    yields every possible meaning as event data, yields nothing to decline the match, or raises
    ``ModelError`` if the sentence contradicts the record. ``SentencePattern`` explains the
    arguments.
    """

    def register(interpret: Interpreter) -> Interpreter:
        topic = interpret.__module__.rpartition(".")[2]
        SENTENCE_PATTERNS.append(
            SentencePattern(topic, example, " | ".join(patterns), interpret, note, fallback)
        )
        return interpret

    return register
