"""A correction that spells a name otherwise renames its person or party, in every event.

The record has Rob Jetten, and an editor corrects his government to "Robert Jetten". Read as usual,
that would be a second person, and "Rob Jettén" would be the old name. So the new spelling is looked
for first. Whom the user's file defines is renamed there. For somebody of the library the correction
gets the key ``names``, so that taking it back brings back the old name too.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from typing import Any

from formateur.editing.corrections import Original
from formateur.editing.typed_events import FreeSentence, TypedEvent
from formateur.editing.writing import Addition, FileDraft
from formateur.record.model.schema import Party, Person
from formateur.record.situation import Situation
from formateur.record.state.person_names import find_person
from formateur.spelling import fold_text
from formateur.storage.overlays.identities import respelt
from formateur.storage.overlays.log import without_overlays
from formateur.voting.references import find_references

MIN_SIMILARITY = 0.75  # "Dwan" and "Dawn" have that; "Lech" and "Jarosław Kaczyński" have less


@dataclass(frozen=True)
class NewName:
    """The ``name`` that a correction gives to the person or party with the id ``key``.

    ``old`` is their definition so far. It ``is_own`` if only the user's file has it.
    """

    key: str
    old: Person | Party
    name: str
    is_own: bool

    @property
    def old_name(self) -> str:
        """What sentences have called them so far."""
        return self.old.label if isinstance(self.old, Party) else self.old.name

    def describe(self) -> str:
        """Return the sentence for a preview."""
        return f"{self.old_name} is renamed {self.name} in every event."


def find_new_names(
    event: str | TypedEvent, original: Original, situation: Situation, draft: FileDraft
) -> list[NewName]:
    """Return those whom the ``original`` names, and the ``event`` that corrects it spells anew."""
    event = event.text if isinstance(event, FreeSentence) else event
    period, found = situation.period, []
    # A party that has had several names in turn gets another by an event.
    parties = {**period.known_parties, **situation.parties}
    known: dict[str, Person | Party] = {
        **{key: party for key, party in parties.items() if not party.former_names},
        **period.known_people,
    }
    for key in dict.fromkeys(reference.name for reference in find_references(original.event)):
        if key not in known:
            continue
        same = NewName(key, known[key], "", _is_own(key, draft, situation))
        texts = [*_possible_names(event, same.old_name)]
        if not texts or {key, same.old_name}.intersection(texts):
            continue
        name = max(texts, key=lambda text: _similarity(text, same.old_name))
        if _is_meant(new := replace(same, name=name), event, situation):
            found.append(new)
    return found


def _is_own(key: str, draft: FileDraft, situation: Situation) -> bool:
    written = draft.document.data
    if key not in {**(written.get("people") or {}), **(written.get("parties") or {})}:
        return False
    library = without_overlays(draft.record).period_on(situation.day)
    return "overlay" not in written or key not in {**library.known_people, **library.known_parties}


def _possible_names(event: str | TypedEvent, old_name: str) -> Iterator[str]:
    """Yield the texts in a typed event; in a sentence, the words with the ``old_name``'s initials.

    A name before brackets is that of somebody new: "Dawn (new)", or "Ann Sample (Greens)".
    """
    if isinstance(event, str):
        initials = [word[0] for word in fold_text(old_name).split()]
        words = r"\s+".join([r"\w[\w'’-]*"] * len(initials))
        for text in re.findall(rf"(?<![\w-])(?=({words})(?![\w'’-]| \())", event):
            if [word[0] for word in fold_text(text).split()] == initials:
                yield text.removesuffix("'s").removesuffix("’s")
    else:
        yield from (text for text in _texts_in(event.model_dump()) if not text.endswith(")"))


def _texts_in(data: Any) -> Iterator[str]:
    if isinstance(data, str):
        yield data
    elif isinstance(data, Mapping):
        yield from _texts_in([*data, *data.values()])
    elif isinstance(data, list | tuple):
        for item in data:
            yield from _texts_in(item)


def _similarity(first: str, second: str) -> float:
    return SequenceMatcher(None, fold_text(first), fold_text(second)).ratio()


def _is_meant(new: NewName, event: str | TypedEvent, situation: Situation) -> bool:
    """True unless the ``new`` name is another's, or only a loose way to write the old one."""
    if _similarity(new.name, new.old_name) < MIN_SIMILARITY or new.name.islower():
        return False
    if {*new.name.split()} <= {*new.old_name.split()}:
        return False
    if isinstance(new.old, Person):
        meant = find_person(new.name, situation.period.known_people)
    else:
        meant = situation.party_names.find_one(new.name)
    if meant != new.key:
        return meant is None
    # A form opens with a person's name, so that any change is meant. "Babis" is otherwise Babiš.
    is_edited = isinstance(new.old, Person) and not isinstance(event, str)
    return new.is_own or is_edited or not new.name.isascii()


def with_new_names(addition: Addition, names: list[NewName]) -> Addition:
    """Return a correction that also gives the ``names``."""
    people, parties, last = dict(addition.people), dict(addition.parties), addition.events[-1]
    for new in names:
        if not new.is_own:
            last = last | {"names": last.get("names", {}) | {new.key: new.name}}
            continue
        section = people if isinstance(new.old, Person) else parties
        definition = respelt(new.old, new.name).model_dump(mode="json", exclude_defaults=True)
        section.setdefault(new.key, definition)
    return replace(addition, events=[*addition.events[:-1], last], people=people, parties=parties)
