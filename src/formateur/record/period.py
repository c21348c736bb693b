"""A named range of a polity's days, such as the formation ``iraq-2021``."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property
from typing import Any, ClassVar, Self

from formateur.constitution.constitution import Constitution
from formateur.errors import FormateurError
from formateur.record.model.event import (
    PUBLISHED,
    Entry,
)
from formateur.record.model.schema import (
    OverlayFile,
    Party,
    Patron,
    PeriodFile,
    Person,
)
from formateur.record.model.yaml_document import Document
from formateur.record.situation import Situation
from formateur.record.state.gaps import NO_GAP, RecordGap
from formateur.voting.scalars import Source, parse_date
lazy from formateur.record.polity import Polity

MAX_SITUATIONS = 64  # kept for each period


def parse_day_argument(day: date | str) -> date:
    """Return a date given as such or as ``YYYY-MM-DD``; raise `FormateurError` if it is none."""
    try:
        return parse_date(day)
    except ValueError as error:
        raise FormateurError(f"--date: {error}") from None


@dataclass(frozen=True, eq=False)
class Period:
    """One of the ranges of days into which a polity's log is cut: how it opens, and its events.

    This class is internal. Most periods have only elections, seats and governments on record;
    one that is followed day by day is a `Formation`, which describes the attributes.
    """

    file: PeriodFile
    constitution: Constitution = field(repr=False)
    entries: tuple[Entry, ...] = field(repr=False)
    sources: Mapping[str, Source] = field(repr=False)
    people: Mapping[str, Person] = field(repr=False)
    patrons: Mapping[str, Patron] = field(repr=False)
    documents: Mapping[str, Document] = field(default_factory=dict, repr=False)
    overlays: Mapping[str, OverlayFile] = field(default_factory=dict, repr=False)
    polity: Polity = field(repr=False, kw_only=True)
    # Gives the situation of a day, as known on another. The builder stands above this module.
    replay: Callable[[Period, date, date], Situation] = field(repr=False, kw_only=True)
    gap: RecordGap = field(default=NO_GAP, repr=False, kw_only=True)
    is_day_by_day: ClassVar[bool] = False

    def __repr__(self) -> str:
        overlays = f" with {', '.join(self.overlays)}" if self.overlays else ""
        return f"<{type(self).__name__} {self.id}: {self.file.title}{overlays}>"

    def __eq__(self, other: object) -> bool:
        return (
            isinstance(other, Period) and self.file == other.file and self.entries == other.entries
        )

    def __hash__(self) -> int:
        return hash((self.id, len(self.entries)))

    @property
    def id(self) -> str:
        """Its id, such as ``iraq-2021``."""
        return self.file.formation

    @cached_property
    def earlier(self) -> tuple[Entry, ...]:
        """The events before its own on which its header rests, or which still hold."""
        entries = []
        for index, event in enumerate(self.file.earlier, start=1):
            overlay = event.overlay if event.overlay in self.overlays else ""
            known = event.public_day
            # A negative index keeps its key apart from those of the history's own entries.
            entries.append(Entry(-index, event, known, overlay or "", is_history=True))
        return tuple(entries)

    @property
    def begins(self) -> date:
        """Its first day."""
        return self.file.first_day

    @cached_property
    def ends(self) -> date:
        """The last day of the record: that of the last event, or up to which sources were read."""
        days = (entry.day for entry in self.entries if not self.is_own_note(entry))
        return self.file.until or max(self.file.as_of or self.begins, *days, self.begins)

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

    @property
    def kept_until(self) -> date:
        """The day up to which its polity's record is kept."""
        return max(self.polity.file.as_of, self.gap.until) if self.file.until else self.ends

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
        parties = dict(self.polity.file.parties)
        for overlay in self.overlays.values():
            parties |= overlay.parties
        return parties

    @property
    def known_people(self) -> Mapping[str, Person]:
        """Its people and all others of the polity, by id."""
        return {**self.polity.file.people, **self.people}

    @cached_property
    def communities(self) -> list[str]:
        """The ids of the communities to which its parties and people belong, sorted."""
        everybody: list[Person | Party] = [*self.people.values(), *self.file.parties.values()]
        return sorted({actor.community for actor in everybody if actor.community})

    @cached_property
    def answers(self) -> dict[object, Any]:
        """A cache that ``analysis`` fills with results for its days; it lives as long as this."""
        return {}

    def extend_to(self, day: date) -> Self:
        """Return a copy that lasts at least until ``day``, so that an event can be added then."""
        ends = {"as_of": self.file.as_of, "until": self.file.until}
        update = {key: day for key, end in ends.items() if end and end < day}
        return replace(self, file=self.file.model_copy(update=update)) if update else self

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
        is_within = self.begins <= day <= (self.file.until or date.max)
        if not is_within and self.polity.range_on(day).id != self.id:
            return self.polity.on(day, known=known)
        if self.file.as_of and day > self.ends:  # nobody knows yet what came after
            return replace(self._situation(self.ends, known or day), requested_day=day)
        return self._situation(day, known or day)

    def _situation(self, day: date, known: date) -> Situation:
        """Replay the events up to a day, with a least-recently-used cache."""
        kept = self._situations
        situation = kept.pop((day, known), None)  # and put back as the latest
        situation = situation or self.replay(self, day, known)
        kept[day, known] = situation
        if len(kept) > MAX_SITUATIONS:
            kept.pop(next(iter(kept)), None)
        return situation

    @cached_property
    def _situations(self) -> dict[tuple[date, date], Situation]:
        return {}


class Formation(Period):
    """One formation of a government that is followed day by day: pledges, ballots and rulings.

    Get one from `Polity.formation` or `Situation.formation`.

    Attributes
    ----------
    file
        The parsed file: parties, seats and office holders on the first day, and the events.
    constitution
        The rules, with their amendments.
    entries
        All events in order, including those from the polity's history and from overlays.
    sources, people, patrons
        Those that the header and the events refer to, by id.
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
