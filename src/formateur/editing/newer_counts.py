"""A result that is a newer count of the last election, and not another election.

On polling day a desk enters "Election: Labor 70, Liberal 50, not yet called 30", and two days later
"Election: Labor 80, Liberal 70". The second is stored as a ``count`` on its own day. The election
stays as it was entered, so polling day keeps its figures, and undoing the count brings them back.
"""

from dataclasses import replace
from typing import Any

from formateur.editing.corrections import Original
from formateur.formatting import format_date
from formateur.record.derived.election_counts import FIGURES, count_of, is_newer_count
from formateur.record.events import Election, SeatsHeld
from formateur.record.events.seats import MAX_COUNTING_DAYS
from formateur.record.model.event import Subject
from formateur.record.situation import Situation
from formateur.storage.overlays.pairing import MIN_DAYS_BETWEEN_ELECTIONS
from formateur.syntax.parser import ParsedSentence

Data = dict[str, Any]


def is_next_count(event: Data, situation: Situation, original: Original | None) -> bool:
    """Return whether an ``event`` is a result that the last election is known to be waiting for.

    That is so while its seats are unknown, not all called or provisional, and once it has had a
    newer count. Other figures for a result that seemed final may as well be a correction. What
    corrects an ``original`` is a count only if that was one.
    """
    if original:
        return is_newer_count(original.event.what)
    election, latest = situation.basis.get(Subject.ELECTION), situation.election_count
    if "election" not in event or election is None or latest is None:
        return False
    new, last = Election.model_validate(event["election"]), latest.what
    if not (new.seats or new.not_called):
        return False
    is_unfinished = situation.not_called and not situation.state.dissolution
    reach = MAX_COUNTING_DAYS if is_unfinished else MIN_DAYS_BETWEEN_ELECTIONS
    if (situation.day - election.day).days >= reach:
        return False
    if not isinstance(last, Election):
        return isinstance(last, SeatsHeld)
    if last.presidential or all(getattr(new, name) == getattr(last, name) for name in FIGURES):
        return False
    return bool(last.not_called or last.provisional or not last.seats)


def as_newer_count(parsed: ParsedSentence, situation: Situation) -> ParsedSentence:
    """Return an election's result as a newer count of the last election; any other as it is."""
    result, election = parsed.events[0].get("election"), situation.basis.get(Subject.ELECTION)
    if result is None or election is None:
        return parsed
    polling_day = format_date(election.day)
    remarks = [f"It is a newer count of the election of {polling_day}; earlier days keep theirs."]
    if result.get("first_sitting"):
        remarks.append("A count has no first sitting; to set that day, correct the election.")
    others = {key: value for key, value in parsed.events[0].items() if key != "election"}
    count = {"count": count_of(result), **others}
    # A joint list that an earlier count has formed is not formed again.
    names = [bloc.name for bloc in situation.blocs.values()]
    blocs = [event for event in parsed.events[1:] if event["bloc"]["name"] not in names]
    return replace(parsed, events=(count, *blocs), remarks=(*parsed.remarks, *remarks))
