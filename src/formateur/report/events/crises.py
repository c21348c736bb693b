"""How a government ended or survived, as a sentence in the verb of its event."""

from datetime import timedelta
from typing import Literal

from formateur.analysis.findings.finding import RECENT_DAYS
from formateur.formatting import title_in_sentence
from formateur.record.events import (
    CabinetChange,
    ConfidenceVote,
    HeldBallot,
    Notice,
    Resignation,
    TenureChange,
    TenureEvent,
)
from formateur.record.model.event import Entry
from formateur.record.model.fates import Fate
from formateur.record.situation import Situation
from formateur.report.document.messages import Argument, join, phrase
from formateur.report.events.cabinet_events import changes_deal
from formateur.report.events.items import Development, EventDay, News, Weight
from formateur.report.wording.drafts import Draft
from formateur.report.wording.naming import Names


def crisis_news(today: EventDay, entry: Entry) -> News | None:
    """Return the news of how a government or another leader fell, or survived."""
    event, weight = entry.what, Weight.GOVERNMENT
    match event:
        case CabinetChange() if event.fate and not changes_deal(today, event):
            weight = Weight.VOTE
        case ConfidenceVote(outcome=None):
            return None
        case Resignation() if event.offices.keys() - {today.procedure.leading_office}:
            return None
        case Resignation() if _is_long_announced(today, entry):
            weight = Weight.MANDATE  # a successor is the greater news
        case Notice(title=None) if not event.concerns(today.eve.government.head):
            return None
        case TenureEvent():
            pass
        case _:
            return None
    news = News(weight, describe_crisis(entry, today.situation), event=event, is_crisis=True)
    if isinstance(event, Resignation):
        return news.reporting(Development.RESIGNED, event.who)
    return news


def _is_long_announced(today: EventDay, entry: Entry) -> bool:
    """Return whether the resignation ``entry`` was announced more than a week before."""
    setback = today.eve.setback
    if setback is None or setback.fate is not Fate.NOTICE:
        return False
    return (entry.day - setback.entry.day).days > RECENT_DAYS


def describe_crisis(entry: Entry, situation: Situation) -> Draft:
    """Word a `TenureEvent`, a lost ballot or a partner's exit, with its date as seen from a day."""
    event, names = entry.what, Names(situation)
    dates: dict[str, Argument] = {
        "date": names.date_of(entry),
        "other": join(map(names.day, entry.event.reported_days[1:]), "or") or None,
    }
    if isinstance(event, CabinetChange):
        parties = event.group or names.parties(event.parties)
        return Draft("crisis-exit", {"parties": parties, "do": event.do, **dates}, (entry,))
    if isinstance(event, HeldBallot):
        motion: Literal["censure", "confidence"] = (
            "censure" if event.outcome == "passed" else "confidence"
        )
        event = ConfidenceVote(outcome="lost", motion=motion)
    assert isinstance(event, TenureEvent)  # noqa: S101 - no other event has a fate
    then = Names(_before(entry, situation))
    who = names.known_person(event.who) or then.head
    office = title_in_sentence(event.title) if event.title else then.office()
    if not event.title and who == then.head and then.situation.cabinet.status == "acting":
        office = phrase("crisis-acting", office=office)
    key, details = _choose_message(event, situation)
    arguments = {"who": who, "is_head": who == then.head, "office": office, **details, **dates}
    arguments["country"] = event.state or then.country
    return Draft(key, arguments, (entry,))


def _before(entry: Entry, situation: Situation) -> Situation:
    """Return the eve of an event: by its evening a successor may have another title or state."""
    record = situation.polity
    return situation.on(max(entry.day - timedelta(days=1), record.begins))


def _choose_message(event: TenureEvent, situation: Situation) -> tuple[str, dict[str, Argument]]:
    match event:
        case ConfidenceVote():
            return "crisis-vote", _vote_arguments(event, situation)
        case Notice():
            return "crisis-notice", {"is_final": event.final}
        case TenureChange():
            return f"crisis-{event.change}", {"by": event.by}
    return "crisis-resigned", {"why": getattr(event, "why", None)}


def _vote_arguments(vote: ConfidenceVote, situation: Situation) -> dict[str, Argument]:
    ayes, noes, polity = vote.for_government, vote.against_government, situation.polity
    winners, losers = (ayes, noes) if vote.outcome == "won" else (noes, ayes)
    has_two_houses = "upper" in polity.file.chambers
    return {
        "outcome": vote.outcome,
        "motion": vote.motion,
        "matter": vote.matter,
        "house": vote.chamber if has_two_houses or vote.chamber == "upper" else None,
        "ayes": ayes,
        "noes": noes,
        "winners": winners,
        "losers": losers,
        "is_outvoted": winners is not None and losers is not None and winners > losers,
    }
