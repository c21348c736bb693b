"""Precedents: how long parliaments since 1945 waited for a government, and how waits ended."""

from datetime import date, timedelta
from functools import cache
from operator import attrgetter

from formateur.history.waits import Wait, all_waits, library_waits
from formateur.record.catalog.countries import country, country_of
from formateur.record.derived.provenance import steps_on
from formateur.record.model.event import Aspect
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import say
from formateur.report.document.sections import Sentence
from formateur.report.events.cabinet_events import LONG_WAIT
from formateur.report.listings.formations import formation_waits
from formateur.report.wording.count_evidence import days_evidence
from formateur.report.wording.fact_evidence import event_evidence
from formateur.report.wording.naming import Names
from formateur.storage.polities import library_polity

NOTABLE = 90  # days below which an earlier wait is no precedent


@cache
def hung_parliament_waits() -> tuple[Wait, ...]:
    """Return how long each hung parliament since 1945 waited for a government or an election."""
    return tuple(wait for wait in all_waits() if wait.is_precedent)


def comparable_parliaments() -> list[Wait]:
    """Return the waits of hung parliaments in ParlGov, a sample without selection bias."""
    return [wait for wait in hung_parliament_waits() if wait.is_in_parlgov]


def is_awaiting_government(situation: Situation) -> bool:
    """True if the first government after an election is waited for, as far as the record goes."""
    is_on_record = situation.day <= situation.period.ends
    return situation.follows_election and not situation.state.is_dissolved and is_on_record


def longest_wait(situation: Situation) -> Sentence | None:
    """Compare a wait of more than two months with the country's longest that had ended by then."""
    days = situation.days_since_election
    if not is_awaiting_government(situation) or days < LONG_WAIT:
        return None
    code = country_of(situation.period.header.constitution)
    recorded = library_waits(country(code).slug) if code else ()
    own = [wait for wait in recorded if wait.is_precedent and wait.end_day <= situation.day]
    longest = max((wait for wait in own if wait.is_governed), key=attrgetter("days"), default=None)
    if longest is None or longest.days < NOTABLE:
        return None
    if (situation.day - longest.election).days <= days:
        return None  # this very wait, which ended when a cabinet took office before its vote
    if any(not wait.is_governed and wait.election > longest.election for wait in own):
        return None  # since then a wait has ended in a new election, which is the longer story
    return say(
        "brief-precedent",
        days_evidence(situation, longest.election, longest.end_day)
        + event_evidence(situation, *steps_on(situation, longest.end_day)[:1], aspect=Aspect.START),
        is_record=days > longest.days,
        days=longest.days,
        year=str(longest.election.year),
    )


def _elects_president(situation: Situation, step_id: str) -> bool:
    step = situation.procedure.steps.get(step_id)
    return step is not None and step.kind == "ballots" and step.fills == "president"


def last_presidential_wait(situation: Situation) -> Sentence | None:
    """Say how long the country last took to elect a president, if one is awaited."""
    is_awaited = any(_elects_president(situation, track.step) for track in situation.state.tracks)
    if not is_awaited or not (code := country_of(situation.period.header.constitution)):
        return None
    polity = library_polity(country(code).slug)
    for days in reversed(polity.ranges):
        if not days.is_day_by_day or days.begins > situation.day:
            continue
        end = polity.on(min(situation.day, days.until or date.max))
        for ballot in reversed(end.ballots):
            if ballot.recorded == "passed" and _elects_president(end, ballot.step):
                return _describe_presidential_wait(ballot, end.on(ballot.day))
    return None


def _describe_presidential_wait(ballot: RecordedBallot, situation: Situation) -> Sentence | None:
    """Count from the day on which the office fell open, else from the general election."""
    lengths = (
        vacancy["days"]
        for vacancy in formation_waits(situation.period)
        if (vacancy["waited_for"], vacancy["to"]) == ("president", ballot.day.isoformat())
    )
    days = next(lengths, situation.days_since_election)
    if days < NOTABLE:
        return None
    votes = {person: figure.used or 0 for person, figure in ballot.tally.votes.items()}
    president = Names(situation).person(ballot.candidate or max(votes, key=votes.__getitem__))
    return say(
        "brief-last-president",
        event_evidence(situation, ballot.entry)
        + days_evidence(situation, ballot.day - timedelta(days=days), ballot.day),
        who=president,
        year=str(ballot.day.year),
        days=days,
    )
