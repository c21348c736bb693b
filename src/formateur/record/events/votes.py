"""Votes: a sitting is called, a ballot is held, or too few come and none is."""

from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING, Annotated, Literal

from pydantic import Field

from formateur.constitution.ballots import (
    DecidedBallot,
    apply_ballot,
    apply_inquorate_sitting,
    apply_motion,
    ballot_position,
    check_motion_open,
    due_ballot,
)
from formateur.constitution.consequences import purpose_of
from formateur.constitution.procedure import Procedure
from formateur.constitution.step_text import acting_body, step_label, verb_phrase
from formateur.constitution.steps import MOTION_PREFIX, Motion, Step
from formateur.errors import suggest
from formateur.formatting import format_date, join_list, past_tense
from formateur.record.descriptions import describe_names, describe_person
from formateur.record.model.event import Entry, EventBody, kind
from formateur.record.model.fates import Fate
from formateur.record.replay.builder import StateBuilder
from formateur.record.replay.skipping import at_step, confirms_government, require_election
from formateur.record.situation import Situation
from formateur.record.state.held_votes import HeldVote
from formateur.record.state.situation_parts import RecordedBallot, Sitting, steps_deciding_on
from formateur.voting.chamber import RecordedTally
from formateur.voting.evaluation import BallotOutcome, evaluate_condition
from formateur.voting.references import (
    ActorId,
    PersonId,
    ReferenceKind,
    SelfChecked,
    SomebodyId,
    StepId,
    VotedFor,
    VoteId,
)
from formateur.voting.scalars import Bool, Day, Id, Int, Text
from formateur.voting.tally import Figure, Tally

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection

YES_NO_SUBJECTS = frozenset({"nominee", "government", "rejection", "each minister"})


@kind
class HeldBallot(Tally, EventBody):
    """A ballot that was held: of a step, or of a motion (``motions.ID``)."""

    KEY = "ballot"

    step: VoteId
    """The step voted at, or a motion: motions.ID."""
    ballot: Annotated[Id, SelfChecked(ReferenceKind.BALLOT)] | None = None
    candidate: VotedFor | None = None
    outcome: Literal["passed", "failed", "no_quorum", "tie", "void"]
    """What the record says: passed, failed, no_quorum, tie or void (declared so by the chair)."""
    elected: VotedFor | None = None
    """Who was elected."""
    approved: Figure | None = None
    """How many ministers passed, where each is put to the vote."""
    proposed: Figure | None = None
    """How many ministers were proposed."""
    awaits_oath: Bool = False
    """true: whom it elects to lead the government takes office only by a later event."""

    @property
    def tally(self) -> Tally:
        """Its figures alone, without the step and the outcome."""
        return Tally(**{name: getattr(self, name) for name in Tally.model_fields})

    def is_lost_vote(self, procedure: Procedure) -> bool:
        result = purpose_of(procedure, self.step), self.outcome
        return result in (("censure", "passed"), ("confidence", "failed"))

    def fate_under(self, procedure: Procedure) -> Fate | None:
        """Return that the cabinet in office has lost a vote; a failed investiture is no fall."""
        is_investiture = self.step in procedure.steps and self.outcome == "failed"
        return Fate.LOST_VOTE if self.is_lost_vote(procedure) and not is_investiture else None

    def leaves_powers(self, builder: StateBuilder) -> bool:
        """True if the procedure has begun no formation: Scholz kept his powers in December 2024."""
        return builder.state.government_since is not None

    def check(self, inspection: Inspection) -> None:
        element = inspection.procedure.elements.get(self.step)
        if isinstance(element, Step):
            self._check_step(inspection, element)
        if element:
            self._check_groups(inspection, element)
        self._check_elected(inspection)

    def _check_step(self, inspection: Inspection, step: Step) -> None:
        name, ballots = self.step, [ballot.id for ballot in step.ballots]
        if not ballots:
            message = f"{name} is no vote ({step.cite}); record it as an act: act: {{step: {name}}}"
            inspection.add("step", message=message)
        elif self.ballot and self.ballot not in ballots:
            message = f"unknown ballot of {name} {self.ballot!r}; {suggest(self.ballot, ballots)}"
            inspection.add("ballot", message=message)
        if ballots and self.votes and step.votes_on in YES_NO_SUBJECTS:
            why = f"{name} is for or against, not a choice between candidates"
            inspection.add("votes", message=f"{why}; write in_favour and against", key=True)

    def _check_groups(self, inspection: Inspection, element: Step | Motion) -> None:
        chamber = inspection.procedure.chambers[inspection.procedure.chamber_of(element)]
        groups = (*chamber.groups, *chamber.joins)
        for name in self.groups:
            if name not in groups:
                message = f"unknown group {name!r}; {suggest(name, groups)}"
                inspection.add("groups", name, message=message, key=True)
        if self.groups and element.secret:
            why = "the ballot is secret, so no record can have the votes of a group"
            inspection.add("groups", message=f"{why}; leave them out", key=True, warning=True)

    def _check_elected(self, inspection: Inspection) -> None:
        if self.elected and self.outcome != "passed":
            inspection.add(
                "elected",
                message=f"nobody is elected by a ballot recorded {self.outcome}; correct one",
            )
        elif self.elected and self.votes and self.elected not in self.votes:
            message = (
                f"{self.elected!r} is elected without votes; those with votes: "
                f"{', '.join(self.votes)}"
            )
            inspection.add("elected", message=message)
        approved, proposed = self.approved, self.proposed
        if approved and proposed and proposed.used and (approved.used or 0) > proposed.used:
            message = (
                f"{approved.used} approved of {proposed.used} proposed; correct one of the figures"
            )
            inspection.add("approved", message=message)

    @property
    def step_taken(self) -> str:
        return self.step

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        context = builder.context(entry.day)
        if purpose_of(builder.procedure_on(entry.day), self.step) in ("confidence", "censure"):
            builder.settle_dates("confidence vote", entry.day)
        if self.step.startswith(MOTION_PREFIX):
            motion = self.step.removeprefix(MOTION_PREFIX)
            check_motion_open(builder.state, context, motion)
            builder.close_sitting(self.step, entry.day)
            self._record(entry, builder, None)
            if self.outcome in ("passed", "failed"):
                is_passed = self.outcome == "passed"
                builder.end_votes_on(
                    context.procedure.decided_by(motion, is_passed=is_passed), entry
                )
            builder.state = apply_motion(
                builder.state, context, motion, BallotOutcome(self.outcome), self.elected
            )
            builder.record_setback(entry)
            return
        if self._is_on_further_ministers(entry, builder):
            self._record(entry, builder, context.procedure.steps[self.step].ballots[0].id)
            builder.close_sitting(self.step, entry.day)
            return
        due = due_ballot(builder.state, context, self.step, self.ballot)
        recorded = self._record(entry, builder, due.id)
        builder.close_sitting(self.step, entry.day)
        elected = self.elected or self.candidate
        if not elected and recorded.evaluation:
            elected = recorded.evaluation.elected
        tallies = RecordedTally(
            recorded.composition,
            recorded.tally,
            elected if elected in self.votes else None,
            recorded.rule.may_abstain,
        )
        decided = DecidedBallot(
            step=self.step,
            outcome=BallotOutcome(self.outcome),
            ballot=due.id,
            candidates=self._candidates_by_votes(),
            elected=elected,
            evaluate=lambda condition: (
                evaluate_condition(
                    condition, recorded.composition, tallies, recorded.rule.conditions
                ).truth
            ),
        )
        before = builder.state
        builder.state = apply_ballot(before, context, decided)
        builder.record_setback(entry)
        is_concluded = builder.state.attempts != before.attempts
        if is_concluded and _is_on_government(context.procedure, self.step):
            builder.end_votes_on((None, "confidence"), entry)
        if self.awaits_oath and builder.state.government_since and not before.government_since:
            builder.await_oath(before)
        if decided.outcome is BallotOutcome.PASSED:
            builder.candidates.pop(self.step, None)
        self._check_not_barred(entry, builder, context.procedure.steps[self.step].fills or "")

    def _is_on_further_ministers(self, entry: Entry, builder: StateBuilder) -> bool:
        """True if it fills posts that were left open in the government in office, or fails to."""
        step = builder.procedure_on(entry.day).steps.get(self.step)
        if step is None or step.votes_on != "each minister" or builder.state.track_at(self.step):
            return False
        return confirms_government(builder, self.step, None)

    def apply_after_gap(self, entry: Entry, builder: StateBuilder) -> None:
        step = builder.procedure_on(entry.day).steps.get(self.step)
        if step is None or not step.ballots or self._is_on_further_ministers(entry, builder):
            require_election(builder)
            self.apply(entry, builder)
            builder.close_sitting(self.step, date.max)  # it may have been brought forward
            return
        person = self.candidate or self.elected
        is_won = self.outcome == ("failed" if step.votes_on == "rejection" else "passed")
        is_harmless = self.outcome in ("no_quorum", "void")  # that brings no government down
        if (is_won or is_harmless) and confirms_government(builder, self.step, person):
            # The government is in office already, so the vote is recorded and moves no track.
            self._record(entry, builder, step.ballots[self._round(entry, builder, 0)].id)
            builder.end_votes_on(("confidence",), entry)
            builder.close_sitting(self.step, entry.day)
            return
        with at_step(builder, self.step, person):
            track = builder.state.require_track(builder.context(entry.day), self.step)
            due, times_held = ballot_position(track, step, entry.day)
            # Earlier rounds may be missing too, so the track is set to the round that was held.
            index = self._round(entry, builder, due)
            track = replace(
                track, ballot=index, times_held=times_held if index == due else 0, last_ballot=None
            )
            builder.state = builder.state.replace_track(track)
            self.apply(entry, builder)
        if builder.state.track_at(self.step) is None:
            builder.close_sitting(self.step, date.max)

    def _round(self, entry: Entry, builder: StateBuilder, due: int) -> int:
        """Return the index of this ballot among the rounds of its step.

        If the event names no round, it is the first whose rule gives the recorded outcome, trying
        the round at index ``due`` and later ones before earlier ones. If none does, it is ``due``.
        """
        context = builder.context(entry.day)
        names = [ballot.id for ballot in context.procedure.steps[self.step].ballots]
        if self.ballot in names:
            return names.index(self.ballot)
        chamber = context.composition_for(self.step)
        for name in (*names[due:], *names[:due]):
            rule = context.procedure.rule(self.step, name)
            trial = RecordedBallot(entry, self.step, name, self.outcome, rule, chamber, self.tally)
            if trial.agrees:
                return names.index(name)
        return due

    def _record(self, entry: Entry, builder: StateBuilder, ballot: str | None) -> RecordedBallot:
        """Add this vote to the builder's votes, as the round ``ballot``, and return it."""
        context = builder.context(entry.day)
        recorded = RecordedBallot(
            entry,
            self.step,
            ballot,
            self.outcome,
            context.procedure.rule(self.step, ballot),
            context.composition_for(self.step),
            self.tally,
            candidate=self.candidate,
            elected=self.elected,
        )
        _record_ballot(recorded, builder)
        return recorded

    def _candidates_by_votes(self) -> tuple[str, ...]:
        if self.candidate:
            return (self.candidate,)
        return tuple(sorted(self.votes, key=lambda person: -(self.votes[person].used or 0)))

    def _check_not_barred(self, entry: Entry, builder: StateBuilder, office: str) -> None:
        """Mark the ballot as forbidden for each candidate whom a court has barred."""
        for person in (*self.votes, *([self.candidate] if self.candidate else [])):
            if why := builder.describe_bar(person, office):
                builder.forbid(entry, *why)

    def describe(self, situation: Situation) -> str:
        procedure, numbers = situation.procedure, self.format_counts(situation)
        who = self.elected or self.candidate
        person = None
        if who and who in situation.people:
            person = situation.name(who).split(" (")[0]
        element = procedure.elements.get(self.step)
        if self.elected and isinstance(element, Motion) and element.constructive:
            action = f"replace the government with {person}"
        else:
            action = verb_phrase(procedure, self.step, person)
        match self.outcome:
            case "passed":
                text = past_tense(action)
            case "failed":
                text = f"failed to {action}"
            case "void":
                text = f"tried to {action}; the ballot was void"
            case "no_quorum":
                text = f"could not {action}: there was no quorum"
            case "tie":
                text = f"could not {action}: the vote was tied"
        if self.approved and self.approved.used is not None:
            proposed = f" of {self.proposed}" if self.proposed else ""
            text += f"; {self.approved}{proposed} approved"
        if numbers:
            text += f" ({numbers})"
        return f"{acting_body(procedure, self.step)} {text}"

    def format_counts(self, situation: Situation) -> str:
        """Return the known figures as text, such as ``176 in favour, 171 against``."""
        counts = [(situation.name(person), figure) for person, figure in self.votes.items()]
        parts = [f"{name} {figure}" for name, figure in counts if figure.used is not None]
        for name in ("in_favour", "against", "abstaining", "invalid", "absent", "present"):
            figure = getattr(self, name)
            if figure is None or figure.used is None:
                continue
            if figure.used or name in ("in_favour", "against"):  # any other 0 is not worth saying
                others = [str(other) for other in figure.alternatives()]
                reported = f" (other reports: {join_list(others, 'or')})" if others else ""
                parts.append(f"{figure.used} {name.replace('_', ' ')}{reported}")
        return ", ".join(parts)


def _is_on_government(procedure: Procedure, step: str) -> bool:
    """True if the vote at a step or on a motion decides who governs."""
    if purpose_of(procedure, step) in ("confidence", "censure"):
        return True
    return step in steps_deciding_on(procedure, procedure.leading_office)


def _record_ballot(ballot: RecordedBallot, builder: StateBuilder) -> None:
    procedure = builder.procedure_on(ballot.day)
    builder.record_vote(
        HeldVote(
            ballot.entry,
            ballot.day,
            purpose_of(procedure, ballot.step),
            ballot.recorded,
            ballot.tally,
            ballot,
            person=ballot.elected or ballot.candidate,
            is_on_government=_is_on_government(procedure, ballot.step),
        )
    )


@kind
class Call(EventBody):
    """A sitting called, or a call cancelled. A new day for a vote replaces the old one."""

    KEY = "calls"

    step: VoteId
    """The step it is called for, or a motion: motions.ID."""
    sitting: Day
    candidate: PersonId | None = None
    """Who is to be put to the vote, if that was said."""
    cancels: Bool = False
    """true: the sitting called for this day is called off."""

    def check(self, inspection: Inspection) -> None:
        if self.sitting < inspection.day and not self.cancels:
            message = (
                f"calls a sitting on {self.sitting}, before the call itself on {inspection.day}; "
                "correct a date"
            )
            inspection.add("sitting", message=message)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.cancels:
            builder.sittings = [
                sitting
                for sitting in builder.sittings
                if not (sitting.step == self.step and sitting.day == self.sitting)
            ]
        else:
            builder.call_sitting(Sitting(self.step, self.sitting, entry, self.candidate))
        builder.clear_withdrawal(self.candidate, self.step, entry.day)

    def describe(self, situation: Situation) -> str:
        vote, day = step_label(situation.procedure, self.step), format_date(self.sitting)
        text = f"{vote} on {day} is called off" if self.cancels else f"{vote} is called for {day}"
        if self.candidate:
            text += f", with {describe_person(self.candidate, situation)} as the candidate"
        return text


@kind
class Announcement(EventBody):
    """A vote is announced or moved, and has no day yet; or such a motion ends without a vote."""

    KEY = "announces"
    NEWS = True

    step: VoteId
    """The step, or a motion: motions.ID."""
    ends: Literal["withdrawn", "dismissed"] | None = None
    """withdrawn by its movers, or dismissed by the chair or a court."""
    by: tuple[SomebodyId, ...] = ()
    """The parties or people who move it."""

    def check(self, inspection: Inspection) -> None:
        pending = pending_motions(inspection.builder.situation())
        if self.ends and self.step not in pending:
            problem = f"{self.step} is not pending on {inspection.day}, so it cannot be {self.ends}"
            remedy = "correct the step or the date, or add the event that announces it"
            choices = ", ".join(pending) or "none"
            inspection.add("step", message=f"{problem}; pending: {choices}; {remedy}")

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.ends:
            builder.close_sitting(self.step, date.max)
            motion = self.step.removeprefix(MOTION_PREFIX)
            decided = builder.procedure_on(entry.day).decided_by(motion, is_passed=False)
            builder.end_votes_on(decided, entry)

    def describe(self, situation: Situation) -> str:
        vote = step_label(situation.procedure, self.step)
        if self.by and not self.ends:
            return f"{vote} is tabled by {describe_names(self.by, situation)}"
        return f"{vote} is {self.ends or 'announced'}"


def pending_motions(situation: Situation) -> dict[str, Entry]:
    """Return by step the event that announced or called each motion that is still undecided.

    A motion ends by its vote, withdrawal or dismissal, and with the government or the parliament.
    """
    pending: dict[str, Entry] = {}
    without_rule = {vote.entry.key for vote in situation.votes if vote.ballot is None}
    for entry in situation.valid_entries:
        match event := entry.what:
            case Announcement(ends=None) | Call(cancels=False):
                if event.step.startswith(MOTION_PREFIX):
                    pending.setdefault(event.step, entry)
            case Announcement() | HeldBallot():
                pending.pop(event.step, None)
            case _ if entry.key in without_rule:
                pending.clear()
            case _ if entry.event.kind in ("election", "dissolves", "government"):
                pending.clear()
    return pending


@kind
class Attempts(EventBody):
    """A sitting fails, and reports give its number, where not every one is on record."""

    KEY = "attempts"
    CHANGES_NO_ANSWER = True

    step: StepId
    failed: Annotated[Int, Field(ge=1)]
    """How many attempts have failed, with that of this day."""

    def describe(self, situation: Situation) -> str:
        return f"attempt {self.failed} to {verb_phrase(situation.procedure, self.step)} fails"


@kind
class LostSitting(EventBody):
    """A sitting at which no ballot was held."""

    KEY = "lost_sitting"

    step: StepId
    present: Figure | None = None
    stayed_away: tuple[ActorId, ...] = ()
    """Parties and blocs that stayed away."""
    turned_into: Text | None = None
    """What was done instead, in words."""
    postponed_to: Day | None = None
    """The day it was put off to."""

    def check(self, inspection: Inspection) -> None:
        if self.postponed_to and self.postponed_to < inspection.day:
            message = (
                f"postponed to {self.postponed_to}, before the sitting itself on {inspection.day}; "
                "correct a date"
            )
            inspection.add("postponed_to", message=message)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        context = builder.context(entry.day)
        builder.close_sitting(self.step, entry.day)
        if self.postponed_to:
            builder.call_sitting(Sitting(self.step, self.postponed_to, entry))
        step, track = context.procedure.steps.get(self.step), builder.state.track_at(self.step)
        if step and step.kind == "ballots" and track:
            ballot = step.ballots[track.ballot_index(step)].id
            rule = context.procedure.rule(self.step, ballot)
            composition = context.composition_for(self.step)
            tally = Tally(present=self.present)
            lost = RecordedBallot(
                entry, self.step, ballot, "no_quorum", rule, composition, tally, held=False
            )
            _record_ballot(lost, builder)
        builder.state = apply_inquorate_sitting(builder.state, context, self.step)

    def apply_after_gap(self, entry: Entry, builder: StateBuilder) -> None:
        if confirms_government(builder, self.step, None):
            self.apply(entry, builder)
            return
        with at_step(builder, self.step, None):
            self.apply(entry, builder)

    def describe(self, situation: Situation) -> str:
        attendance = "too few"
        if self.present and self.present.is_known:
            attendance = str(self.present) if self.present.used is None else f"only {self.present}"
        turned = f"; it became {self.turned_into}" if self.turned_into else ""
        later = f"; put off to {format_date(self.postponed_to)}" if self.postponed_to else ""
        who = acting_body(situation.procedure, self.step)
        what = verb_phrase(situation.procedure, self.step)
        return f"{who} could not {what}: {attendance} members came{turned}{later}"
