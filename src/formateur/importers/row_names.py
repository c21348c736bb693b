"""Which person or party a cell of a table means, and the definitions of new ones."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property

from formateur.editing.elections import INDEPENDENTS, doubt_name, doubt_person, new_id
from formateur.editing.table_rows import VACANT, Row
from formateur.editing.writing import (
    Data,
)
from formateur.errors import ModelError, RecordError, suggest
from formateur.formatting import join_list
from formateur.record.model.schema import Party, Person
from formateur.record.polity import Situation
from formateur.record.state.party_names import PartyNames
from formateur.record.state.person_names import find_person
from formateur.storage.party_aliases import NEW_PARTY
from formateur.storage.polities import library_polity

WIKIDATA_ID = re.compile(r"Q\d+")


@dataclass
class RowNames:
    """Resolves names in the ``current`` situation, and collects new ``people`` and ``parties``."""

    row: Row
    current: Situation
    people: Data = field(default_factory=dict)
    parties: Data = field(default_factory=dict)
    doubts: list[str] = field(default_factory=list)

    def has_name(self, person_id: str | None, name: str) -> bool:
        """True if a name is one of a person on record."""
        person = self.current.period.known_people.get(person_id or "")
        return bool(person_id and person and find_person(name, {person_id: person}))

    def known_parties(self) -> dict[str, Party]:
        """Return the parties of the record and the new ones, by id."""
        new = {party_id: Party.model_validate(data) for party_id, data in self.parties.items()}
        return {**self.current.period.known_parties, **self.current.parties, **new}

    def label(self, party_id: str) -> str:
        """Return a party's display name; any other id as it is."""
        party = self.known_parties().get(party_id)
        return party.label if party else party_id

    def person_id(self, column: str, party_column: str) -> str:
        """Return the id of the person in a cell, defining them if today's range lacks them."""
        name, people = self.row[column], self.current.period.known_people
        person_id = find_person(name, people) or new_id(name, {*people, *self.known_parties()})
        if person_id not in people and (doubt := doubt_person(name, self.current)):
            self.doubts.append(doubt)
        if person_id not in self.current.period.people:
            person = people.get(person_id) or Person(name=name)
            self.people[person_id] = person.model_dump(mode="json", exclude_defaults=True)
            party = "" if person_id in people else self.row[party_column]
            # Wikidata also names parties that have never been in parliament.
            if party and (not WIKIDATA_ID.fullmatch(party) or self.matches(party)):
                self.people[person_id]["party"] = self._party_id(self.row, party_column, party)
        return person_id

    @cached_property
    def _names(self) -> PartyNames:
        return PartyNames(self.current, strict=True)

    def matches(self, cell: str) -> list[str]:
        """Return the parties or blocs that a cell may mean; an exact id holds on any day."""
        matches = self._names.find(cell)
        if any(match in self._names.actors for match in matches):
            return matches
        return [cell] if cell in self.current.period.known_parties else matches

    def party_list(self, column: str) -> list[str]:
        """Return the ids of the parties in a cell, between semicolons, commas or plus signs."""
        text = self.row[column]
        separator = ";" if ";" in text else r",| \+ "
        names = [text] if self.matches(text) else re.split(separator, text)
        ids = (self._party_id(self.row, column, name.strip()) for name in names if name.strip())
        return list(dict.fromkeys(ids))

    def _parts_of(self, actor: str) -> Sequence[str]:
        """Return the parties of a bloc, or those that sit in place of a former joint party."""
        current = self.current
        if actor in current.blocs:
            return current.parties_of([actor])
        successors = [key for key, party in current.parties.items() if actor in party.predecessors]
        return successors if len(successors) > 1 and not current.seats_of(actor) else ()

    def seat_holder(self, row: Row) -> str:
        """Return the id of the party in a row of seats, or ``vacant``."""
        if row.party_id == NEW_PARTY:
            return self._define_party(row, row["party"])
        if VACANT in (row.party_id, row["party"].lower(), row["side"]):
            return VACANT
        return self._party_id(row, "party", row["party"])

    def _party_id(self, row: Row, column: str, name: str) -> str:
        """Return the id of a party by any of its names; a row with ``name`` may define one."""
        names = filter(None, (name, row["wikidata"], row["name"], row["short"]))
        plural = [f"{name}s"] if INDEPENDENTS.fullmatch(name) else []
        matches = next(filter(None, map(self.matches, (*names, *plural))), [])
        try:
            match = row.party_id or self._names.require_unique(name, matches)
        except ModelError as error:
            raise cell_error(row, column, str(error)) from None
        if match and (parts := [*map(self.label, self._parts_of(match))]):
            raise cell_error(
                row, column, f"{name!r} is not one party; name each of {join_list(parts)}"
            )
        if match:
            return match
        if not row["name"]:
            labels = map(self.label, self.current.parties)
            hint = self._names.explain_anachronism(name) or suggest(name, labels)
            remedy = "; a new party needs its full name in a column 'name'" if row["seats"] else ""
            raise cell_error(
                row, column, f"there is no party {name!r}; {hint}{remedy}".replace("?;", "?")
            )
        return self._define_party(row, name)

    def _define_party(self, row: Row, name: str) -> str:
        """Return the id of a party that the library lacks, defining it unless the user has."""
        full_name, shipped = row["name"] or name, library_polity(row.polity).file.parties
        for party_id, party in self.known_parties().items():
            if party.name == full_name and party_id not in shipped:
                return party_id
        party_id = new_id(name, {*self.known_parties(), *self.current.blocs, NEW_PARTY})
        if not row.party_id and (doubt := doubt_name(full_name, self.current)):
            self.doubts.append(doubt)
        fields: Data = {"name": full_name, "short": row["short"], "colour": row["colour"]}
        fields["ids"] = row["wikidata"] and {"wikidata": row["wikidata"]}
        fields["aliases"] = [name] if name not in (*fields.values(), party_id) else []
        fields["independents"] = bool(INDEPENDENTS.fullmatch(name))
        self.parties[party_id] = {key: value for key, value in fields.items() if value}
        return party_id


def cell_error(row: Row, column: str, message: str) -> RecordError:
    """Return the error for one wrong cell."""
    return RecordError([row.problem(column, message)])
