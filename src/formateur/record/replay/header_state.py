"""What a replay starts from: the state, the cabinet and the blocs of a period's header."""

from dataclasses import replace

from formateur.constitution import engine
from formateur.constitution.state import (
    Context,
    Dissolution,
    HeadOfGovernment,
    State,
)
from formateur.record.model.schema import (
    INTERIM_STATUSES,
    PeriodFile,
    membership,
)
from formateur.record.period import Period
from formateur.record.state.blocs import Bloc
from formateur.record.state.situation_parts import (
    Cabinet,
)


def opening_state(period: Period, context: Context) -> State:
    """Return the state of the procedure that a header describes."""
    file, government = period.file, period.file.government
    opens_with_election = file.begins is None
    state = engine.initial_state(context, file.holders, in_office=not opens_with_election)
    state = replace(state, election_day=file.election)
    if government:
        # An interim head who came during a wait that goes on has not been appointed to end it.
        is_waiting = government.outgoing and not opens_with_election
        is_acting = is_waiting and government.status in INTERIM_STATUSES
        head = HeadOfGovernment(state.heads[0].who or government.head, government.since, is_acting)
        state = replace(state, heads=(head,))
    if period.is_day_by_day and file.dissolved is None:
        return state
    if opens_with_election or (government and government.outgoing):
        # The steps towards the next government are not on record, so none is taken as pending.
        since = government.outgoing_since if government else None
        state = State(
            holders=state.holders,
            heads=state.heads,
            election_day=file.election,
            formation_start=file.election if opens_with_election else since,
        )
    if dissolved := file.dissolved:
        state = replace(state, dissolution=Dissolution("", dissolved.since, dissolved.election))
    return state


def opening_cabinet(file: PeriodFile) -> Cabinet | None:
    """Return the cabinet that the header of ``file`` describes; None if it has no government."""
    government = file.government
    if government is None:
        return None
    return Cabinet(
        government.cabinet,
        government.support,
        status=government.status,
        since=government.formed or government.since,
        opposition=government.opposition,
        unknown=government.unknown,
    )


def opening_blocs(file: PeriodFile) -> dict[str, Bloc]:
    """Return the blocs that the header of ``file`` declares, by their ids."""
    return {
        name: Bloc(
            name,
            bloc.name,
            membership(bloc.members),
            bloc.article,
            aliases=bloc.aliases,
            profile=bloc.profile,
        )
        for name, bloc in file.blocs.items()
    }
