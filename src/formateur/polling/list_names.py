"""Which electoral list a name in a poll means, whether it is typed or heads a column."""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from itertools import chain

from formateur.errors import FormateurError, nearest
from formateur.formatting import make_id
from formateur.polling.electoral_law import electoral_system_of, known_parties, reference_polity
from formateur.record.catalog.countries import sovereign_of
from formateur.record.model.electoral_systems import ElectoralSystem
from formateur.record.model.polls import ElectoralList, list_members
from formateur.record.model.schema import Party
from formateur.record.situation import Situation
from formateur.record.state.party_names import PartyNames, recorded_names
from formateur.spelling import fold_text, name_words
from formateur.storage.party_aliases import NEW_PARTY, find_alias
from formateur.storage.poll_files import polled_party_ids

UNION = re.compile(r"union|cdu ?csu")
FOOTNOTE = re.compile(r"\[[0-9]+\]|[⁰¹²³⁴-⁹]")
JOINT = re.compile(r"\s*[/+–—&]\s*(?=\S)|-| and ")
PLUS = re.compile(r"[+/]")  # unlike JOINT, it leaves a member such as KDU-ČSL whole
PER_CENT_MARK = re.compile(
    r"(?i)^(pct|share|party)[_ .](?!for |of )|[_ .](pct|share|percent)$| ?\(?%\)?$"
)
FRINGE_SHARE = 2.0  # per cent; where the law sets no threshold, a smaller party hardly wins seats
FULL_NAME_WORDS = 3
# Greek and Cyrillic capitals that look like Latin ones.
LOOKALIKES = str.maketrans("ΑΒΕΖΗΙΚΜΝΟΡΤΥΧАВЕКМНОРСТХ", "ABEZHIKMNOPTYXABEKMHOPCTX")


def _in_one_alphabet(name: str) -> str:
    """Replace a stray Greek or Cyrillic capital in a name that is otherwise in Latin letters."""
    latin = name.translate(LOOKALIKES)
    return latin if latin.isascii() and re.search("[A-Za-z]", name) else name


def union_id(polity_id: str) -> str:
    """Return the id of the party that stands for the CDU and CSU in Germany or one of its states.

    Examples
    --------
    >>> union_id("germany"), union_id("bavaria"), union_id("hesse")
    ('cdu_csu', 'csu', 'cdu')
    """
    return {"germany": "cdu_csu", "bavaria": "csu"}.get(polity_id, "cdu")


def list_label(list_id: str, parties: Mapping[str, Party]) -> str:
    """Return a list's name: that of its party, or those of its members with a slash between."""
    members = list_members(list_id)
    return "/".join(party.label for key, party in parties.items() if key in members) or list_id


def describe_shortened(shortened: Mapping[str, str]) -> list[str]:
    """Say which lists count for their first party, since the rest may name a partner."""
    return [f"{name!r} is counted as {party} alone." for name, party in shortened.items()]


@dataclass(frozen=True)
class ListNames:
    """The names of lists on the day of a situation: the user's first, and then the record's.

    Attributes
    ----------
    aliases
        The id of a list by a name that the user has given it.
    new_parties
        By id, those that the user has confirmed, and the record does not have yet.
    shortened
        The part that was read of each longer name found so far, so that the user can be told.

    Examples
    --------
    >>> import formateur as fm
    >>> names = ListNames(fm.load("Poland").on("2024-01-01"))
    >>> names.find("PiS"), names.find("PSL–Poland 2050"), names.find("Nobody")
    ('pis', 'pl2050+psl', None)
    """

    situation: Situation
    aliases: Mapping[str, str] = field(default_factory=dict)
    new_parties: dict[str, Party] = field(default_factory=dict)
    shortened: dict[str, str] = field(default_factory=dict)

    @property
    def parties(self) -> dict[str, Party]:
        """All parties that a poll may name, by id."""
        return known_parties(self.situation) | self.new_parties

    @cached_property
    def system(self) -> ElectoralSystem | None:
        """The electoral system, if it is on record."""
        return electoral_system_of(self.situation)

    @property
    def seat_winning_share(self) -> float:
        """The per cent from which an unknown party must not be counted among the others."""
        return (self.system and self.system.threshold_of()) or FRINGE_SHARE

    @cached_property
    def _index(self) -> PartyNames:
        polity = reference_polity(self.situation)
        polled = polled_party_ids(polity.id, self.situation.day)
        return PartyNames(self.situation, polled=polled)

    def find(self, name: str, title: str = "") -> str | None:
        """Return the id of the list with a name, which may link to an article's ``title``.

        Raises
        ------
        FormateurError
            If the name fits several parties.
        """
        alias = find_alias(self.aliases, name, title)
        if alias and {*list_members(alias)} <= {*self.parties}:
            return alias
        if "@" in name:
            return self.define(name)
        parties = self._as_printed(name, title)
        return self.joint_id(parties) if parties else None

    def define(self, text: str) -> str:
        """Return the id of a list that the user describes: ``PSL+Poland 2050``, or ``KO@8``.

        Raises
        ------
        FormateurError
            If a party is not on record, or the threshold is no per cent.
        """
        name, mark, threshold = text.removesuffix("%").partition("@")
        if mark and not re.fullmatch(r"[0-9]{1,2}(\.[0-9]+)?", threshold.strip()):
            raise FormateurError(f"{threshold!r} is no threshold; write per cent, as in {name}@8")
        parties = (name,) if name in self.parties else self._named(name)
        parties = parties or self._joint(name, PLUS) or self._as_printed(name)
        if not parties:
            raise FormateurError(self.describe_unknown(name))
        return ElectoralList(parties, float(threshold)).id if mark else self.joint_id(parties)

    def create(self, name: str, title: str = "") -> str:
        """Add a party to `new_parties`, unless today's record has that name; return its id."""
        party = Party(name=title, short=name) if title not in ("", name) else Party(name=name)
        for key, known in self.parties.items():
            if party.name in (known.name, known.label) and self._index.exists(key):
                return key
        taken, key = {*self.parties, *self.situation.blocs, NEW_PARTY}, make_id(name)
        while key in taken:
            key += "_new"
        self.new_parties[key] = party
        return key

    def joint_id(self, parties: Iterable[str]) -> str:
        """Return the id of the list of some parties. Sister parties are one, not an alliance."""
        members = {*parties}
        groups = self.system.polled_together if self.system else {}
        for joint, sisters in groups.items():
            if members == {*sisters}:
                return joint
        return ElectoralList(tuple(members)).id

    def is_independents(self, list_id: str) -> bool:
        """Return whether a list is no party, but members who each stand alone."""
        return all(self.parties[party].independents for party in list_members(list_id))

    def describe_unknown(self, name: str) -> str:
        """Say that the record lacks a name, and which of the day's parties has a similar one."""
        if anachronism := self._index.explain_anachronism(name):
            return anachronism
        current = {*self.situation.parties, *self._index.polled}
        similar = nearest(name, (self.parties[key].label for key in sorted(current)))
        hint = f" (did you mean {similar}?)" if similar else ""
        return f"the record has no party {name!r}{hint}"

    def _as_printed(self, name: str, title: str = "") -> tuple[str, ...]:
        """Return the parties in a pollster's name for a list: a known one, or one of parts."""
        name = _in_one_alphabet(PER_CENT_MARK.sub("", name))
        parties = self._linked(name, title) if title else self._named(name)
        return parties or self._joint(name, JOINT) or self._with_suffix(title or name)

    def _named(self, name: str) -> tuple[str, ...]:
        """Return the party with a name, or the parties of the bloc with it; else nothing.

        The first of these counts: the Union or a sister party, one of `new_parties`, a ballot
        letter, a party or bloc with seats, a pollsters' convention, any other party or bloc.
        """
        if sister := self._union_or_sister(name):
            return (sister,)
        if new := find_alias({party.label: key for key, party in self.new_parties.items()}, name):
            return (new,)
        name = name.strip()
        actor = self._index.find_one(name) or self._run_together(name)
        if actor is None:
            return self._by_convention(name)
        if len(name) == 1 and actor in self.parties and not self._has_letter(actor, name):
            return self._by_ballot_letter(name, actor)
        parties = self.situation.parties_of([actor])
        if self.situation.lower_seats_of(actor):
            return parties
        return self._by_convention(name) or parties

    def _union_or_sister(self, name: str) -> str | None:
        """Return the id of the CDU/CSU, or of a party that is polled together with another.

        Punctuation and footnotes are ignored. Digits are not: a "Union 90" is another party.
        """
        words = " ".join(re.findall(r"[^\W_]+", FOOTNOTE.sub(" ", name).lower()))
        polity = reference_polity(self.situation)
        if sovereign_of(polity.file.code) == "DEU" and UNION.fullmatch(words):
            return union_id(polity.id)
        if self.system and words in chain(*self.system.polled_together.values()):
            return words
        return None

    def _by_convention(self, name: str) -> tuple[str, ...]:
        """Return the parties that the country's pollsters mean by a name, such as Spolu."""
        conventions = self.system.poll_names if self.system else {}
        for convention, parties in conventions.items():
            if convention.casefold() == name.casefold():
                return parties
        return ()

    def _by_ballot_letter(self, letter: str, party: str) -> tuple[str, ...]:
        """Read a letter that found a ``party`` only by its id, or by losing an accent.

        In Denmark, k is the id of the Conservatives, but K on the ballot the Christian Democrats.
        """
        if letter == party:
            return (party,)
        by_id = (party,) if letter.casefold() == party else ()
        return self._by_convention(letter) or by_id

    def _has_letter(self, party: str, letter: str) -> bool:
        """Compare with accents: in Denmark, A and Å are two parties."""
        names = (self.parties[party].label, *self.parties[party].aliases)
        return letter.casefold() in map(str.casefold, names)

    def _run_together(self, name: str) -> str | None:
        """Return the one party of the day whose name this is without its spaces: ``NZFirst``."""
        found = set()
        for key, party in self.situation.parties.items():
            spellings = filter(None, (party.label, *recorded_names(key, party)))
            if any("".join(name_words(text)) == fold_text(name) for text in spellings):
                found.add(key)
        return found.pop() if len(found) == 1 else None

    def _linked(self, name: str, title: str) -> tuple[str, ...]:
        """Go by the title. Under an unknown one, initials may be a namesake of an old party's."""
        with suppress(FormateurError):
            if parties := self._named(title):
                return parties
        parties = self._named(name)
        is_current = {*parties} <= {*self.situation.parties, *self._index.polled}
        return parties if is_current or not name.isupper() else ()

    def _with_suffix(self, name: str) -> tuple[str, ...]:
        """Return the seated party whose full name a list extends: Bloque Nacionalista Galego–Nós.

        After a short name, the rest is likelier a partner that the user should be asked about.
        """
        head, dash, _ = name.partition("–")
        if not dash or len(head.split()) < FULL_NAME_WORDS:
            return ()
        parties = tuple(filter(self.situation.lower_seats_of, self._named(head)))
        if parties:
            self.shortened[name] = head.strip()
        return parties

    def _joint(self, name: str, separator: re.Pattern[str]) -> tuple[str, ...]:
        """Return the parties in a name such as ``PSL/Poland 2050``, if all of them are known."""
        parts = [self._named(part) for part in separator.split(name)]
        return tuple(dict.fromkeys(chain(*parts))) if len(parts) > 1 and all(parts) else ()
