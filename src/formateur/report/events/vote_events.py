"""Votes as news: how a ballot or a sitting ended, who stands, and when a vote is called."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from itertools import takewhile

from formateur.constitution.consequences import VotePurpose, is_formality, purpose_of
from formateur.constitution.step_text import step_label, verb_phrase
from formateur.formatting import past_tense
from formateur.record import events
from formateur.record.derived.ministers import count_ministers, ministers_in
from formateur.record.events import ConfidenceVote
from formateur.record.events.votes import Announcement
from formateur.record.model.event import EventBody
from formateur.record.situation import Situation, eve_of
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import Argument, phrase
from formateur.report.document.sections import Sentence, Tag
from formateur.report.events.items import Development, EventDay, News, Weight, news_item
from formateur.report.wording.drafts import Draft, compose
from formateur.report.wording.fact_evidence import event_evidence, rule_evidence
from formateur.report.wording.naming import Names
from formateur.voting.evaluation import quotas_of
from formateur.voting.tally import Figure


def vote_arguments(situation: Situation, step: str) -> dict[str, Argument]:
    """Return the message arguments that describe a vote: its body, purpose, office and task."""
    procedure = situation.procedure
    element = procedure.elements.get(step)
    chamber = procedure.chambers[procedure.chamber_of(element)] if element else None
    return {
        "body": chamber.plain if chamber else None,
        "purpose": purpose_of(procedure, step),
        "office": Names(situation).office(getattr(element, "fills", None)),
        "task": verb_phrase(procedure, step),
    }


def describe_ballot(ballot: RecordedBallot, situation: Situation) -> Sentence:
    """Say how one ballot or lost sitting ended, with its date and figures."""
    return compose(situation, [_ballot_draft(ballot, situation)])[0]


def ballot_news(ballot: RecordedBallot, situation: Situation) -> News:
    """Return the news item for a sitting's last ballot."""
    procedure = situation.procedure
    fills = getattr(procedure.elements.get(ballot.step), "fills", None)
    weight = Weight.GOVERNMENT if procedure.is_on_government(fills) else Weight.VOTE
    if is_formality(procedure, ballot.step) and ballot.recorded == "passed":
        weight = Weight.FORMALITY
    news = News(weight, _sitting_draft(ballot, situation), ballot)
    is_sitting = getattr(procedure.elements.get(ballot.step), "form", "sitting") == "sitting"
    is_on_government = purpose_of(procedure, ballot.step) in ("censure", "confidence")
    if ballot.recorded == "passed" and is_sitting and not is_on_government:
        return news.reporting(Development.ELECTED, ballot.elected or ballot.candidate)
    return replace(news, is_crisis=is_on_government and ballot.step not in procedure.steps)


def _sitting_draft(ballot: RecordedBallot, situation: Situation) -> Draft:
    """Return one sentence for the whole sitting that ``ballot`` ended.

    If the quorum was lost after a failed ballot, it reports that ballot and the walkout. If several
    candidates were rejected in turn, it reports the strongest. Otherwise it reports ``ballot``, and
    says whether its candidate had failed earlier that day.
    """
    failed = [
        other
        for other in situation.ballots
        if (other.day, other.recorded) == (ballot.day, "failed")
    ]
    lost = [other for other in failed if other.step == ballot.step and other.held]
    chosen = _ballot_draft(ballot, situation)
    if ballot.recorded == "no_quorum" and lost:
        chosen = _ballot_draft(lost[0], situation)
        return replace(chosen, key="news-walkout", entries=(*chosen.entries, ballot.entry))
    if ballot.recorded == "failed" and len({other.candidate for other in lost} - {None}) > 1:
        best = max(lost, key=lambda other: figure_used(other.tally.in_favour) or 0)
        others = (other.entry for other in lost if other is not best)
        return replace(_ballot_draft(best, situation), key="news-all-rejected").telling(*others)
    rejected = {other.candidate for other in failed} - {None}
    return chosen.amend(is_retry=ballot.candidate in rejected or ballot.elected in rejected)


def _ballot_draft(ballot: RecordedBallot, situation: Situation) -> Draft:
    """Report one ballot: choose its message, and fill in the names and figures."""
    names, procedure = Names(situation), situation.procedure
    subject, rival = _contenders(ballot)
    if getattr(procedure.elements.get(ballot.step), "constructive", False):
        subject = None  # the ballot names the successor, and not whose government is at stake
    who = names.known_person(subject or _government_at(ballot, situation))
    purpose = purpose_of(procedure, ballot.step)
    arguments = {
        **vote_arguments(situation, ballot.step),
        **_ballot_figures(ballot, purpose, subject, rival),
        "date": names.date_of(ballot.entry),
        "who": who,
        "deed": past_tense(verb_phrase(procedure, ballot.step, who)),
        "rival": None,
        "is_retry": False,
    }
    is_contest = len(ballot.tally.votes) > 1 or who is None
    key = _ballot_key(ballot, purpose, is_contest=is_contest)
    form = getattr(procedure.elements.get(ballot.step), "form", "sitting")
    if ballot.recorded in ("no_quorum", "void"):
        arguments["who"] = None
    elif form != "sitting":  # parliament has not voted
        key = "news-consulted"
        arguments |= {"form": form, "is_passed": ballot.recorded == "passed"}
    elif ballot.recorded == "passed":
        arguments["rival"] = names.known_person(rival)
    elif purpose == "confidence" and who and _is_on_proposed_cabinet(ballot, situation):
        key = "news-confidence-refused"
    evidence = event_evidence(situation, ballot.entry)
    gives_quorum = ballot.recorded == "no_quorum" and arguments["present"]
    if gives_quorum or (arguments["yes"] and arguments["needed"]):
        evidence += rule_evidence(situation, ballot.step, ballot.rule.cite)
    message = Draft(key, arguments, (ballot.entry,), Tag.BALLOT, evidence=evidence)
    return _with_ministers(message, ballot, situation)


def _with_ministers(message: Draft, ballot: RecordedBallot, situation: Situation) -> Draft:
    """Reword the ``message`` on a vote that adds to a cabinet, or leaves posts open."""
    step = situation.procedure.steps.get(ballot.step)
    is_decided = ballot.recorded in ("passed", "failed")
    if step is None or step.votes_on != "each minister" or not is_decided:
        return message
    is_passed = ballot.recorded == "passed"
    approved, proposed = ministers_in(ballot.entry)
    since = situation.government.appointed
    is_in_office = since is not None and since < ballot.day and not situation.awaits_government
    if is_in_office and not eve_of(ballot.day, situation).awaits_government:
        message = replace(message, key="news-more-ministers")
        message = message.amend(is_passed=is_passed, number=approved, approved=None, proposed=None)
        count = count_ministers(situation, ballot.entry)
        if count is None or count.proposed is None:
            return message
        total = message.amend(approved=count.approved, proposed=count.proposed)
        return total.resting_on(event_evidence(situation, *count.ballots))
    if is_passed and approved and proposed and approved < proposed:
        message = replace(message, key="news-some-ministers")
        return message.amend(approved=approved, proposed=proposed)
    return message


def _is_on_proposed_cabinet(ballot: RecordedBallot, situation: Situation) -> bool:
    """Return whether a ballot was about a cabinet that had not taken office by then."""
    if ballot.step not in situation.procedure.steps:
        return False
    person = ballot.candidate or _government_at(ballot, situation)
    eve = eve_of(ballot.day, situation)
    if eve.government.acting and person == eve.nominee:
        return True  # also if the nominee is the caretaker, whose old cabinet is not at stake
    return person not in (eve.government.head, situation.government.head)


def _contenders(ballot: RecordedBallot) -> tuple[str | None, str | None]:
    """Return whom a ballot was about, and their strongest rival."""
    votes = ballot.tally.votes
    ranked = sorted(votes, key=lambda person: -(votes[person].used or 0))
    subject = ballot.elected or ballot.candidate or next(iter(ranked), None)
    return subject, next((person for person in ranked if person != subject), None)


def _ballot_figures(
    ballot: RecordedBallot, purpose: VotePurpose, subject: str | None, rival: str | None
) -> dict[str, Argument]:
    """Return the message arguments for a ballot's votes and thresholds."""
    tally, quotas = ballot.tally, quotas_of(ballot.rule, ballot.composition)
    votes = figure_used(tally.votes.get(subject or "") or tally.in_favour)
    needed = None if quotas.at_full_attendance else quotas.in_favour
    against = figure_used(tally.votes[rival] if rival else tally.against) or None
    # A number that was reached does not explain a defeat: another threshold was missed.
    # It does give the margin of a censure at which only the votes in favour are counted.
    gives_margin = purpose == "censure" and ballot.recorded == "passed" and not against
    if needed and (votes or 0) >= needed and not gives_margin:
        needed = None
    return {
        "yes": votes,
        "no": against,
        "needed": needed or None,
        "present": figure_used(ballot.present),
        "quorum": ballot.quorum,
        "blocking": None if quotas.against_at_most is None else quotas.against_at_most + 1,
    }


def _ballot_key(ballot: RecordedBallot, purpose: VotePurpose, *, is_contest: bool) -> str:
    """Choose the message for a ballot by its outcome and by what it was about."""
    is_passed = ballot.recorded == "passed"
    if ballot.recorded in ("no_quorum", "void"):
        return "news-no-quorum" if ballot.recorded == "no_quorum" else "news-void"
    if purpose == "censure":
        return "news-toppled" if is_passed else "news-survived"
    if purpose == "confidence":
        return "news-confidence-won" if is_passed else "news-confidence-lost"
    if is_passed:
        return "news-passed"
    if purpose == "motion":
        return "news-motion-failed"
    return "news-nobody-elected" if is_contest else "news-rejected"


def figure_used(figure: Figure | None) -> int | None:
    """Return the number that is used of a ``figure``, if there is one."""
    return figure.used if figure else None


def _nominee_at(ballot: RecordedBallot, situation: Situation) -> str | None:
    """Return who had last been named to lead, if ``ballot`` was on that nominee."""
    procedure = situation.procedure
    step = procedure.steps.get(ballot.step)
    if step is None or step.votes_on != "nominee" or step.fills != procedure.leading_office:
        return None
    nominee = None
    for entry in takewhile(lambda entry: entry.key != ballot.entry.key, situation.valid_entries):
        if isinstance(entry.what, events.Act) and entry.what.gives_mandate(procedure):
            nominee = entry.what.whom
    return nominee


def _government_at(ballot: RecordedBallot, situation: Situation) -> str | None:
    """Return whose government a vote was on, where the record names nobody with it."""
    purpose = purpose_of(situation.procedure, ballot.step)
    if purpose in ("office", "motion"):
        return _nominee_at(ballot, situation)
    eve = eve_of(ballot.day, situation)
    if purpose == "censure" or ballot.step not in situation.procedure.steps:
        return _head_before(ballot.day, eve)
    for entry in reversed(situation.valid_entries):
        event, step = entry.what, getattr(entry.what, "step", None)
        fills = getattr(situation.procedure.steps.get(step or ""), "fills", None)
        if entry.day > ballot.day or not situation.procedure.is_on_government(fills):
            continue
        if isinstance(event, events.Act) and event.whom:
            return event.whom
        if isinstance(event, events.HeldBallot) and (event.elected or event.candidate):
            return event.elected or event.candidate
    return eve.government.head


def _head_before(day: date, eve: Situation) -> str | None:
    """Return who led the government when a ``day`` began."""
    heads = eve.state.heads
    # A period's first day is its own eve, and by its end the head may be gone, or succeeded.
    if len(heads) > 1 and heads[-1].since == day:
        return heads[-2].who
    if eve.day == day and not eve.government.head:
        return eve.government.cabinet.under
    return eve.government.head


def candidate_news(today: EventDay, event: EventBody) -> Iterator[News]:
    """Yield the news in a nomination, a withdrawal, or the calling of a vote."""
    names, procedure = today.names, today.procedure
    match event:
        case events.PutForward() if who := names.known_person(event.candidate):
            office = _office_at(today, event.step)
            by = names.parties(event.by) or None
            weight = Weight.MINOR if _is_in_race(today, event) else Weight.PLEDGE
            yield news_item(weight, "nominated", who=who, by=by, office=office)
        case events.Withdrawn() if who := names.known_person(event.candidate):
            has_mandate = today.eve.nominee == event.candidate
            weight = Weight.MINOR if _is_in_race(today, event) else Weight.PROCEDURE
            if has_mandate:
                weight = Weight.MANDATE
            yield news_item(
                weight,
                "withdrew",
                who=who,
                office=_office_at(today, event.step),
                has_mandate=has_mandate,
                why=event.why,
            )
        case events.Call():
            vote, day = step_label(procedure, event.step), names.day(event.sitting)
            yield news_item(Weight.PROCEDURE, "called", vote=vote, day=day, cancels=event.cancels)
        case Announcement(ends=str(ends)):
            vote = step_label(procedure, event.step)
            news = news_item(Weight.GOVERNMENT, "motion-ended", vote=vote, ends=ends)
            yield replace(news, is_crisis=True)
        case events.Attempts():
            arguments = vote_arguments(today.situation, event.step)
            yield news_item(Weight.PROCEDURE, "attempts", number=event.failed, **arguments)
        case Announcement() if event.by:
            vote, by = step_label(procedure, event.step), names.parties(event.by)
            yield news_item(Weight.VOTE, "tabled", vote=vote, by=by)
        case Announcement():
            vote = step_label(procedure, event.step)
            yield news_item(Weight.PROCEDURE, "called", vote=vote, day=None, cancels=False)
        case ConfidenceVote(outcome=None):
            vote, when = (
                phrase("news-confidence-vote", motion=event.motion),
                today.format_day(event.sitting),
            )
            yield news_item(Weight.PROCEDURE, "called", vote=vote, day=when, cancels=False)


def _office_at(today: EventDay, step: str | None) -> str:
    return today.names.office(getattr(today.procedure.steps.get(step or ""), "fills", None))


def _is_in_race(today: EventDay, event: events.PutForward | events.Withdrawn) -> bool:
    """True if ``event`` is about who leads a government that is awaited."""
    return today.situation.awaits_government and event.is_for_government(today.procedure)
