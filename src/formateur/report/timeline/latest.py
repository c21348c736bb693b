"""The latest events that a report has not told otherwise."""

from collections.abc import Iterable
from datetime import date
from itertools import takewhile

from formateur.analysis.assessment import assess
from formateur.record import events
from formateur.record.derived.bargaining import ends_proposal
from formateur.record.derived.election_counts import is_result
from formateur.record.model.event import Entry
from formateur.record.situation import Situation
from formateur.report.document.messages import phrase
from formateur.report.document.sections import Chronology, DatedLine, Section, told_in
from formateur.report.events.dispute_events import announces_date
from formateur.report.events.selection import has_returned_mandate
from formateur.report.events.vote_events import vote_arguments
from formateur.report.timeline.event_lines import EventLineWriter
from formateur.report.wording.fact_evidence import amendment_evidence, event_evidence
from formateur.report.wording.naming import Names

LATEST_DAYS, MAX_LATEST = 14, 3
# These read the same on any day, which saves replaying the record up to theirs.
SELF_CONTAINED = (events.Incident, events.Contact, events.Talks, events.PutForward, events.Call)


def latest_section(situation: Situation, said: Iterable[Section | None]) -> Chronology:
    """Return up to three events of the last fortnight that are not ``said``, the latest first."""
    told = told_in(*said)
    by_day = _recent_entries(situation, told)

    lines: list[DatedLine] = []
    for day in sorted(by_day, reverse=True):
        untold = [entry for entry in by_day[day] if not _is_told(entry, told, situation)]
        untold = [entry for entry in untold if _is_still_news(entry, situation)]
        if not untold:
            continue
        then = situation
        if day < situation.day and not all(
            isinstance(item.what, SELF_CONTAINED) for item in untold
        ):
            then = situation.on(day, known=situation.known)
        for line in EventLineWriter(then, by_day[day]).plain_lines(untold):
            lines.append(DatedLine(day, Names(situation).date_of(line.entry), line.sentences))
        if len(lines) >= MAX_LATEST:
            break
    return Chronology("latest", phrase("brief-title", topic="latest"), tuple(lines[:MAX_LATEST]))


def _recent_entries(situation: Situation, told: set[object]) -> dict[date, list[Entry]]:
    """Return the fortnight's entries by day, less those that only announce a date already told."""
    dated = [entry for entry in situation.valid_entries if isinstance(entry.what, events.Scheduled)]
    dated = [entry for entry in dated if _is_told(entry, told, situation)]
    by_day: dict[date, list[Entry]] = {}
    for entry in situation.valid_entries:
        is_recent = (situation.day - entry.day).days <= LATEST_DAYS
        # What a record's first day holds was mostly said before it.
        if is_recent and entry.day > situation.period.begins and not announces_date(entry, dated):
            by_day.setdefault(entry.day, []).append(entry)
    return by_day


def _is_told(entry: Entry, told: set[object], situation: Situation) -> bool:
    evidence = event_evidence(situation, entry)
    for rule in situation.procedure.amendments:  # a ruling is also told as the rule that it made
        if rule.id == getattr(entry.what, "applies", None):
            evidence += amendment_evidence(situation, rule)
    return any(item.identity in told for item in evidence)


def _is_still_news(entry: Entry, situation: Situation) -> bool:
    """False if ``entry`` has been overtaken, and for what the lead or the footer tells."""
    later = [
        item.what
        for item in takewhile(lambda item: item is not entry, reversed(situation.valid_entries))
    ]
    match entry.what:
        case events.HeldBallot(step=step):
            steps = [item.step for item in later if isinstance(item, events.HeldBallot)]
            return not any(_is_same_vote(step, other, situation) for other in steps)
        case events.Act(outcome="returned" | "lapsed"):
            return True  # what was tried next does not undo a failure
        case events.Talks(do="end") as talks if _ends_with_mandate(talks, entry.day, situation):
            return False  # the act of that day tells it
        case events.Talks() | events.Suspension() | events.Act():
            return not any(type(item) is type(entry.what) for item in later)
        case events.Agreement():
            return entry.what not in later  # the same deal may be signed days after it was struck
        case events.PutForward(candidate=who) if who in (situation.nominee, _candidate(situation)):
            return False  # the lead is about them
        case events.Withdrawn() as withdrawal if has_returned_mandate(
            withdrawal, situation.on(entry.day, known=situation.known)
        ):
            return False  # the act of that day tells it
        case events.Withdrawn() | events.PutForward():
            return not any(isinstance(item, events.HeldBallot) for item in later)
        case events.Commit() | events.Change():
            return any(active.latest == entry for active in situation.commitments.values())
        case events.Call(cancels=False):
            return any(
                sitting.entry == entry and sitting.day >= situation.day
                for sitting in situation.sittings
            )
    return not (isinstance(entry.what, events.Dispute | events.Settlement) or is_result(entry.what))


def _ends_with_mandate(talks: events.Talks, day: date, situation: Situation) -> bool:
    """True if ``talks`` end a mere proposal, on the ``day`` on which a mandate ends."""
    acts = (entry.what for entry in situation.valid_entries if entry.day == day)
    procedure = situation.procedure
    has_ended = any(isinstance(act, events.Act) and act.ends_mandate(procedure) for act in acts)
    return has_ended and ends_proposal(talks, situation)


def _candidate(situation: Situation) -> str | None:
    vote = assess(situation).vote
    return vote.person if vote and vote.has_contender else None


def _is_same_vote(first: str, second: str, situation: Situation) -> bool:
    """True if two steps read alike, as do one chamber's votes on a programme and on ministers."""
    if first == second:
        return True
    one, other = vote_arguments(situation, first), vote_arguments(situation, second)
    return one["body"] == other["body"] and one["purpose"] == other["purpose"] == "confidence"
