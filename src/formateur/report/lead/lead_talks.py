"""The lead while nobody is a candidate: the result of the election, the talks, and the vetoes."""

from collections.abc import Iterator
from itertools import chain

from formateur.analysis.findings.finding import RECENT_DAYS
from formateur.constitution.occasions import is_formality
from formateur.constitution.step_text import verb_phrase
from formateur.formatting import sentence
from formateur.record import events
from formateur.record.bargaining import current_talks
from formateur.record.commitment_terms import Firmness
from formateur.record.event import Subject
from formateur.record.party_sizes import is_chamber_pending, largest_parties
from formateur.record.schema import split_of
from formateur.record.situation import Situation
from formateur.report.document.messages import Argument, Name
from formateur.report.parts.news import actor_name
from formateur.report.wording.drafts import Draft, draft
from formateur.report.wording.naming import Names

FRESH_DAYS = 14  # for which the result of an election is the news


def election_result(situation: Situation) -> Draft | None:
    """Say who won the last election; None if it is not on record."""
    entry, day = situation.basis.get(Subject.ELECTION), situation.state.election_day
    names, composition = Names(situation), situation.composition()
    if entry and isinstance(entry.what, events.Election):
        day = entry.day
    if day is None:
        return None
    arguments: dict[str, Argument] = {"date": names.day(day)}
    seats, members = dict(composition.parties), composition.whole.members
    result = entry.what if entry else None
    if isinstance(result, events.Election) and (is_chamber_pending(situation) or not result.seats):
        seats = {party: sum(split_of(won).values()) for party, won in result.seats.items()}
        members = result.members or members
    parties = {**situation.formation.known_parties, **situation.parties}
    seats = {party: number for party, number in seats.items() if not parties[party].independents}
    most = max(seats.values(), default=0)
    largest = [party for party in seats if seats[party] == most]
    if not most or not situation.parties.keys() >= {*largest}:
        return draft("talks-election-held", entry, **arguments)
    arguments |= {"party": names.parties(largest), "seats": most}
    arguments |= {"members": members, "is_tie": len(largest) > 1}
    key = "talks-won" if 2 * most > members else "talks-hung"
    return draft(key, entry or situation.basis.get(Subject.SEATS), **arguments)


def election_news(situation: Situation) -> Iterator[Draft | None]:
    """Yield the last election's result and, if it has no seats, the record's note on it."""
    yield election_result(situation)
    entry = situation.basis.get(Subject.ELECTION)
    if entry and entry.event.note and not getattr(entry.what, "seats", None):
        yield draft("record-quote", entry, text=sentence(entry.event.note))


def is_election_fresh(situation: Situation) -> bool:
    """True in the first days after an election, while its result is the news."""
    state = situation.state
    is_after_election = state.election_day and state.formation_start in (None, state.election_day)
    return bool(is_after_election) and situation.days_since_election <= FRESH_DAYS


def chosen_leader(situation: Situation) -> Name | None:
    """Return who has been elected to lead a government that is not yet in office."""
    office = situation.procedure.leading_office or ""
    is_filled = office in situation.state.filled and not situation.state.government_since
    won = [ballot for ballot in situation.ballots if ballot.recorded == "passed"]
    is_elected = won and getattr(situation.procedure.steps.get(won[-1].step), "fills", "") == office
    is_current = is_elected and won[-1].day >= (situation.state.formation_start or won[-1].day)
    holder = situation.state.holders.get(office) if is_filled and is_current else None
    return Names(situation).known_person(holder)


def provisional_count(situation: Situation) -> Draft | None:
    """Say that the seats are those of a preliminary count, if they are."""
    entry = situation.basis.get(Subject.SEATS)
    is_provisional = entry and isinstance(entry.what, events.Election) and entry.what.provisional
    return draft("talks-provisional", entry) if is_provisional else None


def summarize_talks(situation: Situation) -> Draft:
    """Say how long the wait has lasted; in its first days, the result of the election."""
    state, names = situation.state, Names(situation)
    is_after_election = state.formation_start in (None, state.election_day)
    if who := chosen_leader(situation):
        return draft("talks-chosen", who=who, office=names.office())
    if is_election_fresh(situation) and (result := election_result(situation)):
        return result
    began = state.election_day if is_after_election else state.formation_start
    if began is None or (situation.day - began).days <= RECENT_DAYS:
        return draft("talks-caretaker", who=names.head, office=names.office())
    return draft(
        "talks-waiting",
        situation.basis.get(Subject.ELECTION if is_after_election else Subject.GOVERNMENT),
        days=(situation.day - began).days,
        is_after_election=is_after_election,
        date=names.day(began),
        who=names.head if situation.government.acting or situation.are_steps_unknown else None,
    )


def talks_obstacles(situation: Situation) -> Iterator[Draft]:
    """Yield who is in talks or leads them, then the vetoes on the largest party, then its size."""
    names, composition = Names(situation), situation.composition()
    entry, parties = current_talks(situation)
    members = composition.whole.members
    if entry:
        seats = sum(map(composition.seats_of, situation.parties_of(parties)))
        began = situation.parties_of(getattr(entry.what, "parties", ()))
        stage = "remaining" if len(parties) < len(began) else "talking"
        stage = "agreed" if isinstance(entry.what, events.Agreement) else stage
        talking = names.parties(parties)
        yield draft(
            "talks-coalition", entry, parties=talking, stage=stage, seats=seats, members=members
        )
    largest = largest_parties(situation)
    if not largest:
        return
    seats = composition.seats_of(largest[0])
    if seats < composition.majority and len(largest) == 1:
        yield from _vetoes_on(largest[0], situation)
    if not is_election_fresh(situation):
        arguments: dict[str, Argument] = {
            "seats": seats,
            "members": members,
            "is_tie": len(largest) > 1,
        }
        is_majority = seats >= composition.majority
        party = names.parties(largest)
        yield draft("talks-largest", party=party, is_majority=is_majority, **arguments)


def _vetoes_on(party: str, situation: Situation) -> Iterator[Draft]:
    """Say which parties have ruled out governing with a party."""
    vetoes = [
        active
        for active in situation.commitments.values()
        if active.commitment.kind in ("never_with", "not_relying_on")
        and party in situation.parties_of(active.commitment.targets)
        and active.commitment.level >= Firmness.PLEDGE
        and not (active.commitment.when or active.commitment.unless)
    ]
    authors = {author for veto in vetoes for author in veto.commitment.by}
    seated = [author for author in authors if situation.seats_in(situation.composition(), author)]
    if seated:
        names = Names(situation)
        stated = (veto.commitment.by for veto in vetoes if veto.commitment.basis != "inferred")
        declared = {*chain(*stated)}.intersection(seated)
        presumed = {*seated} - declared
        entries = (veto.latest for veto in vetoes)
        yield draft(
            "talks-vetoes",
            *entries,
            parties=names.parties(declared, limit=4) if declared else None,
            presumed=names.parties(presumed, limit=4) if presumed else None,
            party=names.party(party),
            is_known=is_election_fresh(situation),
        )


def pending_act(situation: Situation) -> Draft | None:
    """Say who leads the talks, or else who must name a candidate; None for a formality."""
    track, names, procedure = situation.track, Names(situation), situation.procedure
    if track is None:
        return None
    steps = (entry.what for entry in reversed(situation.valid_entries))
    moves = (event for event in steps if isinstance(event, events.Act | events.HeldBallot))
    last = next((event for event in moves if not is_formality(procedure, event.step)), None)
    if who := names.known_person(track.nominee):
        is_asked = isinstance(last, events.Act) and not (last.outcome or last.choice)
        is_chosen = isinstance(last, events.HeldBallot) and last.outcome == "passed"
        named = (getattr(last, field, None) for field in ("whom", "elected", "candidate"))
        is_in_talks = procedure.leads_to_government.get(track.step)  # and no caretaker
        if (is_asked or is_chosen) and is_in_talks and track.nominee in named:
            return draft(
                "talks-led-by", who=who, is_successor=bool(situation.state.government_since)
            )
    step, state = procedure.steps[track.step], situation.state
    # After an election, that the old government must decide whether to go is a formality.
    is_choice = step.choices and state.formation_start != state.election_day
    if step.by not in (None, "nominee") and (is_choice or (step.chooses_person and not who)):
        actor = actor_name(situation, track.step)
        return draft("talks-next-act", actor=actor, task=verb_phrase(procedure, track.step))
    return None


def summarize_dissolution(situation: Situation) -> Draft:
    """Say that an election is coming, and who governs until then."""
    names, today = Names(situation), situation.requested_day or situation.day
    for entry in situation.schedule:
        due = entry.what
        is_set = isinstance(due, events.Scheduled) and due.what == "election" and not due.latest
        if isinstance(due, events.Scheduled) and is_set and due.due.precision == "day":
            date = names.day(due.due.last_day) if due.due.last_day >= today else None
            return draft("talks-dissolved", entry, who=names.head, office=names.office(), date=date)
    return draft("talks-dissolved", who=names.head, office=names.office(), date=None)
