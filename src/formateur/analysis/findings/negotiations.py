"""Findings while nobody is a candidate: the result of the election, the talks, and the vetoes.

The result is the news for a fortnight, and then the length of the wait:

>>> import formateur as fm
>>> belgium = fm.load("Belgium")
>>> [find_wait(belgium.on(day)).kind for day in ("2019-05-27", "2019-08-01")]
['election_lead', 'government_awaited']
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from enum import StrEnum
from functools import partial

from formateur.analysis.findings.entitlements import (
    find_largest_bloc,
    find_rival_claims,
)
from formateur.analysis.findings.finding import (
    RECENT_DAYS,
    Finding,
    Parties,
    authors_of,
    events_behind,
    events_of,
    first_found,
)
from formateur.analysis.goals.candidates import named_person
from formateur.constitution.consequences import is_formality
from formateur.constitution.steps import CERTIFICATIONS
from formateur.record import events
from formateur.record.derived.bargaining import (
    DEAL_STATUSES,
    Round,
    RoundStatus,
    failed_candidates,
    furthest_rounds,
    rounds_of_talks,
    running_round,
)
from formateur.record.derived.party_sizes import (
    electoral_alliances,
    group_as_elected,
    has_every_majority,
    has_majority,
    is_chamber_pending,
    larger_independents,
    largest_parties,
    merge_blocs,
    outgoing_parties,
    sort_by_size,
)
from formateur.record.events.seats import SeatList
from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.model.event import Entry, Subject
from formateur.record.model.fates import Fate
from formateur.record.model.schema import split_of
from formateur.record.polity import Situation
from formateur.record.state.situation_parts import ActiveCommitment

FRESH_DAYS = 14  # for which the result of an election is the news
EXCLUSIONS = frozenset({"never_with", "not_relying_on"})  # kinds of commitment

# --- where it stands ------------------------------------------------------------------------------


class Majority(StrEnum):
    """Whether some seats are, or can still become, more than half of a chamber."""

    WON = "won"
    OPEN = "open"
    OUT_OF_REACH = "out of reach"


def judge_majority(seats: int, not_called: int, members: int) -> Majority:
    """Return how a majority of all ``members`` stands for a side that has so many ``seats``.

    Examples
    --------
    >>> [str(judge_majority(seats, 5, 150)) for seats in (70, 71, 75, 76)]
    ['out of reach', 'open', 'open', 'won']
    """
    if 2 * seats > members:
        return Majority.WON
    return Majority.OPEN if 2 * (seats + not_called) > members else Majority.OUT_OF_REACH


class ElectionLead(Finding):
    """The ``parties`` that won most seats at the last election; none if that is not on record.

    A joint group such as the CDU/CSU counts as one party. While some seats are ``not_called``, the
    parties only lead.
    """

    RESTS_ON = ()

    day: date
    parties: Parties = ()
    seats: int | None = None
    members: int | None = None
    has_majority: bool | None = None
    independents: int = 0  # if they outnumber every party
    is_counting: bool = False
    alliance: str | None = None  # a bloc of polling day that has more seats than any party
    alliance_seats: int = 0
    alliance_has_majority: bool = False  # in each chamber that votes on a government
    not_called: int = 0
    is_first: bool = False  # the seats that are not called cannot take the lead from them

    @property
    def leaders(self) -> Parties:
        """The alliance, or else the parties."""
        return (self.alliance,) if self.alliance else self.parties

    @property
    def leading_seats(self) -> int:
        """The seats of each of the `leaders`."""
        return self.alliance_seats or self.seats or 0

    @property
    def majority(self) -> Majority | None:
        """How a majority stands for the `leaders`; None if there are none."""
        if not self.leaders or self.members is None:
            return None
        return judge_majority(self.leading_seats, self.not_called, self.members)


class ChosenLeader(Finding):
    """Somebody has been elected to lead a government that is not yet in office."""

    RESTS_ON = ()

    person: str


class Caretaker(Finding):
    """The wait for a new government has only just begun, or it is not known when it began."""

    RESTS_ON = ()

    head: str | None


class GovernmentAwaited(Finding):
    """For how many ``days`` a government has been awaited, and who stays on meanwhile."""

    RESTS_ON = ()

    since: date
    days: int
    is_after_election: bool
    caretaker: str | None


class ElectionAhead(Finding):
    """Parliament is dissolved; ``day`` is that of the election, if it is set.

    It ``is_past`` if the reader asks after the last day on which it was to be held.
    """

    RESTS_ON = ()

    day: date | None
    is_past: bool = False


class ProvisionalCount(Finding):
    """The result of the election has been reported, but is not final."""

    RESTS_ON = ()


def find_wait(situation: Situation) -> Finding:
    """Return how long the wait has lasted; in its first days, the result of the election."""
    state, government = situation.state, situation.government
    if chosen := find_chosen_leader(situation):
        return chosen
    is_news = is_election_fresh(situation) or situation.not_called
    if is_news and (result := find_election_lead(situation)):
        return result
    since = state.formation_start or _ungoverned_election(situation)
    if since is None or (situation.day - since).days <= RECENT_DAYS:
        return Caretaker(government.head)
    is_after_election = since == state.election_day
    cause = Subject.ELECTION if is_after_election else Subject.GOVERNMENT
    stays_on = government.acting or situation.are_steps_unknown
    is_suspended = situation.setback and situation.setback.fate is Fate.SUSPENDED
    return GovernmentAwaited(
        since,
        (situation.day - since).days,
        is_after_election,
        caretaker=government.head if stays_on and not is_suspended else None,
        evidence=events_behind(situation, cause),
    )


def _ungoverned_election(situation: Situation) -> date | None:
    """Return the day of the last election, unless a regular government has come of it."""
    day = situation.state.election_day
    for entry in situation.polity.log:
        is_regular = isinstance(entry.what, events.GovernmentChange) and not entry.what.status
        if is_regular and day and day <= entry.day <= situation.day:
            return None
    return day


def find_election_lead(situation: Situation) -> ElectionLead | None:
    """Return who won the last election; None if there is none on record."""
    entry, day = situation.basis.get(Subject.ELECTION), situation.state.election_day
    if entry and isinstance(entry.what, events.Election):
        day = entry.day
    if day is None:
        return None
    won, members = seats_won(situation)
    parties = {**situation.period.known_parties, **situation.parties}
    seats = {}
    for actor, members_won in group_as_elected(situation, won).items():
        if actor not in parties or not parties[actor].independents:
            seats[actor] = sum(members_won.values())
    most = max(seats.values(), default=0)
    largest = tuple(party for party in seats if seats[party] == most)
    counted, not_called = situation.election_count, situation.not_called
    if counted and counted is not entry:
        evidence: tuple[Entry, ...] = (counted,)
    elif not most:
        evidence = events_behind(situation, Subject.ELECTION)
    else:
        evidence = events_behind(situation, Subject.ELECTION, Subject.SEATS)[:1]
    has_leader = most > 0 and {*situation.parties, *situation.blocs} >= {*largest}
    if not_called and not has_leader:
        return ElectionLead(day, members=members, not_called=not_called, evidence=evidence)
    if not has_leader:
        return ElectionLead(day, is_counting=situation.is_counting, evidence=evidence)
    lead = ElectionLead(
        day,
        largest,
        most,
        members,
        has_majority=2 * most > members,
        independents=sum(larger_independents(parties, won).values()),
        not_called=not_called,
        is_first=most > _second_most_seats(situation, won) + not_called,
        evidence=evidence,
    )
    return lead if lead.has_majority else _with_winning_alliance(lead, situation)


def find_unfinished_count(situation: Situation) -> ElectionLead | None:
    """Return who leads the last election, if some of its seats are not yet called."""
    return find_election_lead(situation) if situation.not_called else None


def _second_most_seats(situation: Situation, won: Mapping[str, int]) -> int:
    """Return the seats of the runner-up. That may be the "others", which can hide one party."""
    sizes = sorted(sum(group.values()) for group in group_as_elected(situation, won).values())
    return sizes[-2] if len(sizes) > 1 else 0


def _with_winning_alliance(lead: ElectionLead, situation: Situation) -> ElectionLead:
    """Add to ``lead`` the largest bloc of polling day, if it has beaten every party."""
    if not situation.blocs or lead.day < situation.period.begins or is_chamber_pending(situation):
        return lead
    counted = situation.election_count
    then = situation
    if not lead.not_called:
        then = situation.on(counted.day if counted else lead.day, known=situation.known)
    chamber = then.composition()
    blocs = [bloc for bloc in electoral_alliances(then) if bloc in situation.blocs]
    seats = {bloc: then.seats_in(chamber, bloc) for bloc in blocs}
    largest = [bloc for bloc in blocs if seats[bloc] == max(seats.values())]
    if len(largest) != 1 or seats[largest[0]] <= (lead.seats or 0):
        return lead
    (bloc,) = largest
    has_won = has_every_majority(then, bloc)
    has_largest = not set(then.parties_of(lead.parties)).isdisjoint(then.members_of(bloc))
    if has_largest and not (has_won or lead.not_called):
        return lead  # the largest party already stands for the largest side
    return replace(lead, alliance=bloc, alliance_seats=seats[bloc], alliance_has_majority=has_won)


def seats_won(situation: Situation) -> tuple[Mapping[str, int], int]:
    """Return the seats by party and the size of the elected chamber, which may not sit yet."""
    entry = situation.election_count
    composition, result = situation.composition(), entry.what if entry else None
    if isinstance(result, SeatList) and (is_chamber_pending(situation) or not result.seats):
        seats = {party: sum(split_of(won).values()) for party, won in result.seats.items()}
        return seats, result.members or composition.whole.members
    seats_entry = situation.basis.get(Subject.SEATS)
    is_recounted = getattr(result, "provisional", False) and seats_entry and _is_count(seats_entry)
    if entry and seats_entry != entry and not (is_recounted or situation.not_called):
        # Members have moved since.
        composition = situation.on(entry.day, known=situation.known).composition()
    return composition.parties, composition.whole.members


def is_election_fresh(situation: Situation) -> bool:
    """True in the first days after an election, while its result is the news."""
    state = situation.state
    is_after_election = state.election_day and state.formation_start in (None, state.election_day)
    if not is_after_election or situation.result_day is None:
        return False
    return (situation.day - situation.result_day).days <= FRESH_DAYS


def is_known_candidacy(entry: Entry, situation: Situation) -> bool:
    """True if ``entry`` only notes who stands: a record opens with the campaign's candidates."""
    if entry.event.observed or entry.day == situation.state.election_day:
        return True
    is_nomination = isinstance(entry.what, events.PutForward)
    return is_nomination and not entry.overlay and is_election_fresh(situation)


def find_chosen_leader(situation: Situation) -> ChosenLeader | None:
    """Return who has been elected to lead a government that is not yet in office."""
    state, office = situation.state, situation.procedure.leading_office or ""
    if person := named_person(situation, situation.head_elect):
        return ChosenLeader(person, evidence=(situation.ballots[-1].entry,))
    won = [ballot for ballot in situation.ballots if ballot.recorded == "passed"]
    if not won or office not in state.filled or not situation.awaits_government:
        return None
    step = situation.procedure.steps.get(won[-1].step)
    if step is None or step.fills != office or won[-1].day < (state.formation_start or date.min):
        return None
    person = named_person(situation, state.holders.get(office))
    return ChosenLeader(person, evidence=(won[-1].entry,)) if person else None


def find_election_ahead(situation: Situation) -> ElectionAhead:
    """Return the election that follows a dissolution."""
    today = situation.requested_day or situation.day
    for entry in situation.schedule:
        match entry.what:
            case events.Scheduled(what="election", latest=False, due=due) if due.precision == "day":
                return ElectionAhead(due.last_day, due.last_day < today, evidence=(entry,))
    dissolution = situation.state.dissolution
    last_day = dissolution.election_due if dissolution else None
    return ElectionAhead(None, is_past=last_day is not None and last_day < today)


def find_provisional_count(situation: Situation) -> ProvisionalCount | None:
    """Return that the result is provisional, until it is certified or counted again."""
    election, entry = situation.basis.get(Subject.ELECTION), situation.election_count
    if entry is None or not isinstance(entry.what, events.Election | events.SeatsHeld):
        return None
    if not (entry.what.provisional and entry.what.seats) or is_chamber_pending(situation):
        return None
    if situation.not_called:  # that says more
        return None
    # Once a government has come of it, the result is final even if no event says so.
    if entry.day < situation.period.begins or situation.abolition:
        return None
    continues = election is not None and getattr(election.what, "continues", False)
    if not situation.awaits_government and not continues:
        return None
    for later in situation.valid_entries:
        is_final = _is_count(later) or later.what.step_taken in CERTIFICATIONS
        if is_final and later.day >= entry.day and not getattr(later.what, "provisional", False):
            return None
    return ProvisionalCount(evidence=(entry,))


def _is_count(entry: Entry) -> bool:
    return isinstance(entry.what, events.SeatsHeld) and entry.what.chamber == "lower"


# --- what it turns on -----------------------------------------------------------------------------


class CoalitionTalks(Finding):
    """Parties are in talks or have agreed; ``stage`` is a `RoundStatus`.

    Their ``seats`` include those of their outside ``support``; ``why`` is the reason for a pause.
    """

    parties: Parties
    stage: str
    seats: int
    members: int
    is_minority: bool = False
    is_renewed: bool = False
    support: Parties = ()
    why: str | None = None

    @property
    def has_deal(self) -> bool:
        """True once they have a draft or an agreement."""
        return self.stage in DEAL_STATUSES


class Cordon(Finding):
    """Who has ruled out governing with a ``party``, and who is presumed to."""

    party: str
    declared: Parties
    presumed: Parties


class LargestParty(Finding):
    """The party with most seats, or all that are tied for it."""

    parties: Parties
    seats: int
    members: int
    has_majority: bool


def find_talks(situation: Situation) -> CoalitionTalks | None:
    """Return the parties that are in talks, or have agreed."""
    talks = running_round(situation)
    if talks is None or (situation.is_counting and not situation.not_called):
        return None
    return _count_talks(talks, situation)


def find_parallel_talks(situation: Situation) -> CoalitionTalks | None:
    """Return other talks on a government that have come as far as those of `find_talks`."""
    if not situation.awaits_government or situation.state.dissolution:
        return None
    if find_rival_claims(situation):
        return None  # these tell both camps
    others = furthest_rounds(situation)[:-1]
    if not others or others[-1].status is RoundStatus.PAUSED:
        return None
    return _count_talks(others[-1], situation)


def _count_talks(talks: Round, situation: Situation) -> CoalitionTalks:
    chamber = situation.composition()
    support = talks.supporters(situation)
    seats = situation.seats_by_party(chamber, talks.actors(situation) + support).total()
    return CoalitionTalks(
        talks.parties,
        str(talks.status),
        seats,
        chamber.whole.members,
        talks.is_minority,
        talks.is_renewed,
        support,
        getattr(talks.entry.what, "why", None),
        evidence=(talks.entry,),
    )


def find_deal_of_day(situation: Situation) -> CoalitionTalks | None:
    """Return the agreement on the next government, on the day on which it is signed."""
    talks = find_talks(situation) if situation.incoming.since == situation.day else None
    is_signed_today = talks and talks.stage == "agreed" and talks.evidence[0].day == situation.day
    return talks if is_signed_today else None


def find_rival_deal(situation: Situation) -> CoalitionTalks | None:
    """Return the deal of parties that mean to replace the government in office."""
    is_governed = not situation.awaits_government and not situation.state.dissolution
    talks = find_talks(situation) if is_governed and situation.incoming.agreed else None
    return talks if talks and talks.stage == "agreed" else None


class BrokenPledges(Finding):
    """A deal of the last week has broken some ``commitments`` of its own parties."""

    RESTS_ON = ()

    commitments: tuple[str, ...]


def find_broken_pledges(situation: Situation) -> BrokenPledges | None:
    """Return the firm, public pledges that the deal on the next government has broken."""
    if not situation.incoming.agreed or not situation.lapses:
        return None
    deals = [entry for entry in situation.valid_entries if isinstance(entry.what, events.Agreement)]
    if not deals or (situation.day - deals[-1].day).days > RECENT_DAYS:
        return None
    lapses = [lapse for lapse in situation.lapses if lapse.cause.key == deals[-1].key]
    stated = [lapse for lapse in lapses if not lapse.was.is_from_deal]
    broken = [lapse for lapse in stated if _is_breach(lapse.part, situation)]
    if not broken:
        return None
    evidence = (deals[-1], *(lapse.was.latest for lapse in broken))
    return BrokenPledges(tuple(lapse.part.id for lapse in broken), evidence=evidence)


def _is_breach(pledge: Commitment, situation: Situation) -> bool:
    """True if it is certain that the deal which ended ``pledge`` has gone back on a firm word."""
    if pledge.level < Firmness.PLEDGE or pledge.basis == "inferred" or pledge.unless:
        return False
    if pledge.kind not in ("backs", "demands"):
        return True
    # Its candidate may have failed since, or may yet lead the coalition.
    out = {*failed_candidates(situation), *(person for person, _ in situation.withdrawn)}
    deal = situation.incoming
    has_leader = bool(situation.leader_of(deal))
    return has_leader and not out.issuperset(pledge.targets)


class ProposedTalks(Finding):
    """Talks among some ``parties`` have been proposed, and have not begun."""

    RESTS_ON = ()

    parties: Parties


def find_proposal(situation: Situation) -> ProposedTalks | None:
    """Return the latest proposal that is still open."""
    talks = next(_open_proposals(situation), None)
    return ProposedTalks(talks.parties, evidence=(talks.entry,)) if talks else None


def find_proposed_coalition(situation: Situation, parties: Parties) -> CoalitionTalks | None:
    """Return the latest open proposal that includes one of some ``parties``, with its seats."""
    for talks in _open_proposals(situation):
        if not set(parties).isdisjoint(situation.parties_of(talks.members)):
            return _count_talks(talks, situation)
    return None


def _open_proposals(situation: Situation) -> Iterator[Round]:
    for talks in reversed(rounds_of_talks(situation)):
        if talks.status is RoundStatus.PROPOSED and len(merge_blocs(situation, talks.members)) > 1:
            yield talks


def find_cordon(situation: Situation) -> Cordon | None:
    """Return who has ruled out governing with the largest party, if that denies it a majority."""
    largest = largest_parties(situation)
    if len(largest) != 1 or has_majority(situation):
        return None
    cordon, chamber = _cordon_around(largest[0], situation), situation.composition()
    refusing = situation.seats_by_party(chamber, cordon.declared + cordon.presumed).total()
    return cordon if chamber.whole.members - refusing < chamber.majority else None


def find_refused_partner(situation: Situation, parties: Parties) -> Cordon | None:
    """Return the largest party that would give some ``parties`` a majority, if they rule it out."""
    chamber = situation.composition()
    lacking = chamber.majority - situation.seats_by_party(chamber, parties).total()
    for party in sort_by_size(situation, chamber.parties):
        if party in parties or not 0 < lacking <= chamber.seats_of(party):
            continue
        cordon = _cordon_around(party, situation)
        if not set(parties).isdisjoint(situation.parties_of(cordon.declared)):
            return cordon
    return None


def _cordon_around(party: str, situation: Situation) -> Cordon:
    vetoes = [
        active
        for active in filter(_is_firm_exclusion, situation.commitments.values())
        if party in situation.parties_of(active.commitment.targets)
    ]
    seated = {*filter(partial(situation.seats_in, situation.composition()), authors_of(vetoes))}
    stated = {*authors_of(veto for veto in vetoes if veto.commitment.basis != "inferred")}
    declared, presumed = tuple(sorted(seated & stated)), tuple(sorted(seated - stated))
    return Cordon(party, declared, presumed, evidence=events_of(vetoes))


def _is_firm_exclusion(active: ActiveCommitment) -> bool:
    commitment = active.commitment
    if commitment.when or commitment.unless:
        return False
    return commitment.kind in EXCLUSIONS and commitment.level >= Firmness.PLEDGE


class OutgoingCoalition(Finding):
    """The outgoing cabinet's ``parties`` have a majority of ``seats`` in the new chamber."""

    parties: Parties
    seats: int


def find_outgoing_coalition(situation: Situation) -> OutgoingCoalition | None:
    """Return that the last coalition has won a majority, unless talks or a winner say more."""
    state, chamber = situation.state, situation.composition()
    if state.dissolution or not situation.follows_election:
        return None
    if situation.period.is_day_by_day or situation.nominee or rounds_of_talks(situation):
        return None
    if not situation.government.acting or has_majority(situation) or situation.is_counting:
        return None
    parties = outgoing_parties(situation)
    if len(merge_blocs(situation, parties)) < 2 or find_winning_alliance(situation):
        return None
    seats = situation.seats_by_party(chamber, parties).total()
    if seats < chamber.majority:
        return None  # its outside support may not be on record
    evidence = events_behind(situation, Subject.SEATS, Subject.CABINET)
    return OutgoingCoalition(tuple(parties), seats, evidence=evidence)


def find_winning_alliance(situation: Situation) -> ElectionLead | None:
    """Return an election's result if an alliance came first, until there is a government."""
    state = situation.state
    if not situation.awaits_government or state.formation_start not in (None, state.election_day):
        return None
    result = find_election_lead(situation)
    return result if result and result.alliance else None


def find_largest_party(situation: Situation) -> Finding | None:
    """Return the largest party or bloc; None while the result of the election is the news."""
    bloc = find_largest_bloc(situation)
    if bloc and (bloc.is_claimed or not is_election_fresh(situation)):
        return bloc
    largest, chamber = largest_parties(situation), situation.composition()
    if not largest or is_election_fresh(situation):
        return None
    if alliance := find_winning_alliance(situation):
        return alliance
    seats = chamber.seats_of(largest[0])
    return LargestParty(tuple(largest), seats, chamber.whole.members, has_majority(situation))


TALKS_FINDERS = (find_rival_claims, find_talks, find_cordon, find_largest_party)  # by priority


def find_talks_obstacle(situation: Situation) -> Finding | None:
    """Return what a formation without a candidate turns on."""
    return None if find_chosen_leader(situation) else first_found(TALKS_FINDERS, situation)


# --- whose turn it is -----------------------------------------------------------------------------


class Formateur(Finding):
    """Somebody has been asked, or chosen, to lead the talks."""

    person: str


class PendingAct(Finding):
    """Somebody must name a candidate, or make a choice, at a step of the procedure."""

    step: str


def find_turn(situation: Situation) -> Finding | None:
    """Return who leads the talks, or else who must name a candidate; None for a formality."""
    track, state = situation.track, situation.state
    if track is None or situation.is_counting:
        return None
    nominee, step = named_person(situation, track.nominee), situation.procedure.steps[track.step]
    is_in_talks = situation.procedure.leads_to_government.get(track.step)  # and no caretaker
    if (
        nominee
        and is_in_talks
        and not situation.is_presidential
        and nominee in _last_named(situation)
    ):
        return Formateur(nominee)
    if step.by in (None, "nominee"):
        return None
    # After an election, that the old government must decide whether to go is a formality.
    if step.choices and state.formation_start != state.election_day:
        return PendingAct(track.step)
    return PendingAct(track.step) if step.chooses_person and not nominee else None


def _last_named(situation: Situation) -> tuple[str | None, ...]:
    """Return whom the last act or ballot that was no formality has asked or chosen."""
    for entry in reversed(situation.valid_entries):
        match entry.what:
            case events.Act(step=step) | events.HeldBallot(step=step) if is_formality(
                situation.procedure, step
            ):
                continue
            case events.Act() as act:
                return () if act.outcome or act.ends_mandate(situation.procedure) else (act.whom,)
            case events.HeldBallot() as ballot:
                return (ballot.elected, ballot.candidate) if ballot.outcome == "passed" else ()
    return ()
