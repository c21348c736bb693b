"""Which news of the last week a lead tells: the newest turn, and what led to it.

The week is read backwards, also across the end of a formation. A day's news is taken if it is of a
higher `TurnRank` than all that is newer. So new talks bring along the mandate before them, a
mandate the failure before it, and nothing older than a vote or a failure is told. In Belgium the
king named two mediators on 4 September 2010, because Elio Di Rupo had given up on the 3rd:

>>> import formateur as fm
>>> turns = select_turns(fm.assess(fm.load("Belgium").on("2010-09-08")))
>>> [str(item.day) for item in turns][-2:]
['2010-09-04', '2010-09-03']
"""

from collections.abc import Sequence
from datetime import date, timedelta
from enum import IntEnum

from formateur.analysis.agenda import is_vote_called
from formateur.analysis.assessment import Assessment
from formateur.analysis.findings.deadlock import NEWS_DAYS
from formateur.analysis.findings.finding import RECENT_DAYS
from formateur.analysis.findings.standings import VoteAhead
from formateur.record import events
from formateur.record.situation import Situation
from formateur.report.events.items import Development, News, Weight
from formateur.report.events.selection import select_news
from formateur.report.lead.crisis_news import crisis_of_day, is_undone

MAX_NEWS = 2  # of one day


class TurnRank(IntEnum):
    """How far an item of news moves a formation."""

    NONE = 0
    BARGAINING = 1  # talks, a deal, a ruling, a resignation
    MANDATE = 2
    OUTCOME = 3  # a vote, the end of a mandate, a new government


def select_turns(assessment: Assessment, today: Sequence[News] = ()) -> list[News]:
    """Return the turns of the last week that are not among ``today``'s news, the newest first."""
    situation = assessment.situation
    if situation.requested_day and not situation.awaits_government:
        return []  # the reader asks about a later day, on which they are no news
    highest = max((_rank(item, situation) for item in today), default=TurnRank.NONE)
    turns: list[News] = []
    for day in _eventful_days(situation):
        if highest is TurnRank.OUTCOME:
            break
        then = situation if day == situation.day else situation.on(day, known=situation.known)
        news = [item for item in _news_of_day(then) if _is_turn(item, assessment)]
        top = max((_rank(item, then) for item in news), default=TurnRank.NONE)
        if top > highest:
            turns += [item for item in news if _is_part_of_turn(item, then, highest, top)]
            highest = top
    return [item for item in turns if item not in today]


def _is_part_of_turn(item: News, situation: Situation, newer: TurnRank, top: TurnRank) -> bool:
    """Return whether ``item`` is told, on a day whose ``top`` news outranks all that is ``newer``.

    Talks that begin or end with a mandate go without saying; that a winner has resigned does not.
    """
    rank = _rank(item, situation)
    if rank is TurnRank.BARGAINING and top > rank:
        return item.change is Development.RESIGNED
    return rank > newer


def _eventful_days(situation: Situation) -> list[date]:
    """Return the days of the last week that have an event, the latest first.

    None is before an election. If the latest event is a ruling, its day counts for a fortnight.
    """
    polity, period = situation.polity, situation.period
    first = max(situation.state.election_day or date.min, polity.begins)
    since = max(situation.day - timedelta(days=RECENT_DAYS), first)
    entries = list(situation.valid_entries)
    if since < period.begins:
        entries += polity.period_on(period.begins - timedelta(days=1)).entries
    days = {entry.day for entry in entries if since <= entry.day <= situation.day}
    for entry in reversed(situation.valid_entries):
        if (situation.day - entry.day).days > NEWS_DAYS or situation.awaits_government:
            break
        if isinstance(entry.what, events.Ruling):
            days.add(entry.day)
        if not (entry.event.observed or isinstance(entry.what, events.Scheduled)):
            break
    return sorted(days, reverse=True)


def _news_of_day(situation: Situation) -> list[News]:
    """Return the `main_news` of a day, with its outcome if that is not among them."""
    news = select_news(situation)
    main = main_news(news, situation)
    if news and getattr(news[0].event, "status", None) == "caretaker":
        main = crisis_of_day(news)[:1]  # the news is the fall, and not that its head stays on
    if any(_rank(item, situation) is TurnRank.OUTCOME for item in main):
        return main
    return main + [item for item in news if _rank(item, situation) is TurnRank.OUTCOME][:1]


def _rank(item: News, situation: Situation) -> TurnRank:
    if item.ballot:
        return TurnRank.OUTCOME if item.weight >= Weight.VOTE else TurnRank.NONE
    match item.event:
        case events.Ruling():
            return TurnRank.BARGAINING
        case _ if item.weight < Weight.TALKS or item.weight is Weight.OFFICE:
            return TurnRank.NONE  # a new monarch is an aside
        case events.GovernmentChange(status=None) | events.Withdrawn():
            return TurnRank.OUTCOME
        case events.Act() as act if item.weight is Weight.MANDATE and act.outcome != "extended":
            return TurnRank.OUTCOME if act.ends_mandate(situation.procedure) else TurnRank.MANDATE
    return TurnRank.BARGAINING


def _is_turn(item: News, assessment: Assessment) -> bool:
    """Return whether ``item`` is still news; beside a count, talks are so only as they end."""
    situation = assessment.situation
    rank = _rank(item, situation)
    if rank is TurnRank.NONE or is_undone(item, situation):
        return False
    if rank > TurnRank.BARGAINING:
        return True
    if item.change is Development.RESIGNED and _is_elected_that_day(item, situation):
        return True
    if assessment.is_about_government:  # its crises are told by `with_recent_crisis`
        return isinstance(item.event, events.Ruling)
    if not has_count(assessment):
        return item.weight >= Weight.TALKS
    has_ended = isinstance(item.event, events.Talks) and item.event.do == "end"
    return has_ended and not is_vote_called(situation)


def _is_elected_that_day(resignation: News, situation: Situation) -> bool:
    for ballot in situation.ballots:
        winner = ballot.elected or ballot.candidate
        if (ballot.day, ballot.recorded, winner) == (resignation.day, "passed", resignation.person):
            return True
    return False


def has_count(assessment: Assessment) -> bool:
    """True if the day is about a candidate's votes, or about a vote that has its day."""
    standing = assessment.standing
    is_undated = isinstance(standing, VoteAhead) and standing.day is None
    return assessment.vote is not None and not is_undated


def main_news(news: list[News], situation: Situation) -> list[News]:
    """Select a few items for a lead from a day's ``news``, which has the weightiest first."""
    if not news:
        return []
    if news[0].weight is Weight.GOVERNMENT:
        return _news_of_government(news)
    if news[0].ballot:  # that its winner took office goes without saying
        news = [item for item in news if item.change is not Development.TOOK_OFFICE]
    news = _without_implied(news, situation)
    return news[:1] + [item for item in news[1:MAX_NEWS] if item.weight >= Weight.TALKS]


def _without_implied(news: list[News], situation: Situation) -> list[News]:
    """Return ``news`` without what goes without saying, if its first item is about a mandate.

    Talks begin and end with it. If its grant were told after its end, that would read as a new one.
    """
    first = news[0]
    if _rank(first, situation) < TurnRank.MANDATE or first.ballot:
        return news
    implied = [item for item in news if _adds_only_talks(item, first)]
    if isinstance(first.event, events.Act) and first.event.ends_mandate(situation.procedure):
        earlier = situation.entries[: situation.entries.index(first.draft.entries[0])]
        acts = [entry for entry in earlier if isinstance(entry.what, events.Act)]
        implied += [item for item in news if item.draft.entries[0] in acts]
    return [item for item in news if item not in implied]


def _adds_only_talks(item: News, mandate: News) -> bool:
    """True if ``item`` is the start or end of talks, with no cause that the ``mandate`` lacks."""
    if not (isinstance(item.event, events.Talks) and item.event.do in ("begin", "end")):
        return False
    return bool(mandate.draft.arguments.get("why")) or not item.event.why


def _news_of_government(news: list[News]) -> list[News]:
    """Select the vote on a government, or else the first item: the rest is how it came about."""
    vote = next((item for item in news if item.ballot and item.weight is Weight.GOVERNMENT), None)
    if vote is None:
        return news[:1]
    notices = [item for item in news if isinstance(item.event, events.Notice)]
    # Who is elected and gives up on the same day has done both.
    gone = [
        item for item in news if item.change is Development.RESIGNED and item.person == vote.person
    ]
    return [*notices, vote, *gone]
