"""What can have come of an open matter: each answer with its form, filled in, and its sentence.

Thailand's no-confidence debate has passed. "Survived" is a motion that has *failed*, so that answer
opens the form ``vote`` with ``on: censure`` and ``outcome: failed``.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date

from formateur.constitution.consequences import purpose_of
from formateur.constitution.deadlines import StartedDeadline
from formateur.constitution.steps import FIRST_SITTING
from formateur.editing.elections import has_upper_house
from formateur.editing.open_matters import OpenMatter, label_of_test
from formateur.formatting import capitalize
from formateur.record.events import ConfidenceVote, Scheduled
from formateur.record.model.ranges import ONE_DAY
from formateur.record.situation import Situation
from formateur.record.state.held_votes import HeldVote
from formateur.record.state.situation_parts import Sitting
from formateur.storage.inbox import complete_until
from formateur.syntax.step_slots import enterable_milestones, voting_steps_for_office

NO_CONFIDENCE = re.compile(r"(?i)no.confidence|censure")
BEFORE_VOTE = re.compile(r"(?i)\bdebate\b")  # which may end in a vote on another day
NOTHING_ELSE = "Nothing else has happened"


@dataclass(frozen=True)
class PossibleOutcome:
    """One answer to the question what came of a date.

    Attributes
    ----------
    form, values
        The name of the form that takes it, and what is known of its fields.
    sentence
        The same for ``formateur add``, with capitals for what is not known; empty if there is none.
    outcome_of
        The label of the date to come that the event settles.
    is_day_known
        False if it may have happened on another ``day``, as before a deadline.
    """

    label: str
    form: str
    day: date
    values: Mapping[str, str] = field(default_factory=dict)
    sentence: str = ""
    outcome_of: str = ""
    is_day_known: bool = True


def possible_outcomes(matter: OpenMatter, latest: Situation, today: date) -> list[PossibleOutcome]:
    """Return the answers on a ``matter`` that can be given ``today``, the usual one first.

    Examples
    --------
    >>> import formateur as fm
    >>> from formateur.editing.open_matters import open_matters
    >>> eve, today = fm.load("Sweden").on("2019-01-17"), date(2019, 1, 21)
    >>> [item.label for item in possible_outcomes(open_matters(eve, today)[0], eve, today)]
    ['Passed', 'Failed', 'Postponed', 'Called off']
    """
    match what := matter.what:
        case Scheduled():
            outcomes = _of_date(what, latest)
        case ConfidenceVote():
            outcomes = _of_test(what, matter.day)
        case Sitting():
            outcomes = _of_sitting(what, latest)
        case HeldVote():
            not_yet = PossibleOutcome("Not yet", "complete", today, sentence=NOTHING_ELSE)
            first_day = max(matter.day, complete_until(latest.polity) + ONE_DAY)
            return [_government("It has taken office", first_day, latest), not_yet]
        case _ if matter.kind == "mandate":
            outcomes = _of_mandate(matter.day, latest)
        case _:
            missed = PossibleOutcome(
                "It was missed", "complete", what.effective_date, {}, NOTHING_ELSE
            )
            outcomes = [_deadline_met(what, latest), missed]
    if matter.day == today and complete_until(latest.polity) < today - ONE_DAY:
        outcomes.append(
            PossibleOutcome("Not yet", "complete", today - ONE_DAY, sentence=NOTHING_ELSE)
        )
    return [outcome for outcome in outcomes if outcome.day <= today]


def _of_date(due: Scheduled, latest: Situation) -> list[PossibleOutcome]:
    day, is_set = due.due.last_day, due.due.precision == "day" and not due.latest
    outcomes = []
    for outcome in _held(due, latest):
        is_day_known = is_set and outcome.is_day_known
        outcomes.append(replace(outcome, outcome_of=due.label, is_day_known=is_day_known))
    sentence = "An election is called for DAY" if due.what == "election" and not due.title else ""
    values = {"what": due.what, "title": due.title or ""}
    outcomes.append(PossibleOutcome("Postponed", "event.scheduled", day, values, sentence))
    if due.what in ("confidence vote", "budget", "referendum", "other"):
        outcomes.append(_note("Called off", day, due.label, "did not take place"))
    return outcomes


def _held(due: Scheduled, latest: Situation) -> list[PossibleOutcome]:
    """Return the answers which say that what was ``due`` has happened."""
    day, procedure, result = due.due.last_day, latest.procedure, "Enter the result"
    match due.what:
        case "election":
            return [PossibleOutcome(result, "election", day, sentence="Election: PARTY SEATS, …")]
        case "upper house election" if has_upper_house(latest):
            no_figures = _note("Held; I have no figures", day, due.label, "took place")
            return [PossibleOutcome(result, "upper_house", day), no_figures]
        case "presidential election":
            office = procedure.head_of_state_office
            if office and voting_steps_for_office(office, procedure):
                return [PossibleOutcome(result, "vote", day, {"on": office, "outcome": "passed"})]
            return [PossibleOutcome(result, "event.elected", day)]
        case "confidence vote":
            # The record has one kind of date for both motions, and tells them apart by its title.
            motion = "censure" if NO_CONFIDENCE.search(due.label) else "confidence"
            answers = _survival(motion, motion, day)
            if not BEFORE_VOTE.search(due.label):
                return answers
            later = [replace(answer, is_day_known=False) for answer in answers]
            return [*later, _note("The vote is still to come", day, due.label, "took place")]
        case "budget":
            return _on_bill("the budget", day)
        case "first sitting" if FIRST_SITTING in enterable_milestones(procedure):
            return [_step_taken("It took place", FIRST_SITTING, day, latest)]
        case "handover":
            other = _note("Something else", day, due.label, "took place")
            return [PossibleOutcome("A new government", "government", day), other]
    return [_note("It took place", day, due.label, "took place")]


def _note(label: str, day: date, subject: str, predicate: str) -> PossibleOutcome:
    text = f"{capitalize(subject)} {predicate}"
    return PossibleOutcome(label, "event.incident", day, {"text": text}, f"Note: {text}", subject)


def _survival(vote: str, motion: str, day: date) -> list[PossibleOutcome]:
    """Return the answers on a ``vote`` whose ``motion`` is one of confidence or of censure."""
    won, lost = ("failed", "passed") if motion == "censure" else ("passed", "failed")
    noun = "a vote of no confidence" if motion == "censure" else "a vote of confidence"
    return [
        PossibleOutcome(
            "Survived", "vote", day, {"on": vote, "outcome": won}, f"The government wins {noun}"
        ),
        PossibleOutcome(
            "Fell", "vote", day, {"on": vote, "outcome": lost}, f"The government loses {noun}"
        ),
    ]


def _on_bill(matter: str, day: date) -> list[PossibleOutcome]:
    form = "event.confidence_vote"
    return [
        PossibleOutcome("The government won", form, day, {"matter": matter, "outcome": "won"}),
        PossibleOutcome("The government lost", form, day, {"matter": matter, "outcome": "lost"}),
    ]


def _of_test(vote: ConfidenceVote, day: date) -> list[PossibleOutcome]:
    label = label_of_test(vote)
    held = _on_bill(vote.matter, day) if vote.matter else _survival(vote.motion, vote.motion, day)
    values = {"motion": vote.motion, "matter": vote.matter or ""}
    return [
        *(replace(outcome, outcome_of=label) for outcome in held),
        PossibleOutcome("Postponed", "event.confidence_vote", day, values),
        _note("Called off", day, label, "did not take place"),
    ]


def _of_sitting(called: Sitting, latest: Situation) -> list[PossibleOutcome]:
    candidate = _name(called.candidate, latest)
    call = {"step": called.step, "candidate": candidate}
    cancellation = call | {"sitting": str(called.day), "cancels": "true"}
    return [
        *_sitting_held(called.step, called.candidate, called.day, latest),
        PossibleOutcome("Postponed", "event.calls", called.day, call),
        PossibleOutcome("Called off", "event.calls", called.day, cancellation),
    ]


def _sitting_held(
    name: str, person: str | None, day: date, latest: Situation
) -> list[PossibleOutcome]:
    """Return the answers on the vote or act with a ``name``, for which a ``person`` may stand."""
    procedure = latest.procedure
    step, purpose = procedure.steps.get(name), purpose_of(procedure, name)
    if name in procedure.milestones or (step and not step.ballots):
        return [_step_taken("It took place", name, day, latest)]
    if purpose == "censure" or (purpose == "confidence" and step is None):
        answers = _survival(name, purpose, day)
        # No sentence tells the rejection of a programme from a motion of no confidence.
        return [replace(answer, sentence="") for answer in answers] if step else answers
    is_on_head = [name] == voting_steps_for_office(procedure.leading_office, procedure)
    track = latest.state.track_at(name)
    candidate = _name(person or (track.nominee if track else None), latest)
    values = {"on": "government" if is_on_head else name, "candidate": candidate}
    outcomes = []
    for outcome, verb in (("passed", "elects"), ("failed", "rejects")):
        sentence = f"Parliament {verb} {candidate or 'NAME'}" if is_on_head else ""
        filled = values | {"outcome": outcome}
        outcomes.append(PossibleOutcome(capitalize(outcome), "vote", day, filled, sentence))
    return outcomes


def _of_mandate(day: date, latest: Situation) -> list[PossibleOutcome]:
    mandate = latest.state.mandate
    assert mandate  # noqa: S101 - else its deadline would be no mandate's
    holder = {"person": _name(mandate.nominee, latest)}
    lapsed, returned = holder | {"change": "lapsed"}, holder | {"change": "returned"}
    outcomes = [
        PossibleOutcome("Ran out", "mandate", day, lapsed, "The mandate runs out"),
        PossibleOutcome(
            "Returned", "mandate", day, returned, "The mandate is returned", is_day_known=False
        ),
        _government("A government was formed", day, latest),
    ]
    rule = latest.procedure.steps[mandate.step].mandates[mandate.entry]
    longest = None
    if rule.extension and rule.lasts:
        longest = rule.extension.up_to.after(rule.lasts.after(mandate.since))
    if rule.extension is None or (longest and longest <= day):
        return outcomes
    extended = holder | {"change": "extended", "until": str(longest or "")}
    sentence = "The mandate is extended until DAY"
    return [PossibleOutcome("Extended", "mandate", day, extended, sentence), *outcomes]


def _government(label: str, day: date, latest: Situation) -> PossibleOutcome:
    head = _name(latest.designated_head, latest)
    sentence = f"{head or 'NAME'} is sworn in"
    return PossibleOutcome(label, "government", day, {"head": head}, sentence, is_day_known=False)


def _deadline_met(deadline: StartedDeadline, latest: Situation) -> PossibleOutcome:
    procedure, label = latest.procedure, "It was met"
    rule = procedure.deadlines.get(deadline.id)
    awaited = ((rule and rule.until) or deadline.id).partition(".")[0]
    step = procedure.steps.get(awaited)
    is_oath = step and not step.ballots and step.fills and step.fills == procedure.leading_office
    if (step and not is_oath) or awaited in procedure.milestones:
        return replace(_step_taken(label, awaited, deadline.due, latest), is_day_known=False)
    if awaited == "election":
        return PossibleOutcome(label, "election", deadline.due, is_day_known=False)
    return _government(label, deadline.due, latest)


def _step_taken(label: str, name: str, day: date, latest: Situation) -> PossibleOutcome:
    """Return the answer that the step or milestone with a ``name`` has taken place."""
    if name in enterable_milestones(latest.procedure):
        sentence = "Parliament holds its first sitting" if name == FIRST_SITTING else ""
        return PossibleOutcome(label, "milestone", day, {"milestone": name}, sentence)
    if latest.procedure.steps[name].ballots:
        return replace(_sitting_held(name, None, day, latest)[0], label=label)
    track = latest.state.track_at(name)
    whom = _name(track.nominee if track else None, latest)
    return PossibleOutcome(label, "event.act", day, {"step": name, "whom": whom})


def _name(person: str | None, latest: Situation) -> str:
    return latest.name(person) if person else ""
