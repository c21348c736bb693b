"""Findings on a government in office: who governs, how firmly, and on whom it depends.

Merz has 328 seats, 12 more than a majority. Any partner with more than 12 is needed, but the CSU is
the sister of his own party, and no partner:

>>> import formateur as fm
>>> find_dependency(assess_stability(fm.load("Germany").on("2025-05-06"))).parties
('spd',)
"""

from datetime import date

from formateur.analysis.counts.counting import single_parties
from formateur.analysis.counts.positions import Position, parties_in, seats_in, whole_parties_in
from formateur.analysis.findings.deadlock import find_appointed_head
from formateur.analysis.findings.finding import (
    RECENT_DAYS,
    STALE_DAYS,
    Finding,
    Parties,
    events_behind,
    statements_of,
)
from formateur.analysis.findings.waiting import Caretaker, find_wait
from formateur.analysis.stability import CabinetType, Stability, assess_stability
from formateur.constitution.decisions import DissolutionPower
from formateur.constitution.steps import Motion
from formateur.record.derived.bargaining import is_only_fall_known
from formateur.record.derived.completeness import (
    AGED_DAYS,
    COUNT,
    count_date,
    has_uncounted_exit,
    is_count_current,
    last_seen,
)
from formateur.record.derived.first_vote import awaited_first_vote
from formateur.record.derived.ministers import count_ministers
from formateur.record.derived.party_sizes import is_chamber_pending
from formateur.record.events import GovernmentChange
from formateur.record.model.event import Entry, Subject
from formateur.record.model.fates import Fate, Gravity
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import Setback
from formateur.voting.tally import Action

MANY_VACANCIES = 0.05  # of a chamber

# --- who governs ----------------------------------------------------------------------------------


class Ruler(Finding):
    """The head of state rules over the government; ``person`` is None if not on record."""

    RESTS_ON = (Subject.GOVERNMENT,)

    person: str | None
    title: str


class Incumbent(Finding):
    """Who heads a government whose seats on the day are not known, or not what it rests on."""

    RESTS_ON = (Subject.GOVERNMENT,)

    head: str | None
    status: str | None
    since: date | None


class CabinetSupport(Finding):
    """The government's ``seats``, of which ``outside`` only support it; its ``party`` if one."""

    cabinet_type: CabinetType | None
    party: str | None
    seats: int
    outside: int
    members: int
    has_sitting_majority: bool = False


class LastCount(Finding):
    """The ``seats`` of a cabinet's ``parties`` and their ``support`` when they were last counted.

    The parties are those of the day ``listed``, when by their ``origin`` they were ``formed`` into
    a cabinet, ``remained`` after an exit, or were only ``seen``.
    """

    parties: Parties
    support: Parties
    listed: date | None
    origin: str
    seats: int
    members: int
    was_short: bool


def find_government(situation: Situation, stability: Stability | None) -> Finding:
    """Return who governs, with their seats if these can be counted."""
    government = situation.government
    evidence = events_behind(situation, Subject.GOVERNMENT, Subject.CABINET)
    if crisis := find_grave_crisis(situation):
        return crisis
    if ruler := _find_ruler(situation):
        return ruler
    if stability is None or government.cabinet.status or not is_count_current(situation):
        appointed = events_behind(situation, Subject.GOVERNMENT)
        return Incumbent(
            government.head, government.cabinet.status, government.since, evidence=appointed
        )
    seated = [
        *filter(stability.composition.seats_of, situation.parties_of(government.cabinet.parties))
    ]
    is_single = len(seated) == 1 and not situation.parties[seated[0]].independents
    return CabinetSupport(
        stability.cabinet_type,
        party=seated[0] if is_single else None,
        seats=stability.supported,
        outside=stability.supported - stability.cabinet,
        members=stability.composition.whole.members,
        has_sitting_majority=stability.has_sitting_majority,
        evidence=evidence,
    )


def find_last_government(situation: Situation) -> Finding:
    """Return how the last government ended or who stands in, if no step since is on record."""
    if find_grave_crisis(situation) or situation.cabinet.status:
        return find_government(situation, None)
    return find_wait(situation)


def has_countable_cabinet(situation: Situation) -> bool:
    """False for an interim cabinet, one without a head, and one that has lost uncounted seats."""
    if situation.cabinet.status or situation.has_suffered(Gravity.GONE):
        return False
    return not has_uncounted_exit(situation)


def _was_short(stability: Stability) -> bool:
    """True for a minority by seats and sides of about the same time.

    Independents who were elected beside the cabinet's parties may have been on their side.
    """
    situation, dated = stability.situation, count_date(stability.situation)
    if dated is None or stability.rebel_seats or stability.known_type is not CabinetType.MINORITY:
        return False
    if stability.has_sitting_majority:
        return False
    if ((situation.cabinet.since or date.max) - dated.day).days > AGED_DAYS:
        return False
    at_most = stability.supported + stability.independents_outside
    return not dated.is_elected or at_most < stability.majority


def _origin_of_cabinet(situation: Situation) -> str:
    entry = situation.basis.get(Subject.CABINET)
    if entry is None or entry.event.observed:
        return "seen"
    if entry.what.fate:
        return "remained"
    # Under the same head and parliament, a source's new cabinet may be only a reshuffle.
    is_new = entry.day == situation.government.since or _is_first_after_wait(entry, situation)
    return "formed" if is_new and isinstance(entry.what, GovernmentChange) else "seen"


def _is_first_after_wait(entry: Entry, situation: Situation) -> bool:
    """True if ``entry`` names the first cabinet that has come of the latest formation."""
    state = situation.state
    if state.formation_start is None or entry.day < state.formation_start:
        return False
    formed = state.government_since or entry.day
    return not any(
        isinstance(other.what, GovernmentChange) and formed <= other.day < entry.day
        for other in situation.valid_entries
    )


def find_last_count(stability: Stability) -> LastCount | None:
    """Return a cabinet's parties and seats without any conclusion; None if it rests on neither."""
    situation, cabinet = stability.situation, stability.situation.cabinet
    if not has_countable_cabinet(situation) or _find_ruler(situation):
        return None
    is_seated = stability.composition.seats_of
    return LastCount(
        tuple(filter(is_seated, situation.parties_of(cabinet.parties))),
        tuple(filter(is_seated, situation.parties_of(cabinet.support))),
        cabinet.since,
        _origin_of_cabinet(situation),
        stability.supported + stability.rebel_seats,
        stability.composition.whole.members,
        was_short=_was_short(stability),
        evidence=events_behind(situation, *COUNT),
    )


def _find_ruler(situation: Situation) -> Ruler | None:
    office, person = situation.period.header.head_of_state, situation.head_of_state
    if office is None or not situation.is_led_by_head_of_state:
        return None
    if person and person == situation.government.head:
        return None
    subjects = (Subject.HEAD_OF_STATE, Subject.GOVERNMENT)
    return Ruler(person, office.title, evidence=events_behind(situation, *subjects))


def is_leaving(situation: Situation) -> bool:
    """True if the government is about to go or has gone, and no formation is under way yet."""
    if is_chamber_pending(situation):
        return True
    if situation.awaits_government:
        return is_only_fall_known(situation)
    setback = situation.setback
    if setback is None:
        return False
    return setback.fate is not Fate.IMPEACHED and situation.has_suffered(Gravity.THREATENED)


# --- what has befallen it -------------------------------------------------------------------------


class Crisis(Finding):
    """The ``fate`` of the government of ``head`` on a ``day``, which no new cabinet has ended."""

    RESTS_ON = ()

    fate: Fate
    head: str | None
    day: date


class NoSuccessor(Finding):
    """The record names nobody in the place of a fallen head, whose office perhaps ``is_vacant``."""

    RESTS_ON = ()

    is_vacant: bool


def find_crisis(situation: Situation) -> Crisis | None:
    """Return the cabinet's setback, unless a formation, an election or a count says more."""
    setback, state = situation.setback, situation.state
    if setback is None:
        return None
    if setback.entry.event.kind == "ballot" and situation.awaits_government:
        return None  # `find_fall` tells it
    age_days = (situation.day - setback.entry.day).days
    if age_days > RECENT_DAYS and _is_overtaken(setback, situation):
        return None
    if situation.follows_election and setback.entry.day < (state.election_day or date.min):
        return None
    return Crisis(setback.fate, setback.head, setback.entry.day, evidence=(setback.entry,))


def find_grave_crisis(situation: Situation) -> Crisis | None:
    """Return the cabinet's fall, or a lost vote that has left it in office for now."""
    crisis = find_crisis(situation)
    return crisis if crisis and crisis.fate.gravity >= Gravity.FALLEN else None


def _is_overtaken(setback: Setback, situation: Situation) -> bool:
    if situation.state.tracks and situation.awaits_government:
        return True
    is_stale = (situation.day - setback.entry.day).days > STALE_DAYS
    if setback.fate is Fate.PARTNER_LEFT:
        dissolution = situation.state.dissolution
        if dissolution and (dissolution.since - setback.entry.day).days > AGED_DAYS:
            return True  # beside the dissolution it would read as its cause
        return is_stale or is_count_current(situation)
    return is_stale and situation.government.head is None  # a gap in the record, and no vacancy


def powers_after_defeat(situation: Situation) -> list[DissolutionPower]:
    """Return the powers to dissolve parliament that the government's lost vote has opened."""
    procedure, setback = situation.procedure, situation.setback
    if setback is None or situation.state.dissolution:
        return []
    if setback.entry.day < (situation.state.election_day or date.min):
        return []
    lost = [vote for vote in situation.votes if vote.entry.key == setback.entry.key]
    if not lost or lost[0].matter:
        return []
    return [
        power for power in procedure.dissolution.values() if lost[0].purpose in power.after_losing
    ]


class VacantSeats(Finding):
    """So many ``seats`` are not filled that a share of the ``members`` would mislead."""

    seats: int
    members: int


def find_vacant_seats(situation: Situation) -> VacantSeats | None:
    """Return the vacancies of the first chamber, if they are a twentieth of it or more."""
    chamber, vacant = situation.composition(), situation.vacant.get("", 0)
    if not chamber.parties or situation.state.is_dissolved or _find_ruler(situation):
        return None
    if vacant < MANY_VACANCIES * chamber.whole.members:
        return None
    evidence = events_behind(situation, Subject.SEATS)
    return VacantSeats(vacant, chamber.whole.members, evidence=evidence)


class PartialCabinet(Finding):
    """Parliament has so far ``approved`` only some of the ministers who were ``proposed``."""

    RESTS_ON = ()

    approved: int
    proposed: int


def find_partial_cabinet(situation: Situation) -> PartialCabinet | None:
    """Return that posts were left open, while the last vote on ministers is recent."""
    count = count_ministers(situation)
    if count is None or situation.awaits_government or not (count.approved and count.proposed):
        return None
    is_recent = (situation.day - count.ballots[-1].day).days <= AGED_DAYS
    if count.approved == count.proposed or not is_recent:
        return None
    return PartialCabinet(count.approved, count.proposed, evidence=count.ballots[::-1])


class NoParliament(Finding):
    """A coup or a decree has left the polity without an elected parliament ``since`` a day."""

    RESTS_ON = ()

    since: date


def find_no_parliament(situation: Situation) -> NoParliament | None:
    """Return that parliament has been abolished, until new seats are on record."""
    entry = situation.abolition
    return NoParliament(entry.day, evidence=(entry,)) if entry else None


class UnconfirmedGovernment(Finding):
    """A government has been sworn in, and the vote at ``step`` that it needs is not on record."""

    RESTS_ON = ()

    step: str


def find_unconfirmed_government(situation: Situation) -> UnconfirmedGovernment | None:
    """Return that a government whose oath is on record, without steps, must face parliament."""
    step = awaited_first_vote(situation)
    if step is None or situation.sittings:
        return None
    return UnconfirmedGovernment(step, evidence=(situation.basis[Subject.GOVERNMENT],))


def find_interim(situation: Situation) -> Finding | None:
    """Return who is in charge after a fall, as far as the record says."""
    head = situation.government.head
    if situation.head_of_state and (ruler := _find_ruler(situation)):
        return ruler
    if head and situation.cabinet.status == "caretaker":
        return Caretaker(head)
    return NoSuccessor(is_vacant=head is None)


def find_meanwhile(situation: Situation) -> Finding:
    """Return who governs during a wait or a vote, as far as the record says."""
    government, setback = situation.government, situation.setback
    is_suspended = setback and setback.fate is Fate.SUSPENDED and setback.head == government.head
    if situation.head_of_state and (ruler := _find_ruler(situation)):
        return ruler
    if government.head is None or is_suspended:
        return NoSuccessor(is_vacant=True)
    if government.acting and last_seen(situation, Subject.GOVERNMENT).is_current:
        return Caretaker(government.head)
    evidence = events_behind(situation, Subject.GOVERNMENT)
    incumbent = Incumbent(government.head, government.cabinet.status, None, evidence=evidence)
    return find_appointed_head(situation) or incumbent


# --- on whom it depends ---------------------------------------------------------------------------


class SecondChamber(Finding):
    """The government's seats in another chamber, and whether it can pass bills against that."""

    chamber: str
    seats: int
    members: int
    has_majority: bool
    can_overrule: bool = False


class UncountedChambers(Finding):
    """A decision, or a government's survival, turns on chambers whose seats are not on record."""

    RESTS_ON = ()

    chambers: tuple[str, ...]


def find_uncounted_chambers(situation: Situation) -> UncountedChambers | None:
    """Return the chambers for want of whose seats a government's survival cannot be judged."""
    procedure = situation.procedure
    censure = procedure.decisions.get("censure")
    if censure is None:
        return None
    for path in censure.paths:
        for motion in path.survives:
            chamber = procedure.chamber_of(procedure.motions[motion])
            if uncounted := situation.unknown_chambers(chamber):
                return UncountedChambers(tuple(uncounted))
    return None


class NeededPartners(Finding):
    """Each of some partners could end the majority; ``are_all`` of its partners, perhaps."""

    parties: Parties
    are_all: bool
    is_minority: bool


class PowerSharing(Finding):
    """Two ``parties`` hold the leading offices jointly, so that either can end the government."""

    parties: Parties


def find_power_sharing(situation: Situation) -> PowerSharing | None:
    """Return the parties without which the law lets no government go on."""
    parties = situation.power_sharing_parties
    evidence = events_behind(situation, Subject.CABINET)
    return PowerSharing(parties, evidence=evidence) if parties else None


class UnknownSide(Finding):
    """The majority turns on some ``parties`` with ``seats``, whose side is not on record."""

    parties: Parties
    seats: int


class SurplusMajority(Finding):
    """No one partner is needed; the leading ``parties`` may even be enough alone."""

    parties: Parties
    is_alone: bool


class Toleration(Finding):
    """A minority survives because some parties have promised not to vote it out."""

    parties: Parties


class ConstructiveCensure(Finding):
    """A minority can be voted out only by a majority for a successor."""


class OpposedMajority(Finding):
    """Declared opponents could bring a minority down, if all of ``parties`` take part."""

    parties: Parties


class Restraint(Finding):
    """A minority survives as long as one undeclared party backs no motion against it."""

    party: str


class Exposure(Finding):
    """The others could bring a minority down, though not without each of ``parties``."""

    parties: Parties


def depends_on_parliament(situation: Situation) -> bool:
    """True for a cabinet of parties with a current count that stays, with no ruler above it."""
    if situation.cabinet.status or not situation.cabinet.parties or not is_count_current(situation):
        return False
    return not (situation.collegium or is_leaving(situation) or _find_ruler(situation))


def find_dependency(stability: Stability) -> Finding | None:
    """Return whose exit ends a majority, or on whose restraint a minority survives."""
    situation = stability.situation
    if uncounted := find_uncounted_chambers(situation):
        return uncounted
    if not depends_on_parliament(situation):
        return None
    if any(vote.purpose == "censure" for vote in situation.votes_today):
        return None  # the vote has shown more than the positions do
    if unknown := find_unknown_side(stability):
        return unknown
    if situation.is_presidential:
        return _find_second_chamber(stability)
    if stability.has_majority:
        return find_power_sharing(situation) or _find_partners(stability)
    return _find_protection(stability)


def find_unknown_side(stability: Stability) -> UnknownSide | None:
    """Return the parties of unknown side, if the majority turns on them."""
    if stability.cabinet_type:
        return None
    return UnknownSide(parties_in(stability.unplaced), seats_in(stability.unplaced))


def _find_second_chamber(first: Stability) -> SecondChamber | None:
    for name, chamber in first.situation.procedure.chambers.items():
        if chamber.joins or name == first.composition.chamber:
            continue
        if other := assess_stability(first.situation, name):
            members = other.composition.whole.members
            return SecondChamber(name, other.supported, members, other.has_majority)
    return None


def _find_partners(stability: Stability) -> Finding | None:
    situation, spare = stability.situation, stability.supported - stability.majority
    loyal = [*filter(stability.side_of, stability.count.positions)]
    seats = stability.count.seats_by_party(loyal)
    own = stability.senior_parties
    organized = [party for party in seats if not situation.parties[party].independents]
    partners = tuple(party for party in organized if party not in own)
    if needed := tuple(party for party in partners if seats[party] > spare):
        # Members whose side is not known may make up for a partner.
        needed = tuple(key for key in needed if seats[key] > spare + seats_in(stability.unplaced))
        if not needed:
            return None
        is_minority = stability.cabinet < stability.majority
        return NeededPartners(needed, are_all=needed == partners, is_minority=is_minority)
    is_led_by_party = situation.party_of(situation.government.head) in own
    if partners and is_led_by_party and own[0] in organized:
        return SurplusMajority(own, sum(map(seats.__getitem__, own)) >= stability.majority)
    return None


def _find_protection(stability: Stability) -> Finding | None:
    motion = stability.situation.procedure.elements.get(stability.motion or "")
    if not isinstance(motion, Motion):
        return None
    if not stability.survives:
        return ConstructiveCensure() if motion.constructive else _find_exposure(stability)
    return find_toleration(stability)


def find_toleration(stability: Stability) -> Toleration | None:
    """Return the parties outside the government that will not vote it out."""
    tolerating = stability.outsiders(Position.FOR, Position.ABSTAINS, Position.BOYCOTTS)
    whole = whole_parties_in(tolerating)  # votes lent by a few are no promise of their party
    parties = stability.situation.parties
    tolerating = [
        item for item in tolerating if item.party in whole or parties[item.party].independents
    ]
    if not tolerating:
        return None
    return Toleration(parties_in(tolerating), evidence=statements_of(tolerating))


def _find_exposure(stability: Stability) -> Finding | None:
    count, pivotal = stability.count, single_parties(stability.pivotal_parties)
    if not pivotal:
        others = count.seats(Position.UNDECLARED, Position.AGAINST)
        return Exposure(()) if others >= stability.majority else None
    against = {*parties_in(count.positions_of(Position.AGAINST))}
    restrained = [party for party in pivotal if party not in against]
    if len(restrained) == 1:
        return Restraint(restrained[0])
    if restrained or count.passes_if({*parties_in(count.positions)} - against, Action.FOR):
        return Exposure(pivotal)
    return OpposedMajority(pivotal)
