"""The deals behind a government, and how cabinets were shared out."""

from collections.abc import Iterator

from formateur.record.events import GovernmentChange
from formateur.record.events.cabinet import Agreement
from formateur.record.events.governments import Talks
from formateur.record.model.commitments import Custom
from formateur.record.model.event import Entry, EventBody
from formateur.record.model.portfolios import Portfolios
from formateur.record.situation import Situation


def portfolios_in(entry: Entry) -> Portfolios | None:
    """Return the posts and ministries that an event records, if any."""
    return entry.what.portfolios if isinstance(entry.what, GovernmentChange) else None


def last_portfolios(situation: Situation) -> Iterator[tuple[Entry, Portfolios]]:
    """Yield each government known by a day whose portfolios are on record, the latest first."""
    for entry, government in _governments(situation):
        if government.portfolios:
            yield entry, government.portfolios


def _governments(situation: Situation) -> Iterator[tuple[Entry, GovernmentChange]]:
    """Yield the governments that are known by the day of ``situation``, the latest first."""
    earlier = [entry for entry in situation.polity.log if entry.day < situation.period.begins]
    for entry in reversed([*earlier, *situation.valid_entries]):
        if isinstance(entry.what, GovernmentChange) and entry.known <= situation.known:
            yield entry, entry.what


def ministry_custom(situation: Situation) -> Custom | None:
    """Return the latest custom on how the ministries are shared, if one is known by a day."""
    for custom in reversed(situation.customs):
        if custom.office is None and (custom.since or situation.day) <= situation.day:
            return custom
    return None


def deals_of_day(situation: Situation) -> list[Entry]:
    """Return the day's events with terms or portfolios; on a government's first, all behind it.

    Examples
    --------
    >>> import formateur as fm
    >>> deals_of_day(fm.load("Germany").on("2025-05-06"))[-1].what.portfolios.posts["spd"]
    7
    """
    deals = [
        entry for entry in situation.valid_entries if entry.event.terms or portfolios_in(entry)
    ]
    today = [entry for entry in deals if max(entry.day, entry.known) == situation.day]
    if situation.is_formed_today or any(map(portfolios_in, today)):
        return standing_deals(situation)
    return today


def standing_deals(situation: Situation) -> list[Entry]:
    """Return the deals and portfolios of the government in office or being formed, oldest first."""
    state = situation.state
    start = state.formation_start or situation.cabinet.since or situation.day
    deals: list[Entry] = []
    for entry in situation.valid_entries:
        if entry.day < start:
            continue
        deals = [deal for deal in deals if not _overtakes(entry.what, deal.what, situation)]
        if entry.event.terms:
            deals.append(entry)
    shared = _sitting_portfolios_entry(situation)
    if shared and (not situation.awaits_government or shared.day >= start):
        deals.append(shared)
    return deals


def _sitting_portfolios_entry(situation: Situation) -> Entry | None:
    """Return the event with the sitting cabinet's portfolios; later sightings of it have none."""
    for entry, government in _governments(situation):
        if government.head != situation.government.head:
            break
        if government.portfolios:
            return entry
        if not entry.event.observed:
            break
    return None


def _overtakes(event: EventBody, deal: EventBody, situation: Situation) -> bool:
    """True if ``event`` ends the talks behind ``deal``, or agrees on another government."""
    if not (isinstance(event, Agreement | Talks) and isinstance(deal, Agreement | Talks)):
        return False
    now, then = (set(situation.parties_of(item.parties + item.support)) for item in (event, deal))
    if isinstance(event, Talks):
        return event.do == "end" and now <= then
    if event.under and deal.under not in (None, event.under):
        return True
    return not (now <= then or then <= now)
