"""Who has a claim to an office: the largest bloc by law, and a community by custom."""

from typing import NamedTuple

from formateur.analysis.findings.deadlock import awaited_office
from formateur.analysis.findings.finding import RECENT_DAYS, Finding, Parties
from formateur.analysis.whip import ClaimedCount, claimed_count
from formateur.constitution.procedure import Amendment
from formateur.constitution.step_text import is_deputy_step
from formateur.record import events
from formateur.record.derived.bargaining import running_round
from formateur.record.derived.deals import ministry_custom
from formateur.record.derived.party_sizes import largest_parties, sort_by_size
from formateur.record.model.commitment_terms import Firmness
from formateur.record.model.event import Entry
from formateur.record.situation import Situation


class LargestBloc(Finding):
    """The ``blocs`` or parties that claim to be largest or, if none does, the one that is.

    ``seats`` has those on record for each, and ``claimed`` its own figure where that differs.
    ``ruling`` is the citation of the court's reading in force. It ``is_disputed`` if the seats that
    a rival only claims could put it ahead, since they may be members of the first.
    """

    blocs: Parties
    seats: tuple[int, ...]
    claimed: tuple[int | None, ...]
    is_claimed: bool
    members: int
    ruling: str | None
    is_disputed: bool = False


def find_largest_bloc(situation: Situation) -> LargestBloc | None:
    """Return who may name the candidate where the law counts blocs, until a mandate is given."""
    sizes, state, chamber = situation.procedure.sizes, situation.state, situation.composition()
    if "blocs" not in sizes.of or not largest_parties(situation):
        return None
    if not situation.awaits_government or any(map(any, state.mandate_uses.values())):
        return None
    claims = _claims(situation)
    blocs = tuple(sort_by_size(situation, claims) or rank_blocs(situation)[:1])
    seats = tuple(situation.seats_in(chamber, bloc) for bloc in blocs)
    claimed = tuple(_own_figure(bloc, situation) for bloc in blocs)
    ruling = ruling_on_blocs(situation)
    return LargestBloc(
        blocs,
        seats,
        claimed,
        bool(claims),
        chamber.whole.members,
        ruling.cite if ruling else None,
        is_disputed=any(_could_overtake(rival, seats[0], situation) for rival in blocs[1:]),
        evidence=tuple(claims.values()),
    )


def _could_overtake(rival: str, seats: int, situation: Situation) -> bool:
    """Return whether ``rival`` is as large as a bloc of so many ``seats``, at that bloc's cost."""
    claim = situation.claims.get(rival)
    return claim is not None and claim.disputed > 0 and claim.seats >= seats - claim.disputed


def find_rival_claims(situation: Situation) -> LargestBloc | None:
    """Return the rivals who claim to be the largest bloc, for a week or until talks move on."""
    largest = find_largest_bloc(situation)
    if largest is None or len(largest.blocs) < 2:
        return None
    day, talks = max(entry.day for entry in largest.evidence), running_round(situation)
    if talks and (talks.has_deal or talks.entry.day > day):
        return None
    return largest if (situation.day - day).days <= RECENT_DAYS else None


def rank_blocs(situation: Situation) -> list[str]:
    """Return the blocs, and the parties that are in none, by their seats; the largest is first.

    A bloc within another is left out. So are one with a single member, and groups of independents.
    """
    ranked, taken = [], set[str]()
    parties = [key for key, party in situation.parties.items() if not party.independents]
    blocs = [key for key, bloc in situation.blocs.items() if len(bloc.members) > 1]
    for actor in sort_by_size(situation, [*blocs, *parties]):
        members = {
            party for party in situation.members_of(actor) if situation.lower_seats_of(party)
        }
        if not members <= taken:
            ranked.append(actor)
            taken |= members
    return ranked


class BlocShift(NamedTuple):
    """Which bloc or party is ``largest`` after a change, and whether it ``was_largest`` before.

    ``seats`` has those of the largest, of each bloc that has changed, and else of the runner-up.
    ``earlier_seats`` has those that differ. Unless the law ``counts_blocs`` the largest is a list,
    and it ``names_head`` while the right to name the head of government is at stake.
    """

    largest: str
    was_largest: bool
    seats: dict[str, int]
    earlier_seats: dict[str, int]
    claimed: ClaimedCount | None
    counts_blocs: bool
    names_head: bool
    is_tied: bool


def find_bloc_shift(old: Situation, new: Situation) -> BlocShift | None:
    """Return what changes from ``old`` to ``new`` in a bloc's members, or in whether blocs count.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("Iraq").on("2025-11-20")
    >>> shift = find_bloc_shift(day, fm.assume(day, "Sudani leaves the Framework").after)
    >>> shift.largest, shift.was_largest, shift.seats["framework"], shift.earlier_seats
    ('framework', True, 128, {'framework': 174})
    """
    changed = []
    for bloc in {**old.blocs, **new.blocs}:
        if old.members_of(bloc) != new.members_of(bloc):
            changed.append(bloc)
    is_other_rule = old.procedure.sizes.of != new.procedure.sizes.of
    if not (changed or is_other_rule) or not largest_parties(new):
        return None

    counts_blocs = "blocs" in new.procedure.sizes.of or not is_other_rule
    ranked = rank_blocs(new) if counts_blocs else largest_parties(new)
    first = rank_blocs(old)[0]
    if is_other_rule and counts_blocs:
        first = largest_parties(old)[0]
    chamber, seats = new.composition(), _seats_to_compare(new, ranked, [*changed, first])
    earlier = {}
    for bloc in seats.keys() & old.blocs.keys():
        if old.bloc_seats(bloc) != seats[bloc]:
            earlier[bloc] = old.bloc_seats(bloc)
    return BlocShift(
        ranked[0],
        first == ranked[0],
        seats,
        earlier,
        claimed_count(new, chamber, new.seats_by_party(chamber, ranked[:1])),
        counts_blocs,
        names_head=bool(find_largest_bloc(old) or find_largest_bloc(new)),
        is_tied=any(new.seats_in(chamber, other) == seats[ranked[0]] for other in ranked[1:2]),
    )


def _seats_to_compare(situation: Situation, ranked: list[str], blocs: list[str]) -> dict[str, int]:
    """Return the seats of the largest, and of other ``blocs`` that exist; else of the runner-up."""
    others = [bloc for bloc in blocs if bloc != ranked[0] and len(situation.members_of(bloc)) > 1]
    chamber, actors = situation.composition(), [ranked[0], *(others or ranked[1:2])]
    return {actor: situation.seats_in(chamber, actor) for actor in actors}


def ruling_on_blocs(situation: Situation) -> Amendment | None:
    """Return the latest ruling on how the largest bloc is measured."""
    for rule in reversed(situation.rules_on(situation.day)):
        if rule.kind == "ruling" and any(path.startswith("sizes") for path in rule.set):
            return rule
    return None


def _claims(situation: Situation) -> dict[str, Entry]:
    """Return the claims by claimant.

    One lapses with its seats, when members make another, or when the rivals unite in one bloc.
    """
    claims: dict[str, Entry] = {}
    taken: set[str] = set()
    for entry in reversed(situation.valid_entries):
        if not (isinstance(entry.what, events.BlocChange) and entry.what.registers):
            continue
        members = situation.members_of(entry.what.bloc)
        whole = {party for party, number in members.items() if number is None}
        if any(map(situation.lower_seats_of, whole)) and taken.isdisjoint(whole):
            claims[entry.what.bloc] = entry
            taken |= whole
    are_united = any(taken.issubset(bloc.members) for bloc in situation.blocs.values())
    return {} if len(claims) > 1 and are_united else claims


def _own_figure(bloc: str, situation: Situation) -> int | None:
    """Return the seats that a bloc claims, unless it has just these."""
    claim = situation.claims.get(bloc)
    return claim.seats if claim and claim.disputed else None


class OfficeCustoms(Finding):
    """The ids of the firm customs on who holds the offices that are still to be filled."""

    RESTS_ON = ()

    customs: tuple[str, ...]


def find_customs(situation: Situation) -> OfficeCustoms | None:
    """Return the customs on the office that is awaited, and on the heads still to be chosen.

    Once somebody holds the mandate, a custom on sharing the ministries takes their place.
    """
    shares, track = ministry_custom(situation), situation.track
    if shares and track and track.nominee and situation.state.mandate:
        return OfficeCustoms((shares.id,))  # the offices are settled, and the cabinet is next
    procedure, offices = situation.procedure, {awaited_office(situation)}
    if situation.awaits_government:
        path = procedure.path_to_government(situation.stage)[:-1]
        principal = (name for name in path if not is_deputy_step(name, procedure))
        offices |= {procedure.leading_office, *(procedure.steps[name].fills for name in principal)}
    customs = tuple(
        custom.id
        for custom in situation.customs
        if custom.office and custom.office in offices and custom.level >= Firmness.PLEDGE
        if (custom.since or situation.day) <= situation.day
    )
    return OfficeCustoms(customs) if customs else None
