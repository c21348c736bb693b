"""Commitments that are made, changed or lifted; and contacts, incidents and mere statements.

The meaning of a commitment's terms is defined in ``commitments.py``.
"""

from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING, Annotated

from pydantic import ValidationError

from formateur.constitution.steps import Step
from formateur.errors import ModelError, suggest
from formateur.formatting import capitalize, count, with_cite
from formateur.record.descriptions import (
    conjugate,
    describe_authors,
    describe_chamber,
    describe_commitment,
    describe_names,
    describe_terms,
)
from formateur.record.model.commitment_terms import Candidacy, Commitment, Holders, Promise
from formateur.record.model.commitments import (
    AnyCommitment,
    Backs,
    NewTerms,
    Refuses,
    StaysAway,
    Votes,
    amend_commitment,
)
from formateur.record.model.event import Entry, EventBody, kind
from formateur.record.replay.builder import StateBuilder
from formateur.record.replay.lapses import ended_part, restated_by, superseded_by, without_targets
from formateur.record.situation import Situation
from formateur.record.state.chambers import build_composition
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.voting.references import PledgeId, ReferenceKind
from formateur.voting.scalars import Bool, FrozenModel, Id, Text

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection


def _describe_version(
    verb: str, terms: Commitment | None, situation: Situation, adverb: str = ""
) -> str:
    """Describe a commitment after an event; ``terms`` is None if the event was not allowed."""
    if terms is None:
        return f"a commitment is {verb}"
    who, promise = capitalize(describe_authors(terms, situation)), describe_terms(terms, situation)
    if verb == "lifted":
        return f"{describe_commitment(terms, situation)} ends"
    soft = "" if terms.firmness in ("pledge", "red line") else f" ({terms.firmness})"
    return f"{who} will {adverb}{promise}{soft}"


@kind
class Commit(EventBody):
    """A commitment is made."""

    KEY, PLAIN = "commits", "terms"
    IS_CARRIED_OVER = True

    terms: AnyCommitment

    @property
    def ref(self) -> str:
        return self.terms.id

    def check(self, inspection: Inspection) -> None:
        _check_days(self.terms, inspection)
        _check_terms(self.terms, inspection)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        self._end_superseded(entry, builder)
        builder.commitments.pop(self.terms.id, None)  # an earlier file may have used the id
        builder.commitments[self.terms.id] = ActiveCommitment(self.terms, entry)
        builder.commitment_versions[entry.key] = self.terms

    def _end_superseded(self, entry: Entry, builder: StateBuilder) -> None:
        """End what its authors had said to the contrary."""
        if entry.index < 0:  # those of a header were all in force together
            return
        endings = superseded_by(
            self.terms, builder.commitments.values(), builder.procedure_on(entry.day)
        )
        earlier = [ending for ending in endings if builder.is_earlier(ending.active.latest, entry)]
        builder.end_pledges(earlier, entry)
        elected = builder.state.election_day or date.min
        days = (active.latest.day for active in builder.commitments.values())
        if not entry.is_added and any(day < elected for day in days):
            builder.end_pledges(restated_by(self.terms, builder.situation()), entry)

    def describe(self, situation: Situation) -> str:
        return _describe_version("made", self.terms, situation)


class CommitmentUpdate(EventBody):
    """Base class of events that change or lift an earlier commitment."""

    @property
    def commitment_id(self) -> str:
        """The id of the commitment."""
        raise NotImplementedError

    def active_commitment(self, entry: Entry, builder: StateBuilder, verb: str) -> ActiveCommitment:
        """Return the commitment; raise ``ModelError`` if it was lifted, or never made."""
        active = self._find(builder)
        if active is None:
            raise ModelError(
                f"commitment {self.commitment_id!r} is not in force on {entry.day}; it cannot "
                f"{verb}"
            )
        return active

    def _find(self, state: StateBuilder | Situation) -> ActiveCommitment | None:
        """Return the commitment, also if it has lapsed: its author may say so only afterwards."""
        lapsed = {lapse.part.id: lapse.was for lapse in state.lapses}
        return state.commitments.get(self.commitment_id) or lapsed.get(self.commitment_id)

    def resulting_commitment(self, situation: Situation) -> Commitment | None:
        """Return the commitment as this left it, or would leave it; None if it is not in force."""
        for entry in situation.entries:
            if entry.what is self:
                return situation.commitment_versions.get(entry.key)
        active = self._find(situation)
        return self.update_terms(active.commitment) if active else None

    def update_terms(self, old: Commitment) -> Commitment:
        """Return the commitment's terms after this event."""
        return old

    def check_commitment(self, inspection: Inspection, verb: str) -> ActiveCommitment | None:
        """Return the commitment; report it if it was lifted, is made only later, or never was."""
        name = self.commitment_id
        if active := self._find(inspection.builder):
            return active
        lifts = [
            entry
            for entry in inspection.builder.applied
            if isinstance(entry.what, Lift) and entry.what.id == name
        ]
        if lifts:
            where = f"lifted on {lifts[-1].day} ({inspection.place_of(lifts[-1])})"
            message = f"commitment {name!r} was {where}; it cannot {verb} again"
        elif name in inspection.events and isinstance(inspection.events[name].what, Commit):
            creation = inspection.events[name]
            message = (
                f"commitment {name!r} is made only on {creation.day} "
                f"({inspection.place_of(creation)})"
            )
            message += f"; it cannot {verb} on {inspection.day}"
        else:
            commitment_ids = [
                entry.what.ref
                for entry in inspection.period.entries
                if isinstance(entry.what, Commit)
            ]
            message = (
                f"commitment {name!r} was never made; "
                f"{suggest(name, dict.fromkeys(commitment_ids))}"
            )
        inspection.add("id", message=message)
        return None


@kind
class Change(CommitmentUpdate):
    """Terms of a commitment change from a day on."""

    KEY, PLAIN = "changes", "terms"

    terms: NewTerms

    @property
    def commitment_id(self) -> str:
        return self.terms.id

    def update_terms(self, old: Commitment) -> Commitment:
        return amend_commitment(old, self.terms)

    def check(self, inspection: Inspection) -> None:
        old = self.check_commitment(inspection, "change")
        _check_days(self.terms, inspection)
        if old is None:
            return
        try:
            _check_terms(self.update_terms(old.commitment), inspection)
        except ValidationError as error:
            first = error.errors()[0]
            inspection.add(message=str(first.get("ctx", {}).get("error", first["msg"])), key=True)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        old = self.active_commitment(entry, builder, "change")
        builder.commitment_versions[entry.key] = self.update_terms(old.commitment)
        builder.commitments[self.commitment_id] = replace(
            old, commitment=builder.commitment_versions[entry.key], changed=entry
        )

    def describe(self, situation: Situation) -> str:
        return _describe_version("changed", self.resulting_commitment(situation), situation, "now ")


@kind
class Lift(CommitmentUpdate):
    """A commitment is withdrawn."""

    KEY = "lifts"

    id: PledgeId
    """The commitment that is withdrawn."""
    towards: Holders = ()
    """Only as to these of the parties or people that it names; for the others it stays."""

    @property
    def commitment_id(self) -> str:
        return self.id

    def check(self, inspection: Inspection) -> None:
        active = self.check_commitment(inspection, "be lifted")
        if active and not set(self.towards) <= set(active.commitment.targets):
            named = ", ".join(active.commitment.targets) or "nobody"
            inspection.add("towards", message=f"{self.id} names {named}; choose among these")

    def _find(self, state: StateBuilder | Situation) -> ActiveCommitment | None:
        for lapse in state.lapses:  # the very part that is withdrawn may have lapsed before
            if lapse.part.id == self.id and set(self.towards) & set(lapse.part.targets):
                return lapse.was
        return super()._find(state)

    def update_terms(self, old: Commitment) -> Commitment:
        """Return the part of the commitment that is withdrawn."""
        return ended_part(old, self._rest_of(old))

    def _rest_of(self, old: Commitment) -> Commitment | None:
        return without_targets(old, self.towards) if self.towards else None

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        old = self.active_commitment(entry, builder, "be lifted")
        builder.commitment_versions[entry.key] = self.update_terms(old.commitment)
        if active := builder.commitments.get(self.id):
            builder.narrow(active, self._rest_of(active.commitment))

    def describe(self, situation: Situation) -> str:
        return _describe_version("lifted", self.resulting_commitment(situation), situation)


# --- validation of the terms ----------------------------------------------------------------------


def _check_days(terms: FrozenModel, inspection: Inspection) -> None:
    """Report a ``sitting`` or ``until`` that lies before the event."""
    for field in ("sitting", "until"):
        day = getattr(terms, field)
        if day is not None and day < inspection.day:
            inspection.add(
                field,
                message=f"{day} is past when this is said on {inspection.day}; correct a date",
            )


def _check_terms(terms: Commitment, inspection: Inspection) -> None:
    seats = sum(inspection.seats_of(actor) for actor in terms.by)
    if terms.except_ > seats:
        has = f"{' and '.join(terms.by)} has {count(seats, 'seat')} on {inspection.day}"
        inspection.add("except", message=f"frees {terms.except_} members, but {has}; correct it")
    if isinstance(terms, StaysAway) and (problem := inspection.claim_problem(terms.claims)):
        inspection.add("claims", message=problem)
    _check_dissent(terms, inspection)
    _check_members(terms, inspection)
    _check_targets(terms, inspection)
    if not isinstance(terms, Backs | Refuses) or terms.depth is not None:
        return
    for name, step in _targeted_steps(terms.subject, inspection):
        if step.quorum is not None or any(ballot.quorum for ballot in step.ballots):
            # Absence can block a ballot that has a quorum, so the depth is never guessed.
            message = (
                f"missing 'depth': {name} has {with_cite('a quorum', step.cite)}, "
                "so absence can block it; "
                "say depth: vote (they come), support (they may abstain) or quorum "
                "(they may stay away)"
            )
            inspection.add(message=message, key=True)
            return


def _check_dissent(terms: Commitment, inspection: Inspection) -> None:
    """Report a dissenter who is in no bloc that makes the commitment."""
    if not (isinstance(terms, Backs) and terms.dissent and inspection.are_names_valid):
        return
    blocs = inspection.builder.blocs
    members: list[str] = []
    for actor in terms.by:
        if actor in blocs:
            members += blocs[actor].members
    authors = " and ".join(terms.by)
    if not members:
        remedy = "for rebels in a party write 'except' and their number"
        inspection.add("dissent", message=f"{authors} is no bloc; {remedy}")
        return
    for index, party in enumerate(terms.dissent):
        if party not in members:
            message = (
                f"{party!r} is not in {authors} on {inspection.day}; name one of "
                f"{', '.join(members)}, or give {party} a 'refuses' of its own"
            )
            inspection.add("dissent", index, message=message)


def _check_members(terms: Commitment, inspection: Inspection) -> None:
    """Report an unknown chamber, or more ``members`` than the author has there."""
    chambers = inspection.procedure.chambers
    if terms.chamber and terms.chamber not in chambers:
        message = f"unknown chamber {terms.chamber!r}; {suggest(terms.chamber, chambers)}"
        inspection.add("chamber", message=message)
    elif terms.members:
        situation, chamber = inspection.builder.situation(), terms.chamber or next(iter(chambers))
        composition = build_composition(
            situation.procedure, chamber, situation.parties, situation.seats, situation.vacant
        )
        bound = terms.members + sum(
            active.commitment.members or 0
            for active in situation.commitments.values()
            if _is_on_same_vote(active.commitment, terms)
        )
        if bound > (seats := situation.seats_in(composition, terms.by[0])):
            held = f"hold {count(seats, 'seat')} in {describe_chamber(chamber, situation)}"
            message = f"{conjugate(terms.by, held, situation)}, fewer than {bound}"
            inspection.add("members", message=f"{message}; correct the number")


def _is_on_same_vote(other: Commitment, terms: Commitment) -> bool:
    """True if two commitments say how members of one party act at the same vote."""
    keys = ("kind", "by", "chamber", "motion", "sitting", "ballots", "when", "unless")
    return (
        other.id != terms.id
        and isinstance(terms, Votes)
        and all(getattr(other, key, None) == getattr(terms, key) for key in keys)
    )


def _targeted_steps(candidacy: Candidacy, inspection: Inspection) -> list[tuple[str, Step]]:
    """Return the ballot steps at which a commitment on somebody's election counts."""
    votes = [
        (name, step) for name, step in inspection.procedure.steps.items() if step.kind == "ballots"
    ]
    government_votes = [
        (name, step)
        for name, step in votes
        if step.votes_on in ("nominee", "government", "rejection")
    ]
    if candidacy.office is None:
        return [vote for vote in votes if vote[1].fills or vote in government_votes]
    return [vote for vote in votes if vote[1].fills == candidacy.office] or government_votes


DISQUALIFICATIONS = {
    "ruling": "is barred",
    "withdraws": "has withdrawn",
    "tenure": "has died",
    "ballot": "was voted down as often as the law allows",
    "lost_sitting": "has used up the attempts that the law allows",
}


def promises_named_candidate(terms: Commitment) -> bool:
    """Return whether a commitment promises something to a candidate whom it names."""
    candidates = isinstance(terms.subject, Candidacy) and terms.subject.candidate
    return bool(candidates) and any(isinstance(clause, Promise) for clause in terms.clauses())


def _check_targets(terms: Commitment, inspection: Inspection) -> None:
    """Warn of a promise about people none of whom can be elected any more when it is made."""
    if not promises_named_candidate(terms):
        return
    situation = inspection.builder.situation()
    disqualified = {
        who: situation.disqualifying_entry(who, terms.subject.office)
        for who in terms.subject.candidate
    }
    if all(disqualified.values()):
        reasons = [
            f"{who} {DISQUALIFICATIONS[entry.event.kind]} ({inspection.place_of(entry)})"
            for who, entry in disqualified.items()
            if entry
        ]
        message = (
            f"{' and '.join(reasons)}, so {terms.id} has no effect; "
            "correct the name or a date, or leave it out"
        )
        inspection.add(message=message, key=True, warning=True)


# --- what binds nobody ----------------------------------------------------------------------------


@kind
class Contact(EventBody):
    """Somebody meets somebody: a patron's envoy, a mediator."""

    KEY = "contact"
    CHANGES_NO_ANSWER = IS_NOTE = True

    who: Text
    """Who makes it, in words."""
    patron: Annotated[Id, ReferenceKind.PATRON] | None = None
    """The patron behind it."""
    meets: tuple[Annotated[Text, ReferenceKind.MET], ...] = ()
    """Whom they meet: ids, or names for the reader."""
    place: Text | None = None
    """Where."""
    by_phone: Bool = False
    """true for a call."""

    def describe(self, situation: Situation) -> str:
        patron = situation.period.patrons.get(self.patron or "")
        whose = f" (for {patron.name})" if patron else ""
        verb = "calls" if self.by_phone else "meets"
        met = f" {verb} {describe_names(self.meets, situation)}" if self.meets else " pays a visit"
        who = situation.name(self.who) if self.who in situation.people else self.who
        place = f" in {self.place}" if self.place else ""
        return f"{who}{whose}{met}{place}"


@kind
class Incident(EventBody):
    """Something that happened outside the procedure, in words."""

    KEY, PLAIN = "incident", "text"
    CHANGES_NO_ANSWER = IS_NOTE = True

    text: Text

    def describe(self, situation: Situation) -> str:
        return self.text


@kind
class Statement(Incident):
    """Something that was said and commits nobody, in words."""

    KEY = "statement"
