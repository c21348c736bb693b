"""Sentences to offer in place of one that is not understood. None is ever assumed unasked.

"Sadr calls off the boycott" matches no pattern. But it names Sadr, who leads the Sadrists, and they
have a pledge. So sentences are built about that party: it drops the pledge, leaves the cabinet,
abstains, and so on. Each is ranked by the words that it shares with the typed one, and by how many
of the names it uses. The first is "The Sadrists' boycott … ends". `scenario` then tries them in
that order, and offers those that can be assumed on the day. One that shares only a name with the
typed sentence is never offered: "the AfD is banned" does not mean that it joins the cabinet.
Nor is one that says the opposite.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from difflib import get_close_matches
from typing import NamedTuple

from formateur.formatting import capitalize, join_list
from formateur.record.derived.bargaining import current_talks
from formateur.record.descriptions import conjugate, describe_commitment
from formateur.record.events import Commit
from formateur.record.situation import Situation
from formateur.spelling import fold_word, name_words
from formateur.syntax.alliances import initials
from formateur.syntax.grammar import TokenizedSentence
from formateur.syntax.vocabulary import FILLERS, LINKING_WORDS, stem, tokenize
from formateur.voting.references import find_references

# A sentence, the words that hint at it, and how many of the typed names it uses.
Candidate = tuple[str, str, int]

JOINERS = frozenset({",", "/", "and", "plus", "both"})
LATE_JOINERS = frozenset({"along", "alongside"})  # "A votes no, along with B"
REPAIR_BONUS = 2
MISSPELT = 0.8  # the least difflib ratio at which a word may be a name
LEFT_BELOW, RIGHT_ABOVE = 4, 6  # from 0 to 10: who is offered for "the left" and "the right"
LEAVING = "leave quit exit walk pull out break bolt ditch abandon collapse withdraw"
DROPPING = "drop end lift off abandon give relent reverse stop longer cancel mind pledge promise"
DEALING = "deal coalition agree form together govern team join sit"
AGAINST = "against oppose reject block down no topple oust"
BACKING = "back support endorse behind favour yes make elect prop stick stuck loyal"
REFUSING = {*map(stem, f"{AGAINST} refuse veto rule exclude".split())}
OPPOSITES = (("win survive", "lose"), ("join enter", "leave"), ("back endorse", "against"))
# Words that any sentence may have, and that so hint at none.
EMPTY_WORDS = (FILLERS | LINKING_WORDS) - {"no", "government", "cabinet", "coalition"}
# A name after one of these is not who acts: "five members cross the floor to Reform".
BEFORE_OBJECT = {*map(stem, f"{LEAVING} {DEALING} {BACKING} to into for against".split())}
NEGATION = re.compile(r"(?:\b(?:not|never|cannot|refuses? to)|n['’]t) (?:\w+ly |ever |be )?(\w+)")
# What some parties may do, and words by which a typed sentence may hint at it.
OF_PARTIES = {
    "leave the cabinet": f"{LEAVING} cabinet government coalition",
    "withdraw support from the government": f"{LEAVING} end stop longer support",
    "join the cabinet": "join enter into",
    "support the government from outside": "support back prop tolerate outside supply confidence",
    "vote against the government": f"{AGAINST} government",
    "vote for censure": "censure confidence motion topple oust",
    "abstain on censure": "censure confidence motion abstain",
    "vote against the budget": f"{AGAINST} budget",
    "abstain on the budget": "abstain budget",
    "vote for the budget": f"{BACKING} budget",
    "abstain": "abstain abstention neutral",
    "stay away": "away absent skip boycott",
    "resign from parliament": "ban banned outlaw expel disqualify forfeit vacate",
    "attend": "attend come show turn return",
}
# By a word in the description of a pledge, how its end may be put.
OF_PLEDGE = {
    "boycott": "boycott return",
    "refusal": "refusal veto opposition firewall cordon ban accept willing open",
    "opposition": "opposition",
    "support": "support backing",
    "demand": "demand claim",
}
ON_PERSON = {
    "vote for": BACKING,
    "vote against": f"{AGAINST} refuse veto",
    "abstain on": "abstain abstention let tolerate neutral",
}
OF_PERSON = {
    "resigns": "resign quit step down fall",
    "no longer stands": "withdraw drop aside out race candidacy",
    "returns the mandate": "mandate fail give return",
    "gets the mandate": "mandate ask task nominate form try",
}
OF_NOBODY = {
    "The government resigns": "resign fall collapse step quit",
    "Parliament is dissolved": "snap early fresh dissolve",
    "The government loses a vote of no confidence": "confidence censure topple",
    "The government survives a vote of no confidence": "survive confidence",
    "The quorum is half of the members": "quorum",
    "No quorum is needed": "quorum",
    "The largest list names the prime minister": "list biggest largest winner",
}


class Suggestion(NamedTuple):
    """A sentence, how many of its hints the typed one has, and how many of the names it uses."""

    text: str
    hints: int
    names: int

    @property
    def score(self) -> int:
        """Its rank; the highest is offered first."""
        return self.hints + self.names


class NameInText(NamedTuple):
    """What a name in a sentence stands for: parties or a bloc, and the person if it is one's."""

    actors: Sequence[str]
    person: str | None = None


@dataclass
class TextMentions:
    """What a sentence names.

    Attributes
    ----------
    subjects, objects
        The first run of names, as in "A, B and C", and those that come after further words.
    stems
        Those of its other words.
    negated
        The stem of the word after "not" or "never", if there is one.
    """

    subjects: list[NameInText] = field(default_factory=list)
    objects: list[NameInText] = field(default_factory=list)
    numbers: list[int] = field(default_factory=list)
    stems: set[str] = field(default_factory=set)
    negated: str | None = None


def _actors(names: Iterable[NameInText]) -> list[str]:
    return list(dict.fromkeys(actor for name in names for actor in name.actors))


def _people(names: Iterable[NameInText]) -> list[str]:
    return list(dict.fromkeys(name.person for name in names if name.person))


def rank_suggestions(
    text: str, situation: Situation, known: Sequence[str] = ()
) -> list[Suggestion]:
    """Return sentences about what a ``text`` names, the likeliest first; not all need be possible.

    Those that are ``known`` already, such as its spelling corrected, are ranked among them.

    Examples
    --------
    >>> import formateur as fm
    >>> rank_suggestions("SPD storms out", fm.load("Germany").on("2025-11-01"))[0].text
    'The SPD leaves the cabinet.'
    """
    named = find_mentions(text, situation)
    everybody = named.subjects + named.objects
    suggestions = []
    for sentence in known:
        own = find_mentions(sentence, situation)
        used = set(_actors(own.subjects + own.objects))
        names = sum(used.issuperset(name.actors) for name in everybody)
        # The parser's own repair is the best guess, unless it leaves somebody out.
        shared = 1
        if names == len(everybody):
            shared = max(len(own.stems & named.stems), 1) + REPAIR_BONUS
        suggestions.append(Suggestion(sentence, shared, names))
    for sentence, hints, names in _candidates(named, situation):
        stems = {token.stem for token in tokenize(hints) if token.folded not in EMPTY_WORDS}
        shared = len(stems & named.stems)
        if shared and not _is_reversal(sentence, stems, named):
            suggestions.append(Suggestion(f"{capitalize(sentence)}.", shared, names))
    return sorted(suggestions, key=lambda item: -item.score)


def _is_reversal(sentence: str, hints: set[str], named: TextMentions) -> bool:
    """Return whether a ``sentence`` with these stems as ``hints`` says the opposite of the text."""
    if sentence.endswith(" ends"):  # "will not boycott" does mean that the boycott ends
        is_refusal = "refusal" in sentence
        return is_refusal and named.negated is not None and named.negated not in REFUSING
    if named.negated:
        return named.negated in hints
    offered = {token.stem for token in tokenize(sentence)}
    for pair in OPPOSITES:
        one, other = ({*map(stem, words.split())} for words in pair)
        typed = (bool(named.stems & one), bool(named.stems & other))
        if typed[0] != typed[1] and (bool(offered & other), bool(offered & one)) == typed:
            return True
    return False


def find_mentions(text: str, situation: Situation) -> TextMentions:
    """Return whom and what a ``text`` names, wherever in it."""
    question, _, condition = text.rpartition(" if ")  # "Would A survive if B left?" is about B
    text = f"{condition} {question}"
    sentence = TokenizedSentence(text, situation, lenient=True, is_assumption=True)
    named, position = TextMentions(), 0
    is_past_subject = is_joined = False
    if negation := NEGATION.search(text):
        named.negated = stem(negation[1])
    while position < len(sentence.tokens):
        token = sentence.tokens[position]
        if found := _name_at(sentence, position):
            position, name = found
            # In "Salvini topples Meloni", with Salvini unknown, her party is not the subject.
            is_past_subject |= bool(name.person and named.stems and not named.subjects)
            if is_past_subject and (name.person or not is_joined):
                named.objects.append(name)
            else:
                named.subjects.append(name)
            continue
        is_joined |= token.folded in LATE_JOINERS
        if numbers := sentence.match_slot("number", position):
            named.numbers.append(numbers[0][1])
        elif token.folded not in FILLERS | JOINERS:
            if token.folded not in ("will", "would"):  # which is not "willing"
                named.stems.add(token.stem)
            is_past_subject |= bool(named.subjects) or token.stem in BEFORE_OBJECT
        position += 1
    return named


def _name_at(sentence: TokenizedSentence, position: int) -> tuple[int, NameInText] | None:
    """Return the end of the name that begins at a ``position``, and what it stands for."""
    situation, word = sentence.situation, sentence.tokens[position].text
    if sentence.words[position] in FILLERS | LINKING_WORDS and not word.isupper():
        return None
    for end, members in sentence.match_slot("alliance", position):
        return end, NameInText(members)
    is_verb = word == "left" and sentence.words[position - 1] != "the"
    for end, actor in sentence.match_slot("known_actor", position):
        return None if is_verb else (end, NameInText([actor]))
    for end, person in sentence.match_slot("known_person", position):
        party = _party_of(person, situation)
        return end, NameInText([party] if party else [], person)
    guessed = [] if is_verb else _guess_parties(word, situation)
    return (position + 1, NameInText(guessed)) if guessed else None


def _party_of(person: str, situation: Situation) -> str | None:
    """Return the party that a ``person`` belongs to on the day, if the record says."""
    party = situation.people[person].party
    return party if party in situation.parties else None


def _guess_parties(word: str, situation: Situation) -> list[str]:
    """Return the seated parties that a ``word`` may stand for: a wing, initials, or a leader."""
    guessed = []
    for key in situation.composition().parties:
        party = situation.parties[key]
        place = LEFT_BELOW if party.left_right is None else party.left_right
        wings = {"left": place < LEFT_BELOW, "right": place > RIGHT_ABOVE}
        spellings = [*name_words(party.leader or "")[-1:], *name_words(party.label)[:1]]
        is_like = word.istitle() and get_close_matches(fold_word(word), spellings, 1, MISSPELT)
        if wings.get(word) or is_like or word == initials(party.name):
            guessed.append(key)
    return guessed if word.islower() or len(guessed) == 1 else []


def _candidates(named: TextMentions, situation: Situation) -> Iterator[Candidate]:
    """Yield the sentences that can be built from what is ``named``."""
    if _actors(named.subjects):
        yield from _dropped_pledges(named, situation)
        yield from _members(named, situation)
        yield from _deeds(named, situation)
        yield from _deals(named, situation)
    for person in _people(named.subjects + named.objects):
        for deed, hints in OF_PERSON.items():
            yield f"{situation.name(person)} {deed}", hints, 1
    for sentence, hints in OF_NOBODY.items():
        yield sentence, hints, 0


def _dropped_pledges(named: TextMentions, situation: Situation) -> Iterator[Candidate]:
    """Yield the end of each pledge that binds one of the subjects."""
    parties = set(situation.parties_of(_actors(named.subjects)))
    for active in situation.commitments.values():
        terms = active.commitment
        if parties.isdisjoint(situation.parties_of(terms.authors)):
            continue
        concerned = {reference.name for reference in find_references(Commit(terms=terms))}
        concerned.update(situation.parties_of(concerned))
        objects = [name for name in named.objects if concerned & {name.person, *name.actors}]
        pledge = describe_commitment(terms, situation)
        nouns = [words for noun, words in OF_PLEDGE.items() if noun in pledge]
        if objects or not named.objects:
            yield f"{pledge} ends", " ".join([DROPPING, pledge, *nouns]), 1 + len(objects)


def _deeds(named: TextMentions, situation: Situation) -> Iterator[Candidate]:
    """Yield what the subjects may do: by themselves, or about somebody named or nominated."""
    actors, names = _actors(named.subjects), len(named.subjects)
    parties, people = situation.parties_of(actors), _people(named.objects)
    for person in people or situation.nominees_in_question():
        if _party_of(person, situation) in parties and not people:
            continue
        for deed, hints in ON_PERSON.items():
            sentence = conjugate(actors, f"{deed} {situation.name(person)}", situation)
            yield sentence, hints, names + bool(people)
    if set(parties) & set(current_talks(situation)[1]):
        hints = f"{LEAVING} talks negotiations alliance coalition"
        yield conjugate(actors, "leave the talks", situation), hints, names
    is_on_head = situation.government.head in people
    for deed, hints in OF_PARTIES.items():
        if "budget" not in deed or "budget" in named.stems:
            yield conjugate(actors, deed, situation), hints, names + is_on_head


def _deals(named: TextMentions, situation: Situation) -> Iterator[Candidate]:
    """Yield what several parties may do with or to each other."""
    everybody = named.subjects + named.objects
    actors, subjects = _actors(everybody), _actors(named.subjects)
    if len(situation.parties_of(actors)) < 2:
        return
    deal = "sign a deal to govern"
    if leaders := _people(named.objects):
        deal += f" under {situation.name(leaders[-1])}"
    yield conjugate(actors, deal, situation), DEALING, len(everybody)
    yield conjugate(actors, "form a bloc", situation), "bloc alliance ally merge", len(everybody)
    for bloc in filter(situation.blocs.__contains__, _actors(named.objects)):
        name = situation.name_with_article(bloc)
        yield conjugate(subjects, f"leave {name}", situation), f"{LEAVING} split", len(everybody)
        yield conjugate(subjects, f"join {name}", situation), "join side defect", len(everybody)
    others = [situation.name_with_article(actor) for actor in actors if actor not in subjects]
    if others:
        refusal = f"take no part in a government with {join_list(others, 'or')}"
        yield conjugate(subjects, refusal, situation), "rule refuse never exclude", len(everybody)
        replacing = f"replace {join_list(others)} in the cabinet"
        yield conjugate(subjects, replacing, situation), "replace swap", len(everybody)
        leavers = join_list([situation.name_with_article(actor) for actor in subjects])
        newcomers = [actor for actor in actors if actor not in subjects]
        replaced = conjugate(newcomers, f"replace {leavers} in the cabinet", situation)
        yield replaced, "come enter", len(everybody)


def _members(named: TextMentions, situation: Situation) -> Iterator[Candidate]:
    """Yield what some members of the first party may do, if a number is given."""
    if not named.numbers:
        return
    number, party = named.numbers[0], situation.name_with_article(_actors(named.subjects)[0])
    leaving, hints = f"{number} members leave {party}", f"{LEAVING} defect cross switch split join"
    for target in _actors(named.objects)[:1]:
        yield f"{leaving} to join {situation.name_with_article(target)}", hints, 3
        other = situation.name_with_article(target)
        yield f"{number} seats go from {party} to {other}", "lose", 3
        yield f"{number} seats go from {other} to {party}", "win gain take", 3
    yield f"{number} seats of {party} fall vacant", "lose vacate vacant disqualify die", 2
    yield f"{leaving} to sit as independents", f"{hints} independents", 2
    members = f"{number} members of {party}"
    yield f"{members} rebel", f"rebel revolt {AGAINST}", 2 + bool(_people(named.objects))
    yield f"{members} abstain", "abstain", 2
    yield f"{members} are absent", "absent away miss skip", 2
