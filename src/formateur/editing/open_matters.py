"""What was due and has no outcome on record. The inbox lists it; "Nothing else" asks about it.

Sweden's parliament was called to vote on 18 January 2019. Somebody who says on the 20th that
nothing else has happened may mean that the vote was not held, or may have overlooked it. So they
first enter its outcome, or say that it did not happen, which their event then keeps.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple, get_args

from formateur.analysis.findings.time_limits import is_mandate
from formateur.analysis.goals.pending_votes import votes_to_government
from formateur.constitution.consequences import purpose_of
from formateur.constitution.deadlines import StartedDeadline
from formateur.constitution.step_text import step_label
from formateur.errors import FormateurError, UnknownNameError
from formateur.formatting import capitalize, format_date
from formateur.record.events import Call, ConfidenceVote, HeldBallot, Scheduled, SeatsHeld
from formateur.record.events.governments import CompleteRecord, MatterKind
from formateur.record.model.event import Entry
from formateur.record.model.ranges import ONE_DAY
from formateur.record.situation import Situation, awaited_election
from formateur.record.state.held_votes import HeldVote
from formateur.record.state.situation_parts import Sitting
from formateur.storage.inbox import complete_until, item_id, read_inbox

# By what was due, the kinds of event which show that it is over, although they do not tell it.
OVERTAKEN_BY = {
    "first sitting": ("ballot", "government"),
    "confidence vote": ("government", "dissolves", "election"),
    "handover": ("government", "head_of_state"),
    "presidential election": ("head_of_state",),
}


class OpenMatter(NamedTuple):
    """A date without an outcome.

    ``kind`` is ``vote``, ``mandate``, ``deadline``, ``oath`` (after a won vote) or what is due.
    """

    day: date
    kind: str
    what: Scheduled | ConfidenceVote | Sitting | StartedDeadline | HeldVote

    @property
    def is_optional(self) -> bool:
        """True if a desk may choose not to follow it, since no later answer depends on it."""
        return isinstance(self.what, Scheduled) and self.kind not in ("election", "confidence vote")

    def describe(self, situation: Situation) -> str:
        """Say what vote, election or mandate was due, and when."""
        day = format_date(self.day)
        if isinstance(self.what, Scheduled) and self.what.title:  # which may be a plural
            return f"The date for {self.what.title} was {self.what.due.describe()}."
        if isinstance(self.what, Scheduled):
            return f"{capitalize(self.what.label)} was due {self.what.when.removeprefix('due ')}."
        if isinstance(self.what, ConfidenceVote):
            return f"A sitting was called for {day}: {label_of_test(self.what)}."
        if isinstance(self.what, Sitting):
            vote = step_label(situation.procedure, self.what.step)
            return f"A sitting was called for {day}: {vote}."
        mandate = situation.state.mandate
        holder = f" of {situation.name(mandate.nominee)}" if mandate and mandate.nominee else ""
        return f"The mandate{holder} was to end on {day}."


def label_of_test(vote: ConfidenceVote) -> str:
    """Return what a sentence calls a ``vote`` on the government's survival."""
    if vote.matter:
        return f"the vote on {vote.matter}"
    return "the vote of no confidence" if vote.motion == "censure" else "the vote of confidence"


def id_of_date(event: Scheduled) -> str:
    """Return the id under which the inbox keeps that a date was dismissed."""
    return item_id(event.due.last_day, event.what, event.title)


class OpenMattersError(FormateurError):
    """The question what came of some ``matters``; the kinds ``denied`` are answered already.

    Each surface asks it in its own way, and then enters the event again with more kinds denied.
    """

    def __init__(
        self, matters: Sequence[OpenMatter], denied: Sequence[str], situation: Situation
    ) -> None:
        self.matters, self.denied, self.situation = matters, denied, situation
        listed = "\n".join(matter.describe(situation) for matter in matters)
        super().__init__(
            f"first say what came of this, which has no outcome on record:\n{listed}\n"
            "Either something came of it, which must be added first, or it did not happen."
        )

    @property
    def all_kinds(self) -> list[str]:
        """The answer that none of it happened."""
        return list(dict.fromkeys([*self.denied, *(matter.kind for matter in self.matters)]))


def open_matters(latest: Situation, today: date) -> list[OpenMatter]:
    """Return the dates, called votes and deadlines before ``today`` that lack an outcome.

    The oldest comes first.
    """
    matters = [*_dates(latest), *_sittings(latest), *_called_tests(latest)]
    for deadline in latest.deadlines:
        if not deadline.is_running_on(today) or deadline.days_overdue(latest.day):
            continue
        if is_mandate(deadline, latest):
            matters.append(OpenMatter(deadline.due, "mandate", deadline))
        elif not _is_moot(deadline, latest):
            matters.append(OpenMatter(deadline.due, "deadline", deadline))
    return sorted((item for item in matters if item.day < today), key=lambda item: item.day)


def open_questions(latest: Situation, today: date) -> list[OpenMatter]:
    """Return what must be answered before somebody says that nothing else happened until ``today``.

    A vote or a mandate of that very day would be gone the day after; another date stays. With
    no other step due, a won vote raises the question whether the government has taken office.
    """
    matters = []
    for matter in open_matters(latest, today + ONE_DAY):
        if matter.day < today or not isinstance(matter.what, Scheduled):
            matters.append(matter)
    won = _won_vote(latest)
    is_step_due = any(not isinstance(matter.what, Scheduled) for matter in matters)
    if won and not is_step_due and complete_until(latest.polity) < today:
        matters.append(OpenMatter(won.day, "oath", won))
    return sorted(matters, key=lambda matter: matter.day)


def _dates(latest: Situation) -> Iterator[OpenMatter]:
    """Yield the dates that are set, and the election that must follow a dissolution."""
    recorded = last_event_day([entry for entry in latest.entries if not entry.overlay])
    election = awaited_election(latest)
    for entry in latest.schedule:
        event = entry.what
        if not isinstance(event, Scheduled) or _is_overtaken(event, latest):
            continue
        if event.what == "election" and event.latest and election:
            continue  # the term has been cut short
        if entry.overlay or event.due.last_day > recorded:  # the library tells its own outcomes
            yield OpenMatter(event.due.last_day, event.what, event)
    if election and election.entry is None:  # a dissolution has set it, and no event
        event = Scheduled.model_validate({"what": "election", "due": str(election.day)})
        yield OpenMatter(election.day, "election", event)


def _is_overtaken(due: Scheduled, latest: Situation) -> bool:
    """True if an added event shows that what was ``due`` is over. Other news settles nothing."""
    kinds = OVERTAKEN_BY.get(due.what, ())
    is_on_president = due.what == "presidential election"
    if is_on_president and latest.is_presidential:
        kinds += ("government",)
    for entry in latest.polity.added:
        if not due.due.first_day <= entry.day <= latest.day:
            continue
        if entry.event.kind in kinds:
            return True
        if is_on_president and isinstance(entry.what, HeldBallot):
            step = latest.procedure.steps.get(entry.what.step)
            if step and step.fills and step.fills == latest.procedure.head_of_state_office:
                return True
    return False


def _is_moot(deadline: StartedDeadline, latest: Situation) -> bool:
    """True if a later step has overtaken a ``deadline``, or the government it awaits has come."""
    rule, formed = latest.procedure.deadlines.get(deadline.id), latest.state.government_since
    if rule and rule.until in latest.procedure.ends and formed and formed >= deadline.start:
        return True
    return deadline.due < (latest.gap.last_step or date.min)


def _sittings(latest: Situation) -> Iterator[OpenMatter]:
    """Yield the sittings that are called, unless somebody has said that they were not held."""
    vouched = [entry.day for entry in latest.entries if isinstance(entry.what, CompleteRecord)]
    for sitting in (*latest.unreported_sittings, *latest.sittings):
        if sitting.day > max(vouched, default=date.min):
            yield OpenMatter(sitting.day, "vote", sitting)


def _called_tests(latest: Situation) -> Iterator[OpenMatter]:
    """Yield the votes on a budget or on confidence that are called under no rule on record."""
    called: dict[str, OpenMatter] = {}
    for entry in latest.valid_entries:
        called.pop(entry.event.outcome_of or "", None)
        match event := entry.what:
            case ConfidenceVote(outcome=None, sitting=date() as day):
                called[label_of_test(event)] = OpenMatter(day, "confidence vote", event)
            case ConfidenceVote(outcome=str()):
                called.pop(label_of_test(event), None)
            case HeldBallot() | Call():
                motion = purpose_of(latest.procedure, event.step)
                if motion in ("confidence", "censure"):
                    called.pop(label_of_test(ConfidenceVote(motion=motion)), None)
            case CompleteRecord() if "confidence vote" in event.did_not_happen:
                called = {key: item for key, item in called.items() if item.day > entry.day}
            case _ if entry.event.kind in OVERTAKEN_BY["confidence vote"]:
                called.clear()
    yield from called.values()


def _won_vote(latest: Situation) -> HeldVote | None:
    """Return the last vote if it has cleared the way for a government that is still awaited."""
    vote = latest.last_vote
    if vote is None or not latest.awaits_government:
        return None
    if latest.head_elect:
        return vote
    is_won = vote.is_on_government and vote.outcome == "passed" and vote.purpose != "censure"
    is_current = vote.day >= (latest.state.formation_start or date.max)
    if is_won and is_current and not votes_to_government(latest, latest.procedure):
        return vote
    return None


def last_event_day(entries: Sequence[Entry]) -> date:
    """Return the last day on which something happened: not that of a count, or a date to come."""
    days = [date.min]
    for entry in entries:
        if entry.overlay and entry.event.kind not in ("government", "ballot"):
            continue  # a user's news on something else settles nothing
        if not (entry.event.observed or isinstance(entry.what, Scheduled | SeatsHeld)):
            days.append(entry.day)
    return max(days)


def require_outcomes(event: CompleteRecord, before: Situation) -> None:
    """Refuse an ``event`` that passes over a vote, election or mandate that is open ``before`` it.

    Raises
    ------
    OpenMattersError
        If it does not say of each that it did not happen.
    FormateurError
        If it says so of something that was not due.
    """
    matters = [
        item for item in open_questions(before, before.day) if item.kind in get_args(MatterKind)
    ]
    for kind in event.did_not_happen:
        if all(matter.kind != kind for matter in matters):
            day = format_date(before.day)
            raise FormateurError(f"no {kind} awaits an outcome on {day}; leave that answer out")
    unanswered = []
    for matter in matters:
        if matter.kind not in event.did_not_happen and not _is_unfollowed(matter, before):
            unanswered.append(matter)
    if unanswered:
        raise OpenMattersError(unanswered, event.did_not_happen, before)


def require_due(label: str, before: Situation) -> None:
    """Raise `UnknownNameError` unless a date with that ``label`` awaits its outcome."""
    labels = []
    for matter in open_matters(before, date.max):
        if isinstance(matter.what, Scheduled):
            labels.append(matter.what.label)
        elif isinstance(matter.what, ConfidenceVote):
            labels.append(label_of_test(matter.what))
    if label not in labels:
        raise UnknownNameError("date without an outcome", label, labels)


def _is_unfollowed(matter: OpenMatter, situation: Situation) -> bool:
    """True if an editor has said that the desk does not follow ``matter``."""
    if not (isinstance(matter.what, Scheduled) and matter.is_optional):
        return False
    return id_of_date(matter.what) in read_inbox(situation.polity.id).dismissed
