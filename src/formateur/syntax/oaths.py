"""What the report of an oath leaves out, and the record knows: the parties of the government.

They are written into the event, so that the preview shows them and the user can name others.
"""

from dataclasses import replace

from formateur.record.model.ranges import ONE_DAY
from formateur.record.polity import Situation
from formateur.record.state.situation_parts import Cabinet
from formateur.syntax.grammar import Data
from formateur.syntax.parser import ParsedSentence, add_people, drop_none


def complete_government(parsed: ParsedSentence, situation: Situation) -> ParsedSentence:
    """Give a government the parties of its head's deal; or, around a stand-in, those in office.

    Any other event is returned as it is.
    """
    government = parsed.events[0].get("government")
    if not government:
        return parsed
    head, status = government.get("head"), government.get("status")
    if status is None and head and head == _absent_head(situation):
        eve = situation.on((situation.government.since or situation.day) - ONE_DAY)
        resumed = {**government, "how": "resumed", "since": eve.government.since}
        return _with_parties(parsed, resumed, situation.cabinet, "those in office")
    if status == "acting" and not situation.government.acting:
        return _with_parties(parsed, government, situation.cabinet, "those in office")
    if status is None and add_people(situation, parsed.people).may_lead_incoming(head):
        return _with_parties(parsed, government, situation.incoming, "those that were agreed")
    return parsed


def _absent_head(situation: Situation) -> str | None:
    """Return the head of government for whom an acting one only stands in; None if nobody does."""
    heads = situation.state.heads
    is_standing_in = situation.cabinet.status == "acting" and not situation.awaits_government
    return heads[-2].who if is_standing_in and len(heads) > 1 else None


def _with_parties(
    parsed: ParsedSentence, government: Data, cabinet: Cabinet, origin: str
) -> ParsedSentence:
    """Return ``parsed`` as the ``government``, with the parties of ``cabinet`` if it names none."""
    remarks = parsed.remarks
    if cabinet.parties and not government.get("cabinet"):
        support = government.get("support") or list(cabinet.support)
        inside = [party for party in cabinet.parties if party not in support]
        government = {**government, "cabinet": inside, "support": support or None}
        remarks += (f"Its parties are {origin}; name them if they have changed.",)
    return replace(parsed, events=({"government": drop_none(government)},), remarks=remarks)
