"""Courts: a result or an act is challenged, a court rules, or a deadline is set."""

import re
from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import ValidationError, field_validator, model_validator

from formateur.constitution import engine
from formateur.constitution.constitution import PathError, apply_amendments
from formateur.constitution.procedure import Amendment
from formateur.constitution.step_text import step_label
from formateur.constitution.steps import FIRST_SITTING, RESULTS
from formateur.errors import ProcedureError, suggest
from formateur.formatting import format_date, without_article
from formateur.record.descriptions import describe_office
from formateur.record.model.event import Entry, EventBody, find_named, kind
from formateur.record.replay.builder import StateBuilder
from formateur.record.situation import Situation
from formateur.voting.references import OfficeId, PersonId, ReferenceKind, SelfChecked, StepId
from formateur.voting.scalars import Day, EventName, FileId, Id, Text

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection

VERBS = ("applies", "annuls", "bars", "suspends", "restores", "sets", "dismisses", "stays")
IRREVERSIBLE_KINDS = ("party", "election")  # what no court can undo
ELECTION_NAME = re.compile(r"\d{4}-\d\d-\d\d-election")


@kind
class LegalChallenge(EventBody):
    """A challenge before a court or body."""

    KEY = "contests"
    CHANGES_NO_ANSWER = True

    who: Text
    """Who challenges it, in words."""
    what: Literal["result", "ballot", "act"]
    """result (of the election), ballot or act."""
    claim: Text
    """What is claimed, in words."""
    before: Text
    """The court or body, spelled as in its rulings."""

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.contests.append(entry)

    def describe(self, situation: Situation) -> str:
        return f"{self.who} challenged {self.subject_text} before {self.before}: {self.claim}"

    @property
    def subject_text(self) -> str:
        """What is challenged, with its article."""
        return {"result": "a result", "ballot": "a ballot", "act": "an act"}[self.what]


@kind
class Ruling(EventBody):
    """A court's decision. It does exactly one thing, or only says something."""

    KEY = "ruling"

    by: Text
    """The court."""
    cite: Text | None = None
    applies: Annotated[FileId, ReferenceKind.AMENDMENT] | None = None
    """The amendment that it brings into force."""
    annuls: Annotated[EventName, ReferenceKind.EVENT] | None = None
    """The event that it takes back: its id, or its day and kind, as 2022-04-03-dissolves."""
    bars: PersonId | None = None
    """The person who may not be elected."""
    suspends: PersonId | None = None
    """The person whose membership, office or candidacy rests."""
    restores: PersonId | None = None
    """The person who may be elected, or sits, again."""
    office: OfficeId | None = None
    """The office it is about; all if not given."""
    sets: dict[Text, Any] = {}
    """What it changes for this formation only: {president.quorum: …}."""
    dismisses: Annotated[Text, SelfChecked(ReferenceKind.CHALLENGE)] | None = None
    """The challenge that fails, by the id of its event, or its day and kind."""
    stays: Text | None = None
    """What it suspends until judgment, in words: the decree dissolving parliament."""
    event: Annotated[EventName, ReferenceKind.EVENT] | None = None
    """The event that is stayed, if it is on record; named as for annuls."""
    until: Day | None = None
    """The last day of the stay."""
    says: Text | None = None
    """What it says, in plain words."""

    @model_validator(mode="after")
    def _check_single_effect(self) -> Ruling:
        given = [verb for verb in VERBS if getattr(self, verb)]
        if len(given) > 1:
            raise ValueError(
                f"a ruling does exactly one of {', '.join(VERBS)}; got {', '.join(given)}"
            )
        if not (given or self.says):
            raise ValueError("a ruling needs 'says', or what it does, such as 'annuls' or 'bars'")
        if (self.event or self.until) and not self.stays:
            raise ValueError("'event' and 'until' belong to a stay; add 'stays', or remove them")
        return self

    @field_validator("annuls")
    @classmethod
    def _check_not_election(cls, name: str | None) -> str | None:
        if name and ELECTION_NAME.fullmatch(name):
            raise ValueError(
                "an election that is annulled brings back no parliament; "
                "write it as 'dissolves: {void_election: true}'"
            )
        return name

    @property
    def annulled_id(self) -> str | None:
        return self.annuls

    def check(self, inspection: Inspection) -> None:
        if self.annuls and (annulled := find_named(self.annuls, inspection.period.entries)):
            self._check_annulled_event(inspection, annulled)
        elif self.annuls in inspection.events:
            message = f"{self.annuls!r} is in an earlier file; put this ruling into that file"
            inspection.add("annuls", message=message)
        if self.sets:
            self._check_procedure(inspection)

    def _check_annulled_event(self, inspection: Inspection, annulled: Entry) -> None:
        if annulled.day > inspection.day:
            message = (
                f"{self.annuls!r} happens only on {annulled.day} "
                f"({inspection.place_of(annulled)}); "
                "correct a date"
            )
            inspection.add("annuls", message=message)
        elif annulled.event.kind in IRREVERSIBLE_KINDS:
            what = f"{self.annuls!r} is of the kind {annulled.event.kind}"
            inspection.add(
                "annuls", message=f"{what}, which nothing can undo; annul a ballot or an act"
            )

    def _check_procedure(self, inspection: Inspection) -> None:
        """Check that the ruling sets existing paths and leaves the procedure valid."""
        from formateur.constitution.checks.soundness import check_procedure

        constitution, day, builder = (
            inspection.period.constitution,
            inspection.day,
            inspection.builder,
        )
        raw = apply_amendments(constitution.raw, constitution.amendments_on(day, builder.known))
        before, valid_paths = (
            {(finding.path, finding.message) for finding in check_procedure(inspection.procedure)},
            dict[str, Any](),
        )
        for path, value in self.sets.items():
            try:
                rulings = (
                    *builder.rulings,
                    self._rule(inspection.entry, {**valid_paths, path: value}),
                )
                procedure = constitution.on(day, known=builder.known, rulings=rulings)
                findings = [
                    finding
                    for finding in check_procedure(procedure)
                    if (finding.path, finding.message) not in before and not finding.warning
                ]
                faults = [
                    f"{'.'.join(map(str, finding.path))}: {finding.message}" for finding in findings
                ]
            except PathError as error:
                faults = [str(error)]
            except ValidationError as error:
                inspection.add("sets", path, message=inspection.explain(error, raw)[0][1])
                inspection.skips_event = True
                continue
            for fault in faults:
                inspection.add("sets", path, message=fault, key=True)
                inspection.skips_event = True  # a rule that cannot be is not set
            if not faults:
                valid_paths[path] = value

    def rule_id(self, entry: Entry) -> str:
        """Return the id of the amendment that it makes: that of its event, else ``ruling-DAY``."""
        return entry.id or f"ruling-{entry.day}"

    def _rule(self, entry: Entry, paths: dict[str, Any]) -> Amendment:
        """Return the changes at ``paths`` as an amendment for this formation alone."""
        return Amendment(
            id=self.rule_id(entry),
            from_=entry.day,
            kind="ruling",
            by=self.by,
            cite=self.cite or "for this formation",
            says=self.says,
            set=paths,
            sources=entry.event.sources,
        )

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.bars:
            builder.barred[self.bars, self.office or ""] = entry
        elif self.suspends:
            builder.suspended[self.suspends] = entry
            if self.office and builder.state.holders.get(self.office) != self.suspends:
                builder.barred[self.suspends, self.office] = entry  # it is the candidacy
        elif self.restores:
            builder.suspended.pop(self.restores, None)
            builder.barred = {
                key: ruling for key, ruling in builder.barred.items() if key[0] != self.restores
            }
        elif self.sets:
            builder.rulings.append(self._rule(entry, self.sets))
        elif self.dismisses:
            builder.contests = [
                contest for contest in builder.contests if not contest.has_name(self.dismisses)
            ]
        elif self.annuls:
            for annulled in builder.annul(self.annuls):
                builder.contests = [
                    contest
                    for contest in builder.contests
                    if not self._is_upheld_challenge(contest, annulled)
                ]

    def _is_upheld_challenge(self, challenge: Entry, annulled: Entry) -> bool:
        """Return whether a challenge is settled by this ruling, which annuls an event.

        A challenge names only the kind of event, so this is true of every challenge of that kind
        brought before this court since the event.
        """
        suit = challenge.what
        if not isinstance(suit, LegalChallenge) or challenge.day < annulled.day:
            return False
        return suit.what == annulled.event.kind and suit.before.casefold() == self.by.casefold()

    def describe(self, situation: Situation) -> str:
        cite = f" ({self.cite})" if self.cite else ""
        verb = next(
            (verb for verb in ("bars", "suspends", "restores") if getattr(self, verb)), None
        )
        if verb is None:
            return f"{self.by} rules{cite}: {self._describe_effect(situation)}"
        office = f" as {describe_office(self.office, situation)}" if self.office else ""
        return (
            f"the {without_article(self.by)} {verb} "
            f"{situation.name(getattr(self, verb))}{office}{cite}"
        )

    def _describe_effect(self, situation: Situation) -> str:
        if self.stays:
            return f"a stay of {self.stays}"
        if self.applies:
            amendment = next(
                (
                    amendment
                    for amendment in situation.procedure.amendments
                    if amendment.id == self.applies
                ),
                None,
            )
            return (amendment.says if amendment else None) or self.applies
        if self.annuls:
            more = f"; {self.says}" if self.says else ""
            return f"{self._describe_annulled(situation)} is annulled{more}"
        if self.dismisses:
            dismissed = (
                entry.what for entry in situation.entries if entry.has_name(self.dismisses)
            )
            suits = (
                _describe_challenge(event)
                for event in dismissed
                if isinstance(event, LegalChallenge)
            )
            return f"dismissed: {next(suits, self.dismisses)}"
        return self.says or "the rules change"

    def _describe_annulled(self, situation: Situation) -> str:
        annulled = find_named(self.annuls or "", situation.entries)
        if annulled is None:
            return f"the event {self.annuls}"
        if annulled.what.is_dissolution(situation.procedure):
            return f"the dissolution of {format_date(annulled.day)}"
        return f"what was done on {format_date(annulled.day)}"


def _describe_challenge(contest: LegalChallenge) -> str:
    return f"the suit of {contest.who} ({contest.claim})"


@kind
class DeadlineSet(EventBody):
    """A deadline's due date is set by a court, a statute or another authority."""

    KEY = "deadline"
    CHANGES_NO_ANSWER = True

    id: Annotated[Id, ReferenceKind.DEADLINE] | None = None
    """The entry of the constitution's deadlines whose due date is set."""
    step: StepId | None = None
    """The step whose deadline is set."""
    due: Day
    by: Text
    """Who sets it."""
    extendable_by: Text | None = None
    """Who has the power to extend it, as a sentence names them: the Secretary of State."""

    @model_validator(mode="after")
    def _check_single_target(self) -> DeadlineSet:
        if (self.id is None) == (self.step is None):
            raise ValueError("give either 'id' or 'step'")
        return self

    @property
    def target(self) -> str:
        """What is due: a step, or a deadline across steps."""
        return self.id or self.step or ""

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.state = engine.set_deadline(builder.state, self.target, self.due)

    def describe(self, situation: Situation) -> str:
        return (
            f"{self.by} sets {format_date(self.due)} as the limit for "
            f"{step_label(situation.procedure, self.target)}"
        )


@kind
class MilestoneReached(EventBody):
    """One of the constitution's milestones occurs, such as the first sitting: deadlines start."""

    KEY, PLAIN = "milestone", "id"
    CHANGES_NO_ANSWER = True

    id: Annotated[Id, SelfChecked(ReferenceKind.MILESTONE)]
    """The entry of the constitution's milestones; or, under any rules, results."""

    @property
    def step_taken(self) -> str:
        return self.id

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        known = builder.procedure_on(entry.day).milestones
        if self.id not in (*known, RESULTS):
            hint = suggest(self.id, known)
            raise ProcedureError(f"the rules of {entry.day} have no milestone {self.id!r}; {hint}")
        builder.state = builder.state.mark_milestone(self.id, entry.day)
        if self.id == FIRST_SITTING:
            builder.settle_dates("first sitting", entry.day)

    def describe(self, situation: Situation) -> str:
        if self.id == RESULTS and RESULTS not in situation.procedure.milestones:
            return "the final results are published"
        return f"{step_label(situation.procedure, self.id)} takes place"
