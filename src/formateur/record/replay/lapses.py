"""Everything that ends a pledge, other than its author's word or its own last day.

A report says who has signed, or how a vote went. It never adds that a pledge is over, so the replay
works that out. Each function here yields a `PledgeEnd` for all that one kind of turn ends.
`StateBuilder.end_pledges` notes it as a `Lapse`, which a preview tells.

=========================  =====================================================================
a deal, or a cabinet       what its parties had said to the contrary; their older deals
a newer pledge             what its authors had said to the contrary, or before the election
an exit, or failed talks   what tied the parties to each other
a decided motion           the ``votes`` on it. Other kinds outlast a failed ballot
a filled office            the pledges on who gets it, from the next morning
a formation that is over   what was about it: rivals, conditions, boycotts, broken refusals
the end of followed days   the record's pledges on the government, other than a toleration
the end of a government    the ``votes`` on it, its toleration, what was promised as it formed
a new government           pledges to vote against the last
a dissolution              the record's refusals from the last formation
an election                all but the campaign's pledges, and those whose ``lasts`` says so
=========================  =====================================================================

Suppose that Isamaa has ruled out governing with the Reform Party or EKRE, and signs with the first:

>>> import formateur as fm
>>> pledge = NeverWith(id="veto", by=("isamaa",), never_with=("reform", "ekre"))
>>> deal = Coalition(fm.load("Estonia").on("2026-01-01"), ("isamaa", "reform"))
>>> deal.remainder_of(pledge).never_with
('ekre',)

Talks that begin end nothing, since parties often talk to those whom they go on to refuse. Nor does
a lost sitting end a boycott. ``editing/doubts.py`` asks the editor about such cases.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cached_property
from typing import Any, NamedTuple

from formateur.constitution.procedure import Procedure
from formateur.record.model.commitment_terms import (
    Candidacy,
    Commitment,
    Fact,
    Firmness,
    Holding,
    Promise,
)
from formateur.record.model.commitments import (
    Attends,
    Backs,
    Demands,
    NeverWith,
    NotRelyingOn,
    OnlyWith,
    Opposition,
    Refuses,
    StaysAway,
    Together,
    Tolerates,
    Votes,
)
from formateur.record.model.dispute_terms import DisputeTerms
from formateur.record.model.event import Entry, Subject, is_earlier
from formateur.record.model.fates import CAMPAIGN, INVESTITURE_DAYS
from formateur.record.replay.contradictions import supersedes
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment

Pledges = Iterable[ActiveCommitment]


class PledgeEnd(NamedTuple):
    """A pledge that ends, and the ``rest`` of it that stays in force, if any."""

    active: ActiveCommitment
    rest: Commitment | None = None


# --- deals and cabinets ---------------------------------------------------------------------------


@dataclass(frozen=True)
class Coalition:
    """Parties that have agreed to govern, or do.

    Attributes
    ----------
    situation
        The day, for its seats, blocs and people.
    cabinet, support
        The ids of the parties or blocs in the cabinet, and of those that support it from outside.
    leader
        The id of its head; None if that is open.
    is_in_office
        False for a deal.
    """

    situation: Situation
    cabinet: tuple[str, ...]
    support: tuple[str, ...] = ()
    leader: str | None = None
    is_in_office: bool = False

    @cached_property
    def inside(self) -> set[str]:
        """The parties in the cabinet."""
        return parties_behind(self.cabinet, self.situation)

    @cached_property
    def members(self) -> set[str]:
        """The parties in the cabinet and outside."""
        return self.inside | parties_behind(self.support, self.situation)

    @property
    def has_majority(self) -> bool:
        """True if its members hold more than half of the first chamber."""
        chamber, actors = self.situation.composition(), {*self.cabinet, *self.support}
        return self.situation.seats_by_party(chamber, actors).total() >= chamber.majority

    def remainder_of(self, pledge: Commitment) -> Commitment | None:
        """Return a member's ``pledge`` without the part that this coalition breaks; None if all."""
        if isinstance(pledge.unless, Fact) and self.meets(pledge.unless) is not False:
            return pledge
        if pledge.when and self.meets(pledge.when) is False:
            return pledge
        is_inside = not self.inside.isdisjoint(self.situation.parties_of(pledge.by))
        match pledge:
            case NeverWith() if is_inside or not pledge.cabinet_only:
                rest = without_targets(pledge, self._among(pledge.targets, self.inside))
                if rest is None and not is_inside:  # it still sits in no cabinet with them
                    return pledge.model_copy(update={"cabinet_only": True})
                return rest
            case NotRelyingOn():
                return without_targets(pledge, self._among(pledge.targets, self.members))
            case OnlyWith() if self.is_in_office or self.has_majority:  # else they may yet join
                included = self._among(pledge.targets, self.inside)
                return without_targets(pledge, set(pledge.targets) - included)
            case Opposition():
                return None if is_inside else pledge.model_copy(update={"opposition": "free"})
            case Refuses() if self._is_on_leader(pledge.refuses):
                return without_targets(pledge, filter(self._is_leader, pledge.targets))
            case Backs() | Demands() if self._wants_rival(pledge):
                return None
            case Votes() if self.is_in_office and not pledge.is_for_government:
                return None
        return pledge

    def ends_dispute(self, dispute: DisputeTerms) -> bool:
        """True if it has a majority without one side of a quarrel among parties on the government.

        Nothing wider is safe. Talks that end leave their dispute as the reason for the deadlock,
        and even a deal of all its sides need not settle it (Slovenia, 6 November 2008).
        """
        if dispute.over in ("result", "procedure") or not self._is_on_leader(dispute):
            return False
        sides = [parties_behind([side], self.situation) for side in dispute.between]
        if len(sides) < 2 or not all(sides):  # such as a president or a court
            return False
        return self.has_majority and any(side.isdisjoint(self.members) for side in sides)

    def meets(self, condition: Fact | str) -> bool | None:
        """Return whether it meets the ``condition`` of a pledge; None if that cannot be told."""
        if isinstance(condition, str):
            return None
        named = self._among(condition.cabinet, self.inside)
        if named != set(condition.cabinet) and not (condition.either and named):
            return False
        if condition.office is None:
            return True
        if self.leader and self._is_on_leader(condition):
            return any(map(self._is_leader, condition.in_))
        return None

    def _among(self, names: Iterable[str], parties: set[str]) -> set[str]:
        """Return those ``names`` that are, or belong to, one of the ``parties``."""
        return {name for name in names if parties_behind([name], self.situation) & parties}

    def _is_on_leader(self, subject: Candidacy | Holding | Fact | DisputeTerms) -> bool:
        return self.situation.procedure.is_on_government(subject.office)

    def _is_leader(self, name: str) -> bool:
        """True if ``name`` is the leader, or the leader's party or bloc."""
        party = self.situation.party_of(self.leader)
        return name == self.leader or party in self.situation.members_of(name)

    def _wants_rival(self, pledge: Backs | Demands) -> bool:
        """True if nobody whom ``pledge`` wants at the head of the government is to lead it."""
        # A minister's party may well back somebody else for the next government.
        if self.is_in_office or not pledge.targets or not self._is_on_leader(pledge.subject):
            return False
        if self.leader:
            return not any(map(self._is_leader, pledge.targets))
        homes = [parties_behind([name], self.situation) for name in pledge.targets]
        is_outsider = all(home and home.isdisjoint(self.members) for home in homes)
        return self.has_majority and (is_outsider or self._is_contested(pledge))

    def _is_contested(self, pledge: Backs | Demands) -> bool:
        """True if a partner refuses whom ``pledge`` wants, or wants somebody of another partner.

        One of the two has given way by signing. Until the leader is known, neither is counted.
        """
        wanted = parties_behind(pledge.targets, self.situation)
        for active in self.situation.commitments.values():
            other = active.commitment
            if not isinstance(other, Backs | Demands | Refuses) or other.members:
                continue
            if not (self._is_on_leader(other.subject) and self._among(other.by, self.members)):
                continue
            if isinstance(other, Refuses):
                if set(other.targets) & {*pledge.targets, *wanted}:
                    return True
            elif self._among(other.targets, self.members - wanted):
                return True
        return False


def broken_by(
    coalition: Coalition, cause: Entry, authors: Iterable[str] = ()
) -> Iterator[PledgeEnd]:
    """Yield what a ``coalition`` breaks of the pledges that were made before the event ``cause``.

    Only those of the ``authors`` end, by default all its parties. The pledges of rebels stay, as do
    those on a condition that may not hold, and those of a bloc that has split over it.
    """
    situation, bound = coalition.situation, set(authors) or coalition.members
    for active in situation.commitments.values():
        pledge = active.commitment
        may_not_bind = pledge.when and not coalition.meets(pledge.when)
        if pledge.members or may_not_bind:
            continue
        if not is_earlier(active.latest, cause, situation.entries):
            continue
        if bound.issuperset(situation.parties_of(pledge.by)):
            yield PledgeEnd(active, coalition.remainder_of(pledge))
        elif isinstance(pledge, Votes) and coalition.remainder_of(pledge) is None:
            # Several may have said it together, and each speaks for itself.
            others = tuple(name for name in pledge.by if not bound >= {*situation.members_of(name)})
            yield PledgeEnd(active, pledge.model_copy(update={"by": others}))


def replaced_deals(coalition: Coalition, cause: Entry) -> Iterator[PledgeEnd]:
    """Yield all that was agreed in each earlier deal whose place the deal ``cause`` takes.

    That is any deal that a party of its ``coalition`` had signed.
    """
    situation = coalition.situation
    for active in situation.commitments.values():
        if not (active.is_from_deal and is_earlier(active.entry, cause, situation.entries)):
            continue
        deal: Any = active.entry.what  # an `Agreement`, whose module stands above this one
        if coalition.members.intersection(situation.parties_of(deal.parties + deal.support)):
            yield PledgeEnd(active)


# --- a newer word ---------------------------------------------------------------------------------


def superseded_by(new: Commitment, earlier: Pledges, procedure: Procedure) -> Iterator[PledgeEnd]:
    """Yield what the authors of a ``new`` pledge had said to the contrary in ``earlier`` ones."""
    for active in earlier:
        if supersedes(new, active.commitment, procedure):
            yield PledgeEnd(active)


def restated_by(new: Commitment, situation: Situation) -> Iterator[PledgeEnd]:
    """Yield the record's refusals from before the election, of parties on which it has a ``new``.

    The record words them anew for each parliament, and would then lift only the new wording.
    """
    office = getattr(new.subject, "office", None)
    if new.members or not situation.procedure.is_on_government(office):
        return
    names = (*new.targets, *getattr(new.when, "cabinet", ()))
    authors, named = situation.parties_of(new.by), {*names, *parties_behind(names, situation)}
    for active in situation.commitments.values():
        old = active.commitment
        if not (isinstance(old, NeverWith | NotRelyingOn) and _is_unrepeated(active, situation)):
            continue
        if set(situation.parties_of(old.by)).intersection(authors):
            yield PledgeEnd(active, without_targets(old, named))


def _is_unrepeated(active: ActiveCommitment, situation: Situation) -> bool:
    """True if the record has an election since its last word on a pledge; users repeat nothing."""
    election = situation.basis.get(Subject.ELECTION)
    if election is None or election.is_added or active.latest.is_added:
        return False
    return active.latest.day < election.day


# --- parties that part ----------------------------------------------------------------------------


def ties_of(
    leaving: Collection[str], head: str | None, pledges: Pledges, situation: Situation
) -> Iterator[PledgeEnd]:
    """Yield the ``pledges`` that tie the ``leaving`` parties to the government of ``head``."""
    for active in pledges:
        pledge = active.commitment
        bound = set(situation.parties_of(pledge.authors))
        if isinstance(pledge, Together):
            if bound.intersection(leaving) and bound.difference(leaving):
                yield PledgeEnd(active)
            continue
        is_for_head = isinstance(pledge.subject, Candidacy) and head in pledge.subject.candidate
        is_promise = any(isinstance(clause, Promise) for clause in pledge.clauses())
        if bound.issubset(leaving) and is_for_head and is_promise:
            yield PledgeEnd(active)


def signed_by(deal: Coalition) -> Iterator[PledgeEnd]:
    """Yield what the parties of a ``deal`` that has broken up had agreed, also by joining it."""
    for active in deal.situation.commitments.values():
        is_signed = active.entry.event.kind in ("agreement", "cabinet")
        if is_signed and deal.members >= set(deal.situation.parties_of(active.commitment.by)):
            yield PledgeEnd(active)


def unity_of(bloc: str, leaving: Collection[str], pledges: Pledges) -> Iterator[PledgeEnd]:
    """Yield a bloc's pledges to act as one, which still bind those who are not ``leaving``."""
    for active in pledges:
        pledge = active.commitment
        if isinstance(pledge, Together) and pledge.by == (bloc,):
            loyal = tuple(party for party in pledge.together if party not in leaving)
            rest = pledge.model_copy(update={"together": loyal})
            yield PledgeEnd(active, rest if len(loyal) > 1 else None)


# --- the object of a pledge is gone ---------------------------------------------------------------


def votes_on(motions: Collection[str | None], pledges: Pledges) -> Iterator[PledgeEnd]:
    """Yield the ``votes`` on some kinds of motion; None stands for those that name no motion."""
    for active in pledges:
        if isinstance(active.commitment, Votes) and active.commitment.motion in motions:
            yield PledgeEnd(active)


def of_last_formation(
    formed: date, head: str | None, today: date, pledges: Pledges, procedure: Procedure
) -> Iterator[PledgeEnd]:
    """Yield what was promised until the government of ``head``, which ends ``today``, was formed.

    Refusals stay. If it ends in its first weeks, so does what was promised to its rivals: Thuringia
    came back to Ramelow after Kemmerich's three days in 2020.
    """
    has_lasted = (today - formed).days > INVESTITURE_DAYS
    for active in pledges:
        pledge = active.commitment
        if active.latest.day > formed or pledge.lasts == "standing":
            continue
        if _is_promise_on_government(pledge, procedure) and (has_lasted or head in pledge.targets):
            yield PledgeEnd(active)


def _is_promise_on_government(pledge: Commitment, procedure: Procedure) -> bool:
    """True if it promises a candidate to lead a vote, or says who comes to the vote on one."""
    if isinstance(pledge, StaysAway | Attends):
        return bool(procedure.leads_to_government.get(pledge.subject))
    if isinstance(pledge, Refuses) or not isinstance(pledge.subject, Candidacy):
        return False
    return procedure.is_on_government(pledge.subject.office)


def tolerations_of(head: str | None, today: date, pledges: Pledges) -> Iterator[PledgeEnd]:
    """Yield the tolerations of a ``head`` whose government falls ``today``, whenever they began."""
    for active in pledges:
        pledge = active.commitment
        is_on_head = isinstance(pledge, Tolerates) and head in pledge.targets
        if is_on_head and active.latest.day < today and not pledge.lasts:
            yield PledgeEnd(active)


def opposition_before(start: date, pledges: Pledges) -> Iterator[PledgeEnd]:
    """Yield the pledges to vote against a government, made before the ``start`` of a new head's."""
    for active in pledges:
        pledge = active.commitment
        is_against = isinstance(pledge, Opposition) and pledge.opposition == "against"
        if is_against and active.latest.day < start:
            yield PledgeEnd(active)


def is_settled(formed: date, next_day: date, situation: Situation) -> bool:
    """Return whether the formation of a government that came on a day is over by ``next_day``.

    It is if the government has a majority and no vote to come, and else after its first weeks.
    India's of May 1996 was gone in 13 days, and what was promised to its rivals still counted.
    """
    if (next_day - formed).days > INVESTITURE_DAYS:
        return True
    government = Coalition(situation, situation.cabinet.parties, situation.cabinet.support)
    return government.has_majority and not situation.sittings


def of_formation(pledges: Pledges, situation: Situation) -> Iterator[PledgeEnd]:
    """Yield those of the ``pledges`` that were only about how the government came into office."""
    for active in pledges:
        pledge = active.commitment
        stays = _is_on_sitting_government(pledge, situation) or _is_lasting(pledge, situation)
        if not stays or _is_unrepeated(active, situation):
            yield PledgeEnd(active)


def of_followed_formation(situation: Situation) -> Iterator[PledgeEnd]:
    """Yield the record's pledges on the government, as the day-by-day record of its coming ends.

    From then on the record says on which side each party is, and would not show a pledge being
    taken back. A party's own word that it tolerates the government stays, as does a user's pledge.
    """
    for active in situation.commitments.values():
        pledge = active.commitment
        if active.latest.is_added or _is_lasting(pledge, situation):
            continue
        is_own_word = pledge.basis == "stated" and pledge.level >= Firmness.PLEDGE
        is_on_head = _is_on_sitting_government(pledge, situation)
        if not (isinstance(pledge, Tolerates) and is_on_head and is_own_word):
            yield PledgeEnd(active)


def tolerations_by(placed: Iterable[str], situation: Situation) -> Iterator[PledgeEnd]:
    """Yield the record's tolerations by parties that it has since ``placed`` on a side."""
    parties = set(situation.parties_of(placed))
    for active in situation.commitments.values():
        pledge = active.commitment
        is_recorded = isinstance(pledge, Tolerates) and not active.latest.is_added
        if is_recorded and parties.issuperset(situation.parties_of(pledge.by)):
            yield PledgeEnd(active)


def _is_on_sitting_government(pledge: Commitment, situation: Situation) -> bool:
    """True if ``pledge`` says how a party stands towards the government in office, or its head."""
    if isinstance(pledge, Opposition | Votes | Together):
        return True
    if not isinstance(pledge.subject, Candidacy):
        return False
    head, named = situation.government.head, situation.parties_of(pledge.targets)
    is_on_head = head in named or situation.party_of(head) in named
    return is_on_head and situation.procedure.is_on_government(pledge.subject.office)


def _is_lasting(pledge: Commitment, situation: Situation) -> bool:
    """True for an unbroken refusal, a joint group, and a pledge on a vote that is still to come."""
    procedure, cabinet = situation.procedure, situation.cabinet
    governing = set(situation.parties_of(cabinet.parties + cabinet.support))
    match pledge:
        case NeverWith() | NotRelyingOn():
            sides = map(situation.parties_of, (pledge.by, pledge.subject))
            return not (pledge.when or pledge.unless) and any(map(governing.isdisjoint, sides))
        case Together():
            parties = situation.parties_of(pledge.together)
            is_undivided = governing.isdisjoint(parties) or governing.issuperset(parties)
            return is_undivided and is_joint_group(pledge, situation)
        case Votes():
            return pledge.motion is not None
        case StaysAway() | Attends():
            return not procedure.leads_to_government.get(pledge.subject)
    if not isinstance(pledge.subject, Candidacy | Holding):
        return False
    office = pledge.subject.office
    return not (procedure.is_on_government(office) or office in situation.state.filled)


def on_filled_office(office: str, pledges: Pledges, procedure: Procedure) -> Iterator[PledgeEnd]:
    """Yield the ``pledges`` on who gets an ``office`` other than the government's lead."""
    for active in pledges:
        pledge = active.commitment
        if isinstance(pledge, StaysAway | Attends):
            step = procedure.steps.get(pledge.subject)
            concerned = step and step.fills
        else:
            concerned = getattr(pledge.subject, "office", None)
        if concerned == office and not procedure.is_on_government(office):
            yield PledgeEnd(active)


def of_dissolved_parliament(situation: Situation) -> Iterator[PledgeEnd]:
    """Yield the refusals on record from the sitting government's formation, unless they last.

    They were about a parliament that will choose no other government.
    """
    formed = situation.state.government_since or date.min
    for active in situation.commitments.values():
        pledge = active.commitment
        is_old = active.latest.day <= formed and not (active.latest.is_added or pledge.lasts)
        if is_old and isinstance(pledge, NeverWith | NotRelyingOn):
            yield PledgeEnd(active)


def of_last_parliament(election: Entry, situation: Situation) -> Iterator[PledgeEnd]:
    """Yield what an ``election`` ends, in a ``situation`` that has only its seats so far."""
    state, seated = situation.state, situation.composition().parties
    campaign = election.day
    if state.dissolution:
        campaign = state.dissolution.since
    elif state.government_since:
        campaign = max(election.day - CAMPAIGN, state.government_since + timedelta(days=1))
    is_counted = seated and not election.what.seats_not_called
    for active in situation.commitments.values():
        has_seats = any(map(situation.seats_of, situation.parties_of(active.commitment.by)))
        is_out = is_counted and not has_seats
        if is_out or not _outlasts_election(active, election, campaign, situation):
            yield PledgeEnd(active)


def _outlasts_election(
    active: ActiveCommitment, election: Entry, campaign: date, situation: Situation
) -> bool:
    pledge, made, procedure = active.commitment, active.latest.day, situation.procedure
    if pledge.lasts == "next parliament":
        return made > (situation.state.election_day or date.min)
    if pledge.lasts:
        return pledge.lasts == "standing"
    office = getattr(pledge.subject, "office", None)
    if office == procedure.head_of_state_office and not procedure.is_on_government(office):
        return True  # that term does not end with the parliament's
    # The record states a joint group anew for each parliament; a user only enters the seats.
    return made >= campaign or (election.is_added and is_joint_group(pledge, situation))


def is_joint_group(pledge: Commitment, situation: Situation) -> bool:
    """True if ``pledge`` is the unity of a bloc that a header declares, such as the CDU/CSU."""
    bloc = situation.blocs.get(pledge.by[0])
    return isinstance(pledge, Together) and bloc is not None and bloc.since is None


# --- parts of a pledge ----------------------------------------------------------------------------


def parties_behind(names: Iterable[str], situation: Situation) -> set[str]:
    """Return the parties of some parties, blocs and people; an independent person has none."""
    parties: set[str] = set()
    for name in names:
        if name in situation.parties or name in situation.blocs:
            parties.update(situation.members_of(name))
        elif party := situation.party_of(name):
            parties.add(party)
    return parties


def without_targets(pledge: Commitment, names: Iterable[str]) -> Commitment | None:
    """Return a ``pledge`` on parties or candidates without some of them; None if none is left."""
    struck, subject = set(names).intersection(pledge.targets), pledge.subject
    if not struck:
        return pledge
    if struck == set(pledge.targets):
        return None

    def kept(targets: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(name for name in targets if name not in struck)

    if isinstance(subject, Candidacy):
        rest = {"candidate": kept(subject.candidate), "of": kept(subject.of)}
        subject = subject.model_copy(update=rest)
    elif isinstance(subject, Holding):
        subject = subject.model_copy(update={"in_": kept(subject.in_)})
    else:
        subject = kept(subject)
    return pledge.model_copy(update={pledge.kind: subject})


def ended_part(pledge: Commitment, remainder: Commitment | None) -> Commitment:
    """Return ``pledge`` with only the targets or authors that its ``remainder`` has lost."""
    if remainder and remainder.by != pledge.by:
        freed = tuple(name for name in pledge.by if name not in remainder.by)
        return pledge.model_copy(update={"by": freed})
    return without_targets(pledge, remainder.targets if remainder else ()) or pledge
