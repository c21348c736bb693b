"""What an assistant can assume, as typed values.

Each kind is written in the sentence syntax, so that names are resolved and mistakes explained as
they are for ``--if``, and so that a page's address can carry the scenario. Docstrings and field
descriptions become the tool's input schema, which an assistant pays for in every conversation: keep
them short.
"""

from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field

from formateur.constitution.decisions import DecisionKind
from formateur.errors import FormateurError
from formateur.syntax.vote_patterns import motion_name

Name = Annotated[str, Field(min_length=1, max_length=100)]
Seats = Annotated[int, Field(ge=1, le=5000)]
Figures = Annotated[
    dict[str, Annotated[float, Field(ge=0, le=5000)]], Field(min_length=1, max_length=30)
]

CABINET_SYNTAX = {
    "joins": "joins the cabinet",
    "leaves": "leaves the cabinet",
    "supports": "supports the government from outside",
    "withdraws_support": "withdraws support from the government",
}
# By position: on a candidate, on a motion, and on whatever the government puts to the vote.
POSITION_SYNTAX = {
    "for": ("vote for {}", "vote for {}", "vote with the government"),
    "against": ("vote against {}", "vote against {}", "vote against the government"),
    "abstains": ("abstain on {}", "abstain on {}", "abstain in every vote"),
    "tolerates": ("not vote against {}", None, None),
    "absent": (None, "be absent from {}", "be absent from every vote"),
    "boycotts": (None, "boycott {}", "stay away"),
    "attends": (None, None, "come"),
}


def _drop_titles(schema: dict[str, Any]) -> None:
    """Remove what only repeats a name, or says that an optional field may be left out."""
    schema.pop("title", None)
    for field in schema["properties"].values():
        field.pop("title", None)
        if "default" in field and field["default"] is None:
            del field["default"]
            field.update(field.pop("anyOf")[0])


class _Input(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True, json_schema_extra=_drop_titles)


class CabinetMove(_Input):
    """A party joins or leaves the cabinet, or gives or ends outside support."""

    kind: Literal["cabinet"]
    party: Name
    move: Literal["joins", "leaves", "supports", "withdraws_support"]

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        return f"{self.party} {CABINET_SYNTAX[self.move]}"


class PartyPosition(_Input):
    """A party, or `members` of it (rebels), takes a position on a candidate or a vote.

    With neither: on the government; boycotts and attends: at the next sitting.
    """

    kind: Literal["position"]
    party: Name
    position: Literal["for", "against", "abstains", "tolerates", "absent", "boycotts", "attends"]
    candidate: Name | None = None
    vote: DecisionKind | None = None
    members: Seats | None = None

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        if self.candidate and self.vote:
            raise FormateurError("a position is on a candidate or on a vote; give one of them")
        on_candidate, on_motion, in_general = POSITION_SYNTAX[self.position]
        template = on_candidate if self.candidate else in_general
        if self.vote:
            template = on_motion
        if template is None:
            remedy = "leave out the candidate or vote" if in_general else "name a candidate"
            raise FormateurError(f"the position {self.position!r} does not fit; {remedy}")
        subject = motion_name(self.vote) if self.vote else self.candidate
        voters = f"{self.members} {self.party} members" if self.members else self.party
        return f"{voters} will {template.format(subject)}"


class SeatTransfer(_Input):
    """Seats go from one party to another; without `to` they fall vacant."""

    kind: Literal["seats"]
    party: Name
    seats: Seats
    to: Name | None = None

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        if self.to is None:
            return f"{self.seats} seats of {self.party} fall vacant"
        return f"{self.seats} seats go from {self.party} to {self.to}"


class ElectionResult(_Input):
    """A new parliament: by party, a poll in per cent or the seats won."""

    kind: Literal["poll", "election"]
    results: Figures

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        unit = "%" if self.kind == "poll" else ""
        return ", ".join(f"{party} {figure:g}{unit}" for party, figure in self.results.items())


class ResignationInput(_Input):
    """An officeholder resigns."""

    kind: Literal["resigns"]
    person: Name

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        return f"{self.person} resigns"


class DroppedCommitment(_Input):
    """A commitment, custom or ruling is dropped first; `events` gives the ids."""

    kind: Literal["drop"]
    id: Name


class ChosenRoute(_Input):
    """A route of `why` is taken, by its number there."""

    kind: Literal["route"]
    number: int = Field(ge=1, le=50)

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        return f"route {self.number}"


class RecordEvent(_Input):
    """Any event in the record's form, {KEY: fields}, with ids as names: see `event_schema`."""

    kind: Literal["event"]
    event: dict[str, Any] = Field(min_length=1, max_length=1)


class FreeSentence(_Input):
    """One plain sentence, for other rules: 'The quorum is half of the members'."""

    kind: Literal["sentence"]
    text: str = Field(max_length=500)

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        return self.text


Assumption = Annotated[
    CabinetMove
    | PartyPosition
    | SeatTransfer
    | ElectionResult
    | ResignationInput
    | DroppedCommitment
    | ChosenRoute
    | RecordEvent
    | FreeSentence,
    Field(discriminator="kind"),
]
