"""Who can win a ballot between persons? Every way in which the members may vote is tried, and the votes are counted.

It reads a chamber of parties (``free`` are independents, who vote one by one), who stands, and four commitments: *backs*,
*refuses*, *attends* and *stays_away*.
"""

from collections.abc import Iterator
from itertools import product
from random import Random
from typing import Any, NamedTuple

from oracle.votes import MEETS, parse_bound

Data = dict[str, Any]
Paper = tuple[str, ...]
BLANK, AWAY, AGAINST, COMES = "blank", "away", "against", "comes"


class Bench(NamedTuple):
    """Members who vote alike, and what their party has said."""

    party: str
    seats: int
    commitments: tuple[Data, ...]


class Chamber(NamedTuple):
    """Who sits there: ``members`` by law, the empty seats too; ``people`` with the party of each."""

    benches: tuple[Bench, ...]
    members: int
    people: dict[str, str]


def build_chamber(
    seats: dict[str, int], members: int, people: dict[str, str], commitments: list[Data]
) -> Chamber:
    """Seat the members: the free ones one by one."""
    benches = []
    for party, number in seats.items():
        own = tuple(commitment for commitment in commitments if commitment["by"] == party)
        benches += (
            [Bench(party, 1, own)] * number if party == "free" else [Bench(party, number, own)]
        )
    return Chamber(tuple(benches), members, people)


def votes_for(bench: Bench, paper: Paper, people: dict[str, str]) -> set[str]:
    """Return for whom a bench may vote: those it backs if they stand, else its own, else all; never one it refuses."""
    if any("stays_away" in commitment for commitment in bench.commitments):
        return set()
    refused = {
        person
        for commitment in bench.commitments
        if "refuses" in commitment
        for person in commitment["refuses"]["candidate"]
    }
    backed = {
        person
        for commitment in bench.commitments
        if "backs" in commitment
        for person in commitment["backs"]["candidate"]
        if person in paper
    }
    own = {
        person for person in paper if people[person] == bench.party and bench.party != "free"
    } - refused
    return (backed or own or {*paper}) - refused


def allowed_acts(bench: Bench, paper: Paper, people: dict[str, str], *, quorum: bool) -> set[str]:
    """Return all that a bench may do at a ballot without breaking a commitment."""
    if any("stays_away" in commitment for commitment in bench.commitments):
        return {AWAY}
    backs = any(
        {*commitment["backs"]["candidate"]} & {*paper}
        for commitment in bench.commitments
        if "backs" in commitment
    )
    # Without rivals, a party's loyalty outlasts its refusal: it still comes.
    is_loyal = bench.party != "free" and [people[person] for person in paper] == [bench.party]
    attends = any("attends" in commitment for commitment in bench.commitments)
    comes = attends or (quorum and (backs or is_loyal))
    # Nobody else can be voted for: then one votes for or against.
    against = {AGAINST} if len(paper) == 1 else set()
    return votes_for(bench, paper, people) | against | {BLANK} | (set() if comes else {AWAY})


def is_sure(bench: Bench, person: str, paper: Paper, people: dict[str, str]) -> bool:
    """True if a bench has said for whom it votes, or has its own candidate there, and that is the only one."""
    backs = any(
        person in commitment["backs"]["candidate"]
        for commitment in bench.commitments
        if "backs" in commitment
    )
    own = bench.party != "free" and people[person] == bench.party
    return (backs or own) and votes_for(bench, paper, people) == {person}


def wins(
    person: str,
    needs: Any,
    quorum: Any,
    paper: Paper,
    conducts: list[tuple[str, int]],
    members: int,
) -> bool:
    """Count the votes, and evaluate them by the rule."""
    votes = dict.fromkeys((*paper, BLANK, AWAY, AGAINST), 0)
    for act, seats in conducts:
        votes[act] += seats
    return all(_met(rule, person, votes, members) for rule in (quorum, needs) if rule)


def _met(rule: Any, person: str, votes: dict[str, int], members: int) -> bool:
    if rule == "most votes":
        return all(
            number < votes[person]
            for other, number in votes.items()
            if other not in (person, BLANK, AWAY)
        )
    if "any_of" in rule or "all_of" in rule:
        ((joined, parts),) = rule.items()
        return (any if joined == "any_of" else all)(
            _met(part, person, votes, members) for part in parts
        )
    present = sum(votes.values()) - votes[AWAY]
    cast = present - votes[BLANK]
    whole = {
        "members": members,
        "seated": present + votes[AWAY],
        "cast": cast,
        "voting": present,
        "present": present,
    }
    ((counted_as, bound),) = rule.items()
    comparison, amount, base = parse_bound(bound)
    counted = {"in_favour": votes[person], "present": present}[counted_as]
    return MEETS[comparison](
        counted * amount.denominator, amount.numerator * {**whole, "": 1}[base]
    )


def candidate_verdicts(chamber: Chamber, paper: Paper, needs: Any, quorum: Any) -> dict[str, str]:
    """Say of everybody who stands whether they will win, can, or cannot, whatever those do who are not for them."""

    def carries(person: str, behind: list[bool], granted_acts: tuple[str | None, ...]) -> bool:
        ways = possible_votes(chamber, paper, person, behind, granted_acts, quorum=bool(quorum))
        return all(
            wins(person, needs, quorum, paper, conducts, chamber.members) for conducts in ways
        )

    verdicts, nobody = {}, (None,) * len(chamber.benches)
    for person in paper:
        sure = [is_sure(bench, person, paper, chamber.people) for bench in chamber.benches]
        able = [person in votes_for(bench, paper, chamber.people) for bench in chamber.benches]
        favours = (
            [None] if is_able else concessions(bench, paper, chamber.people, quorum=bool(quorum))
            for bench, is_able in zip(chamber.benches, able, strict=True)
        )
        can = any(carries(person, able, granted) for granted in product(*favours))
        verdicts[person] = "will" if carries(person, sure, nobody) else "can" if can else "cannot"
    return verdicts


def concessions(
    bench: Bench, paper: Paper, people: dict[str, str], *, quorum: bool
) -> list[str | None]:
    """Return what those who may not vote for somebody can still be won for; None is nothing."""
    if any("stays_away" in commitment for commitment in bench.commitments):
        return [None]
    options = votes_for(bench, paper, people)
    has_own = bench.party != "free" and any(people[person] == bench.party for person in options)
    has_candidate = has_own or any("backs" in commitment for commitment in bench.commitments)
    return [
        None,
        *([COMES] if quorum else []),
        *([] if has_candidate or len(paper) == 1 else [BLANK, AWAY]),
    ]


def possible_votes(
    chamber: Chamber,
    paper: Paper,
    person: str,
    behind: list[bool],
    granted_acts: tuple[str | None, ...],
    *,
    quorum: bool,
) -> Iterator[list[tuple[str, int]]]:
    """Yield every way to vote in which those behind somebody vote for them, and the others for anybody else they may."""
    free = []
    for bench, is_behind, favour in zip(chamber.benches, behind, granted_acts, strict=True):
        others = allowed_acts(bench, paper, chamber.people, quorum=quorum) - {person} or {BLANK}
        limited = {None: others, COMES: others - {AWAY}}.get(favour, {favour})
        free.append({person} if is_behind else limited)
    for chosen in product(*free):
        yield [(act, bench.seats) for act, bench in zip(chosen, chamber.benches, strict=True)]


def simulate_election(
    chamber: Chamber, candidates: Paper, ballots: tuple[Any, ...], quorum: Any, rng: Random
) -> str | None:
    """Hold a random election, nobody breaking a commitment, and return who wins; the later ballots are between the first two."""
    paper = candidates
    for needs in ballots:
        conducts = [
            (_act(bench, paper, chamber.people, quorum=bool(quorum), rng=rng), bench.seats)
            for bench in chamber.benches
        ]
        for person in paper:
            if wins(person, needs, quorum, paper, conducts, chamber.members):
                return person
        order = sorted(
            paper, key=lambda person: -sum(seats for act, seats in conducts if act == person)
        )
        paper = tuple(order[:2])
    return None


def _act(bench: Bench, paper: Paper, people: dict[str, str], *, quorum: bool, rng: Random) -> str:
    sure = [person for person in paper if is_sure(bench, person, paper, people)]
    return (
        sure[0] if sure else rng.choice(sorted(allowed_acts(bench, paper, people, quorum=quorum)))
    )
