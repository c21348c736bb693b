"""Who is in talks, whose talks have collapsed, who has worked together, and who has just left."""

from formateur.record.events import Agreement, CabinetChange, GovernmentChange, Talks
from formateur.record.model.event import Entry
from formateur.record.polity import Situation

YEAR_DAYS = 365
SHARED_PAST_YEARS = 15  # an older coalition was made by other people


def current_talks(situation: Situation) -> tuple[Entry | None, tuple[str, ...]]:
    """Return the parties that are in talks or have agreed, with the latest event that says so.

    If some parties end talks, the others stay in them, unless only one is left.
    """
    start = situation.state.formation_start or situation.period.begins
    start = max(start, situation.state.government_since or start)
    latest, parties = None, tuple[str, ...]()
    for entry in (entry for entry in situation.valid_entries if entry.day >= start):
        match entry.what:
            case Talks(do="end", parties=leaving):
                gone = {*situation.parties_of(leaving)}
                parties = tuple(party for party in parties if party not in gone)
            case Talks(parties=talking) | Agreement(parties=talking):
                latest, parties = entry, situation.parties_of(talking)
    is_lapsed = latest and isinstance(latest.what, Agreement) and not situation.incoming.parties
    return (latest, parties) if len(parties) > 1 and not is_lapsed else (None, ())


def collapsed_talks(situation: Situation) -> list[frozenset[str]]:
    """Return each set of parties whose talks have ended in this formation."""
    start = situation.state.formation_start or situation.period.begins
    collapsed, talking = [], frozenset[str]()
    for entry in situation.valid_entries:
        if entry.day >= start and isinstance(entry.what, Talks):
            parties = frozenset(situation.parties_of(entry.what.parties))
            if entry.what.do == "end" and talking:
                collapsed.append(talking)
            talking = talking - parties if entry.what.do == "end" else parties
    return collapsed


def recent_leavers(situation: Situation) -> frozenset[str]:
    """Return the parties that have left the government in the last year, and have not come back."""
    actors: list[str] = []
    for entry in situation.valid_entries:
        change, is_recent = entry.what, (situation.day - entry.day).days <= YEAR_DAYS
        if is_recent and isinstance(change, CabinetChange) and change.do in ("leave", "withdraw"):
            actors += change.parties
    return frozenset(
        party for party in situation.parties_of(actors) if not situation.side_of(party)
    )


def alliances(situation: Situation) -> frozenset[frozenset[str]]:
    """Return each set of parties that have talked, sit in a bloc, or have carried a government."""
    polity, cabinet = situation.polity, situation.cabinet
    groups = [cabinet.parties + cabinet.support, *((bloc,) for bloc in situation.blocs)]
    for entry in (*polity.log, *situation.valid_entries):
        if not 0 <= (situation.day - entry.day).days <= SHARED_PAST_YEARS * YEAR_DAYS:
            continue
        match entry.what:
            case GovernmentChange() as government:
                groups.append(government.cabinet + government.support)
            case Agreement() as agreement:
                groups.append(agreement.parties + agreement.support)
            case Talks(do="begin", parties=parties):
                groups.append(parties)
    return frozenset(frozenset(situation.parties_of(group)) for group in groups)
