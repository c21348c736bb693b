"""Events as typed values with plain names: what the browser's forms and an assistant's tools send.

Docstrings and descriptions become a tool's input schema, which an assistant pays for in every
conversation: keep them short.
"""

import datetime as dt
import re
from abc import abstractmethod
from dataclasses import replace
from typing import Annotated, Any, Literal, cast

from pydantic import AfterValidator, BaseModel, ConfigDict, Field

from formateur.constitution.decisions import DecisionKind
from formateur.constitution.steps import RESULTS
from formateur.editing.elections import (
    Rest,
    SeatTotalError,
    complete_election,
    new_id,
    place_new_lists,
    read_election,
    read_upper_house,
)
from formateur.editing.field_types import unpack_event
from formateur.editing.party_matching import INDEPENDENTS, PartyMatcher
from formateur.editing.reference_names import ReferenceNames
from formateur.editing.resolution import NameResolver, call_event, in_round, only_event, vote_event
from formateur.errors import FormateurError, SentenceError, UnknownNameError
from formateur.record.events.governments import MatterKind, TalksAction, TalksStage
from formateur.record.model.dispute_terms import Matter
from formateur.record.situation import Situation
from formateur.storage.event_data import checked_event_data
from formateur.syntax.bloc_patterns import interpret_bloc_move, interpret_new_bloc
from formateur.syntax.cabinet_patterns import (
    ask_which_government,
    interpret_resignation,
    outside_support,
)
from formateur.syntax.commitment_patterns import group_authors
from formateur.syntax.dispute_patterns import find_open_disputes
from formateur.syntax.grammar import Data, TokenizedSentence
from formateur.syntax.parser import ParsedSentence, drop_none, parse_free_text
from formateur.syntax.procedure_patterns import (
    interpret_candidate_withdrawal,
    interpret_mandate_grant,
    interpret_mandate_outcome,
    interpret_milestone,
    interpret_nomination,
)
from formateur.syntax.seat_patterns import interpret_renaming, interpret_split
from formateur.syntax.step_slots import confidence_votes, enterable_milestones, next_voting_steps
from formateur.syntax.vote_patterns import motion_in_question

CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f]")
MAX_LISTS = 100  # in one result
WHOLE_SEATS = "only whole seats are recorded; polls come by 'formateur update'"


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
    Field(min_length=1, max_length=MAX_LISTS),
    AfterValidator(_by_name),
]

CABINET_ACTIONS = {"joins": "join", "leaves": "leave", "withdraws_support": "withdraw"}
# By position: the kind of commitment on a candidate or a sitting, and the vote on anything else.
ON_CANDIDATE = {
    "for": "backs",
    "against": "refuses",
    "rules_out": "refuses",
    "abstains": "abstains",
    "tolerates": "tolerates",
}
ON_SITTING = {"boycotts": "stays_away", "attends": "attends"}
ON_MOTION = {
    "for": "for",
    "against": "against",
    "abstains": "abstain",
    "absent": "absent",
    "boycotts": "absent",
}


def _drop_titles(schema: dict[str, Any]) -> None:
    """Remove what repeats a name, says that a field is optional, or sets a limit far away."""
    schema.pop("title", None)
    for field in schema["properties"].values():
        if "default" in field and field["default"] is None:
            del field["default"]
            field.update(field.pop("anyOf")[0])
        for key in ("title", "minLength", "maxLength", "maximum", "minProperties", "maxProperties"):
            field.pop(key, None)


class TypedInput(BaseModel):
    """A value that refuses unknown fields."""

    model_config = ConfigDict(extra="forbid", frozen=True, json_schema_extra=_drop_titles)


class TypedEvent(TypedInput):
    """Something that happened, or is assumed to."""

    @abstractmethod
    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return it as events of the record; raise `FormateurError` at an unknown name."""

    def assume(self, situation: Situation) -> ParsedSentence:
        """Return it as events of a scenario, in which nobody is asked to confirm a new name."""
        return self.interpret(situation)


class CabinetMove(TypedEvent):
    """A party joins or leaves the cabinet, or gives or ends outside support."""

    kind: Literal["cabinet"]
    party: Name
    move: Literal["joins", "leaves", "supports", "withdraws_support"]

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the change; raise `SentenceError` if it is open which government is supported."""
        if self.move == "supports":
            names = NameResolver(situation)
            ask_which_government(names.parties(self.party), names.context)
        return self.assume(situation)

    def assume(self, situation: Situation) -> ParsedSentence:
        """Return the change of the cabinet, or of its support."""
        names = NameResolver(situation)
        parties = names.parties(self.party)
        if self.move == "supports":
            return names.parsed(*outside_support(parties, situation))
        return names.parsed({"cabinet": {"parties": parties, "do": CABINET_ACTIONS[self.move]}})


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

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the commitment of each party that is named."""
        names = NameResolver(situation)
        parties = [names.party(self.party)] if self.members else names.parties(self.party)
        terms = drop_none({**self._terms(names), "members": self.members})
        checked_event_data({"commits": {"by": parties[:1], **terms}}, situation)
        kind = next(iter(terms))  # `_terms` puts the key of the kind first
        groups = group_authors(kind, {"by": parties, **terms})
        return names.parsed(*[{"commits": {"by": authors, **terms}} for authors in groups])

    def assume(self, situation: Situation) -> ParsedSentence:
        """Return the same, but refuse an unknown candidate of no party: it may be no person."""
        parsed = self.interpret(situation)
        for person in parsed.people.values():
            if not person.party:
                remedy = f"for somebody new, write '{person.name} (PARTY)'"
                raise FormateurError(f"the record knows no {person.name}; {remedy}")
        return parsed

    def _terms(self, names: NameResolver) -> Data:
        """Return the kind of commitment with its subject, as a file has them."""
        if self.partner or (self.position == "rules_out" and not self.candidate):
            return self._exclusion(names)
        if self.candidate and self.vote:
            raise FormateurError("a position is on a candidate or on a vote; give one of them")
        if not self.candidate:
            return self._vote_or_attendance(names.context)
        if self.position not in ON_CANDIDATE:
            raise self._misfit("leave out the candidate")
        return {ON_CANDIDATE[self.position]: names.candidacy(self.candidate)}

    def _exclusion(self, names: NameResolver) -> Data:
        if not self.partner or self.position != "rules_out":
            raise FormateurError("a party rules out a partner; give both, or neither")
        if self.candidate or self.vote or self.members:
            raise FormateurError("a whole party rules out a partner; leave out the other fields")
        return {"never_with": names.parties(self.partner)}

    def _vote_or_attendance(self, context: TokenizedSentence) -> Data:
        """Return the terms of a position on no candidate.

        A boycott or attendance concerns the next step that is a vote, if there is one and no motion
        is meant. Anything else is a vote on the motion, or on whatever is in question.
        """
        if self.position == "tolerates":
            raise self._misfit("name a candidate")
        motion = motion_in_question(self.vote, context) if self.vote else None
        if self.position in ON_SITTING and not motion:
            votes = confidence_votes(context) if self.vote else next_voting_steps(context)
            steps = [name for name in votes if name in context.situation.procedure.steps]
            if len(steps) > 1:
                raise self._misfit(f"several votes are next ({', '.join(steps)}): write a sentence")
            if steps:
                return {ON_SITTING[self.position]: steps[0]}
        if self.position == "attends":
            raise self._misfit("who comes is counted only at a vote that fills an office")
        return {"votes": ON_MOTION[self.position], "motion": motion}

    def _misfit(self, remedy: str) -> FormateurError:
        return FormateurError(f"the position {self.position!r} does not fit; {remedy}")


class SeatTransfer(TypedEvent):
    """Seats go from one party to another; without `to` they fall vacant.

    In preview_events, `to` may be a new party or "independents".
    """

    kind: Literal["seats"]
    party: Name
    seats: Seats
    to: Name | None = None

    def assume(self, situation: Situation) -> ParsedSentence:
        """Return the move of seats to a party on record, or their vacancy."""
        names = NameResolver(situation)
        giver = names.party(self.party)
        taker = names.party(self.to) if self.to else "vacant"
        if giver == taker:
            raise FormateurError(f"the seats go from {self.party} to itself; name another party")
        return names.parsed({"seats": {giver: -self.seats, taker: self.seats}})

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the defection; an unknown name is a new party."""
        if self.to is None:  # a vacancy is the same event in the record as in a scenario
            return self.assume(situation)
        names = NameResolver(situation)
        split: Data = {"party": names.party(self.party), "members": self.seats}
        if INDEPENDENTS.fullmatch(self.to):
            return names.parsed(only_event(interpret_split(names.context, split), "split"))
        known = situation.party_names.find_one(self.to)
        if known == split["party"]:
            raise FormateurError(f"the seats go from {self.party} to itself; name another party")
        if known in situation.parties:
            return ParsedSentence(
                (checked_event_data({"split": split | {"into": known}}, situation),)
            )
        split |= {
            "into": known or new_id(self.to, situation.period.known_parties),
            "name": self.to,
        }
        doubt = PartyMatcher(situation).doubt_new_name(self.to)
        doubts = (f"{doubt}.",) if doubt else ()
        return ParsedSentence((checked_event_data({"split": split}, situation),), doubts=doubts)


class BlocMove(TypedEvent):
    """Parties join or leave a bloc, or form a new one of that name."""

    kind: Literal["bloc"]
    parties: Annotated[list[Name], Field(min_length=1, max_length=50)]
    move: Literal["join", "leave", "form"]
    bloc: Name
    claims: Seats | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the events of the bloc, and of any other that the parties leave for it."""
        names = NameResolver(situation)
        members = [party for name in self.parties for party in names.parties(name)]
        if self.move == "form":
            meanings = interpret_new_bloc(names.context, {"members": members, "name": self.bloc})
        else:
            bloc = situation.party_names.find_one(self.bloc)
            if bloc not in situation.blocs:
                raise UnknownNameError("bloc", self.bloc, [*map(situation.name, situation.blocs)])
            verb = "joins" if self.move == "join" else "leaves"
            meanings = interpret_bloc_move(names.context, {"members": members, verb: bloc})
        *departures, change = cast("list[Data]", next(meanings))
        change = {"bloc": drop_none(change["bloc"] | {"claims": self.claims})}
        return ParsedSentence((*departures, change))


class ElectionResult(TypedEvent):
    """A new parliament: by party, a poll in per cent or the seats won."""

    kind: Literal["poll", "election"]
    results: Figures
    members: Seats | None = Field(None, description="The chamber's size.")
    new_lists: dict[Name, Name] | None = Field(
        None, description="By name: the party it succeeds, 0 (left) to 10, or unknown."
    )
    rest: Rest | None = None
    provisional: bool | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the election; an unknown name is a new party."""
        if self.kind == "poll":
            raise FormateurError(WHOLE_SEATS)
        election = read_election(_whole_seats(self.results), self.members, situation, self.rest)
        if self.provisional:
            election.events[0]["election"]["provisional"] = True
        return place_new_lists(election, self.new_lists or {}, situation)


def with_rest(event: str | TypedEvent, question: SeatTotalError, rest: Rest) -> ElectionResult:
    """Return the election of an ``event`` with the answer to its ``question``."""
    if isinstance(event, ElectionResult):
        return event.model_copy(update={"rest": rest})
    return ElectionResult(kind="election", results=dict(question.results), rest=rest)


class UpperHouseResult(TypedEvent):
    """Its seats; the elected ones are enough. members: its size."""

    kind: Literal["upper_house"]
    results: Figures
    members: Seats | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the count; an unknown name is a new party."""
        return read_upper_house(_whole_seats(self.results), self.members, situation)


def _whole_seats(results: dict[str, float]) -> list[tuple[str, int]]:
    if any(figure % 1 for figure in results.values()):
        raise FormateurError(WHOLE_SEATS)
    return [(name, int(figure)) for name, figure in results.items() if figure]


class PartyRenaming(TypedEvent):
    """A party takes another name."""

    kind: Literal["rename"]
    party: Name
    name: Name

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the change of name."""
        names = NameResolver(situation)
        slots = {"renames": names.party(self.party), "name": self.name}
        return names.parsed(only_event(interpret_renaming(names.context, slots), "party"))


class ResignationInput(TypedEvent):
    """An officeholder resigns."""

    kind: Literal["resigns"]
    person: Name

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the resignation from the one office that they hold."""
        names = NameResolver(situation)
        meanings = [*interpret_resignation(names.context, names.holder(self.person))]
        if len(meanings) > 1:
            raise FormateurError(f"{self.person} holds several offices; name the office instead")
        return names.parsed(only_event(meanings, "office"))


class RecordEvent(TypedEvent):
    """Any event in the record's form, {KEY: fields}, with names or ids: see `event_schema`."""

    kind: Literal["event"]
    event: dict[str, Any] = Field(min_length=1, max_length=1)

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the event with ids, once its fields and names are known to exist."""
        names = ReferenceNames(situation)
        events = _by_author(names.with_ids(self.event), situation)
        checked = [checked_event_data(event, situation) for event in events]
        return replace(names.resolver.parsed(), events=tuple(checked))


def _by_author(event: Data, situation: Situation) -> list[Data]:
    """Return a pledge of several parties as one of each, as a sentence does; else the event."""
    kind, terms = unpack_event(event) or ("", {})
    authors = terms.get("by")
    is_shared = kind.startswith("commits.") and isinstance(authors, list) and len(authors) > 1
    if not is_shared or terms.keys() & {"id", "members", "except", "claims"}:
        return [event]
    checked_event_data({"commits": terms | {"by": terms["by"][:1]}}, situation)
    groups = group_authors(kind.removeprefix("commits."), terms)
    return [{"commits": terms | {"by": group}} for group in groups]


class FreeSentence(TypedEvent):
    """One plain sentence, for other rules: 'The quorum is half of the members'."""

    kind: Literal["sentence"]
    text: str = Field(max_length=500)

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the events of the sentence, of which every word must be understood."""
        parsed = parse_free_text(self.text, situation)
        if parsed.unread:
            raise SentenceError(self.text, f"“{parsed.unread}” is not understood; leave it out")
        return complete_election(parsed, situation)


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


class VoteCall(TypedEvent):
    """A vote gets its day. on: as for a vote."""

    kind: Literal["call"]
    on: Name = "government"
    sitting: dt.date
    candidate: Name | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the call of the nearest vote of its kind."""
        names = NameResolver(situation)
        candidate = names.person(self.candidate) if self.candidate else None
        return names.parsed(call_event(self.on, self.sitting, candidate, situation))


class CandidateInput(TypedEvent):
    """Somebody seeks to lead the government, without a mandate."""

    kind: Literal["candidate"]
    person: Name
    party: Name | None = None
    change: Literal["stands", "withdraws"] = "stands"
    proposers: list[Name] = []

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the nomination or the withdrawal."""
        names = NameResolver(situation)
        slots: Data = {"candidate": names.person(self.person, self.party)}
        slots["by"] = [*map(names.party, self.proposers)] or None
        if self.change == "stands":
            slots["office"] = situation.procedure.leading_office
            return names.parsed(only_event(interpret_nomination(names.context, slots), "office"))
        if names.new_people:
            raise FormateurError(f"the record knows no {self.person}; add first that they stand")
        meanings = interpret_candidate_withdrawal(names.context, slots)
        return names.parsed(only_event(meanings, "candidate"))


class MandateChange(TypedEvent):
    """A mandate to form a government. asked: informally, and no appointment."""

    kind: Literal["mandate"]
    person: Name
    party: Name | None = None
    change: Literal[
        "given", "asked", "exploratory", "returned", "completed", "lapsed", "extended"
    ] = "given"
    until: dt.date | None = None
    because: Phrase | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the act at the step that gives the mandate."""
        if self.because and self.change in ("given", "asked", "exploratory", "extended"):
            raise FormateurError("a reason goes only with a mandate that ends; leave it out")
        names = NameResolver(situation)
        slots: Data = {"whom": names.person(self.person, self.party)}
        sentence = names.context
        if self.change in ("given", "asked", "exploratory"):
            return names.parsed(self._grant(slots, names))
        if self.until and self.change != "extended":
            raise FormateurError("a mandate that ends has no last day to come; leave it out")
        slots |= {"outcome": self.change, "until": self.until, "why": self.because}
        if self.change == "completed":
            slots |= {"outcome": "returned", "result": "completed"}
        return names.parsed(only_event(interpret_mandate_outcome(sentence, slots), "mandate"))

    def _grant(self, slots: Data, names: NameResolver) -> Data:
        slots["of"] = self.party and names.party(self.party)
        slots["role"] = "informateur" if self.change == "exploratory" else "formateur"
        event = {"act": slots}
        if self.change != "asked":
            event = only_event(interpret_mandate_grant(names.context, slots), "mandate")
        if self.until and "step" in event["act"]:
            raise FormateurError("a last day goes only with an extension; the law sets the first")
        return {"act": {**event["act"], "until": self.until}}


class NewGovernment(TypedEvent):
    """A government takes office. party: its head's. support: parties outside the cabinet."""

    kind: Literal["government"]
    head: Name
    party: Name | None = None
    cabinet: list[Name] = []
    support: list[Name] = []
    status: Literal["acting", "caretaker", "junta"] | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return a ``government`` event, which holds whichever steps before it are on record."""
        names = NameResolver(situation)
        government = {
            "head": names.person(self.head, self.party),
            "party": self.party and names.party(self.party),
            "cabinet": [*dict.fromkeys(map(names.party, self.cabinet))] or None,
            "support": [*dict.fromkeys(map(names.party, self.support))] or None,
            "status": self.status,
        }
        return names.parsed({"government": government})


class ActingHead(TypedEvent):
    """Somebody leads the government until the next is formed."""

    kind: Literal["acting"]
    head: Name
    party: Name | None = None
    status: Literal["acting", "caretaker"] = "acting"

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return a ``government`` event with that status."""
        fields = self.model_dump(exclude={"kind"})
        return NewGovernment(kind="government", **fields).interpret(situation)


class SignedDeal(TypedEvent):
    """A signed coalition agreement. support: from outside. party: its head's."""

    kind: Literal["deal"]
    parties: list[Name] = Field(min_length=1)
    support: list[Name] = []
    head: Name | None = None
    party: Name | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the agreement, which ends its parties' contrary pledges."""
        names = NameResolver(situation)
        parties, support = [*map(names.party, self.parties)], [*map(names.party, self.support)]
        if len({*parties, *support}) < len(parties + support):
            raise FormateurError("a party is named twice; name it in the cabinet or outside, once")
        if len(situation.parties_of(parties + support)) < 2:
            raise FormateurError("a deal needs two parties; name a partner, or who supports it")
        if self.party and not self.head:
            raise FormateurError("a party is given for its leader, but no leader; name them too")
        under = names.person(self.head, self.party) if self.head else None
        agreement = {"parties": parties, "support": support or None, "under": under}
        return names.parsed({"agreement": agreement})


class TalksInput(TypedEvent):
    """conclude: with a draft deal. by: who proposes. others: earlier talks."""

    kind: Literal["talks"]
    parties: list[Name]
    do: TalksAction
    stage: TalksStage | None = None
    head: Name | None = None
    by: Name | None = None
    nickname: Phrase | None = None
    others: Literal["continue"] | None = None
    because: Phrase | None = None

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the event, which is news and binds nobody."""
        names = NameResolver(situation)
        parties = [names.party(name) for name in self.parties]
        if len(set(parties)) < len(parties):
            raise FormateurError("a party is named twice; name each party in the talks once")
        talks = {
            "parties": parties,
            "do": self.do,
            "stage": self.stage,
            "under": names.person(self.head) if self.head else None,
            "nickname": self.nickname,
            "why": self.because,
            "parallel": True if self.others else None,
        }
        if self.by:
            # A mediator is often new to the record.
            talks["by"] = situation.party_names.find_one(self.by) or names.person(self.by)
        return names.parsed(checked_event_data({"talks": drop_none(talks)}, situation))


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


class MilestoneInput(TypedEvent):
    """What starts or meets a deadline: first_sitting, results."""

    kind: Literal["milestone"]
    milestone: Name

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the milestone, or the act where the rules have it as a step."""
        known = enterable_milestones(situation.procedure)
        if self.milestone not in (*known, RESULTS):
            raise UnknownNameError("milestone", self.milestone, known)
        names = NameResolver(situation)
        meanings = interpret_milestone(names.context, {"name": self.milestone})
        return names.parsed(only_event(meanings, "milestone"))


class DissolutionInput(TypedEvent):
    """Parliament is dissolved; not for a mere election call."""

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
    did_not_happen: list[MatterKind] = []

    def interpret(self, situation: Situation) -> ParsedSentence:
        """Return the event by which a user vouches for the days since the record ends."""
        body = {"did_not_happen": self.did_not_happen} if self.did_not_happen else True
        return NameResolver(situation).parsed({"complete": body})


AnyEvent = Annotated[
    ElectionResult
    | UpperHouseResult
    | PartyRenaming
    | VoteResult
    | MandateChange
    | VoteCall
    | CandidateInput
    | SignedDeal
    | ActingHead
    | NewGovernment
    | ResignationInput
    | CabinetMove
    | PartyPosition
    | SeatTransfer
    | BlocMove
    | TalksInput
    | DisputeInput
    | SettlementInput
    | MilestoneInput
    | DissolutionInput
    | DroppedCommitment
    | NothingElse
    | RecordEvent
    | FreeSentence,
    Field(discriminator="kind"),
]
