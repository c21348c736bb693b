"""The dates to come: votes that are called, legal deadlines, elections and what is scheduled.

The lead, the law in `why`, the calendar and the timeline all take their dates from here.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from functools import partial

from formateur.analysis.findings.lasting import find_stayed_dissolution
from formateur.analysis.findings.time_limits import (
    LateStep,
    TimeLimit,
    is_mandate,
    running_deadlines,
    time_limit,
)
from formateur.analysis.findings.waiting import find_election_ahead
from formateur.constitution.consequences import purpose_of
from formateur.constitution.deadlines import MANDATE_SUFFIX, StartedDeadline
from formateur.constitution.procedure import Procedure
from formateur.constitution.state import Dissolution
from formateur.constitution.step_text import acting_body, describe_task, step_label, verb_phrase
from formateur.constitution.steps import ActAfterDeadline, Deadline, Step, motion_key
from formateur.record.derived.completeness import unconfirmed_since
from formateur.record.events import ConfidenceVote, DeadlineSet, Election, Scheduled
from formateur.record.model.event import Aspect, Entry, Subject
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import Argument, format_due, join, phrase
from formateur.report.document.sections import DatedLine, Sentence, Tag
from formateur.report.events.vote_events import vote_arguments
from formateur.report.wording.count_evidence import days_evidence
from formateur.report.wording.drafts import Draft, compose_line, draft
from formateur.report.wording.fact_evidence import event_evidence, rule_evidence
from formateur.report.wording.naming import Names
from formateur.voting.scalars import Duration

YEAR = timedelta(days=365)


@dataclass(frozen=True, slots=True, order=True)
class UpcomingDate:
    """Something that is set for a day (``is_fixed``), or is due by it.

    Attributes
    ----------
    day, precision
        If only the ``month`` or the ``year`` is known, the day is its last.
    kind
        ``vote``, ``deadline``, ``mandate``, ``term``, or what `Scheduled` calls it: ``election``…
    subject
        What tells it from others of its kind. It stays the same if an election is moved.
    draft
        Its message, with the date, for a paragraph.
    """

    day: date
    kind: str
    subject: str
    draft: Draft = field(compare=False)
    situation: Situation = field(compare=False, repr=False)
    is_fixed: bool = False
    precision: str = "day"

    @property
    def sentence(self) -> Sentence:
        """Its message without the date, to stand under it."""
        return compose_line(self.situation, self.draft.amend(date=None))

    def to_line(self, today: date | None = None) -> DatedLine:
        """Return it as a line of a chronology that is read on a day."""
        return DatedLine(self.day, format_due(self.day, self.precision, today), (self.sentence,))


def format_period(duration: Duration | None) -> str | None:
    """Return a length of time: *three days*, *14 days*; None for none."""
    if duration is None:
        return None
    unit = duration.unit.removesuffix("s").replace(" ", "_")
    return phrase("next-period", amount=duration.amount, unit=unit)


def upcoming_dates(situation: Situation) -> list[UpcomingDate]:
    """Return every date on record that has not passed on the evening of a day, the earliest first.

    Examples
    --------
    >>> import formateur as fm
    >>> first = upcoming_dates(fm.load("iraq-2021").on("2022-02-06"))[0]
    >>> str(first.day), first.kind, first.sentence.text
    ('2022-02-07', 'vote', 'Parliament meets to elect a president.')
    """
    readers = (_votes, _deadlines, scheduled_dates, implied_dates)
    dates = [due for read in readers for due in read(situation)]
    first_day = unconfirmed_since(situation) or situation.day
    distinct = {(due.kind, due.subject): due for due in reversed(dates)}
    return sorted(due for due in distinct.values() if due.day >= first_day)


def _votes(situation: Situation) -> Iterator[UpcomingDate]:
    """Yield the votes that are called for a later day."""
    procedure = situation.procedure
    later = (sitting for sitting in situation.sittings if sitting.day > situation.day)
    for sitting in (*situation.unreported_sittings, *later):
        person, step = (
            Names(situation).known_person(sitting.candidate),
            procedure.steps.get(sitting.step),
        )
        is_open = bool(step and (step.kind != "ballots" or (step.fills and not person)))
        message = draft("next-sitting", sitting.entry, **vote_arguments(situation, sitting.step))
        message = message.amend(task=verb_phrase(procedure, sitting.step, person), is_open=is_open)
        subject = f"{sitting.step} {sitting.day}"
        yield UpcomingDate(sitting.day, "vote", subject, message, situation, is_fixed=True)
    votes = [entry for entry in situation.valid_entries if isinstance(entry.what, ConfidenceVote)]
    day = getattr(votes[-1].what, "sitting", None) if votes else None
    is_moved = any(
        purpose_of(procedure, sitting.step) in ("confidence", "censure")
        for sitting in situation.sittings
    )
    if day and not (is_moved or situation.awaits_government):
        message = draft("next-confidence-vote", votes[-1])
        yield UpcomingDate(day, "confidence vote", "", message, situation, is_fixed=True)


def _deadlines(situation: Situation) -> Iterator[UpcomingDate]:
    """Yield the legal deadlines and mandates that are still running."""
    for deadline in running_deadlines(situation):
        message = describe_deadline(deadline, situation)
        kind = "mandate" if is_mandate(deadline, situation) else "deadline"
        yield UpcomingDate(
            deadline.due, kind, f"{deadline.id} {deadline.start}", message, situation
        )


def describe_limit(limit: TimeLimit, situation: Situation) -> Draft:
    """Tell a deadline by its last day or, if its start is not on record, by its length."""
    if limit.started:
        return describe_deadline(limit.started, situation)
    procedure = situation.procedure
    rule = procedure.all_deadlines[limit.id]
    cite = rule.cite or procedure.steps[limit.id].cite
    return draft(
        "next-undated",
        task=deadline_task(limit.id, procedure),
        period=format_period(rule.lasts),
        start=describe_start(procedure, rule),
        cite=cite,
        **sanction_arguments(limit, procedure),
    ).resting_on(_article(limit.id, cite, situation))


def describe_late_step(late: LateStep, situation: Situation) -> Draft:
    """Say by how many days today's step has missed its deadline."""
    return draft(
        "next-late",
        *late.evidence,
        task=deadline_task(late.deadline, situation.procedure),
        date=Names(situation).day(late.due),
        days=late.days,
        cite=late.cite,
    ).resting_on(_article(late.deadline, late.cite, situation))


def describe_deadline(deadline: StartedDeadline, situation: Situation) -> Draft:
    """Say when a mandate expires, or what a deadline is for and what missing it brings."""
    message = _word_deadline(deadline, situation).resting_on(deadline_evidence(deadline, situation))
    is_unreported = message.arguments["has_passed"] and not deadline.days_overdue(situation.day)
    return replace(message, tag=Tag.UNREPORTED) if is_unreported else message


def deadline_evidence(deadline: StartedDeadline, situation: Situation) -> Evidence:
    """Return how a deadline is counted: its article, its first day, and any event that moved it."""
    article = _article(deadline.id, deadline.cite, situation)
    days = days_evidence(situation, deadline.start, deadline.due)
    return days[:1] + _events_setting(deadline.due, situation) + article + days[1:]


def _article(deadline: str, cite: str | None, situation: Situation) -> Evidence:
    is_unchecked = situation.procedure.is_deadline_unchecked(deadline)
    return rule_evidence(situation, deadline.partition(".")[0], cite, is_unchecked=is_unchecked)[:1]


def _events_setting(day: date, situation: Situation) -> Evidence:
    """Return the acts that name ``day`` as that of an election, or as the end of a period."""
    entries = []
    for entry in situation.valid_entries:
        sets_dates = entry.event.kind in ("act", "deadline", "dissolves", "term")
        is_limit = (
            isinstance(entry.what, Scheduled)
            and entry.what.latest
            and entry.what.due.last_day == day
        )
        if is_limit or (sets_dates and day in vars(entry.what).values()):
            entries.append(entry)
    return event_evidence(situation, *entries)


def _word_deadline(deadline: StartedDeadline, situation: Situation) -> Draft:
    procedure, names, mandate = situation.procedure, Names(situation), situation.state.mandate
    arguments: dict[str, Argument] = {"date": names.day(deadline.due), "cite": deadline.cite}
    arguments["has_passed"] = deadline.due < (situation.requested_day or situation.day)
    arguments |= sanction_arguments(time_limit(deadline, situation), procedure)
    if mandate and is_mandate(deadline, situation):
        mandate_rule = procedure.steps[mandate.step].mandates[mandate.entry]
        is_extended = (
            mandate_rule.lasts is not None
            and mandate_rule.lasts.after(mandate.since) < deadline.due
        )
        period = (
            mandate_rule.extension.up_to if mandate_rule.extension and not is_extended else None
        )
        who, extension = names.known_person(mandate.nominee), format_period(period)
        return draft("next-mandate", who=who, extension=extension, **arguments)
    # A start that was passed over is dated by the step after it, and so may have been earlier.
    rule = procedure.all_deadlines.get(deadline.id)
    arguments["is_latest"] = rule is not None and rule.from_ in situation.gap.skipped
    arguments["extender"] = None
    for entry in situation.valid_entries:
        if isinstance(entry.what, DeadlineSet) and entry.what.target == deadline.id:
            arguments["extender"] = entry.what.extendable_by
    key = "next-overdue" if deadline.days_overdue(situation.day) else "next-deadline"
    return draft(key, task=deadline_task(deadline.id, procedure), **arguments)


def sanction_arguments(limit: TimeLimit, procedure: Procedure) -> dict[str, Argument]:
    """Return what the message ``next-consequence`` needs to say what missing ``limit`` brings."""
    late = limit.late
    arguments: dict[str, Argument] = dict.fromkeys(("actor", "provided", "following"))
    arguments |= {"consequence": limit.sanction.name.lower(), "is_duty": False}
    if isinstance(late, ActAfterDeadline):
        arguments["actor"] = f"the {late.actor}"
        arguments |= {"provided": late.provided, "is_duty": bool(late.must)}
    elif late in procedure.steps:
        actor = acting_body(procedure, late)
        arguments["actor"] = None if actor == "parliament" else actor
        arguments["following"] = step_label(procedure, late)
    return arguments


def deadline_task(deadline: str, procedure: Procedure) -> str:
    """Return what the deadline with an id is for: *the election of a president*."""
    rule = procedure.all_deadlines.get(deadline)
    if rule and rule.name:
        return rule.name
    if deadline.endswith(MANDATE_SUFFIX):
        return phrase("next-forming")
    return describe_task(procedure, deadline.partition(".")[0])


def describe_start(procedure: Procedure, deadline: Deadline) -> str:
    """Name the events from which, or back from which, a deadline is counted."""
    starts = (deadline.from_ or deadline.before or "", *deadline.or_from)
    return join(dict.fromkeys(_describe_milestone(procedure, start) for start in starts), "or")


def _describe_milestone(procedure: Procedure, milestone: str) -> str:
    describe = partial(phrase, "constitution-moment")
    kind, _, office = milestone.partition(" of ")
    if office:
        definition = procedure.offices[office]
        return describe(kind=kind, name=definition.plain or definition.name)
    name, _, ballot = milestone.partition(".")
    if ballot and procedure.steps[name].ballots[1:]:
        ordinal = ballot_label(procedure.steps[name], ballot)
        return describe(kind="ballot", name=ordinal, step=step_label(procedure, name))
    if name in procedure.steps or name in procedure.milestones:
        return step_label(procedure, name)
    if name in procedure.motions:
        return step_label(procedure, motion_key(name))
    if name in procedure.ends:
        return describe(kind=f"end_{procedure.ends[name].end}", name=name.replace("_", " "))
    return describe(kind=name, name=name)


def ballot_label(step: Step, ballot: str) -> str:
    """Return the word before "ballot": its id, or its place if an outline has only numbered it."""
    if not ballot.startswith("ballot_"):
        return ballot.replace("_", " ")
    return phrase("law-ordinal", ordinal=[item.id for item in step.ballots].index(ballot) + 1)


def describe_setting(entry: Entry, situation: Situation) -> Draft | None:
    """Return the news that ``entry`` has set a date; None if that is no date to come any more."""
    for due in scheduled_dates(situation):
        if entry in due.draft.entries:
            day = format_due(due.day, due.precision, situation.day)
            return replace(due.draft, key="next-set").amend(day=day)
    return None


def scheduled_dates(situation: Situation) -> list[UpcomingDate]:
    """Return the dates that the record has scheduled, also those past, the earliest first."""
    dates = []
    for entry in situation.schedule:
        if not isinstance(event := entry.what, Scheduled):
            continue
        if event.what == "election" and event.latest and situation.state.dissolution:
            continue  # the term has been cut short
        day, precision, is_day = (
            event.due.last_day,
            event.due.precision,
            event.due.precision == "day",
        )
        # The last lawful day, years ahead, is no date that anybody would print.
        is_far = is_day and event.latest and day > situation.day + YEAR
        message = draft(
            "next-scheduled",
            entry,
            what=event.what.replace(" ", "_"),
            title=event.title,
            date=format_due(day, "month" if is_far else precision, situation.day),
            is_day=is_day,
            is_latest=event.latest,
        ).taking(Aspect.DUE)
        subject, is_fixed = event.title or "", is_day and not event.latest
        dates.append(
            UpcomingDate(day, event.what, subject, message, situation, is_fixed, precision)
        )
    return sorted(dates, key=lambda due: due.day)


def implied_dates(situation: Situation) -> Iterator[UpcomingDate]:
    """Yield the dates that follow from an election, a dissolution or a term of office."""
    names, state, entry = Names(situation), situation.state, situation.basis.get(Subject.ELECTION)
    if entry and isinstance(entry.what, Election) and (day := entry.what.first_sitting):
        message = draft("next-first-sitting", entry, date=names.day(day))
        yield UpcomingDate(day, "first sitting", "", message, situation, is_fixed=True)
    if state.dissolution and (day := state.dissolution.election_due):
        is_set = any(getattr(entry.what, "election", None) == day for entry in situation.entries)
        message = draft("next-election-due", date=names.day(day), is_set=is_set).resting_on(
            _events_setting(day, situation) or _election_limit(situation, state.dissolution, day)
        )
        is_superseded = not is_set and find_election_ahead(situation).day
        if not (is_superseded or find_stayed_dissolution(situation)):
            yield UpcomingDate(day, "election", "", message, situation, is_fixed=is_set)
    for office, day in state.term_ends.items():
        message = draft("next-term", office=names.office(office)).resting_on(
            _events_setting(day, situation)
        )
        yield UpcomingDate(day, "term", office, message, situation, is_fixed=True)


def _election_limit(situation: Situation, dissolution: Dissolution, due: date) -> Evidence:
    """Return how the day by which an election is ``due`` follows from a ``dissolution``."""
    end = situation.procedure.ends.get(dissolution.end)
    article = rule_evidence(situation, cite=end.cite if end else None)
    return days_evidence(situation, dissolution.since, due) + article
