"""Cabinets as news: talks, deals, a new government, and a party that joins one."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from formateur.record import events
from formateur.record.derived.bargaining import ends_proposal
from formateur.record.events import Resignation
from formateur.record.model.event import EventBody
from formateur.record.situation import Situation
from formateur.report.document.messages import Argument
from formateur.report.document.sections import Tag
from formateur.report.events.items import EventDay, News, Weight, news_item
from formateur.report.wording.naming import Names

LONG_WAIT = 60  # days after an election
MANY_PARTNERS = 12  # in one deal


def days_to_last_step(situation: Situation) -> int | None:
    """Return the days since the election, if the first government after it was formed today."""
    state = situation.state
    is_first = state.formation_start is not None and state.formation_start == state.election_day
    return situation.days_since_election if is_first and situation.is_formed_today else None


def cabinet_news(today: EventDay, event: EventBody) -> Iterator[News]:
    """Yield the news in a change of government or cabinet, an agreement, or talks."""
    names = today.names
    match event:
        case events.GovernmentChange() if not _is_restated(event, today.situation, today.eve):
            is_same = (
                event.head == today.eve.government.head and today.eve.day < today.situation.day
            )
            who = names.known_person(event.head)
            item = news_item(
                Weight.GOVERNMENT if who else Weight.PROCEDURE,
                "government",
                who=who,
                office=names.office(),
                status=_status_of(event) if who else "unnamed",
                is_new=not is_same,
                days=days_to_last_step(today.situation),
                **cabinet_arguments(names, event.cabinet, event.support),
            )
            yield replace(item, draft=item.draft.tagged(Tag.GOVERNS)) if who else item
        case events.CabinetChange():
            weight = Weight.PROCEDURE if event.do == "form" else Weight.VOTE
            key = "cabinet-agreed" if changes_deal(today, event) else "cabinet"
            was_inside = all(today.eve.side_of(party) == "cabinet" for party in event.parties)
            if key == "cabinet" and event.do == "support" and was_inside:
                key = "support-kept"
            yield news_item(weight, key, parties=names.parties(event.parties), do=event.do)
        case events.Agreement():
            parties, support = cabinet_arguments(names, event.parties, event.support).values()
            if len(event.parties + event.support) > MANY_PARTNERS:
                support = None  # too long for a headline; `coalitions` lists them
            who = names.known_person(event.under)
            yield news_item(
                Weight.MANDATE,
                "agreement",
                parties=parties,
                who=who,
                support=support,
                is_coalition=len(event.parties) > 1,
            )
        case events.Talks():
            yield _talks_news(event, names)
        case events.MinisterChange() if who := names.known_person(event.who):
            yield news_item(Weight.MINOR, "minister", who=who, title=event.title, how=event.change)


def changes_deal(today: EventDay, change: events.CabinetChange) -> bool:
    """True if ``change`` concerns a coalition that is agreed, and not yet in office."""
    if not today.situation.incoming.agreed or change.group:
        return False
    then = today.eve if change.fate else today.situation
    return change.cabinet_in(then) is then.incoming


def _status_of(government: events.GovernmentChange) -> str | None:
    return "resumed" if government.how == "resumed" else government.status


def _talks_news(talks: events.Talks, names: Names) -> News:
    is_proposal = talks.do == "propose" or ends_proposal(talks, names.situation)
    names_support = not is_proposal and (talks.do == "end" or len(talks.parties) == 1)
    return news_item(
        Weight.PROCEDURE if is_proposal else Weight.TALKS,
        "talks-proposed" if is_proposal else "talks",
        parties=names.parties(talks.parties + talks.support if names_support else talks.parties),
        support=names.parties(talks.support) or None,
        by=names.party(talks.by) if talks.by else None,
        do=talks.do,
        stage=talks.stage,
        is_minority=talks.minority,
        why=talks.why,
    )


def cabinet_arguments(
    names: Names, cabinet: Sequence[str], support: Sequence[str]
) -> dict[str, Argument]:
    """Return the message arguments that name a cabinet's parties and supporters."""
    return {"cabinet": names.parties(cabinet) or None, "support": names.parties(support) or None}


def _is_restated(event: events.GovernmentChange, situation: Situation, eve: Situation) -> bool:
    """Return whether ``event`` only repeats who governed on the ``eve`` of ``situation``.

    The record has such events where one source takes over from another. They are no news.
    """
    if not (event.head or event.cabinet):
        return True
    if eve.day == situation.day:  # the record begins today, so there is nothing to repeat
        return False
    if event.how or event.vote:  # it tells how a government came to office
        return False

    # A government with full powers is new after a fall or a wait, even with the same people.
    today = [entry.what for entry in situation.valid_entries if entry.day == situation.day]
    if not event.status:
        has_resigned = any(isinstance(other, Resignation) for other in today)
        if has_resigned or eve.awaits_government or eve.government.acting:
            return False
    if eve.state.formation_start and not eve.cabinet.since:  # no dated cabinet precedes it
        return False

    if (event.head, event.status) != (eve.government.head, eve.cabinet.status):
        return False
    remaining = set(eve.cabinet.parties)
    for other in today:
        if isinstance(other, events.CabinetChange) and other.fate:
            remaining -= set(other.parties)
    return not event.cabinet or set(event.cabinet) == remaining
