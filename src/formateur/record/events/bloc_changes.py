"""Blocs: parties and independents who speak together."""

from dataclasses import replace
from typing import TYPE_CHECKING, Literal

from pydantic import model_validator

from formateur.errors import ModelError
from formateur.formatting import count, join_list
from formateur.record.descriptions import conjugate, describe_part
from formateur.record.model.event import Entry, EventBody, kind
from formateur.record.model.schema import (
    Member,
    Membership,
    Profile,
    membership,
    membership_problems,
)
from formateur.record.replay.builder import StateBuilder
from formateur.record.replay.lapses import unity_of
from formateur.record.situation import Situation
from formateur.record.state.blocs import Bloc
from formateur.voting.references import ActorId, BlocId
from formateur.voting.scalars import Bool, Id, Text
from formateur.voting.tally import Figure

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection

BLOC_VERBS = ("forms", "joins", "leaves", "ends", "registers", "declares")


@kind
class BlocChange(EventBody):
    """A bloc forms, is joined or left, ends, claims to be the largest, or declares its size."""

    KEY = "bloc"

    forms: Id | None = None
    """The id of a bloc that forms."""
    joins: BlocId | None = None
    """The bloc that its members join."""
    leaves: BlocId | None = None
    """The bloc that its members leave."""
    ends: BlocId | None = None
    """The bloc that ends."""
    registers: ActorId | None = None
    """The bloc or party that claims to be the largest bloc."""
    declares: ActorId | None = None
    """The bloc or party that only says how many members it has."""
    name: Text | None = None
    aliases: tuple[Text, ...] = ()
    """What else a news report calls it."""
    article: Literal["the"] | None = None
    members: tuple[Member, ...] = ()
    """Parties, and numbers of independents: [fatah, {independents: 25}]."""
    claims: Figure | None = None
    """How many members it says that it has; shown beside its seats, and never added to them."""
    profile: Profile | None = None
    """A few neutral words on who it is."""
    electoral: Bool = False
    """true: an alliance for one election, which ends when the next government takes office."""

    @model_validator(mode="after")
    def _check_single_verb(self) -> BlocChange:
        if self.electoral and not self.forms:
            raise ValueError("only a bloc that 'forms' can be electoral; leave it out here")
        given = [verb for verb in BLOC_VERBS if getattr(self, verb)]
        if len(given) != 1:
            named = ", ".join(given) or "none"
            raise ValueError(
                f"a bloc event has exactly one of {', '.join(BLOC_VERBS)}; got {named}"
            )
        return self

    @property
    def verb(self) -> str:
        """The one of ``BLOC_VERBS`` that is given."""
        return next(verb for verb in BLOC_VERBS if getattr(self, verb))

    @property
    def bloc(self) -> str:
        """Id of the bloc."""
        bloc: str = getattr(self, self.verb)
        return bloc

    def check(self, inspection: Inspection) -> None:
        for path, message in membership_problems(
            self.members, inspection.builder.parties, inspection.seats_of
        ):
            inspection.add("members", *path, message=message)
        if problem := inspection.claim_problem(self.claims.used if self.claims else None):
            inspection.add("claims", message=problem)
        if self.forms:
            inspection.declare_actor(self.forms, "choose another id, or write joins")
        elif self.declares and self.claims is None:
            inspection.add(message="missing 'claims'; say how many members it claims", key=True)
        elif self.verb in ("joins", "leaves") and not self.members:
            inspection.add(message=f"missing 'members'; say who {self.verb}", key=True)
        elif self.leaves and inspection.are_names_valid:
            inside = inspection.builder.blocs[self.leaves].members
            for name in membership(self.members).keys() - inside.keys():
                message = f"{name!r} is not in {self.leaves}; in it: {', '.join(inside)}"
                inspection.add("members", message=message)
        elif self.ends in inspection.builder.blocs:
            inspection.ended[self.ends] = inspection.entry

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.forms:
            self._form(entry, builder)
        elif self.bloc in builder.blocs:
            self._change(entry, builder)
        elif (self.registers or self.declares) not in builder.parties:
            raise ModelError(f"bloc {self.bloc!r} does not exist on {entry.day}")
        builder.note_claim(self.bloc, self.claims, entry)

    def _form(self, entry: Entry, builder: StateBuilder) -> None:
        if builder.has_own_bloc(self.bloc):
            raise ModelError(f"bloc {self.bloc!r} exists already")
        builder.blocs[self.bloc] = Bloc(
            self.bloc,
            self.name or self.bloc.replace("_", " "),
            membership(self.members),
            self.article,
            entry.day,
            entry=entry,
            aliases=self.aliases,
            profile=self.profile,
            is_electoral=self.electoral,
        )

    def _change(self, entry: Entry, builder: StateBuilder) -> None:
        bloc, named = builder.blocs[self.bloc], membership(self.members)
        if self.joins:
            builder.blocs[bloc.id] = replace(bloc, members={**bloc.members, **named}, entry=entry)
        elif self.leaves:
            members = _without_members(bloc.members, named)
            builder.blocs[bloc.id] = replace(bloc, members=members, entry=entry)
            leaving = bloc.members.keys() - members.keys()
            builder.end_pledges(unity_of(bloc.id, leaving, builder.commitments.values()), entry)
        elif self.registers:
            builder.blocs[bloc.id] = replace(bloc, registered=entry.day)
        elif self.ends:
            del builder.blocs[bloc.id]

    def describe(self, situation: Situation) -> str:
        name = self._name(situation)
        claimed = self.claims.used if self.claims else None
        claims = f", which claims {count(claimed, 'member')}" if claimed else ""
        match self.verb:
            case "forms":
                return f"{self._describe_members('form', situation)} a bloc, {name}{claims}"
            case "joins":
                return f"{self._describe_members('join', situation)} {name}{claims}"
            case "leaves":
                return f"{self._describe_members('leave', situation)} {name}{claims}"
            case "registers":
                return f"{name} is registered as a bloc{claims}"
            case "declares":
                return conjugate([self.bloc], f"claim {claimed or 'more'} members", situation)
        return f"{name} ends"

    def _name(self, situation: Situation) -> str:
        """Return the bloc's name with its article, even if it has ended or is still to form."""
        for event in (self, *(entry.what for entry in situation.entries)):
            if isinstance(event, BlocChange) and event.forms == self.bloc and event.name:
                return f"{event.article} {event.name}" if event.article else event.name
        return situation.name_with_article(self.bloc)

    def _describe_members(self, verb: str, situation: Situation) -> str:
        """Return its members as the subject of ``verb``; those of another bloc by that bloc."""
        members, actors = membership(self.members), []
        for other in situation.blocs.values():
            is_itself = other.id == self.bloc or other.name == self.name
            if not is_itself and other.members and other.members.items() <= members.items():
                members = _without_members(members, other.members)
                actors.append(other.id)
        actors += [party for party, number in members.items() if number is None]
        numbered = []
        for party, number in members.items():
            if number:
                numbered.append(describe_part(number, situation.name_with_article(party)))
        if not numbered:
            return conjugate(actors, verb, situation)
        return f"{join_list([*map(situation.name_with_article, actors), *numbered])} {verb}"


def _without_members(members: Membership, leaving: Membership) -> dict[str, int | None]:
    remaining = dict(members)
    for party, number in leaving.items():
        before = remaining.get(party)
        if number is None or before is None or before <= number:
            remaining.pop(party, None)
        else:
            remaining[party] = before - number
    return remaining
