"""The parts of a commitment: whom it names, its qualifiers, and the clauses of its meaning.

``commitments.py`` has the kinds of commitment; read that first.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from enum import IntEnum
from typing import Annotated, Any, ClassVar, Literal, Union

from pydantic import BeforeValidator, Discriminator, Field, Tag, WithJsonSchema, model_validator

from formateur.constitution.decisions import DecisionKind
from formateur.errors import UnknownNameError
from formateur.voting.references import ChamberOrGroup, OfficeId, ReferenceKind, find_references
from formateur.voting.scalars import Bool, Day, FileId, FrozenModel, Id, Int, Text
from formateur.voting.tally import Action

MAX_QUOTE_WORDS = 25


class Firmness(IntEnum):
    """How firm a commitment is, weakest first."""

    PRESUMED = 1
    PREFERENCE = 2
    PLEDGE = 3
    RED_LINE = 4

    @property
    def label(self) -> str:
        """The level as a file spells it, such as ``red line``."""
        return self.name.lower().replace("_", " ")

    @classmethod
    def parse(cls, level: Firmness | str) -> Firmness:
        """Return the level with a `label`, or raise `UnknownNameError`; a level is kept."""
        for member in cls:
            if level in (member, member.label):
                return member
        raise UnknownNameError("firmness", str(level), (member.label for member in cls))


FIRMNESS = Literal["presumed", "preference", "pledge", "red line"]

# --- whom and what a commitment names -------------------------------------------------------------


def _one_or_many(value: Any) -> Any:
    return [value] if isinstance(value, str) else value


_ID_LIST_SCHEMA = {"anyOf": [{"type": "string"}, {"type": "array", "items": {"type": "string"}}]}
IdList = Annotated[tuple[Id, ...], BeforeValidator(_one_or_many), WithJsonSchema(_ID_LIST_SCHEMA)]
Parties = Annotated[IdList, ReferenceKind.PARTY]
Actors = Annotated[IdList, ReferenceKind.ACTOR]
Persons = Annotated[IdList, ReferenceKind.PERSON]
Holders = Annotated[IdList, ReferenceKind.SOMEBODY]


class Candidacy(FrozenModel):
    """Whom a commitment is about: named candidates, any of a party (``of``), or whoever stands."""

    office: OfficeId | None = None
    candidate: Persons = ()
    of: Actors = ()


class Holding(FrozenModel):
    """Who holds an office: one of some persons or parties, or somebody of a community."""

    office: OfficeId
    in_: Holders = Field(default=(), alias="in")
    community: Annotated[Id, ReferenceKind.COMMUNITY] | None = None


class Fact(FrozenModel):
    """A fact of an outcome: some parties are in the cabinet, or somebody holds an office."""

    cabinet: Actors = ()
    either: Bool = False
    office: OfficeId | None = None
    in_: Holders = Field(default=(), alias="in")


FactOrPhrase = Annotated[
    Union[Annotated[Text, Tag("text")], Annotated[Fact, Tag("map")]],  # noqa: UP007
    Discriminator(lambda value: "text" if isinstance(value, str) else "map"),
]

# --- the clauses of a commitment ------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class IfElected:
    """Precondition: the vote elects somebody of the candidacy (``negated``: somebody else).

    Only a `Promise` or a `Refusal` has a vote; other clauses take an ``OutcomePrecondition``.
    """

    candidacy: Candidacy
    negated: bool = False


@dataclass(frozen=True, slots=True)
class IfLeads:
    """Precondition: somebody of the candidacy leads the new government."""

    candidacy: Candidacy


@dataclass(frozen=True, slots=True)
class IfInCabinet:
    """Precondition: a party or bloc is in the cabinet (``negated``: it is not)."""

    name: str
    negated: bool = False


@dataclass(frozen=True, slots=True)
class IfHeldByOther:
    """Precondition: an office goes to somebody other than the ``wanted`` holder."""

    wanted: Holding


OutcomePrecondition = IfLeads | IfInCabinet | IfHeldByOther | None
Precondition = IfElected | OutcomePrecondition
GOVERNMENT = "the votes on a government or its head"
# at one sitting: only if it is on a government or its head
FORMATION_VOTES = "every vote on the way to a government"
EVERY_VOTE = "every vote in question"
# The votes of a step, one of the three above, or those at which an office is filled.
VoteScope = str | Candidacy


@dataclass(frozen=True, slots=True)
class Promise:
    """The author takes one of the ``actions`` at the votes ``at``, if ``condition`` holds.

    ``may_boycott`` is True if the author may stay away to deny a quorum, and so has not promised
    to attend a sitting that has one.
    """

    actions: tuple[Action, ...]
    at: VoteScope
    condition: Precondition = None
    may_boycott: bool = False


@dataclass(frozen=True, slots=True)
class Refusal:
    """The author takes none of the ``actions`` at the votes ``at``, if ``condition`` holds.

    ``is_absolute`` is True if this overrides the author's own promises about the same vote.
    """

    actions: tuple[Action, ...]
    at: VoteScope
    condition: Precondition = None
    is_absolute: bool = False


@dataclass(frozen=True, slots=True)
class OpenToGovern:
    """The author is open to a government that meets its terms, without promising a vote."""


@dataclass(frozen=True, slots=True)
class StaysOutOfCabinet:
    """The author is not in the cabinet, if ``condition`` holds."""

    condition: OutcomePrecondition = None


@dataclass(frozen=True, slots=True)
class WithholdsSupport:
    """The author is not in the cabinet and supports no vote in question, if ``condition`` holds."""

    condition: OutcomePrecondition = None


@dataclass(frozen=True, slots=True)
class ExcludesOutcome:
    """Outcomes in which ``condition`` holds are ruled out for all parties."""

    condition: Precondition = None


@dataclass(frozen=True, slots=True)
class ActTogether:
    """Those named are all in the cabinet or none is, and do the same at every vote."""

    names: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class RefusesReliance:
    """If the author supports a government, those named neither support it nor join it."""

    names: tuple[str, ...]


Vote = Literal["for", "against", "abstain", "absent"]


@dataclass(frozen=True, slots=True)
class CastsVote:
    """Its author casts this vote on a motion.

    Without a ``motion`` it holds for whatever is in question, and "for" means for the government or
    the candidate.
    """

    vote: Vote
    motion: DecisionKind | None = None


Clause = (
    Promise
    | Refusal
    | OpenToGovern
    | StaysOutOfCabinet
    | WithholdsSupport
    | ExcludesOutcome
    | ActTogether
    | RefusesReliance
    | CastsVote
)


class Commitment(FrozenModel):
    """A public commitment: who makes it, when it holds and how firm it is.

    Each kind is a subclass that adds its content. Three templates follow the author's name: they
    *will* ``PROMISE_TEMPLATE``; their ``OBSTACLE_TEMPLATE`` is an obstacle; they *would*
    ``CONCESSION_TEMPLATE`` instead. A key in braces is replaced by its value. The templates are
    both printed and parsed; ``SYNONYM_PATTERNS`` has other accepted wordings, in the notation of
    ``syntax/grammar.py``.
    """

    PROMISE_TEMPLATE: ClassVar[str]
    OBSTACLE_TEMPLATE: ClassVar[str]
    CONCESSION_TEMPLATE: ClassVar[str]
    SYNONYM_PATTERNS: ClassVar[tuple[str, ...]] = ()
    SKIPS_FIRST_BALLOT: ClassVar[bool] = False  # True if it binds only from the second on

    id: FileId
    by: Actors
    """Who says it: a party or a bloc."""
    members: Annotated[Int, Field(gt=0)] | None = None
    """Binds only so many members of its one author, and frees them from what their party has said
    on the same vote."""
    chamber: ChamberOrGroup | None = None
    """Binds only the author's members in this chamber; with members, the default is the first."""
    ballots: Annotated[tuple[Id, ...], ReferenceKind.BALLOT] = ()
    """Only these ballots of the step."""
    sitting: Day | None = None
    """Only the sitting of this day; without it the commitment stands until it is lifted."""
    until: Day | None = None
    """The last day on which it binds."""
    lasts: Literal["this parliament", "next parliament", "standing"] | None = None
    """Whether it outlasts the next election: next parliament (it was made for that one), standing
    (a resolution without an end) or this parliament (it does not)."""
    except_: Int = Field(default=0, alias="except")
    """How many of its members are free."""
    unless: FactOrPhrase | None = None
    """What would free it: a phrase, or a fact of the government."""
    when: FactOrPhrase | None = None
    """On what condition it binds: a phrase, or a fact of the government."""
    firmness: FIRMNESS = "pledge"
    """presumed, preference, pledge or red line; answers count pledges and red lines unless told
    otherwise."""
    basis: Literal["stated", "reported", "inferred"] = "stated"
    """stated (they said it), reported (somebody says so) or inferred (our reading)."""
    says: Text | None = None
    """The operative words, at most 25."""

    @model_validator(mode="after")
    def _check_single_author(self) -> Commitment:
        if len(self.by) > 1 and self.members:
            raise ValueError("'members' needs a single author; write one commitment for each")
        if self.members and self.except_:
            raise ValueError("give 'members' (so many are bound) or 'except' (so many are free)")
        if len(self.by) > 1 and not self.allows_several_authors:
            raise ValueError(
                "only a promise may have several authors; write one commitment for each"
            )
        return self

    @model_validator(mode="after")
    def _check_quote_length(self) -> Commitment:
        if self.says and len(self.says.split()) > MAX_QUOTE_WORDS:
            raise ValueError(
                f"'says' has {len(self.says.split())} words; "
                f"give the operative ones, at most {MAX_QUOTE_WORDS}"
            )
        return self

    def clauses(self) -> Iterator[Clause]:
        """Yield the promises, refusals and other clauses that make up the commitment's meaning."""
        raise NotImplementedError

    @property
    def promise_template(self) -> str:
        """The commitment as a verb phrase template that follows *will*."""
        return self.PROMISE_TEMPLATE

    @property
    def obstacle_template(self) -> str:
        """The commitment as a noun phrase template that follows the author's name."""
        return self.OBSTACLE_TEMPLATE

    @property
    def concession_template(self) -> str:
        """Giving the commitment up, as a verb phrase template that follows *would*."""
        return self.CONCESSION_TEMPLATE

    @property
    def kind(self) -> str:
        """The key that identifies its kind in a file, such as ``backs`` or ``never_with``."""
        return next(iter(type(self).__annotations__))

    @property
    def subject(self) -> Any:
        """The value of the key ``kind``: a candidacy, a holding, a step or some parties."""
        return getattr(self, self.kind)

    @property
    def targets(self) -> tuple[str, ...]:
        """The ids of the parties, blocs and people in its ``subject``."""
        references = [
            reference for reference in find_references(self) if reference.path[0] == self.kind
        ]
        actors = (ReferenceKind.ACTOR, ReferenceKind.PERSON, ReferenceKind.SOMEBODY)
        return tuple(reference.name for reference in references if reference.kind in actors)

    @property
    def authors(self) -> tuple[str, ...]:
        """The ids of the parties and blocs that it binds."""
        return self.by

    @property
    def level(self) -> Firmness:
        """Its ``firmness`` as a level that can be compared."""
        return Firmness[self.firmness.upper().replace(" ", "_")]

    @property
    def is_supportive(self) -> bool:
        """True if it promises somebody votes."""
        return any(
            isinstance(clause, Promise) and Action.FOR in clause.actions
            for clause in self.clauses()
        )

    @property
    def allows_several_authors(self) -> bool:
        """True if several parties may make it in one entry."""
        return all(isinstance(clause, Promise | CastsVote) for clause in self.clauses())

    @property
    def is_promise_only(self) -> bool:
        """True if all its clauses are promises, so that it is never an obstacle."""
        return all(isinstance(clause, Promise) for clause in self.clauses())
