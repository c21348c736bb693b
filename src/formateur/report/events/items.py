"""An event as an item of news: its sentence, its weight, and the day on which it is read."""

from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import Enum, IntEnum, auto
from functools import cached_property

from formateur.record import events
from formateur.record.model.event import EventBody
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import Argument
from formateur.report.wording.drafts import Draft, draft
from formateur.report.wording.naming import Names


class Weight(IntEnum):
    """How much a piece of news matters. A lead takes those from ``MINOR`` to ``GOVERNMENT``."""

    BACKGROUND = 0  # an incident, in the record's own text
    PLEDGE = 1
    PROCEDURE = 2  # a vote is called, a candidate withdraws
    MINOR = 3  # a split, a merger; a minister or a speaker goes
    FORMALITY = 4  # a speaker is elected
    TALKS = 5
    MANDATE = 6
    OFFICE = 7  # that of the head of state
    VOTE = 8
    GOVERNMENT = 9  # it is voted on, resigns or takes office
    # A timeline gives these to the events by which a day changed who governs.
    ELECTION = 10
    FALL = 11
    FORMATION = 12


class Development(Enum):
    """What a news item says has happened, where its event alone does not tell."""

    ACTED = auto()
    DISSOLVED = auto()
    ELECTED = auto()
    RESIGNED = auto()
    TOOK_OFFICE = auto()


@dataclass(frozen=True)
class News:
    """A news sentence with its importance, and what it reports.

    That is a ``ballot`` or another ``event``, and perhaps a ``change`` that concerns a ``person``.
    """

    weight: Weight
    draft: Draft
    ballot: RecordedBallot | None = None
    event: EventBody | None = None
    change: Development | None = None
    person: str | None = None
    is_crisis: bool = False  # a government falls, or is in danger: that is news for a week

    @property
    def day(self) -> date:
        """The day of its event."""
        return self.draft.entries[0].day

    @property
    def is_upheaval(self) -> bool:
        """True for a crisis, also one within the procedure, and for an interim head."""
        if isinstance(self.event, events.GovernmentChange):
            return self.event.status is not None
        has_fallen = self.change in (Development.RESIGNED, Development.DISSOLVED)
        is_defeat = self.ballot is not None and self.ballot.recorded == "failed"
        return self.is_crisis or (self.weight is Weight.GOVERNMENT and (has_fallen or is_defeat))

    def reporting(self, change: Development, person: str | None = None) -> News:
        """Return it as the news of a change."""
        return replace(self, change=change, person=person)


def news_item(weight: Weight, key: str, /, **arguments: Argument) -> News:
    """Return an item with the message ``news-`` and ``key``."""
    return News(weight, draft(f"news-{key}", **arguments))


class EventDay:
    """The day of some events, with its names and the evening before."""

    def __init__(self, situation: Situation) -> None:
        self.situation, self.procedure = situation, situation.procedure
        self.names = Names(situation)

    @cached_property
    def eve(self) -> Situation:
        """The evening before, which is slow to work out."""
        return day_before(self.situation)

    def format_day(self, day: date | None) -> str | None:
        """Return a ``day`` as seen from this one; None for None."""
        return self.names.day(day) if day else None


def day_before(situation: Situation) -> Situation:
    """Return the evening before, also where it belongs to the formation before."""
    polity = situation.polity
    if polity.begins < situation.day <= situation.period.begins:
        return polity.on(situation.day - timedelta(days=1))
    return situation.eve
