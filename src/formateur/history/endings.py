"""How each of a polity's cabinets ended, from its history and the formations that are followed."""

from bisect import bisect
from collections.abc import Iterator, Sequence
from datetime import date
from functools import lru_cache
from itertools import takewhile, zip_longest
from operator import attrgetter
from typing import NamedTuple

from formateur.constitution.procedure import Procedure
from formateur.history.spans import formations_and_periods_of
from formateur.history.succession import CabinetSpell, cabinets
from formateur.record import events
from formateur.record.model.event import Entry
from formateur.record.model.fates import COUP_DAYS, Fate, Gravity
from formateur.record.polity import Polity

ELECTION, DISSOLUTION, RECOVERY = "election", "dissolution", "recovery"
# Of several acts that ended one cabinet, the first in this order is told.
CAUSES = (
    *(fate for fate in Fate if fate.gravity is Gravity.GONE),
    *(Fate.LOST_VOTE, Fate.DISMISSED, Fate.SUSPENDED, Fate.DEPOSED, Fate.RESIGNED, Fate.NOTICE),
    *(DISSOLUTION, Fate.PARTNER_LEFT, Fate.ENDED),
)
EXIT_DAYS = 90  # a cabinet that outlives a partner's exit for longer has not ended by it


class Ending(NamedTuple):
    """The act that ended a cabinet: a `Fate`, ``dissolution`` or ``election``, and its event."""

    cause: str
    entry: Entry

    @property
    def is_explained(self) -> bool:
        """False if only its day is known."""
        return self.cause != Fate.ENDED

    @property
    def is_fall(self) -> bool:
        """True unless it ended by an election, or by a partner's exit that its head survived."""
        return isinstance(self.cause, Fate) and self.cause.gravity > Gravity.WEAKENED


def cabinet_endings(
    polity: Polity, day: date = date.max
) -> list[tuple[CabinetSpell, Ending | None]]:
    """Return each cabinet that was known by a day, with its end if that was on record by then.

    Examples
    --------
    >>> import formateur as fm
    >>> cabinet, end = cabinet_endings(fm.load("Britain"), date(1979, 4, 30))[-1]
    >>> cabinet.name, str(end.cause), str(end.entry.day)
    ('Callaghan', 'lost vote', '1979-03-28')
    """
    known = [cabinet for cabinet in cabinets(polity) if cabinet.known <= day]
    acts = [act for act in _acts(polity) if act.entry.known <= day]
    return [
        (cabinet, _ending(cabinet, successor, acts))
        for cabinet, successor in zip_longest(known, known[1:])
    ]


def _ending(
    cabinet: CabinetSpell, successor: CabinetSpell | None, acts: Sequence[Ending]
) -> Ending | None:
    last_day = successor.began if successor else date.max
    first, stop = (
        bisect(acts, day, key=attrgetter("entry.day")) for day in (cabinet.began, last_day)
    )
    own: list[Ending] = []
    for act in acts[first:stop]:
        if not _concerns(act, cabinet, last_day):
            continue
        if act.cause != RECOVERY:
            own.append(act)
        elif act.entry.day < last_day:  # on that day, the head returns with a new cabinet
            own.clear()
    # What follows an election, such as a formal resignation, is no cause.
    early = [*takewhile(lambda act: act.cause != ELECTION, own)]
    election = next(iter(own[len(early) :]), None)
    end = election.entry.day if election else last_day
    causes = [act for act in early if _is_terminal(act, end)]
    return min(causes, key=lambda act: CAUSES.index(act.cause), default=election)


def _is_terminal(act: Ending, end: date) -> bool:
    """False for what a cabinet has outlived, or may yet outlive."""
    if act.cause == Fate.IMPEACHED:  # only a conviction or a resignation ends a term
        return False
    if act.cause == Fate.PARTNER_LEFT:
        return (end - act.entry.day).days <= EXIT_DAYS
    is_threat = isinstance(act.cause, Fate) and act.cause.gravity is Gravity.THREATENED
    return not is_threat or end < date.max


def lost_votes(polity: Polity, since: CabinetSpell, last_day: date) -> list[Entry]:
    """Return the confidence votes that a cabinet's head lost until a day, whatever followed."""
    lost = (act for act in _acts(polity) if act.cause == Fate.LOST_VOTE)
    return [act.entry for act in lost if _concerns(act, since, last_day)]


def _concerns(act: Ending, cabinet: CabinetSpell, last_day: date) -> bool:
    if not cabinet.began < act.entry.day <= last_day:
        return False
    if act.cause in (Fate.COUP, Fate.OVERTHROWN) and (last_day - act.entry.day).days <= COUP_DAYS:
        return True
    return getattr(act.entry.what, "who", None) in (None, cabinet.head)


@lru_cache(4)  # the pages of all its days share them
def _acts(polity: Polity) -> list[Ending]:
    """Return every act of a polity that may end a cabinet or save it, in order."""
    annulled = _annulled_names(polity.log)
    acts = []
    for entry in polity.log:
        cause = _cause_of(entry, polity)
        if cause and not any(map(entry.has_name, annulled)):
            acts.append(Ending(cause, entry))
    return sorted([*acts, *_procedural_acts(polity)], key=lambda act: act.entry.order)


def _procedural_acts(polity: Polity) -> Iterator[Ending]:
    """Yield the acts in formations' own files, and those that only the procedure explains."""
    steps = [
        entry for entry in polity.log if isinstance(entry.what, events.HeldBallot | events.Act)
    ]
    for period in formations_and_periods_of(polity, steps):
        annulled = _annulled_names(period.entries)
        for entry in period.entries:
            cause = _cause_of(entry, polity) or _cause_in(entry, period.constitution.base)
            if cause is None or any(map(entry.has_name, annulled)):
                continue
            if not entry.origin or entry in steps:
                yield Ending(cause, entry)


def _annulled_names(entries: Sequence[Entry]) -> list[str]:
    return [name for entry in entries if (name := entry.what.annulled_id)]


def _cause_of(entry: Entry, polity: Polity) -> str | None:
    match entry.what:
        case events.Election(continues=False):
            return ELECTION
        case events.ChamberDissolution() if not polity.has_only_leader(entry.day):
            return DISSOLUTION
        case events.TenureChange(fate=None):
            return RECOVERY
    return entry.what.fate


def _cause_in(entry: Entry, procedure: Procedure) -> str | None:
    """Return what a step of the procedure does to the cabinet in office."""
    match entry.what:
        case events.Act(choice="resigns"):
            return Fate.RESIGNED
        case events.OfficeChange(offices=offices):
            return Fate.ENDED if offices.get(procedure.leading_office or "") == "vacant" else None
    return entry.what.fate_under(procedure)
