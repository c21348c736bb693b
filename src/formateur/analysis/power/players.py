"""The players of a voting game: parties, blocs or single members."""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from formateur.errors import ModelError
from formateur.record.situation import Situation
from formateur.voting.chamber import Composition


class PlayerLevel(StrEnum):
    """What counts as a player: a party, a bloc (with other parties alone), or a member."""

    PARTIES = "parties"
    BLOCS = "blocs"
    MEMBERS = "members"


@dataclass(frozen=True, slots=True)
class Player:
    """A player of a voting game, or ``count`` identical ones, such as independents.

    ``seats`` is the weight of one of them, and ``groups`` splits it by group of the chamber;
    it is None for identical players who sit in different groups.
    """

    id: str
    name: str
    seats: int
    count: int = 1
    groups: Mapping[str, int] | None = field(default_factory=dict)


def players_of(
    situation: Situation, composition: Composition, level: PlayerLevel
) -> tuple[Player, ...]:
    """Return the players of a chamber on a day, those with most seats first.

    Of two blocs that share a party only the larger acts. Independents are always
    single players.
    """
    players = []
    unaligned = Counter(composition.parties)
    if level is PlayerLevel.BLOCS:
        for bloc, seats in _acting_blocs(situation, composition):
            groups: Counter[str] = Counter()
            for party, number in seats.items():
                groups += Counter(_groups(situation, composition, party, number))
            players.append(Player(bloc, situation.name(bloc), sum(seats.values()), 1, groups))
            unaligned -= Counter(seats)
    players += [
        _unaligned_players(situation, composition, party, seats, level)
        for party, seats in unaligned.items()
        if seats > 0
    ]
    return tuple(sorted(players, key=lambda player: (-player.seats * player.count, player.id)))


def _acting_blocs(
    situation: Situation, composition: Composition
) -> Iterator[tuple[str, dict[str, int]]]:
    """Yield each bloc that acts in a chamber, with its seats by party."""
    taken: set[str] = set()
    for bloc in _largest_first(situation):
        members = situation.blocs[bloc].members
        seated = {
            party: number for party, number in members.items() if composition.parties.get(party)
        }
        whole = {party for party, number in seated.items() if number is None}
        if seated and not whole & taken:
            taken |= whole
            seats = {
                party: composition.parties[party] if number is None else number
                for party, number in seated.items()
            }
            yield bloc, seats


def _largest_first(situation: Situation) -> list[str]:
    # An alliance for the election alone is no voting bloc.
    blocs = [key for key, bloc in situation.blocs.items() if not bloc.is_electoral]
    return sorted(blocs, key=lambda bloc: (-situation.bloc_seats(bloc), bloc))


def _unaligned_players(
    situation: Situation, composition: Composition, party: str, seats: int, level: PlayerLevel
) -> Player:
    name = situation.name(party)
    groups = _groups(situation, composition, party, seats)
    if not situation.parties[party].independents and level is not PlayerLevel.MEMBERS:
        return Player(party, name, seats, 1, groups)
    is_placed = not groups or list(groups.values()) == [seats]
    return Player(party, name, 1, seats, dict.fromkeys(groups, 1) if is_placed else None)


def _groups(
    situation: Situation, composition: Composition, party: str, seats: int
) -> dict[str, int]:
    """Return how many of some seats of a party are in each group.

    A part of its seats can be placed only where all of them are in one.
    """
    own_group = situation.parties[party].group
    by_group: Counter[str] = Counter()
    for key, number in situation.seats.get(party, {}).items():
        by_group[own_group if key == "" and own_group is not None else key] += number
    known = {
        group: number
        for group, number in by_group.items()
        if group in composition.groups and number
    }
    return dict.fromkeys(known, seats) if len(known) == 1 else known


def weights(players: tuple[Player, ...], group: str | None = None) -> tuple[int, ...]:
    """Return the seats of every single player, in the chamber or in one group of it.

    Raises
    ------
    ModelError
        If a group is asked for, and some identical players sit in different ones.
    """
    return tuple(_seats_in(group, player) for player in players for _ in range(player.count))


def _seats_in(group: str | None, player: Player) -> int:
    if group is None:
        return player.seats
    if player.groups is None:
        raise ModelError(
            f"the rule counts by group, and the members of {player.name} sit in several; "
            "list the routes instead, which do not count members one by one"
        )
    return player.groups.get(group, 0)


def player_indices(players: tuple[Player, ...]) -> dict[str, range]:
    """Return, by id, the indices of each player among the single players of `weights`."""
    indices = {}
    start = 0
    for player in players:
        indices[player.id] = range(start, start + player.count)
        start += player.count
    return indices


def unions_of(situation: Situation, players: tuple[Player, ...]) -> tuple[tuple[int, ...], ...]:
    """Return the blocs as groups of indices of single players: a priori unions, as Owen's.

    Where a bloc has some of the independents, it gets the first ones; they are interchangeable.
    """
    indices = player_indices(players)
    unions = []
    taken: set[int] = set()
    for bloc in _largest_first(situation):
        union = []
        for party, number in situation.blocs[bloc].members.items():
            free = [index for index in indices.get(party, ()) if index not in taken]
            union += free[:number] if len(free) > 1 else free
        if len(union) > 1:
            unions.append(tuple(union))
            taken |= set(union)
    return tuple(unions)
