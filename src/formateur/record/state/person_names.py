"""Which person a name means."""

import re
from collections.abc import Mapping

from formateur.formatting import fold_text
from formateur.record.model.schema import Person

# What tells a child from the parent. A single letter is an initial, and "Sr." is the parent.
GENERATIONAL_SUFFIX = re.compile(r"jr|filho|fils|neto|(?=..)x{0,2}(ix|iv|v?i{0,3})")
SPELLINGS = {"junior": "jr", "jnr": "jr", "senior": "sr", "snr": "sr"}


def is_same_person(first: str, second: str | None) -> bool:
    """Return whether two names denote one person: all words of the shorter are in the longer.

    A full name with a generational suffix is another person's than the name without it.

    Examples
    --------
    >>> is_same_person("Lula", "Luiz Inácio Lula da Silva")
    True
    >>> is_same_person("Péter Magyar", "Magyar Peter")
    True
    >>> is_same_person("Hun Sen", "Hun Manet"), is_same_person("Donald Trump", "Donald Trump Jr.")
    (False, False)
    """
    shorter, longer = sorted((_words(first), _words(second)), key=len)
    if not shorter or not shorter <= longer:
        return False
    return len(shorter) == 1 or not any(map(GENERATIONAL_SUFFIX.fullmatch, longer - shorter))


def find_person(name: str, people: Mapping[str, Person]) -> str | None:
    """Return the id of the person with this name or alias, else of the first `is_same_person`.

    Examples
    --------
    >>> people = {"father": Person(name="George H. W. Bush"), "son": Person(name="George W. Bush")}
    >>> find_person("George W. Bush", people), find_person("Jeb Bush", people)
    ('son', None)
    """
    for person_id, person in people.items():
        if _words(name) in map(_words, filter(None, (person.name, person.native, *person.aliases))):
            return person_id
    return next((key for key, person in people.items() if is_same_person(name, person.name)), None)


def _words(name: str | None) -> set[str]:
    # Đ is folded to d, and the press also writes it dj.
    words = re.findall(r"\w+", fold_text(name or "").removeprefix("the ").replace("dj", "d"))
    return {SPELLINGS.get(word, word) for word in words}
