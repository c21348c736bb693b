"""Whom a name in a result means. Sentences, forms, tables and assistants all ask `PartyMatcher`.

What the user has said of a name goes before the record's own names. Of those, an exact name goes
before one that is derived, as "Nationalist Congress Party" is from that of its rival, "Nationalist
Congress Party (Sharadchandra Pawar)". A name that only resembles one always raises a doubt.

>>> import formateur as fm
>>> matcher = PartyMatcher(fm.load("India").on("2025-01-01"))
>>> names = ("Telugu Desam - TDP", "Nationalist Congress Party", "Undeclared", "Dawn")
>>> [matcher.match(name).holder for name in names]
['tdp', 'ncp', 'not_called', 'new']
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from difflib import get_close_matches
from functools import cached_property

from formateur.errors import FormateurError, suggest
from formateur.formatting import join_list
from formateur.polling.electoral_law import electoral_system_of
from formateur.record.model.schema import Party
from formateur.record.situation import Situation
from formateur.record.state.party_names import is_abbreviation
from formateur.spelling import fold_text, plain_words
from formateur.storage.party_aliases import NEW_PARTY, find_alias, read_aliases
from formateur.syntax.name_slots import is_country_word
from formateur.syntax.seat_words import (
    INDEPENDENT,
    NOT_CALLED,
    TOTAL,
    UNHELD,
    VACANT,
    match_seat_word,
)

LEFT_OUT = "ignore"  # in place of a party's id: the row holds no seats of its own
NO_PARTY = {VACANT: "vacant", NOT_CALLED: "not yet called", LEFT_OUT: "left out"}
NEW_MARK = " (new)"  # behind a name: it is a new party, whatever the record has
INDEPENDENTS = re.compile(r"independents?|others?( parties)?", re.IGNORECASE)
FILLERS = frozenset(("party", "movement", "the", "of", "and"))  # in a party's name
TWO_NAMES = re.compile(r"(.+) [-–—] (.+)|(.+?) ?\(([^,]+)\)")  # in full, and by its letters
BETWEEN_PARTNERS = re.compile(r"\s*[/+–]\s*")
# The letter or number on the ballot in "A. Socialdemokratiet", and the dots of "B.E.".
BALLOT_MARK = re.compile(r"^(\w|\d\d)\. |(?<=\b\w)\.(?! )")
MISSPELT = 0.75  # the least difflib ratio at which a new party may be a known one: NEOZ
MIN_PREFIX = 3  # letters of a name that is cut short: Lab, Con


@dataclass(frozen=True)
class PartyMatch:
    """Whom a name means.

    Attributes
    ----------
    holder
        A party's id, `NEW_PARTY`, or a key of `NO_PARTY`; None if the name fits several parties.
    doubt
        Why that may be wrong, as a clause; empty if there is no reason to ask.
    name, partners
        The name of a new party; and if it is a joint list, the ids of the parties in it.
    """

    holder: str | None
    doubt: str = ""
    name: str = ""
    partners: tuple[str, ...] = ()


@dataclass(frozen=True)
class PartyMatcher:
    """Matches names to the parties of a situation; ``aliases`` are the user's own."""

    situation: Situation
    aliases: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def remembering(cls, situation: Situation) -> PartyMatcher:
        """Return the matcher that knows what the user has said of the polity's names before."""
        return cls(situation, read_aliases(situation.polity.id))

    @property
    def day(self) -> date:
        """The day of the result."""
        return self.situation.party_names.day

    @cached_property
    def parties(self) -> dict[str, Party]:
        """Every party on record by its id, the present ones first."""
        situation = self.situation
        return {**situation.parties, **situation.period.known_parties, **situation.parties}

    @cached_property
    def joint_lists(self) -> dict[str, tuple[str, ...]]:
        """The parties of each bloc, and of each list that polls ask about, under its first name."""
        lists: dict[str, tuple[str, ...]] = {}
        for name, partners in self._joint_names.items():
            if {*partners} not in map(set, lists.values()):
                lists[name] = partners
        return lists

    def match(self, name: str, *other_names: str) -> PartyMatch:
        """Return whom a name means; ``other_names`` are of the same party, such as its letters."""
        names = [*dict.fromkeys(filter(None, (name, *other_names)))]
        if name in self.parties:
            return PartyMatch(name)
        if name.endswith(NEW_MARK):
            return self.new_party(name.removesuffix(NEW_MARK))
        meaning = match_seat_word(name)
        if meaning in UNHELD:
            return PartyMatch(meaning)
        if party := self.recall(*names):
            return self.match(party)
        if self._is_only_joint_name(name):
            return self.new_party(name)
        if match := self._match_names(names) or self._match_both_names(name):
            return match
        if meaning == TOTAL:
            return PartyMatch(LEFT_OUT)
        return self._match_unknown(name)

    def propose(self, name: str, *other_names: str) -> PartyMatch:
        """Return the likeliest match for a list that the user reads, with every reason to look.

        Somebody else has written these names. So one that resembles a party's is taken for that
        party, and a new or returning party is doubted too.
        """
        match = self.match(name, *other_names)
        joint = self.joint_list_of(match.partners)
        if joint and plain_words(joint) == plain_words(match.name):
            return self.new_party(joint)  # as the record spells it, and not in capitals
        is_new = match.holder == NEW_PARTY and not match.partners
        if (is_new or match.doubt) and (joint := self._joint_list_within(name)):
            doubt = f"{name!r} only resembles the name of a joint list"
            return replace(self.new_party(joint), doubt=doubt)
        if is_new:
            if similar := self._resembled(match.name) or self._named_by_a_word(match.name):
                return PartyMatch(similar, f"{name!r} only resembles a name on record")
            if not (match.doubt or INDEPENDENTS.fullmatch(match.name)):
                return replace(match, doubt=f"The record has no party {match.name!r}")
        if match.doubt or match.holder not in self.parties or self.recall(name, *other_names):
            return match
        if match.holder not in self.situation.parties:
            return replace(
                match, doubt=f"{name!r} has no seats in the last parliament, and may be a namesake"
            )
        return match

    def choose(self, name: str, answer: str) -> PartyMatch:
        """Return the match that a user states for a name.

        Raises
        ------
        FormateurError
            Unless the ``answer`` is one party, a joint list, "new", "independents", "vacant",
            "not yet called" or "ignore".
        """
        if answer == NEW_PARTY:
            return self.new_party(_full_name(name))
        if answer == LEFT_OUT:
            return PartyMatch(LEFT_OUT)
        match = PartyMatcher(self.situation).match(answer)
        is_known = bool(match.partners) or match_seat_word(answer) == INDEPENDENT
        is_unknown = match.holder == NEW_PARTY and not is_known
        if match.holder is None or is_unknown:
            hint = suggest(answer, (party.label for party in self.parties.values()))
            raise FormateurError(f"the record has no single party {answer!r}; {hint}")
        return replace(match, doubt="")

    def is_on_record(self, name: str) -> bool:
        """Return whether a name is that of a party, by the record or by the user's word."""
        return bool(self.recall(name) or self._match_names([name]) or self._match_both_names(name))

    def recall(self, *names: str) -> str | None:
        """Return the party that the user has given for one of some names, if it is still there.

        A joint list has no id, so its name is returned, with `NEW_MARK`.
        """
        party = find_alias(self.aliases, *names)
        if party and (joint := self.joint_list_of(party.split("+"))):
            return joint + NEW_MARK
        return party if party in self.parties or party == VACANT else None

    def joint_list_of(self, partners: Sequence[str]) -> str | None:
        """Return the name of the one of the `joint_lists` that has just these parties."""
        lists = self.joint_lists.items()
        return next((name for name, parties in lists if {*parties} == {*partners}), None)

    def new_party(self, name: str) -> PartyMatch:
        """Return the match for a party that the library lacks, which the user may have added."""
        for key, party in self.parties.items():
            if party.name == name and self._is_users(key):
                return PartyMatch(key)
        return PartyMatch(NEW_PARTY, name=name, partners=self._partners(name))

    def doubt_new_name(self, name: str) -> str:
        """Return why a name may not be that of a new party; empty if it is like none on record."""
        if anachronism := self.situation.party_names.explain_anachronism(name):
            return anachronism
        labels = {party.label: key for key, party in self.situation.parties.items()}
        misspelt = get_close_matches(name, labels, 1, MISSPELT)
        alike = [self._resembled(name), *self._named_within(name), *map(labels.get, misspelt)]
        similar = next(filter(None, alike), None)
        if similar is None:
            return ""
        return f"{name} is taken for a new party, and not for {self.parties[similar].label}"

    def describe(self, match: PartyMatch) -> str:
        """Return a match in a few words, as a list shows it beside the name."""
        if match.holder is None:
            return "not known"
        if match.partners:
            return f"a joint list of {self.list_labels(match.partners)}"
        if match.holder == NEW_PARTY:
            return match.name.lower() if INDEPENDENTS.fullmatch(match.name) else "a new party"
        return NO_PARTY.get(match.holder) or self.parties[match.holder].label

    def list_labels(self, parties: Sequence[str]) -> str:
        """Return the names of some parties as reports print them, joined by "and"."""
        return join_list(self.parties[key].label for key in parties)

    def _is_users(self, party: str) -> bool:
        return any(party in overlay.parties for overlay in self.situation.period.overlays.values())

    # --- names on record

    def _match_names(self, names: Sequence[str]) -> PartyMatch | None:
        """Return the party on which some names of it agree; None if the record has none of them."""
        found = {name: keys for name in names if (keys := self._find(name))}
        if not found:
            return None
        name, keys = next(iter(found.items()))
        common = set(keys).intersection(*found.values())
        agreed = [key for key in keys if key in common]
        if not agreed:
            return PartyMatch(keys[0], f"{join_list(map(repr, found))} are different parties")
        if len(agreed) > 1:
            choices = join_list((f"{self.parties[key].name} ({key})" for key in agreed), "or")
            return PartyMatch(None, f"{name!r} may be {choices}")
        if len(found) == 1 and (rival := self._find_rival(name, agreed[0])):
            return PartyMatch(
                agreed[0], f"{name!r} may also be {self.parties[rival].name} ({rival})"
            )
        return PartyMatch(agreed[0])

    def _find_rival(self, name: str, party: str) -> str | None:
        """Return another party that a ``name`` may mean as well as it means a ``party``."""
        words, seats_of = plain_words(name), self.situation.seats_of
        exact = self._exact_names.get(words, [])
        own_names = (self.parties[party].name, self.parties[party].label)
        sits_as_such = seats_of(party) > 0 and words in map(plain_words, own_names)
        for key in (*self._find_loosely(name), *exact):
            if key == party or (sits_as_such and not seats_of(key)):
                continue  # Germany's Greens are not doubted for those of 1990
            is_full_name = plain_words(self.parties[key].name) == words
            if is_full_name or key not in exact or party not in exact:
                return key
        return None

    def _find(self, name: str) -> list[str]:
        """Return the parties that a name fits best; those whose exact name it is go first."""
        found, exact = self._find_loosely(name), self._exact_names.get(plain_words(name), [])
        if best := [key for key in found if key in exact]:
            return best
        return [*filter(self.situation.party_names.exists, exact)] or found

    def _find_loosely(self, name: str) -> list[str]:
        """Return the parties that the index of names finds; for a bloc, a party of its name."""
        found = []
        for key in self.situation.party_names.find(name):
            if key in self.situation.blocs:
                found += self._exact_names.get(plain_words(self.situation.blocs[key].name), [])
            else:
                found.append(key)
        return found

    @cached_property
    def _exact_names(self) -> dict[tuple[str, ...], list[str]]:
        index: dict[tuple[str, ...], list[str]] = {}
        for key, party in self.parties.items():
            for words in dict.fromkeys(map(plain_words, _names_of(party))):
                index.setdefault(words, []).append(key)
        return index

    def _match_both_names(self, text: str) -> PartyMatch | None:
        """Return the party of a text such as "Telugu Desam - TDP" or "Liberal/Libéral"."""
        name, letters = _split_name(text)
        if (plain := BALLOT_MARK.sub("", text)) != text:
            return self._match_names([plain]) or self._match_both_names(plain)
        if not letters:
            spellings = BETWEEN_PARTNERS.split(text)
            match = self._match_names(spellings) if len(spellings) > 1 else None
            is_one_party = match and not match.doubt and self._are_alike(spellings)
            return match if is_one_party else None
        match = self._match_names([name, letters])
        if match and not (match.doubt or self._find(name) or self._resembled(name) == match.holder):
            return replace(match, doubt=f"Of {text!r}, only the letters are on record")
        return match

    def _are_alike(self, names: Sequence[str]) -> bool:
        """Return whether some ``names`` are all on record, or all begin alike."""
        beginnings = {"".join(plain_words(name))[:MIN_PREFIX] for name in names}
        return len(beginnings) == 1 or all(map(self._find, names))

    # --- names that are not

    def _match_unknown(self, text: str) -> PartyMatch:
        name = _full_name(text)
        if all(match_seat_word(part) == INDEPENDENT for part in name.split("/")):
            return self._match_names(["Independents"]) or self.new_party("Independents")
        match = self.new_party(name)
        if match.holder != NEW_PARTY or match.partners:
            return match
        return replace(match, doubt=self.doubt_new_name(name))

    def _partners(self, name: str) -> tuple[str, ...]:
        """Return the parties of a joint list that is named as its bloc, as polls do, or by them."""
        situation = self.situation
        blocs = [key for key in situation.party_names.find(name) if key in situation.blocs]
        if blocs:
            return situation.parties_of(blocs[:1])
        for joint, parties in self._joint_names.items():
            if plain_words(joint) == plain_words(name):
                return parties
        listed = re.fullmatch(r".+ \((.+, .+)\)", name)  # "SPOLU (ODS, KDU-ČSL, TOP 09)"
        parts = listed[1].split(", ") if listed else BETWEEN_PARTNERS.split(name)
        found = [self._find(part) for part in parts]
        if any(len(keys) != 1 for keys in found):
            return ()
        partners = tuple(dict.fromkeys(keys[0] for keys in found))
        return partners if len(partners) > 1 else ()

    @cached_property
    def _joint_names(self) -> dict[str, tuple[str, ...]]:
        """The parties behind each name of a bloc, and each that polls have for several."""
        situation = self.situation
        names = {bloc.name: situation.parties_of([key]) for key, bloc in situation.blocs.items()}
        if system := electoral_system_of(situation):
            names = {**system.poll_names, **names}
        return {name: parties for name, parties in names.items() if len(parties) > 1}

    def _is_only_joint_name(self, name: str) -> bool:
        """Return whether a joint list has this name, and no party but one such as its senators."""
        words = plain_words(name)
        if words in self._exact_names or words not in map(plain_words, self._joint_names):
            return False
        return not any(map(self.situation.lower_seats_of, self._find(name)))

    def _joint_list_within(self, name: str) -> str | None:
        """Return the one of the `joint_lists` that has a name with which a longer one begins."""
        words = plain_words(name)
        for joint, partners in self._joint_names.items():
            start = plain_words(joint)
            if len(start) > 1 and words[: len(start)] == start:
                return self.joint_list_of(partners)
        return None

    def _named_by_a_word(self, name: str) -> str | None:
        """Return the one seated party whose whole name is a word of a longer one: Nowa Lewica."""
        if "(" in name or BETWEEN_PARTNERS.search(name):  # a splinter, or a joint list
            return None
        found = self._named_within(name)
        for word in plain_words(name):
            if len(word) >= MIN_PREFIX and self._core(word):
                found += self._exact_names.get((word,), [])
        seated = filter(self.situation.lower_seats_of, dict.fromkeys(found))
        parties = [key for key in seated if not self.parties[key].independents]
        return parties[0] if len(parties) == 1 else None

    def _resembled(self, name: str) -> str | None:
        """Return the one party of the day that has nearly this name, or these letters."""
        same_words = self._names_by_core.get(self._core(name), [])
        letters, seated = "".join(plain_words(name)), self.situation.composition().parties
        shortened = [
            key for key in seated if letters and letters in _short_forms(self.parties[key])
        ]
        found = self.situation.party_names.prefer_seated(same_words) or shortened
        if not found and "(" not in name:  # brackets tell a splinter from its party
            found = self._named_within(name)
        return found[0] if len(found) == 1 else None

    def _named_within(self, name: str) -> list[str]:
        """Return the seated parties whose name is within a longer ``name``, or before its slash."""
        words, found = self._core(name), []
        for core, parties in self._names_by_core.items():
            if len(core) > 1 and core < words:
                found += parties
        if "/" in name:
            found += self._find(name.partition("/")[0])
        return [*filter(self.situation.lower_seats_of, dict.fromkeys(found))]

    @cached_property
    def _names_by_core(self) -> dict[frozenset[str], list[str]]:
        index: dict[frozenset[str], list[str]] = {}
        for key in filter(self.situation.party_names.exists, self.parties):
            for core in filter(None, dict.fromkeys(map(self._core, _names_of(self.parties[key])))):
                index.setdefault(core, []).append(key)
        return index

    def _core(self, name: str) -> frozenset[str]:
        """Return the words of a name without fillers, the country's name and plural endings."""
        words = set(plain_words(name)) - FILLERS
        telling = (word for word in words if not is_country_word(word, self.situation))
        return frozenset(word.removesuffix("s") for word in telling)


def _names_of(party: Party) -> list[str]:
    return [*filter(None, (party.name, party.short, party.native, *party.aliases))]


def _short_forms(party: Party) -> Iterator[str]:
    """Yield what tables may make of a party's name: its initials, and "con" or "cons"."""
    for name in (party.name, party.label):
        words = [word for word in name.split() if word not in ("of", "and", "the")]
        initials = (word if word.isupper() else word[0] for word in words)  # Reform UK is RUK
        yield fold_text("".join(initials)) if len(words) > 1 else ""
        yield from (fold_text(name)[:length] for length in (MIN_PREFIX, MIN_PREFIX + 1))


def _split_name(text: str) -> tuple[str, str]:
    """Return the full name and the letters in a ``text`` that has both; else it and ""."""
    parts = TWO_NAMES.fullmatch(text)
    if parts is None:
        return text, ""
    letters, name = sorted(filter(None, parts.groups()), key=len)
    return (name, letters) if is_abbreviation(letters) else (text, "")


def _full_name(text: str) -> str:
    return _split_name(text)[0]
