"""Seat counts by position, for bars and tables: at a vote, behind a government, or as elected.

The rows and the threshold of a vote are those of its `WhipCount`; here they are only labelled.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from formateur.analysis.assessment import Assessment
from formateur.analysis.counts.positions import Basis, MemberPosition, Position
from formateur.analysis.findings.deadlock import is_walkout
from formateur.analysis.findings.election_lead import find_unfinished_count
from formateur.analysis.findings.entitlements import (
    LargestBloc,
    find_largest_bloc,
    find_rival_claims,
)
from formateur.analysis.findings.finding import STALE_DAYS
from formateur.analysis.findings.pledge_strength import weakness_of
from formateur.analysis.goals.candidates import party_of
from formateur.analysis.stability import Stability, assess_stability
from formateur.analysis.vote_arithmetic import has_groups, threshold_group
from formateur.analysis.whip import LegalThreshold, WhipCount, legal_threshold
from formateur.constitution.step_text import verb_phrase
from formateur.record.derived.bargaining import Round, RoundStatus, running_round
from formateur.record.derived.party_sizes import (
    UNLISTED,
    is_chamber_pending,
    larger_independents,
    largest_groups,
    merge_blocs,
    second_chambers,
)
from formateur.record.derived.provenance import side_events
from formateur.record.situation import Situation
from formateur.record.state.held_votes import HeldVote
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.layout import ASSUMED
from formateur.report.document.messages import as_heading, format_month, phrase, say, say_note
from formateur.report.document.sections import (
    NOT_CALLED_ROW,
    PartySeats,
    SeatCount,
    SeatRow,
    Sentence,
    Side,
    Tag,
    Threshold,
)
from formateur.report.parts.totals import (
    with_chamber_total,
    with_government_total,
    with_held_total,
    with_vote_total,
)
from formateur.report.wording.assemble import authors_of, date_count, marks_of
from formateur.report.wording.count_evidence import threshold_arguments
from formateur.report.wording.fact_evidence import event_evidence, seat_evidence
from formateur.report.wording.naming import Names, color_of
from formateur.voting.chamber import Composition
from formateur.voting.evaluation import quotas_of
from formateur.voting.tally import Tally

MAX_NAMED = 7  # parties in a row
SeatGroup = tuple[Side, str, dict[str, int]]  # the side, the key of its label, seats by party
TallyCell = tuple[Side, str, int | None]  # the side, its label, and its votes if on record

SIDES: Mapping[str, Side] = {  # the rows of a table, in the order of the bar
    "for": "for",
    "government": "for",
    "for_if": "conditional",
    "in_deal": "conditional",
    "in_talks": "conditional",
    "attends": "attends",
    "support": "abstains",
    "abstains": "abstains",
    "undeclared": "undeclared",
    "unknown": "undeclared",
    "outside": "others",
    "presumed": "others",
    "other_candidates": "others",
    "withholds": "others",
    "against_if": "against",
    "against": "against",
    "rival": "against",
    "may_stay_away": "boycotts",
    "boycotts": "boycotts",
}


def vote_count(whip: WhipCount, figure: str | None = None) -> SeatCount:
    """Return a whip count as a bar and its table.

    Its total is the ``figure`` that a lead gives, as `with_vote_total` takes it.

    Examples
    --------
    >>> import formateur as fm
    >>> seats = vote_count(WhipCount.of(fm.analyze(fm.load("Israel").on("2020-03-17"))))
    >>> [(row.side, row.seats) for row in seats.rows], seats.threshold.seats
    ([('for', 61), ('undeclared', 1), ('against', 58)], 61)
    """
    count, situation = whip.count, whip.analysis.situation
    names = Names(situation)
    subject = "vote"
    if whip.threshold.kind == "quorum":
        subject = "quorum"
    elif whip.vote.must_fail and whip.analysis.question.is_on_sitting_government:
        subject = "government"
    elif names.known_person(whip.candidate) or party_of(situation, whip.candidate):
        subject = "candidate"
    labels: dict[str, str | bool] = {
        "who": names.candidate(whip.candidate).short,
        "rival": names.candidate(next(iter(whip.rivals), None)).short,
        "is_contest": bool(whip.rivals),
    }
    line: Threshold | None = replace(
        threshold_line(whip.threshold, is_censure=whip.vote.must_fail),
        is_sufficient=not has_groups(count),
    )
    if count.decisive and threshold_group(count.decisive, count.composition):
        line = None
    seats = _seat_count(situation, count.composition, whip.rows, line, subject, **labels)
    return with_vote_total(seats, whip, figure)


def hurdle_count(whip: WhipCount, hurdle: SeatCount) -> SeatCount:
    """Return a candidate's backers against the threshold of the ``hurdle``, which comes first."""
    count = replace(vote_count(whip), threshold=hurdle.threshold)
    return with_vote_total(count, whip, "pledged")


def threshold_line(threshold: LegalThreshold, *, is_censure: bool = False) -> Threshold:
    """Return the line on a bar for the threshold of a vote to come."""
    label = phrase("seats-threshold", is_censure=is_censure, **threshold_arguments(threshold))
    is_plurality = threshold.kind == "plurality"
    return Threshold(threshold.seats, threshold.counts, label, threshold.is_fixed, is_plurality)


def _fixed_line(kind: str, seats: int) -> Threshold:
    """Return the line for a ballot that has been held, or for a plain ``majority``."""
    label = phrase(
        "seats-threshold", rule=kind, needed=seats, is_censure=False, lowered_by=0, by_absence=False
    )
    if kind in ("quorum", "negative"):
        return Threshold(seats, "present" if kind == "quorum" else "against", label)
    return Threshold(seats, "in_favour", label)


def government_count(situation: Situation, chamber: str | None = None) -> SeatCount | None:
    """Return the government's seats against a majority; None if they are not on record."""
    stability = assess_stability(situation, chamber)
    if stability is None:
        return None
    threshold = _fixed_line("majority", stability.majority)
    count = _seat_count(situation, stability.composition, government_rows(stability), threshold)
    # The headline may give the seats of the elected chamber, which does not sit yet.
    if is_chamber_pending(situation) and count.chamber == situation.composition().chamber:
        count = replace(count, title=phrase("seats-title-outgoing", title=count.title))
    return with_government_total(replace(count, topic="government"), situation)


def government_rows(stability: Stability) -> dict[str, list[MemberPosition]]:
    """Return the positions on a government, by the key of their row in `government_count`."""
    rows: dict[str, list[MemberPosition]] = {}
    for position in stability.count.positions:
        rows.setdefault(_government_row(position, stability), []).append(position)
    return rows


def _government_row(position: MemberPosition, stability: Stability) -> str:
    """Return the key of a position's row: government, support, outside and so on."""
    if side := stability.side_of(position):
        return "government" if side == "cabinet" else "support"
    if position.kind in (Position.FOR, Position.ABSTAINS, Position.BOYCOTTS):
        return "abstains"
    return "unknown" if position in stability.unplaced else "outside"


def _seat_count(
    situation: Situation,
    composition: Composition,
    positions: Mapping[str, Sequence[MemberPosition]],
    threshold: Threshold | None,
    subject: str = "none",
    **labels: str | bool,
) -> SeatCount:
    """Build a bar and its table from positions grouped by row, with notes on their marks."""
    rows, has_cabinet = [], bool(situation.cabinet.parties)
    for key, side in SIDES.items():
        if key in positions:
            seats = Counter[str]()
            for position in positions[key]:
                seats[position.party] += position.seats
            parties = party_seats(situation, composition, seats, positions[key])
            label = phrase(
                "seats-row", **{"is_contest": False, **labels}, row=key, has_cabinet=has_cabinet
            )
            if key == "for" and subject == "government":  # "For" might mean the motion
                label = phrase("seats-for-government")
            rows.append(SeatRow(side, label, seats.total(), parties, key))
    marked = [party for row in rows for party in row.parties]
    # To be outside the government is no position, and so has no age.
    placed = [row for row in rows if row.key != "outside"]
    return SeatCount(
        _title(situation, composition, subject, **labels),
        composition.chamber,
        composition.whole.members,
        tuple(rows),
        threshold,
        (
            *_explain_marks(situation, marked),
            *_age(situation, [party for row in placed for party in row.parties]),
            *name_non_voting(situation, composition),
        ),
    )


def _explain_marks(situation: Situation, parties: Sequence[PartySeats]) -> Iterator[Sentence]:
    if any(party.is_inferred for party in parties):
        yield say_note("seats-inferred")
    if any(party.is_conditional for party in parties):
        yield say_note("seats-conditional")
    if any(party.is_assumed for party in parties):
        who = authors_of(situation) or phrase("common-you")
        note = say_note("layout-assumed", mark=ASSUMED, marks=marks_of(situation), who=who)
        yield note.tagged(Tag.ASSUMED_MARK)


def name_non_voting(situation: Situation, composition: Composition) -> Iterator[Sentence]:
    """Name the members who are in no row, because they never vote."""
    if composition.non_voting:
        yield say(
            "seats-non-voting",
            seat_evidence(situation, composition.chamber),
            parties=Names(situation).parties(composition.non_voting),
            seats=sum(composition.non_voting.values()),
        )


def _age(situation: Situation, parties: Iterable[PartySeats]) -> Iterator[Sentence]:
    """Say which positions are older than a year."""
    limit = situation.day - timedelta(days=STALE_DAYS)
    old = {party.id: party.since for party in parties if party.id and party.since}
    old = {party: since for party, since in old.items() if since < limit}
    if old:
        names = Names(situation).parties(old, limit=3)
        yield say_note("seats-old", parties=names, month=format_month(max(old.values())))


def _title(
    situation: Situation, composition: Composition, subject: str, **labels: str | bool
) -> str:
    chamber = as_heading(Names(situation).chamber(composition.chamber))
    members = composition.whole.members
    dated = date_count(situation)
    if subject in ("result", "office") or composition.chamber != situation.composition().chamber:
        dated["counted"] = None
    elif situation.state.is_dissolved:
        chamber = phrase("seats-dissolved", chamber=chamber)
    return phrase(
        "seats-title", chamber=chamber, members=members, subject=subject, **dated, **labels
    )


def party_seats(
    situation: Situation,
    composition: Composition,
    seats: Mapping[str, int],
    positions: Sequence[MemberPosition] = (),
    limit: int | None = MAX_NAMED,
) -> tuple[PartySeats, ...]:
    """Return parties with their seats, largest first; a bloc, or all past ``limit``, as one."""
    names = Names(situation)
    whole = [party for party, number in seats.items() if number == composition.seats_of(party)]
    actors = list(merge_blocs(situation, whole))
    is_cabinet = any(position.basis is Basis.CABINET for position in positions)
    if is_cabinet and len(actors) == 1 and len(whole) > 2:
        actors = whole  # one name for a whole coalition would hide what its head's party has
    groups = {actor: [actor] for actor in actors}
    for bloc in groups.keys() & situation.blocs.keys():
        groups[bloc] = [party for party in situation.blocs[bloc].whole if party in whole]
    groups |= {party: [party] for party in seats if party not in whole}
    order = sorted(groups, key=lambda actor: (-sum(map(seats.__getitem__, groups[actor])), actor))
    named = order if limit is None or len(order) <= limit + 1 else order[:limit]
    listed = [
        _party_seats(situation, actor, names.label(actor), _subset(seats, groups[actor]), positions)
        for actor in named
    ]
    if rest := order[len(named) :]:
        label = phrase("seats-smaller", number=len(rest))
        parties = (party for actor in rest for party in groups[actor])
        listed.append(_party_seats(situation, None, label, _subset(seats, parties), positions))
    return tuple(listed)


def _subset(seats: Mapping[str, int], parties: Iterable[str]) -> dict[str, int]:
    return {party: seats[party] for party in parties}


def _party_seats(
    situation: Situation,
    actor: str | None,
    name: str,
    seats: Mapping[str, int],
    positions: Sequence[MemberPosition],
) -> PartySeats:
    own = [position for position in positions if position.party in seats]
    grounds = {
        active.commitment.id: active.latest for position in own for active in position.grounds
    }
    largest = situation.parties[max(seats, key=seats.__getitem__)]
    # These have a row of their own, whose label says it.
    marked = [position for position in own if position.basis is not Basis.PRESUMED]
    sides = side_events(situation, seats) if own and not situation.awaits_government else []
    stated = [entry for entry in sides if entry.event.basis != "inferred"]
    return PartySeats(
        actor,
        name,
        sum(seats.values()),
        seats,
        color=color_of(largest) if actor else None,
        is_inferred=any(position.is_inferred for position in marked),
        is_conditional=any(
            position.is_conditional and position.kind not in (Position.FOR, Position.AGAINST)
            for position in own
        ),
        is_assumed=any(entry.is_own for entry in grounds.values()),
        since=max((entry.day for entry in grounds.values()), default=None),
        commitments=tuple(grounds),
        evidence=event_evidence(situation, *grounds.values(), *stated),
    )


def chamber_count(situation: Situation) -> SeatCount | None:
    """Return the first chamber's largest party against a majority; None if seats are unknown."""
    composition = situation.composition()
    groups = _groups_by_size(situation, composition)
    return _count_of_groups(situation, composition, groups) if groups else None


def formation_count(assessment: Assessment) -> SeatCount | None:
    """Return the parties in talks, or else the largest, against the threshold that binds."""
    situation, whip, talks = assessment.situation, assessment.binding_vote, assessment.coalition
    composition = situation.composition()
    if whip and assessment.hurdle:
        composition = whip.count.composition

    groups = _groups_by_size(situation, composition)
    exploring = running_round(situation)
    if talks and not find_rival_claims(situation):
        groups = _groups_in_talks(talks, situation, composition) or groups
    elif exploring and exploring.status is RoundStatus.EXPLORATORY:
        bloc = find_largest_bloc(situation)
        if not (bloc and bloc.is_claimed):  # a claim to the mandate says more
            groups = _groups_in_talks(exploring, situation, composition) or groups
    if not groups:
        return None

    count = _count_of_groups(
        situation, composition, groups, has_deal=bool(talks and talks.has_deal)
    )
    if whip is None or whip.count.composition.chamber != composition.chamber:
        return count
    # The bar has no row of abstainers, so its line is that of a full chamber.
    line = threshold_line(legal_threshold(whip.analysis, whip.count))
    if not whip.vote.leads:
        task = verb_phrase(situation.procedure, whip.vote.step)
        count = replace(count, title=phrase("seats-title-task", title=count.title, task=task))
    return with_chamber_total(replace(count, threshold=line), situation)


def _groups_in_talks(talks: Round, situation: Situation, chamber: Composition) -> list[SeatGroup]:
    """Set the parties of ``talks`` apart from the others; nothing if they have no seats."""
    actors = talks.actors(situation) + talks.supporters(situation)
    inside = situation.seats_by_party(chamber, actors)
    if not inside:
        return []
    others: SeatGroup = ("undeclared", "other_parties", Counter(chamber.parties) - inside)
    if talks.is_coalition:
        return [("for", "coalition", inside), others]
    return [("conditional", "exploring", inside), others]


def _groups_by_size(situation: Situation, composition: Composition) -> list[SeatGroup]:
    """Set the largest party or bloc apart from the others; nothing if the seats are unknown."""
    seats = {party: number for party, number in composition.parties.items() if number}
    if situation.is_counting:
        return _groups_so_far(situation, seats)
    if bloc := find_largest_bloc(situation):
        return _groups_by_claim(bloc, seats, situation)
    leaders = largest_groups(situation, composition)
    largest = [party for party in situation.parties_of(leaders) if party in seats]
    if not largest:
        return [("undeclared", "no_parties", seats)] if len(seats.keys() - {UNLISTED}) > 1 else []
    if len(leaders) > 1:  # a tie is no coalition
        return [("undeclared", "parties", seats)]
    independents = larger_independents(situation.parties, seats)
    return [
        ("for", "largest", _subset(seats, largest)),
        ("undeclared", "no_party", independents),
        ("undeclared", "other_parties", _subset(seats, seats.keys() - {*largest, *independents})),
    ]


def _groups_so_far(situation: Situation, seats: dict[str, int]) -> list[SeatGroup]:
    """Set those who lead an unfinished count apart from the others, unless there is a tie."""
    lead = find_unfinished_count(situation)
    if lead is None:
        return []
    if len(lead.leaders) != 1:
        return [("undeclared", "parties", seats)]
    ahead = situation.seats_by_party(situation.composition(), lead.leaders)
    return [("for", "leading", ahead), ("undeclared", "other_parties", Counter(seats) - ahead)]


def _groups_by_claim(
    largest: LargestBloc, seats: Mapping[str, int], situation: Situation
) -> list[SeatGroup]:
    """Put the largest bloc at one end of the bar, and its rivals for that title at the other."""
    rest, sides = Counter(seats), []
    for bloc in largest.blocs:
        members = situation.members_of(bloc).items()
        sides.append(rest & Counter({party: number or rest[party] for party, number in members}))
        rest -= sides[-1]
    first, *rivals = sides
    return [
        ("for", "claimant" if rivals else "largest_bloc", first),
        ("undeclared", "other_parties", rest),
        ("others", "rival_claimant", sum(rivals, Counter[str]())),
    ]


def not_called_row(situation: Situation) -> SeatRow:
    """Return the row of the seats that are not yet called, which a chart draws as empty."""
    return SeatRow("boycotts", phrase("seats-uncalled"), situation.not_called, key=NOT_CALLED_ROW)


def _count_of_groups(
    situation: Situation,
    composition: Composition,
    groups: list[SeatGroup],
    *,
    has_deal: bool = False,
) -> SeatCount:
    rows = [
        SeatRow(
            side,
            phrase("seats-row", row=key, has_deal=has_deal),
            sum(group.values()),
            party_seats(situation, composition, group),
            key,
        )
        for side, key, group in groups
        if group
    ]
    if situation.is_counting:
        rows.append(not_called_row(situation))
    count = SeatCount(
        _title(situation, composition, "none"),
        composition.chamber,
        composition.whole.members,
        tuple(rows),
        _fixed_line("majority", composition.majority),
        tuple(name_non_voting(situation, composition)),
        topic="chamber",
    )
    return with_chamber_total(count, situation)


def sitting_count(ballot: RecordedBallot, situation: Situation) -> SeatCount | None:
    """Return the `ballot_count`; for a walkout without figures, that of the ballot before it."""
    count = ballot_count(ballot, situation)
    if count is None and is_walkout(ballot, situation):
        sitting = (ballot.day, ballot.step)
        first = next(other for other in situation.ballots if (other.day, other.step) == sitting)
        return ballot_count(first, situation)
    return count


def ballot_count(ballot: RecordedBallot, situation: Situation) -> SeatCount | None:
    """Return the result of a ballot, or the attendance at a lost sitting; None if it is unknown."""
    quotas, tally = quotas_of(ballot.rule, ballot.composition), ballot.tally
    names = Names(situation)
    cells: list[TallyCell]
    if ballot.recorded == "no_quorum":
        present = ballot.present.used if ballot.present else None
        absent = present and ballot.composition.whole.seated - present
        cells = [("attends", phrase("seats-row", row="present"), present)]
        cells += [("boycotts", phrase("seats-row", row="absent"), absent)]
        threshold = _fixed_line("quorum", quotas.present) if quotas.present else None
    else:
        ranked = sorted(tally.votes.items(), key=lambda pair: -(pair[1].used or 0))
        cells = [
            ("others" if place else "for", names.person(person), votes.used)
            for place, (person, votes) in enumerate(ranked)
        ]
        cells += _tally_cells(tally)
        is_fixed = quotas.in_favour and not quotas.at_full_attendance
        threshold = _fixed_line("absolute", quotas.in_favour or 0) if is_fixed else None
        if quotas.against_at_most is not None:
            threshold = _fixed_line("negative", quotas.against_at_most + 1)
    rows = tuple(SeatRow(side, str(label), seats) for side, label, seats in cells if seats)
    if not rows:
        return None
    title = _ballot_title(ballot, situation)
    chamber, members = ballot.composition.chamber, ballot.composition.whole.members
    count = SeatCount(title, chamber, members, rows, threshold, topic="result")
    kind = "lost_sitting" if ballot.recorded == "no_quorum" else "held"
    status = phrase("seats-status", kind=kind, date=names.day(ballot.day))
    is_censure = ballot.rule.votes_on == "rejection"
    is_censure = is_censure or situation.procedure.is_censure_motion(ballot.step)
    return with_held_total(count, status, is_censure=is_censure)


def _ballot_title(ballot: RecordedBallot, situation: Situation) -> str:
    """Name a ballot by its candidate, or by its office if the day had a vote on something else."""
    names = Names(situation)
    day, who = names.day(ballot.day), names.known_person(ballot.candidate)
    step = situation.procedure.steps.get(ballot.step)
    voted_on = {other.step for other in situation.ballots if other.day == ballot.day}
    if who is None and step and step.fills and len(voted_on) > 1:
        office = names.office(step.fills)
        return _title(situation, ballot.composition, "office", date=day, office=office)
    name = who.short if who else "none"
    return _title(situation, ballot.composition, "result", date=day, who=name)


def held_count(vote: HeldVote, situation: Situation) -> SeatCount | None:
    """Return the result of any vote; None if its figures or its chamber are not on record."""
    if vote.ballot:
        return sitting_count(vote.ballot, situation)
    composition, cells = situation.composition(), _tally_cells(vote.tally)
    rows = tuple(SeatRow(side, label, seats) for side, label, seats in cells if seats)
    members = composition.whole.members
    # Where the record names none, it is the only one that decides who governs.
    is_only_one = vote.is_on_government and not second_chambers(situation)
    is_first_chamber = vote.chamber == "lower" or (vote.chamber is None and is_only_one)
    if not is_first_chamber or not 0 < sum(row.seats for row in rows) <= members:
        return None
    day = Names(situation).day(vote.day)
    title = _title(situation, composition, "result", date=day, who="none")
    count = SeatCount(title, composition.chamber, members, rows, topic="result")
    status = phrase("seats-status", kind="held", date=day)
    return with_held_total(count, status, is_censure=vote.purpose == "censure")


def _tally_cells(tally: Tally) -> list[TallyCell]:
    figures = {"for": tally.in_favour, "abstains": tally.abstaining, "against": tally.against}
    return [
        (SIDES[key], phrase("seats-result", row=key), figure.used)
        for key, figure in figures.items()
        if figure
    ]


def with_boycott(
    attendance: SeatCount, boycotting: Sequence[MemberPosition], eve: Situation
) -> SeatCount:
    """Return ``attendance`` with the absent split into the ``boycotting`` and the others.

    It is unchanged if fewer were absent than had announced a boycott on the ``eve``.
    """
    seats = Counter[str]()
    for position in boycotting:
        seats[position.party] += position.seats
    present, absent = attendance.rows[0], attendance.seats("boycotts")
    if absent < seats.total():
        return attendance
    parties = party_seats(eve, eve.chamber(attendance.chamber), seats, boycotting)
    is_announced = not any(weakness_of(position, eve) for position in boycotting)
    label = phrase("seats-row", row="announced" if is_announced else "expected_away")
    rows = (
        present,
        SeatRow("boycotts", label, seats.total(), parties),
        SeatRow("boycotts", phrase("seats-row", row="also_absent"), absent - seats.total()),
    )
    return replace(attendance, rows=tuple(row for row in rows if row.seats))
