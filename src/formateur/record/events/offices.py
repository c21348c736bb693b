"""Offices: somebody is put forward, charged or appointed, an office falls vacant or is taken."""

from dataclasses import replace
from typing import TYPE_CHECKING, Annotated, ClassVar, Literal

from pydantic import model_validator

from formateur.constitution import engine
from formateur.constitution.consequences import dissolution_at, is_appointment
from formateur.constitution.procedure import Procedure
from formateur.constitution.state import State
from formateur.constitution.step_text import acting_body, step_label, verb_phrase
from formateur.formatting import format_date, join_list, past_tense, possessive
from formateur.record.descriptions import describe_names, describe_person, with_reason
from formateur.record.model.commitment_terms import Holders
from formateur.record.model.event import Entry, EventBody, kind
from formateur.record.replay.builder import StateBuilder
from formateur.record.replay.skipping import (
    allow_mandate,
    at_step,
    belongs_to_last_formation,
    confirms_government,
    give_mandate,
    require_election,
)
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import Cabinet, steps_deciding_on
from formateur.voting.references import (
    ActorId,
    OfficeId,
    PartyId,
    PersonId,
    ReferenceKind,
    SomebodyId,
    StepId,
    VotedFor,
)
from formateur.voting.scalars import Day, Id, Int, Text

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection

TASKS = {"formateur": "try to form a government", "informateur": "sound out the parties"}


@kind
class Act(EventBody):
    """An act of an officeholder or body."""

    KEY = "act"

    step: Annotated[Id, ReferenceKind.ACT] = ""
    """The step at which it is done, or an end that somebody owes."""
    role: Literal["formateur", "informateur"] | None = None
    """In place of a step, for a mandate that the rules do not provide for: to try to form a
    government (formateur), or to sound out the parties (informateur). It gives no office."""
    whom: SomebodyId | None = None
    """The person charged, appointed or chosen."""
    of: ActorId | None = None
    """The party or bloc the person was chosen from."""
    choice: Text | None = None
    """Which choice was made, where the law gives one."""
    names: dict[OfficeId, VotedFor] = {}
    """Who gets which office: {OFFICE: person}."""
    takes: dict[PartyId, Int] = {}
    """How many offices each party takes: {party: 3}."""
    declines: tuple[ActorId, ...] = ()
    """Parties that decline the offices due to them."""
    cabinet: tuple[ActorId, ...] = ()
    """Parties in the cabinet."""
    support: tuple[ActorId, ...] = ()
    """Parties that support the government from outside."""
    outcome: Literal["returned", "lapsed", "skipped", "extended"] | None = None
    """What became of a mandate: returned, lapsed, skipped or extended."""
    until: Day | None = None
    """The last day of a mandate that is extended, or that has a role."""
    result: Literal["failed", "completed"] | None = None
    """Of a mandate that ends: failed, or completed, as when a scout hands in their report."""
    why: Text | None = None
    """Why a mandate ends, as it follows "because"."""

    @model_validator(mode="after")
    def _check_step_or_role(self) -> Act:
        if not (self.step or self.role):
            raise ValueError("missing 'step'; for a mandate outside the rules, give its 'role'")
        is_step = self.step or self.choice or self.names or self.outcome == "skipped"
        if self.role and (is_step or not self.whom):
            raise ValueError("a 'role' needs 'whom', and is no step; give one of the two")
        return self

    def check(self, inspection: Inspection) -> None:
        may_end = self.choice or self.outcome not in (None, "extended")
        if (self.why or self.result) and not may_end:
            message = "only a mandate that ends has a result or a reason; write it as a note"
            inspection.add("why" if self.why else "result", message=message)
        for index, name in enumerate(self.cabinet):
            if name in inspection.builder.parties and not inspection.seats_of(name):
                message = (
                    f"{name} is in the cabinet and has no seat on {inspection.day}; "
                    "correct its seats or the cabinet"
                )
                inspection.add("cabinet", index, message=message, warning=True)

    @property
    def step_taken(self) -> str | None:
        return self.step if self.step and not self.outcome else None

    @property
    def ending(self) -> str:
        """What becomes of a mandate by it: its ``outcome``, ``completed``, or ``returned``."""
        return "completed" if self.result == "completed" else self.outcome or "returned"

    def is_dissolution(self, procedure: Procedure) -> bool:
        step = procedure.steps.get(self.step)
        target = step.choices.get(self.choice or "", step.then) if step else self.step
        return self.whom is None and dissolution_at(procedure, target) is not None

    def is_towards_government(self, procedure: Procedure) -> bool:
        """True if it is a mandate, or another step on the way to a government."""
        return bool(self.role or procedure.leads_to_government.get(self.step))

    def gives_mandate(self, procedure: Procedure) -> bool:
        """True if somebody is named by it to form a government, or to explore one."""
        if self.outcome or not self.is_towards_government(procedure):
            return False
        step = procedure.steps.get(self.step)
        return bool(self.role or (step and step.by and step.chooses_person))

    def plain_role(self, situation: Situation) -> str | None:
        """Return the role by which to tell a mandate for which no step has fitting words; or None.

        A step's words may have no room for a name, or "nominate" a party as prime minister.
        """
        procedure = situation.procedure
        if self.role or not (self.whom and self.gives_mandate(procedure)):
            return self.role
        wording = verb_phrase(procedure, self.step, "NAME")
        is_party = self.whom in situation.parties or self.whom in situation.blocs
        return "formateur" if "NAME" not in wording or (is_party and "NAME as" in wording) else None

    def fails_mandate(self, procedure: Procedure) -> bool:
        """True if its holder has tried in vain: a mandate ends, neither completed nor skipped."""
        is_tried = self.outcome != "skipped"
        return self.ends_mandate(procedure) and is_tried and self.ending != "completed"

    def ends_mandate(self, procedure: Procedure) -> bool:
        """True if a mandate lapses by it, or is given back so that somebody else is chosen."""
        step = procedure.steps.get(self.step)
        if self.result == "failed":
            return True
        if step is None or step.by != "nominee" or self.choice is None:
            return self.outcome not in (None, "extended")
        paths = {name: procedure.path_to_government(to) for name, to in step.choices.items()}
        return len(paths.get(self.choice, ())) > min(
            map(len, filter(None, paths.values())), default=0
        )

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.close_sitting(self.step, entry.day)
        if not self.ends_mandate(builder.procedure_on(entry.day)):
            builder.clear_withdrawal(self.whom, self.step, entry.day)
        if self.gives_mandate(builder.procedure_on(entry.day)):
            self._replace_failed_colleague(builder)
        if self.cabinet or self.support:
            builder.incoming = Cabinet(self.cabinet, self.support, self.whom, since=entry.day)
        context = builder.context(entry.day)
        self._reopen_mandate(builder)
        if self.fails_mandate(context.procedure) and (holder := self._holder(builder)):
            builder.cancel_votes_on(holder)
        if self.step:
            act = engine.PerformedAct(
                self.step, self.whom, self.choice, self.names or None, self.outcome, self.until
            )
            builder.state = engine.apply_act(builder.state, context, act)
        elif self.role == "formateur" and self.outcome is None:
            builder.seek_government()
            builder.state = engine.set_formateur(builder.state, context, self.whom)
        elif self.ends_mandate(context.procedure) and builder.situation().formateur == self.whom:
            builder.state = engine.set_formateur(builder.state, context, None)

    def _holder(self, builder: StateBuilder) -> str | None:
        return self.whom or builder.situation().formateur

    def _replace_failed_colleague(self, builder: StateBuilder) -> None:
        """End the candidacy of whoever of the new nominee's party has just been voted down."""
        if not builder.ballots or builder.ballots[-1].recorded != "failed":
            return
        lost, people = builder.ballots[-1], builder.people
        old, new = people.get(lost.candidate or ""), people.get(self.whom or "")
        if old is None or new is None or old == new:
            return
        if lost.candidate and new.party and old.party == new.party:
            builder.withdrawn[lost.candidate, None] = lost.entry
            builder.cancel_votes_on(lost.candidate)

    def _reopen_mandate(self, builder: StateBuilder) -> None:
        """Let a mandate be handed back even though its time has run out."""
        if self.outcome in ("returned", "lapsed"):
            builder.state = builder.deadline_watch.reopen_mandate(builder.state, self.step)

    def apply_after_gap(self, entry: Entry, builder: StateBuilder) -> None:
        self._reopen_mandate(builder)
        procedure = builder.procedure_on(entry.day)
        if self.role:
            require_election(builder, is_dissolved=builder.state.is_dissolved)
            builder.begin_formation()
        if self.step not in procedure.steps or self._is_about_running_mandate(
            builder.state, procedure
        ):
            self.apply(entry, builder)
            return
        if self._leaves_government_in_office(builder):
            if self.cabinet:
                builder.cabinet = replace(
                    builder.cabinet, parties=self.cabinet, support=self.support, since=entry.day
                )
            return
        with at_step(builder, self.step, self.whom):
            allow_mandate(builder, self.step)
            if self.outcome in ("returned", "lapsed"):
                give_mandate(builder, self.step, self.whom)
            self.apply(entry, builder)
            self._install_appointee(builder)

    def _leaves_government_in_office(self, builder: StateBuilder) -> bool:
        """True if it is only reported late, or adds to the government that has its powers."""
        if self.outcome:
            return False
        if self.whom:
            return confirms_government(builder, self.step, self.whom)
        return not self.choice and belongs_to_last_formation(builder, self.step)

    def _install_appointee(self, builder: StateBuilder) -> None:
        """Put into office who is appointed, if only a vote of confidence is still to come."""
        procedure = builder.procedure_on(builder.day)
        track, office = builder.state.government_track(procedure), procedure.leading_office
        if self.outcome or not (office and track and track.nominee):
            return
        steps = [self.step, *procedure.path_to_government(track.step)[:-1]]
        if [name for name in steps if is_appointment(procedure, name)] == [self.step]:
            context = builder.context(builder.day)
            builder.state = engine.set_office_holder(builder.state, context, office, track.nominee)

    def _is_about_running_mandate(self, state: State, procedure: Procedure) -> bool:
        if self.outcome not in ("returned", "lapsed"):
            return self.outcome == "extended"  # which needs the day of the grant
        if running := state.mandate:
            return running.step == self.step and self.whom in (None, running.nominee)
        nominees = [track.nominee for track in state.tracks if track.nominee]
        if self.whom is None:
            return bool(nominees)
        return self.whom in nominees and not procedure.steps[self.step].mandates

    def describe(self, situation: Situation) -> str:
        procedure = situation.procedure
        person = describe_person(self.whom, situation) if self.whom else None
        if self.outcome:
            return with_reason(self._describe_mandate(procedure, person), self.why)
        if role := self.plain_role(situation):
            until = f" by {format_date(self.until)}" if self.until else ""
            return f"{person} is asked to {TASKS[role]}{until}"
        text = self._describe_act(procedure, person)
        if self.names:
            text += ": " + join_list(
                f"{situation.name(who)} ({situation.name(office)})"
                for office, who in self.names.items()
            )
        if self.cabinet:
            support = (
                f", supported by {describe_names(self.support, situation)}" if self.support else ""
            )
            text += f"; cabinet of {describe_names(self.cabinet, situation)}{support}"
        return with_reason(text, self.why)

    def _describe_mandate(self, procedure: Procedure, person: str | None) -> str:
        mandate = f"{possessive(person) if person else 'the'} mandate"
        match self.outcome:
            case "returned" if self.result == "completed" and person:
                return f"{person} completes the mandate"
            case "returned":
                return f"{person} returns the mandate" if person else "the mandate is returned"
            case "lapsed":
                return f"{mandate} runs out"
            case "extended":
                until = f" until {format_date(self.until)}" if self.until else ""
                return f"{mandate} is extended{until}"
            case _:
                return f"{step_label(procedure, self.step)} is passed over"

    def _describe_act(self, procedure: Procedure, person: str | None) -> str:
        """Describe who did what; any choice but the step's first is the nominee's own."""
        step = procedure.steps.get(self.step)
        if step is None:
            dissolved = (
                self.step in procedure.ends and procedure.ends[self.step].end == "dissolution"
            )
            return (
                f"{acting_body(procedure, self.step)} "
                f"{'is dissolved' if dissolved else step_label(procedure, self.step)}"
            )
        if self.choice and (person is None or self.choice != next(iter(step.choices), None)):
            return f"{person or acting_body(procedure, self.step)} {past_tense(self.choice)}"
        return (
            f"{acting_body(procedure, self.step)} "
            f"{past_tense(verb_phrase(procedure, self.step, person))}"
        )


class Candidature(EventBody):
    """Somebody put forward, or withdrawn."""

    candidate: PersonId
    by: Holders = ()
    """Parties, blocs or people who put the candidate forward."""
    step: StepId | None = None
    """Where; if not given, wherever a vote fills an office or names a person."""

    def is_for_government(self, procedure: Procedure) -> bool:
        """True unless its step is for another office than that of the head of government."""
        return self.step in (None, *steps_deciding_on(procedure, procedure.leading_office))


@kind
class PutForward(Candidature):
    """Somebody is put forward."""

    KEY = "nominates"

    def check(self, inspection: Inspection) -> None:
        step = inspection.procedure.steps.get(self.step or "")
        if why := inspection.builder.describe_bar(
            self.candidate, (step.fills if step else None) or ""
        ):
            inspection.add("candidate", message=f"{why[0]}, and cannot be elected", warning=True)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.is_for_government(builder.procedure_on(entry.day)):
            builder.seek_government()
        builder.candidates.setdefault(self.step or "", {})[self.candidate] = entry
        for step in (self.step, None):
            builder.withdrawn.pop((self.candidate, step), None)

    def describe(self, situation: Situation) -> str:
        by = f" by {describe_names(self.by, situation)}" if self.by else ""
        what = f" for {step_label(situation.procedure, self.step)}" if self.step else ""
        return f"{situation.name(self.candidate).split(' (')[0]} is put forward{by}{what}"


@kind
class Withdrawn(Candidature):
    """Somebody who was put forward stands no longer."""

    KEY = "withdraws"

    why: Text | None = None
    """The reason, as it follows "because"."""

    def check(self, inspection: Inspection) -> None:
        earlier = [entry.what for entry in inspection.builder.applied]
        named = {event.candidate for event in earlier if isinstance(event, PutForward)}
        named |= {getattr(event, "under", "") for event in earlier}  # in talks, or in a deal
        named |= {getattr(event, "whom", "") for event in earlier}  # asked to form a government
        if self.candidate not in named:
            message = (
                f"{self.candidate!r} withdraws without having been put forward; "
                "add the event that nominates"
            )
            inspection.add("candidate", message=message, warning=True)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.withdraw(self.candidate, self.step, entry)

    def describe(self, situation: Situation) -> str:
        return with_reason(f"{situation.name(self.candidate)} no longer stands", self.why)


@kind
class OfficeChange(EventBody):
    """An office falls vacant, its term ends, or somebody takes it: {OFFICE: vacant}."""

    KEY = "office"
    PLAIN: ClassVar[str | None] = "offices"

    offices: dict[OfficeId, Annotated[Text, ReferenceKind.HOLDER]]

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        for office, change in self.offices.items():
            context = builder.context(entry.day)
            if change == "vacant":
                builder.state = engine.apply_vacancy(builder.state, context, office)
            elif change == "expires":
                builder.state = engine.apply_term_expiry(builder.state, context, office)
            else:
                builder.state = engine.set_office_holder(builder.state, context, office, change)

    def describe(self, situation: Situation) -> str:
        names = {
            office_id: office.name for office_id, office in situation.procedure.offices.items()
        }
        changes = (
            f"the office of {names.get(office, office)} "
            f"{_describe_office_change(office, what, situation)}"
            for office, what in self.offices.items()
        )
        return "; ".join(changes)


def _describe_office_change(office: str, change: str, situation: Situation) -> str:
    ends = situation.state.term_ends.get(office)
    if change == "vacant":
        return "falls vacant"
    if change == "expires":
        return (
            f"is to be filled for the time after {format_date(ends)}"
            if ends
            else "comes to the end of its term"
        )
    return f"goes to {situation.name(change)}"


@kind
class TermEnd(EventBody):
    """When the term of an office ends, known beforehand: {office: …, ends: …}."""

    KEY = "term"
    CHANGES_NO_ANSWER = True

    office: OfficeId
    ends: Day

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.state = engine.set_term_end(builder.state, self.office, self.ends)

    def describe(self, situation: Situation) -> str:
        return f"the term of the {situation.name(self.office)} ends on {format_date(self.ends)}"
