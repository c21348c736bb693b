"""What the report of an oath or a fall leaves out, and the record knows: parties and titles.

They are written into the event, so that the preview shows them and the user can name others.
"""

from dataclasses import replace
from datetime import date
from itertools import pairwise

from formateur.record.model.fates import Fate, Gravity
from formateur.record.model.ranges import ONE_DAY
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import Cabinet
from formateur.syntax.grammar import Data
from formateur.syntax.parser import ParsedSentence, add_people, drop_none

EXITS = [fate.value for fate in Fate if fate.gravity is Gravity.GONE]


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


def complete_tenure(parsed: ParsedSentence, situation: Situation) -> ParsedSentence:
    """Add the office of somebody who does not head the government, and their return to it.

    That concerns the head of state, and a head of government for whom another is acting. Any other
    event is returned as it is.
    """
    kind, fields = next(iter(parsed.events[0].items()))
    if kind == "ruling" and fields.get("restores"):
        if _was_out_before_ruling(fields["restores"], situation):
            return parsed
        return _with_return(parsed, fields["restores"], situation)
    if kind not in ("tenure", "resigns", "notice") or fields.get("who") is None:
        return parsed
    who, change = fields["who"], fields.get("change")
    if not fields.get("offices") and (title := _other_title(who, situation)):
        fields = {"title": title, **fields}
        office = situation.procedure.head_of_state_office
        if (kind == "resigns" or change in EXITS) and situation.state.holders.get(
            office or ""
        ) == who:
            fields["offices"] = {office: "vacant"}
        parsed = replace(parsed, events=({**parsed.events[0], kind: fields}, *parsed.events[1:]))
    if change in ("acquitted", "reinstated"):
        return _with_return(parsed, who, situation)
    return parsed


def _other_title(who: str, situation: Situation) -> str | None:
    """Return the title of a head of state or a displaced head; None for anybody else."""
    file = situation.polity.file
    if who == situation.state.heads[-1].who:
        return None
    if who == situation.head_of_state and file.head_of_state:
        return file.head_of_state.title
    if then := _last_day_in_office(who, situation):
        title = file.head_of_government.title_on(situation.day)
        return f"Acting {title}" if then.cabinet.status == "acting" else title
    return None


def _last_day_in_office(who: str, situation: Situation) -> Situation | None:
    """Return the eve of the day on which ``who`` was displaced, if only acting heads followed."""
    heads = situation.state.heads
    for earlier, later in reversed([*pairwise(heads)]):
        if not (later.acting and later.since):
            break
        if earlier.who == who != heads[-1].who:
            return situation.on(later.since - ONE_DAY)
    return None


def _was_out_before_ruling(who: str, situation: Situation) -> bool:
    """True if another had taken over before a court barred or suspended ``who``.

    To lift that ruling then gives back no office, since it took none.
    """
    rulings = [entry for (person, _), entry in situation.barred.items() if person == who]
    if who in situation.suspended:
        rulings.append(situation.suspended[who])
    then = _last_day_in_office(who, situation)
    if then is None or not rulings:
        return False
    return min(entry.day for entry in rulings) > then.day + ONE_DAY


def _with_return(parsed: ParsedSentence, who: str, situation: Situation) -> ParsedSentence:
    """Return ``parsed``, followed by the return of ``who`` if another has been acting for them."""
    then = _last_day_in_office(who, situation)
    if then is None:
        return parsed
    government: Data = {"head": who, "how": "resumed", "since": then.government.since}
    if then.cabinet.status:
        government = {"head": who, "status": then.cabinet.status}
    elif situation.follows_election and _predates_election(then.government.since, situation):
        government["status"] = "caretaker"  # their return ends no formation
    returned = _with_parties(parsed, government, then.cabinet, "those that they led before")
    return replace(returned, events=(*parsed.events, *returned.events))


def _predates_election(since: date | None, situation: Situation) -> bool:
    """True for a government that took office ``since`` a day before the last election."""
    return (since or date.min) < (situation.state.election_day or date.min)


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
