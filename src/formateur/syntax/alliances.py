"""Alliances that a sentence may name, and the parties that they stand for on a day.

In India in June 2024 the record has talks with the nickname "National Democratic Alliance". So
"NDA" means the parties in those talks. In France it has a list, the New Popular Front, whose parts
now sit apart; "NFP" means those parts.
"""

import re
from collections.abc import Iterator, Sequence

from formateur.record.events import Talks
from formateur.record.situation import Situation
from formateur.record.state.party_names import printed_names, recorded_names
from formateur.spelling import name_words

MIN_INITIALS = 2


def initials(name: str) -> str:
    """Return the usual abbreviation of a name; empty for a name of one word.

    Examples
    --------
    >>> initials("National Democratic Alliance"), initials("Coalition of Kurdish Blocs")
    ('NDA', 'CKB')
    """
    letters = "".join(word[0] for word in name.split(" (")[0].split() if word[0].isupper())
    return letters if len(letters) >= MIN_INITIALS else ""


def find_alliance(written: str, situation: Situation) -> list[str]:
    """Return the parties, or the bloc, that the name or abbreviation of an alliance stands for.

    The name of a party with seats is never an alliance's, and initials count only in capitals.

    Examples
    --------
    >>> import formateur as fm
    >>> find_alliance("NFP", fm.load("France").on("2025-06-01"))
    ['lfi', 'soc', 'eco', 'gdr']
    """
    words = name_words(written)
    for actor in situation.party_names.by_words.get(words, ()):
        if actor in situation.blocs or situation.seats_of(actor):
            return []
    for names, members in _alliances(situation):
        if any(words == name_words(name) or written == initials(name) for name in names):
            return list(members)
    return []


def parties_of_community(word: str, situation: Situation) -> list[str]:
    """Return the seated parties of the community that ``word`` names, the largest first.

    Examples
    --------
    >>> import formateur as fm
    >>> parties_of_community("kurdish", fm.load("Iraq").on("2022-02-06"))[:2]
    ['kdp', 'puk']
    """
    community = re.sub(r"(?<=...)(ish|s)$", "", word).replace("shiite", "shia")
    seats = situation.composition().parties
    parties = [key for key in seats if situation.parties[key].community == community]
    return sorted(parties, key=lambda key: -seats[key])


def groups_of_independents(situation: Situation) -> list[str]:
    """Return the seated groups into which the record divides "the independents", by leaning."""
    seated = situation.composition().parties
    return [key for key in seated if key.startswith("independents") and seated[key]]


def _alliances(situation: Situation) -> Iterator[tuple[list[str], Sequence[str]]]:
    """Yield the names and the members of each bloc, joint list and nicknamed round of talks."""
    for key, bloc in situation.blocs.items():
        yield [bloc.name], [key]
    for key, party in situation.period.known_parties.items():
        parts = party.predecessors
        is_split = len(parts) > 1 and all(map(situation.seats_of, parts))
        if is_split and not situation.seats_of(key) and situation.party_names.exists(key):
            yield (
                list(filter(None, (*printed_names(key, party), *recorded_names(key, party)))),
                parts,
            )
    for entry in reversed(situation.valid_entries):
        if isinstance(entry.what, Talks) and entry.what.nickname:
            yield [entry.what.nickname], entry.what.parties
