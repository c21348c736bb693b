"""An event of the record as one would enter it, so that its form can be filled in to correct it."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any

from pydantic import TypeAdapter, ValidationError

from formateur.editing import typed_events as typed
from formateur.editing.elections import elected_chamber
from formateur.editing.field_types import written_fields
from formateur.editing.reference_names import ReferenceNames
from formateur.errors import FormateurError
from formateur.record import events
from formateur.record.derived.election_counts import count_of, is_newer_count
from formateur.record.model.event import EventBody
from formateur.record.situation import Situation
from formateur.syntax.parser import build_event, drop_none

Data = dict[str, Any]
TYPED_EVENT: TypeAdapter[typed.TypedEvent] = TypeAdapter(typed.AnyEvent)
FILLED_IN = (("depth", "vote"), ("awaits_oath", True))  # what an entry gets without being asked


def read_typed(text: str) -> typed.TypedEvent:
    """Return the typed event that a ``text`` has as JSON, or raise `FormateurError`."""
    try:
        return TYPED_EVENT.validate_json(text)
    except ValidationError:
        raise FormateurError("that is no event; fill in the form again") from None


def as_form(event: EventBody, situation: Situation) -> typed.TypedEvent:
    """Return an event as its short form has it, if that holds it whole; else with all its fields.

    ``situation`` is that before the event.

    Examples
    --------
    >>> import formateur as fm
    >>> germany = fm.load("Germany").on("2024-11-01")
    >>> as_form(events.CabinetChange(parties=("fdp",), do="leave"), germany)
    CabinetMove(kind='cabinet', party='fdp', move='leaves')
    >>> as_form(events.MinisterChange(who="scholz"), germany).event
    {'minister': {'who': 'Olaf Scholz'}}
    """
    for candidate, left_out in _readings(_short_forms(event, situation), event, situation):
        if all(key == "id" or (key, value) in FILLED_IN for key, value in left_out.items()):
            return candidate
    return as_full_form(event, situation)


def as_full_form(event: EventBody, situation: Situation) -> typed.RecordEvent:
    """Return an event with all its fields, and with people by their names."""
    named = ReferenceNames(situation).with_names({event.KEY: written_fields(event)})
    return typed.RecordEvent(kind="event", event=named)


def untyped_details(event: EventBody, situation: Situation) -> Data:
    """Return the fields of an event for which its short form, or else its sentence, has no room."""
    candidates = [*_short_forms(event, situation)]
    with suppress(LookupError):  # it names somebody whom the record does not have
        candidates.append({"kind": "sentence", "text": event.describe(situation)})
    for _, left_out in _readings(candidates, event, situation):
        return left_out
    return {}


def _readings(
    candidates: Iterable[Data], event: EventBody, situation: Situation
) -> Iterator[tuple[typed.TypedEvent, Data]]:
    """Yield the ``candidates`` that read back as the event, with the fields that each lacks."""
    fields = written_fields(event)
    for data in candidates:
        try:
            candidate = TYPED_EVENT.validate_python(drop_none(data))
            parsed = candidate.interpret(situation)
            first = parsed.events[0]
            if is_newer_count(event) and "election" in first:  # as its entry is stored
                first = {"count": count_of(first["election"])}
            read = build_event(first, situation.day).what
        except FormateurError, ValidationError:
            continue
        if len(parsed.events) > 1 or read.KEY != event.KEY or parsed.parties:
            continue
        given = written_fields(read)
        if given == fields:
            yield candidate, {}
        elif isinstance(fields, dict) and _agrees(given, fields):
            yield candidate, {key: fields[key] for key in fields if key not in given}


def _agrees(given: Data, fields: Data) -> bool:
    """True if ``given`` says only what ``fields`` do, or what is always filled in."""
    return all(
        fields.get(key) == value
        or key == "id"
        or (key in ("members", "depth") and key not in fields)
        for key, value in given.items()
    )


def _short_forms(event: EventBody, situation: Situation) -> Iterator[Data]:
    """Yield the short forms that may have given an event."""
    with suppress(LookupError):  # it names somebody whom the record does not have
        for form in (_seat_form, _government_form, _bid_form, _other_form):
            if data := form(event, situation):
                yield data
        if isinstance(event, events.Commit):
            yield from _position_forms(written_fields(event), situation)


def _seat_form(event: EventBody, situation: Situation) -> Data | None:
    match event:
        case events.Election() | events.SeatsHeld(is_of_election=True):
            results = {_list_name(key, situation): seats for key, seats in event.seats.items()}
            if event.vacant:
                results["vacant"] = event.vacant
            rest = "not_called" if event.not_called else None
            details = {"rest": rest, "provisional": event.provisional or None}
            return {"kind": "election", "results": results, "members": event.members, **details}
        case events.SeatsHeld(chamber="upper") if event.seats:
            results = {_list_name(key, situation): seats for key, seats in event.seats.items()}
            return {"kind": "upper_house", "results": results, "members": event.members}
        case events.PartyChange(renames=str(party)):
            return {"kind": "rename", "party": party, "name": event.name}
        case events.Split():
            to = "independents" if event.independents else event.name or situation.name(event.into)
            return {"kind": "seats", "party": event.party, "seats": event.members, "to": to}
        case events.SeatMove(moves={"vacant": seats, **others}) if len(others) == 1:
            return {"kind": "seats", "party": next(iter(others)), "seats": seats}
    return None


def _list_name(party: str, situation: Situation) -> str:
    """Return the id of a ``party`` that has a field in the election's form, and else its name."""
    if party in elected_chamber(situation).parties:
        return party
    return situation.period.known_parties[party].name


def _government_form(event: EventBody, situation: Situation) -> Data | None:
    match event:
        case events.GovernmentChange(head=str(head)):
            sides = event.model_dump(include={"party", "cabinet", "support", "status"})
            return {"kind": "government", "head": situation.name(head), **sides}
        case events.CabinetChange(parties=[party]):
            moves = {action: move for move, action in typed.CABINET_ACTIONS.items()}
            return {"kind": "cabinet", "party": party, "move": moves.get(event.do, "supports")}
        case events.Resignation(who=str(who)):
            return {"kind": "resigns", "person": situation.name(who)}
        case events.Act(whom=str(whom)):
            change = {"change": event.outcome, "until": event.until, "because": event.why}
            if event.role and not event.outcome:
                change["change"] = "asked" if event.role == "formateur" else "exploratory"
            return {"kind": "mandate", "person": situation.name(whom), "party": event.of, **change}
        case events.ChamberDissolution():
            return {"kind": "dissolution", "election": event.election}
    return None


def _bid_form(event: EventBody, situation: Situation) -> Data | None:
    match event:
        case events.PutForward() | events.Withdrawn():
            change = "stands" if isinstance(event, events.PutForward) else "withdraws"
            person = situation.name(event.candidate)
            return {"kind": "candidate", "person": person, "change": change, "proposers": event.by}
        case events.Agreement():
            head = event.under and situation.name(event.under)
            return {
                "kind": "deal",
                "parties": event.parties,
                "support": event.support,
                "head": head,
            }
        case events.Call(cancels=False):
            who = event.candidate and situation.name(event.candidate)
            return {"kind": "call", "on": event.step, "sitting": event.sitting, "candidate": who}
    return None


def _other_form(event: EventBody, situation: Situation) -> Data | None:
    match event:
        case events.HeldBallot():
            vote: Data = {"kind": "vote", "on": event.step, "outcome": event.outcome}
            for cell in ("in_favour", "against", "abstaining", "present"):
                if figure := getattr(event, cell):
                    vote[cell] = figure.used
            return vote | {"candidate": event.candidate and situation.name(event.candidate)}
        case events.ConfidenceVote():
            return _confidence_form(event)
        case events.LostSitting():
            present = event.present and event.present.used
            return {"kind": "vote", "on": event.step, "outcome": "no_quorum", "present": present}
        case events.Talks():
            talks = event.model_dump(include={"parties", "do", "stage", "nickname"})
            by = event.by and situation.name(event.by)
            talks["others"] = "continue" if event.parallel else None
            talks["head"] = event.under and situation.name(event.under)
            return {"kind": "talks", "by": by, "because": event.why, **talks}
        case events.Dispute():
            return {
                "kind": "dispute",
                **event.model_dump(include={"between", "over", "about", "says"}),
            }
        case events.Settlement():
            return {"kind": "settles", "dispute": event.dispute}
        case events.Lift():
            return {"kind": "drop", "id": event.id}
        case events.MilestoneReached():
            return {"kind": "milestone", "milestone": event.id}
        case events.CompleteRecord():
            return {"kind": "complete", "did_not_happen": event.did_not_happen}
    return None


def _confidence_form(vote: events.ConfidenceVote) -> Data:
    """Return the form of a ``vote``, whose outcome and figures are those of the motion."""
    on, passes_if = "confidence", "won"
    figures = {"in_favour": vote.for_government, "against": vote.against_government}
    if vote.motion == "censure":
        on, passes_if = "censure", "lost"
        figures = {"in_favour": vote.against_government, "against": vote.for_government}
    outcome = "passed" if vote.outcome == passes_if else "failed"
    return {"kind": "vote", "on": on, "outcome": outcome, "abstaining": vote.abstaining, **figures}


def _position_forms(terms: Data, situation: Situation) -> Iterator[Data]:
    """Yield the pledges of the form that may have given a commitment with these ``terms``."""
    pledge = {"kind": "position", "party": terms["by"][0]}
    for partner in terms.get("never_with", ()):
        yield pledge | {"position": "rules_out", "partner": partner}
    for position, key in typed.ON_CANDIDATE.items():
        for person in terms.get(key, {}).get("candidate", ()):
            yield pledge | {"position": position, "candidate": situation.name(person)}
    for position, key in typed.ON_SITTING.items():
        if key in terms:
            yield pledge | {"position": position}
    for position, vote in typed.ON_MOTION.items():
        if terms.get("votes") == vote:
            yield pledge | {"position": position}
