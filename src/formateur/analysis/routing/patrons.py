"""Outside patrons: what they are said to want, and which routes that bears on."""

from collections.abc import Iterator
from datetime import date

from formateur.analysis.routing.routes import Route
from formateur.record.model.event import earliest_source_date
from formateur.record.model.schema import Leverage
from formateur.record.situation import Situation


def known_pressure(situation: Situation) -> Iterator[tuple[str, Leverage]]:
    """Yield (patron, claim) for the pressure that had begun and was published by the day.

    Doubtful claims, and mere alignment, are left out.
    """
    period, day = situation.period, situation.day
    for name, patron in period.patrons.items():
        for claim in patron.leverage:
            published = earliest_source_date(claim.sources, period.sources) or date.max
            is_known = published <= situation.known and (claim.since or day) <= day
            exists = claim.over in {*situation.blocs, *situation.parties, *situation.people}
            if is_known and exists and claim.kind != "aligned" and claim.confidence != "low":
                yield name, claim


def pressure_on(route: Route, situation: Situation) -> Iterator[tuple[str, Leverage]]:
    """Yield (patron, claim) for the present pressure on the parties on which a route depends."""
    # Where everybody who is free comes anyway, it depends on those who end their boycott.
    is_attendance = route.model.question.is_decided_by_attendance(0)
    authors = (author for commitment in route.broken_commitments for author in commitment.by)
    parties = {*situation.parties_of(authors)} if is_attendance else _backers(route)
    for patron, claim in known_pressure(situation):
        is_current = situation.day <= (claim.until or date.max)
        if is_current and not parties.isdisjoint(situation.members_of(claim.over)):
            yield patron, claim


def _backers(route: Route) -> set[str]:
    return {*route.parties, *route.supporters}
