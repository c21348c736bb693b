"""Which news of a crisis a lead tells. A fall, or a vote survived, stays news for a week."""

from collections.abc import Sequence
from datetime import date, timedelta

from formateur.analysis.findings.finding import RECENT_DAYS
from formateur.record import events
from formateur.record.model.fates import Fate, Gravity
from formateur.record.situation import Situation
from formateur.report.events.items import News, Weight
from formateur.report.events.selection import select_news

MAX_CRISIS_NEWS = 3
# Only a day with one of these is worth building.
CRISIS_EVENTS = (
    events.TenureEvent,
    events.CabinetChange,
    events.ChamberDissolution,
    events.HeldBallot,
    events.Announcement,
    events.GovernmentChange,
)


def crisis_of_day(news: Sequence[News]) -> list[News]:
    """Select from `select_news` how a government fell, act by act, and who took its place."""
    crisis = sorted(
        (item for item in reversed(news) if item.is_crisis), key=lambda item: -item.weight
    )
    successor = [item for item in news if isinstance(item.event, events.GovernmentChange)][:1]
    rulings = [item for item in news if isinstance(item.event, events.Ruling)][:1] if crisis else []
    return sorted(crisis + successor + rulings, key=lambda item: item.weight < Weight.VOTE)


def with_recent_crisis(today: Sequence[News], situation: Situation) -> list[News]:
    """Add to a day's news a crisis of the last week and what came of it, the latest day first."""
    crisis: list[News] = []
    for day in _eventful_days(situation):
        then = situation if day == situation.day else situation.on(day, known=situation.known)
        news = crisis_of_day(select_news(then))
        if crisis or any(item.is_crisis for item in news):
            crisis = news + [item for item in crisis if not _is_overtaken(item, news)]
    crisis = [item for item in crisis if not is_undone(item, situation)]
    others = [item for item in today if item not in crisis]
    selected = (
        crisis + others if crisis and crisis[0] in select_news(situation) else others + crisis
    )
    return [item for item in selected if not _only_stays_on(item, crisis)][:MAX_CRISIS_NEWS]


def _eventful_days(situation: Situation) -> list[date]:
    polity = situation.polity
    since = max(
        situation.day - timedelta(days=RECENT_DAYS),
        situation.state.election_day or date.min,
        polity.begins,
    )
    entries = (*situation.valid_entries, *polity.log)
    recent = (entry for entry in entries if since <= entry.day <= situation.day)
    return sorted({entry.day for entry in recent if isinstance(entry.what, CRISIS_EVENTS)})


def _harmed(news: Sequence[News]) -> set[str | None]:
    acts = (item.event for item in news if isinstance(item.event, events.TenureEvent))
    return {act.who for act in acts if act.fate}


def _is_overtaken(item: News, later: Sequence[News]) -> bool:
    """True for a notice, an impeachment or a reprieve on which worse has followed."""
    event = item.event
    if isinstance(event, events.ConfidenceVote) and event.outcome == "won":
        return any(news.event and news.event.fate is Fate.LOST_VOTE for news in later)
    if not isinstance(event, events.Notice | events.TenureChange):
        return False
    is_open = event.fate is None or event.fate.gravity is Gravity.THREATENED
    return is_open and event.who in _harmed(later)


def is_undone(item: News, situation: Situation) -> bool:
    """True for an earlier day's act that holds no longer: annulled, made good, or undone."""
    entry = item.draft.entries[0]
    if entry.day == situation.day:
        return False
    if any(other.annulled and other.key == entry.key for other in situation.entries):
        return True
    lost = item.ballot
    if lost and lost.recorded != "passed" and lost.step in situation.procedure.steps:
        won = (ballot for ballot in situation.ballots if ballot.recorded == "passed")
        return any(ballot.step == lost.step and ballot.day > lost.day for ballot in won)
    match item.event:
        case events.CabinetChange(do="leave", group=None, parties=parties):
            return all("cabinet" in _sides_of(actor, situation) for actor in parties)
        case events.CabinetChange(do="withdraw", group=None, parties=parties):
            return all(any(_sides_of(actor, situation)) for actor in parties)
        case events.GovernmentChange(status="acting", head=head):
            return head != situation.government.head
        case events.Resignation(who=who):
            state, government = situation.state, situation.government
            is_reappointed = who == government.head and not government.acting
            # It is a formality after an election, or for a new cabinet on the same day.
            is_routine = state.formation_start in (state.election_day, state.government_since)
            return is_reappointed and is_routine
    return False


def _sides_of(actor: str, situation: Situation) -> list[str | None]:
    """Return the side of a party, or that of each party of a bloc."""
    return [situation.side_of(party) for party in situation.parties_of([actor])]


def _only_stays_on(item: News, crisis: Sequence[News]) -> bool:
    """True if a fallen head becomes caretaker, which the lead tells as a state and not as news."""
    match item.event:
        case events.GovernmentChange(status="caretaker", head=head):
            return head in _harmed(crisis)
    return False
