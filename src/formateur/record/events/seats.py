"""Seats: elections, counts and moves."""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING, Annotated, Any, Literal, Union

from pydantic import Discriminator, Tag, model_validator

from formateur.constitution import engine
from formateur.constitution.procedure import MAX_MEMBERS, Procedure
from formateur.errors import ModelError
from formateur.formatting import count, format_date
from formateur.record.events.cabinet import CabinetChange, SideStated
from formateur.record.model.event import Entry, EventBody, Subject, kind
from formateur.record.model.schema import Seats, number_or_map, split_of, total_of
from formateur.record.replay.builder import StateBuilder
from formateur.record.replay.lapses import of_last_parliament
from formateur.record.situation import Situation
from formateur.record.state.chambers import (
    UPPER,
    chamber_sizes,
    describe_ungrouped_seats,
    first_chamber_seats,
    house_ids,
    seat_problems,
)
from formateur.record.state.situation_parts import Cabinet
from formateur.voting.references import GroupId, PartyId, ReferenceKind
from formateur.voting.scalars import Bool, Day, Id, Int, SignedInt

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection

Move = Annotated[
    Union[Annotated[SignedInt, Tag("number")], Annotated[dict[GroupId, SignedInt], Tag("map")]],  # noqa: UP007
    Discriminator(number_or_map),
]
MAX_COUNTING_DAYS = 180  # New York's last seat of 2020 was called after 97 days


@kind
class SeatMove(EventBody):
    """Seats that change hands: {from_party: -73, vacant: 73}; they add up to 0."""

    KEY, PLAIN = "seats", "moves"
    SUBJECTS = (Subject.SEATS,)

    moves: dict[Annotated[Id, ReferenceKind.SEATED], Move]

    def _split(self) -> dict[str, dict[str, int]]:
        return {name: split_of(move) for name, move in self.moves.items()}

    def _describe_imbalance(self) -> str | None:
        """Return an error message if the moves do not add up to 0, else None."""
        numbers = [number for split in self._split().values() for number in split.values()]
        if not sum(numbers):
            return None
        first, *rest = numbers
        arithmetic = " ".join(
            [str(first), *(f"{'-' if number < 0 else '+'} {abs(number)}" for number in rest)]
        )
        return f"{arithmetic} = {sum(numbers)}; moves must add up to 0"

    def _overdrawn_parties(self, builder: StateBuilder) -> Iterator[tuple[str, str]]:
        """Yield (party, message) for each party that has fewer seats than it is to lose."""
        for name, split in self._split().items():
            own = builder.vacant if name == "vacant" else builder.seats.get(name, {})
            for key, number in split.items():
                has, inside = own.get(key, 0), f" in {key}" if key else ""
                if has + number >= 0:
                    continue
                if name == "vacant":
                    fault = f"there are {has} vacant seats{inside}, so {-number} cannot be filled"
                    yield name, f"{fault}; correct the number"
                else:
                    fault = f"{name} has {count(has, 'seat')}{inside}, cannot lose {-number}"
                    yield name, f"{fault}; correct the number or the party"

    def check(self, inspection: Inspection) -> None:
        if imbalance := self._describe_imbalance():
            inspection.add(message=imbalance, key=True)
        elif not inspection.are_names_valid:
            inspection.skips_event = True
        else:
            for name, message in self._overdrawn_parties(inspection.builder):
                inspection.add(name, message=message, key=True)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if imbalance := self._describe_imbalance():
            raise ModelError(imbalance)
        for _, message in self._overdrawn_parties(builder):
            raise ModelError(message)
        for name, split in self._split().items():
            own = builder.vacant if name == "vacant" else builder.seats.setdefault(name, {})
            for key, number in split.items():
                own[key] = own.get(key, 0) + number

    def describe(self, situation: Situation) -> str:
        moves = {party: sum(split.values()) for party, split in self._split().items()}
        if len(moves) == 2 and (giver := min(moves, key=moves.__getitem__)) != "vacant":
            (taker,) = moves.keys() - {giver}
            seats, is_single = count(moves[taker], "seat"), moves[taker] == 1
            if taker == "vacant":
                return (
                    f"{seats} of {situation.name_with_article(giver)} "
                    f"{'falls' if is_single else 'fall'} vacant"
                )
            return (
                f"{seats} {'goes' if is_single else 'go'} from "
                f"{situation.name_with_article(giver)} to "
                f"{situation.name_with_article(taker)}"
            )
        vacant = moves.pop("vacant", 0)
        changes = []
        for party, number in moves.items():
            signed = f"{number:+d}".replace("-", "\N{MINUS SIGN}")
            changes.append(f"{situation.name(party)} {signed}")
        text = ", ".join(changes)
        if vacant > 0:
            return f"{count(vacant, 'seat')} fall{'s' if vacant == 1 else ''} vacant ({text})"
        if vacant < 0:
            return (
                f"{count(-vacant, 'vacant seat')} {'is' if vacant == -1 else 'are'} filled ({text})"
            )
        return f"seats change hands ({text})"


class SeatList(EventBody):
    """The seats of every party in a chamber."""

    members: Int | None = None
    """The chamber's size, if new or not in the constitution; in a joint sitting, that of both."""
    seats: dict[PartyId, Seats] = {}
    """The seats of every party."""
    vacant: Seats = 0
    """Seats that nobody holds."""
    not_called: Seats = 0
    """Seats whose winner is not yet known, while the votes of an election are being counted."""

    @model_validator(mode="after")
    def _check_total(self) -> SeatList:
        numbers = [*self.seats.values(), self.vacant, self.not_called]
        are_plain = all(isinstance(number, int) for number in numbers)
        total = sum(total_of(number) for number in numbers)
        total += getattr(self, "not_listed", 0)
        if (size := max(total, self.members or 0)) > MAX_MEMBERS:
            raise ValueError(
                f"has {size} members, and no chamber has more than {MAX_MEMBERS}; "
                "correct the number"
            )
        is_listed = bool(self.seats or self.not_called)
        if is_listed and self.members is not None and are_plain and total != self.members:
            raise ValueError(self._describe_wrong_total(total))
        return self

    @property
    def seats_not_called(self) -> int:
        return total_of(self.not_called)

    def split_not_called(self, procedure: Procedure) -> dict[str, int]:
        """Return the seats not yet called by group or house; a bare number is the lower house's."""
        if isinstance(self.not_called, Mapping):
            return split_of(self.not_called)
        return {house_ids(procedure)[0]: self.not_called}

    def _describe_wrong_total(self, total: int) -> str:
        return (
            f"the seats add up to {total}, and the chamber has {self.members} members; "
            "correct a party's seats, 'vacant', 'not_called' or 'members'"
        )

    def check(self, inspection: Inspection) -> None:
        if not inspection.are_names_valid or not (self.seats or self.seats_not_called):
            return
        procedure = inspection.builder.constitution.on(inspection.day, known=date.max)
        parties = {**inspection.period.known_parties, **inspection.builder.parties}
        seats, vacant = self._replace_seats(inspection.builder, "")
        for party in self.seats:
            if fault := describe_ungrouped_seats(procedure, parties[party], seats[party]):
                inspection.add("seats", party, message=fault, key=True)
        unheld = Counter(vacant) + Counter(self.split_not_called(procedure))
        total = first_chamber_seats(procedure, [*seats.values(), unheld])
        if self.members is None:
            unknown = () if inspection.period.is_day_by_day else (UPPER,)
            for fault in seat_problems(
                procedure, inspection.day, parties, seats, unheld, may_be_unknown=unknown
            ):
                remedy = f"if the chamber's size has changed, add 'members: {total}'"
                inspection.add("seats", message=f"{fault}; {remedy}", key=True)
        elif total != self.members:
            inspection.add("seats", message=self._describe_wrong_total(total), key=True)

    def _replace_seats(
        self, builder: StateBuilder, key: str
    ) -> tuple[dict[str, dict[str, int]], dict[str, int]]:
        """Return the seats and vacancies of ``builder``, with one chamber's replaced by this list.

        ``key`` is ``UPPER`` for the upper chamber, and empty for the first with all its groups.
        """

        def merge(old: Mapping[str, int], new: Any) -> dict[str, int]:
            if key == UPPER:
                merged = {name: seats for name, seats in old.items() if name != UPPER}
            else:
                merged = {UPPER: old.get(UPPER, 0)}
            merged |= split_of(new) if isinstance(new, Mapping) else {key: new}
            # The upper chamber comes last; a party without a senator has no key for it.
            if upper := merged.pop(UPPER, 0):
                merged[UPPER] = upper
            return merged

        seats = {
            party: merge(builder.seats.get(party, {}), self.seats.get(party, 0))
            for party in {**builder.parties, **self.seats}
        }
        return seats, merge(builder.vacant, self.vacant)

    def seat(self, day: date, builder: StateBuilder, key: str = "") -> None:
        """Give the parties these seats, in the first chamber or the one with a ``key``."""
        builder.seats, builder.vacant = self._replace_seats(builder, key)
        if not self.members:
            return
        procedure = builder.procedure_on(day)
        sizes = {key or next(iter(procedure.chambers)): self.members}
        if not key:
            splits = [*builder.seats.values(), builder.vacant, self.split_not_called(procedure)]
            sizes = chamber_sizes(procedure, splits) | sizes
        builder.constitution = builder.constitution.resized(sizes, day)

    def describe_seats(self, situation: Situation) -> str:
        """List the parties with their seats, and then the seats that are not yet called."""
        seats = {party: total_of(split) for party, split in self.seats.items()}
        listed = [f"{situation.name(party)} {number}" for party, number in seats.items() if number]
        if self.seats_not_called:
            listed.append(f"{self.seats_not_called} not yet called")
        return ", ".join(listed)


@kind
class Election(SeatList):
    """A general election, with the seats won; without them, the seats are unknown from then on."""

    KEY = "election"

    first_sitting: Day | None = None
    """The day on which the new chamber first sits."""
    provisional: Bool = False
    """true: the result is not final until a count, or the milestone or step that certifies it."""
    continues: Bool = False
    """true: no formation follows, and the old chamber counts until the new one sits."""
    presidential: Bool = False
    """true, in a formation's file without seats: the people vote for its head, not a chamber."""

    def is_pending_on(self, day: date) -> bool:
        """Return whether the elected chamber is known not to sit yet."""
        return self.first_sitting is not None and day < self.first_sitting

    def subjects_on(self, day: date) -> tuple[Subject, ...]:
        if self.continues and self.is_pending_on(day):
            return (Subject.ELECTION,)
        return Subject.ELECTION, Subject.SEATS

    def check(self, inspection: Inspection) -> None:
        is_in_formation = not inspection.entry.origin or inspection.entry.replaced
        if self.presidential and (self.seats or not is_in_formation):
            message = "only begins a formation without seats; record the winner as a government"
            inspection.add("presidential", message=message)
        if self.first_sitting and self.first_sitting < inspection.day:
            message = (
                f"{self.first_sitting} is before the election on {inspection.day}; correct a date"
            )
            inspection.add("first_sitting", message=message)
        super().check(inspection)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if Subject.SEATS in self.subjects_on(entry.day):
            _seat_elected(entry, entry.day, builder)
        builder.sittings, builder.rulings, builder.candidates, builder.withdrawn = [], [], {}, {}
        builder.schedule.pop(("election", None), None)
        builder.settle_dates("election", entry.day)  # those with a title
        if builder.commitments:
            builder.end_pledges(of_last_parliament(entry, builder.situation()), entry)
        if self.continues:
            builder.state = replace(builder.state, election_day=entry.day, dissolution=None)
            return
        builder.incoming = Cabinet()
        builder.state = engine.apply_election(builder.state, builder.context(entry.day))

    def take_effect_on(self, day: date, entry: Entry, builder: StateBuilder) -> None:
        counted = builder.basis.get(Subject.SEATS)
        is_superseded = counted is not None and counted.day >= (self.first_sitting or date.min)
        if self.continues and not self.is_pending_on(day) and not is_superseded:
            latest = builder.election_count or entry
            builder.introduce_parties(latest)
            _seat_elected(latest, day, builder)
            builder.basis[Subject.SEATS] = entry

    def describe(self, situation: Situation) -> str:
        if self.presidential:
            return "a presidential election is held"
        listed = self.describe_seats(situation)
        seats = f" ({listed})" if listed else ""
        sits = f", to sit from {format_date(self.first_sitting)}" if self.first_sitting else ""
        return f"a new parliament is elected{seats}{sits}"


def _seat_elected(result: Entry, day: date, builder: StateBuilder) -> None:
    """Seat the chamber of a ``result``, which is an election or a newer count of it."""
    assert isinstance(result.what, SeatList)  # noqa: S101 - only those are results
    result.what.seat(day, builder)
    if not result.what.seats_not_called:  # until then, no party is known to have left parliament
        builder.cabinet = _with_successors(result, builder)


def _with_successors(election: Entry, builder: StateBuilder) -> Cabinet:
    """Return the cabinet in which a party that has left parliament gives way to its successors.

    A party that still sits keeps its place, so a list that has split from it gets none. The library
    states each party's side itself: its elections change nothing here, and a correction of one
    places only the lists that the user has brought in.
    """
    cabinet = builder.cabinet
    if not election.overlay:
        return cabinet
    situation = builder.situation()
    seated = [party for party in situation.parties if situation.lower_seats_of(party)]
    heirs = seated
    if election.event.replaces:
        brought_in: set[str] = set()
        for overlay in builder.period.overlays.values():
            brought_in.update(overlay.parties)
        heirs = [party for party in seated if party in brought_in]
    taken = situation.parties_of((*cabinet.parties, *cabinet.support))
    successors: dict[str, list[str]] = {}
    for party in heirs:
        for predecessor in situation.parties[party].predecessors:
            if predecessor not in seated and party not in taken:
                successors.setdefault(predecessor, []).append(party)

    def succeeded(side: tuple[str, ...]) -> tuple[str, ...]:
        parties = []
        for actor in side:
            parties += successors.get(actor, [actor])
            if actor in situation.blocs:  # it stays, beside the lists that its parties stood on
                for member in situation.blocs[actor].whole:
                    parties += successors.get(member, [])
        return tuple(dict.fromkeys(parties))

    inside = succeeded(cabinet.parties)
    outside = tuple(party for party in succeeded(cabinet.support) if party not in inside)
    return replace(cabinet, parties=inside, support=outside)


@kind
class SeatsHeld(SeatList):
    """The seats held on a day. They count from that day, and never before."""

    KEY = "count"

    chamber: Literal["lower", "upper"] = "lower"
    """lower, which is also the only one, or upper; without seats, those of upper are unknown."""
    not_listed: Int = 0
    """Further seats of an upper chamber, such as appointed ones. Then no vote of it is counted."""
    remainder: PartyId | None = None
    """The party that is given all the seats which the others leave; it may have fewer."""
    as_elected: Bool = False
    """true: a newer count of the last election, which is its result from this day on."""
    provisional: Bool = False
    """true, for a newer count of an election: the result is still not final."""

    @model_validator(mode="after")
    def _check_not_empty(self) -> SeatsHeld:
        if not (self.seats or self.not_called) and self.chamber != UPPER:
            raise ValueError("missing 'seats'; give those of every party")
        if self.remainder and self.remainder not in self.seats:
            raise ValueError(f"the remainder {self.remainder!r} has no seats; give them too")
        if self.not_listed and self.chamber != UPPER:
            raise ValueError("'not_listed' goes only with an upper chamber; give every seat")
        if self.is_of_election and self.chamber == UPPER:
            raise ValueError(
                "only the lower chamber has a newer count of an election; "
                "give the seats that are known, and the rest as 'not_listed'"
            )
        return self

    @property
    def is_of_election(self) -> bool:
        """True if it says that it counts the result of an election, and not the seats held."""
        return self.as_elected or self.provisional or self.seats_not_called > 0

    def updates_result(self, last: EventBody) -> bool:
        # Any full list of the seats ends an unfinished count.
        return self.is_of_election or (self.chamber != UPPER and last.seats_not_called > 0)

    def subjects_on(self, day: date) -> tuple[Subject, ...]:
        return () if self.chamber == UPPER else (Subject.SEATS,)

    def check(self, inspection: Inspection) -> None:
        if self.is_of_election:
            super().check(inspection)
            self._check_election(inspection)
        elif self.chamber != UPPER:
            super().check(inspection)
            self._check_sides(inspection)
        elif self.members is None:
            inspection.add(
                message="missing 'members'; give the size of the upper chamber", key=True
            )

    def _check_election(self, inspection: Inspection) -> None:
        """Report a newer count that follows no election."""
        election = inspection.builder.basis.get(Subject.ELECTION)
        if election is None or (inspection.day - election.day).days > MAX_COUNTING_DAYS:
            message = (
                f"counts the result of an election, and none is on record in the "
                f"{MAX_COUNTING_DAYS} days before; enter the election first"
            )
            inspection.add(message=message, key=True)

    def _check_sides(self, inspection: Inspection) -> None:
        """Report each splinter of the governing side whose own side no event of the day states."""
        period, entry = inspection.period, inspection.entry
        today = [item.what for item in period.entries if item.day == entry.day]
        if not inspection.are_names_valid or any(event.KEY == "government" for event in today):
            return
        sides = [event for event in today if isinstance(event, CabinetChange | SideStated)]
        stated = {party for event in sides for party in event.parties}
        for party in sorted({*self._splinters(inspection.builder.situation())} - stated):
            message = (
                f"{party} is new, the governing parties lose seats, and its side is not stated; "
                f"add for this day side: {{parties: [{party}], stands: unknown}} (or opposition), "
                f"or cabinet: {{parties: [{party}], do: support}}"
            )
            inspection.add("seats", party, message=message, key=True, warning=True)

    def _splinters(self, before: Situation) -> tuple[str, ...]:
        """Return the parties that may have split from the government since ``before``.

        If a governing party loses seats by this count, these are the parties that are new to the
        chamber and whose side is not on record.
        """
        held = {party: total_of(seats) for party, seats in self.seats.items()}
        governing = [party for party in before.parties if before.side_of(party)]
        has_lost = any(held.get(party, 0) < before.lower_seats_of(party) for party in governing)
        if not has_lost or before.follows_election:
            return ()
        parties = {**before.period.known_parties, **before.parties}
        stated = {*before.cabinet.opposition, *before.cabinet.unknown}
        splinters = []
        for party, seats in held.items():
            is_new = seats and not before.lower_seats_of(party)
            if not is_new or party in stated or before.side_of(party):
                continue
            if not (parties[party].independents or parties[party].non_voting):
                splinters.append(party)
        return tuple(splinters)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if builder.updates_result(entry):
            if not builder.is_chamber_pending:
                _seat_elected(entry, entry.day, builder)
            return
        if self.chamber != UPPER:
            unknown = builder.cabinet.unknown + self._splinters(builder.situation())
            builder.cabinet = replace(builder.cabinet, unknown=unknown)
            self.seat(entry.day, builder)
            return
        if self.seats:
            builder.settle_dates("upper house election", entry.day)
        if UPPER in builder.procedure_on(entry.day).chambers:  # else no vote depends on it
            # A part of the seats would give wrong majorities, so with it all are unknown.
            counted = (
                self.model_copy(update={"seats": {}, "vacant": 0}) if self.not_listed else self
            )
            counted.seat(entry.day, builder, UPPER)

    def describe(self, situation: Situation) -> str:
        if self.is_of_election:
            return f"the election has a newer count ({self.describe_seats(situation)})"
        if not self.seats:
            return "the seats of the upper house change, and the new ones are not on record"
        chamber = " of the upper house" if self.chamber == UPPER else ""
        rest = f"; the other {self.not_listed} are not on record" if self.not_listed else ""
        return f"the seats{chamber} are counted ({self.describe_seats(situation)}){rest}"
