"""Events as typed values with plain names: what the browser's forms and an assistant's tools send.

Docstrings and descriptions become a tool's input schema, which an assistant pays for in every
conversation: keep them short.
"""

import datetime as dt
import re
from dataclasses import replace
from typing import Annotated, Any, Literal

from pydantic import AfterValidator, BaseModel, ConfigDict, Field

from formateur.constitution.decisions import DecisionKind
from formateur.editing.elections import (
    INDEPENDENTS,
    complete_election,
    doubt_name,
    new_id,
    read_election,
)
from formateur.editing.resolution import NameResolver, in_round, only_event, vote_event
from formateur.errors import FormateurError, SentenceError, UnknownNameError
from formateur.record.dispute_terms import Matter
from formateur.record.situation import Situation
from formateur.storage.event_data import checked_event_data
from formateur.syntax.dispute_patterns import find_open_disputes
from formateur.syntax.grammar import Data, TokenizedSentence
from formateur.syntax.name_slots import person_name
from formateur.syntax.parser import ParsedSentence, drop_none, parse_free_text
from formateur.syntax.procedure_patterns import interpret_mandate_grant, interpret_mandate_outcome
from formateur.syntax.vote_patterns import motion_name

CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")


def _one_line(name: str) -> str:
    if not name.strip() or CONTROL.search(name):
        raise ValueError("that is no name; write it in plain letters")
    return " ".join(name.split())


def _as_phrase(text: str) -> str:
    """Return words as they stand within a sentence, which has its own "because" and full stop."""
    return _one_line(re.sub(r"(?i)^\s*because |\.\s*$", "", text))


def _by_name(figures: dict[str, float]) -> dict[str, float]:
    names = [*map(_one_line, figures)]
    if twice := [name for name in names if names.count(name) > 1]:
        raise ValueError(f"{twice[0]!r} is given twice; give each name once")
    return dict(zip(names, figures.values(), strict=True))


Name = Annotated[str, Field(min_length=1, max_length=100), AfterValidator(_one_line)]
Phrase = Annotated[str, Field(min_length=1, max_length=300), AfterValidator(_as_phrase)]
Votes = Annotated[int, Field(ge=0, le=5000)]
Seats = Annotated[int, Field(ge=1, le=5000)]
Figures = Annotated[
    dict[str, Annotated[float, Field(ge=0, le=5000)]],
    Field(min_length=1, max_length=100),
    AfterValidator(_by_name),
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
    "rules_out": ("not vote for {}", None, None),
    "abstains": ("abstain on {}", "abstain on {}", "abstain in every vote"),
    "tolerates": ("not vote against {}", None, None),
    "absent": (None, "be absent from {}", "be absent from every vote"),
    "boycotts": (None, "boycott {}", "stay away"),
    "attends": (None, None, "come"),
}


def _drop_titles(schema: dict[str, Any]) -> None:
    """Remove what repeats a name, says that a field is optional, or sets a limit far away."""
    schema.pop("title", None)
    for field in schema["properties"].values():
        if "default" in field and field["default"] is None:
            del field["default"]
            field.update(field.pop("anyOf")[0])
        for key in ("title", "minLength", "maxLength", "maximum"):
            field.pop(key, None)


class TypedInput(BaseModel):
    """A value that refuses unknown fields."""

    model_config = ConfigDict(extra="forbid", frozen=True, json_schema_extra=_drop_titles)


class TypedEvent(TypedInput):
    """Something that happened, or is assumed to."""

    def to_syntax(self) -> str | None:
        """Return it in the sentence syntax; None if its wording depends on the constitution."""
        return None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return it as events of the record; raise `FormateurError` at an unknown name."""
        parsed = parse_free_text(text := self.to_syntax() or "", situation)
        if parsed.unread:
            raise SentenceError(text, f"“{parsed.unread}” is not understood; leave it out")
        return complete_election(parsed, situation)


class CabinetMove(TypedEvent):
    """A party joins or leaves the cabinet, or gives or ends outside support."""

    kind: Literal["cabinet"]
    party: Name
    move: Literal["joins", "leaves", "supports", "withdraws_support"]

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        return f"{self.party} {CABINET_SYNTAX[self.move]}"


class PartyPosition(TypedEvent):
    """A party, or `members` of it (rebels), takes a position on a candidate or a vote.

    With neither: on the government; boycotts and attends: at the next sitting.
    rules_out: a government with `partner`, or under `candidate`.
    """

    kind: Literal["position"]
    party: Name
    position: Literal[
        "for", "against", "abstains", "tolerates", "absent", "boycotts", "attends", "rules_out"
    ]
    candidate: Name | None = None
    vote: DecisionKind | None = None
    members: Seats | None = None
    partner: Name | None = None

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        if self.partner or (self.position == "rules_out" and not self.candidate):
            return self._exclusion()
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

    def _exclusion(self) -> str:
        if not self.partner or self.position != "rules_out":
            raise FormateurError("a party rules out a partner; give both, or neither")
        if self.candidate or self.vote or self.members:
            raise FormateurError("a whole party rules out a partner; leave out the other fields")
        return f"{self.party} will take no part in a government with {self.partner}"


class SeatTransfer(TypedEvent):
    """Seats go from one party to another; without `to` they fall vacant.

    In preview_events, `to` may be a new party or "independents".
    """

    kind: Literal["seats"]
    party: Name
    seats: Seats
    to: Name | None = None

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        if self.to is None:
            return f"{self.seats} seats of {self.party} fall vacant"
        return f"{self.seats} seats go from {self.party} to {self.to}"

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the defection; an unknown name is a new party."""
        if self.to is None:
            return super().interpret(situation)
        names = NameResolver(situation)
        split: Data = {"party": names.party(self.party), "members": self.seats}
        if INDEPENDENTS.fullmatch(self.to):
            return parse_free_text(f"{self.seats} members leave {self.party}", situation)
        known = situation.party_names.find_one(self.to)
        if known == split["party"]:
            raise FormateurError(f"the seats go from {self.party} to itself; name another party")
        if known in situation.parties:
            return ParsedSentence(
                (checked_event_data({"split": split | {"into": known}}, situation),)
            )
        split |= {
            "into": known or new_id(self.to, situation.formation.known_parties),
            "name": self.to,
        }
        doubts = tuple(filter(None, [doubt_name(self.to, situation)]))
        return ParsedSentence((checked_event_data({"split": split}, situation),), doubts=doubts)


class ElectionResult(TypedEvent):
    """A new parliament: by party, a poll in per cent or the seats won."""

    kind: Literal["poll", "election"]
    results: Figures
    members: Seats | None = Field(None, description="The chamber's size, if it has changed.")

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the election; an unknown name is a new party."""
        if self.kind == "poll" or any(figure % 1 for figure in self.results.values()):
            raise FormateurError("only whole seats are recorded; polls come by 'formateur update'")
        seats = [(name, int(figure)) for name, figure in self.results.items() if figure]
        return read_election(seats, self.members, situation)

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        unit = "%" if self.kind == "poll" else ""
        return ", ".join(f"{party} {figure:g}{unit}" for party, figure in self.results.items())


class ResignationInput(TypedEvent):
    """An officeholder resigns."""

    kind: Literal["resigns"]
    person: Name

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        return f"{self.person} resigns"


class RecordEvent(TypedEvent):
    """Any event in the record's form, {KEY: fields}, with ids as names: see `event_schema`."""

    kind: Literal["event"]
    event: dict[str, Any] = Field(min_length=1, max_length=1)

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the event, once its fields and parties are known to exist."""
        return ParsedSentence((checked_event_data(self.event, situation),))


class FreeSentence(TypedEvent):
    """One plain sentence, for other rules: 'The quorum is half of the members'."""

    kind: Literal["sentence"]
    text: str = Field(max_length=500)

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        return self.text


class VoteResult(TypedEvent):
    """Parliament has voted. The outcome and the votes are on the candidate, or on the motion.

    on: government (a new one or its head), confidence, censure, or an office such as speaker.
    """

    kind: Literal["vote"]
    on: Name = "government"
    outcome: Literal["passed", "failed", "no_quorum"]
    candidate: Name | None = None
    in_favour: Votes | None = None
    against: Votes | None = None
    abstaining: Votes | None = None
    present: Votes | None = None
    round: Seats | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the ballot at the nearest step of its kind."""
        names = NameResolver(situation)
        counts = self.model_dump(
            include={"in_favour", "against", "abstaining", "present"}, exclude_none=True
        )
        candidate = names.person(self.candidate) if self.candidate else None
        event = vote_event(self.on, self.outcome, candidate, counts, situation)
        return names.parsed(in_round(event, self.round, situation) if self.round else event)


class MandateChange(TypedEvent):
    """Somebody is nominated or asked to form a government, or that mandate ends or is extended."""

    kind: Literal["mandate"]
    person: Name
    party: Name | None = None
    change: Literal["given", "exploratory", "returned", "completed", "lapsed", "extended"] = "given"
    until: dt.date | None = None
    because: Phrase | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the act at the step that gives the mandate."""
        if self.until and self.change != "extended":
            raise FormateurError("a last day goes only with an extension; the law sets the first")
        if self.because and self.change in ("given", "exploratory", "extended"):
            raise FormateurError("a reason goes only with a mandate that ends; leave it out")
        names, sentence = (
            NameResolver(situation),
            TokenizedSentence("", situation, lenient=True),
        )
        slots: Data = {"whom": names.person(self.person, self.party)}
        sentence = replace(sentence, new_people=names.new_people)
        if self.change == "exploratory":  # no step of any constitution
            who = person_name(slots["whom"], sentence)
            return ParsedSentence(({"incident": f"{who} is asked to sound out the parties"},))
        if self.change == "given":
            slots["of"] = self.party and names.party(self.party)
            # Where the law knows no mandate, they are simply a candidate.
            candidacy = {"nominates": {"candidate": slots["whom"]}}
            return names.parsed(
                only_event([*interpret_mandate_grant(sentence, slots), candidacy], "mandate")
            )
        slots |= {"outcome": self.change, "until": self.until, "why": self.because}
        if self.change == "completed":
            slots |= {"outcome": "returned", "result": "completed"}
        return names.parsed(only_event(interpret_mandate_outcome(sentence, slots), "mandate"))


class NewGovernment(TypedEvent):
    """A government takes office. party: its head's. support: parties outside the cabinet."""

    kind: Literal["government"]
    head: Name
    party: Name | None = None
    cabinet: list[Name] = []
    support: list[Name] = []
    status: Literal["acting", "caretaker", "junta"] | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the event that needs no steps before it."""
        names = NameResolver(situation)
        government = {
            "head": names.person(self.head, self.party),
            "party": self.party and names.party(self.party),
            "cabinet": [*dict.fromkeys(map(names.party, self.cabinet))] or None,
            "support": [*dict.fromkeys(map(names.party, self.support))] or None,
            "status": self.status,
        }
        return names.parsed({"government": government})


class TalksInput(TypedEvent):
    """Parties begin talks on a government, end them, or conclude them with a draft deal."""

    kind: Literal["talks"]
    parties: list[Name]
    do: Literal["begin", "end", "conclude"]
    because: Phrase | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the event, which is news and binds nobody."""
        parties = [*map(NameResolver(situation).party, self.parties)]
        if len({*parties}) < len(parties):
            raise FormateurError("a party is named twice; name each party in the talks once")
        talks = drop_none({"parties": parties, "do": self.do, "why": self.because})
        return ParsedSentence((checked_event_data({"talks": talks}, situation),))


class DisputeInput(TypedEvent):
    """A quarrel of parties or people. about: 'the interior ministry'. says: who wants what."""

    kind: Literal["dispute"]
    between: list[Name] = Field(min_length=1)
    over: Matter
    about: Phrase
    says: Phrase | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the event, which explains a wait and changes no count."""
        between = [*map(NameResolver(situation).party_or_person, self.between)]
        dispute = {"between": between, "over": self.over, "about": self.about, "says": self.says}
        return ParsedSentence((checked_event_data({"dispute": drop_none(dispute)}, situation),))


class SettlementInput(TypedEvent):
    """A dispute ends: its id, or words of its subject."""

    kind: Literal["settles"]
    dispute: Phrase

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the end of the one open dispute that is meant."""
        found = find_open_disputes(self.dispute, situation)
        if len(found) > 1:
            raise FormateurError(f"that fits several disputes; give one id: {', '.join(found)}")
        return ParsedSentence(({"settles": found[0]},))


class DissolutionInput(TypedEvent):
    """Parliament is dissolved, or an early election is called."""

    kind: Literal["dissolution"]
    election: dt.date | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the dissolution; after one, only the election's new day."""
        if self.election and situation.state.dissolution:
            return ParsedSentence(({"scheduled": {"what": "election", "due": str(self.election)}},))
        return NameResolver(situation).parsed({"dissolves": {"election": self.election}})


class DroppedCommitment(TypedEvent):
    """A pledge ends, or in a scenario a custom or ruling; `events` gives the ids."""

    kind: Literal["drop"]
    id: Name

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the event that lifts the commitment."""
        if self.id not in situation.commitments:
            raise UnknownNameError("pledge in force", self.id, situation.commitments)
        return ParsedSentence(({"lifts": {"id": self.id}},))


class NothingElse(TypedEvent):
    """Nothing else happened until this day, so passed deadlines were missed. Only if you know."""

    kind: Literal["complete"]

    def to_syntax(self) -> str:
        """Return it in the sentence syntax."""
        return "Nothing else has happened"


AnyEvent = Annotated[
    ElectionResult
    | VoteResult
    | MandateChange
    | NewGovernment
    | ResignationInput
    | CabinetMove
    | PartyPosition
    | SeatTransfer
    | TalksInput
    | DisputeInput
    | SettlementInput
    | DissolutionInput
    | DroppedCommitment
    | NothingElse
    | RecordEvent
    | FreeSentence,
    Field(discriminator="kind"),
]
