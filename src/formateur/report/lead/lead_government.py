"""The lead on a government in office: who governs, how firmly, and on whom it depends."""

from collections.abc import Iterable, Iterator

from formateur.analysis.counts.positions import MemberPosition, Position
from formateur.analysis.goals.candidates import Candidate, party_of
from formateur.analysis.stability import CabinetType, Stability, assess_stability
from formateur.constitution.steps import Motion
from formateur.formatting import title_in_sentence
from formateur.record.event import Subject
from formateur.record.events import Notice
from formateur.record.party_sizes import is_chamber_pending
from formateur.record.situation import Situation
from formateur.report.document.messages import Argument, Name, format_day, format_month, phrase
from formateur.report.wording.drafts import Draft, draft
from formateur.report.wording.naming import Names
from formateur.voting.tally import Action

MAX_NAMED = 4
NOTICE_DAYS = 14  # after which a resignation that has not taken effect counts as withdrawn


def ruler_name(situation: Situation) -> Name | None:
    """Name the head of state if they rule over the government, by title if need be; else None."""
    office = situation.formation.file.head_of_state
    if office is None or not situation.is_led_by_head_of_state:
        return None
    if situation.head_of_state and situation.head_of_state == situation.government.head:
        return None
    title = Name(phrase("government-title", title=title_in_sentence(office.title)))
    return Names(situation).known_person(situation.head_of_state) or title


def summarize_government(situation: Situation) -> Draft:
    """Say who governs, and with how many seats."""
    names, government = Names(situation), situation.government
    basis = (situation.basis.get(subject) for subject in (Subject.GOVERNMENT, Subject.CABINET))
    arguments: dict[str, Argument] = {
        "who": names.head,
        "office": names.office(),
        "status": government.cabinet.status,
        "since": format_day(government.since) if government.since else None,
    }
    stability = assess_stability(situation)
    if ruler := ruler_name(situation):
        accession, office = (
            situation.basis.get(Subject.HEAD_OF_STATE),
            situation.formation.file.head_of_state,
        )
        if office and not (names.head or situation.head_of_state):
            return draft("government-ruler-unknown", title=title_in_sentence(office.title))
        title = title_in_sentence(office.title) if office and situation.head_of_state else None
        return draft("government-ruler", accession, *basis, ruler=ruler, title=title, **arguments)
    if stability is None or government.cabinet.status:
        if names.head is None and not government.cabinet.status:
            return draft("government-unknown")
        if government.since and (situation.day - government.since).days > 365:
            arguments["since"] = format_month(government.since)
        if _has_changed_title(situation):
            arguments["since"] = None
        return draft("government-tenure", *basis, **arguments)
    parties = situation.parties_of(government.cabinet.parties)
    seated = [party for party in parties if stability.composition.seats_of(party)]
    is_single = len(seated) == 1 and not situation.parties[seated[0]].independents
    arguments |= _seat_arguments(stability)
    arguments["party"] = names.party(seated[0]) if is_single else None
    if is_chamber_pending(situation):
        name = names.chamber().removeprefix("the ")
        return draft("government-outgoing", *basis, chamber_name=name, **arguments)
    if situation.is_presidential:
        return draft("government-president", *basis, **arguments)
    if not parties:
        return draft("government-backed", *basis, **arguments)
    keys = {
        CabinetType.MAJORITY: "government-majority",
        CabinetType.SUPPORTED: "government-supported",
        CabinetType.MINORITY: "government-minority",
    }
    return draft(keys[stability.cabinet_type], *basis, **arguments)


def _has_changed_title(situation: Situation) -> bool:
    """Return whether the head of government began their tenure under another title."""
    polity, since = situation.formation.polity, situation.government.since
    if polity is None or since is None:
        return False
    office = polity.file.head_of_government
    return office.title_on(since) != office.title_on(situation.day)


def _place_of(stability: Stability) -> str:
    """Return whether a chamber is the ``only`` one, or the ``lower`` or the ``upper`` of two."""
    chambers = [*stability.situation.procedure.chambers]
    if len(chambers) == 1:
        return "only"
    return "lower" if stability.composition.chamber == chambers[0] else "upper"


def _seat_arguments(stability: Stability) -> dict[str, Argument]:
    return {
        "seats": stability.supported,
        "members": stability.composition.whole.members,
        "has_support": stability.supported > stability.cabinet,
        "has_majority": stability.supported >= stability.majority,
        "chamber": _place_of(stability),
    }


def is_leaving(situation: Situation) -> bool:
    """True if the government is outgoing: a new chamber is elected, or it will resign."""
    since = situation.state.government_since
    notices = (entry for entry in situation.valid_entries if isinstance(entry.what, Notice))
    has_notice = since and any(
        entry.day >= since and 0 <= (situation.day - entry.day).days <= NOTICE_DAYS
        for entry in notices
    )
    return bool(has_notice) or is_chamber_pending(situation)


def government_dependency(situation: Situation) -> Draft | None:
    """Say whose exit ends a majority, or on whose restraint a minority survives."""
    stability = assess_stability(situation)
    if stability is None or situation.cabinet.status or ruler_name(situation):
        return None
    if not situation.cabinet.parties:  # groups that only back it can leave no cabinet
        return None
    if situation.is_presidential:
        return next(_other_chambers(situation, stability), None)
    if stability.supported >= stability.majority:
        return next(_majority_dependencies(stability), None)
    return next(_minority_dependencies(stability), None)


def _other_chambers(situation: Situation, first: Stability) -> Iterator[Draft]:
    """Give a president's seats in each chamber but the first."""
    for name, chamber in situation.procedure.chambers.items():
        stability = None if chamber.joins else assess_stability(situation, name)
        if stability and name != first.composition.chamber:
            who = Names(situation).head
            yield draft("government-second-chamber", who=who, **_seat_arguments(stability))


def _majority_dependencies(stability: Stability) -> Iterator[Draft]:
    """Say which partners a majority government cannot afford to lose."""
    situation, spare = stability.situation, stability.supported - stability.majority
    names = Names(situation)
    loyal = [position for position in stability.count.positions if stability.side_of(position)]
    seats = stability.count.seats_by_party(loyal)
    led = own_parties(situation, situation.government.head, loyal)
    own = led or (next(iter(seats)),)
    partners = [
        party for party in seats if party not in own and not situation.parties[party].independents
    ]
    needed = [party for party in partners if seats[party] > spare]
    if needed:
        parties = names.parties(needed, "or", MAX_NAMED)
        is_any = len(needed) == len(partners) >= MAX_NAMED
        arguments = {"is_any": is_any, "is_minority": stability.cabinet < stability.majority}
        yield draft("government-needs", parties=parties, number=len(needed), **arguments)
    elif partners and led and not situation.parties[own[0]].independents:
        is_alone = sum(seats[party] for party in own) >= stability.majority
        yield draft("government-no-partner-needed", party=names.parties(own), is_alone=is_alone)


def own_parties(
    situation: Situation, leader: Candidate | None, supporters: Iterable[MemberPosition]
) -> tuple[str, ...]:
    """Return a leader's party among their supporters, with a sister party in its joint group."""
    party, backing = party_of(situation, leader), {position.party for position in supporters}
    for bloc in situation.blocs.values():
        if party in bloc.whole and len(bloc.whole) == 2 and {*bloc.whole} < backing:
            return tuple(bloc.whole)
    return (party,) if party and party in backing else ()


def _minority_dependencies(stability: Stability) -> Iterator[Draft]:
    """Say who tolerates a minority government, or who could bring it down."""
    situation, count = stability.situation, stability.count
    names, motion = Names(situation), situation.procedure.elements.get(stability.motion or "")
    singles = [group[0] for group in stability.pivotal_parties if len(group) == 1]
    if not isinstance(motion, Motion):
        return
    if stability.survives:
        kinds = (Position.FOR, Position.ABSTAINS, Position.BOYCOTTS)
        outside = [position for position in count.positions if not stability.side_of(position)]
        if tolerating := [position for position in outside if position.kind in kinds]:
            parties = names.parties(position.party for position in tolerating)
            entries = (active.latest for position in tolerating for active in position.grounds)
            yield draft("government-tolerated", *entries, parties=parties)
    elif motion.constructive:
        yield draft("government-constructive")
    elif singles:
        against = {
            position.party for position in count.positions if position.kind is Position.AGAINST
        }
        restrained = [party for party in singles if party not in against]
        others = {position.party for position in count.positions} - against
        if not (restrained or count.passes_if(others, Action.FOR)):
            parties = names.parties(singles, limit=MAX_NAMED)
            yield draft("government-opposed", parties=parties, number=len(singles))
        elif len(restrained) == 1:
            yield draft("government-restraint", parties=names.party(restrained[0]))
        else:
            parties = names.parties(singles, limit=MAX_NAMED)
            yield draft("government-exposed", parties=parties, is_pair=len(singles) == 2)
    elif count.seats(Position.UNDECLARED, Position.AGAINST) >= stability.majority:
        yield draft("government-outnumbered")
