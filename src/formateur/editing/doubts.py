"""The pledges and disputes that a new entry puts in doubt, and that no rule can safely end.

``record/replay/lapses.py`` ends what a signed deal plainly breaks. But if Isamaa begins talks with
a party that it had ruled out, only the editor can tell whether the refusal stands. So a preview
lists it, and it ends only if they say so.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from formateur.formatting import capitalize, format_date
from formateur.record import events
from formateur.record.derived.bargaining import is_on_other_office, is_turn
from formateur.record.descriptions import describe_commitment, describe_names
from formateur.record.model.commitment_terms import Candidacy, Commitment
from formateur.record.model.commitments import Backs, OnlyWith, StaysAway, Together
from formateur.record.model.event import EventBody
from formateur.record.replay.contradictions import is_breach
from formateur.record.replay.lapses import Coalition, ended_part, without_targets
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import Cabinet


@dataclass(frozen=True, slots=True)
class Doubt:
    """A pledge or dispute that may be over.

    Attributes
    ----------
    id
        Its id on record.
    text
        It in words, with its date; of a pledge, only the part that is in doubt.
    ending
        The event that would end it, as ``{kind: fields}``.
    """

    id: str
    text: str
    ending: dict[str, Any]


def find_doubts(
    added: Sequence[EventBody], before: Situation, after: Situation
) -> tuple[Doubt, ...]:
    """Return what the ``added`` events put in doubt, of all that holds ``before`` and ``after``.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("Estonia").on("2026-01-01")
    >>> talks = events.Talks(parties=("isamaa", "reform"), do="begin")
    >>> [doubt.id for doubt in find_doubts([talks], day, day)]
    ['isamaa-never-with-reform']
    """
    doubts: dict[str, Doubt] = {}
    for event in added:
        for doubt in (*_pledges(event, before, after), *_disputes(event, before, after)):
            doubts.setdefault(doubt.id, doubt)
    return tuple(doubts.values())


def _pledges(event: EventBody, before: Situation, after: Situation) -> Iterator[Doubt]:
    for name, active in after.commitments.items():
        pledge = active.commitment
        rest = _undoubted_part(pledge, event, before, after)
        if name not in before.commitments or rest == pledge:
            continue
        if active.is_from_deal and getattr(event, "parallel", False):
            continue  # the editor has just said that it stands
        part = ended_part(pledge, rest)
        lift: dict[str, Any] = {"id": name}
        if part != pledge:
            lift["towards"] = list(part.targets)
        text = f"{describe_commitment(part, after)} ({format_date(active.latest.day)})"
        yield Doubt(name, capitalize(text), {"lifts": lift})


def _undoubted_part(
    pledge: Commitment, event: EventBody, before: Situation, after: Situation
) -> Commitment | None:
    """Return ``pledge`` without what ``event`` puts in doubt; None if that is all of it."""
    authors = set(after.parties_of(pledge.authors))
    coalition = _coalition_in(event, before, after)
    if coalition and authors & coalition.members:
        if isinstance(pledge, StaysAway) and isinstance(event, events.Agreement):
            return None  # who has signed may now want the sitting to be held
        is_parted = isinstance(pledge, Together) and not authors <= coalition.members
        return None if is_parted else coalition.remainder_of(pledge)
    if isinstance(pledge, Backs) and (person := _failed_candidate(event, before)):
        return without_targets(pledge, [person])
    new = _word_in(event, after)
    if new and authors.intersection(after.parties_of(new.by)) and is_breach(new, pledge, after):
        return None
    if isinstance(event, events.Talks) and event.do == "end":
        partners = authors.union(after.parties_of(pledge.targets))
        is_among_them = len(partners) > 1 and partners == set(after.parties_of(event.parties))
        if is_among_them and isinstance(pledge, Together | OnlyWith):
            return None
    return pledge


def _coalition_in(event: EventBody, before: Situation, after: Situation) -> Coalition | None:
    """Return the parties that ``event`` brings together, in talks, by a deal or in office."""
    match event:
        case events.Talks(do="begin" | "conclude") | events.Agreement():
            leader = after.leader_of(Cabinet(event.parties, under=event.under))
            return Coalition(after, event.parties, event.support, leader)
        case events.CabinetChange(fate=None) if after.incoming != before.incoming:
            named = after.incoming
            leader = after.leader_of(named)
            return Coalition(after, named.parties, named.support, leader)
        case events.CabinetChange(fate=None) | events.GovernmentChange(status=None):
            cabinet, head = after.cabinet, after.government.head
            return Coalition(after, cabinet.parties, cabinet.support, head, is_in_office=True)
    return None


def _failed_candidate(event: EventBody, before: Situation) -> str | None:
    """Return who gives up, or is voted down, by ``event``."""
    match event:
        case events.Act() if event.ends_mandate(before.procedure):
            return event.whom or before.formateur
        case events.Withdrawn() | events.HeldBallot(outcome="failed"):
            return event.candidate
    return None


def _word_in(event: EventBody, situation: Situation) -> Commitment | None:
    """Return the commitment that ``event`` makes; to put somebody forward is to back them."""
    if isinstance(event, events.PutForward) and event.by:
        step = situation.procedure.steps.get(event.step or "")
        candidacy = Candidacy(office=step.fills if step else None, candidate=(event.candidate,))
        return Backs(id="new", by=event.by[:1], backs=candidacy)
    return event.terms if isinstance(event, events.Commit) else None


def _disputes(event: EventBody, before: Situation, after: Situation) -> Iterator[Doubt]:
    if not is_turn(event, after):
        return
    earlier = {span.entry.id for span in before.disputes}
    for span in after.disputes:
        name, dispute = span.entry.id, span.dispute
        if span.until or not name or name not in earlier or is_on_other_office(span, after):
            continue
        sides, day = describe_names(dispute.between, after), format_date(span.entry.day)
        text = f"The dispute of {sides} over {dispute.about} ({day})"
        yield Doubt(name, text, {"settles": name})
