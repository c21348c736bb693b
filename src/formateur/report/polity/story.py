"""A period as a story: one line a day, and the wait that it tells of.

A day's line is its weightiest (`Weight`); nothing else is ranked. A long story is folded by month.
Mandates, votes and whatever weighs more stay in view, and of any other month its weightiest day:

>>> import formateur as fm
>>> story = Story(fm.load("Iraq").on("2022-02-28"))
>>> february = story.chapters[-1]
>>> february.title, [line.day.day for line in february.in_view]
('February 2022', [5, 6, 7, 13])
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property
from itertools import groupby
from typing import NamedTuple

from formateur.analysis.assessment import assess
from formateur.analysis.findings.deadlock import find_appointed_head, is_waiting
from formateur.analysis.wait_course import active_talks
from formateur.record import events
from formateur.record.model.event import Entry
from formateur.record.situation import Situation
from formateur.report.document.messages import format_day, format_month, phrase, say_note
from formateur.report.document.sections import Sentence, Threshold
from formateur.report.events.items import Weight
from formateur.report.parts.counts import chamber_count, formation_count
from formateur.report.polity.polity_history import governments
from formateur.report.timeline.follow import Evening, evenings_until

MAX_UNFOLDED = 30  # lines, beyond which a story is folded by month
MIN_RUN = 3  # like ballots that make one line


@dataclass(frozen=True, slots=True)
class StoryLine:
    """The main news of a ``day``; for a run of like ballots, that of its first day."""

    day: date
    weight: Weight
    sentences: tuple[Sentence, ...]


class Chapter(NamedTuple):
    """The ``lines`` of a month, and those ``in_view`` while it is folded.

    A short story is one chapter, without a ``title``.
    """

    title: str
    lines: Sequence[StoryLine]
    in_view: Sequence[StoryLine]


class ShownWait(NamedTuple):
    """The days from ``start`` to ``end`` in which a government or an office was awaited.

    It ``is_over`` once neither is: Austria had a cabinet on 7 January 2020, but as the record
    has no election of a speaker, that office is still awaited.
    """

    start: date
    end: date
    is_over: bool


@dataclass(frozen=True, slots=True)
class TalksSpell:
    """The ``seats`` of each party in talks, as they stood from the day of ``situation``."""

    situation: Situation
    until: date
    seats: dict[str, int]
    entry: Entry


@dataclass(frozen=True, slots=True)
class ThresholdSpell:
    """What the law asked of a chamber of ``members``, from ``since`` to ``until``."""

    since: date
    until: date
    threshold: Threshold
    members: int

    @property
    def seats(self) -> int:
        """The seats that reach it; where votes against decide, those that must not be against."""
        if self.threshold.counts == "against":
            return self.members - self.threshold.seats + 1
        return self.threshold.seats


@dataclass(frozen=True, eq=False)
class Story:
    """What was known of a period on the day of ``situation``, the oldest first."""

    situation: Situation = field(repr=False)

    @cached_property
    def evenings(self) -> list[Evening]:
        """The days on which something became known."""
        return evenings_until(self.situation)

    @cached_property
    def days(self) -> list[Situation]:
        """The situation on each of the `evenings`, and on the day shown."""
        earlier = [item.situation for item in self.evenings if item.day < self.situation.day]
        return [*earlier, self.situation]

    # --- the list ---------------------------------------------------------------------------------

    @cached_property
    def lines(self) -> list[StoryLine]:
        """One line for each day with news."""
        evenings = [item for item in self.evenings if item.lines and item.main_line.is_on_timeline]
        lines = []
        while evenings:
            first, run = evenings[0], _like_ballots(evenings)
            line = StoryLine(first.day, first.main_line.weight, (first.main_news,))
            last = first
            if len(run) >= MIN_RUN:
                last = run[-1]
                day = format_day(last.day, first.day)
                rest = say_note("page-like-ballots", number=len(run) - 1, date=day)
                line = replace(line, sentences=(first.main_news, rest))
            lines.append(line)
            evenings = evenings[evenings.index(last) + 1 :]
        return lines

    @cached_property
    def chapters(self) -> list[Chapter]:
        """The `lines` by month, or all in one chapter if they are few."""
        if len(self.lines) <= MAX_UNFOLDED:
            return [Chapter("", self.lines, self.lines)]
        chapters = []
        for month, group in groupby(self.lines, key=lambda line: format_month(line.day)):
            lines = list(group)
            weighty = [line for line in lines if line.weight >= Weight.MANDATE]
            weightiest = max(reversed(lines), key=lambda line: line.weight)
            chapters.append(Chapter(month, lines, weighty or [weightiest]))
        return chapters

    @property
    def is_whole(self) -> bool:
        """True if the list has every sentence on every event in view."""
        told = [line.sentences for chapter in self.chapters for line in chapter.in_view]
        return told == [line.sentences for evening in self.evenings for line in evening.lines]

    # --- the wait ---------------------------------------------------------------------------------

    @cached_property
    def wait(self) -> ShownWait | None:
        """The wait of a formation that is followed; of any other period, the latest one."""
        wait, is_followed = None, self.situation.period.is_day_by_day
        for situation in self.days:
            # Belgium had a stopgap government from March 2020, and talks on a real one went on.
            is_resumed = is_followed and wait and _cached(active_talks, situation)
            if is_waiting(situation) or is_resumed:
                # A followed formation is one story: Sweden's two crises of 2021 share a strip.
                if wait and (is_followed or not wait.is_over):
                    start = wait.start
                else:
                    start = _start_of_wait(situation)
                wait = ShownWait(start, situation.day, is_over=False)
            elif wait and not wait.is_over:
                wait = ShownWait(wait.start, _end_of_wait(situation, wait.end), is_over=True)
        return wait

    def describe_wait(self, wait: ShownWait) -> tuple[str, date]:
        """Return a heading for ``wait``, and the day up to which that counts.

        It has a number only for one unbroken wait for a government. Like the table of governments,
        it counts to the day on which the cabinet took office, though a vote may have followed.
        """
        last = next(situation for situation in self.days if situation.day >= wait.end)
        state, end = _state_of_wait(wait, last), wait.end
        if state == "formed":
            end = self._day_of_office(wait)
        return phrase("page-wait", state=state, days=(end - wait.start).days), end

    def _day_of_office(self, wait: ShownWait) -> date:
        """Return the day on which the government that ended ``wait`` took office."""
        rows = [row for row in governments(self.situation) if row["first_day"] > wait.start]
        # After an election, the table marks the cabinet that resulted. It may have taken office
        # after the wait's last day: Sánchez won his vote on 16 November 2023, the eve of his oath.
        after_election = [row["first_day"] for row in rows if row["wait"] is not None]
        # After a fall it marks none, so take the last to begin during the wait: Mikati's cabinet
        # of 10 September 2021, which won its vote on the 20th.
        after_fall = [row["first_day"] for row in rows if row["first_day"] <= wait.end]
        return max(after_election or after_fall, default=wait.end)

    @cached_property
    def talks(self) -> list[TalksSpell]:
        """The talks of the `wait`; a new spell begins whenever their parties or seats change."""
        spells: list[TalksSpell] = []
        for situation, until in self._stretches:
            talks = _cached(active_talks, situation)
            if talks is None:
                continue
            if spells and spells[-1].until == situation.day and spells[-1].seats == talks.seats:
                spells[-1] = replace(spells[-1], until=until)
            else:
                spells.append(TalksSpell(situation, until, talks.seats, talks.entry))
        return spells

    @cached_property
    def thresholds(self) -> list[ThresholdSpell]:
        """The thresholds that held at some time during the `talks`."""
        if not self.talks:
            return []
        spells: list[ThresholdSpell] = []
        threshold, setting = None, None
        for situation, until in self._stretches:
            # Finding it takes a count of the votes. Under a government, the last one still holds.
            if situation.awaits_government and _setting_of(situation) != setting:
                threshold, setting = _cached(_threshold_on, situation), _setting_of(situation)
            if threshold is None:
                continue
            members = situation.composition().whole.members
            new = ThresholdSpell(situation.day, until, threshold, members)
            if spells and spells[-1].seats == new.seats:
                new = replace(spells.pop(), until=until)
            spells.append(new)
        return [spell for spell in spells if self._has_talks(spell)]

    def _has_talks(self, spell: ThresholdSpell) -> bool:
        """Return whether any `talks` began during a ``spell``, or went on when it began."""
        for talks in self.talks:
            if spell.since <= talks.situation.day < spell.until:
                return True
            if talks.situation.day <= spell.since < talks.until:
                return True
        # Talks that begin on the day shown have no length yet, and so overlap nothing. They need
        # their line all the same: Germany on 7 October 2021.
        return spell.until == self.talks[-1].situation.day == self.situation.day

    @property
    def _stretches(self) -> list[tuple[Situation, date]]:
        """Each of the `days` of the `wait`, with the day up to which it held."""
        if self.wait is None:
            return []
        days = [day for day in self.days if self.wait.start <= day.day <= self.wait.end]
        ends = [*(day.day for day in days[1:]), self.wait.end]
        return list(zip(days, ends, strict=True))


def _start_of_wait(first: Situation) -> date:
    """Return the day on which the wait began that is ``first`` seen in a situation.

    That may be earlier: Ireland voted on 8 February 2020, and the first news is of the 9th.
    """
    start = first.state.formation_start
    # If only an office is awaited, any start on record is that of a formation which is over.
    if start is None or not first.awaits_government:
        return first.day
    if first.period.is_day_by_day:
        return start
    # Any other period tells only of its own days. Lebanon's cabinet ended on 25 May 2008, the last
    # day of a followed formation, so the next period's strip begins on the 26th.
    return max(start, first.period.begins)


def _end_of_wait(after: Situation, last_seen: date) -> date:
    """Return the last day of a wait that was on at ``last_seen``, and is over in ``after``."""
    state = after.state
    day = state.dissolution.since if state.dissolution else state.government_since
    # Slovakia's cabinet won its vote on 2 December 1998. That ends the wait, though the election
    # of a president stayed open until the next news, on the 17th.
    if day and day >= last_seen:
        return day
    # An older government did not end it: Greece elected its president on 22 January 2020.
    return after.day


def _state_of_wait(wait: ShownWait, last: Situation) -> str:
    """Return ``waiting``, ``formed`` or ``other``, by the situation on the wait's ``last`` day."""
    # The wait is for an office, or its count began anew: Spain voted twice in 2019.
    if last.state.formation_start != wait.start:
        return "other"
    # A head who is in office before the vote has stopped the count, though not the wait: Di Rupo
    # from 6 to 10 December 2011.
    if not wait.is_over and last.awaits_government and not find_appointed_head(last):
        return "waiting"
    # A wait can also end without a government: Spain's parliament was dissolved on 3 May 2016.
    return "formed" if last.state.government_since == wait.end else "other"


def _like_ballots(evenings: Sequence[Evening]) -> list[Evening]:
    """Return the first of ``evenings`` and the next ones, as long as each lost the same vote.

    A day between them that only sets the next sitting does not end the run.
    """
    lost, run = _lost_vote(evenings[0]), []
    if lost is None:
        return []
    for evening in evenings:
        if _lost_vote(evening) == lost:
            run.append(evening)
        elif not isinstance(evening.main_line.entry.what, events.Call):
            break
    return run


def _lost_vote(evening: Evening) -> tuple[str, str, str | None] | None:
    """Return the step, outcome and candidate of the record's lost ballot that is the main news."""
    entry = evening.main_line.entry
    for ballot in evening.situation.ballots:
        if ballot.entry.key == entry.key and ballot.recorded != "passed" and not entry.is_own:
            return ballot.step, ballot.recorded, ballot.candidate
    return None


def _cached[Result](function: Callable[[Situation], Result], situation: Situation) -> Result:
    """Return ``function(situation)``, which the pages of all later days ask for again."""
    answers, key = situation.period.answers, (function, situation.day, situation.known)
    if key not in answers:
        answers[key] = function(situation)
    result: Result = answers[key]
    return result


def _setting_of(situation: Situation) -> tuple[object, ...]:
    """Return what a threshold depends on: the pending ballot, the rules and the chamber.

    `Story.thresholds` counts again only when this changes, so whatever else comes to move the line
    of `_threshold_on` belongs here. A test compares the two on each day of past formations.

    Pledges are not in it, though they can decide which vote binds. So the strip has no step for
    10 November 2010, the one day on which Iraq's brief draws the quorum for electing a president.
    """
    ballot = situation.track.ballot if situation.track else None
    rules = [rule.id for rule in situation.rules_on(situation.day)]
    chamber = situation.composition()
    return situation.stage, ballot, rules, chamber.whole.seated, bool(chamber.parties)


def _threshold_on(situation: Situation) -> Threshold | None:
    """Return the line that the day's brief draws in the first chamber; None without seats."""
    count = formation_count(assess(situation))
    if count is None or count.chamber != situation.composition().chamber:
        count = chamber_count(situation)
    return count.threshold if count else None
