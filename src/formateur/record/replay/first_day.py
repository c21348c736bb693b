"""A range's first day: its rules come into force, and the header of its file is observed.

The state itself goes on from the day before. ``unwatched.py`` says what of it ends there.
"""

from dataclasses import replace

from formateur.constitution import engine
from formateur.constitution.procedure import Procedure
from formateur.constitution.state import Dissolution, HeadOfGovernment
from formateur.record.model.event import Entry, Subject, names_in
from formateur.record.model.schema import (
    INTERIM_STATUSES,
    FormerName,
    InOffice,
    Party,
    PeriodFile,
    membership,
    split_of,
)
from formateur.record.replay import unwatched
from formateur.record.state.blocs import Bloc
from formateur.record.state.chambers import UPPER, chamber_sizes, describe_ungrouped_seats
from formateur.record.state.situation_parts import Cabinet
lazy from formateur.record.replay.builder import StateBuilder


def begin_period(builder: StateBuilder) -> None:
    """Take the state of the day before into the first day of ``builder.period``."""
    period, before = builder.period, builder.state
    builder.gap = builder.gap.continued_as(period.gap)
    builder.people = {**period.polity.file.people, **period.own_people, **builder.named_people}
    for entry in period.opening_entries:
        builder.introduce_parties(entry)  # who stood is known before the count
        if entry.known <= builder.known:
            builder.apply(entry.as_known_on(builder.known))
            builder.applied.pop()  # the range's own events are those after it
    builder.position = 0
    builder.advance(period.begins)
    if period.starts_afresh:
        unwatched.forget_unnamed(builder)
    _observe_parties(builder, period.header)
    _define_names(builder)
    _fit_constitution(builder)
    if builder.situation().follows_election and builder.state.election_day == period.begins:
        # Only now are the chambers known in which the first steps are taken.
        builder.state = replace(builder.state, dissolution=before.dissolution)
        _observe_offices(builder, period.header, is_elected=True)
    else:
        _observe_offices(builder, period.header, is_elected=period.header.begins is None)
    if period.starts_afresh and not period.is_day_by_day:
        unwatched.end_steps(builder)
    _apply_earlier_events(builder)


# --- who is who -----------------------------------------------------------------------------------


def _observe_parties(builder: StateBuilder, header: PeriodFile) -> None:
    """Add what the ``header`` says of parties and blocs; its parties come first."""
    parties = {key: _amended(builder, key, party) for key, party in header.parties.items()}
    builder.parties = parties | builder.parties | parties
    seats = {key: builder.seats.get(key, split_of(0)) for key in builder.parties}
    for key, party in header.parties.items():
        if "seats" in party.model_fields_set:
            seats[key] = split_of(party.seats)
    builder.seats = seats
    if header.vacant:
        builder.vacant = split_of(header.vacant)
    for key, bloc in header.blocs.items():
        members = membership(bloc.members)
        builder.blocs[key] = Bloc(
            key, bloc.name, members, bloc.article, aliases=bloc.aliases, profile=bloc.profile
        )
        builder.note_claim(key, bloc.claims)
    if "customs" in header.model_fields_set:
        builder.customs = header.customs


def _amended(builder: StateBuilder, key: str, written: Party) -> Party:
    """Return the party with the id ``key``, and with the keys that a header has ``written``."""
    recorded = builder.period.polity.file.parties.get(key)
    party = builder.parties.get(key, recorded)
    if party is None:
        return written
    update = {name: getattr(written, name) for name in written.model_fields_set}
    if written.name == (recorded or party).name:
        del update["name"]  # a user may have renamed it since
    if update.keys() & FormerName.model_fields:
        party = party.on(builder.period.ends)
    return party.model_copy(update=update)


def _define_names(builder: StateBuilder) -> None:
    """Add the people and sources of the header, and those that the range's history names."""
    period, polity = builder.period, builder.period.polity
    history = [entry for entry in polity.history if entry.day in period.days]
    named = names_in(history) | builder.standing_names()
    people = dict(builder.named_people)
    for key in sorted(named & polity.file.people.keys()):
        party = people[key].party if key in people else None
        people[key] = polity.file.people[key].of_party(party)
    for entry in history:
        if entry.event.kind == "government" and (head := getattr(entry.what, "head", None)):
            people[head] = people[head].of_party(getattr(entry.what, "party", None))
    for key, person in people.items():
        if person.party and person.party not in named and person.party not in builder.parties:
            people[key] = person.model_copy(update={"party": None})
    builder.named_people = people | period.header.people
    builder.people = {**builder.named_people, **period.own_people, **builder.named_people}

    cited = builder.cited | {key: item for key, item in polity.sources.items() if key in named}
    for entry in builder.standing_entries():  # another file may give their ids to other sources
        for key in period.header.sources.keys() & entry.event.all_sources:
            if entry.formation and cited.get(key) not in (None, period.header.sources[key]):
                cited.setdefault(f"{entry.formation}/{key}", cited[key])
    builder.cited = cited | period.header.sources
    builder.sources = {**builder.cited, **period.own_sources}

    leaders, builder.leaders = builder.leaders, {}
    for entry in leaders.values():  # unless the header names another
        entry.what.apply(entry, builder)


# --- rules and offices ----------------------------------------------------------------------------


def _fit_constitution(builder: StateBuilder) -> None:
    """Take the outline if the full rules cannot seat the parties; size the chambers by the seats.

    A formation's own constitution keeps its sizes, against which its first seats are checked.
    """
    period, constitution = builder.period, builder.period.rules
    if any(entry.fully_known > builder.known for entry in period.opening_entries):
        builder.constitution = period.constitution  # the chamber's size does not await the count
        return
    if period.read_outline and not _fit_groups(builder):
        constitution = period.read_outline()
    polity = period.polity
    is_outline = constitution.base.constitution == polity.id and not polity.is_single_file
    is_new = period.starts_afresh or period.opens_with_election
    if period.is_day_by_day and is_new and not is_outline:
        return
    if is_outline and not period.is_day_by_day:  # it has no groups
        for key, party in builder.parties.items():
            if party.group:
                builder.parties[key] = party.model_copy(update={"group": None})
    seats = [*builder.seats.values(), builder.vacant, builder.seats_not_called()]
    counted = chamber_sizes(constitution.on(period.begins), seats)
    counted[UPPER] = sum(split.get(UPPER, 0) for split in seats)
    sizes = builder.sizes | {name: size for name, size in counted.items() if size}
    builder.constitution = constitution.resized(sizes, period.begins)


def _fit_groups(builder: StateBuilder) -> bool:
    """True if each party's seats are in one of the groups that the range's rules may have."""
    procedure = builder.period.rules.on(builder.period.begins)
    for key, party in builder.parties.items():
        if describe_ungrouped_seats(procedure, party, builder.seats[key]):
            return False
    return True


def _observe_offices(builder: StateBuilder, header: PeriodFile, *, is_elected: bool) -> None:
    """Add who holds office by the ``header``, and the steps that follow if it ``is_elected``."""
    context = builder.context(builder.day)
    holders = _with_heads(builder, context.procedure) | header.holders
    election_day = builder.state.election_day or header.election
    state = replace(builder.state, holders=holders, election_day=election_day)
    government, head = header.government or InOffice.model_construct(), state.heads[-1].who
    who = header.holders.get(context.procedure.leading_office or "") or government.head
    is_waiting = government.outgoing and not is_elected
    if header.government or who not in (None, head):
        # An interim head who came during a wait that goes on has not been appointed to end it.
        is_acting = is_waiting and government.status in INTERIM_STATUSES
        state = replace(state, heads=(HeadOfGovernment(who or head, government.since, is_acting),))
    if header.government:
        builder.cabinet = _cabinet_of(government)
    if header.head_of_state and not builder.head_of_state:
        builder.head_of_state = header.head_of_state.who
    if is_elected:
        state = engine.apply_election(state, context)
    if dissolved := header.dissolved:
        if is_waiting:
            state = replace(state, government_since=None, formation_start=government.outgoing_since)
        dissolution = Dissolution("", dissolved.since, dissolved.election)
        state = replace(state.without_steps(), dissolution=dissolution)
    builder.state = state


def _with_heads(builder: StateBuilder, procedure: Procedure) -> dict[str, str | None]:
    """Return the holders of offices, with the two heads under the titles of a ``procedure``."""
    holders = dict(builder.state.holders)
    office, head = procedure.leading_office, builder.state.heads[-1].who
    if office and head and builder.period.starts_afresh and builder.situation().government.head:
        holders = {office: head} | holders
    if procedure.head_of_state_office and builder.head_of_state:
        holders.setdefault(procedure.head_of_state_office, builder.head_of_state)
    return holders


def _cabinet_of(government: InOffice) -> Cabinet:
    return Cabinet(
        government.cabinet,
        government.support,
        status=government.status,
        since=government.formed or government.since,
        opposition=government.opposition,
        unknown=government.unknown,
    )


def _apply_earlier_events(builder: StateBuilder) -> None:
    """Apply the ``earlier`` events of a header, which already has most of their effects."""
    for index, event in enumerate(builder.period.header.earlier, start=1):
        overlay = event.overlay if event.overlay in builder.period.overlays else ""
        # A negative index keeps its key apart from those of the file's own events.
        entry = Entry(-index, event, event.public_day, overlay or "", is_history=True)
        entry = entry.as_known_on(builder.known)
        if entry.what.IS_CARRIED_OVER:
            holders = builder.state.holders  # those of the header are newer, and so must prevail
            entry.what.apply(entry, builder)
            builder.state = replace(builder.state, holders={**builder.state.holders, **holders})
        builder.note_basis(entry, builder.day)
        builder.record_setback(entry)
    count = builder.basis.get(Subject.SEATS)
    if count and count.event.kind == "election" and count.fully_known > builder.known:
        builder.clear_seats()  # the header has the result already
