"""What a user has entered for a day, where no other sentence of that day's lead tells it.

The library has many lesser events a day, and a lead selects among them. After the record's end the
user has selected: what they enter is all that is known of its day, and so it is always told.
A note, which changes no answer, is the exception.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

from formateur.record import events
from formateur.record.derived.election_counts import is_newer_count
from formateur.record.model.event import ENDINGS, Entry
from formateur.record.situation import Situation
from formateur.report.events.dispute_events import describe_marked
from formateur.report.events.items import Weight
from formateur.report.events.patron_events import describe_visit
from formateur.report.events.pledge_events import describe_pledges
from formateur.report.events.selection import EventReader
from formateur.report.parts.upcoming import describe_setting
from formateur.report.wording.drafts import Draft, draft
from formateur.report.wording.naming import Names

MAX_OWN_NEWS = 3
# The state of play says who governs with which seats, and what has passed.
STATED_OTHERWISE = (events.Election, events.GovernmentChange, events.CompleteRecord)


@dataclass
class OwnNews:
    """Sentences on a user's events: ``deeds`` may open a lead, and ``asides`` never do."""

    deeds: list[Draft] = field(default_factory=list)
    asides: list[Draft] = field(default_factory=list)


def untold_own_news(situation: Situation, lead: Sequence[Draft]) -> OwnNews:
    """Return sentences on the user's events of the day which a ``lead`` lacks, in their order."""
    untold = _untold(_own_events(situation), lead)
    pledges = [entry for entry in untold if entry.key in situation.commitment_versions]
    others = [entry for entry in untold if entry not in pledges]
    own, names = OwnNews(), Names(situation)
    for entry in others[-MAX_OWN_NEWS:]:
        if news := next(EventReader(situation).read(entry), None):
            # A lead omits weightier news only if that goes without saying.
            if news.weight < Weight.TALKS:
                own.deeds.append(news.draft)
        elif isinstance(entry.what, events.Act | events.HeldBallot | events.LostSitting):
            own.deeds.append(describe_marked(entry, names))  # their words are in the past tense
        elif _sets_date(entry) and (setting := describe_setting(entry, situation)):
            own.deeds.append(setting)
        else:
            text = entry.what.describe(situation).rstrip(".")
            recorded = draft("news-recorded", entry, text=text, date=names.date_of(entry))
            own.asides.append(describe_visit(entry, situation) or recorded)
    while pledges and len(own.asides) < MAX_OWN_NEWS:
        alike = describe_pledges(pledges, situation)
        own.asides.append(alike)
        pledges = [entry for entry in pledges if entry not in alike.entries]
    return own


def _sets_date(entry: Entry) -> bool:
    return isinstance(entry.what, events.Scheduled) and not entry.what.latest


def _own_events(situation: Situation) -> list[Entry]:
    """Return what the user has reported of the day, if that is after the record's end."""
    own = []
    for entry in situation.valid_entries:
        if entry.day != situation.day or entry.day not in situation.gap or entry.is_note:
            continue
        if not entry.is_own or entry.overlay not in situation.period.overlays:
            continue
        if is_newer_count(entry.what) and entry != situation.election_count:
            continue  # a later count of the day has taken its place
        is_inferred_ending = entry.event.kind in ENDINGS and entry.event.basis == "inferred"
        if not (is_inferred_ending or isinstance(entry.what, STATED_OTHERWISE)):
            own.append(entry)
    return own


def _untold(entries: Sequence[Entry], lead: Sequence[Draft]) -> list[Entry]:
    """Return the ``entries`` that a ``lead`` lacks; one ballot stands for its whole sitting."""
    told: list[Entry] = []
    for message in lead:
        told += message.entries + message.basis
    sittings = {(entry.day, entry.what.step_taken) for entry in told if entry.what.step_taken}
    untold = []
    for entry in entries:
        is_told = any(entry.event == other.event for other in told)
        if not is_told and (entry.day, entry.what.step_taken) not in sittings:
            untold.append(entry)
    return untold
