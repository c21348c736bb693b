"""Who would join whose cabinet: the coalition model, in the form in which it can price routes."""

from formateur.analysis.routing.route_costs import Chances
from formateur.forecasting.cabinets import prior_chances
from formateur.forecasting.opportunity import Opportunity
from formateur.forecasting.prediction import Prediction
from formateur.record.situation import Situation


def partner_chances(situation: Situation) -> Chances:
    """Return for each two parties the chance that the first leads a cabinet with the second in it.

    They follow from seats, positions and the past alone, since routes price commitments themselves.
    There are none outside the polities that were tested, or before the first weights.

    Examples
    --------
    >>> import formateur as fm
    >>> chances = partner_chances(fm.load("Germany").on("2025-02-24"))
    >>> chances["cdu"]["spd"] > chances["cdu"]["afd"]
    True
    >>> partner_chances(fm.load("Iraq").on("2022-02-06"))
    {}
    """
    prediction = Prediction(situation)
    if prediction.unavailable or prediction.has_hindsight:
        return {}
    opportunity, weights = Opportunity.of(situation), prediction.weights
    joint = prior_chances(opportunity, weights)[0].T @ opportunity.members
    places = {
        party: place
        for place, contender in enumerate(opportunity.contenders)
        for party in situation.parties_of([contender.id])
    }
    by_party = joint[:, list(places.values())].tolist()
    return {party: dict(zip(places, by_party[row], strict=True)) for party, row in places.items()}
