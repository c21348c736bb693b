"""A formation opportunity: the parties that could make a cabinet, and what is known of them.

The term is that of Martin and Stevenson (2001), *Government formation in parliamentary
democracies*, American Journal of Political Science 45(1).
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import chain

import numpy as np
from numpy.typing import NDArray

from formateur.analysis.goals.candidates import mandate_holders, party_of
from formateur.forecasting.precedents import Floats, Precedents
from formateur.polling.electoral_law import known_parties, reference_polity
from formateur.polling.list_names import list_label
from formateur.record.catalog.countries import country, sovereign_of
from formateur.record.derived.bargaining import rounds_of_talks
from formateur.record.derived.party_sizes import (
    electoral_alliances,
    has_every_majority,
    joint_groups,
)
from formateur.record.model.polls import list_members
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.storage.polities import library_polity

Bools = NDArray[np.bool_]
MAX_PARTIES = 12  # they make 4,095 cabinets
CENTER = 5.0  # of the left-right scale
NEEDS_POSITION = 1 / 20  # of the seats; if such a party has no position, there are no odds
RADICAL_FAMILIES = ("right", "com")


@dataclass(frozen=True, slots=True)
class Contender:
    """A party, an alliance or a joint group such as the CDU/CSU, which enters a cabinet as a whole.

    Attributes
    ----------
    lineage
        The ids of its parties, and of those that they continue.
    left_right
        From 0 (left) to 10 (right); None if it is not on record.
    """

    id: str
    name: str
    lineage: frozenset[str]
    left_right: float | None
    family: str | None


@dataclass(frozen=True, eq=False)
class Opportunity:
    """The contenders for a cabinet, with one or many distributions of the seats among them.

    Attributes
    ----------
    shares
        Of shape (draws, contenders): shares of the chamber from 0 to 1. A real chamber is one draw.
    is_after_election
        False if the chamber has had a cabinet before.
    is_present_chamber
        False if an election comes first, so that today's mandate and talks do not count.

    Examples
    --------
    >>> import formateur as fm
    >>> opportunity = Opportunity.of(fm.load("Germany").on("2025-02-24"))
    >>> [contender.id for contender in opportunity.contenders]
    ['union', 'afd', 'spd', 'gruene', 'linke', 'ssw']
    """

    situation: Situation = field(repr=False)
    contenders: tuple[Contender, ...]
    shares: Floats = field(repr=False)
    precedents: Precedents = field(repr=False)
    is_after_election: bool = True
    is_present_chamber: bool = True

    @classmethod
    def of(cls, situation: Situation, alliances: Sequence[str] | None = None) -> Opportunity:
        """Return the opportunity in a situation's first chamber, for its `MAX_PARTIES` largest.

        Each of the blocs ``alliances`` is one contender; by default, each united alliance.
        """
        precedents = _precedents(situation)
        election = situation.state.election_day
        is_first = not any(cabinet.election == election for cabinet in precedents.cabinets)
        if alliances is None:
            alliances = _united_alliances(situation) if is_first else []
        blocs = [*alliances, *joint_groups(situation)]

        chamber = situation.composition()
        # Ireland's chair is an independent in the polity's file, but may be a party in a formation.
        definitions = chain(
            reference_polity(situation).file.parties.items(), situation.parties.items()
        )
        independents = {name for name, party in definitions if party.independents}
        seats = {
            party: number
            for party, number in chamber.parties.items()
            if number and party not in independents
        }
        groups = _group_parties(situation, seats, blocs)
        totals = {name: sum(map(seats.__getitem__, group)) for name, group in groups.items()}
        for alliance in totals.keys() & alliances:  # with the independents who ran on its lists
            totals[alliance] = situation.seats_in(chamber, alliance)
        largest = sorted(groups, key=lambda name: (-totals[name], name))[:MAX_PARTIES]
        contenders = (_contender(situation, name, groups[name], seats) for name in largest)
        shares = np.array([[totals[name] / chamber.whole.members for name in largest]], np.float32)
        return cls(situation, tuple(contenders), shares, precedents, is_first)

    @classmethod
    def after_election(
        cls, situation: Situation, parties: Sequence[str], shares: Floats
    ) -> Opportunity:
        """Return the opportunity after an election in which some lists win ``shares``."""
        rivals = list_members(*parties)
        contenders = (
            _contender(situation, name, situation.parties_of(list_members(name)), rivals)
            for name in parties
        )
        precedents = _precedents(situation)
        shares = shares.astype(np.float32)
        return cls(situation, tuple(contenders), shares, precedents, is_present_chamber=False)

    @cached_property
    def allied(self) -> Opportunity | None:
        """The same with every electoral alliance as one contender; None if they are already."""
        alliances = electoral_alliances(self.situation)
        is_open = self.is_present_chamber and self.is_after_election
        if is_open and any(self.mask_of([alliance]).sum() > 1 for alliance in alliances):
            return Opportunity.of(self.situation, alliances)
        return None

    @property
    def polity(self) -> Polity:
        """The polity whose past counts."""
        return reference_polity(self.situation)

    def restrict(self, draws: NDArray[np.intp], contenders: NDArray[np.intp]) -> Opportunity:
        """Return it with some of the draws and some of the contenders, by ascending indices."""
        if (len(draws), len(contenders)) == self.shares.shape:
            return self  # with all that has been worked out for it
        kept = tuple(self.contenders[index] for index in contenders)
        return replace(self, contenders=kept, shares=self.shares[np.ix_(draws, contenders)])

    @cached_property
    def members(self) -> Bools:
        """Of shape (cabinets, contenders): who is in each cabinet.

        Row ``i`` has the contenders whose bits are set in ``i + 1``.
        """
        size = len(self.contenders)
        return (np.arange(1, 2**size)[:, None] >> np.arange(size) & 1).astype(bool)

    @cached_property
    def sizes(self) -> NDArray[np.intp]:
        """The number of contenders in each cabinet."""
        sizes: NDArray[np.intp] = self.members.sum(axis=1)
        return sizes

    def mask_of(self, parties: Iterable[str | None]) -> Bools:
        """Return a boolean mask of the contenders that are, include or continue some parties."""
        named = {*self.situation.parties_of(list_members(*filter(None, parties)))}
        return np.array([bool(item.lineage & named) for item in self.contenders], bool)

    @cached_property
    def incumbents(self) -> Bools:
        """Whether each contender is in the last cabinet with full powers, as it is on the day.

        An electoral alliance is only if its largest party is.
        """
        situation, governing = self.situation, self._governing_parties
        incumbents = self.mask_of(governing)
        for index, contender in enumerate(self.contenders):
            if contender.id in electoral_alliances(situation):
                largest = max(situation.parties_of([contender.id]), key=situation.lower_seats_of)
                lineage = _contender(situation, largest, [largest], ()).lineage
                incumbents[index] &= not lineage.isdisjoint(governing)
        return incumbents

    @property
    def _governing_parties(self) -> Collection[str]:
        last, cabinet = self.precedents.incumbent, self.situation.cabinet
        # The history knows nothing of a scenario, or of a party's leaving during a formation.
        is_newer = last and cabinet.since and last.began < cabinet.since and not cabinet.status
        if is_newer and cabinet.parties and cabinet.since != self.situation.state.election_day:
            return cabinet.parties
        return last.parties if last else ()

    @cached_property
    def left_right(self) -> Floats:
        """The position of each contender, from 0 to 10; NaN if none is on record."""
        return np.array([contender.left_right for contender in self.contenders], np.float32)

    @cached_property
    def needs_position(self) -> Bools:
        """Whether each contender has no position, and a twentieth of the seats (the median)."""
        is_large: Bools = np.median(self.shares, axis=0) >= np.float32(NEEDS_POSITION)
        return is_large & np.isnan(self.left_right)

    @cached_property
    def is_left_out(self) -> Bools:
        """Whether each contender only counts for seats: neither placed, nor named for a cabinet."""
        situation, is_named = self.situation, self.incumbents
        if self.is_present_chamber:
            parties: list[str | None] = [*situation.incoming.parties]
            for talks in rounds_of_talks(situation):
                parties += talks.parties
            for holder in mandate_holders(situation):
                parties.append(party_of(situation, holder))
            is_named = is_named | self.mask_of(parties)
        return ~is_named & np.isnan(self.left_right)

    @cached_property
    def is_radical(self) -> Bools:
        """Whether each contender is of the radical right or the communist family."""
        return np.array([contender.family in RADICAL_FAMILIES for contender in self.contenders])

    @cached_property
    def cabinet_history(self) -> tuple[Floats, Floats, Floats]:
        """The result of `Precedents.cabinet_history` for the contenders."""
        return self.precedents.cabinet_history([contender.lineage for contender in self.contenders])


def is_region(polity: Polity) -> bool:
    """Return whether a polity is part of a country."""
    return sovereign_of(polity.file.code) != polity.file.code


def _precedents(situation: Situation) -> Precedents:
    """Return a polity's precedents; a region's habits start from those of its country."""
    polity = reference_polity(situation)
    precedents = Precedents.of(situation, polity)
    if not is_region(polity):
        return precedents
    sovereign = library_polity(country(sovereign_of(polity.file.code)).slug)
    national = Precedents.of(situation, sovereign)
    return replace(precedents, usual_habits=national.habits)


def _united_alliances(situation: Situation) -> list[str]:
    """Return the electoral alliances that have won a majority, or that negotiate as a whole.

    The others need partners, and have often split to get them, as in Italy and Sweden in 2018.
    Nor is one united of which only a part is named for a cabinet.
    """
    rounds = [talks for talks in rounds_of_talks(situation) if not talks.is_over]
    cabinets = [situation.incoming.parties, *(talks.parties for talks in rounds)]
    united = []
    for alliance in electoral_alliances(situation):
        allies = set(situation.blocs[alliance].whole)
        if not all(allies.issubset(parties) or allies.isdisjoint(parties) for parties in cabinets):
            continue
        has_won = has_every_majority(situation, alliance)
        if has_won or any(alliance in talks.blocs for talks in rounds):
            united.append(alliance)
    return united


def _group_parties(
    situation: Situation, seated: Collection[str], blocs: Iterable[str]
) -> dict[str, tuple[str, ...]]:
    """Return the seated parties by contender, where each of ``blocs`` is just one."""
    groups: dict[str, tuple[str, ...]] = {party: (party,) for party in seated}
    for bloc in blocs:
        parties = [party for party in situation.parties_of([bloc]) if party in groups]
        if len(parties) > 1:
            groups = {name: group for name, group in groups.items() if name not in parties}
            groups[bloc] = tuple(parties)
    return groups


def _contender(
    situation: Situation, actor: str, parties: Sequence[str], rivals: Collection[str]
) -> Contender:
    """Return a contender. It inherits nothing from a predecessor that is still among its rivals."""
    definitions = known_parties(situation)
    lineage, pending = {*parties}, [*parties]
    while pending:
        ancestors = getattr(definitions.get(pending.pop()), "predecessors", ())
        new = [party for party in ancestors if party not in lineage and party not in rivals]
        lineage.update(new)
        pending += new
    own = [definitions[party] for party in parties]
    places = [party.left_right for party in own if party.left_right is not None]
    place = sum(places) / len(places) if places else None
    dated = {key: party.on(situation.day) for key, party in definitions.items() if key in parties}
    is_known = actor in situation.blocs or actor in situation.parties
    name = situation.name(actor) if is_known else list_label(actor, dated)
    return Contender(actor, name.split(" (")[0], frozenset(lineage), place, own[0].family)
