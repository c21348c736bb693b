"""Parse a sentence into events, complete a partial sentence, or explain why parsing failed.

Every pattern (``grammar.py``) is matched against the whole sentence, with the names of one country
on one day. Each match is interpreted as events, and exactly one meaning must remain:

>>> import formateur as fm
>>> germany = fm.load("Germany").on("2025-11-01")
>>> parsed = parse_free_text("The SPD quits the coalition because talks failed", germany)
>>> parsed.events, parsed.unread
(({'cabinet': {'parties': ['spd'], 'do': 'leave'}},), 'because talks failed')

If several remain, the error offers each in its canonical wording:

>>> parse_assumption("The SPD leaves the cabinet with the CSU", germany)  # doctest: +ELLIPSIS
Traceback (most recent call last):
formateur.errors.SentenceError: ... this may mean more than one thing; say which:
  1. The SPD leaves the cabinet.
  2. The SPD and the CSU leave the cabinet.

If none does, the error names the first word that no pattern could pass, and looks for a sentence
that would work: with a typo corrected, or with some words dropped.

The three entry points differ in what they forgive. `parse_sentence` forgives nothing.
`parse_assumption` accepts titles and variant spellings. `parse_free_text` also ignores who said it,
why and with what result, unless that has a figure.
"""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date
from difflib import get_close_matches
from typing import Any

from pydantic import ValidationError

from formateur.constitution.step_text import step_label
from formateur.errors import (
    DATE_FORM_ADVICE,
    SENTENCE_LIST_ADVICE,
    ModelError,
    SentenceError,
    suggest,
)
from formateur.formatting import capitalize, join_list
from formateur.formatting import sentence as format_sentence
from formateur.record.descriptions import describe_office
from formateur.record.model.commitment_terms import Commitment
from formateur.record.model.commitments import commitment
from formateur.record.model.event import Event
from formateur.record.model.schema import Party, Person
from formateur.record.situation import Situation
from formateur.syntax.grammar import SENTENCE_PATTERNS, Data, SentencePattern, TokenizedSentence
from formateur.syntax.name_slots import name_with_party
from formateur.syntax.normalization import (
    DOUBT,
    HEDGE,
    MAIN_CLAUSE_END,
    equivalent_forms,
    normalized_forms,
    sets_date,
    split_endings,
    strip_asides,
)
from formateur.syntax.unread_figures import dropped_dates, dropped_figures
from formateur.syntax.unread_words import CONTRARY, is_postponed, may_go_unread
from formateur.syntax.vocabulary import (
    DRAFT_WORDS,
    FILLERS,
    GUARD_WORDS,
    INTERIM_WORDS,
    LINKING_WORDS,
    Token,
    stem,
    tokenize,
)

ASSUMPTION = "assume"  # the key, in place of an event kind, of a rule change or a partial result
PROMISES = {"commits", "changes", "lifts", "agreement"}  # the kinds of event that bind the future
MAX_TOKENS = 150
# Limits on the search for a suggestion by dropping words.
MAX_SHORTENED_WORDS, MAX_GAP_WORDS = 30, 10
# The least difflib ratio at which a name may be a typo of another ("SDP"), and any other word:
# "fined" is no slip for "fired".
NAME_SIMILARITY, WORD_SIMILARITY = 0.65, 0.81


@dataclass(frozen=True)
class ParsedSentence:
    """The meaning of a sentence.

    Attributes
    ----------
    events
        The events as plain data, each ``{kind: fields}``, without date or source.
    people
        The people named who are not in the record yet, by id.
    unread
        The end of the sentence, if lenient parsing ignored it.
    parties
        The parties that it brings into the record, by id.
    doubts
        What the user should confirm before it is recorded.
    remarks
        What else the user should know of how it was read.
    """

    events: tuple[Data, ...]
    people: Mapping[str, Person] = field(default_factory=dict)
    unread: str = ""
    parties: Mapping[str, Party] = field(default_factory=dict)
    doubts: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()

    @property
    def notes(self) -> tuple[str, ...]:
        """Notices for the user about new people and about words that were ignored."""
        notes = [f"{person.name} is new to this record." for person in self.people.values()]
        unplaced = []
        for party in self.parties.values():
            position = party.positions.get("left_right")
            if position is None:
                unplaced.append(party.name)
                continue
            notes.append(
                f"{party.name} would be added at {party.left_right:g} from left (0) to right (10), "
                f"{position.source}."
            )
        if unplaced:
            parties = "new parties" if len(unplaced) > 1 else "a new party"
            notes.append(f"{join_list(unplaced)} would be added as {parties}.")
        if self.unread:
            notes.append(f"Not read: “{self.unread}”.")
        return (*notes, *self.remarks)

    @property
    def commitments(self) -> list[Commitment]:
        """The new commitments among the events, each with the placeholder id ``new``."""
        return [
            commitment({"id": "new", **event["commits"]})
            for event in self.events
            if "commits" in event
        ]

    def describe(self, situation: Situation) -> str:
        """Return the events as English sentences in their canonical wording."""
        situation = add_people(situation, self.people)
        parties = {**situation.period.known_parties, **situation.parties, **self.parties}
        for event in self.events:  # a later event may name the party that a split forms
            if name := event.get("split", {}).get("name"):
                parties.setdefault(event["split"]["into"], Party(name=name))
        situation = replace(situation, parties=parties)
        descriptions = []
        for event in self.events:
            if ASSUMPTION in event:
                descriptions.append(
                    event[ASSUMPTION].get("description", "a new parliament is elected")
                )
            else:
                descriptions.append(build_event(event, situation.day).what.describe(situation))
        return " ".join(map(format_sentence, descriptions))

    def as_suggestion(self, situation: Situation) -> str:
        """Return its canonical wording with the party of each new person, to be typed in again."""
        text = self.describe(situation)
        for person in self.people.values():
            text = text.replace(person.name, name_with_party(person, situation), 1)
        return text


def add_people(situation: Situation, people: Mapping[str, Person]) -> Situation:
    """Return a copy of a situation whose record also contains these people, given by id."""
    if not people:
        return situation
    period = replace(situation.period, own_people={**situation.period.own_people, **people})
    return replace(situation, period=period, people={**situation.people, **people})


def build_event(data: Data, day: date, source: str = "placeholder") -> Event:
    """Validate the plain data of a parsed event, and return it as an ``Event`` dated ``day``.

    ``source`` is the id of the source that it cites. A commitment without an id gets the id
    ``new``.
    """
    fields = {"commits": {"id": "new", **data["commits"]}} if "commits" in data else data
    return Event.model_validate({"date": day, "sources": [source], **fields})


def parse_sentence(
    text: str, situation: Situation, extra_keys: Mapping[str, Any] | None = None
) -> ParsedSentence:
    """Parse a sentence strictly, as in a file: every word must be matched.

    Parameters
    ----------
    text
        The sentence, without a leading date.
    situation
        The state of the record on the sentence's day.
    extra_keys
        The other keys of its entry in the file; ``id`` and ``step`` can resolve an ambiguity.

    Raises
    ------
    SentenceError
        If the sentence matches no pattern, contradicts the record, or is ambiguous.

    Examples
    --------
    >>> import formateur as fm
    >>> parse_sentence("The Sadrists stay away.", fm.load("iraq-2021").on("2022-02-06")).events
    ({'commits': {'by': ['sadrists'], 'stays_away': 'president'}},)
    """
    if parsed := _parse_unambiguous(text, situation, extra_keys or {}):
        return parsed
    raise _build_syntax_error(text, situation)


def matches_a_pattern(text: str, situation: Situation) -> bool:
    """Return whether a sentence is well formed, even if it is ambiguous or contradicts the record.

    Examples
    --------
    >>> import formateur as fm
    >>> germany = fm.load("Germany").on("2025-11-01")
    >>> [matches_a_pattern(text, germany) for text in ("The AfD leaves the cabinet", "It rains")]
    [True, False]
    """
    try:
        return _parse_unambiguous(text, situation, {}) is not None
    except SentenceError:
        return True


def parse_free_text(text: str, situation: Situation) -> ParsedSentence:
    """Parse a sentence leniently, as a user types it or a news report words it.

    Asides are ignored. So are trailing clauses that give a reason or a consequence; these are
    returned in ``ParsedSentence.unread``.

    Raises
    ------
    SentenceError
        If no form of the sentence matches, or it contradicts the record, or is ambiguous; or if
        a figure, or words that may restrict it, would be ignored.
    """
    for form, ending in normalized_forms(text, situation):
        try:
            parsed = _parse_unambiguous(form, situation, {}, lenient=True)
        except SentenceError as error:
            error.text = text
            raise
        if parsed is None:
            continue
        if ending and not may_go_unread(form, ending, is_promise=_is_promise(parsed)):
            continue
        typed = text.partition(ending)[0] if ending else text  # the form may have lost its tense
        if any("cabinet" in event for event in parsed.events) and is_postponed(typed, ending):
            continue
        unread = ending.strip(" ,;:.")
        dates = dropped_dates(text, form, unread, situation.requested_day or situation.day)
        if figures := dropped_figures(text, form, situation) + dates:
            raise _build_figure_error(text, figures, parsed, situation)
        return replace(parsed, unread=unread)
    raise _build_syntax_error(text, situation, lenient=True)


def _is_promise(parsed: ParsedSentence) -> bool:
    """Return whether a sentence says how parties will act: a pledge, a deal or outside support."""
    event = parsed.events[0]
    return bool(PROMISES & event.keys()) or event.get("cabinet", {}).get("do") == "support"


def _build_figure_error(
    text: str, figures: list[str], rest: ParsedSentence, situation: Situation
) -> SentenceError:
    """Return the error for a sentence of which the ``rest`` is understood, but not ``figures``."""
    quoted = join_list(f"“{figure}”" for figure in figures)
    problem = f"what is said with {quoted} is not understood"
    if {ASSUMPTION, "election"} & rest.events[0].keys():  # a result is nothing without a party
        return SentenceError(text, f"{problem}; a form takes any name with its seats")
    return SentenceError(text, f"{problem}; this would work:", [rest.as_suggestion(situation)])


def parse_assumption(text: str, situation: Situation) -> ParsedSentence | None:
    """Parse a sentence of a scenario: titles and variant spellings are allowed, nothing is ignored.

    Returns None if the sentence matches no pattern; ``build_assumption_error`` explains why.

    Raises
    ------
    SentenceError
        If the sentence contradicts the record, or is ambiguous.
    """
    if " or " in _find_subject(text, situation):
        raise SentenceError(text, "'or' makes two scenarios; ask for one after the other")
    for form in dict.fromkeys(equivalent_forms(text, situation)):
        try:
            if parsed := _single_interpretation(
                TokenizedSentence(form, situation, lenient=True, is_assumption=True)
            ):
                return parsed
        except SentenceError as error:
            error.text = text
            raise
    return None


def build_assumption_error(text: str, situation: Situation) -> SentenceError:
    """Return the error for a sentence that is not understood whole, with what would work."""
    try:
        partial = parse_free_text(text, situation)
    except SentenceError as error:
        return error
    if partial.people and not partial.unread:
        name = next(iter(partial.people.values())).name
        office = describe_office(situation.procedure.leading_office or "", situation)
        advice = f"for a person say '{name} as {office}' or '{name} of the PARTY'"
        sentence, _ = _parse_prefix(text, situation)
        name_position = len(tokenize(text.partition(name)[0]))
        if sentence.furthest <= name_position:  # no pattern got past the unknown name
            return SentenceError(text, f"the record knows no {name}; {advice}")
    problem = f"“{partial.unread}” is not" if partial.unread else "not every word is"
    wording = partial.describe(situation)
    if ASSUMPTION in partial.events[0]:  # the wording of a result is not known until it is counted
        wording = strip_asides(text, situation).removesuffix(partial.unread).strip(" ,")
    reason = f"{problem} understood, so nothing is assumed; this would work:"
    return SentenceError(text, reason, [wording])


def complete_clause(clause: str, previous: str, situation: Situation) -> list[str]:
    """Return the readings of a clause: as it is, then with the subject of the clause before it.

    Examples
    --------
    >>> import formateur as fm
    >>> complete_clause("10 abstain", "20 SPD MPs rebel", fm.load("Germany").on("2025-11-01"))
    ['10 abstain', '10 SPD MPs abstain']
    """
    subject = _find_subject(previous, situation)
    if not subject or _find_subject(clause, situation):
        return [clause]
    if (number := re.match(r"(\d+) (?:more |others )?", clause)) and subject[0].isdigit():
        return [clause, f"{number[1]} {subject.partition(' ')[2]} {clause[number.end() :]}"]
    if clause[:1].isdigit():  # in "CDU 200, 100" a name is missing
        return [clause]
    return [clause, f"{subject} {clause.removeprefix('it ').removeprefix('they ')}"]


def _find_subject(text: str, situation: Situation) -> str:
    """Return the words at the start of a sentence that name parties, members or a person, or ""."""
    sentence = TokenizedSentence(text, situation, lenient=True, is_assumption=True)
    end = max(sentence.match_ends("{:voters} | {:person}", 0), default=0)
    return sentence.text_between(0, end) if end else ""


def _parse_unambiguous(
    text: str, situation: Situation, extra_keys: Mapping[str, Any], *, lenient: bool = False
) -> ParsedSentence | None:
    return _single_interpretation(TokenizedSentence(text, situation, extra_keys, lenient=lenient))


def _single_interpretation(sentence: TokenizedSentence) -> ParsedSentence | None:
    """Return a sentence's only meaning, or None; raise if it is ambiguous or impossible."""
    text, situation = sentence.text, sentence.situation
    try:
        interpretations = _find_interpretations(sentence)
        if len(interpretations) > 1:
            descriptions = [parsed.as_suggestion(situation) for parsed in interpretations]
            # If the text is itself one of the wordings that would be offered, that one is meant.
            offered = [wording.rstrip(".") for wording in descriptions]
            if offered.count(typed := capitalize(text.rstrip("."))) == 1:
                return interpretations[offered.index(typed)]
            raise SentenceError(text, "this may mean more than one thing; say which:", descriptions)
    except ModelError as error:
        raise SentenceError(text, str(error)) from None
    except ValidationError as error:
        first = error.errors()[0]
        problem = first["msg"].removeprefix("Value error, ")
        if first["type"] == "extra_forbidden":
            problem = f"this kind of sentence takes no {first['loc'][-1]}"
        raise SentenceError(text, problem) from None
    return interpretations[0] if interpretations else None


def _find_interpretations(original: TokenizedSentence) -> list[ParsedSentence]:
    """Return the distinct meanings of the sentence ``original``; empty if no pattern matches.

    The ordinary patterns are tried first, and the fallback patterns only if those give nothing. If
    neither does, both are tried again on each further one of the `_readings`. But a match that
    contradicts the record raises its `ModelError` before that.
    """
    if len(original.tokens) > MAX_TOKENS:
        raise ModelError("that is too long; say one thing at a time")
    stems = {*original.stems}
    candidates = [pattern for pattern in SENTENCE_PATTERNS if pattern.may_match(stems)]
    ordinary = [pattern for pattern in candidates if not pattern.fallback]
    fallbacks = [pattern for pattern in candidates if pattern.fallback]
    for sentence in _readings(original):
        rejections: list[ModelError] = []
        for patterns in (ordinary, fallbacks):
            meanings: list[ParsedSentence] = []
            for pattern in patterns:
                for parsed in _interpret_with(pattern, sentence, rejections):
                    if parsed not in meanings:
                        meanings.append(parsed)
            if meanings:
                return meanings
        if rejections:
            raise rejections[-1]
    return []


def _readings(sentence: TokenizedSentence) -> Iterator[TokenizedSentence]:
    """Yield ``sentence`` as it is, with new people, and in a scenario with leaders for parties."""
    yield sentence
    yield replace(sentence, new_people={})
    if sentence.is_assumption:
        yield replace(sentence, new_people={}, leaders_stand_in=True)


def _interpret_with(
    pattern: SentencePattern, sentence: TokenizedSentence, rejections: list[ModelError]
) -> Iterator[ParsedSentence]:
    """Yield a sentence's meanings under one pattern, appending its errors to ``rejections``."""
    for end, slots in sentence.match(pattern.patterns, 0):
        if sentence.skip_fillers(end) < len(sentence.tokens):
            continue
        try:
            for meaning in pattern.interpret(sentence, dict(slots)):
                events = tuple(map(drop_none, meaning if isinstance(meaning, list) else [meaning]))
                new_people = sentence.new_people or {}
                named = {
                    person_id: person
                    for person_id, person in new_people.items()
                    if person_id in _flatten(events)
                }
                yield ParsedSentence(events, named)
        except ModelError as error:
            rejections.append(error)


def drop_none(value: Any) -> Any:
    """Return nested dictionaries without the keys whose value is None."""
    if not isinstance(value, dict):
        return value
    return {key: drop_none(child) for key, child in value.items() if child is not None}


def _flatten(value: Any) -> Iterator[Any]:
    """Yield every key and scalar value in nested dictionaries and lists."""
    if isinstance(value, dict):
        value = [*value.items()]
    if isinstance(value, list | tuple):
        for child in value:
            yield from _flatten(child)
    else:
        yield value


# --- errors and completion ------------------------------------------------------------------------


def _parse_prefix(text: str, situation: Situation) -> tuple[TokenizedSentence, list[str]]:
    """Match as far as any pattern can; return the sentence and the words that could come next."""
    sentence = TokenizedSentence(text, situation)
    has_number = any(word.isdecimal() for word in sentence.words)
    for pattern in SENTENCE_PATTERNS:
        if pattern.required_stems or has_number:  # a list of results accepts any name
            sentence.match(pattern.patterns, 0)
    actors = [*map(situation.name, (*situation.parties, *situation.blocs))]
    people = [person.name for person in situation.people.values()]
    names_by_slot = {
        "actor": actors,
        "speakers": actors,
        "voters": actors,
        "person": people,
        "people": people,
        "step": [
            step_label(situation.procedure, name).removeprefix("the ")
            for name in situation.procedure.formation_elements
        ],
        "office": [describe_office(office, situation) for office in situation.procedure.offices],
    }
    slot_names = [
        element.matcher or "" for element in sentence.expected if not isinstance(element, Token)
    ]
    continuations = []
    for prefix, names in names_by_slot.items():
        if any(name.startswith(prefix) for name in slot_names):
            continuations += names
    continuations += [element.text for element in sentence.expected if isinstance(element, Token)]
    return sentence, [*dict.fromkeys(continuations)]


def complete_sentence(text: str, situation: Situation) -> list[str]:
    """Return the ways to complete the last word or name of a partly typed sentence.

    Examples
    --------
    >>> import formateur as fm
    >>> complete_sentence("The KDP backs Hosh", fm.load("iraq-2021").on("2022-02-06"))
    ['The KDP backs Hoshyar Zebari']
    """
    starts = [0, *(space.end() for space in re.finditer(" ", text))]
    completions = []
    for start in starts[-4:]:  # a name may have several words
        before, partial = text[:start], text[start:].lower()
        sentence, words = _parse_prefix(before, situation)
        if sentence.furthest == len(sentence.tokens):
            completions += [before + word for word in words if word.lower().startswith(partial)]
    return list(dict.fromkeys(completions))


def _build_syntax_error(text: str, situation: Situation, *, lenient: bool = False) -> SentenceError:
    """Return the error for a sentence that matches no pattern: where it fails, and a suggestion."""
    sentence, continuations = _parse_prefix(text, situation)
    token = sentence.tokens[sentence.furthest] if sentence.words[sentence.furthest] else None
    problem = (
        f"{token.text!r} is not understood there" if token else "something is missing at its end"
    )
    if hedge := re.search(HEDGE, re.split(MAIN_CLAUSE_END, text)[0]):
        return SentenceError(
            text,
            f"with {hedge[0]!r} it says nothing certain; say what was done, or begin with 'Note:'",
        )
    corrected = token and _parse_with_typo_fixed(text, token, continuations, situation)
    if lenient and not corrected and (error := _build_unread_error(text, situation)):
        return error
    suggestion = corrected or _parse_with_words_dropped(text, situation)
    if sets_date(text) and not corrected:
        if suggestion is None:
            return SentenceError(text, f"{problem}; {DATE_FORM_ADVICE}")
        problem += f"; {DATE_FORM_ADVICE}"
    if suggestion:
        return SentenceError(
            text, f"{problem}; did you mean:", [suggestion.as_suggestion(situation)]
        )
    stems = {*sentence.stems}
    nearest_pattern = max(
        SENTENCE_PATTERNS,
        key=lambda pattern: (
            2 * _count_shared_stems(stems, pattern.example) + pattern.may_match(stems)
        ),
    )
    advice = SENTENCE_LIST_ADVICE
    if _count_shared_stems(stems, nearest_pattern.example) > 1:  # one word may be chance
        advice = f"the nearest sentence is like {nearest_pattern.example!r}; {advice}"
    parties = [situation.name(party) for party in situation.parties]
    if token and token.text[0].isupper() and any(party in continuations for party in parties):
        problem += f" (parties {suggest('', parties)})"
    return SentenceError(text, f"{problem}; {advice}")


def _build_unread_error(text: str, situation: Situation) -> SentenceError | None:
    """Return the error for a sentence that is understood but for one part; None if it is not."""
    for rest, part in _without_one_part(text):
        with suppress(SentenceError):
            parsed = _parse_unambiguous(strip_asides(rest, situation), situation, {}, lenient=True)
            if parsed is None or ASSUMPTION in parsed.events[0]:
                continue
            problem = f"“{part.strip(' ,;:.()')}” is not understood, and may change the meaning"
            remedy = "use a form, or begin with 'Note:'"
            if re.search(DOUBT, part) or re.search(CONTRARY, part):
                return SentenceError(text, f"{problem}; {remedy}")
            remedy = f"if it does, {remedy}; this would work without it:"
            return SentenceError(text, f"{problem}; {remedy}", [parsed.as_suggestion(situation)])
    return None


def _without_one_part(text: str) -> Iterator[tuple[str, str]]:
    """Yield a text without an opening, an insertion or an ending, each paired with that part."""
    for pattern in (r"^[^,]*, ", r", [^,]*,", r" \([^)]*\)"):
        for part in re.finditer(pattern, text):
            yield text[: part.start()] + text[part.end() :], part[0]
    for kept, ending in split_endings(text):
        is_clause = re.match(r"[,;:]| (?!the |an? )[a-z]", ending)
        if is_clause and len(kept.split()) <= MAX_SHORTENED_WORDS:
            yield kept, ending


def _parse_with_typo_fixed(
    text: str, token: Token, continuations: list[str], situation: Situation
) -> ParsedSentence | None:
    """Parse a sentence with a token replaced by a similar valid word; None if none works."""
    spellings = {}
    for name in continuations:
        for part in (name, *name.split(), *re.findall(r"\bal-(\w+)", name)):
            spellings[part.lower()] = part
    for correction in get_close_matches(token.folded, spellings, 5, NAME_SIMILARITY):
        is_word = spellings[correction].islower()
        if is_word and not _is_slip(token.folded, correction):
            continue
        with suppress(SentenceError):
            corrected = text[: token.start] + spellings[correction] + text[token.end :]
            if parsed := _parse_unambiguous(corrected, situation, {}):
                return parsed
    return None


def _is_slip(typed: str, word: str) -> bool:
    """Return whether ``typed`` is ``word`` misspelt, rather than another word that is like it."""
    if sorted(typed) == sorted(word):
        return True
    return bool(get_close_matches(typed, [word, f"{word}s"], 1, WORD_SIMILARITY))


def _parse_with_words_dropped(text: str, situation: Situation) -> ParsedSentence | None:
    """Parse the main clause with as few consecutive words dropped as possible; None if in vain."""
    if re.search(DOUBT, text) or re.search(CONTRARY, text):
        return None
    main_clause = re.split(MAIN_CLAUSE_END, strip_asides(text, situation))[0]
    for shortened in _shortened_texts(main_clause.split()[:MAX_SHORTENED_WORDS]):
        with suppress(SentenceError):
            parsed = _parse_unambiguous(shortened, situation, {}, lenient=True)
            # Dropping words must not invent a person: a new one needs a full name from the text.
            if parsed and all(
                " " in person.name and person.name in text for person in parsed.people.values()
            ):
                return parsed
    return None


def _shortened_texts(words: list[str]) -> Iterator[str]:
    """Yield the text with a run of words dropped, short runs first; guard words and counts stay."""
    protected = {
        *map(
            stem,
            GUARD_WORDS
            | DRAFT_WORDS
            | {"fail", "decline", "offer", "intend", "leader", "temporarily", *INTERIM_WORDS},
        )
    }
    for size in range(1, min(len(words) - 1, MAX_GAP_WORDS)):
        for start in reversed(range(len(words) - size + 1)):
            gap = tokenize(" ".join(words[start : start + size]))
            has_number = any(token.text.isdecimal() for token in gap) and start == 0
            if not has_number and protected.isdisjoint(token.stem for token in gap):
                yield " ".join(words[:start] + words[start + size :])


def _count_shared_stems(stems: set[str], text: str) -> int:
    """Count how many of ``stems`` occur among the lower-case content words of a text."""
    text_stems = {
        token.stem
        for token in tokenize(text)
        if token.text.islower() and token.folded not in FILLERS | LINKING_WORDS
    }
    return len(stems & text_stems)
