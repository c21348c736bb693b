"""What outside powers want, from whom, and what came of it."""

from datetime import date

from formateur.analysis.findings.finding import Finding
from formateur.analysis.routing.patrons import known_pressure
from formateur.record.model.event import earliest_source_date
from formateur.record.model.schema import Leverage
from formateur.record.situation import Situation


class PatronAim(Finding):
    """A ``patron`` has wanted something of a ``party``, ``according_to`` somebody.

    It ``is_certain`` on an official word or two independent sources.
    ``outcome`` is None until one is public. ``sources`` are ids, since a claim is no event.
    """

    RESTS_ON = ()

    patron: str
    party: str
    wants: str
    since: date
    according_to: str | None
    outcome: str | None
    outcome_day: date | None
    sources: tuple[str, ...]
    outcome_sources: tuple[str, ...]
    is_certain: bool = False

    @property
    def last_news(self) -> date:
        """The day of its outcome, or else that on which it began."""
        return self.outcome_day or self.since


def find_patron_aims(situation: Situation) -> tuple[PatronAim, ...]:
    """Return the aims known on the day, the latest first; a past one only with its outcome."""
    aims = []
    for patron, claim in known_pressure(situation):
        aim = aim_of(patron, claim, situation)
        if aim.wants and (aim.outcome or situation.day <= (claim.until or date.max)):
            aims.append(aim)
    return tuple(sorted(aims, key=lambda aim: aim.last_news, reverse=True))


def aim_of(patron: str, claim: Leverage, situation: Situation) -> PatronAim:
    """Return a claim of `known_pressure` without anything that became public after the day."""
    sources = situation.sources
    timely = [name for name in claim.sources if (sources[name].date or date.max) <= situation.known]
    outcome = claim.outcome_on(situation.day)
    return PatronAim(
        patron,
        claim.over,
        claim.wants or "",
        claim.since or earliest_source_date(timely, sources) or situation.day,
        claim.according_to or sources[timely[0]].publisher,
        outcome.says if outcome else None,
        outcome.date if outcome else None,
        (*timely, *(outcome.sources if outcome else ())),
        outcome.sources if outcome else (),
        is_certain=claim.confidence == "high",
    )
