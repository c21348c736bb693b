"""The evidence for calculations: the sum, and the seats, the rule and the pledges that it used."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from functools import lru_cache

from formateur.analysis.counts.counting import VoteCount
from formateur.analysis.counts.positions import Basis, Position, seats_in
from formateur.analysis.findings.finding import events_of, on_record, statements_of
from formateur.analysis.findings.key_vote import votes_won
from formateur.analysis.results import Analysis
from formateur.analysis.stability import assess_stability, second_chamber_stabilities
from formateur.analysis.vote_arithmetic import rule_kind, threshold_group
from formateur.analysis.whip import LegalThreshold, WhipCount
from formateur.constitution.step_text import group_label
from formateur.record.derived.provenance import deal_event, steps_on
from formateur.record.model.event import Aspect, Entry
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.evidence import Evidence, Role, as_background, in_role, merge_items
from formateur.report.document.messages import Argument, format_day, phrase, sum_evidence
from formateur.report.document.sections import PARTNER_ROWS
from formateur.report.wording.fact_evidence import (
    event_evidence,
    government_evidence,
    rule_evidence,
    seat_evidence,
)
from formateur.report.wording.naming import Names

MAX_TOLD = 3  # pledges that are cited before the rule and the seats


def write_sum(terms: Sequence[tuple[str, int]]) -> str:
    """Write names with their seats as a sum.

    Examples
    --------
    >>> write_sum([("CDU", 164), ("SPD", 120)])
    'CDU 164 + SPD 120 = 284'
    """
    text = " + ".join(f"{name} {seats}" for name, seats in terms)
    if len(terms) < 2:
        return text or "0"
    total = sum(seats for _, seats in terms)
    return f"{text} = {total}"


def _add_up(situation: Situation, seats: Mapping[str, int]) -> str:
    """Write the ``seats`` of some parties as a sum, the largest first."""
    parties = sorted(filter(seats.get, seats), key=lambda party: -seats[party])
    return write_sum([(Names(situation).label(party), seats[party]) for party in parties])


def _main_items_first(claim: Evidence, *groups: Evidence) -> Evidence:
    """Join evidence so that the ``claim`` and the first item of each other group get footnotes."""
    told = tuple(item for item in claim if item.needed_sources)[:MAX_TOLD]
    firsts = tuple(group[0] for group in groups if group)
    others = [item for group in (claim, *groups) for item in group]
    return merge_items((*told, *firsts, *others))


def _stated_first(pledges: Evidence) -> Evidence:
    return tuple(sorted(pledges, key=lambda pledge: pledge.basis == "inferred"))


def vote_evidence(
    analysis: Analysis, named: Sequence[Entry] = (), count: VoteCount | None = None
) -> Evidence:
    """Return the sum of a vote, and what it was counted from.

    Parameters
    ----------
    named
        The pledges that the sentence is about, which come before the others.
    count
        By default that of the hardest vote.

    Examples
    --------
    >>> import formateur as fm
    >>> vote_evidence(fm.analyze(fm.load("Iraq").on("2022-02-06")))[0].text
    '329 members − 154 boycotting = 175; the quorum is 220.'
    """
    count = count or analysis.count
    return _vote_sum(WhipCount(analysis, count)) + vote_inputs(analysis, named, count)


def vote_inputs(
    analysis: Analysis, named: Sequence[Entry] = (), count: VoteCount | None = None
) -> Evidence:
    """Return the pledges, the rule and the seats of a vote; the arguments of `vote_evidence`."""
    count = count or analysis.count
    pledges, rule, seats = _inputs(analysis, count)
    first = _stated_first(event_evidence(analysis.situation, *named))
    if first:  # the sentence is about these, whichever pledges decide the vote
        pledges = as_background(pledges)
    if not (first or pledges):  # then the seats of the candidate's own party decide
        return _main_items_first(seats, rule)
    return _main_items_first(first + pledges, rule, seats)


@lru_cache(maxsize=16)  # most sentences of a report rest on the same count
def _inputs(analysis: Analysis, count: VoteCount) -> tuple[Evidence, Evidence, Evidence]:
    """Return the pledges, the rule and the seats behind a ``count`` of an ``analysis``."""
    situation, question = analysis.situation, analysis.question
    step = question.votes[count.vote].step
    rule: Evidence = ()
    if step:  # without rules on record, a plain majority is counted
        article = question.procedure.rule(step, count.condition.ballot).cite
        rule = rule_evidence(situation, step, article)
    if rule_kind(count) == "quorum":
        rule = rule[1:] + rule[:1]  # a ruling on the quorum says more than the article
    deciding: list[Entry] = []
    for side in _deciding_sides(count):
        deciding += statements_of(count.positions_of(side))
    entries = [*statements_of(count.positions)]
    for position in count.positions:
        entries += events_of(position.conditions)
    pledges = _stated_first(event_evidence(situation, *deciding))
    if any(position.basis in (Basis.CABINET, Basis.PRESUMED) for position in count.positions):
        pledges += _cabinet_evidence(analysis)
    others = [entry for entry in entries if entry not in deciding]
    background = as_background(_stated_first(event_evidence(situation, *others)))
    # Whatever the others have said, they cannot defeat a side that has the votes by itself.
    has_votes = analysis.is_secured and count.seats(Position.FOR) >= count.composition.majority
    pledges += in_role(background, Role.CONTEXT) if has_votes else background
    return pledges, rule, _counted_seats(situation, count.composition.chamber)


def _deciding_sides(count: VoteCount) -> tuple[Position, ...]:
    """Return the positions whose pledges decide a ``count``, the most telling first.

    A vote out of reach is decided by those who refuse. One that passes with a minority is decided
    by those who let it pass.
    """
    if not count.is_within_reach:
        return Position.BOYCOTTS, Position.AGAINST, Position.FOR
    if count.shortfall == 0 and count.seats(Position.FOR) < count.composition.majority:
        return Position.ABSTAINS, Position.FOR, Position.BOYCOTTS
    return (Position.FOR,)


def _counted_seats(situation: Situation, chamber: str) -> Evidence:
    """Return the list of a ``chamber``'s seats, with the later changes as background."""
    seats = seat_evidence(situation, chamber)
    return seats[:1] + as_background(seats[1:])


def _cabinet_evidence(analysis: Analysis) -> Evidence:
    """Return the event that names the parties which the ``analysis`` counts as the cabinet's."""
    situation = analysis.situation
    if analysis.question.is_on_sitting_government or not situation.incoming.parties:
        return government_evidence(situation)
    return event_evidence(situation, deal_event(situation))


def held_arguments(ballot: RecordedBallot, person: str | None, names: Names) -> dict[str, Argument]:
    """Return the message arguments for what a ``ballot`` has shown of a candidate's votes."""
    against = ballot.tally.against.used if ballot.tally.against else None
    return {"votes": votes_won(ballot, person), "noes": against, "held": names.day(ballot.day)}


def threshold_arguments(threshold: LegalThreshold) -> dict[str, Argument]:
    """Return the arguments by which any message gives a ``threshold``; see ``common.ftl``."""
    return {
        "rule": threshold.kind,
        "needed": threshold.seats,
        "lowered_by": threshold.lowered_by,
        "by_absence": threshold.by_absence,
    }


def _vote_sum(whip: WhipCount) -> Evidence:
    """Word the arithmetic of a vote against the threshold that decides it."""
    situation, count = whip.analysis.situation, whip.count
    kind, threshold = whip.threshold.kind, count.decisive
    if threshold and (group := threshold_group(threshold, count.composition)):
        return sum_evidence(
            "evidence-group",
            group=group_label(situation.procedure, group),
            members=count.composition.groups[group].seated,
            backing=count.seats(Position.FOR, group=group),
            refusing=count.seats(Position.AGAINST, Position.BOYCOTTS, group=group),
            needed=threshold.required if threshold.counts == "in_favour" else None,
        )
    if threshold and kind == "quorum":
        seated = count.composition.whole.seated
        opposed = seats_in(whip.rows.get("may_stay_away", ()))
        return sum_evidence(
            "evidence-quorum",
            members=seated,
            away=seated - threshold.at_best - opposed,
            opposed=opposed,
            present=threshold.at_best,
            quorum=threshold.required,
            promised=threshold.promised,
            backing=count.seats(Position.FOR),
        )
    sides = []
    for row, positions in whip.rows.items():
        if row not in PARTNER_ROWS:
            seats = _add_up(situation, count.seats_by_party(positions))
            sides.append((list(Position).index(positions[0].kind), row, seats))
    lines = [phrase("evidence-side", side=row, sum=seats) for _, row, seats in sorted(sides)]
    if partners := count.seats_by_party(whip.partners):
        total = whip.tally.with_partners
        lines.append(phrase("evidence-partners", sum=_add_up(situation, partners), total=total))
    return sum_evidence(
        "evidence-vote", sides=" ".join(lines), **threshold_arguments(whip.threshold)
    )


def party_evidence(
    situation: Situation, parties: Iterable[str], named: Sequence[Entry] = ()
) -> Evidence:
    """Return the sum of some parties' or blocs' seats, after the events that ``named`` them."""
    chamber = situation.composition()
    seats = {party: situation.seats_in(chamber, party) for party in parties}
    total = sum_evidence(
        "evidence-seats",
        sum=_add_up(situation, seats),
        members=chamber.whole.members,
        majority=chamber.majority,
    )
    return total + event_evidence(situation, *named) + seat_evidence(situation)


@lru_cache(maxsize=16)
def majority_evidence(
    situation: Situation, chamber: str | None = None, *, with_rule: bool = False
) -> Evidence:
    """Return the sum of the government's seats, with its parties and the pledges that were counted.

    ``with_rule`` adds the rule by which it can be voted out.
    """
    stability = assess_stability(situation, chamber)
    if chamber and with_rule:
        censures = {
            other.composition.chamber: other for other in second_chamber_stabilities(situation)
        }
        stability = censures.get(chamber, stability)
    cabinet, seats = government_evidence(situation), seat_evidence(situation, chamber)
    if stability is None:
        return sum_evidence("evidence-record") + cabinet + seats
    count = stability.count
    total = sum_evidence(
        "evidence-seats",
        sum=_add_up(situation, count.seats_by_party(filter(stability.side_of, count.positions))),
        members=count.composition.whole.members,
        majority=stability.majority,
    )
    rule: Evidence = ()
    if with_rule and stability.motion:
        total, rule = _vote_sum(stability.whip), rule_evidence(situation, stability.motion)
    pledges = event_evidence(situation, *statements_of(count.positions))
    if not with_rule:  # then it only adds up seats
        pledges = as_background(pledges)
    return total + _main_items_first(cabinet, seats, rule, pledges)


def days_evidence(situation: Situation, first: date, last: date) -> Evidence:
    """Return the number of days from ``first`` to ``last``, with the step that began them."""
    days = sum_evidence(
        "evidence-days", first=format_day(first), last=format_day(last), days=(last - first).days
    )
    steps = steps_on(situation, first)
    elections = [entry for entry in steps if entry.event.kind == "election"]
    return days + event_evidence(situation, *(elections or steps)[:1], aspect=Aspect.START)


def pledge_evidence(situation: Situation, ids: Iterable[str]) -> Evidence:
    """Return the events that gave the commitments with some ids their present terms."""
    return event_evidence(situation, *events_of(on_record(situation, ids)))
