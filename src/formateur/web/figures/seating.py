"""A report's count of seats as a hemicycle and its key: who sits where, and in which colour."""

from collections import Counter
from dataclasses import dataclass, field
from functools import cached_property
from math import inf, isfinite

from formateur.formatting import join_list
from formateur.record.model.schema import Party
from formateur.record.situation import Situation
from formateur.report.document.messages import format_short_day, phrase
from formateur.report.document.sections import PartySeats, SeatCount, SeatRow, Side
from formateur.report.polity.coalition_builder import CoalitionBuilder
from formateur.report.wording.assemble import marks_of
from formateur.report.wording.naming import color_of
from formateur.web.figures.colors import INK, NEUTRAL, ThemeColor, assign_colors
from formateur.web.figures.hemicycle import Sector, Slice, View, in_seating_order, outline_of

MAX_COLORS = 12  # more cannot be told apart; the smallest parties are grey
MAX_LEADERS = 2
MIN_PLACED_SHARE = 0.85  # of the seats need a left-right position, or all sit by size
MAX_UNFOLDED = 12  # rows of a key


@dataclass(frozen=True, slots=True)
class KeyEntry:
    """The members of a party or bloc who are in one ``row`` of a count.

    ``group`` is the id of the builder's group that a tap moves. ``basis`` says since when they
    hold their position, and how that is known.
    """

    party: PartySeats
    row: SeatRow
    side: Side
    color: ThemeColor
    leaders: str
    basis: str
    group: str | None

    @property
    def outline(self) -> str:
        """Their mark, as the data of a path."""
        return outline_of(self.side)

    @property
    def change(self) -> str:
        """The seats gained or lost at an election; empty if that is not known."""
        if self.party.before is None:
            return ""
        if self.party.seats == self.party.before:
            return "±0"
        return f"{self.party.seats - self.party.before:+}".replace("-", "\N{MINUS SIGN}")


@dataclass(frozen=True, eq=False)
class Seating:
    """The picture of a count. If a ``builder`` starts from it, its groups are the entries."""

    count: SeatCount
    situation: Situation = field(repr=False)
    builder: CoalitionBuilder | None = None

    @cached_property
    def entries(self) -> tuple[KeyEntry, ...]:
        """The parties from left to right, or else by size."""
        entries = []
        if self.builder and self.builder.count.rows == self.count.rows:
            for group in self.builder.groups:
                entries.append(self._entry(group.party, self.builder.rows[group.id], group.id))
        else:
            for row in self.count.rows:
                entries += [self._entry(party, row, self._group_of(party)) for party in row.parties]
        return tuple(sorted(entries, key=lambda entry: self.place_of(entry.party)))

    @property
    def key(self) -> tuple[list[KeyEntry], list[KeyEntry]]:
        """The entries by sector and size: those that are always shown, and the smallest."""
        by_size = sorted(self.entries, key=lambda entry: -entry.party.seats)
        cut = MAX_UNFOLDED if len(by_size) > MAX_UNFOLDED + 2 else len(by_size)
        if self.count.is_plain:
            return by_size[:cut], by_size[cut:]
        labels = [sector.label for sector in self.view.sectors]
        return sorted(by_size[:cut], key=lambda entry: labels.index(entry.row.label)), by_size[cut:]

    @property
    def unnamed(self) -> list[tuple[Sector, str]]:
        """The sectors whose parties are not on record, each with its mark as the data of a path."""
        names = {entry.row.label for entry in self.entries}
        if self.count.is_plain:
            names = {entry.party.name for entry in self.entries}
        sectors = [sector for sector in self.view.sectors if sector.label not in names]
        return [(sector, outline_of(sector.side)) for sector in sectors]

    @cached_property
    def view(self) -> View:
        """What the hemicycle shows. A plain chamber has its parties as sectors, and no line."""
        count, threshold = self.count, self.count.threshold
        if self.count.is_plain:
            sectors = [Sector("for", item.party.name, (_slice(item),)) for item in self.entries]
            sectors += [self._sector(row) for row in count.rows if not row.parties]
        else:
            sectors = [self._sector(row) for row in count.rows]
        rest = count.members - sum(row.seats for row in count.rows)
        if count.topic == "result":
            sectors += _empty_sectors("held", rest)
        else:
            sectors += self.other_seats(count.chamber, rest)
        seated = in_seating_order(sectors, threshold.counts if threshold else "in_favour")
        if self.count.is_plain or threshold is None or threshold.is_plurality:
            return View(count.members, seated, count.total)
        return View(count.members, seated, count.total, count.line_position, threshold.label)

    def _sector(self, row: SeatRow) -> Sector:
        side = self._side(row)
        slices = tuple(_slice(entry) for entry in self.entries if entry.row == row)
        if not row.parties:
            slices = (Slice(row.label, NEUTRAL if side == "boycotts" else INK, row.seats),)
        return Sector(side, row.label, slices, row.is_counted)

    def other_seats(self, chamber: str, seats: int) -> list[Sector]:
        """Return sectors for the ``seats`` of a ``chamber`` that a count gives to no party."""
        composition = self.situation.chamber(chamber)
        empty = composition.whole.members - composition.whole.seated
        if seats != empty:
            is_uncalled = self.situation.is_counting and not empty
            return _empty_sectors("not_called" if is_uncalled else "other", seats)
        sectors = _empty_sectors("vacant", composition.vacant)
        slices = tuple(
            Slice(self.situation.name(party), NEUTRAL, number)
            for party, number in composition.non_voting.items()
        )
        if slices:
            label = phrase("page-chart-rest", kind="non_voting")
            sectors.insert(0, Sector("boycotts", label, slices))
        return sectors

    def _side(self, row: SeatRow) -> Side:
        """Return the side whose mark a ``row`` gets: its own, but for three cases."""
        if row.key == "support" or (self.count.is_plain and row.parties):
            return "for"
        is_for_rival = self.count.topic == "result" and row.side == "others"
        return "against" if is_for_rival or row.key == "other_candidates" else row.side

    def _entry(self, party: PartySeats, row: SeatRow, group: str | None) -> KeyEntry:
        leaders, basis = self._name_leaders(party), self._describe_basis(party)
        return KeyEntry(party, row, self._side(row), self.color_of(party), leaders, basis, group)

    def _group_of(self, party: PartySeats) -> str | None:
        """Return the id of the builder's group that has most of the members of ``party``."""
        if self.builder is None or party.id is None or self.count.topic != "election":
            return None
        for group in self.builder.groups:
            if _largest(party) in group.party.parties:
                return group.id
        return None

    # --- colours and places -----------------------------------------------------------------------

    def color_of(self, party: PartySeats) -> ThemeColor:
        """Return the colour of a party in any chart of the day; a bloc has that of its largest."""
        if party.id is None:
            return NEUTRAL
        if _largest(party) in self._palette:
            return self._palette[_largest(party)]
        return assign_colors([party.color])[0] if party.color else NEUTRAL

    def place_of(self, party: PartySeats) -> int:
        """Return where a party or bloc sits, from the left; those without a place come last."""
        order = list(self._palette)
        if party.id is None or _largest(party) not in order:
            return len(order)
        return order.index(_largest(party))

    @property
    def party_colors(self) -> dict[str, ThemeColor]:
        """The colour of each party and bloc, by id."""
        colors = dict(self._palette)
        for bloc in self.situation.blocs:
            members = [party for party in self._seats if party in self.situation.members_of(bloc)]
            if members:
                colors[bloc] = self._palette[members[0]]
        return colors

    @cached_property
    def _seats(self) -> dict[str, int]:
        """The seats of each party in the first chamber, or else in the count; the largest first."""
        counted = Counter[str]()
        for row in self.count.rows:
            for party in row.parties:
                counted.update(party.parties)
        seats = dict(counted)
        if self.count.topic != "election":  # whose chamber may not sit yet
            seats |= self.situation.composition().parties
        return dict(sorted(seats.items(), key=lambda item: (-item[1], item[0])))

    @cached_property
    def _palette(self) -> dict[str, ThemeColor]:
        """The colour of each party, in the order of seating.

        It is chosen for the chamber and not for the count, so that no two charts of a day differ.
        """
        parties, seats = self._parties, self._seats
        distinct = [key for key in seats if not parties[key].independents][:MAX_COLORS]
        placed = sum(seats[key] for key in distinct if isfinite(self._position(key)))
        if placed >= MIN_PLACED_SHARE * sum(seats[key] for key in distinct):
            order = sorted(seats, key=self._position)
        else:
            order = sorted(seats, key=lambda key: key not in distinct)
        colored = [key for key in order if key in distinct]
        shades = assign_colors(color_of(parties[key]) for key in colored)
        return dict.fromkeys(order, NEUTRAL) | dict(zip(colored, shades, strict=True))

    @cached_property
    def _parties(self) -> dict[str, Party]:
        return {**self.situation.period.known_parties, **self.situation.parties}

    def _position(self, party: str) -> float:
        """Return where the record seats a ``party`` or its bloc, or its left-right position."""
        if seating := self.situation.period.header.seating:
            blocs = [bloc.id for bloc in self.situation.blocs.values() if party in bloc.members]
            places = [seating.index(actor) for actor in (party, *blocs) if actor in seating]
            return places[0] if places else len(seating)
        position = self._parties[party].left_right
        return inf if position is None else position

    # --- words of the key -------------------------------------------------------------------------

    def _name_leaders(self, party: PartySeats) -> str:
        """Name who leads a party or bloc, or else the largest parties of a bloc."""
        if party.id is None:
            return ""
        largest = sorted(party.parties, key=lambda key: -party.parties[key])[:MAX_LEADERS]
        leaders = dict.fromkeys(filter(None, (self._parties[key].leader for key in largest)))
        if leaders or len(largest) == 1:
            return ", ".join(leaders)
        return join_list(map(self.situation.name, largest))

    def _describe_basis(self, party: PartySeats) -> str:
        notes = [format_short_day(party.since, self.situation.day)] if party.since else []
        marks = {
            "conditional": party.is_conditional,
            marks_of(self.situation): party.is_assumed,
        }
        notes += [phrase("page-mark", mark=mark) for mark, applies in marks.items() if applies]
        return " · ".join(notes)


def _empty_sectors(kind: str, seats: int) -> list[Sector]:
    """Return a sector for some ``seats`` without a party; none if there are no such seats."""
    label = phrase("page-chart-rest", kind=kind)
    return [Sector("boycotts", label, (Slice(label, NEUTRAL, seats),))] if seats > 0 else []


def _largest(party: PartySeats) -> str:
    return max(party.parties, key=party.parties.__getitem__)


def _slice(entry: KeyEntry) -> Slice:
    return Slice(entry.party.name, entry.color, entry.party.seats)
