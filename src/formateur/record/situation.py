"""The situation: how things stood in a polity on one evening."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from functools import cached_property
from typing import cast

from formateur.constitution.constitution import Constitution
from formateur.constitution.deadlines import StartedDeadline, started_deadlines
from formateur.constitution.engine import Option, available_options
from formateur.constitution.procedure import Amendment, Procedure
from formateur.constitution.state import HeadOfGovernment, State, Track
from formateur.record.model.commitment_terms import Commitment
from formateur.record.model.commitments import Custom
from formateur.record.model.event import Entry, Subject
from formateur.record.model.fates import Gravity
from formateur.record.model.schema import Membership, Party, Person
from formateur.record.state.blocs import Bloc, SeatClaim, count_members
from formateur.record.state.chambers import UPPER, build_composition, house_ids
from formateur.record.state.gaps import NO_GAP, RecordGap
from formateur.record.state.held_votes import HeldVote
from formateur.record.state.party_names import PartyNames
from formateur.record.state.situation_parts import (
    ActiveCommitment,
    AwaitedElection,
    Cabinet,
    DisputeSpan,
    ForbiddenEvent,
    Government,
    Lapse,
    RecordedBallot,
    Setback,
    Sitting,
    Withdrawal,
    steps_deciding_on,
)
from formateur.record.state.tenure import Tenure
from formateur.voting.chamber import Composition
from formateur.voting.scalars import Source
lazy from formateur.record.period import Formation, Period
lazy from formateur.record.polity import Polity


@dataclass(frozen=True, eq=False)
class Situation:
    """The state of a polity at the end of a day, from the events that were public by then.

    Get one from `Polity.on` or `Formation.on`. Annulled events stay in ``entries`` and ``votes``,
    marked as such, and have no effect on any other attribute.

    Attributes
    ----------
    period
        The internal range of days that it belongs to; see `polity` and `formation`.
    day
        The day at whose end it holds.
    known
        Only events that were public by this day count; a later day than ``day`` gives hindsight.
    constitution, procedure
        The rules over time, and those in force on ``day``.
    rulings
        The rules that a court has set for this period alone, oldest first.
    state
        The state of the procedure: pending steps, office holders, mandates and attempts.
    parties, blocs
        By id, with the names and members of the day.
    people, sources
        Those that the state and the events of this period refer to, by id.
    customs
        Those that the file of a followed formation has stated.
    seats
        By party id, then by group or chamber; the key is ``""`` for an undivided first chamber.
    vacant
        The vacant seats, by the same inner keys.
    commitments
        Those in force, by id.
    candidates
        By step id, then by person id: the event that nominated them.
    withdrawn
        The event of each withdrawal, by (person, step); the step is None for all steps.
    barred
        The ruling that bars somebody, by (person, office); the office is ``""`` for all offices.
    suspended
        The ruling that suspends somebody, by person id.
    sittings
        Those called for ``day`` or later, and not yet held.
    votes
        The votes and inquorate sittings of this period so far, oldest first, however they are
        written: each with its ``day``, ``purpose``, ``outcome``, ``tally`` and ``entry``.
    tenure
        How the government holds office: with ``full powers``, as a ``stand-in``, newly
        ``appointed`` with a step to go, ``outgoing``, or with its head's office ``vacant``.
    contests
        The challenges that are still before a court.
    cabinet, incoming
        The cabinet in office, and one that is named or agreed but not yet in office.
    entries
        The events of this period so far, oldest first.
    forbidden
        The events that the constitution did not allow, each with the reason.
    commitment_versions
        The terms of a commitment after each event about it, by `Entry.key`.
    head_of_state
        A person's id; None if it is not on record.
    basis
        The latest event on which each fact rests, such as the seats or the cabinet.
    schedule
        The events that set dates to come.
    setback
        The gravest ``fate`` of the cabinet in office, such as ``lost vote``, with its ``entry``;
        None if none is on record.
    requested_day
        The day that was asked for, if the record ends before it; otherwise None.
    gap
        The days of which only a user's events are known: ``after`` one day, ``until`` another.
    unreported_sittings
        Those that were called for a past day of the gap, and have no outcome on record.
    disputes
        Those of this period, oldest first: each ``dispute`` with its ``entry``, and the day
        ``until`` which it lasted, which is None while it is open.
    lapses
        The commitments that a later event of this period has ended without a ``lifts``, oldest
        first: each as it ``was``, the ``part`` that ended, and that event as the ``cause``.
    late_events
        The events of this period that came after their deadline, each with that deadline.
    leaders
        By party, the latest event that says who leads it.
    claims
        By bloc or party, the ``seats`` that it claims beside those that are ``counted``, and the
        ``entry`` that says so. A claim ends when the counted seats change.
    election_count
        The event with the latest figures of the last election: the election itself, or a newer
        count. None if no election is on record.

    Examples
    --------
    >>> import formateur as fm
    >>> eve = fm.load("Iraq").on("2022-02-06")
    >>> eve.stage, eve.composition().whole.members, eve.name(eve.resolve_name("KDP"))
    ('president', 329, 'KDP')
    """

    period: Period = field(repr=False)
    day: date
    known: date
    constitution: Constitution = field(repr=False)
    procedure: Procedure = field(repr=False)
    rulings: tuple[Amendment, ...] = field(repr=False)
    state: State = field(repr=False)
    people: Mapping[str, Person] = field(repr=False)
    sources: Mapping[str, Source] = field(repr=False)
    customs: tuple[Custom, ...] = field(repr=False)
    parties: Mapping[str, Party] = field(repr=False)
    seats: Mapping[str, Mapping[str, int]] = field(repr=False)
    vacant: Mapping[str, int] = field(repr=False)
    blocs: Mapping[str, Bloc] = field(repr=False)
    commitments: Mapping[str, ActiveCommitment] = field(repr=False)
    candidates: Mapping[str, Mapping[str, Entry]] = field(repr=False)
    withdrawn: Mapping[Withdrawal, Entry] = field(repr=False)
    barred: Mapping[tuple[str, str], Entry] = field(repr=False)
    suspended: Mapping[str, Entry] = field(repr=False)
    sittings: tuple[Sitting, ...] = field(repr=False)
    votes: tuple[HeldVote, ...] = field(repr=False)
    tenure: Tenure = field(repr=False)
    contests: tuple[Entry, ...] = field(repr=False)
    cabinet: Cabinet = field(repr=False)
    incoming: Cabinet = field(repr=False)
    entries: tuple[Entry, ...] = field(repr=False)
    forbidden: tuple[ForbiddenEvent, ...] = field(repr=False)
    commitment_versions: Mapping[tuple[str, int], Commitment] = field(repr=False)
    head_of_state: str | None = field(repr=False)
    basis: Mapping[Subject, Entry] = field(repr=False)
    schedule: tuple[Entry, ...] = field(repr=False)
    setback: Setback | None = field(default=None, repr=False)
    requested_day: date | None = field(default=None, repr=False)
    gap: RecordGap = field(default=NO_GAP, repr=False)
    unreported_sittings: tuple[Sitting, ...] = field(default=(), repr=False)
    disputes: tuple[DisputeSpan, ...] = field(default=(), repr=False)
    lapses: tuple[Lapse, ...] = field(default=(), repr=False)
    late_events: tuple[tuple[Entry, StartedDeadline], ...] = field(default=(), repr=False)
    leaders: Mapping[str, Entry] = field(default_factory=dict, repr=False)
    claims: Mapping[str, SeatClaim] = field(default_factory=dict, repr=False)
    election_count: Entry | None = field(default=None, repr=False)

    def __repr__(self) -> str:
        return f"<Situation of {self.period.id} on {self.day}: {self.stage or 'nothing pending'}>"

    @property
    def polity(self) -> Polity:
        """The polity that it belongs to."""
        return self.period.polity

    @property
    def formation(self) -> Formation | None:
        """The formation of a government that is followed on this day; None if none is."""
        return cast("Formation", self.period) if self.period.is_day_by_day else None

    def on(self, day: date | str, *, known: date | str | None = None) -> Situation:
        """Return the situation of the same polity on another day; see `Formation.on`."""
        return self.period.on(day, known=known)

    def procedure_on(self, day: date, without: Collection[str] = ()) -> Procedure:
        """Return the procedure in force on a day, as far as it is known in this situation.

        ``without`` has the ids of amendments or rulings to leave out.
        """
        return self.constitution.on(day, known=self.known, without=without, rulings=self.rulings)

    def rules_on(self, day: date) -> tuple[Amendment, ...]:
        """Return the amendments in force on a day, those for this formation alone last."""
        return (*self.period.constitution.amendments_on(day, self.known), *self.rulings)

    @property
    def track(self) -> Track | None:
        """The track that leads to a government; failing that, the first one pending."""
        return self.state.government_track(self.procedure) or next(iter(self.state.tracks), None)

    @property
    def awaits_government(self) -> bool:
        """True from an election or a fall until the next government has its powers.

        Examples
        --------
        >>> import formateur as fm
        >>> kosovo = fm.load("Kosovo")
        >>> kosovo.on("2020-03-24").awaits_government, kosovo.on("2020-03-25").awaits_government
        (False, True)
        """
        return self.tenure.awaits_government

    @cached_property
    def ballots(self) -> tuple[RecordedBallot, ...]:
        """Those of the ``votes`` whose rule is on record, each with that rule and its chamber."""
        return tuple(vote.ballot for vote in self.votes if vote.ballot)

    @property
    def last_vote(self) -> HeldVote | None:
        """The latest of the ``votes`` that no court has annulled.

        :meta private:
        """
        return next((vote for vote in reversed(self.votes) if not vote.annulled), None)

    @property
    def votes_today(self) -> list[HeldVote]:
        """The ``votes`` of ``day`` itself, in order.

        :meta private:
        """
        return [vote for vote in self.votes if vote.day == self.day]

    @property
    def ballots_today(self) -> list[RecordedBallot]:
        """The ballots and inquorate sittings of ``day`` itself, in order."""
        return [ballot for ballot in self.ballots if ballot.day == self.day]

    @property
    def head_elect(self) -> str | None:
        """Who has been elected to lead the government by a ballot that awaits their oath.

        :meta private:
        """
        if not self.awaits_government or self.state.tracks or not self.ballots:
            return None
        last, office = self.ballots[-1], self.procedure.leading_office or ""
        if office not in self.state.filled or not getattr(last.entry.what, "awaits_oath", False):
            return None
        return last.elected or last.candidate or self.state.holders.get(office)

    @property
    def is_formed_today(self) -> bool:
        """True if a formation came to its end that day, with a government."""
        return self.state.government_since == self.day and self.state.formation_start is not None

    @cached_property
    def eve(self) -> Situation:
        """The situation on the day before; on the first day of a period, on that day itself."""
        return eve_of(self.day, self)

    @property
    def stage(self) -> str | None:
        """Id of the step that is pending on the way to a government; None if none is."""
        return self.track.step if self.track else None

    @property
    def government(self) -> Government:
        """The head of government and the cabinet; during a formation, the outgoing ones.

        Examples
        --------
        Iraq had an outgoing government for more than a year:

        >>> import formateur as fm
        >>> government = fm.load("iraq-2021").on("2022-02-06").government
        >>> government.head, government.since, government.acting
        ('kadhimi', datetime.date(2020, 5, 7), True)
        """
        return _government_of(self)

    def has_suffered(self, gravity: Gravity) -> bool:
        """True if the cabinet's ``setback`` is at least so grave.

        :meta private:
        """
        return self.setback is not None and self.setback.gravity >= gravity

    @property
    def is_past(self) -> bool:
        """True if the polity's record is kept beyond this day."""
        # A single file does not claim to reach the present.
        return not self.polity.is_single_file and self.day < self.period.kept_until

    @property
    def has_only_leader(self) -> bool:
        """True if who led is all that the polity's record has for this day."""
        return self.polity.has_only_leader(self.day)

    @property
    def collegium(self) -> str | None:
        """The name of the executive, if it is a council of equals that no vote can remove."""
        return self.polity.file.head_of_government.collegium

    @property
    def is_led_by_head_of_state(self) -> bool:
        """True if the head of state rules over the head of government."""
        office = self.period.header.head_of_state
        if office is None or self.day < (office.leads_since or date.min):
            return False
        # "Interim Prime Minister" is the usual office, and no title of another ruler.
        title, usual = self.leader_title, self.polity.file.head_of_government.title
        return office.leads and (title is None or title.endswith(f" {usual}"))

    @property
    def leader_title(self) -> str | None:
        """The leader's title if their office is not today's head of government; else None."""
        entry = self.basis.get(Subject.GOVERNMENT)
        return getattr(entry.what, "title", None) if entry else None

    @property
    def state_name(self) -> str:
        """The polity's name as it stands in a sentence, or its predecessor's: the Soviet Union."""
        entry, predecessor = self.basis.get(Subject.GOVERNMENT), None
        if entry and not self.follows_election:
            predecessor = getattr(entry.what, "state", None)
        return predecessor or self.polity.file.former_name_on(self.day) or self.procedure.country

    @property
    def has_party_cabinet(self) -> bool:
        """True if the cabinet's parties are on record, and it is not one of experts.

        :meta private:
        """
        entry = self.basis.get(Subject.GOVERNMENT)
        is_of_experts = entry is not None and getattr(entry.what, "experts", False)
        return bool(self.cabinet.parties) and not is_of_experts

    @property
    def is_presidential(self) -> bool:
        """True if the people elect the head of government, and no motion can remove them."""
        return not self.procedure.formation_motions and self.procedure.has_direct_election

    @property
    def are_steps_unknown(self) -> bool:
        """True if a government is awaited, and the steps towards it are not on record."""
        if self.period.is_day_by_day or self.head_elect:
            return False
        return self.awaits_government and not (self.state.tracks or self.state.dissolution)

    @property
    def follows_election(self) -> bool:
        """True if a government is awaited after an election, and not after a fall.

        :meta private:
        """
        election = self.state.election_day
        is_since_election = election is not None and self.state.formation_start == election
        return self.awaits_government and is_since_election

    @property
    def may_skip_steps(self) -> bool:
        """True if a user may record an outcome on this day without the steps that lead to it."""
        return may_skip_steps(self.period, self.day, self.tenure)

    def open_for_assumptions(self) -> Situation:
        """Return it so that assumed events may skip steps, if no later day is on record.

        :meta private:
        """
        if self.is_past or not self.period.header.as_of or self.gap.assumed_from <= self.day:
            return self
        period = replace(self.period, gap=replace(self.period.gap, assumed_from=self.day))
        return replace(self, period=period, gap=replace(self.gap, assumed_from=self.day))

    @property
    def missed_election(self) -> date | None:
        """The past day by which an election was to be held, if its result is not on record."""
        election = awaited_election(self)
        return election.day if election and election.day < self.day else None

    @property
    def added_entries(self) -> tuple[Entry, ...]:
        """The events of users and the assumptions that it rests on, oldest first."""
        return tuple(entry for entry in (*self.period.earlier, *self.entries) if entry.is_own)

    @property
    def result_day(self) -> date | None:
        """The day on which the seats of the last election were, or will be, first reported.

        After a newer count, it is the day of that count.

        :meta private:
        """
        election, latest = self.basis.get(Subject.ELECTION), self.election_count
        if latest and latest is not election:
            return latest.day
        if election and election.event.known:
            return election.event.known
        return self.state.election_day

    @property
    def not_called(self) -> int:
        """The seats of the last election that are not yet called; 0 once the count is complete.

        They belong to no party and are not vacant, so a majority is still that of all seats.
        """
        return self.election_count.what.seats_not_called if self.election_count else 0

    @property
    def is_counting(self) -> bool:
        """True while some or all seats of the first chamber await the count of an election.

        :meta private:
        """
        election = self.basis.get(Subject.ELECTION)
        if election is None:
            return False
        if self.not_called:  # until an elected chamber sits, the old one may count
            return Subject.SEATS in election.what.subjects_on(self.day)
        if election.fully_known <= self.known:
            return False
        return not self.composition().parties

    @property
    def abolition(self) -> Entry | None:
        """The dissolution by force or decree that has left the polity without a parliament.

        :meta private:
        """
        entry = self.basis.get(Subject.SEATS)
        return entry if entry and entry.event.kind == "dissolves" else None

    @property
    def days_since_election(self) -> int:
        """Days since the election, or since the record began if none is known; that day is 0."""
        return (self.day - (self.state.election_day or self.period.begins)).days

    @cached_property
    def valid_entries(self) -> tuple[Entry, ...]:
        """The ``entries`` that no court has annulled, oldest first, without mere background."""
        return tuple(entry for entry in self.entries if not (entry.annulled or entry.is_background))

    @property
    def deadlines(self) -> tuple[StartedDeadline, ...]:
        """Deadlines that have started in this formation, by due day."""
        return tuple(
            replace(deadline, is_unseen=True) if self.gap.hides(deadline) else deadline
            for deadline in started_deadlines(self.state, self.procedure)
        )

    @property
    def options(self) -> tuple[Option, ...]:
        """What may happen next, by whom, until when, under which article."""
        return available_options(self.state, self.procedure)

    def composition(
        self, step: str | None = None, procedure: Procedure | None = None
    ) -> Composition:
        """Return the size, groups and seats by party of the chamber that votes at a step.

        Parameters
        ----------
        step
            A step's id or ``motions.ID``; by default the first chamber is returned.
        procedure
            The rules that define the chamber; by default those of ``day``.

        Raises
        ------
        KeyError
            If the procedure has no such step or motion.
        """
        procedure = procedure or self.procedure
        chamber = next(iter(procedure.chambers))
        if step:
            chamber = procedure.chamber_of(procedure.elements[step])
        if procedure is self.procedure:
            return self.chamber(chamber)
        return build_composition(procedure, chamber, self.parties, self.seats, self.vacant)

    def unknown_chambers(self, chamber: str) -> list[str]:
        """Return a chamber, or those parts of a joint sitting, whose seats are not all known."""
        parts = self.procedure.chambers[chamber].joins or [chamber]
        counting = house_ids(self.procedure)[0] if self.is_counting else None
        return [part for part in parts if part == counting or not self.chamber(part).parties]

    def chamber(self, name: str) -> Composition:
        """Return a chamber by its id; it has no parties if its seats are not on record."""
        return self._chambers[name]

    @cached_property
    def _chambers(self) -> Mapping[str, Composition]:
        return {
            name: build_composition(self.procedure, name, self.parties, self.seats, self.vacant)
            for name in self.procedure.chambers
        }

    def seats_of(self, party: str) -> int:
        """Return a party's seats, summed over all chambers; 0 for an unknown id."""
        return sum(self.seats.get(party, {}).values())

    def lower_seats_of(self, party: str) -> int:
        """Return a party's seats without those in a second chamber that forms no government."""
        return self.seats_of(party) - self.seats.get(party, {}).get(UPPER, 0)

    def bloc_seats(self, bloc: str) -> int:
        """Return the seats of a bloc's parties and independents, counted as `lower_seats_of`."""
        return count_members(self.blocs[bloc].members, self.lower_seats_of)

    def seats_in(self, composition: Composition, actor: str) -> int:
        """Return the seats of a party or bloc in one chamber only."""
        return count_members(self.members_of(actor), composition.seats_of)

    def seats_by_party(self, chamber: Composition, actors: Iterable[str]) -> Counter[str]:
        """Return the seats by party of some parties and blocs, with no member counted twice.

        :meta private:
        """
        seats = Counter[str]()
        for actor in actors:
            for party, number in self.members_of(actor).items():
                seats[party] += number or chamber.seats_of(party)
        return seats & Counter(chamber.parties)

    def members_of(self, actor: str) -> Membership:
        """Return a bloc's members, or a party itself: None for a whole party, else a number."""
        return self.blocs[actor].members if actor in self.blocs else {actor: None}

    def parties_of(self, actors: Iterable[str]) -> tuple[str, ...]:
        """Return the ids of some parties and blocs with each bloc expanded, without repeats."""
        return tuple(dict.fromkeys(party for actor in actors for party in self.members_of(actor)))

    def side_of(self, party: str) -> str | None:
        """Return ``"cabinet"`` or ``"support"`` for a party of the government, else None."""
        if party in self.parties_of(self.cabinet.parties):
            return "cabinet"
        if party in self.parties_of(self.cabinet.support):
            return "support"
        return None

    @property
    def power_sharing_parties(self) -> tuple[str, ...]:
        """The two parties that lead a sitting government jointly by law; mostly there are none.

        They are the largest, and the largest of another group. If either resigns its office, the
        other's ends too (Northern Ireland Act 1998, ss. 16A and 16B).

        :meta private:
        """
        if self.procedure.joint_office is None or self.awaits_government:
            return ()
        largest: dict[str | None, str] = {}
        for party in sorted(self.parties_of(self.cabinet.parties), key=self.seats_of, reverse=True):
            largest.setdefault(self.parties[party].group, party)
        return tuple(largest.values())[:2]

    def cabinet_for(self, actors: Iterable[str]) -> Cabinet:
        """Return the cabinet that is meant if the parties or blocs ``actors`` join or leave.

        That is the incoming one, unless they belong only to the one in office.
        """
        incoming, sitting = self.incoming, self.cabinet
        if not incoming.parties or (incoming.agreed and not self.awaits_government):
            return sitting
        parties = set(self.parties_of(actors))
        in_office = parties.intersection(self.parties_of(sitting.parties + sitting.support))
        in_incoming = parties.intersection(self.parties_of(incoming.parties + incoming.support))
        return sitting if in_office and not in_incoming else incoming

    def name(self, actor: str) -> str:
        """Return the display name for the id of a bloc, party, person or office.

        Any other id is returned with spaces for its underscores.
        """
        if actor in self.blocs:
            return self.blocs[actor].name
        if actor in self.parties:
            return self.parties[actor].label
        if actor in self.people:
            return self.people[actor].name
        if actor in self.procedure.offices:
            return self.procedure.offices[actor].name
        if party := self.period.known_parties.get(actor):  # an old count may name one that is gone
            return party.on(self.day).label
        return actor.replace("_", " ")

    def sources_of(self, entry: Entry) -> dict[str, Source]:
        """Return the sources of an event by id; as ``iraq-2021/ID`` if a later file reuses the id.

        :meta private:
        """
        found = {}
        for name in entry.event.all_sources:
            key = f"{entry.formation}/{name}"
            key = key if key in self.sources else name
            if source := self.sources.get(key) or self.polity.sources.get(name):
                found[key] = source
        return found

    def resolve_name(self, text: str) -> str:
        """Return the id of the party, bloc or person with a name or alias; else ``text`` itself.

        Capitals, diacritics, punctuation and a leading "the" are ignored.

        Raises
        ------
        ModelError
            If the name fits two of them equally well; the message has both.
        """
        return self.party_names.resolve(text)

    @cached_property
    def party_names(self) -> PartyNames:
        """The index of the day's party names, which is internal.

        :meta private:
        """
        return PartyNames(self)

    def name_with_article(self, actor: str) -> str:
        """Return an actor's name as it stands in a sentence, with its article if it has one."""
        definition = self.blocs.get(actor) or self.parties.get(actor)
        if definition and definition.article:
            return f"{definition.article} {self.name(actor)}"
        return self.name(actor)

    def members_in(self, party: str, composition: Composition) -> frozenset[int]:
        """Return the numbers of those members of ``party`` who sit in ``composition``.

        A party's members are numbered from 1 through all chambers: with 10 deputies and 4
        senators, the senators are 11 to 14.
        """
        first = next(iter(self.procedure.chambers)) in (composition.chamber, *composition.groups)
        members, last = set[int](), 0
        for key, number in self.seats.get(party, {}).items():
            if key == composition.chamber or key in composition.groups or (key == "" and first):
                members.update(range(last + 1, last + number + 1))
            last += number
        return frozenset(members)

    def is_vacant(self, office: str) -> bool:
        """Return whether an office is known to be vacant; False if the record never names it."""
        return office in self.state.holders and self.state.holders[office] is None

    def disqualifying_entry(self, person: str, office: str | None) -> Entry | None:
        """Return the event since which somebody cannot get an office (None: lead a cabinet).

        That is a ruling which bars them, their withdrawal or death, or the last vote on them that
        the law allows. None if they still can be elected.
        """
        office = office or self.procedure.leading_office
        steps = steps_deciding_on(self.procedure, office)
        bars = (self.barred.get((person, key)) for key in (office or "", ""))
        withdrawals = (self.withdrawn.get((person, step)) for step in (None, *steps))
        entry = next(filter(None, (*bars, *withdrawals)), None)
        return entry or _last_allowed_vote(self, person, steps)

    def nominees_at(self, step: str) -> Mapping[str, Entry]:
        """Return the nominating event of each candidate at a step, by person id.

        A nomination without a step counts at every vote on a person or for an office.
        """
        own, definition = self.candidates.get(step, {}), self.procedure.steps.get(step)
        if definition is None or definition.kind != "ballots":
            return own
        if definition.fills is None and definition.votes_on not in ("nominee", "candidates"):
            return own
        return {**self.candidates.get("", {}), **own}

    def nominees_in_question(self, step: str | None = None) -> tuple[str, ...]:
        """Return who is up for a vote that is called or pending; with ``step``, only at that one.

        A nominee counts for any step until a sitting is called, since the vote may be steps away.
        """
        called = [
            sitting.candidate
            for sitting in self.sittings
            if sitting.step in self.procedure.steps and step in (None, sitting.step)
        ]
        pending = [track.nominee for track in self.state.tracks]
        return tuple(dict.fromkeys(person for person in called + pending if person))

    @property
    def nominee(self) -> str | None:
        """Whom the pending step is about: a formateur, an informateur or a nominee for an office.

        :meta private:
        """
        return self.track.nominee if self.track else None

    @property
    def formateur(self) -> str | None:
        """Who holds the mandate to form a government; None if nobody does.

        An informateur, after whom somebody else is still to get a mandate, does not count.

        :meta private:
        """
        track = self.track
        if track is None or (
            self.procedure.is_before_mandate(track.step) and not track.is_informal
        ):
            return None
        return track.nominee

    @property
    def designated_head(self) -> str | None:
        """Who is elected, agreed on or asked to lead the next government; None if nobody is.

        :meta private:
        """
        return self.head_elect or self.incoming.under or self.formateur

    def candidate_of(self, actors: Iterable[str]) -> str | None:
        """Return the `formateur`, or else the only candidate to lead, among some parties' people.

        Those are their members, and whom they have put forward to lead.

        :meta private:
        """
        parties, people = self.parties_of(actors), self.people
        own = {key for key, person in people.items() if person.party in parties}
        steps = steps_deciding_on(self.procedure, self.procedure.leading_office)
        for step in ("", *steps):  # a nomination need not name its step
            for person, entry in self.candidates.get(step, {}).items():
                if set(self.parties_of(getattr(entry.what, "by", ()))).intersection(parties):
                    own.add(person)
        if self.formateur in own:
            return self.formateur
        standing: set[str] = set()
        for step in steps:
            standing |= own.intersection(self.candidates_at(step))
        return standing.pop() if len(standing) == 1 else None

    def leader_of(self, cabinet: Cabinet) -> str | None:
        """Return who is to lead a ``cabinet``: whom it names, or else its parties' candidate.

        :meta private:
        """
        return cabinet.under or self.candidate_of(cabinet.parties)

    def party_of(self, person: str | None) -> str | None:
        """Return a person's party; None if they have none, or it is not on record.

        :meta private:
        """
        known = self.people.get(person or "")
        return known.party if known else None

    def may_lead_incoming(self, person: str | None) -> bool:
        """True if a cabinet is ``incoming``, and nothing on record makes a person its rival.

        :meta private:
        """
        cabinet, who = self.incoming, self.people.get(person or "")
        if not cabinet.parties or who is None:
            return False
        if person == self.leader_of(cabinet):
            return True
        if who.party in self.parties_of(cabinet.parties):
            return True
        return cabinet.under is None and who.party is None

    def candidates_at(self, step: str) -> tuple[str, ...]:
        """Return the ids of a step's candidates, without those barred, withdrawn or eliminated."""
        office = self.procedure.steps[step].fills if step in self.procedure.steps else None
        if step in steps_deciding_on(self.procedure, self.procedure.leading_office):
            office = self.procedure.leading_office  # a mandate fills no office, but leads to it
        return tuple(
            person
            for person in _qualified_candidates(self, step) or self.nominees_at(step)
            if self.barred.keys().isdisjoint({(person, office or ""), (person, "")})
            and self.withdrawn.keys().isdisjoint({(person, step), (person, None)})
        )


def _government_of(situation: Situation) -> Government:
    """Return who governs in ``situation``, since when, and whether only as a caretaker."""
    if situation.tenure is Tenure.VACANT:
        return Government(None, None, None, acting=True, cabinet=situation.cabinet)
    state = situation.state
    last = state.heads[-1] if state.heads else HeadOfGovernment(None)
    who = last.who if last.who in situation.people else None
    since = last.since
    for tenure in reversed(state.heads):  # back to the first of their consecutive tenures
        if not who or tenure.who != who:
            break
        since = tenure.since
    if len(state.heads) > 1 and last.who is None and state.heads[-2].who is None:
        since = None  # one unnamed head after another may be the same person
    is_suspended = situation.tenure is Tenure.STAND_IN and situation.has_suffered(Gravity.FALLEN)
    is_acting = situation.tenure is Tenure.OUTGOING or is_suspended
    return Government(who, since, last.since, is_acting, situation.cabinet)


def _last_allowed_vote(situation: Situation, person: str, steps: Iterable[str]) -> Entry | None:
    """Return the last vote on somebody, if the law allows no more on them at these steps."""
    definitions, state = situation.procedure.steps, situation.state
    limited = [name for name in steps if (tries := definitions[name].tries) and tries.per_candidate]
    if not all(state.is_candidate_exhausted(definitions[name], name, person) for name in limited):
        return None
    held = [
        ballot
        for ballot in reversed(situation.ballots)
        if ballot.step in limited and not ballot.annulled
    ]
    # The latest ballot that names them; failing that, the latest that was held at all.
    held.sort(key=lambda ballot: (not ballot.has_candidate(person), not ballot.held))
    return held[0].entry if held else None


def _qualified_candidates(situation: Situation, step: str) -> tuple[str, ...]:
    """Return who may stand at the ballot that is due, if the one before has decided that.

    These are the same as before, the first two, or all but the last, with everybody who is tied
    for the last place that is let through: two who share the fewest votes both stay.
    """
    track, definition = situation.state.track_at(step), situation.procedure.steps.get(step)
    if track is None or definition is None:
        return ()
    if not definition.ballots or definition.each_sitting == "restart":
        return ()
    previous, due = track.candidates, definition.ballots[track.ballot_index(definition)]
    if due.candidates == "open" or not previous:
        return ()
    held = (
        ballot.tally.votes
        for ballot in reversed(situation.ballots)
        if ballot.held and ballot.step == step and not ballot.annulled
    )
    votes = {name: figure.used or 0 for name, figure in next(held, {}).items()}
    min_votes = min(votes.get(name, 0) for name in previous[: due.candidate_limit(len(previous))])
    return tuple(name for name in previous if votes.get(name, 0) >= min_votes)


def awaited_election(situation: Situation) -> AwaitedElection | None:
    """Return the election that has been set or must follow a dissolution, and has no result yet."""
    for entry in situation.schedule:
        if day := entry.what.polling_day:
            return AwaitedElection(day, entry)
    dissolution = situation.state.dissolution
    if dissolution and dissolution.election_due:
        return AwaitedElection(dissolution.election_due, None)
    return None


def eve_of(day: date, situation: Situation) -> Situation:
    """Return the situation before a ``day``, but none before the period of ``situation``."""
    return situation.on(max(day - timedelta(days=1), situation.period.begins))


def may_skip_steps(period: Period, day: date, tenure: Tenure) -> bool:
    """Return whether an added or assumed outcome of ``day`` needs none of the steps before it.

    That holds after the record of ``period`` ends. If it is not followed day by day, it also holds
    while a government is awaited, as the ``tenure`` says.
    """
    if period.gap.follows_record(day):
        return True
    return tenure.awaits_government and not period.is_day_by_day


def require_situation(value: object) -> None:
    """Raise ``TypeError``, with the remedy, if a public function is given no `Situation`."""
    if not isinstance(value, Situation):
        remedy = "call .on(day) on what load() returns, as in load('Iraq').on('2022-02-06')"
        if hasattr(value, "after"):
            remedy = "pass the scenario's .after"
        raise TypeError(f"a Situation is needed, not a {type(value).__name__}; {remedy}")
