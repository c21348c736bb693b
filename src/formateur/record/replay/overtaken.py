"""What an event ends although no report says so: pledges, nominations, alliances and disputes."""

from datetime import date

from formateur.constitution.decisions import DECISION_KINDS
from formateur.constitution.state import State
from formateur.record.model.event import Entry, Subject
from formateur.record.model.schema import INTERIM_STATUSES
from formateur.record.replay import lapses
from formateur.record.replay.handover import Before, is_fresh_start
from formateur.record.replay.lapses import Coalition
from formateur.record.state.situation_parts import ActiveCommitment, Cabinet, DisputeSpan
from formateur.record.state.tenure import Tenure
lazy from formateur.record.replay.builder import StateBuilder


def end_overtaken_pledges(builder: StateBuilder, entry: Entry, before: Before) -> None:
    """End the pledges that the change of government by ``entry`` has settled or broken."""
    if before.tenure.has_ended:
        _end_motions_on_caretaker(builder, entry)
    else:
        _end_pledges_on_old_government(builder, entry, before.state)
    _end_opposition_to_predecessor(builder, entry, before.state)
    if builder.cabinet is not before.cabinet:
        _end_pledges_broken_in_office(builder, entry, before)
    if (
        builder.deal
        and builder.incoming.agreed
        and builder.leader_of(builder.incoming) != before.leader
    ):
        # Only now is it known whom the deal was for.
        coalition = builder.coalition_of(builder.incoming)
        builder.end_pledges(lapses.broken_by(coalition, builder.deal), builder.deal)


def _end_motions_on_caretaker(builder: StateBuilder, entry: Entry) -> None:
    """End the pledges on motions about a caretaker, if ``entry`` has brought a government."""
    if not builder.tenure.has_ended:
        # Those that name no motion were about whoever would come, and not about the caretaker.
        builder.end_votes_on(DECISION_KINDS, entry)


def _end_pledges_on_old_government(builder: StateBuilder, entry: Entry, before: State) -> None:
    """End the pledges about the government of the state ``before``, if ``entry`` ends it."""
    old, new = before.heads[-1], builder.state.heads[-1]
    has_new_head = new.who != old.who and not (new.acting or old.acting)
    if not (builder.tenure.has_ended or has_new_head):
        return
    builder.end_votes_on((None, *DECISION_KINDS), entry)
    formed = before.government_since if before.formation_start else old.since
    if formed is None or formed >= builder.day:
        return  # a head who resigns on the day of their election never took office
    pledges, procedure = builder.commitments.values(), builder.procedure_on(builder.day)
    promises = lapses.of_last_formation(formed, old.who, builder.day, pledges, procedure)
    builder.end_pledges(promises, entry)
    if entry.event.kind != "election":  # one from the campaign is about the next government
        pledges = builder.commitments.values()
        builder.end_pledges(lapses.tolerations_of(old.who, builder.day, pledges), entry)


def _end_opposition_to_predecessor(builder: StateBuilder, entry: Entry, before: State) -> None:
    """End the older pledges to vote against, if ``entry`` has put a new head in office."""
    is_formed = builder.tenure is Tenure.FULL_POWERS and is_fresh_start(before, builder.state)
    start = builder.state.formation_start or builder.day
    earlier = [head.who for head in before.heads if head.since is None or head.since < start]
    if not is_formed or builder.state.heads[-1].who in earlier[-1:]:
        return
    builder.end_pledges(lapses.opposition_before(start, builder.commitments.values()), entry)


def _end_pledges_broken_in_office(builder: StateBuilder, entry: Entry, before: Before) -> None:
    """End the pledges that parties break by sitting in the regular cabinet that ``entry`` made.

    One that only stays on from the cabinet ``before`` may still mean to leave the next.
    """
    if builder.cabinet.status or not (builder.commitments and builder.cabinet.parties):
        return
    situation = builder.situation()
    head = situation.government.head
    coalition = Coalition(situation, builder.cabinet.parties, leader=head, is_in_office=True)
    newcomers = coalition.inside.difference(situation.parties_of(before.cabinet.parties))
    if newcomers or is_fresh_start(before.state, builder.state):
        builder.end_pledges(lapses.broken_by(coalition, entry), entry)


def note_decisions(builder: StateBuilder, entry: Entry, before: Before) -> None:
    """Note whether ``entry`` has brought a government, and which offices it has filled."""
    old, state = before.state, builder.state
    if builder.tenure is not Tenure.FULL_POWERS:
        builder.formed_by = None
    elif is_fresh_start(old, state):
        builder.formed_by, builder.is_settled = entry, False
    for office, holder in state.holders.items():
        if holder and (holder != old.holders.get(office) or office in state.filled - old.filled):
            builder.filled_by[office] = entry


def end_decided_pledges(builder: StateBuilder, next_day: date) -> None:
    """End the pledges on what is decided. They hold through its evening, which they explain."""
    filled, builder.filled_by = builder.filled_by, {}
    for office, entry in filled.items():
        pledges, procedure = _made_before(entry, builder), builder.procedure_on(builder.day)
        builder.end_pledges(lapses.on_filled_office(office, pledges, procedure), entry)
    formed = builder.formed_by
    if formed and not builder.is_settled:
        pledges = _made_before(formed, builder)
        if not pledges or lapses.is_settled(formed.day, next_day, builder.situation()):
            _settle(formed, builder)


def end_followed_pledges(builder: StateBuilder) -> None:
    """End what was promised in a formation that is over, as its followed days end."""
    cause = builder.formed_by or builder.basis.get(Subject.GOVERNMENT)
    if cause is None or builder.tenure.awaits_government:
        return
    if not builder.is_settled:
        _settle(cause, builder)
    builder.end_pledges(lapses.of_followed_formation(builder.situation()), cause)
    placed = builder.cabinet.parties + builder.cabinet.support + builder.cabinet.opposition
    builder.end_pledges(lapses.tolerations_by(placed, builder.situation()), cause)


def _settle(formed: Entry, builder: StateBuilder) -> None:
    builder.is_settled = True
    if pledges := _made_before(formed, builder):
        builder.end_pledges(lapses.of_formation(pledges, builder.situation()), formed)


def _made_before(cause: Entry, builder: StateBuilder) -> list[ActiveCommitment]:
    pledges = builder.commitments.values()
    return [active for active in pledges if not builder.is_earlier(cause, active.latest)]


def end_nominations(builder: StateBuilder, before: State) -> None:
    """Clear a step's candidates after an attempt, if nominations last for one try only."""
    for name, attempts in builder.state.attempts_since_election.items():
        if len(attempts) > len(before.attempts_since_election.get(name, ())):
            nomination = builder.procedure_on(builder.day).steps[name].nomination
            if nomination and nomination.for_one_try:
                builder.candidates.pop(name, None)


def end_alliances(builder: StateBuilder, before: State) -> None:
    """End the electoral alliances if a government has just taken office."""
    if builder.state.government_since and not before.government_since:
        builder.blocs = {key: bloc for key, bloc in builder.blocs.items() if not bloc.is_electoral}


def end_handovers(builder: StateBuilder, before: State) -> None:
    """Forget when a prime minister was to hand over, if another has just taken office."""
    has_new_head = builder.state.heads[-1].who != before.heads[-1].who
    if not has_new_head or builder.tenure is not Tenure.FULL_POWERS:
        return
    if builder.period.polity.file.system == "parliamentary":  # elsewhere a fixed term sets the day
        for what, title in list(builder.schedule):
            if what == "handover":
                del builder.schedule[what, title]


def end_overtaken_disputes(builder: StateBuilder, before: Before) -> None:
    """End the disputes that an exit, a fall, an election or a filled office has settled."""
    if before.tenure is Tenure.FULL_POWERS and builder.disputes:
        _end_partners_disputes(builder, before.cabinet)
    builder.end_disputes(
        lambda span: _has_lapsed(span, before.state, builder.state, builder.cabinet)
    )


def _end_partners_disputes(builder: StateBuilder, old: Cabinet) -> None:
    """End the disputes within the ``old`` cabinet, if it has just fallen or lost a side.

    One of this very day is kept: it tells why.
    """
    has_fallen = builder.tenure.has_ended
    if builder.cabinet is old and not has_fallen:
        return
    situation = builder.situation()
    partners = set(situation.parties_of(old.parties + old.support))
    inside = situation.parties_of(old.parties)
    gone = {party for party in partners if not situation.side_of(party)}
    gone.update(party for party in inside if situation.side_of(party) != "cabinet")

    def is_over(span: DisputeSpan) -> bool:
        if span.dispute.office or span.entry.day == builder.day:
            return False
        sides = [lapses.parties_behind([side], situation) for side in span.dispute.between]
        if not all(side & partners for side in sides):
            return False
        return has_fallen or any(side & partners <= gone for side in sides)

    builder.end_disputes(is_over)


def _has_lapsed(span: DisputeSpan, before: State, state: State, cabinet: Cabinet) -> bool:
    """Return whether the change from ``before`` to ``state`` ends the dispute of ``span``.

    An election ends any dispute. One over an office ends when that is filled, and any other when a
    government is formed with a regular ``cabinet``.
    """
    if state.election_day != before.election_day:
        return True
    if office := span.dispute.office:
        is_new_holder = state.holders.get(office) not in (None, before.holders.get(office))
        return is_new_holder or office in state.filled - before.filled
    is_formed = state.government_since not in (None, before.government_since)
    # One that begins as a government falls and is replaced, all on one day, is over just that.
    is_over_change = span.entry.day == before.formation_start == state.government_since
    return is_formed and not is_over_change and cabinet.status not in INTERIM_STATUSES
