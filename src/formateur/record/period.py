"""A named range of a polity's days, such as the formation ``iraq-2021``."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, fields, replace
from datetime import date
from functools import cached_property
from typing import Any, ClassVar, Self

from formateur.constitution.constitution import Constitution
from formateur.errors import FormateurError
from formateur.record.model.event import PUBLISHED, Entry, names_in
from formateur.record.model.ranges import DayRange
from formateur.record.model.schema import (
    LOWER,
    OverlayFile,
    Party,
    Patron,
    PeriodFile,
    Person,
    defined_in,
)
from formateur.record.model.yaml_document import Document
from formateur.record.replay.builder import StateBuilder, replay_before
from formateur.record.replay.checkpoints import Checkpoints
from formateur.record.replay.snapshots import Snapshot, load_snapshot
from formateur.record.situation import Situation
from formateur.record.state.gaps import NO_GAP, RecordGap
from formateur.voting.scalars import Source, parse_date
lazy from formateur.record.polity import Polity


def parse_day_argument(day: date | str) -> date:
    """Return a date given as such or as ``YYYY-MM-DD``; raise `FormateurError` if it is none."""
    try:
        return parse_date(day)
    except ValueError as error:
        raise FormateurError(f"--date: {error}") from None


@dataclass(frozen=True, eq=False)
class Period:
    """A named range of a polity's days, with their events. Its state comes from the whole log.

    This class is internal. Most ranges have only elections, seats and governments on record;
    one that is followed day by day is a `Formation`, which describes the attributes.
    """

    header: PeriodFile  # as written; without a file it has only a title, rules and dates
    rules: Constitution = field(repr=False)  # with the chambers' sizes as written
    entries: tuple[Entry, ...] = field(repr=False)
    documents: Mapping[str, Document] = field(default_factory=dict, repr=False)
    overlays: Mapping[str, OverlayFile] = field(default_factory=dict, repr=False)
    polity: Polity = field(repr=False, kw_only=True)
    gap: RecordGap = field(default=NO_GAP, repr=False, kw_only=True)
    # Those that users' files or a scenario define.
    own_people: Mapping[str, Person] = field(default_factory=dict, repr=False, kw_only=True)
    own_sources: Mapping[str, Source] = field(default_factory=dict, repr=False, kw_only=True)
    # The election or count with which it begins; for the first range, also all earlier events.
    opening_entries: tuple[Entry, ...] = field(default=(), repr=False, kw_only=True)
    starts_afresh: bool = field(default=True, repr=False, kw_only=True)  # see ``unwatched.py``
    # Gives simpler rules, for seats that do not fit the groups of the full ones.
    read_outline: Callable[[], Constitution] | None = field(default=None, repr=False, kw_only=True)
    # Gives `state_before` from a cache, as plain data.
    read_snapshot: Callable[[], Any] | None = field(default=None, repr=False, kw_only=True)
    is_day_by_day: ClassVar[bool] = False

    def __repr__(self) -> str:
        overlays = f" with {', '.join(self.overlays)}" if self.overlays else ""
        return f"<{type(self).__name__} {self.id}: {self.header.title}{overlays}>"

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Period) or self.header != other.header:
            return False
        return (self.opening_entries, self.entries) == (other.opening_entries, other.entries)

    def __hash__(self) -> int:
        return hash((self.id, len(self.entries)))

    @property
    def id(self) -> str:
        """Its id, such as ``iraq-2021``."""
        return self.header.formation

    def __getstate__(self) -> dict[str, Any]:
        # Cached answers do not travel to a worker.
        return {attribute.name: getattr(self, attribute.name) for attribute in fields(self)}

    @property
    def days(self) -> DayRange:
        """Its range of days.

        :meta private:
        """
        return self.polity.range_on(self.begins)

    @property
    def state_before(self) -> Snapshot:
        """The state to which all earlier events have led, with hindsight.

        :meta private:
        """
        kept = self.polity.snapshots
        if self.begins not in kept:
            data = self.read_snapshot and self.read_snapshot()
            kept[self.begins] = load_snapshot(data, self.polity) if data else replay_before(self)
        return kept[self.begins]

    @cached_property
    def opening(self) -> StateBuilder:
        """The state before its own events, with hindsight; to be read, and not changed.

        :meta private:
        """
        return StateBuilder(self, date.max)

    @cached_property
    def replay(self) -> Checkpoints:
        """Gives the situation of one of its days, as known on another."""
        return Checkpoints(self)

    @cached_property
    def file(self) -> PeriodFile:
        """Its header and events, with the parties, seats and office holders of its first day."""
        opening, parties = self.opening, {}
        for key, party in opening.parties.items():
            held = {group or LOWER: seats for group, seats in opening.seats[key].items() if seats}
            seats = held if held.keys() - {LOWER} else held.get(LOWER, 0)
            parties[key] = party.on(self.ends).model_copy(update={"seats": seats})
        holders = {office: who for office, who in opening.state.holders.items() if who}
        update: dict[str, Any] = {"parties": parties, "holders": holders | self.header.holders}
        update |= {"people": opening.named_people, "sources": opening.cited}
        if self.constitution.base.constitution == self.polity.id and self.read_outline:
            update["constitution"] = self.polity.id
        return self.header.model_copy(update=update | {"election": opening.state.election_day})

    @property
    def constitution(self) -> Constitution:
        """Its rules, with their amendments."""
        return self.opening.constitution

    @property
    def people(self) -> Mapping[str, Person]:
        """Those whom its first day and its events refer to, by id."""
        return self.opening.people

    @property
    def sources(self) -> Mapping[str, Source]:
        """Those that its first day and its events refer to, by id."""
        return self.opening.sources

    @cached_property
    def patrons(self) -> Mapping[str, Patron]:
        """The outside powers of its file and of the overlays, by id."""
        return self.header.patrons | defined_in(self.overlays, "patrons")

    @cached_property
    def earlier(self) -> tuple[Entry, ...]:
        """The events before its own on which its first day rests, or which still hold."""
        return self.opening.standing_entries()

    @property
    def opens_with_election(self) -> bool:
        """True if an election is held on its first day.

        :meta private:
        """
        days = (entry.day for entry in self.opening_entries if entry.event.kind == "election")
        return self.begins in days

    @property
    def late_reports(self) -> set[tuple[date, date]]:
        """The day of each event or amendment that became public later, and that later day.

        :meta private:
        """
        days = [(rule.from_, rule.known) for rule in self.rules.amendments_on(self.ends, date.max)]
        for entry in (*self.opening_entries, *self.entries):
            days += [(entry.day, entry.known), (entry.day, entry.fully_known)]
        return {(day, known) for day, known in days if known and known > day}

    @property
    def begins(self) -> date:
        """Its first day."""
        return self.header.first_day

    @cached_property
    def ends(self) -> date:
        """The last day of the record: that of the last event, or up to which sources were read."""
        days = (entry.day for entry in self.entries if not self.is_own_note(entry))
        return self.header.until or max(self.header.as_of or self.begins, *days, self.begins)

    @property
    def own_overlays(self) -> dict[str, OverlayFile]:
        """The ``overlays`` that are the user's, and did not come with the record.

        :meta private:
        """
        return {key: file for key, file in self.overlays.items() if not key.startswith(PUBLISHED)}

    def is_own_note(self, entry: Entry) -> bool:
        """True for a user's note, which makes the record no newer.

        :meta private:
        """
        return entry.is_note and entry.overlay in self.overlays

    @cached_property
    def later_dates(self) -> list[Entry]:
        """The dates to come that users have entered after the record `ends`.

        :meta private:
        """
        return [item for item in self.entries if item.day > self.ends and item.what.is_diary_date]

    @property
    def kept_until(self) -> date:
        """The day up to which its polity's record is kept."""
        return max(self.polity.file.as_of, self.gap.until) if self.header.until else self.ends

    @cached_property
    def known(self) -> date:
        """The day on which the last of its events became public."""
        last = max((entry.fully_known for entry in self.entries), default=self.ends)
        return max([last, *self.result_days])

    @property
    def result_days(self) -> list[date]:
        """Its days on which the seats of an earlier election day were first reported.

        :meta private:
        """
        days = []
        for entry in (*self.earlier, *self.entries):
            if entry.fully_known > max(entry.known, self.begins):
                days.append(entry.fully_known)
        return days

    @cached_property
    def known_parties(self) -> Mapping[str, Party]:
        """The parties that an event may bring in: all of the polity, and those of overlays."""
        return self.polity.file.parties | defined_in(self.overlays, "parties")

    @property
    def known_people(self) -> Mapping[str, Person]:
        """Its people and all others of the polity, by id."""
        return {**self.polity.file.people, **self.people}

    @property
    def people_with_events(self) -> Mapping[str, Person]:
        """Its `known_people` without those whom the polity only lists, as it does party leaders.

        :meta private:
        """
        named = names_in(self.polity.log) | self.people.keys()
        return {key: person for key, person in self.known_people.items() if key in named}

    @cached_property
    def communities(self) -> list[str]:
        """The ids of the communities to which its parties and people belong, sorted."""
        everybody: list[Person | Party] = [*self.people.values(), *self.opening.parties.values()]
        return sorted({actor.community for actor in everybody if actor.community})

    @cached_property
    def answers(self) -> dict[object, Any]:
        """A cache that ``analysis`` fills with results for its days; it lives as long as this."""
        return {}

    def extend_to(self, day: date) -> Self:
        """Return a copy that lasts at least until ``day``, so that an event can be added then."""
        ends = {"as_of": self.header.as_of, "until": self.header.until}
        update = {key: day for key, end in ends.items() if end and end < day}
        return replace(self, header=self.header.model_copy(update=update)) if update else self

    def open_until(self, day: date) -> Self:
        """Return a copy that lasts until ``day``, with the added days as part of its ``gap``.

        Unlike `extend_to`, it does not take it that nothing happened on them.

        :meta private:
        """
        gap = replace(self.gap, until=max(self.gap.until, day))
        return replace(self.extend_to(day), gap=gap)

    def on(self, day: date | str, *, known: date | str | None = None) -> Situation:
        """Return the situation at the end of a day.

        Parameters
        ----------
        day
            A date, or text such as ``"2022-02-06"``. A day outside its range is passed on to
            `Polity.on`.
        known
            Only what was known by then counts; default ``day``. A later date gives the view with
            hindsight.

        Raises
        ------
        FormateurError
            If the day lies before the record begins, or cannot be read.
        """
        day = parse_day_argument(day)
        known = parse_day_argument(known) if known else None
        is_within = self.begins <= day <= (self.header.until or date.max)
        if not is_within and self.polity.range_on(day).id != self.id:
            return self.polity.on(day, known=known)
        if self.header.as_of and day > self.ends:  # nobody knows yet what came after
            return replace(self.replay(self.ends, known or day), requested_day=day)
        return self.replay(day, known or day)


class Formation(Period):
    """One formation of a government that is followed day by day: pledges, ballots and rulings.

    Get one from `Polity.formation` or `Situation.formation`.

    Attributes
    ----------
    entries
        All events in order, including those from the polity's history and from overlays.
    documents
        The files as read, with line numbers, by `Entry.origin`.
    overlays
        The user's files that add events, by id.
    polity
        The polity that it belongs to.
    gap
        The days after the library's record ends, of which only users' events are known.

    Examples
    --------
    >>> import formateur as fm
    >>> iraq = fm.load("Iraq").formation("iraq-2021")
    >>> str(iraq.begins), iraq.on("2022-02-06").stage
    ('2021-10-10', 'president')
    """

    is_day_by_day: ClassVar[bool] = True
