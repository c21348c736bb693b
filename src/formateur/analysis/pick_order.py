"""The order in which parties pick ministries, where the law shares them by a divisor method.

With 27, 25 and 17 seats, D'Hondt gives the first picks to the quotients 27, 25, 17 and 13.5. If the
third party has a ministry already, its quotient is 8.5, and the first party picks third as well.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from fractions import Fraction

from formateur.analysis.goals.candidates import party_of
from formateur.record.derived.deals import last_portfolios
from formateur.record.model.commitments import Opposition
from formateur.record.model.event import Entry
from formateur.record.situation import Situation

DIVISOR_STEPS = {"dhondt": 1, "sainte-lague": 2}


def order_picks(
    seats: Mapping[str, int],
    votes: Mapping[str, int],
    number: int,
    *,
    method: str = "dhondt",
    held: Iterable[str] = (),
) -> list[str]:
    """Return the party of each of a ``number`` of picks (Northern Ireland Act 1998, s. 18).

    ``seats`` has the parties that take part, and ``held`` a party for each post that counts against
    it already. A tie goes by ``votes`` over the same divisor; the list ends at one that they do
    not settle.

    Examples
    --------
    >>> order_picks({"sf": 27, "dup": 25, "apni": 17}, {}, 3, held=["apni"])
    ['sf', 'dup', 'sf']
    """
    taken = Counter(held)

    def highest(figures: Mapping[str, int], parties: Iterable[str]) -> list[str]:
        quotients = {
            party: Fraction(figures[party], 1 + DIVISOR_STEPS[method] * taken[party])
            for party in parties
        }
        return [party for party in quotients if quotients[party] == max(quotients.values())]

    picks = []
    for _ in range(number):
        first = highest(seats, seats)
        if all(party in votes for party in first):
            first = highest(votes, first)
        if len(first) != 1:
            break
        picks.append(first[0])
        taken[first[0]] += 1
    return picks


@dataclass(frozen=True)
class PickOrder:
    """The ``picks`` of a ``number`` of ministries at a ``step``, as far as no tie is open.

    ``held`` has each office that counts already, with the party that has it or last had it; None if
    that is no party or not known. ``declining`` has each party's pledge to go into opposition.
    """

    step: str
    number: int
    picks: tuple[str, ...]
    held: Mapping[str, str | None]
    declining: Mapping[str, Entry]


def find_pick_order(situation: Situation) -> PickOrder | None:
    """Return the order of picks, if the government being formed has that step ahead of it.

    Examples
    --------
    >>> import formateur as fm
    >>> find_pick_order(fm.load("Northern Ireland").on("2024-02-02")).picks
    ('sf', 'dup', 'sf', 'dup', 'uup', 'sf', 'apni')
    """
    procedure = situation.procedure
    for name in procedure.path_to_government(situation.stage)[:-1]:
        rule = procedure.steps[name].allocates
        if rule is None:
            continue
        declining = _declining(situation) if rule.may_decline else {}
        seats, votes = {}, {}
        for key, number in situation.composition().parties.items():
            party = situation.parties[key]
            if not party.independents and key not in declining:
                seats[key] = number
            if party.votes and rule.tie:
                votes[key] = party.votes
        held = {office: _holding_party(situation, office) for office in rule.counts_already}
        number = procedure.offices[rule.office].number
        picks = order_picks(
            seats, votes, number, method=rule.method, held=filter(None, held.values())
        )
        return PickOrder(name, number, tuple(picks), held, declining)
    return None


def _declining(situation: Situation) -> dict[str, Entry]:
    pledges: dict[str, Entry] = {}
    for active in situation.commitments.values():
        if isinstance(active.commitment, Opposition):
            pledges |= dict.fromkeys(situation.parties_of(active.commitment.by), active.latest)
    return pledges


def _holding_party(situation: Situation, office: str) -> str | None:
    """Return the party of the holder of ``office``, or else the one that last took it."""
    if holder := situation.state.holders.get(office):
        return party_of(situation, holder)
    for _, portfolios in last_portfolios(situation):
        for ministry, party in portfolios.ministries.items():
            if ministry == office and situation.seats_of(party):
                return party
    return None
