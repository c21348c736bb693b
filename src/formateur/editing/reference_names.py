"""Names in place of ids, in an event of any kind: what can be chosen, and what a name means.

>>> import formateur as fm
>>> names = ReferenceNames(fm.load("Austria").on("2025-03-03"))
>>> names.with_ids({"leader": {"party": "SPÖ", "who": "Ann Sample"}})
{'leader': {'party': 'spo', 'who': 'ann_sample'}}
>>> names.resolver.new_people["ann_sample"].party
'spo'
"""

import re
from collections import Counter
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from formateur.constitution.step_text import step_label
from formateur.editing.elections import new_id
from formateur.editing.field_types import (
    Data,
    convert_references,
    fields_of_kind,
    pack_event,
    unpack_event,
)
from formateur.editing.resolution import NameResolver
from formateur.errors import FormateurError, UnknownNameError
from formateur.formatting import capitalize, format_date
from formateur.record.descriptions import describe_event
from formateur.record.events import Commit, LegalChallenge
from formateur.record.model.event import entries_by_name
from formateur.record.situation import Situation
from formateur.spelling import fold_text
from formateur.storage.checks.name_checks import valid_ids
from formateur.voting.references import ReferenceKind as Kind
from formateur.voting.scalars import ID_PATTERN

PEOPLE = (Kind.PERSON, Kind.VOTED_FOR, Kind.SOMEBODY, Kind.HOLDER, Kind.MET)
ACTORS = (Kind.PARTY, Kind.BLOC, Kind.ACTOR, Kind.SEATED, Kind.SOMEBODY, Kind.HOLDER, Kind.MET)
STEPS = (Kind.STEP, Kind.ACT, Kind.VOTE, Kind.DEADLINE, Kind.MILESTONE)
# The event's own check says best what is wrong with these; a community may be a new one.
LEFT_TO_CHECKS = (Kind.EVENT, Kind.CHALLENGE, Kind.PLEDGE, Kind.SOURCE, Kind.COMMUNITY, Kind.MET)
# By kind: the field for the id of the party or bloc that `name` brings into being, and the fields
# that say instead that nothing is founded.
FOUNDING = {
    "party": ("forms", ("renames", "ends")),
    "bloc": ("forms", ("joins", "leaves", "ends", "registers", "declares")),
    "split": ("into", ()),
    "merger": ("into", ()),
}
# By kind: the field for a person, and that for their party.
PARTY_OF_PERSON = {
    "leader": ("who", "party"),
    "government": ("head", "party"),
    "act": ("whom", "of"),
}
WITH_PARTY = re.compile(r"(?P<name>.+?) \((?P<party>.+)\)")


class ReferenceNames:
    """The names of a situation for each kind of reference. `resolver` collects who is new."""

    def __init__(self, situation: Situation) -> None:
        self.situation = situation
        self.resolver = NameResolver(situation)
        self._choices: dict[Kind, dict[str, str]] = {}

    def choices(self, kind: Kind) -> dict[str, str]:
        """Return a label for each id that a reference can have, in the order to offer them."""
        if kind not in self._choices:
            labels = self._labels(kind)
            times = Counter(labels.values())
            for key, label in labels.items():
                if times[label] > 1:
                    labels[key] = f"{label} [{key}]"
            self._choices[kind] = labels
        return self._choices[kind]

    def _labels(self, kind: Kind) -> dict[str, str]:
        situation = self.situation
        if kind is Kind.PLEDGE:
            return pledge_labels(situation)
        if kind in (Kind.EVENT, Kind.CHALLENGE):
            return self._event_labels(kind)
        parties = sorted(situation.parties, key=lambda party: -situation.seats_of(party))
        ids = valid_ids(kind, situation.period, situation.procedure, parties, situation.blocs)
        return {key: self.label(kind, key) for key in ids}

    def _event_labels(self, kind: Kind) -> dict[str, str]:
        """Return the events that another can name, the latest first."""
        labels = {}
        for name, entry in reversed(entries_by_name(self.situation.entries).items()):
            is_challenge = isinstance(entry.what, LegalChallenge)
            if not entry.is_note and (is_challenge or kind is Kind.EVENT):
                labels[name] = f"{format_date(entry.day)}: {describe_event(entry, self.situation)}"
        return labels

    def label(self, kind: Kind, key: str) -> str:
        """Return the name for an id, also for one that is not among the `choices`."""
        situation, period = self.situation, self.situation.period
        if kind in STEPS:
            return capitalize(step_label(situation.procedure, key))
        if kind is Kind.SEATED and key == "vacant":
            return "Vacant seats"
        if kind is Kind.AMENDMENT:
            rules = {rule.id: rule.says for rule in period.constitution.base.amendments}
            return rules.get(key) or key
        if kind in (Kind.PATRON, Kind.MET) and key in period.patrons:
            return period.patrons[key].name
        if kind in ACTORS and key in period.known_parties and key not in situation.parties:
            return period.known_parties[key].label
        if kind in PEOPLE or kind in ACTORS:
            return situation.name(key)
        if kind is Kind.OFFICE:
            return capitalize(situation.name(key))
        return capitalize(key.replace("_", " "))

    def with_ids(self, event: Mapping[str, Any]) -> Data:
        """Return an event, ``{KEY: fields}``, with an id for each name; ids stay as they are.

        Somebody unknown is new, and may have their party in brackets. A party or bloc that is
        founded gets its id from its name.

        Raises
        ------
        FormateurError
            If a name is unknown or ambiguous.
        """
        unpacked = unpack_event(event)
        if unpacked is None:
            return dict(event)  # validation says what is wrong
        kind, fields = unpacked
        founded = self._founded(kind, fields)
        others = {key: value for key, value in fields.items() if key not in founded}
        try:
            fields = founded | convert_references(fields_of_kind(kind), others, self.id_of)
        except ValueError as error:
            raise FormateurError(str(error)) from None
        if kind in PARTY_OF_PERSON:
            self._give_party(*map(fields.get, PARTY_OF_PERSON[kind]))
        return pack_event(kind, fields)

    def _give_party(self, who: object, party: object) -> None:
        """Note the ``party`` of somebody who is new, unless their name came with one."""
        if not (isinstance(who, str) and isinstance(party, str)):
            return
        person = self.resolver.new_people.get(who)
        if person and not person.party:
            self.resolver.new_people[who] = person.model_copy(update={"party": party})

    def _founded(self, kind: str, fields: Data) -> Data:
        """Return the id and the name of the party or bloc that an event founds, if it does."""
        if kind not in FOUNDING:
            return {}
        key, other_verbs = FOUNDING[kind]
        given = fields.get(key)
        if given is None and not any(verb in fields for verb in other_verbs):
            given = fields.get("name")
        elif isinstance(given, str) and ID_PATTERN.fullmatch(given):
            return {key: given}
        if not isinstance(given, str):
            return {}
        situation = self.situation
        if key == "into" and (known := situation.party_names.find_one(given)) in situation.parties:
            return {key: known}
        taken = {*situation.period.known_parties, *situation.parties, *situation.blocs}
        return {key: new_id(given, {*taken, *situation.period.known_people}), "name": given}

    def with_names(self, event: Mapping[str, Any]) -> Data:
        """Return a valid event with names in the fields that take people, as a form shows them."""
        kind, fields = unpack_event(event) or ("", {})
        return pack_event(kind, convert_references(fields_of_kind(kind), fields, self._name_of))

    def _name_of(self, kind: Kind, key: str) -> str:
        return self.choices(kind).get(key, key) if kind in PEOPLE else key

    def id_of(self, kind: Kind, text: str) -> str:
        """Return the id that a name or an id stands for; see `with_ids`."""
        choices = self.choices(kind)
        if text in choices:
            return text
        labelled = [key for key, label in choices.items() if label == text]
        if labelled:
            return labelled[0]
        if kind in LEFT_TO_CHECKS:
            return self._met(text) if kind is Kind.MET else text
        if kind in ACTORS and (actor := self._actor(text)):
            return actor
        for key, label in choices.items():
            if fold_text(text) in (fold_text(label), fold_text(key)):
                return key
        if kind in PEOPLE:
            return self._person(kind, text)
        raise UnknownNameError(kind.partition(", or")[0], text, choices.values())

    def _actor(self, text: str) -> str | None:
        if text in self.situation.period.known_parties:
            return text
        return self.situation.party_names.find_one(text)

    def _met(self, text: str) -> str:
        """Return the id of whom somebody meets; a stranger stays a name for the reader."""
        with suppress(FormateurError):
            return self.situation.resolve_name(text)
        return text

    def _person(self, kind: Kind, text: str) -> str:
        known = self.situation.period.known_people
        if text in known:  # from another time of the record
            self.resolver.new_people[text] = known[text]
            return text
        if ID_PATTERN.fullmatch(text):
            found = self.situation.resolve_name(text)
            if found in known or kind is Kind.VOTED_FOR:  # anybody may get a stray vote
                return found
            hint = "write the name of somebody new with capitals"
            raise UnknownNameError("person", text, self.choices(kind).values(), hint)
        if match := WITH_PARTY.fullmatch(text):
            return self.resolver.person(match["name"], match["party"])
        return self.resolver.person(text)


def pledge_labels(situation: Situation) -> dict[str, str]:
    """Return what each pledge in force says, by its id."""
    labels = {}
    for key, active in situation.commitments.items():
        labels[key] = Commit(terms=active.commitment).describe(situation)
    return labels
