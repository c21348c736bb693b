"""Which cabinet holds office after an event that names none, such as a ballot."""

from dataclasses import replace
from typing import NamedTuple

from formateur.constitution.state import State
from formateur.record.model.event import Entry, Subject
from formateur.record.state.situation_parts import Cabinet
from formateur.record.state.tenure import Tenure
lazy from formateur.record.replay.builder import StateBuilder


class Before(NamedTuple):
    """How the government stood before the event that is being applied."""

    state: State
    cabinet: Cabinet
    tenure: Tenure
    leader: str | None  # of the incoming cabinet


def change_government(builder: StateBuilder, entry: Entry, before: Before) -> None:
    """Put into office the cabinet that goes with the head; after a fall, await the next."""
    if Subject.GOVERNMENT not in entry.what.SUBJECTS:  # those events set the cabinet themselves
        _take_office(builder, before.state)
    if entry.is_added and entry.event.kind != "cabinet":
        _keep_reappointed_cabinet(builder, before)
    if builder.setback and builder.setback.needs_successor:
        builder.begin_formation()


def _take_office(builder: StateBuilder, before: State) -> None:
    """Change the cabinet if the last event, applied to the state ``before``, calls for that.

    The incoming cabinet takes office with a new head of government, or when a government sits
    under the head for whom it was named. If none was named, the new head's is not on record.
    """
    previous, head = before.heads[-1], builder.state.heads[-1]
    old_cabinet = builder.cabinet
    is_elected = builder.procedure_on(builder.day).leading_office in before.filled
    # A president who is sworn in again keeps the old ministers until new ones are named.
    is_sworn_in_again = is_elected and head.who == previous.who
    keeps_ministers = is_sworn_in_again and not builder.state.government_since
    is_new_tenure = head != previous and not keeps_ministers
    is_acting_head_confirmed = head.who == previous.who and previous.acting
    has_new_head = is_new_tenure and not is_acting_head_confirmed
    is_named_for_head = _is_incoming_for_head(builder, before)

    if len(builder.state.heads) < len(before.heads):
        # A head who resigns on the day of their election never took office.
        builder.cabinet = builder.outgoing
    elif is_new_tenure and builder.incoming.agreed and (head.acting or not is_named_for_head):
        builder.cabinet = Cabinet()  # the agreement was for somebody else, and waits
    elif has_new_head or (builder.state.government_since and is_named_for_head):
        builder.outgoing = builder.cabinet
        builder.cabinet = builder.incoming
        builder.incoming = Cabinet()

    if builder.cabinet is not old_cabinet:  # it now rests on the steps, not on the last such event
        builder.basis.pop(Subject.GOVERNMENT, None)
        builder.basis.pop(Subject.CABINET, None)
    if is_fresh_start(before, builder.state):
        builder.setback = None


def _is_incoming_for_head(builder: StateBuilder, before: State) -> bool:
    """Return whether the incoming cabinet is that of whoever now heads the government."""
    incoming, head = builder.incoming, builder.state.heads[-1]
    if not incoming.agreed or incoming.under is not None:
        return bool(incoming.parties) and incoming.under in (None, head.who)
    # A deal that names no leader may be the opposition's, and so waits for a change.
    has_changed = head != before.heads[-1] or is_fresh_start(before, builder.state)
    return has_changed and builder.situation().may_lead_incoming(head.who)


def _keep_reappointed_cabinet(builder: StateBuilder, before: Before) -> None:
    """Keep the outgoing parties if a user reappoints the head and names no others."""
    head = builder.state.heads[-1].who
    if builder.cabinet.parties or head is None or head != before.state.heads[-1].who:
        return
    outgoing = before.cabinet
    parties = tuple(party for party in outgoing.parties if party not in builder.cabinet.support)
    if parties:
        support = builder.cabinet.support or outgoing.support
        builder.cabinet = replace(builder.cabinet, parties=parties, support=support)


def is_fresh_start(before: State, state: State) -> bool:
    """Return whether, from ``before`` to ``state``, a government was formed or got a new head.

    A head who is appointed anew counts as new, unless they are only acting.
    """
    previous, head = before.heads[-1], state.heads[-1]
    if state.government_since not in (None, before.government_since):
        return True
    return head.who not in (None, previous.who) or (head != previous and not head.acting)
