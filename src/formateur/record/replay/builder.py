"""The state builder, which applies a polity's events and missed deadlines in order.

Each kind of event in ``events/`` defines its own effect. This module holds the state they change.

The builder goes on from the day before a range. For each event it applies the deadlines that were
missed before that day, then the event, and then what follows without an event of its own. In
Germany in 2025, a coalition agreement names an *incoming* cabinet, while the old one stays on:

>>> import formateur as fm
>>> builder = StateBuilder(fm.load("Germany").formation("germany-2025"), known=date.max)
>>> eve = builder.apply_until(date(2025, 5, 5)).situation()
>>> eve.government.head, eve.cabinet.parties, eve.incoming.parties
('scholz', ('spd', 'gruene'), ('cdu', 'csu', 'spd'))

The next day a ballot elects Merz. The ballot names no cabinet, but the builder sees that the head
of government has changed, and puts the incoming cabinet into office:

>>> after = builder.apply_until(date(2025, 5, 6)).situation()
>>> after.government.head, after.cabinet.parties, after.incoming.parties
('merz', ('cdu', 'csu', 'spd'), ())

An event that the constitution does not allow is listed in ``forbidden``, and the replay goes on.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from copy import copy
from dataclasses import replace
from datetime import date, timedelta
from typing import Any, Self

from formateur.constitution import engine
from formateur.constitution.ballots import regain_confidence
from formateur.constitution.deadlines import StartedDeadline
from formateur.constitution.procedure import Amendment, Procedure
from formateur.constitution.state import UNRECORDED_CAUSE, Context, HeadOfGovernment, State
from formateur.errors import ModelError, ProcedureError
from formateur.record.model.commitment_terms import Commitment
from formateur.record.model.commitments import Custom
from formateur.record.model.event import Entry, Rank, Subject, is_earlier, names_in, sort_entries
from formateur.record.model.fates import COUP_DAYS, VACANCY_DAYS, Fate, Gravity
from formateur.record.model.ranges import ONE_DAY
from formateur.record.model.schema import Party, Person, split_of
from formateur.record.replay import lapses, overtaken
from formateur.record.replay.annulments import annulment_dates
from formateur.record.replay.deadline_watch import DeadlineWatch, is_met_late
from formateur.record.replay.first_day import begin_period
from formateur.record.replay.handover import Before, change_government
from formateur.record.replay.lapses import Coalition, PledgeEnd, ended_part
from formateur.record.replay.snapshots import Snapshot
from formateur.record.replay.unwatched import end_before
from formateur.record.situation import Situation, may_skip_steps
from formateur.record.state.blocs import Bloc, SeatClaim, count_members
from formateur.record.state.chambers import UPPER, build_composition, without_first_chamber
from formateur.record.state.gaps import NO_GAP, RecordGap
from formateur.record.state.held_votes import HeldVote, add_vote
from formateur.record.state.situation_parts import (
    ActiveCommitment,
    Cabinet,
    DisputeSpan,
    ForbiddenEvent,
    Lapse,
    RecordedBallot,
    Setback,
    Sitting,
    Withdrawal,
    steps_deciding_on,
)
from formateur.record.state.tenure import Tenure, tenure_of
from formateur.voting.chamber import Composition
from formateur.voting.references import ReferenceKind
from formateur.voting.scalars import Source
from formateur.voting.tally import Figure
lazy from formateur.record.period import Period

# The attributes that are no part of the state: where the builder stands, and what it has at hand.
POSITION = frozenset({"period", "known", "without", "entries", "position"})
AT_HAND = frozenset(
    {"opened", "constitution", "people", "sources"}
    | {"_compositions", "_composed_from", "_named_parties", "_named_from"}
)
# What ``annul`` does not replace: the position in the record, and what the record says.
KEPT_ON_ANNULMENT = POSITION | {"applied", "votes", "forbidden", "commitment_versions"}
PARTIES = (ReferenceKind.PARTY, ReferenceKind.ACTOR, ReferenceKind.SEATED)


def replay_before(period: Period, known: date = date.max) -> Snapshot:
    """Return the state in which a ``period`` begins, from what was public by ``known``."""
    polity, eve = period.polity, period.begins - ONE_DAY
    if eve < polity.begins:
        return {"disclosures": ()}
    previous = polity.period_on(eve)
    builder = previous.replay.begin(known).apply_until(eve)
    days = {*builder.disclosures, *(public for _, public in previous.late_reports)}
    builder.disclosures = tuple(sorted(day for day in days if day > eve))
    end_before(period, builder)
    return {key: value for key, value in vars(builder).items() if key not in POSITION | AT_HAND}


class StateBuilder:
    """Applies a period's events in order; ``apply_until`` may be called again with a later day.

    Parameters
    ----------
    period
        The range of days, whose state on the day before comes from the earlier ones.
    known
        Events that became public after this day are left out.
    without
        The annulled events, which are skipped, by `Entry.key`; each with the day of the ruling.
    """

    def __init__(
        self, period: Period, known: date, without: Mapping[tuple[str, int], date] | None = None
    ) -> None:
        self.period, self.without, self.position = period, without, 0
        self.as_known_on(known)
        self.constitution = period.rules  # resized when an election changes the chamber
        self.opened = period.begins
        self.day = min([period.begins, *(entry.day for entry in period.opening_entries)])
        self.disclosures: tuple[date, ...] = ()  # when secrets from before the period come out
        self.people: Mapping[str, Person] = {}  # the record's `named_people`, and the users'
        self.sources: Mapping[str, Source] = {}  # the record's `cited`, and the users'
        self._compositions: Mapping[str, Composition] = {}
        self._composed_from: tuple[object, ...] = ()
        self._named_parties: Mapping[str, Party] = {}
        self._named_from: tuple[object, ...] = ()
        self._begin_record()
        before = period.state_before
        if known < max((period.begins - ONE_DAY, *before["disclosures"])):  # it knows too much
            before = replay_before(period, known)
        vars(self).update({key: _copied(value) for key, value in before.items()})
        begin_period(self)

    def _begin_record(self) -> None:
        """Set the state in which nothing is known yet."""
        self.state = State(heads=(HeadOfGovernment(None),), government_since=self.day)
        self.rulings: list[Amendment] = []
        self.customs: tuple[Custom, ...] = ()
        self.named_people: dict[str, Person] = {}
        self.cited: dict[str, Source] = {}
        self.parties: dict[str, Party] = {}
        self.seats: dict[str, dict[str, int]] = {}
        self.vacant = split_of(0)
        self.sizes: dict[str, int] = {}  # of the chambers on the eve, if the rules stay the same
        self.blocs: dict[str, Bloc] = {}
        self.claims: dict[str, SeatClaim] = {}
        self.commitments: dict[str, ActiveCommitment] = {}
        self.deal: Entry | None = None  # the latest agreement, unless it binds only on a condition
        self.formed_by: Entry | None = None  # what brought the government in office
        self.is_settled = True  # False until the pledges about its formation have ended
        self.filled_by: dict[str, Entry] = {}  # what has filled an office today
        self.candidates: dict[str, dict[str, Entry]] = {}
        self.withdrawn: dict[Withdrawal, Entry] = {}
        self.barred: dict[tuple[str, str], Entry] = {}
        self.suspended: dict[str, Entry] = {}
        self.sittings: list[Sitting] = []
        self.contests: list[Entry] = []
        self.disputes: list[DisputeSpan] = []
        self.leaders: dict[str, Entry] = {}
        self.basis: dict[Subject, Entry] = {}
        self.election_count: Entry | None = None
        self.schedule: dict[tuple[str, str | None], Entry] = {}
        self.head_of_state: str | None = None
        # ``outgoing`` held office before ``cabinet``; ``incoming`` is named to follow it.
        self.outgoing = self.cabinet = self.incoming = Cabinet()
        self.setback: Setback | None = None
        self.gap: RecordGap = NO_GAP
        self.deadline_watch = DeadlineWatch()
        self.begin_journal()

    def begin_journal(self) -> None:
        """Empty the lists of what has happened, which a situation has only for its own period."""
        self.applied: list[Entry] = []
        self.votes: list[HeldVote] = []
        self.lapses: list[Lapse] = []
        self.commitment_versions: dict[tuple[str, int], Commitment] = {
            active.latest.key: active.commitment
            for active in self.commitments.values()
            if not active.is_from_deal
        }
        self.forbidden: list[ForbiddenEvent] = []
        self.late_events: list[tuple[Entry, StartedDeadline]] = []

    def as_known_on(self, known: date) -> Self:
        """Go on with the events that were public by ``known``; those so far must be the same."""
        self.known = known
        self.entries = [
            entry.as_known_on(known) for entry in self.period.entries if entry.known <= known
        ]
        return self

    def copy(self) -> Self:
        """Return a builder that goes on from here by itself."""
        twin = copy(self)
        for key in vars(self).keys() - AT_HAND - {"named_people", "cited"}:  # those never change
            setattr(twin, key, _copied(getattr(self, key)))
        return twin

    def standing_names(self) -> set[str]:
        """Return the ids that the `standing_entries` name, the heads, and the profiles' sources."""
        names = names_in(self.standing_entries())
        names.update(head.who for head in self.state.heads if head.who)
        actors: list[Party | Bloc] = [*self.parties.values(), *self.blocs.values()]
        for actor in actors:
            names.update(actor.profile.sources if actor.profile else ())
        return names

    def standing_entries(self) -> tuple[Entry, ...]:
        """Return the events on which the state rests, or which still hold, oldest first."""
        entries = [*self.basis.values(), *self.schedule.values(), *self.leaders.values()]
        entries += filter(None, [self.election_count, self.setback and self.setback.entry])
        entries += [*self.barred.values(), *self.suspended.values(), *self.contests]
        entries += filter(None, [bloc.entry for bloc in self.blocs.values()])
        for active in self.commitments.values():
            entries += [active.entry, active.latest]
        return sort_entries({entry.key: entry for entry in entries}.values())

    def note_basis(self, entry: Entry, day: date) -> None:
        """Note which facts rest on ``entry`` on a ``day``."""
        subjects = entry.what.subjects_on(day)
        if Subject.ELECTION in subjects:
            self.election_count = entry
        elif self.updates_result(entry):
            self.election_count = entry
            if self.is_chamber_pending:
                return
        self.basis |= dict.fromkeys(subjects, entry)

    def updates_result(self, entry: Entry) -> bool:
        """True if ``entry`` gives newer figures for the last election."""
        last = self.election_count
        return last is not None and entry.what.updates_result(last.what)

    @property
    def is_chamber_pending(self) -> bool:
        """True if a new chamber is elected, and the old one counts until it sits."""
        election = self.basis.get(Subject.ELECTION)
        return election is not None and Subject.SEATS not in election.what.subjects_on(self.day)

    # --- time

    def apply_until(self, day: date, rank: Rank = Rank.OVERLAY) -> StateBuilder:
        """Apply every event up to the end of a day, and the consequences of missed deadlines.

        Of the day itself, only events up to ``rank`` are applied; see `Entry.order`.
        """
        self.apply_events(day, rank)
        self.advance(day)
        return self

    def apply_events(self, day: date, rank: Rank = Rank.OVERLAY) -> None:
        """Do as `apply_until`, but stop on the day of the last event."""
        last = (day, rank)
        while self.position < len(self.entries) and self.entries[self.position].order <= last:
            self.apply(self.advance_to_next())

    def advance_to_next(self) -> Entry:
        """Apply the deadlines missed before the next event, and return it unapplied."""
        entry = self.entries[self.position]
        self.advance(max(entry.day, self.day))
        return entry

    def insert(self, entry: Entry) -> None:
        """Insert an event that the period lacks after the others of its day, and apply it."""
        day, rank = entry.order
        self.apply_until(day, rank)
        self.entries.insert(self.position, entry)
        self.apply(entry)

    def advance(self, day: date) -> None:
        """Move on to ``day``, applying missed deadlines and whatever else needs no event."""
        changes = []
        if self.day < day:
            overtaken.end_decided_pledges(self, day)
            changes = [
                since for since in self.constitution.change_dates() if self.day < since < day
            ]
        for until in (*changes, day):  # each stretch of days under its own procedure
            procedure = self.procedure_on(max(self.day, until - timedelta(days=1)))
            while deadline := self.deadline_watch.next_missed(
                self.state, procedure, self.gap, until
            ):
                # A deadline that is past when an amendment brings it in takes effect only then.
                amended = [since for since in self.constitution.change_dates() if since <= self.day]
                effective_day = max(deadline.effective_date, self.opened, *amended)
                self.state = self.deadline_watch.apply_missed(
                    self.state, self.context(effective_day), deadline
                )
            self.day = max(self.day, until)
        if self.incoming.lapses and self.incoming.lapses < self.day:
            self.incoming = Cabinet()
        self._end_unrecorded_vacancy()
        # An elected chamber may have been waiting for its first sitting.
        election = self.basis.get(Subject.ELECTION)
        if election and self.basis.get(Subject.SEATS) is not election:
            election.what.take_effect_on(day, election, self)

    def _end_unrecorded_vacancy(self) -> None:
        """End a wait in which for too long nobody has held office, and no step has been pending.

        Somebody has governed meanwhile, and the record does not say who.
        """
        state, start = self.state, self.state.formation_start
        if state.government_since or start is None or start == state.election_day:
            return
        if state.tracks or state.dissolution:
            return
        is_empty = self.tenure is Tenure.VACANT or state.heads[-1].who is None
        if is_empty and (self.day - start).days > VACANCY_DAYS:
            state = replace(state, heads=(*state.heads, HeadOfGovernment(None)))
            self.state = engine.resume_government(state, self.context(self.day), start)
            self.setback = None

    # --- one event, step by step

    def apply(self, entry: Entry) -> None:
        """Apply the next event. One that is not allowed is added to ``forbidden``."""
        self.position += 1
        if self.without and entry.key in self.without:
            return
        self.applied.append(entry)
        overdue = self._admit_late_step(entry)
        before = Before(self.state, self.cabinet, self.tenure, self.leader_of(self.incoming))

        self._prepare_for(entry)
        self._apply_own_effect(entry)

        # The rest follows from the event, though no report says so.
        change_government(self, entry, before)
        overtaken.end_overtaken_pledges(self, entry, before)
        overtaken.note_decisions(self, entry, before)
        if entry.what.is_coup and self.state.dissolution:
            self._abolish_dissolved_chamber()
        self._note_lateness(entry, overdue)
        overtaken.end_nominations(self, before.state)
        overtaken.end_alliances(self, before.state)
        overtaken.end_handovers(self, before.state)
        overtaken.end_overtaken_disputes(self, before)

    def _admit_late_step(self, entry: Entry) -> list[StartedDeadline]:
        """Reopen the step of ``entry`` if a deadline has closed it; return what is overdue."""
        step = entry.what.step_taken
        if step is None:
            return []
        self.state = self.deadline_watch.reopen(self.state, step)
        return self.deadline_watch.overdue(self.state, self.procedure_on(entry.day), entry.day)

    def _prepare_for(self, entry: Entry) -> None:
        """Add the parties that ``entry`` names, and forget the dates and steps it has overtaken."""
        is_from_formation = not entry.origin
        # A formation's file declares its own parties, except those that a list of seats brings in.
        if not is_from_formation or entry.event.kind in ("count", "election"):
            self.introduce_parties(entry)
        if is_from_formation or entry.event.kind == "government":
            self._drop_reached_dates(entry.day)
        for key, dated in list(self.schedule.items()):
            if entry.event.outcome_of == getattr(dated.what, "label", ""):
                del self.schedule[key]
        has_steps = self.gap.last_step is not None and not self.gap.follows_record(entry.day)
        if has_steps and not self.tenure.awaits_government:
            self.gap = self.gap.after_wait(entry.day)

    def _drop_reached_dates(self, day: date) -> None:
        """Remove from the schedule the dates up to ``day`` that the formation's own file has set.

        Its events say what became of them. A polling day stays until the election is on record.
        """
        for key, entry in list(self.schedule.items()):
            due = getattr(entry.what, "due", None)
            if due and due.last_day <= day and not (entry.origin or entry.what.polling_day):
                del self.schedule[key]

    def _apply_own_effect(self, entry: Entry) -> None:
        """Apply what the event itself says, or note that the constitution forbids it."""
        try:
            # A polity's history may have a wait's decisive vote without the steps before it.
            may_stand_alone = entry.overlay or entry.event.kind == "ballot"
            if may_stand_alone and may_skip_steps(self.period, self.day, self.tenure):
                entry.what.apply_after_gap(entry, self)
            else:
                entry.what.apply(entry, self)
            self.note_basis(entry, entry.day)
        except (ProcedureError, ModelError) as error:
            self.forbid(entry, str(error), getattr(error, "cite", None))

    def _abolish_dissolved_chamber(self) -> None:
        """After a coup, the election for which parliament was dissolved is no longer to come."""
        decrees = (entry for entry in reversed(self.applied) if entry.event.kind == "dissolves")
        self.abolish_parliament(next(decrees, None))

    def _note_lateness(self, entry: Entry, overdue: list[StartedDeadline]) -> None:
        """Note which of the ``overdue`` deadlines ``entry`` has met, if its day is exact."""
        step = entry.what.step_taken
        if step is None or entry.event.observed:
            return
        for deadline in overdue:
            if is_met_late(deadline, step, self.state, self.context(entry.day)):
                self.late_events.append((entry, deadline))

    # --- what events use

    @property
    def tenure(self) -> Tenure:
        """How the government holds office now."""
        return tenure_of(self.state, self.cabinet, self.setback)

    def begin_formation(self) -> None:
        """Note that the next government is awaited, if no step of the procedure has done so."""
        if self.state.government_since:
            self.state = self.state.begin_formation(self.day, UNRECORDED_CAUSE)

    def seek_government(self) -> None:
        """Let talks, a deal or a candidate begin a formation, if somebody only stands in."""
        if self.tenure is Tenure.STAND_IN:
            self.begin_formation()

    def settle_dates(self, what: str, day: date) -> None:
        """Forget the dates that were set for ``what``, if they have come by a ``day``."""
        for key, entry in list(self.schedule.items()):
            due = getattr(entry.what, "due", None)
            if key[0] == what and due and due.first_day <= day:
                del self.schedule[key]

    def introduce_parties(self, entry: Entry) -> None:
        """Add, without seats, the polity's parties that an event names and the state lacks."""
        known = self.period.known_parties
        for name in _parties_named(entry, known):
            if name in known and name not in self.parties and name not in self.blocs:
                self.parties[name], self.seats[name] = known[name], split_of(0)

    def await_oath(self, before: State) -> None:
        """Undo the change of government by a ballot whose winner has yet to take the oath.

        The head of the state ``before`` the ballot stays in office. But disputes over the
        government end, and an incoming cabinet that was named for a rival is dropped.
        """
        if not self.situation().may_lead_incoming(self.state.heads[-1].who):
            self.incoming = Cabinet()
        self.end_disputes(lambda span: not span.dispute.office)
        office, elected = self.procedure_on(self.day).leading_office, self.state.heads[-1].who
        state = self.state.fill_office(office or "", elected)
        self.state = replace(state, heads=before.heads, government_since=None)

    def seats_not_called(self) -> dict[str, int]:
        """Return the seats of the chamber that await the count of its election, by group."""
        if self.election_count is None or self.is_chamber_pending:
            return {}
        result: Any = self.election_count.what  # a `SeatList`, whose module stands above this one
        return dict(result.split_not_called(self.procedure_on(self.day)))

    def clear_seats(self) -> None:
        """Take all seats out of the first chamber."""
        self.seats = {party: without_first_chamber(split) for party, split in self.seats.items()}
        self.vacant = without_first_chamber(self.vacant)

    def is_after_coup(self) -> bool:
        """True under a junta, and in the days after a coup against any leader."""
        if self.cabinet.status == "junta":
            return True
        coups = [entry.day for entry in self.applied if entry.what.is_coup]
        return bool(coups) and (self.day - coups[-1]).days <= COUP_DAYS

    def abolish_parliament(self, dissolution: Entry | None) -> None:
        """End the seats, the steps and the election to come, by a ``dissolution`` if on record."""
        self.seats = {party: split_of(0) for party in self.seats}
        self.vacant, self.sittings, self.incoming = split_of(0), [], Cabinet()
        state = self.state
        self.state = State(
            holders=state.holders, heads=state.heads, government_since=state.government_since
        )
        self.schedule.pop(("election", None), None)
        self.end_disputes(lambda _: True)
        self.basis.pop(Subject.SEATS, None)
        self.election_count = None
        if dissolution:  # it may be cited without the coup, so it must say so itself
            what = dissolution.what.model_copy(update={"abolished": True})
            event = dissolution.event.model_copy(update={"what": what})
            self.basis[Subject.SEATS] = replace(dissolution, event=event)

    def leader_of(self, cabinet: Cabinet) -> str | None:
        """Return `Situation.leader_of` a ``cabinet``; an empty one needs no situation."""
        return self.situation().leader_of(cabinet) if cabinet.parties else cabinet.under

    def coalition_of(self, cabinet: Cabinet) -> Coalition:
        """Return a ``cabinet`` that is agreed or named, with its leader."""
        return Coalition(
            self.situation(), cabinet.parties, cabinet.support, self.leader_of(cabinet)
        )

    def end_pledges(self, endings: Iterable[PledgeEnd], cause: Entry) -> None:
        """Make the ``endings`` that ``lapses.py`` has found for the event ``cause``."""
        for active, rest in list(endings):
            if rest != active.commitment and active.is_in_force(self.day):
                self.lapses.append(Lapse(active, ended_part(active.commitment, rest), cause))
                self.narrow(active, rest)

    def narrow(self, active: ActiveCommitment, rest: Commitment | None) -> None:
        """Keep only a ``rest`` of a commitment in force, with its old date; None ends it."""
        if rest is None:
            del self.commitments[active.commitment.id]
        else:
            self.commitments[rest.id] = replace(active, commitment=rest)

    def seats_of(self, actor: str) -> int:
        """Return the seats of a party or of the members of a bloc, without the upper chamber."""
        members = self.blocs[actor].members if actor in self.blocs else {actor: None}
        return count_members(members, self._lower_seats_of)

    def _lower_seats_of(self, party: str) -> int:
        split = self.seats.get(party, {})
        return sum(split.values()) - split.get(UPPER, 0)

    def has_own_bloc(self, name: str) -> bool:
        """True for a bloc of this period's days; a file may form one of an earlier file anew."""
        bloc = self.blocs.get(name)
        if bloc is None or not self.period.is_day_by_day:
            return bloc is not None
        return name in self.period.header.blocs or (bloc.since or date.min) >= self.opened

    def note_claim(self, actor: str, figure: Figure | None, entry: Entry | None = None) -> None:
        """Keep the size that ``actor`` claims, if ``figure`` gives one, beside its seats."""
        if figure and figure.used:
            self.claims[actor] = SeatClaim(actor, figure.used, self.seats_of(actor), entry)

    def is_earlier(self, entry: Entry, other: Entry) -> bool:
        """True if ``entry`` is known to precede ``other``, which has been applied."""
        return is_earlier(entry, other, self.applied)

    def end_disputes(self, is_over: Callable[[DisputeSpan], bool]) -> None:
        """End today each open dispute that ``is_over``."""
        for index, span in enumerate(self.disputes):
            if span.until is None and is_over(span):
                self.disputes[index] = replace(span, until=self.day)

    def describe_bar(self, person: str, office: str) -> tuple[str, str | None] | None:
        """Return (message, citation) for a ruling that bars a person from an office, or None."""
        ruling = self.barred.get((person, office)) or self.barred.get((person, ""))
        if ruling is None:
            return None
        cite = getattr(ruling.what, "cite", None)
        return (
            f"{person} is barred from {office or 'office'} since {ruling.day} ({cite or ''})",
            cite,
        )

    def forbid(self, entry: Entry, message: str, cite: str | None = None) -> None:
        """Record that the constitution does not allow an event."""
        self.forbidden.append(ForbiddenEvent(entry, message, cite))

    def procedure_on(self, day: date) -> Procedure:
        """Return the procedure in force on a day, with the rulings for this formation."""
        return self.constitution.on(day, known=self.known, rulings=self.rulings)

    def context(self, day: date) -> Context:
        """Return the day, the procedure and the chambers' compositions for a state transition."""
        procedure = self.procedure_on(day)
        # Most events move no seat, and a long formation is replayed for each of its days.
        inputs = (procedure, self.parties, self.seats, self.vacant)
        if inputs != self._composed_from:
            seats = {party: dict(split) for party, split in self.seats.items()}
            self._composed_from = (procedure, dict(self.parties), seats, dict(self.vacant))
            self._compositions = {
                name: build_composition(procedure, name, self.parties, self.seats, self.vacant)
                for name in procedure.chambers
            }
        return Context(day, procedure, self._compositions)

    def record_setback(self, entry: Entry) -> None:
        """Note the harm that ``entry`` does to the government, unless ``setback`` is graver."""
        fate = entry.what.fate_under(self.procedure_on(self.day))
        if fate is None:
            return
        gravity = fate.gravity
        if entry.what.leaves_powers(self):
            gravity = Gravity.THREATENED
        # A defeat that leaves a government its powers is still graver than an offer to resign.
        old = self.setback
        if old is None or (gravity, fate.gravity) >= (old.gravity, old.fate.gravity):
            head = getattr(entry.what, "who", None) or self.state.heads[-1].who
            self.setback = Setback(fate, entry, head, gravity)

    @property
    def ballots(self) -> list[RecordedBallot]:
        """Those of the ``votes`` whose rule is on record."""
        return [vote.ballot for vote in self.votes if vote.ballot]

    def record_vote(self, vote: HeldVote) -> None:
        """Add a ``vote``, unless another notation already has it.

        A government that wins one of confidence has made up for a defeat that it had outlasted.
        """
        self.votes = add_vote(self.votes, vote)
        if not vote.gives_confidence or self.setback is None:
            return
        if self.setback.fate is Fate.LOST_VOTE and not self.setback.is_fall:
            self.setback = None
            self.state = regain_confidence(self.state, self.procedure_on(self.day))

    def end_votes_on(self, motions: Collection[str | None], cause: Entry) -> None:
        """End the ``votes`` pledged on some kinds of motion, as the event ``cause`` ends it."""
        self.end_pledges(lapses.votes_on(motions, self.commitments.values()), cause)

    def call_sitting(self, called: Sitting) -> None:
        """Add a sitting, in the place of those that were called before for the same vote."""
        self.sittings = [sitting for sitting in self.sittings if not self._moves(called, sitting)]
        self.sittings.append(called)

    def _moves(self, new: Sitting, old: Sitting) -> bool:
        """True if the call of a ``new`` sitting gives an ``old`` one another day, or repeats it."""
        if new.step != old.step:
            return False
        if new.day == old.day:
            return True
        is_on_rival = new.candidate and old.candidate and new.candidate != old.candidate
        # One whose day has passed may have been held. The library calls several rounds at once.
        is_ahead = old.day >= self.day and self.is_earlier(old.entry, new.entry)
        return is_ahead and not is_on_rival

    def close_sitting(self, step: str, day: date) -> None:
        """Remove the sittings that were called for a step on or before ``day``."""
        self.sittings = [
            sitting
            for sitting in self.sittings
            if not (sitting.step == step and sitting.day <= day)
        ]

    def cancel_votes_on_government(self) -> None:
        """Drop the votes of confidence and of no confidence in a government that has fallen."""
        procedure = self.procedure_on(self.day)
        motions = (*procedure.motions_of_kind("confidence"), *procedure.motions_of_kind("censure"))
        self.sittings = [sitting for sitting in self.sittings if sitting.step not in motions]
        self.schedule.pop(("confidence vote", None), None)

    def cancel_votes_on(self, person: str) -> None:
        """Drop the sittings that were called to vote on a ``person``."""
        self.sittings = [sitting for sitting in self.sittings if sitting.candidate != person]

    def withdraw(self, who: str, step: str | None, entry: Entry) -> None:
        """Take somebody out of the race at a ``step``, or at all steps."""
        self.withdrawn[who, step] = entry
        for name, people in self.candidates.items():
            if step in (None, name):
                people.pop(who, None)
        self.cancel_votes_on(who)  # although a report seldom says so

    def clear_withdrawal(self, who: str | None, step: str, day: date) -> None:
        """Forget the withdrawal of somebody who is named again for the same office."""
        if not who or all(person != who for person, _ in self.withdrawn):
            return
        steps_for_office = {None, *_steps_for_same_office(self.procedure_on(day), step)}
        self.withdrawn = {
            key: entry
            for key, entry in self.withdrawn.items()
            if key[0] != who or key[1] not in steps_for_office
        }

    def annul(self, name: str) -> list[Entry]:
        """Mark the event with a ``name`` as annulled, and return the entries that have this name.

        The state is rebuilt by a second ``StateBuilder`` that skips all annulled events.
        """
        reached = self.entries[: self.position]
        if self.without is None:  # otherwise this is that second builder, and must start no third
            annulled = annulment_dates(reached, self.procedure_on(self.day))
            rebuilt = StateBuilder(self.period, self.known, without=annulled)
            rebuilt.entries = reached
            rebuilt.apply_until(self.day)
            vars(self).update(
                {key: value for key, value in vars(rebuilt).items() if key not in KEPT_ON_ANNULMENT}
            )
            days = {entry.key: annulled.get(entry.key) for entry in reached}

            def marked(entry: Entry) -> Entry:
                return replace(entry, annulled=days.get(entry.key, entry.annulled))

            self.applied = [*map(marked, self.applied)]
            self.votes = [vote.with_entry(marked(vote.entry)) for vote in self.votes]
        return [entry for entry in reached if entry.has_name(name)]

    # --- the situation

    def situation(self) -> Situation:
        """Return the situation at the end of the day reached."""
        return Situation(
            period=self.period,
            day=self.day,
            known=self.known,
            constitution=self.constitution,
            procedure=self.procedure_on(self.day),
            rulings=tuple(self.rulings),
            state=self.state,
            people=self.people,
            sources=self.sources,
            customs=self.customs,
            parties=self._parties_of_day(),
            seats={party: dict(split) for party, split in self.seats.items()},
            vacant=dict(self.vacant),
            blocs=dict(self.blocs),
            claims={
                actor: claim
                for actor, claim in self.claims.items()
                if claim.counted == self.seats_of(actor)
            },
            commitments={
                name: active
                for name, active in self.commitments.items()
                if active.is_in_force(self.day)
            },
            candidates={step: dict(people) for step, people in self.candidates.items()},
            withdrawn=dict(self.withdrawn),
            barred=dict(self.barred),
            suspended=dict(self.suspended),
            sittings=tuple(sitting for sitting in self.sittings if sitting.day >= self.day),
            # A government's event may give the day of a vote that is still to come.
            votes=tuple(vote for vote in self.votes if vote.day <= self.day),
            tenure=self.tenure,
            contests=tuple(self.contests),
            cabinet=self.cabinet,
            incoming=self.incoming,
            entries=tuple(self.applied),
            forbidden=tuple(self.forbidden),
            commitment_versions=dict(self.commitment_versions),
            head_of_state=self._head_of_state(),
            basis=dict(self.basis),
            schedule=self._dates_to_come(),
            setback=self.setback,
            gap=self.gap,
            disputes=tuple(self.disputes),
            lapses=tuple(self.lapses),
            late_events=tuple(self.late_events),
            leaders=dict(self.leaders),
            election_count=self.election_count,
            unreported_sittings=tuple(
                sitting for sitting in self.sittings if self.gap.after < sitting.day < self.day
            ),
        )

    def _parties_of_day(self) -> Mapping[str, Party]:
        """Return the parties under the names of the day; they stay the same for most events."""
        former = (name for party in self.parties.values() for name in party.former_names)
        inputs = (list(self.parties.items()), sum(name.until < self.day for name in former))
        if inputs != self._named_from:
            self._named_from = inputs
            self._named_parties = {
                name: party.on(self.day).with_positions_of(self.period.known_parties.get(name))
                for name, party in self.parties.items()
            }
        return self._named_parties

    def _dates_to_come(self) -> tuple[Entry, ...]:
        """Return the schedule; at the record's end, with the dates that users have entered since.

        They make the record no newer, so no replay would otherwise reach them.
        """
        schedule = dict(self.schedule)
        for entry in self.period.later_dates:
            if self.period.ends <= self.day < entry.day:
                date_set: Any = entry.what  # a `Scheduled`, whose module stands above this one
                schedule[date_set.what, date_set.title] = entry
        return tuple(schedule.values())

    def _head_of_state(self) -> str | None:
        """Return the head of state: the procedure's holder of that office, if it knows one."""
        office = self.procedure_on(self.day).head_of_state_office
        return self.state.holders.get(office or "", self.head_of_state)


def _copied(value: Any) -> Any:
    """Return a ``value`` of the state that can be changed apart from the original."""
    if isinstance(value, dict):
        return {key: dict(item) if isinstance(item, dict) else item for key, item in value.items()}
    return copy(value) if isinstance(value, list | DeadlineWatch) else value


def _parties_named(entry: Entry, known: Mapping[str, Party]) -> list[str]:
    """Return the known parties that an event names, and then those that they follow."""
    named = [
        reference.name
        for reference in entry.references
        if reference.kind in PARTIES and reference.name in known
    ]
    followed = [party for name in named for party in known[name].follows]
    return named + followed


def _steps_for_same_office(procedure: Procedure, step: str) -> list[str]:
    office = procedure.steps[step].fills if step in procedure.steps else None
    return steps_deciding_on(procedure, office or procedure.leading_office)
