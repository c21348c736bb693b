"""The kinds of commitment: what a party has publicly promised or ruled out.

Each kind is one class, directly under ``Commitment``, with its key in a file, its clauses and its
sentence templates. Validation, parsing and analysis follow from these. Only the interaction of two
commitments is defined elsewhere; docs/contributing/extend.md says where.
"""

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Annotated, Any, Literal, Union, get_type_hints

from pydantic import (
    BeforeValidator,
    ConfigDict,
    Discriminator,
    Field,
    Tag,
    TypeAdapter,
    create_model,
    model_validator,
)

from formateur.constitution.decisions import DecisionKind
from formateur.record.model.commitment_terms import (
    EVERY_VOTE,
    FORMATION_VOTES,
    GOVERNMENT,
    Actors,
    ActTogether,
    Candidacy,
    CastsVote,
    Clause,
    Commitment,
    ExcludesOutcome,
    Holding,
    IdList,
    IfElected,
    IfHeldByOther,
    IfInCabinet,
    IfLeads,
    OpenToGovern,
    Promise,
    Refusal,
    RefusesReliance,
    StaysOutOfCabinet,
    Vote,
    WithholdsSupport,
)
from formateur.voting.references import PartyId, PledgeId, Sources, StepId
from formateur.voting.scalars import Bool, Day, FileId, FrozenModel, Int, ShortOrLong, Text
from formateur.voting.tally import SUPPORTIVE_ACTIONS, Action

FOR, ABSTAINS, STAYS_AWAY, ATTENDS = SUPPORTIVE_ACTIONS
POLITY = "polity"  # who keeps the customs of a country
Depth = Literal["vote", "support", "quorum"]
DEPTHS: Mapping[str | None, tuple[Action, ...]] = {
    None: (FOR, ABSTAINS, STAYS_AWAY),
    "vote": (FOR, ABSTAINS, STAYS_AWAY),  # it attends and votes against
    "support": (FOR,),  # no vote for them; it may abstain
    "quorum": SUPPORTIVE_ACTIONS,  # it does not even come
}


class Backs(Commitment):
    """Votes for somebody, and for nobody else for the same office."""

    PROMISE_TEMPLATE = "vote for {backs}"
    OBSTACLE_TEMPLATE = "support for {backs}"
    CONCESSION_TEMPLATE = "no longer back {backs}"
    SYNONYM_PATTERNS = (
        "(back | support | endorse | recommend | vote in favour of | vote yes to) {backs}",
        "(drop | ditch | dump | abandon) {backs} {how=lifts}",
        (
            "(pledge | declare | announce | give | throw) (support | backing) (for | to | behind) "
            "{backs}"
        ),
    )

    backs: Candidacy
    """Whom it votes for, and nobody else: {office: …, candidate: …}."""
    depth: Depth | None = None
    """How far it goes against others: vote (it comes), support (it may abstain) or quorum (it may
    stay away)."""
    dissent: tuple[PartyId, ...] = ()
    """For a bloc: its parties that are on record as objecting, and that it does not bind."""

    def clauses(self) -> Iterator[Clause]:
        may_boycott = self.depth == "quorum"
        yield Promise(
            SUPPORTIVE_ACTIONS,
            at=self.backs,
            condition=IfElected(self.backs),
            may_boycott=may_boycott,
        )
        yield Promise(
            SUPPORTIVE_ACTIONS,
            at=FORMATION_VOTES,
            condition=IfLeads(self.backs),
            may_boycott=may_boycott,
        )
        if not may_boycott:
            yield Promise((ATTENDS,), at=self.backs)
        yield Refusal(
            DEPTHS[self.depth], at=self.backs, condition=IfElected(self.backs, negated=True)
        )


class SecondChoice(Commitment):
    """Votes for somebody from the second ballot on, and promises nothing for the first."""

    PROMISE_TEMPLATE = "vote for {second_choice} from the second ballot on"
    OBSTACLE_TEMPLATE = "second choice of {second_choice}"
    CONCESSION_TEMPLATE = "no longer back {second_choice} from the second ballot on"
    SYNONYM_PATTERNS = (
        "(back | support) {second_choice} from the second ballot on",
        "(back | support | vote for) {second_choice} as second choice",
    )
    SKIPS_FIRST_BALLOT = True

    second_choice: Candidacy
    """Whom it votes for from the second ballot on: {candidate: …} or {of: …}."""

    def clauses(self) -> Iterator[Clause]:
        candidacy = self.second_choice
        yield Promise(SUPPORTIVE_ACTIONS, at=candidacy, condition=IfElected(candidacy))
        yield Refusal(DEPTHS["vote"], at=candidacy, condition=IfElected(candidacy, negated=True))


class Refuses(Commitment):
    """Opposes somebody for an office: votes against them, or does what has the same effect."""

    PROMISE_TEMPLATE = "not vote for {refuses}"
    OBSTACLE_TEMPLATE = "refusal of {refuses}"
    CONCESSION_TEMPLATE = "accept {refuses}"
    SYNONYM_PATTERNS = (
        (
            "(refuse | reject | oppose | rule out | vote against | vote no to | "
            "<not> (back | support | vote for)) {refuses}"
        ),
        "(<not> [<take part in> | back | support] | stay out of | sit in no) {refuses:led_cabinet}",
        "<not> (govern | work | cooperate | serve) (with | under) {refuses:would_be_head}",
    )

    refuses: Candidacy
    """Whom it does not vote for: {office: …, candidate: …}."""
    depth: Depth | None = None
    """How deep it goes: vote (it comes and votes against), support (it may abstain) or quorum (it
    may stay away)."""

    def clauses(self) -> Iterator[Clause]:
        yield Refusal(DEPTHS[self.depth], at=self.refuses, condition=IfElected(self.refuses))


class Tolerates(Commitment):
    """Does not vote against somebody, and leaves open whether it votes for them."""

    PROMISE_TEMPLATE = "not vote against {tolerates}"
    OBSTACLE_TEMPLATE = "tolerance of {tolerates}"
    CONCESSION_TEMPLATE = "vote against {tolerates}"
    SYNONYM_PATTERNS = (
        "(tolerate | <not> (block | oppose)) {tolerates}",
        "let {tolerates} through",
    )

    tolerates: Candidacy
    """Whom it does not vote against: {candidate: …}."""

    def clauses(self) -> Iterator[Clause]:
        yield Promise(
            (ABSTAINS, STAYS_AWAY, ATTENDS), at=self.tolerates, condition=IfElected(self.tolerates)
        )


class Abstains(Commitment):
    """Has announced an abstention: votes neither against somebody nor for them."""

    PROMISE_TEMPLATE = "abstain on {abstains}"
    OBSTACLE_TEMPLATE = "abstention on {abstains}"
    CONCESSION_TEMPLATE = "vote for {abstains}"
    SYNONYM_PATTERNS = (
        "abstain [in | (in | on | from) ~ vote (on | for | to elect) | to allow] {abstains}",
    )

    abstains: Candidacy
    """On whom it abstains: {candidate: …}. Announced as such; use tolerates if a vote for them is
    still open."""

    def clauses(self) -> Iterator[Clause]:
        yield Promise(
            (ABSTAINS, STAYS_AWAY, ATTENDS), at=self.abstains, condition=IfElected(self.abstains)
        )
        yield Refusal((FOR,), at=self.abstains, condition=IfElected(self.abstains))


class Attends(Commitment):
    """Comes, and votes as it likes: the plain promise of presence where there is a quorum."""

    PROMISE_TEMPLATE = "come to {attends}"
    OBSTACLE_TEMPLATE = "promise to come to {attends}"
    CONCESSION_TEMPLATE = "stay away from {attends}"
    SYNONYM_PATTERNS = (
        "(come | attend | take part in | (turn | show) up [for | at | to]) {attends}",
        "(defy | break | ignore) boycott [of] {attends}",
    )

    attends: StepId
    """The step whose sittings it comes to."""

    def clauses(self) -> Iterator[Clause]:
        yield Promise((ATTENDS,), at=self.attends)


class StaysAway(Commitment):
    """Does not come. That denies a quorum; but it is also one vote less against."""

    PROMISE_TEMPLATE = "stay away from {stays_away}"
    OBSTACLE_TEMPLATE = "boycott of {stays_away}"
    CONCESSION_TEMPLATE = "come to {stays_away}"
    SYNONYM_PATTERNS = (
        (
            "(stay away | boycott | announce boycott of | skip | "
            "<not> (attend | come [to] | take part in)) {stays_away}"
        ),
    )

    stays_away: StepId
    """The step whose sittings it stays away from."""
    claims: Int | None = None
    """How many its authors say will stay away, with their allies; shown beside the count."""

    def clauses(self) -> Iterator[Clause]:
        yield Promise((STAYS_AWAY,), at=self.stays_away)
        yield Refusal((FOR, ABSTAINS, ATTENDS), at=self.stays_away, is_absolute=True)


class NeverWith(Commitment):
    """Takes no part in a government in which any of those named sits."""

    PROMISE_TEMPLATE = "take no part in a government with {never_with:or}"
    OBSTACLE_TEMPLATE = "refusal to govern with {never_with:or}"
    CONCESSION_TEMPLATE = "accept a government with {never_with:or}"
    SYNONYM_PATTERNS = (
        (
            "<not> (govern | work | cooperate | [<take part in>] <any cabinet> [talks]) "
            "(with | that (include | contain) | including) {never_with}"
        ),
        "<not> (back | support) <any cabinet> (that (include | contain) | including) {never_with}",
        "rule out {never_with}",
        "sit in no cabinet with {never_with} {cabinet_only=true}",
    )

    never_with: Actors
    """Parties or blocs in whose government it takes no part."""
    cabinet_only: Bool = False
    """true: it only stays out of the cabinet itself, and may help from outside."""

    @property
    def promise_template(self) -> str:
        if self.cabinet_only:
            return "sit in no cabinet with {never_with:or}"
        return self.PROMISE_TEMPLATE

    def clauses(self) -> Iterator[Clause]:
        for name in self.never_with:
            if self.cabinet_only:
                yield StaysOutOfCabinet(IfInCabinet(name))
            else:
                yield WithholdsSupport(IfInCabinet(name))


class OnlyWith(Commitment):
    """Is ready to take part in a government, but in none without those named."""

    PROMISE_TEMPLATE = "take part in a government only with {only_with}"
    OBSTACLE_TEMPLATE = "condition that {only_with} must be in the government"
    CONCESSION_TEMPLATE = "accept a government without {only_with}"
    SYNONYM_PATTERNS = (
        "(govern only | only govern) with {only_with}",
        "(support | help) no government that it is not in {only_with=itself}",
    )

    only_with: Actors
    """Parties or blocs without which it takes no part."""

    @property
    def promise_template(self) -> str:
        if self.only_with == self.by:
            return "support no government that it is not in"
        return self.PROMISE_TEMPLATE

    @property
    def obstacle_template(self) -> str:
        if self.only_with == self.by:
            return "refusal to support a government that it is not in"
        return self.OBSTACLE_TEMPLATE

    def clauses(self) -> Iterator[Clause]:
        yield OpenToGovern()
        for name in self.only_with:
            yield WithholdsSupport(IfInCabinet(name, negated=True))


class Demands(Commitment):
    """Is ready to take part in a government, but only if an office goes to somebody."""

    PROMISE_TEMPLATE = "take part in a government only with {demands}"
    OBSTACLE_TEMPLATE = "demand for {demands}"
    CONCESSION_TEMPLATE = "do without {demands}"
    SYNONYM_PATTERNS = ("(demand | insist on) {demands}",)

    demands: Holding
    """Who must hold an office if it is to help: {office: …, in: […]}."""

    def clauses(self) -> Iterator[Clause]:
        yield OpenToGovern()
        yield WithholdsSupport(IfHeldByOther(self.demands))


class Together(Commitment):
    """Several parties act as one: they go in together or not at all, and always vote alike."""

    PROMISE_TEMPLATE = "act as one: {together}"
    OBSTACLE_TEMPLATE = "unity"
    CONCESSION_TEMPLATE = "no longer act as one"
    SYNONYM_PATTERNS = ("act as one {together=itself}",)

    together: Actors
    """Parties that go in together or not at all."""
    outside: Literal["nothing"] | None = None
    """nothing: they help no government that they are not in."""

    @property
    def authors(self) -> tuple[str, ...]:
        """The ids of all parties that act as one."""
        return self.together

    def clauses(self) -> Iterator[Clause]:
        yield ActTogether(self.together)
        if self.outside:
            yield OpenToGovern()
            yield Refusal(
                SUPPORTIVE_ACTIONS,
                at=EVERY_VOTE,
                condition=IfInCabinet(self.together[0], negated=True),
            )


class NotRelyingOn(Commitment):
    """Supports no government that also depends on those named.

    Their unsolicited votes do not break it.
    """

    PROMISE_TEMPLATE = "not support a government that relies on {not_relying_on:or}"
    OBSTACLE_TEMPLATE = "refusal to rely on {not_relying_on:or}"
    CONCESSION_TEMPLATE = "accept the votes of {not_relying_on:or}"
    SYNONYM_PATTERNS = ("<not> (rely | help a government that relies) on {not_relying_on}",)

    not_relying_on: Actors
    """Parties on whose votes no government it helps may rely."""

    def clauses(self) -> Iterator[Clause]:
        yield RefusesReliance(self.not_relying_on)


class Opposition(Commitment):
    """Joins no cabinet. ``against``: nor does it support one in a vote."""

    PROMISE_TEMPLATE = "stay out of the cabinet"
    OBSTACLE_TEMPLATE = "stand in opposition"
    CONCESSION_TEMPLATE = "give up opposition"
    SYNONYM_PATTERNS = (
        "(stay in | remain in | sit in | go into | move into) opposition {opposition=free}",
        "(stay in | go into) opposition and vote against the government {opposition=against}",
        "(<not> (join | enter | take part in) | stay out of) <any cabinet> {opposition=free}",
    )

    opposition: Literal["against", "free"]
    """against: joins no cabinet and votes against it; free: joins none and votes as it likes."""

    @property
    def promise_template(self) -> str:
        if self.opposition == "against":
            return "stay in opposition and vote against the government"
        return self.PROMISE_TEMPLATE

    def clauses(self) -> Iterator[Clause]:
        yield StaysOutOfCabinet()
        if self.opposition == "against":
            yield Refusal(DEPTHS["vote"], at=GOVERNMENT)


MOTION_NAMES: Mapping[DecisionKind, str] = {
    "censure": "censure",
    "confidence": "the motion of confidence",
    "budget": "the budget",
    "bill": "the bill",
    "amendment": "the constitutional amendment",
    "veto": "the veto override",
    "impeachment": "impeachment",
    "dissolution": "dissolution",
}
# For each vote: the verb phrase and the noun phrase that stand before the name of a motion.
VOTES_ON_MOTION: Mapping[Vote, tuple[str, str]] = {
    "for": ("vote for", "vote for"),
    "against": ("vote against", "vote against"),
    "abstain": ("abstain on", "abstention on"),
    "absent": ("be absent from the vote on", "absence from the vote on"),
}
VOTES_ON_ANYTHING: Mapping[Vote, tuple[str, str]] = {
    "for": ("vote with the government", "vote with the government"),
    "against": ("vote against the government", "vote against the government"),
    "abstain": ("abstain in every vote", "abstention in every vote"),
    "absent": ("be absent from every vote", "absence from every vote"),
}


class Votes(Commitment):
    """Votes for or against a motion, abstains, or is absent. With ``members``: rebels."""

    votes: Vote
    """for, against, abstain or absent; without a motion, for or against the government or
    candidate."""
    motion: DecisionKind | None = None
    """The motion that is voted on; if not given, whatever is in question."""

    @property
    def is_for_government(self) -> bool:
        """False if a party that keeps it denies a government its vote to stay in office."""
        if self.motion == "censure":
            return self.votes == "against"
        return self.votes == "for" or self.motion not in (None, "confidence")

    def _wordings(self) -> tuple[str, ...]:
        if self.motion is None:
            return VOTES_ON_ANYTHING[self.votes]
        motion = MOTION_NAMES[self.motion]
        return tuple(f"{phrase} {motion}" for phrase in VOTES_ON_MOTION[self.votes])

    @property
    def promise_template(self) -> str:
        return self._wordings()[0]

    @property
    def obstacle_template(self) -> str:
        return self._wordings()[1]

    @property
    def concession_template(self) -> str:
        return f"no longer {self.promise_template}"

    def clauses(self) -> Iterator[Clause]:
        yield CastsVote(self.votes, self.motion)


class Custom(Commitment):
    """A custom of the country, such as that the president is a Kurd.

    It binds the outcome, not a party.
    """

    PROMISE_TEMPLATE = "expect {custom}"
    OBSTACLE_TEMPLATE = "custom of {custom}"
    CONCESSION_TEMPLATE = "set aside the custom of {custom}"

    custom: ShortOrLong[Literal["shared ministries"], Holding]
    """Who holds an office: {office: …, community: …}; or shared ministries, as ``says`` tells."""
    by: IdList = (POLITY,)
    since: Day | None = None
    sources: Sources = ()
    confidence: Literal["high", "medium", "low"] = "high"
    note: Text | None = None

    @model_validator(mode="after")
    def _check_shares(self) -> Custom:
        if self.office is None and not self.says:
            raise ValueError("missing 'says'; tell how the ministries are shared")
        return self

    @property
    def office(self) -> str | None:
        """The office that it reserves; None if it shares the ministries, which binds no vote."""
        return self.custom.office if isinstance(self.custom, Holding) else None

    def clauses(self) -> Iterator[Clause]:
        if isinstance(self.custom, Holding):
            yield ExcludesOutcome(IfHeldByOther(self.custom))


# By the key that marks a kind in a file, which is the first field of its class: ``backs``, …
KINDS: Mapping[str, type[Commitment]] = {
    next(iter(kind.__annotations__)): kind
    for kind in Commitment.__subclasses__()
    if kind is not Custom
}


# --- reading one from a file ----------------------------------------------------------------------


def _kinds_in(value: Any) -> list[str]:
    """Return the keys of ``KINDS`` that the plain data ``value`` gives."""
    if not isinstance(value, dict):
        return []
    return [kind for kind in KINDS if value.get(kind) is not None]


def _check_single_kind(value: Any) -> Any:
    kinds = _kinds_in(value)
    if isinstance(value, dict) and len(kinds) != 1:
        listed = " and ".join(repr(kind) for kind in kinds) or "none"
        raise ValueError(
            f"a commitment has exactly one kind, got {listed}; kinds: {', '.join(KINDS)}"
        )
    return value


def _kind_of(value: Any) -> str:
    """Return the kind of ``value``, which is a commitment or plain data."""
    if isinstance(value, Commitment):
        return value.kind
    kinds = _kinds_in(value)
    # What is no mapping has no kind; any model will then refuse it with a proper message.
    return kinds[0] if kinds else next(iter(KINDS))


# The union of all kinds, and ``NewTerms`` with the fields of all kinds, each optional. A type
# checker cannot follow how they are generated, and is shown stubs.
if TYPE_CHECKING:
    AnyCommitment = Commitment

    class NewTerms(FrozenModel):
        """Terms of a commitment that change from a date on."""

        id: FileId
else:
    _TAGGED = tuple(Annotated[kind, Tag(name)] for name, kind in KINDS.items())
    AnyCommitment = Annotated[
        Union[_TAGGED],  # noqa: UP007
        Discriminator(_kind_of),
        BeforeValidator(_check_single_kind),
    ]
    _HINTS = {
        key: hint
        for kind in KINDS.values()
        for key, hint in get_type_hints(kind, include_extras=True).items()
    }
    _KEYS = {key: field for kind in KINDS.values() for key, field in kind.model_fields.items()}
    del _KEYS["id"]
    NewTerms = create_model(
        "NewTerms",
        __base__=FrozenModel,
        __doc__="Terms of a commitment that change from a date on.",
        id=(PledgeId, ...),
        **{
            key: (_HINTS[key] | None, Field(default=None, alias=field.alias))
            for key, field in _KEYS.items()
        },
    )

_ANY_KIND = TypeAdapter(AnyCommitment, config=ConfigDict(defer_build=True))


def commitment(data: Mapping[str, Any]) -> Commitment:
    """Parse plain data into a commitment; raise ``ValidationError`` if it is invalid."""
    return _ANY_KIND.validate_python(dict(data))


def amend_commitment(old: Commitment, terms: NewTerms) -> Commitment:
    """Return a commitment with the terms that a later statement changed.

    A new kind takes the place of the old one.
    """
    new = terms.model_dump(exclude_unset=True, by_alias=True)
    kept = old.model_dump(exclude_unset=True, by_alias=True)
    if kinds := _kinds_in(new):
        known = {field.alias or key for key, field in KINDS[kinds[0]].model_fields.items()}
        kept = {key: value for key, value in kept.items() if key in known}
    return commitment({**kept, **new})
