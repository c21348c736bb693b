"""Implausible moves, as constraints that keep them out of the search. `RULES` names each."""

from collections.abc import Callable
from itertools import combinations, pairwise

from formateur.analysis.counts.positions import Position
from formateur.analysis.goals.candidates import UnnamedCandidate, party_of
from formateur.analysis.integer_program import Expression
from formateur.analysis.program.model import Constraints
from formateur.analysis.routing.route_costs import LEFT_RIGHT_POINTS, Pricing
from formateur.record.derived.bargaining import recent_leavers
from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.model.commitments import NeverWith
from formateur.voting.tally import Action

Ban = Callable[[Pricing], Constraints]


def keeping(is_sacrosanct: Callable[[Pricing, Commitment], bool]) -> Ban:
    """Return the ban on breaking any commitment that passes a test."""

    def ban(pricing: Pricing) -> Constraints:
        model = pricing.model
        commitments = filter(None, map(model.question.commitment, model.broken))
        return [model.broken[item.id] <= 0 for item in commitments if is_sacrosanct(pricing, item)]

    return ban


def avoiding(is_out_of_reach: Callable[[Pricing, str, str], bool]) -> Ban:
    """Return the ban on winning over any party that passes a test, beside the leader's party."""

    def ban(pricing: Pricing) -> Constraints:
        if pricing.anchor is None:
            return []
        return [
            moves <= 0
            for party, moves in _party_moves(pricing).items()
            if party not in pricing.leading_parties
            and is_out_of_reach(pricing, party, pricing.anchor)
        ]

    return ban


def _party_moves(pricing: Pricing) -> dict[str, Expression]:
    """Return, for each party, whether it is won over; none if they only have to attend."""
    if pricing.needs_only_presence:  # enemies do sit in one room
        return {}
    moves = pricing.model.moves.items()
    return {party: binary for (party, is_individual), binary in moves if not is_individual}


def ban_walkouts(pricing: Pricing) -> Constraints:
    """Keep the allies in favour: one that has to walk out keeps no promise."""
    if pricing.needs_only_presence:
        return []
    return [
        pricing.model.actions[position.members, vote, Action.FOR] >= position.seats
        for vote, position in pricing.positions
        if position.kind is Position.FOR and pricing.model.question.votes[vote].leads
    ]


def ban_opposite_ends(pricing: Pricing) -> Constraints:
    """Win over at most one of two parties that are far apart, for a cabinet."""
    moves = _party_moves(pricing) if pricing.model.question.chooses_cabinet else {}
    return [
        moves[first] + moves[second] <= 1
        for first, second in combinations(moves, 2)
        if pricing.gap(first, second) >= pricing.costs.far_apart
    ]


def ban_shunned_rival(pricing: Pricing) -> Constraints:
    """Do without a main rival that the leader's party has ruled out, even from outside."""
    if pricing.needs_only_presence:
        return []
    outside = pricing.model.from_outside.items()
    moves = _party_moves(pricing).items() if pricing.model.question.chooses_cabinet else ()
    return [
        *(
            helps <= 0
            for party, helps in outside
            if _is_shunned_rival(pricing, party, Firmness.PLEDGE)
        ),
        *(
            helps <= 0
            for party, helps in moves
            if _is_shunned_rival(pricing, party, Firmness.RED_LINE)
        ),
    ]


def _is_shunned_rival(pricing: Pricing, party: str, level: Firmness) -> bool:
    parties_of = pricing.situation.parties_of
    return {party, pricing.anchor} == {*pricing.parties_by_size[:2]} and any(
        pricing.anchor in parties_of(commitment.by) and party in parties_of(commitment.never_with)
        for commitment in pricing.model.question.commitments
        if isinstance(commitment, NeverWith) and commitment.level >= level
    )


def ban_upheaval(pricing: Pricing) -> Constraints:
    """Without a crisis, cross no red line and win over no independent."""
    model = pricing.model
    if not model.question.replaces_government:
        return []
    red_lines = keeping(lambda _, commitment: commitment.level is Firmness.RED_LINE)
    return red_lines(pricing) + [
        moves <= 0
        for (party, is_individual), moves in model.moves.items()
        if is_individual and party not in pricing.partners
    ]


def is_far_from_leader(pricing: Pricing, party: str, anchor: str) -> bool:
    """True for a distant party, unless the seating order, which knows more, has it next door."""
    if pricing.gap(party, anchor) < pricing.costs.far_from_leader:
        return False
    seating = pricing.situation.parties_of(pricing.situation.period.file.seating)
    return {party, anchor} not in map(set, pairwise(seating))


def is_far_from_government(pricing: Pricing, party: str, anchor: str) -> bool:
    """True for a party that a government would hardly ask to pass a budget or a bill.

    That is one far away on the other side of the centre, or one of unknown position.
    """
    question, home = pricing.model.question, pricing.left_right.get(anchor)
    if question.path is None or question.votes[0].government_side != "for" or home is None:
        return False
    if (place := pricing.left_right.get(party)) is None:
        return party in pricing.left_right
    centre = LEFT_RIGHT_POINTS / 2
    is_opposite = (place - centre) * (home - centre) < 0
    return is_opposite and abs(place - home) > pricing.costs.across_the_floor


def is_senior_partner(pricing: Pricing, party: str, _anchor: str) -> bool:
    """True for a larger party while nobody is named: the same coalition is listed under it."""
    return isinstance(pricing.leader, UnnamedCandidate) and pricing.gives_way_to_smaller([party])


def unseats_own_head(pricing: Pricing, party: str, _anchor: str) -> bool:
    """True for the largest party, if the outgoing head of government is its own."""
    situation = pricing.situation
    if situation.state.government_since or not pricing.model.question.chooses_cabinet:
        return False
    return party in pricing.parties_by_size[:1] and party == party_of(
        situation, situation.government.head
    )


def has_just_parted(pricing: Pricing, party: str, anchor: str) -> bool:
    """True if one of two parties has lately left the government in which the other still is."""
    if not _is_in_mid_term(pricing):
        return False
    pair, situation = {party, anchor}, pricing.situation
    return any(map(situation.side_of, pair)) and bool(pair & recent_leavers(situation))


def is_unlikely_newcomer(pricing: Pricing, party: str, anchor: str) -> bool:
    """True for a new partner in mid-term, unless it is a sizeable neighbour and no main rival."""
    costs = pricing.costs
    if not _is_in_mid_term(pricing) or party in pricing.partners:
        return False
    if None in (pricing.left_right.get(party), pricing.left_right.get(anchor)):
        return True
    if pricing.gap(party, anchor) > costs.across_the_floor or pricing.crosses_cordon(party):
        return True
    return pricing.size(party) < costs.new_partner_size or {party, anchor} == {
        *pricing.parties_by_size[:2]
    }


def _is_in_mid_term(pricing: Pricing) -> bool:
    return pricing.model.question.chooses_cabinet and bool(pricing.situation.state.government_since)
