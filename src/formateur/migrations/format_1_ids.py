"""The ids in an overlay of format 1: of the record that it names, and of its people and parties.

Such an overlay was laid over one record, such as ``slovakia-2023-10-25``, and each record had ids
of its own. A polity now has one log, and one id for each person and party.
"""

from collections.abc import Iterator
from contextlib import suppress
from datetime import date

from pydantic import ValidationError

from formateur.migrations.format_1_parties import todays_party
from formateur.migrations.text_edits import EditedText
from formateur.record.events import GovernmentChange
from formateur.record.model.schema import OverlayFile
from formateur.record.model.yaml_document import Document
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.storage.formats.versions import sentence_keys
from formateur.storage.overlays.identities import ANYBODY, PARTIES, PEOPLE
from formateur.voting.references import Reference, ReferenceKind, find_references

LEADING_OFFICES = ("prime_minister", "head_of_government")


def translate_ids(overlay: Document, polity: Polity, record_id: str) -> Document:
    """Return an ``overlay`` with the ids of a ``polity``, in place of those of ``record_id``.

    Its keys must be those of format 2. An id that is not found stays, for the validation to name.
    """
    edited = EditedText(overlay)
    first_day = max(_first_day(polity, record_id), polity.begins)
    own_people = overlay.data.get("people") or ()
    for reference, day in _references(overlay):
        if reference.name in own_people or reference.kind is ReferenceKind.SOURCE:
            continue
        situation = polity.on(min(max(day or first_day, first_day), polity.ends))
        new_id = _todays_id(reference, situation, first_day)
        if new_id in (None, reference.name):
            continue
        path = reference.path
        if not overlay.has(path[:-1], path[-1]):  # one name stands where a list may
            path = path[:-1]
        if reference.is_key:
            edited.rename(path, str(new_id))
        else:
            edited.replace(path, new_id)
    if overlay.data["polity"] != polity.id:
        edited.replace(("polity",), polity.id)
    return edited.document()


def _references(overlay: Document) -> Iterator[tuple[Reference, date | None]]:
    """Yield the ids outside the sentences of an ``overlay``, innermost first, with their days."""
    entries, sentences = overlay.data.get("events") or [], sentence_keys(overlay)
    keyed = [index for index in range(len(entries)) if index not in sentences]
    try:
        file = OverlayFile.model_validate({**overlay.data, "events": [entries[i] for i in keyed]})
    except ValidationError, LookupError:  # the validation that follows names each fault
        return
    for reference in reversed(find_references(file)):
        section, index, *rest = reference.path
        if section == "events" and isinstance(index, int):
            yield reference._replace(path=(section, keyed[index], *rest)), file.events[index].day
        else:
            yield reference, None


def _first_day(polity: Polity, record_id: str) -> date:
    """Return the day on which a record of format 1 began, as far as its id tells."""
    with suppress(ValueError):
        return date.fromisoformat(record_id[-10:])
    return next((days.begins for days in polity.ranges if days.id == record_id), polity.ends)


def _todays_id(reference: Reference, situation: Situation, first_day: date) -> str | None:
    """Return the id of a party, person or office; None if it is unchanged or not clear."""
    name, procedure = reference.name, situation.procedure
    if reference.kind is ReferenceKind.OFFICE:
        is_gone = name in LEADING_OFFICES and name not in procedure.offices
        return procedure.leading_office if is_gone else None
    if name in (*situation.people, *situation.blocs, "vacant"):
        return None
    if reference.kind in (*PEOPLE, *ANYBODY) and (person := _person(name, situation, first_day)):
        return person
    if reference.kind not in (*PARTIES, *ANYBODY):
        return None
    # A joint group that was one party may be a bloc.
    matches = situation.party_names.find(todays_party(situation.polity.id, name))
    return matches[0] if len(matches) == 1 else None


def _person(name: str, situation: Situation, first_day: date) -> str | None:
    """Return whom a record that no file followed meant by an id, which was that of a role.

    ``before`` was the outgoing head, and ``leaderN`` the head of the parliament's cabinet N.
    """
    polity = situation.period.polity
    if name in ("head", "before"):
        return polity.on(min(first_day, polity.ends)).government.head
    if name == "president":
        return situation.head_of_state
    heads = []
    for entry in polity.history:
        if isinstance(entry.what, GovernmentChange) and entry.day >= first_day:
            heads.append(entry.what.head)
    return {f"leader{number}": head for number, head in enumerate(heads)}.get(name)
