"""The government: parties join or leave it, ministers go, agreements, dissolutions."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date
from typing import Any, Literal

from pydantic import model_validator

from formateur.constitution import engine
from formateur.constitution.procedure import Procedure
from formateur.constitution.step_text import acting_body
from formateur.errors import ModelError
from formateur.formatting import format_date
from formateur.record.descriptions import (
    conjugate,
    describe_conditions,
    describe_names,
    describe_person,
)
from formateur.record.model.commitment_terms import Actors, Candidacy, Commitment, FactOrPhrase
from formateur.record.model.commitments import Backs, Together
from formateur.record.model.event import Entry, EventBody, Subject, kind
from formateur.record.model.fates import CAMPAIGN, Fate
from formateur.record.replay.builder import StateBuilder
from formateur.record.replay.lapses import (
    Coalition,
    broken_by,
    of_dissolved_parliament,
    parties_behind,
    replaced_deals,
    ties_of,
    tolerations_by,
)
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment, Cabinet
from formateur.record.state.tenure import Tenure
from formateur.voting.references import PersonId
from formateur.voting.scalars import Bool, Day, Text

VERB_PHRASES = {
    "form": "form the cabinet",
    "join": "join the cabinet",
    "leave": "leave the cabinet",
    "support": "support the government from outside",
    "withdraw": "withdraw support from the government",
}


@kind
class CabinetChange(EventBody):
    """Parties form the cabinet, join or leave it, or give or withdraw support from outside."""

    KEY = "cabinet"
    NEWS = True
    SUBJECTS = (Subject.CABINET,)

    parties: Actors = ()
    """Parties or blocs."""
    group: Text | None = None
    """In their place, the name of a partner that goes, and whose seats are not on record."""
    do: Literal["form", "join", "leave", "support", "withdraw"]
    """form, join or leave the cabinet; support it from outside, or withdraw that."""

    @model_validator(mode="after")
    def _check_subject(self) -> CabinetChange:
        if self.group and (self.parties or not self.fate):
            raise ValueError("'group' is only for a partner that goes, in the place of 'parties'")
        if not (self.group or self.parties):
            raise ValueError("missing 'parties'; name at least one party or bloc")
        return self

    @property
    def fate(self) -> Fate | None:
        """That a partner has left, if one has."""
        return Fate.PARTNER_LEFT if self.do in ("leave", "withdraw") else None

    def subjects_on(self, day: date) -> tuple[Subject, ...]:
        return () if self.group else self.SUBJECTS

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.group:
            builder.record_setback(entry)
            return
        situation = builder.situation()
        cabinet = self.cabinet_in(situation)
        parties = self._moving_parties(cabinet, situation)
        changed = replace(self._updated_cabinet(cabinet, parties, situation), since=entry.day)
        if cabinet is builder.incoming:
            builder.incoming = changed
        else:
            builder.cabinet = changed
            has_changed_sides = set(parties).intersection(
                situation.parties_of(builder.incoming.parties)
            )
            if has_changed_sides and builder.incoming.agreed and not self.fate:
                builder.incoming = Cabinet()
            self._change_standing(entry, builder)
            if self.do == "leave":
                _vacate_joint_office(parties, situation, builder)
        if self.fate:
            head, pledges = cabinet.under or situation.government.head, builder.commitments.values()
            builder.end_pledges(ties_of(parties, head, pledges, situation), entry)
        elif cabinet is situation.incoming:
            # Support may be unasked for, and so breaks only the supporters' own pledges.
            authors = parties if self.do == "support" else ()
            builder.end_pledges(broken_by(builder.coalition_of(changed), entry, authors), entry)
            if changed.agreed and changed.under:
                _commit(_backing(entry, parties, changed.under, situation), entry, builder)
        if self.do == "form":
            self._complete_formation(builder)

    def _moving_parties(self, cabinet: Cabinet, situation: Situation) -> tuple[str, ...]:
        """Return the parties that change sides: of a bloc, those that can; raise if none can."""
        moving: list[str] = []
        supporters = situation.parties_of(cabinet.support)
        for actor in self.parties:
            faults = {}
            for party in situation.parties_of([actor]):
                faults[party] = self._describe_impossibility(party, cabinet, situation)
            if faults and all(faults.values()):
                party, fault = next(iter(faults.items()))
                raise ModelError(f"{fault}: {_describe_membership(party, cabinet, situation)}")
            moving += [party for party, fault in faults.items() if not fault]
            if self.do == "leave":  # a bloc takes along those of its parties that have no minister
                moving += [party for party in faults if party in supporters]
        return situation.parties_of(moving)

    def cabinet_in(self, situation: Situation) -> Cabinet:
        """Return the cabinet that it changes; nobody joins one whose successor is named."""
        is_awaited = situation.incoming.parties and situation.awaits_government
        if is_awaited and not self.fate:
            return situation.incoming
        return situation.cabinet_for(self.parties)

    def _complete_formation(self, builder: StateBuilder) -> None:
        """End the formation if its head is appointed, and had only to name the cabinet."""
        situation = builder.situation()
        if situation.tenure is not Tenure.APPOINTED or situation.stage is None:
            return
        path = situation.procedure.path_to_government(situation.stage)[:-1]
        if path and not any(situation.procedure.steps[name].ballots for name in path):
            context, head = builder.context(situation.day), situation.government.head
            builder.state = engine.install_government(builder.state, context, head)
            builder.incoming = situation.cabinet_for(self.parties)

    def _change_standing(self, entry: Entry, builder: StateBuilder) -> None:
        """Record an exit as a setback; any other change of the parties supersedes that."""
        if builder.setback and builder.setback.fate is Fate.PARTNER_LEFT:
            builder.setback = None
        builder.record_setback(entry)

    def _describe_impossibility(
        self, party: str, cabinet: Cabinet, situation: Situation
    ) -> str | None:
        """Return why a party cannot make this change, or None if it can."""
        if not cabinet.parties:
            return None  # one that is not on record contradicts nobody
        inside = party in situation.parties_of(cabinet.parties)
        supports = party in situation.parties_of(cabinet.support)
        is_possible = {
            "join": not inside,
            "leave": inside,
            "support": not supports,
            "withdraw": inside or supports,
        }
        return (
            None
            if is_possible.get(self.do, True)
            else f"{situation.name_with_article(party)} cannot {VERB_PHRASES[self.do]}"
        )

    def _updated_cabinet(
        self, cabinet: Cabinet, parties: tuple[str, ...], situation: Situation
    ) -> Cabinet:
        cabinet = _without(cabinet, parties, situation)
        inside, outside = cabinet.parties, cabinet.support
        if self.do == "form":
            inside = parties
        elif self.do == "join" and inside:
            inside += parties
        # Where only its backers are on record, as of the European Commission, to join is to back.
        elif self.do == "support" or (self.do == "join" and cabinet.support):
            outside += parties
        return replace(cabinet, parties=inside, support=outside)

    def describe(self, situation: Situation) -> str:
        if self.group:
            return f"the government loses the support of {self.group}"
        return conjugate(self.parties, VERB_PHRASES[self.do], situation)


@kind
class SideStated(EventBody):
    """Parties are in opposition to the government in office, or their side is not known."""

    KEY = "side"

    parties: Actors
    """Parties or blocs."""
    stands: Literal["opposition", "unknown"]
    """opposition, or unknown, which never by itself makes the government a minority."""

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        situation = builder.situation()
        parties = situation.parties_of(self.parties)
        cabinet = _without(builder.cabinet, parties, situation)
        if self.stands == "unknown":
            builder.cabinet = replace(cabinet, unknown=cabinet.unknown + parties)
        else:
            builder.cabinet = replace(cabinet, opposition=cabinet.opposition + parties)
            if not builder.period.is_day_by_day:  # there a party's own change of mind is on record
                builder.end_pledges(tolerations_by(parties, situation), entry)

    def describe(self, situation: Situation) -> str:
        side = "unknown" if self.stands == "unknown" else "the opposition"
        return f"the side of {describe_names(self.parties, situation)} is {side}"


def _without(cabinet: Cabinet, parties: tuple[str, ...], situation: Situation) -> Cabinet:
    """Return a cabinet that has some parties on none of its sides."""

    def others(actors: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(party for party in situation.parties_of(actors) if party not in parties)

    return replace(
        cabinet,
        parties=others(cabinet.parties),
        support=others(cabinet.support),
        opposition=others(cabinet.opposition),
        unknown=others(cabinet.unknown),
    )


def _vacate_joint_office(
    leaving: tuple[str, ...], situation: Situation, builder: StateBuilder
) -> None:
    """End a government whose leadership one of the ``leaving`` parties shares by law."""
    office = situation.procedure.joint_office
    if office and set(leaving).intersection(situation.power_sharing_parties):
        builder.state = engine.apply_vacancy(builder.state, builder.context(situation.day), office)


def _describe_membership(party: str, cabinet: Cabinet, situation: Situation) -> str:
    """Describe a cabinet for an error message, with the party's latest change in it."""
    since = f"since {format_date(cabinet.since)} " if cabinet.since else ""
    support = (
        f", supported by {describe_names(cabinet.support, situation)}" if cabinet.support else ""
    )
    text = (
        f"{since}the record has a cabinet of {describe_names(cabinet.parties, situation)}{support}"
    )
    for entry in reversed(situation.valid_entries[:-1]):
        if isinstance(entry.what, CabinetChange) and party in entry.what.parties:
            return f"{text} ({format_date(entry.day)}: {entry.what.describe(situation)})"
    return text


@kind
class MinisterChange(EventBody):
    """A minister goes, or is appointed; the party stays where it is."""

    KEY = "minister"
    NEWS = True

    who: PersonId | None = None
    """The minister, if the name is known."""
    title: Text = "minister"
    """Such as finance minister."""
    dismissed: Bool = False
    """true: dismissed; otherwise resigned."""
    appointed: Bool = False
    """true: they do not go, but take up the post."""

    @model_validator(mode="after")
    def _check_one_change(self) -> MinisterChange:
        if self.appointed and self.dismissed:
            raise ValueError("is both 'appointed' and 'dismissed'; write one event for each")
        return self

    @property
    def change(self) -> str:
        """``appointed``, ``dismissed`` or ``resigned``."""
        if self.appointed:
            return "appointed"
        return "dismissed" if self.dismissed else "resigned"

    def describe(self, situation: Situation) -> str:
        verb = "resigns" if self.change == "resigned" else f"is {self.change}"
        if self.who is None:
            return f"the {self.title} {verb}"
        return f"{describe_person(self.who, situation)} {verb} as {self.title}"


@kind
class Agreement(EventBody):
    """A coalition agreement: its parties act as one, and vote with their support for its leader."""

    KEY = "agreement"
    NEWS = True

    parties: Actors
    """Who is to sit in the cabinet."""
    support: Actors = ()
    """Who is to support it from outside."""
    under: PersonId | None = None
    """Who is to lead it."""
    until: Day | None = None
    """The last day on which it binds."""
    when: FactOrPhrase | None = None
    """On what condition it binds."""
    unless: FactOrPhrase | None = None
    """What would free those who sign."""
    parallel: Bool = False
    """true: an earlier deal of some of its parties stands beside it; otherwise this replaces it."""

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.seek_government()
        cabinet = Cabinet(
            self.parties, self.support, self.under, since=entry.day, agreed=True, lapses=self.until
        )
        if self.parallel:
            cabinet = _with_earlier_deal(cabinet, builder.incoming)
        coalition = builder.coalition_of(cabinet)
        builder.deal = None if self.when else entry
        if not self.when:
            builder.end_pledges(broken_by(coalition, entry), entry)
            if not self.parallel:
                builder.end_pledges(replaced_deals(builder.coalition_of(cabinet), entry), entry)
            builder.end_disputes(
                lambda span: (
                    builder.is_earlier(span.entry, entry) and coalition.ends_dispute(span.dispute)
                )
            )
        _commit(self._commitments(entry, coalition.situation), entry, builder)
        if self._is_for_next_government(coalition):  # an agreement unseats nobody
            builder.incoming = cabinet

    def _is_for_next_government(self, coalition: Coalition) -> bool:
        situation = coalition.situation
        if situation.awaits_government:
            return True
        if self.under:
            return self.under != situation.government.head
        own = parties_behind([situation.government.head or ""], situation)
        return bool(own) and own.isdisjoint(coalition.members)

    def _commitments(self, entry: Entry, situation: Situation) -> Iterator[Commitment]:
        """Yield the agreement as ordinary commitments, each of which can be lifted."""
        terms = self.model_dump(include={"until", "when", "unless"}, exclude_unset=True)
        if len(self.parties) > 1:
            name = f"deal-{entry.day}-{self.parties[0]}-as-one"
            yield Together(id=name, by=self.parties[:1], together=self.parties, **terms)
        if self.under:
            yield from _backing(entry, self.parties + self.support, self.under, situation, **terms)

    def describe(self, situation: Situation) -> str:
        under = f" under {describe_person(self.under, situation)}" if self.under else ""
        support = (
            f", supported by {describe_names(self.support, situation)}" if self.support else ""
        )
        until = f", until {format_date(self.until)}" if self.until else ""
        conditions = describe_conditions(self.unless, self.when, situation)
        return (
            f"{conjugate(self.parties, 'sign a deal to govern', situation)}"
            f"{under}{support}{until}{conditions}"
        )


def _backing(
    entry: Entry, parties: Iterable[str], leader: str, situation: Situation, **terms: Any
) -> Iterator[Commitment]:
    """Yield the vote for its ``leader`` that each party promises by joining a deal."""
    candidacy = Candidacy(office=situation.procedure.leading_office, candidate=(leader,))
    for party in parties:
        name = f"deal-{entry.day}-{party}"
        yield Backs(id=name, by=(party,), backs=candidacy, depth="vote", **terms)


def _commit(commitments: Iterable[Commitment], entry: Entry, builder: StateBuilder) -> None:
    for commitment in commitments:
        builder.commitments[commitment.id] = ActiveCommitment(commitment, entry)


def _with_earlier_deal(new: Cabinet, earlier: Cabinet) -> Cabinet:
    """Return the one cabinet that two deals agree on; the ``new`` one if they have rival heads."""
    has_rival_head = new.under and earlier.under and new.under != earlier.under
    if not earlier.agreed or has_rival_head:
        return new
    parties = tuple(dict.fromkeys(earlier.parties + new.parties))
    outside = dict.fromkeys(earlier.support + new.support)
    support = tuple(party for party in outside if party not in parties)
    return replace(new, parties=parties, support=support, under=new.under or earlier.under)


@kind
class ChamberDissolution(EventBody):
    """Parliament is dissolved, outside the steps by which a government is formed."""

    KEY = "dissolves"

    election: Day | None = None
    """The day of the election, if it is set."""
    sits_on: Bool = False
    """true: it is told as the calling of an election, since the law knows no dissolution."""
    abolished: Bool = False
    """true: it is closed by force or decree, and its seats end. After a coup that is implied."""
    void_election: Bool = False
    """true: its seats end because a court has annulled its election."""

    def subjects_on(self, day: date) -> tuple[Subject, ...]:
        return (Subject.SEATS,) if self.abolished else ()

    def is_dissolution(self, procedure: Procedure) -> bool:
        return True

    @model_validator(mode="after")
    def _check_abolition(self) -> ChamberDissolution:
        if self.election and (self.abolished or self.void_election):
            raise ValueError("ends the seats, and calls no election; write its day as 'scheduled'")
        return self

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.election and self.election < entry.day:
            raise ModelError(
                f"the election of {format_date(self.election)} would be before the dissolution"
            )
        if builder.period.polity.has_only_leader(entry.day):
            return  # no election is on record that would end the dissolution
        if self.abolished or self.void_election or (builder.is_after_coup() and not self.election):
            builder.abolish_parliament(entry)
            return
        builder.state = engine.dissolve(builder.state, builder.context(entry.day), self.election)
        builder.sittings = []
        if builder.commitments and not entry.is_added:
            builder.end_pledges(of_dissolved_parliament(builder.situation()), entry)
        regular = builder.schedule.get(("election", None))
        is_near = regular and (regular.what.polling_day or date.max) - entry.day < CAMPAIGN
        if regular and not (is_near and self.election in (None, regular.what.polling_day)):
            builder.schedule.pop(("election", None), None)

    def describe(self, situation: Situation) -> str:
        if self.void_election:
            return "the election is annulled"
        election = f" for an election on {format_date(self.election)}" if self.election else ""
        return f"{acting_body(situation.procedure, '')} is dissolved{election}"
