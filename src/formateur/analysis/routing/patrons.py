"""Outside patrons: whom they are said to move, and which routes depend on those parties."""

from formateur.analysis.routing.routes import Route
from formateur.record.event import earliest_source_date
from formateur.record.schema import Leverage
from formateur.record.situation import Situation

CONFIDENCE = ("high", "medium", "low")


def leverage(situation: Situation, patron: str) -> tuple[Leverage, ...]:
    """Return a patron's leverage as known on the day: the surest claim of each kind and target."""
    day, surest = situation.day, dict[tuple[str, str], Leverage]()
    claims = situation.formation.patrons[patron].leverage
    for claim in claims:
        known = earliest_source_date(claim.sources, situation.formation.sources)
        is_current = (claim.since or day) <= day <= (claim.until or day)
        has_seats = claim.over in situation.blocs or situation.seats_of(claim.over) > 0
        if is_current and has_seats and known is not None and known <= situation.known:
            earlier = surest.setdefault((claim.kind, claim.over), claim)
            if CONFIDENCE.index(claim.confidence) < CONFIDENCE.index(earlier.confidence):
                surest[claim.kind, claim.over] = claim
    return tuple(surest.values())


def patrons_of(route: Route, situation: Situation) -> dict[str, tuple[Leverage, ...]]:
    """Return, by patron, its leverage over the parties on which a route depends.

    Doubtful claims, and mere alignment, are left out.
    """
    # Where everybody who is free comes anyway, it depends on those who end their boycott.
    is_attendance = route.model.question.is_decided_by_attendance(0)
    authors = (author for commitment in route.broken_commitments for author in commitment.by)
    parties = {*situation.parties_of(authors)} if is_attendance else route.parties
    patrons: dict[str, tuple[Leverage, ...]] = {}
    for patron in situation.formation.patrons:
        for claim in leverage(situation, patron):
            is_pressure = claim.kind != "aligned" and claim.confidence != "low"
            if is_pressure and not parties.isdisjoint(situation.members_of(claim.over)):
                patrons[patron] = (*patrons.get(patron, ()), claim)
    return patrons
