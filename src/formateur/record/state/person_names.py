"""Which person a name means, for sentences, forms, importers, merging and the news."""

import re
from collections.abc import Mapping

from formateur.record.model.schema import Person
from formateur.spelling import LATIN_ARTICLES, fold_text, is_same_spelling

# What tells a child from the parent. A single letter is an initial, and "Sr." is the parent.
GENERATIONAL_SUFFIX = re.compile(r"jr|filho|fils|neto|(?=..)x{0,2}(ix|iv|v?i{0,3})")
SPELLINGS = {"junior": "jr", "jnr": "jr", "senior": "sr", "snr": "sr"}


def is_same_person(name: str, known: Person | str | None) -> bool:
    """Return whether ``name`` denotes a ``known`` person, who may be given by a name alone.

    It does if it is one of their aliases, or if the words of the shorter name are in the longer, in
    order. The family name may come first or last, and the words may be transliterated otherwise.
    A full name with a generational suffix is another person's than the name without it.

    Examples
    --------
    >>> is_same_person("Lula", "Luiz Inácio Lula da Silva")
    True
    >>> is_same_person("Péter Magyar", "Magyar Peter")
    True
    >>> is_same_person("Nuri Maliki", "Nouri al-Maliki")
    True
    >>> is_same_person("Bibi", Person(name="Benjamin Netanyahu", aliases=("Bibi",)))
    True
    >>> is_same_person("Masoud Barzani", "Masrour Barzani")
    False
    >>> is_same_person("Hamad bin Khalifa Al Thani", "Khalifa bin Hamad Al Thani")
    False
    >>> is_same_person("Donald Trump", "Donald Trump Jr.")
    False
    """
    if isinstance(known, Person):
        return _has_name(known, name) or is_same_person(name, known.name)
    shorter, longer = sorted((_words(name), _words(known)), key=len)
    if len(shorter) < 2:  # too little to allow for spelling: Meyer is not Mayer
        return bool(shorter) and shorter[0] in longer
    if any(GENERATIONAL_SUFFIX.fullmatch(word) for word in longer if word not in shorter):
        return False
    return any(_is_within(words, longer) for words in _orders(shorter))


def find_namesake(name: str, people: Mapping[str, Person]) -> str | None:
    """Return the id of the first person who has all of ``name`` as their name or as an alias."""
    for person_id, person in people.items():
        if _has_name(person, name):
            return person_id
    return None


def find_person(name: str, people: Mapping[str, Person]) -> str | None:
    """Return the id of a namesake, or else of the first person who `is_same_person`.

    Examples
    --------
    >>> people = {"father": Person(name="George H. W. Bush"), "son": Person(name="George W. Bush")}
    >>> find_person("George W. Bush", people), find_person("Jeb Bush", people)
    ('son', None)
    """
    if namesake := find_namesake(name, people):
        return namesake
    for person_id, person in people.items():
        if is_same_person(name, person):
            return person_id
    return None


def _has_name(person: Person, name: str) -> bool:
    orders = _orders(_words(name))
    return any(
        _words(own) in orders for own in (person.name, person.native, *person.aliases) if own
    )


def _orders(words: list[str]) -> list[list[str]]:
    """Return the ``words`` of a name as they are, and with the family name at the other end."""
    return [words, words[1:] + words[:1], words[-1:] + words[:-1]]


def _is_within(words: list[str], longer: list[str]) -> bool:
    """Return whether some ``words`` are spelt in a ``longer`` name, in the same order."""
    found = 0
    for word in longer:
        if found < len(words) and is_same_spelling(words[found], word):
            found += 1
    return found == len(words)


def _words(name: str | None) -> list[str]:
    # Đ is folded to d, and the press also writes it dj.
    words = re.findall(r"\w+", fold_text(name or "").removeprefix("the ").replace("dj", "d"))
    return [SPELLINGS.get(word, word) for word in words if word not in LATIN_ARTICLES]
